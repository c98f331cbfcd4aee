"""Build the membership from a labelled front sheet."""

from collections.abc import Sequence

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.membership.label import ListedMember
from agendaparse.grammar.text import normalise
from agendaparse.models import Member, Person, Where


def build_membership(members: Sequence[ListedMember], ctx: Context) -> tuple[Member, ...]:
    """Build the members in printed order, including substitutes and co-opted members."""
    lines = {id(listed.line): listed.line for listed in members}  # a wrapped list is cited once for all its names
    cited = {key: ctx.where([line]) for key, line in lines.items()}
    return tuple(_member(listed, cited[id(listed.line)]) for listed in members)


def _member(listed: ListedMember, where: tuple[Where, ...]) -> Member:
    text = listed.person
    person = Person(
        name=normalise(text.name),
        office=text.office,
        post_nominals=text.post_nominals,
        raw=normalise(text.raw),
        where=where,
    )
    party = normalise(listed.party) if listed.party else None
    ward = normalise(listed.ward) if listed.ward else None
    position = normalise(listed.position) if listed.position else None
    return Member(person=person, role=listed.role, position=position, party=party, ward=ward, where=where)
