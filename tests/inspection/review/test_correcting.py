"""Corrections, from the keys that are pressed on the review page, through its Save button, to the result."""

import json

import pytest

import agendaparse
from agendaparse.corrections import with_corrections
from agendaparse.corrections.find import steps_of, value_at
from agendaparse.errors import UsageError
from tests.cli.commands import run
from tests.inspection.review.reviewing import BACKSPACE, CONTROL, COUNT, ENTER, ESCAPE, MOTION, PACK, TAB, html
from tests.split import joining

pytestmark = pytest.mark.extended

ROW = "rag_tables[0].rows[0]"
TABLE = "minutes[0].items[0].tables[0]"
DECISION = "minutes[0].items[0].resolutions[0]"
NOTED = "That the report be noted."
MINUTES = [
    "# CABINET", "Minutes of the meeting held on 2 April 2035", "Present: Councillors Ash (Chair), Elm, Oak and Yew",
    "# 1. Pier", "Councillor Elm moved, seconded by Councillor Ash, that the pier be let.",
    "The motion was carried on a recorded vote.", "For: Councillors Ash and Elm", "Against: Councillor Yew",
    "Abstained: Councillor Oak", f"RESOLVED: {NOTED}",
    "# 2. Lamps", "The Clerk described the new lamps along the harbour wall.",
    "# 3. Fees", "Councillor Oak moved, seconded by Councillor Yew, that the fees rise.",
    "The motion was carried on a recorded vote.", "For: Councillors Oak, Yew and Ash", "Against: Councillor Elm",
]  # fmt: skip

# The path of a field, what is typed over it, and the value in the result.
RIGHT_ENTRIES = [
    ("meeting.committee", " Pier Committee ", "Pier Committee"),
    ("meeting.date", "05/11/2032", "2032-11-05"),
    ("meeting.time", "18:30", "18:30"),
    ("meeting.kind", "annual", "annual"),
    ("meeting.supplement", "yes", True),
    ("meeting.notices", f"No cats{ENTER}No bikes", ["No cats", "No bikes"]),
    ("membership[0].role", "co_opted", "co_opted"),
    ("agenda[0].number", "", None),
    ("agenda[0].pages", "5 to 12", {"first": 5, "last": 12}),
    (COUNT, "0", 0),
    (f"{MOTION}.seconder", "Elm", {"name": "Elm", "office": None, "post_nominals": [], "raw": None, "where": []}),
    (f"{MOTION}.proposer", "", None),
    (f"{MOTION}.vote.ayes.people[0].name", "Ashe", "Ashe"),
    (f"{DECISION}.text", "That the pier be re\u2011let.", "That the pier be re\u2011let."),
    (f"{TABLE}.rows[0][0]", "Tar", "Tar"),
    (f"{TABLE}.colours[0][0]", "Amber", "amber"),
    (f"{ROW}.cells", "", {"Note": ""}),
    (f"{ROW}.ratings", "", {"Time": "green"}),
    ("rag_tables[0].summary", "2", {"red": 2, "green": 0}),
]
WRONG_ENTRIES = [
    ("meeting.date", "31/02/2031", "date that exists"),
    ("meeting.date", "04/03/19", "four digits"),
    ("meeting.published", "31/02/2031", "date that exists"),
    *((COUNT, text, "whole number, 0 or more") for text in ("ten", "-3", "2.5", "12x", "9" * 20)),
    ("agenda[0].level", "", "whole number"),
    ("agenda[0].title", " ", "cannot be empty"),
    ("agenda[0].pages", "9-2", "range"),
    ("agenda[0].pages", "ten", "range"),
    ("membership[0].person", "", "cannot be empty"),
    (f"{MOTION}.vote.ayes.people[0].name", "", "cannot be empty"),
    (f"{DECISION}.motion_index", "7", "carried motion"),
    (f"{ROW}.ratings", "purple", "Choose one of: red, amber"),
    ("rag_tables[0].summary", "many", "whole number"),
]
everywhere = pytest.mark.parametrize("browser", ["chromium", "firefox"], indirect=True)


def value_in(pack, path):
    return value_at(pack.model_dump(mode="json"), steps_of(path))


@everywhere
def test_every_type_of_field_is_corrected_and_reopened(user):
    user.open()
    for path, text, _ in RIGHT_ENTRIES:
        user.enter(path, text)
    file = user.save()
    pack = user.corrected(file)
    assert {path: value_in(pack, path) for path, *_ in RIGHT_ENTRIES} == {
        path: value for path, _, value in RIGHT_ENTRIES
    }
    user.open(corrections=file)
    assert user.find("#status").text == f"{len(RIGHT_ENTRIES)} changes, saved"
    assert user.corrected() == pack


