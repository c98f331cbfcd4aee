"""Find the copies of an archive's files that a sync tool or a person made, and that may quote a removed paper.

A copy keeps the name of its original inside its own: "search-10-1 (conflicted copy).sqlite", "HASH 2.json",
"CHUNK.sync-conflict-20310501-101500-ABCDEFG.parquet". Or it is in a copy of the folder, such as "tables 2".
"""

from __future__ import annotations

import re
from collections.abc import Collection
from pathlib import PurePosixPath
from typing import Final, NamedTuple

from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import CHUNK_NAME
from agendaparse.model_reader.requests import HASH_CHARS

_ABOUT_MANY_PAPERS: Final = re.compile(rf"(?<![a-z]){CHUNK_NAME}.*\.(?:parquet|zst)|\bsearch-\d\d?(?!\d).*\.sqlite")
_ORIGINAL: Final = re.compile(rf"tables/\w+/{CHUNK_NAME}\.parquet|recovery/{CHUNK_NAME}\.json\.zst")
_OWN_FOLDER: Final = re.compile(r"tables/\w+|packs/\w\w|answers|cache|corrections|recovery|staging")
_HASH: Final = re.compile(rf"(?<![-\w])[0-9a-f]{{{HASH_CHARS}}}")


class StrayCopies(NamedTuple):
    """Copies that may quote some papers, as paths in the archive.

    Attributes:
        beside_originals: Those in the archive's own folders. Nothing reads them, so they can be deleted.
        elsewhere: Those in any other folder or format, which may be the user's backup or notes.
    """

    beside_originals: tuple[str, ...]
    elsewhere: tuple[str, ...]


def find_stray_copies(store: Store, own_files: Collection[str]) -> StrayCopies:
    """Find the copies of some papers' own files, and of every part, recovery record and search index.

    Args:
        store: The archive.
        own_files: The paths of the files that are named after the papers, whether or not they still exist.
    """
    hashes = {path.rpartition("/")[2][:HASH_CHARS] for path in own_files}
    formats = {(path.rpartition("/")[0], PurePosixPath(path).suffix) for path in own_files}
    originals = {*own_files, *store.names("cache")}
    beside_originals = []
    elsewhere = []
    for path in store.all_names():
        if path in originals or _ORIGINAL.fullmatch(path):
            continue
        folder, _, name = path.rpartition("/")
        if _ABOUT_MANY_PAPERS.search(name):
            is_copy = True
        elif hashes.intersection(_HASH.findall(name)):
            is_copy = any(suffix in name for own_folder, suffix in formats if own_folder == folder)
        else:
            continue
        if is_copy and _OWN_FOLDER.fullmatch(folder):
            beside_originals.append(path)
        else:
            elsewhere.append(path)
    return StrayCopies(tuple(beside_originals), tuple(elsewhere))
