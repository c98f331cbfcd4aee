"""Pair the labels of a title block with their values by position alone.

The result is the same whether the grid has borders, structure tags or neither. Which fragments are labels is not
known in advance, because values look like labels too ("Key", "For Decision"). So each style that the labels may
have is tried, and the caller compares the results.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import reduce
from itertools import accumulate, pairwise
from operator import add
from typing import Literal

from agendaparse.document import Block, Position
from agendaparse.extractors.reports.title_block.fragments import ALIGNMENT_PT, Fragment, in_reading_order
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.meetings.nouns import COMMITTEE_NOUNS
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.phrases import words_of
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.label_words import RUN_ON_LABELS
from agendaparse.grammar.reports.labels import LabelText, field_of_label, label_field, read_label, read_unknown_label
from agendaparse.grammar.reports.paper_lists import starts_entry
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.sentences import has_open_bracket
from agendaparse.grammar.text import fold
from agendaparse.utils.grouping import join_consecutive

LabelStyle = Literal["bold", "left column", "wording", "colon"]
"""What marks a label that has no colon: bold type, a position in the left column, known words, or nothing."""
LABEL_STYLES: tuple[LabelStyle, ...] = ("bold", "left column", "wording", "colon")

_MAX_LABEL_LINES = 8
_MAX_LABEL_WORDS = 9
_MAX_VALUE_GAP = 1.6  # between a label and the value below it, or two paragraphs of a value, in type sizes
_FULL_LINE = 0.6  # share of the width of the title block that a line fills if it wrapped
_REMARK = regex.compile(r"\s+\([^()]{6,}\)\s*$")  # advice to whoever fills in the form
_NEVER_LABELS = ("meeting", "date", "council")
_SELF_CONTAINED = ("meeting", "date", "council", "form", "release", "item", "reference", "year")


@dataclass
class _Pair:
    """A label and the fragments of its value."""

    fragment: Fragment
    label: LabelText
    values: list[Fragment] = field(default_factory=list)


def join_wrapped_labels(fragments: Sequence[Fragment]) -> list[Fragment]:
    """Join the lines of each label that wraps in its column."""
    remaining = list(fragments)
    joined = []
    while remaining:
        chain = [remaining.pop(0)]
        while len(chain) < _MAX_LABEL_LINES and (below := next(filter(chain[-1].wraps_to, remaining), None)):
            chain.append(below)
        count = _label_line_count(chain, fragments) if len(chain) > 1 else 1
        joined.append(reduce(add, chain[:count]))
        remaining = [fragment for fragment in remaining if fragment not in chain[1:count]]
    return joined


def pair_by_position(fragments: Sequence[Fragment]) -> Iterator[tuple[LabelStyle, list[Block]]]:
    """Read a title block once for each style of label, except those that give the same labels as an earlier one.

    Yields:
        The style, and the blocks in reading order, each label followed by its value.
    """
    readings: dict[tuple[tuple[Fragment, LabelText], ...], LabelStyle] = {}
    for style in LABEL_STYLES:
        readings.setdefault(tuple((pair.fragment, pair.label) for pair in _labels_in(fragments, style)), style)
    for labels, style in readings.items():
        yield style, _with_values([_Pair(*label) for label in labels], fragments)


def _labels_in(fragments: Sequence[Fragment], style: LabelStyle) -> list[_Pair]:
    pairs: list[_Pair] = []
    for fragment in fragments:
        label = _read_label(fragment, fragments, style)
        if label is not None and not any(_is_value_of(pair, fragment, label) for pair in _open_pairs(pairs)):
            pairs.append(_Pair(fragment, label))
    known = [pair for pair in pairs if pair.label.known]
    return pairs if len(known) > 1 else known  # style alone makes a label only in a form


def _with_values(pairs: Sequence[_Pair], fragments: Sequence[Fragment]) -> list[Block]:
    free = [fragment for fragment in fragments if not any(fragment is pair.fragment for pair in pairs)]
    labels = [pair.fragment for pair in pairs]
    for take in (_take_beside, _take_wrapped, _take_below):
        for pair in pairs:
            take(pair, free, labels)
            free = [fragment for fragment in free if fragment not in pair.values]
    unanswered = [pair for pair in pairs if not (pair.values or pair.label.value or pair.label.marked)]
    pairs = [pair for pair in pairs if pair not in unanswered]
    width = max(fragment.box.x1 for fragment in fragments) - min(fragment.box.x0 for fragment in fragments)
    loose = _join_wrapped(in_reading_order([*free, *(pair.fragment for pair in unanswered)]), width)
    return _to_blocks(pairs, loose)


def _label_line_count(chain: Sequence[Fragment], fragments: Sequence[Fragment]) -> int:
    """How many lines of a column, from the first, are one label; 1 if they are none."""
    if len(chain) == 1:
        return 1
    first = chain[0]
    complete = line_kind(first.text) in _NEVER_LABELS
    if fold(first.text) in ("yes", "no") or (complete and _right_of(first, fragments) is None):
        return 1
    texts = list(accumulate((line.text for line in _possible_lines(chain, fragments)), lambda a, b: f"{a} {b}"))
    known = [count for count, text in enumerate(texts, 1) if label_field(text) is not None]
    count = max(known, default=1)
    if not known and first.bold and texts[-1].endswith("?"):
        return len(texts)
    if complete or not _is_in_left_column(first, fragments):
        return count
    while count < len(texts) and _extends_label(texts[count], chain[count], fragments, known=bool(known)):
        if known and _starts_label_with_value(chain[count:], fragments):
            break
        count += 1
    return count


def _starts_label_with_value(chain: Sequence[Fragment], fragments: Sequence[Fragment]) -> bool:
    """Whether some lines of a column start with a label that wraps and has text beside it: "Date of" / "Decision"."""
    texts = list(accumulate((line.text for line in chain), lambda a, b: f"{a} {b}"))
    return _right_of(chain[0], fragments) is not None and any(map(label_field, texts[1:]))


def _possible_lines(chain: Sequence[Fragment], fragments: Sequence[Fragment]) -> Iterator[Fragment]:
    """The lines of a column as far as a colon, a change of weight or the start of another label."""
    text = chain[0].text
    yield chain[0]
    for above, line in pairwise(chain):
        is_unfinished = _is_unfinished_label(text)
        text = f"{text} {line.text}"
        ended = above.text.endswith((":", "?")) or above.bold != line.bold
        if ended and not _is_in_remark(text, line):
            return
        if not is_unfinished and _starts_own_row(chain[0], line, text, fragments):
            return
        yield line


def _is_unfinished_label(text: str) -> bool:
    """Whether words need the next line to be a label: "Author and", "Date agreed with", but not "Report to"."""
    return ends_mid_phrase(text) and (label_field(text) is None or words_of(text)[-1:] in (("and",), ("or",)))


def _is_in_remark(text: str, line: Fragment) -> bool:
    """Whether the last line of a label is in brackets."""
    return line.text.startswith("(") or line.text.endswith(")") or has_open_bracket(text)


def _extends_label(text: str, line: Fragment, fragments: Sequence[Fragment], *, known: bool) -> bool:
    """Whether a line continues a label although the vocabulary does not have them together."""
    if _is_in_remark(text, line) or line.text[:1].islower() or ends_mid_phrase(text.removesuffix(line.text).rstrip()):
        return True
    return _right_of(line, fragments) is None or (not known and line.text.endswith((":", "?")))


def _starts_own_row(first: Fragment, line: Fragment, joined: str, fragments: Sequence[Fragment]) -> bool:
    """Whether a line under a label is a label or a heading of its own: "Meeting" over "Date", each with a value."""
    own = label_field(line.text)
    together = label_field(joined)
    if together is None:
        label = read_label(line.text)
        known = label is not None and (label.marked or not label.value) and line.text[:1].isupper()
        return known or heading_kind(line.text) is not None
    both_answered = _right_of(first, fragments) is not None and _right_of(line, fragments) is not None
    return both_answered and own is not None and label_field(first.text) not in (None, own)


def _right_of(fragment: Fragment, fragments: Sequence[Fragment]) -> Fragment | None:
    """The nearest fragment to the right."""
    return min(filter(fragment.is_left_of, fragments), key=lambda other: other.box.x0, default=None)


def _is_in_left_column(fragment: Fragment, fragments: Sequence[Fragment]) -> bool:
    """Whether a fragment has text to its right and none to its left."""
    left = (other for other in fragments if other.box.x1 <= fragment.box.x0)
    return _right_of(fragment, fragments) is not None and not any(other.is_left_of(fragment) for other in left)


def _read_label(fragment: Fragment, fragments: Sequence[Fragment], style: LabelStyle) -> LabelText | None:
    """The label that a fragment is or starts with."""
    text = _REMARK.sub("", fragment.text) or fragment.text
    label = read_label(text)
    if label is not None and not label.value:
        marked = label.marked or text.endswith(":")
        if not marked and not _has_style(fragment, fragments, style, known=True):
            return None
        return replace(label, label=label.label if text == fragment.text else fragment.text, marked=marked)
    if (inline := _label_with_value(fragment)) is not None:
        return inline
    marked = text.endswith((":", ":-", "?")) and not _wraps_after_colon(fragment, fragments)
    if not marked and not _has_style(fragment, fragments, style, known=False):
        return None
    return LabelText(fragment.text.rstrip(" :-"), field_of_label(text), "", known=False, marked=marked)


def _label_with_value(fragment: Fragment) -> LabelText | None:
    """The label at the start of a fragment, if a colon, bold type or the words themselves set it off."""
    lead = fragment.lead.rstrip(" :")
    label = read_label(fragment.text)
    if label is not None and (label.marked or label.label == lead or fold(label.label) in RUN_ON_LABELS):
        return label
    unknown = read_unknown_label(fragment.text)
    return unknown if unknown is not None and unknown.value and unknown.label == lead else None


def _wraps_after_colon(fragment: Fragment, fragments: Sequence[Fragment]) -> bool:
    """Whether a colon at the end of a line is inside a title that continues below in the same type."""
    below = next(filter(fragment.wraps_to, fragments), None)
    return below is not None and below.bold == fragment.bold and _right_of(fragment, fragments) is None


def _has_style(fragment: Fragment, fragments: Sequence[Fragment], style: LabelStyle, *, known: bool) -> bool:
    """Whether a fragment without a colon is a label in a style."""
    if style == "colon" or not fragment.text[:2].isalpha():
        return False
    kind = line_kind(fragment.text)
    if kind in _NEVER_LABELS:
        return False
    short = len(fragment.text.split()) <= _MAX_LABEL_WORDS or field_of_label(fragment.text) != "other"
    if style == "left column":
        return (known or short) and _is_in_left_column(fragment, fragments)
    if style == "wording":
        return known and _right_of(fragment, fragments) is not None
    if not fragment.starts_bold:
        return False
    in_row = [other for other in fragments if other.is_left_of(fragment) or fragment.is_left_of(other)]
    if known:
        return kind not in ("form", "status") or bool(in_row)  # "Report" on its own names the form
    right = _right_of(fragment, fragments)
    if right is not None and not right.starts_bold:
        return short
    return (
        short
        and any(other.bold and label_field(other.text) for other in in_row)
        and _has_plain_below(fragment, fragments)
    )


def _has_plain_below(fragment: Fragment, fragments: Sequence[Fragment]) -> bool:
    return any(fragment.wraps_to(other) and not other.starts_bold for other in fragments)


def _open_pairs(pairs: Sequence[_Pair]) -> list[_Pair]:
    """The labels whose value the next fragment may be: the last one, and the title's."""
    return [pair for pair in pairs if not pair.label.value and (pair is pairs[-1] or pair.label.field == "title")]


