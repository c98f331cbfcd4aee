"""A new user's steps, in real processes, on any operating system.

`make test` does not collect this file. Run `make test-windows`, or `python -m pytest tests/tour.py`.
"""

import csv
import doctest
import hashlib
import io
import json
import os
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
import zipfile
from contextlib import chdir, closing
from pathlib import Path

import openpyxl
import psutil
import pytest

import agendaparse
from agendaparse import SourceError, UsageError, run_batch
from agendaparse.batch.progress import Progress
from agendaparse.cli.shell import quote
from tests.docs.examples import run_examples
from tools.folders import ROOT

PACKS = ROOT / "fixtures" / "packs"
PACK = PACKS / "brackenshire-scrutiny" / "pack.pdf"
SHORT = PACKS / "wickmere-parish" / "agenda.pdf"
ENV = {name: value for name, value in os.environ.items() if name not in ("PYTHONUTF8", "PYTHONIOENCODING")}
DECISION = "That £5,000 be granted to Tŷ Gwyn for the café’s planting."
REPORT = (
    "# Report\n\nTitle: Bus shelters\n\nReport of: Director of Place\n\n## 1. Recommendation\n\nThat two be bought.\n"
)


def minutes(year=2030):
    return (
        f"# Harnwell District Council\n\n# Minutes of the Cabinet held on 4 June {year}\n\n"
        "Present: Councillors Ann Ash (Chair), Siân Elm and Cy Oak\n\n## 1. Apologies\n\nNone.\n\n"
        f"## 2. Village Hall\n\nRESOLVED: {DECISION}\n\n## 3. Urgent Business\n\nNone.\n"
    )


def put(name, content):
    """Write text, or copy a file, creating the folders."""
    path = Path(name)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content.read_bytes() if isinstance(content, Path) else content.encode())
    return path


def python(*args, code=0, stdin=b"", **options):
    """Return the output, which is redirected to a file, or the error message if a failure is expected."""
    with tempfile.TemporaryFile() as file:
        done = subprocess.run(
            [sys.executable, *map(str, args)],
            input=stdin,
            stdout=file,
            stderr=subprocess.PIPE,
            env=ENV,
            timeout=600,
            **options,
        )
        file.seek(0)
        output, errors = file.read().decode(errors="replace"), done.stderr.decode(errors="replace")
    assert done.returncode == code, errors + output
    assert "Traceback" not in errors
    return errors if code else output


def cli(*args, **options):
    return python("-m", "agendaparse", *args, **options)


def shell(line):
    return subprocess.check_output(f'"{sys.executable}" -m {line}', shell=True, input=b"", env=ENV).decode()


def batch(*sources, out="archive", **options):

    return run_batch(list(sources), out, workers=1, progress=Progress(), **options)


def sql(query, path="archive"):

    with agendaparse.open_archive(path) as opened:
        return opened.sql(query).fetchall()


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    """The archive that the steps which only read have in common."""
    folder = tmp_path_factory.mktemp("tour") / "Siân's papers (Tŷ Gwyn)"
    put(folder / "papers/Pecyn ŵ 1.pdf", PACK)
    put(folder / "papers/June/minutes.md", minutes())
    assert "2 parsed" in cli("batch", folder / "papers", "--out", folder / "my archive", "--workers", 2)
    return folder / "my archive"


def test_python_examples_of_readme_and_getting_started():
    with chdir(ROOT):
        run_examples("README.md", until="## Batch a folder")  # the rest writes an archive
        page = "docs/getting-started.md"
        assert doctest.testfile(page, module_relative=False, encoding="utf-8", verbose=False).failed == 0


def test_version_help_explain_and_schema():
    assert "agendaparse" in cli("--version")
    assert "batch" in cli("--help")
    assert "outline-uncertain" in cli("explain", "outline-uncertain")
    json.loads(cli("schema"))


def test_parse_to_summary_and_sections():
    assert "Brackenshire" in cli("parse", PACK, "--format", "summary")
    assert "minutes" in cli("sections", PACK)


def test_parse_redirected_is_utf8():
    assert DECISION in cli("parse", put("minutes.md", minutes().replace("\n", "\r\n")))


def test_parse_a_path_with_spaces_and_accents():
    cli("parse", put("Tŷ Gwyn/Siân’s agenda (1).PDF", SHORT).absolute(), "-o", f"allbwn ŵ{os.sep}")
    assert json.loads(Path("allbwn ŵ/Siân’s agenda (1).json").read_bytes())["agenda"]


