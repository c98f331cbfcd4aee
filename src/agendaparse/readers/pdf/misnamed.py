"""Letters that are drawn right and named wrongly: by the producer's map of a font, or by PDFium for want of one."""

from __future__ import annotations

import re
from collections.abc import Sequence

import pikepdf

from agendaparse.document import Page, Run
from agendaparse.readers.pdf.fonts import plain_name
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS, fonts_of
from agendaparse.readers.pdf.ligatures import restore_ligatures

SYMBOLIC = 4  # among the flags of a font
LIGATURES = ("ff", "fi", "fl", "ffi", "ffl", "ft", "fj", "tt", "ti", "tf")
_HYPHEN_INSIDE = re.compile("\xad\\s*\\S")


def _swapped(ligature: str) -> str:
    """How Ghostscript 10 names a ligature: with its bytes swapped, all letters after the first added up."""
    first, *others = map(ord, ligature)
    return chr(first << 8) + chr(sum(others) << 8)


_LIGATURES = {_swapped(ligature): ligature for ligature in LIGATURES}
_LIGATURE = re.compile("|".join(_LIGATURES))


def _as_windows() -> dict[int, str]:
    """What codes mean on Windows that were read as those of an old Macintosh."""
    codes = [bytes([code]) for code in range(0x80, 0x100)]
    return {ord(code.decode("mac_roman")): code.decode("cp1252", "ignore") or "\ufffd" for code in codes}


_WINDOWS = _as_windows()
# Few English words have these letters; on Windows they are quotation marks, dashes, dots and bullets.
_MISTAKEN = frozenset(chr(mac) for mac, windows in _WINDOWS.items() if windows in "‘’“”–—…•")


def name_letters(pages: Sequence[Page], structure: pikepdf.Pdf | None) -> None:
    """Give the runs of pages that PDFium read the letters a reader sees.

    Args:
        pages: The pages; changed.
        structure: The file, which tells how its fonts are coded.
    """
    soft: list[Run] = []
    unusual: list[Run] = []
    for page in pages:
        runs = [run for run in page.runs if not run.text.isascii()]
        unusual += runs
        unmapped = _unmapped_fonts(structure, page.number) if structure and _is_mistaken(runs) else ()
        for run in runs:
            if run.style.font in unmapped:
                run.text = run.text.translate(_WINDOWS)
            run.text = _LIGATURE.sub(lambda match: _LIGATURES[match.group()], run.text)
            if "\xad" in run.text:
                soft.append(run)
    restore_ligatures(unusual)
    # Only at the end of a line is a soft hyphen drawn: a font that has one elsewhere has no others.
    hard = {run.style.font for run in soft if _HYPHEN_INSIDE.search(run.text)}
    for run in soft:
        if run.style.font in hard:
            run.text = run.text.replace("\xad", "-")


def _is_mistaken(runs: Sequence[Run]) -> bool:
    return any(not _MISTAKEN.isdisjoint(run.text) for run in runs)


def _unmapped_fonts(structure: pikepdf.Pdf, number: int) -> set[str]:
    """Fonts of a page whose codes PDFium takes for those of a Macintosh, for want of a word on them.

    Ghostscript writes them: TrueType, marked as symbolic, with neither encoding nor Unicode map.
    """
    told: set[str] = set()
    untold: set[str] = set()
    try:
        for font in fonts_of(structure.pages[number - 1].obj):
            flags = font.get("/FontDescriptor", pikepdf.Dictionary()).get("/Flags", 0)
            bare = font.get("/Subtype") == "/TrueType" and not {"/ToUnicode", "/Encoding"} & set(font.keys())
            (untold if bare and int(flags) & SYMBOLIC else told).add(plain_name(str(font.get("/BaseFont"))[1:]))
    except STRUCTURE_ERRORS:
        return set()
    return untold - told
