"""The Python examples of the README and the docs run, and pass `mypy --strict`."""

import doctest
import re
import shlex
import shutil
import subprocess
import sys

import pytest

from tests.cli.commands import run
from tests.docs.archive_pages import NEED_AN_ARCHIVE
from tests.docs.examples import EXAMPLES, PAGES, run_code, run_examples, sections_with_code, source_of
from tests.support.systems import symlink
from tools.folders import FIXTURES, ROOT

FIRST_PAGES = ("getting-started.md", "membership.md", "agenda.md", "minutes.md", "reports.md")
README_SECTIONS = sections_with_code("README.md")
BINARY_FILES = """
import gzip, tempfile, typing, zipfile
import agendaparse

def needs_review(file: typing.IO[bytes], archive: zipfile.ZipFile) -> bool:
    agendaparse.extract_agenda(archive.open("agenda.pdf"), timeout=5)
    agendaparse.parse([tempfile.SpooledTemporaryFile(), tempfile.NamedTemporaryFile(), gzip.open("pack.gz")])
    return agendaparse.parse(file).needs_review
"""


@pytest.fixture
def _folder_with_a_pack(tmp_path, monkeypatch):
    """Every PDF that an example names is a copy of one full pack."""
    for name in set(re.findall(r'"([\w-]+\.pdf)"', "".join(PAGES.values()))):
        shutil.copy(FIXTURES / "packs/brackenshire-scrutiny/pack.pdf", tmp_path / name)
    symlink(tmp_path / "fixtures", FIXTURES)
    monkeypatch.chdir(tmp_path)


def page_case(page):
    """The quick tests have the pages that a new user starts with, which need no extra."""
    return pytest.param(page, marks=[] if page in FIRST_PAGES else [pytest.mark.extended])


@pytest.mark.usefixtures("_folder_with_a_pack")
@pytest.mark.parametrize(
    "page", [page_case(page) for page in sorted(EXAMPLES.keys() - {"README.md", *NEED_AN_ARCHIVE})]
)
def test_the_examples_of_a_page_run_in_order(page):
    run_examples(page)


def section_case(heading):
    """The quick tests leave out a batch, which starts processes to parse a whole folder."""
    return pytest.param(heading, marks=[pytest.mark.extended] if "run_batch" in README_SECTIONS[heading] else [])


@pytest.mark.usefixtures("_folder_with_a_pack")
@pytest.mark.parametrize("heading", [section_case(heading) for heading in README_SECTIONS])
def test_each_section_of_the_readme_runs_alone(heading):
    run_code(README_SECTIONS[heading], "README.md")


@pytest.mark.usefixtures("_folder_with_a_pack")
def test_the_first_command_of_the_readme_prints_the_lines_that_it_shows():
    [(command, shown)] = re.findall(r"(?ms)^\$ agendaparse ([^\n]+)\n(.*?)^```", PAGES["README.md"])
    printed = " ".join(run(*shlex.split(command)).stdout.split())
    excerpts = [" ".join(excerpt.split()) for excerpt in shown.split("...\n")]
    assert re.search(".*".join(map(re.escape, excerpts)), printed), printed


@pytest.mark.extended
@pytest.mark.usefixtures("_folder_with_a_pack")
@pytest.mark.parametrize("command", re.findall(r"^\$ agendaparse (.*)", PAGES["text.md"], re.MULTILINE))
def test_the_commands_of_the_text_page_write_their_file(command, tmp_path):
    arguments = shlex.split(command)
    assert run(*arguments).exit_code == 0
    assert "Community Safety Plan" in (tmp_path / arguments[-1]).read_text("utf8")


@pytest.mark.extended
@pytest.mark.usefixtures("_folder_with_a_pack")
def test_inspect_prints_what_its_page_shows():
    _, _, section = PAGES["troubleshooting.md"].partition("## Inspect a block")
    [(command, shown)] = re.findall(r"(?ms)^\$ agendaparse ([^\n]+)\n(.*?)^```", section)
    printed = run(*shlex.split(command)).stdout
    assert doctest.OutputChecker().check_output(shown, printed, doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE)


@pytest.mark.release
def test_mypy_accepts_the_examples_and_rejects_a_misspelt_name(tmp_path):
    for page, blocks in EXAMPLES.items():
        module = "example_" + re.sub(r"\W", "_", page)
        (tmp_path / f"{module}.py").write_text("\n".join(source_of(*block) for block in blocks), "utf8")
    (tmp_path / "binary_files.py").write_text(BINARY_FILES)
    (tmp_path / "misspelt.py").write_text("import agendaparse\n\nagendaparse.prase('pack.pdf')\n")
    command = [sys.executable, "-m", "mypy", "--strict", "--pretty", *map(str, tmp_path.glob("*.py"))]
    output = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False).stdout
    assert re.findall(r"(\w+)\.py:\d+: error", output) == ["misspelt"], output
    assert '"prase"' in output
