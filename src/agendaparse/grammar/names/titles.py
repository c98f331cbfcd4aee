"""The titles and posts printed with a name, English and Welsh, as words and as parts of patterns.

Every pattern that looks for "Cllr" is built from these, so a title added here is recognised in attendance lists,
motions, votes and headings alike. Each part is a group without capture, and has no word boundary at either end.
"""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.lazy_regex import any_title_case
from agendaparse.grammar.names.words import CHAIR_WORDS, COMMON_HONORIFICS, NOBLE_HONORIFICS, SHORT_HONORIFICS

MEMBER_TITLES: dict[str, str] = {
    "Councillor": "Councillors",
    "Cllr": "Cllrs",
    "Alderman": "Aldermen",
    "Bailie": "Bailies",
    "Councilmember": "Councilmembers",
    "Cynghorydd": "Cynghorwyr",
    "Gynghorydd": "Gynghorwyr",  # after the Welsh soft mutation
}
"""The titles of a council's members, and their plurals."""

MEMBER_TITLE_WORDS = frozenset(title.lower() for title in (*MEMBER_TITLES, *MEMBER_TITLES.values()))
"""The same titles and plurals in lower case."""

_SINGULAR = "|".join([*MEMBER_TITLES, r"Cyng\b", r"\b(?-i:Cr)\b"])  # "CR" is somebody's initials
_PLURAL = "|".join([*MEMBER_TITLES.values(), r"\b(?-i:Crs)\b"])

CLLR = f"(?:{_SINGULAR})"
"""The title of one member."""

CLLRS = f"(?:{_PLURAL})"
"""The title of several members."""

ANY_CLLR = f"(?:{_PLURAL}|{_SINGULAR})"
"""The title of one member or several."""

COMMON_HONORIFIC = any_title_case(COMMON_HONORIFICS)
NOBLE_HONORIFIC = any_title_case(NOBLE_HONORIFICS)
ANY_TITLE = f"(?:{_PLURAL}|{_SINGULAR}|{COMMON_HONORIFIC})"
"""The title of one member or several, or a common honorific."""

SHORT_TITLE = any_title_case((*SHORT_HONORIFICS, "cllrs", "cllr", "crs", "cr", "cyng", "gyng", "ald", "clr"))
"""An abbreviated title. A full stop after it does not end a sentence."""

CIVIC_STYLE = (
    r"(?i:(?:the\s+)?(?:(?:his|her)\s+worship|(?:(?:right|rt\.?)\s+)?(?:worshipful|hon(?:ou?rable|\.)?)),?"
    r"(?:\s+the)?)"
)
"""The style of address before a civic office: "His Worship the", "The Rt Hon"."""

CHAIR = any_title_case(CHAIR_WORDS)
VICE = r"(?:(?:Vice|Deput[ey]|Dirprwy|Leas)[\s-]*|Is-)"
VICE_CHAIR_MARK = regex.compile(rf"\({VICE}{CHAIR}\)", regex.IGNORECASE)
CHAIR_OF: regex.Pattern[str] = regex.compile(  # "Chairman of the Council", "Vice-Chair, Housing Panel"
    rf"""(?ix) \b (?P<article>the\s+)? (?P<role>{VICE}?{CHAIR}|trustee)
    (?: \s+of | (?P<comma>,) | (?P<dash>:|\s[-–—]) ) \s+ (?:the\s+)?
    (?P<body>\p{{L}}[^,;()\n]*?) (?= \.?$ | [,;()\n] | \sand\s{CLLR} )"""
)
CIVIC_HEAD = "(?:Mayor|Provost)"
PRESIDER = f"(?:{CHAIR}|{CIVIC_HEAD}|Leader)"  # of a committee, the council or the cabinet
CABINET_MEMBER = r"(?:(?:Cabinet|Executive|Lead|Portfolio)\s+(?:Portfolio\s+)?(?:Member|Holder))"
RANK = "(?:Acting|Interim|Locum|Deput[ey]|Assistant|Associate|Corporate|Executive|Strategic|Group|Managing)"
