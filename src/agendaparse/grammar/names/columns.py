"""What is printed beside the names in a list of people: the headings of its columns, wards and parties."""

from collections.abc import Sequence
from typing import Literal, cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.names.job_titles import ATTENDING
from agendaparse.grammar.names.person import TITLED_NAME, PersonText, is_job_title
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.names.words import ORGANISATIONS, PARTIES
from agendaparse.grammar.text import folded_words

ColumnKind = Literal["name", "forename", "ward", "party", "role", "other"]

MIN_KNOWN_PARTIES = 2  # entries from which a list is taken to print a party after each name

_NOT_IN_PARTIES = ORGANISATIONS - {"alliance", "association", "citizens", "network", "uk", "union"}
_HEADING = regex.compile(
    rf"""(?ix)
      (?: (?P<name> (?: (?:full|{CLLR}|member) (?:['’]s)? \s+ )? names? | name \s+ of \s+ (?:{CLLR}|member)
                  | (?: sur | (?:last|family) \s* ) name )
        | (?P<forename> (?: fore | (?:first|given) \s* ) name (?:s|\(s\))? )
        | (?P<ward> (?:electoral\s+)? (?:ward|division) (?:s|\(s\))? (?: \s+ (?:name|represented) )?
                  | (?:district\s+)? electoral \s+ area )
        | (?P<party> (?:political\s+)? (?:party|group) | (?:political|party) \s+ (?:affiliation|group) )
        | (?P<role> (?:committee\s+)? role | (?:job\s+)? title | position | post | designation | status )
        | (?P<other> organisation | representing | portfolios? | department | initials )
      ) (?: (?:\s*/\s*|\s+or\s+) \p{{L}}+ )? :?                                  # "Ward / Division"
    | (?P<name> {CLLR} | member | officer | attendee )"""
)
_WARD = regex.compile(
    rf"""(?x) (?i:ward|division) \s*{LABEL_MARK}\s* (?P<ward> \p{{Lu}}.+ )         # "Ward: Mill"
    | (?P<ward> (?i:ward) \s \d{{1,2}} \b .* )                     # "Ward 3 - Mill"
    | (?i: (?:member|{CLLR}) \s for \s (?:the\s)? )?+
      (?P<ward> \p{{Lu}} [^():\t]{{1,60}} (?:\(\p{{L}}+\))? \s (?i:ward|division) )  # "Member for Mill (North) Ward"
    """
)
_AFTER_PARTY = regex.compile(
    r"""(?x) (?: ,\s | \( | \s[-–]\s ) (?P<party> \p{Lu}[\p{L} -]{2,30}? )   # ", Labour", "(Labour"
    \)? (?: , | \s[-–] ) \s
    (?P<ward> \p{Lu} (?: [^():;\t] | \(\p{L}+\) ){1,60} \s (?:Ward|Division) ) \)? \.? $   # "Mill (North) Ward"
    """
)


def column_kind(heading: str) -> ColumnKind | None:
    """What the column under a heading holds: "party" for "Political Group". None for any other text."""
    match = _HEADING.fullmatch(heading)
    return cast("ColumnKind", match.lastgroup) if match else None


def column_kinds(headings: Sequence[str]) -> list[ColumnKind | None]:
    """The kind of each column of a header row. Beside "Surname", "Name" heads the forenames."""
    words = [heading.lower() for heading in headings]
    return ["forename" if word == "name" and "surname" in words else column_kind(word) for word in words]


def is_column_header(text: str) -> bool:
    """Whether a text is a usual heading of a column in a list of people: "Name", "Job title"."""
    return column_kind(text) is not None


def stated_ward(text: str) -> str | None:
    """The ward in a text that says it is one: "Mill Ward", "Ward: Mill". "Cllr Jo Ward" is a person."""
    match = _WARD.fullmatch(text.strip(" ()-–,.:"))
    if match is None or TITLED_NAME.search(match["ward"]) or is_job_title(match["ward"]):
        return None
    last = match["ward"].rpartition(", ")[2]
    is_list_of_places = " and " in last or " & " in last or not last.lower().endswith((" ward", " division"))
    return str(match["ward"] if is_list_of_places else last)


def party_and_ward(text: str) -> tuple[str | None, str | None]:
    """The known party and the stated ward in the words after a name: ", Labour, Mill Ward"."""
    parts = [part.strip(" .;") for part in text.split(",")]
    party = next((part for part in parts if part.lower() in PARTIES), None)
    return party, stated_ward(", ".join(part for part in parts if part != party))


def ward_after_party(text: str) -> str | None:
    """The ward that ends a line. The party before it shows where it starts: "(Labour) - Mill, Weir and Quay Ward"."""
    if "Ward" not in text and "Division" not in text:
        return None
    matches = _AFTER_PARTY.finditer(text, overlapped=True)
    ward = next((str(match["ward"]) for match in matches if match["party"].lower() in PARTIES), "")
    return ward if stated_ward(ward) == ward else None


def gives_parties(people: Sequence[PersonText]) -> bool:
    """Whether each name has a party or one other remark in its place: "Ash (Labour), Elm (Green), Fir (Our Town)"."""
    known = [person for person in people if person.party]
    if len(known) < MIN_KNOWN_PARTIES or any(map(sole_remark, known)):
        return False
    return all(person.party or person.role or sole_remark(person) for person in people)


def sole_remark(person: PersonText) -> str | None:
    """The only words after a name, if they are a proper name and no post, ward or public body: "Our Town"."""
    remarks = [remark for remark in (*person.notes, person.position) if remark]
    if len(remarks) != 1 or not remarks[0][0].isupper():
        return None
    remark = remarks[0]
    if not _NOT_IN_PARTIES.isdisjoint(folded_words(remark)):
        return None
    return None if is_job_title(remark) or stated_ward(remark) or ATTENDING.match(remark) else remark
