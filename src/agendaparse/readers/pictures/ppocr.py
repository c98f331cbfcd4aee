"""Run the two PP-OCRv6 models with OpenCV. One finds lines of text, and the other reads them.

Their files come with the package `rapidocr`. Its own code needs a runtime that Python 3.15 lacks, and is not imported.
"""

import threading
import unicodedata
from functools import cache
from itertools import groupby
from pathlib import Path
from queue import LifoQueue
from typing import NamedTuple

import cv2
import numpy as np
from cv2.typing import MatLike
from numpy.typing import NDArray

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.pictures.availability import DETECTOR, RECOGNISER
from agendaparse.readers.scan.components import Components, Rect
from agendaparse.readers.scan.engine import Pixels
from agendaparse.runtime.deadline import checkpoint
from agendaparse.utils.grouping import group_pairs

MID_GREY = 127.5  # the models expect levels from -1 to 1
DETECTION_DPI = 126
MAX_DETECTION_PIXELS = 1_000_000  # the detector needs about 250 bytes for each
DETECTION_GRID = 32  # its sides are a multiple of this
MIN_PIXEL_SCORE = 0.3
MIN_LINE_SCORE = 0.5
MIN_CORE = 3  # pixels; the detector marks the core of a line
UNCLIP_RATIO = 1.6  # the core is grown by this times its area over its perimeter
LINE_HEIGHT = 48  # pixels
MIN_LINE_WIDTH = 64
STEP = 8  # pixels of a line for each answer of the recogniser
MAX_RECOGNISERS = 2  # a line is too small for OpenCV to share well among processors, but a copy takes 110 MB

_PRINTED = regex.compile(r"[\p{Latin} -~\xa1-\xbf×÷‐-…€−≤≥]*")  # most of the 18,000 characters are Chinese
_DASHES = frozenset("‐‑‒–—−")
_LOADING = threading.Lock()


class Letter(NamedTuple):
    """A character, its rough position in pixels from the left of its line, and its probability."""

    text: str
    x: float
    probability: float


def load_models(folder: Path) -> Models:
    """The models in a folder, which a process loads once."""
    with _LOADING:
        return _loaded(folder)


@cache
def _loaded(folder: Path) -> Models:
    return Models(folder)


class Models:
    """The detector and the recogniser. Both take level pictures in blue, green and red."""

    def __init__(self, folder: Path) -> None:
        """Read the alphabet. The networks are loaded when they are first run."""
        self._detector = _Network(folder / DETECTOR, max_copies=1)
        self._recogniser = _Network(folder / RECOGNISER, MAX_RECOGNISERS)
        characters = _alphabet((folder / RECOGNISER).read_bytes())
        alphabet = ["", *map(_usual_form, characters), " "]  # the first is "no new character"
        printed = ((character, index) for index, character in enumerate(alphabet) if _PRINTED.fullmatch(character))
        forms = group_pairs(printed)
        self._alphabet = list(forms)
        self._outputs = [index for indices in forms.values() for index in indices]
        self._first_outputs = np.cumsum([0, *map(len, forms.values())])[:-1]

    def find_lines(self, pixels: Pixels, dpi: int) -> list[Rect]:
        """Return the lines of text. It can miss a lone digit or dash, and join neighbouring cells."""
        height, width = pixels.shape[:2]
        scale = min(DETECTION_DPI / dpi, (MAX_DETECTION_PIXELS / (width * height)) ** 0.5)
        across, down = (max(round(side * scale / DETECTION_GRID), 1) * DETECTION_GRID for side in (width, height))
        scores = self._detector.run(cv2.resize(pixels, (across, down), interpolation=cv2.INTER_AREA))[0]
        lines = []
        for x, y, wide, high, _ in Components((scores > MIN_PIXEL_SCORE).astype(np.uint8)).boxes.tolist():
            if min(wide, high) >= MIN_CORE and scores[y : y + high, x : x + wide].mean() >= MIN_LINE_SCORE:
                growth = UNCLIP_RATIO * wide * high / (2 * (wide + high))
                x0, x1 = np.clip((x - growth, x + wide + growth), 0, across) * width / across
                top, bottom = np.clip((y - growth, y + high + growth), 0, down) * height / down
                lines.append(Rect(round(x0), round(top), round(x1), round(bottom)))
        return lines

    def read_line(self, pixels: Pixels) -> list[Letter]:
        """Return the characters and spaces in the picture of one line, by greedy CTC decoding."""
        height, width = pixels.shape[:2]
        scaled_width = max(round(width * LINE_HEIGHT / height), 1)
        scaled = cv2.resize(pixels, (scaled_width, LINE_HEIGHT), interpolation=cv2.INTER_CUBIC)
        padding = max(MIN_LINE_WIDTH - scaled_width, STEP + -scaled_width % STEP)
        padded = np.pad(scaled, ((0, 0), (0, padding), (0, 0)), constant_values=round(MID_GREY))
        outputs = self._recogniser.run(padded)[:, self._outputs]
        scores = np.add.reduceat(outputs, self._first_outputs, axis=1)  # the forms of a character share its probability
        letters = []
        for best, group in groupby(range(len(scores)), scores.argmax(axis=1).__getitem__):
            if best:
                steps = list(group)
                x = (float(np.mean(steps)) + 0.5) * STEP * width / scaled_width
                letters.append(Letter(self._alphabet[best], x, float(scores[steps, best].max())))
        return letters


class _Network:
    """A model for several threads. Each copy serves one at a time, and another is loaded only if all are busy."""

    def __init__(self, file: Path, max_copies: int) -> None:
        self._file = file
        self._idle: LifoQueue[cv2.dnn.Net | None] = LifoQueue()  # None is a copy that has not been loaded
        for _ in range(max_copies):
            self._idle.put(None)

    def run(self, pixels: MatLike) -> NDArray[np.float32]:
        checkpoint()
        copy = self._idle.get()
        try:
            if copy is None:  # OpenCV is given the bytes, because on Windows it cannot open every path
                copy = cv2.dnn.readNetFromONNX(np.fromfile(self._file, np.uint8))
            copy.setInput(cv2.dnn.blobFromImage(pixels, 1 / MID_GREY, mean=(MID_GREY,) * 3))
            return np.array(copy.forward()[0], np.float32)
        finally:
            self._idle.put(copy)


def _alphabet(model: bytes) -> list[str]:
    """The characters in the metadata of an ONNX file: after their key and length, there is one on each line."""
    key = b"\n\tcharacter\x12"
    start = model.rindex(key) + len(key)
    length = 0
    for index, byte in enumerate(model[start : start + 5]):  # a varint has seven bits in a byte, the lowest first
        length |= (byte & 0x7F) << 7 * index
        start += 1
        if byte < 0x80:
            break
    return model[start : start + length].decode().rstrip("\n").split("\n")


def _usual_form(character: str) -> str:
    """A hyphen for any dash, and the usual form of a full-width bracket, comma or pound sign."""
    if character in _DASHES:
        return "-"
    return unicodedata.normalize("NFKC", character) if character > "\uff00" else character
