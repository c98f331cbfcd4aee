"""Decide whether a whole file repeats another: as a second download, as a conversion or as an earlier edition.

This needs no meeting. Similar text alone is therefore never enough, because next quarter's tracker is as similar to
this one as a revision is. `copies` compares the records, and this module adds what must also hold for their files.
"""

from __future__ import annotations

import hashlib
from collections.abc import Hashable, Iterable, Iterator
from datetime import date
from itertools import chain
from typing import Final, NamedTuple

from agendaparse.grammar.numbers.sums import sums_in
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.tables.periods import find_period
from agendaparse.grammar.text import folded_words
from agendaparse.matching.copies import MIN_SAME_TEXT, changes_between, find_copies, name_of
from agendaparse.matching.editions import Edition, Kind, MeetingFile, opening_lines
from agendaparse.matching.titles import spaced_stem
from agendaparse.models import AgendaPack

MIN_TEXT_CHARS: Final = 500  # of a file without business; two maps may print only the same copyright notice
MIN_NEW_WORDS: Final = 2  # in a sentence that a PDF lacks; one word may be misread
MAX_HEADING_CHARS: Final = 100
TITLE_LINES: Final = 3  # in a converted text, the cells of a table may follow these as lines

_KINDS: Final[tuple[Kind, ...]] = ("minutes", "reports", "rag_tables", "work_plans")


class Revision(NamedTuple):
    """Two files that seem to be editions of one paper.

    Attributes:
        old: The earlier one, if anything shows which that is.
        new: The other.
        difference: Where they differ.
        is_certain: Whether their content allows the new one to replace the old.
    """

    old: MeetingFile
    new: MeetingFile
    difference: str
    is_certain: bool


def text_hash(pack: AgendaPack) -> str | None:
    """Return a hash of a file's text without its spaces, or None if the text does not identify the file."""
    text = _text(pack).encode(errors="replace").translate(None, b" \n")
    if not text or (len(text) < MIN_TEXT_CHARS and not _has_business(pack)):
        return None
    return hashlib.sha256(text).hexdigest()


def _has_business(pack: AgendaPack) -> bool:
    """Whether more than words was read from a file. Any lone page may be read as a report, so that is not enough."""
    if pack.agenda or pack.minutes or pack.rag_tables or pack.work_plans:
        return True
    return any(report.recommendations or report.decision for report in pack.reports) or bool(sums_in(_text(pack)))


def have_same_marks(first: AgendaPack, second: AgendaPack) -> bool:
    """Whether two files agree in what is not text: watermarks, the colours of cells, and ratings."""
    if _unwritten_marks(first) != _unwritten_marks(second):
        return False
    corrections = (*first.corrections, *second.corrections)
    is_rated_by_user = any(correction.path.startswith("rag_tables") for correction in corrections)
    return is_rated_by_user or ratings_in(first) == ratings_in(second)


def _unwritten_marks(pack: AgendaPack) -> list[object]:
    watermarks = [section.watermark for section in pack.sections if section.watermark]
    tables = (block.table for section in pack.sections for block in section.blocks if block.table is not None)
    scanned = [place.page for note in pack.diagnostics if note.code == "no-text-layer" for place in note.where]
    return [watermarks, [table.colours for table in tables if table.colours], scanned]


def ratings_in(pack: AgendaPack) -> list[object]:
    """Return the ratings of each row of a file's RAG tables."""
    return [(row.status, row.direction, row.ratings) for table in pack.rag_tables for row in table.rows]


def periods_in(pack: AgendaPack, heading_lines: int | None = None) -> set[object]:
    """Return the periods that a file's tables and plans are for, and those in its heading if it has no date."""
    texts = [table.period for table in pack.rag_tables if table.period]
    if not _dates(pack):
        heading = opening_lines(pack)[:heading_lines]
        texts += [line for line in heading if len(line) <= MAX_HEADING_CHARS and " | " not in line]
    periods = {(period.year, period.month, period.whole_year) for period in map(find_period, texts) if period}
    return {*periods, *(plan.as_at for plan in pack.work_plans if plan.as_at)}


def is_conversion(file: MeetingFile, pdf: MeetingFile) -> bool:
    """Whether a file has the words of a PDF, and no other title, sentence, date, period, sum, decision or status.

    A converter keeps page numbers and running heads, and reorders tables, so the two texts are seldom equal.
    """
    text, original = _text(file.pack), _text(pdf.pack)
    words, original_words = set(folded_words(text)), folded_words(original)
    added = words.difference(original_words)
    if len(words) - len(added) < MIN_SAME_TEXT * len(words):
        return False
    letters = "".join(original_words)  # a converter may split or join words
    new_words = {word for word in added if word.isalpha() and word not in letters}  # a number may be a page's
    if new_words & _words_in_titles(file.pack) or _has_new_sentence(text, new_words):
        return False
    if not set(sums_in(text)).issubset(sums_in(original)):
        return False
    facts = (
        (_dates(file.pack), _dates(pdf.pack)),
        (periods_in(file.pack, TITLE_LINES), periods_in(pdf.pack, TITLE_LINES)),
    )
    if any(own - others and others - own for own, others in facts):
        return False
    return not any(_changes(file, pdf))


