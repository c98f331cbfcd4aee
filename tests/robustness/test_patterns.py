"""No module-level pattern backtracks badly on hostile text, with any of the methods that the code calls on it."""

import ast
import importlib
import pkgutil
import re
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from statistics import median

import pytest
import regex

import agendaparse
from agendaparse.grammar.lazy_regex import LazyPattern
from tests.support.source_files import PACKAGE, source_nodes

pytestmark = pytest.mark.extended

# Four times the text takes a linear pattern 4 to 6 times as long, and a quadratic one 16 times.
LENGTH, MAX_GROWTH = 3_000, 10
# Growth is measured only where a short text takes longer than it takes this linear pattern on the same processor.
SHORT_LENGTH, LINEAR = 1_000, regex.compile(r"(?:\w(?=\w)){1,9}\d")
TIMEOUT = 5_000  # times as long as LINEAR takes; it stops an exponential pattern
TRIES = 7  # other work on the machine can distort a measurement, so the median counts
HOSTILE = [
    "A", "a", "1", "-", "(", "- ", "1 ", "1.", "A-", "Ab ", "x1 ", ", ", "A. ", "a: ",
    "1 May ", "Cllr A Ash, ", "Committee of the ", "it was resolved that ",
]  # fmt: skip
"""The units that hostile text repeats. Runs of spaces are left out, because readers collapse them."""
EQUIVALENT_METHODS = {"finditer": "search", "sub": "search", "split": "search", "findall": "search"}
TRIED: set[tuple[str, str]] = set()
METHOD_CALL = re.compile(r"\b(\w+)\.(search|match|fullmatch|finditer|sub|split|findall)\b")


def modules() -> list[str]:
    """The modules that hold a pattern. PyInstaller's hook, with its hyphen, cannot be imported."""
    found = (one.name for one in pkgutil.walk_packages(agendaparse.__path__, "agendaparse."))
    return [name for name in found if not name.endswith("__main__") and "-" not in name and holds_pattern(name)]


def holds_pattern(module: str) -> bool:
    return any(word in source(module) for word in ("regex", "re.compile")) and any(
        is_pattern(one) for _, one in module_values(module)
    )


def is_pattern(value: object) -> bool:
    return isinstance(value, regex.Pattern | LazyPattern) or (
        isinstance(value, re.Pattern) and type(value.pattern) is str
    )


def module_values(module: str) -> Iterator[tuple[str, object]]:
    """The module's globals by name, and the members of its tuples and dictionaries."""
    for name, value in vars(importlib.import_module(module)).items():
        members = value.values() if isinstance(value, dict) else value if isinstance(value, tuple) else [value]
        yield from ((name, one) for one in members)


def patterns(module: str) -> Iterator[tuple[str, regex.Pattern[str]]]:
    """The patterns of a module, by the name that holds them. Those of `re` are converted, as it has no timeout."""
    for name, one in module_values(module):
        if is_pattern(one):
            yield name, regex.compile(one.pattern, one.flags & ~re.ASCII) if isinstance(one, re.Pattern) else one


@cache
def source(module: str) -> str:
    return Path(str(importlib.import_module(module).__file__)).read_text("utf8")


@cache
def calls_in(module: str | None) -> dict[str, set[str]]:
    """The pattern methods called on each name, in one module or in the whole library."""
    texts = [source(module)] if module else (path.read_text("utf8") for path in PACKAGE.rglob("*.py"))
    calls = defaultdict(set)
    for name, method in METHOD_CALL.findall("\n".join(texts)):
        calls[name].add(EQUIVALENT_METHODS.get(method, method))
    return dict(calls)


def methods_used(module: str, name: str) -> set[str]:
    """The methods called on a pattern: in its own module if it is private, otherwise anywhere."""
    return calls_in(module if name.startswith("_") else None).get(name, {"match"})


@cache
def hostile_text(unit: str, length: int) -> str:
    return unit * (length // len(unit)) + "!"


def seconds(method: Callable[..., object], text: str, timeout: float | None = None) -> float:
    started = time.thread_time()
    method(text, timeout=timeout)
    return time.thread_time() - started


@cache
def linear_seconds() -> float:
    return min(seconds(LINEAR.search, hostile_text("a", SHORT_LENGTH)) for _ in range(TRIES))


def is_slow(method: Callable[..., object], unit: str) -> bool:
    """Whether a method of a pattern takes more than linear time on repetitions of a unit."""

    def cost(length: int) -> float:
        return seconds(method, hostile_text(unit, length), TIMEOUT * linear_seconds()) / linear_seconds()

    def growth() -> float:
        return cost(4 * LENGTH) / cost(LENGTH)

    try:
        is_suspect = cost(SHORT_LENGTH) > 1 and growth() > MAX_GROWTH / 2
        return is_suspect and median(growth() for _ in range(TRIES)) > MAX_GROWTH
    except TimeoutError:
        return True


@pytest.mark.timing
@pytest.mark.parametrize("module", modules())
def test_hostile_text_does_not_cause_backtracking(module: str) -> None:
    for name, pattern in patterns(module):
        for method in methods_used(module, name):
            if (pattern.pattern, method) in TRIED:  # many modules import the same pattern
                continue
            TRIED.add((pattern.pattern, method))
            slow = [unit for unit in HOSTILE if is_slow(getattr(pattern, method), unit)]
            assert not slow, f"{module}.{name}.{method} is slow on repetitions of {slow}"


@pytest.mark.timing
def test_a_quadratic_pattern_is_detected(monkeypatch) -> None:
    monkeypatch.setitem(globals(), "LENGTH", 200)
    assert is_slow(regex.compile(r"(?:\w(?=\w))+\d").search, "a")


@pytest.mark.parametrize("speed", [0.001, 1, 1000])
@pytest.mark.parametrize(("power", "expected"), [(1, False), (2, True)])
def test_the_verdict_does_not_depend_on_the_processor(monkeypatch, speed, power, expected) -> None:
    monkeypatch.setitem(globals(), "linear_seconds", lambda: 1 / speed)
    monkeypatch.setitem(globals(), "seconds", lambda _, text, timeout: len(text) ** power / speed)
    assert is_slow(LINEAR.search, "a") == expected


def test_no_repeat_count_is_swallowed_by_an_f_string() -> None:
    """In an f-string, `x{0,600}` formats a tuple and `x{3}` a number. The braces must be doubled."""
    literals = [
        f"{path}:{node.lineno}"
        for path, node in source_nodes(ast.FormattedValue)
        if ast.unparse(node.value).strip("()").replace(", ", "").isdecimal()
    ]
    assert not literals


@pytest.mark.timing
@pytest.mark.parametrize("unit", [".", ". ", "…"], ids=["dots", "spaced dots", "ellipses"])
def test_a_row_of_dots_in_an_agenda_takes_linear_time(unit: str) -> None:
    leader = dict(patterns("agendaparse.extractors.agenda.entries"))["_LEADER"]
    assert not is_slow(leader.search, unit)
