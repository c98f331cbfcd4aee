"""Find the membership list on a front sheet or in a forward plan.

The text is read row by row. A label ("Membership", "Substitutes", "Labour (3)") starts a section of the list. The
section takes the names below the label and to its right, as far as the next label in the same row.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain, groupby, takewhile
from typing import TYPE_CHECKING, NamedTuple, cast

from agendaparse.document import Block, Box
from agendaparse.document.rows import TextCell, group_into_columns, in_one_column
from agendaparse.extractors.common.front_lines import is_before_items
from agendaparse.extractors.membership.columns import MemberCell, apply_headings, heads_councillors, is_header_row
from agendaparse.extractors.membership.rows import SAME_EDGE, continues_overleaf, has_bullet, rows_of_lines
from agendaparse.grammar.attendance.introductions import introduced_names
from agendaparse.grammar.attendance.membership import (
    MembershipLabel,
    SectionRole,
    office_in,
    read_list_label,
)
from agendaparse.grammar.listed import CHAIRS, is_chairs_post
from agendaparse.grammar.names.attendees import is_confirmed, is_plausible_list
from agendaparse.grammar.names.civic_offices import PostHolder, with_civic_roles
from agendaparse.grammar.names.columns import (
    ColumnKind,
    gives_parties,
    is_column_header,
    party_and_ward,
    sole_remark,
    stated_ward,
    ward_after_party,
)
from agendaparse.grammar.names.entries import plural_office, with_whole_names, without_descriptions
from agendaparse.grammar.names.job_titles import names_organisation
from agendaparse.grammar.names.known import may_lack_comma, split_by_mentions
from agendaparse.grammar.names.members import (
    LONE_INITIAL,
    announced_column,
    ends_list,
    is_certain_member,
    is_chair_by_surname,
    is_proper_officer,
    is_role_or_party,
    is_vacancy,
    is_vacant_seat,
    members_in,
    names_issuer,
    role_of,
    roles_at,
)
from agendaparse.grammar.names.parse import PersonText, starts_with_person
from agendaparse.grammar.names.person import CHAIR_ROLES, is_job_title, parse_role
from agendaparse.grammar.names.words import SURNAMES_TOO
from agendaparse.grammar.reports.contact_labels import is_contact_line
from agendaparse.grammar.sentences import without_brackets
from agendaparse.grammar.text import fold

if TYPE_CHECKING:
    from agendaparse.models.meeting import MemberRole

MIN_UNDER_HEADING = 2  # members that make a list under a heading
MIN_WITHOUT_HEADING = 3
MAX_STRAY_ROWS = 1  # consecutive rows without a name that do not end a section
RIGHT_EDGE_TOLERANCE = 1.0  # points by which the cells of a right-aligned column may differ
NAME_COLUMN_SHARE = 0.75  # of the cells of a later column that must be names
MAX_GAP = 4.0  # line heights of empty space after which a name needs a title to belong to the list


class ListedMember(NamedTuple):
    """One member and the line that names them."""

    person: PersonText
    role: MemberRole
    party: str | None
    line: Block
    ward: str | None = None
    position: str | None = None


@dataclass(slots=True, eq=False)
class _MembershipSection:
    """Names that share a role and a party.

    Attributes:
        later_columns: What its label says is beside the names ("Councillors and Wards"), or None.
        left: Where its column begins, in points; 0 if it is the first.
        office: The office that its label gives to every name ("Councillors:").
        trusted: Whether a name without a title is accepted.
        has_surnames: Whether the list gives surnames alone, without an office.
        rows: Its rows that name people.
        strays: The number of rows since the last of those.
        fallback: The section that resumes once this one has filled its seats, those of a chair or the clerk.
        seats: How many of those are still to be listed.
        order: Its position in reading order, which goes down each column.
    """

    role: SectionRole = "member"
    party: str | None = None
    office: str | None = None
    trusted: bool = False
    has_surnames: bool = False
    later_columns: ColumnKind | None = None
    left: float = 0.0
    rows: list[list[TextCell]] = field(default_factory=list)
    strays: int = 0
    fallback: _MembershipSection | None = None
    seats: int = 1
    order: tuple[int, float] = (0, 0.0)

    def people(self, segment: TextCell) -> list[PersonText]:
        people = members_in(segment.text, office=self.office, trusted=self.trusted)
        if people or not self.has_surnames or self.office is not None:
            return people
        return [replace(person, office=None) for person in members_in(segment.text, office="Councillor")]


@dataclass(slots=True)
class _MembershipList:
    """A membership list while it is read; `active` holds the sections that can still take names, from the left."""

    sections: list[_MembershipSection] = field(default_factory=list)
    active: list[_MembershipSection] = field(default_factory=list)
    headed: bool = False
    strays: int = 0  # rows between those with names
    page: int = 0

    @property
    def roles_lead(self) -> bool:
        """Whether "Chair" on a line of its own heads a name: the list has started, and all its names had a label."""
        return bool(self.active) and all(section.role in CHAIR_ROLES for section in self.sections if section.rows)

    def section_at(self, segment: TextCell) -> _MembershipSection | None:
        return next((section for section in reversed(self.active) if section.left <= segment.box.mid_x), None)


def label_membership(lines: Sequence[Block]) -> list[ListedMember]:
    """Find the membership: the first list under a heading, or else the first run of councillors."""
    parts = [list(apply_headings(rows_of_lines(list(part)))) for _, part in groupby(lines, key=is_before_items)]
    if len(parts) == 1 and (members := _list_alone(parts[0])):
        return members
    lists = (found for rows in parts for found in _read_lists(rows, _MembershipList()))
    for found in sorted(lists, key=lambda candidate: not candidate.headed):
        members = _members(found)
        is_long_enough = len(members) >= (MIN_UNDER_HEADING if found.headed else MIN_WITHOUT_HEADING)
        has_ward = found.headed and any(member.ward for member in members)
        if (is_long_enough or has_ward) and _is_plausible(found, members):
            return members
    return []


def _list_alone(rows: Sequence[list[TextCell]]) -> list[ListedMember]:
    """The members in a text that is nothing but a list, and so needs no heading: "Cllr Ash (Chair), Cllr Elm"."""
    if not all(is_header_row(row) or read_list_label(row[0].text) or _has_names(row) for row in rows):
        return []
    found = _MembershipList(headed=True)
    _activate(found, _MembershipSection(trusted=True))
    members = _members(_read_lists(rows, found)[0])
    if any(member.person.office or member.role != "member" for member in members):
        return members
    is_marked = any(is_confirmed(member.person) for member in members) or any(has_bullet(row[0]) for row in rows)
    return members if len(members) >= (MIN_UNDER_HEADING if is_marked else MIN_WITHOUT_HEADING) else []


def _has_names(cells: Sequence[TextCell]) -> bool:
    return any(members_in(cell.text, trusted=True) for cell in cells)


def with_commas_restored(members: Sequence[ListedMember], blocks: Iterable[Block]) -> Sequence[ListedMember]:
    """Split the entries that the rest of the pack shows to be two people: "Ann Ash Bo Elm"."""
    if not any(may_lack_comma(member.person) for member in members):
        return members
    text = "\n".join(block.text for block in blocks)
    people = [member.person for member in members]
    found: list[ListedMember] = []
    for member in members:
        *before, last = split_by_mentions(member.person, people, text)
        role: MemberRole = "member" if member.person.role else member.role
        party = None if member.person.party else member.party
        found += [ListedMember(person, role, party, member.line) for person in before]
        found.append(member._replace(person=last))
    return found


def with_roles(members: Sequence[ListedMember], council: str | None, body: str | None) -> list[ListedMember]:
    """The members with the roles that they have in the body that meets."""
    roles = roles_at(council, body, [(member.person, member.role) for member in members])
    listed = [
        PostHolder(_posts_of(member), member.person.office, role) for member, role in zip(members, roles, strict=True)
    ]
    roles = with_civic_roles(council, body, listed)
    return [
        member._replace(role=cast("MemberRole", role or "member")) for member, role in zip(members, roles, strict=True)
    ]


def _posts_of(member: ListedMember) -> tuple[str, ...]:
    """The words that may give a member's post, including the label in "Mayor: Cllr Ash"."""
    person = member.person
    label = member.line.text.partition(person.raw)[0].rstrip(" :-–")
    return (label, person.position or "", person.office or "", *person.notes)


