"""Pointers, as a model writes them, and selectors, as they are stored.

A pointer names a block of the request and quotes it: "[7] Allotment rents", or "[9] that the rent ... [10] 1 October."
"[7#2] rents" is the second occurrence in the block.

Block numbers change when layout does, so `anchor` turns a pointer into a selector, which has the quote with its page
and context like a W3C text quote selector. `locate` finds selectors in the text that this version lays out.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from itertools import product, takewhile
from statistics import median_low

from pydantic import BaseModel

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import fold
from agendaparse.model_reader.text import NumberedText, Span, words_of

CONTEXT_WORDS = 8  # stored on each side of a quote
MIN_CONTEXT_WORDS = 2  # that identify one of several occurrences on another page, or without pages
MAX_CHANGED_WORDS = 4  # that a later version may take out of a quote, or put in: "Page 2 of 4"
NEIGHBOURS = 3  # blocks by which a pointer's number may be wrong

_BLOCK_NUMBER = regex.compile(r"\[(\d{1,9})(?: [a-z ]{1,12})?(?:#(\d{1,3}))?\]")  # "[7]", "[7 bold]", "[7#2]"
_ELLIPSIS = regex.compile(r"\.{3}|…")
_LEADING_PUNCTUATION = regex.compile(r"[^\p{L}\p{N}\s]{0,4}")
_TRAILING_PUNCTUATION = regex.compile(r"(?r)[^\p{L}\p{M}\p{N}\s]{0,4}")


class Quote(BaseModel):
    """Words of a request, with what identifies them among their other occurrences.

    Attributes:
        exact: The words, as the model quoted them.
        page: The PDF page of their block.
        prefix: The words before them.
        suffix: The words after them.
        position: The number of words before them in the request.
    """

    exact: str
    page: int | None
    prefix: str
    suffix: str
    position: int


class Selector(BaseModel):
    """A span of text: the words that it starts with and, if it is longer, those that it ends with."""

    start: Quote
    end: Quote | None = None


def anchor(pointer: str, text: NumberedText) -> Selector | None:
    """Find a pointer in the text of its request. Return None if it is malformed or its words are not there."""
    quotes = _quotes(pointer)
    if not quotes:
        return None
    first = _nearest(*quotes[0], text, ending=False, earliest=0)
    if first is None or len(quotes) == 1:
        return None if first is None else Selector(start=first)
    last = _nearest(*quotes[-1], text, ending=True, earliest=first.position)
    return None if last is None else Selector(start=first, end=last)


def locate(selectors: Mapping[str, Selector], text: NumberedText, pages: range | None) -> dict[str, Span | None]:
    """Return the printed text that each selector of an answer selects, or None if this text does not have it.

    Args:
        selectors: The selector of each pointer.
        text: The text of the paper, of which the request may have shown only a part.
        pages: The paper's PDF pages. A quote from another page is not in this paper, even if its words are.
    """
    found = ((text.occurrences(words_of(selector.start.exact)), selector.start) for selector in selectors.values())
    shift = median_low([starts[0] - quote.position for starts, quote in found if len(starts) == 1] or [0])
    return {
        pointer: _span(selector, text, shift) if _is_within(selector.start, pages) else None
        for pointer, selector in selectors.items()
    }


def count_in_place(selectors: Iterable[Selector], text: NumberedText, pages: range | None) -> int:
    """Count the selectors whose first words are on their page or, without pages, have most of their context."""

    def is_in_place(quote: Quote, run: range) -> bool:
        if quote.page is not None and quote.page == text.entry_of(run.start).page:
            return True
        return 3 * _agreement(quote, text, run) >= 2 * len(f"{quote.prefix} {quote.suffix}".split())

    quotes = (selector.start for selector in selectors if _is_within(selector.start, pages))
    return sum(any(is_in_place(quote, run) for run in text.spellings(words_of(quote.exact))) for quote in quotes)


def _is_within(quote: Quote, pages: range | None) -> bool:
    return pages is None or quote.page is None or quote.page in pages


def _span(selector: Selector, text: NumberedText, shift: int) -> Span | None:
    closing = selector.end or selector.start
    first = _best_occurrence(selector.start, text, shift, earliest=0)
    if first is None:
        return None
    last = first if selector.end is None else _best_occurrence(closing, text, shift, earliest=first.start)
    if last is None:
        return None
    start = text.bounds[first[0]][0]
    end = text.bounds[last[-1]][1]
    leading = _LEADING_PUNCTUATION.match(selector.start.exact)
    trailing = _TRAILING_PUNCTUATION.match(closing.exact)
    start -= _agreeing(leading[0][::-1] if leading else "", text.text[max(0, start - 4) : start][::-1])
    end += _agreeing(trailing[0] if trailing else "", text.text[end : end + 4])
    return text.span(start, end)


def _quotes(pointer: str) -> list[tuple[int, int, str]]:
    """The block number, the occurrence (0 for any) and the words of each quote. "[3] The rent ... May" has two."""
    before, *parts = _BLOCK_NUMBER.split(pointer)
    if before.strip():
        return []
    return [
        (int(number), int(occurrence or 0), words.strip(" |\n"))
        for number, occurrence, quoted in zip(parts[::3], parts[1::3], parts[2::3], strict=True)
        for words in _ELLIPSIS.split(quoted)
        if words_of(words)
    ]


def _nearest(
    number: int, occurrence: int, quoted: str, text: NumberedText, *, ending: bool, earliest: int
) -> Quote | None:
    """The occurrence of some words in a block or, failing that, in the nearest neighbour."""
    words = words_of(quoted)

    def rank(start: int) -> tuple[int, bool, bool]:
        last = start + len(words) - 1
        blocks = text.entry_of(start).number, text.entry_of(last).number
        ends_block = last + 1 == len(text.words) or text.entry_of(last + 1).number != blocks[1]
        printed = text.text[text.bounds[start][0] : text.bounds[last][1]]
        return max(blocks[0] - number, number - blocks[1], 0), ending and not ends_block, printed not in quoted

    starts = text.occurrences(words)
    if occurrence:
        in_block = [start for start in starts if text.entry_of(start).number == number]
        starts = in_block[occurrence - 1 : occurrence] or starts
    start = min((start for start in starts if start >= earliest), key=rank, default=None)
    if start is None or rank(start)[0] > NEIGHBOURS:
        return None
    prefix, suffix = _context(text, start, len(words))
    page = text.entry_of(start).page
    return Quote(exact=quoted, page=page, prefix=" ".join(prefix), suffix=" ".join(suffix), position=start)


def _best_occurrence(quote: Quote, text: NumberedText, shift: int, *, earliest: int) -> range | None:
    """The occurrence with the most of the quote's context; then the one on its page; then the nearest.

    `shift` is the number of words by which the answer's other quotes have moved.
    """

    def rank(run: range) -> tuple[int, bool, int]:
        is_on_page = quote.page is not None and text.entry_of(run.start).page == quote.page
        return -_agreement(quote, text, run), not is_on_page, abs(run.start - shift - quote.position)

    runs = text.spellings(words_of(quote.exact)) or _changed_occurrences(quote, text)
    best = min((run for run in runs if run.start >= earliest), key=rank, default=None)
    is_guess = best is not None and len(runs) > 1 and rank(best)[1] and -rank(best)[0] < MIN_CONTEXT_WORDS
    return None if is_guess else best


def _changed_occurrences(quote: Quote, text: NumberedText) -> list[range]:
    """Find a quote that has lost a page number or gained a label, or whose lines are now in another order.

    It must be between the same words as before, and have no word replaced. Otherwise it could be a similar sentence.
    """
    quoted = Counter(words_of(quote.exact))
    prefix = quote.prefix.split()[-MIN_CONTEXT_WORDS:]
    suffix = quote.suffix.split()[:MIN_CONTEXT_WORDS]
    starts = [start + len(prefix) for start in text.occurrences(prefix)] if prefix else [0]
    ends = set(text.occurrences(suffix)) if suffix else {len(text.words)}
    lengths = range(max(quoted.total() - MAX_CHANGED_WORDS, 1), quoted.total() + MAX_CHANGED_WORDS + 1)
    found = []
    for start, length in product(starts, lengths):
        if start + length in ends:
            printed = Counter(text.words[start : start + length])
            if printed <= quoted or quoted <= printed:
                found.append(range(start, start + length))
    return found


def _agreement(quote: Quote, text: NumberedText, run: range) -> int:
    """The number of words of a quote's context that an occurrence has."""
    before, after = _context(text, run.start, len(run))
    return _shared(before[::-1], quote.prefix.split()[::-1]) + _shared(after, quote.suffix.split())


def _context(text: NumberedText, start: int, length: int) -> tuple[Sequence[str], Sequence[str]]:
    end = start + length
    return text.words[max(0, start - CONTEXT_WORDS) : start], text.words[end : end + CONTEXT_WORDS]


def _agreeing(quoted: str, printed: str) -> int:
    """The number of punctuation marks that a quote and the printed text both have next to the words."""
    return _shared(map(fold, quoted), map(fold, printed))


def _shared(words: Iterable[str], other: Iterable[str]) -> int:
    """The length of the common start of two sequences."""
    return sum(takewhile(bool, map(str.__eq__, words, other, strict=False)))
