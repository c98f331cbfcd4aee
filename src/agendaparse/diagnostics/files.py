"""Diagnostics from reading a file and laying out its pages."""

from agendaparse.diagnostics.entry import CatalogueEntry
from agendaparse.utils.extras import install_command

BETTER_TEXT = (
    "If the text came from a PDF, parse the PDF itself, or extract the text again with `pdftotext -layout` or "
    "pdfplumber's `extract_text(x_tolerance=1)`."
)

ENTRIES = (
    CatalogueEntry(
        "document-repaired",
        "warning",
        "The PDF's internal structure was damaged and had to be rebuilt. Pages or objects may be missing.",
        "Compare `source.page_count` with what you expect, and download the file again if they differ.",
    ),
    CatalogueEntry(
        "page-unreadable",
        "error",
        "A page could not be read, so nothing on it is in the result.",
        "If a PDF viewer cannot show it either, ask the council for another copy.",
    ),
    CatalogueEntry(
        "page-incomplete",
        "warning",
        "Part of a page was left out, because it is damaged or exceeds a size limit.",
        "Compare the result with the cited page.",
    ),
    CatalogueEntry(
        "second-engine-used",
        "info",
        "PDFium could not read a page or decode its characters, so pdfplumber read it instead.",
        "Nothing. If the text of the page looks wrong, ask the council for another copy.",
    ),
    CatalogueEntry(
        "no-text-layer",
        "error",
        "A page is an image with no text layer, so nothing on it is in the result.",
        f"Run `{install_command('ocr')}`, install Tesseract (--ocr says how) and parse again without --no-ocr.",
    ),
    CatalogueEntry(
        "text-undecodable",
        "warning",
        "Some words are in a font without a usable character map, so they are wrong or missing in the result.",
        "Parse the PDF with --ocr, or read those words on the page.",
    ),
    CatalogueEntry(
        "ocr-failed",
        "error",
        "A page is an image and OCR failed on it, so nothing on it is in the result.",
        "Run `tesseract` on an image of the cited page to see its error.",
    ),
    CatalogueEntry(
        "ocr-out-of-time",
        "error",
        "A batch stopped OCR to keep to its time limit. The scans or pictures on the named pages were not read.",
        "Run the batch again with --retry-failed and a longer --timeout.",
    ),
    CatalogueEntry(
        "ocr-language-missing",
        "warning",
        "A requested OCR language is not installed. Pages were read in the remaining languages, if any.",
        "Add it to Tesseract (Welsh is `cym`; on Debian, `tesseract-ocr-cym`), or change AGENDAPARSE_OCR_LANGUAGES.",
    ),
    CatalogueEntry(
        "ocr-used",
        "info",
        "A page was read by OCR, so letters and digits may be wrong.",
        "Check names, numbers and dates against the page.",
    ),
    CatalogueEntry(
        "ocr-uncertain",
        "warning",
        "OCR's confidence is below 90 % or unknown, or a copier's text is used. Words may be wrong or missing.",
        "Compare the result with the cited page, or parse a better scan.",
    ),
    CatalogueEntry(
        "pages-skipped",
        "info",
        "Only the requested pages were read. Missing papers or pages, and wrong page ranges, are not reported.",
        "Use `parse` without `pages` to read and check the whole file.",
    ),
    CatalogueEntry(
        "pages-out-of-count",
        "warning",
        'Printed page numbers such as "2 of 3" show that a page is missing, repeated or out of order.',
        "Compare the cited page, and those after it, with the council's own copy.",
    ),
    CatalogueEntry(
        "files-enclosed",
        "error",
        "The PDF has embedded files, as a portfolio does. Their content is not in the result.",
        "Save them from a PDF viewer, then parse them separately or together.",
    ),
    CatalogueEntry(
        "not-as-named",
        "warning",
        "The file is named as a PDF but contains text or HTML. It may be a web server's error page.",
        "Open the file in a web browser. If it is not the document, download it again.",
    ),
    CatalogueEntry(
        "line-breaks-missing",
        "error",
        "A text is on one line, or has one line for each page. Headings, lists and tables cannot be found in it.",
        "Parse the original file, or extract its text again without joining the lines. If the text came from JSON, "
        "decode it first.",
    ),
    CatalogueEntry(
        "spaces-missing",
        "warning",
        "A text has lost the spaces between some of its words. Names and decisions cannot be found in those words.",
        BETTER_TEXT,
    ),
    CatalogueEntry(
        "titles-missing",
        "warning",
        "Agenda items in a text have a number but no title. Other items may have their titles.",
        BETTER_TEXT,
        parts=("agenda",),
    ),
    CatalogueEntry(
        "language-unsupported",
        "warning",
        "The text is not in English. Numbers, dates and tables are read, but most other records are not.",
        "Look for the English edition, which Welsh councils publish alongside the Welsh one.",
    ),
    CatalogueEntry(
        "invisible-text-removed",
        "info",
        "Invisible text (hidden, covered, in the background colour, or marked for redaction) was left out.",
        "Nothing, if you want what is printed. A PDF viewer can still select the text in the cited area.",
    ),
    CatalogueEntry(
        "two-pages-on-sheet",
        "warning",
        "Two pages are printed side by side. A paper or agenda item that starts on the right may be missed.",
        "Check the papers and the agenda, or parse a copy that has one page on each sheet.",
    ),
    CatalogueEntry(
        "read-as-text",
        "info",
        "The PDF shows Markdown, or has the stamps of other pages inside its text. It was read like converted text.",
        "Nothing. If you have the council's own PDF, or the text itself, prefer that.",
    ),
    CatalogueEntry(
        "line-numbers-removed",
        "info",
        "A page has line numbers in its margin, as drafts do. They were left out.",
        "Nothing. If they are item numbers, report the page as a bug.",
    ),
    CatalogueEntry(
        "margin-comments-removed",
        "info",
        "A page has a reviewer's comments or tracked changes in its margin. They were left out.",
        "Read them in the message. They may dispute what the paper says, so look for a final version of it.",
    ),
    CatalogueEntry(
        "picture-not-read",
        "warning",
        "An image or a drawing appears to contain a table or text. Its words are not in the result.",
        "Look at the cited image. In a PDF, the extra `pictures` reads legible ones unless --no-ocr is given.",
    ),
    CatalogueEntry(
        "content-not-read",
        "error",
        "Part of a Word file, web page or e-mail is damaged, nested too deeply or of an unsupported type.",
        "Open the file to see what is missing. Saving it again, or as a PDF, usually makes it readable.",
    ),
    CatalogueEntry(
        "table-in-other-file",
        "warning",
        "A converted text has a link to another file in place of a table. Its rows are not in the result.",
        "Parse the original file, convert it again with its tables inline, or replace each link with its table.",
    ),
    CatalogueEntry(
        "page-text-shortened",
        "warning",
        "A saved meeting page has a link in place of all or part of the minutes of some items.",
        "Parse the printed minutes, which the page also links to.",
    ),
    CatalogueEntry(
        "list-incomplete",
        "warning",
        "A table on a saved web page, such as its attendance, shows only one of several pages of rows.",
        "Parse the printed minutes.",
    ),
    CatalogueEntry(
        "struck-text-removed",
        "info",
        "Struck-through words (tracked changes, withdrawn items) were left out.",
        "If the removed words matter, read `struck` on the motion, or the page.",
    ),
    CatalogueEntry(
        "alternative-text-used",
        "info",
        "A value comes from the alternative text of an image, such as a logo.",
        "Look at the image if the value matters. Alternative text can be out of date.",
    ),
    CatalogueEntry(
        "table-not-read",
        "warning",
        "A drawn grid of figures is in no table. Its figures are only in the text.",
        "Look at the cited page.",
    ),
    CatalogueEntry(
        "table-uncertain",
        "warning",
        "A table's column or row boundaries are not drawn and were inferred. Cells may be misplaced.",
        "Compare the table with the cited page.",
    ),
)
