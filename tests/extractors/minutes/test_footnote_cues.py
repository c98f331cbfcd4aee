"""A star after a cue points to a footnote, which is no part of the decision."""

import pytest

from tests.extractors.minutes.debate.build import typed_minute


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("RECOMMENDED*: That the pier be let.\n*Referred to Council", ["That the pier be let."]),
        ("RECOMMENDED*: That the pier be let.\n* Referred to Council", ["That the pier be let."]),
        ("RESOLVED*:\n* That the pier be let.\n* That it be lit.", ["That the pier be let. • That it be lit."]),
        ("RESOLVED to buy:\n* Rope\n* Paint", ["to buy: • Rope • Paint"]),
        ("Recommended* suppliers are marked with a star.", []),
    ],
)
def test_a_cue_may_have_a_footnote(text, expected):
    item, _ = typed_minute(text)
    assert [resolution.text for resolution in item.resolutions] == expected
