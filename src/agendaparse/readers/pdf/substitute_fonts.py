"""Reset the two fonts that PDFium uses in place of one that is neither embedded, standard nor installed.

They have a variable weight and width, and all documents in the process share them. PDFium adjusts them for each
character that it draws, and then measures the characters of the next page in whatever shape the last one left.
"""

import pypdfium2.raw as c

# One letter in each. These stems give the weights that they have in a new process, and a width of 0 their own width.
_FONT = b"""<< /Type /Font /Subtype /Type1 /BaseFont /Agendaparse /FirstChar 120 /LastChar 120 /Widths [0]
    /FontDescriptor << /Flags %d /StemV %d /ItalicAngle 0 /Ascent 1 /Descent 0 /CapHeight 1 >> >>"""
_TWO_LETTERS = b"""%%PDF-1.4
1 0 obj << /Type /Catalog /Pages 2 0 R >> endobj
2 0 obj << /Type /Pages /Count 1 /Kids [3 0 R] >> endobj
3 0 obj << /Type /Page /MediaBox [0 0 1 1] /Contents 4 0 R /Resources << /Font << /Sans %s /Serif %s >> >> >> endobj
4 0 obj << /Length 42 >> stream
BT /Sans 1 Tf (x) Tj /Serif 1 Tf (x) Tj ET
endstream endobj
trailer << /Root 1 0 R >>""" % (_FONT % (32, 94), _FONT % (34, 74))

_PIXEL = c.FS_RECTF(0, 0, 1, 1)
_SIZES = 50_000
_SIZE_STEP = 0.0002  # PDFium tells sizes apart to four decimal places
_RESETS_PER_OPENING = 500


class _Letters:
    """The two letters on a page that stays open, because to open it takes ten times as long as to draw it.

    It has raw handles, since pypdfium2 reports its own objects if they are still open when the program ends.
    """

    def __init__(self) -> None:
        self._drawn = 0
        self._handles: tuple[c.FPDF_DOCUMENT, c.FPDF_PAGE, c.FPDF_BITMAP] | None = None

    def draw(self) -> None:
        """Draw them in a new size. PDFium would skip a size that it has kept, as it does until the fonts are closed."""
        self._drawn += 1
        if self._handles and self._drawn % _RESETS_PER_OPENING == 0:
            (document, page, bitmap), self._handles = self._handles, None
            c.FPDFBitmap_Destroy(bitmap)
            c.FPDF_ClosePage(page)
            c.FPDF_CloseDocument(document)
        if not self._handles:
            document = c.FPDF_LoadMemDocument(_TWO_LETTERS, len(_TWO_LETTERS), None)
            self._handles = document, c.FPDF_LoadPage(document, 0), c.FPDFBitmap_Create(1, 1, 0)
        _, page, bitmap = self._handles
        size = 1 + _SIZE_STEP * (self._drawn % _SIZES)
        c.FPDF_RenderPageBitmapWithMatrix(bitmap, page, c.FS_MATRIX(size, 0, 0, size, 0, 1 - size), _PIXEL, 0)


_LETTERS = _Letters()


def reset_substitute_fonts() -> None:
    """Give the fonts the shape that they have in a new process. The caller holds the lock until its page is loaded."""
    _LETTERS.draw()
