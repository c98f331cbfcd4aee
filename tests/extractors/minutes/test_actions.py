"""Actions after a label, in a column and at the margin: their text, owner and deadline."""

from types import SimpleNamespace

import pytest

import agendaparse
from agendaparse.extractors.minutes.block_roles import _is_signature
from tests.extractors.minutes.build import minutes_of, table
from tests.readers.pdf.build import pdf_of
from tests.support.limits import known_limit

HEAD = "Present: Cllrs Ash and Elm\n**1. Apologies**\nThere were none.\n**2. Fees**\n"


@pytest.mark.parametrize("label", ["Action 1", "ACTION 12", "Action No. 3", "Action 4.2"])
@pytest.mark.parametrize("form", ["\n{}", " {}", "\n**{}**"])
def test_a_numbered_action_is_an_action_and_ends_the_decision(label, form):
    action = form.format(f"{label}: Clerk to write to the owners.")
    _, item = minutes_of(f"{HEAD}RESOLVED that the fees be raised.{action}").items
    assert [(action.owner, action.text) for action in item.actions] == [("Clerk", "Clerk to write to the owners.")]
    assert [decision.text for decision in item.resolutions] == ["that the fees be raised."]


@pytest.mark.parametrize("start", ["Action:", "Noted\nAction"])
def test_a_second_label_at_the_end_of_an_action_has_its_task_below(start):
    _, item = minutes_of(f"{HEAD}{start} Clerk to write to the owners. Action:\nCllr Elm to inspect the pier.\n").items
    assert [action.text for action in item.actions] == [
        "Clerk to write to the owners.",
        "Cllr Elm to inspect the pier.",
    ]


def items_ending(*ending):
    """The items of minutes that end with some lines, each with its left edge and row."""
    opening = ["Minutes of the Harbour Committee held on 4 May 2031", *HEAD.replace("*", "").splitlines()]
    lines = [*((72, row, text) for row, text in enumerate(opening)), (72, 5, "A letter would be sent."), *ending]
    content = "".join(f"BT /F1 10 Tf {left} {700 - 26 * row} Td ({text}) Tj ET " for left, row, text in lines)
    return agendaparse.parse(pdf_of(content), ocr=False).minutes[0].items


def owners(*ending):
    return [action.owner for item in items_ending(*ending) for action in item.actions]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Oil the gate.", ["Ned Yew"]),
        ("To get quotes.", ["Ned Yew"]),
        ("Obtain quotes", ["Ned Yew"]),
        ("Contact Highways", ["Ned Yew"]),
        ("It was agreed to get quotes.", ["Ned Yew"]),
        ("Quotes to be obtained.", ["Ned Yew"]),
        ("A new latch is needed.", ["Ned Yew"]),
        ("Oak to be felled", []),
        ("Repairs to the gate", []),
    ],
)
def test_an_unknown_full_name_at_the_margin_owns_an_order(text, expected):
    lines = [(72, 6, text), (480, 7, "Ned Yew")]
    assert owners(*lines, (72, 13, "3. Lido"), (72, 14, "It is open.")) == expected


def test_a_stray_name_at_the_margin_can_be_the_site_of_an_application():
    lines = [(72, 6, "3. Planning"), (72, 7, "31/0412/FUL Erection of a porch."), (480, 8, "Glebe Farm")]
    item = items_ending(*lines, (72, 13, "4. Lido"), (72, 14, "It is open."))[-2]
    assert [application.site for application in item.applications] == ["Glebe Farm"]
    assert not item.actions


@pytest.mark.parametrize("place", ["Mill Lane", "Quay Road"])
def test_a_street_at_the_margin_owns_no_order(place):
    lines = [(72, 6, "Oak to be felled."), (480, 7, place)]
    assert owners(*lines, (72, 13, "3. Lido"), (72, 14, "It is open.")) == []


def test_a_stray_word_at_the_margin_does_not_split_its_paragraph():
    lines = [(72, 6, "The gate sticks in the"), (480, 7, "Porch"), (72, 8, "wet weather.")]
    item = items_ending(*lines, (72, 13, "3. Lido"), (72, 14, "It is open."))[-2]
    assert (item.paragraphs[-1].text, item.actions) == ("The gate sticks in the wet weather.", ())


