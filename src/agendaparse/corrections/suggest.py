"""Suggest the entries of a profile that would make corrections unnecessary. Each is tried on the paper first."""

import json
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from itertools import groupby

from agendaparse.corrections.comparison import Comparison, compare_all
from agendaparse.corrections.find import Json, steps_of, value_at
from agendaparse.errors import UsageError
from agendaparse.profiles import Profile, ProfileEntry, RagStatuses, ReportLabels

OPENING_WORDS = 6  # by which a false decision is recognised

_KEY_OF_FIELD = {"council": "council", "committee": "committees", "venue": "venues", "name": "members"}
_POST_OF_VALUE = {"chair": "chair", "officer": "paid", "also_present": "external", "present": "elected"}


def suggest_entries(
    comparisons: Sequence[Comparison], profile: Profile, parse: Callable[[Profile], Json]
) -> list[ProfileEntry]:
    """Return the entries that each make the parser right about another correction, and wrong about none.

    Args:
        comparisons: How a paper's result under `profile` compares with each correction.
        profile: The profile so far.
        parse: Parses the paper with a profile.
    """
    changes = [comparison.change for comparison in comparisons]
    agreed = [comparison.change for comparison in comparisons if comparison.state == "agreed"]
    found: list[ProfileEntry] = []
    for comparison in comparisons:
        entries = (ProfileEntry(key, text) for key, text in _candidates(comparison) if text and isinstance(text, str))
        for entry in entries:
            if comparison.change in agreed:
                break
            with suppress(UsageError):  # the text is not valid under that key
                tried = compare_all(parse(profile.edited(add=[*found, entry])), changes)
                now = [retried.change for retried in tried if retried.state == "agreed"]
                if all(change in now for change in (*agreed, comparison.change)):
                    found = [*found, entry]
                    agreed = now
    return found


def _candidates(comparison: Comparison) -> Iterator[tuple[str, object]]:
    """The keys and texts that may repair one error."""
    change = comparison.change
    record = comparison.found.record if comparison.found else {}
    *_, owner, field = ["", "", *(step for step in steps_of(change.path) if isinstance(step, str))]
    if change.action == "correct":
        yield from _for_field(owner, field, change.value, record)
    elif change.action == "add":
        yield "headings", field in ("items", "agenda") and value_at(change.value, ("title",))
        yield "members", value_at(change.value, ("person", "name"))
    else:
        yield "ignore.headings", field in ("items", "agenda") and record.get("title")
        yield "ignore.people", value_at(record, ("person", "name")) if field in ("attendance", "membership") else None
        yield "ignore.decisions", field == "resolutions" and " ".join(record.get("text", "").split()[:OPENING_WORDS])
        yield from (("ignore.rag_columns", header) for header in record.get("columns", ()) if field == "rag_tables")


def _for_field(owner: str, field: str, value: object, record: Json) -> Iterator[tuple[str, object]]:
    if owner == "reports" and field in ReportLabels.model_fields:
        header = record.get("header", {})
        yield from ((f"report_labels.{field}", label) for label in header if header[label] == value)
    if field in _KEY_OF_FIELD:
        yield _KEY_OF_FIELD[field], value
    elif field == "title" and owner in ("items", "agenda"):
        yield "headings", value
    elif field == "status" and owner == "rows" and str(value) in RagStatuses.model_fields:
        yield f"statuses.{value}", record.get("status_raw")
    elif field in ("status", "role") and (kind := _POST_OF_VALUE.get(str(value))):
        in_brackets = str(value_at(record, ("person", "raw"))).partition("(")[2].partition(")")[0]
        yield f"posts.{kind}", record.get("position") or in_brackets or value_at(record, ("person", "office"))


def as_toml(entries: Sequence[ProfileEntry]) -> str:
    """Write entries as a profile, with the plain keys first."""
    tables: dict[str, list[str]] = {"": []}
    for key, group in groupby(sorted(entries), key=lambda entry: entry.key):
        table, _, name = key.rpartition(".")
        texts = [json.dumps(entry.text, ensure_ascii=False) for entry in group]
        if key == "committees":
            tables[key] = ["[committees]", *(f"{text} = []" for text in texts)]
        else:
            value = texts[-1] if key == "council" else f"[{', '.join(texts)}]"
            tables.setdefault(table, [f"[{table}]"]).append(f"{name} = {value}")
    return "\n\n".join("\n".join(lines) for lines in tables.values() if lines)
