"""Find the copies of an archive's files that a sync tool or a person made, and that may quote a removed paper.

A copy keeps the name of its original inside its own: "search-10-1 (conflicted copy).sqlite", "HASH 2.json",
"CHUNK.sync-conflict-20310501-101500-ABCDEFG.parquet". Or it is in a copy of the folder, such as "tables 2".
"""

import re
from collections.abc import Collection
from typing import Final, NamedTuple

from agendaparse.archive.storage.folder import INDEX_NAME
from agendaparse.archive.storage.manifest import CHUNK_NAME, Catalogue, chunk_of
from agendaparse.batch.traces import ANSWER_PATH, MARKER_PATH, RESULT_PATH
from agendaparse.model_reader.requests import HASH_CHARS
from agendaparse.tabular.definitions.schema import TABLES

_ABOUT_MANY_PAPERS: Final = re.compile(rf"(?<![a-z]){CHUNK_NAME}.*\.(?:parquet|zst)|\bsearch-\d\d?(?!\d).*\.sqlite")
_HASH: Final = re.compile(rf"(?<![-\w])[0-9a-f]{{{HASH_CHARS}}}")
_OF_CHUNK: Final = re.compile(rf"tables/(?P<table>\w+)/{CHUNK_NAME}\.parquet|recovery/{CHUNK_NAME}\.json\.zst")
_OTHER_OWN_PATH: Final = re.compile(rf"(?:corrections|staging)/[0-9a-f]+\.json|cache/{INDEX_NAME}")
_PLACEHOLDER: Final = re.compile(r"\.(?P<name>.+)\.icloud")  # of a file that is only in the cloud
_MARK_OF_COPY: Final = re.compile(
    r"""(?x)
      ^Copy\ of\x20
    | \ ? [(\[] (?: \d+ | [^()\[\]]* (?i:conflict|copy) [^()\[\]]* ) [)\]]  # " (2)", " (Ann's conflicted copy)"
    | (?: \ (?:-\ )? [Cc]opy (?:\ \d+)? | \ \d+ ) (?=\.|$)                  # " - Copy", " copy 2", " 2"
    | [._] (?:sync-)? (?i:conflict) [-\w]*                                  # ".sync-conflict-20310501-101500-ABCDEFG"
    | _ [A-Z][-\w]* _Conflict                                               # "_LAPTOP_May-01-101500-2031_Conflict"
    | - (?! [A-Z][a-z]+ (?:\.|$) ) [A-Z][^.]*                               # a computer: "-LAPTOP", but not "-Notes"
    """
)


class StrayCopies(NamedTuple):
    """Copies that may quote some papers, as paths in the archive.

    Attributes:
        beside_originals: Those in the archive's own folders. Nothing reads them, so they can be deleted.
        elsewhere: Those in any other folder, or not named as a sync tool would, which may be a backup or notes.
    """

    beside_originals: tuple[str, ...]
    elsewhere: tuple[str, ...]


def find_stray_copies(catalogue: Catalogue, own_files: Collection[str], chunks: Collection[str]) -> StrayCopies:
    """Find the copies of some papers' own files, and of every part, recovery record and search index.

    Args:
        catalogue: The archive.
        own_files: The paths of the files that are named after the papers, whether or not they still exist.
        chunks: The chunks that have the papers.
    """
    hashes = {path.rpartition("/")[2][:HASH_CHARS] for path in own_files}
    originals = {*own_files, *catalogue.store.names("cache")}
    tables = {*TABLES, *catalogue.table_names}
    staying = catalogue.chunks.keys() - set(chunks)
    beside_originals = []
    elsewhere = []
    for path in catalogue.store.all_names():
        folder, _, name = path.rpartition("/")
        if path in originals or _is_of_chunk(path, tables):
            continue
        if not (_ABOUT_MANY_PAPERS.search(name) or hashes.intersection(_HASH.findall(name))):
            continue
        if placeholder := _PLACEHOLDER.fullmatch(name):
            name = placeholder["name"]
            if _is_of_chunk(f"{folder}/{name}", tables) and chunk_of(name) in staying:
                continue  # deleting it would delete the only copy of a file that the archive needs
        original = f"{folder}/{_MARK_OF_COPY.sub('', name)}"
        if _is_of_chunk(original, tables) or _has_own_name(original):
            beside_originals.append(path)
        else:
            elsewhere.append(path)
    return StrayCopies(tuple(beside_originals), tuple(elsewhere))


def _is_of_chunk(path: str, tables: Collection[str]) -> bool:
    """Whether a path is that of a part or a recovery record. "tables/votes_backup" is the folder of no table."""
    match = _OF_CHUNK.fullmatch(path)
    return match is not None and (match["table"] is None or match["table"] in tables)


def _has_own_name(path: str) -> bool:
    return any(pattern.fullmatch(path) for pattern in (RESULT_PATH, ANSWER_PATH, MARKER_PATH, _OTHER_OWN_PATH))
