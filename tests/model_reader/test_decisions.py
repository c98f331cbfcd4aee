"""The decisions and declarations of a minute that a model has read."""

import pytest

from tests.model_reader.samples import with_minute

pytestmark = pytest.mark.extended

APPROVED = "The Committee approved the budget."
MOVED = "Councillor Ash moved, seconded by Councillor Fir, that the pier be let. This was carried."
MOTION = {"text": "@that the pier be let.", "mover": "@Ash^Ash moved", "outcome": "carried"}
MOTION |= {"outcome_words": "@carried"}
FLOATED = {"mover": "@Ann Ash^floated", "outcome": "carried", "outcome_words": "@went through"}


@pytest.fixture
def read(tmp_path):
    return lambda text, fields, *later: with_minute(text, fields, tmp_path, *later)


def decisions(item):
    return [(one.basis, one.text, one.motion_index) for one in item.resolutions]


CASES = {
    "an earlier answer keeps the rules' decisions": (
        f"{APPROVED}\n\n{MOVED}",
        {"resolutions": [], "motions": [MOTION]},
        [("narrative", APPROVED, None), ("motion", "that the pier be let.", 0)],
    ),
    "silent on motions": (MOVED, {"resolutions": []}, [("motion", "that the pier be let.", 0)]),
    "a denied motion": (MOVED, {"motions": []}, [("motion", "that the pier be let.", 0)]),
    "a cue inside the rules' sentence": (
        APPROVED,
        {"resolutions": [{"cue": "@approved", "text": "@the budget."}]},
        [("cue", "the budget.", None)],
    ),
    "a cue for the rules' motion": (
        MOVED,
        {"resolutions": [{"cue": "@carried", "text": MOTION["text"]}], "motions": [MOTION]},
        [("cue", "that the pier be let.", 0)],
    ),
    "stated to have no narrative": (APPROVED, {"narrative_decisions": []}, []),
    "the model's narrative, in printed order": (
        "The kiosk got the nod.\n\nRESOLVED that the pier be let.",
        {"narrative_decisions": ["@The kiosk got the nod.", "@RESOLVED that the pier be let."]},
        [("narrative", "The kiosk got the nod.", None), ("cue", "that the pier be let.", None)],
    ),
    "the model's motion": (
        "Ann Ash floated a new kiosk, and it went through.",
        {"motions": [FLOATED | {"text": "@a new kiosk"}]},
        [("motion", "a new kiosk", 0)],
    ),
    "a motion without wording": (
        "Trade is brisk. Ann Ash floated a new kiosk, and it went through.",
        {"motions": [FLOATED]},
        [("motion", "Ann Ash floated a new kiosk, and it went through.", 0)],
    ),
    "an amendment": (
        "Ann Ash floated a smaller kiosk, and it went through.",
        {"motions": [FLOATED | {"kind": "amendment"}]},
        [],
    ),
    "the conduct of the debate": (
        "Ann Ash floated that the question be put, and it went through.",
        {"motions": [FLOATED | {"text": "@that the question be put", "kind": "procedural"}]},
        [],
    ),
}


@pytest.mark.parametrize(("text", "fields", "expected"), CASES.values(), ids=CASES)
def test_each_decision_is_given_once_with_its_basis(read, text, fields, expected):
    pack = read(text, fields)
    assert decisions(pack.minutes[0].item(4)) == expected
    assert ("model-disagrees" in pack.quality.reasons) == (fields == {"motions": []})


def test_the_rules_decisions_follow_a_heading_that_only_the_model_found(read):
    text = f"{APPROVED}\n\nThe talk turned to the harbour.\n\n{APPROVED}"
    pack = read(text, {"resolutions": []}, {"title": "@the harbour", "resolutions": []})
    assert [decisions(item) for item in pack.minutes[0].items[3:]] == [[("narrative", APPROVED, None)]] * 2


def test_a_motion_that_the_model_lists_under_the_parent_is_one_decision(read):
    pack = read(
        f"First came the harbour.\n\n{MOVED}", {"motions": [MOTION]}, {"title": "@the harbour", "sub_item": True}
    )
    assert [decisions(item) for item in pack.minutes[0].items[3:]] == [[("motion", "that the pier be let.", 0)], []]


@pytest.mark.parametrize(
    ("text", "pointers", "expected"),
    [
        (
            "Up spoke Ed Yew, with a personal interest in item 2 as a tenant. He left the room. "
            "Up spoke Flo Box, with a pecuniary interest in item 3 as a painter. Councillor Fir left the room.",
            [("Ed Yew", "as a tenant"), ("Flo Box", "as a painter")],
            [("personal", ("2",), True), ("pecuniary", ("3",), None)],
        ),
        (
            "Up spoke Ed Yew, with a personal interest in item 2, and Flo Box, a painter, who left the room.",
            [("Ed Yew", "a personal interest in item 2"), ("Flo Box", "a painter")],
            [("personal", ("2",), None), (None, (), None)],
        ),
        (
            "Up spoke Ed Yew and Flo Box, with a personal interest in item 2 as tenants. Flo Box left the room.",
            [("Ed Yew", "as tenants"), ("Flo Box", "as tenants")],
            [("personal", ("2",), None), ("personal", ("2",), True)],
        ),
    ],
    ids=["one paragraph", "one sentence", "together"],
)
def test_a_declaration_gets_only_its_own_details(read, text, pointers, expected):
    pack = read(text, {"declarations": [{"name": f"@{name}", "interest": f"@{words}"} for name, words in pointers]})
    assert [(one.kind, one.items, one.withdrew) for one in pack.minutes[0].item(4).declarations] == expected


@pytest.mark.parametrize(("decisions", "is_reported"), [(["@The accounts were approved."], False), ([], True)])
def test_a_decision_that_is_filed_under_the_parent_was_extracted(tmp_path, decisions, is_reported):
    text = "(a) Insurance – The quotes are late.\n\n(b) The accounts were approved."
    sub_item = {"number": "@(a)", "title": "@Insurance", "sub_item": True, "narrative_decisions": []}
    pack = with_minute(text, {"narrative_decisions": decisions}, tmp_path, sub_item)
    assert any(note.code == "decision-unclaimed" for note in pack.diagnostics) == is_reported
