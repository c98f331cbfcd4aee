# ruff: noqa: E501  (one example per line)
"""Attendance in the house styles of different councils."""

import pytest

from agendaparse.models import Minutes
from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.samples import FOUR_MEMBERS, TITLE_BLOCK, TOWN_COUNCIL


def statuses(minutes):
    return [(one.person.name, one.status) for one in minutes.attendance]


def statuses_and_roles(minutes: Minutes) -> list[tuple[str, str, str | None]]:
    return [(one.person.name, one.status, one.role) for one in minutes.attendance]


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
            "Members attending in accordance with Standing Order 25:-\nCouncillor Ash\nOthers Present\nRufus Tarn (Chief Constable)",
            [("Ash", "also_present"), ("Rufus Tarn", "also_present")],
        ),
        (
            "Also present:\nC. Sloe, Executive Director of Place\nL. Wyn Jones, Head of Law",
            [("C. Sloe", "officer"), ("L. Wyn Jones", "officer")],
        ),
    ],
)
def test_each_wording_gives_names_and_statuses(body, people):
    assert statuses(minutes_of(TITLE_BLOCK + body + "\n**1. Minutes**\nRESOLVED: That they be signed.")) == people


def test_portfolios_and_second_columns_are_not_job_titles():
    cabinet = table(
        ["Members", "Portfolio"], ["Cllr Ann Ash (Leader)", "Housing"], ["Cllr Tim Elm (via Zoom)", "Roads"]
    )
    names = table(["Adam Ash (Chairman)", "Sandy Pipit"], ["Mark Elm", "Fiona Fir"], ruled=False)
    assert statuses(minutes_of(TITLE_BLOCK, cabinet, "**1. Minutes**\nSigned.")) == [
        ("Ann Ash", "present"),
        ("Tim Elm", "present"),
    ]
    found = minutes_of(TITLE_BLOCK + "**Members:**", names, "**1. Minutes**\nSigned.").attendance
    assert [(one.person.name, one.position) for one in found] == [
        (name, None) for name in ("Adam Ash", "Sandy Pipit", "Mark Elm", "Fiona Fir")
    ]


def test_a_register_and_the_key_to_its_marks():
    marks = table(["P", "Ann Ash (Chairman)"], ["A", "Tim Elm"], ["P", "Sue Fir"], ruled=False)
    minutes = minutes_of(
        TITLE_BLOCK + "**Councillors:**",
        marks,
        "P: Present\nA: Apologies for absence submitted\n**1. Minutes**\nThey were signed.",
    )
    assert statuses(minutes) == [("Ann Ash", "present"), ("Tim Elm", "apologies"), ("Sue Fir", "present")]


@pytest.mark.parametrize(
    ("key", "others"),
    [
        ("A = Apologies", [("Sue Fir", "present")]),
        ("P = Present, A = Apologies", []),  # neither here nor away
    ],
)
def test_a_member_without_a_mark_does_not_inherit_the_one_above(key, others):
    marks = table(["P" if "P" in key else "", "Ann Ash"], ["A", "Tim Elm"], ["", "Sue Fir"], ruled=False)
    minutes = minutes_of(TITLE_BLOCK + "**Councillors:**", marks, key + "\n**1. Minutes**\nThey were signed.")
    assert statuses(minutes) == [("Ann Ash", "present"), ("Tim Elm", "apologies"), *others]


@pytest.mark.parametrize("note", ["(*attended by Zoom)", "* present for part of the meeting"])
def test_a_star_that_refers_to_a_note_leaves_nobody_out(note):
    minutes = minutes_of(
        TITLE_BLOCK + f"Members:\nAnn Ash\n*Tim Elm\nSue Fir\n{note}\n**1. Minutes**\nThey were signed."
    )
    assert statuses(minutes) == [("Ann Ash", "present"), ("Tim Elm", "present"), ("Sue Fir", "present")]


