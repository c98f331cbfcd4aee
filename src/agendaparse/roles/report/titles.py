"""Which lines at the head of a report may be its title."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block, Role
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.addressed import as_name, body_and_date
from agendaparse.grammar.bodies import find_council_name, is_committee, is_council_name
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.labels import is_generic_title, is_release_status
from agendaparse.grammar.named_posts import is_name
from agendaparse.grammar.text import fold, join_lines
from agendaparse.roles.report.anatomy import Anatomy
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


def title_of(anatomy: Anatomy, committee: str | None) -> tuple[str | None, Block | None]:
    """The title of a report and its first line: the value of its label, else the largest line that may be one."""
    entry = next((e for e in anatomy.labels if e.kind == "title" and e.value and not item_in(e.value)), None)
    if entry is not None:
        first = entry.pieces[0] if entry.pieces else entry.at
        first.take(Role("title", "stands behind its label"))
        return entry.value, first
    candidates = [piece for piece in anatomy.loose if may_title(piece, committee)]
    if not candidates:
        return None, None
    headings = [piece for piece in candidates if is_heading(piece)] or candidates
    headings = [piece for piece in headings if not is_committee(as_name(piece.text))] or headings  # who it is for
    headings = [piece for piece in headings if not is_name(piece.text)] or headings  # who wrote it
    headings = [piece for piece in headings if not names_council(piece.text)] or headings  # whose it is
    best = max(headings, key=lambda piece: (piece.look[0], -headings.index(piece)))
    best.take(Role("title", "is set as the title", "title block"))
    return join_lines([best.text, *_lines_below(best, anatomy.loose)]), best


def _lines_below(title: Block, loose: Sequence[Block]) -> list[str]:
    """Further lines of a title that is set flush right or centred, so that each line stands alone."""
    lines: list[str] = []
    above = title
    for piece in loose[next(i for i, other in enumerate(loose) if other is title) + 1 :]:
        a, b = above.top, piece.top
        if a is None or b is None or piece.look != title.look or piece.seat.row != above.seat.row + 1:
            break
        aligned = abs(a.x1 - b.x1) < 4 or abs((a.x0 + a.x1) - (b.x0 + b.x1)) < 8
        if not aligned or a.bottom + a.height < b.top or abs(a.x0 - b.x0) < 4 or not may_title(piece):
            break
        lines.append(piece.text)
        above = piece
    return lines
