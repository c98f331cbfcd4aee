"""The function of a block in its paper."""

from enum import StrEnum
from typing import NamedTuple


class RoleName(StrEnum):
    """Every role that a block can have. The values are the terms that `agendaparse inspect` shows."""

    __hash__ = str.__hash__  # that of `Enum` is written in Python, and roles are looked up for every block

    # Any paper
    PARAGRAPH = "paragraph"
    HEADING = "heading"
    TITLE = "title"
    VALUE = "value"
    TABLE = "table"
    CAPTION = "table caption"
    SIGNATURE = "signature"
    ITEM = "item heading"
    SUB_ITEM = "sub-item heading"

    # Front sheets
    FRONT_MATTER = "front matter"
    BACK_MATTER = "back matter"
    COUNCIL = "council"
    COMMITTEE = "committee"
    MEETING_DATE = "date of the meeting"
    MEETING_TIME = "time of the meeting"
    VENUE = "place of the meeting"
    PUBLICATION_DATE = "date of publication"
    MEMBER = "member"
    NOTICE = "notice"

    # Agendas
    AGENDA_HEADING = "heading of the agenda"
    PART = "heading of a part"
    COLUMN_HEADING = "column heading"
    DESCRIPTION = "description"
    EXCLUSION = "exclusion of the public"
    PAGES = "pages"
    CONTACT = "contact"

    # Minutes
    ATTENDANCE_LABEL = "attendance label"
    ATTENDANCE = "attendance"
    GROUP_HEADING = "group heading"
    GROUP_NOTE = "group note"
    ITEM_REFERENCE = "item reference"
    DECLARATION = "declaration"
    MOTION = "motion"
    VOTE = "vote"
    DECISION = "decision"
    CLAUSE = "clause"
    ACTION = "action"
    CLOSING = "closing"

    # Reports
    TITLE_BLOCK = "title block"
    REPORT_LABEL = "report label"
    RELEASE_STATUS = "release status"
    SECTION_HEADING = "section heading"
    SECTION_TEXT = "section text"
    FOOTNOTE = "footnote"
    CHART_LABEL = "label of a chart"
    RAG_CELL = "cell of a RAG table"


class Role(NamedTuple):
    """The classification of a block.

    Attributes:
        name: Its role.
        reason: What decided it, in a few words.
        runner_up: Another role that came close, or None.
        detail: A narrower term, such as the kind of a report's section or the field of a RAG table's column.
    """

    name: RoleName
    reason: str = ""
    runner_up: RoleName | None = None
    detail: str = ""

    @property
    def term(self) -> str:
        """The role as `agendaparse inspect` shows it."""
        return self.detail or self.name.value