def _is_plausible(found: _MembershipList, members: Sequence[ListedMember]) -> bool:
    lines = (row[-1].text for section in found.sections for row in section.rows)
    return is_plausible_list([member.person for member in members], lines, found.strays)


def _read_lists(rows: Sequence[list[TextCell]], first: _MembershipList) -> list[_MembershipList]:
    lists = [first]
    for index, printed in enumerate(rows):
        row = _without_introduction(printed, lists[-1])
        below = rows[index + 1] if index + 1 < len(rows) else []
        labels = {} if _is_surname_like_party(lists[-1], row[0]) else _labels_in(row, lists[-1])
        if not (lists[-1].active or labels) and _is_chair_above_name(rows[index - 1] if index else [], row, below):
            labels = {0: MembershipLabel("chair", "")}
        if not lists[-1].active and heads_councillors(row) and not _can_start(lists[-1], row, labels):
            labels = {0: MembershipLabel("member", "", is_heading=True)}
        if not lists[-1].active:
            if not _can_start(lists[-1], row, labels):
                continue
            if not _resumes(lists[-1], row, labels):
                lists.append(_MembershipList())
        _read_row(lists[-1], row, labels, below)
    return lists


def _without_introduction(row: list[TextCell], found: _MembershipList) -> list[TextCell]:
    """The names in a sentence, as a list would print them. After the members, only substitutes are introduced."""
    text = row[0].text
    introduced = introduced_names(text) if len(row) == 1 else None
    if introduced is None or read_list_label(text) or _has_names(row):
        return row
    if introduced.are_substitutes:
        return [replace(row[0], text=f"Substitutes: {introduced.names}")]
    if len(_members(found)) >= MIN_WITHOUT_HEADING:
        return row
    return [replace(row[0], text=f"Members: {introduced.names}" if introduced.are_members else introduced.names)]


