"""Minutes: attendance, items, declarations, motions and decisions.

A paper goes in, and `Minutes` comes out of `records`. Start at `label`, which runs these steps:

1. `flatten` turns the paper into one list of blocks, in which each heading is one block with its number.
2. `block_roles` gives each block a role, and `headings` chooses the item headings with fitted weights.
3. `outline` groups the blocks into the preamble, the items and the closing words.
4. `title_block` and `attendance` read the preamble. `body`, `debate` and `declarations` read each item.
"""

from agendaparse.extractors.minutes.label import label_minutes
from agendaparse.extractors.minutes.outline import Outline, OutlineItem

__all__ = ["Outline", "OutlineItem", "label_minutes"]
