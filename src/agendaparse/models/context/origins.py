"""Give the records of a pack their file, meeting and warnings, so that any list of them has a complete frame."""

from __future__ import annotations

import datetime as dt
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from itertools import chain, repeat
from operator import is_
from typing import TYPE_CHECKING, Any, Final, NamedTuple, cast

from agendaparse.diagnostics import CATALOGUE
from agendaparse.models.agenda import AgendaItem
from agendaparse.models.context.exempt_parts import mark_parts
from agendaparse.models.context.mentions import mentions_by_record
from agendaparse.models.context.paper_text import PaperText, ReportLayout
from agendaparse.models.context.parents import (
    Mentions,
    Origin,
    ParentMinute,
    ParentMotion,
    WithParent,
    add_line_starts,
    in_minute,
    layout_of,
    minute_of,
    origin_of,
    set_layout,
    set_origin,
)
from agendaparse.models.diagnostic import Diagnostic
from agendaparse.models.lists import RecordTuple
from agendaparse.models.meeting import Meeting
from agendaparse.models.methods import deferred
from agendaparse.models.minute_links import in_item, position_of
from agendaparse.models.minutes import MinuteItem, Minutes, Motion, Resolution, Vote
from agendaparse.models.navigation import SectionIndex, file_of, is_within, meeting_date
from agendaparse.models.rag import RagRow, RagTable
from agendaparse.models.report import Recommendation, Report
from agendaparse.models.section import FRONT_KINDS, Section
from agendaparse.models.workplan import WorkPlan
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.models.common import Where
    from agendaparse.models.pack import AgendaPack


_SEQUENCES: Final = (tuple, list)
_LISTS_OF_PACK: Final = ("membership", "agenda", "minutes", "reports", "rag_tables", "work_plans", "sections")
_INNER_LISTS: Final[dict[type, tuple[str, ...]]] = {
    AgendaItem: ("applications",),
    Minutes: ("attendance", "items"),
    MinuteItem: ("declarations", "motions", "resolutions", "applications", "actions"),
    Report: ("recommendations", "applications"),
    RagTable: ("rows",),
    RagRow: ("history",),
    WorkPlan: ("entries", "register"),
}
_OUTLINED_TEXTS: Final[dict[type, Callable[[Any], Iterable[str | None]]]] = {
    MinuteItem: lambda item: _texts(item.paragraphs),
    Motion: lambda motion: [motion.text or minute_of(motion).wording],
    Vote: lambda vote: [*_texts([origin_of(vote).motion]), minute_of(vote).wording],
    Resolution: lambda decision: [decision.text],
    Recommendation: lambda recommendation: [recommendation.text],
    Report: lambda report: [
        report.executive_summary,
        report.purpose,
        report.reason_for_recommendation,
        report.decision,
        *_texts(report.implications),
    ],
}


class PrintedMeeting(NamedTuple):
    """The meeting that a whole file is for. `has_heading` means that the file has a front sheet or minutes."""

    council: str | None = None
    committee: str | None = None
    date: dt.date | None = None
    has_heading: bool = True


def printed_meeting(pack: AgendaPack) -> PrintedMeeting:
    """The meeting on the front sheet, or of the only minutes, or that all the reports name. A work plan may date it."""
    headings = [pack.meeting] if isinstance(pack.meeting, Meeting) else _records(pack, "minutes")
    if len(headings) == 1:
        return PrintedMeeting(headings[0].council, headings[0].committee, headings[0].date)
    if headings:
        return PrintedMeeting()
    written_for = {(report.committee, report.date) for report in _records(pack, "reports")}
    committee, date = written_for.pop() if len(written_for) == 1 else (None, None)
    date = date or next((plan.as_at for plan in _records(pack, "work_plans") if plan.as_at), None)
    return PrintedMeeting(None, committee, date, has_heading=False)


