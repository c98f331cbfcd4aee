"""The wording of the record of a decision that one member or officer took alone."""

from agendaparse.grammar import lazy_regex as regex

_MAX_HEADING_CHARS = 120
_RECORD = regex.compile(
    r"""
      \b(?:record|notice|statement)\s+of\s+(?:[\p{L}’'-]+\s+){0,5}?decisions?\b     # Record of an Executive Decision
    | \bdecision\s+(?:record|notice|sheet|statement)\b                              # Cabinet Member Decision Notice
    | ^decision\s+details$ | ^decision\s+(?:taken|made)\s+by\b
    """,
    regex.IX,
)
_NOT_YET_TAKEN = regex.compile(r"\b(?:proposed|draft|intention|forthcoming|key\s+decisions|pending)\b", regex.I)
_DECISION_LABEL = regex.compile(
    r"""
    (?: (?:(?:details|nature|record|summary|statement)\s+of\s+)? (?:the\s+)?     # Details of the
        decision(?:s|\(s\))? (?:\s+(?:taken|made))?                              # Decision(s) taken
      | what\s+decision\s+(?:has\s+been|was)\s+(?:taken|made)
      | resolved | penderfyniad
    ) \s* (?: [:?][-–—]?\s* | $ )
    """,
    regex.IX,
)
_AFTER_DECISION = regex.compile(
    r"""
      (?:(?:a|the|brief|statement|details|summary|of|any)\s+){0,5}
      (?: reasons?(?:\(s\))?\s*(?::|$|for\b|why\b)                               # A statement of the reasons for it
        | (?:alternative|other)\s+options?\b | options\s+considered              # Details of any other options
        | conflicts?\s+of\s+interest | (?:declarations?\s+of\s+)?interests?\s+declared )
    | (?:publication\s+date|date\s+of\s+\w+|effective\s+from|decided\s+at\s+meeting|signed|signature)\s*:
    """,
    regex.IX,
)


def names_decision_record(text: str) -> bool:
    """Whether a heading or label says that the paper records a decision that was taken, and not a proposed one."""
    if len(text) > _MAX_HEADING_CHARS or "decision" not in text.casefold():
        return False
    return _RECORD.search(text) is not None and not _NOT_YET_TAKEN.search(text)


def after_decision_label(text: str) -> str | None:
    """The text after a label such as "Decision:", which may be empty; None if the text starts with no such label."""
    match = _DECISION_LABEL.match(text)
    return None if match is None else text[match.end() :]


def follows_decision(text: str) -> bool:
    """Whether a paragraph starts what a record prints after its decision: the reasons, the options or the dates."""
    return _AFTER_DECISION.match(text) is not None
