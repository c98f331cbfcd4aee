"""Derive the roles of blocks from gold facts, by finding the text of each fact on the page."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise
from typing import Any, NamedTuple

import regex

from agendaparse.document import Block

TITLE_WORDS = 5  # words by which a title is found
MAX_NUMBER_WORDS = 3  # words of a number that may precede it
PHRASE_WORDS = 4  # words in a row that a block shares with a text
MIN_WORDS = 6  # words of a block that shows whether it belongs to a text

Gold = Mapping[str, Any]
Words = tuple[str, ...]
Labels = dict[int, bool]
"""Whether each block has a role, by index. Blocks that the gold does not cover are left out."""


class Task(NamedTuple):
    """A role in one kind of paper, the names that the rules have for it, and how its blocks are found."""

    kind: str
    roles: tuple[str, ...]
    label: Callable[[Gold, Sequence[Block]], Labels]


def words_of(text: str) -> Words:
    return tuple(regex.findall(r"[^\W_]+", text.casefold().replace("&", " and ")))


def align_titles(titles: Sequence[str], blocks: Sequence[Block]) -> dict[int, int]:
    """Find the block that starts with each title, aligning as many titles as possible in order."""
    texts = [words_of(block.text) for block in blocks]
    best: list[tuple[float, dict[int, int]]] = [(0.0, {})] * (len(texts) + 1)  # among the first so many blocks
    for number, title in enumerate(map(words_of, titles)):
        before, best = best, best[:1]
        for index, text in enumerate(texts):
            score = _match_score(title, text)
            found = [(before[index][0] + score, before[index][1] | {number: index})] if score else []
            best.append(max([best[index], before[index + 1], *found], key=lambda one: one[0]))
    return best[-1][1]


def _match_score(title: Words, text: Words) -> float:
    """Score above 1 if a text starts with a title, ignoring its number, and higher the more it covers; else 0."""
    for start, word in enumerate(text[: MAX_NUMBER_WORDS + 1]):
        head = text[start : start + min(TITLE_WORDS, len(title))]
        if head and head == title[: len(head)] and (len(head) > 1 or len(title) == 1):
            return 1 + min(len(title), len(text) - start) / max(len(title), len(text) - start) / 2
        if word.isalpha() and len(word) > 4:
            break
    return 0.0


def chunks_with(texts: Sequence[str], blocks: Sequence[Block], indices: range) -> Labels:
    """Whether each block is mostly one of the texts or contains most of one. Lead-ins and short lines are skipped."""
    quoted = [_phrases(text) for text in texts]
    every = set().union(*quoted)
    found: Labels = {}
    for index in indices:
        own = _phrases(blocks[index].text)
        if blocks[index].word_count >= MIN_WORDS and not blocks[index].text.rstrip(" -–").endswith(":"):
            found[index] = 2 * len(own & every) > len(own) or any(2 * len(own & one) > len(one) for one in quoted)
    return found


def _phrases(text: str) -> set[Words]:
    words = words_of(text)
    return {words[index : index + PHRASE_WORDS] for index in range(len(words) - PHRASE_WORDS + 1)}


def _texts(record: Gold, field: str) -> list[str] | None:
    """The texts of a record's decisions or recommendations; None where the gold does not quote them all."""
    records = record.get(field)
    return [one["text"] for one in records] if records is not None and all(one.get("text") for one in records) else None


def _items(gold: Gold) -> list[Gold]:
    return [item for minutes in gold.get("minutes") or () for item in minutes.get("items", ())]


def _titles(items: Sequence[Gold], blocks: Sequence[Block]) -> Labels:
    if not items or not all("title" in item for item in items):
        return {}
    indices = set(align_titles([item["title"] or "" for item in items], blocks).values())
    return {index: index in indices for index, block in enumerate(blocks) if block.text[0] + block.text[-1] != "()"}


def _decisions(gold: Gold, blocks: Sequence[Block]) -> Labels:
    """Label the blocks between two matched headings, if the gold has that item's decisions."""
    items = _items(gold)
    indices = align_titles([item.get("title") or "" for item in items], blocks) | {len(items): len(blocks)}
    found: Labels = {}
    for (number, start), (following, end) in pairwise(indices.items()):
        if following == number + 1 and (texts := _texts(items[number], "resolutions")) is not None:
            found |= chunks_with(texts, blocks, range(start + 1, end))
    return found


def _recommendations(gold: Gold, blocks: Sequence[Block]) -> Labels:
    quoted = [_texts(report, "recommendations") for report in gold.get("reports") or ()]
    if not quoted or None in quoted:
        return {}
    return chunks_with([text for texts in quoted for text in texts or ()], blocks, range(len(blocks)))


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
