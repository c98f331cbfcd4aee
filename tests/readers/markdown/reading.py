"""Read Markdown into pages, items and texts."""

from agendaparse.document import Block, PageLayout, Table
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers.markdown.reader import read_markdown


def pages_of(text: str) -> list[PageLayout]:
    return lay_out_pack(read_markdown(text)).pages


def items_of(text: str) -> list[Block | Table]:
    return [item for page in pages_of(text) for item in page.items]


def texts(text: str) -> list[tuple[str | None, str]]:
    return [(item.label, item.text) for item in items_of(text) if isinstance(item, Block)]
