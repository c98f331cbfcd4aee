"""The view of a meeting in an archive: its minutes or else its agenda, and its papers."""

from __future__ import annotations

from agendaparse.archive.displays.motions import parties_of
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.display import minutes_views
from agendaparse.display.view import (
    MAX_PARTS,
    MAX_ROWS,
    Content,
    DisplayPart,
    Entry,
    Heading,
    Line,
    Tally,
    fold,
    labelled,
    not_shown,
)
from agendaparse.display.wording import body_name, citation_line, counted, joined, long_date, page_name, short_date
from agendaparse.errors import SourceError


def meeting_view(meeting: ArchivedMeeting) -> DisplayPart:
    """The view of a meeting. Only the results that have its minutes are opened."""
    try:
        body: list[Content] = [
            minutes_views.meeting_view(
                minutes, council=meeting.council, committee=meeting.committee, date=meeting.date,
                footer=[citation_line(source)],
            )._replace(title="")
            for minutes, source in meeting._sets_of_minutes
        ] or _agenda(meeting, Line("No minutes of this meeting were read.", "faint"))  # fmt: skip
        parties = parties_of(meeting.tables["people"])
        body = [_with_parties(part, parties) for part in body]
    except SourceError as error:
        body = _agenda(meeting, Line(f"Its minutes cannot be shown. {error}", "flagged"))
    title = joined((body_name(meeting.committee, meeting.council), meeting.council, short_date(meeting.date)))
    if len(body) == 1 and isinstance(body[0], DisplayPart):
        body = list(body[0].body)
    conflicts = dict.fromkeys(Line(row["message"], "flagged") for row in meeting._conflicts)
    return DisplayPart(title, [*body, *conflicts, _papers(meeting)], call="meeting.tables")


def _with_parties(content: Content, parties: dict[str, str]) -> Content:
    """A view whose votes know the parties of their voters."""
    if isinstance(content, Entry) and isinstance(content.note, Tally):
        content = content._replace(note=content.note._replace(parties=parties))
    if isinstance(content, Entry | DisplayPart):
        return content._replace(body=[_with_parties(part, parties) for part in content.body])
    return content._replace(parties=parties) if isinstance(content, Tally) else content


def _agenda(meeting: ArchivedMeeting, why: Line) -> list[Content]:
    """The heading and the items of a meeting whose minutes are not at hand."""
    rows = meeting.tables["all_meetings"].rows("time", "venue", "not_held", "moved_to")
    own = next(iter(meeting.tables["meetings"].rows("time", "venue")), None) or next(iter(rows), {})
    items = meeting.tables["items"].rows("pack", "position", "number", "title", "page", "label", "first_line")
    items = [row for row in items if row["pack"] not in meeting._superseded]
    items.sort(key=lambda row: row["position"] or 0)
    when = joined((long_date(meeting.date), own.get("time"), own.get("venue")))
    facts = (when, Line(counted(len(items), "item"), "faint"))
    if called_off := next((row for row in rows if row["not_held"]), None):
        moved = f" to {short_date(called_off['moved_to'])}" if called_off["moved_to"] else ""
        why = Line(f"This meeting was {called_off['not_held']}{moved}.", "flagged")
    entries = [
        Entry(
            Line(row["title"] or "No title was read"), margin=row["number"] or "", style="ruled",
            note=page_name(row["page"], row["label"], row["first_line"]),
        )
        for row in items[:MAX_ROWS]
    ]  # fmt: skip
    current = [paper.citation for paper in meeting.documents if paper.citation.pack not in meeting._superseded]
    cited = [source for source in current if any(row["pack"] == source.pack for row in items)] or current[:1]
    return [
        Heading(meeting.council or "", body_name(meeting.committee, meeting.council), facts),
        why,
        *entries,
        not_shown(len(items) - MAX_ROWS, "item", 'meeting.tables["items"]'),
        *map(citation_line, cited),
    ]


def _papers(meeting: ArchivedMeeting) -> DisplayPart | None:
    rows = [
        (joined((paper.kind.capitalize(), short_date(paper.published))), citation_line(paper.citation))
        for paper in meeting.documents[:MAX_PARTS]
    ]
    others = not_shown(len(meeting.documents) - MAX_PARTS, "paper", "meeting.documents")
    return fold(f"Papers ({len(meeting.documents):,})", [labelled(rows), others])
