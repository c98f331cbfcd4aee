"""The layout stage, with the words of council papers that it needs."""

from __future__ import annotations

from agendaparse.document import Document, DocumentLayout
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.debates.decisions import opening_cue
from agendaparse.grammar.meetings.bodies import find_council_name, is_committee
from agendaparse.grammar.meetings.minutes_words import BODY_ALONE
from agendaparse.grammar.numbers.units import names_unit
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.reports.labels import label_field, read_label
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.headers import is_agenda_header, is_usual_header, may_be_header
from agendaparse.grammar.tables.status import is_status
from agendaparse.grammar.tables.typed import find_typed_tables, mentions_status
from agendaparse.layout import lay_out
from agendaparse.layout.wording import Wording
from agendaparse.pipeline.conversions import split_merged_lines
from agendaparse.pipeline.meeting_pages import with_pasted_page_read, with_printed_page_read


def _is_status(text: str) -> bool:
    return text in ("Yes", "No") or is_status(text)


def _is_section_heading(text: str) -> bool:
    return heading_kind(text.lstrip("0123456789. ")) not in (None, "topic")


def _is_opening_line(text: str) -> bool:
    """Whether a line gives a report's subject or meeting, heads its first section, or lists those present."""
    if text.startswith(("1 ", "1. ", "1.0 ")):
        title = text.partition(" ")[2]
        return _is_section_heading(title) or is_opening_heading(title)
    if not text[:1].isupper():
        return False
    label = read_label(text)
    if label is not None and label.field in ("title", "committee", "author", "purpose"):
        return label.marked or " " in label.label  # "Title" alone may head a column
    return starts_present_list(text)


MEETING_WORDING = Wording(
    split_lines=split_merged_lines,
    find_typed_tables=find_typed_tables,
    mentions_status=mentions_status,
    mentions_issuer=lambda text: is_committee(text) or find_council_name(text) is not None,
    is_issuer=lambda text: is_committee(text) or find_council_name(text) == text,
    is_issuer_before_date=lambda text: BODY_ALONE.fullmatch(text) is not None,
    may_be_header=may_be_header,
    is_usual_header=is_usual_header,
    is_specific_header=is_known_header,
    is_status_header=lambda text: column_role(text) == "status",
    is_list_header=is_agenda_header,
    is_field_name=lambda text: label_field(text) is not None,
    is_section_heading=_is_section_heading,
    is_opening_line=_is_opening_line,
    is_resolution=lambda text: opening_cue(text) is not None,
    is_unit=names_unit,
    is_status=_is_status,
    is_value=lambda text: _is_status(text) and column_role(text) is None,
)


def lay_out_pack(document: Document) -> DocumentLayout:
    """Lay out a document, with the wording of meetings as evidence where positions and styles are not enough."""
    if document.items:
        return lay_out(with_pasted_page_read(document), MEETING_WORDING)
    return with_printed_page_read(lay_out(document, MEETING_WORDING), MEETING_WORDING)
