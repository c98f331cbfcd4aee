# ruff: noqa: E501  (one example per line)
"""Motions are read from their cues in any wording, and an event that the text denies gives no record."""

import pytest

from tests.extractors.minutes.build import minutes_of
from tests.support.limits import known_limit

PRESENT = "**PRESENT: Councillors Ann Ash (Chair), Ben Elm, Cy Fir, Di Oak and Eve Yew**"
BY_THE_CHAIR = "It was proposed by the Chairman, seconded by Councillor Oak, that the pier be let."
LET = "Cllr Elm proposed that the pier be let, seconded by Cllr Oak."
NOMINATIONS = "Cllr Fir was nominated by Cllr Elm, seconded by Cllr Oak. | Cllr Ivy was nominated by Cllr Yew, seconded by Cllr Ash."


def item_of(text, title="PIER"):
    return minutes_of(PRESENT, f"**1. {title}**", *text.split(" | "), "**2. ROADS**\nNothing.").items[0]


def surname(person):
    return person.name.split()[-1] if person else "-"


def summary(motion):
    """For example "Elm/Oak carried 4-1", with the voters of each side after its count."""
    sides = (motion.vote.ayes, motion.vote.noes, motion.vote.abstentions) if motion.vote else ()
    votes = "-".join(
        ("" if one.count is None else str(one.count)) + "+".join(map(surname, one.people)) for one in sides
    )
    kind = None if motion.kind == "original" else motion.kind
    parts = (f"{surname(motion.proposer)}/{surname(motion.seconder)}", kind, motion.outcome, votes.rstrip("-"))
    return " ".join(filter(None, parts))


def motions_in(text):
    return "; ".join(map(summary, item_of(text).motions))


