# ruff: noqa: E501  (one example per line)
"""What is told to a meeting, or is defeated there, gives no decision and no task."""

import pytest

import agendaparse

HEAD = "Harnwell Borough Council\nCabinet\nMinutes of the meeting held on 4 June 2030\n\nPresent: {}\n\n1. Apologies\n\nNone.\n\n"
MEMBERS = "Councillors Ann Ash (Chair), Bo Elm and Cy Yew"


def minutes_with(text, present=MEMBERS, head=HEAD):
    paper = f"{head.format(present)}2. Harbour\n\n{text}\n\n3. Close\n\nThe meeting closed at 9 pm.\n"
    return agendaparse.parse_text(paper).minutes[0]


@pytest.mark.parametrize(
    ("text", "decisions"),
    [
        ("Di Oak spoke for the rowing club. We decided to buy a second boat.", 0),
        ("The head teacher's report was read out. We all agreed to hold a fair.", 0),
        ("The Chair reported that there had been 31 applications, of which the Cabinet refused 6.", 0),
        ("The Chair said that over the past 12 months it had been busy and the Cabinet approved 12 grants.", 0),
        ("The Leader reported that during the year costs rose, so Members agreed to raise the fees.", 0),
        ("Di Oak gave a short talk.\n\nThe club is growing. We decided to buy a second boat.", 0),
        ("The tide was high. Di Oak spoke for the rowing club. We decided to buy a second boat.", 0),
        ("The Chair reported that there had been 31 applications, of those the Cabinet refused 6.", 0),
        ("We agreed to buy a new bench.", 1),
        ("The Clerk reported that the bench was broken. We agreed to buy a new one.", 1),
        ("The Clerk reported that the bench was broken, the Cabinet approved a new one.", 1),
        ("After the Clerk explained that the lease had ended, Members approved the new lease.", 1),
        ("The Clerk reported that costs had risen during the year and the Cabinet resolved to raise the rent.", 1),
        ("The Clerk reported that costs had risen in the last 12 months; Members approved a rise in the rent.", 1),
        ("The Chair reported that the invoice had come and the Cabinet approved the payment.", 1),
        ("The Chair advised that a tour was possible, the Members agreed to go in May.", 1),
        ("The Chair reported that during the year the pier was shut twice and it was agreed to mend it.", 1),
        ("The Chair reported that the fee was too low and Members agreed to raise it.", 1),
    ],
)
def test_a_speakers_account_is_no_decision(text, decisions):
    assert len(minutes_with(text).decisions()) == decisions


def test_we_in_a_report_is_not_the_meeting():
    paper = (
        f"{HEAD.format(MEMBERS)}2. Rowing Club Report\n\nWe decided to buy a boat.\n\n3. Close\n\nIt closed at 9 pm."
    )
    assert not agendaparse.parse_text(paper).minutes[0].decisions()


@pytest.mark.parametrize(
    ("line", "tasks"),
    [
        ("Recommendations 3 to 4, with an amendment, were not approved.", 0),
        ("On being put to the vote, recommendations 3 and 4 were lost.", 0),
        ("The following recommendations were not agreed:", 0),
        ("Recommendation 3 was not approved.", 1),
        ("Recommendations 3 and 4 were approved and recommendation 5 was lost.", 2),
        ("The motion was lost.", 2),
        ("The motion was lost following a vote.", 2),
        ("The following recommendations were discussed:", 2),
    ],
)
def test_a_defeated_recommendation_is_no_task(line, tasks):
    clauses = "(3) The Director of Place will write to the bus company.\n\n(4) The Head of Parks will order new signs for the quay."
    assert len(minutes_with(f"{line}\n\n{clauses}").actions()) == tasks


@pytest.mark.parametrize(
    "owner", ["the relevant cabinet member", "the appropriate director", "the responsible officer"]
)
def test_a_post_may_be_named_as_the_relevant_one(owner):
    (action,) = minutes_with(f"RESOLVED:\n\nThat {owner} report back to cabinet within eight weeks.").actions()
    assert (action.owner.lower(), action.due) in [
        (name, "within eight weeks") for name in (owner, owner.removeprefix("the "))
    ]


