"""Evidence that a page continues the page before it, or was produced separately: numbering, sentences, typography."""

from collections import Counter
from collections.abc import Sequence
from itertools import islice

from agendaparse.document import Block, Item, PageLayout, Table
from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_int
from agendaparse.split.pages.page_cache import cached_on_page
from agendaparse.utils.grouping import commonest

REPEATED_HEAD_BLOCKS = 5  # leading blocks that are equal when a title block is printed again
STYLE_SAMPLE_BLOCKS = 40  # blocks of a page that its typefaces are counted over
PAPER_SIZE_POINTS = 5.0  # A4 and US Letter differ by 17 points in width
PAPER_SHAPE_SHARE = 0.05  # A4 and a 4:3 slide differ by 6 % in their proportions
SENTENCE_WORDS = 8  # a shorter block that starts in lower case may be a title

_DECIMAL_NUMBER = regex.compile(r"\(?\d{1,2}(?:\.\d{1,2})+[.):]?")
_PARAGRAPH_NUMBER = regex.compile(r"\(?(\d{1,3})(?:\.\d{1,2})*[.):]?")
_FONT_VARIANT = regex.compile(r"[-,].*|(?:ps|mt|bold|italic|oblique|regular|\s)+", regex.IGNORECASE)


def own_number(page: PageLayout) -> int | None:
    """The page number that the paper itself prints, as opposed to the pack's stamp."""
    return next(
        (parse_int(f.value) for f in page.furniture if f.kind == "page_number" and f.value != page.printed_number), None
    )


def page_number_continues(before: PageLayout, page: PageLayout) -> bool:
    """Whether the paper's own page number is one more than on the page before."""
    previous = own_number(before)
    number = own_number(page)
    return previous is not None and number == previous + 1


def part_number_continues(before: PageLayout, page: PageLayout) -> bool:
    """Whether the page's first decimal paragraph number follows the last one before it: "8.0" after "7.2"."""
    last, first = _decimal_numbers(before)[-1:], _decimal_numbers(page)[:1]
    if not last or not first:
        return False
    previous, following = last[0], first[0]
    if following[0] == previous[0]:
        return len(following) == len(previous) and following > previous
    return following[0] == previous[0] + 1 and following[1] <= 1


def paragraph_number_continues(before: PageLayout, page: PageLayout) -> bool:
    """Whether the first number below the page's heading follows the last one before it: "8." after "7."."""
    last = _whole_numbers(before.items)[-1:]
    first = _whole_numbers(page.items[1:])[:1]
    return bool(last) and first == [last[0] + 1]


def _whole_numbers(items: Sequence[Item]) -> list[int]:
    numbers = (parse_int(item.label.rstrip(".")) for item in items if isinstance(item, Block) and item.label)
    return [number for number in numbers if number is not None]


def starts_in_later_part(page: PageLayout) -> bool:
    """Whether the page's first decimal paragraph number is one such as "2.7", with which no paper starts."""
    return any(number[1] > 1 for number in _decimal_numbers(page)[:1])


def starts_inside_text(page: PageLayout) -> bool:
    """Whether the page starts in the middle of a sentence, of a list or of the numbered paragraphs."""
    first = page.items[0] if page.items else None
    if not isinstance(first, Block):
        return False
    if first.label is None:
        return first.text[:1].islower() and first.word_count >= SENTENCE_WORDS
    number = _PARAGRAPH_NUMBER.fullmatch(first.label)
    return number is None or number[1] != "1"


def repeats_head(before: PageLayout, page: PageLayout) -> bool:
    """Whether both pages start with the same blocks, as when a summary sheet's title block is repeated."""
    texts = opening_texts(page)
    return len(texts) > REPEATED_HEAD_BLOCKS and (
        texts[:REPEATED_HEAD_BLOCKS] == opening_texts(before)[:REPEATED_HEAD_BLOCKS]
    )


def repeats_form(before: PageLayout, page: PageLayout) -> bool:
    """Whether both pages hold a table with the same row labels. A forward plan prints one for each decision."""
    return any(len(labels) > 1 for labels in _row_labels(before) & _row_labels(page))


@cached_on_page
def running_text(page: PageLayout) -> set[str]:
    """The page's running heads and feet without their digits."""
    texts = (f.text for f in page.furniture if f.kind in ("running_head", "running_foot"))
    return {letters for text in texts if (letters := _letters(text))}


def has_only_running_text(before: PageLayout, page: PageLayout) -> bool:
    """Whether a page has no words but the running foot of the one before. In plain text, that is then its top line."""
    running = running_text(before)
    lines = filter(None, map(_letters, opening_texts(page)))
    return bool(running) and all(line in running for line in lines)


def _letters(text: str) -> str:
    return "".join(filter(str.isalpha, text))


def paper_shape_changes(before: PageLayout, page: PageLayout) -> bool:
    """Whether the pages differ in their proportions, as A4, US Letter and slides do. A3 has those of A4."""
    a, b = sorted((before.width, before.height))
    c, d = sorted((page.width, page.height))
    is_estimate = any(block.is_plain_text for block in islice(blocks_in(page.items), 1))
    return abs(a * d - b * c) > PAPER_SHAPE_SHARE * a * d and not is_estimate  # plain text has no paper


def paper_size_changes(before: PageLayout, page: PageLayout) -> bool:
    """Whether the pages differ in size. Turning the page to landscape does not count."""
    sides = zip(sorted((before.width, before.height)), sorted((page.width, page.height)), strict=True)
    return any(abs(side - other) > PAPER_SIZE_POINTS for side, other in sides)


@cached_on_page
def body_font(page: PageLayout) -> tuple[str, int] | None:
    """The font family and size of most of the page's text; None for a source without styles."""
    characters: Counter[tuple[str, int]] = Counter()
    for block in islice(blocks_in(page.items), STYLE_SAMPLE_BLOCKS):
        if block.style is not None:
            characters[block.style.font, block.size] += len(block.text)
    families = (((_family(font), size), count) for (font, size), count in characters.items())
    return commonest(families, default=None)


def typeface(page: PageLayout) -> str | None:
    """The font family of most of the page's text."""
    font = body_font(page)
    return font[0] if font else None


def has_other_typeface(page: PageLayout, other: PageLayout) -> bool:
    """Whether a page is mostly in a font that another does not use. A bold face may have a name of its own."""
    return typeface(page) != typeface(other) and typeface(page) not in font_families(other)


def font_families(page: PageLayout) -> set[str]:
    """The font family of each block of a page."""
    return set(map(_family, {block.style.font for block in blocks_in(page.items) if block.style}))


def _family(font: str) -> str:
    return _FONT_VARIANT.sub("", font).lower()


@cached_on_page
def _decimal_numbers(page: PageLayout) -> list[list[int]]:
    labels = (block.label for block in blocks_in(page.items) if block.label and "." in block.label[:-1])
    return [list(map(int, label.strip("().:").split("."))) for label in labels if _DECIMAL_NUMBER.fullmatch(label)]


def _row_labels(page: PageLayout) -> set[tuple[str, ...]]:
    return {tuple(row[0].text for row in item.rows if row) for item in page.items if isinstance(item, Table)}
