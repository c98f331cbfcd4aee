"""Find the cells of a report's title block in plain text.

An author types a tab or a bar between a label and its value. A PDF library loses the grid, and may write several labels
before their values. In these comments " / " marks a line break.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby, islice

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import CAPITALISED_MONTH
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.reports.headings import read_heading
from agendaparse.grammar.reports.labels import label_field, read_label
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.readers.text.rewriting import Rewrite, groups_from
from agendaparse.utils.grouping import group_consecutive

MIN_KNOWN_LABELS = 3
MAX_VALUE_LINES = 6  # of neighbouring cells together
MAX_ROW_CHARS = 80  # a longer line under the first values is prose

_AFTER_LABEL = regex.compile(r"(?<=:|No\.) ")
_SHORT_FIELDS = ("wards", "date", "classification", "key_decision")  # whose values seldom wrap
# The values that can be recognised among others. A date is first, so that its day is not taken for an item's number.
_VALUE_PATTERNS = {
    "date": regex.compile(
        rf"""(?:\b\p{{L}}{{3,6}}day,?\ )? (?:\b\d{{1,2}}(?:st|nd|rd|th)?\ )?   # "Sunday 4th"
             {CAPITALISED_MONTH}\ \d{{4}}                                      # "May 2031"
           | \b\d\d?[/.]\d\d?[/.]\d{{2,4}}\b                                   # "04/05/2031"
        """,
        regex.VERBOSE,
    ),
    "classification": regex.compile(r"(?i)\b(?:open(?! space)|closed|exempt|unrestricted)\b"),
    "reference": regex.compile(r"(?<!\S)[\p{Lu}/-]*+\d\S{2,}+"),  # "31/00041", "CAB-17/31"
    "agenda_item": regex.compile(r"(?<!\S)\d[\d.]{0,3}(?!\S)"),
}


def find_title_grids(lines: Sequence[str]) -> Iterator[tuple[range, list[list[str]]]]:
    """The indices and the rows of each run of lines such as "Subject | Salt bins"."""
    start = 0
    for has_two_cells, group in groupby(map(_cells, lines), key=lambda cells: len(cells) == 2):
        rows = list(group)
        if has_two_cells and _is_title_grid([label for label, _ in rows]):
            yield range(start, start + len(rows)), _with_wrapped_values_joined(rows)
        start += len(rows)


def _cells(line: str) -> list[str]:
    return line.split("\t" if "\t" in line else " | ")


def _is_title_grid(labels: Sequence[str]) -> bool:
    """Whether a column has the labels of a report, and lacks the colons that would separate them from the values."""
    if len(labels) < MIN_KNOWN_LABELS or all(label.endswith(":") for label in labels if label):
        return False
    fields = set(map(label_field, labels)) - {None, "other"}
    return len(fields) >= MIN_KNOWN_LABELS and not fields.isdisjoint(("title", "author", "report_author"))


def _with_wrapped_values_joined(rows: Sequence[list[str]]) -> list[list[str]]:
    joined: list[list[str]] = []
    for label, value in rows:
        if joined and not label.strip():
            joined[-1][1] += f" {value}"
        else:
            joined.append([label, value])
    return joined


def split_row_of_fields(lines: Sequence[str]) -> Rewrite | None:
    """Give each label in a row its value from below: "Date: Meeting: / 4 May 2031 Cabinet".

    All values but the committee must match a pattern. The committee is the words that remain.
    """
    labels = _AFTER_LABEL.split(lines[0]) if lines[0].endswith(":") else []
    if len(labels) < 2:
        return None
    fields: list[str] = [label_field(label) or "" for label in labels]
    if [field for field in fields if field not in _VALUE_PATTERNS] != ["committee"]:
        return None
    values: dict[str, str] = {}
    committee = ""
    replaced = 1
    for line in lines[1:MAX_VALUE_LINES]:
        if not _may_be_values(line):
            break
        found, rest = _take_values(line, set(fields) - values.keys())
        if committee and rest and not _continues_committee(committee, rest):
            break
        values |= found
        committee = f"{committee} {rest}".strip()
        replaced += 1
    if not committee:
        return None
    values["committee"] = committee
    rows = [""]
    for label, field in zip(labels, fields, strict=True):
        rows += (f"{label} {values.get(field, '')}".rstrip(), "")
    return Rewrite(replaced, rows)


def _may_be_values(line: str) -> bool:
    """Whether a line is not yet the next field. "Cabinet Member for Parks" only resembles one."""
    if not line or ":" in line:
        return False
    label = read_label(line)
    return label is None or label.field not in ("title", "wards", "author")


def _take_values(line: str, fields: set[str]) -> tuple[dict[str, str], str]:
    """The values that a line has for some fields, and its other words."""
    values = {}
    for field, pattern in _VALUE_PATTERNS.items():
        if field in fields and (found := pattern.search(line)):
            values[field] = found[0]
            line = line[: found.start()] + line[found.end() :]
    return values, " ".join(line.split())


def _continues_committee(name: str, line: str) -> bool:
    """Whether a line is the rest of a name. "Cabinet" is complete, but "Cabinet Member for Adult" may not be."""
    if judge_break(name, line) > Break.UNKNOWN or is_committee(f"{name} {line}"):
        return True
    if len(line) > MAX_ROW_CHARS or parse_label(line) or read_heading(line):
        return False
    return (" for " in name or not is_committee(name)) and line_kind(line) not in ("status", "release")


def pair_fields_side_by_side(lines: Sequence[str]) -> Rewrite | None:
    """Reorder two columns with an empty line after each cell: "Meeting: / Date: / Cabinet / 4 May 2031".

    The second value must match its pattern, because otherwise the first field may just be empty.
    """
    if not _field_of(lines[0]):
        return None
    cells = list(islice(groups_from(lines, 0), 4))
    if len(cells) < 4:
        return None
    left_label, right_label, left, right = (cell.lines for cell in cells)
    pattern = _VALUE_PATTERNS.get(_field_of(" ".join(right_label)) or "")
    if len(left_label) > 1 or pattern is None or not _are_values(left):
        return None
    if pattern.search(left[0]) or not pattern.match(right[0]):
        return None
    return Rewrite(cells[-1].end, ["", *left_label, "", *left, "", *right_label, "", *right])


def pair_stacked_fields(lines: Sequence[str]) -> Rewrite | None:
    """Reorder two rows that were read a column at a time: "Title: / Wards:", an empty line, "Harbour fees / All"."""
    if not _field_of(lines[0]):
        return None
    columns = list(islice(groups_from(lines, 0), 2))
    if len(columns) < 2 or len(columns[0].lines) != 2 or not _field_of(lines[1]) or not _are_values(columns[1].lines):
        return None
    *upper, lower = group_consecutive(
        columns[1].lines, lambda value, line: judge_break(value[-1], line) > Break.UNKNOWN
    )
    if not upper or (len(upper) > 1 and _field_of(lines[1]) not in _SHORT_FIELDS):
        return None  # nothing shows where the second value starts
    first = [line for part in upper for line in part]
    return Rewrite(columns[1].end, ["", lines[0], "", *first, "", lines[1], "", *lower])


def join_answer(lines: Sequence[str]) -> Rewrite | None:
    """Put "Yes" or "No" beside "Key decision?", which has no colon to show that it is a label."""
    if not lines[0].endswith("?") or label_field(lines[0]) != "key_decision":
        return None
    below = next(groups_from(lines, 1), None)
    if below is None or below.lines[0] not in ("Yes", "No"):
        return None
    if any(line in ("Yes", "No") for line in below.lines[1:2]):  # the options of a form
        return None
    return Rewrite(below.start + 1, [f"{lines[0]} {below.lines[0]}"])


def _field_of(line: str) -> str | None:
    """The field that a line names, if it is only a label and a colon."""
    return label_field(line) if line.endswith(":") else None


def _are_values(lines: Sequence[str]) -> bool:
    return len(lines) <= MAX_VALUE_LINES and not any(":" in line or label_field(line) for line in lines)
