"""Find the records that are published in several files, and decide which of them to keep.

Two records are editions of one paper if nothing that identifies them differs, and they share most of their text. The
current edition is kept. If nothing says which is current and they differ in substance, both are kept.

Each record is compared with the text that the other prints, so that a difference in parsing is not taken for a
difference in the papers.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from difflib import get_close_matches
from functools import cached_property, lru_cache
from itertools import combinations, pairwise, product

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.editions import without_marks
from agendaparse.grammar.numbers.sums import sums_in
from agendaparse.matching.copies.editions import (
    BY_FILE_NAME,
    Edition,
    Record,
    fuller_first,
    in_order,
    parsed_text,
    why_preferred,
)
from agendaparse.matching.copies.subjects import Subject, person_not_in
from agendaparse.matching.items import is_same_entry
from agendaparse.matching.papers import label_in
from agendaparse.matching.sittings import Outline, are_two_meetings
from agendaparse.matching.titles import Terms, same_body, terms_of
from agendaparse.models import Attendance, MinuteItem, Minutes, RagTable, Report, Section, WorkPlan
from agendaparse.models.prose import with_number
from agendaparse.models.texts import texts_in
from agendaparse.utils.grouping import group_by

MIN_OVERLAP = 0.5  # share of the shorter record's minutes, or of its pairs of words, that the other has
MIN_SAME_TEXT = 0.85  # the same share, if no title or date shows that they are one paper
MIN_SPELLING_RATIO = 0.8  # of a word and its misprint
MAX_MISPRINTS = 20
MAX_QUOTE_CHARS = 80

_WORD = re.compile(r"[^\W\d_]+|\d+")
_FORMAL_WORDS = frozenset("a an the that agreed approved carried resolved unanimous unanimously".split())
"""Words that one edition of a decision may add without changing it."""
_PARTICULAR = regex.compile(r"(?<=[\p{Ll},] )\p{Lu}\p{Ll}\p{L}*|\d+")  # a name within a sentence, or a number
_POUNDS_AND_PENCE = regex.compile(r"\d[\d,]{0,14}\.\d\d")


@dataclass(frozen=True)
class Copy:
    """An edition of a record, compared with one that is preferred to it.

    Attributes:
        edition: The edition.
        preferred: The other.
        reason: What shows that the other is current; None if nothing does.
        overlap: The share of its pairs of words that the other has.
        differs: Where it differs from the other.
        conflicts: The differences in substance, if nothing says which edition is current.
        is_kept: Whether it is kept too, because they conflict or because the other is only an extract.
        repeats: For minutes that are kept, the paths in both editions of each minute and attendee that they share.
    """

    edition: Edition
    preferred: Edition
    reason: str | None
    overlap: float = 1.0
    differs: Sequence[str] = ()
    conflicts: Sequence[str] = ()
    is_kept: bool = False
    repeats: Sequence[tuple[str, str]] = ()

    def warning(self) -> str:
        """Describe the conflict in a sentence or two."""
        more = f", and {len(self.conflicts) - 1} more" if len(self.conflicts) > 1 else ""
        first, second = (edition.file.name or "another file" for edition in (self.preferred, self.edition))
        return (
            f"{describe(self.edition)} differs between {first} and {second} ({self.conflicts[0]}{more}). "
            "Nothing says which is current, so both are kept."
        )


def describe(edition: Edition) -> str:
    """Name a record in a message."""
    if edition.kind == "agenda":
        return "The agenda"
    record = edition.record
    if isinstance(record, Minutes):
        return f"The set of minutes of {record.date or 'an unknown date'}"
    kind = {Report: "report", RagTable: "table", WorkPlan: "work plan"}.get(type(record), "paper")
    return f"The {kind} {record.title!r}"


@lru_cache(maxsize=8192)
def name_of(title: str | None) -> Terms:
    """Return what the titles of all editions of a paper have in common. It is empty if it says nothing."""
    return terms_of(without_marks(title or "")) - {"update"}


def find_copies(editions: Sequence[Edition]) -> Iterator[Copy]:
    """Compare the records of one kind in the files of a meeting. The result does not depend on their order."""
    for paper in _papers([_Content(edition) for edition in editions]):
        contents = {content.edition: content for content in paper}
        first, *others = (contents[edition] for edition in in_order(list(contents)))
        kept = [first]
        for content in others:
            compared = [_compare(content, preferred) for preferred in kept]
            copy = next((comparison for comparison in compared if not comparison.is_kept), compared[0])
            if copy.is_kept:
                kept.append(content)
            yield copy


def conflicting_agendas(editions: Sequence[Edition]) -> Iterator[Copy]:
    """Yield the agendas with business that the first lacks, if nothing prefers that. Two formats are not read alike."""
    for edition in editions[1:]:
        first, pack = editions[0], edition.file.pack
        has_same_format = pack.source.media_type == first.file.pack.source.media_type
        if has_same_format and edition.is_welsh == first.is_welsh and why_preferred(first, edition) is None:
            titles = Outline(tuple(item.title for item in pack.agenda if item.title)).business
            own = [title for title in titles if not any(is_same_entry(title, i.title) for i in first.file.pack.agenda)]
            if own:
                yield Copy(edition, first, None, conflicts=[f"only one has {_quote(title)}" for title in own])


def additions(agendas: Sequence[Edition]) -> Iterator[Edition]:
    """Yield the agendas that have no item of the fullest, and so are no editions: the exempt part, or late business."""
    ordered = sorted(agendas, key=fuller_first)
    for fullest, other in product(ordered[:1], ordered[1:]):
        pairs = product(fullest.file.pack.agenda, other.file.pack.agenda)
        if other.is_welsh == fullest.is_welsh and not any(is_same_entry(a.title, b.title) for a, b in pairs):
            yield other


def changes_between(edition: Edition, other: Edition) -> list[str]:
    """Describe where two editions differ in substance, whichever is current."""
    return list(_changes(_Content(edition), _Content(other)).values())


def is_bound_with(appendix: Edition, paper: Edition) -> bool:
    """Whether an appendix that was published alone is also printed in a paper, and has nothing but text and tables."""
    if any(getattr(appendix.record, name, None) for name in ("recommendations", "decision", "applications")):
        return False
    text = _text_with_appendices(appendix)
    words = _words(_text_with_appendices(paper))
    if not {name.casefold() for name in _PARTICULAR.findall(text)}.issubset(words):
        return False  # another paper on the same form
    own = Counter(pairwise(_words(text)))
    return bool(own) and (own & Counter(pairwise(words))).total() >= MIN_SAME_TEXT * own.total()


def _text_with_appendices(edition: Edition) -> str:
    """The text of the section of a record and, for a report, of its appendices."""
    sections = [edition.section] if edition.section else []
    if isinstance(edition.record, Report):
        sections += edition.file.sections.appendices_of(edition.record)
    return "\n".join(map(parsed_text, sections))


@dataclass(frozen=True, eq=False)
class _ComparedPart:
    """A minute, or the whole of any other record."""

    path: str
    label: str
    record: MinuteItem | Report | RagTable | WorkPlan | Section

    @cached_property
    def text(self) -> str:
        return self.record.text if isinstance(self.record, Section) else "\n".join(texts_in(self.record))

    @cached_property
    def letters(self) -> str:
        return _letters(self.text)

    @cached_property
    def decisions(self) -> list[str]:
        """What it decides or recommends."""
        record = self.record
        if isinstance(record, MinuteItem):
            texts = [
                *(resolution.text for resolution in record.resolutions),
                *(motion.text for motion in record.motions),
            ]
        elif isinstance(record, Report):
            texts = [*(recommendation.text for recommendation in record.recommendations), record.decision]
        else:
            return []
        return [text for text in (*texts, *(application.outcome_raw for application in record.applications)) if text]

    @cached_property
    def results(self) -> list[tuple[object, ...]]:
        """The outcome and the counts of each motion."""
        motions = self.record.motions if isinstance(self.record, MinuteItem) else ()
        return [
            (motion.outcome, motion.vote.ayes.count, motion.vote.noes.count) if motion.vote else (motion.outcome,)
            for motion in motions
        ]

    @cached_property
    def statuses(self) -> dict[tuple[str, str], list[str]]:
        """The ratings of a RAG table, by the name of their row and their column. Several rows may have one name."""
        found: dict[tuple[str, str], list[str]] = {}
        for row in self.record.rows if isinstance(self.record, RagTable) else ():
            for column, status in (("", row.status), *row.ratings.items()):
                if status:
                    found.setdefault((row.title or row.ref or "", column), []).append(status)
        return found

    @cached_property
    def sums(self) -> set[float]:
        in_blocks = tuple(block.table for block in getattr(self.record, "blocks", ()))
        cells = texts_in((*getattr(self.record, "tables", ()), *in_blocks))
        amounts = (float(cell.replace(",", "")) for cell in cells if _POUNDS_AND_PENCE.fullmatch(cell))
        return {*sums_in(self.text), *amounts}


@dataclass(frozen=True, eq=False)
class _Content:
    """The text of an edition, in the forms that are compared."""

    edition: Edition
    _shared_pairs: dict[Edition, int] = field(default_factory=dict)  # counted once for each other edition

    @cached_property
    def parts(self) -> dict[str, _ComparedPart]:
        """Its minutes by title, or else the whole record."""
        record = self.edition.record
        if not isinstance(record, Minutes):
            return {"": _ComparedPart(self.edition.path, "", record)}
        parts: dict[str, _ComparedPart] = {}
        for index, item in enumerate(record.items):
            name = with_number(item.number, item.title) or "Untitled minute"
            page = item.where[0].page if item.where else None
            key = _letters(item.title or item.number or "")
            while key in parts:
                key += "+"
            parts[key] = _ComparedPart(
                f"{self.edition.path}/items/{index}", f"{name} (PDF page {page})" if page else name, item
            )
        return parts

    @cached_property
    def subject(self) -> Subject:
        return Subject(self.edition)

    @cached_property
    def words(self) -> list[str]:
        return _words(self.edition.text)

    @cached_property
    def vocabulary(self) -> set[str]:
        """The words that it prints."""
        return {*self.words, *self.section_words}

    @cached_property
    def section_words(self) -> list[str]:
        return _words(parsed_text(self.edition.section)) if self.edition.section else []

    @cached_property
    def pairs(self) -> Counter[tuple[str, str]]:
        return Counter(pairwise(self.words))

    @cached_property
    def printed(self) -> str:
        section = self.edition.section
        return f"{parsed_text(section) if section else ''}\n{self.edition.text}"

    @cached_property
    def letters(self) -> str:
        return self.section_letters + "".join(self.words)

    @cached_property
    def section_letters(self) -> str:
        return "".join(self.section_words)

    @cached_property
    def sums(self) -> set[float]:
        amounts = (float(text.replace(",", "")) for text in _POUNDS_AND_PENCE.findall(self.printed))
        return {*sums_in(self.printed), *amounts}

    @cached_property
    def attendance(self) -> dict[tuple[str, str], str]:
        """The path of each attendee, by name and status."""
        entries: Sequence[Attendance] = getattr(self.edition.record, "attendance", ())
        path = f"{self.edition.path}/attendance"
        return {
            (_letters(attendee.person.name), attendee.status): f"{path}/{index}"
            for index, attendee in enumerate(entries)
        }

    def share_in(self, other: _Content) -> float:
        """The share of its minutes or of its text that the other has. A translation has only the same numbers."""
        record, others = self.edition.record, other.edition.record
        if self.edition.text == other.edition.text:
            return 1.0
        if isinstance(record, Minutes) and isinstance(others, Minutes) and self.translates(other):
            numbers = {item.number for item in record.items if item.number}
            return len(numbers & {item.number for item in others.items}) / max(len(numbers), 1)
        is_dated = isinstance(record, Minutes) and isinstance(others, Minutes) and record.date and others.date
        by_title = len(self.parts.keys() & other.parts.keys()) / max(len(self.parts), 1) if is_dated else 0.0
        return max(self.text_in(other), by_title)

    def text_in(self, other: _Content) -> float:
        """The share of its pairs of words that the other has."""
        if other.edition not in self._shared_pairs:
            shared = (self.pairs & other.pairs).total()
            self._shared_pairs[other.edition] = other._shared_pairs[self.edition] = shared
        return self._shared_pairs[other.edition] / max(self.pairs.total(), 1)

    def translates(self, other: _Content) -> bool:
        """Whether one is in Welsh and the other in English."""
        return self.edition.is_welsh != other.edition.is_welsh

    def particular_not_in(self, other: _Content) -> str | None:
        """A name or number of its own that the other does not print."""
        if self.edition.text == other.edition.text:
            return None
        new = set(self.words) - other.vocabulary
        names = (found[0] for found in _PARTICULAR.finditer(self.edition.text)) if new else ()
        return next((name for name in names if name.casefold() in new), None)


def _words(text: str) -> list[str]:
    return _WORD.findall(text.casefold())


def _letters(text: str) -> str:
    """A text without case, spaces and punctuation, which differ between formats."""
    return "".join(_words(text))


def _papers(contents: Sequence[_Content]) -> list[list[_Content]]:
    """Group the editions of each paper, the most similar first. Records in one file are never the same paper."""
    by_name = group_by(contents, lambda content: name_of(getattr(content.edition.record, "title", None)))
    unnamed = by_name.get(frozenset(), [])
    pairs = [pair for same in by_name.values() for pair in combinations(same, 2)]
    pairs += [pair for name, same in by_name.items() if name for pair in product(same, unnamed)]
    scored = [(overlap, a, b) for a, b in pairs if not _are_distinct(a, b) and (overlap := _overlap(a, b))]
    scored.sort(
        key=lambda scored_pair: (-scored_pair[0], sorted(fuller_first(content.edition) for content in scored_pair[1:]))
    )
    papers = {content: [content] for content in contents}
    for _, a, b in scored:
        if not any(_are_distinct(content, other) for content, other in product(papers[a], papers[b])):
            joined = papers[a] + papers[b]
            papers |= dict.fromkeys(joined, joined)
    found = [paper for content, paper in papers.items() if len(paper) > 1 and content is paper[0]]
    return sorted(found, key=lambda paper: min(fuller_first(content.edition) for content in paper))


def _are_distinct(a: _Content, b: _Content) -> bool:
    """Whether something that identifies two records shows that they are different papers."""
    first, second = a.edition.record, b.edition.record
    if a.edition.file is b.edition.file:
        return True
    if isinstance(first, Section) and a.edition.file.is_supplement != b.edition.file.is_supplement:
        return True  # a supplement's list adds to that of the agenda
    if isinstance(first, Report) and a.edition.is_addendum != b.edition.is_addendum:
        return True
    if _differ_in_identifying_field(a.edition, b.edition):
        return True
    if isinstance(first, Minutes) and isinstance(second, Minutes):
        return _are_other_minutes(a, b, first, second)
    if isinstance(first, Report) and isinstance(second, Report) and _are_other_reports(first, second):
        return True
    if not a.translates(b) and a.subject.is_other_than(b.subject):
        return True
    return _are_filed_apart(a.edition, b.edition) and bool(_particulars(a, b))


def _differ_in_identifying_field(a: Edition, b: Edition) -> bool:
    """Whether two records give different periods, references or dates. A moved meeting's paper may have either date."""
    fields = ["period", "as_at", "reference"]
    if a.file.for_old_date == b.file.for_old_date:
        fields.append("date")
    values = ((getattr(a.record, name, None), getattr(b.record, name, None)) for name in fields)
    return any(own and other and _letters(str(own)) != _letters(str(other)) for own, other in values)


