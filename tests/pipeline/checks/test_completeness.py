"""Each completeness check, on a correct result with one fault introduced."""

import pytest

import agendaparse
from agendaparse.models import AgendaPack
from agendaparse.pipeline.checks.completeness import check_completeness

MINUTES = """# Alderwick District Council
## Minutes of the Planning Committee held on 4 June 2031

Present: Councillors A Birch (Chair), B Cole (Vice-Chair), C Dunn and D Eames

Officers: Ida Voss (Planning Manager)

## 1. Apologies
Apologies for absence were received from Councillor Frost.

## 2. Declarations of Interest
Councillor Dunn declared a personal interest in item 4.

## 3. Trees
It was proposed by Councillor Cole and seconded by Councillor Dunn that a lime be planted.

The motion was carried by 3 votes to 1.

RESOLVED that a lime be planted.

## 4. 31/00123/FUL - 7 Mill Lane
RESOLVED that planning permission be granted.
"""
AGENDA = """# Alderwick District Council
## Parks Committee

You are summoned to a meeting on Wednesday 4 June 2031 at 7.00 pm in the Town Hall.

Membership: Councillors A Birch (Chair), B Cole and C Dunn

# Agenda

## 1. Apologies for absence
## 2. Minutes (Pages 3 - 6)
## 3. Trees (Pages 7 - 12)
"""
REPORT = """# Alderwick District Council

Report to: Parks Committee

Date: 4 June 2031

Title: Street Trees

Report of: Director of Place

Key decision: No

## Recommendations
That forty limes be planted.

## Background
The avenue lost many trees in the storm.

Contact officer: Ida Voss, ida.voss@alderwick.gov.uk
"""
RAG = """# Quarter 1 performance

| Ref | Indicator | Target | Actual | Direction of travel | RAG |
| --- | --- | --- | --- | --- | --- |
| P1 | Trees planted | 40 | 44 | Improving | Green |
| P2 | Paths repaired | 12 | 9 | Worsening | Red |
| P3 | Benches painted | 30 | 30 | Stable | Green |
"""
PLAN = """# Parks Committee Work Programme

| Meeting date | Items |
| --- | --- |
| 4 June 2031 | Street trees |
| 9 July 2031 | Allotment rents |
"""
DELETE = object()


def result(text):
    return agendaparse.parse(text.encode(), form="markdown").model_dump(mode="json")


def with_fault(text, path, value):
    """The result for a text, with the value at a dotted path replaced or deleted."""
    data = parent = result(text)
    *steps, last = (int(step) if step.isdecimal() else step for step in path.split("."))
    for step in steps:
        parent = parent[step]
    if value is DELETE:
        del parent[last]
    else:
        parent[last] = value
    return AgendaPack.model_validate(data)


@pytest.mark.parametrize("text", [MINUTES, AGENDA, REPORT, RAG, PLAN], ids="minutes agenda report rag plan".split())
def test_a_correct_result_has_no_findings(text):
    assert check_completeness(AgendaPack.model_validate(result(text))) == []


@pytest.mark.parametrize(
    ("path", "value"),
    [
        ("items.2.resolutions", [{"text": "that a lime be planted."}] * 3),  # the numbers show that none is missing
        ("attendance", [{"person": {"name": name}, "status": "present"} for name in ("A BIRCH", "B COLE", "C DUNN")]),
    ],
)
def test_a_usual_form_is_no_missed_heading_or_implausible_name(path, value):
    codes = {one.code for one in check_completeness(with_fault(MINUTES, f"minutes.0.{path}", value))}
    assert codes.isdisjoint({"heading-unclaimed", "value-implausible"})


def assert_reported(pack, code, words):
    found = [(one.code, one.message) for one in check_completeness(pack)]
    assert any(code == reported and words in message for reported, message in found), found


