"""The applications that an agenda lists, and the other business that is numbered like them."""

import pytest

import agendaparse
from tests.support.limits import known_limit
from tests.support.same_words import FORMATS, parse_as, pipe_table

PARISH = "Overton Parish Council"
DISTRICT = "Harnwell District Council\n\n"
PLANNING = DISTRICT + "Planning Committee"
SUMMONS = "You are summoned to a meeting on 9 July 2031 at 7pm in the Town Hall."
PORCH = ("31/0412/FUL", "4 Mill Lane", "Erection of a porch")
GARAGE = ("31/0500/FUL", "9 Ash Road", "Detached garage")
FIRST, SECOND = (" - ".join(entry) for entry in (PORCH, GARAGE))
HEADER = ("Reference", "Site", "Proposal")


def agenda(body, title, *parts, file_format="text"):
    top = [body, SUMMONS, "AGENDA", "1. Apologies", "2. Minutes"]
    return parse_as(file_format, *top, f"3. {title}", *parts, "4. Date of next meeting")


def listed(pack):
    return [(case.reference, case.site, case.proposal) for item in pack.agenda for case in item.applications]


@pytest.mark.parametrize("file_format", FORMATS)
@pytest.mark.parametrize(
    "parts",
    [
        ["Planning applications", FIRST, SECOND],
        ["Planning", f"a) {FIRST}", f"b) {SECOND}"],
        ["Planning", [HEADER, PORCH, GARAGE]],
        ["Planning", [("No.", *HEADER), ("3.1", *PORCH), ("3.2", *GARAGE)]],
        [f"To consider planning applications: {FIRST}", SECOND],
    ],
)
def test_a_parish_list(file_format, parts):
    assert listed(agenda(PARISH, *parts, file_format=file_format)) == [PORCH, GARAGE]


@pytest.mark.parametrize(
    ("body", "parts"),
    [
        (PARISH, [f"To comment on planning application {FIRST}"]),
        (PARISH, ["Planning", f"To agree a response to {FIRST}"]),
        (PARISH, ["Planning applications decided under delegated powers", FIRST]),
        (PARISH, ["Planning", f"Update on {FIRST}"]),
        (PARISH, ["Planning Appeals and Applications", FIRST]),
        (PARISH, ["Finance and Planning", FIRST]),
        (PARISH, ["Correspondence", FIRST]),
        (PARISH, ["Planning", FIRST, "Appeals:", SECOND]),
        (PARISH, ["Planning", FIRST, "To note the following appeals:", SECOND]),
        (PARISH, ["Planning", "Enforcement matters", SECOND, "To consider:", FIRST]),
        (PARISH, ["Planning", "Appeals: none", FIRST]),
        (PARISH, ["Planning", "Appeals:", "None.", FIRST]),
        (PARISH, ["Planning", FIRST, "Tree Preservation Orders:", "31/00012/TPO - 2 Glebe Close"]),
        (PARISH + "\n\nExecutive Committee", ["Planning", FIRST]),
        (PLANNING, [FIRST]),
        (PLANNING, [FIRST, "29/0100/FUL - 4 Mill Lane - Rear extension - Refused"]),
        (PLANNING, ["31/0412/FUL - 4 Mill Lane", "Erection of a porch (Pages 5 - 14)"]),
        (PLANNING, ["Erection of a porch at 4 Mill Lane (31/0412/FUL, AB)"]),
        (PLANNING, ["Schedule of applications", [HEADER, PORCH]]),
        (DISTRICT + "Western Area Committee", [FIRST]),
    ],
)
def test_one_application(body, parts):
    assert listed(agenda(body, *parts)) == [PORCH]


