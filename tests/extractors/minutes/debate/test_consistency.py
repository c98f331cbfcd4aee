"""A result that the rules infer agrees with all that the minute prints."""

import pytest

import agendaparse
from tests.extractors.minutes.debate.build import summaries, typed_minute

MOVED = "Cllr Ash moved, seconded by Cllr Elm, that {}.\n"
TOLL = MOVED.format("the toll be raised to £3 a day")
ADVICE = "The Clerk gave advice.\n"
ELSEWHERE = "that the matter be referred to the Harbour Board."
LOST = "The amendment was put to the vote and lost.\n"
ORIGINAL = "The original motion was carried by 5 votes to 2.\n"


@pytest.mark.parametrize(
    "ending",
    [
        # No word in common
        f"RESOLVED {ELSEWHERE}",
        "RESOLVED that this be sent to the Harbour Board.",
        "RESOLVED to get quotes for a barrier.",
        "RESOLVED that the annual report be noted.",
        # The vote is the decision's own
        f"RESOLVED unanimously {ELSEWHERE}",
        f"RESOLVED (5 for, 2 against) {ELSEWHERE}",
        f"RESOLVED {ELSEWHERE}\nFor: 5\nAgainst: 2",
        # Another sum
        "RESOLVED that the toll be set at £2.50.",
        "RESOLVED unanimously that the toll be set at £2.50.",
        "The motion was carried.\nRESOLVED that the toll be £2.50.",
        "The motion was carried.\nRESOLVED that the toll be raised to £2.50 a day from May.",
    ],
)
def test_a_motion_is_not_carried_by_a_decision_that_differs(ending):
    item, warnings = typed_minute(f"{TOLL}{ADVICE}{ending}")
    assert (summaries(item), item.motions[0].vote) == ("original Ash", None)
    assert [decision.motion_index for decision in item.resolutions] == [None]
    assert "motion-unclaimed" in warnings


@pytest.mark.parametrize(
    ("wording", "decision", "outcome"),
    [
        ("the toll rise by 4%", "the toll rise by 2.5%", None),
        ("the toll rise by 4%", "the toll rise by 4.0% to £3", "carried"),
        ("the toll be £3 a day and £9 a week", "the toll be £2 a day and £9 a week", None),
        ("the toll be £3", "the toll rise from £2 to £3.00", "carried"),
        ("the toll rise from £2 to £3", "the toll be £3", "carried"),
        ("this Council close the pier", "the Clerk write to the police", None),
        ("the pier be let", "the proposal be referred to the Harbour Board", None),
        ("the pier be let", "the lower quote be accepted", None),
        ("the pier be let", "the terms in Appendix B apply", None),
        ("the pier be let", "the Clerk prepare a proposal", None),
        ("the pier be let", "the Board be asked to recommend a use", None),
        ("a proposal for a lido be drawn up", "the Clerk write to the police", None),
        ("the toll rise by 4%", "the toll rise by 3 per cent", None),
        ("the toll be 50p", "the toll be 80 pence", None),
        ("the toll be £2", "the toll be 80p", None),
        ("the toll be £0.80 or £2", "the toll be 80p", "carried"),
        ("the toll be £2", "the toll apply until 6p.m.", "carried"),
    ],
)
def test_the_sums_and_words_that_are_compared(wording, decision, outcome):
    item, _ = typed_minute(f"{MOVED.format(wording)}{ADVICE}RESOLVED that {decision}.")
    assert [motion.outcome for motion in item.motions] == [outcome]


@pytest.mark.parametrize(
    ("paragraph", "is_carried"),
    [
        (f"{TOLL}{ADVICE}RESOLVED {ELSEWHERE}", False),
        (f"{TOLL}RESOLVED that the toll be £2.", False),
        (f"{TOLL}RESOLVED that walkers pay more.", False),
        (f"It was agreed that walkers pay more. {TOLL}", True),
        (f"{TOLL}Resolved: 1) That walkers pay more. 2) That the toll rise.", True),
    ],
)
def test_a_decision_in_the_movers_paragraph_needs_a_word_of_the_motion_after_its_cue(paragraph, is_carried):
    item, warnings = typed_minute(paragraph.replace("\n", " "))
    assert summaries(item) == ("original Ash carried" if is_carried else "original Ash")
    assert warnings == (set() if is_carried else {"motion-unclaimed"})


