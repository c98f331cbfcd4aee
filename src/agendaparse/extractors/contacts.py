"""Contacts: forms, cells, lines and sentences that say whom to ask and how."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import takewhile

from agendaparse.document import Block
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.names.parse import parse_people
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.names.posts import GROUP, PLACE, is_name, named
from agendaparse.grammar.names.unlabelled import name_in_place
from agendaparse.grammar.reports.contact_labels import LABEL, LABEL_ALONE, is_contact_line, is_team, kind_of_label
from agendaparse.grammar.reports.contacts import find_emails, find_telephones, whole_addresses
from agendaparse.models.common import Contact

NEAR = 8  # lines within which fields belong to one contact
NAMED = 5  # words behind "name" at the end of a line that say whom
SHORT = 9  # words of a line of a form; longer ones are sentences
EDGE = " .:-–,;|•"
_ASKED = regex.compile(
    r"\b(?:person\s+to\s+contact\b[^.:]{0,80}?\bis|contact|advise|notify|inform|ask\s+for|speak\s+(?:to|with)|(?:written|prepared|produced|compiled)\s+by|(?:obtained|had)\s+from|(?:enquir\p{L}+|quer\p{L}+|questions?|requests?)\b[^.:]{0,60}?\bto)\s*:?(?:\s+|$)"
    r"(?:the\s+)?(?=(?-i:\p{Lu})|$)",
    regex.IGNORECASE,
)
_PARTS = regex.compile(  # what parts who is named from how to reach them
    r"\s*[;|]\s*|(?:^|\s+)(?:on|at|by|via|or)(?:\s+(?:the\s+)?|$)|(?<=\p{L}{2})\.\s", regex.IGNORECASE
)
_PIECES = regex.compile(r"\s*[,:()]\s*|\s+[-–—/]\s+|/\s+")
_OF = regex.compile(r"\s+of\s+(?:the\s+)?")
_FIGURES = regex.compile(r"[\d ()+\-]{4,20}")
_MARKS = regex.compile(
    r"\b(?:tel|telephone|e-?mail|phone|mobile|mob|ext|extn|extension|direct(?:\s+(?:line|dial))?|ddi)\b[\s.:]*(?=;|$)",
    regex.IGNORECASE,
)
_FAX = regex.compile(r"\b(?:fax|facsimile)(?:\s+no)?\.?\s*:?\s*[\d ()+\-]{6,20}", regex.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Said:
    """One printed line, or a column's share of one.

    Attributes:
        text: Its words.
        blocks: The blocks it stands in.
        label: The label it is known to stand behind.
    """

    text: str
    blocks: Sequence[Block]
    label: str | None = None


@dataclass(slots=True)
class Found:
    """A contact under construction, with the blocks it was read from."""

    name: str | None = None
    role: str | None = None
    telephone: str | None = None
    email: str | None = None
    blocks: list[Block] = field(default_factory=list)

    def made(self, ctx: Context) -> Contact:
        """The contact with its evidence."""
        return Contact(
            name=self.name, role=self.role, telephone=self.telephone, email=self.email, where=ctx.where(self.blocks)
        )

    def add(self, blocks: Iterable[Block]) -> None:
        """Note blocks as evidence."""
        self.blocks.extend(block for block in blocks if not any(one is block for one in self.blocks))

    @property
    def reachable(self) -> bool:
        """Whether a number or an address is known."""
        return self.telephone is not None or self.email is not None


def read_contacts(blocks: Sequence[Block], ctx: Context) -> list[Contact]:
    """Read the contacts in a cell or column kept for them: a bare name is one there.

    Args:
        blocks: The blocks of the cell in printed order.
        ctx: Cites.
    """
    return [
        found.made(ctx)
        for found in gather((Said(text, [block]) for block in blocks for text in _texts(block)), kept=True)
    ]


def _texts(block: Block) -> Iterator[str]:
    if not block.lines:
        yield from (line.strip() for line in block.full_text.split("\n") if line.strip())
    for line in block.lines:
        yield from (segment.text for segment in line.segments if segment.text)


def tells_whom_to_ask(text: str) -> bool:
    """Whether a text with a number or an address names somebody, or says nothing else."""
    found = gather([Said(text, ())], kept=True)
    return any(one.reachable for one in found) and (is_contact_line(text) or any(one.name for one in found))


def gather(lines: Iterable[Said], *, kept: bool = False) -> list[Found]:
    """Gather contacts from lines.

    Args:
        lines: Printed lines in order.
        kept: Whether the place is kept for contacts, so that a name needs no label.

    Returns:
        The contacts in printed order; fields that follow each other belong together until one repeats.
    """
    reader = _Reader(kept)
    for line in _forms(lines, kept):
        reader.read(line)
    return united(one for one in reader.found if one.reachable or (one.name and (kept or one.role)))


def _forms(lines: Iterable[Said], kept: bool) -> Iterator[Said]:
    """Lines as a form would have them: "For details please contact Ann Ash on 01632 960114" is "Ann Ash on ..."."""
    cut: Said | None = None  # a sentence that says whom to ask in the next line
    for printed, line in whole_addresses((line.text, line) for line in lines):
        text, blocks, label = _FAX.sub(" ; ", printed.strip()), line.blocks, line.label
        if cut is not None:
            text, blocks, label, cut = f"{cut.text} {text}".strip(), [*cut.blocks, *blocks], "name", None
        reached = sorted((*find_telephones(text), *find_emails(text)), key=lambda one: one.start)
        before = text[: reached[0].start] if reached else text
        asked = max((one.end() for one in _ASKED.finditer(before)), default=None)
        sentence = not kept and len(text.split()) > SHORT and not LABEL.match(text)
        if label is not None or not (sentence or asked):
            yield Said(text, blocks, label)
        elif asked == len(text) and LABEL_ALONE.fullmatch(text) is None:  # "Enquiries about the reports to:"
            cut = Said("", blocks)
        elif not sentence:
            whom = (
                text[asked:] if (reached or text.endswith(":") or _ASKED.match(text)) and not LABEL.search(text) else ""
            )
            yield Said(whom or text, blocks, "name" if whom else None)
        elif reached and (asked is not None or len(before.split()) <= SHORT):
            yield Said(text[asked or 0 : reached[-1].end], blocks, "name")
        elif asked is not None and len(text[asked:].split()) <= NAMED:
            cut = Said(text[asked:], blocks)


class _Reader:
    """Puts labelled and plain fields together."""

    def __init__(self, kept: bool) -> None:
        self.kept = kept
        self.found: list[Found] = []
        self.label: str | None = None  # what the last one announced, until it is met
        self.post: str | None = None  # the post printed before a name, as a label or above it
        self.runs_on = ""  # what joins a post to the next line, which may carry it on
        self.near = NEAR + 1  # lines since the last field

    def read(self, line: Said) -> None:
        """Take in a line."""
        self.near += 1
        self.runs_on = self.runs_on if self.near <= 1 else ""
        if line.label is not None:
            self.label, self.post = line.label, None
            if line.label == "signed":
                self.label, self.near = "name", NEAR + 1
            self._take(line.text, line)
        elif self.kept and GROUP.fullmatch(line.text):  # "Lead Directors" over those who follow
            self.near = NEAR + 1
        elif not self._stands_alone(line.text):
            start = 0
            for match in LABEL.finditer(line.text):
                self._take(line.text[start : match.start()], line)
                self._announce(match["label"])
                start = match.end()
            self._take(line.text[start:], line)

    def _stands_alone(self, text: str) -> bool:
        """Take in a line that is nothing but a label, over or beside what it announces."""
        alone = LABEL_ALONE.fullmatch(text)
        label = alone["label"] if alone is not None else text.rstrip(":")
        marked = text.rstrip("-–—").endswith((":", ";"))
        kind = kind_of_label(label)
        post = kind == "role" and not is_team(label)
        last = self.found[-1] if self.found else None
        if post and not marked and last is not None and last.name and last.role is None and self.near <= 1:
            return False  # the post of who stands above
        if alone is None and not (post and marked):  # "Scrutiny Adviser:"
            return False
        if not (self.kept or marked or post or kind in ("telephone", "email") or text.lower().startswith("contact")):
            return False
        self._announce(label)
        return True

    def _announce(self, label: str) -> None:
        self.label = kind_of_label(label)
        self.post = label.split(" / ")[0].strip() if self.label == "role" and not is_team(label) else None

    def _take(self, text: str, line: Said) -> None:
        """Take in a stretch without label: numbers and addresses by their form, whom by the label or the place."""
        words = text.strip(EDGE)
        label, self.label = self.label, None if words else self.label
        if not words or label == "other":
            return
        if label == "telephone" and _FIGURES.fullmatch(words):
            self._put("telephone", words, line)
            return
        told = self.kept or label in ("name", "role")
        believed = told or bool(find_telephones(line.text) or find_emails(line.text))
        reached = sorted((*find_telephones(words), *find_emails(words)), key=lambda one: one.start)
        waiting = list(takewhile(lambda one: one.name and not one.reachable, reversed(self.found)))[::-1]
        if self.kept and 1 < len(reached) == len(waiting):  # "Jo Elm and Yusuf Ash" over "Tel: 01632 960111 / 960222"
            for owner, one in zip(waiting, reached, strict=True):
                setattr(owner, "email" if "@" in one.value else "telephone", one.value)
                owner.add(line.blocks)
            return
        start = 0
        for one in reached:
            self._take_words(words[start : one.start], line, believed=believed)
            self._put("email" if "@" in one.value else "telephone", one.value, line)
            start = one.end
        self._take_words(words[start:], line, believed=believed)

    def _take_words(self, text: str, line: Said, *, believed: bool) -> None:
        """Take in what stands before, between or behind numbers and addresses."""
        words = _MARKS.sub("", text).lstrip(EDGE + ")]").rstrip(EDGE + "([")
        if (words or self.post) and (believed or self.near <= 1):
            self._take_person(words, line, believed=believed)

    def _take_person(self, words: str, line: Said, *, believed: bool) -> None:
        """Take in who is named, by name and post or as a team, or the post of the one before."""
        last = self.found[-1] if self.found else None
        name, post = who(words, whole=self.kept)
        address = is_place(words) and not is_job_title(words) and not parse_people(words)
        if self.kept and address and last is not None and last.name and not last.reachable:
            return
        if self.kept and last is not None and named(words)[0] is None:
            if self.runs_on and line.label is None and not PLACE.search(words):
                name, post = None, f"{last.role}{self.runs_on}{words}"
                last.role = None
            elif last.role is None and is_job_title(words):
                name, post = None, words
        if name is not None and believed:
            self._put("name", name, line)
            last = self.found[-1]
        self.post = post = post or self.post
        if post is not None and last is not None and last.name and not last.role and self.near <= NEAR:
            last.role, self.post, self.near = post, None, 0
            last.add(line.blocks)
            self.runs_on = ", " if line.text.rstrip().endswith(",") else " "

    def _put(self, kind: str, value: str, line: Said) -> None:
        """Give a value to the contact it belongs to."""
        last = self.found[-1] if self.found else None
        nobodys = last is not None and last.name is None and kind == "name" and self.near > 2  # a letterhead's number
        if last is None or getattr(last, kind) not in (None, value) or self.near > NEAR or nobodys:
            if kind == "telephone" and last is not None and last.telephone and last.name and self.near <= 2:
                return  # a second number of the same contact
            last = Found()
            self.found.append(last)
        setattr(last, kind, value)
        last.add(line.blocks)
        self.near, self.runs_on = 0, ""


def who(text: str, *, whole: bool = False) -> tuple[str | None, str | None]:
    """The name, or the team, and the post in some words: "the Committee Officer, Sarah Ash; Governance Services".

    Args:
        text: The words.
        whole: Whether all behind a name is the post ("Ann Ash, Director of Parks, Streets and Trees").
    """
    name = post = team = None
    for part in _PARTS.split(text):
        first, behind = named(part.strip(EDGE)) if whole and name is None else (None, None)
        if first is not None:
            name, post = first, behind or post
            continue
        pieces = (p for piece in _PIECES.split(part) for p in ([piece] if is_job_title(piece) else _OF.split(piece)))
        for piece in pieces:
            words = piece.strip(" .,:;()")
            if len(words) < 3:
                continue
            if name is None and (found := _name_of(words)) is not None:
                name = found
            elif post is None and is_job_title(words) and not is_team(words):
                post = words
            elif team is None and is_team(words):
                team = words
            elif name is None and post is None and team is None:
                return None, None
    return name or team, post


def _name_of(text: str) -> str | None:
    """The name a text holds and nothing else; office and letters left out."""
    people = parse_people(text)
    if len(people) == 1 and people[0].position is None and len(people[0].raw) >= len(text) - 1:
        return people[0].name
    person = name_in_place(text) if is_name(text) else None
    return person.name if person is not None else text if is_name(text) else None


def united(found: Iterable[Found]) -> list[Found]:
    """One entry for each contact: what is said twice of one name or address is put together."""
    kept: list[Found] = []
    for one in found:
        same = next((k for k in kept if _same(k, one)), None)
        if same is None:
            kept.append(one)
            continue
        if same.name and one.name and same.name.isupper():  # capitals are only how it is set
            same.name, same.role = one.name, one.role or same.role
        for kind in ("name", "role", "telephone", "email"):
            if getattr(same, kind) is None:
                setattr(same, kind, getattr(one, kind))
        same.add(one.blocks)
    return kept


def _same(a: Found, b: Found) -> bool:
    if a.name and b.name:
        return a.name.casefold() == b.name.casefold()
    return a.email is not None and a.email == b.email
