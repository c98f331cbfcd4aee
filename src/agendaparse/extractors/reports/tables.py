"""Plain tables: what layout found and no other field of the model takes, as title, columns, rows and notes."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field

from agendaparse.document import Block
from agendaparse.document import Table as Grid
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.extractors.printed_tables import read_printed
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.columns import names_unit
from agendaparse.grammar.recommending import read_lead_in
from agendaparse.layout.tables import join_cut_rows
from agendaparse.models.table import Table
from agendaparse.roles.report.grids import grid_kind
from agendaparse.roles.report.pieces import Flow, is_heading, kind_headed

_CAPTION = regex.compile(r"(?:table|chart|figure|tabl)\s*\d*[a-z]?(?:\.\d+)*\s*[-–—:.|]?\s*.*", regex.IGNORECASE)
_NOTE = regex.compile(
    r"(?:notes?\s*\d*\s*:|source\s*:|key\s*:|\*+|†|\(?\d\)\s+note|(?:all\s+)?figures\s+(?:are|have\s+been)\s+rounded"
    r"|(?:all\s+)?(?:figures|costs|amounts|prices|sums)\s+(?:are|is)\s+(?:given\s+|shown\s+)?(?:with|without|net|gross|in|at|excluding|including)\b)"
    r"\s*\S.*",
    regex.IGNORECASE | regex.DOTALL,
)


@dataclass
class Setting:
    """Where a table stands: what gives it its title, whether that is a caption of its own, and the notes around it."""

    titled: Block | None
    own: bool = False
    notes: list[Block] = field(default_factory=list)


def is_plain(table: Grid) -> bool:
    """Whether a table is data that becomes a `Table`: no layout, no contacts, no form."""
    return grid_kind(table) is None and len([row for row in table.rows if any(cell.text for cell in row)]) > 1


def settings_of(flow: Flow) -> dict[int, Setting]:
    """Title and notes of each table in a flow, by the table's identity; the caption stands next to it."""
    found: dict[int, Setting] = {}
    body = _body_size(flow)
    heading: Block | None = None
    for index, item in enumerate(flow):
        if isinstance(item, Block):
            if is_heading(item) and read_lead_in(item.text) is None:
                heading = None if kind_headed(item) == "recommendations" else item
            continue
        setting = Setting(heading)
        before = index - 1
        while before >= 0 and isinstance(above := flow[before], Block) and names_unit(above.text):
            setting.notes.insert(0, above)
            before -= 1
        if before >= 0 and isinstance(above := flow[before], Block) and _is_caption(above):
            setting.titled = above
            setting.own = _CAPTION.fullmatch(above.text) is not None or above.tag == "Caption"
        for below in flow[index + 1 : index + 4]:
            if not isinstance(below, Block) or not _is_note(below, body):
                break
            setting.notes.append(below)
        found[id(item)] = setting
    return found


def _body_size(flow: Flow) -> float:
    """The size most of the text is set in; 0 where there is no geometry."""
    sizes = Counter[float]()
    for item in flow:
        if isinstance(item, Block) and item.style is not None:
            sizes[item.style.size] += len(item.text)
    return max(sizes, key=lambda size: sizes[size], default=0.0)


def _is_note(piece: Block, body: float) -> bool:
    """Whether a line below a table speaks of the table: by its words, or because it is set smaller than the text."""
    if _NOTE.fullmatch(piece.text) or names_unit(piece.text):
        return True
    style = piece.style
    small = body > 0 and style is not None and style.size <= body - 0.8
    return small and piece.label is None and not is_heading(piece) and piece.words <= 60


def _is_caption(piece: Block) -> bool:
    if piece.words > 30:
        return False
    return is_heading(piece) or _CAPTION.fullmatch(piece.text) is not None or piece.tag == "Caption"


def table_of(grid: Grid, setting: Setting | None, ctx: Context) -> Table | None:
    """A table as the model wants it; None where there is nothing in it.

    Args:
        grid: The table of layout.
        setting: Its title and notes, where known.
        ctx: For citing.
    """
    grid = join_cut_rows(grid)
    printed = read_printed(grid)
    if printed is None:
        return None
    title = printed.title
    around = list(setting.notes) if setting else []
    notes = " ".join([*printed.notes, *(piece.whole for piece in around)])
    if setting and setting.titled and (setting.own or not title):
        title = setting.titled.whole
        around.append(setting.titled)
    return Table(
        title=title,
        columns=printed.columns,
        rows=printed.rows,
        notes=notes or None,
        where=ctx.where(grid, sources_of(around)),
    )
