"""Pages that are an agenda although they have no summons."""

import pytest

from agendaparse.split.pages.agenda_pages import is_agenda
from tests.split.build import page


@pytest.mark.parametrize(("paragraphs", "expected"), [(5, True), (50, False)])
def test_an_agenda_far_down_a_paper_is_only_quoted(paragraphs, expected):
    sheet = page(1, *["Harbour news"] * paragraphs, "Agenda", "1. Pier", "2. Lido", "3. Weir")
    for item in sheet.items[-3:]:
        item.label, item.text = item.text.split()
    assert is_agenda([sheet]) == expected
