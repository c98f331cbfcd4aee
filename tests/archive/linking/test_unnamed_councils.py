"""People and matters are linked between meetings whose members show that they are one council's."""

import json
from itertools import permutations

import pytest

import agendaparse
from agendaparse.archive.linking.councils import infer_councils
from agendaparse.archive.linking.files import read_files
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.linking.placement import place_files
from agendaparse.archive.linking.state import LinkState, mark_unlinked
from agendaparse.archive.linking.unnamed_councils import find_unnamed_councils
from agendaparse.archive.storage.manifest import LINK_STATES, load_catalogue
from agendaparse.archive.storage.memory import MemoryStore
from agendaparse.archive.writing.writer import remove_files
from tests.archive.linking.linked_archive import add, linked
from tests.archive.papers import minutes, report
from tests.archive.small import ELMBURY
from tests.batch.archives import assert_same
from tests.batch.samples import shared_engine

NAMES = dict(
    zip(
        "abcdefghijklmnop",
        "Ann Ash,Bo Elm,Cy Oak,Di Fir,Ed Yew,Flo Box,Gus Bay,Hal Fig,Ida Lime,Jo Pine,Kit Larch,Lu Beech,Mo Birch,"
        "Ned Alder,Oli Rowan,Pia Hazel".split(","),
        strict=True,
    )
)
HALL, ANNEXE = "EL1 2AB", "EL7 8CD"


def held(members, body="Cabinet", month="June", postcode=None, *, year=2030, council="", by_surname=False):
    """Minutes. Each letter of `members` stands for a councillor."""
    names = [NAMES[letter].split()[-1] if by_surname else NAMES[letter] for letter in members]
    date = f"4 {month} {year} at 7.00 pm" + (f"\n\nVenue: Town Hall, {postcode}" if postcode else "")
    item = ("Harbour Pier Repairs", f"RESOLVED that the {body} inspect it in {month}.")
    return minutes(item, date=date, council=council, body=body, present=", ".join(names))


def surnames(members, month, postcode=None):
    return held(members, "Parish Council", month, postcode, by_surname=True)


def parish(members, month, hall=None):
    return held(members, "Parish Council", month, hall).replace("Town Hall, ", "")


def renamed(*given_names):
    """A later meeting, at which Ash, Elm and Oak have other given names."""
    return held("abc", month="July").replace("Ann Ash, Bo Elm, Cy Oak", "{} Ash, {} Elm, {} Oak".format(*given_names))


def numbered(papers):
    return {f"/papers/{number}.md": text for number, text in enumerate(papers)}


def councils(archive):
    """The numbers of the papers of each council, such as "01 2"."""
    return grouped(archive.tables.files.rows("pack", "name"), LinkState.load(archive.store).unnamed_packs)


def councils_in_records(papers):
    """The same from the stored records alone. Linking the archive would write all its tables again."""
    catalogue = load_catalogue(add(MemoryStore(), papers))
    files = read_files(catalogue)
    infer_councils(files, catalogue)
    placed, schedule = place_files(files, catalogue)
    found = find_unnamed_councils(placed, schedule.meetings, catalogue)
    return grouped([file.row for file in files], found.of_packs)


def grouped(files, of_packs):
    groups = {}
    for row in files:
        groups.setdefault(of_packs.get(row["pack"], row["pack"]), []).append(row["name"][0])
    return " ".join(sorted("".join(sorted(numbers)) for numbers in groups.values()))


