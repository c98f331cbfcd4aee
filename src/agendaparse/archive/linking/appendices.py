"""Attach appendices that were published as separate files to their report or meeting."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

import pyarrow.compute as pc

from agendaparse.archive.build.collect import Row
from agendaparse.archive.build.writer import select_files, update_files
from agendaparse.archive.linking.standalone import folder_of
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import Catalogue, load_catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.text.appendices import ListedReport, match_by_number, match_by_title, named_item

_MEETING = ("council", "committee", "meeting_date")


@dataclass
class _Papers:
    """The reports and meetings of an archive, without its separate appendices."""

    reports_by_folder: dict[str, list[Row]] = field(default_factory=lambda: defaultdict(list))
    reports_by_council: dict[str, list[Row]] = field(default_factory=lambda: defaultdict(list))
    meetings_by_folder: dict[str, list[Row]] = field(default_factory=lambda: defaultdict(list))


def attach_appendices(store: Store, run: str | None = None) -> None:
    """Write the rows of each separate appendix again if exactly one report or meeting matches it.

    Args:
        store: The archive.
        run: Token of the run that commits, from `lock.locked`.
    """
    catalogue = load_catalogue(store)
    if appendices := select_files(catalogue, pc.field("appendix").is_valid()):
        papers = _read_papers(catalogue)
        update_files(store, appendices, lambda appendix: _attachment(appendix, papers), run)


def _read_papers(catalogue: Catalogue) -> _Papers:
    papers = _Papers()
    folders: dict[str, set[str]] = defaultdict(set)
    for file in _rows(catalogue, "files", "source", "appendix"):
        if file["appendix"] is None:
            folders[file["pack"]].add(folder_of(file))
    for meeting in _rows(catalogue, "meetings", "source", *_MEETING):
        for folder in folders[meeting["pack"]]:
            papers.meetings_by_folder[folder].append(meeting)
    for report in _rows(catalogue, "reports", "id", "title", "agenda_item", "appendices", *_MEETING):
        for folder in folders[report["pack"]]:
            papers.reports_by_folder[folder].append(report)
        if folders[report["pack"]]:
            papers.reports_by_council[report["council"]].append(report)
    return papers


def _rows(catalogue: Catalogue, table: str, *columns: str) -> Iterator[Row]:
    return (row for part in read_parts(catalogue, table, ("pack", *columns)) for row in part.to_pylist())


def _attachment(appendix: Row, papers: _Papers) -> Row:
    """The columns of `files` that attach an appendix; empty unless exactly one paper matches."""
    heading, folder = appendix["appendix"], folder_of(appendix)
    in_folder = [row for row in papers.reports_by_folder[folder] if _may_belong(appendix, row)]
    of_council = papers.reports_by_council[appendix["council"]] if appendix["council"] else []
    for reports in (in_folder, [row for row in of_council if _may_belong(appendix, row)]):
        if report := _only([reports[index] for index in match_by_title(heading, _listed(reports))]):
            return _to_report(appendix, report, "pack")
    meetings = _meetings_served(papers.meetings_by_folder[folder])
    if len({tuple(row[name] for name in _MEETING) for row in meetings}) > 1:
        return {}  # a folder with the papers of several meetings is no evidence
    if report := _only([in_folder[index] for index in match_by_number(heading, _listed(in_folder))]):
        return _to_report(appendix, report, "folder")
    if meetings and _may_belong(appendix, meetings[0]):
        item = appendix["agenda_item"] or named_item(heading)
        return _to_meeting(appendix, meetings[0], "folder") | {"agenda_item": item}
    return {}


def _meetings_served(meetings: Sequence[Row]) -> list[Row]:
    """The meetings that a folder's papers are for. Minutes beside an agenda or report are of an earlier meeting."""
    by_source = ([row for row in meetings if row["source"] == source] for source in ("agenda", "report", "minutes"))
    return next(filter(None, by_source), [])


def _to_report(appendix: Row, report: Row, evidence: str) -> Row:
    attached = {"appendix_to": report["id"], "agenda_item": report["agenda_item"], "item_title": report["title"]}
    return attached | _to_meeting(appendix, report, evidence)


def _to_meeting(appendix: Row, paper: Row, evidence: str) -> Row:
    columns: Row = {}
    if paper["council"] and not appendix["council"]:
        columns |= {"council": paper["council"], "council_from": "pack"}
    if paper["committee"] and paper["meeting_date"]:
        columns |= {"committee": paper["committee"], "meeting_date": paper["meeting_date"], "meeting_from": evidence}
    return columns


def _may_belong(appendix: Row, paper: Row) -> bool:
    """Whether the council and date that are known of an appendix agree with another paper's."""
    names = ("council", "meeting_date")
    return all(appendix[name] is None or paper[name] is None or appendix[name] == paper[name] for name in names)


def _only(reports: Sequence[Row]) -> Row | None:
    """The report, if there is only one. Its copies in several editions of a pack count as one."""
    different = {(row["title"], *(row[name] for name in _MEETING)) for row in reports}
    return min(reports, key=lambda row: (row["agenda_item"] is None, row["id"])) if len(different) == 1 else None


def _listed(reports: Sequence[Row]) -> list[ListedReport]:
    return [ListedReport(row["title"], row["agenda_item"], row["appendices"] or ()) for row in reports]
