"""No view is larger than 200 kB, and one that was shortened says what is left out."""

import pytest

from agendaparse import AgendaPack, MinuteItem, Minutes, RagTable, Report, Resolution
from agendaparse.display.limits import MAX_BYTES

SOURCE = {"sha256": "0" * 64}
PARAGRAPH = "The café on the pier leaks. " * 20
DECISION = "To buy " + " ".join(f"• boat {number}" for number in range(60))


def report(paragraphs):
    content = [{"heading": f"Part {number}", "paragraphs": [{"text": PARAGRAPH}] * paragraphs} for number in range(5)]
    return Report(title="Pier", content=content, recommendations=[{"text": DECISION}])


def shown(result):
    page = result._repr_html_()
    assert len(page.encode()) <= MAX_BYTES
    return page


def test_a_view_that_fits_is_whole():
    assert shown(report(40)).count(PARAGRAPH) == 200


def test_folded_paragraphs_are_shortened_before_recommendations():
    page = shown(AgendaPack(source=SOURCE, reports=[report(40)] * 4))
    assert page.count("boat 59") == 4
    assert "30 more paragraphs not shown. For all of them, use pack.reports[3]." in page


def test_a_pack_shows_thirty_papers():
    pack = AgendaPack(source=SOURCE, reports=[Report(title=f"Pier {number}.") for number in range(32)])
    for text in (shown(pack), str(pack)):
        assert ("Pier 29." in text, "Pier 30." in text) == (True, False)
        assert "2 more papers not shown. For all of them, use pack.reports[30:]." in text


@pytest.mark.parametrize(
    ("build", "note"),
    [
        (lambda: Minutes(items=[MinuteItem(resolutions=[{"text": PARAGRAPH}])] * 400), "300 more items not shown"),
        (lambda: MinuteItem(paragraphs=[{"text": PARAGRAPH}] * 400), "200 more paragraphs not shown"),
        (lambda: Resolution(text="• oars " * 5_000), "4,600 more lines not shown"),
        (lambda: Resolution(text="oars " * 50_000), "oars …"),
        (lambda: RagTable(rows=[{"title": PARAGRAPH * 5}] * 100), "50 more rows not shown"),
    ],
)
def test_what_is_in_sight_is_shortened_last(build, note):
    assert note in shown(build())
