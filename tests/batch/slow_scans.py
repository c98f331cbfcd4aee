"""A scaled-down long scan: the real parser, with an OCR engine that sleeps. So a busy machine changes little."""

import io
import time
from importlib import import_module
from unittest.mock import patch

import pikepdf
from PIL import Image

import agendaparse
from agendaparse.batch import run_batch
from agendaparse.batch.jobs import FileLimits
from agendaparse.batch.progress import Progress
from agendaparse.document import Page
from agendaparse.runtime.deadline import checkpoint
from tests.batch.archives import content
from tests.readers.pdf.build import pdf_of
from tests.runtime.papers import PDF

SCANS = 12
LIMIT = 3.0  # seconds


def write_pack(path):
    """A typed page of minutes, and the scans."""
    scan = pdf_of("60 0 0 80 0 0 cm /P Do", picture=Image.new("RGB", (6, 8), "grey"), size=(60, 80))
    with pikepdf.open(io.BytesIO(PDF)) as pack, pikepdf.open(io.BytesIO(scan)) as scanned:
        pack.pages.extend([scanned.pages[0]] * SCANS)
        pack.save(path)
    return path


def _parser(seconds_for):
    def read_page(number, *_):
        end = time.monotonic() + seconds_for(number)
        while time.monotonic() < end:
            checkpoint()
            time.sleep(0.01)
        return Page(number, 60, 80, confidence=100), []

    def parse(source, **options):
        runner = import_module("agendaparse.readers.scan.runner")
        with patch.object(runner, "read_page", read_page), patch.dict("os.environ", AGENDAPARSE_OCR_JOBS="1"):
            return agendaparse.parse(source, **options)

    return parse


fast = _parser(lambda _: 0)
slow = _parser(lambda _: 1.2 * LIMIT / SCANS)
stuck_at_3 = _parser(lambda number: 600 if number == 3 else 0)
stuck_at_5 = _parser(lambda number: 600 if number == 5 else 0)


def run(engine, folder, parser, out="archive", **options):
    """Run a batch on the pack, and return its summary and the row of `files`. The engine must have one worker."""
    pack = folder / "pack.pdf"
    if not pack.exists():
        write_pack(pack)
        run(engine, folder, "fast", out="warm-up", timeout=300)  # imports would take much of a short limit
    options = {"progress": Progress(), **options}
    with patch("agendaparse.batch.jobs.DEFAULT_LIMITS", FileLimits(LIMIT, ocr_seconds=60)):
        summary = run_batch(pack, folder / out, engine=engine, parser=f"{__name__}:{parser}", **options)
    (row,) = content(folder / out)["files"]
    return summary, row


def check_partial_result_and_retry(engine, folder):
    """A limit of the user's keeps what was read. The default limit grows, and so completes it at the first try."""
    summary, row = run(engine, folder, "slow", timeout=LIMIT)
    assert (summary.parsed, summary.partly_read, summary.pictured) == (1, 1, 0)
    assert (row["status"], row["reason"], row["needs_review"]) == ("parsed", None, True)
    assert "--retry-failed" in row["remedy"]
    assert len(content(folder / "archive")["resolutions"]) == 2

    summary, _ = run(engine, folder, "slow")
    assert (summary.skipped, summary.partly_read) == (1, 1)

    summary, row = run(engine, folder, "slow", retry=True)
    assert (summary.parsed, summary.partly_read, row["message"], row["attempts"]) == (1, 0, None, 1)
    assert len(content(folder / "archive")["resolutions"]) == 2