def _are_other_minutes(a: _Content, b: _Content, first: Minutes, second: Minutes) -> bool:
    """Whether two sets of minutes of one date are those of different meetings."""
    own = Outline.of_minutes(first)
    other = Outline.of_minutes(second)
    if a.translates(b):
        return are_two_meetings(own, other)
    has_other_titles = own.business and other.business and own.business != other.business
    if has_other_titles and not _mentions_business(b, own) and not _mentions_business(a, other):
        return True
    return not same_body(first.committee, second.committee) or are_two_meetings(own, other)


def _mentions_business(content: _Content, outline: Outline) -> bool:
    return any(_letters(title) in content.letters for title in outline.business)


def _are_other_reports(first: Report, second: Report) -> bool:
    """Whether two reports are on different applications, or one records the decision that the other recommends."""
    contents = {(bool(report.decision), bool(report.recommendations)) for report in (first, second)}
    if contents == {(True, False), (False, True)}:
        return True
    own = {application.reference for application in first.applications} - {None}
    others = {application.reference for application in second.applications} - {None}
    return bool(own and others) and own.isdisjoint(others)


def _are_filed_apart(a: Edition, b: Edition) -> bool:
    """Whether two records are under different items, or in files such as "Appendix A" and "Appendix B"."""
    items = {a.item, b.item} - {None}
    labels = {label_in(a.file.name), label_in(b.file.name)} - {None}
    return len(items) > 1 or len(labels) > 1