@pytest.mark.parametrize(
    ("path", "value", "code", "words"),
    [
        ("date", None, "field-missing", "date"),
        ("committee", "Present", "value-implausible", "committee"),
        ("committee", "Council/Committee", "value-implausible", "committee"),
        ("committee", "Town Hall", "value-implausible", "committee"),
        ("attendance", [], "field-missing", "members present"),
        ("attendance.0.role", None, "field-missing", "chair"),
        ("attendance.1.role", None, "field-missing", "vice-chair"),
        ("attendance.4", DELETE, "field-missing", "officers"),
        ("attendance.5", DELETE, "attendance-unaccounted", "Frost"),
        ("attendance.5", DELETE, "field-missing", "apologies"),
        ("attendance.4.person.name", "Ida Voss Planning Manager", "value-implausible", "one person"),
        ("attendance.4.person.name", "QUESTION TIME", "value-implausible", "one person"),
        ("attendance.2", DELETE, "mover-not-present", "Dunn"),
        ("items.2", DELETE, "heading-unclaimed", "3. Trees"),
        ("items.1.declarations", [], "declaration-unclaimed", "Minute 2"),
        ("items.2.motions", [], "motion-unclaimed", "seconded"),
        ("items.2.motions.0.outcome", None, "motion-unclaimed", "outcome"),
        ("items.2.motions.0.seconder.name", "Cole", "value-implausible", "also the proposer"),
        ("items.2.motions.0.vote", None, "vote-unclaimed", "count"),
        ("items.2.motions.0.vote.ayes.count", 13, "attendance-unaccounted", "14 members voted"),
        ("items.2.resolutions.0.text", "that the Committee:", "value-implausible", "cut short"),
        ("items.2.resolutions.0.text", "that a lime be planted; and", "value-implausible", "cut short"),
        ("items.2.resolutions.0.text", "TO RECOMMEND That a lime be planted.", "value-implausible", "starts with"),
        ("items.2.resolutions.0.text", "that it be noted. Cllr Cole left.", "value-implausible", "runs on"),
        ("items.2.motions.0.vote.ayes.count", 2, "vote-unclaimed", "count"),
        ("items.2.paragraphs.0.text", "For: Councillors Birch, Cole and Dunn", "vote-unclaimed", "named vote"),
        ("items.2.resolutions.0.text", "that it be noted. 4. SALE OF LAND", "value-implausible", "runs on"),
        ("items.0.paragraphs.0.text", "Noted:", "decision-unclaimed", "Minute 1"),
        ("items.0.paragraphs.0.text", "RESOLVED so.", "decision-unclaimed", "Minute 1"),
        ("items.2.paragraphs.0.text", "That an oak be planted too.", "decision-unclaimed", "Minute 3"),
        ("items.2.paragraphs.0.text", "A recorded vote was taken.", "vote-unclaimed", "named vote"),
        ("items.2.paragraphs.0.text", "An amendment fell by 1 vote to 3.", "vote-unclaimed", "count"),
        ("items.3.applications", [], "application-unclaimed", "planning application"),
        ("items.3.applications.0.outcome", None, "application-unclaimed", "outcome"),
        ("items", [{"title": "PC(4)1 Trees"}, {"title": "PC(4)2 Paths"}], "value-implausible", "item's number"),
        ("items", [{"title": "Trees", "resolutions": [{"text": "To plant."}] * 3}], "heading-unclaimed", "3 decisions"),
        ("items", [{"title": "Trees", "paragraphs": [{"text": "A lime fell."}] * 101}], "heading-unclaimed", "most of"),
        ("items", [{"title": "Trees"}] * 3, "minute-items-empty", "3 of 3"),
        ("items", [{"paragraphs": [{"text": "Agreed to plant."}]}] * 2, "decision-unclaimed", "to plant"),
    ],
)
def test_a_fault_in_minutes_is_reported(path, value, code, words):
    assert_reported(with_fault(MINUTES, f"minutes.0.{path}", value), code, words)


@pytest.mark.parametrize(
    ("path", "value", "code", "words"),
    [
        ("agenda.2", DELETE, "heading-unclaimed", "3. Trees"),
        ("agenda.1.pages", None, "field-missing", "page ranges"),
        ("agenda.1.title", "Minutes (Pages 3 - 6)", "value-implausible", "page range"),
        ("membership", [], "field-missing", "chair"),
        ("meeting.committee", "Parks Committee Wednesday", "value-implausible", "committee"),
    ],
)
def test_a_fault_in_a_front_sheet_is_reported(path, value, code, words):
    assert_reported(with_fault(AGENDA, path, value), code, words)


