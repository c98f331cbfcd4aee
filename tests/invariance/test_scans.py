"""Degraded scans of fixtures, compared with the same expected facts as their PDFs.

Each floor is the current score, rounded down to two decimals. `python -m tests.invariance.test_scans` prints them all.
"""

import json
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest

import agendaparse
from agendaparse.models import AgendaPack
from agendaparse.readers.scan import availability
from fixtures.render.degrade import scanned
from fixtures.render.manifest import load
from fixtures.render.stored import stored
from tests.support.corpus import parsed
from tests.support.expected import DERIVED, expected_of

pytestmark = pytest.mark.extended

FLOORS: dict[str, float] = json.loads(Path(__file__).with_name("scan_floors.json").read_text("utf8"))
OFFICE: dict[str, object] = {}
UPSIDE_DOWN = {"upside_down": 2}
PHOTOCOPY: dict[str, object] = {"colour": False, "noise": 8.0, "specks": 150, "quality": 55, "handled": True}
"""A photocopy, signed and punched."""

# One small pack of each layout, and how it is scanned.
SCANS: dict[str, dict[str, object]] = {
    "wickmere-parish": OFFICE,  # a parish's agenda
    "harrowden-frontsheet": PHOTOCOPY,  # a county's front sheet
    "calderholt-scrutiny-minutes": UPSIDE_DOWN,  # minutes with an attendance grid
    "thornbeck-town-minutes": OFFICE,  # minutes in one ruled table, a watermark across it
    "bexcombe-performance": OFFICE,  # coloured cells, icons and arrows
    "fenmarsh-report": PHOTOCOPY,  # two long tables of numbers
    "westmere-forward-plan": OFFICE,  # landscape, fed in sideways
}

needs_ocr = pytest.mark.skipif(
    availability.ocr_missing() is not None, reason=f"{availability.ocr_missing()} is not installed"
)


def untagged_file(name: str) -> tuple[str, Path]:
    """The untagged file of a pack."""
    pack = load(name)
    file = next(file for file, tagged in pack.files.items() if not tagged)
    return file, stored(pack, file)


def facts(value: object, path: str = "") -> Iterator[tuple[str, str]]:
    """Yield every value with its path."""
    if isinstance(value, dict):
        for name, child in value.items():
            yield from facts(child, f"{path}.{name}")
    elif isinstance(value, list):
        for child in value:
            yield from facts(child, f"{path}[]")
    elif value is not None and value != "":
        yield path, str(value)


def f1_score(name: str, pack: AgendaPack) -> float:
    """Return the F1 of a result against the expected facts of a pack.

    An extra value is false only if the expected facts have its field and the PDF does not give it either, because some
    expected lists are partial.
    """
    file, pdf = untagged_file(name)
    expected = {key: value for key, value in expected_of(load(name), file).items() if not _is_about_the_file(key)}
    wanted = Counter(facts(expected))
    paths = {path for path, _ in wanted}
    found = Counter(fact for fact in facts(json.loads(pack.to_json())) if fact[0] in paths)
    from_pdf = Counter(facts(json.loads(parsed(pdf).to_json())))
    shared, missed, invented = (wanted & found).total(), (wanted - found).total(), (found - (wanted | from_pdf)).total()
    return 2 * shared / (2 * shared + missed + invented)


def _is_about_the_file(key: str) -> bool:
    return key in DERIVED or key in ("source", "sections", "diagnostics") or key.startswith("_")


def scan(name: str) -> AgendaPack:
    """Simulate a scan of a pack and parse it."""
    return agendaparse.parse(scanned(untagged_file(name)[1].read_bytes(), **SCANS[name]), ocr=True)  # type: ignore[arg-type]


@pytest.mark.sample(every=7)
@needs_ocr
@pytest.mark.parametrize("name", SCANS)
def test_a_degraded_scan_reaches_its_floor(name: str) -> None:
    pack = scan(name)
    assert f1_score(name, pack) >= FLOORS[name]
    assert pack.source.text_layer == "ocr"
    used = [d for d in pack.diagnostics if d.code == "ocr-used"]
    assert [d.where[0].page for d in used] == list(range(1, (pack.source.page_count or 0) + 1))
    assert not [d for d in pack.diagnostics if d.code in ("extractor-failed", "no-text-layer")]


@pytest.mark.parametrize("name", SCANS)
def test_the_original_pdf_gives_every_fact(name: str) -> None:
    assert f1_score(name, parsed(untagged_file(name)[1])) == 1.0


if __name__ == "__main__":
    for each in SCANS:
        print(f"{f1_score(each, scan(each)):.4f} {each}", flush=True)
