"""What each line of a list of applications holds, and which details the list prints above its references."""

from collections.abc import Iterable, Sequence
from itertools import dropwhile, islice, pairwise, takewhile
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.applications.headings import (
    HEADS_LIST,
    is_prose,
    leads_line,
    read_subject,
    split_remark,
    without_references,
)
from agendaparse.extractors.applications.lines import FieldLine
from agendaparse.grammar.applications.applicants import names_party
from agendaparse.grammar.applications.comments import read_comment
from agendaparse.grammar.applications.labels import PARTY_FIELDS, Field
from agendaparse.grammar.applications.references import ApplicationNumber, find_references
from agendaparse.grammar.applications.subjects import is_address, starts_proposal

SUBJECT = frozenset({"site", "proposal"})
MAIN_DETAILS = SUBJECT | {"applicant"}
LABELLED_DETAILS = SUBJECT | {*PARTY_FIELDS, "case_officer", "other"}
MAX_DETAIL_LINES = 8  # on one side of a reference


class ClassifiedLine(NamedTuple):
    """A line, with the kinds of thing that it holds.

    Attributes:
        line: The line.
        references: The numbers that it introduces.
        details: The fields that it has by its label or its shape, such as "site".
        has_remark: Whether it has a comment, a decision or other narrative.
        is_title: Whether it is the title of the minute.
    """

    line: FieldLine
    references: list[ApplicationNumber]
    details: frozenset[str]
    has_remark: bool
    is_title: bool = False


class ListOrder(NamedTuple):
    """The order that the entries of a list repeat.

    Attributes:
        leading: By the index of each reference, the lines above it that belong to it.
        unclear: The details that may belong to the reference above them or to the one below.
        ends_with_reference: Whether the last reference has no site or proposal beside or below it.
    """

    leading: dict[int, list[ClassifiedLine]]
    unclear: frozenset[str] = frozenset()
    ends_with_reference: bool = False


def classify(line: FieldLine, references: list[ApplicationNumber], *, is_title: bool = False) -> ClassifiedLine:
    """Find which kinds of detail a line has, apart from the references that it introduces."""
    if line.field in LABELLED_DETAILS:
        return ClassifiedLine(line, references, frozenset({str(line.field)}), has_remark=False, is_title=is_title)
    details: frozenset[str] = frozenset()
    remark = ""
    if references or (line.field in (None, "reference") and not HEADS_LIST.search(line.text)):
        heading, remark = split_remark(without_references(line.text, references))
        if references or not is_prose(heading):
            is_named = bool(references) and line.field is None and leads_line(references[0], line)
            subject = read_subject(heading, named=is_named)
            details = frozenset(name for name, value in subject._asdict().items() if value)
    return ClassifiedLine(line, references, details, bool(remark) or not (details or references or is_title), is_title)


def find_order(lines: Sequence[FieldLine], references: Sequence[list[ApplicationNumber]]) -> ListOrder:
    """Compare the two ends of a list: a detail leads if it is above the first reference and not below the last.

    If it is at both ends and nothing separates the entries, one value is spare, and it is unclear which.
    """
    numbered = [index for index, found in enumerate(references) if found]
    if not numbered:
        return ListOrder({})
    first, last = numbered[0], numbered[-1]
    above = [] if _starts_numbered_paragraph(lines, first) else _phrases(reversed(lines[:first]))
    below = _kinds(_phrases(lines[last + 1 :]))
    trailing = below | classify(lines[last], references[last]).details
    ends_with_reference = not trailing & SUBJECT
    certain = _kinds(part for part in above if _is_certain(part))
    introduction = lines[: first - len(above)][-1:]
    if not certain or any(find_references(line.text) for line in introduction):  # the details may be that number's
        return ListOrder({}, ends_with_reference=ends_with_reference)
    gaps = {end: lines[start + 1 : end] for start, end in pairwise([-1, *numbered])}
    runs = {index: _phrases(reversed(gap)) for index, gap in gaps.items()}
    is_unbroken = len(numbered) > 1 and all(len(runs[index]) == len(gaps[index]) for index in numbered[1:])
    unclear = certain & below & MAIN_DETAILS if is_unbroken else frozenset()
    kinds = SUBJECT | _kinds(above) if ends_with_reference else _kinds(above)
    kinds -= trailing | classify(lines[first], references[first]).details
    leading = {index: _leading(run, kinds) for index, run in runs.items()}
    if (
        "site" in kinds
        and not leading[last]
        and any(_has_spare_address(gaps[end], leading[end]) for end in numbered[1:])
    ):
        return ListOrder({}, frozenset({"site"}), ends_with_reference)  # the last number may be out of its place
    return ListOrder(leading, unclear, ends_with_reference)


def _has_spare_address(gap: Sequence[FieldLine], leading: Sequence[ClassifiedLine]) -> bool:
    """Whether an address is directly below a reference, and is not among the lines that lead the next."""
    return len(gap) > len(leading) and is_address(gap[0].text) and classify(gap[0], []).details == {"site"}


def _starts_numbered_paragraph(lines: Sequence[FieldLine], index: int) -> bool:
    """Whether a line has a number of its own, so that what is above it is other business."""
    block = lines[index].source
    is_first_line = index == 0 or lines[index - 1].source is not block
    return is_first_line and isinstance(block, Block) and (block.label or "").endswith((".", ")"))


def _phrases(lines: Iterable[FieldLine]) -> list[ClassifiedLine]:
    """The lines up to the first sentence, comment or heading of a list."""
    return [classify(line, []) for line in takewhile(_is_phrase, islice(lines, MAX_DETAIL_LINES))]


def _is_phrase(line: FieldLine) -> bool:
    if line.field is not None:
        return line.field in LABELLED_DETAILS
    text = line.text
    return not (HEADS_LIST.search(text) or split_remark(text)[1] or is_prose(text))


def _is_certain(part: ClassifiedLine) -> bool:
    """Whether a line is a detail, and not the name of an area or an authority above the list."""
    return part.line.field is not None or is_address(part.line.text) or starts_proposal(part.line.text)


def _kinds(parts: Iterable[ClassifiedLine]) -> frozenset[str]:
    return frozenset(name for part in parts for name in part.details)


def _leading(upwards: Sequence[ClassifiedLine], kinds: frozenset[str]) -> list[ClassifiedLine]:
    """The lines above a reference that give some kinds of detail. One in unusual words gives the kind that is left."""
    missing = set(kinds & SUBJECT - _kinds(upwards))
    taken: list[ClassifiedLine] = []
    for part in upwards:
        if not part.details and len(missing) == 1 and not (read_comment(part.line.text) or names_party(part.line.text)):
            name: Field = "site" if missing.pop() == "site" else "proposal"
            taken.append(classify(part.line._replace(field=name), []))
        elif not part.details or part.details <= (kinds | {"other"}) - (_kinds(taken) & MAIN_DETAILS):
            taken.append(part)
        else:
            break
    return list(dropwhile(lambda part: not part.details & kinds, reversed(taken)))
