"""Each invented pack, printed anew by another program, gives what its own untagged PDF gives.

Poppler draws the pages through cairo, which writes text, rules and fonts in its own way. What it does not write is
taken out of the untagged PDF too: bookmarks, properties and links.
"""

from __future__ import annotations

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from agendaparse.api import assemble
from agendaparse.models import AgendaPack
from agendaparse.readers import read
from fixtures.render.manifest import PACKS

FILES = sorted(PACKS.glob("*/*-untagged.pdf"))
# Boxes differ by a fraction of a point, and so do the gaps that decide where a block of section text ends. Word counts
# and quality follow from those blocks and from the diagnostics, which are compared.
NOT_COMPARED = frozenset({"where", "source", "blocks", "counts", "quality"})

pytestmark = pytest.mark.skipif(shutil.which("pdftocairo") is None, reason="Poppler's pdftocairo is not installed")


def without_what_is_lost(file: Path) -> AgendaPack:
    document = read(file)
    document.outline, document.properties, document.language = [], {}, None
    for page in document.pages:
        page.links = []
    return assemble(document)


def comparable(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: comparable(child) for name, child in value.items() if name not in NOT_COMPARED}
    return list(map(comparable, value)) if isinstance(value, list) else value


def diagnosed(pack: AgendaPack) -> AgendaPack:
    """The pack without a warning that is cairo's own: it names the same transparency twice."""
    return pack.model_copy(update={"diagnostics": tuple(d for d in pack.diagnostics if d.code != "document-repaired")})


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.parent.name)
def test_a_reprint_gives_the_same(file: Path, tmp_path: Path) -> None:
    reprint = tmp_path / file.name
    subprocess.run(["pdftocairo", "-pdf", file, reprint], check=True)
    packs = (diagnosed(assemble(read(reprint))), without_what_is_lost(file))
    found, original = (comparable(json.loads(pack.to_json())) for pack in packs)
    assert found == original
