"""A decision without a cue starts and ends where a reader would say that it does."""

import pytest

import agendaparse
from tests.extractors.minutes.decision_samples import OPENING, decisions, parsed
from tests.support.limits import known_limit

PAYMENTS = "The following payments were agreed | Pier Paints £40.00 | Lamp oil £12.50"
APPROVAL = "The minutes of 7 May 2031 were approved as a correct record."


@pytest.mark.parametrize(
    ("before", "decision", "after"),
    [
        (
            "",
            "After a long debate on the state of the pier it was agreed to ask the | ferry company to pay.",
            " It may not.",
        ),
        ("", "Lamps – it was agreed to set a budget of | £500 for the year.", ""),
        ("", "Pledge – Members agreed to sign it, Prop. AB, 2nd CD.", ""),
        ("", "Members agreed to buy: 1. A seat; 2. A bin.", " The Clerk has a catalogue."),
        ("4.5iii) ", "After debate it was agreed to mend the gate.", ""),
        ("", PAYMENTS, " | The bank balance will stand at £900.00 once they are made."),
        ("", "Pier Paints - £40.00 | Lamp oil - £12.50. All approved.", ""),
        (
            "",
            "That these payments are approved: | Lamp oil £12.50",
            " | Proposed. Cllr Ash, Seconded Cllr Elm, all agreed.",
        ),
        ("", "Having seen the photographs, the Committee upheld the appeal.", ""),
        ("", "In line with the law as advised by the Solicitor, the Committee approved the request.", ""),
        (
            "Decision: | ",
            "Cabinet agreed, with the unanimous recommendation of the Board that the pier will be let.",
            "",
        ),
        ("", PAYMENTS, " | Receipts | Mooring fees £80.00"),
        (
            "",
            "The following appointments were agreed. | Ferry Trust – Ann Ash | Pier Fund – Bob Elm",
            " | The Chair thanked them.",
        ),
        ("", "It was agreed a working party should be formed;", " | Councillor Elm gave an example."),
        ("The gate is old. ", "Councillor Elm suggested a new one. Oak lasts longest. This was agreed.", ""),
        ("The gate is old. ", "Councillor Elm suggested a new gate. After some discussion this was agreed.", ""),
    ],
)
def test_extent(before, decision, after):
    expected = decision.replace(".00 | ", ".00; ").replace(" | ", " ")  # rows of amounts stay apart
    assert [one.partition(": ")[2] for one in decisions(before + decision + after)] == [expected]


def test_a_motion_keeps_the_words_that_lead_into_its_list():
    wording = "to let the kiosk with the following conditions: | a) No music. | b) No frying."
    text = f"Councillor Ash moved, seconded by Councillor Elm, {wording} | The motion was carried."
    assert decisions(text) == [f"motion: {wording.replace(' | ', ' ')}"]


@pytest.mark.parametrize(
    "text",
    [
        "The county had dropped the deal between the builder and the Committee in favour of a gift.",
        "District Councillor, Ann Ash, agreed to match the sum.",
        "Fees – At its meeting on 5 February, the Committee approved the scale.",
        "The order for paint was agreed under item 5.",
        "On reading it, it was agreed the website appears to meet the rules.",
        "Lamps – it was agreed that it was desirable that repairs could be made.",
        "Buses – it was agreed that the town would expect a say should there be talks.",
        "At the workshop it was agreed to lower the fee.",
        "These minutes were confirmed at the Piers, Ferries & Lights Committee Meeting held on 2 July 2031.",
        "Members noted reports from residents that the lamps were dim.",
        "The Chair reported that she had given Cabinet the plan which was approved.",
        "Approved as a correct record of these proceedings.",
        "Councillor Ash, seconded by Councillor Elm, moved that the refusal be overturned and permission granted.",
        "Councillor Ash moved, seconded by Councillor Elm, to open the public hearing. The motion was carried.",
    ],
)
def test_not_a_decision(text):
    assert decisions(text) == []


