"""The calling program may have told pikepdf to give its own types for numbers."""

from contextlib import nullcontext

import pikepdf
import pytest
from pikepdf import Dictionary, Name

from agendaparse.exporters.pdf_annotations import annotations_of
from agendaparse.readers.pdf.drawing_steps import PICTURE_STEPS, picture_steps


@pytest.fixture(autouse=True, params=[nullcontext, pikepdf.explicit_conversion], ids=["implicit", "explicit"])
def _mode(request):
    with request.param():
        yield


def test_a_hidden_note_is_not_copied():
    notes = [Dictionary(Subtype=Name.Text, Contents=words, F=flags) for words, flags in (("hidden", 2), ("shown", 4))]
    with pikepdf.new() as pdf:
        assert [str(note.Contents) for note in annotations_of(Dictionary(Annots=notes), pdf)] == ["shown"]


def test_the_size_of_a_picture_counts():
    assert picture_steps(Dictionary(Width=50_000, Height=50_000)) > PICTURE_STEPS
