"""A minute has its own text, without the signatures and closing words under it."""

import datetime as dt

import pytest

import agendaparse
from tests.extractors.minutes.build import minutes_of, table
from tests.support.limits import known_limit

START = "# Minutes of the Council held on 7 May 2030\nPresent: Cllrs Ash and Elm\n# 1. Pier\nRESOLVED that it be let."
TEXT = "A resident had asked for a second bench on the quay near the"
CLOSED = "The meeting closed at 8.40 pm."
NEXT = "The next meeting is on 11 June 2030 at 6.45 pm in the Lifeboat House."
PAYMENTS = table(["Payee", "Purpose", "Amount"], ["Quay Stores", "Rope", "£42.00"], ["Boatyard", "Paint", "£18.50"])
BLANK = "_" * 28
SIGNATURES = [
    f"Chairman {BLANK} Dated {BLANK}",
    f"Signed{BLANK}Dated 4 June 2030",
    f"signed {BLANK}",
    "............ 4 June 2030",
    "CHAIR: DATED:",
    "Signed (Chair): Date:",
    "Chairman's initials ........",
    "Signed ........ Print name ........ Date ........",
    "Signed ______ Chairman this ____ day of ______ 2030",
    f"Cllr Ann Ash {BLANK} Chair",
    "Signed: Ann Ash",
    "Signed …………\nDate …………\nChair, Orle Parish Council",
    f"{BLANK}\nAnn Ash\nTown Mayor",
    f"{BLANK} Mayor Ash",
    f"Signed as a true record {BLANK}",
    f"Signed by the Chair of the meeting at which they were approved {BLANK}",
]


def texts(item):
    return [paragraph.text for paragraph in item.paragraphs]


@pytest.mark.parametrize("signature", [*SIGNATURES, "Chairman"])
@pytest.mark.parametrize("annex", ["", PAYMENTS])
def test_a_signature_under_the_last_minute(signature, annex):
    minutes = minutes_of(START, "# 2. Benches", f"{TEXT} steps.", CLOSED, signature, annex)
    assert texts(minutes.items[1]) == [f"{TEXT} steps."]
    assert (minutes.concluded, len(minutes.items[1].tables)) == (dt.time(20, 40), bool(annex))


@pytest.mark.parametrize("signature", SIGNATURES)
def test_a_signature_at_the_foot_of_an_earlier_page(signature):
    assert texts(minutes_of(START, "# 2. Benches", TEXT, signature, "# 3. Dues", "None.").items[1]) == [TEXT]


@pytest.mark.parametrize(
    "text",
    [
        "Signed by the Chair",
        "Chair ........ Ann Ash",
        "Clerk ........ £310.00",
        "........",
        "Date: 4 June 2030",
        "Date ........ 4 June 2030",
        "Cllr Ann Ash ........ Chair",
        "Mayor Making ...... 18 June 2030",
        "Chairman's Report……",
    ],
)
def test_lines_that_only_resemble_a_signature(text):
    assert texts(minutes_of(START, text, "# 2. Dues", "None.").items[0])[-1] == text


def test_a_signature_stays_in_the_full_text():
    pack = agendaparse.parse_text(f"{START}\n# 2. Dues\nNone.\nChairman ...... Dated ......".replace("\n", "\n\n"))
    assert texts(pack.minutes[0].items[1]) == ["None."]
    assert "Dated" in pack.sections[0].blocks[-1].text


@pytest.mark.parametrize(
    "closed", [f"The Chair thanked the caterers. {CLOSED}", "Cups were presented and the meeting closed at 9pm."]
)
def test_a_closing_paragraph_that_says_more_is_kept(closed):
    assert texts(minutes_of(START, "# 2. Thanks", "None.", closed, "Chairman", PAYMENTS).items[1]) == ["None.", closed]


def test_a_decision_between_two_signatures_is_kept():
    item = minutes_of(START, "# 2. Dues", SIGNATURES[0], "RESOLVED that dues rise.", SIGNATURES[0]).items[1]
    assert [decision.text for decision in item.resolutions] == ["that dues rise."]


@pytest.mark.parametrize(
    ("title", "printed", "kept"),
    [
        ("Date of Next Meeting", [NEXT, CLOSED], 1),
        ("Future meetings", ["The hall is booked.", NEXT, CLOSED], 2),
        ("To confirm the next meeting", [NEXT, CLOSED], 1),
        ("Date of Next Meeting", [f"{NEXT} {CLOSED}"], 1),
        ("Date of Next Meeting", [f"11 June 2030 in the hall. {CLOSED}"], 1),
        ("Date of Next Meeting", ["Date: 11 June 2030", CLOSED], 1),
        ("Items for the next meeting", ["Benches.", NEXT, CLOSED], 1),
        ("Correspondence", ["None.", NEXT, CLOSED], 1),
    ],
)
def test_only_a_minute_on_the_next_meeting_keeps_its_date(title, printed, kept):
    minutes = minutes_of(START, f"# 2. {title}", *printed, SIGNATURES[1])
    assert texts(minutes.items[1]) == printed[:kept]
    assert (minutes.next_meeting, minutes.concluded) == (dt.date(2030, 6, 11), dt.time(20, 40))


@pytest.mark.parametrize("annex", ["", PAYMENTS])
def test_a_minute_on_the_close_keeps_its_text(annex):
    minutes = minutes_of(START, "# 2. Close of meeting", CLOSED, SIGNATURES[0], annex)
    assert (texts(minutes.items[1]), minutes.concluded) == ([CLOSED], dt.time(20, 40))


@pytest.mark.parametrize(
    "printed", [["Signed"], ["None.", "The public session closed at 7.20pm.", "Chairman", "He reported on the fete."]]
)
def test_words_of_a_signature_as_the_text_of_a_minute(printed):
    assert texts(minutes_of(START, "# 2. Reports", *printed, "# 3. Dues", "None.").items[1]) == printed


@pytest.mark.parametrize(
    ("below", "kept"),
    [
        (["Potholes were reported.", CLOSED], 1),
        (["Potholes were reported.", SIGNATURES[0]], 1),
        (["Rope cost £42.00"], 1),
        (["Action: Clerk to get a quote."], 1),
        (["These minutes are a draft."], 0),
    ],
)
def test_short_lines_under_a_signature_stay_if_they_are_business(below, kept):
    minutes = minutes_of(START, "# 2. Benches", f"{TEXT} steps.", SIGNATURES[0], *below)
    assert texts(minutes.items[1])[1:] == below[:kept]


@pytest.mark.parametrize(
    "gap",
    [
        "\n",
        known_limit(" ", reason="A signature stays in an item if layout joined it to the paragraph above."),
    ],
)
def test_a_signature_is_not_in_the_last_minute(gap):
    minutes = minutes_of(START, "# 2. Dues", f"The dues were paid.{gap}{SIGNATURES[0]}")
    assert texts(minutes.items[1]) == ["The dues were paid."]
