"""Two names that may be one person get a warning, and a profile joins them."""

import datetime as dt

import pytest

from agendaparse.archive.identities import aliases_of
from agendaparse.archive.query.similar_names import with_similar_names
from tests.archive.linking.linked_archive import linked

MINUTES = """# Elmbury Parish Council

Minutes of the meeting held on 4 {} 2030

Present: Councillors Bo Elm (Chair), {}

## 1. Stile

It was moved by Councillor {} and seconded by Councillor Elm that the stile be mended. The motion was carried.
"""
PAPERS = {
    "/a.md": MINUTES.format("May", "Ann Ash", "Ash"),
    "/b.md": MINUTES.format("June", "Ann Ash-Oak", "Ash-Oak"),
    "/c.md": MINUTES.format("April", "Ash", "Ash"),
}


@pytest.mark.parametrize(
    ("lists", "why"),
    [
        ([["Ann Ash"], ["Ann Ash-Oak"]], "part of the other"),
        ([["A Oak-Ash"], ["Ann Ash"]], "part of the other"),
        ([["Ann Ash"], ["Ann Ash Oak"]], "part of the other"),
        ([["Mr T Bond"], ["Bonde"]], "differ by a letter"),
        ([["Ann Ash", "Bo Elm"], ["Ann Oak", "Bo Elm"]], "replaces"),
        ([["Ann Ash"], ["Ann Oak", "Bo Elm"]], None),  # an election
        ([["Ann Ash"], ["Ann Oak"], ["Ann Ash"]], None),
        ([["Ann Ash", "Ann Ash-Oak"]], None),
        ([["Ann Ash"], ["Bo Ash-Oak"]], None),
        ([["Mr Bond"], ["Mrs Bonde"]], None),
        ([["Hall"], ["Hill"]], None),
        ([["Michael Ash"], ["Mike Ash"]], "a form of the other"),
        ([["Mr Dan Ash"], ["Daniel J Ash"]], "a form of the other"),
        ([["Lynda Ash"], ["Linda Ash"]], "first names differ by a letter"),
        ([["Michael Ash", "Mike Ash"]], None),
        ([["Michael Ash"], ["Mike Elm"]], None),
        ([["Mary Ash"], ["Mark Ash"]], None),
        ([["Mr Paul Ash"], ["Mrs Paula Ash"]], None),
        ([["M Ash"], ["Mike Ash"]], None),
        ([["Mike J Ash"], ["Mike T Ash"]], None),
    ],
)
def test_warnings(lists, why):
    attendance = [
        {"person_id": name, "meeting": month, "meeting_date": dt.date(2030, month, 4), "status": "present"}
        for month, names in enumerate(lists, 1)
        for name in names
    ]
    names = dict.fromkeys(row["person_id"] for row in attendance)
    persons = [{"id": name, "name": name, "council": "Elmbury", "warnings": []} for name in names]
    warnings = [text for row in with_similar_names(persons, attendance, {}) for text in row["warnings"]]
    assert len(warnings) == (2 if why else 0)
    assert all(why in text for text in warnings)


@pytest.mark.extended
def test_the_table_and_the_person_have_the_warning(tmp_path):
    with linked(tmp_path, PAPERS) as archive:
        (stored,) = archive.tables.persons.where(name="Ann Ash").rows()
        assert "'Ann Ash-Oak' may be this person" in stored["warnings"][0]
        assert archive.person("Ann Ash")[0].warnings == tuple(stored["warnings"])


def test_a_profile_also_joins_the_earlier_surname_alone(tmp_path):
    with linked(tmp_path, PAPERS, aliases=aliases_of(None, {"Ann Ash-Oak": ["Ann Ash"]})) as archive:
        (person,) = archive.person("Ann Ash")
        assert {row["person_id"] for row in archive.tables.people.named("name", "Ash").rows()} == {person.id}
        assert (person.attendance.attended, person.warnings) == (3, ())
        assert archive.person("Ash-Oak") == archive.person("Ash") == [person]
