"""Diagnostics that show that part of a paper was missed or parsed wrongly."""

from agendaparse.diagnostics.entry import CatalogueEntry

ENTRIES = (
    CatalogueEntry(
        "unclaimed-text",
        "info",
        "Some text is in no typed record, such as an agenda item, a minute or a report. It is a `warning` if that is "
        "100 words of prose or 30 % of a set of minutes, or most of another paper or of the pack. A front sheet's "
        "notices are only `info`.",
        "Read it in `Section.blocks` or on the cited page. If it is business, save a correction or use a model.",
    ),
    CatalogueEntry(
        "extractor-failed",
        "error",
        "An internal error occurred in one section, so its records are missing.",
        "Report this bug with the file and the message.",
    ),
    CatalogueEntry(
        "nothing-recognised",
        "warning",
        "The file is blank, or no meeting, minutes, report, RAG table or work plan was found in it. It is only "
        "`info` for an appendix, or a page or two such as a letter, that does not start like a meeting's paper.",
        "Check whether it is a council paper. Its text is in `sections`.",
    ),
    CatalogueEntry(
        "part-unclaimed",
        "warning",
        "Text looks like a membership list, an agenda, minutes, a report or a RAG table, but gave no such record. "
        "`part` says which.",
        "Find the quoted line in `Section.blocks`, and parse that part alone.",
    ),
    CatalogueEntry(
        "field-missing",
        "warning",
        "A record lacks a field that appears to be printed, or one without which it is of little use: a meeting's date "
        "or items, or a report's title. It is only `info` for a report that prints none of the usual fields.",
        "If the value is printed, save a correction.",
    ),
    CatalogueEntry(
        "items-unreadable",
        "warning",
        "No set of headings fits the agenda or the minutes, so the agenda has no items, or the minutes have one "
        "without number and title. That item has their motions, resolutions and declarations.",
        "Give an example of a heading in a profile, or read the paper with a model.",
        parts=("agenda", "items"),
    ),
    CatalogueEntry(
        "outline-uncertain",
        "warning",
        "The confidence in the headings of minutes is low, their numbering skips most items, or another set of "
        "headings fits an agenda about as well. It is only `info` if the uncertainty is about sub-items and at most "
        "one item.",
        "Compare the items with the headings on the page. For minutes, `where` cites the least certain ones.",
        parts=("agenda", "items"),
    ),
    CatalogueEntry(
        "attendance-unaccounted",
        "warning",
        "Names in the attendance list belong to no attendee, or more members voted than were found present.",
        "Compare `attendance` with the list on the page.",
        parts=("attendance",),
    ),
    CatalogueEntry(
        "attendance-uncertain",
        "info",
        "Two readings of the attendance list give somebody different statuses, or a list was left out as implausible.",
        "Compare `attendance` with the list on the page. Its text is in `Section.blocks`.",
        parts=("attendance",),
    ),
    CatalogueEntry(
        "decision-unclaimed",
        "warning",
        "A minute or report has the wording of a decision or recommendation that was not extracted. "
        "It is `info` if a model set that sentence aside.",
        "Read the minute's `paragraphs`, or the cited page.",
        parts=("items", "recommendations"),
    ),
    CatalogueEntry(
        "vote-unclaimed",
        "warning",
        "A minute has the wording of a counted or named vote that was not extracted.",
        "Read the minute's `paragraphs`.",
        parts=("items",),
    ),
    CatalogueEntry(
        "minute-items-empty",
        "warning",
        "Most items of the minutes have a heading and no text, so they may be the entries of a list.",
        "Compare the items with the headings on the page.",
        parts=("items",),
    ),
    CatalogueEntry(
        "mover-not-present",
        "warning",
        "Someone moved or seconded a motion but is not among those present.",
        "Check the attendance list for a missed or misspelt name.",
        parts=("attendance",),
    ),
    CatalogueEntry(
        "status-missing",
        "warning",
        "More than 15 % of the rows of a RAG table have no status, or a printed status is not understood.",
        "Check the page for symbols that were not recognised. Add the council's own words to a profile's `[statuses]`.",
    ),
    CatalogueEntry(
        "heading-unclaimed",
        "warning",
        "A line is printed like the heading of an agenda item or minute, but did not become an item; or an "
        "unnumbered minute holds most of the text or of the decisions. It is only `info` for likely sub-headings.",
        "Compare the items with the headings on the page. If some are missed, give an example in a profile.",
        parts=("agenda", "items"),
    ),
    CatalogueEntry(
        "motion-unclaimed",
        "warning",
        "A minute has the wording of a seconded motion, or of its outcome, that was not extracted.",
        "Compare the minute's `motions` with its `paragraphs`.",
        parts=("items",),
    ),
    CatalogueEntry(
        "action-unclaimed",
        "warning",
        "Minutes have a table, column or list of actions, several of which were not extracted.",
        "Read the cited place, whose text is in `Section.blocks`. Save the actions as corrections, or use a model.",
    ),
    CatalogueEntry(
        "declaration-unclaimed",
        "warning",
        "A minute says that somebody declared an interest, but no declaration was extracted from it.",
        "Read the minute's `paragraphs`, and save the declaration as a correction.",
    ),
    CatalogueEntry(
        "application-unclaimed",
        "warning",
        "A minute lists or decides a planning application, but the application or its outcome was not extracted.",
        "Compare the minute's `applications` with the cited page, and add what is missing with a correction.",
    ),
    CatalogueEntry(
        "table-unclaimed",
        "warning",
        "Printed statuses are in no RAG row, or a work plan gave no entries. The text is in `Section.blocks`.",
        "Compare the rows with the cited place. If the paper has its own words for statuses, add them to a profile.",
    ),
    CatalogueEntry(
        "value-rejected",
        "info",
        "A field is empty, because the text found for it is another kind of value.",
        "If the page has the value, save a correction.",
        parts=("heading",),
    ),
    CatalogueEntry(
        "value-implausible",
        "warning",
        "A value does not look like what its field holds. It may be cut short or include neighbouring text.",
        "If it differs from the cited page, save a correction.",
    ),
)
