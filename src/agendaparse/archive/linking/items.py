"""Match the files of a meeting to its items, and turn the result into rows and columns of the archive."""

from collections import ChainMap, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from agendaparse.archive.linking.files import Meeting, StoredFile
from agendaparse.archive.linking.moves import Moves
from agendaparse.archive.linking.placement import NAMING_EVIDENCE, PlacedFile
from agendaparse.archive.linking.results import load_result
from agendaparse.archive.linking.schedule import NotHeld
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.writing.writer import LINKED_COLUMNS
from agendaparse.matching.copies.editions import MeetingFile
from agendaparse.matching.copies.files import text_hash
from agendaparse.matching.deferrals import are_deferred
from agendaparse.matching.evidence import url_of
from agendaparse.matching.items import Item, Match
from agendaparse.matching.meeting import match_meeting
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.matching.titles import references_in, same_body
from agendaparse.models import AgendaPack, Diagnostic, MinuteItem, Report
from agendaparse.models.common import line_columns
from agendaparse.models.context.parents import warning_codes
from agendaparse.tabular.collect import Row

MIN_DECISION_WORDS = 12  # of one that breaks off, and has still said what was decided

_Identity = tuple[object, ...]


class ItemLink(NamedTuple):
    """The values of `item_id` and `item_evidence`."""

    item_id: str
    evidence: str


class _LoadedFile(NamedTuple):
    """A stored result, the ids of its records, and its warnings about minutes that a saved page cuts short."""

    pack: AgendaPack
    ids: dict[int, tuple[str, str]]
    shortened: list[Diagnostic]


@dataclass
class LinkedItems:
    """The result of matching some meetings.

    Attributes:
        items: The rows of `items`, without their matters.
        records: Pack → path of a record in its JSON → its item.
        published: The packs for which `records` has every link, apart from those of minutes of other meetings.
        files: Id of a file → its columns `item_id`, `item_evidence`, `url` and `text_hash`; for a duplicate `meeting`.
        moves: The files whose council, meeting or agenda item has changed.
    """

    items: list[Row] = field(default_factory=list)
    records: dict[str, dict[str, ItemLink]] = field(default_factory=lambda: defaultdict(dict))
    published: set[str] = field(default_factory=set)
    files: dict[str, Row] = field(default_factory=dict)
    moves: Moves = field(default_factory=Moves)
    _last_files: dict[str, _LoadedFile] = field(default_factory=dict)

    def add_meeting(
        self, store: Store, meeting: Meeting, placed_files: Sequence[PlacedFile], not_held: NotHeld | None
    ) -> None:
        """Load and match the files of a meeting. A file whose JSON is damaged is left as it is."""
        distinct = {
            _identity(placed): placed
            for placed in sorted(placed_files, key=lambda placed: not placed.file.is_duplicate)
        }
        files = self._load(store, distinct)
        packs = {key: file.pack for key, file in files.items()}
        items, matched = match_meeting(
            [_meeting_file(distinct[key], pack) for key, pack in packs.items()], meeting.name
        )
        matches = dict(zip(packs, matched, strict=True))
        loaded = [(placed, packs[_identity(placed)]) for placed in placed_files if _identity(placed) in packs]
        ids = ChainMap(*(file.ids for file in files.values()))
        held = {"meeting": None, "not_held": not_held.not_held} if not_held else {"not_held": None}
        shortened = [warning for file in files.values() for warning in file.shortened]
        for position, item in enumerate(items):
            self.items.append(
                _item_row(meeting, item, position, ids) | held | {"cut_short": _is_cut_short(item, shortened)}
            )
        appendices = {id(report) for placed, pack in loaded if placed.file.is_appendix for report in pack.reports}
        for placed, pack in loaded:
            found = matches[_identity(placed)]
            if not placed.file.is_duplicate:
                links = {path: _link(meeting, match) for path, match in found.records.items()}
                self.records[pack.source.sha256] |= links
            if placed.published:
                report = _report_of(found.whole, appendices) if placed.file.is_appendix else None
                attached = {"appendix_to": ids[id(report)][0], "item_title": report.title} if report else {}
                self._add_file(meeting, placed, pack, found.whole, attached, is_held=not not_held)

    def _load(self, store: Store, placed_files: Mapping[_Identity, PlacedFile]) -> dict[_Identity, _LoadedFile]:
        """Load the files of a meeting. Those of the last meeting are kept, because a minute book has many meetings."""
        earlier = self._last_files
        self._last_files = {}
        files = {}
        for key, placed in placed_files.items():
            file_id = placed.file.row["id"]
            file = earlier.pop(file_id, None) or _load_file(store, placed.file)
            if file is not None:
                files[key] = file
                self._last_files[file_id] = file
        return files

    def _add_file(
        self,
        meeting: Meeting,
        placed: PlacedFile,
        pack: AgendaPack,
        match: Match | None,
        attached: Row,
        *,
        is_held: bool,
    ) -> None:
        row = placed.file.row
        item_id, evidence = _link(meeting, match) if match else (None, None)
        self.files[row["id"]] = {"item_id": item_id, "item_evidence": evidence, "url": _url(row, pack, match)}
        if placed.file.is_duplicate:
            self.files[row["id"]]["meeting"] = meeting.key if (match or placed.certain) and is_held else None
            return
        self.files[row["id"]]["text_hash"] = text_hash(pack)
        self.published.add(pack.source.sha256)
        columns = _meeting_columns(meeting, placed, pack, match)
        self.moves.add(row, columns if pack.meeting or pack.minutes else columns | attached, pack)