def test_parse_a_pdf_from_standard_input():
    assert hashlib.sha256(SHORT.read_bytes()).hexdigest() in cli("parse", "-", stdin=SHORT.read_bytes())


def test_parse_a_wildcard():
    names = [put(f"{year}.md", minutes(year)) for year in (2030, 2031)]
    assert len(cli("parse", *(["*.md"] if os.name == "nt" else names)).splitlines()) == 2  # as each shell passes it


def test_parse_of_a_folder_points_to_batch():
    put("papers/minutes.md", minutes())

    assert "batch" in cli("parse", "papers", code=SourceError.exit_code)


def test_a_parsed_paper_can_be_moved():

    pack = agendaparse.parse(put("agenda.pdf", SHORT))
    agendaparse.show_evidence("agenda.pdf", pack.agenda[0])
    Path("agenda.pdf").rename("done.pdf").unlink()


def test_inspect_and_review():
    cli("inspect", SHORT, "--page", 1, "-o", "page.png")
    assert Path("page.png").read_bytes()[1:4] == b"PNG"
    cli("review", SHORT, "-o", "review.html")
    assert "data:image/" in Path("review.html").read_text("utf-8")


def test_profile_and_corrections_from_notepad_and_score():
    paper = put("minutes.md", minutes())
    change = {"action": "correct", "path": "minutes[0].committee", "read": "Cabinet", "value": "Pwyllgor Tŷ"}
    change["record"] = {"council": "Harnwell District Council", "committee": "Cabinet", "date": "2030-06-04"}
    saved = {"sha256": hashlib.sha256(paper.read_bytes()).hexdigest(), "changes": [change]}
    put("saved.json", "\ufeff" + json.dumps(saved, ensure_ascii=False))
    put("profile.toml", '\ufeffmembers = ["Siân Elm"]\r\n')
    assert "Pwyllgor Tŷ" in cli("parse", paper, "--corrections", "saved.json", "--profile", "profile.toml")
    assert "0 of 1" in cli("score", paper, "saved.json")


def test_batch_with_two_workers_then_resume(archive):
    assert "2 unchanged" in cli("batch", archive.with_name("papers"), "--out", archive)


def test_batch_line_of_getting_started_in_the_system_shell():
    put("fixtures/packs/one/pack.pdf", SHORT)
    line = re.search(r"^\$ (agendaparse batch .*)$", (ROOT / "docs/getting-started.md").read_text("utf-8"), re.M)[1]
    assert "1 parsed" in shell(line)


def test_batch_a_wildcard_a_zip_and_a_list():
    put("papers/a/one.md", minutes(2030))
    listed = put("Tŷ/two.md", minutes(2031)).absolute()
    with zipfile.ZipFile("old.zip", "w") as file:
        file.writestr("June/three.md", minutes(2032))
    sources = Path("papers/**/*.md"), "old.zip", "-"
    assert "3 parsed" in cli("batch", *sources, "--out", "archive", "-w", 1, stdin=f"{listed}\r\n".encode())


def test_batch_takes_the_council_from_a_folder():
    put("papers/Harnwell District Council/report.md", REPORT)
    batch("papers")
    assert sql("select council from reports") == [("Harnwell District Council",)]


def test_batch_takes_the_date_from_the_nearest_folder():
    put("download 2031-01-15/2030-06-04/report.md", REPORT)
    batch("download 2031-01-15")
    assert sql("select meeting_date::text from reports") == [("2030-06-04",)]


def test_batch_from_a_script_without_a_main_guard():
    for year in (2030, 2031):
        put(f"papers/{year}.md", minutes(year))
    put("script.py", "from agendaparse import run_batch\nprint(run_batch('papers', 'archive', workers=2).parsed)")
    assert python("script.py").split() == ["2"]


def test_batch_while_a_notebook_holds_the_archive():

    put("papers/one.md", minutes(2030))
    batch("papers")
    with agendaparse.open_archive("archive") as opened:
        assert len(opened.sql("select * from minutes").df()) == 3
        assert len(opened.search("granted")) == 1
        put("papers/two.md", minutes(2031))
        assert "2 parsed" in cli("batch", "papers", "--out", "archive", "--redo", "-w", 1)
        assert "2031" in cli("search", "archive", "granted")
        assert len(opened.refresh().search("granted")) == 2
        agendaparse.vacuum(opened)
    shutil.rmtree("archive")


