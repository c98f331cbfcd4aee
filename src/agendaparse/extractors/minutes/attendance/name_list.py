"""The names under one label, and the status that each person gets from it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.extractors.minutes.attendance.list_lines import MIN_COUNCILLORS, ListLine, is_staff_label
from agendaparse.extractors.minutes.attendance.roster import Attendee, Roster
from agendaparse.extractors.minutes.attendance.sentences import read_substitute_note
from agendaparse.extractors.minutes.attendance.status import Listed, is_employee, post_of, statuses_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import AttendanceKind
from agendaparse.grammar.names.attendees import MIN_FULL_NAMES, is_plausible_list, split_long_name, with_surname_joined
from agendaparse.grammar.names.cells import forename_last
from agendaparse.grammar.names.entries import (
    plural_office,
    read_as_members,
    read_entry,
    with_whole_names,
    without_descriptions,
)
from agendaparse.grammar.names.parse import PersonText, is_job_title
from agendaparse.grammar.names.person import (
    CHAIR_ROLES,
    HONORARY_POST,
    MAX_NAME_WORDS,
    is_listed_member,
    name_shaped,
    singular_office,
)
from agendaparse.grammar.names.surnames import is_rare_name
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.models import AttendanceStatus
from agendaparse.utils.grouping import group_consecutive, group_pairs

_ENDS_WITH_SEPARATOR = regex.compile(r"(?:[,;&]|\band)\s*$")
_WORD = regex.compile(r"\p{L}+")
_SURNAME = regex.compile(r"\p{Lu}[\p{Ll}'’][\p{L}'’\-]++(?:\s\([^()]*\))?+")
_SURNAMES = regex.compile(rf"{_SURNAME.pattern}(?:(?:,?\s(?:and|&)|[,;])\s{_SURNAME.pattern})*+\.?")
_MEMBERS_AND = regex.compile(rf"(?:\p{{L}}+\s)?(?:members|{CLLRS}|present|attendance)\s(?:and|&)\s", regex.IGNORECASE)
_CLERK_LABEL = regex.compile(r"(?:the\s+)?(?P<title>[\p{L} ]*clerk|clerc)\b", regex.IGNORECASE)


@dataclass(slots=True)
class NameList:
    """The lines under one label.

    Attributes:
        kind: What the label announces.
        label: The label as printed.
        role: The role of the first person, under a label such as "Chair:".
        office: The office that the label gives to everybody: "Councillors".
        all_members: Whether the label says that everybody in the list is a member.
        has_subheadings: Whether labels of places or bodies divide the list.
        interrupted: Whether a sentence came between its lines.
        skipped: The number of lines since its label or its last line that had neither a name nor a post.
        strays: The number of such lines between its lines.
        is_empty: Whether no line was ever added.
        lines: The lines that are not yet in the roster.
    """

    kind: AttendanceKind
    label: str = ""
    role: str | None = None
    office: str | None = None
    all_members: bool = False
    has_subheadings: bool = False
    interrupted: bool = False
    skipped: int = 0
    strays: int = 0
    is_empty: bool = True
    lines: list[ListLine] = field(default_factory=list)

    def add(self, line: ListLine) -> None:
        """Append a line of names."""
        if self.lines:
            self.strays += self.skipped
        self.lines.append(line)
        self.skipped = 0
        self.is_empty = False

    @property
    def expects_entry(self) -> bool:
        """Whether it lists members, one to a line. Among visitors a line may be an organisation."""
        is_members = self.kind in ("present", "apologies", "absent") and not self.interrupted
        return is_members and all("," not in line.text for line in self.lines[-1:])

    @property
    def is_unfinished(self) -> bool:
        """Whether the last line ends with a comma or "and"."""
        return bool(self.lines) and _ENDS_WITH_SEPARATOR.search(self.lines[-1].text) is not None


def add_list(names: NameList, roster: Roster, *, has_present_label: bool) -> None:
    """Add the people of a list to a roster.

    Args:
        names: The list.
        roster: Receives the people.
        has_present_label: Whether another label of the block says "Present", so that "In attendance" means others.
    """
    found = _accepted_people(names, roster)
    if not found:
        return
    people = [person for person, _ in found]
    kind = names.kind
    all_members = names.all_members
    if kind == "attending":
        kind = _resolve_attending(people, roster, has_present_label)
    elif _starts_with_members(names, people, roster):
        kind = "present"
        all_members = False
    labelled_post = _post_in_label(names.label) if len(people) == 1 and kind == "officer" else None
    list_start = len(roster.entries)
    entries = [
        Listed(person, _marked_kind(lines[0], kind, roster), _has_staff_label(person, lines)) for person, lines in found
    ]
    statuses = statuses_of(entries, all_members=all_members)
    for (person, lines), own_lines, status in zip(found, _own_lines(found), statuses, strict=True):
        if status is None:
            continue
        attendee = _attendee(person, own_lines or lines, status, kind)
        attendee.starred = any(line.text.endswith("*") for line in own_lines)
        attendee.position = attendee.position or labelled_post
        if names.kind == "attending" and kind == "officer":  # the posts suggest officers, but the label allows anybody
            attendee.listed_as = "attending"
        if status in ("apologies", "absent"):
            read_substitute_note(person, roster, attendee.sources)
        _settle_role(attendee, names.role, roster)
        roster.add(attendee, list_start=list_start)
        names.role = None


ListedPerson = tuple[PersonText, Sequence[ListLine]]
"""A person and the lines they were read from."""


def _accepted_people(names: NameList, roster: Roster) -> list[ListedPerson]:
    """The people of a list. If it is implausible there are none, and the roster records them as rejected."""
    texts = [line.text for line in names.lines]
    found = without_descriptions(_people_in(names, roster), texts)
    found = with_whole_names(found, texts)
    split = _with_run_ons_split(found)
    if len(split) > len(found):  # a ward may have run into the next name
        split = without_descriptions(split, texts)
    found = _without_stray_words(split)
    people = [person for person, _ in found]
    groups = {id(lines): lines for _, lines in found}.values()
    unused = {id(line) for line in names.lines} - {id(line) for lines in groups for line in lines}
    if is_plausible_list(people, texts, names.strays + len(unused)):
        return found
    roster.rejected += [person.name for person in people]
    return []


def _post_in_label(label: str) -> str | None:
    """The post in a label such as "The Parish Clerk:"."""
    clerk = _CLERK_LABEL.match(label)
    return " ".join(clerk["title"].split()) if clerk else None


def _own_lines(found: Sequence[ListedPerson]) -> Iterator[Sequence[ListLine]]:
    """For each person, the lines that name them. An index of words saves a search of the whole list for each."""
    indexed: Sequence[ListLine] = ()
    by_word: dict[str, list[ListLine]] = {}
    for person, lines in found:
        if len(lines) == 1:
            yield lines
            continue
        if lines is not indexed:
            indexed = lines
            by_word = _lines_by_word(lines)
        with_each_word = (by_word.get(word, []) for word in _WORD.findall(person.raw))
        yield [line for line in min(with_each_word, key=len, default=[]) if person.raw in line.text]


def _lines_by_word(lines: Sequence[ListLine]) -> dict[str, list[ListLine]]:
    return group_pairs((word, line) for line in lines for word in set(_WORD.findall(line.text)))


def _attendee(
    person: PersonText, lines: Sequence[ListLine], status: AttendanceStatus, kind: AttendanceKind
) -> Attendee:
    sources = [source for line in lines for source in line.block.sources]
    role = _role_at_meeting(person, status, kind)
    return Attendee(person, status, role, post_of(person), person.substituting_for, sources, listed_as=kind)


def _settle_role(attendee: Attendee, labelled_role: str | None, roster: Roster) -> None:
    """Give an attendee the role in their label ("Chair:"), unless they have their own at this meeting."""
    is_visiting_chair = attendee.status == "also_present" and attendee.person.role == "chair" and roster.has_presider
    if is_visiting_chair or attendee.role is None:
        attendee.role = labelled_role
    if labelled_role and attendee.role == labelled_role:
        attendee.person = replace(attendee.person, has_role_label=True)


def _marked_kind(line: ListLine, kind: AttendanceKind, roster: Roster) -> AttendanceKind:
    """What a line's mark and its label announce together. A tick does not make a visitor a member."""
    is_visitor = line.status == "present" and kind in ("officer", "also_present") and roster.has_presider
    return kind if is_visitor else line.status or kind


