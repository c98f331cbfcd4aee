"""What a type checker and an editor see of the package."""

import ast
import inspect
import sys
from annotationlib import Format, get_annotations
from functools import cache
from importlib import import_module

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


INTERNAL = {
    *("Store", "Catalogue", "ArchiveTable", "PartKey"),  # how an archive is stored
    *("Query", "Searched"),  # the analysed search
    "FrozenMap",  # a `dict`
    "Selection",  # what a worker needs of `ModelSettings`
}


@cache
def classes_in(module):
    """The package's classes that a module defines or imports, also those that it imports only for type checkers."""
    found = dict(vars(module))
    for node in ast.walk(ast.parse(inspect.getsource(module))):
        if isinstance(node, ast.ImportFrom) and node.module.startswith("agendaparse"):
            found |= {one.asname or one.name: getattr(import_module(node.module), one.name, None) for one in node.names}
    return {name: one for name, one in found.items() if inspect.isclass(one) and "agendaparse" in one.__module__}


def classes_named(owner, annotation):
    names = (node.id for node in ast.walk(ast.parse(annotation)) if isinstance(node, ast.Name))
    return filter(None, map(classes_in(sys.modules[owner.__module__]).get, names))


def results_of(public):
    """The classes that a function returns, or that the public fields, properties and methods of a class give."""
    if not inspect.isclass(public):
        function = inspect.unwrap(public)
        yield from classes_named(function, get_annotations(function, format=Format.STRING).get("return", "None"))
        return
    for owner in (base for base in public.__mro__ if "agendaparse" in base.__module__):
        for name, annotation in get_annotations(owner, format=Format.STRING).items():
            if not name.startswith("_") and owner is not agendaparse.Profile:  # its fields are the tables of its file
                yield from classes_named(owner, annotation)
        for name, member in vars(owner).items():
            function = getattr(member, "fget", None) or getattr(member, "func", member)
            if inspect.isfunction(function) and (name == "__getitem__" or not name.startswith("_")):
                yield from results_of(function)
        for base in getattr(owner, "__orig_bases__", ()):  # the entries of `RecordList[Hit]`
            yield from (entry for entry in getattr(base, "__args__", ()) if inspect.isclass(entry))


def test_every_type_that_a_public_call_returns_can_be_imported_from_the_package():
    waiting = list(filter(callable, (getattr(agendaparse, name) for name in agendaparse.__all__)))
    returned = set()
    while waiting:
        new = {kind for kind in results_of(waiting.pop()) if kind.__name__ not in INTERNAL} - returned
        returned |= new
        waiting += new
    own = {kind for kind in returned if "agendaparse" in kind.__module__}
    assert {"ArchivedMeeting", "Citation", "Hit", "Summary"} < {kind.__name__ for kind in own}
    assert {kind for kind in own if getattr(agendaparse, kind.__name__, None) is not kind} == set()


def test_type_checkers_see_each_name_that_needs_the_archive():
    tree = ast.parse(inspect.getsource(agendaparse))
    (added,) = (node.value for node in ast.walk(tree) if isinstance(node, ast.AugAssign))
    assert ast.literal_eval(added) == sorted(agendaparse._ARCHIVE_MODULES)
