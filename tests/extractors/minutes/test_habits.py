# ruff: noqa: E501  (one printed form a row)
"""Conventions of individual clerks, each in a minimal example."""

import pytest

from tests.extractors.minutes.build import minutes_of, table

HEAD = "Oakham Committee\nMinutes of the meeting held on 4 May 2031 at 7.00 pm\n"


def attended(minutes):
    return [(one.person.name, one.status) for one in minutes.attendance]


def moved(minutes):
    return [
        (one.kind, one.proposer and one.proposer.name, one.seconder and one.seconder.name, one.outcome)
        for item in minutes.items
        for one in item.motions
    ]


@pytest.mark.parametrize(
    ("body", "people"),
    [
        (
            "Parish Councillors: Cllrs Ann Ash & Tim Elm (Cllr Sue Fir attended via Zoom, but had no vote)\nCity & County Cllrs: City Cllr D Oak",
            [("Ann Ash", "present"), ("Tim Elm", "present"), ("Sue Fir", "virtual"), ("D Oak", "also_present")],
        ),
        (
            "Present: Councillors A Ash B Elm C Fir\n(Absent: Cllr D Oak)",
            [("A Ash", "present"), ("B Elm", "present"), ("C Fir", "present"), ("D Oak", "absent")],
        ),
        (
            "PRESENT: Councillor D.E. Ash (Chair)\n**Councillors (In Person):**\nL.M. Elm, A. Fir\n**Councillors (Virtually):**\nP.M. Oak",
            [("D.E. Ash", "present"), ("L.M. Elm", "present"), ("A. Fir", "present"), ("P.M. Oak", "virtual")],
        ),
        (
            "Members:\n(*present)\n*Tim Elm (Chairman)\nKevin Fir\n*Ann Oak\nMembers in attendance:\nBob Yew, Group Leader",
            [("Tim Elm", "present"), ("Kevin Fir", "absent"), ("Ann Oak", "present"), ("Bob Yew", "also_present")],
        ),
        (
            "Present:\nCouncillor C Ash (Chair)\nMembers of the Committee:\nCouncillors A Elm and B Fir",
            [("C Ash", "present"), ("A Elm", "present"), ("B Fir", "present")],
        ),
        (
            "Members attending in accordance with Standing Order 25:-\nCouncillor Ash\nOthers Present\nJason Hogg (Chief Constable)",
            [("Ash", "also_present"), ("Jason Hogg", "also_present")],
        ),
        (
            "Also present:\nC. Moore, Executive Director of Place\nL. Rees Jones, Head of Law",
            [("C. Moore", "officer"), ("L. Rees Jones", "officer")],
        ),
    ],
)
def test_attendance(body, people):
    assert attended(minutes_of(HEAD + body + "\n**1. Minutes**\nRESOLVED: That they be signed.")) == people


def test_text_beside_the_names_of_members():
    cabinet = table(
        ["Members", "Portfolio"], ["Cllr Ann Ash (Leader)", "Housing"], ["Cllr Tim Elm (via Zoom)", "Roads"]
    )
    names = table(["Adam Ash (Chairman)", "Sandy Jenner"], ["Mark Elm", "Fiona Fir"], ruled=False)
    assert attended(minutes_of(HEAD, cabinet, "**1. Minutes**\nSigned.")) == [
        ("Ann Ash", "present"),
        ("Tim Elm", "present"),
    ]
    found = minutes_of(HEAD + "**Members:**", names, "**1. Minutes**\nSigned.").attendance
    assert [(one.person.name, one.position) for one in found] == [
        (name, None) for name in ("Adam Ash", "Sandy Jenner", "Mark Elm", "Fiona Fir")
    ]


def test_a_register_and_the_key_to_its_marks():
    marks = table(["P", "Ann Ash (Chairman)"], ["A", "Tim Elm"], ["P", "Sue Fir"], ruled=False)
    minutes = minutes_of(
        HEAD + "**Councillors:**",
        marks,
        "P: Present\nA: Apologies for absence submitted\n**1. Minutes**\nThey were signed.",
    )
    assert attended(minutes) == [("Ann Ash", "present"), ("Tim Elm", "apologies"), ("Sue Fir", "present")]


@pytest.mark.parametrize(
    ("key", "others"),
    [
        ("A = Apologies", [("Sue Fir", "present")]),
        ("P = Present, A = Apologies", []),  # neither here nor away
    ],
)
def test_a_member_without_a_mark_does_not_inherit_the_one_above(key, others):
    marks = table(["P" if "P" in key else "", "Ann Ash"], ["A", "Tim Elm"], ["", "Sue Fir"], ruled=False)
    minutes = minutes_of(HEAD + "**Councillors:**", marks, key + "\n**1. Minutes**\nThey were signed.")
    assert attended(minutes) == [("Ann Ash", "present"), ("Tim Elm", "apologies"), *others]


