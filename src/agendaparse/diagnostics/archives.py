"""What `check` finds by comparing the meetings of an archive. `parse` never reports these."""

from agendaparse.diagnostics.entry import CatalogueEntry

ENTRIES = (
    CatalogueEntry(
        "nobody-present",
        "warning",
        "Nobody was read as present at a meeting. Attendance rates leave the meeting out.",
        "Look for the list on the page. If it is printed, give its label in a profile or save a correction.",
    ),
    CatalogueEntry(
        "member-unlisted",
        "warning",
        "A regular member is printed at the top of the minutes, but is in no list of their attendance.",
        "Compare `attendance` with the list on the page, and save a correction. A letterhead may name an absent chair.",
    ),
    CatalogueEntry(
        "voter-not-present",
        "warning",
        "Someone is named in a vote but is not listed as present.",
        "Compare both lists with the page. The minutes may have left them out, or misspelt the name.",
    ),
    CatalogueEntry(
        "nothing-decided",
        "warning",
        "No decision was read in the minutes of a meeting, so `decisions` and timelines have none for it.",
        "Read the minutes; it may have decided nothing. Else give their wording in a profile, or save a correction.",
    ),
    CatalogueEntry(
        "minutes-missing",
        "warning",
        "A meeting approved earlier minutes that are not in the archive. Totals and timelines lack that meeting.",
        "Add those minutes to the archive. If they are there, check their date and council in `meetings`.",
    ),
    CatalogueEntry(
        "meeting-date-doubtful",
        "warning",
        "An agenda's weekday does not match its date, and no other paper confirms that date. If the date is a "
        "misprint, `meetings` has a meeting that never took place.",
        "Check the council's calendar, and correct the date with `agendaparse review`.",
    ),
    CatalogueEntry(
        "minute-series-gap",
        "warning",
        "The minute numbers continue from meeting to meeting, but some are missing between two meetings.",
        "Look for a meeting in between. Else check the last items of the earlier minutes, and the first of the later.",
    ),
)
