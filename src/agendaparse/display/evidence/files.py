"""Choose the file that a record is from, among those that the caller gave."""

from __future__ import annotations

import re
from collections.abc import Sequence

from agendaparse.display.evidence.lines import text_lines
from agendaparse.display.evidence.places import CitedPlace
from agendaparse.errors import UsageError
from agendaparse.grammar.text import folded_words
from agendaparse.merge.provenance import unique_names
from agendaparse.readers import Source, is_pdf, papers_in, read
from agendaparse.readers.scan.selection import is_garbled, needs_ocr

MIN_QUOTED_SHARE = 0.5  # of a value's characters, in whole words; a correction may have changed the others

_POSITION_IN_LIST = re.compile(r"^file \d+$| \(file \d+\)$")  # which `unique_names` adds


def choose_file(given: Sequence[Source], places: Sequence[CitedPlace], password: str | None) -> Source | None:
    """Return the file that some places are in, or None if it was not given. They all cite the same file."""
    cited = places[0].file
    if cited.sha256:
        return next((file for file in given if file.sha256 == cited.sha256), None)
    papers = [paper for file in given for paper in papers_in(file)]
    candidates = _named(papers, cited.name) if cited.name else papers
    return next((file for file in candidates if _could_be_from(file, places, password)), None)


def _named(files: Sequence[Source], name: str) -> list[Source]:
    """The files that may have a name in a merged pack, the likeliest first. One given as bytes may have any."""
    names = unique_names([file.name for file in files])
    exact = [file for file, own in zip(files, names, strict=True) if own == name]
    original = _POSITION_IN_LIST.sub("", name)
    return exact + [file for file in files if not original or not file.name or file.name == original]


def _could_be_from(file: Source, places: Sequence[CitedPlace], password: str | None) -> bool:
    """Whether a file has the cited places and, as far as can be checked, the words of a record there."""
    quotes = {place.quote for place in places if place.quote}
    if cited := [place.lines for place in places if place.lines]:
        lines = text_lines(file)
        if any(last > len(lines) for _, last in cited):
            return False
        printed: str | None = " ".join(line for first, last in cited for line in lines[first - 1 : last])
    elif is_pdf(file):
        printed = _text_in_boxes(file, places, password) if quotes else None
    else:
        return False
    return printed is None or not quotes or any(_is_printed(quote, printed) for quote in quotes)


def _text_in_boxes(file: Source, places: Sequence[CitedPlace], password: str | None) -> str | None:
    """The text in the cited boxes of a PDF, or None if OCR may have read something else there."""
    texts = []
    for number in dict.fromkeys(place.page for place in places if place.page):
        try:
            document = read(file, password=password, ocr=False, pages=range(number, number + 1))
        except UsageError:  # there is no such page
            return ""
        page = document.pages[0]
        boxes = [place.box for place in places if place.page == number and place.box]
        is_pictured = any(box.overlap(image.box) for box in boxes for image in page.images)
        if is_pictured or needs_ocr(page, garbled=is_garbled(page), anew=True):
            return None
        texts += [run.text for run in page.runs if any(box.overlap(run.box) for box in boxes)]
    return " ".join(texts)


def _is_printed(quote: str, printed: str) -> bool:
    """Whether most of a value is in a text. Spaces are ignored, because a word may be printed in parts."""
    letters = "".join(folded_words(printed))
    words = folded_words(quote)
    return sum(len(word) for word in words if word in letters) >= MIN_QUOTED_SHARE * sum(map(len, words))
