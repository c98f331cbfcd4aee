"""The ways in which minutes say who moved and who seconded.

The patterns run on a text in which each name is replaced by a placeholder (see `placeholder`).
"""

from __future__ import annotations

from typing import Literal

from agendaparse.grammar import lazy_regex as regex

MoveSyntax = Literal[
    "active", "seconder_first", "around", "passive", "both", "motion_of", "noun", "caption", "mover", "informal",
    "welsh_active", "in_moving", "offer", "by", "seconded_by", "seconds",
]  # fmt: skip

_MOVER = r"\x00(?P<mover>\d+)\x01"
_SECONDER = r"\x00(?P<seconder>\d+)\x01"
_SOMEBODY = r"\x00\d+\x01"
_LINK = r"\s*[,;.]?\s*(?:and|&|and\s+it\s+was|it\s+was|was|which\s+was|who\s+was)?\s*(?:then\s+|duly\s+|formally\s+)?"
_ADVERBS = r"(?:(?:then|also|formally|duly|further|subsequently|accordingly|had|therefore|thereafter)\s+){0,2}"
_QUESTION = r"""
    \b(?: (?: an? | the | this | following | further | second | third | substantive | original | above | procedural
          | alternative | friendly | closure | counter | budget | report
          | officers?['’]?s? | her | his | their )\s+ ){0,4}
    (?: amendment | motion | recommendations? | proposal | proposition | resolution | closure | adoption
      | approval | refusal | deferral | acceptance | report(?=\s*[.,;]|\s+and\b|$) )\b"""
_APPOSITION = rf"""
    (?: \s*,\s*(?:the\s+)?[\p{{L}}&’'\ -]{{3,70}}?,                     # , Leader of the Council,
      | \s*\([^()\x00]{{2,80}}\)                                        # (Cabinet Member for Ports)
      | \s*,[\p{{L}}\ ]{{2,30}}\s(?:of|to|with|for)\s{_SOMEBODY},       # , on behalf of Cllr C,
    )?"""
_SUBMITTED = r"(?:put\s+forward|submitted|tabled)"
_MOVED_AND_SECONDED = r"(?:proposed|moved)\s+and\s+seconded"
OFFERS_MOVE: str = r"""
    (?: (?:happy|pleased|prepared|wished|would\s+like)\s+to\s+(?:move|propose)\b(?!\s+(?:on|to|forward)\b)
      | (?:made|put\s+forward)\s+a\s+proposal\b )"""
"""Moving something in other words than "moved" or "proposed", as a verbose pattern."""
_SECONDED = r"(?:duly\s+|formally\s+)?(?:seconded|supported(?=\s+by))"

