"""Tell the small parts of a record, such as its clauses and the people that it names, whether it is exempt.

They have neither a flag nor an origin. The mark is not a field, so it is not stored, copied or compared.
"""

from typing import Final

from agendaparse.models.agenda import AgendaItem
from agendaparse.models.common import Model
from agendaparse.models.meeting import Meeting, Member
from agendaparse.models.minutes import Attendance, Declaration, Motion, Resolution, Vote, VoteSide
from agendaparse.models.report import Part, Recommendation, Report

_FIELDS: Final[dict[type, tuple[str, ...]]] = {
    Meeting: ("contacts", "signatories"),
    Member: ("person",),
    AgendaItem: ("contacts", "documents"),
    Attendance: ("person", "substituting_for"),
    Declaration: ("person",),
    Motion: ("proposer", "seconder"),
    Vote: ("ayes", "noes", "abstentions"),
    VoteSide: ("people",),
    Resolution: ("clauses",),
    Recommendation: ("clauses",),
    Report: (
        "also_considered_by", "portfolio_holders", "contact_officers", "content", "implications", "equality",
        "background_papers", "signatories",
    ),
    Part: ("paragraphs",),
}  # fmt: skip


def mark_parts(record: object, *, is_exempt: bool) -> None:
    """Mark the parts of a record. A flagged copy shares them with its original, so an exempt part stays exempt."""
    for name in _FIELDS.get(type(record), ()):
        value = vars(record).get(name)
        for part in value if isinstance(value, tuple | list) else (value,):
            if isinstance(part, Model):  # `model_copy` accepts any value
                object.__setattr__(part, "_is_exempt_part", is_exempt or bool(is_exempt_part(part)))
                mark_parts(part, is_exempt=is_exempt)


def is_exempt_part(part: Model) -> bool | None:
    """Whether a part is in an exempt record; None if it was never in a pack."""
    try:
        is_exempt: bool = object.__getattribute__(part, "_is_exempt_part")  # pydantic's own look-up fails slowly
    except AttributeError:
        return None
    return is_exempt
