"""Assemble the parts of a list into people: spread offices, attach roles and posts, and drop uncertain names."""

from __future__ import annotations

import itertools
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.job_titles import ARTICLE, bare_title, names_organisation
from agendaparse.grammar.names.person import (
    CORE,
    PersonText,
    build_person,
    is_job_title,
    is_plural_office,
    name_shaped,
    parse_role,
    singular_office,
)
from agendaparse.grammar.names.segments import Piece, apply_post, read_trailing
from agendaparse.grammar.names.words import CIVIL_HONORIFICS

_ROLE_AT_END = regex.compile(r"\s\((?P<role>[^()]{4,30})\)$")
_INITIAL_FIRST = regex.compile(r"\p{Lu}\.?\s")
_POST_WORD = regex.compile(r"\b(?:for|of|director|services?|officer|manager)\b", regex.IGNORECASE)
_SENTENCE_END = regex.compile(r"\p{Ll}\.\s")
_ELECTED_POST = regex.compile(r"\b(?:spokes\w+|leader|mayor|portfolio|cabinet\s+member|whip)\b", regex.IGNORECASE)
_CIVIC_OFFICE = regex.compile(r"mayor|provost", regex.IGNORECASE)
_PAID = regex.compile(r"\b(?:clerk|clerc|officer|solicitor)\b", regex.IGNORECASE)
_DESCRIPTION_BEFORE = regex.compile(  # a description before the name: "local resident Ann Ash"
    r"(?:\p{L}[\p{L}&]*\s+){0,3}\p{Ll}{4,}(?<!\b(?:from|with|that|were|representing))\s+(?=(?:\p{Lu}[\p{L}.'’-]*\s*){2,4}\.?$)"
)
_SURNAME_AND_POST = regex.compile(r"\p{Lu}\p{Ll}[\p{L}'’\-]+ \([^()]+\)")
_LOWER_CASE_NEXT = regex.compile(r"\s+\p{Ll}")
_MAX_POST_PART = 60  # characters in a part of a job title after a comma


