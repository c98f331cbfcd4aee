"""The process that `bench.py` measures. It reads a job as JSON from standard input and prints its costs as JSON.

It imports nothing from the tests and works with any version of the package that is on `PYTHONPATH`.
"""

import importlib.util
import inspect
import json
import os
import re
import resource
import sys
import time
from collections import Counter
from collections.abc import Callable
from functools import cache
from itertools import product
from pathlib import Path
from statistics import mean
from types import ModuleType
from typing import Any

STAGES = {
    "read": ("read",),
    "layout": ("lay_out_pack",),
    "split": ("index_agenda", "cut_papers", "link_papers", "decide_kinds"),
    "label": ("label_front", "label_reports", "label_pack"),
    "extract": ("build_pack",),
    "check": ("checked",),
}
"""The functions that make up each stage."""
EARLIER_NAMES = {"extract": ("extract_pack",)}
"""Their names before 0.19, for a comparison with such a version."""
STAGE_MODULES = (
    "agendaparse.api",
    "agendaparse.pipeline.split",
    "agendaparse.pipeline.stages",
    "agendaparse.pipeline.records",
)
"""The modules that call them, in this version or an earlier one."""

FRAMES = ("agenda", "attendance", "decisions", "recommendations", "rag_rows")

MARKER = "getppid"  # callgrind writes its counts whenever this function of libc is called
Clock = Callable[[], float]


class InstructionClock:
    """Counts the instructions that this process has executed under callgrind, in units of 10^9."""

    def __init__(self, dumps: str) -> None:
        self._dumps = dumps
        self._calls = 0
        self._total = 0.0

    def __call__(self) -> float:
        os.getppid()
        self._calls += 1
        self._total += instructions_in(Path(f"{self._dumps}.{self._calls}"))
        return self._total


def instructions_in(dump: Path) -> float:
    """The instructions in a callgrind dump, in units of 10^9."""
    with dump.open("rb") as stream:
        return int(re.findall(rb"summary: (\d+)", stream.read(8192))[0]) / 1e9


def raw_text(path: str) -> None:
    """PDFium's text of every page, which is the least that any reader has to do."""
    import pypdfium2

    document = pypdfium2.PdfDocument(path)
    for page in document:
        text = page.get_textpage()
        text.get_text_range()
        text.close()
        page.close()
    document.close()


def text_and_tables(path: str) -> None:
    """The usual way to read a pack without this library."""
    import pdfplumber

    with pdfplumber.open(path) as pdf:
        for page in pdf.pages:
            page.extract_text()
            page.extract_tables()
            page.close()


def read_only(path: str) -> None:
    from agendaparse.readers import read

    read(path, ocr=False)


def parse(path: str) -> None:
    import agendaparse

    agendaparse.parse(path, ocr=False)


def parse_agenda(path: str) -> None:
    import agendaparse

    if "parts" in inspect.signature(agendaparse.parse).parameters:  # older versions lack it
        agendaparse.parse(path, ocr=False, parts=["agenda"])


def our_markdown(path: str) -> str:
    import agendaparse

    return agendaparse.parse(path, ocr=False).to_markdown()


def markitdown_markdown(path: str) -> str:
    return _markitdown().convert(path).markdown


@cache
def _markitdown():
    from markitdown import MarkItDown

    return MarkItDown()  # loads a model that detects file types


def pymupdf4llm_markdown(path: str) -> str:
    import pymupdf4llm

    return pymupdf4llm.to_markdown(path, use_ocr=False)


def pdf_oxide_markdown(path: str) -> str:
    from pdf_oxide import PdfDocument

    return PdfDocument(path).to_markdown_all()


PEERS = {"markitdown": markitdown_markdown, "pymupdf4llm": pymupdf4llm_markdown, "pdf_oxide": pdf_oxide_markdown}
"""Converters from PDF to Markdown, by the name of their module and distribution."""

TASKS = {
    "pdfium": raw_text,
    "reader": read_only,
    "agenda": parse_agenda,
    "parse": parse,
    "pdfplumber": text_and_tables,
    "markdown": our_markdown,
    **PEERS,
}