def _overlap(a: _Content, b: _Content) -> float:
    """How much two records have in common; 0 if that is too little for editions of one paper."""
    overlap = max(a.share_in(b), b.share_in(a))
    records = (a.edition.record, b.edition.record)
    is_replaced = a.edition.replaces(b.edition) or b.edition.replaces(a.edition)
    if not all(map(_is_identified, records)) and not (is_replaced and a.edition.kind == "sections"):
        return overlap if overlap >= MIN_SAME_TEXT and not _particulars(a, b) else 0.0
    for new, old in ((a.edition, b.edition), (b.edition, a.edition)):
        is_revision = new.item is not None and new.item == old.item and new.marks.version > old.marks.version
        if a.edition.kind == "reports" and (is_revision or is_replaced):
            return max(overlap, MIN_OVERLAP)  # however much was rewritten
    return overlap if overlap >= MIN_OVERLAP and not (_adds_to(a, b) or _adds_to(b, a)) else 0.0


def _adds_to(later: _Content, report: _Content) -> bool:
    """Whether a later paper lacks much of a report, and does not claim to be a new edition of it."""
    new, old = later.edition, report.edition
    if new.kind != "reports":
        return False
    share_of_edition = MIN_SAME_TEXT if _is_titled_update(new) and not _is_titled_update(old) else MIN_OVERLAP
    # Each pair of words counts once, because several fields repeat a report's title, proposal and recommendation.
    if len(report.pairs.keys() & later.pairs.keys()) >= share_of_edition * len(report.pairs):
        return False
    marks = (new.marks, old.marks), (new.name_marks, old.name_marks)
    is_revised = any(own.version > other.version or own.status > other.status for own, other in marks)
    return not is_revised and why_preferred(new, old) is not None


