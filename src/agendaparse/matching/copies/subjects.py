"""Tell apart papers that are written on one form, by the places, people and periods that they name.

The grant reports of two wards share their title, their date and most of their text, just as two editions do. Other
figures may be a revision, but other names are evidence of another paper.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise, product
from typing import Final

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS, WEEKDAYS
from agendaparse.grammar.meetings.editions import name_without_marks
from agendaparse.grammar.streets import STREET_WORDS
from agendaparse.grammar.tables.periods import find_period, seasons_and_weeks_in, year_of
from agendaparse.grammar.tables.status import RAG_NAMES
from agendaparse.grammar.text import folded_words
from agendaparse.matching.copies.editions import OPENING_BLOCKS, Edition, parsed_text
from agendaparse.matching.titles import diverge, spaced_stem, terms_of
from agendaparse.models import Contact, Minutes, Person, RagTable, Report, Section, Signatory, WorkPlan
from agendaparse.models.common import Model
from agendaparse.models.texts import texts_in
from agendaparse.utils.grouping import group_pairs

_FIELD: Final = regex.compile(
    r"""(?mix) ^ (?: name\ of\  )?
    ( ward | parish | site | location | premises | applicant | recipient | organisation )
    (?: s | \(s\) )? (?: \ (?: affected | name | address ) )? \ ? [:|] (.+)  # "Wards affected: Quay", "Site | Old Mill"
    """
)
_NO_SUBJECT: Final = regex.compile(  # "All wards", "[redacted]"
    r"(?i)\W*(?:all(?! saints)|none|n/a|not applicable|tbc|to be|redacted)\b"
)
_ONE_WARD: Final = regex.compile(r"\p{Lu}[\p{L}'’.-]*+(?: (?!AND )\p{Lu}[\p{L}'’.-]*+)*+")  # "Quay North"; not a list
_CAPITALISED: Final = regex.compile(r"\b\p{Lu}\p{L}{2,}+\b")
_NAME: Final = regex.compile(r"(?<=[\p{L}\d,:–-] )\p{Lu}\p{L}{2,}+\b")  # "to Elm Scouts", but not a first word
_HOUSE: Final = regex.compile(  # the numbers in "at 12a and 14 Weir Road", but not that of a heading
    r"(?<=(?:\b\p{Ll}+|[,:–-]|\bNo\.?) |\d[–-])\d{1,3}\p{L}?(?=(?:(?:, | and | to |[–-])\d{1,3}\p{L}?){0,5},? "
    rf"(?:\p{{Lu}}[\p{{L}}'’]+ ){{1,3}}(?i:{regex.any_of(STREET_WORDS)})\b)"
)
_NOT_NAMES: Final = frozenset({*MONTHS, *WEEKDAYS, *RAG_NAMES, "yes", "version", "published", "issued", "redacted"})
_BEFORE_QUARTER: Final = regex.compile(r"(?=Q[1-4]\b)")  # "TrackerQ2"
_YEAR_AND_MONTH: Final = regex.compile(r"\b(20\d\d)[ .-](0[1-9]|1[0-2])\b")  # "2030-05"


@dataclass(frozen=True, eq=False)
class Subject:
    """What a record is about. Minutes and front sheets have no subject, because their meeting identifies them."""

    edition: Edition

    def is_other_than(self, other: Subject) -> bool:
        """Whether two records are different papers, however similar their text is."""
        first, second = self.edition, other.edition
        if self.has_other_field(other):
            # A "Revised report" under the same file name may correct the field, so the two get a warning.
            return first.marks.version == second.marks.version or self._file_name != other._file_name
        if not (self._is_alone and other._is_alone):
            return False
        if not self._is_dated and name_other_periods([first.file.name], [second.file.name]):
            return True
        # A draft may differ from its final text in any name, and two papers may reprint one table.
        if first.marks.status != second.marks.status or first.marks.version != second.marks.version:
            return False
        return first.text != second.text and self._file_name != other._file_name and bool(self.other_names(other))

    def other_names(self, other: Subject) -> list[str]:
        """Describe a name that each prints and the other does not. Only one new name may be an addition.

        If a pack or a printed version number shows that they are editions, only the names in their decisions count.
        """
        if self._is_alone and other._is_alone and self.edition.marks.version == other.edition.marks.version:
            own, others = self._names, other._names
        else:
            own, others = (_proper_names(_NAME.findall(subject._decisions)) for subject in (self, other))
        first = next((name for name in own if not other._prints(name)), None)
        second = next((name for name in others if not self._prints(name)), None)
        if first and second:
            return [f"{second!r} in one and {first!r} in the other"]
        return ["another ward, site or recipient"] if self.has_other_field(other) else []

    def has_unrelated_file_name(self, other: Subject) -> bool:
        """Whether each file's name has a word that the other name and the title lack: "Quay" and "Elm FINAL"."""
        if not (self._is_alone and other._is_alone):
            return False
        title = terms_of(getattr(self.edition.record, "title", None))
        return diverge(terms_of(self._file_name) - title, terms_of(other._file_name) - title)

    def has_other_field(self, other: Subject) -> bool:
        """Whether they give another ward, site or recipient. "Quay" may be revised to "Quay and Elm"."""
        if self._extends_ward_of(other) or other._extends_ward_of(self):
            return True
        return any(
            all(diverge(*values) for values in product(self._fields[label], other._fields[label]))
            for label in self._fields.keys() & other._fields.keys()
        )

    def _extends_ward_of(self, other: Subject) -> bool:
        """Whether its ward is "Quay North", and the other's is "Quay" with no "North" on a wrapped line."""
        is_longer = bool(other._ward) and set(other._ward) < set(self._ward)
        return is_longer and "".join(self._ward) not in "".join(folded_words(other._text))

    def _prints(self, name: str) -> bool:
        """Whether it has each word of a name, or a house of some number."""
        return name in self._names if name[0].isdecimal() else self._vocabulary.issuperset(folded_words(name))

    @cached_property
    def _is_alone(self) -> bool:
        """Whether the name of its file is about it, and not about a meeting."""
        pack = self.edition.file.pack
        return not (pack.agenda or pack.minutes)

    @cached_property
    def _is_dated(self) -> bool:
        return any(getattr(self.edition.record, name, None) for name in ("date", "period", "as_at"))

    @cached_property
    def _file_name(self) -> str:
        return name_without_marks(spaced_stem(self.edition.file.name))

    @cached_property
    def _text(self) -> str:
        return parsed_text(self.edition.section) if self.edition.section else self.edition.text

    @cached_property
    def _vocabulary(self) -> set[str]:
        """Its words. Neighbours are also joined, because a converter may split a word."""
        words = folded_words(f"{self._text}\n{self.edition.text}")
        return {*words, *map("".join, pairwise(words))}

    @cached_property
    def _ward(self) -> list[str]:
        """The words in the name of a report's ward, if it has only one."""
        record = self.edition.record
        if isinstance(record, Report) and record.wards and _ONE_WARD.fullmatch(record.wards):
            return [word for word in folded_words(record.wards) if word not in ("ward", "division")]
        return []

    @cached_property
    def _fields(self) -> dict[str, list[frozenset[str]]]:
        """The words of each value, by label."""
        record = self.edition.record
        if isinstance(record, Minutes) or (isinstance(record, Section) and record.kind == "front_sheet"):
            return {}
        fields = _FIELD.findall(self._text)
        if isinstance(record, Report) and record.wards:
            fields.append(("ward", record.wards))
        stated = ((label, value) for label, value in fields if not _NO_SUBJECT.match(value))
        by_label = group_pairs((label.casefold(), frozenset(folded_words(value))) for label, value in stated)
        return {**by_label, "house": [frozenset(map(str.casefold, _HOUSE.findall(self._decisions)))]}

    @cached_property
    def _names(self) -> list[str]:
        """The names in its headings and text. Who wrote it, or who leads an action, may change between editions."""
        record = self.edition.record
        blocks = self.edition.section.blocks if self.edition.section else ()
        text = self._text
        if isinstance(record, RagTable | WorkPlan):
            titles = [row.title or "" for row in record.rows] if isinstance(record, RagTable) else []
            text = "\n".join([*(block.text for block in blocks), *titles])
        headings = "\n".join(block.text for block in blocks[:OPENING_BLOCKS] if block.kind == "heading")
        officers: set[str] = set()
        if isinstance(record, Report):
            authors = record.author, record.contact_officers, record.portfolio_holders, record.signatories
            officers.update(folded_words(" ".join(texts_in(authors))))
        names = _proper_names(_CAPITALISED.findall(headings) + _NAME.findall(text))
        return [name for name in names if not officers.issuperset(folded_words(name))] + _HOUSE.findall(text)

    @cached_property
    def _decisions(self) -> str:
        record = self.edition.record
        if not isinstance(record, Report):
            return ""
        return "\n".join([*(recommendation.text for recommendation in record.recommendations), record.decision or ""])


