"""Choose the engine that reads pictures, without loading it."""

from importlib.util import find_spec
from pathlib import Path

from agendaparse.readers.scan.availability import is_installed, ocr_languages, ocr_missing

DETECTOR = "PP-OCRv6_det_small.onnx"
RECOGNISER = "PP-OCRv6_rec_small.onnx"


def models_folder() -> Path | None:
    """The folder of the PP-OCRv6 models; None if they or OpenCV are not installed."""
    spec = find_spec("rapidocr")
    if spec is None or spec.origin is None or not is_installed("cv2"):
        return None
    folder = Path(spec.origin).with_name("models")
    return folder if all((folder / name).exists() for name in (DETECTOR, RECOGNISER)) else None


def uses_tesseract() -> bool:
    """Whether Tesseract reads pictures. It misreads figures, but PP-OCRv6 drops the "ŵ" and "ŷ" of Welsh."""
    return "cym" in ocr_languages().split("+") and ocr_missing() is None


def can_read_pictures() -> bool:
    """Whether either engine is there to read them."""
    return models_folder() is not None or uses_tesseract()
