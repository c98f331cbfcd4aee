"""From a parsed pack to the rows of the archive's tables."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from agendaparse import models
from agendaparse.grammar.meetings.redactions import count_marks
from agendaparse.matching.interests import link_declarations
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.matching.notices import notice_in
from agendaparse.matching.papers import appendix_heading
from agendaparse.matching.people.posts import ATTENDING
from agendaparse.matching.repeats import period_date, table_date
from agendaparse.matching.substantive import has_repeated_wording
from agendaparse.models.agenda import full_numbers
from agendaparse.models.context.walk import Stop, start_of, stops_in
from agendaparse.models.minute_links import position_of
from agendaparse.models.navigation import Paper, SectionIndex
from agendaparse.models.section import FRONT_KINDS
from agendaparse.tabular.collect import Row, RowNode
from agendaparse.tabular.definitions.schema import RECORD_TABLES
from agendaparse.tabular.definitions.text_tables import TITLE_SEPARATOR
from agendaparse.tabular.exempt_paths import exempt_paths, is_within
from agendaparse.tabular.full_text import add_full_text
from agendaparse.tabular.meeting_context import MeetingContext, context_of_pack
from agendaparse.tabular.rag_rows import indicators
from agendaparse.tabular.record_rows import planned_items
from agendaparse.utils.grouping import group_by, group_pairs


def rows_of(
    pack: models.AgendaPack, context: MeetingContext | None = None, tables: Iterable[str] = RECORD_TABLES
) -> dict[str, list[Row]]:
    """Convert a pack to rows: table → rows, for each of `tables`, which must include `paragraphs`.

    `context` is the pack's meeting. By default it is determined from the pack alone.
    """
    paper = _add_meeting(RowNode.of_pack(pack, context or context_of_pack(pack), tables), pack)
    stops = group_by(stops_in(start_of(pack)), lambda stop: stop.table)
    sections = SectionIndex(pack)

    def pack_of(record: Paper) -> RowNode:
        return _of_later_pack(paper) if sections.is_in_later_pack(record) else paper

    for stop in stops["members"]:
        paper.add_record(stop)
    for stop, number in zip(stops["agenda_items"], full_numbers(pack.agenda), strict=True):
        _add_agenda_item(paper, stop, number)
    for stop in stops["meetings"]:
        if isinstance(minutes := stop.record, models.Minutes):
            _add_minutes(pack_of(minutes), stop, (sections.section_of(minutes) or pack).quality)
    for stop in stops["reports"]:
        _add_report(_under_item_of(pack_of(stop.record), pack, stop.record), stop)
    _add_rag_rows([_under_item_of(pack_of(table), pack, table) for table in pack.rag_tables], pack, sections)
    for stop in stops["work_plan_entries"]:
        _add_work_plan(_under_item_of(pack_of(stop.record), pack, sections.section_of(stop.record)), stop)
    _add_sections(paper, stops["sections"], pack, sections)
    add_full_text(paper, pack)
    exempt = set(exempt_paths(pack))
    for row in paper.rows["paragraphs"]:
        row["exempt"] = bool(exempt) and is_within(row["id"].partition("/")[2], exempt)
    for stop in stops["diagnostics"]:
        indexes = position_of(stop.record)
        paper.add_record(stop, minute=f"{paper.id}/minutes/{indexes[0]}/items/{indexes[1]}" if indexes else None)
    return paper.rows


def meeting_rows(pack: models.AgendaPack, context: MeetingContext) -> list[Row]:
    """Return the rows of `meetings` for the pack as a whole, without those of its minutes."""
    return _add_meeting(RowNode.of_pack(pack, context, ["meetings"]), pack).rows["meetings"]


def file_columns(pack: models.AgendaPack, context: MeetingContext, name: str | None) -> Row:
    """Return the columns of `files` that come from the parsed pack, its meeting and the file's present name."""
    source = pack.source
    quality = pack.quality
    return {
        "pages": source.page_count,
        "text_layer": source.text_layer,
        "needs_review": quality and quality.needs_review,
        "review_reasons": quality and list(quality.reasons),
        "coverage": quality and quality.coverage,
        "language": source.language,
        "producer": source.producer,
        "meeting": context.key or (f"{source.sha256[:ID_HASH_CHARS]}/meeting" if pack.meeting else None),
        "council": context.council,
        "council_from": context.council_from,
        "printed_council": context.printed_council,
        "committee": context.committee,
        "meeting_date": context.date,
        "meeting_from": context.meeting_from,
        "appendix": appendix_heading(pack),
        "notice": notice_in(pack, name),
        "redactions": count_marks(section.text for section in pack.sections),
    }


