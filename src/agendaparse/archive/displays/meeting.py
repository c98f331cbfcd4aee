"""The view of a meeting in an archive: its minutes or else its agenda, and its papers."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator

from agendaparse.archive.definitions.schema import RECORD_ID
from agendaparse.archive.query.citations import Citation, citation, citation_line
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.archive.query.tables import cited_files
from agendaparse.display import minutes_views
from agendaparse.display.view import (
    MAX_PARTS,
    MAX_ROWS,
    Content,
    DisplayPart,
    Entry,
    Heading,
    Line,
    fold,
    labelled,
    not_shown,
)
from agendaparse.display.wording import body_name, counted, joined, long_date, page_name, short_date
from agendaparse.errors import SourceError
from agendaparse.matching.substantive import with_substantive_wordings
from agendaparse.models import Minutes


def meeting_view(meeting: ArchivedMeeting) -> DisplayPart:
    """The view of a meeting. Only the results that have its minutes are opened."""
    try:
        body: list[Content] = [
            minutes_views.meeting_view(
                minutes, council=meeting.council, committee=meeting.committee, date=meeting.date,
                footer=[citation_line(source)],
            )._replace(title="")
            for minutes, source in _minutes(meeting)
        ] or _agenda(meeting, Line("The archive has no minutes of this meeting.", "faint"))  # fmt: skip
    except SourceError as error:
        body = _agenda(meeting, Line(f"Its minutes cannot be shown. {error}", "flagged"))
    title = joined((body_name(meeting.committee, meeting.council), meeting.council, short_date(meeting.date)))
    if len(body) == 1 and isinstance(body[0], DisplayPart):
        body = list(body[0].body)
    return DisplayPart(title, [*body, _papers(meeting)], call="meeting.tables")


def _minutes(meeting: ArchivedMeeting) -> Iterator[tuple[Minutes, Citation]]:
    """Each set of minutes with its file, the longest first. Later ones keep only what no other edition has."""
    tables = meeting.tables
    rows = [row for name in ("minutes", "attendance") for row in tables[name].rows("id", "pack")]
    sets = Counter((row["pack"], re.sub(RECORD_ID, r"\1", row["id"])) for row in rows)
    shown = {row["id"] for row in rows}
    files = cited_files(tables.catalogue, {pack for pack, _ in sets})
    for (pack, key), _ in sets.most_common():
        result = tables.catalogue.store.read_pack(tables.json_names[pack])
        stored = with_substantive_wordings(result).minutes[int(key.rpartition("/")[2])]  # it may be from before 0.20
        own = {
            name: tuple(record for at, record in enumerate(getattr(stored, name)) if f"{key}/{name}/{at}" in shown)
            for name in ("items", "attendance")
        }
        is_complete = all(len(records) == len(getattr(stored, name)) for name, records in own.items())
        page_file = stored.where[0].file if stored.where else None
        source = citation({"pack": pack, "page_file": page_file}, files)
        yield stored if is_complete else stored.model_copy(update=own), source


def _agenda(meeting: ArchivedMeeting, why: Line) -> list[Content]:
    """The heading and the items of a meeting whose minutes are not at hand."""
    rows = meeting.tables["all_meetings"].rows("time", "venue", "not_held", "moved_to")
    own = next(iter(meeting.tables["meetings"].rows("time", "venue")), None) or next(iter(rows), {})
    items = meeting.tables["items"].rows("position", "number", "title", "page", "label", "first_line")
    items.sort(key=lambda row: row["position"] or 0)
    when = joined((long_date(meeting.date), own.get("time"), own.get("venue")))
    facts = (when, Line(counted(len(items), "item"), "faint"))
    if called_off := next((row for row in rows if row["not_held"]), None):
        moved = f" to {short_date(called_off['moved_to'])}" if called_off["moved_to"] else ""
        why = Line(f"This meeting was {called_off['not_held']}{moved}.", "flagged")
    entries = [
        Entry(
            Line(row["title"] or "Untitled"), margin=row["number"] or "", style="ruled",
            note=page_name(row["page"], row["label"], row["first_line"]),
        )
        for row in items[:MAX_ROWS]
    ]  # fmt: skip
    agenda = next((paper.citation for paper in meeting.documents), None)
    return [
        Heading(meeting.council, body_name(meeting.committee, meeting.council), facts),
        why,
        *entries,
        not_shown(len(items) - MAX_ROWS, "item", 'meeting.tables["items"]'),
        citation_line(agenda) if agenda else None,
    ]


def _papers(meeting: ArchivedMeeting) -> DisplayPart | None:
    rows = [
        (joined((paper.kind.capitalize(), short_date(paper.published))), citation_line(paper.citation))
        for paper in meeting.documents[:MAX_PARTS]
    ]
    others = not_shown(len(meeting.documents) - MAX_PARTS, "paper", "meeting.documents")
    return fold(f"Papers ({len(meeting.documents):,})", [labelled(rows), others])
