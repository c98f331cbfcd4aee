"""Read one entry or line of a list of people. Attendance, membership and recorded votes all use this."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.attendees import is_confirmed, people_listed
from agendaparse.grammar.names.columns import party_and_ward
from agendaparse.grammar.names.job_titles import separate_post
from agendaparse.grammar.names.parse import PersonText, is_job_title, parse_people, starts_with_person
from agendaparse.grammar.names.person import (
    ANY_NAME,
    HONORIFIC,
    OFFICE,
    PARTICLE,
    is_plural_office,
    is_post_nominal,
    name_shaped,
)
from agendaparse.grammar.names.surnames import PLAIN_SURNAME, may_be_surname
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.names.words import OFFICE_KINDS

_SURNAME_FIRST = regex.compile(  # "Ash, A.B.", "DE WITT, P.", "Elm, Mrs D. (Chair)"
    rf"""(?x) (?:(?P<office>{OFFICE})\s+)?
    (?P<surname> {PARTICLE}* \p{{Lu}}[\p{{L}}'’\-]+ (?:\s\p{{Lu}}[\p{{L}}'’\-]+)? ) \s?,\s*
    (?P<initials> (?:{HONORIFIC}\s)? \p{{Lu}} (?:\.?\s?\p{{Lu}}){{0,2}} \.? )
    (?P<rest> (?: \s*[(\t].* | \s[-–].* | ,\s.* )? )"""
)
# The gap between two names whose initials come last: "Ash, A. Elm, B.", "Ash, A.J. and Elm, B.".
_AFTER_INITIALS = regex.compile(r"[;,]?\s(?<=,\s?(?:\p{Lu}\.?\s?){1,3}[;,]?\s)(?:and\s)?(?=\p{L}[\p{L}'’])")
# The gap between two entries in a list of people.
_ENTRY_BREAK = regex.compile(
    r"[;\n]\s*"  # "Ann Ash; Bob Elm"
    r"|\s(?<=\sWard\s)(?=\p{Lu}\S*\s\p{Lu})"  # "North Ward Bob Elm", but not "North Ward Member"
    rf"|\s(?={CLLR}\b)(?<!\b(?i:{'|'.join(OFFICE_KINDS)})\s)"  # "Ann Ash Cllr Elm", but not "County Cllr Elm"
)
_LAST_WORD_OF_ENTRY = regex.compile(r"\p{Lu}\p{Ll}++(?=\.?$|\s*[(,;\t]|\s(?:[-–&]|and)\s)")
_OWN_TITLE = regex.compile(rf"{CLLR}\.?\s.*+(?<![,&]|\sand)")
_DESCRIBED = regex.compile(  # "Cllr Ash, Hazel Moor", "Ann Ash, Alder Ward"
    rf"""(?x) {CLLR}\.?\s [^,:|]++ [,:|]\s (?! (\p{{Lu}}\S+\s\p{{Lu}}\S+) ,\s (?1) \s(?:and|&)\s (?1) $ )  # not a list
      (?=\p{{Lu}}) (?P<words> [^,]++ (?:,[^,]++)? ) (?<!\sand|&)
    | [^,]++ ,\s (?P<words> [^,]++ ) (?<=\sWard)
    """
)


def read_entry(text: str, *, is_certain: bool = True) -> list[PersonText]:
    """Read the people in a line or cell.

    Args:
        text: The line. A tab separates a name from the cell beside it.
        is_certain: Whether it is known to start with a name, so that a surname alone or "Rose Hill" is one.
    """
    if inverted := inverted_entries(text):
        return [person for found in inverted for person in read_inverted(found)]
    people = people_listed(text)
    if not is_certain or (people and (people[0].start == 0 or starts_with_person(people[0].raw))):
        return people
    return read_as_members(separate_post(text)) or people


def inverted_entries(text: str) -> list[regex.Match[str]]:
    """The entries of a line such as "Ash, A. and Elm, B."; none unless all have the surname first."""
    if "," not in text:
        return []
    for parts in (text.split("; "), [text], _AFTER_INITIALS.split(text)):
        found = [entry for entry in map(surname_first, parts) if entry is not None]
        if len(found) == len(parts):
            return found
    return []


def read_as_members(text: str, office: str | None = None) -> list[PersonText]:
    """Read a text as if "Councillors:" headed it, and give `office` to the names that this heading reaches."""
    heading = "Councillors: "
    people = parse_people(heading + text, listed=True)
    placed = (replace(person, start=person.start - len(heading), end=person.end - len(heading)) for person in people)
    return [
        person if person.raw.startswith(person.office or "") else replace(person, office=office) for person in placed
    ]


def plural_office(text: str) -> str | None:
    """The office at the start of a line that also applies to the lines below: "Cllrs" in "Cllrs Ash"."""
    name = ANY_NAME.match(text)
    return name["office"] if name is not None and is_plural_office(name["office"] or "") else None


def without_descriptions[T](found: Iterable[tuple[PersonText, T]], lines: Iterable[str]) -> list[tuple[PersonText, T]]:
    """Turn the wards and portfolios that were read as people into notes.

    They are recognised if most entries have one, if each person has a line and a title of their own, or if a ward
    follows a party.

    Args:
        found: The people of the list, each with their source.
        lines: The lines of the list.
    """
    entries = _ENTRY_BREAK.split("\n".join(lines))
    if len(entries) == 1 and not entries[0].endswith(" Ward"):
        return list(found)
    described = [match for match in map(_DESCRIBED.fullmatch, entries) if match]
    if len(described) < max(2, len(entries) / 2):
        all_titled = len(entries) > 2 and all(map(_OWN_TITLE.fullmatch, entries))
        described = [
            match
            for match in described
            if all(party_and_ward(match["words"])) or (all_titled and not _is_list(match.group()))
        ]
    if not described or _is_ward_a_surname([match["words"] for match in described]):
        return list(found)
    kept: list[tuple[PersonText, T]] = []
    for person, source in found:
        is_bare = not (starts_with_person(person.raw) or is_confirmed(replace(person, office=None)))
        if kept and is_bare and any(person.name in match["words"] for match in described):
            holder, source = kept.pop()
            person = replace(holder, notes=(*holder.notes, person.name))
        kept.append((person, source))
    return kept


def _is_ward_a_surname(texts: Sequence[str]) -> bool:
    """Whether all the texts may be people and only one ends in "Ward". A list of wards has that word in all or none."""
    with_word = [text for text in texts if text.endswith(" Ward")]
    return len(with_word) == 1 and len(texts) > 1 and all(map(name_shaped, texts))


def with_whole_names[T](found: list[tuple[PersonText, T]], lines: Sequence[str]) -> list[tuple[PersonText, T]]:
    """In a list of full names, restore a surname that was taken for a remark: "Councillor Bo Senior"."""
    full_names = sum(" " in person.name for person, _ in found)
    if full_names == len(found) or 2 * full_names <= len(found):
        return found
    return [(_with_surname(person, lines), source) for person, source in found]


def _with_surname(person: PersonText, lines: Sequence[str]) -> PersonText:
    """Read a person's line again with a plain surname in the place of the word after their only name."""
    if " " in person.name:
        return person
    for line in lines:
        before, name, after = line.partition(f" {person.name} ")
        word = _LAST_WORD_OF_ENTRY.match(after)
        if word is None or not may_be_surname(word.group()):
            continue
        plain = f"{person.name} {PLAIN_SURNAME}"
        printed = f"{person.name} {word.group()}"
        for other in read_entry(before + name + PLAIN_SURNAME + after[word.end() :]):
            if other.name == plain:
                return replace(other, name=printed, office=person.office, raw=other.raw.replace(plain, printed))
    return person


def _is_list(entry: str) -> bool:
    """Whether three or more names of one length share a title: "Cllr Oak, Fir and Yew"."""
    lengths = [person.name.count(" ") for person in people_listed(entry)]
    return len(lengths) > 2 and len(set(lengths)) == 1


def surname_first(text: str) -> regex.Match[str] | None:
    """Match one entry whose initials follow its surname and a comma."""
    found = _SURNAME_FIRST.fullmatch(text) if "," in text else None
    if found is None or is_post_nominal(found["initials"]) or _starts_another_name(found["rest"]):
        return None
    initials = found["initials"].split()[-1]
    is_abbreviation = " " in found["surname"] and initials.isalpha() and len(initials) > 1  # "Ann Ash, CPO"
    return None if is_abbreviation or (len(initials) == 3 and initials.isalpha()) else found


def _starts_another_name(rest: str) -> bool:
    """Whether the text after a name starts another name after a comma."""
    return rest.startswith(",") and not is_job_title(rest[1:]) and not is_post_nominal(rest[1:].strip())


def read_inverted(found: regex.Match[str]) -> list[PersonText]:
    """Read "Ash, A.B. (Chair)". The name keeps its printed order."""
    initials = found["initials"]
    name = f"{found['surname']}, {initials if initials.count('.') > 1 else initials.rstrip('.')}"
    placeholder = f"{found['office'] or 'Mr'} {PLAIN_SURNAME}"
    people = people_listed(placeholder + found["rest"])[:1]
    raw = found.group().partition("\t")[0]
    return [replace(person, name=name, honorific=None, raw=raw, end=len(raw)) for person in people]