def assemble(text: str, pieces: Sequence[Piece], *, listed: bool = False) -> list[PersonText]:
    """Assemble the parts of a list into people.

    Args:
        text: The list.
        pieces: The parts between its separators, in printed order.
        listed: Whether the context shows that it is a list of people.

    Returns:
        The people. Words with no evidence of being a name are left out.
    """
    people = _List(text, pieces, listed=listed, known=listed)
    beside = (one for above, one in itertools.pairwise(pieces) if above.person and one.person and one.separator != "\n")
    shared = any(one.cell for one in beside)  # a cell beside several names is their constituency
    for index, piece in enumerate(pieces):
        people.take(index, piece)
        if piece.cell and not shared and people.found:
            for cell in piece.cell.split("\t"):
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
    """

    title: str | None = None
    plural: bool = False
    spread: int = 0
    civil: bool = False
    closed: bool = False


@dataclass(slots=True)
class _List:
    """The state of a list while it is read."""

    text: str
    pieces: Sequence[Piece]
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
        return [one for one, unsure in zip(self.found, self.uncertain, strict=True) if self.known or not unsure]

    def take(self, index: int, piece: Piece) -> None:
        """Process the next part."""
        if piece.separator in (";", "\n"):
            self.clause = len(self.found)
            if self.office.closed and piece.separator == "\n":  # "Cllrs Ash, Elm and Fir" / "A Oak, Town Clerk"
                self.office.title = None
            titled = piece.person is not None and piece.person.office is None and not piece.weak
            if titled and not self._surnames_follow(piece):
                self.office.title = None
        if self.listed and piece.kind in ("other", "job") and _SURNAME_AND_POST.fullmatch(piece.value):
            piece = _as_person(self.text, piece)
        if piece.kind in ("other", "job") and len(self.found) > self.clause:
            piece = self._without_role(piece)
        if piece.kind == "role":
            self._take_role(index, piece)
        elif piece.kind == "office":
            self._take_office(index, piece)
        elif piece.kind in ("job", "mark") and self._is_of_last(index, piece):
            self._add_to_last(piece)
        elif piece.kind == "job":
            before = self.position if piece.separator == "and" else None  # "the Clerk and RFO, Ann Ash"
            self.position = f"{before} and {piece.value}" if before else bare_title(piece.value)
        else:
            self._take_name(piece)

    def _without_role(self, piece: Piece) -> Piece:
        """Move a role at the end of a part to the last person: "Councillor Ash, Hazelmoor Council (Chair)"."""
        mark = _ROLE_AT_END.search(piece.value)
        role = parse_role(mark["role"]) if mark is not None else None
        if mark is None or role is None or " " not in piece.value[: mark.start()]:
            return piece  # a word alone may be the next person's surname: "Cllr Ash, Elm (Chair)"
        self.found[-1] = replace(self.found[-1], role=self.found[-1].role or role)
        return replace(piece, value=piece.value[: mark.start()].rstrip())

    def _follows(self, index: int) -> bool:
        return index + 1 < len(self.pieces)

    def _extend_last(self, piece: Piece, person: PersonText) -> None:
        """Replace the last person, and extend their printed text to the end of a part."""
        notes = (*person.notes, piece.key) if piece.key else person.notes
        self.found[-1] = replace(person, raw=self.text[person.start : piece.end], end=piece.end, notes=notes)

    def _take_role(self, index: int, piece: Piece) -> None:
        """Give a role to the person before it, or to the next one if the list puts roles first."""
        last_piece = not self._follows(index) and self.found
        if (len(self.found) == self.clause or self.roles_lead) and not (last_piece and not self.roles_lead):
            self.role, self.roles_lead = piece.value, True
        elif self.found[-1].role is None:
            self._extend_last(piece, replace(self.found[-1], role=piece.value))

    def _take_office(self, index: int, piece: Piece) -> None:
        """Apply an office that is alone in its part, before the names or after: "J Ash and B Elm, Councillors"."""
        title = singular_office(piece.value)
        plural = is_plural_office(piece.value)
        ends = not self._follows(index) or self.pieces[index + 1].separator in (",", "and", ";")
        holder = self.pieces[index + 1].person if self._follows(index) else None
        leads = len(self.found) == self.clause or self.text[piece.start :].lower().startswith("the ")
        if holder is not None and holder.office is not None and leads and _CIVIC_OFFICE.search(title):
            self.position = title  # "The Mayor, Councillor Ash"
        elif len(self.found) > self.clause and self.found[-1].office is None and ends:
            for at in range(self.clause if plural else len(self.found) - 1, len(self.found)):
                if self.found[at].office is None and self.found[at].position is None:
                    self.found[at] = replace(self.found[at], office=title)
                    self.uncertain[at] = False
            self.clause = len(self.found)
        else:
            self.office = _Office(title, plural)

    def _is_of_next(self, piece: Piece) -> bool:
        """Whether a post with an article, such as "the Clerk", belongs to the next person rather than the last."""
        if piece.kind != "job" or not ARTICLE.match(piece.value) or not self.found:
            return False
        last = self.found[-1]
        elected = last.office is not None and _PAID.search(piece.value) is not None  # "Cllr Ash, the Clerk"
        return piece.separator == "and" or last.position is not None or elected

    def _is_of_last(self, index: int, piece: Piece) -> bool:
        """Whether a post, post-nominal letters or a substitution belong to the last person."""
        following = self.pieces[index + 1] if self._follows(index) else piece
        if self.posts_lead and following.kind == "person" and following.separator not in (";", "\n"):
            return False  # "Clerk, Mrs Ash and Assistant Clerk, Mrs Elm"
        below = piece.separator == "\n" and not self._follows(index) and bool(self.found)
        return (len(self.found) > self.clause or below) and not self._is_of_next(piece)

    def _add_to_last(self, piece: Piece) -> None:
        last = self.found[-1]
        if piece.kind == "mark":
            last = read_trailing(last, f" {piece.value}")[0]
        elif last.position is None:
            lent = last.office is not None and not last.raw.startswith(last.office) and _PAID.search(piece.value)
            last = replace(last, position=bare_title(piece.value), office=None if lent else last.office)
            self.office.title = None
        elif piece.separator == "and" and "," not in (more := self.text[last.end : piece.end]):  # "Clerk and RFO"
            last = replace(last, position=f"{last.position} {' '.join(more.split())}")
        else:  # "Director (J Ash), Service Manager, ...": the posts of unnamed people
            return
        self._extend_last(piece, last)
        self.uncertain[-1] = False

    def _take_name(self, piece: Piece) -> None:
        """Process a person, a surname under an office, the rest of a post, or other words."""
        if piece.plural is not None and is_plural_office(piece.plural):
            self.office = _Office(singular_office(piece.plural), plural=True)
        person, evident = piece.person, piece.evident
        heads = self.office.title is not None and not self.office.closed and not self.sentence
        if person is None and heads and piece.kind == "other":
            person = _surname(self.text, piece)
            evident = person is not None and not piece.stop
        if person is None and self.listed and (behind := _DESCRIPTION_BEFORE.match(piece.value)) is not None:
            person = _surname(self.text, replace(piece, start=piece.start + behind.end()))  # "local resident Ann Ash"
            person = person if person is not None and name_shaped(person.name) else None
        if person is None:
            self._take_words(piece)
        elif self.sentence and piece.weak:
            return
        elif piece.weak and not piece.evident and self._continues_portfolio(piece):
            self._take_words(replace(piece, kind="other", value=self.text[piece.start : piece.end]))
        elif piece.weak and not evident and self._is_organisation_of_last(piece):
            self._extend_last(piece, self.found[-1])
        else:
            self._add(*self._with_office(person, evident, piece), piece)

    def _take_words(self, piece: Piece) -> None:
        """Process words that are no name: they continue the last post or end the list of an office."""
        last = self.found[-1] if self.found else None
        adjacent = last is not None and not regex.search(r"\w", self.text[last.end : piece.start].removesuffix(" and "))
        if piece.kind == "other" and last is not None and adjacent and _continues_post(last, piece):
            joined = " ".join(self.text[last.end : piece.end].split())
            glue = "" if joined.startswith(",") else " "
            self._extend_last(piece, replace(last, position=f"{last.position}{glue}{joined}"))
            return
        self.office.title = None
        if last is None or self.text[last.end : piece.start].strip() != "," or len(self.found) == self.clause:
            return
        if names_organisation(piece.value):
            self._extend_last(piece, replace(last, notes=(*last.notes, " ".join(piece.value.split()))))

    def _continues_portfolio(self, piece: Piece) -> bool:
        """Whether name-like words continue a portfolio: "Councillor Ash, Cabinet Member for Parks, Clean Air"."""
        last = self.found[-1] if len(self.found) > self.clause else None
        if last is None or last.office is None or self.office.title is not None or last.raw.endswith(")"):
            return False
        return " for " in (last.position or "") and piece.separator in (",", "and")

    def _is_organisation_of_last(self, piece: Piece) -> bool:
        """Whether an uncertain name is the last person's organisation: "Jane Roe, Sport Alder; Tom Reed, Clerk"."""
        if piece.separator != "," or len(self.found) != self.clause + 1 or self.found[-1].office is not None:
            return False
        clauses = _clauses(self.pieces)
        own = any(len(clause) == 2 and clause[1] is piece for clause in clauses)
        return own and any(len(clause) == 2 and clause[1].kind in ("job", "other") for clause in clauses)

    def _with_office(self, person: PersonText, evident: bool, piece: Piece) -> tuple[PersonText, bool]:
        """Give a person the list's office. An honorific such as "Mr" ends the office unless the others have one."""
        title = (person.honorific or "").lower().split(" ")[0].rstrip(".")
        office = self.office
        if person.office is not None:
            office.title = office.title if piece.plural is not None else None
            office.civil = title in CIVIL_HONORIFICS
        elif office.title is not None and office.closed and " " in person.name and " " not in self.found[-1].name:
            office.title = None  # "Cllrs Ash and Elm, Bo Fir MP"
        elif office.title is not None:
            spreads = title not in CIVIL_HONORIFICS or office.civil or piece.plural is not None
            spreads = spreads or self._surnames_follow(piece)
            if not spreads and office.plural:
                spreads = office.spread == 1
            elected = person.position is None or _ELECTED_POST.search(person.position) is not None
            if elected and piece.position is None and spreads:
                person = replace(person, office=office.title)
                office.civil = office.civil or title in CIVIL_HONORIFICS
                evident = True
            else:
                office.title = None
        office.spread += person.office is not None
        return person, evident

    def _surnames_follow(self, piece: Piece) -> bool:
        """Whether the office continues past an honorific, as in "Councillors Ash, Mrs Elm, Fir and Oak"."""
        behind = itertools.takewhile(
            lambda one: one.separator in (",", "and"), (one for one in self.pieces if one.start > piece.start)
        )
        return any(one.kind == "other" and _surname(self.text, one) is not None for one in behind)

    def _add(self, person: PersonText, evident: bool, piece: Piece) -> None:
        """Add a person, with any role and post printed before the name."""
        if piece.separator == "and":  # "... and Councillors Ash, Elm and Fir" begins a list, "and Elm" ends one
            self.office.closed = piece.plural is None
        elsewhere = any(" " in note for note in person.notes)  # "J Wroe (Fire Brigades Union)" has a post of their own
        role = person.role or piece.role or self.role
        before = None if elsewhere else self.position
        position = person.position or piece.position or before
        if before and piece.position and piece.separator == "and":  # "Treasurer and Deputy Clerk Ann Ash"
            position = f"{before} and {piece.position}"
        if role != person.role or position != person.position:
            person = replace(person, role=role, position=position)
        if self.position is not None:  # "the Clerk, F Tidy"
            self.posts_lead = True
            evident = evident or _INITIAL_FIRST.match(person.name) is not None or name_shaped(person.name)
        self.role = self.position = None
        self.found.append(person)
        self.uncertain.append(piece.weak and not evident)
        self.known = self.known or (piece.weak and evident)
        if piece.stop:
            self.sentence, self.office.title = True, None


