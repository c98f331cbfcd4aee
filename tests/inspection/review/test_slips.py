"""An action on the review page applies once, to what is in focus, and a slip loses nothing."""

import pytest

import agendaparse
from agendaparse import models as m
from tests.corrections.changes import codes
from tests.corrections.decided_item import ITEM, pack
from tests.corrections.wordings import CLAUSES, TEXT
from tests.inspection.review.reviewing import COUNT, DELETE, ESCAPE, MOTION, PACK, TAB, html
from tests.split import joining

pytestmark = pytest.mark.extended

DECISIONS = f"{ITEM}.resolutions"
DECISION = f"{DECISIONS}[0]"
MINUTES = [
    "# CABINET", "Minutes of the meeting held on 2 April 2035", "Present: Cllr. Ash (Chair), Cllr. Elm and Cllr. Yew",
    "Kindly switch off your telephones",
    "# 1. Pier", "Councillor Elm moved that the pier be let.", "The motion was carried by 2 votes to 1.",
    "# 2. Green", "Resolved: That a bench be bought.",
]  # fmt: skip


def two_decisions():
    return pack(m.Resolution(text="that the pier be let."), m.Resolution(text="that the fees rise."))


def test_delete_takes_the_record_that_tab_has_reached(user):
    user.open(two_decisions())
    user.heading(DECISION).click()  # which selects and folds it
    user.keys(TAB + DELETE + DELETE)
    assert user.changes == [f"strike {DECISIONS}[1]"]
    assert user.find(".selected").get_dom_attribute("data-path") == f"{DECISIONS}[1]"


def test_delete_takes_nothing_after_a_click_on_the_heading_of_a_list(user):
    user.open(two_decisions())
    user.heading("minutes[0].items[0]").click()
    user.heading(DECISIONS).click()
    user.keys(DELETE)
    assert user.changes == []


def test_delete_takes_nothing_that_is_out_of_view(user):
    user.open()
    user.heading("agenda[0]").click()
    user.fact("rag_tables[0].rows[0].cells")
    user.keys(DELETE)
    assert user.changes == []


@pytest.mark.parametrize("write", [joining.pdf, html])
def test_delete_takes_nothing_after_a_click_on_shaded_text(user, write):
    user.open(write(MINUTES))
    user.heading(ITEM).click()
    user.click_text("Kindly")
    assert "Text in no field" in user.find("#here").text
    user.keys(DELETE)
    assert user.changes == []


def test_a_double_click_makes_one_change(user):
    user.open()
    voter = f"{MOTION}.vote.abstentions.people[0]"
    user.double_click(user.button(voter, "Delete"))
    assert user.changes == [f"strike {voter}"]
    user.double_click(user.button("membership", "Add"))
    user.keys("Bo Elm")
    assert user.changes == [f"strike {voter}", "add membership[1]"]
    user.find("#status").click()
    user.double_click(user.find("#changes .act"))
    assert [member.person.name for member in user.corrected().membership] == ["Ann Ash", "Bo Elm"]
    assert user.changes == ["add membership[1]"]


def test_a_key_that_is_held_down_undoes_one_change(user):
    user.open()
    user.paste("meeting.venue", "The Quay")
    user.paste(COUNT, "1")
    user.find("#status").click()
    user.browser.execute_script("arguments[0].focus()", user.find("#changes .act"))
    enter = {"type": "keyDown", "key": "Enter", "text": "\r", "windowsVirtualKeyCode": 13}
    for is_repeat in (False, True, True):
        user.browser.execute_cdp_cmd("Input.dispatchKeyEvent", {**enter, "autoRepeat": is_repeat})
    assert user.changes == [f"correct {COUNT}"]


def test_an_added_minute_is_deleted_and_restored_with_its_decision(user):
    minute = "minutes[0].items[1]"
    user.open()
    user.press("minutes[0].items", "Add")
    user.paste(f"{minute}.title", "Kiosk")
    user.press(f"{minute}.resolutions", "Add")
    user.keys("to let it")
    user.browser.execute_script("arguments[0].focus()", user.heading(minute))
    user.keys(DELETE + DELETE)
    headline = user.heading(minute).find_element("css selector", ".headline")
    assert (headline.value_of_css_property("text-decoration-line"), user.changes) == ("line-through", [])
    user.press(minute, "Restore")
    user.find("#status").click()
    user.find("#changes .act").click()  # Undo only deletes it too
    user.keys(ESCAPE)
    user.press(minute, "Restore")
    added = user.corrected().minutes[0].items[1]
    assert (added.title, [decision.text for decision in added.resolutions]) == ("Kiosk", ["to let it"])


def add_clause(user, decision, label, text):
    user.press(f"{decision}.clauses", "Add")
    path = user.focused_path.rpartition(".")[0]
    user.paste(f"{path}.label", label)
    user.enter(f"{path}.text", text)
    return path


