"""The rows of an attendance block divided among its labels."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.extractors.minutes.attendance.spans import COLUMN_TOLERANCE, ListRow, ListSpan
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import attendance_label, is_label, label_before_names, names_a_status
from agendaparse.grammar.label_ends import LABEL_MARK, ends_with_colon
from agendaparse.grammar.line_breaks import Ending, ends_mid_phrase
from agendaparse.grammar.names.parse import names_somebody, parse_role
from agendaparse.grammar.names.person import CHAIR_ROLES
from agendaparse.grammar.names.titles import CHAIR, VICE
from agendaparse.grammar.sentences import has_open_bracket, starts_in_brackets

MAX_LABEL_LINES = 4
MAX_LABEL_LINE = 45  # characters in one line of a wrapped label
_PERSONAL_LABEL = regex.compile(
    rf"(?i)(?:[\p{{L}}\-]+\s){{0,3}}(?:cler[kc]|take[rn](?:\sby)?|{VICE}?{CHAIR}\p{{L}}*)\s*{LABEL_MARK}*"
)
_STATUS_ALONE = regex.compile(r"present|in\s+attendance|attendance|attending", regex.IGNORECASE)


@dataclass(slots=True)
class ListSection:
    """A label and the rows of text that it governs.

    Attributes:
        label: The label; None for the text above the first one.
        left: The left edge of its column in points.
        rows: Its share of each row.
        starts_beside_label: Whether its text starts in the label's own row.
        last_row: The index of the last row that it has a share of.
    """

    label: ListSpan | None
    left: float = 0.0
    rows: list[ListRow] = field(default_factory=list)
    starts_beside_label: bool = False
    last_row: int = 0


def sections_of(rows: Sequence[ListRow]) -> list[ListSection]:
    """Divide rows among their labels, in printed order.

    A label at the start of a row ends the lists above it. A label further right, beside names or another label, starts
    a list of its own in that column.
    """
    rows = _join_wrapped_labels(rows)
    sections = [ListSection(None)]
    open_sections = sections[:]  # left to right
    for index, row in enumerate(rows):
        is_wrapped = index > 0 and _continues_bracket(rows[index - 1], row)
        spans = row.spans if is_wrapped else _with_labels_split(row)
        side_by_side = len(spans) > 1 and all(is_label(span.text) for span in spans)
        shares: dict[int, ListRow] = {}
        for at, span in enumerate(spans):
            if side_by_side or _is_label_at(spans, at, open_sections):
                section = ListSection(span, _column_edge(spans, at, rows[index + 1 : index + 3]), last_row=index)
                if at > 0 and not side_by_side and is_label(spans[at - 1].text) and _restates(spans[at - 1], span):
                    section.left = sections[-1].left
                left = _open_to_left(open_sections, spans, at, side_by_side=side_by_side)
                right = [
                    open_section
                    for open_section in open_sections[1:]
                    if open_section.left > span.right and open_section.last_row >= index - 1
                ]
                open_sections = [*left, section]
                if not (row.spaced and len(spans) == 1):
                    open_sections += right
                sections.append(section)
                continue
            section = next(
                (open_section for open_section in open_sections[:0:-1] if span.left > open_section.left),
                open_sections[0],
            )
            if id(section) not in shares:
                shares[id(section)] = ListRow([], row.spaced)
                section.rows.append(shares[id(section)])
                section.starts_beside_label |= at > 0 and section.label is spans[at - 1]
            shares[id(section)].spans.append(span)
            section.last_row = index
    return sections


def _restates(label: ListSpan, beside: ListSpan) -> bool:
    """Whether a label only repeats the one before it, and so has no column: "Apologies:", "Apologies came from"."""
    first, second = attendance_label(label.text), attendance_label(beside.text)
    return first is not None and second is not None and first[0] == second[0] and names_a_status(beside.text)


def _continues_bracket(above: ListRow, row: ListRow) -> bool:
    """Whether a row closes a bracket of the row above, so that "Officer – West)" is the end of a post and no label."""
    return has_open_bracket(above.text) and starts_in_brackets(row.spans[0].text)


def _with_labels_split(row: ListRow) -> list[ListSpan]:
    """The spans of a row with each label in a span of its own."""
    spans = [part for span in _join_personal_labels(row.spans) for part in _split_label(span)]
    is_repeated = len({span.text for span in spans}) == 1 and is_label(spans[0].text)  # "Councillors" over each column
    return spans[:1] if is_repeated else spans


def _column_edge(spans: Sequence[ListSpan], at: int, below: Sequence[ListRow]) -> float:
    """Where the column of a label starts. A label that is centred over its names is further right than they are."""
    label = spans[at]
    under = [span.left for row in below for span in row.spans if span.aligned_with(label)]
    is_flush = any(abs(left - label.left) < COLUMN_TOLERANCE for left in under)
    if at == 0 or is_flush or at < len(spans) - 1 or not is_label(spans[at - 1].text):
        return min([label.left, *under]) - COLUMN_TOLERANCE
    return (spans[at - 1].right + label.left) / 2


def _join_personal_labels(spans: Sequence[ListSpan]) -> list[ListSpan]:
    """Join a label of one person ("Clerk:", "Chair") to the name beside it, because it starts no list."""
    found: list[ListSpan] = []
    for span in spans:
        label = found[-1].text if found else ""
        is_label_cell = label.endswith(":") or (len(found) == 1 and parse_role(label) in CHAIR_ROLES)
        if is_label_cell and _PERSONAL_LABEL.fullmatch(label) and _is_unmarked_name(span):
            found[-1] = replace(found[-1], text=f"{label.rstrip(': ')}:").joined(span)
        else:
            found.append(span)
    return found


def _is_unmarked_name(span: ListSpan) -> bool:
    return len(span.text) > 2 and span.text[0].isalpha() and not span.mark and not is_label(span.text)


def _is_label_at(spans: Sequence[ListSpan], at: int, open_sections: Sequence[ListSection]) -> bool:
    """Whether a span of a row is a label. Beside a name, "Clerk" or "Councillor" is that person's post."""
    text = spans[at].text
    if not is_label(text) or text[0].islower():
        return False
    if at == 0:
        above = open_sections[-1].rows[-1].spans if open_sections[-1].rows else []
        wrapped_post = len(above) > 1 and above[-1].aligned_with(spans[0]) and len(spans) == 1
        return not wrapped_post or text.endswith(":") or names_a_status(text) or spans[0].bold
    return is_label(spans[at - 1].text) or _starts_list_beside_names(text)


