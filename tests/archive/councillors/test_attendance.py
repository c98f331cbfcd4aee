"""Attendance rates have only members, and count the meetings whose minutes leave them out."""

import pytest

import agendaparse
from tests.archive.councillors.samples import held, vote, with_list
from tests.archive.papers import ELMBURY

PARISH = "Quillby Parish Council"
THREE = "Ann Ash, Bo Elm and Cy Oak"
FOUR = f"Di Fir, {THREE}"
MONTHS = ("March", "April", "May", "June", "July")


def counts(archive, name="Di Fir"):
    query = "select attended, expected, not_listed, not_read from attendance_rates where name = $name order by year"
    return archive.sql(query, params={"name": name}).fetchall()


def series(*lists, **names):
    return [held(month, present, **names) for month, present in zip(MONTHS, lists, strict=False)]


@pytest.mark.parametrize(
    ("listed", "not_listed"),
    [
        ((), 1),
        ([("Di Fir",)], 3),
        ([("Di Fir", "", "", "2030-04-01")], 2),
        ([("Di Fir", "", "", "2030-04-01", "2030-06-30")], 1),
    ],
)
def test_the_council_meets_without_a_member_in_their_term(tmp_path, listed, not_listed):
    archive = with_list(tmp_path, series(THREE, FOUR, THREE, FOUR, THREE), *listed)
    assert counts(archive) == [(2, 2, not_listed, 0)]
    assert f"attended 2 of 2 meetings; not listed at {not_listed} more" in archive.person("Di Fir")._repr_html_()


def test_a_term_without_dates_does_not_reach_distant_years(tmp_path):
    papers = [held("March", THREE, year=2020), held("March", FOUR), held("March", THREE, year=2040)]
    assert counts(with_list(tmp_path, papers, ("Di Fir",))) == [(1, 1, 0, 0)]


def test_a_term_ends_before_a_later_visit(tmp_path):
    visits = [held(month, f"{THREE}\n\nAlso present: Di Fir", year=2032) for month in MONTHS[:2]]
    assert counts(with_list(tmp_path, [held("March", FOUR), held("March", THREE, year=2031), *visits])) == [
        (1, 1, 0, 0)
    ]


def test_a_meeting_whose_attendance_was_not_read_is_no_absence(tmp_path):
    first, unread, last = series(FOUR, THREE, FOUR)
    archive = with_list(tmp_path, [first, unread.replace(f"Present: Councillors {THREE}", ""), last])
    assert counts(archive) == [(2, 2, 0, 1)]


@pytest.mark.parametrize(("others", "not_listed"), [("", 0), ("Dee Fir, ", 1)])
def test_a_namesake_may_be_the_member_unless_a_meeting_lists_both(tmp_path, others, not_listed):
    assert counts(with_list(tmp_path, series(others + FOUR, f"Dee Fir, {THREE}", FOUR))) == [(2, 2, not_listed, 0)]


def test_the_list_tells_namesakes_apart(tmp_path):
    archive = with_list(tmp_path, series(FOUR, f"Dee Fir, {THREE}", FOUR), ("Di Fir",), ("Dee Fir",))
    assert counts(archive) == [(2, 2, 1, 0)]


def test_whoever_votes_is_a_member_however_their_apologies_are_printed(tmp_path):
    papers = [
        held("March", f"{THREE}\n\nApologies: Cllr Ed Yew and Di Fir"),
        held("June", THREE, vote("Ash and Di Fir", "Elm")),
    ]
    assert counts(with_list(tmp_path, papers)) == [(0, 1, 1, 0)]


@pytest.mark.parametrize(("label", "expected"), [("Members", [(0, 0, 1, 0)]), ("Substitutes", [])])
def test_an_agenda_shows_who_belonged_to_a_committee(tmp_path, label, expected):
    members = f"Members: Councillors {THREE}\n\n{label}: Councillors Di Fir and Ed Yew"
    agenda = f"# {ELMBURY}\n\n# Cabinet\n\n4 March 2030 at 7.00 pm\n\n{members}\n\n# Agenda\n\n1. Apologies\n2. Pier\n"
    assert counts(with_list(tmp_path, [agenda, held("March", THREE, body="Cabinet")])) == expected


def test_a_list_of_members_without_a_meeting_is_no_absence(tmp_path):
    members = f"Members: Councillors {FOUR}\n"
    agenda = f"# {ELMBURY}\n\n# Cabinet\n\n4 March 2030 at 7.00 pm\n\n{members}\n# Agenda\n\n1. Apologies\n2. Pier\n"
    archive = with_list(tmp_path, [agenda, f"# {ELMBURY}\n\n{members}", held("March", THREE, body="Cabinet")])
    assert len(archive.tables.members.where(meeting=None)) == 4
    assert counts(archive) == [(0, 0, 1, 0)]


def test_a_committee_has_no_terms(tmp_path):
    assert counts(with_list(tmp_path, series(FOUR, THREE, FOUR, body="Cabinet"), ("Di Fir",))) == [(2, 2, 0, 0)]


@pytest.mark.parametrize(
    ("title", "apologies", "is_member"),
    [
        ("Councillors", "Cllr Ed Yew and Di Fir", False),
        ("Councillors", "Rev. Di Fir", False),
        ("", "Cllr Ed Yew and Lt. Col. Di Fir", False),
        ("", "P.C. Di Fir", False),
        ("Councillors", "Di Fir", True),
        ("Councillors", "Cllr Di Fir", True),
        ("", "Cllr Ed Yew and Di Fir", True),
        ("", "Rev. Di Fir", True),
    ],
)
def test_apologies_alone_make_no_member_of_somebody_who_is_named_unlike_them(tmp_path, title, apologies, is_member):
    paper = held("March", f"{THREE}\n\nApologies: {apologies}", council=PARISH).replace("Councillors", title)
    archive = with_list(tmp_path, [paper])
    tables = ("attendance", "attendance_rates")
    assert [len(archive.tables[table].with_words("name", "Fir")) for table in tables] == [1, is_member]


@pytest.mark.parametrize("entry", ["Apologies: Cllr Ed Yew and Di Fir", "Also present: Di Fir\n\nApologies: Ann Ash"])
def test_whoever_is_on_the_list_is_a_member_of_the_council(tmp_path, entry):
    papers = series(f"{THREE}\n\n{entry}", f"{THREE}\n\nApologies: Di Fir", council=PARISH)
    assert len(counts(with_list(tmp_path, papers, ("Di Fir",), council=PARISH))) == 1


@pytest.mark.parametrize("label", ["Parish Councillors:", "Town Councillors:", "Community Councillors:"])
def test_a_councillor_of_another_tier_is_a_visitor(label):
    paper = held("March", "Cy Oak, Di Fir, Ed Yew (QDC)", council=PARISH).replace(
        "Present: Councillors", f"Chair: Ann Ash\n\n{label}"
    )
    attendance = agendaparse.parse_text(paper).minutes[0].attendance
    assert [entry.status for entry in attendance] == [*["present"] * 3, "also_present"]


@pytest.mark.parametrize(("voter", "reported"), [("Yew", True), ("Oak", False)])
def test_check_reports_a_voter_who_is_not_listed_as_present(tmp_path, voter, reported):
    paper = held("March", f"{THREE}\n\nApologies: Cllr Ed Yew", vote("Ash and B Elm", voter))
    for source in (with_list(tmp_path, [paper]), agendaparse.parse_text(paper)):
        messages = [finding.message for finding in agendaparse.check(source).papers[0].findings]
        assert messages == ["Named in a vote, but not listed as present: Yew."] * reported