def name_other_periods(names: Iterable[str], others: Iterable[str]) -> bool:
    """Whether the file names of two papers give different parts of a year: "Payments May" and "payments-june"."""
    periods = set(filter(None, map(_period_in, names)))
    pairs = list(product(periods, filter(None, map(_period_in, others)))) if periods else []
    return bool(pairs) and all(diverge(*pair) for pair in pairs)


def person_not_in(record: Model, text: str) -> str | None:
    """Return the name of somebody in a record whom a text does not print."""
    words = folded_words(text)
    known = set(words)
    letters = "".join(words)  # a converter may split or join words
    for name in _people_in(record):
        parts = folded_words(name)
        # "Ash, Ann" may be read as "Ann Ash".
        if not known.issuperset(parts) and "".join(parts) not in letters:
            return name
    return None


def _people_in(value: object) -> Iterator[str]:
    if isinstance(value, Person | Contact | Signatory):
        yield value.name or ""
    elif isinstance(value, tuple):
        for child in value:
            yield from _people_in(child)
    elif isinstance(value, Model) and not isinstance(value, Section):  # the full text is long, and has no people
        yield from _people_in(tuple(vars(value).values()))


def _period_in(name: str) -> frozenset[object]:
    """The month, quarter, season or week in a file's name, with any year. Four digits alone may be a serial number."""
    stem = _BEFORE_QUARTER.sub(" ", spaced_stem(name)).title()
    parts: set[object] = set(seasons_and_weeks_in(stem))
    period = find_period(stem)
    if period and not period.whole_year:
        parts |= {period.month, period.year}
    elif numeric := _YEAR_AND_MONTH.search(stem):
        parts.add(int(numeric[2]))
    return frozenset({*parts, year_of(stem)} - {None}) if parts else frozenset()


def _proper_names(words: list[str]) -> list[str]:
    """Leave out the capitalised words for dates, statuses and editions: "June", "Amber", "Draft"."""
    return [word for word in dict.fromkeys(words) if word.casefold() not in _NOT_NAMES and name_without_marks(word)]
