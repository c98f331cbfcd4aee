"""A quick test for indicators that are printed outside a table, which spares most papers the search for them."""

from __future__ import annotations

import re
from collections.abc import Iterable

from agendaparse.document import Block, Item

MIN_CARDS = 2  # one may be the title block of a report

_CUE = re.compile(r"(?:[Ss]tatus|STATUS|RAG|[Rr]ating|Progress|[Tt]arget|TARGET)[^:.]{0,20}:")
_WITHOUT_COLON = re.compile(r"Target (?=[£<>]?\d)|(?:Status|RAG(?: \w{6})?) [-–] ")
# Each starts with a literal, which `re` finds several times faster than one of several words.
_RED_OR_AMBER = tuple(
    map(
        re.compile,
        (
            r"amber(?<!hamber)",
            r"Amber",
            r"AMBER(?<!HAMBER)",
            r"red\b(?<!\wred)",
            r"Red\b(?! [A-Z])",
            r"RED\b(?<!\wRED)",
            r"ff [Tt](?:rack|arget)",
            "🔴",
            "🟠",
            "🟡",
        ),
    )
)


def cue_in(text: str) -> str | None:
    """The first label of a status or a target in a text, or None."""
    if text.endswith(("(Red)", "(Amber)")):  # "(Green)" is also a party
        return text
    match = _CUE.search(text) if ":" in text else _WITHOUT_COLON.match(text)
    return match.group() if match else None


def may_have_cards(items: Iterable[Item]) -> bool:
    """Whether several paragraphs have such a label."""
    return sum(cue_in(item.text) is not None for item in items if isinstance(item, Block)) >= MIN_CARDS


def may_state_ratings(items: Iterable[Item]) -> bool:
    """Whether a heading or a sentence may call something red or amber."""
    text = "\n".join([item.text for item in items if isinstance(item, Block)])
    return any(pattern.search(text) for pattern in _RED_OR_AMBER)
