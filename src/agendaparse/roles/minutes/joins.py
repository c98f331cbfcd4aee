"""What belongs together though layout parted it: a number and its text, a mover and the seconder on the line below.

And what does not belong to the minutes: running heads.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.minutes_words import BODY_ALONE
from agendaparse.roles.minutes.passages import only_decides, unlabel_title

OPENING = 5  # passages that may be the head of a page
SHORT = 90  # letters of a running head
LEVEL = 3.0  # points two lines at one height may differ
FAR = 36.0  # points: no label stands so far right of its text
_NAME_OPENED = regex.compile(r"(?:(?:,|\band|&)\s(?:Sir|Dame|Lord|Lady|Councillors?)|\s(?:Mrs?|Ms|Miss|Dr|Cllrs?)\.?)$")
_MOVED_BY = r"(?:proposed|moved|seconded|proposer|mover|seconder|prop|sec)\b\.?(?:\s+by\b)?"
_MOVED = regex.compile(rf"(?:it\s+was\s+)?{_MOVED_BY}\s*[:–-]?\s*[^.:;]{{3,60}}[,.]?", regex.IGNORECASE)
_SECONDED = regex.compile(r"(?:and\s+)?(?:seconded|seconder|sec)\b", regex.IGNORECASE)
_YEAR = regex.compile(r"(?:19|20)\d\d(?:[.,;)]|\s\p{Ll}|$)")
_FIGURE_DATE = regex.compile(r"\b\d{1,2}([./-])\d{1,2}\1(?:\d{2}){1,2}\b")


def join_passages(passages: Sequence[Block]) -> list[Block]:
    """Put a number that stands alone before its text, and the end of a sentence that was cut behind its beginning."""
    found: list[Block] = []
    pending: Block | None = None
    for passage in _pair_by_height(passages):
        if pending is not None:
            right = passage.indent > 0 and pending.indent > passage.indent + FAR
            above_title = pending.set_apart and passage.set_apart and not pending.whole.isdecimal()  # no page number
            if above_title or pending.stands_before(passage):
                unlabel_title(passage)
            if passage.label is None and passage.table is None and passage.text and not right:
                _take_number(passage, pending)
            else:
                found.append(pending)
            pending = None
        before = found[-1] if found else None
        if not passage.text and passage.table is None:
            pending = passage if passage.label else None
            found += [passage] if passage.struck and not passage.label else []
        elif before is not None and (_was_cut(before, passage) or _goes_on_moving(before, passage)):
            before.text, before.lead = f"{before.text} {passage.whole}", ""
            before.sources += passage.sources
        else:
            found.append(passage)
    if pending is not None and not (found and pending.number is not None and pending.number.value.isdecimal()):
        found.append(pending)  # a figure that ends the paper is the number of its only page
    return found


def _take_number(passage: Block, number: Block) -> None:
    """Put the number that stands alone in one passage before the text of another."""
    passage.label, passage.number, passage.seat = number.label, number.number, passage.seat._replace(hanging=True)
    passage.sources = number.sources + passage.sources
    passage.struck = (*number.struck, *passage.struck)


def _pair_by_height(passages: Sequence[Block]) -> list[Block]:
    """Put numbers of the margin before the text at their height, wherever the reading order has left them."""
    texts = {spot: p for p in passages if p.label is None and p.text and p.table is None and (spot := _spot(p))}
    found: list[Block] = []
    for passage, below in zip_longest(passages, passages[1:]):
        number = passage.number is not None and not passage.text and passage.table is None
        over = below is not None and bool(below.text) and abs(below.indent - passage.indent) <= LEVEL  # over its title
        spot = _spot(passage) if number and not over else None
        beside = None
        if spot is not None:
            near = ((spot[0], spot[1] + shift) for shift in (0, -1, 1))
            beside = next((text for at in near if (text := texts.get(at)) and text.indent > passage.indent), None)
        if beside is None:
            found.append(passage)
        else:
            _take_number(beside, passage)
    return found


def _spot(passage: Block) -> tuple[int, int] | None:
    """The page and the height, in steps of some points, at which a passage begins."""
    return (passage.lines[0].page, round(passage.lines[0].box.bottom / LEVEL)) if passage.lines else None


def _was_cut(before: Block, passage: Block) -> bool:
    """Whether a text was cut before a year, or behind a person's title: "Mrs J Stallard, Mr / Thirlby, Mr Vasey"."""
    if passage.table is not None or before.table is not None or before.set_apart:
        return False
    if passage.label is None and _YEAR.match(passage.text):  # "held on 3rd July / 2023 in the Mill Hall"
        return before.text[-1:].isalpha()
    counted = before.number is not None and before.number.count is not None
    if counted and passage.label is None and passage.text[:1].islower():  # hangs beside its number
        return before.text[-1:] not in ".:;!?" and not only_decides(before)
    initial = passage.label is None or (passage.number is not None and passage.number.kind == "letter")
    return initial and _NAME_OPENED.search(before.text) is not None and passage.whole[:1].isupper()


def _goes_on_moving(before: Block, passage: Block) -> bool:
    """Whether "Proposed by Cllr Ash" is followed by the seconder."""
    if passage.label is not None or passage.table is not None or before.table is not None:
        return False
    return _SECONDED.match(passage.text) is not None and _MOVED.fullmatch(before.text) is not None


def without_heads(passages: Sequence[Block]) -> list[Block]:
    """Leave out running heads that layout cannot tell from text.

    Such are what opens a page as it opened one before, and on a single page what is nothing but a body and a date
    ("CABINET - 22.4.32").
    """
    found: list[Block] = []
    openings: set[str] = set()
    page: int | None = None
    place = 0  # how many passages the page has already
    for passage in passages:
        if passage.first_page is not None and passage.first_page != page:
            page, place = passage.first_page, 0
        short = len(passage.text) < SHORT and passage.label is None and passage.table is None
        if short and found and place == 0 and (passage.text in openings or _is_dated_body(passage.text)):
            continue
        if place < OPENING:
            openings.add(passage.text)
        found.append(passage)
        place += 1
    return found


def _is_dated_body(text: str) -> bool:
    """Whether a text is a body with one date."""
    figures = _FIGURE_DATE.search(text)
    span = figures.span() if figures else next(((d.start, d.end) for d in find_dates(text)), None)
    if span is None:
        return False
    return BODY_ALONE.fullmatch(f"{text[: span[0]]} {text[span[1] :]}".strip(" ,.:;|-–—")) is not None