@pytest.mark.parametrize(
    "ending",
    [
        [(72, 6, "THE MEETING WAS CONCLUDED AT 8.10 PM"), (470, 7, "CHAIRMAN"), (72, 8, "Copies are at the library.")],
        [(470, 6, "Chair"), (72, 7, "The meeting ended at 8.10 pm.")],
        [(470, 6, "Deputy Lord Mayor")],
    ],
)
def test_a_signature_at_the_right_margin_owns_no_action(ending):
    assert owners(*ending) == []


@pytest.mark.parametrize(
    "ending", [[(470, 5.3, "Chair")], [(470, 6, "Chair"), (72, 7, "The rent was paid.")], [(470, 6, "Clerk")]]
)
def test_another_post_at_the_right_margin_owns_an_action(ending):
    assert owners(*ending) == [ending[0][2]]


@pytest.mark.parametrize(
    "text", ["Cllr Ash spoke on Climate Action 2030: a plan.", "Action 4 - completed.", "Action 5: This was done."]
)
def test_a_mention_of_a_numbered_action_or_its_progress_is_no_action(text):
    assert not minutes_of(f"{HEAD}A letter had come.\n{text}").items[1].actions


@pytest.mark.parametrize("text", ["It was agreed that the Clerk write.", "This is to be chased by the Clerk."])
def test_a_numbered_action_may_start_like_a_note_of_progress(text):
    assert [action.text for action in minutes_of(f"{HEAD}Action 1: {text}").items[1].actions] == [text]


def test_the_chair_may_be_last_in_a_column_of_owners():
    def block_at(text, bottom):
        line = SimpleNamespace(page=1, box=SimpleNamespace(top=bottom - 10, bottom=bottom))
        return SimpleNamespace(text=text, lines=[line])

    column = [block_at("Clerk", 100), block_at("Chair", 200)]
    assert not _is_signature([block_at("The gate would be mended.", 200), *column], 2)
    assert _is_signature([block_at("The gate would be mended.", 100), *column], 2)


def actions_of(*texts):
    items = minutes_of("**PRESENT: Cllrs Ann Ash and Bo Elm**", *texts).items
    return [(action.owner, action.text, action.due) for item in items for action in item.actions]


def typed(text):
    return actions_of("**1. Apologies**\nThere were none.\n**2. Gate**", text)


def in_column(cell, text="The gate is broken."):
    rows = [["1.", "**Apologies**\nThere were none.", ""], ["2.", f"**Gate**\n{text}", cell]]
    return actions_of(table(["Item", "", "Action"], *rows))


@pytest.mark.parametrize(
    "cell",
    [
        *("Noted", "No", "No objections to this plan", "Approved", "Done", "For information", "Status"),
        *("Feb", "?", "X", "£40", "B2", "Notice Boards", "Website", "Next meeting", "TBC"),
    ],
)
def test_an_entry_without_an_owner_or_a_task_gives_no_action(cell):
    assert in_column(cell) == []


@pytest.mark.parametrize(
    "cell",
    [
        "NO",
        "BMcE",
        "A Ash",
        "Licensing",
        "S151 Officer",
        "Chair of the parish council",
        "Jan",
        "All councillors",
        "Highways",
        "Cllr. A. Ash",
        "Head of Parks and Open Spaces",
        "clerk",
    ],
)
def test_a_person_post_or_body_owns_the_paragraph_beside_it(cell):
    assert in_column(cell) == [(cell, "The gate is broken.", None)]


@pytest.mark.parametrize(
    ("cell", "expected"),
    [
        ("Noted/Clerk", ("Clerk", "The gate is broken.", None)),
        ("Clerk\n30 June", ("Clerk", "The gate is broken.", "30 June")),
        ("Clerk by 30 June", ("Clerk", "The gate is broken.", "30 June")),
        ("Clerk - ongoing", ("Clerk", "The gate is broken.", None)),
        ("Action: Clerk", ("Clerk", "The gate is broken.", None)),
        ("Clerk to tell members", ("Clerk", "Clerk to tell members", None)),
        ("CLERK TO WRITE", ("CLERK", "CLERK TO WRITE", None)),
        ("Order hinges", (None, "Order hinges", None)),
        ("Order hinges\nAA", ("AA", "Order hinges", None)),
        known_limit(
            "Website",
            (None, "Website", None),
            reason="In an action column, 'Website' or 'Notice boards' alone gives no action.",
        ),
    ],
)
def test_each_entry_of_a_cell_is_read_by_its_content(cell, expected):
    assert in_column(cell) == [expected]


