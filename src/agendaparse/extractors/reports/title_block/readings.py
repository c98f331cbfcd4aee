"""Propose several readings of a title block, score each as a whole, and keep the best."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from agendaparse.document import Block
from agendaparse.extractors.reports.flow_blocks import Flow
from agendaparse.extractors.reports.sections import LabelledValue
from agendaparse.extractors.reports.segmenter import segment
from agendaparse.extractors.reports.title_block.extent import find_extent
from agendaparse.extractors.reports.title_block.fragments import fragments_of
from agendaparse.extractors.reports.title_block.identity import read_identity, site_of
from agendaparse.extractors.reports.title_block.positions import join_wrapped_labels, pair_by_position
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.field_types import FieldChooser, is_plausible_ward, names_member
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.reports.answers import read_key_decision
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.reports.title_lines import line_kind, read_decision_maker
from agendaparse.utils.readings import Choice, Reading, choose

LAYOUT = "layout"
"""The name of the reading that follows the tables and paragraphs found by layout."""

_MAIN_FIELDS = ("title", "committee", "date")
_UNSCORED_FIELDS = ("other", "also_considered_by")
_MAIN_FIELD = 2.0  # for each of title, committee and date
_OTHER_FIELD = 1.0  # for each other field whose value fits its label
_MISFIT = 1.0  # for a value that does not fit its label
_UNEXPLAINED = 0.5  # for a line that no field holds, a label without a value, and a second title or date
_UNKNOWN_LABEL = 0.25
_REQUIRED_LEAD = 0.2  # over the layout's reading, which has the evidence of borders and tags
_LABEL_LIKE_VALUES = ("key_decision", "status", "purpose", "classification", "other")  # "Key", "For Decision"
_NEEDS_LABEL = ("subject", "post", "author", "person", "department", "meeting")  # kinds of line
_CONTEXT_ITEMS = 2  # of the body, which show whether the last heading is a title


@dataclass(frozen=True)
class ReportHead:
    """The head of a report as one reading has it.

    Attributes:
        flow: Its blocks, with their labels and values marked.
        flawless: Whether it has the main fields and explains every line, so that no other reading is needed.
        values: Its title, committee and date, which identify readings that agree.
    """

    flow: Flow
    flawless: bool
    values: tuple[object, ...]


def choose_reading(flow: Flow, listed_title: str | None) -> tuple[Flow, Choice[ReportHead]]:
    """Replace the head of a report with its best reading.

    Args:
        flow: The report, with the labels and values that its tables and rows suggest.
        listed_title: Its title in the bookmarks or on the agenda.
    """
    _, end = find_extent(flow)
    context = flow[end : end + _CONTEXT_ITEMS]
    layout = _score(LAYOUT, flow[:end], context, listed_title)
    by_position = () if layout.value.flawless else _by_position(flow[:end])
    readings = [layout, *(_score(name, head, context, listed_title) for name, head in by_position)]
    choice = choose(readings, lead=_REQUIRED_LEAD, key=lambda head: head.values)
    return [*choice.best.value.flow, *flow[end:]], choice


def _by_position(head: Flow) -> Iterator[tuple[str, Flow]]:
    """The readings that ignore tables and paragraphs, one for each style of label."""
    fragments = join_wrapped_labels(fragments_of(head))
    if fragments:
        for style, blocks in pair_by_position(fragments):
            yield f"labels by {style}", list(blocks)


def _score(name: str, head: Flow, context: Flow, listed_title: str | None) -> Reading[ReportHead]:
    """Score a reading by the fields it finds and the text it cannot explain."""
    segments = segment([*head, *context])
    identity = read_identity(segments, listed_title, FieldChooser())
    main = (identity.title or site_of(segments.head_labels), identity.committee, identity.date)
    in_head = {id(item) for item in head}
    entries = [entry for entry in segments.labels if id(entry.label_block) in in_head]
    misfits = [entry for entry in entries if not _fits(entry)]
    fields = {entry.kind for entry in entries if entry not in misfits}.difference(_MAIN_FIELDS, _UNSCORED_FIELDS)
    penalty = (
        _UNEXPLAINED
        * (_count_unexplained(head, entries, (*identity.lines, segments.release)) + _count_repeated(entries))
        + _UNKNOWN_LABEL * sum(map(_has_unknown_label, entries))
        + sum(_MISFIT if entry.value else _UNEXPLAINED for entry in misfits)
        + _MISFIT * sum(map(_starts_with_council, identity.lines))
        + (_MISFIT if ends_mid_phrase(identity.title or "") else 0.0)
    )
    score = _MAIN_FIELD * sum(map(bool, main)) + _OTHER_FIELD * len(fields) - penalty
    return Reading(name, ReportHead(head, flawless=all(main) and not penalty, values=main), score)


def _count_unexplained(head: Flow, entries: Sequence[LabelledValue], used_lines: Iterable[Block | None]) -> int:
    """The number of items that need a label but are neither a label, a value nor one of the lines that were used."""
    explained = {id(block) for entry in entries for block in (entry.label_block, *entry.blocks)}
    explained.update(map(id, used_lines))
    return sum(id(item) not in explained and not _needs_no_label(item) for item in head)


def _count_repeated(entries: Sequence[LabelledValue]) -> int:
    """The number of main fields that have more than one label."""
    return sum(sum(entry.kind == kind for entry in entries) > 1 for kind in _MAIN_FIELDS)


def _has_unknown_label(entry: LabelledValue) -> bool:
    """Whether a label is unfamiliar, and its main word does not make it that of the title, committee or date."""
    label = entry.label_block.field_label
    return label is not None and not label.known and label.field not in _MAIN_FIELDS


def _starts_with_council(block: Block) -> bool:
    """Whether layout joined the council's name to the line under it."""
    return len(block.lines) > 1 and line_kind(block.lines[0].text) == "council"


def _needs_no_label(item: object) -> bool:
    """Whether a line is complete as it is, such as the council's name or "Committee Report"."""
    if not isinstance(item, Block):
        return False
    return not item.full_text or (line_kind(item.text) not in _NEEDS_LABEL and "@" not in item.text)


def _fits(entry: LabelledValue) -> bool:
    """Whether a value is of the type that its label calls for."""
    value = entry.value
    is_cut_off = len(value) > len("N/A") and ends_mid_phrase(value)  # a dash alone is a value
    if not value or is_cut_off or (value.startswith("(") and value.endswith(")") and entry.kind != "wards"):
        return bool(value) and entry.kind == "other"
    texts = entry.texts[:-1] if entry.kind == "committee" and line_kind(value) == "meeting" else entry.texts
    if entry.kind not in _LABEL_LIKE_VALUES and any(map(_is_label, texts)):
        return False
    if value.endswith(":") and entry.kind not in ("title", "contact", "purpose", "other"):
        return False
    if entry.kind == "date":
        return bool(find_dates(value)) or any(map(str.isdecimal, value))
    if entry.kind == "telephone":
        return "@" not in value or any(map(str.isdecimal, value))
    if entry.kind == "committee":
        return read_decision_maker(value) is not None
    if entry.kind == "key_decision":
        return read_key_decision(entry.label, value) is not None or len(value.split()) <= 2
    return entry.kind != "wards" or names_member(value) or is_plausible_ward(value)


def _is_label(text: str) -> bool:
    return label_field(text) not in (None, "other")
