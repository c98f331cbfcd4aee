"""The plain packs give all five parts, in every format. A failure prints each miss."""

import pytest

from tools.accuracy import plain
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

TARGETS = "--min-facts 0.96 --min-clean 0.70 --max-silent 0.01"


def score(options):
    return plain.main([str(FIXTURES / "plain"), "--show", *options.split()])


def test_a_sample_of_the_packs():
    assert score(f"--every 40 {TARGETS}") == 0


@pytest.mark.release
def test_all_packs():
    assert score(f"--min-form 0.93 {TARGETS}") == 0


@pytest.mark.release
def test_each_part_alone():
    assert score("--parts --min-facts 0.96") == 0