def test_a_status_keeps_the_task_that_its_paragraph_assigns():
    assert in_column("Ongoing", "It is broken. Clerk to chase.") == [("Clerk", "It is broken. Clerk to chase.", None)]
    assert in_column("Noted", "The Police will close the lane.") == []


def test_without_heights_an_owner_goes_to_the_paragraph_that_gives_the_task():
    found = in_column("Clerk\nAA", "The Clerk will order hinges.\nAA agreed to fit them.\nThe hedge looks well.")
    assert found == [("Clerk", "The Clerk will order hinges.", None), ("AA", "AA agreed to fit them.", None)]


def test_an_action_has_both_halves_of_a_sentence_that_was_cut():
    assert in_column("AA", "New hinges\nare needed.") == [("AA", "New hinges are needed.", None)]


@pytest.mark.parametrize(
    ("task", "owner"),
    [
        ("Cllr Ash will ask for a price.", "Cllr Ash"),
        ("The Clerk was asked to write.", "The Clerk"),
        ("Jo, Al and Di to meet on site.", "Jo, Al and Di"),
        ("Harbour users group to report.", "Harbour users group"),
        ("Clerk to write to the county council (HCC).", "Clerk"),
        ("Will Oak to ask for a price.", "Will Oak"),
        ("Cllr Ash to be the contact.", "Cllr Ash"),
        ("Follow up.", None),
        ("No objection to be sent.", None),
        ("Write to residents.", None),
        ("Letter to go out.", None),
        ("Volunteers to be found.", None),
        ("Thank the volunteers.", None),
        ("Update members.", None),
        ("Notify police", None),
        ("Mend Gate", None),
        ("Ask officers to report.", None),
        ("Urge the police to attend.", None),
        ("Mend the gate (Hazel Moor).", None),
        known_limit(
            "Manager - Parks and Trading to send the figures.",
            "Manager - Parks and Trading",
            reason="Services after a dash are part of an owner only after 'Director' or 'Chief Officer'.",
        ),
        known_limit("J to oil the gate.", "J", reason="An owner whose name is a single letter is missed."),
        known_limit(
            "Notice Board Group to oil the gate.",
            "Notice Board Group",
            reason="An owner whose name starts like a task is missed.",
        ),
    ],
)
def test_the_subject_of_a_task_owns_it_if_it_is_somebody(task, owner):
    assert typed(f"Action: {task}") == [(owner, task, None)]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Action: Mend the gate (Bo Elm).", ("Bo Elm", "Mend the gate", None)),
        ("Action: Mend the gate - Town Clerk", ("Town Clerk", "Mend the gate", None)),
        ("It sticks. Action: - AA to ask Al (a smith) today.", ("AA", "AA to ask Al (a smith) today.", None)),
        ("It sticks.\n(Action: Clerk)", ("Clerk", "It sticks.", None)),
        ("Action: AA to oil it. Update: It still sticks.", ("AA", "AA to oil it.", None)),
        ("Action: AA to oil it.\nDue: 4 June 2031", ("AA", "AA to oil it.", "4 June 2031")),
        ("Action: Oil it.\nOwner: Clerk\nDeadline: June", ("Clerk", "Oil it.", "June")),
        ("Action: Oil it. Owner: Clerk. Due date: June", ("Clerk", "Oil it.", "June")),
        ("Action: AA to oil it.\nA bill came.\nDue: June", ("AA", "AA to oil it.", None)),
        ("Action: AA to oil it by 4 June and report.", ("AA", "AA to oil it by 4 June and report.", "4 June")),
        ("Action: Hinges to be ordered by Clerk", (None, "Hinges to be ordered by Clerk", None)),
        ("Action: Hinges to be fitted by June Oak", (None, "Hinges to be fitted by June Oak", None)),
        known_limit(
            "Action: Oil the gate. Owner Bo Elm Due 9 June",
            ("Bo Elm", "Oil the gate.", "9 June"),
            reason="The labels 'Owner' and 'Due' need a colon.",
        ),
        known_limit(
            "Action: Report the pothole (Highways Committee)",
            (None, "Report the pothole (Highways Committee)", None),
            reason="A body in brackets after a task with no subject is taken for its owner, although it may be the "
            "one to report to.",
        ),
    ],
)
def test_the_text_owner_and_deadline_of_a_labelled_action(text, expected):
    assert typed(text) == [expected]


