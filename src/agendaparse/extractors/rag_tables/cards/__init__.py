"""Cards: records that are printed one at a time, as forms, boxes, tiles, paragraphs or rated headings.

    tables and paragraphs -> fields -> cards -> rows

1. Each table or paragraph yields `fields`, which are values with their labels. `from_forms` reads tables.
   `from_text` reads paragraphs, which `stacks` orders if they are tiles, and `text_titles` finds their titles.
   `paper_fields` gives each item to one of these readers.
2. `grouping` divides the fields into cards, where a name and a rating alternate.
3. `as_tables` makes a row of each card. The rules for any table then choose and test the status.

`cues` tells whether a paper's text needs these steps.
"""