@pytest.mark.parametrize(
    ("text", "status"),
    [
        ("Proposed by Cllr Fern, seconded by Cllr Elm and agreed, that the bench be painted.", "present"),
        ("Proposed by Cllr Elm, seconded by Cllr Ivor Fern and agreed, that the bench be painted.", "present"),
        ("County Councillor Fern reported on the roads, and suggested a new sign.", "also_present"),
    ],
)
def test_a_county_councillor_who_moves_a_motion_is_a_member(text, status):
    present = "Councillors Ann Ash (Chair), Bo Elm, Cy Yew and County Councillor Ivor Fern."
    head = HEAD.replace("Borough Council\nCabinet", "Parish Council")
    assert minutes_with(text, present, head).attendance[-1].status == status


def test_a_namesakes_motion_makes_no_member():
    present = "Councillors Ann Ash (Chair), Bo Elm, Cy Fern and County Councillor Ivor Fern."
    text = "Proposed by Cllr Fern, seconded by Cllr Elm and agreed, that the bench be painted."
    assert minutes_with(text, present).attendance[-1].status == "also_present"


@pytest.mark.parametrize(
    ("labels", "outer"),
    [
        ("a i ii iii b", "a b"),
        ("a b i ii iii iv v c", "a b c"),
        ("a i b i", "a b"),
        ("a b c d e f g h i j", "a b c d e f g h i j"),
        ("a b c d e f g h i ii i", "a b c d e f g h i"),
    ],
)
def test_numerals_under_a_letter_are_sub_clauses(labels, outer):
    clauses = "\n".join(f"({label}) pier {number} be painted;" for number, label in enumerate(labels.split(), 1))
    (resolution,) = minutes_with(f"RESOLVED that\n{clauses}").items[1].resolutions
    assert [clause.label for clause in resolution.clauses] == outer.split()


@pytest.mark.parametrize("gap", [" ", "\n\n"])
@pytest.mark.parametrize("stop", ["", "."])
def test_clauses_keep_their_decimal_labels(gap, stop):
    lines = ["RESOLVED:", f"1.1{stop} That the plan be approved.", f"1.2{stop} That Council:", "a) pay;", "b) borrow."]
    (resolution,) = minutes_with(gap.join(lines)).items[1].resolutions
    assert [(clause.label, clause.text) for clause in resolution.clauses] == [
        ("1.1", "That the plan be approved."),
        ("1.2", "That Council: a) pay; b) borrow."),
    ]


@pytest.mark.parametrize(
    ("mark", "rest"),
    [("(Draft)", ""), ("[DRAFT]", ""), ("(Unconfirmed)", ""), ("(Draft Minutes)", ""), ("(North)", " (North)")],
)
def test_an_edition_is_not_part_of_the_committees_name(mark, rest):
    head = HEAD.replace("Cabinet", f"Harbour Committee {mark}")
    assert minutes_with("Nothing.", head=head).committee == f"Harbour Committee{rest}"


def test_a_guest_who_seconds_a_motion_stays_a_guest():
    present = "Parish Councillors Ann Ash, Bo Elm, Cy Yew, Di Oak; District Councillors Ed Box and Flo Lime; Ivor Fern (School Governor)"
    text = "It was proposed by Bo Elm and seconded by Ivor Fern that the minutes were a true record. All in favour."
    assert minutes_with(text, present).attendance[-1].status == "also_present"


@pytest.mark.parametrize(
    ("line", "ayes"),
    [
        ("The Cabinet voted in favour of appointing the following members:", []),
        ("Members were asked to vote for the following representatives:", []),
        ("It was carried with 2 votes in favour and the working group will be:", []),
        ("It was put to the vote, and those in favour were the following:", ["Ann Ash", "Bo Elm"]),
        ("On a vote, those in favour of the motion that the pier be let were:", ["Ann Ash", "Bo Elm"]),
    ],
)
def test_those_who_are_chosen_are_not_the_voters(line, ayes):
    motion = "Cllr Ash moved, seconded by Cllr Elm, that the pier be let."
    item = minutes_with(f"{motion}\n\n{line}\n\nCllr Ann Ash\nCllr Bo Elm").items[1]
    assert [person.name for put in item.motions if put.vote for person in put.vote.ayes.people] == ayes
