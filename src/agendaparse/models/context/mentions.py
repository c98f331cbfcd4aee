"""Give each record that names somebody the other mentions of that surname, if its pack spells it in several ways.

A frame works out each person's one name from these when it is asked for, so a list needs no pack for that.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from agendaparse.models.context.parents import Mentions, Origin, PackMention
from agendaparse.models.context.walk import people_in, start_of, stops_in, walk
from agendaparse.utils.grouping import group_pairs

if TYPE_CHECKING:
    from agendaparse.models.pack import AgendaPack


def mentions_by_record(pack: AgendaPack, origin_of_paper: Callable[[object], Origin]) -> dict[int, Mentions]:
    """Return `Origin.mentions` for the records that have any, by their `id`."""
    from agendaparse.grammar.names.keys import surname_of  # slow to import

    by_surname = group_pairs((surname_of(found[0].name), found) for found in _mentions(pack, origin_of_paper))
    by_record: dict[int, Mentions] = {}
    for namesakes in by_surname.values():
        mentions = tuple(mention for mention, _ in namesakes)
        if len({mention.name for mention in mentions}) > 1:
            for index, (_, record) in enumerate(namesakes):
                if record is not None:
                    by_record[id(record)] = (*by_record.get(id(record), ()), (mentions, index))
    return by_record


def _mentions(pack: AgendaPack, origin_of_paper: Callable[[object], Origin]) -> Iterator[tuple[PackMention, object]]:
    """Yield each row of the table `people`, with the record whose row has that person's one name.

    That is None for an entry in a list of people, because a row has such names only as printed.
    """
    for paper in stops_in(start_of(pack)):
        people = [(stop, named) for stop in (paper, *walk(paper)) for named in people_in(stop)]
        if not people:
            continue
        origin = origin_of_paper(paper.record)
        for stop, named in people:
            if isinstance(name := named.person.name, str):
                office = getattr(named.person, "office", None)
                mention = PackMention(name, office, named.part, stop.table, stop.path, origin)
                yield mention, None if named.path else stop.record