@pytest.mark.parametrize("note", ["(*attended by Zoom)", "* present for part of the meeting"])
def test_a_star_that_refers_to_a_note_leaves_nobody_out(note):
    minutes = minutes_of(HEAD + f"Members:\nAnn Ash\n*Tim Elm\nSue Fir\n{note}\n**1. Minutes**\nThey were signed.")
    assert attended(minutes) == [("Ann Ash", "present"), ("Tim Elm", "present"), ("Sue Fir", "present")]


def test_apologies_and_substitutes_of_another_meeting():
    minutes = minutes_of(
        HEAD
        + "Present: Councillors Ash, Elm and Fir\n**1. Minutes**\nThey were amended to show apologies from Councillor Elm.\n"
        "**2. Play Area**\nCouncillor Fir had been deputising for Councillor Oak on the working group."
    )
    assert [(one.person.name, one.status, one.substituting_for) for one in minutes.attendance] == [
        (name, "present", None) for name in ("Ash", "Elm", "Fir")
    ]


def test_a_substitute_after_the_absent_member():
    minutes = minutes_of(
        HEAD
        + "Present: Councillors Ash and Elm\n**1. Apologies**\nApologies were received from Councillor Fir (substitute: Councillor Elm)."
    )
    assert [
        (one.person.name, one.status, one.substituting_for and one.substituting_for.name) for one in minutes.attendance
    ][1:] == [("Elm", "present", "Fir"), ("Fir", "apologies", None)]


def test_a_substitute_named_in_a_procedural_item():
    minutes = minutes_of(
        HEAD
        + "Present: Councillors Ash and Elm\n**1. Procedural business**\nCouncillor Elm was present as substitute for Councillor Fir.\n**2. Trees**\nNoted."
    )
    assert minutes.attendance[1].substituting_for.name == "Fir"


@pytest.mark.parametrize(
    ("body", "motions"),
    [
        (
            "It was RESOLVED by 3 votes to 1 to award £750.\nProposed by: Cllr Ash Seconded by: Cllr Elm",
            [("original", "Ash", "Elm", "carried")],
        ),
        (
            "Mr J Ash, seconded by Ms B Elm, moved that the plan be approved.\nAs an amendment, Dr C Fir, seconded by Mr D Oak, moved that the plan be deferred.\n"
            "The motion received 2 votes and the amendment received 3 votes.",
            [("original", "Mr J Ash", "Ms B Elm", "lost"), ("amendment", "Dr C Fir", "Mr D Oak", "carried")],
        ),
        (
            "Councillor Ash introduced the item, moved the officer recommendation and made a statement.\nCouncillor Elm seconded the motion.\nRESOLVED: To adopt it.",
            [("original", "Ash", "Elm", "carried")],
        ),
        (
            "Cllr Ash moved refusal. The motion was seconded by Cllr Elm.\nThe motion was carried by 4 votes to 3.",
            [("original", "Ash", "Elm", "carried")],
        ),
        (
            "Councillor Ash moved a proposal to replace the bus shelter, seconded by Councillor Elm.\nThe proposal was carried.",
            [("original", "Ash", "Elm", "carried")],
        ),
        (
            "Mr J Ash, seconded by Ms B Elm, moved that the plan be approved.\nAs an amendment, Dr C Fir, seconded by Mr D Oak, moved that the plan be deferred.\n"
            "Abstentions motion (1): Mr T Yew\nFor the amendment (2): Dr C Fir and Mr D Oak",
            [("original", "Mr J Ash", "Ms B Elm", None), ("amendment", "Dr C Fir", "Mr D Oak", None)],
        ),
    ],
)
def test_motions(body, motions):
    assert moved(minutes_of(HEAD + "Present: Councillors Ash and Elm\n**1. Business**\n" + body)) == motions


def test_a_motion_that_is_presented():
    minutes = minutes_of(
        HEAD
        + "Present: Cllrs Ash and Elm\n**1. Pond**\nCllr Ash presented his motion on the pond. It was seconded by Cllr Elm."
    )
    assert moved(minutes) == [("original", "Ash", "Elm", None)]


def test_a_mayor_who_is_not_in_the_chair():
    minutes = minutes_of(
        HEAD
        + "Present: Councillors Ash (Chair), Elm (Mayor) and Fir\n**1. Minutes**\nSigned.\n**2. Trees**\nThe Mayor moved that they be felled. Councillor Fir seconded it."
    )
    assert moved(minutes) == [("original", "Elm", "Fir", None)]


def test_a_form_in_which_no_mover_is_named_leaves_the_next_heading_whole():
    minutes = minutes_of(
        HEAD + "**1. Minutes**\nRESOLVED: That they be signed.\nProposed by:\nSeconded by:\n**2. Trees**\nNoted."
    )
    assert [one.title for one in minutes.items] == ["Minutes", "Trees"]