def _under_item_of(
    paper: RowNode, pack: models.AgendaPack, record: models.Report | models.RagTable | models.Section | None
) -> RowNode:
    """Return the paper's node, set to the agenda item of one of its records."""
    if record is None or record.agenda_item is None:
        return paper
    item = pack.item(record.agenda_item)
    return paper.under_item(record.agenda_item, item.title if item else paper.item_title)


def _of_later_pack(paper: RowNode) -> RowNode:
    """Return the paper's node without the meeting of its first front sheet."""
    return replace(paper, context=paper.context.for_later_pack(), agenda_item=None, item_title=None)


def _add_meeting(paper: RowNode, pack: models.AgendaPack) -> RowNode:
    """Add the paper's row in `meetings`, with the notices and contacts of its front sheet."""
    meeting = pack.meeting
    if meeting is None:
        return paper if pack.minutes else replace(paper, context=_add_report_meeting(paper, paper.context, "meeting"))
    context = replace(paper.context, document_row=f"{paper.id}/meeting")
    node = paper.add_record(
        next(stops_in(start_of(pack))),  # the front sheet comes first
        context=context,
        source="agenda",
        items=len(pack.agenda),
        papers=[paper.pack],
        printed_committee=context.printed_committee,
        # Linking sets these two, because another file may show that the meeting was held.
        not_held=None,
        moved_to=None,
    )
    for index, notice in enumerate(meeting.notices):
        node.add_text("notice", notice, f"notices/{index}")
    return replace(paper, context=context)


def _add_agenda_item(paper: RowNode, stop: Stop, number: str | None) -> None:
    item: models.AgendaItem = stop.record
    node = paper.under_item(number, item.title).add_record(stop, position=stop.position)
    node.add_text("agenda_item", item.description)
    for application in stops_in(stop):
        node.add_record(application, item_number=number, item_title=item.title, exempt=item.exempt)


def _add_sections(paper: RowNode, stops: Sequence[Stop], pack: models.AgendaPack, sections: SectionIndex) -> None:
    records = group_pairs((id(section), f"{paper.id}/{path}") for path, section in _record_sections(pack, sections))
    for stop in stops:
        section: models.Section = stop.record
        under = _under_item_of(_of_later_pack(paper) if section.in_later_pack else paper, pack, section)
        node = under.add_record(stop, agenda_item=under.agenda_item, records=records[id(section)])
        node.add_text("section", None, number=section.agenda_item)


def _record_sections(pack: models.AgendaPack, sections: SectionIndex) -> Iterator[tuple[str, models.Section | None]]:
    """The path of each top-level record that a view may cite, with the section that it was read from."""
    front = next((section for section in pack.sections if section.kind in FRONT_KINDS), None)
    for index in range(len(pack.agenda)):
        yield f"agenda/{index}", front
    for name in ("minutes", "reports", "work_plans"):
        for index, record in enumerate(getattr(pack, name)):
            yield f"{name}/{index}", sections.section_of(record)


def _add_report_meeting(paper: RowNode, context: MeetingContext, path: str) -> MeetingContext:
    """Add a row in `meetings` for a report without an agenda, if its meeting is fully known."""
    if context.key is None:
        return context
    paper.add("meetings", path, context=context, source="report", papers=[paper.pack])
    return replace(context, document_row=f"{paper.id}/{path}")


def _add_minutes(paper: RowNode, stop: Stop, quality: models.Quality | None) -> None:
    minutes: models.Minutes = stop.record
    context = paper.context.for_meeting(minutes.council, minutes.committee, minutes.date, f"{paper.id}/{stop.path}")
    meeting = paper.add_record(
        stop,
        context=context,
        source="minutes",
        time=minutes.commenced and f"{minutes.commenced:%H:%M}",
        items=len(minutes.items),
        papers=[paper.pack],
        attendance_read=any(entry.status in ATTENDING for entry in minutes.attendance),
        needs_review=quality and quality.needs_review,
        printed_committee=context.printed_committee,
    )
    links = link_declarations(minutes)
    concerns = group_pairs(((link.item, link.declaration), f"{meeting.id}/items/{link.business}") for link in links)
    for inner in stops_in(stop):
        if inner.table == "minutes":
            _add_minute(meeting, inner, concerns)
        else:
            meeting.add_record(inner)


