"""Everything from a council's website gives one council, one name for each body and one row for each meeting."""

import datetime as dt

import pytest

from agendaparse.archive.linking.files import count_without_council
from agendaparse.archive.linking.spellings import CommitteeSpellings
from agendaparse.archive.storage.memory import MemoryStore
from agendaparse.matching.papers import MeetingName
from tests.archive.papers import archive_of, minutes
from tests.batch.archives import assert_same

pytestmark = pytest.mark.extended

HARNWELL = "Harnwell Parish Council"
GROUPED = "Harnwell with Ambry Parish Council"
NEIGHBOUR = "Sedgeby Parish Council"
MEMBERS = "Ann Ash, Bo Elm and Cy Oak"
OTHERS = "Di Fir, Ed Yew and Flo Box"
BOTH = f"Ann Ash, Bo Elm, Cy Oak, {OTHERS}"
SHARED = "\n\nApologies: County Councillor Tom Reed and Mary Sedge (Clerk)"


def held(day, council="", present=MEMBERS, body="Parish Council meeting", year=2030):
    return minutes(date=f"{day} May {year}", council=council, body=body, present=present)


def agenda(date, council=HARNWELL, body="Parish Council"):
    summons = f"Councillors are summoned to a meeting of the {body} on {date} at 7.00 pm."
    return f"# {council}\n\n{summons}\n\n## Agenda\n\n1. Apologies\n2. Urgent Business\n"


def site(folder, papers, council=None):
    return archive_of(folder, {f"{number}.md": text for number, text in enumerate(papers)}, council)


def column(archive, name):
    return [row[name] for row in sorted(archive.tables.files.rows(), key=lambda row: row["name"])]


JOINED = {
    "the same members": [held(1, HARNWELL), held(2)],
    "initials and surnames": [held(1, HARNWELL), held(2, present="A Ash, Elm and Oak")],
    "on a neighbour's date": [held(1, HARNWELL), held(2, NEIGHBOUR, OTHERS), held(2)],
    "a committee": [held(1, HARNWELL, BOTH), held(2, body="Planning Committee")],
    "through other minutes": [held(1, HARNWELL), held(2, year=2032), held(3, year=2034)],
}
UNKNOWN = {
    "two councils fit": [held(1, HARNWELL), held(2, NEIGHBOUR), held(3)],
    "other members on the same date": [held(1, HARNWELL, OTHERS), agenda("1 May 2030"), held(1)],
    "a committee with other members": [held(1, HARNWELL, OTHERS, "Pier Committee"), held(1, body="Pier Committee")],
    "namesakes": [held(1, HARNWELL), held(2, present="Tom Ash, Una Elm and Val Oak")],
    "a shared clerk and county councillor": [
        held(1, HARNWELL, MEMBERS + SHARED),
        held(2, present=f"Ann Ash, Bo Elm and Di Fir{SHARED}"),
    ],
    "guests at a joint meeting": [held(1, HARNWELL, BOTH), held(2)],
    "a joint meeting": [held(1, HARNWELL), held(2, present=BOTH)],
    "a few surnames of many": [held(1, HARNWELL, BOTH), held(2, present="Ash, Elm and Oak", body="Pier Committee")],
    "another tier": [held(1, "Elmbury District Council", body="Cabinet"), held(2)],
    "many years later": [held(1, HARNWELL), held(2, year=2040)],
}


@pytest.mark.parametrize("case", JOINED)
def test_minutes_join_the_council_whose_members_they_list(store, case):
    archive = site(store, JOINED[case])
    assert (column(archive, "council")[-1], column(archive, "council_from")[-1]) == (HARNWELL, "members")
    assert [row["council"] for row in archive.tables.persons.rows() if "Ash" in row["name"]] == [HARNWELL]


@pytest.mark.parametrize("case", UNKNOWN)
def test_an_unclear_council_stays_unknown_and_is_counted(store, case):
    archive = site(store, UNKNOWN[case])
    assert column(archive, "council")[-1] is None
    assert len(archive.tables["items"].where(council=None)) == 2
    assert count_without_council(archive.catalogue) == 1


def filed_apart(folder, papers):
    return archive_of(folder, {f"meeting-{number}/{number}.md": text for number, text in enumerate(papers)})


@pytest.mark.parametrize("case", [*JOINED, "two councils fit", "namesakes", "another tier"])
def test_a_folder_for_each_paper_gives_the_same_council(store, case):
    archive = filed_apart(store, (JOINED | UNKNOWN)[case])
    assert column(archive, "council")[-1] == (HARNWELL if case in JOINED else None)


def test_the_electors_join_the_council_of_their_place_from_another_folder(store):
    archive = filed_apart(store, [held(1, HARNWELL), held(2, present=OTHERS, body="Harnwell Annual Parish Meeting")])
    assert column(archive, "council") == [HARNWELL, HARNWELL]


