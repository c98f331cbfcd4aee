"""The places that a record, a search hit or a row of an archive cites."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from agendaparse.document import Box
from agendaparse.errors import UsageError
from agendaparse.models import Record, Where

# The attributes that hold the citations of a record, a hit or row, a person, an indicator and a meeting.
_CITING_ATTRIBUTES = ("where", "citation", "mentions", "points", "documents")


class CitedFile(NamedTuple):
    """What a citation says of its file: its hash in an archive, its name in a merged pack, and otherwise nothing."""

    sha256: str | None = None
    name: str | None = None


class CitedPlace(NamedTuple):
    """A box on a PDF page, or lines of a text file. `record` is what was read there, if that is known."""

    file: CitedFile
    page: int | None
    box: Box | None
    lines: tuple[int, int] | None
    caption: str = ""
    record: Record | None = None


def cited_places(record: Any) -> list[CitedPlace]:
    """The places with a box or lines that a record cites, or that the records in it do."""
    return [place for place in _places(record) if place.lines or (place.page and place.box)]


def _places(record: Any) -> Iterator[CitedPlace]:
    if hasattr(record, "iterrows"):  # a pandas data frame
        for _, row in record.iterrows():
            yield from _places(row)
    elif hasattr(record, "dropna"):  # one of its rows
        yield from _places(_frame_row(record.dropna().to_dict()))
    elif isinstance(record, list | tuple):
        for entry in record:
            yield from _places(entry)
    elif isinstance(record, Mapping):  # a row of an archive's table
        lines = (record["first_line"], record["last_line"]) if record.get("last_line") else None
        file = CitedFile(record.get("pack"))
        yield CitedPlace(file, record.get("page"), _box(record.get("bbox")), lines, record.get("file") or "")
    elif isinstance(record, Where):
        yield CitedPlace(CitedFile(name=record.file), record.page, _box(record.bbox), record.lines)
    elif hasattr(record, "page") and hasattr(record, "bbox"):  # a `Citation`, which needs the `archive` extra
        pack = getattr(record, "pack", None)
        caption = str(record) if pack else ""
        yield CitedPlace(CitedFile(pack), record.page, _box(record.bbox), getattr(record, "lines", None), caption)
    else:
        citations = next((getattr(record, name) for name in _CITING_ATTRIBUTES if hasattr(record, name)), ())
        if citations is not record:
            read_there = record if isinstance(record, Record) else None
            yield from (place._replace(record=read_there) for place in _places(citations))


def _frame_row(row: dict[str, Any]) -> dict[str, Any]:
    """Return the values of a frame's row, if they have its place."""
    if row.keys().isdisjoint({"pack", "bbox"}):
        raise UsageError(
            "This row has no `pack` or `bbox`, because a brief frame leaves them out.",
            remedy="Give the record, or the same row of the frame with brief=False: frame.loc[row.name].",
        )
    return row


def _box(edges: Any) -> Box | None:
    return None if edges is None else Box(*edges)
