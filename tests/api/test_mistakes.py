"""A hurried user's calls and commands: each does what was meant, or says what to type."""

import datetime as dt
import re
import shlex
import shutil
from pathlib import Path

import pytest

import agendaparse
from agendaparse import AgendaParseWarning, NotAPdfError, SourceError, UsageError
from agendaparse.batch import engines
from tests.batch.samples import shared_engine
from tests.cli.commands import run
from tests.support.systems import not_on_windows
from tools.folders import FIXTURES

pytestmark = pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")

PDF = FIXTURES / "packs/brackenshire-scrutiny/pack.pdf"
MINUTES = """Elmbury Town Council

Minutes of a meeting of the Pier Committee held on 7 May 2030

Present: Councillors Ash and Elm

1. Lido

RESOLVED that the lido be painted.
"""


@pytest.fixture(scope="module")
def stored(tmp_path_factory):
    folder = tmp_path_factory.mktemp("mistakes")
    (folder / "a.txt").write_text(MINUTES)
    agendaparse.run_batch(folder / "a.txt", folder / "archive", engine=shared_engine(), ocr=False)
    with agendaparse.open_archive(folder / "archive") as archive:
        yield {"archive": archive, "pack": next(archive.packs())}


@pytest.fixture
def attempt(stored, tmp_path, monkeypatch):
    """Run an expression, or a command that starts with "$", in a folder with a few files."""
    monkeypatch.chdir(tmp_path)
    shutil.copy(PDF, "paper.pdf")
    Path("a.txt").write_text(MINUTES)
    Path("saved.json").write_text(stored["pack"].to_json(), "utf-8")

    def run_line(line):
        if not line.startswith("$"):
            return eval(line, {"ap": agendaparse, "dt": dt, "Path": Path, **stored})
        places = {"ARCHIVE": stored["archive"].store.url, "PDF": PDF}
        return run(*(places.get(word, word) for word in shlex.split(line[1:])))

    return run_line


@pytest.mark.parametrize(
    ("call", "kind", "message"),
    [
        ("ap.parse('a.txt', page=1)", TypeError, "'page'. Did you mean 'pages'"),
        ("ap.parse(path='a.txt')", TypeError, "Did you mean 'source'"),
        ("ap.parse('a.txt', '1-2')", TypeError, r"Call parse\(source\), and .* pages"),
        ("ap.extract_minutes('a.txt', flavor='lattice')", TypeError, "Did you mean 'tables'"),
        ("ap.run_batch('a.txt', 'new', n_jobs=1)", TypeError, "Did you mean 'workers'"),
        ("ap.check('a.txt', modle='x')", TypeError, "Did you mean 'model'"),
        ("ap.parse('a.txt', send_exempt=True)", TypeError, "model=agendaparse.ModelSettings"),
        ("ap.review(pack, output='a.html')", TypeError, "'output'"),
        ("ap.review('a.txt', pages=1)", TypeError, "Did you mean 'page'"),
        ("ap.review([])", UsageError, "no file to review"),
        ("pack.to_markdown('a.md')", TypeError, "write_text"),
        ("pack.from_json('saved.json')", ValueError, "read_text"),
        ("pack.from_json(Path('saved.json'))", UsageError, "read_text"),
        ("ap.parse('saved.json')", NotAPdfError, "from_json"),
        ("ap.extract_agenda('*.pdf')", SourceError, "glob"),
        ("ap.parse('https://example.invalid/a.pdf')", SourceError, "Download"),
        ("ap.parse('paper.pdf', form='markdown')", NotAPdfError, "is a PDF, not markdown"),
        ("pack.export('paper.pdf', to='sqlite')", UsageError, "is a PDF"),
        ("pack.export('absent/pack.db')", SourceError, "Create the folder"),
        ("ap.review(pack).save('paper.pdf')", UsageError, "is a PDF"),
        ("archive.pack('papers/a.txt')", KeyError, "For a.txt, that is [0-9a-f]{64}"),
        ("archive.review('a.txt')", SourceError, "has no pack 'a.txt'"),
        ("archive.tables.decisions.rows('txt')", ValueError, "no column 'txt'. It has: number"),
        ("archive.tables.votes.to_frame('motion_txt')", ValueError, "no column 'motion_txt'. It has: motion_text"),
        ("ap.parse('a.txt', engine='fitz')", agendaparse.UsageError, "'pdfium'"),
        ("archive.tables.decisions.rows(['text'])", UsageError, r"rows\(\*columns\)"),
        ("archive.tables.decisions.where(page='1').rows()", NotImplementedError, "its own type"),
        ("pack.export('paper.pdf', to='csv')", SourceError, "name of a folder"),
        ("pack.to_json(indent=-1)", UsageError, "cannot be -1"),
        ("archive.cite({})", KeyError, "whole row"),
        ("ap.review(pack).save('absent/a.html')", FileNotFoundError, "a.html"),
        ("ap.read_pdf", AttributeError, "agendaparse.parse"),
        ("pack.date", AttributeError, "pack.meeting.date"),
        ("pack.minutes.to_csv", AttributeError, "to_frame"),
        ("archive.query", AttributeError, "archive.sql"),
        ("archive.meeting('Elmbury').items", AttributeError, "meeting.minutes.items"),
        ("archive.meeting('Elmbury').motions", AttributeError, "meeting.tables.motions"),
    ],
)
def test_an_error_says_what_to_type(attempt, call, kind, message):
    with pytest.raises(kind, match=message):
        attempt(call)


