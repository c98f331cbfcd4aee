"""Officer reports: the title block, what is recommended and why, and the body."""

import datetime as dt

from pydantic import Field

from agendaparse.models.application import Application
from agendaparse.models.common import (
    Clause,
    Contact,
    Evidence,
    FrozenMap,
    MarkdownMixin,
    PageRange,
    Record,
    Signatory,
    TextMap,
)
from agendaparse.models.context.parents import WithParent
from agendaparse.models.lists import EMPTY, Records, WithRecordTuples
from agendaparse.models.people import Person
from agendaparse.models.prose import report_passages
from agendaparse.models.table import Table
from agendaparse.models.typed_queries import best_match
from agendaparse.models.values import sums
from agendaparse.runtime.arguments import checks_types


class Consideration(Record):
    """Another body that considers the same report."""

    body: str = Field(description="The body, as printed.")
    date: dt.date | None = Field(default=None, description="Date of its meeting, or null.")
    where: Evidence = ()


class Recommendation(Record, WithParent, WithRecordTuples):
    """What the report asks a body to decide. A recommendation that is printed twice has one record."""

    to: str | None = Field(default=None, description="Body it is addressed to, or null.")
    text: str = Field(description="The text without its lead-in, verbatim.")
    clauses: Records[Clause] = Field(default=EMPTY, description="Its lettered, numbered or bulleted clauses.")
    lead_in: str | None = Field(
        default=None,
        description="The words or subheading that introduce it ('Cabinet is asked to note:'), verbatim, or null.",
    )
    where: Evidence = ()

    @property
    def full_text(self) -> str:
        """The lead-in and the text. Only the lead-in may say whether the clauses are to be noted or approved."""
        if not self.lead_in or self.text.startswith(self.lead_in):  # a correction may have put it in the text
            return self.text
        return f"{self.lead_in} {self.text}"

    @property
    def pounds(self) -> tuple[float, ...]:
        """The sums of money that it prints, in pounds and in order."""
        return sums(self.full_text)


class ReportParagraph(Record):
    """A paragraph of a report's body, with the bullets under it."""

    number: str | None = Field(default=None, description="Number as printed ('2.4'), or null.")
    text: str = Field(default="", description="The text without its number and bullets, verbatim.")
    bullets: tuple[str, ...] = Field(default=(), description="Bulleted texts under it, in printed order.")
    where: Evidence = ()


class Part(Record, WithRecordTuples):
    """A headed part of a report's body. Parts form a flat list, and `level` gives the depth."""

    number: str | None = Field(default=None, description="Number of the heading as printed, or null.")
    heading: str | None = Field(default=None, description="Heading without its number; null before the first one.")
    level: int = Field(default=1, ge=1, description="1 for a main heading, 2 for one under it, and so on.")
    paragraphs: Records[ReportParagraph] = Field(
        default=EMPTY, description="Paragraphs between this heading and the next."
    )
    where: Evidence = ()


class Implication(Record):
    """One section of implications, such as financial or legal."""

    kind: str = Field(description="Printed heading without its number ('Financial Implications').")
    text: str = Field(description="The text under it, verbatim.")
    where: Evidence = ()


class EqualityAnswer(Record):
    """A question of the printed equality form and its answer."""

    question: str = Field(description="The question without its letter, verbatim.")
    answer: str | None = Field(default=None, description="The answer as printed ('No'), or null.")
    explanation: str | None = Field(default=None, description="The explanation as printed, or null.")
    where: Evidence = ()


class BackgroundPaper(Record):
    """A document that the report lists as a background paper."""

    title: str = Field(description="Its title, verbatim.")
    url: str | None = Field(default=None, description="Where it can be read, or null.")
    where: Evidence = ()


