"""Invented charts, diagrams, maps, keys and logos. Their labels stand in rows and columns, as a table's cells do."""

from itertools import pairwise, product
from math import cos, radians, sin
from textwrap import fill

from tools.training.pictures.sketch import Sketch


def survey(sketch: Sketch) -> None:
    """Sideways bars, often thin, with their answers on the left. Their values may form a column."""
    random, size = sketch.random, sketch.size
    count, width = random.randint(2, 12), random.uniform(120, 380)
    longest, wrap = random.choice([1, 3, 6, 9]), random.choice([24, 38])
    answers = [fill(sketch.words(1, longest), wrap) for _ in range(count)]
    pitch = size * (1.2 * max(answer.count("\n") for answer in answers) + random.uniform(1.3, 3))
    thickness = random.choice([0.25 * size, 0.5 * size, 0.8 * size, size, 0.7 * pitch])
    place = random.choice(["end", "end", "inside", "column", "two columns", "before", "none"])
    greys = [sketch.grey() for _ in range(random.choice([1, 1, 1, 2, 3, 5]))]
    is_full, has_track, align = len(greys) > 1 and sketch.chance(0.6), sketch.chance(0.2), random.choice([0, 1, 1])
    start = 4 * size if place == "before" else 0
    if sketch.chance(0.5):
        grid = random.choice([1, 0.85, 0.6])
        for step in range(6):
            sketch.line(start + step * width / 5, 0, start + step * width / 5, count * pitch, grid)
            sketch.write(start + step * width / 5, -size, f"{step * 20}%", 0.5)
    for index, answer in enumerate(answers):
        y, length = (index + 0.5) * pitch, width * (1 if is_full else random.random() ** 1.5)
        sketch.write(-size if align else -size - max(map(sketch.width_of, answers)), y, answer, align)
        if has_track:
            sketch.fill(start, y - thickness / 2, width, thickness, 0.93)
        ends = [start, *sorted(start + length * random.random() for _ in greys[1:]), start + length]
        for (left, right), grey in zip(pairwise(ends), greys, strict=True):
            sketch.fill(left, y - thickness / 2, right - left, thickness, grey)
            if (place == "inside" or len(greys) > 1) and thickness >= size and right - left > 2 * size:
                sketch.write((left + right) / 2, y, f"{right - left:.0f}%", 0.5, on=grey)
        columns = {"end": [length + 3], "column": [width + size], "two columns": [width + size, width + 6 * size]}
        for x in [0] if place == "before" else columns.get(place, []):
            sketch.write(x, y, f"{length / 4:.1f}%")
    _surround(sketch, width, count * pitch, greys)


def table_with_bars(sketch: Sketch) -> None:
    """Rows that each have a name, several figures and a bar."""
    random, size = sketch.random, sketch.size
    count, figures, pitch = random.randint(4, 18), random.randint(3, 6), size * random.uniform(1.4, 2.6)
    start, width = 5 * size * figures, random.uniform(60, 160)
    grey, rule, is_floating = sketch.grey(), random.choice([1, 0.8, 0.3]), sketch.chance(0.5)
    for row in range(count):
        y = row * pitch
        sketch.write(-14 * size, y, sketch.words(1, 3))
        sketch.line(-14 * size, y - pitch / 2, start + width, y - pitch / 2, rule)
        for column in range(figures):
            sketch.write(size * (5 * column + 4), y, f"{random.uniform(0, 200):.1f}", 1)
        left = start + (random.uniform(0, width / 2) if is_floating else 0)
        sketch.fill(left, y - size / 2, random.uniform(0.2, 1) * (start + width - left), size, grey)
    for column in range(figures):
        sketch.write(size * (5 * column + 4), count * pitch + size, fill(sketch.words(1, 2), 8), 1, bold=True)


