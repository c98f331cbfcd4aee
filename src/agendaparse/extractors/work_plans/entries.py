"""Read the title, date and flags of the item in one row of a plan."""

from typing import NamedTuple

from agendaparse.document import Cell
from agendaparse.extractors.work_plans.rows import PlanRow, cell_parts
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.tables.plan_columns import read_access, read_key_decision
from agendaparse.grammar.text import fold

SUMMARY_WORDS = ("summary", "description", "purpose")  # in the header of titles that have a summary below them


class PlannedItem(NamedTuple):
    """What one row of a plan says. A text that it does not print is empty."""

    row: PlanRow
    title: str
    summary: str
    date: str
    decision_taker: str
    key_decision: bool | None
    exempt: bool | None


def planned_item(row: PlanRow) -> PlannedItem:
    """Read a row, whose cells may each hold several values."""
    title, summary, flags = split_title(row.cells.get("title"), row.header)
    key = [read_key_decision(row.text("key")), *(read_key_decision(text, flag=True) for text in flags)]
    exempt = [read_access(row.text("exempt"))[1], *(read_access(text, flag=True)[1] for text in flags)]
    return PlannedItem(
        row,
        title,
        row.text("summary") or summary,
        *_date_and_decision_taker(row),
        key_decision=next((value for value in key if value is not None), None),
        exempt=next((value for value in exempt if value is not None), None),
    )


def _date_and_decision_taker(row: PlanRow) -> tuple[str, str]:
    """The texts of the two, which one column may hold together: "Cabinet, 3 May 2031"."""
    date = row.date
    taker = row.text("decision_taker")
    if "decision_taker" not in row.cells:
        both = date
    elif "date" not in row.cells:
        both = taker
    else:
        both = ""
    if len(found := find_dates(both)) != 1:
        return date, taker
    start, end = found[0].start, found[0].end
    rest = f"{both[:start]} {both[end:]}".strip(" ,;:/–-")
    return (both[start:end], rest) if both == taker or is_committee(rest) else (date, taker)


def split_title(cell: Cell | None, header: str = "") -> tuple[str, str, list[str]]:
    """Split a cell into title, summary and flags ("Non Key", "Part exempt 3").

    The title is the bold text at the start. Without bold text it is the first paragraph if the header also names a
    summary, and otherwise the whole cell.
    """
    has_summary = any(word in fold(header) for word in SUMMARY_WORDS)
    blocks = cell.blocks if cell is not None else []
    if cell is not None and len(blocks) == 1 and has_summary:
        blocks = [block for part in cell_parts(cell) for block in part.blocks]
    blocks = [block for block in blocks if block.text or block.label]
    is_numbered = not any(block.label for block in blocks[1:])  # the number of its row, not of a list in the cell
    texts, flags = _split_flags([(is_numbered and block.text) or block.full_text for block in blocks])
    bold = next((number for number, block in enumerate(blocks[: len(texts)]) if not block.bold), 0)
    end = bold or (1 if has_summary else len(texts))
    return " ".join(texts[:end]), " ".join(texts[end:]), flags


def _split_flags(texts: list[str]) -> tuple[list[str], list[str]]:
    """Separate the paragraphs at the end of a cell that only say whether a decision is key or exempt."""
    flags: list[str] = []
    while len(texts) > 1:
        count = 2 if len(texts) > 2 and len(texts[-1]) < 3 else 1  # "3", the ground of "Part exempt"
        text = " ".join(texts[-count:])
        if read_key_decision(text, flag=True) is None and not read_access(text, flag=True)[0]:
            break
        texts = texts[:-count]
        flags = [text, *flags]
    return texts, flags
