"""The lines of minutes and what each of them is.

In this order: `reading` takes the paragraphs of a paper, and its tables cell by cell where they hold the minutes
themselves (`grids`, `forms`). `numbers` finds the numbers that only their series shows, `joins` puts together what
layout has parted. Then `lines` says what each line is, with `headings` for those that head an item, and `outline` puts
it under its item. Of the lines of one item `paragraphs` says which belong together and `decisions` which are a
decision; of those before the first, `rolls` and `attendance` say which list people.
"""

from agendaparse.roles.minutes.label import label_minutes
from agendaparse.roles.minutes.outline import Heading, Outline

__all__ = ["Heading", "Outline", "label_minutes"]
