"""The real client against a server on loopback."""

import logging
import threading

import jsonschema
import pytest

import agendaparse
from agendaparse import ModelError
from agendaparse.model_reader import server as client
from tests.model_reader.chat_server import answering, chat_server, completion, error
from tests.model_reader.samples import UNFAMILIAR, codes, records

KEY = "sk-test-0123456789abcdef"
RULES = agendaparse.parse(UNFAMILIAR.encode(), form="markdown")


@pytest.fixture
def ask(tmp_path, monkeypatch, caplog):
    """Parse with a server's model. Afterwards, the key must be in no result, stored answer or log."""
    monkeypatch.setenv("AGENDAPARSE_MODEL_KEY", KEY)
    monkeypatch.setattr(client, "RETRY_SECONDS", 0.001)
    caplog.set_level(logging.DEBUG)

    def parse(server):
        pack = agendaparse.parse(
            UNFAMILIAR.encode(), form="markdown", model="m", model_url=server.url, answers=tmp_path
        )
        assert KEY not in pack.to_json() + caplog.text + "".join(path.read_text("utf8") for path in tmp_path.iterdir())
        return pack

    return parse


def failure(pack):
    return next(one.message for one in pack.diagnostics if one.code == "model-failed")


def test_a_request_has_the_key_and_a_strict_schema(ask, monkeypatch):
    monkeypatch.setenv("AGENDAPARSE_MODEL_MAX_TOKENS", "9000")
    with chat_server() as server:
        assert ask(server).sections[0].model.name == "m"
    ((headers, body),) = server.seen
    assert f"Bearer {KEY}" in headers.values()
    assert (body["max_tokens"], body["temperature"]) == (9000, 0)
    schema = body["response_format"]["json_schema"]["schema"]
    jsonschema.Draft202012Validator.check_schema(schema)
    assert all(set(one["required"]) == set(one["properties"]) for one in (schema, *schema["$defs"].values()))


def test_the_settings_of_another_service_are_not_sent(ask, monkeypatch):
    monkeypatch.delenv("AGENDAPARSE_MODEL_KEY")
    for name in ("API_KEY", "ADMIN_KEY", "ORG_ID", "PROJECT_ID"):
        monkeypatch.setenv(f"OPENAI_{name}", "other-secret")
    monkeypatch.setenv("OPENAI_CUSTOM_HEADERS", "X-Token: other-secret\nauthorization: other-secret")
    with chat_server() as server:
        assert ask(server).sections[0].model.parts
    assert "other-secret" not in str(server.seen)


def test_a_redirect_is_not_followed(ask):
    with (
        chat_server() as other,
        chat_server(lambda body: (307, {"Location": f"{other.url}/chat/completions"}, {})) as one,
    ):
        assert codes(ask(one)) == ["model-failed"]
    assert other.seen == []


@pytest.mark.parametrize("refused", [{"response_format"}, {"temperature"}, {"response_format", "temperature"}])
def test_options_that_the_server_refuses_are_dropped(ask, refused):
    with chat_server(
        lambda body: error(422, "Unsupported field") if refused & set(body) else answering(body)
    ) as server:
        assert ask(server).sections[0].model.parts
    assert set(server.seen[-1][1]) == {"model", "messages", "max_tokens", "response_format", "temperature"} - refused


@pytest.mark.parametrize("status", [429, 503])
def test_a_passing_error_is_retried(ask, status):
    with chat_server(lambda body: error(status, "Busy") if len(server.seen) < 3 else answering(body)) as server:
        assert ask(server).sections[0].model.parts


@pytest.mark.parametrize(
    ("response", "requests", "advice"),
    [
        (error(500, f"Bad header {KEY}"), 3, "server's log"),
        (error(429, "Too many tokens per minute"), 6, "--concurrent-requests"),
        (error(403, "Flagged by moderation"), 1, "HTTP 403"),
        (error(400, "This model's maximum context length is 4096 tokens"), 2, "32,000 tokens"),
        (completion('{"kind": "min', "length"), 1, "cut off"),
        (completion(None), 1, "empty"),
        (completion(f"Your key is {KEY}"), 1, "not JSON"),
        ((200, {}, {"choices": []}), 1, "not a chat completion"),
        ((200, {"Content-Type": "text/html"}, b"<p>Sign in</p>"), 1, "not a chat completion"),
    ],
)
def test_a_failure_leaves_the_rules_result(ask, response, requests, advice):
    with chat_server(lambda body: response) as server:
        pack = ask(server)
    assert (records(pack), len(server.seen)) == (records(RULES), requests)
    assert advice in failure(pack)


def test_a_timeout_and_a_closed_port(ask, monkeypatch):
    monkeypatch.setenv("AGENDAPARSE_MODEL_TIMEOUT", "0.05")
    monkeypatch.setattr(client, "RETRIES", 0)
    released = threading.Event()
    with chat_server(lambda body: released.wait(30) and answering(body)) as server:
        assert "did not reply in time" in failure(ask(server))
        released.set()
    assert "cannot be reached" in failure(ask(server))


@pytest.mark.parametrize(
    ("response", "message"),
    [
        (error(401, f"Incorrect API key provided: {KEY}"), "refused the key"),
        (error(404, "No such model", "model_not_found"), "has no model 'm'"),
        (error(400, "Invalid model: m"), "has no model 'm'"),
        (error(429, "You exceeded your quota", "insufficient_quota"), "no credit"),
    ],
)
def test_an_error_that_every_request_would_get_is_raised(ask, response, message):
    with chat_server(lambda body: response) as server, pytest.raises(ModelError, match=message) as raised:
        ask(server)
    assert KEY not in str(raised.value)