@everywhere
def test_a_wrong_entry_has_a_message_and_changes_nothing(user):
    user.open()
    user.enter("meeting.venue", "The Quay")
    for path, text, message in WRONG_ENTRIES:
        user.enter(path, text)
        user.find("#title").click()
        assert message in user.problem(path), text
    assert f"{len({path for path, *_ in WRONG_ENTRIES})} refused" in user.find("#status").text
    assert [correction.path for correction in user.corrected().corrections] == ["meeting.venue"]


@everywhere
def test_a_time_that_is_partly_deleted_is_refused(user):
    user.open()
    user.control("meeting.time").send_keys(BACKSPACE)
    assert "complete time" in user.problem("meeting.time")
    assert user.is_warned_on_leaving()
    assert not user.find("#save").is_displayed()


@everywhere
def test_a_record_is_added_without_a_click_and_saved_only_with_its_name(user):
    user.open()
    user.press("membership", "Add")
    assert (user.focused_path, user.focused.get_property("value")) == ("membership[1].person", "")
    user.find("#edit").click()
    user.find("#save").click()
    assert (user.focused_path, user.problem("membership[1].person")) == (
        "membership[1].person",
        "This cannot be empty.",
    )
    assert user.find("#status").text == "1 change, not saved"
    user.keys("Bo Elm")
    assert [(member.person.name, member.role) for member in user.corrected().membership[1:]] == [("Bo Elm", "member")]


@everywhere
def test_a_click_straight_after_typing_opens_the_record_below(user):
    user.open()
    for text in ("A committee with a long name " * 3, ""):
        user.enter("membership[0].person", text)
        record = user.find('[data-path="agenda[0]"]')
        user.browser.execute_script("arguments[0].open = false", record)
        record.find_element("css selector", "summary").click()
        assert record.get_property("open")


def test_a_wrong_entry_brings_back_the_last_right_one(user):
    user.open()
    for text in ("7", "", "8x"):
        user.enter(COUNT, text + TAB if text else "")
        user.find("#title").click()
    assert value_in(user.corrected(), COUNT) == 7
    user.enter(COUNT, "8")
    assert (user.problem(COUNT), value_in(user.corrected(), COUNT)) == ("", 8)


def test_only_a_field_that_may_be_empty_has_a_blank_choice(user):
    user.open()
    paths = ("membership[0].role", "meeting.supplement", "meeting.kind")
    assert [len(user.fact(path).find_elements("css selector", '[value=""]')) for path in paths] == [0, 0, 1]


def test_a_file_with_a_blank_role_is_shown_and_repaired(user, tmp_path):
    change = {
        "action": "correct",
        "path": "membership[0].role",
        "read": "chair",
        "record": {"person": {"name": "Ann Ash"}},
    }
    (tmp_path / "old.json").write_text(json.dumps({"sha256": "0" * 64, "changes": [change]}))
    user.open(corrections=tmp_path / "old.json", correcting=False)
    user.find("#save").click()
    assert "Choose one of" in user.problem("membership[0].role")
    user.enter("membership[0].role", "member")
    assert user.corrected().membership[0].role == "member"


def test_tabbing_through_the_fields_changes_nothing(user):
    user.open()
    for path in ("meeting.council", f"{MOTION}.text", f"{TABLE}.rows", f"{ROW}.cells", "rag_tables[0].summary"):
        user.control(path).click()
        user.keys(TAB * 12)
    assert not user.find("#status").is_displayed()
    assert not user.is_warned_on_leaving()


def test_leaving_is_questioned_whenever_something_is_not_saved(user):
    user.open()
    user.enter("meeting.venue", "T")
    assert user.is_warned_on_leaving()
    user.press("membership", "Add")
    user.keys("Bo Elm")
    user.save(press=lambda: user.focused.send_keys(CONTROL, "s"))
    assert (user.is_warned_on_leaving(), user.find("#status").text) == (False, "2 changes, saved")
    user.enter("membership[1].ward", "Quay")
    assert (user.is_warned_on_leaving(), user.find("#status").text) == (True, "2 changes, not saved")


