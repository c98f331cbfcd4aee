"""The examples in the pages about archives give the output that they show."""

import csv
import doctest
import re
import shlex
import shutil

import pytest

from fixtures.archive import ashcombe
from tests.cli.commands import run
from tests.docs.archive_pages import NEED_AN_ARCHIVE
from tests.docs.examples import without_mistakes
from tests.exporters.full_text.papers import MINUTES
from tests.support.systems import symlink
from tools.folders import FIXTURES, ROOT

pytestmark = pytest.mark.extended

FLAGS = doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE
BUDGET = """# Elmbury District Council

Minutes of the meeting of the Cabinet held on 4 June 2030

Present: Councillors Ann Reed (Chair) and Tom Hale

## 1. Pier

Councillor Reed declared a pecuniary interest as a tenant of the pier, and left the room.

It was moved by Councillor Hale that the pier be rebuilt. The motion was carried by 5 votes to 2.

RESOLVED that the pier be rebuilt for £1.2m, with a grant of £250,000.

## 2. Lamps

RESOLVED that £900 be spent on lamps.

Councillor Hale agreed to choose a design by 1 July 2030.
"""


def read_page(name):
    return (ROOT / "docs" / name).read_text(encoding="utf-8")


def split_command(example):
    """Separate a command from its output. A command is one line, because cmd.exe cannot continue a quotation."""
    return example.split("\n", 1)


def run_console(code, failures):
    for example in filter(str.strip, re.split(r"^\$ ", code, flags=re.MULTILINE)):
        command, shown = split_command(example)
        program, *arguments = shlex.split(command)
        assert program == "agendaparse"
        result = run(*arguments)
        assert result.exit_code == 0, (command, result.output)
        if shown.strip() and not doctest.OutputChecker().check_output(shown.strip(), result.stdout.strip(), FLAGS):
            failures.append(f"{command}\nprinted:\n{result.stdout}")


@without_mistakes()
def run_page(name, failures):
    """SQL runs on the archive that the page built last, and the CSV below it is its result."""
    names = {}
    archives = []
    result = None
    for language, code in re.findall(r"^```(\w+)\n(.*?)^```$", read_page(name), re.MULTILINE | re.DOTALL):
        if language == "console":
            run_console(code, failures)
            archives += re.findall(r"--out (\S+)", code)
        elif language == "sql":
            result = run("query", archives[-1], "-", "--format", "csv", input=code)
            assert result.exit_code == 0, (code, result.output)
        elif language == "csv":
            assert result.stdout.splitlines() == code.splitlines()
        elif language == "python":
            exec(compile(code, name, "exec"), names)
        elif language == "pycon":
            test = doctest.DocTestParser().get_doctest(code, names, name, name, 0)
            doctest.DocTestRunner(verbose=False, optionflags=FLAGS).run(test, out=failures.append, clear_globs=False)
            names = test.globs
        else:
            assert language == "sh", f"{name} has a {language} example that is not run"


@pytest.mark.release
@pytest.mark.usefixtures("shared_workers")
def test_examples_run_in_page_order(samples, tmp_path, monkeypatch):
    for module in ("duckdb", "openpyxl", "polars"):
        pytest.importorskip(module)
    monkeypatch.chdir(tmp_path)
    symlink(tmp_path / "samples", samples)
    symlink(tmp_path / "fixtures", FIXTURES)
    ashcombe.make(tmp_path / "ashcombe")
    shutil.copy(FIXTURES / "packs/wickmere-parish/agenda.pdf", tmp_path / "pack.pdf")
    (tmp_path / "payments.md").write_text(MINUTES, encoding="utf-8")
    (tmp_path / "budget.md").write_text(BUDGET, encoding="utf-8")
    failures = []
    for name in NEED_AN_ARCHIVE:
        run_page(name, failures)
    assert not failures, "\n".join(failures)
    exported = {"packs.sqlite", "packs.metadata.json", "tables", "packs.jsonl", "packs.xlsx", "pack.xlsx"}
    assert exported <= {path.name for path in tmp_path.iterdir()}


def test_ten_questions_show_the_true_answers():
    section = read_page("queries.md").partition("\n## Ten questions\n")[2].partition("\n## ")[0]
    examples = re.findall(r"^### ([^\n]+)\n.*?^```csv\n(.*?)^```$", section, re.MULTILINE | re.DOTALL)
    shown = {question: [tuple(row) for row in csv.reader(example.splitlines())][1:] for question, example in examples}
    assert shown == ashcombe.answers()
    assert len(shown) == 10


def test_one_persons_tasks_has_those_of_a_post_only_while_they_hold_it(tmp_path):
    pytest.importorskip("duckdb")
    chairs = {
        "May": "Ann Reed (Chair) and Tom Hale",
        "June": "Tom Hale (Chair) and Ann Reed",
        "July": "Ann Reed (Chair)",
    }
    (tmp_path / "papers").mkdir()
    for month, present in chairs.items():
        text = (
            f"# Elmbury District Council\n\nMinutes of the Cabinet held on 4 {month} 2030\n\n"
            f"Present: Councillors {present}\n\n## 1. Pier\n\nThe Chair will ring the owner.\n\n"
            "## 2. Lamps\n\nCouncillor Hale will choose a design. The Vice-Chair will order bulbs.\n"
        )
        (tmp_path / "papers" / f"{month}.md").write_text(text, encoding="utf-8")
    run("batch", str(tmp_path / "papers"), "--out", str(tmp_path / "archive"), "--workers", "1")
    query = re.search(r"## One person's tasks.*?```sql\n(.*?)```", read_page("queries.md"), re.DOTALL)[1]
    result = run("query", str(tmp_path / "archive"), "-", "--format", "csv", input=query)
    assert sorted((row["meeting_date"], row["owner"]) for row in csv.DictReader(result.stdout.splitlines())) == [
        ("2030-05-04", "Councillor Hale"),
        ("2030-06-04", "Councillor Hale"),
        ("2030-06-04", "The Chair"),
        ("2030-07-04", "Councillor Hale"),
    ]