def test_apologies_for_another_meeting_are_ignored():
    minutes = minutes_of(
        TITLE_BLOCK
        + "Present: Councillors Ash, Elm and Fir\n**1. Minutes**\nThey were amended to show apologies from Councillor Elm.\n"
        "**2. Play Area**\nCouncillor Fir had been deputising for Councillor Oak on the working group."
    )
    assert [(one.person.name, one.status, one.substituting_for) for one in minutes.attendance] == [
        (name, "present", None) for name in ("Ash", "Elm", "Fir")
    ]


def test_a_substitute_after_the_absent_member():
    minutes = minutes_of(
        TITLE_BLOCK
        + "Present: Councillors Ash and Elm\n**1. Apologies**\nApologies were received from Councillor Fir (substitute: Councillor Elm)."
    )
    assert [
        (one.person.name, one.status, one.substituting_for and one.substituting_for.name) for one in minutes.attendance
    ][1:] == [("Elm", "present", "Fir"), ("Fir", "apologies", None)]


def test_a_substitute_named_in_a_procedural_item():
    minutes = minutes_of(
        TITLE_BLOCK
        + "Present: Councillors Ash and Elm\n**1. Procedural business**\nCouncillor Elm was present as substitute for Councillor Fir.\n**2. Trees**\nNoted."
    )
    assert minutes.attendance[1].substituting_for.name == "Fir"


def test_attendance_in_the_first_item():
    minutes = minutes_of(
        TITLE_BLOCK.partition(" at ")[0]
        + "\n**1. Welcome**\nThe meeting commenced at 7.40pm. The Chairman, Councillor Ash welcomed all. "
        "Those in attendance were Councillors Elm, Fir and the Clerk, Mrs S Oak.\n**2. Trees**\nNoted."
    )
    assert statuses(minutes) == [("Ash", "present"), ("Elm", "present"), ("Fir", "present"), ("Mrs S Oak", "officer")]
    assert (minutes.attendance[0].role, str(minutes.commenced)) == ("chair", "19:40:00")


def test_presiding_member_and_other_members():
    minutes = minutes_of(TOWN_COUNCIL, "**Presiding**\nP J Gorse\n**Other Members Present**\nJ Bracken\nMrs E Flax\n",
                         "**Officers Present**\nJ A Mallow, (Chief Executive)\nBorough Lawyer – P Teal\n",
                         "**1. APOLOGIES**\nNone.\n**2. FINANCE**\nNothing.")  # fmt: skip
    assert statuses_and_roles(minutes) == [
        ("P J Gorse", "present", "chair"),
        ("J Bracken", "present", None),
        ("Mrs E Flax", "present", None),
        ("J A Mallow", "officer", None),
        ("P Teal", "officer", None),
    ]
    assert [one.position for one in minutes.attendance[3:]] == ["Chief Executive", "Borough Lawyer"]


@pytest.mark.parametrize(
    ("title", "role"), [("Alder Town Council", "chair"), ("the Planning Committee of Alder Town Council", None)]
)
def test_the_mayor_presides_at_the_council(title, role):
    minutes = minutes_of(f"Minutes of a meeting of {title} held on Monday 5 March 2018\n",
                         "PRESENT: Cllr Ash (Mayor), Cllr Beech\n**1. APOLOGIES**\nNone.\n**2. FINANCE**\nNothing.")  # fmt: skip
    assert statuses_and_roles(minutes)[0] == ("Ash", "present", role)


def test_local_members_and_others_in_attendance():
    minutes = minutes_of(TOWN_COUNCIL, "PRESENT:\nCllr A Beech (Chairman)\nCllr K Woad (local Member)\n",
                         "Mr D Tansy, Link Officer, was in attendance.\n",
                         "County Cllrs D Bryn and T Evan were in attendance.\n**1. APOLOGIES**\nNone.\n**2. FINANCE**\nNothing.")  # fmt: skip
    assert statuses_and_roles(minutes) == [
        ("A Beech", "present", "chair"),
        ("K Woad", "present", None),
        ("Mr D Tansy", "officer", None),
        ("D Bryn", "also_present", None),
        ("T Evan", "also_present", None),
    ]