def stage_modules() -> list[ModuleType]:
    """Those of `STAGE_MODULES` that this version has."""
    return [importlib.import_module(name) for name in STAGE_MODULES if importlib.util.find_spec(name)]


def time_stages(clock: Clock, costs: Counter[str]) -> None:
    """Wrap the stages of the pipeline, so that each adds its cost to `costs`. An older version may lack some."""

    def timed(stage: str, function: Callable[..., object]) -> Callable[..., object]:
        def wrapper(*arguments: object, **options: object) -> object:
            start = clock()
            result = function(*arguments, **options)
            costs[stage] += clock() - start
            return result

        return wrapper

    for stage, names in STAGES.items():
        for module, name in product(stage_modules(), names + EARLIER_NAMES.get(stage, ())):
            if hasattr(module, name):
                setattr(module, name, timed(stage, getattr(module, name)))


def measure_groups(clock: Clock, warm_up: list[str], groups: dict[str, dict[str, list[str]]]) -> dict[str, object]:
    """Run each group's tasks in turn on each of its files, after parsing other files to load the code."""
    for path in warm_up:
        parse(path)
    for converter in {task for group in groups.values() for task in group["tasks"]} & {"markdown", *PEERS}:
        TASKS[converter](warm_up[-1])
    stage_costs: Counter[str] = Counter()
    time_stages(clock, stage_costs)
    results: dict[str, object] = {}
    for name, group in groups.items():
        costs = results[name] = Counter()
        if "pdfplumber" in group["tasks"]:
            import pdfplumber  # noqa: F401 (its import is not part of its cost)
        for path in group["files"]:
            Path(path).read_bytes()  # so that the first task does not pay for the disk
            for task in group["tasks"]:
                stage_costs.clear()
                start = clock()
                TASKS[task](path)
                costs[task] += clock() - start
                costs.update(stage_costs if task == "parse" else {})
    return results


def measure_first_parse(clock: Clock, short: str, long: str) -> dict[str, object]:
    """The cost of a process's first long pack after one short paper, and the memory that it adds."""
    parse(short)
    memory, start = peak_mb(), clock()
    parse(long)
    cost, memory = clock() - start, peak_mb() - memory
    start = clock()
    raw_text(long)
    return {"parse": cost, "pdfium": clock() - start, "mb": memory}


def measure_frames(clock: Clock, frames_of: list[str]) -> dict[str, object]:
    """The mean cost of `FRAMES` for each pack but the first, which loads the code."""
    import agendaparse

    costs = []
    for path in frames_of:
        pack = agendaparse.parse(path, ocr=False)
        start = clock()
        for name in FRAMES:
            pack.to_frame(name)
        costs.append(clock() - start)
    return {"cost": mean(costs[1:])}


def measure_exploring(clock: Clock, short: str, explored: str) -> dict[str, object]:
    """The cost of a pack's parse, display and searches. Only the parser's code is loaded beforehand."""
    import agendaparse

    if not hasattr(agendaparse.AgendaPack, "search"):  # older versions lack it
        return {}
    costs: dict[str, object] = {}

    def timed(name: str, call: Callable[[], Any]) -> Any:
        start = clock()
        result = call()
        costs[name] = clock() - start
        return result

    parse(short)
    pack = timed("parse", lambda: agendaparse.parse(explored, ocr=False))
    timed("display", pack._repr_html_)
    timed("first search", lambda: pack.search("budget")._repr_html_())
    timed("next search", lambda: pack.search("planning application")._repr_html_())
    return costs


def peak_mb() -> float:
    """The peak resident memory of this process. On Linux, `ru_maxrss` would include that of its parent."""
    status = Path("/proc/self/status")
    if status.exists():
        return int(re.findall(r"VmHWM:\s*(\d+)", status.read_text())[0]) / 1024
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / (1 << 20)  # macOS counts bytes


if __name__ == "__main__":
    job = json.load(sys.stdin)
    dumps = job.pop("dumps")
    by_argument = {
        "groups": measure_groups,
        "long": measure_first_parse,
        "frames_of": measure_frames,
        "explored": measure_exploring,
    }
    measure = next(function for argument, function in by_argument.items() if argument in job)
    print(json.dumps(measure(InstructionClock(dumps) if dumps else time.process_time, **job)))
