"""An archive joins the spellings of one body, and never guesses whose paper it has."""

import pytest

from agendaparse.matching.names import canonical_name, committee_name, essential_name
from agendaparse.matching.titles import same_body
from tests.archive import small
from tests.archive.papers import archive_of, minutes
from tests.archive.query import text_archive
from tests.archive.small import ELMBURY


def values(archive, column):
    tables = ("files", "meetings", "items", "attendance")
    return {row[column] for table in tables for row in archive.tables[table].rows()}


@pytest.mark.parametrize("step", [1, -1])
@pytest.mark.parametrize(
    ("argument", "column", "names"),
    [
        ("body", "committee", ["Children's, Youth and Play Panel", "Childrens Youth & Play Panel"]),
        ("body", "committee", ["Ferry Co-ordination Panel", "Ferry Coordination Panel"]),
        ("council", "council", ["King's Elm-on-Sea Town Council", "Kings Elm on Sea Town Council"]),
    ],
)
def test_spellings_join_in_any_order(store, step, argument, column, names):
    for day, name in enumerate(names[::step], 1):
        archive = archive_of(store, {f"{day}.md": minutes(date=f"{day} May 2030", **{argument: name})})
    assert values(archive, column) == {names[0]}


@pytest.mark.parametrize(("given", "stored"), [(ELMBURY, ELMBURY), ("Elmbury Town Council", "Elmbury Council")])
def test_only_a_principal_council_has_a_short_form(store, given, stored):
    archive = archive_of(store, {"a.md": minutes(council="Elmbury Council", body="Council")}, given)
    assert values(archive, "council") == values(archive, "committee") == {stored}


def test_an_unread_committee_is_unknown(store):
    assert values(archive_of(store, {"a.md": minutes(body="quayside folk")}), "committee") == {None}
    assert committee_name("Committee", ELMBURY) is None


@pytest.mark.parametrize("name", ["O&S Committee", "Parish Council"])
def test_names_that_stay_as_printed(name):
    assert committee_name(name, ELMBURY) == name


def test_the_kind_of_a_body_has_one_spelling():
    assert canonical_name("Pay&Grading Subcommittee") == "Pay and Grading Sub-Committee"
    assert canonical_name("Elmbury district council") == ELMBURY


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ("Taxi Sub-Committee A", "Taxi Sub-Committee B", False),
        ("Taxi Panel (A)", "Taxi Panel (C)", False),
        ("Taxi Committee", "Taxi Sub Committee", False),
        ("Cabinet", "Cabinet Grants Committee", False),
        ("Taxi Panel", "Taxi Panel B", True),
        ("Roads Committee", "Roads and Paths Cabinet Committee", True),
        ("Full Council", ELMBURY, True),
        ("Taxi", "Taxi Sub-Committee", True),
    ],
)
def test_sister_committees_stay_apart(first, second, expected):
    assert same_body(first, second) == same_body(second, first) == expected


PARISH = "Elmbury Parish Council"


def agenda(council, body):
    return f"# {council}\n\n# {body}\n\n4 June 2030 at 7.00 pm\n\n# Agenda\n\n1. Apologies\n2. Urgent Business\n"


@pytest.mark.parametrize("folder", ["agendas", "minutes"])
@pytest.mark.parametrize(
    ("council", "announced", "minuted"),
    [
        (PARISH, "Annual Parish Assembly", "Elmbury Annual Parish Assembly"),
        (PARISH, "Elmbury Annual Parish Assembly", "Parish Assembly"),
        (ELMBURY, "Health Board", "Elmbury Health Board"),
    ],
)
def test_a_meeting_is_counted_once_under_two_forms_of_its_name(store, folder, council, announced, minuted):
    archive_of(store, {"agendas/a.md": agenda(council, announced)})
    text = minutes(council=council, body=minuted)
    for paper in {f"{folder}/draft.md": text}, {f"{folder}/signed.md": f"{text}Signed"}:
        archive = archive_of(store, paper)
        (meeting,) = archive.tables.meetings.rows()
        for table in "files", "items", "agenda_items", "minutes":
            assert {row["meeting"] for row in archive.tables[table].rows()} == {meeting["id"]}
        assert len(archive.tables["items"]) == 2
        for name in announced, minuted:
            found = archive.meeting(council, name, "2030-06-04")
            assert {paper.kind for paper in found.documents} == {"agenda", "minutes"}


def test_only_the_whole_name_of_the_place_may_be_left_out():
    council = "North East Elm District Council"
    assert essential_name("North Area Committee", council) != essential_name("East Area Committee", council)


def test_two_bodies_with_similar_names_keep_their_keys(store):
    archive_of(store, {"a.md": agenda(ELMBURY, "Area Committee") + "3. Pier Repairs\n4. Mooring Fees\n"})
    other = agenda(ELMBURY, "Elmbury Area Committee").replace("7.00", "2.00") + "3. Bus Shelter\n4. Play Area\n"
    keys = {row["id"].partition("|")[2] for row in archive_of(store, {"b.md": other}).tables.meetings.rows()}
    assert keys == {"area committee|2030-06-04", "elmbury area committee|2030-06-04"}


def test_a_new_spelling_of_a_files_council_leaves_the_minutes_of_another_in_it(tmp_path):
    spring, summer, autumn, _ = small.DAYS
    earlier = small.minutes("Harbour Board", spring, ["Di Fir"], "The tide was high.", council=small.ASHWICK)
    names = "King's Elm Town Council", "Kings Elm Town Council"
    packs = {
        "a.pdf": small.pack("a.pdf", "Cabinet", autumn, council=names[0]),
        "b.pdf": small.pack("b.pdf", "Cabinet", summer, council=names[1], earlier_minutes=(earlier,)),
    }
    tables = text_archive.archive_of(tmp_path, packs).tables
    for table in ("meetings", "items"):
        councils = {row["meeting_date"]: row["council"] for row in tables[table].rows()}
        assert councils == {spring: small.ASHWICK, summer: names[0], autumn: names[0]}
