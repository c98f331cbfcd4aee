# ruff: noqa: E501  (one example per line)
"""The end time of a meeting and the date of the next."""

import datetime as dt

import pytest

import agendaparse
from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import FOUR_MEMBERS, TITLE_BLOCK, TOWN_COUNCIL
from tests.support.limits import known_limit


def test_the_time_before_the_words_that_close_a_meeting() -> None:
    found = minutes_of("**1. Roads**\nNothing.\nAt 12:50 the Convener declared the meeting concluded.")
    assert str(found.concluded) == "12:50:00"


def test_a_last_item_on_the_duration_of_the_meeting():
    minutes = minutes_of(
        "Oakham Committee\n4 May 2031\nPresent: Cllrs Ash and Elm\n__8. Trees__\nNoted.\n__9. Duration of Meeting__\n6.30 p.m. to 7.45 p.m."
    )
    assert (str(minutes.commenced), str(minutes.concluded)) == ("18:30:00", "19:45:00")


def test_a_time_above_the_signature():
    minutes = minutes_of(TITLE_BLOCK + "Present: Cllrs Ash and Elm\n__8. Trees__\nNoted.\n9.05 pm\nChairman")
    assert str(minutes.concluded) == "21:05:00"


def test_dates_of_future_meetings():
    minutes = minutes_of(
        TITLE_BLOCK
        + "Present: Cllrs Ash and Elm\n__8. Trees__\nNoted.\n__9. Future Meeting Dates__\n2nd June\n6th July"
    )
    assert str(minutes.next_meeting) == "2031-06-02"


@pytest.mark.parametrize(
    ("closing", "date"),
    [
        (
            "Next Meeting:\nTuesday, 3 June 2031\nItems for the next meeting by 28 May 2031 please"
            + "\nwww.ash.org" * 9,
            "2031-06-03",
        ),
        ("Date of next meetings:\n5th June, 3rd July 2131", "2031-06-05"),
    ],
)
def test_the_next_meeting_is_not_a_deadline_or_years_away(closing: str, date: str):
    minutes = minutes_of(
        TITLE_BLOCK + f"Present: Cllrs Ash and Elm\n__8. Trees__\nNoted.\n__9. Finance__\nNoted.\n{closing}"
    )
    assert str(minutes.next_meeting) == date


@pytest.mark.parametrize(
    ("text", "concluded"),
    [
        ("The Committee adjourned at 7.30 pm for ten minutes.", None),
        ("The Committee rose at 9.15 pm.", dt.time(21, 15)),
        ("The meeting adjourned at 7.30 pm for ten minutes and closed at 9.00 pm.", dt.time(21)),
        ("The meeting, which was adjourned between 7.10 pm and 7.20 pm, closed at 9.00 pm.", dt.time(21)),
        ("The meeting (adjourned from 7.10 pm to 7.20 pm) ended at 9.00 pm.", dt.time(21)),
        ("The meeting, which began at 7.00 pm, was adjourned at 9.00 pm.", dt.time(21)),
        known_limit(
            "The fair will be held on Saturday.\n2.00 pm - 4.00 pm",
            None,
            reason="A span of times under the last sentence is taken for the meeting's, even if that sentence is "
            "about another event.",
        ),
    ],
)
def test_a_break_is_not_the_end(text, concluded):
    minutes = minutes_of(TOWN_COUNCIL, f"PRESENT: Cllr Elm\n**1. FINANCE**\nNothing.\n**2. TREES**\nNothing.\n{text}")
    assert minutes.concluded == concluded


def test_an_adjournment_before_the_end_time_is_skipped():
    minutes = minutes_of("Minutes of the meeting of Alder Parish Council held in the village hall on Monday 5 March 2018\n", FOUR_MEMBERS,
                         "**1. FINANCE**\nNothing.\n**2. Date of Next Meeting**\nThursday 5 April 2018 at 7.30pm.\n",
                         "The meeting was adjourned from 8.00 pm to 8.15 pm and ended at 9.00 pm.")  # fmt: skip
    assert (minutes.venue, str(minutes.next_meeting), str(minutes.concluded)) == (
        "village hall",
        "2018-04-05",
        "21:00:00",
    )


