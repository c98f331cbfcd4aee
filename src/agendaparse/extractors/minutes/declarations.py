"""Declarations of interest under one item of minutes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.document import Block, Cell, Table
from agendaparse.extractors.minutes.flatten.paper import blocks_of_table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.declarations import (
    NAMED_INTEREST,
    DeclarationText,
    declares_nothing,
    find_declarations,
    introduces_declarers,
    only_people,
    read_listed_interest,
)
from agendaparse.grammar.debates.roll_calls import parse_side
from agendaparse.grammar.meetings.minutes_words import APOLOGIES_TITLE, DECLARATIONS_TITLE
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.parse import PersonText, is_person_name, parse_people, same_person
from agendaparse.grammar.names.titles import ANY_CLLR

_MEMBER_HEADER = regex.compile(
    rf"""(?ix) (?: name | (?:name\s+of\s+)? (?:the\s+)? (?:members?|{ANY_CLLR}) | declared\s+by
      | y\s+cynghorydd | aelod )
    (?: ['’]s\s+name | \(s\) | \s*/\s*officer | \s+name )? :?"""
)
_INTEREST_HEADER = regex.compile(r"interest|nature|reason|type|fuddiant|buddiant", regex.IGNORECASE)
_DASH = regex.compile(r"[-–—]\s*")
_ITEM_REFERENCE = regex.compile(r"(?:agenda\s+)?(?:item|minute)\b", regex.IGNORECASE)

SourcedDeclaration = tuple[DeclarationText, Sequence[Block | Cell]]
"""A declaration and what it was read from."""


@dataclass(slots=True)
class DeclaredInterest:
    """What one person, or a group such as "All Members", declared under one item."""

    person: PersonText | None
    who: str
    interests: list[str] = field(default_factory=list)
    sources: list[Block | Cell] = field(default_factory=list)

    def add(self, interest: str | None, sources: Sequence[Block | Cell]) -> None:
        """Record another declaration by the same person or group."""
        if interest and interest not in self.interests:
            self.interests.append(interest)
        self.sources.extend([source for source in sources if source not in self.sources])


def label_declarations(title: str | None, body: Sequence[Block], names: Sequence[PersonText]) -> list[DeclaredInterest]:
    """Find the declarations in an item, one for each person.

    Args:
        title: Its heading. In an item on declarations any sentence may be one; elsewhere only formal ones count.
        body: Its blocks.
        names: The people known to attend.
    """
    declared: list[DeclaredInterest] = []
    if title is not None and DECLARATIONS_TITLE.search(title) is not None:
        found = _in_declarations_item(body, names, names_suffice=APOLOGIES_TITLE.search(title) is None)
    else:
        found = (one for block in body if block.table is None for one in _in_block(block, names, strict=True))
    by_surname: dict[str, list[DeclaredInterest]] = {}
    for declaration, sources in found:
        namesakes = by_surname.setdefault(surname(declaration.person.name) if declaration.person else "", [])
        own = next((one for one in namesakes if _is_same_declarer(one, declaration)), None)
        if own is None:
            own = DeclaredInterest(declaration.person, declaration.who)
            namesakes.append(own)
            declared.append(own)
        own.add(declaration.interest, sources)
    return declared


def _in_declarations_item(
    body: Sequence[Block], names: Sequence[PersonText], *, names_suffice: bool
) -> Iterator[SourcedDeclaration]:
    """Read sentences, tables, and names that are listed alone or below a sentence that gives their interest."""
    shared: str | None = None  # the interest of the people listed below
    for at, block in enumerate(_with_members_joined(body)):
        if block.table is not None:
            yield from _in_table(block.table, names)
            continue
        if parse_side(block.text) is not None:  # the voters on a motion
            continue
        listed = only_people(block.text.removesuffix(" and").rstrip(";,")) if shared or at == 0 else []
        if shared is None:
            listed = [one for one in listed if names_suffice and not (one.role or one.position or one.notes)]
        yield from ((DeclarationText(one, one.raw, shared), block.sources) for one in listed)
        if not listed:
            shared = introduces_declarers(block.text) or shared
            found = list(_in_block(block, names, strict=False))
            entries = read_listed_interest(block.text) if names_suffice and not found else []
            yield from found or [(one, block.sources) for one in entries]


def _in_block(block: Block, names: Sequence[PersonText], *, strict: bool) -> Iterator[SourcedDeclaration]:
    for declaration in find_declarations(block.text, strict=strict, names=names):
        yield declaration, block.sources


def _with_members_joined(body: Sequence[Block]) -> Iterator[Block]:
    """The blocks, with a member's name put before an interest that is in the next line or column."""
    above: Block | None = None
    for block in body:
        if block.number is not None and block.number.raw[:1].isalpha():  # "Item 6 - Councillor Ash"
            block = replace(block, text=f"{block.label} - {block.text}")
        text = block.text
        is_interest = block.bullet or _DASH.match(text) or _ITEM_REFERENCE.match(text) or NAMED_INTEREST.search(text)
        name = above.text.rstrip(": ") if above is not None else ""
        if above is not None and is_interest and is_person_name(name) and not only_people(text):
            joined = f"{name} - {_DASH.sub('', text, count=1) if _DASH.match(text) else text}"
            yield replace(block, text=joined, sources=above.sources + block.sources)
        else:
            yield block
        above = block


def _in_table(table: Table, names: Sequence[PersonText]) -> Iterator[SourcedDeclaration]:
    """Read one declaration from each row if a header names the members' column, and otherwise the table's text."""
    headers = {cell.column: cell.text.strip() for cell in table.rows[0]} if table.rows else {}
    member = next((column for column, text in headers.items() if _MEMBER_HEADER.fullmatch(text)), None)
    if member is None:
        for part in _with_members_joined(blocks_of_table(table)):
            yield from ((found, part.sources) for found in find_declarations(part.text, names=names))
        return
    others = [column for column in headers if column != member]
    columns = [column for column in others if _INTEREST_HEADER.search(headers[column])] or others
    for row in table.rows[1:]:
        yield from _in_row(row, member, columns)


def _in_row(row: Sequence[Cell], member_column: int, interest_columns: Sequence[int]) -> Iterator[SourcedDeclaration]:
    who = next((cell.text for cell in row if cell.column == member_column), "")
    interests = [cell.text for cell in row if cell.text and cell.column in interest_columns]
    if declares_nothing(who) or (interests and all(map(declares_nothing, interests))):
        return
    for person in _members_in_cell(who):
        yield DeclarationText(person, person.raw, " – ".join(interests) or None), list(row)


def _members_in_cell(text: str) -> list[PersonText]:
    """The people in a column of members, where a surname alone is a name."""
    if people := parse_people(text):
        return people
    return [replace(person, office=None) for person in parse_people(f"Councillors: {text}")]


def _is_same_declarer(known: DeclaredInterest, found: DeclarationText) -> bool:
    if known.person is None or found.person is None:
        return known.person is found.person and known.who == found.who
    return same_person(found.person, known.person) is not None