@pytest.mark.parametrize(
    ("body", "kind", "text"),
    [
        (
            "**Decision**\nThe Committee\n1. note the report; and\n2. agree the plan.",
            "resolved",
            "The Committee 1. note the report; and 2. agree the plan.",
        ),
        (
            "**Decision**\nThe Committee notes the report and agrees the plan.",
            "resolved",
            "The Committee notes the report and agrees the plan.",
        ),
    ],
)
def test_the_text_under_a_decision_heading(body, kind, text):
    minutes = minutes_of(HEAD + "**CC/31/4 Minutes**\nSigned.\n**CC/31/5 Climate**\nMembers spoke.\n" + body)
    assert [(one.kind, one.text) for one in minutes.items[1].resolutions] == [(kind, text)]


def test_numbers_beside_the_first_words_under_their_headings():
    minutes = minutes_of(
        HEAD
        + "Present: Cllrs Ash and Elm\n__RECORDING__\n8401 The Chair spoke.\n__APOLOGIES__\n8402 There were none.\n__MINUTES__\n**8403 RESOLVED:-**\nThat they be signed."
    )
    assert [(one.number, one.title, len(one.resolutions)) for one in minutes.items] == [
        ("8401", "RECORDING", 0),
        ("8402", "APOLOGIES", 0),
        ("8403", "MINUTES", 1),
    ]


def test_motion_and_amendment_under_headings_with_their_voters():
    minutes = minutes_of(
        HEAD
        + "Present: Councillors Ash, Elm, Fir, Oak and Yew\n**1. Minutes**\nSigned.\n**2. George Street**\n**Motion**\nTo approve the report.\n- moved by Councillor Ash, seconded by Councillor Elm\n"
        "**Amendment**\nTo continue the report.\n- moved by Councillor Oak, seconded by Councillor Yew\n**Voting**\nFor the Motion - 3 votes\nFor the Amendment - 2 votes\n"
        "(For the Motion: Councillors Ash, Elm and Fir.\nFor the Amendment: Councillors Oak and Yew.)"
    )
    motion, amendment = minutes.items[1].motions
    assert (motion.outcome, amendment.outcome, motion.vote.ayes.count, motion.vote.noes.count) == (
        "carried",
        "lost",
        3,
        2,
    )


def test_a_second_clause_below_the_first():
    minutes = minutes_of(
        HEAD + "**6. Crime**\nRESOLVED – (1) That the report be noted.\n(2) That another be brought in May."
    )
    assert [one.label for one in minutes.items[0].resolutions[0].clauses] == ["1", "2"]


def test_a_reference_in_the_margin():
    minutes = minutes_of(
        HEAD
        + "**450 Minutes**\nThey were signed.\n**451 Bus Services**\nThe report was noted.\n(Agenda item 5)\nMembers spoke."
    )
    assert [(one.number, one.agenda_item) for one in minutes.items] == [("450", None), ("451", "5")]


def test_a_resolution_continues_in_numbered_paragraphs():
    minutes = minutes_of(
        HEAD
        + "**6. Budget**\nUNANIMOUSLY RESOLVED TO RECOMMEND TO COUNCIL:\n6.1 that rents be raised;\n6.2 that the policy be applied."
    )
    (resolution,) = minutes.items[0].resolutions
    assert (resolution.kind, resolution.to, [one.label for one in resolution.clauses]) == (
        "recommended",
        "Council",
        ["6.1", "6.2"],
    )


def test_a_heading_broken_before_of():
    minutes = minutes_of(
        "**Minutes**\nof the Meeting of the\n**Housing Panel**\nThursday, 13th March 2031\nMeeting Commenced: 2.00 pm\nMeeting Concluded: 3.50 pm\n**1. Minutes**\nThey were signed."
    )
    assert (minutes.committee, str(minutes.commenced), str(minutes.concluded)) == (
        "Housing Panel",
        "14:00:00",
        "15:50:00",
    )


@pytest.mark.parametrize(
    ("said", "outcome"),
    [
        ("Proposed: Cllr Ash Seconded: Cllr Elm CARRIED", "carried"),
        ("The minutes were accepted, proposed by Cllr Ash and seconded by Cllr Elm.", "carried"),
        ("Cllr Ash proposed that the matter be deferred to June, seconded Cllr Elm, carried.", "carried"),
        ("Cllr Ash proposed that the bench be sold, seconded by Cllr Elm, defeated.", "lost"),
        ("Cllr Ash proposed the sale of the bench, seconded by Cllr Elm.", None),
    ],
)
def test_the_outcome_beside_the_movers(said, outcome):
    (found,) = moved(
        minutes_of(HEAD + "PRESENT: Cllrs Ash, Elm and Oak\n**1. Business**\n" + said + "\n**2. Trees**\nNone.")
    )
    assert found[1:] == ("Ash", "Elm", outcome)