def _is_chair_above_name(above: Sequence[TextCell], row: Sequence[TextCell], below: Sequence[TextCell]) -> bool:
    """Whether "Chair" starts a list, because a member is below it and nobody above it."""
    label = read_list_label(row[0].text)
    if label is None or label.role != "chair" or not below:
        return False
    return is_certain_member(below[0].text) and not _has_names(above)


def _is_surname_like_party(found: _MembershipList, cell: TextCell) -> bool:
    """Whether "Green" continues a list of surnames that no party heads."""
    section = found.section_at(cell) if cell.text.lower() in SURNAMES_TOO and not cell.block.emphasised else None
    return section is not None and bool(section.office and section.rows) and section.party is None


def _labels_in(row: Sequence[TextCell], found: _MembershipList) -> dict[int, MembershipLabel]:
    """The labels of a row by position. "Labour" or "Chair" after a name describes that person and is no label."""
    labels: dict[int, MembershipLabel] = {}
    for index, segment in enumerate(row):
        label = read_list_label(segment.text)
        if label is None or (label.role and found.active and is_vacant_seat(segment.text)):
            continue
        follows_name = _has_names(row[:index])
        is_plain_role = label.role in CHAIR_ROLES and len(row) == 1 and not segment.block.emphasised
        under_name = is_plain_role and not label.rest and not found.roles_lead
        if ":" in segment.text or not (under_name or (follows_name and is_role_or_party(segment.text))):
            labels[index] = label
    return labels


def _can_start(current: _MembershipList, row: Sequence[TextCell], labels: dict[int, MembershipLabel]) -> bool:
    if any(label.starts_list for label in labels.values()) or _resumes(current, row, labels):
        return True
    return any(is_certain_member(segment.text) for segment in row)


def _resumes(current: _MembershipList, row: Sequence[TextCell], labels: dict[int, MembershipLabel]) -> bool:
    """Whether a label continues a list that a note on the same page interrupted, as "Substitutes" after "Quorum"."""
    return bool(labels) and row[0].page == current.page and any(section.rows for section in current.sections)