@pytest.mark.parametrize("text", ["Action: Noted", "It works. Action: No further action.", "It works.\nAction by: N/A"])
def test_a_label_with_only_a_remark_gives_no_action(text):
    assert typed(text) == []


@pytest.mark.parametrize("status", ["C/F", "Follow Up", "On Agenda", "Outstanding"])
def test_a_task_with_an_open_status_is_an_action(status):
    assert in_column(status, "Mend the gate.") == [(None, "Mend the gate.", None)]


@pytest.mark.parametrize("cell", ["Clerk/Agenda", "Website / Clerk", "Clerk to action", "(Clerk)", "Clerk?"])
def test_marks_and_notes_around_an_owner_do_not_hide_the_action(cell):
    assert in_column(cell) == [("Clerk", "The gate is broken.", None)]


@pytest.mark.parametrize("cell", ["Tree warden", "Section 151 Officer", "Cllr Ash & others"])
def test_an_owner_may_have_a_number_or_a_word_in_lower_case(cell):
    assert in_column(cell) == [(cell, "The gate is broken.", None)]


def test_a_website_owns_no_action_but_its_group_does():
    assert in_column("Website Group") == [("Website Group", "The gate is broken.", None)]
    assert typed("Action: Website to show the dates") == [(None, "Website to show the dates", None)]


def test_a_verdict_does_not_hide_the_task_after_it():
    assert len(typed("Action: No objection. Clerk to reply.")) == 1
    assert typed("Action: No objection, subject to a survey.") == []


def test_initials_after_a_task_outrank_an_unknown_subject():
    assert typed("Action: Quotes to follow (AA)") == [("AA", "Quotes to follow", None)]


@pytest.mark.parametrize("before", ["", "It sticks. "])
@pytest.mark.parametrize(
    "label",
    ["Action – ", "Action 2.1- ", "Action item: ", "ACTIONS: ", "Action\t", "ACTION ", "Action:\n", "\nAction\n"],
)
@pytest.mark.parametrize(("task", "owner"), [("Ann to oil it.", "Ann"), ("Oil the gate.", None)])
def test_a_label_may_end_in_any_way(before, label, task, owner):
    assert typed(f"{before}{label}{task}\nIt rained.") == [(owner, task, None)]


@pytest.mark.parametrize(
    "text",
    [
        "Action Ambry has sent a leaflet.",
        "Action Group to meet in June.",
        "ACTION TAKEN",
        "ACTION TO BE TAKEN",
        "Action Groups to meet in June.",
        "Action Day for the village is in June.",
        "Action for Children: a request for a grant.",
        "Action Points From the Last Meeting",
        "NO FURTHER ACTION - Clerk",
        "Matters for Action:\nThe hedge looks well.",
        "Actions:\nThere were none.",
        "Action points\n- The bench has been mended.\n- Bill - done.",
        "Action:\nCllr Ash left the meeting.",
        "Action:\nThe meeting closed at 9pm.",
        "Action:\nProposed by Cllr Ash, seconded by Cllr Elm.",
        "Action Since the last meeting was noted.",
        "It is old. Action - if any - is for the county.",
        "The plan (Action 3 - Trees) is late.",
        "Ambry Rural Action: a newsletter had come.",
        "News of Climate Action - Cllr Ash",
        "Action\nThe hedge looks well.",
        "Action:\n2.2 The hedge looks well.",
        "Actions – to check in June:",
        "ACTION: CARRIED UNANIMOUSLY",
        "Action: April",
        "News of earlier Action points:\nThe bill was paid.",
        "Requester\nAction\nCllr Ash Officers will report.",
        "Action:\nRESOLVED that it be sold.",
        "Action\n- The hedge looks well.",
        "Action Items\na) Approve the budget",
    ],
)
def test_the_word_action_without_a_task_or_an_owner_gives_no_action(text):
    assert typed(f"It sticks.\n{text}") == []


