"""The view of a meeting in an archive: its minutes or else its briefing, and its papers."""

from collections.abc import Iterable, Iterator

from agendaparse.archive.displays.motions import parties_of
from agendaparse.archive.query.clause_verdicts import JudgedItem
from agendaparse.archive.query.meeting_records import CitedMinutes
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.tables import load_pack
from agendaparse.display import minutes_views
from agendaparse.display.briefing import briefing, left_out
from agendaparse.display.verdicts import departures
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
from agendaparse.matching.meeting_papers import MeetingPapers
from agendaparse.models import Minutes
from agendaparse.models.citation import Citation
from agendaparse.models.exempt import is_marked, public_minutes


def meeting_view(meeting: ArchivedMeeting, *, with_exempt: bool = True) -> DisplayPart:
    """The view of a meeting. If it has minutes, only the results that have them are opened."""
    try:
        if meeting._sets_of_minutes:
            body = _minutes(meeting, meeting._sets_of_minutes if with_exempt else _public_sets(meeting))
        else:
            body = _briefing(meeting, meeting._papers if with_exempt else meeting._public_papers)
        judged = meeting._judged_items if with_exempt else _public_verdicts(meeting)
    except SourceError as error:
        missing = "minutes" if len(meeting.tables["minutes"]) else "papers"
        body = _titles(meeting, Line(f"Its {missing} cannot be shown. {error}", "flagged"))
        judged = meeting._judged_items if with_exempt else []
    title = joined((body_name(meeting.committee, meeting.council), meeting.council, short_date(meeting.date)))
    if len(body) == 1 and isinstance(body[0], DisplayPart):
        body = list(body[0].body)
    if part := departures([(item.title, item.verdicts) for item in judged]):
        body.insert(1 if isinstance(body[0], Heading) else 0, part)
    conflicts = dict.fromkeys(Line(row["message"], "flagged") for row in meeting._conflicts)
    files = _papers(meeting) if with_exempt else None  # the name of an exempt file may say too much
    return DisplayPart(title, [*body, *conflicts, files], call="meeting.tables")


def _public_sets(meeting: ArchivedMeeting) -> Iterator[CitedMinutes]:
    """Its sets of minutes, without what was discussed in private. All of a set that is marked as exempt was."""
    for minutes, source in meeting._sets_of_minutes:
        yield CitedMinutes(public_minutes(minutes, is_all_private=_is_marked(meeting, minutes, source)), source)


def _is_marked(meeting: ArchivedMeeting, minutes: Minutes, source: Citation) -> bool:
    return is_marked(load_pack(meeting.tables, source.pack), minutes)


def _public_verdicts(meeting: ArchivedMeeting) -> list[JudgedItem]:
    """The judged items that quote nothing exempt."""
    if any(_is_marked(meeting, *cited) for cited in meeting._sets_of_minutes):
        return []
    return [item for item in meeting._judged_items if meeting._public_papers.filed[item.item_id].verdicts]


def _minutes(meeting: ArchivedMeeting, sets: Iterable[CitedMinutes]) -> list[Content]:
    """A part for each set of its minutes."""
    parts = [
        minutes_views.meeting_view(
            minutes, council=meeting.council, committee=meeting.committee, date=meeting.date,
            footer=[citation_line(source)],
        )._replace(title="")
        for minutes, source in sets
    ]  # fmt: skip
    parties = parties_of(meeting.tables["people"])
    return [_with_parties(part, parties) for part in parts]


def _with_parties(content: Content, parties: dict[str, str]) -> Content:
    """A view whose votes know the parties of their voters."""
    if isinstance(content, Entry) and isinstance(content.note, Tally):
        content = content._replace(note=content.note._replace(parties=parties))
    if isinstance(content, Entry | DisplayPart):
        return content._replace(body=[_with_parties(part, parties) for part in content.body])
    return content._replace(parties=parties) if isinstance(content, Tally) else content


def _briefing(meeting: ArchivedMeeting, papers: MeetingPapers) -> list[Content]:
    """What the items of a meeting without minutes ask for."""
    counts = joined((counted(len(papers.items), "item"), counted(len(papers.reports), "report")))
    opening = _opening(meeting, counts, Line("No minutes of this meeting were read.", "faint"))
    withheld = left_out(section for records in papers.filed.values() for section in records.sections)
    is_only_reports = papers.unlisted and not papers.agenda  # each of them names its own file
    return [*opening, withheld, *briefing(papers), *([] if is_only_reports or withheld else _sources(meeting))]


def _titles(meeting: ArchivedMeeting, why: Line) -> list[Content]:
    """The items of a meeting whose stored results cannot be opened, from its tables alone."""
    items = sorted(_current_items(meeting), key=lambda row: row["position"] or 0)
    entries = [
        Entry(
            Line(row["title"] or "No title was read"), margin=row["number"] or "", style="ruled",
            note=page_name(row["page"], row["label"], row["first_line"]),
        )
        for row in items[:MAX_ROWS]
    ]  # fmt: skip
    others = not_shown(len(items) - MAX_ROWS, "item", 'meeting.tables["items"]')
    return [*_opening(meeting, counted(len(items), "item"), why), *entries, others, *_sources(meeting)]


def _opening(meeting: ArchivedMeeting, counts: str, why: Line) -> tuple[Heading, Line]:
    """The heading of a meeting, and why its minutes are not shown."""
    rows = meeting.tables["all_meetings"].rows("time", "venue", "not_held", "moved_to")
    own = next(iter(meeting.tables["meetings"].rows("time", "venue")), None) or next(iter(rows), {})
    facts = (joined((long_date(meeting.date), own.get("time"), own.get("venue"))), Line(counts, "faint"))
    if called_off := next((row for row in rows if row["not_held"]), None):
        moved = f" to {short_date(called_off['moved_to'])}" if called_off["moved_to"] else ""
        why = Line(f"This meeting was {called_off['not_held']}{moved}.", "flagged")
    return Heading(meeting.council or "", body_name(meeting.committee, meeting.council), facts), why


def _current_items(meeting: ArchivedMeeting) -> list[Row]:
    rows = meeting.tables["items"].rows("pack", "position", "number", "title", "page", "label", "first_line")
    return [row for row in rows if row["pack"] not in meeting._superseded]


def _sources(meeting: ArchivedMeeting) -> list[Line]:
    """The current papers that list its items, or else its first."""
    packs = {row["pack"] for row in _current_items(meeting)}
    current = [paper.citation for paper in meeting.documents if paper.citation.pack not in meeting._superseded]
    return [citation_line(source) for source in [source for source in current if source.pack in packs] or current[:1]]


def _papers(meeting: ArchivedMeeting) -> DisplayPart | None:
    rows = [
        (joined((paper.kind.capitalize(), short_date(paper.published))), citation_line(paper.citation))
        for paper in meeting.documents[:MAX_PARTS]
    ]
    others = not_shown(len(meeting.documents) - MAX_PARTS, "paper", "meeting.documents")
    return fold(f"Papers ({len(meeting.documents):,})", [labelled(rows), others])
