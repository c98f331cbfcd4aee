"""Each mention is matched with whoever served on that day, or with nobody."""

import re

import pytest

import agendaparse
from tests.archive.councillors.samples import held, vote, with_list
from tests.support.limits import known_limit

OTHERS = "Bo Elm, Cy Oak and "
ANN = ("Ann Ash", "Tide")
UNTIL_APRIL = (*ANN, "", "", "2030-04-01")
CASES = {  # the names at successive meetings, the list, and the party that each name gets
    "initials": (["Mrs A M Ash", "Ann Ash", "Ash"], [("Ann Mary Ash", "Tide")], ["Tide"] * 3),
    "a hyphen in the minutes": (["D Fir-Ash"], [("Di Fir Ash", "Tide")], ["Tide"]),
    "a hyphen in the list": (["Di Fir Ash", "Ash"], [("Di Fir-Ash", "Tide")], ["Tide", None]),
    "a second name": (["Mr P M Ash", "Ash"], [("Mike Ash", "Tide")], [None, None]),
    "its spelling": (["Mr P M Ash", "Mike Ash", "Ash"], [("Mike Ash", "Tide", "", "", "", "Mr P M Ash")], ["Tide"] * 3),
    "another surname": (["Ann Yew", "A Ash"], [(*ANN, "", "", "", "Ann Yew")], ["Tide"] * 2),
    "namesakes": (["A Ash", "Ash", "Alf Ash"], [ANN, ("Alf Ash", "Quay")], [None, None, "Quay"]),
    "a namesake who is never printed": (["Ann Ash", "A Ash"], [ANN, ("Alf Ash", "Quay")], ["Tide", None]),
    "all initials": (["A M Ash"], [("Ann Mary Ash", "Tide"), ("Alf Ash", "Quay")], ["Tide"]),
    "a namesake whom the list lacks": (["Tom Ash", "Ash", "A Ash"], [ANN], [None, None, "Tide"]),
    "a predecessor whom it lacks": (["Tom Ash", "Ash"], [(*ANN, "", "2030-04-01")], [None, "Tide"]),
    "two who fit one": (["Mr P Ash", "Mrs P Ash"], [("Pat Ash", "Tide")], [None, None]),
    "a spelling decides": (["Mr P Ash", "Mrs P Ash"], [("Pat Ash", "Tide", "", "", "", "Mrs P Ash")], [None, "Tide"]),
    "one fits better": (["Mr P Ash", "Mrs Pat Ash"], [("Pat Ash", "Tide")], [None, "Tide"]),
    "a title that goes with another first name": (["Mr A Ash", "Mrs A Ash", "Mr Ash"], [ANN], [None, "Tide", None]),
    "a title that the list gives": (["Mr A Ash"], [(*ANN, "", "", "", "Mr A Ash")], ["Tide"]),
    "a title before the same first name": (["Mr Ann Ash"], [ANN], ["Tide"]),
    "a title that would choose": (["Mr J Ash"], [("John Ash", "Tide"), ("Jane Ash", "Quay")], [None]),
    "a successor": (["Ann Ash", "Ash"], [UNTIL_APRIL, ("Ed Ash", "Quay", "", "2030-04-02")], ["Tide", "Quay"]),
    "a predecessor's spelling": (
        ["Ash", "Ash"], [(*UNTIL_APRIL, "Ash"), ("Ed Ash", "Quay", "", "2030-04-02")], ["Tide", "Quay"],
    ),
    "a new party": (["Ash", "Ash"], [UNTIL_APRIL, ("Ann Ash", "Quay", "", "2030-04-02")], ["Tide", "Quay"]),
    "after the term": (["Ash", "Ash", "Ann Ash"], [UNTIL_APRIL], ["Tide", None, None]),
    "joined initials": (["AM Ash", "Ann Ash"], [("Ann Mary Ash", "Tide")], ["Tide"] * 2),
    "joined initials in the list": (["J P R Ash", "JPR Ash"], [("JPR Ash", "Tide")], ["Tide"] * 2),
    "other joined initials": (["BM Ash"], [("Ann Mary Ash", "Tide")], [None]),
    "a short first name": (["Mr W H Ash", "Will Ash"], [("William Henry Ash", "Tide")], ["Tide", None]),
    "a namesake with it": (["William Ash, Will Ash", "W Ash"], [("William Ash", "Tide")], [None, "Tide", None]),
    "known as": (["Liz Ash"], [("Elizabeth (Liz) Ash", "Tide")], ["Tide"]),
    "wards": (
        ["J Ash (Mill Ward)", "J Ash (Quay)", "J Ash (Quay North)"],
        [("John Ash", "Tide", "Quay Ward"), ("Jane Ash", "Reed", "Mill")], ["Reed", "Tide", None],
    ),
    "a later row": (["Ash", "Ash"], [ANN, ("Ann Ash", "Quay", "", "2030-04-02")], ["Tide", "Quay"]),
    "its month": (["Ash"] * 3, [(*ANN, "", "2027"), ("Ann Ash", "Quay", "", "June 2030")], ["Tide", None, "Quay"]),
    "rows that contradict": (["Ann Ash"], [ANN, ("Ann Ash", "Quay")], [None]),
}  # fmt: skip


