"""The meeting a pack was published for, and the membership of the body that meets."""

import datetime as dt
from typing import Literal

from pydantic import Field

from agendaparse.grammar.attendance.kinds import MemberRole as MemberRole
from agendaparse.models.common import Contact, Evidence, Record, Signatory, TimeOfDay
from agendaparse.models.context.parents import WithParent
from agendaparse.models.lists import EMPTY, Records, WithRecordTuples
from agendaparse.models.people import Person

MeetingKind = Literal["ordinary", "annual", "extraordinary", "special", "emergency", "budget", "adjourned"]
"""Kind of meeting, if the document states it."""

NotHeldReason = Literal["cancelled", "moved"]
"""Why a meeting does not take place on its date. One that is postponed is `moved`, even without a new date."""


class Meeting(Record, WithRecordTuples):
    """The meeting announced by the document."""

    council: str | None = Field(
        default=None,
        description=(
            "Council named on the front sheet, in the logo's alternative text or in the document's "
            "properties; else the name inferred from its text (diagnostic `council-from-text`)."
        ),
    )
    committee: str | None = Field(
        default=None,
        description="Body that meets, or a parish council itself. A name in capitals is put in title case.",
    )
    date: dt.date | None = Field(default=None, description="Date of the meeting.")
    time: TimeOfDay | None = Field(default=None, description="Local start time.")
    venue: str | None = Field(default=None, description="Venue. One that is printed in capitals is put in title case.")
    published: dt.date | None = Field(default=None, description="Date the agenda was despatched or is dated.")
    kind: MeetingKind | None = Field(default=None, description="Kind of meeting where printed, else null.")
    supplement: bool = Field(default=False, description="True when the document adds to an agenda already published.")
    contacts: Records[Contact] = Field(default=EMPTY, description="Contact officers for the meeting.")
    signatories: Records[Signatory] = Field(
        default=EMPTY,
        description="Signatories of the summons. Those with a telephone number or e-mail are also in `contacts`.",
    )
    notices: tuple[str, ...] = Field(
        default=(), description="Standing notices, verbatim: fire drill, recording, public participation."
    )
    not_held: NotHeldReason | None = Field(
        default=None,
        description="`cancelled` or `moved` if the paper says that the meeting does not take place on `date`.",
    )
    moved_to: dt.date | None = Field(default=None, description="The new date of a meeting that was moved, if printed.")
    where: Evidence = ()


class Member(Record, WithParent):
    """An entry in the printed membership of the committee."""

    person: Person = Field(description="The person.")
    role: MemberRole = Field(default="member", description="Role on the committee.")
    position: str | None = Field(default=None, description="Office or job title as printed ('Leader'), or null.")
    party: str | None = Field(default=None, description="Party or group as printed, or null.")
    ward: str | None = Field(
        default=None, description="Ward or division as printed, if a heading or the word itself shows that it is one."
    )
    where: Evidence = ()

    @property
    def name(self) -> str:
        """The name as printed, without "Cllr": short for `person.name`."""
        return self.person.name
