"""The structure of a set of minutes. `label_minutes` is the entry point.

1. `reading` flattens the paper into one list of blocks. Tables that hold the minutes themselves are read cell by cell
   (`grids`, `forms`), and numbers and wrapped titles are joined to their headings (`numbers`, `joins`).
2. `choice` picks the item headings from competing readings: the rules in `block_roles` and `headings`, and the outlines
   that the paper's own styles propose (`roles.outlines`). `unnumbered` adds procedural items without a number. Only a
   saved meeting page needs no competition, because its markup lists the items (`web_items`).
3. `outline` groups the blocks into the preamble, the items and the closing words.
4. `meeting` and `attendance` read the preamble. `paragraphs`, `decisions`, `debate` and `declarations` read each item.
"""

from agendaparse.roles.minutes.label import label_minutes
from agendaparse.roles.minutes.outline import Heading, Outline

__all__ = ["Heading", "Outline", "label_minutes"]
