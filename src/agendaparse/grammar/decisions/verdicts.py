"""What can be said of a verb of deciding: the rule by which it records a decision, or the objection."""

from enum import Enum, IntEnum


class Evidence(IntEnum):
    """How clearly a sentence records a decision."""

    DOUBTFUL = 1
    NOTING = 2  # "The report was noted"
    SIGNING = 3  # "The minutes were signed", which counts if nothing else approves them
    ASSENT = 4  # "This was agreed", which refers to the text before it
    DECISION = 5


class Objection(Enum):
    """Why a verb of deciding records no decision. The first five are named after the status of its predicate."""

    DENIED = "is denied"
    CONDITIONAL = "is only supposed"
    EARLIER = "happened before this meeting"
    REPORTED = "is in reported speech"
    SUBORDINATE = "is not in a main clause"
    NOT_A_STATEMENT = "is in a question, a proposal, a label or a noun phrase"
    OTHER_AGENT = "is not said to be the act of this meeting"
    NOTIFIED = "is news of another authority's decision"
    OPINION = "introduces an opinion"
    VOTE_ONLY = "only reports a vote"
    NO_OBJECT = "does not say what was decided"
    NOT_BUSINESS = "does not dispose of any business"


class Rule(Enum):
    """Why a verb of deciding may record a decision, and the evidence that it then gives."""

    TRUE_RECORD = Evidence.DECISION, "says that this meeting found minutes to be a true record"
    EMBEDDED_ASSENT = Evidence.DECISION, "is this meeting's assent, although it is not in a main clause"
    STARTS_LIST = Evidence.DECISION, "ends with a colon, above what was decided"
    VOTED_ON_BUSINESS = Evidence.DECISION, "is a vote for or against some business"
    SAYS_WHAT = Evidence.DECISION, "is followed by what is to be done"
    VIEW_OF_PROPOSAL = Evidence.DECISION, "gives a view of a recommendation or proposal"
    INTENTION = Evidence.DECISION, "is impersonal, and introduces an intention"
    APPOINTMENT = Evidence.DECISION, "fills an office"
    CONFIRMED_MINUTES = Evidence.DECISION, "confirms minutes"
    UPHELD = Evidence.DECISION, "says who upheld something"
    COMMENT = Evidence.DECISION, "is this meeting's comment on some business"
    ACTS_ON_BUSINESS = Evidence.DECISION, "has some business as its object"
    ACT_OF_MEETING = Evidence.DECISION, "is an act of this meeting, whatever its object"
    CARRIED = Evidence.ASSENT, "carries a motion that the sentence words"
    BARE_ASSENT = Evidence.ASSENT, "has no object, and so refers to the text before it"
    SIGNED = Evidence.SIGNING, "signs minutes"
    NOTED = Evidence.NOTING, "notes some business"
    TRUE_RECORD_OF_OTHERS = Evidence.DOUBTFUL, "finds minutes to be a true record, without saying that this meeting did"
    MAY_MEAN_SOLVED = Evidence.DOUBTFUL, "may mean that a problem was solved"
    OPEN_QUESTION = Evidence.DOUBTFUL, "introduces a question, and not its answer"
    DECIDED_VIEW = Evidence.DOUBTFUL, "introduces what may be only a view"
    UNKNOWN_OBJECT = Evidence.DOUBTFUL, "has an object that may not be business"
    MAY_BE_OTHERS = Evidence.DOUBTFUL, "may be the act of a speaker, some members or another meeting"

    def __init__(self, evidence: Evidence, reason: str) -> None:
        """Name the two parts of the value."""
        self.evidence = evidence
        self.reason = reason


Verdict = Rule | Objection
