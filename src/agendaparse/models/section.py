"""The sections that a document is split into, and their text."""

from typing import Literal

from pydantic import Field, model_validator

from agendaparse.models.common import Evidence, LineRange, MarkdownMixin, Model, PdfPage, Record
from agendaparse.models.context.parents import WithParent
from agendaparse.models.lists import EMPTY, Records, RecordTuple, WithRecordTuples
from agendaparse.models.quality import Quality
from agendaparse.models.table import Table

SectionKind = Literal[
    "front_sheet",
    "minutes",
    "report",
    "appendix",
    "work_plan",
    "supplement_letter",
    "blank",
    "other",
]
"""The kind of a section. `blank` is a page inserted by the publishing system."""

FRONT_KINDS: tuple[SectionKind, ...] = ("front_sheet", "supplement_letter")
"""The kinds of section that announce a meeting and list its business."""

SectionBlockKind = Literal["heading", "paragraph", "list_item", "table"]
"""The kind of a block of text."""


class SectionBlock(Record):
    """A heading, paragraph, list item or table, as it is printed."""

    kind: SectionBlockKind = Field(description="The kind of block. A numbered paragraph is a list item.")
    level: int | None = Field(
        default=None, ge=1, description="Depth of a heading or list item, from 1; null for other kinds."
    )
    label: str | None = Field(default=None, description="Number or bullet as printed ('2.1', '(a)', '•'), or null.")
    text: str = Field(default="", description="The text without its label; empty for a table.")
    is_chart_label: bool = Field(default=False, description="True for the scale, labels and key of a drawn chart.")
    table: Table | None = Field(default=None, description="The table; null for other kinds.")
    row_pages: tuple[PdfPage, ...] = Field(
        default=(), description="For a table on several pages, the PDF page where each row starts; else empty."
    )
    row_lines: tuple[LineRange, ...] = Field(
        default=(),
        description="For a table in a text or Markdown file, the [first, last] line of each row; else empty.",
    )
    page_breaks: tuple[tuple[int, PdfPage], ...] = Field(
        default=(),
        description=(
            "Each point at which the block goes to another page: the index in its `full_text`, and that PDF page."
        ),
    )
    uncorrected_text: str | None = Field(
        default=None, description="Its `full_text` as parsed, if a correction changed that; else null."
    )
    correction_note: str | None = Field(
        default=None, description="The corrected values that its text lacks, for Markdown and chunks; else null."
    )
    exempt: bool = Field(default=False, description="True in an exempt section or in private business.")
    where: Evidence = ()

    @property
    def full_text(self) -> str:
        """The label and the text. A table gives its title, notes and one line per row, with " | " between cells."""
        if self.table is None:
            return f"{self.label} {self.text}".rstrip() if self.label else self.text
        rows = (" | ".join(filter(None, row)) for row in (self.table.columns, *self.table.rows))
        return "\n".join(filter(None, (self.table.title, self.table.notes, *rows)))


class ModelUse(Model):
    """The language model that was asked about a section, and the parts that were taken from its answer."""

    name: str = Field(description="The model's name; 'manual' for answers given through request files.")
    parts: tuple[str, ...] = Field(
        default=(),
        description=(
            "The parts that the model chose: any of 'start' (the first page of the paper), 'kind', 'heading', "
            "'membership', 'agenda', 'attendance', 'items', 'recommendations', 'contacts', 'applications' and "
            "'also_considered_by'. The rules chose the others."
        ),
    )


class Section(MarkdownMixin, Record, WithParent, WithRecordTuples):
    """One document of the pack. All text is in exactly one section; two sections may share a page."""

    kind: SectionKind = Field(description="The kind of document.")
    title: str | None = Field(
        default=None,
        description="Title of its bookmark without the item number, else the printed heading, or null.",
    )
    agenda_item: str | None = Field(default=None, description="Number of its agenda item, or null.")
    first_page: PdfPage | None = Field(
        default=None, description="First PDF page, from 1; null where the source has no pages."
    )
    last_page: PdfPage | None = Field(
        default=None, description="Last PDF page, inclusive; null where the source has no pages."
    )
    blocks: Records[SectionBlock] = Field(
        default=EMPTY,
        description="All text of the section in reading order, without headers, footers and stamps.",
    )
    quality: Quality | None = Field(
        default=None,
        description="Whether it needs review, and why. Null if that was not assessed.",
    )
    model: ModelUse | None = Field(
        default=None, description="The language model that read it, or null if only the rules did."
    )
    watermark: str | None = Field(
        default=None,
        description="The watermark at its start ('DRAFT', 'CANCELLED') and a mark of exemption in its margin, or null.",
    )
    in_later_pack: bool = Field(
        default=False,
        description=(
            "Whether it is in the pack of another meeting, which follows the first in the same file. "
            "The result's `meeting` and `agenda` then do not apply to it."
        ),
    )
    exempt: bool = Field(default=False, description="True if it, its file, its item or its report is marked as exempt.")
    where: Evidence = ()

    @property
    def pages(self) -> range:
        """The PDF pages, from 1; empty if the source has no pages."""
        return range(self.first_page, self.last_page + 1) if self.first_page and self.last_page else range(0)

    @property
    def text(self) -> str:
        """All text of the section as plain text, with an empty line between blocks."""
        return "\n\n".join(block.full_text for block in self.blocks)

    @property
    def tables(self) -> RecordTuple[Table]:
        """The tables in `blocks`, each with the caption, unit and notes that are printed beside it."""
        from agendaparse.grammar.tables.captions import TextLine, choose_title, find_caption_lines

        blocks = self.blocks
        tables = {index: block.table for index, block in enumerate(blocks) if block.table is not None}
        if not tables:
            return RecordTuple.of(Table)
        lines = [TextLine(block.text, block.kind == "heading") if block.table is None else None for block in blocks]
        for index, caption in find_caption_lines(lines).items():
            table = tables[index]
            beside = None if caption.title is None else blocks[caption.title].full_text
            title, unit = choose_title(table.title, beside, is_explicit=caption.is_explicit)
            notes = filter(None, (unit, table.notes, *(blocks[at].full_text for at in caption.notes)))
            tables[index] = table.model_copy(update={"title": title, "notes": " ".join(notes) or None})
        return RecordTuple(tables.values())

    @model_validator(mode="after")
    def _in_order(self) -> Section:
        if (self.first_page is None) != (self.last_page is None):
            raise ValueError("a section must have both a first and a last page, or neither")
        if self.first_page is not None and self.last_page is not None and self.first_page > self.last_page:
            raise ValueError(
                f"the first page of a section ({self.first_page}) is after its last page ({self.last_page})"
            )
        return self
