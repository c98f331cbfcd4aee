"""Match all the files of one meeting: its agendas first, then its minutes, then the other papers."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.matching.assign import assign_papers
from agendaparse.matching.copies.editions import Edition, MeetingFile, agendas_in_order, in_order, why_preferred
from agendaparse.matching.items import Item, ItemList, Match
from agendaparse.matching.papers import MeetingName, Paper, paper_of_file, paper_of_report
from agendaparse.models import AgendaPack, Minutes, Section
from agendaparse.models.agenda import full_numbers
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.typed_queries import number_key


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


_MatchesByFile = dict[MeetingFile, FileMatches]


def match_meeting(files: Sequence[MeetingFile], meeting: MeetingName) -> tuple[list[Item], list[FileMatches]]:
    """Find the items of a meeting, and the item of each file and record.

    Returns:
        The items in the order of the agenda, and the matches of each file in the order given.
    """
    items = ItemList()
    found = {file: FileMatches() for file in files}
    agendas = agendas_in_order(file for file in files if file.published)
    minutes = in_order([Edition(file, "minutes", index) for file in files for index in file.minutes])
    _match_agendas(agendas, items, found)
    _match_minutes(minutes, items, found)
    has_all_items = bool(minutes) or any(not agenda.file.is_supplement for agenda in agendas)
    _match_papers(_published_in_order(files, agendas), items, found, meeting, complete=has_all_items)
    return items.items, [found[file] for file in files]


def _match_agendas(agendas: Sequence[Edition], items: ItemList, found: _MatchesByFile) -> None:
    """Add the entries of agendas to the items, and record their matches. The first agenda gives the numbers."""

    def is_superseded(agenda: Edition) -> bool:  # it comes last, because a supplement may use its numbers again
        return not agenda.file.is_supplement and why_preferred(agendas[0], agenda) is not None

    for agenda in sorted(agendas, key=is_superseded):
        by_number = agenda is not agendas[0] and (agenda.file.is_supplement or agenda.is_welsh != agendas[0].is_welsh)
        for index, match in enumerate(items.add_agenda(agenda.file.pack.agenda, by_number=by_number)):
            found[agenda.file].records[f"agenda/{index}"] = match


def _match_minutes(editions: Sequence[Edition], items: ItemList, found: _MatchesByFile) -> None:
    """Add the meeting's own minutes to the items, and record their matches."""
    reports = [report for file in found for report in file.pack.reports]
    for edition in editions:
        for index, match in enumerate(items.add_minutes(edition.file.pack.minutes[edition.index], reports)):
            found[edition.file].records[f"{edition.path}/items/{index}"] = match


def _published_in_order(files: Sequence[MeetingFile], agendas: Sequence[Edition]) -> list[MeetingFile]:
    """The files that were published for the meeting: the agendas, then the others by name.

    One that another has replaced comes last, so that it gives no item its title.
    """
    others = [file for file in files if file.published and not file.pack.agenda]
    saved_over = {sha256 for file in others for sha256 in file.replaces}
    replaced = {file for file in others if file.pack.source.sha256 in saved_over}
    replaced |= {file for copy in others if copy.redaction_level for file in others if copy.is_named_after(file)}
    others.sort(key=lambda file: (file in replaced, file.name, file.pack.source.sha256))
    return [agenda.file for agenda in agendas] + others


def _match_papers(
    files: Sequence[MeetingFile], items: ItemList, found: _MatchesByFile, meeting: MeetingName, *, complete: bool
) -> None:
    """Find the item of each paper that its own file's agenda does not place, and record the matches."""
    known: dict[Paper, Item] = {}
    papers: dict[MeetingFile, dict[str, Paper]] = {file: {} for file in files}
    for file in files:
        for path, printed in _papers_in(file, found[file]):
            paper = replace(printed, for_old_date=True) if file.for_old_date else printed
            papers[file][path] = paper
            if path in found[file].records:
                known[paper] = found[file].records[path].item
    unknown = [paper for file in files for paper in papers[file].values() if paper not in known]
    assigned = assign_papers(unknown, items, meeting, known, complete=complete)
    for file in files:
        matched = {path: assigned[paper] for path, paper in papers[file].items() if paper in assigned}
        matched |= _match_sub_items(papers[file], found[file].records | matched, items)
        _complete(file, found[file], matched)