def test_guests_named_only_in_the_narrative():
    minutes = minutes_of(TOWN_COUNCIL, "PRESENT: Cllrs Ash and Elm, two members of the public (Mr & Mrs Fir)\n",
                         "**1. WELCOME**\nThe Chair welcomed PC Olu Moss and Cllr Ash.\n**2. FINANCE**\nPaid.\n"
                         "**3. POLICE**\nPCSO Ida Yew joined the meeting, there was nothing to report.")  # fmt: skip
    assert [(name, status) for name, status, _ in statuses_and_roles(minutes)] == [
        ("Ash", "present"), ("Elm", "present"), ("Mr Fir", "also_present"), ("Mrs Fir", "also_present"),
        ("PC Olu Moss", "also_present"), ("PCSO Ida Yew", "also_present"),
    ]  # fmt: skip


def test_a_job_title_above_its_holder():
    minutes = minutes_of(TOWN_COUNCIL, "**Present**\nCouncillors A Ash, B Elm and C Fir.\n**Clerk**\nIda Yew, Head of Legal Services.\n"
                         "**Observing**\nOlu Moss, Press Officer (for Items 1 to 5).\n**Chair**\nCouncillor A Ash, Convener.\n"
                         "**1. FINANCE**\nNothing.")  # fmt: skip
    assert statuses_and_roles(minutes) == [
        ("A Ash", "present", "chair"),
        ("B Elm", "present", None),
        ("C Fir", "present", None),
        ("Ida Yew", "officer", None),
        ("Olu Moss", "officer", None),
    ]


def test_a_star_that_the_key_defines_as_attendance():
    minutes = minutes_of(TOWN_COUNCIL, "Borough Members:\n* Mrs A Ash (Chairman)\nMr B Elm\n* Cllr C Fir\n* In attendance\n"
                         "**1. APOLOGIES**\nThese were received from Mr B Elm.\n**2. FINANCE**\nNothing.")  # fmt: skip
    assert statuses_and_roles(minutes) == [
        ("Mrs A Ash", "present", "chair"),
        ("Mr B Elm", "apologies", None),
        ("C Fir", "present", None),
    ]


def test_apologies_for_lateness_are_not_absence():
    minutes = minutes_of(TOWN_COUNCIL, "PRESENT: Councillors Ash and Elm\n**1. APOLOGIES**\nApologies for absence were received on behalf of "
                         "Councillor Fir, and for lateness from Councillor Elm.\n**2. FINANCE**\nNothing.")  # fmt: skip
    assert [one[:2] for one in statuses_and_roles(minutes)] == [
        ("Ash", "present"),
        ("Elm", "present"),
        ("Fir", "apologies"),
    ]


def test_ticks_need_no_key():
    minutes = minutes_of(
        TOWN_COUNCIL, "ATTENDANCES\n✓ Councillor Ash\nCouncillor Beech\n✓ Councillor Elm\n**1. FINANCE**\nNothing."
    )
    assert [one[:2] for one in statuses_and_roles(minutes)] == [
        ("Ash", "present"),
        ("Beech", "absent"),
        ("Elm", "present"),
    ]


def test_colons_in_a_column_of_their_own_end_labels():
    minutes = minutes_of(TOWN_COUNCIL, "In the Chair\n:\nMayor (Councillor J Ash)\nMembers Present\n:\nAldermen – B Elm and C Fir\n"
                         "Officers Present\n:\nHead of Parks - D Oak\n**1. FINANCE**\nNothing.")  # fmt: skip
    assert statuses_and_roles(minutes) == [
        ("J Ash", "present", "chair"),
        ("B Elm", "present", None),
        ("C Fir", "present", None),
        ("D Oak", "officer", None),
    ]


def test_groups_of_members_and_their_apologies():
    minutes = minutes_of("**Schools Forum**\nMinutes of the meeting held on 18 January 2012\n**PRESENT**\nSchool members:\nHugo Dill, Enid Rusk\n",
                         "Non school members:\nBasil May\nSchool Governor Services Clerk:\nThea Avens\n**1. Apologies for absence**\n",
                         "School members\nHester Lane, Otto Wigeon\n**2. Minutes**\nThey were agreed.")  # fmt: skip
    assert [(name, status) for name, status, _ in statuses_and_roles(minutes)] == [
        ("Hugo Dill", "present"),
        ("Enid Rusk", "present"),
        ("Basil May", "present"),
        ("Thea Avens", "officer"),
        ("Hester Lane", "apologies"),
        ("Otto Wigeon", "apologies"),
    ]


