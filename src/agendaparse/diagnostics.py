"""The catalogue of diagnostics: every code the library can report, what it means and what to do about it.

The catalogue is plain data. `agendaparse.models.Diagnostic` accepts no code that is not in it.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from difflib import get_close_matches
from types import MappingProxyType
from typing import Literal

from agendaparse.errors import UsageError
from agendaparse.extras import install_command

Severity = Literal["info", "warning", "error"]
"""How much a diagnostic matters.

`info`: a choice worth knowing; `warning`: a value may be wrong, or the document contradicts itself; `error`:
something printed is missing from the result.
"""


@dataclass(frozen=True, slots=True)
class CatalogueEntry:
    """What a diagnostic code means.

    Attributes:
        code: The kebab-case code.
        severity: The severity it has unless its maker says otherwise.
        meaning: What was found, in a sentence or two.
        remedy: What the reader should do about it.
    """

    code: str
    severity: Severity
    meaning: str
    remedy: str


_ENTRIES: tuple[CatalogueEntry, ...] = (
    # The document as a file
    CatalogueEntry(
        "document-repaired",
        "warning",
        "The PDF's internal structure was damaged and was rebuilt; pages or objects may be missing.",
        "Compare `source.page_count` with what you expect, and download the file again if they differ.",
    ),
    CatalogueEntry(
        "page-unreadable",
        "error",
        "A page could not be read and nothing on it is in the result. All other pages were parsed.",
        "Open the page named in `where` in a PDF viewer, and ask the council for a sound copy.",
    ),
    CatalogueEntry(
        "page-incomplete",
        "warning",
        "Part of a page could not be read, or is too much to read; what could be read of it is in the result.",
        "Compare the page named in `where` with the document before relying on what was read from it.",
    ),
    CatalogueEntry(
        "second-engine-used",
        "info",
        "The fast engine could not read this page, or not name its letters; pdfplumber read it instead.",
        "Nothing, unless the text of the page looks wrong: then ask the council for a sound copy.",
    ),
    CatalogueEntry(
        "no-text-layer",
        "error",
        "The page is a picture without text, so nothing on it is in the result.",
        f"Run `{install_command('ocr')}`, install Tesseract (Debian: `apt-get install tesseract-ocr`) and "
        "parse again without --no-ocr.",
    ),
    CatalogueEntry(
        "ocr-failed",
        "error",
        "The page is a picture and the OCR engine could not read it, so nothing on it is in the result.",
        "Run `tesseract` by hand on a picture of the page named in `where` to see what it says.",
    ),
    CatalogueEntry(
        "ocr-language-missing",
        "warning",
        "A language that OCR was asked to read is not installed; pages were read in the others, if there are any.",
        "Install it, for Welsh `apt-get install tesseract-ocr-cym` on Debian, or change AGENDAPARSE_OCR_LANGUAGES.",
    ),
    CatalogueEntry(
        "ocr-used",
        "warning",
        "The text was recognised from a picture of the page, so letters and figures may be misread.",
        "Check names, figures and dates against the page before you rely on them.",
    ),
    CatalogueEntry(
        "pages-skipped",
        "info",
        "Only some of the document's pages were asked for; what stands on the others is not in the result.",
        "Parse without a page limit to have the whole document.",
    ),
    CatalogueEntry(
        "pages-out-of-count",
        "warning",
        'Pages that say how many there are ("2 of 3") show that one is missing, bound twice or out of its place.',
        "Compare the page named in `where` and those after it with the council's own copy of the document.",
    ),
    CatalogueEntry(
        "files-enclosed",
        "error",
        "The PDF holds other files, as portfolios do; what they say is not in the result.",
        "Save them from a PDF viewer, and parse each by itself or all of them together.",
    ),
    CatalogueEntry(
        "not-as-named",
        "warning",
        "The file is named as a PDF but holds text; a web server that has lost a document sends a page of its own.",
        "Open the file in a web browser; if it is no document, download it again.",
    ),
    CatalogueEntry(
        "language-unsupported",
        "warning",
        "The text is not in English. Numbers, dates and tables are read, worded records mostly are not.",
        "Look for the English edition of the document, which Welsh councils publish beside the Welsh one.",
    ),
    CatalogueEntry(
        "invisible-text-removed",
        "info",
        "Text that a reader cannot see (in the colour of its background, or under a box) was left out.",
        "Nothing, if you want what is printed. The area is in `where`; a PDF viewer can still select the text.",
    ),
    CatalogueEntry(
        "line-numbers-removed",
        "info",
        "The lines of a page are numbered in the margin, as in a draft. The numbers were left out of the text.",
        "Nothing, unless the numbers are those of items: then report the page.",
    ),
    CatalogueEntry(
        "picture-not-read",
        "warning",
        "A page of text has a picture that looks like a table or like text, and its words are not in the result.",
        "Look at the picture named in `where`. With OCR installed, and without --no-ocr, legible pictures are read.",
    ),
    CatalogueEntry(
        "content-not-read",
        "error",
        "Part of a Word file or web page is damaged, nested too deeply or of a kind that is not read.",
        "Open the file to see what is missing; saving it again, or as a PDF, usually makes it readable.",
    ),
    CatalogueEntry(
        "struck-text-removed",
        "info",
        "Struck-through words (tracked changes, withdrawn items) were left out of the text.",
        "Read `struck` on the motion, or the page, when the removed words matter.",
    ),
    CatalogueEntry(
        "alternative-text-used",
        "info",
        "A value was read from the alternative text of a picture, such as a logo; it is not printed as text.",
        "Look at the picture when the value matters; alternative text is written by hand and can be stale.",
    ),
    CatalogueEntry(
        "table-uncertain",
        "warning",
        "The edges of a table's columns or rows are not drawn and were inferred; cells may be misplaced.",
        "Compare the table with the page named in `where`.",
    ),
    CatalogueEntry(
        "unclaimed-text",
        "info",
        "Some text is in no typed record, such as an agenda item, a minute or a report.",
        "Read it in `Section.blocks` or on the page named in `where`; report it if it should have been a record.",
    ),
    CatalogueEntry(
        "extractor-failed",
        "error",
        "A part of the library failed on this section, so its records are missing. The rest was parsed.",
        "Report it with the file and the message: it is a defect of agendaparse.",
    ),
    # Signs that a paper was parsed badly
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
        "Look at the table on the page; it may use symbols that were not understood.",
    ),
    # A pack of several files
    CatalogueEntry(
        "files-disagree",
        "warning",
        "Files of one meeting say different things; what the front sheet, or the fuller copy, says is kept.",
        "Compare the files named in `where`; the later one may be a correction.",
    ),
    CatalogueEntry(
        "document-repeated",
        "info",
        "A document is in two of the files, such as in the pack and published alone, and is counted once.",
        "No action is needed; `where` names the files.",
    ),
    # The split into sections
    CatalogueEntry(
        "page-range-mismatch",
        "warning",
        "The pages printed in the agenda, the page stamps and the documents themselves do not agree.",
        "Trust `sections` for where a document stands; `pages` on the agenda item keeps what is printed.",
    ),
    CatalogueEntry(
        "section-uncertain",
        "warning",
        "What kind of document these pages are, or where it begins or ends, was decided on weak evidence.",
        "Check the section's `kind` and first page against the document.",
    ),
    # The meeting and its agenda
    CatalogueEntry(
        "council-from-text",
        "info",
        "No council is named on the front sheet; the name is the one the document uses of itself.",
        "Check the name when the document quotes other councils.",
    ),
    CatalogueEntry(
        "meeting-from-properties",
        "info",
        "A value of the meeting is not printed and was read from the document's properties (its title).",
        "No action is needed, but `where` names no page for this value.",
    ),
    CatalogueEntry(
        "meeting-conflict",
        "warning",
        "The document gives the meeting two different dates, times or names; the one on the front is kept.",
        "Check the date, time and committee against the council's web page for the meeting.",
    ),
    CatalogueEntry(
        "date-weekday-mismatch",
        "warning",
        "The printed day of the week does not fall on the printed date; the date is kept.",
        "Check the date against the council's calendar of meetings.",
    ),
    CatalogueEntry(
        "date-year-inferred",
        "warning",
        "The date of the meeting is printed without its year; the year is that of the other days the paper names.",
        "Check the year against the council's calendar of meetings.",
    ),
    CatalogueEntry(
        "date-unreadable",
        "warning",
        "Something stands where a date or time is expected and could not be understood; the value is null.",
        "Read the printed text on the page named in `where`.",
    ),
    CatalogueEntry(
        "agenda-number-gap",
        "info",
        "The numbers of the agenda items skip or repeat one.",
        "See on the front sheet whether the council numbered it so; if not, an item was missed.",
    ),
    # Minutes
    CatalogueEntry(
        "minute-number-gap",
        "warning",
        "The numbers of the minutes skip or repeat one.",
        "See on the page whether the council numbered it so; exempt minutes are often published apart.",
    ),
    CatalogueEntry(
        "attendance-conflict",
        "warning",
        "The minutes say contradictory things of one person, such as present and apologies; both are kept.",
        "Decide from the minutes which is right; each entry's `where` shows its source.",
    ),
    CatalogueEntry(
        "vote-count-mismatch",
        "warning",
        "The number of names printed for a side of a vote differs from its printed count; both are kept.",
        "Count the names on the page named in `where`.",
    ),
    CatalogueEntry(
        "vote-outcome-mismatch",
        "warning",
        "The outcome of a motion is not the one that a simple majority of its votes gives; both are kept.",
        "Read the vote on the page named in `where`. The motion may have needed more than a simple majority.",
    ),
    CatalogueEntry(
        "voter-on-two-sides",
        "warning",
        "One name is printed on more than one side of a recorded vote; it is kept on each.",
        "Check the names on the page named in `where`. Two members may share the name.",
    ),
    CatalogueEntry(
        "motion-outcome-conflict",
        "warning",
        "The minutes declare an outcome for a motion that was already decided otherwise; the first is kept.",
        "Read the debate on the page named in `where`. The moving of another motion may not have been recognised.",
    ),
    # Tables of red, amber and green
    CatalogueEntry(
        "rag-summary-mismatch",
        "warning",
        "The printed totals of a red/amber/green table differ from the count of its rows.",
        "Count the rows on the page: either the council's total is wrong or a status was misread.",
    ),
    CatalogueEntry(
        "ref-repaired",
        "info",
        "A printed reference was plainly miskeyed or broken and was mended; `ref_raw` keeps what is printed.",
        "Compare `ref` with `ref_raw`.",
    ),
    CatalogueEntry(
        "plan-year-inferred",
        "info",
        "A work programme prints dates without a year. The year was taken from its title, from its other dates or "
        "from the date of the meeting; `date_raw` keeps what is printed.",
        "Compare `date` with `date_raw` if the programme spans more than one year.",
    ),
    CatalogueEntry(
        "status-from-wrong-column",
        "warning",
        "A row's status is printed in another column than the status column and was read from there.",
        "Compare the row's `cells` with the page.",
    ),
    CatalogueEntry(
        "status-conflict",
        "warning",
        "A row's word, colour and icon do not give the same status; `status_source` names the one kept.",
        "Look at the cell on the page named in `where`.",
    ),
    CatalogueEntry(
        "direction-conflict",
        "warning",
        "Words, arrow and the arrow's alternative text give different directions of travel; the first of them is kept.",
        "Look at the arrow on the page named in `where`.",
    ),
    # Saved corrections
    CatalogueEntry(
        "correction-agreed",
        "info",
        "A saved correction is no longer needed: the paper is now read as it says.",
        "Nothing.",
    ),
    CatalogueEntry(
        "correction-outdated",
        "warning",
        "A fact is now read otherwise than when it was corrected, and not as corrected; the correction was applied.",
        "Compare the three readings with the page named in `where`, and save the correction anew.",
    ),
    CatalogueEntry(
        "correction-unplaced",
        "warning",
        "The record that a saved correction belongs to is not in the result, so the correction was not applied.",
        "Run `agendaparse review` on the paper with these corrections, and correct the fact where it stands now.",
    ),
)

CATALOGUE: Mapping[str, CatalogueEntry] = MappingProxyType({entry.code: entry for entry in _ENTRIES})
"""Every diagnostic code and what it means."""


def entry_for(code: str) -> CatalogueEntry:
    """Find a code in the catalogue.

    Args:
        code: A diagnostic code, such as "ref-repaired".

    Returns:
        Its entry.

    Raises:
        UsageError: There is no such code; the message names the nearest ones.
    """
    entry = CATALOGUE.get(code)
    if entry is None:
        near = get_close_matches(code, CATALOGUE, n=3)
        raise UsageError(
            f"There is no diagnostic {code!r}.",
            remedy=f"Did you mean {' or '.join(near)}?" if near else f"The codes are: {', '.join(CATALOGUE)}.",
        )
    return entry


def explain(code: str) -> str:
    """Explain a diagnostic code in words.

    Args:
        code: A diagnostic code, such as "ref-repaired".

    Returns:
        A few lines of text: the code and its severity, its meaning, and what to do.

    Raises:
        UsageError: There is no such code.
    """
    entry = entry_for(code)
    return f"{entry.code} ({entry.severity})\n{entry.meaning}\nWhat to do: {entry.remedy}"
