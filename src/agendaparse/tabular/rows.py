"""From a parsed pack to the rows of the archive's tables."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

import pyarrow as pa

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
from agendaparse.models.minute_links import position_of
from agendaparse.models.navigation import Paper, SectionIndex
from agendaparse.models.section import FRONT_KINDS
from agendaparse.tabular.collect import Row, RowNode
from agendaparse.tabular.definitions.schema import RECORD_TABLES, TABLES
from agendaparse.tabular.definitions.text_tables import TITLE_SEPARATOR
from agendaparse.tabular.full_text import add_full_text
from agendaparse.tabular.meeting_context import MeetingContext, context_of
from agendaparse.tabular.rag_rows import indicators
from agendaparse.tabular.record_rows import planned_items
from agendaparse.utils.grouping import group_pairs


def rows_of(
    pack: models.AgendaPack, context: MeetingContext | None = None, tables: Iterable[str] = RECORD_TABLES
) -> dict[str, list[Row]]:
    """Convert a pack to rows: table → rows, for each of `tables`, which must include `paragraphs`.

    `context` is the pack's meeting. By default it is determined from the pack alone.
    """
    paper = _add_meeting(RowNode.of_pack(pack, context or context_of(pack), tables), pack)
    for index, member in enumerate(pack.membership):
        member_node = paper.add("members", f"membership/{index}", member)
        member_node.add_person(member.person, "chair" if member.role == "chair" else "member", party=member.party)
    for index, (item, number) in enumerate(zip(pack.agenda, full_numbers(pack.agenda), strict=True)):
        under = paper.under_item(number, item.title)
        entry = under.add("agenda_items", f"agenda/{index}", item, position=index)
        entry.add_text("agenda_item", item.description)
        entry.add_contacts(item.contacts, "contact", "contacts")
        of_item: Row = {"item_number": number, "item_title": item.title, "exempt": item.exempt}
        for position, application in enumerate(item.applications):
            entry.add("agenda_applications", f"applications/{position}", application, **of_item)
    sections = SectionIndex(pack)

    def pack_of(record: Paper) -> RowNode:
        return _of_later_pack(paper) if sections.is_in_later_pack(record) else paper

    for index, minutes in enumerate(pack.minutes):
        _add_minutes(pack_of(minutes), minutes, f"minutes/{index}", (sections.section_of(minutes) or pack).quality)
    for index, report in enumerate(pack.reports):
        _add_report(_under_item_of(pack_of(report), pack, report), report, f"reports/{index}")
    _add_rag_rows([_under_item_of(pack_of(table), pack, table) for table in pack.rag_tables], pack, sections)
    for index, plan in enumerate(pack.work_plans):
        _add_work_plan(_under_item_of(pack_of(plan), pack, sections.section_of(plan)), plan, f"work_plans/{index}")
    _add_sections(paper, pack, sections)
    add_full_text(paper, pack)
    for index, diagnostic in enumerate(pack.diagnostics):
        indexes = position_of(diagnostic)
        minute = f"{paper.id}/minutes/{indexes[0]}/items/{indexes[1]}" if indexes else None
        paper.add("diagnostics", f"diagnostics/{index}", diagnostic, minute=minute)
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


def to_arrow(table: str, rows: Sequence[Row]) -> pa.Table:
    """Build an Arrow table with the schema of an archive table. Missing columns are null."""
    schema = TABLES[table].schema
    return pa.Table.from_arrays(pa.array(rows, pa.struct(schema)).flatten(), schema=schema)


def with_column(table: pa.Table, column: str, values: pa.ChunkedArray) -> pa.Table:
    """Return a table with other values in a column."""
    index = table.schema.get_field_index(column)
    return table.set_column(index, table.schema.field(index), values)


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
    node = paper.add(
        "meetings", "meeting", meeting, context=context, source="agenda", items=len(pack.agenda), papers=[paper.pack],
        printed_committee=context.printed_committee,
        not_held=None, moved_to=None,  # linking sets these, because another file may show that the meeting was held
    )  # fmt: skip
    for index, notice in enumerate(meeting.notices):
        node.add_text("notice", notice, f"notices/{index}")
    node.add_contacts(meeting.contacts, "contact", "contacts")
    node.add_contacts(meeting.signatories, "signatory", "signatories")
    return replace(paper, context=context)


def _add_sections(paper: RowNode, pack: models.AgendaPack, sections: SectionIndex) -> None:
    records = group_pairs((id(section), f"{paper.id}/{path}") for path, section in _record_sections(pack, sections))
    for index, section in enumerate(pack.sections):
        under = _under_item_of(_of_later_pack(paper) if section.in_later_pack else paper, pack, section)
        entry = under.add(
            "sections", f"sections/{index}", section, agenda_item=under.agenda_item, records=records[id(section)]
        )
        entry.add_text("section", None, number=section.agenda_item)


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


def _add_minutes(paper: RowNode, minutes: models.Minutes, path: str, quality: models.Quality | None) -> None:
    context = paper.context.for_meeting(minutes.council, minutes.committee, minutes.date, f"{paper.id}/{path}")
    meeting = paper.add(
        "meetings", path, minutes, context=context,
        source="minutes", time=minutes.commenced and f"{minutes.commenced:%H:%M}", items=len(minutes.items),
        papers=[paper.pack], attendance_read=any(entry.status in ATTENDING for entry in minutes.attendance),
        needs_review=quality and quality.needs_review, printed_committee=context.printed_committee,
    )  # fmt: skip
    for index, entry in enumerate(minutes.attendance):
        node = meeting.add("attendance", f"attendance/{index}", entry)
        node.add_person(entry.person, entry.role or entry.status, position=entry.position)
        node.add_person(entry.substituting_for, "substituted")
    links = link_declarations(minutes)
    concerns = group_pairs(((link.item, link.declaration), f"{meeting.id}/items/{link.business}") for link in links)
    for index, item in enumerate(minutes.items):
        _add_minute(meeting, item, index, [concerns[index, at] for at in range(len(item.declarations))])


def _add_minute(meeting: RowNode, item: models.MinuteItem, position: int, concerns: Sequence[list[str]]) -> None:
    """Add a minute. `concerns` has the ids of the minutes that each of its declarations concerns."""
    minute = meeting.under_item(item.agenda_item, item.title).add(
        "minutes", f"items/{position}", item, position=position
    )
    for index, paragraph in enumerate(item.paragraphs):
        minute.add_text("minute", paragraph.text, f"paragraphs/{index}", where=paragraph.where, number=paragraph.label)
    if not item.paragraphs:
        minute.add_text("minute", None)
    for index, declaration in enumerate(item.declarations):
        declaration_node = minute.add("declarations", f"declarations/{index}", declaration, concerns=concerns[index])
        declaration_node.add_person(declaration.person, "declarant")
        declaration_node.add_text("declaration", declaration.interest)
    for index, motion in enumerate(item.motions):
        _add_motion(minute, motion, f"motions/{index}", is_repeated=has_repeated_wording(item, index))
    for index, resolution in enumerate(item.resolutions):
        recorded = resolution.motion_index
        resolution_node = minute.add(
            "resolutions", f"resolutions/{index}", resolution,
            motion=None if recorded is None or recorded >= len(item.motions) else f"{minute.id}/motions/{recorded}",
        )  # fmt: skip
        resolution_node.add_text("resolution", resolution.text)
    _add_applications(minute, item.applications)
    for index, action in enumerate(item.actions):
        minute.add("actions", f"actions/{index}", action).add_text("action", action.text)
    minute.add_tables(item.tables)


def _add_motion(minute: RowNode, motion: models.Motion, path: str, *, is_repeated: bool) -> None:
    """Add a motion. If it only repeats another record's wording, search finds that record."""
    movers = {"proposer": motion.proposer, "seconder": motion.seconder}
    motion_node = minute.add("motions", path, motion)
    if motion.text and not is_repeated:
        motion_node.add_text("motion", motion.text)
    for part, person in movers.items():
        motion_node.add_person(person, part)
    if (vote := motion.vote) is None:
        return
    sides = {"ayes": vote.ayes, "noes": vote.noes, "abstentions": vote.abstentions}
    vote_node = motion_node.add("votes", "vote", vote)
    for (name, side), part in zip(sides.items(), ("aye", "no", "abstention"), strict=True):
        for index, person in enumerate(side.people):
            vote_node.add_person(person, part, f"{name}/people/{index}", where=side.where)


