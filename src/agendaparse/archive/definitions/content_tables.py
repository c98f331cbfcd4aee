"""The archive's tables: what a row is, what each column means, and which row it points to.

Every table is plain data here; the Arrow schemas, the documentation and the exporters are made from it. The key of
each table is `id`. An `id` is the beginning of the pack's hash and the place of the record in the pack's JSON
("3f2a…/minutes/0/items/4"), so it stays the same as long as the pack is parsed to the same records.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import Final

from agendaparse.archive.definitions.columns import (
    BOX,
    CELLS,
    CLAUSES,
    DAY,
    DECIMAL,
    NUMBER,
    TEXT,
    TEXTS,
    YES_NO,
    ArchiveTable,
    Entry,
    table_of,
)
from agendaparse.archive.definitions.file_tables import COPIES, FILES, LINKS

_PACK = (
    ("id", TEXT, "Key: beginning of the pack's hash and the record's place in its JSON."),
    ("pack", TEXT, "SHA-256 of the document it was read from, in hexadecimal; see `files.pack`."),
)
_MEETING = (
    ("council", TEXT, "Council of the meeting, under one name however it is printed."),
    ("committee", TEXT, "Body that meets, under one name; the whole council has the name of the council."),
    ("meeting_date", DAY, "Date of the meeting."),
    ("meeting_key", TEXT, "Normalised council, committee and date; null when one is not known."),
)
_EVIDENCE = (
    ("page", NUMBER, "Physical page of the first evidence, from 1."),
    ("label", TEXT, "Page number printed on that page."),
    ("bbox", BOX, "[x0, top, x1, bottom] on that page, in points from the top-left corner."),
)

TEXT_KINDS: Final = (
    "agenda_item", "notice", "front_sheet", "minute", "resolution", "motion", "action", "declaration", "report",
    "recommendation", "implication", "appendix", "table", "rag", "work_plan", "section", "other",
)  # fmt: skip
"""The values of `paragraphs.kind`."""


def _table(name: str, meaning: str, columns: Iterable[Entry], label: str = "title") -> ArchiveTable:
    """A table of records: keys, the meeting they belong to, their own columns, and evidence."""
    return table_of(name, meaning, (*_PACK, *_MEETING, *columns, *_EVIDENCE), label)


_TABLES = (
    _table(
        "meetings",
        "A meeting, put together from all papers that tell of it. `all_meetings` has a row for each of these papers.",
        [
            (
                "papers",
                TEXTS,
                "SHA-256 of every paper that tells of it, what counts most first: minutes, agendas, reports.",
            ),
            (
                "source",
                TEXT,
                "What tells of it: `minutes` where there are any, else `agenda`, or a `report` published alone.",
            ),
            ("time", TEXT, "Local time at which it begins (announced) or began (minuted), HH:MM."),
            ("concluded", TEXT, "Local time at which it ended, HH:MM."),
            ("venue", TEXT, "Place, as printed."),
            ("kind", TEXT, "`ordinary`, `annual`, `extraordinary` and so on, where printed."),
            ("published", DAY, "Date the agenda was despatched or is dated."),
            ("supplement", YES_NO, "True when there is only what adds to an agenda already published."),
            ("draft", YES_NO, "True when its minutes are there as a draft alone."),
            ("agenda_item", TEXT, "Item of the pack's agenda the minutes are filed under."),
            ("next_meeting", DAY, "Date of the next meeting, as the minutes say."),
            ("notices", TEXTS, "Standing notices, verbatim."),
            ("items", NUMBER, "Number of its minutes, or of the items of its agenda."),
        ],
        label="committee",
    ),
    _table(
        "members",
        "A member of a committee as its membership is printed.",
        [
            ("meeting", TEXT, "The meeting of the pack.", "meetings.id"),
            ("name", TEXT, "Name as printed, without office and letters."),
            ("person_key", TEXT, "Normalised name, for grouping; not proof that two are one person."),
            ("office", TEXT, "Office prefix as printed."),
            ("post_nominals", TEXTS, "Post-nominal letters."),
            ("role", TEXT, "`chair`, `vice_chair`, `member`, `substitute`, `co_opted` or `ex_officio`."),
            ("party", TEXT, "Party or group as printed."),
        ],
        label="name",
    ),
    _table(
        "agenda_items",
        "An item of an agenda.",
        [
            ("meeting", TEXT, "The meeting announced.", "meetings.id"),
            ("position", NUMBER, "Place in printed order, from 0."),
            ("number", TEXT, "Number as printed."),
            ("title", TEXT, "Title, verbatim."),
            ("reference", TEXT, "Decision or application number in the title."),
            ("description", TEXT, "Text under the title."),
            ("first_printed_page", NUMBER, "First printed page of its papers."),
            ("last_printed_page", NUMBER, "Last printed page of its papers."),
            ("group_heading", TEXT, "Heading it stands under."),
            ("exempt", YES_NO, "True when taken without press and public."),
            ("exemption", TEXT, "Printed ground of the exemption."),
            ("withdrawn", YES_NO, "True when struck through or marked as withdrawn."),
            ("level", NUMBER, "0 for a top-level item, 1 for a sub-item."),
        ],
    ),
    _table(
        "minutes",
        "One minute: what is recorded under one heading of a set of minutes.",
        [
            ("meeting", TEXT, "The meeting minuted.", "meetings.id"),
            ("position", NUMBER, "Place in printed order, from 0."),
            ("number", TEXT, "Number as printed."),
            ("title", TEXT, "Heading, verbatim."),
            ("agenda_item", TEXT, "Agenda item it names."),
            ("group_heading", TEXT, "Heading it stands under."),
            ("exempt", YES_NO, "True when taken without press and public."),
            ("text", TEXT, "Its paragraphs, verbatim, one a line."),
        ],
    ),
    _table(
        "attendance",
        "What minutes say of one person's attendance.",
        [
            ("meeting", TEXT, "The meeting minuted.", "meetings.id"),
            ("name", TEXT, "Name as printed, without office and letters."),
            ("person_key", TEXT, "Normalised name, for grouping; not proof that two are one person."),
            ("office", TEXT, "Office prefix as printed."),
            ("post_nominals", TEXTS, "Post-nominal letters."),
            ("status", TEXT, "`present`, `apologies`, `also_present`, `officer`, `absent` or `virtual`."),
            ("role", TEXT, "`chair` or `vice_chair` at this meeting."),
            ("position", TEXT, "Job title or office as printed."),
            ("substituting_for", TEXT, "Name of the member they stood in for."),
        ],
        label="name",
    ),
    _table(
        "declarations",
        "An interest declared under a minute.",
        [
            ("minute", TEXT, "The minute it stands in.", "minutes.id"),
            ("name", TEXT, "Who declared it; null for a collective declaration."),
            ("person_key", TEXT, "Normalised name, for grouping."),
            ("who", TEXT, "Who declared it, as printed."),
            ("interest", TEXT, "The interest, verbatim."),
        ],
        label="interest",
    ),
    _table(
        "resolutions",
        "A decision of a meeting.",
        [
            ("minute", TEXT, "The minute it stands in.", "minutes.id"),
            ("kind", TEXT, "`resolved`, `recommended` or `noted`."),
            ("addressed_to", TEXT, "Body recommended to."),
            ("text", TEXT, "The whole decision, verbatim."),
            ("clauses", CLAUSES, "Its lettered or numbered clauses."),
        ],
        label="text",
    ),
    _table(
        "motions",
        "A motion put to a meeting.",
        [
            ("minute", TEXT, "The minute it stands in.", "minutes.id"),
            ("kind", TEXT, "`original`, `amendment`, `substantive` or `procedural`."),
            ("text", TEXT, "Its words, verbatim; null when printed only by reference."),
            ("struck", TEXTS, "Struck-through texts left out of `text`."),
            ("proposer", TEXT, "Name of who moved it."),
            ("seconder", TEXT, "Name of who seconded it."),
            ("outcome", TEXT, "`carried`, `lost`, `withdrawn` or `deferred`."),
            ("paragraph", TEXT, "Label of the paragraph it stands in."),
        ],
        label="text",
    ),
    _table(
        "votes",
        "The votes printed for one motion. Those named stand in `people`, with `part` aye, no or abstention.",
        [
            ("motion", TEXT, "The motion voted on.", "motions.id"),
            ("ayes", NUMBER, "Printed number of votes for."),
            ("noes", NUMBER, "Printed number of votes against."),
            ("abstentions", NUMBER, "Printed number of abstentions."),
            ("unanimous", YES_NO, "True when the minutes call the vote unanimous."),
            ("ayes_named", TEXTS, "Names of those for."),
            ("noes_named", TEXTS, "Names of those against."),
            ("abstentions_named", TEXTS, "Names of those who abstained."),
        ],
        label="id",
    ),
    _table(
        "actions",
        "Something somebody was asked to do by a meeting.",
        [
            ("minute", TEXT, "The minute it stands in.", "minutes.id"),
            ("text", TEXT, "What is to be done, verbatim."),
            ("owner", TEXT, "Who is to do it, as printed."),
            ("due", TEXT, "When, as printed."),
        ],
        label="text",
    ),
    _table(
        "reports",
        "An officer report.",
        [
            ("meeting", TEXT, "The meeting of the pack it was published in.", "meetings.id"),
            ("title", TEXT, "Title, verbatim."),
            ("reference", TEXT, "Decision or report number."),
            ("written_for", TEXT, "Body named in its title block."),
            ("report_date", DAY, "Date named in its title block."),
            ("agenda_item", TEXT, "Number of its agenda item."),
            ("first_printed_page", NUMBER, "First printed page of its agenda item."),
            ("last_printed_page", NUMBER, "Last printed page of its agenda item."),
            ("author", TEXT, "Whose report it is, as printed."),
            ("status", TEXT, "What it is for, as printed."),
            ("classification", TEXT, "Unrestricted or Exempt, as printed."),
            ("key_decision", YES_NO, "Whether it is a key decision; null when not said."),
            ("executive_summary", TEXT, "The executive summary, verbatim."),
            ("purpose", TEXT, "The purpose of the report, verbatim."),
            ("supports", TEXT, "The aim it supports, as printed."),
            ("wards", TEXT, "Wards affected, as printed."),
            ("reason_for_recommendation", TEXT, "The printed reason, verbatim."),
            ("portfolio_holders", TEXTS, "Names of portfolio holders."),
            ("contact_officers", TEXTS, "Names (or job titles) of contact officers."),
            ("appendices", TEXTS, "Appendices attached, verbatim."),
            ("header", CELLS, "Printed labels of the title block and their text."),
        ],
    ),
    _table(
        "recommendations",
        "What a report asks a body to decide.",
        [
            ("report", TEXT, "The report it stands in.", "reports.id"),
            ("addressed_to", TEXT, "Body it is addressed to."),
            ("text", TEXT, "Its words, verbatim."),
            ("clauses", CLAUSES, "Its lettered or numbered clauses."),
        ],
        label="text",
    ),
    _table(
        "rag_rows",
        "A row of a red/amber/green table: one action, measure or indicator. One printed twice has one row.",
        [
            ("meeting", TEXT, "The meeting of the pack it was published in.", "meetings.id"),
            ("rag_table", TEXT, "What the rows of one table have in common: the table's place in the pack."),
            ("table_title", TEXT, "Title of the table."),
            ("period", TEXT, "Period reported on, as printed."),
            ("as_at", DAY, "Last day of that period; the date of the meeting if the report states no period."),
            ("agenda_item", TEXT, "Number of its agenda item."),
            ("report_title", TEXT, "Title of the report it stands in."),
            ("position", NUMBER, "Place in the table, from 0."),
            ("ref", TEXT, "Reference, mended where miskeyed."),
            ("ref_raw", TEXT, "Reference exactly as printed."),
            ("group_heading", TEXT, "Heading row it stands under."),
            ("title", TEXT, "The action, measure or indicator, verbatim."),
            ("status", TEXT, "Normalised status."),
            ("status_raw", TEXT, "Printed word of the status."),
            ("status_source", TEXT, "`text`, `colour` or `icon`."),
            ("previous_status", TEXT, "Status of the period before."),
            ("direction", TEXT, "`improving`, `stable` or `worsening`."),
            ("due", TEXT, "When it is due, as printed."),
            ("lead", TEXT, "Who leads, as printed."),
            ("partners", TEXT, "Who helps, as printed."),
            ("target", TEXT, "Target, as printed."),
            ("tolerance", TEXT, "Floor, threshold or tolerance printed with the target."),
            ("actual", TEXT, "Latest result, as printed."),
            ("previous", TEXT, "Result of the period before, as printed."),
            ("commentary", TEXT, "Commentary, verbatim."),
            ("cells", CELLS, "Every column and its full cell text."),
        ],
    ),
    _table(
        "rag_periods",
        "The result and status of a RAG row for one of several periods printed side by side.",
        [
            ("rag_row", TEXT, "The row it belongs to.", "rag_rows.id"),
            ("period", TEXT, "The period, as printed."),
            ("as_at", DAY, "Last day of that period."),
            ("actual", TEXT, "Result, as printed."),
            ("target", TEXT, "Target printed for this period."),
            ("status", TEXT, "Normalised status."),
        ],
        label="period",
    ),
    _table(
        "applications",
        "A planning or licensing application, as decided in a minute or as recommended in a report.",
        [
            ("reference", TEXT, "Application number, as printed."),
            ("site", TEXT, "Address of the site or premises."),
            ("proposal", TEXT, "What is applied for."),
            ("outcome", TEXT, "`granted`, `refused`, `deferred` or `withdrawn`; null for a report or a comment."),
            ("recommendation", TEXT, "The outcome that a report recommends; null for a minute."),
            ("outcome_raw", TEXT, "The decision, recommendation or comment, as printed."),
            ("record_table", TEXT, "Table of the record it comes from: `minutes` or `reports`."),
            ("record", TEXT, "`id` of that record."),
            ("record_title", TEXT, "Title of that record."),
        ],
        label="site",
    ),
    _table(
        "table_cells",
        "A cell of a printed table that is no rated table: payments, budgets, accounts, fees.",
        [
            ("table_title", TEXT, "Title of the table, or of the minute or report it stands in."),
            ("row", NUMBER, "Row of the table, from 0."),
            ("column", NUMBER, "Column of the table, from 0."),
            ("header", TEXT, "What heads the column."),
            ("text", TEXT, "The cell, verbatim."),
            ("number", DECIMAL, "The figure it is, brackets read as a minus; null for words."),
            ("unit", TEXT, "Unit of the number, from the cell, its column or its table: `£`, `£000`, `£m` or `%`."),
            ("pounds", DECIMAL, "The sum in pounds, thousands and millions multiplied out; null where it is no money."),
            ("is_total", YES_NO, "True when its row is a total or a balance."),
            ("is_payment", YES_NO, "True for the amount paid (with VAT, if printed) in a row of a list of payments."),
            ("row_text", TEXT, "All cells of its row, so that a sum is found by whom it was paid to."),
            ("record_table", TEXT, "Table of the record it stands in: `minutes`, `reports` or `sections`."),
            ("record", TEXT, "`id` of that record."),
        ],
        label="text",
    ),
    _table(
        "work_plan_entries",
        "One title planned for one meeting in a work programme or forward plan.",
        [
            ("meeting", TEXT, "The meeting of the pack it was published in.", "meetings.id"),
            ("plan_title", TEXT, "Title of the work programme."),
            ("as_at", DAY, "Day on which it was drawn up."),
            ("planned_date", DAY, "Meeting or decision date it is planned for; null when not a single day."),
            ("planned_date_raw", TEXT, "That date as printed."),
            ("title", TEXT, "What is planned, verbatim."),
            ("decision_taker", TEXT, "Who decides (registers only)."),
            ("lead_officer", TEXT, "Who is responsible (registers only)."),
            ("kind", TEXT, "Kind of decision (registers only)."),
            ("key_decision", YES_NO, "Whether it is a key decision (registers only)."),
            ("exempt", YES_NO, "Whether it is taken in private (registers only)."),
            ("summary", TEXT, "What it is about (registers only)."),
        ],
    ),
    _table(
        "sections",
        "A run of pages that is one document of the pack.",
        [
            ("meeting", TEXT, "The meeting of the pack.", "meetings.id"),
            ("kind", TEXT, "`front_sheet`, `minutes`, `report`, `appendix`, `work_plan` and so on."),
            ("title", TEXT, "Its title."),
            ("agenda_item", TEXT, "Number of its agenda item."),
            ("first_page", NUMBER, "First physical page."),
            ("last_page", NUMBER, "Last physical page."),
            ("block_count", NUMBER, "Number of its blocks of text; null if a version before 0.2 stored it."),
        ],
    ),
    _table(
        "diagnostics",
        "Something doubtful, repaired or inconsistent in a pack.",
        [
            ("code", TEXT, "Kebab-case code; `agendaparse explain CODE` tells what it means."),
            ("severity", TEXT, "`info`, `warning` or `error`."),
            ("message", TEXT, "What was found, in a sentence."),
        ],
        label="message",
    ),
    _table(
        "people",
        "One mention of a person by name: in an attendance list, as a mover, voter, contact and so on.",
        [
            ("name", TEXT, "Name as printed, without office and letters."),
            ("person_key", TEXT, "Normalised name, for grouping; not proof that two are one person."),
            ("office", TEXT, "Office prefix as printed."),
            ("raw", TEXT, "The whole name exactly as printed."),
            (
                "part",
                TEXT,
                "What they were there: `member`, `chair`, a status of `attendance`, `substituted`, `proposer`, "
                "`seconder`, `aye`, `no`, `abstention`, `declarant`, `portfolio_holder`, `contact`, `signatory`.",
            ),
            ("party", TEXT, "Party or group as printed (members only)."),
            ("position", TEXT, "Job title or office as printed."),
            ("record_table", TEXT, "Table of the record that names them."),
            ("record", TEXT, "`id` of that record."),
        ],
        label="name",
    ),
    _table(
        "paragraphs",
        "A piece of text for full-text search, with its item and page. Together they hold all the text of a pack.",
        [
            ("kind", TEXT, f"One of {', '.join(f'`{kind}`' for kind in TEXT_KINDS)}."),
            ("agenda_item", TEXT, "Number of its agenda item. In minutes, the item that the minute names, if any."),
            ("item_title", TEXT, "Title of its agenda item or minute."),
            ("title", TEXT, "Title of the item, report, row or table it stands in; search it too."),
            ("number", TEXT, "Number of the item or paragraph, as printed."),
            ("text", TEXT, "The text, or else the title again. An ellipsis replaces what another row holds."),
            ("record_table", TEXT, "Table of the record it belongs to."),
            ("record", TEXT, "`id` of that record."),
        ],
        label="text",
    ),
    FILES,
    LINKS,
    COPIES,
)

TABLES: Final[Mapping[str, ArchiveTable]] = MappingProxyType({table.name: table for table in _TABLES})
"""Every table of the archive by name."""

RECORDS: Final = tuple(name for name in TABLES if name not in (FILES.name, LINKS.name, COPIES.name))
"""Tables of what stands in documents. Under `all_NAME` they have the copies too, which NAME leaves out."""

RECORD: Final = r"^([^/]+/(?:meeting|[^/]+/[^/]+))(?:/.*)?$"
"""An `id`; its first group is the record that is a copy, or none, with all that stands in it."""
