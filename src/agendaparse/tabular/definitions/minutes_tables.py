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
            ("meeting", TEXT, "The meeting minuted.", "meetings.id"),
            ("position", INTEGER, "Index in printed order, from 0."),
            ("number", TEXT, "Number as printed."),
            ("title", TEXT, "Heading, verbatim."),
            ("agenda_item", TEXT, "Agenda item it names."),
            ("group_heading", TEXT, "Heading of its group of items."),
            ("exempt", BOOLEAN, "True if the press and public are excluded."),
            ("text", TEXT, "Its paragraphs, verbatim, one per line."),
            ITEM_ID,
            ITEM_EVIDENCE,
            MATTER_ID,
            ("deferred", BOOLEAN, "True if the item was put off; null if parsed before 0.13."),
            WARNING_CODES,
        ],
    ),
    define_record_table(
        "attendance",
        "One person's attendance at a meeting.",
        [
            ("meeting", TEXT, "The meeting minuted.", "meetings.id"),
            ("name", TEXT, "Name as printed, without office and post-nominals."),
            ("person_key", TEXT, "Normalised name, for grouping; not proof that two are one person."),
            ("office", TEXT, "Office prefix as printed."),
            ("post_nominals", TEXTS, "Post-nominal letters."),
            ("status", TEXT, "`present`, `apologies`, `also_present`, `officer`, `absent` or `virtual`."),
            ("role", TEXT, "`chair` or `vice_chair` at this meeting."),
            ("position", TEXT, "Job title or office as printed."),
            ("substituting_for", TEXT, "Name of the member they substituted for."),
            PERSON_ID,
            ("substituting_for_id", TEXT, "The member they substituted for.", "persons.id"),
        ],
        label="name",
    ),
    define_record_table(
        "declarations",
        "An interest declared under a minute.",
        [
            ("minute", TEXT, "The minute it is in.", "minutes.id"),
            ("name", TEXT, "Who declared it; null for a collective declaration."),
            ("person_key", TEXT, "Normalised name, for grouping; not proof that two are one person."),
            ("who", TEXT, "Who declared it, as printed."),
            ("interest", TEXT, "The interest, verbatim."),
            ITEM_ID,
            PERSON_ID,
            INTEREST_KIND,
            ("items", TEXTS, "Numbers of the items that it concerns, as printed."),
            WITHDREW,
            ("concerns", TEXTS, "The `id` of each minute that it certainly concerns; `interests` joins them."),
        ],
        label="interest",
    ),
    define_record_table(
        "resolutions",
        "A decision of a meeting.",
        [
            ("minute", TEXT, "The minute it is in.", "minutes.id"),
            ("kind", TEXT, "`resolved`, `recommended` or `noted`."),
            ("addressed_to", TEXT, "Body recommended to."),
            ("text", TEXT, "The whole decision, verbatim."),
            ("clauses", CLAUSES, "Its lettered, numbered or bulleted clauses."),
            ITEM_ID,
            ("motion", TEXT, "The motion that it records; null if there is none, or if uncertain.", "motions.id"),
            BASIS,
            WARNING_CODES,
        ],
        label="text",
    ),
    define_record_table(
        "motions",
        "A motion put to a meeting.",
        [
            ("minute", TEXT, "The minute it is in.", "minutes.id"),
            ("kind", TEXT, "`original`, `amendment`, `substantive` or `procedural`."),
            ("text", TEXT, "The text, verbatim; null when printed only by reference."),
            ("struck", TEXTS, "Struck-through texts left out of `text`."),
            ("proposer", TEXT, "Name of the proposer."),
            ("seconder", TEXT, "Name of the seconder."),
            ("outcome", TEXT, "`carried`, `lost`, `withdrawn` or `deferred`."),
            ("paragraph", TEXT, "Label of the paragraph it is in."),
            ITEM_ID,
            ("proposer_id", TEXT, "The proposer.", "persons.id"),
            ("seconder_id", TEXT, "The seconder.", "persons.id"),
            WARNING_CODES,
        ],
        label="text",
    ),
    define_record_table(
        "votes",
        "The votes printed for one motion. Named voters are in `people`, with `part` aye, no or abstention.",
        [
            ("motion", TEXT, "The motion voted on.", "motions.id"),
            ("ayes", INTEGER, "Printed number of votes for."),
            ("noes", INTEGER, "Printed number of votes against."),
            ("abstentions", INTEGER, "Printed number of abstentions."),
            ("unanimous", BOOLEAN, "True when the minutes call the vote unanimous."),
            ("ayes_named", TEXTS, "Names of those for."),
            ("noes_named", TEXTS, "Names of those against."),
            ("abstentions_named", TEXTS, "Names of those who abstained."),
            ITEM_ID,
            WARNING_CODES,
        ],
        label="id",
    ),
    define_record_table(
        "actions",
        "A task assigned by a meeting.",
        [
            ("minute", TEXT, "The minute it is in.", "minutes.id"),
            ("text", TEXT, "What is to be done, verbatim."),
            ("owner", TEXT, "Who is to do it, as printed."),
            ("due", TEXT, "Deadline, as printed."),
            ITEM_ID,
            DUE_DATE,
            ("basis", TEXT, "`cue` with a label or in a column or table, `narrative` in a sentence."),
            WARNING_CODES,
        ],
        label="text",
    ),
)
