"""How well a roster accounts for the names and labels in an attendance block, and how plausible its statuses are."""

from collections.abc import Iterable, Iterator, Sequence, Set
from itertools import pairwise
from typing import NamedTuple

from agendaparse.extractors.minutes.attendance.list_lines import ListLine, heads_non_attendees, reads_as_sentence
from agendaparse.extractors.minutes.attendance.roster import Attendee, Roster
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import has_only_label_words, names_a_status
from agendaparse.grammar.names.attendees import is_confirmed
from agendaparse.grammar.names.cells import is_name_cell, is_titled
from agendaparse.grammar.names.parse import PersonText, find_people, starts_with_person
from agendaparse.grammar.names.person import is_job_title, is_listed_member, name_shaped
from agendaparse.grammar.names.segments import is_key
from agendaparse.grammar.names.words import HONORIFICS
from agendaparse.grammar.sentences import without_brackets
from agendaparse.models import AttendanceStatus

PERSON = 1.0
NON_NAME = -0.5  # a person whose name another reading shows to be a heading or a post
PART_OF_POST = 0.0  # a bare name that starts with a word of somebody's post, or with their initials
FRAGMENT = -0.25  # a single word in a list of full names: half of a name that was split
RUN_TOGETHER = -0.5  # a name of four or more words, which is probably two, or one that ends with a ward
MARK = 1.0  # a mark beside a name was understood
ROLE = 0.25  # the chair or vice-chair was found
NAME_AS_POST = -0.25  # a job title that looks like another person's name
NOBODY_PRESENT = -3.0  # there is a label for those present, but nobody has that status
BROKEN_LABEL = -0.75  # a line of a label's words that is no label: the rest of that label is misread
REPEATED_LABEL = -0.75  # a second "Present" after another label's names is the end of a longer label
EMPTY_LABEL = -0.5  # one label of a status directly follows another
MISPLACED_MEMBER = -0.25  # a councillor among the officers or the public
CONTRADICTION = -1.5  # one person is both present and absent
FULL_NAME_SHARE = 0.75  # share of names with several words from which a list uses full names
_PARTS = regex.compile(r"\s*(?:[,;:\t\n]|\band\b|&)\s*")


class OtherWords(NamedTuple):
    """What the readings of one block take not to be names.

    Attributes:
        certain: Headings and posts that the layout shows to be such.
        posts: The attendees' posts and wards, split at slashes.
        in_posts: The words of the attendees' posts.
        initials: The initials printed beside their names.
    """

    certain: Set[str]
    posts: Set[str]
    in_posts: Set[str]
    initials: Set[str]

    @classmethod
    def of(cls, certain: Set[str], default: Roster) -> OtherWords:
        """Collect the words. The roster is that of the default reading, which follows the page most closely."""
        attendees = default.entries
        in_posts = {word for attendee in attendees for word in (attendee.position or "").split()}
        initials = {
            note for attendee in attendees for note in attendee.person.notes if is_key(note, attendee.person.name)
        }
        posts = {part.strip() for attendee in attendees for part in (attendee.position or "").split("/")}
        return cls(certain, posts, in_posts, initials)


def score_reading(lines: Sequence[ListLine], roster: Roster, others: OtherWords) -> float:
    """Score the people that a reading found in its lines, and their statuses."""
    names = [attendee.person.name for attendee in roster.entries]
    full_names = sum(" " in name for name in names) >= FULL_NAME_SHARE * len(names)
    people = sum(_score(attendee, others, full_names=full_names) for attendee in roster.entries)
    return people + MARK * sum(line.status is not None for line in lines) + _status_score(lines, roster)


def _status_score(lines: Sequence[ListLine], roster: Roster) -> float:
    """The penalty for signs that people are under the wrong label."""
    labels = [line.text[: line.label[1]] for line in lines if line.label is not None and line.label[0] == "present"]
    stating = [label.strip(" :-–").lower() for label in labels if names_a_status(label)]
    statuses = statuses_in(roster)
    nobody_present = bool(labels and statuses) and not any("present" in own for own in statuses.values())
    broken = sum(line.label is None and not line.is_names and has_only_label_words(line.text) for line in lines)
    return (
        (NOBODY_PRESENT if nobody_present else 0.0)
        + BROKEN_LABEL * broken
        + EMPTY_LABEL * sum(_is_status_alone(above) and _is_status_alone(line) for above, line in pairwise(lines))
        + REPEATED_LABEL * stating[1:].count("present")
        + CONTRADICTION * sum(len(own) > 1 for name, own in statuses.items() if " " in name)
    )


