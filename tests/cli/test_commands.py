"""The output, messages and exit codes of the commands."""

import io
import json
import os
import subprocess
import sys
from pathlib import Path

import pikepdf
import pytest

import agendaparse
from agendaparse.diagnostics import CATALOGUE
from agendaparse.errors import EXIT_CODES, UsageError
from agendaparse.utils.pages import select_pages
from agendaparse.version import PARSER_VERSION
from fixtures.render.damage import encrypted
from tests.cli.commands import run
from tools.folders import FIXTURES

PACK = FIXTURES / "packs/brackenshire-scrutiny/pack.pdf"
AGENDA = FIXTURES / "packs/wickmere-parish/agenda.pdf"  # one page, for tests that are not about the paper


@pytest.fixture
def unknown_format(tmp_path: Path) -> Path:
    path = tmp_path / "bad.pdf"
    path.write_bytes(bytes(range(256)))
    return path


@pytest.fixture
def locked(tmp_path: Path) -> Path:
    path = tmp_path / "locked.pdf"
    with pikepdf.open(AGENDA) as pdf:
        pdf.save(path, encryption=pikepdf.Encryption(user="sesame", owner="owner"))
    return path


def test_version_names_the_parser() -> None:
    result = run("--version")
    assert result.exit_code == 0
    assert result.stdout.startswith(f"agendaparse {agendaparse.__version__} (parser {PARSER_VERSION})")


@pytest.mark.parametrize("command", ["parse", "sections", "inspect", "review", "score", "schema", "explain"])
def test_help_has_examples(command: str) -> None:
    result = run(command, "--help")
    assert result.exit_code == 0
    assert f"  agendaparse {command}" in result.stdout  # an example to copy


def test_parse_prints_one_json_object_and_nothing_else() -> None:
    result = run("parse", AGENDA)
    assert result.exit_code == 0
    assert json.loads(result.stdout)["source"]["name"] == "agenda.pdf"
    assert result.stderr == ""


def test_parse_from_standard_input() -> None:
    result = run("parse", "-", input=AGENDA.read_bytes())
    assert json.loads(result.stdout)["source"]["name"] is None
    assert json.loads(result.stdout)["source"]["page_count"] == 1


def test_several_files_give_json_lines(tmp_path: Path) -> None:
    result = run("parse", PACK, PACK, "--pages", "1-2")
    assert [json.loads(line)["source"]["page_count"] for line in result.stdout.splitlines()] == [16, 16]
    assert run("parse", AGENDA, AGENDA, "--format", "json").exit_code == 2
    assert "--to csv" in run("parse", AGENDA, "--format", "csv").stderr


def test_a_failing_file_does_not_stop_the_others(unknown_format: Path, locked: Path) -> None:
    result = run("parse", unknown_format, AGENDA, locked, unknown_format.parent / "none.pdf")
    assert result.exit_code == 5
    assert [json.loads(line)["source"]["name"] for line in result.stdout.splitlines()] == ["agenda.pdf"]
    for part in ("web page", "encrypted", "none.pdf", "What to do"):
        assert part in result.stderr


def test_a_bug_in_one_file_does_not_stop_the_others(monkeypatch: pytest.MonkeyPatch) -> None:
    calls = []

    def broken(source: object, **options: object) -> object:
        calls.append(source)
        raise ZeroDivisionError("oops")

    monkeypatch.setattr("agendaparse.api.parse", broken)
    result = run("parse", AGENDA, AGENDA)
    assert (result.exit_code, len(calls)) == (1, 2)
    assert "report it" in result.stderr


@pytest.mark.extended
def test_the_password_comes_from_an_option_or_the_environment(locked: Path) -> None:
    assert run("parse", locked, "--password", "wrong").exit_code == 5
    assert run("parse", locked, "--password", "sesame").exit_code == 0
    assert run("parse", locked, env={"AGENDAPARSE_PASSWORD": "sesame"}).exit_code == 0


def test_output_to_file_and_folder(tmp_path: Path, unknown_format: Path) -> None:
    target = tmp_path / "pack.json"
    result = run("parse", AGENDA, "-o", target)
    assert (result.exit_code, result.stdout) == (0, "")
    assert json.loads(target.read_text("utf-8"))["schema_version"]
    folder = tmp_path / "out"
    folder.mkdir()
    assert run("parse", AGENDA, unknown_format, "-o", folder).exit_code == 4
    assert [path.name for path in folder.iterdir()] == ["agenda.json"]
    assert run("parse", AGENDA, "-o", tmp_path / "nowhere" / "pack.json").exit_code == 3


