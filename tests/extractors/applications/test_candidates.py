"""A committee's site and proposal are the best of what its minute prints, and a failed motion decides nothing."""

import pytest

from agendaparse import extract_minutes
from tests.support.limits import known_limit

TITLE = "31/0412/FUL - 4 Mill Lane, Overton"
SITE = "4 Mill Lane, Overton"
WORKS = "the erection of a hay barn"
GRANTED = "RESOLVED that planning permission be granted."


def minutes_with(*paragraphs, title):
    top = "Elmbury Borough Council\nPlanning Committee\nMinutes of the meeting held on 4 May 2031"
    parts = [top, "Present: Councillors Roe, Lee and Oak", "1. Apologies", "There were none.", f"2. {title}"]
    [minutes] = extract_minutes(text="\n\n".join([*parts, *paragraphs, "3. Urgent Business", "There was none."]))
    return minutes


def applications(*paragraphs, title=TITLE):
    return [application for item in minutes_with(*paragraphs, title=title).items for application in item.applications]


def subject(*paragraphs, title=TITLE):
    [found] = applications(*paragraphs, GRANTED, title=title)
    return found.site, found.proposal


@pytest.mark.parametrize(
    "sentence",
    [
        "Members heard an application which proposed {}.",
        "Members took an application that had been lodged for {}.",
        "The Planner spoke to application 31/0412/FUL seeking {}.",
        "The Planner spoke. Permission was sought for {}.",
        "The Planner presented an application by Roe Ltd for outline planning permission for {}.",
        "Members had an application for full planning permission. The scheme involved {}.",
        "The application was for a second look. The proposal was for {}.",
        "Members had a report regarding {} at the above address.",
        "The Committee considered {}.",
        "The Planner described the application ({}).",
        "The application was for {} and was recommended for refusal.",
        "The application for {} had been called in.",
        "The Planner said that the application was for {} and that nobody had objected.",
        "The application was for {} and the Parish Council had objected.",
        "The application was for {} and there were no objections.",
        "Ann Roe said that the application for {} could harm the wood.",
        "The application for {} refused by the district.",
        "The application was for {}, however few details were given.",
        "The application was for works. The proposal was for {}.",
        "The application was for {} where a shed had stood.",
        "The application was for {}, of which half was built.",
        "The application was for {}; Ann Roe declined to vote.",
        "The Planner showed the application for {}, and drew attention to a late letter.",
        "Members had an application for {} with a recommendation to approve.",
        "Members had an application for {}, as set out in the report.",
        "The application was for {} at 4 Mill Lane for Roe Estates.",
        "The application was for {} on land at 4 Mill Lane.",
        "The application was for {} on behalf of the tenant.",
    ],
)
def test_a_proposal_in_a_sentence(sentence):
    assert subject(sentence.format(WORKS)) == (SITE, WORKS)


@pytest.mark.parametrize(
    "works",
    [
        "a slipway",
        "up to 40 moorings",
        "mineral extraction",
        "an information kiosk",
        "a hut that is to replace a caravan",
        "the keeping of alpacas",
        "a barn (which is listed)",
        "approval of reserved matters for 30 homes",
        "approval of reserved matters for starter homes",
        "Approval of Reserved Matters for 30 Homes",
    ],
)
def test_works_in_unusual_words(works):
    assert subject(f"The application was for {works}.") == (SITE, works)


@pytest.mark.parametrize(
    "sentence",
    [
        "The Committee considered a further application for {}.",
        "The Planner presented another application for {}.",
        "After an earlier application, this similar application was for {}.",
        "The application was for {} at Low Farm, Back Road.",
        "The Planner outlined a further application for {}.",
        "Members considered the Reserved Matters application for {}.",
        "Members considered an application received in March for {}.",
        "Members had application 31/0412FUL for {}.",
        "The application at Mill Lane for {} had been called in.",
        "Members had an application for {} at The Forge, Mill Lane.",
    ],
)
def test_the_minute_may_call_its_case_by_other_names(sentence):
    assert subject(sentence.format(WORKS)) == (SITE, WORKS)


@pytest.mark.parametrize(
    "sentence",
    [
        "A further application for {} would follow.",
        "The Council had received a separate application for {}.",
        "The Hill Farm application was for {}.",
        "The application at Fernlea for {} would be heard in June.",
        "Members considered an earlier application for {}.",
        "This application followed another application for {}.",
        "The application at Hill Farm for {} would be heard in June.",
        "The Hill Farm application, which proposed {}, would be heard in June.",
        "Permission was sought for {} at Hill Farm, Overton.",
        "The Planner said that application 31/0500/FUL for {} would be heard in June.",
    ],
)
def test_the_proposal_of_another_case(sentence):
    assert subject("The Planner spoke.", sentence.format(WORKS)) == (SITE, None)


