"""Where names start and end in minutes that are typed in one font."""

import pytest

import agendaparse


def parse(attendance, item="Parks\n\nThe gate is mended."):
    heading = "Ambry Parish Council\n\nMinutes of the meeting held on 7 May 2030"
    return agendaparse.parse_text(f"{heading}\n\n{attendance}\n\n1. Pier\n\nResolved: That it be let.\n\n2. {item}")


@pytest.mark.parametrize(
    "text",
    [
        "Present: Ann Ash, Principal Bo Elm, Cy Fir",
        "Present: Ann Ash | Bo Elm | Wessex | Cy Fir",
        "Present\n\nFirst name | Surname | Role\nAnn | Ash | Chair\nBo | Elm | Member\nCy | Fir | Member",
        "Present\n\nSurname | Forename\nAsh | Ann\nElm | Bo\nFir | Cy",
    ],
)
def test_each_full_name_is_a_person(text):
    assert [entry.person.name for entry in parse(text).minutes[0].attendance] == ["Ann Ash", "Bo Elm", "Cy Fir"]


def test_late_apologies_are_not_lost_silently():
    pack = parse("Present: Cllrs Ann Ash, Bo Elm\n\nLate apologies: Cy Fir")
    assert "attendance-unaccounted" in [diagnostic.code for diagnostic in pack.diagnostics]


def test_a_title_keeps_the_councillor_who_reports():
    pack = parse("Present: Cllrs Ann Ash, Bo Elm", "Ferry News – Cllr Bo Elm Cllr Elm said that the boat was sold.")
    assert pack.minutes[0].items[1].title == "Ferry News – Cllr Bo Elm"
