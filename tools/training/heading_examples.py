"""Minutes whose headings are known, as examples for the scorer: from gold facts, and from `minutes.txt`."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from agendaparse.document import Block, Item
from agendaparse.extractors.minutes.headings.business import Business
from agendaparse.extractors.minutes.headings.features import Candidate, find_candidates, words_in
from agendaparse.extractors.minutes.headings.meeting_pages import LISTED_ITEM
from agendaparse.extractors.minutes.headings.titles import emphasis_of
from agendaparse.extractors.minutes.outline import prepare_blocks
from tools.accuracy.fields import fold
from tools.builders.blocks import block, table
from tools.training.generated_minutes import generate, generate_formal

SKETCHES = Path(__file__).with_name("minutes.txt")
GENERATED, GENERATED_FORMAL = 400, 120
TITLE_WORDS = 5  # by which a title is found
MAX_NUMBER_WORDS = 5  # that may precede it


@dataclass
class Example:
    """The candidates of one set of minutes, and which of them are headings.

    Attributes:
        body: The body whose papers are left out together.
        kind: "real", "invented", "fixture", "sketch" or "generated".
        is_variant: Whether it is a paper without its emphasis or its numbers.
        vocabulary: The words that it prints in lower case, which are therefore not names.
    """

    body: str
    kind: str
    candidates: list[Candidate]
    labels: list[bool]
    is_variant: bool = False
    vocabulary: frozenset[str] = frozenset()


def examples_of(body: str, kind: str, papers: Sequence[Sequence[Item]], gold: Any) -> Iterator[Example]:
    """The examples in one file, given the items of each set of minutes and the gold's list of minutes."""
    prepared = [prepare_blocks(items) for items in papers]
    everything = [one for blocks in prepared for one in blocks]
    wanted = [item for minutes in gold for item in minutes.get("items", ())]
    headings = {id(everything[index]) for index in align(wanted, everything).values()}
    for blocks in prepared:
        indices = {index for index, one in enumerate(blocks) if id(one) in headings}
        if not indices:
            continue  # the gold does not cover these minutes
        if any(one.role is LISTED_ITEM for one in blocks):  # the page's markup, which other formats lack
            blocks[:] = [replace(one, role=None) if one.role is LISTED_ITEM else one for one in blocks]
        lower = frozenset(word for one in blocks for word in words_in(" ".join(filter(str.islower, one.text.split()))))
        yield replace(_example(body, kind, blocks, indices), vocabulary=lower)
        for change in VARIANTS if kind == "real" else ():
            if (changed := change(blocks, indices)) is not None:
                yield replace(_example(body, kind, changed, indices), is_variant=True)


def _example(body: str, kind: str, blocks: Sequence[Block], headings: set[int]) -> Example:
    candidates = find_candidates(blocks, Business(blocks))
    return Example(body, kind, candidates, [one.heading.index in headings for one in candidates])


def _is_numbered_and_emphasised(blocks: Sequence[Block], headings: set[int]) -> bool:
    """Whether nearly all headings have both, so that they can still be recognised without one."""
    return sum(bool(blocks[at].number and emphasis_of(blocks[at])) for at in headings) >= 0.8 * len(headings)


def _without_emphasis(blocks: Sequence[Block], headings: set[int]) -> list[Block] | None:
    """The same minutes as plain text."""
    if not _is_numbered_and_emphasised(blocks, headings) or not any(blocks[at].lines for at in headings):
        return None
    plain = {"bold": False, "underlined": False, "italic": False, "lead": "", "bold_spans": (), "style": None}
    return [replace(one, kind="list_item" if one.label else "paragraph", lines=[], indent=0, **plain) for one in blocks]


def _without_numbers(blocks: Sequence[Block], headings: set[int]) -> list[Block] | None:
    """The same minutes with unnumbered headings."""
    if not _is_numbered_and_emphasised(blocks, headings):
        return None
    return [replace(one, label=None, number=None) if at in headings else one for at, one in enumerate(blocks)]


