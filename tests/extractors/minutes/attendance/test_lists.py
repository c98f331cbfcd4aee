# ruff: noqa: E501  (one printed form a row)
"""Attendance lists in running text, one name a line and tables, and the status and role of each person."""

import pytest

from agendaparse.extractors.minutes.blocks import working_copy
from agendaparse.extractors.minutes.line_breaks import margins_of, split_lines
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import lines_of
from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.samples import THREE_PRESENT, TWO_ITEMS
from tests.layout.build import lines
from tests.support.limits import known_limit

HEAD = "# Hazelmoor District Council\n# Parks Committee\nMinutes of the meeting held on 3 March 2031 at 7.00 pm\n"
ITEMS = "**1. Apologies**\n{apologies}\n**2. Minutes**\nResolved: That the minutes be signed.\n"


def attendance(block, apologies="There were none."):
    minutes = minutes_of(HEAD + block + "\n" + ITEMS.format(apologies=apologies))
    return [(e.person.name, e.status, e.role) for e in minutes.attendance]


def test_a_chair_from_another_council_is_no_visitor():
    present = "Present: Cllr Ann Ash (Chair) (WCC), Cllr Bo Elm, Cllr Cy Oak, Cllr Di Yew"
    assert attendance(present)[0] == ("Ann Ash", "present", "chair")


@pytest.mark.parametrize(
    "block",
    [
        "Present: Cllrs. Ash (Chairman), Elm (Vice Chariman) and Oak",
        "PRESENT\nCllr. Ash (Chairman)\nCllr. Elm (Vice-Chairman)\nCllr. Oak",
        "Present:\nCouncillors\nAsh (Chair)\nElm (Vice-Chair)\nOak",
        "Members Present:-\nCouncillors: Ash (Chair), Elm (Vice-Chair),\nand Oak",
    ],
)
def test_members_as_prose_list_or_column(block):
    assert attendance(block) == [
        ("Ash", "present", "chair"),
        ("Elm", "present", "vice_chair"),
        ("Oak", "present", None),
    ]


def test_a_table_of_names():
    minutes = minutes_of(
        HEAD,
        table(["Members Present", ""], ["Councillor Ann Ash (Chairman)", "Councillor Ben Elm"], ruled=True),
        ITEMS.format(apologies="There were none."),
    )
    assert [(e.person.name, e.role) for e in minutes.attendance] == [("Ann Ash", "chair"), ("Ben Elm", None)]


def test_a_post_distinguishes_officers_from_visitors():
    found = attendance(
        "Present: Cllrs Ash and Elm\nIn attendance: Jo Oak (Head of Parks), Cllr Yew (Cabinet Member for Parks)\n"
        "Also present: Cllr Fir and Pat Lime (Town Clerk)"
    )
    assert [(name, status) for name, status, _ in found] == [
        ("Ash", "present"), ("Elm", "present"), ("Jo Oak", "officer"), ("Yew", "also_present"), ("Fir", "also_present"),
        ("Pat Lime", "officer"),
    ]  # fmt: skip


def test_a_clerk_among_the_members_is_an_officer():
    found = attendance("Present: Miss Jane Ash, Mr Tom Elm, Councillors, and Mrs Sue Oak, Clerk")
    assert [(name, status) for name, status, _ in found] == [
        ("Miss Jane Ash", "present"), ("Mr Tom Elm", "present"), ("Mrs Sue Oak", "officer"),
    ]  # fmt: skip


def test_sublabels_under_apologies_are_not_present():
    found = attendance("Present: Cllrs Ash and Elm\nApologies:\nSchool members: Jane Fir and Tom Oak")
    assert ("Jane Fir", "apologies", None) in found
    assert all(status != "present" for name, status, _ in found if name in ("Jane Fir", "Tom Oak"))


def test_in_attendance_means_present_if_there_is_no_other_list():
    found = attendance("Councillors Ash, Elm and Fir were in attendance.\nMr Reed, Clerk, was in attendance.")
    assert [status for _, status, _ in found] == ["present", "present", "present", "officer"]


def test_a_contact_is_not_an_attendee():
    found = attendance("Present: Cllrs Ash and Elm\nContact the Clerk: Jane Roe, 01234 567890")
    assert [name for name, _, _ in found] == ["Ash", "Elm"]


@pytest.mark.parametrize(
    "text",
    [
        "Apologies were received from Cllr Yew.",
        "Cllr Yew.",
        "Cllr Yew had sent his apologies.",
        "Apologies: Cllr Yew (ill)",
    ],
)
def test_apologies_in_an_item(text):
    assert ("Yew", "apologies", None) in attendance("Present: Cllrs Ash and Elm", text)


@pytest.mark.parametrize(
    "text", ["There were no apologies, every Member having come.", "None.", "The clerk apologised to Cllr Ash."]
)
def test_no_apologies(text):
    assert all(status != "apologies" for _, status, _ in attendance("Present: Cllrs Ash and Elm", text))


def test_substitutes():
    minutes = minutes_of(
        HEAD + "Present: Cllrs Ash, Elm and Oak\nCllr Oak would be substituting, with a vote, for Cllr Yew.\n"
        + ITEMS.format(apologies="Apologies were received from Cllr Yew. Cllr Fir attended as substitute.")
    )  # fmt: skip
    replaced = {e.person.name: e.substituting_for.name for e in minutes.attendance if e.substituting_for}
    assert replaced == {"Oak": "Yew", "Fir": "Yew"}
    assert [e.status for e in minutes.attendance if e.person.name == "Yew"] == ["apologies"]