@pytest.mark.parametrize(
    "text",
    [
        "Actions\n- Hinges to be oiled.\n- Bill to be paid.\nIt rained.",
        "Action points:\na) Hinges to be oiled.\nb) Bill to be paid.\n2.2 It rained.",
        "ACTIONS:\n-Hinges to be oiled.\n-Bill to be paid.",
        "It sticks. ACTIONS: - Hinges to be oiled. -Bill to be paid.",
        "Action: - Hinges to be oiled. -Rain was heavy. Further Action: Bill to be paid.",
        "It sticks (Action: Hinges to be oiled.) and creaks. Action: Bill to be paid. Action update: It was.",
    ],
)
def test_each_task_of_a_list_is_an_action(text):
    assert [task for _, task, _ in typed(text)] == ["Hinges to be oiled.", "Bill to be paid."]


def test_a_list_without_bullets_lasts_while_its_lines_assign_tasks():
    found = typed("Actions:\nAA to oil it.\nClerk to pay.\nThe Police will close the lane.")
    assert [owner for owner, _, _ in found] == ["AA", "Clerk"]


@pytest.mark.parametrize(
    ("task", "expected"),
    [
        ("AA to oil it (May 2031)", ("AA", "AA to oil it (May 2031)", "May 2031")),
        ("Oil it (Clerk, by 4 June).", ("Clerk", "Oil it", "4 June")),
        ("Oil it (Ann)", ("Ann", "Oil it", None)),
        ("Oil it by 2031-06-04.", (None, "Oil it by 2031-06-04.", "2031-06-04")),
        ("NALC to advise (Clerk).", ("Clerk", "NALC to advise", None)),
        ("NALC to ask Jo Fir (Highways).", ("NALC", "NALC to ask Jo Fir (Highways).", None)),
        ("NALC to ask the county (HCC).", ("NALC", "NALC to ask the county (HCC).", None)),
        ("ALL to tell the warden (Bo Elm).", ("ALL", "ALL to tell the warden (Bo Elm).", None)),
        ("April to oil it.", ("April", "April to oil it.", None)),
        ("Clerk - Hazel Moor", ("Clerk", "Clerk - Hazel Moor", None)),
        ("Repairs ongoing", (None, "Repairs ongoing", None)),
        ("RFO to pay the wages (Clerk).", ("RFO", "RFO to pay the wages (Clerk).", None)),
        ("JMB to ask the county (Highways).", ("JMB", "JMB to ask the county (Highways).", None)),
        ("Jo to ask the county (Highways).", ("Jo", "Jo to ask the county (Highways).", None)),
        ("Contact Jo Fir (Highways Officer).", (None, "Contact Jo Fir (Highways Officer).", None)),
        ("Report the hole (Highways)", (None, "Report the hole (Highways)", None)),
        ("Report the hole (County Council)", (None, "Report the hole (County Council)", None)),
        ("Report the theft - Police", (None, "Report the theft - Police", None)),
        ("Fill the hole (Head of Highways)", ("Head of Highways", "Fill the hole", None)),
        ("Fill the hole (BMcE)", ("BMcE", "Fill the hole", None)),
        ("Jo Fir - Head of Parks", ("Jo Fir", "Jo Fir - Head of Parks", None)),
        ("AA to send the minutes (4 March).", ("AA", "AA to send the minutes (4 March).", None)),
        ("AA to oil it (done 4 June).", ("AA", "AA to oil it (done 4 June).", None)),
        ("Ask Jo Fir (Mr Yew)", ("Mr Yew", "Ask Jo Fir", None)),
        ("Oil the gate (by June)", (None, "Oil the gate (by June)", "June")),
    ],
)
def test_an_owner_or_a_deadline_may_close_a_task(task, expected):
    assert typed(f"It sticks.\nAction: {task}") == [expected]


