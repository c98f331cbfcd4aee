"""The real client against a server on loopback."""

import itertools
import json
import logging
import threading
import time
from contextlib import closing
from email.utils import formatdate
from functools import reduce
from types import SimpleNamespace

import jsonschema
import pytest

import agendaparse
from agendaparse import ModelError, UsageError
from agendaparse.model_reader import server as client
from agendaparse.model_reader.replies import Failure, Reply, read_parts
from agendaparse.model_reader.requests import Request
from tests.model_reader.chat_server import answering, chat_server, completion, error, streamed
from tests.model_reader.samples import UNFAMILIAR, codes, records
from tests.utils.proxy_settings import set_proxies

pytestmark = pytest.mark.extended

KEY = "sk-test-0123456789abcdef"
STREAM = {"stream", "stream_options"}
RULES = agendaparse.parse(UNFAMILIAR.encode(), form="markdown")


@pytest.fixture
def ask(tmp_path, monkeypatch, caplog):
    """Parse with a server's model. Afterwards, the key must be in no result, stored answer or log."""
    monkeypatch.setenv("AGENDAPARSE_MODEL_KEY", KEY)
    monkeypatch.setattr(client, "RETRY_SECONDS", 0.001)
    monkeypatch.setattr(client, "LOADING_RETRY_SECONDS", 0.001)
    caplog.set_level(logging.DEBUG)

    def parse(server):
        pack = agendaparse.parse(
            UNFAMILIAR.encode(),
            form="markdown",
            model=agendaparse.ModelSettings("m", model_url=server.url),
            answers=tmp_path,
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


@pytest.mark.parametrize("message", ["max_tokens must be at most 8192", "maxOutputTokens is too high", "Bad request"])
def test_a_limit_that_is_too_high_costs_no_other_option(ask, message):
    with chat_server(lambda body: error(400, message) if 16_000 in body.values() else answering(body)) as server:
        assert ask(server).sections[0].model.parts
    assert set(server.seen[-1][1]) - STREAM == {"model", "messages", "response_format", "temperature"}


def test_only_the_proxy_that_applies_must_be_usable(monkeypatch):
    monkeypatch.setattr(client, "_LOOPBACK", ())
    with chat_server(lambda body: completion("{}")) as server:
        proxy = f"ann:sesame@127.0.0.1:{server.server_port}"
        for more in ({"http": proxy}, {"no": "127.0.0.1"}):
            set_proxies(monkeypatch, all=f"socks://{proxy}", **more)
            with closing(client.Server("m", server.url)) as model:
                model(Request("k", "Hi"))
        assert ["Proxy-Authorization" in headers for headers, _ in server.seen] == [True, False]
        set_proxies(monkeypatch, all=f"socks://{proxy}")
        with pytest.raises(UsageError, match=r"ALL_PROXY \(socks://127"):
            client.Server("m", server.url)


@pytest.mark.parametrize("status", [429, 503])
def test_a_passing_error_is_retried(ask, status):
    with chat_server(lambda body: error(status, "Busy") if len(server.seen) < 3 else answering(body)) as server:
        assert ask(server).sections[0].model.parts


@pytest.mark.parametrize(
    ("response", "requests", "advice"),
    [
        (error(500, f"Bad header {KEY}"), 3, "server's log"),
        (error(429, "Too many tokens per minute"), 6, "--concurrent-requests"),
        (error(403, "Flagged by moderation"), 1, "declined"),
        (error(400, "This model's maximum context length is 4096 tokens"), 2, "32,000 tokens"),
        (completion('{"kind": "min', "length"), 1, "cut off at 100 tokens, or 1,100 with"),
        (completion('{"membership": [' + '{"name": "[3] Yew"}, ' * 99, "length"), 1, "repeated itself"),
        (error(400, "The request exceeds the context size (6144 tokens)"), 2, "6144 tokens"),
        ((400, {}, {"error": {"message": "Over the context size", "n_ctx": 6144}}), 2, "6144 tokens"),
        ((200, {"Content-Type": "text/event-stream"}, b'data: {"error": "Upstream gone"}'), 3, "Upstream gone"),
        (error(400, "The prompt was filtered", "content_filter"), 1, "declined"),
        (completion(None, refusal="No, thanks"), 1, "No, thanks"),
        (error(429, "Quota exceeded: RequestsPerDay"), 1, "daily quota"),
        (error(429, "Request too large for the limit of 9000"), 2, "limit of 9000"),
        (error(429, "Slow down", **{"retry-after-ms": "900000"}), 1, "try later"),
        (error(500, "Context size has been exceeded."), 3, "even without concurrent"),
        ((200, {}, {"error": {"code": 502, "message": "Provider gone"}}), 3, "Provider gone"),
        (completion(7), 1, "not a chat completion"),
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
        (error(400, "Your credit balance is too low"), "no credit"),
        (error(400, "API key expired. Please renew it."), "it has expired"),
        (error(400, "Bad request", "API_KEY_INVALID"), "refused the key"),
        (error(400, "You have reached your specified API usage limits."), "no credit.*usage limits"),
        (error(403, "The team has reached its monthly spending limit."), "no credit.*spending limit"),
        (error(400, "No more", "billing_hard_limit_reached"), "no credit"),
        (error(400, "Budget has been exceeded! Current cost: 11"), "no credit.*Budget"),
        (error(429, "Insufficient balance. Please recharge."), "no credit"),
        (error(429, "Your prepayment credits are depleted."), "no credit"),
        (error(429, "You have exceeded your monthly included credits."), "no credit"),
        (error(429, "Your account is not active."), "access.*not active"),
        (error(400, "Authentication Error - Expired Key."), "it has expired"),
        (error(429, "Quota exceeded, limit: 0. Please retry in 3s."), "no credit, quota"),
        (error(403, "Key limit exceeded"), "no credit"),
        (error(400, "This organization has been disabled."), "access.*disabled"),
        (error(400, "User location is not supported."), "access.*location"),
        (error(429, "Quota exceeded for requests per day, limit: 0, model: m"), "no credit, quota"),
        (error(404, "Nothing fits your data policy"), "your data policy"),
    ],
)
def test_an_error_that_every_request_would_get_is_raised(ask, response, message):
    with chat_server(lambda body: response) as server, pytest.raises(ModelError, match=message) as raised:
        ask(server)
    assert KEY not in str(raised.value)


@pytest.mark.parametrize(
    ("status", "message", "cause"),
    [
        (429, "Quota exceeded, limit: 10. Check your plan and billing details.", "rate"),
        (429, "Requests have exceeded token rate limit. Please retry after 20 seconds.", "rate"),
        (429, "Requests have exceeded token rate limit. Please retry after 86400 seconds.", "size"),
        (429, "Rate limit exceeded, limit: 0.5", "rate"),
        (429, "Try again in 20s, or enable billing for a higher limit.", "rate"),
        (429, "API key limit exceeded: 60 requests per minute", "rate"),
        (422, "Invalid input: 'The credit balance is £9'", "other"),
        (422, "Invalid input: 'The spending limit of the Clerk is £500'", "other"),
    ],
)
def test_errors_that_do_not_stop_the_run(status, message, cause):
    assert Failure.of(status, {"error": {"message": message}}, {}).cause == cause


def test_a_filter_that_gives_its_reason_is_a_refusal(ask):
    with chat_server(lambda body: completion("", "content_filter: RECITATION")) as server:
        assert any("declined" in diagnostic.message for diagnostic in ask(server).diagnostics)


@pytest.mark.parametrize("finish", ["length", "error", "content_filter", "abort", None])
def test_an_interrupted_reply_is_not_stored(ask, finish):
    with chat_server(lambda body: completion('{"kind": "minutes", "items": [{"ti', finish)) as server:
        assert codes(ask(server)) == ["model-failed"]
        server.respond = answering
        assert ask(server).sections[0].model.parts


def test_an_answer_to_a_request_that_was_cut_is_not_stored(ask):
    with chat_server(lambda body: completion('{"kind": "minutes"}', prompt_tokens=2_050)) as server:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr("agendaparse.model_reader.prompts.PAPER", "Read on. " * 2_000)
            assert "OLLAMA_CONTEXT_LENGTH" in failure(ask(server))
        server.respond = answering
        assert ask(server).sections[0].model.parts


@pytest.mark.parametrize(
    ("counted", "is_cut"), [(2_050, True), (4_096, True), (5_002, True), (8_192, False), (2_731, False), (0, False)]
)
def test_a_cut_request_has_too_few_tokens_and_as_many_as_a_context(counted, is_cut):
    assert Reply("", counted).missed_part_of("word " * 7_000) == is_cut


def test_content_may_be_a_list_of_parts(ask):
    def respond(body):
        text = answering(body)[2]["choices"][0]["message"]["content"]
        parts = [{"type": "text", "text": one} for one in (text[:9], text[9:])]
        return completion([{"type": "thinking", "thinking": "{hm}"}, *parts])

    with chat_server(respond) as server:
        assert ask(server).sections[0].model.parts


@pytest.mark.parametrize(
    ("body", "headers", "seconds"),
    [
        ([{"error": {"details": [{"retryDelay": "36s"}]}}], {}, 36),
        ({"message": "Please try again in 1m2.5s."}, {}, 62.5),
        ({"message": "Please try again in 250ms."}, {}, 0.25),
        ({"message": "Please retry after 7 seconds."}, {}, 7),
        ("Busy", {"retry-after": "3"}, 3),
        ("Busy", {"retry-after": "soon"}, None),
        ("Busy", {"retry-after": "Tue, 07 May 2019 19:00:00 GMT"}, 0),
        ("Busy", {"retry-after": "Tue May  7 19:00:00 2019"}, 0),
        ("Busy", {"retry-after": f"Tue, 07 May {'9' * 20} 19:00:00 GMT"}, None),
    ],
)
def test_the_delay_of_a_rate_limit(body, headers, seconds):
    assert Failure.of(429, body, headers).delay == seconds


def test_the_delay_may_be_a_date():
    in_an_hour = formatdate(time.time() + 3600, usegmt=True)
    assert Failure.of(429, "Busy", {"retry-after": in_an_hour}).delay == pytest.approx(3600, abs=600)


def test_a_rate_limit_is_waited_for(ask):
    limit = 429, {}, [{"error": {"code": 429, "details": [{"retryDelay": "0.01s"}]}}]
    with chat_server(lambda body: limit if len(server.seen) < 5 else answering(body)) as server:
        assert ask(server).sections[0].model.parts


def test_requests_that_fill_a_shared_context_take_turns(monkeypatch):
    monkeypatch.setattr(client, "RETRY_SECONDS", 0.001)
    together, running, replies = threading.Barrier(3, timeout=60), threading.Lock(), []

    def respond(body):
        if len(server.seen) <= 3:
            together.wait()
        elif running.acquire(blocking=False):
            time.sleep(0.05)
            running.release()
            return completion("{}")
        return error(500, "Context size has been exceeded.")

    with chat_server(respond) as server:
        model = client.Server("m", server.url)
        threads = [threading.Thread(target=lambda: replies.append(model(Request("k", "Hi")))) for _ in range(3)]
        [one.start() for one in threads]
        [one.join() for one in threads]
        model.close()
    assert (len(replies), len(server.seen)) == (3, 6)


def test_the_timeout_ends_a_reply_that_keeps_sending_spaces(ask, monkeypatch):
    monkeypatch.setenv("AGENDAPARSE_MODEL_TIMEOUT", "0.1")
    monkeypatch.setattr(client, "RETRIES", 0)
    with chat_server(lambda body: (200, {}, (time.sleep(0.01) or b" " for _ in itertools.count()))) as server:
        assert "did not reply in time" in failure(ask(server))


def test_a_query_stays_after_the_route(ask):
    with chat_server() as server:
        server.url += "?api-version=2031-01-01"
        ask(server)
    assert server.path == "/v1/chat/completions?api-version=2031-01-01"


@pytest.mark.parametrize(
    ("variables", "sent"),
    [
        ({}, {"max_tokens": 16_000, "temperature": 0}),
        ({"TEMPERATURE": "none"}, {"max_tokens": 16_000}),
        ({"TEMPERATURE": "0.6", "MAX_TOKENS": "none"}, {"temperature": 0.6}),
    ],
)
def test_the_temperature_and_the_limit(ask, monkeypatch, variables, sent):
    for name, value in variables.items():
        monkeypatch.setenv(f"AGENDAPARSE_MODEL_{name}", value)
    with chat_server() as server:
        ask(server)
    assert {name: value for name, value in server.seen[0][1].items() if type(value) in (int, float)} == sent


@pytest.mark.parametrize(
    ("message", "limits"),
    [
        ("'max_tokens' is not supported. Use 'max_completion_tokens'.", ["max", "max_completion", "max_completion"]),
        ("The context length is 9000 tokens, but you asked for 20000", ["max", "", "max", ""]),
    ],
    ids=["for the run", "for one request"],
)
def test_a_refused_limit_is_changed(message, limits):
    with chat_server(lambda body: error(400, message) if "max_tokens" in body else completion("{}")) as server:
        model = client.Server("m", server.url)
        assert [json.loads(model(Request("k", "Hi")).text) for _ in range(2)] == [{}, {}]
        model.close()
    assert ["".join(one[:-7] for one in body if one.endswith("_tokens")) for _, body in server.seen] == limits
    assert all("response_format" in body for _, body in server.seen)


def test_a_streamed_reply_is_joined_wherever_it_is_split():
    data = b"".join(streamed(["£", "40"])[2])
    parts = read_parts((data[n : n + 1] for n in range(len(data))), {"content-type": "text/event-stream"})
    assert reduce(Reply.followed_by, parts) == Reply("£40", 1000, 100, "stop")


def test_a_streamed_answer_is_used(ask):
    with chat_server(lambda body: streamed(answering(body)[2]["choices"][0]["message"]["content"])) as server:
        assert ask(server).sections[0].model.parts
    assert server.seen[0][1]["stream_options"] == {"include_usage": True}


@pytest.mark.parametrize("message", ["Bad request", "response_format cannot be streamed", "No field stream_options"])
def test_refused_streaming_costs_no_other_option(ask, message):
    with chat_server(lambda body: error(400, message) if "stream" in body else answering(body)) as server:
        assert ask(server).sections[0].model.parts
    assert set(server.seen[0][1]) - set(server.seen[1][1]) == STREAM


def test_an_endless_reply_is_stopped_and_not_stored(ask):
    texts = itertools.chain(['{"membership": ['], (f'{{"name": "[{n}] Yew"}}, ' for n in itertools.count()))
    with chat_server(lambda body: streamed(texts)) as server:
        assert "repeated itself" in failure(ask(server))
        server.respond = answering
        assert ask(server).sections[0].model.parts


@pytest.mark.parametrize("field", ["reasoning", "reasoning_content"])
def test_endless_reasoning_is_stopped(ask, field):
    with chat_server(lambda body: streamed(itertools.repeat("Wait, let me check the chair. "), field)) as server:
        assert "repeated itself" in failure(ask(server))


@pytest.mark.parametrize(
    "ending",
    [
        b"",
        b"data: [DONE]\n\n",
        b"data: {",
        b'data: {"choices": [{"del',
        b'data: {"choices": [{"delta": {"content": ": null}, or perhaps"}}]}\n\n',
        b'event: error\ndata: {"message": "the runner stopped"}\n\ndata: [DONE]\n\n',
        b'data: {"choices": [{"finish_reason": "abort"}]}\n\ndata: [DONE]\n\n',
        b'error: {"code": 500, "message": "the runner stopped"}\n\ndata: [DONE]\n\n',
    ],
)
def test_a_broken_stream_is_retried_and_reported_as_the_servers(ask, ending):
    status, headers, (start, *_) = streamed(['{"kind"'])
    with chat_server(lambda body: (status, headers, iter([start, ending]))) as server:
        assert "server's log" in failure(ask(server))
    assert len(server.seen) == 1 + client.RETRIES


@pytest.mark.parametrize(("form", "ending"), [("{}", b""), ("```json\n{}\n```", b""), ("{} Done.", b"data: [DONE]")])
def test_a_whole_answer_needs_no_finish_reason(ask, form, ending):
    def respond(body):
        status, headers, events = streamed([form.format(answering(body)[2]["choices"][0]["message"]["content"])])
        return status, headers, iter([next(events), ending])

    with chat_server(respond) as server:
        assert ask(server).sections[0].model.parts
    assert len(server.seen) == 1


@pytest.mark.parametrize(
    ("headers", "body"),
    [
        ({}, b"\n \n"),  # sent to keep the connection open
        ({}, b'{\n  "choices": ['),
        ({"Content-Length": 999}, b'{"choices": ['),
        ({"Content-Type": "text/event-stream", "Transfer-Encoding": "chunked"}, b"ff\r\ndata: {"),
        ({}, [{"error": {"code": 503, "message": "overloaded"}}]),
        ({}, {"object": "error", "message": "the runner stopped", "code": 500}),
    ],
)
def test_a_failure_with_status_200_is_retried(ask, headers, body):
    with chat_server(lambda sent: answering(sent) if server.seen[1:] else (200, headers, body)) as server:
        assert ask(server).sections[0].model.parts
    assert len(server.seen) == 2


@pytest.mark.parametrize("opening", ["<think>", ""])  # a template may put the tag in the prompt
def test_json_in_reasoning_that_was_cut_off_is_not_stored(ask, opening):
    with chat_server(lambda body: completion(opening + 'Perhaps {"kind": "minutes"}, but', "length")) as server:
        assert "cut off" in failure(ask(server))
        server.respond = answering
        assert ask(server).sections[0].model.parts


def test_a_server_that_is_loading_is_waited_for(ask):
    with chat_server(lambda body: error(503, "Loading model") if len(server.seen) < 6 else answering(body)) as server:
        assert ask(server).sections[0].model.parts


def test_the_wait_for_loading_ends_for_all_requests(monkeypatch):
    monkeypatch.setattr(client, "LOADING_RETRY_SECONDS", 0)
    monkeypatch.setattr(client, "time", SimpleNamespace(monotonic=lambda: 200 * len(server.seen)))
    with (
        chat_server(lambda body: error(503, "Loading model")) as server,
        closing(client.Server("m", server.url)) as model,
    ):
        for requests in (4, 5):
            with pytest.raises(client.NoReplyError, match="still loading"):
                model(Request("k", "Hi"))
            assert len(server.seen) == requests
        assert model.status().endswith("to load m")


@pytest.mark.parametrize("finish", ["", "ended"])
@pytest.mark.parametrize("before", ["", "<think>Start with { or {}</think>", 'The 6" pipe: '])
def test_a_reply_without_a_finish_reason_is_complete_when_its_json_is(before, finish):
    answer = r'{"a": "} \" {{", "b": [{}]}'
    assert not any(Reply(before + answer + after, finish=finish).is_interrupted for after in ("", "\nThat is all."))
    assert all(Reply(before + answer[:end], finish=finish).is_interrupted for end in range(1, len(answer)))
    assert Reply(f"<think>{answer}", finish=finish).is_interrupted


@pytest.mark.parametrize("kind", [b"ping", b"error"])
def test_an_event_with_a_message_may_only_report_progress(ask, kind):
    events = b'data: {"type": "%s", "message": "busy"}\n\n' % kind
    events += rb'data: {"choices": [{"delta": {"content": "{\"kind\": \"minutes\"}"}}]}'
    with chat_server(lambda body: (200, {"Content-Type": "text/event-stream"}, events)) as server:
        assert ("model-failed" in codes(ask(server))) == (kind == b"error")


@pytest.mark.parametrize(
    ("parts", "finish"),
    [
        ([("", "stop"), ("{", ""), ("", "length")], "length"),
        ([("{", "stop"), ("", "length")], "length"),
        ([("", "stop"), ("{", ""), ("", "ended")], "ended"),
        ([("{", "length"), ("", "stop")], "length"),
        ([("{}", "stop"), ("", ""), ("", "ended")], "stop"),
    ],
)
def test_an_early_stop_does_not_hide_how_a_reply_ends(parts, finish):
    assert reduce(Reply.followed_by, [Reply(text, finish=reason) for text, reason in parts]).finish == finish