def test_remote_attendance_of_a_member_listed_as_present_is_one_entry():
    found = attendance("Present: Cllrs Jane Ash and Elm", "Cllr J Ash and Cllr Yew attended virtually.")
    assert found == [("Jane Ash", "present", None), ("Elm", "present", None), ("Yew", "virtual", None)]


def test_apologies_and_remote_attendance():
    found = attendance(
        "Present: Cllrs Ash and Elm", "Cllr Yew had sent apologies but was attending this evening virtually."
    )
    assert ("Yew", "virtual", None) in found
    assert len(found) == 3


def test_contradictory_statements_are_both_kept():
    found = attendance("Present: Cllrs Ash and Elm", "Apologies were received from Cllr Elm.")
    assert [status for name, status, _ in found if name == "Elm"] == ["present", "apologies"]


def test_a_chair_elected_in_an_item():
    minutes = minutes_of(
        HEAD + "Present: Mr A Ash, Mr B Elm and Ms C Oak\n**1. Election of Chair**\n"
        "RESOLVED that Mr Elm be elected to Chair the meeting.\n**2. Apologies**\nThere were none.\n"
    )
    assert [e.role for e in minutes.attendance] == [None, "chair", None]


def test_people_only_mentioned_do_not_attend():
    found = attendance("Present: Cllrs Ash and Elm\nMr Jack Frost of Lane End spoke about the hedge.")
    assert [name for name, _, _ in found] == ["Ash", "Elm"]


def test_initials_and_a_surname_are_a_person_and_an_organisation_is_not():
    found = attendance("Present:\nD Bevan\nJ.R. Ash\nBBC Wales")
    assert [(name, status) for name, status, _ in found] == [("D Bevan", "present"), ("J.R. Ash", "present")]


def test_staff_of_other_organisations_are_not_officers() -> None:
    found = attendance(
        "Present: Cllrs Ash and Elm\nIn attendance: Jane Roe, Age UK; PC Dole (Police); Jo Oak, Head of Parks; "
        "Tom Fir (Yewbury District Council)"
    )
    assert [(name, status) for name, status, _ in found] == [
        *(("Ash", "present"), ("Elm", "present"), ("Jane Roe", "also_present"), ("PC Dole", "also_present")),
        *(("Jo Oak", "officer"), ("Tom Fir", "also_present")),
    ]


def test_initials_and_surnames_under_a_label():
    officers = "Officers: C Oak, S Yew and A Pine\n"
    found = attendance(f"Present: Cllrs Ash and Elm\n{officers}Also present: M Fir (Mill Trust), R Lime (Weir Trust)")
    assert [(name, status) for name, status, _ in found] == [
        ("Ash", "present"), ("Elm", "present"), ("C Oak", "officer"), ("S Yew", "officer"), ("A Pine", "officer"),
        ("M Fir", "also_present"), ("R Lime", "also_present"),
    ]  # fmt: skip


def test_one_post_in_the_plural_and_its_holders():
    text = "Present: Cllrs Ash and Elm\nIn attendance: Planning Officers (Mr J Oak and Mrs S Yew)\n"
    found = [(e.person.name, e.status, e.position) for e in minutes_of(HEAD, text + ITEMS).attendance]
    assert found[2:] == [("Mr J Oak", "officer", "Planning Officer"), ("Mrs S Yew", "officer", "Planning Officer")]


def test_rows_with_the_body_that_each_member_represents():
    rows = ["**Primary schools**", "Jane Ash (Chair), Tom Elm"], ["**Special schools**", "Fay Ibbotson"]
    minutes = minutes_of(HEAD, "**Present:**", table(*rows, ruled=False), ITEMS.format(apologies="There were none."))
    found = [(e.person.name, e.role) for e in minutes.attendance]
    assert found == [("Jane Ash", "chair"), ("Tom Elm", None), ("Fay Ibbotson", None)]
    assert [item.number for item in minutes.items] == ["1", "2"]


def test_a_clerk_in_the_letterhead_is_not_an_attendee():
    letterhead = "# Hazelmoor Parish Council\nClerk: Mrs J Oak, 4 The Street, Hazelmoor\n"
    text = "# Minutes of the meeting held on 3 March 2031\nPresent: Cllrs Ash and Elm\n"
    minutes = minutes_of(letterhead + text + ITEMS.format(apologies="There were none."))
    assert [e.person.name for e in minutes.attendance] == ["Ash", "Elm"]
    assert str(minutes.date) == "2031-03-03"


def test_a_post_belongs_to_the_name_on_its_own_line():
    mayor = "Present:\nThe Mayor, Councillor K Ash\nDeputy Mayor, Councillor R Elm\n"
    found = {e.person.name: e.position for e in minutes_of(HEAD, mayor + ITEMS).attendance}
    assert found.keys() == {"K Ash", "R Elm"}
    assert found["K Ash"] != "Deputy Mayor"


