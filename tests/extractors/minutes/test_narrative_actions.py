"""Tasks in ordinary sentences: their forms and owners, what is no task, and repeats."""

import pytest

import agendaparse
from agendaparse.grammar.actions.participants import Participants
from agendaparse.grammar.actions.task_sentences import tasks_in
from tests.extractors.minutes.build import minutes_of, table
from tests.readers.pdf.build import pdf_of
from tests.support.limits import known_limit

pytestmark = pytest.mark.filterwarnings("ignore::agendaparse.AgendaParseWarning")  # a fragment has no date

PARISH = "Harnwell Parish Council"
DISTRICT = "Harnwell District Council"
OPENING = """Minutes of the meeting held on 7 May 2030
Present: Cllrs Ann Ash (Chair), Bo Elm, Cy McOak and Hall
Officers: Jo Fir (Harbour Master)
**1. Apologies**
There were none.
**2. Pier**"""


def actions(*body, council=PARISH):
    return minutes_of(council, OPENING, *body).actions()


def texts(paragraph):
    return [task.action.text for task in tasks_in(paragraph, Participants((), has_departments=False))]


def owners(*body, council=PARISH):
    return [action.owner for action in actions(*body, council=council)]


@pytest.mark.parametrize(
    "form",
    [
        "to", "is to", "will", "will also", "would", "said she would", "confirmed that he will", "agreed to",
        "kindly offered to", "undertook to", "volunteered to", "promised to", "was asked to", "was then instructed to",
        "to be requested to",
    ],
)  # fmt: skip
def test_each_form_gives_the_sentence_with_its_owner_and_deadline(form):
    sentence = f"Cllr Ash {form} ask a joiner by 4 June 2030."
    (action,) = actions(f"Two planks are loose. {sentence} The rail is sound.")
    assert (action.text, action.owner, action.due, action.basis) == (sentence, "Cllr Ash", "4 June 2030", "narrative")


@pytest.mark.parametrize(
    "owner",
    [
        "Clerk", "The parish clerk", "The Vice-Chairman", "RFO", "Officers", "The Mayor", "The Clerk to the Council",
        "The Harbour Master", "Cllr Yew", "County Cllr. Mrs. D. de Vere", "Cllrs Yew, Box and Bay", "Clerk/Chair",
        "The Chair and the Clerk", "The Chair Cllr Ash", "Jo Fir", "Ms Fir", "J. Fir", "Jo", "AA", "CMcO", "AA & BE",
        "Jo Fir (Harbour Master)",
    ],
)  # fmt: skip
def test_an_owner_is_given_as_printed(owner):
    assert owners(f"Two planks are loose. {owner} to find a joiner.") == [owner]


@pytest.mark.parametrize(
    "other",
    [
        "Highways", "The Council", "She", "XY", "Mr Yew", "Tom Fir", "Fir Joinery", "Hall", "Their Clerk",
        "The Bowls Club Secretary", "The Highways Manager", "The Clerk's husband", "Police officers",
    ],
)  # fmt: skip
def test_what_others_will_do_is_no_task(other):
    assert owners(f"Two planks are loose. {other} will find a joiner.") == []


@pytest.mark.parametrize(
    ("post", "is_own"),
    [
        ("The Highways Manager", True),
        ("The Director of Law, People and Governance", True),
        ("The Cabinet Member for Leisure", True),
        ("The Section 151 Officer", True),
        ("The Leader", True),
        ("The officer", True),
        ("The Executive Director, Place", True),
        ("The Assistant Director - Housing", True),
        ("The Director of Harnwell Hospital", False),
        ("A Project Manager", False),
    ],
)
def test_a_principal_council_has_officers_who_are_not_listed(post, is_own):
    assert owners(f"{post} undertook to send the figures.", council=DISTRICT) == [post] * is_own


