"""Which sentences are decisions, with or without a cue."""

import pytest

import agendaparse
from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.decision_samples import MOVED, OPENING, decisions, parsed
from tests.support.limits import known_limit


def test_a_resolution_does_not_settle_a_grant_below_it():
    grant = "Members agreed to give £200 to the rowing club."
    text = f"The lease was discussed. | RESOLVED to proceed. | {grant} | RESOLVED to buy a new mower."
    assert f"narrative: {grant}" in decisions(text, council="Parish")


@pytest.mark.parametrize(
    "sentence",
    [
        "The Committee approved the budget.",
        "The minutes of 7 May 2031 were confirmed and signed.",
        "Councillor Elm was elected Vice-Chair.",
        "Lamps – It was unanimously agreed that two be bought.",
        "The Clerk said that the gate was broken and it was agreed to mend it.",
        "Members read the survey and agreed that the piles should be replaced.",
        "The item was deferred until July.",
        "The work programme was noted.",
        "Agreed to paint the railings.",
    ],
)
def test_a_sentence_that_disposes_of_business_is_a_decision(sentence):
    assert decisions(f"The pier is old. {sentence} Nobody else spoke.") == [f"narrative: {sentence}"]


@pytest.mark.parametrize(
    "sentence",
    [
        "Members agreed that it was a pity.",
        "All agreed that a kiosk would be an asset.",
        "The Committee noted that the report was late.",
        "Councillor Elm agreed to write to the owner.",
        "The Director said that the budget was approved.",
        "The lease was approved by Cabinet.",
        "The Finance Committee approved the budget.",
        "The budget was approved in February.",
        "At the last meeting it was agreed to buy a bench.",
        "Councillor Fir had met the owner and it was agreed to share the cost.",
        "If the lease was approved, work could start.",
        "Apologies were accepted.",
        "The Chair, Ann Ash, agreed to pay half.",
        "Members agreed the rota works well.",
        "A motion to sell the kiosk was put to the vote and not carried.",
        "Policies agreed by the Committee are working.",
        "Minutes approved: N/A",
        "The payment was approved by email.",
        "There had been a public meeting. Forty came. It was agreed to form a trust.",
        known_limit(
            "Late applications were accepted.",
            reason="A general statement that things were accepted, or were not approved, can be taken for a decision.",
        ),
    ],
)
def test_other_sentences_are_not(sentence):
    assert decisions(f"The pier is old. {sentence}") == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (MOVED + "This was agreed.", ["motion: that the pier be let."]),
        (MOVED + "The motion was lost.", []),
        ("The rent is low. DECISION: To raise it.", ["cue: To raise it."]),
        ("Paint £12.00 | Rope £8.00 – all approved.", ["narrative: Paint £12.00; Rope £8.00 – all approved."]),
        (
            "RESOLVED – That it be let. | (NOTE: A vote was taken on selling it, and this was lost)",
            ["cue: That it be let."],
        ),
        ("The minutes were agreed. The Chair signed them as a true record.", ["narrative: The minutes were agreed."]),
        (MOVED + "The motion was carried. | That it be let for a year.", ["motion: That it be let for a year."]),
        ("It was agreed to buy a bell. Clerk to order it.", ["cue: to buy a bell."]),
        ("Cabinet considered a report. Cabinet approved the rent.", ["narrative: Cabinet approved the rent."]),
        ("The rent is low. Cabinet approved the rent.", []),
        (
            "A motion to take no action was moved by Cllr Ash, seconded by Cllr Elm and carried.",
            ["motion: to take no action"],
        ),
        (MOVED + "The motion was carried. | RESOLVED that the pier be let.", ["cue: that the pier be let."]),
        ("Councillor Ash moved, seconded by Councillor Elm, that the question be now put. | Carried.", []),
        ("Members approved the design. | RESOLVED that the pier be let.", ["cue: that the pier be let."]),
        (
            "RESOLVED that it be let. | Reasons for the decision | The Committee approved the rent.",
            ["cue: that it be let."],
        ),
        (
            "Rain fell. Mr Yew suggested a new roof. This was agreed.",
            ["narrative: Mr Yew suggested a new roof. This was agreed."],
        ),
        (
            "The following payments were agreed | Paint £12.00 | Rope £8.00 | The Clerk left.",
            ["narrative: The following payments were agreed Paint £12.00; Rope £8.00"],
        ),
        ("The Committee agreed in principle to let the pier.", ["cue: in principle to let the pier."]),
        ("RESOLVED that the lease of the pier be | approved.", ["cue: that the lease of the pier be approved."]),
        (
            "RESOLVED to permit it on the following conditions. | It shall shut at six. | Reason: Noise.",
            ["cue: to permit it on the following conditions. It shall shut at six. Reason: Noise."],
        ),
        (
            "RESOLVED: | 2.1 The Board approved the rent. | 2.2 The Board authorised the lease.",
            ["cue: 2.1 The Board approved the rent. 2.2 The Board authorised the lease."],
        ),
        ("Rates were discussed and after some thought it was resolved to keep them.", ["cue: to keep them."]),
        known_limit(
            "The bill for the gate had come and it was RESOLVED to pay it.",
            ["cue: The bill for the gate had come and it was RESOLVED to pay it."],
            reason="A decision with a pronoun or an amount ('to pay it', 'to pay £60') is not extended to its whole "
            "sentence.",
        ),
        known_limit(
            "Members agreed to paint the pier gates. | RESOLVED that the pier gates be locked and the pier "
            "lamps painted.",
            [
                "narrative: Members agreed to paint the pier gates.",
                "cue: that the pier gates be locked and the pier lamps painted.",
            ],
            reason="A decision above a resolution is left out if it has similar words, even if it is on another "
            "matter.",
        ),
        known_limit(
            "The Ferry Trust met in May. The plan was approved.",
            [],
            reason="Another body's approval or refusal is taken for the meeting's if only an earlier sentence names "
            "that body, in unusual words.",
        ),
        known_limit(
            "The officer's report said: | RECOMMENDED that the pier be sold. | RESOLVED that the pier be let.",
            ["cue: that the pier be let."],
            reason="An officer's 'RECOMMENDED that' is returned as a decision, unless the text after it shows that "
            "it was only advice.",
        ),
    ],
)
def test_each_decision_is_returned_once_and_whole(text, expected):
    assert decisions(text) == expected


