"""What all tests share: the folders of papers, the choice of tests, seeds and the budget of OCR pages."""

import gc
import os
import tempfile
from collections import Counter
from pathlib import Path

import pytest

from tests.support import crashes, extras
from tests.support.markers import (
    NO_REAL_PAPERS,
    add_markers,
    is_short_run,
    is_slow,
    is_slow_file,
    is_slow_in_ci,
    leaves_out_slow_tests,
    sample_slow_cases,
    sample_sweeps,
    short_run,
)
from tools import run_cache
from tools.folders import FIXTURES, REAL_PAPERS, ROOT

SHARED = REAL_PAPERS / "packs"
MAX_OCR_PAGES = 120  # in a whole run; each takes seconds
GC_THRESHOLD = 100_000  # allocations between collections; the default is 700
CRASH_LOG = crashes.CrashLog()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--all-cases", action="store_true", help="run every case of all tests but the slow ones")
    parser.addoption("--slow", action="store_true", help="run the slow tests, but not those kept for a release")
    parser.addoption("--explore", action="store_true", help="give the property tests new random examples")
    parser.addoption("--reference-pack", metavar="PATH", help="the text that tests/api/test_reference_pack.py checks")


def pytest_report_header(config: pytest.Config) -> str | None:
    if is_short_run(config):
        return "This sample of the tests checks the installation. To check a change, give --all-cases or a path."
    return None


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    return True if leaves_out_slow_tests(config) and is_slow_file(collection_path) else None


def pytest_itemcollected(item: pytest.Item) -> None:
    add_markers(item)
    extras.skip_if_marked(item)


@pytest.hookimpl(tryfirst=True)  # before `-m` selects by marker
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    sample_sweeps(items)
    sample_slow_cases(items)
    if config.option.slow:
        chosen = [item for item in items if is_slow_in_ci(item)]
    elif leaves_out_slow_tests(config):
        chosen = [item for item in items if not is_slow(item)]
    else:
        return
    if is_short_run(config):
        chosen = short_run(chosen)
    config.hook.pytest_deselected(items=list(set(items) - set(chosen)))
    items[:] = chosen


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report():
    report = yield
    if report.failed:
        extras.skip_if_not_installed(report, report.call.excinfo.value)
    return report


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item):
    try:
        return (yield)
    finally:
        CRASH_LOG.check(item)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(call: pytest.CallInfo):
    report = yield
    if report.failed and call.excinfo:
        extras.skip_if_not_installed(report, call.excinfo.value)
    return report


def pytest_collection_finish() -> None:
    """Keep the cycle collector from scanning the imported modules and the collected tests again."""
    gc.freeze()


def pytest_configure(config: pytest.Config) -> None:
    _configure_hypothesis(seeded=not config.option.explore)
    gc.set_threshold(GC_THRESHOLD)
    crashes.LOGGER.addHandler(CRASH_LOG)
    if run_cache.folder() is None:  # the first process of the run; workers and subprocesses inherit its environment
        folder = tempfile.TemporaryDirectory(prefix="agendaparse-tests-")
        patch = pytest.MonkeyPatch()
        config.add_cleanup(folder.cleanup)
        config.add_cleanup(patch.undo)
        patch.setenv(run_cache.FOLDER_VARIABLE, folder.name)
        # Without bytecode files, each of the many subprocesses would spend seconds compiling the library.
        patch.delenv("PYTHONDONTWRITEBYTECODE", raising=False)
        patch.setenv("OPENBLAS_NUM_THREADS", "1")  # NumPy's idle threads spin in every process
        patch.setenv("OPENCV_FOR_THREADS_NUM", "1")  # and so do OpenCV's, while other workers need the processors
        patch.setenv("MATPLOTLIBRC", str(ROOT / "tests" / "matplotlibrc"))
    _count_ocr_pages()
    os.fsync = lambda _: None  # an archive has dozens of files, and no test can cut the power


def _configure_hypothesis(*, seeded: bool) -> None:
    try:
        from hypothesis import HealthCheck, settings
    except ImportError:  # the files with property tests are skipped
        return
    # The time an example takes depends on the machine's load, so it is not checked.
    settings.register_profile("ours", derandomize=seeded, deadline=None, suppress_health_check=[HealthCheck.too_slow])
    settings.load_profile("ours")


def _count_ocr_pages() -> None:
    """Record the test file for each page that Tesseract reads, in one file for all processes of a run."""
    try:
        from agendaparse.readers.scan.tesseract import Tesseract
    except ImportError:  # the OCR extra is not installed
        return
    read = Tesseract.read

    def counting(self, pictures, shape, dpi):
        if shape == "page":
            test_file = os.environ.get("PYTEST_CURRENT_TEST", "collection").partition("::")[0]
            with _ocr_counter().open("a", encoding="utf8") as counter:
                counter.write(f"{test_file}\n" * len(pictures))
        return read(self, pictures, shape, dpi)

    Tesseract.read = counting


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Fail a run that recognised too many pages."""
    gc.freeze()  # pytest and Python would otherwise scan all cached results several times before they exit
    if not hasattr(session.config, "workerinput") and _ocr_pages().total() >= MAX_OCR_PAGES:
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Report the pages recognised, why tests were skipped (`-rs` lists them), and any absence of real papers."""
    from tools.accuracy.papers import missing_papers_notice

    if pages := _ocr_pages():
        terminalreporter.write_line(f"OCR: {pages.total()} pages recognised, fewer than {MAX_OCR_PAGES} are allowed")
        for test_file, count in pages.most_common():
            terminalreporter.write_line(f"{count:6} {test_file}")
    reasons = {report.longrepr[2].removeprefix("Skipped: ") for report in terminalreporter.stats.get("skipped", ())}
    if reasons:
        terminalreporter.write_line(f"Skipped: {'; '.join(sorted(reasons))}")
    if not leaves_out_slow_tests(terminalreporter.config) and (notice := missing_papers_notice()):
        terminalreporter.write_line(notice)


def _ocr_counter() -> Path:
    return run_cache.folder() / "ocr-pages"


def _ocr_pages() -> Counter[str]:
    """The number of pages that each test file has recognised."""
    if not _ocr_counter().exists():
        return Counter()
    return Counter(_ocr_counter().read_text("utf8").splitlines())


@pytest.fixture(scope="session")
def fixtures_dir() -> Path:
    """The folder of the packs of invented councils."""
    return FIXTURES


@pytest.fixture(scope="session")
def shared_packs() -> Path:
    """The folder of real packs. The test is skipped if it is absent."""
    if not SHARED.is_dir():
        pytest.skip(NO_REAL_PAPERS)
    return SHARED
