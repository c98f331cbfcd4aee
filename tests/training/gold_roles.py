"""Derive the roles of blocks from gold facts, by finding the text of each fact on the page."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise
from typing import Any, NamedTuple

import regex

from agendaparse.document import Block

OPENING = 5  # words by which a title is found
BEFORE_ITEMS = 3  # words of a number that may precede it
PHRASE = 4  # words in a row that a block shares with a text
FEWEST = 6  # words of a block that shows whether it belongs to a text

Gold = Mapping[str, Any]
Words = tuple[str, ...]
Labels = dict[int, bool]
"""Whether a block has a role, by its place; those of which the gold does not tell are left out."""


class Task(NamedTuple):
    """A role in one kind of paper, the names that the rules have for it, and how its blocks are found."""

    kind: str
    roles: tuple[str, ...]
    label: Callable[[Gold, Sequence[Block]], Labels]


def words_of(text: str) -> Words:
    return tuple(regex.findall(r"[^\W_]+", text.casefold().replace("&", " and ")))


def headed(titles: Sequence[str], blocks: Sequence[Block]) -> dict[int, int]:
    """Find the block that starts with each title, aligning as many titles as possible in order."""
    texts = [words_of(block.text) for block in blocks]
    best: list[tuple[float, dict[int, int]]] = [(0.0, {})] * (len(texts) + 1)  # among the first so many blocks
    for number, title in enumerate(map(words_of, titles)):
        before, best = best, best[:1]
        for at, text in enumerate(texts):
            worth = _opens(title, text)
            found = [(before[at][0] + worth, before[at][1] | {number: at})] if worth else []
            best.append(max([best[at], before[at + 1], *found], key=lambda one: one[0]))
    return best[-1][1]


def _opens(title: Words, text: Words) -> float:
    """Score above 1 if a text starts with a title, ignoring its number, and higher the more it covers; else 0."""
    for start, word in enumerate(text[: BEFORE_ITEMS + 1]):
        head = text[start : start + min(OPENING, len(title))]
        if head and head == title[: len(head)] and (len(head) > 1 or len(title) == 1):
            return 1 + min(len(title), len(text) - start) / max(len(title), len(text) - start) / 2
        if word.isalpha() and len(word) > 4:
            break
    return 0.0


def chunks_with(texts: Sequence[str], blocks: Sequence[Block], places: range) -> Labels:
    """Whether each block is mostly one of the texts or contains most of one. Lead-ins and short lines are skipped."""
    quoted = [_phrases(text) for text in texts]
    every = set().union(*quoted)
    found: Labels = {}
    for at in places:
        own = _phrases(blocks[at].text)
        if blocks[at].word_count >= FEWEST and not blocks[at].text.rstrip(" -–").endswith(":"):
            found[at] = 2 * len(own & every) > len(own) or any(2 * len(own & one) > len(one) for one in quoted)
    return found


def _phrases(text: str) -> set[Words]:
    words = words_of(text)
    return {words[at : at + PHRASE] for at in range(len(words) - PHRASE + 1)}


def _texts(record: Gold, field: str) -> list[str] | None:
    """The texts of a record's decisions or recommendations; None where the gold does not quote them all."""
    told = record.get(field)
    return [one["text"] for one in told] if told is not None and all(one.get("text") for one in told) else None


def _items(gold: Gold) -> list[Gold]:
    return [item for minutes in gold.get("minutes") or () for item in minutes.get("items", ())]


def _titles(items: Sequence[Gold], blocks: Sequence[Block]) -> Labels:
    if not items or not all("title" in item for item in items):
        return {}
    places = set(headed([item["title"] or "" for item in items], blocks).values())
    return {at: at in places for at, block in enumerate(blocks) if block.text[0] + block.text[-1] != "()"}


def _decisions(gold: Gold, blocks: Sequence[Block]) -> Labels:
    """Label the blocks between two matched headings, if the gold has that item's decisions."""
    items = _items(gold)
    places = headed([item.get("title") or "" for item in items], blocks) | {len(items): len(blocks)}
    found: Labels = {}
    for (number, start), (following, end) in pairwise(places.items()):
        if following == number + 1 and (texts := _texts(items[number], "resolutions")) is not None:
            found |= chunks_with(texts, blocks, range(start + 1, end))
    return found


def _recommendations(gold: Gold, blocks: Sequence[Block]) -> Labels:
    told = [_texts(report, "recommendations") for report in gold.get("reports") or ()]
    if not told or None in told:
        return {}
    return chunks_with([text for texts in told for text in texts or ()], blocks, range(len(blocks)))


TASKS = {
    "item heading of minutes": Task("minutes", ("item heading",), lambda gold, blocks: _titles(_items(gold), blocks)),
    "decision": Task("minutes", ("decision",), _decisions),
    "item heading of an agenda": Task(
        "front_sheet",
        ("item heading", "sub-item heading"),
        lambda gold, blocks: _titles(gold.get("agenda") or (), blocks),
    ),
    "recommendation": Task("report", ("recommendations", "heading of recommendations"), _recommendations),
}
"""The roles whose words the gold quotes, so that their blocks can be found."""