BESIDE = {
    "the folder decides between two that fit": ([held(2, NEIGHBOUR)], [], NEIGHBOUR),
    "its agenda names a council": ([agenda("3 May 2030", NEIGHBOUR)], [], NEIGHBOUR),
    "that council has other members": ([agenda("3 May 2030", NEIGHBOUR)], [held(2, NEIGHBOUR, OTHERS)], HARNWELL),
    "agendas of several meetings": ([agenda(f"{day} May 2030", NEIGHBOUR) for day in (3, 14)], [], NEIGHBOUR),
}


@pytest.mark.parametrize("case", BESIDE)
def test_minutes_beside_the_papers_of_another_council(store, case):
    beside, elsewhere, expected = BESIDE[case]
    papers = {f"a/a{number}.md": text for number, text in enumerate([held(1, HARNWELL), *elsewhere])}
    papers |= {f"b/b{number}.md": text for number, text in enumerate([*beside, held(3)])}
    assert column(archive_of(store, papers), "council")[-1] == expected


def test_minutes_of_new_members_join_their_agenda_beside_the_minutes_of_the_old(store):
    papers = {
        "a/0.md": held(1, HARNWELL),
        "b/1.md": held(1, HARNWELL, OTHERS, year=2029),
        "b/2.md": agenda("3 May 2030"),
        "b/3.md": held(3, body="quayside folk"),
    }
    archive = archive_of(store, papers)
    assert column(archive, "council_from")[-1] == "members"
    listed = {row["item_id"] for row in archive.tables.agenda_items.where(committee=HARNWELL).rows()}
    assert listed == {row["item_id"] for row in archive.tables.minutes.rows() if not row["committee"]}


DISTRICT = "Elmbury District Council"
PIER = "Pier Committee"
FILED_WITH = {
    "the parish's agendas": ({"agendas/1.md": agenda("3 May 2030", body=PIER)}, None),
    "the parish's members": ({"council/1.md": held(2, HARNWELL)}, HARNWELL),
    "only their surnames": ({"pier/1.md": held(2, HARNWELL, "Ash, Elm, Oak, Reed, Rush and Moss")}, None),
    "another committee of the parish": ({"pier/1.md": held(2, HARNWELL, OTHERS, "Finance Committee")}, None),
    "a parish with other members": ({"pier/1.md": held(2, HARNWELL, OTHERS)}, DISTRICT),
    "its members of long ago": ({"pier/1.md": held(2, HARNWELL, OTHERS, year=2020)}, None),
    "several councils": ({"1.md": agenda("7 May 2030"), "2.md": agenda("7 May 2030", NEIGHBOUR)}, DISTRICT),
}


@pytest.mark.parametrize("case", FILED_WITH)
def test_a_committee_whose_members_all_sit_on_the_district_council(store, case):
    beside, expected = FILED_WITH[case]
    papers = {"a/0.md": held(1, DISTRICT, BOTH, "Council"), "b/pier/3.md": held(3, body=PIER)}
    papers |= {f"b/{path}": text for path, text in beside.items()}
    assert column(archive_of(store, papers), "council")[-1] == expected


@pytest.mark.parametrize(
    ("council", "staff", "joins"),
    [
        (DISTRICT, "Mary Sedge (Town Clerk)", False),
        (DISTRICT, "Mary Sedge (Committee Clerk)", True),
        (DISTRICT, "Tom Reed (Solicitor), Una Moss (Planning Officer) and Mary Sedge (Parish Clerk)", True),
        ("Elmbury City Council", "Mary Sedge (Town Clerk)", True),
    ],
)
def test_a_committee_with_a_town_clerk_is_not_the_districts(store, council, staff, joins):
    committee = held(2, present=f"{MEMBERS}\n\nIn attendance: {staff}", body=PIER)
    archive = filed_apart(store, [held(1, council, BOTH, "Council"), committee])
    assert column(archive, "council")[-1] == (council if joins else None)


def sitting(present, clerk="Una Moss", venue="Sedgeby School", day=2, **names):
    present += f"\n\nIn attendance: {clerk} (Clerk)" if clerk else ""
    return held(day, present=present, year=f"2030 in {venue}", **names)