def parties(archive, surnames="Ash|Yew"):
    query = f"select party from attendance where name_raw similar to '.*({surnames})' order by meeting_date, name_raw"
    return [party for (party,) in archive.sql(query).fetchall()]


@pytest.mark.parametrize("case", CASES)
def test_a_name_gets_the_party_of_its_day_or_none(tmp_path, case):
    names, rows, expected = CASES[case]
    papers = [held(month, OTHERS + name) for month, name in zip(("March", "June", "July"), names, strict=False)]
    assert parties(with_list(tmp_path, papers, *rows)) == expected


def test_spellings_that_the_list_cannot_settle_stay_one_person(tmp_path):
    papers = [held(month, OTHERS + name) for month, name in (("March", "Mr P Ash"), ("June", "Mr Ash"))]
    rates = with_list(tmp_path, papers, ("Pat Ash", "Tide"), ("Peter Ash", "Quay")).tables.attendance_rates
    assert rates.with_words("name", "Ash").rows("name", "party", "attended") == [
        {"name": "Mr P Ash", "party": None, "attended": 2}
    ]


def test_a_namesake_whom_the_list_lacks_counts_without_a_date_too(tmp_path):
    papers = [held("March", f"{OTHERS}Tom Ash").replace(" held on 4 March 2030", ""), held("June", f"{OTHERS}Ash")]
    assert parties(with_list(tmp_path, papers, ANN)) == [None, None]


@pytest.mark.parametrize("name", ["Ann Yew", "Ann Ash", "Ash"])
def test_a_person_is_found_under_each_of_their_surnames(tmp_path, name):
    papers = [held("March", f"{OTHERS}Ann Yew"), held("June", f"{OTHERS}Ann Ash")]
    (person,) = with_list(tmp_path, papers, (*ANN, "", "", "", "Ann Yew")).person(name)
    assert (person.name, person.party, person.attendance.attended) == ("Ann Ash", "Tide", 2)
    assert list(map(str, person.evidence)) == ["'Ann Yew' is 'Ann Ash': the list of councillors says so."]


def test_a_list_for_other_councils_is_reported(tmp_path):
    archive = with_list(tmp_path, [held("March", f"{OTHERS}Ann Ash")], ANN, council="Quillby")
    assert archive.check().unmatched_councillors == (
        "The list of councillors is for none of the councils in the archive.",
    )


@pytest.mark.parametrize(
    "entry", ["Officers: Ann Ash (Solicitor)", "Also present: Mr A Ash", "Apologies: County Councillor A Ash"]
)
def test_an_officer_or_a_visitor_is_not_their_namesake(tmp_path, entry):
    council = "Quillby Parish Council"
    paper = held("March", f"{OTHERS}Di Fir\n\n{entry}", council=council)
    assert parties(with_list(tmp_path, [paper], ANN, council=council)) == [None]


@pytest.mark.parametrize(
    ("entry", "party"),
    [
        ("Also present: County Councillor Ash", None),
        ("Also present: Parish Councillor A Ash", None),
        ("Apologies: Mr A Ash (Head of Finance)", None),
        ("Apologies: PC A Ash", None),
        ("Also present: County Councillor Ann Ash", "Tide"),
        ("Also present: District Councillor Ash", "Tide"),
        ("Also present: Ward Councillor Ash", "Tide"),
        ("Apologies: Mrs A Ash (Leader of the Council)", "Tide"),
        ("Apologies: Mrs A Ash (Cabinet Member for Finance)", "Tide"),
        known_limit("Also present: Cllr Ash (Quillby Town Council)", None, reason="A council in brackets is not read."),
        known_limit(
            "Apologies: Mrs A Ash (co-opted member)", None, reason="She is taken for the only Ash on the list."
        ),
    ],
)
def test_at_a_district_a_visitor_with_a_members_surname_has_no_party(tmp_path, entry, party):
    assert parties(with_list(tmp_path, [held("March", f"{OTHERS}Di Fir\n\n{entry}")], ANN)) == [party]


