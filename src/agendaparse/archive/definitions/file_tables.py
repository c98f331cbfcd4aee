"""The archive's tables of documents themselves: which files were found, and which belong together."""

from __future__ import annotations

import pyarrow as pa

from agendaparse.archive.definitions.columns import DAY, DECIMAL, MOMENT, NUMBER, SECONDS, TEXT, TEXTS, YES_NO, table_of

FILES = table_of(
    "files",
    "A file that was found, and what became of it. Files with the same `pack` have the same content.",
    (
        ("id", TEXT, "Key: hash of the place and the content."),
        ("pack", TEXT, "SHA-256 of the content; null when it could not be read at all."),
        ("source", TEXT, "Where it was found: a path or URL; `zip://member::file.zip` inside a zip file."),
        ("name", TEXT, "File name without folder."),
        ("size", pa.int64(), "Bytes."),
        ("modified", TEXT, "Time of modification or entity tag, to tell an untouched file."),
        ("status", TEXT, "`parsed`, `duplicate` (same content as another file) or `failed`."),
        ("duplicate_of", TEXT, "The file that was parsed in its place.", "files.id"),
        (
            "reason",
            TEXT,
            "Why it failed: `encrypted`, `damaged`, `not-a-pdf`, `unreadable`, `timeout`, `memory`, "
            "`crashed`, `too-large`, `unsafe-archive` or `defect`.",
        ),
        (
            "form",
            TEXT,
            "What it is: `pdf`, `docx`, `doc`, `rtf`, `odt`, `html`, `markdown`, `text`, `hocr`, `alto`, "
            "`pdf2xml`; for what is no paper its kind, such as `spreadsheet` or `picture`.",
        ),
        ("message", TEXT, "What happened, in a sentence."),
        ("remedy", TEXT, "What to do next."),
        ("attempts", NUMBER, "How often it was tried."),
        ("seconds", SECONDS, "How long the parse took."),
        ("peak_mb", NUMBER, "Most memory its process used, in megabytes."),
        ("pages", NUMBER, "Number of physical pages."),
        (
            "needs_review",
            YES_NO,
            "Whether a person should check the result. Null if the file was not parsed, or by a version before 0.2.",
        ),
        ("review_reasons", TEXTS, "The codes of the diagnostics that call for review, most serious first."),
        ("coverage", DECIMAL, "Share of the printed words that typed records hold, from 0 to 1."),
        ("text_layer", TEXT, "`native`, `ocr`, `mixed` or `none`."),
        ("language", TEXT, "Language of the text."),
        ("producer", TEXT, "Program that made the file."),
        ("meeting", TEXT, "The meeting it announces, or is written for.", "meetings.id"),
        ("council", TEXT, "Whose paper it is."),
        (
            "council_from",
            TEXT,
            "How that is known: `front` (printed on a front sheet or in a heading), `user` (`batch --council`), "
            "`text` (inferred from its text), `pack` (the report or meeting it is attached to) or `folder` (a hint: "
            "its folder has that name).",
        ),
        ("committee", TEXT, "Body that meets."),
        ("meeting_date", DAY, "Day of the meeting; of a plan the day it was drawn up."),
        (
            "meeting_from",
            TEXT,
            "How they are known: `front` (it has an agenda or minutes), `text` (what its reports are written "
            "for), `pack` (the meeting that lists it) or `folder` (a hint: a file or folder names the day).",
        ),
        ("agenda_item", TEXT, "For a report or appendix published alone, the agenda item it was matched to."),
        ("item_title", TEXT, "Title of that item, or of the report that an appendix is attached to."),
        ("appendix", TEXT, "For a file that is only an appendix, its heading and file name; else null."),
        ("appendix_to", TEXT, "The `reports.id` of the report that the appendix is attached to."),
        (
            "version",
            TEXT,
            "Version that read it; `+ocr` if it could read pictures, `+corrected-…` if corrected.",
        ),
        ("json", TEXT, "Path of the full JSON inside the archive, compressed with Zstandard."),
        ("recorded", MOMENT, "When this row was made."),
        ("added", MOMENT, "When it came into the archive or, if it failed before, could be read."),
    ),
    label="name",
)

LINKS = table_of(
    "links",
    "Two documents that belong together: two editions of one agenda, a supplement, the minutes of a meeting.",
    (
        ("id", TEXT, "Key: both hashes and the kind."),
        ("pack", TEXT, "SHA-256 of the later document."),
        ("to_pack", TEXT, "SHA-256 of the document it follows."),
        (
            "kind",
            TEXT,
            "`republished` (another edition of one agenda), `supplement` (adds to it), `minutes` (those of "
            "the meeting the other announced) or `report` (written for it, and published alone).",
        ),
        ("meeting_key", TEXT, "The meeting both tell of."),
        ("evidence", TEXT, "What the link rests on, in a sentence."),
    ),
)

COPIES = table_of(
    "copies",
    "A record that repeats another of the same meeting: minutes published again, a report of an earlier edition. The "
    "tables leave it out; `all_minutes`, `all_reports` and so on have it.",
    (
        ("id", TEXT, "Key: the record that is left out, with all that stands in it."),
        ("pack", TEXT, "SHA-256 of its document."),
        ("to_pack", TEXT, "SHA-256 of the document whose record counts."),
        ("same_as", TEXT, "The record that counts."),
        ("meeting_key", TEXT, "The meeting both belong to."),
        ("differs", TEXTS, "Minutes only: where the copy says something else, such as a draft."),
    ),
)