def _add_minute(meeting: RowNode, stop: Stop, concerns: Mapping[tuple[int, int], list[str]]) -> None:
    """Add a minute. `concerns` has the ids of the minutes that a declaration concerns, by its minute and position."""
    item: models.MinuteItem = stop.record
    minute = meeting.under_item(item.agenda_item, item.title).add_record(stop, position=stop.position)
    for index, paragraph in enumerate(item.paragraphs):
        minute.add_text("minute", paragraph.text, f"paragraphs/{index}", where=paragraph.where, number=paragraph.label)
    if not item.paragraphs:
        minute.add_text("minute", None)
    for inner in stops_in(stop):
        match inner.record:
            case models.Declaration(interest=interest):
                node = minute.add_record(inner, concerns=concerns[stop.position, inner.position])
                node.add_text("declaration", interest)
            case models.Motion():
                _add_motion(minute, inner)
            case models.Resolution(text=text, motion_index=recorded):
                has_motion = recorded is not None and recorded < len(item.motions)
                motion = f"{minute.id}/motions/{recorded}" if has_motion else None
                minute.add_record(inner, motion=motion).add_text("resolution", text)
            case models.Application():
                _add_application(minute, inner)
            case models.Action(text=text):
                minute.add_record(inner).add_text("action", text)
    minute.add_tables(item.tables)


def _add_motion(minute: RowNode, stop: Stop) -> None:
    """Add a motion and its vote. If it only repeats another record's wording, search finds that record."""
    node = minute.add_record(stop)
    if stop.record.text and not has_repeated_wording(stop.parent, stop.position):
        node.add_text("motion", stop.record.text)
    for vote in stops_in(stop):
        node.add_record(vote)


def _add_report(paper: RowNode, stop: Stop) -> None:
    report: models.Report = stop.record
    context = paper.context
    if context.date is None:  # a pack of reports for several meetings
        context = _add_report_meeting(paper, context.for_meeting(None, report.committee, report.date), stop.path)
    node = paper.add_record(stop, context=context, agenda_item=paper.agenda_item)
    node.add_text("report", report.title, "title", number=report.agenda_item)
    for name in ("executive_summary", "reason_for_recommendation"):
        if text := getattr(report, name):
            node.add_text("report", text, name)
    for inner in stops_in(stop):
        if inner.table == "applications":
            _add_application(node, inner)
        else:
            node.add_record(inner).add_text("recommendation", inner.record.full_text)
    for number, part in enumerate(report.content):
        title = TITLE_SEPARATOR.join(name for name in (report.title, part.heading) if name) or None
        for index, paragraph in enumerate(part.paragraphs):
            if text := "\n".join([paragraph.text, *paragraph.bullets]).strip():  # else it only holds a table
                path = f"content/{number}/paragraphs/{index}"
                where = paragraph.where or part.where
                node.add_text("report", text, path, where=where, title=title, number=paragraph.number or part.number)
    for index, implication in enumerate(report.implications):
        node.add_text(
            "implication", implication.text, f"implications/{index}", where=implication.where, title=implication.kind
        )
    node.add_tables(report.tables)


def _add_rag_rows(papers: Sequence[RowNode], pack: models.AgendaPack, sections: SectionIndex) -> None:
    """Add the rows of a pack's RAG tables, and the periods printed beside each; `papers` has an entry per table."""
    report_date = next((report.date for report in pack.reports if report.date), None)
    dates = [
        table_date(table, None if sections.is_in_later_pack(table) else paper.context.date or report_date)
        for paper, table in zip(papers, pack.rag_tables, strict=True)
    ]
    for number, row, values in indicators(pack.rag_tables, dates):
        paper, table, path = papers[number], pack.rag_tables[number], f"rag_tables/{number}"
        values |= {"rag_table": f"{paper.id}/{path}", "agenda_item": paper.agenda_item}
        node = paper.add("rag_rows", f"{path}/rows/{values['position']}", row, where=row.where or table.where, **values)
        node.add_text(
            "rag", row.commentary, title=row.title or table.title, number=row.ref, from_picture=table.from_picture
        )
        for index, period in enumerate(row.history):
            node.add("rag_periods", f"history/{index}", period, as_at=period_date(period.period, dates[number]))


def _add_work_plan(paper: RowNode, stop: Stop) -> None:
    plan: models.WorkPlan = stop.record
    for path, row, values in planned_items(plan):
        entry = paper.add(stop.table, f"{stop.path}/{path}", row, where=row.where or plan.where, **values)
        entry.add_text("work_plan", getattr(row, "summary", None), title=values["title"])


def _add_application(parent: RowNode, stop: Stop) -> None:
    """Add an application of a minute or a report."""
    application: models.Application = stop.record
    parent.add_record(stop, record_table=parent.table, record=parent.record, record_title=parent.title)
    if application.reference and parent.printed.is_wrapped(application.reference, application.where):
        # Search would otherwise know only its pieces.
        kind = "report" if parent.table == "reports" else "minute"
        parent.add_text(kind, application.reference, f"applications/{stop.position}", where=application.where)