@pytest.mark.parametrize(
    ("council", "listed", "party"),
    [
        ("Quillby District Council", "Quillby", "Tide"),
        ("Quillby Council", "Quillby Metropolitan Borough Council", "Tide"),
        ("Royal Borough of Quillby", "Quillby", "Tide"),
        ("Quillby City Council", "Quillby, City of", "Tide"),
        ("Quillby Council", "City and County of Quillby", "Tide"),
        ("Quillby Council", "Cyngor Quillby", "Tide"),
        ("Quillby District Council", "Quillby County Council", None),
        ("Quillby District Council", "North Quillby", None),
        ("Quillby Town Council", "Quillby", None),
        ("Quillby District Council", "Quillby Town Council", None),
        ("Quillby District Council", "Quillby DC", "Tide"),
        ("Quillby Council", "Quillby MBC", "Tide"),
        ("Quillby District Council", "Quillby CC", None),
    ],
)
def test_a_row_is_only_for_its_council(tmp_path, council, listed, party):
    assert parties(with_list(tmp_path, [held("March", f"{OTHERS}Ann Ash", council=council)], ANN, council=listed)) == [
        party
    ]


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    papers = [
        held(month, "A Ash, B Elm, Mr P M Oak and Yew", vote("Ash, Elm and Oak", "Yew")) for month in ("March", "June")
    ]
    rows = [
        ("Ann Ash", "Tide", "Quay"), ("Bo Elm", "Tide", "Mill", "", "30/04/2030"),
        ("Bo Elm", "Green", "Mill", "01/05/2030"),
        ("Mike Oak", "Tide"), ("Di Yew", "Green"), ("Flo Fir", "Tide"), ("Gil Box", "Tide", "", "", "2020-01-01"),
    ]  # fmt: skip
    return with_list(tmp_path_factory.mktemp("listed"), papers, *rows)


@pytest.mark.parametrize(
    ("table", "expected"),
    [("attendance", "Green Tide"), ("member_votes", "Green Tide"), ("attendance_rates", "Green"), ("persons", "Green")],
)
def test_each_table_has_the_lists_name_with_the_party_and_ward_of_the_date(archive, table, expected):
    rows = archive.sql(f"select party, ward from {table} where name = 'Bo Elm' order by party").fetchall()
    assert rows == [(party, "Mill") for party in expected.split()]


def test_the_unmatched_are_reported_on_both_sides_and_keep_their_rows(archive):
    lines = archive.check().unmatched_councillors
    assert [line.partition(": ")[2] for line in lines] == ["Mr P M Oak", "Flo Fir; Mike Oak", "Mr P M Oak = Mike Oak?"]
    assert lines[-1] in str(archive.check())
    assert archive.tables.attendance_rates.where(name="Mr P M Oak").rows("party", "attended") == [
        {"party": None, "attended": 2}
    ]


def test_a_persons_page_has_their_party_and_ward(archive):
    (person,) = archive.person("Bo Elm")
    assert person.id == archive.tables.persons.where(name="Bo Elm").rows()[0]["id"]
    assert "Green · Mill" in person._repr_html_()


def test_a_vote_unfolds_by_party_in_a_meeting_and_in_a_timeline(archive):
    for page in (archive.meeting(date="2030-03-04")._repr_html_(), archive.timeline("pier")._repr_html_()):
        words = " ".join(re.sub("<.*?>", " ", page).split())
        assert "For (3) Tide (2) Ash, Elm Party not known (1) Oak Against (1) Green (1) Yew" in words


