"""Places where councils meet: rooms, buildings, streets, postcodes and online services."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.sentences import last_sentence
from agendaparse.grammar.streets import LIKELY_STREET_WORDS
from agendaparse.grammar.text import POSTCODE

PLACE_WORDS: tuple[str, ...] = (
    "room", "rooms", "hall", "halls", "chamber", "chambers", "house", "centre", "center", "office", "offices",
    "building", "buildings", "school", "church", "chapel", "library", "pavilion", "club", "clubhouse", "institute",
    "theatre", "museum", "college", "suite", "hotel", "inn", "barn",
    "guildhall", "headquarters", "hq", "station", "depot", "annexe", "annex", "gallery", "stadium", "arena", "academy",
    "parlour", "zoom", "teams", "virtual", "online", "remote", "remotely", "neuadd", "siambr", "ystafell", "canolfan",
    "swyddfa", "swyddfeydd", "village hall", "town hall", "city hall", "county hall", "shire hall", "civic", "hub",
    "complex", "auditorium", "yard", "mill", "lodge", "village green", "corn exchange",
    "memorial", "campus", "vestry", "scout", "legion", "manor", "castle", "abbey", "rectory", "tower", "ysgol", "capel",
    "court", "place", "gardens", *LIKELY_STREET_WORDS,
)  # fmt: skip
"""Words of a place where a council meets."""

_PLACE = regex.compile(rf"\b(?:{'|'.join(PLACE_WORDS)})\b", regex.IGNORECASE)
_BUILDING = regex.compile(r"(?:hall|room|chamber|office|house|civic centre)s?$", regex.IGNORECASE)
_MAX_PLACE_WORDS = 22

_SERVICE = (
    r"(?:zoom|(?:(?:microsoft|ms)\s)?teams|skype|webex|google\smeet|(?:video|tele)[\s-]?(?:conferenc\w+|link|call))"
)
ONLINE = rf"(?:virtual(?:ly)?|remote(?:ly)?|on-?line|{_SERVICE})"
"""A word that says that a meeting has no room, as part of a pattern."""
_HELD_ONLINE = regex.compile(
    rf"""(?ix)
      (?: \b(?: held | conducted | (?:takes?|took)\splace | meet | met | meeting ) | \d\s?[ap]\.?m\.? | \b20\d\d ) ,? \s
      (?: (?:{ONLINE},?\s)? (?:on|by|over|via|using|through) \s (?P<venue> {_SERVICE} | remote\s\w+ )  # held on Zoom
        | (?P<venue> virtually | remotely | on-?line ) ) \b                                         # held remotely
    | \b (?P<venue> {ONLINE} \s meeting ) \b                                                        # a Zoom meeting
    | \b (?:minutes|agenda|notice) \s (?:of|for) \s (?:the|an?) \s (?P<venue> virtual ) \s (?!school)
    | \b (?:meeting|committee|council) \s \( (?P<venue> {ONLINE} ) \)                               # Meeting (Online)
    """
)
_NOT_THE_VENUE = regex.compile(r"(?i)\b(?:watch|view|follow|observe|if|not|can|(?-i:may)|next|last|previous)\b")
_INVITATION = regex.compile(  # after the place: "... and all are welcome"
    r"(?i)[ ,.;–-]{1,3}(?:(?:where|and(?=\s(?:all|\w+one|you|the|members|press|public|local|residents|parishioners)\b))"
    r"\s(?:\w+\s){1,4}|(?:all|everyone)\s)(?:is|are)\s(?:\w+\s)?(?:welcome|invited).*"
)
_REASON = regex.compile(
    r"""(?ix) [\ ,.;(–-]{1,3}
    (?: (?:due|owing|pursuant)\sto | because | as\s(?:a\sresult|permitted)     # "... due to the floods"
      | in\s(?:view\sof|(?:the\s)?light\sof|accordance\swith|line\swith)
      | (?:as|while|whilst)\sthe\s(?:\w+\s){1,3}(?:is|are|was|were)            # "... as the hall is closed"
    ) \b (?: [^()]* \) | .* )                                                  # the address may go on after a bracket
    """
)
_MEETING_NAME = r"""(?: [\p{L}&'’]+ \s ){0,5} (?:annual|ordinary|extraordinary|general|parish|council|committee)
    \s meeting (?: \s of \s [\p{L}&'’\ ]{3,60} )?"""
_MEETING_BESIDE_PLACE = regex.compile(
    rf"""(?ix) ^ {_MEETING_NAME} (?: [,:] | \s[-–—] ) \s           # "Annual Meeting, Mill Hall"
    | (?: , | ,?\sfor | \s[-–—] ) \s {_MEETING_NAME} $             # "Mill Hall - Parish Council Meeting"
    | ,? \s for \s (?:an?|the|its) \s (?:\w+\s)? meeting \b .*     # "Mill Hall for a meeting of the Council"
    """
)


def place_alone(text: str) -> str:
    """A venue without the invitation to it, the reason for choosing it, or the name of the meeting."""
    text = _INVITATION.sub("", text)
    place = _REASON.sub("", text)
    if names_building(text) and not is_place(place):  # the place follows: "Moved due to floods to Mill Hall"
        return text
    unnamed = _MEETING_BESIDE_PLACE.sub("", place)
    return unnamed if is_place(unnamed) else place


def online_venue(text: str) -> str | None:
    """The words that say that a meeting is held online. An invitation to watch it there does not count."""
    match = _HELD_ONLINE.search(text)
    return match["venue"] if match and not _NOT_THE_VENUE.search(last_sentence(text[: match.start()])) else None


def names_building(text: str) -> bool:
    """Whether a text ends with a room or a building, unlike an area such as "Castle Hill" or "Elmhall"."""
    return _BUILDING.search(text) is not None and is_place(text)


def is_place(text: str) -> bool:
    """Whether a text names a place: a room, a building, a street, a postcode."""
    return len(text.split()) <= _MAX_PLACE_WORDS and (
        _PLACE.search(text) is not None or POSTCODE.search(text) is not None
    )