@pytest.mark.parametrize(
    ("body", "parts", "reference"),
    [
        (PLANNING, ["31/0412 - 4 Mill Lane"], "31/0412"),
        (PLANNING, ["31/0412 - Fernlea, Overton"], "31/0412"),
        (PLANNING, ["31/0412 - Payments Centre, 4 Mill Lane - Erection of a porch"], "31/0412"),
        (PLANNING, ["Glebe Farm, Mill Lane", "Erection of a porch"], None),
        (DISTRICT + "Licensing Committee", ["Grant of a premises licence - 4 Mill Lane (31/0412/PRE)"], "31/0412/PRE"),
        (PARISH, ["Planning", "Glebe Farm - Erection of a porch"], None),
        (PARISH, ["Planning", "Tree Preservation Orders:", "31/0412/TPO - 4 Mill Lane - Fell an oak"], "31/0412/TPO"),
        (PARISH, ["Planning", "FERNLEA 31/0412/FUL"], "31/0412/FUL"),
        (PARISH, ["Planning and Highways", "31/0412 Formation of a bund"], "31/0412"),
        (PARISH, ["Planning", "a) 31/0412 - yurt for the summer"], "31/0412"),
        (PARISH, ["Planning and Highways", "31/0412/F - yurt for the summer"], "31/0412/F"),
        (PARISH, ["Planning", "31/0412/TPO - 4 Mill Lane - Fell an oak in Tree Preservation Order 4"], "31/0412/TPO"),
    ],
)
def test_an_application_with_less_to_show_for_it(body, parts, reference):
    assert [case[0] for case in listed(agenda(body, *parts))] == [reference]


@pytest.mark.parametrize(
    ("body", "parts"),
    [
        (DISTRICT + "Cabinet", ["31/00044 - Demolition of the former library, 4 Wharf Street"]),
        (DISTRICT + "Harbour Committee", ["31/00044 - Demolition of the former library, 4 Wharf Street"]),
        (DISTRICT + "Cabinet", ["Spending the contribution from 4 Mill Lane (29/0412/FUL)"]),
        (DISTRICT + "Planning Cabinet Committee", ["31/00044 - Construction of a depot, 4 Wharf Street"]),
        (DISTRICT + "Planning Policy Committee", ["Land at Mill Lane", "Erection of forty houses"]),
        (DISTRICT + "Planning and Transport Committee", ["31/00044 - Bus Fares"]),
        (DISTRICT + "Planning and Transport Committee", ["31/00044 - Station Road Parking Scheme"]),
        (PLANNING, ["31/00044 - Mill Lane Conservation Area Appraisal"]),
        (PLANNING, ["Tree Preservation Order 31/00012/TPO - 2 Glebe Close"]),
        (PLANNING, ["31/00012/TPO - 2 Glebe Close", "To confirm the Tree Preservation Order."]),
        (PLANNING, ["Confirmation of TPO 31/00012 - 2 Glebe Close"]),
        (PLANNING, ["TPO 31/00012 - 2 Glebe Close"]),
        (PLANNING, ["Tree Preservation Orders", "3.1 31/00012/TPO - 2 Glebe Close", "3.2 31/00013/TPO - 9 Ash Road"]),
        (PLANNING, ["Appeals", f"3.1 {FIRST}", f"3.2 {SECOND}"]),
        (PLANNING, [f"Appeal decision: {FIRST}"]),
        (PARISH, ["Planning", "31/0310/ENF - 8 Fen Road - Erection of a fence"]),
        (PARISH, ["Planning", "To note the appeal against the refusal of 29/0412/FUL"]),
        (PARISH, ["Grant applications", "31/0004 - Scout Hut, 4 Mill Lane - Replacement roof"]),
        (PARISH, ["Grant application 31/0004 - Scout Hut, 4 Mill Lane - Replacement roof"]),
        (PARISH, ["Finance", "31/0004 - Glebe Farm - Replacement fence"]),
        (PARISH, ["Finance and Planning", "100412 - Glebe Farm - Replacement fence - £120.00"]),
        (PARISH, ["Village Hall", "To consider quote 31/0412 for replacement roof at 4 Mill Lane"]),
        (PARISH, ["Planning", "None received."]),
    ],
)
def test_other_business_is_no_application(body, parts):
    assert listed(agenda(body, *parts)) == []


def test_an_agenda_decides_nothing():
    pack = agenda(PLANNING, FIRST, "Applicant: Alder Homes", "Decision: Planning permission be granted")
    [case] = pack.agenda[2].applications
    assert (case.applicant, case.outcome, case.outcome_raw) == ("Alder Homes", None, "Planning permission be granted")