def test_lines_with_a_name_and_a_post_are_separate_entries():
    printed = ["Tom Ash, Chief Executive", "Katlin Huwe, Director of Legal Services", "Jane Elm, Clerk"]
    passage = working_copy(make_block(lines_of(lines(*printed), 1)))
    assert [part.text for part in split_lines([passage], margins_of([passage]))] == printed


@pytest.mark.parametrize(
    ("line", "name", "position"),
    [
        ("Olu Birch Secretary", "Olu Birch", "Secretary"),
        ("Zofia Elm Member of the Public (ZE)", "Zofia Elm", "Member of the Public"),
        ("Mrs A Ash Parish Clerk", "Mrs A Ash", "Parish Clerk"),
    ],
)
def test_a_post_directly_after_the_name(line: str, name: str, position: str) -> None:
    (one,) = minutes_of(HEAD, f"Present:\n{line}\n{ITEMS}").attendance
    assert (one.person.name, one.position) == (name, position)


def test_namesakes_with_initials_after_a_comma() -> None:
    found = attendance("Present: Councillors Ash, Brown, G, Brown, L and Elm", "From Councillor Fir, K.")
    assert [name for name, _, _ in found] == ["Ash", "Brown, G", "Brown, L", "Elm", "Fir, K"]


def test_the_elected_chair_may_be_named_without_a_title() -> None:
    text = (
        "Present:\nOlu Birch\nZofia Elm\n**1. Election**\nOn a vote being taken Zofia Elm was appointed as Convener.\n"
    )
    assert [(e.person.name, e.role) for e in minutes_of(HEAD + text).attendance] == [
        ("Olu Birch", None),
        ("Zofia Elm", "chair"),
    ]


def test_leaving_early_is_not_absence() -> None:
    found = attendance("Present: Cllrs Ash and Elm", "Apologies were received from Cllr Elm who had to leave early.")
    assert found == [("Ash", "present", None), ("Elm", "present", None)]


def names_by_status(text: str) -> dict[str, list[str]]:
    """The names by status in the lines between the title and the first item."""
    found: dict[str, list[str]] = {}
    for name, status, _ in attendance(text):
        found.setdefault(status, []).append(name)
    return found


