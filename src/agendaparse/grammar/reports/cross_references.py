"""References to other parts of a report, which some councils print in a column beside each recommendation."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.appendices import APPENDIX

_MAX_CHARS = 60
_SEPARATOR = regex.compile(r"[,;]?\s+|(?<=\d)[-–](?=\d)")
_PART = rf"(?:report|para(?:graph)?|section|page|table|ref(?:erence)?|{APPENDIX})s?\.? | appendices"
_NAMED_PART = regex.compile(_PART, regex.IGNORECASE | regex.VERBOSE)
_TOKEN = regex.compile(
    rf"""
      {_PART} | see | and | to | n/a | [-–&]
    | \d{{1,3}} (?:\.\d{{1,2}}){{0,3}}              # "3.2"
      (?: [a-h] | [ivx]{{1,4}} | \(\w{{1,4}}\) )?   # "4b" and "3.3(ii)", but not "5m"
    | [a-z] | \( [a-z]{{1,4}} \)                  # in "Annex B" and "3.3 (ii)"
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def is_cross_reference(text: str) -> bool:
    """Whether a text is only a reference ("3.2, Table 2", "5", "N/A"), or the header of such a column ("Paragraph")."""
    return len(text) <= _MAX_CHARS and all(map(_TOKEN.fullmatch, _SEPARATOR.split(text)))


def names_part(text: str) -> bool:
    """Whether a text is a reference that cannot be a figure, because it has a word such as "Paragraph" or "Annex"."""
    return is_cross_reference(text) and _NAMED_PART.search(text) is not None
