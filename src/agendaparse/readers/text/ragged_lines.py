"""Rejoin plain text whose lines break at any point, as in a web page whose tags were deleted.

The length of a line shows little there. What the wording leaves open is decided by the text's own habits. In these
comments " / " marks a line break.
"""

from collections import Counter, defaultdict
from collections.abc import Sequence
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import is_label
from agendaparse.grammar.line_breaks import Break, judge_break, starts_with_year
from agendaparse.grammar.names.titles import ANY_CLLR, ANY_TITLE
from agendaparse.grammar.numbers.labels import BULLETS, DASH_BULLETS, parse_label
from agendaparse.grammar.sentences import ends_clause, ends_in_abbreviation

MIN_RAGGED_BREAKS = 3  # of a short line whose sentence continues on a long one
MIN_RAGGED_SHARE = 0.05  # of the breaks inside sentences
MAX_STUB_WORDS = 3  # on a line that was broken early
MAX_OPEN_LINES = 3  # after which a bracket or quotation mark is taken never to close
MAX_FIELD_WORDS = 4  # in the label of a field
MIN_PROSE_CHARS = 40  # a line this long was not broken early
FULL_SHARE = 0.95  # of the margin, with the next word
MARGIN_QUANTILE = 0.95  # of the line lengths
MAX_LABEL_CHARS = 40  # at the start of a line, in which its label is looked for

_NEEDS_MORE = regex.compile(rf"(?:^|[\s(/])(?:{ANY_TITLE}|Acting|Deputy|was|were)$")
_VERB = regex.compile(r"\b(?:is|are|was|were|be|been|has|have|had|will|would|\p{Ll}{3,}ed)\b")
_STARTS_LINE = regex.compile(rf"(?:That|THAT|The|There|It|To|Mayor|{ANY_CLLR})\b")
_FIELD = regex.compile(r"\p{Lu}[^:]{0,40}:(?:\s\s|$)")


def is_ragged(text: str) -> bool:
    """Return whether lines break at any point. In print, no line is continued by one that is twice as long."""
    lines = (line.strip() for line in text.split("\n"))
    inside = [(a, b) for a, b in pairwise(lines) if a[-1:].isalpha() and b[:1].islower() and not _has_label(b)]
    early = sum(len(below) >= max(MIN_PROSE_CHARS, 2 * len(above)) for above, below in inside)
    return early >= max(MIN_RAGGED_BREAKS, MIN_RAGGED_SHARE * len(inside))


def ragged_paragraphs(text: str) -> list[list[str]]:
    """Group the lines of a text for which `is_ragged` is true into paragraphs."""
    lines = [line.strip() for line in text.split("\n")]
    habits = _Habits([line for line in lines if line])
    paragraphs: list[list[str]] = []
    for index, line in enumerate(lines):
        following = lines[index + 1] if index + 1 < len(lines) else ""
        if index and lines[index - 1] and line and habits.continues(paragraphs[-1], line, following):
            paragraphs[-1].append(line)
        elif line:
            paragraphs.append([line])
    return paragraphs


def _has_label(line: str) -> bool:
    return parse_label(line[:MAX_LABEL_CHARS]) is not None


def _after_label(line: str) -> str:
    label = parse_label(line[:MAX_LABEL_CHARS])
    return line[label.end :] if label else line


def _is_field(line: str) -> bool:
    """Whether a line starts with the label of a field: "Venue:", "Present:    Cllr Ash"."""
    field = _FIELD.match(line)
    return field is not None and len(field.group().split()) <= MAX_FIELD_WORDS


def _is_bare_field(text: str) -> bool:
    """Whether a text is only the label of a field with one value, unlike "Present:" or "The Committee:"."""
    return _is_field(text) and text.count(":") == 1 and not is_label(text) and not _STARTS_LINE.match(text)


def _starts_field(line: str, following: str) -> bool:
    """Whether a line starts with a label, which may end on the next: "Also / Present:"."""
    if _is_field(line) or is_label(line):
        return True
    joined = f"{line} {following}"
    return (" " not in following and _is_field(joined)) or is_label(joined)


def _wraps_label(above: str, line: str) -> bool:
    """Whether a line starts with the rest of a label: "In / Attendance: Ann Ash"."""
    return is_label(f"{above} {line.split(':')[0]}") and not _STARTS_LINE.match(line)


def _is_unfinished(paragraph: Sequence[str]) -> bool:
    """Whether a paragraph ends in a word such as "Councillor", or inside brackets or quotation marks."""
    return _NEEDS_MORE.search(paragraph[-1]) is not None or _is_open(" ".join(paragraph[-MAX_OPEN_LINES:]))


