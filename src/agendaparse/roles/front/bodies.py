"""Who meets: the council and the committee."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from agendaparse.document import Block, Box
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.bodies import (
    NOT_A_PLACE,
    WELSH_HEADS,
    PackTitle,
    find_council_name,
    is_committee,
    is_council_kind,
    is_council_name,
)
from agendaparse.grammar.contacts import find_emails
from agendaparse.grammar.dates import MONTHS, find_dates
from agendaparse.grammar.minutes_words import BODY_NOUNS
from agendaparse.grammar.people_words import CHAIR
from agendaparse.grammar.text import fold
from agendaparse.roles.front.lines import Front
from agendaparse.roles.front.statements import statements_of

LOCAL_KINDS = regex.compile(
    r"\b(?:parish|town|township|community|village|cymuned|tref|neighbourhood)\b", regex.IGNORECASE
)
"""Kinds of council that meet as one body, the smallest tier."""

_MEETING_OF = regex.compile(
    r"\b(?:(?i:(?:minutes?|notes)\s+of\s+(?:an?\s+|the\s+)?meeting(?!\s+of\b))|(?i:meeting|minutes?|notes|sitting|assembly|attend|agenda|summons)\s+(?i:of|for|ex\p{L}+\s+(?:of|from))|(?i:decisions\s+(?:taken|made)\s+by))\s+(?:(?:the\s+)?(?i:proceedings)\s+(?i:of|at)\s+)?(?:(?i:(?:a|the)\s+meeting\s+of)\s+)?"
    r"(?i:(?:the|a|an)\s+)?(?P<body>[\p{Lu}\d][^.;:]{2,110}?)"
    r"(?=\s+(?i:will|is|to|shall|has|on|at|in|held|which|that|are|be|\p{L}{3,6}day|(?:public\s+)?meeting)\b|\s*[,.;:(]|\s+[-–—]\s|\s*$)"
)
_AT_MEETING = regex.compile(  # "Decisions made at Transport Committee meeting on 3 May"
    r"\b(?:at|by)\s+(?:the\s+)?(?P<body>\p{Lu}[^.;:]{3,90}?)\s+meeting\s+(?:on|held)\b"
)
_WELSH_MEETING = regex.compile(  # "cyfarfod o'r Pwyllgor Cynllunio a gynhaliwyd yn"
    r"\b(?i:[cg]yfarfod)\s+(?:o['’]r\s+|yr?\s+)?(?P<body>\p{Lu}[^.;:,]{2,90}?)"
    r"(?=\s+(?i:a\s+gyn\p{L}+|yn|ar|am|nos|ddydd)\b|\s*[,.;:(]|\s*$)"
)
# "To: The Chair and Members of the Planning Committee", "The Members of the Board are requested"
_ADDRESSED = regex.compile(
    r"(?i:to\s*:?\s.{0,40}?\b|the\s+)(?i:members\s+of\s+(?:the\s+)?)(?P<body>\p{Lu}[^.;:]{3,90}?)"
    r"(?=:|$|\s+are\s+(?:hereby\s+)?(?:requested|summoned|invited|asked)\b)"
)
_TITLE = regex.compile(
    r".{5,90}?\bmeeting\b(?=.{0,40}\bheld\b)", regex.IGNORECASE
)  # "Ashby Parish Council meeting held in"
_CORPORATION = regex.compile(
    r"(?:borough|burgh|city|county|district|town|township|parish)\s+of\s+\p{L}[\p{L}'’ -]{2,40}", regex.IGNORECASE
)
_PICTURE_WORDS = regex.compile(
    r"^\s*(?:title|description|alt(?:ernative)?\s+text|image|picture)\s*[:\-–]\s*"
    r"|\b(?:the\s+)?(?:official\s+)?(?:logo|crest|coat\s+of\s+arms|arms|emblem|badge|letterhead|header|banner)\b"
    r"|\b(?:image|picture|graphic|photo)\s+of\b|\bof\s+(?=the\b)|^\s*(?:the|a|an|of)\s+",
    regex.IGNORECASE,
)
_PARTS = regex.compile(r"\s+[-–—]\s+|\s*[,|]\s*(?=\p{Lu}\p{L}*day\b)|\s*[–—]\s*")
_SAYS_WHO = (
    r"(?:(?:minutes|agenda|notes)\s+(?:of|for)|meeting(?:\s+(?:title|name|of))?|committee|body"
    r"|name\s+of\s+(?:committee|meeting)|pwyllgor|cyfarfod)"
)
_DASH = regex.compile(r"\s+[-–—]\s+")
_LABEL = regex.compile(rf"{_SAYS_WHO}(?:\s*/\s*{_SAYS_WHO})?\s*(?:[:\-–]+\s*|$)", regex.IGNORECASE)
_DOCUMENT = regex.compile(  # "Planning Committee Meeting", "Cabinet - Public Agenda", "Council: Notice of Meeting"
    r"(?:(?:\s*[-–—:|,]\s*|\s+)(?:(?:(?:public|open|draft|ordinary|extraordinary|special|full)\s+)*"
    r"(?:agenda|minutes|meeting|summons|notice\s+of\s+meeting)|(?:public|open|draft)))+\s*$",
    regex.IGNORECASE,
)
_KIND = regex.compile(  # "Ordinary Council", "Monthly Meeting of Council"
    r"^(?:annual|ordinary|extra-?ordinary|special|emergency)\s+(?=.*\bcouncil$)|^\p{L}+\s+meeting\s+of\s+(?:the\s+)?",
    regex.IGNORECASE,
)
_OFFICE = regex.compile(
    rf"\b(?:clerk|secretary|solicitor|director|officer|{CHAIR}|leader|mayor|manager|head|member)s?\s+(?:to|of|for)\b"
    r"|\b(?:chief|deputy)\s+executive(?:$|\s*,)|\bexecutive\s+(?:director|officer|member)\b",
    regex.IGNORECASE,
)
_LISTED = regex.compile(  # "Planning, Protective Services and Licensing Committee"
    rf"\p{{Lu}}[^.;:]{{3,110}}?\b(?i:{'|'.join(BODY_NOUNS)})\b(?=\s+(?i:held|will|on|at|in|to|by)\b|\s*[,.(]|\s*$)"
)
_ONE_MEMBER = regex.compile(r"(?:cabinet|executive)\s+member\s+for\s+\p{Lu}.{3,80}", regex.IGNORECASE)
_WHOLE = regex.compile(r"\bcouncil$|^cyngor\b|\by cyngor\b")  # a local council itself, and no committee of it
_CALLED_IN_WELSH = regex.compile(
    r"\b(?:n?gh?yfarfod|cyfarfod|[cg]yn?h[ae]l\p{L}+|pwyllgor|dyddiad|rhaglen|cofnodion)\b", regex.IGNORECASE
)
_OWN_MINUTES = regex.compile(  # before the name of the council that confirms them
    r"\bminutes\s+of\s+(?:(?:the|last|previous|annual|ordinary|meeting|proceedings|of)\s+){1,6}$", regex.IGNORECASE
)
PROPERTIES = ("Author", "Company", "Title", "Subject", "Publisher", "Creator")


@dataclass(slots=True)
class Body:
    """A body's name and where it comes from.

    Attributes:
        name: As printed.
        source: "printed", "picture", "properties" or "text".
        lines: Lines it was read from.
        block: The running text that speaks of it.
        place: Page and box of the running head or the picture it was read from.
    """

    name: str
    source: str
    lines: list[Block] = field(default_factory=list)
    block: Block | None = None
    place: tuple[int, Box] | None = None


def council_of(front: Front, properties: Mapping[str, str], texts: Iterable[Block] | None = None) -> Body | None:
    """The council: printed, in a picture's alternative text, in the properties, else as the document calls itself.

    Args:
        front: The front matter.
        properties: Those of the file.
        texts: All of the pack that may name it; None for minutes, which speak of many councils: their text is believed
            only where the heading or an e-mail address bears it out.
    """
    return (
        _printed_council(front)
        or _pictured_council(front)
        or _council_of_properties(properties)
        or _council_of_text(front, texts)
    )


def _printed_council(front: Front) -> Body | None:
    for furniture in front.heads:
        text = furniture.text.strip(" .,:")
        if is_council_name(text):
            return Body(text, "printed", place=(furniture.page, furniture.box))
    named = list(_named_councils(front))
    english = [body for body in named if not fold(body.name).startswith("cyngor")]
    if named:  # of two languages that of the paper, where it is not in both
        return named[0] if any(_CALLED_IN_WELSH.search(line.text) for line in front.ahead) else [*english, *named][0]
    for said in statements_of(front):
        found = _council_in_title(said.text) if said.ahead and len(said.text) < 400 else None
        if found is not None:
            return Body(found, "printed", said.lines)
    corporation = next((line for line in front.ahead[:4] if _CORPORATION.fullmatch(line.text.strip(" .,:"))), None)
    return Body(corporation.text.strip(" .,:"), "printed", [corporation]) if corporation is not None else None


def _named_councils(front: Front) -> Iterator[Body]:
    """Lines that are the name of a council; bilingual sheets print it in both languages."""
    for number, line in enumerate(front.ahead):
        text = line.text.strip(" .,:")
        alone = _DASH.split(text, maxsplit=1)[0]  # "Ashby Council - Planning Committee"
        if is_council_kind(text):  # "ASHBY" / "PARISH COUNCIL", with an address beside them
            above = [*front.ahead[:number][-1:], *(one for one in front.ahead if front.below(one) is line)]
            first = next((one for one in above if is_council_name(f"{one.text} {text}")), None)
            if first is not None:
                yield Body(f"{first.text} {text}", "printed", [first, line])
        elif is_council_name(alone):
            yield Body(find_council_name(alone) or alone, "printed", [line])


def _in_two_languages(front: Front) -> list[Block]:
    """The lines of a council's name where it is printed in Welsh and in English; none where it is not."""
    named = list(_named_councils(front))
    welsh = {fold(body.name).startswith("cyngor") for body in named}
    return [line for body in named for line in body.lines] if len(welsh) == 2 else []


