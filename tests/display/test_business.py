"""The views of meetings, minutes, motions, votes and reports, as HTML, as text and in a terminal."""

import io

import pytest
from rich.console import Console

from agendaparse import MinuteItem, Minutes, Motion, Report, Resolution, parse_text
from agendaparse.cli.summary import print_summary
from agendaparse.display.business import motion_gist, tally_of
from agendaparse.display.wording import body_name
from agendaparse.models.lists import RecordTuple
from tests.display import debate
from tests.display.pages import in_pack, in_sight, page


def side(count=None, *names):
    return {"count": count, "people": [{"name": name} for name in names]}


@pytest.mark.parametrize(
    ("outcome", "vote", "phrase", "has_bar"),
    [
        ("lost", {"ayes": side(12), "noes": side(42), "abstentions": side(7)}, "Lost 12–42, 7 abstained", True),
        ("carried", {"ayes": side(9), "noes": side(0), "abstentions": side(0)}, "Carried 9–0", True),
        ("carried", {"ayes": side(9)}, "Carried, 9 for", False),
        ("carried", {"noes": side(2), "abstentions": side(1)}, "Carried, 2 against, 1 abstained", False),
        ("carried", {"unanimous": True}, "Carried unanimously", False),
        ("carried", {"unanimous": True, "ayes": side(9)}, "Carried unanimously, 9 for", False),
        (None, {"ayes": side(3), "noes": side(4)}, "3 for, 4 against", True),
        (None, {"unanimous": True}, "Unanimous", False),
        ("withdrawn", None, "Withdrawn", False),
        ("carried", {"ayes": side(None, "Ash", "Elm"), "noes": side(None, "Oak")}, "Carried 2–1", True),
        ("carried", {"noes": side(None, "Oak")}, "Carried", False),  # others may have voted against too
    ],
)
def test_a_vote_is_one_phrase(outcome, vote, phrase, has_bar):
    motion = Motion(outcome=outcome, vote=vote)
    assert tally_of(motion).text == phrase
    assert phrase in str(motion).split("\n")[1]
    assert phrase in in_sight(motion)
    assert bool(page(motion).find_class("bar")) == has_bar


def test_the_bar_gives_each_side_its_own_count():
    motion = Motion(outcome="lost", vote={"ayes": side(12), "noes": side(42), "abstentions": side(7)})
    (bar,) = page(motion).find_class("bar")
    shares = [(share.get("class"), share.get("style")) for share in bar]
    assert shares == [("ayes", "flex:12"), ("noes", "flex:42"), ("abstentions", "flex:7")]


def test_a_side_says_if_its_names_do_not_match_its_count():
    text = str(Motion(vote={"ayes": side(3, "Ash, A", "Elm, B"), "noes": side(1, "Oak")}))
    assert "For (3; 2 names read) Ash, A; Elm, B Against (1) Oak" in " ".join(text.split())


def test_every_view_of_a_vote_has_its_result_in_sight_and_all_its_names_folded():
    item = debate.item(74)
    amendment = item.motions[1]
    for result in (debate.pack(), debate.pack().minutes[0], item, item.motions, amendment, amendment.vote):
        assert "Lost 12–24, 1 abstained" in in_sight(result)
        assert "Lost 12–24, 1 abstained" in str(result)
        assert "evening buses" in in_sight(result)
        assert "Hawby" not in in_sight(result)
        assert ", ".join(debate.AGAINST) in page(result).text_content()
    assert ", ".join(debate.AGAINST) in str(amendment)
    assert "Hawby" not in str(debate.pack())


def test_a_minute_prints_its_debate_in_order():
    assert str(debate.item(74)).split("\n")[:8] == [
        "Elmbury Town Council · Full council · 20 Feb 2031 · Minute 74 · line 5",
        "Budget",
        "",
        "[RESOLVED] that the budget be approved.",
        "",
        "Debate (3 motions)",
        "Motion · moved by Councillor Oakford, seconded by Councillor Yewley · line 7",
        "  that the budget be approved.",
    ]
    assert "\n  Amendment · moved by Councillor Ashford" in str(debate.item(74))


@pytest.mark.parametrize(
    ("text", "decision", "note"),
    [
        ("to let it", None, "as first moved"),
        ("to sell it", {"text": "to sell it"}, "worded as in the decision"),
        (None, {"text": "to sell it"}, "worded as in the decision"),
        (None, {"text": "The motion was carried.", "basis": "motion"}, "its wording was not read"),
        (None, None, "its wording was not read"),
        ("to paint it", {"text": "to sell it"}, None),
    ],
)
def test_a_substantive_motion_says_where_its_wording_is_from(text, decision, note):
    item = in_pack(
        motions=[{"text": "to let it"}, {"kind": "substantive", "text": text, "outcome": "carried"}],
        resolutions=[decision | {"motion_index": 1}] if decision else [],
    )
    assert (f"Substantive motion · {note}" if note else "Substantive motion") in str(item.motions[1]).split("\n")


