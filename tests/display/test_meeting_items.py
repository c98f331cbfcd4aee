"""An item of a meeting leads to its text, keeps its debate in order, and says nothing twice."""

import re

import pytest

from agendaparse import MinuteItem, Minutes
from agendaparse.display.minutes_views import MAX_COMPARED_DECISIONS
from tests.display import debate
from tests.display.pages import in_pack, in_sight, page
from tests.models import example


def test_every_item_unfolds_to_its_text():
    minutes = debate.pack().minutes[0]
    for result in (minutes, minutes.items, debate.pack()):
        for words in ("The Mayor spoke about the regatta.", "A recorded vote was taken."):
            assert words in page(result).text_content()
            assert words not in in_sight(result)
            assert words not in str(result)


@pytest.mark.parametrize(
    ("fields", "line", "folded"),
    [
        ({}, "7  Pier", None),
        ({"paragraphs": [{"text": "It leaks."}, {"text": "It is old."}]}, "7  Pier · 5 words", "It is old."),
        ({"tables": [{"rows": [["Paint", "£40"]]}]}, "7  Pier · 1 table", "£40"),
    ],
)
def test_an_item_without_business_takes_one_line_that_says_what_it_holds(fields, line, folded):
    minutes = Minutes(items=[in_pack(**fields)])
    assert str(minutes.items) == line
    assert in_sight(minutes.items) == line.replace("  ", "")
    assert [folded in fold.text_content() for fold in page(minutes).find_class("full-text")] == [True] * bool(folded)


KINDS = {"M": "original", "A": "amendment", "P": "procedural", "S": "substantive"}


def shown_order(printed, recorded, place, basis="cue"):
    """Display some motions and decisions ("D"), given the index of the motion that each decision records."""
    motions = [{"kind": KINDS[kind], "where": place(at)} for at, kind in enumerate(printed, 1) if kind != "D"]
    lines = (at for at, kind in enumerate(printed, 1) if kind == "D")
    decisions = [
        {"text": "Do it.", "motion_index": index, "where": place(at), "basis": basis}
        for at, index in zip(lines, recorded, strict=True)
    ]
    text = str(Minutes(items=[in_pack(motions=motions, resolutions=decisions)]))
    return "".join(word[0] for word in re.findall("Motion|Amendment|Procedural|Substantive|Do it", text))


def on_line(number):
    return [{"lines": (number, number)}]


@pytest.mark.parametrize("place", [on_line, lambda top: [{"page": 2, "bbox": (0, top, 9, top + 1)}]])
@pytest.mark.parametrize(
    ("printed", "recorded"),
    [("MAD", [0]), ("MPD", [0]), ("MDP", [0]), ("MASSD", [2]), ("DM", [None]), ("MDM", [None]), ("MADMAD", [0, 2])],
)
def test_a_debate_is_in_printed_order(printed, recorded, place):
    assert shown_order(printed, recorded, place) == printed


@pytest.mark.parametrize("place", [lambda _: [], lambda _: [{"page": 2}]])
@pytest.mark.parametrize(
    ("printed", "recorded"),
    [("MAD", [0]), ("MPAADP", [0]), ("MADMA", [0]), ("MDAD", [0, 1]), ("MD", [None]), ("DMD", [None, 0])],
)
def test_without_positions_a_decision_follows_the_amendments_to_its_motion(printed, recorded, place):
    assert shown_order(printed, recorded, place) == printed


def test_a_decision_that_is_only_a_carried_motion_follows_its_amendments():
    assert shown_order("MDA", [0], on_line, basis="motion") == "MAD"


DECISION = "that the Clerk should have the lantern mended."


