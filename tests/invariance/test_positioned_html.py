"""A fixture converted by Poppler's `pdftohtml` gives the same facts and citations as its PDF."""

import shutil
import subprocess
import tempfile
from functools import cache
from pathlib import Path

import pytest

import agendaparse
from tests.invariance.format_limits import comparable, pdf_within_limits, shared_facts
from tests.invariance.formats import MIN_SHARED_FACTS, NOT_COMPARED, pdf_of

COMMANDS = {
    "placed": ("pdftohtml", "-q", "-s", "-i", "-noframes", "-stdout"),
    "placed-xml": ("pdftohtml", "-q", "-xml", "-i", "-stdout"),
}
# Every kind of layout: agendas, minutes, title blocks, and tables without borders.
PACKS = ("eastvale-report", "strathorne-committee", "tyburn-hill-agenda", "westmere-cabinet-minutes")
TABLES = ("tarnworth-city-register", "westmere-forward-plan", "wyreham-report")  # found as in plain text

pytestmark = [
    pytest.mark.extended,
    pytest.mark.skipif(shutil.which("pdftohtml") is None, reason="Poppler is not installed"),
]


@cache
def converted(file: Path, form: str) -> bytes:
    with tempfile.TemporaryDirectory() as folder:  # it leaves an empty page beside the PDF
        copy = shutil.copy(file, folder)
        return subprocess.run([*COMMANDS[form], copy], capture_output=True, check=True).stdout


@pytest.mark.parametrize("form", COMMANDS)
@pytest.mark.parametrize("name", TABLES)
def test_packs_with_tables_give_most_facts(name: str, form: str) -> None:
    packs = agendaparse.parse(converted(pdf_of(name), form)), pdf_within_limits(pdf_of(name), form)
    assert shared_facts(*(comparable(pack, form, NOT_COMPARED) for pack in packs)) >= MIN_SHARED_FACTS


@pytest.mark.parametrize("form", COMMANDS)
@pytest.mark.parametrize("name", PACKS)
def test_a_positioned_conversion_gives_the_same_facts(name: str, form: str) -> None:
    found = agendaparse.parse(converted(pdf_of(name), form))
    original = pdf_within_limits(pdf_of(name), form)
    assert comparable(found, form, NOT_COMPARED) == comparable(original, form, NOT_COMPARED)


@pytest.mark.parametrize("form", COMMANDS)
def test_evidence_cites_the_same_locations(form: str) -> None:
    file = pdf_of("tyburn-hill-agenda")
    found, original = agendaparse.parse(converted(file, form)), agendaparse.parse(file)
    for ours, theirs in zip(found.agenda, original.agenda, strict=True):
        for here, there in zip(ours.where, theirs.where, strict=True):
            assert here.page == there.page
            assert here.bbox == pytest.approx(there.bbox, abs=12)
