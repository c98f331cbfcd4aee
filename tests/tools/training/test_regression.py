"""Fitting is deterministic, and gives weights that separate the kinds."""

import pytest

from agendaparse.grammar.meetings.paper_words import CUES
from agendaparse.split.pages.features import features
from agendaparse.split.pages.kinds import ranked, weights
from tools.training.kinds import changed_papers
from tools.training.labelled import LabelledPaper, cached_layout, sketches
from tools.training.regression import even_shares, fit

pytestmark = pytest.mark.extended

CUE_FORMS = ("at top", "rate", "count", "in bookmark")


def test_fitting_is_deterministic_and_separates_the_kinds() -> None:
    papers = list(sketches())
    samples = [(features(paper.pages, first=paper.first, title=paper.title), paper.kind) for paper in papers]
    shares = even_shares([(paper.body, paper.kind) for paper in papers])
    fitted = fit(samples, shares)
    assert fit(samples, shares) == fitted
    correct = sum(ranked(found, fitted)[0][0] == kind for found, kind in samples)
    assert correct > 0.9 * len(samples)


def test_every_weighted_feature_is_in_the_vocabulary() -> None:
    weighted = {name for by in weights().values() for name in by}
    cues = {name.removesuffix(f" {form}") for name in weighted for form in CUE_FORMS if name.endswith(f" {form}")}
    assert cues - {"case", "date", "time"} <= set(CUES)


def test_a_paper_that_new_weights_lose_is_listed(tmp_path) -> None:
    path = tmp_path / "report.txt"
    path.write_text("Title: Pier Lamps\n\nPurpose: To report on the lamps.\n\nBackground\n\nTwo are dark.\n", "utf8")
    papers = [LabelledPaper("lamps", "ambry", "report", cached_layout(path, None).pages, first=True, path=path)]
    assert not list(changed_papers(papers, weights(), None))
    always_other = {"other": {"always": 9.0}, "report": {}}
    assert list(changed_papers(papers, always_other, None)) == ["lost report: lamps page 1 becomes other"]
