"""Bodies: names of councils and committees, and what a publishing system writes into a document's title."""

from __future__ import annotations

import datetime
from dataclasses import dataclass
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS, parse_date, parse_time
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.reports.appendices import APPENDIX
from agendaparse.grammar.text import contains_any

COMMITTEE_HEADS: tuple[str, ...] = (
    "committee", "sub-committee", "subcommittee", "sub committee", "cabinet", "council", "panel", "board",
    "forum", "executive", "commission", "working party", "working group", "task group", "task and finish group",
    "assembly", "authority", "partnership", "tribunal", "conference", "meeting of the parish", "review body",
    "advisory group", "steering group", "development group", "review group", "consultative group", "liaison group",
    "parenting group", "scrutiny group", "member signing", "licensing hearing",
    "pwyllgor", "is-bwyllgor", "bwrdd", "cyngor", "cabinet", "panel", "fforwm", "gweithgor",
)  # fmt: skip
"""Words one of which names a body, English and Welsh; Welsh ones come first in a name."""

WELSH_HEADS: tuple[str, ...] = ("pwyllgor", "is-bwyllgor", "bwrdd", "cyngor", "fforwm", "gweithgor", "y cabinet")
"""Welsh heads, which begin the name."""

COUNCIL_KINDS: tuple[str, ...] = (
    "County", "District", "Borough", "City", "Town", "Parish", "Community", "Metropolitan", "Royal", "Unitary",
    "Metropolitan Borough", "Metropolitan District", "County Borough", "City and County", "City and District",
    "Royal Borough",
)  # fmt: skip
"""Kinds of council, printed between the place and the word Council."""

NOT_A_PLACE: frozenset[str] = frozenset(
    """a an the of at by for from in on to and or this that each any all every full its their our your my meeting
    meetings agenda minutes summons members member councillors councillor leader chairman chair clerk advisory
    district county borough town parish city community annual special extraordinary ordinary next between with
    when where as is was were will see new principal local arts sports youth representing budget""".split()
)
"""Words that do not begin the name of a council, in lower case."""

