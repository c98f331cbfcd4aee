"""Choose the file that a record is from, among those that the caller gave."""

import re
from collections.abc import Callable, Sequence
from functools import cache
from itertools import chain

from agendaparse.document import Box, Page, Run
from agendaparse.errors import UsageError
from agendaparse.inspection.evidence.lines import text_lines
from agendaparse.inspection.evidence.places import CitedPlace, cited_places
from agendaparse.inspection.evidence.sample_records import is_printed, sample_records
from agendaparse.models import AgendaPack, Record
from agendaparse.models.navigation import parsed_file
from agendaparse.pipeline.merge.provenance import unique_names
from agendaparse.readers import is_pdf, papers_in, read
from agendaparse.readers.scan.selection import has_undecodable_text, is_garbled, needs_ocr
from agendaparse.readers.source import Source

MAX_ROUNDING_PT = 0.01  # of the edges of a cited box

_POSITION_IN_LIST = re.compile(r"^file \d+$| \(file \d+\)$")  # which `unique_names` adds


def choose_file(
    given: Sequence[Source], places: Sequence[CitedPlace], pack: AgendaPack | None, password: str | None
) -> Source | None:
    """Return the file that some places are in, or None if it was not given. They all cite the same file."""
    cited = places[0].file
    if cited.sha256:
        attachments = (paper for file in given for paper in papers_in(file))
        return next((file for file in chain(given, attachments) if file.sha256 == cited.sha256), None)
    papers = [paper for file in given for paper in papers_in(file)]
    if pack is not None:
        parsed = parsed_file(pack, cited.name)
        hashes = {file.sha256 for file in parsed.files or (parsed,)}  # several, if the name does not identify one
        papers = [file for file in papers if file.sha256 in hashes]
        if len(hashes) == 1:
            return next(iter(papers), None)
    candidates = _named(papers, cited.name) if cited.name else papers
    return next((file for file in candidates if _could_be_from(file, places, password)), None)


def _named(files: Sequence[Source], name: str) -> list[Source]:
    """The files that may have a name in a merged pack, the likeliest first. One given as bytes may have any."""
    names = unique_names([file.name for file in files])
    exact = [file for file, own in zip(files, names, strict=True) if own == name]
    original = _POSITION_IN_LIST.sub("", name)
    return exact + [file for file in files if not original or not file.name or file.name == original]


def _could_be_from(file: Source, places: Sequence[CitedPlace], password: str | None) -> bool:
    """Whether a file has the cited places and, as far as can be checked, the values of a record there."""
    last_line = max((place.lines[1] for place in places if place.lines), default=None)
    if last_line and last_line > len(text_lines(file)):
        return False
    if not last_line and not is_pdf(file):
        return False
    records = {id(place.record): place.record for place in places if place.record}
    samples = sample_records(records.values(), places[0].file.name)

    @cache
    def read_page(number: int) -> Page:
        return read(file, password=password, ocr=False, pages=range(number, number + 1)).pages[0]

    return not samples or any(_is_in_file(record, file, read_page) for record in samples)


def _is_in_file(record: Record, file: Source, read_page: Callable[[int], Page]) -> bool:
    places = cited_places(record)
    if cited := [place.lines for place in places if place.lines]:
        lines = text_lines(file)
        return is_printed(record, " ".join(line for first, last in cited for line in lines[first - 1 : last]))
    runs: list[Run] = []
    for number, box in ((place.page, place.box) for place in places if place.page and place.box):
        try:
            page = read_page(number)
        except UsageError:  # there is no such page
            return False
        in_box = [run for run in page.runs if box.overlap(run.box)]
        if _may_need_ocr(page, box) or _is_box_around(box, in_box):
            return True
        runs += in_box
    return is_printed(record, " ".join(run.text for run in runs))


def _may_need_ocr(page: Page, box: Box) -> bool:
    is_pictured = any(box.overlap(image.box) for image in page.images)
    return is_pictured or needs_ocr(page, garbled=is_garbled(page) or has_undecodable_text(page), anew=True)


def _is_box_around(box: Box, runs: Sequence[Run]) -> bool:
    """Whether a box fits some text exactly. This identifies the file even if the record's words were corrected."""
    if not runs:
        return False
    edges = zip(box, Box.around(run.box for run in runs), strict=True)
    return all(abs(cited - printed) <= MAX_ROUNDING_PT for cited, printed in edges)
