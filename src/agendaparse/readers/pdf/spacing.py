"""Decide which gaps between characters are word spaces.

A PDF need not contain space characters, so PDFium generates one wherever it sees a gap. It does so too eagerly after
narrow letters ("Cle rk") and in letter-spaced headings ("C O U N C I L"). Ink boxes mislead as well: the ink of "1"
leaves a gap as wide as a space before the next digit. Gaps are therefore measured here between advances, from where
the pen stops after one character to where it starts the next. A space that the producer wrote is always kept.

All tolerances are in ems (multiples of the font size) unless they say otherwise.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from statistics import median_low
from typing import NamedTuple

from agendaparse.document import Run
from agendaparse.readers.pdf.gaps import Part
from agendaparse.readers.pdf.matrix import Matrix, apply, right_of
from agendaparse.readers.pdf.textpage import BLANK, REMOVED, TextPage

MIN_SPACE = 0.15  # the narrowest word space; those of common fonts are 0.22 to 0.33
MIN_DRAWN_SPACE = 0.1  # the narrowest space on a page that is known to have narrow ones
# After a capital of a substituted font that is narrower than the one it replaces: at the start of a word, and inside.
MAX_CAPITAL_GAP = 0.3
MAX_INNER_CAPITAL_GAP = 0.2
OVERHANG = 0.11  # how far the ink of "f" or of an italic letter may reach past its advance
MIN_TRACKING = 0.1  # between letter-spaced letters
MAX_TRACKING = 0.6  # letters that are further apart are in separate columns
MIN_TRACKED_LETTERS = 3
MAX_LETTERS_PER_SPACE = 3  # text with longer words is not letter-spaced
MAX_BEARINGS = 0.7  # ink further apart than this is never one word
COLUMN_GAP = 1.25  # text after a gap this wide starts a column
COLUMN_REACH = 3.0  # vertical distance over which the start of a column carries to other lines
SAME_BASELINE_PT = 0.5
SAME_INK_EDGE_PT = 2.0
SAME_ORIGIN_PT = 0.1

_INNER_BLANKS = re.compile(rf"[{BLANK}](?<=[^{BLANK}].)[{BLANK}]*+(?!\Z)")  # between two other characters


class _Joint(NamedTuple):
    """A gap without a written space between part `position` and the one before it."""

    position: int
    width: float
    between_single_letters: bool


def without_false_spaces(run: Run, raw: str, start: int, characters: TextPage, upright: Matrix) -> str:
    """Replace the spaces that PDFium generated inside the words of one text object by `REMOVED`.

    Args:
        run: The text object.
        raw: Its characters as PDFium lists them.
        start: Index of the first of them.
        characters: All characters of the page.
        upright: Transformation from user space to the page as it is read.
    """
    is_spaced = " " in raw[1:-1] and characters.has_generated_space(start + 1, start + len(raw) - 1)
    if not is_spaced or run.rotation or run.style.size <= 0:
        return raw
    generated = [
        (match.start() - 1, match.end())
        for match in _INNER_BLANKS.finditer(raw)
        if not characters.has_written_space(start + match.start(), start + match.end()) and " " in match[0]
    ]
    if not generated:
        return raw
    glyphs = [offset for offset, letter in enumerate(raw) if letter not in BLANK]

    def gap(pair: tuple[int, int]) -> float:
        return _advance_gap(run, start + pair[0], start + pair[1], characters, upright)

    tracking = 0.0
    if MAX_LETTERS_PER_SPACE * len(generated) >= len(glyphs) and _is_wording(raw):
        usual = median_low(map(gap, pairwise(glyphs)))
        tracking = usual if 0 < usual < MAX_TRACKING else 0.0
    substituted = _has_narrow_capitals([raw[left] for left, _ in generated], characters)
    chars = list(raw)
    for left, right in generated:
        in_word = tracking >= MIN_TRACKING or _may_be_one_word(raw[left], raw[right])
        widest = max(tracking + MIN_SPACE, _gap_after_capital(raw, left, right) if substituted else 0.0)
        if in_word and -MIN_SPACE < gap((left, right)) < widest:
            chars[left + 1 : right] = REMOVED * (right - left - 1)
    return "".join(chars)


def resolve_gaps(parts: Sequence[Part], characters: TextPage, upright: Matrix) -> None:
    """Classify the gaps between consecutive parts of a line, changing their runs.

    Runs that continue a word lose the generated space between them and their boxes are made to touch. A run that the
    producer moved to a column, however little the gap before it, gets `starts_column`.
    """
    if _restore_dropped_spaces(parts, characters, upright):  # this page's spaces are too narrow for PDFium to see
        for part in parts:
            _insert_narrow_spaces(part, characters, upright)
    joints, columns = _find_gaps(parts, characters, upright)
    tracked = set(_letter_spaced(joints, parts))
    for joint in joints:
        before, after = parts[joint.position - 1], parts[joint.position]
        narrow = joint.width < MIN_SPACE and _may_be_one_word(before[0].text.rstrip(), after[0].text.lstrip())
        if narrow or joint in tracked:
            _close_gap(before[0], after[0])
        elif columns and _writes_spaces(before, characters):
            after[0].starts_column = _is_aligned(after, columns, characters, upright)


def _find_gaps(parts: Sequence[Part], characters: TextPage, upright: Matrix) -> tuple[list[_Joint], list[Part]]:
    """The gaps without a written space that may be inside a word, and the parts that start a column."""
    joints: list[_Joint] = []
    columns: list[Part] = []
    for position, ((last, last_raw, last_start), part) in enumerate(pairwise(parts), 1):
        run, raw, start = part
        size = run.style.size
        if abs(last.baseline - run.baseline) > SAME_BASELINE_PT or run.rotation or last.rotation or size <= 0:
            continue
        ink_gap = (run.box.x0 - last.box.x1) / size
        spaced = last_raw[-1] in BLANK
        if ink_gap > COLUMN_GAP:
            columns.append(part)
        elif -MIN_SPACE < ink_gap < MAX_BEARINGS and (spaced or ink_gap > MIN_SPACE):
            left = last_start + len(last_raw.rstrip(BLANK)) - 1
            right = start + len(raw) - len(raw.lstrip(BLANK))
            if not characters.has_written_space(left + 1, right):
                width = _advance_gap(last, left, right, characters, upright)
                is_single = left == last_start or characters.is_in_phrase(left)
                is_before_single = len(raw.strip(BLANK)) == 1 or characters.is_in_phrase(right)
                joints.append(_Joint(position, width, is_single and is_before_single))
    return joints, columns


def _restore_dropped_spaces(parts: Sequence[Part], characters: TextPage, upright: Matrix) -> bool:
    """Put back narrow spaces that were text objects of their own, and return whether there were any.

    PDFium drops such an object, and generates a space in its place only if the gap is wide.
    """
    after_space = characters.after_space
    if not after_space:
        return False
    restored = False
    for (last, last_raw, last_start), (run, raw, start) in pairwise(parts):
        if start not in after_space or last_raw[-1] in BLANK or raw[0] in BLANK or run.rotation or last.style.size <= 0:
            continue
        on_one_line = abs(last.baseline - run.baseline) <= SAME_BASELINE_PT
        if on_one_line and _is_narrow_space(last, last_start + len(last_raw) - 1, start, characters, upright):
            last.text += " "
            restored = True
    return restored


def _insert_narrow_spaces(part: Part, characters: TextPage, upright: Matrix) -> None:
    """Separate the words of a run between which the producer only moved the pen."""
    run, raw, start = part
    indices = [index for index, letter in enumerate(raw, start) if letter != REMOVED]
    shown = raw.replace(REMOVED, "")
    if run.rotation or run.style.size <= 0 or run.text.rstrip() != shown.rstrip():
        return
    chars = list(run.text)
    for offset, ((left, right), pair) in enumerate(zip(pairwise(shown), pairwise(indices), strict=True)):
        if left.islower() and right.isalnum() and _is_narrow_space(run, *pair, characters, upright):
            chars[offset] += " "
    run.text = "".join(chars)


def _is_narrow_space(run: Run, left: int, right: int, characters: TextPage, upright: Matrix) -> bool:
    allowed = OVERHANG / 2 if run.style.italic or characters.chars[left] == "f" else 0.0  # it may not overhang
    return MIN_DRAWN_SPACE + allowed < _advance_gap(run, left, right, characters, upright) < MAX_CAPITAL_GAP


def _advance_gap(run: Run, left: int, right: int, characters: TextPage, upright: Matrix) -> float:
    """The gap in ems between two characters, the left of which belongs to `run`."""
    extent = characters.advance_box(left)
    origin = characters.origin(right)
    if extent is None or origin is None:
        return MAX_TRACKING
    gap = (apply(upright, *origin)[0] - right_of(upright, extent)) / run.style.size
    # PDFium widens the advance box to include the ink.
    return gap + OVERHANG if run.style.italic or characters.chars[left] == "f" else gap


def _has_narrow_capitals(before_gaps: Sequence[str], characters: TextPage) -> bool:
    """Whether generated spaces follow only capitals that are not words ("P resent"), on a page with real spaces."""
    capitals = all("B" <= letter <= "Z" and letter != "I" for letter in before_gaps)
    return bool(before_gaps) and capitals and characters.spaces_are_written


def _gap_after_capital(raw: str, left: int, right: int) -> float:
    """The widest gap after a narrow capital that is not a space. An initial before a name keeps its space."""
    following = raw[right : right + 2]
    if not (following[0].islower() or (following.isalpha() and following.isupper() and len(following) == 2)):
        return 0.0
    # The width of "J" differs most between fonts, and no word ends in it.
    is_inner = raw[max(left - 1, 0) : left].isalpha() and raw[left] != "J"
    return MAX_INNER_CAPITAL_GAP if is_inner else MAX_CAPITAL_GAP


def _may_be_one_word(before: str, after: str) -> bool:
    """Whether the characters around a gap can be neighbours in a word or number; "10." and "Finance" cannot."""
    left, right = before[-1:], after[:1]
    if right.isalpha():
        return left.isalpha() and (right.islower() or left.isupper())
    if right.isdecimal():
        return left.isdecimal() or left in "£/"
    if right == "-":  # "2031-32"
        return left.isdecimal()
    return right in ".,:;)’/" and not after.startswith("..")


def _is_wording(text: str) -> bool:
    """Whether text is mostly letters; evenly spaced digits and ticks are cells of a table."""
    chars = sum(map(str.isalpha, text))
    return chars >= MIN_TRACKED_LETTERS and 2 * chars > len(text) - text.count(" ")


def _letter_spaced(joints: Sequence[_Joint], parts: Sequence[Part]) -> Iterator[_Joint]:
    """The gaps inside letter-spaced words that are drawn one character at a time."""
    singles = [joint for joint in joints if joint.between_single_letters]
    for _, group in groupby(enumerate(singles), key=lambda entry: entry[1].position - entry[0]):
        chain = [joint for _, joint in group]
        first, last = chain[0].position - 1, chain[-1].position
        has_word = any(len(raw.strip(BLANK)) > 1 for _, raw, _ in parts[first : last + 1])
        if has_word or _touch(parts, first - 1) or _touch(parts, last):  # the spaces around initials: "Cllr J R Hale"
            continue
        text = "".join(run.text for run, _, _ in parts[first : last + 1])
        tracking = median_low(joint.width for joint in chain)
        if tracking < MAX_TRACKING and _is_wording(text):
            yield from (joint for joint in chain if joint.width < tracking + MIN_SPACE)


def _touch(parts: Sequence[Part], position: int) -> bool:
    """Whether a part and the next have no gap between them."""
    if not 0 <= position < len(parts) - 1:
        return False
    run, following = parts[position][0], parts[position + 1][0]
    return abs(following.box.x0 - run.box.x1) < MIN_TRACKING * run.style.size


def _close_gap(last: Run, run: Run) -> None:
    last.text = last.text.rstrip(" ")
    run.text = run.text.lstrip(" ")
    last.box = last.box._replace(x1=max(last.box.x1, run.box.x0))


def _writes_spaces(part: Part, characters: TextPage) -> bool:
    """Whether the producer wrote the spaces inside a part, so that it had a reason to write none after it."""
    _, raw, start = part
    offset = raw.rstrip().rfind(" ")
    return offset > 0 and not characters.is_generated(start + offset)


def _is_aligned(part: Part, columns: Sequence[Part], characters: TextPage, upright: Matrix) -> bool:
    """Whether a part starts exactly where a column starts on a nearby line."""

    def left_edge(of: Part) -> float:
        return apply(upright, *(characters.origin(of[2]) or (0.0, 0.0)))[0]

    run = part[0]
    return any(
        abs(other[0].box.x0 - run.box.x0) < SAME_INK_EDGE_PT
        and abs(other[0].baseline - run.baseline) < COLUMN_REACH * run.style.size
        and abs(left_edge(other) - left_edge(part)) < SAME_ORIGIN_PT
        for other in columns
    )
