"""Compare titles, references and the names of committees."""

import re
from collections import Counter
from collections.abc import Iterable
from functools import lru_cache
from itertools import chain
from pathlib import PurePosixPath

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.nouns import BODY_NOUNS, MEETING_NOUN
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.text import fold

Terms = frozenset[str]

NUMBER_WEIGHT = 0.4  # of a number, against 1 for a word: most titles of a meeting have the same year
MIN_REFERENCE_DIGITS = 5  # a shorter reference could be any number in a file name

_TOKEN = re.compile(r"[^\W\d_]+|\d+")
_ACRONYM = re.compile(r"\b[A-Z]{3,}\b")
_CENTURY = re.compile(r"(?<!\d)20(\d\d)(?:20)?(\d\d)?(?!\d)")  # "2031", "203132"
_SMALL_WORDS = frozenset("a an and as at be by for from in is of on or s th st nd rd the to with ac y yr o i".split())
_PAPER_WORDS = frozenset(
    "agenda annex annexe appendix atodiad adroddiad attachment cover covering doc docx draft enclosure final item no "
    "paper pdf proposed report revised supplement supplementary v version".split()
)
"""Words that say what kind of paper it is, and not what it is about."""
_SYNONYMS = {"quarter": "q", "qtr": "q", "program": "programme", "updated": "update", "chairman": "chair"}
KINDS_OF_BODY = frozenset((*BODY_NOUNS, "assembly", "group", "scrutiny")) - {"council", "forum"}  # "Public Forum"
_BODY_WORDS = frozenset({"committee", "full", "meeting"})
# The letter or numeral in "planning committee b" or "licensing panel (ii)", but not in "a committee".
_LETTER_OF_BODY = regex.compile(r"(?<=\s['\"(]?)(?:[a-h]|i{1,3})(?=['\")]?(?:$|\s))")
_NOUN_OF_BODY = regex.compile(rf"\b(?:sub|group|{MEETING_NOUN})\b", regex.IGNORECASE)
_JOINED_WORDS = regex.compile(r"(?<=[a-z]{2})(?=[A-Z][a-z])")  # "FloodWallReport"
_PAPER_NUMBER = regex.compile(
    r"""(?x) (?: \b(?i: paper | report ) \ (?i: no | number | ref | reference ) \b [.:\ ]{0,3}   # "Paper No. 30-7"
               | \( (?i: paper | report ) \  | \b(?i: paper ) \                                 # "(Report 30-7)"
               | \b (?= [A-Z]{2,6} [-/]? \d{1,4} [-/] \d | [A-Z]{2,6} \d{3} ) )                  # "CAB/30/7", "CAB307"
    ( (?: [A-Z]{1,6} [-/.\ ]? ){0,2} \d{1,6} (?: [-–/.] \d{1,6} ){0,3} )"""
)
_STANDING = regex.compile(
    r"""(?:to\ (?:receive|note|approve|confirm|consider)\ (?:any\ |the\ )?)?
    (?: ap+ologies | substitut | attendance\b | welcome\b | introductions?$ | prayers | housekeeping | membership\b
      | (?:election|appointment)\ of\ (?:the\ |an?\ )?(?:vice|deputy|chair|mayor|convener)
      | (?:members?'?s?\ )?(?:declar|disclos)\w+ .{0,60} interest | (?:members'?\ )?interests?$ | dispensations?
      | (?:(?:approval|confirmation|signing)\ of\ (?:the\ )?|previous\ )?minutes?\b | matters\ arising
      | (?:public|members?'?s?)\ (?:question|participation|forum|speaking|session|comment|time) | open\ forum
      | questions\b | petitions$ | deputations$ | correspondence
      | (?:\w+'?s?\ )?(?:announcements?|communications)$
      | .{0,60}\b(?:urgent\ (?:business|items?|matters?) | urgent\W*$ | any\ other\ | late\ items)
      | other\ (?:business|matters|items) | a\.?o\.?b\b
      | exclusion\ of | .{0,40}\bexclude\ the\b | exempt\ (?:items|information|business)
      | .{0,20}\b(?:next|future|forthcoming)\ .{0,20}meeting
      | ymddiheuriadau | datgan | cofnodion | croeso
    )""",
    regex.VERBOSE,
)


