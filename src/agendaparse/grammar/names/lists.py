"""Assemble the segments of a list into people: spread offices, attach roles and posts, and drop uncertain names."""

import itertools
from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.listed import SURNAMES
from agendaparse.grammar.names.boundaries import starts_with_name, tokenise
from agendaparse.grammar.names.job_titles import (
    ARTICLE,
    clean_title,
    is_lower_case_post,
    names_organisation,
    starts_with_post,
)
from agendaparse.grammar.names.person import (
    ANY_NAME,
    HONORARY_POST,
    MEMBERS,
    PersonText,
    build_person,
    has_name_words,
    is_clerk,
    is_job_title,
    is_plural_office,
    is_staff,
    name_shaped,
    parse_role,
    post_kind,
    singular_office,
)
from agendaparse.grammar.names.segments import (
    ROLE_AT_END,
    NameSegment,
    apply_post,
    is_key,
    read_among_words,
    read_trailing,
    with_remark,
)
from agendaparse.grammar.names.surnames import is_rare_name, may_be_surname
from agendaparse.grammar.names.titles import CIVIC_HEAD
from agendaparse.grammar.names.words import CIVIL_HONORIFICS, RARE_SURNAMES, SERVICE_POST, SURNAMES_TOO
from agendaparse.grammar.sentences import sentence_end

_INITIAL_FIRST = regex.compile(r"\p{Lu}\.?\s")
_TAKES_REMIT = regex.compile(rf"(?i)\b(?:for|of|services?|{SERVICE_POST})\b")
_CIVIC_OFFICE = regex.compile(CIVIC_HEAD, regex.IGNORECASE)
_START_OF_POST = regex.compile(r",\s(?P<words>\p{Lu}[\p{L} -]{2,60}\s(?:and|&)\s)")  # ", Harbour Services and "
_SURNAME = regex.compile(r"\p{Lu}[\p{Ll}'’][\p{L}'’\-]++(?:\s?\([^()]*\))?\.?")
_SURNAME_AND_POST = regex.compile(r"\p{Lu}\p{Ll}[\p{L}'’\-]+ \([^()]+\)")
_SURNAME_AND_INITIAL = regex.compile(  # "Councillors Ash, Elm B and Elm C"
    r"(?P<surname>\p{Lu}[\p{L}'’\-]{2,}+) (?P<initial>\p{Lu})(?=\.?(?:[,;]| \(| and )|\.?$(?<= and \S+ \S+))"
)
_PLAIN_ENTRY = regex.compile(  # "Bo Elm (Chair)", "B. C. Elm", "Elm"
    r"(?P<given>\p{Lu}\p{Ll}++ |(?:\p{Lu}\.? )*+)(?P<surname>\p{Lu}\p{Ll}++)(?P<rest>(?: \([^()]*\))?)\.?"
)
_RANKS = ("Principal", "Assistant", "Chief", "Lead", "Trainee")  # posts that also start the titles of others
_OCCUPATION_ENDINGS = ("ist", "yst", "er", "or", "ant", "ent", "ect", "ian", "ive")
_NOTE_START = regex.compile(r" (?:\(|[-–—] )")
_LOWER_CASE_NEXT = regex.compile(r"\s+\p{Ll}")
_EVERYDAY_SURNAMES = SURNAMES_TOO | RARE_SURNAMES
_MAX_REMARK = 4  # words after a name that do not turn a list into a sentence
_LOOK_AHEAD = 40  # segments
_MAX_POST_PART = 60  # characters in a part of a job title after a comma


def assemble(text: str, segments: Sequence[NameSegment], *, listed: bool = False) -> list[PersonText]:
    """Assemble the segments of a list into people.

    Args:
        text: The list.
        segments: The segments between its separators, in printed order.
        listed: Whether the context shows that it is a list of people.

    Returns:
        The people. Words with no evidence of being a name are left out.
    """
    people = _ListParser(text, segments, listed=listed, known=listed)
    beside = (
        segment
        for above, segment in itertools.pairwise(segments)
        if above.person and segment.person and segment.separator != "\n"
    )
    shared = any(segment.cell for segment in beside)  # a cell beside several names is their constituency
    for index, segment in enumerate(segments):
        people.process(index, segment)
        if segment.cell and not shared and people.found:
            for cell in segment.cell.split("\t"):
                people.found[-1] = apply_post(people.found[-1], cell)
    return people.people()


