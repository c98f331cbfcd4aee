"""The tables that join papers: items of business, decisions, interests and people."""

from typing import Final

from agendaparse.tabular.definitions.columns import (
    BOOLEAN,
    DATE,
    DECIMALS,
    EXEMPT,
    FILE,
    FILE_NAME,
    INTEGER,
    INTEREST_KIND,
    ITEM_ID,
    MATTER_ID,
    NAME,
    NAME_RAW,
    NOT_HELD,
    PAPER_NEEDS_REVIEW,
    PERSON_ID,
    TEXT,
    TEXTS,
    URL,
    WARD,
    WARNING_CODES,
    WITHDREW,
    define_record_table,
    define_table,
)

RECURRING: Final = "title, recurring"
"""The `matter_evidence` of a running matter, which one committee has again and again."""

ITEMS: Final = define_record_table(
    "items",
    "One item of business at one meeting, combined from its agenda, minutes and reports.",
    [
        ("number", TEXT, "Its number on the agenda, if that is known."),
        ("title", TEXT, "Its title on the agenda, else in the minutes, else on its report."),
        ("reference", TEXT, "Its decision or application number, in upper case."),
        ("decided", BOOLEAN, "True if its minute has a resolution or a carried motion."),
        ("deferred", BOOLEAN, "True if its minute says that it was deferred."),
        WARNING_CODES,
        ("position", INTEGER, "Index in the order of the agenda, from 0."),
        ("other_titles", TEXTS, "The titles that its minute and its reports give instead."),
        ("taken_with", TEXT, "If one minute records several items, the first of them, which has the decisions."),
        ("reports", INTEGER, "Number of its reports, including appendices in the form of one."),
        ("other_bodies", TEXTS, "The bodies that it is referred to, or that its reports were also written for."),
        NOT_HELD,
        ("cut_short", BOOLEAN, "True if a saved page ends its minute before a whole decision."),
        ("meeting", TEXT, "Its meeting.", "meetings.id"),
        ("minute", TEXT, "The minute that records it, alone or with other items; null if there is none."),
        MATTER_ID,
        ("matter_evidence", TEXT, "The kinds of evidence that join it to another item; null if it is joined to none."),
    ],
    brief="number title reference decided deferred warning_codes",
    key=("id", TEXT, "Primary key: the `item_id`, which is the meeting's id and the item's number or title."),
)

DECISIONS: Final = define_record_table(
    "decisions",
    "A decision of a meeting, a member or an officer, once, however it was recorded. This is a view.",
    [
        ("number", TEXT, "Number of its minute, as printed."),
        ("title", TEXT, "Title of that minute, or of the record."),
        ("text", TEXT, "The resolution, else the motion, verbatim; null when printed only by reference."),
        ("kind", TEXT, "`resolved`, `recommended` or `noted`."),
        (
            "basis",
            TEXT,
            "As in `resolutions`; or `procedural` for a motion on the conduct of the debate; or `record`: then "
            "`meeting_date` is the date of the decision.",
        ),
        WARNING_CODES,
        EXEMPT,
        ("ayes", INTEGER, "Printed number of votes for."),
        ("noes", INTEGER, "Printed number of votes against."),
        ("abstentions", INTEGER, "Printed number of abstentions."),
        ("pounds", DECIMALS, "The sums of money in its text, in pounds and in printed order."),
        ("decided_by", TEXT, "The member or officer who took the decision of a `record`, as printed."),
        FILE,
        URL,
        PAPER_NEEDS_REVIEW,
        (
            "decision_key",
            TEXT,
            "Its meeting and a hash of its words. Unlike `id`, it stays the same in a new edition of its minutes, "
            "unless those words change.",
        ),
        ("minute", TEXT, "The minute it is in.", "minutes.id"),
        ("resolution", TEXT, "Its row in `resolutions`, if it has one.", "resolutions.id"),
        ("motion", TEXT, "The motion that was carried; null if none was minuted, or if uncertain.", "motions.id"),
        ITEM_ID,
        MATTER_ID,
    ],
    brief="number title text kind basis exempt warning_codes",
    label="text",
)

INTERESTS: Final = define_record_table(
    "interests",
    "A declaration with the business that it concerns. It has a row for each decision of that business, and for each "
    "other motion on which the member's vote is named; without any, it has one row. This is a view.",
    [
        NAME,
        ("interest", TEXT, "The interest, verbatim."),
        INTEREST_KIND,
        WITHDREW,
        ("number", TEXT, "Number of the minute of that business."),
        ("title", TEXT, "Title of that minute."),
        ("decision", TEXT, "A decision on that business, verbatim; null if uncertain."),
        ("vote", TEXT, "The member's vote on `motion`: `aye`, `no` or `abstention`; null if they are not named in it."),
        ("motion_text", TEXT, "Text of that motion."),
        ("motion_outcome", TEXT, "Outcome of that motion."),
        NAME_RAW,
        FILE,
        URL,
        PAPER_NEEDS_REVIEW,
        ("declaration", TEXT, "The declaration, whose page the row cites.", "declarations.id"),
        PERSON_ID,
        ("minute", TEXT, "The minute of the business; null if that is uncertain.", "minutes.id"),
        ("item_id", TEXT, "The item of that minute.", "items.id"),
        MATTER_ID,
        ("motion", TEXT, "The motion of the decision or, without a decision, the one voted on.", "motions.id"),
    ],
    brief="name interest kind withdrew number title decision vote",
    label="interest",
)

PERSONS: Final = define_table(
    "persons",
    "A person of one council, under all their spellings. `people` has each mention.",
    (
        ("name", TEXT, "The name on the list of councillors, or else the fullest spelling."),
        ("party", TEXT, "Their party on that list, at their last mention as a councillor."),
        WARD,
        ("spellings", TEXTS, "All spellings, the fullest first."),
        ("first_date", DATE, "Date of the first meeting that names them."),
        ("last_date", DATE, "Date of the last."),
        ("council", TEXT, "The council."),
        ("evidence", TEXTS, "A sentence for each spelling that says why it is this person."),
        ("warnings", TEXTS, "A sentence for each other spelling or surname that may be this person."),
        ("id", TEXT, "Primary key: the `person_id`, a hash of the council and the fullest spelling."),
        ("pack", TEXT, "SHA-256 of the document that first names them."),
    ),
    brief="name party ward spellings first_date last_date",
    file=FILE_NAME,
    label="name",
)
