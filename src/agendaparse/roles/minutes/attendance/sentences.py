"""Sentences that tell attendance: "Apologies were received from ...", "Cllr Ash attended as substitute for ..."."""

from __future__ import annotations

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance_words import AttendanceKind, attendance_label
from agendaparse.grammar.decisions import sentence_end
from agendaparse.grammar.known import find_known
from agendaparse.grammar.people import PersonText, find_people, is_job_title, parse_people
from agendaparse.grammar.people_listed import people_listed
from agendaparse.roles.minutes.attendance.roster import Attendee, Roster, status_of

TELLS = regex.compile(
    r"apolog|ymddiheur|unable\s+to|virtual|remote|online|\bvia\b|video|telephone|\balso\b|attend|absent|substitut|place\s+of|deputi|behalf|"
    r"replac|eilydd|chair|presid|gadair|observer|\b(?:was|were)\s+(?:not\s+)?present\b|\bjoined\s+the\s+meeting\b",
    regex.IGNORECASE,
)
NONE = regex.compile(r"\b(?:none|no\s+apologies|there\s+were\s+no|nil|dim)\b", regex.IGNORECASE)
_REMOTE = regex.compile(
    r"\b(?:virtual(?:ly)?|remote(?:ly)?|online|(?:via|by|over|on)\s+(?:zoom|(?:ms\s+|microsoft\s+)?teams|video\s*(?:link|conference)?|telephone))\b",
    regex.IGNORECASE,
)
_ATTENDS = regex.compile(
    r"\b(?:was|were|had)?\s*\b(?:attend\w*|present|join\w*|follow\w*|participat\w*)\b", regex.IGNORECASE
)
_ABSENT = regex.compile(
    r"\b(?:was|were)\s+(?:absent\b|not\s+(?:present|in\s+attendance)(?=\s*(?:[.,;]|$|at\s+the\s+meeting)))|"
    r"\bdid\s+not\s+attend\b|\bno\s+apolog\w+\s+(?:was|were|had\s+been)\s+received\s+from\b",
    regex.IGNORECASE,
)
_APOLOGY = regex.compile(r"\bapolog(?:y|ies)\b|\bymddiheuriadau\b|\bunable\s+to\s+attend\b", regex.IGNORECASE)
_NOT_ABSENCE = regex.compile(  # of who was there, of nobody, or of another meeting
    r"apolog\w+\s+for\s+(?:late|arriv|leav|the\s+(?:error|delay|mistake))|apologi[sz]ed|\b(?:leav\w+|left)\s+(?:the\s+meeting\s+)?early\b|"
    r"\b(?:latter|first|second|last)\s+(?:half|part)\b|\blate\s+arriv\w+|\barriv\w+\s+late\b|\b(?:be|running|for)\s+late(?:ness)?\b|"
    r"\b(?:attend|for)\s+the\s+next\b",
    regex.IGNORECASE,
)
_FROM = regex.compile(
    r"(?:apolog(?:y|ies)|ymddiheuriadau)\b[^.:]{0,80}?(?:\bfrom\b|\bby\b|\bon\s+behalf\s+of\b|\bfor\b(?!\s+(?:absence|non))|:|\bgan\b|\boddi\s+wrth\b)\s*",
    regex.IGNORECASE,
)
_LATE_TOO = regex.compile(
    r",?\s+and\s+(?:\p{L}+\s+)?for\s+(?:late|leaving|arriving)"
)  # "..., and for lateness from Cllr Ash"
_REASON = regex.compile(
    r"\s*,?\s+(?:who\s+(?:was|were|is|are|had|has)|due\s+to|because|owing\s+to|as\s+(?:he|she|they)\s)\b[^,;]*$",
    regex.IGNORECASE,
)
_VERB = regex.compile(r"\b(?:had|has|have|sent|gave|tendered|submitted|was|were)\b")
_ALSO = regex.compile(
    r"\b(?:was|were|is|are)?\s*also\s+(?:present|in\s+attendance|attended|attending)\b"
    r"|(?P<bare>,?\s+(?:(?:was|were)\s+(?:in\s+attendance|present)|(?:(?-i:\p{Ll}+)\s+)?joined\s+the\s+meeting|attended(?=\s*(?:[.(]|$|until|from|for|the)))\b)",
    regex.IGNORECASE,
)
_SUBSTITUTES = regex.compile(
    r"\bsubstitut\w*|\bin\s+(?:the\s+)?place\s+of\b|\bdeputi[sz]ing\b|\bon\s+behalf\s+of\b|\breplac(?:ed|ing)\b|\beilydd\w*",
    regex.IGNORECASE,
)
_STAND_IN = regex.compile(r"(?:substitut(?:e|ed\s+by)|replaced\s+by)\s*[:–-]?\s*(?P<who>.+)", regex.IGNORECASE)
_FOR = regex.compile(r"\b(?:for|of|replac(?:ed|ing)|dros)\s+$", regex.IGNORECASE)
_CHAIRED = regex.compile(
    r"\b(?P<by>(?:chaired|presided\s+over)\s+by\s+|cymerwyd\s+y\s+gadair\s+gan\s+(?:y\s+)?)|\bin\s+the\s+chair\b|\bpresid(?:ed|ing)\b|\btook\s+the\s+chair\b|"
    r"\bchaired\s+the\s+meeting\b|yn\s+y\s+gadair",
    regex.IGNORECASE,
)

