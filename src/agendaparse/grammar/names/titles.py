"""The titles and posts printed with a name, English and Welsh, as parts of patterns.

Every pattern that looks for "Cllr" is built from these, so a title added to `words` is recognised in attendance lists,
motions, votes and headings alike. Each part is a group without capture, and has no word boundary at either end.
"""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.lazy_regex import any_title_case
from agendaparse.grammar.names.words import (
    CHAIR_WORDS,
    COMMON_HONORIFICS,
    MEMBER_TITLES,
    NOBLE_HONORIFICS,
    SHORT_HONORIFICS,
    SHORT_MEMBER_TITLES,
)

_WHOLE_WORDS = {
    "Coun": r"Coun\b",  # not the start of "County"
    "Couns": r"Couns\b",
    "Cyng": r"Cyng\b",
    "Cr": r"\b(?-i:Cr)\b",  # "CR" is somebody's initials
    "Crs": r"\b(?-i:Crs)\b",
}


def _any_of(*titles: str) -> str:
    """Write a group that matches any of the titles. One that can be part of another word must stand alone."""
    distinctive = regex.any_of(title for title in titles if title not in _WHOLE_WORDS)
    whole_words = "|".join(_WHOLE_WORDS[title] for title in titles if title in _WHOLE_WORDS)
    return f"(?:{distinctive}|{whole_words})"


CLLR = _any_of(*MEMBER_TITLES, "Cyng")
"""The title of one member."""

CLLRS = _any_of(*MEMBER_TITLES.values())
"""The title of several members."""

ANY_CLLR = _any_of(*MEMBER_TITLES.values(), *MEMBER_TITLES, "Cyng")
"""The title of one member or several."""

PAYEE_CLLR = f"(?:(?!Cr){CLLR})"
"""The title of one member in accounts, where "Cr" is a credit."""

SHORT_CLLR = _any_of(*map(str.title, SHORT_MEMBER_TITLES))
"""An abbreviated title. Unlike "Councillor", it is seldom an ordinary noun in a heading, or a surname."""

COMMON_HONORIFIC = any_title_case(COMMON_HONORIFICS)
NOBLE_HONORIFIC = any_title_case(NOBLE_HONORIFICS)
ANY_TITLE = f"(?:{ANY_CLLR}|{COMMON_HONORIFIC})"
"""The title of one member or several, or a common honorific."""

SHORT_TITLE = any_title_case((*SHORT_HONORIFICS, *SHORT_MEMBER_TITLES))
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
EXECUTIVE_RANK = r"(?:(?:Directly[\s-])?(?<!(?:Newly|Re)[\s-])Elected|Executive)\s(?:City\s)?"
"""The words before "Mayor" in the title of one who leads the executive: "Elected City", but not "Newly Elected"."""

PRESIDER = f"(?:{CHAIR}|{CIVIC_HEAD}|Leader)"  # of a committee, the council or the cabinet
CABINET_MEMBER = r"(?:(?:Cabinet|Executive|Lead|Portfolio)\s+(?:Portfolio\s+)?(?:Member|Holder))"
RANK = "(?:Acting|Interim|Locum|Deput[ey]|Assistant|Associate|Corporate|Executive|Strategic|Group|Managing)"
