"""Decide from the wording whether a line break is inside a sentence.

Whatever joins lines or blocks asks `judge_break`, or `ends_mid_phrase` if only the upper line matters, and weighs the
answer against what it knows of the layout. In these comments " / " marks a line break.
"""

from enum import Enum, IntEnum
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import is_date_split
from agendaparse.grammar.names.titles import ANY_CLLR, ANY_TITLE, CLLR, SHORT_TITLE
from agendaparse.grammar.sentences import ends_clause

CONTEXT_LINES = 6  # on each side of a break, in which the start and the end of its sentence are looked for
OPEN_END_CHARS = 32  # at the end of a line, in which its last words are looked for
MIN_PROSE_SPACES = 6  # in a line

_LINKS = "and|or|of|the|to|in|for|by|with|from|at|on"
_WEAK_LINKS = "that|as|between|until|via|within|ac|ar|yn"  # a title may end in some of these; the last three are Welsh
_ARTICLE = "(?<![Nn]/)an?"  # "N/a" is a whole value
_OPEN_END = regex.compile(  # matched from the end
    rf"""(?r)(?: [,&/(\-–—]
               | (?<!\p{{Ll}}\ (?=\p{{Lu}}{{2}}))                        # not the initials in "Ann Tye AT"
                 \b(?i:{_LINKS}|{_WEAK_LINKS})
               | \b(?:{_ARTICLE}|(?i:(?:{_LINKS})\ an?))              # "MINUTES OF A", but not "Appendix A"
        )$""",
    regex.VERBOSE,
)
_NEEDS_NEXT_WORD = regex.compile(  # matched from the end
    rf"""(?r)(?: \b(?:{_LINKS}|{_ARTICLE}) | &                               # "the report of"
               | (?<=\S\ )(?:{ANY_TITLE}|{SHORT_TITLE}\.)(?:\ \p{{Lu}}\.?)*   # "moved by Cllr J."
        )$""",
    regex.VERBOSE,
)
_BEFORE_NOUN = regex.compile(  # matched from the end
    r"(?r)(?:\b(?:an?|the|its|their) (?:\p{Ll}{3,}ed|new|annual|draft|final|full|latest|current|written)|\w['’]s)$"
)
_OPEN_WORD = regex.compile(  # matched from the end
    r"""(?r)\ (?: across | after | along | during | exceeding | including | into | near | than | totalling | towards
                | under | until | an\ additional | a\ further | a\ new | every | his | its | our | their
                | de | van | von | the\ (?:Assistant|Chief|Deputy|Vice)
                | (?<=\p{L}(?:,|\ and|\ with)\ ) \d\d?    # "5 for and 2", but not "items 4 and 5"
        )$""",
    regex.VERBOSE,
)
_NAME = r"\p{Lu}[^\s,]*(?:\s\p{Lu}[^\s,]*){1,2}"
_NAME_AND_OFFICE = regex.compile(
    rf"""(?: [^:]{{1,30}} :\s )?                     # "In attendance:"
         (?! [^,]* \b{ANY_CLLR} ) {_NAME} ,\s        # "Ann Ash,", but "Cllr Ann Ash," is in a running list
         (?:\p{{Lu}}\p{{L}}+\s){{1,3}} {CLLR}        # "County Councillor"
    """,
    regex.VERBOSE,
)
_NAME_AND_POST = regex.compile(rf"{_NAME},\s(?!{ANY_TITLE}\b)\p{{Lu}}")  # "Bo Elm, Clerk", not "Bo Elm, Mrs Oak"
_BEFORE_ADDRESS = regex.compile(r"(?:\b(?:outside|opposite|behind|beside|adjoining|near|between|known as)|\p{L},)$")
_ENDS_LIST_ITEM = regex.compile(r"[,;] (?:and|or)$")
_BEFORE_REFERENCE = regex.compile(  # without an article, so that the noun needs its number: "as in paragraph"
    r"""\b(?:in|at|to|of|as|by|under|with|see|and)\s
        (?i: (?:sub-?)? (?: annexe? | appendix | clause | condition | decision | item | option | para(?:graph)? | part
                          | point | recommendation | resolution | schedule | section | table ) s? )$""",
    regex.VERBOSE,
)
_AFTER_REFERENCE = regex.compile(r"(?:above|below|of|and|to\s(?:the|this))\b|$")
_POINTS_TO_TEXT = regex.compile(r"(?:above|below)(?:[.,;)]|$| (?:and|be|is|are)\b)|of (?:this|these) ")
_POINT = regex.compile(
    r"""[^\p{L}\d£(\[“‘"'&]                     # a bullet or a rule
      | \(? (?:\p{L}|[ivx]+|\d{1,2}) \ ?\)      # "(a)", "iv)"
      | (?:\p{Ll}|[ivx]+) \. (?:\s|$)           # "a."
      | [b-z]\s | a\ (?:To|That)\b              # "b To approve"
    """,
    regex.VERBOSE,
)
_FIELD = regex.compile(r"\p{Lu}[^\s:,.]*(?: [^\s:,.]+){0,4}(?::(?!\d)| [-–—] )")
_HOUSE_NUMBER = regex.compile(r"\d{1,3}\p{L}?")
_YEAR = regex.compile(r"(?:19|20)\d\d(?:[.,;)]|\s\p{Ll}|$)")


