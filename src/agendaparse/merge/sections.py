"""Assign the sections of reports and appendices that were published as separate files to their agenda item."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.models import AgendaPack, Report, Section
from agendaparse.models.navigation import file_of
from agendaparse.text.appendices import ListedReport, appendix_heading, match_by_number, match_by_title, named_item


def assign_sections(packs: Sequence[AgendaPack], reports: Sequence[Report]) -> Iterator[Section]:
    """Yield the sections of all files.

    Args:
        packs: The files of one meeting, with the file's name in all evidence.
        reports: Their reports, already assigned to agenda items.
    """
    headings = [appendix_heading(pack) for pack in packs]
    appendix_files = {_file(pack) for pack, heading in zip(packs, headings, strict=True) if heading}
    main_reports = [report for report in reports if file_of(report) not in appendix_files]
    for pack, heading in zip(packs, headings, strict=True):
        update: dict[str, str | None] = {}
        if heading is not None:
            update = {"kind": "appendix", "agenda_item": _item_of_appendix(heading, main_reports)}
        elif len(pack.reports) == 1 and not pack.agenda:
            title = pack.reports[0].title
            update = {"agenda_item": next((one.agenda_item for one in main_reports if one.title == title), None)}
        for section in pack.sections:
            unassigned = section.agenda_item is None and section.kind in ("report", "appendix", "other")
            yield section.model_copy(update=update) if unassigned else section


def _file(pack: AgendaPack) -> str | None:
    return file_of(pack.sections[0])


def _item_of_appendix(heading: str, reports: Sequence[Report]) -> str | None:
    listed = [ListedReport(report.title, report.agenda_item, report.appendices) for report in reports]
    found = match_by_title(heading, listed) or match_by_number(heading, listed)
    return reports[found[0]].agenda_item if len(found) == 1 else named_item(heading)
