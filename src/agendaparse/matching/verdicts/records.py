"""What a verdict is judged from, and what it consists of."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal, NamedTuple

VerdictName = Literal["adopted", "amended", "rejected", "deferred"]


@dataclass(frozen=True, eq=False)
class AskedClause:
    """A clause of a recommendation, or the whole of one that has none.

    Attributes:
        text: Its words.
        label: Its letter or number, if it has one.
        lead_in: The words that introduce the clauses.
        recommendation: What the clauses of one recommendation share, such as its id.
        is_onward: Whether the meeting is asked to recommend it to another body.
        application: The reference of the application that its report is about, if there is just one.
    """

    text: str
    label: str | None = None
    lead_in: str = ""
    recommendation: str = ""
    is_onward: bool = False
    application: str | None = None


class MinutedText(NamedTuple):
    """A decision, a motion, a minute or the outcome of an application.

    Attributes:
        source: Identifies it to the caller, for a citation.
        text: Its words.
        kind: The kind of a decision or a motion, or the reference of an application.
        outcome: The outcome of a motion or an application.
        clauses: The texts of a decision's clauses.
    """

    source: str
    text: str
    kind: str | None = None
    outcome: str | None = None
    clauses: Sequence[str] = ()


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

    A name of None says that the minutes speak of the clause and leave it unclear, so weaker evidence must not decide.
    """

    name: VerdictName | None
    evidence: str = ""
    source: str = ""
