"""Find the lines of a report that name its contact officers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.addressed import NONE
from agendaparse.grammar.contacts import find_emails, find_telephones
from agendaparse.grammar.label_words import BACK_FIELDS
from agendaparse.grammar.labels import label_field, read_label
from agendaparse.grammar.named_posts import is_name, named
from agendaparse.grammar.text import fold
from agendaparse.roles.report.pieces import is_entire, rows_of
from agendaparse.roles.report.sections import Entry, Section, Segments
from agendaparse.roles.report.structure import TextLine

_LINE_KINDS = {
    "contact": "name",
    "report_author": "name",
    "author": "name",
    "job_title": "role",
    "telephone": "telephone",
    "email": "email",
}
_CONTACT_FIELDS = (*BACK_FIELDS, "author", "title")  # "Title" is the job title in a contact form
_CLOSING_PARAGRAPHS = 4
_SEPARATOR = regex.compile(r"\s*(?:;|\n|\s/\s)\s*")


def contact_lines(segments: Segments) -> list[list[TextLine]]:
    """The lines that name contact officers: one group for the title block, and one for each column of a section."""
    groups = [list(_labelled_lines(segments.labels))]
    for section in segments.sections:
        if section.kind == "contacts":
            groups.extend(_section_columns(section))
    return [group for group in groups if group]


def closing_lines(sections: Sequence[Section]) -> list[TextLine]:
    """The last paragraphs of a report, such as "This report was written by Jo Reed, who ..."."""
    pieces = [piece for section in sections[-_CLOSING_PARAGRAPHS:] for piece in section.pieces]
    return [TextLine(piece.text, piece.sources) for piece in pieces[-_CLOSING_PARAGRAPHS:]]


def _labelled_lines(labels: Sequence[Entry]) -> Iterator[TextLine]:
    """The values of the labels that name a contact, and of the job title, telephone and e-mail labels after them."""
    in_contact = False
    for entry in labels:
        kind = _LINE_KINDS.get(entry.kind)
        if kind == "name":
            in_contact = _names_contact(entry)
        if kind is None or not in_contact:
            continue
        for piece, text in zip(entry.pieces, entry.texts, strict=True):
            for part in _value_parts(piece, text):
                yield TextLine(part, sources_of([piece]), kind)
                kind = None


def _names_contact(entry: Entry) -> bool:
    """Whether a label names someone to ask. "Report of" does only if it gives a telephone number or an address."""
    value = entry.value
    if fold(value).strip(" .") in NONE | {"all"}:
        return False
    if entry.kind == "contact" or find_emails(value) or find_telephones(value):
        return True
    return entry.kind == "report_author" and named(_SEPARATOR.split(value)[0])[0] is not None


def _value_parts(piece: Block, text: str) -> Iterator[str]:
    """Split a value at line ends, at semicolons and between two names."""
    for line in [line.text for line in piece.lines] if text == piece.whole and piece.lines else [text]:
        names = line.split(" and ")
        yield from names if all(map(is_name, names)) else _SEPARATOR.split(line)


def _section_columns(section: Section) -> Iterator[list[TextLine]]:
    """The lines under a heading: in reading order if each row is one person, otherwise column by column."""
    rows = [values for row in rows_of(section.pieces) if (values := _without_label(row))]
    pieces = [piece for row in rows for piece in row]
    places = sorted({piece.seat.place for piece in pieces})
    columns = [[piece for piece in pieces if piece.seat.place == place] for place in places]
    for column in [pieces] if all(map(_is_one_person, rows)) else columns:
        yield [TextLine(line, piece.sources) for piece in column for line in _printed_lines(piece)]


def _printed_lines(piece: Block) -> list[str]:
    lines = [line.text for line in piece.lines] if is_entire(piece) and piece.lines else piece.whole.split("\n")
    return [lines[0].removeprefix(piece.label or "").strip(), *lines[1:]]


def _without_label(row: Sequence[Block]) -> Sequence[Block]:
    """The values in a row of contact details; none if its label is about other people, such as those consulted."""
    if len(row) < 2:
        label = read_label(row[0].text)
        return () if label and label.marked and label.value and label.field not in _CONTACT_FIELDS else row
    if not (row[0].text.endswith(":") or label_field(row[0].text)):
        return row
    return row[1:] if label_field(row[0].text) in _CONTACT_FIELDS else ()


def _is_one_person(row: Sequence[Block]) -> bool:
    """Whether a row holds at most one name, one telephone number and one address."""
    emails = sum(len(find_emails(piece.text)) for piece in row)
    numbers = sum(len(find_telephones(piece.text)) for piece in row)
    return emails < 2 and numbers < 2 and sum(is_name(piece.text) for piece in row) < 2
