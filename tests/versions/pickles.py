"""The fields that each release from 0.7.0 on pickled for each public class.

`python -m tests.versions.pickles` adds those of the version on the path. What is recorded is never removed.
"""

import dataclasses
import importlib
import inspect
import json
import pkgutil
import re
from collections import defaultdict
from pathlib import Path

import agendaparse

RECORD = Path(__file__).with_name("pickled-fields.json")
PACKAGES_OF_RESULTS = ("archive", "batch", "corrections", "diagnostics", "display", "models", "text", "triage")
ENTRY_POINTS = ("Archive", "CheckReport", "Summary", "Removal")  # which the package does not export by name


def public_classes():
    """The exported classes, and those that a public function returns or a public attribute holds, at any depth."""
    by_name = _classes_by_name()
    by_name |= {name: [getattr(agendaparse, name)] for name in agendaparse.__all__ if name in by_name}
    waiting = [getattr(agendaparse, name) for name in agendaparse.__all__]
    waiting += [kind for name in ENTRY_POINTS for kind in by_name[name]]
    found = set()
    while waiting:
        value = waiting.pop()
        if inspect.isclass(value):
            if value in found:
                continue
            found.add(value)
        waiting += [kind for name in re.findall(r"\w+", str(_result_types(value))) for kind in by_name[name]]
    return found


def pickled_fields(kind):
    """How a class stores its fields in a pickle, followed by their names. Empty if it declares none."""
    if hasattr(kind, "model_fields"):
        return ["model", *kind.model_fields]
    if dataclasses.is_dataclass(kind):
        is_list = "__slots__" in vars(kind) and kind.__dataclass_params__.frozen
        form = "list" if is_list else "slots" if "__slots__" in vars(kind) else "dict"
        return [form, *(field.name for field in dataclasses.fields(kind))]
    if hasattr(kind, "_fields"):
        return ["tuple", *kind._fields]
    return []


def recorded():
    return json.loads(RECORD.read_text("utf8")) if RECORD.exists() else []


def _classes_by_name():
    classes = defaultdict(list)
    for found in pkgutil.walk_packages(agendaparse.__path__, "agendaparse."):
        if found.name.split(".")[1] in PACKAGES_OF_RESULTS:
            for name, value in inspect.getmembers(importlib.import_module(found.name), inspect.isclass):
                if value.__module__ == found.name:
                    classes[name].append(value)
    return classes


def _result_types(value):
    if isinstance(value, property):
        value = value.fget
    if inspect.isfunction(value):
        return [inspect.get_annotations(value).get("return")]
    if not inspect.isclass(value):
        return []
    types = [getattr(value, "__orig_bases__", ())]
    for owner in value.__mro__:
        if owner.__module__.startswith("agendaparse"):
            types += [hint for name, hint in inspect.get_annotations(owner).items() if not name.startswith("_")]
            types += [_result_types(member) for name, member in vars(owner).items() if not name.startswith("_")]
    return types


if __name__ == "__main__":
    lines = {
        " ".join([f"{kind.__module__}:{kind.__name__}", *fields])
        for kind in public_classes()
        if (fields := pickled_fields(kind))
    }
    RECORD.write_text(json.dumps(sorted({*recorded(), *lines}), indent=0) + "\n", "utf8")
