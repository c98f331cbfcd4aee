"""Diagnostics from applying saved corrections."""

from agendaparse.diagnostics.entry import CatalogueEntry

ENTRIES = (
    CatalogueEntry(
        "correction-agreed",
        "info",
        "A saved correction is no longer needed, because the parser now returns the corrected value.",
        "Nothing.",
    ),
    CatalogueEntry(
        "correction-conflict",
        "warning",
        "Two files of corrections disagree about one value. The later one was applied, or the one that deletes the "
        "record.",
        "Run `agendaparse review` on the paper with these corrections, check the value, and save to the same folder.",
    ),
    CatalogueEntry(
        "correction-outdated",
        "warning",
        "The parser's value has changed since the correction was saved, but still differs from it. The correction "
        "was applied.",
        "Compare the three values with the cited page, and save the correction again.",
    ),
    CatalogueEntry(
        "correction-unplaced",
        "warning",
        "The record that a saved correction refers to cannot be identified, so the correction was not applied.",
        "Run `agendaparse review` on the paper with these corrections, and correct the fact again.",
    ),
)