@pytest.mark.parametrize(
    ("entry", "owner", "due"),
    [
        ("Clerk ongoing", "Clerk", None),
        ("Clerk ASAP", "Clerk", None),
        ("Clerk June", "Clerk", "June"),
        ("Cllr May", "Cllr May", None),
        ("AA by the end of June", "AA", "the end of June"),
    ],
)
def test_a_status_or_a_deadline_is_not_part_of_the_owner(entry, owner, due):
    expected = [(owner, "The gate is broken.", due)]
    assert in_column(entry) == expected
    assert typed(f"The gate is broken. Action: {entry}") == expected
    assert typed(f"The gate is broken.\nAction:\n{entry}") == expected


@pytest.mark.parametrize(("name", "expected"), [("April", ["April"]), ("Ann", [])])
def test_a_month_under_who_is_an_owner_if_somebody_of_that_name_attends(name, expected):
    rows = [["1.", "**Apologies**\nThere were none.", ""], ["2.", "**Gate**\nThe gate is broken.", "April"]]
    minutes = minutes_of(f"**PRESENT: Cllrs {name} Ash and Bo Elm**", table(["Item", "", "Who"], *rows))
    assert [action.owner for action in minutes.items[1].actions] == expected


@pytest.mark.parametrize(("header", "owner"), [("Who", "Ann"), ("Where", None)])
def test_a_name_in_a_column_headed_who_owns_the_open_task_beside_it(header, owner):
    lines = [(72, 6, header), (72, 7, "Ann"), (160, 7, "Mend the gate by the pond"), (470, 7.3, "Ongoing")]
    below = [(72, 9, "The hedge is still to be cut."), (470, 9.3, "Ongoing")]
    assert owners(*lines, *below) == [owner, None]


def test_the_header_of_the_margin_labels_no_action():
    assert owners((470, 6, "Action:"), (72, 7, "The rent was paid.")) == []


def test_a_task_under_a_label_and_beside_an_owner_is_one_action():
    assert in_column("AA", "Action:\nOil the gate.") == [("AA", "Oil the gate.", None)]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("It sticks. Action:\nAA", [("AA", "It sticks.")]),
        ("It is in Mill Lane Action: Write to Highways.", [(None, "Write to Highways.")]),
        ("Parish Council Action: chase Highways.", [(None, "chase Highways.")]),
        ("It sticks, Action 3: AA to oil it.", [("AA", "AA to oil it.")]),
        ("It sticks. Action - Hinges to be oiled.", [(None, "Hinges to be oiled.")]),
        ("Actions: Ask if it was paid.", [(None, "Ask if it was paid.")]),
        ("Actions: AA was asked to pay.", [("AA", "AA was asked to pay.")]),
        ("Actions: Clerk to buy these:", [("Clerk", "Clerk to buy these:")]),
        ("Action: - Oil it. - AA to pay.", [(None, "Oil it."), ("AA", "AA to pay.")]),
        ("It is at Hazel Moor ACTION: Hinges to be oiled.", [(None, "Hinges to be oiled.")]),
        ("Action: AA to buy a) oil and b) nails.", [("AA", "AA to buy a) oil and b) nails.")]),
        known_limit(
            "Action: AA to oil the gate. BE to pay the smith.",
            [("AA", "AA to oil the gate."), ("BE", "BE to pay the smith.")],
            reason="Two tasks after one 'Action:' are one action.",
        ),
        known_limit(
            "The Clerk will write to the owner about the hinges.\nAction: Clerk to write a letter.",
            [("Clerk", "Clerk to write a letter.")],
            reason="A sentence and an 'Action:' line that start with the same verb and then differ are two actions.",
        ),
        known_limit(
            "It sticks.\nAction Hinges to be oiled.",
            [(None, "Hinges to be oiled.")],
            reason="After 'Action' with no punctuation, a task must start with its owner or be an order such as 'Oil "
            "the gate'.",
        ),
        known_limit(
            "It sticks.\nAction:\nClerk",
            [("Clerk", "It sticks.")],
            reason="In the last item, 'Clerk' on a line of its own under 'Action:' is taken for a signature.",
        ),
        known_limit(
            "It sticks.\nAction: April",
            [("April", "It sticks.")],
            reason="'April', 'May' or 'June' alone is an owner only if somebody of that name attends.",
        ),
    ],
)
def test_the_extent_of_a_labelled_task(text, expected):
    assert [(owner, task) for owner, task, _ in typed(text)] == expected