PLANNING, WASTE, AUDIT = "Planning Committee", "Waste Committee", "Audit Committee"
TWO_SIDES = [held("abcde", postcode=HALL), held("fghij", PLANNING, "July", HALL)]
CASES = {
    "one committee": ([held("abcd"), held("abce", month="July")], "01"),
    "members change over time": ([held("abcd"), held("bcde", month="July"), held("cdef", month="August")], "012"),
    "initials for given names": ([held("abc"), renamed("A", "B", "C")], "01"),
    "given names for initials": ([held("abc", month="August"), renamed("A", "B", "C")], "01"),
    "other given names with those initials": ([held("abc"), renamed("Amy", "Ben", "Col")], "0 1"),
    "two named councils": (
        [held("abc", council=ELMBURY), held("abc", month="July", council="Ambry Town Council")],
        "0 1",
    ),
    "two members": ([held("abc"), held("abd", month="July")], "0 1"),
    "a minority of each": ([held("abcdef"), held("abcghi", month="July")], "0 1"),
    "the same surnames": ([surnames("abcde", "June"), surnames("abcde", "July")], "01"),
    "the same surnames at one address": ([surnames("abcde", "June", HALL), surnames("abcde", "July", HALL)], "01"),
    "the same surnames at two addresses": ([surnames("abcde", "June", HALL), surnames("abcde", "July", ANNEXE)], "0 1"),
    "nearly the same surnames": ([surnames("abcdef", "June"), surnames("abcdeg", "July")], "0 1"),
    "a few surnames": ([surnames("abcd", "June"), surnames("abcd", "July")], "0 1"),
    "most members of another committee": ([held("abcdefg"), held("abch", PLANNING, "July")], "01"),
    "two members and an address": ([held("abcde", postcode=HALL), held("abfgh", PLANNING, "July", HALL)], "01"),
    "one member and an address": ([held("abcde", postcode=HALL), held("afghi", PLANNING, "July", HALL)], "0 1"),
    "two surnames and an address": (
        [held("abcd", postcode=HALL, by_surname=True), held("abfg", PLANNING, "July", HALL, by_surname=True)],
        "0 1",
    ),
    "most members at another address": ([held("abcde", postcode=HALL), held("abcf", PLANNING, "July", ANNEXE)], "0 1"),
    "a few members at another address": ([held("abcde", postcode=HALL), held("abc", PLANNING, "July", ANNEXE)], "0 1"),
    "a standing committee elsewhere": ([held("abcdefg", postcode=HALL), held("abcde", PLANNING, "July", ANNEXE)], "01"),
    "most of one elsewhere": ([held("abcdefg", postcode=HALL), held("abcdeh", PLANNING, "July", ANNEXE)], "0 1"),
    "a body changes its hall": ([held("abcdef", postcode=HALL), held("abcdeg", "Cabinet", "July", ANNEXE)], "01"),
    "a parish of five changes its hall": ([parish("abcde", "June", HALL), parish("abcdf", "July", ANNEXE)], "01"),
    "a committee of four elsewhere": ([held("abcdefg", postcode=HALL), held("abcd", PLANNING, "July", ANNEXE)], "01"),
    "six surnames in two halls": ([surnames("abcdef", "June", HALL), surnames("abcdef", "July", ANNEXE)], "01"),
    "a small body changes its hall": ([held("abc", postcode=HALL), held("abc", "Cabinet", "July", ANNEXE)], "01"),
    "two small meetings in two halls": (
        [parish("abcd", "June", "Elm Hall"), parish("abce", "July", "Oak Hall")],
        "0 1",
    ),
    "two small meetings in one hall": (
        [parish("abcd", "June", "Council Chamber, Elm Hall"), parish("abce", "July", "Committee Room 2, Elm Hall")],
        "01",
    ),
    "a small meeting online": ([parish("abcd", "June", "Elm Hall"), parish("abce", "July", "Online via Zoom")], "01"),
    "one small meeting": ([parish("abcd", "June"), parish("abchijkl", "July"), parish("abcdefg", "August")], "02 1"),
    "a town and a Cabinet": ([held("abcd", postcode=HALL), held("abcfg", "Town Council", "July", HALL)], "0 1"),
    "a town and its district": ([held("abcd", "Town Council"), held("abcdf", "Borough Council", "July")], "0 1"),
    "a district and its county": ([held("abcd", "County Council"), held("abcdf", "Borough Council", "July")], "0 1"),
    "a district and its Cabinet": ([held("abcd"), held("abcdf", "District Council", "July")], "01"),
    "a committee that is named after the town": ([held("abcd"), held("abcf", "Town Centre Committee", "July")], "01"),
    "a committee that is named after the county": (
        [held("abcd", "Town Council"), held("abcf", "County Show Committee", "July")],
        "01",
    ),
    "a Cabinet and a town clerk's committee": (
        [held("abcd"), held("abcf", PLANNING, "July").replace("Flo Box", "Flo Box\n\nOfficers: Vi Teak (Town Clerk)")],
        "0 1",
    ),
    "two members of a whole council": (
        [held("abcdefg", "Full Council", postcode=HALL), held("abhij", PLANNING, "July", HALL)],
        "0 1",
    ),
    "a town's committee shares two members with a Cabinet": (
        [held("abhij", postcode=HALL), held("abcd", PLANNING, "July", HALL), held("abcdef", "Council", "August", HALL)],
        "0 12",
    ),
    "a joint committee": ([held("abcde"), held("abcf", "Joint Waste Committee", "July")], "0 1"),
    "half from each of two councils": ([*TWO_SIDES, held("abcfgh", WASTE, "March", HALL)], "0 1 2"),
    "two such committees": (
        [*TWO_SIDES, held("abcfgh", WASTE, "March", HALL), held("cdehij", AUDIT, "April", HALL)],
        "0 1 2 3",
    ),
    "the whole council has both halves": ([*TWO_SIDES, held("abcfgh", "Full Council", "March", HALL)], "012"),
    "another committee joins the halves": (
        [*TWO_SIDES, held("abcfgh", WASTE, "March", HALL), held("deijk", AUDIT, "April", HALL)],
        "0123",
    ),
    "many members of its own": ([*TWO_SIDES, held("abcfghklm", WASTE, "March", HALL)], "012"),
    "one half meets elsewhere": (
        [TWO_SIDES[0], held("fghij", PLANNING, "July", ANNEXE), held("abcfgh", WASTE, "March", HALL)],
        "02 1",
    ),
    "two Cabinets in a year": (
        [TWO_SIDES[0], held("fghij", month="July", postcode=HALL), held("abfg", WASTE, "March", HALL)],
        "0 1 2",
    ),
    "a new Cabinet in the next year": (
        [TWO_SIDES[0], held("fghij", postcode=HALL, year=2031), held("abfg", WASTE, "March", HALL)],
        "012",
    ),
    "two Cabinets on either side of New Year": (
        [TWO_SIDES[0], held("fghij", "Cabinet", "April", HALL, year=2031), held("abfg", WASTE, "March", HALL)],
        "0 1 2",
    ),
    "a new Cabinet in the same calendar year": (
        [TWO_SIDES[0], held("fghij", "Cabinet", "April", HALL), held("abfg", WASTE, "March", HALL)],
        "012",
    ),
    "a new Cabinet in May": (
        [TWO_SIDES[0], held("fghij", month="May", postcode=HALL), held("abfg", WASTE, "March", HALL)],
        "012",
    ),
    "two panels in a year": (
        [held("abc", postcode=HALL), held("fgh", month="July", postcode=HALL), held("abfg", WASTE, "March", HALL)],
        "012",
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_which_meetings_are_of_one_council(case):
    papers, expected = CASES[case]
    assert councils_in_records(numbered(papers)) == expected


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ("town", "district", "0 1"),
        ("elm/cabinet", "oak/planning", "0 1"),
        ("cabinet/2030-06-04", "planning/2030-07-04", "01"),
        ("m101", "m102", "01"),
        ("minutes/june_2030", "draft/july_2030", "01"),
    ],
)
def test_another_folder_counts_against_unless_it_is_for_a_committee_or_date(first, second, expected):
    papers = {
        f"/papers/{first}/0.md": held("abcde", WASTE if first == "town" else "Cabinet", postcode=HALL),
        f"/papers/{second}/1.md": held("abfgh", PLANNING, "July", HALL),
    }
    assert councils_in_records(papers) == expected


