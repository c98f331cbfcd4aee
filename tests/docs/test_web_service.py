"""The web services of `in-your-application.md`, with real uploads."""

import io
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

import agendaparse
from tests.docs.examples import EXAMPLES
from tests.matching.papers import agenda, report
from tests.runtime.papers import PDF, TEXT, needs_ocr, repeated, scan
from tests.support.markers import NEEDS_DEV
from tests.support.waiting import wait_for
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended


@pytest.fixture
def examples():
    pytest.importorskip("fastapi", reason=NEEDS_DEV)
    names = {}
    for _, code in EXAMPLES["in-your-application.md"]:
        if ".post(" in code:
            exec(code, names)
    return names


@pytest.fixture
def client(examples):
    import httpx
    import uvicorn

    server = uvicorn.Server(uvicorn.Config(examples["app"], host="127.0.0.1", port=0, log_config=None))
    thread = threading.Thread(target=server.run, daemon=True)
    thread.start()
    wait_for(lambda: server.started)
    _, port = server.servers[0].sockets[0].getsockname()
    with httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=300, trust_env=False) as client:
        yield client
    server.should_exit = True
    thread.join()


@pytest.mark.release
@needs_ocr
def test_concurrent_uploads_give_the_results_of_serial_parses(client):
    import psutil

    pack = (FIXTURES / "packs/brackenshire-scrutiny/pack.pdf").read_bytes()
    good = {"scan.pdf": scan(), "pack.pdf": pack, "copy.pdf": pack, "minutes.pdf": PDF, "minutes.txt": TEXT}

    def upload(name, data, **query):
        return client.post("/papers", files={"file": (name, data)}, params=query)

    with ThreadPoolExecutor(len(good) + 2) as pool:
        slow = pool.submit(upload, "long scan.pdf", repeated(scan(), 2000), seconds=3)
        bad = pool.submit(upload, "bad.pdf", b"%PDF-1.7 and nothing else")
        responses = {name: pool.submit(upload, name, data) for name, data in good.items()}

    assert slow.result().status_code == 504
    assert "tesseract" not in [child.name() for child in psutil.Process().children()]
    assert bad.result().status_code == 422
    assert "'bad.pdf' is a damaged PDF" in bad.result().text
    for name, data in good.items():
        serial = agendaparse.parse(data, name=name)
        assert serial.minutes
        assert responses[name].result().text == serial.to_json()


def test_the_names_of_flask_uploads_link_papers_to_items(examples):
    papers = {"Agenda.md": agenda("Pier", "Market"), "Item 3.md": report("Fees", "the fees be raised")}
    files = [(io.BytesIO(text.encode()), name) for name, text in papers.items()]
    response = examples["site"].test_client().post("/meetings", data={"files": files})
    assert response.json["reports"][0]["agenda_item"] == "3"
