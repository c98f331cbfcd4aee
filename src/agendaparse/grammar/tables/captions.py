"""Find the title and notes of each table among the lines around it, in a paper of any kind."""

from collections.abc import Sequence
from itertools import takewhile
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.units import names_unit, scales_in

MAX_LINES_BESIDE = 3  # above or below a table, that may belong to it
MAX_CAPTION_WORDS = 30
MAX_NOTE_WORDS = 60

_CAPTION = regex.compile(r"(?i)(?:table|chart|figure|tabl)(?!\p{L})")
_NUMBERED_CAPTION = regex.compile(r"(?i:table?) ?\p{Lu}?\d[\w.]*+(?!,? \p{Ll})")  # but not "Table 2 shows"
_FIGURE_CAPTION = regex.compile(r"(?i:figure|fig\.?|chart|graph|image) ?[\d:]")
_CHART_LABEL = regex.compile(r"\d{1,3}(?:,\d{3})+")  # a figure on a line of its own, as on an axis
_NOTE = regex.compile(
    r"""
    (?: notes?\s*\d*\s*: | source\s*: | key\s*: | \*+ | † | \(?\d\)\s+note                # Note 1:
      | (?:all\s+)?figures\s+(?:are|have\s+been)\s+rounded
      | (?:all\s+)?(?:figures|costs|amounts|prices|sums)\s+(?:are|is)\s+(?:given\s+|shown\s+)?   # Costs are net of VAT
        (?:with|without|net|gross|in|at|excluding|including)\b
    ) \s*\S
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


class TextLine(NamedTuple):
    """A heading or paragraph. `is_tagged` if the file tags it as a caption, `is_small` if its type is a note's."""

    text: str
    is_heading: bool = False
    is_tagged: bool = False
    is_small: bool = False


class CaptionLines(NamedTuple):
    """The indices of a table's title and notes. `is_explicit` is false if the title is only a heading."""

    title: int | None
    is_explicit: bool
    notes: list[int]


def find_caption_lines(lines: Sequence[TextLine | None]) -> dict[int, CaptionLines]:
    """Return the caption of each table by its index. In `lines`, None stands for a table."""
    texts = {index: line for index, line in enumerate(lines) if line is not None}
    tables = [index for index, line in enumerate(lines) if line is None]
    below = _captions_below(texts, tables)
    for index in below.values():
        del texts[index]
    found = {}
    for table in reversed(tables):  # a unit between two tables is that of the second
        title = below.get(table, _title_above(texts, table))
        is_explicit = table in below or (title is not None and _is_caption(texts[title]))
        notes = [index for index in _units_above(texts, table) if index != title] + _notes_below(texts, table)
        found[table] = CaptionLines(title, is_explicit, notes)
        for index in notes:
            del texts[index]
    return found


def choose_title(own: str | None, beside: str | None, *, is_explicit: bool) -> tuple[str | None, str | None]:
    """Return the better of a table's title row and the title beside it, and the other if that has the scale."""
    if own and beside and _NUMBERED_CAPTION.match(own) and _NUMBERED_CAPTION.match(beside):
        return own, None  # the other belongs to another table
    title, other = (beside, own) if beside and (is_explicit or not own) else (own, beside)
    is_needed = other and scales_in(other) and not scales_in(title or "")
    return title, other if is_needed else None


def is_numbered_caption(text: str) -> bool:
    """Whether a line starts as the caption of a table or picture does: "Table 2", "Figure 1: Visits"."""
    return bool(_NUMBERED_CAPTION.match(text) or _FIGURE_CAPTION.match(text))


def _beside(texts: dict[int, TextLine], table: int, step: int) -> list[int]:
    """The nearest lines above (-1) or below (1) a table, as far as the next table."""
    indices = range(table + step, table + step * (MAX_LINES_BESIDE + 1), step)
    return list(takewhile(texts.__contains__, indices))


def _title_above(texts: dict[int, TextLine], table: int) -> int | None:
    for index in _beside(texts, table, -1):
        line = texts[index]
        if not names_unit(line.text):
            is_title = line.is_heading or _is_caption(line) or scales_in(line.text)
            is_sentence = line.text.endswith(".") and not (line.is_heading or _is_caption(line))
            return index if is_title and not is_sentence and len(line.text.split()) <= MAX_CAPTION_WORDS else None
    return None


def _captions_below(texts: dict[int, TextLine], tables: Sequence[int]) -> dict[int, int]:
    """The captions that follow their tables. One between two tables does so only if the second has its own below."""
    titles = {table: _title_above(texts, table) for table in tables}
    table_under = {title: table for table, title in titles.items()}
    below: dict[int, int] = {}
    for table in reversed(tables):
        index = table + 1 + len(_notes_below(texts, table))
        is_caption = index in texts and _is_caption(texts[index]) and _NUMBERED_CAPTION.match(texts[index].text)
        if is_caption and (index not in table_under or table_under[index] in below):
            below[table] = index
    taken = set(below.values())
    for table in sorted(below):
        above = (texts[index] for index in _beside(texts, table, -1) if index not in taken)
        if any(_is_caption(line) and _NUMBERED_CAPTION.match(line.text) for line in above):
            taken.remove(below.pop(table))
    return below


def _units_above(texts: dict[int, TextLine], table: int) -> list[int]:
    """The nearest line with a table's unit, up to its heading: "(£000)", "All sums in this part are in thousands"."""
    for index in _beside(texts, table, -1):
        line = texts[index]
        is_earlier_note = index < table - 1 and index - 1 not in texts and index > 0 and _is_note(line)
        is_unit = names_unit(line.text) or (len(line.text.split()) <= MAX_NOTE_WORDS and scales_in(line.text))
        if is_unit and not is_earlier_note:
            return [index]
        if (line.is_heading and not _is_caption(line)) or _CHART_LABEL.fullmatch(line.text):
            break
    return []


def _notes_below(texts: dict[int, TextLine], table: int) -> list[int]:
    return list(takewhile(lambda index: _is_note(texts[index]), _beside(texts, table, 1)))


def _is_note(line: TextLine) -> bool:
    if _NOTE.match(line.text) or names_unit(line.text):
        return True
    is_title = line.is_heading or _NUMBERED_CAPTION.match(line.text)
    return line.is_small and not is_title and len(line.text.split()) <= MAX_NOTE_WORDS


def _is_caption(line: TextLine) -> bool:
    return (line.is_tagged or _CAPTION.match(line.text) is not None) and len(line.text.split()) <= MAX_CAPTION_WORDS
