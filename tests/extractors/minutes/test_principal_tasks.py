"""Tasks as principal councils word them: any post, a request, a resolution and a second clause.

In each case, square brackets mark the owners. A case without them gives no action.
"""

import re

import pytest

from tests.extractors.minutes.build import minutes_of
from tests.support.limits import known_limit

OPENING = """Harnwell District Council
Minutes of the meeting held on 7 May 2030
Present: Councillors Ann Ash (Chair) and Bo Elm
Officers: Jo Fir (Chamberlain) and Al Box (Highways)
**1. Apologies**
There were none.
**2. Pier**
Two planks are loose."""


def actions(text):
    return minutes_of(OPENING, text).actions()


def assert_owners(marked):
    found = actions(marked.replace("[", "").replace("]", ""))
    assert [action.owner for action in found] == re.findall(r"\[(.*?)\]", marked)


def test_a_sentence_beside_a_narrated_decision_is_no_instruction():
    item = minutes_of(OPENING, "The Chair asked the Director to give an update. Members approved the plan.").items[-1]
    assert [decision.basis for decision in item.resolutions] == ["narrative"]
    assert not item.actions


@pytest.mark.parametrize(
    "subject",
    [
        "[The Coastal Lead]",
        "[The Principal Tree Adviser]",
        "[The Finance Business Partner]",
        "[The Chamberlain]",
        "[The Partnership Manager]",
        "[The Parks, Piers and Harbours Manager]",
        "[The Team Leader (Parks)]",
        "[The Service Lead – Piers and Harbours]",
        "[The Assistant Director: Piers]",
        "[The Service Director Piers and Harbours]",
        "[The Director of Children’s Services]",
        "[The Head of Law and Monitoring Officer]",
        "[The Deputy Chief Executive and Director of Finance]",
        "[The Director of Finance and Section 151 Officer]",
        "[The Head of Parks and Piers and the Borough Engineer]",
        "[The Solicitor to the Council]",
        "[The Council’s Surveyor]",
        "[The relevant Heads of Service]",
        "[The strategic director of housing]",
        "[The Planning officer]",
        "[Legal Officers]",
        "[The Chair of the Audit Committee]",
        "[The Deputy Leader and Portfolio Holder for the Coast]",
        "[The Executive Councillor for Piers]",
        "[The Cabinet Member with responsibility for Piers]",
        "[Councillor Elm, Cabinet Member for Piers and Beaches],",
        "[The Cabinet Member for Piers and Beaches, Councillor Elm],",
        "[Di Yew, Head of Piers and Beaches],",
        "[Di Yew (Borough Engineer)]",
        "[Mr Yew, the Borough Engineer],",
        "[The Borough Engineer, Di Yew],",
        "[The Borough Engineer Di Yew]",
        "[Jo Fir, Coastal Support],",
        "[An officer]",
        "[The External Funding Officer]",
        "[The Parish Liaison Officer]",
        "[The Head of School Improvement]",
        "[The Head of the Virtual School]",
        "[The Virtual School Headteacher]",
        "[The Consultant in Public Health]",
        "[The Borough Valuer]",
        "[The Principal Urban Designer]",
        "[The Group Head – Piers]",
        "[The interim Director of Finance]",
        "[The Chief Executive of the Council]",
        "[The Chair], on behalf of the Committee,",
        "[The Head of Parks, Sport and Leisure and Councillor Elm]",
        "[Councillor Elm and Mr Yew]",
        "It was noted that [Di Yew and the Engineer]",
        "It floods in Quay Road, Hazel Moor and [the Engineer]",
        "It was noted that [planning officers]",
        "In reply to Councillor Elm, [the Borough Engineer]",
        "In reply to a question from Councillor Elm, Cabinet Member for Piers, [the Borough Engineer]",
        "On the Harbour Plan, [the Borough Engineer]",
        "Regarding Quay Lane, [the Borough Engineer]",
        "In response [officers]",
        "Initially [officers]",
        "Report of the Auditor – [Councillor Elm]",
        "Report of the Director – [Councillor Elm]",
        "Highways",
        "The Executive",
        "The Officer Working Group",
        "The External Auditor",
        "The County Coroner",
        "The Chief Superintendent",
        "The Chief Executive of Quay Marine",
        "The ICB Director of Primary Care",
        "The Engagement Lead (KPMG)",
        "The Head of Quay School",
        "The County Council’s Highways Officer",
        "The Planning Inspector",
        "The Secretary of State",
        "The Police and Crime Commissioner",
        "The Grant Thornton Manager",
        "The Port’s Engineer",
        "The applicant’s Architect",
        "The Chair of the Harbour Trust",
        "Di Yew, Director of Quay Homes Ltd,",
        "Di Yew (Director, Quay Homes Ltd)",
        "The Area Manager (Environment Agency)",
        known_limit(
            "[The Remembrancer]",
            reason="A post without a known noun or rank owns a task only if an officer is listed with it.",
        ),
        known_limit(
            "The Director of Quay Marine",
            reason="An outsider's post is taken for the council's if nothing in it shows an organisation.",
        ),
    ],
)
def test_any_post_of_the_council_owns_a_task(subject):
    assert_owners(f"{subject} agreed to send the figures.")


