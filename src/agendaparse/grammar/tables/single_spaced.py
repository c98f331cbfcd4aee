"""Find short RAG tables that have only one space between their cells: "F1 Close the accounts Green".

Only a reference and a status show where a title starts and ends, so no other column may be beside the title. The lines
of wrapped cells would be mixed with each other, so a table is read only if each of its rows is one line.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import Ending, ends_mid_phrase
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.rated_lists import MAX_LINE_CHARS, REFERENCE
from agendaparse.grammar.tables.status import rag_grade, read_status
from agendaparse.grammar.tables.typed_rows import TypedRow, TypedTable
from agendaparse.limits import check_table_size
from agendaparse.runtime.deadline import checkpoint

MAX_STATUS_WORDS = 3  # "Not yet started"
LOOK_AHEAD_LINES = 6  # below a table, in which another row shows that it has not ended

_HEADER = regex.compile(
    r"""(?P<ref> ref\.? | reference | no\.? | id | code | item | \# )
        \  (?P<title> \S+ (?:\ \S+)?? )                                  # "Action", "Performance indicator"
        \  (?P<status> b?rag (?:\ status|\ rating)? | status | rating )
        (?: \  (?P<last> \S+ (?:\ date|\ update|\ officer)? ) )?         # "Comment", "Due date"
    """,
    regex.IX,
)
_DELIMITERS = ":;,|-–—"
_REFERENCE = regex.compile(rf"(?:{REFERENCE.pattern})(?= )")
_NEW_PARAGRAPH = regex.compile(
    r"""  \d{1,3} \. [\d.]* \ \p{Lu}    # "4. Finance"
        | \p{Lu} [\p{L} ]{1,30} :       # "Recommendation:"
    """,
    regex.VERBOSE,
)
_SENTENCE = regex.compile(r"\p{Lu}\S* (?:\S+ ){2,}\S+\.")


class _Cells(NamedTuple):
    """The texts of a header or a row. A table need not have the last column."""

    ref: str
    title: str
    status: str
    last: str


def find_single_spaced_tables(lines: Sequence[str], cues: Sequence[int]) -> Iterator[TypedTable]:
    """The tables whose header is one of the lines whose indices are in `cues`."""
    for start in cues:
        header = _read_header(lines[start])
        if header is None:
            continue
        body = _read_body(lines, start, header)
        if not _are_ratings(list(body.values()), header):
            continue
        end = max(body) + 1
        if _may_continue(lines[end : end + LOOK_AHEAD_LINES], header):
            continue
        rows: list[TypedRow] = [{index: list(filter(None, cells))} for index, cells in {start: header, **body}.items()]
        yield TypedTable(range(start, end), rows, has_header=True)


def _read_header(line: str) -> _Cells | None:
    """The cells of a header such as "Ref Action Status". Under "Action Lead Status", nothing would end a title."""
    found = _HEADER.fullmatch(line.strip())
    if found is None:
        return None
    header = _Cells(*found.groups(""))
    if not is_known_header(header.title) or column_role(header.title.split()[-1]) != "title":
        return None
    if header.last and column_role(header.last) not in ("commentary", "lead", "due"):
        return None
    return header


def _read_body(lines: Sequence[str], start: int, header: _Cells) -> dict[int, _Cells]:
    """The rows under a header, by the index of their line."""
    body = {}
    for index in range(start + 1, len(lines)):
        if not lines[index].strip(" -="):  # empty, or a rule
            continue
        row = _read_row(lines[index].strip(), header)
        if row is None:
            break
        body[index] = row
        check_table_size(len(header) * len(body))
        checkpoint()
    return body


def _read_row(line: str, header: _Cells) -> _Cells | None:
    """The cells of a line, if there is exactly one way to divide it."""
    if len(line) > MAX_LINE_CHARS or "  " in line or "\t" in line:
        return None
    found = _REFERENCE.match(line)
    if found is None:
        return None
    ref = found.group()
    readings = [_Cells(ref, *texts) for texts in _around_statuses(line.removeprefix(ref))]
    if not header.last:  # "Mow the Green Amber"
        readings = [row for row in readings if not row.last]
    elif coloured := [row for row in readings if rag_grade(row.status) and " " not in row.status]:  # "Green On track"
        readings = coloured
    if len(readings) != 1:
        return None
    (row,) = readings
    is_fragment = row.title[0].islower() or ends_mid_phrase(row.title, Ending.VERB)
    has_delimiter = row.title[0] in _DELIMITERS or row.title[-1] in _DELIMITERS
    return None if is_fragment or has_delimiter else row


def _around_statuses(text: str) -> Iterator[tuple[str, str, str]]:
    """Each status that has a capital and follows other words, with the texts before and after it."""
    words = text.split()
    start = 1
    while start < len(words):
        end = start + _count_status_words(words[start : start + MAX_STATUS_WORDS])
        if end > start:
            yield " ".join(words[:start]), " ".join(words[start:end]), " ".join(words[end:])
        start = max(end, start + 1)


def _count_status_words(words: Sequence[str]) -> int:
    """How many words at the start are a status: two of "On track so"."""
    if not words[0][0].isupper():
        return 0
    for count in range(1, len(words) + 1):
        if words[count - 1].isalpha() and read_status(" ".join(words[:count]), leading=False):
            return count
    return 0


def _are_ratings(rows: Sequence[_Cells], header: _Cells) -> bool:
    """Whether the colours are more than the ends of names such as "Mill Green". Inside a line, they must differ."""
    grades = {rag_grade(row.status) for row in rows} - {None}
    if header.last:
        return len(grades) > 1
    if grades == {"green"}:
        return any(row.title.split()[-1].islower() for row in rows if rag_grade(row.status))  # "Pay bills Green"
    return bool(grades)


def _may_continue(below: Sequence[str], header: _Cells) -> bool:
    """Whether the lines under some rows may be the rest of the last, or further rows."""
    for index, line in enumerate(map(str.strip, below)):
        if _read_header(line):
            break
        if index == 0 and line and not _is_text_after_row(line, header):
            return True
        if line[:1].islower() and not any(map(str.strip, below[:index])):
            return True
        if _read_row(line, header) or (_REFERENCE.match(line) and any(_around_statuses(line))):
            return True
    return False


def _is_text_after_row(line: str, header: _Cells) -> bool:
    """Whether a line directly under a row is not part of it. A whole sentence could only continue a comment."""
    return bool(_NEW_PARAGRAPH.match(line) or (not header.last and _SENTENCE.fullmatch(line)))