@pytest.mark.parametrize(
    ("text", "names"),
    [
        (
            "Present: Cllrs Ash, Elm and Fir. County Councillor Ann Oak was in attendance with 14 members of the public.",
            {"present": ["Ash", "Elm", "Fir"], "also_present": ["Ann Oak"]},
        ),
        (
            "Present: Cllrs Ash and Elm\nDistrict Cllrs Oak and Yew were present\nClerk, Mrs S Fir and Assistant Clerk, Mrs R Pine were present",
            {"present": ["Ash", "Elm"], "also_present": ["Oak", "Yew"], "officer": ["Mrs S Fir", "Mrs R Pine"]},
        ),
        (
            "Cllrs B Ash, D Elm (Town Mayor) and N Fir\nC Oak, Acting Town Clerk",  # under the title, without a label
            {"present": ["B Ash", "D Elm", "N Fir"], "officer": ["C Oak"]},
        ),
        (
            "Sederunt: Chair Olu Ash (OA), Treasurer Zofia Elm (ZE), Wei Fir\nMembers of public: Mrs Oak, Ida Yew",
            {"present": ["Olu Ash", "Zofia Elm", "Wei Fir"], "also_present": ["Mrs Oak", "Ida Yew"]},
        ),
        (
            "Attendees: Cllr G. Ash (Chairman) Cllr C. Elm Mrs J. Oak (Clerk)\nAwards: Ida Yew, Bo Pine",
            {"present": ["G. Ash", "C. Elm"], "officer": ["Mrs J. Oak"]},
        ),
        (
            "Present:\nOlu Ash Convener\nZofia Smith Member (ZS)\nClerk: Ida Yew\ne'mail: clerk@hazelmoor.example",
            {"present": ["Olu Ash", "Zofia Smith"], "officer": ["Ida Yew"]},
        ),
        (
            "Present CHAIRMAN: CLLR O. ASH VICE CHAIRMAN: CLLR B. ELM\nApologies: Z.Fir,I.Yew. Agreed that both be excused.",
            {"present": ["O. ASH", "B. ELM"], "apologies": ["Z. Fir", "I. Yew"]},
        ),
        (
            "The meeting was chaired by Mrs Ida Yew. Also present were Cllr Ash, Flt Sgt Olu Elm and Mr Wei Fir.",
            {"present": ["Mrs Ida Yew"], "also_present": ["Ash", "Flt Sgt Olu Elm", "Mr Wei Fir"]},
        ),
        (
            "Present: Olu Ash OA, Zofia Elm ZE\nApologies: Messrs W Fir, B Oak, Ida Yew, S",
            {"present": ["Olu Ash", "Zofia Elm"], "apologies": ["W Fir", "B Oak", "Ida Yew"]},
        ),
        (
            "Present: Olu Ash (OA) Zofia Elm (Head Teacher), Members of the public: Wei Fir.\nZofia Elm chaired the meeting.\n"
            "Bo Pine\nThe death of a former member was noted with sadness.",
            {"present": ["Olu Ash", "Zofia Elm"], "also_present": ["Wei Fir"]},
        ),
        (
            "Present\nCouncillors O Ash (Chair), Z Elm Clerk W Fir\nMr & Mrs Oak and Mr B Pine",
            {"present": ["O Ash", "Z Elm"], "officer": ["W Fir"], "also_present": ["Mr Oak", "Mrs Oak", "Mr B Pine"]},
        ),
        (
            "Present: O. Ash (OA); Z. Elm (ZE)\nIn attendance: W. Fir (WF) Ward Councillor; the Clerk, County Councillor Oak\n"
            "Members absent: I. Yew (apologies), B. Pine",
            {"present": ["O. Ash", "Z. Elm"], "also_present": ["W. Fir", "Oak"], "apologies": ["I. Yew"], "absent": ["B. Pine"]},
        ),
        (
            "Those attending: Cllr Ash, Cllr Elm, Mrs J Oak (Clerk) and 5 members of the public",
            {"present": ["Ash", "Elm"], "officer": ["Mrs J Oak"]},
        ),
        (
            "Present: Olu Ash (OA), Zofia Elm (ZE) Wei Fir (WF). Parish Clerk: Ida Yew In attendance: two residents",
            {"present": ["Olu Ash", "Zofia Elm", "Wei Fir"], "officer": ["Ida Yew"]},
        ),
        (
            "Councillors present: Cllr A Ash; Cllr B Elm Others present: Ida Yew, Clerk Absent: Cllr Fir",
            {"present": ["A Ash", "B Elm"], "officer": ["Ida Yew"], "absent": ["Fir"]},
        ),
        (
            "Present: Olu Ash, together with the Clerk, Ida Yew\nApologies Wei Fir, Cllrs Oak and Elm, and Bo Elm",
            {"present": ["Olu Ash"], "officer": ["Ida Yew"], "apologies": ["Wei Fir", "Oak", "Elm", "Bo Elm"]},
        ),
        (
            "Present: Councillors Ash, Elm and Fir. Mrs Oak (Clerk).\nCounty Councillor: Ida Yew",
            {"present": ["Ash", "Elm", "Fir"], "officer": ["Mrs Oak"], "also_present": ["Ida Yew"]},
        ),
        (
            "Present: Mayor Olu Ash Councillors Zofia Elm and Wei Fir\nSpeaker: Ida Yew\nRegrets: Councillor Bo Pine",
            {"present": ["Olu Ash", "Zofia Elm", "Wei Fir"], "also_present": ["Ida Yew"], "apologies": ["Bo Pine"]},
        ),
        (
            "Present: Cllrs Ash, Elm and Fir, the Clerk and two residents\nAlso present: local resident Ida Yew, Bo Pine representing Hazelmoor Trust",
            {"present": ["Ash", "Elm", "Fir"], "also_present": ["Ida Yew", "Bo Pine"]},
        ),
        (
            "Councillor Ash (in the Chair)\nCouncillors Elm, Fir and Oak",
            {"present": ["Ash", "Elm", "Fir", "Oak"]},
        ),
        (
            "Present: Olu Ash, Zofia Elm, Ida Yew, Wei Fir Bo Pine\nIn attendance: PC Ann Oak; Sue Lime, Clerk\n"
            "Wei Fir thanked the police.",
            {"present": ["Olu Ash", "Zofia Elm", "Ida Yew", "Wei Fir", "Bo Pine"], "also_present": ["PC Ann Oak"], "officer": ["Sue Lime"]},
        ),
        (
            "Present: Councillors Ash and Elm\nOfficials in attendance:\n"
            "Chief Executive (Mr A Elm), Director, Support Services (Ms B Fir)",
            {"present": ["Ash", "Elm"], "officer": ["Mr A Elm", "Ms B Fir"]},
        ),
        (
            "Present: Cllr Ash (Chairman)\nCouncillors Elm (Vice-Chairman), Mrs Fir, Oak, Dr Yew and Pine\nB Lime, HDC",
            {"present": ["Ash", "Elm", "Mrs Fir", "Oak", "Dr Yew", "Pine"], "also_present": ["B Lime"]},
        ),
        (
            "Present: Cllr Ash (Chair), Ida Yew (Minute Secretary), Olu Elm (Police), Wei Fir (HCC), Bo Pine, Sue Lime, Cllr Oak",
            {"present": ["Ash", "Ida Yew", "Olu Elm", "Bo Pine", "Sue Lime", "Oak"], "also_present": ["Wei Fir"]},  # few are councillors
        ),
        (
            "Present:\nHazelmoor - Mr Ash, Mrs Elm\nFirside - Miss Fir\nNon-Members of Committee: Councillor Yew",
            {"present": ["Mr Ash", "Mrs Elm", "Miss Fir"], "also_present": ["Yew"]},
        ),
        (
            "There were three parishioners present. Councillors Ash, Elm, Fir (In the Chair) and the Clerk – Ida Yew",
            {"present": ["Ash", "Elm", "Fir"], "officer": ["Ida Yew"]},
        ),
        (
            "Present: The Mayor, Cllr D. Ash (DA) in the Chair\nCouncillors Z Elm, W Fir and Nia F. Oak Also PCSO Ida Yew\n"
            "NB: Cllr DA joined the meeting at 7.45pm.",
            {"present": ["D. Ash", "Z Elm", "W Fir", "Nia F. Oak", "PCSO Ida Yew"]},
        ),
        (
            "Present: Chairman: Cllr Mrs Ash  Councillors: Mrs Elm, Fir, Oak\n(Absent from meeting without apologies: Cllr Pine)\n"
            "Also present: Highland Councillor Ida Yew\nPolice Scotland: PCs Bo Lime, Sue Holly",
            {"present": ["Mrs Ash", "Mrs Elm", "Fir", "Oak"], "absent": ["Pine"], "also_present": ["Ida Yew", "Bo Lime", "Sue Holly"]},
        ),
        (
            "YN BRESENNOL: Y Cynghorydd T. Onnen (Cadeirydd)\nY Cynghorydd G.Ll. Llwyfen\n"
            "Ymddiheuriadau gan / Apologies from Cyng. / Cllrs. P. Derwen a/and H. Celyn",
            {"present": ["T. Onnen", "G.Ll. Llwyfen"], "apologies": ["P. Derwen", "H. Celyn"]},
        ),
        (
            "Present: Olu Ash-Chairman (OA), Zofia Elm (ZE)\nParish Clerk/Responsible Financial Officer: Ida Yew",
            {"present": ["Olu Ash", "Zofia Elm"], "officer": ["Ida Yew"]},
        ),
        (
            "Present: Cllrs Ash, Elm and (Wei Fir - replaced Bo Oak)\nClIr Yew\nOlu Pine - local resident",
            {"present": ["Ash", "Elm", "Wei Fir", "Yew", "Olu Pine"]},
        ),
        (
            "Present:\nAnn Ash (AA)\nBo Elm (BE)*\n**1. Welcome**\n*Apologies were received from Bo Elm.",
            {"present": ["Ann Ash"], "apologies": ["Bo Elm"]},
        ),
        (
            "Present: Chair: A Ash: Secretary: B Elm: Treasurer: C Fir",
            {"present": ["A Ash", "B Elm", "C Fir"]},
        ),
        (
            "Present: Ann Ash (Chair) Bo Elm (Secretary) Cy Fir, Di Oak, Ed Yew (Head Teacher) Flo Box",
            {"present": ["Ann Ash", "Bo Elm", "Cy Fir", "Di Oak", "Ed Yew", "Flo Box"]},
        ),
        (
            "Present: Cllrs Ann Ash and Bo Elm\nApologies:\nCy & Di Fir\nMr & Mrs Ed Yew",
            {"present": ["Ann Ash", "Bo Elm"], "apologies": ["Cy Fir", "Di Fir", "Mr Ed Yew", "Mrs Ed Yew"]},
        ),
        known_limit(
            "Present: Cllrs Ann Ash, Bo Elm (Acting Clerk)",
            {"present": ["Ann Ash", "Bo Elm"]},
            reason="A councillor who acts as clerk is an officer if the title is printed once for the whole list.",
        ),
        known_limit(
            "Present: Cllrs Ash and Elm\nQuay Marine Ltd\nTom Reed (Project Manager)",
            {"present": ["Ash", "Elm"], "also_present": ["Tom Reed"]},
            reason="A visitor with a job title is an officer if their organisation is only a heading above them.",
        ),
        known_limit(
            "Present: Cllrs Ash and Elm\nCllr Oak (Quay Ward)",
            {"present": ["Ash", "Elm"], "also_present": ["Oak"]},
            reason="A ward member who is printed below the committee without a label is listed as present.",
        ),
        known_limit(
            "Present: Ann Ash (Chair), Bo Elm, Tom Reed (Finance Manager)",
            {"present": ["Ann Ash", "Bo Elm"], "officer": ["Tom Reed"]},
            reason="If a list calls nobody 'Councillor', an officer other than the clerk can be taken for a member, "
            "because the members of a board have job titles too. A profile's [posts] corrects this.",
        ),
    ],
)  # fmt: skip
def test_wordings_of_attendance(text: str, names: dict[str, list[str]]) -> None:
    assert names_by_status(text) == names


