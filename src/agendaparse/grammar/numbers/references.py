"""Decision and application numbers in titles."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import has_digits

_CAPITAL = r"(?: [A-Z] (?! [a-z] ) )"  # but not the first of a word that runs on: "31/00123/FULLand at"
_CODE = rf"(?: {_CAPITAL} (?: {_CAPITAL} | \d )*+ )"  # "FULH", "TEL56", "A"
_REFERENCE = regex.compile(
    rf"""
    (?<![\p{{L}}\d/.\-£])
    (?: (?i: (?:key\s+)?decision\s+(?:no|number|ref(?:erence)?)\.?\s*:?\s*[A-Z]{{0,3}}\d[\w/\-]* )  # Key Decision No 5
      | (?: [A-Z]{{1,4}}(?:/[A-Z]\d{{4}})?/[A-Z]{{1,4}}/\d{{2,4}}/\d{{3,7}}      # APP/X1234/W/31/123456
          | [A-Z]{{1,4}}\d{{0,2}}[/\-](?:19|20)?\d\d[/\-]\d{{2,6}}               # DC/31/01234
            (?: (?:/{_CODE})? - (?=\w{{1,7}}\b) {_CODE} )*                       # DC-31-01234-FUL
          | [A-Z]{{1,4}}/\d{{1,5}}/\d{{2,6}}                                     # P/1234/31
          | (?:19|20)?\d\d/ (?! \d{{3}}/[^FPX]\d?\b ) \d{{3,6}}                  # 31/00123, but not the minute 31/123/A
          | (?:19|20)?\d\d/[A-Z]{{1,3}}/\d{{3,6}}                                # 31/AP/1234
          | [A-Z]\d\d/(?!20[0-3]\d(?![\d/]))\d{{3,5}} (?: /\d{{1,2}}(?=/[A-Z]) )?  # S31/1234
        )
        (?: {_CODE} | [a-z]\b )?+                                                # 31/1234M
        (?: /{_CODE} (?: /\d{{1,2}}(?![\d/]) )? )*+                              # 31/00123/FUL, 31/00123/COND/2
    )
    (?: (?<=[A-Z]) | (?![\d/]|\.\d) )
    """,
    regex.VERBOSE,
)
_DATE_OR_YEARS = regex.compile(r"\d{1,2}/\d{1,2}/\d{2,4}|(?:19|20)\d\d/(?:19|20)\d\d(?:/?Q\d)?")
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
        value = match.group()
        if _DATE_OR_YEARS.fullmatch(value):
            continue
        inner = _INNER.search(value)
        return inner.group() if inner else " ".join(value.split())
    return None