def test_a_proposal_is_not_cut_inside_brackets():
    assert subject("The application was for Fernlea (14 – 16 Ash Road).", title="31/0412/FUL")[1] is None


def test_a_proposal_below_several_notes():
    notes = ["Councillor Roe left the room.", "Councillor Lee took the chair.", "Members had seen the site."]
    assert subject(*notes, "It was an application to convert a barn.") == (SITE, "to convert a barn")


@pytest.mark.parametrize(
    "paragraph",
    [
        "Members had an application for planning permission.",
        "Members had the application for determination.",
        "The Planner put the application forward for a site visit.",
        "The application was recommended for a temporary building licence.",
        "Mr Ash said that an earlier application for two houses was poor.",
        "Members recalled that an application for two houses had been refused in 2019.",
        "The application was called in because of the erection of a fence.",
        "The application site comprised a two storey dwelling.",
        "Speakers: Tom Ash (objector), Jo Elm (Quay Homes)",
        "Members had an application for Quay Caravan Park.",
        "The application had been advertised for 21 days.",
        "The application was called in by Councillor Oak for a number of reasons.",
        "The applicant thanked members for the provision of advice.",
        "Councillors felt the scheme proposed a danger to traffic.",
        "Members had an application for planning permission under the usual terms.",
        "The application was submitted for the second time.",
        "The application sought to answer the earlier criticism.",
        "Members asked about the scheme for parking permits.",
        "Members considered the installation of solar panels to be essential.",
        "Members considered the construction of the access would be dangerous.",
        "Members had an application for various items.",
        "Site visit held on Monday",
        "Further papers handed out at the meeting",
        "Proposal: To approve the application as advised",
        "Proposal\n\nMoved by the Chair,",
        "Proposal\n\nCouncillor Roe moved approval.",
    ],
)
def test_other_words_are_no_proposal(paragraph):
    assert subject(paragraph) == (SITE, None)


@pytest.mark.parametrize(
    "works", ["Proposed by Mr Roe: two storey extension", "That the application site be used as a car wash"]
)
def test_works_that_start_like_a_motion(works):
    assert subject(f"Proposal: {works}") == (SITE, works)


def test_for_inside_the_name_of_a_site():
    assert subject(title="31/0412/FUL - Unit 4, Centre for Marine Arts") == ("Unit 4, Centre for Marine Arts", None)


def test_a_note_is_no_site():
    assert subject("Sound Recording - 14 Minutes 3 Seconds", title="31/0412/FUL - Rear extension") == (
        None,
        "Rear extension",
    )


@pytest.mark.parametrize(
    "works",
    [
        "Erection of a room for public speaking",
        "New recording studio in garden",
        "Hide and viewing platform for a site of scientific interest",
    ],
)
def test_works_may_have_a_word_of_the_proceedings(works):
    assert subject(works) == (SITE, works)


@pytest.mark.parametrize("title", ["Application 31/0412/FUL", "31/0412/FUL - Overton"])
def test_a_site_in_a_sentence(title):
    assert subject(f"Members had an application for {WORKS} at {SITE} for Roe Estates.", title=title) == (SITE, WORKS)


def test_a_site_ends_before_more_works():
    sentence = f"Members had an application for {WORKS} at Hill Farm, Overton and a new shop at Low Farm, Overton."
    assert subject(sentence, title="Application 31/0412/FUL") == ("Hill Farm, Overton", WORKS)


@pytest.mark.parametrize("title", ["Letter from Quay Estates about Mill Lane", "Presentation - Rear extension"])
def test_the_source_of_the_news_is_no_site(title):
    assert subject(title=f"31/0412/FUL - {title}")[0] is None


def test_a_sentence_does_not_replace_another_site():
    assert subject(f"The application was for {WORKS} at {SITE}.", title="31/0412/FUL - Fernlea") == ("Fernlea", WORKS)


def test_a_sentence_does_not_replace_a_house_and_its_village():
    sentence = f"The application was for {WORKS} at the rear of Fernlea, Overton."
    assert subject(sentence, title="31/0412/FUL - Fernlea, Overton") == ("Fernlea, Overton", WORKS)


def test_a_heading_inside_a_sentence():
    sentence = f"On application 31/0412/FUL - Three eco lodges - {SITE}, Councillor Roe asked about parking."
    assert subject(sentence, title="Planning Applications") == (SITE, "Three eco lodges")