@pytest.mark.parametrize(
    ("names", "start", "expected"),
    [
        ({2012: "Ash", 2030: "Ash"}, "", [None, "Tide"]),
        ({2012: "Ann Ash", 2030: "Di Fir"}, "", [None]),
        ({2012: "Ann Ash", 2030: "Ash"}, "", ["Tide", "Tide"]),
        ({2024: "Ash", 2027: "A Ash", 2030: "Ash"}, "", ["Tide"] * 3),
        ({2012: "Ash", 2030: "Di Fir"}, "2011", ["Tide"]),
    ],
)
def test_a_row_without_a_start_does_not_reach_those_last_seen_a_term_ago(tmp_path, names, start, expected):
    papers = [held("March", OTHERS + name, year=year) for year, name in names.items()]
    archive = with_list(tmp_path, papers, (*ANN, "", start))
    assert parties(archive) == expected
    assert {person.party for person in archive.person("Ash")} == set(expected)


@pytest.mark.parametrize(
    ("notes", "expected"), [(("Quay Ward", "Mill Ward"), {"Tide", "Reed"}), (("item 1", "item 4"), {None})]
)
def test_wards_make_two_people_of_one_name_in_a_list(tmp_path, notes, expected):
    paper = held("March", "J Ash ({}), J Ash ({}) and Cy Oak".format(*notes))
    found = parties(with_list(tmp_path, [paper], ("John Ash", "Tide", "Quay"), ("Jane Ash", "Reed", "Mill")))
    assert (len(found), set(found)) == (len(expected), expected)


@pytest.mark.parametrize(
    "names",
    [("Ann Ash", "Alf Ash"), known_limit(("Ann Ash", "Ann Ash"), reason="One name on the list is one person.")],
)
def test_each_councillor_has_the_party_of_their_ward(tmp_path, names):
    paper = held("March", "A Ash (Quay Ward), A Ash (Mill Ward) and Cy Oak")
    found = parties(with_list(tmp_path, [paper], *zip(names, ("Tide", "Reed"), ("Quay", "Mill"), strict=True)))
    assert set(found) == {"Tide", "Reed"}


@pytest.mark.parametrize(
    ("printed", "listed", "is_likely"),
    [
        ("Gordon Ball", "Priya Bull", False),
        ("Gordon Ball", "Priya Ball", False),
        ("Mr T Ball", "Priya Ball", False),
        ("Mr P Ball", "Mrs Priya Ball", False),
        ("Mr A Ball", "Ann Bull", False),
        ("Paula Ball", "Paul Ball", False),
        ("P Ball", "Priya Bull", True),
        ("Bob Ball", "Robert Ball", True),
        ("R Ball", "Bob Ball", True),
        ("Priya Ball", "Priya Ball-Fir", True),
    ],
)
def test_a_pair_is_likely_only_if_nothing_contradicts_it(tmp_path, printed, listed, is_likely):
    lines = with_list(tmp_path, [held("March", OTHERS + printed)], (listed,)).check().unmatched_councillors
    assert (f"{printed} = {listed}?" in lines[-1]) == is_likely


def test_only_councillors_are_reported_as_unmatched(tmp_path):
    absent = "Apologies: Cllr Ed Yew, Mr Gil Pine (Director of Finance) and Parish Councillor Flo Box"
    papers = [held("March", f"{OTHERS}Di Fir\n\n{absent}"), held("June", f"{OTHERS}Di Fir\n\nApologies: Ivy Vine")]
    (line,) = with_list(tmp_path, papers, ("Bo Elm",), ("Cy Oak",)).check().unmatched_councillors
    assert line.endswith(": Di Fir; Ed Yew")


@pytest.mark.parametrize(("year", "reported"), [(2030, "Di Fir"), (2028, "Di Fir; Ivy Vine")])
def test_somebody_whom_the_whole_council_does_not_name_is_not_reported(tmp_path, year, reported):
    papers = [held("March", f"{OTHERS}Di Fir"), held("June", f"{OTHERS}Ivy Vine", body="Cabinet", year=year)]
    archive = with_list(tmp_path, [paper.replace("Councillors ", "") for paper in papers], ("Bo Elm",), ("Cy Oak",))
    assert [line.partition(": ")[2] for line in archive.check().unmatched_councillors] == [reported]


def test_an_archive_that_was_linked_with_an_office_in_a_listed_name_keeps_the_party(tmp_path, monkeypatch):
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr("agendaparse.archive.councillors.terms.read_registered_name", lambda name: [name])
        with_list(tmp_path, [held("March", f"{OTHERS}Ann Ash", vote("Ash", "Elm"))], ("Alderman Ann Ash", "Tide"))
    assert len(agendaparse.open_archive(tmp_path).tables.member_votes.where(party="Tide")) == 1
