"""The review page shows what follows from a change, and `parse` gives the same."""

import pytest

from agendaparse import models as m
from tests.corrections.changes import codes
from tests.corrections.decided_item import ITEM, pack
from tests.corrections.wordings import CLAUSES, CORRECTED_CLAUSES, CORRECTED_TEXTS, TEXT
from tests.inspection.review.reviewing import DELETE, DOWN, ENTER, ESCAPE, html
from tests.split import joining

pytestmark = pytest.mark.extended

BENCH, PLAQUE = "that a bench be bought.", "that a plaque be bought for the bench"
DECISIONS, MOTION = f"{ITEM}.resolutions", f"{ITEM}.motions[0]"
DECISION = f"{DECISIONS}[0]"
VOTE = {"ayes": {"count": 2, "people": [{"name": "Ash"}, {"name": "Elm"}]}, "noes": {"people": [{"name": "Oak"}]}}
MINUTES = [
    "# CABINET", "Minutes of the meeting held on 2 April 2035", "Present: Councillors Ash (Chair), Elm and Yew",
    "# 1. Pier", "The Clerk described the pier.",
    "# 2. Green", "Members discussed the green.", "Resolved: That a bench be bought.",
]  # fmt: skip


def item_of(result):
    return result.minutes[0].items[1]


def value_of(user, path):
    return user.control(path).get_property("value")


def test_a_decision_is_added_beside_a_like_one(user):
    user.open(pack(m.Resolution(text=BENCH, basis="narrative")))
    user.press(DECISIONS, "Add")
    user.paste(f"{DECISIONS}[1].text", PLAQUE)
    user.open(user.paper, corrections=user.save())
    assert user.find("#status").text == "1 change, saved"
    assert [decision.text for decision in item_of(user.corrected()).resolutions] == [BENCH, PLAQUE]


def test_a_text_and_its_clauses_have_one_wording(user):
    user.open(pack(m.Resolution(text=TEXT, clauses=CLAUSES)))
    paths = [f"{DECISION}.clauses[{index}]" for index in range(len(CLAUSES))]
    for text, clauses in CORRECTED_TEXTS:
        user.paste(f"{DECISION}.text", text)
        kept = [path for path in paths if "goes" not in user.fact(path).get_dom_attribute("class")]
        assert [value_of(user, f"{path}.text") for path in kept] == clauses
    user.paste(f"{DECISION}.text", TEXT)
    for index, words, text in CORRECTED_CLAUSES:
        user.paste(f"{paths[index]}.text", words)
        assert value_of(user, f"{DECISION}.text") == text
        user.paste(f"{paths[index]}.text", CLAUSES[index]["text"])


@pytest.mark.parametrize(("index", "text"), [(0, "that: (b) the fees rise."), (1, "that: (a) the pier be let;")])
def test_the_words_of_a_deleted_clause_leave_the_text(user, index, text):
    user.open(pack(m.Resolution(text=TEXT, clauses=CLAUSES)))
    user.press(f"{DECISION}.clauses[{index}]", "Delete")
    assert value_of(user, f"{DECISION}.text") == text
    user.paste(f"{DECISION}.clauses[{1 - index}].text", "dues fall.")
    file = user.save()
    (decision,) = item_of(user.corrected(file)).resolutions
    assert decision.text == f"that: ({'ba'[index]}) dues fall."
    assert [clause.text for clause in decision.clauses] == ["dues fall."]

    user.open(user.paper, corrections=file)
    user.press(f"{DECISION}.clauses[{index}]", "Restore")
    assert value_of(user, f"{DECISION}.text") == TEXT.replace(CLAUSES[1 - index]["text"], "dues fall.")


def test_a_text_stays_if_the_user_typed_it_or_deletes_all_its_clauses(user):
    user.open(pack(m.Resolution(text=TEXT, clauses=CLAUSES)))
    for index in range(len(CLAUSES)):
        user.press(f"{DECISION}.clauses[{index}]", "Delete")
    assert value_of(user, f"{DECISION}.text") == TEXT
    user.paste(f"{DECISION}.text", BENCH)
    user.press(f"{DECISION}.clauses[0]", "Restore")
    assert value_of(user, f"{DECISION}.text") == BENCH


