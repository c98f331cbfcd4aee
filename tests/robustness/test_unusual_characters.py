"""Unusual characters scattered over any fixture never lose a record or the file."""

from pathlib import Path
from random import Random

import pytest

import agendaparse
from agendaparse import AgendaPack
from agendaparse.readers import read
from tests.robustness.unusual_characters import insert_unusual_characters, with_unusual_characters
from tests.support.corpus import fixture_pdfs, name_of, parsed
from tools.folders import FIXTURES
from tools.parsing import parse_document

pytestmark = pytest.mark.extended

MAX_BYTES = 300_000  # bytes; scans and whole packs take seconds each
SHARE = 0.004  # of the characters: one in a few lines
PDFS = [path for path in fixture_pdfs() if path.stat().st_size < MAX_BYTES]
TEXTS = sorted((FIXTURES / "forms" / "texts").glob("*.txt"))


def failures(pack: AgendaPack) -> list[str]:
    """Records that were lost because an extractor failed."""
    assert AgendaPack.model_validate_json(pack.to_json()) == pack
    return [one.message for one in pack.diagnostics if one.code == "extractor-failed"]


@pytest.mark.sample(every=7)
@pytest.mark.parametrize("path", PDFS, ids=name_of)
def test_a_pdf_keeps_its_kinds_of_paper(path: Path) -> None:
    document = read(path, ocr=False)
    insert_unusual_characters(document, Random(path.name), SHARE)
    pack = parse_document(document)
    assert not failures(pack)
    assert {section.kind for section in pack.sections} >= {section.kind for section in parsed(path).sections}


@pytest.mark.parametrize("path", TEXTS[::4], ids=name_of)
def test_a_text_file_is_still_parsed(path: Path) -> None:
    text = with_unusual_characters(path.read_text("utf8"), Random(path.name), SHARE)
    pack = agendaparse.parse(text.encode("utf8", "replace"))
    assert not failures(pack)
    assert pack.sections


@pytest.mark.parametrize("path", PDFS[::6], ids=name_of)
def test_nothing_fails_if_one_character_in_five_is_unusual(path: Path) -> None:
    document = read(path, ocr=False)
    insert_unusual_characters(document, Random(path.name), 0.2)
    assert not failures(parse_document(document))
