"""Check whether OCR is installed."""

import os
from importlib import import_module
from importlib.util import find_spec

from agendaparse.utils.extras import install_command
from agendaparse.utils.programs import TESSERACT


def how_to_install_ocr() -> str:
    """The remedy for missing OCR. It is a function because it reads the package's metadata, which is slow."""
    return f"Run {install_command('ocr')} and install Tesseract ({TESSERACT.advice()})."


def ocr_missing() -> str | None:
    """Describe what OCR needs that is not installed; None if nothing is missing."""
    missing = [] if TESSERACT.find() else ["the command `tesseract`"]
    missing += [f"the module `{name}`" for name in ("numpy", "cv2") if not is_installed(name)]
    return " and ".join(missing) or None


def opencv_fault() -> str | None:
    """Load OpenCV, and say why if that fails. Its build for desktops needs libGL, and overwrites the headless one."""
    try:
        import_module("cv2")
    except ImportError as error:
        return f"OpenCV cannot be loaded ({error}). Uninstall opencv-python, and reinstall opencv-python-headless"
    return None


def ocr_languages() -> str:
    """The languages that are asked for, as Tesseract names them ("eng+cym")."""
    return os.environ.get("AGENDAPARSE_OCR_LANGUAGES") or "eng"


def is_installed(module: str) -> bool:
    """Whether a module could be imported."""
    try:
        return find_spec(module) is not None
    except ValueError:  # another thread is importing OpenCV, whose module has no spec for a moment
        return True
