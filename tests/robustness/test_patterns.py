"""No module-level pattern backtracks badly on hostile text, with any of the methods that the code calls on it."""

from __future__ import annotations

import ast
import importlib
import pkgutil
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
import regex

import agendaparse
from agendaparse.grammar.lazy_regex import LazyPattern
from tests.source_files import source_trees

LENGTH = 12_000
SECONDS = 1.0  # a pattern that is quadratic takes more than this, one that is linear a tenth of it on a quiet machine
HOSTILE = [
    "A", "a", "1", "-", "(", "- ", "1 ", "1.", "A-", "Ab ", "x1 ", ", ", "A. ", "a: ",
    "1 May ", "Cllr A Ash, ", "Committee of the ", "it was resolved that ",
]  # fmt: skip
"""The units that hostile text repeats. Runs of spaces are left out, because readers collapse them."""
EQUIVALENT_METHODS = {"finditer": "search", "sub": "search", "split": "search", "findall": "search"}
TRIED: set[tuple[str, str]] = set()
ROOT = Path(agendaparse.__file__).parent


def modules() -> list[str]:
    """The modules that hold a pattern. The C library is skipped: Python takes its file for a module."""
    found = (one.name for one in pkgutil.walk_packages(agendaparse.__path__, "agendaparse."))
    return [name for name in found if not name.endswith("__main__") and "-" not in name and holds_pattern(name)]


def holds_pattern(module: str) -> bool:
    return "regex" in source(module) and any(is_pattern(one) for _, one in module_values(module))


def is_pattern(value: object) -> bool:
    return isinstance(value, regex.Pattern | LazyPattern)


def module_values(module: str) -> Iterator[tuple[str, object]]:
    """The module's globals by name, and the members of its tuples and dictionaries."""
    for name, value in vars(importlib.import_module(module)).items():
        members = value.values() if isinstance(value, dict) else value if isinstance(value, tuple) else [value]
        yield from ((name, one) for one in members)


def patterns(module: str) -> Iterator[tuple[str, regex.Pattern[str]]]:
    """The patterns of a module, by the name that holds them."""
    return ((name, one) for name, one in module_values(module) if is_pattern(one))


@cache
def source(module: str | None) -> str:
    """The text of a module, or of the whole library."""
    if module is None:
        return "\n".join(path.read_text("utf8") for path in sorted(ROOT.rglob("*.py")))
    return Path(str(importlib.import_module(module).__file__)).read_text("utf8")


def methods_used(module: str, name: str) -> set[str]:
    """The methods called on a pattern: in its own module if it is private, otherwise anywhere."""
    text = source(module if name.startswith("_") else None)
    called = re.findall(rf"\b{name}\.(search|match|fullmatch|finditer|sub|split|findall)\b", text)
    return {EQUIVALENT_METHODS.get(method, method) for method in called} or {"match"}


@pytest.mark.parametrize("module", modules())
def test_hostile_text_does_not_cause_backtracking(module: str) -> None:
    for name, pattern in patterns(module):
        for method in methods_used(module, name):
            if (pattern.pattern, method) in TRIED:  # many modules import the same pattern
                continue
            TRIED.add((pattern.pattern, method))
            for unit in HOSTILE:
                text = unit * (LENGTH // len(unit)) + "!"
                try:
                    getattr(pattern, method)(text, timeout=SECONDS)
                except TimeoutError:
                    pytest.fail(f"{module}.{name}.{method} is slow on {unit!r} again and again")


def test_no_repeat_count_is_swallowed_by_an_f_string() -> None:
    """In an f-string, `x{0,600}` formats a tuple and `x{3}` a number. The braces must be doubled."""
    literals = [
        f"{path}:{node.lineno}"
        for path, tree in source_trees().items()
        for node in ast.walk(tree)
        if isinstance(node, ast.FormattedValue) and ast.unparse(node.value).strip("()").replace(", ", "").isdecimal()
    ]
    assert not literals