def _starts_list_beside_names(label: str) -> bool:
    """Whether a label in the middle of a row is unmistakably one."""
    kind, _ = attendance_label(label) or (None, 0)
    return label.endswith(":") or kind in ("apologies", "absent") or label.lower().startswith("members of")


def _open_to_left(
    sections: Sequence[ListSection], spans: Sequence[ListSpan], at: int, *, side_by_side: bool
) -> list[ListSection]:
    """The lists that continue to the left of a new label."""
    if at == 0:
        return []
    if is_label(spans[at - 1].text) and not side_by_side and not names_a_status(spans[at].text):
        return list(sections[:-1])  # "Present:   Councillors:   Ash, Elm"
    return [
        section
        for section in sections
        if section.label is None or section.label.left < spans[at].left - COLUMN_TOLERANCE
    ]


def _split_label(span: ListSpan) -> Iterator[ListSpan]:
    """A label and the names after it as two spans, at their estimated positions."""
    label = attendance_label(span.text)
    if label is None and (label := label_before_names(span.text)) is not None:
        names = span.text[label[1] :].strip()
        label = label if names_somebody(names.partition(",")[0]) else None
    rest = span.text[label[1] :].strip() if label is not None else ""
    if label is None or not rest or span.text[0].islower() or _PERSONAL_LABEL.fullmatch(span.text[: label[1]].strip()):
        yield span
        return
    text = span.text[: label[1]].strip()
    boundary = span.left + (span.right - span.left) * label[1] / len(span.text)
    yield replace(span, text=text if is_label(text) else f"{text}:", right=boundary, mark="")
    yield from _split_label(replace(span, text=rest, left=boundary))


def _join_wrapped_labels(rows: Sequence[ListRow]) -> list[ListRow]:
    """Join a label that wraps in a narrow column, and put it in the row of its first line."""
    rows = [ListRow(row.spans[:], row.spaced) for row in rows]
    for at, row in enumerate(rows):
        lines = _label_lines(rows[at : at + MAX_LABEL_LINES]) if row.spans else 1
        for below in rows[at + 1 : at + lines]:
            row.spans[0] = row.spans[0].joined(below.spans.pop(0))
    return [row for row in rows if row.spans]


def _label_lines(rows: Sequence[ListRow]) -> int:
    """How many rows the label at the start of the first one takes; 1 if there is no wrapped label."""
    first = rows[0].spans[0]
    text = first.text
    lines = 1
    starts: list[str] = []  # the text up to each line break
    for count, row in enumerate(rows[1:], start=2):
        span = row.spans[0] if row.spans else None
        if span is None or not span.aligned_with(first) or (row.spaced and not _bridges_gap(text, span)):
            break
        if max(len(span.text), len(first.text)) > MAX_LABEL_LINE:
            break
        if span.text.startswith("(") and span.text.endswith((")", "):")) and len(rows[0].spans) > 1 and is_label(text):
            return count if is_label(f"{text} {span.text}") else lines  # "In attendance:" / "(Councillors)"
        if not _may_continue(text, span.text, in_margin=len(rows[0].spans) > 1):
            break
        starts.append(text)
        text = f"{text} {span.text}"
        if is_label(text) and not any(map(names_somebody, starts)):
            lines = count
    return lines


def _is_unfinished(label: str) -> bool:
    """Whether a label ends in a word that needs another. A dash ends a label as a colon does."""
    return label[-1:].isalpha() and ends_mid_phrase(label, Ending.LABEL)


def _bridges_gap(above: str, below: ListSpan) -> bool:
    """Whether a label continues over a gap: it is unfinished, or a table has a row for each of its lines."""
    return _is_unfinished(above) or bool(below.complete and _STATUS_ALONE.fullmatch(below.text.rstrip(":")))


def _may_continue(above: str, below: str, *, in_margin: bool) -> bool:
    """Whether two lines can be parts of one label, and not two labels."""
    if ends_with_colon(above) or parse_role(above) in CHAIR_ROLES:
        return False
    if not is_label(above):
        return in_margin or label_before_names(f"{above} present") is not None or below[:1].islower()
    if below[:1].islower() or not is_label(below) or _is_unfinished(above):
        return True
    if names_a_status(above):
        return in_margin and not names_a_status(below) and (attendance_label(below) or ("",))[0] == "virtual"
    return in_margin and (below.endswith(":") or _STATUS_ALONE.fullmatch(below) is not None)