@pytest.mark.parametrize(
    "ending",
    [
        f"The motion was carried.\nRESOLVED {ELSEWHERE}",
        "The motion was carried.\nRESOLVED that £200 be spent on a toll booth.",
        f"RESOLVED {ELSEWHERE}\nThe motion was then agreed.",
        f"RESOLVED {ELSEWHERE}\nCarried.",
        f"The motion was carried.\nRESOLVED {ELSEWHERE}\nAll were in favour.",
        f"RESOLVED {ELSEWHERE}\nOn being put to the vote, all were in favour.",
        "RESOLVED that £200 be spent on a toll booth.\nRESOLVED that the toll be £3.",
        "RESOLVED unanimously that the toll be £3.",
    ],
)
def test_a_motion_keeps_its_own_result_beside_other_business(ending):
    item, warnings = typed_minute(f"{TOLL}{ADVICE}{ending}")
    assert (summaries(item), warnings) == ("original Ash carried", set())


@pytest.mark.parametrize("speech", ["", ADVICE])
@pytest.mark.parametrize(
    ("wording", "decision", "is_carried"),
    [
        ("the toll be £3", "the toll be £2", False),
        ("the pier be painted blue", "the pier be painted green", False),
        ("the pier be let for one year only", "the pier be let", False),
        ("the toll be £3", "the recommendation be approved", False),
        ("the toll be £3", "the toll be £3 from May", True),
        ("the toll be £3", "the motion be adopted", True),
    ],
)
def test_a_motion_that_may_be_the_lost_amendment_must_be_resolved_in_full(speech, wording, decision, is_carried):
    item, warnings = typed_minute(f"{MOVED.format(wording)}{speech}{LOST}{ORIGINAL}RESOLVED that {decision}.")
    assert summaries(item) == f"original Ash{' carried 5-2' if is_carried else ''}; amendment lost"
    assert ("motion-unclaimed" in warnings) is not is_carried


@pytest.mark.parametrize(
    ("wording", "decision"),
    [
        ("the car park be sold", "the car park be retained"),
        ("the fees be raised", "the fees be frozen"),
        ("the Leader be removed", "the Leader remain"),
        ("a grant be made to the choir", "no grant be made to the choir"),
    ],
)
@pytest.mark.parametrize("cue", ["RESOLVED", "RESOLVED unanimously", "It was agreed"])
def test_a_motion_is_not_carried_by_the_opposite_act(wording, decision, cue):
    item, warnings = typed_minute(f"{MOVED.format(wording)}{cue} that {decision}.")
    assert (summaries(item), item.motions[0].vote) == ("original Ash", None)
    assert "motion-unclaimed" in warnings


@pytest.mark.parametrize(("elected", "outcome"), [("Fir", "carried"), ("Yew", None)])
def test_a_nomination_is_compared_by_its_name(elected, outcome):
    nomination = "Cllr Ash nominated Cllr Cy Fir as Harbour Warden, seconded by Cllr Elm.\n"
    item, _ = typed_minute(f"{nomination}RESOLVED that Cllr {elected} be appointed as Harbour Warden for 2030/31.")
    assert item.motions[0].outcome == outcome


def test_a_carried_amendment_may_differ_from_the_final_decision():
    amendment = "Cllr Fir moved an amendment, seconded by Cllr Oak, that the toll be £2.\nThe amendment was carried.\n"
    item, _ = typed_minute(f"{TOLL}{amendment}RESOLVED that the toll be £2.50.")
    assert summaries(item) == "original Ash; amendment Fir carried"


@pytest.mark.parametrize(
    ("advice", "result", "expected"),
    [
        ("", ORIGINAL, "original Ash carried 5-2; amendment lost"),
        ("The report recommended £2.\n", ORIGINAL, "original Ash; amendment lost"),
        ("The report recommended £2.\n", "", "original Ash; amendment lost"),
    ],
)
def test_without_a_decision_the_original_motion_may_be_what_a_report_recommends(advice, result, expected):
    item, warnings = typed_minute(f"{advice}{TOLL}{LOST}{result}")
    assert summaries(item) == expected
    assert ("motion-unclaimed" in warnings) is bool(advice)