@pytest.mark.parametrize(
    "marked",
    [
        "Loose planks - [Clerk] to find a joiner.",
        "Two planks are loose, [Clerk] to find a joiner.",
        "Two planks are loose and [Clerk] to find a joiner.",
        "Two planks are loose ([Clerk] to find a joiner).",
        "A bill came from Quay Marine, [Clerk] to pay it.",
        "After discussion [the Clerk] agreed to find a joiner.",
        "It was noted that [the Clerk] would find a joiner.",
        "It was agreed that [the Clerk] should find a joiner.",
        "RESOLVED that [the Clerk] be instructed to find a joiner.",
        "It was proposed by Cllr Ash and agreed that [the Clerk] would find a joiner.",
        "Cllr Ash suggested oak and [the Clerk] will price it.",
        "The owner had agreed to pay, so [the Clerk] will send a bill.",
        "The plan was sent to Cllr Ash and [the Clerk] will file it.",
        "[The Clerk, Jo Fir], will find a joiner.",
        "[Cllr Elm] will have a look at it.",
        "[Clerk] to reply.",
        "[Al Box, Di Yew and the Clerk] will meet.",
        "Motion Carried and [the Clerk] will write.",
        "Quote Accepted and [Clerk] to write.",
        "[Clerk] to object to the plan.",
        "It was agreed that [the Clerk] would object to the plan.",
        "If it was loose, it was agreed that [the Clerk] would find a joiner.",
        "If no reply comes, [the Clerk] will write again.",
        "[The Clerk] was asked to have the rail mended.",
        "[Clerk] to note the date.",
        "[Clerk] to serve notice on the tenant.",
        "[Clerk] to suggest dates.",
        "[Clerk] to present the report in June.",
        "[Clerk] to put a sign at this point of the pier.",
        "[Officers] will answer questions in writing.",
        "[Cllr Ash] to support the Clerk with the bid.",
        "[Cllr Ash] will speak on our behalf at the inquiry.",
        "[Cllrs Ash and Elm] said they would inspect it.",
        "[Officers] replied that they would inspect it.",
        "Cllr Ash explained that [officers] would inspect it.",
        "Members were informed that [officers] would inspect it.",
        "It was agreed by all that [the Clerk] would write.",
        "Proposed by Cllr Ash, all in favour [Clerk] to write.",
        "Cllr Ash felt it was unsafe, [Clerk] to report it.",
        "[The Chair of the Committee] agreed to write.",
        "[Minutes Secretary] to write.",
        "[Clerk] to agree a date.",
        "[The Clerk] was asked to order the bin discussed at the last meeting.",
        "[Clerk] to bring the plans.",
        "[Clerk] to put the item on the next agenda.",
        "[The Clerk] was asked to clarify the fee with the joiner.",
        "[The Clerk] was asked to confirm the booking.",
        "[The Clerk] will find a joiner and the Clerk will pay him.",
        "[Clerk] to find a joiner. Completed forms go to the office.",
        "[Clerk] to book the hall for the next meeting on 4 June 2030.",
        known_limit(
            "Then [Al Box and the Clerk] will meet the joiner.",
            reason="After an opening word such as 'Then', a name is part of an owner only if that person attends.",
        ),
    ],
)
def test_an_owner_starts_a_clause(marked):
    assert owners(marked.replace("[", "").replace("]", "")) == [marked[marked.index("[") + 1 : marked.index("]")]]


