"""Every PDF the tests may read: the fixtures, and the shared packs if they are present."""

from functools import cache
from importlib.util import find_spec
from pathlib import Path

import agendaparse
from agendaparse.models import AgendaPack
from fixtures.render.manifest import Pack, load, names
from fixtures.render.stored import stored
from tests.conftest import SHARED
from tools.converters import has_text
from tools.run_cache import shared


def available_packs() -> list[Pack]:
    """The invented packs that are committed, and the others if Typst is installed to render them.

    Lists of cases are built on import, so one pack that cannot be rendered would skip a whole file of tests.
    `test_expected.py` reports such a pack as skipped.
    """
    return [pack for pack in map(load, names()) if pack.committed or find_spec("typst")]


def fixture_pdfs() -> list[Path]:
    """The rendered packs of invented councils: the committed ones, and the bulky ones rendered for this run."""
    return [stored(pack, file) for pack in available_packs() for file in pack.files]


def shared_pdfs() -> list[Path]:
    """The real documents beside the repository; empty where they are absent."""
    return sorted(SHARED.glob("*/*.pdf"))


def all_pdfs() -> list[Path]:
    """The fixtures, then the real PDFs. Scans are left out: they have no text to compare with, and are slow."""
    return [*fixture_pdfs(), *(path for path in shared_pdfs() if has_text(path))]


def name_of(path: Path) -> str:
    """Short name for a test id."""
    return f"{path.parent.name}/{path.name}"


@cache
def parsed(path: Path) -> AgendaPack:
    """The pack, parsed once for the whole run."""
    return shared(("parse", path), lambda: agendaparse.parse(path))