_PATTERNS: dict[MoveSyntax, str] = {
    # Mr A proposed, and Mr B seconded ...; Cllr A moved the report, seconded by Cllr B
    "active": rf"""
        {_MOVER}{_APPOSITION}\s*,?\s*(?:[^\x00.;]{{3,90}}?\band\s+)?{_ADVERBS}
        (?: proposed | moved | nominated
          | (?:made|{_SUBMITTED})(?=\s+(?:\w+\s+){{1,2}}(?:motion|amendment|proposal)\b) )\b(?!\s+by\b)
        (?P<object> \s*{_SOMEBODY}(?:\s+(?:as|for|to)\b[^\x00.]{{0,60}}?)? | (?:[^\x00.]|\.(?=\d)){{0,240}}? )
        {_LINK}(?:(?:and|which|which\s+was|was)\s+)?
        (?: seconded\s+(?:by\s+)?{_SECONDER} | {_SECONDER}{_APPOSITION}\s*,?\s*{_ADVERBS}seconded\b(?!\s+by\b) )""",
    # Councillor A, seconded by Councillor B, moved that ...
    "seconder_first": rf"""
        {_MOVER}{_APPOSITION}\s*[,(]?\s*{_SECONDED}\s+by,?\s+{_SECONDER}{_APPOSITION}\s*[,)]?\s*
        {_ADVERBS}(?:proposed|moved|nominated)\b""",
    # it was moved by Cllr A that ..., seconded by Cllr B
    "around": rf"""
        \b(?:proposed|moved)\s+by\s+{_MOVER}\s*,?\s+(?P<object>that\b[^\x00.]{{3,400}}?)
        \s*(?:[,;.]|(?=\sand\s))\s*{_LINK}seconded\s+(?:by\s+)?{_SECONDER}""",
    # The motion was moved by Cllr A and seconded by Cllr B; Proposed: Cllr A Seconded: Cllr B
    "passive": rf"""
        (?P<subject> (?:the\s+|an?\s+)?(?:report\s+and\s+|following\s+)?
            (?:recommendations?(?:\s+\w{{1,4}})?|motion|amendment|proposal|report|item|resolution)\s+(?:was|were)\s+
          | ^(?:\w+\s+)?amendment\s*[:–-]?\s* )?
        \b(?: proposed|proposer|prop\.?|moved|mover|approved|nominated|cynigiwyd|cynigydd
            | (?<=(?:motion|amendment)\s(?:was\s)?)(?:{_SUBMITTED}|made) | ^motion(?=\s+by\s[^.]{{3,40}}second\s) )\s*
        (?: [:\-–]\s* | (?P<object>(?:as|for)\s+[^\x00.;:]{{2,50}}?)\s+(?=by\b) )?
        (?:by\b\s*:?\s*|from\s+|gan\s+)?(?:y\s+)?\(?{_MOVER}{_APPOSITION}
        \s*[;,.)(\]/\-–]*{_LINK}[(\[]?\s*(?:ac\s+)?(?:second(?:ed|er)?|sec\.?|2nd(?:ed)?|eiliwyd|eilydd)
        \s*(?:[:\-–]\s*)?(?:by\b\s*:?\s*|gan\s+)?(?:y\s+)?\(?{_SECONDER}""",
    "both": rf"""
          # Proposed and seconded by Cllr A and Cllr B; MOVED AND SECONDED (Cllrs A/B)
          (?:(?P<subject>{_QUESTION})\s+(?:was|were)\s+{_ADVERBS})?
          \b{_MOVED_AND_SECONDED}\s*(?:by\b|[:–(-])\s*:?\s*{_MOVER}\s*(?:[,&/]|and)\s*{_SECONDER}(?:\)|\s+respectively)?
        | # An amendment in the names of Cllrs A and B was moved and seconded
          (?P<subject>{_QUESTION})\s+in\s+the\s+names\s+of\s+{_MOVER}\s*(?:and|&)\s*{_SECONDER}
          \s+was\s+{_ADVERBS}{_MOVED_AND_SECONDED}
        | # Cllrs A and B moved and seconded the motion
          {_MOVER}\s*(?:and|&)\s*{_SECONDER}\s+{_ADVERBS}{_MOVED_AND_SECONDED}(?!\s+by\b)(?:\s+respectively)?""",
    # Welsh: A proposed and B seconded
    "welsh_active": rf"""
        \bcynigiodd\s+(?:y\s+)?{_MOVER}\s*,?\s+ac\s+eiliodd\s+(?:y\s+)?{_SECONDER}""",
    # on the motion of Cllr A, seconded by Cllr B
    "motion_of": rf"""
        \b(?:on|upon)\s+(?:the\s+|a\s+)?(?:motion|proposition|proposal)\s+(?:of|by|from)\s+{_MOVER}{_APPOSITION}
        (?: \s*,?{_LINK}seconded\s+by\s+{_SECONDER} | \s*,?\s*(?:and\s+)?duly\s+seconded\b )""",
    "noun": rf"""
          # the motion of Cllr A, seconded by Cllr B, to let the hall was lost
          (?P<subject>{_QUESTION})\s+(?:(?:standing\s+)?in\s+the\s+name\s+of|of|by|from)\s+{_MOVER}
          \s*[,(]?\s*(?:and\s+)?seconded\s+by\s+{_SECONDER}\)?
        | # Cllr A's proposal to let the hall was seconded by Cllr B
          {_MOVER}(?:['’]s)?\s+(?P<subject>motion|amendment|proposal)\b(?P<object>[^\x00.]{{0,160}}?)
          \s+was\s+{_ADVERBS}seconded\s+by\s+{_SECONDER}""",
    # Amendment: Cllr A, seconded by Cllr B; Motion (Councillors A and B)
    "caption": rf"""
        ^(?P<subject>(?:motion|(?:\w+\s+)?amendment)(?:\s+\w)?)\s*
        (?: [:–-]\s*(?:by\s+)?{_MOVER}\s*[,(]?\s*seconded\s+by\s+{_SECONDER}\)?
          | \(\s*{_MOVER}\s*(?:and|/|&)\s*{_SECONDER}\s*\) )""",
    # Cllr A moved an amendment
    "mover": rf"""
        {_MOVER}{_APPOSITION}\s*,?\s*(?:[^\x00.;]{{3,60}}?(?:,|\band)\s+)?{_ADVERBS}
        (?P<verb>proposed|moved|(?:presented|introduced)(?=\s+\p{{L}}{{1,5}}\s+(?:motion|amendment)\b))
        (?: ,?\s+(?:as\s+)?(?P<object>{_QUESTION}|that\b) | (?<=moved)(?=\s*:|\s+the\s+following\s*:)
          | ,\s+(?:and\s+it|which)\s+was\s+(?:duly\s+)?seconded,\s+(?P<object>that\b) )""",
    # Cllr A proposed spending £400: a motion only if somebody seconds it
    "informal": rf"""
        {_MOVER}{_APPOSITION}\s*,?\s*{_ADVERBS}(?:proposed|moved(?!\s+(?:on\s+)?to\s+(?:the|item)))\s+
        (?=\p{{Ll}}+ing\b|to\s|an?\s|the\s|{_SOMEBODY}(?:\.|\s+(?:as|for|to\s+be)\s))""",
    # In moving the motion, Cllr A said that ...; not before a quoted speech, which is not the wording
    "in_moving": rf"""
        \bin\s+(?:moving|proposing)\s+(?P<subject>{_QUESTION})\s*,?\s*{_MOVER}(?![^.]{{0,80}}:)""",
    # Cllr A said that she was happy to move the recommendation: also a motion only if somebody seconds it
    "offer": rf"""
        {_MOVER}(?:(?!\bnot\b|n['’]t\b)[^\x00.]){{1,80}}?\b{OFFERS_MOVE}\s*""",
    # An amendment was moved by Cllr A; It was moved by Cllr A; Moved by Cllr A; On the motion of Cllr A, ...
    "by": rf"""
        (?: (?P<subject>{_QUESTION}[^\x00.]{{0,60}}?|\bit)\s+(?:was|were)\s+{_ADVERBS}
          | ^[-–\s]*(?:(?P<subject>(?:\w+\s+)?amendment|motion)\s*[:–-]?\s*)? )
        (?P<verb>proposed|moved)\s+by:?\s+{_MOVER}
        | ^(?:on|upon)\s+(?P<subject>the\s+motion)\s+of\s+{_MOVER}(?=,[^\x00.]{{0,30}}\b(?:resolved|agreed)\b)""",
    # The amendment was seconded by Cllr B
    "seconded_by": rf"""
        (?:(?P<subject>{_QUESTION}|it|this|which)\s+(?:was|were)\s+{_ADVERBS})?
        \b(?:seconded|seconder)\s*(?:[:\-–]\s*)?(?:by:?\s+)?{_SECONDER}""",
    # Cllr B seconded the motion; In seconding the motion, Cllr B said
    "seconds": rf"""
          {_SECONDER}{_APPOSITION}\s*,?\s*{_ADVERBS}seconded\b(?!\s+by)(?:\s+(?P<subject>{_QUESTION}|it|this|the\s+\w+))?
        | {_SECONDER}\s+was\s+the\s+seconder\b
        | \bseconding\s+(?P<subject>{_QUESTION})\s*,?\s*{_SECONDER}
        | {_SECONDER}\s*,?\s*(?:in\s+)?seconding\s+(?P<subject>{_QUESTION})""",
}

