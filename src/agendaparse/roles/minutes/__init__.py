"""The lines of minutes and what each of them is.

In this order: `reading` takes the paragraphs of a paper, and its tables cell by cell where they hold the minutes
themselves (`grids`, `forms`). `numbers` finds the numbers that only their series shows, `joins` puts together what
layout has parted. Then `lines` says what each line is, with `headings` for those that head an item. Of the lines of one
item `paragraphs` says which belong together, and `decisions` which are a decision.
"""

from agendaparse.roles.minutes.lines import tell_roles
from agendaparse.roles.minutes.reading import read_passages

__all__ = ["read_passages", "tell_roles"]
