"""Which decisions and votes are the meeting's own, and which matter each one settles."""

import pytest

import agendaparse
from tests.support.limits import known_limit

PARISH = "Aslow Parish Council\nMinutes of the meeting of the Parish Council"
ELECTORS = "Aslow Parish Council\nMinutes of the Annual Parish Meeting"
DISTRICT = "Harnwell District Council\nMinutes of the meeting of the Harbour Committee"
GRANT = "A grant of £350 to the rowing club was approved."
BENCH = "Members agreed to move the bench to the green."
MANDATE = "It was RESOLVED to add Cllr Yew to the bank mandate."
COUNT = "3 in favour, 1 against"
MOVED = "Cllr Ash proposed, seconded by Cllr Elm, that the gate be locked.\n"
AMENDMENT = (
    "Councillor Ash moved, seconded by Councillor Yew, that the pier be let.\n"
    "Councillor Elm moved an amendment, seconded by Councillor Yew, that the lease be short.\n"
)


def parse(text, title=PARISH):
    start = f"{title} held on 7 May 2030\nPresent: Cllrs Ash (Chair), Elm, Oak and Yew\n1. APOLOGIES\nNone."
    return agendaparse.parse_text(f"{start}\n2. SEAFRONT\n{text}\n3. DUES\nNone.".replace("\n", "\n\n"))


def minute(text, title=PARISH):
    return parse(text, title).minutes[0].items[1]


@pytest.mark.parametrize(
    ("title", "sentence", "after", "is_kept"),
    [
        (PARISH, GRANT, f"\n{MANDATE}", True),
        (PARISH, GRANT, f" {MANDATE}", True),
        (PARISH, BENCH, f"\n{MANDATE}", True),
        (PARISH, GRANT, "\nRESOLVED to approve the budget.", True),
        (PARISH, GRANT, "\nRESOLVED to make a grant of £80 to the choir.", True),
        (PARISH, GRANT, "\nRESOLVED that the report be noted.", True),
        (PARISH, GRANT, "\nRESOLVED to pay the rowing club in June.", False),
        (PARISH, GRANT, f"\n{MANDATE}\nRESOLVED to pay the rowing club in June.", False),
        (PARISH, GRANT, "\nRESOLVED to proceed.", False),
        (PARISH, BENCH, "\nRESOLVED that the Clerk arrange this.", False),
        (PARISH, "The accounts were noted.", f"\n{MANDATE}", False),
        (PARISH, GRANT, "\nRESOLVED to give £80 to the chess club.", True),
        (PARISH, GRANT, "\nRESOLVED to object to the proposal for ten houses.", True),
        (PARISH, GRANT, "\nRESOLVED to adopt the standing orders as amended.", True),
        (PARISH, GRANT, "\nRESOLVED to approve the expenditure.", False),
        (PARISH, GRANT, "\nRESOLVED to give £350 to the Scouts.", True),
        (PARISH, GRANT, "\nRESOLVED to pay £350 to the club.", False),
        (PARISH, GRANT, "\nRESOLVED to pay £350 to the applicant.", False),
        (PARISH, GRANT, "\nRESOLVED to charge £350 to the grants budget.", False),
        (PARISH, GRANT, "\nRESOLVED to give £350 to ARC.", False),
        (PARISH, GRANT, "\nRESOLVED to give £350 to the ARC.", False),
        (PARISH, "A grant of £90 to the Scouts was approved.", "\nRESOLVED to give £90 to the Scout Group.", False),
        (PARISH, BENCH, "\nRESOLVED to accept the quotation from Orle Ltd.", False),
        (PARISH, BENCH, "\nRESOLVED to accept the quotation as presented.", False),
        (PARISH, "It was agreed to mend the gate for £400.", "\nRESOLVED to accept the quote of £480 with VAT.", False),
        (PARISH, "It was agreed to mend it for up to £500.", "\nRESOLVED to accept the quote of £450 plus VAT.", False),
        (PARISH, BENCH, "\nRESOLVED to instruct Orle Ltd to carry out the work.", False),
        (PARISH, BENCH, "\nRESOLVED to accept the quotation from Orle Ltd for the roof.", True),
        (PARISH, BENCH, "\nRESOLVED to accept the quotation of £900 from Orle Ltd.", False),
        (PARISH, GRANT, "\nRESOLVED to accept the quotation from Orle Ltd.", True),
        (
            PARISH,
            "It was agreed to buy a bench for £450.",
            "\nRESOLVED to accept the quote of £90 from Orle Ltd.",
            True,
        ),
        (PARISH, BENCH, "\nRESOLVED to approve the work programme.", True),
        (PARISH, BENCH, "\nRESOLVED to appoint Cllr Ash to the Works Committee.", True),
        (PARISH, GRANT, "\nRESOLVED to donate £350 to the RNLI.", True),
        (PARISH, GRANT, "\nRESOLVED to pay £350 to the Treasurer.", False),
        (PARISH, GRANT, "\nRESOLVED to donate the sum of £350 to the air ambulance.", True),
        (PARISH, GRANT, "\nRESOLVED to charge £350 to General Reserves.", False),
        (PARISH, "A grant of £90 to CAB was approved.", "\nRESOLVED to pay £90 to Citizens Advice.", False),
        (PARISH, "A grant of £90 to the WI was approved.", "\nRESOLVED to pay £90 to the WI.", False),
        (PARISH, GRANT, "\nRESOLVED to give £350 to buy oars.", False),
        (PARISH, GRANT, "\nRESOLVED to accept the internal auditor's recommendations.", True),
        (PARISH, GRANT, "\nRESOLVED to take £350 from reserves.", False),
        (PARISH, GRANT, "\nRESOLVED to pay the club £175.", False),
        (PARISH, GRANT, "\nRESOLVED to pay the rowing club £175 in June.", False),
        (PARISH, "A net quote of £70 from Orle Signs was accepted.", "\nRESOLVED to pay Orle Signs £84 now.", False),
        (PARISH, "Members agreed to support the application.", "\nRESOLVED: No objection.", False),
        (DISTRICT, GRANT, "\nRESOLVED that the update be noted.", False),
        (DISTRICT, GRANT, f"\n{MANDATE}", True),
        (DISTRICT, BENCH, f" It is worth £90.\n{MANDATE}", False),
    ],
)
def test_a_resolution_hides_only_what_it_settles(title, sentence, after, is_kept):
    assert (sentence in [decision.text for decision in minute(sentence + after, title).resolutions]) is is_kept