def test_only_a_motion_that_was_not_put_later_lacks_its_outcome():
    item = in_pack(motions=[{"text": "to let it"}, {"kind": "substantive", "outcome": "lost"}, {"text": "to sell it"}])
    assert ["No outcome was read" in str(motion) for motion in item.motions] == [False, False, True]


def test_an_amendment_that_reprints_the_motion_shows_what_it_changes():
    item = in_pack(
        motions=[
            {"text": "To buy • oars"},
            {"kind": "amendment", "text": "To buy • oars • sails", "outcome": "carried"},
            {"kind": "amendment", "text": "To buy • oars • sails • rope", "outcome": "lost"},
            {"kind": "amendment", "text": "To buy • sails", "struck": ["oars"], "outcome": "lost"},
        ]
    )
    assert [motion_gist(motion, item.motions) for motion in item.motions] == [
        "To buy • oars",
        "… • sails",
        "… • rope",
        "Strikes out: oars",
    ]
    assert "3 lines as in the motion• rope" in in_sight(item)
    assert "To buy• oars• sails• rope" in in_sight(item.motions[2])


def test_each_decision_follows_its_own_motion_in_a_meeting():
    item = in_pack(
        motions=[{"proposer": {"name": name}, "outcome": "carried"} for name in ("Ash", "Elm")],
        resolutions=[
            {"text": "Let it.", "motion_index": 0},
            {"text": "Wait."},
            {"text": "Paint it.", "motion_index": 1},
        ],
    )
    expected = "Motion · Ash · Carried[RESOLVED] Let it.[RESOLVED] Wait.Motion · Elm · Carried[RESOLVED] Paint it."
    assert in_sight(Minutes(items=[item])).endswith(expected)


def test_a_long_decision_is_folded_in_a_meeting_and_never_cut():
    minutes = debate.pack().minutes[0]
    assert "vary the mooring fees;7 more lines" in in_sight(minutes)
    for text in (page(minutes).text_content(), str(minutes), in_sight(debate.item(75))):
        assert "A slipway for the sailing school" in text


def test_the_last_line_in_sight_does_not_introduce_what_is_folded():
    decision = Resolution(text="To buy • oars • sails • these ropes: • hemp • flax • jute")
    assert in_sight(Minutes(items=[MinuteItem(resolutions=[decision])])).endswith("• hemp2 more lines")


def test_the_full_text_is_folded_unless_a_minute_has_nothing_else():
    assert "The Mayor spoke" in in_sight(debate.item(76))
    assert "A recorded vote was taken" not in in_sight(debate.item(74))
    assert "A recorded vote was taken" in str(debate.item(74))


def test_actions_and_applications_stay_in_a_meeting():
    long_action = "The Clerk will write again. " * 10
    item = in_pack(
        actions=[{"text": "Ask for prices.", "owner": "Clerk"}, {"text": long_action}],
        applications=[{"site": "4 Mill Lane", "outcome": "refused"}, {"site": "9 Ash Road"}],
    )
    minutes = Minutes(items=[item])
    assert "2 applications: 1 refusedAction · ClerkAsk for prices.Action (50 words)" in in_sight(minutes)
    assert "4 Mill Lane" in page(minutes).text_content()
    assert all(text in in_sight(item) for text in ("4 Mill Lane", long_action))


def test_a_list_from_several_meetings_names_each():
    decisions = debate.pack().minutes[0].decisions()
    assert str(decisions).startswith("Elmbury Town Council · Full council · 20 Feb 2031\n74  Budget · line")
    assert "75  Harbour Plan · Full council · 20 Feb 2031" in str(
        decisions + in_pack(resolutions=[{"text": "x"}]).resolutions
    )


def test_the_terminal_has_the_lines_that_print_has_and_wraps_them_under_their_start():
    def terminal(width):
        console = Console(file=io.StringIO(), width=width)
        print_summary(debate.pack(), console)
        return console.file.getvalue().replace("\xa0", " ")

    printed = str(debate.pack())
    assert printed[printed.index("74  Budget") : printed.index("\nSections")] in terminal(120)
    assert "\n          • A slipway for the sailing\n            school\n" in terminal(40)