def _read_row(
    found: _MembershipList,
    row: Sequence[TextCell],
    labels: dict[int, MembershipLabel],
    below: Sequence[TextCell],
) -> None:
    """Start the sections of a row's labels, and give each section its share of the row's other text."""
    _start_sections(found, row, labels)
    if is_header_row(list(row)):
        return
    texts = (labels[index].rest if index in labels else segment.text for index, segment in enumerate(row))
    cells = [replace(segment, text=text) for segment, text in zip(row, texts, strict=True) if text]
    if found.headed and any(is_chair_by_surname(cell.text) for cell in cells):
        for open_section in found.active:
            open_section.has_surnames = True
    for section, group in groupby([(found.section_at(cell), cell) for cell in cells], key=lambda pair: pair[0]):
        if section is not None:
            _add_row(found, section, [cell for _, cell in group], below)


def _start_sections(found: _MembershipList, row: Sequence[TextCell], labels: dict[int, MembershipLabel]) -> None:
    if not labels and not found.active:
        first = next(segment for segment in row if is_certain_member(segment.text))
        _activate(found, _MembershipSection(left=0.0 if first is row[0] else first.box.x0 - SAME_EDGE))
    found.headed = found.headed or any(label.is_heading for label in labels.values())
    started = [_new_section(found, label, row[index], row, len(labels)) for index, label in labels.items()]
    if started:
        found.active = [section for section in found.active if _runs_beside(section, started, row)]
    for section in started:
        _activate(found, section)


def _new_section(
    found: _MembershipList,
    label: MembershipLabel,
    segment: TextCell,
    row: Sequence[TextCell],
    labels_in_row: int,
) -> _MembershipSection:
    """The section of a label. It inherits what the label leaves open from the section above it."""
    above = found.section_at(segment) or _MembershipSection()
    above = above.fallback or above
    inherits_role = label.role is None and (above.role == "substitute" or not label.party)
    role: SectionRole = label.role or (above.role if inherits_role else "member")
    keeps_office = not above.rows or label.party is not None
    announced = next(filter(None, (announced_column(cell.text) for cell in row)), None)
    section = _MembershipSection(
        role,
        label.party or (above.party if label.role is None or role in CHAIR_ROLES else None),
        label.office or (above.office if keeps_office and role in ("member", "substitute") else None),
        trusted=label.names_follow or above.trusted,
        has_surnames=above.has_surnames,
        later_columns=announced or (None if label.is_heading else above.later_columns),
        left=_left_edge(found, segment, row, labels_in_row),
    )
    has_seats = role in CHAIR_ROLES or (label.is_post and bool(label.rest and found.active))
    section.order = above.order if has_seats else (len(found.sections), section.left)
    if has_seats:
        section.seats = 2 if label.is_plural else 1
        section.fallback = replace(above, rows=[], strays=0, trusted=True, left=min(above.left, section.left))
    return section


def _runs_beside(section: _MembershipSection, started: Sequence[_MembershipSection], row: Sequence[TextCell]) -> bool:
    """Whether a section continues in its own column when new ones start in a row."""
    if section.left < started[0].left:
        return True
    if len(started) > 1 or section.left <= started[0].left + SAME_EDGE:
        return False
    return started[0].role in CHAIR_ROLES or not section.rows or (len(row) > 1 and section.left > row[0].box.x1)


def _left_edge(found: _MembershipList, label: TextCell, row: Sequence[TextCell], labels_in_row: int) -> float:
    """Where the column of a label begins. The first label of a row takes all that is left of it too."""
    edge = label.box.x0 - SAME_EDGE
    in_later_column = labels_in_row == 1 and any(
        abs(section.left - edge) <= SAME_EDGE for section in found.active if section.left
    )
    return edge if label is not row[0] or in_later_column else 0.0


def _activate(found: _MembershipList, section: _MembershipSection) -> None:
    found.active = sorted([*found.active, section], key=lambda active: active.left)
    if section not in found.sections:
        found.sections.append(section)