@pytest.mark.parametrize(
    ("text", "motions"),
    [
        ("Motion (Councillors Ivy and Box) | To waive it. | Carried.", "Ivy/Box carried"),
        (
            "Motion (Councillors Ash and Elm) | To waive it. | Amendment (Councillors Box and Ivy) | To halve it. | 4 members voted for the motion and 3 for the amendment.",
            "Ash/Elm carried 4-3; Box/Ivy amendment lost 3-4",
        ),
        ("A motion to raise the rent was made by Elm, seconded by Oak. Motion carried.", "Elm/Oak carried"),
        ("Cllr Elm made a motion to raise the rent, seconded by Cllr Oak. All in favor.", "Elm/Oak carried"),
        ("Motion by Elm, second by Oak, to raise the rent. Motion failed 2-3.", "Elm/Oak lost 2-3"),
        ("Proposed – Cllr Mrs Elm Cllrs Mrs Oak | ‘That the rent rise’ | All in favour", "Elm/- carried"),
        ("Moved by Cllr Elm and seconded by Cllr Oak, the motion was put to the vote and lost.", "Elm/Oak lost"),
        (
            "Cllr Elm put forward a motion to repaint the shelter, which Cllr Oak seconded. The motion was passed.",
            "Elm/Oak carried",
        ),
        (
            "Proposal to repaint the shelter: proposer Cllr Elm, seconder Cllr Oak. Carried unanimously.",
            "Elm/Oak carried",
        ),
        ("Ben proposed that we repaint the shelter. Di seconded. Everyone agreed.", "Elm/Oak carried"),
        ("The shelter is to be repainted (proposed BE, seconded DO, all in favour).", "Elm/Oak carried"),
        (
            "Upon a motion by Mr Elm and a second by Ms Oak, the Board voted 4-1 to repaint the shelter.",
            "Elm/Oak carried 4-1",
        ),
        ("Elm moved to repaint the shelter; Oak seconded; motion failed.", "Elm/Oak lost"),
        ("Moved by Elm, supported by Oak, to repaint the shelter. Motion carried.", "Elm/Oak carried"),
        (
            "Repainting the shelter was proposed by the Chairman and seconded by Councillor Oak. On a show of hands there were 3 for and 2 against.",
            "Ash/Oak carried 3-2",
        ),
        (
            "Following a proposal from Cllr Elm, seconded by Cllr Oak, members agreed to repaint the shelter.",
            "Elm/Oak carried",
        ),
        ("Cllr Oak seconded Cllr Elm's proposal to repaint the shelter, and it was carried.", "Elm/Oak carried"),
        (
            "Councillor Elm, having heard the Clerk's advice, proposed repainting the shelter. Councillor Oak was happy to second this. Agreed.",
            "Elm/Oak carried",
        ),
        ("P: Cllr Elm S: Cllr Oak. All in favour.", "Elm/Oak carried"),
        ("Cllr Elm PROPOSED and Cllr Oak SECONDED that the shelter be repainted. CARRIED.", "Elm/Oak carried"),
        (
            "A motion to repaint the shelter, moved by Councillor Elm and seconded by Councillor Oak, was defeated by 3 votes to 2.",
            "Elm/Oak lost 2-3",
        ),
        ("Proposed: B Elm; Seconded: D Oak; For: 4; Against: 1.", "Elm/Oak carried 4-1"),
        ("Seconded by Cllr Oak, Cllr Elm proposed that the shelter be repainted. This was agreed.", "Elm/Oak carried"),
        ("Cllr Elm proposed the shelter be repainted, 2nd by Cllr Oak, vote taken, all in favour.", "Elm/Oak carried"),
        (
            "Mr Elm moved approval of the quote. Ms Oak provided the second. The motion passed unanimously.",
            "Elm/Oak carried",
        ),
        (
            "It was proposed (Cllr Elm) and seconded (Cllr Oak) that the shelter be repainted. The proposal fell.",
            "Elm/Oak lost",
        ),
        (
            "Cllr Elm moved that the shelter be repainted, seconded by Cllr Oak, but later withdrew the motion.",
            "Elm/Oak withdrawn",
        ),
        ("MOTION: To repaint the shelter. Moved: Elm. Second: Oak. Passed 5-0.", "Elm/Oak carried 5-0"),
        (
            "Cllr Fir thanked Cllr Yew for her work and proposed a grant of £50, which was seconded by Cllr Elm and agreed by all.",
            "Fir/Elm carried",
        ),
        ("Cllr Yew was nominated by Cllr Elm and seconded by Cllr Oak, and was duly elected.", "Elm/Oak carried"),
        ("With Cllr Elm proposing and Cllr Oak seconding, the vote was 4-1.", "Elm/Oak carried 4-1"),
        (
            "The quote was proposed for approval by BE; this was seconded by DOa, 4 agreed, 1 abstained.",
            "Elm/Oak carried 4--1",
        ),
        ("Cllr Elm proposed that the plan proposed by Cllr Fir be adopted, seconded by Cllr Oak.", "Elm/Oak"),
        ("It was proposed that the work be done by Cllr Fir, seconded by Cllr Oak.", "-/Oak"),
        ("Proposed. Cllr Elm, Seconded Cllr Oak. The Parish Council was in full agreement.", "Elm/Oak carried"),
        (
            "The accounts were taken as read (proposed by Cllr Elm, seconded by | Cllr Oak and agreed).",
            "Elm/Oak carried",
        ),
        ("Trustee Elm moved and Trustee Oak seconded to accept the tender.", "Elm/Oak"),
        (
            "An amendment to sell it was put by Cllr Fir and seconded by Cllr Yew. It was lost.",
            "Fir/Yew amendment lost",
        ),
        ("Cllr Elm proposes that it be let, Cllr Oak seconds. All in favour.", "Elm/Oak carried"),
        ("It was discussed. Mover: Ben Elm, Seconder: Di Oak, Result: Carried.", "Elm/Oak carried"),
        (
            "Mr Box, for the applicant, proposed a smaller porch. | RESOLVED to allow it. Voting: 4 for, 1 against.",
            "-/- carried 4-1",
        ),
        (
            "Cllr Elm moved it, seconded by Cllr Oak. | Carried. | Cllr Oak, as seconder, thanked members.",
            "Elm/Oak carried",
        ),
        (
            "Cllr Fir introduced the motion, which Cllr Elm then moved. Cllr Oak seconded it. Carried.",
            "Elm/Oak carried",
        ),
        ("It was proposed by Cllr Elm that it be let. | RESOLVED that it be let.", "Elm/- carried"),
        (
            "Cllr Elm moved it, seconded by Cllr Oak. Carried. Cllrs Ash, Fir, Box and Yew were away, two were in favour.",
            "Elm/Oak carried",
        ),
        ("Cllr Elm moved it, seconded by Cllr Oak. | Proposal: Birch in the garden - fell", "Elm/Oak"),
        ("BE approved the minutes; DO seconded.", "Elm/Oak carried"),
        ("Board Member Elm motioned to let it. Vice President Oak seconded. Approved 3-0.", "Elm/Oak carried 3-0"),
        ("BE proposed; DO seconded; carried.", "Elm/Oak carried"),
        ("Cllr Elm proposed and it was agreed that the pier be let.", "Elm/- carried"),
        ("Cllr Elm proposed and members agreed to let the pier.", "Elm/- carried"),
        ("Cllr Elm moved and it was RESOLVED: | That the pier be let.", "Elm/- carried"),
        ("Proposed by Cllr Elm and agreed by all that the pier be let.", "Elm/- carried"),
        ("Cllr Elm proposed that the pier be let and it was agreed.", "Elm/- carried"),
        ("Cllr Elm proposed that the pier be let. This was agreed.", "Elm/- carried"),
        ("Ben Elm proposes Cy Fir as harbour warden and Di Oak seconds.", "Elm/Oak"),
        (
            "Cllr Fir was nominated and proposed by Cllr Elm. | Cllr Fir accepted the post and Cllr Oak seconded.",
            "Elm/Oak",
        ),
        (
            "Cllr Elm spoke on the lease. He said it was fair. He proposed the motion. | Cllr Oak seconded it.",
            "Elm/Oak",
        ),
        ("Cllr Elm moved the motion. In seconding, Cllr Oak praised the lease.", "Elm/Oak"),
        (f"{LET} Cllr Fir counter-proposed a sale, seconded by Cllr Yew.", "Elm/Oak; Fir/Yew"),
        ("Minutes approved - proposed Cllr Elm, seconded Cllr Oak.", "Elm/Oak carried"),
        (
            "The accounts to 31.3.31 were adopted, having been moved by Ben Elm and seconded by Di Oak.",
            "Elm/Oak carried",
        ),
        (f"{LET} Carried 4 for and 1 against. Motion carried.", "Elm/Oak carried 4-1"),
        (f"{LET} | This was agreed by the Council.", "Elm/Oak carried"),
        (f"{LET} This was not supported by a majority.", "Elm/Oak lost"),
        (f"{LET} All were against.", "Elm/Oak lost"),
        (f"{LET} The majority were in favour.", "Elm/Oak carried"),
        (f"{LET} Proposal rejected.", "Elm/Oak lost"),
        known_limit(
            f"{LET} Members did not support the motion.",
            "Elm/Oak lost",
            reason="'Members did not support the motion' is a result only with a count.",
        ),
        known_limit(
            "Cllr Ash proposed, Cllr Elm 2nd, that the pier be let. Carried.",
            "Ash/Elm carried",
            reason="A bare '2nd' between a name and the wording is no cue, so the seconder is missed.",
        ),
    ],
)
def test_people_count_and_outcome_are_attached_to_the_cues(text, motions):
    assert motions_in(text) == motions


