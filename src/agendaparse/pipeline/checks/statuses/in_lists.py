"""Report the lists whose entries take their status from the line above: "Three indicators are rated red:"."""

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Block, Item
from agendaparse.extractors.common.context import Context
from agendaparse.grammar.numbers.clause_series import is_first_label
from agendaparse.grammar.numbers.labels import is_next_label
from agendaparse.grammar.tables.stated import listed_status
from agendaparse.grammar.tables.status import mentions_grade, rag_grade
from agendaparse.models import AgendaPack
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.split import Paper

MAX_ENTRIES = 60  # that a warning cites
_WITHOUT_RATINGS = ("minutes", "front_sheet", "work_plan")  # they only discuss those of other papers


def check_rated_lists(paper: Paper, pack: AgendaPack, ctx: Context) -> None:
    """Warn of each rated list, unless the paper's agenda item has rows with its status, which it then repeats."""
    if paper.kind in _WITHOUT_RATINGS:
        return
    for index, lead_in in enumerate(paper.items):
        if not isinstance(lead_in, Block) or not mentions_grade(lead_in.text.lower()):
            continue
        status = rag_grade(listed_status(lead_in.text))
        entries = _entries(lead_in, paper.items[index + 1 : index + 1 + MAX_ENTRIES]) if status else []
        tables = (table for table in pack.rag_tables if table.agenda_item == paper.agenda_item)
        if entries and not any(row.status == status for table in tables for row in table.rows):
            message = f"The list under {quoted(lead_in.text)} is rated {status}, but its entries are in no RAG row."
            ctx.add_diagnostic("table-unclaimed", message, lead_in, entries)


def _entries(lead_in: Block, following: Sequence[Item]) -> Sequence[Item]:
    """The list under a line. After a colon, its entries need no bullets, and only the first is known."""
    first = following[0] if following else None
    if not isinstance(first, Block) or (first.numeral and not is_first_label(first.label)):
        return []
    if first.kind == "paragraph" and lead_in.text.endswith(":"):
        return [first]
    return list(takewhile(lambda item: _is_entry(item, lead_in), following))


def _is_entry(item: Item, lead_in: Block) -> bool:
    """Whether an item is a point under a line, and not the next paragraph or the next point of the same list."""
    if not isinstance(item, Block) or item.kind != "list_item":
        return False
    if lead_in.bullet and item.bullet:
        return item.level > lead_in.level or lead_in.text.endswith(":")
    return "." not in (item.numeral or "") and not is_next_label(lead_in.label, item.label)