def _match_sub_items(papers: dict[str, Paper], matches: dict[str, Match], items: ItemList) -> dict[str, Match]:
    """The sub-item of each paper that is under "Referrals" on the agenda, and under "a) Fees" in the minutes."""
    found = {}
    for path, paper in papers.items():
        if path in matches and (match := items.sub_item_for(paper.titles, matches[path].item)):
            found[path] = match
    return found


def _papers_in(file: MeetingFile, found: FileMatches) -> Iterator[tuple[str, Paper]]:
    """Yield the papers of a file by path, with "" for the whole file. Record the items that its own agenda gives."""
    pack = file.pack
    if not pack.agenda and not file.minutes:
        paper = paper_of_file(pack, file.name, file.folder)
        subjects = {report.title for report in pack.reports if report.committee and report.date}
        if paper.heading or paper.named_number or len(subjects) < 2:
            yield "", paper
            return
    numbers = {number_key(n): found.records[f"agenda/{i}"] for i, n in enumerate(full_numbers(pack.agenda)) if n}
    for path, number in _filed_records(pack):
        if number is not None and (match := numbers.get(number_key(number))):
            found.records[path] = Match(match.item, ("pack",))
    sections = SectionIndex(pack)
    for index, report in enumerate(pack.reports):
        if not sections.is_in_later_pack(report):
            yield f"reports/{index}", paper_of_report(report, sections)
    for index, minutes in enumerate(pack.minutes):
        if index not in file.minutes and not sections.is_in_later_pack(minutes):
            yield f"minutes/{index}", _paper_of_minutes(minutes, sections.section_of(minutes))


def _paper_of_minutes(minutes: Minutes, section: Section | None) -> Paper:
    return Paper(number=minutes.agenda_item, minutes=minutes, sections=(section,) if section else ())


def _filed_records(pack: AgendaPack) -> Iterator[tuple[str, str | None]]:
    """The path of each record that can be published under an item, and the number of that item in its own file."""
    for name in ("reports", "minutes", "sections", "rag_tables"):
        for index, record in enumerate(getattr(pack, name)):
            yield f"{name}/{index}", record.agenda_item
    sections = SectionIndex(pack)
    for index, plan in enumerate(pack.work_plans):
        section = sections.section_of(plan)
        yield f"work_plans/{index}", section.agenda_item if section else None


def _complete(file: MeetingFile, found: FileMatches, matched: dict[str, Match]) -> None:
    """Give the item of a paper to all its records, and to the file if that has only one."""
    pack = file.pack
    found.whole = matched.pop("", None)
    if file.is_supplement and len(pack.agenda) == 1:
        found.whole = Match(found.records["agenda/0"].item, ("supplement",))
    if found.whole:
        found.records |= {path: found.whole for path, _ in _filed_records(pack) if path not in found.records}
    found.records |= matched
    sections = SectionIndex(pack)
    paths = {id(section): f"sections/{index}" for index, section in enumerate(pack.sections)}
    for index, report in enumerate(pack.reports):
        path = f"reports/{index}"
        if path in found.records:
            found.records[path].item.reports.append(report)
        if path in matched:
            tables = (f"rag_tables/{i}" for i, table in enumerate(pack.rag_tables) if table.report == report.title)
            for part in (*(paths[id(section)] for section in paper_of_report(report, sections).sections), *tables):
                if part not in found.records or found.records[part].item is matched[path].item.parent:
                    found.records[part] = matched[path]
