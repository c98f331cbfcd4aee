"""Code that uses the additions of version 0.10.0."""

import sys
from typing import assert_type

import agendaparse

pack = agendaparse.parse(sys.argv[1])
actions, projects = pack.rag_tables
assert_type(projects.rows[0], agendaparse.RagRow)
assert projects.rows.to_frame().title.tolist() == ["Light the quay", "Paint the huts"]
assert len(agendaparse.RagTable(rows=actions.rows[:1]).rows.to_frame()) == 1

assert projects.to_frame().ratings.str.get("Cost").tolist() == ["red", "green"]
assert actions.to_frame().ratings.str.get("Cost").isna().all()
assert pack.rag_frame().ratings.str.get("Cost").count() == 2
assert pack.export("tables") == pack.export("tables")
