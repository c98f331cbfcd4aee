"""What is compared between two formats of a paper."""

from pathlib import Path

from fixtures.render.manifest import load
from fixtures.render.stored import stored

MIN_SHARED_FACTS = 0.75  # for plain text
NOT_COMPARED = frozenset({"where", "source", "sections", "diagnostics", "quality"})


def pdf_of(name: str) -> Path:
    pack = load(name)
    return stored(pack, next(iter(pack.files)))
