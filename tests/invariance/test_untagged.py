"""A PDF gives the same facts with and without its structure tags.

This needs no gold facts. Where the two differ, one of them is wrong, and the page shows which.
"""

import io
from collections.abc import Iterator
from pathlib import Path

import pikepdf
import pytest

import agendaparse
from agendaparse.models import AgendaPack
from tests.invariance.fields import plain_values
from tests.support.corpus import fixture_pdfs, has_text, name_of, parsed, shared_pdfs

pytestmark = pytest.mark.extended

NOT_COMPARED = frozenset({"where", "diagnostics", "quality", "source", "sections", "council"})
"""Boxes, diagnostics, bookmarks and the alternative text of a logo are not printed text."""

KNOWN_DIFFERENCES = {
    "combe-fallow-minutes/minutes.pdf": ".minutes[0].items[5].paragraphs",  # a manual line break
    "loxdale-decision/decision.pdf": ".reports[0].content[6].paragraphs",  # the same
    "bristol-report-wpl-2024-09-12/report.pdf": ".reports[0]",  # the report is one cell of a layout table
    "kent-council-minutes-2025-01-09/minutes.pdf": ".minutes[0].items[3].motions",  # strike-through drawn as lines
}
"""For each file with a known difference, the part of the result that differs."""


def differences(one: object, other: object, path: str = "") -> Iterator[str]:
    """Yield the deepest paths at which two values differ."""
    if isinstance(one, dict) and isinstance(other, dict) and one.keys() == other.keys():
        for key in one:
            yield from differences(one[key], other[key], f"{path}.{key}")
    elif isinstance(one, list) and isinstance(other, list) and len(one) == len(other):
        for at, pair in enumerate(zip(one, other, strict=True)):
            yield from differences(*pair, f"{path}[{at}]")
    elif one != other:
        yield f"{path}: {one!r:.200} / {other!r:.200}"


def untagged(path: Path) -> bytes:
    """The file without structure tree and bookmarks, as extracts and prints are."""
    with pikepdf.open(path) as pdf:
        for key in ("/StructTreeRoot", "/MarkInfo", "/Outlines"):
            if key in pdf.Root:
                del pdf.Root[key]
        out = io.BytesIO()
        pdf.save(out)
    return out.getvalue()


def assert_same_facts(tagged: Path, untagged_pack: AgendaPack) -> None:
    known = KNOWN_DIFFERENCES.get(name_of(tagged), "-")
    facts = (plain_values(pack, NOT_COMPARED) for pack in (parsed(tagged), untagged_pack))
    found = [line for line in differences(*facts) if not line.startswith(known)]
    assert not found, "\n".join(found)


@pytest.mark.sample(every=5)
@pytest.mark.parametrize("path", [p for p in fixture_pdfs() if p.stem.endswith("-untagged")], ids=name_of)
def test_a_fixture_gives_the_same_facts_without_tags(path: Path) -> None:
    assert_same_facts(path.with_stem(path.stem.removesuffix("-untagged")), parsed(path))


@pytest.mark.release
@pytest.mark.parametrize("path", [p for p in shared_pdfs() if has_text(p)], ids=name_of)
def test_a_real_paper_gives_the_same_facts_without_tags(path: Path) -> None:
    assert_same_facts(path, agendaparse.parse(untagged(path)))
