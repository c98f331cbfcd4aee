"""Each fixture, printed again by another program, gives the same facts as its untagged PDF.

Poppler draws the pages through cairo, which writes text, rules and fonts in its own way. It drops bookmarks, properties
and links, so these are removed from the original too.
"""

import shutil
import subprocess
from pathlib import Path

import pytest

from agendaparse.models import AgendaPack
from agendaparse.readers import read
from fixtures.render.manifest import PACKS
from tests.invariance.fields import plain_values
from tools.parsing import parse_document

FILES = sorted(PACKS.glob("*/*-untagged.pdf"))
# Boxes differ by a fraction of a point, and so do the gaps that decide where a block of section text ends. Word counts
# and quality follow from those blocks and from the diagnostics, which are compared.
NOT_COMPARED = frozenset({"where", "source", "blocks", "counts", "quality"})

pytestmark = [
    pytest.mark.extended,
    pytest.mark.skipif(shutil.which("pdftocairo") is None, reason="Poppler is not installed"),
]


def parse_without_metadata(file: Path) -> AgendaPack:
    document = read(file)
    document.outline, document.properties, document.language = [], {}, None
    for page in document.pages:
        page.links = []
    return parse_document(document)


def without_repair_warning(pack: AgendaPack) -> AgendaPack:
    """Remove the warning that cairo causes by defining the same transparency twice."""
    return pack.model_copy(update={"diagnostics": tuple(d for d in pack.diagnostics if d.code != "document-repaired")})


@pytest.mark.sample(every=5)
@pytest.mark.parametrize("file", FILES, ids=lambda file: file.parent.name)
def test_a_reprint_gives_the_same_facts(file: Path, tmp_path: Path) -> None:
    reprint = tmp_path / file.name
    subprocess.run(["pdftocairo", "-pdf", file, reprint], check=True)
    packs = (without_repair_warning(parse_document(read(reprint))), parse_without_metadata(file))
    found, original = (plain_values(pack, NOT_COMPARED) for pack in packs)
    assert found == original
