"""The roles of layout's blocks, derived from a labelled structure.

Labelling works on copies, which it may join or split, and leaves layout's blocks unchanged. A block has the role of
the copies that were made from it. `agendaparse inspect` shows these roles, and the coverage check skips some of them.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from agendaparse.document import Block, Role, RoleName
from agendaparse.document.texts import sources_of

if TYPE_CHECKING:
    from agendaparse.extractors.agenda.label import Agenda
    from agendaparse.extractors.meeting.label import FrontSheet
    from agendaparse.extractors.minutes.outline import Outline
    from agendaparse.extractors.reports.structure import DataTable, ReportStructure

_GENERAL_ROLES = (RoleName.PARAGRAPH, RoleName.VALUE)
_IN_DECISION = Role(RoleName.DECISION, "introduces or continues a decision", RoleName.PARAGRAPH)
_NO_DECISION = Role(RoleName.PARAGRAPH, "its cue is narrative or quoted", RoleName.DECISION)


class SourceRoles:
    """A role for each of layout's blocks that has one. Blocks are compared by identity."""

    def __init__(self) -> None:
        """Start without any roles."""
        self._roles: dict[int, Role] = {}

    def of(self, block: Block) -> Role | None:
        """The role of a block, or None."""
        return self._roles.get(id(block))

    def assign(self, blocks: Iterable[object], role: Role) -> None:
        """Give blocks a role, unless they have a more specific one than "paragraph" or "value"."""
        for key in map(id, blocks):
            known = self._roles.get(key)
            if known is None or known.name in _GENERAL_ROLES:
                self._roles[key] = role

    def add_copies(self, copies: Iterable[Block]) -> None:
        """Give the role of each copy to the blocks it was made from. The first specific role is kept."""
        for copy in copies:
            if copy.role is not None:
                self.assign(copy.sources, copy.role)

    def add_agenda(self, agenda: Agenda) -> None:
        """Add the roles of an agenda. A block with a title and its description counts as the title."""
        entries = [entry for entry in agenda.entries if entry.role]
        for column in (RoleName.CONTACT, RoleName.PAGES):
            beside = sources_of(block for entry in entries for block in entry.attached(column))
            self.assign(beside, Role(column, "is in that column beside an item"))
        self.add_copies(entry for entry in entries if entry.has_role(RoleName.ITEM, RoleName.SUB_ITEM))
        self.add_copies(entries)
        if agenda.heading is not None:
            self.assign(agenda.heading.sources, Role(RoleName.AGENDA_HEADING, "is worded as one"))

    def add_front_sheet(self, front: FrontSheet) -> None:
        """Add the roles of the text around an agenda."""
        values: list[tuple[RoleName, Iterable[Block]]] = [(RoleName.MEMBER, (member.line for member in front.members))]
        if (meeting := front.announcement) is not None:
            notices = (block for _, block in meeting.notices)
            self.assign(notices, Role(RoleName.NOTICE, "information for people who attend"))
            values += [
                *meeting.evidence(),
                *((RoleName.SIGNATURE, signature.lines) for signature in meeting.signatures),
            ]
        for name, lines in values:
            self.assign(sources_of(lines), Role(name, "read on the front sheet"))

    def add_minutes(self, outline: Outline) -> None:
        """Add the roles of a set of minutes."""
        self.add_copies(block for block in outline.blocks if block.has_role(RoleName.ITEM))
        decisions = (decision for item in outline.items for decision in item.decisions)
        decided = [block for decision in decisions for block in (decision.first, *decision.continuation)]
        self.add_copies(block for block in decided if block.has_role(RoleName.DECISION))
        self.assign(sources_of(decided), _IN_DECISION)
        self.assign(sources_of(block for block in outline.blocks if block.has_role(RoleName.DECISION)), _NO_DECISION)
        self.add_copies(block for block in outline.blocks if not block.has_role(RoleName.DECISION))
        for attendee in outline.attendance.entries:
            self.assign(attendee.sources, Role(RoleName.ATTENDANCE, "names somebody who was present or absent"))
        for declared in (declaration for item in outline.items for declaration in item.declarations):
            self.assign(declared.sources, Role(RoleName.DECLARATION, "somebody declares an interest"))

    def add_report(self, report: ReportStructure, appendix_tables: Iterable[DataTable] = ()) -> None:
        """Add the roles of a report, and of the captions in its appendices."""
        self.add_copies(report.title_block.title_lines)
        self.add_copies(report.blocks)
        self.add_copies(table.caption.title for table in appendix_tables if table.caption and table.caption.title)