MOVES: dict[MoveSyntax, regex.Pattern[str]] = {
    syntax: regex.compile(pattern, regex.IGNORECASE | regex.VERBOSE) for syntax, pattern in _PATTERNS.items()
}
"""The pattern of each syntax, in order of precedence. Groups `mover` and `seconder` hold the index of a person."""

KEYWORDS: dict[MoveSyntax, tuple[str, ...]] = {
    "active": ("seconded",),
    "seconder_first": ("seconded", "supported"),
    "around": ("seconded",),
    "passive": ("second", "sec ", "sec.", "sec:", "sec-", "sec–", "2nd", "eiliwyd", "eilydd"),
    "both": ("and seconded",),
    "welsh_active": ("cynigiodd",),
    "motion_of": ("seconded",),
    "noun": ("seconded by",),
    "caption": ("motion", "amendment"),
    "mover": ("proposed", "moved", "motion", "amendment"),
    "informal": ("proposed", "moved"),
    "in_moving": ("in moving", "in proposing"),
    "offer": ("to move", "to propose", "a proposal"),
    "by": ("proposed by", "moved by", "motion of"),
    "seconded_by": ("seconded", "seconder"),
    "seconds": ("seconded", "seconder", "seconding"),
}
"""A text can only match a pattern if it has one of these, in lower case: a cheap test before the pattern."""

MAX_CHARS_BEFORE_NAME = 200
"""No match starts further before its first name than this."""


def placeholder(index: int) -> str:
    """Return what the patterns expect in place of the name of the person with this index."""
    return f"\x00{index}\x01"


def count_placeholders(text: str) -> int:
    """Return how many names were replaced in a text."""
    return text.count("\x00")