@pytest.mark.parametrize(
    ("path", "value", "code", "words"),
    [
        ("date", None, "field-missing", "date"),
        ("committee", None, "field-missing", "committee"),
        ("key_decision", None, "field-missing", "key decision"),
        ("recommendations", [], "field-missing", "recommendations"),
        ("contact_officers", [], "field-missing", "contact officer"),
        ("title", "Parks Committee", "value-implausible", "report title"),
        ("title", "Street Trees Report of: Director", "value-implausible", "title block"),
        ("contact_officers.0.name", "Tom Marsh", "value-implausible", "does not match"),
        ("recommendations.0.text", "The Leader recommends that Cabinet: agree", "value-implausible", "starts with"),
        ("recommendations.0.text", "That limes be planted. 2. Background", "value-implausible", "runs on"),
    ],
)
def test_a_fault_in_a_report_is_reported(path, value, code, words):
    assert_reported(with_fault(REPORT, f"reports.0.{path}", value), code, words)


@pytest.mark.parametrize(
    ("text", "path", "value", "code", "words"),
    [
        (RAG, "rag_tables.0.rows.0", {"status_raw": "Ambre"}, "status-missing", "Ambre"),
        (RAG, "rag_tables.0.rows", [{"title": "Net score"}, {"title": "Off track"}], "value-implausible", "a rating"),
        (RAG, "rag_tables.0.rows", [{"title": "Trees"}], "status-missing", "1 of 1"),
        (RAG, "rag_tables.0.rows", [{"status": "red"}], "field-missing", "titles, targets, actual values, directions"),
        (RAG, "rag_tables.0.rows.0.actual", "44 Green", "value-implausible", "another cell"),
        (RAG, "rag_tables.0.rows.0.title", "1) Trees planted", "value-implausible", "reference"),
        (PLAN, "work_plans.0.entries.0.items", ["Trees", "To agree a plan", "6.30pm"], "value-implausible", "one of 2"),
        (RAG, "rag_tables.0.rows", [{"title": "Before"}, {"title": "After"}] * 3, "value-implausible", "3 times"),
        (PLAN, "work_plans", [], "table-unclaimed", "No work plan"),
        (PLAN, "work_plans.0.entries.0", {"items": ["Trees"]}, "field-missing", "dates of meetings"),
    ],
    ids=lambda value: str(value)[:20],
)
def test_a_fault_in_a_table_is_reported(text, path, value, code, words):
    assert_reported(with_fault(text, path, value), code, words)


@pytest.mark.parametrize("paragraph", ["Resolved.", "That a lime be planted."])
def test_a_carried_motion_accounts_for_its_decision(paragraph):
    trees = result(MINUTES)["minutes"][0]["items"][2]
    paragraphs = [{"text": paragraph}, *(one for one in trees["paragraphs"] if "RESOLVED" not in one["text"])]
    item = trees | {"paragraphs": paragraphs, "motions": [trees["motions"][0] | {"text": None}], "resolutions": []}
    assert check_completeness(with_fault(MINUTES, "minutes.0.items.2", item)) == []


def test_a_house_number_is_not_a_missed_heading():
    address = {"kind": "heading", "level": 1, "label": "27.", "text": "MILL LANE"}
    blocks = [*result(MINUTES)["sections"][0]["blocks"], address]
    assert check_completeness(with_fault(MINUTES, "sections.0.blocks", blocks)) == []


def test_a_repeated_sub_heading_is_not_a_missed_item():
    text = MINUTES.replace("3. Trees", "3. TREES AND HEDGES").replace("2. Declarations of Interest", "2. INTERESTS")
    text = text.replace("1. Apologies", "1. APOLOGIES")
    heading = {"kind": "heading", "level": 2, "text": "DISCUSSION"}
    blocks = [*result(text)["sections"][0]["blocks"], heading, heading]
    assert check_completeness(with_fault(text, "sections.0.blocks", blocks)) == []


def test_officers_listed_only_by_post_are_not_missed():
    text = MINUTES.replace("Ida Voss (Planning Manager)", "Chief Executive, Planning Manager")
    assert check_completeness(AgendaPack.model_validate(result(text))) == []


