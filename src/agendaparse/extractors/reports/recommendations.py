"""What a report asks for: one recommendation or several, to one body or several."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from difflib import SequenceMatcher

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbering import counts_on
from agendaparse.grammar.recommending import body_name, read_lead_in, split_lead_in
from agendaparse.grammar.text import fold
from agendaparse.models.common import Clause
from agendaparse.models.report import Recommendation
from agendaparse.roles.report.anatomy import Section
from agendaparse.roles.report.pieces import is_numbered, same_text
from agendaparse.roles.report.recommendations import clauses_in, without_own_number

_ELSEWHERE = regex.compile(r"\W*(?:none|n/a|not\s+applicable|(?:as|see)\b.{0,40}\babove)\W*", regex.IGNORECASE)
_ALIKE = 0.9


@dataclass
class _Draft:
    to: str | None
    parts: list[Block] = field(default_factory=list)


def recommendations_of(
    sections: Sequence[Section], ctx: Context, decider: str | None = None
) -> tuple[Recommendation, ...]:
    """The recommendations of all sections that make some; one that is printed again is not counted again.

    Args:
        sections: The sections.
        ctx: For citing.
        decider: Who decides by the title block; a recommendation that names them ("That the Leader approves ...") is
            addressed to them.
    """
    made: list[Recommendation] = []
    for section in sections:
        for draft in _drafts(section):
            if draft.to is None and decider is not None and _names(draft.parts[0].text, decider):
                draft.to = decider
            found = _recommendation(draft, ctx)
            if found is None:
                continue
            again = next((i for i, other in enumerate(made) if _same(other, found)), None)
            if again is None:
                made.append(found)
            else:
                made[again] = _merged(made[again], found)
    return tuple(made)


def _names(text: str, decider: str) -> bool:
    """Whether a recommendation says in its first words whom it asks."""
    start = fold(text).removeprefix("that ").removeprefix("the ")
    return start.startswith(f"{fold(decider).removeprefix('the ')} ")


def _drafts(section: Section) -> list[_Draft]:
    """Cut a section where another body is addressed."""
    draft = _Draft(body_name(section.to) or section.to if section.to else None)
    if draft.to is None and section.words:
        lead = read_lead_in(section.words)
        draft.to = lead or None
    drafts = [draft]
    said = [piece for piece in section.pieces if piece.label or any(map(str.isalnum, piece.text))]  # no ornaments
    for piece in said:
        lead = read_lead_in(piece.text) if not piece.bullet and piece.words <= 40 else None
        if lead is not None and (not piece.numeral or not drafts[-1].parts or is_numbered(piece)):
            if not drafts[-1].parts:
                drafts[-1].to = drafts[-1].to or lead or None
            elif lead and lead != drafts[-1].to:
                drafts.append(_Draft(lead))
            elif not lead:
                drafts[-1].parts.append(piece)
        elif not drafts[-1].parts:
            to, rest = split_lead_in(piece.text)
            drafts[-1].to = drafts[-1].to or to or None
            if any(counts_on(piece.label, other.label) for other in said):  # each clause says again whom it asks
                drafts[-1].parts.append(piece)
            elif rest:
                drafts[-1].parts.append(piece if rest == piece.text else same_text(piece, rest, None))
        else:
            drafts[-1].parts.append(piece)
    return [draft for draft in drafts if draft.parts]


def _recommendation(draft: _Draft, ctx: Context) -> Recommendation | None:
    parts = without_own_number([part for part in draft.parts if part.text])
    text = " ".join(part.whole for part in parts)
    if not text or _ELSEWHERE.fullmatch(text):
        return None
    blocks = [block for part in draft.parts for block in part.sources]
    return Recommendation(to=draft.to, text=text, clauses=_clauses(parts, ctx), where=ctx.where(blocks))


def _clauses(parts: Sequence[Block], ctx: Context) -> tuple[Clause, ...]:
    return tuple(
        Clause(
            label=first.numeral or "",
            text=" ".join([first.text, *(part.whole for part in others)]),
            where=ctx.where(sources_of([first, *others])),
        )
        for first, *others in clauses_in(parts)
    )


def _same(a: Recommendation, b: Recommendation) -> bool:
    if a.to and b.to and fold(a.to) != fold(b.to) and fold(a.to).removeprefix("the ") not in fold(b.to):
        return False
    x, y = fold(a.text).split(), fold(b.text).split()
    if not 0.75 < len(x) / max(len(y), 1) < 1.34:
        return False
    return x == y or SequenceMatcher(None, x, y, autojunk=False).ratio() >= _ALIKE


def _merged(first: Recommendation, again: Recommendation) -> Recommendation:
    pages = {entry.page for entry in first.where}
    where = (*first.where, *(entry for entry in again.where if entry.page not in pages))
    return first.model_copy(update={"to": first.to or again.to, "where": where})
