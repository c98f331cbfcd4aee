"""Give the records of a pack their file and meeting, so that any list of them has a complete brief frame."""

from __future__ import annotations

from collections.abc import Sequence
from operator import is_
from typing import TYPE_CHECKING, Any, Final

from agendaparse.models.agenda import AgendaItem
from agendaparse.models.lists import RecordTuple
from agendaparse.models.meeting import Meeting
from agendaparse.models.minutes import MinuteItem, Minutes
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.parents import Origin, WithParent, origin_of, set_origin
from agendaparse.models.rag import RagRow, RagTable
from agendaparse.models.report import Report
from agendaparse.models.section import Section
from agendaparse.models.workplan import WorkPlan

if TYPE_CHECKING:
    from agendaparse.models.pack import AgendaPack

_LISTS_OF_PACK: Final = (
    "membership", "agenda", "minutes", "reports", "rag_tables", "work_plans", "sections", "diagnostics",
)  # fmt: skip
_INNER_LISTS: Final[dict[type, tuple[str, ...]]] = {
    AgendaItem: ("applications",),
    Minutes: ("attendance", "items"),
    MinuteItem: ("declarations", "motions", "resolutions", "applications", "actions"),
    Report: ("recommendations", "applications"),
    RagTable: ("rows",),
    RagRow: ("history",),
    WorkPlan: ("entries", "register"),
}


def pass_on_origins(pack: AgendaPack) -> None:
    """Set the origin of the records of a pack that is being built."""
    own = _origin_of_pack(pack)
    later = Origin(own.file)
    has_later_pack = any(section.in_later_pack for section in _records(pack, "sections"))
    sections = SectionIndex(pack)
    for name in _LISTS_OF_PACK:
        placed = []
        for record in _records(pack, name):
            origin = later if has_later_pack and _is_in_later_pack(record, sections) else own
            placed.append(_with_origin(record, _for_paper(record, origin)))
        _set_if_changed(pack, name, placed)


def _records(model: object, name: str) -> Sequence[Any]:
    """The records in a field. There are none if it has anything else, which `model_copy` does not prevent."""
    records = getattr(model, name)
    if records and isinstance(records, tuple | list) and all(isinstance(record, WithParent) for record in records):
        return records
    return ()


def _is_in_later_pack(record: object, sections: SectionIndex) -> bool:
    if isinstance(record, Minutes | Report | RagTable | WorkPlan):
        return sections.is_in_later_pack(record)
    return isinstance(record, Section) and record.in_later_pack


def _origin_of_pack(pack: AgendaPack) -> Origin:
    """The meeting on the front sheet, or of the only minutes, or that all the reports name, as in an archive."""
    meeting = pack.meeting if isinstance(pack.meeting, Meeting) else None
    minutes = _records(pack, "minutes")
    reports = _records(pack, "reports")
    file = getattr(vars(pack).get("source"), "name", None)  # `model_construct` needs no source
    council = next((paper.council for paper in (meeting, *minutes, *reports) if paper and paper.council), None)
    if meeting:
        return Origin(file, council, meeting.committee, meeting.date)
    if len(minutes) == 1:
        return Origin(file, council, minutes[0].committee, minutes[0].date)
    if minutes:
        return Origin(file, council)
    written_for = {(report.committee, report.date) for report in reports}
    committee, date = written_for.pop() if len(written_for) == 1 else (None, None)
    date = date or next((plan.as_at for plan in _records(pack, "work_plans") if plan.as_at), None)
    return Origin(file, council, committee, date, is_dated_by_file=date is None)


def _for_paper(paper: object, origin: Origin) -> Origin:
    """Minutes are of their own meeting, and so is a report in a file that is not for one meeting."""
    if isinstance(paper, Minutes):
        return Origin(origin.file, paper.council or origin.council, paper.committee, paper.date)
    if origin.date is None and isinstance(paper, Report):
        return origin._replace(committee=paper.committee, date=paper.date)
    return origin


def _with_origin(record: WithParent, origin: Origin) -> WithParent:
    """Give a record and those in it an origin. One that has another is copied, so that its pack is not changed."""
    if origin_of(record) not in (None, origin):
        record = record.model_copy()
    set_origin(record, origin)
    for name in _INNER_LISTS.get(type(record), ()):
        if children := _records(record, name):
            inner = origin._replace(parent_type=type(record).__name__, parent_title=vars(record).get("title"))
            _set_if_changed(record, name, [_with_origin(child, inner) for child in children])
    return record


def _set_if_changed(model: object, name: str, records: list[WithParent]) -> None:
    if records and not all(map(is_, records, getattr(model, name))):
        object.__setattr__(model, name, RecordTuple(records))
