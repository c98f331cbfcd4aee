"""Print the differences, the most serious first."""

from collections import Counter
from collections.abc import Iterator

from tools.compare.differences import Difference

HEADINGS = (
    "Whole parts lost", "Whole parts gained", "Records lost", "Records gained", "Records changed",
    "Warnings lost", "Warnings gained", "Warnings changed",
)  # fmt: skip
NAME_WIDTH, VALUE_WIDTH, CONTEXT_WIDTH = 200, 100, 30  # characters


def report(found: dict[str, list[Difference]], failures: dict[str, str], limit: int) -> Iterator[str]:
    """Yield the lines of the report.

    Args:
        found: The differences of each paper that was compared.
        failures: Why each of the others was not.
        limit: The most lines for one kind of record in one paper, or 0 for all.
    """
    totals = Counter(_heading(one) for differences in found.values() for one in differences)
    for heading in filter(totals.get, HEADINGS):
        yield f"== {heading} =="
        for paper, differences in found.items():
            if chosen := [one for one in differences if _heading(one) == heading]:
                yield paper
                yield from _lines(chosen, limit)
        yield ""
    if failures:
        yield "== Not compared =="
        yield from (f"{paper}: {reason}" for paper, reason in failures.items())
        yield ""
    yield from (f"{heading}: {totals[heading]}" for heading in HEADINGS if totals[heading])
    yield f"Papers that differ: {sum(map(bool, found.values()))} of {len(found)}. Not compared: {len(failures)}."


def _heading(difference: Difference) -> str:
    if difference.is_whole_part:
        return f"Whole parts {difference.change}"
    if difference.path.startswith("warnings"):
        return f"Warnings {difference.change}"
    return f"Records {difference.change}"


def _lines(differences: list[Difference], limit: int) -> Iterator[str]:
    seen: Counter[str] = Counter()
    omitted: Counter[str] = Counter()
    for one in differences:
        seen[one.path] += 1
        if limit and seen[one.path] > limit and not one.is_whole_part:
            omitted[one.path] += 1
        else:
            yield f"  {one.place:<10} {one.path}: {_summary(one)}"
            if one.fields:
                yield " " * 15 + "; ".join(f"{field}: {_cut(value, VALUE_WIDTH)}" for field, value in one.fields)
    yield from (f"  and {count} more of {path} (--limit 0 lists all)" for path, count in omitted.items())


def _summary(difference: Difference) -> str:
    if difference.values is None:
        return _cut(difference.name, NAME_WIDTH)
    old, new = map(repr, difference.values)
    first_difference = next((at for at, (a, b) in enumerate(zip(old, new, strict=False)) if a != b), 0)
    start = first_difference - CONTEXT_WIDTH
    if start > 0:
        old, new = f"...{old[start:]}", f"...{new[start:]}"
    return f"{_cut(old, VALUE_WIDTH)} -> {_cut(new, VALUE_WIDTH)} ({_cut(difference.name, CONTEXT_WIDTH)})"


def _cut(text: str, width: int) -> str:
    text = " ".join(text.split())
    return text if len(text) <= width else f"{text[:width]}..."
