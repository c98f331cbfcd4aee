"""Skip a test, with the reason, if it needs an extra that is not installed.

A failed import is recognised by itself. If the product handles it, as a command does, the test names its extra:

    @pytest.mark.needs("archive")

`python -m tests.support.extras` fails if any extra is missing, so that CI cannot skip tests unnoticed.
"""

import sys
from importlib.util import find_spec

import pytest

MODULES_OF_EXTRA = {
    "archive": ("duckdb", "fsspec", "psutil", "pyarrow"),
    "camelot": ("camelot",),
    "excel": ("openpyxl",),
    "fixtures": ("typst",),
    "http": ("aiohttp", "tenacity"),
    "model": ("openai", "platformdirs"),
    "ocr": ("cv2", "numpy"),
    "pandas": ("pandas",),
    "pictures": ("rapidocr",),
    "plots": ("matplotlib",),
    "polars": ("polars",),
    "test": ("docx", "hypothesis", "jsonschema", "reportlab"),
}
# Found before any test runs, because some tests hide a module that is installed.
EXTRA_OF_MISSING_MODULE = {
    module: extra for extra, modules in MODULES_OF_EXTRA.items() for module in modules if not find_spec(module)
}


def skip_if_marked(item: pytest.Item) -> None:
    for mark in item.iter_markers("needs"):
        for extra in mark.args:
            if EXTRA_OF_MISSING_MODULE.keys() & MODULES_OF_EXTRA[extra]:
                item.add_marker(pytest.mark.skip(reason=_reason(extra)))


def skip_if_not_installed(report: pytest.CollectReport | pytest.TestReport, error: BaseException | None) -> None:
    """Turn a failure into a skip if it was caused by importing a module of a missing extra."""
    while error is not None:
        if isinstance(error, ModuleNotFoundError) and error.name in EXTRA_OF_MISSING_MODULE:
            report.outcome = "skipped"
            report.longrepr = (report.fspath, 0, _reason(EXTRA_OF_MISSING_MODULE[error.name]))
            return
        error = error.__cause__


def _reason(extra: str) -> str:
    return f'needs pip install ".[{extra}]"'


if __name__ == "__main__" and EXTRA_OF_MISSING_MODULE:
    sys.exit(f'Not installed: {", ".join(EXTRA_OF_MISSING_MODULE)}. Run: pip install -e ".[dev]"')