def test_presence_and_absence_in_one_paragraph():
    minutes = minutes_of(TOWN_COUNCIL, "PRESENT: Councillor F. Myrtle (chairman), who presided, Councillors Mrs H. Catkin and L. Gorse and the clerk "
                         "E. Borage. There were apologies from Councillors T. Cress (vice chairman), N. Teal and Mrs K. Sedge.\n"
                         "**1. FINANCE**\nNothing.\n**2. ROADS**\nNothing.")  # fmt: skip
    assert statuses_and_roles(minutes) == [
        ("F. Myrtle", "present", "chair"),
        ("Mrs H. Catkin", "present", None),
        ("L. Gorse", "present", None),
        ("E. Borage", "officer", None),
        ("T. Cress", "apologies", "vice_chair"),
        ("N. Teal", "apologies", None),
        ("Mrs K. Sedge", "apologies", None),
    ]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        (
            "Councillor MacTansy (Chair) Dunlin (Deputy Chair), Avocet (Group Spokesperson), Cleo and Yarrow.",
            [("MacTansy", "chair"), ("Dunlin", "vice_chair"), ("Avocet", None), ("Cleo", None), ("Yarrow", None)],
        ),
        ("Councillors Brome, English (Chairman) and Garden", [("Brome", None), ("English", "chair"), ("Garden", None)]),
        ("Alderman Bistort, Dunnock and Hemlock", [("Bistort", None), ("Dunnock", None), ("Hemlock", None)]),
        (
            "In the Chair A. Vetch, L. Burdock and T. Damson.",
            [("A. Vetch", "chair"), ("L. Burdock", None), ("T. Damson", None)],
        ),
    ],
)
def test_names_under_one_office(text, names):
    minutes = minutes_of(TOWN_COUNCIL, f"Present: {text}\n**1. FINANCE**\nNothing.\n**2. ROADS**\nNothing.")
    assert [(name, role) for name, _, role in statuses_and_roles(minutes)] == names


def test_an_officer_after_one_councillor_is_not_a_councillor():
    minutes = minutes_of(
        TOWN_COUNCIL,
        "Present: Councillor Ash, the Clerk and Mr P Bell\n**1. FINANCE**\nNothing.\n**2. ROADS**\nNothing.",
    )
    assert [one.person.office for one in minutes.attendance if one.person.name != "Ash"] == [None]


def test_a_replaced_member_is_not_an_attendee():
    minutes = minutes_of(
        TOWN_COUNCIL,
        FOUR_MEMBERS,
        "**1. Attendance by Reserve Members**\nOrdinary Member\nCouncillor Fir\n**2. ROADS**\nNothing.",
    )
    assert "Fir" not in [name for name, _, _ in statuses_and_roles(minutes)]


def test_a_roll_that_marks_those_present():
    roll = "**PRESENT:**\n* Councillor Cyril Fern\n* Anselm Holly\nSuki Osier\n* Mabel Nettle\n"
    key = "* Denotes Member present\n(1) Denotes category of Reserve Members\n"
    minutes = minutes_of(TOWN_COUNCIL, roll, key, "**1. FINANCE**\nNothing.\n**2. ROADS**\nNothing.")
    assert [status for _, status, _ in statuses_and_roles(minutes)] == ["present", "present", "absent", "present"]


def test_the_public_after_the_names():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "Other Attendees: Ivo Medlar, Nell Dock (Corrie Herald) plus three members of the public\n",
                         "**1. FINANCE**\nNothing.\n**2. ROADS**\nNothing.")  # fmt: skip
    assert [(name, status) for name, status, _ in statuses_and_roles(minutes)][-2:] == [
        ("Ivo Medlar", "also_present"),
        ("Nell Dock", "also_present"),
    ]
