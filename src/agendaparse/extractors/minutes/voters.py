"""The names on one side of a recorded vote: titled ones, or bare ones that attend."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.people import PersonText, parse_people
from agendaparse.grammar.people_listed import surname
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import whole

_PARTS = regex.compile(r"[,;&]|\band\b|\n")
_COUNT_LAST = regex.compile(r"(?<![\s.…_(–—-])[\s.…_(–—-]++(?P<count>\d{1,3})[\s).]*$")
MOST_WORDS = 4  # of a bare name
LEAST = 0.6  # share of the parts of a list that are read as people, else it is none


def find_voters(text: str, count: int | None, attending: Sequence[PersonText]) -> list[PersonText]:
    """Read the names of one side.

    Args:
        text: What stands behind or under "For (14)".
        count: The number printed.
        attending: People known to attend, who may be named by surname alone.
    """
    text, told = split_count(text)
    count = told if count is None else count
    parts = [part.strip(" .") for part in _PARTS.split(text) if part.strip(" .")]
    people = parse_people(text.strip(" ."))
    if people and (count is None or len(people) == count or len(people) >= len(parts)):
        return people
    if parts and all(is_known(part, attending) for part in parts):
        return [PersonText(name=part, raw=part) for part in parts]
    return people if len(people) >= LEAST * len(parts) else []


def split_count(text: str) -> tuple[str, int | None]:
    """Part the count from the end of a list of names: "Ash, Elm and Fir (3)", "Ash, Elm ...... 2"."""
    last = _COUNT_LAST.search(text)
    return (text[: last.start()], whole(last["count"])) if last is not None else (text, None)


def is_known(text: str, attending: Sequence[PersonText]) -> bool:
    """Say whether a text is a bare name of somebody who attends, the surname at least."""
    words = fold(text).replace(".", " ").split()
    return 0 < len(words) <= MOST_WORDS and any(surname(person.name) in words for person in attending)
