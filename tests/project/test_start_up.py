"""A process imports only what its command and its paper need."""

import subprocess
import sys

import pytest

from tests.support.source_files import existing_modules
from tools.folders import FIXTURES

PDF_ENGINES = {"pypdfium2", "pypdfium2_raw", "pikepdf", "pdfminer", "pdfplumber"}
RUN_COMMAND = """
import sys
from agendaparse.cli import app
try:
    app(sys.argv[1:])
except SystemExit as stop:
    assert not stop.code
print(*sys.modules, file=sys.stderr)
"""


def modules_after(*arguments: str) -> set[str]:
    done = subprocess.run(
        [sys.executable, "-c", RUN_COMMAND, *arguments], capture_output=True, encoding="utf8", check=True
    )
    return set(done.stderr.split())


@pytest.mark.extended
@pytest.mark.parametrize("arguments", [["--help"], ["parse", "--help"]])
def test_help_loads_no_pdf_engine(arguments: list[str]) -> None:
    modules = modules_after(*arguments)
    assert "agendaparse.cli" in modules
    assert modules.isdisjoint(PDF_ENGINES | existing_modules("api"))


@pytest.mark.extended
def test_an_agenda_loads_no_rules_for_minutes_or_reports() -> None:
    modules = modules_after("parse", str(FIXTURES / "packs" / "wickmere-parish" / "agenda.pdf"))
    assert "agendaparse.extractors.meeting" in modules
    assert not modules & existing_modules("extractors.minutes", "extractors.reports", "extractors.rag_tables.tables")
    assert not modules & existing_modules("archive", "batch", "corrections", "model_reader")
    assert not modules & existing_modules("pipeline.merge", "pipeline.model")
    matching = {name.removeprefix("agendaparse.matching.") for name in modules if ".matching." in name}
    # For whether the meeting was called off, and whether the agenda itself is private.
    names = "appendices", "flags", "headings", "margins", "packs", "papers", "part_two", "tables"
    exempt = {f"exempt.{name}" for name in names}
    assert matching == {"notices", "copies", "copies.editions", "titles", "papers", "exempt", *exempt}
    assert not modules & {"openai", "pdfplumber", "numpy", "duckdb"}


@pytest.mark.extended
def test_a_search_for_a_known_word_loads_no_library_of_spellings() -> None:
    program = "import sys, agendaparse; assert agendaparse.parse_text('The depot is full.').search('depot')"
    subprocess.run([sys.executable, "-c", f"{program}; assert 'rapidfuzz' not in sys.modules"], check=True)


WITHOUT_ARCHIVE_EXTRA = """
import inspect, sys
sys.modules["pyarrow"] = None
import agendaparse
assert "pydantic" not in sys.modules
from agendaparse import *
inspect.getmembers(agendaparse)
try:
    from agendaparse import Archive
except UsageError as error:
    print(error.remedy)
"""


@pytest.mark.extended
def test_only_the_archive_class_needs_its_extra_to_be_imported() -> None:
    assert "pip install" in subprocess.check_output([sys.executable, "-c", WITHOUT_ARCHIVE_EXTRA], text=True)


@pytest.mark.extended
@pytest.mark.parametrize("arguments", [["batch", ".", "--out", "archive"], ["remove", "archive", "a.pdf"]])
def test_a_command_names_the_extra_that_it_needs(arguments, tmp_path) -> None:
    script = "import sys; sys.modules.update(fsspec=None, pyarrow=None); from agendaparse.cli import app; app()"
    done = subprocess.run([sys.executable, "-c", script, *arguments], cwd=tmp_path, capture_output=True, text=True)
    assert (done.returncode, "pip install" in done.stderr) == (2, True)