@pytest.mark.parametrize(
    "changes",
    [
        {"that a lime be planted.\n\n## 4": "that a lime be planted,\n\n## 4"},
        {"Councillor Frost.": "Councillor Frost.\n\nDecisions\n\n31/00100/FUL 2 Mill Lane - porch"},
        {"planning permission be granted": "the officer be asked whether permission was needed"},
        {"D Eames": "Dora Eames", "seconded by Councillor Dunn": "seconded by Councillor Dora Eamis"},
    ],
)
def test_wording_that_hides_no_fact_is_not_reported(changes):
    text = MINUTES
    for old, new in changes.items():
        text = text.replace(old, new)
    assert check_completeness(AgendaPack.model_validate(result(text))) == []


def test_a_clause_left_out_of_the_recommendations_is_reported():
    text = REPORT.replace("That forty limes be planted.", "(a) That limes be planted.\n\n(b) That oaks be felled.")
    assert check_completeness(AgendaPack.model_validate(result(text))) == []
    pack = with_fault(text, "reports.0.recommendations", [{"text": "(a) That limes be planted."}])
    assert_reported(pack, "decision-unclaimed", "oaks")


def test_a_title_that_lost_its_second_line_is_reported():
    blocks = [{"kind": "paragraph", "text": text} for text in ("Street Trees", "Five-Year Programme")]
    assert_reported(with_fault(REPORT, "sections.0.blocks", blocks), "value-implausible", "Five-Year")


def with_blocks_added(text, *blocks):
    return with_fault(text, "sections.0.blocks", [*result(text)["sections"][0]["blocks"], *blocks])


def test_lettered_titles_that_are_not_agenda_items_are_reported():
    titles = {"(a)": "Review of Allotment Rents", "(b)": "Street Trees Programme"}
    blocks = [{"kind": "list_item", "label": label, "text": text} for label, text in titles.items()]
    assert_reported(with_blocks_added(AGENDA, *blocks), "heading-unclaimed", "Allotment Rents")
    sentences = [block | {"text": block["text"].capitalize()} for block in blocks]
    assert check_completeness(with_blocks_added(AGENDA, *sentences)) == []


def test_a_prefix_cut_off_the_minute_numbers_is_reported():
    prefix = {"kind": "paragraph", "text": "PLN/"}
    assert_reported(with_blocks_added(MINUTES, prefix, prefix), "value-implausible", "prefix PLN/")


def test_a_decision_heading_over_a_cue_is_one_decision():
    paragraphs = [{"text": "DECISION"}, {"text": "AGREED that planning permission be granted."}]
    assert check_completeness(with_fault(MINUTES, "minutes.0.items.3.paragraphs", paragraphs)) == []


@pytest.mark.parametrize(("title", "flagged"), [("Decisions of the Cabinet", False), ("Minutes of the Cabinet", True)])
def test_a_decision_notice_needs_no_attendance(title, flagged):
    item = {"number": "1", "title": "Trees", "paragraphs": [{"text": "Trees were discussed."}]}
    minutes = {"date": "2031-06-04", "committee": "Cabinet", "items": [item], "where": [{"page": 1}]}
    blocks = [{"kind": "heading", "text": title}, {"kind": "heading", "label": "1.", "text": "Trees"}]
    data = result(MINUTES) | {"minutes": [minutes], "sections": [{"kind": "minutes", "blocks": blocks}]}
    assert bool(check_completeness(AgendaPack.model_validate(data))) == flagged


def test_two_papers_without_an_agenda_may_be_one():
    pack = with_fault(REPORT, "sections", result(REPORT)["sections"] * 2)
    assert_reported(pack, "section-uncertain", "split into 2 papers")


@pytest.mark.parametrize(("items", "flagged"), [(("5", "6"), False), (("5", "5"), True), (("5", None), True)])
def test_reports_for_two_agenda_items_are_two_papers(items, flagged):
    sections = [result(REPORT)["sections"][0] | {"agenda_item": item} for item in items]
    codes = [note.code for note in check_completeness(with_fault(REPORT, "sections", sections))]
    assert ("section-uncertain" in codes) is flagged


