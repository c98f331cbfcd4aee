"""The events of a debate, and the question that they are about."""

from dataclasses import dataclass, field

from agendaparse.document import Block
from agendaparse.extractors.minutes.debate.tally import Tally, TallySide
from agendaparse.grammar.debates.motions import MotionKind, is_procedural
from agendaparse.grammar.debates.nominations import nominee_in
from agendaparse.grammar.debates.questions import Aim, QuestionReference, aim_of
from agendaparse.grammar.debates.unmoved import UnmovedMotion
from agendaparse.grammar.debates.votes import Outcome
from agendaparse.grammar.names.parse import PersonText


@dataclass(slots=True, eq=False)
class Question:
    """A motion or an amendment before the meeting. The first fields are those of the `Motion` model.

    Attributes:
        stated_aim: What it would do, where the minutes say so without its wording.
        subject: The words before its movers that say who or what is proposed.
        group: The political group after which the minutes name it.
        formal: Whether it is certainly a motion, and not a suggestion in the discussion.
        amended: Whether an amendment to it was carried or accepted.
        unseconded: Whether the minutes say that nobody seconded it, so that it cannot be put to the vote.
        in_division: Whether it was voted on against rivals, so that it needs only the most votes.
        inferred: Whether its outcome follows from its tally, and is not declared.
        conflicts: The blocks that declare another outcome for it after it was decided.
        unplaced: The blocks with a result that follows it, but names a candidate or an amendment that nobody moved.
        in_doubt: The blocks with a result that may be on another question, or does not show which side won.
        unrelated: The blocks with a decision that follows it, but does something else or has another sum.
        contradicted: The outcome that the minutes declare, if it was dropped because of other evidence.
        statement: The words that its movers are appended to, which are its wording if it has no other.
        moves_advice: Whether its movers call it a recommendation, so that it is not a member's own motion.
        called: What its result calls it, if nobody is reported to have moved it.
        resolved_at: The index of the block with the resolution that shows that it was carried.
        decision: The text of that resolution, or else of the one that is printed with or after its vote.
        has_vote_of_decision: Whether its only result is the vote on that decision.
        may_be_amendment: Whether it may be "the amendment" that was lost, which nobody is reported to have moved.
        parts: Those of its parts that were voted on separately.
    """

    kind: MotionKind
    proposer: PersonText | None = None
    seconder: PersonText | None = None
    text: str | None = None
    struck: list[str] = field(default_factory=list)
    outcome: Outcome | None = None
    tally: Tally = field(default_factory=Tally)
    label: str | None = None
    sources: list[Block] = field(default_factory=list)
    stated_aim: Aim | None = None
    subject: str = ""
    group: str | None = None
    formal: bool = True
    amended: bool = False
    unseconded: bool = False
    in_division: bool = False
    inferred: bool = False
    conflicts: list[Block] = field(default_factory=list)
    unplaced: list[Block] = field(default_factory=list)
    in_doubt: list[Block] = field(default_factory=list)
    unrelated: list[Block] = field(default_factory=list)
    contradicted: Outcome | None = None
    statement: str | None = None
    moves_advice: bool = False
    called: QuestionReference | None = None
    resolved_at: int | None = None
    decision: str = ""
    has_vote_of_decision: bool = False
    may_be_amendment: bool = False
    parts: list[Question] = field(default_factory=list)

    @property
    def aim(self) -> Aim | None:
        """Whether it would grant, refuse or defer."""
        return aim_of(self.text or "") or self.stated_aim

    @property
    def nominee(self) -> str | None:
        """The printed name of the person whom it would elect."""
        return nominee_in(self.text or "") or nominee_in(self.statement or self.subject)

    @property
    def adopts_advice(self) -> bool:
        """Whether its wording refers to a recommendation, so that "approve" may not be its aim."""
        return "recommend" in (self.text or "").lower()

    def note_procedure(self) -> None:
        """Make an original motion procedural if its wording is."""
        if self.kind == "original" and is_procedural(self.text or ""):
            self.kind = "procedural"


@dataclass(slots=True)
class Moved:
    """A question was moved.

    Attributes:
        recalled: Whether the words may only refer to a question that was moved earlier.
        after_decision: Whether the movers are printed after the decision and its vote.
        may_be_announced: Whether it may be the question whose wording is announced above.
    """

    question: Question
    recalled: bool = False
    after_decision: bool = False
    may_be_announced: bool = True


@dataclass(slots=True)
class Seconded:
    """A question was seconded in a sentence of its own. If `recalled`, the words only refer to an earlier seconding."""

    question: Question
    recalled: bool = False