def test_a_decision_goes_and_comes_with_its_motion(user):
    motions = (m.Motion(text=BENCH, outcome="carried"), m.Motion(text=PLAQUE, outcome="lost"))
    user.open(pack(m.Resolution(text=BENCH, basis="motion", motion_index=0), motions=motions))
    user.paste(f"{MOTION}.outcome", "lost")
    assert "Goes, because its motion is not carried." in user.heading(DECISION).text
    user.paste(f"{ITEM}.motions[1].outcome", "carried")
    assert user.find(".gained").text == f"{PLAQUE}\nAdded, because its motion is carried."
    assert [(decision.text, decision.motion_index) for decision in item_of(user.corrected()).resolutions] == [
        (PLAQUE, 1)
    ]


@pytest.mark.parametrize(
    ("field", "typed", "warning", "code"),
    [
        ("vote.ayes.count", "430", "430 counted for, but 2 named.", "vote-count-mismatch"),
        ("vote.noes.people[0].name", "Ash", "Ash is named on more than one side.", "voter-on-two-sides"),
        ("outcome", "lost", "The outcome is lost, but 2 voted for and 1 against.", "vote-outcome-mismatch"),
    ],
)
def test_a_vote_that_contradicts_itself_has_a_warning(user, field, typed, warning, code):
    user.open(pack(motions=(m.Motion(text=BENCH, outcome="carried", vote=VOTE),)))
    user.paste(f"{MOTION}.{field}", typed)
    assert warning in user.fact(MOTION).get_property("textContent")
    assert user.find("#warnings").text == "1 warning"
    assert f"motion 1: {BENCH}" in user.find("#changes li").get_property("textContent")
    assert codes(user.corrected()) == [code]


def test_the_list_of_changes_shows_the_words_that_differ(user):
    user.open(pack(m.Resolution(text=TEXT)))
    user.paste(f"{DECISION}.text", TEXT.replace("let", "sold"))
    listed = user.find("#changes .headline").get_property("textContent")
    assert listed == "…the pier be let; and (b) the… → …the pier be sold; and (b) the…"


def test_a_motion_loses_the_words_that_it_had_from_a_deleted_decision(user):
    motion = m.Motion(kind="substantive", text=BENCH, outcome="carried")
    user.open(pack(m.Resolution(text=BENCH, motion_index=0), motions=(motion,)))
    user.press(DECISION, "Delete")
    assert value_of(user, f"{MOTION}.text") == ""
    assert item_of(user.corrected()).motions[0].text is None


def test_a_date_is_read_day_first_and_shown_in_words(user):
    user.open()
    for typed in ("10012025", "10/1/2025", "10.01.2025", "Friday 10th Jan 2025", "10th of January 2025", "2025-01-10"):
        user.paste("meeting.date", typed)
        assert user.fact("meeting.date").find_element("css selector", ".reading").text == "10 January 2025", typed
    for typed in ("32/01/2025", "10/13/2025", "10 Foo 2025", "10/01/1025", "10/01/9999"):
        user.paste("meeting.date", typed)
        assert "The value is not changed." in user.problem("meeting.date"), typed


@pytest.mark.parametrize("path", ["membership[0].person", "minutes[0].items[0].motions[0].vote.ayes.people[0].name"])
@pytest.mark.parametrize("typed", ["Cllr. Di Fir OBE", "Cllr.Di Fir OBE"])
def test_a_title_is_not_a_part_of_the_name(user, path, typed):
    user.open()
    user.enter(path, typed)
    result = user.corrected()
    people = (result.membership[0].person, result.minutes[0].items[0].motions[0].vote.ayes.people[0])
    assert ("Cllr.", "Di Fir", ("OBE",)) in [(person.office, person.name, person.post_nominals) for person in people]


