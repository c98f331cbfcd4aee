"""Find the council, the committees and the venues that a profile names in the heading of a paper."""

from collections.abc import Iterator, Sequence

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.listed import COMMITTEES, VENUES, Entries
from agendaparse.grammar.vocabulary import active, phrase_pattern

MAX_NAME_LINES = 3

_BEFORE_NAME = regex.compile(
    r"""
    (?: ^ | [:–—|-] | \bcouncil                                                       # "Ashby Council - Cabinet"
      | \b(?:minutes|meeting|notes|agenda|record|proceedings) (?:\s+(?:of|for))?      # "Minutes of the Cabinet"
    ) \s* (?:the\s+)? $
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_AFTER_NAME = regex.compile(  # not "Cabinet Room" or "Cabinet Member for Parks"
    r"\s*(?:$|[.,:(–—|\d-]|(?:meeting|minutes|agenda|notes|held|on|at|in|will|which|\w+day)\b)", regex.IGNORECASE
)
_BEFORE_VENUE = regex.compile(r"(?:^|, |\b(?:at|in|of) )(?:the )?(?:\p{Lu}\S{1,30} )?$")  # "Room 2 at the Old "


def find_known_council(lines: Sequence[Block]) -> tuple[str, Block] | None:
    """Return the profile's council as the heading prints it, with its line; None if it is not printed there."""
    council = active().council
    if council is None:
        return None
    pattern = phrase_pattern([council])
    return next(((name.group(), line) for line in lines if (name := pattern.search(line.text))), None)


def find_known_committee(lines: Sequence[Block], found: str | None) -> tuple[str, list[Block]] | None:
    """Return the profile's committee that a heading names, with its lines, if it should replace the name `found`.

    A name that was found is kept if the profile lists it, or if it is longer, as that of a sub-committee is.
    """
    council = (active().council or "").casefold()
    other = (found or "").casefold()
    for name, printed in _printed(COMMITTEES, () if found in COMMITTEES else lines):
        before = name.string[: name.start()].casefold().removeprefix(council)
        if _BEFORE_NAME.search(before) and _AFTER_NAME.match(name.string.replace("\n", "|"), name.end()):
            text = " ".join(name.group().split())
            is_part = text.casefold() in other and other != f"{council} {text.casefold()}"
            return None if is_part else (text, printed)
    return None


def find_known_venue(lines: Sequence[Block], found: str | None) -> tuple[str, list[Block]] | None:
    """Return the profile's venue in some lines, unless the venue `found` is a full address with a listed part."""
    for part in VENUES.find_added(found or ""):
        if _BEFORE_VENUE.search(part.string[: part.start()]) and part.string[part.end() :][:1] in ("", ","):
            return None
    return next(((" ".join(name.group().split()), printed) for name, printed in _printed(VENUES, lines)), None)


def _printed(entries: Entries, lines: Sequence[Block]) -> Iterator[tuple[regex.Match[str], list[Block]]]:
    """Yield each entry that starts in one of the lines, with the lines that it is printed on."""
    for at, line in enumerate(lines if entries.added else ()):
        for name in entries.find_added("\n".join(block.text for block in lines[at : at + MAX_NAME_LINES])):
            if name.start() < len(line.text):
                yield name, list(lines[at : at + 1 + name.group().count("\n")])