@dataclass(slots=True)
class Announced:
    """The wording of a question is printed apart from its movers, or without any.

    Attributes:
        question: Its kind and wording, with the blocks of the wording.
        refers_back: Whether the words refer to a question that is already before the meeting.
        sources: The block that announces it.
        may_wait: Whether it may be moved later, unlike one that was withdrawn or is another meeting's.
    """

    question: Question
    refers_back: bool
    sources: list[Block]
    may_wait: bool = True


@dataclass(slots=True)
class Unseconded:
    """Nobody seconded the question that was moved last."""

    sources: list[Block]


@dataclass(slots=True)
class Accepted:
    """The mover of the motion accepted an amendment, so that it needs no vote."""

    sources: list[Block]


@dataclass(slots=True)
class Ballot:
    """A question was put, its votes were counted, its outcome was declared, or any of these. A withdrawal is one too.

    Attributes:
        reference: What the minutes call the question.
        put: Whether they say that it was put to the vote.
        decided: What was done with an application, if they say that instead of the outcome.
        rejects_request: Whether a request "was rejected", which defeats a motion unless that is one to refuse.
        with_movers: Whether it is in the sentence that names the movers, and so about their question.
        follows_move: Whether it refers to what the sentence before it proposes: "This was not supported".
        on_division: Whether it may be a single vote between a motion and an amendment.
        label: The number of the paragraph that it starts in.
        may_be_survey: Whether its counts could be the answers to a survey, and so do not show that there was a motion.
        description: The words of a side for what it supports: "letting the pier" in "For letting the pier: 5".
        resolution: The decision that it leads to: "Resolved (by 4 votes to 1) to ...".
        elected: The declaration of a winner that it leads to.
        next_question: What the next event calls its question, if that is another result.
        has_term_of_voting: Whether it says "carried" or "lost", and not only "agreed".
        is_first_mention: Whether it says "the amendment", although none has been mentioned since the last moving.
        follows_narrative: Whether a paragraph without a move or a vote stands between the last moving and it.
        decision: The text of the decision that starts its paragraph, or is directly above it.
        unmoved: The motion that its own words show, for use if nobody is reported to have moved it.
    """

    reference: QuestionReference = field(default_factory=QuestionReference)
    put: bool = False
    tally: Tally = field(default_factory=Tally)
    outcome: Outcome | None = None
    decided: Aim | None = None
    rejects_request: bool = False
    with_movers: bool = False
    follows_move: bool = False
    on_division: bool = False
    label: str | None = None
    sources: list[Block] = field(default_factory=list)
    may_be_survey: bool = False
    description: str = ""
    resolution: str = ""
    elected: Elected | None = None
    next_question: QuestionReference | None = None
    has_term_of_voting: bool = False
    is_first_mention: bool = False
    follows_narrative: bool = False
    decision: str = ""
    unmoved: UnmovedMotion | None = None

    @property
    def result(self) -> Outcome | None:
        """The outcome that is declared, or else that of a simple majority."""
        return self.outcome or self.tally.majority

    @property
    def precedes_main_vote(self) -> bool:
        """Whether the next event is another vote, and not one on an amendment."""
        return self.next_question is not None and self.next_question.kind != "amendment"


@dataclass(slots=True)
class Division:
    """A single vote between rivals: candidates for an office or, as in Scotland, a motion and an amendment."""

    supporters: list[tuple[QuestionReference, TallySide]]
    abstentions: TallySide | None
    sources: list[Block]

    @property
    def is_election(self) -> bool:
        """Whether the rivals are candidates."""
        return all(reference.nominee for reference, _ in self.supporters)


@dataclass(slots=True)
class Elected:
    """A `statement` declares that a candidate in a contest is elected."""

    name: str
    statement: str
    sources: list[Block]


@dataclass(slots=True)
class Resolved:
    """The block at `index` records a decision.

    Attributes:
        with_movers: Whether it completes the sentence that names the movers.
        sources: Its first block and the one above, in which a result is surely about the same business.
        rest: If it is with the movers, its paragraph after the cue, with any further clauses or later movers.
    """

    text: str
    with_movers: bool = False
    index: int | None = None
    sources: list[Block] = field(default_factory=list)
    rest: str = ""


@dataclass(slots=True)
class Dissent:
    """Members had it minuted how they voted on a question that is already decided."""

    reference: QuestionReference
    tally: Tally


Event = Moved | Seconded | Announced | Unseconded | Accepted | Ballot | Division | Elected | Resolved | Dissent
