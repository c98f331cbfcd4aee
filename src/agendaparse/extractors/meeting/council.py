"""Find the name of the council: printed, in a logo's alternative text, in the file's properties, or in the text."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import takewhile

from agendaparse.document import Block, Box
from agendaparse.extractors.common.known_bodies import find_known_council
from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.extractors.meeting.parish_meeting import ElectorsHeading
from agendaparse.extractors.meeting.statements import statements_of
from agendaparse.extractors.meeting.venue import lines_under_label
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.meetings.bodies import (
    NOT_A_PLACE,
    council_before_paper_name,
    council_in_position,
    find_council_name,
    is_council_kind,
    is_council_name,
)
from agendaparse.grammar.meetings.names import (
    bodies_that_meet,
    body_before_held,
    is_local_council,
    without_document_suffix,
)
from agendaparse.grammar.meetings.publishers import (
    corporation_in_heading,
    council_of_own_address,
    names_governing_board,
    organisation_in_heading,
)
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.reports.contacts import find_emails
from agendaparse.grammar.sentences import is_finished
from agendaparse.grammar.text import contains_any, fold, folded_words, initials_of
from agendaparse.grammar.vocabulary import active

CERTAIN = 100  # the weight, in mentions, of evidence that a council named in the text is the paper's own
MAX_TITLE_CHARS = 400
MAX_TITLE_WORDS = 14  # of a heading in which any council is taken for the paper's own
MIN_PROSE_WORDS = 2  # in lower case, besides short ones such as "of" and "the"
LETTERHEAD_LINES = 6

# "Ashby Parish Council meeting held in"
_TITLE = regex.compile(r".{5,90}?\bmeeting\b(?=.{0,40}\bheld\b)", regex.IGNORECASE)
_CALLS_MEETING = regex.compile(
    rf"""
      \b (?: summon | hereby | (?:invited|requested|required) \s to | [cg]yn?h[ae]l | gynnal )
    | ^ (?:\w+\s){{0,3}} (?:minutes|notes|notice|agenda) \s (?:of|for|from|is) \b    # "Draft minutes of"
    | ^ (?:to\sbe\s)? held \b | ^ (?:venue|place) \b | ^ [\d.:]+ \s? [ap]m \b   # "7pm in the school"
    | \b (?:meeting|assembly) (?<! (?:before|after|during|to) \s the \s meeting )  # "A meeting of the Council was held"
      (?: \s of \s [^.]{{1,80}}? )? ,? \s (?: (?:which|was|is|will|to|be) \s )*
      (?: held | convened | t\w+\splace | on\s )
    | ^ (?:there\swill\sbe\s)? (?:(?:an?|the)\s (?:\w+\s)?)? meeting \s (?:at|in) \b  # "The monthly meeting in"
    | \b (?:council|{CLLRS}|committee) \s (?: met | will\smeet ) \s (?:at|in|on) \b
    """,
    regex.IX,
)
_PICTURE_WORDS = regex.compile(
    rf"""
      ^\s*(?:title|description|alt(?:ernative)?\s+text|image|picture)\s*{LABEL_MARK}\s*       # Title:
    | \b(?:the\s+)?(?:official\s+)?(?:logo|crest|coat\s+of\s+arms|arms|emblem|badge|letterhead|header|banner)\b
    | \b(?:image|picture|graphic|photo)\s+of\b                                         # Image of
    | \bof\s+(?=the\b) | ^\s*(?:the|a|an|of)\s+
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_DASH = regex.compile(r"\s+[-–—]\s+")
_BEFORE_COUNCIL = regex.compile(r"^(?:(?:minutes|agenda)\s+[-–—]|(?:authority|council):)\s+", regex.IGNORECASE)
# In a letterhead "Full Ambry" is a parish. In a sentence the word means all the members.
_FULL_IN_PLACE = regex.compile(r"full\s\w+(?:\s(?:and|&)\s\w+)?\sparish\scouncil", regex.IGNORECASE)
_COUNCIL_OF = regex.compile(r"council\s+of\s+the\s", regex.IGNORECASE)
_BRACKETS = regex.compile(r"\([^()]*\)?")
_CALLED_IN_WELSH = regex.compile(
    r"""\b (?: n?gh?yfarfod | cyfarfod                       # meeting: "cyfarfod", "yng nghyfarfod"
             | [cg]yn?h[ae]l \p{L}+                          # is held: "cynhelir", "a gynhaliwyd"
             | pwyllgor | dyddiad | rhaglen | cofnodion      # committee, date, agenda, minutes
           ) \b""",
    regex.IX,
)
_CALLED_IN_ENGLISH = regex.compile(r"^(?:notice\s+of\s+meeting|minutes\s+of)\b", regex.IGNORECASE)
_OWN_MINUTES = regex.compile(  # before the name of the council that confirms them
    r"\bminutes\s+of\s+(?:(?:the|last|previous|annual|ordinary|meeting|proceedings|of)\s+){1,6}$", regex.IGNORECASE
)
_ADDRESSED = regex.compile(r"(?:(?:an?\s)?report\s)?to:?\s(?:the\s)?", regex.IGNORECASE)
_BEFORE_PLACE = frozenset(("the", "of", "and", "&", "london", "royal", "borough", "city", "county"))
PROPERTIES = ("Author", "Company", "Title", "Subject", "Publisher", "Creator")


