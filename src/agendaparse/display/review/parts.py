"""Combine the files of a pack that was published in parts, numbering their pages consecutively."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import Any, NamedTuple

from agendaparse.merge import merge_packs
from agendaparse.merge.provenance import file_names, map_evidence
from agendaparse.models import AgendaPack, Where


class ReviewData(NamedTuple):
    """The review data of one file: its result, its pages, and their images by page number."""

    pack: AgendaPack
    pages: list[dict[str, Any]]
    images: Iterator[tuple[int, str]]


def combine_files(parts: Sequence[ReviewData]) -> ReviewData:
    """Combine several files. Each page is labelled with its number in its own file."""
    names = file_names([part.pack for part in parts])
    starts = dict(zip(names, accumulate((len(part.pages) for part in parts), initial=0), strict=False))

    def renumbered(place: Where) -> Where:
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
    if texts:  # from formats without pages
        pages.append({**texts[0], "blocks": [block for page in texts for block in page["blocks"]]})
    images = (
        (number + starts[name], url) for name, part in zip(names, parts, strict=True) for number, url in part.images
    )
    return ReviewData(map_evidence(merge_packs([part.pack for part in parts]), renumbered), pages, images)
