"""Choose between the editions of a paper: a redacted one, or by what they print, by replacement, or by name."""

import re
from collections import Counter
from collections.abc import Container, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import takewhile
from typing import Literal

from agendaparse.grammar.meetings.editions import (
    EditionMarks,
    edition_marks,
    is_addendum,
    is_decision_notice,
    is_notice_by_name,
    marks_in_name,
)
from agendaparse.grammar.meetings.redactions import count_marks, is_cut_from, names_edition, redaction_level, words_in
from agendaparse.grammar.text import welsh_words
from agendaparse.matching.titles import spaced_stem
from agendaparse.models import AgendaPack, Minutes, RagTable, Report, Section, WorkPlan
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.texts import texts_in
from agendaparse.utils.grouping import group_by

OPENING_BLOCKS = 6  # of a report or minutes, in which it says which edition it is
FRONT_BLOCKS = 20  # of a front sheet, before its first item
MIN_PDF_SHARE = 0.8  # of the text of the fullest edition; a PDF with less may lack an appendix
LANGUAGE_CHARS = 3000  # of a record, which show its language
BY_REDACTION = "it takes words out of the other"
BY_FILE_NAME = "the names of the files say so"  # the weakest reason to prefer an edition
_ONE_A_MEETING = ("agenda", "minutes")

Kind = Literal["agenda", "minutes", "reports", "rag_tables", "work_plans", "sections"]
Record = Minutes | Report | RagTable | WorkPlan | Section


@dataclass(frozen=True, eq=False)
class MeetingFile:
    """A file that has something of a meeting.

    Attributes:
        pack: Its parsed content.
        name: Its name.
        folder: The name of its folder, if that is not the folder of the agenda.
        published: Whether it was published for this meeting. If not, only its `minutes` are matched.
        minutes: The indexes in `pack.minutes` of the minutes of this meeting.
        replaces: The hashes of the files that it was saved over.
        for_old_date: Whether it was written for the date that the meeting was moved from.
        redactions: The number of marks of a redaction in its text, if they were counted before.
    """

    pack: AgendaPack
    name: str = ""
    folder: str = ""
    published: bool = True
    minutes: tuple[int, ...] = ()
    replaces: frozenset[str] = frozenset()
    for_old_date: bool = False
    redactions: int | None = None

    @cached_property
    def sections(self) -> SectionIndex:
        """The index that finds the section of each record."""
        return SectionIndex(self.pack)

    @cached_property
    def redaction_level(self) -> int:
        """How strongly its name and its text say that it is redacted."""
        texts = (section.text for section in self.pack.sections)
        return redaction_level(self.name, count_marks(texts) if self.redactions is None else self.redactions)

    @cached_property
    def words(self) -> Counter[str]:
        """Its words, without those that a redaction adds."""
        return words_in("\n".join(map(parsed_text, self.pack.sections)))

    def is_named_after(self, original: MeetingFile) -> bool:
        """Whether its name says that it is the redacted edition of another file."""
        return names_edition(spaced_stem(self.name), spaced_stem(original.name))

    @property
    def is_pdf(self) -> bool:
        """Whether it is a PDF, whose records cite pages."""
        return self.pack.source.media_type == "application/pdf"

    @property
    def is_text(self) -> bool:
        """Whether it is plain text or Markdown."""
        return self.pack.source.media_type in ("text/plain", "text/markdown")

    @property
    def is_supplement(self) -> bool:
        """Whether it adds to an agenda that was already published."""
        return self.pack.meeting is not None and self.pack.meeting.supplement


