"""What the papers of an archive are: their meeting and title, their versions, and who else prints their text."""

from __future__ import annotations

import datetime as dt
from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass
from functools import cached_property
from typing import Final

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.batch.traces import read_results
from agendaparse.grammar.text import words_in
from agendaparse.matching.copies import name_of
from agendaparse.matching.file_copies import periods_in, ratings_in
from agendaparse.models import AgendaPack

MIN_SHARED_TEXT: Final = 0.5  # of the shorter of two papers
MIN_SHARED_UNDATED_TEXT: Final = 0.9  # without a date, two completed copies of one form must not pass for one paper
MIN_PARAGRAPH_CHARS: Final = 40  # a shorter paragraph recurs by chance

_IS_LONG: Final = pc.utf8_length(pc.field("text")) >= MIN_PARAGRAPH_CHARS


@dataclass(frozen=True, slots=True)
class _Paper:
    """What a file says about itself. The archive's tables would add what was inferred from its folder."""

    kind: str
    title: str | None
    council: str | None
    committee: str | None
    date: dt.date | None
    shingles: frozenset[int]
    periods: Collection[object] = ()
    ratings: Collection[object] = ()


class StoredPapers:
    """The papers of an archive, by the hash of their content. Each result is read at most once."""

    def __init__(self, catalogue: Catalogue) -> None:
        """Nothing is read until it is needed."""
        self._catalogue = catalogue
        self._papers: dict[str, _Paper | None] = {}

    def describe(self, content: str) -> str:
        """Return the meeting and title of a paper: "Cabinet, 2030-06-04: Pier Repairs"."""
        paper = self._paper(content)
        if paper is None:
            return "no readable result"
        meeting = ", ".join(str(part) for part in (paper.council, paper.committee, paper.date) if part)
        return f"{meeting or 'unknown meeting'}: {paper.title or paper.kind}"

    def are_versions(self, earlier: str, later: str) -> bool:
        """Whether two contents are one paper: they have the same kind, meeting, period and title, and similar text."""
        old = self._paper(earlier)
        new = self._paper(later)
        if old is None or new is None or (old.kind, old.date) != (new.kind, new.date):
            return False
        if old.periods != new.periods:
            return False
        if old.ratings and not old.date and self._current.get(earlier) == self._current.get(later, later):
            return True
        if not old.date and old.ratings != new.ratings:
            return False  # a tracker that does not print its quarter
        names = ((old.council, new.council), (old.committee, new.committee), (old.title, new.title))
        if any(before and now and name_of(before) != name_of(now) for before, now in names):
            return False
        needed = MIN_SHARED_TEXT if old.date else MIN_SHARED_UNDATED_TEXT
        return len(old.shingles & new.shingles) > needed * min(len(old.shingles), len(new.shingles))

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
    def _current(self) -> dict[str, str]:
        """For each content whose RAG tables are left out as copies, the content that has their current edition."""
        copies = rows_in(self._catalogue, "copies", "id", "pack", "to_pack")
        return {copy["pack"]: copy["to_pack"] for copy in copies if "/rag_tables/" in copy["id"]}

    def _paper(self, content: str) -> _Paper | None:
        if content not in self._papers:
            results = read_results(self._catalogue.store, [content])
            self._papers[content] = next((_paper_of(result) for _, result in results), None)
        return self._papers[content]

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


def _paper_of(pack: AgendaPack) -> _Paper:
    """Identify a file by its agenda, else by its first minutes, report or section."""
    # Results from before JSON 1.2 have text only in their records.
    text = " ".join(section.text for section in pack.sections).strip() or pack.to_markdown()
    words = words_in(text.casefold())
    shingles = frozenset(map(hash, zip(words, words[1:], words[2:], strict=False)))
    meeting = pack.meeting
    if meeting and pack.agenda:
        kind = "agenda pack" if pack.reports or pack.minutes else "agenda"
        if meeting.supplement:
            kind = "supplement"
        return _Paper(kind, None, meeting.council, meeting.committee, meeting.date, shingles)
    if pack.minutes:
        minutes = pack.minutes[0]
        return _Paper("minutes", None, minutes.council, minutes.committee, minutes.date, shingles)
    content = shingles, periods_in(pack), ratings_in(pack)
    if pack.reports:
        report = pack.reports[0]
        return _Paper("report", report.title, None, report.committee, report.date, *content)
    title = next((section.title for section in pack.sections if section.title), None)
    if meeting:
        return _Paper("paper", title, meeting.council, meeting.committee, meeting.date, *content)
    return _Paper("paper", title, None, None, None, *content)