@dataclass(slots=True)
class _Office:
    """An office that is printed once for several names.

    Attributes:
        title: The office in the singular, or None if none applies.
        plural: Whether it was printed in the plural.
        spread: How many people it was given to.
        civil: Whether one of them had an honorific such as "Mrs".
        closed: Whether its list has ended with "and".
        last: The last office that anybody had, which a surname alone takes up again.
    """

    title: str | None = None
    plural: bool = False
    spread: int = 0
    civil: bool = False
    closed: bool = False
    last: str | None = None

    def is_called(self, title: str) -> bool:
        """Whether a title is this office, with or without its full stop."""
        return title.rstrip(".") == (self.title or "").rstrip(".")

    def record(self, person: PersonText) -> None:
        """Count a person who has an office. Under a plural, the first one's office stays the one to resume."""
        if person.office is None:
            return
        self.spread += 1
        if not (self.plural and self.last):
            self.last = person.office


@dataclass(slots=True)
class _ListParser:
    """The state of a list while it is read."""

    text: str
    segments: Sequence[NameSegment]
    found: list[PersonText] = field(default_factory=list)
    uncertain: list[bool] = field(default_factory=list)
    office: _Office = field(default_factory=_Office)
    role: str | None = None  # printed before the person it belongs to
    position: str | None = None
    roles_lead: bool = False  # whether the list puts roles before names
    posts_lead: bool = False  # whether it puts posts before names
    sentence: bool = False  # whether the list has turned into a sentence
    listed: bool = False  # whether the context shows that it is a list
    known: bool = False  # whether one untitled name was confirmed, which confirms the others
    clause: int = 0  # the number of people before the current clause

    def people(self) -> list[PersonText]:
        """The people, without the uncertain ones."""
        return [person for person, unsure in zip(self.found, self.uncertain, strict=True) if self.known or not unsure]

    def process(self, index: int, segment: NameSegment) -> None:
        """Process the next segment."""
        if segment.separator in (";", "\n"):
            self._start_clause(segment)
        if self.listed and segment.kind in ("other", "job") and _SURNAME_AND_POST.fullmatch(segment.value):
            segment = _as_person(self.text, segment)
        self._start_office(segment)
        if segment.kind in ("other", "job", "office"):
            segment = self._name_by_context(index, segment) or self._name_by_place(index, segment) or segment
            self._start_office(segment)
        if self._is_unusual_post(segment):
            segment = segment._replace(kind="job", value=self.text[segment.start : segment.end].rstrip("."))
        if segment.kind in ("other", "job") and len(self.found) > self.clause:
            segment = self._without_role(segment)
        if segment.kind == "role":
            self._process_role(index, segment)
        elif segment.kind == "office":
            self._process_office(index, segment)
        elif segment.kind in ("job", "qualifier") and self._belongs_to_last(index, segment):
            self._add_to_last(segment)
        elif segment.kind == "job":
            before = self.position if segment.separator == "and" else None  # "the Clerk and RFO, Ann Ash"
            self.position = f"{before} and {segment.value}" if before else clean_title(segment.value)
        else:
            self._process_name(segment)

    def _start_clause(self, segment: NameSegment) -> None:
        """Start a clause after a semicolon or line break, where a completed list or an honorific ends the office."""
        self.clause = len(self.found)
        if self.office.closed and segment.separator == "\n":  # "Cllrs Ash, Elm and Fir" / "A Oak, Town Clerk"
            self.office.title = None
        has_honorific = segment.person is not None and segment.person.office is None and not segment.untitled
        if has_honorific and not self._surnames_follow(segment):
            self.office.title = None

    def _start_office(self, segment: NameSegment) -> None:
        if segment.plural is not None and is_plural_office(segment.plural):
            self.office = _Office(singular_office(segment.plural) or self.office.title or "", plural=True)

    def _without_role(self, segment: NameSegment) -> NameSegment:
        """Move a role at the end of a segment to the last person: "Councillor Ash, Hazelmoor Council (Chair)"."""
        role_match = ROLE_AT_END.search(segment.value)
        role = parse_role(role_match["role"]) if role_match is not None else None
        if role_match is None or role is None or " " not in segment.value[: role_match.start()]:
            return segment  # a word alone may be the next person's surname: "Cllr Ash, Elm (Chair)"
        self.found[-1] = replace(self.found[-1], role=self.found[-1].role or role)
        return segment._replace(value=segment.value[: role_match.start()].rstrip())

    def _has_next(self, index: int) -> bool:
        return index + 1 < len(self.segments)

    def _extend_last(self, segment: NameSegment, person: PersonText) -> None:
        """Replace the last person, and extend their printed text to the end of a segment."""
        notes = (*person.notes, segment.key) if segment.key else person.notes
        self.found[-1] = replace(person, raw=self.text[person.start : segment.end], end=segment.end, notes=notes)

    def _takes_chair(self, segment: NameSegment) -> bool:
        """Whether a role says that the last person presided, whatever their office: "Ash, Vice-Chair, in the Chair"."""
        return segment.value == "chair" and self.text[segment.start : segment.end].lower().lstrip(" (").startswith(
            ("in ", "presid", "acting")
        )

    def _process_role(self, index: int, segment: NameSegment) -> None:
        """Give a role to the person before it, or to the next one if the list puts roles first."""
        ends_list = not self._has_next(index) and self.found
        if (len(self.found) == self.clause or self.roles_lead) and not (ends_list and not self.roles_lead):
            self.role = segment.value
            self.roles_lead = True
        elif self.found[-1].role is None or self._takes_chair(segment):
            self._extend_last(segment, replace(self.found[-1], role=segment.value))

    def _process_office(self, index: int, segment: NameSegment) -> None:
        """Apply an office that is alone in its segment, before the names or after: "J Ash and B Elm, Councillors"."""
        title = singular_office(segment.value)
        plural = is_plural_office(segment.value)
        next_person = self.segments[index + 1].person if self._has_next(index) else None
        leads = len(self.found) == self.clause or self.text[segment.start :].lower().startswith("the ")
        if next_person is not None and next_person.office is not None and leads and _CIVIC_OFFICE.search(title):
            self.position = title  # "The Mayor, Councillor Ash"
        elif len(self.found) > self.clause and self.found[-1].office is None and self._office_ends_entry(index):
            for at in range(self.clause if plural else len(self.found) - 1, len(self.found)):
                if self.found[at].office is None and self.found[at].position is None:
                    self.found[at] = replace(self.found[at], office=title)
                    self.uncertain[at] = False
            self.clause = len(self.found)
        else:
            self.office = _Office(title, plural)

    def _office_ends_entry(self, index: int) -> bool:
        """Whether an office is the last part of an entry. At the end of a line it may instead start the next name.

        "Ann Ash, County Councillor" is a whole entry. "Ann Ash, Cllr" is one only above another: "Bo Elm, Clerk".
        """
        office, *following = self.segments[index : index + 3]
        if not following or following[0].separator in (",", "and", ";"):
            return True
        if office.separator != "," or is_plural_office(office.value) or not self._awaits_post():
            return False
        return " " in office.value or following[-1].kind in ("job", "office")

    def _belongs_to_next(self, segment: NameSegment) -> bool:
        """Whether a post with an article, such as "the Clerk", belongs to the next person rather than the last."""
        if segment.kind != "job" or not ARTICLE.match(segment.value) or not self.found:
            return False
        last = self.found[-1]
        elected = last.office is not None and is_staff(segment.value)  # "Cllr Ash, the Clerk"
        return segment.separator == "and" or last.position is not None or elected

    def _belongs_to_last(self, index: int, segment: NameSegment) -> bool:
        """Whether a post, post-nominal letters or a substitution belong to the last person."""
        following = self.segments[index + 1] if self._has_next(index) else segment
        if self.posts_lead and following.kind == "person" and following.separator not in (";", "\n"):
            return False  # "Clerk, Mrs Ash and Assistant Clerk, Mrs Elm"
        below = segment.separator == "\n" and not self._has_next(index) and bool(self.found)
        return (len(self.found) > self.clause or below) and not self._belongs_to_next(segment)

    def _add_to_last(self, segment: NameSegment) -> None:
        last = self.found[-1]
        if segment.kind == "qualifier":
            last = read_trailing(last, f" {segment.value}")[0]
        elif last.position is None:
            is_officer = last.office is not None and not last.raw.startswith(last.office) and is_staff(segment.value)
            last = replace(
                last, position=clean_title(self._whole_post(segment)), office=None if is_officer else last.office
            )
            self.office.title = self.office.title if _is_members_post(segment.value) else None
        elif segment.separator == "and" and "," not in (more := self.text[last.end : segment.end]):  # "Clerk and RFO"
            last = replace(last, position=f"{last.position} {' '.join(more.split())}")
        else:  # "Director (J Ash), Service Manager, ...": the posts of unnamed people
            return
        self._extend_last(segment, last)
        self.uncertain[-1] = False

    def _whole_post(self, segment: NameSegment) -> str:
        """A post with the words that an "and" cut from it: "Ann Ash, Harbour Services and Development Manager"."""
        start = _START_OF_POST.fullmatch(self.text, self.found[-1].end, segment.start)
        return start["words"] + segment.value if start and self._awaits_post() else segment.value

    def _process_name(self, segment: NameSegment) -> None:
        """Process a person, a surname under an office, the rest of a post, or other words."""
        person = segment.person
        evident = segment.evident
        if person is None:
            self._process_words(segment)
        elif self.sentence and segment.untitled:
            return
        elif segment.untitled and not segment.evident and self._continues_portfolio(segment):
            self._process_words(segment._replace(kind="other", value=self.text[segment.start : segment.end]))
        elif segment.untitled and not evident and self._is_organisation_of_last(segment):
            self._extend_last(segment, self.found[-1])
        else:
            self._add(*self._with_office(person, evident, segment), segment)

    def _name_by_context(self, index: int, segment: NameSegment) -> NameSegment | None:
        """Read words that are no name by themselves as one, if the list shows that a name is expected there."""
        if self.sentence and segment.kind != "other":
            return None
        in_post = len(self.found) > self.clause and _continues_post(self.found[-1], segment)
        if name := self._name_under_office(index, segment, in_post=in_post):
            return name
        if not self.listed or segment.kind == "office" or in_post:
            return None
        if _is_profile_surname(segment) and (person := _surname(self.text, segment)):
            return segment._replace(kind="person", person=person, evident=True)
        if self._accepts_everyday_name(index, segment):
            return _as_person(self.text, segment)
        return self._name_among_words(index, segment)

    def _name_under_office(self, index: int, segment: NameSegment, *, in_post: bool) -> NameSegment | None:
        """Read a surname that an earlier office applies to, and resume that office if it lapsed: "Cllr Ash, Elm"."""
        is_open = self.office.title is not None and not self.office.closed and not self.sentence
        if not is_open and (in_post or not self._continues_surnames(index, segment)):
            return None
        if in_post and self.office.spread < 2 and not (self.office.plural and _has_post_in_brackets(self.found[-1])):
            return None
        is_member = (self.listed or is_open) and _is_profile_surname(segment)
        if not is_member and not self._may_be_surname(index, segment):
            return None
        person = _surname(self.text, segment)
        if person is None:
            return None
        if not is_open:
            self.office.title = self.found[-1].office or self.office.last
        prose_follows = self.text[person.end : segment.end].strip(" .:") != ""
        return segment._replace(kind="person", person=person, evident=True, prose_follows=prose_follows)

    def _accepts_everyday_name(self, index: int, segment: NameSegment) -> bool:
        """Whether words such as "Dean Lord" are a person, because they have a post or are among other people."""
        name, *notes = _NOTE_START.split(segment.value.strip(" .)"), maxsplit=1)
        last = self.found[-1] if self.found else None
        if last and last.office and any(map(_is_members_post, notes)):  # a ward: "Cllr Ash, Ambry South (Leader)"
            return False
        if segment.position or any(map(is_job_title, notes)):
            return _is_everyday_name(name)
        if last and last.position:
            return False
        following = self.segments[index + 1] if self._has_next(index) else segment
        is_pair = "and" in (segment.separator, following.separator) and is_rare_name(name)
        people = sum(neighbour.person is not None for neighbour in self._neighbours(index))
        return people >= (1 if is_pair else 2) and _is_everyday_name(name)

    def _name_among_words(self, index: int, segment: NameSegment) -> NameSegment | None:
        """Find a name with other words around it: "local resident Ann Ash"."""
        found = read_among_words(self.text, segment)
        if found is None or found.person is None or not found.untitled or _INITIAL_FIRST.match(found.person.name):
            return found
        names = sum(other.person is not None or starts_with_name(other.value) for other in self._neighbours(index))
        return found if self._is_expected(segment, found.person, names) else None

    def _neighbours(self, index: int) -> list[NameSegment]:
        """The two segments before a segment, and the two after it."""
        return [*self.segments[max(0, index - 2) : index], *self.segments[index + 1 : index + 3]]

    def _name_by_place(self, index: int, segment: NameSegment) -> NameSegment | None:
        """Read an entry that has the form of the members around it: "Cllrs Ann Ash, Bo Senior and Cy Oak"."""
        entry = _PLAIN_ENTRY.fullmatch(self.text, segment.start, segment.end)
        if entry is None or not self._lists_members() or not may_be_surname(entry["surname"]):
            return None
        given = entry["given"]
        if given and not has_name_words(given.split(), is_expected=True):
            return None
        neighbours = self._neighbours(index)
        if not neighbours or not all(_is_plain_name(other, is_full=bool(given)) for other in neighbours):
            return None
        if not given and (self.office.title is None or not self._takes_surnames()):
            return None
        name = PersonText(given + entry["surname"], raw=entry.group(), start=segment.start, end=segment.end)
        return segment._replace(kind="person", person=read_trailing(name, entry["rest"])[0], evident=True)

    def _lists_members(self) -> bool:
        """Whether the list is still open, and "Councillors" or the chair heads it."""
        if self.sentence or self.office.closed:
            return False
        if self.office.title is not None:
            return self.office.plural
        return self.listed and bool(self.found) and self.found[0].role == "chair" and not self.found[-1].office

    def _is_unusual_post(self, segment: NameSegment) -> bool:
        """Whether words are a post only by their place: "Ann Ash, Principal Marine Ecologist", "Bo Elm, solicitor"."""
        if segment.separator != "," or not self._awaits_post():
            return False
        if segment.person is None:
            return is_lower_case_post(segment.value.rstrip("."))
        is_ranked = segment.position in _RANKS and segment.untitled
        return is_ranked and segment.person.name.endswith(_OCCUPATION_ENDINGS)  # not "Principal Bo Elm"

    def _awaits_post(self) -> bool:
        """Whether the line or clause has named one person so far, who has neither a post nor an office."""
        return len(self.found) == self.clause + 1 and not (self.found[-1].position or self.found[-1].office)

    def _is_expected(self, segment: NameSegment, person: PersonText, among_names: int) -> bool:
        """Whether a name without a title or initial, among other words, is a person and not part of a phrase."""
        lead, _, rest = self.text[segment.start : segment.end].partition(person.name)
        rest = rest.strip(" .")
        if MEMBERS.is_added(person.name):
            return True
        if not rest or rest[0] == "(" or person.role or is_key(rest.split()[0], person.name):
            return bool(among_names or self.found or not rest)
        if lead not in ("", "with ") or not (among_names or self.found):
            return False
        if not rest[0].isupper():
            return post_kind(rest.split()[0].removesuffix("s")) is None  # "Hazel Moor residents"
        if not starts_with_post(rest.split()) or (names_organisation(segment.value) and " " not in rest):
            return False  # "Hazel Moor School"
        return len(self.found) == self.clause or self._is_post_of_new_person(rest, among_names)

    def _is_post_of_new_person(self, post: str, among_names: int) -> bool:
        """Whether the words before a post are a name, unlike those in "Ann Ash, Grant Funding Project Officer"."""
        last = self.found[-1]
        is_complete = is_clerk(post) or HONORARY_POST.fullmatch(post) or post.lower() in SURNAMES_TOO or post.isupper()
        if is_complete:
            return bool(among_names > 1 or last.role or last.position)
        follows_names = len(self.found) > self.clause + 1 and not any(person.position for person in self.found[-2:])
        return " " in post and follows_names

    def _may_be_surname(self, index: int, segment: NameSegment) -> bool:
        """Whether words under an office can be a name. Some posts can: "Councillors Ash, Mayor and Tom Warden"."""
        if segment.kind == "other":
            return True
        if self.office.spread and self._takes_surnames() and _has_post_after_surname(segment.value):
            return True
        words = segment.value.lower().split()
        following = self.segments[index + 1] if self._has_next(index) else None
        is_of_first = self.office.spread == 1 and _CIVIC_OFFICE.match(segment.value) is not None
        is_post = following is not None and following.separator == "," and (is_of_first or following.person is not None)
        if len(words) == 1 and (is_post or words[0] == "clerk" or not self._takes_surnames()):
            return False  # "Councillors Ash, Mayor, Elm and Fir"
        return words[-1] in SURNAMES_TOO and (len(words) == 1 or name_shaped(segment.value))

    def _takes_surnames(self) -> bool:
        """Whether the last councillor was named by surname alone, or none has been named yet."""
        last = next((person for person in reversed(self.found[-_LOOK_AHEAD:]) if person.office is not None), None)
        return last is None or " " not in last.name.removeprefix(f"{last.honorific} ")

    def _continues_surnames(self, index: int, segment: NameSegment) -> bool:
        """Whether a word continues a list of surnames whose office has lapsed: "Cllr Ash, Elm, Fir"."""
        if self.sentence or self.office.last is None or segment.separator not in (",", "and"):
            return False
        if not _SURNAME.fullmatch(segment.value) or not self._takes_surnames():
            return False
        more = self._has_next(index) and _SURNAME.fullmatch(self.segments[index + 1].value) is not None
        last = self.found[-1]
        is_inherited = last.office is not None and not last.raw.lower().startswith(last.office.lower())
        return self.office.plural or is_inherited or (more and not last.position)

    def _process_words(self, segment: NameSegment) -> None:
        """Process words that are no name: they continue the last post or end the list of an office."""
        last = self.found[-1] if self.found else None
        adjacent = last is not None and not regex.search(
            r"\w", self.text[last.end : segment.start].removesuffix(" and ")
        )
        if segment.kind == "other" and last is not None and adjacent and _continues_post(last, segment):
            joined = " ".join(self.text[last.end : segment.end].split())
            glue = "" if joined.startswith(",") else " "
            self._extend_last(segment, replace(last, position=f"{last.position}{glue}{joined}"))
            return
        if self.office.closed or not self.office.plural or len(segment.value.split()) > _MAX_REMARK:
            self.office.title = None
        if last is None or self.text[last.end : segment.start].strip() != "," or len(self.found) == self.clause:
            return
        if names_organisation(segment.value):
            self._extend_last(segment, replace(last, notes=(*last.notes, " ".join(segment.value.split()))))

    def _continues_portfolio(self, segment: NameSegment) -> bool:
        """Whether name-like words continue a portfolio: "Councillor Ash, Cabinet Member for Parks, Clean Air".

        The last person must be a councillor whose post has "for" in it. After a portfolio without a post ("Councillor
        Ash, Parks and Clean Air") the words are not recognised.
        """
        last = self.found[-1] if len(self.found) > self.clause else None
        if last is None or last.office is None or self.office.title is not None or last.raw.endswith(")"):
            return False
        return " for " in (last.position or "") and segment.separator in (",", "and")

    def _is_organisation_of_last(self, segment: NameSegment) -> bool:
        """Whether an uncertain name is the last person's organisation: "Jane Roe, Sport Alder; Tom Reed, Clerk".

        The words look like a name, so only the pattern of the list can show this: they are the second of exactly two
        parts between semicolons, and another such pair ends in something that is not a name. After two or more people
        ("Jane Roe, Tom Reed, Sport Alder") they cannot be distinguished from a further person.
        """
        if segment.separator != "," or len(self.found) != self.clause + 1 or self.found[-1].office is not None:
            return False
        seconds = [clause[1] for clause in _clauses(self.segments) if len(clause) == 2]
        is_second = any(second is segment for second in seconds)
        return is_second and any(second.kind in ("job", "other") for second in seconds)

    def _with_office(self, person: PersonText, evident: bool, segment: NameSegment) -> tuple[PersonText, bool]:
        """Give a person the list's office, or end that office."""
        office = self.office
        is_civil = (person.honorific or "").lower().split(" ")[0].rstrip(".") in CIVIL_HONORIFICS
        post = person.position or segment.position or self.position
        if person.office is not None:
            office.civil = is_civil
            if segment.plural is None and not office.is_called(person.office):
                office.title = None
        elif is_civil and office.title and not (office.plural or office.spread) and segment.separator == ",":
            person = replace(person, office=office.title)  # "County Councillor, Mr Ash"
            office.title = None
        elif office.title is None or not self._office_reaches(person, segment, is_civil=is_civil):
            office.title = None
        elif segment.position is None and (post is None or _is_members_post(post)):
            person = replace(person, office=office.title or None)
            office.civil = office.civil or is_civil
            evident = True
        elif post and post_kind(post) is not None:
            office.title = None
        office.record(person)
        return person, evident

    def _office_reaches(self, person: PersonText, segment: NameSegment, *, is_civil: bool) -> bool:
        """Whether the list's office extends to a name. An honorific such as "Mr" ends it unless the others have one."""
        office = self.office
        if office.closed and " " in person.name and self.found and " " not in self.found[-1].name:
            return False  # "Cllrs Ash and Elm, Bo Fir MP"
        if office.closed and person.start > segment.start:  # "local resident Ann Ash"
            return False
        is_near_title = segment.plural is not None or (office.plural and office.spread == 1)
        return not is_civil or office.civil or is_near_title or self._surnames_follow(segment)

    def _surnames_follow(self, segment: NameSegment) -> bool:
        """Whether the office continues past an honorific, as in "Councillors Ash, Mrs Elm, Fir and Oak"."""
        at = bisect_right(self.segments, segment.start, key=lambda candidate: candidate.start)
        following = itertools.takewhile(
            lambda later: later.separator in (",", "and"), self.segments[at : at + _LOOK_AHEAD]
        )
        return any(later.kind == "other" and _surname(self.text, later) is not None for later in following)

    def _add(self, person: PersonText, evident: bool, segment: NameSegment) -> None:
        """Add a person, with any role and post printed before the name."""
        if segment.separator == "and":  # "... and Councillors Ash, Elm and Fir" begins a list, "and Elm" ends one
            self.office.closed = segment.plural is None
        remark = self.text[person.end : segment.end].split() if segment.prose_follows else []
        if remark and self.listed:
            person = with_remark(self.text, person, segment.end)
        role = person.role or segment.role or self.role
        position = self._position_of(person, segment)
        if role != person.role or position != person.position:
            person = replace(person, role=role, position=position)
        if self.position is not None:  # "the Clerk, F Ash"
            self.posts_lead = True
            evident = evident or _INITIAL_FIRST.match(person.name) is not None or name_shaped(person.name)
        self.role = self.position = None
        self.found.append(person)
        self.uncertain.append(segment.untitled and not evident)
        self.known = self.known or (segment.untitled and evident)
        if remark and person.end < segment.end and self._starts_sentence(remark):
            self.sentence = True
            self.office.title = None

    def _starts_sentence(self, remark: Sequence[str]) -> bool:
        """Whether the words after a name turn the list into a sentence, whose capitalised words are not people."""
        is_open = self.office.plural and not self.office.closed
        if len(remark) <= _MAX_REMARK and (self.listed or is_open):
            return False
        return self.office.closed or not (self.listed or is_open) or remark[-1][0].isupper()

    def _position_of(self, person: PersonText, segment: NameSegment) -> str | None:
        """A person's own post, or else the one in the segment before."""
        has_affiliation = any(" " in note for note in person.notes)  # "J Ash (Fire Brigades Union)"
        before = None if has_affiliation else self.position
        if before and segment.position and segment.separator == "and":  # "Treasurer and Deputy Clerk Ann Ash"
            return f"{before} and {segment.position}"
        return person.position or segment.position or before