def test_nothing_is_written_when_nothing_was_parsed(tmp_path: Path, unknown_format: Path) -> None:
    target = tmp_path / "kept.json"
    target.write_text("before")
    assert run("parse", unknown_format, "-o", target).exit_code == 4
    assert target.read_text() == "before"


def test_summary_and_sections() -> None:
    summary = run("parse", PACK, "--format", "summary")
    assert summary.exit_code == 0
    assert "Sections" in summary.stdout
    sections = run("sections", PACK)
    assert "front sheet" in sections.stdout
    listed = json.loads(run("sections", PACK, "--json").stdout)
    assert listed[0]["first_page"] == 1


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (None, None),
        ("7", range(7, 8)),
        ("1-40", range(1, 41)),
        (" 2 - 3 ", range(2, 4)),
        ("2–3", range(2, 4)),
        ("2:3", range(2, 4)),
        ("-5", range(1, 6)),
        ("10-", range(10, 10**9 + 1)),
        ("3-3", range(3, 4)),
    ],
)
def test_page_ranges(text: str | None, expected: range | None) -> None:
    assert select_pages(text) == expected


@pytest.mark.parametrize("text", ["", "-", "0", "0-4", "5-2", "a", "1,,3", "1-2-3", "1 2", "1.5", "--3", "٣", "1" * 12])
def test_invalid_page_ranges_are_refused(text: str) -> None:
    with pytest.raises(UsageError):
        select_pages(text)
    result = run("parse", PACK, f"--pages={text}")
    assert result.exit_code == 2
    assert "What to do" in result.stderr


def test_pages_beyond_the_end() -> None:
    result = run("parse", PACK, "--pages", "90-")
    assert result.exit_code == 2
    assert "16 pages" in result.stderr


@pytest.mark.extended
def test_inspect_draws_a_page(tmp_path: Path) -> None:
    image = pytest.importorskip("PIL.Image")
    target = tmp_path / "page.png"
    result = run("inspect", PACK, "--page", 3, "-o", target)
    assert (result.exit_code, result.stdout.strip()) == (0, str(target))
    with image.open(target) as picture:
        colours = picture.convert("RGB").getcolors(1 << 24)
        assert picture.width > 2 * 595
    assert (0xC0, 0x26, 0xD3) in {colour for _, colour in colours}  # the stamp's box


def test_inspect_prints_the_blocks() -> None:
    result = run("inspect", PACK, "--page", 3, "--text")
    assert result.exit_code == 0
    assert "Page 1" in result.stdout


@pytest.mark.extended
def test_inspect_refuses_a_missing_page_and_an_unknown_image_format(tmp_path: Path) -> None:
    assert run("inspect", PACK, "--page", 99).exit_code == 2
    assert run("inspect", PACK, "-o", tmp_path / "page.xyz").exit_code == 2


TEXT = """# Wickmere Parish Council

Minutes of the meeting held on 9 March 2032

Present: Cllr Orla Brack (Chair), Cllr Tomasz Hale

1. Apologies

Cllr Udall sent apologies.

2. Clock

RESOLVED: That the clock be repaired.
"""


