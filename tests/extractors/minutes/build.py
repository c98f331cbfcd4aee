"""Build minutes from a few lines of text, as a document without geometry."""

from agendaparse.document import Furniture, PageLayout, Table
from agendaparse.document.blocks import Item
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.label import label_minutes
from agendaparse.extractors.minutes.records import build_minutes
from agendaparse.matching.exempt.minutes import with_exempt_items
from agendaparse.models import Minutes
from agendaparse.split.paper import Paper
from tools.builders.blocks import block, table  # noqa: F401


def minutes_of(*texts: str | Table, agenda_item: str | None = None, draft: bool = False) -> Minutes:
    """Extract minutes from lines of text and tables.

    Each line of a text is a block: "# heading", "**bold**", "__underlined__", "- bullet". A number or letter at its
    start becomes its label. Empty lines are ignored.
    """
    return read_minutes(paper_of(*texts, agenda_item=agenda_item, draft=draft), Context())


def read_minutes(paper: Paper, ctx: Context) -> Minutes:
    """Label a paper as minutes, extract them and flag the private ones."""
    minutes = build_minutes(label_minutes(paper.items, paper.pages, ctx.properties), paper, ctx)
    return with_exempt_items(minutes, corrected=())


def paper_of(*texts: str | Table, agenda_item: str | None = None, draft: bool = False) -> Paper:
    """The paper that `minutes_of` reads."""
    items: list[Item] = []
    for text in texts:
        if isinstance(text, Table):
            items.append(text)
        else:
            items.extend(block(line) for line in text.splitlines() if line.strip())
    furniture = [Furniture("watermark", "DRAFT", 1, None)] if draft else []  # type: ignore[arg-type]
    page = PageLayout(1, 0.0, 0.0, items, furniture)
    return Paper("minutes", None, agenda_item, [page], items)