def _add_row(
    found: _MembershipList, section: _MembershipSection, cells: list[TextCell], below: Sequence[TextCell]
) -> None:
    """Give a section its share of a row, or end the section if that names nobody."""
    if section.role == "advising" and section.fallback is not None:  # "Clerk: Di Fir"
        if below and is_certain_member(below[0].text):
            _fill_seats(found, section, 1)
            return
        section.fallback = None  # other officials may follow
    ended = _ends_section(section, cells)
    if _is_role_below_name(section, cells):
        name = section.rows[-1][0]
        section.rows[-1] = [replace(name, text=f"{name.text}\t{cells[0].text}")]
    elif not ended and any(_is_listed(section, cell, below) for cell in cells):
        found.strays += section.strays
        if not section.rows and (len(section.people(cells[0])) == 1 or cells[0].text.endswith(";")):
            section.office = section.office or office_in(plural_office(cells[0].text) or "")
        section.rows.append(cells)
        section.strays = 0
        section.trusted = True
        found.page = cells[0].page
        _fill_seats(found, section, sum(len(section.people(cell)) for cell in cells))
    elif is_vacancy(cells[0].text):
        _fill_seats(found, section, 1)
    elif not _is_neutral(section, cells):
        section.strays += 1
        if section.strays > MAX_STRAY_ROWS or ended:
            found.active.remove(section)


def _ends_section(section: _MembershipSection, cells: Sequence[TextCell]) -> bool:
    """Whether a row starts what follows the members: a contact, the agenda's sender, a note or the items."""
    text = cells[0].text
    if is_contact_line(text) or names_issuer(text) or _is_agenda_header(cells):
        return True
    return ends_list(text) and not section.people(cells[0])


def _fill_seats(found: _MembershipList, section: _MembershipSection, count: int) -> None:
    """End the section of a chair, vice-chair or clerk once each of its seats has a name or is vacant."""
    if section.fallback is None:
        return
    section.seats -= count
    if section.seats <= 0:
        found.active.remove(section)
        if not any(other.left == section.fallback.left for other in found.active):
            _activate(found, section.fallback)


def _is_agenda_header(cells: Sequence[TextCell]) -> bool:
    """Whether a row heads the table of items: "No. | Item | Pages"."""
    return len(cells) > 1 and any(fold(cell.text) in ("item", "agenda item", "subject") for cell in cells)


def _is_role_below_name(section: _MembershipSection, cells: Sequence[TextCell]) -> bool:
    """Whether a line is "Chair" below the first name, or "Vice-Chair" below the second."""
    expected = {1: "chair", 2: "vice_chair"}.get(len(section.rows))
    if expected is None or section.strays or len(cells) > 1 or parse_role(cells[0].text) != expected:
        return False
    above = section.rows[-1]
    return len(above) == 1 and [person.role for person in section.people(above[0])] == [None]


def _is_post_of_signatory(post: TextCell, name: TextCell) -> bool:
    """Whether a line gives the post of the person above it. "Clerk: Di Fir" names somebody else."""
    holder = post.text.partition(":")[2].strip()
    if not is_proper_officer(post.text) or (members_in(holder, trusted=True) and not names_organisation(holder)):
        return False
    return in_one_column(post.box, name.box, SAME_EDGE)


def _is_listed(section: _MembershipSection, cell: TextCell, below: Sequence[TextCell]) -> bool:
    """Whether a cell names members. A name without a title must be in the list's style and be no signature."""
    if not (people := section.people(cell)):
        return False
    if is_certain_member(cell.text) or (section.rows and people[0].office and starts_with_person(cell.text)):
        return True
    if below and _is_post_of_signatory(below[0], cell):
        return False
    if not section.rows:
        return not section.strays or not cell.block.emphasised or starts_with_person(cell.text)
    return _continues_section(section, cell)


