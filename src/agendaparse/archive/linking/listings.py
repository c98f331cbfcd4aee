"""Find the meeting that lists a paper, for files whose folder does not show it."""

import datetime as dt
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property

from agendaparse.archive.linking.files import Meeting, StoredFile, rows_in
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.matching.evidence import address_key, link_keys
from agendaparse.matching.papers import Listed, label_in, listed_appendix, subject_of
from agendaparse.matching.titles import (
    MIN_REFERENCE_DIGITS,
    ROUTINE_WORDS,
    Terms,
    has_reference,
    references_in,
    terms_of,
    words_only,
)

MIN_TITLE_WORDS = 2  # a title of one word ("Map") fits too many appendices
MAX_CANDIDATES = 50  # a title that more meetings have is no evidence
_USUAL_NAMES = ROUTINE_WORDS | terms_of("minutes previous last printed public decisions notes map presentation")
_NUMBER = re.compile(r"\d+")


class Listings:
    """Indexes of what the meetings of an archive list. Each is built when a file first needs it."""

    def __init__(self, catalogue: Catalogue, meetings: Mapping[str, Meeting], files: Sequence[StoredFile]) -> None:
        """Index the meetings that have an agenda or minutes, given by their rows in `all_meetings`."""
        self._catalogue = catalogue
        self._meetings = meetings
        self._files = files
        self._on_date: dict[tuple[str | None, dt.date | None], dict[Meeting, None]] = defaultdict(dict)
        for meeting in meetings.values():
            self._on_date[meeting.name.council, meeting.name.date][meeting] = None
        self._reports: list[tuple[StoredFile, Meeting]] = []

    def add_reports(self, file: StoredFile, meeting: Meeting) -> None:
        """Record the meeting of a file's reports. Do this for all reports before any appendix is looked up."""
        self._reports.append((file, meeting))

    def on_date(self, council: str | None, date: dt.date | None) -> list[Meeting]:
        """Return the meetings of a council on a date."""
        return list(self._on_date.get((council, date), ())) if council and date else []

    def linking_to(self, file: StoredFile) -> Meeting | None:
        """Return the only meeting whose saved page links to a file, by its URL or else by its name."""
        if not self._links:
            return None
        by_name = self._links.get(address_key(file.name), ())
        found = self._links.get(file.row["source"]) or [
            meeting for meeting in by_name if len(by_name) <= MAX_CANDIDATES and self._is_target(file, meeting)
        ]
        return _only_meeting(found, file, strict=not file.minutes and not file.is_appendix)

    def _is_target(self, file: StoredFile, meeting: Meeting) -> bool:
        """Whether a file is the one of its name that a page links to. Many are called "Minutes" or "Appendix 1"."""
        council, _, date = meeting.name
        if file.council and council and file.council != council and not file.is_appendix:
            return False
        if date and any(minutes.date and minutes.date > date for minutes in file.minutes.values()):
            return False
        name = address_key(file.name)
        pages = self._page_folders[meeting]
        if not pages.isdisjoint(self._namesakes[name]):
            return file.folder in pages
        if date and date in (file.written_for.date, file.path_date):
            return True
        is_near = any(file.folder.startswith(f"{page}/") for page in pages) and not file.minutes
        is_distinctive = bool(subject_of(name) - _USUAL_NAMES)
        return len(set(self._namesakes[name].values())) == 1 and (
            is_distinctive or is_near or bool(council and file.council == council)
        )

    def listing(self, file: StoredFile, council: str | None) -> Meeting | None:
        """Return the only meeting that has an item with a file's title or reference, or a report that lists it."""
        if not self._meetings and not file.is_appendix:
            return None  # without agendas and minutes, there are no items
        by_title = self._listing_appendix(file, council) if file.is_appendix else self._listing_report(file, council)
        return by_title or _only_meeting(self._with_reference(file, council), file)

    def _listing_report(self, file: StoredFile, council: str | None) -> Meeting | None:
        titles = {terms_of(row["title"]) for row in file.reports}
        return _only_meeting(self._titles.get((council, titles.pop()), ()), file) if len(titles) == 1 else None

    def _listing_appendix(self, file: StoredFile, council: str | None) -> Meeting | None:
        heading = file.row["appendix"]
        label = label_in(file.name) or label_in(heading)  # a reprint keeps the label that it had elsewhere
        for scope in filter(None, (file.folder, council)):
            found = list(self._reports_naming(scope, terms_of(heading), label))
            listed, titled = ({meeting for kind, meeting in found if kind == wanted} for wanted in ("listed", "title"))
            if meeting := _only_meeting(listed & titled or listed or titled, file):
                return meeting
        return None

    def _with_reference(self, file: StoredFile, council: str | None) -> set[Meeting]:
        """The meetings that have an item with a decision or application number that is in a file's name."""
        numbers = _NUMBER.findall(file.name)
        joined = ("".join(numbers[start : start + size]) for start in range(len(numbers)) for size in (1, 2, 3))
        keys = {digits for digits in joined if len(digits) >= MIN_REFERENCE_DIGITS}
        found = (pair for digits in keys for pair in self._references.get((council, digits), ()))
        return {meeting for reference, meeting in found if has_reference(file.name, reference)}

    def _reports_naming(self, scope: str, terms: Terms, label: str | None) -> Iterator[tuple[str, Meeting]]:
        """The reports of a folder or council that list an appendix by its title, or whose title it repeats."""
        for term in terms:
            for (kind, entry), meetings in self._appendices.get((scope, term), {}).items():
                if entry.terms <= terms and (label is None or entry.label in (None, label)):
                    yield from ((kind, meeting) for meeting in meetings[: MAX_CANDIDATES + 1])

    @cached_property
    def _page_folders(self) -> dict[Meeting, set[str]]:
        found: dict[Meeting, set[str]] = defaultdict(set)
        for file in self._files:
            if file.agenda:
                found[self._meetings[file.agenda.row]].add(file.folder)
        return found

    @cached_property
    def _namesakes(self) -> dict[str, dict[str, str]]:
        """Name of a file → each folder that has one → its pack."""
        found: dict[str, dict[str, str]] = defaultdict(dict)
        for file in self._files:
            found[address_key(file.name)][file.folder] = file.row["pack"]
        return found

    @cached_property
    def _links(self) -> dict[str, set[Meeting]]:
        found: dict[str, set[Meeting]] = defaultdict(set)
        for row in rows_in(self._catalogue, "agenda_items", "id", "documents"):
            for link in row["documents"] or ():
                if meeting := self._meetings.get(f"{row['id'].partition('/')[0]}/meeting"):
                    for key in link_keys(link["title"], link["url"]):
                        found[key].add(meeting)
        return found

    @cached_property
    def _items(self) -> list[tuple[str | None, Meeting]]:
        """The title of each agenda item and minute whose council is known."""
        found = []
        for table in ("agenda_items", "minutes"):
            for row in rows_in(self._catalogue, table, "id", "title"):
                steps = row["id"].split("/")
                meeting = self._meetings.get("/".join(steps[:3]) if table == "minutes" else f"{steps[0]}/meeting")
                if meeting and meeting.name.council:
                    found.append((row["title"], meeting))
        return found

    @cached_property
    def _titles(self) -> dict[tuple[str | None, Terms], set[Meeting]]:
        found: dict[tuple[str | None, Terms], set[Meeting]] = defaultdict(set)
        for title, meeting in self._items:
            if terms := terms_of(title):
                found[meeting.name.council, terms].add(meeting)
        return found

    @cached_property
    def _references(self) -> dict[tuple[str | None, str], list[tuple[str, Meeting]]]:
        """The references in the titles of items, by council and by their digits."""
        found: dict[tuple[str | None, str], list[tuple[str, Meeting]]] = defaultdict(list)
        for title, meeting in self._items:
            for reference in references_in([title]):
                found[meeting.name.council, "".join(_NUMBER.findall(reference))].append((reference, meeting))
        return found

    @cached_property
    def _appendices(self) -> dict[tuple[str, str], dict[tuple[str, Listed], list[Meeting]]]:
        """The titles of reports and of their appendices, by folder or council and by their rarest word."""
        entries = [
            (file, meeting, kind, entry)
            for file, meeting in self._reports
            for row in file.reports
            for kind, entry in _entries(row["title"], row["appendices"] or ())
            if len(words_only(entry.terms)) >= MIN_TITLE_WORDS
        ]
        counts: dict[str, int] = defaultdict(int)
        for term in (term for *_, entry in entries for term in entry.terms):
            counts[term] += 1
        found: dict[tuple[str, str], dict[tuple[str, Listed], list[Meeting]]] = defaultdict(dict)
        for file, meeting, kind, entry in entries:
            rarest = min(entry.terms, key=lambda term: (counts[term], term))
            for scope in filter(None, (file.folder, meeting.name.council)):
                found[scope, rarest].setdefault((kind, entry), []).append(meeting)
        return found


def _entries(title: str | None, appendices: Iterable[str]) -> Iterator[tuple[str, Listed]]:
    yield "title", Listed(None, terms_of(title))
    yield from (("listed", listed_appendix(entry)) for entry in appendices)


def _only_meeting(meetings: Collection[Meeting], file: StoredFile, *, strict: bool = True) -> Meeting | None:
    """The only one of some meetings. If `strict`, those that the file's own title block contradicts do not count."""
    candidates = meetings if len(meetings) <= MAX_CANDIDATES else ()
    agreeing = [meeting for meeting in candidates if not strict or file.written_for.agrees(meeting.name)]
    return agreeing[0] if len(agreeing) == 1 else None
