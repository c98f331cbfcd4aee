"""Give the items of a saved meeting page the links to their documents."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby

from agendaparse.document import ItemLink
from agendaparse.grammar.text import folded_words
from agendaparse.models import AgendaItem, ItemDocument
from agendaparse.models.common import same_number


def with_documents(agenda: tuple[AgendaItem, ...], links: Sequence[ItemLink]) -> tuple[AgendaItem, ...]:
    """Return the agenda with each row's links on the item that was read from that row. Both are in printed order."""
    items = list(agenda)
    start = 0
    for _, same in groupby(links, key=lambda link: (link.number, link.item_title)):
        row = list(same)
        index = next((index for index in range(start, len(items)) if _is_row_of(items[index], row[0])), None)
        if index is not None:
            where = items[index].where[:1]
            documents = tuple(ItemDocument(title=link.title, url=link.url, where=where) for link in row)
            items[index] = items[index].model_copy(update={"documents": documents})
            start = index + 1
    return tuple(items)


def _is_row_of(item: AgendaItem, link: ItemLink) -> bool:
    """Whether an item has the number of a link's row, or else its title."""
    if item.number and link.number and same_number(item.number, link.number):
        return True
    return folded_words(item.title) == folded_words(link.item_title)