def pass_on_origins(pack: AgendaPack) -> None:
    """Set the origin of the records of a pack that is being built."""
    own = _origin_of_pack(pack)
    mark_parts(vars(pack).get("meeting"), is_exempt=False)
    all_minutes = _records(pack, "minutes")
    of_diagnostics = own._replace(is_exempt=_has_exempt_text(pack))  # which a message may quote
    headed = (_with_heading(found, all_minutes) for found in _records(pack, "diagnostics"))
    diagnostics = [_with_origin(found, of_diagnostics) for found in headed]
    _set_if_changed(pack, "diagnostics", diagnostics)
    by_minutes = group_by(diagnostics, lambda found: found.minutes_index)
    later = Origin(own.sha256, own.file, is_later_pack=True)
    has_sections = bool(_records(pack, "sections"))
    has_later_pack = any(section.in_later_pack for section in _records(pack, "sections"))
    sections = SectionIndex(pack)

    fronts = (section for section in _records(pack, "sections") if section.kind in FRONT_KINDS)
    exempt_agendas = {file_of(section) for section in fronts if section.exempt and not section.in_later_pack}

    def origin_of_paper(paper: object) -> Origin:
        if isinstance(paper, AgendaItem) and file_of(paper) in exempt_agendas:
            return own._replace(is_exempt=True)
        return _for_paper(paper, later if has_later_pack and _is_in_later_pack(paper, sections) else own)

    mentions = mentions_by_record(pack, origin_of_paper)
    notes = deferred("minute_notes")(pack) if _has_correction_notes(pack) else {}
    rag_tables = group_by(_records(pack, "rag_tables"), lambda table: table.report)
    pictures = [place for found in diagnostics if found.code == "picture-not-read" for place in found.where]
    for name in _LISTS_OF_PACK:
        placed = []
        for index, record in enumerate(_records(pack, name)):
            origin = origin_of_paper(record)
            if name == "minutes":
                origin = origin._replace(diagnostics=tuple(by_minutes[index]))
            paper = None
            if has_sections and isinstance(record, Minutes | Report) and (section := sections.section_of(record)):
                paper = PaperText(section.blocks or ())
            placed.append(_with_origin(record, origin, paper, mentions, notes))
            if isinstance(record, Report):
                placed[-1] = _with_layout(placed[-1], paper, rag_tables[record.title], pictures)
        _set_if_changed(pack, name, placed)


def _with_layout(
    report: Report, paper: PaperText | None, rag_tables: Sequence[RagTable], pictures: Sequence[Where]
) -> Report:
    """Give a report its layout. One that has another is copied, so that its pack is not changed."""
    own = (table for table in rag_tables if is_within(table, report))
    rated = tuple(table for table in own if report.in_exempt_section or not table.in_exempt_section)
    unread = tuple(picture for picture in pictures if _is_on_pages_of(picture, report))
    old = layout_of(report)
    positions = old.positions if old else {}
    if paper and (report.tables or rated or unread):
        positions = paper.positions()
    layout = ReportLayout(positions, rated, unread)
    if layout != old:
        report = report.model_copy() if old else report
        set_layout(report, layout)
    return report


def _is_on_pages_of(place: Where, report: Report) -> bool:
    """Only the pages are compared, because a report's evidence does not cover a picture above or below its text."""
    pages = [own.page for own in report.where if own.page and own.file == place.file]
    return bool(pages and place.page and min(pages) <= place.page <= max(pages))


def _has_correction_notes(pack: AgendaPack) -> bool:
    blocks = (block for section in _records(pack, "sections") for block in section.blocks or ())
    return any(getattr(block, "correction_note", None) for block in blocks)


def _has_exempt_text(pack: AgendaPack) -> bool:
    papers = (paper for name in ("minutes", "reports", "rag_tables", "work_plans") for paper in _records(pack, name))
    items = (item for minutes in _records(pack, "minutes") for item in _records(minutes, "items"))
    return any(map(_is_exempt, chain(_records(pack, "sections"), papers, items)))


def _is_exempt(record: object) -> bool:
    """Whether the records in another may be private. `model_copy` accepts any value for its fields."""
    values = vars(record)
    if isinstance(record, MinuteItem):
        return record.exempt or any(getattr(paragraph, "exempt", False) for paragraph in record.paragraphs or ())
    return bool(values.get("exempt" if isinstance(record, Section) else "in_exempt_section"))


