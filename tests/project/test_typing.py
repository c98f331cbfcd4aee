"""What a type checker and an editor see of the package."""

import inspect

import pytest

import agendaparse
from agendaparse import errors, models
from agendaparse.archive.reader import Archive


def test_every_model_class_can_be_imported_from_the_package():
    classes = {name for name in models.__all__ if inspect.isclass(getattr(models, name))}
    assert classes - set(agendaparse.__all__) == {"FrozenMap", "Model", "Record"}
    assert all(getattr(agendaparse, name) is not None for name in agendaparse.__all__)
    assert agendaparse.Minutes is models.Minutes


def test_a_misspelt_name_is_an_attribute_error():
    with pytest.raises(AttributeError, match="prase"):
        _ = agendaparse.prase


def test_the_archive_and_every_exception_are_exported():
    exceptions = {name for name, one in inspect.getmembers(errors, inspect.isclass) if issubclass(one, Exception)}
    assert exceptions <= set(agendaparse.__all__)
    assert agendaparse.Archive is Archive
