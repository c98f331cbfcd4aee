"""The text of recorded votes and of Scottish divisions: the heading of each side, with its count and its names."""

import re
from dataclasses import dataclass, field, replace
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.counts import with_plain_counts
from agendaparse.grammar.debates.move_cues import find_move_cues
from agendaparse.grammar.debates.outcome_words import OUTCOME, PLAIN_OUTCOME
from agendaparse.grammar.debates.questions import QuestionReference, aim_of, reference_in
from agendaparse.grammar.debates.vote_words import VOTE_WORDS, reworded
from agendaparse.grammar.debates.voters import has_remark, is_name_list, names_end, split_count
from agendaparse.grammar.debates.votes import NUMBER, SIDES, Side, parse_number
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.sentences import last_sentence, sentences
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.vocabulary import cached

MAX_ROLL_CHARS = 3000  # characters of a paragraph that lists voters

_COUNT_NEXT = r"(?=[\s:=(–-]{1,4}\d{1,2}(?!\d|[.)]\s*\w))"  # ": 4", but not a numbered clause: ": 1. The budget"
_SIDE = rf"""
    (?: (?P<ayes>{SIDES["ayes"]} | agree{_COUNT_NEXT})                    # For; Agree: 4
      | (?P<noes>{SIDES["noes"]} | disagree{_COUNT_NEXT} | no(?=\s*(?:[:=(–-]|\d|$)))
      | (?P<abstentions>{SIDES["abstentions"]} | declined\s+to\s+vote)
      | (?P<no_vote> absent(?:ees)?(?:\s+from\s+the\s+(?:division|vote))? | did\s+not\s+vote | no\s+vote(?:\s+recorded)?
          | not\s+present | conflicts?\s+of\s+interests? | in\s+the\s+chair )
    )(?!\w)"""
_QUESTION = r"""
    (?: (?:\w+(?:['’]s)?\s+){0,2}?
        (?: amendment(?:\s+(?-i:[1-9A-H])\b(?=\s*[:(–-]))? | motion | recommendations? | proposal | resolution
          | application | budget | approval | refusal | deferral )\b
        (?:\s+\(\w{1,2}\)(?=\s*[:–-]\s*\d{1,3}\W*$))?                  # its own number: "recommendation (4) - 38"
        (?:\s+(?:\(?as\s+(?:amended|adjusted)\)?|to\s+(?:approve|refuse|defer|grant)))?
        (?:\s+(?:by|of|in\s+the\s+name\s+of)\s+(?:the\s+)?(?-i:(?:\p{Lu}[\p{L}'’.-]*\s?){1,4}))? )"""
