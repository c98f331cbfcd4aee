"""The words with which "Copy quote" cites each place of the review page."""

from collections.abc import Iterator
from typing import Any

from agendaparse.inspection.review.parts import ReviewData
from agendaparse.models import Where
from agendaparse.models.citation import Citation
from agendaparse.pipeline.merge.provenance import map_evidence


def citations_of(content: ReviewData) -> dict[str, str]:
    """Cite each place that a record has, or that an added record can get, by its key."""
    citations = {}

    def note(place: Where) -> Where:
        own = content.in_own_file.get(place, place)
        citation = Citation("", own.file or content.pack.source.name, own.page, own.label, lines=own.lines)
        citations[_key(place)] = str(citation)
        return place

    note(Where())
    for page in content.pages:
        for place in _places_on(page):
            note(place)
    map_evidence(content.pack, note)
    return citations


def _places_on(page: dict[str, Any]) -> Iterator[Where]:
    """The places that a click on a page can give. Only a block without a box has lines."""
    yield Where(page=page["number"], label=page["label"])
    if not page["width"]:
        for _box, _text, _state, _number, lines, _look in page["blocks"]:
            yield Where(page=page["number"], label=page["label"], lines=lines)


def _key(place: Where) -> str:
    """The same as `citationOf` makes in `quote.js`."""
    first, last = place.lines or (None, None)
    return "|".join(str(part or "") for part in (place.file, place.page, place.label, first, last))
