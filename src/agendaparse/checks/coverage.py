"""Coverage: how much of the printed text the typed records hold. `Section.blocks` does not count."""

from __future__ import annotations

from collections.abc import Iterable
from collections.abc import Set as AbstractSet
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS, WEEKDAYS, find_dates, find_times
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.values import has_digits
from agendaparse.models import AgendaPack
from agendaparse.models.texts import texts_in
from agendaparse.split import Paper

HELD = 0.55  # share of a block's word pairs that must stand in the result
LABEL = 2  # words of a label without names behind it
_WORD = regex.compile(r"[^\W_]+")
# Words around dates, times and numbers that say what these are; the result says it by the name of a field.
_LEAD_INS = regex.compile(
    r"\b(?:minutes|meeting|held|commenc\w+|start\w*|time|date|dated|despatched|published|clos\w+|conclud\w+|finish\w*|"
    r"ended|was|at|on|as|of|the|and|be|to|next|tel(?:ephone)?|e-?mail|ask for|direct dial|ext(?:ension)?|from|for|"
    rf"present|members?|{CLLRS}|apologies|absence|were|received|tendered|given|chair\w*|"
    r"a|above|in|regular|you|are|hereby|summoned|attend)\b",
    regex.IGNORECASE,
)
_DAY = regex.compile(r"\d+(?:st|nd|rd|th)")  # of a date that a line's end cut
_SAYS_MORE = regex.compile(r"[\p{L}:]|\d[/.\-]\d+[/.\-]\d")  # words, a time, or a date in figures
_IN_DATES = frozenset(
    _WORD.findall(" ".join((*MONTHS, *WEEKDAYS)).casefold())
    + "a am ask by day dial direct dydd e h hanner hours hrs m mail midday midnight noon nos o p pm s y".split()
)
_FORMULAS = frozenset(("closing", "heading of the agenda", "column heading"))  # roles whose words hold no fact


class Coverage(NamedTuple):
    """The number of words in a paper that should have records, and how many of them no record holds."""

    words: int = 0
    unclaimed: int = 0

    @property
    def share(self) -> float | None:
        """The share of the words that records hold; None if there are no words."""
        return round(1 - self.unclaimed / self.words, 3) if self.words else None


def check_coverage(pack: AgendaPack, papers: Iterable[Paper], ctx: Context) -> list[Coverage]:
    """Return the coverage of each paper, and note `unclaimed-text` for those with blocks that no record holds.

    Pairs of neighbouring words are compared, so text still counts as held after it was joined, split at its label or
    cleared of struck-through words.
    """
    result = Result(pack)
    return [_check_paper(paper, result, ctx) for paper in papers]


def _check_paper(paper: Paper, result: Result, ctx: Context) -> Coverage:
    if paper.kind == "appendix":  # only its tables become records
        return Coverage()
    blocks = [block for block in paper.blocks if block.text and not _is_formula(block)]
    missing = result.lacks({block.text for block in blocks})
    lost = [block for block in blocks if block.text in missing]
    words, unclaimed = sum(block.word_count for block in blocks), sum(block.word_count for block in lost)
    if lost:
        start = " ".join(max(lost, key=lambda block: block.word_count).text.split()[:8])
        name = f"{paper.kind.replace('_', ' ')}{f' {paper.title!r}' if paper.title else ''}"
        message = f"{unclaimed} words of the {name} are in no typed record: “{start} …”"
        ctx.add_diagnostic("unclaimed-text", message, lost, counts={"unclaimed": unclaimed, "words": words})
    return Coverage() if paper.kind == "other" else Coverage(words, unclaimed)


def _is_formula(block: Block) -> bool:
    """Whether a block only says what the name of a field says: that a meeting closed, or whom a list names."""
    role = block.role.name if block.role else ""
    labels = role == "attendance label" or block.text.endswith(":")
    return role in _FORMULAS or (labels and len(_WORD.findall(block.text)) <= LABEL)


class Result:
    """The words of a pack, to tell what is in no part of it."""

    def __init__(self, pack: AgendaPack) -> None:
        """Gather every text of the pack and its word pairs."""
        self._texts = set(texts_in(pack))
        self._pairs: set[tuple[str, str]] = set()
        self._words: set[str] = set()
        for text in self._texts:
            found = _WORD.findall(text.casefold())
            self._pairs.update(pairwise(found))
            self._words.update(found)

    def lacks(self, texts: AbstractSet[str]) -> set[str]:
        """Those of the texts that stand nowhere in the pack."""
        others = texts - self._texts  # cells say the same again and again
        return {text for text in others if not _is_in_result(text, self._pairs, self._words)}


def _is_in_result(text: str, pairs: set[tuple[str, str]], words: set[str]) -> bool:
    found = _WORD.findall(text.casefold())
    if _held(found, pairs, words):
        return True
    # The second look is dear: not for mere figures, nor where too many words are strange to the result and stay so.
    if _SAYS_MORE.search(text) is None or len([w for w in found if w not in words and not _may_go(w)]) > (
        1 - HELD
    ) * len(found):
        return False
    rest = _plain(text)
    if rest == text:
        return _is_list_of_names(text, words)
    left = [word for word in _WORD.findall(rest.casefold()) if word not in _IN_DATES and not _DAY.fullmatch(word)]
    return _held(left, pairs, words) or _is_list_of_names(rest, words)


@lru_cache(maxsize=4096)
def _may_go(word: str) -> bool:
    """Whether a word may be part of a date, a time or what leads up to it."""
    return word in _IN_DATES or has_digits(word) or _LEAD_INS.fullmatch(word) is not None


def _is_list_of_names(text: str, words: set[str]) -> bool:
    """Whether a text is mostly capitalised words, all of them in the result: a list of people, each a record."""
    found = _WORD.findall(text)
    named = sum(word[0].isupper() for word in found)
    return named >= 0.6 * len(found) and all(word.casefold() in words for word in found)


def _plain(text: str) -> str:
    """A text without what the result holds in another form (dates, times), and the words that lead up to it."""
    spans = [(found.start, found.end) for found in find_dates(text)]
    spans += [(found.start, found.end) for found in find_times(text)]
    for start, end in sorted(spans, reverse=True):
        text = f"{text[:start]} {text[end:]}"
    return _LEAD_INS.sub(" ", text)


def _held(found: list[str], pairs: set[tuple[str, str]], words: set[str]) -> bool:
    if len(found) < 2:
        return not found or found[0] in words
    return len([1 for pair in pairwise(found) if pair in pairs]) >= HELD * (len(found) - 1)