@pytest.mark.parametrize(
    "sentence",
    [
        # The name is not the subject.
        "A letter from the Clerk will follow.",
        "The owner rang the Clerk to complain.",
        "She met the ranger and the Clerk to discuss it.",
        "There were talks with Al Box (Highways), Cllr Ash and Cllr Elm to settle it.",
        "The owner wrote to Cllr Ash and Cllr Elm to explain it.",
        "They authorize Al Box and Cllr Elm to attend.",
        "She invited Jo Fir, Treasurer, to speak.",
        "It was left for Mr. Bo Elm to decide.",
        # It is no fact of this meeting.
        "The Clerk should find a joiner.",
        "It would help if Cllr Ash and the Clerk would find a joiner.",
        "He doubted that the Clerk would find a joiner.",
        "Cllr Ash hoped the Clerk would find a joiner.",
        "Clerk to find a joiner?",
        "If permission were granted, officers would seek a fee.",
        "It had been agreed that the Clerk would find a joiner.",
        "At the last meeting, the Clerk was asked to find a joiner.",
        "The Clerk was asked to find a joiner at the last meeting.",
        "The rule reads “Each May, the Clerk will inspect the pier”.",
        "Clerk to find a joiner - done.",
        "Clerk to find a joiner. This has been done.",
        "Clerk to find a joiner. - Done",
        "Outstanding action from May: Clerk to find a joiner.",
        "Cllr Ash offered to paint it, but this was declined.",
        "Cllr Ash said they would mend it.",
        "Should the owner appeal, officers would defend the decision.",
        "Under the new scheme, officers would set the fees.",
        # It is an opinion.
        "Cllr Ash would object to more houses.",
        "Cllr Ash said she would encourage residents to respond.",
        "Cllr Ash said she would go with the advice.",
        "Cllr Ash said she would find it hard to refuse.",
        "Officers would advise against a refusal.",
        # It is no task.
        "Cllr Ash would replace Cllr Elm on the panel.",
        "Cllr Ash would sit in the gallery.",
        "Cllr Ash agreed to serve as warden.",
        "The Clerk will leave the authority in June.",
        "Cllr Ash would like a new rail.",
        "Cllr Ash will be away.",
        "Cllr Ash will not attend.",
        "Cllr Ash will have the key.",
        "Cllr Ash agreed to this.",
        "Cllr Ash agreed to continue as warden.",
        "Officers would normally consult the owner.",
        "Letters sent: Clerk to residents.",
        # It is done within the meeting.
        "Cllr Ash agreed to withdraw her question.",
        "Cllr Ash would join the meeting later.",
        "Cllr Ash said she would take part in the debate.",
        "Cllr Ash said she would address Members.",
        "Cllr Ash would speak on application 30/001.",
        "Cllr Ash was asked to report at this point.",
        "Cllr Ash was asked to give her view.",
        "Cllr Ash will pay tribute to him.",
        "The Chair will read out a notice.",
        "The Chair said she would take both cases together.",
        "The Chair said she would use her casting vote.",
        "The Chair agreed to suspend standing orders.",
        "The Chair agreed to accept the report as urgent.",
        "The Chair agreed to take it as a late item.",
        "Two papers were late, which the Chair agreed to accept:",
        "Officers would present the report.",
        "Officers would answer questions afterwards.",
        "Officers were asked to advise on its height.",
        "Cllr Ash agreed to withdraw the amendment.",
        "Cllr Ash said she would support the application.",
        "Cllr Ash said she would vote against it.",
        "Cllr Ash would leave the room.",
        "Cllr Ash was asked to leave.",
        "Cllr Ash said she would move refusal.",
        "Cllr Ash would speak as ward member.",
        "Cllr Ash said she would keep an open mind.",
        "Cllr Ash agreed to add the condition to her motion.",
        "The Chair agreed to bring forward item 7.",
        "The Chair would invite the applicant to speak.",
        "Officers would recommend approval.",
        "Cllr Elm agreed to take the chair.",
        "The Chair agreed to vary the order of business.",
        "The Chair said she would put the motion to the vote.",
        "Officers were asked to explain the delay.",
        "Officers were asked to confirm whether it was safe.",
        "Officers would cover this later in the meeting.",
        known_limit(
            "Cllr Ash would build fewer houses.", reason="An opinion is taken for a task if its verb can also be one."
        ),
    ],
)
def test_sentences_that_give_no_task(sentence):
    assert owners(f"Two planks are loose. {sentence}") == []


@pytest.mark.parametrize("due", ["next Friday", "next week", "the end of the month", "the next meeting"])
def test_a_deadline_may_be_relative(due):
    assert [action.due for action in actions(f"Clerk to find a joiner by {due}.")] == [due]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Clerk to report these:\n- a plank\n- a lamp\nIt is open.", ["Clerk to report these: • a plank • a lamp"]),
        ("Clerk to report:\n- a plank\n- Cllr Elm to pay.", ["Clerk to report: • a plank", "Cllr Elm to pay."]),
        ("Clerk to write. These were mended:\n- a plank", ["Clerk to write."]),
        ("Clerk to write.\n- It is open.", ["Clerk to write."]),
        ("- Clerk to write;\n- it is open.", ["Clerk to write"]),
    ],
)
def test_a_task_has_the_bullets_that_it_introduces(text, expected):
    assert [action.text for action in actions(text)] == expected


