"""What users saved with earlier releases applies to the same printed text today, or is reported.

`saved_work.py` describes the packs, which those releases split differently.
"""

import json

import pytest

import agendaparse
from agendaparse.corrections import with_corrections
from tests.versions.saved_work import NOTE_ADVICE, NOTE_TITLE, RECOMMENDATIONS, STORED, STYLES, read_by_model, unpack
from tools.releases import releases_from

pytestmark = pytest.mark.extended

RELEASES = releases_from("89fe0001")
PACKS = [f"{style}-{form}" for style in STYLES for form in ("pdf", "flowed", "word", "markdown", "text")]
# Another report has the same words, and nothing that was saved shows whether this one has kept its index.
UNPLACED = {
    ("54b998b6", "a-markdown"): ["Ferry Timetable"],
    ("54b998b6", "a-text"): ["Ferry Timetable"],
}


@pytest.fixture(scope="module")
def saved(tmp_path_factory):
    return unpack(STORED, tmp_path_factory.mktemp("saved"))


@pytest.mark.parametrize("name", PACKS)
def test_each_report_is_listed_once_with_its_own_correction(saved, name):
    parsed = agendaparse.parse(saved / "packs" / name)
    for release in RELEASES:
        pack = with_corrections(parsed, saved / release / f"{name}.corrections.json")
        expected = {title: [f"{text} [{title}]"] for title, text in RECOMMENDATIONS.items()}
        for title in UNPLACED.get((release, name), ()):
            expected[title] = [RECOMMENDATIONS[title]]
            assert "correction-unplaced" in pack.quality.reasons
        found = [(report.title, [entry.text for entry in report.recommendations]) for report in pack.reports]
        assert [report for report in found if report[0] != NOTE_TITLE] == list(expected.items())


@pytest.mark.sample(every=7)
@pytest.mark.parametrize("name", PACKS)
@pytest.mark.parametrize("release", RELEASES)
def test_each_answer_is_used_for_its_own_report(saved, release, name):
    printed = RECOMMENDATIONS | {NOTE_TITLE: NOTE_ADVICE}
    before = json.loads((saved / release / f"{name}.read.json").read_text("utf8"))
    pack = agendaparse.parse(saved / "packs" / name, answers=saved / release / "answers")
    assert all([title, text] in read_by_model(pack) for title, text in before if printed.get(title) == text)
    assert all(report.recommendations[0].text == printed[report.title] for report in pack.reports)
    assert [report.title for report in pack.reports][:4] == list(RECOMMENDATIONS)