def _is_titled_update(edition: Edition) -> bool:
    return "update" in _words(getattr(edition.record, "title", None) or "")


def _is_identified(record: Record) -> bool:
    """Whether a record says which paper of its meeting it is."""
    if isinstance(record, Minutes):
        return record.date is not None
    return bool(name_of(record.title)) or (isinstance(record, Section) and record.kind == "front_sheet")


def _particulars(a: _Content, b: _Content) -> list[str]:
    """Describe a name or number that each has and the other lacks, as two papers on one form do."""
    own, other = a.particular_not_in(b), b.particular_not_in(a)
    return [f"{other!r} in one and {own!r} in the other"] if own and other else []


def _compare(copy: _Content, preferred: _Content) -> Copy:
    editions = (copy.edition, preferred.edition)
    reason = why_preferred(preferred.edition, copy.edition)
    if copy.edition.text == preferred.edition.text and _results(copy) == _results(preferred):
        return Copy(*editions, reason)
    is_minutes = copy.edition.kind == "minutes"
    is_extract = is_minutes and copy.share_in(preferred) < MIN_OVERLAP
    if copy.translates(preferred):
        return Copy(*editions, reason, differs=["All: in the other language"], is_kept=is_extract)
    if not is_minutes:
        return _compare_papers(copy, preferred, reason)
    changes = _changes(copy, preferred)
    overlap = copy.text_in(preferred)
    conflicts = [*changes.values(), *_people_only_in_text(copy, preferred)] if reason is None else []
    repeats = [
        (part.path, preferred.parts[key].path)
        for key, part in copy.parts.items()
        if key in preferred.parts and (reason or key not in changes)
    ]
    repeats += [
        (path, preferred.attendance[key]) for key, path in copy.attendance.items() if key in preferred.attendance
    ]
    is_kept = is_extract or bool(conflicts)
    differs = list(_differences(copy, preferred))
    return Copy(*editions, reason, overlap, differs, conflicts, is_kept, repeats if is_kept else ())


