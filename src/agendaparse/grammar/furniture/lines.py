"""The lines in which furniture is looked for, and the furniture that is found."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from agendaparse.document import FurnitureKind


class TextLine(NamedTuple):
    """A line of a text file, or a block of HTML.

    Attributes:
        text: Its words without markup, with any number or bullet.
        is_paragraph: Whether it is set apart from the lines above and below.
        is_heading: Whether it is marked as a heading, or is all bold.
        is_content: Whether its markup shows that it is not furniture, as that of a table row does.
        starts_page: Whether a page break is marked above it.
        follows_rule: Whether a rule is above it, which may be a page break or the edge of a box.
        is_off_margin: Whether it is far from the left margin and beside an empty line, and is in no column of a table.
    """

    text: str
    is_paragraph: bool = True
    is_heading: bool = False
    is_content: bool = False
    starts_page: bool = False
    follows_rule: bool = False
    is_off_margin: bool = False

    @property
    def is_apart(self) -> bool:
        """Whether it is no part of a paragraph. A converter may leave no gap between a footer and the next page."""
        return self.is_paragraph or self.is_off_margin


class FurnitureText(NamedTuple):
    """The kind of a line that is furniture, and the number in it if it is a stamp or a page number."""

    kind: FurnitureKind
    value: str | None = None
