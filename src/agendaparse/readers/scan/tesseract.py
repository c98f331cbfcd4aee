"""Run the Tesseract command and parse its hOCR output.

Every system packages the command. Bindings would tie us to one version of the library and hold Python's global lock.
"""

import subprocess
from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.hocr import pages_of, words_of
from agendaparse.readers.html.reader import tree_of
from agendaparse.readers.scan.availability import ocr_languages
from agendaparse.readers.scan.engine import EngineError, Pixels, Shape
from agendaparse.readers.scan.words import Word
from agendaparse.runtime.interruptions import reraise_interruption
from agendaparse.runtime.workers import run_program, temporary_folder
from agendaparse.utils.programs import TESSERACT

TIMEOUT_SECONDS = 180  # a page takes two or three
_MODES: dict[Shape, str] = {"page": "3", "block": "6", "line": "7"}
_MISSING_LANGUAGE = regex.compile(r"Failed loading language '([^'\n]+)'")


def find_tesseract() -> Tesseract | None:
    """The engine, or None where the command is not installed."""
    command = TESSERACT.find()
    return Tesseract(command, ocr_languages()) if command else None


class Tesseract:
    """The `tesseract` command with the models of one or more languages.

    Attributes:
        missing_languages: Requested languages that are not installed. The command continues with the others.
    """

    name = "Tesseract"

    def __init__(self, command: str = "tesseract", languages: str = "eng") -> None:
        """Keep the command's path and the languages, as Tesseract names them ("eng+cym")."""
        self._command = command
        self._languages = languages
        self.missing_languages: set[str] = set()

    def read(self, pictures: Sequence[Pixels], shape: Shape, dpi: int) -> list[list[Word]]:
        """See `OcrEngine.read`."""
        if not pictures:
            return []
        with temporary_folder("agendaparse-ocr-") as folder:
            names: list[str] = []
            for i, picture in enumerate(pictures):
                path = folder / f"{i}.pgm"
                path.write_bytes(_pgm(picture))
                names.append(str(path))
            listed = folder / "pictures.txt"
            listed.write_text("\n".join(names) + "\n", encoding="utf-8")
            pages = pages_of(tree_of(self._run(str(listed), shape, dpi).decode("utf-8", "replace")))
        if len(pages) != len(pictures):
            raise EngineError(f"Tesseract read {len(pages)} of {len(pictures)} pictures")
        return [list(words_of(page, rotated=False)) for page in pages]

    def _run(self, source: str, shape: Shape, dpi: int) -> bytes:
        command = [self._command, source, "-", "-l", self._languages, "--dpi", str(dpi), "--psm", _MODES[shape]]
        command += ["-c", "tessedit_create_hocr=1"]  # the file `configs/hocr` may be missing under TESSDATA_PREFIX
        # One thread each: running pages in parallel uses the processors better.
        variables = {"OMP_THREAD_LIMIT": "1"}
        try:
            done = run_program(command, TIMEOUT_SECONDS, variables)
        except (OSError, subprocess.TimeoutExpired) as error:
            reraise_interruption(error)
            raise EngineError(str(error)) from error
        errors = done.stderr.decode("utf-8", "replace")
        missing_languages = _MISSING_LANGUAGE.findall(errors)
        self.missing_languages.update(missing_languages)
        if done.returncode:
            if missing_languages:
                raise EngineError(f"no language asked for is installed ({', '.join(missing_languages)})")
            lines = errors.strip().splitlines()
            raise EngineError(lines[-1] if lines else f"Tesseract ended with code {done.returncode}")
        return done.stdout


def _pgm(picture: Pixels) -> bytes:
    height, width = picture.shape[:2]
    return b"P5 %d %d 255\n" % (width, height) + picture.tobytes()