def test_the_arrows_move_between_facts_and_escape_leaves_a_field(user):
    user.open(pack(m.Resolution(text=BENCH)))
    user.browser.execute_script("arguments[0].focus()", user.heading(DECISION))
    user.keys(DOWN)
    assert user.focused_path == f"{DECISION}.kind"
    user.keys(ENTER)
    assert user.focused.tag_name == "select"
    user.keys(DOWN)
    assert user.focused_path == f"{DECISION}.to"
    user.keys(ENTER + ESCAPE + DOWN)
    assert user.focused_path == f"{DECISION}.text"
    assert not user.find("#status").is_displayed()


@pytest.mark.parametrize("write", [joining.pdf, joining.word, html])
def test_a_click_on_a_decision_selects_it_and_cites_nothing_else(user, write):
    user.open(write(MINUTES))
    user.click_text("Resolved: That")
    user.keys(DELETE)
    user.press("minutes[0].attendance", "Add")
    user.paste("minutes[0].attendance[3].person", "Di Fir")
    result = user.corrected()
    assert (item_of(result).resolutions, len(item_of(result).paragraphs)) == ((), 2)
    assert result.minutes[0].attendance[3].where == ()


def add_attendee(user, name):
    user.press("minutes[0].attendance", "Add")
    user.paste(user.focused_path.rpartition(".")[0] + ".person", name)


def test_an_old_click_is_not_cited_although_it_has_the_name(user):
    filler = [f"Members noted letter {number} about the green." for number in range(60)]
    user.open(joining.pdf([*MINUTES, "Mr Fir, Ms Oak and Mr Bay had written.", *filler]))
    user.click_text("Mr Fir")
    user.paste("minutes[0].items[0].title", "Old pier")
    add_attendee(user, "Di Fir")
    user.click_text("Mr Fir")
    user.browser.execute_script("document.getElementById('pages').scrollBy(0, 1000)")
    add_attendee(user, "Jo Oak")
    user.click_text("Mr Fir")
    add_attendee(user, "Al Bay")
    added = {entry.person.name: bool(entry.where) for entry in user.corrected().minutes[0].attendance}
    assert (added["Di Fir"], added["Jo Oak"], added["Al Bay"]) == (False, False, True)


def test_typing_replaces_the_words_of_a_click(user):
    user.open(joining.pdf(MINUTES))
    flag = "to fly a flag"
    for words, path, typed in (("Green", "minutes[0].attendance", "Di Fir"), ("Resolved", DECISIONS, flag)):
        user.click_text(words)
        user.press(path, "Add")
        user.keys(typed)
    result = user.corrected()
    attendee, decision = result.minutes[0].attendance[-1], item_of(result).resolutions[-1]
    assert (attendee.person.name, attendee.where) == ("Di Fir", ())
    assert (decision.kind, decision.text, decision.where) == ("resolved", flag, ())


def test_a_click_serves_its_own_minute_after_a_change(user):
    user.open(joining.pdf(MINUTES))
    user.click_text("Resolved: That")
    user.keys(DELETE)
    user.press(f"{ITEM}.actions", "Add")
    (action,) = item_of(user.corrected()).actions
    assert (action.text, action.where[0].page) == ("Resolved: That a bench be bought.", 1)


@pytest.mark.parametrize(
    ("place", "words"),
    [
        ({"page": 14, "label": "12"}, "paper.pdf, printed page 12 (PDF page 14)"),
        ({"lines": (4, 6)}, "paper.pdf, lines 4-6"),
        ({"page": 2, "file": "annex.pdf"}, "annex.pdf, PDF page 2"),
    ],
)
def test_a_quote_is_cited_as_in_a_frame(user, place, words):
    item = m.AgendaItem(number="1", title="Lamps", where=[place])
    user.open(m.AgendaPack(source=m.Source(sha256="0" * 64, name="paper.pdf"), agenda=[item]))
    assert user.browser.execute_script("return quoteOf(['agenda', 0])") == f"“Lamps” (item 1, {words})"


def test_an_added_record_is_quoted_with_its_line(user):
    user.open("\n\n".join(MINUTES).encode())
    user.click_text("The Clerk described")
    user.press("minutes[0].items[0].actions", "Add")
    assert user.browser.execute_script("return quoteOf(parsePath('minutes[0].items[0].actions[0]'))").endswith(
        "line 9)"
    )
