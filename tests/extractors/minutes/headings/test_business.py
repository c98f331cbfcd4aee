"""Outlines of minutes are tested against where the motions and decisions are."""

import pytest

import agendaparse
from tests.extractors.minutes.build import minutes_of, table

PRESENT = "**Present**\nCouncillors Ann Ash and Ben Elm\n"
TEXT = "The officer explained the report."
MOVERS = "Moved by Councillor Ash, seconded by Councillor Elm"
MOTION = f"{MOVERS}\nThat the report be received.\nCARRIED"


def outline(*parts):
    items = minutes_of(PRESENT, *parts).items
    return [f"{'  ' * item.level}{item.number or '-'} {item.title}" for item in items]


def items(*headings, text=MOTION):
    return "\n".join(f"{heading}\n{text}" for heading in headings)


def test_headings_quoted_in_a_motion_are_not_items():
    quoted = f"{MOVERS}\nThat these be adopted:\n**Mill Pond**\nDredge it.\n**Hall Roof**\nMend it.\nCARRIED"
    found = outline(items("**Minutes**"), "**Consent Agenda**", quoted, items("**Parking**", "**Adjournment**"))
    assert found == ["- Minutes", "- Consent Agenda", "- Parking", "- Adjournment"]


def test_the_serial_number_of_a_motion_is_not_an_item_number():
    titles = ["Minutes", "Parking", "Trees"]
    text = "\n".join(f"**{title}**\n{number}. {MOTION}" for number, title in enumerate(titles, 1))
    assert outline(text, f"**4. Lamps**\n{MOTION}") == ["- Minutes", "- Parking", "- Trees", "- Lamps"]


def test_a_table_of_contents_gives_no_items():
    titles = ["1. Apologies", "2. Mill Pond", "3. Hall Roof", "4. Parking"]
    contents = "\n".join(f"**{title} {page}**" for page, title in enumerate(titles, 2))
    assert outline(contents, items(*titles)) == [title.replace(".", "") for title in titles]


def test_plain_items_taken_out_of_order():
    found = outline(items("**1. Apologies**", "**2. Minutes**", "**5. Trees**", "3. Pond", "4. Hall", "**6. Lamps**"))
    assert [one[0] for one in found] == list("125346")


def test_numbers_restart_under_each_committee_and_template_labels_are_not_items():
    def report(number, title):
        return f"**{number}. {title}**\n**{number}.1 Purpose of Report**\n{TEXT}\n{MOTION}"

    reports = [report(1, "Pond"), report(2, "Hall"), report(3, "Lane"), report(1, "Trees"), report(2, "Lamps")]
    assert outline(*reports) == ["1 Pond", "2 Hall", "3 Lane", "1 Trees", "2 Lamps"]


@pytest.mark.parametrize(
    ("under", "expected"),
    [
        (items("2.1 Mill Pond", "2.2 Hall Roof"), ["  2.1 Mill Pond", "  2.2 Hall Roof"]),
        (items("**1. Mill Pond**", "**2. Hall Roof**", text=TEXT), ["  1 Mill Pond", "  2 Hall Roof"]),
        (items("**a) Mill Pond**", "**b) Hall Roof**"), ["  a Mill Pond", "  b Hall Roof"]),
        (items("**a) Mill Pond**", "**b) Hall Roof**", text=TEXT), []),
        ("2.1 Mill Pond\n2.2 Hall Roof\n2.3 Lamps\n" + MOTION, []),
    ],
)
def test_sub_items_have_business_of_their_own(under, expected):
    found = outline(items("__1. MINUTES__"), "__2. REPORTS__", under, items("__3. FINANCE__", "__4. TREES__"))
    assert found == ["1 MINUTES", "2 REPORTS", *expected, "3 FINANCE", "4 TREES"]


