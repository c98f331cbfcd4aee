"""The view of a meeting in an archive: its minutes or else its briefing, and its papers."""

from collections.abc import Iterable, Iterator, Sequence

from agendaparse.archive.displays.motions import parties_of
from agendaparse.archive.query.clause_verdicts import JudgedItem
from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.meeting_records import CitedMinutes
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.archive.query.private_items import items_with_private_titles
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.display import minutes_views
from agendaparse.display.briefing import briefing, left_out
from agendaparse.display.public import all_public, public
from agendaparse.display.stand_ins import LEFT_OUT, minute_stand_in, with_notice
from agendaparse.display.verdicts import ItemVerdicts, meeting_verdicts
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
    only_on_page,
)
from agendaparse.display.wording import body_name, citation_line, counted, joined, long_date, page_name, short_date
from agendaparse.errors import SourceError
from agendaparse.matching.meeting_papers import MeetingPapers
from agendaparse.models import Minutes
from agendaparse.models.citation import Citation


def meeting_view(meeting: ArchivedMeeting, *, with_exempt: bool = True) -> DisplayPart:
    """The view of a meeting. If it has minutes, only the results that have them are opened."""
    sets: Sequence[CitedMinutes] = ()
    try:
        if sets := meeting._sets_of_minutes if with_exempt else list(_public_sets(meeting)):
            body = _minutes(meeting, sets)
        else:
            body = _briefing(meeting, meeting._papers if with_exempt else public(meeting._papers))
    except SourceError as error:
        missing = "minutes" if len(meeting.tables["minutes"]) else "papers"
        body = _titles(meeting, Line(f"Its {missing} cannot be shown. {error}", "flagged"), with_exempt=with_exempt)
    judged = [item for item in meeting._judged_items if with_exempt or all_public(item.verdicts)]
    title = joined((body_name(meeting.committee, meeting.council), meeting.council, short_date(meeting.date)))
    if len(body) == 1 and isinstance(body[0], DisplayPart):
        body = list(body[0].body)
    after_heading = 1 if isinstance(body[0], Heading) else 0
    verdicts = [*meeting_verdicts(_with_minutes(meeting, judged, sets)), _why_not_compared(meeting) if sets else None]
    body[after_heading:after_heading] = verdicts
    messages = [row["message"] for row in meeting._conflicts]
    lacks_verdicts = len(judged) < len(meeting._judged_items)  # the exempt report may be a later meeting's paper
    is_cut = not with_exempt and (lacks_verdicts or _has_exempt_text(meeting))
    if is_cut and messages:  # they quote both editions
        messages = ["Two editions of its papers differ."]
    conflicts = [Line(message, "flagged") for message in dict.fromkeys(messages)]
    files = _papers(meeting) if with_exempt else None  # the name of an exempt file may say too much
    view = DisplayPart(title, [*body, *conflicts, files], call="meeting.tables")
    return with_notice(view) if is_cut else view


def _with_minutes(
    meeting: ArchivedMeeting, judged: Sequence[JudgedItem], sets: Sequence[CitedMinutes]
) -> list[ItemVerdicts]:
    """The verdicts on each item, with its first minute among those that are shown."""
    if not judged:
        return []
    shown = {
        (source.pack, item.number, item.title): (item, _anchor(paper, index))
        for paper, (minutes, source) in enumerate(sets)
        for index, item in enumerate(minutes.items)
    }
    taken_with = {row["id"]: row["taken_with"] for row in meeting.tables["items"].rows("id", "taken_with")}
    rows = grouped(meeting.tables["minutes"].rows("item_id", "pack", "number", "title"), "item_id")
    verdicts = []
    for item in judged:
        keys = (
            (row["pack"], row["number"], row["title"]) for row in rows[taken_with.get(item.item_id) or item.item_id]
        )
        minute, anchor = next((shown[key] for key in keys if key in shown), (None, ""))
        verdicts.append(ItemVerdicts(item.title, item.verdicts, item.added, minute, anchor))
    return verdicts


