# ruff: noqa: E501  (one printed form a row)
"""Declarations of interest as principal councils word them."""

import pytest

from tests.extractors.minutes.attendance.build import minutes_from_diagram
from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.declaration_samples import HEAD, LAST
from tests.extractors.minutes.samples import THREE_PRESENT, TWO_ITEMS


def declarers(item):
    return [one.person.name if one.person else None for one in item.declarations]


@pytest.mark.parametrize(
    ("text", "people"),
    [
        ("Councillors Ash and Elm declared personal (but not prejudicial) interests in several items as County Councillors.", ["Ash", "Elm"]),
        ("Councillors Ash, Elm, and Fir each declared a prejudicial interest in item 5. They left the room.", ["Ash", "Elm", "Fir"]),
        ("Councillor Ash declared an interest in item 3, as she was married to Mr Hal Ash. The Mayor confirmed that Councillor Ash had a dispensation.", ["Ash"]),
        ("The Chair, Councillor Ash, declared a personal interest in item 3.\nCouncillor Elm similarly declared a prejudicial interest.", ["Ash", "Elm"]),
        ("During consideration of item 4 Councillor B Elm declared a personal interest as a member of the housing board.", ["B Elm"]),
        ("In the interest of openness, all members declared that they knew the applicant.\nCllr Fir declared that he was well known to the objector.", [None, "Fir"]),
        ("There were no declarations of interest.\nThe Solicitor advised that Councillor Fir had called in item 5.", []),
        ("Councillor Fir advised that he had a connection to item 7 as a member of the Joint Board, but did not consider that he had an interest.", ["Fir"]),
        ("Ida Moss (Co-optee) declared an interest in Item 5, as she is a member of a community council.", ["Ida Moss"]),
        ("The following Members declared a personal interest in item 11 – Housing:-\nCouncillors: A. Ash, B.C. Elm and C. Fir.", ["A. Ash", "B.C. Elm", "C. Fir"]),
        ("Cr Elm discloses a pecuniary interest in clause 2, as the applicant employs him.", ["Elm"]),
        ("Councillor Ash:\nItem 6 - Lease of the pier", ["Ash"]),
        ("Councillor Ash Item 6 - Lease of the pier", ["Ash"]),
        ("There were no disclosures.\nVOTING IN FAVOUR: Councillors Ash and Elm (2)", []),
        ("The following Members declared a personal interest as school governors:\n- Councillor Ash\n- Councillor Elm", ["Ash", "Elm"]),
        ("The following councillors declared an interest as tenants: Councillors Ash and Elm.", ["Ash", "Elm"]),
        ("The Council NOTED the following declarations of interest:-\nItem 4bi – Mr B Elm (Financial)\nItem 13 – Mr C Fir, Ms D Oak (all non-financial)", ["Mr B Elm", "Mr C Fir", "Ms D Oak"]),
        ("These Members declared a pecuniary interest in item 5:\nCouncillor Elm\nThe Monitoring Officer allowed them to speak.", ["Elm"]),
        ("Sir Tom Reed declared an interest as Chair of the care board.", ["Sir Tom Reed"]),
        ("Councillor Elm declared a non-pecuniary interest in item 6 and stated that he had no disclosable pecuniary interest.", ["Elm"]),
        ("Councillor Elm declared that he had no interest in item 6.", []),
        ("Councillor Ash declared an interest in item 5 as Councillor Elm was her husband.", ["Ash"]),
        ("Councillor Elm made a declaration of interest in item 5 as a trustee.", ["Elm"]),
        ("Councillor Elm had a personal interest in item 5 as a trustee.", ["Elm"]),
        ("For transparency, Councillor Elm wished it to be noted that he was a governor of the school.", ["Elm"]),
        ("Councillor Elm made a transparency statement on item 5 as a board member.", ["Elm"]),
        ("In respect of item 6, Councillor Elm declared that he had been lobbied by residents.", ["Elm"]),
        ("A personal interest in item 5 was declared by Councillors Ash and Elm as trustees.", ["Ash", "Elm"]),
        ("Councillor Elm - Agenda Item 5 - Other Registerable Interest - trustee of the hall", ["Elm"]),
        ("Councillor Elm\nItem 5 - Personal interest as a trustee\nCouncillor Fir\nItem 6 - Lives nearby", ["Elm", "Fir"]),
        ("The Monitoring Officer advised that a dispensation had been granted to all Members for the budget.", []),
        ("Members confirmed that they had no interests to declare.", []),
        ("The Chair asked Members to declare any interests. None were declared.", []),
        ("The Chair declared a personal interest in item 5 as a trustee.", ["Ann Ash"]),
        ("Councillor Ash reported that she had received emails about item 5.", ["Ash"]),
        ("Councillors Elm and Fir each declared a non-registerable interest in Item 6.", ["Elm", "Fir"]),
        ("Cllr Elm: Item 5 – Other interest – Trustee of the Hall", ["Elm"]),
        ("In the interests of transparency, Councillor Elm stated that she lived near the site.", ["Elm"]),
        ("Councillor Elm made a transparency statement in respect of item 4 as a board member.", ["Elm"]),
        ("Councillor Elm advised that he had a connection to item 4 as a trustee but did not consider it an interest.", ["Elm"]),
        ("Councillor Elm wished it to be noted that she was a member of the Allotment Society.", ["Elm"]),
        ("Councillor Elm asked that it be recorded that he was a governor of Alder School.", ["Elm"]),
        ("A personal interest was declared by Councillor Elm in respect of item 5.", ["Elm"]),
        ("The following declarations were made:\n- Councillor Elm, Item 5, as a trustee\n- Councillor Fir, as an employee of the Trust", ["Elm", "Fir"]),
        ("Councillor Elm - Personal - Minute No. 45 - Governor of Alder School.", ["Elm"]),
        ("Councillor Elm (Item 5, personal) and Councillor Fir (Item 6, prejudicial).", ["Elm", "Fir"]),
        ("Minute 45 - Councillor Elm declared a personal interest.", ["Elm"]),
        ("The Chair reminded Members of the need to declare interests. Councillor Elm declared that he had no interests.", []),
        ("Councillor Elm declared that he had been lobbied on application 31/0042.", ["Elm"]),
        ("The Monitoring Officer advised that all Members had been granted a dispensation.", []),
        ("Councillor Elm reported a personal interest in item 5, and Councillor Fir a prejudicial interest in item 6.", ["Elm", "Fir"]),
        ("Councillor Elm declared an interest in item 5 as Councillor Oak is her husband.", ["Elm"]),
        ("Personal interests were declared as follows:\nItem 5 – Councillors Elm and Fir – trustees", ["Elm", "Fir"]),
        ("County Councillor B. Elm declared a personal and prejudicial interest in item 4 and left the meeting.", ["B. Elm"]),
        ("Ida Moss, Solicitor, declared an interest in item 7 as the postholder.", ["Ida Moss"]),
        ("The Chair, Councillor Ash, declared a personal interest in item 3.", ["Ash"]),
        ("Councillor Elm indicated that she would withdraw for item 6 because she owned land nearby.", ["Elm"]),
        ("Councillor Elm drew attention to his registered interest as a director of Alder Homes.", ["Elm"]),
        ("Councillor Elm sought advice and, having done so, declared a financial interest in item 5.", ["Elm"]),
        ("Declarations of interest were received from Councillors Elm and Fir in relation to item 5.", ["Elm", "Fir"]),
        ("The following Members declared a personal interest in item 5 as school governors: Councillors Elm, Fir and Oak.", ["Elm", "Fir", "Oak"]),
        ("Agenda Item 5 – Councillor Elm – Other Interest – Trustee", ["Elm"]),
        ("Councillor Elm, as a trustee of the Hall, declared an interest in item 5.", ["Elm"]),
        ("There were no declarations of pecuniary interest. Councillor Elm declared a personal interest in item 5.", ["Elm"]),
        ("No pecuniary interests were declared, but Councillor Elm declared a personal interest in item 5.", ["Elm"]),
        ("Councillor Elm declared a non-pecuniary interest in item 5 but had no pecuniary interest and had made no decision.", ["Elm"]),
        ("Councillor Elm declared that she was a ward member but had not made up her mind and had no interest to declare.", ["Elm"]),
        ("Councillor Elm raised a personal interest in item 5 as a tenant.", ["Elm"]),
        ("Councillor Elm recorded a local non-pecuniary interest in item 5.", ["Elm"]),
        ("Councillors Elm and Fir made a transparency statement on item 8 as neighbours; they felt that they had no interest to declare.", ["Elm", "Fir"]),
        ("In relation to item 4, the Chair noted for reasons of transparency that her son rents a plot.", ["Ann Ash"]),
        ("The Chair advised that she had a connection to item 7 as a trustee.", ["Ann Ash"]),
        ("The Chair advised that she had received a letter.", []),
        ("Councillor Elm, who had no pecuniary interest, declared a personal interest in item 5.", ["Elm"]),
        ("Councillor Ash confirmed that no Member had an interest.", []),
        ("Councillor Elm wished to declare a personal interest in item 5.", ["Elm"]),
        ("Councillor Elm intimated an interest in item 5 as a trustee.", ["Elm"]),
        ("Councillor Elm pointed out that he lived near the site.", ["Elm"]),
        ("Councillor Elm reminded the Committee of his interest as a landlord.", ["Elm"]),
        ("Councillor Elm reminded Members that they had to declare interests.", []),
        ("Councillor Elm is a governor of the school (item 5).", ["Elm"]),
        ("It was noted that Councillor Elm was a trustee of the hall.", ["Elm"]),
        ("Councillors Elm and Fir had been lobbied on item 5.", ["Elm", "Fir"]),
        ("Councillor Elm asked whether he had an interest.", []),
        ("Ida Moss, Monitoring Officer, advised that Members who were governors had a personal interest.", []),
        ("Mr Moss, the Monitoring Officer, explained the rules on interests.", []),
        ("Councillor Ash advised that any interests should be declared when the item was reached.", []),
        ("The following interests were declared:\nBo Elm as a governor of Alder School;\nCy Fir as a tenant.", ["Bo Elm", "Cy Fir"]),
        ("The following Members declared interests:\nCouncillor Elm in item 5;\nby Councillor Fir in relation to item 6.", ["Elm", "Fir"]),
        ("Cllr Bo Elm………………Allotments\nCllr Cy Fir – Alder Housing Association\nCllr Ash (plot holder)", ["Bo Elm", "Cy Fir", "Ash"]),
        ("Cllr Elm – None\nCllr Fir – apologies\nCllr Ash (Chair)", []),
        ("Other Interests - Councillor Elm, item 5, governor.", ["Elm"]),
        ("Datganodd y Cynghorwyr M Onnen a H Derwen gysylltiad personol ag eitem 5.", ["M Onnen", "H Derwen"]),
        ("Gwnaeth y Cynghorydd M. Onnen ddatganiad o ddiddordeb yn eitem 4.", ["M. Onnen"]),
        ("Councillor Ash – Chair of the meeting – read a notice.\nCouncillor Ash – welcomed the public.\nCouncillor Elm (in the Chair for item 5)", []),
        ("Councillor Fir is the Cabinet Member for Parks.\nCouncillor Oak was a new member.", []),
        ("Mr Moss notified Members that the register of interests was online.", []),
        ("Councillor Elm explained that as a governor of Alder School he would take no part.", ["Elm"]),
        ("Councillor Elm: Application 31/0042 - ward member.", ["Elm"]),
    ],
)  # fmt: skip
def test_declarations(text, people):
    assert declarers(minutes_of(HEAD + "**1. Declarations of Interest**\n" + text, LAST).items[0]) == people


