"""`make test-model`: the protocol against llama.cpp, and a weak model that must add no words.

    python -m tests.model_reader.real_server PATH/TO/llama-server MODEL.gguf

The model is far too small to read a paper. It was chosen because it runs on any processor. It may point at the
wrong printed words, so the facts that it makes worse are reported and are no failure.
"""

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
from agendaparse.document.texts import blocks_in
from agendaparse.layout.tables.stitch import stitch
from agendaparse.model_reader.server import MAX_TOKENS_VARIABLE
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tests.model_reader.printed import unprinted_values
from tools.accuracy import facts
from tools.accuracy.papers import fixture_papers

MODEL = "HuggingFaceTB/SmolLM2-135M-Instruct"
PAPERS = ("wickmere-parish/agenda.pdf", "combe-fallow-minutes/minutes.pdf")
CONTEXT_TOKENS = "3840"  # too few for the second paper
SERVER_OPTIONS = ("--host", "127.0.0.1", "--threads", "1", "--parallel", "1", "--ctx-size", CONTEXT_TOKENS)
START_SECONDS = 60


@contextmanager
def served(command, weights):
    """Start the server on a free port of this machine, and yield its URL. It may still be loading the model."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    server = subprocess.Popen([command, "--model", weights, "--port", str(port), *SERVER_OPTIONS])
    try:
        deadline = time.monotonic() + START_SECONDS
        while not is_listening(port):
            if server.poll() is not None or time.monotonic() > deadline:
                sys.exit("The server did not start.")
            time.sleep(0.01)
        yield f"http://127.0.0.1:{port}/v1"
    finally:
        server.terminate()


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def errors(paper, pack):
    return Counter(fact for fact in facts.count(paper.gold, json.loads(pack.to_json())) if fact[1] != "right")


def printed_text(path):
    """The text of a file after layout: its body, and then its title, margins and logos."""
    layout = lay_out_pack(read(path))
    body = (block.full_text for block in blocks_in(stitch([item for page in layout.pages for item in page.items])))
    margins = (one.text for page in layout.pages for one in page.furniture)
    logos = (one.alt or "" for page in layout.pages for one in page.images)
    return " ".join((*body, layout.source.properties.get("Title", ""), *margins, *logos))


def check_paper(paper, url, answers):
    """Parse a paper with the model, and return the errors that the rules alone do not make."""
    rules = agendaparse.parse(paper.path)
    pack = agendaparse.parse(paper.path, model=agendaparse.ModelSettings(MODEL, model_url=url), answers=answers)
    messages = [one.message for one in pack.diagnostics if one.code.startswith("model-")]
    print(paper.name, *messages, sep="\n  ", flush=True)
    assert messages or any(one.model for one in pack.sections), "the model was not asked"
    assert not any(re.search("in time|cannot be reached|broke off|loading|HTTP|not a chat", one) for one in messages), (
        messages
    )
    assert all(CONTEXT_TOKENS in one for one in messages if "too long for" in one), messages
    assert not (values := unprinted_values(pack, rules, printed_text(paper.path))), (
        f"these values are not printed: {values}"
    )
    return list((errors(paper, pack) - errors(paper, rules)).elements())


def check_server(url, papers):
    """Check each paper, and report the facts that got worse."""
    with tempfile.TemporaryDirectory() as answers:
        worse = [(paper.name, *error) for paper in papers for error in check_paper(paper, url, answers)]
    print(f"Errors that the rules alone do not make: {len(worse)}")
    for name, kind, verdict, text in worse:
        print(f"  {name}: {verdict} {kind}: {text}")
    print(f"{len(papers)} passed, 0 failed")


def main(command, weights):
    os.environ.setdefault(MAX_TOKENS_VARIABLE, "40")  # the model may write only a token a second
    papers = [paper for paper in fixture_papers() if paper.name in PAPERS]
    assert len(papers) == len(PAPERS)
    with served(command, weights) as url:
        check_server(url, papers)


if __name__ == "__main__":
    main(*sys.argv[1:])