def test_plain_opening_business_before_the_first_number():
    opening = "Conflicts of interest\nNil\nPublic forum\nNil\nConfirmation of minutes\n" + MOTION
    found = outline(opening, items("**1. Pond**", "**2. Hall**", "**3. Lane**"))
    assert found[:4] == ["- Conflicts of interest", "- Public forum", "- Confirmation of minutes", "1 Pond"]


def test_codes_among_unnumbered_titles_are_numbers_and_an_attachment_has_no_items():
    headings = ["**Call to Order**", "**Minutes**", "**FIN-2031.8 Pond**", "**FIN-2031.5 Hall**", "**By-laws**"]
    found = outline(items(*headings), "____________\n**Site Conditions**\n" + TEXT)
    assert found == ["- Call to Order", "- Minutes", "FIN-2031.8 Pond", "FIN-2031.5 Hall", "- By-laws"]


def test_the_first_items_may_share_a_table_with_the_title_block():
    first = table(["Date", "4 May 2031", "", ""], ["Place", "Mill Hall", "", ""], ["1.", "**Welcome**", "", ""])
    rest = table(*([f"{number}.", f"**{title}**\n{TEXT}"] for number, title in enumerate(["Pond", "Hall", "Lane"], 2)))
    assert outline(first, rest) == ["1 Welcome", "2 Pond", "3 Hall", "4 Lane"]


@pytest.mark.parametrize("together", ["22-24", "22 – 24", "22, 23 and 24", "22 to 24"])
def test_items_taken_together_keep_their_decision(together):
    headings = ["20. Minutes", "21. Pond", f"{together}. Fees and Charges", "25. Lamps"]
    found = minutes_of(PRESENT, *(f"**{one}**\nRESOLVED that plan {at} be adopted." for at, one in enumerate(headings)))
    assert [(item.number, len(item.resolutions)) for item in found.items] == [
        ("20", 1),
        ("21", 1),
        (together, 1),
        ("25", 1),
    ]
    assert found.items[2].title == "Fees and Charges"


def test_a_range_of_house_numbers_is_not_an_item():
    found = outline(items("**21. Planning**", "**22-24 Mill Lane**", "**22. Pond**", "**23. Hall**", text=TEXT))
    assert found == ["21 Planning", "22 Pond", "23 Hall"]


def test_one_untitled_item_and_a_warning_if_no_outline_is_plausible():
    lines = ["Bay", "Lamp post", "Bay", "Old gate", "Lamp post", "Far end"]
    body = "".join(f"{line}\n\nThe wall was painted by the warden in the spring.\n\n" for line in lines)
    text = f"# Minutes of the Parks Committee held on 4 May 2031\n\nPresent: Councillors Ash and Elm\n\n{body}"
    text += "Councillor Elm declared a pecuniary interest in the wall.\n\n"
    text += "Councillor Ash moved, seconded by Councillor Elm, that it be mended.\n\nRESOLVED that it be mended."
    pack = agendaparse.parse(text.encode(), form="markdown")
    (item,) = pack.minutes[0].items
    assert (item.number, item.title) == (None, None)
    assert (len(item.declarations), len(item.motions), len(item.resolutions)) == (1, 1, 1)
    assert "items-unreadable" in pack.quality.reasons
    assert "Old gate" in pack.sections[0].text


def test_a_label_that_starts_several_paragraphs_is_not_an_item():
    titles = ["Welcome", "Mill Pond", "Hall Roof"]
    parts = (
        f"**{title}**\n{TEXT}\n**Action {number}:** Write to the owner.\n**Due:** By the spring."
        for number, title in enumerate(titles, 1)
    )
    assert outline(*parts) == [f"- {title}" for title in titles]


def test_the_title_above_a_table_of_attendees_is_not_an_item():
    attendees = table(["Present:", "Officers:"], ["Ann Ash (Chair)", "Ida Yew"], ["Ben Elm", "Tom Fir"])
    body = items("**Welcome**", "**Mill Pond**", "**Hall Roof**", text=TEXT)
    minutes = minutes_of("**Harbour Board Minutes**\n27.03.30", attendees, body)
    assert [item.title for item in minutes.items] == ["Welcome", "Mill Pond", "Hall Roof"]