def columns(sketch: Sketch) -> None:
    """Upright bars, in groups or stacked, which may have their values on them."""
    random, size = sketch.random, sketch.size
    width, height, count = _axes(sketch)
    greys = [sketch.grey() for _ in range(random.randint(1, 4))]
    is_stacked, has_values, is_outlined = sketch.chance(0.6), sketch.chance(0.75), sketch.chance(0.2)
    pitch, least = width / count, random.choice([0.05, 0.5, 0.85])
    thickness = pitch * random.uniform(0.3, 0.85) / (1 if is_stacked else len(greys))
    for index in range(count):
        x, y = (index + 0.5) * pitch - thickness * (1 if is_stacked else len(greys)) / 2, 0.0
        for grey in greys:
            rise = height * random.uniform(least, 1) / (len(greys) if is_stacked else 1)
            sketch.fill(x, y, thickness, rise, grey, outlined=is_outlined)
            if has_values and is_stacked:
                sketch.write(x + thickness / 2, y + rise / 2, f"{rise:.0f}", 0.5, on=grey)
            elif has_values:
                sketch.write(x + thickness / 2, rise + size, f"{rise:.0f}", 0.5)
            x, y = (x, y + rise) if is_stacked else (x + thickness, 0)
        if has_values and is_stacked and least > 0.1:
            sketch.write(x + thickness / 2, y + size, f"{y:.0f}", 0.5)
    _surround(sketch, width, height, greys)


def lines(sketch: Sketch) -> None:
    """Lines, which may be nearly level, with markers and values."""
    random = sketch.random
    width, height, count = _axes(sketch)
    greys = [sketch.grey() for _ in range(random.randint(1, 4))]
    swing, has_values = random.choice([0.01, 0.05, 0.2]), sketch.chance(0.4)
    is_joined, is_hollow = sketch.chance(0.75), sketch.chance(0.4)
    radius = random.choice([0.5, 2, 3]) if is_joined else 3
    sketch.canvas.setLineWidth(random.uniform(0.7, 2.5))
    for grey in greys:
        level = random.uniform(0.2, 0.8)
        points = [((at + 0.5) * width / count, height * (level + random.uniform(-swing, swing))) for at in range(count)]
        for start, end in pairwise(points if is_joined else ()):
            sketch.line(*start, *end, grey)
        for x, y in points:
            sketch.disc(x, y, radius, grey)
            if is_hollow:
                sketch.disc(x, y, 0.7 * radius, 1)
            if has_values:
                sketch.write(x, y + sketch.size, f"{y:.1f}", 0.5)
    _surround(sketch, width, height, greys)


def _axes(sketch: Sketch) -> tuple[float, float, int]:
    """Draw a scale and the names of the categories, and return the size of the plot and their number."""
    random, size = sketch.random, sketch.size
    width, height = random.uniform(160, 440), random.triangular(45, 240, 70)
    count = random.randint(3, max(int(width / size / 4), 3))
    steps, unit = random.randint(2, max(min(int(height / size / 1.3), 10), 2)), random.choice([5, 20, 500, 50_000])
    grid, sides = random.choice([1, 1, 0.85, 0.85, 0.5, 0]), random.choice([0, 1, 1, 1, 1, 2])
    axis = random.choice([grid, 0.5])
    for step in range(steps + 1):
        y = step * height / steps
        sketch.line(0, y, width, y, grid if step else axis)
        for x, align in [(-size / 2, 1), (width + size / 2, 0)][:sides]:
            sketch.write(x, y, f"{step * unit:,}", align)
    angle, are_dates = random.choice([0, 0, 0, 0, 45, 90]), sketch.chance(0.5)
    for index in range(count):
        name = f"Mar-3{index % 10}" if are_dates else fill(sketch.words(1, 3), 30 if angle else 9)
        sketch.canvas.saveState()
        sketch.canvas.translate((index + 0.5) * width / count, -size * (1 + 0.6 * name.count("\n")))
        sketch.canvas.rotate(angle)
        sketch.write(0, 0, name, 1 if angle else 0.5)
        sketch.canvas.restoreState()
    return width, height, count


def pie(sketch: Sketch) -> None:
    """A pie or a ring, which may be pale, with labels around it."""
    random = sketch.random
    radius, palest = random.uniform(35, 90), random.choice([0.2, 0.75])
    greys = [random.uniform(palest, 0.95) for _ in range(random.randint(2, 7))]
    angles = [0, *sorted(random.sample(range(10, 360, 10), len(greys) - 1)), 360]
    distance = radius * random.choice([0.7, 1.35, 1.5])
    for (start, end), grey in zip(pairwise(angles), greys, strict=True):
        sketch.canvas.setFillGray(grey)
        sketch.canvas.wedge(0, 0, 2 * radius, 2 * radius, start, end - start, stroke=False, fill=True)
    for start, end in pairwise(angles):
        middle = radians((start + end) / 2)
        label = f"{sketch.words(1, 2)}\n{(end - start) / 3.6:.0f}%"
        sketch.write(radius + distance * cos(middle), radius + distance * sin(middle), label, 0.5)
    if sketch.chance(0.3):
        sketch.disc(radius, radius, radius / 2, 1)
    _surround(sketch, 2.6 * radius, 2.5 * radius, greys)