def _load_file(store: Store, file: StoredFile) -> _LoadedFile | None:
    pack = load_result(store, file)
    if pack is None:
        return None
    shortened = [diagnostic for diagnostic in pack.diagnostics if diagnostic.code == "page-text-shortened"]
    return _LoadedFile(pack, _record_ids(pack), shortened)


def _identity(placed: PlacedFile) -> _Identity:
    """What is the same for a file and its duplicate in a moved folder. They are matched once, and not as rivals."""
    file = placed.filed_as or placed.file
    source = file.row["source"] or ""
    url = source if source.startswith(("http://", "https://")) else None
    return file.json, file.name, url, placed.subfolder, placed.published, placed.minutes


def _meeting_file(placed: PlacedFile, pack: AgendaPack) -> MeetingFile:
    file = placed.filed_as or placed.file
    return MeetingFile(
        pack, file.name, placed.subfolder, placed.published, placed.minutes, file.replaces, file.for_old_date,
        file.row["redactions"],
    )  # fmt: skip


def _link(meeting: Meeting, match: Match) -> ItemLink:
    return ItemLink(f"{meeting.id}|{match.item.key}", ", ".join(match.evidence))


def _url(row: Row, pack: AgendaPack, match: Match | None) -> str | None:
    """Where a file is published: where it was fetched, or where the page of its meeting links to it."""
    links = [link for entry in match.item.entries for link in entry.documents] if match else []
    urls = (pack.source.url, url_of(row["name"] or "", links))
    return next((url for url in urls if url and url.startswith(("http://", "https://"))), None)


def _meeting_columns(meeting: Meeting, placed: PlacedFile, pack: AgendaPack, match: Match | None) -> Row:
    """The columns of `files` that come from the other papers of its meeting."""
    file = placed.file
    name = meeting.name
    belongs = match is not None or placed.certain
    columns: Row = dict.fromkeys((*LINKED_COLUMNS, "meeting"))
    if file.own_council is None:
        council = file.council or (name.council if belongs else None)
        columns |= {"council": council, "council_from": council and "pack"}
    elif file.council_from == "members":
        columns |= {"council": file.own_council, "council_from": "members"}
    elif file.own_council != file.row["council"]:
        columns |= {"council": file.own_council, "printed_council": file.printed_council}
    if pack.meeting or pack.minutes or not belongs:
        return columns
    if meeting.has_unnamed_key:
        columns["meeting"] = meeting.key
    if match and (match.item.entries or match.item.minutes or file.is_appendix):
        columns |= {"agenda_item": match.item.number, "item_title": match.item.title}
    if name.committee and name.date and file.written_for.in_council(name.council).name != name:
        is_named = match is not None and match.evidence[0] in NAMING_EVIDENCE
        columns |= {"committee": name.committee, "meeting_date": name.date}
        columns["meeting_from"] = "pack" if is_named else "folder"
    return columns