class Report(MarkdownMixin, Record, WithParent, WithRecordTuples):
    """One officer report."""

    title: str | None = Field(default=None, description="Title, verbatim, or null.")
    reference: str | None = Field(default=None, description="Decision or report number, or null.")
    council: str | None = Field(default=None, description="The council that its own heading names, or null.")
    committee: str | None = Field(default=None, description="Body it is written for, or null.")
    date: dt.date | None = Field(
        default=None, description="Date of its meeting or, if it has no addressee, of its signature, or null."
    )
    agenda_item: str | None = Field(default=None, description="Number of its agenda item, or null.")
    pages: PageRange | None = Field(default=None, description="Printed page numbers of its agenda item, or null.")
    author: str | None = Field(default=None, description="The author ('Report of', 'From'), as printed.")
    status: str | None = Field(default=None, description="Its status ('For Decision'), as printed.")
    classification: str | None = Field(default=None, description="'Unrestricted' or 'Exempt', as printed.")
    header: TextMap = Field(
        default_factory=FrozenMap,
        description="Every printed label of the title block, without its colon → its text.",
    )
    key_decision: bool | None = Field(default=None, description="Whether it is a key decision; null if not stated.")
    also_considered_by: Records[Consideration] = Field(default=EMPTY, description="Other bodies that consider it.")
    executive_summary: str | None = Field(default=None, description="The executive summary, verbatim, or null.")
    supports: str | None = Field(default=None, description="The 'supports the Key Aim of' text, or null.")
    portfolio_holders: Records[Person] = Field(default=EMPTY, description="Portfolio holders named.")
    contact_officers: Records[Contact] = Field(
        default=EMPTY, description="Contact officers; an extension goes in `telephone`."
    )
    recommendations: Records[Recommendation] = Field(default=EMPTY, description="What it recommends.")
    applications: Records[Application] = Field(
        default=EMPTY, description="Planning and licensing applications it puts forward, with the recommended outcome."
    )
    reason_for_recommendation: str | None = Field(default=None, description="The printed reason, verbatim, or null.")
    decision: str | None = Field(
        default=None,
        description="What was decided, verbatim, if the paper is the record of a member's or an officer's decision; "
        "otherwise null.",
    )
    purpose: str | None = Field(
        default=None, description="The 'Purpose of report' text, which is also in `content`, or null."
    )
    wards: str | None = Field(default=None, description="Wards affected, as printed, or null.")
    content: Records[Part] = Field(
        default=EMPTY,
        description="The body without recommendations, list of appendices, background papers and contacts.",
    )
    implications: Records[Implication] = Field(
        default=EMPTY,
        description="Financial, legal and other implications; numbered ones are also in `content`.",
    )
    equality: Records[EqualityAnswer] = Field(default=EMPTY, description="Answers of the equality form.")
    appendices: tuple[str, ...] = Field(
        default=(), description="Listed appendices, verbatim, except entries marked No or None."
    )
    background_papers: Records[BackgroundPaper] = Field(default=EMPTY, description="Listed background papers.")
    signatories: Records[Signatory] = Field(default=EMPTY, description="Its signatories.")
    tables: Records[Table] = Field(
        default=EMPTY, description="Every table of the report and its appendices that has no field of its own."
    )
    exempt: bool | None = Field(
        default=None,
        description="True if it marks itself exempt, confidential or restricted, in whole or in part; false if it "
        "marks itself public; otherwise null.",
    )
    in_exempt_section: bool = Field(default=False, description="True if its section is exempt.")
    where: Evidence = ()

    @property
    def text(self) -> str:
        """Its summary, recommendations, reason, decision, body and implications as plain text, each under a heading.

        `to_markdown` also has its title block, tables and closing lists. For every word in the printed order, use the
        `text` of its section in `AgendaPack.sections`.
        """
        return "\n\n".join(report_passages(self))

    @checks_types()
    def section(self, heading: str) -> Part | None:
        """Find a part of the body by its heading.

        Args:
            heading: The heading or any part of it, in any case ("Financial").

        Returns:
            The part with exactly that heading, else the first whose heading starts with it, else the first whose
            heading contains it, else None.
        """
        index = best_match([part.heading for part in self.content], heading)
        return None if index is None else self.content[index]

    @checks_types()
    def implication(self, kind: str) -> Implication | None:
        """Find an implication by a word of its heading, such as "financial".

        Args:
            kind: The heading or any part of it, in any case ("Legal").

        Returns:
            The best match, as in `section`, or None.
        """
        index = best_match([entry.kind for entry in self.implications], kind)
        return None if index is None else self.implications[index]