@pytest.mark.parametrize(
    ("text", "motions"),
    [
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. Roll call: Ash aye, Elm aye, Oak aye, Fir no, Yew abstain. Motion carried.",
            "Elm/Oak carried Ash+Elm+Oak-Fir-Yew",
        ),
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. Roll call vote: Ash - Yes; Elm - Yes; Fir - No.",
            "Elm/Oak carried Ash+Elm-Fir",
        ),
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. Ayes: Ash, Elm, Oak. Nays: Fir. Motion carried.",
            "Elm/Oak carried Ash+Elm+Oak-Fir",
        ),
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. Cllrs Ash, Elm and Oak voted in favour, Cllr Fir voted against and Cllr Yew abstained.",
            "Elm/Oak carried Ash+Elm+Oak-Fir-Yew",
        ),
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. The motion was carried, with Cllrs Ash, Elm and Oak voting for and Cllr Fir against.",
            "Elm/Oak carried Ash+Elm+Oak-Fir",
        ),
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. Ash, Elm and Oak voted yes; Fir and Yew voted no.",
            "Elm/Oak carried Ash+Elm+Oak-Fir+Yew",
        ),
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. Voting in favour were Cllrs Ash, Elm and Oak; voting against was Cllr Fir.",
            "Elm/Oak carried Ash+Elm+Oak-Fir",
        ),
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. Carried, with Cllr Fir voting against.",
            "Elm/Oak carried -Fir",
        ),
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. It was carried with 3 in favour (Cllrs Ash, Elm and Oak) and 1 against (Cllr Fir).",
            "Elm/Oak carried 3Ash+Elm+Oak-1Fir",
        ),
        (
            "Cllr Elm proposed a rise, seconded by Cllr Oak. On a roll call Ash, Elm and Oak voted aye and Fir voted nay, and the motion carried.",
            "Elm/Oak carried Ash+Elm+Oak-Fir",
        ),
        (
            "Cllr Elm proposed and Cllr Oak seconded the repainting. Cllrs Elm, Oak and Ash were in favour and Cllrs Fir and Yew were against.",
            "Elm/Oak carried Elm+Oak+Ash-Fir+Yew",
        ),
    ],
)
def test_a_roll_call_in_prose(text, motions):
    assert motions_in(text) == motions


