"""One unusual name or note costs no other attendee."""

import pytest

from agendaparse import extract_minutes
from agendaparse.grammar.names.attendees import people_listed


def names(lines, status):
    top = "Minutes of the meeting held on 4 May 2031\n\nPresent: Cllr. Ash (Chairman)"
    [minutes] = extract_minutes(text=f"{top}\n\n{lines}\n\n1. Fees\n\nResolved: That they rise.")
    return [entry.person.name for entry in minutes.attendance[1:] if entry.status == status]


@pytest.mark.parametrize("name", ["Miss. Yew", "Lt. Col. Yew", "Sqn. Ldr. Yew", "ffrench-Yew"])
def test_an_unusual_name_is_read(name):
    assert names(f"Cllrs. Oak, Fir and {name}", "present") == ["Oak", "Fir", name]
    assert names(f"Cllrs. {name} and Box were also present.", "also_present") == [name, "Box"]


def test_a_list_goes_on_after_a_first_name_that_is_not_read():
    assert names("Cllrs. Member, Oak and Fir", "present")[-2:] == ["Oak", "Fir"]
    assert names('Apologies were received from Cllrs. "Bob" Yew and Box.', "apologies")[-1:] == ["Box"]
    assert not people_listed("Cllrs. Reports and Grants")


def test_a_note_is_about_one_person():
    assert names("Cllrs. Oak, Fir and Yew (substitute for Cllr. Box)", "present") == ["Oak", "Fir", "Yew"]
    assert names("Cllrs. Oak and Yew (apologies for lateness) were also present.", "also_present") == ["Oak", "Yew"]