def test_a_report_has_its_headings_in_printed_order_and_folds_their_paragraphs():
    def at(line):
        return [{"lines": (line, line)}]

    report = Report(
        executive_summary=f"• {'The pier leaks. ' * 40}• It is old. • It is loved.",
        content=[
            {"heading": "Options", "where": at(3)},
            {"heading": "Repair", "level": 2, "paragraphs": [{"text": "It is dear."}], "where": at(4)},
            {"heading": "Conclusion", "paragraphs": [{"number": "2.1", "text": "Mend it."}], "where": at(9)},
        ],
        implications=[{"kind": "Legal", "text": "None arise.", "where": at(6)}],
    )
    assert (
        in_sight(report)
        .replace("\xa0", " ")
        .endswith("2 more linesContentsOptions · line 3Legal · line 6Conclusion · line 9")
    )
    assert all(text in str(report) for text in ("It is loved.", "Repair", "It is dear.", "None arise.", "2.1 Mend it."))


def test_a_heading_with_nothing_under_it_does_not_unfold():
    report = Report(content=[{"heading": "Options"}, {"heading": "Conclusion", "paragraphs": [{"text": "Mend it."}]}])
    assert "Options" in in_sight(report)
    assert [summary.text_content() for summary in page(report).iter("summary")] == ["Conclusion"]


@pytest.mark.parametrize(
    ("committee", "name"),
    [("Council", "Full council"), ("Town Council", "Full council"), ("Elmbury Town Council", "Full council"),
     ("Youth Council", "Youth Council"), ("Cabinet", "Cabinet"), (None, "")],
)  # fmt: skip
def test_the_council_itself_is_full_council(committee, name):
    assert body_name(committee, "Elmbury Town Council") == name


def test_printed_text_stays_text():
    text = '<img src="x"> \x1b[2J'
    motion = {"text": text, "struck": [text], "proposer": {"name": text}, "vote": {"ayes": side(1, text)}}
    item = MinuteItem(number=text, title=text, motions=[motion], resolutions=[{"text": text, "to": text}])
    report = Report(title=text, recommendations=[{"text": text}], content=[{"heading": text}], appendices=[text])
    for result in (Minutes(venue=text, items=[item]), item, item.motions, item.motions[0].vote, report):
        assert not page(result).xpath("//img")
        assert '<img src="x">' in page(result).text_content()
        assert "\x1b" not in str(result)


def test_a_list_shows_a_hundred_and_says_how_many_are_left():
    decisions = RecordTuple(Resolution(text=f"Task {number}.") for number in range(103))
    for text in (str(decisions), in_sight(decisions)):
        assert ("Task 99." in text, "Task 100." in text, "3 more decisions not shown" in text) == (True, False, True)


def test_a_meeting_does_not_repeat_a_decision_as_an_action():
    text = "It was agreed that the Clerk would ask for prices."
    item = in_pack(
        declarations=[{"who": "Ash", "withdrew": True}],
        resolutions=[{"text": text}],
        actions=[{"owner": "Clerk", "text": text}, {"owner": "Chair", "text": "Chair to sign."}],
    )
    shown = in_sight(Minutes(items=[item]))
    assert shown.count(text) == 1
    for phrase in ("Action · Clerk · as in the decision", "Chair to sign.", "Interest · Ash · left the room"):
        assert phrase in shown


@pytest.mark.parametrize("summary", [None, "The pier leaks.", "To agree repairs. The pier leaks."])
def test_a_report_shows_its_purpose_once(summary):
    report = Report(executive_summary=summary, purpose="To agree repairs.")
    assert page(report).text_content().count("To agree repairs.") == 1


def test_an_action_says_which_of_several_decisions_it_repeats():
    item = in_pack(resolutions=[{"text": "Let the pier."}, {"text": "Mend it."}], actions=[{"text": "Mend it."}])
    assert "Action · as in decision 2 above" in in_sight(Minutes(items=[item]))


@pytest.mark.parametrize(
    ("kind", "moved", "voted", "expected"),
    [
        ("amendment", {"page": 5}, {"page": 6}, "PDF pp. 5–6"),
        ("amendment", {"page": 5, "label": "3"}, {"page": 7, "label": "5"}, "pp. 3–5 (PDF pp. 5–7)"),
        ("amendment", {"page": 5, "label": "3"}, {"page": 6}, "PDF pp. 5–6"),
        ("amendment", {"page": 5}, {"page": 5}, "PDF p. 5"),
        ("amendment", {"lines": (5, 6)}, {"lines": (8, 9)}, "line 5"),
        ("substantive", {"page": 2}, {"page": 9}, "PDF p. 9"),
    ],
)
def test_a_motion_is_cited_as_far_as_its_vote(kind, moved, voted, expected):
    motion = Motion(kind=kind, text="Let it.", where=[moved], vote={"ayes": side(3), "where": [voted]})
    assert f" · {expected}\n" in str(motion).replace("\xa0", " ")


