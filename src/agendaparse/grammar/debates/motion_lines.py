"""The lines of a motion that is set out as a block: its caption, its movers and its outcome.

Such a line has no sentence. It is a run of labels and names in any order ("Resolved (Ash/Elm)", "Moved by:",
"CARRIED 7/0"), so it is read token by token. Movers in a sentence are read by `motions`.
"""

from collections.abc import Sequence
from dataclasses import replace
from enum import StrEnum, auto
from functools import lru_cache
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motions import MotionKind, has_move
from agendaparse.grammar.debates.outcome_words import CARRIED_WORDS, LOST_WORDS, PLAIN_OUTCOME
from agendaparse.grammar.debates.questions import reference_in
from agendaparse.grammar.debates.voters import OFFICE, holder_of
from agendaparse.grammar.meetings.nouns import COMMITTEE
from agendaparse.grammar.names.parse import PersonText, parse_people
from agendaparse.grammar.names.titles import ANY_TITLE, CIVIC_STYLE, CLLR
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import has_digits

MAX_LINE_CHARS = 200
MAX_NAME_CHARS = 60  # of a line that has only a name or a number
MAX_SERIAL_WORDS = 3  # "Minute No. 31/12"
MAX_TOKENS = 12


class LinePart(StrEnum):
    """What a token of a motion's line is."""

    CUE = auto()  # "COUNCIL RESOLUTION", which makes the wording a resolution
    ADVICE = auto()  # "RECOMMENDATION", which does so only if the meeting adopts it
    CAPTION = auto()  # "First Amendment"
    OUTCOME = auto()
    MOVERS = auto()  # the label of both names
    MOVER = auto()
    SECONDER = auto()
    SERIAL = auto()
    SLASH = auto()
    NAME = auto()


class Token(NamedTuple):
    """A label or a name, as printed."""

    part: LinePart
    text: str


class MotionLine(NamedTuple):
    """The tokens that a text starts with, and the offset of the wording after them: its length if there is none."""

    tokens: tuple[Token, ...]
    end: int


# On its own, "Fell" is a surname, and "Unsuccessful" describes a bid.
_OUTCOMES = {*CARRIED_WORDS, *LOST_WORDS, "withdrawn", "deferred", "tabled"} - {"fell", "unsuccessful"}
_LABEL_STEMS = (*_OUTCOMES, "resol", "decision", "recommend", "move", "propos", "second", "2nd", "motion", "amend", "/")
_QUOTATION_MARKS = "“”\"‘’'"
_BODY = rf"(?:council|{COMMITTEE})(?:['’]s)?"
_QUESTION = r"""
    (?:the\s+)? (?:(?:main|original|initial|substantive|procedural|amended|amending|first|second|third|further)\s+){0,2}
    (?:motion|amendment) (?:\s+to\s+the\s+(?:\w+\s+)?(?:motion|amendment))? (?:,?\s+as\s+amended)?"""
_KEYWORD = rf"""
    (?i:that|be\sit|whereas|and|moved|mover|propose[dr]|second(?:ed|er)?|resolved|resolution|{PLAIN_OUTCOME}
      |agreed|motion|result|all|unanimous(?:ly)?|vot(?:e|ing))\b"""
