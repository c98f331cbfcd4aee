"""Which tests each command runs.

    make test, pytest                     the short run: a sample of the quick tests, to check an installation
    pytest --all-cases                    the quick tests, with all their written cases
    pytest --slow                         the slow tests, except for those that are kept for a release
    make precommit                        the quick tests of the changed files; see `tools/nearest_tests.py`
    .ci/run                               the short run, the quick tests and the slow tests
    make test-release                     every test
    pytest PATH, -k or -m                 all tests that match; with `--all-cases`, the quick ones

The short run takes a few test functions from each file that has quick ones, evenly spaced, and the first case of each.
So neither a new row in a table nor a new function in a long file lengthens it. It leaves out the known limits.

A test is quick unless it is marked:

    @pytest.mark.extended                a slow or exhaustive test, or a test of another tool
    pytestmark = pytest.mark.extended    a whole file of those, which the quick runs do not even import
    @pytest.mark.sweep(every=5)          most of the generated cases of a test; these are `extended` too
    @pytest.mark.release                 a test that only `make test-release` runs
    @pytest.mark.sample(every=5)         most of the slow cases of one test; these are `release`

Choose by measured cost (`pytest FILE --durations=0`). The tests of a rule stay quick unless they need a slow tool.

A sweep is for cases that are generated: seeds in a `range`, or the combinations of several `parametrize` marks.
Every fifth is quick, and so is the first case with each written value.
A sample is for many cases of one kind, such as seeds, the papers of a corpus or the releases. CI runs the first and
every fifth after it. It is refused on a file or a class, where it would always skip the same distinct tests.
Keep `release` for costly tests that a small fault would pass, or that a cheaper test repeats.
A test of privacy has neither mark.
Property tests are always `extended`, because Hypothesis reads the whole source before its first example.

The other markers come from a test's fixtures and parameters. A test that finds real papers in another way needs
`@pytest.mark.real_papers`, which also skips it where they are absent.
"""

import re
from collections import Counter, defaultdict
from pathlib import Path

import pytest

from tools.folders import REAL_PAPERS, UNPACKED_ROUNDS

TESTS = Path(__file__).resolve().parents[1]
TESTS_PER_FILE = 3  # in the short run
ARCHIVE_TESTS = TESTS / "archive"  # most of them build an archive, so the short run takes one from each file
NOT_IN_CI = ("release", "timing")
SLOW_MARKERS = ("extended", "real_papers", "cluster", "s3", "browser", *NOT_IN_CI)
EXTENDED_FILE = re.compile(r"^pytestmark = \[?\s*pytest\.mark\.extended\b", re.MULTILINE)
MARKER_OF_FIXTURE = {"shared_packs": "real_papers", "cluster": "cluster", "bucket": "s3", "browser": "browser"}
NEEDS_DEV = 'tests of tools that need pip install ".[dev]"'
NO_REAL_PAPERS = f"no real papers in {REAL_PAPERS} (set AGENDAPARSE_PAPERS)"


def is_short_run(config: pytest.Config) -> bool:
    """Whether no tests were chosen. `pytest tests` chooses none."""
    if config.option.all_cases or config.option.slow or config.option.markexpr or config.option.keyword:
        return False
    return all(Path(argument).resolve() in (TESTS, TESTS.parent) for argument in config.args)


def leaves_out_slow_tests(config: pytest.Config) -> bool:
    return config.option.all_cases or is_short_run(config)


def is_slow_file(path: Path) -> bool:
    """Whether a whole file is `extended`. Its text is read, because importing it may be slow or need other tools."""
    return path.match("test_*.py") and EXTENDED_FILE.search(path.read_text("utf8")) is not None


def is_slow(item: pytest.Item) -> bool:
    return any(mark.name in SLOW_MARKERS for mark in item.iter_markers())


def is_slow_in_ci(item: pytest.Item) -> bool:
    return is_slow(item) and not any(mark.name in NOT_IN_CI for mark in item.iter_markers())


