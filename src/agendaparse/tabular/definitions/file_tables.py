"""The tables about files: which were found, which belong together, and which records are copies."""

from agendaparse.tabular.definitions.columns import (
    BOOLEAN,
    DATE,
    DECIMAL,
    FILE_NAME,
    INTEGER,
    ITEM_EVIDENCE,
    LARGE_INTEGER,
    TEXT,
    TEXTS,
    TIMESTAMP,
    Lookup,
    define_table,
)

_COUNCIL = Lookup("pack", "files", "council")

FILES = define_table(
    "files",
    "An input file and its outcome. Files with the same `pack` have the same content.",
    (
        ("name", TEXT, "File name without folder."),
        ("status", TEXT, "`parsed`, `duplicate` (same content as another file) or `failed`."),
        (
            "reason",
            TEXT,
            "Why it failed: `encrypted`, `damaged`, `not-a-pdf`, `unreadable`, `timeout`, `memory`, "
            "`crashed`, `too-large`, `unsafe-archive` or `defect`.",
        ),
        ("message", TEXT, "What happened."),
        ("remedy", TEXT, "What to do next."),
        ("pages", INTEGER, "Number of PDF pages."),
        (
            "needs_review",
            BOOLEAN,
            "True if parsing it gave a warning; null if it was not parsed or not assessed.",
        ),
        ("review_reasons", TEXTS, "The codes of the diagnostics that call for review, most serious first."),
        ("source", TEXT, "Where it was found: a path or URL; `zip://member::file.zip` inside a zip file."),
        ("size", LARGE_INTEGER, "Size in bytes."),
        ("modified", TEXT, "Modification time or entity tag, used to skip unchanged files."),
        (
            "form",
            TEXT,
            "Format: `pdf`, `docx`, `doc`, `rtf`, `odt`, `html`, `markdown`, `text`, `hocr`, `alto`, "
            "`pdf2xml`; for a file that is not a paper, its kind, such as `spreadsheet` or `picture`.",
        ),
        ("attempts", INTEGER, "Number of attempts."),
        ("seconds", DECIMAL, "How long the parse took."),
        ("peak_mb", INTEGER, "Peak memory of its process, in megabytes."),
        ("coverage", DECIMAL, "Share of the printed words that typed records hold, from 0 to 1. It is not accuracy."),
        ("text_layer", TEXT, "`native`, `ocr`, `mixed` or `none`."),
        ("language", TEXT, "Language of the text."),
        ("producer", TEXT, "Program that made the file."),
        ("council", TEXT, "The council that published it."),
        (
            "council_from",
            TEXT,
            "Source of `council`: `front`, `spelling`, `user`, `text`, `members`, `pack` or `folder`.",
        ),
        ("committee", TEXT, "The committee."),
        ("meeting_date", DATE, "Date of the meeting; for a work plan, the date it was drawn up."),
        ("meeting_from", TEXT, "Source of committee and date: `front`, `text`, `pack` or `folder`."),
        ("agenda_item", TEXT, "For a report or appendix published alone, the agenda item it was matched to."),
        ("item_title", TEXT, "Title of that item, or of the report that an appendix is attached to."),
        ("appendix", TEXT, "For a file that is only an appendix, its heading and file name; else null."),
        ("exempt_paths", TEXTS, "The paths in its JSON of what is exempt; null for an earlier release."),
        (
            "has_exempt_appendix",
            BOOLEAN,
            "True if a report in it calls an appendix exempt; null for an earlier release.",
        ),
        (
            "version",
            TEXT,
            "Parser version, followed by `+ocr`, `+pictures`, `+profile-…` and `+corrected-…` if these were used.",
        ),
        ("recorded", TIMESTAMP, "When this row was made."),
        ("added", TIMESTAMP, "When it was added or, if it had failed before, first parsed successfully."),
        ("notice", TEXT, "The first lines of a paper that says that a meeting was cancelled or moved; else null."),
        ("printed_council", TEXT, "The paper's own name for its council, if `council` is another form; else null."),
        ("place", TEXT, "For a paper that gives no council, the place that it names most; else null."),
        ("place_is_own", BOOLEAN, "For such a paper, whether it speaks of that place as its own."),
        ("url", TEXT, "Where it is published: the URL it was fetched from, or the link on a saved meeting page."),
        ("id", TEXT, "Primary key: a hash of the location and the content."),
        ("pack", TEXT, "SHA-256 of the content; null when it could not be read at all."),
        ("duplicate_of", TEXT, "The identical file that was parsed instead.", "files.id"),
        ("meeting", TEXT, "The meeting it announces, or is written for.", "meetings.id"),
        ("appendix_to", TEXT, "The `reports.id` of the report that the appendix is attached to."),
        ("json", TEXT, "Path of the full JSON inside the archive, compressed with Zstandard."),
        ("item_id", TEXT, "The item that it was published under; null for a whole pack, or if uncertain.", "items.id"),
        ITEM_EVIDENCE,
        ("text_hash", TEXT, "SHA-256 of its text without spaces; null for a duplicate, or if it has almost no text."),
        ("redactions", INTEGER, "Number of marks such as `[redacted]`."),
    ),
    brief="name status reason pages needs_review",
    label="name",
)

LINKS = define_table(
    "links",
    "Two documents that belong together: two editions of one agenda, a supplement, the minutes of a meeting.",
    (
        (
            "kind",
            TEXT,
            "`republished` (another edition of one agenda), `supplement` (adds to it), `minutes` (those of "
            "the meeting the other announced) or `report` (written for it, and published alone).",
        ),
        ("evidence", TEXT, "The reason for the link."),
        ("id", TEXT, "Primary key: both hashes and the kind."),
        ("pack", TEXT, "SHA-256 of the later document."),
        ("to_pack", TEXT, "SHA-256 of the document it follows."),
        ("meeting_key", TEXT, "The meeting that both belong to."),
    ),
    brief="kind evidence",
    file=FILE_NAME,
    council=_COUNCIL,
)

COPIES = define_table(
    "copies",
    "A record that repeats another: minutes published again, a report of an earlier edition. The "
    "tables leave it out; `all_minutes`, `all_reports` and so on have it.",
    (
        ("differs", TEXTS, "Where a copy of minutes differs; for another record, the first difference in substance."),
        ("whole_file", BOOLEAN, "True if its whole file is a second download, a conversion or an earlier edition."),
        ("id", TEXT, "Primary key: the id of the copy. Rows nested in it are left out too."),
        ("pack", TEXT, "SHA-256 of its document."),
        ("to_pack", TEXT, "SHA-256 of the document with the preferred record."),
        ("same_as", TEXT, "Id of the preferred record."),
        ("meeting_key", TEXT, "The meeting both belong to; null if that is not known."),
    ),
    brief="differs whole_file",
    file=FILE_NAME,
    council=_COUNCIL,
)
