"""Find the records and warnings that differ between two results for one paper.

It works on JSON, so that the results may come from any two versions. A field that only one of them has is ignored.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Callable, Hashable, Iterator
from dataclasses import dataclass
from typing import Any, Literal

Record = dict[str, Any]

PARTS = ("meeting", "membership", "agenda", "minutes", "reports", "rag_tables", "work_plans", "sections")
LISTS_OF_PAPERS = ("meeting", "minutes", "reports", "rag_tables", "work_plans")  # each record is a whole part
NOT_COMPARED = ("where", "blocks", "quality")  # positions, the full text, and a summary of the warnings
NAMING_FIELDS = ("code", "person", "name", "title", "heading", "text", "committee", "reference", "interest", "period")
MAIN_FIELDS = (
    "number", "ref", "committee", "date", "period", "agenda_item", "author", "role", "owner", "proposer", "outcome",
    "site", "proposal", "applicant", "target", "actual", "due", "lead", "columns",
)  # fmt: skip
MIN_KEPT_WORDS = 0.9  # the share of the words in a table's rows that show it to be a part of other tables
MIN_SHARED_WORDS = 0.5  # the share of the shorter record's words that a changed version of it keeps
MAX_CANDIDATES = 50  # unpaired records that each one is compared with, which keeps a long table from being quadratic


@dataclass(frozen=True)
class Difference:
    """A record that was lost or gained, or a field that changed.

    Attributes:
        change: What happened to it.
        path: The kind of record or field, such as "minutes.items.title".
        place: "page 4" or "line 80", or empty if the record cites none.
        name: Words that identify the record.
        values: The old and new value of a field.
        is_whole_part: Whether it is a whole report, set of minutes, table or the like.
        fields: The main fields of a record that was lost or gained.
    """

    change: Literal["lost", "gained", "changed"]
    path: str
    place: str
    name: str
    values: tuple[object, object] | None = None
    is_whole_part: bool = False
    fields: tuple[tuple[str, str], ...] = ()


def differences(before: Record, after: Record) -> Iterator[Difference]:
    """Compare two results, part by part, and then their warnings."""
    for part in PARTS:
        old, new = records_in(before[part]), records_in(after[part])
        if part not in LISTS_OF_PAPERS and bool(old) != bool(new):
            records = old or new
            name = f"all {len(records)}, from {_name(records[0])}"
            yield Difference("lost" if old else "gained", part, _place(records[0]), name, is_whole_part=True)
        else:
            yield from _in_lists(old, new, part)
    yield from _in_lists(_warnings(before), _warnings(after), "warnings")


def _warnings(result: Record) -> list[Record]:
    return [diagnostic for diagnostic in result["diagnostics"] if diagnostic["severity"] != "info"]


def _in_lists(before: list[Record], after: list[Record], path: str, parent_place: str = "") -> Iterator[Difference]:
    if before == after:
        return
    if path.endswith("tables"):
        before, joined = _regrouped(before, after, "is now joined to")
        after, cut = _regrouped(after, before, "is now cut off from")
        for table, change in (*joined, *cut):
            yield Difference("changed", path, _place(table) or parent_place, f"{_describe(table)} {change}")
    pairs = _pair(before, after)
    is_whole_part = path in LISTS_OF_PAPERS or path.endswith(".tables")

    def unpaired(change: Literal["lost", "gained"], record: Record) -> Difference:
        place = _place(record) or parent_place
        return Difference(change, path, place, _describe(record), None, is_whole_part, _main_fields(record))

    for index, old in enumerate(before):
        if index in pairs:
            yield from _in_fields(old, after[pairs[index]], path, _place(old) or parent_place)
        else:
            yield unpaired("lost", old)
    for index in sorted(set(range(len(after))) - set(pairs.values())):
        yield unpaired("gained", after[index])


def _regrouped(tables: list[Record], others: list[Record], verb: str) -> tuple[list[Record], list[tuple[Record, str]]]:
    """Join the tables that are one table in the other version, so that their rows are still compared.

    Returns the tables that remain, and each one that was joined with a description of that.
    """
    pairs = _pair(tables, others)
    remaining = dict(enumerate(tables))
    # A table's own rows do not count, or one that repeats its neighbour could be lost unnoticed.
    extra_words = {index: _row_words(others[other]) - _row_words(tables[index]) for index, other in pairs.items()}
    joined = []
    for index in sorted(remaining.keys() - pairs.keys()):
        words = _row_words(tables[index])
        for host, extra in extra_words.items():
            if (words & extra).total() > MIN_KEPT_WORDS * words.total():
                extra_words[host] -= words
                table = remaining.pop(index)
                remaining[host] = remaining[host] | {"rows": remaining[host]["rows"] + table["rows"]}
                joined.append((table, f"{verb} the table at {_place(tables[host])}"))
                break
    return list(remaining.values()), joined


def _row_words(table: Record) -> Counter[str]:
    """The words of a table's rows. A RAG row gives only its title, because its other fields depend on the header."""
    return Counter(_words([row["title"] if _is_record(row) else row for row in table["rows"]]))