@pytest.mark.parametrize(
    "text",
    [
        "Cllr Ash proposed Mr Yew be appointed and Cllr Elm seconded this. Cllr Yew was co-opted to the council.",
        f"{APPROVAL} | (Moved by Councillor Ash and seconded by Councillor Elm)",
        "Audit – it was agreed to have an outside audit. Cllr Ash proposed to spend £200 on outside audit services, "
        "seconded by Cllr Elm, all in favour.",
        "They were approved. | Proposed: Ann Ash Seconded: Bob Elm",
        "Cllr Ash moved, seconded by Cllr Elm, that the pier be let. | It was carried. | RESOLVED: Accordingly.",
    ],
)
def test_a_motion_and_its_result_are_one_decision(text):
    assert len(decisions(text)) == 1


def test_a_resolution_on_a_matter_arising_does_not_replace_the_approval_of_the_minutes():
    text = f"{APPROVAL} | A member asked about the lamps. | RESOLVED that the lamps be cleaned."
    assert decisions(text, title="Minutes") == [f"narrative: {APPROVAL}", "cue: that the lamps be cleaned."]


@pytest.mark.parametrize(("voters", "count"), [("Parish Council", 1), ("Finance Committee", 0)])
def test_the_vote_of_a_committee_is_no_decision_of_the_council(voters, count):
    text = f"It was proposed by Cllr Ash and seconded by Cllr Elm that the pier be let. The {voters} was all in favour."
    paper = OPENING.format(text=text, title="The Pier", council="Parish").replace("Harbour Committee", "Parish Council")
    item = agendaparse.parse(paper.encode()).minutes[0].items[1]
    assert (len(item.motions), len(item.resolutions)) == (1, count)


def test_a_casting_vote_for_a_resolution_to_reject_does_not_defeat_it():
    item = parsed("Resolved (2 votes to 2 – and on the Chair’s casting vote) to reject the offer.").minutes[0].items[1]
    assert [(one.outcome, one.vote.ayes.count) for one in item.motions] == [("carried", 2)]


def test_a_run_in_title_is_the_subject_of_its_sentence():
    rest = "of the meeting on 7 May 2031 were approved as a correct record."
    assert decisions(rest, title="The Minutes") == [f"narrative: The Minutes {rest}"]


def test_narrative_does_not_continue_a_bullet_that_ends_in_a_semicolon():
    text = "RESOLVED to:\n\n• mend the pier;\n\n• let the huts;\n\nThe Chair thanked the officers for their work."
    assert decisions(text) == ["cue: to: • mend the pier; • let the huts;"]


def test_paragraphs_that_start_with_the_same_body_are_one_resolution():
    text = "RESOLVED:\n\nThe Panel noted the report.\n\nThe Panel agreed to let the huts."
    assert decisions(text) == ["cue: The Panel noted the report. The Panel agreed to let the huts."]


def test_closing_words_end_a_resolution_although_another_item_follows():
    closing = "There being no further business the meeting closed at 8.15 pm."
    text = f"RESOLVED:\n\nThat the pier be mended.\n\n{closing}\n\n3. Confidential business\n\nNone."
    assert decisions(text) == ["cue: That the pier be mended."]


@pytest.mark.parametrize("cue", ["Agreed -", "Approved:", "Recommended:"])
def test_a_decision_may_start_with_any_word_after_a_punctuated_cue(cue):
    assert decisions(f"{cue} Renewal of the lease.") == ["cue: Renewal of the lease."]


@pytest.mark.parametrize(
    "subheading",
    [
        "### Lamp Works",
        known_limit(
            "Lamp Works",
            reason="A subheading in plain type, or under a clause without a full stop, stays in the text of the "
            "clause above it.",
        ),
    ],
)
def test_a_subheading_is_not_part_of_the_clause_above_it(subheading):
    text = f"RESOLVED: | 1. That the deck be mended. | {subheading} | 2. That the lamps be lit."
    [decision] = parsed(text).minutes[0].decisions()
    assert decision.clauses[0].text == "That the deck be mended."