@pytest.mark.parametrize(
    ("call", "message"),
    [
        ("archive.search('lido', committee='Peir')", "'Peir'. It has 'Pier Committee'"),
        ("archive.meeting('Elmbury', 'Parks')", "No committee of 'Elmbury' matches 'Parks'"),
        ("archive.person('Ash', council='Elmbury TC')", "It has 'Elmbury Town Council'"),
        ("archive.timeline('lido', council='Elmbry')", "No council"),
        ("archive.timeline(archive.search('lido')[0], council='Elmbry')", "No council"),
        ("archive.tables.decisions.where(page=0)", "counted from 1"),
        ("archive.rag_history('1', committee='Parks')", "No committee"),
        ("archive.tables.decisions.where(committee='Pier')", "exactly 'Pier'. It has 'Pier Committee'"),
        ("archive.search('lido', since='2031-01-01', until='2030-01-01')", "Swap"),
        ("archive.tables.decisions.named('committee', 'Peir')", "'Peir'. It has 'Pier Committee'"),
        ("archive.tables.decisions.named('council', 'Elmbry')", "No council"),
        ("pack.search('lido', limit=-1)", "limit=None"),
        ("ap.parse('paper.pdf', pages=range(2))", "counted from 1"),
        ("ap.parse('paper.pdf', pages=[1, 99])", "no page 99"),
        ("ap.parse('a.txt', pages=2)", "all of it was read"),
        ("ap.parse('a.txt', corrections={'meeting.venue': 'Pier'})", "not applied: 'meeting.venue'"),
        ("ap.parse_text('paper.pdf')", r"call parse\(\)"),
        ("ap.review(ap.parse('paper.pdf', pages=1), page=0)", "no page 0"),
        ("ap.check()", "Nothing was checked"),
        ("pack.export('pack.xlsx', to='jsonl')", "Name it 'pack.jsonl'"),
        ("pack.export('excel')", "taken as a path"),
    ],
)
def test_a_call_that_returns_warns_at_the_callers_line(attempt, call, message):
    with pytest.warns(AgendaParseWarning, match=message) as caught:
        attempt(call)
    assert [warning.filename for warning in caught if warning.category is AgendaParseWarning] == ["<string>"]


@pytest.mark.parametrize(
    "claim",
    [
        "archive.search('lido', since=dt.datetime(2030, 5, 7, 19), until='2030-05-07 00:00:00')",
        "archive.meeting(date=dt.datetime(2030, 5, 7, 19))",
        "archive.meeting(date='2030-05-07T00:00:00')",
        "archive.tables.decisions.where(meeting_date=dt.datetime(2030, 5, 7, 19)).rows()",
        "not archive.search('zebra', council='ETC', committee='pier')",
        "not archive.meeting(committee='Full Council')",
        "not archive.rag_history('1', committee='Pier')",
        "not archive.tables.rag_rows.where(committee='Pier Committee').rows()",
        "not archive.tables.rag_rows.named('committee', 'pier').rows()",
        "ap.Archive(archive.store.url).meeting()",
        "pack.export('csv')",
        "pack.export('pack.v2', to='jsonl')",
    ],
)
def test_a_reasonable_call_works_without_a_warning(attempt, claim):
    assert attempt(claim)


def test_a_missing_date_from_a_frame_selects_the_undated_rows(stored):
    decisions = stored["archive"].tables.decisions
    missing = decisions.where(meeting_date=pytest.importorskip("pandas").NaT)
    assert missing.rows() == decisions.where(meeting_date=None).rows()


def test_a_missing_date_from_a_frame_is_reported(stored):
    with pytest.warns(AgendaParseWarning, match="NaT is not a date"):
        assert stored["archive"].search("lido", until=pytest.importorskip("pandas").NaT)


@pytest.mark.parametrize(("workers", "expected"), [(-1, 4), (-2, 3), (-9, 1)])
def test_negative_workers_count_back_from_all_processors(workers, expected, monkeypatch):
    monkeypatch.setattr(engines, "processors", lambda: 4)
    monkeypatch.setattr(engines, "Local", lambda count: count)
    assert engines.make_engine("local", workers=workers) == expected


