"""The text of recorded votes and of Scottish divisions: the heading of each side, with its count and its names."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.questions import Reference, reference_in
from agendaparse.grammar.debates.voters import is_name_list, split_count
from agendaparse.grammar.debates.votes import NUMBER, SIDES, Side, parse_number
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.sentences import sentence_end, sentences
from agendaparse.grammar.text import contains_any

LONGEST_ROLL = 3000  # characters of a paragraph that lists voters

_SIDE = rf"""
    (?: (?P<ayes>{SIDES["ayes"]})
      | (?P<noes>{SIDES["noes"]} | no(?=\s*(?:[:(–-]|\d|$)))
      | (?P<abstentions>{SIDES["abstentions"]} | declined\s+to\s+vote)
      | (?P<no_vote> absent(?:ees)?(?:\s+from\s+the\s+(?:division|vote))? | did\s+not\s+vote | no\s+vote(?:\s+recorded)?
          | not\s+present | conflicts?\s+of\s+interests? | in\s+the\s+chair )
    )(?!\w)"""
_QUESTION = r"""
    (?: (?:\w+(?:['’]s)?\s+){0,2}?
        (?: amendment(?:\s+(?-i:[1-9A-H])\b(?=\s*[:(–-]))? | motion | recommendations? | proposal | resolution
          | application | budget | approval | refusal | deferral )\b
        (?:\s+(?:\(?as\s+(?:amended|adjusted)\)?|to\s+(?:approve|refuse|defer|grant)))?
        (?:\s+(?:by|of|in\s+the\s+name\s+of)\s+(?:the\s+)?(?-i:(?:\p{Lu}[\p{L}'’.-]*\s?){1,4}))? )"""
_HEADING = regex.compile(
    rf"""
    (?: ^ | (?<=[.;:,)–-]\s|\band\s|\bvoted\s) | (?<=\s)(?=(?-i:[FA])[a-z]+\b[^:()]{{0,16}}[:(]) )
    (?:(?P<count>{NUMBER})\s+(?![-–]))?                                 # 4 Councillors voted in favour
    (?:the\s+following\s+(?:(?P<count>{NUMBER})\s+)?)?
    (?:(?:total\s+)?number\s+of\s+|total\s+(?=votes))?
    (?P<subject> (?:(?:there|those|members?|{ANY_CLLR}|votes?)\s+){{0,2}}
                 (?:(?:who\s+)?(?:voting|voted|cast|recorded)\s+)? )
    {_SIDE}
    (?:\s+from\s+voting(?:\s+on)?)? (?:\s+(?:of\s+)?(?:the\s+)?(?P<question>{_QUESTION}))?
    (?P<verb>\s+(?:was|were|there\s+voted))?
    (?: \s*[:=–—-]*\s* (?: \(\s*(?:votes\s+)?(?P<count>{NUMBER})(?:\s+(?:votes?|members?|councillors?))?\s*\)
                         | (?!a\b)(?P<count>{NUMBER})(?:\s+(?:votes?|members?))?
                           (?=\s*(?:[-–—:;,.()]|$|as\s+follows|(?-i:\p{{Lu}}))) ) )?
    (?:,?\s+(?:as\s+follows|namely|viz\.?))?
    (?P<mark>\s*[:.;,]?\s*[-–—]*)\s*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NAMES_FIRST = regex.compile(  # "Councillors Ash and Elm voted against the motion."
    rf"\(?(?P<names>{ANY_CLLR}\b.{{2,900}}?)\s+(?:(?:all\s+)?voted\s+|(?=abstained)){_SIDE}"
    rf"(?:\s+from\s+(?:voting|the\s+vote))?(?:\s+(?:of\s+|on\s+)?the\s+(?P<question>{_QUESTION}))?[.)]*",
    regex.IGNORECASE | regex.VERBOSE,
)
_DIVISION_COLUMN = regex.compile(
    rf"(?:the\s+)?(?P<question>(?:motion|amendment)(?:\s+[1-9A-H](?=\s*(?:$|[:(–-])))?)"
    rf"(?:\s*[:–-]?\s*\(?(?P<count>{NUMBER})(?:\s+votes?)?\)?)?\s*[:.]?",
    regex.IGNORECASE,
)
_DIVIDED_QUESTION = r"(?P<question>(?:(?:first|second|third)\s+)?(?:motion|amendment(?:\s+[1-9A-H]\b(?=\s*\D))?))\b"
_DIVISION_COUNTS = tuple(
    regex.compile(pattern, regex.IGNORECASE)
    for pattern in (
        # 14 Members voted for the amendment and 8 for the motion
        rf"(?!a\b)(?P<count>{NUMBER})[^.;:\d]{{0,40}}?\b(?:for|in\s+favou?r\s+of|supported)\s+the\s+{_DIVIDED_QUESTION}",
        # the motion received 32 votes and the amendment 20; for the motion: 7; Motion - 5 votes
        rf"\b{_DIVIDED_QUESTION}\s*(?:received|[-–:(])?\s*(?!a\b)(?P<count>{NUMBER})",
    )
)
_STEMS = (
    "for", "favour", "favor", "support", "aye", "yes", "blaid", "against", "no", "nay", "oppos", "erbyn", "abs",
    "ymatal", "vot", "conflict", "in the chair",
)  # fmt: skip
_MARKED_SIDE = regex.compile(  # a cheap test for a heading that does not start its paragraph
    r"(?i:\bvot|\babst|\b(?:for|favou?r|against)(?:\s+(?:of\s+)?the\s+\w+)?\s*[:(–-])"
)
HEADING_WINDOW = 40  # characters at the start of a paragraph in which the word for the side is expected


@dataclass(frozen=True, slots=True)
class SideText:
    """One side of a recorded vote: "For (14): Councillors Ash, ...".

    Attributes:
        side: Which side; None for those who did not vote, such as the absent.
        count: The printed number, or None.
        names: The names that follow in the same paragraph.
        reference: The question that the heading names.
    """

    side: Side | None
    count: int | None = None
    names: str = ""
    reference: Reference = field(default_factory=Reference)


@dataclass(frozen=True, slots=True)
class RollText:
    """The sides of a recorded vote in one paragraph, and the offsets at which they start and end."""

    sides: tuple[SideText, ...]
    start: int
    end: int


@lru_cache(maxsize=1024)
def find_roll(text: str) -> RollText | None:
    """Find the headings of sides in a paragraph, each followed by nothing or by names."""
    if len(text) > LONGEST_ROLL or not (_starts_like_heading(text) or _MARKED_SIDE.search(text)):
        return None
    headings = [match for match in _HEADING.finditer(text) if _is_heading(match)]
    sides: list[SideText] = []
    start = end = 0
    for heading, limit in zip(headings, [*(match.start() for match in headings[1:]), len(text)], strict=False):
        stop = min(limit, sentence_end(text, heading.end()))
        names = text[heading.end() : stop].strip(" ;,").removesuffix(" and").strip(" ;,")
        if names.strip(".)") and not is_name_list(names):
            if "." not in heading["mark"]:
                continue
            names, stop = "", heading.end()
        start, end = start if sides else heading.start(), stop
        sides.append(_side(heading, names))
    return RollText(tuple(sides), start, end) if sides else _names_first(text)


def parse_side(text: str) -> SideText | None:
    """Read a text that is one side of a recorded vote and nothing else."""
    roll = find_roll(text.strip()) if _starts_like_heading(text) else None
    whole_text = roll is not None and roll.start == 0 and roll.end >= len(text.strip())
    return roll.sides[0] if roll is not None and whole_text and len(roll.sides) == 1 else None


def parse_division_column(text: str) -> SideText | None:
    """Read the heading of the supporters of one question in a division: "Motion", "Amendment - 3 votes"."""
    match = _DIVISION_COLUMN.fullmatch(text.strip())
    return None if match is None else SideText("ayes", _count(match), "", reference_in(match["question"]))


def parse_division(text: str) -> list[SideText]:
    """Read the counts of a division in which members vote for the motion or for an amendment, as in Scotland.

    Returns:
        The supporters of each question; [] if the text is not about such a division.
    """
    lower = text.lower()
    if "amendment" not in lower or "against" in lower:
        return []
    readings = [list(pattern.finditer(text)) for pattern in _DIVISION_COUNTS]
    best = max(readings, key=lambda matches: (len(matches), -matches[0].start() if matches else 0))
    sides = [SideText("ayes", _count(match), "", reference_in(match["question"])) for match in best]
    return sides if len(sides) == len({side.reference for side in sides}) > 1 else []


def _starts_like_heading(text: str) -> bool:
    return contains_any(text[:HEADING_WINDOW].lower(), _STEMS)


def _is_heading(match: regex.Match[str]) -> bool:
    """Tell "For: ..." and "Those voting for" from "For information"."""
    if match["count"] or match["verb"] or "vot" in match["subject"].lower():
        return True
    alone = match.start() == 0 and match.end() == len(match.string)
    return alone or any(mark in match["mark"] for mark in ":-–—")


def _side(match: regex.Match[str], names: str) -> SideText:
    side = next((side for side in SIDES if match[side]), None)
    found = SideText(side, _count(match), names.strip(" .)") and names, reference_in(match["question"] or ""))
    return found if found.count is not None else replace(found, count=split_count(names)[1])


def _count(match: regex.Match[str]) -> int | None:
    printed = match.groupdict().get("count")
    return parse_number(printed) if printed else None


def _names_first(text: str) -> RollText | None:
    """Find sentences such as "Councillors Ash and Elm voted in favour."."""
    if "voted" not in text and "abstained" not in text:
        return None
    matches = [(start, _NAMES_FIRST.fullmatch(sentence)) for start, sentence in sentences(text)]
    found = [(start, match) for start, match in matches if match is not None and is_name_list(match["names"])]
    if not found:
        return None
    sides = tuple(_side(match, match["names"]) for _, match in found)
    return RollText(sides, found[0][0], found[-1][0] + found[-1][1].end())