@pytest.mark.parametrize(
    ("words", "due"),
    [
        ("by this Friday", "this Friday"),
        ("by 5pm on 4 June", "4 June"),
        ("no later than 4 June", "4 June"),
        ("prior to the June meeting", "the June meeting"),
        ("in time for Easter", "Easter"),
        ("within 14 days", "within 14 days"),
        ("within 14 days of a complaint", None),
        ("that if it is not paid by June the lease ends", None),
    ],
)
def test_other_wordings_of_a_deadline(words, due):
    assert [action.due for action in actions(f"Clerk to tell the owner {words}.")] == [due]


@pytest.mark.parametrize("mark", ["•", "-", "(b)", "ii.", "8)"])
def test_a_task_is_one_point_of_a_list_that_runs_on(mark):
    text = f"It is shut. {mark} Clerk to find a joiner. {mark} Clerk to buy paint. {mark} The lamp works."
    assert texts(text) == ["Clerk to find a joiner.", "Clerk to buy paint."]


def test_a_task_keeps_a_list_that_runs_on_after_its_colon():
    assert texts("Clerk to report: • a plank • a lamp") == ["Clerk to report: • a plank • a lamp"]


def test_etc_may_end_the_sentence_before_a_task():
    assert texts("It needs planks, nails etc. Clerk to buy them.") == ["Clerk to buy them."]


def test_a_task_adds_no_item_to_longer_minutes():
    notes = "Boats, buoys, ropes and chains at the north quay.\n" * 12
    assert minutes_of(PARISH, "Present: Cllrs Ash and Elm", notes, "Clerk to write.").items == ()


def test_a_sentence_is_cut_where_another_owners_task_starts():
    found = actions("As it is loose, the Clerk will find a joiner and Cllr Elm will close the pier by Friday.")
    assert [(action.text, action.due) for action in found] == [
        ("As it is loose, the Clerk will find a joiner", None),
        ("Cllr Elm will close the pier by Friday.", "Friday"),
    ]


@pytest.mark.parametrize(("outcome", "expected"), [("carried", ["the Clerk"]), ("lost", []), ("withdrawn", [])])
def test_only_a_carried_motion_gives_a_task(outcome, expected):
    motion = "Cllr Ash moved, seconded by Cllr Elm:\nThat the Clerk be asked to sell the pier."
    assert owners(motion, f"The motion was {outcome}.") == expected


def test_a_review_of_earlier_actions_gives_only_new_undertakings():
    review = "**3. Actions from the last meeting**\nClerk to find a joiner. None was free. Cllr Elm will ask his son."
    assert owners("It is open.", review) == ["Cllr Elm"]


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Matters arising from the last meeting", ["Clerk"]),
        ("BUSINESS ARISING FROM PREVIOUS MINUTES", ["Clerk"]),
        ("Minutes of the previous meeting", ["Clerk"]),
        ("Actions arising from the last meeting", []),
        ("Matters arising and review of actions", []),
        ("Tasks from last month", []),
    ],
)
def test_a_title_may_mention_an_earlier_meeting_without_reviewing_its_actions(title, expected):
    assert owners("It is open.", f"**3. {title}**\nThe lamp is still out. Clerk to ring the electrician.") == expected


TASK = "The Clerk will get quotes for a rail."
LIDO = "**3. Lido**\nIt is open."


