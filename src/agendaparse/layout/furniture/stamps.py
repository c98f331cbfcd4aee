"""Find the stamps of a publishing system ("Page 12", "Agenda Item 7") and the papers' own page numbers.

The two kinds of number are distinguished by their offset from the PDF page. A stamp keeps one offset through the whole
pack, whereas a paper's own numbers start again in each paper.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import FurnitureKind
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.pages import (
    bare_page_number,
    counted_page,
    is_page_count,
    item_page_stamp,
    item_stamp,
    page_stamp,
)
from agendaparse.grammar.values import parse_int
from agendaparse.layout.furniture.strips import MarginStrip
from agendaparse.layout.tolerances import CORNER_LABEL_SPREAD_PT, MAX_TITLE_GAP_PT, MIN_CORNER_LEFT_PT
from agendaparse.utils.grouping import group_by

MIN_PLAIN_STAMPS = 3  # numbers without "Page" that must agree to count as stamps
MIN_AGREEING_SHARE = 0.6  # of the stamps must have the same offset

DIGITS = regex.compile(r"\d+")
_CORNER_ITEM = regex.compile(r"Item\s+(?:No\.?\s*)?\d+\w{0,2}", regex.IGNORECASE)


class _Number(NamedTuple):
    """A strip that may be a page number."""

    strip: MarginStrip
    value: str

    @property
    def offset(self) -> int:
        """The PDF page minus the number."""
        return self.strip.page - (parse_int(self.value) or 0)


def item_stamps(strips: Sequence[MarginStrip]) -> Iterator[tuple[MarginStrip, str | None]]:
    """Stamps such as "Agenda Item 7", with the item's number. They are never marked content.

    A plain "Item 7" that no form XObject draws is a heading that happens to be at the top of its page.
    """
    for strip in strips:
        if strip.marked or (strip.text.casefold().startswith("item") and not strip.run.in_xobject):
            continue
        with_page = item_page_stamp(strip.text)
        value = with_page[0] if with_page else item_stamp(strip.text)
        if value is not None:
            yield strip, value or None


def corner_labels(strips: Sequence[MarginStrip]) -> Iterator[MarginStrip]:
    """The lines of a label in the top right corner of a page: "Item 153b", and the date under it."""
    last: MarginStrip | None = None
    for strip in strips:
        belongs = _starts_corner_label(strip) or (last is not None and _is_next_line(strip, last))
        last = strip if belongs and not strip.marked else None
        if last is not None:
            yield last


def _starts_corner_label(strip: MarginStrip) -> bool:
    in_corner = strip.at_top and strip.row == 0 and strip.box.x0 > MIN_CORNER_LEFT_PT
    return in_corner and _CORNER_ITEM.fullmatch(strip.text) is not None


def _is_next_line(strip: MarginStrip, above: MarginStrip) -> bool:
    under = strip.page == above.page and abs(strip.box.x0 - above.box.x0) <= CORNER_LABEL_SPREAD_PT
    return under and strip.box.top - above.box.bottom <= strip.box.height / 2


def page_numbers(strips: Sequence[MarginStrip]) -> Iterator[tuple[MarginStrip, FurnitureKind, str | None]]:
    """The page stamps of the pack, then the papers' own page numbers, each with its kind and number."""
    free = [strip for strip in strips if not strip.is_tagged_content]
    worded = [_Number(strip, value) for strip in free if (value := page_stamp(strip.text)) is not None]
    plain = [_Number(strip, value) for strip in free if (value := bare_page_number(strip.text)) is not None]
    upright = [number for number in plain if number.strip.rotation == 0]
    stamps = _page_stamps(worded, plain) or _continuous_numbers(upright, len({strip.page for strip in strips}))
    yield from ((strip, "page_stamp", value) for strip, value in stamps)
    yield from ((strip, "page_number", value) for strip, value in worded)  # the caller skips those that are stamps
    last_page = max((strip.page for strip in strips), default=0)
    for strip, printed in _own_numbers(_without_item_numbers(upright, strips), last_page):
        number = parse_int(printed)
        yield strip, "page_number", None if number is None else str(number)
    yield from ((strip, "page_number", value) for strip, value in _typed_numbers(strips))


def _typed_numbers(strips: Sequence[MarginStrip]) -> Iterator[_Number]:
    """Page numbers that were typed in the text and not in a footer, so that the tags call them content.

    "Page 2 of 3" is always one. "Page 2" or "- 2 -" must be alone in its row and on that page, unlike an entry in a
    table of contents. A bare "2" or "2/31" is more often the number of an item.
    """
    tagged = [strip for strip in strips if strip.is_tagged_content]
    for row in group_by(tagged, lambda strip: (strip.page, strip.at_top, strip.row)).values():
        for strip in row:
            value = None if strip.text.replace("/", "").isdecimal() else bare_page_number(strip.text)
            if value is not None and (is_page_count(strip.text) or (len(row) == 1 and value == str(strip.page))):
                yield _Number(strip, value)