@dataclass(slots=True)
class NamedBody:
    """A body's name and where it comes from.

    Attributes:
        name: As printed.
        source: "printed", "picture", "properties" or "text".
        lines: The lines it was read from.
        block: The running text that mentions it.
        location: Page and box of the running head or the picture it was read from.
    """

    name: str
    source: str
    lines: list[Block] = field(default_factory=list)
    block: Block | None = None
    location: tuple[int, Box] | None = None


def name_of(body: NamedBody | None) -> str | None:
    """The name of a body, if one was found."""
    return body.name if body else None


def council_of(
    front: FrontMatter,
    electors: ElectorsHeading | None,
    properties: Mapping[str, str],
    texts: Iterable[Block] | None = None,
    venue: str | None = None,
) -> NamedBody | None:
    """The council: printed, in a picture's alternative text, in the properties, or else in the text.

    The properties are ignored if the heading is of another parish. The text comes before them if it never mentions
    their place.

    Args:
        front: The front matter.
        electors: The meeting of electors that heads the paper, or None.
        properties: Those of the file.
        texts: Every block of the pack. None for minutes, which mention many councils: a name in their text is
            accepted only if the heading or an e-mail address confirms it.
        venue: Where the meeting is held. A council that is named only there may have lent the room.
    """
    if (known := find_known_council(front.before_items)) is not None:
        return NamedBody(known[0], "printed", [known[1]])
    printed = _printed_council(front)
    printed = None if printed is not None and _is_only_in_venue(printed.name, venue, front) else printed
    if active().council is not None:  # only the heading above the members is better evidence than the profile
        heading = list(takewhile(lambda line: not front.lists_member(line), front.before_items))
        return printed if printed and all(line in heading for line in printed.lines[:1]) else None
    if shown := printed or _pictured_council(front):
        return shown
    stored = _council_of_properties(properties)
    blocks = list(front.texts if texts is None else texts)
    if stored is None or _is_of_other_parish(front, electors, stored.name, venue):
        return _council_of_text(front, None if texts is None else blocks, venue) or _council_of_address(blocks)
    place = _place_of(fold(stored.name))
    if any(place in fold(block.text) for block in blocks):
        return stored
    return _council_of_text(front, None, venue) or stored  # a template keeps the properties of its first user


def _is_of_other_parish(front: FrontMatter, electors: ElectorsHeading | None, council: str, venue: str | None) -> bool:
    """Whether the heading has another place than a council's, as "Elm Annual Parish Assembly" has for Ambry's."""
    if electors is not None and (place := electors.meeting.place):
        return _place_of(" ".join(folded_words(place))) not in folded_words(council)
    if not is_local_council(council):  # a district has an "Elm Area Committee"
        return False
    title = fold(" ".join(_titles(front))).replace(fold(venue or ""), "")
    if _place_of(fold(council)) in title:
        return False
    mentions = _mentions_in(front.texts, front).counts.items()
    return any(is_local_council(name) and _is_place_in_title(name, title, count, venue) for name, count in mentions)