def _in_fields(before: Record, after: Record, path: str, place: str) -> Iterator[Difference]:
    for field, old in before.items():
        new = after.get(field, old)
        if field in NOT_COMPARED or old == new:
            continue
        if _is_record(old) and _is_record(new):
            yield from _in_fields(old, new, f"{path}.{field}", place)
        elif records_in(old) or records_in(new):
            yield from _in_lists(records_in(old), records_in(new), f"{path}.{field}", place)
        else:
            yield Difference("changed", f"{path}.{field}", place, _name(before), (old, new))


def _pair(before: list[Record], after: list[Record]) -> dict[int, int]:
    """Map the index of each old record to that of its new version. The surest pairs are made first."""
    pairs: dict[int, int] = {}
    old, new = dict(enumerate(before)), dict(enumerate(after))
    keys: tuple[Callable[[Record], Hashable], ...] = (
        lambda record: (_place(record), *_words(record)),
        lambda record: tuple(_row_words(record)) if record.get("rows") else id(record),  # a retitled table
        lambda record: (_place(record), _name(record)),
        lambda record: _place(record) if "blocks" in record else id(record),  # a section has few words but its title
    )
    for key in keys:
        waiting: dict[Hashable, deque[int]] = defaultdict(deque)
        for index, record in new.items():
            waiting[key(record)].append(index)
        for index, record in list(old.items()):
            if same := waiting[key(record)]:
                pairs[index] = same.popleft()
                del old[index], new[pairs[index]]
    return pairs | _pair_similar(old, new)


def _pair_similar(old: dict[int, Record], new: dict[int, Record]) -> dict[int, int]:
    pairs = {}
    unpaired = {index: Counter(_words(record)) for index, record in new.items()}
    for index, record in old.items():
        words = Counter(_words(record))
        shares = {other: _shared(words, unpaired[other]) for other in list(unpaired)[:MAX_CANDIDATES]}
        if shares and max(shares.values()) > MIN_SHARED_WORDS:
            pairs[index] = max(shares, key=shares.__getitem__)
            del unpaired[pairs[index]]
    return pairs


def _shared(first: Counter[str], second: Counter[str]) -> float:
    return (first & second).total() / max(1, min(first.total(), second.total()))


def _words(value: object) -> list[str]:
    if isinstance(value, dict):
        value = [one for field, one in value.items() if field not in NOT_COMPARED]
    if isinstance(value, list):
        return [word for one in value for word in _words(one)]
    return value.split() if isinstance(value, str) else []


def _is_record(value: object) -> bool:
    return isinstance(value, dict) and "where" in value


def records_in(value: Any) -> list[Record]:
    """The records that a field holds: none, one or a list."""
    return [one for one in (value if isinstance(value, list) else [value]) if _is_record(one)]


def _name(record: Record) -> str:
    for field in NAMING_FIELDS:
        if value := record.get(field):
            return _name(value) if isinstance(value, dict) else value
    return " ".join(_words(record))


def _describe(record: Record) -> str:
    """The record's name, with what shows how much it matters: a status, a kind, a message or its number of rows."""
    labels = [record[field] for field in ("kind", "status") if record.get(field)]
    labels += [f"{len(record[field])} {field}" for field in ("rows", "items", "recommendations") if record.get(field)]
    name = f"{record['code']}: {record['message']}" if "code" in record else _name(record)
    return f"[{', '.join(labels)}] {name}" if labels else name


def _main_fields(record: Record) -> tuple[tuple[str, str], ...]:
    values = {field: record[field] for field in MAIN_FIELDS if record.get(field)}
    return tuple((field, _name(value) if isinstance(value, dict) else str(value)) for field, value in values.items())


def _place(record: Record) -> str:
    for where in record["where"]:
        if where.get("lines"):
            return f"line {where['lines'][0]}"
        if where["page"]:
            return f"page {where['page']}"
    return ""