def renew_origins(record: WithParent) -> None:
    """Make the origins in a new, edited copy of a record agree with its values."""
    origin = origin_of(record)._replace(mentions=(), correction_notes=())  # the edit may have removed their words
    if isinstance(record, Minutes):  # items may have been removed or reordered
        of_items = [origin_of(item).diagnostics for item in _records(record, "items")]
        diagnostics = tuple(found for index, own in enumerate(of_items) for found in in_item(index, own))
        origin = _for_paper(record, origin)._replace(diagnostics=diagnostics)
    elif origin.diagnostics:
        diagnostics = tuple(map(_without_quotations, origin.diagnostics))
        if isinstance(record, MinuteItem):
            diagnostics = tuple(in_minute(found, ParentMinute(record.number, record.title)) for found in diagnostics)
        origin = origin._replace(diagnostics=diagnostics)
    if isinstance(record, Motion) and record.text and origin.minute and origin.minute.wording:
        origin = origin._replace(minute=origin.minute._replace(worded_as=None, wording=None))
    vars(record).update(vars(_with_origin(set_origin(record, origin), origin)))


def _without_quotations(diagnostic: Diagnostic) -> Diagnostic:
    """Replace a message, which may quote what an edit removed, with the meaning of its code."""
    entry = CATALOGUE.get(diagnostic.code)
    return diagnostic.model_copy(update={"message": entry.meaning if entry else diagnostic.code})


def _with_heading(diagnostic: Diagnostic, minutes: Sequence[Minutes]) -> Diagnostic:
    """Give a diagnostic the number and title of its minute."""
    if position := position_of(diagnostic):
        minutes_index, item_index = position
        if minutes_index < len(minutes) and item_index < len(minutes[minutes_index].items):
            item = minutes[minutes_index].items[item_index]
            return in_minute(diagnostic, ParentMinute(item.number, item.title))
    return in_minute(diagnostic, ParentMinute())


def _records(model: object, name: str) -> Sequence[Any]:
    """The records in a field. There are none if it has anything else, which `model_copy` does not prevent."""
    records = getattr(model, name)
    if records and isinstance(records, _SEQUENCES) and all(map(isinstance, records, repeat(WithParent))):
        return records
    return ()


def _texts(records: Iterable[object] | None) -> list[str | None]:
    return [getattr(record, "text", None) for record in records or ()]


def _is_in_later_pack(record: object, sections: SectionIndex) -> bool:
    if isinstance(record, Minutes | Report | RagTable | WorkPlan):
        return sections.is_in_later_pack(record)
    return isinstance(record, Section) and record.in_later_pack


def _origin_of_pack(pack: AgendaPack) -> Origin:
    meeting = printed_meeting(pack)
    papers = (meeting, *_records(pack, "minutes"), *_records(pack, "reports"))
    source = vars(pack).get("source")  # `model_construct` needs none
    return Origin(
        sha256=getattr(source, "sha256", ""),
        file=getattr(source, "name", None),
        council=next((paper.council for paper in papers if paper.council), None) or _implied_council(pack),
        committee=meeting.committee,
        date=meeting.date,
        is_dated_by_file=meeting.date is None and not meeting.has_heading,
        reported=meeting_date(pack) if pack.rag_tables else None,
    )


def _implied_council(pack: AgendaPack) -> str | None:
    """The council that the text implies. Only the pack has that text, so its records cannot look for it later."""
    with suppress(AttributeError, TypeError):  # `model_copy` and `model_construct` accept any value
        return cast("str | None", deferred("context_of_pack")(pack).council)
    return None


def _for_paper(paper: object, origin: Origin) -> Origin:
    """Minutes are of their own meeting, and so is a report in a file that is not for one meeting."""
    if isinstance(paper, Minutes):
        council = paper.council or origin.council
        return origin._replace(council=council, committee=paper.committee, date=paper.date, is_dated_by_file=False)
    if origin.date is None and isinstance(paper, Report):
        return origin._replace(committee=paper.committee, date=paper.date)
    return origin


