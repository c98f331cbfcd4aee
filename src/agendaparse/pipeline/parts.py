"""Parsing only some parts of a pack: checking the request, and reading no more pages than it needs.

The parts depend on each other through merging, corrections and `quality`. So everything on the pages that are read is
parsed, and the parts are selected at the end.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, NamedTuple, get_args

from agendaparse.diagnostics.entry import DiagnosticPart
from agendaparse.document import DocumentLayout
from agendaparse.errors import UsageError
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_supplement_heading
from agendaparse.models import Diagnostic, Where
from agendaparse.models.minute_links import relinked
from agendaparse.models.pack import AgendaPack, PartName
from agendaparse.split.papers import front_paper
from agendaparse.split.sources import initial_starts
from agendaparse.utils.plurals import plural

if TYPE_CHECKING:
    from agendaparse.readers.pdf.skimming import SkimmedPage

ALL_PARTS: tuple[PartName, ...] = get_args(PartName)
FRONT_PARTS: frozenset[PartName] = frozenset({"agenda", "membership", "meeting"})
FIRST_PAGES = 8  # most front sheets end well before this
GROWTH = 4  # factor by which more pages are read while the front sheet has not ended
PAGES_BEYOND = 2  # pages after the front sheet that must be read too, to distinguish stamps from running heads
MAX_SHORT_PAGES = 50  # the `extract_` functions read such a pack whole, for the checks that need its papers

_MAY_BE_IN_SCAN: dict[DiagnosticPart, str] = {"agenda": "a supplementary agenda", "membership": "a list of members"}


class LongPdf(NamedTuple):
    """The ways to read a part of a long PDF.

    Attributes:
        lay_out_pages: Reads and lays out some pages.
        skim: Returns the raw text of some pages, or None if any is damaged.
        lay_out_without_ocr: Reads and lays out all pages, but no scans. None if the caller chose for or against OCR.
    """

    lay_out_pages: Callable[[range], DocumentLayout]
    skim: Callable[[range], list[SkimmedPage] | None]
    lay_out_without_ocr: Callable[[], DocumentLayout] | None


def checked_parts(parts: Iterable[str] | None) -> tuple[PartName, ...] | None:
    """Return the requested parts in the order of the pack's fields, or None for a full parse.

    Raises:
        UsageError: No part is named, or one does not exist.
    """
    if parts is None:
        return None
    names = {parts} if isinstance(parts, str) else set(parts)
    unknown = sorted(map(repr, names.difference(ALL_PARTS)))
    if unknown or not names:
        problem = f"There is no part {', '.join(unknown)}." if unknown else "No part was named."
        raise UsageError(problem, remedy=f"Give any of: {', '.join(ALL_PARTS)}.")
    return tuple(part for part in ALL_PARTS if part in names)


def only_parts(pack: AgendaPack, parts: tuple[PartName, ...] | None) -> AgendaPack:
    """Empty the parts that were not requested, and drop the records of their corrections."""
    if parts is None:
        return pack
    emptied: dict[str, object] = {
        name: AgendaPack.model_fields[name].default for name in ALL_PARTS if name not in parts
    }
    if "minutes" not in parts:
        emptied["diagnostics"] = tuple(relinked(pack.diagnostics, {}))
    corrections = tuple(correction for correction in pack.corrections if correction.path.startswith(parts))
    return pack.model_copy(update={**emptied, "corrections": corrections, "parts": parts})


def parse_front(
    lay_out_pages: Callable[[range], DocumentLayout],
    parse_layout: Callable[[DocumentLayout, tuple[PartName, ...] | None], AgendaPack],
    parts: tuple[PartName, ...] | None,
    *,
    merged: bool,
) -> AgendaPack | None:
    """Parse the first pages of a PDF, or return None if the requested parts need all of them.

    Args:
        lay_out_pages: Reads and lays out some pages.
        parse_layout: Parses a layout, for some parts or for all.
        parts: The requested parts.
        merged: Whether the file will be merged with others, which compares their meetings and agendas.
    """
    if parts is None or not FRONT_PARTS.issuperset(parts):
        return None
    layout = _lay_out_front(lay_out_pages)
    if layout.source.reprint or len(layout.source.pages) >= layout.source.page_count:
        return parse_layout(layout, None)
    pack = parse_layout(layout, (*parts, "meeting", "agenda") if merged else parts)
    return None if _needs_later_pages(pack) else pack.model_copy(update={"quality": None})  # unread pages may be wrong


def parse_first_pages(
    pdf: LongPdf, parse_layout: Callable[[DocumentLayout], AgendaPack], part: PartName
) -> AgendaPack | None:
    """Parse the first pages of a long PDF for an `extract_` function, or return None if they do not settle its part.

    Unlike `parse_front`, this fills every part, because the sections show what each warning concerns.
    """
    for count in (FIRST_PAGES, FIRST_PAGES * GROWTH):
        layout = pdf.lay_out_pages(range(1, count + 1))
        front = front_paper(layout, initial_starts(layout))
        if front is None or layout.source.reprint:
            return None
        if front.last_page + PAGES_BEYOND <= count:
            layout.source.is_excerpt = True
            pack = parse_layout(layout)
            if pack.meeting and pack.meeting.supplement:  # the main agenda may follow
                return None
            if part == "membership" and pack.membership:
                return pack
            if not pack.agenda:
                return None
            if part == "membership":
                return _with_later_members(pack, count, pdf, parse_layout)
            return _unless_supplemented(pack, front.last_page, pdf)
    return None


def _unless_supplemented(pack: AgendaPack, front_pages: int, pdf: LongPdf) -> AgendaPack | None:
    """The pack, or None if another agenda of the meeting may be bound behind the listed papers, and so add items."""
    day = pack.meeting.date if pack.meeting else None

    def is_agenda_of_meeting(text: str) -> bool:
        has_heading = any(is_supplement_heading(line) or is_agenda_heading(line) for line in text.splitlines())
        return has_heading and any(found.date == day for found in find_dates(" ".join(text.split())))

    total = pack.source.page_count or 0
    last_listed = max((item.pages.last for item in pack.agenda if item.pages), default=0)
    passed = last_listed if front_pages < last_listed <= total else front_pages
    later = pdf.skim(range(passed + 1, total + 1))
    if later is None or any(is_agenda_of_meeting(page.text) for page in later):
        return None
    return _with_unread_scans(pack, later, "agenda")


def _with_later_members(
    pack: AgendaPack, pages_read: int, pdf: LongPdf, parse_layout: Callable[[DocumentLayout], AgendaPack]
) -> AgendaPack | None:
    """Add the members that a later paper, such as a forward plan, lists. Few do, so OCR is not worth its time."""
    if pdf.lay_out_without_ocr is None:
        return None
    typed = parse_layout(pdf.lay_out_without_ocr())
    if typed.membership:
        about_members = tuple(diagnostic for diagnostic in typed.diagnostics if diagnostic.part == "membership")
        return typed.model_copy(update={"diagnostics": about_members})
    later = pdf.skim(range(pages_read + 1, (pack.source.page_count or 0) + 1))
    return None if later is None else _with_unread_scans(pack, later, "membership")


def _with_unread_scans(pack: AgendaPack, skimmed: Iterable[SkimmedPage], part: DiagnosticPart) -> AgendaPack:
    """Warn if some of the pages that were searched for a part have no text to search."""
    scans = [page.number for page in skimmed if page.may_be_scan]
    if not scans:
        return pack
    message = (
        f"OCR was not run on {len(scans):,} later {plural('page', len(scans))} without text, so "
        f"{_MAY_BE_IN_SCAN[part]} there would be missed. `parse` reads every page."
    )
    where = (Where(page=scans[0]),)
    warning = Diagnostic(code="pages-skipped", severity="warning", message=message, part=part, where=where)
    return pack.model_copy(update={"diagnostics": (*pack.diagnostics, warning)})


def _lay_out_front(lay_out_pages: Callable[[range], DocumentLayout]) -> DocumentLayout:
    """Lay out more and more of the first pages, until they hold the whole front sheet or are the whole document."""
    count = FIRST_PAGES
    while True:
        layout = lay_out_pages(range(1, count + 1))
        if layout.source.page_count <= count:
            return layout
        if layout.source.reprint:  # its pages are inferred from the whole text
            return lay_out_pages(range(1, layout.source.page_count + 1))
        front = front_paper(layout, initial_starts(layout))
        if front is not None and front.last_page + PAGES_BEYOND <= count:
            return layout
        count *= GROWTH


def _needs_later_pages(pack: AgendaPack) -> bool:
    """Whether a part parsed from the first pages may differ in a full parse.

    Later papers supply the council's name and the membership if the front sheet does not print them.
    """
    parts = pack.parts or ()
    named = pack.meeting and pack.meeting.council and all(d.code != "council-from-text" for d in pack.diagnostics)
    return ("meeting" in parts and not named) or ("membership" in parts and not pack.membership)
