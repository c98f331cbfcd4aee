"""Invented tables and prose."""

from itertools import accumulate, pairwise
from textwrap import fill

from tools.training.pictures.sketch import MAX_SIZE, Sketch

COLUMN_MIXES = (  # the weights of the kinds of column after the first
    {"figure": 1},
    {"figure": 1},
    {"figure": 6, "word": 1},
    {"figure": 5, "word": 2, "status": 1, "icon": 1},
    {"word": 2, "prose": 3, "status": 1},
    {"status": 1},
)


def table(sketch: Sketch, fewest_rows: int = 1, *, is_plain: bool = False) -> None:
    """A table of figures, words or statuses, in any style of rules and fills. A plain one has only text."""
    random = sketch.random
    if sketch.chance(0.08):
        sketch.size *= 1.5
    mix = COLUMN_MIXES[0] if is_plain else random.choice(COLUMN_MIXES)
    count = random.choice([1, 1, 1, 2, 3, 5, 8] if is_plain else [1, 1, 2, 2, 3, 4, 5, 6, 8, 11])
    kinds = ["label", *random.choices(list(mix), list(mix.values()), k=count)]
    rows = _cells(sketch, kinds, fewest_rows)
    gap = sketch.size * random.choice([0.7 if len(kinds) > 4 else 2, 1.2, 1.5, 2.5, 4, 6])
    widths = [max(map(sketch.width_of, column)) + gap for column in zip(*rows, strict=True)]
    widths[0] += sketch.size * random.choice([0, 0, 3, 8, 16])
    padding = sketch.size * random.choice([0.05, 0.15, 0.3, 0.5, 0.8, 1.4])
    heights = [padding + 1.2 * sketch.size * max(text.count("\n") + 1 for text in row) for row in rows]
    xs = [x for x in accumulate(widths, initial=0.0) if x < MAX_SIZE[0]]
    ys = [y for y in accumulate(heights, lambda y, height: y - height, initial=MAX_SIZE[1] - 50) if y > 0]
    _draw_cells(sketch, kinds, rows, xs, ys, is_plain=is_plain)
    if not is_plain:
        _draw_rules(sketch, xs, ys)
    if sketch.chance(0.25):
        sketch.write(0, ys[0] + 1.5 * sketch.size, sketch.words(3, 9), bold=True, scale=random.uniform(1, 1.4))
    if sketch.chance(0.2):
        sketch.write(0, ys[-1] - 2 * sketch.size, fill(sketch.words(4, 22), 80), scale=0.9)


def _cells(sketch: Sketch, kinds: list[str], fewest_rows: int) -> list[list[str]]:
    random = sketch.random
    blanks, headings = random.choice([0, 0, 0, 0.15, 0.4]), random.choice([0, 0, 0.2])
    longest, digits, wrap = random.choice([1, 2, 3, 5, 7]), random.randint(1, 7), random.choice([22, 36, 60])
    code = random.choice(["B", "A4", "2030/31", "2030/31", *[""] * 9])
    has_years, header_words = sketch.chance(0.4), random.choice([1, 1, 2, 4])

    def cell(kind: str) -> str:
        if kind == "label" and code:
            return code
        if kind == "label":
            return fill(sketch.words(1, longest), wrap)
        if kind == "icon" or sketch.chance(blanks):
            return ""
        if kind == "prose":
            return fill(sketch.words(2, 20), 32)
        if kind == "figure" or (kind == "status" and digits > 5):
            return f"{random.randrange(10 ** random.randint(max(digits - 2, 1), digits)):,}"
        return sketch.words(1, 1)[: 1 if kind == "status" and digits < 3 else None]

    rows = [["2030/31" if has_years else fill(sketch.words(1, header_words), 10) for _ in kinds]]
    if sketch.chance(0.3):
        rows[0][0] = ""
    for _ in range(max(random.choice([1, 2, 2, 3, 4, 5, 6, 8, 10, 14, 22]), fewest_rows)):
        is_heading = len(rows) > 2 and sketch.chance(headings)
        rows.append([cell(kind) if kind == "label" or not is_heading else "" for kind in kinds])
    return rows


def _draw_cells(
    sketch: Sketch, kinds: list[str], rows: list[list[str]], xs: list[float], ys: list[float], *, is_plain: bool
) -> None:
    random = sketch.random
    header, paper = random.choice([1, 1, 0.85, 0.7, 0.45, 0.25]), random.choice([1, 1, 1, 1, 0.9])
    band, is_by_column = random.choice([paper, paper, paper, 0.92, 0.8]), sketch.chance(0.3)
    if is_plain:
        header = paper = 1
        band = random.choice([1, 1, 1, 0.87])
    highlights = random.choice([0, 0, 0, 0, 0, 0.12])
    label_fill = random.choice([None] * 7 + [header])
    total, align = random.choice([paper, header]), random.choice([1, 1, 0.5, 0])
    is_from_top, inset = sketch.chance(0.4), 0.3 * sketch.size
    for row, (top, bottom) in enumerate(pairwise(ys)):
        for column, (left, right) in enumerate(pairwise(xs)):
            kind, text = kinds[column], rows[row][column]
            grey = band if (column if is_by_column else row) % 2 else paper
            if row == 0:
                grey = header
            elif kind == "status":
                grey = random.choice([0.3, 0.5, 0.7, 0.78])
            elif sketch.chance(highlights):
                grey = 0.85
            elif row == len(rows) - 1:
                grey = total
            elif column == 0 and label_fill:
                grey = label_fill
            sketch.fill(left, bottom, right - left, top - bottom, grey)
            if row and kind == "icon":
                sketch.disc((left + right) / 2, (top + bottom) / 2, 0.45 * sketch.size, sketch.grey())
            side = 0 if kind in ("label", "prose") else align
            y = top - sketch.size * (0.65 + 0.6 * text.count("\n")) if is_from_top else (top + bottom) / 2
            sketch.write(left + inset + side * (right - left - 2 * inset), y, text, side, on=grey, bold=row == 0)