def _with_origin[R: WithParent](
    record: R,
    origin: Origin,
    paper: PaperText | None = None,
    mentions: Mapping[int, Mentions] = {},
    notes: Mapping[int, Sequence[str]] = {},
) -> R:
    """Give a record and those in it an origin. One that has another is copied, so that its pack is not changed."""
    own = origin_of(record)
    if own.minute != origin.minute:  # a minute gives that to its records itself
        origin = origin._replace(minute=own.minute)
    placed = origin._replace(mentions=mentions[id(record)]) if id(record) in mentions else origin
    if id(record) in notes:
        placed = placed._replace(correction_notes=tuple(notes[id(record)]))
    lists = _placed_lists(record, origin, paper, mentions, notes)
    if own.is_in_pack and (own != placed or lists):
        record = record.model_copy()
    vars(set_origin(record, placed)).update(lists)
    is_exempt = record.exempt if isinstance(record, Resolution) else origin.is_exempt or _is_exempt(record)
    mark_parts(record, is_exempt=is_exempt)
    if paper and (texts := _OUTLINED_TEXTS.get(type(record))):
        add_line_starts(record, paper.line_starts(texts(record)))
    if paper and isinstance(record, MinuteItem) and record.tables:
        _add_starts_of_rows(record, paper)
    if isinstance(record, Motion) and isinstance(record.vote, Vote):
        vote = in_minute(record.vote, origin.minute)
        motion = ParentMotion(record.text, record.kind, record.outcome)
        inner = origin._replace(motion=motion, parent_where=record.where or origin.parent_where)
        object.__setattr__(record, "vote", _with_origin(vote, inner, paper))
    return record


def _placed_lists(
    record: WithParent,
    origin: Origin,
    paper: PaperText | None,
    mentions: Mapping[int, Mentions],
    notes: Mapping[int, Sequence[str]],
) -> dict[str, RecordTuple[Any]]:
    """Give the records in the lists of another their origins, and return the lists in which one was copied."""
    lists = {}
    inner = None
    for name in _INNER_LISTS.get(type(record), ()):
        if vars(record)[name] and (children := _records(record, name)):
            inner = inner or _inside(record, origin)
            origins = _for_children(inner, name, len(children))
            placed = list(map(_with_origin, children, origins, repeat(paper), repeat(mentions), repeat(notes)))
            if not all(map(is_, placed, children, strict=False)):
                lists[name] = RecordTuple(placed)
    return lists


def _add_starts_of_rows(item: MinuteItem, paper: PaperText) -> None:
    """Find the rows of a minute's tables in its decisions, and in the motions and votes that have their wording."""
    for decision in _records(item, "resolutions"):
        add_line_starts(decision, paper.line_starts([decision.text], item.tables))
    for motion in _records(item, "motions"):
        for record in filter(None, (motion, motion.vote)):
            add_line_starts(record, paper.line_starts([minute_of(motion).wording], item.tables))


def _inside(record: WithParent, origin: Origin) -> Origin:
    """The origin of the records in the lists of another."""
    values = vars(record)
    where = values.get("where") or origin.parent_where
    is_exempt = origin.is_exempt or _is_exempt(record)
    return origin._replace(
        parent_type=type(record).__name__,
        parent_title=values.get("title"),
        parent_where=where,
        is_exempt=is_exempt,
        from_picture=origin.from_picture or bool(values.get("from_picture")),
    )


def _for_children(origin: Origin, name: str, count: int) -> list[Origin]:
    """The origin of each record in a list. The diagnostics of a set of minutes are divided among its items."""
    if name == "attendance":
        return [origin._replace(diagnostics=())] * count
    if name == "items" and origin.diagnostics:
        by_item = group_by(origin.diagnostics, lambda found: found.item_index)
        return [origin._replace(diagnostics=tuple(by_item[index])) for index in range(count)]
    return [origin] * count


def _set_if_changed(model: object, name: str, records: Sequence[WithParent]) -> None:
    if records and not all(map(is_, records, getattr(model, name), strict=False)):
        object.__setattr__(model, name, RecordTuple(records))
