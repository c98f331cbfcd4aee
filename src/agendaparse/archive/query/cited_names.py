"""Tell files apart that have the same name, as each month's "Minutes.pdf" does."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import stored_columns

MAX_FOLDERS: Final = 3  # before a name; a longer path is harder to read than a hash
HASH_CHARS: Final = 8

CitedNames = Mapping[tuple[str, str], str]
"""What a citation calls a file, by its `pack` and `source`. A file that its name alone identifies is left out."""

_CACHE_KEY: Final = ("cited names",)


def stored_files(catalogue: Catalogue) -> pa.Table:
    """Return the columns of `files` that name the file of a row."""
    return stored_columns(catalogue, "files", "pack", "source", "name", "status", "council")


def cited_names(catalogue: Catalogue) -> CitedNames:
    """Return the names of the files that share theirs with a different paper."""
    cache = catalogue.lookup_tables
    if _CACHE_KEY not in cache:
        files = stored_files(catalogue)
        counts = files["name"].value_counts()
        shared = counts.field("values").filter(pc.greater(counts.field("counts"), 1))
        cache[_CACHE_KEY] = distinct_names(files.filter(pc.is_in(files["name"], shared)).to_pylist())
    names: CitedNames = cache[_CACHE_KEY]
    return names


def distinct_names(files: Sequence[Row]) -> CitedNames:
    """Add to each shared name the fewest folders that tell its paper from the others, or else the start of its hash."""
    names = {}
    for name, namesakes in grouped((row for row in files if row["pack"] and row["name"]), "name").items():
        if len({row["pack"] for row in namesakes}) == 1:
            continue
        packs_in: dict[str, set[str]] = defaultdict(set)
        located = [(row, _enclosing_folders(row["source"])) for row in namesakes]
        for row, folders in located:
            for folder in folders:
                packs_in[folder].add(row["pack"])
        for row, folders in located:
            own = next((folder for folder in folders if len(packs_in[folder]) == 1), None)
            names[row["pack"], row["source"]] = f"{own}/{name}" if own else f"{name} ({row['pack'][:HASH_CHARS]})"
    return names


def _enclosing_folders(source: str | None) -> list[str]:
    """Return "May", "2030/May" and so on for "papers/2030/May/Minutes.pdf". A zip file counts as a folder."""
    nested = reversed((source or "").replace("\\", "/").split("::"))  # "zip://May/Minutes.pdf::papers/2030.zip"
    path = "/".join([location.rpartition("://")[2] for location in nested])
    return _tails(path.rpartition("/")[0])


@lru_cache(maxsize=4096)  # the papers of a meeting share their folder
def _tails(path: str) -> list[str]:
    folders = [folder for folder in path.split("/") if folder]
    return ["/".join(folders[-count:]) for count in range(1, min(len(folders), MAX_FOLDERS) + 1)]