@pytest.mark.parametrize(
    ("heading", "text", "roles"),
    [
        ("Election of Chairman", "Cllr Ash was proposed by Cllr Elm, seconded by Cllr Fir and duly elected.", ["chair", None, None]),
        ("Election of Chairman", "Cllr Ash proposed Cllr Elm, seconded by Cllr Fir. Cllr Elm was elected.", [None, "chair", None]),
        ("Membership", "RESOLVED that Cllr Elm would be Chair for the purposes of the meeting.", [None, "chair", None]),
        ("Vice Chairman", "It was RESOLVED to elect Cllr Fir as Vice Chairman.", [None, None, "vice_chair"]),
        ("Election of Chair", "Cllr Ash proposed Cllr Elm, seconded by Cllr Fir, and all were in favour.", [None, "chair", None]),
        ("Vice Chair", "Cllr Elm was proposed by Cllr Ash. Nobody else stood.", [None, "vice_chair", None]),
        ("Officers", "Cllr Ash was elected Chairman and Cllr Fir Vice Chairman.", ["chair", None, "vice_chair"]),
        ("Election of Chairman", "Proposed by Cllr Ash, seconded by Cllr Elm and duly elected.", [None, None, None]),
    ],
)  # fmt: skip
def test_the_person_elected_is_chair_and_not_the_mover(heading: str, text: str, roles: list[str | None]) -> None:
    minutes = minutes_of(f"{HEAD}Present: Cllrs Ash, Elm and Fir\n**1. {heading}**\n{text}\n")
    assert [entry.role for entry in minutes.attendance] == roles