def _compare_papers(copy: _Content, preferred: _Content, reason: str | None) -> Copy:
    """Compare records other than minutes. A reason to prefer one counts only if they are surely one paper."""
    other_names = copy.subject.other_names(preferred.subject)
    is_marked_by_chance = reason == BY_FILE_NAME and copy.subject.has_unrelated_file_name(preferred.subject)
    is_doubtful = reason is not None and (bool(other_names) or is_marked_by_chance)
    if is_doubtful:
        reason = None
    changes = [*_changes(copy, preferred).values(), *_people_only_in_text(copy, preferred)]
    differs = changes or other_names or _particulars(copy, preferred)
    compared = Copy(copy.edition, preferred.edition, reason, copy.text_in(preferred), differs)
    if reason is None and differs:
        is_warned = is_doubtful or changes or copy.parts[""].decisions
        return replace(compared, conflicts=differs if is_warned else (), is_kept=True)
    if reason and not differs and copy.section_letters != preferred.section_letters:
        return replace(compared, differs=["different wording"])
    return compared


def _people_only_in_text(copy: _Content, preferred: _Content) -> list[str]:
    """Describe somebody whom a text names and a PDF does not. Such a text is not just its conversion."""
    if not (copy.edition.file.is_text and preferred.edition.file.is_pdf):
        return []
    name = person_not_in(copy.edition.record, preferred.printed)
    return [f"only one names {name}"] if name else []


