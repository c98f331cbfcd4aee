"""The items of an agenda, their descriptions and the headings of its parts.

`label_agenda` takes the papers of a pack, and `build_agenda` makes `AgendaItem` models of its result:

>>> from agendaparse.examples import paper_of
>>> from agendaparse.extractors.common.context import Context
>>> from agendaparse.extractors.agenda.label import label_agenda
>>> from agendaparse.extractors.agenda.records.items import build_agenda
>>> paper = paper_of('''Agenda
... 1. Harbour Plan (Pages 3 - 8)
...
... To approve the plan.
...
... 2. Moorings''')
>>> agenda = label_agenda([paper])
>>> for entry in agenda.entries[1:]:
...     print(f"{entry.role.term:13} {entry.text}")
item heading  Harbour Plan (Pages 3 - 8)
description   To approve the plan.
item heading  Moorings
>>> item = build_agenda(agenda, Context())[0]
>>> item.number, item.title, item.pages, item.description
('1', 'Harbour Plan', <PageRange first=3 last=8>, 'To approve the plan.')

The steps are:

1. `sheets` finds the front sheet. `label` runs the next five steps on its blocks and tables, in `read_agenda`.
2. `entries` turns them into paragraphs, with `paragraphs` and `typed_rows`, and attaches the `columns` beside them.
   `side_text` and `names_below` attach the pages and contacts that have no column.
   `wrapped_titles` rejoins titles.
3. `readings` chooses the titles of the items. `numbers`, `list_order` and `unnumbered` propose them.
4. `classify` gives the other entries their roles, with `headings` and `title_style`.
5. `subitems` tells sub-items from clauses, and `profile` applies the headings that a profile lists.
6. `listing` groups the entries into items, and `titles` takes times, presenters and descriptions out of their titles.
7. `records` builds the models.
"""