@pytest.mark.parametrize(
    ("proposal", "gap", "site"),
    [
        ("Change of use to a cafe (Class E)", ". ", "12 Tenter Fold"),
        ("Change of use from C3 to C4", ". ", "12 Tenter Fold"),
        ("Erection of a barn (amended plans)", " ", SITE),
        ("ERECTION OF A BARN", ", ", SITE.upper()),
        ("ERECTION OF A BARN", ". ", "HILL FARM, OVERTON"),
        ("Erection of a Barn, Office", ", ", "Hill Farm, Overton"),
        ("Erection of a hall (nursery, D1)", " ", "Hill Farm, Overton"),
        ("Erection of a hay store", " ", "4 Mill Lane Overton"),
        ("Biogas plant (EIA) and lagoon", " - ", SITE),
    ],
)
def test_an_address_ends_a_title(proposal, gap, site):
    assert subject(title=f"31/0412/FUL - {proposal}{gap}{site}") == (site, proposal)


@pytest.mark.parametrize(
    "works",
    [
        "Erection of a wall along Mill Lane, Overton",
        "Erection of a fence adjoining Hill Farm, Overton",
        "Erection of a Barn, Stable Yard, Store",
        "Conversion of a barn to form 2 Holiday Cottages",
        "Erection of a fence adjoining 4 Mill Lane",
        "New access to serve 4 Mill Lane, Overton",
    ],
)
def test_capitals_inside_the_works(works):
    assert subject(title=f"31/0412/FUL - {works}")[1] == works


@pytest.mark.parametrize(
    "title",
    [
        f"Application 31/0412/FUL by Roe Ltd for {WORKS} at {SITE}",
        f"31/0412/FUL - {WORKS} at {SITE} submitted by Roe Ltd",
        f"Full Application - {WORKS} at {SITE} (31/0412/FUL, P12, JK)",
    ],
)
def test_other_details_in_a_title(title):
    assert subject(title=title) == (SITE, WORKS)


def test_a_decision_is_no_site():
    decision = "RESOLVED:\n\nTo APPROVE Tree Preservation Order TPO 14/2031 as made"
    assert not any(found.site for found in applications("The Planner spoke.", decision, title="Trees"))


def test_a_reference_far_below_a_full_title():
    lines = ["The Planner spoke.", "Members had seen the site.", "Application No. 31/0412/FUL", "Interests: None"]
    assert subject(*lines, title="Erection of a barn - Land At Hill Top") == ("Land At Hill Top", "Erection of a barn")


@pytest.mark.parametrize(
    "debate",
    [
        "Councillor Oak moved that the application be refused. This was seconded. The motion was lost.",
        "Cy Oak moved that the application be refused. The motion was lost.",
        "A motion that the application be refused was lost.",
        "That the application be refused.|Moved by Councillor Oak.|LOST",
        "Proposal|That the application be refused.|On a vote the proposal was declared lost.",
        "Councillor Oak moved that the application be refused. There was no seconder.|The next motion was carried.",
        "The proposal that the application be approved was not agreed.",
        "Members voted to approve the application, which was lost.",
        "Members voted to approve the application. A recorded vote was taken. The motion was lost.",
        "Members voted to approve the application. The result was 3 to 5. This was lost.",
        "Members voted to approve the application. The Chair used her casting vote and the motion was lost.",
        "Members voted to approve the application. On a show of hands, this was lost.",
        "Members voted to refuse the application. This was narrowly defeated.",
        "Members voted to approve the application.|Three were in favour.|The vote was lost.",
        "It was recommended for approval. Members voted to accept the recommendation. The vote was not carried.",
        "Councillor Oak moved approval. A survey would be carried out.",
    ],
)
def test_a_failed_motion_decides_nothing(debate):
    [found] = applications(*debate.split("|"))
    assert (found.proposal, found.outcome) == (None, None)


@pytest.mark.parametrize(
    "debate",
    [
        "Members voted to refuse the application following an amendment, which was lost.",
        "Members voted to refuse the application. Councillor Oak moved a further reason. This was lost.",
        "Members voted to refuse the application. Councillor Oak asked for a further reason, but this was lost.",
        "Members voted to refuse the application after a request for a site visit, which was defeated.",
        "Members voted to refuse the application. A further reason was put. It was defeated.",
        "Cy Oak moved that the application be refused. It was lost. Members agreed that the application be refused.",
        "Members voted to refuse the application. The site once had a hedge, which was lost.",
        "Councillor Oak moved refusal. The Committee refused the application as it failed to protect trees.",
    ],
)
def test_the_failure_of_something_else_leaves_the_outcome(debate):
    assert applications(debate)[0].outcome == "refused"


