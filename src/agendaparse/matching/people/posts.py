"""Tell from the title or post with which somebody is listed that they may not be a member of the body."""

from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple

from agendaparse.grammar.attendance.parish_posts import PRINCIPAL_COUNCILLOR
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.grammar.names.person import HONORARY_POST, is_clerk, post_kind
from agendaparse.grammar.names.words import POLICE

ATTENDING: Final = ("present", "virtual")
"""The values of `attendance.status` for a member who attended."""
MEMBER_STATUSES: Final = (*ATTENDING, "apologies", "absent")
"""Those for a member who was expected."""
IN_ATTENDANCE: Final = (*ATTENDING, "also_present", "officer")
"""Those for anyone who was there."""

_PARLIAMENTARY: Final = frozenset({"MP", "MSP", "MS"})


class Listing(NamedTuple):
    """How somebody is listed at one meeting."""

    name: str
    status: str
    office: str | None
    position: str | None
    council: str | None
    committee: str | None
    post_nominals: Sequence[str] | None = None

    @classmethod
    def of(cls, row: Mapping[str, Any]) -> Listing:
        """Take it from a row of `attendance`, which needs only the columns that will be asked about."""
        return cls._make(map(row.get, cls._fields))

    @property
    def is_principal_councillor(self) -> bool:
        """Whether they are listed as a councillor of a county, district or the like."""
        return any(PRINCIPAL_COUNCILLOR.search(text) for text in (self.office, self.position) if text)

    @property
    def is_staff(self) -> bool:
        """Whether they are listed as an officer. Those who join online are `virtual`, but have a job title."""
        if self.status == "officer":
            return True
        if self.office or not self.position:
            return False
        return self.status == "virtual" or is_clerk(self.position)

    @property
    def may_be_member(self) -> bool:
        """Whether they are listed among those present or absent, and not as an officer."""
        return self.status in MEMBER_STATUSES and not self.is_staff

    @property
    def has_outside_post(self) -> bool:
        """Whether they are listed with the post of an officer or a visitor.

        Most posts show this only in a parish or town council, because the members of a board have posts of every kind.
        """
        if self.is_staff:
            return True
        if not is_local_council(self.council or self.committee or ""):
            return False
        if self.is_principal_councillor or self.is_visitor:
            return True
        position = self.position or ""
        return not self.office and not HONORARY_POST.match(position) and post_kind(position) in ("paid", "external")

    @property
    def is_visitor(self) -> bool:
        """Whether, at a parish council, they are listed only as a county councillor, a police officer or the like."""
        if self.office:
            return PRINCIPAL_COUNCILLOR.search(self.office) is not None
        is_police = self.name.partition(" ")[0].lower().replace(".", "") in POLICE
        is_in_parliament = not _PARLIAMENTARY.isdisjoint(self.post_nominals or ())
        return is_police or is_in_parliament or self.is_principal_councillor
