"""Find and count the labels of a report on a page.

No label is defined here. They are those of `label_words` and the profile, the details of an application, and the
headings of a report's sections.
"""

from collections.abc import Iterable, Set
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications import labels as applications
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.paper_marks import may_recommend
from agendaparse.grammar.reports.headings import COMPOSED, PartKind, heading_kind, heads_case_part, is_opening_heading
from agendaparse.grammar.reports.label_words import RUN_ON_LABELS, Field, Specificity
from agendaparse.grammar.reports.labels import possible_label, quick_label_field, read_label, specificity_of
from agendaparse.grammar.vocabulary import cached

Label = Field | PartKind | Literal["site", "proposal", "application detail", "case part", "introduction"]
"""What a label or heading introduces. Labels that mean the same count once on a page."""

MAX_SHORT_LABEL_CHARS = 4  # "From" or "Date" in a cell of its own

_RUN_ON = regex.compile(rf"(?:{regex.any_of(RUN_ON_LABELS)})\b", regex.IGNORECASE)
_LINES_TO_FILL_IN = ("....", "____", "……")  # after a label of a blank form
_IN_ANY_PAPER: frozenset[Field | None] = frozenset({None, "email", "telephone", "job_title", "other"})  # "Venue:"
_NOT_COUNTED: frozenset[Label | None] = frozenset({None, "case part", "introduction"})
_SUMMARY_WORDS = frozenset(word for kind, required, _, _ in COMPOSED if kind == "summary" for word in required.split())
_APPLICATION_LABELS: dict[applications.Field | None, Label] = {
    "site": "site",
    "proposal": "proposal",
    "applicant": "application detail",
    "agent": "application detail",
    "case_officer": "application detail",
    "other": "application detail",
}


def label_count(texts: Iterable[str], *, besides: Set[Label] = frozenset()) -> int:
    """The number of different report labels that texts start with, not counting those in `besides`."""
    return len(set(map(opening_label, texts)) - _NOT_COUNTED - besides)


def is_labelled(text: str) -> bool:
    """Whether a text starts with a label that `label_count` counts."""
    return opening_label(text) not in _NOT_COUNTED


def opening_label(text: str) -> Label | None:
    """What the label or heading at the start of a text introduces; None if it has none that is typical of reports.

    Of numbered headings only that of recommendations counts, because a strategy has a "1. Purpose" too.
    """
    line = without_number(text)
    label = _opening_label(line) if line[:1].isupper() else None
    return label if line == text or label == "recommendations" else None


def specific_label(text: str) -> Label | None:
    """Like `opening_label`, for a label or heading that only reports have, with or without its number."""
    line = without_number(text)
    label = _opening_label(line) if line[:1].isupper() else None
    return label if label and specificity_of(_printed_label(line)) is Specificity.REPORT else None


def without_number(text: str) -> str:
    """A line without the number of its section or paragraph: "2.1 Purpose" gives "Purpose"."""
    may_be_numbered = text[:1].isdecimal() and any(map(str.isalpha, text))  # a figure in a table is not
    number = parse_label(text) if may_be_numbered else None
    return text[number.end :] if number else text


@cached(maxsize=4096)  # several tests read the top of each page
def _opening_label(line: str) -> Label | None:
    if line.endswith(_LINES_TO_FILL_IN):
        return None
    if _RUN_ON.match(line) and (run_on := read_label(line)) and run_on.field not in _IN_ANY_PAPER:
        return run_on.field
    printed = _printed_label(line)
    if not printed:
        return None
    field = quick_label_field(printed)
    label = _heading_label(printed) if field in _IN_ANY_PAPER else field
    needed = Specificity.LISTING if printed == line else Specificity.COLUMN
    return label if label and specificity_of(printed) >= needed else None


def _printed_label(line: str) -> str:
    return line if len(line) <= MAX_SHORT_LABEL_CHARS and line.isalpha() else possible_label(line)


def _heading_label(label: str) -> Label | None:
    """What the heading of a section, or the label of an application's detail, introduces."""
    if may_recommend(label) and heading_kind(label) == "recommendations":
        return "recommendations"
    if not _SUMMARY_WORDS.isdisjoint(label.lower().split()) and heading_kind(label) == "summary":
        return "summary"
    if detail := _APPLICATION_LABELS.get(applications.field_of(label)):
        return detail
    if is_opening_heading(label):
        return "case part" if heads_case_part(label) else "introduction"
    return None
