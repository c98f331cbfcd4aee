"""A chunk of text for a search index or a language model."""

import json
from dataclasses import dataclass
from typing import Final

from agendaparse.models.displayed import Displayed

MAX_CHARS: Final = 1500
"""Default length of the longest chunk: about 350 tokens, which most embedding models accept."""

METADATA_KEYS: Final = (
    "id", "council", "committee", "date", "item_number", "item_title", "section_kind", "section_title", "heading_path",
    "first_page", "last_page", "printed_page", "file", "sha256", "first_line", "last_line", "exempt",
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class TextChunk(Displayed):
    """Text from one section and one item, with flat metadata that says where it is from.

    Attributes:
        text: Plain text, with an empty line between blocks. A table has one line per row and " | " between cells.
        metadata: `id`, `council`, `committee`, `date` (ISO), `item_number`, `item_title`, `section_kind`,
            `section_title`, `heading_path`, `first_page`, `last_page`, `printed_page`, `file`, `sha256`,
            `first_line`, `last_line` and `exempt`. A value that is not known is None.
    """

    text: str
    metadata: dict[str, str | int | None]

    @property
    def id(self) -> str:
        """A UUID made from the file's hash and the chunk's position and text. It is the same in every run."""
        return str(self.metadata["id"])

    def to_json(self) -> str:
        """Return the chunk as one line of JSON with the keys `text` and `metadata`."""
        return json.dumps({"text": self.text, "metadata": self.metadata}, ensure_ascii=False)
