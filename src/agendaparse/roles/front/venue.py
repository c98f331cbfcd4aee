"""Where the meeting is held."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import LEAP_YEAR, find_dates
from agendaparse.grammar.meetings.bodies import is_committee, is_council_name
from agendaparse.grammar.meetings.times import find_meeting_times
from agendaparse.grammar.meetings.venues import POSTCODE, is_place
from agendaparse.grammar.reports.contact_labels import is_contact_line
from agendaparse.roles.front.lines import Front, is_ahead, is_directly_below, joined
from agendaparse.roles.front.statements import statements_of
from agendaparse.roles.front.when import MEETING_WORDS, PUBLISHED, MeetingDate

_WORDS = (
    r"(?:meeting\s+(?:place|venue|location)|venue(?:\s+of\s+(?:the\s+)?meeting)?|place(?:\s+of\s+(?:the\s+)?meeting)?"
    r"|location|where|lleoliad|man\s+cyfarfod|held\s+(?:at|in))"
)
_LABEL = regex.compile(  # "Lleoliad / Venue:", "Venue   Village Hall"
    rf"{_WORDS}(?:\s*/\s*{_WORDS})?\s*(?:[:\-–]+\s*|$)|(?:venue|location)\s+(?-i:(?=\p{{Lu}}|\d))", regex.IGNORECASE
)
_LABEL_INSIDE = regex.compile(r"(?<=\S\s+)(?:venue|place|location|lleoliad)\s*:\s*(?=\S)", regex.IGNORECASE)
_IN_SENTENCE = regex.compile(
    r"(?<![\p{L}])(?:(?i:in|at|yn|via|within)|@)\s+(?:(?:the|THE|yr?)\s+)?(?P<place>(?:\p{Lu}|\d|[\"“'‘]|(?:\p{Ll}+\s)?(?:halls?|rooms?|chamber|offices?|centre|school|pavilion)\b)[^⟦⟧;]*?)"
    r"(?=\s*(?:[,.]?\s*(?:(?i:on|at|from|commencing|starting|beginning|nos|ar|am)|@|[-–])?\s*(?:the\s+)?(?:(?:nos|(?:ar\s+)?dd?ydd)\s+\p{Lu}\p{Ll}+,?\s*)?⟦"
    r"|,?\s+(?:to\s+(?:transact|consider|deal|discuss|conduct)|for\s+the\s+(?:purpose|transaction|following|business)|when\b"
    r"|immediately|following|where\b|which\b|commencing|starting|i\s+drafod|er\s+mwyn|and\s+(?:you|via|will|on|virtually|remotely|online|began|started|opened|commenced|(?:live-?)?streamed|broadcast|webcast|livestreamed)\b)"
    r"|\s+(?i:the\s+meeting|agenda)\b|(?<!\b(?:St|Rd|Ave|Bldgs?))\.\s|[.\s_]*$))"
)
_IN_THE = regex.compile(r"^(?i:in|at)\s+(?:the\s+|THE\s+)?(?=\p{Lu})")
_NO_PLACE = regex.compile(
    r"(?:(?:an?\s+)?(?:\p{L}+\s+)?meeting\s+of|public|private|person|camera|accordance|attendance|hybrid|virtual|short|line|response|addition|order)\b",
    regex.IGNORECASE,
)
"""Words after "held in" that are no place."""

_INTRODUCED = regex.compile(r"(?:\bheld|\btake[sn]?\s+place|\btook\s+place|\bmeet(?:ing)?|⟧)[\s,]*$", regex.IGNORECASE)
_SPANS = regex.compile(r"⟦[^⟧]*⟧")
_PIECES = regex.compile(r"\s[-–—|]\s|^\s*[-–—|]|[-–—|]\s*$")
_CONNECTORS = regex.compile(
    r"^(?:(?:at|in|on|via|@|the|from|prompt|sharp|venue)\b[\s,]*)+|(?<![\s,])[\s,]+(?:at|on|in|from|commencing|starting|beginning)$",
    regex.IGNORECASE,
)
_MINUTES = regex.compile(r"\b(?:minutes?|notes|agenda|cofnodion|held)\b", regex.IGNORECASE)
_HELD = regex.compile(r"\bmeetings?\s+(?:\p{L}+\s+){0,4}held\s+(?:in\s+person\s+)?(?:in|at)\b", regex.IGNORECASE)
_STOPS = regex.compile(
    r"^(?:agenda|a\s*g\s*e\s*n\s*d\s*a|membership|members|to\s*:|contact|ask\s+for|tel|e-?mail|quorum|dear|rhaglen|despatched"
    r"|please|note|yours|the\s+(?:meeting|agenda|business|press|public)|for\s+the\b|all\b|councillors?\b|clerk\b)",
    regex.IGNORECASE,
)
MOST_LINES = 4
LEFT_OVER = 3  # words that an address runs over into the next line ("... Milton" / "Keynes")


def venue_of(front: Front, moments: Sequence[MeetingDate]) -> tuple[str, list[Block]] | None:
    """The place of the meeting and the lines it was read from.

    Args:
        front: The front matter.
        moments: The mentions of the meeting's date, the likeliest first.
    """
    labelled = _labelled(front)
    if labelled is not None:
        return labelled
    for moment in moments:
        place = _in_sentence(moment.text)
        if place is not None:
            return place, moment.lines
    for moment in moments:
        lines = _under(front, moment)
        if lines:
            return joined(lines).strip(" ,.;"), lines
    for said in statements_of(front):
        called = MEETING_WORDS.search(said.text) if said.ahead else _HELD.search(said.text)
        if called is not None and len(said.text) < 900:
            place = _in_sentence(said.text, strict=True)
            if place is not None:
                return place, said.lines
    return None


def _labelled(front: Front) -> tuple[str, list[Block]] | None:
    for line in front.ahead:
        label = _LABEL.match(line.text) or _LABEL_INSIDE.search(line.text)  # "Time: 7 pm Venue: Village Hall"
        if label is None or len(line.text) > 200:
            continue
        values = [one for one in front.values_of(line, label.end()) if one[1] is line or not _LABEL.match(one[0])]
        if not values:
            continue
        text, value = next((one for one in values if is_place(one[0])), values[0])
        lines, parts = [value], [text]
        while len(lines) < MOST_LINES:
            below = front.below(lines[-1])
            if below is None or _stops(below.text):
                break
            same = below.sources[0] is lines[-1].sources[0]
            wrapped = same and len(below.text.split()) <= LEFT_OVER and ":" not in below.text
            address = POSTCODE.search(below.text) is not None or (same and is_place(below.text))
            alone = same or (is_directly_below(lines[-1], below) and front.left_of(below) in (None, line))
            beside = value is not line and alone
            if not (parts[-1].endswith(",") or address or wrapped or beside):
                break
            lines.append(below)
            parts.append(below.text)
        text = " ".join(parts).strip(" ,.;")
        if text and not find_dates(text):
            return " ".join(text.split()), lines
    return None


def _in_sentence(text: str, *, strict: bool = False) -> str | None:
    """The place in a sentence such as "will be held in the Council Chamber on ... at ..."."""
    masked = _masked(text)
    if masked == text and not strict:
        return None
    for match in _IN_SENTENCE.finditer(masked, overlapped=True):
        place = match["place"].strip(" ,.;:-–—")
        before = masked[: match.start()]
        said = MEETING_WORDS.search(before) or "⟦" in before or before.strip() == ""
        if not said or not 3 < len(place) < 200 or is_committee(place) or is_council_name(place):
            continue
        if _NO_PLACE.match(place):
            continue
        if is_place(place) or (not strict and ("," in place or _INTRODUCED.search(before))):
            return place
    return None


def _masked(text: str) -> str:
    """The text with its dates and times masked."""
    spans = [(d.start, d.end) for d in find_dates(text, default_year=LEAP_YEAR)]
    spans += [(t.start, t.end) for t in find_meeting_times(text)]
    for start, end in sorted(spans, reverse=True):
        text = f"{text[:start]}⟦{'·' * max(0, end - start - 2)}⟧{text[end:]}"
    return text


def _between(text: str) -> str | None:
    """A place beside the date and time, with no preposition: "13 May 2021 - Ash Pavilion - 7pm"."""
    for part in _SPANS.split(_masked(text)):
        pieces = (piece.strip(" ,.;:-–—()") for piece in _PIECES.split(part))
        places = [place for piece in pieces if _names_place(place := _CONNECTORS.sub("", piece).strip(" ,.;:-–—"))]
        if places:  # a room and its building may both have a dash before them
            return part[part.index(places[0]) : part.index(places[-1]) + len(places[-1])]
    return None


def _names_place(text: str) -> bool:
    return is_place(text) and not _stops(text) and not _MINUTES.search(text) and not MEETING_WORDS.search(text)


def _stops(text: str) -> bool:
    return (
        _STOPS.match(text) is not None
        or is_contact_line(text)
        or PUBLISHED.search(text) is not None
        or is_council_name(text)
        or bool(find_dates(text))
        or (is_committee(text) and not is_place(text))
    )


def _under(front: Front, moment: MeetingDate) -> list[Block]:
    """The lines under the date that name the place; else those above it."""
    line = moment.line
    place = _between(line.text) if len(moment.text) < 200 else None
    if place is not None:
        return [replace(line, text=place)]
    found: list[Block] = []
    current: Block | None = front.below(line)
    while current is not None and find_meeting_times(current.text) and len(current.text) < 30:
        if _between(current.text) is not None:
            break
        current = front.below(current)
    while current is not None and len(found) < MOST_LINES and is_ahead(current):
        carried = bool(found) and (found[-1].text.endswith(",") or _cuts_postcode(found[-1].text, current.text))
        place = current.text if carried and not _stops(current.text) else _place_on(current)
        if place is None:
            break
        found.append(replace(current, text=place if found else _IN_THE.sub("", place)))
        current = front.below(current)
    if found:
        return found
    above = next((one for one in front.ahead if front.below(one) is line), None)
    place = _place_on(above) if above is not None else None
    return [replace(above, text=place)] if above is not None and place is not None else []


def _cuts_postcode(above: str, below: str) -> bool:
    return POSTCODE.fullmatch(f"{above.rpartition(' ')[2]} {below}") is not None


def _place_on(line: Block) -> str | None:
    """The place in a line next to the date: alone, with the time, or after "Meeting held at"."""
    said = _in_sentence(line.text, strict=True) if MEETING_WORDS.search(line.text) else None
    if said is not None or _MINUTES.search(line.text):
        return said
    if _masked(line.text) != line.text:
        return _between(line.text)
    return line.text if is_place(line.text) and not _stops(line.text) and len(line.text.split()) <= 20 else None