_KINDS = "|".join(kind.replace(" ", r"\s+") for kind in sorted(COUNCIL_KINDS, key=len, reverse=True))
_LINK = r"(?:(?:of|and|upon|on|under|in|with|le|the|cum|&)\s+){0,2}"
_PROPER = r"\p{Lu}[\p{L}'’.]*(?:-[\p{L}'’]+)*"
_PLACE = rf"(?P<place>{_PROPER},?(?:\s+{_LINK}{_PROPER},?){{0,6}}?)"
_NO_PLACE = (  # words behind the name of a place, in a heading that says more
    r"(?i:and|upon|council|corporation|cabinet|committee|agenda|minutes|planning|scrutiny|overview|licensing|audit"
    r"|pensions?|policy|civic|town|supplement\p{L}*|public|health|report|housing)\b"
)
_PLACES = (  # "Barking and Dagenham", "King's Lynn & West Norfolk"
    rf"\p{{Lu}}[\p{{L}}'’\-]+(?:\s+(?!{_NO_PLACE})\p{{Lu}}[\p{{L}}'’\-]+)?"
    rf"(?:\s+(?i:and|upon|with|&)\s+(?!{_NO_PLACE})\p{{Lu}}[\p{{L}}'’\-]+(?:\s+(?!{_NO_PLACE})\p{{Lu}}[\p{{L}}'’\-]+)?){{0,2}}"
)
_COUNCIL = regex.compile(
    rf"(?<![\p{{L}}\-'’])(?:(?!C(?:yngor|YNGOR)\b){_PLACE}\s+(?i:{_KINDS})\s+C(?:ouncil|OUNCIL)\b(?!\s*(?i:tax|of\b))"
    # the kind first: "London Borough of", "Parish Council of", "Council of the Isles of", "City and County of"
    r"|(?:(?i:the)\s+(?!Corporation))?(?P<of>(?=\p{Lu})(?:(?i:(?:(?:Royal|London|Metropolitan)\s+){1,2}Borough|City\s+and\s+County)"
    r"|(?:(?:Borough|Parish|Town|Community)\s+Council|BOROUGH\s+COUNCIL)|Council\s+of\s+the\s+(?:City|Isles?|Borough|County)"
    r"|(?:County\s+Council\s+of\s+the\s+)?City\s+(?:and|&)\s+County|(?:COUNTY\s+COUNCIL\s+OF\s+THE\s+)?CITY\s+&\s+COUNTY"
    r"|(?:The\s+)?Corporation\s+of\s+the\s+(?:Township|Town|City|Municipality|County|Village))"
    rf"\s+(?i:of|for)\s+{_PLACES}(?:\s+(?i:Council))?)"
    r"|(?:[Tt]he\s+)?(?P<of>C(?:ity|ITY)\s+(?i:of)\s+(?:\p{Lu}[\p{L}\-]+\s+){1,3}?(?i:(?:Metropolitan\s+)?(?:District\s+)?Council|Corporation)\b|Comhairle\s+nan\s+Eilean\s+Siar)"
    r"|(?P<welsh>C(?:yngor|YNGOR)\s+(?i:Sir|Bwrdeistref\s+Sirol|Dinas\s+a\s+Sir|Dinas|Tref|Cymuned)(?:\s+(?!(?i:(?:a\s+)?gyn[hn]\p{L}+|nos|ddydd|community|town)\b)(?:(?i:ac?|ar|yr?)\s+){0,2}\p{Lu}\p{L}+(?:[\-'’]\p{L}+)*){1,4}))",
    regex.VERSION0,
)
_KIND = regex.compile(rf"(?:(?:{_KINDS})\s+)?Council", regex.IGNORECASE)
_HEAD_LAST = regex.compile(
    rf"(?:{'|'.join(sorted((h.replace(' ', '[ -]') for h in COMMITTEE_HEADS), key=len, reverse=True))})s?"
    r"(?:\s*(?:\(.{1,50}\)|[-–]\s*\p{L}.{0,40}|(?:no\.?\s*)?\d{1,2}|for\s+\p{Lu}.{0,60}|on\s+\p{Lu}.{0,60}))?",
    regex.IGNORECASE,
)
_HEAD_WORD = regex.compile(
    rf"(?<![\p{{L}}\-])(?:{'|'.join(h.replace(' ', '[ -]') for h in COMMITTEE_HEADS)})(?![\p{{L}}])", regex.IGNORECASE
)
_TITLE = regex.compile(
    r"\s*(?:\((?P<access>(?:public|private|exempt|confidential|restricted)[^)]*)\)\s*)?"
    r"(?P<document>.{0,200}?(?:agenda|supplement|minutes|pack|reports?|addendum|decisions?|document|papers|notice)\b.{0,60}?)"
    r"\s+(?:for|of)\s+(?P<committee>.{2,160}?),\s*(?P<when>\d{1,2}[/.]\d{1,2}[/.]\d{2,4})(?:,?\s+(?P<time>\d{1,2}[:.]\d\d))?\s*",
    regex.IGNORECASE,
)
_PAGE_TITLE = regex.compile(
    r"(?:^|[-–|:]\s+)(?P<document>Agenda|Minutes|Decisions)\s+for\s+(?P<committee>\p{Lu}.{2,160}?)"
    r"\s+on\s+(?P<when>\p{L}+day,?\s+\d.{8,40})"
)
_NO_NAME = regex.compile(
    rf"[:;!?@£]|\.\s|\d{{3,}}|\b(?:is|are|was|were|will|has|have|that|agreed|resolved|noted|considered|held|{APPENDIX})\b",
    regex.IGNORECASE,
)
_NO_START = regex.compile(
    r"(?:minutes?|proceedings|(?:un)?confirmed|approved|draft|records?\s+of|decisions|schedule|agenda|reports?|referrals?|update|apologies|questions?|chair\p{L}*|members?(?!\s+(?:development|training|standards|conduct|services))|leader|declarations?"
    r"|membership|appointments?\s+(?:of|to)|terms|summons|notice|recommendations?|matters|motions?|dates?|to|from|see|meetings?"
    r"|an?|guide|guidance|information\s+(?:for|about|on)|about|welcome|speaking|attending|protocol|notes?|next|role|purpose|contact"
    r"|(?:un)?restricted|your|browse|view|back\s+to"
    r"|gw[yŷ]s|rhybudd|hysbysiad|cyfarfod|cofnodion|adroddiad)\b",
    regex.IGNORECASE,
)


