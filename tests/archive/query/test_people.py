"""Merging spellings into people, with evidence and warnings."""

import datetime as dt

import pytest

from agendaparse import UsageError
from agendaparse.archive.identities import resolve_people
from agendaparse.archive.query.persons import ArchivedPerson
from agendaparse.archive.reader import Archive
from agendaparse.grammar.names.keys import surname_of
from agendaparse.matching.people.mentions import Mention
from agendaparse.models.citation import Citation
from tests.archive import small


def mention(
    name: str, year: int = 2020, committee: str = "Cabinet", *, part: str = "present", office: str | None = "Cllr.",
    meeting: str | None = None, record_table: str = "attendance", record_name: str = "",
) -> Mention:  # fmt: skip
    date = dt.date(year, 1, 1)
    meeting_key = meeting or f"{committee}{year}"
    return Mention(
        name=name, office=office, part=part, position=None, party=None, council="Elmbury", committee=committee,
        date=date, meeting_key=meeting_key, record_table=record_table,
        record=f"{meeting_key}/minutes/0/{record_name or name}", citation=Citation(pack=meeting_key),
    )  # fmt: skip


def spellings(*mentions: Mention) -> list[set[str]]:
    return [set(person.spellings) for person in resolve_people(mentions)]


def test_a_surname_and_a_full_name_of_one_committee_are_merged() -> None:
    (person,) = resolve_people([mention("Teal", 2020), mention("Robert Teal", 2021)])
    assert person.name == "Robert Teal"
    (evidence,) = person.evidence
    assert (evidence.kind, evidence.committees) == ("surname", ("Cabinet",))
    assert str(evidence) == "'Teal' is 'Robert Teal': the surname; both at Cabinet; nobody else of that name matches."


@pytest.mark.parametrize(
    "mentions",
    [
        (mention("Ann Clark"), mention("Bob Clark")),  # given names differ
        (mention("Mr. Hill", 2020), mention("Mrs. Hill", 2021)),  # honorifics differ
        (mention("Hill"), mention("Dr. Hill")),  # both in one list
        (mention("Teal", 2020), mention("Robert Teal", 2020, "Planning")),  # no committee in common
        (mention("Teal", 2000), mention("Robert Teal", 2020)),  # twenty years between
        (mention("Teal", 2000), mention("Teal", 2020)),
        (mention("Hill"), mention("Mrs. Hill", 2021, part="contact", office=None, record_table="reports")),
        (mention("A. Clark"), mention("B. Clark", 2021)),
    ],
)
def test_spellings_that_are_not_merged(mentions: tuple[Mention, ...]) -> None:
    assert len(resolve_people(mentions)) == 2


def test_initials_that_match_one_person_or_two() -> None:
    assert spellings(mention("P V Harbottle-Fenn"), mention("Peter Harbottle-Fenn", 2021)) == [
        {"Peter Harbottle-Fenn", "P V Harbottle-Fenn"}
    ]
    people = resolve_people([mention("Ann Clark"), mention("Alan Clark"), mention("A. Clark", 2021)])
    assert [set(person.spellings) for person in people] == [{"Alan Clark"}, {"Ann Clark"}, {"A. Clark"}]
    assert people[2].warnings == (
        "'A. Clark' may be 'Alan Clark': the names agree, but it matches several people.",
        "'A. Clark' may be 'Ann Clark': the names agree, but it matches several people.",
    )
    assert people[0].warnings == ("'A. Clark' may be this person: the names agree, but it matches several people.",)


def test_a_full_name_is_one_person_across_years_and_committees() -> None:
    assert spellings(mention("Jane Olive Teal", 2001), mention("Jane Teal", 2023, "Planning")) == [
        {"Jane Olive Teal", "Jane Teal"}
    ]


def test_the_attendance_list_identifies_a_mover() -> None:
    people = resolve_people(
        [
            mention("Ann Clark", 2020),
            mention("Bob Clark", 2021),
            mention("Clark", 2021, part="proposer", record_table="motions"),
        ]
    )
    assert [set(person.spellings) for person in people] == [{"Bob Clark", "Clark"}, {"Ann Clark"}]
    assert "whose list has nobody else of that name" in str(people[0].evidence[0])


def test_a_councillor_who_is_also_a_contact_is_noted() -> None:
    (person,) = resolve_people([mention("Ann Hale"), mention("Ann Hale", part="contact", record_table="meetings")])
    assert person.warnings == ("'Ann Hale' is named as councillor and as officer.",)


def named(people: list[ArchivedPerson]) -> list[tuple[str | None, tuple[str, ...]]]:
    return [(person.council, person.spellings) for person in people]


def test_people_of_an_archive(archive: Archive) -> None:
    assert named(archive.person("Teal")) == [
        (small.ELMBURY, ("Robert Teal", "Teal")), (small.ASHWICK, ("J. Teal",)),
    ]  # fmt: skip
    assert named(archive.person("Cllr. R. Teal")) == [(small.ELMBURY, ("Robert Teal", "Teal"))]
    assert named(archive.person("Teal", council="ashwick")) == [(small.ASHWICK, ("J. Teal",))]
    assert archive.person("Nobody") == []
    teal = archive.person("Teal")[0]
    assert (teal.first, teal.last, teal.committees) == (small.DAYS[0], small.DAYS[1], (small.CABINET,))
    assert teal.meetings == (
        (small.DAYS[0], small.CABINET, ("present", "proposer")), (small.DAYS[1], small.CABINET, ("present",)),
    )  # fmt: skip
    assert teal.mentions[0].citation.file == "elmbury-06.pdf"
    assert ("B. Clark", "Clark") in {person.spellings for person in archive.person("Clark")}
    with pytest.raises(UsageError):
        archive.person("  ")


@pytest.mark.parametrize(("full", "short"), [("Cy de Teal", "de Teal"), ("Gwen Mai Teal", "G M Teal")])
def test_a_short_name_joins_the_full_name_that_has_all_of_it(full: str, short: str) -> None:
    assert {full, short} in spellings(mention(full), mention("Glyn Teal"), mention(short, 2021))


def test_a_surname_may_be_a_title() -> None:
    assert surname_of("Ed Lord") == surname_of("Lord") == "lord"
