"""Merge the packs of one meeting into one."""

import datetime as dt
import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from agendaparse.extractors.resolve import resolve_minutes
from agendaparse.matching.appendix_titles import entry_with_label, is_only_label
from agendaparse.matching.copies.editions import Edition, Kind, MeetingFile, agendas_in_order
from agendaparse.matching.copies.records import MIN_SAME_TEXT, Copy, describe, find_copies
from agendaparse.matching.exempt import with_exempt_flags
from agendaparse.matching.notices import change_in, notice_in, with_status
from agendaparse.matching.papers import label_in
from agendaparse.matching.titles import spaced_stem
from agendaparse.models import AgendaItem, AgendaPack, Diagnostic, Meeting, Minutes, Section, Source
from agendaparse.models.agenda import full_numbers
from agendaparse.models.minute_links import new_positions, relinked
from agendaparse.models.navigation import SectionIndex, file_of
from agendaparse.models.pack import minor_version
from agendaparse.pipeline.checks.quality import merged_quality
from agendaparse.pipeline.merge.agendas import merge_diagnostic, merged_agenda, merged_meeting
from agendaparse.pipeline.merge.appendices import reports_without_appendices
from agendaparse.pipeline.merge.items import assign_items
from agendaparse.pipeline.merge.provenance import file_names, from_file
from agendaparse.pipeline.merge.sittings import by_meeting, require_one_meeting, with_other_meeting


def merge_packs(packs: Sequence[AgendaPack], *, are_attachments: bool = False) -> AgendaPack:
    """Merge the results for several files of one meeting.

    The agenda and meeting come from the current front sheet, with additions from other editions and supplements.
    Minutes, reports and tables that are in two files are kept once, in the current edition. All evidence names its
    file, and PDF pages are those of that file. Contradictions between files become diagnostics. The order of the files
    does not matter.

    Args:
        packs: The result for each file; at least one.
        are_attachments: Whether they came in one e-mail. Otherwise the agendas of two meetings raise `UsageError`.

    Returns:
        The merged pack. A single pack is returned unchanged.
    """
    if len(packs) == 1:
        return packs[0]
    diagnostics: list[Diagnostic] = []
    distinct = _distinct_files(packs, diagnostics)
    if not are_attachments:
        require_one_meeting(distinct)
    own, *others = by_meeting(distinct, diagnostics)
    merged, ordered = _merged(own, diagnostics)
    for files in others:
        other, more = _merged(files, diagnostics)
        merged = with_other_meeting(merged, other)
        ordered = ordered + more
    from_files = (
        diagnostic
        for pack in ordered
        for diagnostic in relinked(pack.diagnostics, new_positions(pack.minutes, merged.minutes))
    )
    merged = merged.model_copy(update={"source": _merged_source(ordered), "diagnostics": (*diagnostics, *from_files)})
    merged = with_exempt_flags(merged)  # only now are the papers of an item, and its agenda, together
    return merged.model_copy(update={"quality": merged_quality(merged)}) if all(p.quality for p in ordered) else merged


def _merged(files: Sequence[MeetingFile], diagnostics: list[Diagnostic]) -> tuple[AgendaPack, list[AgendaPack]]:
    """The records of one meeting, and its files in the order of a pack."""
    files = _front_sheets_first(files)
    meeting = merged_meeting([file.pack for file in files], diagnostics)
    items, (lead, *others) = assign_items(files, meeting)
    agenda = merged_agenda(items, [file.pack for file in files], diagnostics)
    files = [lead, *sorted(others, key=lambda file: _place_in_pack(file.pack, agenda))]
    ordered = [file.pack for file in files]
    reports = _without_copies(files, "reports", diagnostics)
    merged = AgendaPack(
        source=lead.pack.source,
        meeting=meeting,
        membership=next((pack.membership for pack in ordered if pack.membership), ()),
        agenda=agenda,
        minutes=_without_copies(files, "minutes", diagnostics),
        reports=tuple(sorted(reports, key=lambda report: _agenda_index(agenda, report.agenda_item))),
        rag_tables=_without_copies(files, "rag_tables", diagnostics),
        work_plans=_without_copies(files, "work_plans", diagnostics),
        sections=tuple(section for pack in ordered for section in pack.sections),
        corrections=tuple(correction for pack in ordered for correction in pack.corrections),
        parts=lead.pack.parts,
    )
    minutes = tuple(_resolved_minutes(merged, lead.pack.meeting))
    update = {
        "schema_version": min((pack.schema_version for pack in ordered), key=minor_version),
        "meeting": meeting and with_status(meeting, ordered, minutes),
        "minutes": minutes,
        "reports": reports_without_appendices(merged),
        "sections": _with_listed_titles(merged),
    }
    return merged.model_copy(update=update), ordered


