"""Combine the files of a pack that was published in parts, numbering their pages consecutively."""

from collections.abc import Mapping, Sequence
from itertools import accumulate
from typing import Any, NamedTuple

from agendaparse.models import AgendaPack, Where
from agendaparse.pipeline.merge.packs import merge_packs
from agendaparse.pipeline.merge.provenance import file_names, map_evidence


class ReviewData(NamedTuple):
    """The review data of one file: its result, its pages, and their images by page number.

    `traced` is the result that knows the numbers of its blocks, if the one to show was given by the caller.
    `in_own_file` has each renumbered place of combined files as it was.
    """

    pack: AgendaPack
    pages: list[dict[str, Any]]
    images: Sequence[tuple[int, str]] = ()
    traced: AgendaPack | None = None
    in_own_file: Mapping[Where, Where] = {}


def combine_files(parts: Sequence[ReviewData]) -> ReviewData:
    """Combine several files. Each page is labelled with its number in its own file."""
    names = file_names([part.pack for part in parts])
    starts = dict(zip(names, accumulate((len(part.pages) for part in parts), initial=0), strict=False))
    in_own_file: dict[Where, Where] = {}

    def renumbered(place: Where) -> Where:
        if place.page is None or place.file is None:
            return place
        label = f"{place.label or place.page} of {place.file}"
        shown = place.model_copy(update={"page": place.page + starts[place.file], "label": label})
        in_own_file[shown] = place
        return shown

    pages = []
    for name, part in zip(names, parts, strict=True):
        for page in part.pages:
            named = page | {"file": name}
            if page["number"] is not None:
                named["number"] = page["number"] + starts[name]
                named["label"] = f"{page['label'] or page['number']} of {name}"
            pages.append(named)
    images = [
        (number + starts[name], url) for name, part in zip(names, parts, strict=True) for number, url in part.images
    ]
    pack = map_evidence(merge_packs([part.pack for part in parts]), renumbered)
    return ReviewData(pack, pages, images, in_own_file=in_own_file)
