"""A parish's other business and ordinary entries, which resemble the rarer forms of an application."""

import pytest

import agendaparse
from tests.extractors.applications.parish_minute import GARAGE, PORCH, STABLE, applications, comments, subjects
from tests.extractors.minutes.build import table

FENCE = "Erection of a fence at 4 Mill Lane"
MINUTES = """# Wickmere Parish Council

Minutes of the meeting held on 7 May 2031

Present: Cllr Roe

## 1. Apologies

None.

## 2. {}

## 3. Close

9 pm
"""


def parsed(*paragraphs):
    pack = agendaparse.parse_text(MINUTES.format("\n\n".join(paragraphs)))
    return [found for item in pack.minutes[0].items for found in item.applications]


@pytest.mark.parametrize(
    ("title", "entry"),
    [
        ("Planning and Highways", "Erection of a speed sign at 14 High Street"),
        ("Planning and Highways", "Tree works at Church Lane"),
        ("Budget Planning", "Replacement roof at the Village Hall"),
        ("Neighbourhood Planning", "Land at Hill Farm - 40 dwellings"),
        ("Planning", "Mill Lane - 30mph extension"),
        ("Planning", "Review of the conservation area - High Street"),
        ("Planning", "Hill Farm - access blocked"),
        ("Planning", f"Breach of condition - {FENCE}"),
        ("Planning", "Letter regarding extension at 4 Mill Lane"),
        ("Planning", "Time extension requested - Hill Farm"),
        ("Planning", "An application for a grant towards a porch at the Village Hall was approved."),
        ("Applications", "Village Hall - replacement windows £500"),
        ("Applications for memorials", "Erection of a headstone at Church Lane Cemetery"),
        ("Planning", "4 Mill Lane\nThe owner said that an application for a rear extension would follow."),
        ("Planning", "Dwellings Survey, Mill Lane - rear extension"),
        ("Planning", "Hill Farm - clerk to ask the owner about the caravans"),
        ("Reports", "Planning:\nChurch Lane - speed limit - No objection"),
        ("Reports", "31482/007 Fernlea, Mill Lane - removal of a wasps' nest\nThe hall porch leaks."),
        ("Finance", "2031/0412 Tree works at Church Lane"),
        ("Reports", f"Planning - nothing new.\n{FENCE}"),
    ],
)
def test_other_works_are_no_application(title, entry):
    assert applications(entry, title=title) == []


@pytest.mark.parametrize(
    ("title", "entry"),
    [
        ("Planning", "Erection of two dwellings with a footway at Hill Farm"),
        ("Planning applications", "Installation of a mast at Church Road"),
        ("Applications for consideration", PORCH),
        ("Planning applications and appeals", PORCH),
        ("Planning and Highways", "Erection of a porch at Fernlea, Mill Lane"),
    ],
)
def test_like_entries_are_applications(title, entry):
    assert len(applications(entry, title=title)) == 1


def test_a_subheading_on_other_cases_holds_up_to_one_on_applications():
    body = ("Enforcement", "Fernlea - new garage", FENCE, "New applications", GARAGE)
    assert subjects(*body) == [("9 Ash Road", "Erection of a garage")]


@pytest.mark.parametrize("title", ["Appeal decisions", "Highways", "Street naming"])
def test_a_sub_item_on_another_subject_lists_no_applications(title):
    assert parsed("Planning", "### 2.1 Decisions", "None.", f"### 2.2 {title}", f"{FENCE} - No objection") == []


@pytest.mark.parametrize(
    ("entry", "site"),
    [
        ("Twin Oaks - remove garage and erect a porch", "Twin Oaks"),
        ("Three Elms - fell one ash", "Three Elms"),
        ("4 Mill Lane Oak - fell", "4 Mill Lane Oak"),
        ("Fernlea - erection of a porch (4 High Street is next door)", "Fernlea"),
        ("Fernlea - erection of a porch (Grade II Listed, Church End)", "Fernlea"),
        ("Erection of a porch (Agent: Quay Design, High Street)", None),
        ("Post Office at 4 High Street", "Post Office at 4 High Street"),
        ("Fernlea - rear extension\nMrs Roe, 6 Mill Lane", "Fernlea"),
        ("Fernlea - rear extension\nApplicant: Mr Lee\nQuay Design, 4 High Street", "Fernlea"),
    ],
)
def test_the_site_is_kept(entry, site):
    assert [found.site for found in applications(f"31/00412/FUL {entry}")] == [site]


