"""Find the reports on applications by the form that they share.

Each authority has its own form, and many have no line that would show a start by itself. But all the reports of one
meeting print their number in the same way, below the same kinds of line.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice, pairwise
from typing import NamedTuple

from agendaparse.document import Block, DocumentLayout, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.applications.labels import DECIDED_CASE, field_of, heads_planning_section, split_labelled
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import is_address, split_subject, starts_proposal
from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.grammar.text import lower_case_words
from agendaparse.runtime.deadline import checkpoint
from agendaparse.split.assignment import Listing
from agendaparse.split.candidates import Lines
from agendaparse.split.starts import Start, is_marked
from agendaparse.utils.grouping import group_by

MIN_FORMS = 2
MAX_LINES_ABOVE = 8  # of a form, above its number
MAX_LINES_BELOW = 16
MAX_BLOCKS = 40  # of a form, with those in the cells of its tables


class _NumberedLine(NamedTuple):
    at: int
    number: str


def find_forms(items: Sequence[Item]) -> list[range]:
    """The lines of the form at the top of each report; none unless there are several."""
    if sum(map(_is_section, items)) < MIN_FORMS:
        return []
    by_style = group_by(_numbered_lines(items), lambda line: _style(items[line.at]))
    return max((_forms_at(items, lines) for lines in by_style.values()), key=len, default=[])


def with_form_starts(layout: DocumentLayout, starts: Sequence[Start], agenda: Listing) -> Sequence[Start]:
    """Move each start inside a form to its top. If the agenda lists the applications, every form starts a paper.

    Otherwise they are one schedule, which `cases` divides.
    """
    if is_marked(layout, starts):
        return starts
    lines = Lines(layout.pages, has_breaks=layout.paged)
    forms = find_forms(lines.items)
    if not forms:
        return starts
    are_listed = _lists_applications(agenda)
    by_line = {lines.line_at(start.place): start for start in starts}
    for form in (_from_top_of_page(lines, form) for form in forms):
        inside = [by_line.pop(at) for at in form[1:] if at in by_line]
        if form.start in by_line:
            continue
        paper_start = max((at for at in by_line if at < form.start), default=0)
        is_in_front_sheet = paper_start == 0 and bool(agenda.entries)
        is_below_letterhead = not is_in_front_sheet and _is_letterhead(lines, paper_start, form.start)
        if (inside or are_listed or is_in_front_sheet) and not is_below_letterhead:
            page, index = lines.places[form.start]
            start = next(iter(inside), Start(page.number, "form"))
            by_line[form.start] = replace(start, page=page.number, index=index, kind="report")
    return [by_line[at] for at in sorted(by_line)]


def _lists_applications(agenda: Listing) -> bool:
    return sum(bool(find_references(title) or is_address(title)) for _, title in agenda.entries) >= MIN_FORMS


def _is_letterhead(lines: Lines, first: int, end: int) -> bool:
    """Whether some lines have no text and no application of their own, as the plan of the last site would."""
    return not (lines.has_text(first, end) or any(map(_number_in, lines.items[first:end])))


def _from_top_of_page(lines: Lines, form: range) -> range:
    """Extend a form over a letterhead that starts its page, since a stamp or a page range may start a paper there."""
    top = form.start - lines.places[form.start][1]
    is_letterhead = top > 0 and lines.starts_page(top) and not any(map(_is_text, lines.items[top : form.start]))
    return range(top, form.stop) if is_letterhead else form


def _numbered_lines(items: Sequence[Item]) -> Iterator[_NumberedLine]:
    """The lines with an application's number, except for the earlier cases under a heading such as "Site History"."""
    is_history = False
    for at, item in enumerate(items):
        checkpoint()
        if number := _number_in(item):
            if not is_history:
                yield _NumberedLine(at, number)
        elif isinstance(item, Block) and (item.kind == "heading" or _is_section(item) or _is_advice(item.text)):
            is_history = "history" in item.text.lower()


def _forms_at(items: Sequence[Item], lines: Sequence[_NumberedLine]) -> list[range]:
    """The forms around some numbered lines that are in one style."""
    firsts = [lines[0].at, *(line.at for above, line in pairwise(lines) if line.number != above.number)]
    heads = [at for at, end in pairwise([*firsts, len(items)]) if _is_report(items[at:end])]
    if len(heads) < MIN_FORMS:
        return []
    above = _shared_lines_above(items, heads)
    forms = [range(_above_linked(items, at) - above, _form_end(items, at)) for at in heads]
    return [form for form in forms if _describes_case(items[form.start : form.stop])]