@pytest.mark.parametrize(
    ("members", "by_surname", "hall", "folder", "joins"),
    [
        ("abcdg", True, "Elm Hall", "elm", True),
        ("abcdg", True, "Oak Hall", "elm", False),
        ("abcd", True, "Elm Hall", "oak", False),
        ("abcdeg", True, "Elm Hall", "oak", False),
        ("abcde", True, "Oak Hall", "elm", True),
        ("abcde", True, "Oak Hall", "oak", False),
        ("abcdg", False, "Elm Hall", "oak", True),
        ("abcdg", False, "Oak Hall", "oak", False),
        ("abcdeg", False, "Oak Hall", "oak", True),
    ],
)
def test_joining_a_named_council_from_elsewhere_takes_more(store, members, by_surname, hall, folder, joins):
    papers = {
        "/papers/elm/0.md": held("abcdef", "Council", "June", "Elm Hall", council=ELMBURY, by_surname=by_surname),
        f"/papers/{folder}/1.md": held(members, "Council", "July", hall, by_surname=by_surname),
    }
    (row,) = linked(store, papers).tables.files.where(name="1.md").rows("council")
    assert row["council"] == (ELMBURY if joins else None)


AGENDA = (
    "# Cabinet\n\n4 July 2030 at 7.00 pm\n\nMembers: Councillors Ann Ash, Bo Elm, Cy Oak\n\n"
    "## Agenda\n\n1. Apologies\n2. Ferry Lease\n3. Urgent Business\n\n"
)
REPORT = report("Ferry Lease", date="4 July 2030").replace(ELMBURY, "")
UNDATED = "# Notes on dredging\n\nThe channel silts up each winter.\n"
FOLDERS = {
    "a meeting's papers": ([AGENDA, held("abc"), REPORT, UNDATED], "0123"),
    "a neighbour's papers beside the only agenda": ([AGENDA, held("fgh", PLANNING), REPORT, UNDATED], "02 1 3"),
    "a pack reprints a neighbour's minutes": ([AGENDA + held("fgh", PLANNING), held("abc")], "01"),
    "a pack lists members only in its minutes": (
        [AGENDA.replace("Members: Councillors Ann Ash, Bo Elm, Cy Oak", "") + held("abc"), held("abc", month="March")],
        "01",
    ),
}