def _council_in_title(text: str) -> str | None:
    """The council named in a heading or in the sentence that calls the meeting."""
    bodies = [match["body"] for match in _MEETING_OF.finditer(text, overlapped=True)]
    named = next((name for body in bodies if (name := find_council_name(body)) is not None), None)
    if named is not None or bodies:
        return named
    title = _TITLE.match(text)
    return find_council_name(title.group() if title else text) if title or len(text.split()) <= 14 else None


def _pictured_council(front: Front) -> Body | None:
    for page, image in front.images:
        words = _PICTURE_WORDS.sub(" ", image.alt or "")
        name = find_council_name(" ".join(words.split()))
        if name is not None:
            return Body(name, "picture", place=(page, image.box))
    return None


def _council_of_properties(properties: Mapping[str, str]) -> Body | None:
    for key in PROPERTIES:
        value = properties.get(key, "")
        if is_council_name(value) and not value.casefold().startswith("your "):
            return Body(find_council_name(value) or value, "properties")
    return None


def _council_of_text(front: Front, texts: Iterable[Block] | None) -> Body | None:
    """The name the document uses most; between equals, the one its e-mail addresses fit."""
    names: Counter[str] = Counter()
    first: dict[str, tuple[str, Block]] = {}
    domains: set[str] = set()
    for block in front.texts if texts is None else texts:
        text = block.text
        if "@" in text:
            domains.update(found.value.partition("@")[2].casefold() for found in find_emails(text))
        if "ouncil" not in text and "OUNCIL" not in text:
            continue
        name = find_council_name(text)
        if name is not None:
            key = fold(name)
            names[key] += 100 if _OWN_MINUTES.search(text[: text.find(name)]) else 1
            first.setdefault(key, (name, block))
    if not names:
        return None
    title = {word for line in front.ahead for word in fold(line.text).split()}  # "ASHBY ANNUAL PARISH MEETING"
    sure = {key for key in names if _fits(key, domains) or key.split()[0] in title - NOT_A_PLACE - set(MONTHS)}
    best = max(names, key=lambda key: names[key] + (100 if key in sure else 0))
    if texts is None and best not in sure and names[best] < 100:
        return None
    name, block = first[best]
    return Body(name, "text", block=block)


