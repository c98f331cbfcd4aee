"""Tesseract, run as a command: the words come back as hOCR.

The command is what every system packages; bindings would tie us to one version of the library and hold Python's lock.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.hocr import pages_of, words_of
from agendaparse.readers.html.reader import tree_of
from agendaparse.readers.scan.engine import EngineError, Pixels, Shape
from agendaparse.readers.scan.words import Word

SECONDS = 180  # a page takes two or three; one that takes this long is no page
_MODES: dict[Shape, str] = {"page": "3", "block": "6", "line": "7"}
_LACKING = regex.compile(r"Failed loading language '([^'\n]+)'")


def find_tesseract() -> Tesseract | None:
    """The engine, or None where the command is not installed."""
    command = shutil.which("tesseract")
    return Tesseract(command, os.environ.get("AGENDAPARSE_OCR_LANGUAGES", "eng")) if command else None


class Tesseract:
    """The `tesseract` command with the models of one or more languages.

    Attributes:
        lacking: Languages asked for that are not installed; the command reads on in the others.
    """

    name = "Tesseract"

    def __init__(self, command: str = "tesseract", languages: str = "eng") -> None:
        """Keep the command's path and the languages, as Tesseract names them ("eng+cym")."""
        self._command, self._languages = command, languages
        self.lacking: set[str] = set()

    def read(self, pictures: Sequence[Pixels], shape: Shape, dpi: int) -> list[list[Word]]:
        """See `OcrEngine.read`."""
        if not pictures:
            return []
        with tempfile.TemporaryDirectory(prefix="agendaparse-ocr-") as folder:
            names: list[str] = []
            for i, picture in enumerate(pictures):
                path = Path(folder) / f"{i}.pgm"
                path.write_bytes(_pgm(picture))
                names.append(str(path))
            listed = Path(folder) / "pictures.txt"
            listed.write_text("\n".join(names) + "\n", encoding="utf-8")
            pages = pages_of(tree_of(self._run(str(listed), shape, dpi).decode("utf-8", "replace")))
        if len(pages) != len(pictures):
            raise EngineError(f"Tesseract read {len(pages)} of {len(pictures)} pictures")
        return [list(words_of(page, turned=False)) for page in pages]

    def _run(self, source: str, shape: Shape, dpi: int) -> bytes:
        command = [self._command, source, "-", "-l", self._languages, "--dpi", str(dpi), "--psm", _MODES[shape], "hocr"]
        # One thread each: pages side by side use the processors better than threads within one.
        environment = {**os.environ, "OMP_THREAD_LIMIT": "1"}
        try:
            done = subprocess.run(
                command, capture_output=True, check=False, timeout=SECONDS, env=environment, stdin=subprocess.DEVNULL
            )
        except (OSError, subprocess.TimeoutExpired) as error:
            raise EngineError(str(error)) from error
        errors = done.stderr.decode("utf-8", "replace")
        lacking = _LACKING.findall(errors)
        self.lacking.update(lacking)
        if done.returncode:
            if lacking:
                raise EngineError(f"no language asked for is installed ({', '.join(lacking)})")
            said = errors.strip().splitlines()
            raise EngineError(said[-1] if said else f"Tesseract ended with code {done.returncode}")
        return done.stdout


def _pgm(picture: Pixels) -> bytes:
    height, width = picture.shape[:2]
    return b"P5 %d %d 255\n" % (width, height) + picture.tobytes()
