"""JSON Lines: one pack or one text chunk per line."""

from collections.abc import Iterable, Iterator
from pathlib import Path

from agendaparse.archive.export.rowsets import Rowset
from agendaparse.exporters.output_files.writing import writing_output
from agendaparse.models.chunk import MAX_CHARS


def write_jsonl(rowset: Rowset, target: Path) -> list[Path]:
    """Write each pack as `agendaparse parse` prints it, and return the file."""
    return _write(pack_lines(rowset), target)


def write_chunks(rowset: Rowset, target: Path, max_chars: int = MAX_CHARS) -> list[Path]:
    """Write each chunk as an object with `text` and `metadata`, and return the file."""
    return _write(chunk_lines(rowset, max_chars), target)


def pack_lines(rowset: Rowset) -> Iterator[str]:
    """Yield a line of JSON for each pack."""
    return (f"{pack.to_json()}\n" for pack in rowset.packs())


def chunk_lines(rowset: Rowset, max_chars: int = MAX_CHARS) -> Iterator[str]:
    """Yield a line of JSON for each chunk."""
    return (f"{chunk.to_json()}\n" for chunk in rowset.chunks(max_chars))


def _write(lines: Iterable[str], target: Path) -> list[Path]:
    with writing_output(target) as temporary, temporary.open("w", encoding="utf-8", newline="\n") as file:
        file.writelines(lines)
    return [target]