def _is_value_of(pair: _Pair, fragment: Fragment, label: LabelText) -> bool:
    """Whether text with a colon in it is the value of the label to its left: "Title: | Corporate Plan: Year 2"."""
    if not pair.fragment.is_left_of(fragment):
        under_title = pair.label.field == "title" and pair.fragment.wraps_to(fragment)
        return under_title and bool(label.value) and pair.fragment.bold and not fragment.starts_bold
    if not label.value:  # "Title: | Traffic Regulation Order:" over the rest of the title
        return pair.label.field == "title" and not label.known and fragment.bold != pair.fragment.bold
    return pair.label.field == "title" or label.field == "other" or not label.marked


def _take_beside(pair: _Pair, free: Sequence[Fragment], labels: Sequence[Fragment]) -> None:
    """Take the value to the right of a label: as far as the next label in its row, and down to the next row."""
    label = pair.fragment
    if pair.label.value:
        return
    next_label = _right_of(label, labels)
    right = next_label.box.x0 if next_label is not None else float("inf")
    below = [other for other in labels if other.lines[0].box.mid_y > label.box.bottom]
    bottom = min((other.box.top for other in below if other.box.x0 < right - ALIGNMENT_PT), default=float("inf"))
    reached = label.box.bottom
    for fragment in free:
        box = fragment.box
        if not (label.box.x1 - ALIGNMENT_PT <= box.x0 < right and label.box.top < box.bottom and box.mid_y < bottom):
            continue
        level = box.top < label.box.bottom
        if level or (pair.values and _continues_value(pair.values, fragment, reached)):
            pair.values.append(fragment)
            reached = max(reached, box.bottom)


