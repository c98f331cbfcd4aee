"""`clear_caches` leaves no text of a paper in the parser."""

import gc

import pytest

import agendaparse
from tests.display import debate
from tests.runtime.papers import TEXT

pytestmark = pytest.mark.extended

SURNAME = "".join(["Wrenn", "ifold"])  # in no fixture or source file, which other tests keep in memory


def is_in_memory(word):
    """Whether any object refers to a longer string with a word. The collector does not list tuples of strings."""
    gc.collect()
    objects = gc.get_objects()
    while objects:
        objects = [child for child in gc.get_referents(*objects) if not gc.is_tracked(child)]
        if any(type(child) is str and word.lower() in child.lower() and child != word for child in objects):
            return True
    return False


def test_a_name_is_forgotten():
    agendaparse.parse_text(TEXT.decode().replace("Finch", SURNAME).replace("slipway", SURNAME))
    assert is_in_memory(SURNAME)
    agendaparse.clear_caches()
    assert not is_in_memory(SURNAME)


def test_a_paper_is_forgotten_after_its_views_and_frames():
    pack = agendaparse.parse_text(debate.MINUTES.replace("Harbour", SURNAME))
    assert SURNAME in str(pack) + pack._repr_html_()
    pack.minutes[0].decisions().to_frame(brief=True)
    del pack
    agendaparse.clear_caches()
    assert not is_in_memory(SURNAME)
