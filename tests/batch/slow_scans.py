"""A long scan: the real parser, with an OCR engine that moves a fake clock. So a busy machine changes nothing."""

import io
import time
from importlib import import_module
from pathlib import Path
from unittest.mock import patch

import pikepdf
from PIL import Image

import agendaparse
from agendaparse.batch.jobs import DEFAULT_LIMITS
from agendaparse.batch.progress import Lines
from agendaparse.document import Page
from agendaparse.runtime.deadline import checkpoint
from tests.batch.archives import content
from tests.batch.stand_ins import run_batch
from tests.readers.pdf.build import pdf_of
from tests.runtime.papers import PDF

SCANS = 12
LIMIT = DEFAULT_LIMITS.seconds
LOG = "progress.log"


def write_pack(path):
    """A typed page of minutes, and the scans."""
    scan = pdf_of("60 0 0 80 0 0 cm /P Do", picture=Image.new("RGB", (6, 8), "grey"), size=(60, 80))
    with pikepdf.open(io.BytesIO(PDF)) as pack, pikepdf.open(io.BytesIO(scan)) as scanned:
        pack.pages.extend([scanned.pages[0]] * SCANS)
        pack.save(path)
    return path


class Clock:
    """Stands in for the module `time`, and can skip ahead."""

    skipped = 0.0

    def monotonic(self):
        return time.monotonic() + self.skipped


def _parser(seconds_per_scan=0, stuck_at=None):
    def parse(source, **options):
        clock = Clock()

        def read_page(number, *_):
            while number == stuck_at:
                if f"OCR: {number - 2} of" in Path(source).with_name(LOG).read_text():  # the user has seen it wait
                    clock.skipped += LIMIT
                checkpoint()
                time.sleep(0.01)
            clock.skipped += seconds_per_scan
            return Page(number, 60, 80, confidence=100), []

        with (
            patch.object(import_module("agendaparse.readers.scan.runner"), "read_page", read_page),
            patch("agendaparse.batch.ocr_budget.time", clock),
            patch.dict("os.environ", AGENDAPARSE_OCR_JOBS="1"),
        ):
            return agendaparse.parse(source, **options)

    return parse


fast = _parser()
slow = _parser(seconds_per_scan=2 * LIMIT / SCANS)
stuck_at_3 = _parser(stuck_at=3)
stuck_at_5 = _parser(stuck_at=5)


def run(engine, folder, parser, **options):
    """Run a batch on the pack, and return its summary and the row of `files`. Its progress is written to `LOG`."""
    pack, out = folder / "pack.pdf", folder / "archive"
    if not pack.exists():
        write_pack(pack)
    with (folder / LOG).open("w") as log:
        progress = Lines(log, every=0)
        summary = run_batch(pack, out, engine=engine, parser=f"{__name__}:{parser}", progress=progress, **options)
    (row,) = content(out)["files"]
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