def _fits(name: str, domains: set[str]) -> bool:
    word = next(iter(name.split()), "")
    return len(word) > 3 and any(word in domain for domain in domains)


def committee_of(front: Front, council: Body | None, title: PackTitle | None) -> Body | None:
    """The body that meets.

    Args:
        front: The front matter.
        council: The council.
        title: What the publishing system wrote into the document's title, or None.
    """
    hint = fold(title.committee) if title is not None else None
    own = _plain(council.name) if council is not None else None
    found = list(_candidates(front, council))
    if hint is not None:
        match = next((body for _, body in found if fold(body.name) == hint), None)
        if match is not None:
            return match
    body = max(found, key=lambda pair: pair[0], default=(0.0, None))[1]
    if body is not None:  # "Policy Committee" on a line of its own ends a longer name
        end = f" {fold(body.name)}"
        body = next((other for _, other in found if fold(other.name).endswith(end)), body)
        # "Ashby Council Policy Committee" over "Minutes of the Policy Committee"
        body = next((other for _, other in found if fold(body.name).endswith(f" council {fold(other.name)}")), body)
    if body is None:  # who decides alone, and meets for it
        alone = (line for line in front.ahead if _ONE_MEMBER.fullmatch(line.text.strip(" .,:")))
        body = next((Body(line.text.strip(" .,:"), "printed", [line]) for line in alone), None)
    if council is not None and LOCAL_KINDS.search(council.name) and (body is None or _WHOLE.search(fold(body.name))):
        return replace(council)
    if body is not None:
        return body
    if title is not None:
        return Body(title.committee, "properties")
    authority = own is not None and own.endswith(" authority")  # which names a committee where one meets
    return replace(council) if council is not None and authority else None


