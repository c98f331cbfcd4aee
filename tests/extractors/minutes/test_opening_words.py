"""The chair, the attendees, the times and the venue, from the words at the top of minutes."""

import pytest

from tests.extractors.minutes.build import minutes_of

HEADING = "# Ambry District Council\n# Minutes of {} on 6 May 2031"
PRESENT = "Present: Councillors Ann Ash, Bo Elm and Cy Oak"
ITEMS = "# 1. Apologies\nNone.\n# 2. Pier\nRESOLVED that it be let."


def read(opening="", closing="", meeting="the Pier Committee held"):
    return minutes_of(HEADING.format(meeting), PRESENT, opening, ITEMS, closing)


@pytest.mark.parametrize(
    ("sentence", "chairs"),
    [
        ("Cllr Elm took the chair; apologies were sent by Cllr Fir.", ["Bo Elm"]),
        ("As Cllr Fir was absent, Cllr Elm chaired the meeting.", ["Bo Elm"]),
        ("The chair was taken by the Deputy Mayor, Cllr Elm.", ["Bo Elm"]),
        ("The meeting was chaired by Cllr Elm as Cllr Fir had sent apologies.", ["Bo Elm"]),
        ("Cllr Elm was elected to chair the meeting.", ["Bo Elm"]),
        ("Cllr Oak moved that Cllr Elm act as Chairman for this meeting. Carried.", ["Bo Elm"]),
        ("Cllr Oak moved that Cllr Elm take the chair. She declined.", []),
        ("Cllr Elm agreed to act as Chair of the Pier Trust.", []),
        ("Cllr Elm would take the chair for item 2.", []),
    ],
)
def test_the_chair_in_a_sentence(sentence, chairs):
    assert [entry.person.name for entry in read(sentence).attendance if entry.role == "chair"] == chairs


@pytest.mark.parametrize(
    ("line", "names"),
    [
        ("Officers: Una Sorrel, (Team Manager, Piers and Ferries)", ["Una Sorrel"]),
        ("Officers: Di Yew (Clerk) Una Sorrel, (Head of Piers)", ["Di Yew", "Una Sorrel"]),
        ("Also present: Cllr U Sorrel - Tansy and Cllr D Yew", ["U Sorrel-Tansy", "D Yew"]),
        ("Also present: Cllr D Yew and Cllr U Sorrel - Jones", ["D Yew", "U Sorrel-Jones"]),
        ("Also present: Cllr D Yew and Cllr U Sorrel - Ambry", ["D Yew", "U Sorrel"]),
        ("Apologies: Cllr U Sorrel - Holiday, Cllr D Yew", ["U Sorrel", "D Yew"]),
        ("Apologies: Cllr U Sorrel - Flu, Cllr D Yew", ["U Sorrel", "D Yew"]),
        ("Also present: District Cllr U Sorrel - Ambry, Cllr D Yew", ["U Sorrel", "D Yew"]),
        ("Also present: Cllr D Yew - Ambry, Cllr U Sorrel - Tansy", ["D Yew", "U Sorrel"]),
        ("Also present: Cllr D Yew, Mrs U Sorrel - Clerk", ["D Yew", "Mrs U Sorrel"]),
    ],
)
def test_punctuation_after_a_name(line, names):
    assert [entry.person.name for entry in read(line).attendance[3:]] == names


@pytest.mark.parametrize(
    ("opening", "closing", "times"),
    [
        ("Cllr Oak opened proceedings at 6.15pm.", "The meeting ended at 7.40 with thanks.", "18:15 19:40"),
        ("The Mayor declared the meeting open at 6.15.", "The meeting ended at.7.40pm", "18:15 19:40"),
        ("Cllr Oak welcomed all to the meeting at 6.15pm.", "Meeting closed 19.40", "18:15 19:40"),
        ("Time: 6.15 - 7.40", "", "18:15 19:40"),
        ("Time: 09.15 to 13.00", "", "09:15 13:00"),
        ("Cllr Oak opened the meeting. The fair is at 2pm.", "", "None None"),
        ("Cllr Oak opened the meeting and said that the hall shuts at 9.30pm.", "", "None None"),
        ("Cllr Oak said that the last meeting started at 6pm.", "", "None None"),
    ],
)
def test_the_start_and_the_end(opening, closing, times):
    minutes = read(opening, closing)
    assert f"{minutes.commenced!s:.5} {minutes.concluded!s:.5}" == times


@pytest.mark.parametrize(
    ("meeting", "committee", "venue"),
    [
        ("the Pier Committee held remotely", "Pier Committee", "remotely"),
        ("the Pier Committee held by video conference", "Pier Committee", "video conference"),
        ("the Pier Committee held online over MS Teams", "Pier Committee", "MS Teams"),
        ("the Pier Committee (Online) held", "Pier Committee", "Online"),
        ("the Pier Committee Teams Meeting held", "Pier Committee", "Teams Meeting"),
        ("the Remote Pier Committee held via Skype", "Pier Committee", "Skype"),
        ("the Pier Committee held online and at Mill Hall", "Pier Committee", "Mill Hall"),
        ("the Virtual School Board held", "Virtual School Board", None),
        ("the Pier Committee held at Mill Hall (following the fair)", "Pier Committee", "Mill Hall"),
    ],
)
def test_the_venue_is_no_part_of_the_committee(meeting, committee, venue):
    minutes = read(meeting=meeting)
    assert (minutes.committee, minutes.venue) == (committee, venue)


def test_a_venue_that_wraps():
    assert (
        minutes_of("Minutes of a meeting held on 6 May 2031 at Ambry\nTown Hall", PRESENT, ITEMS).venue
        == "Ambry Town Hall"
    )


def test_a_sentence_about_the_chair_does_not_continue_the_list():
    attendance = read("In the absence of the Chair, Cllr Bo Elm chaired the meeting.").attendance
    assert [(one.person.name, one.role, one.position) for one in attendance] == [
        ("Ann Ash", None, None),
        ("Bo Elm", "chair", None),
        ("Cy Oak", None, None),
    ]
