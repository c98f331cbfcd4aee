"""The archive: the results for many files, stored as Parquet tables that can be queried.

- `definitions` declares the tables and columns, and `names` normalises the names of councils and people.
- `inputs` finds and opens the files given to `batch`.
- `writing` turns a parsed pack into rows and writes them in chunks.
- `linking` runs after each batch and connects the papers of one meeting.
- `storage` has the folder layout, lock, manifests and migrations.
- `export` writes the tables in other formats, and `pack_methods` searches or exports one pack without storing it.
- `reader.Archive` is the interface for queries, `query` implements its methods, and `displays` registers the views
  of their results.
"""
