"""Give the recorded votes in a view the parties of their voters."""

from __future__ import annotations

from collections.abc import Mapping

from agendaparse.archive.councillors.listing import councillors_of
from agendaparse.archive.query.tables import TableReader
from agendaparse.display.view import Content, DisplayPart, Entry, Tally
from agendaparse.tabular.people.councillors import seat_of
from agendaparse.utils.grouping import group_pairs


def parties_of(mentions: TableReader) -> dict[str, str]:
    """The party of each voter in one meeting's rows of `people`, by printed name. Namesakes must agree."""
    councillors = councillors_of(mentions.catalogue)
    rows = mentions.as_printed().where(record_table="votes").rows() if councillors.listed.councils else []
    parties = group_pairs(
        (row["name"], seat_of(councillors.of_person(row), row["meeting_date"])["party"]) for row in rows
    )
    return {name: own[0] for name, own in parties.items() if own[0] and len(set(own)) == 1}


def with_parties(content: Content, parties: Mapping[str, str]) -> Content:
    """Return a view whose votes know the parties."""
    if isinstance(content, Entry) and isinstance(content.note, Tally):
        content = content._replace(note=content.note._replace(parties=parties))
    if isinstance(content, Entry | DisplayPart):
        return content._replace(body=[with_parties(part, parties) for part in content.body])
    return content._replace(parties=parties) if isinstance(content, Tally) else content
