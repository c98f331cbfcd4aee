"""Every name, argument and option of every release still exists."""

import json

import pytest

from tests.versions.interface import RECORDS, arguments, breaks, current_interface, replace_record
from tools.releases import RELEASES


def test_the_released_interface_still_works():
    (record,) = RECORDS.glob(f"*-{RELEASES[-1]}.json")
    assert list(breaks(json.loads(record.read_text("utf8")), current_interface())) == []


def test_a_record_is_replaced_only_by_one_that_includes_it(tmp_path):
    (tmp_path / "1.json").write_text(json.dumps({"commands": {"parse": ["--ocr"]}}), "utf8")
    with pytest.raises(SystemExit, match="parse --ocr is gone"):
        replace_record(tmp_path, "2", {"commands": {"parse": []}})
    assert [path.name for path in tmp_path.iterdir()] == ["1.json"]

    replace_record(tmp_path, "2", {"commands": {"parse": ["--new", "--ocr"]}})
    assert [path.name for path in tmp_path.iterdir()] == ["2.json"]


@pytest.mark.parametrize(
    ("function", "expected"),
    [
        (lambda file, pages=None, new=None, *, ocr=True: None, []),
        (lambda file, pages=None: None, ["parse: ocr is gone"]),
        (lambda file, pages, *, ocr=True: None, ["parse: pages is required"]),
        (lambda file, pages=None, *, new, ocr=True: None, ["parse: new is required"]),
        (lambda file, new=None, pages=None, *, ocr=True: None, ["parse: the order was file, pages"]),
        (None, ["parse: it cannot be called"]),
    ],
)
def test_only_optional_arguments_may_be_added(function, expected):
    released = arguments(lambda file, pages=None, *, ocr=True: None)
    assert list(breaks(released, arguments(function), "parse")) == expected


def test_a_lost_command_or_option_is_a_break():
    found = breaks({"commands": {"parse": ["--ocr"], "check": []}}, {"commands": {"parse": ["--new"]}})
    assert list(found) == ["commands parse --ocr is gone", "commands check is gone"]
