"""The types that readers return and layout works on: pages, runs of text, blocks and tables.

Coordinates are PDF points from the top-left corner of the page, with its rotation applied. Pages count from 1. This
package knows nothing about councils.
"""

from agendaparse.document.blocks import (
    Block,
    BlockKind,
    Cell,
    Furniture,
    FurnitureKind,
    Given,
    Item,
    Line,
    Segment,
    Step,
    Table,
    TableHeader,
)
from agendaparse.document.content import Image, Link, Run, Shape, SourceLine, Style
from agendaparse.document.geometry import Box
from agendaparse.document.layout import DocumentLayout, PageLayout
from agendaparse.document.position import Position
from agendaparse.document.role import Role, RoleName
from agendaparse.document.source import Document, ItemLink, Notice, OutlineEntry, Page
from agendaparse.document.spans import Spans
from agendaparse.document.tags import Tag

__all__ = [
    "Block",
    "BlockKind",
    "Box",
    "Cell",
    "Document",
    "DocumentLayout",
    "Furniture",
    "FurnitureKind",
    "Given",
    "Image",
    "Item",
    "ItemLink",
    "Line",
    "Link",
    "Notice",
    "OutlineEntry",
    "Page",
    "PageLayout",
    "Position",
    "Role",
    "RoleName",
    "Run",
    "Segment",
    "Shape",
    "SourceLine",
    "Spans",
    "Step",
    "Style",
    "Table",
    "TableHeader",
    "Tag",
]
