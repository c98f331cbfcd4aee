"""Decision and application numbers in titles."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import has_digits

CASE_SUFFIXES: tuple[str, ...] = (
    "FUL", "OUT", "HOUSE", "HOU", "HH", "LBC", "LB", "ADV", "COU", "DEM", "REM", "RES", "VAR", "TPO", "TCA",
    "TPC", "CON", "CONVAR", "LDC", "LDCE", "LDCPR", "LDE", "LDP", "PA", "PAC", "PN", "FULL", "MMA", "NMA",
    "OUTL", "OUTM", "FULM", "DCC", "MAJ", "S73", "DOC", "DISC", "EIA", "SCR", "TREE", "MFUL", "F", "X", "P",
)  # fmt: skip
"""The suffixes of planning application numbers."""

_SUFFIXES = "|".join(sorted(CASE_SUFFIXES, key=len, reverse=True))
_REFERENCE = regex.compile(
    rf"""
    (?<![\p{{L}}\d/.\-£])
    (?P<value>
        (?:key\s+)?decision\s+(?:no|number|ref(?:erence)?)\.?\s*:?\s*\p{{Lu}}{{0,3}}\d[\w/\-]*     # Key Decision No 5
      | [A-Z]{{1,4}}(?:/[A-Z]\d{{4}})?/[A-Z]{{1,4}}/\d{{2,4}}/\d{{3,7}}                          # APP/X1234/W/31/123456
      | [A-Z]{{1,4}}\d{{0,2}}[/\-](?:(?:19|20)\d\d|\d\d)[/\-]\d{{2,6}}(?:[/\-][A-Z]{{1,6}}\d?)*    # DC/31/01234/FUL
      | [A-Z]{{1,4}}/\d{{1,5}}/\d{{2,6}}(?:/[A-Z]{{1,6}})*                                         # P/1234/31
      | (?:(?:19|20)\d\d|\d\d)/\d{{3,6}}(?:/(?:{_SUFFIXES}|[A-Z]{{2,6}}))*                         # 31/00123/FUL
      | (?:19|20)?\d\d/[A-Z]{{1,3}}/\d{{3,6}} | (?:20)?\d\d/\d{{4,6}}[A-Z]                        # 31/AP/1234, 31/1234M
      | [A-Z]\d\d/(?!20[0-3]\d(?![\d/]))\d{{3,5}}(?:/\d{{1,2}}/[A-Z]{{1,3}})?                      # S31/1234
    )
    (?![\d/]|\.\d)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_DATE_OR_YEARS = regex.compile(r"\d{1,2}/\d{1,2}/\d{2,4}|(?:19|20)\d\d/(?:19|20)\d\d")
_INNER = regex.compile(r"(?<=\s|:)\w+/[\w/\-]+$")


def find_reference(text: str) -> str | None:
    """Find the number of a decision or an application in a title.

    Args:
        text: A title: "24/00123 - A title", "Application DC/23/01234/FUL", "Key Decision No 5".

    Returns:
        The reference as printed, or None. Financial years, dates and fractions are not references.
    """
    if not (contains_any(text.lower(), ("/", "-", "decision")) and has_digits(text)):
        return None
    for match in _REFERENCE.finditer(text):
        value = match["value"]
        if _DATE_OR_YEARS.fullmatch(value) or not _has_reference_case(value):
            continue
        inner = _INNER.search(value)
        return inner.group() if inner else " ".join(value.split())
    return None


def _has_reference_case(value: str) -> bool:
    """Whether the letters of a reference are capitals, as they are unless it starts with words."""
    return value == value.upper() or value.lower().startswith(("key", "decision"))