def test_the_next_sentence_does_not_take_the_vote_of_a_motion():
    text = "Cllr Ash proposed to hire a boat, seconded by Cllr Elm, all in favour. Members agreed to paint the gate."
    assert [(one.basis, one.motion_index) for one in parsed(text).minutes[0].decisions()] == [
        ("motion", 0),
        ("narrative", None),
    ]


def test_the_title_names_what_is_noted():
    text = "Members noted the rain. The Tide Scorecard was noted."
    assert decisions(text, title="Tide Scorecard") == ["narrative: The Tide Scorecard was noted."]


def test_a_cue_may_label_the_row_of_a_table():
    framed = table(["RESOLVED:", "That the pier be let."], ["Reason:", "To raise money."])
    minutes = minutes_of("**Present**\nCllr Ash\n**1. PIER**\nThe Clerk spoke.", framed, "**2. ROADS**\nNothing.")
    assert [one.text for one in minutes.decisions()] == ["That the pier be let."]


def test_a_council_does_not_decide_what_its_committee_reports():
    title = "Report on the meeting of the Pier Committee held on 2 June"
    text = OPENING.format(council="Parish", title=title, text=MOVED + "Carried. | The Council approved the rent.")
    pack = agendaparse.parse(text.replace("Harbour Committee", "Parish Council").replace(" | ", "\n\n").encode())
    assert [one.text for one in pack.minutes[0].decisions()] == ["The Council approved the rent."]


def test_a_parish_does_not_decide_the_applications_that_it_is_told_of():
    assert decisions("31/00412/FUL 2 Mill Lane, a porch. Permission granted.", title="Planning", council="Parish") == []


def test_many_decisions_in_one_paragraph_keep_their_motions():
    text = "Cllr Ash moved, seconded by Cllr Elm, that berth {0} be let. Carried. RESOLVED that berth {0} be let. "
    found = parsed("".join(map(text.format, range(30)))).minutes[0].decisions()
    assert [one.motion_index for one in found] == list(range(30))


