"""Read the hidden text that a drawing program adds to letters which it prints as shapes.

The labels of a plan are often outlines, each followed by an invisible copy for searching. Such a label counts as typed
text whose ink is those shapes, so a cover hides it as it hides any other.
"""

from bisect import bisect_left
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise, takewhile

import pypdfium2.raw as c

from agendaparse.document import Page, Run
from agendaparse.readers.invisible import MAX_SPECK_PT
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.gaps import Part
from agendaparse.readers.pdf.suspects import Paint, is_letter
from agendaparse.readers.pdf.textpage import Copy, TextPage

MIN_OUTLINED_SHARE = 0.5  # of the letters of a label. One such as "l" is a thin rule, which is no paint


def show_outlined_copies(
    parts: Sequence[Part], paints_before: list[int], paints: list[Paint], characters: TextPage, page: Page
) -> tuple[list[int], list[Paint]]:
    """Make each copy of some outlines visible, and return `paints_before` and `paints` without those outlines.

    Args:
        parts: The text of a page in drawing order.
        paints_before: For each part, how many of the `paints` were drawn before it.
        paints: The rest of the page, in drawing order.
        characters: All the characters of the page. The outlines are added to its `copies`.
        page: The page with its images and shapes.
    """
    runs = [run for run, _, _ in parts]
    if not any(run.hidden for run in runs) or replace(page, runs=runs).has_text_layer:  # a layer is read whole
        return paints_before, paints
    letters: list[int] = []
    for (run, _, start), (first, end) in zip(parts, pairwise([0, *paints_before]), strict=True):
        text = bindings.character_owner(characters.address, start)
        if _is_invisible(text) and (own := _outlines(run, paints[first:end])):
            run.hidden = False
            characters.copies.setdefault(text, []).extend(Copy(paint.handle, 0.0, 0.0) for paint in own)
            letters += range(end - len(own), end)
    taken = set(letters)
    others = [paint for at, paint in enumerate(paints) if at not in taken]
    return [count - bisect_left(letters, count) for count in paints_before], others


def _outlines(run: Run, paints: Sequence[Paint]) -> list[Paint]:
    """The last of the paints before a run, if they are its letters."""

    def is_outline(paint: Paint) -> bool:
        is_inside = run.box.contains(paint.box.mid_x, paint.box.mid_y)
        return is_inside and paint.kind == "drawing" and paint.colour == run.style.colour

    found = list(takewhile(is_outline, reversed(paints)))
    are_letters = run.style.size > MAX_SPECK_PT and len(found) >= MIN_OUTLINED_SHARE * sum(map(is_letter, run.text))
    return found if are_letters else []


def _is_invisible(text: int) -> bool:
    return bool(bindings.render_mode(bindings.pointer(text)) == c.FPDF_TEXTRENDERMODE_INVISIBLE)
