# ruff: noqa: E501  (one printed form a row)
"""Each declaration gets its own class, items and withdrawal, from its sentence and from what is printed around it."""

import pytest

from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.declaration_samples import HEAD, LAST

MOVEMENTS = {True: "left", False: "stayed", None: None}


def declared(*parts, title="Declarations of Interest"):
    item = minutes_of(f"{HEAD}**1. {title}**\n", *parts, LAST).items[0]
    rows = (
        (one.person.name if one.person else one.who, one.kind, *one.items, MOVEMENTS[one.withdrew])
        for one in item.declarations
    )
    return "; ".join(" ".join(filter(None, row)) for row in rows)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Councillor Elm’s son works at the pier.", "Elm"),
        ("Councillor Elm sits on the Pier Board. Cllr Elm recused himself.", "Elm"),
        ("The chair, Councillor Ash, said the bidder advises a firm that she owns.", "Ash"),
        ("Councillor Elm remarked that he had once met the bidder.", "Elm"),
        ("On the appeal against Councillor Oak, Councillor Elm said that he was a witness.", "Elm"),
        ("Cllr Elm declared an interest as his wife, Cllr Oak, rented a kiosk and Mr Moss was her agent.", "Elm"),
        ("Cllr Elm declared a personal interest as he knew Ms Moss, as did Cllr Fir.", "Elm personal; Fir personal"),
        ("Mr R Moss, Cllr Elm, Ms L Reed declared that they had not seen the site.", "Mr R Moss; Elm; Ms L Reed"),
        ("Councillors Ash and Elm (Tenants of a kiosk) Fir and Oak (Owners of a boat) declared pecuniary interests.", "Ash pecuniary; Elm pecuniary; Fir pecuniary; Oak pecuniary"),
        ("After a question from Councillor Elm, all the Committee Members present declared that they had been written to.", "all the Committee Members present"),
        ("Members were reminded to declare any interests – Cllr. Elm declared a pecuniary interest in item 5.", "Elm pecuniary 5"),
        ("Councillor Elm asked whether he had to declare an interest, and then declared a personal interest in item 5.", "Elm personal 5"),
        ("The Chair invited declarations and Councillor Elm said that he was a pier trustee.", "Elm"),
        ("The Solicitor reported that Councillor Elm had a personal interest in item 5.", "Elm personal 5"),
        ("Councillor Elm declared that any grant would benefit his club.", "Elm"),
        ("Councillor Elm declared an interest in the No Waiting Order and made no comment.", "Elm"),
        ("Councillor Elm declared no interest in item 5, but thanked the officers.", ""),
        ("No interests were declared other than by Councillor Elm in item 5.", "Elm 5"),
        ("The Director of Parks declared an interest in item 5 and left the room.", "The Director of Parks 5 left"),
        ("Personal interests were declared by Councillor Elm as a tenant and Councillor Fir as a trustee.", "Elm personal; Fir personal"),
        ("Both Hal Box and Ida Moss declared an interest. Neither voted but both stayed.", "Hal Box stayed; Ida Moss stayed"),
        ("Personal interests were declared for item 6.\n- Bo Elm – Governor at Alder School", "Bo Elm personal 6"),
        ("During motion no. 2 (minute no. 9 refers), Cllr Elm declared an interest.", "Elm 9"),
        ("The Committee heard a declaration of interest from Cllr Elm on item 5.", "Elm 5"),
        ("COUNCILLOR ELM declared a Personal Interest in Item 5.", "ELM personal 5"),
        ("Councillor Elm, Fir and Oak declared an interest in item 5.", "Elm 5; Fir 5; Oak 5"),
        ("Councillor Elm and Ida Moss declared an interest in item 5.", "Elm 5; Ida Moss 5"),
        ("In relation to item 5, Ida Moss declared that she was a tenant.", "Ida Moss 5"),
    ],
)  # fmt: skip
def test_the_subject_declares(text, expected):
    assert declared(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "Councillor Ash explained that the papers had gone to all three Members a week ago, with each letter in respect of every site.",
        "Councillor Elm referred to a press report, saying that he was misquoted and that he had no declaration to make.",
        "No Members declared that they had been involved in the sale.",
        "Councillor Elm advised that he would have to leave the meeting at noon.",
        "Councillor Elm attended to observe and did not vote on item 5.",
        "Councillor Elm left the meeting at 7.10 pm.",
        "Councillor Elm signed his declaration of acceptance of office.",
        "Councillor Elm said that he had updated his register of interests.",
        "Councillor Elm was granted a dispensation for item 5.",
        "Councillor Elm did not declare an interest in item 5.",
        "Councillor Elm said that he did not think that he had an interest.",
        "Councillor Elm said that Councillor Fir should declare an interest in item 5.",
        "Councillor Elm suggested that Councillor Fir had an interest in item 5.",
        "Cy Fir, 4 Mill Lane, Hazelmoor",
        "The Chair invited declarations of interest from Councillor Elm on item 5.",
        "Proposed: Cllr Elm. Seconded: Cllr Fir.",
        "The Chair explained that a Member with a pecuniary interest had to leave.",
        "The Chair invites Members to say what they own.",
        "The Solicitor said that she was the person to ask.",
        "Members who have declared a pecuniary interest must leave the room.",
        "Where a Member discloses an interest, he must leave.",
        "None.\nReports:\nCouncillor Elm: Museum Board.",
        "None.\nCouncillor Elm said that he had reported the potholes.",
        "No declarations were received from Councillor Elm.",
        "Apologies were received from:\nCouncillor Oak",
    ],
)  # fmt: skip
def test_no_declaration(text):
    assert declared(text) == ""


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Cllr Elm declared a personal interest in item 5 and a prejudicial interest in item 6, and left the room.", "Elm personal 5; Elm prejudicial 6 left"),
        ("Cllr Elm declared a personal interest in item 5. He also declared a pecuniary interest in item 6.", "Elm personal 5; Elm pecuniary 6"),
        ("Cllr Elm declared an interest in the pier. Cllr Elm declared an interest in the baths and withdrew.", "Elm; Elm left"),
        ("Cllr Elm declared an interest in item 5. Under the Code of Conduct he remained in the room.", "Elm 5 stayed"),
        ("Cllr Elm declared an interest in item 5. Cllr Fir declared an interest in the same item. She withdrew.", "Elm 5; Fir 5 left"),
        ("Cllrs Elm and Fir declared an interest in item 5.\nCllr Fir left the room and Cllr Elm stayed.", "Elm 5 stayed; Fir 5 left"),
        ("Cllrs Elm and Fir declared an interest in item 5, and Cllr Fir would leave the room.", "Elm 5; Fir 5 left"),
        ("Cllrs Elm and Fir declared an interest. Each member withdrew from the Chamber.", "Elm left; Fir left"),
        ("Cllr Elm declared an interest.\nCllr Fir declared an interest.\nAll the above members left the room.", "Elm left; Fir left"),
        ("Cllr Elm declared an interest.\nMembers with a pecuniary interest must leave the room.", "Elm"),
        ("Cllr Elm declared an interest. The public left the room.", "Elm"),
        ("Cllr Elm declared an interest in item 5 and item 6. He left the room for item 6.", "Elm 5; Elm 6 left"),
        ("Item 5\nCllr Elm declared an interest.\nItem 6\nCllr Elm declared an interest and withdrew.", "Elm 5; Elm 6 left"),
        ("Item 5 - Pier\nCllr Elm\nItem 6 - Baths\nCllr Fir", "Elm 5; Fir 6"),
        ("Councillor Elm declared the following personal interests:\n- Item 5, as a tenant\n- Item 6, as a trustee", "Elm personal 5; Elm personal 6"),
        ("These Members declared a pecuniary interest in item 5 and left the room:\nCouncillor Elm\nCouncillor Fir declared an interest in the baths.", "Elm pecuniary 5 left; Fir"),
        ("The following Members declared a personal interest in item 5: Councillors Elm and Fir.", "Elm personal 5; Fir personal 5"),
        ("Personal interests\nCouncillor Elm - item 5\nPrejudicial interests\nCouncillor Fir - item 6", "Elm personal 5; Fir prejudicial 6"),
        ("Item 5 - Cllr Elm (personal); Item 6 - Cllr Fir (prejudicial)", "Elm personal 5; Fir prejudicial 6"),
        ("On item 5, Cllr Elm declared an interest, and on item 6, Cllr Fir declared an interest.", "Elm 5; Fir 6"),
        ("These interests were declared:\nItem 5 – Mr B Elm, Mr C Fir (both non-financial), Mr D Oak (financial)", "Mr B Elm non_pecuniary 5; Mr C Fir non_pecuniary 5; Mr D Oak pecuniary 5"),
    ],
)  # fmt: skip
def test_details_stay_with_their_declaration(text, expected):
    assert declared(text) == expected