TITLES = ["Welcome", "Mill Pond", "Hall Roof", "Parking"]
COVERS = [
    "**Council Chamber**\n**1 Mill Lane, Hazelmoor**\n**Our Vision**\nA district where everyone can thrive.",
    "**Our Priorities**\n**1. Safe Streets**\n**2. Clean Rivers**\n**3. Good Homes**\n**4. More Jobs**",
    "**1. Access**\nThe hall has a ramp.\n**2. Fire Alarm**\nLeave by the door.\n**3. Phones**\nSwitch them off.",
    "**Contents**\n" + "\n".join(f"**{title} {page}**" for page, title in enumerate(TITLES, 2)),
]


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("cover", COVERS)
@pytest.mark.parametrize("heading", ["**{n}. {title}**", "**4{n}. {title}**", "{n}. {title}", "**{title}**"])
def test_a_cover_gives_no_items(cover, heading):
    body = items(*(heading.format(n=n, title=title) for n, title in enumerate(TITLES, 1)))
    assert [item.title for item in minutes_of("**HAZELMOOR COUNCIL**", cover, PRESENT, body).items] == TITLES


def test_items_above_the_attendance_are_not_a_cover():
    found = minutes_of("**1. Karakia**\n**2. Members**", PRESENT, items("**3. Mill Pond**", "**4. Parking**")).items
    assert [item.number for item in found] == list("1234")


@pytest.mark.parametrize("entry", ["**{title} ........ {n}**", "**{n}. {title} ........ {n}**", "**{title} {n}**"])
def test_a_table_of_contents_below_the_attendance(entry):
    contents = "\n".join(entry.format(n=n, title=title) for n, title in enumerate(TITLES, 1))
    assert outline(contents, items(*(f"**{title}**" for title in TITLES))) == [f"- {title}" for title in TITLES]


@pytest.mark.parametrize("time", ["10.{}", "10:{}", "10.{} am"])
def test_a_time_slot_is_neither_title_nor_number(time):
    times = [time.format(minutes) for minutes in ("00", "15", "30", "50")]
    found = minutes_of(PRESENT, items(*(f"**{at} {title}**" for at, title in zip(times, TITLES, strict=True)))).items
    assert [(item.number, item.title) for item in found] == [(None, title) for title in TITLES]
    assert [item.paragraphs[0].text for item in found] == times


def test_the_numbered_headings_of_a_long_motion_are_not_items():
    opening = items("**84/31 APOLOGIES**", "**85/31 DECLARATIONS OF INTEREST**", "**86/31 QUESTIONS**", text="Nil")
    parts = items(
        *(f"**{n}. {title.upper()}**" for n, title in enumerate([*TITLES[1:], "Fees", "Rates"], 1)), text="£9;"
    )
    motion = f"{MOVERS}\nThat the budget be adopted as follows:\n{parts}\nThe motion was put and carried."
    assert [one[:5] for one in outline(opening, "**87/31 BUDGET**", motion)] == ["84/31", "85/31", "86/31", "87/31"]


def parsed_markdown(*paragraphs):
    head = "# Minutes of the Parks Committee held on 4 May 2031\n\nPresent: Councillors Ash and Elm\n\n"
    return agendaparse.parse((head + "\n\n".join(paragraphs)).encode(), form="markdown")


@pytest.mark.parametrize(
    "paragraphs",
    [
        [TEXT] * 5 + ["**1. Bus Times**", "**2. Grit Bins**", "**3. Tree Survey**"],
        [TEXT] * 5 + ["**NEXT MEETING**", "In June."],
        [line for owner in ("AA", "BE", "IY") for line in (f"**{owner}/TF**", TEXT)],
    ],
)
def test_emphasised_lines_that_are_not_a_list_of_items(paragraphs):
    pack = parsed_markdown(*paragraphs)
    assert [(item.number, item.title) for item in pack.minutes[0].items] == [(None, None)]
    assert "items-unreadable" in pack.quality.reasons


