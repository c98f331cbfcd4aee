"""How a heading names the meeting of a parish's or town's electors, which is not a meeting of its council."""

from itertools import takewhile
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.names import WORDS_OF_MEETING, has_only_meeting_words

MAX_PLACE_WORDS = 5

_AREA = r"(?:parish|town(?:['’]?s)?|village|community)"
_ELECTORS = r"(?:electors|parishioners)"
_NAME = regex.compile(
    rf"""\b (?:
        (?:{_AREA}\s)? annual \s (?P<place> (?: (?!meeting|general|open|public) [\p{{L}}'’-]+ \s ){{0,3}}? )
          (?: {_AREA} | {_ELECTORS}['’]? ) \s (?:meeting|assembly)           # Annual Parish Meeting
      | {_AREA} \s (?:annual\s)? assembly (?! \s (?:room|hall) )              # Parish Annual Assembly
      | annual \s (?:meeting|assembly) \s of \s (?:the\s)?
          (?: (?:{_AREA}\s)? {_ELECTORS}                                     # Annual Meeting of Electors
            | {_AREA} (?:\smeeting)? (?= \s? (?: $ | [,.(\d–-] ) | \s (?:of|held|on|at|in|will|to) \b ) )
    ) \b""",
    regex.IX,
)
_COUNCIL_MEETING = regex.compile(
    r"""\b (?: council \s (?:annual\s)? meeting (?!\sroom)      # Parish Council Meeting
             | meeting \s of \s (?:[\p{L}'’&-]+\s){0,6} council  # Annual Meeting of Ambry Town Council
             | (?:ordinary|statutory|monthly) \s meeting | full \s council
             | (?<= ^ | (?:and|&)\s(?:the\s)? ) annual \s meeting  # "The annual meeting" alone may be either
             | annual \s meeting (?= \s (?:and|&) \s )
             | annual \s general \s meeting | agm ) \b""",
    regex.IX,
)
_ASIDE = regex.compile(
    r"""\b (?: after | follow(?:s|ed|ing)? | (?:conclusion|rising|close) \s of  # on the rising of the Annual ...
             | before | preced(?:es?|ed|ing) | prior \s to
             | not | last | previous                                         # This is not a council meeting
           ) \b""",
    regex.IX,
)
_INVITATION = regex.compile(
    r"""\b (?: (?:given|notice) \s that                                           # Notice is given that the
             | (?: invited | invites? \s (?:\w+\s){0,5} \w+ | summoned | come ) \s to  # You are invited to the
             | attend | (?:minutes|notes) \s from | notice \s of | given \s of | hold(?:ing)?
           ) (?: \s (?:the|an|its|our) )? (?: \s \d{4} )? $""",
    regex.IX,
)
_UP_TO_COUNCIL = regex.compile(r".*\b(?:council|pc)\b(?:['’]s)?", regex.IGNORECASE)
_PLACE_WORD = regex.compile(r"St\.|\p{Lu}[\p{L}'’-]*")
_LINKS_IN_PLACE = frozenset({"and", "&", "with", "cum", "on", "upon", "under", "le"})
_BEFORE_PLACE = WORDS_OF_MEETING | set(
    "council pc that attend at from its our next final record approved unapproved confirmed unconfirmed amended revised"
    " cancelled postponed adjourned reconvened rescheduled".split()
)


class ParishMeeting(NamedTuple):
    """The printed name of a meeting of electors, and the place in that name, which may be empty."""

    name: str
    place: str


def without_aside(text: str) -> str:
    """A heading up to any mention of another meeting, such as "following the Annual Parish Meeting"."""
    return _ASIDE.split(text, maxsplit=1)[0]


def mentions_parish_meeting(text: str) -> bool:
    """Whether a text has the name of a meeting of electors anywhere."""
    return _NAME.search(text) is not None


def is_name_split(above: str, below: str) -> bool:
    """Whether the name of a meeting of electors runs from one line to the next: "Annual" / "Parish Meeting"."""
    match = _NAME.search(f"{above} {below}") if "annual" in above.lower() else None
    return match is not None and match.start() < len(above) < match.end()


def mentions_council_meeting(text: str) -> bool:
    """Whether a text names a meeting of the council. "Annual Parish Meeting of Ambry Parish Council" is none."""
    return _COUNCIL_MEETING.search(_NAME.sub(";", text)) is not None


def heads_council_agenda(text: str) -> bool:
    """Whether a text is a title such as "A.G.M. Agenda" or "Agenda for the Annual Council Meeting"."""
    title = text.lower().replace(".", "")
    return (
        "agenda" in title and has_only_meeting_words(title.replace("council", "")) and mentions_council_meeting(title)
    )


def parish_meeting_in(text: str) -> ParishMeeting | None:
    """The meeting of electors that a title names or a sentence calls: "Minutes of the Ambry Annual Parish Meeting"."""
    match = _NAME.search(text)
    if match is None:
        return None
    words = text[: match.start()].split()
    place = _place_at_end(words)
    lead = " ".join(words[: len(words) - len(place)])
    if not _INVITATION.search(lead) and not has_only_meeting_words(_UP_TO_COUNCIL.sub("", lead, count=1)):
        return None
    return ParishMeeting(" ".join([*place, match.group()]), " ".join(place) or (match["place"] or "").strip())


def _place_at_end(words: list[str]) -> list[str]:
    """The last words, as far as they can be the name of a place: "Ambry cum Elm" in "Agenda for Ambry cum Elm"."""
    place = list(takewhile(_may_be_in_place, reversed(words)))[::-1]
    if not place or len(place) > MAX_PLACE_WORDS or {place[0].lower(), place[-1].lower()} & _LINKS_IN_PLACE:
        return []
    return place


def _may_be_in_place(word: str) -> bool:
    folded = word.lower().replace("’", "'").removesuffix("'s")
    return folded in _LINKS_IN_PLACE or (folded not in _BEFORE_PLACE and _PLACE_WORD.fullmatch(word) is not None)