def test_untitled_names_in_sentences_on_attendance() -> None:
    text = "Present: Olu Ash, Zofia Elm\nZofia Elm chaired the meeting.\nNot in attendance: Wei Fir"
    assert attendance(text, "Wei Fir had sent his apologies.") == [
        ("Olu Ash", "present", None),
        ("Zofia Elm", "present", "chair"),
        ("Wei Fir", "apologies", None),
    ]


@pytest.mark.parametrize(
    "text",
    [
        "1. Committee members present were: Olu Ash (chair), Zofia Elm and Wei Fir.",
        "1. Sederunt: Chair Olu Ash (OA), Zofia Elm (ZE), Wei Fir\nChair reminded everybody of the rules.",
        "1. Welcome\nMembers present were: Olu Ash (chair), Zofia Elm and Wei Fir.",
        "Present:\n1. Olu Ash (chair)\n2. Zofia Elm\n3. Wei Fir",
    ],
)
def test_attendance_in_a_numbered_paragraph(text: str) -> None:
    items = "2. Minutes of the last meeting\nThey were approved.\n3. Planning\nThere were no applications.\n"
    found = minutes_of(f"{HEAD}{text}\n{items}").attendance
    assert [(one.person.name, one.role) for one in found] == [
        ("Olu Ash", "chair"),
        ("Zofia Elm", None),
        ("Wei Fir", None),
    ]


@pytest.mark.parametrize(
    ("rows", "people"),
    [
        (
            (["Present", "In attendance", "Apologies"], ["Cllr Ash (Chair)", "Ida Yew, Clerk", "Cllr Oak"], ["Cllr Elm", "", ""]),
            [("Ash", "present", "chair"), ("Elm", "present", None), ("Ida Yew", "officer", None), ("Oak", "apologies", None)],
        ),
        (
            (["Name", "Role"], ["Olu Ash", "Chair"], ["Zofia Elm", "Member"], ["Ida Yew", "Clerk"]),
            [("Olu Ash", "present", "chair"), ("Zofia Elm", "present", None), ("Ida Yew", "officer", None)],
        ),
    ],
)  # fmt: skip
def test_a_table_is_read_by_its_columns(rows: tuple[list[str], ...], people: list[tuple[str, str, str | None]]) -> None:
    minutes = minutes_of(HEAD, "**Present**", table(*rows, ruled=True), ITEMS.format(apologies="There were none."))
    assert [(one.person.name, one.status, one.role) for one in minutes.attendance] == people


def test_the_chair_of_another_body_is_not_in_the_chair() -> None:
    text = (
        "Present: Olu Ash (Chair, Hazelmoor Residents Association), Zofia Elm (ZE, Vice Chair and Treasurer), Wei Fir"
    )
    assert attendance(f"{text}\nThe Chairman, Wei Fir, welcomed everybody.") == [
        ("Olu Ash", "present", None),
        ("Zofia Elm", "present", "vice_chair"),
        ("Wei Fir", "present", "chair"),
    ]
    assert attendance(
        "Present: Cllrs Ash and Elm\nCllr Elm, as Chairman of the Council, spoke of a former member."
    ) == [
        ("Ash", "present", None),
        ("Elm", "present", "chair"),
    ]