def test_three_initials_of_a_member_are_not_a_body():
    minutes = minutes_of(HEAD.replace("Ash", "Ann Jo Ash"), "Action: AJA to ask the office (Clerk).")
    assert [action.owner for action in minutes.items[1].actions] == ["AJA"]


def test_a_deadline_may_follow_a_status():
    assert in_column("AA\nOngoing, 4 June") == [("AA", "The gate is broken.", "4 June")]


def test_an_owner_at_the_margin_outranks_the_column_headed_who():
    assert owners((72, 6, "Who"), (72, 7, "Ann"), (160, 7, "Mend the gate by the pond"), (470, 7.3, "BE")) == ["BE"]


def test_april_before_a_task_is_its_owner():
    _, item = minutes_of(f"{HEAD}Action: April to book the hall.").items
    assert [action.owner for action in item.actions] == ["April"]


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("Actions by Officers", []),
        ("Action by Highways to clear the ditch was awaited.", []),
        ("Action by Officers to stop it is needed.", []),
        ("Action by Clerk", ["Clerk"]),
        ("Action by Clerk to oil it. It is stiff.", ["Clerk"]),
        ("Action by: Clerk to check it is oiled.", ["Clerk"]),
    ],
)
def test_action_by_may_start_a_heading_or_a_sentence(line, expected):
    assert [owner for owner, _, _ in typed(f"It sticks.\n{line}")] == expected


@pytest.mark.parametrize("labels", [("- ", "- "), ("a) ", "b) ")])
@pytest.mark.parametrize("fields", ["Owner: {}\nDue: June", "Lead: {}. Deadline: June"])
def test_a_list_of_actions_continues_after_the_fields_of_a_task(labels, fields):
    first, second = labels
    text = f"Actions:\n{first}Oil the gate\n{fields.format('AA')}\n{second}Pay the bill\n{fields.format('Clerk')}"
    assert typed(text) == [("AA", "Oil the gate", "June"), ("Clerk", "Pay the bill", "June")]


@pytest.mark.parametrize(
    ("task", "owner"),
    [
        ("Harbour Office to send the figures.", "Harbour Office"),
        ("Trading Standards will visit the shop.", "Trading Standards"),
        ("Fire Service to follow up.", "Fire Service"),
        ("Annual Report to follow.", None),
        ("Standing Orders to say so.", None),
        ("Annual Return to follow.", None),
        ("Annual Report to members.", None),
        ("Annual Report to Cllr Ash.", None),
        ("Annual Report - print it.", None),
        ("Send Agenda to print.", None),
        ("Agenda to show the date.", None),
        ("Annual report to show the date.", None),
    ],
)
def test_a_body_with_an_unknown_name_owns_what_it_is_to_do(task, owner):
    assert typed(f"Action: {task}") == [(owner, task, None)]


@pytest.mark.parametrize(
    ("cell", "expected"),
    [
        ("Order hinges\nAA\nBuy paint\nBE", [("AA", "Order hinges", None), ("BE", "Buy paint", None)]),
        ("Order hinges\nAA\nBuy paint\nAA", [("AA", "Order hinges", None), ("AA", "Buy paint", None)]),
        ("AA\nOrder hinges\n4 June\nBE\nBuy paint", [("AA", "Order hinges", "4 June"), ("BE", "Buy paint", None)]),
        ("Order hinges\nBuy paint\nBE\n4 June", [(None, "Order hinges", None), ("BE", "Buy paint", "4 June")]),
        ("AA to oil it\nClerk", [("AA", "AA to oil it", None), ("Clerk", "The gate is broken.", None)]),
        ("AA to oil it\nAA", [("AA", "AA to oil it", None)]),
        ("Clerk\nBuy paint\nBE", [("BE", "Buy paint", None), ("Clerk", "The gate is broken.", None)]),
    ],
)
def test_a_task_in_a_column_does_not_take_the_owner_of_another_entry(cell, expected):
    assert in_column(cell) == expected


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        (["Porch"], []),
        (["Trees", "Porch", "Clerk"], ["Clerk"]),
        (["Elm"], ["Elm"]),
        (["Ned", "Clerk"], ["Ned", "Clerk"]),
        (["Action", "Ned"], ["Ned"]),
        (["Zoe"], ["Zoe"]),
        (["Zoe Yew"], ["Zoe Yew"]),
        (["Hazel Moor", "Mill Lane"], []),
        (["N Yew"], ["N Yew"]),
        (["HDC"], ["HDC"]),
        (["Police"], ["Police"]),
        (["Elm Green"], []),
        (["Primary School"], []),
        (["Harbour"], []),  # the title has this word, but the attendance does not
        (["County Council"], ["County Council"]),
        (["Ned/Clerk"], ["Ned/Clerk"]),
        (["Action", "Hazel Moor"], ["Hazel Moor"]),
    ],
)
def test_an_unknown_word_at_the_margin_is_an_owner_only_with_other_evidence(entries, expected):
    lines = []
    for index, entry in enumerate(entries):
        lines += [(72, 6 + 2 * index, "The gate sticks, and Zoe will oil it."), (480, 7 + 2 * index, entry)]
    assert owners(*lines, (72, 13, "3. Lido"), (72, 14, "It is open.")) == expected


