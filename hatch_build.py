"""Build hook: compiles the optional C page reader and the regular expressions.

Both only make parsing faster, so a failure is a warning. The C library needs only libc, so one wheel serves every
Python 3 on a platform. Without a compiler the wheel is pure Python.
"""

import os
import re
import runpy
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from packaging.tags import platform_tags

C_SOURCES = Path("src/agendaparse/readers/pdf")
PATTERNS = Path("src/agendaparse/grammar/patterns.bin")
# No fused multiply-add, so that the C reader computes exactly what the Python reader does.
FLAGS = ("-O2", "-shared", "-fPIC", "-fvisibility=hidden", "-ffp-contract=off")
OLDEST_GLIBC = 17  # 2.17 is the oldest manylinux level that every architecture has


def compile_library(sources: list[Path], library: Path) -> str | None:
    """Compile the C reader. Return why that failed, or None."""
    compiler, flags = shlex.split(os.environ.get("CC") or "cc"), shlex.split(os.environ.get("CFLAGS", ""))
    command = [*compiler, *flags, *FLAGS, "-o", str(library), *map(str, sources), "-lm"]
    try:
        done = subprocess.run(command, capture_output=True, text=True, errors="replace")
    except OSError as error:
        return str(error)
    return f"{shlex.join(command)}\n{done.stderr}" if done.returncode else None


def platform_tag(library: Path) -> str:
    """The wheel's platform. With glibc it is the lowest manylinux level that has every symbol the library uses."""
    tags = list(platform_tags())
    architectures = [found[1] for tag in tags if (found := re.fullmatch(r"manylinux_2_\d+_(\w+)", tag))]
    if not architectures:
        return next((tag for tag in tags if tag.startswith("musllinux")), tags[0])
    needed = map(int, re.findall(rb"GLIBC_2\.(\d+)", library.read_bytes()))
    return f"manylinux_2_{max([OLDEST_GLIBC, *needed])}_{architectures[0]}"


def compile_patterns(source: Path, path: Path) -> None:
    """Import the package from its source folder and store the program of every pattern that it defines."""
    sys.path.insert(0, str(source))
    from agendaparse.grammar.build_patterns import build_patterns

    build_patterns(path)


class CustomBuildHook(BuildHookInterface):
    """Adds the built files to the wheel, or puts them beside their sources for an editable install."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if self.target_name != "wheel":
            return
        self._editable = version == "editable"
        self._scratch = tempfile.TemporaryDirectory()
        self._add_patterns(build_data)
        # The C reader needs GCC or Clang, so on Windows it is built only if `CC` names one.
        if sys.maxsize > 1 << 32 and (os.name != "nt" or os.environ.get("CC")):
            self._add_library(build_data)

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        if hasattr(self, "_scratch"):
            self._scratch.cleanup()

    def _add_patterns(self, build_data: dict[str, Any]) -> None:
        try:
            compile_patterns(Path(self.root) / "src", self._output(PATTERNS))
        except Exception as error:  # storing them relies on internals of `regex`, which any version may change
            self.app.display_warning(f"The patterns were not precompiled, so start-up will be slower: {error!r}")
        else:
            self._include(PATTERNS, build_data)

    def _add_library(self, build_data: dict[str, Any]) -> None:
        folder = Path(self.root) / C_SOURCES
        library = C_SOURCES / runpy.run_path(str(folder / "library.py"))["library_path"](folder).name
        if self._editable:
            for older in folder.glob("compiled-*.so"):
                older.unlink()
        if failure := compile_library(sorted(folder.glob("*.c")), self._output(library)):
            message = f"The C page reader was not built, so PDFs will be read more slowly: {failure}"
            if os.environ.get("AGENDAPARSE_REQUIRE_C"):
                raise RuntimeError(message)
            self.app.display_warning(message)
        elif not self._editable:
            self._include(library, build_data)
            build_data["pure_python"] = False
            build_data["tag"] = f"py3-none-{platform_tag(self._output(library))}"

    def _output(self, file: Path) -> Path:
        return Path(self.root) / file if self._editable else Path(self._scratch.name) / file.name

    def _include(self, file: Path, build_data: dict[str, Any]) -> None:
        if not self._editable:
            build_data["force_include"][str(self._output(file))] = str(file.relative_to("src"))
