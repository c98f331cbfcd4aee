"""A decision or motion that starts in one request and ends in the next is whole."""

import pytest

import agendaparse
from tests.model_reader.samples import MINUTES, MINUTES_ANSWER, Scripted, codes, parse
from tests.readers.pdf.build import text
from tests.readers.small_pdf import make_pdf

SUBJECTS = ["Ferry", "Quay", "Pier", "Clock", "Bandstand", "Lido"]
OPENING = ["Minutes of the Harbour Committee held on 4 March 2031", "Present: Councillors Ash, Elm, Oak, Fir and Yew"]
CLAUSES = [["(a) That the dues be frozen."], ["(b) That the moorings be counted."], ["(c) That the crane be sold."]]
WHOLE = " ".join(clause for (clause,) in CLAUSES)


def read(folder, pages, first, second):
    """Parse minutes whose seventh item is on pages 7 to 9. The requests show pages 1 to 8, and 8 to 9."""
    early = [[f"{number}. {subject}", "There was no news."] for number, subject in enumerate(SUBJECTS, 1)]
    printed = [[*OPENING, *early[0]], *early[1:], ["7. Dues", *pages[0]], pages[1], [*pages[2], "8. Arcade"]]
    contents = ("".join(text(line, y=700 - 40 * row) for row, line in enumerate(page)).encode() for page in printed)
    items = [*({"title": f"@{subject}"} for subject in SUBJECTS), {"title": "@Dues", **first}]
    model = Scripted(
        part1={"kind": "minutes", "items": items}, part2={"kind": "minutes", "items": [second, {"title": "@Arcade"}]}
    )
    pack = agendaparse.parse(make_pdf(*contents), model=model, answers=folder)
    assert "items" in pack.sections[0].model.parts
    return pack, pack.minutes[0].items[6]


@pytest.mark.parametrize(
    ("cue", "second"),
    [
        ("Upshot:", {"resolutions": [{"cue": "", "text": "@(b) That the moorings ... @crane be sold."}]}),
        ("Upshot:", {"resolutions": [{"text": "@(c) That the crane be sold."}]}),
        ("Upshot:", {"narrative_decisions": ["@(b) That the moorings ... @crane be sold."]}),
        ("RESOLVED:", {"resolutions": []}),
    ],
    ids=["the rest", "only the new page", "as narrative", "from the rules"],
)
def test_a_decision_is_whole(tmp_path, cue, second):
    first = {"resolutions": [{"cue": f"@{cue}", "text": "@(a) That the dues ... @moorings be counted."}]}
    _, item = read(tmp_path, [[cue, *CLAUSES[0]], *CLAUSES[1:]], first, second)
    (decision,) = item.resolutions
    assert (decision.text, [clause.label for clause in decision.clauses]) == (WHOLE, ["a", "b", "c"])
    assert [where.page for where in decision.where] == [7, 8, 9]


def test_a_decision_that_ends_before_its_request_is_not_extended(tmp_path):
    first = {"resolutions": [{"cue": "@RESOLVED:", "text": "@(a) That the dues be frozen."}]}
    second = {"resolutions": [{"cue": "", "text": "@(c) That the crane be sold."}]}
    _, item = read(tmp_path, [["RESOLVED:", *CLAUSES[0]], *CLAUSES[1:]], first, second)
    assert [decision.text for decision in item.resolutions] == CLAUSES[0]


FLOATED = {"kind": "original", "text": "@a freeze of the dues", "mover": "@Elm^floated", "outcome_words": ""}
FELL = {"kind": "original", "mover": "", "outcome": "lost", "outcome_words": "@fell"}


def results(item):
    return [(motion.proposer and motion.proposer.name, motion.outcome) for motion in item.motions]


def test_a_result_goes_to_the_motion_of_its_kind(tmp_path):
    pages = [
        ["Elm floated a freeze of the dues.", "Oak wanted a cut instead."],
        ["There was talk."],
        ["The freeze fell."],
    ]
    amendment = {"kind": "amendment", "text": "@a cut", "mover": "@Oak^wanted"}
    _, item = read(tmp_path, pages, {"motions": [FLOATED, amendment]}, {"motions": [FELL]})
    assert results(item) == [("Elm", "lost"), ("Oak", None)]


@pytest.mark.parametrize(("own", "mover"), [({"mover": "@Oak^kiosk"}, "Oak"), ({"text": "@a new kiosk"}, None)])
def test_another_motion_takes_no_part_in_an_undecided_one(tmp_path, own, mover):
    pages = [["Elm floated a freeze of the dues."], ["There was talk."], ["Oak wanted a new kiosk, which fell."]]
    _, item = read(tmp_path, pages, {"motions": [FLOATED]}, {"motions": [FELL | own]})
    assert results(item) == [("Elm", None), (mover, "lost")]


def test_a_roll_call_is_whole(tmp_path):
    pages = [["Elm floated a freeze of the dues."], ["It fell. Keen were Elm and"], ["Oak. Not keen were Fir and Yew."]]
    first = FLOATED | {
        "outcome": "lost",
        "outcome_words": "@fell",
        "ayes": {"names": ["@Elm^Keen"]},
        "noes": {"names": []},
    }
    second = FELL | {"ayes": {"names": ["@Elm^Keen", "@Oak"]}, "noes": {"names": ["@Fir", "@Yew"]}}
    (motion,) = read(tmp_path, pages, {"motions": [first]}, {"motions": [second]})[1].motions
    sides = [[voter.name for voter in side.people] for side in (motion.vote.ayes, motion.vote.noes)]
    assert sides == [["Elm", "Oak"], ["Fir", "Yew"]]


