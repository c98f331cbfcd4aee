"""A person's status: what the label says, corrected by their post and by notes beside their name."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import AttendanceKind
from agendaparse.grammar.names.job_titles import names_organisation
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.names.person import COUNCIL_LETTERS
from agendaparse.grammar.names.words import POLICE
from agendaparse.models import AttendanceStatus

_STATUS: dict[AttendanceKind, AttendanceStatus] = {
    "present": "present", "apologies": "apologies", "also_present": "also_present", "officer": "officer",
    "absent": "absent", "virtual": "virtual", "attending": "also_present", "substitutes": "present",
    "parties": "also_present", "public": "also_present",
}  # fmt: skip
_UNPAID_POST = regex.compile(
    r"""(?ix) \b (?: cabinet(?!\s+(?:officer|support|manager|office))
      | portfolio | ward | member(?!s?['’]?\s+(?:services|support)) | councillor | leader\s+of\s+the
      | mayor | chair(?:man|person)? | sheriff | observer | resident(?!\s+services) | representative | guest
      | governor | police | trustee | co-?opt\w* | independent\s+person ) \b"""
)
_PAID_POST = regex.compile(
    r"""(?ix) \b (?: clerk | officer | director | manager | head\s+of | solicitor | secretary | administrator
      | assistant | executive | advis[eo]r | engineer | accountant | treasurer | planner | analyst | co-?ordinator
      | attorney | ceo | cao | cfo
      | counsel | commissioner | surveyor | lawyer | auditor | consultant | minute\s+taker | rfo
      | clerc | swyddog | weithredwr | cyfarwyddwr | pennaeth | rheolwr | cyfreithiwr
      | warden | caretaker | lead | team\s+leader | specialist | business\s+partner | service\s+head
      | (?:democratic|legal|committee|governance|member)\s+(?:services|support|team) ) \b"""
)
_DEPARTMENT = regex.compile(r"(?:\p{L}+\s(?:(?:and|&)\s)?){1,2}(?:Services|Support)")
_CLERK = regex.compile(r"\b(?:clerk|clerc|rfo|financ\w+\s+officer)\b", regex.IGNORECASE)  # never a member
_HONORARY_POST = regex.compile(r"(?:(?:hon\w*\.?|acting)\s+)?(?:secretary|treasurer)\b.{0,12}", regex.IGNORECASE)
_ELECTED_POST = regex.compile(r"\b(?:councillor|cabinet\s+member|portfolio\s+holder)\b", regex.IGNORECASE)
_LATE = regex.compile(r"\blate(?:ness)?\b|\bleav\w+\s+early\b|\bearly\s+departure\b", regex.IGNORECASE)
_ABSENCE_NOTE = regex.compile(
    r"""(?ix) (?P<apologies> apolog\w+ (?:\s+(?:received|given|sent|for\s+absence))*
                           | excused | regrets | on\s+leave | (?:on\s+)?leave\s+of\s+absence )
    | absent"""
)


def is_employee(person: PersonText) -> bool:
    """Whether a person's post is a paid one: "Head of Parks", but not "Cabinet Member for Parks"."""
    return is_paid_post(person.position or next(filter(_DEPARTMENT.fullmatch, person.notes), ""))


def is_paid_post(text: str) -> bool:
    """Whether a text is an officer's post or department."""
    return _PAID_POST.search(text) is not None and _UNPAID_POST.search(text) is None


def status_of(person: PersonText, kind: AttendanceKind, *, among_councillors: bool) -> AttendanceStatus:
    """The status that a label gives a person. A clerk who is listed as present is an officer.

    Args:
        person: The person.
        kind: What the label announces.
        among_councillors: Whether the members in the same list have an office, so that the others are not members.
    """
    position = person.position or ""
    employee = is_employee(person)
    if kind == "officer":
        return "officer" if _can_be_officer(person) else "also_present"
    if person.office:
        return _STATUS[kind]
    if kind in ("also_present", "attending") and employee and not _is_outsider(person):
        return "officer"
    if kind == "present":
        if among_councillors and any(map(COUNCIL_LETTERS.fullmatch, person.notes)):
            return "also_present"  # "Councillors Ash and Elm" / "A Fir, HDC"
        is_member = person.role is not None or not among_councillors or _HONORARY_POST.fullmatch(position)
        if employee and (_CLERK.search(position) or not is_member):
            return "officer"
    return _STATUS[kind]


def _can_be_officer(person: PersonText) -> bool:
    """Whether somebody who is listed among the officers is neither elected nor from another organisation."""
    if person.office or _is_outsider(person):
        return False
    position = person.position or ""
    return is_employee(person) or not (_ELECTED_POST.search(position) or names_organisation(position))


def status_by_note(person: PersonText, status: AttendanceStatus) -> AttendanceStatus | None:
    """Correct a status by a note such as "(apologies)". Apologies "(for lateness)" give no status."""
    for note in (*person.notes, person.position or ""):
        if status == "apologies" and _LATE.search(note):
            return None
        if status == "absent" and note.lower().startswith(("apolog", "excused", "regrets", "leave of", "on leave")):
            return "apologies"
        if status == "present" and note.lower() in ("observer", "observing"):
            return "also_present"
        if status == "present" and (absence := _ABSENCE_NOTE.fullmatch(note)) is not None:
            return "apologies" if absence["apologies"] else "absent"
    return status


def post_of(person: PersonText) -> str | None:
    """A person's job title. The word after the dash in "Ann Ash - Apologies" is not one."""
    return None if _ABSENCE_NOTE.fullmatch(person.position or "") else person.position


def _is_outsider(person: PersonText) -> bool:
    """Whether a person belongs to an organisation other than a council, and so is not an officer."""
    if (person.honorific or "").split(" ")[0].lower().rstrip(".") in POLICE:
        return True
    parts = (part.partition(" – ")[0].strip() for part in (person.position or "").split(",")[1:])
    return any(names_organisation(text) and "council" not in text.lower() for text in (*person.notes, *parts))
