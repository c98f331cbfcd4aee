"""Read the people under an attendance label, where initials and a surname suffice and posts may be shared."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import islice, pairwise, takewhile

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.membership import is_party
from agendaparse.grammar.meetings.venues import ONLINE
from agendaparse.grammar.names.boundaries import is_one_long_name, tokenise
from agendaparse.grammar.names.first_names import is_first_name
from agendaparse.grammar.names.job_titles import separate_post
from agendaparse.grammar.names.parse import PersonText, parse_people
from agendaparse.grammar.names.person import is_job_title, is_listed_member, name_shaped
from agendaparse.grammar.names.shared_words import write_out
from agendaparse.grammar.names.split import is_run_on
from agendaparse.grammar.names.titles import CHAIR, PRESIDER, VICE
from agendaparse.grammar.names.words import HONORARY, PRINCIPAL_COUNCILS, SECOND_SURNAMES
from agendaparse.grammar.text import fold
from agendaparse.grammar.vocabulary import cached

_INITIALLED_NAME = rf"""
    (?!Y\s+Cyng) (?: \p{{Lu}}{{1,2}}\s | (?:\p{{Lu}}(?:\.\s?|\s)){{1,3}} ) \s?      # "AB", "A. B.", but not "BBC Wales"
    \p{{Lu}}[\p{{L}}'’\-]{{2,}}+ (?:\s(?:{SECOND_SURNAMES})\b)?+                    # "Rees Jones"
    (?:\s*\([^()]*\))?+"""
_SEPARATOR = r"(?:\s*[,;]\s*(?:(?:and|&)\s+)?|\s+(?:and|&)\s+)"
INITIALLED = regex.compile(
    rf"{_INITIALLED_NAME} (?: \s+[-–—]\s[^\n]{{3,80}} | (?:{_SEPARATOR}{_INITIALLED_NAME})*+ \.? )", regex.VERBOSE
)
"""A list of names with initials, or one such name and a post."""
CLOSED_LIST = regex.compile(r"\s(?:and|&)\s[^,;]*$")  # no more names are to come
_TWO_WORDS = regex.compile(r"\p{Lu}\p{L}+ \p{Lu}[\p{L}'’\-]+")
_DEPUTY = regex.compile(
    r"""(?x) \bDeputy[ ] (?P<name> \p{Lu}[\p{L}'’\-]+ (?:[ ]\p{Lu}[\p{Ll}'’][\p{L}'’\-]+){1,2} )
    (?= $ | [,.;\n\t] | [ ]\( | [ ]and[ ] | [ ]\p{Lu}{2} )"""
)
_SHARED_POST = regex.compile(
    r"""
    \( (?P<who>both|all) \s (?: (?:of|from) \s )?     # "(both from Legal Services)"
    (?!Items?\b) (?P<post> \p{Lu} [^()]{2,80} ) \) $  # not "(all Items)"
    """,
    regex.VERBOSE,
)
_FOOTNOTE_MARKS = dict.fromkeys(map(ord, "*†‡"))
_MISPLACED_HYPHEN = regex.compile(  # "Ann Ash-Chairman", and "Ann Ash- Elm," broken at the end of a line
    rf"""(?x) - (?<=(?P<name>\p{{Lu}}[\p{{L}}.]*[ ]\p{{Lu}}[\p{{L}}'’]+)-) (?<!Co-)
    (?: (?= (?P<post> {VICE}? (?:{CHAIR}|Clerk|{HONORARY}) ) )
      | [ ] (?! {PRESIDER}|Clerk|{HONORARY} ) (?= \p{{Lu}}\p{{Ll}}+ (?:,|\sand\s) ) )"""
)
_SPACED_HYPHEN = regex.compile(  # "Cllr A Ash – Elm,"; at the end of a list, the word is more often a ward or a note
    r"(?<=\p{Lu}[\p{L}.]* \p{Lu}\p{Ll}+) [-–] (?=(?P<word>\p{Lu}\p{Ll}+)"
    rf"(?:[,;]| and | \(|(?<= (?:{SECOND_SURNAMES}))\.?$))"
)
_ATTENDANCE_NOTE = regex.compile(
    rf"""(?ix) {ONLINE} | late | part | absent | excused | away | abroad | holidays? | vacation | ill | unwell | sick
    | hospital | medical | personal | family | \w+ness | \w{{5,}}ing | working"""
)
_HAS_WARD = regex.compile(rf"(?i)\b(?:ward|{'|'.join(PRINCIPAL_COUNCILS)}) [^,;]*$")  # "District Cllr A Ash"
_SUBJECT_OF_POST = regex.compile(r"[^,]*\s(?:of|for|Council)\s")
_CHAMBER_OR_REMOTE = (("C",), ("R",))  # as the first note
_INITIAL = regex.compile(r"\p{Lu}\.?")
_PAGE_NUMBER = regex.compile(r"\s\d{1,3}$(?<!(?i:ward|district|division|seat|place|zone|items?|minutes?)\s\d+)")
_REMARK = regex.compile(r"\b(?!and\b)\p{Ll}{3}")
MAX_LEAD = 15  # characters before the first name of a list
MAX_REMARK_AT_END = 8  # words
MIN_FULL_NAMES = 3  # two-word names from which a list is taken to use first names and surnames


def people_listed(text: str) -> list[PersonText]:
    """Read the people of a list under its label. A tab separates a name from the cell beside it."""
    return list(_people_listed(text))


@cached(maxsize=1024)  # competing readings share most of their lines
def _people_listed(text: str) -> list[PersonText]:
    text = write_out(text.translate(_FOOTNOTE_MARKS))
    if text.count(")") > text.count("("):  # the bracket opened before the label
        text = text.removesuffix(").").removesuffix(")")
    if "-" in text:
        text = _MISPLACED_HYPHEN.sub(_with_hyphen_fixed, text)
    people = parse_people("\n".join(map(_with_post_apart, text.split("\n"))), listed=True)
    if "Deputy " in text:
        people = _with_deputies(text, people)
    return _with_shared_posts(_without_firms(text, _with_bracketed_initials(_with_shared_surnames(text, people))))


def _with_hyphen_fixed(hyphen: regex.Match[str]) -> str:
    if not name_shaped(hyphen["name"]):
        return hyphen.group()
    return " - " if hyphen["post"] else "-"


def with_surname_joined(text: str) -> str:
    """Close the only dash in a line of several names, if the one word after it can be the rest of a surname.

    This is not for a list of members, where the word may be a ward or a reason for absence.
    """
    dash = _SPACED_HYPHEN.search(text) if text.count(" - ") + text.count(" – ") == 1 else None
    if dash is None or "\n" in text or tokenise(dash["word"]).classes != "N" or is_party(dash["word"]):
        return text
    if _ATTENDANCE_NOTE.fullmatch(dash["word"]) or _HAS_WARD.search(text, 0, dash.start()):
        return text
    people = parse_people(text, listed=True)
    if len(people) < 2 or any(person.position and person.position != dash["word"] for person in people):
        return text
    return f"{text[: dash.start()]}-{text[dash.end() :]}"


def _with_post_apart(line: str) -> str:
    """Put a tab before the post in a line that is one entry: "Ann Ash Head of Parks and Clean Air"."""
    if (apart := separate_post(line)) == line:
        return line
    post = apart.partition("\t")[2]
    has_more_names = ("," in post or tokenise(post).names) and not _SUBJECT_OF_POST.match(post)
    return line if has_more_names or is_run_on(line) else apart


def _without_firms(text: str, people: list[PersonText]) -> list[PersonText]:
    """Read a name as the organisation of the person before it, if the form of the list shows it to be one.

    That is so if everybody else has an honorific or an initial, and each is followed by a post or by such a name:
    "Mrs A Ash, Director, Mr B Elm, Hazel Moor". After a post, the name may be a person's and is kept.
    """
    firms = {at for at in range(1, len(people)) if _may_be_firm(people[at], people[at - 1], text)}
    others = {at: person for at, person in enumerate(people) if at not in firms}
    if not firms or not _are_formal_visitors(list(others.values())):
        return people
    kept = []
    for at, person in others.items():
        if at + 1 in firms:
            kept.append(replace(person, notes=(*person.notes, people[at + 1].name)))
        elif person.position or person.notes or "," in person.raw:
            kept.append(person)
        else:
            return people  # the list does not describe everybody, so a bare name may be another person
    return kept


def _may_be_firm(entry: PersonText, before: PersonText, text: str) -> bool:
    """Whether a bare name is where the post of the person before it would be: "Mr B Elm, Hazel Moor"."""
    is_bare = entry.raw.rstrip(".") == entry.name and not is_confirmed(entry)
    return is_bare and not before.position and f"{before.raw}, {entry.raw}" in text


def _are_formal_visitors(people: Sequence[PersonText]) -> bool:
    """Whether all have an honorific or an initial, none is a councillor, and at least one has a post."""
    are_formal = all(is_formal(person) and not person.office for person in people)
    return are_formal and any(person.position for person in people)


def is_formal(person: PersonText) -> bool:
    """Whether a name has an honorific or starts with an initial."""
    return person.honorific is not None or _INITIAL.fullmatch(person.name.partition(" ")[0]) is not None


def is_confirmed(person: PersonText, is_post: Callable[[str], bool] = bool) -> bool:
    """Whether a title, an initial, a role, a post or a party shows that some words are a name."""
    is_marked = person.office or person.role or person.party or (person.position and is_post(person.position))
    return bool(is_marked) or is_listed_member(person.name) or is_formal(person)


def is_mostly_names(text: str, people: Sequence[PersonText]) -> bool:
    """Whether a text is a list in spite of a remark in it: it starts and continues with names."""
    if len(people) < MIN_FULL_NAMES or people[0].start > MAX_LEAD:
        return False
    gaps = [text[before.end : after.start] for before, after in pairwise(people)]
    remarks = sum(_REMARK.search(gap) is not None for gap in gaps)
    words_at_end = text[people[-1].end :].split()
    if remarks:
        return 2 * remarks <= len(gaps) and not words_at_end
    return len(words_at_end) <= MAX_REMARK_AT_END


def is_plausible_list(people: Sequence[PersonText], lines: Iterable[str], strays: int) -> bool:
    """Whether some names are a list of people, and not capitalised words picked out of headings or running text.

    Args:
        people: The names.
        lines: The lines that they were read from. One that ends with a page number counts against the list.
        strays: The number of other lines among these, which name nobody.
    """
    confirmed = sum(is_confirmed(person, is_job_title) for person in people)
    if 2 * confirmed >= len(people):
        return True
    entries_of_contents = sum(_PAGE_NUMBER.search(line) is not None for line in lines)
    return strays + 2 * entries_of_contents <= sum(" " in person.name for person in people)


def _with_shared_posts(people: list[PersonText]) -> list[PersonText]:
    """Give the post in "A Ash and B Elm (both Legal Services)" to the people before it who have none."""
    found = list(people)
    for at, person in enumerate(people):
        shared = _SHARED_POST.search(person.raw) if person.raw.endswith(")") else None
        if shared is None:
            continue
        before = takewhile(lambda index: people[index].raw.endswith(people[index].name), range(at - 1, -1, -1))
        for index in (at, *islice(before, 1 if shared["who"] == "both" else None)):
            found[index] = replace(found[index], position=shared["post"]) if not found[index].office else found[index]
    return found


def _with_bracketed_initials(people: list[PersonText]) -> list[PersonText]:
    """Keep the initials that distinguish namesakes in "Ash (B), Ash (C), Elm". If most have one, it is a party."""
    marked = [
        person for person in people if " " not in person.name and person.notes and _INITIAL.fullmatch(person.notes[0])
    ]
    is_attendance_mark = len(people) == 1 and people[0].notes[:1] in _CHAMBER_OR_REMOTE
    if not marked or is_attendance_mark or 2 * len(marked) > len(people) + 1:
        return people
    return [
        replace(person, name=f"{person.name} ({person.notes[0]})", notes=person.notes[1:])
        if person in marked
        else person
        for person in people
    ]


def _with_deputies(text: str, people: list[PersonText]) -> list[PersonText]:
    """Read the list again if it has "Deputy Ann Ash", an office in the City of London and otherwise part of a post."""
    names = {found["name"] for found in _DEPUTY.finditer(text) if name_shaped(found["name"])}
    if not names:
        return people
    plain = _DEPUTY.sub(lambda found: found["name"] if found["name"] in names else found.group(), text)
    again = parse_people(plain, listed=True)
    return [
        replace(person, office="Deputy", raw=f"Deputy {person.raw}") if person.name in names else person
        for person in again
    ]


def _with_shared_surnames(text: str, people: list[PersonText]) -> list[PersonText]:
    """Complete "Bo and Cy Elm" in a list that gives everybody else a first name and a surname."""
    single = [at for at, person in enumerate(people) if " " not in person.name.removeprefix(f"{person.honorific} ")]
    if len(single) != 1 or len(people) < MIN_FULL_NAMES or single[0] == len(people) - 1:
        return people
    first, second = people[single[0]], people[single[0] + 1]
    given, _, shared = second.name.partition(" ")
    if (
        not given[1:].islower()
        or (first.honorific or second.honorific)
        or "-" in first.name
        or not any(f"{first.name} {word} {given}" in text for word in ("and", "&"))
    ):
        return people
    if second is people[-1] and not is_first_name(fold(first.name)):  # "and" ends any list: "Bo Elm, Oak and Di Yew"
        return people
    return [replace(person, name=f"{person.name} {shared}") if person is first else person for person in people]


def split_long_name(person: PersonText) -> list[PersonText]:
    """Split a name of four, six or more words into people whose commas are missing: "Ann Ash Bo Elm"."""
    names = _TWO_WORDS.findall(person.name) if person.honorific is None else []
    is_in_pairs = len(names) > 1 and " ".join(names) == person.name and names[1] in person.raw
    if not is_in_pairs or is_one_long_name(person.name.split()):
        return [person]
    at = person.raw.index(names[1])
    first = PersonText(names[0], person.office, raw=person.raw[:at].rstrip(), start=person.start)
    rest = replace(person, name=" ".join(names[1:]), raw=person.raw[at:], start=person.start + at)
    return [first, *split_long_name(rest)]


@lru_cache(maxsize=2048)
def surname(name: str) -> str:
    """The folded surname of a name, for comparing people quickly."""
    words = fold(name.partition(", ")[0].partition(" (")[0]).split()  # "Brown, G", "Brown (G)"
    return words[-1].strip(".,") if words else ""
