"""The program on the page about records works, and type checkers understand what it teaches."""

import csv
import re
import shutil
import subprocess
import sys

import pytest

from tests.archive.papers import archive_of, minutes
from tests.archive.query.view_samples import RECORD
from tests.docs.examples import EXAMPLES, source_of
from tests.support.markers import NEEDS_DEV

TYPED_CALLS = """
from typing import assert_type
from agendaparse import ArchivedMeeting, Attendance, Member, Minutes, Person, RagRow, RagTable, RecordTuple

assert_type(pack.membership.chair, Member | None)
assert_type(agendaparse.open_archive("archive").meetings()[0], ArchivedMeeting)
assert_type(pack.membership.find("Ash"), RecordTuple[Member])
assert_type(minutes.attendance[1:].find(pack.membership[0]), RecordTuple[Attendance])
assert_type(vote.ayes.people.find(Person(name="Ash")), RecordTuple[Person])
assert_type(RagTable(rows=(one for one in [row])).rows, RecordTuple[RagRow])
assert_type(Minutes(attendance=list(present)).attendance, RecordTuple[Attendance])

def is_listed(name: str, person: Person) -> None:
    if name in pack.membership and person in minutes.attendance:
        assert_type(name, str)
        assert_type(person, Person)

print(minutes.item(11) in minutes.items, row in new.rows)

pack.agenda.find("Ash")  # rejected
print("1" in pack.agenda)  # rejected
pack.membership.find(3)  # rejected
RagTable(rows=[vote])  # rejected
"""


def test_its_program_writes_each_decision_of_an_archive(tmp_path):
    text = "RESOLVED that £1.2m be spent, with a grant of £250,000."
    closure = "Councillor Oak moved that the question be now put. This was carried."
    papers = {"june.md": minutes(("Pier", text), ("Fees", closure)), "lake.md": RECORD.format("", "Boating Lake")}
    archive_of(tmp_path / "archive", papers)
    (program,) = (source_of(*block) for block in EXAMPLES["records.md"] if "write_decisions" in source_of(*block))
    assert len(program.splitlines()) <= 25
    exec(program, names := {})
    names["write_decisions"](str(tmp_path / "archive"), str(tmp_path / "decisions.csv"))
    rows = csv.DictReader((tmp_path / "decisions.csv").read_text("utf8").splitlines())
    assert [[row[name] for name in ("date", "title", "pounds", "file")] for row in rows] == [
        ["2030-06-04", "Pier", "[1200000.0, 250000.0]", "june.md"],
        ["2030-06-04", "Fees", "[]", "june.md"],
        ["2030-05-20", "Boating Lake", "[8000.0]", "lake.md"],
    ]


@pytest.mark.release
@pytest.mark.parametrize(
    "command",
    [
        pytest.param(["mypy", "--strict", "--follow-imports=silent"], id="mypy without pydantic's plugin"),
        pytest.param(
            ["pyright", "--pythonpath", sys.executable],
            id="pyright",
            marks=pytest.mark.skipif(not shutil.which("node"), reason="pyright needs Node.js"),
        ),
    ],
)
def test_a_type_checker_accepts_its_examples_and_rejects_mistakes(command, tmp_path, monkeypatch):
    pytest.importorskip(command[0], reason=NEEDS_DEV)
    monkeypatch.setenv("PYRIGHT_PYTHON_IGNORE_WARNINGS", "1")  # or it looks for a newer version online
    source = "\n".join(source_of(*block) for block in EXAMPLES["records.md"]) + TYPED_CALLS
    (tmp_path / "program.py").write_text(source, "utf8")
    done = subprocess.run(
        [sys.executable, "-m", *command, "program.py"], cwd=tmp_path, capture_output=True, encoding="utf8", check=False
    )
    errors = {int(line) for line in re.findall(r"program\.py:(\d+):(?:\d+ -)? error", done.stdout)}
    rejected = {number for number, line in enumerate(source.splitlines(), 1) if line.endswith("# rejected")}
    assert errors == rejected, done.stdout + done.stderr
