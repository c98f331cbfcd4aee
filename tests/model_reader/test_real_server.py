"""The logic of `make test-model`, against a scripted server."""

import json

import pytest

from agendaparse.model_reader.ground import values
from tests.model_reader import real_server
from tests.model_reader.chat_server import chat_server, completion, error
from tests.model_reader.samples import MINUTES, MINUTES_ANSWER, pointed
from tools.accuracy.papers import Paper

pytestmark = pytest.mark.extended

GOLD = {"minutes": [{"committee": "Parks Committee", "date": "2031-03-04"}]}


@pytest.fixture
def check(tmp_path):
    (path := tmp_path / "minutes.md").write_text(MINUTES, "utf8")

    def run(answer):
        def respond(body):
            prompt = body["messages"][0]["content"]
            return answer if isinstance(answer, tuple) else completion(json.dumps(pointed(answer, prompt)))

        with chat_server(respond) as server:
            real_server.check_server(server.url, [Paper("minutes.md", "fixtures", path, GOLD)])

    return run


@pytest.mark.parametrize("answer", [MINUTES_ANSWER, completion("Parks are nice", "length")])
def test_a_right_or_useless_answer_makes_nothing_worse(check, capsys, answer):
    check(answer)
    assert "alone do not make: 0\n1 passed" in capsys.readouterr().out


def test_wrong_printed_words_are_reported(check, capsys):
    check(MINUTES_ANSWER | {"committee": "@The Clerk"})
    assert "minutes.md: false committee: The Clerk" in capsys.readouterr().out


def test_a_value_that_is_not_printed_fails(check, monkeypatch):
    monkeypatch.setattr(values, "title", lambda span: f"{span.text} abroad")
    with pytest.raises(AssertionError, match=r"not printed.*Allotment rents abroad"):
        check(MINUTES_ANSWER)


def test_a_fault_in_the_protocol_fails(check):
    with pytest.raises(AssertionError, match="HTTP 418"):
        check(error(418, "Teapot"))
    with pytest.raises(AssertionError, match="too long"):
        check(error(400, "Over the context size"))