@pytest.mark.parametrize(
    "marked",
    [
        "Members asked [the Director of Piers] to find a joiner.",
        "Members asked for [officers] to find a joiner.",
        "Ask [Engineer] to find a joiner.",
        "Members felt it was unsafe and requested [officers] to close it.",
        "It was agreed to instruct [the Engineer] to close it.",
        "RESOLVED: That the Committee:-\n(a) notes it; and\n(b) requests [the Engineer] to close it.",
        "RESOLVED to ask [the Engineer], in consultation with the Leader, to close it.",
        "RESOLVED to ask [the Engineer] to give an update.",
        "The Chair asked [the Engineer] to give an update at the next meeting.",
        "The Chair asked [the Engineer] to give an update in six months.",
        "The Chair asked [the Engineer] to provide a written update.",
        "The Chair asked [the Engineer] to speak to the owner.",
        "The Chair asked [the Engineer] to confirm the cost by email.",
        "The Chair asked [the Engineer] to respond within ten working days.",
        "The Chair asked [the Engineer] to update Members once it was shut.",
        "The Chair asked [the Engineer] to give an update to the July meeting.",
        "The Chair asked [the Engineer] to show the cost in future reports.",
        "The Chair asked [the Engineer] to lead a review.",
        "The Chair asked Councillor Elm to lead a minute’s silence.",
        "The Chair asked the Engineer to explain the problems with the rail.",
        "RESOLVED to ask [the Engineer], following consultation with the Leader, to close it.",
        "[Councillor Elm] agreed to ask the Engineer to close it.",
        "The Chair asked the Engineer to give an update.",
        "The Chair asked the Engineer to speak to the report.",
        "The Chair asked the Engineer to respond.",
        "The Chair asked the Engineer to continue.",
        "The Chair asked [the Engineer] to continue the search.",
        "The Chair asked the Engineer to address the point.",
        "The Chair asked the Engineer to display the site plan.",
        "The Chair asked the Solicitor to announce the result.",
        "The Chair asked Councillor Elm to withdraw the remark.",
        "The Chair asked Councillor Elm to give reasons for refusal.",
        "Members asked officers to provide the cost. The Engineer stated that it was £900.",
        "Members asked officers to identify the owner. It was confirmed that it was the Trust.",
        "Members asked [officers] to provide the cost. Councillor Elm said that it was urgent.",
        "Members asked [officers] to provide a report. The Engineer said that it was old.",
        "Members asked [officers] to close it. The Engineer said that it was old.",
        "The Chair asked the Engineer to take Members through the plan.",
        "The Chair asked the Solicitor to conduct a recorded vote.",
        "The Chair asked officers to introduce themselves.",
        "Councillor Elm asked the Leader to join him in thanking the crew.",
        "Councillor Elm asked the Engineer to list the faults. The Engineer replied that there were two.",
        "Councillor Elm asked officers to provide the cost.\nIn response, it was put at £900.",
        "Councillor Elm asked [officers] to provide the cost. Officers confirmed that it would be sent.",
        "Councillor Elm asked [the Engineer] to close it. The Engineer agreed to do so.",
        "Members asked [the Engineer] to close it. The Engineer said that she was happy to.",
        "Members had already asked the Engineer to close it.",
        "At its meeting in March, the Cabinet asked the Engineer to close it.",
        "Members asked the Engineer to close it at the last meeting.",
        "The petition asked the Leader to close it.",
        "Members asked the Harbour Trust to close it.",
        "Members may wish to ask the Engineer to close it.",
    ],
)
def test_a_request_gives_a_task_unless_it_is_answered_at_once(marked):
    assert_owners(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "Members requested that [officers] repaint it.",
        "It was agreed that [the Chair] writes to the owner.",
        "It was agreed that [officers] investigate.",
        "To agree that [officers] would repaint it.",
        "It was agreed that it be shut and that [officers] repaint it.",
        "RESOLVED that it be shut and [officers] repaint it.",
        "RESOLVED that, if it is dry, [officers] repaint it.",
        "RESOLVED that, if it is dry, [officers] be asked to repaint it.",
        "RESOLVED that [officers] ensure the rail is safe.",
        "RESOLVED that [officers] prepare a plan to be sent to the owner.",
        "RESOLVED that [the Engineer], in consultation with the Leader, draw up a plan.",
        "RESOLVED that [the Engineer] in consultation with the Leader draw up a plan.",
        "RESOLVED that:\n(a) it be shut;\n(b) [officers] repaint it; and\n(c) [the Leader] visit the owner.",
        "RESOLVED:\n1. That it be shut.\n2. That [the Engineer] reports back in June.",
        "The Committee agreed:\n1. That it be shut.\n2. That [the Engineer] report back in June.",
        "The Panel requested that:\n- [officers] repaint it;\n- [the Leader] visit the owner.",
        "RESOLVED that it be shut. Committee Clerk piers@example.org",
        "RESOLVED that it be shut. Committee Clerk www.example.org",
        "Officers repaint it each spring.",
        "It was agreed that it was drab, but officers repaint it each spring.",
        "It was noted that officers repaint it each spring.",
        "It was suggested that officers repaint it.",
        "Members agreed that officers did well.",
        "Members agreed that officers deserve thanks.",
        "Members asked that officers explain the delay.",
        "RESOLVED that the Officer report on the pier be noted.",
        "RESOLVED that the Officer recommendation to close it be accepted.",
        "Members agreed that officers work very hard.",
        "Members agreed that officers do a great job.",
        "RESOLVED that the Cabinet Member approves the plan.",
        "RESOLVED that the Cabinet Member agrees the plan.",
        "RESOLVED that the Cabinet Member authorises the spending.",
        "RESOLVED that Councillor Elm chair the Panel.",
        "RESOLVED that the Officer decision to close it be upheld.",
        "RESOLVED that the Chief Officer pay policy as drafted be approved.",
        "RESOLVED that the Director of Piers annual report and its findings be noted.",
        "RESOLVED that the Cabinet Member update and the comments be noted.",
        "RESOLVED that [officers] ensure traders are consulted.",
        "RESOLVED that [officers] set out the costs.",
        "RESOLVED that [officers] report as soon as bids are in.",
        "RESOLVED that the Engineer be authorised to close it.",
        "RESOLVED that the Engineer has power to close it.",
        "RESOLVED that Councillor Elm take the Chair.",
        "RESOLVED that Councillor Elm represent the Council on the Trust.",
        "RESOLVED that the Chair sign the cash book.",
        "Members asked the Chair to sign them as a correct record.",
        known_limit(
            "RESOLVED that the pier be closed. [Officers] write to the owner.",
            reason="A later sentence of a resolution gives a task without an auxiliary only after 'That', a label or "
            "a bullet.",
        ),
    ],
)
def test_a_clause_after_that_gives_a_task_if_it_is_asked_or_resolved(marked):
    assert_owners(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "[The Engineer] replied, and agreed to send a note.",
        "[The Engineer] set out the history and agreed to send a note.",
        "[The Engineer] thanked Mr Yew and agreed to send a note.",
        "[The Engineer] did not have the cost and would send it.",
        "[The Engineer] said that costs had increased and agreed to provide a breakdown.",
        "The Engineer had visited it and agreed to provide a breakdown.",
        "The Engineer introduced the report and offered to answer any queries.",
        "The Engineer introduced the report and said she would take it as read.",
        "The Engineer introduced the report and said she would highlight the key points.",
        "Councillor Elm declared an interest but said that he would participate.",
        "In response, [the Engineer] did not have the cost but undertook to send it.",
        "[The Engineer] said that the Council had a duty and offered to send a note.",
        "[The Engineer] said that it had been tested and agreed to send a note.",
        "[The Engineer] said that it had weathered badly and agreed to send a note.",
        "[The Engineer] thanked Councillor Elm and said that she would send a note.",
        "[The Engineer] assured Councillor Elm that she would send a note.",
        "[The Engineer] said that she did not know but would find out.",
        "[The Engineer] noted the point and would send a note.",
        "[The Engineer], in reply, apologised and agreed to send a note.",
        "[Officers] noted the point and said they would send a note.",
        "Councillor Elm asked the cost and [the Engineer] apologised and agreed to send it.",
        "Councillor Elm asked [the Engineer] to close it and agreed to print a sign.",
        "The Engineer said that the rail was new and would prevent falls.",
        "The Engineer said the rail met the standard and would prevent falls.",
        "The Engineer said that the Trust had met and agreed to mend it.",
        "The Engineer said that Quay Marine visited and agreed to mend it.",
        "The Engineer said that the owner apologised and agreed to mend it.",
        "The Engineer rang, and Quay Marine replied and agreed to mend it.",
        "The Engineer rang the owner, who came and agreed to mend it.",
        "The Engineer rang the owner and he agreed to mend it.",
        "The Engineer rang the Trust and said they would mend it.",
        "The Engineer presented it and the committee discussed it and agreed to mend it.",
        "The Engineer rang, and Quay Marine apologised and offered to mend it.",
        "The Engineer rang the yard and Quay Marine apologised and offered to mend it.",
        "The Engineer rang the yard, Quay Marine apologised and offered to mend it.",
        "[The Engineer] noted the fees that Cabinet approved and undertook to send a note.",
        "[The Engineer] said that the Trust had objected and undertook to visit it.",
        "[The Engineer] met the owner and agreed to draw a plan.",
        "[Officers] noted that the rail was loose and said they would mend it.",
        "The Engineer visited the yard and said they would mend it.",
        "The Engineer had stated that he would mend it.",
        "The Engineer hoped that he would finish it.",
        "[The Engineer] welcomed the suggestion and said that he would test it.",
        "Councillor Elm reminded Councillor Yew and he agreed to mend it.",
        "Councillor Elm liked the plan and would support it.",
        "Councillor Elm was nominated and agreed to take on the post.",
        "The Committee thanked the Engineer and agreed to mend it.",
        known_limit(
            "[The Clerk] reported that Tom Birch had resigned and that she would advertise the post.",
            reason="A promise after news of somebody else gives no task.",
        ),
        known_limit(
            "[The Clerk] read a letter and assured Members that she would reply.",
            reason="A promise after 'read' gives no task.",
        ),
        known_limit(
            "[The Clerk] said that a date had been agreed and that she would book the hall.",
            reason="A promise after 'said that a date had been agreed' gives no task.",
        ),
    ],
)
def test_a_second_clause_has_the_subject_of_the_first(marked):
    assert_owners(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "Members asked officers to write to the ferry owner about fares.\n"
        "RESOLVED that [Officers] write to the ferry owner expressing concern.",
        "Members asked that officers circulate the repair costs. [The Engineer] agreed to provide the repair costs.",
        "Members asked [officers] to get quotes for a bench. [Officers] agreed to get quotes for a gate.",
        "Members asked [the Leader] to write to the ferry owner. [The Engineer] will write to the ferry owner too.",
        "Members asked [officers] to paint the north rail. The Chair asked [officers] to extend the north rail.",
    ],
)
def test_a_request_gives_way_to_the_answer_that_rewords_it(marked):
    assert_owners(marked)


