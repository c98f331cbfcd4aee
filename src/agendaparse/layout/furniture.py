"""Stamps, running heads and feet, page numbers and blank notices: found by position, repetition and style."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence, Set
from itertools import pairwise

from agendaparse.document import Box, Furniture, FurnitureKind, Page
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.pages import (
    bare_page_number,
    counted_page,
    is_blank_notice,
    item_page_stamp,
    item_stamp,
    page_stamp,
)
from agendaparse.grammar.values import parse_int
from agendaparse.layout.lines import lines_of
from agendaparse.layout.strips import Strip, strips_of
from agendaparse.layout.tables import DrawnPages
from agendaparse.layout.watermarks import take_watermarks

MAX_HEADING, COLUMN_WIDE = 4, 32  # lines of a table's heading, and characters of one column's, in text
LEAST_BARE = 3  # bare numbers that agree before they are taken for a pack's stamps
LEAST_FEET = 3  # pages of text that end with the same words before these are a foot
CORNER_WIDE = 60.0  # points by which the lines of a corner label may begin apart
CORNER = 350.0  # points from the left edge, beyond which a corner's label stands
_FILED = regex.compile(r"Item\s+(?:No\.?\s*)?\d+\w{0,2}", regex.IGNORECASE)
_DIGITS = regex.compile(r"\d+")
# What repeats over tables and columns but belongs to them: units, and labels that wait for their value.
_BOUND = regex.compile(r":$|^\(?(?:all )?(?:figures|amounts|values) (?:are )?in\b|^\(?£", regex.IGNORECASE)


def take_furniture(
    pages: Sequence[Page], *, drawn: bool = True, measured: bool = True, grids: DrawnPages | None = None
) -> dict[int, list[Furniture]]:
    """Remove furniture from the runs of each page and return it, by physical page.

    Stamps of the publishing system are told from a document's own page numbers by agreement: a stamp's number keeps
    one distance from the physical page all through the pack, printed page numbers start again in each document.

    Args:
        pages: All of the document.
        drawn: Whether it is known what is drawn on them: the lines of tables, and what a form draws over the page.
        measured: Whether they are as long as the source's pages, and not as what is on them.
        grids: The lines drawn on the pages, which are kept there for those who ask next.
    """
    found: dict[int, list[Furniture]] = defaultdict(list)
    for page in pages:
        found[page.number].extend(take_watermarks(page))
    strips = {page.number: list(strips_of(page, drawn, measured)) for page in pages}
    taken: set[int] = set()

    def take(strip: Strip, kind: FurnitureKind, value: str | None = None) -> None:
        if any(id(run) in taken for run in strip.runs):
            return
        taken.update(map(id, strip.runs))
        found[strip.page].append(Furniture(kind, strip.text, strip.page, strip.box, strip.rotation, value))

    every = [strip for page in pages for strip in strips[page.number]]
    tagged = {page.number for page in pages if _mostly_marked(page)}
    for strip, value in _item_stamps(every):
        take(strip, "item_stamp", value)
    for strip, kind, value in _page_numbers(every, tagged):
        take(strip, kind, value)
    for strip in _corner_labels(every):
        take(strip, "item_stamp")
    rest = [strip for strip in every if not any(id(run) in taken for run in strip.runs)]
    if not drawn:
        numbered = {(strip.page, strip.run.baseline) for strip in every if any(id(run) in taken for run in strip.runs)}
        rest = _without_columns(rest, pages, numbered)
    for strip in _repeated(rest, pages, tagged, _papers(pages, found), grids or DrawnPages()):
        take(strip, "running_head" if strip.at_head else "running_foot")
    for page in pages:
        page.runs = [run for run in page.runs if id(run) not in taken]
        found[page.number].extend(_blank_notice(page))
    return found


def _corner_labels(strips: Sequence[Strip]) -> Iterator[Strip]:
    """What is filed in the upper right corner of a page: "Item 153b", and the date under it."""
    last: Strip | None = None
    for strip in strips:
        if strip.marked:
            last = None
        elif strip.at_head and strip.row == 0 and strip.box.x0 > CORNER and _FILED.fullmatch(strip.text):
            last = strip
        elif last is not None:
            beside = strip.page == last.page and abs(strip.box.x0 - last.box.x0) <= CORNER_WIDE
            last = strip if beside and strip.box.top - last.box.bottom <= 0.5 * strip.box.height else None
        if last is not None:
            yield last


def _without_columns(strips: Sequence[Strip], pages: Sequence[Page], numbered: Set[tuple[int, float]]) -> list[Strip]:
    """The strips that belong to no table: in text, where none is drawn, lines of more than two pieces are of one.

    So are short lines that stand against those without white between, such as the first words of a heading, and all
    lines further in. A line with the number of the page in it is a foot, of as many pieces as it may be.
    """
    pieces = {
        page.number: {
            run.baseline: len(line.segments)
            for line in lines_of((r for r in page.runs if (page.number, r.baseline) not in numbered), page.number)
            for run in line.runs
        }
        for page in pages
    }
    outer: dict[tuple[int, bool], int] = {}  # the outermost line of a table, by the edges of pages
    for strip in strips:
        if len(strip.text) <= COLUMN_WIDE and _in_columns(strip, pieces[strip.page]):
            edge = strip.page, strip.at_head
            outer[edge] = min(strip.row, outer.get(edge, strip.row))
    return [strip for strip in strips if strip.row < outer.get((strip.page, strip.at_head), strip.row + 1)]


def _in_columns(strip: Strip, pieces: Mapping[float, int]) -> bool:
    pitch = strip.box.height + 2  # as the reader of text sets lines
    last = strip.run.baseline
    inwards = sorted(b for b in pieces if b == last or (b > last) == strip.at_head)
    for baseline in (inwards if strip.at_head else inwards[::-1])[:MAX_HEADING]:
        if abs(baseline - last) > 1.5 * pitch:
            return False
        if pieces[baseline] > 2:
            return True
        last = baseline
    return False


def _mostly_marked(page: Page) -> bool:
    total = sum(len(run.text) for run in page.runs)
    return total > 0 and sum(len(run.text) for run in page.runs if run.mcid is not None) > 0.6 * total


def _item_stamps(strips: Sequence[Strip]) -> Iterator[tuple[Strip, str | None]]:
    """Stamps such as "Agenda Item 7": alone in the margin, and not claimed by a tag.

    A bare "Item 7" that no form draws is a heading that happens to stand at the top of its page.
    """
    for strip in strips:
        both = item_page_stamp(strip.text)
        value = both[0] if both else item_stamp(strip.text)
        bare = strip.text.casefold().startswith("item") and not strip.run.in_xobject
        if value is not None and not strip.marked and not bare:
            yield strip, value or None


def _page_numbers(strips: Sequence[Strip], tagged: set[int]) -> Iterator[tuple[Strip, FurnitureKind, str | None]]:
    """The pack's page stamps, told from the documents' own page numbers by agreement.

    A stamp says "Page 12" or "Agenda Page 12". A bare "12" or "- 12 -" is one where it was laid over the page, or
    where it runs on through pages that have numbers of their own as well.
    """
    families: dict[tuple[str, str, float, bool], list[tuple[Strip, str]]] = defaultdict(list)
    over: dict[tuple[str, str, float, bool], list[tuple[Strip, str]]] = defaultdict(list)
    for strip in strips:
        if strip.page in tagged and strip.marked:
            continue
        style = strip.run.style
        key = (_DIGITS.sub("#", strip.text).replace(" ", ""), style.font, round(style.size), strip.run.in_xobject)
        if (value := page_stamp(strip.text)) is not None:
            families[key].append((strip, value))
        elif strip.run.in_xobject and (value := bare_page_number(strip.text)) is not None:
            over[key].append((strip, value))
    stamps = max((*families.values(), *over.values()), key=_agreement, default=[])
    agreed = _agreement(stamps)[0]
    bare = not any(family is stamps for family in families.values())
    if agreed < 0.6 * len(stamps) or (bare and agreed < LEAST_BARE):
        stamps = []
    stamps = stamps or _running_through(strips, tagged)
    for strip, value in stamps:
        yield strip, "page_stamp", value
    for family in families.values():
        if family is not stamps:
            for strip, value in family:
                yield strip, "page_number", value
    yield from _own_numbers(strips, tagged)


def _running_through(strips: Sequence[Strip], tagged: set[int]) -> list[tuple[Strip, str]]:
    """Bare numbers that count on through the whole pack at one edge, over or under the numbers of its documents."""
    numbered = [
        (strip, value)
        for strip in strips
        if strip.rotation == 0 and not (strip.page in tagged and strip.marked)
        if (value := bare_page_number(strip.text)) is not None
    ]
    shifts = Counter((strip.page - (parse_int(value) or 0), strip.at_head) for strip, value in numbered)
    (shift, at_head), count = next(iter(shifts.most_common(1)), ((0, False), 0))
    found = [
        (strip, value)
        for strip, value in numbered
        if (strip.page - (parse_int(value) or 0), strip.at_head) == (shift, at_head)
    ]
    own = {strip.page for strip, value in numbered if strip.page - (parse_int(value) or 0) != shift}
    twice = sum(strip.page in own for strip, _ in found)
    pages = {strip.page for strip in strips}
    told = {strip.page for strip, _ in found}
    found += [  # in text two numbers that lie over each other are one: "3" and "1" are "31"
        (strip, str(strip.page - shift))
        for strip, value in numbered
        if not strip.measured and strip.page not in told and value[1:] and value.startswith(str(strip.page - shift))
    ]
    return found if count >= max(LEAST_BARE, 0.6 * len(pages)) and twice > 1 else []


def _agreement(family: Sequence[tuple[Strip, str]]) -> tuple[int, bool]:
    """How many numbers keep one distance from the physical page; and whether a form draws them, as stamps are."""
    distances = Counter(strip.page - number for strip, value in family if (number := parse_int(value)) is not None)
    return max(distances.values(), default=0), bool(family) and family[0][0].run.in_xobject


def _own_numbers(strips: Sequence[Strip], tagged: set[int]) -> Iterator[tuple[Strip, FurnitureKind, str | None]]:
    """Page numbers of the documents themselves ("3", "- 3 -", "3 of 12"), which count on from page to page."""
    bare: dict[tuple[bool, int], list[tuple[Strip, int | None]]] = defaultdict(list)
    for strip in strips:
        if strip.rotation == 0 and (strip.page not in tagged or not strip.marked):
            number = bare_page_number(strip.text)
            if number is not None:
                value = parse_int(number)
                bare[strip.at_head, strip.page - (value or 0)].append((strip, value))
    last = max((strip.page for strip in strips), default=0)
    for family in bare.values():
        for strip, value in family:
            page, pages = counted_page(strip.text) or (0, 0)  # "10/25" is an item's where there are no 25 pages
            there = 0 < page <= strip.page <= last - pages + page
            worded = there or any(map(str.isalpha, strip.text))
            counts_on = any(other.page != strip.page for other, _ in family)  # two equal figures of one row do not
            if worded or value is None or counts_on or strip.page in tagged:
                yield strip, "page_number", None if value is None else str(value)


def _papers(pages: Sequence[Page], found: Mapping[int, Sequence[Furniture]]) -> dict[int, int]:
    """Which paper each page belongs to, as far as stamps tell and page numbers that begin again; 0 before the first."""
    papers: dict[int, int] = {}
    item: str | None = None
    count = 0
    for page in pages:
        here = {f.kind: f.value for f in found.get(page.number, ())}
        stamped = here.get("item_stamp")
        if here.get("page_number") == "1" or (stamped and stamped != item):
            count += 1
        item = stamped or item
        papers[page.number] = count
    return papers


def _repeated(
    strips: Sequence[Strip], pages: Sequence[Page], tagged: set[int], papers: Mapping[int, int], grids: DrawnPages
) -> Iterator[Strip]:
    """Running heads and feet: outermost lines that stand again at the same height on another page.

    On a tagged page whatever no tag claims is an artifact, repeated or not. On others a line counts only as a whole,
    and only if no line that does not repeat stands between it and the edge; two papers may have a foot in common, but
    no running head, only title blocks that look alike.
    """
    by_number = {page.number: page for page in pages}
    groups: dict[tuple[str, int, bool], list[Strip]] = defaultdict(list)
    rows: dict[tuple[int, bool], dict[int, list[Strip]]] = defaultdict(lambda: defaultdict(list))
    for strip in strips:
        if strip.rotation == 0 and strip.text:
            if strip.page not in tagged:
                rows[strip.page, strip.at_head][strip.row].append(strip)
            elif strip.marked:
                continue
            key = (_DIGITS.sub("#", strip.text), round(strip.place / 3), strip.at_head)
            groups[key].append(strip)
    again: set[int] = set()
    sizes = Counter(papers.values())
    for group in groups.values():
        numbers = sorted({strip.page for strip in group})
        texts = {strip.page: strip.text for strip in group}
        foot = not group[0].at_head and len(numbers) >= LEAST_FEET
        near = {
            page
            for a, b in pairwise(numbers)
            if b - a <= 2 and (papers[a] == papers[b] or foot) and _counts_on(texts[a], texts[b], b - a)
            for page in (a, b)
        }
        if not group[0].measured and not group[0].at_head and len(numbers) < LEAST_FEET:
            near = {page for page in near if 2 * len(numbers) >= sizes[papers[page]]}
        for strip in group:
            repeated = near and (strip.page in near or not papers[strip.page])
            if not (repeated or strip.page in tagged) or _BOUND.search(strip.text):
                continue
            if grids.enclose(by_number[strip.page], strip.box):
                continue
            if strip.page in tagged:
                yield strip
            else:
                again.add(id(strip))
    for lines in rows.values():
        for row in sorted(lines):
            if not all(id(strip) in again for strip in lines[row]):
                break
            yield from lines[row]


def _counts_on(text: str, later: str, pages: int) -> bool:
    """Whether two lines are the same, or differ in one figure that counts the pages: dates of two meetings do not."""
    if text == later:
        return True
    pairs = zip(_DIGITS.findall(text), _DIGITS.findall(later), strict=False)  # a printed "#" may stand for figures
    steps = [(parse_int(b) or 0) - (parse_int(a) or 0) for a, b in pairs if a != b]
    return len(steps) == 1 and 0 < steps[0] <= pages


def _blank_notice(page: Page) -> Iterator[Furniture]:
    """The notice of a page left blank, which leaves the page's runs."""
    if 0 < len(page.runs) <= 12:
        text = " ".join(run.text.strip() for run in page.runs)
        if is_blank_notice(text):
            box = Box.around(run.box for run in page.runs)
            yield Furniture("blank_notice", text, page.number, box, page.runs[0].rotation)
            page.runs = []