def _without_owner(name: str, council: Body | None) -> str:
    """A committee's name without its council's: "Health Panel of Ashby Council", "Ashby Council's Health Panel"."""
    if council is None:
        return name
    printed = regex.escape(council.name)
    rest = rf"\s+of\s+(?:the\s+)?{printed}$|^(?:the\s+)?{printed}(?:['’]s?|\s*[-–—:,])?\s+"
    bare = regex.sub(rest, "", name, flags=regex.IGNORECASE)
    return bare if is_committee(bare) else council.name if bare != name else name


def _plain(name: str) -> str:
    return fold(name.replace("&", "and"))


def _candidates(front: Front, council: Body | None) -> Iterator[tuple[float, Body]]:
    """The bodies that the front names, each with how likely it is the one that meets."""
    own = _plain(council.name) if council is not None else ""
    for weight, body, called in _named(front, council):
        name = _KIND.sub("", _without_owner(body.name, council))  # "Ordinary Council"
        if council is not None and _plain(name) == own:
            if called:  # it is the council itself that a sentence calls to a meeting
                yield 9.0, replace(council)
        elif is_committee(name):
            yield weight, replace(body, name=name)


def _named(front: Front, council: Body | None) -> Iterator[tuple[float, Body, bool]]:
    """Bodies in headings, behind labels and in sentences, and whether a sentence says that they meet."""
    own = fold(council.name) if council is not None else ""
    alone = [line for line in council.lines if fold(line.text.strip(" .,:")) in own] if council is not None else []
    taken = {id(line) for line in (*alone, *_in_two_languages(front))}
    lines = [line for line in front.ahead if id(line) not in taken]
    english = council is not None and not own.startswith("cyngor")
    largest = max((_size(line) for line in lines), default=0.0)
    for number, line in enumerate(lines):
        labelled = _labelled(front, line, english=english)
        if labelled is not None:
            yield 8.0, labelled, False
        for count in (1, 2, 3, 4):
            run = lines[number : number + count]
            if len(run) < count or not _one_heading(run):
                break
            text = " ".join(one.text for one in run).strip(" .,:-–")
            name = _body_in_heading(text, english=english)
            if name is None:
                continue
            weight = 3.0 + (1.5 if largest and _size(line) >= largest - 0.5 else 0.0) + 0.3 * count - 0.01 * number
            yield weight + (line.kind == "heading"), Body(name, "printed", list(run)), False
            break
    for place, said in enumerate(one for one in statements_of(front) if one.ahead and len(one.text) <= 900):
        if (addressed := _ADDRESSED.match(said.text)) is not None:
            yield 2.5, Body(addressed["body"], "printed", said.lines), False
        for match in (
            *_MEETING_OF.finditer(said.text, overlapped=True),
            *_AT_MEETING.finditer(said.text),
            *_WELSH_MEETING.finditer(said.text),
        ):
            listed = _LISTED.match(said.text, match.start("body")) if not is_committee(match["body"]) else None
            name = (listed.group() if listed is not None else match["body"]).strip(" ,.-–")
            yield 4.2 - 0.01 * place + 0.01 * len(name.split()), Body(name, "printed", said.lines), True


