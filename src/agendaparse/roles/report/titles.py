"""Which lines at the head of a report may be its title."""

from __future__ import annotations

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.addressed import as_name, body_and_date
from agendaparse.grammar.bodies import find_council_name, is_committee, is_council_name
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.labels import is_generic_title, is_release_status
from agendaparse.grammar.text import fold
from agendaparse.roles.report.pieces import is_heading

_ITEM = regex.compile(r"(?P<item>[A-Z]?\d{1,3}[a-z]?)\b\W*(?P<open>.*)")
_STYLED = regex.compile(  # "London Borough of Ambry"
    r"(?:(?:the|london|royal|metropolitan)\s+)*(?:borough|city|county|district|town)\s+of\s+\p{L}+(?:\s+\p{L}+){0,3}",
    regex.IGNORECASE,
)
_WHOLE_COUNCIL = frozenset(("council", "full council", "cabinet", "the council", "executive"))


def names_council(text: str) -> bool:
    """Whether a line at the head of a report names a council, by its name or its style."""
    return is_council_name(text) or _STYLED.fullmatch(text) is not None


def item_in(value: str) -> regex.Match[str] | None:
    """The number behind the label "Item", which names no title then, and who may read the report: "7 Public"."""
    match = _ITEM.fullmatch(value)
    return match if match is not None and (not match["open"] or is_release_status(match["open"])) else None


def titles(piece: Block) -> bool:
    """Whether a line of the title block is set as a title and says none of the things that stand over one."""
    return is_heading(piece) and may_title(piece) and not is_committee(as_name(piece.text))


def may_title(piece: Block, committee: str | None = None) -> bool:
    """Whether a line may be the report's title: it is not the form's, the council's or the committee's name, or a day.

    Args:
        piece: The line.
        committee: The body the report is written to, where known.
    """
    text = piece.text
    if is_generic_title(text) or is_release_status(text) or is_council_name(text) or piece.words > 40:
        return False
    if len(find_dates(text)) == 1:
        body, day = body_and_date(text)
        whole = day is not None and (fold(body) in _WHOLE_COUNCIL or is_committee(body.title()))
        if not body or whole or (committee is not None and fold(body) == fold(committee)):
            return False
    plain = as_name(text)
    if is_committee(plain) and (not is_heading(piece) or fold(text) in _WHOLE_COUNCIL):
        return False
    return not (is_committee(plain) and find_council_name(plain)) and any(c.isalpha() for c in text)
