"""Applications that a parish lists without a reference, and the lines that are not their site or verdict."""

import pytest

import agendaparse
from tests.extractors.applications.parish_minute import GARAGE, PORCH, STABLE, applications, comments, subjects
from tests.extractors.minutes.build import table
from tests.support.limits import known_limit


@pytest.mark.parametrize(
    ("entry", "site", "proposal"),
    [
        ("Two storey rear extension at 4 Quay Street.", "4 Quay Street", "Two storey rear extension"),
        ("Ms Roe - Conversion of a barn at Hill Farm", "Hill Farm", "Conversion of a barn"),
        ("9 Ash Road - solar panels", "9 Ash Road", "solar panels"),
        ("Manor Farm - slurry store", "Manor Farm", "slurry store"),
        ("Location: Fernlea\nProposal: Yurt", "Fernlea", "Yurt"),
        ("9 Ash Road - Const. of 2 dwellings", "9 Ash Road", "Const. of 2 dwellings"),
        ("Oakdene: loft conversion", "Oakdene", "loft conversion"),
        ("Fernlea (rear extension)", "Fernlea", "rear extension"),
        ("Timber garage (4 Mill Lane)", "4 Mill Lane", "Timber garage"),
        ("Erection of a porch, Teal Cottage", "Teal Cottage", "Erection of a porch"),
        ("Installation of a flue at Teal Cottage", "Teal Cottage", "Installation of a flue"),
        ("Fernlea, Mill Lane\nSingle storey extension", "Fernlea, Mill Lane", "Single storey extension"),
        ("An application for a rear extension at 4 Mill Lane was discussed.", "4 Mill Lane", "a rear extension"),
        known_limit(
            "Twin Oaks - Two storey rear extension",
            "Twin Oaks",
            "Two storey rear extension",
            reason="Without a reference or a comment, a site of two plain words cannot be told from an applicant, so "
            "the entry gives no record.",
        ),
    ],
)
def test_works_at_a_site_are_an_application_without_a_reference_or_comment(entry, site, proposal):
    assert subjects(entry) == [(site, proposal)]


@pytest.mark.parametrize("title", ["Plans", "Development Control", "New Applications", "Decisions received"])
def test_a_list_need_not_be_called_planning(title):
    assert len(applications(PORCH, title=title)) == 1


@pytest.mark.parametrize(
    ("title", "entry"),
    [
        ("Village Hall", PORCH),
        ("Grant applications", PORCH),
        ("Planning and Highways", "Installation of a dog bin at 4 Church Road"),
        ("Planning and Highways", "Church Lane - extension of the speed limit"),
        ("Planning and Highways", "Oakdene - rear extension"),
        ("Planning", "Enforcement - erection of a fence at 4 Mill Lane"),
        ("Planning", "Neighbourhood Plan - twelve dwellings"),
        ("Planning", "Quotation for tree work: Fell one damson at Hill Farm"),
        ("Planning", "Ash Road for 4 dwellings - conversion of a barn"),
        ("Planning", "John Smith - rear extension"),
        ("Planning", "Mill Lane - parking"),
        ("Planning", "Hill Farm - latest news"),
        ("Planning", "Erection of fencing at Mill Lane Corner is unsightly"),
        ("Planning", "Housing - twelve dwellings"),
        ("Planning", "Loss of light to the conservatory at 6 Mill Lane"),
        ("Planning", "Cllr Roe expects an application for a porch at 4 Mill Lane."),
        known_limit(
            "Planning",
            "Erection of a store for the Council's mower at 14 High Street",
            reason="Under a plain 'Planning' heading, a council's own building works can be taken for an application.",
        ),
    ],
)
def test_other_business_is_no_application(title, entry):
    assert applications(entry, title=title) == []


def test_a_broader_heading_needs_building_works_at_an_address():
    assert len(applications(PORCH, title="Planning and Highways")) == 1
    assert len(applications("Planning:", PORCH, title="Reports")) == 1


def test_a_reference_with_works_and_a_site_needs_no_heading():
    found = applications("31482/007 Fernlea, Mill Lane - Rear extension", title="Reports")
    assert [application.reference for application in found] == ["31482/007"]


def test_named_houses_each_start_an_entry():
    body = ("Fernlea - rear extension. No objection.", "It is small.", "It is hidden.", "Oakdene - loft conversion")
    assert subjects(*body) == [("Fernlea", "rear extension"), ("Oakdene", "loft conversion")]


