"""How the results of `run_batch` and `remove_papers` are displayed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from agendaparse.display.view import DisplayPart, Line, labelled, shortened
from agendaparse.tabular.field_columns import one_line
from agendaparse.utils.plurals import plural

if TYPE_CHECKING:
    from agendaparse.batch.removal import Removal
    from agendaparse.batch.run import Summary

_LABELS = {
    "interrupted": "Interrupted",
    "empty": "Nothing could be read in",
    "failed": "Failed",
    "failed_earlier": "Failed in earlier runs; pass retry=True",
    "partly_read": "Partly read; pass retry=True and a longer timeout",
    "needs_review": "Need review; see archive.check()",
    "pictured": "Have scanned pages that need OCR",
    "left": "Not papers",
    "conflicts": "Editions that differ",
    "replaced": "Replaced by an edition that differs; see archive.tables.copies",
    "corrections_hidden": "Lack your correction of another edition",
    "repaired": "Files of the archive rebuilt",
    "without_council": "Council not known, in the whole archive; pass council=",
    "not_held": "Meetings cancelled or moved",
    "upgraded": "Parsed again by this version",
    "kept_for": "Not parsed again, for lack of",
    "removed": "Removed earlier, and not added; pass restore_removed=True",
    "corrections_missing": "Not parsed again; pass corrections=",
    "corrections_unplaced": "Corrections not applied; see archive.check()",
    "reassigned": "Assigned to the council",
    "unmatched_entries": "Profile entries that match nothing",
    "moved": "Moved or renamed",
    "gone": "Gone from the folder, but kept",
    "partly_removed": "Removal interrupted; repeat it",
    "model": "Language model",
    "model_rejected": "Papers whose reading by the model was rejected",
}


def summary_view(summary: Summary) -> DisplayPart:
    """The main counts of a run, and whatever else is not zero."""
    counts = (
        f"{summary.parsed:,} parsed, {summary.duplicates:,} {plural('duplicate', summary.duplicates)}, "
        f"{summary.skipped:,} unchanged, {sum(summary.failed.values()):,} failed; "
        f"{summary.pages:,} {plural('page', summary.pages)}"
    )
    others = ((label, shortened(one_line(getattr(summary, name) or None))) for name, label in _LABELS.items())
    on_list = map(Line, (*summary.councillor_columns, *summary.unmatched_councillors))
    return DisplayPart("", [Line(counts, "strong"), labelled(others), *on_list])


def removal_view(removal: Removal) -> DisplayPart:
    """What a removal deletes, and what it leaves although it is related."""
    deleted = {
        "paper": [file.source for file in removal.papers],
        "identical copy": [file.source for file in removal.copies],
        "earlier version": [file.source for file in removal.earlier_versions],
        "corrections": list(removal.corrections),
        "model request or answer": list(removal.answers),
        "sync tool's copy": list(removal.stray_copies),
    }
    kept = {
        "earlier version under another name": [file.source for file in removal.kept],
        "different paper that had this name": [file.source for file in removal.namesakes],
        "still has some or all of the text": [file.source for file in removal.still_in],
        "model answer whose paper is unknown": list(removal.unidentified),
        "copy that may have the text": list(removal.kept_copies),
    }
    parts = {"The removal deletes": labelled(deleted.items()), "It leaves": labelled(kept.items())}
    title = "" if removal.files else "The removal deletes no paper."
    return DisplayPart(title, [DisplayPart(heading, [table]) for heading, table in parts.items() if table.rows])