_NAME_WORD = rf"(?!{_KEYWORD})\p{{Lu}}(?:[\p{{L}}'’]|-(?=\p{{L}}))*+(?:(?<=\b\p{{L}}{{1,5}})\.(?=\s?\p{{Lu}}))?"
_TOKEN = regex.compile(
    rf"""
    (?:[\s:;,.()\[\]–—&-]|\b(?i:and|it\s+was)\b)*+
    (?: (?i: (?P<OUTCOME> (?:(?:result|outcome)\s*:\s*)? (?:{_QUESTION},?\s+)?
               (?:was\s+)? (?:put\s+and\s+)? (?:declared\s+)? (?:unanimously\s+)?
               (?:{regex.any_of(_OUTCOMES)})\b
               (?:[\s,(]+(?:unanimous(?:ly)?|as\s+amended|by\s+(?:all|the\s+required|an?)(?:\s+[\w/-]+){{0,3}}))*
               (?:[\s(:]+\d{{1,2}}\s?(?:[/:–-]|to)\s?\d{{1,2}}\b)? )
           | (?P<CUE> (?:officer(?:['’]?s['’]?)?\s+recommendation\s*(?:/|and)\s*)?
               (?: (?:{_BODY}\s+)?(?:resolution|resolved(?:\s+unanimously)?)
                 | {_BODY}\s+(?:decision|recommendation) | decision\s+of\s+(?:the\s+)?{_BODY} )\b )
           | (?P<ADVICE> (?:(?:officer(?:['’]?s['’]?)?|staff)\s+)?recommendations?\b )
           | (?P<MOVERS> (?:moved|mover|proposed|proposer)(?:\s*[/&]\s*|\s+and\s+)second(?:ed|er)\b(?:\s+by\b)?
               | (?:up)?on\s+(?:the\s+)?(?:motion|proposal)\s+of\b )
           | (?P<MOVER> (?:moved|proposed)\s+by | (?:moved|mover|proposer)\b
               | proposed(?=\s*[:–-]|\s+{ANY_TITLE}\b|.{{2,60}}(?:/|\bsecond)) )        # not "Proposed Budget"
           | (?P<SECONDER> seconded\s+by | second(?:ed|er)\b | (?:second|2nd)(?=\s*:) )
           | (?P<CAPTION> {_QUESTION}\b (?:\s+(?-i:[A-H])\b(?!\.?\s?\p{{Lu}}))? )
           | (?P<SERIAL> (?:minute\s+)?(?:(?:no\.?|number|\#)\s*)? (?-i:[A-Z]{{0,6}})[/.-]?\d[\w/.-]*+ ) )
      | (?P<SLASH> / )
      | (?P<NAME> (?:the\s)? {_NAME_WORD}
          (?: \s? \({_NAME_WORD}\) | (?:\s(?:(?:the|v[ao]n|de[lnr]?|d[aiu]|l[ae]|te|ap)\s){{0,2}}|(?<=\.)){_NAME_WORD}
          ){{0,7}} ) )""",
    regex.VERBOSE,
)
_END = regex.compile(
    r"""[\s:;,.()\[\]–—-]*+
        (?: (?i:and) \W* $ | $                              # the end of the line: ", and", "."
          | (?= [“"]? (?i: that | be\s+it | whereas ) \b )  # the start of the wording: " - That the hall be let"
          | (?<=:\s) (?=To\s)                               # ": To let the hall"
        )""",
    regex.VERBOSE,
)
_TAIL_START = regex.compile(
    rf"""(?<!\s) (?=\s++[(“"‘]?\p{{Lu}})
      (?: (?<=[.;”"]) \s++                                                  # "... be let. (Ash/Elm)"
        | (?<=[\p{{Ll}}\d)]) \s+ (?=\p{{Lu}}{{2}}) (?={PLAIN_OUTCOME}\b)    # "... be let CARRIED"
        | (?<=[\p{{L}}\d).:!?]) (?<!\b(?:was|and|declared|[Mm]otion|[Aa]mendment))
          \s+ (?=\p{{Lu}}\p{{Ll}}) (?={PLAIN_OUTCOME}\b)
      )""",
    regex.VERBOSE,
)
_MOVER_ONLY = regex.compile(
    r"""(?: it\s+was\s+ | amendment\s+ )?
        (?: propose[dr] | move[dr] | prop ) \b \.? (?: \s+ by \b )?  # "It was moved by Cllr Ash,"
        \s*+ [:–-]? \s*+ [^.:;]{3,60} [,.;]?                         # "Proposer: Ann Ash"
    """,
    regex.IX,
)
_SECONDER_FIRST = regex.compile(r"(?:and\s+)?(?:(?:seconde[dr]|sec)\b|2nd:)", regex.IGNORECASE)
_BREAKS_OFF_AT_NAME = regex.compile(rf"(?r).\s\(?(?i:proposed|moved|seconded)\sby(?:\s{ANY_TITLE}\.?)?$")
_LOOSE_CAPTION = regex.compile(  # "Proposal 2", "Green Group Amendment"
    r"(?:the\s+)?(?:proposal|(?:\w+\s+){1,2}amendment)(?:\s+(?:no\.?\s*)?(?:\d\d?|[A-H]))?\s*:?", regex.IGNORECASE
)
_OFFICE_ONLY = regex.compile(rf"(?:{CIVIC_STYLE}\s+)?{OFFICE}")
_OFFICE_BEFORE_NAME = regex.compile(rf"(?:{CIVIC_STYLE}\s+)?(?:Acting\s+)?{OFFICE}\s+")
_NICKNAME = regex.compile(r"\(\p{L}+\)\s(?=\p{Lu})")  # "Benjamin (Ben) Elm"
_MEMBER_TITLE = regex.compile(rf"^({CLLR}|cr)s?\b", regex.IGNORECASE)  # also plural, or in capitals


