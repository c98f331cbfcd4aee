"""Give each record that names somebody the other mentions of that surname, if its pack spells it in several ways.

A frame works out each person's one name from these when it is asked for, so a list needs no pack for that.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING, Any

from agendaparse.models.common import Model
from agendaparse.models.context.parents import Mentions, Origin, PackMention
from agendaparse.utils.grouping import group_pairs

if TYPE_CHECKING:
    from agendaparse.models.pack import AgendaPack

_Found = tuple[object, str, str, str, Any]
"""A record, its table and its path, with the part that a person has in it and that person."""


def mentions_by_record(pack: AgendaPack, origin_of_paper: Callable[[object], Origin]) -> dict[int, Mentions]:
    """Return `Origin.mentions` for the records that have any, by their `id`."""
    from agendaparse.grammar.names.keys import surname_of  # slow to import

    by_surname = group_pairs(
        (surname_of(name), (name, paper, found))
        for paper, mentioned in _papers(pack)
        for found in mentioned
        if isinstance(name := getattr(found[-1], "name", None), str) and name
    )
    origins = {id(paper): origin_of_paper(paper) for paper, _ in _papers(pack)}
    by_record: dict[int, Mentions] = {}
    for namesakes in by_surname.values():
        if len({name for name, _, _ in namesakes}) > 1:
            mentions = tuple(
                PackMention(name, getattr(person, "office", None), part, table, path, origins[id(paper)])
                for name, paper, (_, table, path, part, person) in namesakes
            )
            for index, (_, _, (record, *_)) in enumerate(namesakes):
                if record is not None:
                    by_record[id(record)] = (*by_record.get(id(record), ()), (mentions, index))
    return by_record


def _papers(pack: AgendaPack) -> Iterator[tuple[object, Iterator[_Found]]]:
    """Each paper, with the mentions that the table `people` has for it."""
    yield None, _in_front_sheet(pack)
    for index, minutes in enumerate(_listed(pack, "minutes")):
        yield minutes, _in_minutes(minutes, f"minutes/{index}")
    for index, report in enumerate(_listed(pack, "reports")):
        parts = {"portfolio_holders": "portfolio_holder", "contact_officers": "contact", "signatories": "signatory"}
        yield report, _in_lists(report, "reports", f"reports/{index}", parts)


def _in_front_sheet(pack: AgendaPack) -> Iterator[_Found]:
    yield from _in_lists(pack.meeting, "meetings", "meeting", {"contacts": "contact", "signatories": "signatory"})
    for index, member in enumerate(_listed(pack, "membership")):
        yield member, "members", f"membership/{index}", "chair" if member.role == "chair" else "member", member.person
    for index, item in enumerate(_listed(pack, "agenda")):
        yield from _in_lists(item, "agenda_items", f"agenda/{index}", {"contacts": "contact"})


def _in_minutes(minutes: object, path: str) -> Iterator[_Found]:
    for index, entry in enumerate(_listed(minutes, "attendance")):
        yield entry, "attendance", f"{path}/attendance/{index}", entry.role or entry.status, entry.person
        yield entry, "attendance", f"{path}/attendance/{index}", "substituted", entry.substituting_for
    for number, item in enumerate(_listed(minutes, "items")):
        for index, declared in enumerate(_listed(item, "declarations")):
            yield declared, "declarations", f"{path}/items/{number}/declarations/{index}", "declarant", declared.person
        for index, motion in enumerate(_listed(item, "motions")):
            own = f"{path}/items/{number}/motions/{index}"
            yield motion, "motions", own, "proposer", motion.proposer
            yield motion, "motions", own, "seconder", motion.seconder
            for side, part in (("ayes", "aye"), ("noes", "no"), ("abstentions", "abstention")) if motion.vote else ():
                yield from _in_lists(getattr(motion.vote, side, None), "votes", f"{own}/vote", {"people": part})


def _in_lists(record: object, table: str, path: str, parts: dict[str, str]) -> Iterator[_Found]:
    """The people in some fields of a record. Its row has their names only as printed, so it is given no mentions."""
    return ((None, table, path, part, person) for field, part in parts.items() for person in _listed(record, field))


def _listed(record: object, field: str) -> Sequence[Any]:
    """The records in a field. `model_copy` accepts any value, so it may have none."""
    values = getattr(record, field, None)
    return [value for value in values if isinstance(value, Model)] if isinstance(values, tuple | list) else ()