def test_a_bracket_that_is_no_address_stays_in_the_proposal():
    works = "Erection of a porch (Mill Lane, rear elevation)"
    assert subjects(f"31/00412/FUL {works}") == [(None, works)]


def test_details_that_point_elsewhere_are_no_proposal():
    assert subjects(f"31/00412/FUL {PORCH}", "Details: see the website") == [("4 Mill Lane", "Erection of a porch")]


@pytest.mark.parametrize("words", ["Revision of Approved", "Amendment to planning decision"])
def test_a_cited_application_starts_no_entry(words):
    found = applications(f"31/00412/FUL 4 Mill Lane - {words} 29/00100/FUL Erection of a porch")
    assert [application.reference for application in found] == ["31/00412/FUL"]


@pytest.mark.parametrize(
    "body",
    [
        (PORCH, "District decision:", "Refused", GARAGE),
        (PORCH, "No objection", "Approved", GARAGE, "Object", "Refused", STABLE),
    ],
)
def test_a_decision_below_an_entry_is_not_for_the_next(body):
    assert comments(*body)[-1] is None


def test_a_number_of_another_series_does_not_separate_a_reference_from_its_details():
    assert subjects("10. 31/00412/PP - Withdrawn", f"2. {PORCH}") == [("4 Mill Lane", "Erection of a porch")]
    assert subjects("10. 31/00412/PP - Withdrawn", f"11. {PORCH}")[0] == (None, None)


def test_sites_are_unclear_if_they_are_both_above_and_below_the_references():
    body = ("4 Mill Lane", "31/00412/F", "9 Ash Road", "31/00500/F", "2 Elm Road", "No objection", "31/00600/F")
    assert {found.site for found in applications(*body)} == {None}


def test_a_title_that_is_only_a_reference_is_an_application():
    assert [found.reference for found in parsed("31/00412/DISC", "The papers came late.")] == ["31/00412/DISC"]
    assert parsed("2031/0412", "The papers came late.") == []


@pytest.mark.parametrize("title", ["31/00412/FUL", PORCH])
def test_a_verdict_below_a_title_is_for_that_application(title):
    body = ("Approved", f"31/00500/FUL {GARAGE}")
    assert "Approved" in comments(*body, title=f"Planning: {title}")[0]


def test_verdicts_do_not_lead_if_the_last_ends_the_minute():
    assert comments("Approved", PORCH, "Refused", GARAGE, "Withdrawn") == ["Refused", "Withdrawn"]


def test_a_decision_that_cites_another_application_is_no_entry():
    body = (f"31/00412/FUL {PORCH}", "Decision: Object, as for 29/00100/FUL, the extension")
    assert [found.reference for found in applications(*body)] == ["31/00412/FUL"]


def test_one_row_does_not_show_what_the_columns_of_several_hold():
    rows = table(
        ["31/00412/FUL", "Erection of a garage", "9 Mill Lane, Wickmere"],
        ["31/00455/FUL", "Fernlea", "Ms Roe"],
        ["31/00456/FUL", "Oakdene", "Mr Lee"],
    )
    assert [site for site, _ in subjects(rows)][1:] == ["Fernlea", "Oakdene"]


def test_a_line_beside_a_labelled_proposal_is_no_other():
    body = ("31/00412/F", "Location: 4 Mill Lane", "History: Erection of a shed", "Proposal: Erection of a porch")
    assert subjects(*body)[0] == ("4 Mill Lane", "Erection of a porch")


def test_an_address_below_a_comment_is_not_the_site():
    assert subjects("31/00412/F Fernlea - rear extension", "Object", "6 Mill Lane")[0][0] == "Fernlea"


def test_works_keep_a_bracket_with_more_works():
    works = "Proposed Alterations (rear extension)"
    assert subjects(f"31/00412/F {works}") == [(None, works)]


def test_a_stray_address_leaves_a_regular_list_its_sites():
    body = ("4 Mill Lane", "31/00412/F", "7 Quay Street", "No objection", "9 Ash Road", "31/00500/F")
    assert applications(*body)[-1].site == "9 Ash Road"