def _results(content: _Content) -> list[object]:
    return [(part.results, part.statuses) for part in content.parts.values()]


def _differences(copy: _Content, preferred: _Content) -> Iterator[str]:
    """Describe every difference between two sets of minutes."""
    for key, part in copy.parts.items():
        if key not in preferred.parts:
            yield f"{part.label}: only in this copy"
        elif part.letters != preferred.parts[key].letters or part.results != preferred.parts[key].results:
            yield f"{part.label}: different wording"
    yield from (f"{part.label}: not in this copy" for key, part in preferred.parts.items() if key not in copy.parts)
    if copy.attendance.keys() != preferred.attendance.keys():
        both = copy.attendance and preferred.attendance
        presence = "only in this copy" if copy.attendance else "not in this copy"
        yield f"Attendance: {'different wording' if both else presence}"


def _changes(copy: _Content, preferred: _Content) -> dict[str, str]:
    """Describe the parts of a copy that differ in a decision, a recommendation, a status or a sum, by key.

    A whole minute that only the preferred edition has is no difference, because the copy may be an extract.
    """
    changes = {}
    for key, part in copy.parts.items():
        if change := _change(part, copy, preferred.parts.get(key), preferred):
            changes[key] = f"{part.label}: {change}" if part.label else change
    return changes