@pytest.mark.parametrize(
    ("text", "motions"),
    [
        ("The rent will rise to £30. Prop.BE, 2nd DO All agreed.", "Elm/Oak carried"),
        ("No motion was proposed by Cllr Elm.", ""),
        ("Cllr Elm did not move the motion standing in his name.", ""),
        ("The motion was not moved by Cllr Elm, who was absent.", ""),
        ("Cllr Elm moved that the rent rise. This was not seconded.", "Elm/-"),
        ("Cllr Elm proposed that the rent rise. This was not seconded.", "Elm/-"),
        ("Cllr Elm proposed that the rent rise but there was no seconder.", "Elm/-"),
        ("Cllr Elm moved that the rent rise. Cllr Oak declined to second it.", "Elm/-"),
        ("Cllr Elm moved that the rent rise. It was not seconded by Cllr Oak.", "Elm/-"),
        ("Cllr Elm moved that the rent rise, seconded by Cllr Oak. The motion was not carried.", "Elm/Oak lost"),
        ("Cllr Elm moved that the rent rise, seconded by Cllr Oak. The motion was not withdrawn.", "Elm/Oak"),
        ("Cllr Elm moved that the rent rise, seconded by Cllr Oak. No vote was taken.", "Elm/Oak"),
        ("Cllr Elm moved that the rent rise, seconded by Cllr Oak. The motion was not put to the vote.", "Elm/Oak"),
        ("Cllr Elm moved that the rent rise, seconded by Cllr Oak. Not all were in favour.", "Elm/Oak"),
        ("Cllr Elm moved that the rent rise, seconded by Cllr Oak. The vote was not unanimous.", "Elm/Oak"),
        ("Cllr Elm moved that the rent rise, seconded by Cllr Oak. No motion was carried.", "Elm/Oak"),
        ("The minutes were not approved. Proposed by Cllr Elm, seconded by Cllr Oak.", "Elm/Oak"),
        (
            "There being no objections, Cllr Elm moved that the rent rise, seconded by Cllr Oak. Carried.",
            "Elm/Oak carried",
        ),
        ("Cllr Elm will propose a rise in May, to be seconded by Cllr Oak.", ""),
        ("The officer had been seconded by Kent Police.", ""),
        ("Cllr Elm proposed a new shelter, but nobody seconded it.", "Elm/-"),
        (
            "Cllr Elm moved that the shelter be repainted, seconded by Cllr Oak. The motion did not carry.",
            "Elm/Oak lost",
        ),
        ("Cllr Elm moved that it be let, seconded by Cllr Oak. The motion did not pass.", "Elm/Oak lost"),
        ("Cllr Elm moved that it be let, seconded by Cllr Oak. The proposal did not pass through Cabinet.", "Elm/Oak"),
        ("Cllr Elm's motion to raise the rent died for lack of a second.", "Elm/- lost"),
        ("Cllr Elm's proposal was not seconded.", "Elm/-"),
        ("Nobody seconded Cllr Elm's proposal to let the pier.", "Elm/-"),
        ("There was no seconder for Cllr Elm's motion.", "Elm/-"),
        ("Cllr Elm proposed that the rent rise. Nobody seconded Cllr Elm's proposal.", "Elm/-"),
        ("Nobody seconded it. Cllr Elm's proposal for the pier is on the website.", ""),
        (f"{LET} The harbour board had unanimously refused a lease. The motion was lost.", "Elm/Oak lost"),
        (f"{LET} A lease had been agreed unanimously in 2019.", "Elm/Oak"),
        (f"{LET} The Chair declared that the motion had been carried unanimously.", "Elm/Oak carried"),
        (f"{LET} Members had no objection and unanimously agreed.", "Elm/Oak carried"),
        ("Cllr Elm moved that the rent rise. Cllr Elm's motion fell for want of a seconder.", "Elm/- lost"),
        ("Cllr Elm's proposal was noted, despite the lack of a second quote.", ""),
        ("Nobody moved the recommendation.", ""),
        ("Cllr Elm said that he had never proposed that the shelter be removed.", ""),
        ("Cllr Elm decided against moving his amendment.", ""),
        ("The amendment was neither moved by Cllr Elm nor seconded by Cllr Oak.", ""),
        ("It was incorrect that Cllr Elm had moved the motion.", ""),
        ("Cllr Elm had moved the bench to the green. All agreed that it looked better.", ""),
        ("No amendments were moved by Cllr Elm or Cllr Oak.", ""),
        ("Cllr Elm chose not to move the motion, and Cllr Oak did not second it.", ""),
        ("Cllr Elm moved that the pier be let. The motion died for lack of a second.", "Elm/- lost"),
        ("Cllr Elm proposed looking at the pier. This was agreed.", ""),
        ("At the last meeting it was proposed by Cllr Elm and seconded by Cllr Oak that the pier be let.", ""),
        ("The plan shown at the last meeting was proposed by Cllr Elm and seconded by Cllr Oak.", "Elm/Oak"),
        (f"{LET} No vote was taken and the item was deferred until the spring.", "Elm/Oak"),
    ],
)
def test_what_did_not_happen_is_not_recorded(text, motions):
    assert motions_in(text) == motions


