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