def _printed_council(front: FrontMatter) -> NamedBody | None:
    for furniture in front.heads:
        text = furniture.text.strip(" .,:")
        if is_council_name(text):
            return NamedBody(text, "printed", location=(furniture.page, furniture.box))
    named = list(_named_councils(front))
    english = [body for body in named if not fold(body.name).startswith("cyngor")]
    if named:  # of two languages take that of the summons; English if it is in both
        in_welsh = any(_CALLED_IN_WELSH.search(line.text) for line in front.before_items)
        in_english = any(_CALLED_IN_ENGLISH.search(line.text) for line in front.before_items)
        return _as_in_sentence(named[0] if in_welsh and not in_english else [*english, *named][0], front)
    return next(_names_in_titles(front), None)


def _names_in_titles(front: FrontMatter) -> Iterator[NamedBody]:
    """Councils in the title or the summons, then other publishers at the top of the heading or in its running head."""
    titles = [
        (statement.text, statement.lines)
        for statement in statements_of(front)
        if statement.before_items
        and len(statement.text) < MAX_TITLE_CHARS
        and not front.lists_member(statement.lines[0])
        and not _represents(front, statement.lines[0])
    ]
    letterhead = [(line.text.strip(" .,:"), [line]) for line in front.before_items[:LETTERHEAD_LINES]]
    summons = [(text, lines) for text, lines in titles if any(bodies_that_meet(text))]
    searches = (
        (_council_in_title, titles),
        (corporation_in_heading, [*letterhead, *summons]),
        (council_before_paper_name, letterhead[:1]),
        (organisation_in_heading, [*letterhead[:1], *summons]),  # further down it may be the venue
    )
    for find, texts in searches:
        yield from (NamedBody(name, "printed", lines) for text, lines in texts if (name := find(text)))
    for head in front.heads:
        if name := corporation_in_heading(head.text) or organisation_in_heading(head.text):
            yield NamedBody(name, "printed", location=(head.page, head.box))


def _is_only_in_venue(name: str, venue: str | None, front: FrontMatter) -> bool:
    heading = " ".join(line.text for line in (*front.head_lines, *front.before_items))
    address = " ".join([venue or "", *(line.text for line in lines_under_label(front))])
    return fold(name) in fold(address) and fold(heading).count(fold(name)) == 1


def _as_in_sentence(body: NamedBody, front: FrontMatter) -> NamedBody:
    """The name as a sentence prints it, if letter-spacing has split a word or the line is only the end of the name."""
    words = fold(body.name).split()
    for statement in statements_of(front):
        other = find_council_name(statement.text) if len(statement.text) < MAX_TITLE_CHARS else None
        if other is None:
            continue
        is_respaced = len(other.split()) < len(words) and fold(other).replace(" ", "") == "".join(words)
        is_longer = fold(other).endswith(f" {fold(body.name)}") and any(
            line is body.lines[0] for line in statement.lines
        )
        is_wrapped = is_longer and any(name.startswith(other) for name in bodies_that_meet(statement.text))
        if is_respaced or is_wrapped:
            return NamedBody(other, "printed", statement.lines)
    return body


def _named_councils(front: FrontMatter) -> Iterator[NamedBody]:
    """Lines that are the name of a council; bilingual front sheets print it in both languages."""
    for number, line in enumerate(front.before_items):
        text = line.text.strip(" .,:")
        before_dash = _DASH.split(_BEFORE_COUNCIL.sub("", text), maxsplit=1)[0]  # "Ashby Council - Planning Committee"
        if is_link(line) or _represents(front, line):
            continue
        if is_council_kind(text):
            if place := _place_above(front, number, text):
                yield NamedBody(f"{place.text} {text}", "printed", [place, line])
        elif len(languages := text.split(" / ")) == 2 and all(map(is_council_name, languages)):
            yield from (NamedBody(name, "printed", [line]) for name in languages)
        elif is_council_name(text) and (above := _start_above(front, number, text)):
            yield NamedBody(f"{above.text} {text}", "printed", [above, line])
        elif is_council_name(before_dash):
            yield NamedBody(find_council_name(before_dash) or before_dash, "printed", [line])
        elif number == 0 and (council_in_position(before_dash) or _is_full_in_place(before_dash, front)):
            yield NamedBody(before_dash, "printed", [line])