def test_a_deadline_in_the_first_clause_is_not_that_of_the_task():
    (action,) = actions("The Engineer expected bids by 4 June, and agreed to report by 9 July.")
    assert action.due == "9 July"


def test_a_second_task_starts_with_its_request():
    found = actions("The Leader will ring the owner and Members asked officers to close it.")
    assert [action.text for action in found] == [
        "The Leader will ring the owner",
        "Members asked officers to close it.",
    ]


@pytest.mark.parametrize(
    ("points", "expected"),
    [
        ("\n(a) close it; and\n(b) mend it.\nIt is old.", ["Officers were asked to: • close it; and • mend it."]),
        ("", []),
    ],
)
def test_the_verbs_of_a_request_may_be_in_a_list(points, expected):
    assert [action.text for action in actions(f"Officers were asked to:{points}")] == expected


@pytest.mark.parametrize("verb", ["Asked", "Asks", "Instructed", "Requested", "Requests"])
def test_the_verb_that_starts_a_clause_is_not_in_its_owner(verb):
    assert_owners(f"RESOLVED that the Committee:\n(a) Noted the petition.\n(b) {verb} [officers] to survey the pier.")


@pytest.mark.parametrize(
    "marked",
    [
        "Members asked [the Director of Piers] to close it. The Director had doubts, but agreed to do so.",
        "Members asked [the Engineer] to close it.\nThe Engineer agreed to take this up with the owner.",
        "Members asked the Engineer to close it.\n[The Engineer] replied that she would put up a fence.",
        "Members asked [officers] to close it. The Head of Piers agreed to look into this.",
        "Members asked officers to close it. In response, [the Head of Piers] agreed to put up a fence.",
        "Members asked the Engineer to close it. [The Engineer] said that she would put up a fence.",
        "Members asked [the Engineer] to close it. [The Engineer] added that she would order salt.",
        "Members asked [the Engineer] to close it. [The Engineer] agreed to order salt.",
        "Members asked [the Engineer] to close it.\n[The Engineer] said that she would order salt.",
        "Members asked [the Engineer] to close it.\nA lamp is out and [the Engineer] will investigate.",
        "Members asked [the Engineer] to close it by 1 June. [The Engineer] will put up a fence.",
        "Members asked the Engineer to close it. [The Engineer] agreed to raise this with the owner by 1 June.",
        "Members asked the Engineer to close it. [The Engineer] will raise this with the owner and order salt.",
        "Members asked [officers] to close it. [Councillor Elm] said that he would take photographs.",
        "Members asked [the Leader] to visit it. [The Engineer] said that she would take photographs.",
        "Members asked [officers] to close it. [Councillor Elm] replied that he would take photographs.",
        "Members asked the Engineer to close it by 1 June. [The Engineer] will put up a fence by 9 June.",
        "Members asked officers to review the fees. [The Director] said that he would bring a report.",
        "Members asked [the Leader] to visit it. [The Deputy Leader] agreed to do so.",
        "Members asked [the Engineer] to close it. A lamp is out. [The Engineer] agreed to look into this.",
        "Members asked [the Engineer] to close it.\n[The Engineer] will order salt.",
        "Members asked [officers] to close it. [The Engineer] will order salt. [The Engineer] agreed to store it.",
    ],
)
def test_a_request_and_its_answer_are_one_task(marked):
    assert_owners(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "The Engineer agreed to investigate.\nRESOLVED that [the Engineer] investigate the rot.",
        "The Engineer agreed to check and report back.\nRESOLVED to ask [the Engineer] to check the bolts.",
        "[The Engineer] agreed to investigate.\nRESOLVED that [the Engineer] order salt.",
        "[The Engineer] agreed to investigate.\nRESOLVED that [the Leader] investigate the rot.",
        "[The Engineer] agreed to ring Quay Marine about a leak. The Engineer agreed to investigate.\n"
        "RESOLVED that [the Engineer] investigate the leak found by Quay Marine.",
        "It was agreed the Engineer to investigate.\nRESOLVED that [the Engineer] investigate the rot.",
        "Members asked the Engineer to investigate.\nRESOLVED that [the Engineer] investigate the rot.",
        "A lamp is out. [Engineer] to write.\nRESOLVED that [the Engineer] write to the ferry owner.",
        "[The Engineer] agreed to report it.\nRESOLVED that [the Engineer] order salt and report back.",
        "[The Engineer] will mend a lamp in Quay Lane.\nRESOLVED to ask [the Engineer] to buy a bin for Quay Lane.",
        "RESOLVED that:\n(a) [officers] paint the gates of the lido; and\n"
        "(b) [officers] order locks for the lido kiosk and gates.",
        "[The Engineer] will report a broken swing in the play area.\n"
        "RESOLVED that [the Engineer] order a new bin for the play area.",
        "[Engineer] to report a broken swing in the Mill Lane play area.\n"
        "RESOLVED that [the Engineer] be asked to order a new bin for the Mill Lane play area.",
        "[The Engineer] will report the pothole in Station Road to Highways.\n"
        "RESOLVED that [the Engineer] write to Highways about speeding on London Road.",
        "[The Engineer] agreed to investigate fares.\nRESOLVED that [the Engineer] investigate the rot.",
        "Members asked the Director to find a firm that can treat rust on the old gates.\n"
        "RESOLVED that [the Director of Piers] obtain three tenders to strip and paint the gates against rust.",
        "Members asked Officers to write to the ferry owner about fares.\n"
        "RESOLVED that the Committee:\n(a) Noted it.\n(b) Asked [officers] to write to the ferry owner in protest.",
    ],
)
def test_a_resolution_replaces_a_request_or_a_promise_without_an_object(marked):
    assert_owners(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "The lead petitioner asked officers to close it.",
        "A member of the public described the rot and requested that officers close it.",
        "A resident described the rot and the Chair asked [officers] to close it.",
        "Councillor Elm asked officers to close it. The Engineer replied that this would not be possible.",
        "Councillor Elm asked [officers] to close it. Councillor Ash said that prams were unable to pass.",
        "Councillor Elm asked [officers] to close it. He said that it was not possible to pass.",
        "Councillor Elm asked [officers] to close it. The Engineer said that this would not be possible until June.",
        "Councillor Elm asked [officers] to provide the cost. He added that traders were worried.",
        "Councillor Elm asked [the Engineer] to close it.\nThe Engineer reported that a lamp was out.",
        "When asked what it cost, [officers] undertook to send the figure.",
        "At the last meeting it was agreed that (a) it be shut; and (b) officers would survey it.",
        "Engineer to close it. (Action completed)",
        "Councillor Elm asked the Leader to use her influence.",
        "Di Yew described the rot and asked that the Cabinet Member for Piers publish the survey.",
        "Councillor Elm asked the Portfolio Holder to publish it. [The Portfolio Holder] undertook to visit.",
        "Councillor Elm asked [the Team Leader] to publish the survey.",
        "The Committee noted the rot and asked [the Cabinet Member] to publish the survey.",
        "The Chair asked [the Leader] to publish the survey.",
        "The Mayor asked [the Leader] to publish the survey.",
        "The Leader asked [the Cabinet Member] to publish the survey.",
        "Councillors asked [the Leader] to publish the survey.",
        "It was requested that [the Leader] publish the survey.",
        "The Committee further requested that [the Cabinet Member] publish the survey.",
        "The Committee, having read the report, asked [the Cabinet Member] to publish the survey.",
        "The Opposition Leader, Councillor Elm, asked the Leader to scrap the charges.",
        "Councillor Elm asked the Leader to publish the survey. [The Chief Executive] agreed to do so.",
        "The Opposition Leader asked the Leader to scrap the charges.",
        "The Labour Group Leader asked the Leader to scrap the charges.",
        "A member of the Committee, Councillor Elm, asked the Leader to scrap the charges.",
        "Councillor Elm asked the Deputy Leader to publish the survey. [The Leader] agreed to do so.",
        "Councillor Elm asked [the Deputy Leader] to publish the survey. The Deputy Leader agreed.",
        "Councillor Elm asked [the Leader] to publish the survey. She agreed to do this.",
        "The Task Group asked [the Cabinet Member] to publish the survey.",
        "Councillor Elm asked the Deputy Leader to publish the survey. This was not agreed.",
        "Councillor Elm asked the Leader to publish the survey. The Leader agreed that it was late.",
        "Councillor Elm asked the Executive Member to publish the survey. The budget was agreed.",
        "RESOLVED that the Committee (a) noted it; and (b) asked [the Leader] to publish the survey.",
        "Councillor Elm asked what help the Leader would give to traders.",
        "The Council had, on 3 March, resolved that the Engineer close it.",
        known_limit(
            "Officers were asked to display the plan.",
            reason="A step of the meeting itself, in unusual words, is taken for a task.",
        ),
    ],
)
def test_a_plea_a_refused_request_or_an_earlier_one_is_no_task(marked):
    assert_owners(marked)


