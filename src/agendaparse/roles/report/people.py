"""Find the lines of a report that name its contact officers."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.document import Block, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.posts import is_name, named
from agendaparse.grammar.reports.contact_labels import names_other_people
from agendaparse.grammar.reports.contacts import find_emails, find_telephones
from agendaparse.grammar.reports.label_words import BACK_FIELDS
from agendaparse.grammar.reports.labels import label_field, read_label
from agendaparse.grammar.reports.meeting_lines import NONE
from agendaparse.grammar.text import fold
from agendaparse.roles.report.lists import full_rows
from agendaparse.roles.report.pieces import is_entire, piece_of, rows_of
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
_JOB_LABEL = regex.compile(r"(?<!\S)(?:(?:Job|Post) [Tt]itle|Post|Position|Designation|Title) ?: ?")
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
    in_contact = about_others = False
    for entry in labels:
        kind = _LINE_KINDS.get(entry.kind)
        if names_other_people(entry.label):
            in_contact, about_others = False, True
        elif kind == "name" and not (about_others and fold(entry.label) == "name"):
            in_contact, about_others = _names_contact(entry), False
        if kind is None or not in_contact:
            continue
        for piece, text in zip(entry.pieces, entry.texts, strict=True):
            for part in _value_parts(piece, text):
                for line in _split_fields(part, piece):
                    yield TextLine(line.text.removeprefix("Name:"), line.sources, kind)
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
    lines = [line.text for line in piece.lines] if text == piece.full_text and piece.lines else [text]
    if len(lines) > 1 and named(lines[0])[0] is None and named(f"{lines[0]} {lines[1]}")[0] is not None:
        lines[:2] = [f"{lines[0]} {lines[1]}"]  # the line ends inside the name
    for line in lines:
        names = line.split(" and ")
        yield from names if all(map(is_name, names)) else _SEPARATOR.split(line)


def _section_columns(section: Section) -> Iterator[list[TextLine]]:
    """The lines under a heading: in reading order if each row is one person, otherwise column by column."""
    rows = [values for row in _contact_rows(section) if (values := _without_label(row))]
    pieces = [piece for row in rows for piece in row]
    places = sorted({piece.position.row_index for piece in pieces})
    columns = [[piece for piece in pieces if piece.position.row_index == place] for place in places]
    for column in [pieces] if all(map(_is_one_person, rows)) else columns:
        yield [part for piece in column for line in _printed_lines(piece) for part in _split_fields(line, piece)]


def _contact_rows(section: Section) -> Iterator[list[Block]]:
    """The rows of a section, without those about other people: advisers, consultees and whoever approved it."""
    about_others = False
    for row in (*rows_of(section.pieces), *_table_rows(section)):
        text = row[0].text
        label = read_label(text)
        if names_other_people(text):
            about_others = True
        elif label is not None and label.field in ("contact", "report_author") and fold(label.label) != "name":
            about_others = False
        if not about_others and not (len(row) > 1 and all(label_field(piece.text) for piece in row)):
            yield row


def _table_rows(section: Section) -> Iterator[list[Block]]:
    """The rows under a header such as "Name | Designation | Contact details"."""
    for table in (item for item in section.items if isinstance(item, Table)):
        header, *rows = full_rows(table) or [[]]
        if header and fold(header[0].text) == "name":
            yield from ([piece_of(block) for cell in row for block in cell.blocks if block.text] for row in rows)


def _split_fields(line: str, piece: Block) -> Iterator[TextLine]:
    """Split "Name: Ann Ash Post: Engineer" before the label of the job title."""
    match = _JOB_LABEL.search(line)
    if match is None:
        yield TextLine(line, piece.sources)
    else:
        yield from [TextLine(line[: match.start()], piece.sources)] if match.start() else []
        yield TextLine(line[match.end() :], piece.sources)


def _printed_lines(piece: Block) -> list[str]:
    lines = [line.text for line in piece.lines] if is_entire(piece) and piece.lines else piece.full_text.split("\n")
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
