"""The name of whoever publishes a paper, as its heading prints it.

"City of Ambry" and "Ambry Hospitals Trust" are also places and subjects, so unlike the name of a council they count
only in a heading.
"""

from collections import Counter
from collections.abc import Iterable

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import NOT_A_PLACE, find_council_name, is_committee, is_council_name
from agendaparse.grammar.meetings.names import body_in_heading
from agendaparse.grammar.meetings.nouns import COMMITTEE, MEETING_NOUN
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.text import POSTCODE
from agendaparse.grammar.vocabulary import cached

MAX_HEADING_CHARS = 400

_NOT_A_NAME = NOT_A_PLACE - {"new"} | {"public", "open", "board", "regular", "draft"}  # as its first word

_AFTER_NAME = (  # words that start the rest of a heading
    rf"(?i:{MEETING_NOUN}|minutes|agenda|meetings?|regular|special|ordinary|annual|public|staff"
    r"|report|notice|city|town|village|planning|zoning|held|was|will|met|on|in|at|to|\p{L}+day)\b"
)
_WORD = rf"(?!{_AFTER_NAME})\p{{Lu}}[\p{{L}}’'.-]*"
_CORPORATION = rf"""
    (?i:(?:the\s+)?corporation\s+of\s+the\s+)? (?i:(?:regional|district|rural|united)\s+)?
    (?i:borough|burgh|city|county|counties|district|municipality|parish|shire|town|township|village)
    \s+ (?i:of) \s+ {_WORD} (?:\s+(?:(?:and|&|upon|on|the)\s+)?{_WORD}){{0,3}}
"""
_STARTS_WITH_CORPORATION = regex.compile(rf"(?:(?i:the)\s+)??(?P<name>{_CORPORATION})", regex.VERBOSE)
_OF_CORPORATION = regex.compile(  # "Council of the Town of Ambry"
    rf"""\b(?i:{MEETING_NOUN}|trustees|commissioners|meeting|minutes),?
    \s+ (?i:of|for) \s+ (?:(?i:the)\s+)?? (?P<name>{_CORPORATION})""",
    regex.VERBOSE,
)
_ORGANISATION = r"""
    (?P<name> (?:\p{Lu}[\p{L}’'.-]*,?\s+ (?:(?:and|of|the|&)\s+){0,2}){1,8}?
      (?i: trust | (?:health|care|police(?:\s+services?)?)\s+board | commissioning\s+group | school\s+district | college
         | (?:internal\s+drainage|integration\s+joint)\s+board
         | university(?!\s+(?:health|hospitals?|college)\b)
         | county | township | corporation | agency | association | society | limited | ltd | inc | plc | cic | ips )
    ) \b (?!\s+(?i:trust|limited|ltd|inc)\b) \.?
"""
_STARTS_WITH_ORGANISATION = regex.compile(rf"(?:(?i:the)\s+)?{_ORGANISATION}", regex.VERBOSE)
_BOARD_OF_ORGANISATION = regex.compile(  # "Board of Directors of Ambry Hospitals Trust"
    rf"""\b(?i:board|directors|trustees|governors|body) \s+ (?i:of) \s+ (?!(?i:directors|trustees|governors)\b)
    (?:(?i:the)\s+)? {_ORGANISATION}""",
    regex.VERBOSE,
)
_REST = regex.compile(rf"\s*(?:$|[-–—:,|(]|{_AFTER_NAME})")
_BARE_BODY = regex.compile(rf"\s+(?!board\s+of\b){COMMITTEE}\b", regex.IGNORECASE)
_GOVERNING_BOARD = regex.compile(
    r"""
    (?:minutes\s+of\s+(?:the\s+|a\s+)?)? (?:(?:open|public|trust|regular|special)\s+)*
    (?: board (?:\s+of\s+(?:directors|trustees|governors))? | governing\s+body )
    (?:\s+(?:meeting|minutes|agenda|held)\b.*)?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NAME_AND_ADDRESS = regex.compile(r"(?P<name>[^,:]{3,80}?\s(?i:council)),?\s(?P<address>[\p{Lu}\d].{5,150})")
# The space before the title in "Oakby Parish Council Draft Minutes of", but not in "approved the minutes of".
_BEFORE_MINUTES_TITLE = regex.compile(r" (?=\p{Lu})(?=(?i:(?:draft |(?:un)?(?:approved|confirmed) )?minutes of\b))")
_PARTS = regex.compile(r"\s+[-–—|]\s+")
_OFFICIAL_DOMAIN = regex.compile(r"(?i)(?<![\w-])(?!(?:www|legislation|service)\.)([a-z-]++)\.gov\.uk\b")
_PLAIN_NAME = regex.compile(r"\b(?:\p{Lu}[\p{L}'’-]++\s(?:(?:and|&)\s)?){1,4}?C(?:ouncil|OUNCIL)\b(?! \p{Lu}\p{Ll})")
_SMALL_BODY = regex.compile(  # "the PC" is a parish council, but "PC Ash" is a constable
    r"\b(?:(?i:parish|village\shall|(?:town|community)\s(?:council|clerk|meeting))|PC(?! \p{Lu}))\b"
)


def council_of_own_address(texts: Iterable[str]) -> str | None:
    """A name such as "Ambry Council" in some texts, if their commonest official address is at ambry.gov.uk."""
    text = "\n".join(texts)
    domains = Counter(domain.lower().replace("-", "") for domain in _OFFICIAL_DOMAIN.findall(text))
    if not domains or _SMALL_BODY.search(text):  # a parish cites the council above it
        return None
    own = f"{domains.most_common(1)[0][0]}council"
    names = (match[0] for match in _PLAIN_NAME.finditer(text, overlapped=True))
    return next((name for name in names if "".join(filter(str.isalpha, name.lower())) == own), None)


def corporation_in_heading(text: str) -> str | None:
    """A name such as "Town of Ambry" that starts a heading, or whose council or board the heading names."""
    if len(text) > MAX_HEADING_CHARS:
        return None
    match = _STARTS_WITH_CORPORATION.match(text) or _OF_CORPORATION.search(text)
    if match is None or not _REST.match(text, match.end()) or _BARE_BODY.match(text, match.end()):
        return None  # in "City of Ambry Parks Commission" nothing shows where the place ends
    return match["name"].rstrip(".")


def organisation_in_heading(text: str) -> str | None:
    """The name of a trust, company or the like that starts a heading, or whose board the heading names."""
    if len(text) > MAX_HEADING_CHARS:
        return None
    match = _BOARD_OF_ORGANISATION.search(text) or _STARTS_WITH_ORGANISATION.match(text)
    if match is None or match["name"].split()[0].lower() in _NOT_A_NAME:
        return None
    rest = text[match.end() :].strip()
    if rest.lower().startswith(("council", "borough")) and not is_committee(rest):
        return None
    return match["name"] if _REST.match(rest) or body_in_heading(rest) else None


def split_council_and_title(text: str) -> list[str]:
    """The lines in "Ambry Council Minutes of the Cabinet", which "Draft" may precede; any other text as one."""
    title = _BEFORE_MINUTES_TITLE.search(text)
    if title is None or not is_council_name(text[: title.start()]):
        return [text]
    council, rest = text[: title.start()], text[title.end() :]
    first_word, _, name = council.partition(" ")
    return [first_word, name, rest] if first_word.lower() == "draft" else [council, rest]


@cached(maxsize=256)  # it is asked again whenever a pack is copied, loaded or linked
def council_in_letterhead(text: str) -> str | None:
    """The council that a line is the name of, alone, before its address or beside a dash: "Ambry Council - Notice"."""
    for part in map(_without_address, _PARTS.split(text.strip(" .,:"))):
        if is_council_name(part):
            return find_council_name(part) or part
        if (name := corporation_in_heading(part)) is not None and part.endswith(name):
            return name
    return None


def _without_address(text: str) -> str:
    """The name in "Ambry Council Town Hall, Mill Lane"; any other text unchanged."""
    match = _NAME_AND_ADDRESS.fullmatch(text)
    if match is None or not is_place(match["address"]):
        return text
    is_address = "," in match["address"] or POSTCODE.search(match["address"])
    return match["name"] if is_address else text


def names_governing_board(text: str) -> bool:
    """Whether a heading calls its body only "the Board", which governs an organisation that is not a council."""
    return _GOVERNING_BOARD.fullmatch(text) is not None