def test_a_last_item_on_the_duration_of_the_meeting():
    minutes = minutes_of(
        "Oakham Committee\n4 May 2031\nPresent: Cllrs Ash and Elm\n__8. Trees__\nNoted.\n__9. Duration of Meeting__\n6.30 p.m. to 7.45 p.m."
    )
    assert (str(minutes.commenced), str(minutes.concluded)) == ("18:30:00", "19:45:00")


def test_a_time_above_the_signature():
    minutes = minutes_of(HEAD + "Present: Cllrs Ash and Elm\n__8. Trees__\nNoted.\n9.05 pm\nChairman")
    assert str(minutes.concluded) == "21:05:00"


def test_dates_of_future_meetings():
    minutes = minutes_of(
        HEAD + "Present: Cllrs Ash and Elm\n__8. Trees__\nNoted.\n__9. Future Meeting Dates__\n2nd June\n6th July"
    )
    assert str(minutes.next_meeting) == "2031-06-02"


def test_a_sub_committee_in_lower_case():
    minutes = minutes_of(
        "Ashby Parish Council\nMinutes of a meeting of Allotments sub-committee held on 4 May 2031\nPresent: Cllrs Ash and Elm\n__1. Rent__\nNoted."
    )
    assert minutes.committee == "Allotments sub-committee"


def test_a_date_of_the_next_meeting_above_those_present():
    minutes = minutes_of(
        "Ashby Plan Group\nDate: 4 May 2031\nNOTE: DATE OF NEXT MEETNG IS: 8 JUNE (3.00 pm)\nPresent: Ann Ash and Tim Elm\n__1. Pond__\nNoted."
    )
    assert str(minutes.date) == "2031-05-04"


def test_a_council_that_met():
    minutes = minutes_of(
        "Ashby Parish Council\nMinutes of Meeting, 4 May 2031\nThe Parish Council met on Sunday, 4th May in the Mill Room, at 7.30pm\n"
        "Councillors: A. Ash, B. Elm\n**1. Pond**\nNoted."
    )
    assert str(minutes.commenced) == "19:30:00"


def test_attendance_in_the_first_item():
    minutes = minutes_of(
        HEAD.partition(" at ")[0]
        + "\n**1. Welcome**\nThe meeting commenced at 7.40pm. The Chairman, Councillor Ash welcomed all. "
        "Those in attendance were Councillors Elm, Fir and the Clerk, Mrs S Oak.\n**2. Trees**\nNoted."
    )
    assert attended(minutes) == [("Ash", "present"), ("Elm", "present"), ("Fir", "present"), ("Mrs S Oak", "officer")]
    assert (minutes.attendance[0].role, str(minutes.commenced)) == ("chair", "19:40:00")


def test_start_and_end_in_the_title_block():
    minutes = minutes_of(HEAD + "Start - 7.05pm\nPresent: Cllrs Ash and Elm\n**1. Trees**\nNoted.")
    assert str(minutes.commenced) == "19:05:00"


@pytest.mark.parametrize(
    ("closing", "day"),
    [
        (
            "Next Meeting:\nTuesday, 3 June 2031\nItems for the next meeting by 28 May 2031 please"
            + "\nwww.ash.org" * 9,
            "2031-06-03",
        ),
        ("Date of next meetings:\n5th June, 3rd July 2131", "2031-06-05"),
    ],
)
def test_the_next_meeting_is_not_a_deadline_or_years_away(closing: str, day: str):
    minutes = minutes_of(HEAD + f"Present: Cllrs Ash and Elm\n__8. Trees__\nNoted.\n__9. Finance__\nNoted.\n{closing}")
    assert str(minutes.next_meeting) == day


def test_minutes_in_welsh_say_where_and_when():
    minutes = minutes_of(
        "Cyngor Cymuned Bryn Onnen\nCynhaliwyd cyfarfod o'r Cyngor am 7:30 ar 4 Mai 2031 yn yr Ystafell Werdd, Bryn.\n"
        "Presennol: Ann Ash a Tim Elm\n__1. Coed__\nNodwyd.\nCaeodd y cadeirydd y cyfarfod am 8.50pm."
    )
    assert (minutes.venue, str(minutes.commenced), str(minutes.concluded)) == (
        "Ystafell Werdd, Bryn", "19:30:00", "20:50:00",
    )  # fmt: skip


def test_a_matter_for_decision_is_not_a_decision():
    told = "**Decisions:**\nRisk assessment for approval.\n**Discussions:**\nThe pond."
    assert minutes_of(HEAD + "**1. Minutes**\nSigned.\n**2. Business**\n" + told).items[1].resolutions == ()
