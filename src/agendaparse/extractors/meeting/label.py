"""The entry points of the labelling stage for front sheets and supplements."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from agendaparse.document import Block, Table
from agendaparse.document.texts import blocks_in
from agendaparse.extractors.agenda import Agenda, read_agenda
from agendaparse.extractors.meeting.announcement import Announcement, find_announcement
from agendaparse.extractors.meeting.lines import FrontMatter, front_matter, lines_of_items
from agendaparse.extractors.membership.label import ListedMember, find_members
from agendaparse.split import Paper


@dataclass(frozen=True, slots=True)
class FrontSheet:
    """The labelled front sheet of a pack.

    Attributes:
        agenda: The list of items; empty if there is none.
        announcement: The meeting; None if there is no front sheet or it names no date, council or committee.
        members: The membership in printed order.
    """

    agenda: Agenda = field(default_factory=Agenda)
    announcement: Announcement | None = None
    members: Sequence[ListedMember] = ()


def label_agenda(papers: Sequence[Paper]) -> Agenda:
    """Label only the list of items. The split needs its page ranges before the other papers are known."""
    sheets = _front_sheets(papers)
    items = [item for paper in sheets for item in paper.items]
    return read_agenda(items, supplement=_is_supplement(sheets)) if sheets else Agenda()


def label_front_sheet(
    papers: Sequence[Paper], properties: Mapping[str, str], agenda: Agenda | None = None
) -> FrontSheet:
    """Label the front sheet or the supplement's letter.

    Args:
        papers: All papers of the pack. The others may supply the council's name, and a work plan the membership.
        properties: The file's document properties.
        agenda: An earlier result of `label_agenda`. It is reused if the front sheet still has the same content.
    """
    sheets = _front_sheets(papers)
    if not sheets:
        return FrontSheet(members=_membership(None, papers))
    items = [item for paper in sheets for item in paper.items]
    if agenda is None or not agenda.is_read_from(items) or (_is_supplement(sheets) and not agenda.supplement):
        agenda = label_agenda(sheets)
    pages = [page for paper in sheets for page in paper.pages]
    front = front_matter(pages, items, agenda, letter=sheets[0].kind == "supplement_letter")
    pack_text = (block for paper in papers for block in blocks_in(paper.items))
    members = _membership(front, papers)  # first, so that a member's own council is not taken for this one
    front.member_blocks = frozenset(id(block) for member in members for block in member.line.sources)
    return FrontSheet(agenda, find_announcement(front, properties, pack_text), members)


def _front_sheets(papers: Sequence[Paper]) -> list[Paper]:
    """The first run of front sheets and letters; one after other papers belongs to another meeting."""
    found: list[Paper] = []
    for paper in papers:
        if paper.kind in ("front_sheet", "supplement_letter"):
            found.append(paper)
        elif found and paper.kind != "blank":
            break
    return found


def _is_supplement(sheets: Sequence[Paper]) -> bool:
    return any(paper.kind == "supplement_letter" for paper in sheets)


def _membership(front: FrontMatter | None, papers: Sequence[Paper]) -> Sequence[ListedMember]:
    """The members on the front sheet, or else those in a forward plan."""
    return next(filter(None, map(find_members, _membership_sources(front, papers))), ())


def _membership_sources(front: FrontMatter | None, papers: Sequence[Paper]) -> Iterator[list[Block]]:
    if front is not None:
        yield front.lines
    for paper in papers:
        if paper.kind == "work_plan":
            yield lines_of_items(item for item in paper.items if not (isinstance(item, Table) and item.ruled))
