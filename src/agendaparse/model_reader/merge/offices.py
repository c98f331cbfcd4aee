"""Name the people whom the minutes call only by an office, such as "the Mayor", from the merged attendance."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse import models
from agendaparse.grammar.debates.chair_changes import CHANGE_OF_CHAIR, ELECTION_TITLE
from agendaparse.grammar.debates.movers import person_at
from agendaparse.grammar.names.parse import PersonText, parse_role
from agendaparse.model_reader.ground.minutes import ABSENT
from agendaparse.model_reader.ground.motions import SIDES


def with_office_holders(minutes: models.Minutes) -> tuple[models.MinuteItem, ...]:
    """Return the items with a name for each office that one attendee holds.

    The attendance does not say who held an office at which time. So nobody is named if one changes hands.
    """
    if any(map(_changes_office, minutes.items)):
        return minutes.items
    attending = [_as_printed(attendee) for attendee in minutes.attendance if attendee.status not in ABSENT]
    return tuple(_named_item(item, attending) for item in minutes.items)


def _changes_office(item: models.MinuteItem) -> bool:
    if ELECTION_TITLE.search(item.title or ""):
        return True
    return any(CHANGE_OF_CHAIR.search(paragraph.text) for paragraph in item.paragraphs)


def _as_printed(attendee: models.Attendance) -> PersonText:
    person = attendee.person
    return PersonText(
        name=person.name,
        office=person.office,
        post_nominals=person.post_nominals,
        role=attendee.role,
        position=attendee.position,
    )


def _named_item(item: models.MinuteItem, attending: Sequence[PersonText]) -> models.MinuteItem:
    motions = tuple(_named_motion(motion, attending) for motion in item.motions)
    declarations = tuple(
        declaration.model_copy(update={"person": _declarer(declaration.person, attending)})
        for declaration in item.declarations
    )
    return item.model_copy(update={"motions": motions, "declarations": declarations})


def _named_motion(motion: models.Motion, attending: Sequence[PersonText]) -> models.Motion:
    vote = motion.vote
    if vote is not None:
        vote = vote.model_copy(update={name: _named_side(getattr(vote, name), attending) for name in SIDES})
    proposer, seconder = _holder(motion.proposer, attending), _holder(motion.seconder, attending)
    return motion.model_copy(update={"proposer": proposer, "seconder": seconder, "vote": vote})


def _named_side(side: models.VoteSide, attending: Sequence[PersonText]) -> models.VoteSide:
    return side.model_copy(update={"people": tuple(_holder(voter, attending) for voter in side.people)})


def _declarer(person: models.Person | None, attending: Sequence[PersonText]) -> models.Person | None:
    """As in the rules' declarations, "the Mayor" must be listed as such. Somebody else may be in the chair."""
    if person is not None and parse_role(person.name) is None:
        attending = [replace(attendee, role=None) for attendee in attending]
    return _holder(person, attending)


def _holder(person: models.Person | None, attending: Sequence[PersonText]) -> models.Person | None:
    """The attendee whose office is a person's whole name, or else that person. `raw` keeps the printed words."""
    if person is None:
        return None
    office, holder = person_at(person.name, 0, ()), person_at(person.name, 0, attending)
    if office is None or holder is None or office.raw != person.name or holder.name == office.name:
        return person
    return person.model_copy(
        update={"name": holder.name, "office": holder.office, "post_nominals": holder.post_nominals}
    )
