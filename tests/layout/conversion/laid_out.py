"""Lay out a converter's text."""

from collections.abc import Iterator

from agendaparse.document import Block, DocumentLayout, Item
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read


def layout_of(text: str, form: str = "markdown") -> DocumentLayout:
    return lay_out_pack(read(text.encode(), form=form))


def items(text: str, form: str = "markdown") -> Iterator[Item]:
    return (item for page in layout_of(text, form).pages for item in page.items)


def texts(text: str, form: str = "markdown") -> list[str]:
    return [item.text for item in items(text, form) if isinstance(item, Block)]
