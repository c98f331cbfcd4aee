"""Parse a file with a chosen version of the package. This runs in a supervised child process."""

import importlib
import sys
from pathlib import Path
from types import ModuleType


def parse_to_json(source: Path, paper: Path, ocr: bool) -> str:
    try:
        return _package_in(source).parse(paper, ocr=ocr).model_dump_json()
    except Exception as error:  # the parent runs another version, which may be unable to unpickle this class
        raise RuntimeError(f"{type(error).__name__}: {error}") from None


def _package_in(source: Path) -> ModuleType:
    """Import the package from this folder, in place of the version that started the process."""
    if sys.path[0] != str(source):
        sys.path.insert(0, str(source))
        for name in [name for name in sys.modules if name.partition(".")[0] == "agendaparse"]:
            del sys.modules[name]
    return importlib.import_module("agendaparse")