def applications(*paragraphs, council="District"):
    head = f"Wickmere {council} Council\n\nMinutes of the Planning Committee held on 7 May 2031\n\nPresent: Cllr Ash"
    parts = [head, "1. Apologies", "None.", "2. Planning Applications", *paragraphs, "3. Close", "9 pm"]
    found = agendaparse.parse_text("\n\n".join(parts)).minutes[0].item(2).applications
    return [(application.outcome, application.outcome_raw is not None) for application in found]


PORCH = "31/0412/FUL - 4 Mill Lane, Wickmere - Erection of a porch"
BARN = "31/0413/FUL - Hill Farm, Wickmere - Erection of a barn"
GRANT = "It was proposed by Councillor Ash and seconded by Councillor Elm that planning permission be granted."
OUTVOTED = "For: 2, Against: 5"
RESOLVED = "RESOLVED that planning permission be granted."


@pytest.mark.parametrize("result", [OUTVOTED, "The motion was withdrawn.", "Councillor Ash withdrew the motion."])
@pytest.mark.parametrize(
    "motion",
    [
        GRANT,
        "Councillor Ash moved, seconded by Councillor Elm, that the application be refused.",
        "Councillor Ash moved, seconded by Councillor Elm:\n\nThat the application be refused.",
        "Motion\n\nThat the application be refused.\n\nProposed by Councillor Ash, seconded by Councillor Elm.",
    ],
)
def test_a_lost_or_withdrawn_motion_gives_an_application_no_outcome(motion, result):
    assert applications(PORCH, motion, result) == [(None, False)]


@pytest.mark.parametrize("aim", ["granted", "refused"])
@pytest.mark.parametrize(
    "ending", ["", "The meeting became inquorate and no vote was taken.", "The Clerk gave advice."]
)
def test_a_motion_without_a_result_gives_an_application_no_outcome(aim, ending):
    assert applications(PORCH, GRANT.replace("granted", aim), ending) == [(None, False)]


@pytest.mark.parametrize(
    "ending",
    [
        "The motion was carried.",
        RESOLVED,
        "Councillor Oak moved an amendment, seconded by Councillor Fir, that the porch be lower.\n\n"
        "The amendment was carried.\n\nThe substantive motion was carried.",
    ],
)
def test_a_carried_motion_gives_an_application_its_outcome(ending):
    assert applications(PORCH, GRANT, ending) == [("granted", True)]


def test_a_motion_without_a_result_is_still_the_comment_of_a_parish():
    motion = "Cllr Ash proposed, and Cllr Elm seconded, that the Council support the application."
    assert applications(PORCH, motion, council="Parish") == [(None, True)]


@pytest.mark.parametrize(
    "result", ["The motion was carried by 2 votes for and 5 against.", "The motion was carried. The motion was lost."]
)
def test_a_motion_whose_results_conflict_gives_an_application_no_outcome(result):
    assert applications(PORCH, GRANT, result) == [(None, False)]


def test_a_lost_motion_is_not_the_comment_of_a_parish():
    motion = "Cllr Ash proposed, and Cllr Elm seconded, that the Council support the application."
    assert applications(PORCH, motion, OUTVOTED, council="Parish") == [(None, False)]


@pytest.mark.parametrize(
    "ending",
    [
        RESOLVED,
        "After more debate the Committee agreed that planning permission be granted.",
        f"{GRANT.replace('Ash', 'Oak')}\n\nFor: 4, Against: 3",
    ],
)
def test_a_later_decision_in_the_words_of_a_lost_motion_stands(ending):
    motion = GRANT.replace("granted.", "granted. No terms should apply.")
    assert applications(PORCH, motion, OUTVOTED, ending) == [("granted", True)]


def test_each_application_has_the_result_of_its_own_motion():
    found = applications(PORCH, GRANT, "For: 5, Against: 2", BARN, GRANT, OUTVOTED)
    assert found == [("granted", True), (None, False)]


