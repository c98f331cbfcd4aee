"""Tables that another library has read: camelot's, pdfplumber's, a data frame, or any list of rows.

1. `sources` recognises them by their attributes, so none of these libraries is imported. `frames` reads the names of
   a frame's columns, and `cells` the text of each value.
2. `merged_cells` restores the printed rows and columns from the cells that others cover.
3. `headers` finds the title, labels and header of each, and `continuations` the tables that go on over several pages.
   `doubtful_cells` then decides the cells that may or may not be merged, by their columns.
4. `html` writes them as a web page, because its reader keeps the cells as they are and cites no page or line.
"""
