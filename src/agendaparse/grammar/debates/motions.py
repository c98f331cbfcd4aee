"""Find who moved and seconded what, and in which words.

A move is formal if it has a seconder, the verb "moved", or a noun such as "motion" or "amendment". "Cllr Ash proposed
a site visit" is informal: it becomes a motion only if it is seconded or voted on later.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.move_patterns import (
    KEYWORDS,
    MAX_CHARS_BEFORE_NAME,
    MOVES,
    OFFERS_MOVE,
    MoveSyntax,
    count_placeholders,
    placeholder,
)
from agendaparse.grammar.debates.movers import people_in
from agendaparse.grammar.debates.questions import Aim, QuestionKind, aim_of, group_in, question_named
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.sentences import sentence_end
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.vocabulary import cached

MotionKind = Literal["original", "amendment", "substantive", "procedural"]
"""The kinds of motion of the data model."""

MAX_ANNOUNCEMENT_CHARS = 220  # characters between the movers and the "as follows:" that announces the wording
OBJECT_WINDOW = 90  # characters after the movers in which the minutes say what kind of question is moved

_FLAGS = regex.IGNORECASE | regex.VERBOSE
_QUOTES = "“”\"'‘’"
_CLOSURE = regex.compile(
    r"""
      \b(?:question|motion|amendment|vote|matter)\b[^.;]{0,60}?\bbe\s+(?:now\s+)?put\b(?!\s+(?:on|forward|in|out|before))
    | \b(?:move|moving|proceed|go)\s+(?:straight\s+|directly\s+)?to\s+(?:the|a)\s+vote | \bvote\s+be\s+now\s+taken
    | \bclosure\s+motion | ^(?:the\s+)?closure\W*$
    """,
    _FLAGS,
)
_DEFERRAL = regex.compile(
    r"\b(?:matter|item|debate|consideration|question)\s+(?:\w+\s+){0,4}?be\s+(?:now\s+)?(?:deferred|adjourned)",
    regex.IGNORECASE,
)
_CONDUCT = regex.compile(
    r"""
      next\s+business | procedural\s+motion | be\s+not\s+further\s+heard | guillotine | recorded\s+vote\s+be\s+taken
    | (?:standing\s+orders?|rules?)\s+(?:\S+\s+){0,4}?be\s+(?:temporarily\s+)?(?:suspended|set\s+aside|waived)
    | suspen\w+\s+(?:of\s+)?(?:the\s+)?(?:standing\s+order|(?:council\s+)?procedure\s+rule)
    | (?:meeting|debate|council)\s+(?:be\s+|stand\s+|do\s+)?(?:now\s+)?adjourn | adjourn\s+the\s+(?:meeting|debate)
    | (?:press|public)\s+(?:and\s+(?:press|public)\s+)?be\s+excluded
    | exclu(?:de|sion\s+of)\s+(?:the\s+)?(?:press|public)
    | (?:meeting|session)\s+(?:be\s+)?(?:extended|continue) | extend\s+the\s+(?:meeting|time)
    | (?:vary|change)\s+the\s+order | order\s+of\s+(?:the\s+)?(?:agenda|business)\s+be
    """,
    _FLAGS,
)
_MOVE_STEMS = ("second", "mov", "propos", "prop:", "prop ", "prop. ", "motion of", "eiliwyd", "cynigi")
_SECONDING = regex.compile(
    rf"""\b(?: second(?:ed|er|s|ing|\s+by) | proposer | mover | prop | sec | eiliwyd | cynigi(?:wyd|odd)
             | (?:motion|proposition|proposal)\s+(?:of|by|from) | in\ (?:moving|proposing)\ (?:the|h\w\w)
             | {OFFERS_MOVE} )\b""",
    regex.VERBOSE,
)
_CAPTION_WITH_MOVERS = regex.compile(r"(?:motion|(?:\w+ )?amendment)(?: \w)? ?\(")
_UNNAMED_MOVE = regex.compile(  # "A motion to grant it was moved, seconded and ...", "It was moved and seconded that"
    r"""
    (?:\b(?:an?|the)\s+(?P<question>motion|amendment|proposal)\s+(?P<wording>(?:to|that)\s.{3,400}?)?,?\s*|\bit\s+)
    was\s+(?:duly\s+|then\s+)?(?:moved|proposed)(?:,|\s+and)\s+(?:duly\s+)?seconded\b(?!\s+by)""",
    _FLAGS,
)
_NOTICE = regex.compile(r"to\s+be\s+(?:moved|proposed|seconded)\b", regex.IGNORECASE)
_MOVED = regex.compile(r"\b(?:proposed|moved)\b")
_SUBJECT_BEFORE = regex.compile(  # distinguishes the verb from the adjective in "the proposed decision"
    r"""
    (?: ^ | (?<![\p{L}'’.-])\p{Lu}[\p{L}'’.-]*,?\s | [.,;:)(–-]\s?
      | \b(?:then|also|had|has|was|were|and|formally|duly|further|it|accordingly|therefore|subsequently)\s )$""",
    regex.VERBOSE,
)
_ANNOUNCES = regex.compile(
    r"(?:\b(?:as\s+follows?|following|that|to|namely)\s*[:;–-]*|:\s*[-–—]*)\s*$", regex.IGNORECASE
)
_WORDING = regex.compile(
    r"""
    [\s,;:]* (?:(?:as|by\s+way\s+of)\s+an?\s+(?:\w+\s+)?(?:amendment|motion)[\s,:]*)?
    (?:(?:(?:an?|the)\s+(?:\w+\s+)?)?(?:motion|amendment|recommendation|proposal)s?\b[^:“"]{0,120}?)?
    (?: [:;]\s*[-–—]*\s* | [-–—]\s+(?=(?:that|to)\s) | (?=\bthat\b|\bto\s|[“"]|\b[fb]od\b|\by\s+dyl) )
    (?P<wording>.+)""",
    _FLAGS | regex.DOTALL,
)
_WORDING_BETWEEN_MOVERS = regex.compile(  # "A moved the motion that the fee be £5, and this was seconded by B"
    r"""
    \s* (?:(?:an?|the)\s+(?:motion|amendment|proposal)\s+)?
    (?P<wording> that\s.+? | to\s(?!the\b|members\b|councillors\b).+? | the\s.+?\bbe\s.+? )
    \s*[,;]? (?:\s+and)? (?:\s+(?:this|it|which)(?:\s+was)?)? \s*""",
    _FLAGS,
)
_WORDING_AFTER_OUTCOME = regex.compile(  # "... seconded by B and resolved that the fee be £5"
    r"""
    \s*(?:[,;]\s*)?
    (?: (?:and\s+)?(?:it\s+was\s+)?(?:(?:\(?unanimously\)?|all)\s+)?(?:resolved|agreed|carried|RESOLVED|AGREED)\b
      | (?:gyda|ac?\s+roedd|a)\s+(?:ph?awb\s+(?:arall\s+)?yn\s+gyt[uû]n|chytunwyd|chymeradwywyd)
        (?:\s+yn\s+unfrydol)?\b )
    (?:,?\s+(?P<wording>(?:that|(?:not\s+)?to|[bf]od|y\s+dyl\w+)\s.+))?""",
    regex.VERBOSE,
)
_OUTCOME = r"(?:\w+ly\s+|then\s+)?(?:not\s+)?(?i:carried|lost|defeated|approved|agreed|rejected|withdrawn|supported)\b"
_OUTCOME_AS_PREDICATE = regex.compile(rf"\s*,?\s+(?:was|were|is)\s+{_OUTCOME}.*")  # "to let the hall was lost"
_OUTCOME_AS_CLAUSE = regex.compile(  # "that the hall be let and this was carried"
    rf"\s*,?\s+(?:(?:(?:and|but)\s+)?(?:this|it|the\s+motion)|(?<=,\s)which)\s+was\s+"
    rf"(?:{_OUTCOME}|(?:\w+ly\s+)?(?i:resolved|seconded|confirmed\s+by\s+all)).*"
    r"|,?\s+(?:but|and),?\s[^.]{0,40}\b(?:a|no)\s+seconder\b.*"  # "... but failed to find a seconder"
)
_TO_THE_MOTION = regex.compile(r"to\s+(?:the|this)\s+(?:\w+\s+)?(?:motion|recommendations?|report|proposal)\W*")
_CHANGES_WORDING = regex.compile(
    r"""
      \bthat\s+the\s+(?:words?|figures?|following\s+words?|sum)\b.{1,200}
      \b(?:added|deleted|inserted|substituted|replaced|removed|amended)\b   # that the words "by June" be added
    | ^\W*(?:to\s+amend\s+the\s+motion|that\s+the\s+motion\s+be\s+amended)
    """,
    _FLAGS,
)
_CALLED_AMENDMENT = regex.compile(
    r"(?:^\W*|\bas\s+|\bway\s+of\s+)(?:an|the\s+following|a\s+\w+)\s+(?:\w+\s+)?amendment\b"
    r"|^\W*(?:as\s+|by\s+way\s+of\s+)?amendment\b",
    regex.IGNORECASE,
)
_RECALLED = regex.compile(  # "the motion, as proposed by", "having been moved by"
    r"(?:\b(?:motion|amendment|proposal|recommendations?),?\s+(?:as\s+)?|\b(?:having|had)\s+been\s+(?:\w+ly\s+)?)$",
    regex.IGNORECASE,
)
_SECONDED_BY_SOMEBODY = regex.compile(r"\bwas\s+(?:duly\s+)?seconded\b(?!\s+by)")
_WORDING_START = regex.compile(r"[“\":]|\bthat\b")
_THAT_NEXT = regex.compile(r"[\s,]*that\s", regex.IGNORECASE)
_THAT_BEFORE_QUOTE = regex.compile(r"^that\s+(?=[“\"])")


@dataclass(frozen=True, slots=True)
class Move:
    """A statement that a motion was moved or seconded.

    Attributes:
        start, end: The offsets of the words that name the movers.
        proposer: The mover; None if the statement only names a seconder.
        seconder: The seconder, or None.
        kind: What is moved, as far as the statement says.
        text: The wording of the motion, if it is in the same sentence.
        follows: Whether the wording is announced to follow: "as follows:", "the motion that".
        formal: Whether the statement makes a motion without a seconder or a vote.
        recalled: Whether it may refer to a motion moved earlier: "the motion, as proposed by Cllr Ash".
        aim: What the motion would do, if the statement says so without its wording: "moved refusal".
        group: The political group whose amendment it is, if the statement says so.
    """

    start: int
    end: int
    proposer: PersonText | None
    seconder: PersonText | None
    kind: MotionKind = "original"
    text: str | None = None
    follows: bool = False
    formal: bool = False
    recalled: bool = False
    aim: Aim | None = None
    group: str | None = None


def find_moves(text: str, names: Sequence[PersonText] = ()) -> list[Move]:
    """Return the statements in a paragraph that something was moved or seconded, in printed order.

    Args:
        text: A paragraph.
        names: The people known to attend, so that names without a title are recognised.
    """
    people = _possible_movers(text, names)
    if not people:
        return []
    masked = _MaskedText(text, people)
    moves = (_move(text, syntax, match, masked) for syntax, match in _matches(masked.text, people))
    return sorted(moves, key=lambda move: move.start)


@cached(maxsize=1024)  # quotations, decisions and the wording of motions all end at a move
def has_move(text: str) -> bool:
    """Return whether a paragraph names a mover or a seconder."""
    people = _possible_movers(text, ())
    return bool(people and _matches(_MaskedText(text, people).text, people))


def _possible_movers(text: str, names: Sequence[PersonText]) -> list[PersonText]:
    return people_in(text, names) if mentions_move(text) and not _NOTICE.match(text) else []


def _matches(masked: str, people: Sequence[PersonText]) -> list[tuple[MoveSyntax, regex.Match[str]]]:
    """Match the patterns in order of precedence, without overlaps, until every name is part of a match."""
    lower, start = masked.lower(), max(0, people[0].start - MAX_CHARS_BEFORE_NAME)
    found: list[tuple[MoveSyntax, regex.Match[str]]] = []
    for syntax, pattern in MOVES.items():
        for match in pattern.finditer(masked, start) if contains_any(lower, KEYWORDS[syntax]) else ():
            if not any(match.start() < other.end() and other.start() < match.end() for _, other in found):
                found.append((syntax, match))
        if sum(count_placeholders(match.group()) for _, match in found) == len(people):
            break
    return found


def find_unnamed_move(text: str) -> Move | None:
    """Find a statement that something was moved and seconded which names nobody. Only a vote makes it a motion."""
    match = _UNNAMED_MOVE.search(text) if "seconded" in text else None
    if match is None:
        return None
    wording = match["wording"] or _wording_after_movers("by", text[match.end() : sentence_end(text, match.end())])
    kind = _kind(question_named(match["question"] or ""), "", wording or "")
    return Move(match.start(), match.end(), None, None, kind, wording)


@lru_cache(maxsize=2048)
def mentions_move(text: str) -> bool:
    """Return whether a paragraph has words for moving or seconding: a cheap test before `find_moves`."""
    lower = text.lower()
    if _CAPTION_WITH_MOVERS.match(lower):
        return True
    if not contains_any(lower, _MOVE_STEMS):
        return False
    if _SECONDING.search(lower):
        return True
    verbs = (verb.start() for verb in _MOVED.finditer(lower))
    return any(_SUBJECT_BEFORE.search(text, max(0, verb - OBJECT_WINDOW), verb) for verb in verbs)


def strip_quotes(text: str) -> str:
    """Remove the quotation marks around a whole motion; marks inside it stay."""
    text = text.strip()
    if text[:1] in _QUOTES:
        text = text[1:]
        if text[-1:] in _QUOTES:
            text = text[:-1]
    elif text[-1:] in '”"' and "“" not in text and text.count('"') % 2 == (text[-1] == '"'):
        text = text[:-1]
    return text.strip()


def is_procedural(text: str) -> bool:
    """Return whether a motion is about the conduct of the meeting."""
    return is_closure(text) or is_deferral(text) or _CONDUCT.search(text, 0, MAX_ANNOUNCEMENT_CHARS) is not None


def is_closure(text: str) -> bool:
    """Return whether a motion ends the debate: "that the question be now put"."""
    return _CLOSURE.search(text, 0, MAX_ANNOUNCEMENT_CHARS) is not None


def is_deferral(text: str) -> bool:
    """Return whether a motion puts off the business under debate."""
    return _DEFERRAL.search(text, 0, MAX_ANNOUNCEMENT_CHARS) is not None


class _MaskedText:
    """A text with a placeholder for each person, and the way back to the original."""

    def __init__(self, text: str, people: Sequence[PersonText]) -> None:
        self.text = ""
        self._people = people
        self._anchors = [(0, 0)]  # the same position in the masked and the original text, after each placeholder
        for index, person in enumerate(people):
            if person.start >= self._anchors[-1][1]:
                self.text += text[self._anchors[-1][1] : person.start] + placeholder(index)
                self._anchors.append((len(self.text), person.end))
        self.text += text[self._anchors[-1][1] :]

    def original(self, position: int) -> int:
        masked, original = max(anchor for anchor in self._anchors if anchor[0] <= position)
        return original + position - masked

    def person(self, index: str | None) -> PersonText | None:
        return self._people[int(index)] if index else None


def _move(text: str, syntax: MoveSyntax, match: regex.Match[str], masked: _MaskedText) -> Move:
    groups = match.groupdict()
    start, end = masked.original(match.start()), masked.original(match.end())
    proposer, seconder = masked.person(groups.get("mover")), masked.person(groups.get("seconder"))
    between = groups.get("object") or ""
    called = f"{groups.get('subject') or ''} {between}"
    if proposer is None:
        kind: MotionKind = "amendment" if question_named(called) == "amendment" else "original"
        return Move(start, end, None, seconder, kind, follows=_ANNOUNCES.search(text, end) is not None, formal=True)
    before, rest = text[:start].rpartition(". ")[2], text[end : sentence_end(text, end)]
    wording, follows = _wording(syntax, between, rest, text[end:].strip())
    named = question_named(_WORDING_START.split(f"{called} {rest}", maxsplit=1)[0][:OBJECT_WINDOW])
    has_seconder = seconder is not None or _SECONDED_BY_SOMEBODY.search(text, end) is not None
    has_formal_words = syntax == "motion_of" or (groups.get("verb") or "").lower() == "moved"
    formal = has_seconder or has_formal_words or bool(question_named(called))
    recalled = syntax in ("motion_of", "noun", "in_moving") or _RECALLED.search(before) is not None
    kind = _kind(named, before, wording or f"{between} {rest}".strip())
    aim = aim_of(called) if wording is None else None
    group = group_in(f"{before}{text[start:end]}{rest[:OBJECT_WINDOW]}")
    kind = "amendment" if group and not wording else kind
    return Move(start, end, proposer, seconder, kind, wording, follows, formal, recalled, aim, group)


def _kind(named: QuestionKind | None, before: str, wording: str) -> MotionKind:
    if named in ("amendment", "procedural"):
        return "amendment" if named == "amendment" else "procedural"
    if _CALLED_AMENDMENT.search(before) or (named is None and _CHANGES_WORDING.search(wording)):
        return "amendment"
    if is_procedural(wording):
        return "procedural"
    return "substantive" if named == "substantive" else "original"


def _wording(syntax: MoveSyntax, between: str, rest: str, tail: str) -> tuple[str | None, bool]:
    """Return the wording of a motion in the sentence of its movers, and whether it is announced to follow instead.

    Args:
        syntax: How the movers are named.
        between: The words between the verb and the seconder.
        rest: The rest of the sentence after the movers.
        tail: The rest of the paragraph after the movers.
    """
    if syntax in ("informal", "offer"):
        return _OUTCOME_AS_CLAUSE.sub("", rest).strip() or None, False
    if syntax == "around":
        return between.strip(), False
    if syntax == "mover" and between.lower() == "that":
        rest = f"that{rest}"
    announced = _ANNOUNCES.search(tail or between) is not None
    announces_another = len(tail) > len(rest.strip()) and _THAT_NEXT.match(rest) is not None
    wording = None
    if not announced or announces_another or len(tail) > MAX_ANNOUNCEMENT_CHARS or "“" in tail:
        wording = _wording_after_movers(syntax, rest)
    if wording is None and (match := _WORDING_BETWEEN_MOVERS.fullmatch(between)) is not None:
        wording = strip_quotes(match["wording"])
    return wording, announced and wording is None


def _wording_after_movers(syntax: MoveSyntax, rest: str) -> str | None:
    if (decided := _WORDING_AFTER_OUTCOME.match(rest)) is not None:
        return decided["wording"]
    match = _WORDING.match(rest)
    if match is None or _TO_THE_MOTION.fullmatch(match["wording"]):
        return None
    wording = (_OUTCOME_AS_PREDICATE if syntax == "noun" else _OUTCOME_AS_CLAUSE).sub("", match["wording"].strip())
    return strip_quotes(_THAT_BEFORE_QUOTE.sub("", wording)) or None