def _start_above(front: FrontMatter, index: int, end: str) -> Block | None:
    """The line above, if a name starts there: it ends with a word such as "with", or another line has both parts."""
    above = front.before_items[index - 1]
    name = f"{above.text} {end}"
    if index == 0 or not is_council_name(name):
        return None
    is_open = above.text.lower().endswith((" and", " &", " with", " upon", " cum"))
    return above if is_open or any(fold(name) in fold(line.text) for line in front.lines) else None


def _is_full_in_place(name: str, front: FrontMatter) -> bool:
    """Whether "Full" starts the name of a parish, because no other line names the council without it."""
    if not _FULL_IN_PLACE.fullmatch(name):
        return False
    return not any(find_council_name(line.text) for line in front.before_items if "full" not in line.text.lower())


def _place_above(front: FrontMatter, index: int, kind: str) -> Block | None:
    """The line "ASHBY" above the line "PARISH COUNCIL". An address beside them may come between in reading order."""
    line = front.before_items[index]
    candidates = front.before_items[:index][-1:]
    candidates += [above for above in front.before_items if front.below(above) is line]
    if " " not in kind:  # "Council" may be the body that meets
        candidates = [above for above in candidates if above.emphasis == line.emphasis]
    return next((above for above in candidates if is_council_name(f"{above.text} {kind}")), None)


def _represents(front: FrontMatter, line: Block) -> bool:
    """Whether a line is beside a member, and names the council that they sit for."""
    if "council" not in line.text.lower().replace("councillor", ""):
        return False
    if not line.lines and line.position.table is None:
        return False
    members = front.member_lines
    in_row = (member for member in members if line.position.shares_row(member.position))
    if any(member.position.column < line.position.column for member in in_row):
        return True
    beside = next((member for member in members if member.is_left_of(line)), None)
    return beside is not None and beside is front.left_of(line)  # this scans every line, so it comes last


def bilingual_name_lines(front: FrontMatter) -> list[Block]:
    """The lines of a council's name where it is printed in Welsh and in English; none where it is not."""
    named = list(_named_councils(front))
    welsh = {fold(body.name).startswith("cyngor") for body in named}
    return [line for body in named for line in body.lines] if len(welsh) == 2 else []


def _council_in_title(text: str) -> str | None:
    """The council named in a heading or in the sentence that calls the meeting."""
    if whole := council_in_position(body_before_held(text) or ""):
        return whole
    bodies = list(bodies_that_meet(text))
    named = next((name for body in bodies if (name := find_council_name(body)) is not None), None)
    if named is not None and _COUNCIL_OF.match(named):  # in "Council of the City of Ambry" the city is the publisher
        return corporation_in_heading(named) or named
    if named is not None or bodies:
        return named
    text = _BRACKETS.sub("", text)
    title = _TITLE.match(text)
    return (
        find_council_name(title.group() if title else text) if title or len(text.split()) <= MAX_TITLE_WORDS else None
    )


def _pictured_council(front: FrontMatter) -> NamedBody | None:
    for page, image in front.images:
        words = _PICTURE_WORDS.sub(" ", image.alt or "")
        text = " ".join(words.split())
        name = find_council_name(text) or corporation_in_heading(text)
        if name is not None:
            return NamedBody(name, "picture", location=(page, image.box))
    return None


def _council_of_properties(properties: Mapping[str, str]) -> NamedBody | None:
    for key in PROPERTIES:
        value = properties.get(key, "")
        if is_council_name(value) and not value.casefold().startswith("your "):
            return NamedBody(find_council_name(value) or value, "properties")
    return None


@dataclass(slots=True)
class _Mentions:
    """The councils that a text names, by folded name, and the evidence of which is its publisher.

    Attributes:
        counts: How often each is named; `CERTAIN` or more if its minutes are confirmed.
        first: The first mention of each.
        headings: Those that head a paper or are its addressee.
        domains: Those of the e-mail addresses in the text.
    """

    counts: Counter[str] = field(default_factory=Counter)
    first: dict[str, NamedBody] = field(default_factory=dict)
    headings: set[str] = field(default_factory=set)
    domains: set[str] = field(default_factory=set)