@pytest.mark.parametrize("case", FOLDERS)
def test_which_council_a_file_has(store, case):
    papers, expected = FOLDERS[case]
    assert councils(linked(store, numbered(papers))) == expected


TWO_COUNCILS = [held("abc"), held("abc", month="July"), held("fgh"), held("fgh", month="July")]


def test_people_and_matters_are_linked_within_each_council(store):
    archive = linked(store, numbered(TWO_COUNCILS))
    (person,) = archive.person("Ann Ash")
    assert (person.council, len(person.meetings), len(archive.tables.persons)) == (None, 2, 6)
    assert archive.tables.persons.where(name="Ann Ash").rows("id") == [{"id": person.id}]
    matters = [row["matter_id"] for row in archive.tables["items"].where(title="Harbour Pier Repairs").rows()]
    assert sorted(map(matters.count, matters)) == [2, 2, 2, 2]
    assert "--council" not in f"{archive} {person}"


def test_similar_names_are_compared_within_a_council(store):
    papers = [held("abck"), held("abck", month="July").replace("Larch", "Lurch")]
    (person,) = linked(store, numbered(papers)).person("Kit Larch")
    assert "'Kit Lurch' may be this person" in person.warnings[0]


@pytest.mark.parametrize(
    ("first", "second", "is_explained"), [("", "", True), (ELMBURY, "", True), (ELMBURY, "Ambry Town Council", False)]
)
def test_views_say_why_a_name_is_listed_twice(store, first, second, is_explained):
    archive = linked(store, numbered([held("abc", council=first), held("afg", month="July", council=second)]))
    people = archive.person("Ann Ash")
    assert len(people) == 2
    assert ["--council" in str(result) for result in (archive, people, people[0])] == [is_explained] * 3


CHANGES = {
    "a paper joins two committees": [held("abc"), held("fgh", PLANNING, "July"), held("abcfgh", "Council", "August")],
    "a paper parts a joint committee from its host": CASES["half from each of two councils"][0],
    "a paper names the council": [held("abc"), held("abc", month="July"), held("abc", month="May", council=ELMBURY)],
    "a meeting's papers": [AGENDA, held("abc"), REPORT],
}


@pytest.mark.release
@pytest.mark.extended
@pytest.mark.parametrize("case", CHANGES)
def test_papers_can_be_added_in_any_order(case):
    at_once = MemoryStore()
    papers = numbered(CHANGES[case])
    linked(at_once, papers)
    for order in permutations(papers):
        in_turn = MemoryStore()
        for name in order:
            linked(in_turn, {name: papers[name]})
        assert_same(at_once, in_turn)


@pytest.mark.sample(every=5)
@pytest.mark.extended
@pytest.mark.parametrize("case", CHANGES)
@pytest.mark.parametrize("number", range(3))
def test_removing_a_paper_undoes_its_links(tmp_path, case, number):
    papers = numbered(CHANGES[case])
    archive = linked(tmp_path / "left", papers)
    (row,) = archive.tables.files.where(name=f"{number}.md").rows()
    remove_files(archive.store, [row["id"]], packs=[row["pack"]])
    update_links(archive.store)
    del papers[row["source"]]
    linked(tmp_path / "without", papers)
    assert_same(tmp_path / "without", tmp_path / "left")


def test_people_stay_linked_until_new_rules_are_applied(tmp_path):
    store = linked(tmp_path, numbered(TWO_COUNCILS)).store
    name = max(store.names(LINK_STATES))
    store.write(name, json.dumps(json.loads(store.read(name)) | {"revision": 0}).encode())
    assert len(agendaparse.open_archive(tmp_path).person("Ann Ash")) == 1


@pytest.mark.extended
def test_an_archive_that_earlier_rules_linked_gains_the_links_without_parsing(tmp_path, monkeypatch):
    papers, folder = tmp_path / "papers", tmp_path / "archive"
    papers.mkdir()
    for number, text in enumerate(TWO_COUNCILS):
        (papers / f"{number}.md").write_text(text, encoding="utf-8")
    agendaparse.run_batch(papers, folder, engine=shared_engine())
    store = agendaparse.open_archive(folder).store
    with monkeypatch.context() as patch:  # link it again as the earlier rules did
        patch.setattr("agendaparse.archive.linking.unnamed_councils._councils", lambda _: ())
        mark_unlinked(store)
        update_links(store)
    name = max(store.names(LINK_STATES))
    state = {key: value for key, value in json.loads(store.read(name)).items() if not key.startswith("unnamed")}
    store.write(name, json.dumps(state | {"revision": 20}).encode())
    assert len(agendaparse.open_archive(folder).person("Ann Ash")) == 2

    assert agendaparse.run_batch(papers, folder, engine=shared_engine()).parsed == 0
    assert len(agendaparse.open_archive(folder).tables.persons) == 6