@pytest.mark.parametrize(
    ("moved", "second"),
    [
        ("Elm floated these:", {"motions": [{"text": "@(b) That the moorings ... @crane be sold."}]}),
        ("Councillor Elm moved the following motion:", {}),
    ],
    ids=["the rest", "from the rules"],
)
def test_a_wording_is_whole(tmp_path, moved, second):
    first = {"motions": [{"mover": f"@Elm^{moved}", "text": "@(a) That the dues ... @moorings be counted."}]}
    _, item = read(tmp_path, [[moved, *CLAUSES[0]], *CLAUSES[1:]], first, second)
    assert [motion.text for motion in item.motions] == [WHOLE]


def test_an_answer_cannot_deny_what_it_was_not_shown(tmp_path):
    pages = [
        ["Councillor Elm moved a freeze of the dues."],
        ["There was talk."],
        ["The motion was lost.", "Action: Clerk to tell the fleet."],
    ]
    pack, item = read(tmp_path, pages, {"motions": [FLOATED | {"mover": "@Elm^moved"}], "actions": []}, {})
    assert (results(item), len(item.actions)) == ([("Elm", "lost")], 1)
    assert "model-disagrees" not in pack.quality.reasons
    assert "model-misquoted" not in codes(pack)


def test_a_decision_whose_cue_is_far_above_it_is_whole(tmp_path):
    first = {"resolutions": [{"cue": "@Upshot:", "text": "@(a) That the dues be frozen."}]}
    second = {"resolutions": [{"cue": "", "text": "@(a) That the dues ... @moorings be counted."}]}
    _, item = read(tmp_path, [["Upshot:", "See the next page."], *CLAUSES[:2]], first, second)
    assert [decision.text for decision in item.resolutions] == [" ".join(CLAUSES[0] + CLAUSES[1])]


def test_the_rest_of_a_decision_alone_is_no_minute(tmp_path):
    items = [{"resolutions": [{"cue": "", "text": "@Councillor Di Oak"}]}, *MINUTES_ANSWER["items"]]
    pack = parse(MINUTES, MINUTES_ANSWER | {"items": items}, tmp_path)
    assert [item.number for item in pack.minutes[0].items] == ["1", "2", "3"]


def test_what_is_printed_between_a_motion_and_its_result_stays(tmp_path):
    debate = ["Oak wanted a cut, which fell.", "Job: sweep the slipway.", "The freeze went through."]
    carried = {"kind": "original", "outcome": "carried", "outcome_words": "@went through"}
    amendment = FELL | {"kind": "amendment", "text": "@a cut", "mover": "@Oak^wanted"}
    actions = {"actions": [{"text": "@sweep the slipway."}]}
    first, second = {"motions": [FLOATED | carried, amendment]}, {"motions": [amendment, carried]}
    pages = [["Elm floated a freeze of the dues."], debate, ["There was talk."]]
    _, item = read(tmp_path, pages, first | actions, second | actions)
    assert (results(item), len(item.actions)) == ([("Elm", "carried"), ("Oak", "lost")], 1)


def test_the_rest_of_an_amendment_may_be_taken_for_an_original_motion(tmp_path):
    pages = [["Elm floated a freeze of the dues.", "Oak wanted these:", *CLAUSES[0]], CLAUSES[1], ["It fell."]]
    amendment = {"kind": "amendment", "mover": "@Oak^wanted", "text": "@(a) That the dues ... @moorings be counted."}
    rest = FELL | {"text": "@(b) That the moorings be counted."}
    _, item = read(tmp_path, pages, {"motions": [FLOATED, amendment]}, {"motions": [rest]})
    assert results(item) == [("Elm", None), ("Oak", "lost")]


def test_a_motion_with_another_seconder_is_another_motion(tmp_path):
    pages = [["Elm floated a freeze of the dues, with Oak."], ["There was talk."], ["The plan of Elm and Fir fell."]]
    first, second = FLOATED | {"seconder": "@Oak^floated"}, FELL | {"mover": "@Elm^plan", "seconder": "@Fir^plan"}
    _, item = read(tmp_path, pages, {"motions": [first]}, {"motions": [second]})
    assert results(item) == [("Elm", None), ("Elm", "lost")]


def test_where_two_parts_of_a_motion_differ_the_earlier_stands(tmp_path):
    pages = [["Elm floated a freeze of the dues."], ["There was talk."], ["So the freeze of the dues fell."]]
    second = FELL | {"text": "@the freeze of the dues"}
    (motion,) = read(tmp_path, pages, {"motions": [FLOATED]}, {"motions": [second]})[1].motions
    assert (motion.text, motion.outcome) == ("a freeze of the dues", "lost")


@pytest.mark.parametrize(("later", "severity"), [([], "info"), (["@Words that are not printed"], "warning")])
def test_a_misquotation_in_a_later_part_leaves_a_sentence_in_doubt(tmp_path, later, severity):
    pages = [["Two cranes were approved for repair."], ["There was talk."], ["Job: sweep the slipway."]]
    second = {"narrative_decisions": later, "actions": [{"text": "@sweep the slipway."}]}
    pack, _ = read(tmp_path, pages, {"narrative_decisions": []}, second)
    assert [note.severity for note in pack.diagnostics if note.code == "decision-unclaimed"] == [severity]
