"""Turn the rows of a plan into register entries, and group their titles by meeting date."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block, Cell
from agendaparse.document.blocks import is_bullet
from agendaparse.extractors.context import Context
from agendaparse.extractors.workplans.rows import PlanRow, cell_parts
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.tables.plan_columns import read_access, read_key
from agendaparse.grammar.tables.plan_dates import printed_date
from agendaparse.grammar.text import fold
from agendaparse.models.workplan import RegisterEntry, WorkPlanEntry

SUMMARY_WORDS = ("summary", "description", "purpose")  # in the header of titles that have a summary below them


def entries_by_date(rows: Sequence[PlanRow], register: Sequence[RegisterEntry], ctx: Context) -> list[WorkPlanEntry]:
    """The titles planned for each date, in order of first appearance.

    Args:
        rows: The rows of a plan.
        register: The entry of each row.
        ctx: Cites evidence.
    """
    days: dict[object, list[int]] = {}
    for number, entry in enumerate(register):
        days.setdefault(entry.date or entry.date_raw, []).append(number)
    return [
        WorkPlanEntry(
            date=register[numbers[0]].date,
            date_raw=register[numbers[0]].date_raw,
            items=tuple(register[number].title for number in numbers if register[number].title),
            where=ctx.where(cell for number in numbers for cell in rows[number].cells.values()),
        )
        for numbers in days.values()
    ]


def register_entry(row: PlanRow, ctx: Context) -> RegisterEntry:
    """The register entry of a row."""
    title, summary, marks = split_title(row.cells.get("title"), row.header)
    key = read_key(row.text("key")) if "key" in row.cells else None
    exempt = read_access(row.text("exempt"))[1] if "exempt" in row.cells else None
    for mark in marks:
        key = read_key(mark, mark=True) if key is None else key
        said, private = read_access(mark, mark=True)
        exempt = private if said and exempt is None else exempt
    date, taker = row.date, row.text("decision_taker")
    both = date if "decision_taker" not in row.cells else taker if "date" not in row.cells else ""
    if len(days := find_dates(both)) == 1:  # "Decision maker and date"
        (day,) = days
        rest = f"{both[: day.start]} {both[day.end :]}".strip(" ,;:/–-")
        if both == taker or is_committee(rest):
            date, taker = both[day.start : day.end], rest
    return RegisterEntry(
        title=title,
        date=printed_date(date),
        date_raw=date or None,
        decision_taker=taker or None,
        lead_officer=row.text("lead_officer") or None,
        kind=row.text("kind") or None,
        key_decision=key,
        exempt=exempt,
        summary=row.text("summary") or summary or None,
        cells=row.named,
        where=ctx.where(row.cells.values()),
    )


def split_title(cell: Cell | None, header: str = "") -> tuple[str, str, list[str]]:
    """Split a cell into title, summary and flags ("Non Key", "Part exempt 3").

    The title is the bold text at the start. Without bold text it is the first paragraph if the header also names a
    summary, and otherwise the whole cell.
    """
    promised = any(word in fold(header) for word in SUMMARY_WORDS)
    if cell is not None and len(cell.blocks) == 1 and promised:
        cell = replace(cell, blocks=[block for part in cell_parts(cell) for block in part.blocks])
    blocks = [block for block in cell.blocks if block.text or block.label] if cell is not None else []
    texts = list(map(_whole, blocks))
    marks: list[str] = []
    while len(texts) > 1:
        lines = 2 if len(texts) > 2 and len(texts[-1]) < 3 else 1  # "3", the ground of "Part exempt"
        mark = " ".join(texts[-lines:])
        if read_key(mark, mark=True) is None and not read_access(mark, mark=True)[0]:
            break
        marks.insert(0, mark)
        del texts[-lines:]
    bold = next((number for number, block in enumerate(blocks[: len(texts)]) if not block.bold), 0)
    if not bold:
        bold = 1 if promised else len(texts)
    return " ".join(texts[:bold]), " ".join(texts[bold:]), marks


def _whole(block: Block) -> str:
    return f"{block.label} {block.text}".strip() if block.label and not is_bullet(block.label) else block.text
