"""Minutes: attendance, items, declarations, motions and decisions.

`label_minutes` takes the blocks and tables of a paper, and `build_minutes` makes `Minutes` of its result:

>>> from agendaparse.examples import paper_of
>>> from agendaparse.extractors.common.context import Context
>>> from agendaparse.extractors.minutes.label import label_minutes
>>> from agendaparse.extractors.minutes.records import build_minutes
>>> paper = paper_of('''Minutes of the meeting held on 7 May 2030
... Present: Cllrs Ash and Elm
... 11. Moorings
... Cllr Elm moved that the fees be frozen.
... Resolved: That the fees be frozen.''')
>>> outline = label_minutes(paper.items)
>>> for block in outline.blocks[1:]:
...     print(f"{block.role.term:17} {block.text}")
attendance label  Present: Cllrs Ash and Elm
item heading      Moorings
motion            Cllr Elm moved that the fees be frozen.
decision          Resolved: That the fees be frozen.
>>> build_minutes(outline, paper, Context()).items[0].motions[0]
<Motion kind='original' text='that the fees be frozen.' proposer.name='Elm' outcome='carried' at page 1>

`label` runs all but the last of these steps:

1. `flatten` turns the paper into one list of blocks, in which each heading is one block with its number.
2. `block_roles` gives each block a role, and `headings` chooses the item headings with fitted weights.
3. `outline` groups the blocks into the preamble, the items and the closing words.
4. `title_block` and `attendance` read the preamble. `opening_business` and `closing_actions` add unnumbered items.
5. `body`, `debate` and `declarations` read each item.
6. `records` builds the models.
"""
