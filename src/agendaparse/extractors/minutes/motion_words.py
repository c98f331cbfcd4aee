"""The words of a motion, where they stand in passages of their own below its mover."""

from __future__ import annotations

from collections.abc import Sequence, Set

from agendaparse.document import Block
from agendaparse.extractors.minutes.voters import is_known
from agendaparse.extractors.minutes.voting import read_recorded_vote
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.motions import Move, find_moves
from agendaparse.grammar.people import PersonText
from agendaparse.grammar.results import Result, find_results
from agendaparse.grammar.votes import outcome_of
from agendaparse.roles.minutes.passages import opening_of
from agendaparse.roles.minutes.quotations import motion_goes_on, quotation_end

LONGEST_MOTION = 60  # passages
_OPENING_QUOTES = ("“", '"', "‘")
_THAT = regex.compile(r"[Tt]hat\s+(?!.{0,60}\b(?:was|were)\b)")
_THAT_MOVED = regex.compile(r"that\b", regex.IGNORECASE)
_CLOSED = regex.compile(r"[”\"“’]\s*[.;]?$")
_REFUSES = regex.compile(r"\b(?:refus|reject|(?<!no )object)", regex.IGNORECASE)
_GRANTS = regex.compile(r"\b(?:approv|grant|permit|support|no\s+objection)", regex.IGNORECASE)
_INITIAL_AND_NAME = regex.compile(r"(?:\p{Lu}\.\s?)+\p{Lu}\p{Ll}[\p{L}'’-]+")
_BETWEEN_MOVERS = regex.compile(r"[,/&]|\band\b|\s[-–—]\s")
ENDS_IN_OUTCOME = regex.compile(  # "... be adopted as published. Carried."
    r"(?:(?<=[.;:!?”\"\d])\s+|^|\s+(?-i:(?=(?:CARRIED|Carried|LOST|Lost|DEFEATED|Defeated)\b)))(?:motion\s+)?(?P<outcome>carried(?:\s+unanimously)?|lost|defeated|withdrawn|deferred|tabled)\s*[.!]?$",
    regex.IGNORECASE,
)
"""The word behind a motion's own words that says what came of it."""


def opens_quote(passage: Block) -> bool:
    """Say whether a passage opens with a quotation mark."""
    return passage.text.startswith(_OPENING_QUOTES)


def movers_alone(text: str, names: Sequence[PersonText]) -> tuple[PersonText, PersonText] | None:
    """Read a heading that is nothing but mover and seconder, who attend; one may be misprinted: "S. Ash, J. Eml:"."""
    parts = [part.strip() for part in _BETWEEN_MOVERS.split(text.strip(" :;.")) if part.strip()]
    unknown = [part for part in parts if not is_known(part, names)]
    if len(parts) != 2 or len(unknown) > 1 or not all(map(_INITIAL_AND_NAME.fullmatch, unknown)):
        return None
    return PersonText(name=parts[0], raw=parts[0]), PersonText(name=parts[1], raw=parts[1])


def words_below(
    body: Sequence[Block],
    index: int,
    starts: Set[int],
    names: Sequence[PersonText],
    *,
    follows: bool,
) -> list[Block]:
    """The words of a motion in the passages below: a quotation, or what "as follows" announces.

    Args:
        body: The passages of a minute.
        index: Where the motion is moved; -1 for its heading.
        starts: Which passages open a numbered paragraph, by identity.
        names: People known to attend.
        follows: Whether the mover's own words announce them.
    """
    at = index + 1
    if at >= len(body) or body[at].table is not None:
        return []
    first = body[at]
    quoted = opens_quote(first)
    tail = body[index].text.rstrip() if index >= 0 else ""
    announced = follows or (tail.endswith(":") and not find_results(tail))
    listed = first.bullet and not (index >= 0 and body[index].bullet)  # no next point of the mover's own list
    stated = listed or _THAT.match(first.text) is not None
    if not (quoted or announced or stated) or read_recorded_vote(body, at, names) is not None:
        return []
    if (end := quotation_end(body, at)) > at:
        return list(body[at : end + 1])
    taken: list[Block] = []
    for passage in body[at : at + LONGEST_MOTION]:
        if passage.table is not None or (id(passage) in starts and not (quoted and not taken)):
            break
        if opening_of(passage) is not None:
            break
        if taken and not (quoted or motion_goes_on(passage, taken, names)):
            break
        if taken and quoted and (find_moves(passage.text, names) or find_results(passage.text)):
            break
        taken.append(passage)
        if quoted and _CLOSED.search(passage.text) and (taken[1:] or passage.text.count('"') != 1):
            break
    return taken


def is_moved(result: Result, moves: Sequence[Move], text: str) -> bool:
    """Say whether an outcome stands only in the words moved: "moved that the plan be deferred"."""
    if result.outcome is None or result.vote is not None:
        return False
    rest = text[result.start : result.end]
    words = next((move.text for move in moves if move.text and _THAT_MOVED.match(move.text)), None)
    return words is not None and words in rest and outcome_of(rest.replace(words, " ")) is None


def opposes(words: str, decision: str) -> bool:
    """Say whether a decision refuses what was moved to be granted, or grants what was moved to be refused."""
    both = [(_REFUSES.search(text) is not None, _GRANTS.search(text) is not None) for text in (words, decision)]
    return all(refuses or grants for refuses, grants in both) and both[0][0] != both[1][0]
