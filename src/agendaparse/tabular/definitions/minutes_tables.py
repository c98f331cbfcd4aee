"""The tables of minutes: attendance, declarations, decisions, votes and actions."""

from typing import Final

from agendaparse.tabular.definitions.columns import (
    BASIS,
    BOOLEAN,
    CLAUSES,
    DUE_DATE,
    INTEGER,
    INTEREST_KIND,
    ITEM_EVIDENCE,
    ITEM_ID,
    MATTER_ID,
    PERSON_ID,
    TEXT,
    TEXTS,
    WARNING_CODES,
    WITHDREW,
    define_record_table,
)

ATTENDING: Final = ("present", "virtual")
"""The values of `attendance.status` for a member who attended."""
MEMBER_STATUSES: Final = (*ATTENDING, "apologies", "absent")
"""Those for a member who was expected."""
IN_ATTENDANCE: Final = (*ATTENDING, "also_present", "officer")
"""Those for anyone who was there."""

MINUTES_TABLES: Final = (
    define_record_table(
        "minutes",
        "One minute: what is recorded under one heading of a set of minutes.",
        [
            ("number", TEXT, "Number as printed."),
            ("title", TEXT, "Heading, verbatim."),
            ("text", TEXT, "Its paragraphs, verbatim, one per line."),
            ("exempt", BOOLEAN, "True if the press and public are excluded."),
            ("deferred", BOOLEAN, "True if the item was put off; null if parsed before 0.13."),
            WARNING_CODES,
            ("position", INTEGER, "Index in printed order, from 0."),
            ("agenda_item", TEXT, "Agenda item it names."),
            ("group_heading", TEXT, "Heading of its group of items."),
            ("meeting", TEXT, "The meeting minuted.", "meetings.id"),
            ITEM_ID,
            ITEM_EVIDENCE,
            MATTER_ID,
        ],
    ),
    define_record_table(
        "attendance",
        "One person's attendance at a meeting.",
        [
            ("name", TEXT, "Name as printed, without office and post-nominals."),
            ("status", TEXT, "`present`, `apologies`, `also_present`, `officer`, `absent` or `virtual`."),
            ("role", TEXT, "`chair` or `vice_chair` at this meeting."),
            ("position", TEXT, "Job title or office as printed."),
            ("substituting_for", TEXT, "Name of the member they substituted for."),
            ("office", TEXT, "Office prefix as printed."),
            ("post_nominals", TEXTS, "Post-nominal letters."),
            ("meeting", TEXT, "The meeting minuted.", "meetings.id"),
            ("person_key", TEXT, "Normalised name, for grouping; not proof that two are one person."),
            PERSON_ID,
            ("substituting_for_id", TEXT, "The member they substituted for.", "persons.id"),
        ],
        label="name",
    ),
    define_record_table(
        "declarations",
        "An interest declared under a minute.",
        [
            ("name", TEXT, "Who declared it; null for a collective declaration."),
            ("who", TEXT, "Who declared it, as printed."),
            ("interest", TEXT, "The interest, verbatim."),
            INTEREST_KIND,
            WITHDREW,
            ("items", TEXTS, "Numbers of the items that it concerns, as printed."),
            ("minute", TEXT, "The minute it is in.", "minutes.id"),
            ("person_key", TEXT, "Normalised name, for grouping; not proof that two are one person."),
            ITEM_ID,
            PERSON_ID,
            ("concerns", TEXTS, "The `id` of each minute that it certainly concerns; `interests` joins them."),
        ],
        label="interest",
    ),
    define_record_table(
        "resolutions",
        "A decision of a meeting.",
        [
            ("text", TEXT, "The whole decision, verbatim."),
            ("kind", TEXT, "`resolved`, `recommended` or `noted`."),
            BASIS,
            WARNING_CODES,
            ("addressed_to", TEXT, "Body recommended to."),
            ("clauses", CLAUSES, "Its lettered, numbered or bulleted clauses."),
            ("minute", TEXT, "The minute it is in.", "minutes.id"),
            ITEM_ID,
            ("motion", TEXT, "The motion that it records; null if there is none, or if uncertain.", "motions.id"),
        ],
        label="text",
    ),
    define_record_table(
        "motions",
        "A motion put to a meeting.",
        [
            ("text", TEXT, "The text, verbatim; null when printed only by reference."),
            ("kind", TEXT, "`original`, `amendment`, `substantive` or `procedural`."),
            ("proposer", TEXT, "Name of the proposer."),
            ("seconder", TEXT, "Name of the seconder."),
            ("outcome", TEXT, "`carried`, `lost`, `withdrawn` or `deferred`."),
            WARNING_CODES,
            ("struck", TEXTS, "Struck-through texts left out of `text`."),
            ("paragraph", TEXT, "Label of the paragraph it is in."),
            ("minute", TEXT, "The minute it is in.", "minutes.id"),
            ITEM_ID,
            ("proposer_id", TEXT, "The proposer.", "persons.id"),
            ("seconder_id", TEXT, "The seconder.", "persons.id"),
        ],
        label="text",
    ),
    define_record_table(
        "votes",
        "The votes printed for one motion. Named voters are in `people`, with `part` aye, no or abstention.",
        [
            ("ayes", INTEGER, "Printed number of votes for."),
            ("noes", INTEGER, "Printed number of votes against."),
            ("abstentions", INTEGER, "Printed number of abstentions."),
            ("unanimous", BOOLEAN, "True when the minutes call the vote unanimous."),
            WARNING_CODES,
            ("ayes_named", TEXTS, "Names of those for."),
            ("noes_named", TEXTS, "Names of those against."),
            ("abstentions_named", TEXTS, "Names of those who abstained."),
            ("motion", TEXT, "The motion voted on.", "motions.id"),
            ITEM_ID,
        ],
        label="id",
    ),
    define_record_table(
        "actions",
        "A task assigned by a meeting.",
        [
            ("text", TEXT, "What is to be done, verbatim."),
            ("owner", TEXT, "Who is to do it, as printed."),
            ("due", TEXT, "Deadline, as printed."),
            DUE_DATE,
            WARNING_CODES,
            ("basis", TEXT, "`cue` with a label or in a column or table, `narrative` in a sentence."),
            ("minute", TEXT, "The minute it is in.", "minutes.id"),
            ITEM_ID,
        ],
        label="text",
    ),
)
