"""The page about records lists the values of the models, and type checkers understand what it teaches."""

import re
import shutil
import subprocess
import sys
from typing import Literal, get_args, get_origin

import pytest

from agendaparse import models
from tests.docs.examples import EXAMPLES, PAGES, source_of
from tests.support.markers import NEEDS_DEV

TYPED_CALLS = """
from typing import assert_type
from agendaparse import Attendance, Member, Minutes, Person, RagRow, RagTable
from agendaparse.models.lists import RecordTuple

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


def values_of(annotation):
    if get_origin(annotation) is Literal:
        return list(get_args(annotation))
    if annotation is type(None):
        return ["None"]
    return [value for part in get_args(annotation) for value in values_of(part)]


def test_it_lists_the_values_of_every_status_role_kind_and_outcome():
    classes = [one for one in vars(models).values() if isinstance(one, type) and issubclass(one, models.Model)]
    expected = {
        f"{kind.__name__}.{name}": values_of(field.annotation)
        for kind in classes
        for name, field in kind.model_fields.items()
        if name in ("status", "role", "kind", "outcome") and values_of(field.annotation) not in ([], ["None"])
    }
    table = PAGES["records.md"].partition("## Values")[2].partition("\n## ")[0]
    listed = {
        field: re.findall(r"`(\w+)`", values)
        for fields, values in re.findall(r"(?m)^\| (`.*) \| (.*) \|$", table)
        for field in re.findall(r"`([\w.]+)`", fields)
    }
    assert listed == expected


@pytest.mark.extended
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