@dataclass(frozen=True, eq=False)
class Edition:
    """The agenda of a file, or one of its sets of minutes, reports, RAG tables, work plans or sections.

    Attributes:
        file: The file.
        kind: The field of the pack that has it.
        index: Its index there; 0 for the agenda.
        item: Identifies the item that it was published under, if that is known.
    """

    file: MeetingFile
    kind: Kind = "agenda"
    index: int = 0
    item: str | None = None

    @property
    def path(self) -> str:
        """Its path in the pack's JSON."""
        return f"{self.kind}/{self.index}"

    @property
    def record(self) -> Record:
        """The record. An agenda has none."""
        record: Record = getattr(self.file.pack, self.kind)[self.index]
        return record

    def replaces(self, other: Edition) -> bool:
        """Whether its file was saved over that of another."""
        return other.file.pack.source.sha256 in self.file.replaces

    def is_redaction_of(self, other: Edition) -> bool:
        """Whether its file was published to take words out of that of another."""
        new, old = self.file, other.file
        is_marked = new.redaction_level > old.redaction_level
        if is_marked and self.replaces(other):
            return True
        # A meeting has one agenda and one set of minutes, but may have many reports or letters on one template.
        is_copy = is_marked and not other.replaces(self) and (self.kind in _ONE_A_MEETING or new.is_named_after(old))
        if not (is_copy or self.replaces(other)) or (self.is_draft and not other.is_draft):
            return False
        return is_cut_from(new.words, old.words)

    @property
    def is_draft(self) -> bool:
        """Whether its text or its name says that it is a draft."""
        return min(self.marks.status, self.name_marks.status) < 0

    def is_corrected(self, path: str | None = None) -> bool:
        """Whether a saved correction changed the record, or its part at a path such as "minutes/0/items/3"."""
        steps = (path or self.path).split("/")
        return any(
            re.findall(r"\w+", correction.path)[: len(steps)] == steps for correction in self.file.pack.corrections
        )

    @cached_property
    def section(self) -> Section | None:
        """The section that the record was read from."""
        record = None if self.kind == "agenda" else self.record
        return record if record is None or isinstance(record, Section) else self.file.sections.section_of(record)

    @cached_property
    def text(self) -> str:
        """The text of the record, or of the agenda's items."""
        record = self.file.pack.agenda if self.kind == "agenda" else self.record
        if isinstance(record, Section):
            return record.text
        if not isinstance(record, Minutes):
            return "\n".join(texts_in(record))
        return "\n".join(
            (*texts_in(record.items), *(f"{attendee.person.name} {attendee.status}" for attendee in record.attendance))
        )

    @cached_property
    def is_welsh(self) -> bool:
        """Whether it is in Welsh."""
        return welsh_words(self.text[:LANGUAGE_CHARS]) > 0

    @cached_property
    def is_addendum(self) -> bool:
        """Whether it is headed as an addition to a report, above or below its title block."""
        return is_addendum(_lines(self.section, 2 * OPENING_BLOCKS))

    @cached_property
    def is_notice(self) -> bool:
        """Whether its heading, or the name of its file, calls a set of minutes a notice of the decisions."""
        if self.kind != "minutes":
            return False
        is_named = len(self.file.pack.minutes) == 1 and is_notice_by_name(spaced_stem(self.file.name))
        return is_named or is_decision_notice(_lines(self.section, OPENING_BLOCKS))

    @cached_property
    def marks(self) -> EditionMarks:
        """What it prints about its edition. The date and version of its pack count if it has none of its own."""
        pack = self.file.pack
        is_first = self.section is not None and self.section is pack.sections[0]
        outer = EditionMarks() if is_first and not pack.meeting else edition_marks(opening_lines(pack))
        issued = outer.issued or (pack.meeting.published if pack.meeting else None)
        if self.kind == "agenda":
            return outer._replace(issued=issued)
        own = edition_marks(_lines(self.section, OPENING_BLOCKS))
        is_draft = isinstance(self.record, Minutes) and (self.record.draft or self.is_notice) and own.status < 1
        return EditionMarks(-1 if is_draft else own.status, own.issued or issued, max(own.version, outer.version))

    @cached_property
    def name_marks(self) -> EditionMarks:
        """What the name of its file says. A draft or final pack says nothing about the papers in it."""
        title = None if self.kind == "agenda" else getattr(self.record, "title", None)
        marks = marks_in_name(spaced_stem(self.file.name), title)
        return marks._replace(status=0) if self.kind != "agenda" and self.file.pack.agenda else marks


def why_preferred(edition: Edition, other: Edition) -> str | None:
    """Return what shows that an edition is more current than another; None if nothing does, or if the other is."""
    for reason, own, others in _comparisons(edition, other):
        if own != others:
            return reason if own > others else None
    return None


def _comparisons(a: Edition, b: Edition) -> Iterator[tuple[str, int, int]]:
    yield "it is for the new date of the meeting", not a.file.for_old_date, not b.file.for_old_date
    yield BY_REDACTION, a.is_redaction_of(b), b.is_redaction_of(a)
    yield "the other is a notice of the decisions", not a.is_notice, not b.is_notice
    is_clear = a.kind == "minutes" or not _are_at_odds(a.marks, b.marks)
    if is_clear:
        yield "it is approved" if a.marks.status > 0 else "the other is provisional", a.marks.status, b.marks.status
    if a.is_corrected() != b.is_corrected() and a.section and b.section and _print_the_same(a.section, b.section):
        yield "it was corrected, and the other prints the same", a.is_corrected(), b.is_corrected()
    if a.marks.issued and b.marks.issued:
        yield "it was issued later", a.marks.issued.toordinal(), b.marks.issued.toordinal()
    if is_clear:
        yield "it says that it is revised", a.marks.version, b.marks.version
    if a.file.pack.meeting and b.file.pack.meeting:
        yield "it is in a supplement", a.file.is_supplement, b.file.is_supplement
    yield "its file replaced the other", a.replaces(b), b.replaces(a)
    if not _are_at_odds(a.name_marks, b.name_marks):
        yield BY_FILE_NAME, a.name_marks.status, b.name_marks.status
        yield BY_FILE_NAME, a.name_marks.version, b.name_marks.version