def short_run(items: list[pytest.Item]) -> list[pytest.Item]:
    """The first cases of at most `TESTS_PER_FILE` test functions of each file, apart from known limits."""
    first_cases: defaultdict[Path, dict[str, pytest.Item]] = defaultdict(dict)
    for item in items:
        if not item.get_closest_marker("xfail"):
            first_cases[item.path].setdefault(item.nodeid.partition("[")[0], item)

    chosen = []
    for path, by_function in first_cases.items():
        cases = list(by_function.values())
        count = 1 if path.is_relative_to(ARCHIVE_TESTS) else min(TESTS_PER_FILE, len(cases))
        chosen += [cases[step * len(cases) // count] for step in range(count)]
    return chosen


def add_markers(item: pytest.Item) -> None:
    for fixture in MARKER_OF_FIXTURE.keys() & set(getattr(item, "fixturenames", ())):
        item.add_marker(MARKER_OF_FIXTURE[fixture])
    if _is_property_test(item):
        item.add_marker("extended")
    parameters = list(item.callspec.params.values()) if hasattr(item, "callspec") else []
    if is_real_paper(parameters) or _has_no_cases(item):
        item.add_marker("real_papers")
    if item.get_closest_marker("real_papers") and not REAL_PAPERS.is_dir():
        item.add_marker(pytest.mark.skipif(True, reason=NO_REAL_PAPERS), append=False)


def sample_sweeps(items: list[pytest.Item]) -> None:
    """Mark the cases of each sweep as `extended`, except for a sample. Real papers do not affect the sample."""
    cases_seen: Counter[str] = Counter()
    values_run: defaultdict[str, set[tuple]] = defaultdict(set)
    for item in items:
        sweep = item.get_closest_marker("sweep")
        if sweep is None or item.get_closest_marker("real_papers"):
            continue
        test = item.nodeid.partition("[")[0]
        values = _written_values(item)
        if cases_seen[test] % sweep.kwargs["every"] == 0 or not values <= values_run[test]:
            values_run[test] |= values
        else:
            item.add_marker("extended")
        cases_seen[test] += 1


def sample_slow_cases(items: list[pytest.Item]) -> None:
    """Mark the slow cases of each sampled test as `release`, except for every nth."""
    cases_seen: Counter[str] = Counter()
    for item in items:
        marked, sample = next(item.iter_markers_with_node("sample"), (item, None))
        if marked is not item:
            raise pytest.UsageError(f"{marked.nodeid}: `sample` is for the cases of one test, not a file or a class.")
        if sample is None or not is_slow(item):
            continue
        test = item.nodeid.partition("[")[0]
        if cases_seen[test] % sample.kwargs["every"]:
            item.add_marker("release")
        cases_seen[test] += 1


def _written_values(item: pytest.Item) -> set[tuple]:
    """Identify the row that a case takes from each of its `parametrize` marks, except from a range of seeds."""
    rows = set()
    for mark in item.iter_markers("parametrize"):
        names, values = mark.args
        if isinstance(names, str):
            names = names.replace(",", " ").split()
        if not isinstance(values, range):
            rows.add(tuple((name, id(item.callspec.params[name])) for name in names))  # a value may be unhashable
    return rows


def is_real_paper(value: object) -> bool:
    """Whether a parameter is the path of a real paper, has one as its `path`, or is a list with one."""
    if isinstance(value, list | tuple) and any(map(is_real_paper, value)):
        return True
    path = getattr(value, "path", value)
    return isinstance(path, Path) and (path.is_relative_to(REAL_PAPERS) or path.is_relative_to(UNPACKED_ROUNDS))


def _is_property_test(item: pytest.Item) -> bool:
    return hasattr(item.function, "hypothesis")  # set by `@given`


def _has_no_cases(item: pytest.Item) -> bool:
    """Whether a test is parametrised over an empty list, as a list of real papers is where they are absent."""
    return any("empty parameter set" in mark.kwargs.get("reason", "") for mark in item.iter_markers("skip"))