def _is_status_alone(line: ListLine) -> bool:
    is_label = line.label is not None and line.label[1] >= len(line.text) and not reads_as_sentence(line.text)
    return is_label and names_a_status(line.text)


def statuses_in(roster: Roster) -> dict[str, set[AttendanceStatus]]:
    """The statuses of each name. Officers count as also present, because few papers keep the two apart."""
    statuses: dict[str, set[AttendanceStatus]] = {}
    for attendee in roster.entries:
        status: AttendanceStatus = "also_present" if attendee.status == "officer" else attendee.status
        statuses.setdefault(attendee.person.name, set()).add(status)
    return statuses


def disputed_names(roster: Roster, rivals: Iterable[Roster]) -> list[str]:
    """The people of a roster to whom a rival gives only other statuses."""
    own = statuses_in(roster)
    others = [statuses_in(rival) for rival in rivals]
    return [
        name for name in own if any(name in statuses and own[name].isdisjoint(statuses[name]) for statuses in others)
    ]


def _score(attendee: Attendee, others: OtherWords, *, full_names: bool) -> float:
    person = attendee.person
    if any(text.startswith(person.name) for text in others.certain) and not is_titled(person.raw):
        return NON_NAME
    if _is_part_of_post(person, others):
        return PART_OF_POST
    if full_names and " " not in person.name and not person.position and not is_titled(person.raw):
        return PERSON if is_listed_member(person.name) else FRAGMENT
    score = PERSON
    if _is_run_together(person, others):
        score += RUN_TOGETHER
    if attendee.role is not None:
        score += ROLE
    if person.office is not None and attendee.listed_as in ("officer", "public"):
        score += MISPLACED_MEMBER
    if attendee.position and is_titled(attendee.position):
        score += NAME_AS_POST
    return score


def _is_part_of_post(person: PersonText, others: OtherWords) -> bool:
    """Whether the default reading has a name, or its first word, as somebody's post, ward or initials."""
    if person.name in others.posts and person.raw == person.name:
        return True
    first_word = person.name.partition(" ")[0]
    return first_word in others.initials or (first_word in others.in_posts and not is_confirmed(person))


def _is_run_together(person: PersonText, others: OtherWords) -> bool:
    """Whether a name includes the next cell: "Ann Ash Bo Elm", or "Ann Ash Hazelmoor" if that is a ward."""
    printed = person.name.removeprefix(person.honorific or "").replace("-", " ").split()
    words = [word for word in printed if len(word.strip(".")) > 1 and word.lower() not in HONORIFICS]
    if len(words) > 2 and words[-1] in others.posts:
        return True
    return sum(word[0].isupper() for word in words) > 3


def unaccounted_names(
    lines: Iterable[ListLine], roster: Roster, non_names: Set[str], *, started: bool = False
) -> list[str]:
    """Find the name-like words below the first label that are no attendee's name, post or note.

    `started` says that a heading above the lines is their label.
    """
    known = " ".join([*non_names, *(text for attendee in roster.entries for text in _texts_of(attendee))])
    known_words = {word.strip("(),;.*") for word in known.split()}
    attendees = {attendee.person.name for attendee in roster.entries}
    found: list[str] = []
    for line in lines:
        label_end = line.label[1] if line.label else 0
        label, text = line.text[:label_end], line.text[label_end:]
        started = started or (line.label is not None and not label[-1:].isdecimal())  # a page number
        if not started or all(word.islower() or word.strip("(),;.*") in known_words for word in text.split()):
            continue
        if line.label is None and heads_non_attendees(line.text):
            continue
        if line.label is not None or line.is_names or not reads_as_sentence(line.text):
            found.extend(name for name in _name_like(text) if not _is_known(name, known_words, attendees))
    return list(dict.fromkeys(found))


def _is_known(name: str, known_words: Set[str], attendees: Set[str]) -> bool:
    """Whether all words of a name are accounted for. One word after a full name, such as a role, need not be."""
    words = [word.strip(",;.*") for word in name.split()]
    return all(word in known_words for word in words) or (len(words) > 2 and name.rpartition(" ")[0] in attendees)


def _texts_of(attendee: Attendee) -> Iterator[str]:
    people: list[PersonText | None] = [attendee.person, attendee.substituting_for]
    for person in filter(None, people):
        yield from (person.name, person.raw, person.position or "", *person.notes)
    yield attendee.position or ""


def _name_like(text: str) -> Iterator[str]:
    yield from (person.name for person in find_people(text))
    for part in _PARTS.split(without_brackets(text)):
        if name_shaped(part) and is_name_cell(part) and not (starts_with_person(part) or is_job_title(part)):
            yield part.strip(" .")
