"""What the papers of an archive are: their meeting and title, their versions, and who else prints their text."""

from collections import defaultdict
from collections.abc import Collection
from contextlib import suppress
from functools import cached_property
from typing import Final

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.linking.repeated_files import COMPARED_COLUMNS, is_same_paper
from agendaparse.archive.query.editions import redacted_packs
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.batch.traces import read_results
from agendaparse.matching.copies.editions import MeetingFile
from agendaparse.models import AgendaPack
from agendaparse.tabular.collect import Row
from agendaparse.tabular.meeting_context import context_of_pack
from agendaparse.tabular.rows import file_columns

MIN_SHARED_TEXT: Final = 0.5  # of the shorter of two papers
MIN_PARAGRAPH_CHARS: Final = 40  # a shorter paragraph recurs by chance

_IS_LONG: Final = pc.utf8_length(pc.field("text")) >= MIN_PARAGRAPH_CHARS


class StoredPapers:
    """The papers of an archive, by the hash of their content. Each result is read at most once."""

    def __init__(self, catalogue: Catalogue) -> None:
        """Nothing is read until it is needed."""
        self._catalogue = catalogue
        self._results: dict[str, AgendaPack | None] = {}

    def describe(self, content: str) -> str:
        """Return the meeting and title of a paper: "Cabinet, 2030-06-04: Pier Repairs"."""
        result = self._results[content] if content in self._results else self._read(content)  # there may be many
        if result is None:
            return "no readable result"
        title, *names = _heading_of(result)
        meeting = ", ".join(str(name) for name in names if name)
        return f"{meeting or 'unknown meeting'}: {title}"

    def are_versions(self, earlier: str, later: str) -> bool:
        """Whether a content is an edition of the one that was saved over it, as for search and linking."""
        self._results |= {content: self._read(content) for content in {earlier, later} - self._results.keys()}
        old, new = self._results[earlier], self._results[later]
        if old is None or new is None:
            return False
        if not old.agenda and redacted_packs(self._catalogue, [(earlier, later)]):  # an agenda is less than its pack
            return True
        name = new.source.name or ""
        return is_same_paper(MeetingFile(old, name), MeetingFile(new, name), self._row(old), self._row(new))

    def with_text_of(self, contents: Collection[str]) -> set[str]:
        """Return the other contents that hold one of some papers, as a pack or an e-mail does, or are a part of one."""
        found: set[str] = set()
        for copy in rows_in(self._catalogue, "copies", "pack", "to_pack"):
            if copy["pack"] in contents or copy["to_pack"] in contents:
                found.update(copy.values())

        # `copies` lacks a letter, an appendix or an undated paper that is only a part of another file.
        own = self._paragraphs(is_in("pack", contents))
        sharing = self._paragraphs(is_in("text", set().union(*own.values())))
        lengths = self._lengths(sharing)
        for other, paragraphs in sharing.items():
            for content, own_paragraphs in own.items():
                shared = sum(map(len, paragraphs & own_paragraphs))
                if shared >= MIN_SHARED_TEXT * min(lengths[content], lengths[other]):
                    found.add(other)
        return found.difference(contents)

    @cached_property
    def _rows(self) -> dict[str, Row]:
        return {row["pack"]: row for row in rows_in(self._catalogue, "files", *COMPARED_COLUMNS) if row["json"]}

    def _row(self, pack: AgendaPack) -> Row:
        """The row of a paper in `files`, or the one that it would have if its run had not been killed."""
        return self._rows.get(pack.source.sha256) or file_columns(pack, context_of_pack(pack), pack.source.name)

    def _read(self, content: str) -> AgendaPack | None:
        """The result that the tables were built from, or else any other."""
        store = self._catalogue.store
        with suppress(KeyError, OSError, ValueError):
            return store.read_pack(self._rows[content]["json"])
        return next((result for _, result in read_results(store, [content])), None)

    def _paragraphs(self, condition: pc.Expression) -> dict[str, set[str]]:
        """The distinct texts of the long paragraphs that meet a condition, by content."""
        texts: dict[str, set[str]] = defaultdict(set)
        for part in read_parts(self._catalogue, "paragraphs", ("pack", "text")):
            for row in part.filter(condition & _IS_LONG).to_pylist():
                texts[row["pack"]].add(row["text"])
        return texts

    def _lengths(self, contents: Collection[str]) -> dict[str, int]:
        """The characters in those texts. A standing notice may be in every pack, so they are not all loaded."""
        lengths: dict[str, int] = defaultdict(int)
        for part in read_parts(self._catalogue, "paragraphs", ("pack", "text")):
            distinct = part.filter(is_in("pack", contents) & _IS_LONG).group_by(["pack", "text"]).aggregate([])
            for row in distinct.to_pylist():
                lengths[row["pack"]] += len(row["text"])
        return lengths


def _heading_of(pack: AgendaPack) -> tuple[object, ...]:
    """The title or kind of a file, and then its council, committee and date, as far as it prints them."""
    meeting = pack.meeting
    if meeting and pack.agenda:
        kind = "agenda pack" if pack.reports or pack.minutes else "agenda"
        return "supplement" if meeting.supplement else kind, meeting.council, meeting.committee, meeting.date
    if pack.minutes:
        minutes = pack.minutes[0]
        return "minutes", minutes.council, minutes.committee, minutes.date
    if pack.reports:
        report = pack.reports[0]
        return report.title or "report", report.committee, report.date
    title = next((section.title for section in pack.sections if section.title), "paper")
    return (title, meeting.council, meeting.committee, meeting.date) if meeting else (title,)
