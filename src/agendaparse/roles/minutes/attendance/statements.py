"""What each statement of an attendance block is: a label, a list of names, a heading or a sentence."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import dropwhile, zip_longest

from agendaparse.document import Block, Role
from agendaparse.document.seat import ASIDE
from agendaparse.document.texts import note_role
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance_words import AttendanceKind, attendance_label, label_before_names
from agendaparse.grammar.decisions import sentence_end
from agendaparse.grammar.people import names_somebody, parse_people
from agendaparse.grammar.people_listed import INITIALLED, people_listed
from agendaparse.grammar.people_titles import names_organisation, post_apart
from agendaparse.grammar.people_words import PARTIES
from agendaparse.grammar.person import is_job_title, parse_role
from agendaparse.roles.minutes.attendance.rolls import roll_of
from agendaparse.roles.minutes.passages import LABEL, NAMES, VALUE

HEADING = "heading"
LEAST = 3  # councillors of a list that no label announces
_BRACKETS = regex.compile(r"\([^()]*\)")
_AND_PUBLIC = regex.compile(  # "Alan Ash, Lynn Elm plus three members of the public"
    r"(?<=[^\s,]),?\s+(?:(?:plus|and|with|&)\s+(?:\d{1,3}|\p{Ll}+(?:-\p{Ll}+)?)|(?:\d{1,3}|one|two|three|four|five|six|seven|eight|nine|ten))\s+(?:other\s+)?members?\s+of\s+(?:the\s+)?public\b(?:\s*\((?P<who>[^()]*)\))?",
    regex.IGNORECASE,
)
_REACHED = regex.compile(
    r"\s*(?:\b(?:e\W?mail|tel(?:ephone)?|phone|mobile)\b\s*[:.]|[(<]?(?<![\w.+\-])[\w.+\-]++@).*$", regex.IGNORECASE
)
_TOLD_BEHIND = regex.compile(  # "PRESENT: Cllrs Ash and Elm. There were apologies from Cllr Fir."
    r"\bapologies\b.{0,40}\bfrom\b|\b(?:was|were)\s+(?:also\s+)?(?:absent|present|in\s+attendance)\b|"
    r"\bsent\s+(?:\w+\s+)?apologies\b|\balso\s+(?:present|in\s+attendance)\b|\bjoined\s+the\s+meeting\b",
    regex.IGNORECASE,
)
_FIRST_WORD = regex.compile(r"\p{L}+\.?")
_BEFORE_COLON = regex.compile(r"(?P<words>\p{Lu}[\p{L}'’&/ \-]{2,40}?)\s*:(?=\s|$)")
_OF_MEMBERS = regex.compile(
    r"member|councillor|cllr|representative|governor|\bward\b|group|party|mayor|clerk", regex.IGNORECASE
)
_SAYS = regex.compile(  # words of a sentence, and of no list
    r"\b(?:apologi[sz]ed|asked|advised|agreed|confirmed|declared|explained|gave|had|has|is|are|may|noted|opened|proposed|reported|said|started|"
    r"thanked|was|were|welcomed|will|would)\b|\b(?:Proposed|Seconded|Moved|Resolved|RESOLVED|Agreed|AGREED)\b"
    r"|^\p{L}{4,}(?:odd|wyd)\s+(?:yr?|gan|i|[bf]od)\b"  # a Welsh sentence opens with its verb: "Croesawodd y Cyng. Ash"
)
_COUNCILLORS = regex.compile(r"(?:cllrs?|councill?ors?|cynghorwyr)\b", regex.IGNORECASE)

Labelled = tuple[AttendanceKind, int]
"""What a label says of those under it, and where it ends."""


def tell_attendance(passages: Sequence[Block]) -> list[tuple[Block, Labelled | None]]:
    """The statements of a stretch of minutes as they are read, each with its role and the label it opens with."""
    statements = list(_statements(roll_of(passages)))
    told: list[tuple[Block, Labelled | None]] = []
    for one, below in zip_longest(statements, statements[1:]):
        label = attendance_label(one.text) or _label_without_colon(one)
        if label is None and one.set_apart and below is not None and not below.set_apart:
            label = attendance_label(f"{one.text}:")  # "Clerk", over "Ann Ash"
        second = HEADING if one.set_apart else None
        name = LABEL if label is not None else NAMES if is_list(one.text) else second or "paragraph"
        told.append((replace(one, role=Role(name, second=second)), label))
    under = dropwhile(lambda one: not one.is_a(LABEL), (one for one, _ in told))
    note_role((one for one in under if one.is_a(NAMES)), Role(NAMES, "names under a label of attendance"))
    return told


def names_councillors(text: str) -> bool:
    """Whether a text opens with the office of Members, and names enough of them to need no label."""
    return _COUNCILLORS.match(text) is not None and sum(one.office is not None for one in people_listed(text)) >= LEAST


def is_surname_alone(text: str) -> bool:
    """Whether a few words that are no sentence name somebody once an office stands before them."""
    return len(text) < 60 and not _SAYS.search(text) and bool(parse_people(f"Councillors: {text}"))


def _statements(passages: Iterable[Block]) -> Iterator[Block]:
    """Passages with the sentences that follow a list in one paragraph put apart."""
    for passage in passages:
        public = list(_AND_PUBLIC.finditer(passage.text)) if "public" in passage.text.lower() else []
        whole = passage
        if public:
            passage = replace(passage, text=_AND_PUBLIC.sub("", passage.text))
        if "@" in passage.text:
            passage = replace(passage, text=_REACHED.sub("", passage.text))
            if not passage.text:
                continue
        while (cut := sentence_end(passage.text)) < len(passage.text) - 1 and (
            is_list(passage.text[:cut])
            or (_COUNCILLORS.match(rest := passage.text[cut:].strip()) and len(people_listed(rest)) >= LEAST)
        ):
            yield replace(passage, text=passage.text[:cut])
            passage = replace(passage, text=passage.text[cut:].strip())
        if _TOLD_BEHIND.search(passage.text, cut):
            yield replace(passage, text=passage.text[:cut])
            yield replace(passage, text=passage.text[cut:].strip())
        else:
            yield passage
        yield from (replace(whole, text=f"Public: {one['who']}", seat=ASIDE) for one in public if one["who"])


def _label_without_colon(passage: Block) -> Labelled | None:
    """Read the label of a list that only its names tell: "Apologies Ann Ash, Cllr Elm"."""
    body = _BEFORE_COLON.match(passage.text)
    if body is not None and names_organisation(body["words"]):  # "Police Scotland: PC Ash"
        return "also_present", body.end()
    label = label_before_names(passage.text)
    named = label is not None and is_list(passage.text[label[1] :].strip())
    return label if named else None


def names_beside(passage: Block) -> bool:
    """Whether people stand beside a passage in its row: then it says who they are, and is no heading."""
    return any(parse_people(one.text) or names_somebody(one.text) for one in passage.hung(VALUE))


def is_unknown_label(text: str) -> bool:
    """Whether a text begins with a label that is neither of people ("Clerk:", "Labour:") nor of attendance."""
    label = _BEFORE_COLON.match(text)
    if label is None or _OF_MEMBERS.search(label["words"]) or label["words"].lower() in PARTIES:
        return False
    return parse_role(label["words"]) is None and not is_job_title(label["words"])


def is_list(text: str) -> bool:
    """Whether a text is nothing but names: most of its words belong to people."""
    if "\t" in post_apart(text) or INITIALLED.fullmatch(text):
        return True
    if _SAYS.search(_BRACKETS.sub("", text)):
        return False
    people = people_listed(text)
    covered = sum(len(person.raw) + 2 for person in people)
    office = _FIRST_WORD.match(text)
    covered += len(office.group()) if office else 0
    headed = _COUNCILLORS.match(text) is not None and ": " in text[:16]
    return bool(people) and (headed or covered >= 0.6 * len(text))
