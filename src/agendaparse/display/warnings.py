"""Warnings for the reader of a saved page: one line in plain words, which unfolds to their messages."""

from collections.abc import Sequence

from agendaparse.display.view import Content, DisplayPart, Line
from agendaparse.display.wording import counted, file_and_page
from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.models.seriousness import warnings_in


def warnings_of_pack(pack: AgendaPack) -> DisplayPart | None:
    """All the warnings of a pack. A programmer has them in its heading, with their codes."""
    if part := warnings_part(pack.diagnostics, "these papers"):
        return part
    if pack.quality and pack.quality.needs_review:  # its diagnostics were left out, because they may quote exempt text
        return DisplayPart("", [Line("Some of these papers may have been misread.", "flagged")], audience="reader")
    return None


def warnings_part(diagnostics: Sequence[Diagnostic], subject: str) -> DisplayPart | None:
    """The warnings among some diagnostics about a subject, such as "these papers"; None if there are none."""
    texts = dict.fromkeys(map(_with_place, warnings_in(diagnostics)))
    if not texts:
        return None
    body: list[Content] = [Line(text, "faint") for text in texts]
    title = f"{counted(len(texts), 'warning')} from reading {subject}"
    return DisplayPart(title, body, is_folded=True, is_flagged=True, audience="reader")


def _with_place(diagnostic: Diagnostic) -> str:
    place = file_and_page(diagnostic) if diagnostic.where else ""
    return f"{diagnostic.message} See {place}." if place else diagnostic.message
