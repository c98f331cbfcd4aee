"""Explain an empty answer that is due to a name which the archive does not have."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import PureWindowsPath
from typing import TYPE_CHECKING, Final

from rapidfuzz import fuzz

from agendaparse.utils.advice import warn_caller

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import TableReader

MAX_LISTED: Final = 10


def warn_of_unknown_body(tables: Sequence[TableReader], council: str | None, committee: str | None = None) -> bool:
    """Warn, and return True, if no table has a council, or a committee of it, with these words in its name."""
    of_council = [table.with_words("council", council) for table in tables]
    if council and not any(map(len, of_council)):
        warn_caller(f"No council in the archive matches {council!r}. {list_names(tables, 'council', council)}")
    elif committee and not any(len(table.with_words("committee", committee)) for table in of_council):
        scope = f"of {council!r}" if council else "in the archive"
        warn_caller(f"No committee {scope} matches {committee!r}. {list_names(of_council, 'committee', committee)}")
    else:
        return False
    return True


def list_names(tables: Iterable[TableReader], column: str, typed: str) -> str:
    """A sentence with the names in a column, the nearest to the typed one first."""
    found = {name for table in tables for name in table.to_arrow(column)[column].unique().to_pylist() if name}
    if not found:
        return f"No paper has a known {column}, so leave out this filter."
    names = sorted(found, key=lambda name: (-fuzz.partial_ratio(typed.lower(), name.lower()), name))
    rest = f" and {len(names) - MAX_LISTED:,} more" if len(names) > MAX_LISTED else ""
    return f"It has {', '.join(map(repr, names[:MAX_LISTED]))}{rest}."


def how_to_name_pack(files: TableReader, typed: str) -> str:
    """The remedy for a file name, or anything else, that was given in place of the hash of a pack."""
    remedy = "Give its SHA-256 hash, which is in the column `pack` of every table."
    name = PureWindowsPath(typed).name  # this splits at either kind of slash
    hashes = sorted({row["pack"] for row in files.where(name=name).rows("pack") if row["pack"]})
    return f"{remedy} For {name}, that is {' or '.join(hashes[:MAX_LISTED])}." if hashes else remedy
