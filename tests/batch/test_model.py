"""`batch` with a model on a loopback server."""

import json
import signal
import threading
from dataclasses import fields, replace
from email.message import EmailMessage

import pytest

import agendaparse
from agendaparse import ModelError, api
from agendaparse.archive.storage.folder import open_store
from agendaparse.batch.jobs import Job, Setup
from agendaparse.batch.model import ModelSetup
from agendaparse.batch.progress import Progress
from agendaparse.batch.work import parse_job
from agendaparse.cli.batch import _closing_lines
from agendaparse.model_reader.settings import ModelSettings
from agendaparse.readers import read
from tests.batch.stand_ins import run_batch
from tests.display.private_papers import AGENDA, PUBLIC, SECRET, report
from tests.model_reader.chat_server import answering, chat_server, error
from tests.model_reader.samples import UNFAMILIAR, UNFAMILIAR_ANSWER, Scripted, pointed

pytestmark = pytest.mark.extended

PAPERS = 4


@pytest.fixture
def run(tmp_path, engine):
    (tmp_path / "papers").mkdir()
    for day in range(1, PAPERS + 1):
        (tmp_path / "papers" / f"{day}.md").write_text(UNFAMILIAR.replace("4 March", f"{day} March"), "utf8")

    def batch(server=None, **options):
        served = {"model": "m", "model_url": server.url} if server else {}
        settings = {field.name: options.pop(field.name) for field in fields(ModelSettings) if field.name in options}
        model = ModelSettings(**served, **settings)
        return run_batch(tmp_path / "papers", tmp_path / "archive", engine=engine, ocr=False, model=model, **options)

    return batch


def read_by_model(tmp_path):
    archive = agendaparse.open_archive(tmp_path / "archive")
    return archive.sql("select count(*) from sections where list_contains(model_parts, 'items')").fetchall()[0][0]


@pytest.mark.release
def test_a_budget_stops_the_requests_and_the_next_run_resumes(run, tmp_path):
    with chat_server() as server:
        first = run(server, max_requests=3)
        assert (first.parsed, first.model.requests, first.model.not_sent, read_by_model(tmp_path)) == (PAPERS, 3, 1, 3)
        assert (first.model.input_tokens, first.model.output_tokens) == (3000, 300)
        second = run(server)
        assert (second.parsed, second.skipped, read_by_model(tmp_path)) == (1, 3, PAPERS)
        assert run(server).skipped == PAPERS
    assert len(server.seen) == PAPERS


def test_the_archive_keeps_its_answers(run, tmp_path):
    assert run().parsed == PAPERS
    with chat_server() as server:
        assert run(server, answers=tmp_path / "own").parsed == PAPERS
    assert len(list((tmp_path / "own").iterdir())) == PAPERS
    assert run().skipped == PAPERS
    assert (run(version="99").upgraded, read_by_model(tmp_path)) == (PAPERS, PAPERS)


def test_requests_are_concurrent_within_the_limit(run, tmp_path):
    pair, active, counts = threading.Barrier(2, timeout=60), [], []

    def slowly(body):
        active.append(body)
        counts.append(len(active))
        pair.wait()
        active.pop()
        return answering(body)

    with chat_server(slowly) as server:
        assert run(server, concurrent_requests=2).model.failed == 0
    assert (max(counts), read_by_model(tmp_path)) == (2, PAPERS)


def test_a_wrong_key_stops_the_run_at_once(run):
    with chat_server(lambda body: error(401, "No")) as server, pytest.raises(ModelError, match="refused the key"):
        run(server, concurrent_requests=1)
    assert len(server.seen) == 1


def test_a_wrong_key_is_reported_before_a_large_folder_is_parsed(run, tmp_path):
    for day in range(PAPERS + 1, 25):
        (tmp_path / "papers" / f"{day}.md").write_text(UNFAMILIAR.replace("4 March", f"{day} March"), "utf8")
    with chat_server(lambda body: error(401, "No")) as server, pytest.raises(ModelError, match="refused the key"):
        run(server)
    assert len(server.seen) == 1
    assert len(agendaparse.open_archive(tmp_path / "archive").tables["files"]) < 24


def test_a_file_is_read_once_and_its_document_is_then_deleted(tmp_path, monkeypatch):
    reads = []
    monkeypatch.setattr(api, "read", lambda *args, **options: reads.append(args) or read(*args, **options))
    (paper := tmp_path / "paper.md").write_text(UNFAMILIAR, "utf8")
    (documents := tmp_path / "documents").mkdir()
    store = open_store(tmp_path / "archive", create=True)
    model = ModelSetup.of(ModelSettings("manual"), store)
    job = Job("1", str(paper), paper.name, None)
    parse_job(job, Setup(store, "1", model=replace(model, may_ask=False, settled={}), documents=documents))
    waiting = parse_job(job, Setup(store, "1", model=model, documents=documents))
    answered = replace(model, settled={request.key: None for request in waiting.requests})
    assert parse_job(job, Setup(store, "1", model=answered, documents=documents)).status == "parsed"
    assert (len(reads), list(documents.iterdir())) == (1, [])