@lru_cache(maxsize=8192)
def terms_of(text: str | None) -> Terms:
    """Return the words that say what a title is about, without plurals and with years as two digits."""
    return frozenset(term_list(text or ""))


def term_list(text: str) -> list[str]:
    """Return the terms of a text in order; see `terms_of`."""
    return [term for word in fold(text).split() for term in _terms_in_word(word)]


def term_counts(text: str) -> Counter[str]:
    """Count the terms of a long text."""
    return Counter(chain.from_iterable(map(_terms_in_word, fold(text).split())))


@lru_cache(maxsize=65_536)
def _terms_in_word(word: str) -> tuple[str, ...]:
    word = word.replace("workplan", "work plan")  # one pack may have both spellings
    return tuple(filter(None, map(_term, _TOKEN.findall(_CENTURY.sub(r"\1 \2", word)))))


def _term(token: str) -> str | None:
    if token.isdecimal():
        return token.lstrip("0") or None
    if token.endswith("ies"):
        term = token[:-3] + "y"
    elif token.endswith("ss"):
        term = token
    else:
        term = token.removesuffix("s")
    return None if token in _SMALL_WORDS or term in _PAPER_WORDS else _SYNONYMS.get(term, term)


STAGE_WORDS = terms_of(
    "adopt adoption approval approve cabinet call called committee consider consideration council decision deferred "
    "executive following further outcome progress receive recommendation reconsideration referral referred response "
    "review scrutiny update"
)
"""Words for the stage that a matter has reached, and not for its subject."""
ROUTINE_WORDS = terms_of(
    "account action activity adjournment annual apology application appointment attended bank body borough business "
    "chair cheque clerk cllr control corporate councillor county current dashboard debate determination development "
    "director district executive expenditure finance financial forward general going highway income information "
    "invoice issue leader limited list log management matter mayor meeting member monitoring monthly motion next "
    "notice officer ongoing other out outside outstanding parish payment performance permission plan planning police "
    "portfolio programme q quarterly receipt received reconciliation reference register representative risk schedule "
    "sub task term time town tracker urgent verbal ward work"
)
"""A title with only these words is that of a standing item, unless it names a period."""


@lru_cache(maxsize=8192)
def spaced_stem(name: str) -> str:
    """Return the name of a file without its extension, and with spaces between its words."""
    return spaced_name(PurePosixPath(name).stem)


def spaced_name(stem: str) -> str:
    """Return the name of a file with spaces between its words."""
    return " ".join(_JOINED_WORDS.sub(" ", stem).replace("_", " ").split())


@lru_cache(maxsize=8192)
def words_only(terms: Terms) -> Terms:
    """Return the terms that are not numbers."""
    return frozenset(term for term in terms if not term.isdecimal())


@lru_cache(maxsize=8192)
def similarity(a: Terms, b: Terms) -> float:
    """Compare two titles, from 0 to 1: the mean of the overlap coefficient and the Dice coefficient."""
    shared = a & b
    if not shared or not words_only(shared):
        return 0.0
    both = _weight(shared)
    first = _weight(a)
    second = _weight(b)
    return (both / min(first, second) + 2 * both / (first + second)) / 2


@lru_cache(maxsize=8192)
def same_title(a: str | None, b: str | None) -> bool:
    """Whether two titles name the same business: they have one reference, or one has all the words of the other."""
    own, others = references_in([a]), references_in([b])
    if own and others:
        return own == others
    first, second = terms_of(a), terms_of(b)
    return first <= second or second <= first if first and second else fold(a or "") == fold(b or "")


def share_in(title: Terms, text: Terms) -> float:
    """Return the share of a title's terms that a longer text has."""
    shared = title & text
    return _weight(shared) / _weight(title) if words_only(shared) else 0.0


