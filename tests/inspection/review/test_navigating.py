"""The review page shows its changes, and works by keyboard and in a narrow window."""

import json

import pytest

from agendaparse.models import AgendaPack
from tests.inspection.review.reviewing import COUNT, DOWN, ENTER, ESCAPE, MOTION, PACK, SHIFT, TAB
from tests.split import joining

pytestmark = pytest.mark.extended

AYES = f"{MOTION}.vote.ayes"
TITLES = ["Carpark", "Parking", "The park", *(f"Item {number}" for number in range(60)), "Park gates"]
LONG = AgendaPack.model_validate(
    {
        "source": {"sha256": "0" * 64},
        "meeting": {"committee": "Harbour Committee"},
        "agenda": [{"title": title} for title in TITLES],
        "diagnostics": [{"code": "field-missing", "message": "Not found in the minutes: date."}],
    }
)


def test_each_change_is_listed_with_a_link_and_an_undo(user):
    user.open()
    user.enter(COUNT, "5")
    user.press("agenda[0]", "Delete")
    user.press("membership", "Add")
    user.keys("Bo Elm")
    user.enter("meeting.date", "31/02/2031")
    user.find("#status").click()
    descriptions = [line.text for line in user.find_all("#changes .headline")]
    assert descriptions == ["Refused: the entry is not valid", "4 → 5", "Deleted: 1 · Lamps", "Added: Bo Elm · member"]
    user.find_all("#changes li > :first-child")[1].click()
    assert user.focused_path == COUNT

    user.find("#status").send_keys(ENTER)
    user.keys(TAB * 2 + ENTER * 3)
    assert [correction.action for correction in user.corrected().corrections] == ["add"]
    assert user.control(COUNT).get_property("value") == "4"
    user.find("#status").send_keys(ENTER)
    user.keys(TAB * 2 + ENTER)
    assert user.find("#status").text == "0 changes, not saved"
    assert user.corrected() == PACK


def test_a_saved_correction_that_does_not_apply_is_listed_and_kept_until_it_is_undone(user, tmp_path):
    change = {"action": "correct", "path": "reports[0].title", "value": "Dues", "record": {"title": "Dews"}}
    (tmp_path / "old.json").write_text(json.dumps({"sha256": "0" * 64, "changes": [change]}))
    user.open(corrections=tmp_path / "old.json")
    assert len(json.loads(user.save().read_text())["changes"]) == 1
    user.find("#status").click()
    assert "Not applied" in user.find("#changes").text
    user.find("#changes .act").click()
    user.keys(ESCAPE)
    assert user.corrected() == PACK


def test_headings_counts_bars_and_the_title_follow_an_edit(user):
    user.open()
    user.enter("meeting.committee", "Pier Committee")
    user.enter("meeting.date", "05/11/2032")
    assert user.find("#title").text == "Pier Committee · 5 November 2032 · paper.pdf"
    assert user.browser.title.startswith("Pier Committee · 5 November 2032")

    user.enter(COUNT, "5")
    user.press(f"{AYES}.people", "Add")
    user.keys("Yew")
    assert user.heading(f"{AYES}.people").text.split() == ["People", "2"]
    user.press(f"{AYES}.people[0]", "Delete")
    assert "5 for" in user.heading(f"{MOTION}.vote").text
    assert [part.text for part in user.heading(AYES).find_elements("css selector", ".more")] == ["5", "Yew"]
    user.press(f"{AYES}.people[1]", "Delete")
    assert user.heading(f"{AYES}.people").text.split() == ["People", "0"]

    bar = user.heading("rag_tables[0].rows[0]")
    red = bar.value_of_css_property("border-left-color")
    user.enter("rag_tables[0].rows[0].status", "green")
    assert bar.value_of_css_property("border-left-color") != red
    user.enter("rag_tables[0].rows[0].status", "")
    assert bar.value_of_css_property("border-left-width") == "0px"


def test_enter_steps_through_the_matches_with_whole_words_first(user):
    user.open(LONG, correcting=False)
    user.keys("/park")
    shown = []
    for _ in range(5):
        user.keys(ENTER)
        shown.append(user.find(".selected .first").text)
    assert shown == ["The park", "Park gates", "Carpark", "Parking", "The park"]
    user.focused.send_keys(SHIFT, ENTER)
    user.keys(ESCAPE)
    assert (user.focused_path, user.find("#found").is_displayed()) == ("agenda[1]", False)


@pytest.mark.parametrize(("words", "path"), [("oak", f"{MOTION}.vote.abstentions"), ("no dogs", "meeting")])
def test_a_voter_or_a_line_of_a_list_is_found(user, words, path):
    user.open(correcting=False)
    user.keys(f"/{words}{ENTER}{ESCAPE}")
    assert user.focused_path == path


def test_a_diagnostic_is_found_and_opened_by_keyboard(user):
    user.open(LONG, correcting=False)
    user.keys(f"/not found{DOWN}{ENTER}")
    assert user.focused_path == "diagnostics[0]"


@pytest.mark.parametrize("selected", ["agenda[0]", "agenda[40]"])
def test_correct_keeps_the_place(user, selected):
    user.open(LONG, correcting=False)
    user.heading(selected).click()
    top = user.heading("agenda[40]").rect["y"]
    user.browser.execute_script("elementAt(['agenda', 40]).open = false")
    for _ in range(2):
        user.find("#edit").click()
        assert user.find('[data-path="agenda[40]"]').rect["y"] == pytest.approx(top, abs=2)
    assert user.find(".selected").get_attribute("data-path") == selected
    assert (user.focused.tag_name == "summary") == (selected == "agenda[40]")


def test_a_voters_name_has_room_in_a_narrow_window(user):
    wide = user.browser.get_window_size()
    user.browser.set_window_size(900, 700)
    try:
        user.open(joining.markdown(["# Minutes"]), pack=PACK)
        user.enter(f"{AYES}.people[0].name", "Ashby de la Warr")
        assert user.focused.size["width"] > 200
        overflow = (
            "return [...document.querySelectorAll('header, #tree')].map((box) => box.scrollWidth - box.clientWidth)"
        )
        assert user.browser.execute_script(overflow) == [0, 0]
    finally:
        user.browser.set_window_size(wide["width"], wide["height"])
