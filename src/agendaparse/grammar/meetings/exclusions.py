"""Decide which items of an agenda or of minutes are taken without the press and public.

An item is exempt if it is marked so, is under a heading for closed business, or is covered by an exclusion of the
public. The item that considers the exclusion is open.
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTH
from agendaparse.grammar.debates.outcome_words import DEFEATED, LOST
from agendaparse.grammar.meetings.agenda_words import is_interests_title
from agendaparse.grammar.meetings.exempt import find_ground, group_heading
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import look_up, parse_int

MAX_COVERED = 100  # entries under one heading or exclusion; the limit keeps the time linear
MAX_RULE_CHARS = 600  # between the mention of a standing order and the words that are quoted from it

_COUNTS = {"item": 1, "two": 2, "three": 3, "four": 4, "five": 5}
_STEMS = ("exclu", "withdraw", "to leave", "private", "session", "gwahardd")
_PUBLIC_STEMS = ("press", "public")
_IN_PRIVATE_STEMS = ("private", "session", "camera", "into part")

_EXCLUSION = regex.compile(
    r"""
      \b exclu(?:de|sion|ding) (?:\W+(?:of|the|all|any|members|from|meeting)){0,6} \W+ (?:press|public)\b
    | \b (?:press|public)\b [^.;]{0,60} \b(?:be|been|are|is|was|were) \s (?:\w+\s)? excluded\b  # the public be excluded
    | \b (?:press|public) \W+ exclusion\b
    | (?<!member\sof\sthe\s) \b (?:press|public) \s (?:will\sbe|be|are|were) \s \w+ed \s to \s (?:withdraw|leave)\b
    | \b (?:moved?|go|went) \s into \s (?:private|closed|confidential|exempt) \s session\b
    | \b (?:items?|business)\b [^.;]{0,40} \b be \s (?:taken|considered) \s in \s private\b
    | \b gwahardd\b .{0,40} \b cyhoedd\b
    """,
    regex.IX,
)
_IN_PRIVATE = r"""
    (?: (?:in|into|to|entered|enter) \s (?:an?\s)? (?:private|closed|confidential|exempt) (?:\s\w+)? \s session
      | (?: in \s private | in(?:to)? \s camera | into \s part \s (?:2|ii|two) )
        (?= \s*(?:$|[.,;:(]) | \s(?:to|for|at|as|due|because|under|and|with|from)\b ) )
"""
_THIS_BUSINESS = r"""
    (?:this|following|next|remaining|remainder|rest) \s (?:\w+\s){0,2}
    (?:item|matter|business|meeting|agenda|report|application|discussion|debate|hearing|minute|proceeding)s?
"""
_THOSE_MEETING = f"(?:meeting|members|{BODY_NOUN}|{CLLRS})"
_MET_IN_PRIVATE = rf"""
    (?:met|sat|convened) \s {_IN_PRIVATE}
    (?! \s (?: with | before | prior | earlier                                   # at a gathering of their own
             | to \s (?: deliberate | \w+ \s (?:its|their|a) \s decision       # which is then given in public
                       | (?:consider|weigh) \s the \s (?:application|evidence) ) ) \b )
"""
_CLOSING = regex.compile(  # only minutes say these; in an agenda they describe its parts
    rf"""
      \b {_THOSE_MEETING} \s (?:(?:then|now|was)\s){{0,2}}
      (?: (?:continued|resumed|proceeded|reconvened|moved|went|passed|held) \s | (?=entered) ) {_IN_PRIVATE}
    | \b (?:resolved|agreed) \b [^.;]{{0,40}} \b (?:(?:continue|proceed|move|go|sit)s?\s|(?=enter)) {_IN_PRIVATE}
    | \b (?: (?:resolved|agreed) \s to \s (?:take|consider|discuss|hear) | took | considered | discussed | heard ) \s
      (?:the\s)? {_THIS_BUSINESS} \s {_IN_PRIVATE}
    # A named committee that "met" is usually another, whose work is being reported.
    | (?:^|\.\s) (?:the\s)? {_THOSE_MEETING} \s (?:now\s)? {_MET_IN_PRIVATE}
    | ,\s (?<! \b (?:on\s(?:\d|\w+day)|before|prior|earlier) [^,.]{{0,40}} ,\s )  # but not "On 3 May, Members met"
      (?:the\s)? {_THOSE_MEETING} \s {_MET_IN_PRIVATE}
    | \b then \s {_MET_IN_PRIVATE}
    | \b {_MET_IN_PRIVATE} \s (?:to\s\w+|for) \s (?:the\s)? {_THIS_BUSINESS} \b
    | \b (?: {_THIS_BUSINESS} | this\swas ) \s [^.;]{{0,40}}  # The next item was heard in private
      \b (?:taken|considered|discussed|heard|held|conducted|dealt\swith|took\splace) \s {_IN_PRIVATE}
    | (?:^|\.\s) (?=in\s) {_IN_PRIVATE} ,? \s (?:it\swas|members|the)\b  # In closed session, it was resolved
    """,
    regex.IX,
)
_CLOSED_TO_PUBLIC = regex.compile(
    r"""
    \b (?: meeting \s (?:(?:was|be|is|then|now)\s){0,2} closed | closed? \s the \s meeting )
    \s to \s (?:(?:the|all|members|of)\s){0,4} (?:press|public) \b (?!\s(?:participation|question|speak|comment))
    """,
    regex.IX,
)
_PUBLIC_SPEAKING = regex.compile(
    r"\b(?:opened\s(?:\w+\s){0,2}to\s(?:the\s)?public|public\s(?:forum|participation|question|speak)|open\sforum)",
    regex.IX,
)
_PUBLIC_LEAVE = regex.compile(
    r"\b(?:press|public)\s(?:(?:present|then)\s)?(?:to\s(?:leave|withdraw)|left|withdrew)\b", regex.IX
)
_CONFIDENTIAL = regex.compile(r"\b(?:confiden|sensitive|exempt|in\sprivate|(?:private|closed)\ssession)", regex.IX)
_OTHER_MEETING = regex.compile(
    rf"""
      \b (?:at|in|during) \s (?: its | their | the \s (?:next|last|previous|recent)
                               | a \s (?:future|later|previous|recent)
                               | the \s {MONTH} )
      \s (?:\w+\s){{0,3}} meeting  # at its last meeting
    | \b (?:last|next) \s (?:week|month|year) \b
    | \b (?:session|private|excluded) \s (?: on \s (?: \w+day | \d\d?(?:st|nd|rd|th)? \s \w+ ) | in \s {MONTH} ) \b
    | \b (?:reported|recalled|complained|said|told\s\w+) \s that \b
      (?: (?! \b(?:and|so) \s (?:it|the\s(?!public|press)) ) . ){{0,80}} \b (?:session|private|excluded) \b
    """,
    regex.IX,
)
_AUTHORITY = regex.compile(  # "As agreed at the last meeting,"
    r"(?:^|,\s|\bthat\s) \K (?:as|which|under|in\saccordance\swith|pursuant\sto|further\sto) \b [^,]{1,120} (?=,)",
    regex.IX,
)
_AFTER_CLOSING = r"\b (?:exclu\w+|session|private|camera|closed|part\s(?:2|ii|two)) \b .{0,80}? \K"
_PURPOSE = regex.compile(  # "... be excluded to discuss next year's pay"
    rf"""
    {_AFTER_CLOSING}
    \s (?:to\s(?:discuss|consider|hear|allow|enable)|while|whilst|because|as|due\sto|in\sview|for) \b .*
    """,
    regex.IX,
)
_FURTHER_BUSINESS = regex.compile(  # "... went into closed session and resolved to sell"
    rf"""
    {_AFTER_CLOSING}
    (?: (?:,|\sand|\swhere) \s (?:(?:it\swas|members|the\s\w+)\s)? (?:resolved|agreed|decided) \s (?:that|to)
      | \sand \s that ) \b
    (?! .{{0,80}} \b (?:exclu\w+|withdraw|leave|remain|stay|recording|minutes?|public\sinterest) \b )
    """,
    regex.IX,
)
_RULE = r"(?:standing\sorders?|procedure\srules?|constitution|terms\sof\sreference|policy)"
_MAKES_RULE = regex.compile(
    rf"""
      \b (?<!as\s) (?:amend|adopt|new\b|revis|wording|draft|insert) [^.;]{{0,40}} \b {_RULE}  # a new standing order
    | \b {_RULE} [^.;]{{0,40}} \b (?:be\s(?:amended|adopted|changed|revised)|read|state|say|provide|allow)s?\b
    """,
    regex.IX,
)
_POWER = regex.compile(r"\b(?:may|shall|can)\s(?:\w+,?\s){0,3}exclu", regex.IX)
_DECIDED = regex.compile(r"^[^\"“‘]*\b(?:resolved|agreed|were|went|moved|proposed)\b", regex.IX)
_CUE_ONLY = regex.compile(r"\b(?:resolved|agreed)(?:\sthat)?\W*$", regex.IX)
_LISTS_SUBJECTS = regex.compile(  # "the following items: 9. Leases 10. Staffing", which the resolution must name
    r"\bgeneral\ssubject\b | \b(?:items|namely)[:;,]\ \d+\.\ [^.\n]{1,120}\ \d+\.\ ", regex.IX
)
_FORMALITY = regex.compile(
    r"""
      \b (?: schedule\s12\s?a | exempt\sinformation
           | public\sinterest\s(?:test|in\s(?:maintaining|withholding|disclos\w+)) | to\sthe\spublic\sinterest
           | information \s (?: relating\sto\s(?:an?y?|the\sfinancial) | which\s(?:is\slikely|reveals) | in\srespect )
           | admission\sto\smeetings | government\s(?:\(\w+\)\s)?act ) \b  # the ground
    | \b (?:meeting\s(?:\w+\s){0,2}(?:closed|ended|concluded|finished|rose|adjourned) | closed\sthe\smeeting
           | left\sthe\s(?:meeting|room|chamber|hall) (?= \W*$ | \s(?:at|and\sdid\snot)\b )
           | no\s(?:(?:further|other)\sbusiness|members\sof\sthe\spublic) ) \b
    | ^ \W* (?: (?: (?:it|this|the|motion|was|vote|all|in|favour|for|against|carried|unanimous(?:ly)?|agreed|resolved
                    |approved|and|none|chair(?:man)?|signed|dated?|\d+) \b \W* )*  # Carried unanimously.
              | (?:proposed|moved|seconded) (?:\sby|:) (?!.*\b(?:that|to)\b) .{0,80} ) $  # Proposed by Cllr Ash.
    """,
    regex.IX,
)
_LOOSE_EXCLUSION = regex.compile(r"\bexclu.{0,45}\b(?:press|public)\b|\b(?:press|public)\b.{0,60}\bexclu", regex.IX)
_QUESTION = regex.compile(
    r"""
      \b (?:whether|identify|any\s(?:\w+\s)?items?)\b [^.]{0,120} \b (?:exempt|confidential|in\sprivate)\b
    | ^ (?:(?:disclosure|determination|consideration)\sof\s)? exempt\sinformation \W* $
    """,
    regex.IX,
)
_IF_ANY = r"\b(?:if\s(?:any|required|necessary)|any\s(?:exempt|confidential))\b"
_CONDITIONAL = regex.compile(_IF_ANY, regex.IX)
_NO_CERTAIN_ITEM = regex.compile(
    rf"""{_IF_ANY} | \b(?: any\s(?:agenda\s)?items? | identify | (?:which|no)\s(?:\w+\s)?items | marked | designated
                         | if\sneeded | excluded\sif | end\sof\sthe\smeeting )\b""",
    regex.IX,
)
_NOT_PASSED = regex.compile(
    rf"""
      \b (?:not|no|unnecessary|whether|why|would|might|could)\b (?:\s\w+){{0,6}} \s exclu    # no need to exclude
    | \b (?:not|no|unnecessary)\b (?:\s\w+){{0,2}} \s (?:go|move) \s into \b
    | \b (?:motion|proposal|this|it|which) \s (?:was\s)? (?:{DEFEATED}|withdrawn|not\sseconded)\b
    | (?: \b(?:motion|proposal|this) | (?:^|[,.;]\s|\b(?:but|vote|hands)\s)(?:it|which) ) \s (?:was\s)? {LOST} \b
      (?! \s (?:\w+ly\s)? (?:under|within|in(?:to)?|outside|due(?!\sto)|to\sbe) \b )         # not "this fell under"
    | \b excluded \s was \s (?:{DEFEATED}|{LOST}) \b                                        # a motion that ...
    | \b excluded \s if\b | \b not \s (?:required|necessary|needed) \W* $
    """,
    regex.IX,
)
_NOT_NEEDED = regex.compile(r"\W*(?:\w+\s){0,3}not\s(?:required|necessary|needed)\W*", regex.IX)
_SETTLED = regex.compile(r"\b(?:resolved|agreed|carried|went|entered|(?:were|been)\s(?:\w+\s)?excluded)\b", regex.IX)
_PASSED = regex.compile(r"\b(?:resolved|agreed|were|been|went|moved)\b|^\W*that\b|\bbe\sexcluded", regex.IX)
_OF_MEETING = regex.compile(
    r"\b(?:press|meeting|session|items?|business|act|exempt|confidential|withdraw)\b|(?:excluded|public)\W*$", regex.IX
)
_NAMED_ITEMS = regex.compile(  # "items 7, 9a and 11 to 13"
    r"""
    \b (?:item|minute)s? (?:\s(?:no|number)s?\.?)?
    (?: (?:[\s,:&]|and){1,5} (?P<span> [a-z]?\d{1,3}(?:[a-z]|\.\d\d?)? (?:\s?(?:[-–]|to)\s?\d{1,3})? ) \b
        (?:\s\([^()]{1,80}\))? ){1,20}
    """,
    regex.IX,
)
_PARTLY_OR_PERHAPS = regex.compile(
    r"\b(?:appendi\w+|annex\w*|part\sof|may\s(?:be\sexcluded|need|wish)|not\sbe\sexcluded|wish\w*\sto)\b|" + _IF_ANY,
    regex.IX,
)
_BEFORE_OPEN_ITEM = regex.compile(  # "after item 3", "except for items 1 to 3"
    r"""(?r) \b (?: after | (?<!the\s)following | except | under | other\sthan | (?:end|conclusion|minutes)\sof )
    \s (?:\w+\s){0,2}""",
    regex.IX,
)
_RANGE = regex.compile(r"(\d+)\D+(?<!\.)(\d+)")
_THIS_ITEM = regex.compile(r"\bthis\s(?:agenda\s)?(?:item|matter|report)\b", regex.IX)
_NEXT_ITEMS = regex.compile(rf"\b(?:following|next)\s(?:agenda\s)?({'|'.join(_COUNTS)})\b(?!\s?[(/]s)", regex.IX)
_REMAINING = regex.compile(r"\b(?:following|remaining|remainder|rest\sof|below)\b", regex.IX)
_READMITTED = regex.compile(
    r"""
      (?:public|press)\b .{0,30} \b(?:re-?admitted|re-?joined)                    # The public were readmitted
    | (?:public|press) \s (?:and\s.{1,25}\s)? (?:(?:were|are|then|had|\w+ed|back|to)\s){0,4}
      return(?:ed)? \b (?!\s(?:the|an?|his|her|their)\b)                          # but not "returned the keys"
    | re-?(?:open|admi)\w* \s (?:(?:to|of|the)\s){0,2} (?:press|public)           # The meeting reopened to the public
    | re(?:turn|sum|conven)\w* \s (?:to|in) \s (?:open|public)\b                  # It resumed in open session
    """,
    regex.IX,
)
_CLOSED_TITLE = regex.compile(
    r"""
      \b (?<!non.) (?:closed|confidential|private|exempt|restricted|excluded) \s   # To sign the confidential minutes
      (?:items?|business(?!\s\w)|matters?|minutes?|report)\b
    | (?:^|[(–—:-]\s?) (?:confidential|exempt|in\s(?:private|confidence)|closed\ssession|in\s?camera|public\sexcluded)
      \s? (?:$|[.:)–—]|-\s)
    | ^\W* (?: in\s?camera | (?:closed|private|confidential|exempt)\s(?:meeting|session) )\b
    | ^part\s(?:2|ii|two)\sminutes\b | \(closed\)$
    """,
    regex.IX,
)
_PRIVATE = r"(?:private|closed|confidential|exempt|part\s(?:2|ii|two))"
_PRIVATE_MINUTES = regex.compile(
    rf"""
    (?:draft\s)?
    (?: part\s(?:2|ii|two) \s minutes
      | minutes \s \( {_PRIVATE} \)                                                  # Minutes (Confidential)
      | minutes \s of \s (?:the|an?) \s {_PRIVATE} \s (?:session|part|meeting|business|items?) \b )
    """,
    regex.IX,
)
_STARTS_PART = regex.compile(r"\b(?:part|open|public|unrestricted|non.exempt|agored|cyhoeddus)\b", regex.IX)
_NEXT_MEETING = regex.compile(
    r"""
    (?:(?:to\s+)?(?:note|confirm|agree|set)\s+)? (?:the\s+)?                                # To note the
    (?:dates?(?:,?\s+(?:and\s+)?(?:time|venue|place)s?){0,2}\s+of\s+)? (?:the\s+)?          # date and time of the
    (?:next|future)\s+meetings? (?:\s+of\s+the\s+[\p{L}\s]{3,40})?                          # next meeting
    (?: \s*[-–—:,(]?\s*                                                                     # - Tuesday 4 May
        (?:(?:on|at|in|is|are|will|to\s+be|mon|tues?|wed|thurs?|fri|sat|sun)\b|\w+day\b|\d) .{0,60} )?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


class Business(NamedTuple):
    """An item, or with `level` None the heading (`title`) or the note (`text`) between two items.

    Attributes:
        title: Its title.
        text: The description or the minute, with a line for each paragraph.
        level: 0 for an item, more for a sub-item.
        numbers: Its own number, and that of the agenda item that a minute refers to.
        marked: Whether a mark of exemption was taken out of its title or text.
    """

    title: str
    text: str = ""
    level: int | None = None
    numbers: tuple[str | None, ...] = ()
    marked: bool = False


END_OF_GROUP = Business("")
"""Where the items under a heading end, though no other heading follows."""


def find_exempt(business: Sequence[Business], *, minuted: bool = False) -> dict[int, list[int]]:
    """Map the index of each exempt item to those of the entries that make it exempt, the nearest first.

    An agenda only proposes an exclusion. In minutes (`minuted`) it counts if it was passed.
    """
    causes: dict[int, list[int]] = {}
    for index in range(len(business)):
        for covered in _covered_by(business, index, minuted):
            causes.setdefault(covered, []).insert(0, index)
    return {index: found for index, found in causes.items() if _may_be_exempt(business[index], minuted)}


def find_possibly_closed(business: Sequence[Business]) -> Iterator[int]:
    """The entries that cite a ground, or follow an exclusion of any extent before the public are said to return."""
    is_closed = False
    for index, entry in enumerate(business):
        text = f"{entry.title} {entry.text}"
        is_closed = is_closed and not _is_open_part(entry)
        if is_closed or is_closed_title(entry.title) or find_ground(entry.text):
            yield index
        is_titled = "exclu" in entry.title.lower() or is_closed_title(entry.title)
        if mentions_exclusion(text) or _LOOSE_EXCLUSION.search(text):
            is_certain = _is_onward(text) or (is_titled and "possible" not in entry.title.lower())
            is_closed = is_closed or (is_certain and not _CONDITIONAL.search(text))
        elif _READMITTED.search(text):
            is_closed = False


def _may_be_exempt(entry: Business, minuted: bool) -> bool:
    if entry.level is None or considers_exclusion(entry.title) or is_always_open(entry.title):
        return False
    only_excludes = _REMAINING.search(_exclusion_in(entry, minuted)) or _QUESTION.search(entry.text)
    return not (only_excludes and _is_closed_heading(entry.title))  # "Exempt Business", above the motion


def _covered_by(business: Sequence[Business], index: int, minuted: bool) -> Iterator[int]:
    """The entries that one entry makes exempt, as a heading, by its mark or by its exclusion."""
    entry = business[index]
    if entry.level is None and _is_closed_heading(entry.title):
        yield from _until_reopened(business, index)
    is_marked = entry.marked or is_closed_title(entry.title)
    covered = [index] if is_marked and not considers_exclusion(entry.title) else []
    for item in covered + _excluded_items(business, index, minuted):
        yield from _with_sub_items(business, item)


def _with_sub_items(business: Sequence[Business], index: int) -> list[int]:
    level = business[index].level or 0
    return [index, *takewhile(lambda at: (business[at].level or 0) > level, range(index + 1, len(business)))]


def _exclusion_in(entry: Business, minuted: bool) -> str:
    """The words with which an entry excludes the public; empty if it does not."""
    is_titled = mentions_exclusion(entry.title)
    if is_titled and not minuted:
        return f"{entry.title} {entry.text}"
    if minuted:
        return " ".join(_minuted_exclusions(entry))
    lines = filter(mentions_exclusion, entry.text.splitlines())
    found = (text for line in lines for _, text in sentences(line) if mentions_exclusion(text))
    return " ".join(filter(_OF_MEETING.search, found))


def _minuted_exclusions(minute: Business) -> list[str]:
    """The sentences of a minute that close this meeting."""
    lines = filter(_mentions_closing, minute.text.splitlines())
    found = [text for line in lines for _, text in sentences(line) if _mentions_closing(text)]
    if not found:
        return []
    first_and_last = (minute.text.index(found[0]), minute.text.rindex(found[-1]))
    if all(_is_not_passed(minute.text, start) for start in first_and_last):
        return []
    if mentions_exclusion(minute.title):
        return found
    return [text for text in found if _closes_this_meeting(text, minute)]


def _is_not_passed(text: str, start: int) -> bool:
    """Whether the exclusion at an offset failed. A motion that is lost after it was settled is private business."""
    rest = text[start:]
    follows_cue = _CUE_ONLY.search(text[:start]) is not None
    for offset, sentence in _sentences_of_lines(rest):
        if follows_cue or _SETTLED.search(sentence) or _states_closing(sentence):
            end = offset + len(sentence)
            return bool(_NOT_PASSED.search(rest[:end]) or _NOT_NEEDED.fullmatch(rest[end:]))
    return _NOT_PASSED.search(rest) is not None


def _mentions_closing(text: str) -> bool:
    return mentions_exclusion(text) or _states_closing(text)


def _states_closing(text: str) -> bool:
    """Whether a text says that a meeting became private. The public may also leave because they have heard enough."""
    lower = text.lower()
    if contains_any(lower, _IN_PRIVATE_STEMS) and _CLOSING.search(text):
        return True
    if not contains_any(lower, _PUBLIC_STEMS):
        return False
    return bool(_CLOSED_TO_PUBLIC.search(text) or (_PUBLIC_LEAVE.search(text) and _CONFIDENTIAL.search(text)))


def _closes_this_meeting(sentence: str, minute: Business) -> bool:
    if not (_states_closing(sentence) or (_OF_MEETING.search(sentence) and _PASSED.search(sentence))):
        return False
    main_clause = _PURPOSE.sub("", _AUTHORITY.sub("", sentence))  # the rest may name any meeting or rule
    if _OTHER_MEETING.search(main_clause) and not (_is_onward(sentence) or _THIS_ITEM.search(sentence)):
        return False
    before = minute.text[: minute.text.rindex(sentence)]
    if _CLOSED_TO_PUBLIC.search(sentence) and not _CONFIDENTIAL.search(sentence):
        return not _PUBLIC_SPEAKING.search(f"{minute.title} {before}")  # else only their turn to speak ends
    return not _is_wording_of_rule(main_clause, before[-MAX_RULE_CHARS:])


def _is_wording_of_rule(sentence: str, before: str) -> bool:
    """Whether a sentence makes a standing order, or follows the mention of one and records no decision of its own."""
    if _MAKES_RULE.search(sentence):
        return True
    is_decided = _DECIDED.search(sentence) or _CUE_ONLY.search(before) or _states_closing(sentence)
    return not is_decided and bool(_MAKES_RULE.search(before) or _POWER.search(before + sentence))


def find_private_part(business: Sequence[Business], index: int) -> list[range]:
    """The characters of an open minute's text that record business after the public were excluded.

    The ground, the vote and the close of the meeting often follow an exclusion, and are no such business.
    """
    minute = business[index]
    exclusions = _minuted_exclusions(minute)
    if not exclusions or _is_for_other_items(" ".join(exclusions), business, index):
        return []
    if _LISTS_SUBJECTS.search(minute.text, minute.text.index(exclusions[0])):
        return []
    closing = set(exclusions)
    parts = []
    is_closed = False
    start = None
    for offset, sentence in _sentences_of_lines(minute.text):
        if sentence in closing:
            is_closed = True
            if start is None and (business_in_it := _FURTHER_BUSINESS.search(sentence)):
                start = offset + business_in_it.start()
        elif _READMITTED.search(sentence):
            if start is not None:
                parts.append(range(start, offset))
            is_closed = False
            start = None
        elif is_closed and start is None and not _FORMALITY.search(sentence):
            start = offset
    return parts if start is None else [*parts, range(start, len(minute.text))]


def _is_for_other_items(exclusion: str, business: Sequence[Business], index: int) -> bool:
    """Whether an exclusion is only for later items, as when it is agreed at the start of a meeting."""
    named = set(_named_numbers(exclusion))
    if not named:
        return "end of the meeting" in exclusion and not _is_onward(exclusion) and "until" not in exclusion
    return bool(_items_numbered(named, business, index, []))  # if it names its own, all of that is exempt


def _sentences_of_lines(text: str) -> Iterator[tuple[int, str]]:
    start = 0
    for line in text.splitlines(keepends=True):
        yield from ((start + offset, sentence) for offset, sentence in sentences(line.splitlines()[0]))
        start += len(line)


def _excluded_items(business: Sequence[Business], index: int, minuted: bool) -> list[int]:
    """The items that an exclusion covers: those that it names or counts, or else all until the public return."""
    exclusion = _exclusion_in(business[index], minuted)
    if not exclusion:
        return []
    following = [at for at in _until_reopened(business, index) if business[at].level is not None]
    if named := set(_named_numbers(exclusion)):  # "for items 8 and 9"
        looks_back = not minuted and _may_name_earlier_items(exclusion, following)
        return _items_numbered(named, business, 0 if looks_back else index, following)
    if _NO_CERTAIN_ITEM.search(exclusion):  # "to identify any items"
        return []
    if counted := _NEXT_ITEMS.search(exclusion):  # "for the next two items", not counting their sub-items
        peers = [at for at in following if business[at].level == business[following[0]].level]
        return peers[: look_up(_COUNTS, counted[1])]
    if _THIS_ITEM.search(exclusion):
        return [index]
    if not minuted and _is_note_on_item(exclusion, business[index].title):
        return [index] if find_ground(exclusion) else []
    is_formality = "possible exclusion" in exclusion.lower() or _is_before_open_business(business, following)
    return [] if is_formality and not _REMAINING.search(exclusion) else following


def _may_name_earlier_items(exclusion: str, following: Sequence[int]) -> bool:
    """Whether a notice in an agenda can refer back: it is at the foot, or it says "items 8 and 9 above"."""
    return (not following or " above" in exclusion) and excludes_named_items(exclusion)


def _is_note_on_item(exclusion: str, title: str) -> bool:
    """Whether the words are only a note under an ordinary item of an agenda, and so do not close the later items."""
    return not (is_exclusion_motion(exclusion) or considers_exclusion(title) or is_closed_title(title))


def _items_numbered(numbers: set[str], business: Sequence[Business], start: int, following: list[int]) -> list[int]:
    """The items in "for items 9 and 10". If minutes have numbers of their own, the remaining items may be those."""
    found = [at for at in range(start, len(business)) if numbers & {str(n).lower() for n in business[at].numbers}]
    if not found and len(following) <= len(numbers):
        return following
    return found


def _is_before_open_business(business: Sequence[Business], following: Sequence[int]) -> bool:
    """Whether the declarations of interest, or items and then a heading for closed business, are still to come."""
    later = business[following[0] : following[-1] + 1] if following else ()
    return any(
        _is_closed_heading(item.title) if item.level is None else is_interests_title(item.title) for item in later
    )


def _named_numbers(text: str) -> Iterator[str]:
    """The numbers that an exclusion names; those "of these minutes" if it gives the agenda's too."""
    matches = list(_NAMED_ITEMS.finditer(text))
    own = [match for match in matches if text.startswith(" of these minutes", match.end())]
    for span in (span for match in own or matches for span in match.captures("span")):
        ends = _RANGE.fullmatch(span)
        if ends:
            first = parse_int(ends[1]) or 0
            last = parse_int(ends[2]) or 0
            yield from map(str, range(first, last + 1))
        else:
            yield span.lower()


def _until_reopened(business: Sequence[Business], index: int) -> Iterator[int]:
    """The entries after one, until the public return or another part starts. "Items for Decision" starts none."""
    for at in range(index + 1, len(business))[:MAX_COVERED]:
        entry = business[at]
        if _is_open_part(entry) or _READMITTED.search(f"{business[at - 1].text}\n{entry.title}"):
            return
        yield at


def _is_open_part(entry: Business) -> bool:
    starts_part = entry.level is None and _STARTS_PART.search(entry.title) is not None
    return entry is END_OF_GROUP or (starts_part and not _is_closed_heading(entry.title))


def _is_onward(text: str) -> bool:
    return any(pattern.search(text) for pattern in (_REMAINING, _NAMED_ITEMS, _NEXT_ITEMS)) or "this point" in text


def _is_closed_heading(text: str) -> bool:
    heading = group_heading(text)
    return heading[1] if heading else is_closed_title(text)


def mentions_exclusion(text: str) -> bool:
    """Whether a text is about excluding the press and public."""
    return contains_any(text.lower(), _STEMS) and _EXCLUSION.search(text) is not None


def considers_exclusion(text: str) -> bool:
    """Whether a text proposes an exclusion or asks whether one is needed, so that "exempt" in it is no mark."""
    return mentions_exclusion(text) or _QUESTION.search(text) is not None


def is_closed_title(title: str) -> bool:
    """Whether a title says that the item is taken in closed session. "Exempt Accommodation" is only its subject."""
    return bool(_CLOSED_TITLE.search(title) or find_ground(title)) and _NO_CERTAIN_ITEM.search(title) is None


def heads_private_minutes(line: str) -> bool:
    """Whether the heading of some minutes says that all of them are private: "Minutes of the closed session"."""
    return _PRIVATE_MINUTES.match(line) is not None


def is_exclusion_motion(text: str) -> bool:
    """Whether a paragraph of an agenda excludes the public from the items below it, and so is not about that above."""
    return mentions_exclusion(text) and _is_onward(text) and not _NO_CERTAIN_ITEM.search(text)


def excludes_named_items(text: str) -> bool:
    """Whether a text excludes the public from the whole of some items, whose numbers it gives."""
    named = _NAMED_ITEMS.search(text) if mentions_exclusion(text) else None
    return named is not None and not (_PARTLY_OR_PERHAPS.search(text) or _BEFORE_OPEN_ITEM.match(text[: named.start()]))


def is_always_open(title: str) -> bool:
    """Whether an item cannot be exempt wherever it is listed: the date of the next meeting."""
    return _NEXT_MEETING.fullmatch(title.strip(" .:")) is not None