@pytest.mark.parametrize(
    ("rest", "expected"),
    [
        (["Action: Clerk"], ["2 cue"]),
        (["Action: Clerk to obtain rail quotes."], ["2 cue"]),
        (["Action: JF to obtain rail quotes."], ["2 cue"]),
        (["Action: Cllr Elm to obtain rail quotes."], ["2 cue", "2 narrative"]),
        (["Action: Clerk to get quotes for a gate."], ["2 cue", "2 narrative"]),
        (["Action: Clerk to paint the rail."], ["2 cue", "2 narrative"]),
        (["RESOLVED that the Clerk be asked to get quotes for the rail."], ["2 narrative"]),
        (["The Clerk will circulate the rail quotes."], ["2 narrative", "2 narrative"]),
        ([LIDO, TASK], ["2 narrative", "3 narrative"]),
        ([LIDO, "**4. Summary of actions**\nClerk to obtain rail quotes."], ["2 narrative"]),
        ([LIDO, "**4. Summary of actions**\nClerk to drain the lido."], ["2 narrative", "4 narrative"]),
        ([LIDO, "Actions:\n- Clerk to obtain rail quotes."], ["3 cue"]),
        ([LIDO, "Actions:\n- Clerk to obtain rail quotes.\n**4. Fees**\nThey stay."], ["2 narrative", "3 cue"]),
        ([LIDO, table(["Action", "Owner"], ["Obtain rail quotes", "Clerk"])], ["3 cue"]),
    ],
)
def test_each_task_is_listed_once(rest, expected):
    assert [f"{action.minute_number} {action.basis}" for action in actions(TASK, *rest)] == expected


def test_the_same_short_words_after_two_matters_are_two_tasks():
    assert owners("The rail has not come. Clerk to chase.\nThe rent is late. Clerk to chase.") == ["Clerk", "Clerk"]


def test_a_row_of_a_summary_stands_for_one_task():
    summary = table(["Action", "Owner"], ["Get quotes for a rail", "Clerk"])
    found = actions(TASK, LIDO, "The Clerk will get quotes for two new ladders.", summary)
    assert [action.text for action in found] == [
        "Get quotes for a rail",
        "The Clerk will get quotes for two new ladders.",
    ]


TYPED = "Clerk to write to the harbour master by Friday."


@pytest.mark.parametrize(
    "text",
    [
        f"1. Pier\n{TYPED}",
        f"Minutes\n1. Pier\n{TYPED}\n2. Lido\nNoted.",
        f"Minutes\n1. Pier - {TYPED}\n2. Lido - Noted.",
        f"Minutes\n1. The pier is shut.\n2. {TYPED}",
        f"# Minutes\n\n## 1. Pier\n\n- {TYPED}",
        f"Present: Cllrs Ash and Elm\n\n{TYPED}",
        TYPED,
    ],
)
def test_a_few_typed_lines_give_a_cited_action(text):
    (action,) = agendaparse.extract_minutes(text=text)[0].actions()
    line = text[: text.index(TYPED)].count("\n") + 1
    assert (action.text, action.owner, action.due, action.where[0].lines) == (TYPED, "Clerk", "Friday", (line, line))


def test_a_task_does_not_make_minutes_of_a_longer_text():
    policy = "Boats must be insured and kept in good order at all times. " * 10
    assert agendaparse.extract_minutes(text=f"{policy}The Clerk will check the certificates.") == ()


def test_typed_tasks_without_full_stops_are_separate():
    text = "Minutes\n1. Pier\nClerk to write to the owner\nCllr Ash to inspect the rail\n2. Lido\nClerk to drain it"
    assert [action.owner for action in agendaparse.extract_minutes(text=text)[0].actions()] == [
        "Clerk", "Cllr Ash", "Clerk",
    ]  # fmt: skip


def test_html_gives_the_same_action():
    page = f"<html><body><h1>Minutes</h1><h2>1. Pier</h2><p>It is shut. {TYPED}</p></body></html>"
    assert [action.text for action in agendaparse.extract_minutes(page.encode())[0].actions()] == [TYPED]


def test_a_pdf_cites_only_the_line_of_the_task():
    lines = ["Minutes of the Harbour Committee", "1. Pier", "It is shut.", TYPED]
    content = "".join(f"BT /F1 10 Tf 72 {700 - 26 * row} Td ({text}) Tj ET " for row, text in enumerate(lines))
    (action,) = agendaparse.extract_minutes(pdf_of(content))[0].actions()
    _, top, _, bottom = action.where[0].bbox
    assert action.text == TYPED
    assert bottom - top < 20


def test_a_notebook_shows_a_meetings_actions_with_their_owners():
    minutes = minutes_of(PARISH, OPENING, TASK)
    assert "Actions (1)" in minutes._repr_html_()
    assert ">The Clerk<" in minutes.actions()._repr_html_()