def _role_at_meeting(person: PersonText, status: AttendanceStatus, kind: AttendanceKind) -> str | None:
    """A person's role as chair or vice-chair. A visitor with a post, or without an office, chairs another body."""
    is_visitor = (person.position or not person.office) and status != "present" and kind in ("officer", "also_present")
    return person.role if person.role in CHAIR_ROLES and not is_visitor else None


def _people_in(names: NameList, roster: Roster) -> Iterator[ListedPerson]:
    """Read each entry by itself and the other lines as running text. A plural office applies to the entries below."""
    for lines in _groups(names.lines):
        if not lines[0].is_entry:
            text = _running_text(names.office, lines)
            if names.kind not in ("present", "apologies", "absent"):
                text = with_surname_joined(text)
            is_labelled = bool(names.role or _CLERK_LABEL.match(names.label)) and name_shaped(text, is_expected=True)
            people = read_entry(text, is_certain=is_labelled or is_rare_name(text.partition(",")[0]))
            people = people or _surnames(text, names, roster)
            yield from ((person, lines) for person in people)
            if people and " and " not in text and "," not in text:
                names.office = plural_office(text) or names.office
            continue
        text = "\t".join(line.text for line in lines)
        names.office = plural_office(text) or names.office
        for person in forename_last(text) or read_entry(text):
            inherits = names.office and not person.office and not is_employee(person)
            yield replace(person, office=singular_office(names.office or "") or None) if inherits else person, lines


