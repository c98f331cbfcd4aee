"""The facts that differ between two results for one paper, and their summary for a run."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import zip_longest
from typing import Any, Literal, NamedTuple

from agendaparse.models import AgendaPack, Evidence, MinuteItem, Person, Record
from agendaparse.models.common import describe_start
from agendaparse.models.lists import Result
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.utils.grouping import group_by

_NAMES = ("person", "name", "title", "text", "reference", "number")  # the first that a record has identifies it
_NOT_FACTS = frozenset((
    "where", "source", "diagnostics", "quality", "corrections", "model", "blocks", "paragraphs", "content", "clauses",
    "cells", "header", "motion_index", "raw",
))  # fmt: skip


@dataclass(frozen=True)
class FactChange(Result):
    """One fact that a profile changes.

    Attributes:
        change: Whether it was gained, lost or changed.
        fact: Its path in a result, without indexes: "minutes.items", "minutes.attendance.status".
        subject: The name, title or text of its record.
        before: The value of a field without the profile; None for a whole record.
        after: The same, with the profile.
        source: The paper's path.
        where: The citations of its record.
    """

    change: Literal["gained", "lost", "changed"]
    fact: str
    subject: str
    before: str | None
    after: str | None
    source: str
    where: Evidence

    @property
    def page(self) -> int | None:
        """The first PDF page that it cites."""
        return next((location.page for location in self.where), None)

    def __str__(self) -> str:
        """Its place, its subject and its values."""
        values = " -> ".join(quoted(side) for side in (self.before, self.after) if side is not None)
        start = describe_start(self.where)
        place = f"{self.source}, {start}" if start else self.source
        return ": ".join(filter(None, (place, self.subject and quoted(self.subject), values)))


class _Fact(NamedTuple):
    path: str
    subject: str
    values: dict[str, str]
    where: Evidence


def changes_between(before: AgendaPack, after: AgendaPack, source: str) -> Iterator[FactChange]:
    """Yield the records that only one result has, and the fields that differ in the others."""
    old, new = (list(_facts(pack, "", {})) for pack in (before, after))
    for old_fact, new_fact in _pairs(old, new):
        if old_fact and new_fact:
            for name in old_fact.values | new_fact.values:
                if (was := old_fact.values.get(name)) != (now := new_fact.values.get(name)):
                    change: Any
                    if was is None:
                        change = "gained"
                    elif now is None:
                        change = "lost"
                    else:
                        change = "changed"
                    yield FactChange(
                        change, f"{old_fact.path}.{name}", new_fact.subject, was, now, source, new_fact.where
                    )
        elif only := old_fact or new_fact:
            yield FactChange("lost" if old_fact else "gained", only.path, only.subject, None, None, source, only.where)


def _pairs(old: list[_Fact], new: list[_Fact]) -> Iterator[tuple[_Fact | None, _Fact | None]]:
    """Pair equal records, then those with one subject, then those with one number. The rest have no partner."""
    keys: tuple[Callable[[_Fact], object], ...] = (
        lambda fact: tuple(fact.values.items()),
        lambda fact: fact.subject,
        lambda fact: fact.values.get("number", id(fact)),
    )
    for key in keys:
        groups: dict[object, tuple[list[_Fact], list[_Fact]]] = defaultdict(lambda: ([], []))
        for side, facts in enumerate((old, new)):
            for fact in facts:
                groups[fact.path, key(fact)][side].append(fact)
        pairs = [pair for group in groups.values() for pair in zip_longest(*group)]
        yield from pairs if key is keys[-1] else filter(all, pairs)
        old = [old_fact for old_fact, new_fact in pairs if not new_fact]
        new = [new_fact for old_fact, new_fact in pairs if not old_fact]


def _facts(record: AgendaPack | Record, path: str, owner: dict[str, str]) -> Iterator[_Fact]:
    """Yield a record and all those in it. Those of a minute have its title as their value `item`."""
    values = dict(owner)
    inherited = {"item": record.title or record.number or "untitled"} if isinstance(record, MinuteItem) else {}
    for name, value in record:
        if name in _NOT_FACTS or value is None:
            continue
        parts = value if isinstance(value, tuple) else (value,)
        if parts and isinstance(parts[0], Record) and not isinstance(parts[0], Person):
            yield from (fact for part in parts for fact in _facts(part, f"{path}.{name}".lstrip("."), inherited))
        elif parts:
            values[name] = ", ".join(part.name if isinstance(part, Person) else str(part) for part in parts)
    if isinstance(record, Record):
        yield _Fact(path, next(filter(None, map(values.get, _NAMES)), ""), values, record.where)


@dataclass(frozen=True)
class ProfileComparison(Result):
    """What a profile did. Print it for a count and one example of each kind of change.

    Attributes:
        papers: The number of papers that were parsed with and without it.
        changes: Every fact that differs.
        ineffective_entries: The entries that are printed, but without which every result would be the same.
    """

    papers: int
    changes: tuple[FactChange, ...]
    ineffective_entries: tuple[str, ...]

    @property
    def groups(self) -> dict[tuple[str, str], list[FactChange]]:
        """The changes by their `change` and `fact`: those lost, then those gained, then those changed."""
        ordered = sorted(self.changes, key=lambda change: change.change, reverse=True)
        return dict(group_by(ordered, lambda change: (change.change, change.fact)))

    def __str__(self) -> str:
        """The number of papers changed, the groups, and the entries without effect."""
        lines = [
            f"The profile changes {len({change.source for change in self.changes}):,} of {self.papers:,} papers parsed."
        ]
        lines += (f"{len(group):>5}  {' '.join(key)}\n{'':7}{group[0]}" for key, group in self.groups.items())
        if self.ineffective_entries:
            lines.append("\n  ".join(("\nThese entries are printed but had no effect:", *self.ineffective_entries)))
        return "\n".join(lines)
