"""Keep an archive's figures in its search index, so that a query opens no stored result.

A *set* is the sums, or the percentages, of one chunk. It is made when it is first needed, and again by each version of
the parser, whose rules may differ. A *place* has what the figures of one block share on one page.
"""

import sqlite3
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from itertools import count, groupby
from typing import Any, Final

from pydantic import TypeAdapter

from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.search.figure_ranking import Wording, distinct_amount, wordings_of
from agendaparse.archive.query.search.index_file import ROW_BITS
from agendaparse.archive.query.search.tokens import Tokenizer
from agendaparse.archive.query.tables import Tables
from agendaparse.archive.query.views.figures import StoredPapers
from agendaparse.figures.blocks import figures_by_block
from agendaparse.figures.printed import BlockFigures
from agendaparse.models import Where
from agendaparse.models.figure import FigureUnit
from agendaparse.runtime.collector import collector_paused
from agendaparse.utils.grouping import group_by
from agendaparse.version import PARSER_VERSION

MAX_OTHER_PRINTINGS: Final = 20  # of one amount, whose words a figure is found by
EVIDENCE: Final = TypeAdapter(tuple[Where, ...])


def chunks_with_figures(db: sqlite3.Connection, unit: FigureUnit) -> set[str]:
    """Return the names of the chunks whose figures are indexed."""
    sql = "select name from chunks join figure_sets on chunk = number where unit = ? and parser = ?"
    return {name for (name,) in db.execute(sql, [unit, PARSER_VERSION])}


def remove_figures(db: sqlite3.Connection, chunk_number: int) -> None:
    """Drop the figures of a chunk. Their words stay, as those of its text do."""
    for (number,) in db.execute("delete from figure_sets where chunk = ? returning id", [chunk_number]).fetchall():
        for table in ("figures", "figure_places"):
            db.execute(f"delete from {table} where id between ? and ?", _id_range(number))


@collector_paused()
def add_figures(db: sqlite3.Connection, tables: Tables, chunk_number: int, unit: FigureUnit) -> None:
    """Index the figures of a chunk whose text is indexed."""
    sql = "insert into figure_sets (chunk, unit, parser) values (?, ?, ?)"
    number = db.execute(sql, [chunk_number, unit, PARSER_VERSION]).lastrowid
    assert number is not None
    ids = count(number << ROW_BITS)
    tokens = cache(Tokenizer().__call__)
    parts = _parts(db, chunk_number)
    packs = dict.fromkeys(pack for pack, *_ in parts if pack in tables.json_names)
    papers = StoredPapers(tables, packs)
    for sha256 in packs:
        blocks = list(figures_by_block(papers.load_alone(sha256), unit))
        by_id: dict[int, Wording] = {}
        for block, wordings in zip(blocks, wordings_of(blocks, tokens), strict=True):
            owner = papers.owner(sha256, block)
            if (part := _part_of(owner, parts)) is not None:
                by_id.update(_add_block(db, block, wordings, part, owner["id"], ids))
        db.executemany("insert into figure_words (rowid, label, context) values (?, ?, ?)", _words(by_id))


def _parts(db: sqlite3.Connection, chunk_number: int) -> dict[tuple[Any, ...], int]:
    """A part of the index for each pack and meeting of a chunk. The filters of a search apply to parts."""
    sql = "select pack, council, committee, date, is_minutes, id from parts where id between ? and ?"
    return {tuple(key): part for *key, part in db.execute(sql, _id_range(chunk_number))}


def _part_of(owner: Row, parts: Mapping[tuple[Any, ...], int]) -> int | None:
    key = tuple(str(owner[name] or "") for name in ("pack", "council", "committee", "meeting_date"))
    is_minutes = "/minutes/" in owner["id"]
    return parts.get((*key, is_minutes), parts.get((*key, not is_minutes)))


def _add_block(
    db: sqlite3.Connection, block: BlockFigures, wordings: Sequence[Wording], part: int, record: str, ids: Iterator[int]
) -> dict[int, Wording]:
    """Store the places and the figures of a block, and return the wording of each figure by its id."""
    by_id = {}
    flags = block.is_table, block.exempt, block.from_picture
    titles = block.title, wordings[0].title, wordings[0].context
    for where, figures in groupby(zip(block.figures, wordings, strict=True), lambda figure: figure[0].where):
        place = next(ids)
        values = place, part, record, block.passage.section_index, EVIDENCE.dump_json(where), *flags, *titles
        db.execute("insert into figure_places values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", values)
        for printed, wording in figures:
            row_id = next(ids)
            by_id[row_id] = wording
            *ranked_by, _title, _context = wording
            row = row_id, place, *ranked_by, printed.text, printed.label, printed.clause, printed.group
            db.execute("insert into figures values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", row)
    return by_id


def _words(wordings: Mapping[int, Wording]) -> Iterator[tuple[int, str, str]]:
    """The words to find each figure of a paper by. One with a year also has those of its printings without one."""
    undated = (wording for wording in wordings.values() if not wording.year and distinct_amount(wording.amount))
    by_amount = group_by(undated, lambda wording: distinct_amount(wording.amount))
    for row_id, wording in wordings.items():
        others = by_amount.get(distinct_amount(wording.amount), [])[:MAX_OTHER_PRINTINGS] if wording.year else []
        same = [wording, *others]
        yield row_id, "".join(each.label + each.title for each in same), "".join(each.context for each in same)


def _id_range(number: int) -> tuple[int, int]:
    return number << ROW_BITS, ((number + 1) << ROW_BITS) - 1