def test_reasons_between_two_resolutions_are_no_decisions():
    assert len(minute(f"RESOLVED to close the pier.\nReasons for the decision:\n{GRANT}\n{MANDATE}").resolutions) == 2


@pytest.mark.parametrize(
    ("subject", "count"),
    [
        ("Councillor Elm, Cabinet Member for Housing,", 0),
        ("Cllr Elm, the Portfolio Holder for Parks, Health and Leisure, also", 0),
        ("In response, Ida Voss, Head of Planning,", 0),
        ("The Director of Finance, Mr Voss,", 0),
        ("Cllr Elm, as tree warden,", 0),
        ("Cllr Elm, the ward member,", 0),
        ("Cllr Elm, Chair of the Harbour Committee,", 0),
        ("Cllr Elm, Leader of the Council,", 0),
        ("Mr Voss, of the Harbour Trust,", 0),
        ("Mrs Voss, the footpath warden,", 0),
        ("Cllr Elm, who lives nearby,", 0),
        ("Cllr Elm, Deputy Leader, thanked the speaker and", 0),
        ("After some discussion,", 1),
        ("Bus Shelter, as the roof leaks,", 1),
        ("Mr Voss, 4 Mill Lane,", 1),
        ("Letter from Mr Voss, Harbour Manager,", 1),
        ("The Council, on the advice of the Clerk,", 1),
    ],
)
def test_an_undertaking_is_no_decision(subject, count):
    assert len(minute(f"{subject} agreed to write to the ferry company.").resolutions) == count


def test_an_approval_by_one_member_is_not_dropped_in_silence():
    pack = parse("Councillor Elm, Cabinet Member for Housing, approved the scheme.", DISTRICT)
    assert "decision-unclaimed" in pack.quality.reasons


