"""Every name, argument and option of every release still exists."""

import json

import pytest

from tests.versions.interface import RECORDS, arguments, breaks, current_interface


@pytest.mark.parametrize("record", sorted(RECORDS.glob("*.json")), ids=lambda path: path.stem)
def test_a_released_interface_still_works(record):
    assert list(breaks(json.loads(record.read_text("utf8")), current_interface())) == []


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