def test_batch_time_out_then_retry():
    put("papers/long.md", minutes() + "".join(f"\n## {n}. Grant {n}\n\nRESOLVED: {DECISION}\n" for n in range(4, 600)))
    assert batch("papers", timeout=0.1).failed == {"timeout": 1}
    assert batch("papers", retry=True).parsed == 1


PRESS_CTRL_C = """
import ctypes, glob, os, signal, threading, time
from agendaparse.cli import app

def press():
    while not glob.glob("archive/staging/*.json"):
        time.sleep(0.02)
    os.kill(0, signal.CTRL_C_EVENT if os.name == "nt" else signal.SIGINT)  # this run's own console or session

if os.name == "nt":
    ctypes.windll.kernel32.SetConsoleCtrlHandler(None, False)
threading.Thread(target=press, daemon=True).start()
app(["batch", "papers", "--out", "archive", "-w", "1"])
"""


def test_batch_ctrl_c_then_resume():
    for year in range(2000, 2060):
        put(f"papers/{year}.md", minutes(year))
    apart = {"creationflags": subprocess.CREATE_NO_WINDOW} if os.name == "nt" else {"start_new_session": True}
    python(put("press.py", PRESS_CTRL_C), code=130, **apart)
    assert batch("papers").skipped, "no finished file was kept"
    assert sql("select count(*) from resolutions") == [(60,)]


def test_batch_refuses_a_second_run_and_resumes_after_a_kill():

    for year in range(2000, 2060):
        put(f"papers/{year}.md", minutes(year))
    command = [sys.executable, "-m", "agendaparse", "batch", "papers", "--out", "archive", "-w", "1"]
    quiet = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.DEVNULL)
    with subprocess.Popen(command, env=ENV, **quiet) as first:
        while first.poll() is None and not any(Path("archive/staging").glob("*.json")):
            time.sleep(0.02)
        family = [psutil.Process(first.pid), *psutil.Process(first.pid).children(recursive=True)]
        try:
            for process in family:
                process.suspend()
            with pytest.raises(UsageError, match="Another run"):
                batch("papers")
        finally:
            for process in reversed(family):
                process.kill()
    batch("papers")
    assert sql("select count(*) from resolutions") == [(60,)]


def test_check_search_and_timeline(archive):
    assert "review" in cli("check", archive)
    assert "Pecyn ŵ 1.pdf" in cli("search", archive, "almshouses")
    assert "Village Hall" in cli("timeline", archive, "village", "hall")


def test_search_for_a_prefix_beside_a_file_that_starts_with_it(archive):
    put("plans.xlsx", "")
    assert "planting" in cli("search", archive, "plan*", "--council", "Harnwell")


def test_query_as_a_table(archive):
    assert "Siân Elm" in cli("query", archive, "select name from attendance where name like 'Siân%'")


def test_query_as_csv_redirected(archive):
    text = cli("query", archive, "select text from resolutions where council like 'Harn%'", "--format", "csv")
    assert list(csv.reader(io.StringIO(text.lstrip("\ufeff"), newline=""))) == [["text"], [DECISION]]


def test_export_an_archive_in_each_format(archive):

    for kind, name in ("excel", "ŵ.xlsx"), ("sqlite", "ŵ.sqlite"), ("csv", "ŵ"), ("jsonl", "ŵ.jsonl"):
        cli("export", archive, "--to", kind, "-o", name)
    assert DECISION in str([list(sheet.values) for sheet in openpyxl.load_workbook("ŵ.xlsx")])
    with closing(sqlite3.connect("ŵ.sqlite")) as database:
        assert (DECISION,) in database.execute("select text from resolutions").fetchall()
    assert DECISION in Path("ŵ/resolutions.csv").read_text("utf-8")
    assert DECISION in Path("ŵ.jsonl").read_text("utf-8")


def test_export_one_paper():
    cli("export", SHORT, "--to", "excel", "-o", "paper.xlsx")
    assert zipfile.is_zipfile("paper.xlsx")


@pytest.mark.skipif(os.name != "nt", reason="only Windows locks a file that is open")
def test_export_to_a_workbook_that_is_open():
    with open("paper.xlsx", "wb"):
        assert "Close it" in cli("export", SHORT, "--to", "excel", "-o", "paper.xlsx", code=SourceError.exit_code)


def test_a_hint_and_a_phrase_in_the_system_shell(archive):
    assert "Village Hall" in shell(f"""agendaparse search {quote(f"{archive}{os.sep}")} "'village hall'" -f csv""")


def test_a_copied_archive_opens(archive):
    shutil.copytree(archive, "copy")
    assert (DECISION,) in sql("select text from resolutions", "copy")
