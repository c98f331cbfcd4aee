"""The names and headings of appendices, in English and Welsh."""

from collections.abc import Iterable
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import ONES, lower_case

APPENDIX = r"(?:appendix|annex(?:e|ure)?|atodiad|attachment|enclosure)"
"""A pattern for the singular."""
APPENDICES = r"(?:appendices|annex(?:e|ure)?s|atodiadau|attachments|enclosures)"
"""A pattern for the plural."""
SECOND_PART = r"part\s(?:2|ii|two)\b"
"""A pattern for "Part 2", which is the name that many councils give to their closed business."""

_NAMED = regex.compile(
    rf"""
    (?P<name> (?:{APPENDIX}|schedule) \s*
              (?: [a-z]?\d{{1,2}}[a-z]? | [a-z] | [ivx]{{1,4}} ) \b )  # "Appendix 2a", "Annex B1", "Schedule IV"
    \s* [-–:.]? \s* (?P<title>.*)                                # "Appendix 1 - Fees"
    """,
    regex.IX | regex.DOTALL,
)
_NAMED_INITIALS = tuple("AaEeSs")  # a cheap test before `_NAMED`
_HEADED = regex.compile(
    rf"""
      {APPENDIX}\b (?!\s*:\s*(?:{APPENDIX}|none|nil)\b)
    | (?:confidential|exempt|restricted|private|{SECOND_PART}) \s+ {APPENDIX}  # "Confidential Appendix A - Bids"
      (?: \s+ (?:\d{{1,2}}[a-z]?|[a-z]|[ivx]{{1,4}}) )? \s* (?: $ | [-–—:] (?!\s*(?:none|nil|no|yes|n/a)\b) )
    | (?:the\s+)? schedule (?: \s+ (?:\d{{1,2}}|[a-z])\b | $ )
    """,
    regex.IX,
)
_FILE = regex.compile(rf"(?:^\d+\s+|\s)[-–]\s?{APPENDIX}\b", regex.IGNORECASE)
_BEFORE_REFERENCE = r"""  # "see Appendix 2", "Exempt Appendix 2"
    \b (?: see | (?:with)?in | at | to | of | on | per | and | or | the | from | with | for | under | about
         | exempt | confidential | restricted | private ) \s
"""
_AFTER_TITLE = regex.compile(  # "Bids - Appendix 2", "Bids (Appendix 2)", "Item 7 Appendix 2"
    rf"""
    (?: [-–—:,|/(\[] \s* | \w \s (?<!{_BEFORE_REFERENCE}) (?-i:(?=\p{{Lu}})) )
    (?P<name> {APPENDIX} \s* (?: [a-z]?\d{{1,2}}[a-z]? | [a-z] | [ivx]{{2,4}} ) ) [)\]]? $
    """,
    regex.IX,
)
_WORDED_LABEL = regex.compile(
    rf"(?<= \b {APPENDIX} \s ) (?: (?:no\.?|number) \s? (?=\d) | (?P<word>{'|'.join(ONES[1:])}) \b )", regex.IX
)
_LIST = regex.compile(rf"(?:\d{{1,2}}(?:\.\d{{0,2}})?[.)]?\s+)?(?:list\s+of\s+)?{APPENDICES}\W*", regex.IGNORECASE)
_CITED = regex.compile(  # "at Appendix B", but not "Appendix B of the Constitution"
    rf"\b(?i:{APPENDIX})\s(\d{{1,2}}|[A-Z])\b(?!\s(?:of|to)\sthe\s(?!report\b))"
)
_ADDENDUM = regex.compile(r"(?i)\b(?:addendum|supplementary (?:report|paper|information))\b")


class Appendix(NamedTuple):
    """The name of an appendix ("Appendix A") and its title, which may be empty."""

    name: str
    title: str


def read_appendix(text: str) -> Appendix | None:
    """Parse a text that starts with the name of an appendix ("Appendix A - Map"); None for any other text."""
    match = _NAMED.match(text) if text.startswith(_NAMED_INITIALS) else None
    return Appendix(match["name"], match["title"].strip()) if match is not None else None


def heads_appendix(text: str) -> bool:
    """Whether a text is the heading of an appendix."""
    return _HEADED.match(text) is not None


def name_after_title(heading: str) -> str | None:
    """The name of the appendix with which a heading ends: "Appendix 2" for "Bids received - Appendix 2"."""
    match = _AFTER_TITLE.search(with_label_in_digits(heading))
    return match["name"] if match else None


def with_label_in_digits(text: str) -> str:
    """Write "Appendix Two" and "Appendix No. 2" as "Appendix 2"."""
    return _WORDED_LABEL.sub(lambda match: str(ONES.index(lower_case(match["word"]))) if match["word"] else "", text)


def names_appendix(title: str) -> bool:
    """Whether the title of a file says that it is an appendix ("Budget - Appendix 2")."""
    return heads_appendix(title) or _FILE.search(title) is not None


def lists_appendices(text: str) -> bool:
    """Whether a text is the heading of a list of appendices, and nothing more."""
    return _LIST.fullmatch(text) is not None


def cited_appendices(texts: Iterable[str]) -> set[str]:
    """The numbers and letters of the appendices that some texts refer to."""
    return {match[1] for text in texts for match in _CITED.finditer(text)}


def names_addendum(title: str) -> bool:
    """Whether a title is that of a later addition to a report."""
    return _ADDENDUM.search(title) is not None
