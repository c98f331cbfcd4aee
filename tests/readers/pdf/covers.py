"""A sentence with a name to hide, as typed text, as a scan and as a form field."""

import pypdfium2
from pikepdf import Name

from agendaparse.layout.stages import prepare_pages
from agendaparse.readers import read
from tests.readers.pdf.build import pdf_of, text

SENTENCE = "The tenant Quigley has paid no rent"
LINE = text(SENTENCE)
NAME = [149.5, 696, 186, 710]
BOX = "149.5 696 36.5 14 re "
WITHOUT_NAME = "The tenant has paid no rent"
SCAN = pypdfium2.PdfDocument(pdf_of(LINE))[0].render(scale=2).to_pil()
PAGE_PICTURE = "q 600 0 0 800 0 0 cm /P Do Q "
LAYER = "q " + text(SENTENCE, more="3 Tr") + "Q "
FIELD = {"T": "tenant", "DA": "/Helv 10 Tf 0 g"}


def words_of(data: bytes) -> tuple[str, bool]:
    """The text that is laid out, and whether a removal is reported."""
    document = read(data, ocr=False)
    prepare_pages(document)
    words = " ".join(run.text for run in document.pages[0].runs).split()
    return " ".join(words), any(note.code == "invisible-text-removed" for note in document.notes)


def field(value: str, shown: str | None) -> dict:
    look = {} if shown is None else {"AP": f"BT /F1 10 Tf 2 4 Td ({shown}) Tj ET"}
    return {"Subtype": Name.Widget, "FT": Name.Tx, "Rect": [98, 696, 300, 710], "V": value, **look, **FIELD}
