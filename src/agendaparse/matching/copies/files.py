"""Decide whether a whole file repeats another: as a second download, as a conversion or as an earlier edition.

This needs no meeting. Similar text alone is therefore never enough, because next quarter's tracker is as similar to
this one as a revision is. `records` compares the records, and this module adds what must also hold for their files.
"""

import hashlib
from collections.abc import Hashable, Iterable, Iterator
from datetime import date
from itertools import chain
from typing import Final, NamedTuple

from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.editions import edition_marks
from agendaparse.grammar.numbers.sums import sums_in
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.tables.periods import find_period, seasons_and_weeks_in
from agendaparse.grammar.text import folded_words
from agendaparse.matching.copies.editions import Edition, Kind, MeetingFile, opening_lines, parsed_text
from agendaparse.matching.copies.records import MIN_SAME_TEXT, Copy, changes_between, find_copies, name_of
from agendaparse.matching.copies.subjects import Subject, person_not_in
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


def print_hash(pack: AgendaPack) -> str | None:
    """Return a hash that a file keeps when it is saved anew, or None if what was read does not identify the file."""
    text = text_hash(pack)
    if text is None or any(note.code == "no-text-layer" for note in pack.diagnostics):
        return None
    return hashlib.sha256(ascii((text, _unwritten_marks(pack))).encode()).hexdigest()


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
    return is_rated_by_user or _ratings(first) == _ratings(second)


def _unwritten_marks(pack: AgendaPack) -> list[object]:
    watermarks = [section.watermark for section in pack.sections if section.watermark]
    tables = (block.table for section in pack.sections for block in section.blocks if block.table is not None)
    scanned = [place.page for note in pack.diagnostics if note.code == "no-text-layer" for place in note.where]
    return [watermarks, [table.colours for table in tables if table.colours], scanned]


def _ratings(pack: AgendaPack) -> list[object]:
    """The ratings of each row of a file's RAG tables."""
    return [(row.status, row.direction, row.ratings) for table in pack.rag_tables for row in table.rows]


def periods_in(pack: AgendaPack, heading_lines: int | None = None) -> set[object]:
    """Return the periods that a file's tables and plans are for, and those in its heading if it has no date."""
    texts = [table.period for table in pack.rag_tables if table.period]
    if not _dates(pack):
        heading = opening_lines(pack)[:heading_lines]
        texts += [line for line in heading if len(line) <= MAX_HEADING_CHARS and " | " not in line]
    periods: set[object] = {plan.as_at for plan in pack.work_plans if plan.as_at}
    for text in texts:
        if period := find_period(text):
            periods.add(period.key)
        periods.update(seasons_and_weeks_in(text))
        if not edition_marks([text]).issued:  # "Week ending 7 June 2030", but not "Revised 7 June 2030"
            periods.update(found.date for found in find_dates(text))
    return periods