class Break(IntEnum):
    """What the words on each side of a line break show, in order of the evidence that the sentence continues."""

    END = 0  # "It was noted. / The"
    UNKNOWN = 1  # "Harbour fees / Members"
    PAUSE = 2  # "Mill Lane, / Marlbeck", "REPORT OF / THE CLERK", "the budget / 2031."
    LOWER_CASE = 3  # "The report / was noted"
    PHRASE = 4  # "the report of / Ann Ash", "held on 4 / May 2031"


class Ending(Enum):
    """Last words that leave a line unfinished only in some kinds of text. The caller says which it expects."""

    VERB = r"\b(?:is|was|were|be|which)"  # in sentences
    MEETING = r"\b(?i:held)"  # in a heading: "Minutes of the meeting held / 4 May"
    LABEL = r"\b(?i:also|other)"  # "Other / Members Present:"
    NAME = (  # in a list of people: "Cllrs B Ash, C / Elm", "Ann Ash and Mrs / Elm"
        rf"(?:[,;&]|\band|\b{ANY_TITLE}\.?)\s\p{{Lu}}\.?|(?:[,;&]|\band)\s(?:{ANY_TITLE}|{SHORT_TITLE}\.)"
    )
    OFFICE = r"\b(?:County|District|Borough|Vice|Deputy)"  # in a list of attendees: "Deputy / Mayor"
    TITLE = (  # where a wrong join costs less than a wrong split: "Hazelmoor Parish / Council", "Councillors / Ash"
        rf"\b(?i:{ANY_TITLE}|county|district|borough|city|town|parish|ward|community|unitary)\.?"
    )


_ENDINGS = {ending: regex.compile(rf"(?r)(?:{ending.value})$") for ending in Ending}


@lru_cache(maxsize=1024)  # the cells of a table repeat their lines
def judge_break(above: str, below: str) -> Break:
    """Classify the break between two lines. The caller has checked that `below` does not start with a label."""
    if needs_next_word(above):
        return Break.PHRASE
    if ends_clause(above):
        return Break.END
    if below[:1].islower():
        return Break.LOWER_CASE
    if _may_split_date(above, below) and is_date_split(above, below):
        return Break.PHRASE
    is_paused = ends_mid_phrase(above) or (above[-1:].isalpha() and starts_with_year(below))
    return Break.PAUSE if is_paused else Break.UNKNOWN


def ends_mid_phrase(text: str, *endings: Ending) -> bool:
    """Return whether a line breaks off after a comma, a dash, a word such as "of" or "and", or one of `endings`."""
    return _OPEN_END.match(text) is not None or any(_ENDINGS[ending].match(text) for ending in endings)