@pytest.mark.parametrize(
    ("text", "kind", "to"),
    [
        ("RESOLVED: | 1) To note the rent. | 2) To note the tide.", "noted", None),
        ("RESOLVED: | 1) To note the rent. | 2) To sell the kiosk.", "resolved", None),
        ("Recommended: That Council adopt the plan.", "recommended", "Council"),
        ("Members considered and noted the report.", "noted", None),
        ("The Clerk had received a quote and it was agreed to buy the rope.", "resolved", None),
        ("A quote was received and it was decided that a boat be hired.", "resolved", None),
        known_limit(
            "RESOLVED: To note the work to reduce and close the gap.",
            "noted",
            None,
            reason="A decision that only notes is 'resolved' if one of its verbs could be a second act.",
        ),
        known_limit(
            "RESOLVED: That the rent; the tide; and the survey be noted.",
            "noted",
            None,
            reason="A decision that only notes is 'resolved' if semicolons divide the subject of 'be noted'.",
        ),
        known_limit(
            "RESOLVED: To ask Council to approve the plan.",
            "recommended",
            "Council",
            reason="A request to another body in words such as 'To ask Council to approve' or 'approved for "
            "submission to Council' is 'resolved'.",
        ),
        known_limit(
            "RESOLVED: Members noted the objections before their approval of the plan.",
            "resolved",
            None,
            reason="An approval that is only a noun inside what is noted does not change the kind.",
        ),
    ],
)
def test_kind(text, kind, to):
    assert [(one.kind, one.to) for one in parsed(text).minutes[0].decisions()] == [(kind, to)]


@pytest.mark.parametrize(
    ("header", "count"),
    [
        ("(2) Decision and reasons", 2),
        ("Cabinet's decision", 2),
        ("Outcome", 2),
        ("Decision date", 0),
        ("Key decision", 0),
    ],
)
def test_any_header_that_names_decisions_marks_their_column(header, count):
    rows = [["1", "The Pier", "Let it for a year."], ["2", "The Kiosk", "Sell it at auction."]]
    assert len(minutes_of("**Present**\nCllr Ash", table(["No.", "Subject", header], *rows)).decisions()) == count


@pytest.mark.parametrize(
    ("text", "code", "words"),
    [
        ("Mr Yew spoke. The new crest was adopted.", "decision-unclaimed", "“The new crest was adopted.”"),
        ("RESOLVED that the lease of the pier be", "value-implausible", "cut short"),
    ],
)
def test_a_possible_loss_is_reported(text, code, words):
    assert [words in one.message for one in parsed(text).diagnostics if one.code == code] == [True]


@pytest.mark.parametrize(("aim", "done"), [("defer", "deferred"), ("approve", "approved")])
def test_a_carried_motion_that_is_restated_further_on_is_one_decision(aim, done):
    moved = f"Cllr Ash moved to {aim} the kiosk licence after advice from the surveyor on drains. This was carried."
    talk = "Members spoke. | The Clerk replied. | Mr Yew left. | The Chair thanked the officers."
    decided = f"that the request of Yew Ltd for a kiosk licence, as shown in the harbour plan, be {done}."
    assert decisions(f"{moved} | {talk} | RESOLVED {decided}") == [f"cue: {decided}"]


def test_a_carried_motion_without_a_mover_is_one_decision():
    assert decisions("A motion to sell the kiosk was put to the vote and carried.") == ["motion: to sell the kiosk"]


@pytest.mark.parametrize(
    ("title", "text", "is_deferred"),
    [
        ("The Pier", "RESOLVED that the sale be deferred.", True),
        ("Concert", "RESOLVED that the concert be postponed until May.", False),
        known_limit(
            "The Pier",
            "RESOLVED that the painting be deferred.",
            True,
            reason="An item is not deferred if the words put off something that its title does not name. In the "
            "first formal decision, business such as 'the sale', or anything put off 'to the next meeting', "
            "is enough.",
        ),
        known_limit(
            "Ceilidh",
            "RESOLVED that the ceilidh be postponed until May.",
            False,
            reason="Events and works are known by a list of nouns, so postponing an unusual event defers its item.",
        ),
    ],
)
def test_whether_the_item_is_put_off(title, text, is_deferred):
    assert parsed(text, title=title).minutes[0].items[1].deferred is is_deferred
