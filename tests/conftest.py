"""What all tests share: the folders of papers, markers, seeds, the `--quick` option and the budget of OCR pages."""

from __future__ import annotations

import gc
import tempfile
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

from tests import run_cache
from tests.folders import REAL_PAPERS
from tests.markers import NO_REAL_PAPERS, add_markers, sample_sweeps

ROOT = Path(__file__).resolve().parents[1]
FIXTURES = ROOT / "fixtures"
SHARED = REAL_PAPERS / "packs"
# What `--quick` leaves out: tests that need OCR, LibreOffice, whole packs or many processes.
NOT_QUICK = (
    "archive", "batch", "display", "docs", "fixtures", "gate", "invariance", "robustness", "tools",
    "cli/test_output.py", "layout/tables/test_against_others.py", "layout/test_properties.py", "readers/scan",
    "readers/pdf/test_compiled.py", "readers/pdf/test_engines.py", "readers/pdf/test_text_pictures.py",
    "readers/test_libreoffice.py", "readers/word/test_against_libreoffice.py", "test_evidence.py",
)  # fmt: skip
MAX_OCR_PAGES = 120  # in a whole run; each takes seconds
GC_THRESHOLD = 100_000  # allocations between collections; the default is 700

# The time an example takes depends on the machine's load, so it is not checked.
settings.register_profile("explore", derandomize=False, deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.register_profile("seeded", settings.get_profile("explore"), derandomize=True)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--quick", action="store_true", help="only tests that need no other program and no real papers")
    parser.addoption("--explore", action="store_true", help="give the property tests new random examples")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    return True if config.option.quick and collection_path in {ROOT / "tests" / name for name in NOT_QUICK} else None


def pytest_itemcollected(item: pytest.Item) -> None:
    add_markers(item)


@pytest.hookimpl(tryfirst=True)  # before `-m` selects by marker
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    sample_sweeps(items)
    if config.option.quick:
        items[:] = [item for item in items if not any(map(item.get_closest_marker, ("extended", "real_papers")))]


def pytest_collection_finish() -> None:
    """Keep the cycle collector from scanning the imported modules and the collected tests again."""
    gc.freeze()


def pytest_configure(config: pytest.Config) -> None:
    settings.load_profile("explore" if config.option.explore else "seeded")
    gc.set_threshold(GC_THRESHOLD)
    if run_cache.folder() is None:  # the first process of the run; workers and subprocesses inherit its environment
        folder = tempfile.TemporaryDirectory(prefix="agendaparse-tests-")
        patch = pytest.MonkeyPatch()
        config.add_cleanup(folder.cleanup)
        config.add_cleanup(patch.undo)
        patch.setenv(run_cache.FOLDER_VARIABLE, folder.name)
        # Without bytecode files, each of the many subprocesses would spend seconds compiling the library.
        patch.delenv("PYTHONDONTWRITEBYTECODE", raising=False)
        patch.setenv("OPENBLAS_NUM_THREADS", "1")  # NumPy's idle threads spin in every process
    _count_ocr_pages()


def _count_ocr_pages() -> None:
    """Record each page that Tesseract reads, in one file for all processes of a run."""
    try:
        from agendaparse.readers.scan.tesseract import Tesseract
    except ImportError:  # the OCR extra is not installed
        return
    read = Tesseract.read

    def counting(self, pictures, shape, dpi):
        if shape == "page":
            with _ocr_counter().open("ab") as counter:
                counter.write(b"." * len(pictures))
        return read(self, pictures, shape, dpi)

    Tesseract.read = counting


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Fail a run that recognised too many pages."""
    gc.freeze()  # pytest and Python would otherwise scan all cached results several times before they exit
    if not hasattr(session.config, "workerinput") and _ocr_pages() >= MAX_OCR_PAGES:
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Report the pages recognised, why tests were skipped (`-rs` lists them), and any absence of real papers."""
    from tests.gate.papers import missing_papers_notice

    if pages := _ocr_pages():
        terminalreporter.write_line(f"OCR: {pages} pages recognised, fewer than {MAX_OCR_PAGES} are allowed")
    reasons = {report.longrepr[2].removeprefix("Skipped: ") for report in terminalreporter.stats.get("skipped", ())}
    if reasons:
        terminalreporter.write_line(f"Skipped: {'; '.join(sorted(reasons))}")
    if notice := missing_papers_notice():
        terminalreporter.write_line(notice)


def _ocr_counter() -> Path:
    return run_cache.folder() / "ocr-pages"


def _ocr_pages() -> int:
    return _ocr_counter().stat().st_size if _ocr_counter().exists() else 0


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