def test_business_above_the_only_heading_is_kept():
    decisions = [f"It was RESOLVED that the {thing} be mended." for thing in ("gate", "wall", "lamp")]
    pack = parsed_markdown(*decisions, "**9. Finance**", TEXT)
    assert [(item.title, len(item.resolutions)) for item in pack.minutes[0].items] == [(None, 3), ("Finance", 0)]
    assert "items-unreadable" in pack.quality.reasons


def test_numbered_items_after_a_long_public_session_are_kept():
    pack = parsed_markdown(*[TEXT] * 6, "**1. Mill Pond**", TEXT, "**2. Hall Roof**", TEXT, "**3. Lamps**", TEXT)
    assert [item.number for item in pack.minutes[0].items] == list("123")


def test_plain_items_replace_a_longer_list_of_letters():
    body = items(
        *(f"{n} {title}" for n, title in enumerate(["Pond", "Hall", "Lamps", "Post"], 1)), text=f"{TEXT}\n{TEXT}"
    )
    letters = "\n".join(f"**{n}. Letter from {n} Mill Lane**" for n in range(1, 13))
    assert outline(body, letters) == ["1 Pond", "2 Hall", "3 Lamps", "4 Post"]


ESTIMATES = "\n".join(f"**{n}. Fund {letter}**\nThe sum of £9;" for n, letter in enumerate("ABCDEFG", 1))


@pytest.mark.parametrize("heading", ["**{n}. {title}**", "{n}. {title}", "**{title}**"])
@pytest.mark.parametrize(
    "text",
    [
        f"{MOVERS}\nThat the estimates be as follows:\n{ESTIMATES}\nThe motion was put and carried.",
        f"RESOLVED that the estimates be as follows:-\n{ESTIMATES}",
        f"{TEXT}\nThe meeting closed at 8.15 pm.\n**Appendix A**\n{ESTIMATES}",
    ],
)
def test_the_parts_of_a_decision_or_an_attachment_are_not_items(heading, text):
    body = items(*(heading.format(n=n, title=title) for n, title in enumerate(TITLES[:3], 1)), text=TEXT)
    assert [item.title for item in minutes_of(PRESENT, body, text).items] == TITLES[:3]


def test_the_item_after_the_last_clause_may_continue_its_numbers():
    decision = "RESOLVED that:\n1. The pond be dredged;\n2. The bill be paid."
    found = outline(items("1. Welcome", "2. Mill Pond", text=TEXT), decision, items("3. Lamps", "4. Trees", text=TEXT))
    assert found == ["1 Welcome", "2 Mill Pond", "3 Lamps", "4 Trees"]


def test_a_list_under_an_attendance_label_is_no_heading():
    minutes = minutes_of(
        "**MEMBERS PRESENT:**\nCouncillors Ash, Elm and Oak\n**OFFICIALS IN ATTENDANCE:**\n"
        "Chief Executive (Dr. D. Fir), Director, Housing (Ms. E. Yew)\nThe Chair thanked everybody for coming."
    )
    assert [one.person.name for one in minutes.attendance if one.status == "officer"] == ["Dr. D. Fir", "Ms. E. Yew"]


def test_the_business_of_a_declared_interest_is_not_an_item():
    declared = "Agenda item {} - {}\nCouncillor Ash declared a pecuniary interest as a tenant.\n"
    text = "**2. Declarations of Interest**\n" + declared.format(4, "The Pier") + declared.format(5, "The Kiosk")
    minutes = minutes_of("**Present**\nCllr Ash\n**1. Apologies**\nNone.", text, "**3. Roads**\nRESOLVED to mend them.")
    assert [item.number for item in minutes.items] == ["1", "2", "3"]
    assert [one.items for one in minutes.items[1].declarations] == [("4",), ("5",)]