def _surnames(text: str, names: NameList, roster: Roster) -> list[PersonText]:
    """Read surnames without an office, "Ash, Elm (Chair) and Fir", in minutes that name nobody in any other way."""
    if (
        not names.label
        or not _SURNAMES.fullmatch(text)
        or any(" " in attendee.person.raw for attendee in roster.entries[1:])
    ):
        return []
    people = read_as_members(text)
    is_list = len(people) == len(_SURNAME.findall(text)) and len(people) + len(roster.entries) >= MIN_COUNCILLORS
    return people if is_list else []


def _with_run_ons_split(found: list[ListedPerson]) -> list[ListedPerson]:
    """Split long names, which are columns run together, if that leaves a list of two-word names.

    A name that is too long for one person and cannot be split is dropped, and so is reported as unaccounted for.
    """
    split = [(split_person, lines) for person, lines in found for split_person in split_long_name(person)]
    is_repeated = len(split) > max(MIN_FULL_NAMES, len(found) + 1)  # one long name among short ones may be real
    is_plausible = is_repeated and all(person.name.count(" ") < 2 for person, _ in split)
    return split if is_plausible else [listed for listed in found if _own_words(listed[0]) <= MAX_NAME_WORDS]


def _own_words(person: PersonText) -> int:
    """The number of capitalised words in a name, without its honorifics and initials."""
    words = person.name.removeprefix(person.honorific or "").split()
    return sum(word[0].isupper() and len(word.replace(".", "")) > 2 for word in words)


def _without_stray_words(found: list[ListedPerson]) -> list[ListedPerson]:
    """Drop a single word on a line of its own, such as a column heading, from a list of full names."""
    stray = [(person, lines) for person, lines in found if lines[0].is_entry and _is_unconfirmed_word(person)]
    full_names = sum(" " in person.name for person, _ in found)
    return [listed for listed in found if listed not in stray] if full_names > 2 * len(stray) else found


def _is_unconfirmed_word(person: PersonText) -> bool:
    is_word = " " not in person.name and not is_listed_member(person.name)
    return is_word and not (person.office or person.role or is_job_title(person.position or ""))


def _groups(lines: Sequence[ListLine]) -> list[list[ListLine]]:
    """Group each entry with a post on the line below it, and consecutive lines of running text with each other."""
    return group_consecutive(lines, _continues_group)


def _continues_group(group: Sequence[ListLine], line: ListLine) -> bool:
    if is_staff_label(line.text):
        return False
    in_text = not group[0].is_entry
    if in_text and _ENDS_WITH_SEPARATOR.search(group[-1].text) and "\t" not in line.text and not line.status:
        return True  # the last name of a running list
    return not line.is_entry and (in_text or not line.is_names)


def _running_text(office: str | None, lines: Sequence[ListLine]) -> str:
    text = f"{office}:" if office else ""
    for line in lines:
        is_open = text.endswith(":") or _ENDS_WITH_SEPARATOR.search(text[-6:])
        if is_open:
            text += " "
        elif text:
            text += "\n"
        text += line.text
    return text


def _resolve_attending(people: Sequence[PersonText], roster: Roster, has_present_label: bool) -> AttendanceKind:
    """Decide whether "In attendance" heads the members, the officers or visitors."""
    councillors = sum(person.office is not None for person in people)
    employees = sum(map(is_employee, people))
    is_only_list = not has_present_label and employees < len(people)
    members_known = any(attendee.status == "present" and attendee.role is None for attendee in roster.entries)
    anybody_present = any(attendee.status == "present" for attendee in roster.entries)
    if (not members_known and councillors >= MIN_COUNCILLORS) or (not anybody_present and is_only_list):
        return "present"
    return "officer" if 2 * employees >= len(people) - councillors else "attending"


def _starts_with_members(names: NameList, people: Sequence[PersonText], roster: Roster) -> bool:
    """Whether the first list holds the members although its label names others too: "Councillors and officers".

    A community council's "Officers" are its chair, secretary and treasurer.
    """
    if names.kind not in ("officer", "public", "apologies"):
        return False
    if any(attendee.status == "present" for attendee in roster.entries):
        return False
    has_chair = any(person.role == "chair" for person in people[:1])
    if _MEMBERS_AND.match(names.label) is None:
        return (
            has_chair
            and names.kind == "officer"
            and any(HONORARY_POST.match(person.position or "") for person in people)
        )
    return has_chair or names.kind != "apologies"


def _has_staff_label(person: PersonText, lines: Sequence[ListLine]) -> bool:
    """Whether a person without an office has a post or department as their label: "Legal Adviser: Ann Ash"."""
    label = lines[0].text.rpartition("\t")[2]  # in a grid the label follows the name, as its post
    return not person.office and not person.role and is_staff_label(label)