def test_a_failing_server_stops_no_file_and_is_asked_again(run, tmp_path):
    with chat_server(lambda body: error(500, "Oops")) as server:
        summary = run(server)
        assert (summary.parsed, summary.model.failed) == (PAPERS, PAPERS)
        server.respond = answering
        assert (run(server).parsed, read_by_model(tmp_path)) == (PAPERS, PAPERS)


def test_manual_answers_in_the_archive(run, tmp_path):
    assert run(model="manual").model.written == PAPERS
    for request in (tmp_path / "archive" / "answers").glob("*.request.md"):
        answer = json.dumps(pointed(UNFAMILIAR_ANSWER, request.read_text("utf8")))
        request.with_name(request.name.replace("request.md", "answer.json")).write_text(answer, "utf8")
    assert (run(model="manual").model.written, read_by_model(tmp_path)) == (0, PAPERS)
    assert run(model="manual").skipped == PAPERS


def test_a_worker_returns_its_requests_and_does_not_wait(tmp_path):
    (paper := tmp_path / "minutes.md").write_text(UNFAMILIAR, "utf8")
    store = open_store(tmp_path / "archive", create=True)
    with chat_server() as server:
        setup = Setup(store, "1", model=ModelSetup.of(ModelSettings("m", server.url), store))
        waiting = parse_job(Job("id", str(paper), paper.name, None), setup)
    assert (len(waiting.requests), server.seen) == (1, [])


def test_the_summary_counts_the_papers_whose_reading_was_rejected(run):
    def model(request):
        return pointed(UNFAMILIAR_ANSWER, request.prompt) if "1 March" in request.text else {"kind": "minutes"}

    summary = run(model=model)
    assert summary.model_rejected == PAPERS - 1
    assert any("rejected in 3 papers" in line for line in _closing_lines(summary, "archive", None))


def attached(name, text):
    mail = EmailMessage()
    mail["From"] = "clerk@example.org"
    mail["To"] = "members@example.org"
    mail["Subject"] = "Report"
    mail.set_content("See attached.")
    mail.add_attachment(text.encode(), maintype="text", subtype="markdown", filename=name)
    return mail.as_string()


CLOSED_REPORT = f"# Elmbury Borough Council\n\n{report('Sale of the Depot', SECRET)}"
OPEN_REPORT = f"# Elmbury Borough Council\n\n{report('Ferry Lease', PUBLIC)}"


@pytest.mark.parametrize(
    ("name", "is_agenda_stored", "send_exempt"),
    [("a.md", False, False), ("a.md", True, False), ("a.eml", False, False), ("a.md", False, True)],
)
def test_a_report_that_another_file_closes_is_not_sent(tmp_path, engine, name, is_agenda_stored, send_exempt):
    (papers := tmp_path / "papers").mkdir()
    (papers / name).write_text(attached("depot.md", CLOSED_REPORT) if name == "a.eml" else CLOSED_REPORT, "utf8")
    (papers / "b.md").write_text(OPEN_REPORT, "utf8")
    agenda = (tmp_path if is_agenda_stored else papers) / "z.md"  # after the reports, in the order of the run
    agenda.write_text(AGENDA, "utf8")
    if is_agenda_stored:
        run_batch(agenda, tmp_path / "archive", engine=engine, ocr=False)
    model, progress = Scripted("{}"), Progress()
    settings = ModelSettings(model, send_exempt=send_exempt)
    summary = run_batch(papers, tmp_path / "archive", engine=engine, ocr=False, model=settings, progress=progress)
    sent = "".join(request.prompt for request in model.requests)
    assert (SECRET in sent, PUBLIC in sent) == (send_exempt, True)
    assert summary.parsed == progress.finished == len(list(papers.iterdir()))
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        withheld = archive.sql("select distinct pack from diagnostics where code = 'model-withheld'").fetchall()
        assert (len(withheld), len(archive.tables.files)) == (0 if send_exempt else 1, 3)


def test_a_run_that_is_stopped_before_it_asks_keeps_the_rules_reading(run, tmp_path):
    class Stopping(Progress):
        def asking(self, files):
            signal.raise_signal(signal.SIGINT)

    with chat_server() as server:
        summary = run(server, progress=Stopping())
        assert (summary.interrupted, summary.parsed, server.seen) == (True, PAPERS, [])
        assert (run(server).parsed, read_by_model(tmp_path)) == (PAPERS, PAPERS)
