"""Merge the packs of one meeting into one."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Sequence
from typing import TypeVar

from agendaparse.checks.quality import merged_quality
from agendaparse.extractors.resolve import resolve_minutes
from agendaparse.grammar.text import fold, folded_words
from agendaparse.merge.agendas import lead_pack, merge_agendas, merge_diagnostic, merge_meetings
from agendaparse.merge.items import assign_items
from agendaparse.merge.provenance import file_names, from_file
from agendaparse.models import AgendaItem, AgendaPack, Diagnostic, Minutes, RagTable, Report, Source, WorkPlan
from agendaparse.models.texts import texts_in

MIN_COPY_SIMILARITY = 0.85  # share of words that two copies of one document have in common

_IDENTIFYING_FIELDS: dict[type, tuple[str, ...]] = {
    Minutes: ("date", "committee"),
    Report: ("title", "reference", "date"),
    RagTable: ("title",),
    WorkPlan: ("title", "as_at"),
}

R = TypeVar("R", Minutes, Report, RagTable, WorkPlan)


def merge_packs(packs: Sequence[AgendaPack]) -> AgendaPack:
    """Merge the results for several files of one meeting.

    The agenda and meeting come from the front sheet, with additions from supplements. Minutes, reports and tables that
    are in two files are kept once, in the fuller version. All evidence names its file, and PDF pages are those of that
    file. Contradictions between files become diagnostics.

    Args:
        packs: The result for each file; at least one.

    Returns:
        The merged pack. A single pack is returned unchanged.
    """
    diagnostics: list[Diagnostic] = []
    distinct: list[AgendaPack] = []
    for pack, name in zip(packs, file_names(packs), strict=True):
        if any(pack.source.sha256 == known.source.sha256 for known in distinct):
            diagnostics.append(merge_diagnostic("document-repeated", f"{name} has the same content as another file."))
            continue
        distinct.append(from_file(pack, name))
    if len(packs) == 1:
        return packs[0]
    lead = lead_pack(distinct)
    others = [pack for pack in distinct if pack is not lead]
    agenda = merge_agendas(lead.agenda, (pack.agenda for pack in others), diagnostics)
    meeting = merge_meetings(lead.meeting, (pack.meeting for pack in others), diagnostics)
    ordered = assign_items([lead, *others], meeting)
    reports = _drop_copies([one for pack in ordered for one in pack.reports], diagnostics)
    minutes = _drop_copies([one for pack in ordered for one in pack.minutes], diagnostics)
    merged = AgendaPack(
        source=_merged_source(ordered),
        meeting=meeting,
        membership=next((pack.membership for pack in ordered if pack.membership), ()),
        agenda=agenda,
        minutes=resolve_minutes(minutes, lead.meeting),
        reports=tuple(sorted(reports, key=lambda report: _agenda_index(agenda, report.agenda_item))),
        rag_tables=_drop_copies([table for pack in ordered for table in pack.rag_tables], diagnostics),
        work_plans=_drop_copies([plan for pack in ordered for plan in pack.work_plans], diagnostics),
        sections=tuple(section for pack in ordered for section in pack.sections),
        corrections=tuple(correction for pack in ordered for correction in pack.corrections),
        parts=lead.parts,
    )
    from_files = (diagnostic for pack in ordered for diagnostic in pack.diagnostics)
    merged = merged.model_copy(update={"diagnostics": (*diagnostics, *from_files)})
    return merged.model_copy(update={"quality": merged_quality(merged)}) if all(p.quality for p in distinct) else merged


def _merged_source(packs: Sequence[AgendaPack]) -> Source:
    """The leading file's source, extended to list all files. Its hash combines their hashes."""
    combined = hashlib.sha256("".join(sorted(pack.source.sha256 for pack in packs)).encode()).hexdigest()
    counts = [pack.source.page_count for pack in packs if pack.source.page_count is not None]
    layers = {pack.source.text_layer for pack in packs}
    return packs[0].source.model_copy(
        update={
            "sha256": combined,
            "page_count": sum(counts) if counts else None,
            "text_layer": layers.pop() if len(layers) == 1 else "mixed",
            "files": tuple(pack.source for pack in packs),
        }
    )


def _drop_copies(records: Sequence[R], diagnostics: list[Diagnostic]) -> tuple[R, ...]:
    """Keep the fuller version of each repeated record, at the position of its first occurrence."""
    kept: list[R] = []
    for record in records:
        index = next(
            (i for i, known in enumerate(kept) if _in_different_files(known, record) and _is_copy(known, record)), None
        )
        if index is None:
            kept.append(record)
            continue
        known = kept[index]
        diagnostics.append(
            merge_diagnostic(
                "document-repeated", f"{_describe(record)} is in two files and was kept once.", known, record
            )
        )
        if not _same_words(known, record):
            differs = f"{_describe(record)} differs between two files; the fuller version was kept."
            diagnostics.append(merge_diagnostic("files-disagree", differs, known, record))
        first, second = (
            (known, record) if _word_counts(known).total() >= _word_counts(record).total() else (record, known)
        )
        assignment = {
            name: getattr(second, name) for name in ("agenda_item", "pages", "report") if hasattr(second, name)
        }
        kept[index] = first.model_copy(update={k: v for k, v in assignment.items() if v and not getattr(first, k)})
    return tuple(kept)


def _in_different_files(a: R, b: R) -> bool:
    """Whether two records come from different files. Similar records within one file are not copies."""
    return not {where.file for where in a.where} & {where.file for where in b.where}


def _is_copy(a: R, b: R) -> bool:
    """Whether two records are the same document: no identifying field differs, and the name or text matches."""
    names = [(getattr(a, name), getattr(b, name)) for name in _IDENTIFYING_FIELDS[type(a)]]
    if any(x and y and fold(str(x)) != fold(str(y)) for x, y in names):
        return False
    return (isinstance(a, (Minutes, Report)) and all(names[0])) or _same_words(a, b)


def _same_words(a: R, b: R) -> bool:
    first, second = _word_counts(a), _word_counts(b)
    return 2 * (first & second).total() >= MIN_COPY_SIMILARITY * (first.total() + second.total())


def _word_counts(record: R) -> Counter[str]:
    """Count the words of a record, ignoring the fields that come from the surrounding pack."""
    unassigned = record.model_copy(update={"agenda_item": None, "report": None})
    return Counter(word for text in texts_in(unassigned) for word in folded_words(text))


def _describe(record: Minutes | Report | RagTable | WorkPlan) -> str:
    if isinstance(record, Minutes):
        return f"The set of minutes of {record.date or 'an unknown date'}"
    kind = {"Report": "report", "RagTable": "table", "WorkPlan": "work plan"}[type(record).__name__]
    return f"The {kind} {record.title!r}"


def _agenda_index(agenda: Sequence[AgendaItem], item: str | None) -> int:
    return next((i for i, known in enumerate(agenda) if known.number and known.number == item), len(agenda))
