"""A nightly job that keeps an archive and loads a database, as written for version 0.9.0."""

import sqlite3
import sys
from contextlib import closing

import agendaparse

first = agendaparse.run_batch(sys.argv[1], "archive", workers=1, ocr=False)
second = agendaparse.run_batch(sys.argv[1], "archive", workers=1, ocr=False)
assert (first.parsed, second.parsed, second.skipped) == (1, 0, 1)

with agendaparse.open_archive("archive") as archive, closing(sqlite3.connect("job.sqlite")) as database:
    assert archive.sql("select ref from rag_rows where status = 'red'").fetchall() == [("H1",)]
    assert any("fees" in hit.snippet for hit in archive.search("fees"))
    archive.tables["decisions"].to_pandas().to_csv("decisions.csv")
    for pack in archive.packs():
        pack.rag_frame().to_sql("actions", database, if_exists="append")
        pack.to_frame("members").to_sql("members", database, if_exists="append")
    assert database.execute("select count(*) from actions").fetchone() == (4,)