@pytest.mark.parametrize(
    ("text", "motions"),
    [
        (f"{LET} | RESOLVED not to let the pier.", "Elm/Oak"),
        (f"{LET} | RESOLVED that the pier not be let.", "Elm/Oak"),
        (f"{LET} | RESOLVED to take no further action.", "Elm/Oak"),
        (f"{LET} | RESOLVED to defer the decision.", "Elm/Oak"),
        ("Cllr Elm moved that the offer be declined, seconded by Cllr Oak. | RESOLVED not to take the offer.", "Elm/Oak"),
        ("Cllr Elm moved that the offer be declined, seconded by Cllr Oak. | RESOLVED not to accept the offer.", "Elm/Oak carried"),
        ("Cllr Elm moved that the offer be declined, seconded by Cllr Oak. | RESOLVED to reject the offer.", "Elm/Oak carried"),
        ("Cllr Elm moved that it be deferred, seconded by Cllr Oak. | RESOLVED to defer it.", "Elm/Oak carried"),
        ("Cllr Elm moved approval, seconded by Cllr Oak. The application was refused by 4 votes to 2.", "Elm/Oak; -/- carried 4-2"),
        (f"{NOMINATIONS} | RESOLVED that Cllr Fir be harbour warden.", "Elm/Oak carried; Yew/Ash"),
        (f"{NOMINATIONS} | On a vote, Cllr Fir was elected by 4 votes to 1.", "Elm/Oak carried 4-1; Yew/Ash"),
        (
            "Cllr Elm proposed that the bench be replaced, seconded by Cllr Oak. | RESOLVED to buy a new bench.",
            "Elm/Oak carried",
        ),
        known_limit(
            "Cllr Elm proposed that the pond be dredged, seconded by Cllr Oak. | RESOLVED to clear the pond of silt.",
            "Elm/Oak carried",
            reason="Words for the same act are known by a list. A decision that rewords a motion in another way "
            "leaves it without an outcome, with a warning.",
        ),
        known_limit(
            "Cllr Elm proposed that the rent rise by £10, seconded by Cllr Oak. | RESOLVED that the rent be £60.",
            "Elm/Oak carried",
            reason="A decision that gives the total for a proposed rise leaves the motion without an outcome, with a "
            "warning.",
        ),
        known_limit(
            f"{LET} | RESOLVED that the pier kiosk be let.",
            "Elm/Oak",
            reason="A decision carries an undecided motion if it only adds words other than 'not', 'if' or 'unless', "
            "or has other reasons or conditions.",
        ),
        known_limit(
            f"RESOLVED that the gate be locked. {LET}",
            "Elm/Oak",
            reason="A decision on another subject carries a motion if it precedes the movers in one paragraph.",
        ),
        known_limit(
            "Cllr Elm proposed that the report be adopted, seconded by Cllr Oak. | RESOLVED that the gate be locked.",
            "Elm/Oak",
            reason="A decision on any subject carries a motion that only adopts a proposal, a report, or a "
            "recommendation that the minute does not print, if the title has one word or the decision approves.",
        ),
    ],
)  # fmt: skip
def test_a_decision_carries_only_the_motion_that_proposed_it(text, motions):
    assert motions_in(text) == motions