@pytest.mark.parametrize("owner", ["Cllr Mrs Ash and Cllr Elm", "Cllrs Ann Ash and Elm"])
def test_a_word_before_a_title_is_no_partner(owner):
    assert owners(f"Both {owner} will inspect the pier.") == [owner]


@pytest.mark.parametrize(
    ("resolved", "count"),
    [
        ("the Clerk contact Quay Marine for advice on the loose railings", 1),
        ("the Clerk order lamps for the pier railings", 2),
        ("the Clerk will pay Quay Marine for the old railings and gates", 2),
        ("the Clerk contact Quay Marine for advice on the loose railings by 1 June", 2),
        ("the Clerk contact Quay Marine about dredging the channel", 2),
        ("the Clerk bring a plan of the lido to the next meeting", 2),
        ("the Clerk order new lamps for the pier", 2),
        ("Cllr Elm contact Quay Marine for advice on the loose railings", 2),
        known_limit(
            "the Clerk pay Quay Marine for last year's railings",
            2,
            reason="A task in a resolution is left out if it shares two uncommon words with its owner's earlier "
            "task, even if it is another task.",
        ),
        known_limit(
            "the Clerk telephone the contractor for advice",
            1,
            reason="A request or promise, and a reply or resolution that repeats it in mostly other words, are two "
            "actions.",
        ),
    ],
)
def test_a_resolution_that_confirms_a_promise_gives_no_second_action(resolved, count):
    promise = "The Clerk agreed to ring Quay Marine about the pier railings before the next meeting."
    assert len(actions(promise, f"RESOLVED that {resolved}.")) == count


def test_two_clauses_of_a_resolution_may_share_their_subject():
    first = "RESOLVED that the Clerk order new signs for the play area."
    assert len(actions(first, "RESOLVED that the Clerk book the yearly play area safety inspection.")) == 2


@pytest.mark.parametrize(
    ("sequel", "count"),
    [
        ("The Clerk will inform Highways.", 1),
        ("The Clerk will also order a bin.", 2),
        ("A bin is missing. The Clerk will order one.", 2),
        ("Cllr Ash will take photographs.", 2),
    ],
)
def test_the_reply_to_a_request_is_the_same_task(sequel, count):
    assert len(actions(f"Cllr Elm asked the Clerk to report the blocked ditch. {sequel}")) == count


@pytest.mark.parametrize(
    "text",
    [
        "RESOLVED that the following be paid:\n- Clerk wages £450.00\n- Cllr Elm paint for bench £12.00",
        "RESOLVED: Clerk salary increase from April.",
        "RESOLVED: Officers report noted.",
        "RESOLVED: officers report noted.",
        "RESOLVED that Cllr Elm join the Harbour Committee.",
        "The Clerk had spoken to the farmer and he would cut the hedge.",
        "Cllr Elm met Ned Yew and he offered to paint the bench.",
        "The Chair asked the Clerk to report on the accounts. The Clerk reported that they balanced.",
        "Cllr Elm asked that any faults are sent to him and he will chase them.",
        "Cllr Elm stressed that he will continue to oppose the toll.",
        "Cllr Elm confirmed that he would fulfil this role.",
    ],
)
def test_a_payment_a_stance_or_an_outsiders_promise_is_no_task(text):
    assert owners(text) == []


@pytest.mark.parametrize(
    ("text", "owner"),
    [
        ("RESOLVED that Clerk pay £45 to the club.", "Clerk"),
        ("RESOLVED: The Clerk pay the club £45.", "The Clerk"),
        ("Cllr Elm met the farmer and said he would draw a plan.", "Cllr Elm"),
        ("RESOLVED that:\n(a) it be noted; and\n(b) the Clerk transfer £500 to reserves.", "the Clerk"),
        ("Cllr Elm had contacted County Highways and he will chase them.", "Cllr Elm"),
        ("The Clerk had written to the roads department and she would send the reply.", "The Clerk"),
        ("Cllr Elm asked that any comments be sent by Friday and agreed to draft the response.", "Cllr Elm"),
        ("Cllr Elm met the farmer and will draw a plan.", "Cllr Elm"),
        ("Ann Ash, the Chair, will write to the school.", "Ann Ash, the Chair"),
    ],
)
def test_a_task_in_similar_words_is_kept(text, owner):
    assert owners(text) == [owner]