@pytest.mark.parametrize(
    ("opening", "sites"),
    [
        ("Consider any declarations of interest by members Cllr Roe declared one in", []),
        ("Consider any letters from residents Cllr Roe had one about", ["4 Mill Lane, Wickmere"]),
        ("Planning applications and declared interests Cllr Roe spoke about", ["4 Mill Lane, Wickmere"]),
    ],
)
def test_the_minute_on_interests_has_no_unnumbered_application(opening, sites):
    minute = (
        f"{opening} this planning application: Erection of a porch at 4 Mill Lane, Wickmere. Members had no objection."
    )
    head = "Wickmere Parish Council\n\nMinutes of the meeting held on 7 May 2031\n\nPresent: Cllr Roe"
    pack = agendaparse.parse_text(f"{head}\n\n1. Apologies\n\nNone.\n\n2. {minute}\n\n3. Close\n\n9 pm")
    assert [found.site for found in pack.minutes[0].item(2).applications] == sites


MENTION = "Residents spoke about a planning application for a barn at Hill Farm, Wickmere."


def minute_with(title, *paragraphs, body="Parish Council"):
    head = f"Wickmere Parish Council\n\nMinutes of the {body} meeting held on 7 May 2031\n\nPresent: Cllr Roe"
    parts = [head, "1. Apologies", "None.", f"2. {title}", *paragraphs, "3. Close", "9 pm"]
    return agendaparse.parse_text("\n\n".join(parts)).minutes[0].item(2)


@pytest.mark.parametrize("body", ["Parish Council", "Planning Committee"])
@pytest.mark.parametrize(
    "remark", ["An oak will be felled if the application is approved.", "Mr Ash objected.", "The rota was approved."]
)
def test_a_passing_mention_is_no_application(remark, body):
    assert not minute_with("Open Forum", MENTION, remark, body=body).applications


@pytest.mark.parametrize(
    "paragraphs",
    [
        ["The year was busy.", "The pond was cleared.", "The roof was mended.", MENTION],
        ["Residents raised the planning application to convert a barn at Hill Farm, Wickmere."],
    ],
)
def test_a_late_or_indirect_mention_takes_no_comment(paragraphs):
    assert not minute_with("Open Forum", *paragraphs, "Members supported the purchase of a bench.").applications


LETTERS = ["The county had written.", "The school had sent thanks.", "The bank had replied."]
CONSIDERED = "The Council considered a planning application to convert a barn at Hill Farm, Wickmere."


@pytest.mark.parametrize(
    ("paragraphs", "comments"),
    [
        ([CONSIDERED], ["No objection"]),
        ([CONSIDERED, *LETTERS], ["No objection"]),
        ([*LETTERS, CONSIDERED, "Members discussed the access."], ["No objection"]),
        ([*LETTERS, CONSIDERED, *LETTERS, "The county would close the lane."], []),
    ],
)
def test_an_application_that_the_council_answers_is_listed_under_any_title(paragraphs, comments):
    item = minute_with("Correspondence", *paragraphs, "RESOLVED: No objection.")
    assert [found.outcome_raw for found in item.applications] == comments


@pytest.mark.parametrize(("between", "count"), [([], 1), (["The Scouts asked to use the green."], 0)])
def test_a_remark_that_is_no_resolution_must_follow_the_application(between, count):
    assert len(minute_with("Correspondence", CONSIDERED, *between, "There were no objections.").applications) == count


def test_a_passing_mention_costs_no_decision():
    decision = "The purchase of a bench was approved."
    assert [found.text for found in minute_with("Chair's Report", MENTION, decision).resolutions] == [decision]


@pytest.mark.parametrize(
    ("title", "comment"),
    [
        ("Open Forum", "Approved."),
        ("Open Forum", "The Council agreed to object."),
        ("Open Forum", "RESOLVED to raise no objection."),
        ("Open Forum", "The district had since refused the application."),
        ("Planning", "Cllr Roe had no objection."),
    ],
)
def test_an_application_in_a_sentence_with_its_comment(title, comment):
    assert [found.proposal for found in minute_with(title, MENTION, comment).applications] == ["a barn"]


@pytest.mark.parametrize(
    ("title", "comment", "is_its_own"),
    [
        ("Planning", "The purchase of a bench was approved.", False),
        ("Planning", "The barn was approved.", True),
        ("Planning", "The scheme was approved.", True),
        ("Open Forum", "Members supported the idea of a fete.", False),
        ("Open Forum", "Members had no objection to the fete.", False),
        ("Open Forum", "Members supported the proposal.", True),
        ("Planning", "Members supported the design.", True),
    ],
)
def test_a_mention_takes_no_comment_on_another_matter(title, comment, is_its_own):
    assert bool(minute_with(title, MENTION, comment).applications) is is_its_own