_PLAIN_COUNCIL = regex.compile(
    rf"(?:(?:The|THE)\s+)?(?P<name>{_PROPER},?(?:\s+(?:and\s+|of\s+|&\s+)?{_PROPER},?){{0,4}}\s+C(?:ouncil|OUNCIL)"
    rf"|C(?:yngor|YNGOR)\s+(?!(?i:llawn|sir|tref|cymuned|bwrdeistref|dinas)\b){_PROPER}(?:\s+{_PROPER}){{0,2}})"
)
_AUTHORITY = regex.compile(
    rf"(?:The\s+)?{_PROPER},?(?:\s+(?:and\s+|of\s+|&\s+|AND\s+|OF\s+)?{_PROPER},?){{0,5}}?\s+"
    r"(?i:(?:combined\s+)?fire(?:\s+(?:and|&)\s+rescue)?(?:\s+service)?|national\s+park|(?:mayoral\s+)?combined(?:\s+county)?"
    r"|police(?:\s+and\s+crime)?|waste(?:\s+disposal)?|port\s+health|(?:integrated\s+|passenger\s+)?transport)"
    r"\s+A(?:uthority|UTHORITY)"
)
_OFFICER = regex.compile(
    r"\b(?:clerk|secretary|solicitor|director|officer|treasurer|leader|mayor|manager|head|chief\s+executive)s?"
    r"\s+(?:to|of|for)\b|^(?:(?:deputy|assistant|acting|interim)\s+)*(?:chief|deputy|assistant)\s+executive$",
    regex.IGNORECASE,
)
_NO_PLAIN = (NOT_A_PLACE - {"of", "and"}) | set(
    "full shadow arts british privy national schools school pension pack summons supplementary".split()
)


@dataclass(frozen=True, slots=True)
class PackTitle:
    """What a publishing system writes into the title of a pack.

    Attributes:
        document: What the document is ("Agenda Document", "Agenda Supplement").
        committee: The body that meets.
        date: The date of the meeting.
        time: Its time, or None.
        supplement: The document adds to an agenda already published.
        public: The pack is the public one; None where the title does not say.
        web_page: The title is that of a saved meeting page.
    """

    document: str
    committee: str
    date: datetime.date
    time: datetime.time | None
    supplement: bool
    public: bool | None
    web_page: bool = False


def parse_pack_title(text: str) -> PackTitle | None:
    """Read a document title such as "(Public Pack)Agenda Document for Cabinet, 04/03/2025 10:00"."""
    match = _TITLE.fullmatch(text)
    if match is None:
        return _page_title(text)
    date = parse_date(match["when"])
    if date is None:
        return None
    document = " ".join(match["document"].split())
    access = match["access"]
    return PackTitle(
        document=document,
        committee=" ".join(match["committee"].split()),
        date=date,
        time=parse_time(f"at {match['time']}") if match["time"] else None,
        supplement="supplement" in document.lower() or "addendum" in document.lower(),
        public=access.lower().startswith("public") if access else None,
    )


def _page_title(text: str) -> PackTitle | None:
    """Read the title of a meeting page: "Ashby Council - Agenda for Cabinet on Tuesday, 4 March 2025, 10.00 am"."""
    match = _PAGE_TITLE.search(text)
    date = parse_date(match["when"]) if match is not None else None
    if match is None or date is None:
        return None
    committee = " ".join(match["committee"].split())
    return PackTitle(match["document"], committee, date, parse_time(match["when"]), False, None, web_page=True)


@lru_cache(maxsize=512)
def find_council_name(text: str) -> str | None:
    """Find the name of a council in a text, as printed.

    Args:
        text: Any text; in running text the name must be in title case, in a heading it may be in capitals.

    Returns:
        The first name, or None. "County Council" without a place is no name.
    """
    if "ouncil" not in text and "OUNCIL" not in text and not contains_any(text, _OTHER_CUES):
        return None
    for match in _COUNCIL.finditer(text):
        for group in ("of", "welsh"):
            if match[group] is not None:
                return " ".join(str(match[group]).split())
        before, _, name = match.group().rpartition(", ")  # "Ashby, Elm and Oak District Council"
        listed = before and contains_any(name.lower(), (" and ", " & ")) and not is_place(before)
        words = _BEFORE_NAME.sub("", match.group() if listed else name).split()
        named = [word.lower() for word in words[:2]] == ["city", "of"]
        while words and not named and words[0].lower().strip(",.'’") in NOT_A_PLACE:
            words.pop(0)
        if not words or is_council_kind(" ".join(words)) or words[0].lower() in ("council", "metropolitan"):
            continue
        if words[0].lower() in MONTHS and words[1].lower() == "county":  # "in time for the March County Council"
            continue
        return " ".join(words)
    authority = _AUTHORITY.fullmatch(_BEFORE_NAME.sub("", text).strip())
    if authority is not None:
        return " ".join(authority.group().split())
    plain = _PLAIN_COUNCIL.fullmatch(text.strip())
    if plain is not None and not any(word.lower().strip(",") in _NO_PLAIN for word in plain["name"].split()[:-1]):
        return " ".join(plain.group().split())
    return None


