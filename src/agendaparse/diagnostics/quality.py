"""Diagnostics that show that part of a paper was missed or parsed wrongly."""

from agendaparse.diagnostics.entry import CatalogueEntry

ENTRIES = (
    CatalogueEntry(
        "unclaimed-text",
        "info",
        "Some text is in no typed record, such as an agenda item, a minute or a report.",
        "Read it in `Section.blocks` or on the page given in `where`. Report it as a bug if it should be a record.",
    ),
    CatalogueEntry(
        "extractor-failed",
        "error",
        "An internal error occurred in one section, so its records are missing. The rest was parsed.",
        "This is a bug in agendaparse. Report it with the file and the message.",
    ),
    CatalogueEntry(
        "nothing-recognised",
        "warning",
        "The file has text, but no meeting, minutes, report, RAG table or work plan was found in it.",
        "Check whether it is a council paper. Its text is in `sections`.",
    ),
    CatalogueEntry(
        "field-missing",
        "warning",
        "A record lacks a field that such papers nearly always print, such as its date or those present.",
        "Look for the value on the page. If it is printed, save a correction.",
    ),
    CatalogueEntry(
        "outline-uncertain",
        "warning",
        "Another set of headings fits the paper about as well as the items that were returned.",
        "Compare the items with the headings on the page.",
    ),
    CatalogueEntry(
        "attendance-unaccounted",
        "warning",
        "The attendance list has words that look like names but belong to no attendee.",
        "Compare `attendance` with the list on the page.",
    ),
    CatalogueEntry(
        "decision-unclaimed",
        "warning",
        "A minute says that something was resolved, but no resolution was found in it.",
        "Read the minute's `paragraphs`.",
    ),
    CatalogueEntry(
        "vote-unclaimed",
        "warning",
        "A minute records a count of votes, but no vote was found in it.",
        "Read the minute's `paragraphs`.",
    ),
    CatalogueEntry(
        "minute-items-empty",
        "warning",
        "Most items of the minutes have a heading and no text, so they may be the entries of a list.",
        "Compare the items with the headings on the page.",
    ),
    CatalogueEntry(
        "mover-not-present",
        "warning",
        "Someone moved or seconded a motion but is not among those present.",
        "Check the attendance list for a missed or misspelt name.",
    ),
    CatalogueEntry(
        "status-missing",
        "warning",
        "Most rows of a RAG table have no status.",
        "Look at the table on the page. It may use symbols that were not recognised.",
    ),
)