def _continues_section(section: _MembershipSection, cell: TextCell) -> bool:
    """Whether a name is close to the section's last one and set like it. Otherwise it needs a title."""
    previous = section.rows[-1][0]
    if has_bullet(cell) and not has_bullet(previous) and _is_titled(previous):  # the points of a portfolio
        return starts_with_person(cell.text)
    bottom = previous.block.lines[-1].box.bottom if previous.block.lines else cell.box.top
    if not section.strays and continues_overleaf(previous, cell) and (section.office or not _is_titled(previous)):
        return True
    if cell.page != previous.page or cell.box.top - bottom > MAX_GAP * cell.box.height:
        return starts_with_person(cell.text) or bool(previous.block.position.table and previous.page == cell.page)
    return not cell.block.emphasised or previous.block.emphasised


def _is_neutral(section: _MembershipSection, cells: Sequence[TextCell]) -> bool:
    """Whether a row without names still belongs to the list: column titles, or the rest of a portfolio."""
    first = cells[0]
    if is_column_header(first.text):
        return True
    return any(row[0].box.x1 < first.box.x0 for row in section.rows[-1:]) and not any(
        in_one_column(first.box, cell.box, SAME_EDGE) and section.people(cell) for row in section.rows for cell in row
    )


def _members(found: _MembershipList) -> list[ListedMember]:
    members: dict[tuple[str, str], ListedMember] = {}
    for section in sorted(found.sections, key=lambda section: section.order):
        if section.role == "advising":
            continue
        for member in _members_of(section):
            members.setdefault((fold(member.person.name), member.role), member)
    chairs = {name for name, role in members if role in CHAIR_ROLES}
    listed = [member for (name, role), member in members.items() if role != "member" or name not in chairs]
    unchaired = listed if CHAIRS.added and all(member.role != "chair" for member in listed) else []
    holder = next(
        (
            member
            for member in unchaired
            if is_chairs_post(member.person.position, member.person.office, *member.person.notes)
        ),
        None,
    )
    return [member._replace(role="chair") if member is holder else member for member in listed]


def _members_of(section: _MembershipSection) -> Iterator[ListedMember]:
    """The people of a section with their roles, parties and wards. A column's heading outranks other evidence."""
    listed = _people_in(section)
    councillors = [person for person, _ in listed if person.office] or [person for person, _ in listed]
    with_parties = set(councillors) if gives_parties(councillors) else set()
    people_in_cell = Counter(id(cell) for _, cell in listed)
    for person, cell in listed:
        is_after_holder = section.role in CHAIR_ROLES and ":" in cell.text[: person.start]  # after a second label
        if (role := role_of(person, "member" if is_after_holder else section.role)) is None:
            continue
        is_alone = people_in_cell[id(cell)] == 1
        party, ward = _printed_beside(person, cell, is_alone=is_alone)
        party = party or section.party or (sole_remark(person) if person in with_parties else None)
        named = replace(person, has_role_label=True) if role == section.role else person
        yield ListedMember(named, role, party, cell.block, ward, _position_of(person, cell, is_alone=is_alone))


def _position_of(person: PersonText, cell: MemberCell, *, is_alone: bool) -> str | None:
    """A person's post: after their name, in a column of its own, or as the label in "Mayor: Cllr Ash"."""
    label, colon, rest = cell.text[: person.start].rpartition(":")
    posts = (person.position, cell.post if is_alone else None, label if colon and not rest.strip() else None)
    offices = (post for post in posts if post and is_job_title(post))
    return next((office for office in offices if not parse_role(office) and not stated_ward(office)), None)


def _printed_beside(person: PersonText, cell: MemberCell, *, is_alone: bool) -> tuple[str | None, str | None]:
    """A person's party and ward. On a line of their own, these may follow commas: "Ann Ash, Labour, Mill Ward"."""
    party = ward = None
    if is_alone and (person.office or " " in person.name):
        after_name = cell.text.partition(person.name)[2]
        if "," in cell.text and not person.position:
            party, ward = party_and_ward(without_brackets(after_name).partition(",")[2])
        ward = ward_after_party(after_name) or ward
    remarks = (*person.notes, person.position or "", cell.text[: person.start].rpartition(":")[0])
    wards = (stated_ward(remark) for remark in remarks if remark)
    return cell.party or person.party or party, cell.ward or ward or next(filter(None, wards), None)


