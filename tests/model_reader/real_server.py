"""`make test-model`: the protocol against a real server, and a weak model that must do no harm.

    python -m tests.model_reader.real_server PATH/TO/transformers

The model is far too small to read a paper. It was chosen because it runs on any processor.
"""

from __future__ import annotations

import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import time
from collections import Counter
from contextlib import contextmanager

import agendaparse
from tests.gate import facts
from tests.gate.papers import fixture_papers

MODEL = "HuggingFaceTB/SmolLM2-135M-Instruct"
PAPERS = (
    "wickmere-parish/agenda.pdf",
    "tyburn-hill-agenda/agenda.pdf",
    "loxdale-decision/decision.pdf",
    "combe-fallow-minutes/minutes.pdf",  # too long for the context
)
# The model's own bfloat16 is very slow on most processors. The short context tests that error.
SERVER_OPTIONS = ("--dtype", "float32", "--max-model-len", "3050")
START_SECONDS = 900  # the first start downloads the model


@contextmanager
def served(command):
    """Start the server on a free port of this machine, and yield its URL."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    server = subprocess.Popen([command, "serve", MODEL, "--host", "127.0.0.1", "--port", str(port), *SERVER_OPTIONS])
    try:
        deadline = time.monotonic() + START_SECONDS
        while not is_listening(port):
            if server.poll() is not None or time.monotonic() > deadline:
                sys.exit("The server did not start.")
            time.sleep(1)
        yield f"http://127.0.0.1:{port}/v1"
    finally:
        server.terminate()  # so that it also ends its worker process


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def errors(paper, pack):
    return Counter(fact for fact in facts.count(paper.gold, json.loads(pack.to_json())) if fact[1] != "right")


def main(command):
    os.environ.setdefault("AGENDAPARSE_MODEL_MAX_TOKENS", "80")  # the model writes a few tokens a second
    papers = [paper for paper in fixture_papers() if paper.name in PAPERS]
    assert len(papers) == len(PAPERS)
    with served(command) as url, tempfile.TemporaryDirectory() as answers:
        for paper in papers:
            pack = agendaparse.parse(paper.path, model=MODEL, model_url=url, answers=answers)
            messages = [one.message for one in pack.diagnostics if one.code.startswith("model-")]
            print(paper.name, *messages, sep="\n  ", flush=True)
            assert messages, "the model's answer was neither rejected nor reported"
            assert not any(re.search("in time|cannot be reached|HTTP|not a chat", one) for one in messages)
            assert not errors(paper, pack) - errors(paper, agendaparse.parse(paper.path)), "a fact got worse"
        try:
            agendaparse.parse(papers[0].path, model="no-such/model", model_url=url, answers=answers)
        except agendaparse.ModelError as error:
            print(error)
        else:
            sys.exit("An unknown model raised no error.")
    print(f"{len(papers) + 1} passed, 0 failed")


if __name__ == "__main__":
    main(sys.argv[1])
