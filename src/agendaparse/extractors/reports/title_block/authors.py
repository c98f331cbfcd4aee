"""Find who a report is by."""

from __future__ import annotations

from collections.abc import Iterator

from agendaparse.extractors.reports.sections import LabelledValue, Segmentation
from agendaparse.extractors.reports.title_block.identity import Identity, listed_first
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.names.parse import is_job_title, starts_with_person
from agendaparse.grammar.names.posts import is_name, is_name_with_post
from agendaparse.grammar.reports.answers import ticked_option
from agendaparse.grammar.reports.contact_labels import TRAILING_LABEL
from agendaparse.grammar.reports.contact_names import name_with_role
from agendaparse.grammar.reports.contacts import find_details
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.reports.meeting_lines import EDGE_PUNCTUATION, EMPTY_VALUES, parse_author_line
from agendaparse.grammar.reports.title_lines import line_kind, names_portfolio_holder, split_subject
from agendaparse.grammar.text import fold


def author_candidates(segments: Segmentation, identity: Identity) -> Iterator[str]:
    """The candidates for the author, best first: labelled values, then lines that are a person or a post."""
    labels = listed_first(segments.head_labels)
    for entry in (entry for kind in ("author", "report_author") for entry in labels if entry.kind == kind):
        value = ticked_option(entry.value) or _with_authors_separated(entry)
        if fold(value).strip(EDGE_PUNCTUATION) not in EMPTY_VALUES:
            full_text = _before_contact_details(parse_author_line(value).author)
            author, subject = split_subject(full_text)
            yield author if subject == identity.title else full_text
    lines = [line.text for line in segments.unlabelled if not any(line is used for used in identity.lines)]
    if not labels:
        yield from filter(starts_with_person, lines)
    yield from (text for text in lines if line_kind(text) == "post" and not names_portfolio_holder(text))
    yield from filter(_is_post_alone, _responsible_officers(segments))  # an officer with a name is a contact


def _responsible_officers(segments: Segmentation) -> Iterator[str]:
    """The values of "Report author" at the end of a report, and of labels such as "Lead officer"."""
    for section in segments.sections:
        if section.kind == "contacts" and section.blocks and _names_responsible_officer(section.title or ""):
            yield section.blocks[0].text
    for entry in segments.head_labels:
        if entry.kind == "contact" and _names_responsible_officer(entry.label):
            yield entry.value


def _names_responsible_officer(label: str) -> bool:
    words = fold(label)
    return label_field(label) == "report_author" or (words.endswith("officer") and "contact" not in words)


def _is_post_alone(text: str) -> bool:
    return is_job_title(text) and name_with_role(text)[0] is None


def _with_authors_separated(entry: LabelledValue) -> str:
    """The value of a label, with a semicolon before each printed line that starts another author."""
    lines = list(_printed_lines(entry))
    authors: list[str] = []
    rest = entry.value
    for index, line in enumerate(lines[1:], 1):
        author, found, after = rest.partition(f" {line}")
        if found and _starts_author(author, _before_contact_details(line), " ".join(lines[index + 1 : index + 2])):
            authors.append(_before_contact_details(author).rstrip(";"))
            rest = line + after
    return "; ".join([*authors, rest])


def _printed_lines(entry: LabelledValue) -> Iterator[str]:
    for block, text in zip(entry.blocks, entry.texts, strict=True):
        yield from [line.text for line in block.lines] if len(block.lines) > 1 else [text]


def _starts_author(above: str, line: str, below: str) -> bool:
    """Whether a line names another person or post than the text above it, and is not the rest of a job title."""
    if ends_mid_phrase(above) or above.endswith(":"):
        return False
    if starts_with_person(line) or is_name_with_post(line):
        return True
    if is_name(line.rstrip(",")):
        return is_name(above) or _is_post_alone(below)
    return line_kind(line) == "post" and line_kind(above) == "post"


def _before_contact_details(text: str) -> str:
    """An author without the telephone number or e-mail address that follows, unless that is in brackets."""
    start = min((detail.start for detail in find_details(text)), default=0)
    author = TRAILING_LABEL.sub("", text[:start]).rstrip(" ,;-–")
    return author if author and not author.endswith((":", "(")) else text
