"""A correction resolves a stored warning, even if its message has been reworded since."""

import pytest

import agendaparse
from agendaparse.corrections.warnings import remaining_diagnostics

MINUTES = """Aslow Parish Council\n\nMinutes of the meeting held on 7 May 2030\n\nPresent: Cllrs Ash and Elm\n
1. APOLOGIES\n\nNone.\n\n2. SHED\n\nRESOLVED to paint the door of the{}\n\n3. DUES\n\nNone."""


@pytest.mark.parametrize(("ending", "count"), [(" shed.", 0), ("", 1)])
def test_a_warning_in_the_words_of_an_earlier_version(ending, count):
    pack = agendaparse.parse_text(MINUTES.format(""))
    (warning,) = [found for found in pack.diagnostics if found.code == "value-implausible"]
    stored = pack.model_copy(update={"diagnostics": (warning.model_copy(update={"message": "It stops early."}),)})
    assert len(remaining_diagnostics(stored, agendaparse.parse_text(MINUTES.format(ending)), {})) == count


def test_a_warning_follows_its_record_to_another_minute():
    pack = agendaparse.parse_text(MINUTES.format(""))
    (warning,) = [found for found in pack.diagnostics if found.code == "value-implausible"]
    stored = pack.model_copy(update={"diagnostics": (warning.model_copy(update={"item_index": 0}),)})
    assert [found.item_index for found in remaining_diagnostics(stored, pack, {(0, 0): (0, 0)})] == [1]


def test_a_resolved_warning_about_wording_is_not_replaced_by_another():
    parsed = agendaparse.parse_text(MINUTES.format(""))
    reworded = agendaparse.parse_text(MINUTES.format(" shed and the"))
    assert "value-implausible" in reworded.quality.reasons
    assert "value-implausible" not in [found.code for found in remaining_diagnostics(parsed, reworded, {})]
