"""The whole of a parsed document."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated, Final, Literal

from pydantic import BeforeValidator, Field

from agendaparse.models import navigation
from agendaparse.models.agenda import AgendaItem, full_numbers
from agendaparse.models.chunk import MAX_CHARS, TextChunk
from agendaparse.models.common import MarkdownMixin, Model, same_number
from agendaparse.models.correction import Correction
from agendaparse.models.diagnostic import Diagnostic
from agendaparse.models.meeting import Meeting, Member
from agendaparse.models.minutes import Minutes
from agendaparse.models.rag import RagTable
from agendaparse.models.report import Report
from agendaparse.models.section import Section
from agendaparse.models.workplan import WorkPlan
from agendaparse.ways_out import way_out

if TYPE_CHECKING:
    import pandas as pd

SCHEMA_VERSION: Final = "1.2"
"""Version of the data model. JSON of every version `1.x` is read; what a later one added is passed over."""


def _as_of_today(version: object) -> object:
    """A pack that was read has the fields of this version, whichever wrote it."""
    return SCHEMA_VERSION if isinstance(version, str) and version.partition(".")[0] == "1" else version


SchemaVersion = Annotated[str, BeforeValidator(_as_of_today), Field(pattern=r"^1\.\d+$")]

TextLayer = Literal["native", "ocr", "mixed", "none"]
"""Where the document's text comes from: typeset, recognised from pictures, both, or there is none."""

PartName = Literal["meeting", "membership", "agenda", "minutes", "reports", "rag_tables", "work_plans", "sections"]
"""A part of a pack that `parse` can be asked for, named like its field in `AgendaPack`."""


class Source(Model):
    """The document that was parsed."""

    name: str | None = Field(default=None, description="File name without folder; null when bytes were given.")
    sha256: str = Field(pattern="^[0-9a-f]{64}$", description="SHA-256 of the bytes, in hexadecimal.")
    media_type: str = Field(default="application/pdf", description="Internet media type.")
    page_count: int | None = Field(
        default=None, ge=0, description="Number of physical pages; null where the source has no pages."
    )
    title: str | None = Field(default=None, description="Title in the document's properties, or null.")
    producer: str | None = Field(default=None, description="Program that made the file, or null.")
    text_layer: TextLayer = Field(default="native", description="Where the text comes from.")
    language: str | None = Field(default=None, description="Language of the text ('en', 'cy'), or null.")
    files: tuple[Source, ...] = Field(
        default=(), description="The files of a pack merged of several, the leading one first; else empty."
    )


class AgendaPack(MarkdownMixin, Model):
    """A parsed document: an agenda pack or any part of one. Parts it does not hold are empty."""

    schema_version: SchemaVersion = Field(default=SCHEMA_VERSION, description="Version of this data model.")
    source: Source = Field(description="The document that was parsed.")
    meeting: Meeting | None = Field(
        default=None, description="Meeting the pack was published for; null when none is announced."
    )
    membership: tuple[Member, ...] = Field(default=(), description="The committee's membership as printed.")
    agenda: tuple[AgendaItem, ...] = Field(
        default=(), description="Agenda items in printed order, unnumbered ones included."
    )
    minutes: tuple[Minutes, ...] = Field(default=(), description="Every set of minutes in the document.")
    reports: tuple[Report, ...] = Field(default=(), description="Every officer report.")
    rag_tables: tuple[RagTable, ...] = Field(
        default=(), description="Every table that reports red/amber/green status, in document order."
    )
    work_plans: tuple[WorkPlan, ...] = Field(default=(), description="Work programmes and forward plans.")
    sections: tuple[Section, ...] = Field(
        default=(), description="How the document was split: every page in exactly one section."
    )
    diagnostics: tuple[Diagnostic, ...] = Field(
        default=(), description="All that was doubtful, repaired or inconsistent."
    )
    corrections: tuple[Correction, ...] = Field(
        default=(), description="What a person corrected, with what had been read; empty unless corrections were given."
    )
    parts: tuple[PartName, ...] | None = Field(
        default=None,
        description="The parts that were asked for, or null for a full parse. Other parts are then empty.",
    )

    def item(self, number: str | int) -> AgendaItem | None:
        """Find an agenda item by its number.

        Args:
            number: The number, with or without brackets and full stop: 7, "7." or, for a sub-item, "7(b)".

        Returns:
            The first agenda item with that number, or None.
        """
        for numbers in ([item.number for item in self.agenda], full_numbers(self.agenda)):
            for item, printed in zip(self.agenda, numbers, strict=True):
                if same_number(printed, number):
                    return item
        return None

    def papers_for(self, item: AgendaItem | str | int) -> navigation.ItemPapers:
        """Collect the sections, reports, appendices, RAG tables and pages of an agenda item and its sub-items.

        Args:
            item: An item of `agenda`, or its number.

        Raises:
            KeyError: The agenda has no such item.
        """
        found = item if isinstance(item, AgendaItem) else self.item(item)
        if found is None or found not in self.agenda:
            numbers = ", ".join(filter(None, full_numbers(self.agenda))) or "none"
            raise KeyError(f"The agenda has no item {item!r}. Its numbered items are: {numbers}.")
        return navigation.papers_for(self, found)

    def appendices_of(self, report: Report) -> tuple[Section, ...]:
        """Return the appendices that follow a report under its agenda item, each with its full text.

        `Report.appendices` has only the titles that the report lists.
        """
        return navigation.appendices_of(self, report)

    def section_of(self, record: Minutes | Report | RagTable | WorkPlan) -> Section | None:
        """Return the section that a record of this pack was read from, or None if that cannot be determined."""
        return navigation.section_of(self, record)

    def chunks(self, max_chars: int = MAX_CHARS) -> list[TextChunk]:
        """Cut the full text into chunks for search and retrieval.

        A chunk never crosses a section, an agenda item or a minute. Chunks do not overlap, except that each part of a
        split table starts with its header row.

        Args:
            max_chars: Length of the longest chunk, in characters.

        Returns:
            The chunks in printed order. There are none for a pack that was stored before version 1.2.

        Raises:
            UsageError: `max_chars` is not positive.
        """
        chunks: list[TextChunk] = way_out("chunks")(self, max_chars)
        return chunks

    def rag_frame(self) -> pd.DataFrame:
        """Put the rows of all rated tables into one pandas data frame.

        Returns:
            One line per row, with the meeting, the agenda item and the table in front of the row's own fields.

        Raises:
            ImportError: pandas is not installed.
        """
        frame: pd.DataFrame = way_out("frame")(self)
        return frame

    def to_json(self, *, indent: int | None = None) -> str:
        """Write the pack as JSON, in the form the published schema describes.

        Args:
            indent: Spaces per level; None for one line.

        Returns:
            The JSON text, in Unicode without escapes.
        """
        return self.model_dump_json(indent=indent)

    @classmethod
    def from_json(cls, text: str | bytes) -> AgendaPack:
        """Read a pack from its JSON form.

        Args:
            text: What `to_json` wrote.

        Returns:
            The pack.

        Raises:
            pydantic.ValidationError: The text is no pack, or one that only a later version can read.
        """
        return cls.model_validate_json(text)
