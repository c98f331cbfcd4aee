"""What a verdict is judged from, and what it consists of."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import Final, Literal, NamedTuple

VerdictName = Literal["adopted", "amended", "rejected", "deferred"]


@dataclass(frozen=True, eq=False)
class AskedClause:
    """A clause of a recommendation, or the whole of one that has none.

    Attributes:
        text: Its words.
        label: Its letter or number, if it has one.
        lead_in: The words that introduce the clauses.
        recommendation: What the clauses of one recommendation share, such as its id.
        is_onward: Whether it is addressed to another body than the meeting.
        application: The reference of the application that its report is about, if there is just one.
    """

    text: str
    label: str | None = None
    lead_in: str = ""
    recommendation: str = ""
    is_onward: bool = False
    application: str | None = None


class DecidedClause(NamedTuple):
    """A clause of a decision. Its kind is `resolved`, `recommended` or `noted`."""

    label: str | None
    text: str
    kind: str | None


class MinutedText(NamedTuple):
    """A decision, a motion, a minute or the outcome of an application.

    Attributes:
        source: Identifies it to the caller, for a citation.
        text: Its words.
        kind: The kind of a decision or a motion, or the reference of an application.
        outcome: The outcome of a motion or an application.
        clauses: The clauses of a decision.
        has_cue: Whether it is a decision that follows a formula such as "RESOLVED".
    """

    source: str
    text: str
    kind: str | None = None
    outcome: str | None = None
    clauses: Sequence[DecidedClause] = ()
    has_cue: bool = False


class MinutedItem(NamedTuple):
    """What the minutes record of an item. `names` has those of the council and the committee."""

    title: str = ""
    names: str = ""
    decisions: Sequence[MinutedText] = ()
    motions: Sequence[MinutedText] = ()
    minutes: Sequence[MinutedText] = ()
    applications: Sequence[MinutedText] = ()
    is_deferred: bool = False


class Verdict(NamedTuple):
    """What became of a clause, the words of the minutes that show it, and their source.

    An amended clause also has the phrases that the meeting dropped and added, where the minutes show them.
    """

    name: VerdictName
    evidence: str
    source: str
    dropped: tuple[str, ...] = ()
    added: tuple[str, ...] = ()


class NoVerdict(Enum):
    """Why a rule gives no verdict."""

    NO_EVIDENCE = auto()
    """The rule does not apply, so the next one is tried."""
    UNCLEAR = auto()
    """The minutes speak of the clause and leave it in doubt, so weaker evidence must not decide."""


NO_EVIDENCE: Final = NoVerdict.NO_EVIDENCE
UNCLEAR: Final = NoVerdict.UNCLEAR

type Finding = Verdict | NoVerdict


def name_of(finding: Finding) -> VerdictName | None:
    """Return the name of a verdict, or None if a finding is not one."""
    return finding.name if isinstance(finding, Verdict) else None