@pytest.mark.parametrize(
    "text",
    [
        "Croesawodd y Cyng. Gwen Ash y Cynghorwyr i’r cyfarfod.",
        "Cllr Ash said that she would be unable to attend the next meeting.",
    ],
)
def test_not_everyone_named_under_apologies_is_absent(text: str) -> None:
    minutes = minutes_of(
        "Minutes of Alder Parish Council held on 5 March 2018\nPRESENT: Councillors Gwen Ash, Bo Beech and Al Elm\n"
        f"**1. Welcome and apologies**\n{text}\n**2. Finance**\nThe accounts were noted."
    )
    assert [one.status for one in minutes.attendance] == ["present"] * 3


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Present. Cllrs.Ann Ash, Bo Elm, Cy Oak", {"present": ["Ann Ash", "Bo Elm", "Cy Oak"]}),
        ("Present: Cllr's Ann Ash, Bo Elm, Cy Oak", {"present": ["Ann Ash", "Bo Elm", "Cy Oak"]}),
        ("Present: Cllr Ash, Elm, Oak.", {"present": ["Ash", "Elm", "Oak"]}),
        ("Present: A. Ash - Chairman: Mrs. Elm: C. Oak : D. Fir together with 2 members of the public.", {"present": ["A. Ash", "Mrs. Elm", "C. Oak", "D. Fir"]}),
        (
            "Attendance: Cllr Ann Ash AA Chair Cllr Bo Elm BE Cllr Cy Oak CO Ida Yew IY Parish Clerk\n"
            "Also, in attendance: Cllr Di Fir Borough Council of Alder Holt and Hazel Moor Mr Hal Box Tree Warden",
            {"present": ["Ann Ash", "Bo Elm", "Cy Oak"], "officer": ["Ida Yew", "Mr Hal Box"], "also_present": ["Di Fir"]},
        ),
        (
            "Attendance: Chairman A Ash Vice Chairman Mrs B Elm Councillors Mrs C Oak Mr D Fir Parish Clerk Mrs I Yew",
            {"present": ["A Ash", "Mrs B Elm", "Mrs C Oak", "Mr D Fir"], "officer": ["Mrs I Yew"]},
        ),
        (
            "Present: Cllrs Ash and Elm\nIn attendance: District Councillor, Di Fir Clerk, Ida Yew",
            {"present": ["Ash", "Elm"], "also_present": ["Di Fir"], "officer": ["Ida Yew"]},
        ),
        (
            "Chairman A. Ash\nVice Chairman B. Elm\nParish Councillor C. Oak\nMrs D. Fir\nH. Box\nI. Yew (WDC)",
            {"present": ["A. Ash", "B. Elm", "C. Oak", "Mrs D. Fir", "H. Box"], "also_present": ["I. Yew"]},
        ),
        (
            "Present: Councillors Dean Lord, Tom Mayor, Major Singh and Carol Warden",
            {"present": ["Dean Lord", "Tom Mayor", "Major Singh", "Carol Warden"]},
        ),
        ("Present: Ann Ash (Chair) – Bo Elm – Cy Oak", {"present": ["Ann Ash", "Bo Elm", "Cy Oak"]}),
        ("Present: Cllrs Ash, Elm and Oak; apologies from Cllr Fir", {"present": ["Ash", "Elm", "Oak"], "apologies": ["Fir"]}),
        ("Present: Cllrs Ash, Elm Apologies Cllr Fir In attendance Ida Yew (Clerk)", {"present": ["Ash", "Elm"], "apologies": ["Fir"], "officer": ["Ida Yew"]}),
        ("Present were Ann Ash, Bo Elm and Cy Oak, with Ida Yew as clerk. Ann Ash was in the chair.", {"present": ["Ann Ash", "Bo Elm", "Cy Oak"], "officer": ["Ida Yew"]}),
        ("Present: Cllr Ash, Northfield; Cllr Elm, Southfield; Cllr Oak, Eastfield", {"present": ["Ash", "Elm", "Oak"]}),
        ("Present: Councillors Ash, Mayor, Elm and Oak", {"present": ["Ash", "Elm", "Oak"]}),
        ("Officers: Ida Yew, Solicitor, Hal Box, Grant Funding Project Officer, Eve Pine", {"officer": ["Ida Yew", "Hal Box", "Eve Pine"]}),
        ("Officers: Ida Yew – Director Place Shaping, Hal Box – Team Leader Major Sites", {"officer": ["Ida Yew", "Hal Box"]}),
        ("Present: Councillors Bishop, Lord, Mayor and Warden", {"present": ["Bishop", "Lord", "Mayor", "Warden"]}),
        ("Present: Ann Ash, Bo Elm, Carol Warden, Cy Oak", {"present": ["Ann Ash", "Bo Elm", "Carol Warden", "Cy Oak"]}),
    ],
)  # fmt: skip
def test_each_name_is_found_by_itself(text: str, names: dict[str, list[str]]) -> None:
    assert names_by_status(text) == names


@pytest.mark.parametrize(
    ("post", "status"),
    [
        ("Solicitor", "officer"), ("Barrister", "officer"), ("Financial Controller", "officer"),
        ("Cabinet Support Officer", "officer"), ("Assistant to the Mayor", "officer"), ("Treasurer", "present"),
        ("Executive Member for Legal Services", "present"), ("Police Support Officer", "also_present"),
        ("Reporter", "also_present"),
    ],
)  # fmt: skip
def test_the_kind_of_a_post_decides_the_status_among_councillors(post: str, status: str) -> None:
    assert attendance(f"Present: Cllr Ann Ash, Cllr Bo Elm, Di Yew ({post})")[-1] == ("Di Yew", status, None)


@pytest.mark.parametrize(
    ("text", "absent"),
    [
        ("Cllr Yew apologised as she was abroad. Cllr Fir was at work.", ["Yew", "Fir"]),
        ("Cllr Yew apologised for her absence as she was ill, Cllr Fir apologised for his absence and Ida Box sent her apology.", ["Yew", "Fir", "Ida Box"]),
        ("Cllr Ash apologised for the absence of Cllr Yew.", ["Yew"]),
        ("Apologies were received from Cllrs Yew, Ash who would be late, and Fir.", ["Yew", "Fir"]),
        ("Apologies were received from: Members Ida Yew and Hal Box and Councillor Di Fir.", ["Ida Yew", "Hal Box", "Di Fir"]),
        ("It was resolved to approve the absence of Cllr Yew.", ["Yew"]),
        ("Apologies were received fromCllr Yew and Cllr Fir.", ["Yew", "Fir"]),
        ("Received and accepted from Ida Yew and Di Fir.", ["Ida Yew", "Di Fir"]),
        ("Cllrs Yew and Fir were unable to be present.", ["Yew", "Fir"]),
        ("Cllr Yew has resigned. Mr Hal Box is the new auditor.", []),
        ("Cllr Ash was pleased that everybody had come.", []),
    ],
)  # fmt: skip
def test_reasons_for_absence(text: str, absent: list[str]) -> None:
    found = attendance("Present: Cllrs Ash and Elm", text)
    assert [name for name, status, _ in found if status == "apologies"] == absent


