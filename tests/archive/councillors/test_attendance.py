"""Attendance rates have only members, and count the meetings whose minutes leave them out."""

import pytest

import agendaparse
from tests.archive.councillors.samples import held, vote, with_list
from tests.archive.papers import ELMBURY
from tests.support.limits import known_limit

PARISH = "Quillby Parish Council"
THREE = "Ann Ash, Bo Elm and Cy Oak"
FOUR = f"Di Fir, {THREE}"
MONTHS = ("March", "April", "May", "June", "July")
SECONDED = "Councillor Ash moved, seconded by Councillor Fir, that the pier be let."
ON_NOTICE = "The following motion was submitted by Councillor Fir: That the pier be let."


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
        ([("Di Fir", "", "", "2030", "2030")], 1),
        ([("Di Fir", "", "", "2030-04-01", "2030-06-30")], 1),
    ],
)
def test_the_council_meets_without_a_member_in_their_term(tmp_path, listed, not_listed):
    archive = with_list(tmp_path, series(THREE, FOUR, THREE, FOUR, THREE), *listed)
    assert counts(archive) == [(2, 2, not_listed, 0)]
    (person,) = archive.person("Di Fir")
    assert f"attended 2 of {2 + not_listed} meetings; not listed at {not_listed} of them" in person._repr_html_()
    assert str(person).count(f"2 of {2 + not_listed}") == 2  # also in the row of the council
    (row,) = archive.tables.attendance_rates.where(name="Di Fir").rows("rate")
    assert row["rate"] == person.attendance.rate == 2 / (2 + not_listed)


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
    assert counts(with_list(tmp_path, papers)) == [(1, 2, 0, 0)]


@pytest.mark.parametrize(
    ("item", "body", "expected"),
    [
        (vote("Ash and Fir", "Elm"), "Council", (3, 3, 0, 0)),
        (("Pier", f"{SECONDED} The motion was carried."), "Council", (3, 3, 0, 0)),
        (("Pier", f"{SECONDED} The motion was lost."), "Council", (3, 3, 0, 0)),
        (("Pier", f"{ON_NOTICE}\n\nIn her absence the motion was deferred."), "Council", (2, 2, 1, 0)),
        (("Pier", f"{ON_NOTICE}\n\nAs she was not present, it was not moved."), "Council", (2, 2, 1, 0)),
        (("Pier", "Councillor Fir had written about the pier."), "Council", (2, 2, 1, 0)),
        (vote("Ash and Di Fir", "Elm"), "Cabinet", (2, 2, 1, 0)),
    ],
)
def test_a_member_whom_the_list_omits_was_there_if_they_move_or_vote(tmp_path, item, body, expected):
    papers = [held("March", FOUR), held("May", FOUR), held("April", THREE, item, body=body)]
    papers += [held("April", THREE)] if body != "Council" else []
    assert counts(with_list(tmp_path, papers)) == [expected]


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


def test_a_term_without_dates_does_not_reach_the_time_of_a_predecessor(tmp_path):
    papers = series(f"Ed Yew, {THREE}", f"Ed Yew, {THREE}", THREE, FOUR, f"Flo Box, {THREE}")
    assert counts(with_list(tmp_path, papers, ("Di Fir",))) == [(1, 1, 1, 0)]


@pytest.mark.parametrize(
    ("names", "people"),
    [
        (["Hazel Tennison", "Hazel Tennnison", "Hazel Tennison"], 1),
        (["Hazel Tenison", "Hazel Tennison"], 1),
        (["Lynda Fir", "Linda Fir", "Lynda Fir"], 1),
        (["Wendy Fir", "Wendi Fir"], 1),
        (["H Tennison", "H Tenison", "H Tennison"], 1),
        (["H Tennison", "H Tennison", "H Tenison", "H Tenison"], 2),
        (["H Tennison", "H Tenison, H Tennison", "H Tennison"], 2),
        (["Hazel Tennison", "Ivy Tenison", "Hazel Tennison"], 2),
        (["Mr H Tennison", "Mrs H Tenison", "Mr H Tennison"], 2),
        (["H Barker", "H Parker", "H Barker"], 2),
        (["H Hall", "H Hill", "H Hall"], 2),
        (["Paula Fir", "Paul Fir", "Paula Fir"], 2),
        (["Frances Fir", "Francis Fir", "Frances Fir"], 2),
    ],
)
def test_a_slip_of_one_letter_makes_no_second_member(tmp_path, names, people):
    archive = with_list(tmp_path, series(*(f"{name}, {THREE}" for name in names)))
    rows = archive.tables.attendance_rates.rows("name", "attended", "rate")
    assert len(rows) == 3 + people
    if people == 1:
        assert {(row["attended"], row["rate"]) for row in rows} == {(len(names), 1)}
        assert max(archive.person(name)[0].attendance.attended for name in names) == len(names)


def test_two_councillors_on_the_list_are_never_a_slip(tmp_path):
    names = ["Hazel Tennison", "Hazel Tenison"]
    archive = with_list(tmp_path, series(*(f"{name}, {THREE}" for name in names)), *zip(names))
    assert len(archive.tables.attendance_rates) == 5


