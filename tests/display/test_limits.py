"""No view is larger than 200 kB, and one that was shortened says what is left out."""

import pytest

from agendaparse import AgendaPack, MinuteItem, Minutes, RagTable, Report, Resolution
from agendaparse.display.limits import MAX_BYTES
from agendaparse.models.lists import RecordTuple

SOURCE = {"sha256": "0" * 64}
PARAGRAPH = "The café on the pier leaks. " * 20
DECISION = "To buy " + " ".join(f"• boat {number}" for number in range(60))


def report(paragraphs):
    content = [{"heading": f"Part {number}", "paragraphs": [{"text": PARAGRAPH}] * paragraphs} for number in range(5)]
    return Report(title="Pier", content=content, recommendations=[{"text": DECISION}])


def shown(result):
    bundle = result._repr_mimebundle_()
    assert sum(len(content.encode()) for content in bundle.values()) <= MAX_BYTES
    return bundle["text/html"]


def test_a_view_that_fits_is_whole():
    assert shown(report(40)).count(PARAGRAPH) == 200


def test_folded_paragraphs_are_shortened_before_recommendations():
    page = shown(AgendaPack(source=SOURCE, reports=[report(40)] * 4))
    assert page.count("boat 59") == 1 + 4  # the briefing shows the four copies once
    assert "30 more paragraphs not shown. For all of them, use pack.reports[3]." in page


def test_a_pack_briefs_on_all_its_reports_and_has_the_text_of_thirty():
    reports = [Report(title=f"Pier {n}.", reason_for_recommendation=f"Leak {n}.") for n in range(32)]
    pack = AgendaPack(source=SOURCE, reports=reports)
    page = shown(pack)
    assert ("Pier 31." in page, "Pier 31." in str(pack)) == (True, True)
    assert ("Leak 29." in page, "Leak 30." in page) == (True, False)
    assert "2 more papers not shown. For all of them, use pack.reports[30:]." in page
    assert "Leak 31." in pack.to_html()


def test_a_long_text_is_cut_only_if_it_does_not_fit_beside_the_html():
    assert report(20)._repr_mimebundle_()["text/plain"] == str(report(20))
    assert report(40)._repr_mimebundle_()["text/plain"].endswith("For all of it, use print().")
    assert str(report(40)).count(PARAGRAPH.strip()) == 200


def test_the_text_that_ipython_takes_for_a_list_is_cut_too():
    pretty = pytest.importorskip("IPython.lib.pretty").pretty
    decisions = RecordTuple([Resolution(text=PARAGRAPH * 4)] * 100)
    assert len(pretty(decisions).encode()) + len(shown(decisions).encode()) <= MAX_BYTES


def meeting(items, paragraphs):
    text = [{"text": PARAGRAPH}] * paragraphs
    return Minutes(items=[{"paragraphs": text, "resolutions": [{"text": f"Buy boat {n}."}]} for n in range(items)])


@pytest.mark.parametrize(
    ("items", "paragraphs", "note"),
    [
        (10, 100, "70 more paragraphs not shown. For all of them, use the view of this item alone."),
        (100, 10, "8 more paragraphs not shown"),
        (400, 2, "texts are not shown, for lack of space"),
    ],
)
def test_the_texts_of_items_never_push_a_decision_out(items, paragraphs, note):
    minutes = meeting(items, paragraphs)
    for result in (minutes, AgendaPack(source=SOURCE, minutes=[minutes, Minutes()])):
        page = shown(result)
        assert page.count("Buy boat") == items
        assert note in page


@pytest.mark.parametrize(
    ("build", "note"),
    [
        (lambda: Minutes(items=[MinuteItem(resolutions=[{"text": PARAGRAPH}])] * 400), "200 more items not shown"),
        (lambda: MinuteItem(paragraphs=[{"text": PARAGRAPH}] * 400), "200 more paragraphs not shown"),
        (lambda: Resolution(text="• oars " * 5_000), "3,800 more lines not shown"),
        (lambda: Resolution(text="oars " * 50_000), "oars …"),
        (lambda: RagTable(rows=[{"title": PARAGRAPH * 5}] * 100), "75 more rows not shown"),
    ],
)
def test_what_is_in_sight_is_shortened_last(build, note):
    assert note in shown(build())


def test_a_view_that_cannot_be_shortened_enough_is_still_shown():
    minutes = Minutes(venue="Hall " * (MAX_BYTES // 4), items=[{"title": "Pier"}])
    assert "Pier" in minutes._repr_html_()