@pytest.mark.parametrize(
    ("kinds", "last_line", "flagged"),
    [
        ("minutes report", "The meeting closed at 8.40 pm.", False),
        ("minutes report", "The Clerk read out this report.", True),
        ("minutes minutes", "The meeting closed at 8.40 pm.", True),
        ("report report", "The meeting closed at 8.40 pm.", True),
    ],
)
def test_a_report_after_closed_minutes_is_plainly_another_paper(kinds, last_line, flagged):
    sections = [{"kind": kind, "blocks": [{"kind": "paragraph", "text": last_line}]} for kind in kinds.split()]
    found = check_completeness(with_fault(REPORT, "sections", sections))
    assert any("split into" in diagnostic.message for diagnostic in found) == flagged


def messages(text):
    return [one.message for one in check_completeness(AgendaPack.model_validate(result(text)))]


def test_two_complete_sets_of_minutes_are_not_reported_as_one_paper():
    data = result(MINUTES)
    pack = AgendaPack.model_validate(data | {"minutes": data["minutes"] * 2, "sections": data["sections"] * 2})
    assert check_completeness(pack) == []


def test_a_table_of_amounts_needs_no_title_block():
    table = {"columns": ["Item", "Budget", "Spent"], "rows": [["Trees", "£1,200", "950.50"]] * 6}
    data = result(REPORT) | {"reports": [{"title": "Parks Budget"}]}
    for block, count in (({"kind": "table", "table": table}, 0), ({"kind": "paragraph", "text": "Trees grow."}, 1)):
        pack = AgendaPack.model_validate(data | {"sections": [{"kind": "report", "blocks": [block]}]})
        assert len(check_completeness(pack)) == count


def test_an_annual_parish_meeting_needs_no_committee():
    text = MINUTES.replace("Planning Committee", "Annual Parish Meeting")
    assert check_completeness(with_fault(text, "minutes.0.committee", None)) == []
    assert_reported(with_fault(MINUTES, "minutes.0.committee", None), "field-missing", "committee")


def test_a_mayor_who_sent_apologies_is_not_a_missed_chair():
    text = MINUTES.replace(" (Chair)", "").replace(" (Vice-Chair)", "")
    assert messages(text.replace("Officers:", "Apologies: Mayor E Gale\n\nOfficers:")) == []


def test_a_financial_year_late_in_a_title_is_not_an_application():
    title = f"{'Budget and Council Tax ' * 4:.83} 2031/32"
    assert check_completeness(with_fault(MINUTES.replace("31/00123/FUL - 7 Mill Lane", title), "membership", [])) == []


def test_a_word_in_an_action_column_is_not_the_prefix_of_a_minute_number():
    owner = {"kind": "paragraph", "text": "Clerk/"}
    assert check_completeness(with_blocks_added(MINUTES, owner, owner)) == []


@pytest.mark.parametrize(("after", "reported"), [("2. A gate be hung.", False), ("The gate is broken.", True)])
def test_a_sub_heading_between_clauses_is_part_of_the_resolution(after, reported):
    data = with_blocks_added(MINUTES, {"kind": "heading", "text": "Boundaries:"}).model_dump(mode="json")
    data["minutes"][0]["items"][2]["resolutions"][0]["text"] = f"1. A lime be planted. Boundaries: {after}"
    assert bool(check_completeness(AgendaPack.model_validate(data))) == reported


@pytest.mark.parametrize(
    ("printed", "instead"),
    [
        ("seconded by Councillor Dunn", "seconded by Councillor Dun"),
        ("from Councillor Frost", "from Councillor Frost and Ms Eames"),
        ("A Birch (Chair), B Cole", "A Birch, B Cole"),  # only the vice-chair is marked
        ("Ida Voss (Planning Manager)", "Ida Voss (Planning Manager), Chief Inspector Gale"),
    ],
)
def test_attendance_that_is_read_as_printed_has_no_warning(printed, instead):
    pack = agendaparse.parse(MINUTES.replace(printed, instead).encode())
    assert [one.message for one in pack.diagnostics if one.severity != "info"] == []


@pytest.mark.parametrize(
    ("actual", "is_reported"),
    [("44 trees in 12 of the 15 wards", False), ("44 Planting was delayed by frost in early spring", True)],
)
def test_a_result_as_long_as_a_sentence_has_the_text_of_another_cell(actual, is_reported):
    found = check_completeness(with_fault(RAG, "rag_tables.0.rows.0.actual", actual))
    assert any("another cell" in diagnostic.message for diagnostic in found) == is_reported
