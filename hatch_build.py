"""Build hook: precompiles the regular expressions. That only makes start-up faster, so a failure is a warning."""

import sys
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

PATTERNS = Path("agendaparse/grammar/patterns.bin")


def compile_patterns(source: Path, path: Path) -> None:
    """Import the package from its source folder and store the program of every pattern that it defines."""
    sys.path.insert(0, str(source))
    from agendaparse.grammar.build_patterns import build_patterns

    build_patterns(path)


class CustomBuildHook(BuildHookInterface):
    """Adds the patterns to the wheel, or puts them beside their sources for an editable install."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        self._scratch = tempfile.TemporaryDirectory()
        source = Path(self.root) / "src"
        editable = version == "editable"
        output = source / PATTERNS if editable else Path(self._scratch.name) / PATTERNS.name
        try:
            compile_patterns(source, output)
        except Exception as error:  # storing them relies on internals of `regex`, which any version may change
            self.app.display_warning(f"The patterns were not precompiled, so start-up will be slower: {error!r}")
        else:
            if not editable:
                build_data["force_include"][str(output)] = str(PATTERNS)

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self._scratch.cleanup()
