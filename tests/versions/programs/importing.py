"""An application that imports the library, as written for version 0.9.0."""

import copy
import io
import json
import pickle
import sys
import zipfile

import agendaparse
from agendaparse import AgendaPack, MinuteItem, Minutes, RagRow, RagTable, Resolution


def parse_upload(content: bytes) -> AgendaPack | None:
    try:
        return agendaparse.parse(content)
    except agendaparse.NotAPdfError:
        return None


def late_rows(table: RagTable) -> tuple[RagRow, ...]:
    return tuple(row for row in table.rows if row.status == "red")


pack = agendaparse.parse(sys.argv[1])
assert [member.person.name for member in pack.membership] == ["Ash", "Elm", "Oak"]
assert json.loads(pack.to_json())["agenda"][1]["title"] == "Harbour Plan"
assert pack == copy.deepcopy(pack) == pickle.loads(pickle.dumps(pack)) == AgendaPack.from_json(pack.to_json())

# Models are built from plain tuples, and their fields are used as tuples.
late = RagTable(title="Late", rows=late_rows(pack.rag_tables[0]))
rows: tuple[RagRow, ...] = late.rows
assert rows == (pack.rag_tables[0].rows[0],)
assert late.counts() == {"red": 1}
decision = Resolution(kind="resolved", text="That the pier be let.")
minutes = Minutes(items=(MinuteItem(number="1", title="Pier", resolutions=(decision,)),), attendance=())
assert list(minutes.decisions()) == [decision]

word_file = io.BytesIO()
with zipfile.ZipFile(word_file, "w") as parts:
    parts.writestr("[Content_Types].xml", "<Types/>")
    parts.writestr("word/document.xml", "<document/>")
assert parse_upload(word_file.getvalue()[:-100]) is None
assert parse_upload(b"") is None