def test_lists_that_were_taken_for_titles() -> None:
    text = "**1. Present:A. Ash Chairman, B. Elm, C. Oak**\n**2. Apologies: D. Fir**\n**3. Roads**\nNoted.\n"
    found = [(one.person.name, one.status) for one in minutes_of(HEAD + text).attendance]
    assert found == [("A. Ash", "present"), ("B. Elm", "present"), ("C. Oak", "present"), ("D. Fir", "apologies")]


def test_the_subject_of_a_later_clause_is_not_absent() -> None:
    found = attendance(
        "Present: Cllrs Ash and Elm", "As the Chairman was absent it was agreed that Cllr Elm would preside."
    )
    assert [status for _, status, _ in found] == ["present", "present"]


def test_apologies_to_a_committee_whose_minutes_are_printed_later() -> None:
    business = "".join(f"**{number}. Roads**\nNoted.\n" for number in range(3, 8))
    items = ITEMS.format(apologies="Cllr Yew.") + business + "**8. Apologies**\nCllr Elm had sent an apology.\n"
    found = minutes_of(f"{HEAD}Present: Cllrs Ash and Elm\n{items}").attendance
    assert [one.person.name for one in found if one.status == "apologies"] == ["Yew"]


def test_a_list_under_any_last_heading_that_starts_with_the_chair() -> None:
    names = "- Ann Ash (Chair)\n- Bo Elm\n- Cy Fir\n- Di Oak\n- Eve Yew\n"
    minutes = minutes_of(f"{HEAD}**1. Roads**\nNoted.\n**2. Trees**\nNoted.\n**3. Around the table**\n{names}")
    assert [one.status for one in minutes.attendance] == ["present"] * 5


def test_lists_under_a_title_that_does_not_announce_them() -> None:
    text = (
        "**1. Report of the Warden**\nPresent: Cllrs Ash, Elm and Oak\n"
        "**2. To receive apologies for absence Apologies were accepted from Cllr Yew**\n**3. Roads**\nNoted.\n"
    )
    assert [one.status for one in minutes_of(HEAD + text).attendance] == ["present", "present", "present", "apologies"]


def test_a_representative_who_sends_apologies_does_not_end_their_list():
    people = minutes_of(THREE_PRESENT, "Apologies: Jo Fir - Tenant Representative", "Al Box", TWO_ITEMS).attendance
    assert [entry.person.name for entry in people if entry.status == "apologies"] == ["Jo Fir", "Al Box"]


def test_the_representative_of_another_body_continues_the_list():
    people = minutes_of(
        THREE_PRESENT, "The representative of the Harbour Users' Association: Cllr Yew", TWO_ITEMS
    ).attendance
    assert [entry.person.name for entry in people if entry.status == "present"] == ["Ash", "Elm", "Oak", "Yew"]


@pytest.mark.parametrize(
    ("line", "statuses"),
    [
        ("Present: All members except Cllr Elm", {"Elm": "absent"}),
        ("Present:\nAll councillors, apart from Cllrs Elm and Oak", {"Elm": "absent", "Oak": "absent"}),
        ("All members were present with the exception of Cllr Elm.", {"Elm": "absent"}),
        ("Present: All members (except Cllr Elm)", {"Elm": "absent"}),
        ("Present: All Members of the Parks Committee except:\nCllr Elm", {"Elm": "absent"}),
        ("Present: Everyone except Cllr Elm, who had sent apologies.", {"Elm": "apologies"}),
        ("Present: All members except Cllr Elm. Clerk: Jo Fir", {"Elm": "absent", "Jo Fir": "officer"}),
        ("Present: All members except Cllr Elm\nApologies: Cllr Elm", {"Elm": "apologies"}),
        ("Present: All members except Cllr Elm, who arrived late.", {}),
        ("Present: All members except Cllr Elm\nJo Fir (Clerk)", {"Elm": "absent", "Jo Fir": "officer"}),
        ("Present: All members except Cllr Elm, plus Jo Fir (Clerk)", {"Elm": "absent", "Jo Fir": "officer"}),
        ("Present: All members except Cllr Elm and\nCllr Oak", {"Elm": "absent", "Oak": "absent"}),
        ("All members attended remotely except Cllr Elm.", {}),
        ("Present: All members except for item 4: Cllr Elm", {"Elm": "present"}),
        ("All members voted for a break except Cllr Elm.", {}),
    ],
)
def test_an_exception_to_those_present_was_not_there(line, statuses):
    assert [(name, status) for name, status, _ in attendance(f"Chair: Cllr Ash\n{line}")[1:]] == list(statuses.items())


@pytest.mark.parametrize(
    ("ending", "statuses"),
    [(":\nCllr Elm\nCllr Oak", ["absent", "absent"]), (" Cllr Elm. In attendance: Di Fir", ["absent", "also_present"])],
)
def test_an_exception_may_start_the_attendance(ending, statuses):
    assert [status for _, status, _ in attendance(f"Present: All members except{ending}")] == statuses


def test_the_substitute_for_an_exception_is_present():
    found = attendance(f"{THREE_PRESENT}\nAll members were present except Cllr Yew, who was substituted by Cllr Fir.")
    assert [name for name, status, _ in found if status == "present"] == ["Ash", "Elm", "Oak", "Fir"]
