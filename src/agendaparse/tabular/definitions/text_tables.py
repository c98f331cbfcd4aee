"""The tables that cover a whole pack: sections, diagnostics, mentions of people and text for search."""

from typing import Final

from agendaparse.tabular.definitions.columns import (
    BOOLEAN,
    EXEMPT,
    INTEGER,
    ITEM_ID,
    LOCATIONS,
    NAME,
    NAME_RAW,
    PERSON_ID,
    ROW_LINES,
    TEXT,
    TEXTS,
    Lookup,
    define_record_table,
    minute_heading,
)

TEXT_KINDS: Final = (
    "agenda_item", "notice", "front_sheet", "minute", "resolution", "motion", "action", "declaration", "report",
    "recommendation", "implication", "appendix", "table", "rag", "work_plan", "section", "other",
)  # fmt: skip
"""The values of `paragraphs.kind`."""

TITLE_SEPARATOR: Final = " – "
"""In `paragraphs.title`, between the title of a paper and a heading in it."""


TEXT_TABLES: Final = (
    define_record_table(
        "sections",
        "A run of pages that is one document of the pack.",
        [
            ("title", TEXT, "Its title."),
            ("kind", TEXT, "`front_sheet`, `minutes`, `report`, `appendix`, `work_plan` and so on."),
            ("agenda_item", TEXT, "Number of its agenda item."),
            ("first_page", INTEGER, "First PDF page."),
            ("last_page", INTEGER, "Last PDF page."),
            ("block_count", INTEGER, "Number of its blocks of text; null if its text was not stored."),
            ("model", TEXT, "The language model that read it; null if only the rules did."),
            ("model_parts", TEXTS, "The parts that were taken from the model's answer."),
            ("needs_review", BOOLEAN, "True if parsing it gave a warning; null if not known."),
            ("in_later_pack", BOOLEAN, "True if it is in the pack of a second meeting in the same file."),
            EXEMPT,
            ("meeting", TEXT, "The meeting of the pack it was published in.", "meetings.id"),
            ITEM_ID,
            ("records", TEXTS, "The ids of the minutes, reports, plans and agenda items that were read from it."),
        ],
        brief="title kind agenda_item first_page last_page",
    ),
    define_record_table(
        "diagnostics",
        "Something uncertain, repaired or inconsistent in a pack.",
        [
            ("code", TEXT, "See `agendaparse explain CODE`."),
            ("severity", TEXT, "`info`, `warning` or `error`."),
            ("message", TEXT, "What was found."),
            ("value", TEXT, "The name, date or time that the message quotes, for a few codes about the meeting."),
            (
                "minute",
                TEXT,
                "The `id` in `all_minutes` of the minute it is about; null if none.",
            ),
        ],
        brief="code severity message minute_number minute_title",
        lookups=minute_heading("minute"),
        label="message",
    ),
    define_record_table(
        "people",
        "One mention of a person by name: in an attendance list, as a mover, voter, contact and so on.",
        [
            NAME,
            (
                "part",
                TEXT,
                "Their role: `member`, `chair`, a status of `attendance`, `substituted`, `proposer`, "
                "`seconder`, `aye`, `no`, `abstention`, `declarant`, `portfolio_holder`, `contact`, `signatory`.",
            ),
            ("party", TEXT, "Party or group as printed (members only)."),
            ("position", TEXT, "Job title or office as printed."),
            NAME_RAW,
            ("office", TEXT, "Office prefix as printed."),
            ("raw", TEXT, "The full name exactly as printed."),
            ("person_key", TEXT, "Normalised name, for grouping; not proof that two are one person."),
            ("record_table", TEXT, "Table of the record that names them."),
            ("record", TEXT, "`id` of that record."),
            ITEM_ID,
            PERSON_ID,
        ],
        brief="name part party position",
        lookups=minute_heading("record") | {"report_title": Lookup("record", "reports", "title")},
        label="name",
    ),
    define_record_table(
        "paragraphs",
        "A unit of text for full-text search, with its item and page. Together they hold all the text of a pack.",
        [
            ("number", TEXT, "Number of the item or paragraph, as printed."),
            ("title", TEXT, "Title of the item, report, row or table it is in. It is searched too."),
            ("text", TEXT, "The text, or else the title again. An ellipsis replaces what another row holds."),
            ("kind", TEXT, f"One of {', '.join(f'`{kind}`' for kind in TEXT_KINDS)}."),
            ("agenda_item", TEXT, "Number of its agenda item. In minutes, the item that the minute names, if any."),
            ("item_title", TEXT, "Title of its agenda item or minute."),
            EXEMPT,
            ("record_table", TEXT, "Table of the record it belongs to."),
            ("record", TEXT, "`id` of that record."),
            ITEM_ID,
            ("locations", LOCATIONS, "Where `text` is printed from each `offset` on; without one, the heading."),
            ("row_lines", ROW_LINES, "For a table in a text file, the lines of the row at each `offset` in `text`."),
            ("from_picture", BOOLEAN, "True when OCR read its table from a pasted picture."),
        ],
        brief="number title text kind agenda_item",
        label="text",
    ),
)