def _clauses(segments: Sequence[NameSegment]) -> list[list[NameSegment]]:
    """Split the segments of a list at its semicolons."""
    clauses: list[list[NameSegment]] = [[]]
    for segment in segments:
        if segment.separator == ";":
            clauses.append([])
        clauses[-1].append(segment)
    return clauses


def _surname(text: str, segment: NameSegment) -> PersonText | None:
    """Read a segment as a surname alone, which is valid under an office."""
    namesake = _SURNAME_AND_INITIAL.match(text, segment.start)
    match = ANY_NAME.match(text, segment.start, namesake.end("surname") if namesake else segment.end)
    if (person := build_person(match)) is None:
        return None
    if namesake is not None:
        person = replace(person, name=f"{person.name}, {namesake['initial']}", end=namesake.end())
    person, consumed, prose_follows, confirmed = read_trailing(person, text[person.end : segment.end])
    end = person.end + consumed
    if prose_follows and not confirmed and not _LOWER_CASE_NEXT.match(text, end, segment.end):
        return None
    return replace(person, raw=text[segment.start : end], end=end)


def _is_profile_surname(segment: NameSegment) -> bool:
    return segment.value.partition("(")[0] in SURNAMES


def _is_plain_name(segment: NameSegment, *, is_full: bool) -> bool:
    """Whether a segment is a person without a post or, unless full names are wanted, a surname."""
    if segment.person is not None:
        return not (segment.position or segment.person.position) and (" " in segment.person.name or not is_full)
    return not is_full and _SURNAME.fullmatch(segment.value) is not None


