"""Turn a view for a programmer into one for the reader of a saved page, who can call nothing and knows no codes."""

from collections.abc import Sequence

from agendaparse.display.view import Cell, Content, DisplayPart, DisplayTable, Entry, Heading, Line
from agendaparse.display.wide_tables import fitted_to_paper


def for_readers(part: DisplayPart) -> DisplayPart:
    """A view with the parts and the wordings that are meant for a saved page."""
    is_folded = part.is_folded and not part.is_open_on_page
    return part._replace(body=_body(part.body), is_folded=is_folded, audience="everyone")


def _body(body: Sequence[Content]) -> list[Content]:
    return [shown for content in body for shown in _content(content)]


def _content(content: Content) -> list[Content]:
    match content:
        case DisplayPart():
            return [] if content.audience == "programmer" else [for_readers(content)]
        case Entry():
            full_text = content.full_text and for_readers(content.full_text)
            return [content._replace(body=_body(content.body), full_text=full_text)]
        case Heading():
            return [content._replace(facts=[_line(fact) if isinstance(fact, Line) else fact for fact in content.facts])]
        case DisplayTable():
            table = content._replace(is_whole=content.is_whole or content.style == "printed").trimmed()
            rows = [list(map(_cell, row)) for row in table.rows]
            return [*fitted_to_paper(table._replace(rows=rows, total=0)), table.key, *_content(table.note)]
        case Line():
            return [_line(content)]
    return [content]


def _cell(cell: Cell) -> Cell:
    """A cell that says nothing to a reader is None, so that a column of them is left out."""
    if isinstance(cell, list):
        return [_line(line if isinstance(line, Line) else Line(line)) for line in cell]
    if not isinstance(cell, Line):
        return cell
    return None if cell.for_readers == "" else _line(cell)


def _line(line: Line) -> Line:
    return line if line.for_readers is None else Line(line.for_readers, line.style)
