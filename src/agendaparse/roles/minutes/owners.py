"""Names at the right margin, without a table: who has to do what is told beside them."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.roles.minutes.lines import MARGIN, OWNER
from agendaparse.roles.minutes.passages import ACTION


def take_owners(body: Sequence[Block]) -> list[Block]:
    """Put names at the right margin to what is told beside them, the paragraph before, which they may cut in two."""
    found: list[Block] = []
    cut: Block | None = None
    for passage in body:
        if cut is not None and _goes_on(cut, passage):
            cut.text = f"{cut.text} {passage.text}"
            cut.sources += passage.sources
            continue
        cut = None
        match = OWNER.fullmatch(passage.text) if passage.is_a(ACTION) and passage.indent > MARGIN else None
        above = found[-1] if found else None
        if match is None or above is None or above.table is not None or above.indent > MARGIN:
            found.append(passage)
        else:
            above.hang(ACTION, Block(text=match["owner"]))
            above.sources += passage.sources
            cut = above
    return found


def _goes_on(cut: Block, passage: Block) -> bool:
    """Whether a passage carries on the sentence that a name at the margin cut."""
    plain = passage.label is None and passage.table is None and not passage.bullet
    return plain and passage.text[:1].islower() and cut.text[-1:] not in ".:;!?"