def _page_stamps(worded: Sequence[_Number], plain: Sequence[_Number]) -> list[_Number]:
    """The series that agrees best: of "Page 12", or of plain numbers that a form XObject lays over the page."""
    with_word = {id(number.strip) for number in worded}
    overlaid = [number for number in plain if number.strip.run.in_xobject and id(number.strip) not in with_word]
    best = max((*_by_style(worded), *_by_style(overlaid)), key=_rank, default=[])
    needed = MIN_PLAIN_STAMPS if best and id(best[0].strip) not in with_word else 0
    return best if _agreement(best) >= max(needed, MIN_AGREEING_SHARE * len(best)) else []


def _by_style(numbers: Sequence[_Number]) -> list[list[_Number]]:
    """Group numbers by their wording and font."""
    series: dict[tuple[str, str, int, bool], list[_Number]] = defaultdict(list)
    for number in numbers:
        run = number.strip.run
        wording = DIGITS.sub("#", number.strip.text).replace(" ", "")
        series[wording, run.style.font, round(run.style.size), run.in_xobject].append(number)
    return list(series.values())


def _rank(series: Sequence[_Number]) -> tuple[int, bool]:
    return _agreement(series), series[0].strip.run.in_xobject


def _agreement(series: Sequence[_Number]) -> int:
    """How many of the numbers have the most common offset."""
    offsets = Counter(number.offset for number in series if parse_int(number.value) is not None)
    return max(offsets.values(), default=0)


def _continuous_numbers(plain: Sequence[_Number], page_count: int) -> list[_Number]:
    """Plain numbers that run through the whole pack at one edge, on pages that also have their papers' own numbers."""
    if not plain:
        return []
    (offset, at_top), count = Counter((number.offset, number.strip.at_top) for number in plain).most_common(1)[0]
    series = [number for number in plain if (number.offset, number.strip.at_top) == (offset, at_top)]
    with_own_number = {number.strip.page for number in plain if number.offset != offset}
    numbered_twice = sum(number.strip.page in with_own_number for number in series)
    if count < max(MIN_PLAIN_STAMPS, MIN_AGREEING_SHARE * page_count) or numbered_twice < 2:
        return []
    stamped = {number.strip.page for number in series}
    merged = [  # in plain text two numbers that overlap become one: "3" and "1" are "31"
        _Number(strip, str(strip.page - offset))
        for strip, value in plain
        if not strip.traits.measured and strip.page not in stamped
        if value[1:] and value.startswith(str(strip.page - offset))
    ]
    return series + merged


def _without_item_numbers(plain: Sequence[_Number], strips: Sequence[MarginStrip]) -> list[_Number]:
    """Drop the numbers that have a title directly to their right. What is beside a page number repeats."""
    texts = Counter(DIGITS.sub("#", strip.text) for strip in strips) if plain else Counter()
    titled = {
        id(number)
        for number, title in pairwise(strips if plain else ())
        if (number.page, number.at_top, number.row) == (title.page, title.at_top, title.row)
        if 0 < title.box.x0 - number.box.x1 <= MAX_TITLE_GAP_PT and title.text[:1].isalpha()
        if number.text.isdecimal() and not number.on_tagged_page and texts[DIGITS.sub("#", title.text)] == 1
    }
    return [number for number in plain if id(number.strip) not in titled]


def _own_numbers(plain: Sequence[_Number], last_page: int) -> Iterator[_Number]:
    """The papers' own page numbers ("3", "- 3 -", "3 of 12"). A number without words must count up with the pages."""
    by_offset = group_by(plain, lambda number: (number.strip.at_top, number.offset))
    for series in by_offset.values():
        counts_up = len({number.strip.page for number in series}) > 1  # two equal numbers in one row do not
        yield from (number for number in series if counts_up or _is_certain(number, last_page))


def _is_certain(number: _Number, last_page: int) -> bool:
    """Whether a strip is a page number even if no other page continues its series."""
    strip = number.strip
    if strip.on_tagged_page or parse_int(number.value) is None or any(map(str.isalpha, strip.text)):
        return True
    page, pages = counted_page(strip.text) or (0, 0)  # "10/25" is a minute number unless there are 25 pages
    return 0 < page <= strip.page <= last_page - pages + page