def _draw_rules(sketch: Sketch, xs: list[float], ys: list[float]) -> None:
    grey = sketch.random.choice([0, 0, 0.5, 0.8, 1])
    outer_xs, outer_ys = [xs[0], xs[-1]], [*ys[:2], *ys[-2:]]
    styles = [(xs, ys), (xs, ys), (xs, ys), ([], ys), ([], outer_ys), (xs, outer_ys), (outer_xs, outer_ys), ([], [])]
    uprights, levels = sketch.random.choice(styles)
    for x in uprights:
        sketch.line(x, ys[0], x, ys[-1], grey)
    for y in levels:
        sketch.line(xs[0], y, xs[-1], y, grey)


def short_columns(sketch: Sketch) -> None:
    """A compact table of years or bands and their sums, under headers of several lines. It has no rules."""
    random = sketch.random
    sketch.size = random.uniform(8, 13)
    label, pitch = random.choice(["2030/31", "Band A", "B", "Total"]), sketch.size * random.uniform(1.2, 1.9)
    count, width = random.choice([1, 2, 4, 6, 9, 12]), sketch.size * random.uniform(3.8, 6.5)
    columns, is_shaded = random.choice([1, 1, 2, 4, 7]) if count > 2 else 4, sketch.chance(0.3)
    for column in range(1, columns + 1):
        x = sketch.width_of(label) + column * width
        if is_shaded and column % 2:
            first, last = sorted(random.sample(range(count + 1), 2))
            sketch.fill(x - width + 2, (first - 0.5) * pitch, width, (last - first) * pitch, 0.87)
        header = "\n".join(sketch.words(1, 1)[:7] for _ in range(random.randint(1, 3)))
        sketch.write(x, count * pitch + sketch.size * 0.6 * header.count("\n"), header, 1)
        for row in range(count):
            sketch.write(x, row * pitch, f"{random.randrange(10 ** random.randint(2, 5)):,}", 1)
    for row in range(count):
        sketch.write(0, row * pitch, label)


def four_cells(sketch: Sketch) -> None:
    """The smallest table: a label and a figure under their headers. It has no rules."""
    random = sketch.random
    sketch.size = size = random.uniform(8, 12)
    rows = [
        [random.choice(["Band", "Year", sketch.words(1, 1)]), random.choice(["£m", "Charge", sketch.words(1, 1)])],
        [random.choice(["B", "2030/31", sketch.words(1, 2)]), f"{random.randrange(10 ** random.randint(3, 7)):,}"],
    ]
    left, right = (max(map(sketch.width_of, column)) for column in zip(*rows, strict=True))
    start, pitch, align = left + size * random.uniform(1.2, 5), size * random.uniform(1.3, 2.2), random.choice([0, 1])
    header = random.choice([1, 1, 0.85, 0.25])
    sketch.fill(-size / 2, pitch / 2, start + right + size, pitch, header)
    for (label, value), y, grey in zip(rows, (pitch, 0), (header, 1), strict=True):
        sketch.write(0, y, label, on=grey)
        sketch.write(start + align * right, y, value, align, on=grey)


def prose(sketch: Sketch) -> None:
    """Paragraphs, which may have numbers or bullets, a heading and a tinted panel."""
    random = sketch.random
    sketch.size = random.uniform(7, 14)
    length, label = random.randint(40, 105), random.choice(["", "", "3.1", "•", "(a)"])
    indent = sketch.size * random.uniform(2, 4) if label else 0
    texts = [fill(sketch.words(14, 60), length) for _ in range(random.choice([1, 1, 2, 3, 5]))]
    heights = [sketch.size * (1.2 * text.count("\n") + 2) for text in texts]
    paper, y = random.choice([1, 1, 1, 0.9, 0.3]), sum(heights)
    sketch.fill(-8, -8, indent + max(map(sketch.width_of, texts)) + 8, y + 3 * sketch.size, paper)
    if sketch.chance(0.3):
        sketch.write(0, y + sketch.size, sketch.words(1, 4), on=paper, bold=True, scale=1.2)
    for text, height in zip(texts, heights, strict=True):
        sketch.write(0, y - sketch.size, label, on=paper)
        sketch.write(indent, y - height / 2, text, on=paper)
        y -= height


def quotation(sketch: Sketch) -> None:
    """A few lines in a panel or a speech bubble."""
    random = sketch.random
    sketch.size = random.uniform(8, 15)
    text = fill(sketch.words(6, 30), random.randint(22, 80))
    padding = sketch.size * random.uniform(0.5, 2)
    width, height = sketch.width_of(text) + 2 * padding, 1.2 * sketch.size * (text.count("\n") + 1) + 2 * padding
    grey, align = random.uniform(0.7, 1), random.choice([0, 0.5])
    sketch.canvas.setFillGray(grey)
    sketch.canvas.roundRect(0, 0, width, height, random.choice([0, padding]), stroke=sketch.chance(0.7), fill=True)
    sketch.write(padding + align * (width - 2 * padding), height / 2, text, align, on=grey)