def test_an_entry_may_follow_a_verdict_on_the_same_line():
    line = "DC/31/1234 - 4 Mill Lane - Porch - NO OBJECTION DC/31/1235 - 9 Ash Road - Garage - OBJECT"
    assert comments(line) == ["NO OBJECTION", "OBJECT"]


@pytest.mark.parametrize(
    "heading", ["The decisions were:", "Decisions noted i.", "For consideration", "Delegated Decision"]
)
def test_an_entry_may_follow_a_heading_on_the_same_line(heading):
    line = f"31/00412/F {PORCH}. No objection. {heading} 31/00500/F {GARAGE}. Refused."
    assert comments(line) == ["No objection", "Refused"]


def test_an_entry_below_the_word_comment_is_no_comment():
    found = applications(f"31/00412/F {PORCH}", "Comment", "31/00500/F New bungalow land behind the mill")
    assert [application.reference for application in found] == ["31/00412/F", "31/00500/F"]


def test_the_movers_are_no_proposal():
    entry = "31/00412/F Hill Farm - erection of a barn - proposed A. Roe, seconded B. Lee and carried"
    assert subjects(entry) == [("Hill Farm", "erection of a barn")]


def test_a_comment_typed_below_the_works_is_not_part_of_them():
    rows = table(
        ["31/00412/FUL", "Erection of a porch\nApproved", "4 Quay Street, Wickmere"],
        ["31/00455/FUL", "Erection of a garage", "9 Mill Lane, Wickmere"],
    )
    assert comments(rows) == ["Approved", None]


def test_the_sub_items_of_a_minute_on_planning_may_be_applications():
    headings = ("# Wickmere Parish Council", "Minutes of the meeting held on 7 May 2031", "Present: Cllr Roe")
    items = ("## 1. Apologies", "None.", "## 2. Planning", "### 2.1 Fernlea, Mill Lane - rear extension", "Support.")
    pack = agendaparse.parse_text("\n\n".join((*headings, *items, "### 2.2 Decisions", GARAGE, "## 3. Close", "9 pm")))
    sites = [found.site for item in pack.minutes[0].items for found in item.applications]
    assert sites == ["Fernlea, Mill Lane", "9 Ash Road"]


def test_a_sentence_may_start_with_an_entry():
    (found,) = applications("31/00412/F Rebuild of a barn at Hill Farm was considered. There were no objections.")
    assert (found.site, found.outcome_raw) == ("Hill Farm", "There were no objections")


def test_the_first_reference_may_end_the_introduction():
    (found,) = applications("The following plans were discussed at length: E/31412", PORCH, "No objection")
    assert found.reference == "E/31412"


def test_a_grid_reference_is_no_site():
    assert subjects("31/00412/F Wickmere 570123 300456 - Erection of a porch") == [(None, "Erection of a porch")]


def test_details_label_a_proposal_only_at_the_start_of_a_line():
    heading = "31/00412/F 4 Mill Lane"
    assert subjects(heading, "Details:", "Two metre front wall") == [("4 Mill Lane", "Two metre front wall")]
    assert subjects(heading, "Erection of a porch", "Contact Details: the Clerk")[0][1] == "Erection of a porch"


def test_an_address_may_have_a_line_of_short_words():
    body = ("E/31412", "Erection of a porch", "Teal Crest", "Old Inn", "Wickmere WK1 2AB", "No objection")
    assert subjects(*body) == [("Teal Crest Old Inn Wickmere WK1 2AB", "Erection of a porch")]


def test_a_reference_may_have_a_letter_and_a_stop():
    assert applications("F.31234 4 Mill Lane - New shed - Permission")[0].reference == "F.31234"


