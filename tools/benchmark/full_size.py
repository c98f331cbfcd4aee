"""What a full-size pack costs with the default options: `python -m tools.benchmark.full_size [PACK.pdf]`.

Without an argument, it builds the 643-page pack of appendices, which needs the real papers. It measures processor
time, including Tesseract's, which Windows does not report.
"""

import argparse
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

import agendaparse
from tools.benchmark.workloads import WARM_UP
from tools.folders import REAL_PAPERS

MAX_AGENDA_SHARE = 0.02


def timed[T](call: Callable[[], T]) -> tuple[T, float]:
    agendaparse.clear_caches()
    start = sum(os.times()[:4])
    result = call()
    return result, sum(os.times()[:4]) - start


def build_pack(target: Path) -> Path:
    script = REAL_PAPERS / "score" / "appendices.py"
    if not script.exists():
        sys.exit(f"There are no real papers in {REAL_PAPERS}. Name a pack, or set AGENDAPARSE_PAPERS.")
    subprocess.run([sys.executable, script, REAL_PAPERS / "appendices", "--whole", target], check=True)
    return target


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pack", nargs="?", type=Path)
    given = parser.parse_args().pack
    for path in WARM_UP:
        agendaparse.parse(path, ocr=True)  # which fails if OCR is not installed
    with tempfile.TemporaryDirectory() as folder:
        path = given or build_pack(Path(folder, "pack.pdf"))
        agenda, front = timed(lambda: agendaparse.extract_agenda(path))
        plain = timed(lambda: agendaparse.parse(path, ocr=False))[1]
        pack, default = timed(lambda: agendaparse.parse(path))
    images = sum(one.code == "ocr-used" for one in pack.diagnostics)
    print("| pages | scans and pictures read | default (s) | `ocr=False` (s) | `extract_agenda` ÷ default |")
    print("| --- | --- | --- | --- | --- |")
    print(f"| {pack.source.page_count} | {images} | {default:.0f} | {plain:.0f} | {front / default:.3f} |")
    if agenda != pack.agenda:
        sys.exit("`extract_agenda` and `parse` give different items.")
    if given is None and front > MAX_AGENDA_SHARE * default:
        sys.exit(f"`extract_agenda` should take at most {MAX_AGENDA_SHARE} of the time of a parse.")


if __name__ == "__main__":
    main()
