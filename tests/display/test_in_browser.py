"""The notebook views in a real browser."""

import pytest

from agendaparse import MinuteItem
from tests.display import debate
from tests.display.browser import chromium

pytestmark = [pytest.mark.extended, pytest.mark.browser]

OVERFLOWING = """
const edge = document.querySelector("main").getBoundingClientRect().right + 1;
const overflows = (element) => element.checkVisibility() && element.getBoundingClientRect().right > edge;
const scrolling = [...document.querySelectorAll(".agendaparse")].filter((view) => view.scrollWidth > view.clientWidth);
return [...scrolling, ...[...document.querySelectorAll("main *")].filter(overflows)].map((found) => found.className);
"""


@pytest.mark.release
@pytest.mark.parametrize(("width", "least"), [(1000, 600), (400, 200)])
def test_a_view_beside_a_widget_has_a_width_and_unfolds_to_an_items_text(tmp_path, width, least):
    view = debate.pack().minutes[0]._repr_html_()
    page = tmp_path / "row.html"
    row = f'<main style="width: {width}px; display: flex"><button>Next</button><div>{view}</div></main>'
    page.write_text(f'<!doctype html><meta charset="utf-8">{row}', "utf-8")
    with chromium(tmp_path) as browser:
        browser.get(page.as_uri())
        shown = browser.find_element("css selector", ".agendaparse")
        assert shown.size["width"] >= least
        assert "regatta" not in shown.text
        shown.find_elements("css selector", ".full-text > summary")[-1].click()
        assert "regatta" in shown.text
        assert browser.execute_script(OVERFLOWING) == []


def test_a_vote_unfolds_to_its_names_and_nothing_overflows(tmp_path):
    prose = "A long description of the works, which needs several lines."
    application = {"reference": "31/00412/FUL", "site": prose, "proposal": prose, "outcome_raw": prose}
    results = (debate.item(74), debate.item(75), debate.pack(), MinuteItem(applications=[application]))
    views = "".join(result._repr_html_() for result in results)
    page = tmp_path / "views.html"
    page.write_text(f'<!doctype html><meta charset="utf-8"><main style="width: 700px">{views}</main>', "utf-8")
    with chromium(tmp_path) as browser:
        browser.get(page.as_uri())
        vote = browser.find_element("css selector", ".voters")
        assert "Lost 12–24, 1 abstained" in vote.text
        assert "Hawby" not in vote.text

        vote.find_element("css selector", ".chip").click()
        assert all(name in vote.text for name in (*debate.FOR, *debate.AGAINST, "Limeby"))

        browser.execute_script("document.querySelectorAll('.voters, .rest').forEach((fold) => (fold.open = true))")
        for width in ("700px", "360px"):
            browser.execute_script("document.querySelector('main').style.width = arguments[0]", width)
            assert browser.execute_script(OVERFLOWING) == []
