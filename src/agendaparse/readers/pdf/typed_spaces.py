"""Count the spaces that were typed between the cells of a table. PDFium lists several as one.

Two spaces are narrower than many a space in a justified line. But only typed spaces leave gaps that are all whole
multiples of the font's own space. Measuring every gap is slow, so it is done only on pages where such a gap sets a
status apart, or the dates of a work plan.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby, pairwise

from agendaparse.grammar.tables.typed import mentions_status
from agendaparse.grammar.tables.typed_plans import heads_meetings, mentions_plan
from agendaparse.grammar.text import ascii_lower_case, contains_any
from agendaparse.readers.pdf.fonts import Widths
from agendaparse.readers.pdf.gaps import Part, TypedSpaces
from agendaparse.readers.pdf.matrix import Matrix, apply
from agendaparse.readers.pdf.textpage import TextPage

MAX_ERROR_SPACES = 0.01  # by which a gap may differ from a whole number of spaces
MAX_SPACES = 200  # in one gap
MAX_STATUS_WORDS = 3  # "Current RAG status"

_HINTS = ("status", " rag", " rating", " red", " amber", "green", " track")  # a page of such a table has one
_YEAR = re.compile(r"20\d\d")
_WORD = re.compile(r"\S+")


@dataclass(frozen=True, slots=True)
class SpaceCounter:
    """Measures the gaps of one page. `widths` has those of each font, by its name."""

    characters: TextPage
    to_page: Matrix
    widths: Mapping[str, Widths]

    def typed_rows(self, parts: Sequence[Part]) -> dict[int, TypedSpaces]:
        """The typed spaces of each line that may be a row, under the start of each of its parts. Usually none."""
        page = ascii_lower_case(self.characters.chars)
        hints = [hint for hint in _HINTS if hint in page]
        has_plan = mentions_plan(page)
        if not (hints or has_plan):
            return {}
        lines = [list(line) for _, line in groupby(parts, lambda part: part[0].baseline)]
        if not any(self._has_status_cell(line, hints) or (has_plan and self._has_date_cells(line)) for line in lines):
            return {}
        return {start: spaces for line in lines if (spaces := self._typed_spaces(line)) for _, _, start in line}

    def _has_status_cell(self, line: Sequence[Part], hints: Sequence[str]) -> bool:
        start, end = _extent(line)
        if not contains_any(self.characters.chars[start:end].lower(), hints):
            return False
        cells = self._cells(line)
        return len(cells) > 1 and any(len(cell.split()) <= MAX_STATUS_WORDS and mentions_status(cell) for cell in cells)

    def _has_date_cells(self, line: Sequence[Part]) -> bool:
        return len(_YEAR.findall(self.characters.chars, *_extent(line))) > 1 and heads_meetings(self._cells(line))

    def _cells(self, line: Sequence[Part]) -> list[str]:
        edges = sorted({*_extent(line), *self._typed_spaces(line)})
        return [cell for left, right in pairwise(edges) if (cell := self.characters.chars[left:right].strip())]

    def _typed_spaces(self, line: Sequence[Part]) -> TypedSpaces:
        """The gaps of several spaces in a line; none if they are only the two that typists put after a sentence."""
        spaces = {}
        is_prose = True
        for part, before, after in _gaps(line):
            count = self._count(part, before, after)
            if count is None:  # the line is justified, or has a tab
                return {}
            if count > 1:
                spaces[after] = count
                ends_sentence = count == 2 and self.characters.chars[before] in ".?!"
                is_prose = is_prose and ends_sentence
        return {} if is_prose else spaces

    def _count(self, part: Part, before: int, after: int) -> int | None:
        """How many spaces fill the gap between two characters; None if no whole number does, or none was written."""
        run, _, _ = part
        start = self.characters.origin(before)
        end = self.characters.origin(after)
        widths = self.widths[run.style.font]
        space = widths[" "] * run.style.size
        if start is None or end is None or space <= 0 or run.rotation:
            return None
        gap = apply(self.to_page, *end)[0] - apply(self.to_page, *start)[0]
        letter = self.characters.chars[before]
        if not letter.isspace():  # otherwise it is the first space of an indent
            if not self.characters.has_written_space(before + 1, after):
                return None
            gap -= widths[letter] * run.style.size
        count = gap / space
        if not 0 < count <= MAX_SPACES:
            return None
        return round(count) if abs(count - round(count)) <= MAX_ERROR_SPACES else None


def _extent(line: Sequence[Part]) -> tuple[int, int]:
    """The indices of a line's first character, and of the one after its last."""
    _, _, start = line[0]
    _, last, last_start = line[-1]
    return start, last_start + len(last)


def _gaps(line: Sequence[Part]) -> Iterator[tuple[Part, int, int]]:
    """Each gap of a line, with the part before it and the indices of the characters on either side."""
    last_part = line[0]
    _, _, before = last_part
    end = before  # of the last word
    for part in line:
        _, raw, start = part
        for word in _WORD.finditer(raw):
            if start + word.start() != end:
                yield last_part, before, start + word.start()
            last_part = part
            end = start + word.end()
            before = end - 1