def test_a_failed_motion_among_several_applications():
    lost = "A motion that the application be refused was lost."
    found = applications(TITLE, lost, "31/0500/FUL - 9 Ash Road", GRANTED, title="Planning Applications")
    assert [application.outcome for application in found] == [None, "granted"]


def test_a_decision_after_a_failed_motion():
    lost = "Councillor Oak moved that the application be refused. The motion was lost."
    assert applications(lost, "The Committee approved the application.")[0].outcome == "granted"


MENTIONED = ["31/0412/FUL", "The Committee asked about the application to construct a building on the site."]
LISTED = ["31/0412/FUL", f"Erection of a hay barn at {SITE}"]


@pytest.mark.parametrize("entries", [(MENTIONED, LISTED), (LISTED, MENTIONED)])
def test_a_listed_proposal_outranks_a_mention_of_the_same_application(entries):
    first, last = entries
    found = applications(
        *first, "31/0500/FUL", "Erection of a porch at 9 Ash Road", *last, title="Planning Applications"
    )
    assert (found[0].reference, found[0].proposal) == ("31/0412/FUL", "Erection of a hay barn")


VARIED = "To vary condition 2 of permission 29/0100/FUL"


@pytest.mark.parametrize(
    ("title", "remark", "reference"),
    [
        (f"{VARIED} at {SITE} - 31/0412/FUL", "The Planner spoke.", "31/0412/FUL"),
        (f"{VARIED} at {SITE}, 31/0412/FUL", "The Planner spoke.", "31/0412/FUL"),
        (f"{VARIED} (31/0412/FUL) - {SITE}", "The Planner spoke.", "31/0412/FUL"),
        (f"Details under consent (29/0100/OUT) - 31/0412/REM - {SITE}", "The Planner spoke.", "31/0412/REM"),
        (f"{VARIED}, 29/0200/FUL at {SITE}", "The Planner spoke.", None),
        (f"{VARIED} at {SITE}", "Members asked about 29/0100/FUL.", None),
        (f"{VARIED} at {SITE}", "The yard lay within 29/0100/FUL.", None),
        (f"{VARIED} at {SITE}", "29/0100/FUL", "29/0100/FUL"),
        (f"{VARIED} (30/0200/NMA) at {SITE}", "The Planner spoke.", None),
        (f"{VARIED} at {SITE}: 31/0412/FUL", "The Planner spoke.", "31/0412/FUL"),
        (f"Erection of a porch at {SITE}", "The house was built under permission 29/0100/FUL.", None),
        (f"Erection of a porch at {SITE}", "Members had a report on 31/0412/FUL.", "31/0412/FUL"),
        (f"Erection of a porch at {SITE}", "Officers advised the grant of permission 31/0412/FUL.", "31/0412/FUL"),
    ],
)
def test_an_earlier_permission_is_not_the_reference(title, remark, reference):
    assert [found.reference for found in applications(remark, GRANTED, title=title)] == [reference]


@pytest.mark.parametrize(
    ("title", "words", "is_motion"),
    [
        (TITLE, "Boat store and slipway.", False),
        (TITLE, "To erect a boat store.", False),
        (SITE, "Erection of a boat store.", False),
        (TITLE, "That a site visit be held.", True),
        (TITLE, "Refusal on highway grounds.", True),
        ("Shelters", "Erection of a bus shelter.", True),
        known_limit(
            "Quay Street",
            "Boat store and slipway.",
            False,
            reason="The text under 'Proposal' can be taken for the wording of a motion that has none, unless a site "
            "or an applicant follows it.",
        ),
    ],
)
def test_the_works_under_proposal_are_no_motion(title, words, is_motion):
    moved = "A motion was moved by Councillor Oak, seconded by Councillor Lee, and lost."
    [motion] = minutes_with("Proposal", words, moved, GRANTED, title=title).items[1].motions
    assert (motion.text == words) is is_motion


@pytest.mark.parametrize(
    ("decision", "is_decided"),
    [
        ("the application be granted for the porch", True),
        known_limit(
            "the application be granted for the porch and refused for the garage",
            True,
            reason="An application that one sentence grants in part and refuses in part has no outcome, and gives a "
            "warning.",
        ),
    ],
)
@pytest.mark.filterwarnings("ignore::agendaparse.AgendaParseWarning")
def test_the_outcome_of_a_decision(decision, is_decided):
    assert (applications(f"RESOLVED that {decision}.")[0].outcome is not None) is is_decided
