"""Write the invisible text by which a page that was saved as a picture is searched."""

from collections.abc import Mapping, Sequence
from itertools import groupby
from typing import Final

from pikepdf import Dictionary, Name, Pdf

from agendaparse.document import Page, Run
from agendaparse.grammar.text_widths import length_of

_FONT: Final = "Helvetica"
_INVISIBLE: Final = 3  # a text rendering mode
_ASCII_CODES: Final = range(0x20, 0x7F)
_SPARE_CODES: Final = range(0xC0, 0x100)  # the font has a letter for each, which gives any character a box

_Codes = Mapping[str, tuple[int, int]]
"""The number of a font, and the code in it, for each character."""


def text_layer(page: Page, pdf: Pdf) -> tuple[bytes, Dictionary]:
    """The content that puts the words of a page at their places, and the fonts that it uses.

    The letters are never drawn, so a standard font serves for every alphabet. It only has to say what its codes mean.
    """
    runs = [run for run in page.shown_runs if run.text.strip() and not run.askew]
    ascii_codes = {chr(code): code for code in _ASCII_CODES}
    others = sorted({character for run in runs for character in run.text} - ascii_codes.keys())
    starts = range(0, max(len(others), 1), len(_SPARE_CODES))
    alphabets = [ascii_codes | dict(zip(others[start:], _SPARE_CODES, strict=False)) for start in starts]
    codes = {letter: (at, code) for at, alphabet in enumerate(alphabets) for letter, code in alphabet.items()}
    content = [f"{_INVISIBLE} Tr", *(_placed(run, page, codes) for run in runs)]
    fonts = {f"/Text{at}": _font(alphabet, pdf) for at, alphabet in enumerate(alphabets)}
    return "\n".join(content).encode(), Dictionary(fonts)


def _font(alphabet: Mapping[str, int], pdf: Pdf) -> Dictionary:
    """A font in which each of some characters has its code."""
    widths = {code: round(1000 * length_of(letter, _FONT, False)) for letter, code in alphabet.items()}
    return Dictionary(
        Type=Name.Font,
        Subtype=Name.Type1,
        BaseFont=Name(f"/{_FONT}"),
        Encoding=Name.WinAnsiEncoding,
        FirstChar=0,
        LastChar=255,
        Widths=[widths.get(code, 0) for code in range(256)],
        ToUnicode=pdf.make_stream(_character_map(list(alphabet.items()))),
    )


def _character_map(alphabet: Sequence[tuple[str, int]]) -> bytes:
    meanings = (f"<{code:02x}> <{letter.encode('utf-16-be', 'replace').hex()}>" for letter, code in alphabet)
    lines = [
        "/CIDInit /ProcSet findresource begin 12 dict begin begincmap /CMapName /Text def /CMapType 2 def",
        "1 begincodespacerange <00> <ff> endcodespacerange",
        *(f"1 beginbfchar {meaning} endbfchar" for meaning in meanings),
        "endcmap CMapName currentdict /CMap defineresource pop end end",
    ]
    return "\n".join(lines).encode()


def _placed(run: Run, page: Page, codes: _Codes) -> str:
    """The operators that put the text of a run in its place."""
    box = run.box
    x, y, along_x, along_y, length = {
        0: (box.x0, run.baseline, 1, 0, box.width),
        90: (run.baseline, box.top, 0, -1, box.height),
        180: (box.x1, run.baseline, -1, 0, box.width),
        270: (run.baseline, box.bottom, 0, 1, box.height),
    }[run.rotation]
    size = max(run.style.size, 1.0)
    stretch = 100 * length / (size * length_of(run.text.strip(), _FONT, False))
    matrix = f"{along_x} {along_y} {-along_y} {along_x} {x:f} {page.height - y:f}"
    words = f"{run.text.strip()} " if run.text[-1].isspace() else run.text.strip()
    strings = [
        f"/Text{font} {size:f} Tf <{bytes(code for _, code in letters).hex()}> Tj"
        for font, letters in groupby((codes[letter] for letter in words), key=lambda coded: coded[0])
    ]
    return f"BT {stretch:f} Tz {matrix} Tm {' '.join(strings)} ET"