def _continues_value(values: Sequence[Fragment], fragment: Fragment, reached: float) -> bool:
    """Whether a fragment below a value is another line or paragraph of it."""
    if any(value.wraps_to(fragment) for value in values):
        return True
    aligned = abs(fragment.box.x0 - values[0].box.x0) < ALIGNMENT_PT and abs(fragment.size - values[0].size) < 1
    if line_kind(fragment.text) in ("release", "form", "status"):
        return False
    return aligned and fragment.box.top - reached < _MAX_VALUE_GAP * fragment.size


def _take_wrapped(pair: _Pair, free: Sequence[Fragment], labels: Sequence[Fragment]) -> None:
    """Take the lines that continue a value printed straight after its label."""
    last = pair.fragment
    in_one_paragraph = bool(pair.values) and pair.values[-1].blocks[-1] is last.blocks[-1]
    if not (pair.label.value or in_one_paragraph):
        return
    for fragment in free:
        above = pair.values[-1] if pair.values else last
        if not last.wraps_to(fragment) or above.ends_bold != fragment.starts_bold:
            continue
        if in_one_paragraph and fragment.blocks[0] is not last.blocks[-1]:
            break
        value = " ".join([pair.label.value, *(part.text for part in pair.values)]).strip()
        complete = line_kind(value) in ("meeting", "date") or line_kind(fragment.text) in _SELF_CONTAINED
        if complete and not (ends_mid_phrase(value) or _ends_name(value, fragment.text)):
            break
        pair.values.append(last := fragment)