def _with_listed_titles(merged: AgendaPack) -> tuple[Section, ...]:
    """The sections, with the title that its report lists for each appendix that has only a label.

    Each is matched alone, because the order of files says nothing about the order of the list.
    """
    index = SectionIndex(merged)
    titled = {}
    for report in merged.reports:
        for section in index.appendices_of(report):
            label = label_in(spaced_stem(file_of(section) or "")) or label_in(section.title or "")
            if label and is_only_label(section.title):
                title = entry_with_label(report.appendices, label)
                titled[id(section)] = section.model_copy(update={"title": title or section.title})
    return tuple(titled.get(id(section), section) for section in merged.sections)


def _resolved_minutes(merged: AgendaPack, meeting: Meeting | None) -> Iterator[Minutes]:
    sections = SectionIndex(merged)
    for minutes in merged.minutes:
        yield resolve_minutes(minutes, None if sections.is_in_later_pack(minutes) else meeting)


def _distinct_files(packs: Sequence[AgendaPack], diagnostics: list[Diagnostic]) -> list[MeetingFile]:
    """One file for each content, in an order that does not depend on the caller's."""
    files: dict[str, MeetingFile] = {}
    for pack, name in sorted(zip(packs, file_names(packs), strict=True), key=lambda pair: _file_order(pair[0])):
        if pack.source.sha256 in files:
            diagnostics.append(merge_diagnostic("document-repeated", f"{name} has the same content as another file."))
        else:
            files[pack.source.sha256] = MeetingFile(from_file(pack, name), pack.source.name or "")
    changes = (change_in(notice_in(pack, pack.source.name), _date_of(pack)) for pack in packs)
    last = max((pack.meeting.date for pack in packs if pack.meeting and pack.meeting.date), default=dt.date.min)
    moves = (change for change in changes if change and change.kind == "moved")
    old_dates = {move.date for move in moves if move.date and (move.moved_to or move.date < last)}
    return [replace(file, for_old_date=_date_of(file.pack) in old_dates) for file in files.values()]


def _file_order(pack: AgendaPack) -> tuple[dt.date, str, str]:
    return _date_of(pack) or dt.date.max, pack.source.name or "", pack.source.sha256


def _date_of(pack: AgendaPack) -> dt.date | None:
    return next(
        (record.date for record in (pack.meeting, *pack.minutes, *pack.reports) if record and record.date), None
    )


def _front_sheets_first(files: Sequence[MeetingFile]) -> list[MeetingFile]:
    others = sorted((file for file in files if not file.pack.agenda), key=lambda file: file.pack.meeting is None)
    return [*(agenda.file for agenda in agendas_in_order(files)), *others]


def _place_in_pack(pack: AgendaPack, agenda: Sequence[AgendaItem]) -> tuple[int, bool]:
    """Sort key: front sheets, then the papers in the order of the agenda, each report before its appendices."""
    first = next((section for section in pack.sections if section.kind != "blank"), None)
    if pack.meeting or pack.agenda:
        return -1, False
    return _agenda_index(agenda, first.agenda_item if first else None), first is None or first.kind != "report"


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


def _without_copies(files: Sequence[MeetingFile], kind: Kind, diagnostics: list[Diagnostic]) -> tuple[Any, ...]:
    """The records of one kind. Each that is repeated is kept in its current edition, where it first occurs."""
    records = {
        Edition(file, kind, index, getattr(record, "agenda_item", None)): record
        for file in files
        for index, record in enumerate(getattr(file.pack, kind))
    }
    kept_as = {edition: edition for edition in records}
    for copy in find_copies(list(records)):
        kept = records[copy.preferred]
        other = records[copy.edition]
        if copy.conflicts:
            diagnostics.append(merge_diagnostic("editions-conflict", copy.warning(), kept, other))
        if copy.is_kept:
            continue
        diagnostics.append(merge_diagnostic("document-repeated", _kept_once(copy), kept, other))
        if copy.reason is None and copy.overlap < MIN_SAME_TEXT:
            message = f"{describe(copy.edition)} differs between two files; the fuller version was kept."
            diagnostics.append(merge_diagnostic("files-disagree", message, kept, other))
        missing = (name for name in ("agenda_item", "pages", "report") if not getattr(kept, name, True))
        records[copy.preferred] = kept.model_copy(update={name: getattr(other, name) for name in missing})
        kept_as[copy.edition] = copy.preferred
    return tuple(records[edition] for edition in dict.fromkeys(kept_as.values()))


def _kept_once(copy: Copy) -> str:
    message = f"{describe(copy.edition)} is in two files and was kept once."
    if copy.differs and copy.reason:
        return f"{message} They differ ({copy.differs[0]}), and the first is preferred because {copy.reason}."
    return message


def _agenda_index(agenda: Sequence[AgendaItem], item: str | None) -> int:
    return next((i for i, number in enumerate(full_numbers(agenda)) if number and number == item), len(agenda))
