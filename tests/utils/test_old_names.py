"""The helper modules can still be imported, and their classes unpickled, under the names of version 0.7."""

import pickle
from importlib import import_module

import pytest

from agendaparse.utils.programs import Program

NAMES = "arguments atomic deferred encoding extras grouping logs programs proxies readings"


@pytest.mark.parametrize("name", NAMES.split())
def test_an_old_name_gives_the_same_module(name):
    module = import_module(f"agendaparse.{name}")
    assert module is import_module(f"agendaparse.utils.{name}")
    assert module.__spec__.name == f"agendaparse.utils.{name}"


def test_a_pickle_with_an_old_name_loads():
    assert pickle.loads(b"cagendaparse.programs\nProgram\n.") is Program


def test_an_unknown_name_still_fails():
    with pytest.raises(ModuleNotFoundError):
        import_module("agendaparse.old_names")