def test_a_lead_in_and_the_headers_apply_to_each_row():
    rows = table(
        ["Member", "Minute No.", "Nature of Interest"],
        ["Cllr Elm", "Minute No. 8 - Pier", "Tenant"],
        ["", "9", "Trustee"],
    )
    lead_in = "The following declarations of personal interest were made and the Member remained in the room:\n"
    assert declared(lead_in, rows) == "Elm personal 8 stayed; Elm personal 9 stayed"


def test_a_column_may_ask_whether_the_member_left():
    rows = table(
        ["Councillor", "Item", "Type", "Left the room?"], ["Elm", "8", "Other", "No"], ["Fir", "9", "DPI", "Yes"]
    )
    assert declared(rows) == "Elm other 8 stayed; Fir pecuniary 9 left"


def test_the_title_does_not_make_an_interest_pecuniary():
    rows = table(["Councillor", "Item", "Reason"], ["Elm", "8", "Swims there"])
    assert declared(rows, title="Declarations of Pecuniary Interest") == "Elm 8"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Cllr Elm declared an interest.\nCllr Elm left the room.", "Elm left"),
        ("Cllr Elm declared an interest. The applicant spoke. He then left the room.", "Elm"),
        ("Cllr Elm declared that the sale was in the public interest.", ""),
        ("Mr Moss had registered an interest in renting a kiosk.", ""),
        ("Declarations of Interest\nCllr Elm said that he was a tenant of the kiosk in item 5.", "Elm 5"),
    ],
)
def test_during_other_business(text, expected):
    assert declared(text, title="Pier") == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Cllr Elm declared an interest. He was not in the room during the vote.", "Elm left"),
        ("Cllr Elm declared an interest and would not be present for that debate.", "Elm left"),
        ("Cllr Elm declared an interest, stayed to speak and was absent for the vote.", "Elm left"),
        ("Cllr Elm declared an interest but was absent for the vote, having been delayed.", "Elm"),
        ("Cllr Elm declared an interest. As he was ill, he was not present for the vote.", "Elm"),
        ("Cllr Elm declared an interest. He was not present for the vote owing to a funeral.", "Elm"),
        ("Cllr Elm declared an interest. Because of this interest he was absent for the vote.", "Elm left"),
        ("Cllr Elm declared an interest. Being unwell, he was absent for the vote.", "Elm"),
        ("Cllr Elm declared an interest. He had not yet come, and was absent for the vote.", "Elm"),
        ("Cllr Elm declared an interest. As such he was absent for the vote.", "Elm left"),
        ("Cllr Elm declared an interest, having joined the club, and was absent for the vote.", "Elm left"),
        ("Cllr Elm declared an interest. As a tenant he was absent for the vote.", "Elm left"),
        ("Cllr Elm declared an interest. He arrived late, and left the room for the vote.", "Elm left"),
        ("Cllr Elm declared an interest, stayed to speak and then went outside.", "Elm"),
        ("Cllr Elm declared an interest and did not leave the room until the vote.", "Elm"),
        ("Cllr Elm declared an interest as a retired pilot and stayed in the room.", "Elm stayed"),
        (
            "Cllr Elm declared a personal interest, refused to declare a pecuniary interest and stayed.",
            "Elm personal stayed",
        ),
        (
            "Cllr Elm declared a pecuniary interest as a tenant.\nCllr Elm declared an interest as a sailor and stayed.",
            "Elm pecuniary; Elm stayed",
        ),
        ("Cllr Elm - Pier, Messrs R Moss and L Reed - Kiosk", "Elm; R Moss; L Reed"),
        ("Councillor Training Plan The Clerk said she had booked a course.", ""),
        ("Members of the need to disclose any interest - Cllr Elm declared an interest in item 5.", "Elm 5"),
    ],
)
def test_neither_a_declarer_nor_a_stay_is_invented(text, expected):
    assert declared(text) == expected


def test_a_member_who_stays_to_speak_may_leave_later_in_the_item():
    text = "Cllr Elm declared an interest and stayed to speak.\nThe rent was discussed.\nCllr Elm then left the room."
    assert declared(text, title="Pier Lease") == "Elm left"


@pytest.mark.parametrize("header", ["Councillor making the declaration", "Who"])
def test_an_item_belongs_to_the_member_in_its_row(header):
    rows = [["Business", header, "Reason"], ["General", "Cllr Elm", "A pilot"], ["Item 5", "Cllr Fir", "A tenant"]]
    assert declared(table(*rows)) == "Elm; Fir 5"
