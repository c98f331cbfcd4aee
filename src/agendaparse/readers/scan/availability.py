"""Check whether OCR is installed."""

from __future__ import annotations

import shutil
from importlib.util import find_spec

from agendaparse.extras import install_command

INSTALL = f"Run {install_command('ocr')} and install Tesseract (Debian: apt-get install tesseract-ocr)."


def ocr_missing() -> str | None:
    """Describe what OCR needs that is not installed; None if nothing is missing."""
    missing_languages = [] if shutil.which("tesseract") else ["the command `tesseract`"]
    missing_languages += [f"the module `{name}`" for name in ("numpy", "cv2") if find_spec(name) is None]
    return " and ".join(missing_languages) or None