VARIANTS: tuple[Callable[[Sequence[Block], set[int]], list[Block] | None], ...] = (_without_emphasis, _without_numbers)


def align(items: Sequence[Mapping[str, Any]], blocks: Sequence[Block]) -> dict[int, int]:
    """Find the block that heads each item of the gold, by dynamic programming over both in order."""
    texts = [fold(one.full_text[:400]).split() if one.table is None else [] for one in blocks]
    best: list[tuple[float, dict[int, int]]] = [(0.0, {})] * (len(texts) + 1)  # among the first so many blocks
    for position, item in enumerate(items):
        number, title = (fold(str(item.get(field) or "")).split() for field in ("number", "title"))
        before, best = best, best[:1]
        for index, text in enumerate(texts):
            found = max(best[index], before[index + 1], key=lambda one: one[0])
            if score := _match(number, title, text):
                total = before[index][0] + score
                if blocks[index].emphasised or blocks[index].lead:
                    total += 0.1
                found = (total, before[index][1] | {position: index}) if total > found[0] else found
            best.append(found)
    return best[-1][1]


def _match(number: list[str], title: list[str], text: list[str]) -> float:
    """How well a text starts with a number and a title; 0 if it has neither."""
    skip = 1 if text[:1] in (["item"], ["minute"], ["no"]) else 0
    has_number = bool(number) and text[skip : skip + len(number)] == number
    head = title[:TITLE_WORDS]
    for start in range(MAX_NUMBER_WORDS + 1) if head else ():
        if text[start : start + len(head)] == head:
            shorter, longer = sorted([len(title), len(text) - start])
            return (2 if has_number else 1) + shorter / longer / 2
        if start < len(text) and text[start].isalpha() and len(text[start]) > len("minute"):
            break
    prefix = text[: -len(title)] if title and text[-len(title) :] == title else []
    if 0 < len(prefix) <= MAX_NUMBER_WORDS and prefix[-1].isdecimal():  # "Discussion point 2: Fees"
        return 1.0
    if has_number and title:  # a title that is cut short, or has a misprint
        shared = len(set(title) & set(text[: len(title) + MAX_NUMBER_WORDS])) / len(set(title))
        return 0.3 + shared
    return 1.0 if has_number else 0.0


def sketches() -> Iterator[Example]:
    """The written sketches, and then generated ones."""
    written = list(written_sketches())
    yield from written
    generated = [*map(generate, range(GENERATED)), *map(generate_formal, range(GENERATED_FORMAL))]
    for position, text in enumerate(generated, len(written) + 1):
        yield _sketch(position, "generated", text)


def written_sketches() -> Iterator[Example]:
    """The invented minutes of `minutes.txt`, whose first lines explain the format."""
    _, *written = SKETCHES.read_text("utf8").split("\n=\n")
    return (_sketch(position, "sketch", text) for position, text in enumerate(written, 1))


def _sketch(position: int, kind: str, text: str) -> Example:
    lines = text.strip().split("\n")
    items = [_item(line.removeprefix("> ")) for line in lines]
    marked = [item for item, line in zip(items, lines, strict=True) if line.startswith("> ")]
    sources = {id(item if isinstance(item, Block) else item.cells[-1].blocks[0]) for item in marked}
    blocks = prepare_blocks(items)
    headings = {at for at, one in enumerate(blocks) if not sources.isdisjoint(map(id, one.sources))}
    return _example(f"sketch {position}", kind, blocks, headings)


def _item(line: str) -> Item:
    if line == "[table]":
        return table(["Name", "Sum", "Date"], ["Pond", "£10", "May"], ["Hall", "£20", "June"])
    if " | " in line:
        return table(line.split(" | ", 1), ruled=False)
    lead, mark, rest = line.removeprefix("**").partition("** ")
    if not (mark and line.startswith("**")):
        return block(line)
    return replace(block(f"{lead} {rest}"), lead=block(lead).text)
