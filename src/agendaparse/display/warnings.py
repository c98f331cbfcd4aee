"""Warnings for the reader of a saved page: one line in plain words, which unfolds to their messages."""

import re
from collections.abc import Sequence

from agendaparse.display.view import Content, DisplayPart, Line
from agendaparse.display.wording import counted, file_and_page
from agendaparse.grammar.sentences import sentences
from agendaparse.models import AgendaPack, Diagnostic, ItemPapers
from agendaparse.models.seriousness import warnings_in
from agendaparse.utils.plurals import plural

_OPTION_OR_SETTING = re.compile(r" --[a-z]|`")


def warnings_of_pack(pack: AgendaPack, items: Sequence[ItemPapers]) -> DisplayPart | None:
    """The warnings of a pack. Those that stand at some of its items are only counted."""
    warnings = warnings_in(pack.diagnostics)
    if not warnings:
        if pack.quality and pack.quality.needs_review:  # they were left out, because they may quote exempt text
            return DisplayPart("", [Line("Some of these papers may have been misread.", "flagged")], audience="reader")
        return None
    flagged = [papers for papers in items if papers.warnings]
    placed = {warning for papers in flagged for warning in papers.warnings}
    names = ", ".join(papers.item.number or f"“{papers.item.title}”" for papers in flagged)
    pointer = Line(f"See {plural('item', len(flagged))} {names}.", "faint") if flagged else None
    others = _lines([warning for warning in warnings if warning not in placed])
    return _fold(len(warnings), "these papers", [*others, pointer])


def warnings_of_item(papers: ItemPapers) -> DisplayPart | None:
    """The warnings about the papers of an item."""
    return _fold(len(papers.warnings), "its papers", _lines(papers.warnings)) if papers.warnings else None


def _fold(count: int, subject: str, body: Sequence[Content]) -> DisplayPart:
    """A programmer has no use for it, and has the codes in the pack's heading."""
    title = f"{counted(count, 'warning')} from reading {subject}"
    return DisplayPart(title, body, is_folded=True, is_flagged=True, audience="reader")


def _lines(warnings: Sequence[Diagnostic]) -> list[Line]:
    return [Line(text, "faint") for text in dict.fromkeys(map(_with_place, warnings))]


def _with_place(diagnostic: Diagnostic) -> str:
    place = file_and_page(diagnostic) if diagnostic.where else ""
    finding = _without_advice(diagnostic.message)
    return f"{finding} See {place}." if place else finding


def _without_advice(message: str) -> str:
    """A message without its closing sentence, if that names an option or a setting. A reader cannot parse again."""
    *finding, last = [text for _, text in sentences(message)] or [message]
    return (" ".join(finding) if finding and _OPTION_OR_SETTING.search(last) else message).replace("`", "")
