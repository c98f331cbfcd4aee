"""The result of labelling a report. Every value keeps the blocks or cells it was read from, for citation."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Block, Cell, Table
from agendaparse.extractors.applications.drafts import ApplicationText
from agendaparse.grammar.reports.contact_lines import ContactLine
from agendaparse.utils.readings import Choice

if TYPE_CHECKING:
    from agendaparse.extractors.reports.title_block.readings import ReportHead

_MIN_EVIDENCE = 2  # labels or headings that are evidence of a report


class LabelledText(NamedTuple):
    """Text with the label printed before it: a clause and its letter, an implication and its heading."""

    label: str
    text: str
    sources: Sequence[Block | Cell]


TextLine = ContactLine[Block]
"""A line that may name a person or a body, with its blocks."""


class MeetingText(NamedTuple):
    """A further body that a report goes to, with the date of its meeting and the words that name it."""

    body: str
    date: dt.date | None
    text: str
    sources: Sequence[Block]


class ReportSignature(NamedTuple):
    """The name or office of someone who signed the report, or both."""

    name: str | None
    role: str | None
    blocks: Sequence[Block]


class ListedPaper(NamedTuple):
    """A background paper."""

    title: str
    url: str | None
    sources: Sequence[Block]


class EqualityRow(NamedTuple):
    """A question of the equality form with its answer."""

    question: str
    answer: str | None
    explanation: str | None
    sources: Sequence[Cell]


class RecommendationText(NamedTuple):
    """A recommendation with the body it is addressed to, and the words that introduce it."""

    to: str | None
    lead_in: str | None
    text: str
    clauses: Sequence[LabelledText]
    sources: Sequence[Block]
    passage: int  # the same for recommendations that are printed together


@dataclass
class BodyParagraph:
    """A paragraph of the body; `first` is its first block and `blocks` are the sources of its text and bullets."""

    number: str | None
    texts: list[str]
    first: Block
    bullets: list[str] = field(default_factory=list)
    blocks: list[Block] = field(default_factory=list)


class BodyPart(NamedTuple):
    """A heading of the body with its paragraphs."""

    number: str | None
    heading: str | None
    level: int
    paragraphs: Sequence[BodyParagraph]
    sources: Sequence[Block]


@dataclass
class Caption:
    """The title and notes of a table; `explicit` is false if the title is only the nearest heading."""

    title: Block | None
    explicit: bool = False
    notes: list[Block] = field(default_factory=list)


class DataTable(NamedTuple):
    """A table that holds data, as opposed to one used for page layout."""

    table: Table
    caption: Caption | None = None


@dataclass(frozen=True)
class TitleBlock:
    """The fields of the title block, named as in `models.Report`; None where the report does not print one.

    Attributes:
        title_lines: The blocks that print the title.
        site: The address of a planning application, which names a report that has no title.
        also_considered: The other bodies that it goes to.
        portfolio_holders: Lines that name the responsible members.
        rejected: For each field that is empty because its text cannot be its value, that text.
    """

    title: str | None = None
    title_lines: Sequence[Block] = ()
    site: str | None = None
    reference: str | None = None
    council: str | None = None
    committee: str | None = None
    date: dt.date | None = None
    agenda_item: str | None = None
    author: str | None = None
    status: str | None = None
    purpose: str | None = None
    classification: str | None = None
    key_decision: bool | None = None
    wards: str | None = None
    header: dict[str, str] = field(default_factory=dict)
    also_considered: Sequence[MeetingText] = ()
    portfolio_holders: Sequence[TextLine] = ()
    rejected: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class ReportStructure:
    """Everything that is needed to build a `models.Report`.

    Attributes:
        blocks: Every block with its role, in reading order.
        title_choice: Which reading of the title block was chosen.
        contacts: Groups of lines that name contact officers; each group is read on its own.
        closing_lines: The paragraphs that may say in a sentence whom to ask.
        tables: The data tables that no other field holds.
    """

    title_block: TitleBlock
    blocks: Sequence[Block]
    title_choice: Choice[ReportHead]
    exempt: bool | None
    summary: str | None
    supports: str | None
    purpose: str | None
    reason: str | None
    decision: str | None
    recommendations: Sequence[RecommendationText]
    parts: Sequence[BodyPart]
    implications: Sequence[LabelledText]
    equality: Sequence[EqualityRow]
    appendices: Sequence[str]
    background_papers: Sequence[ListedPaper]
    contacts: Sequence[Sequence[TextLine]]
    closing_lines: Sequence[TextLine]
    signatures: Sequence[ReportSignature]
    tables: Sequence[DataTable]
    applications: Sequence[ApplicationText]

    @property
    def evidence(self) -> float:
        """How many of the usual parts of a report were found, from 0 to 1."""
        signed_prose = bool(self.signatures) and sum(part.heading is not None for part in self.parts) >= _MIN_EVIDENCE
        has_form = len(self.title_block.header) >= _MIN_EVIDENCE or signed_prose
        others = (
            self.recommendations or self.tables,
            self.contacts or self.title_block.author,
            self.background_papers,
        )
        form_points = 2 if has_form else 0
        return (form_points + sum(map(bool, others))) / 5
