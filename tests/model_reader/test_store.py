"""Stored answers, request files, and the options."""

import hashlib
import inspect
import json

import pytest

import agendaparse
from agendaparse import UsageError
from agendaparse.cli.model import ModelOptions
from agendaparse.model_reader import Request, text
from agendaparse.model_reader.settings import ModelSettings
from agendaparse.model_reader.store import AnswerStore, LocalFiles
from agendaparse.pipeline.model_options import settings_of
from tests.model_reader.samples import UNFAMILIAR, UNFAMILIAR_ANSWER, Scripted, codes, parse, pointed, records

pytestmark = pytest.mark.extended

PAPER = UNFAMILIAR.encode()


def renumber(monkeypatch):
    """Number the blocks as another version might."""
    monkeypatch.setitem(text.entries_of.__kwdefaults__, "first", 40)


def test_a_second_run_is_free_and_identical(tmp_path):
    model = Scripted(UNFAMILIAR_ANSWER)
    first = parse(UNFAMILIAR, model, tmp_path)
    assert parse(UNFAMILIAR, model, tmp_path) == first
    assert agendaparse.parse(PAPER, form="markdown", answers=tmp_path) == first
    assert len(model.requests) == 1


def test_an_upgrade_reuses_answers(tmp_path, monkeypatch):
    first = parse(UNFAMILIAR, UNFAMILIAR_ANSWER, tmp_path)
    renumber(monkeypatch)
    assert agendaparse.parse(PAPER, form="markdown", answers=tmp_path) == first


def test_another_model_is_asked_again_and_a_damaged_answer_too(tmp_path):
    assert codes(parse(UNFAMILIAR, lambda request: "Sorry.", tmp_path)) == ["model-failed"]
    model = Scripted(UNFAMILIAR_ANSWER)
    first = parse(UNFAMILIAR, model, tmp_path)
    next(tmp_path.glob("*.stored.json")).write_text("{")
    assert parse(UNFAMILIAR, model, tmp_path) == first
    assert len(model.requests) == 2


def test_answers_are_in_the_users_cache_by_default(tmp_path, monkeypatch):
    monkeypatch.setattr("platformdirs.user_cache_path", lambda name: tmp_path / name)
    parse(UNFAMILIAR, UNFAMILIAR_ANSWER, None)
    assert len(list(tmp_path.glob("agendaparse/answers/*.stored.json"))) == 1


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_manual_answers(tmp_path, monkeypatch, encoding):
    def run():
        return agendaparse.parse(PAPER, form="markdown", model="manual", answers=tmp_path / "manual")

    model = Scripted(UNFAMILIAR_ANSWER)
    expected = parse(UNFAMILIAR, model, tmp_path)
    assert codes(run()) == ["model-unanswered"]
    (request,) = (tmp_path / "manual").iterdir()
    assert request.read_text("utf8") == model.requests[0].prompt
    answer = request.with_name(request.name.replace("request.md", "answer.json"))
    answer.write_text("I cannot.", encoding)
    assert codes(run()) == ["model-failed"]
    answer.write_text(json.dumps(pointed(UNFAMILIAR_ANSWER, request.read_text("utf8"))), encoding)
    renumber(monkeypatch)
    assert records(run()) == records(expected)


@pytest.mark.parametrize(
    "options",
    [
        {"model": "large"},
        {"model": "large", "model_url": "localhost:11434"},
        {"model": 5},
        {"model": "manual", "model_for": "some"},
        {"model": "manual", "max_requests": -1},
        {"model": "manual", "concurrent_requests": 0},
        {"model_url": "http://127.0.0.1:1/v1"},
    ],
)
def test_options_that_do_not_fit(options, monkeypatch):
    monkeypatch.delenv("AGENDAPARSE_MODEL_URL", raising=False)
    with pytest.raises(UsageError):
        agendaparse.parse(PAPER, model=ModelSettings(**options))


def test_answers_without_a_model_must_exist():
    with pytest.raises(UsageError, match="not a folder"):
        agendaparse.parse(PAPER, answers="no-such-folder")


def test_a_bad_reply_does_not_replace_an_answer(tmp_path):
    first = parse(UNFAMILIAR, UNFAMILIAR_ANSWER, tmp_path)
    assert parse(UNFAMILIAR, lambda request: "Sorry.", tmp_path) == first


def test_a_model_replaces_an_answer_file_once(tmp_path):
    agendaparse.parse(PAPER, form="markdown", model="manual", answers=tmp_path)
    (request,) = tmp_path.iterdir()
    request.with_name(request.name.replace("request.md", "answer.json")).write_text("I cannot.", "utf8")
    model = Scripted(UNFAMILIAR_ANSWER)
    assert [parse(UNFAMILIAR, model, tmp_path).sections[0].model.name for _ in range(2)] == ["Scripted"] * 2
    assert len(model.requests) == 1


def test_a_failed_write_leaves_no_draft(tmp_path):
    (tmp_path / "taken").mkdir()
    with pytest.raises(agendaparse.SourceError):
        LocalFiles(tmp_path).write("taken", b"")
    assert [path.name for path in tmp_path.iterdir()] == ["taken"]


def test_the_commands_have_an_option_for_each_setting():
    assert {*inspect.signature(ModelSettings).parameters, "answers"} == set(ModelOptions.__annotations__)


def test_settings_without_a_model_or_answers_read_no_stored_answer():
    assert settings_of(ModelSettings(send_exempt=True), None) is None


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_an_answer_file_keeps_the_digest_that_earlier_releases_stored(tmp_path, encoding):
    (tmp_path / "key.answer.json").write_bytes('{\r\n"title": "£"\r}'.encode(encoding))
    stored = AnswerStore([LocalFiles(tmp_path)]).get(Request("key", "Read this."))
    assert stored.digest == hashlib.sha256('{\n"title": "£"\r}'.encode()).hexdigest()[:16]