SURNAMES = "Yew (Chair), Ash, Elm and Oak"
FULL_NAMES = f"Ed Yew (Chair), {MEMBERS}"
MOSTLY_THE_SAME = {
    "another chair, clerk and venue": (sitting(FULL_NAMES), None),
    "these on the same date": (sitting(FULL_NAMES, day=1), None),
    "the same clerk": (sitting(FULL_NAMES, "M Sedge"), HARNWELL),
    "no clerk": (sitting(FULL_NAMES, ""), HARNWELL),
    "more words for the venue": (sitting(FULL_NAMES, venue="Mill Hall, Harnwell"), HARNWELL),
    "a committee": (sitting(FULL_NAMES, body=PIER), HARNWELL),
    "nobody has come": (sitting("Ann Ash (Chair), Bo Elm and Cy Oak"), HARNWELL),
    "nobody has left": (sitting(f"Di Fir, {FULL_NAMES}"), HARNWELL),
    "surnames and the clerk": (sitting(SURNAMES, "Mary Sedge"), HARNWELL),
    "only surnames": (sitting(SURNAMES), None),
    "a stand-in chair": (sitting("Ann Ash (Chair), Bo Elm, Cy Oak and Ed Yew"), HARNWELL),
    "the former chair is present": (sitting("Ed Yew (Chair), Di Fir, Ann Ash and Bo Elm"), HARNWELL),
    "surnames, the clerk and the venue": (sitting(SURNAMES, "Mary Sedge", "Mill Hall"), HARNWELL),
}


@pytest.mark.parametrize("case", MOSTLY_THE_SAME)
def test_the_chair_clerk_and_venue_tell_neighbours_apart(store, case):
    unnamed, expected = MOSTLY_THE_SAME[case]
    named = sitting(f"Di Fir (Chair), {MEMBERS}", "Mary Sedge", "Mill Hall", day=1, council=HARNWELL)
    assert column(site(store, [named, unnamed]), "council")[-1] == expected


def test_a_named_committee_may_have_its_own_chair_clerk_and_venue(store):
    named = sitting(f"Di Fir (Chair), {MEMBERS}", "Mary Sedge", "Mill Hall", day=1, council=HARNWELL, body=PIER)
    assert column(site(store, [named, sitting(FULL_NAMES)]), "council")[-1] == HARNWELL


def test_the_electors_prefer_the_council_in_their_folder_to_its_namesake(store):
    papers = {
        "a/0.md": held(1, "Harnwell Town Council", "Gus Reed, Hal Moss and Ian Fern", "Town Council"),
        "b/1.md": held(1, HARNWELL),
        "b/2.md": held(2, present=OTHERS, body="Harnwell Annual Parish Meeting"),
    }
    assert column(archive_of(store, papers), "council")[-1] == HARNWELL


def test_a_policy_needs_no_council(store):
    archive = site(store, ["# Grants Policy\n\nAny club in the village may apply once a year."])
    assert (column(archive, "council"), count_without_council(archive.catalogue)) == ([None], 0)


def test_an_agenda_follows_its_minutes(store):
    archive = site(store, [held(1, HARNWELL), held(2), agenda("2 May 2030", "")])
    assert column(archive, "council_from") == ["front", "members", "pack"]
    assert len(archive.tables.meetings) == 2


@pytest.mark.parametrize(
    ("place", "day", "expected"), [("Harnwell ", 2, HARNWELL), ("", 1, HARNWELL), ("", 2, None), ("Sedgeby ", 1, None)]
)
def test_the_electors_join_the_council_of_their_place_or_date(store, place, day, expected):
    electors = held(day, present=OTHERS, body=f"{place}Annual Parish Meeting")
    archive = site(store, [held(1, HARNWELL), electors])
    assert column(archive, "council") == [HARNWELL, expected]
    assert len(archive.tables.meetings) == 2


def test_a_heading_is_better_evidence_than_a_mention(store):
    mention = held(2).replace("May 2030", "May 2030 in Sedgeby Village Hall")
    mention += f"\n{NEIGHBOUR} agreed to paint the pier.\n\n{NEIGHBOUR} will pay.\n"
    archive = archive_of(store, {"a/0.md": held(1, HARNWELL), "b/1.md": mention, "b/2.md": held(3)})
    assert column(archive, "council_from") == ["front", "text", "members"]
    assert column(archive, "council")[-1] == HARNWELL