_HEADING = regex.compile(
    rf"""
    (?<!\S) (?=[\w(])                                                   # cheaper than the lookbehinds below
    (?: ^\(?(?:and\s)? | (?<=[.;:,)–-]\s|\band\s|\bvoted\s|\bvote\swas\s)
      | (?<=\b(?:with|were)\s)(?=\S+\s(?:votes?\s)?(?:for|in\sfavou?r)\s\()
      | (?<=\s)(?=(?-i:[FA])[a-z]+\b[^:()]{{0,16}}[:(]) )
    (?: (?P<count>{NUMBER})\s+(?![-–])                                  # 4 Councillors voted in favour
      | ^(?P<count>{NUMBER})\s[-–]\s(?=(?:in\s)?\w+$) )?                # 4 - In favour
    (?:the\s+following\s+(?:(?P<count>{NUMBER})\s+)?)?
    (?:(?:total\s+)?number\s+of\s+|total\s+(?=votes))?
    (?P<subject> (?:(?:there|those|members?|{ANY_CLLR}|votes?)\s+){{0,2}}
                 (?:who\s+)? (?:(?:voting|voted|cast|recorded)\s+)? )
    {_SIDE}
    (?:\s+from\s+voting(?:\s+on)?)?
    (?: \s+(?:of\s+)?(?:the\s+)?(?P<question>{_QUESTION}) | \s\(the\s(?P<question>motion|amendment)\) )?
    (?P<verb>\s+(?:was|were|there\s+voted))?
    (?: \s*[:=–—-]*\s* (?: \(\s*(?:votes\s+)?(?P<count>{NUMBER})(?:\s+(?:votes?|members?|{ANY_CLLR}))?\s*\)
                         | (?!a\b)(?P<count>{NUMBER})(?:\s+(?:votes?|members?))?
                           (?=\s*(?:[-–—:;,.()]|$|as\s+follows|(?-i:\p{{Lu}}))) ) )?
    (?:,?\s+(?:as\s+follows|namely|viz\.?))?
    (?P<mark>\s*[:.;,]?\s*[-–—]*)\s*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_DESCRIBED_SIDE = regex.compile(  # "Those voting against letting the pier (2): Councillors Ash and Elm"
    rf"""
    (?P<subject> (?:(?:there|those|members|{ANY_CLLR}|who|votes|voting|voted|cast)\s){{0,4}} )
    (?: for | in\sfavou?r\sof | (?P<noes>against) ) \s
    (?P<description> [^\d:;,()]{{3,100}}? )
    (?: [\s:=–—-]{{1,4}} \(? (?P<count>{NUMBER}) (?:\s(?:votes?|members?))? \)? (?: \.?$ | \s?[:–-]{{1,2}} | (?<=\)) )
      | \s? :-? | \s[–-]\s | \swere(?::-?|\s(?=\D)) | $ )
    \s* (?P<names>.*)""",
    regex.IX,
)
_REJECTION = regex.compile(
    r"""(?:the\s)? (?: (?:reject|refus|oppos|defeat|dismiss|declin)\w* | not\s\w+ing ) \s (?:of\s)?
    (?:the|this) \s (?:\w+\s)? (?:motion|amendment|proposal|recommendation|resolution)""",
    regex.IX,
)
_AFTER_NAMES = regex.compile(  # "Councillors Ash and Elm| voted against the motion (2).", "Ash| - aye,"
    rf"""
    (?<=[\p{{L}})])
    (?: \s(?P<verb>(?:all\s+)?vot(?:ed|ing)\s+|(?:was|were)\s+(?=in\sfavou?r(?!\sof)|against(?!\s(?!and\b)))
                  |recorded\s+(?:his|her|their)\s+votes?\s+
                  |(?=abstain(?:ed|ing)|opposed\W*$))
      | (?:,|:|\s?[-–—])?\s(?=(?:in\s)?\w{{2,10}}(?:[.;,)]|\sand\b|$)) )
    (?:{_SIDE}|(?P<noes>no)(?=[.;,)]|\sand\b))
    (?:\s+from\s+(?:voting|the\s+vote))? (?:\s+(?:of\s+|on\s+)?the\s+(?P<question>{_QUESTION}))?
    (?:\s*\((?P<count>{NUMBER})\))? [.;,)]*""",
    regex.IGNORECASE | regex.VERBOSE,
)
_OUTCOME_AFTER_NAMES = regex.compile(
    rf"""(?:\s[-–—]|[,;])? \s
    (?: whereupon\s                                                             # and Oak (3) - whereupon it was carried
      | (?:and|so)\s(?:accordingly\s)?the\s(?:motion|amendment)\s(?:\w+\s)?was\s
      | (?=(?i:motion\s{OUTCOME}|{PLAIN_OUTCOME})(?:\s\d\d?[/:-]\d\d?)?\.?$) )  # and Oak CARRIED 5/3""",
    regex.VERBOSE,
)
_FIRST_TITLE = regex.compile(rf"\(?\b(?={ANY_CLLR}\b)", regex.IGNORECASE)
_TITLE = regex.compile(ANY_CLLR, regex.IGNORECASE)  # without a name in "Councillors voting for"
_NEXT_LIST = regex.compile(rf";|,(?=\s{ANY_CLLR}\b)", regex.IGNORECASE)
_UNTITLED_NAMES = regex.compile(
    r"""(?r) \b \p{Lu} [\p{L}'’.-]{0,30}
        (?: (?: , | ,?\sand | \s& )? \s \p{Lu} [\p{L}'’.-]{0,30} ){0,40} $  # "Ann Ash, B. Elm and O'Hazel"
    """,
    regex.VERBOSE,
)
_WORD_LAST = regex.compile(r"(?r)\s\p{Ll}+$")  # the subject of the verb: "Ash and Elm were away, four voted for"
_WITH_BEFORE = regex.compile(rf"(?r)\b{OUTCOME},?\swith\s$", regex.IGNORECASE)
_IN_BRACKETS = regex.compile(r"\((?P<names>\p{L}[^()]*)\)\.?")
_DIVISION_COLUMN = regex.compile(
    rf"""(?:the\s+)?
         (?P<question> (?:motion|amendment) (?: \s+ [1-9A-H] (?= \s* (?:$|[:(–-]) ) )? )  # "The Motion", "Amendment 2"
         (?: \s* [:–-]? \s* \(? (?P<count>{NUMBER}) (?:\s+votes?)? \)? )?                 # "Motion (7 votes)"
         \s* [:.]?""",
    regex.IX,
)
_MOTION_OR_AMENDMENT = r"(?:(?:first|second|third)\s+)?(?:motion|amendment(?:\s+[1-9A-H]\b(?=\s*\D))?)"
_DIVIDED_QUESTION = rf"(?P<question>{_MOTION_OR_AMENDMENT})\b"
_DIVISION_COUNTS = tuple(
    regex.compile(pattern, regex.IGNORECASE | regex.VERBOSE)
    for pattern in (
        # Each of these two matches one side of a division.
        rf"""  # 14 Members voted for the amendment | and 8 for the motion
        (?!a\b) (?P<count>{NUMBER}) (?!\s+amendments) [^.;:\d]{{0,40}}?
        \b(?:for|in\s+favou?r\s+of|supported) \s+the\s+ {_DIVIDED_QUESTION}""",
        rf"""  # the motion received 32 votes | and the amendment 20; Motion - 5 votes
        \b{_DIVIDED_QUESTION} \s* (?: receiv(?:ed|ing) | (?:was\s+supported\s+)?by | [-–:(] )? \s*
        (?!a\b) (?P<count>{NUMBER})""",
    )
)
_DIVISION_SCORE = regex.compile(  # both sides at once: "the amendment was carried by 3 votes to 2 for the motion"
    rf"""
    \b{_DIVIDED_QUESTION} \s+was\s+ (?:\w+\s+){{1,3}} by\s+ (?P<count>{NUMBER}) \s+votes?
    \s+to\s (?P<rival_count>{NUMBER}) \s+ (?:votes?\s+)? for\s+the\s+ (?P<rival>{_MOTION_OR_AMENDMENT})\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
_SIDE_WORD = re.compile(  # a cheap test, on lower case, for a heading at the start of its paragraph
    r"""\b(?: (?:for|no|agree|disagree)\b(?!\ [a-z]) | ^(?:\w+\ ){0,2}for\b    # not "a grant was made for the hall"
            | (?:yes|yeas?|noes?|nays?|ayes?)\b | not\ (?:present|vot) | in\ the\ chair | favou?r | support | blaid
            | against | oppos | dissent | erbyn | abs(?!ence) | ymatal | vot | conflict )""",
    re.VERBOSE,
)
_SIDE_STEMS = ("vot", "abst", "opposed", "for", "favo", "against", "aye", "yes", "yeas", "yea,", "yea;", "yea:")
_MARKED_SIDE = regex.compile(  # a cheap test, on lower case, for a heading that does not start its paragraph
    r"\b(?:vot|abst|opposed\W*$|(?:aye|yes|yea)s?[:;,]|w(?:as|ere)\sin\sfavo"
    r"|(?:for|favou?r|against)(?:\s+(?:of\s+)?the\s+\w+)?\s*[:(–-])"
)
_ANNOUNCES_LIST = regex.compile(r"(?r)(?::|[-–—]|\b(?:as\sfollows|namely|below)\.?)$", regex.IGNORECASE)
_SIDE_IN_SENTENCE = regex.compile(
    r"""\b (?: (?P<noes> against | oppos(?:ed|ing) | not\sin\sfavou?r | noes )
             | (?P<abstentions> abst(?:ain|ention)\w* )
             | (?P<ayes> in\sfavou?r | in\ssupport | support(?:ed|ing) | ayes
                 | for (?<=\b(?:vot(?:es?|ed|ing)|those|members|cast)\sfor)     # not "a request for a named vote"
             ) ) \b""",
    regex.IX,
)
_NOT_VOTING = regex.compile(  # members who speak, or who support the request for a named vote
    r"\b(?: speak | spoke | support\w*\s(?:of\s)?(?:an?|the)\s(?:request|call|recorded|named) | vote\swas\ssupported )",
    regex.IX,
)
_NAMES_THE_CHOSEN = regex.compile(  # after the side: the list is of those voted for, and not of the voters
    r"""  (?<!\b(?:were|was|are|by|being|from|namely):?\s) \bthe\sfollowing\b       # "of appointing the following"
        | \b(?:be|comprises?|consists?)\b (?!.*\b(?:were|was|namely)\b)             # "and the panel will be"
    """,
    regex.IX,
)
_COUNT_OF_VOTERS = regex.compile(  # "with 11 Members", "the following four councillors"
    rf"(?!a\b)(?P<count>{NUMBER})\s(?:members?|{ANY_CLLR}|votes?|voting|voted|abst\w+|against|in\sfavou?r)\b", regex.I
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
        may_be_survey: Whether the heading is "Agree" or "Disagree", which are also answers in a survey.
        description: The heading's own words for what is voted on, if they are not a usual name for a question.
        is_on_rejection: Whether the vote is on turning the question down: "For rejecting the motion".
    """

    side: Side | None
    count: int | None = None
    names: str = ""
    reference: QuestionReference = field(default_factory=QuestionReference)
    may_be_survey: bool = False
    description: str = ""
    is_on_rejection: bool = False


@dataclass(frozen=True, slots=True)
class RollText:
    """The sides of a recorded vote in one paragraph, and the offsets at which they start and end."""

    sides: tuple[SideText, ...]
    start: int
    end: int


def find_roll(text: str) -> RollText | None:
    """Find the headings of sides in a paragraph, each followed by nothing or by names."""
    if not VOTE_WORDS.added:
        return _roll_in(text)
    rewritten = reworded(text)
    roll = _roll_in(rewritten.text)
    return roll and RollText(roll.sides, rewritten.printed_offset(roll.start), rewritten.printed_offset(roll.end))


@cached(maxsize=1024)
def _roll_in(text: str) -> RollText | None:
    if len(text) > MAX_ROLL_CHARS or not (_starts_like_heading(text) or _has_marked_side(text.lower())):
        return None
    text = with_plain_counts(text)
    headings = [match for match in _HEADING.finditer(text) if _is_heading(match)]
    sides: list[SideText] = []
    start = end = 0
    for heading, limit in zip(headings, [*(match.start() for match in headings[1:]), len(text)], strict=False):
        names, stop = _names_after(heading, limit)
        is_list = not names.strip(".)") or is_name_list(names)
        if "." in heading["mark"] and (not is_list or has_remark(names)):  # another sentence follows
            names = ""
            stop = heading.end()
        elif not is_list:
            continue
        start, end = start if sides else heading.start(), stop
        sides.append(_side_text(heading, names))
    headed = RollText(tuple(sides), start, end) if sides else None
    return headed if any(side.names for side in sides) else _names_first(text) or headed


def _names_after(heading: regex.Match[str], limit: int) -> tuple[str, int]:
    """Return the text after the heading of a side, without enclosing brackets, and the offset at which it ends.

    It ends with its sentence, at the outcome of the vote, or at `limit`, where the next heading starts.
    """
    text = heading.string
    stop = names_end(text, heading.end(), limit)
    if (outcome := _OUTCOME_AFTER_NAMES.search(text, len(text[: heading.end()].rstrip()), stop)) is not None:
        stop = max(heading.end(), outcome.start())
    names = text[heading.end() : stop].strip(" ;,").removesuffix(" and").removesuffix(" And").strip(" ;,")
    if (bracketed := _IN_BRACKETS.fullmatch(names)) and is_name_list(bracketed["names"]):
        names = bracketed["names"]
    closes_roll = names.count(")") > names.count("(")  # all the sides are in one pair of brackets
    return names.rstrip(".)") if closes_roll else names, stop


def parse_side(text: str) -> SideText | None:
    """Read a text that is one side of a recorded vote and nothing else."""
    roll = find_roll(text.strip()) if _starts_like_heading(text) or VOTE_WORDS.added else None
    fills_text = roll is not None and roll.start == 0 and roll.end >= len(text.strip())
    return roll.sides[0] if roll is not None and fills_text and len(roll.sides) == 1 else None


def find_introduced_side(text: str) -> SideText | None:
    """Return the side whose names a paragraph announces: "It was put to the vote, 4 voting in favour as follows:".

    Its last sentence must name one side only. The paragraph must speak of voting, as speakers are "against" too.
    """
    if not _ANNOUNCES_LIST.match(text) or not contains_any(text.lower(), ("vot", "abst", "division", "roll call")):
        return None
    sentence = last_sentence(text)
    mentions = list(_SIDE_IN_SENTENCE.finditer(sentence))
    sides = {side for match in mentions for side in SIDES if match[side]}
    if len(sides) != 1 or _NOT_VOTING.search(sentence) or _NAMES_THE_CHOSEN.search(sentence, mentions[-1].end()):
        return None
    counts = [parse_number(match["count"]) for match in _COUNT_OF_VOTERS.finditer(sentence)]
    return SideText(sides.pop(), counts[0] if len(counts) == 1 else None, reference=reference_in(sentence))


def parse_described_side(text: str) -> SideText | None:
    """Read a side whose heading says in its own words what is voted on: "For letting the pier (5)".

    Ordinary text can have this form too, so it is a side only if other sides agree.
    """
    match = _DESCRIBED_SIDE.match(text) if _starts_like_heading(text) else None
    if match is None or (match["names"] and not is_name_list(match["names"])):
        return None
    return SideText(
        "noes" if match["noes"] else "ayes",
        parse_number(match["count"]) if match["count"] else split_count(match["names"])[1],
        match["names"],
        _voted_on(match["description"]),
        may_be_survey="vot" not in match["subject"].lower(),
        description=match["description"],
        is_on_rejection=_REJECTION.match(match["description"]) is not None,
    )


def parse_division_column(text: str) -> SideText | None:
    """Read the heading of the supporters of one question in a division: "Motion", "Amendment - 3 votes"."""
    match = _DIVISION_COLUMN.fullmatch(text.strip()) if _is_about_question(text) else None
    return None if match is None else _supporters(match["question"], match["count"])


def _is_about_question(text: str) -> bool:
    start = text[:HEADING_WINDOW].lower()
    return "motion" in start or "amendment" in start


def parse_division(text: str) -> list[SideText]:
    """Read the counts of a division in which members vote for the motion or for an amendment, as in Scotland.

    Returns:
        The supporters of each question; [] if the text is not about such a division.
    """
    lower = text.lower()
    if "amendment" not in lower or "against" in lower:
        return []
    sides = _sides_of_score(text) or _separately_counted_sides(text)
    return sides if len(sides) == len({side.reference for side in sides}) > 1 else []


def _sides_of_score(text: str) -> list[SideText]:
    match = _DIVISION_SCORE.search(text)
    if match is None:
        return []
    return [_supporters(match["question"], match["count"]), _supporters(match["rival"], match["rival_count"])]


def _separately_counted_sides(text: str) -> list[SideText]:
    """Read each count as before and as after its question. The reading with more sides wins, or else the earlier."""
    readings = (list(pattern.finditer(text)) for pattern in _DIVISION_COUNTS)
    best = max(readings, key=lambda matches: (len(matches), -matches[0].start() if matches else 0))
    return [_supporters(match["question"], match["count"]) for match in best]


def _supporters(question: str, count: str | None) -> SideText:
    return SideText("ayes", parse_number(count) if count else None, reference=reference_in(question))


@lru_cache(maxsize=512)  # roles, declarations and the debate all test the same text
def _starts_like_heading(text: str) -> bool:
    return _SIDE_WORD.search(text[:HEADING_WINDOW].lower()) is not None


def _has_marked_side(lower: str) -> bool:
    return contains_any(lower, _SIDE_STEMS) and _MARKED_SIDE.search(lower) is not None


def _is_heading(match: regex.Match[str]) -> bool:
    """Distinguish "For: ..." and "Those voting for" from "For information"."""
    if match["count"] or match["verb"] or "vot" in match["subject"].lower():
        return True
    fills_text = match.start() == 0 and match.end() == len(match.string)
    return fills_text or any(mark in match["mark"] for mark in ":-–—")


def _voted_on(words: str) -> QuestionReference:
    """Return the question that a side names. Votes "for refusal" are not those for a motion to approve."""
    reference = reference_in(words)
    return reference if reference.kind else replace(reference, aim=aim_of(words))


def _side_text(match: regex.Match[str], names: str) -> SideText:
    side = next((side for side in SIDES if match[side]), None)
    reference = _voted_on(match["question"] or "")
    may_be_survey = side is not None and match[side].lower().endswith("agree")
    count = parse_number(match["count"]) if match["count"] else None
    count = split_count(names)[1] if count is None else count
    names = names if names.strip(" .)") else ""
    is_on_rejection = _REJECTION.match(match["question"] or "") is not None
    return SideText(side, count, names, reference, may_be_survey, is_on_rejection=is_on_rejection)


def _names_first(text: str) -> RollText | None:
    """Find sides whose names come first: "Councillors Ash and Elm voted in favour and Councillor Fir abstained"."""
    if not contains_any(
        text, (" vot", " abstain", "opposed", "in favo", " aye", " Aye", " yes", " Yes", " yea,", " yea;")
    ):
        return None
    found = [(start, roll) for start, sentence in sentences(text) if (roll := _names_first_in_sentence(sentence))]
    if not found:
        return None
    first_start, first = found[0]
    last_start, last = found[-1]
    sides = tuple(side for _, roll in found for side in roll.sides)
    return RollText(sides, first_start + first.start, last_start + last.end)


def _names_first_in_sentence(sentence: str) -> RollText | None:
    """A single side needs a title and a verb, and must be the whole sentence or follow the outcome.

    Otherwise it may be a remark about one member.
    """
    sides: list[SideText] = []
    start = end = 0
    is_marked = False
    cues = find_move_cues(sentence)
    for word in _AFTER_NAMES.finditer(sentence):
        if moved := [cue.end for cue in cues if end <= cue.start < word.start()]:  # the movers are not in the list
            after_movers = _NEXT_LIST.search(sentence, moved[-1], word.start())
            end = after_movers.end() if after_movers else end
        title = _FIRST_TITLE.search(sentence, end, word.start())
        untitled = _UNTITLED_NAMES.match(sentence, end, word.start()) if title is None else None
        first = title or untitled
        if title:
            names_start = title.end()
        elif untitled:
            names_start = untitled.start()
        else:
            names_start = 0
        names = sentence[names_start : word.start()]
        if first is None or not is_name_list(names) or _WORD_LAST.match(names) or _TITLE.fullmatch(names):
            if word["verb"] is None:
                continue
            return None
        start, end = start if sides else first.start(), word.end()
        is_marked = title is not None and word["verb"] is not None
        sides.append(_side_text(word, names))
    stands_alone = end == len(sentence) and (start == 0 or _WITH_BEFORE.match(sentence, 0, start) is not None)
    return RollText(tuple(sides), start, end) if len(sides) > 1 or (is_marked and stands_alone) else None
