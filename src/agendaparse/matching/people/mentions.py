"""A mention of a person, and the evidence that two spellings are one person."""

import datetime as dt
from dataclasses import dataclass

from agendaparse.models.citation import Citation
from agendaparse.models.lists import Result


@dataclass(frozen=True, slots=True)
class Mention(Result):
    """One mention of a person.

    Attributes:
        name: Name as printed.
        office: Office prefix as printed.
        part: Their role: an attendance status, `proposer`, `contact` and so on.
        position: Job title or office as printed.
        party: Party as printed.
        council: Council of the meeting.
        committee: Body that met.
        date: Date of the meeting.
        meeting_key: The meeting, where it is known.
        record_table: Table of the record that names them.
        record: `id` of that record.
        citation: The page.
        raw: The name as printed with its office and any note, such as a ward.
    """

    name: str
    office: str | None
    part: str
    position: str | None
    party: str | None
    council: str | None
    committee: str | None
    date: dt.date | None
    meeting_key: str | None
    record_table: str
    record: str
    citation: Citation
    raw: str | None = None


@dataclass(frozen=True, slots=True)
class MergeEvidence(Result):
    """Why two spellings were merged into one person.

    Attributes:
        names: The two spellings.
        kind: What the names agree in: "name", "initials" or "surname"; "profile" or "list" if the user's says so.
        committees: Committees at which both are mentioned.
        meetings: Number of meetings at which both are mentioned.
        text: All of this in a sentence.
    """

    names: tuple[str, str]
    kind: str
    committees: tuple[str, ...]
    meetings: int
    text: str

    def __str__(self) -> str:
        """Return `text`."""
        return self.text