def is_conversion(file: MeetingFile, pdf: MeetingFile) -> bool:
    """Whether a file has a PDF's words, and no other title, sentence, person, ward, date, sum, decision or status.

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
    if person_not_in(file.pack, original) or _subject(file).has_other_field(_subject(pdf)):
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
    whole = (sentence for line in text.splitlines() for _, sentence in sentences(line) if sentence.endswith("."))
    return any(len(new_words.intersection(folded_words(sentence))) >= MIN_NEW_WORDS for sentence in whole)


def identity_of(file: MeetingFile) -> Hashable:
    """Return what the editions of a paper share, and the next of its series does not: kind, title, date and period."""
    main = main_edition(file)
    title = None if main.kind == "agenda" else getattr(main.record, "title", None)
    return main.kind, name_of(title), frozenset(_dates(file.pack)), frozenset(periods_in(file.pack))


def find_revision(first: MeetingFile, second: MeetingFile, *, in_one_meeting: bool = False) -> Revision | None:
    """Compare two files with one `identity_of` by their main records. Return None if they are different papers."""
    copy = next(find_copies([_main_record(first), _main_record(second)]), None)
    if copy is None or (copy.is_kept and not copy.conflicts):  # an extract, or two papers on one form
        return None
    old, new = copy.edition.file, copy.preferred.file
    other_names = _subject(old).other_names(_subject(new))  # two papers may reprint one table
    if in_one_meeting and _is_compared_in_meetings(old):  # its agendas are merged, so a dropped item stays
        is_replaced = _has_papers_of(new, old)
    else:
        is_identified = is_dated(old) or _has_in_name(old, "superseded") or _has_in_name(new, "revised")
        is_replaced = is_identified and _has_papers_of(new, old) and _titles(old, "agenda") <= _titles(new, "agenda")
    is_certain = is_replaced and copy.reason is not None and not other_names
    differences = chain(copy.conflicts, _changes(old, new, ["rag_tables"]), other_names, copy.differs)
    return Revision(old, new, next(differences, "different wording"), is_certain)


def is_original_of(file: MeetingFile, copy: MeetingFile) -> bool:
    """Whether a file is the whole of what a redacted copy was made from, and not a pack that has it as one paper."""
    kinds, copied_kinds = ([section.kind for section in either.pack.sections] for either in (file, copy))
    is_whole = kinds and copied_kinds and (kinds == copied_kinds or copy.is_named_after(file))
    return bool(is_whole) and main_edition(copy).is_redaction_of(main_edition(file))


def has_records_of(new: MeetingFile, old: MeetingFile) -> bool:
    """Whether a file has an edition of each record of a lone paper, as a pack may have of a report."""
    return main_edition(old).kind in _KINDS and all(_has_editions_of(new, old, kind) for kind in _KINDS)


def main_edition(file: MeetingFile) -> Edition:
    """Return the record that says which paper a file is. The file must have a section."""
    return Edition(file) if file.pack.agenda else _main_record(file)


def _main_record(file: MeetingFile) -> Edition:
    """The same, but for an agenda its front sheet."""
    kinds = [kind for kind in _KINDS if getattr(file.pack, kind)]
    if kinds and not file.pack.agenda:
        return Edition(file, kinds[0])
    with_text = (index for index, section in enumerate(file.pack.sections) if section.blocks)
    return Edition(file, "sections", next(with_text, 0))


def _subject(file: MeetingFile) -> Subject:
    return Subject(_main_record(file))


def _text(pack: AgendaPack) -> str:
    return "\n".join(map(parsed_text, pack.sections))


def _dates(pack: AgendaPack) -> set[date | None]:
    """The date of its meeting, or else those of its minutes and reports."""
    if pack.meeting and pack.meeting.date:
        return {pack.meeting.date}
    return {*(minutes.date for minutes in pack.minutes), *(report.date for report in pack.reports)} - {None}


def is_dated(file: MeetingFile) -> bool:
    """Whether a paper prints a day, month or quarter. A year is not enough, since it has four quarterly trackers."""
    pack = file.pack
    if _dates(pack) or any(plan.as_at for plan in pack.work_plans):
        return True
    texts = (getattr(_main_record(file).record, "title", None), *(table.period for table in pack.rag_tables))
    periods = (find_period(text) for text in texts if text)
    return any(period and period.year and not period.whole_year for period in periods)


def _is_compared_in_meetings(file: MeetingFile) -> bool:
    """Whether a file has records or tables. A meeting keeps each edition of a letter."""
    blocks = (block for section in file.pack.sections for block in section.blocks)
    return main_edition(file).kind != "sections" or any(block.table for block in blocks)


def _has_in_name(file: MeetingFile, word: str) -> bool:
    return word in folded_words(spaced_stem(file.name))


def _has_papers_of(new: MeetingFile, old: MeetingFile) -> bool:
    """Whether a file has the title of each record of another. A front sheet must not hide the reports of its pack."""
    if not all(_titles(old, kind) <= _titles(new, kind) for kind in _KINDS):
        return False
    return _has_editions_of(new, old, "reports")  # those of two wards may have one title


def _has_editions_of(new: MeetingFile, old: MeetingFile, kind: Kind) -> bool:
    return sum(not copy.is_kept for copy in _copies(old, new, kind)) == len(getattr(old.pack, kind))


def _titles(file: MeetingFile, kind: Kind) -> set[object]:
    return {name_of(getattr(record, "title", None)) for record in getattr(file.pack, kind)}


def _copies(first: MeetingFile, second: MeetingFile, kind: Kind) -> Iterator[Copy]:
    return find_copies(
        [Edition(file, kind, index) for file in (first, second) for index in range(len(getattr(file.pack, kind)))]
    )


def _changes(file: MeetingFile, other: MeetingFile, kinds: Iterable[Kind] = _KINDS) -> Iterator[str]:
    """Describe the differences in substance between the records that two files share."""
    for kind in kinds:
        for copy in _copies(file, other, kind):
            editions = {edition.file: edition for edition in (copy.edition, copy.preferred)}
            yield from changes_between(editions[file], editions[other])