@pytest.mark.extended
@pytest.mark.parametrize(
    ("command", "options"),
    [("parse", ()), ("sections", ("--json",)), ("inspect", ("--text",)), ("export", ("--to", "sqlite"))],
)
def test_every_command_that_parses_takes_an_input_format(
    command: str, options: tuple[str, ...], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    note = tmp_path / "note.md"
    note.write_text(TEXT)
    assert run(command, note, *options).exit_code == 0
    assert run(command, note, *options, "--as", "html").exit_code == 0
    assert run(command, note, *options, "--as", "pdf").exit_code != 0
    assert run(command, note, *options, "--as", "parchment").exit_code == 2


def test_inspect_prints_a_whole_document_without_pages(tmp_path: Path) -> None:
    note = tmp_path / "note.md"
    note.write_text(TEXT)
    output = run("inspect", note, "--text").stdout
    assert "Wickmere Parish Council" in output
    assert "Cllr Udall sent apologies." in output
    drawn = run("inspect", note)
    assert drawn.exit_code == 2
    assert "--text" in drawn.stderr


@pytest.mark.parametrize(
    ("output_format", "name"), [(None, "front.json"), ("jsonl", "front.jsonl"), ("summary", "front.txt")]
)
def test_a_merged_pack_is_named_after_its_first_file(output_format: str | None, name: str, tmp_path: Path) -> None:
    first, second = tmp_path / "front.md", tmp_path / "minutes.md"
    first.write_text(TEXT)
    second.write_text(
        "# Wickmere Parish Council\n\nMinutes of the meeting held on 11 May 2032\n\n"
        "Present: Cllr Ned Rowbotham (Chair), Cllr Jago Wick\n\n1. Footpaths\n\nThe warden reported a broken stile.\n"
    )
    folder = tmp_path / "parsed"
    folder.mkdir()
    format_option = ("-f", output_format) if output_format else ()
    assert run("parse", first, second, "--merge", *format_option, "-o", folder).exit_code == 0
    assert [path.name for path in folder.iterdir()] == [name]
    written = (folder / name).read_text("utf8")
    if output_format == "jsonl":
        assert len(written.splitlines()) == 1
    if output_format != "summary":
        assert len(json.loads(written)["minutes"]) == 2


def test_schema_is_json() -> None:
    assert json.loads(run("schema").stdout)["$schema"]


def test_explain_knows_every_exit_code_and_diagnostic() -> None:
    for entry in EXIT_CODES:
        assert entry.meaning in run("explain", entry.code).stdout
    for code, entry in CATALOGUE.items():
        assert entry.remedy in run("explain", code).stdout
    listed = run("explain").stdout
    assert all(code in listed for code in CATALOGUE)
    wrong = run("explain", "page-range-mismach")
    assert wrong.exit_code == 2
    assert "page-range-mismatch" in wrong.stderr


def test_version_loads_nothing_heavy() -> None:
    code = (
        "import sys; sys.argv = ['agendaparse', '--version']\n"
        "from agendaparse.cli import app\n"
        "try: app()\n"
        "except SystemExit: pass\n"
        "print([m for m in ('rich', 'pydantic', 'pypdfium2', 'pikepdf', 'pdfplumber', 'PIL') if m in sys.modules])"
    )
    result = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert result.stdout.splitlines()[-1] == "[]"


@pytest.mark.extended
def test_the_process_writes_utf_8_and_closes_its_files(unknown_format: Path) -> None:
    command = [sys.executable, "-X", "dev", "-W", "error::ResourceWarning", "-m", "agendaparse", "parse"]
    result = subprocess.run(
        [*command, str(AGENDA), str(unknown_format)],
        capture_output=True,
        env={**os.environ, "PYTHONIOENCODING": "ascii"},
        check=False,
    )
    assert result.returncode == 4
    (line,) = result.stdout.decode("utf-8").splitlines()
    assert json.loads(line)["source"]["page_count"] == 1
    assert b"Traceback" not in result.stderr
    assert b"ResourceWarning" not in result.stderr


def test_progress_bar_only_on_a_terminal_and_for_long_files(monkeypatch: pytest.MonkeyPatch) -> None:
    from agendaparse.display.console import MIN_PAGES_FOR_BAR, PageBar

    class Terminal(io.StringIO):
        def isatty(self) -> bool:
            return True

    for stream, pages, output in (
        (Terminal(), MIN_PAGES_FOR_BAR, True),
        (Terminal(), MIN_PAGES_FOR_BAR - 1, False),
        (io.StringIO(), MIN_PAGES_FOR_BAR, False),
    ):
        monkeypatch.setattr(sys, "stderr", stream)
        with PageBar("pack.pdf") as bar:
            bar.step(1, pages)
            bar.step(2, pages)
        assert bool(stream.getvalue()) is output


@pytest.mark.extended
def test_check_writes_the_review_page_of_an_encrypted_paper(tmp_path: Path) -> None:
    paper = tmp_path / "march.pdf"
    paper.write_bytes(encrypted((FIXTURES / "troubleshooting/papers/march.pdf").read_bytes(), user="sesame"))
    refused = run("check", paper, "--review", tmp_path / "pages")
    assert (refused.exit_code, list((tmp_path / "pages").iterdir())) == (0, [])
    assert "no password was given" in refused.stdout
    assert run("check", paper, "--review", tmp_path / "pages", "--password", "sesame").exit_code == 0
    assert "data:image/png" in (tmp_path / "pages/march-review.html").read_text("utf-8")
    assert agendaparse.check(paper, password="sesame").papers[0].error is None