_FOR_A_PART = regex.compile(r"\s+(?:for|until)\b(?!\s+(?:the|this)\s+meeting)")
_WHO_CHAIRED = regex.compile(r"\s*(?:,[^,.;]{3,40},)?\s*(?:then\s+)?")  # ", Vice Chair, chaired the meeting"


def take_sentences(passage: Block, roster: Roster) -> bool:
    """Sentences that tell attendance; says whether the passage was one."""
    text, start, told = passage.text, 0, False
    absent: list[PersonText] = []
    while start < len(text):
        end = sentence_end(text, start)
        told = _take_sentence(text[start:end].strip(), list(passage.sources), absent, roster) or told
        start = end + 1
    return told


def take_stand_in(absent: PersonText, roster: Roster, sources: list[Block]) -> None:
    """Take who stands in brackets behind an absent Member: "Councillor Ash (substitute: Councillor Elm)"."""
    for note in absent.notes:
        match = _STAND_IN.fullmatch(note)
        people = parse_people(match["who"]) if match is not None else []
        if len(people) == 1:
            roster.substitute(people[0], absent, sources)


def _take_sentence(sentence: str, sources: list[Block], absent: list[PersonText], roster: Roster) -> bool:
    if _SUBSTITUTES.search(sentence) and _take_substitution(sentence, sources, absent, roster):
        return True
    told = _told(sentence, roster)
    if told is None:
        return _take_chair(sentence, sources, roster)
    kind, people = told
    for person in people:
        status = status_of(person, "also_present" if kind == "present" and not person.office else kind, True)
        role = person.role if person.role in ("chair", "vice_chair") and status in ("present", "apologies") else None
        roster.add(Attendee(person, status, role, person.position, person.substituting_for, sources))
        if kind == "apologies":
            absent.append(person)
            take_stand_in(person, roster, sources)
    return bool(people)


def _told(sentence: str, roster: Roster) -> tuple[AttendanceKind, list[PersonText]] | None:
    """What a sentence tells, and of whom: they stand before its verb, but for those from whom apologies came."""
    attends = _ATTENDS.search(sentence) if _REMOTE.search(sentence) else None
    verb = attends or _ABSENT.search(sentence)
    kind: AttendanceKind = "virtual" if attends else "absent"
    if verb is None and _APOLOGY.search(sentence):
        return "apologies", _absent(sentence)
    if verb is None:
        verb = _ALSO.search(sentence)
        besides = verb is None or verb["bare"] is None or any(one.status == "present" for one in roster.entries)
        kind = "also_present" if besides else "present"
    return (kind, people_listed(sentence[: verb.start()]) or find_people(sentence)) if verb is not None else None


def _absent(sentence: str) -> list[PersonText]:
    """Who sent apologies for the whole of the meeting."""
    sentence = _LATE_TOO.split(sentence)[0]
    sentence = ";".join(clause for clause in sentence.split(";") if not _NOT_ABSENCE.search(clause))
    begin = _FROM.search(sentence)
    if begin is not None:
        told = sentence[begin.end() :].lstrip(" /")
        if (again := _FROM.match(told)) is not None:  # "Ymddiheuriadau gan / Apologies from Cllr Ash"
            told = told[again.end() :]
        return people_listed(_REASON.sub("", told))
    if NONE.search(sentence):
        return []
    subject = _VERB.split(sentence)[0]
    return parse_people(subject, listed=len(subject) < len(sentence)) or [
        one for one in find_people(sentence) if not is_job_title(one.name)
    ]


def _take_chair(sentence: str, sources: list[Block], roster: Roster) -> bool:
    """Take "The meeting was chaired by Ann Ash", "Ann Ash in the Chair"."""
    chaired = _CHAIRED.search(sentence)
    if chaired is None or attendance_label(sentence) is not None:
        return False
    who = sentence[chaired.end() :] if chaired["by"] else sentence
    people = find_known(who, roster.people, find_people(who))
    if chaired["by"]:
        people = [one for one in people if one.start == 0] or parse_people(who, listed=True)[:1]
    elif len(people) > 1 or len(parse_people(sentence)) > 1:  # a list, or who chaired stands right before the verb
        near = [one for one in people if _WHO_CHAIRED.fullmatch(sentence, one.end, chaired.start())]
        people = near if sentence[chaired.start() :][:2] != "in" else []
    for_a_part = _FOR_A_PART.match(sentence, chaired.end()) is not None
    for person in people[:1]:
        roster.add(Attendee(person, "present", None if for_a_part else "chair", None, None, sources))
    return bool(people)


def _take_substitution(sentence: str, sources: list[Block], absent: list[PersonText], roster: Roster) -> bool:
    """Take "Cllr Ash would be substituting for Cllr Elm", or "Cllr Ash attended as substitute" after an apology."""
    people = find_people(sentence)
    if len(people) == 2 and _FOR.search(sentence[: people[1].start]):
        roster.substitute(people[0], people[1], sources)
        return True
    if len(people) == 1 and len(absent) == 1 and not _FOR.search(sentence[: people[0].start]):
        roster.substitute(people[0], absent[0], sources)
        return True
    return False