@pytest.mark.parametrize(
    "sentence",
    [
        "The tree fell.", "The key was lost.", "Funding was withdrawn.", "Cllr Fir withdrew.", "The deadline passed.",
        "Fallen tree.", "It was lost in the post.", "This was carried out in May.", "It was not agreed when to start.",
        "The proposal falls outside the boundary.", "The proposal failed to mention parking.",
        "The proposal is to fell the oak.", "The proposal carried some risk.", "The proposal was passed to the Clerk.",
        "The neighbours were all in favour.", "Residents were unanimously opposed.", "Unanimously refused.",
        "The Council unanimously opposed the new road.",
        known_limit(
            "The governors unanimously agreed.",
            reason="After an undecided motion, another body's unanimous decision can be taken for its outcome.",
        ),
    ],
)  # fmt: skip
def test_a_sentence_about_something_else_is_no_outcome(sentence):
    assert motions_in(f"{LET} {sentence}") == "Elm/Oak"


@pytest.mark.parametrize(
    ("sentence", "outcome"),
    [
        ("It fell.", "lost"), ("Narrowly lost.", "lost"), ("Result: lost.", "lost"), ("Item deferred.", "deferred"),
        ("Cllr Elm withdrew it.", "withdrawn"), ("The motion failed to carry.", "lost"),
        ("The lease was passed.", "carried"), ("Unanimously opposed.", "lost"), ("Against: unanimous.", "lost"),
        ("Members voted against the motion unanimously.", "lost"), ("The motion was refused unanimously.", "lost"),
        ("Members unanimously voted no.", "lost"), ("Members voted unanimously to reject the motion.", "lost"),
        ("Members voted unanimously not to support the motion.", "lost"), ("AIF.", "carried"),
        ("Unanimous vote in favour of action against the tenant.", "carried"),
        ("Unanimous with no objection.", "carried"), ("All in favour and no one against.", "carried -0"),
    ],
)  # fmt: skip
def test_the_side_of_a_short_or_unanimous_result(sentence, outcome):
    assert motions_in(f"{LET} {sentence}") == f"Elm/Oak {outcome}"


@pytest.mark.parametrize(
    "sentence",
    [
        "Unanimously refused.",
        "The Council unanimously opposed the plan.",
        "Members voted unanimously to object to the proposal.",
        "The vote on the motion to refuse was unanimous.",
    ],
)
def test_a_unanimous_refusal_carries_a_motion_to_refuse(sentence):
    assert (
        motions_in(f"Cllr Elm proposed that the plan be refused, seconded by Cllr Oak. {sentence}") == "Elm/Oak carried"
    )


@pytest.mark.parametrize(
    ("words", "motions"),
    [
        ("Cllr Oak AIF", "Elm/Oak carried"), ("Cllr Oak PASSED", "Elm/Oak carried"), ("Cllr Ivy Lost", "Elm/Ivy lost"),
        ("Cllr Oak Not Carried", "Elm/Oak lost"), ("Cllr Oak Clerk to write", "Elm/Oak"), ("Cllr Oak TBC", "Elm/Oak"),
        ("Cllr Di OAK", "Elm/OAK"), ("Cllr Ash Ivy", "Elm/Ivy"),
    ],
)  # fmt: skip
def test_the_word_after_a_seconder_is_not_part_of_the_name(words, motions):
    assert motions_in(f"Proposed Cllr Elm, seconded {words}") == motions


def test_a_cue_in_brackets_labels_the_name_before_it():
    assert (
        motions_in("Cllr Elm (proposer) and Cllr Oak (seconder) asked that the pier be let. Carried.")
        == "Elm/Oak carried"
    )


@pytest.mark.parametrize(
    "movers", ["Cllr Elm proposed and Cllr Oak seconded the lease;", "Proposed Cllr Elm, seconded Cllr Oak,"]
)
def test_the_movers_are_not_counted_among_the_voters_after_them(movers):
    text = f"{movers} Cllrs Ash and Yew voted for and Cllr Fir voted against."
    assert motions_in(text) == "Elm/Oak carried Ash+Yew-Fir"


def test_a_correction_of_earlier_minutes_declares_no_interest():
    assert not item_of("Minute 4 was amended to show that Cllr Elm declared an interest as a tenant.").declarations


