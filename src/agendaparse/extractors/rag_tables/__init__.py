"""RAG tables: scorecards, action plans, savings trackers and risk registers that rate their rows.

`label_rag_tables` takes the papers of a pack, and `build_rag_tables` makes `RagTable` models of its result:

>>> from agendaparse.examples import paper_of
>>> from agendaparse.extractors.common.context import Context
>>> from agendaparse.extractors.rag_tables.label import label_rag_tables
>>> from agendaparse.extractors.rag_tables.records import build_rag_tables
>>> paper = paper_of('''
... | No. | Action             | Progress  |
... | --- | ------------------ | --------- |
... | H1  | Dredge the channel | Off track |
... | H2  | Mend the pier      | On track  |''')
>>> tables = label_rag_tables([paper])
>>> structure = tables[0].found.structure
>>> for field, column in sorted(structure.fields.items()):
...     print(f"{field:7} {structure.header.columns[column]}")
ref     No.
status  Progress
title   Action
>>> build_rag_tables(tables, Context())[0].rows[0]
<RagRow ref='H1' title='Dredge the channel' status='red' status_source='text' at page 1>

The steps are:

1. `label` takes the papers of each agenda item, and `legend` reads their key. `papers` runs the next two steps.
2. `cards` finds the records that are printed one at a time, and makes rows of them.
3. `tables` takes the other tables, which `sections` splits, and `wide_sheets` and `continuation` join. `rows` and
   `comment_rows` find their headers and rows. `reshape`, `period_rows` and `compound` rewrite other arrangements.
4. `structure` takes the rows of either. `evidence` finds the rated `columns`, `status_choice` picks one, and
   `objections` rejects keys and the like. `field_columns` assigns the rest, with `roles`, `title_columns` and
   `target_spans`. `subtotals` drops the sums. `dashboards` and `charts` recognise tables that have no one status.
5. `explained` drops a table whose colours nothing calls ratings. `reporting_period` and `status_counts` give each of
   the others its period and its printed totals.
6. `records` and `values` build the models, with `aspects`, `refs`, `leads` and `cell_texts`.

`cell_status`, `cells` and `arrows` read a single cell. `unrated` tells the check why a coloured table gave no rows.
"""
