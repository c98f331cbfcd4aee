"""The syntax trees of the library's source files, for tests of its structure."""

from __future__ import annotations

import ast
from functools import cache
from pathlib import Path

PACKAGE = Path(__file__).parents[1] / "src/agendaparse"


@cache
def source_trees() -> dict[str, ast.Module]:
    """Every module, by its path inside the package."""
    paths = sorted(PACKAGE.rglob("*.py"))
    return {path.relative_to(PACKAGE).as_posix(): ast.parse(path.read_text("utf-8")) for path in paths}
