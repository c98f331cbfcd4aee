"""Doubtful words in a list of names, which the rest of the minutes decide.

"Cllrs Ash Elm and Oak" may lack a comma or start with a first name. "Cllrs Ash and Elm, Oak" may end with a member or
with a place. Both are taken as printed unless the minutes use the word in the other way.
"""

from collections.abc import Sequence, Set
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block
from agendaparse.extractors.minutes.attendance.roster import Attendee, Roster
from agendaparse.grammar.listed import SURNAMES
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.known import may_lack_comma, split_by_mentions
from agendaparse.grammar.names.parse import PersonText, find_people
from agendaparse.grammar.names.person import MEMBERS
from agendaparse.grammar.names.words import SURNAMES_TOO


def restore_commas(blocks: Sequence[Block], roster: Roster) -> None:
    """Split the entries that the minutes show to be two full names: "Ann Ash Bo Elm"."""
    if not any(may_lack_comma(entry.person) for entry in roster.entries):
        return
    text = "\n".join(block.text for block in blocks)
    people = roster.people
    entries: list[Attendee] = []
    restored: set[str] = set()
    repeats: list[Attendee] = []  # later statements about the restored people, which can now be merged
    for entry in roster.entries:
        parts = split_by_mentions(entry.person, people, text)
        if entry.person.name in restored:
            repeats.append(entry)
        else:
            entries += _entries_for(parts, entry)
        if len(parts) > 1:
            restored.update(person.name for person in parts)
    roster.set_entries(entries)
    for entry in repeats:
        roster.add(entry)


def _entries_for(people: Sequence[PersonText], entry: Attendee) -> list[Attendee]:
    """An entry for each person whom one entry held. Its role and post belong to the last."""
    others = (
        Attendee(person, entry.status, sources=entry.sources, listed_as=entry.listed_as) for person in people[:-1]
    )
    return [*others, replace(entry, person=people[-1])]


def resolve_surnames(blocks: Sequence[Block], roster: Roster) -> None:
    """Split the entries that hold several surnames, and drop places. `blocks` is the whole text of the minutes."""
    members = [attendee for attendee in roster.entries if _has_office_alone(attendee.person)]
    if 2 * sum(" " not in attendee.person.name for attendee in members) < len(members) - 1:
        return  # the list gives first names or initials
    places = _places(members, blocks)
    listed = {surname(attendee.person.name) for attendee in roster.entries}
    roster.set_entries(
        [part for attendee in roster.entries if attendee not in places for part in _split(attendee, listed, blocks)]
    )


def _has_office_alone(person: PersonText) -> bool:
    return person.office is not None and person.honorific is None and person.name in person.raw


def _split(member: Attendee, listed: Set[str], blocks: Sequence[Block]) -> list[Attendee]:
    """An entry for each word of a name, if the words before the last are members who are not `listed` otherwise."""
    person = member.person
    *before, last = person.name.split()
    is_doubtful = before and _has_office_alone(person) and listed.isdisjoint(map(surname, before))
    if not is_doubtful or MEMBERS.is_added(person.name) or not all(_is_member(word, blocks) for word in before):
        return [member]
    others = (PersonText(word, person.office, raw=word) for word in before)
    return _entries_for([*others, replace(person, name=last, raw=person.raw[person.raw.find(last) :])], member)


def _places(members: Sequence[Attendee], blocks: Sequence[Block]) -> list[Attendee]:
    """The words after a complete list that are printed elsewhere without an office, or that end several lists."""
    last = [attendee for before, attendee in pairwise(members) if _follows_list(before.person, attendee)]
    last = [attendee for attendee in last if not _is_member(attendee.person.name, blocks)]
    return [attendee for attendee in last if len(last) > 1 or _is_printed_again(attendee.person.name, blocks)]


def _follows_list(before: PersonText, member: Attendee) -> bool:
    """Whether a single word is the last of its clause, after "and" and one more name."""
    if not member.person.raw.rstrip(".").isalpha():
        return False
    pair = f"{before.raw}, {member.person.name}"
    around = (source.text.partition(pair) for source in member.sources if pair in source.text)
    return any(start.endswith((" and ", " & ")) and rest[:1] in ".;" for start, _, rest in around)


def _is_member(word: str, blocks: Sequence[Block]) -> bool:
    people = (person for block in blocks if word in block.text for person in find_people(block.text))
    return word in SURNAMES or any(person.name == word and person.office is not None for person in people)


def _is_printed_again(word: str, blocks: Sequence[Block]) -> bool:
    """Whether a word that is no everyday word is printed twice, other than at the end of somebody's name."""
    texts = [block.text for block in blocks if word in block.text or word.upper() in block.text]
    uses = sum(text.count(word) + text.count(word.upper()) for text in texts)
    is_name = any(person.name.endswith(word) for text in texts for person in find_people(text))
    return uses > 1 and not is_name and word.lower() not in SURNAMES_TOO