@pytest.mark.parametrize(
    ("paragraph", "expected"),
    [
        (
            "RESOLVED that Cabinet (a) notes it; (b) asks the Leader to visit it; and (c) asks officers to mend it.",
            ["RESOLVED that Cabinet (a) notes it; (b) asks the Leader to visit it", "asks officers to mend it."],
        ),
        ("Officers will buy (a) salt; and (b) grit.", ["Officers will buy (a) salt; and (b) grit."]),
        (
            "It was agreed that (a) officers will mend it; and (b) the Leader will visit it.",
            ["It was agreed that (a) officers will mend it", "the Leader will visit it."],
        ),
        ("(Q3) Members asked officers to mend it.", ["Members asked officers to mend it."]),
    ],
)
def test_the_label_between_two_tasks_is_in_neither(paragraph, expected):
    assert [action.text for action in actions(paragraph)] == expected


def test_a_sentence_before_a_label_in_brackets_is_listed_once():
    assert_owners("It is old. Officers apologised and agreed to send a note. (Action: [Head of Piers]).")


@pytest.mark.parametrize(
    "marked",
    [
        "Members asked [officers] to mend the fence. The Director agreed to look into this.\n"
        "Members asked [officers] to mend the lamp. The Director agreed to look into this.",
        "Councillor Elm asked [the Leader] to write to the Minister. The Leader agreed.",
        "Councillor Elm asked [the Leader] to write to the Minister.\nThe Leader agreed to do so.",
        "Councillor Elm asked [the Leader] to write to the Minister. This was agreed.",
        "Councillor Elm asked [the Leader] to write to the Minister, which she agreed to do.",
        "Members asked officers to close the north pier. The Director agreed to do so.\n"
        "RESOLVED that [officers] close the north pier.",
    ],
)
def test_an_accepted_request_is_still_one_task(marked):
    assert_owners(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "Other options considered and rejected:\nTo ask the Director to find another site.",
        "Alternative options:\n(a) Do nothing.\n(b) Instruct officers to sell it.",
        "Options considered: repair or replace.\nRequest for a bench - [Engineer] to obtain quotes.",
        "Other options:\nTo ask officers to sell it and to ask the Director to find another site.",
        "Options considered: To request that officers sell it.",
        "Other options:\nNone.\nThe Leader asked [the Director] to write to the traders.",
        "Other options:\nNone.\nCabinet agreed to ask [the Director] to write to the traders.",
        "Other options:\nTo ask officers to sell it.\nRESOLVED:\nTo ask [the Director] to write to the traders.",
        "Other options:\nNone.\nRESOLVED that it be shut.\nA lamp is out.\nAsk [the Engineer] to mend it.",
        known_limit(
            "Councillor Ash put forward a motion.\nOfficers to write to the owner.\nThe motion was lost.",
            reason="The task in a lost or withdrawn motion is still listed if the motion's wording was not recognised.",
        ),
    ],
)
def test_an_option_that_was_not_chosen_is_no_task(marked):
    assert_owners(f"RESOLVED that the pier be kept.\n{marked}")


