"""Find the name of the body that meets by its position, so that it needs no known word such as "Committee"."""

from collections.abc import Iterator
from itertools import dropwhile, pairwise

from agendaparse.document import Block
from agendaparse.extractors.meeting.council import NamedBody, is_link
from agendaparse.extractors.meeting.lines import FrontMatter, join_line_texts
from agendaparse.extractors.meeting.statements import statements_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import attendance_label
from agendaparse.grammar.meetings.bodies import find_council_name, is_committee, is_title_case
from agendaparse.grammar.meetings.letterheads import MOTTO, PLACE_FORM, SUBJECT_WORD
from agendaparse.grammar.meetings.names import (
    BODY_LABEL,
    body_before_held,
    has_only_meeting_words,
    is_local_council,
    main_part,
    may_be_name,
    names_function,
    starts_with_time_or_place,
    without_document_suffix,
)
from agendaparse.grammar.meetings.venues import is_place, names_building
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.person import has_name_words, is_job_title
from agendaparse.grammar.names.titles import CHAIR
from agendaparse.grammar.reports.labels import is_protective_marking, label_field
from agendaparse.grammar.reports.title_lines import line_kind

MAX_NAME_LINES = 3

_LETTERHEAD = regex.compile(  # "Chairman Ann Ash", "Local Government Act 1972", "Subject to approval"
    rf"(?ix) {CHAIR} \s | local \s government \s .* act \b | version \b | subject \s to \b"
)


def names_in_position(front: FrontMatter, council: NamedBody | None) -> Iterator[NamedBody]:
    """The texts that are printed where the name belongs, the most certain first."""
    yield from _after_labels(front)
    for statement in statements_of(front):
        if statement.before_items and (name := body_before_held(statement.text)):
            yield NamedBody(name, "printed", statement.lines)
    if heading := _heading_above_date(front, council):
        yield heading


def _after_labels(front: FrontMatter) -> Iterator[NamedBody]:
    """The value in "Committee: Appeals". Without the colon, or after "Title:", it needs a word such as "Planning"."""
    for line in front.before_items:
        label = BODY_LABEL.match(line.text)
        if label is None:
            continue
        is_certain = ":" in label.group() and not label.group().lower().startswith("title")
        for text, value in front.values_of(line, label.end()):
            is_beside = value is line or line.is_left_of(value) or line.position.shares_row(value.position)
            is_name = is_certain and is_beside and _may_be_heading(text) and not front.lists_member(value)
            if names_function(text) or (is_name and "," not in text and not is_place(text)):
                yield NamedBody(text, "printed", [value])


def _heading_above_date(front: FrontMatter, council: NamedBody | None) -> NamedBody | None:
    """The only heading between the council and the date: "Ambry Council" / "Appeals" / "4 June 2031"."""
    top = council.lines[-1] if council and council.lines else None
    lines = _lines_above_date(lines_under_council(front, council))
    if not lines or len(lines) > MAX_NAME_LINES or is_link(lines[0]) or front.lists_member(lines[0]):
        return None
    if not all(_continues_name(above, line) for above, line in pairwise(lines)):
        return None
    if top is None and not is_committee(main_part(lines[0].text)):  # it may be the publisher
        return None
    if top is not None and top.emphasised and not lines[0].emphasised:  # a motto or an address in the letterhead
        return None
    name = without_document_suffix(join_line_texts(lines))
    if not _may_be_heading(name) or _is_address(name, lines[0]) or _is_letterhead(name, council):
        return None
    return NamedBody(name, "printed", lines)


def lines_under_council(front: FrontMatter, council: NamedBody | None) -> list[Block]:
    """The lines of the heading after the council's name; all of them if that is not one of its lines."""
    if council is None or not council.lines:
        return front.before_items
    return list(dropwhile(lambda line: line is not council.lines[-1], front.before_items))[1:]


def _is_letterhead(text: str, council: NamedBody | None) -> bool:
    """Whether a line is a motto, a marking, a year or a department. A town's "Leisure Services" is a committee."""
    if is_committee(main_part(text)):
        return False
    if MOTTO.match(text) or _LETTERHEAD.match(text) or is_protective_marking(text):
        return True
    kind = line_kind(text)
    is_local = council is not None and is_local_council(council.name)
    if kind == "department":
        return not is_local
    may_be_place = is_local or bool(PLACE_FORM.fullmatch(text))  # a district has bodies of all names: "Best Value"
    return kind in ("council", "release", "status", "year") or (may_be_place and _is_proper_name(text))


def _is_proper_name(text: str) -> bool:
    """Whether a line may be a place or a person, because no word in it is a subject: "Ambryshire", "Ann Ash"."""
    if text.lower().endswith("shire"):
        return True
    return has_name_words(text.split(), is_expected=True) and not (SUBJECT_WORD.search(text) or names_function(text))


def _lines_above_date(lines: list[Block]) -> list[Block]:
    """The lines before the details of the meeting, apart from "Agenda" and the like; none if no details follow."""
    for index, line in enumerate(lines):
        if starts_with_time_or_place(line.text):
            return [above for above in lines[:index] if not has_only_meeting_words(above.text)]
    return []


def _continues_name(above: Block, line: Block) -> bool:
    return line.sources[0] is above.sources[0] and line.emphasised and not is_place(line.text)


def _may_be_heading(text: str) -> bool:
    """Whether a text is set like a name, and is not that of a council, a person or a post, or a label."""
    if not may_be_name(text) or not is_title_case(main_part(text)) or find_council_name(text):
        return False
    return not (starts_with_person(text) or is_job_title(text) or attendance_label(text) or label_field(text))


def _is_address(text: str, line: Block) -> bool:
    """Whether a text is "Town Hall, Ambry". A heading such as "Castle Hill Together" only has the words of one."""
    if not is_place(text):
        return False
    return "," in text or text[0].isdecimal() or not line.emphasised or names_building(text)
