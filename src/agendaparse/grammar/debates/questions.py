"""How minutes refer to the question that is voted on: "the amendment in paragraph 7", "Councillor Ash's motion"."""

from dataclasses import dataclass
from functools import lru_cache
from typing import Literal, cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.outcomes import read_decision
from agendaparse.grammar.debates.outcome_words import PLAIN_OUTCOME
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import parse_int

QuestionKind = Literal["motion", "original", "amendment", "substantive", "procedural"]
"""What the minutes call a question. A plain "motion" may be of any kind."""

Aim = Literal["grant", "refuse", "defer"]
"""What a motion or a decision does with an application."""

LATEST = -1
"""The ordinal of the question that was moved last."""

_STEMS = (  # one of these is in every name for a question
    "amend", "motion", "propos", "recommend", "resolution", "substantive", "closure", "addendum", "gwelliant", "cynnig",
)  # fmt: skip
_PART_STEMS = ("para", "part", "point", "clause", "section", "recommend", "remainder", "separate")
# The name of what a meeting votes on. Each group is a `QuestionKind`.
_QUESTION = regex.compile(
    r"""
    \b(?: (?P<amendment>
              (?<!\b(?:following|after|with|without)\s(?:one|an?|any)\s(?:\w+\s)?)  # not "with one small amendment"
              (?<!without\s)                                      # not "without amendment"
              (?<!\b(?:defeat|loss|withdrawal)\sof\sthe\s)        # not "the defeat of the amendment"
              (?: amendment                                       # "the amendment"
                  (?!\)\s(?:\([^()]{1,30}\)\s){0,3}\(?(?:regulations|act|order|rules)\b)  # not in the title of a law
                | (?<=\b(?:both|all)\s(?:\w+\s){0,2})amendments   # "both amendments", but not "minor amendments"
                | amendments(?=\swere\s(?:put\sto\s\w+\svote\sand\s)?(?:were\s)?(?:declared\s)?lost)
                | gwelliant | addendum                            # "the addendum"
                | counter[\s-]?(?:motion|proposal) ) )            # "a counter-proposal"
        | (?P<substantive> substantive(?!\s+recommendation) )     # "the substantive motion"
        | (?P<procedural> (?:procedur(?:al|e)|closure)\s+motion   # "a procedural motion"
            | motion\s+(?:of|for)\s+closure | the\s+closure )     # "a motion for closure"
        | (?P<original> (?:original|main|initial|substantive)\s+  # "the original motion"
              (?:motion|recommendations?|propos(?:al|ition)) )    # "the substantive recommendation"
        | (?P<motion> motion | recommendations? | proposal        # "the proposal"
            | proposition | resolution | cynnig )
    )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
_KINDS: tuple[QuestionKind, ...] = ("amendment", "substantive", "procedural", "original", "motion")
_PUT_AS_SUBSTANTIVE = regex.compile(
    r"\b(?:as|being|now|having\s+(?:\w+\s+)?become)\s+the\s+substantive\b",
    regex.IGNORECASE,
)
_AS_AMENDED = regex.compile(
    r"\bas\s+(?:\w+\s+)?amended\b|\bamended\s+(?:motion|recommendation|proposal)", regex.IGNORECASE
)
_PARAGRAPH = regex.compile(r"\b(?:in|at|under)\s+para(?:graph|\.)?\s+\(?(?P<label>\d{1,3}(?:\.\d+)*)", regex.IGNORECASE)
_LABELS = r"\s+\(?\w{1,4}\)?(?:(?:,|\s+and|\s+to)\s+\(?\w{1,4}\)?)*"
_PART_NAME = rf"""
    (?: (?:parts?|paragraphs?|points?|clauses?|sections?) {_LABELS}
      | recommendations? (?= \s \(? (?: \d | [a-z]\b | [ivx]+\b ) ) {_LABELS}
      | (?:first|second|third|fourth|last|final|remaining)\s+(?:part|paragraph|recommendation)s? | remainder )"""
_OF_THE_MOTION = r"\s+of\s+the\s+(?:\w+\s+)?(?:motion|amendment|recommendations?|proposal)\b"
_SUBJECT = r"(?! each \b ) (?: (?! motion | amendment ) [^,.] ){1,120}?"  # of a separate vote: "the ban on jet skis"
_PART = regex.compile(
    rf"""
    \b(?: {_PART_NAME} {_OF_THE_MOTION}
        | (?<= \b (?: put | vote\s(?:was\s\w+\s)?on ) \s (?:the\s)? )   # without "of the motion", it must be voted on
          {_PART_NAME} (?= \sto\s | , | \.?$ | \swas\b )
        | (?<! \b (?: in | at | under | to | of ) \s (?:the\s)? )       # not "the motion in paragraph 7 was put"
          {_PART_NAME} (?= \s(?:was|were)\s(?:then\s)? (?: put | voted | {PLAIN_OUTCOME} ) \b )
        | (?<= \b separate\svote\s(?:was\s\w+\s)?on\s ) {_SUBJECT} (?= , | \.?$ )
        | ^ (?=the\s) {_SUBJECT} (?= \swas\s (?: put\sto\sa\sseparate\svote | voted\son\sseparately ) ) )
    (?:[^“”.]{{0,40}}“[^“”]+”)?                                         # the wording of the part, if it is quoted
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_STARTS_WITH_PART = regex.compile(_PART_NAME, regex.IGNORECASE | regex.VERBOSE)
_SURELY_A_PART = regex.compile(rf"(?i)^(?:\w+\s+)?(?:part|clause)\b|^remainder|{_OF_THE_MOTION}")
_ORDINALS = ("first", "second", "third", "fourth", "fifth", "sixth")
_NUMBERED = regex.compile(  # "the second amendment"
    rf"""  \b (?i: (?P<word>{"|".join(_ORDINALS)}) \s+ (?:amendment|motion|proposal|nomination) ) \b
         | \b (?i: amendment \s+ (?:no\.?\s*)? ) (?P<label>[1-9]|[A-H]) \b  # "Amendment No. 2", "amendment B"
           (?! \s* (?i: votes? | members? | for\b | to\s+\d ) )             # not "amendment 5 votes"
    """,
    regex.VERBOSE,
)
_NAME = r"(?P<name>(?:(?!(?:WAS|WERE|AND|BEING|FELL)\b)\p{Lu}[\p{L}'’.-]*+\s?){1,4})"  # a sentence may be in capitals
_MOVED_BY = r"(?:moved|proposed|put\sforward|tabled|submitted)\s+by"
_MOVER = regex.compile(
    rf"""
      (?i: (?: motion | proposal | amendment (?:\s(?!motion)\w+){{0,8}}? (?=,?\s\(?{_MOVED_BY}) | amendment )
           ,? \s+
           (?: \(? {_MOVED_BY}
             | (?:(?:as\s+)?(?:moved|proposed|standing)\s+)? (?:by|of|from|in\s+the\s+name\s+of) ) )
      \s+ {_NAME}                                                       # the amendment by Councillor Ash
    | (?P<name>\p{{Lu}}[\p{{L}}'’-]{{1,30}}?) ['’][sS]? \s+
      (?i: (?:\w+\s)?? (?:motion|amendment|proposal) )                  # Councillor Ash's further amendment
    """,
    regex.VERBOSE,
)
_GROUP = regex.compile(  # "the Labour Group's budget amendment", "the amendment from the Green Group"
    r"""
      \b[Tt]he\s+(?P<group>(?:\p{Lu}[\p{L}-]+\s){1,3}?)(?:[Gg]roup(?:['’]s)?\s+)?(?:[Bb]udget\s+)?[Aa]mendment\b
    | [Aa]mendment\s+(?:\p{Ll}+\s+){1,3}the\s+(?P<group>(?:\p{Lu}[\p{L}-]+\s){1,3}?)[Gg]roup\b
    """,
    regex.VERBOSE,
)
_EVERY_AMENDMENT = regex.compile(
    r"\b(?:both|all)\s(?:\w+\s){0,2}amendments\s+were\b"
    r"|\bthe\samendments\swere\s(?:put\sto\s\w+\svote\sand\s)?(?:were\s)?(?:declared\s)?lost",
    regex.IGNORECASE,
)
_PURPOSE = regex.compile(
    r"""\b(?:motion|proposal|recommendation) \s+ (?:to|for|of) \s+ (?P<aim>\w+)
      | ^the\svote\sto\s (?P<aim>\w+) (?=\s(?:was|the\sapplication|permission)\b)  # not "to approve the motion"
    """,
    regex.IX,
)
_AIM = regex.compile(
    r"""
    \b(?: (?P<grant> no\s+objection | approv | grant | permit | support )
        | (?P<refuse> not\s+(?:be\s+|to\s+)?(?:approv|grant|support) | refus | reject | object(?!ive|or) | oppose\b
                      | (?:to|be)\s+(?:declined?|turn(?:ed)?\s+down)\b )
        | (?P<defer> defer ) ) \w*""",
    regex.IGNORECASE | regex.VERBOSE,
)
_AIMS: dict[str | None, Aim] = {"granted": "grant", "refused": "refuse", "deferred": "defer"}
_AIM_REJECTED = regex.compile(
    r"(?:not\sto|to\snot)\s(?:support|accept|approve)\s(?P<aim>refusal|approval|deferral)\b", regex.IGNORECASE
)
_CONTRARY = regex.compile(
    r"""\b (?: contrary\s+to | notwithstanding | against ) \s+
        [^,]{0,60} recommendation [^,]{0,30} ,?  # "contrary to the officer's recommendation to refuse,"
    """,
    regex.VERBOSE,
)


@dataclass(frozen=True, slots=True)
class QuestionReference:
    """What a sentence says about the question that it reports on. Every field is None if it does not say.

    Attributes:
        kind: What it calls the question.
        paragraph: The number of the paragraph in which the question was moved.
        mover: The printed name of the mover.
        ordinal: Which amendment or rival motion it is, counted from 1, or `LATEST`.
        part: The words that name a part of a motion which is voted on separately.
        aim: What the question would do: "the motion to refuse".
        group: The political group whose amendment it is.
        nominee: The name of the person whom it would elect.
        every: Whether it is about all pending amendments: "both amendments were lost".
        is_movers_amendment: Whether `mover` is surely the amendment's, unlike in "the amendment to Ash's motion".
    """

    kind: QuestionKind | None = None
    paragraph: str | None = None
    mover: str | None = None
    ordinal: int | None = None
    part: str | None = None
    aim: Aim | None = None
    group: str | None = None
    nominee: str | None = None
    every: bool = False
    is_movers_amendment: bool = False

    @property
    def is_specific(self) -> bool:
        """Whether it identifies one question by a name or a number."""
        return any((self.paragraph, self.mover, self.ordinal, self.group, self.nominee))


@lru_cache(maxsize=2048)
def reference_in(text: str) -> QuestionReference:
    """Read which question a clause is about. The first one named counts: "the amendment to the motion"."""
    if not contains_any(text.lower(), (*_STEMS, *_PART_STEMS, "nomination", "vote to")):
        return QuestionReference()
    paragraph, mover, purpose = (pattern.search(text) for pattern in (_PARAGRAPH, _MOVER, _PURPOSE))
    kind = _kind(text.partition(" and withdrew ")[2]) or _kind(text)
    is_of_amendment = mover is not None and "amendment" in mover.group().lower()
    if is_of_amendment and kind != "amendment":
        mover = None  # "the motion, with Councillor Ash's amendment"
    return QuestionReference(
        kind=kind,
        paragraph=paragraph["label"] if paragraph else None,
        mover=mover["name"].strip(" .") if mover else None,
        ordinal=_ordinal(text),
        part=part_in(text),
        aim=aim_of(purpose["aim"]) if purpose else None,
        group=group_in(text),
        every="amendments" in text.lower() and _EVERY_AMENDMENT.search(text) is not None,
        is_movers_amendment=is_of_amendment and kind == "amendment",
    )


def mentions_members_motion(text: str) -> bool:
    """Return whether a text refers to a question by the member who moved it: "the amendment by Councillor Ash"."""
    matches = _MOVER.finditer(text) if contains_any(text.lower(), ("motion", "amendment")) else ()
    return any(starts_with_person(match["name"]) for match in matches)


def group_in(text: str) -> str | None:
    """Return the political group after which a text names an amendment: "Labour" for "the Labour Group amendment"."""
    match = _GROUP.search(text) if "amendment" in text.lower() else None
    return match["group"].strip() if match is not None else None


def part_in(text: str) -> str | None:
    """Return the words that name a part of a motion: "part 2 of the motion"."""
    match = _PART.search(text)
    return match.group() if match is not None else None


def is_part(motion: str) -> bool:
    """Return whether the text of a motion starts with the name of a part, as that of a separate vote does."""
    return _STARTS_WITH_PART.match(motion) is not None


def may_be_whole(part: str) -> bool:
    """Return whether the name of a part may be that of all that was moved: "Recommendation 2", "parts 1 and 2"."""
    return _SURELY_A_PART.search(part) is None


def question_named(text: str) -> QuestionKind | None:
    """Return the kind of the first question that a text names."""
    match = _QUESTION.search(text) if contains_any(text.lower(), _STEMS) else None
    return next(kind for kind in _KINDS if match[kind]) if match is not None else None


@lru_cache(maxsize=256)  # each motion is compared with each vote and resolution
def aim_of(text: str) -> Aim | None:
    """Return whether a motion or a decision grants, refuses or defers. Of several such words, the main verb counts."""
    aims = [cast("Aim", match.lastgroup) for match in _AIM.finditer(_CONTRARY.sub("", text))]
    if len(set(aims)) > 1 and (stated := read_decision(text)) is not None and stated.outcome in _AIMS:
        return _AIMS[stated.outcome]
    return aims[0] if aims else None


def with_aims_named(text: str) -> str:
    """Replace all words for an aim with its name: "refuse" for "rejected" and for "not be approved"."""
    return _AIM.sub(lambda words: words.lastgroup or "", text)


def without_aims(text: str) -> str:
    """Remove all words for an aim, which leaves what it is about."""
    return _AIM.sub("", text)


def rejects_aim(decision: str, aim: Aim | None) -> bool:
    """Return whether a decision defeats a motion that it calls by its aim: "not to support deferral"."""
    match = _AIM_REJECTED.match(decision)
    return match is not None and aim_of(match["aim"]) == aim


def says_amended(text: str) -> bool:
    """Return whether a text is like "The motion, as amended, was put"."""
    return _AS_AMENDED.search(text) is not None


def _kind(text: str) -> QuestionKind | None:
    kind = question_named(text)
    if _PUT_AS_SUBSTANTIVE.search(text) or (kind != "amendment" and says_amended(text)):
        return "substantive"
    return kind


def _ordinal(text: str) -> int | None:
    match = _NUMBERED.search(text)
    if match is None:
        return LATEST if "the further amendment" in text.lower() else None
    if match["word"]:
        return _ORDINALS.index(match["word"].lower()) + 1
    return (parse_int(match["label"]) or 0) if match["label"].isdecimal() else ord(match["label"]) - ord("A") + 1