@lru_cache(maxsize=2048)  # the outline and the debate ask for the same text
def parse_motion_line(text: str, *, below_label: bool = False) -> MotionLine | None:
    """Read a text that has only labels and names, up to its end or to wording that starts with "That".

    A name alone is such a line only `below_label`.
    """
    may_be_serial = text.count(" ") < MAX_SERIAL_WORDS and has_digits(text)
    may_stand_alone = len(text) <= MAX_NAME_CHARS and (below_label or may_be_serial)
    if not (may_stand_alone or contains_any(text[:MAX_LINE_CHARS].lower(), _LABEL_STEMS)):
        return None
    if text[:1] in _QUOTATION_MARKS:  # only an outcome is read in quotation marks; anything else is being cited
        quoted = _TOKEN.fullmatch(text.strip(f"{_QUOTATION_MARKS}.) "))
        outcome = quoted["OUTCOME"] if quoted else None
        return MotionLine((Token(LinePart.OUTCOME, outcome),), len(text)) if outcome else None
    tokens: list[Token] = []
    at = 0
    while len(tokens) < MAX_TOKENS and (match := _TOKEN.match(text, at, MAX_LINE_CHARS)) is not None:
        name = match.lastgroup or ""
        tokens.append(Token(LinePart[name], match[name]))
        at = match.end()
        if (end := _END.match(text, at)) is not None:
            return MotionLine(tuple(tokens), end.end())
    return None


@lru_cache(maxsize=2048)
def parts_of(text: str) -> frozenset[LinePart]:
    """Return the kinds of token in a text that is a line of a motion and nothing else; empty for any other text."""
    line = parse_motion_line(text) if len(text) <= MAX_LINE_CHARS else None
    return frozenset(token.part for token in line.tokens) if line and line.end == len(text) else frozenset()


def is_split_before_seconder(above: str, below: str) -> bool:
    """Return whether two lines are one statement: "Proposed by Cllr Ash" above "Seconded by Cllr Elm and agreed"."""
    return _SECONDER_FIRST.match(below) is not None and _MOVER_ONLY.fullmatch(above) is not None


def splits_movers(above: str, below: str) -> bool:
    """Return whether two lines are one statement about the movers, broken before the seconder or before a name."""
    if _SECONDER_FIRST.match(below) is not None:
        return is_split_before_seconder(above, below) or (below[:1].islower() and has_move(above))
    return (
        _BREAKS_OFF_AT_NAME.match(above) is not None and below[:1].isupper() and LinePart.MOVER not in parts_of(below)
    )


def is_outcome_line(text: str) -> bool:
    """Return whether a text is only the outcome of a vote: "CARRIED", "Motion Passed (5 to 0)"."""
    return parts_of(text) == {LinePart.OUTCOME}


def may_be_caption(text: str) -> bool:
    """Return whether a text can announce a motion. "Proposal" does so above movers, but is also a field of a form."""
    return parts_of(text) - {LinePart.SERIAL} == {LinePart.CAPTION} or _LOOSE_CAPTION.fullmatch(text) is not None


def tail_start(text: str) -> int:
    """Return where the movers or the outcome start at the end of a motion's wording; the length of the text if not."""
    for gap in _TAIL_START.finditer(text, max(0, len(text) - MAX_LINE_CHARS)):
        parts = parts_of(text[gap.end() :])
        if parts & {LinePart.MOVER, LinePart.MOVERS, LinePart.SLASH} or parts == {LinePart.OUTCOME}:
            return gap.end()
    return len(text)


def kind_of_caption(caption: str) -> MotionKind:
    """Return the kind of motion that a caption such as "Main Motion as Amended" announces."""
    kind = reference_in(caption).kind
    return "original" if kind is None or kind == "motion" else kind


def person_named(name: str, attending: Sequence[PersonText]) -> PersonText:
    """Return the person in a `LinePart.NAME` token, who may be named by an office alone."""
    if (office := _OFFICE_ONLY.fullmatch(name)) is not None:
        return holder_of(office, attending)
    prefix = _OFFICE_BEFORE_NAME.match(name)
    bare = _MEMBER_TITLE.sub(lambda title: title[1].capitalize(), name[prefix.end() :] if prefix else name)
    people = parse_people(_NICKNAME.sub("", bare))
    if len(people) > 1 and people[1].office is not None:  # the label of the seconder is missing
        return people[0]
    if len(people) != 1:
        return PersonText(name=bare, raw=name)
    if _NICKNAME.search(bare) is None:
        return people[0]
    return replace(people[0], name=bare[max(0, bare.find(people[0].name.partition(" ")[0])) :], raw=name)
