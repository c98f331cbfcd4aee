"""Find whether a report is on a key decision."""

from collections.abc import Iterator, Sequence

from agendaparse.document import Block, Table
from agendaparse.document.rows import filled_rows
from agendaparse.extractors.reports.sections import LabelledValue, Segmentation
from agendaparse.grammar.phrases import words_of
from agendaparse.grammar.reports.answers import (
    is_non_key,
    is_option,
    parse_yes_no,
    read_key_decision,
    states_key_decision,
)
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.text import fold


def find_key_decision(segments: Segmentation) -> bool | None:
    """The answer after a label; failing that, a line such as "Key Decision No. 7/24"; failing that, the body."""
    entries = sorted(segments.labels, key=_rank)
    answers = (
        *map(_answer_of, entries),
        *(read_key_decision("", line.text) for line in segments.unlabelled),
    )
    answer = next((answer for answer in answers if answer is not None), None)
    if answer is not None:
        return answer
    if _is_only_marked_non_key(segments.head_labels):
        return False
    items = [item for section in segments.sections for item in section.items]
    in_rows = [answer for item in items if isinstance(item, Table) for answer in _key_decision_rows(item)]
    if len(in_rows) == 1:  # several rows are about several decisions
        return in_rows[0]
    stated = {states_key_decision(item.text) for item in items if isinstance(item, Block)} - {None}
    return stated.pop() if len(stated) == 1 else None


def _answer_of(entry: LabelledValue) -> bool | None:
    """The answer in a value, or in one of its paragraphs: "Key" above "Exempt" and "Subject to call-in"."""
    answer = read_key_decision(entry.label, entry.value)
    if answer is not None or entry.kind not in ("key_decision", "status", "classification"):
        return answer
    if is_option(entry.value, boxed=True):
        return None  # a box may be in another paragraph than its words
    answers = {read_key_decision(entry.label, text) for text in entry.texts if is_option(text)}
    return answers.pop() if len(answers) == 1 else None


def _rank(entry: LabelledValue) -> tuple[bool, bool, bool]:
    """The order in which to trust labels. The "No" after "Key decision on the Forward Plan?" may deny only the plan."""
    denies_plan = "plan" in words_of(entry.label) and parse_yes_no(entry.value) is False
    return denies_plan, entry.kind != "key_decision", _may_label_number(entry)


def _may_label_number(entry: LabelledValue) -> bool:
    """Whether "Key Decision No" may be the label of a number, and not an answer."""
    return fold(entry.label_block.text) == "key decision no"


def _is_only_marked_non_key(labels: Sequence[LabelledValue]) -> bool:
    """Whether "Non-Key Decision" is a statement, and not one of two options or a question with its answer."""
    about_key = [entry for entry in labels if "key" in words_of(entry.label)]
    return len(about_key) == 1 and is_non_key(about_key[0].label) and not is_option(about_key[0].value)


def _key_decision_rows(table: Table) -> Iterator[bool]:
    """The answers in rows such as "Key decision | Yes" of a table that is not all labels, such as an audit trail."""
    for row in filled_rows(table.rows):
        if len(row) == 2 and label_field(row[0].text) == "key_decision":
            answer = parse_yes_no(row[1].text)
            if answer is not None:
                yield answer