def _weight(terms: Terms) -> float:
    words = len(words_only(terms))
    return words + NUMBER_WEIGHT * (len(terms) - words)


def has_acronym(name: str, title: str) -> bool:
    """Whether a name has a word in upper case that is made of the initials of consecutive words of a title."""
    acronyms = [word.lower() for word in _ACRONYM.findall(name)]
    if not acronyms:
        return False
    initials = "".join(word[0] for word in _TOKEN.findall(fold(title)) if word not in _SMALL_WORDS)
    return any(acronym in initials for acronym in acronyms)


def references_in(texts: Iterable[str | None]) -> frozenset[str]:
    """Return the decision or application number in each of some titles, in upper case."""
    return frozenset(filter(None, map(_reference, texts)))


@lru_cache(maxsize=8192)
def _reference(text: str | None) -> str | None:
    found = find_reference(text) if text else None
    return found.upper() if found and sum(map(str.isdecimal, found)) >= MIN_REFERENCE_DIGITS else None


def paper_numbers(texts: Iterable[str]) -> frozenset[str]:
    """Return the numbers of papers that some titles quote, without punctuation: "(Paper No. 30-7)" gives "30 7"."""
    return frozenset(" ".join(_TOKEN.findall(number)) for text in texts for number in _PAPER_NUMBER.findall(text))


def numbers_of_references(references: Iterable[str | None]) -> frozenset[str]:
    """Return the references that reports give themselves, in the form of `paper_numbers`."""
    return paper_numbers(f"Paper No. {reference}" for reference in references if reference)


def are_other_papers(numbers: frozenset[str], others: frozenset[str]) -> bool:
    """Whether two results of `paper_numbers` have different numbers of one series: "30 7" and "30 9", not "KD 9"."""
    own, other = ({number.rstrip("0123456789") for number in some} for some in (numbers, others))
    return numbers.isdisjoint(others) and any(own & other)


def has_reference(name: str, reference: str) -> bool:
    """Whether a file name has a reference, in which "/" may be left out or replaced: "31-00042" has "31/00042"."""
    parts = _TOKEN.findall(reference)
    if parts and parts[-1].isalpha():
        parts.pop()  # the type of an application
    if not all(part.casefold() in name.casefold() for part in parts):
        return False  # nearly always, which saves compiling a pattern
    return re.search(rf"(?<!\d){'[-_ ./]?'.join(parts)}(?!\d)", name, re.IGNORECASE) is not None


@lru_cache(maxsize=8192)
def same_body(a: str | None, b: str | None) -> bool:
    """Whether two names can be those of one committee. Either may be shorter ("Full Council"), or unknown."""
    first, second = terms_of(a) - _BODY_WORDS, terms_of(b) - _BODY_WORDS
    if not (a and b and first and second):
        return True
    has_other_noun = first != second and _differ(_noun_of(a), _noun_of(b))
    return not (diverge(first, second) or _differ(_letter_of(a), _letter_of(b)) or has_other_noun)


def diverge(first: frozenset[object], second: frozenset[object]) -> bool:
    """Whether each has something that the other lacks."""
    return not (first <= second or second <= first)


def _differ(a: str | None, b: str | None) -> bool:
    return a is not None and b is not None and a != b


def _letter_of(body: str) -> str | None:
    """What tells a body from its sisters: "a" in "Licensing Panel A"."""
    match = _LETTER_OF_BODY.search(fold(body))
    return match.group() if match else None


def _noun_of(body: str) -> str | None:
    """What kind of body it is: "sub" for a sub-committee, "panel" for "Staff Committee - Appeals Panel"."""
    nouns = _NOUN_OF_BODY.findall(fold(body).partition(" of ")[0])
    if "sub" in nouns:
        return "sub"
    return nouns[-1] if nouns else None


@lru_cache(maxsize=8192)
def is_procedural(title: str | None) -> bool:
    """Whether a title is that of an item which most meetings have and which is not a piece of business."""
    return _STANDING.match(fold(title or "")) is not None
