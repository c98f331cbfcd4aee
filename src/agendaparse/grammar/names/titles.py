"""The titles printed before a name, English and Welsh, as words and as parts of patterns.

Every pattern that looks for "Cllr" is built from these, so a title added here is recognised in attendance lists,
motions, votes and headings alike. Each part is a group without capture, and has no word boundary at either end.
"""

from __future__ import annotations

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

ANY_TITLE = f"(?:{_PLURAL}|{_SINGULAR}|Mrs|Mr|Ms|Miss|Dr)"
"""The title of one member or several, or a common honorific."""

SHORT_TITLE = "(?:Cllrs|Cllr|Crs|Cr|Cyng|Gyng|Ald|Clr|Mrs|Mr|Ms|Mx|Dr|Revd|Sgt)"
"""An abbreviated title. A full stop after it does not end a sentence."""

CIVIC_STYLE = (
    r"(?i:(?:the\s+)?(?:(?:his|her)\s+worship|(?:(?:right|rt\.?)\s+)?(?:worshipful|hon(?:ou?rable|\.)?)),?"
    r"(?:\s+the)?)"
)
"""The style of address before a civic office: "His Worship the", "The Rt Hon"."""
