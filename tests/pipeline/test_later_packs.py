"""The pack of a second meeting in one file is flagged, and takes nothing from the first."""

import datetime as dt

import pytest

from agendaparse import AgendaPack, parse
from tests.split.joining import FORMATS, markdown, pdf

JUNE, JULY = "4 June 2035", "2 July 2035"
TABLE = "Ref\tAction\tStatus\nHP 1\tDredge the channel\tRed\nHP 2\tMend the pier\tGreen"


def front(date, council="Orlemoor", committee="Harbour Committee", heading="AGENDA"):
    return [
        f"# {council} District Council",
        f"# {committee}",
        f"You are summoned to a meeting to be held in the Main Hall on {date} at 6.00 pm.",
        f"# {heading}",
        "1. Apologies for Absence",
        "2. Minutes",
        "3. Mooring Fees",
        "4. Ferry Timetable",
    ]


def report(date, title="Mooring Fees"):
    return [
        f"# {title}",
        f"Harbour Committee - {date}",
        "Report of: Harbour Master",
        "Key Decision: No",
        "# Recommendation",
        f"That the changes take effect on the day after {date}.",
    ]


def minutes(date):
    return [
        "# Harbour Committee",
        f"Minutes of the meeting held on {date}",
        "Present: Councillors Ash, Elm and Oak",
        "# 1. Slipway",
        "RESOLVED that the slipway be mended.",
        "The meeting closed at 7.00 pm.",
    ]


FIRST = (front(JUNE), report(JUNE))
SECOND = (front(JULY, "Kelmouth"), minutes("1 May 2035"), report(JULY))


def warnings_of(pack):
    return [one for one in pack.diagnostics if one.code == "second-pack"]


@pytest.mark.parametrize("join", FORMATS)
def test_a_second_pack_is_flagged_and_has_no_items(join):
    pack = parse(join(*FIRST, *SECOND))
    assert "second-pack" in pack.quality.reasons
    assert (pack.meeting.date, len(pack.agenda)) == (dt.date(2035, 6, 4), 4)
    assert [one.agenda_item for one in pack.reports] == ["3", None]
    assert [(one.council, one.agenda_item) for one in pack.minutes] == [("Kelmouth District Council", None)]
    assert [one.in_later_pack for one in pack.sections] == [False, False, True, True, True]


def test_the_pages_that_the_warning_gives_are_the_second_pack():
    file = pdf(*FIRST, *SECOND)
    (warning,) = warnings_of(parse(file))
    assert "starts at PDF page 3" in warning.message
    assert "pages=range(3, 6)" in warning.message
    second = parse(file, pages=range(3, 6))
    assert (second.meeting.council, second.reports[0].agenda_item) == ("Kelmouth District Council", "3")


def test_the_warning_gives_the_line_of_a_text():
    file = markdown(*FIRST, *SECOND)
    line = file.decode().splitlines().index("# Kelmouth District Council") + 1
    assert f"starts at line {line}." in warnings_of(parse(file))[0].message


@pytest.mark.parametrize(
    "papers",
    [
        (front(JUNE), front(JULY)),
        (*FIRST, front(JUNE, committee="Audit Committee")),
        (*FIRST, front(JUNE, "Kelmouth"), report(JUNE)),
        (front(JULY), report(JULY), *FIRST),
        (*FIRST, [*front(JULY)[:3], "R. Yew, Clerk", "Business", "1. To accept apologies", "2. To fix the dues"]),
    ],
    ids=["two agendas", "another committee", "another council", "an earlier meeting", "a signed notice"],
)
def test_other_second_packs(papers):
    pack = parse(markdown(*papers))
    assert (len(warnings_of(pack)), len(pack.agenda)) == (1, 4)


@pytest.mark.parametrize("join", [markdown, pytest.param(pdf, marks=pytest.mark.extended)])
@pytest.mark.parametrize(
    "later",
    [
        [front(JUNE, heading="SUPPLEMENTARY AGENDA"), report(JUNE, "Ferry Timetable")],
        [["# Appendix A", *front(JULY, committee="Ferry Panel")]],
        [["# Appendix A"], front(JULY, committee="Ferry Panel")],
        [["The agenda of the Ferry Panel is attached."], front(JULY, committee="Ferry Panel")],
        [front(JULY, committee="Ferry Panel"), report(JUNE, "Ferry Timetable")],
    ],
    ids=["supplement", "appendix", "after a cover", "said to be attached", "the pack resumes"],
)
def test_a_supplement_or_an_attached_agenda_is_no_second_pack(later, join):
    pack = parse(join(*FIRST, *later))
    assert not warnings_of(pack)
    assert all(one.agenda_item for one in pack.reports)


@pytest.fixture(scope="module")
def stored():
    return AgendaPack.model_validate_json(parse(markdown(*FIRST, [TABLE], *SECOND, [TABLE])).to_json())


@pytest.mark.parametrize("table", ["reports", "recommendations", "rag_rows"])
def test_rows_of_the_second_pack_are_not_filed_under_the_first(stored, table):
    frame = stored.to_frame(table)
    half = len(frame) // 2
    first, second = frame[:half], frame[half:]
    assert set(first["council"]) == {"Orlemoor District Council"}
    assert second.filter(["council", "meeting_key", "meeting", "agenda_item", "item_id"]).isna().all(axis=None)
    assert dt.date(2035, 6, 4) not in set(second["meeting_date"].dropna())


def test_chunks_of_the_second_pack_are_not_filed_under_the_first(stored):
    chunks = [chunk for chunk in stored.chunks() if JULY in chunk.text]
    assert [chunk.metadata["council"] for chunk in chunks] == [None, None]


def test_merging_gives_the_second_pack_no_items():
    pack = parse([markdown(*FIRST, *SECOND), markdown(report(JUNE, "Ferry Timetable"))])
    assert [one.agenda_item for one in pack.reports] == ["3", "4", None]


def test_late_papers_of_the_same_meeting_keep_their_items():
    sheet = [*front(JUNE)[:-2], "3. Mooring Fees (Pages 1 - 2)", "4. Ferry Timetable Review 2035 (to follow)"]
    titles = (
        "Mooring Fees",
        "Addendum: Mooring Fees for Visiting Yachts",
        "Proposed Changes to the Winter Ferry Timetable",
    )
    pack = parse(markdown(sheet, *(report(JUNE, title) for title in titles)))
    assert [one.agenda_item for one in pack.reports] == ["3", "3", "4"]


@pytest.mark.parametrize(("last_item", "warnings"), [("4. Buoys", 0), ("4. Ferry Timetable", 1)])
def test_an_undated_report_resumes_the_only_agenda_that_lists_it(last_item, warnings):
    sheet = [*front(JULY, committee="Ferry Panel")[:-1], last_item]
    undated = [line for line in report(JUNE, "Ferry Timetable") if JUNE not in line]
    assert len(warnings_of(parse(markdown(*FIRST, sheet, [*undated, "That it be approved."])))) == warnings