def test_the_next_meeting_is_not_the_first_date_of_a_diary() -> None:
    items = "**8. Forthcoming Meetings**\nPlaygroup, 5 June 2031\n**9. Date of Next Meeting**\n9 July 2031 at 7 pm"
    assert str(minutes_of(f"{TITLE_BLOCK}Present: Cllrs Ash and Elm\n{items}").next_meeting) == "2031-07-09"


@pytest.mark.parametrize("later_dates", range(3, 9))
def test_the_next_meeting_is_read_at_any_distance_above_a_summary_of_actions(later_dates):
    lines = [
        "# Harnwell Town Council\n\nMinutes of the meeting held on 4 June 2030\n\nPresent: Cllrs Ash and Elm",
        "## 1. Apologies\n\nNone.\n\n## 2. Finance\n\nThe accounts were noted.\n\nThe meeting closed at 8.40 pm",
        "Dates of next meetings:\n\nAll are in the Guildhall\n\nTuesday 2 July 2030",
        *(f"July {2031 + year}" for year in range(later_dates)),
        "Summary of actions\n\n| Action | Owner |\n| --- | --- |\n| Order a gate | Clerk |\n| Write to the county | Cllr Elm |",
    ]
    (minutes,) = agendaparse.parse("\n\n".join(lines).encode(), form="markdown").minutes
    assert (minutes.next_meeting, minutes.concluded) == (dt.date(2030, 7, 2), dt.time(20, 40))


PARISH = "Ambry Parish Council"
PUT_OFF = "The bench will be discussed at the next meeting."


