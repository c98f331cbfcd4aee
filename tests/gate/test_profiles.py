"""A profile that is made from a real paper's gold facts does not add to its errors."""

import pytest

from tools.accuracy import profiles
from tools.folders import REAL_PAPERS

pytestmark = [pytest.mark.extended, pytest.mark.release]

# The gold facts of these agendas give some items no title, so the scorer would tell the profile to ignore real items.
WITHOUT_TITLES = "agenda-(?:2013-03-11|2018-11-12|2020-05-04)"


@pytest.mark.real_papers
def test_a_true_profile_does_no_harm():
    suites = [REAL_PAPERS / name for name in ("bodies", "wider", "councils", "survey")]
    options = ["--cases", f"^(?!.*(?:pack|{WITHOUT_TITLES}))", "--max-harmed", "0.02", "--show"]
    assert profiles.main([*map(str, suites), *options]) == 0
