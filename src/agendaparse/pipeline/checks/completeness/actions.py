"""Check that a table, column or list of actions in minutes gave actions."""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.tables import MAX_HEADER_CHARS, column_kind, reviews_earlier_actions
from agendaparse.grammar.names.titles import SHORT_CLLR
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import has_digits
from agendaparse.models import Diagnostic, Evidence, Minutes, SectionBlock, Table
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.completeness.printed import Blocks, key_of, without_ignored
from agendaparse.pipeline.checks.minute_finder import MinuteFinder

SPARE_ROWS = 1  # of a table, which may be a remark or the rest of the row above
BLOCKS_PER_ACTION = 2  # at most, in a column or list
MIN_COLUMN_ENTRIES = 2  # a single text on the right may be a signature
MIN_COLUMN_LEFT_PT = 330  # a column of actions is in the right half of the page
HEADER_INDENT_PT = 40  # by which a centred header may start after its entries
COMPARED_CHARS = 20  # at the start of an action

_HEADING = regex.compile(
    r"""(?ix) (?: \w+\ ?(?:and|&|/)\ ? | (?:new|agreed|summary\ of)\  )?     # Decisions and; Summary of
    actions? (?: \ (?: points? | items | list | log | summary | by | required | arising | agreed
                      | to\ be\ taken ) ){0,2} \W*"""
)
_TASK_HEADER = regex.compile(r"(?i)\b(?:actions?(?! taken)|tasks?|what|to do)\b")
_OWNER_HEADER = regex.compile(r"(?i)\b(?:(?<!from )whom?|by$|owner|lead|responsib|assigned)")
_DONE = regex.compile(r"(?i)\b(?:completed?|done|closed|actioned)\b")
_TASK = regex.compile(r"\b(?:to|will) \p{Ll}")
_ASSIGNMENT = regex.compile(
    r"""(?x) (?!No\b|None|Nothing) (?: (?:\p{Lu}\S*+|and|the|&)\  ){1,8}
    (?: (?:was\ )? (?:agreed|asked|offered)\  )? (?:to|will)\ \p{Ll}     # Cllr Ash and the Clerk to write
    """
)
_OWNER = regex.compile(rf"(?:\p{{Lu}}{{2,3}}|Clerk|{SHORT_CLLR})\b")


class _PrintedAction(NamedTuple):
    """A printed task or its owner."""

    text: str
    where: Evidence


def check_actions(minutes: Minutes, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report a table, column or list that has clearly more entries than the minutes have actions.

    Numbers are compared, and not texts, because a summary may reword the actions that are printed under each item.
    Tasks in sentences are not counted, because they would hide a lost table.
    """
    actions = [action for action in minutes.actions() if action.basis == "cue"]
    blocks = without_ignored(blocks)
    found = len(actions)
    allowance = SPARE_ROWS if actions else 0
    tables = (rows for rows in _tables(blocks) if len(rows) > found + allowance)
    others = (entries for entries in _columns_and_lists(blocks) if len(entries) > BLOCKS_PER_ACTION * found)
    long_lists = [*tables, *others]
    if not long_lists:
        return
    starts = [key_of(action.text)[:COMPARED_CHARS] for action in minutes.actions()]
    for entries in long_lists:
        first = next((entry for entry in entries if not contains_any(key_of(entry.text), starts)), None)
        if first is None and len(starts) > found:  # each was read as a sentence
            continue
        first = first or entries[0]
        yield Diagnostic(
            code="action-unclaimed",
            message=f"{quoted(first.text)} seems to be an action, which was not extracted. "
            f"Its list has {len(entries)}, and the minutes gave {found} marked as actions.",
            item_index=MinuteFinder(minutes.items, blocks).index_of(first.text),
            where=first.where[:1],
            counts={"cues": len(entries), "found": found},
        )
        return


def _tables(blocks: Blocks) -> Iterator[list[_PrintedAction]]:
    """The open tasks of each table of actions, unless it reviews those of an earlier meeting."""
    above = ""
    for block in blocks:
        if block.table is None:
            above = block.text
        elif not reviews_earlier_actions(caption := block.table.title or above):
            is_summary = _HEADING.fullmatch(caption) is not None
            yield [_PrintedAction(task, block.where) for task in _open_tasks(block.table, is_summary=is_summary)]


def _columns_and_lists(blocks: Blocks) -> Iterator[list[_PrintedAction]]:
    """The entries below each heading such as "Action": a list if it is on the left, and a column if on the right."""
    has_column = False
    for index, block in enumerate(blocks):
        if len(block.text) <= MAX_HEADER_CHARS and _HEADING.fullmatch(block.text):
            if _left(block) < MIN_COLUMN_LEFT_PT:
                yield _list_below(blocks, index)
            elif not has_column:  # its header may be repeated on each page
                has_column = True
                yield _column_below(block, blocks[index + 1 :])


def _open_tasks(table: Table, *, is_summary: bool) -> Iterator[str]:
    """The tasks in a table that has columns for a task and its owner.

    A row with an update is from an earlier meeting. It counts only in a summary of what is still to be done.
    """
    header, *rows = [row for row in (table.columns, *table.rows) if any(row)] or [()]
    names = [name.strip(" :?") if len(name) <= MAX_HEADER_CHARS else "" for name in header]
    owners = [column for column, name in enumerate(names) if _OWNER_HEADER.search(name)]
    tasks = [column for column, name in enumerate(names) if _TASK_HEADER.search(name) and column not in owners]
    if not (owners and tasks) or any(column_kind(name) == "other_table" for name in names):
        return
    statuses = [column for column, name in enumerate(names) if column_kind(name) == "status"]
    for row in rows:
        status = _longest(row, statuses)
        is_open = not status or (is_summary and not _DONE.search(status))
        task = _longest(row, tasks) or _longest(row, owners)  # without vertical rules, a row may be in one cell
        if is_open and " " in task and task not in header:
            yield task


def _longest(row: Sequence[str], columns: Sequence[int]) -> str:
    return max((cell for column, cell in enumerate(row) if column in columns), key=len, default="")


def _list_below(blocks: Blocks, heading: int) -> list[_PrintedAction]:
    """The tasks directly below a heading such as "Action points". Under it may also be a discussion of the list."""
    below = (blocks[index] for index in range(heading + 1, len(blocks)))
    tasks = list(takewhile(lambda block: block.kind != "heading" and _TASK.search(block.text), below))
    return [_PrintedAction(block.text, block.where) for block in tasks] if any(map(_is_task, tasks)) else []


def _is_task(block: SectionBlock) -> bool:
    """Whether a block starts with who is to act, or is a point of a list without numbers."""
    return _ASSIGNMENT.match(block.text) is not None or (
        block.kind == "list_item" and not has_digits(block.label or "")
    )


def _column_below(header: SectionBlock, blocks: Blocks) -> list[_PrintedAction]:
    """The tasks or owners below the header of a column of actions. Many such columns are left empty."""
    below = (block for block in blocks if _left(block) >= _left(header) - HEADER_INDENT_PT)
    entries = [
        _PrintedAction(block.text, block.where)
        for block in below
        if _TASK.search(block.text) or _OWNER.match(block.text)
    ]
    return entries if len(entries) >= MIN_COLUMN_ENTRIES else []


def _left(block: SectionBlock) -> float:
    return block.where[0].bbox[0] if block.where and block.where[0].bbox else 0