def _surround(sketch: Sketch, width: float, height: float, greys: list[float]) -> None:
    """Add a title, a key and a note to a plot, each by chance."""
    size = sketch.size
    if sketch.chance(0.6):
        sketch.write(width / 2, height + 3 * size, fill(sketch.words(3, 16), 60), 0.5, bold=True, scale=1.2)
    place = sketch.random.choice(["right", "below", "two rows", "none"])
    for index, grey in enumerate(greys if place != "none" else ()):
        across = 2 if place == "two rows" else len(greys)
        x, y = index % across * max(width / across, 9 * size), -size * (5 + 1.5 * (index // across))
        if place == "right":
            x, y = width + 5 * size, height / 2 - 1.8 * size * index
        sketch.fill(x, y - size / 3, size / 1.5, size / 1.5, grey)
        sketch.write(x + size, y, sketch.words(1, 2 if place == "below" else 4))
    if sketch.chance(0.2):
        sketch.write(0, -9 * size, fill(sketch.words(5, 30), 90), scale=0.85)


def diagram(sketch: Sketch) -> None:
    """Boxes, ovals or icons with words, in rows and columns, and lines between some of them."""
    random, size = sketch.random, sketch.size
    across, down = random.randint(2, 5), random.randint(1, 4)
    width, height = size * random.uniform(7, 10), size * random.uniform(4, 7)
    pitch_x, pitch_y = width + size * random.uniform(1, 4), height + size * random.uniform(1, 4)
    shape, grey = random.choice(["box", "rounded", "oval", "icon"]), random.choice([1, sketch.grey()])
    has_lines, missing = sketch.chance(0.6), random.choice([0, 0.3])
    for column, row in product(range(across), range(down)):
        if column and sketch.chance(missing):
            continue
        x, y = column * pitch_x, row * pitch_y
        if has_lines and shape != "icon":
            sketch.line(x + width / 2, y + height, x + width * random.choice([0.5, 0.5, 1.2]), y + pitch_y)
            sketch.line(x + width, y + height / 2, x + pitch_x, y + height / 2)
        sketch.canvas.setFillGray(grey)
        sketch.canvas.setStrokeGray(0.3)
        if shape == "icon":
            _emblem(sketch, x + width / 2, y + height, 1.5 * size)
        elif shape == "oval":
            sketch.canvas.ellipse(x, y, x + width, y + height, fill=True)
        else:
            sketch.canvas.roundRect(x, y, width, height, size if shape == "rounded" else 0, fill=True)
        text = fill(sketch.words(1, 5), 14)
        sketch.write(x + width / 2, y + height / 2, text, 0.5, on=1 if shape == "icon" else grey)


def key(sketch: Sketch) -> None:
    """The key of a map or a chart, whose samples are discs, patches or lines."""
    random, size = sketch.random, sketch.size
    pitch, width, is_round = size * random.uniform(1.4, 2.6), size * random.choice([0.8, 1.6, 2.5]), sketch.chance(0.4)
    across, down, spacing = random.choice([1, 2, 2, 3]), random.randint(2, 8), size * random.uniform(15, 24)
    height = size * (random.choice([0.15, 0.3, 1]) if width > size else 1)
    gap = size * random.uniform(0.3, 1)
    if sketch.chance(0.4):
        sketch.fill(-size, -pitch, across * spacing, (down + 2) * pitch, 1, outlined=True)
    if sketch.chance(0.5):
        sketch.write(0, down * pitch, sketch.words(1, 2), bold=True)
    for column, row in product(range(across), range(down)):
        x, y = spacing * column, pitch * row
        if is_round:
            sketch.disc(x + width / 2, y, size / 2, sketch.grey())
        else:
            sketch.fill(x, y - height / 2, width, height, sketch.grey(), outlined=width > size)
        sketch.write(x + width + gap, y, sketch.words(1, 3))


def street_map(sketch: Sketch) -> None:
    """Streets, buildings and names. The streets of a plan are level or upright."""
    random = sketch.random
    width, height, angle = random.uniform(150, 450), random.uniform(120, 400), random.choice([0, 10, 35])
    sketch.fill(0, 0, width, height, random.uniform(0.8, 1), outlined=True)
    for _ in range(random.randint(20, 300)):
        sketch.canvas.saveState()
        sketch.canvas.translate(random.uniform(0.1, 0.9) * width, random.uniform(0.1, 0.9) * height)
        if sketch.chance(0.15):
            sketch.write(0, 0, sketch.words(1, 2), 0.5, scale=0.8)
        sketch.canvas.rotate(random.choice([0, 90, 180, 270]) + angle * random.uniform(0.5, 1.5))
        sketch.line(0, 0, random.uniform(0, 0.3) * min(width, height), 0, sketch.grey())
        sketch.fill(0, 3, random.uniform(2, 14), random.uniform(2, 9), sketch.grey(), outlined=sketch.chance(0.5))
        sketch.canvas.restoreState()


def logo(sketch: Sketch) -> None:
    """A name in large letters, with an emblem, and perhaps a slogan or a second language beside it."""
    random = sketch.random
    sketch.size, x = random.uniform(10, 26), 0.0
    paper = random.choice([1, 1, 1, 0.3])
    names = ["\n".join(sketch.words(1, 2) for _ in range(random.randint(1, 3))) for _ in range(random.randint(1, 2))]
    sketch.fill(-5, -2.5 * sketch.size, sum(map(sketch.width_of, names)) + 2 * sketch.size, 5 * sketch.size, paper)
    if sketch.chance(0.6):
        _emblem(sketch, -2 * sketch.size, 0, 1.6 * sketch.size)
    for name in names:
        scale = random.uniform(0.6, 1)
        text = name.upper() if sketch.chance(0.3) else name
        sketch.write(x, random.uniform(-4, 4), text, on=paper, bold=sketch.chance(0.6), scale=scale)
        x += scale * sketch.width_of(text) + sketch.size
    if sketch.chance(0.4):
        sketch.write(0, -2.2 * sketch.size, sketch.words(2, 5), on=paper, scale=0.5)


def names(sketch: Sketch) -> None:
    """A name in two languages, side by side, with one large word on each line."""
    random = sketch.random
    sketch.size = random.uniform(13, 22)
    pitch, is_bold = sketch.size * random.uniform(1.1, 1.4), sketch.chance(0.7)
    for row in range(random.randint(2, 3)):
        first = sketch.words(1, 1)[:6]
        sketch.write(0, row * pitch, first, bold=is_bold)
        sketch.write(
            sketch.width_of(first) + sketch.size * random.uniform(1, 2), row * pitch, sketch.words(1, 1), bold=is_bold
        )


def badges(sketch: Sketch) -> None:
    """Small marks of accreditation side by side, each with an emblem and a few short lines."""
    random = sketch.random
    sketch.size = size = random.uniform(4, 7)
    width = size * random.uniform(5, 8)
    for index in range(random.randint(2, 3)):
        x = 1.2 * index * width
        sketch.fill(x, 0, width, 1.3 * width, 1, outlined=sketch.chance(0.6))
        _emblem(sketch, x + width / 2, width, width / 4)
        text = "\n".join(sketch.words(1, 1)[:6].upper() for _ in range(random.randint(1, 3)))
        sketch.write(x + width / 2, 0.35 * width, text, 0.5, bold=sketch.chance(0.5))
        sketch.write(x + width / 2, -size, sketch.words(1, 1), 0.5, scale=0.7)


def signature(sketch: Sketch) -> None:
    """Two or three words in handwriting, whose loops may pass for small type."""
    random = sketch.random
    x, height, slant = 0.0, random.uniform(8, 20), random.uniform(0, 0.6)
    sketch.canvas.setLineWidth(random.uniform(0.6, 1.6))
    for _ in range(random.randint(2, 3)):
        for letter in range(random.randint(3, 7)):
            rise = height * random.choice([1, 1, 1, 2.5, -1.5] if letter else [3, 4])
            step, loop = height * random.uniform(0.3, 0.8), height * random.uniform(0, 1)
            sketch.canvas.bezier(x, 0, x + slant * rise + loop, rise, x + slant * rise - loop, rise, x + step, 0)
            x += step
        x += height * random.uniform(0.5, 2)


def _emblem(sketch: Sketch, x: float, y: float, radius: float) -> None:
    for _ in range(sketch.random.randint(2, 12)):
        dx, dy, size = (radius * sketch.random.uniform(-0.6, 0.6) for _ in range(3))
        sketch.disc(x + dx, y + dy, abs(size) + 1, sketch.random.choice([1, sketch.grey(), sketch.grey()]))
