"""A server with OpenAI's chat protocol on loopback."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import chain

from tests.model_reader.samples import UNFAMILIAR_ANSWER, pointed


def completion(text, finish_reason="stop", prompt_tokens=1000, **more):
    message = {"role": "assistant", "content": text, **more}
    usage = {"prompt_tokens": prompt_tokens, "completion_tokens": 100}
    return 200, {}, {"choices": [{"index": 0, "message": message, "finish_reason": finish_reason}], "usage": usage}


def streamed(texts, field="content"):
    def events():
        yield from ({"choices": [{"delta": {field: text}, "finish_reason": None}]} for text in texts)
        yield {"choices": [{"delta": {}, "finish_reason": "stop"}]}
        yield {"choices": [], "usage": {"prompt_tokens": 1000, "completion_tokens": 100}}

    lines = chain((json.dumps(one, ensure_ascii=False) for one in events()), ["[DONE]"])
    return 200, {"Content-Type": "text/event-stream"}, (f": ping\r\ndata: {line}\r\n\r\n".encode() for line in lines)


def error(status, message, code=None, **headers):
    return status, {"retry-after-ms": "1", **headers}, {"error": {"message": message, "code": code}}


def answering(body):
    return completion(json.dumps(pointed(UNFAMILIAR_ANSWER, body["messages"][0]["content"])))


class _Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.seen.append((dict(self.headers), body))
        self.server.path = self.path
        status, headers, reply = self.server.respond(body)
        if isinstance(reply, Iterator):  # a body of unknown length
            self.send_response(status)
            self.send_header("Content-Type", headers.get("Content-Type", "application/json"))
            self.end_headers()
            self.wfile.writelines(reply)
            return
        data = reply if isinstance(reply, bytes) else json.dumps(reply).encode()
        self.send_response(status)
        for name, value in {"Content-Type": "application/json", "Content-Length": len(data), **headers}.items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *_):
        pass


class _Server(ThreadingHTTPServer):
    def handle_error(self, *_):
        """A client that timed out has gone."""


@contextmanager
def chat_server(respond=answering):
    """Yield a server. `url` is its address, and `seen` has the headers and body of each request."""
    with _Server(("127.0.0.1", 0), _Handler) as server:
        server.respond, server.seen, server.url = respond, [], f"http://127.0.0.1:{server.server_port}/v1"
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