@pytest.mark.parametrize(
    ("body", "title", "text", "date"),
    [
        (PARISH, "Other Business", f"{PUT_OFF} / The regatta is on 22 June. / Date of next meeting: 4 June", "06-04"),
        (PARISH, "Other Business", f"{PUT_OFF} / The beach was cleaned on 27 April.", None),
        (PARISH, "Other Business", "The Clerk will report to the next meeting about the fair on 22 June.", None),
        (PARISH, "Other Business", "This was left for the next meeting on 4 June.", "06-04"),
        (PARISH, "Other Business", "The next meeting will discuss the bench. The fair is on 22 June.", None),
        (PARISH, "Other Business", "After the fair on 20 May, the next scheduled meeting is on 4 June.", "06-04"),
        (PARISH, "Other Business", "The next meeting of the Estuary Trust is on 20 May.", None),
        (PARISH, "Other Business", "The next police meeting is on 20 May.", None),
        (PARISH, "Other Business", "The Trust's next meeting is on 20 May.", None),
        (PARISH, "Other Business", "Cllr Ash spoke about the Trust. Their next meeting is on 20 May.", None),
        (PARISH, "Other Business", "The next meeting of Oxmere Town Council is on 20 May.", None),
        (PARISH, "Other Business", "The next Planning Committee meeting is on 20 May.", None),
        (PARISH, "Other Business", "Next meeting of APC - 4 June", "06-04"),
        (PARISH, "Other Business", "The date for the next meeting was fixed as 4 June.", "06-04"),
        (PARISH, "Other Business", "Next meeting. / 4 June", "06-04"),
        (PARISH, "Other Business", "The next meeting will be at 7.30 p.m. Wednesday 4 June.", "06-04"),
        (PARISH, "Other Business", "The next meeting will be the Annual Meeting. It will be held on 4 June.", "06-04"),
        (PARISH, "Other Business", "Future meetings: / 4 June and 2 July", "06-04"),
        (PARISH, "Forthcoming Meetings", "Open evening, 16 May. / The next meeting of the Council is on 4 June.", "06-04"),
        (PARISH, "Date of Next Meeting", "The next Trust meeting is on 20 May. The Council meets on 4 June.", "06-04"),
        (PARISH, "Date of Next Meeting", "The next Annual Parish Assembly and Council Meeting is on 4 June.", "06-04"),
        (PARISH, "Next Meeting of the Estuary Trust", "It is on 20 May.", None),
        (PARISH, "Items for the Next Meeting", "Stalls at the fair on 22 June.", None),
        (PARISH, "Items for the Next Meeting", "Wednesday 4 June", "06-04"),
        (PARISH, "Date and Items for the Next Meeting", "Members chose 4 June.", "06-04"),
        ("the Harbour Committee", "Other Business", "The next meeting of the Committee is on 4 June.", "06-04"),
        (PARISH, "Other Business", "The date for the next Parish Council is 4 June.", "06-04"),
        (PARISH, "Other Business", "The date of the next litter pick is 20 May.", None),
        (PARISH, "Other Business", "Members will visit before their next meeting on 4 June.", "06-04"),
        (PARISH, "Next Meeting", "The next will be a short meeting on 4 June.", "06-04"),
        (PARISH, "Date of Next Meeting", "The next meeting of the Council, Mill Hall, 4 June.", "06-04"),
        (PARISH, "Date of Next Meeting", "Members set their next meeting for 4 June.", "06-04"),
        (PARISH, "Date of Next Meeting", "The next meeting of the Estuary Trust is on 20 May.", None),
        (PARISH, "Date of Next Meeting", "The next planning meeting is on 20 May.", None),
        (PARISH, "Date of Next Council and Committee Meetings", "4 June", "06-04"),
        (PARISH, "Date of Next Meting", "4 June", "06-04"),
        (PARISH, "Next Regatta Meeting", "20 May", None),
        (PARISH, "Date of Next and Future Meetings", "4 June", "06-04"),
        (PARISH, "Items for Next Agenda and Next Meeting", "Members chose 4 June.", "06-04"),
        (PARISH, "Items for the Next Meeting", "The Council will meet again on 4 June.", "06-04"),
        (PARISH, "Other Business", "4 June was chosen as the date of the next meeting.", "06-04"),
        (PARISH, "Other Business", "The fair on 22 June will follow the next meeting.", None),
        (PARISH, "Other Business", "The next meeting was confirmed. / 4 June", "06-04"),
        (PARISH, "Other Business", "All are welcome at the next meeting, in the hall on 4 June.", "06-04"),
        (PARISH, "Other Business", "Cllr Ash attended the Estuary Trust. The next meeting is on 20 May.", None),
        (PARISH, "Other Business", "Cllr Ash attended the Estuary Trust. Date of next meeting: 4 June", "06-04"),
        (PARISH, "Other Business", "Cllr Ash attended the Pier Trust. The next PC meeting is on 4 June.", "06-04"),
        (PARISH, "Other Business", "The Hall Committee will hold its next meeting on 20 May.", None),
        (PARISH, "Other Business", "The Parish Council will hold its next meeting on 4 June.", "06-04"),
        (PARISH, "Other Business", "The Chair thanked the Pier Trust. The next meeting is on 4 June.", "06-04"),
        ("the Harbour Committee", "Other Business", "The next Harbours Committee meeting is on 4 June.", "06-04"),
        (PARISH, "Other Business", "Next meeting of the Parish Council - Mill Hall, 4 June", "06-04"),
        (PARISH, "Other Business", "Next meeting of the Parish Council, Mill Hall, 4 June", "06-04"),
        (PARISH, "Other Business", "The next meeting will be held in Mill Hall. / Date: 4 June", "06-04"),
        (PARISH, "Items for the Next Meeting", "The meeting will be held on 4 June.", "06-04"),
        ("the Finance Committee", "Other Business", "Next PC meeting: 20 May", None),
        ("the Human Resources Committee", "Other Business", "Next HR meeting: 4 June", "06-04"),
        ("the Finance and General Purposes Committee", "Other Business", "Next F&GP meeting: 4 June", "06-04"),
        ("the Cabinet", "Date of Next Meeting", "The next meeting of the Executive is on 4 June.", "06-04"),
        ("the Executive Scrutiny Panel", "Other Business", "The next Cabinet meeting is on 20 May.", None),
        ("the Harbour Committee", "Other Business", "The next Full Council meeting is on 20 May.", None),
        ("the Harbour Committee", "Other Business", "The next meeting of the Audit Committee is on 20 May.", None),
        known_limit(
            PARISH,
            "Village Hall Trust",
            "The trust needs a treasurer. The next meeting is on 20 May.",
            None,
            reason="Near the end of minutes, another body's next meeting is taken for the body's own, unless the "
            "sentence before says that the other body met or was attended.",
        ),
    ],
)  # fmt: skip
def test_the_next_meeting_is_the_bodys_own(body, title, text, date):
    heading = f"{PARISH}\nMinutes of the meeting of {body} held on 7 May 2031\nPresent: Cllrs Ash and Elm"
    minutes = minutes_of(f"{heading}\n**1. Pier**\nNoted.\n**2. {title}**\n" + text.replace(" / ", "\n"))
    assert minutes.next_meeting == (date and dt.date.fromisoformat(f"2031-{date}"))