def _take_below(pair: _Pair, free: Sequence[Fragment], labels: Sequence[Fragment]) -> None:
    """Take the value under a label that has none beside it."""
    if pair.label.value or pair.values:
        return
    last = pair.fragment
    bottom = max(
        label.box.bottom for label in labels if label.box.top < last.box.bottom and last.box.top < label.box.bottom
    )
    for fragment in in_reading_order([*free, *labels]):
        box = fragment.box
        if box.mid_y < last.box.bottom or box.x0 >= last.box.x1 or box.x1 <= last.box.x0:
            continue
        if fragment in labels or box.top - max(bottom, last.box.bottom) > _MAX_VALUE_GAP * last.size:
            break
        is_entry = pair.label.field == "appendices" and (starts_entry(fragment.text) or parse_label(fragment.text))
        if pair.values and not (is_entry or (last.wraps_to(fragment) and last.bold == fragment.bold)):
            break
        pair.values.append(last := fragment)


def _join_wrapped(fragments: Sequence[Fragment], width: float) -> list[Fragment]:
    """Join the lines of titles and other unlabelled text that wraps."""
    joined: list[Fragment] = []
    for fragment in fragments:
        index = next((i for i, above in enumerate(joined) if _continues(above, fragment, width)), None)
        if index is None:
            joined.append(fragment)
        else:
            joined[index] += fragment
    return joined


def _continues(above: Fragment, below: Fragment, width: float) -> bool:
    if not above.wraps_to(below) or above.ends_bold != below.starts_bold:
        return False
    if ends_mid_phrase(above.text) or below.text[:1].islower():
        return True
    one_paragraph = below.blocks[0] is above.blocks[-1]
    if line_kind(above.text) in _SELF_CONTAINED:
        return one_paragraph and fold(below.text) in COMMITTEE_NOUNS
    full = above.lines[-1].box.width > _FULL_LINE * width
    if line_kind(below.text) not in _SELF_CONTAINED:
        return one_paragraph or full
    wrapped = full and line_kind(below.text) in ("meeting", "year")
    return one_paragraph and (wrapped or _ends_name(above.text, below.text))


def _ends_name(above: str, below: str) -> bool:
    """Whether a short line is the end of a committee's name, such as "Scrutiny Committee"."""
    return len(below.split()) <= 2 and line_kind(below) != "date" and line_kind(f"{above} {below}") == "meeting"


def _to_blocks(pairs: Sequence[_Pair], loose: Sequence[Fragment]) -> list[Block]:
    by_label = {pair.fragment: pair for pair in pairs}
    blocks: list[Block] = []
    ordered = in_reading_order([*by_label, *loose])
    for row, fragment in enumerate(ordered, -len(ordered)):  # the rows of the flow count from 1
        block = fragment.to_block()
        block.position = Position(row=row, grid="labels" if fragment in by_label else None)
        blocks.append(block)
        if fragment in by_label:
            label = by_label[fragment].label
            is_heading = not label.known and heading_kind(fragment.text) == "recommendations"
            block.field_label = None if is_heading else label
            for paragraph in _paragraphs(by_label[fragment].values):
                value = paragraph.to_block()
                value.value_of = block
                value.position = Position(row=row, column=1, row_index=1, grid="labels")
                blocks.append(value)
    return blocks


def _paragraphs(values: Sequence[Fragment]) -> list[Fragment]:
    """Join the lines of a value that layout put in one block."""
    return join_consecutive(values, lambda above, below: above.blocks[-1] is below.blocks[0], Fragment.__add__)
