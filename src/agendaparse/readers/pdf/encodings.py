"""Repair characters that are drawn correctly but decoded wrongly, because a font's Unicode map is wrong or missing."""

import re
from collections.abc import Sequence

import pikepdf

from agendaparse.document import Page, Run
from agendaparse.readers.pdf.entries import fonts_of
from agendaparse.readers.pdf.fonts import plain_name
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS
from agendaparse.readers.pdf.ligatures import restore_ligatures
from agendaparse.runtime.interruptions import reraise_interruption

SYMBOLIC = 4  # a bit of the font descriptor's flags
LIGATURES = ("ff", "fi", "fl", "ffi", "ffl", "ft", "fj", "tt", "ti", "tf")
_HYPHEN_INSIDE = re.compile("\xad\\s*\\S")


def _ghostscript_name(ligature: str) -> str:
    """The characters that Ghostscript 10 maps a ligature to: its bytes are swapped, and its later letters summed."""
    first, *others = map(ord, ligature)
    return chr(first << 8) + chr(sum(others) << 8)


_LIGATURES = {_ghostscript_name(ligature): ligature for ligature in LIGATURES}
_LIGATURE = re.compile("|".join(_LIGATURES))


def _mac_to_windows() -> dict[int, str]:
    """A table that corrects Windows-1252 text that was decoded as Mac Roman."""
    codes = [bytes([code]) for code in range(0x80, 0x100)]
    return {ord(code.decode("mac_roman")): code.decode("cp1252", "ignore") or "\ufffd" for code in codes}


_MAC_TO_WINDOWS = _mac_to_windows()
# These letters are rare in English; the same codes on Windows are quotation marks, dashes, ellipses and bullets.
_MISREAD_PUNCTUATION = frozenset(chr(mac) for mac, windows in _MAC_TO_WINDOWS.items() if windows in "‘’“”–—…•")


def repair_characters(pages: Sequence[Page], structure: pikepdf.Pdf | None) -> None:
    """Correct the text of the runs on these pages. `structure` is the file, which shows how its fonts are encoded."""
    with_soft_hyphen: list[Run] = []
    non_ascii: list[Run] = []
    for page in pages:
        runs = [run for run in page.runs if not run.text.isascii()]
        non_ascii += runs
        unmapped = _unmapped_fonts(structure, page.number) if structure and _has_misread_punctuation(runs) else ()
        for run in runs:
            if run.style.font in unmapped:
                run.text = run.text.translate(_MAC_TO_WINDOWS)
            run.text = _LIGATURE.sub(lambda match: _LIGATURES[match.group()], run.text)
            if "\xad" in run.text:
                with_soft_hyphen.append(run)
    restore_ligatures(non_ascii)
    # A soft hyphen is only drawn at the end of a line. If a font has one elsewhere, that is its ordinary hyphen.
    hard_hyphen_fonts = {run.style.font for run in with_soft_hyphen if _HYPHEN_INSIDE.search(run.text)}
    for run in with_soft_hyphen:
        if run.style.font in hard_hyphen_fonts:
            run.text = run.text.replace("\xad", "-")


def _has_misread_punctuation(runs: Sequence[Run]) -> bool:
    return any(not _MISREAD_PUNCTUATION.isdisjoint(run.text) for run in runs)


def _unmapped_fonts(structure: pikepdf.Pdf, number: int) -> set[str]:
    """The fonts of a page that PDFium decodes as Mac Roman because they declare nothing else.

    Ghostscript writes such fonts: TrueType, flagged as symbolic, with no encoding and no Unicode map.
    """
    mapped: set[str] = set()
    unmapped: set[str] = set()
    try:
        for font in fonts_of(structure.pages[number - 1].obj):
            flags = font.get("/FontDescriptor", pikepdf.Dictionary()).get("/Flags", 0)
            lacks_map = font.get("/Subtype") == "/TrueType" and not {"/ToUnicode", "/Encoding"} & set(font.keys())
            font_name = plain_name(str(font.get("/BaseFont"))[1:])
            if lacks_map and int(flags) & SYMBOLIC:
                unmapped.add(font_name)
            else:
                mapped.add(font_name)
    except STRUCTURE_ERRORS as error:
        reraise_interruption(error)
        return set()
    return unmapped - mapped
