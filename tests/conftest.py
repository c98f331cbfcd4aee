"""What all tests share: the folders of papers, the `--quick` option and the budget of OCR pages."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Sequence
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

ROOT = Path(__file__).resolve().parents[1]
FIXTURES = ROOT / "fixtures"
SHARED = ROOT.parent / "shared" / "packs"
# What `--quick` leaves out: tests that need a browser, a cluster, OCR, LibreOffice, real papers or many processes.
NOT_QUICK = (
    "archive", "batch", "benchmark", "display", "docs", "fixtures", "gate", "training", "readers/scan",
    "layout/tables/test_against_others.py", "layout/test_properties.py", "readers/test_compiled.py",
    "readers/test_engines.py", "readers/test_libreoffice.py", "test_damaged_packs.py", "test_evidence.py",
    "test_forms.py", "test_odd_characters.py", "test_outputs.py", "test_patterns.py", "test_placed_forms.py",
    "test_reprints.py", "test_limits.py", "test_crashes.py", "readers/test_text_pictures.py",
    "readers/word/test_against_libreoffice.py", "test_scans.py", "test_twins.py",
)  # fmt: skip
MOST_OCR = 120  # pages a whole run may recognise: they cost seconds each
TALLY = "AGENDAPARSE_TEST_OCR_TALLY"

# How long an example takes says how busy the machine is.
settings.register_profile("agendaparse", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("agendaparse")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--quick", action="store_true", help="only tests that need no other program and no real papers")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    return True if config.option.quick and collection_path in {ROOT / "tests" / name for name in NOT_QUICK} else None


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if config.option.quick:
        items[:] = [item for item in items if not item.get_closest_marker("slow") and not _needs_real_papers(item)]


def _needs_real_papers(item: pytest.Item) -> bool:
    arguments = item.callspec.params.values() if hasattr(item, "callspec") else ()
    from_shared = any(isinstance(one, Path) and one.is_relative_to(SHARED.parent) for one in arguments)
    return from_shared or "shared_packs" in getattr(item, "fixturenames", ())


def pytest_configure(config: pytest.Config) -> None:
    """Tally the pages that Tesseract reads, in one file for all processes of a run."""
    if TALLY not in os.environ:
        handle, os.environ[TALLY] = tempfile.mkstemp(prefix="agendaparse-ocr-")
        os.close(handle)
        config.add_cleanup(lambda: os.unlink(os.environ.pop(TALLY)))
    try:
        from agendaparse.readers.scan.tesseract import Tesseract
    except ImportError:  # nothing is recognised without the extra
        return
    read = Tesseract.read

    def tallied(self: Tesseract, pictures: Sequence[object], shape: str, dpi: int) -> object:
        if shape == "page":
            with open(os.environ[TALLY], "ab") as tally:
                tally.write(b"." * len(pictures))
        return read(self, pictures, shape, dpi)  # type: ignore[arg-type]

    Tesseract.read = tallied  # type: ignore[method-assign, assignment]


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Fail a run that recognised too many pages."""
    if not hasattr(session.config, "workerinput") and _recognised() >= MOST_OCR:
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Say how many pages were recognised."""
    if pages := _recognised():
        terminalreporter.write_line(f"OCR: {pages} pages recognised, fewer than {MOST_OCR} are allowed")


def _recognised() -> int:
    return Path(os.environ[TALLY]).stat().st_size


@pytest.fixture(scope="session")
def fixtures_dir() -> Path:
    """The folder of the packs of invented councils."""
    return FIXTURES


@pytest.fixture(scope="session")
def shared_packs() -> Path:
    """The folder of real packs that stands beside the repository; the test is skipped where it does not."""
    if not SHARED.is_dir():
        pytest.skip(f"the shared packs are not at {SHARED}")
    return SHARED
