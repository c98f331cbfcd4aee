"""The views that answer common questions without a join."""

from typing import Final

from agendaparse.tabular.definitions.columns import (
    BOOLEAN,
    DATE,
    DECIMAL,
    DECIMALS,
    EXEMPT,
    FILE,
    FINANCIAL_YEAR,
    INTEGER,
    ITEM_ID,
    MATTER_ID,
    NAME,
    NAME_RAW,
    PAPER_NEEDS_REVIEW,
    PARTY,
    PERSON_ID,
    TEXT,
    URL,
    WARNING_CODES,
    define_record_table,
    define_table,
    minute_heading,
)

_SOURCE: Final = (FILE, URL, ("needs_review", BOOLEAN, "True if parsing the row's files gave a warning."))
_WARD: Final = (
    "ward",
    TEXT,
    "Their ward or division then, from that list or else as a membership list last printed it.",
)
_PERSON: Final = (NAME, PERSON_ID)
_OUTCOME: Final = (
    ("decision", TEXT, "The item's decisions, one per line."),
    (
        "state",
        TEXT,
        "`decided`, `deferred`, `lost`, `no_decision_found`, `minutes_missing`, `minutes_incomplete`, `not_held` "
        "or, for a plan, `no_item_found`.",
    ),
    ITEM_ID,
    MATTER_ID,
)

MEMBER_VOTES: Final = define_record_table(
    "member_votes",
    "One member's named vote on one motion. This is a view.",
    [
        *_PERSON,
        ("vote", TEXT, "`aye`, `no` or `abstention`."),
        (
            "with_party",
            BOOLEAN,
            "Whether most of their party voted so; null for a tie, under three of its voters, an independent, "
            "or too few named voters.",
        ),
        ("title", TEXT, "Title of the minute."),
        ("motion_text", TEXT, "Text of the motion."),
        ("motion_kind", TEXT, "`original`, `amendment`, `substantive` or `procedural`."),
        ("outcome", TEXT, "Its outcome."),
        WARNING_CODES,
        PARTY,
        _WARD,
        NAME_RAW,
        *_SOURCE,
        PAPER_NEEDS_REVIEW,
        ("motion", TEXT, "The motion voted on.", "motions.id"),
        ITEM_ID,
        MATTER_ID,
    ],
    brief="name party ward vote with_party title motion_text motion_kind outcome motion warning_codes",
    label="name",
)

ATTENDANCE_RATES: Final = define_table(
    "attendance_rates",
    "A member's attendance at one committee in one calendar year. This is a view.",
    [
        *_PERSON,
        ("year", INTEGER, "The year."),
        ("rate", DECIMAL, "`attended` divided by the sum of `expected` and `not_listed`; null if that is 0."),
        ("attended", INTEGER, "Meetings that they attended, in person or not."),
        ("expected", INTEGER, "Meetings that show them as there or as absent."),
        ("not_listed", INTEGER, "Other meetings that they belonged to, but whose minutes do not list them."),
        ("not_read", INTEGER, "Meetings left out because nobody was read as present."),
        ("to_review", INTEGER, "Meetings in `expected` whose minutes need review."),
        ("council", TEXT, "The council."),
        ("committee", TEXT, "The committee."),
        ("party", TEXT, "Their party at the last of those meetings, from the archive's list of councillors."),
        _WARD,
        ("id", TEXT, "Primary key: the person, committee and year."),
        ("pack", TEXT, "SHA-256 of the latest minutes."),
    ],
    brief="name party ward year rate attended expected not_listed not_read to_review",
    label="name",
)

DECISION_CLAUSES: Final = define_record_table(
    "decision_clauses",
    "A clause of a decision, or a decision without clauses. It cites the start of the decision. This is a view.",
    [
        ("title", TEXT, "Title of its minute, or of the record."),
        ("clause_label", TEXT, "Its letter or number; null for a whole decision, or a sum outside the clauses."),
        ("lead_in", TEXT, "The words that it completes, such as “That the following be rejected:”."),
        ("text", TEXT, "The text, verbatim."),
        ("kind", TEXT, "`resolved`, `recommended` or `noted`."),
        ("pounds", DECIMALS, "The sums of money that it prints."),
        ("ayes", INTEGER, "Printed number of votes for the whole decision."),
        ("noes", INTEGER, "Printed number of votes against it."),
        WARNING_CODES,
        EXEMPT,
        *_SOURCE,
        PAPER_NEEDS_REVIEW,
        ("decision", TEXT, "The decision it is in.", "decisions.id"),
        ITEM_ID,
        MATTER_ID,
    ],
    brief="title clause_label lead_in text kind pounds exempt",
    label="text",
)