def _labelled(front: Front, line: Block, *, english: bool) -> Body | None:
    """The body behind a label ("Meeting: Planning Committee")."""
    label = _LABEL.match(line.text)
    values = front.values_of(line, label.end()) if label is not None else ()
    named = ((_body_in_heading(text.strip(" .,:-–"), english=english), value) for text, value in values)
    return next((Body(name, "printed", [value]) for name, value in named if name is not None), None)


def _one_heading(run: Sequence[Block]) -> bool:
    """Whether lines are set as one heading: alike, under each other, and not whole names before the last."""
    if len(run) == 1:
        return True
    first = run[0]
    for before, line in pairwise(run):
        a, b = before.top, line.top
        if a is None or b is None or before.first_page != line.first_page or _look(line) != _look(first):
            return False
        if not 0 < b.top - a.top < 1.9 * a.height or find_council_name(before.text) or is_council_name(line.text):
            return False
    return True


def _body_in_heading(text: str, *, english: bool = False) -> str | None:
    """The body a heading names, alone or before a dash or a date ("COUNTY COUNCIL - THURSDAY, 13 FEBRUARY 2025").

    Args:
        text: The heading; one in Welsh and English names the body twice.
        english: Whether the English name is wanted of the two.
    """
    if (bare := _DOCUMENT.sub("", text)) != text:
        text = _KIND.sub("", bare)
    if len(text) > 160 or _OFFICE.search(text):
        return None
    first, slash, second = text.partition(" / ")
    if slash and fold(first).startswith(WELSH_HEADS) != fold(second).startswith(WELSH_HEADS):
        names = [half.strip() for half in (first, second) if fold(half).startswith(WELSH_HEADS) != english]
        if names and is_committee(names[0]):
            return names[0]
    dates = find_dates(text)
    if dates:
        head = _DOCUMENT.sub("", text[: dates[0].start].strip(" -–—,:"))
        return head if is_committee(head) and not _OFFICE.search(head) else None
    body, _, owner = text.rpartition(", ")
    if is_council_name(owner) and not is_council_name(text):  # else the address of an office of the council
        text = body
    if is_committee(text):
        return text
    parts = [part.strip() for part in _PARTS.split(text) if part.strip()]
    if 1 < len(parts) <= 3:
        named = [part for part in parts if is_committee(part) and not is_council_name(part)]
        return named[0] if len(named) == 1 else None
    return None


def _size(line: Block) -> float:
    return line.style.size if line.style is not None else 0.0


def _look(line: Block) -> tuple[float, bool, str]:
    style = line.style
    return round(_size(line)), bool(style and style.bold), style.font if style else ""
