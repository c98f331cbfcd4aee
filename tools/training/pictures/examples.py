"""The labelled pictures: real ones, if their folder is present, and invented ones."""

import csv
import io
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from random import Random
from typing import NamedTuple

from PIL import Image, ImageOps

from tools.folders import REAL_PAPERS
from tools.training.pictures import drawings, texts
from tools.training.pictures.sketch import Sketch

REAL_PICTURES = REAL_PAPERS / "pictures" / "kinds"
INVENTED = "invented"  # in place of a source
CHARTS = (drawings.survey, drawings.columns, drawings.lines, drawings.pie)
LONGER_TABLES = (partial(texts.table, fewest_rows=4), partial(texts.table, fewest_rows=4, is_plain=True))
RECIPES: dict[str, tuple[str, int, list[tuple[Callable[[Sketch], None], ...]]]] = {
    # The label, the number of pictures, and for each part of a picture the functions that may draw it.
    "table": ("table", 480, [(texts.table,)]),
    "plain table": ("table", 260, [(partial(texts.table, fewest_rows=2, is_plain=True),)]),
    "prose": ("text", 70, [(texts.prose,)]),
    "quotation": ("text", 50, [(texts.quotation,)]),
    "survey": ("chart", 300, [(drawings.survey,)]),
    "columns": ("chart", 160, [(drawings.columns,)]),
    "lines": ("chart", 150, [(drawings.lines,)]),
    "pie": ("chart", 40, [(drawings.pie,)]),
    "two charts": ("chart", 70, [CHARTS, CHARTS]),
    "table and chart": ("table-and-chart", 220, [LONGER_TABLES, (*CHARTS, drawings.columns, drawings.street_map)]),
    "table with bars": ("table-and-chart", 30, [(drawings.table_with_bars,)]),
    "diagram": ("other", 80, [(drawings.diagram,)]),
    "map": ("other", 25, [(drawings.street_map,)]),
    "key": ("other", 140, [(drawings.key,)]),
    "logo": ("other", 130, [(drawings.logo,)]),
    "names": ("other", 50, [(drawings.names,)]),
    "short columns": ("table", 140, [(texts.short_columns,)]),
    "four cells": ("table", 120, [(texts.four_cells,)]),
    "badges": ("other", 80, [(drawings.badges,)]),
    "signature": ("other", 80, [(drawings.signature,)]),
}
MAX_WIDTH_PT = 700  # a wider picture is shrunk to fit its page


class Example(NamedTuple):
    """A grey picture with its printed size in points."""

    name: str
    source: str
    label: str
    picture: Image.Image
    width: float
    height: float


def small_copy(example: Example) -> Image.Image:
    """The picture with one pixel for each point, as it is judged."""
    return example.picture.resize((round(example.width), round(example.height)), Image.Resampling.HAMMING)


def real_examples(folder: Path = REAL_PICTURES) -> Iterator[Example]:
    """The pictures in a folder's `labels.tsv`, which has the columns file, label, width, height and repository."""
    if not folder.is_dir():
        return
    with (folder / "labels.tsv").open(encoding="utf-8", newline="") as file:
        for row in csv.DictReader(file, delimiter="\t"):
            with Image.open(folder / row["file"]) as picture:
                size = float(row["width"]), float(row["height"])
                yield Example(row["file"], row["repository"], row["label"], picture.convert("L"), *size)


def invented_examples() -> Iterator[Example]:
    for recipe, (_, count, _) in RECIPES.items():
        for seed in range(count):
            yield invented(recipe, seed)


def invented(recipe: str, seed: int) -> Example:
    """A picture at the resolution of a screenshot or better. It may be framed, askew as a scan is, or a JPEG."""
    name = f"{recipe} {seed}"
    random = Random(name)
    label, _, choices = RECIPES[recipe]
    scale = random.uniform(1.2, 2.2)
    parts = []
    for functions in choices:
        sketch = Sketch(random)
        random.choice(functions)(sketch)
        part = sketch.picture(scale)
        if label != "table" and sketch.chance(0.3):
            part = ImageOps.expand(ImageOps.expand(part, 6, 255), 1, random.choice([0, 130, 215]))
        parts.append(part)
    random.shuffle(parts)
    picture = parts[0] if len(parts) == 1 else _joined(*parts, gap=random.randint(4, 30))
    if random.random() < 0.15:
        picture = picture.rotate(random.uniform(-1, 1), Image.Resampling.BILINEAR, expand=True, fillcolor=255)
    if random.random() < 0.4:
        picture.save(file := io.BytesIO(), "JPEG", quality=random.randint(60, 90))
        picture = Image.open(file).convert("L")
    scale = max(scale, picture.width / MAX_WIDTH_PT)
    return Example(name, INVENTED, label, picture, picture.width / scale, picture.height / scale)


def _joined(first: Image.Image, second: Image.Image, gap: int) -> Image.Image:
    """Two pictures side by side, or one above the other if both are wide."""
    is_stacked = first.width + second.width > 2 * (first.height + second.height)
    x, y = (0, first.height + gap) if is_stacked else (first.width + gap, 0)
    both = Image.new("L", (max(first.width, x + second.width), max(first.height, y + second.height)), 255)
    both.paste(first)
    both.paste(second, (x, y))
    return both
