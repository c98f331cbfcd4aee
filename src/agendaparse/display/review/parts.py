"""A pack that was published in parts, reviewed on one page: the pages of its files are numbered through."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import Any, NamedTuple

from agendaparse.merge import merge_packs
from agendaparse.merge.provenance import file_names, map_evidence
from agendaparse.models import AgendaPack, Where


class Part(NamedTuple):
    """What was read from a file: the pack, its pages, and their pictures by number."""

    pack: AgendaPack
    pages: list[dict[str, Any]]
    drawn: Iterator[tuple[int, str]]


def put_together(parts: Sequence[Part]) -> Part:
    """One part of several; each page is called by its number in its own file."""
    names = file_names([part.pack for part in parts])
    starts = dict(zip(names, accumulate((len(part.pages) for part in parts), initial=0), strict=False))

    def moved(place: Where) -> Where:
        if place.page is None or place.file is None:
            return place
        label = f"{place.label or place.page} of {place.file}"
        return place.model_copy(update={"page": place.page + starts[place.file], "label": label})

    pages = [
        {**page, "number": page["number"] + starts[name], "label": f"{page['label'] or page['number']} of {name}"}
        for name, part in zip(names, parts, strict=True)
        for page in part.pages
        if page["number"] is not None
    ]
    texts = [page for part in parts for page in part.pages if page["number"] is None]
    if texts:  # of sources without pages
        pages.append({**texts[0], "passages": [passage for page in texts for passage in page["passages"]]})
    drawn = (
        (number + starts[name], address)
        for name, part in zip(names, parts, strict=True)
        for number, address in part.drawn
    )
    return Part(map_evidence(merge_packs([part.pack for part in parts]), moved), pages, drawn)