def _print_the_same(section: Section, other: Section) -> bool:
    return parsed_text(section) == parsed_text(other)


def parsed_text(section: Section) -> str:
    """The text of a section without the user's corrections, by which a second download of its file is known."""
    return "\n\n".join(block.uncorrected_text or block.full_text for block in section.blocks)


def _standing(edition: Edition, replaced: Container[str]) -> Hashable:
    """All that `_comparisons` reads of an edition, so that many copies are compared once."""
    file = edition.file
    if file.replaces or file.redaction_level or file.pack.source.sha256 in replaced or edition.is_corrected():
        return edition
    front_sheet = file.pack.meeting and file.is_supplement
    text = edition.section and edition.section.text
    return file.for_old_date, front_sheet, edition.is_notice, edition.marks, edition.name_marks, text


def _are_at_odds(a: EditionMarks, b: EditionMarks) -> bool:
    """Whether one is final and the other revised. Either may have come last."""
    return {a.status, b.status} == {0, 1} and (a.status - b.status) * (a.version - b.version) < 0


def in_order(editions: Sequence[Edition]) -> list[Edition]:
    """Sort the editions of a paper, the current one first. Failing that, a corrected or fuller one comes first."""
    if len(editions) < 2:
        return list(editions)
    replaced = {sha256 for edition in editions for sha256 in edition.file.replaces}
    alike = group_by(editions, lambda edition: _standing(edition, replaced)).values()
    newer: dict[Edition, tuple[bool, int]] = {}
    for same in alike:
        reasons = [why_preferred(others[0], same[0]) for others in alike]
        preferred = sum(len(others) for others, reason in zip(alike, reasons, strict=True) if reason)
        newer |= dict.fromkeys(same, (BY_REDACTION in reasons, preferred))
    longest = max(len(edition.text) for edition in editions)
    pdfs = {spaced_stem(edition.file.name) for edition in editions if edition.file.is_pdf}

    def is_converted(edition: Edition) -> bool:
        return edition.file.is_text and spaced_stem(edition.file.name) in pdfs and not edition.is_corrected()

    return sorted(
        editions, key=lambda edition: (newer[edition], is_converted(edition), *fuller_first(edition, longest))
    )


def fuller_first(edition: Edition, longest: int = 0) -> tuple[bool, bool, bool, int, bool, int, str, str, str, int]:
    """A sort key that does not depend on the order of the files. The hash orders only those with the same text.

    A PDF comes before other formats, unless its text is much shorter than the `longest` of the editions.
    """
    pack = edition.file.pack
    items = pack.agenda if edition.kind == "agenda" else getattr(edition.record, "items", ())
    # The agenda on a meeting's web page has links to the papers, which are worth as much as page numbers.
    has_links = edition.kind == "agenda" and "html" in pack.source.media_type
    cites_well = (edition.file.is_pdf or has_links) and len(edition.text) >= MIN_PDF_SHARE * longest
    return (
        edition.is_welsh, pack.source.text_layer != "native", not edition.is_corrected(), -len(items), not cites_well,
        -len(edition.text), edition.file.name, edition.text, pack.source.sha256, edition.index,
    )  # fmt: skip


def agendas_in_order(files: Iterable[MeetingFile]) -> list[Edition]:
    """The full editions of an agenda, the current one first, and then its supplements."""
    agendas = [Edition(file) for file in files if file.pack.agenda]
    full = in_order([agenda for agenda in agendas if not agenda.file.is_supplement])
    return full + in_order([agenda for agenda in agendas if agenda.file.is_supplement])


def opening_lines(pack: AgendaPack) -> list[str]:
    """The lines at the top of a file. Those of a front sheet or of minutes end before the first item."""
    first = next((section for section in pack.sections if section.kind != "blank"), None)
    items = pack.agenda or (pack.minutes[0].items if pack.minutes else ())
    title = items[0].title if items else None
    lines = _lines(first, OPENING_BLOCKS if pack.reports and not pack.meeting else FRONT_BLOCKS)
    return list(takewhile(lambda line: not title or title not in line, lines))


def _lines(section: Section | None, blocks: int) -> list[str]:
    texts = (section.watermark, *(block.full_text for block in section.blocks[:blocks])) if section else ()
    return [line for text in texts if text for line in text.split("\n")]
