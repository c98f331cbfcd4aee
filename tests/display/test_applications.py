"""Applications in the summary of a pack and in the view of a report."""

import pytest

from agendaparse.models import AgendaPack, Application, MinuteItem, Minutes, Report, Source

pytestmark = pytest.mark.extended

SOURCE = Source(name="pack.pdf", sha256="a" * 64, media_type="application/pdf")
REPORT = Report(title="Porch", applications=[Application(site="4 Mill Lane", outcome="refused")])


def test_the_summary_keeps_decisions_and_recommendations_apart():
    item = MinuteItem(applications=[Application(site="9 Ash Road", outcome_raw="No objection")])
    pack = AgendaPack(source=SOURCE, minutes=[Minutes(items=[item])], reports=[REPORT])
    _, proposed, decided, *_ = str(pack).split("\n\n")
    assert all(text in decided for text in ("in the minutes", "9 Ash Road", "No objection"))
    assert all(text in proposed for text in ("Porch", "4 Mill Lane", "recommended", "refused"))


def test_a_pack_without_applications_has_no_such_part():
    assert "Applications" not in str(AgendaPack(source=SOURCE))


def test_a_report_shows_its_application():
    assert "4 Mill Lane" in str(REPORT)