@pytest.mark.parametrize(
    ("text", "outcome"),
    [
        ("Councillor Oak proposed that the toll be called a fee. This was not supported.", None),
        ("Councillor Oak proposed that the toll be called a fee.\nThis was not agreed.", None),
        ("Councillor Oak proposed that the toll be called a fee, but this was not supported.", None),
        ("Councillor Oak proposed that the toll be called a fee. The proposal was lost.", None),
        ("Councillor Oak suggested calling the toll a fee. This was not supported.", None),
        ("Councillor Oak suggested calling the toll a fee. This was agreed.", None),
        ("Councillor Oak proposed that the toll be called a fee. The amendment was lost.", "lost"),
        ("Councillor Oak suggested caution. It was put to the vote and lost.", "lost"),
        ("Councillor Elm suggested five years. This was not supported.", "lost"),
        ("He suggested five years. This was not supported.", "lost"),
        ("This was not supported.", "lost"),
        ("Councillor Oak requested a recorded vote. It was carried.", "carried"),
        ("Councillor Oak suggested that it was too dear. This was lost.", "lost"),
    ],
)
def test_an_amendment_has_only_its_own_outcome(text, outcome):
    assert [motion.outcome for motion in minute(AMENDMENT + text, DISTRICT).motions[:2]] == [None, outcome]


@pytest.mark.parametrize(
    "text",
    [
        f"Some residents came to speak. A show of hands among them gave {COUNT}.",
        f"A straw poll of the public was taken, with {COUNT}.",
        f"The residents present voted {COUNT}.",
        f"The Chair asked the public for a show of hands. There were {COUNT}.",
        "Of the 40 households, 30 were in favour and 10 against.",
        f"The village survey on lighting showed {COUNT}.",
        f"A survey of the village had been carried out. The result was {COUNT}.",
        f"In the parish poll there were {COUNT}.",
        f"At the County Council the vote was {COUNT}.",
        f"At the District Council's Planning Committee the vote was {COUNT}.",
        f"The Bowls Club voted {COUNT}.",
        f"Cllr Elm attended the Bowls Club, where the vote was {COUNT}.",
        f"The school governors voted {COUNT}.",
        f"A show of hands from the floor gave {COUNT}.",
        f"Residents were asked for a show of hands.\n{COUNT}.",
        f"Cllr Elm attended the District Council meeting. The vote there was {COUNT}.",
        known_limit(
            f"Some residents came to speak. It was a wet day. A show of hands gave {COUNT}.",
            reason="A poll or another body's vote of up to 130 votes gives a motion, if only the item's title or a "
            "sentence that is not next to the count says who voted.",
        ),
    ],
)
def test_a_vote_of_others_gives_no_motion_and_no_warning(text):
    pack = parse(text)
    assert not pack.minutes[0].items[1].motions
    assert not pack.quality.reasons


@pytest.mark.parametrize(
    ("title", "text"),
    [
        (PARISH, f"Some residents came to speak. A show of hands gave {COUNT}."),
        (PARISH, f"Members heard the residents. They voted {COUNT}."),
        (PARISH, f"A straw poll of councillors gave {COUNT}."),
        (PARISH, f"A poll of residents was approved, with {COUNT}."),
        (PARISH, f"RESOLVED: a poll of residents ({COUNT})."),
        (PARISH, f"The Parish Council voted {COUNT}."),
        (PARISH, f"Cllr Elm attended the District Council meeting. Members voted to object, with {COUNT}."),
        (PARISH, f"Cllr Elm attended the District Council meeting and members agreed to object, with {COUNT}."),
        (PARISH, f"At the County Council nobody would pay, so members voted {COUNT}."),
        (PARISH, f"The residents voted 20 in favour, 9 against. The vote was then {COUNT}."),
        (PARISH, f"{MOVED}A survey had been carried out. The vote was {COUNT}."),
        (PARISH, f"{MOVED}The survey showed support and the motion was carried with {COUNT}."),
        (PARISH, f"{MOVED}The Finance Committee had approved this, which was put to the vote: {COUNT}."),
        (PARISH, f"{MOVED}The result of the poll was {COUNT}."),
        (PARISH, f"{MOVED}At the Bowls Club's request the vote was recorded: {COUNT}."),
        (PARISH, f"Cllr Elm attended the Bowls Club and they want £50. {COUNT}."),
        (PARISH, f"A poll of residents was discussed. {COUNT}."),
        (ELECTORS.replace("Parish Meeting", "Village Meeting"), f"The residents voted {COUNT}."),
        (DISTRICT.replace("Harbour Committee", "Tenants Panel"), f"Tenants voted {COUNT}."),
        (ELECTORS.replace("Parish Meeting", "Meeting of the Parish"), f"The residents voted {COUNT}."),
        (ELECTORS, f"The residents present voted {COUNT}."),
        (DISTRICT, f"The Harbour Committee voted {COUNT}."),
    ],
)
def test_the_meetings_own_vote_is_kept(title, text):
    assert [motion.vote.ayes.count for motion in minute(text, title).motions] == [3]


