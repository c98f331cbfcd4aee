"""Match all the files of one meeting: its agendas first, then its minutes, then the other papers."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from agendaparse.matching.assign import assign_papers
from agendaparse.matching.items import Item, ItemList, Match
from agendaparse.matching.papers import MeetingName, Paper, paper_of_file, paper_of_report
from agendaparse.models import AgendaPack, Minutes
from agendaparse.models.agenda import full_numbers
from agendaparse.models.common import number_key


@dataclass(frozen=True, eq=False)
class MeetingFile:
    """A file that has something of a meeting.

    Attributes:
        pack: Its parsed content.
        name: Its name.
        folder: The name of its folder, if that is not the folder of the agenda.
        published: Whether it was published for this meeting. If not, only its `minutes` are matched.
        minutes: The indexes in `pack.minutes` of the minutes of this meeting.
    """

    pack: AgendaPack
    name: str = ""
    folder: str = ""
    published: bool = True
    minutes: tuple[int, ...] = ()


@dataclass
class FileMatches:
    """The items of one file.

    Attributes:
        whole: The item that the file was published under; None for a whole pack, or if it is uncertain.
        records: The item of each record, by its path in the pack's JSON: "agenda/3", "minutes/0/items/4",
            "reports/1", "sections/2". "minutes/0" is the item that presents the minutes of an earlier meeting.
    """

    whole: Match | None = None
    records: dict[str, Match] = field(default_factory=dict)


def match_meeting(files: Sequence[MeetingFile], meeting: MeetingName) -> tuple[list[Item], list[FileMatches]]:
    """Find the items of a meeting, and the item of each file and record.

    Returns:
        The items in the order of the agenda, and the matches of each file in the order given.
    """
    items, found = ItemList(), {file: FileMatches() for file in files}
    published = sorted((file for file in files if file.published), key=_agenda_order)
    for file in published:
        found[file].records |= {f"agenda/{i}": one for i, one in enumerate(items.add_agenda(file.pack.agenda))}
    sets = sorted(((file, index) for file in files for index in file.minutes), key=_minutes_order)
    for file, index in sets:
        matches = items.add_minutes(file.pack.minutes[index])
        found[file].records |= {f"minutes/{index}/items/{i}": one for i, one in enumerate(matches)}

    papers = {file: dict(_papers_in(file, found[file])) for file in published}
    known = {
        paper: found[file].records[path].item
        for file in published
        for path, paper in papers[file].items()
        if path in found[file].records
    }
    unknown = [paper for file in published for paper in papers[file].values() if paper not in known]
    complete = bool(sets) or any(file.pack.agenda and not _is_supplement(file.pack) for file in published)
    assigned = assign_papers(unknown, items, meeting, known, complete=complete)
    for file in published:
        matched = {path: assigned[paper] for path, paper in papers[file].items() if paper in assigned}
        _complete(file, found[file], matched)
    return items.items, [found[file] for file in files]


def _is_supplement(pack: AgendaPack) -> bool:
    return pack.meeting is not None and pack.meeting.supplement


def _agenda_order(file: MeetingFile) -> tuple[bool, int, int, str, str]:
    """The latest full edition of the agenda gives the items their numbers."""
    pack = file.pack
    published = (pack.meeting and pack.meeting.published) or dt.date.min
    return _is_supplement(pack), -published.toordinal(), -len(pack.agenda), pack.source.sha256, file.name


def _minutes_order(pair: tuple[MeetingFile, int]) -> tuple[bool, int, str]:
    """Approved minutes come before a draft, and full minutes before an extract."""
    minutes = pair[0].pack.minutes[pair[1]]
    return minutes.draft, -len(minutes.items), pair[0].pack.source.sha256


def _papers_in(file: MeetingFile, found: FileMatches) -> Iterator[tuple[str, Paper]]:
    """Yield the papers of a file by path, with "" for the whole file. Record the items that its own agenda gives."""
    pack = file.pack
    if not pack.agenda and not file.minutes:
        paper = paper_of_file(pack, file.name, file.folder)
        subjects = {one.title for one in pack.reports if one.committee and one.date}
        if paper.heading or paper.named_number or len(subjects) < 2:
            yield "", paper
            return
    numbers = {number_key(n): found.records[f"agenda/{i}"] for i, n in enumerate(full_numbers(pack.agenda)) if n}
    for path, number in _filed_records(pack):
        if number is not None and (match := numbers.get(number_key(number))):
            found.records[path] = Match(match.item, ("pack",))
    for index, report in enumerate(pack.reports):
        yield f"reports/{index}", paper_of_report(pack, report)
    for index, minutes in enumerate(pack.minutes):
        if index not in file.minutes:
            yield f"minutes/{index}", _paper_of_minutes(pack, minutes)


def _paper_of_minutes(pack: AgendaPack, minutes: Minutes) -> Paper:
    section = pack.section_of(minutes)
    return Paper(number=minutes.agenda_item, minutes=minutes, sections=(section,) if section else ())


def _filed_records(pack: AgendaPack) -> Iterator[tuple[str, str | None]]:
    """The path of each record that can be published under an item, and the number of that item in its own file."""
    for name in ("reports", "minutes", "sections", "rag_tables"):
        for index, record in enumerate(getattr(pack, name)):
            yield f"{name}/{index}", record.agenda_item
    for index, plan in enumerate(pack.work_plans):
        section = pack.section_of(plan)
        yield f"work_plans/{index}", section.agenda_item if section else None


def _complete(file: MeetingFile, found: FileMatches, matched: dict[str, Match]) -> None:
    """Give the item of a paper to all its records, and to the file if that has only one."""
    pack = file.pack
    found.whole = matched.pop("", None)
    if _is_supplement(pack) and len(pack.agenda) == 1:
        found.whole = Match(found.records["agenda/0"].item, ("supplement",))
    if found.whole:
        found.records |= {path: found.whole for path, _ in _filed_records(pack) if path not in found.records}
    found.records |= matched
    sections = {id(section): f"sections/{index}" for index, section in enumerate(pack.sections)}
    for index, report in enumerate(pack.reports):
        path = f"reports/{index}"
        if path in found.records:
            found.records[path].item.reports.append(report)
        if path in matched:
            tables = (f"rag_tables/{i}" for i, one in enumerate(pack.rag_tables) if one.report == report.title)
            for part in (*(sections[id(one)] for one in paper_of_report(pack, report).sections), *tables):
                found.records.setdefault(part, matched[path])