def test_an_unclear_list_gives_no_warning():
    pack = agenda(
        PARISH, "Planning", "31/0412/F 31/0500/F", "Land at Mill Lane", "Land at Ash Road", file_format="word"
    )
    assert listed(pack) == [("31/0412/F", None, None), ("31/0500/F", None, None)]
    assert "field-missing" not in [diagnostic.code for diagnostic in pack.diagnostics]


@pytest.mark.parametrize("indent", ["", "   ", "- "])
def test_a_few_typed_lines(indent):
    items = agendaparse.extract_agenda(text=f"1. Apologies\n2. Planning\n{indent}{FIRST}\n{indent}{SECOND}\n3. Finance")
    found = [case for item in items for case in item.applications]
    assert [(case.reference, case.site, case.proposal) for case in found] == [PORCH, GARAGE]
    assert found[1].where[0].lines[1] == 4


@pytest.mark.parametrize(
    "proposal",
    [
        "Variation of condition 2 of 29/0100/FUL - Porch at Glebe Farm",
        "Amendment to planning permission 29/0100/FUL - Porch at Glebe Farm",
        "Erection of a porch (see 29/0100/FUL - Porch at Glebe Farm)",
        "Erection of a porch, replacing 29/0100/FUL",
    ],
)
def test_a_reference_in_a_proposal_starts_no_entry(proposal):
    assert len(listed(agenda(PARISH, "Planning", f"31/0412/FUL - 4 Mill Lane - {proposal}"))) == 1


def test_a_typed_table_whose_bars_do_not_line_up():
    table = pipe_table([("Ref", "Site", "Proposal", "Status"), (*PORCH, "Pending"), (*GARAGE, "Approved")])
    text = f"{PARISH}\n{SUMMONS}\nAgenda\n1. Apologies\n2. Planning\n\n{table}\n\n3. Finance"
    assert listed(agendaparse.parse_text(text)) == [PORCH, GARAGE]


@pytest.mark.parametrize("form", ["31/{}/FUL", "31/{}", "P31{}"])
@pytest.mark.parametrize("separator", ["\n", "\n\n"])
def test_references_that_count_up_are_not_the_numbers_of_items(form, separator):
    entries = [(form.format(1000 + house), f"{house} Mill Lane", "Erection of a porch") for house in range(11, 19)]
    pack = agenda(PARISH, "Planning", separator.join(map(" - ".join, entries)))
    assert ([item.number for item in pack.agenda], listed(pack)) == (["1", "2", "3", "4"], entries)


@pytest.mark.parametrize(
    "items",
    [
        ["31/1001 Allotments", "31/1002 Newsletter", "31/1003 Mill Lane lighting", "31/1004 Summer fair"],
        ["31/1001 Apologies", "31/1002 Ash Road parking", "31/1003 Mill Lane lighting", "31/1004 Fen Road drains"],
    ],
)
def test_items_may_be_numbered_like_applications(items):
    pack = parse_as("text", PARISH, SUMMONS, "AGENDA", *items, "1. Bank balance")
    assert ([f"{item.number} {item.title}" for item in pack.agenda if not item.level], listed(pack)) == (items, [])


@pytest.mark.parametrize(
    ("above", "line", "group"),
    [
        ("Speeding on Mill Lane", "TREE WORKS", "TREE WORKS"),
        (FIRST.upper(), "APPLICATIONS FOR CHANGE OF USE", "APPLICATIONS FOR CHANGE OF USE"),
        ("31/0412/FUL - 4 MILL LANE", "ERECTION OF A PORCH", None),
        (FIRST, SECOND.upper(), None),
    ],
)
def test_works_head_a_group_unless_they_are_part_of_an_entry(above, line, group):
    assert agenda(PARISH, "Planning", "To consider these.", above, line).agenda[-1].group == group


@pytest.mark.parametrize("verb", ["consider", "decide", "discuss", "agree"])
def test_the_question_before_the_meeting_is_no_comment(verb):
    (case,) = agenda(PARISH, "Planning", f"To {verb} whether to support or object to:", FIRST).agenda[2].applications
    assert case.outcome_raw is None


@pytest.mark.parametrize("title", ["Tree Works Applications", "Tree works", "Works to trees"])
def test_a_general_title_is_no_proposal(title):
    entry = ("31/0412/TCA", "4 Mill Lane", "Fell one ash")
    assert listed(agenda(PARISH, title, " - ".join(entry))) == [entry]


