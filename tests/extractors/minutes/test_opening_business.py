"""Business without a usual heading: above the first item, and under an unnumbered "AOB"."""

import json

import pytest

import agendaparse
from tests.extractors.minutes.build import minutes_of

TITLE = "**Minutes of the Harbour Committee held on 4 May 2031**"
PRESENT = "Present: Cllrs Ann Ash and Bo Elm"
ITEMS = """**1. Apologies**
The meeting opened at 7.15 pm. There were none.
**2. Moorings**
The harbour master had counted the boats.
RESOLVED that the fees be raised.
**3. Play area**
The gate no longer closes by itself."""
SHORT = "A resident asked for a lamp at the top of the slipway."
TALK = (
    "The constable said that two outboard motors were stolen in April, and that owners should mark theirs. "
    "She asked members to report any van that waits by the slipway after dark, and left a box of marking pens."
    " A leaflet would follow."
)


def untitled(*texts):
    items = minutes_of(*texts).items
    assert [item.title for item in items if item.title] == ["Apologies", "Moorings", "Play area"]
    return [[paragraph.text for paragraph in item.paragraphs] for item in items if item.title is None]


def test_a_talk_below_the_attendance_is_an_item():
    assert untitled(TITLE, PRESENT, "The meeting was chaired by Ann Ash.", TALK, "Lamps: none", ITEMS) == [
        [TALK, "Lamps: none"]
    ]


def test_a_talk_above_the_title_is_an_item():
    assert untitled(TALK, "Harnwell Parish Council", TITLE, PRESENT, ITEMS) == [[TALK]]


def test_several_paragraphs_above_the_first_heading_raise_no_warning():
    text = "\n".join([TITLE, PRESENT, TALK, SHORT, "Another asked for a bin.", "A third thanked the Clerk.", ITEMS])
    pack = agendaparse.parse_text(text.replace("\n", "\n\n"))
    assert len(pack.minutes[0].items[0].paragraphs) == 4
    assert "items-unreadable" not in [diagnostic.code for diagnostic in pack.diagnostics]


def test_a_talk_may_start_with_a_name_directly_under_a_list():
    talk = TALK.replace("The constable said", "PCSO Jo Fir joined the meeting and reported")
    assert untitled(TITLE, "**PRESENT**", "Councillors Ann Ash and Bo Elm.", talk, ITEMS) == [[talk]]


def test_a_short_paragraph_is_an_item_only_with_a_record():
    assert untitled(TITLE, PRESENT, SHORT, ITEMS) == []
    first = minutes_of(TITLE, PRESENT, SHORT, "Action: Clerk to ask the county.", ITEMS).items[0]
    assert (first.title, [action.owner for action in first.actions]) == (None, ["Clerk"])


@pytest.mark.parametrize(
    "text",
    [
        "Eleven members of the public were present for the first part of the meeting, which was chaired by Ann Ash. "
        "Apologies for lateness were received from two members, who had been held up by the road works on the bridge.",
        "The Chair welcomed everyone to the meeting and thanked them for coming out on such a wet evening. She asked "
        "members to switch off their telephones and to speak through the chair, so that the whole hall could hear. "
        "She said that she was glad to welcome the new Clerk.",
        "Anybody who wishes to speak at a meeting should write to the office by noon on the day before. Papers are "
        "available in large print or in another language on request, and the hall has a ramp and a hearing loop for "
        "those who need them.",
    ],
)
def test_formalities_and_notices_are_no_item(text):
    assert untitled(TITLE, PRESENT, text, ITEMS) == []


def test_the_attendance_and_the_start_time_are_still_read():
    minutes = minutes_of(TITLE, PRESENT, TALK, ITEMS)
    assert (len(minutes.attendance), str(minutes.commenced)) == (2, "19:15:00")


@pytest.mark.parametrize("title", ["AOB", "AOCB", "A.O.C.B", "Any other business:"])
def test_other_business_needs_no_number_or_emphasis(title):
    *_, last = minutes_of(TITLE, PRESENT, ITEMS, title, "A wreath is needed for November.").items
    assert (last.number, last.title) == (None, title.rstrip(":"))
    assert [paragraph.text for paragraph in last.paragraphs] == ["A wreath is needed for November."]


@pytest.mark.parametrize(
    "ending",
    [
        "**4. AOB and next meeting**\nAOB\nA wreath is needed.",
        "**4. Next agenda**\n- Fees\n- AOB\nMembers may add more.",
    ],
)
def test_a_mention_of_other_business_starts_no_item(ending):
    assert [item.number for item in minutes_of(TITLE, PRESENT, ITEMS, ending).items] == ["1", "2", "3", "4"]


def test_other_business_without_text_is_an_item_unless_it_ends_a_list():
    last = "**5. Next meeting**\nIt is in June."
    assert "AOB" in [item.title for item in minutes_of(TITLE, PRESENT, ITEMS, "AOB", last).items]
    listed = minutes_of(TITLE, PRESENT, ITEMS, "**4. Next agenda**\nFees\nAOB", last)
    assert "AOB" not in [item.title for item in listed.items]


def test_a_correction_can_give_the_opening_business_a_title(tmp_path):
    paper = "\n".join([TITLE, PRESENT, TALK, ITEMS]).replace("\n", "\n\n").encode()
    pack = agendaparse.parse(paper)
    item = pack.minutes[0].items[0].model_dump(mode="json")
    scalars = {name: value for name, value in item.items() if not isinstance(value, list)}
    change = {"action": "correct", "path": "minutes[0].items[0].title", "value": "Police", "record": scalars}
    saved = tmp_path / "saved.json"
    saved.write_text(json.dumps({"sha256": pack.source.sha256, "changes": [change | {"where": item["where"]}]}))
    assert agendaparse.parse(paper, corrections=saved).minutes[0].items[0].title == "Police"
