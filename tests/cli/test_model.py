"""The commands that take the options of the model reader."""

import json
import pickle

import pytest
from typer.testing import CliRunner

import agendaparse
from agendaparse.cli import app
from tests.model_reader.chat_server import chat_server, error
from tests.model_reader.samples import UNFAMILIAR, UNFAMILIAR_ANSWER, Scripted

pytestmark = pytest.mark.extended


@pytest.fixture
def papers(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for day in (1, 2):
        (tmp_path / f"{day}.md").write_text(UNFAMILIAR.replace("4 March", f"{day} March"), "utf8")
    return ["1.md", "2.md"]


def invoke(*arguments):
    return CliRunner().invoke(app, [*arguments, "--answers", "answers"])


def test_the_files_of_a_command_share_one_budget(papers, monkeypatch):
    with chat_server() as server:
        monkeypatch.setenv("AGENDAPARSE_MODEL_URL", server.url)
        result = invoke("parse", *papers, "--model", "m", "--max-requests", "1")
    used = [json.loads(line)["sections"][0]["model"] for line in result.stdout.splitlines()]
    assert used == [{"name": "m", "parts": ["attendance", "items"]}, None]
    assert "Model requests: 1; 1,000 tokens in, 100 out." in result.stderr
    assert "Requests not sent: 1." in result.stderr


@pytest.mark.parametrize("command", ["parse", "check", "review"])
def test_a_wrong_key_ends_the_command(papers, command):
    with chat_server(lambda body: error(401, "No")) as server:
        result = invoke(command, *papers, "--model", "m", "--model-url", server.url)
    assert (result.exit_code, len(server.seen)) == (2, 1)
    assert "AGENDAPARSE_MODEL_KEY" in result.stderr


def test_manual_says_what_to_do(papers):
    assert "KEY.answer.json" in invoke("parse", papers[0], "--model", "manual").stderr


def test_the_summary_and_the_review_page_say_what_the_model_chose(papers):
    report = agendaparse.check(papers[0], model=Scripted(UNFAMILIAR_ANSWER), answers="answers")
    assert len(pickle.loads(pickle.dumps(report)).papers) == 1
    line = "Chosen by a language model (Scripted): attendance, items"
    assert line in invoke("parse", papers[0], "--format", "summary").stdout
    assert line in invoke("review", papers[0], "-o", "-").stdout


@pytest.mark.parametrize("is_terminal", [True, False])
def test_only_a_terminal_shows_what_is_awaited(papers, monkeypatch, capsys, is_terminal):
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setattr("sys.stderr.isatty", lambda: is_terminal)
    with chat_server() as server:
        app(["parse", papers[0], "--model", "[/m]", "--model-url", server.url, "--answers", "."], standalone_mode=False)
    output, messages = capsys.readouterr()
    assert json.loads(output)["sections"][0]["model"]
    assert ("Waiting for [/m] at 127.0.0.1" in messages) == is_terminal
