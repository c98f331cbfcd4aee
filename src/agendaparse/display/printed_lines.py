"""Cut the text of a decision, recommendation or motion into the lines in which it was printed.

A record stores its text as one line, and knows where each printed block starts in it
(`models/context/paper_text.py`). A line also starts at each clause and bullet, which are all that an edited text, or a
record that was never in a pack, has. Joined again, the lines equal the text.
"""

import re
from collections.abc import Container, Iterable, Mapping, Sequence
from itertools import pairwise

from agendaparse.display.view import OutlineLine, shortened
from agendaparse.grammar.numbers.clause_series import ClauseSeries, continues_series, is_first_label
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.grammar.text import letters_of
from agendaparse.models.context.paper_text import LABEL_PUNCTUATION, LineStart, checksum
from agendaparse.models.context.parents import line_starts_of

OPENING_WORDS = 6  # that identify a clause
MAX_SUBHEADING_CHARS = 80
MAX_GIST_CHARS = 170
_WORD = re.compile(rf"{BULLET}|[^\s{BULLET}]+")
_SUM_OF_MONEY = re.compile(r"\d+\.\d\d")


def printed_lines(record: object, text: str, clauses: Iterable[tuple[str, str]] = ()) -> list[OutlineLine]:
    """Cut one of a record's texts into lines, given the label and text of each of its clauses."""
    return split_lines(text, clauses, starts_in(record, text))


def starts_in(record: object, text: str) -> Sequence[LineStart]:
    """Where printed blocks start in one of a record's texts."""
    return line_starts_of(record).get(checksum(text), ())


def split_lines(
    text: str, clauses: Iterable[tuple[str, str]] = (), printed: Sequence[LineStart] = ()
) -> list[OutlineLine]:
    """Cut a text into lines, given the label and text of each of its clauses, and where its printed blocks start."""
    matches = list(_WORD.finditer(text))
    words = [match[0] for match in matches]
    if printed:  # "317.00" may have been read as a label, although it is in the middle of a row
        clauses = [(label, clause) for label, clause in clauses if not _SUM_OF_MONEY.fullmatch(label)]
    by_offset = {start.offset: start for start in printed}
    of_blocks = {index: by_offset[match.start()] for index, match in enumerate(matches) if match.start() in by_offset}
    starts = _find_starts(words, {_key(label, _WORD.findall(clause)) for label, clause in clauses}, of_blocks)
    lines = []
    for first, end in pairwise([*starts, len(words)]):
        label = words[first] if starts[first] else ""
        own_words = words[first + 1 : end] if label else words[first:end]
        is_heading = not label and first in of_blocks and of_blocks[first].is_heading
        lines.append(OutlineLine(" ".join(own_words), label, is_subheading=is_heading))
    return _with_depths(_with_subheadings(lines))


def _key(label: str, words: Sequence[str]) -> tuple[str, ...]:
    """The label and the first words of a clause, without punctuation."""
    return tuple(word.strip(LABEL_PUNCTUATION) for word in (label, *words[:OPENING_WORDS]))


def _find_starts(
    words: Sequence[str], clauses: Container[tuple[str, ...]], blocks: Mapping[int, LineStart]
) -> dict[int, bool]:
    """Whether each line has a label, by the index of that or of its first word, in order."""
    starts = {0: False} if words else {}
    bare = tuple(word.strip(LABEL_PUNCTUATION) for word in words)
    for index, word in enumerate(words):
        if word == BULLET:
            starts[index] = True
            continue
        if not index or starts.get(index - 1):
            continue
        block = blocks.get(index)
        is_clause = any(bare[index - 1 : index + count + 1] in clauses for count in range(OPENING_WORDS))
        if is_clause or (block and block.has_label):
            starts[index - 1] = True
        elif block and not _runs_on(words[index - 1], word):
            starts[index] = False
    return starts


def _runs_on(before: str, word: str) -> bool:
    """Whether a block only continues a sentence, as after "RESOLVED that" or the end of a page."""
    if before in ("the", "an"):
        return True
    return word[0].islower() and before[-1].isalnum() and before not in ("and", "or")


def _with_subheadings(lines: Sequence[OutlineLine]) -> list[OutlineLine]:
    """Mark each short line above a list that is no sentence. The first line is the start of one."""
    marked = list(lines)
    for index, (line, following) in enumerate(pairwise(lines)):
        is_title = len(line.text) <= MAX_SUBHEADING_CHARS and not line.text.endswith((".", ",", ";", ":"))
        if index and is_title and line.text[:1].isupper() and following.label and not line.label:
            marked[index] = line._replace(is_subheading=True)
    return marked


def _with_depths(lines: Sequence[OutlineLine]) -> list[OutlineLine]:
    """Indent each new style of label further. A line without one stays under its clause, or above its list."""
    series = ClauseSeries()
    placed = []
    label = ""
    for line in lines:
        depth = series.depth
        if any(map(str.isalnum, line.label)):
            label = line.label if series.is_next(line.label) else _in_style_of(label, line.label)
            series.add(label)
            depth = max(series.depth - 1, 0)
        placed.append(line._replace(depth=depth))
    for index in reversed(range(len(placed) - 1)):
        line, following = placed[index : index + 2]
        if not line.label and line.is_introduction:
            placed[index] = line._replace(depth=min(line.depth, following.depth))
    return placed


def _in_style_of(before: str, label: str) -> str:
    """A label in the style of the one before, if it is the next in that list but for a slip: "b." after "(A)"."""
    if not before or is_first_label(label):
        return label
    value = label.strip(LABEL_PUNCTUATION)
    restyled = before.replace(before.strip(LABEL_PUNCTUATION), value.upper() if before.isupper() else value.lower())
    return restyled if continues_series(before, restyled) else label


def gist(lines: Sequence[OutlineLine], original: str | None = None) -> str:
    """A text in one short line. An amendment that reprints the `original` motion starts at its first new line."""
    first = first_new_line(lines, original) or 0
    text = shortened(" ".join(line.full_text for line in lines[first:]), MAX_GIST_CHARS)
    return f"… {text}" if first else text


def first_new_line(lines: Sequence[OutlineLine], original: str | None) -> int | None:
    """The index of the first line that is not in an earlier text; None if they all are."""
    known = letters_of(original or "")
    return next((index for index, line in enumerate(lines) if letters_of(line.text) not in known), None)


def contains_wording(text: str | None, part: str | None) -> bool:
    """Whether a text has all of another, whatever their case, spaces and punctuation."""
    return letters_of(part or "") in letters_of(text or "")
