"""The ways to print one count of votes: "5", "five (5)", "[5]", "(5 votes)"."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.votes import NUMBER, SIDES, parse_number
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.text import contains_any

MAX_COUNT_CHARS = 30  # of a count with its unit

VOTING_WORDS = ("vot", "against", "abst", "favo")
"""Without one of these, a single count may be of anything: "for 3 years"."""

_UNIT = rf"(?:votes?|members?|{ANY_CLLR})"
_SIDE = rf"\b(?:{'|'.join(SIDES.values())})"
_COUNT_ALONE = regex.compile(rf"[-–—:=\s]* [(\[]? (?!a\b|no$) (?P<count>{NUMBER}) (?:\s{_UNIT})? [)\]]?", regex.IX)
_NO_BRACKETS = str.maketrans("", "", "()[]")
_MARK = regex.compile(r"""[(\[“"‘'] | [.…]{2} | ,\s\d""", regex.VERBOSE)  # a cheap test: each variant has one
_VARIANT = regex.compile(
    rf"""
      (?<=^|[:.]\s|\b(?:was|were)\s) (?=[(\[]) (?<!{_SIDE}:\s)
      (?P<run> (?: [(\[] {NUMBER} [)\]] \s {_SIDE} \b [,;]? \s? ){{2,3}} )        # (5) for (3) against
    | (?P<plain>{NUMBER}) \s \( (?P<repeated>{NUMBER}) \)                         # five (5)
    | (?<=(?:\b(?:with|and|by|were)|,)\s) \( (?P<plain>{NUMBER}) \)
      (?= \s (?:{_UNIT}|{_SIDE}) \b )                                             # with (5) for
    | \[ (?P<bracketed>{NUMBER}) \]                                               # For [5]
    | (?<=(?:\d|\bvot\w{{1,3}})\s) [“"‘'] (?P<plain>{_SIDE}) [”"’']               # 5 voted "for"
    | (?=[\s.…,]) (?<={_SIDE})
      (?: \s?[.…]{{2,}}+ (?=\s?\d) | , (?=\s\d{{1,3}}(?:[;)]|\.?$)) )             # For ..... 5; For, 5;
    """,
    regex.IX,
)


def parse_count(text: str) -> int | None:
    """Read a line or a cell that is only a count. "5." and "5)" are not, because they number a paragraph."""
    match = _COUNT_ALONE.fullmatch(text) if len(text) <= MAX_COUNT_CHARS else None
    if match is None or text.count("(") != text.count(")"):
        return None
    return parse_number(match["count"])


def with_plain_counts(text: str) -> str:
    """Rewrite counts in the forms that all the patterns for votes know. Spaces keep the offsets of the other words."""
    is_about_votes = (lower := text.lower()).startswith("for") or contains_any(lower, VOTING_WORDS)
    if not (is_about_votes and _MARK.search(text)):
        return text
    return _VARIANT.sub(lambda match: _plain_form(match).ljust(len(match.group())), text)


def _plain_form(match: regex.Match[str]) -> str:
    if match["run"]:
        return match["run"].translate(_NO_BRACKETS)
    if match["repeated"] and parse_number(match["repeated"]) != parse_number(match["plain"]):
        return match.group()  # "Amendment 2 (14)"
    if match["bracketed"]:
        return f"({match['bracketed']})"
    return match["plain"] or ":"
