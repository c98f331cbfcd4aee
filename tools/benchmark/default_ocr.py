"""What the default OCR of pictures adds to a parse: `python -m tools.benchmark.default_ocr`.

It measures elapsed time, because Tesseract runs in other processes. Use an idle machine.
"""

import tempfile
import time
from pathlib import Path

import agendaparse
from agendaparse.readers import Ocr
from tools.benchmark.workloads import WARM_UP, Workload, find_workloads


def ms_per_page(workload: Workload, ocr: Ocr) -> float:
    agendaparse.clear_caches()
    start = time.perf_counter()
    for path in workload.files:
        agendaparse.parse(path, ocr=ocr)
    return 1000 * (time.perf_counter() - start) / workload.pages


def main() -> None:
    for path in WARM_UP:
        agendaparse.parse(path, ocr=True)  # which fails if OCR is not installed
    print("| files | `ocr=False`, ms a page | default, ms a page | ratio |\n| --- | --- | --- | --- |")
    with tempfile.TemporaryDirectory() as folder:
        workloads, _ = find_workloads(Path(folder))
        for workload in workloads:
            without = ms_per_page(workload, False)
            default = ms_per_page(workload, "auto")
            print(f"| {workload.name} | {without:.1f} | {default:.1f} | {default / without:.1f} × |")


if __name__ == "__main__":
    main()
