"""Invented openings and items that several tests of minutes share."""

TOWN_COUNCIL = (
    "Minutes of a meeting of Alder Town Council held on Monday 5 March 2018 at 7.00 pm in the Town Hall, Alder\n"
)
PREAMBLE = """# Hazelmoor District Council
# Parks Committee
Minutes of the meeting held on 3 March 2031 at 7.00 pm
Present: Cllrs Ash (Chairman), Elm and Oak
"""
FOUR_MEMBERS = "PRESENT: Councillors Ash (Chairman), Beech, Elm and Oak\n"
TITLE_BLOCK = "Oakham Committee\nMinutes of the meeting held on 4 May 2031 at 7.00 pm\n"
ATTENDANCE = "**Present**\nCouncillors Ash (Chair), Elm, Fir, Oak, Yew, Box and Ivy"
INITIALS_KNOWN = "**PRESENT: Councillors Ann Ash (AA), Ben Elm (BE), Cy Fir (CF) and Di Oak (DO)**\n**1. BUSINESS**\n"
TITLES = ("Apologies for absence", "Declarations of interest", "Minutes of the last meeting", "Date of next meeting")
ITEMS = {
    "Apologies for absence": "Apologies were received from Cllr Fir.",
    "Declarations of interest": "None were declared.",
    "Minutes of the last meeting": "These were signed as a true record of the meeting in January.",
    "Village pond": "The pond had been cleaned by volunteers. The clerk will thank them.",
    "Finance": "The accounts were noted by all who were there.",
    "Date of next meeting": "It will be held on Monday 9 April 2018.",
}
FULL_LINE = "The Cabinet Member introduced the report and then answered many questions"

THREE_PRESENT = "Present: Councillors Ash, Elm and Oak"
TWO_ITEMS = "1. Minutes\nResolved: That they be signed.\n2. Urgent Business\nThere was none."