def _as_person(text: str, segment: NameSegment) -> NameSegment:
    """Read everyday words as a person, or a surname alone if a job title follows it: "McAsh (Chief Accountant)"."""
    person = _surname(text, segment)
    if person is None or not (_is_everyday_name(person.name) or (person.position and not is_job_title(person.name))):
        return segment
    return segment._replace(kind="person", person=person, evident=True)


def _has_post_after_surname(text: str) -> bool:
    """Whether a text is like "Ash Treasurer" or "Ash - Cabinet Member for Parks"."""
    classes = tokenise(text).classes
    return classes.startswith("N-") or (
        classes[0] == "N" and HONORARY_POST.fullmatch(text.partition(" ")[2]) is not None
    )


def _is_everyday_name(text: str) -> bool:
    """Whether two words are a name that could also be a place or a post: "Dean Lord", "Carol Warden"."""
    first, _, last = text.partition(" ")
    is_post = post_kind(first) is not None or tokenise(text).classes[:1] not in ("N", "S")
    is_surname = last.istitle() and last.lower() in _EVERYDAY_SURNAMES and last != "Clerk"
    return (is_surname and not is_post) or is_rare_name(text)


def _is_members_post(post: str) -> bool:
    """Whether a councillor can hold a post: "Cabinet Member for Parks", "Deputy Leader", "Treasurer"."""
    return (post_kind(post) or is_job_title(post)) in ("elected", True) or HONORARY_POST.fullmatch(post) is not None


def _has_post_in_brackets(person: PersonText) -> bool:
    """Whether a bracket shows where a post ends: "Cllrs Ash (Cabinet Member for Parks), Elm and Oak"."""
    return person.raw.endswith(f"({person.position})")


def _continues_post(last: PersonText, segment: NameSegment) -> bool:
    """Whether a segment continues the post before it, as "Health" does in "Cabinet Member for Adults, Health"."""
    return (
        last.position is not None
        and segment.separator in (",", "and")
        and _TAKES_REMIT.search(last.position) is not None
        and segment.value[:1].isupper()
        and len(segment.value) < _MAX_POST_PART
        and sentence_end(segment.value) == len(segment.value)
    )