FAIR = "The fair will be held on 20 May."


@pytest.mark.parametrize(
    ("title", "text"),
    [
        pytest.param("Next Council Meetings", "Wednesday 4 June / Wednesday 2 July", id="plural"),
        pytest.param("Dates of the Next Two Parish Council Meetings", "4 June and 2 July", id="long plural"),
        pytest.param("Date of Next Meeting", f"{FAIR} / The next meeting will be held on 4 June.", id="event above"),
        pytest.param("Date of Next Meeting", f"{FAIR} The next meeting is on 4 June.", id="event in the paragraph"),
        pytest.param("Date of Next Meeting", f"{FAIR} / The Council will meet on 4 June.", id="will meet"),
        pytest.param("Date of Next Meeting", "20 May: Fair / The next meeting is on 4 June.", id="diary above"),
        pytest.param("Date of Next Meeting", "Members chose 4 June. / 2 July is the fair.", id="diary below"),
        pytest.param("Date of Next Meeting", "Members chose 4 June. / Later dates: / 2 July", id="later dates"),
        pytest.param("Date of Next Meeting", "4 June / The next meeting after that is on 2 July.", id="the one after"),
        pytest.param("Date of Next Meeting", "4 June. The next meeting after that is on 2 July.", id="both in one"),
    ],
)
def test_the_date_under_a_heading_for_the_next_meeting(title, text):
    heading = f"{PARISH}\nMinutes of the meeting held on 7 May 2031\nPresent: Cllrs Ash and Elm"
    minutes = minutes_of(f"{heading}\n**1. Pier**\nNoted.\n**2. {title}**\n" + text.replace(" / ", "\n"))
    assert minutes.next_meeting == dt.date(2031, 6, 4)


@pytest.mark.parametrize(
    ("foot", "expected"),
    [
        ("7.00 - 9.15 pm", "19:00:00 21:15:00"),
        ("(7pm to 9.15pm)\n\nCllr Ann Ash", "19:00:00 21:15:00"),
        ("(Meeting: 19:00 - 21:15)", "19:00:00 21:15:00"),
        ("Meeting duration: 7.00 pm - 9.15 pm", "19:00:00 21:15:00"),
        ("2. Next meeting\n\n4 June 2030\n\nMill Hall\n\n7.00 - 9.15 pm", "None None"),
        ("2. Next meeting\n\n4 June 2030.\n\n7.00 - 9.15 pm", "None None"),
        ("2. Events\n\nQuiz night at Mill Hall\n\n7.00 - 9.15 pm", "None None"),
        ("2. Events\n\nQuiz night at Mill Hall\n\n(Meeting: 7.00 - 9.15 pm)", "19:00:00 21:15:00"),
        ("The next meeting will be in the hall on 4 June.\n\n7.00 - 9.15 pm", "None None"),
        ("The lease starts on 4 June.\n\n7.00 - 9.15 pm", "19:00:00 21:15:00"),
        ("Chair\n\n7.00 - 9.15 pm", "19:00:00 21:15:00"),
        ("Surgery: 7.00 - 9.15 pm", "None None"),
        ("The pier will be open at these times:\n\n7.00 - 9.15 pm", "None None"),
        ("Next meeting: 4 June 2030\n\n7.00 - 9.15 pm", "None None"),
        ("7.00 - 9.15 pm\n\nThese are the hours that the tenant has asked for.", "None None"),
    ],
)
def test_a_span_of_time_above_the_signature(foot, expected):
    head = "Minutes of the Cabinet held on 7 May 2030\n\nPresent: Cllrs Ann Ash (Chair) and Bo Elm"
    (minutes,) = agendaparse.parse_text(
        f"{head}\n\n1. Pier\n\nRESOLVED that the pier be let.\n\n{foot}\n\nChair"
    ).minutes
    assert f"{minutes.commenced} {minutes.concluded}" == expected
    assert minutes.items[0].resolutions[0].text.endswith("be let.")
