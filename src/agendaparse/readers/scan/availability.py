"""Check whether OCR is installed."""

from importlib.util import find_spec

from agendaparse.utils.extras import install_command
from agendaparse.utils.programs import TESSERACT


def how_to_install_ocr() -> str:
    """The remedy for missing OCR. It is a function because it reads the package's metadata, which is slow."""
    return f"Run {install_command('ocr')} and install Tesseract ({TESSERACT.advice()})."


def ocr_missing() -> str | None:
    """Describe what OCR needs that is not installed; None if nothing is missing."""
    missing = [] if TESSERACT.find() else ["the command `tesseract`"]
    missing += [f"the module `{name}`" for name in ("numpy", "cv2") if not _is_installed(name)]
    return " and ".join(missing) or None


def _is_installed(module: str) -> bool:
    try:
        return find_spec(module) is not None
    except ValueError:  # another thread is importing OpenCV, whose module has no spec for a moment
        return True