def _above_linked(items: Sequence[Item], at: int) -> int:
    """The first of the labelled numbers of linked applications, given the last."""
    while at > 0 and _kind_of_line(items[at - 1]) == _kind_of_line(items[at]) == "reference":
        at -= 1
    return at


def _shared_lines_above(items: Sequence[Item], heads: Sequence[int]) -> int:
    """How many lines above the number are alike in every form. The ends of reports are not: the first follows none."""
    tops = [_above_linked(items, at) for at in heads]
    for count in range(min(tops[0], MAX_LINES_ABOVE)):
        lines = [items[at - count - 1] for at in tops]
        if len(set(map(_style, lines))) > 1 or any(map(_is_text, lines)):
            return count
    return min(tops[0], MAX_LINES_ABOVE)


def _form_end(items: Sequence[Item], at: int) -> int:
    """Where the text starts, or another application: "31/0412/FUL - Location Plan" may be just above the next form."""
    number = _number_in(items[at])
    end = min(at + MAX_LINES_BELOW, len(items))
    for below, item in enumerate(items[at + 1 : end], at + 1):
        is_another = _number_in(item) not in (None, number) and _kind_of_line(item) != "proposal"
        if is_another or _is_text(item):
            return below
    return end


def _is_report(items: Sequence[Item]) -> bool:
    """Whether a section such as "Planning History" and advice follow. An index has none, and minutes a decision."""
    texts = [block.text for block in blocks_in(items)]
    if not (any(map(_is_section, items)) and any("recommend" in text.lower() for text in texts)):
        return False
    return not any(Mark.DECISION in marks_in(text) for text in texts)


def _is_advice(text: str) -> bool:
    return text.lower().startswith("recommendation")


def _describes_case(form: Sequence[Item]) -> bool:
    """Whether some lines have two of a site, a proposal and another detail, and are not on an appeal."""
    blocks = list(islice(blocks_in(form), MAX_BLOCKS))
    if any(DECIDED_CASE.match(block.text) for block in blocks):
        return False
    fields = {field for block in blocks for field, _ in split_labelled(block.text)}
    fields.update(field_of(block.lead) for block in blocks)
    subjects = [split_subject(block.full_text) for block in blocks]
    has_site = "site" in fields or any(is_address(subject.site or "") for subject in subjects)
    has_proposal = "proposal" in fields or any(subject.proposal for subject in subjects)
    has_other = bool(fields - {None, "site", "proposal", "reference"})
    return sum((has_site, has_proposal, has_other)) > 1


def _number_in(item: Item) -> str | None:
    """The first application number in a table, or in a line that is no sentence."""
    if _is_text(item):
        return None
    cells = [block.full_text for block in islice(blocks_in([item]), MAX_BLOCKS)]
    texts = (" ".join(cells), *cells[1:])  # the label in the cell before may confirm a number, or be "Report No"
    return next((number.text for text in texts for number in find_references(text) if number.certain), None)


def _is_section(item: Item) -> bool:
    return isinstance(item, Block) and heads_planning_section(item.text)


def _is_text(item: Item) -> bool:
    """Whether a line is a heading or a sentence of a report's body. A proposal or a labelled value may have a stop."""
    if isinstance(item, Table):
        return False
    is_sentence = item.text.endswith(".") and not (":" in item.text or item.lead or starts_proposal(item.text))
    return is_sentence or _is_section(item)


def _style(item: Item) -> object:
    """What is the same in one line of every copy of a form."""
    if isinstance(item, Table):
        return "table", _kind_of_line(item)
    return item.label is not None and not item.label.isdecimal(), _kind_of_line(item)


def _kind_of_line(item: Item) -> str:
    """The field that a line or table starts with, or else its first word."""
    text = next((block.lead or block.full_text for block in blocks_in([item]) if block.text), "-")
    if field := split_labelled(text)[0][0]:
        return field
    if find_references(text):
        return "number"
    if starts_proposal(text) or is_address(text):
        return "subject"
    return next(iter(lower_case_words(text)), "")
