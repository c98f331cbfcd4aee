"""The sentence splitter, and how a line or a paragraph ends."""

import re
from collections.abc import Iterator
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import SHORT_TITLE

_SHORT_WORDS = r"Nos?|St|Rd|Ave|Bldgs?|Ref|Prop|Chq?|Esq|Ltd|C[Oo]|e\.g|i\.e|etc|paras?|pp?|v|Ll|Rh"
_SHORT_RANKS = r"Lt|Cdr|Sqn|Ldr|Wg|Flt"  # "Lt. Col. Ash"
_NUMBER_OF = r"(?i:item|minute|motion|application)s?\snos?"
_ABBREVIATION = rf"\b(?:{SHORT_TITLE}|{_SHORT_WORDS}|{_SHORT_RANKS}|{_NUMBER_OF}|\p{{Lu}})"
_END = rf"""
    (?=[.!?])
    (?<!{_ABBREVIATION} | [:;]\s\d(?=\.\s\p{{Lu}}[^;]{{3,200}};\s\d\.) | ;\s\d)  # "to buy: 1. A seat; 2. A bin"
    [.!?]["”’)]*
    (?= \s+[\p{{Lu}}“"]           # "... was lost. The Chair"
      | \s*$
      | (?<=(?:\p{{Ll}}|£[\d,]{{1,11}}\.\d\d)["”’)]?[.!?])\s+\d   # "... was lost. 4 voted for it"
    )"""
_STOP = re.compile("[.!?]")
BRACKETS = regex.compile(r"\s?\([^()]*\)")
_SENTENCE_END = regex.compile(_END, regex.VERBOSE)
_SENTENCE_END_BACKWARDS = regex.compile(f"(?r){_END}", regex.VERBOSE)

# `(?r)` makes `match` start at the end of a text.
_LEAD_IN_END = regex.compile(r"(?r)(?:[:;,–—-]|\b(?:that|to|and|or|the|as\s+follows|following))\s*$", regex.IGNORECASE)
_CLAUSE_END = regex.compile(r"(?r)[.:;?!…][\"'”’)\]]*[-–—]?$")
_ABBREVIATION_END = regex.compile(rf"(?r){_ABBREVIATION}\.$")
_FULL_STOP_END = regex.compile(r"(?r)[.!?][\"”’)]*$")
_SUBJECT_HEADING = regex.compile(r"\p{Lu}[^.:–—]{2,60}(?:\s[-–—]|:)\s")
_REFERS_BELOW = regex.compile(r"\b(?:below|the\s+following|as\s+follows)\b", regex.IGNORECASE)
_VERB = regex.compile(
    r"""\b (?<! \bwhich\  | \bwho\  | \bas\ (?=proposed) )
        (?: was | were | is | are | has | have | had | will | would | should | could | stands? | stood | totall\w+
            | it | [Pp]roposed | reported | asked | suggested | amount(?:s|ed|ing)\ to | sum\ of
            | [Mm]ae | bod | wedi | r?oedd )\b
      | \b(?: for | of | paying ) \ £ \ ? [\d,.]{1,15} \ \p{Ll}           # "a cheque for £50 to the bank"
      | \b(?: approximately | about | around | up\ to ) \ £
    """,
    regex.VERBOSE,
)


def has_finite_verb(text: str) -> bool:
    """Return whether a text is running text, and not a heading or a line of a list. Brackets are ignored."""
    return _VERB.search(without_brackets(text)) is not None


def has_subject_heading(text: str) -> bool:
    """Return whether a text starts with a run-in heading: "Precept – It was agreed"."""
    return _SUBJECT_HEADING.match(text) is not None


def refers_below(text: str) -> bool:
    """Return whether a text announces a list or a table under it."""
    return _REFERS_BELOW.search(text) is not None


def has_open_bracket(text: str) -> bool:
    """Return whether a text opens a round bracket that it does not close."""
    return text.count("(") > text.count(")")


def without_brackets(text: str) -> str:
    """Return a text without its remarks in round brackets."""
    return BRACKETS.sub("", text) if "(" in text else text


def starts_in_brackets(text: str) -> bool:
    """Return whether a text closes a round bracket before it opens one: "Officer, West)"."""
    return ")" in text.partition("(")[0]


def with_bracket_closed(text: str) -> str:
    """Return a text with a closing bracket added if it was cut off inside brackets."""
    return f"{text})" if has_open_bracket(text) else text


def is_unfinished(text: str) -> bool:
    """Return whether a paragraph leads into the next: it ends in a colon, a comma or a word such as "that"."""
    return _LEAD_IN_END.match(text) is not None


def is_finished(text: str) -> bool:
    """Return whether a text ends in a full stop."""
    return _FULL_STOP_END.match(text) is not None


def ends_clause(text: str) -> bool:
    """Return whether a text ends in a full stop, a colon or a semicolon."""
    return not text[-1:].isalnum() and _CLAUSE_END.match(text) is not None


def ends_in_abbreviation(text: str) -> bool:
    """Return whether the full stop at the end of a text is that of an abbreviation or an initial."""
    return _ABBREVIATION_END.match(text) is not None


@lru_cache(maxsize=2048)  # each reader of a paragraph splits it into sentences
def sentence_end(text: str, start: int = 0) -> int:
    """Return the offset just after the sentence that contains `start`, its full stop included."""
    for stop in _STOP.finditer(text, start, len(text) - 1):  # several times as fast as the full pattern
        if end := _SENTENCE_END.match(text, stop.start()):
            return end.end()
    return len(text)


def sentences(text: str) -> Iterator[tuple[int, str]]:
    """Yield the offset and text of each sentence."""
    start = 0
    while start < len(text):
        end = sentence_end(text, start)
        yield start, text[start:end]
        start = len(text) - len(text[end:].lstrip())


def first_sentence(text: str) -> str:
    """Return the first sentence of a text, with its full stop."""
    return text[: sentence_end(text)]


def last_sentence(text: str) -> str:
    """Return the sentence that a text ends or breaks off in; "" if it breaks off after the space between two."""
    ends = (match.end() for match in _SENTENCE_END_BACKWARDS.finditer(text) if match.end() < len(text))
    return text[next(ends, 0) :].lstrip()
