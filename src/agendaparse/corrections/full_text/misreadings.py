"""Find the printed words that a correction says were misread.

Most corrections say something else: that the parser chose the wrong words, or too few or too many. A mover who is
changed from Ash to Elm, or a decision that loses its last sentence, must leave the text of the paper as it is.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from typing import Final, NamedTuple

from agendaparse.corrections.find import Steps
from agendaparse.grammar.text import words_in
from agendaparse.grammar.values import has_digits

MAX_SHORT_TOKENS: Final = 3  # of a name or sum, which is compared by its characters
MIN_LIKENESS: Final = 0.5  # the share of tokens or characters that a misreading has right
MAX_STRAY_TOKENS: Final = 2  # that a correction removes from the text; more are printed, but are not of this record
MIN_MATCHED_TOKENS: Final = 6  # that identify a place in the text, if the value has as many
CONTEXT_TOKENS: Final = 2  # on each side of the changed words, in a note

# "pier", "Ash-Elm", "4,120.50", "1.2m" or "£". A semicolon is none, because a record may join lines with it.
_TOKEN: Final = re.compile(r"\w+(?:[.,]\d\w*|-\w+)*|[^\s;]")


class Replacement(NamedTuple):
    """New words for the characters from `start` to `end` of the text that `steps` lead to."""

    steps: Steps
    start: int
    end: int
    words: str


class _Token(NamedTuple):
    steps: Steps
    start: int
    end: int


class _Tokens:
    """The words and signs of some texts in one sequence: `keys` to compare them, and their `places`."""

    def __init__(self, texts: Mapping[Steps, str]) -> None:
        matches = [(steps, match) for steps, text in texts.items() for match in _TOKEN.finditer(text)]
        self.keys = [match[0].casefold() for _, match in matches]
        self.places = [_Token(steps, *match.span()) for steps, match in matches]


class _Edit(NamedTuple):
    """The tokens of a parsed value that are changed, and those of the corrected value that take their place."""

    old: slice
    new: slice


def is_printed(value: str, texts: Iterable[str]) -> bool:
    """Whether some consecutive texts have the words of a value."""
    return _has(_Tokens({(): " ".join(texts)}).keys, _Tokens({(): value}).keys)


def _has(keys: Sequence[str], part: Sequence[str]) -> bool:
    return f" {' '.join(part)} " in f" {' '.join(keys)} "


def repeats(text: str, other: str) -> bool:
    """Whether two texts are copies: they have the same words, or one is a long part of the other."""
    shorter, longer = sorted((_Tokens({(): own}).keys for own in (text, other)), key=len)
    return shorter == longer or (len(shorter) >= MIN_MATCHED_TOKENS and _has(longer, shorter))


def replacements_in(
    texts: Mapping[Steps, str], read: str, value: str, *, is_heading: bool, is_cited: bool = True
) -> Iterator[Replacement]:
    """Yield the replacements that put a correction into the texts that its record was read from.

    Args:
        texts: The texts in printed order, by their paths.
        read: The parsed value.
        value: The corrected value.
        is_heading: Whether the value is printed at the start of its record.
        is_cited: Whether the texts are only the record's own. If not, words that they have twice may be another's.
    """
    printed = _Tokens(texts)
    old = _Tokens({(): read})
    new = _Tokens({(): value})
    for edit in _misreadings(old.keys, new.keys):
        added = words_in(" ".join(new.keys[edit.new]))
        if len(added) > MAX_SHORT_TOKENS and _has(words_in(" ".join(printed.keys)), added):
            continue  # the parser left these words out of the record
        starts = _best_starts(printed.keys, old.keys, edit.old)
        if is_heading:
            firsts = ((start, start - edit.old.start) for start in starts)
            starts = [start for start, first in firsts if _stands_apart(printed, first, first + len(old.keys))][:1]
        elif len(starts) > 1 and not (is_cited and len(old.keys) >= MIN_MATCHED_TOKENS):
            starts = []  # only a whole sentence is corrected in each place
        for start in starts:
            end = start + len(old.keys[edit.old])
            if replacement := _replacement(printed.places, slice(start, end), value, new.places, edit.new):
                yield replacement


def _stands_apart(printed: _Tokens, start: int, end: int) -> bool:
    """Whether some tokens start or end their text, or follow a label or number. A mention in a sentence does not."""
    if start <= 0 or end >= len(printed.keys):
        return True
    before, first, last, after = (printed.places[index].steps for index in (start - 1, start, end - 1, end))
    return before != first or after != last or not printed.keys[start - 1].isalpha()


def missing_words(texts: Iterable[str], read: str, value: str) -> str:
    """The part of a corrected value that some texts lack, with a little context; "" if they have all that changed."""
    printed = words_in(" ".join(texts).casefold())
    old = _Tokens({(): read})
    new = _Tokens({(): value})
    missing = []
    for operation, start, end, first, last in SequenceMatcher(None, old.keys, new.keys, autojunk=False).get_opcodes():
        is_left_out = operation == "delete" and (end - start > MAX_STRAY_TOKENS or start == 0 or end == len(old.keys))
        if operation == "equal" or is_left_out:  # those words are printed, but are not of this record
            continue
        context = 0 if last - first >= MIN_MATCHED_TOKENS else CONTEXT_TOKENS
        span = slice(max(first - context, 0), last + context)
        if (words := words_in(" ".join(new.keys[span]))) and not _has(printed, words):
            missing += new.places[span]
    if not missing or _has(printed, words_in(value.casefold())):
        return ""
    if len(new.keys) < MIN_MATCHED_TOKENS:
        return value
    start = value.rfind(" ", 0, min(token.start for token in missing)) + 1  # "2035/36" is several tokens
    end = f"{value} ".index(" ", max(token.end for token in missing))
    return f"{'… ' if start else ''}{value[start:end]}{' …' if end < len(value) else ''}"


def replaced(text: str, replacements: Iterable[Replacement]) -> str:
    """A text with some replacements. A decision and its clause may give the same one, so overlaps are skipped."""
    limit = len(text)
    for replacement in sorted(set(replacements), reverse=True):
        if replacement.end <= limit:
            text = text[: replacement.start] + replacement.words + text[replacement.end :]
            limit = replacement.start
    return text


def _misreadings(old: Sequence[str], new: Sequence[str]) -> Iterator[_Edit]:
    """The edits that fix misread words. There are none if the new value is another one altogether."""
    matcher = SequenceMatcher(None, old, new, autojunk=False)
    if matcher.ratio() <= MIN_LIKENESS and not _look_alike(old, new):
        return
    for operation, start, end, new_start, new_end in matcher.get_opcodes():
        removed = old[start:end]
        added = new[new_start:new_end]
        if operation == "equal":
            continue
        if start == 0 or end == len(old):  # where the user may have moved the bounds of the record
            is_misreading = len(removed) == len(added) or _look_alike(removed, added)
        else:
            is_misreading = len(removed) - len(added) <= MAX_STRAY_TOKENS
        if is_misreading:
            yield _Edit(slice(start, end), slice(new_start, new_end))


def _look_alike(old: Sequence[str], new: Sequence[str]) -> bool:
    """Whether a few tokens may be a misreading of a few others: "Srnith" of "Smith", or any figure of another."""
    if max(len(old), len(new)) > MAX_SHORT_TOKENS:
        return False
    before = "".join(old)
    after = "".join(new)
    if before and before in after.split("-"):  # "Ash" of "Ash-Wetherington"
        return True
    return (has_digits(before) and has_digits(after)) or SequenceMatcher(None, before, after).ratio() >= MIN_LIKENESS


def _best_starts(printed: Sequence[str], old: Sequence[str], changed: slice) -> list[int]:
    """Where the changed tokens of a value are printed with most of the value around them, if that is enough."""
    removed = old[changed]
    matched = {}
    for start in range(len(printed)):
        end = start + len(removed)
        if printed[start:end] == removed:
            before = _agreement(printed, range(start - 1, -1, -1), old, range(changed.start - 1, -1, -1))
            after = _agreement(printed, range(end, len(printed)), old, range(changed.stop, len(old)))
            matched[start] = before + len(removed) + after
    most = max(matched.values(), default=0)
    if most < min(len(old), MIN_MATCHED_TOKENS):
        return []
    return [start for start, count in matched.items() if count == most]


def _agreement(keys: Sequence[str], indexes: range, other_keys: Sequence[str], other_indexes: range) -> int:
    """For how many steps two sequences are equal."""
    count = 0
    for index, other_index in zip(indexes, other_indexes, strict=False):
        if keys[index] != other_keys[other_index]:
            break
        count += 1
    return count


def _replacement(
    printed: Sequence[_Token], removed: slice, value: str, typed: Sequence[_Token], added: slice
) -> Replacement | None:
    """Replace some printed tokens, with the spaces that the user typed around them. All must be in one text."""
    tokens = printed[removed]
    neighbours = [*printed[removed.start - 1 : removed.start], *printed[removed.stop : removed.stop + 1]]
    owners = {token.steps for token in tokens or neighbours}
    if len(owners) != 1:
        return None
    (steps,) = owners
    has_before = removed.start > 0 and added.start > 0 and printed[removed.start - 1].steps == steps
    has_after = removed.stop < len(printed) and added.stop < len(typed) and printed[removed.stop].steps == steps
    if not (has_before and has_after) and not (tokens and typed[added]):
        return None  # words are inserted or removed only between two others
    start = printed[removed.start - 1].end if has_before else tokens[0].start
    end = printed[removed.stop].start if has_after else tokens[-1].end
    first = typed[added.start - 1].end if has_before else typed[added.start].start
    last = typed[added.stop].start if has_after else typed[added.stop - 1].end
    return Replacement(steps, start, end, value[first:last])
