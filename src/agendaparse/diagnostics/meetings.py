"""Diagnostics about the split into papers, the meeting, its agenda and its minutes."""

from agendaparse.diagnostics.entry import CatalogueEntry

ENTRIES = (
    CatalogueEntry(
        "files-disagree",
        "warning",
        "Files of the same meeting disagree. The value from the current front sheet, or the fuller copy, is used.",
        "Compare the cited files. The later one may be a correction.",
    ),
    CatalogueEntry(
        "editions-conflict",
        "warning",
        "Two editions of a paper differ in an item, decision, recommendation, status or sum, and nothing says which is "
        "current; or two files without a meeting may be editions of one paper. Both are kept, so a total may count "
        "both. It also marks a current edition that lacks your correction to an earlier one.",
        'Ask the council which is current. Add "revised" to the name of that file or "superseded" to the name of the '
        "other, and parse them again.",
    ),
    CatalogueEntry(
        "document-repeated",
        "info",
        "A paper occurs in two files, for example in the pack and on its own. It is counted once.",
        "Nothing. `where` gives the files.",
    ),
    CatalogueEntry(
        "second-pack",
        "warning",
        "The file goes on with the pack of another meeting. `meeting`, `membership` and `agenda` are those of the "
        "first. The later papers are read, but take no council, date or agenda item from it.",
        "Parse each pack separately: choose its `pages` in a PDF, or split the file at the cited place.",
    ),
    CatalogueEntry(
        "page-range-mismatch",
        "warning",
        "The agenda's page ranges do not match the page numbers or the papers.",
        "Use `sections` to find a paper. The agenda item's `pages` has the range as printed.",
    ),
    CatalogueEntry(
        "paper-missing",
        "warning",
        "The pack has papers, but none was found for an item that gives page numbers or says that one is attached. "
        "Its text may be at the end of the paper before it.",
        "Look for the paper in `sections`. If it was published as a separate file, pass all the files to `parse`.",
    ),
    CatalogueEntry(
        "section-uncertain",
        "warning",
        "The kind of a paper, or where it starts or ends, was decided on weak evidence. A paper with none of the "
        "structure of its likeliest kind is `other` and gives no record. It is only `info` if the choice is between "
        "a report, an appendix and `other`, or if a newsletter, notice or form only resembles the paper of a meeting. "
        "It is also given if two appendices seem to have run together.",
        "Check the section's `kind` and first page against the document. To read a paper that is joined to another, "
        "parse only its `pages`.",
        parts=("start", "kind"),
    ),
    CatalogueEntry(
        "title-block-uncertain",
        "warning",
        "A report's title block has two readings that differ in title, committee or date.",
        "Check these three fields against the top of the report.",
        parts=("heading",),
    ),
    CatalogueEntry(
        "council-from-text",
        "info",
        "The council's name comes from the text, not the heading.",
        "Check the name if the document mentions other councils.",
    ),
    CatalogueEntry(
        "council-from-profile",
        "info",
        "No council is printed, so the profile's is used, without a citation.",
        "Nothing, if the profile is for this council.",
    ),
    CatalogueEntry(
        "committee-from-profile",
        "info",
        "A committee's alias was replaced by its name in the profile.",
        "Nothing. The message gives the name as printed.",
    ),
    CatalogueEntry(
        "kind-from-profile",
        "info",
        "The profile states the kind of the first paper, and the pages suggest another kind.",
        "Leave `kind` out of a profile that is used for papers of several kinds.",
    ),
    CatalogueEntry(
        "meeting-from-properties",
        "info",
        "An unprinted detail of the meeting comes from the file's title property.",
        "Nothing. It has no page in `where`.",
    ),
    CatalogueEntry(
        "meeting-conflict",
        "warning",
        "The meeting has two dates, times or names. The front sheet's is used.",
        "Check them against the meeting's web page.",
    ),
    CatalogueEntry(
        "date-weekday-mismatch",
        "info",
        "The weekday does not match the date, which is used.",
        "Check the council's calendar.",
    ),
    CatalogueEntry(
        "date-year-inferred",
        "info",
        "The meeting's date is printed without a year. The year was taken from other dates in the paper.",
        "Check the year against the council's calendar.",
    ),
    CatalogueEntry(
        "date-unreadable",
        "warning",
        "A date or time could not be parsed, and is null.",
        "Read the text on the cited page.",
    ),
    CatalogueEntry(
        "agenda-number-gap",
        "warning",
        "The agenda's item numbers skip or repeat a number. It is only `info` for a few that are not printed.",
        "Check the numbering on the front sheet. If it has no gap, an item was missed.",
        parts=("agenda",),
    ),
    CatalogueEntry(
        "minute-number-gap",
        "warning",
        "The minute numbers skip or repeat a number. It is only `info` if the paper itself appears to be misnumbered.",
        "Check the numbering on the page. Exempt minutes are often published separately.",
        parts=("items",),
    ),
    CatalogueEntry(
        "attendance-conflict",
        "warning",
        "One person is recorded as both present and absent. Both entries are returned. It is only `info` for a few "
        "people, because that is usually what the minutes print.",
        "Read the minutes to decide which is right.",
        parts=("attendance",),
    ),
    CatalogueEntry(
        "vote-count-mismatch",
        "warning",
        "The names on one side of a vote do not match its count, or a corrected count exceeds the attendance.",
        "Count the names on the cited page.",
        parts=("items",),
    ),
    CatalogueEntry(
        "vote-outcome-mismatch",
        "warning",
        "A motion's outcome is not what a simple majority gives. If both counts are printed, `outcome` is null.",
        "Read the vote on the cited page. The motion may have needed more than a simple majority.",
        parts=("items",),
    ),
    CatalogueEntry(
        "voter-on-two-sides",
        "warning",
        "One name is printed on more than one side of a recorded vote. It is returned on each.",
        "Check the names on the cited page. Two members may have the same name.",
        parts=("items",),
    ),
    CatalogueEntry(
        "motion-outcome-conflict",
        "warning",
        "A later result or the resolution contradicts a motion's outcome, so `outcome` is null.",
        "Read the debate on the cited page. Another motion may have been missed.",
        parts=("items",),
    ),
    CatalogueEntry(
        "application-outcome-conflict",
        "warning",
        "An application is both granted and refused, so `outcome` is null.",
        "Read `outcome_raw` and the cited page. It may have been granted only in part.",
        parts=("items",),
    ),
)