def _mentions_in(blocks: Iterable[Block], front: FrontMatter) -> _Mentions:
    found = _Mentions()
    for block in blocks:
        text = block.text
        if "@" in text:
            found.domains.update(email.value.partition("@")[2].casefold() for email in find_emails(text))
        if not contains_any(text, ("ouncil", "OUNCIL", "Borough of", "BOROUGH OF")) or front.lists_member(block):
            continue
        if name := find_council_name(text):
            key = fold(name)
            before = text[: text.find(name)]
            found.counts[key] += CERTAIN if _OWN_MINUTES.search(before) else 1
            found.first.setdefault(key, NamedBody(name, "text", block=block))
            if block.label is None and (text == name or _ADDRESSED.fullmatch(before)):
                found.headings.add(key)
    return found


def _council_of_text(front: FrontMatter, texts: Iterable[Block] | None, venue: str | None) -> NamedBody | None:
    """The council that the text names most, of those that something besides a mention shows to be the publisher."""
    if any(names_governing_board(line.text) for line in front.before_items[:LETTERHEAD_LINES]):
        return None
    found = _mentions_in(front.texts if texts is None else texts, front)
    if not found.counts:
        return None
    # A youth council shares the place and the e-mail domain of its parent, so neither can tell them apart.
    ranked = [(key, count) for key, count in found.counts.most_common() if "youth" not in key.split()]
    if kind := _kind_that_meets(front):  # "the Parish Council" is not a district
        ranked = [(key, count) for key, count in ranked if is_local_council(key) == is_local_council(kind)]
    title = fold(" ".join(_titles(front)))
    for key, count in ranked:
        if count >= CERTAIN or _fits(key, found.domains) or _is_place_in_title(key, title, count, venue):
            return found.first[key]
    if texts is None:
        return None
    has_other_domain = any(domain.endswith(".gov.uk") for domain in found.domains)
    for key, count in ranked:
        if (key in found.headings or _is_around_agenda(key, front)) and (count > 1 or not has_other_domain):
            return found.first[key]
    return None


def _council_of_address(blocks: Sequence[Block]) -> NamedBody | None:
    name = council_of_own_address(block.text for block in blocks)
    return next((NamedBody(name, "text", block=block) for block in blocks if name and name in block.text), None)


def _titles(front: FrontMatter) -> Iterator[str]:
    """The statements of the heading, without a sentence such as "Before the meeting a ranger from Elm spoke."."""
    for statement in statements_of(front):
        if statement.before_items and (not _is_prose(statement.text) or _CALLS_MEETING.search(statement.text)):
            yield statement.text


def _is_prose(text: str) -> bool:
    """Whether a text is a sentence, and not a date or an address that ends with a full stop."""
    words = [word for word in text.split() if word.islower() and word[0].isalpha() and len(word) > len("the")]
    return is_finished(text) and len(words) >= MIN_PROSE_WORDS


def _kind_that_meets(front: FrontMatter) -> str | None:
    """The kind of council in a heading without its place: "Meeting of the Parish Council"."""
    bodies = (body for text in _titles(front) for body in (without_document_suffix(text), *bodies_that_meet(text)))
    return next((body for body in bodies if " " in body and is_council_kind(body)), None)


def _is_around_agenda(name: str, front: FrontMatter) -> bool:
    """Whether a council's place is in the address or the notices of a front sheet, and not only in its business."""
    return any(_place_of(name) in fold(line.text) for line in front.lines if not front.lists_member(line))


def _is_place_in_title(name: str, title: str, mentions: int, venue: str | None) -> bool:
    """Whether the heading has a council's place: "Ashby Annual Parish Meeting". One mention cannot confirm itself."""
    words = set((title if mentions > 1 else title.replace(name, "")).split())
    if not is_local_council(name):  # many bodies meet in a city, so its name in the venue confirms nothing
        words -= set(fold(venue or "").split())
    return _place_of(name) in words - NOT_A_PLACE - set(MONTHS)


def _place_of(name: str) -> str:
    """The first word of the place in a folded name."""
    return next((word for word in name.split() if word not in _BEFORE_PLACE), "")


def _fits(name: str, domains: set[str]) -> bool:
    """Whether an e-mail domain holds the place in a council's name, or is its initials ("lbea.gov.uk")."""
    place = _place_of(name)
    initials = initials_of(name.split())
    return any((len(place) > 3 and place in domain) or domain.startswith(f"{initials}.") for domain in domains)


def is_link(line: Block) -> bool:
    """Whether a line of a web page is a link, such as "Your Council" in its navigation."""
    return bool(line.links) and not line.lines and line.kind != "heading"
