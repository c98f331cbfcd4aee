"""Close the gaps that covered words leave in their lines."""

from collections.abc import Iterable

from agendaparse.document import Box, Page
from agendaparse.readers.invisible import WHITE
from agendaparse.readers.pdf.objects import MAX_SLANT_PT
from agendaparse.readers.pdf.suspects import MAX_COMPARISONS, along, middle_of

MAX_WORD_GAP_EMS = 0.8


def close_gaps(page: Page) -> None:
    """Extend the text beside covered words over their place, so that the gap ends neither a column nor a paragraph."""
    covered = [run for run in page.invisible if run.style.colour != WHITE and not run.rotation]
    compared = page.runs if 0 < len(covered) * len(page.runs) <= MAX_COMPARISONS else ()
    closed = set()
    covered.sort(key=lambda run: run.box.x0)
    for gap in (*covered, *reversed(covered)):  # backwards too, for several at the start of a line
        slack = MAX_WORD_GAP_EMS * gap.style.size
        line = [run for run in compared if abs(run.baseline - gap.baseline) < slack / 2 and not run.rotation]
        beside = [run for run in line if run.box.overlap_x(gap.box) > -slack]
        retyped = [run for run in beside if run.box.overlap_x(gap.box) >= min(slack, gap.box.width / 2, run.box.width)]
        if beside and len(retyped) <= 1 and all(run.box.width < gap.box.width for run in retyped):
            run = min(retyped or beside, key=lambda run: run.box.x0)
            run.box = along(run, Box.around((run.box, gap.box)))
            if run.box.x0 < gap.box.x0 and not run.text.endswith(" "):
                run.text += " "
            closed.add(middle_of(gap))
    if closed:
        page.shapes = [shape for shape in page.shapes if not _is_thick_line_over(shape.box, closed)]


def _is_thick_line_over(shape: Box, middles: Iterable[Box]) -> bool:
    """Whether a shape is the line that covers some words. Layout would take it to strike out the extended text."""
    x0, top, x1, bottom = shape
    return bottom - top < MAX_SLANT_PT and any(
        top <= middle.bottom and bottom >= middle.top and shape.overlap_x(middle) > 0 and x1 - x0 < 2 * middle.width
        for middle in middles
    )
