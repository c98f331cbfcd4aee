"""What is reported about recognised text."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from agendaparse.document import Notice
from agendaparse.runtime.ocr_monitor import OUT_OF_TIME, ImageKind
from agendaparse.utils.grouping import group_consecutive
from agendaparse.utils.plurals import plural

RELIABLE_CONFIDENCE = 90  # a clean scan has about 95


def with_warning(used: Notice, confidence: float) -> Iterator[Notice]:
    """Yield an `ocr-used` notice, and `ocr-uncertain` as well if the confidence is low. Zero means unknown."""
    yield used
    if round(confidence) < RELIABLE_CONFIDENCE:
        yield replace(used, code="ocr-uncertain")


def out_of_time(kind: ImageKind, numbers: Sequence[int]) -> Notice:
    """The notice for the images that OCR had no time for, given the PDF page of each. It names every page."""
    pages = sorted(set(numbers))
    runs = group_consecutive(pages, lambda run, number: number == run[-1] + 1)
    listed = ", ".join(f"{run[0]}-{run[-1]}" if len(run) > 1 else str(run[0]) for run in runs)
    unread = f"{len(numbers)} {plural(kind, len(numbers))}"
    message = f"Time ran out before OCR had read {unread} (PDF {plural('page', len(pages))} {listed})."
    return Notice(OUT_OF_TIME, message, pages[0], counts={"unread": len(numbers)})