def _change(part: _ComparedPart, own: _Content, other: _ComparedPart | None, others: _Content) -> str | None:
    if other is None:
        lacking = _decision_not_in(part, own, None, others)
        return f"only one has {_quote(lacking)}" if lacking else None
    if _differ_by_correction(part, own, other, others) or _differ_by_correction(other, others, part, own):
        return None
    if rerated := _changed_status(part, other):
        return rerated
    sums = set() if part.text == other.text else part.sums - other.sums
    if sums and (sums := sums - others.sums) and (other_sums := other.sums - own.sums):
        return f"{_pounds(max(other_sums))} in one and {_pounds(max(sums))} in the other"
    if lacking := _decision_not_in(part, own, other, others) or _decision_not_in(other, others, part, own):
        return f"only one has {_quote(lacking)}"
    decided, instead = (sums_in("\n".join(version.decisions)) for version in (part, other))
    if decided != instead and sorted(decided) == sorted(instead):
        return "the sums are in another order"
    results = zip(part.results, other.results, strict=True) if len(part.results) == len(other.results) else ()
    values = (pair for first, second in results for pair in zip(first, second, strict=False))
    return "the result of a vote" if any(None not in pair and pair[0] != pair[1] for pair in values) else None


def _changed_status(part: _ComparedPart, other: _ComparedPart) -> str | None:
    for (row, column), statuses in part.statuses.items():
        for own, instead in zip(statuses, other.statuses.get((row, column), ()), strict=False):
            if own != instead:
                return f"{_quote(row)} is {instead} in one and {own} in the other"
    return None


def _differ_by_correction(part: _ComparedPart, own: _Content, other: _ComparedPart, others: _Content) -> bool:
    """Whether only the first of two parts was corrected, and its paper prints what the second one says."""
    if not own.edition.is_corrected(part.path) or others.edition.is_corrected(other.path):
        return False
    if own.section_letters and own.section_letters == others.section_letters:
        return True
    texts = (
        [paragraph.text for paragraph in other.record.paragraphs]
        if isinstance(other.record, MinuteItem)
        else other.decisions
    )
    printed = own.section_letters + part.letters
    return other.sums <= own.sums and all(_letters(text) in printed for text in texts or other.decisions)


def _decision_not_in(part: _ComparedPart, own: _Content, other: _ComparedPart | None, others: _Content) -> str | None:
    """A decision or recommendation that the other edition does not print, even with a misprint."""
    instead = [text for text in other.decisions if text not in part.decisions] if other else []
    is_replaced = any(_letters(text) not in part.letters for text in instead)
    for text in part.decisions:
        letters = _letters(text)
        if other is not None and (text in other.decisions or letters in other.letters):
            continue
        is_printed = others.section_letters.count(letters) >= max(own.section_letters.count(letters), 1)
        if is_printed and not is_replaced:
            continue  # the other has it too, but it was not read as this decision
        if _has_other_words(text, ("\n".join(other.decisions) or other.text) if other else others.printed):
            return text
        if any(_is_rearranged(text, replacement) for replacement in instead):
            return text
    return None


def _is_rearranged(text: str, other: str) -> bool:
    """Whether two decisions have the same words in another order, as when a name, a digit or a "not" has moved."""
    own, others = ([word for word in _words(decision) if word not in _FORMAL_WORDS] for decision in (text, other))
    return own != others and set(own) == set(others)


def _has_other_words(text: str, other: str) -> bool:
    known = set(_words(other))
    words = set(_words(text)) - known - _FORMAL_WORDS
    if len(words) > MAX_MISPRINTS or not all(word.isalpha() for word in words):
        return True
    similar = ((word, [candidate for candidate in known if abs(len(candidate) - len(word)) < 2]) for word in words)
    return not all(len(word) > 3 and get_close_matches(word, near, 1, MIN_SPELLING_RATIO) for word, near in similar)


def _pounds(amount: float) -> str:
    return f"£{amount:,.2f}".removesuffix(".00")


def _quote(text: str) -> str:
    words = " ".join(text.split())
    if len(words) > MAX_QUOTE_CHARS:
        words = f"{words[:MAX_QUOTE_CHARS]}…"
    return f'"{words}"'
