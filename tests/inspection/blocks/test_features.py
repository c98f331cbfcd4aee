"""The descriptions that `inspect` prints for the features of the paper classifier."""

import pytest

from agendaparse.inspection.blocks.features import describe_feature

pytestmark = pytest.mark.extended


@pytest.mark.parametrize(
    ("feature", "description"),
    [
        ("present at top", "attendance labels at the top"),
        ("decided rate", "decision cues"),
        ("decided count", "decision cues"),
        ("minutes title in bookmark", "minutes title in the bookmark"),
        ("figures", "share of digits"),
        ("figures count", "numbers"),
        ("long paragraphs", "long paragraphs"),
    ],
)
def test_feature_is_described_in_words(feature, description):
    assert describe_feature(feature) == description
