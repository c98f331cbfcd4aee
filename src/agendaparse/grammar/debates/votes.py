"""Vote counts in digits and words, and the words for the outcome of a vote."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTH
from agendaparse.grammar.debates.outcome_words import (
    CARRIED,
    DEFEATED,
    FAILED_WORDS,
    OUTCOME,
    PLAIN_OUTCOME,
    REJECTED_WORDS,
)
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.meetings.nouns import OWN_BODY
from agendaparse.grammar.names.titles import ANY_CLLR, CLLRS, SHORT_CLLR
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import ONES, TENS, parse_int

Side = Literal["ayes", "noes", "abstentions"]

Outcome = Literal["carried", "lost", "withdrawn", "deferred"]
"""What becomes of a motion."""

SIDES: dict[Side, str] = {
    "ayes": r"(?:(?<!not\s)in\s+favou?r|in\s+support|for|ayes?|yes|yeas?|o\s+blaid|supporting|supported)",
    "noes": (
        r"(?:against|noes?|nays?|opposed|opposing|yn\s+erbyn|dissenting|dissent|not\s+in\s+favou?r"
        r"|(?<=yes\W{1,3}\d\d?\W{1,3})no)"  # "Yes 5, No 2", but not "Amendment No 2"
    ),
    "abstentions": r"(?:abst(?:ain(?:ed|ing|s)?|en[ts]ions?(?:\(s\))?|\.)|wedi\s+ymatal|ymatal\w*|not\s+voting)",
}
"""The words for each side of a vote."""


NUMBER_WORDS: dict[str, int] = {
    **{word: value for value, word in enumerate(ONES)},
    **{
        word + (f"-{ONES[unit]}" if unit else ""): 10 * (ten + 2) + unit
        for ten, word in enumerate(TENS)
        for unit in range(10)
    },
    "no": 0, "none": 0, "nil": 0, "nobody": 0, "no-one": 0, "neb": 0, "single": 1, "a": 1, "dim": 0,
    "un": 1, "dau": 2, "dwy": 2, "tri": 3, "tair": 3, "pedwar": 4, "pedair": 4, "pump": 5, "chwech": 6,
    "saith": 7, "wyth": 8, "naw": 9, "deg": 10,
}  # fmt: skip
"""Numbers written out, English and Welsh."""

# Tens and ones are separate alternatives: a pattern that lists all hundred numbers is slow to compile.
_NUMBER_WORD = "|".join(
    [
        r"no[\s-]one",
        rf"(?:{'|'.join(TENS)})(?:[\s-](?:{'|'.join(ONES[1:10])}))?",
        *sorted((word for word in NUMBER_WORDS if "-" not in word and word not in TENS), key=len, reverse=True),
    ]
)
NUMBER: str = rf"(?:(?<![\d£$\#/]|\d[.,:])\d{{1,3}}(?![.,/:]\d)|\b(?:{_NUMBER_WORD}))\b"
"""A number of votes in digits or words, as a pattern."""

_FILLER = rf"""
    (?: \s*\(? (?: members? | {ANY_CLLR} | {SHORT_CLLR}\. | votes? | voting | voted | were | was
                 | people | persons | in | of | the | them | who | had | having | being | cast
                 | aelodau? | pleidlais | recorded | with ) \b\)? )*"""
_NO_NOUN_NEXT = rf"""  # a number that another word follows counts something else: "5 January", "3 years"
    (?!\s+(?!(?:votes?|members?|{ANY_CLLR}|and|with|to|but|so|the|there|it|as|not|being|whil\w+|none|nil|no
              |{"|".join(SIDES.values())})\b)(?:(?-i:\p{{Ll}})|{MONTH}\b))"""
_NO_PURPOSE_NEXT = r"(?!(?<=for)\s+(?:consideration|information|decision|discussion|noting|further|an?)\b)"
_AGREED = r"(?:agreed|in\s+agreement)(?:(?=\W{1,3}(?:and\s)?\w+\s(?:abst|against))|(?<=against\b.{1,30}))"
_SIDES_AFTER_COUNT: dict[Side, str] = SIDES | {"ayes": rf"(?:{SIDES['ayes']}|{_AGREED})"}  # "7 agreed, 1 abstained"
_COUNT_FIRST: dict[Side, regex.Pattern[str]] = {  # "7 members voting for"
    side: regex.compile(
        rf"(?!a\s+vote\s+(?:for|in|was))(?P<n>{NUMBER}){_FILLER}\s*[(–-]?\s*{words}(?!\w){_NO_PURPOSE_NEXT}",
        regex.IGNORECASE | regex.VERBOSE,
    )
    for side, words in _SIDES_AFTER_COUNT.items()
}
_SIDE_FIRST: dict[Side, regex.Pattern[str]] = {  # "For the motion: 7"
    side: regex.compile(
        rf"\b{words}(?:\s+(?:of\s+)?the\s+\w+(?:\s+\w+)??)?\s*"
        rf"(?:(?P<mark>[:=–—(-]+|\b(?:was|were)(?=\s+\d))\s*|\s)(?!a\b)(?P<n>{NUMBER})(?(mark)|{_NO_NOUN_NEXT})",
        regex.IGNORECASE | regex.VERBOSE,
    )
    for side, words in SIDES.items()
}
_SIDE_STEMS: dict[Side, tuple[str, ...]] = {
    "ayes": ("for", "favour", "favor", "aye", "yes", "yea", "blaid", "support", "agree"),
    "noes": ("against", "noe", "nay", "oppos", "erbyn", "dissent", "not in fav", "yes"),
    "abstentions": ("abst", "ymatal", "not voting"),
}
_MOTION_OUTCOME = rf"(?:{PLAIN_OUTCOME}|(?:motion|amendment|proposal)\s(?:was\s)?{OUTCOME})"  # not "sales fell 10-15%"
_SCORE = regex.compile(
    rf"""
      \b(?:by|(?:vote|majority)\s+of|with|voted)\s+(?P<first>{NUMBER})(?:\s+votes?)?(?:\s+for)?\s+to\s+(?P<second>{NUMBER})
    | (?P<first>{NUMBER})\s+votes?,?\s+to\s+(?P<second>{NUMBER})                        # 31 votes to 29
    | \b(?:{_MOTION_OUTCOME}|{CARRIED}|failed|rejected|tied|vot(?:e|es|ed|ing)\s*:?)
      ,?\s*(?:(?:by|with|on|of|was)\s+(?:a\s+)?(?:vote\s+of\s+)?)?
      (?P<first>\d{{1,3}})\s*(?:[-–:]|to)\s*(?P<second>\d{{1,3}})\b(?![-/]\d|\s*[ap]\.?m)   # carried 5-2
    | (?=(?P<first>{NUMBER}))(?P<second>{NUMBER})\s+votes\s+(?:each|all|apiece)\b       # tied at 3 votes each
    | \b(?:{_MOTION_OUTCOME}|resolved|passed|failed|{OUTCOME}(?!\s\(\d+/))              # not "adopted (30/31)"
      (?:\s+unanimously)?\s*
      \((?P<first>\d{{1,3}})(?:[:/]|\sto\s)(?P<second>\d{{1,3}})\)                      # carried (5:2)
    | \b{_MOTION_OUTCOME}
      (?:\s+unanimously)?\s+(?P<first>\d\d?)/(?P<second>\d\d?)\b(?!/)                   # carried 5/2
    | \(\s*(?P<first>\d{{1,3}})\s*[-–]\s*(?P<second>\d{{1,3}})\s*\)                     # (5-2)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_MEASURE = regex.compile(rf"\s+(?:{MONTH}|days|weeks|months|years)\b", regex.IGNORECASE)  # "by 5 to 7 May"
_AGAINST = regex.compile(  # after a score, where it may be said of the result or only of the second count
    r"""\s* against \b
        (?: \s (?: (?P<advice> (?:the\s)? (?:officer|advice|recommendation) )
                 | (?P<question> (?:the|this|it|an?|\w+ing) \b )
                 | (?P<decision> (?:to|that) \b ) ) )?""",
    regex.IX,
)
_RESOLVED = regex.compile(r"\bresolved\b", regex.IGNORECASE)
_VOTED_BY = regex.compile(r"\bvoted\s(?:by\s)?$", regex.IGNORECASE)
_DIGIT = regex.compile(r"\d")
_WORD = regex.compile(r"[a-z]+")
_MAY_BE_SCORE = regex.compile(  # a cheap test before the patterns for scores
    rf"\d\s*(?:[-–:/]|to)\s*\d|to\s+{NUMBER}|votes\s+(?:each|all|apiece)", regex.IGNORECASE
)
_THREE_COUNTS = regex.compile(  # "Voting: 5-1-1" is for, against and abstaining; a date has a longer last part
    r"\b(?:(?:vot(?:e|es|ed|ing)|(?<!not\s)carried|passed)\s*[:–-]?\s*\(?|resolved\s*\((?=\d+:))"
    r"(\d{1,2})\s?[-–:]\s?(\d{1,2})\s?[-–:]\s?(\d)\b",
    regex.IGNORECASE,
)
_INITIAL_COUNTS = regex.compile(r"\bF\s?:\s?(\d{1,3})[;,]?\s+A\s?:\s?(\d{1,3})\b")  # "Voting: F:40; A:2"
_UNANIMOUS_STEMS = ("unanim", "nem", "without", "all", "every", "unfrydol", "awb", "aif")
_OPINION = r"""  # "unanimous in their view", "unanimously felt"
    (?: (?:(?:in|of)\s(?:their|its|the)\s)? (?:opinion|view|belief|feeling|concern|praise|thanks)s?
      | felt | thought | believed
      | (?<=\bwere\sunanimous\s) that\s(?:\w+\s){1,6}?(?:was|were) )\b"""
_UNANIMOUS = regex.compile(
    rf"""
    \b(?: unanimous(?:ly)? (?!\s{_OPINION}) | nem\.?\s*(?:con|diss) | without\s+(?:dissent|division)
        | all\s+(?:(?:of|the|those|members|{CLLRS}|were|being|voted|voting|present|(?<=voted\s)and)\s+){{0,5}}
          (?:in\s+(?:favou?r|(?:full\s+)?agreement)|agreed|for|(?<=vot\w+\s)(?:yes|aye))
        | every(?:one|body)\s+(?:present\s+)?(?:agreed|(?:was|voted)\s+in\s+(?:favou?r|agreement))
        | (?<!\b(?:by|proposed|seconded)\W{{1,3}})(?-i:AIF)(?!\s\w)          # "all in favour", unless it is initials
        | unfrydol | ph?awb\s+(?:arall\s+)?yn\s+gyt[uû]n )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
_SPECIAL = r"""
    (?: (?:required|requisite|necessary|special|absolute|qualified|two[\s-]thirds?|three[\s-]quarters?|2/3\w*|\d\d\s?%)
        \s+(?:\S+\s+){0,2}?majority | majority\s+(?:of\s+)?(?:two[\s-]thirds|required|needed) )"""
_MAJORITY_MISSED = regex.compile(
    rf"""
    (?: (?: (?:\bnot|n['’]t)\s+(?:having\s+)?(?:reach|achiev|receiv|obtain|secur|gain|attain|meet|met|get)\w*
          | \b(?:short\s+of|less\s+than|lack(?:ed|ing|\s+of)?|there\s+(?:was|being)\s+not?) )
        \s+(?:\w+\s+){{0,2}}?{_SPECIAL}
      | {_SPECIAL}\s+(?:\w+\s+){{0,3}}?not\s+(?:(?:having\s+)?be(?:en|ing)\s+)?
        (?:reached|achieved|obtained|secured|attained|met) )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_SPECIAL_MAJORITY = regex.compile(_SPECIAL, regex.IGNORECASE | regex.VERBOSE)
_OUTCOMES: tuple[Outcome, ...] = ("lost", "carried", "withdrawn", "deferred")
_OTHER_SENSE = regex.compile(  # of a word for an outcome
    r"""
      (?<=\bto\s)fell | (?<!\b(?:ha[sd]|having|have)\s(?:\w+\s)?)fallen
    | (?:fell|falls|fallen) \s (?: within | outside | inside | into | below | short\sof )\b
    | failed \sto\s (?!carry|pass|gain|get|find|attract|receive|secure|obtain|achieve|reach|win|be\b)
    | carried \s (?: out | forward | over | some | an?(?!\s(?:\S+\s)?majority) | on(?=\W*$) )\b
    | lost \s in \s the \s (?!vot|division|ballot)
    | passed \s (?: away | (?:on\s|back\s)?to\s(?:the\b|(?-i:\p{Lu}\p{Ll})) )
    | not\sagreed \s (?: when | where | how | who | whether )\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_OUTCOME_WORDS = (  # in order of precedence: "the motion was approved" is weaker evidence than "... was lost"
    regex.compile(
        rf"""
        \b(?: (?P<lost> {DEFEATED} | {regex.any_of(FAILED_WORDS)} | died | falls | fallen
                | (?:not|n['’]t)\s+(?:\w+ly\s+|therefore\s+)?
                  (?:{CARRIED}|carry|pass|supported|successful)
                | (?<=\b(?:voted|agreed|decided)\b[^.;]{{0,40}})
                  (?:to\sreject|not\sto\s(?:accept|support))(?=\sthe\s(?:motion|amendment)\b)
                | gwrthodwyd | collwyd | syrthiodd )
            | (?P<carried> carried | cariwyd ) )\b""",
        regex.IGNORECASE | regex.VERBOSE,
    ),
    regex.compile(
        rf"""
        \b(?: (?P<lost> {regex.any_of(REJECTED_WORDS)} | disagreed )
            | (?P<withdrawn> withdrawn | withdrew | (?:agreed|leave)\s+to\s+withdraw | tynnwyd\s+yn\s+ôl )
            | (?P<deferred> deferred | adjourned | postponed | (?:left|laid)\s+on\s+the\s+table
                | stood\s+(?:over|referred) | gohiriwyd )
            | (?P<carried> {CARRIED} | won | (?<=was\s)confirmed(?=\s+by\s+all)
                | (?<=was\s)successful | (?<=was\s(?:\w+ly\s)?)supported(?=\W*$)
                | became\s+the\s+(?:finding|decision) | derbyniwyd | ch?ytunwyd | ch?ymeradwywyd ) )\b""",
        regex.IGNORECASE | regex.VERBOSE,
    ),
    regex.compile(  # the whole meeting as the subject, unlike "two members did not support the motion"
        rf"""
        (?: ^ | ,\s ) (?:the\s)? (?: {OWN_BODY} | members | {CLLRS} ) \s (?:\w+ly\s|then\s|therefore\s)?
        (?P<lost> (?: did\snot | didn['’]t | (?:declined|refused)\sto ) \s
                  (?: support | accept | approve | adopt | endorse | agree(?:\sto|\swith)? )
                | voted\sagainst )
        \s the \s (?:\w+\s)? (?:motion|amendment) \b""",
        regex.IGNORECASE | regex.VERBOSE,
    ),
)


@dataclass(frozen=True, slots=True)
class VoteText:
    """The counts of a vote.

    Attributes:
        counts: The count of each side that is printed.
        unanimous: Whether the text calls the vote unanimous.
        sides_in_doubt: Whether the ayes and noes may be the other way round: "The vote was 5 votes to 2 against".
    """

    counts: dict[Side, int] = field(default_factory=dict)
    unanimous: bool = False
    sides_in_doubt: bool = False


def parse_number(text: str) -> int | None:
    """Return the value of a number in digits or words ("14", "fourteen", "thirty-one", "none")."""
    words = "-".join(text.lower().split()).strip("()-:.")
    value = parse_int(words)
    return value if value is not None else NUMBER_WORDS.get(words)


def parse_vote(text: str, *, min_sides: int = 1) -> VoteText | None:
    """Read the counts in a sentence such as "CARRIED (9 votes in favour, none against and 2 abstentions)".

    Args:
        text: A sentence or a clause.
        min_sides: The counts are ignored if fewer sides have one.

    Returns:
        The counts, or None if there is none and the vote is not called unanimous.
    """
    counts = _counts_by_side(text, min_sides)
    sides_in_doubt = False
    if ("ayes" not in counts or "noes" not in counts) and (score := _score(text)) is not None:
        counts |= score.counts
        sides_in_doubt = score.sides_in_doubt
    calls = _UNANIMOUS.finditer(text) if contains_any(text.lower(), _UNANIMOUS_STEMS) else ()
    unanimous = any(not is_denied(text, match.start()) for match in calls)
    if not counts and not unanimous:
        return None
    return VoteText({side: counts[side] for side in SIDES if side in counts}, unanimous, sides_in_doubt)


@lru_cache(maxsize=2048)
def outcome_of(text: str) -> Outcome | None:
    """Return the outcome that a clause states, if any. "Not carried" is lost, but "not withdrawn" is none."""
    if misses_majority(text):
        return "lost"
    for pattern in _OUTCOME_WORDS:
        for match in pattern.finditer(text):
            if not (is_denied(text, match.start()) or has_other_sense(text, match.start())):
                return next(outcome for outcome in _OUTCOMES if match.groupdict().get(outcome))
    return None


def has_other_sense(text: str, start: int) -> bool:
    """Return whether the word for an outcome at an offset is not about a vote: "carried out", "falls within"."""
    return _OTHER_SENSE.match(text, start) is not None


def names_special_majority(text: str) -> bool:
    """Return whether a text says that more than a simple majority is needed."""
    return "majority" in text.lower() and _SPECIAL_MAJORITY.search(text) is not None


def misses_majority(text: str) -> bool:
    """Return whether a text says that the majority that was needed was not reached."""
    return "majority" in text.lower() and _MAJORITY_MISSED.search(text) is not None


def outcome_by_majority(counts: Mapping[Side, int]) -> Outcome | None:
    """Return the outcome that a simple majority gives; None for a tie or if a side is missing."""
    if "ayes" not in counts or "noes" not in counts or counts["ayes"] == counts["noes"]:
        return None
    return "carried" if counts["ayes"] > counts["noes"] else "lost"


def _score(text: str) -> VoteText | None:
    """Read "by 10 votes to 3". The score does not say which side is which, so the outcome decides."""
    if "F" in text and (initials := _INITIAL_COUNTS.search(text)) is not None:
        return VoteText({side: parse_int(count) or 0 for side, count in zip(SIDES, initials.groups(), strict=False)})
    if _MAY_BE_SCORE.search(text) is None:
        return None
    if (three := _THREE_COUNTS.search(text)) is not None:
        return VoteText({side: parse_int(count) or 0 for side, count in zip(SIDES, three.groups(), strict=True)})
    match = next((score for score in _SCORE.finditer(text) if not _MEASURE.match(text, score.end())), None)
    if match is None:
        return None
    first, second = parse_number(match["first"]), parse_number(match["second"])
    if first is None or second is None:
        return None
    may_be_lost = outcome_of(text) == "lost" or contains_any(text.lower(), ("vot", "refused"))
    if match.group().startswith("(") and first < second and not may_be_lost:
        return None  # a range of years or pages: "(30-31)"
    side = _side_of_larger_count(match) if first > second else "ayes"
    if side == "noes":
        return VoteText({"ayes": second, "noes": first})
    return VoteText({"ayes": first, "noes": second}, sides_in_doubt=side is None)


def _side_of_larger_count(score: regex.Match[str]) -> Side | None:
    """Return the side of the 5 in a score such as "5 votes to 2"; None if it is in doubt.

    Five are in favour in "resolved by 5 votes to 2 against", and against in "voted by 5 votes to 2 against it".
    Five "against the officer's advice" may be for a motion or against it.
    """
    text = score.string
    outcome = outcome_of(text)
    if outcome == "lost":
        return "ayes" if names_special_majority(text) else "noes"
    against = _AGAINST.match(text, score.end())
    if against is None or outcome == "carried":
        return "ayes"
    if against["advice"]:
        return None
    if against["question"]:
        return "noes"
    if _RESOLVED.search(text):
        return "ayes"
    voted_against = _VOTED_BY.search(text[: score.start("first")]) is not None and not against["decision"]
    return "noes" if voted_against else None


def _counts_by_side(text: str, min_sides: int) -> dict[Side, int]:
    """Read a text both as "7 for, 2 against" and as "For 7, against 2", and keep the reading that explains more."""
    lower = text.lower()
    sides = [side for side, stems in _SIDE_STEMS.items() if contains_any(lower, stems)]
    if len(sides) < min_sides or (not _DIGIT.search(lower) and NUMBER_WORDS.keys().isdisjoint(_WORD.findall(lower))):
        return {}
    readings = [
        {side: match for side in sides if (match := patterns[side].search(text))}
        for patterns in (_COUNT_FIRST, _SIDE_FIRST)
    ]
    best = max(readings, key=_plausibility)
    abstained = readings[0].get("abstentions")  # "for: 7, against: 2, and there was 1 abstention"
    if abstained and all(match.span("n") != abstained.span("n") for match in best.values()):
        best.setdefault("abstentions", abstained)
    counts = {side: count for side, match in best.items() if (count := parse_number(match["n"])) is not None}
    return counts if len(counts) >= min_sides else {}


def _plausibility(reading: Mapping[Side, regex.Match[str]]) -> tuple[int, bool, int]:
    """Rank a reading by its number of sides, then by a colon or bracket before a count, then by its start."""
    labelled = any((match.groupdict().get("mark") or " ")[0] in ":=(w" for match in reading.values())
    return len(reading), labelled, -min((match.start() for match in reading.values()), default=0)