class _Habits:
    """What a text shows about its own lines: the margin, the words that go together, and the lines that recur."""

    def __init__(self, lines: Sequence[str]) -> None:
        lengths = sorted(map(len, lines)) or [0]
        self._margin = lengths[round(MARGIN_QUANTILE * (len(lengths) - 1))]
        self._word_pairs = {pair for line in lines for pair in pairwise(line.split())}
        # A line of its own, such as "Carried", recurs and is never continued or a continuation.
        breaks = [(a, b) for a, b in pairwise(lines) if judge_break(a, b) >= Break.PAUSE and not _has_label(b)]
        broken = {line for pair in breaks for line in pair}
        self._followers: dict[str, set[str]] = defaultdict(set)
        for above, below in pairwise(lines):
            self._followers[above].add(below)
        self._standalone = {line for line, count in Counter(lines).items() if count > 1 and line not in broken}

    def continues(self, paragraph: Sequence[str], line: str, following: str) -> bool:
        """Whether a line belongs to the paragraph above it."""
        above = paragraph[-1]
        if len(paragraph) == 1 and not _after_label(above):  # a number or bullet above its text
            return above in BULLETS or not (above.isdecimal() or self._starts_item(line))
        if self._starts_item(line):
            return line[0] in DASH_BULLETS and paragraph[0][0] not in DASH_BULLETS and above[-1].isalnum()
        verdict = judge_break(above, line)
        if above.endswith(":") and len(paragraph) <= 2 and _is_bare_field(" ".join(paragraph)):
            return not (_is_field(line) or _STARTS_LINE.match(line))  # the value of a field
        if verdict is Break.END:
            return ends_in_abbreviation(above) and self._is_full(above, line)
        if verdict >= Break.PAUSE or _is_unfinished(paragraph) or _wraps_label(above, line):
            return True
        return self._continues_by_habit(paragraph, line, following)

    def _continues_by_habit(self, paragraph: Sequence[str], line: str, following: str) -> bool:
        """Decide a break that the wording leaves open. "Harbour / Board" is joined if another line has both words."""
        if _after_label(paragraph[0]).startswith(("That", "The ")) and self._completes_sentence(line, following):
            return True
        above = paragraph[-1]
        is_known_pair = (above.split()[-1], line.split()[0]) in self._word_pairs
        if line[0] == "&" or (is_known_pair and (" " not in above or f"{above} {line}" in self._followers)):
            return True
        if _starts_field(line, following) or is_label(above):
            return False
        return is_known_pair or self._is_cut(paragraph, line, following)

    def _starts_item(self, line: str) -> bool:
        """Whether a line starts with a label. A number that one space follows may be a quantity or a day."""
        label = parse_label(line[:MAX_LABEL_CHARS])
        if label is None or starts_with_year(line):
            return False
        is_plain = label.kind in ("number", "decimal") and not label.style
        return not is_plain or label.end >= len(line) or label.end - len(label.raw) > 1

    def _is_full(self, above: str, below: str) -> bool:
        return len(" ".join(above.split())) + len(below.split()[0]) >= FULL_SHARE * self._margin

    def _is_cut(self, paragraph: Sequence[str], line: str, following: str) -> bool:
        """Whether a line without closing punctuation is continued by one that starts with a capital or a digit."""
        above = paragraph[-1]
        if _STARTS_LINE.match(line) or (line[0] == "(" and (line[-1] == ")")):
            return False
        words = _after_label(above)
        is_stub = len(words.split()) <= MAX_STUB_WORDS
        if len(paragraph) == 1 and words != above and is_stub:  # "4.  Harbour / Fees"
            return line not in self._standalone or len(words.split()) == 1
        if line in self._standalone or self._heads_text(above) or (line.isupper() and not above.isupper()):
            return False
        if self._is_full(above, line) or above.endswith(("’s", "'s")) or line[0] == "(":
            return True
        if _VERB.search(" ".join(paragraph[:MAX_STUB_WORDS])) or _STARTS_LINE.match(paragraph[0]):
            return self._completes_sentence(line, following)
        return is_stub and self._completes_title(paragraph, line, following)

    def _completes_title(self, paragraph: Sequence[str], line: str, following: str) -> bool:
        """Whether a line is the rest of a title that broke after a few words: "Harbour / Fees and Charges"."""
        above = paragraph[-1]
        if not above[-1].isalpha() or _VERB.search(line):
            return False
        is_first_word = len(paragraph) == 1 and " " not in above and " " in line
        return is_first_word or (above + line).isupper() or self._is_full(line, following or line)

    def _completes_sentence(self, line: str, following: str) -> bool:
        """Whether a line reads as the rest of a sentence, and not as a heading or a new sentence."""
        runs_on = len(line) >= MIN_PROSE_CHARS or judge_break(line, following) >= Break.PAUSE
        return (runs_on or ends_clause(line)) and not _STARTS_LINE.match(line)

    def _heads_text(self, line: str) -> bool:
        return line in self._standalone and len(self._followers.get(line, ())) > 1


def _is_open(text: str) -> bool:
    """Whether a text ends inside brackets or quotation marks."""
    return any(text.rfind(opening) > text.rfind(closing) for opening, closing in ("()", "“”", "‘’"))
