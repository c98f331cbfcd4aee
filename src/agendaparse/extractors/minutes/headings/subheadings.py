"""Emphasised or numbered text inside a minute that must not be mistaken for the heading of an item."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.cues import opening_cue
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.vocabulary import cached

MAX_FIELD_CHARS = 80  # of a label such as "Wards affected"

_DECISION_FIELDS = ("committee", "reference", "date", "wards", "key_decision", "contact", "portfolio_holder")
_DECISION_LABEL = regex.compile(
    r"""
      reasons?(?:\s+for\b.*)?                                   # Reasons for the decision
    | decisions?(?:\s+(?:taken|made))?                          # Decision
    | decisions?\W+s?\W*and\s+reasons?\W*s?\W*                  # Decision(s) and Reason(s)
    | record\s+of\s+(?:\w+\s+)?decisions?                       # Record of Cabinet Decision
    | decisions?\s+of\s+(?:the\s+)?(?:executive|cabinet|leader)\b.*  # Decision of the Executive Councillor
    | matters?\s+for\s+decision
    | (?:(?:further|first|second|third)\s+)?amendment(?:\s+\w)? | voting | (?:recorded\s+)?vote    # within a debate
    | (?:main|original|initial|substantive|amended)\s+motion(?:,?\s+as\s+amended)?
    | conditions?\s*(?:/|and|&)\s*reasons?
    | scrutiny\s+considerations?
    | for\s+(?:the\s+)?information\b.*                          # For the information of the Council
    | (?:details\s+of\s+)?(?:any\s+)?(?:(?:alternative|other)\s+)?
      (?:options?|alternatives?)\s+(?:considered|rejected)\b.*  # Alternative options considered and rejected
    | (?:alternative|other)\s+options
    | date\s+(?:of\s+publication|published)
    | (?:any\s+)?(?:conflicts?\s+of\s+)?interests?\s+declared\b.*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_CLAUSE_START = regex.compile(r"\W*(?:$|(?i:that|to)\b)")
_THAT_CLAUSE = regex.compile(r"that\s+\w", regex.IGNORECASE)


@cached(maxsize=512)  # every reading of the outline asks about the same titles
def labels_decision(text: str) -> bool:
    """Whether a text labels a part of the record of a decision: "Decision taken by", "Reasons for the decision"."""
    text = text.rstrip(" :")
    is_field = len(text) <= MAX_FIELD_CHARS and label_field(text) in _DECISION_FIELDS
    return is_field or _DECISION_LABEL.fullmatch(text) is not None


def states_decision(text: str) -> bool:
    """Whether emphasised text is a decision or its cue: "RESOLVED:", "Agreed to defer", "That it be noted".

    A title may start with a cue too, as "Agreed Syllabus" does.
    """
    cue = opening_cue(text, emphasised=True)
    if cue is not None and (":" in text[: cue.end] or _CLAUSE_START.match(text, cue.end)):
        return True
    return _THAT_CLAUSE.match(text) is not None


def is_label_within_item(text: str) -> bool:
    """Whether emphasised text belongs to the record of a decision rather than heading an item."""
    return states_decision(text) or labels_decision(text)