@pytest.mark.parametrize(
    ("first", "second"),
    [("Approved by the District", "Refused by the District"), ("Granted", "Withdrawn"), ("Approvals", "Refusals")],
)
@pytest.mark.parametrize("number", ["", "31/0041{}/FUL "])
def test_verdicts_that_lead_are_for_the_entries_below(first, second, number):
    porch, garage, stable = (number.format(index) + text for index, text in enumerate((PORCH, GARAGE, STABLE)))
    assert comments(first, porch, garage, second, stable) == [first, first, second]


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ((PORCH, "Approved", GARAGE, "Refused"), ["Approved", "Refused"]),
        ((PORCH, "Approved", GARAGE), ["Approved", None]),
        (("Approved", PORCH, "Refused", "None", "Withdrawn", GARAGE), ["Approved", "Withdrawn"]),
        (("Approved", "4 Mill Lane", "Rear extension", "Refused", GARAGE), ["Approved", "Refused"]),
        ((PORCH, "Support", "Approved", GARAGE, "Refused", STABLE), ["Support", "Approved", "Refused"]),
        ((PORCH, "Refusals", GARAGE), [None, "Refusals"]),
        ((PORCH, "Decisions:", "Approved", GARAGE), [None, "Approved"]),
        (("Approved", f"{PORCH} (pending)", GARAGE), [None, "Approved"]),
        known_limit(
            ("Fernlea, pergola", "Approved", GARAGE),
            [None],
            reason="A verdict below an entry that was not recognised can go to the next one.",
        ),
        known_limit(
            (f"31/0412/F {PORCH}", "No objection to the porch. Object to the wall."),
            ["No objection to the porch. Object to the wall"],
            reason="Of a parish council's several conclusions, only the one in capitals is kept, or else the first.",
        ),
        known_limit(
            (f"31/0412/F {PORCH}", "Reason: it is too tall. The Council objects."),
            ["The Council objects"],
            reason="A comment is lost if its paragraph starts with 'Reason:' or 'Conditions:'.",
        ),
    ],
)
def test_the_order_shows_whose_verdict_a_line_is(body, expected):
    assert comments(*body) == expected


@pytest.mark.parametrize("label", ["Details", "Scheme"])
def test_an_unknown_label_is_no_site(label):
    first = f"Location: Hill Farm, Mill Lane\n{label}: Conversion of a barn\nRef: 31/00412/F\nNo objection"
    second = f"Location: The Forge, Quay Street\n{label}: Erection of a porch\nRef: 31/00455/F\nNo objection"
    expected = [("Hill Farm, Mill Lane", "Conversion of a barn"), ("The Forge, Quay Street", "Erection of a porch")]
    assert subjects(first, second) == expected


@pytest.mark.parametrize(
    "works", ["Remove two limbs – Walnut Tree", "Revised Drawings – Erection of a porch", "Timber building for feed"]
)
def test_the_other_rows_show_what_a_column_without_a_header_holds(works):
    rows = table(
        ["31/00412/FUL", works, "4 Quay Street, Wickmere", "No objection"],
        ["31/00455/FUL", "Erection of a garage", "9 Mill Lane, Wickmere", "No objection"],
    )
    assert subjects(rows)[0] == ("4 Quay Street, Wickmere", works)


@pytest.mark.parametrize("works", ["Beech – pollard to four metres", "Row of 7 Conifers - reduce by a third"])
def test_a_tree_is_part_of_the_works(works):
    assert subjects("31/00468/TCA", works, "4 Mill Lane, Wickmere") == [("4 Mill Lane, Wickmere", works)]


def test_an_inn_named_after_a_tree_is_a_site():
    assert subjects("31/00468/LBC The Royal Oak - remove a porch") == [("The Royal Oak", "remove a porch")]


def test_an_address_replaces_a_name_in_the_line_above():
    assert subjects("31/00468/TCA", "Ginkgo – fell to the ground", "4 Mill Lane")[0][0] == "4 Mill Lane"


def test_a_structure_at_an_address_is_the_proposal_only_if_there_is_no_other():
    assert subjects("31/00412/FUL Garage at 9 Mill Lane") == [("9 Mill Lane", "Garage")]
    assert subjects("31/00412/FUL Garage at 9 Mill Lane - Demolition") == [("Garage at 9 Mill Lane", "Demolition")]


def test_a_title_does_not_enter_a_site_in_its_bracket():
    report = """Planning Committee, 4 June 2031

Report of the Chief Planning Officer

Report title: Update report (deferred planning application 31/00412/FUL: 4 Quay Street, Wickmere WK1 2AB)

Proposal: Erection of a shop

Recommendation: That planning permission be granted.
"""
    assert agendaparse.parse_text(report).reports[0].applications[0].site == "4 Quay Street, Wickmere WK1 2AB"


@pytest.mark.parametrize(
    "text",
    [
        "4 Mill Lane New porch\n9 Ash Road New garage",
        known_limit(
            "4 Mill Lane New porch 9 Ash Road New garage",
            reason="Entries without numbers that run together in one paragraph can lose or exchange their sites and "
            "proposals.",
        ),
    ],
)
def test_several_entries_in_one_paragraph(text):
    assert subjects(text) == [("4 Mill Lane", "New porch"), ("9 Ash Road", "New garage")]
