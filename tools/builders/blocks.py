"""Blocks and tables without geometry, from lines of text."""

from agendaparse.document import Block, Cell, Table
from agendaparse.grammar.numbers.labels import parse_label


def block(line: str) -> Block:
    """Parse one line into a block."""
    text = line.strip()
    heading = text.startswith("# ")
    bold = text.startswith("**") and text.endswith("**")
    underlined = text.startswith("__") and text.endswith("__")
    text = text.removeprefix("# ").removeprefix("**").removesuffix("**").removeprefix("__").removesuffix("__")
    if text.startswith(("- ", "* ")):
        return Block("list_item", text[2:], "•" if text[0] == "-" else "*", level=1)
    label = parse_label(text[:40])
    printed = None
    if label is not None and label.kind != "bullet":
        printed, text = label.raw.strip(), text[label.end :]
    kind = "heading" if heading or bold or underlined else "list_item" if printed else "paragraph"
    letters = [c for c in text if c.isalpha()]
    capitals = len(letters) > 1 and all(c.isupper() for c in letters)
    return Block(
        kind, text, printed, level=1 if heading else 0, bold=bold or heading, underlined=underlined, capitals=capitals
    )


def table(*rows: list[str], ruled: bool = True) -> Table:
    """A table; the first row is its header."""
    cells = [
        Cell(at, column, [block(line) for line in text.splitlines() if line.strip()], header=at == 0 and ruled)
        for at, row in enumerate(rows)
        for column, text in enumerate(row)
    ]
    return Table(cells, "source", ruled)