@pytest.mark.parametrize(
    ("entry", "expected"),
    [
        *((word, []) for word in ("Nodwyd", "Gwefan", "Hysbysfyrddau", "Chwef", "Amount", "Power", "Amount Power")),
        *((owner, [owner]) for owner in ("Clerc", "All", "Cllr Power", "Parks Team")),
        ("Clerc/Gwefan", ["Clerc"]),
        ("Clerc\nNodwyd\nPawb\nNodwyd", ["Clerc, Pawb"]),
        ("Gwefan Nodwyd", []),
        ("Trees", []),
        ("Cllrs Ash and Power", ["Cllrs Ash and Power"]),
    ],
)
def test_welsh_remarks_and_things_own_nothing(entry, expected):
    rows = [["1", "**Apologies**\nThere were none.", ""], ["2", "**Gate**\nIt sticks in wet weather.", entry]]
    minutes = minutes_of("Present: Cllrs Ash and Elm", table(["Item", "Minute", "Action"], *rows))
    assert [action.owner for action in minutes.actions()] == expected


@pytest.mark.parametrize(
    ("words", "owns"),
    [
        ("Chief Officer Finance & Trading", True),
        ("Chief Officer - Planning & Regulatory Services", True),
        ("Strategic Director, Growth and Trading", True),
        ("Trading and Markets Manager", True),
        ("Ask Parks and Trading Manager", False),
        ("Fees & Trading", False),
    ],
)
def test_a_post_owns_an_action_whatever_services_it_names(words, owns):
    head = "Minutes of the Cabinet held on 7 May 2030\n\nPresent: Cllrs Ash and Elm\n\n1. Accounts"
    (action,) = (
        agendaparse.parse_text(f"{head}\n\nAction 1: {words} to circulate the figures.").minutes[0].items[0].actions
    )
    assert action.owner == (words if owns else None)


@pytest.mark.parametrize("post", ["Finance Officer", "Director"])
@pytest.mark.parametrize("task", ["to be reviewed", "to follow"])
def test_the_subject_after_a_post_is_no_part_of_it(post, task):
    head = "Minutes of the Cabinet held on 7 May 2030\n\nPresent: Cllrs Ash and Elm\n\n1. Accounts"
    (action,) = (
        agendaparse.parse_text(f"{head}\n\nAction: {post} - Fees and Charges {task}.").minutes[0].items[0].actions
    )
    assert action.owner == post


def test_a_post_that_names_its_service_ends_at_a_dash():
    head = "Minutes of the Cabinet held on 7 May 2030\n\nPresent: Cllrs Ash and Elm\n\n1. Parks"
    (minutes,) = agendaparse.parse_text(f"{head}\n\nAction: Parks Manager - Gates and Fences will need paint.").minutes
    assert [action.owner for action in minutes.items[0].actions] == ["Parks Manager"]


@pytest.mark.parametrize(
    "cell",
    [
        "Trees",
        known_limit(
            "Slipway",
            reason="An unknown capitalised word in an action column is taken for a name, except for common subjects "
            "such as 'Trees'.",
        ),
    ],
)
def test_an_entry_that_names_nobody_owns_nothing(cell):
    assert [owner for owner, _, _ in in_column(cell) if owner] == []