def test_a_sum_in_the_history_of_a_grant_is_no_decision():
    history = f"{GRANT} Another £90 was approved at the last meeting."
    item = minute(f"{history}\nRESOLVED to give £50 to the Scouts.")
    assert [decision.basis for decision in item.resolutions] == ["cue"]


@pytest.mark.parametrize(
    ("before", "sentence", "after"),
    [
        ("Last year a grant of £100 was approved. ", GRANT, ""),
        ("The Council had agreed in May to replace the bench. ", "The quote of £450 was accepted.", ""),
        ("", "The quote of £450 was accepted.", " The Council had agreed in May to replace the bench."),
        ("", "It was agreed to donate £150 to the Scouts.", " Another £90 was approved at the last meeting."),
    ],
)
def test_a_new_sum_is_decided_beside_an_earlier_decision(before, sentence, after):
    assert sentence in minute(f"{before}{sentence}{after}\n{MANDATE}").resolutions[0].text


@pytest.mark.parametrize(
    ("lead", "result", "is_kept"),
    [
        ("", "The Parish Council was unanimous.", True),
        ("", "All Councillors were in agreement.", True),
        ("At the Parish Council meeting ", "All were in favour.", True),
        ("", "All were in favour.", False),
        ("", "The Committee was unanimous.", False),
        ("", "The Committee voted all in favour.", False),
        known_limit(
            "Tonight ",
            "This was carried.",
            True,
            reason="Under the report of a committee, a motion is the council's decision only if its wording or its "
            "vote names the council, or it is said to be 'At the Council meeting'.",
        ),
    ],
)
def test_the_councils_own_vote_is_a_decision_under_the_report_of_a_committee(lead, result, is_kept):
    pack = parse(f"None.\n3. REPORT OF THE FINANCE COMMITTEE HELD ON 6 MAY\n{lead}{MOVED.strip()} {result}")
    assert [found.text for found in pack.minutes[0].items[2].resolutions] == ["that the gate be locked."] * is_kept


@pytest.mark.parametrize(
    ("wording", "decision"),
    [
        ("that the recommendations of the Hall Panel be accepted", "to sign the lease in June"),
        ("that the Council objects to the tower", "to object to the demolition of the porch"),
    ],
)
def test_a_carried_motion_is_a_decision_beside_one_on_other_business(wording, decision):
    moved = f"Cllr Ash proposed, seconded by Cllr Elm, {wording}. All were in favour.\n"
    item = minute(moved + "The Clerk spoke.\n" * 4 + f"It was agreed {decision}.")
    assert [found.text for found in item.resolutions] == [f"{wording}.", f"{decision}."]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "RESOLVED:\n1. That the pier be let.\nInformatives\n1. That the gate be locked.",
            ["1. That the pier be let. Informatives 1. That the gate be locked."],
        ),
        known_limit(
            "RESOLVED:\n1. That the pier be let.\nInformatives\n1. The tide is high.",
            ["1. That the pier be let. Informatives 1. The tide is high."],
            reason="A list that starts again at 1 under a subheading, such as 'Informatives', is in a decision only "
            "if it is worded as one.",
        ),
    ],
)
def test_the_decisions_of_a_typed_minute(text, expected):
    assert [decision.text for decision in parse(text).minutes[0].decisions()] == expected