def _clauses(pieces: Sequence[Piece]) -> list[list[Piece]]:
    """Split the parts of a list at its semicolons."""
    clauses: list[list[Piece]] = [[]]
    for piece in pieces:
        if piece.separator == ";":
            clauses.append([])
        clauses[-1].append(piece)
    return clauses


def _surname(text: str, piece: Piece) -> PersonText | None:
    """Read a part as a surname alone, which is valid under an office."""
    match = CORE.match(text, piece.start, piece.end)
    built = build_person(match, piece.start, strong=True) if match is not None else None
    if built is None:
        return None
    person, used = built
    person, consumed, stop, confirmed = read_trailing(person, text[piece.start + used : piece.end])
    remainder = text[piece.start + used + consumed : piece.end]
    if stop and not confirmed and not _LOWER_CASE_NEXT.match(remainder):
        return None
    end = piece.start + used + consumed
    return replace(person, raw=text[piece.start : end], end=end)


def _as_person(text: str, piece: Piece) -> Piece:
    """Read a surname alone as a person if a job title follows it in brackets: "McAsh (Chief Accountant)"."""
    person = _surname(text, piece)
    if person is None or person.position is None or is_job_title(person.name):
        return piece
    return replace(piece, kind="person", person=person, evident=True)


def _continues_post(last: PersonText, piece: Piece) -> bool:
    """Whether a part continues the post before it, as "Health" does in "Cabinet Member for Adults, Health"."""
    return (
        last.position is not None
        and piece.separator in (",", "and")
        and _POST_WORD.search(last.position) is not None
        and piece.value[:1].isupper()
        and len(piece.value) < _MAX_POST_PART
        and not _SENTENCE_END.search(piece.value)
    )