@pytest.mark.parametrize(
    ("text", "resolutions"),
    [
        ("It was not resolved that the rent rise.", ""),
        ("It was NOT RESOLVED to raise the rent.", ""),
        ("The Council has not resolved to raise the rent.", ""),
        ("Nothing was resolved.", ""),
        ("No decision: the item was held over.", ""),
        ("The drain was discussed but not RESOLVED: the Clerk will ask again.", ""),
        ("It was resolved not to raise the rent.", "not to raise the rent."),
        ("RESOLVED not to raise the rent.", "not to raise the rent."),
        ("Resolved not to raise the rent.", "not to raise the rent."),
        ("The Council resolved not to raise the rent.", "not to raise the rent."),
        ("It was not agreed that the rent rise.", "It was not agreed that the rent rise."),
        ("It could not be agreed that the rent rise.", ""),
        ("There being no objection it was RESOLVED that the rent rise.", "that the rent rise."),
        ("As no quote was received it was resolved to wait.", "As no quote was received it was resolved to wait."),
        ("A leak was reported and it was resolved the next day.", ""),
        ("Asked why nobody was consulted before it was decided what work would be done.", ""),
        ("A leak was reported and it was resolved by the plumber.", ""),
        ("Cllr Elm asked if it was resolved that the rent rise.", ""),
        ("It was never resolved that the shelter be removed.", ""),
        ("The Council did not resolve to remove the shelter.", ""),
        ("Members could not agree, and so it was not RESOLVED that the shelter be removed.", ""),
        ("The Committee RESOLVED not to remove the shelter.", "not to remove the shelter."),
        ("After a long debate it was resolved not to remove the shelter.", "not to remove the shelter."),
        ("No resolution was passed.", ""),
        ("Resolution: None was made.", ""),
        ("It has not yet been decided that the shelter will go.", ""),
        ("Rates were discussed and after a while it was resolved the Clerk would write.", "the Clerk would write."),
        ("Cllr Elm proposed and it was agreed that the shelter go.", "that the shelter go."),
        ("Cllr Elm was proposed and agreed to serve.", ""),
        ("Invoice for the hedge £40 Resolved to pay", "Invoice for the hedge £40 Resolved to pay"),
        ("RESOLVED: That it be let. (Cllr Elm proposed, Cllr Oak seconded, all were in favour)", "That it be let."),
    ],
)
def test_a_resolution_needs_a_cue_that_is_not_denied(text, resolutions):
    assert "; ".join(one.text for one in item_of(text).resolutions) == resolutions


@pytest.mark.parametrize(
    ("text", "declarers"),
    [
        ("Cllr Elm did not declare an interest in item 3.", ""),
        ("Cllr Elm had not declared an interest in item 3.", ""),
        ("Cllr Elm declared no interest.", ""),
        ("Cllr Elm declared that he did not have an interest in item 3.", ""),
        ("Cllr Elm confirmed that he had no interest in item 3.", ""),
        ("Neither Cllr Elm nor Cllr Oak declared an interest.", ""),
        ("Cllr Elm said he was not a member of the club.", ""),
        ("Cllr Elm stated that he does not have a pecuniary interest in item 3.", ""),
        ("Cllr Elm declared a personal interest in item 3 but not a pecuniary one.", "Elm"),
        ("Cllr Elm declared an interest in item 3 and did not vote.", "Elm"),
        ("Cllr Elm declared an interest in item 3; Cllr Oak did not declare one.", "Elm"),
        ("Cllr Elm declared an interest in item 3, but Cllr Oak declared no interest.", "Elm"),
        ("Cllr Elm declared a non-pecuniary interest in item 3.", "Elm"),
        ("The Chair declared an interest in item 3.", "Ash"),
        ("Cllr Elm had not declared an interest and remained in the room.", ""),
        ("Cllr Elm asked whether Cllr Oak had declared an interest.", ""),
        ("Cllr Elm would have declared an interest had he been present.", ""),
        ("Cllr Elm declared that he did not have an interest in this item.", ""),
        ("Cllr Elm had no interest to declare.", ""),
        ("Cllr Elm never declared an interest in the shelter.", ""),
        ("Cllr Elm advised that she was no longer a trustee of the hall.", ""),
        ("It was not necessary for Cllr Elm to declare an interest.", ""),
        ("Cllr Elm, who is not a trustee, declared a personal interest in item 3.", "Elm"),
        ("Cllr Elm denied that he had an interest in item 3.", ""),
    ],
)
def test_a_denied_interest_is_not_declared(text, declarers):
    assert "; ".join(surname(one.person) for one in item_of(text, "DECLARATIONS OF INTEREST").declarations) == declarers