def continues_title(above: str, line: str) -> bool:
    """Return whether a line in a list of titles is the rest of the one above: "Pier lease / (Stage 1)"."""
    if line[:1].islower() or line.startswith(("(", "&")):
        return not starts_point(line)
    ends_in_compound = "-" in above.rpartition(" ")[2] and above[-1].isalpha()  # "Call-in"
    return ends_mid_phrase(above) and not ends_in_compound


def continues_label(above: str, line: str) -> bool:
    """Return whether a line in a table is the rest of a row's label: "Upkeep of the / Town Hall"."""
    if line[:1].islower() or line.startswith("("):
        return not starts_point(line)
    is_heading = above.endswith(" in")  # "Money paid in"
    return (needs_next_word(above) and not is_heading) or above.count("(") > above.count(")")


def needs_next_word(text: str) -> bool:
    """Return whether a line ends in a word that cannot end a sentence, or in a name without its surname."""
    return _NEEDS_NEXT_WORD.match(text, max(len(text) - OPEN_END_CHARS, 0)) is not None


def ends_before_noun(text: str) -> bool:
    """Return whether a text ends in words that usually have a noun after them: "a signed", "the auditor's"."""
    return _BEFORE_NOUN.match(text) is not None


def leaves_phrase_open(text: str) -> bool:
    """Return whether running text ends in a less common word that needs another: "not exceeding", "the Chief"."""
    return _OPEN_WORD.match(text) is not None


def are_entries_with_offices(above: str, below: str) -> bool:
    """Return whether two lines are whole entries of a list: "Ann Ash, County Councillor / Bo Elm, Clerk"."""
    return _NAME_AND_OFFICE.fullmatch(above) is not None and _NAME_AND_POST.match(below) is not None


def is_house_number(above: str, number: str) -> bool:
    """Return whether a bare number continues the line above, as in "the hedge at / 14 Orchard Way"."""
    end = above[-OPEN_END_CHARS:]
    if not _HOUSE_NUMBER.fullmatch(number) or _ENDS_LIST_ITEM.search(end):
        return False
    return needs_next_word(end) or _BEFORE_ADDRESS.search(end) is not None


def is_wrapped_number(above: str, number: str) -> bool:
    """Return whether a number alone on its line ends the sentence above, as in "be limited to / 12."."""
    end = above[-OPEN_END_CHARS:]
    if number.endswith(".") and is_cross_reference(above, ""):
        return True
    if not number[:1].isdecimal() or _ENDS_LIST_ITEM.search(end):
        return False
    is_prose = above.count(" ") >= MIN_PROSE_SPACES and end[-1].isalpha() and not above.isupper()
    return is_prose and (number.endswith(".") or needs_next_word(end))


def is_cross_reference(above: str, rest: str) -> bool:
    """Return whether the label between two texts is a reference, as in "subject to clause / (b) below"."""
    if above[-1:].isalpha() and _POINTS_TO_TEXT.match(rest) and not _ENDS_LIST_ITEM.search(above[-OPEN_END_CHARS:]):
        return True
    return _AFTER_REFERENCE.match(rest) is not None and _BEFORE_REFERENCE.search(above[-OPEN_END_CHARS:]) is not None


def starts_point(line: str) -> bool:
    """Return whether a line starts with a bullet or with a label such as "(a)"."""
    return _POINT.match(line) is not None


def starts_field(line: str) -> bool:
    """Return whether a line starts with a label or a run-in heading: "Wards affected: All", "Precept – It was"."""
    return _FIELD.match(line) is not None


def starts_with_year(text: str) -> bool:
    """Return whether a line starts with a year that a sentence ends in or continues after."""
    return _YEAR.match(text) is not None


def _may_split_date(above: str, below: str) -> bool:
    """A cheap test: the break is after a day or before a year."""
    day = above[above.rfind(" ") + 1 :]
    return below[:4].isdecimal() or (day[:1].isdecimal() and len(day) <= len("31st") and below[:1].isupper())
