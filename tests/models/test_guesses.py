"""The error for an attribute that a user guessed names the call that exists."""

import json

import pytest

from agendaparse import Archive, parse
from agendaparse.archive.storage.memory import MemoryStore
from agendaparse.models import EarlierDecision
from agendaparse.models.guesses import TABLES_OF_PACK
from agendaparse.models.lists import RecordTuple
from agendaparse.tabular.definitions.schema import TABLES
from tests.models.example import pack

PACK = pack()


@pytest.mark.parametrize(
    ("owner", "name", "call"),
    [
        (PACK, "votes", 'pack.to_frame("votes")'),
        (PACK, "resolutions", "pack.decisions()"),
        (PACK.rag_tables, "plot", "plot_rag_bars(tables)"),
        (PACK.rag_tables, "rows", "[0].rows for the first RagTable"),
        (PACK.minutes, "decisions", "[0].decisions for the first Minutes"),
        (PACK.minutes, "chair", "[0].chair for the first Minutes"),
    ],
)
def test_the_error_names_the_call(owner, name, call):
    with pytest.raises(AttributeError) as raised:
        getattr(owner, name)
    assert call in str(raised.value)


@pytest.mark.parametrize("owner", [PACK, PACK.minutes, RecordTuple()])
def test_any_other_name_has_the_usual_error(owner):
    with pytest.raises(AttributeError, match=r"no attribute 'plot'$"):
        _ = owner.plot


def test_an_archive_points_to_its_table():
    archive = Archive(MemoryStore())
    with pytest.raises(AttributeError, match=r"Use archive\.tables\.motions"):
        _ = archive.motions
    with pytest.raises(AttributeError, match=r"no attribute 'plot'$"):
        _ = archive.plot


def test_each_suggested_table_exists():
    assert TABLES.keys() >= TABLES_OF_PACK


def test_text_for_parse_names_parse_text():
    with pytest.raises(TypeError, match=r"call parse_text\(text\)"):
        parse(text="Members: Cllr Ash")


@pytest.mark.parametrize(
    "owner", [PACK, PACK.minutes, RecordTuple([EarlierDecision(None, PACK.meeting.date, "To wait.", "a.pdf")])]
)
def test_the_hint_for_to_dict_gives_what_json_accepts(owner):
    with pytest.raises(AttributeError) as raised:
        owner.to_dict()
    result = eval(str(raised.value).partition(". Use ")[2], {"json": json, "pack": owner, "records": owner})
    assert str(PACK.meeting.date.year) in json.dumps(result)
