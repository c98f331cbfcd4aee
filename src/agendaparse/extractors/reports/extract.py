"""From the paper of a report to its record."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Block, Table
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.extractors.rag import holds_status
from agendaparse.extractors.reports.back import appendices_of, background_of
from agendaparse.extractors.reports.body import part_of
from agendaparse.extractors.reports.contacts import contacts_of, portfolio_holders_of
from agendaparse.extractors.reports.implications import (
    equality_of,
    implications_of,
    is_equality_form,
    is_implication,
)
from agendaparse.extractors.reports.recommendations import recommendations_of
from agendaparse.extractors.reports.tables import is_plain, table_of
from agendaparse.extractors.reports.title_block import read_title_block
from agendaparse.grammar.addressed import is_date_line
from agendaparse.grammar.labels import is_generic_title, is_release_status
from agendaparse.models.common import Signatory
from agendaparse.models.report import Part, Report
from agendaparse.models.table import Table as TableRecord
from agendaparse.roles.report.anatomy import Anatomy, Section
from agendaparse.roles.report.captions import Setting, settings_of
from agendaparse.roles.report.flow import flow_of
from agendaparse.roles.report.grids import lists_implications
from agendaparse.roles.report.paragraphs import text_of
from agendaparse.roles.report.parts import read_report
from agendaparse.roles.report.pieces import Flow
from agendaparse.roles.report.titles import names_council
from agendaparse.split.paper import Paper


def extract_report(paper: Paper, appendices: Sequence[Paper], ctx: Context) -> Report:
    """Read an officer report.

    Args:
        paper: The report.
        appendices: The papers that belong to it; their tables are the report's too.
        ctx: For citing and for saying doubts.

    Returns:
        The report; what it does not print is empty.
    """
    anatomy = read_report(paper.items)
    flow, sections, settings = anatomy.flow, anatomy.sections, anatomy.settings
    block = read_title_block(anatomy, paper, ctx)
    appended, left_of_appendices = appendices_of(anatomy.labels, sections)
    background, left_of_background = background_of(anatomy.labels, sections, ctx)
    tables = _tables(flow, sections, settings, ctx)
    for appendix in appendices:
        tables.extend(tables_of(appendix, ctx))
    noted = {id(p) for made, _ in tables if made in settings for p in settings[made].notes}
    left = {id(piece) for piece in (*left_of_appendices, *left_of_background)}
    told = {
        "executive_summary": _text(sections, "summary"),
        "supports": (_text(sections, "supports") or "").rstrip(". ") or None,
        "portfolio_holders": portfolio_holders_of(anatomy, ctx),
        "contact_officers": contacts_of(anatomy, ctx),
        "recommendations": recommendations_of(
            [s for s in sections if s.kind == "recommendations"], ctx, block.committee
        ),
        "reason_for_recommendation": _text(sections, "reason"),
        "purpose": _text(sections, "purpose") or block.purpose,
        "content": _content(anatomy, block, left, noted, ctx),
        "implications": implications_of(sections, ctx),
        "equality": equality_of(flow, ctx),
        "appendices": appended,
        "background_papers": background,
        "signatories": tuple(
            Signatory(name=name, role=role, where=ctx.where(sources_of(pieces)))
            for name, role, pieces in anatomy.signatures
        ),
        "tables": tuple(record for _, record in tables),
        "where": ctx.where(paper.items),
    }
    return block.model_copy(update=told)


def tables_of(paper: Paper, ctx: Context) -> list[tuple[int, TableRecord]]:
    """The plain tables of a paper that is no report itself, such as an appendix."""
    flow = flow_of(paper.items)
    return _tables(flow, [], settings_of(flow), ctx)


def _tables(
    flow: Flow, sections: Sequence[Section], settings: dict[int, Setting], ctx: Context
) -> list[tuple[int, TableRecord]]:
    """Tables of data that have no field of their own."""
    lists = (section for section in sections if section.kind in ("appendices", "background_papers", "contacts"))
    own = {id(item) for section in lists for item in section.items}
    made: list[tuple[int, TableRecord]] = []
    for item in flow:
        if not isinstance(item, Table) or id(item) in own or is_equality_form(item) or lists_implications(item):
            continue
        if not is_plain(item) or holds_status(item):
            continue
        record = table_of(item, settings.get(id(item)), ctx)
        if record is not None:
            made.append((id(item), record))
    return made


def _text(sections: Sequence[Section], kind: str) -> str | None:
    """The whole text under the first heading of a kind."""
    texts = (text_of(section.pieces) for section in sections if section.kind == kind)
    return next(filter(None, texts), None)


def _content(anatomy: Anatomy, block: Report, left: set[int], noted: set[int], ctx: Context) -> tuple[Part, ...]:
    """The parts of the body, and what of other sections no field of the model holds."""
    parts: list[Part] = []
    rest = [piece for piece in anatomy.loose if not _said(piece, block)]
    if rest:
        parts.append(part_of(Section("body"), rest, ctx))
    seen: set[str] = set()
    for index, section in enumerate(anatomy.sections):
        pieces = [piece for piece in section.pieces if id(piece) not in noted]
        whole = section.kind in ("purpose", "implications", "contents")
        if section.kind in ("summary", "reason"):
            whole = section.numbered or section.kind in seen
        elif section.kind in ("implication", "body", "topic"):
            whole = section.numbered or not is_implication(section, anatomy.sections, index)
        seen.add(section.kind)
        if whole:
            if pieces or _heads(anatomy.sections, index):
                parts.append(part_of(section, pieces, ctx))
        elif section.kind in ("appendices", "background_papers"):
            kept = [piece for piece in pieces if id(piece) in left]
            if kept:
                parts.append(part_of(section, kept, ctx))
    if anatomy.footnotes:
        parts.append(part_of(Section("body"), anatomy.footnotes, ctx))
    return tuple(parts)


def _heads(sections: Sequence[Section], index: int) -> bool:
    """Whether a heading without text of its own belongs to the body: not where all under it has fields of its own."""
    section = sections[index]
    if section.words is None or section.labelled:
        return False
    if section.kind != "implications" or section.items:
        return True
    under = takewhile(lambda i: sections[i].grouped, range(index + 1, len(sections)))
    return any(sections[i].numbered or not is_implication(sections[i], sections, i) for i in under)


def _said(piece: Block, block: Report) -> bool:
    """Whether a loose line of the title block is held by a field: title, committee with date, classification."""
    if piece.sources[0].is_a("title") or (block.author is not None and block.author in piece.text):
        return True
    if any(says(piece.text) for says in (is_date_line, is_generic_title, names_council, is_release_status)):
        return True
    if block.reference is not None and block.reference in piece.whole and piece.words <= 4:
        return True
    text = piece.text.casefold()
    committee = (block.committee or "").casefold()
    return bool(committee) and committee in text and len(text) < len(committee) + 60
