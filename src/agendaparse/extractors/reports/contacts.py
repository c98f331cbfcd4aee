"""People of a report: contact officers and portfolio holders."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.contacts import Said, gather, united
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.addressed import NONE
from agendaparse.grammar.contacts import find_emails, find_telephones
from agendaparse.grammar.label_words import BACK_FIELDS
from agendaparse.grammar.labels import label_field, read_label
from agendaparse.grammar.named_posts import is_name, named
from agendaparse.grammar.people import find_people, parse_people
from agendaparse.grammar.text import fold
from agendaparse.models.common import Contact, Person
from agendaparse.roles.report.anatomy import Anatomy, Entry, Section
from agendaparse.roles.report.pieces import is_entire, rows_of

_HOLDER = regex.compile(
    r"(?:Councillor|Cllr)\b[^,;:]{3,50}[,(–-]\s*(?:the\s+)?(?:Cabinet|Executive|Lead|Portfolio)\s+(?:Portfolio\s+)?(?:Member|Holder)\b"
)
_KINDS = {
    "contact": "name",
    "report_author": "name",
    "author": "name",
    "job_title": "role",
    "telephone": "telephone",
    "email": "email",
}
_LAST = 4  # paragraphs at the end of a report among which a sentence says whom to ask
_MEMBER = regex.compile(r"(?:Councillor|Cllr)\b")
_PARTS = regex.compile(r"\s*(?:;|\n|\s/\s)\s*")


def contacts_of(anatomy: Anatomy, ctx: Context) -> tuple[Contact, ...]:
    """The officers to ask, from the title block and from the end of the report; one named twice is one."""
    found = gather(_labelled(anatomy.labels), kept=True)
    for section in anatomy.sections:
        if section.kind == "contacts":
            found.extend(one for column in _columns_of(section) for one in gather(column, kept=True))
    if not any(one.reachable for one in found):
        pieces = [piece for section in anatomy.sections for piece in section.pieces]
        told = gather(Said(piece.text, piece.sources) for piece in pieces[-_LAST:])
        found.extend(one for one in told if one.name and one.reachable)  # "This report was written by Jo Reed, who ..."
    return tuple(one.made(ctx) for one in united(found) if one.reachable or not _MEMBER.match(one.name or ""))


def portfolio_holders_of(anatomy: Anatomy, ctx: Context) -> tuple[Person, ...]:
    """The members whose portfolio the report falls into: by their label, or by the post behind a name."""
    told = [(entry.value, entry.pieces) for entry in anatomy.labels if entry.kind == "portfolio_holder"]
    told += [(piece.text, [piece]) for piece in anatomy.loose if _HOLDER.match(piece.text)]
    people: list[Person] = []
    for text, pieces in told:
        for found in parse_people(text, listed=named(text)[0] is not None) or find_people(text):
            person = Person(
                name=found.name, office=found.office, post_nominals=found.post_nominals, raw=found.raw,
                where=ctx.where(sources_of(pieces), text=found.raw),
            )  # fmt: skip
            if not any(fold(person.name) == fold(other.name) for other in people):
                people.append(person)
    return tuple(people)


def _labelled(labels: Sequence[Entry]) -> Iterator[Said]:
    """What the title block says of those to ask: an author is one where it names them or tells how to reach them."""
    asked = False
    for entry in labels:
        value = entry.value
        kind = _KINDS.get(entry.kind)
        if kind == "name":
            reached = bool(find_emails(value) or find_telephones(value))
            writes = entry.kind == "report_author" and named(_PARTS.split(value)[0])[0] is not None
            asked = (entry.kind == "contact" or reached or writes) and fold(value).strip(" .") not in NONE | {"all"}
        if kind is not None and asked:
            for piece, text in zip(entry.pieces, entry.texts, strict=True):
                for line in [line.text for line in piece.lines] if text == piece.whole and piece.lines else [text]:
                    both = line.split(" and ")
                    for part in both if all(map(is_name, both)) else _PARTS.split(line):
                        yield Said(part, sources_of([piece]), kind)
                        kind = None


def _columns_of(section: Section) -> Iterator[Iterator[Said]]:
    """The lines under a heading: one below the other in each column, or in rows that tell of one each."""
    rows = [own for row in rows_of(section.pieces) if (own := _without_label(row))]
    pieces = [piece for row in rows for piece in row]
    columns = [
        [piece for piece in pieces if piece.seat.place == place] for place in sorted({p.seat.place for p in pieces})
    ]
    for column in [pieces] if all(map(_of_one, rows)) else columns:
        yield (Said(line, piece.sources) for piece in column for line in _lines_of(piece))


def _lines_of(piece: Block) -> list[str]:
    lines = [line.text for line in piece.lines] if is_entire(piece) and piece.lines else piece.whole.split("\n")
    return [lines[0].removeprefix(piece.label or "").strip(), *lines[1:]]


def _without_label(row: Sequence[Block]) -> Sequence[Block]:
    """The values of a row of contact details; nothing where its label tells of others, such as those consulted."""
    told = (*BACK_FIELDS, "author", "title")
    if len(row) < 2:
        read = read_label(row[0].text)
        return () if read is not None and read.marked and read.value and read.field not in told else row
    if not (row[0].text.endswith(":") or label_field(row[0].text)):
        return row
    return row[1:] if label_field(row[0].text) in told else ()


def _of_one(row: Sequence[Block]) -> bool:
    """Whether a row tells of one person: name, post, number and address in their columns."""
    emails, numbers = (
        [found for piece in row for found in find(piece.text)] for find in (find_emails, find_telephones)
    )
    return len(emails) < 2 and len(numbers) < 2 and sum(is_name(piece.text) for piece in row) < 2
