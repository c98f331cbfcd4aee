"""Declarations of interest under one item of minutes."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from agendaparse.document import Block, Cell, Table
from agendaparse.extractors.minutes.flatten.paper import blocks_of_table
from agendaparse.extractors.minutes.loose_cells import loose_rows, member_position
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.declarations import (
    Force,
    Statement,
    declares_nothing,
    find_statements,
    has_formal_declaration,
)
from agendaparse.grammar.attendance.declarers import Subject
from agendaparse.grammar.attendance.interests import (
    INTEREST_HEADER,
    MEMBER_HEADER,
    InterestDetails,
    find_classes,
    names_business,
    read_row,
)
from agendaparse.grammar.debates.roll_calls import parse_side
from agendaparse.grammar.meetings.minutes_words import APOLOGIES_TITLE, DECLARATIONS_TITLE
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.entries import read_as_members
from agendaparse.grammar.names.parse import PersonText, parse_people, same_person, starts_with_person
from agendaparse.grammar.sentences import is_finished

MAX_SUBHEADING_CHARS = 60

_BUSINESS_HEADING = regex.compile(
    r"""
    \W*+
    (?: (?: agenda | items? | min(?:ute)?s? | eitem  # "Item 6 - The Pier"
          | (?:planning\s)? application ) \b         # "Planning application for Mill Lane"
      | \S* \d                                       # "31/0042/FUL Mill Lane"
    )
    """,
    regex.IX,
)
_AN_INTEREST = regex.compile(r"(?i)(?:an?|another)\s(?:[\w-]+\s){0,4}interest\b")
_SAME_BUSINESS = regex.compile(r"(?i)\b(?:same|this|that)\s(?:agenda\s)?(?:item|minute|application)\b")
_SEVERAL_ITEMS = regex.compile(  # "for both", "during each of these items"
    r"""(?ix) \b (?<!\binterests?\s) (?:for|during|of|on|in|while|whilst|when) \s
    (?: (?P<both>both|the\stwo) | (?P<all>all) | each )
    (?: \W*$ | (?:\s\w+){0,3} \s (?: (?:item|matter|application|occasion|case)s | (?<=each\s)item ) \b )"""
)

Sources = Sequence[Block | Cell]


@dataclass(slots=True, eq=False)
class DeclaredInterest:
    """One interest of a person, or of a group such as "All Members"."""

    person: PersonText | None
    who: str
    interests: list[str]
    details: InterestDetails
    sources: list[Block | Cell]
    lead_in: str | None  # describes the interest of somebody who is only listed

    def add(self, interest: str | None, details: InterestDetails, sources: Sources) -> None:
        """Record more that is printed about the same interest. A member who stayed at first may leave later."""
        if interest and interest not in self.interests:
            self.interests.append(interest)
        self.details = self.details.completed_by(details)
        if details.withdrew:
            self.details = self.details._replace(withdrew=True)
        self.sources.extend([source for source in sources if source not in self.sources])

    def is_continued_by(self, interest: str | None, details: InterestDetails) -> bool:
        """Whether more words of the same declarer are about this interest, and name no other class or business."""
        if not self.interests and not self.details.items:
            return True
        if details.kind and self.details.kind not in (None, details.kind):
            return False
        if details.items:
            return details.items == self.details.items
        moves_otherwise = details.withdrew not in (None, self.details.withdrew)
        is_another = names_business(interest or "") or (moves_otherwise and _AN_INTEREST.match(interest or ""))
        return interest in self.interests or not is_another


def label_declarations(title: str | None, body: Sequence[Block], names: Sequence[PersonText]) -> list[DeclaredInterest]:
    """Find the declarations in an item.

    Args:
        title: Its heading. In an item about interests any sentence may be one; elsewhere only formal ones count.
        body: Its blocks.
        names: The people known to attend.
    """
    reader = _Reader(title or "", names)
    is_titled = DECLARATIONS_TITLE.search(title or "") is not None
    is_headed = False  # by a subheading, as in an item on procedural business
    end_of_rows = 0
    for index, block in enumerate(body):
        if index < end_of_rows:
            continue
        if (is_titled or is_headed) and (rows := loose_rows(body, index)):
            reader.read_loose_rows(rows)
            end_of_rows = index + sum(map(len, rows))
            continue
        if len(block.text) <= MAX_SUBHEADING_CHARS and not is_finished(block.text):
            heads_interests = DECLARATIONS_TITLE.match(block.text) is not None
            if heads_interests != is_headed and not starts_with_person(block.text):
                is_headed = heads_interests
        if is_titled or is_headed:
            reader.read_listed(block)
        else:
            reader.read_formal(block)
    return reader.declared


class _Reader:
    """Reads the blocks of one item in order, and keeps what a heading or a lead-in says of the entries below it."""

    def __init__(self, title: str, names: Sequence[PersonText]) -> None:
        self.declared: list[DeclaredInterest] = []
        self._names = names
        self._by_surname: dict[str, list[DeclaredInterest]] = {}
        self._latest: list[DeclaredInterest] = []  # whom "he" or "they" means
        self._lead_in: Statement | None = None  # "The following Members declared a personal interest:"
        self._heading: Statement | None = None  # "Item 5 - Allotments"
        self._owner: tuple[Statement, Sources] | None = None  # "Cllr Ash:", whose interests are listed below
        self._expects_entries = APOLOGIES_TITLE.search(title) is None  # until "None" or the heading of other business
        self._title = title

    @cached_property
    def _titled(self) -> InterestDetails:
        """The class that the title gives. "Pecuniary interests" gives none, because it heads those of every class."""
        return InterestDetails("personal" if find_classes(self._title) == ["personal"] else None)

    def read_formal(self, block: Block) -> None:
        """Read a block of ordinary business, in which only "declared an interest" and its sequel count."""
        may_leave = any(declaration.details.withdrew is False for declaration in self.declared)  # after speaking
        if block.table is not None or not (self._latest or may_leave or has_formal_declaration(block.text)):
            return
        count = len(self.declared)
        for statement in find_statements(block.text, self._names):
            subject = statement.subject
            if subject is not None and subject.people and statement.is_formal:
                self._declare(statement, block.sources)
            elif subject is not None:
                self._follow_up(subject, InterestDetails(withdrew=statement.details.withdrew), block.sources)
            else:
                self._latest = []
            self._share_withdrawal(statement, block.sources)
        if len(self.declared) == count:
            self._latest = []

    def read_listed(self, block: Block) -> None:
        """Read a block of an item about interests."""
        if block.table is not None:
            self._read_table(block.table)
        elif parse_side(block.text) is None:  # not the voters on a motion
            is_item_label = (
                block.number is not None and names_business(block.label or "") and block.number.raw[:1].isalpha()
            )
            text = f"{block.label} - {block.text}" if is_item_label else block.text
            for at, statement in enumerate(find_statements(text, self._names)):
                subject = statement.subject
                if subject is None or (subject.kind != "pronoun" and not subject.people and statement.is_lead_in):
                    self._read_without_declarer(statement, block.sources, starts_block=at == 0)
                else:
                    self._read_statement(statement, subject, block.sources)
                    self._share_withdrawal(statement, block.sources)

    def _share_withdrawal(self, statement: Statement, sources: Sources) -> None:
        """Apply "left the room for both items" to the earlier declarations of the same member too."""
        withdrew = statement.details.withdrew
        if withdrew is None or (several := _SEVERAL_ITEMS.search(statement.text)) is None:
            return
        for latest in self._latest:
            if len(latest.details.items) > 1 and not several["all"]:
                continue  # the words mean its own items
            own = self._declared_by(latest.person, latest.who)
            for declared in own[-2:] if several["both"] else own:
                declared.add(None, declared.details.completed_by(InterestDetails(withdrew=withdrew)), sources)

    def _read_without_declarer(self, statement: Statement, sources: Sources, *, starts_block: bool) -> None:
        """Read words without a declarer: "None", a lead-in, an entry below a name, or a heading."""
        text = statement.text
        is_business = _BUSINESS_HEADING.match(text) is not None and names_business(text)
        if statement.force in (Force.NIL, Force.PROCEDURE) and not is_business:
            self._owner = None
            if statement.denies_all or APOLOGIES_TITLE.match(text):
                self._expects_entries = False
        elif self._introduces_interests(statement, is_business=is_business):
            self._start_list(statement)
        elif self._owner is not None and self._is_entry_of_owner(statement, is_business=is_business):
            owner, named_in = self._owner
            details = statement.details.completed_by(owner.details)
            self._declare(replace(owner, interest=statement.interest, details=details), [*named_in, *sources])
        elif is_business and starts_block:
            self._start_business(statement)
        else:
            self._read_other_words(statement, sources, starts_block=starts_block)

    def _introduces_interests(self, statement: Statement, *, is_business: bool) -> bool:
        """Whether declarers are to follow: "The following interests were declared in item 5"."""
        if not statement.mentions_interests:
            return False
        return statement.is_lead_in or (bool(statement.details.items) and not is_business and not self.declared)

    def _is_entry_of_owner(self, statement: Statement, *, is_business: bool) -> bool:
        """Whether words below "Cllr Ash:" are an interest. If items head the names, an item is the next heading."""
        if is_business:
            return self._heading is None
        return statement.mentions_interests or not (statement.is_lead_in or is_finished(statement.text))

    def _start_list(self, lead_in: Statement) -> None:
        self._lead_in = lead_in
        self._owner = None
        self._expects_entries = True
        if lead_in.details.items:
            self._heading = None

    def _start_business(self, heading: Statement) -> None:
        self._heading = heading
        self._owner = None
        self._latest = []
        if not is_finished(heading.text):
            self._expects_entries = True

    def _read_other_words(self, statement: Statement, sources: Sources, *, starts_block: bool) -> None:
        """Read a heading that names no item, the lead-in of another list, or more about the latest declarations."""
        is_heading = starts_block and not is_finished(statement.text)
        if is_heading and statement.mentions_interests:  # "Personal interests"
            self._lead_in = statement
            self._expects_entries = True
        elif statement.is_lead_in and self._lead_in is None:
            self._owner = None
            self._expects_entries = False
        elif not starts_block:
            for declared in self._latest:
                declared.add(None, statement.details._replace(items=()), sources)
        elif is_heading and self._latest:
            self._heading = None

    def _read_statement(self, statement: Statement, subject: Subject, sources: Sources) -> None:
        self._owner = None
        if not self._is_declaration(statement, subject):
            if statement.force is not Force.PROCEDURE or subject.kind in ("member", "pronoun"):
                self._follow_up(subject, statement.details, sources)
            else:
                self._latest = []
        elif subject.kind in ("pronoun", "pronouns"):
            declarers = dict.fromkeys((declaration.person, declaration.who) for declaration in self._latest)
            self._latest = [
                self._record(*declarer, statement.interest, statement.details, sources) for declarer in declarers
            ]
        elif statement.interest is None or statement.text.rstrip(" -–").endswith(":"):
            self._declare(statement if statement.details.items else replace(statement, interest=None), sources)
            self._owner = None if is_finished(statement.text) else (statement, sources)
        else:
            self._declare(statement, sources)

    def _is_declaration(self, statement: Statement, subject: Subject) -> bool:
        """Whether a statement declares an interest. The less the setting shows, the more its own words must."""
        force = statement.force
        has_business = names_business(statement.text)
        if subject.kind in ("pronoun", "pronouns"):
            return force is Force.EXPLICIT and has_business and "declared" in statement.text
        if force is Force.ENTRY:
            return bool(subject.people) and (has_business or self._is_listed(statement, subject))
        if force is Force.EXPLICIT:
            return subject.kind == "member" or statement.is_own
        if force is Force.TIE:
            return bool(subject.people) or (subject.kind == "holder" and has_business)
        if force is not Force.REMARK or any(self._declared_by(person, person.raw) for person in subject.people):
            return False
        if subject.kind == "member":
            return self._expects_entries
        is_narrative = not subject.people and is_finished(statement.text) and not has_business
        return subject.kind != "group" and self._lead_in is not None and not is_narrative

    def _is_listed(self, entry: Statement, subject: Subject) -> bool:
        """Whether a name is in a list of declarers. "Ida Moss, 4 Mill Lane" may be the clerk's address."""
        is_titled = starts_with_person(entry.who) or any(person.office or person.honorific for person in subject.people)
        starts_entry = subject.start == 0 or (subject.kind == "member" and entry.text.startswith(entry.who))
        is_likely = is_titled or self._lead_in is not None or (starts_entry and f"{entry.who}," not in entry.text)
        return entry.details.kind is not None or (self._expects_entries and is_likely)

    def _declare(self, statement: Statement, sources: Sources) -> None:
        details = statement.details
        interest = statement.interest
        if self._heading is not None and not details.items:
            details = details.completed_by(self._heading.details)
            if not details.items:
                interest = " – ".join(filter(None, (self._heading.interest, interest)))
        if self._latest and _SAME_BUSINESS.search(statement.text):
            details = details.completed_by(InterestDetails(items=self._latest[-1].details.items))
        if self._lead_in is not None and not statement.is_formal:
            details = details.completed_by(self._lead_in.details)
        people = statement.subject.people if statement.subject else ()
        declarers: list[tuple[PersonText | None, str]] = [(person, person.raw) for person in people]
        if not declarers:
            declarers = [(None, statement.who)]
        shares = zip(declarers, details.divided(statement.text, len(declarers)), strict=True)
        self._latest = [self._record(person, who, interest, own, sources) for (person, who), own in shares]

    def _record(
        self, person: PersonText | None, who: str, interest: str | None, details: InterestDetails, sources: Sources
    ) -> DeclaredInterest:
        last = self._declared_by(person, who)[-1:]
        own = next((declaration for declaration in last if declaration.is_continued_by(interest, details)), None)
        if own is None or (person and own.person and same_person(person, own.person) == "initials"):  # maybe two people
            own = DeclaredInterest(person, who, [], details, [], self._lead_in.interest if self._lead_in else None)
            self._by_surname.setdefault(surname(person.name) if person else who, []).append(own)
            self.declared.append(own)
        own.add(interest, details, sources)
        return own

    def _declared_by(self, person: PersonText | None, who: str) -> list[DeclaredInterest]:
        namesakes = self._by_surname.get(surname(person.name) if person else who, [])
        return [
            declaration
            for declaration in namesakes
            if person is None or (declaration.person and same_person(person, declaration.person))
        ]

    def _follow_up(self, subject: Subject, details: InterestDetails, sources: Sources) -> None:
        """Add a later sentence, such as "She left the room", to the declarations that it is about."""
        if subject.kind in ("pronouns", "group"):
            if len(self._latest) == 1 and sources[0] not in self._latest[0].sources:
                self._latest = list(self.declared)
        elif subject.kind != "pronoun":
            own = (self._declared_by(person, person.raw) for person in subject.people)
            self._latest = [
                declaration for all_own in own for declaration in (all_own if details.items else all_own[-1:])
            ]
        if details == InterestDetails():
            return
        for declaration in self._latest:
            if not details.items or set(declaration.details.items) <= set(details.items):
                declaration.add(None, details, sources)
            elif set(details.items) < set(declaration.details.items):  # "She left for item 6", which is one of several
                own_details = details.completed_by(declaration.details)
                declaration.details = declaration.details._replace(
                    items=tuple(at for at in declaration.details.items if at not in details.items)
                )
                self._record(
                    declaration.person,
                    declaration.who,
                    "; ".join(declaration.interests),
                    own_details,
                    [*declaration.sources, *sources],
                )

    def _read_table(self, table: Table) -> None:
        """Read a declaration from each row if the members have a column, and otherwise the table's text."""
        headers = {cell.column: cell.text.strip() for cell in table.rows[0]} if table.rows else {}
        member = _member_column(table, headers)
        if member is None:
            for block in blocks_of_table(table):
                self.read_listed(block)
            return
        who = ""
        for row in table.rows[1:]:
            if not any(cell.text for cell in row):
                continue
            who = next((cell.text for cell in row if cell.column == member), "") or who  # or the member above
            cells = [(headers.get(cell.column, ""), cell.text) for cell in row if cell.text and cell.column != member]
            self._read_row(who, cells, row)

    def read_loose_rows(self, rows: Sequence[Sequence[Block]]) -> None:
        """Read a header and its rows, in which each cell is a block."""
        header, *body = rows
        member = member_position(header) or 0
        for row in body:
            cells = [(header[at].text, block.full_text) for at, block in enumerate(row) if at != member]
            self._read_row(row[member].full_text, cells, [source for block in row for source in block.sources])

    def _read_row(self, who: str, cells: list[tuple[str, str]], sources: Sources) -> None:
        """Record the interest in a row, given the header and the text of each cell beside the member's."""
        texts = [text for _, text in cells]
        described = [text for header, text in cells if INTEREST_HEADER.search(header)] or texts
        if declares_nothing(who) or (described and all(map(declares_nothing, described))):
            return
        details = read_row(cells)
        for context in filter(None, (self._heading, self._lead_in)):
            details = details.completed_by(context.details)
        interest = " – ".join(described if details.items else texts)
        for person in parse_people(who) or read_as_members(who):
            self._record(person, person.raw, interest, details.completed_by(self._titled), sources)


def _member_column(table: Table, headers: dict[int, str]) -> int | None:
    """The column of the declarers, by its header ("Name of Member") or else by its cells."""
    for column, header in headers.items():
        if MEMBER_HEADER.fullmatch(header):
            return column
    return next((column for column in headers if _lists_members(table, column)), None)


def _lists_members(table: Table, column: int) -> bool:
    """Whether a later column has a header of unknown words, and below it only people."""
    named = [starts_with_person(cell.text) for cell in table.cells if cell.column == column and cell.text]
    return column > 0 and named[:2] == [False, True] and all(named[1:]) and not names_business(table.rows[0][0].text)