def _people_in(section: _MembershipSection) -> list[tuple[PersonText, MemberCell]]:
    """The people of a section. If only the last has a post, and it is a proper officer's, that is a signature."""
    cells = list(_name_cells(section))
    found = ((person, cell) for cell in cells for person in section.people(cell))
    people = without_descriptions(found, (cell.text for cell in cells))
    people = with_whole_names(people, [cell.text for cell in cells])
    with_posts = [(person, cell) for person, cell in people if person.position]
    if section.role not in ("member", "substitute") or len(with_posts) != 1 or len(people) == 1:
        return people
    signatory, cell = with_posts[0]
    is_below_columns = [last.block for last in section.rows[-1]] == [cell.block] and len(section.people(cell)) == 1
    if (signatory is people[-1][0] or is_below_columns) and is_proper_officer(signatory.position or ""):
        people.remove(with_posts[0])
    return people


def _name_cells(section: _MembershipSection) -> Iterator[MemberCell]:
    """The names of a section, column by column, each with the role or party printed beside it after a tab."""
    columns = _columns(section.rows)
    name_columns = [column for column in columns if _holds_names(section, column, columns)]
    rows = {id(cell): row for row in section.rows for cell in row}
    for cell in chain.from_iterable(name_columns):
        row = rows[id(cell)]
        after = takewhile(lambda other: not is_certain_member(other.text), row[row.index(cell) + 1 :])
        text = "\t".join([cell.text, *(other.text for other in after if is_role_or_party(other.text))])
        if isinstance(cell, MemberCell):
            yield replace(cell, text=text)
        else:
            beside = [other.text for other in row if other is not cell] if len(name_columns) == 1 else []
            yield MemberCell(text, cell.page, cell.box, cell.block, ward=_ward_among(beside, section))


def _ward_among(texts: Sequence[str], section: _MembershipSection) -> str | None:
    """The ward in the cells beside a name, if its own words or the section's label say that it is one."""
    unknown = [text for text in texts if not is_role_or_party(text)]
    if section.later_columns == "ward" and len(unknown) == 1:
        return unknown[0]
    return next(filter(None, map(stated_ward, unknown)), None)


def _columns(rows: Sequence[Sequence[TextCell]]) -> list[list[TextCell]]:
    """Cluster cells by alignment. Cells that never share a row are one column, however they are aligned."""
    if all(len(row) == 1 for row in rows):
        return [[row[0] for row in rows]]
    return group_into_columns((cell for row in rows for cell in row), lambda cell: cell.box, _are_aligned)


def _are_aligned(a: Box, b: Box) -> bool:
    return in_one_column(a, b, SAME_EDGE) or abs(a.x1 - b.x1) < RIGHT_EDGE_TOLERANCE


def _holds_names(
    section: _MembershipSection, column: Sequence[TextCell], columns: Sequence[Sequence[TextCell]]
) -> bool:
    """Whether a column lists people. Wards and organisations can look like names, but are not written like them."""
    if len(columns) == 1 or any(isinstance(cell, MemberCell) or _is_titled(cell) for cell in column):
        return True
    if any(isinstance(other[0], MemberCell) for other in columns):  # a heading says where the names are
        return all([cell] in section.rows for cell in column)
    if any(2 * sum(starts_with_person(cell.text) for cell in other) > len(other) for other in columns):
        return all([cell] in section.rows for cell in column)
    if column is columns[0]:
        return True
    if section.later_columns is not None:
        return False
    named = [cell for cell in column if section.people(cell) and not is_role_or_party(cell.text)]
    enough = min(NAME_COLUMN_SHARE * len(column), max(2, len(column) - 1))  # one odd cell does not lose the others
    return len(named) >= enough and _mostly_initials(column) == _mostly_initials(columns[0])


def _is_titled(cell: TextCell) -> bool:
    return is_certain_member(cell.text) or (starts_with_person(cell.text) and bool(members_in(cell.text)))


def _mostly_initials(column: Sequence[TextCell]) -> bool:
    return 2 * sum(LONE_INITIAL.search(cell.text) is not None for cell in column) > len(column)