@pytest.mark.parametrize(
    ("debate", "expected"),
    [
        (["Cllr Ash moved refusal, seconded by Cllr Elm.", OUTVOTED, "A further vote was carried by 5 to 2."], None),
        ([GRANT.replace("granted.", "granted; (b) That no terms apply."), OUTVOTED, RESOLVED], "granted"),
    ],
)
def test_the_sentence_that_decides_is_compared_with_the_lost_motion(debate, expected):
    assert [outcome for outcome, _ in applications(PORCH, *debate)] == [expected]


@pytest.mark.parametrize(
    ("decision", "outcome"),
    [
        ("that the Clerk write to the bus company", None),
        ("that the tolls be frozen", None),
        ("that the tolls be raised by 2%", None),
        ("to increase the tolls by 5%", "carried"),
        ("that the recommendation be adopted", "carried"),
        ("that the new pier tariff start in May", "carried"),
    ],
)
def test_a_motion_to_adopt_a_recommendation_is_compared_with_it(decision, outcome):
    advice = "It was recommended that the tolls be raised by 5%.\n"
    item, _ = typed_minute(f"{advice}{MOVED.format('the recommendation be adopted')}RESOLVED {decision}.")
    assert [motion.outcome for motion in item.motions] == [outcome]


@pytest.mark.parametrize(
    "advice", ["The report recommended that the tolls rise", "The Clerk recommended raising the tolls"]
)
@pytest.mark.parametrize(
    ("decision", "outcome"), [("to write to the bus company", None), ("to raise the tolls", "carried")]
)
def test_a_moved_recommendation_is_carried_only_by_its_own_decision(advice, decision, outcome):
    item, _ = typed_minute(f"{advice}.\nCllr Ash moved the recommendation, seconded by Cllr Elm.\nRESOLVED {decision}.")
    assert [motion.outcome for motion in item.motions] == [outcome]


def test_a_lost_amendment_with_other_words_is_not_the_motion():
    lost = "The amendment (to sell the pier) was put to the vote and lost.\n"
    item, _ = typed_minute(f"{MOVED.format('the pier be let')}{lost}RESOLVED that the pier be leased.")
    assert item.motions[0].outcome == "carried"


@pytest.mark.parametrize(
    ("title", "discussion", "motion", "decision", "outcome"),
    [
        ("Hall charges", "", "the recommendation be adopted", "that the Clerk write to the bus company", None),
        ("Hall charges", "", "the report be accepted", "that the bus shelter be painted", None),
        ("Hall charges", "", "the recommendation be adopted", "that the fees be doubled", "carried"),
        ("Hall charges", "", "the recommendation be adopted", "that the new tariff be approved", "carried"),
        ("Hall charges", "", "the recommendation be adopted", "unanimously", "carried"),
        ("Hall charges", "The rates are low.", "the recommendation be adopted", "that the rates be doubled", "carried"),
        ("Finance", "", "the recommendation be adopted", "that the bus shelter be painted", "carried"),
    ],
)
def test_the_title_and_discussion_show_what_an_unprinted_recommendation_is_about(
    title, discussion, motion, decision, outcome
):
    text = (
        "Elmbury Parish Council\nMinutes of the meeting held on 4 June 2030\n\n1. Apologies\n\nNone.\n\n"
        f"2. {title}\n\n{discussion}\n\n{MOVED.format(motion)}\nRESOLVED {decision}."
    )
    assert [one.outcome for one in agendaparse.parse_text(text).minutes[0].items[1].motions] == [outcome]


def test_a_decision_sets_out_a_recommendation_that_was_moved_without_words():
    text = (
        "Elmbury Council\nMinutes of the meeting held on 4 June 2030\n\n1. Apologies\n\nNone.\n\n2. Harbour Pontoon\n\n"
        "Cllr Ash proposed and Cllr Elm seconded the recommendation from Cabinet.\n\n"
        "RESOLVED that £90,000 be added to the capital programme."
    )
    assert [one.outcome for one in agendaparse.parse_text(text).minutes[0].items[1].motions] == ["carried"]
