"""Which tests `make test` leaves to `make test-more`.

`make test` covers every part of the product in a few minutes. Two markers keep it short:

    @pytest.mark.extended        a slow or exhaustive test, or a test of another tool, runs in `make test-more`
    @pytest.mark.sweep(every=5)  `make test` runs the first case and every fifth after it, and the rest are `extended`

Property tests are always `extended`, because Hypothesis reads the whole source before its first example.
Plain `pytest tests/extractors` runs all of a folder's tests and cases, and CI runs both targets.

The other markers come from a test's fixtures and parameters. A test that finds real papers in another way needs
`@pytest.mark.real_papers`, which also skips it where they are absent.
"""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest
from hypothesis import is_hypothesis_test

from tests.folders import REAL_PAPERS, UNPACKED_ROUNDS

MARKER_OF_FIXTURE = {"shared_packs": "real_papers", "cluster": "cluster", "bucket": "s3", "browser": "browser"}
NEEDS_DEV = "tests of tools that `make test-more` installs"
NO_REAL_PAPERS = f"no real papers in {REAL_PAPERS} (set AGENDAPARSE_PAPERS)"


def add_markers(item: pytest.Item) -> None:
    for fixture in MARKER_OF_FIXTURE.keys() & set(getattr(item, "fixturenames", ())):
        item.add_marker(MARKER_OF_FIXTURE[fixture])
    if is_hypothesis_test(item.function):
        item.add_marker("extended")
    parameters = list(item.callspec.params.values()) if hasattr(item, "callspec") else []
    if is_real_paper(parameters) or _has_no_cases(item):
        item.add_marker("real_papers")
    if item.get_closest_marker("real_papers") and not REAL_PAPERS.is_dir():
        item.add_marker(pytest.mark.skipif(True, reason=NO_REAL_PAPERS), append=False)


def sample_sweeps(items: list[pytest.Item]) -> None:
    """Mark the cases of each sweep as `extended`, except for a sample. Real papers do not affect the sample."""
    cases_seen: Counter[str] = Counter()
    for item in items:
        sweep = item.get_closest_marker("sweep")
        if sweep and not item.get_closest_marker("real_papers"):
            test = item.nodeid.partition("[")[0]
            if cases_seen[test] % sweep.kwargs["every"] != 0:
                item.add_marker("extended")
            cases_seen[test] += 1


def is_real_paper(value: object) -> bool:
    """Whether a parameter is the path of a real paper, has one as its `path`, or is a list with one."""
    if isinstance(value, list | tuple) and any(map(is_real_paper, value)):
        return True
    path = getattr(value, "path", value)
    return isinstance(path, Path) and (path.is_relative_to(REAL_PAPERS) or path.is_relative_to(UNPACKED_ROUNDS))


def _has_no_cases(item: pytest.Item) -> bool:
    """Whether a test is parametrised over an empty list, as a list of real papers is where they are absent."""
    return any("empty parameter set" in mark.kwargs.get("reason", "") for mark in item.iter_markers("skip"))