def test_declarations_in_columns_without_borders():
    diagram = """Present: Councillors A. Ash (Chair), B. Elm and C. Fir

#0.    #DECLARATIONS OF PERSONAL INTEREST

       #Councillor        #Minute Number            #Nature of Interest
       B. Elm            4 – Empty Homes          His brother owns an
                                                  empty house
       C. Fir            5 – County Farms         Tenant of a farm
"""
    item = minutes_from_diagram(diagram).items[0]
    assert declarers(item) == ["B. Elm", "C. Fir"]
    assert "His brother owns an empty house" in item.declarations[0].interest


@pytest.mark.parametrize("title", ["Interests", "Transparency Statements", "Datgan Cysylltiad"])
def test_other_titles_of_the_item(title):
    assert declarers(minutes_of(f"{HEAD}**1. {title}**\nCouncillor Elm - item 5, as a governor.", LAST).items[0]) == [
        "Elm"
    ]


def test_an_abbreviated_interest_counts_in_any_item():
    text = "**1. Allotments**\nCouncillor Elm declared a DPI in this item and left the room."
    assert declarers(minutes_of(HEAD + text, LAST).items[0]) == ["Elm"]


def test_a_name_with_any_note_is_no_declaration_in_an_item_that_has_apologies_too():
    text = "**1. Apologies and Declarations of Interest**\nCouncillor Oak – on holiday"
    assert declarers(minutes_of(HEAD + text, LAST).items[0]) == []