RECOMMENDATION_OUTCOMES: Final = define_record_table(
    "recommendation_outcomes",
    "A clause of a recommendation to a meeting, with what became of it and of its item. This is a view.",
    [
        ("title", TEXT, "Title of the item, else of the report."),
        ("clause_label", TEXT, "Letter or number of the clause; null if the recommendation has no clauses."),
        ("clause", TEXT, "The clause with its parts, verbatim; else the whole recommendation."),
        ("verdict", TEXT, "`adopted`, `amended`, `rejected` or `deferred`; null if the minutes do not show it."),
        ("evidence", TEXT, "The words of the minutes that show the verdict."),
        ("decision_file", TEXT, "Name of the file that has these words."),
        ("decision_page", INTEGER, "PDF page on which their decision, motion or minute starts."),
        ("ayes", INTEGER, "Printed number of votes for that decision or motion."),
        ("noes", INTEGER, "Printed number of votes against it."),
        ("recommendation", TEXT, "The whole recommendation, verbatim."),
        *_OUTCOME,
        ("lead_in", TEXT, "The words that introduce the recommendation."),
        *_SOURCE,
        PAPER_NEEDS_REVIEW,
        ("report", TEXT, "The report it is in.", "reports.id"),
    ],
    brief="title clause verdict evidence state",
)

PLAN_OUTCOMES: Final = define_record_table(
    "plan_outcomes",
    "A planned item, from the latest plan that lists it, with its outcome. This is a view.",
    [
        ("title", TEXT, "What is planned, verbatim."),
        ("planned_date", DATE, "Null when not a single day."),
        ("taken_on", DATE, "Date of the matching item or record of decision; null if none was found."),
        *_OUTCOME,
        ("item_title", TEXT, "Title of the matching item."),
        ("first_planned_date", DATE, "Its date in the earliest plan that gave it one. If that is earlier, it slipped."),
        ("in_latest_plan", BOOLEAN, "Whether its body's latest plan lists it; null if the plans' order is unknown."),
        *_SOURCE,
        PAPER_NEEDS_REVIEW,
    ],
    brief="title planned_date taken_on decision state",
)

PAYMENTS: Final = define_record_table(
    "payments",
    "An amount paid, once even if several papers of its meeting, or the list for a year, have it. This is a view.",
    [
        ("payee", TEXT, "Who was paid, as printed; null if the row does not set the name apart."),
        ("pounds", DECIMAL, "The amount paid, with VAT; null if unclear."),
        ("row_text", TEXT, "All cells of its row."),
        (
            "complete",
            BOOLEAN,
            "False if its paper appears to have other payments, they do not add up, or it may be a repeat.",
        ),
        ("table_title", TEXT, "Title of its list."),
        *_SOURCE,
        PAPER_NEEDS_REVIEW,
        ITEM_ID,
    ],
    brief="payee pounds row_text complete table_title",
    lookups=minute_heading("id"),
    label="row_text",
)

FIGURES: Final = define_record_table(
    "figures",
    "A sum of money in a sentence or a table. This is a view, which reads every stored result.",
    [
        ("pounds", DECIMAL, "The amount, with its scale applied; null if that is unclear."),
        ("text", TEXT, "The sum as printed."),
        ("label", TEXT, "Its sentence, or its row's words and its column's header."),
        ("clause", TEXT, "In a sentence with several sums, its own words."),
        ("row_group", TEXT, "Heading of its group of rows."),
        FINANCIAL_YEAR,
        ("title", TEXT, "Caption or introduction of its table, or else its heading."),
        ("from_picture", BOOLEAN, "True when OCR read its table from a pasted picture."),
        EXEMPT,
        *_SOURCE,
        ITEM_ID,
    ],
    brief="pounds text label clause row_group year title exempt",
    label="label",
)

ANSWER_TABLES: Final = (
    MEMBER_VOTES,
    ATTENDANCE_RATES,
    RECOMMENDATION_OUTCOMES,
    PLAN_OUTCOMES,
    PAYMENTS,
    DECISION_CLAUSES,
    FIGURES,
)