def test_further_business_is_no_proposal():
    pack = agenda(PARISH, "Planning", "31/0412/FUL - 4 Mill Lane", "To consider any other applications received")
    assert listed(pack) == [("31/0412/FUL", "4 Mill Lane", None)]


@pytest.mark.parametrize("works", ["T1 oak (TPO 12) cut back by 2m", "Trim two limes, TPO No. 12"])
def test_works_to_a_tree_may_cite_its_order(works):
    assert len(listed(agenda(PARISH, "Planning", f"31/0412/TPO - 4 Mill Lane - {works}"))) == 1


@pytest.mark.parametrize("file_format", FORMATS)
@pytest.mark.parametrize("lead_in", [[], ["To consider the following:"]])
def test_the_last_item_lists_applications(file_format, lead_in):
    top = [PARISH, SUMMONS, "AGENDA", "1. Apologies", "2. Minutes", "3. Planning applications"]
    assert listed(parse_as(file_format, *top, *lead_in, FIRST, SECOND)) == [PORCH, GARAGE]


@pytest.mark.parametrize("service", ["Allotment", "Burial plot", "Cemetery", "To consider memorial"])
def test_applications_for_the_councils_own_services_are_not_listed(service):
    assert listed(agenda(PARISH, f"{service} applications", "31/0412 - Plot 4, Mill Lane")) == []


@pytest.mark.parametrize("title", ["Planning and allotment applications", "Allotments"])
def test_an_item_on_allotments_may_list_a_planning_application(title):
    assert listed(agenda(PARISH, title, FIRST)) == [PORCH]


def test_the_word_that_introduces_references_is_no_site():
    pack = agenda(PARISH, "Planning applications", "Numbers 31/0412 and 31/0500.")
    assert listed(pack) == [("31/0412", None, None), ("31/0500", None, None)]


@pytest.mark.parametrize(
    ("lines", "site", "proposal"),
    [
        (["Fell 1 Ash, 2 Sycamore"], None, "Fell 1 Ash, 2 Sycamore"),
        (["Glebe House, Mill Lane application for removal of a wall"], "Glebe House, Mill Lane", "removal of a wall"),
        (["4 Mill Lane - Rear extension Under Consideration"], "4 Mill Lane", "Rear extension"),
        (["4 Mill Lane.", "Update on the drains near the school."], "4 Mill Lane", None),
        (["Rear extension.", "Appeal lodged - 4 Mill Lane."], "4 Mill Lane", "Rear extension"),
        (["4 Mill Lane.", "Appeal lodged - Erection of a barn"], "4 Mill Lane", "Appeal lodged - Erection of a barn"),
        (["4 Mill Lane.", "Second refusal: appeal lodged in May"], "4 Mill Lane", None),
    ],
)
def test_where_a_site_and_a_proposal_end(lines, site, proposal):
    pack = agenda(PARISH, "Planning", f"31/0412/FUL - {lines[0]}", *lines[1:])
    assert listed(pack) == [("31/0412/FUL", site, proposal)]


def test_a_site_is_kept_before_internal_works():
    [(_, site, _)] = listed(agenda(PARISH, "Planning", "31/0412/FUL Fernlea, Overton, Internal Works"))
    assert site.startswith("Fernlea, Overton")


def test_an_address_in_the_title_is_preferred_to_part_of_the_building():
    entry = "31/0412/FUL - Replacement windows at First Floor"
    [(_, site, _)] = listed(agenda(PARISH, "Planning application: Ivy Cottage, Overton", entry))
    assert site == "Ivy Cottage, Overton"


@pytest.mark.parametrize("title", ["War Memorial application", "New cemetery application"])
def test_a_memorial_or_a_cemetery_may_need_planning_permission(title):
    assert listed(agenda(PARISH, title, FIRST)) == [PORCH]


ADDRESS = "4 Mill Lane, Overton ZZ1 2AB"


