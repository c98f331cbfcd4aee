"""Build reports from short texts without geometry, as the readers of converted files do."""

from collections.abc import Sequence

from agendaparse.document import Block, Box, Cell, Furniture, Item, PageLayout, Table
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.reports.label import label_report
from agendaparse.extractors.reports.records.build import build_report
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.models.report import Report
from agendaparse.split.paper import Paper


def heading(text: str, level: int = 1) -> Block:
    label = parse_label(text)
    raw, rest = (label.raw.strip(), text[label.end :]) if label else (None, text)
    return Block("heading", rest, label=raw, level=level)


def para(text: str, *links: str) -> Block:
    label = parse_label(text)
    if label is None:
        return Block("paragraph", text, links=links)
    return Block("list_item", text[label.end :], label=label.raw.strip(), level=1, links=links)


def table(*rows: list[str], header: bool = False, ruled: bool = True) -> Table:
    cells = [
        Cell(r, c, [para(text)] if text else [], header=header and r == 0)
        for r, row in enumerate(rows)
        for c, text in enumerate(row)
    ]
    return Table(cells, "source", ruled)


def grid(*rows: str) -> Table:
    """A table. " | " separates cells and " / " the paragraphs of a cell; "*" marks a bold paragraph."""

    def block(text):
        found = para(text.removeprefix("*"))
        found.bold = text.startswith("*")
        return found

    cells = [
        Cell(row, column, [block(part) for part in text.strip().split(" / ") if part])
        for row, texts in enumerate(rows)
        for column, text in enumerate(texts.split(" | "))
    ]
    return Table(cells, "ruled", ruled=True)


def items(text: str) -> list[Item]:
    """Convert lines to blocks and tables: "# " starts a heading and "| " a table row."""
    built: list[Item] = []
    rows: list[list[str]] = []
    for line in [*text.strip().splitlines(), ""]:
        line = line.strip()
        if line.startswith("|"):
            rows.append([cell.strip() for cell in line.strip("|").split("|")])
            continue
        if rows:
            built.append(table(*rows))
            rows = []
        if line.startswith("#"):
            depth = len(line) - len(line.lstrip("#"))
            built.append(heading(line.lstrip("# "), depth))
        elif line:
            built.append(para(line))
    return built


def report(text: str, *, item: str | None = None, title: str | None = None) -> Report:
    return report_of(items(text), item=item, title=title)


def report_of(
    found: list[Item], *, item: str | None = None, title: str | None = None, heads: Sequence[str] = ()
) -> Report:
    running = [Furniture("running_head", text, 1, Box(0, 0, 9, 9)) for text in heads]
    paper = Paper("report", title, item, [PageLayout(1, 0.0, 0.0, found, running)], found)
    return build_report(label_report(found, heads, title), paper, [], Context())
