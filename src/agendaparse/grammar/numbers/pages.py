"""Printed page numbers: ranges beside agenda items, stamps, running page numbers, notices on blank pages."""

from collections.abc import Iterator, Set
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.sentences import has_finite_verb
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import parse_int

PAGE_WORDS: tuple[str, ...] = ("pages", "page", "pgs", "pg", "pp", "tudalennau", "tudalen", "tud")
"""Words before a page number, English and Welsh."""

TO_FOLLOW_WORDS: tuple[str, ...] = (
    "to follow", "report to follow", "papers to follow", "to be tabled", "tabled", "i ddilyn", "verbal report",
    "verbal update", "oral report", "oral update", "verbal", "oral",
)  # fmt: skip
"""What is printed in place of a page range when there are no pages yet."""

ONWARDS_WORDS: tuple[str, ...] = (r"onwards?", r"et\s+seq\.?", r"ff\.?", r"ymlaen")
"""Patterns for the words after a page number that say that the papers start there."""

ENCLOSED_WORDS: tuple[str, ...] = (
    r"(?:(?:reports?|papers?)\s+)?(?:attached|enclosed)", "herewith", "amgaeedig",
    r"(?:to\s+be\s+|previously\s+)?circulated(?:\s+separately)?", r"(?:paper|attachment)\s+(?:[a-z]|\d{1,2}[a-z]?)",
    r"enc(?:l(?:osure)?)?s?\.?(?:\s*(?:no\.?\s*)?[a-z]?\d{0,2}[a-z]?)?",
)  # fmt: skip
"""Patterns for what a column of papers holds instead of page numbers."""


@dataclass(frozen=True, slots=True)
class PageRangeText:
    """Printed pages of an agenda item.

    Attributes:
        first: The first page; None where the papers are printed as to follow, or as a verbal report.
        last: The last page, or None; of several spans ("7 - 8, 11"), that of the last.
        raw: The text as printed, brackets included.
        start: Where `raw` begins.
        end: Where it ends.
        onwards: Whether only the first page is printed, followed by "onwards". `last` is then that page too.
    """

    first: int | None
    last: int | None
    raw: str
    start: int
    end: int
    onwards: bool = False


_BLANK_NOTICE = regex.compile(
    r"""
    (?:
      (?: (?:this\ )?page\ (?:(?:is|has|been|left|intentionally|deliberately|purposely)\ ){1,5}  # This page is left
        | (?:left\ )?(?:intentionally|deliberately)\ (?:left\ )?                               # Intentionally left
        | (?:this\ is\ an?\ )(?:intentionally\ )?                                             # This is a blank page
      ) blank (?:\ (?:page|intentionally|deliberately|on\ purpose))?
    | blank\ page
    | (?:mae'r|gadawyd\ y|gadewir\ y)\ dudalen\ hon\ (?:(?:yn|fwriadol|wedi'i|wedi\ ei|gadael)\ ){1,5}
      wag (?:\ (?:yn\ fwriadol|o\ fwriad))?                                   # Mae'r dudalen hon yn wag yn fwriadol
    ) [\ .()/\[\]*-]*
    """,
    regex.VERBOSE,
)
_PAGE = r"p\s*a\s*g\s*e"  # spaced by a word processor, or by a substituted font
_OF_WHAT = r"(?:(?:agenda|pack|reports?|public|document)\s+){0,2}"  # "Agenda page 12", "Pack pages 3 - 8"
PAGE_STAMP_WORDS = rf"{_OF_WHAT}(?:page|tudalen)"
"""A pattern for the words before the number of a page stamp."""

ITEM_STAMP_WORDS = r"(?:agenda\s+item|eitem\s+agenda)"
"""The same for an item stamp."""

STAMP_WORDS = rf"(?:{PAGE_STAMP_WORDS}|{ITEM_STAMP_WORDS}|eitem)"
"""The same for either."""

_WORDS = "|".join(PAGE_WORDS)
RANGE_WORDS = rf"{_OF_WHAT}(?:(?:{_WORDS})\.?(?:\s*/\s*(?:{_WORDS})\.?)?|p\.?(?=\s?\d))"
"""A pattern for the words before a range of pages: "Pages", "pp.", "Tudalennau / Pages"."""