def test_a_noun_after_a_post_in_a_terse_resolution_is_no_verb():
    assert_owners("RESOLVED: the Chair allowance remain at £200.")


@pytest.mark.parametrize(
    "marked",
    [
        pytest.param("The Chair believes the winch is old. It was agreed to replace it.", id="sentence before"),
        pytest.param("The Chair believes the winch is old, and it was RESOLVED to replace it.", id="clause before"),
        pytest.param("It was agreed to dredge it. Cllr Elm estimates that it will take a week.", id="sentence after"),
        pytest.param("RESOLVED to dredge berth 12. Cllr Elm owns a boat there.", id="after a number"),
        pytest.param("RESOLVED that:\n(a) it be shut. Cllr Elm holds a key.\n(b) it be sold.", id="after a clause"),
        pytest.param(
            "Cllr Elm holds a key. Members requested that:\n- [officers] lock the gate.", id="before a lead-in"
        ),
        pytest.param("Members agreed that Cllr Elm’s tact and humour deserved thanks.", id="possessive"),
        pytest.param("Members agreed that Cllr Rivers’ tact and humour deserved thanks.", id="plural possessive"),
        pytest.param("Cllr Elm holds a key. RESOLVED: [The Engineer] lock the gate.", id="own sentence"),
        pytest.param("After a long debate it was RESOLVED:\n(a) [Officers] lock the gate.", id="below the cue"),
        pytest.param("RESOLVED: To shut it. It is unsafe. RESOLVED: [The Engineer] lock the gate.", id="second cue"),
        pytest.param("RESOLVED that it be shut. That [officers] lock the gate.", id="further that"),
        pytest.param("RESOLVED that (a) It be shut. (b) [Officers] lock the gate.", id="further letter"),
        pytest.param("RESOLVED that 1. It be shut. 2. [Officers] lock the gate.", id="further number"),
        pytest.param("RESOLVED that • it be shut • [officers] lock the gate.", id="further bullet"),
    ],
)
def test_only_the_words_of_a_resolution_instruct(marked):
    assert_owners(marked)


