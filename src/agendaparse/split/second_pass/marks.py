"""An index of what each line of a document says about its paper: that it names an author, recommends, and so on.

The rules of the split ask questions such as "is there a recommendation between these two headings?" for every heading.
The index answers them without reading the lines again. `grammar/paper_marks.py` defines the marks.
"""

from collections.abc import Sequence
from functools import cached_property

from agendaparse.document import Item, Table
from agendaparse.grammar.names.posts import has_job_word
from agendaparse.grammar.paper_lines import Labelled
from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.grammar.reports.labels import starts_with_report_of
from agendaparse.split.candidates import NEARBY_LINES, TITLE_LINES, Lines
from agendaparse.split.scan import first_from
from agendaparse.split.second_pass.numbering import Numbering
from agendaparse.utils.grouping import group_pairs

MAX_FORM_ROWS = 16  # of a table of labels and values that are read; a title block is no longer


class Marks:
    """The lines of a document with their marks. A line is a block or a table, and is given by its index.

    Attributes:
        lines: The document.
        items: Its blocks and tables.
        of: The marks of each line.
    """

    def __init__(self, lines: Lines) -> None:
        """Read every line once."""
        self.lines = lines
        self.items = lines.items
        self.of = [_marks_of(item) for item in lines.items]
        for at, marks in enumerate(self.of):
            if Mark.AUTHOR in marks and self._is_title_like_author(at):
                self.of[at] = {Mark.REPORT_TOPIC}
        self._lines_with = group_pairs((mark, at) for at, marks in enumerate(self.of) for mark in marks)

    def _is_title_like_author(self, at: int) -> bool:
        """Whether a line such as "Report of the Harbour Panel" is a title, because the author is named below it."""
        text = self.items[at].text
        if ":" in text or not starts_with_report_of(text) or has_job_word(text):
            return False
        below = range(at + 1, min(at + 1 + NEARBY_LINES, len(self.items)))
        return any(Labelled.AUTHOR in self.lines.features(line) for line in below)

    def lines_with(self, mark: Mark) -> Sequence[int]:
        """The lines that have a mark, in order."""
        return self._lines_with.get(mark, ())

    def find(self, mark: Mark, first: int) -> int:
        """The next line with a mark, or the end of the document."""
        return first_from(self.lines_with(mark), first, len(self.items))

    def has(self, mark: Mark, first: int, end: int) -> bool:
        """Whether a line from `first` up to, but not including, `end` has a mark."""
        return self.find(mark, first) < min(end, len(self.items))

    @cached_property
    def numbering(self) -> Numbering:
        """Its series of numbers."""
        return Numbering(self.items)


def _marks_of(item: Item) -> set[Mark]:
    marks: set[Mark] = set()
    for text in texts_of(item):
        marks |= marks_in(text)
    return marks


def texts_of(item: Item) -> list[str]:
    """The texts of a block or table that may have a mark. A mark is recognised only at the start of a text."""
    if isinstance(item, Table):
        if item.width > 2:  # a table of data, whose header may say "Author" or "Recommendation"
            return []
        # The row "Author | Ann Ash" is read as "Author: Ann Ash".
        return [": ".join(cell.text.rstrip(":") for cell in row) for row in item.rows[:MAX_FORM_ROWS]]
    # The label "Item 3" is a mark itself, but a plain "3." would hide the words after it.
    text = item.full_text if item.label and "item" in item.label.lower() else item.text
    if ":" not in text:
        return [text]
    # Layout may have joined lines such as "To: Cabinet" and "From: Ann Ash" into one paragraph.
    return [text, *(line.text for line in item.lines[1:TITLE_LINES] if ":" in line.text)]