_NUMBER = r"\d{1,4}"
_SPAN = rf"{_NUMBER}(?:\s*(?:-|–|—|to|i)\s*{_NUMBER})?"
_ONWARDS = rf"(?P<onwards>\s*(?:{'|'.join(ONWARDS_WORDS)}))?"
_SPANS = rf"(?P<spans>{_SPAN}(?:\s*(?:,|;|&|and|a)\s*{_SPAN})*){_ONWARDS}"
_FOLLOW = "|".join(word.replace(" ", r"\s+") for word in sorted(TO_FOLLOW_WORDS, key=len, reverse=True))
_BRACKETED = regex.compile(rf"[(\[]\s*{RANGE_WORDS}\s*(?:no\.?\s*|:\s*)?{_SPANS}\s*[)\]]", regex.IGNORECASE)
_CODE = regex.compile(r".P\d+.")
_SENTENCE_GOES_ON = regex.compile(r"[,;]?\s\p{Ll}")
_UNBRACKETED = regex.compile(rf"(?:^\s*|\n\s*|\s\s){RANGE_WORDS}\s*(?:no\.?\s*|:\s*)?{_SPANS}\s*\.?$", regex.IGNORECASE)
_ENDS_TITLE = regex.compile(  # "Minutes - pages 3 to 14", "Appeals, pp. 21-24", "Budget Pages 5 - 8"
    rf"(?:\s[-–—]\s*|,\s+|(?<!\b(?:at|from|in|of|on|see|to))\s(?=(?-i:P)ages\s*\d+\s*[-–—]))"
    rf"{RANGE_WORDS}\s*{_SPANS}\s*\.?$",
    regex.IGNORECASE,
)
_COLUMN = regex.compile(rf"[\s(\[]*(?:{_SPANS}|{'|'.join(ENCLOSED_WORDS)})[\s)\]]*", regex.IGNORECASE)
_TO_FOLLOW = regex.compile(rf"[(\[]\s*(?:pages?\s+)?(?:{_FOLLOW})\s*[)\]]", regex.IGNORECASE)
_TO_FOLLOW_UNBRACKETED = regex.compile(rf"\s*(?:pages?\s+)?(?:{_FOLLOW})\.?\s*", regex.IGNORECASE)
_ONE_SPAN = regex.compile(rf"(?P<first>{_NUMBER})(?:\s*(?:-|–|—|to|i)\s*(?P<last>{_NUMBER}))?", regex.IGNORECASE)
_PAGE_STAMP = regex.compile(
    rf"""{_OF_WHAT} (?:{_PAGE}|tudalen) \s+ (?: no\.?\s* | number\s+ )?
         (?P<number> \d{{1,4}} | [ivxl]{{1,7}} | [A-Z]\d{{1,3}} )  # "Pack page 12", "Page iv", "Page No. B3"
    """,
    regex.IX,
)
_STAMP_IN_TEXT = regex.compile(r"(?<!\S)(?:Page|Tudalen)\s+(?P<number>\d{1,4})(?!\S)")  # "page 4" is a reference
_ITEM_STAMP = regex.compile(
    r"""
    (?: (?:agenda\s+)?item(?:\s+(?:no|number))?                           # Agenda Item No
      | eitem(?:\s+agenda|\s+ar\s+yr\s+agenda)?(?:\s+rhif)?               # Eitem ar yr Agenda
    ) \.?\s*:?\s*
    (?P<number> \d{1,4}(?:\.\d{1,3})*[a-z]?(?:\s?\([a-z0-9]{1,4}\))?      # 6a, 6.1, 6(ii)
              | (?<!\p{L})[A-Z]\d{0,2} )                                  # B2
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ITEM_PAGE_STAMP = regex.compile(r"(?P<item>\D.*\w)\s*[/|,\-–]?\s+(?P<page>page\s+\d{1,4})", regex.IGNORECASE)
_ANNEX_STAMP = regex.compile(r"(?:agenda\s+annex|atodiad(?:\s+agenda)?|minute\s+annex)", regex.IGNORECASE)
_PAGE_NUMBER = regex.compile(
    rf"""
      [-–—]\s*(?P<number>\d{{1,4}})\s*[-–—]                                                      # - 3 -
    | (?P<number>\d{{1,4}})(?:\s*(?:of|/)\s*(?P<of>\d{{1,4}}))?                                  # 3 of 12
    | (?:page|tudalen)\s*(?:\|\s*)?(?P<number>\d{{1,4}})(?:\s*(?:of|o|/)\s*(?P<of>\d{{1,4}}))?   # Page 3 of 12
    | (?P<number>\d{{1,4}})\s*\|\s*(?:{_PAGE}|tudalen)                                           # 3 | P a g e
    | {_PAGE}\s*\|\s*(?P<number>\d{{1,4}})(?:\s*of\s*(?P<of>\d{{1,4}}))?                         # P a g e | 3
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_COUNTED = regex.compile(
    r"""\b (?:page|tudalen) \s* (?:\|\s*)?
        (?P<number>\d{1,4}) \s* (?:of|o|/) \s* (?P<of>\d{1,4}) \b  # "Page 2 of 9", "Page | 2/9", "Tudalen 2 o 9"
    """,
    regex.IX,
)
_P_NUMBER = regex.compile(r"\bp\.?\s?\d")
_MAX_NOTICE_CHARS = 200
_MAX_SENTENCE_CHARS = 200  # before a code
_CUES = ("page", "pp", "pg", "tud", "follow", "tabled", "ddilyn", "verbal", "oral")
_QUOTES = str.maketrans({"’": "'", "‘": "'"})


@lru_cache(maxsize=512)  # the front pages are read before and after the split
def find_page_range(text: str) -> PageRangeText | None:
    """Find the page range printed with an agenda item.

    Args:
        text: The item's text, wrapped or not: "Minutes (Pages 1 - 14)", "Budget (Pages 61 - 110)".

    Returns:
        The last range in brackets, else a range without brackets that ends the text and is set off from
        it, else a mark that the papers are to follow; None where there is none of them.
    """
    lower = text.lower()
    if not contains_any(lower, _CUES) and _P_NUMBER.search(lower) is None:
        return None
    matches = [match for match in _BRACKETED.finditer(text) if not _is_code(match)]
    match = matches[-1] if matches else _UNBRACKETED.search(text) or _ENDS_TITLE.search(text)
    return _range(match or _TO_FOLLOW.search(text) or _TO_FOLLOW_UNBRACKETED.fullmatch(text))


def _is_code(match: regex.Match[str]) -> bool:
    """Whether "(P3)" is part of a sentence, as a priority or a school year is. After a title, it is a page."""
    if _CODE.fullmatch(match.group()) is None:
        return False
    before = match.string[max(match.start() - _MAX_SENTENCE_CHARS, 0) : match.start()]
    main_clause = before.partition(" that ")[0]  # "To note that it is late" is a title
    return _SENTENCE_GOES_ON.match(match.string, match.end()) is not None or has_finite_verb(main_clause)


def without_page_range(text: str) -> str:
    """Remove the page range from the text of an item. Words in place of one ("oral report") stay."""
    found = find_page_range(text)
    if found is None or found.first is None:
        return text
    return " ".join(f"{text[: found.start]} {text[found.end :]}".split())


def split_to_follow(title: str) -> tuple[str, str]:
    """Split "(To follow)" from the end of a title. "(Verbal Report)" says what the item is, and stays."""
    found = _TO_FOLLOW.search(title, 1) if title.endswith((")", "]")) else None
    if found is None or found.end() < len(title) or contains_any(found.group().lower(), ("verbal", "oral")):
        return title, ""
    return title[: found.start()].rstrip(), found.group()


def parse_pages_cell(text: str) -> PageRangeText | None:
    """Read a cell of a column headed "Pages": "1 - 4", "(Pages 1 - 4)", "12", "To Follow"."""
    return find_page_range(text) or _range(_COLUMN.fullmatch(text))


def page_stamp(text: str) -> str | None:
    """Return the number of a pack's page stamp: "Page 16" → "16", "Agenda Page 16" → "16", "Tudalen 16" → "16"."""
    match = _PAGE_STAMP.fullmatch(text.strip())
    return match["number"] if match else None


class StampText(NamedTuple):
    """A page stamp within a longer text."""

    number: int
    start: int
    end: int


def stamp_prefix(stamp: str) -> str:
    """Return the words of a page stamp before "Page": "Agenda Page 16" → "Agenda "."""
    match = _STAMP_IN_TEXT.search(stamp)
    return stamp[: match.start()] if match else ""


def find_page_stamps(text: str, prefixes: Set[str]) -> Iterator[StampText]:
    """Yield the parts of a text that are worded as page stamps.

    Args:
        text: A cell or line into which a converter may have put a stamp.
        prefixes: The `stamp_prefix` of the document's other stamps. Only they show whether "Annual Report Page 4"
            ends in a stamp of two words or of three.
    """
    for match in _STAMP_IN_TEXT.finditer(text):
        length = max((len(prefix) for prefix in prefixes if text.endswith(prefix, 0, match.start())), default=0)
        yield StampText(parse_int(match["number"]) or 0, match.start() - length, match.end())


def is_missing_stamp(number: int, stamped: Set[int]) -> bool:
    """Whether the stamped page numbers lack a number, and have the one before or after it."""
    return number not in stamped and not stamped.isdisjoint((number - 1, number + 1))


def item_stamp(text: str) -> str | None:
    """Return the number of an item stamp: "Agenda Item 6a" → "6a", "Eitem Agenda 7" → "7".

    "Agenda Annex" has no number and gives the empty string; other text gives None.
    """
    stripped = text.strip()
    if _ANNEX_STAMP.fullmatch(stripped):
        return ""
    match = _ITEM_STAMP.fullmatch(stripped)
    return "".join(match["number"].split()) if match else None


def item_page_stamp(text: str) -> tuple[str, str] | None:
    """Return the item and page of a stamp with both: "Item 5 / Page 12" → ("5", "12")."""
    match = _ITEM_PAGE_STAMP.fullmatch(text.strip())
    item = item_stamp(match["item"]) if match else None
    page = page_stamp(match["page"]) if match else None
    return (item, page) if item and page else None


def bare_page_number(text: str) -> str | None:
    """Return the number of a document's own page: "- 3 -", "3", "3 of 12", "Page 3 of 12", "Page | 3"."""
    match = _PAGE_NUMBER.fullmatch(text.strip())
    if match is None:
        return None
    number = match["number"]
    of = match["of"]
    return None if of is not None and (parse_int(number) or 0) > (parse_int(of) or 0) else str(number)


def counted_page(text: str) -> tuple[int, int] | None:
    """The page number and the page count in a header or footer: "Minutes, page 3 of 12"."""
    stripped = text.strip()
    match = _COUNTED.search(stripped) or _PAGE_NUMBER.fullmatch(stripped)
    number, of = (parse_int(match["number"]), parse_int(match["of"])) if match is not None else (None, None)
    return (number, of) if number is not None and of is not None and 0 < number <= of else None


def is_page_count(text: str) -> bool:
    """Whether a text is only "Page 3 of 12", which is a page number wherever it is typed."""
    return text[-1:].isdecimal() and _COUNTED.fullmatch(text) is not None


def split_at_page_count(text: str) -> tuple[str, str]:
    """The text before and after "Page 3 of 12". Without those words, all of it is before."""
    match = _COUNTED.search(text)
    return (text[: match.start()].strip(), text[match.end() :].strip()) if match else (text, "")


def is_blank_notice(text: str) -> bool:
    """Whether a text is the notice on a page left blank, in English, Welsh or both."""
    if len(text) > _MAX_NOTICE_CHARS or not contains_any(text.lower(), ("blank", "wag")):
        return False
    folded = " ".join(text.translate(_QUOTES).casefold().split()).strip(" .()[]*-")
    return not _BLANK_NOTICE.sub("", folded)


def _range(match: regex.Match[str] | None) -> PageRangeText | None:
    """The range of a match; None if one of its spans runs backwards."""
    if match is None:
        return None
    groups = match.groupdict()
    found = _ONE_SPAN.finditer(groups.get("spans") or "")
    spans = [(parse_int(span["first"]) or 0, parse_int(span["last"] or span["first"]) or 0) for span in found]
    if any(not 0 < first <= last for first, last in spans):
        return None
    first = min((first for first, _ in spans), default=None)
    last = max((last for _, last in spans), default=None)
    raw = match.group().strip()
    start = match.start() + match.group().index(raw)
    return PageRangeText(first, last, raw, start, start + len(raw), bool(groups.get("onwards")))


_ATTACHED = regex.compile(
    r"""  (?<! \bnot\s | \bno\s\w+\s )                               # not "no papers attached"
          \b (?:attached|enclosed|herewith|amgaeedig) \b (?![ -]\w)  # "(copy enclosed)", not "enclosed garden"
        | \b the\ attached \b                                        # "to note the attached report"
    """,
    regex.IX,
)


def says_attached(text: str) -> bool:
    """Whether the text of an agenda item says that its paper is in the pack: "(Report attached)"."""
    return _ATTACHED.search(text) is not None