@pytest.mark.parametrize(
    ("decision", "action", "shown"),
    [
        (DECISION, f"RESOLVED: {DECISION}", "as in the decision"),
        (DECISION, f"It was agreed {DECISION}", "as in the decision"),
        (f"{DECISION} The cost is to be met from reserves.", f"RESOLVED {DECISION}", "as in the decision"),
        (DECISION, f"It was agreed {DECISION} She will report.", "It was agreed [as in the decision] She will report."),
        ("Noted.", "Noted. The Clerk will reply.", "Noted. The Clerk will reply."),
        (DECISION, "The Clerk to insure the lantern.", "The Clerk to insure the lantern."),
        (DECISION, "RESOLVED:", "RESOLVED:"),
    ],
)
def test_an_action_does_not_repeat_the_decision_above_it(decision, action, shown):
    item = in_pack(resolutions=[{"text": decision}], actions=[{"text": action}])
    for result in (Minutes(items=[item]), item):
        assert " ".join(str(result).split("Action")[1].split()).removeprefix("· ") == shown


@pytest.mark.parametrize(
    ("fields", "heading"),
    [
        ({"number": "7", "title": "Pier"}, ["Minute 7", "Pier", ""]),
        ({"number": "7"}, ["Minute 7", "Minute 7", ""]),
        ({"title": "Pier"}, ["Pier", ""]),
        ({}, []),
    ],
)
def test_a_decision_is_shown_under_what_is_known_of_its_minute(fields, heading):
    (decision,) = MinuteItem(**fields, resolutions=[{"text": "Mend it."}]).resolutions
    assert str(decision).split("\n") == [*heading, "[RESOLVED] Mend it."]


@pytest.mark.parametrize("name", ["resolutions", "motions"])
def test_business_cites_its_place_once(name):
    records = getattr(in_pack(**{name: [{"text": "Mend it.", "where": on_line(4)}]}), name)
    assert (str(records).count("line 4"), str(records[0]).count("line 4")) == (1, 1)


@pytest.mark.parametrize(
    ("fields", "heading"),
    [
        ({}, ["Minutes", "Meeting"]),
        ({"draft": True, "committee": "Cabinet", "commenced": "19:00"}, ["Draft minutes", "Cabinet", "19:00"]),
        ({"commenced": "19:00", "concluded": "21:14"}, ["Minutes", "Meeting", "19:00–21:14"]),
        (
            {"items": [{"motions": [{"vote": {"unanimous": True}}, {}, {}]}]},
            ["Minutes", "Meeting", "1 item · 1 vote"],
        ),
    ],
)
def test_a_meeting_starts_with_what_is_known_of_it(fields, heading):
    assert str(Minutes(**fields)).split("\n\n")[0].split("\n") == heading


def test_a_meeting_ends_with_its_next_date_its_actions_its_coloured_tables_and_its_file():
    end = str(example.pack().minutes[0]).partition("Next meeting: ")[2].split("\n")
    assert end[:4] == [
        "Tuesday 6 May 2031",
        "Actions (1)",
        "",
        "Table 1: Grants · p. 1 (PDF p. 3) · read from a picture",
    ]
    assert end[-1] == "pack.pdf"


@pytest.mark.parametrize(
    ("fields", "titles"),
    [
        ({}, ["7  No title was read", "Minute 7"]),
        ({"title": "Pier", "exempt": True}, ["7  Pier (exempt)", "Pier · exempt"]),
        ({"title": "Pier", "deferred": True}, ["7  Pier (deferred)", "Pier · deferred"]),
    ],
)
def test_the_title_of_a_minute_says_if_it_was_exempt_or_deferred(fields, titles):
    items = Minutes(items=[MinuteItem(number="7", **fields)]).items
    assert [str(items), str(items[0]).split("\n")[1]] == titles


def test_an_action_is_compared_with_a_limited_number_of_decisions():
    texts = [f"That club {number} be paid." for number in range(1, MAX_COMPARED_DECISIONS + 2)]
    item = in_pack(resolutions=[{"text": text} for text in texts], actions=[{"text": text} for text in texts[-2:]])
    _, compared, repeated = str(item).split("Action")
    assert f"as in decision {MAX_COMPARED_DECISIONS} above" in compared
    assert texts[-1] in repeated
