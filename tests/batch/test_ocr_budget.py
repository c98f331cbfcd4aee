"""OCR extends the default time limit, and stops in time for what it has read to be stored."""

from contextlib import closing
from types import SimpleNamespace

import pytest

from agendaparse.batch.engines import Local
from agendaparse.batch.jobs import DEFAULT_LIMITS, FileLimits
from agendaparse.batch.ocr_budget import OcrBudget
from agendaparse.readers.scan.pool import _jobs
from agendaparse.runtime.ocr_monitor import OcrProgress
from tests.batch.slow_scans import LOG, check_partial_result_and_retry, run
from tests.runtime.papers import needs_ocr

pytestmark = pytest.mark.extended


@pytest.fixture
def budget_after(monkeypatch):
    """The budget after some seconds of reading typed pages, of OCR for each scan, and of waiting for the next."""
    clock = SimpleNamespace(now=0, monotonic=lambda: clock.now)
    monkeypatch.setattr("agendaparse.batch.ocr_budget.time", clock)

    def build(limits=DEFAULT_LIMITS, reading=0, scans=(), waiting=0, may_stop=True, is_retry=False, total=5000):
        budget = OcrBudget("id", limits, clock.now, may_stop=may_stop, is_retry=is_retry)
        for done, seconds in enumerate([reading, *scans]):
            clock.now += seconds
            budget.on_ocr(OcrProgress("scanned page", done, total))
        clock.now += waiting
        return budget

    return build


@pytest.mark.parametrize(
    ("case", "seconds"),
    [
        ({"reading": 20, "scans": [5] * 200}, 1300),
        ({"waiting": 200}, 300),
        ({"scans": [180]}, 360),
        ({"scans": [5] * 2000}, 7500),
        ({"scans": [5] * 20, "limits": FileLimits(300)}, 300),
    ],
)
def test_only_finished_images_extend_only_the_default_limit(budget_after, case, seconds):
    assert budget_after(**case).seconds == seconds


@pytest.mark.parametrize(
    ("case", "waiting"),
    [({}, 240), ({"scans": [5] * 200}, 240), ({"reading": 10}, 200), ({"reading": 100}, 50), ({"is_retry": True}, 150)],
)
def test_ocr_leaves_time_for_the_later_stages(budget_after, case, waiting):
    assert not budget_after(**case, waiting=waiting - 1).is_out_of_time()
    assert budget_after(**case, waiting=waiting + 1).is_out_of_time()
    assert not budget_after(**case, waiting=waiting + 1, may_stop=False).is_out_of_time()


@pytest.mark.parametrize(
    ("case", "stops"),
    [
        pytest.param({"total": 58}, False, id="fits"),
        pytest.param({"total": 62}, False, id="fits if the pages in progress are nearly done"),
        pytest.param({"total": 70}, True, id="does not fit"),
        pytest.param({"total": 58, "is_retry": True}, True, id="was killed before"),
        pytest.param({"total": 1, "scans": [], "waiting": 290}, False, id="speed unknown"),
    ],
)
def test_a_file_that_may_fit_a_fixed_limit_gets_all_of_it(budget_after, case, stops):
    assert budget_after(FileLimits(300), **{"scans": [5] * 50, **case}).is_out_of_time() is stops


def test_the_supervisor_is_told_the_new_limit(budget_after, monkeypatch):
    sent = []
    monkeypatch.setattr("agendaparse.batch.ocr_budget.SEND_HEARTBEAT", SimpleNamespace(get=lambda: sent.append))
    budget_after(scans=[5, 7])
    assert [heartbeat.seconds for heartbeat in sent] == [300, 305, 312]


def test_many_processors_do_not_exceed_the_memory_limit(budget_after, monkeypatch):
    monkeypatch.delenv("AGENDAPARSE_OCR_JOBS", raising=False)
    monkeypatch.setattr("os.sched_getaffinity", lambda _: range(64), raising=False)
    assert [_jobs(budget_after(FileLimits(memory_mb=mb))) for mb in (300, 2048)] == [1, 4]


@pytest.fixture(scope="module")
def worker():
    with closing(Local(1)) as engine:
        yield engine


@needs_ocr
class TestRuns:
    def test_a_partial_result_is_stored_and_completed(self, worker, tmp_path):
        check_partial_result_and_retry(worker, tmp_path)

    def test_the_result_with_the_most_pages_is_kept(self, worker, tmp_path):
        run(worker, tmp_path, "fast", ocr=False)
        _, row = run(worker, tmp_path, "stuck_at_5")
        log = (tmp_path / LOG).read_text()
        assert row["message"] == "Time ran out before OCR had read 9 scanned pages (PDF pages 5-13)."
        assert row["message"] in log
        assert "OCR: 3 of 12 scanned pages" in log
        assert log.count("--no-ocr") == 1
        assert run(worker, tmp_path, "stuck_at_3", retry=True)[1]["message"] == row["message"]

    def test_the_whole_result_of_an_older_version_is_not_replaced(self, worker, tmp_path):
        _, before = run(worker, tmp_path, "fast", version="0.1")
        summary, after = run(worker, tmp_path, "stuck_at_3", timeout=1.5)
        assert (summary.failed, summary.partly_read, after) == ({"timeout": 1}, 0, before)
