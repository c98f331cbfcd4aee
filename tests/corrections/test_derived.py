"""The values that follow from a corrected one are renewed, and the checks run on the result."""

import pytest

from agendaparse import models as m
from agendaparse.corrections import correct
from tests.corrections.changes import change, codes
from tests.corrections.decided_item import ITEM, POND, pack
from tests.corrections.wordings import CLAUSES, CORRECTED_CLAUSES, CORRECTED_TEXTS, TEXT

DECISION = f"{ITEM}.resolutions[0]"
WORDED = {"text": TEXT, "clauses": CLAUSES}


def corrected_item(parsed, *changes):
    corrected = correct(parsed, changes)
    assert not [code for code in codes(corrected) if code.startswith("correction-")]
    return corrected.minutes[0].items[1]


def field(path, record, name, value):
    return change("correct", f"{path}.{name}", record=record, read=record.get(name), value=value)


@pytest.mark.parametrize(("text", "clauses"), CORRECTED_TEXTS)
def test_clauses_have_the_words_of_a_corrected_text(text, clauses):
    item = corrected_item(pack(m.Resolution(**WORDED)), field(DECISION, {"text": TEXT}, "text", text))
    assert [clause.text for clause in item.resolutions[0].clauses] == clauses


@pytest.mark.parametrize(("index", "words", "text"), CORRECTED_CLAUSES)
def test_a_text_has_the_words_of_a_corrected_clause(index, words, text):
    made = field(f"{DECISION}.clauses[{index}]", CLAUSES[index], "text", words)
    assert corrected_item(pack(m.Resolution(**WORDED)), made).resolutions[0].text == text


def added_clause(label, text):
    return change("add", f"{DECISION}.clauses", record={"text": TEXT}, value={"label": label, "text": text})


def test_the_last_clause_does_not_take_the_words_of_an_added_one():
    text = field(DECISION, {"text": TEXT}, "text", f"{TEXT.replace('pier', 'quay')} (c) dues fall.")
    (decision,) = corrected_item(pack(m.Resolution(**WORDED)), text, added_clause("c", "dues fall.")).resolutions
    assert [clause.text for clause in decision.clauses] == ["the quay be let;", "the fees rise.", "dues fall."]


def test_a_text_stays_whole_if_its_clause_is_divided():
    whole = {"label": "a", "text": TEXT.partition("(a) ")[2]}
    changes = (field(f"{DECISION}.clauses[0]", whole, "text", CLAUSES[0]["text"]), added_clause(**CLAUSES[1]))
    assert corrected_item(pack(m.Resolution(text=TEXT, clauses=[whole])), *changes).resolutions[0].text == TEXT


@pytest.mark.parametrize(
    ("printed", "typed", "present", "expected"),
    [(2, 20, 3, ["vote-count-mismatch"]), (2, 3, 3, []), (2, 20, 0, []), (20, 20, 3, [])],
)
def test_only_a_corrected_count_is_compared_with_the_attendance(printed, typed, present, expected):
    motion = {"text": "that it rain", "vote": {"ayes": {"count": printed}}}
    attendance = [{"person": {"name": name}, "status": "present"} for name in ("Ash", "Elm", "Oak")[:present]]
    minutes = m.Minutes(attendance=attendance, items=[{**POND, "motions": [motion]}])
    count = change(
        "correct", "minutes[0].items[0].motions[0].vote.ayes.count", record=motion, read=printed, value=typed
    )
    title = field("minutes[0].items[0]", POND, "title", "Duck pond")
    corrected = correct(pack().model_copy(update={"minutes": (minutes,)}), [count, title])
    assert [code for code in codes(corrected) if code.startswith("vote-")] == expected


def test_a_clause_that_is_corrected_beside_its_text_keeps_its_words():
    text = field(DECISION, {"text": TEXT}, "text", TEXT.replace("pier", "quay"))
    clause = field(f"{DECISION}.clauses[1]", CLAUSES[1], "text", "dues rise.")
    (decision,) = corrected_item(pack(m.Resolution(**WORDED)), text, clause).resolutions
    assert [clause.text for clause in decision.clauses] == ["the quay be let;", "dues rise."]


@pytest.mark.parametrize(
    ("text", "clauses", "corrected", "expected"),
    [
        ("Oil. • Let. • Go.", ["Oil.", "Let.", "Go."], "Tar. • Let. • No.", ["Tar.", "Let.", "No."]),
        ("a) Oil it. b) Go. All agreed.", ["Oil it.", "Go."], "a) Oil it. b) No. All agreed.", ["Oil it.", "No."]),
        ("a) Oil it. b) Go. All agreed.", ["Oil it.", "Go."], "a) Oil it. b) Go. Six agreed.", ["Oil it.", "Go."]),
        ("Oil it. Go.", ["Oil it.", "Go."], "Oil this. Go.", []),
        ("a) Oil it. b) Go.", ["Oil it.", "Stay."], "a) Tar it. b) Go.", []),
    ],
)
def test_a_recommendation_is_cut_where_its_labels_show_how(text, clauses, corrected, expected):
    recommendation = {"text": text, "clauses": [{"label": "•", "text": words} for words in clauses]}
    parsed = m.AgendaPack(source=m.Source(sha256="0" * 64), reports=(m.Report(recommendations=[recommendation]),))
    made = field("reports[0].recommendations[0]", {"text": text}, "text", corrected)
    assert [clause.text for clause in correct(parsed, [made]).reports[0].recommendations[0].clauses] == expected