def _report_of(match: Match | None, appendices: set[int]) -> Report | None:
    """The report that an appendix is attached to: the only one of its item, or the only one that lists appendices."""
    reports = [report for report in match.item.reports if id(report) not in appendices] if match else []
    listing = [report for report in reports if report.appendices]
    recommending = [report for report in reports if report.recommendations]
    return next(
        (some[0] for some in (reports, listing, recommending) if len({report.title for report in some}) == 1), None
    )


def _record_ids(pack: AgendaPack) -> dict[int, tuple[str, str]]:
    """The `id` and `pack` of each agenda item, minute and report, by the identity of its model."""
    sha256 = pack.source.sha256
    lists: dict[str, Sequence[object]] = {"agenda": pack.agenda, "reports": pack.reports}
    lists |= {f"minutes/{index}/items": minutes.items for index, minutes in enumerate(pack.minutes)}
    return {
        id(record): (f"{sha256[:ID_HASH_CHARS]}/{path}/{index}", sha256)
        for path, records in lists.items()
        for index, record in enumerate(records)
    }


def _item_row(meeting: Meeting, item: Item, position: int, ids: Mapping[int, tuple[str, str]]) -> Row:
    name = meeting.name
    minute = next(iter(item.minutes), None)
    first = (*item.entries, *item.minutes, *item.reports)[0]
    where = first.where[0] if first.where else None
    own = [report for report in item.reports if report.recommendations and same_body(report.committee, name.committee)]
    return {
        "id": f"{meeting.id}|{item.key}",
        "pack": ids[id(first)][1],
        "council": name.council, "committee": name.committee, "meeting_date": name.date,
        "meeting_key": meeting.key,
        "meeting": meeting.key or (meeting.id if "/" in meeting.id else None),
        "position": position,
        "number": item.number,
        "title": item.title,
        "other_titles": sorted({*item.titles, *(report.title for report in own if report.title)} - {item.title or ""}),
        "reference": _reference(item, own),
        "minute": minute and ids[id(minute)][0],
        "taken_with": item.taken_with and f"{meeting.id}|{item.taken_with.key}",
        "reports": len({report.title for report in item.reports}),
        "decided": any(map(_has_decision, item.minutes)),
        "deferred": are_deferred(item.minutes),
        "warning_codes": warning_codes(*item.minutes),
        "other_bodies": _other_bodies(item, name.committee),
        "page": where and where.page, "label": where and where.label, "bbox": where and where.bbox and list(where.bbox),
        **line_columns(first.where), "page_file": where and where.file,
    }  # fmt: skip


def _reference(item: Item, reports: Sequence[Report]) -> str | None:
    """The decision or application number in its title, or else the only one in its reports and its minute."""
    applications = [application.reference for minute in item.minutes for application in minute.applications]
    applications += [application.reference for report in reports for application in report.applications]
    found = references_in(item.titles) or references_in(
        (*applications, *(text for report in reports for text in (report.reference, report.title)))
    )
    return next(iter(found)) if len(found) == 1 else None


def _is_cut_short(item: Item, shortened: Sequence[Diagnostic]) -> bool | None:
    """Whether a saved page ends a minute before a whole decision; None if an older result does not say which."""
    if not all(warning.counts for warning in shortened):
        return None
    is_listed = any(f"item {item.number or '(unnumbered)'}" in warning.counts for warning in shortened)
    is_whole = any(
        (resolution.text.endswith(".") and not resolution.text.endswith(".."))
        or len(resolution.text.split()) >= MIN_DECISION_WORDS
        for minute in item.minutes
        for resolution in minute.resolutions
        if resolution.basis != "narrative" or resolution.kind != "noted"
    )
    return is_listed and not is_whole


def _has_decision(minute: MinuteItem) -> bool:
    return bool(minute.resolutions) or any(motion.outcome == "carried" for motion in minute.motions)


def _other_bodies(item: Item, committee: str | None) -> list[str]:
    """The bodies that the item is referred to, or that its reports were also written for."""
    named = [resolution.to for minute in item.minutes for resolution in minute.resolutions]
    for report in item.reports:
        named += [report.committee, *(recommendation.to for recommendation in report.recommendations)]
        named += [consideration.body for consideration in report.also_considered_by]
    return sorted({body for body in named if body and not same_body(body, committee)})