def wording(result):
    decision = result.minutes[0].items[1].resolutions[-1]
    return decision.text, [clause.text for clause in decision.clauses]


@pytest.mark.parametrize(
    ("text", "clauses", "label", "expected"),
    [
        (TEXT, CLAUSES, "c", f"{TEXT} (c) dues fall."),
        ("1. the pier be let;", [{"label": "1", "text": "the pier be let;"}], "2", "1. the pier be let; 2. dues fall."),
        ("that the pier be let.", [], "b", "that the pier be let. (b) dues fall."),
        ("that the pier be let.", [], "•", "that the pier be let. • dues fall."),
        ("that (a) dues fall.", [], "a", "that (a) dues fall."),
    ],
)
def test_an_added_clause_is_in_the_text_once(user, text, clauses, label, expected):
    user.open(pack(m.Resolution(text=text, clauses=clauses)))
    added = add_clause(user, DECISION, label, "dues fall.")
    assert user.control(f"{DECISION}.text").get_property("value") == expected
    assert wording(user.corrected()) == (expected, [*(clause["text"] for clause in clauses), "dues fall."])
    user.press(added, "Delete")
    assert user.changes == []


@pytest.mark.parametrize("write", [joining.pdf, joining.word])
def test_a_deleted_clause_that_is_added_again_is_in_its_place_once(user, write):
    printed = ["(i) the pier be let;", "(ii) the dues be waived; and", "(iii) the fees rise."]
    paper = write([*MINUTES[:-1], "RESOLVED that:", *printed])
    user.open(paper)
    user.press(f"{DECISION}.clauses[1]", "Delete")
    user.click_text("the dues")
    user.press(f"{DECISION}.clauses", "Add")
    user.enter(f"{DECISION}.clauses[3].label", "(ii)")
    result = user.corrected()
    assert wording(result) == wording(agendaparse.parse(paper))
    assert [clause.label for clause in result.minutes[0].items[1].resolutions[0].clauses] == ["i", "ii", "iii"]


@pytest.mark.parametrize("labels", [("a", "b", "c"), ("iv", "v", "ix"), ("9", "10", "11")])
def test_a_missed_clause_goes_where_its_label_belongs(user, labels):
    first, missed, last = labels
    clauses = [{"label": first, "text": "the pier be let;"}, {"label": last, "text": "the fees rise."}]
    user.open(pack(m.Resolution(text=f"that: ({first}) the pier be let; ({last}) the fees rise.", clauses=clauses)))
    user.press(f"{DECISION}.clauses", "Add")
    user.paste(f"{DECISION}.clauses[2].text", "dues fall;")
    user.paste(f"{DECISION}.clauses[2].label", missed)
    assert wording(user.corrected()) == (
        f"that: ({first}) the pier be let; ({missed}) dues fall; ({last}) the fees rise.",
        ["the pier be let;", "dues fall;", "the fees rise."],
    )


def test_a_clause_is_added_to_an_added_decision(user):
    user.open(pack())
    user.press(DECISIONS, "Add")
    user.keys("that:")
    add_clause(user, DECISION, "a", "dues fall.")
    assert wording(user.corrected()) == ("that: (a) dues fall.", ["dues fall."])


def test_a_clause_is_divided_in_two(user):
    user.open(pack(m.Resolution(text=TEXT, clauses=[{"label": "a", "text": TEXT.partition("(a) ")[2]}])))
    user.paste(f"{DECISION}.clauses[0].text", CLAUSES[0]["text"])
    add_clause(user, DECISION, "b", CLAUSES[1]["text"])
    assert user.control(f"{DECISION}.text").get_property("value") == TEXT
    assert wording(user.corrected()) == (TEXT, [clause["text"] for clause in CLAUSES])


@pytest.mark.parametrize(("ayes", "warning"), [("20", "21 voted, but 3 listed as present."), ("1", None)])
def test_a_count_above_the_attendance_has_a_warning(user, ayes, warning):
    user.open(html(MINUTES))
    user.paste(COUNT, ayes)
    assert [note.text for note in user.find_all("#groups .doubt")] == ([warning] if warning else [])
    assert ("vote-count-mismatch" in codes(user.corrected())) == bool(warning)


@pytest.mark.parametrize(
    ("typed", "expected"), [("Ann Ash", (None, "Ann Ash", ())), ("Reeve Ann Ashe QQ", ("Reeve", "Ann Ashe", ("QQ",)))]
)
def test_an_office_and_letters_stay_only_if_they_are_left_in(user, typed, expected):
    member = m.Member(person=m.Person(name="Ann Ash", office="Reeve", post_nominals=("QQ",)))
    user.open(PACK.model_copy(update={"membership": (member,)}))
    assert user.control("membership[0].person").get_property("value") == "Reeve Ann Ash QQ"
    user.paste("membership[0].person", typed)
    person = user.corrected().membership[0].person
    assert (person.office, person.name, person.post_nominals) == expected
