"""What is reported about recognised text."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from agendaparse.document import Notice

RELIABLE_CONFIDENCE = 90  # a clean scan has about 95


def with_warning(used: Notice, confidence: float) -> Iterator[Notice]:
    """Yield an `ocr-used` notice, and `ocr-uncertain` as well if the confidence is low. Zero means unknown."""
    yield used
    if round(confidence) < RELIABLE_CONFIDENCE:
        yield replace(used, code="ocr-uncertain")