_BEFORE_NAME = regex.compile(  # "Inaugural Meeting of Ashby Community Council", "Health Panel of Ashby County Council"
    r".*\b(?:meeting|minutes?|proceedings|agenda|notice|summons|committee|panel|board|body|cabinet|forum|clerk|members|chair\p{L}*)\b(?:,|\s+(?:of|for|to|the|a|an)\b)*\s*",
    regex.IGNORECASE,
)
_OTHER_CUES = (
    "Borough of", "BOROUGH OF", "County of", "COUNTY OF", "Cyngor", "CYNGOR", "orporation", "Comhairle", "uthority",
    "UTHORITY",
)  # fmt: skip


def is_council_kind(text: str) -> bool:
    """Say whether a text is what follows the place in the name of a council: "Parish Council"."""
    return _KIND.fullmatch(text) is not None


def is_council_name(text: str) -> bool:
    """Say whether the whole text is the name of a council."""
    tidy = " ".join(text.split())
    found = find_council_name(tidy)
    return found is not None and found.lower() in (tidy.lower(), tidy.lower().removeprefix("the "))


_ONE_OF_SEVERAL = regex.compile(  # "Licensing Panel B", "Plans Sub-Committee No. 3", "Planning Committee North"
    r"(?<=committee|panel|board|group|\))\s+"
    r"(?:['‘]?[A-H]['’]?|(?:no\.?\s*)?\d|I{1,3}|one|two|three|north|south|east|west)$",
    regex.IGNORECASE,
)
_OF_THE_COUNCIL = regex.compile(r"\w\s+y\s+cyngor\b", regex.IGNORECASE)  # "Swyddfeydd y Cyngor", the council offices
_SENTENCE_CASE = regex.compile(  # "Planning applications committee"
    r"\p{Lu}\p{Ll}+(?:\s+(?!(?:the|this|an?|to|by|at|of|from|for|in)\b)\p{Ll}+){1,3}\s+(?:sub-)?committee"
)
_DISTRICT = regex.compile(  # in Ireland, the councillors of part of a county meet under the name of their district
    rf"""
      (?i:municipal|metropolitan|borough)\s+(?i:district\s+of)(?:\s+{_LINK}{_PROPER}){{1,4}}     # ... of Ambry
    | (?:{_PROPER}\s+{_LINK}){{1,4}}(?i:(?:municipal|borough)\s+district)                  # Ambry Municipal District
    """,
    regex.VERBOSE,
)
_THIS_ONE = regex.compile(r"(?:the|this|that|our|your|each|any|every)\s+\S+$", regex.IGNORECASE)


def _is_district(name: str) -> bool:
    return "district" in name.lower() and _DISTRICT.fullmatch(name) is not None and not _HEAD_WORD.search(name)


@lru_cache(maxsize=512)
def is_committee(text: str) -> bool:
    """Say whether the whole text is the name of a committee, a council or another body that meets."""
    tidy = " ".join(text.split())
    if tidy.endswith((".", ",")):
        return False
    tidy = _ONE_OF_SEVERAL.sub("", tidy)
    if not 4 < len(tidy) < 110 or _NO_NAME.search(tidy) or _NO_START.match(tidy):
        return False
    if not tidy[0].isupper() or _OFFICER.search(tidy):
        return False
    if tidy.lower().startswith(WELSH_HEADS) or _SENTENCE_CASE.fullmatch(tidy) or _is_district(tidy):
        return True
    if _OF_THE_COUNCIL.search(tidy):
        return False
    small = [w for w in tidy.split() if w[0].islower()]
    if small and tidy.endswith(small[-1]) and _HEAD_WORD.fullmatch(small[-1]) and not _THIS_ONE.match(tidy):
        small.pop()  # "Allotments sub-committee"
    if any(w not in ("and", "of", "the", "for", "on", "upon", "in", "with", "to", "a", "y", "yr", "o") for w in small):
        return False
    head = _HEAD_WORD.search(tidy)
    if head is None:
        return False
    return any(_HEAD_LAST.fullmatch(tidy, m.start()) for m in _HEAD_WORD.finditer(tidy))