def test_a_first_name_or_initials_that_two_members_share_stay_as_printed():
    minutes = minutes_of(
        "**PRESENT: Councillors Ann Ash, Ann Alder and Ben Elm**\n**1. PIER**", "Proposed by Ann, seconded by AA."
    )
    (motion,) = minutes.items[0].motions
    assert (motion.proposer.name, motion.seconder.name) == ("Ann", "AA")


@pytest.mark.parametrize(
    ("title", "text", "movers"),
    [
        ("ELECTION OF CHAIRMAN", "RESOLVED that Councillor Elm be elected Chairman.", ["Elm"]),
        (
            "ELECTION OF CHAIRMAN",
            f"{BY_THE_CHAIR} | Councillor Elm was duly elected. | {BY_THE_CHAIR}",
            ["Ash", "Elm", "Elm"],
        ),
        ("ELECTION OF CHAIRMAN", f"{BY_THE_CHAIR} | Councillor Ash was duly elected.", ["Chairman", "Ash"]),
        ("ELECTION OF CHAIRMAN", f"{BY_THE_CHAIR} | Councillor Ash was re-elected.", ["Ash", "Ash"]),
        ("ELECTION OF VICE-CHAIRMAN", "Councillor Elm was duly elected.", ["Ash"]),
        ("ELECTION OF CHAIRMAN OF THE PLANNING COMMITTEE", "Councillor Elm was duly elected.", ["Ash"]),
        ("QUAY", f"Councillor Ash left and Councillor Fir took the chair. | {BY_THE_CHAIR}", ["Fir", "Fir"]),
        ("QUAY", f"Councillor Fir took the chair for this item. | {BY_THE_CHAIR}", ["Fir", "Ash"]),
        ("QUAY", f"Councillor Fir took the chair. | {BY_THE_CHAIR} | The Chairman resumed the chair.", ["Fir", "Ash"]),
        ("QUAY", f"Councillor Fir took over as Chairman. | {BY_THE_CHAIR}", ["Fir", "Fir"]),
        ("QUAY", f"Councillor Ash handed the chair to Councillor Fir. | {BY_THE_CHAIR}", ["Fir", "Fir"]),
        ("QUAY", f"The chair was taken by Councillor Fir for this item. | {BY_THE_CHAIR}", ["Fir", "Ash"]),
        ("QUAY", f"Councillor Ash vacated the chair. | {BY_THE_CHAIR}", ["Chairman", "Ash"]),
        (
            "QUAY",
            f"Councillor Fir took the chair when Councillor Ash vacated the chair. | {BY_THE_CHAIR}",
            ["Fir", "Fir"],
        ),
        known_limit(
            "ROADS",
            "Councillor Elm ran the rest of the meeting.",
            ["Elm"],
            reason="A change of chair is followed only after an election, or where somebody takes, resumes, hands "
            "over or vacates the chair.",
        ),
    ],
)
def test_the_chairman_is_whoever_presides_at_that_point(title, text, movers):
    minutes = minutes_of(PRESENT, f"**1. {title}**", *text.split(" | "), "**2. PIER**", BY_THE_CHAIR)
    assert [surname(motion.proposer) for item in minutes.items for motion in item.motions] == movers


@pytest.mark.parametrize(
    ("text", "wording"),
    [
        ("Moved by Cllr Elm and seconded by Cllr Oak, the motion was carried by 4 votes to 2.", None),
        ("Moved by Cllr Elm and seconded by Cllr Oak, the motion was referred to the Cabinet.", None),
        ("Cllr Elm proposed, seconded by Cllr Oak, to let the pier, all in favour.", "to let the pier"),
        ("Cllr Elm's motion to let the pier died for lack of a second.", "to let the pier"),
        ("Proposed (CF) and seconded (DO) to let the pier; carried by a show of hands.", "to let the pier"),
        ("Moved by Cllr Elm, seconded by Cllr Oak, and agreed unanimously to let the pier.", "to let the pier."),
        known_limit(
            "The pier should be painted. Proposed Cllr Elm, seconded Cllr Oak.",
            "The pier should be painted.",
            reason="Movers after a sentence that neither decides, nominates nor names the business give a motion "
            "without text.",
        ),
    ],
)
def test_the_outcome_is_not_part_of_the_wording(text, wording):
    assert [motion.text for motion in item_of(text).motions] == [wording]