def test_a_resident_can_give_a_parish_clerk_a_task():
    assert owners("A resident asked the Clerk to report the blocked ditch.") == ["the Clerk"]


SLIPWAY = "The Clerk will contact the Harbour Board about the slipway."
CONTACT = "Clerk to contact the Harbour Board."
BUOY = "A buoy has come adrift."


@pytest.mark.parametrize(
    ("first", "second", "count"),
    [
        pytest.param(SLIPWAY, f"{BUOY} {CONTACT}", 2, id="short task last"),
        pytest.param(f"{BUOY} {CONTACT}", SLIPWAY, 2, id="short task first"),
        pytest.param(f"{BUOY} {CONTACT}", f"A lamp has failed. {CONTACT}", 2, id="both short"),
        pytest.param(
            "Clerk to write to the owner about rent.", f"{BUOY} Clerk to write to the owner.", 2, id="no name"
        ),
        pytest.param(SLIPWAY, f"The slipway is cracked. {CONTACT}", 1, id="same matter"),
        pytest.param(SLIPWAY, f"It is cracked. {CONTACT}", 1, id="pronoun"),
        pytest.param(SLIPWAY, f"All were in favour. {CONTACT}", 1, id="vote"),
        pytest.param(f"{BUOY} {CONTACT}", CONTACT, 1, id="no second matter"),
        pytest.param(SLIPWAY, "Cllr Elm spoke. RESOLVED that the Clerk contact the Harbour Board.", 1, id="resolution"),
        pytest.param(
            "Clerk to order a chain for the gate.", "Prices are rising. Clerk to order a chain.", 1, id="object"
        ),
    ],
)
def test_one_body_can_be_contacted_about_two_matters(first, second, count):
    assert len(actions(first, second)) == count


@pytest.mark.parametrize(
    ("answer", "is_task"),
    [
        ("This was not agreed.", False),
        ("The request was declined because of the cost.", False),
        ("After discussion, members decided against it.", False),
        ("The Council did not agree.", False),
        ("That was not agreed.", False),
        ("The request was withdrawn.", False),
        ("The Chair refused the request.", False),
        ("Councillors felt this was unnecessary.", False),
        ("The idea was thought unnecessary.", False),
        ("It was decided not to order one.", False),
        ("This was rejected by 4 votes to 2.", False),
        ("Members felt that this was not needed.", False),
        ("It was not agreed where it should go.", True),
        ("This was agreed.", True),
        ("The last request was refused by the county.", True),
        ("Members did not agree on a colour.", True),
    ],
)
def test_a_request_that_is_turned_down_is_no_task(answer, is_task):
    assert bool(actions(f"The Clerk was asked to order a new bin. {answer}")) is is_task


@pytest.mark.parametrize(
    ("text", "is_task"),
    [
        ("The Clerk will write to the owner about the application. It was refused.", True),
        ("The Clerk agreed to ask the county again for a crossing. It was turned down, last year.", True),
        ("Clerk to appeal over the grant. It was refused because the form was late.", True),
        ("The Clerk offered to paint the gate. The offer was declined.", False),
        ("The Clerk offered to paint the gate. It was declined.", False),
        ("The Clerk to order a new bin. This was not agreed.", False),
        ("Members asked the Clerk to write to the owner. It was decided not to do so.", False),
        ("The Clerk undertook to write to the owner about the application. It was refused.", True),
        ("The Clerk promised to write to the owner about the application. It was refused.", True),
        ("The Clerk will paint the gate if wanted. Members felt this was unnecessary.", False),
        ("Members asked the Clerk to write to the owner. This was not agreed.", False),
    ],
)
def test_only_a_request_or_an_offer_can_be_turned_down(text, is_task):
    assert bool(actions(text)) is is_task


@pytest.mark.parametrize(
    "text",
    [
        "**3. Lamp**\nClerk to ring the electrician.",
        known_limit(
            "**3. Lamp - Clerk to ring the electrician**\nIt is out.",
            reason="A task in an item's title or in a table of data is not read.",
        ),
    ],
)
def test_where_a_task_may_be_printed(text):
    assert owners("It is open.", text) == ["Clerk"]
