"""Markdown of a pack or any part of it. This implements the `to_markdown` methods of the models."""

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from agendaparse import models
from agendaparse.exporters.markdown import records, syntax
from agendaparse.exporters.markdown.reports import report_blocks
from agendaparse.exporters.markdown.sections import section_blocks, with_minute_headings


def to_markdown(part: object) -> str:
    """Return a pack, section or record as Markdown."""
    write = next(_WRITERS[kind] for kind in type(part).__mro__ if kind in _WRITERS)
    return syntax.document(write(part))


def _pack_blocks(pack: models.AgendaPack) -> Iterator[str]:
    """The text of every section. A pack that was stored without its text is written from its records."""
    if any(section.blocks for section in pack.sections):
        for section in with_minute_headings(pack):
            yield from section_blocks(section)
        return
    if pack.agenda:
        yield "# Agenda"
    for item in pack.agenda:
        yield from records.agenda_item_blocks(item, 2 + item.level)
    yield from map(_without_last_break, (*pack.minutes, *pack.reports, *pack.rag_tables, *pack.work_plans))


def _item_papers_blocks(papers: models.ItemPapers) -> Iterator[str]:
    yield from records.agenda_item_blocks(papers.item)
    for section in papers.sections:
        yield from section_blocks(section, 2)
    if not any(section.blocks for section in papers.sections):
        yield from map(_without_last_break, (*papers.minutes, *papers.reports, *papers.rag_tables, *papers.work_plans))


def _without_last_break(record: models.Record) -> str:
    return to_markdown(record).removesuffix("\n")


_WRITERS: dict[type, Callable[[Any], Iterable[str]]] = {
    models.AgendaPack: _pack_blocks,
    models.ItemPapers: _item_papers_blocks,
    models.Section: section_blocks,
    models.AgendaItem: records.agenda_item_blocks,
    models.Minutes: records.minutes_blocks,
    models.MinuteItem: records.minute_blocks,
    models.Report: report_blocks,
    models.RagTable: records.rag_table_blocks,
    models.WorkPlan: records.work_plan_blocks,
    models.Table: syntax.table,
}