@pytest.mark.parametrize(
    "command",
    [
        "parse a.txt --out",
        "sections a.txt --out",
        "review a.txt --out",
        "inspect PDF --out",
        "check a.txt --out",
        "export a.txt --to excel --out",
        "query ARCHIVE 'from files' --out",
        "search ARCHIVE lido --out",
        "search ARCHIVE lido --review",
        "timeline ARCHIVE lido --out",
    ],
)
def test_no_command_replaces_a_paper(attempt, command):
    result = attempt(f"$ {command} paper.pdf")
    assert result.exit_code == 2
    assert "'paper.pdf' is a PDF" in result.stderr
    assert Path("paper.pdf").read_bytes() == PDF.read_bytes()


@pytest.mark.parametrize(
    ("command", "code", "message"),
    [
        ("parse a.txt --corrections saved.json -o saved.json", 2, "is an input"),
        ("sections PDF --split paper.pdf", 3, "is a file"),
        ("check a.txt --review paper.pdf", 3, "is a file"),
        ("batch a.txt --output paper.pdf", 3, "is a file"),
        ("parse a.txt -o pack.csv", 0, "ends in .csv, but the output is JSON.*export"),
        ("parse a.txt a.txt -o packs.json", 0, "Name it 'packs.jsonl'"),
        ("query ARCHIVE 'from files' -o rows.xlsx", 0, "ends in .xlsx.*csv"),
        ("export a.txt --to csv -o pack.csv", 0, "a folder"),
        ("export ARCHIVE --to jsonl --pages 1", 0, "as it is stored"),
        ("timeline ARCHIVE lido --council Elmbry", 0, "agendaparse: Warning: No council"),
        ("timeline ARCHIVE lido --hit 9", 0, "no hit 9"),
        ("inspect a.txt --text -o blocks.txt", 0, "is not written"),
        ("inspect PDF --text --page 0", 0, "counted from 1"),
    ],
)
def test_a_command_reports_a_mistake_once(attempt, command, code, message):
    result = attempt(f"$ {command}")
    assert (result.exit_code, len(re.findall(message, result.stderr))) == (code, 1)


def test_the_suffix_jsonl_gives_one_line(attempt):
    assert attempt("$ parse a.txt -o pack.jsonl").stderr == ""
    assert Path("pack.jsonl").read_bytes().count(b"\n") == 1


@pytest.mark.parametrize("command", ["search", "timeline"])
def test_an_empty_answer_replaces_an_earlier_one(attempt, command):
    answer = Path("found", f"{command}.txt")
    attempt(f"$ {command} ARCHIVE lido -o found/")
    assert "lido" in answer.read_text("utf-8")
    attempt(f"$ {command} ARCHIVE zebra -o found/")
    assert answer.read_bytes() == b""


@not_on_windows("has no file modes")
@pytest.mark.parametrize("name", ["tables", "pack.db", "pack.jsonl"])
def test_a_private_export_stays_private(stored, name, tmp_path):
    file = stored["pack"].export(tmp_path / name)[0]
    file.chmod(0o600)
    stored["pack"].export(tmp_path / name)
    assert file.stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("inspect PDF -o page.pdf", "inspect PDF -o page.pdf"),
        ("review a.txt -o a.html", "search ARCHIVE lido -o a.html"),
    ],
)
def test_earlier_output_is_not_taken_for_a_paper(attempt, first, second):
    assert [attempt(f"$ {command}").exit_code for command in (first, second)] == [0, 0]


def test_a_forgotten_output_name_costs_no_text_paper(attempt):
    shutil.copy("a.txt", "b.txt")
    result = attempt("$ parse -o a.txt b.txt")
    assert result.exit_code == 0
    assert "kept as 'a.txt.bak'" in result.stderr
    assert Path("a.txt.bak").read_text() == MINUTES


@pytest.mark.parametrize(
    ("call", "name"),
    [
        ("ap.review('a.html').save('a.html')", "a.html"),
        ("pack.export('a.txt', to='jsonl')", "a.txt"),
        ("plots.plot_rag_bars([]).savefig('paper.pdf')", "paper.pdf"),
    ],
)
def test_a_method_keeps_a_paper_that_it_replaces(attempt, stored, monkeypatch, call, name):
    if call.startswith("plots"):
        pytest.importorskip("matplotlib")
        monkeypatch.setitem(stored, "plots", pytest.importorskip("agendaparse.display.plots"))
    Path("a.html").write_text(f"<pre>{MINUTES}</pre>")
    paper = Path(name).read_bytes()
    with pytest.warns(AgendaParseWarning, match="may be a paper"):
        attempt(call)
    assert Path(f"{name}.bak").read_bytes() == paper
    attempt(call.replace("review('a.html')", "review(pack)"))
    assert not Path(f"{name}.bak1").exists()