def _add_report(paper: RowNode, report: models.Report, path: str) -> None:
    context = paper.context
    if context.date is None:  # a pack of reports for several meetings
        context = _add_report_meeting(paper, context.for_meeting(None, report.committee, report.date), path)
    node = paper.add("reports", path, report, context=context, agenda_item=paper.agenda_item)
    node.add_text("report", report.title, "title", number=report.agenda_item)
    for name in ("executive_summary", "reason_for_recommendation"):
        if text := getattr(report, name):
            node.add_text("report", text, name)
    _add_applications(node, report.applications)
    for index, recommendation in enumerate(report.recommendations):
        entry = node.add("recommendations", f"recommendations/{index}", recommendation)
        entry.add_text("recommendation", recommendation.full_text)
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
    for index, person in enumerate(report.portfolio_holders):
        node.add_person(person, "portfolio_holder", f"portfolio_holders/{index}")
    node.add_contacts(report.contact_officers, "contact", "contact_officers")
    node.add_contacts(report.signatories, "signatory", "signatories")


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
        node.add_text("rag", row.commentary, title=row.title or table.title, number=row.ref)
        for index, period in enumerate(row.history):
            node.add("rag_periods", f"history/{index}", period, as_at=period_date(period.period, dates[number]))


def _add_work_plan(paper: RowNode, plan: models.WorkPlan, path: str) -> None:
    for subpath, row, values in planned_items(plan):
        entry = paper.add("work_plan_entries", f"{path}/{subpath}", row, where=row.where or plan.where, **values)
        entry.add_text("work_plan", getattr(row, "summary", None), title=values["title"])


def _add_applications(parent: RowNode, applications: Sequence[models.Application]) -> None:
    """Add the applications of a minute or a report."""
    of_parent: Row = {"record_table": parent.table, "record": parent.record, "record_title": parent.title}
    for index, application in enumerate(applications):
        parent.add("applications", f"applications/{index}", application, **of_parent)
        if application.reference and parent.printed.is_wrapped(application.reference, application.where):
            # Search would otherwise know only its pieces.
            kind = "report" if parent.table == "reports" else "minute"
            parent.add_text(kind, application.reference, f"applications/{index}", where=application.where)
