"""The expected results of the fixtures."""

import json

from fixtures.render.manifest import Pack

# Keys of the expected files that are not fields: `numbered_paragraphs` are the numbers of a report's content, and
# `diagnostics_expected` the codes that must appear.
DERIVED = frozenset({"numbered_paragraphs", "diagnostics_expected"})


def expected_of(pack: Pack, file: str) -> dict[str, object]:
    """The facts of a rendered file; an untagged copy may have its own."""
    facts: dict[str, object] = json.loads(pack.expected(file).read_text("utf8"))
    return facts
