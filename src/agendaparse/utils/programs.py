"""The optional programs: where they are, and how to install them on this system."""

import os
import shutil
import sys
from collections.abc import Mapping
from typing import Final, NamedTuple


class Program(NamedTuple):
    """A program that the readers run.

    Attributes:
        names: The names of its command.
        folders: Its default folders for each `sys.platform`, which may not be on `PATH`.
        installers: The command that installs it, for each `sys.platform`.
    """

    names: tuple[str, ...]
    folders: Mapping[str, tuple[str, ...]]
    installers: Mapping[str, str]

    def find(self) -> str | None:
        """Return the path of the command, or None if it is not installed."""
        folders = map(os.path.expandvars, self.folders.get(sys.platform, ()))
        found = (shutil.which(name, path=path) for path in (None, *folders) for name in self.names)
        return next(filter(None, found), None)

    def advice(self) -> str:
        """Say how to install it here."""
        return self.installers.get(sys.platform, self.installers["linux"])


TESSERACT: Final = Program(
    names=("tesseract",),
    folders={
        "win32": (
            "${ProgramFiles}/Tesseract-OCR",
            "${ProgramFiles(x86)}/Tesseract-OCR",
            "${LOCALAPPDATA}/Programs/Tesseract-OCR",
        ),
        "darwin": ("/opt/homebrew/bin", "/usr/local/bin"),
    },
    installers={
        "win32": "winget install UB-Mannheim.TesseractOCR",
        "darwin": "brew install tesseract",
        "linux": "on Debian: apt-get install tesseract-ocr",
    },
)
LIBREOFFICE: Final = Program(
    names=("soffice", "libreoffice"),
    folders={
        "win32": ("${ProgramFiles}/LibreOffice/program", "C:/Program Files/LibreOffice/program"),
        "darwin": ("/Applications/LibreOffice.app/Contents/MacOS",),
    },
    installers={
        "win32": "winget install TheDocumentFoundation.LibreOffice",
        "darwin": "brew install --cask libreoffice",
        "linux": "on Debian: apt-get install --no-install-recommends libreoffice-writer",
    },
)