def _anchor(paper: int, index: int) -> str:
    return f"minute-{paper + 1}-{index + 1}"


def _why_not_compared(meeting: ArchivedMeeting) -> DisplayPart | None:
    """Without this, a page that lists no departures would seem to say that all went as recommended."""
    if meeting._judged_items:
        return None
    if len(meeting.tables["reports"]):
        reason = "no recommendation was read in its reports"
    else:
        reason = "the archive has no reports for this meeting"
    return only_on_page(Line(f"Nothing was compared with what officers recommended, because {reason}.", "flagged"))


def _has_exempt_text(meeting: ArchivedMeeting) -> bool:
    """Whether anything is exempt in the files that have its records."""
    tables = (meeting.tables[name] for name in ("all_meetings", "all_sections"))
    packs = {row["pack"] for table in tables for row in table.rows("pack")}
    return exempt_rows(meeting.tables.catalogue).has_any_of(packs)


def _public_sets(meeting: ArchivedMeeting) -> Iterator[CitedMinutes]:
    """Its sets of minutes, without private business. An exempt set has only its numbers, and no file."""
    for minutes, source in meeting._sets_of_minutes:
        if shown := public(minutes):
            yield CitedMinutes(shown, source)
        else:
            yield CitedMinutes(
                Minutes(items=tuple(map(minute_stand_in, minutes.items))), Citation(source.pack, LEFT_OUT)
            )


def _minutes(meeting: ArchivedMeeting, sets: Iterable[CitedMinutes]) -> list[Content]:
    """A part for each set of its minutes."""
    parts = [
        minutes_views.meeting_view(
            minutes, council=meeting.council, committee=meeting.committee, date=meeting.date,
            footer=[citation_line(source)], anchors=[_anchor(paper, index) for index in range(len(minutes.items))],
        )._replace(title="")
        for paper, (minutes, source) in enumerate(sets)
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


def _titles(meeting: ArchivedMeeting, why: Line, *, with_exempt: bool) -> list[Content]:
    """The items of a meeting whose stored results cannot be opened, from its tables alone."""
    items = sorted(_current_items(meeting), key=lambda row: row["position"] or 0)
    if not with_exempt:
        private = items_with_private_titles(meeting.tables, items)
        items = [row | {"title": LEFT_OUT} if row["id"] in private else row for row in items]
    entries = [
        Entry(
            Line(row["title"] or "No title was read"), margin=row["number"] or "", style="ruled",
            note=page_name(row["page"], row["label"], row["first_line"]),
        )
        for row in items[:MAX_ROWS]
    ]  # fmt: skip
    others = not_shown(len(items) - MAX_ROWS, "item", 'meeting.tables["items"]')
    return [
        *_opening(meeting, counted(len(items), "item"), why),
        *entries,
        others,
        *(_sources(meeting) if with_exempt else []),
    ]


def _opening(meeting: ArchivedMeeting, counts: str, why: Line) -> tuple[Heading, Line]:
    """The heading of a meeting, and why its minutes are not shown."""
    rows = meeting.tables["all_meetings"].rows("time", "venue", "not_held", "moved_to")
    own = next(iter(meeting.tables["meetings"].rows("time", "venue")), None) or next(iter(rows), {})
    facts = (joined((long_date(meeting.date), own.get("time"), own.get("venue"))), Line(counts, "faint"))
    if called_off := next((row for row in rows if row["not_held"]), None):
        moved = f" to {short_date(called_off['moved_to'])}" if called_off["moved_to"] else ""
        why = Line(f"This meeting was {called_off['not_held']}{moved}.", "flagged")
    title = body_name(meeting.committee, meeting.council)
    return Heading(meeting.council or "", title, facts, short_date(meeting.date)), why


def _current_items(meeting: ArchivedMeeting) -> list[Row]:
    rows = meeting.tables["items"].rows("id", "pack", "position", "number", "title", "page", "label", "first_line")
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