@pytest.mark.parametrize(("name", "rows"), [("Dr Di Fir", 1), ("Rev. Di Fir", 1), ("Mrs Di Fir", 0), ("PC Di Fir", 0)])
def test_a_member_with_a_title_who_is_always_absent_has_a_rate(tmp_path, name, rows):
    papers = series(*[f"{THREE}\n\nApologies: {name} and Cllr Ed Yew"] * 2, council=PARISH)
    assert len(with_list(tmp_path, papers).tables.attendance_rates.with_words("name", "Fir")) == rows


@pytest.mark.parametrize(
    ("guest", "listed"),
    [
        ("Rev. Di Fir", [("Ann Ash",)]),
        known_limit("Rev. Di Fir", [], reason="Without a list, a vicar is taken for a member with a title."),
        known_limit("Cllr Di Fir", [], reason="Nothing shows that this councillor is of another tier."),
    ],
)
def test_a_guest_who_only_sends_apologies_has_no_rate(tmp_path, guest, listed):
    papers = series(*[f"{THREE}\n\nApologies: {guest} and Cllr Ed Yew"] * 2, council=PARISH)
    assert not with_list(tmp_path, papers, *listed, council=PARISH).tables.attendance_rates.with_words("name", "Fir")


@pytest.mark.parametrize(
    "name", ["Di Fir", known_limit("D Fir", reason="Initials in minutes without a date make a second person.")]
)
def test_a_member_is_one_person_in_minutes_without_a_date(tmp_path, name):
    dated, undated = series(*[f"{name}, {THREE}"] * 2)
    archive = with_list(tmp_path, [dated, undated.replace(" held on 4 April 2030", "")])
    assert len({row["person_id"] for row in archive.tables.attendance_rates.with_words("name", "Fir").rows()}) == 1


@pytest.mark.parametrize(("note", "rows"), [("Play Scheme Organiser", 0), ("family illness", 1), ("Vice Chair", 1)])
def test_somebody_with_a_job_who_is_never_called_a_councillor_has_no_rate(tmp_path, note, rows):
    members = "Cllr Ann Ash, Cllr Bo Elm, Cllr Cy Oak"
    papers = series(f"{members}, Di Fir", f"{members}\n\nApologies: Di Fir ({note})", council=PARISH)
    archive = with_list(tmp_path, [paper.replace("Councillors ", "") for paper in papers])
    assert len(counts(archive)) == rows


@pytest.mark.parametrize(
    ("march", "april", "rows"),
    [
        ("Di Fir - Q.D.C. Arboricultural Officer", "Ed Yew", 0),
        ("Di Fir - Q.D.C. Arboricultural Officer", "Di Fir", 1),
        ("Di Fir - Treasurer", "Ed Yew", 1),
        ("Cllr Di Fir - Footpaths Officer", "Ed Yew", 1),
    ],
)
def test_somebody_who_is_always_listed_with_a_job_has_no_rate_where_members_have_no_title(tmp_path, march, april, rows):
    papers = series(*(f"Ann Ash - Chairman, Bo Elm, Cy Oak, {last}" for last in (march, april)), council=PARISH)
    archive = with_list(tmp_path, [paper.replace("Councillors ", "") for paper in papers])
    assert len(counts(archive)) == rows


@pytest.mark.parametrize(
    ("present", "status"),
    [
        (f"{THREE} and County Councillor Di Fir", "also_present"),
        (f"{THREE}, District Cllr Di Fir and C/Cllr Ed Yew", "also_present"),
        ("Ann Ash, County Councillor Di Fir, Cllr Bo Elm and Cllr Cy Oak", "present"),
        ("Ann Ash and County Councillor Di Fir", "present"),
    ],
)
def test_a_councillor_of_another_tier_at_the_end_of_the_list_is_a_visitor(present, status):
    attendance = agendaparse.parse_text(held("March", present, council=PARISH)).minutes[0].attendance
    assert [entry.status for entry in attendance if entry.person.name == "Di Fir"] == [status]


def test_a_county_councillor_who_votes_at_a_parish_holds_both_seats(tmp_path):
    paper = held("March", f"{THREE} and County Councillor Di Fir", vote("Ash and Fir", "Elm"), council=PARISH)
    assert counts(with_list(tmp_path, [paper])) == [(1, 1, 0, 0)]


def test_a_member_who_returns_after_years_did_not_miss_the_meetings_between(tmp_path):
    papers = [held("March", present, year=year) for year, present in enumerate((FOUR, THREE, FOUR), 2030)]
    assert counts(with_list(tmp_path, papers)) == [(1, 1, 0, 0)] * 2


@pytest.mark.parametrize(
    ("council", "notes", "business", "rows"),
    [
        (PARISH, (" (HDC)", " (HDC)", ""), [], 0),
        (PARISH, (" (HDC)", "", ""), [], 1),
        (PARISH, (" (HDC)", " (HDC)", ""), [vote("Ash and Fir", "Elm")], 1),
        ("Quillby Community Council", (" (QCC)", " (QCC)", " (QCC)"), [], 1),
        (ELMBURY, (" (HDC)", " (HDC)", " (HDC)"), [], 1),
    ],
)
def test_somebody_whom_a_parish_lists_with_another_councils_initials_has_no_rate(
    tmp_path, council, notes, business, rows
):
    lists = zip(MONTHS, (f"Di Fir{note}, {THREE}" for note in notes), strict=False)
    papers = [held(month, present, *business, council=council) for month, present in lists]
    archive = with_list(tmp_path, [paper.replace("Present: Councillors ", "Present: ") for paper in papers])
    assert len(counts(archive)) == rows
