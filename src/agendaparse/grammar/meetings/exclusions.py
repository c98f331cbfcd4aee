"""Decide which items of an agenda or of minutes are taken without the press and public.

An item is exempt if it is marked so, is under a heading for closed business, or is covered by an exclusion of the
public. The item that considers the exclusion is open.
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.agenda_words import is_interests_title
from agendaparse.grammar.meetings.closings import (
    AFTER_CLOSING,
    COUNTS,
    NAMED_ITEMS,
    NEXT_ITEMS,
    OF_MEETING,
    REMAINING,
    THIS_ITEM,
    is_onward,
    mentions_exclusion,
    minuted_exclusions,
    sentences_of_lines,
)
from agendaparse.grammar.meetings.exempt import find_ground, group_heading
from agendaparse.grammar.meetings.minutes_words import CONCLUDED, MAY_CONCLUDE
from agendaparse.grammar.privacy.grounds import GROUND
from agendaparse.grammar.privacy.marks import has_mark
from agendaparse.grammar.privacy.notes import labels_item, says_how_taken, says_was_taken
from agendaparse.grammar.privacy.words import MARK, PRIVATE, has_privacy_word
from agendaparse.grammar.reports.appendices import SECOND_PART
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.values import look_up, parse_int

MAX_COVERED = 100  # entries under one heading or exclusion; the limit keeps the time linear
MAX_CLOSE_CHARS = 200  # of the sentence that gives the time at which a meeting ended

_FURTHER_BUSINESS = regex.compile(  # "... went into closed session and resolved to sell"
    rf"""
    {AFTER_CLOSING}
    (?: (?:,|\sand|\swhere) \s (?:(?:it\swas|members|the\s\w+)\s)? (?:resolved|agreed|decided) \s (?:that|to)
      | \sand \s that ) \b
    (?! .{{0,80}} \b (?:exclu\w+|withdraw|leave|remain|stay|recording|minutes?|public\sinterest) \b )
    """,
    regex.IX,
)
_LISTS_SUBJECTS = regex.compile(  # "the following items: 9. Leases 10. Staffing", which the resolution must name
    r"\bgeneral\ssubject\b | \b(?:items|namely)[:;,]\ \d+\.\ [^.\n]{1,120}\ \d+\.\ ", regex.IX
)
_FORMALITY = regex.compile(
    rf"""
      {GROUND}
    | \b (?: exempt\sinformation | gwybodaeth\seithriedig | budd\sy\scyhoedd
           | public\sinterest\s(?:test|in\s(?:maintaining|withholding|disclos\w+)) | to\sthe\spublic\sinterest
           | information \s (?: relating\sto\s(?:an?y?|the\sfinancial) | which\s(?:is\slikely|reveals) | in\srespect )
           | admission\sto\smeetings | government\s(?:\(\w+\)\s)?act ) \b  # the ground
    | \b (?:meeting\s(?:\w+\s){{0,2}}(?:closed|ended|concluded|finished|rose|adjourned) | closed\sthe\smeeting
           | left\sthe\s(?:meeting|room|chamber|hall) (?= \W*$ | \s(?:at|and\sdid\snot)\b )
           | no\s(?:(?:further|other)\sbusiness|members\sof\sthe\spublic) ) \b
    | ^ \W* (?: (?: (?:it|this|the|motion|was|vote|all|in|favour|for|against|carried|unanimous(?:ly)?|agreed|resolved
                    |cytunwyd|approved|and|none|chair(?:man)?|signed|dated?|\d+) \b \W* )*  # Carried unanimously.
              | (?:proposed|moved|seconded) (?:\sby|:) (?!.*\b(?:that|to)\b) .{{0,80}} ) $  # Proposed by Cllr Ash.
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
_READMITTED = regex.compile(
    r"""
      (?:public|press)\b .{0,30} \b(?:re-?admitted|re-?joined)                    # The public were readmitted
    | (?:public|press) \s (?:and\s.{1,25}\s)? (?:(?:were|are|then|had|\w+ed|back|to)\s){0,4}
      return(?:ed)? \b (?!\s(?:the|an?|his|her|their)\b)                          # but not "returned the keys"
    | re-?(?:open|admi)\w* \s (?:(?:to|of|the)\s){0,2} (?:press|public)           # The meeting reopened to the public
    | re(?:turn|sum|conven)\w* \s (?:to|in) \s (?:open|public)\b                  # It resumed in open session
    | \b (?:c[ao]me|go|went|moved?) \s ['‘"“]? out \s of \s ['‘"“]? (?:committee|camera|\w+\ssession) \b
    """,
    regex.IX,
)
_ONLY_MARK = regex.compile(MARK, regex.IX)
_PART_2_MINUTES = regex.compile(rf"{SECOND_PART}\sminutes\b", regex.IX)
_PRIVATE = rf"(?:{PRIVATE}|{SECOND_PART})"
_PRIVATE_MINUTES = regex.compile(
    rf"""
    (?:draft\s)?
    (?: {SECOND_PART} \s minutes
      | minutes \s \( {_PRIVATE} \)                                                  # Minutes (Confidential)
      | minutes \s of \s (?:the|an?) \s {_PRIVATE} \s (?:session|part|meeting|business|items?) \b )
    """,
    regex.IX,
)
_ENDS_ONLY_PART = regex.compile(
    r"""
      \b (?:public|press|open|part|session|adjourn\w*) \b
    | (?: ^ | \b(?:from|into|of|the)\s ) closed \s meeting \b (?!\sat\b)  # "closed" is no verb here
    """,
    regex.IX,
)
_TIME = regex.compile(r"\d[.:]\d\d|\d\s?[ap]\.?m\b", regex.IX)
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
        body: For a minute, the names of the council and the committee that met, if these are known.
    """

    title: str
    text: str = ""
    level: int | None = None
    numbers: tuple[str | None, ...] = ()
    marked: bool = False
    body: str | None = None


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
            is_certain = is_onward(text) or (is_titled and "possible" not in entry.title.lower())
            is_closed = is_closed or (is_certain and not _CONDITIONAL.search(text))
        elif _READMITTED.search(text):
            is_closed = False


def _may_be_exempt(entry: Business, minuted: bool) -> bool:
    if entry.level is None or considers_exclusion(entry.title) or is_always_open(entry.title):
        return False
    only_excludes = REMAINING.search(_exclusion_in(entry, minuted)) or _QUESTION.search(entry.text)
    return not (only_excludes and _is_closed_heading(entry.title))  # "Exempt Business", above the motion


def _covered_by(business: Sequence[Business], index: int, minuted: bool) -> Iterator[int]:
    """The entries that one entry makes exempt, as a heading, by its mark or by its exclusion."""
    entry = business[index]
    if entry.level is None and _is_closed_heading(entry.title):
        yield from _until_reopened(business, index)
    if minuted and _ends_with_closed_heading(entry):
        yield from _until_reopened(business, index)
    is_marked = entry.marked or is_closed_title(entry.title) or _has_private_note(entry, minuted)
    covered = [index] if is_marked and not considers_exclusion(entry.title) else []
    for item in covered + _excluded_items(business, index, minuted):
        yield from _with_sub_items(business, item)


def _has_private_note(entry: Business, minuted: bool) -> bool:
    """Whether a note under an item says that it is taken in private."""
    lines = entry.text.splitlines()
    return any(map(says_was_taken, lines)) if minuted else any(says_how_taken(own) or labels_item(own) for own in lines)


def _ends_with_closed_heading(minute: Business) -> bool:
    """Whether the heading of the next minutes was read as the last line of this one, or as a minute without text."""
    if not minute.text:
        return minute.level is not None and not any(minute.numbers) and _heads_closed_business(minute.title)
    last = minute.text.rpartition("\n")[2]
    return last != minute.text and _heads_closed_business(last)


def _heads_closed_business(line: str) -> bool:
    if not has_privacy_word(line) or says_was_taken(line):
        return False
    heading = group_heading(line)
    return heading[1] if heading else _ONLY_MARK.fullmatch(line) is not None


def _with_sub_items(business: Sequence[Business], index: int) -> list[int]:
    level = business[index].level or 0
    return [index, *takewhile(lambda at: (business[at].level or 0) > level, range(index + 1, len(business)))]


def _exclusion_in(entry: Business, minuted: bool) -> str:
    """The words with which an entry excludes the public; empty if it does not."""
    is_titled = mentions_exclusion(entry.title)
    if is_titled and not minuted:
        return f"{entry.title} {entry.text}"
    if minuted:
        return " ".join(minuted_exclusions(entry.title, entry.text, entry.body))
    lines = filter(mentions_exclusion, entry.text.splitlines())
    found = (text for line in lines for _, text in sentences(line) if mentions_exclusion(text))
    return " ".join(filter(OF_MEETING.search, found))


def find_private_part(business: Sequence[Business], index: int) -> list[range]:
    """The characters of an open minute's text that record business after the public were excluded.

    The ground, the vote and the close of the meeting often follow an exclusion, and are no such business.
    """
    minute = business[index]
    exclusions = minuted_exclusions(minute.title, minute.text, minute.body)
    if not exclusions or _is_for_other_items(" ".join(exclusions), business, index):
        return []
    is_closed = exclusions[0] == minute.title and minute.title not in minute.text
    if _LISTS_SUBJECTS.search(minute.text, 0 if is_closed else minute.text.index(exclusions[0])):
        return []
    closing = set(exclusions)
    parts = []
    start = None
    for offset, sentence in sentences_of_lines(minute.text):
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
        return "end of the meeting" in exclusion and not is_onward(exclusion) and "until" not in exclusion
    return bool(_items_numbered(named, business, index, []))  # if it names its own, all of that is exempt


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
    if counted := NEXT_ITEMS.search(exclusion):  # "for the next two items", not counting their sub-items
        peers = [at for at in following if business[at].level == business[following[0]].level]
        return peers[: look_up(COUNTS, counted[1])]
    if THIS_ITEM.search(exclusion):
        return [index]
    if not minuted and _is_note_on_item(exclusion, business[index].title):
        return [index] if find_ground(exclusion) else []
    is_formality = "possible exclusion" in exclusion.lower() or _is_before_open_business(business, following)
    return [] if is_formality and not REMAINING.search(exclusion) else following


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
    matches = list(NAMED_ITEMS.finditer(text))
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


def _is_closed_heading(text: str) -> bool:
    heading = group_heading(text)
    return heading[1] if heading else is_closed_title(text)


def considers_exclusion(text: str) -> bool:
    """Whether a text proposes an exclusion or asks whether one is needed, so that "exempt" in it is no mark."""
    return mentions_exclusion(text) or _QUESTION.search(text) is not None


def is_closed_title(title: str) -> bool:
    """Whether a title says that the item is taken in closed session. "Exempt Accommodation" is only its subject."""
    is_marked = has_mark(title) or _PART_2_MINUTES.match(title) or find_ground(title)
    return bool(is_marked) and _NO_CERTAIN_ITEM.search(title) is None


def heads_private_minutes(line: str) -> bool:
    """Whether the heading of some minutes says that all of them are private: "Minutes of the closed session"."""
    return _PRIVATE_MINUTES.match(line) is not None


def is_exclusion_motion(text: str) -> bool:
    """Whether a paragraph of an agenda excludes the public from the items below it, and so is not about that above."""
    return mentions_exclusion(text) and is_onward(text) and not _NO_CERTAIN_ITEM.search(text)


def excludes_named_items(text: str) -> bool:
    """Whether a text excludes the public from the whole of some items, whose numbers it gives."""
    named = NAMED_ITEMS.search(text) if mentions_exclusion(text) else None
    return named is not None and not (_PARTLY_OR_PERHAPS.search(text) or _BEFORE_OPEN_ITEM.match(text[: named.start()]))


def ends_meeting(text: str) -> bool:
    """Whether a paragraph gives the time at which the whole meeting ended, and not only its public part."""
    if len(text) > MAX_CLOSE_CHARS or not MAY_CONCLUDE.search(text.lower()):
        return False
    return bool(CONCLUDED.search(text) and _TIME.search(text)) and _ENDS_ONLY_PART.search(text) is None


def is_always_open(title: str) -> bool:
    """Whether an item cannot be exempt wherever it is listed: the date of the next meeting."""
    return _NEXT_MEETING.fullmatch(title.strip(" .:")) is not None