ORIGINAL = {"kind": "original", "text": "that the pier be let"}
SUBSTANTIVE = {"kind": "substantive", "text": ORIGINAL["text"], "outcome": "carried"}
DEBATE = pack(
    m.Resolution(text=ORIGINAL["text"], basis="motion", motion_index=1),
    motions=(m.Motion(**ORIGINAL), m.Motion(**SUBSTANTIVE)),
)


def wordings(item):
    return [record.text for record in (*item.motions, *item.resolutions)]


def test_the_words_of_a_motion_reach_its_substantive_motion_and_its_decision():
    made = field(f"{ITEM}.motions[0]", ORIGINAL, "text", "that the pier be sold")
    assert wordings(corrected_item(DEBATE, made)) == ["that the pier be sold"] * 3


@pytest.mark.parametrize(("text", "decided"), [("that it be sold", "that it be sold"), (None, ORIGINAL["text"])])
def test_a_substantive_motion_keeps_the_wording_that_the_user_gave_it(text, decided):
    made = field(f"{ITEM}.motions[1]", SUBSTANTIVE, "text", text)
    assert wordings(corrected_item(DEBATE, made)) == [ORIGINAL["text"], text, decided]


def test_a_substantive_motion_keeps_the_words_of_its_decision_when_it_is_corrected_to_lost():
    decision = {"text": SUBSTANTIVE["text"], "motion_index": 0}
    parsed = pack(m.Resolution(**decision), motions=(m.Motion(**SUBSTANTIVE),))
    lost = field(f"{ITEM}.motions[0]", SUBSTANTIVE, "outcome", "lost")
    assert wordings(corrected_item(parsed, lost)) == [SUBSTANTIVE["text"]] * 2
    assert corrected_item(parsed, field(DECISION, decision, "motion_index", None)).motions[0].text is None


def test_a_decision_keeps_the_wording_that_the_user_gave_it():
    motion = field(f"{ITEM}.motions[0]", ORIGINAL, "text", "that the pier be sold")
    decision = field(DECISION, {"text": ORIGINAL["text"], "basis": "motion"}, "text", "to sell")
    assert wordings(corrected_item(DEBATE, motion, decision))[-1] == "to sell"


def test_a_corrected_deferral_is_not_derived_again():
    decision = {"text": "that the pier be let."}
    parsed = pack(m.Resolution(**decision), deferred=False)
    reworded = field(DECISION, decision, "text", "that the item be deferred.")
    emptied = change("correct", f"{ITEM}.deferred", record=POND, read=False, value=None)
    assert corrected_item(parsed, reworded).deferred is True
    assert corrected_item(parsed, reworded, emptied).deferred is None


VOTE = {"ayes": {"count": 2, "people": [{"name": "Ash"}, {"name": "Elm"}]}, "noes": {"people": [{"name": "Oak"}]}}
MOTION = f"{ITEM}.motions[0]"
CARRIED = {"text": "that it be let", "outcome": "carried"}


@pytest.mark.parametrize(
    ("made", "code"),
    [
        (change("correct", f"{MOTION}.vote.ayes.count", record=CARRIED, read=2, value=20), "vote-count-mismatch"),
        (field(f"{MOTION}.vote.noes.people[0]", {"name": "Oak"}, "name", "Ash"), "voter-on-two-sides"),
        (field(MOTION, CARRIED, "outcome", "lost"), "vote-outcome-mismatch"),
    ],
)
def test_a_correction_that_contradicts_its_vote_gets_the_usual_warning(made, code):
    corrected = correct(pack(motions=(m.Motion(**CARRIED, vote=VOTE),)), [made])
    assert [(warning.code, warning.item_index) for warning in corrected.diagnostics] == [(code, 1)]


def test_a_substantive_motion_keeps_the_wording_that_is_printed_for_it():
    motions = (m.Motion(**ORIGINAL), m.Motion(**SUBSTANTIVE | {"text": "that it be let in May"}))
    made = field(f"{ITEM}.motions[0]", ORIGINAL, "text", "that the pier be sold")
    assert wordings(corrected_item(pack(motions=motions), made)) == ["that the pier be sold", "that it be let in May"]


@pytest.mark.parametrize(("typed", "expected"), [(None, True), (False, False)])
def test_an_added_minute_is_read_for_a_deferral_unless_the_user_gave_one(typed, expected):
    minute = {"title": "Kiosk", "resolutions": [{"text": "that the item be deferred."}], "deferred": typed}
    corrected = correct(pack(), [change("add", "minutes[0].items", value=minute)])
    assert corrected.minutes[0].items[2].deferred is expected
