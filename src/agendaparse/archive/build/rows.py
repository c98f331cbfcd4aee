"""From a parsed pack to the rows of the archive's tables."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import pyarrow as pa

from agendaparse import models
from agendaparse.archive.build.applications import add_applications
from agendaparse.archive.build.collect import Entry, Row
from agendaparse.archive.build.full_text import add_full_text
from agendaparse.archive.build.meeting_context import Setting, setting_of
from agendaparse.archive.build.ratings import add_rag_rows
from agendaparse.archive.definitions.content_tables import TABLES
from agendaparse.models.agenda import full_numbers


def rows_of(pack: models.AgendaPack, setting: Setting | None = None) -> dict[str, list[Row]]:
    """Turn a pack into rows.

    Args:
        pack: A parsed pack.
        setting: The meeting it is for; what it says itself when None.

    Returns:
        Table → its rows, for every table but `files` and `links`, which are about files and not about one pack.
    """
    paper = _meeting(Entry.of_pack(pack, setting or setting_of(pack)), pack)
    for index, member in enumerate(pack.membership):
        listed = paper.add("members", f"membership/{index}", member)
        listed.name(member.person, "chair" if member.role == "chair" else "member", party=member.party)
    for index, (item, number) in enumerate(zip(pack.agenda, full_numbers(pack.agenda), strict=True)):
        under = paper.under_item(number, item.title)
        entry = under.add("agenda_items", f"agenda/{index}", item, position=index, group_heading=item.group)
        entry.say("agenda_item", item.description)
        entry.contacts(item.contacts, "contact", "contacts")
    for index, minutes in enumerate(pack.minutes):
        _minutes(paper, minutes, f"minutes/{index}")
    for index, report in enumerate(pack.reports):
        _report(_filed(paper, pack, report), report, f"reports/{index}")
    add_rag_rows([_filed(paper, pack, table) for table in pack.rag_tables], pack)
    for index, plan in enumerate(pack.work_plans):
        _plan(_filed(paper, pack, pack.section_of(plan)), plan, f"work_plans/{index}")
    for index, section in enumerate(pack.sections):
        under = _filed(paper, pack, section)
        entry = under.add(
            "sections", f"sections/{index}", section, agenda_item=under.agenda_item, block_count=len(section.blocks)
        )
        entry.say("section", None, number=section.agenda_item)
    add_full_text(paper, pack)
    for index, doubt in enumerate(pack.diagnostics):
        paper.add("diagnostics", f"diagnostics/{index}", doubt)
    return paper.rows


def tables_of(pack: models.AgendaPack, setting: Setting | None = None) -> dict[str, pa.Table]:
    """Turn a pack into Arrow tables.

    Args:
        pack: A parsed pack.
        setting: The meeting it is for; what it says itself when None.

    Returns:
        Table → its rows under the table's schema; tables without rows are left out.
    """
    return {name: to_arrow(name, rows) for name, rows in rows_of(pack, setting).items() if rows}


def to_arrow(table: str, rows: Sequence[Row]) -> pa.Table:
    """Put rows under a table's schema.

    Args:
        table: Name of the table.
        rows: Rows; a column left out of a row is null.

    Returns:
        The Arrow table.
    """
    schema = TABLES[table].schema
    columns = [pa.array([row.get(field.name) for row in rows], field.type) for field in schema]
    return pa.Table.from_arrays(columns, schema=schema)


def _filed(
    paper: Entry, pack: models.AgendaPack, record: models.Report | models.RagTable | models.Section | None
) -> Entry:
    """The paper under the agenda item of one of its records."""
    if record is None or record.agenda_item is None:
        return paper
    item = pack.item(record.agenda_item)
    return paper.under_item(record.agenda_item, item.title if item else paper.item_title)


def _meeting(paper: Entry, pack: models.AgendaPack) -> Entry:
    """Add what the paper tells of its meeting, and the text of its front sheet."""
    meeting = pack.meeting
    if meeting is None:
        return paper if pack.minutes else replace(paper, setting=_told(paper, paper.setting, "meeting"))
    setting = replace(paper.setting, telling=f"{paper.id}/meeting")
    told = paper.add(
        "meetings", "meeting", meeting, setting=setting, source="agenda", items=len(pack.agenda), papers=[paper.pack]
    )
    for index, notice in enumerate(meeting.notices):
        told.say("notice", notice, f"notices/{index}")
    told.contacts(meeting.contacts, "contact", "contacts")
    told.contacts(meeting.signatories, "signatory", "signatories")
    return replace(paper, setting=setting)


def _told(paper: Entry, setting: Setting, step: str) -> Setting:
    """Note that a paper published without an agenda tells of a meeting, where it is known which."""
    if setting.key is None:
        return setting
    paper.add("meetings", step, setting=setting, source="report", papers=[paper.pack])
    return replace(setting, telling=f"{paper.id}/{step}")


def _minutes(paper: Entry, minutes: models.Minutes, step: str) -> None:
    setting = paper.setting.of(
        minutes.council, minutes.committee or minutes.council, minutes.date, f"{paper.id}/{step}"
    )
    sitting = paper.add(
        "meetings", step, minutes, setting=setting,
        source="minutes", time=minutes.commenced and f"{minutes.commenced:%H:%M}", items=len(minutes.items),
        papers=[paper.pack],
    )  # fmt: skip
    for index, entry in enumerate(minutes.attendance):
        instead = entry.substituting_for
        there = sitting.add(
            "attendance", f"attendance/{index}", entry, substituting_for=instead.name if instead else None
        )
        there.name(entry.person, entry.role or entry.status, position=entry.position)
        there.name(instead, "substituted")
    for index, item in enumerate(minutes.items):
        _minute(sitting, item, index)


def _minute(sitting: Entry, item: models.MinuteItem, position: int) -> None:
    minute = sitting.under_item(item.agenda_item, item.title).add(
        "minutes", f"items/{position}", item, position=position, group_heading=item.group,
        text="\n".join(paragraph.text for paragraph in item.paragraphs) or None,
    )  # fmt: skip
    for index, paragraph in enumerate(item.paragraphs):
        minute.say("minute", paragraph.text, f"paragraphs/{index}", where=paragraph.where, number=paragraph.label)
    if not item.paragraphs:
        minute.say("minute", None)
    for index, declaration in enumerate(item.declarations):
        declared = minute.add("declarations", f"declarations/{index}", declaration)
        declared.name(declaration.person, "declarant")
        declared.say("declaration", declaration.interest)
    for index, motion in enumerate(item.motions):
        _motion(minute, motion, f"motions/{index}")
    for index, resolution in enumerate(item.resolutions):
        decided = minute.add("resolutions", f"resolutions/{index}", resolution, addressed_to=resolution.to)
        decided.say("resolution", resolution.text)
    add_applications(minute, item.applications)
    for index, action in enumerate(item.actions):
        minute.add("actions", f"actions/{index}", action).say("action", action.text)
    minute.tables(item.tables)


def _motion(minute: Entry, motion: models.Motion, step: str) -> None:
    movers = {"proposer": motion.proposer, "seconder": motion.seconder}
    named: Row = {part: person.name if person else None for part, person in movers.items()}
    moved = minute.add("motions", step, motion, paragraph=motion.label, **named)
    moved.say("motion", motion.text)
    for part, person in movers.items():
        moved.name(person, part)
    if (vote := motion.vote) is None:
        return
    sides = {"ayes": vote.ayes, "noes": vote.noes, "abstentions": vote.abstentions}
    counts: Row = {name: side.count for name, side in sides.items()}
    counts |= {f"{name}_named": [person.name for person in side.people] for name, side in sides.items()}
    voted = moved.add("votes", "vote", vote, **counts)
    for (name, side), part in zip(sides.items(), ("aye", "no", "abstention"), strict=True):
        for index, person in enumerate(side.people):
            voted.name(person, part, f"{name}/people/{index}", where=side.where)


def _report(paper: Entry, report: models.Report, step: str) -> None:
    setting = paper.setting
    if setting.date is None:  # a pack of reports for several meetings
        setting = _told(paper, setting.of(None, report.committee, report.date), step)
    made = paper.add(
        "reports", step, report, setting=setting, written_for=report.committee, report_date=report.date,
        agenda_item=paper.agenda_item,
        portfolio_holders=[person.name for person in report.portfolio_holders],
        contact_officers=[name for one in report.contact_officers if (name := one.name or one.role)],
    )  # fmt: skip
    made.say("report", report.title, "title", number=report.agenda_item)
    for name in ("executive_summary", "reason_for_recommendation"):
        if text := getattr(report, name):
            made.say("report", text, name)
    add_applications(made, report.applications)
    for index, asked in enumerate(report.recommendations):
        entry = made.add("recommendations", f"recommendations/{index}", asked, addressed_to=asked.to)
        entry.say("recommendation", asked.text)
    for number, part in enumerate(report.content):
        title = " – ".join(name for name in (report.title, part.heading) if name) or None
        for index, paragraph in enumerate(part.paragraphs):
            made.say(
                "report", "\n".join([paragraph.text, *paragraph.bullets]).strip(),
                f"content/{number}/paragraphs/{index}", where=paragraph.where or part.where, title=title,
                number=paragraph.number or part.number,
            )  # fmt: skip
    for index, told in enumerate(report.implications):
        made.say("implication", told.text, f"implications/{index}", where=told.where, title=told.kind)
    made.tables(report.tables)
    for index, person in enumerate(report.portfolio_holders):
        made.name(person, "portfolio_holder", f"portfolio_holders/{index}")
    made.contacts(report.contact_officers, "contact", "contact_officers")
    made.contacts(report.signatories, "signatory", "signatories")


def _plan(paper: Entry, plan: models.WorkPlan, step: str) -> None:
    # A register says all that its grouped entries say, and more.
    planned: list[tuple[str, models.RegisterEntry | models.WorkPlanEntry, str]] = [
        (f"register/{index}", row, row.title) for index, row in enumerate(plan.register)
    ]
    planned = planned or [
        (f"entries/{number}/items/{index}", entry, title)
        for number, entry in enumerate(plan.entries)
        for index, title in enumerate(entry.items)
    ]
    for place, row, title in planned:
        entry = paper.add(
            "work_plan_entries", f"{step}/{place}", row, where=row.where or plan.where, title=title,
            plan_title=plan.title, as_at=plan.as_at, planned_date=row.date, planned_date_raw=row.date_raw,
        )  # fmt: skip
        entry.say("work_plan", getattr(row, "summary", None), title=title)