@pytest.mark.parametrize(
    ("text", "people"),
    [
        ("The following Councillors declared a personal interest as trustees: Cllr Ash and Cllr Elm.", ["Ash", "Elm"]),
        ("Two members declared a personal interest as trustees: Cllr Ash and Cllr Elm.", ["Ash", "Elm"]),
        ("Two members declared a personal interest as trustees: Cllr Fir took the chair.", []),
        ("Cllr Ash left the room as he had a personal interest as one of the trustees.", ["Ash"]),
        ("Cllr Ash left the room as he had an appointment about interest rates.", []),
        ("Cllr Ash left the room after Cllr Elm said she had an interest.", []),
        ("Cllr Ash said that he had a keen interest in history.", []),
    ],
)
def test_ordinary_business_has_declarers_who_are_listed_or_leave(text, people):
    item = minutes_of(HEAD + "**1. Village hall**", text, LAST).items[0]
    assert declarers(item) == people
    assert all("trustees" in declaration.interest for declaration in item.declarations)


@pytest.mark.parametrize(
    ("opening", "interest"),
    [
        ("All Members expressed", "a personal interest in item 4 as trustees of the hall"),
        ("Cllr Ash had", "a personal interest in item 4 as the applicants are neighbours and they share a drive"),
    ],
)
def test_a_group_or_pronoun_within_an_interest_does_not_end_it(opening, interest):
    item = minutes_of(HEAD + "**1. Declarations of interest**", f"{opening} {interest}.", LAST).items[0]
    assert [declaration.interest for declaration in item.declarations] == [interest]


def test_a_connection_under_disclosures_by_members_is_a_declaration():
    lines = ["3. Disclosures by Members and Officers", "Councillor Elm said that she was a trustee of the pier."]
    assert [
        interest.person.name for interest in minutes_of(THREE_PRESENT, TWO_ITEMS, *lines).items[2].declarations
    ] == ["Elm"]


@pytest.mark.parametrize(
    ("text", "people"),
    [
        ("Councillor Elm took the chair for the barn as Councillor Fir was declaring a pecuniary interest.", ["Fir"]),
        ("Councillor Elm chaired this item because Councillor Fir had declared a personal interest.", ["Fir"]),
        ("Councillor Elm presided, as Councillor Fir declared a prejudicial interest.", ["Fir"]),
        ("Councillor Elm took the chair as the Chair had declared a personal interest.", ["Ann Ash"]),
        ("Councillor Elm took the chair and declared a personal interest as a neighbour.", ["Elm"]),
        ("Councillor Elm chaired the hall's trustees, and so declared a personal interest.", ["Elm"]),
    ],
)
def test_whoever_takes_the_chair_does_not_have_the_interest(text, people):
    item = minutes_of(f"{HEAD}**1. Planning**\n{text}\n{LAST}").items[0]
    assert declarers(item) == people
