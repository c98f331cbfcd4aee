"""The applications that agendas list, each once, although a meeting may have several agendas."""

from collections.abc import Container, Mapping, Sequence

from agendaparse.archive.query.rows import Row


def distinct_applications(rows: Sequence[Row], preferred: Mapping[str, str], supplements: Container[str]) -> list[Row]:
    """Leave out the applications of the items that are copies, except those that a supplement adds to an item.

    Args:
        rows: The stored rows of `agenda_applications`.
        preferred: For the id of each copy, that of the record that it repeats.
        supplements: The packs that are supplements.
    """
    kept = [row for row in rows if row["agenda_item"] not in preferred]
    known = set(map(_identity, kept))
    for row in rows:
        if row["agenda_item"] in preferred and row["pack"] in supplements:
            added = row | {"agenda_item": preferred[row["agenda_item"]]}
            if _identity(added) not in known:
                known.add(_identity(added))
                kept.append(added)
    return kept


def _identity(row: Row) -> tuple[str, str | None]:
    return row["agenda_item"], row["reference"] or row["site"]