@pytest.mark.parametrize(
    ("body", "before", "site"),
    [
        pytest.param(PLANNING, "", ADDRESS, id="postcode"),
        pytest.param(PLANNING, "", ADDRESS.upper(), id="capitals"),
        pytest.param(PLANNING, "", "4 Mill Lane, Overton", id="house and town"),
        pytest.param(PLANNING, "", "Land at Hill Farm, Overton", id="land"),
        pytest.param(PLANNING, "", "The Plough, Mill Lane, Overton", id="no number"),
        pytest.param(PLANNING, "", "Old Depot, Meeting House Lane ZZ1 2AB", id="named building"),
        pytest.param(PLANNING, "Castle Ward - ", ADDRESS, id="ward"),
        pytest.param(PLANNING, "Application 1: ", ADDRESS, id="numbered application"),
        pytest.param(DISTRICT + "Licensing Panel", "Licensing Act 2003: ", f"The Plough, {ADDRESS}", id="licence"),
    ],
)
def test_an_item_that_is_titled_by_its_address(body, before, site):
    assert listed(agenda(body, before + site)) == [(None, site, None)]
    assert listed(agenda(body, before + site, "To consider the report of the Director.")) == [(None, site, None)]


@pytest.mark.parametrize(
    ("body", "parts"),
    [
        pytest.param(DISTRICT + "Cabinet", [ADDRESS], id="cabinet"),
        pytest.param(f"{PARISH}\n\nPlanning Committee", [ADDRESS], id="consultee"),
        pytest.param(PLANNING, [f"Site visit: {ADDRESS}"], id="visit"),
        pytest.param(PLANNING, [f"Site Visit to {ADDRESS}"], id="visit without a colon"),
        pytest.param(PLANNING, [f"Next meeting: {ADDRESS}"], id="venue"),
        pytest.param(PLANNING, [f"{ADDRESS} - appeal decision"], id="appeal"),
        pytest.param(PLANNING, [f"Footpath Diversion Order - {ADDRESS}"], id="order"),
        pytest.param(PLANNING, [f"Asset of Community Value: {ADDRESS}"], id="another subject"),
        pytest.param(PLANNING, [ADDRESS, "To authorise enforcement action."], id="enforcement below"),
        pytest.param(PLANNING, ["Mill Lane, Overton"], id="whole street"),
        pytest.param(PLANNING, ["Bus shelter, Mill Lane"], id="topic and street"),
        pytest.param(PLANNING, ["Town Centre Markets, Fairs and Events"], id="list of topics"),
        pytest.param(PLANNING, ["Questions", f"Address: {ADDRESS}"], id="not the title"),
        pytest.param(PARISH, ["Planning and Highways", "310412 - Hill Farm, Overton"], id="wider heading"),
        pytest.param(PARISH, ["Planning applications", "310412 - Village Hall"], id="no property"),
        known_limit(
            PLANNING,
            ["Taxi Rank, High Street, Overton"],
            reason="At a committee that decides applications, any title that has the form of an address is read as "
            "an application.",
        ),
    ],
)
def test_an_address_that_is_no_application(body, parts):
    assert listed(agenda(body, *parts)) == []


@pytest.mark.parametrize("title", ["Planning applications", "Planning consultations"])
@pytest.mark.parametrize("site", ["Hill Farm, Overton", "Land at Mill Lane", "4 Mill Lane", "Fernlea, Mill Lane"])
def test_a_plain_number_and_a_site(title, site):
    assert listed(agenda(PARISH, title, f"310412 - {site}")) == [("310412", site, None)]


@pytest.mark.parametrize(
    ("title", "line", "references"),
    [
        ("Allotment applications", "31/0412/FUL - 4 Mill Lane - Erection of a shed", ["31/0412/FUL"]),
        ("Planning", "31/0412/FUL - 4 Mill Lane - Erection of a porch", ["31/0412/FUL"]),
        known_limit(
            "Allotment applications",
            "31/0412 - 4 Mill Lane - Erection of a shed",
            ["31/0412"],
            reason="Under a title on applications for allotments or memorials, a planning application is read only "
            "if its reference has a code such as FUL.",
        ),
        known_limit(
            "Planning",
            "Report 31/0412/FUL - 4 Mill Lane - Erection of a porch",
            ["31/0412/FUL"],
            reason="A reference after the word 'Report' is taken for a report's number, and is not read.",
        ),
    ],
)
def test_the_references_of_an_item(title, line, references):
    assert [reference for reference, _, _ in listed(agenda(PARISH, title, line))] == references
