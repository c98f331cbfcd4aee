"""Signs of cards in the text of a paper. Most papers have none, and need not import the rules for them."""

import re
from collections.abc import Iterable

from agendaparse.document import Block, Item
from agendaparse.grammar.label_ends import DASH
from agendaparse.grammar.tables.card_labels import aspect_named
from agendaparse.grammar.tables.stated import rated_title, stated_status
from agendaparse.grammar.tables.status import rag_grade, read_status

MIN_CARDS = 2  # one may be the title block of a report

MAX_STATUS_CHARS = 40
_CUE = re.compile(r"(?:[Ss]tatus|STATUS|RAG|[Rr]ating|Progress|[Tt]arget|TARGET)[^:.]{0,20}:")
_BEFORE_WORDS = re.compile(r"\w+: ")
_BEFORE_FIGURE = re.compile(r"Target (?=[£<>]?\d)")
_BEFORE_DASH = re.compile(rf"(?:Status|RAG(?: \w{{6}})?){DASH} ")


def cue_in(text: str) -> str | None:
    """The first label of a status or a target in a text, or None."""
    if ":" in text:
        match = _CUE.search(text) or _rated_aspect(text)
    else:
        match = _BEFORE_DASH.search(text) if "Status" in text or "RAG" in text else None
        match = match or _BEFORE_FIGURE.match(text)
    return match.group() if match else None


def _rated_aspect(text: str) -> re.Match[str] | None:
    """The label of a line such as "Cost: Red"."""
    match = _BEFORE_WORDS.match(text) if len(text) <= MAX_STATUS_CHARS else None
    return match if match and aspect_named(match.group()) and rag_grade(text[match.end() :]) else None


def has_labelled_lines(items: Iterable[Item]) -> bool:
    """Whether several paragraphs have such a label."""
    return sum(cue_in(item.text) is not None for item in items if isinstance(item, Block)) >= MIN_CARDS


def states_ratings(items: Iterable[Item], *, in_sentences: bool = True) -> bool:
    """Whether a heading, a line or a sentence calls something red or amber. "Green" is also a party."""
    for block in (item for item in items if isinstance(item, Block)):
        rated = rated_title(block.text) or rated_title(block.lead) or (in_sentences and stated_status(block.text))
        if rated:
            status = word.status if (word := read_status(rated.status)) else rag_grade(rated.status)
        else:
            status = rag_grade(block.text) if len(block.text) <= MAX_STATUS_CHARS else None
        if status in ("red", "amber"):
            return True
    return False
