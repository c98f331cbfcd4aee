"""The model's records follow the conventions of the rules: comments on applications, and the body that meets."""

import pytest

from tests.model_reader.samples import MINUTES, MINUTES_ANSWER, parse, with_minute

GARAGE = "31/0402/FUL - 9 Mill Lane - Erection of a garage."
CASE = {"reference": "@31/0402/FUL", "site": "@9 Mill Lane"}


@pytest.mark.parametrize(
    ("printed", "quoted", "expected"),
    [
        ("Those who had seen it were content.", "@were content.", (None, "were content")),
        ("No objection, if the hedge is kept.", "@No objection", (None, "No objection, if the hedge is kept")),
        (
            "No objection. The district let it through.",
            "@No objection. ... @through.",
            (None, "No objection. The district let it through"),
        ),
    ],
    ids=["only the model", "the rules have more", "the model has more"],
)
def test_a_comment_is_given_without_an_outcome(tmp_path, printed, quoted, expected):
    pack = with_minute(f"{GARAGE} {printed}", {"applications": [CASE | {"outcome_words": quoted}]}, tmp_path)
    (case,) = pack.minutes[0].item(4).applications
    assert (case.outcome, case.outcome_raw) == expected


def test_a_heading_gives_its_result_to_each_application_below(tmp_path):
    text = "Waved through by the district\n\nA porch for 2 Quay Street\n\nA shed for Mill Farm"
    cases = [{"site": f"@{site}", "outcome_words": "@Waved through"} for site in ("2 Quay Street", "Mill Farm")]
    found = with_minute(text, {"applications": cases}, tmp_path).minutes[0].item(4).applications
    assert [case.outcome_raw for case in found] == ["Waved through"] * 2


@pytest.mark.parametrize(
    ("sentence", "is_decision"),
    [("No objection.", False), ("It was agreed to object.", True), ("The kiosk got the nod.", True)],
)
def test_a_bare_comment_is_no_decision(tmp_path, sentence, is_decision):
    fields = {"applications": [CASE], "narrative_decisions": [f"@{sentence}"]}
    item = with_minute(f"{GARAGE} {sentence}", fields, tmp_path).minutes[0].item(4)
    assert [decision.text for decision in item.resolutions] == ([sentence] if is_decision else [])


@pytest.mark.parametrize(
    ("words", "committee"),
    [
        ("AGM", "Parks Committee"),
        ("Annual General Meeting", "Parks Committee"),
        ("Annual Town Meeting", "Annual Town Meeting"),
    ],
)
def test_a_kind_of_meeting_is_no_body(tmp_path, words, committee):
    text = f"{MINUTES}\nThis was the {words}.\n"
    assert parse(text, MINUTES_ANSWER | {"committee": f"@{words}"}, tmp_path).minutes[0].committee == committee