def _words_in_titles(pack: AgendaPack) -> set[str]:
    """The words in the titles of a file's records."""
    titles = [item.title for minutes in pack.minutes for item in minutes.items]
    titles += [record.title for kind in ("agenda", "reports", "rag_tables") for record in getattr(pack, kind)]
    return {word for title in titles if title for word in folded_words(title)}


def _has_new_sentence(text: str, new_words: set[str]) -> bool:
    """Whether a sentence has several of the new words. A running head has no full stop."""
    if len(new_words) < MIN_NEW_WORDS:
        return False
    whole = (sentence for line in text.splitlines() for _, sentence in sentences(line) if sentence.endswith("."))
    return any(len(new_words.intersection(folded_words(sentence))) >= MIN_NEW_WORDS for sentence in whole)


def identity_of(file: MeetingFile) -> Hashable:
    """Return what the editions of a paper share, and the next of its series does not: kind, title, date and period."""
    main = main_edition(file)
    title = None if main.kind == "agenda" else getattr(main.record, "title", None)
    return main.kind, name_of(title), frozenset(_dates(file.pack)), frozenset(periods_in(file.pack))


def find_revision(first: MeetingFile, second: MeetingFile) -> Revision | None:
    """Compare two files with one `identity_of` by their main records. Return None if they are different papers."""
    one, other = main_edition(first), main_edition(second)
    if one.kind == "agenda":
        one, other = _first_section(first), _first_section(second)
    copy = next(find_copies([one, other]), None)
    if copy is None or (copy.is_kept and not copy.conflicts):  # an extract, or two papers on one form
        return None
    old, new = copy.edition.file, copy.preferred.file
    is_identified = _is_dated(copy.edition) or _has_in_name(old, "superseded") or _has_in_name(new, "revised")
    is_certain = copy.reason is not None and is_identified and _contents(old.pack) <= _contents(new.pack)
    differences = chain(copy.conflicts, copy.differs, _changes(old, new, ["rag_tables"]))
    return Revision(old, new, next(differences, "different wording"), is_certain)


def main_edition(file: MeetingFile) -> Edition:
    """Return the record that says which paper a file is. The file must have some text."""
    if file.pack.agenda:
        return Edition(file)
    return next((Edition(file, kind) for kind in _KINDS if getattr(file.pack, kind)), _first_section(file))


def _first_section(file: MeetingFile) -> Edition:
    return Edition(file, "sections", next(index for index, section in enumerate(file.pack.sections) if section.blocks))


def _text(pack: AgendaPack) -> str:
    return "\n".join(section.text for section in pack.sections)


def _dates(pack: AgendaPack) -> set[date | None]:
    """The date of its meeting, or else those of its minutes and reports."""
    if pack.meeting and pack.meeting.date:
        return {pack.meeting.date}
    return {*(minutes.date for minutes in pack.minutes), *(report.date for report in pack.reports)} - {None}


def _is_dated(edition: Edition) -> bool:
    """Whether a paper prints a day, month or quarter. A year is not enough, since it has four quarterly trackers."""
    pack = edition.file.pack
    if _dates(pack) or any(plan.as_at for plan in pack.work_plans):
        return True
    texts = (getattr(edition.record, "title", None), *(table.period for table in pack.rag_tables))
    periods = (find_period(text) for text in texts if text)
    return any(period and period.year and not period.whole_year for period in periods)


def _has_in_name(file: MeetingFile, word: str) -> bool:
    return word in folded_words(spaced_stem(file.name))


def _contents(pack: AgendaPack) -> set[object]:
    """The kind and title of each record. A front sheet that is saved over its pack must not hide the reports."""
    kinds = ("agenda", *_KINDS)
    return {(kind, name_of(getattr(record, "title", None))) for kind in kinds for record in getattr(pack, kind)}


def _changes(file: MeetingFile, other: MeetingFile, kinds: Iterable[Kind] = _KINDS) -> Iterator[str]:
    """Describe the differences in substance between the records that two files share."""
    for kind in kinds:
        editions = [Edition(one, kind, index) for one in (file, other) for index in range(len(getattr(one.pack, kind)))]
        for copy in find_copies(editions):
            if not copy.differs:
                continue
            if copy.edition.file is file:
                yield from changes_between(copy.edition, copy.preferred)
            else:
                yield from changes_between(copy.preferred, copy.edition)