def test_a_part_of_a_motion_without_an_outcome_says_so():
    item = in_pack(motions=[{"text": "to let it"}, {"kind": "substantive"}, {"kind": "substantive", "outcome": "lost"}])
    assert ["No outcome was read" in str(motion) for motion in item.motions] == [False, True, False]


FORM = (
    "This amendment would take the money that is set aside for the new offices in the capital programme and give it to "
)
REASON = ", so that the work can start in the spring and be finished before the summer season."


@pytest.mark.parametrize(
    ("opening", "outcome", "starts"),
    [
        (FORM, "lost", ["… give it to the pier, so", "… give it to the park, so"]),
        (FORM, "carried", ["This amendment would", "… give it to the park, so"]),
        ("That we mend ", "lost", ["That we mend the pier", "That we mend the park"]),
    ],
)
def test_amendments_with_the_same_long_opening_start_where_they_differ(opening, outcome, starts):
    texts = (f"{opening}the {place}{REASON * 2}" for place in ("pier", "park"))
    amendments = [{"kind": "amendment", "text": text, "outcome": outcome} for text in texts]
    item = in_pack(motions=[{"text": f"That the budget be agreed{REASON * 2}"}, *amendments])
    original, *amendments = item.motions
    assert motion_gist(original, item.motions).startswith("That the budget")
    assert all(motion_gist(one, item.motions).startswith(start) for one, start in zip(amendments, starts, strict=True))


def test_a_short_amendment_is_shown_whole():
    texts = [f"{FORM}the {place}." for place in ("pier", "park")]
    item = in_pack(motions=[{"kind": "amendment", "text": text} for text in texts])
    assert [motion_gist(motion, item.motions) for motion in item.motions] == texts


def test_the_voters_unfold_below_the_wording_of_their_motion():
    element = page(debate.pack().minutes[0])
    for full_text in element.find_class("full-text"):
        full_text.drop_tree()
    text = element.text_content()
    assert text.index("Lost 12–24") < text.index("evening buses") < text.index("For (12)")
    assert text.count("evening buses") == 1


@pytest.mark.parametrize(
    ("printed", "shown"),
    [
        ("AGREED to receive an update in June.", "[NOTED] to receive an update in June."),
        ("AGREED that the pier be let.", "[RESOLVED] that the pier be let."),
    ],
)
def test_the_word_before_a_decision_is_marked_as_a_label(printed, shown):
    pack = parse_text(debate.MINUTES.replace("The Mayor spoke about the regatta.", printed))
    (decision,) = pack.minutes[0].item(76).resolutions
    assert shown in str(decision)
    assert shown in in_sight(decision)


def test_a_meeting_names_each_seconder():
    item = in_pack(motions=[{"proposer": {"name": "Ash"}, "seconder": {"name": "Elm"}}, {"seconder": {"name": "Oak"}}])
    shown = in_sight(Minutes(items=[item]))
    assert "Motion · Ash, seconded by Elm" in shown
    assert "Motion · seconded by Oak" in shown


@pytest.mark.parametrize(("outcome", "gist"), [("carried", "… • rope"), ("lost", "… • sails • rope")])
def test_only_a_carried_amendment_changes_the_motion_that_the_next_reprints(outcome, gist):
    item = in_pack(
        motions=[
            {"text": "To buy • oars"},
            {"kind": "amendment", "text": "To buy • oars • sails", "outcome": outcome},
            {"kind": "amendment", "text": "To buy • oars • sails • rope", "outcome": "carried"},
        ]
    )
    assert motion_gist(item.motions[2], item.motions) == gist


@pytest.mark.parametrize(
    ("decision", "is_shown"), [("that the pier be let for a year", True), ("that we continue beyond ten", False)]
)
def test_a_stored_substantive_motion_is_not_worded_by_a_passing_decision(decision, is_shown):
    item = in_pack(
        motions=[{"text": "that the pier be let"}, {"kind": "substantive", "vote": {"ayes": side(3)}}],
        resolutions=[{"text": decision, "motion_index": 1}],
    )
    assert [decision in str(record) for record in (item.motions[1], item.motions[1].vote)] == [is_shown] * 2