@pytest.mark.parametrize(
    "marked",
    [
        pytest.param("The Clerk had a letter from the owner stating that he would cut the hedge.", id="letter"),
        pytest.param(
            "The Clerk had an email from the owner saying sorry, and that he would cut it.", id="two statements"
        ),
        pytest.param("The Clerk circulated the owner’s reply, which said that he would cut it.", id="possessive"),
        pytest.param("The Clerk received confirmation from Tom Birch that he would cut it.", id="confirmation"),
        pytest.param("Cllr Elm had heard from the farmer that he would cut it.", id="heard"),
        pytest.param("Cllr Elm was assured by the farmer that he would cut it.", id="passive"),
        pytest.param("Cllr Elm reported that the vicar had written to say that she would cut it.", id="second speaker"),
        pytest.param("Cllr Elm reported that Tom Birch had seen it and that he would cut it.", id="name"),
        pytest.param("[Cllr Elm] reported that Mill Lane had flooded and that he would ring the county.", id="street"),
        pytest.param("[Cllr Elm] reported that County Highways had written and that he would reply.", id="body"),
        pytest.param("[Cllr Elm] reported that Birch Wood was untidy and that he would clear it.", id="place"),
        pytest.param("[The Clerk] had a letter from the owner, and said that she would reply.", id="own reply"),
        pytest.param("[The Clerk] said in response to a question from a resident that she would write.", id="answer"),
        pytest.param("[The Clerk] confirmed, in reply to a letter from the owner, that she would write.", id="reply"),
        pytest.param(
            "[The Clerk] had a letter from the owner and assured Members that she would reply.", id="speaks again"
        ),
        pytest.param(
            "[The Clerk] said that she had a letter from the bank and that she would reply.", id="own second statement"
        ),
        pytest.param(
            "[The Clerk] said that a date was confirmed and that she would book the hall.", id="after a passive"
        ),
    ],
)
def test_a_promise_stays_with_whoever_made_it(marked):
    assert_owners(marked)
