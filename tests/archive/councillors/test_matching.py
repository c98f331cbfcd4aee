"""Each mention is matched with whoever served on that day, or with nobody."""

import re

import pytest

from tests.archive.councillors.samples import held, vote, with_list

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
    "a successor": (["Ann Ash", "Ash"], [UNTIL_APRIL, ("Ed Ash", "Quay", "", "2030-04-02")], ["Tide", "Quay"]),
    "a predecessor's spelling": (
        ["Ash", "Ash"], [(*UNTIL_APRIL, "Ash"), ("Ed Ash", "Quay", "", "2030-04-02")], ["Tide", "Quay"],
    ),
    "a new party": (["Ash", "Ash"], [UNTIL_APRIL, ("Ann Ash", "Quay", "", "2030-04-02")], ["Tide", "Quay"]),
    "after the term": (["Ash", "Ash", "Ann Ash"], [UNTIL_APRIL], ["Tide", None, None]),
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
    ],
)
def test_at_a_district_a_visitor_with_a_members_surname_has_no_party(tmp_path, entry, party):
    assert parties(with_list(tmp_path, [held("March", f"{OTHERS}Di Fir\n\n{entry}")], ANN)) == [party]


@pytest.mark.parametrize(
    ("council", "listed", "party"),
    [
        ("Quillby District Council", "Quillby", "Tide"),
        ("Quillby Council", "Quillby Metropolitan Borough Council", "Tide"),
        ("Quillby City Council", "Quillby, City of", "Tide"),
        ("Quillby District Council", "Quillby County Council", None),
        ("Quillby District Council", "North Quillby", None),
        ("Quillby Town Council", "Quillby", None),
        ("Quillby District Council", "Quillby Town Council", None),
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