@pytest.mark.parametrize(
    ("name", "lists", "expected"),
    [
        (HARNWELL, [MEMBERS], GROUPED),
        (f"H {GROUPED}", [MEMBERS], GROUPED),
        (HARNWELL, [OTHERS], HARNWELL),
        (HARNWELL, [MEMBERS, OTHERS], HARNWELL),
        ("Harnwell District Council", [MEMBERS], "Harnwell District Council"),
    ],
)
def test_a_longer_or_shorter_name_needs_the_same_members(store, name, lists, expected):
    papers = [held(day, name, present, "Council") for day, present in enumerate(lists, 2)]
    archive = site(store, [held(1, GROUPED), *papers], GROUPED)
    assert column(archive, "council")[1] == column(archive, "committee")[1] == expected
    assert column(archive, "printed_council")[1] == (None if name == expected else name)


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        (["Harnwell Pier Committee", "Pier Committee"], {"Pier Committee"}),
        (["Annual Parish Meeting", "Annual Parish Meeting", "Parish Assembly"], {"Annual Parish Meeting"}),
        ([HARNWELL, "Annual Parish Council", "Annual Parish Council"], {HARNWELL}),
        (["Annual Meeting of Electors", "Harnwell Village Assembly", "Parish Meeting"], {"Parish Meeting"}),
        (["Annual Parish Meeting", "Ambry Annual Parish Meeting", "Parish Meeting Working Group"], None),
        ([HARNWELL, "Annual Parish Meeting"], None),
        (["Harnwell Area Committee", "Ambry Area Committee", "Area Committee"], None),
        (["Parish Plan Committee", "Plan Committee"], None),
    ],
)
def test_which_names_are_one_body(names, expected):
    meetings = [MeetingName(HARNWELL, name, dt.date(2030, 5, day)) for day, name in enumerate(names, 1)]
    spellings = CommitteeSpellings(meetings)
    assert {spellings.preferred(HARNWELL, name) for name in names} == (expected or set(names))


def test_a_renamed_body_has_one_name_in_every_table_and_key(store):
    archive = site(store, [held(1, HARNWELL, body="Pier Board"), held(2, HARNWELL, body="Harnwell Pier Board")])
    rows = [row for table in ("meetings", "items", "attendance") for row in archive.tables[table].rows()]
    assert {(row["committee"], row["meeting_key"].split("|")[1]) for row in rows} == {("Pier Board", "pier board")}
    assert archive.meeting(HARNWELL, "Harnwell Pier Board", "2030-05-02").committee == "Pier Board"


def test_check_lists_an_agenda_with_the_wrong_weekday_until_its_date_is_confirmed(tmp_path):
    archive = site(tmp_path, [agenda("Tuesday 7 May 2029"), held(7, HARNWELL)])
    findings = [finding for paper in archive.check().papers for finding in paper.findings]
    (message,) = [finding.message for finding in findings if finding.code == "meeting-date-doubtful"]
    assert "7 May 2029 is not a Tuesday" in message
    assert column(archive, "meeting_date")[0] == dt.date(2029, 5, 7)
    assert column(archive, "review_reasons")[0] == ["meeting-date-doubtful"]

    archive = archive_of(tmp_path, {"later.md": held(7, HARNWELL, year=2029)})
    assert column(archive, "review_reasons")[0] == []


@pytest.mark.parametrize(
    "paper",
    [
        agenda("Tuesday 14 May 2030") + "\n" + held("Monday 7", HARNWELL),
        "# MEETING CANCELLED\n\n" + agenda("Monday 7 May 2030"),
    ],
    ids=["in earlier minutes", "of a cancelled meeting"],
)
def test_a_wrong_weekday_that_makes_no_further_meeting_is_not_listed(store, paper):
    codes = {row["code"] for row in site(store, [paper]).tables.diagnostics.rows()}
    assert "date-weekday-mismatch" in codes
    assert "meeting-date-doubtful" not in codes


BATCHES = {
    "an inference is undone": [agenda("2 May 2030", ""), held(2), held(1, HARNWELL), held(3, NEIGHBOUR)],
    "members replace the agenda as evidence": [agenda("2 May 2030"), held(2), held(1, HARNWELL)],
    "another name of the council wins": [held(1, GROUPED), held(2, HARNWELL), held(3), held(4, HARNWELL)],
    "two councils part": [held(1, GROUPED), held(2, GROUPED), held(3, HARNWELL), held(4, HARNWELL, OTHERS)],
    "another name of a body wins": [
        agenda("Monday 1 May 2030", body="Pier Board"),
        *(held(day, HARNWELL, body="Harnwell Pier Board") for day in (2, 3)),
    ],
}


@pytest.mark.parametrize("step", [1, -1])
@pytest.mark.parametrize("case", BATCHES)
def test_the_order_of_batches_does_not_matter(case, step):
    at_once, in_turn = MemoryStore(), MemoryStore()
    site(at_once, BATCHES[case])
    for number, text in list(enumerate(BATCHES[case]))[::step]:
        archive_of(in_turn, {f"{number}.md": text})
    assert_same(at_once, in_turn)


def test_undated_minutes_do_not_hide_a_meeting(store):
    undated = held(1, HARNWELL).replace(" held on 1 May 2030", "")
    archive = site(store, [undated, held(2, HARNWELL), held(3, NEIGHBOUR, OTHERS)])
    assert archive.meeting(HARNWELL, None, None).date == dt.date(2030, 5, 2)
