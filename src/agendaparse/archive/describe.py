"""The archive's tables in words, for the documentation."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import Final

import pyarrow as pa

from agendaparse.archive.definitions.columns import (
    BOX,
    CELLS,
    CLAUSES,
    DAY,
    MOMENT,
    NUMBER,
    SECONDS,
    TEXT,
    TEXTS,
    YES_NO,
    Column,
)
from agendaparse.archive.definitions.content_tables import TABLES

PAGE: Final = """# The archive's tables

Made by `python -m agendaparse.archive.describe > docs/archive-tables.md`; every Parquet file carries the same words in
its schema's metadata. An arrow names the column a column points to.

{tables}"""


def markdown() -> str:
    """Describe all tables in Markdown, for the documentation.

    Returns:
        The columns that most tables have, then a heading, a sentence and a list of its own columns for each table.
    """
    times = Counter(column for table in TABLES.values() for column in table.columns)
    shared = {column for column, tables in times.items() if tables > len(TABLES) / 2}
    others = ", ".join(f"`{table.name}`" for table in TABLES.values() if not shared.issubset(table.columns))
    lines = ["### Columns of every table", "", f"Only {others} list all of their own.", ""]
    lines += _listed(column for column in times if column in shared)
    for table in TABLES.values():
        own = [column for column in table.columns if column not in shared or not shared.issubset(table.columns)]
        lines += [f"### `{table.name}`", "", table.meaning, "", *_listed(own)]
    return "\n".join(lines)


def _listed(columns: Iterable[Column]) -> list[str]:
    lines = ["| column | type | meaning |", "| --- | --- | --- |"]
    for column in columns:
        points = f" → `{column.references}`" if column.references else ""
        lines.append(f"| `{column.name}` | {_type_name(column.type)} | {column.meaning}{points} |")
    return [*lines, ""]


_NAMES = {
    TEXT: "text", NUMBER: "number", pa.int64(): "number", YES_NO: "yes/no", DAY: "date", MOMENT: "moment",
    SECONDS: "number", TEXTS: "texts", BOX: "numbers", CLAUSES: "label, text pairs", CELLS: "column, text pairs",
}  # fmt: skip


def _type_name(kind: pa.DataType) -> str:
    return _NAMES[kind]


if __name__ == "__main__":
    print(PAGE.format(tables=markdown()), end="")
