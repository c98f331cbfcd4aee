"""One whole pack without any bold type or headings gives the same fields as text, Word and PDF."""

import json
from pathlib import Path

import pytest

from tests.invariance.fields import without_fields
from tests.invariance.formats import NOT_COMPARED
from tests.support.same_words import FORMATS, parse_as

FOLDER = Path(__file__).parents[2] / "fixtures" / "unstyled"


@pytest.mark.parametrize("file_format", FORMATS)
def test_every_field_is_as_expected(file_format):
    pack = parse_as(file_format, (FOLDER / "pack.txt").read_text("utf8"))
    stated = pack.model_dump(mode="json", exclude_defaults=True, exclude_none=True, exclude={"schema_version"})
    assert without_fields(stated, NOT_COMPARED) == json.loads((FOLDER / "expected.json").read_text("utf8"))
    assert [section.kind for section in pack.sections] == ["front_sheet", "minutes", "report"]
    assert not pack.quality.needs_review