@pytest.mark.parametrize(("path", "old", "new"), [(COUNT, "4", "5"), (f"{MOTION}.proposer", "Ash", "Elm")])
def test_the_old_value_is_put_back_after_reopening(user, tmp_path, path, old, new):
    user.open()
    user.enter(path, new)
    user.open(corrections=user.save())
    assert not user.is_warned_on_leaving()
    user.enter(path, old)
    assert (user.is_warned_on_leaving(), user.find("#save").text) == (True, "Save without corrections")
    assert user.corrected(user.save()) == PACK
    assert user.corrected(tmp_path) == PACK  # the folder has both files


def test_a_missing_meeting_is_added(user):
    user.open(PACK.model_copy(update={"meeting": None}))
    user.find("#groups > .act").click()
    user.keys("Orle Town Council")
    user.open(user.paper, corrections=user.save())
    assert user.corrected().meeting.council == "Orle Town Council"


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("write", [joining.pdf, joining.word, html, joining.markdown])
def test_a_voter_is_moved_and_another_minutes_decision_is_added(user, write):
    user.open(write(MINUTES))
    user.press(f"{MOTION}.vote.abstentions.people[0]", "Delete")
    user.press(f"{MOTION}.vote.ayes.people", "Add")
    user.keys("Oak")
    user.press("minutes[0].items[1].resolutions", "Add")
    user.keys(NOTED)
    user.open(user.paper, corrections=user.save())
    pier, lamps, _ = user.corrected().minutes[0].items
    vote = pier.motions[0].vote
    assert [[person.name for person in side.people] for side in (vote.ayes, vote.abstentions)] == [
        ["Ash", "Elm", "Oak"],
        [],
    ]
    assert [decision.text for decision in lamps.resolutions] == [NOTED]


def test_a_record_is_added_beside_a_like_one_until_the_parser_finds_it(user):
    user.open()
    user.press("minutes[0].items[0].resolutions", "Add")
    user.keys("That the pier be re-let soon.")
    user.press(f"{MOTION}.vote.ayes.people", "Add")
    user.keys("Ash")
    user.press("membership", "Add")
    user.keys("Ann Ash")
    file = user.save()
    pack = user.corrected(file)
    assert [len(value_in(pack, change.path.rpartition("[")[0])) for change in pack.corrections] == [2, 2, 2]

    as_now_parsed = pack.model_copy(update={"corrections": ()})
    again = with_corrections(as_now_parsed, file)
    assert (again.minutes, again.membership, again.corrections) == (pack.minutes, pack.membership, ())


def test_a_click_fills_in_only_the_next_record_that_is_added(user):
    def click_text():
        user.browser.find_element("xpath", "//*[@id='pages']//p[starts-with(., 'The Clerk')]").click()

    def add(path, typed=""):
        user.press(path, "Add")
        filled = user.focused.get_property("value")
        user.keys(typed)
        return filled

    user.open(joining.markdown(MINUTES), correcting=False)
    click_text()
    user.find("#edit").click()
    assert add("membership", "Before") == ""
    click_text()
    assert add("minutes[0].items[1].actions") == "The Clerk described the new lamps along the harbour wall."
    assert add("membership", "After") == ""
    click_text()
    user.keys(ESCAPE)
    assert add("membership", "Dropped") == ""
    click_text()
    user.find("#find").send_keys("lamps")  # which hides the text that was clicked
    assert add("membership", "Sought") == ""
    click_text()
    assert add("membership", "Unprinted") == ""  # a sentence is no name
    click_text()
    assert add("membership", "The Clerk") == ""
    assert [member.person.name for member in user.corrected().membership if member.where] == ["The Clerk"]


def test_the_corrections_of_another_paper_are_an_error(tmp_path):
    file = tmp_path / "saved" / "other.json"
    file.parent.mkdir()
    file.write_text(json.dumps({"sha256": "1" * 64, "changes": []}))
    with pytest.raises(UsageError, match="corrections for another paper"):
        agendaparse.review(PACK, corrections=file)
    with pytest.warns(agendaparse.AgendaParseWarning, match="only corrections for other papers"):
        assert agendaparse.review(PACK, corrections=file.parent) == agendaparse.review(PACK)
    (tmp_path / "minutes.md").write_bytes(joining.markdown(MINUTES))
    ran = run("review", str(tmp_path / "minutes.md"), "--corrections", str(file), "-o", str(tmp_path / "page.html"))
    assert (ran.exit_code, (tmp_path / "page.html").exists()) == (2, False)
    ran = run("parse", str(tmp_path / "minutes.md"), "--corrections", str(file))
    assert ran.exit_code == 0
    assert "No corrections are applied to 'minutes.md'" in ran.stderr
