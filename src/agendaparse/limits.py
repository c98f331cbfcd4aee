"""Limits on the size of the input to `parse`, all far above what real papers need.

`docs/input-sizes.md` lists them with what happens beyond each, and a test compares that table with this module.
"""

from typing import Final

from agendaparse.errors import TooLargeError

MB: Final = 2**20

# Any format
MAX_MATCHING_PAIRS: Final = 10_000  # of a paper without an item and an agenda item
MAX_SUPPORTING_PAIRS: Final = 50_000  # of those pairs, the ones with an appendix or minutes
MAX_RATED_COLUMNS: Final = 200  # ten years of monthly ratings have 120

# PDF
MAX_PAGES: Final = 20_000
MAX_STREAM_BYTES: Final = 64 * MB  # inflated; the largest maps in real packs have a sixth of it
MAX_DRAWING_STEPS: Final = 5_000_000  # with repeats; a page of text takes 20,000, and a detailed map 450,000
MAX_STEPS_PER_BYTE: Final = 100  # for all pages of a file, on top of MAX_DRAWING_STEPS; real papers take up to 6
MAX_DRAWING_DEPTH: Final = 100
MAX_TREE_NODES: Final = 100_000  # with repeats
MAX_PAGE_OBJECTS: Final = 60_000
MAX_ANNOTATION_CHARACTERS: Final = 200_000
MAX_OCR_PIXELS: Final = 20_000_000  # A3 at 300 dpi

# Text, Markdown, HTML and Word
MAX_TEXT_BYTES: Final = 64 * MB  # with markup and embedded pictures
MAX_CHARACTERS: Final = 16_000_000  # a pack of 1,000 pages has about 3 million
MAX_LINES: Final = 500_000  # and about 60,000 lines
MAX_TAGS: Final = 4_000_000
MAX_TABLE_CELLS: Final = 200_000
MAX_LINE_BARS: Final = 10_000
MAX_SELECTOR_STEPS: Final = 200_000  # looks at an element by one CSS selector. Both limits grow with the page
MAX_SELECTOR_DEPTH: Final = 12  # descendant and sibling combinators, and uses of `:has()`, in a row
MAX_STYLE_STEPS: Final = 5_000_000  # the same for all selectors, plus the declarations that they give
MAX_MIME_PARTS: Final = 5_000
MAX_MIME_DEPTH: Final = 20

# Word
MAX_UNPACKED_BYTES: Final = 128 * MB  # a pack of 1,000 pages has about 20 MB of XML
MAX_PARAGRAPH_CHARACTERS: Final = 150_000  # some 50 pages
MAX_PARAGRAPHS: Final = 200_000  # a pack of 1,000 pages has about 20,000
MAX_TABLE_DEPTH: Final = 12
MAX_EMBEDDING_DEPTH: Final = 4
MAX_HEADER_LINES: Final = 40
MAX_CONVERSION_SECONDS: Final = 120  # LibreOffice takes 1 to 5


def check_table_size(cells: int) -> None:
    """Raise `TooLargeError` for a table with too many cells."""
    if cells > MAX_TABLE_CELLS:
        raise TooLargeError.beyond("The file", MAX_TABLE_CELLS, "cells in one table")
