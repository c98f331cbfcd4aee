# ruff: noqa: E501  (one printed form a row)
"""Apologies, substitutes and names as the items of principal councils word them."""

import pytest

from tests.extractors.minutes.attendance.build import expected, summary
from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.samples import THREE_PRESENT, TWO_ITEMS

HEAD = "# Hazelmoor District Council\nMinutes of the meeting held on 3 March 2031\n"
PRESENT = "Present: Councillors Ann Ash (Chair), Bo Elm and Cy Fir\n"
LAST = "**2. Minutes**\nResolved: That the minutes be signed."


def changes(title, *body):
    """What an item adds to the attendance of Ann Ash, Bo Elm and Cy Fir."""
    found = summary(minutes_of(HEAD + PRESENT + f"**1. {title}**", *body, LAST))
    found["present"] = [name for name in found["present"] if name not in ("Ann Ash*", "Bo Elm", "Cy Fir")]
    return {status: names for status, names in found.items() if names}


@pytest.mark.sweep(every=7)
@pytest.mark.parametrize(
    ("text", "people"),
    [
        ("Apologies for inability to attend were reported from Alderman Oak and Councillors Yew, Box and Moss.", "apologies: Oak / Yew / Box / Moss"),
        ("Apologies were intimated on behalf of Mr D Oak and Mrs E Yew.", "apologies: Mr D Oak / Mrs E Yew"),
        ("Apologies for absence had been received from Councillors Oak, E Yew, H Yew and Box.", "apologies: Oak / E Yew / H Yew / Box"),
        ("Apologies were received for Councillor D. Oak, Deputy Leader/Cabinet Member Parks & Trees, and the Interim Director of Schools.", "apologies: D. Oak"),
        ("There were apologies from Councillors Di Oak MBE (on civic duty), and Eve Yew; and for lateness from Councillors Bo Elm and Cy Fir.", "apologies: Di Oak / Eve Yew"),
        ("Apologies for lateness were received from Councillor Bo Elm and for absence from Councillor Di Oak.", "apologies: Di Oak"),
        ("Apologies were received from Councillor Di Oak and apologies for lateness from Councillor Bo Elm.", "apologies: Di Oak"),
        ("Apologies were received from Councillors Di Oak and Bo Elm (for lateness).", "apologies: Di Oak"),
        ("Councillor Bo Elm gave his apologies for having to leave the meeting for a while.", ""),
        ("Apologies for lateness were received from Councillors Bo Elm and Cy Fir.", ""),
        ("Councillor Di Oak did not send apologies.", "absent: Di Oak"),
        ("Apologies came from Cllr Eve Yew but Cllr Di Oak had not sent apologies.", "apologies: Eve Yew | absent: Di Oak"),
        ("Apologies were also received from Councillor Di Oak, who was unwell, and Councillor Eve Yew.", "apologies: Di Oak / Eve Yew"),
        ("Apologies were received from Deputy Di Oak, Hal Box, Alderman Sir Tom Reed and Alderwoman Eve Yew.", "apologies: Di Oak / Hal Box / Sir Tom Reed / Eve Yew"),
        ("Apologies were received from the Chairman Di Oak, Deputy Chairman Eve Yew and Hal Box.", "apologies: Di Oak / Eve Yew+ / Hal Box"),
        ("Apologies were received from The Revd Dr Tom Reed, Hal Box and Councillor Di Oak (Borough of Alder).", "apologies: The Revd Dr Tom Reed / Hal Box / Di Oak"),
        ("The following apologies for absence were received:-\nCouncillor D. Oak;\nCouncillor E. Yew; and\nHead of Parks", "apologies: D. Oak / E. Yew"),
        ("Apologies were noted from the following members:\n- Cllr Di Oak\n- Cllr Eve Yew", "apologies: Di Oak / Eve Yew"),
        ("Councillors Di Oak, Eve Wyn Yew and Hal O’Box.", "apologies: Di Oak / Eve Wyn Yew / Hal O’Box"),
        ("1.1 Apologies for absence were received from Councillor Oak.\n1.2 The Chair welcomed everybody.", "apologies: Oak"),
        ("It was noted that apologies for absence had been submitted by Councillors Oak and Yew.", "apologies: Oak / Yew"),
        ("RESOLVED: That the apologies of Councillors Oak and Yew be noted.", "apologies: Oak / Yew"),
        ("Councillors Oak and Yew had sent their apologies.", "apologies: Oak / Yew"),
        ("Apologies were received from Councillors D and E Oak.", "apologies: D Oak / E Oak"),
        ("Apologies were received from Councillors Hal al-Box, Di d’Oak and Eve van den Yew.", "apologies: Hal al-Box / Di d’Oak / Eve van den Yew"),
        ("Apologies were received from Councillor Di Oak. Councillor Eve Yew joined the meeting remotely.", "apologies: Di Oak | virtual: Eve Yew"),
        ("Apologies were received from Councillor Di Oak, and Councillor Eve Yew attended the meeting online.", "apologies: Di Oak | virtual: Eve Yew"),
        ("Apologies were received from Councillor Di Oak, who joined the meeting remotely.", "virtual: Di Oak"),
        ("No apologies were received, as all members were present.", ""),
        ("Apologies were received from Councillor Di Oak, with Councillor Bo Elm substituting.", "apologies: Di Oak | present: Bo Elm>Di Oak"),
        ("Apologies were received from Councillor Di Oak and Councillor Bo Elm attended as her substitute.", "apologies: Di Oak | present: Bo Elm>Di Oak"),
        ("Apologies were received from Councillor Di Oak, who was substituted by Councillor Bo Elm.", "apologies: Di Oak | present: Bo Elm>Di Oak"),
        ("Apologies were received from Councillors Di Oak (substituted by Councillor Bo Elm) and Eve Yew.", "apologies: Di Oak / Eve Yew | present: Bo Elm>Di Oak"),
        ("Apologies were received from Councillor Di Oak (Councillor Bo Elm substituting) and Councillor Eve Yew.", "apologies: Di Oak / Eve Yew | present: Bo Elm>Di Oak"),
        ("Apologies were received from Di Oak and Eve Yew, for whom Bo Elm and Cy Fir substituted respectively.", "apologies: Di Oak / Eve Yew | present: Bo Elm>Di Oak / Cy Fir>Eve Yew"),
        ("Apologies were received from Councillors Oak and Yew. Councillors Elm and Fir attended as substitutes.", "apologies: Oak / Yew | present: Bo Elm>Oak / Cy Fir>Yew"),
        ("Apologies were received from Councillors Oak, Yew and Box, with Councillor Elm substituting for Councillor Yew.", "apologies: Oak / Yew / Box | present: Bo Elm>Yew"),
        ("Apologies were received from Councillor Oak. Councillor Elm confirmed he was attending as a substitute for Councillor Oak.", "apologies: Oak | present: Bo Elm>Oak"),
        ("An apology was received from Tom Reed (Director, Finance) with Ida Moss (Deputy Director, Finance) attending as his representative.", "apologies: Tom Reed | officer: Ida Moss>Tom Reed"),
        ("Apologies were received from Councillor Oak; Councillor Hal Box attended in her place.", "apologies: Oak | present: Hal Box>Oak"),
        ("Apologies for absence were received on behalf of Councillor Oak and Councillor Yew.", "apologies: Oak / Yew"),
        ("Apologies for absence were submitted on behalf of Councillor Oak (Councillor Yew attended as substitute).", "apologies: Oak | present: Yew>Oak"),
        ("Apologies had been received from Councillor Oak. Councillor Yew was present as her substitute.", "apologies: Oak | present: Yew>Oak"),
        ("An apology for absence from the meeting was submitted on behalf of Councillor D Oak.", "apologies: D Oak"),
        ("The Committee received apologies from Councillors Oak and Yew.", "apologies: Oak / Yew"),
        ("Councillor Oak was unable to attend and Councillor Yew deputised.", "apologies: Oak | present: Yew>Oak"),
        ("Apologies: Cllr Oak (sub: Cllr Yew)", "apologies: Oak | present: Yew>Oak"),
        ("The Clerk reported the apologies of Councillors Oak and Yew.", "apologies: Oak / Yew"),
        ("Councillors Oak and Yew apologised for their absence.", "apologies: Oak / Yew"),
        ("Councillor Oak offered her apologies.", "apologies: Oak"),
        ("Apologies were given by the Leader, Councillor Oak, and the Cabinet Member for Parks, Councillor Yew.", "apologies: Oak / Yew"),
        ("Apologies were tendered by Councillors Oak and Yew, and by Ida Moss, Chief Executive.", "apologies: Oak / Yew / Ida Moss"),
        ("It was noted that Councillor Oak was on maternity leave. Apologies were received from Councillor Yew.", "apologies: Yew"),
        ("Apologies for absence from Councillors Oak and Yew were noted.", "apologies: Oak / Yew"),
        ("Apologies from Councillor Oak were received and accepted. Councillor Elm would be arriving late.", "apologies: Oak"),
        ("Apologies were received from Councillors Oak (ill), Yew (holiday) and Box (other Council business).", "apologies: Oak / Yew / Box"),
        ("Apologies for absence and substitutions were received as follows:\nCouncillor Oak – substitute Councillor Yew\nCouncillor Box", "apologies: Oak / Box | present: Yew>Oak"),
        ("Apologies were received from Councillor Oak, who had nominated Councillor Yew as her substitute.", "apologies: Oak | present: Yew>Oak"),
        ("Apologies were received from Councillors Oak and Box and their respective substitutes were Councillors Yew and Moss.", "apologies: Oak / Box | present: Yew>Oak / Moss>Box"),
        ("Apologies were received from Councillor Oak, for whom Councillor Yew was substituting, and from Councillor Fir.", "apologies: Oak / Fir | present: Yew>Oak"),
        ("Apologies were received from Di Oak, for whom Bo Elm substituted, and Eve Yew, for whom Cy Fir substituted.", "apologies: Di Oak / Eve Yew | present: Bo Elm>Di Oak / Cy Fir>Eve Yew"),
        ("Apologies were received from Councillor Oak, for whom Councillor Yew was substituting.", "apologies: Oak | present: Yew>Oak"),
        ("Apologies for early departure were received from Councillor Elm.", ""),
        ("Apologies were received from Mr Oak and Mrs Yew. Mr Box was present for Mr Oak.", "apologies: Mr Oak / Mrs Yew | present: Mr Box>Mr Oak"),
        ("Cllr D Oak (Cllr H Box - substitute)\nCllr E Yew", "apologies: D Oak / E Yew | present: H Box>D Oak"),
        ("Apologies were received from Di Oak (Co-opted), The Very Revd. Dr. Hal Box and Eve Yew.", "apologies: Di Oak / The Very Revd. Dr. Hal Box / Eve Yew"),
        ("Di Oak and Eve Yew observed online.", "virtual: Di Oak / Eve Yew"),
        ("Derbyniwyd ymddiheuriad gan M. Onnen", "apologies: M. Onnen"),
        ("Leave of absence was granted to Councillors Oak and Yew.", "apologies: Oak / Yew"),
        ("Councillor Oak had sent apologies and was substituted by Councillor Box.", "apologies: Oak | present: Box>Oak"),
        ("Councillor Oak sent his apologies, Councillor Box substituted.", "apologies: Oak | present: Box>Oak"),
        ("Apologies were received from Councillors Oak and Yew and it was noted that Councillor Elm would join later.", "apologies: Oak / Yew"),
        ("Apologies were received from Councillor Oak and, in her absence, Councillor Elm took over.", "apologies: Oak"),
        ("Councillor Elm greeted the visitors; apologies received from Councillor Oak.", "apologies: Oak"),
        ("Apologies were received from Councillor Oak and from Grant Thornton.", "apologies: Oak"),
    ],
)  # fmt: skip
@pytest.mark.parametrize("title", ["Apologies for Absence", "Apologies and Substitutes"])
def test_apologies(title, text, people):
    assert changes(title, text) == expected(people)


@pytest.mark.parametrize(
    ("title", "text", "people"),
    [
        ("Substitute Members", "The following substitutions had been made:\n(i) Cllr B Elm for Cllr D Oak; and\n(ii) Cllr C Fir for Cllr E Yew.", "Bo Elm>D Oak / Cy Fir>E Yew"),
        ("Substitutes", "Councillor Elm for Councillor Oak and Councillor Fir for Councillor Yew.", "Bo Elm>Oak / Cy Fir>Yew"),
        ("Substitutes", "Councillors Elm and Fir substituted for Councillors Oak and Yew respectively.", "Bo Elm>Oak / Cy Fir>Yew"),
        ("Membership", "It was noted that Councillor Elm had replaced Councillor Oak.", "Bo Elm>Oak"),
        ("Reserve Members", "Councillor Hal Box was present as a reserve for Councillor Oak.", "Hal Box>Oak"),
        ("Welcome", "Cllr Hal Box from Alder Council substituted for Di Oak.", "Hal Box>Di Oak"),
        ("Named Substitutes", "There were none.", ""),
        ("Membership of Committees", "Councillor Box would replace Councillor Oak on the Planning Committee.", ""),
        ("Changes to Membership", "It was noted that Councillor Box had replaced Councillor Oak on the Fire Authority.", ""),
        ("Appointment of Substitute Members to Outside Bodies", "RESOLVED: That Councillor Box be appointed as substitute.", ""),
        ("Substitutes", "Councillor Box was subbing for Councillor Oak.", "Box>Oak"),
        ("Substitutes", "Councillor Box acted as substitute in the absence of Councillor Oak.", "Box>Oak"),
        ("Substitutes", "Councillor Box attended instead of Councillor Oak.", "Box>Oak"),
        ("Substitutes", "Councillor Oak had appointed Councillor Box as her substitute.", "Box>Oak"),
    ],
)  # fmt: skip
def test_substitutes(title, text, people):
    assert changes(title, text) == expected(f"present: {people}" if people else "")


def test_reserve_members_in_a_table():
    reserves = table(["Ordinary Member", "Reserve Member"], ["Councillor Di Oak", "Councillor Bo Elm"])
    assert changes("Attendance by Reserve Members", reserves) == expected("present: Bo Elm>Di Oak")


def test_a_visitor_recorded_as_attending_this_meeting_is_also_present():
    text = "Ida Yew was attending the meeting as a former member.\nHal Box was present at the meeting of May."
    assert changes("Allotments", text) == expected("also_present: Ida Yew")


@pytest.mark.parametrize(
    ("block", "people"),
    [
        ("Present: Councillors Ann Ash (Chair) Bo Elm, Cy and Di Fir", "present: Ann Ash* / Bo Elm / Cy Fir / Di Fir"),
        ("Present: Councillors Zoë ffoulkes, Bo vanElm and Nia ab Owain", "present: Zoë ffoulkes / Bo vanElm / Nia ab Owain"),
        ("Present: The Mayor, Councillor Ann Ash\nDeputy Mayor and Councillor Bo Elm\nCouncillor Cy Fir", "present: Ann Ash* / Bo Elm / Cy Fir"),
        ("PRESENT:\nHis Worship Mayor Ash\nCouncillor B Elm\nCouncillor C Fir", "present: Ash* / B Elm / C Fir"),
        ("PRESENT:\nThe Rt Hon Lord Mayor, Dr A Ash\nCouncillor B Elm\nCouncillor C Fir", "present: Dr A Ash* / B Elm / C Fir"),
        ("PRESENT:\nThe Rt. Hon. The Lord Mayor Alderman Ash\nCouncillor B Elm\nCouncillor C Fir", "present: Ash* / B Elm / C Fir"),
        ("PRESENT: The Right Worshipful the Mayor\nCouncillor A Ash\nDeputy Mayor\nCouncillor B Elm\nAldermen C Fir MBE and D Oak\nCouncillors E Yew, Hal Box and Ida Box", "present: A Ash* / B Elm / C Fir / D Oak / E Yew / Hal Box / Ida Box"),
        ("PRESENT: The Mayor (Councillor Ann Ash) (in the Chair);\nCouncillors: Bo Elm, McFir, Di Oak and Eve Yew.", "present: Ann Ash* / Bo Elm / McFir / Di Oak / Eve Yew"),
        ("Present: Councillor Ann Ash (Chairman); Councillor Bo Elm (Vice-chair).\nCouncillors: R.Glyn Fir, Linda A.W.Oak and Elfed P.Yew.", "present: Ann Ash* / Bo Elm+ / R. Glyn Fir / Linda A.W. Oak / Elfed P. Yew"),
        ("Present:\nMr A Ash, Mrs B Elm, , Mr C Fir (via VC), Ms D Oak\nIn Attendance:\nChief Executive\nDirector of Finance\nMr A Ash in the Chair", "present: Mr A Ash* / Mrs B Elm / Mr C Fir / Ms D Oak"),
        ("PRESENT\nCouncillor Ann Ash, Leader (+ Housing, Parks and IT)\nCouncillor Bo Elm, Deputy Leader (+ Residents Services)\nCouncillor Cy Fir, Cabinet Member for Children's Services", "present: Ann Ash / Bo Elm / Cy Fir"),
        ("Present: Her Worship Mayor Ash, Councillor Elm", "present: Ash* / Elm"),
        ("Present: The Rt Hon Lord Mayor, Dr P Ash\nCouncillor Bo Elm", "present: Dr P Ash* / Bo Elm"),
        ("Present: Councillors Ash (Chair), Elm (Absent) and Fir (Apologies)", "present: Ash* | absent: Elm | apologies: Fir"),
        ("Present:\nCouncillors *Ash (Chair), Elm, *Fir and *Oak\n*Present", "present: Ash* / Fir / Oak | absent: Elm"),
        ("Present:\nCounty Councillor Ann Ash (Chair)\n**County Councillors**\nB Elm\nC Fir", "present: Ann Ash* / B Elm / C Fir"),
        ("Present: Councillors Ash (Chair), Elm and Fir\nOfficers: Ida Moss (Head of Parks) and McYew (Chief Accountant)", "present: Ash* / Elm / Fir | officer: Ida Moss / McYew"),
        ("Present: Councillors Ash, Elm and Fir\nOfficials in attendance:\nPlanning Officers (Mr J Oak and Mrs S Yew), Director, Support Services (Ms B Box)", "present: Ash / Elm / Fir | officer: Mr J Oak / Mrs S Yew / Ms B Box"),
        ("Councillor Ann Ash (Chair)\nCouncillor Bo Elm\nCouncillor Cy Fir", "present: Ann Ash* / Bo Elm / Cy Fir"),
        ("Present:\nCouncillor Ann Ash (Chair)\nCouncillor June Park\nCouncillor Mark Day\nCouncillor Bo Church\nCouncillor Anna Young", "present: Ann Ash* / June Park / Mark Day / Bo Church / Anna Young"),
        ("Present: Councillors Ash (Chair), Green, Hall, Young, England, North and Church", "present: Ash* / Green / Hall / Young / England / North / Church"),
        ("Present: Councillors Ash (Chair), Elm and Fir\nOfficers:\nApril Moss, Head of Parks\nMark England, Solicitor\nMay Street (Committee Clerk)", "present: Ash* / Elm / Fir | officer: April Moss / Mark England / May Street"),
        ("Present: Councillor Ann Ash (Chair), Councillor Dr. Bo Elm, Councillor Cy Fir (Vice-Chair, in the Chair for item 4), Councillor Di Oak JP", "present: Ann Ash* / Dr. Bo Elm / Cy Fir+ / Di Oak"),
        ("Present: Councillor Ann Ash (Vice-Chair in the Chair), Councillors Bo Elm and Cy Fir", "present: Ann Ash* / Bo Elm / Cy Fir"),
        ("Present: Councillors Ann Ash (Co-Chair), Bo Elm and Cy Fir", "present: Ann Ash* / Bo Elm / Cy Fir"),
        ("Present: Mayor Ann Ash (Chair)\nDeputy Mayor Bo Elm\nCllr Cy Fir", "present: Ann Ash* / Bo Elm / Cy Fir"),
        ("Present: Ann Ash, Bo Elm and Cy Fir\nThe meeting was chaired by Bo Elm. Two members of the public were in attendance.", "present: Ann Ash / Bo Elm* / Cy Fir"),
        ("Present: Councillors Ash, Elm and Fir\nGuests: Ida Moss, Director of Housing", "present: Ash / Elm / Fir | also_present: Ida Moss"),
        ("Present: Councillors Ash, Elm and Fir\nIn attendance: Ida Moss, Director, Jo Reed, Grant Thornton, Mr Grant Thornton", "present: Ash / Elm / Fir | officer: Ida Moss | also_present: Jo Reed / Mr Grant Thornton"),
        ("Present: Councillors Ash, Elm and Fir (observer)", "present: Ash / Elm | also_present: Fir"),
        ("In the Chair: Councillor Ash (C)\nPresent: Councillors Elm (C), Fir (R) and Oak (C)", "present: Ash* / Elm / Fir / Oak"),
    ],
)  # fmt: skip
def test_attendance_blocks(block, people):
    assert summary(minutes_of(HEAD + block + "\n**1. Welcome**\nNothing.\n" + LAST)) == expected(people)


@pytest.mark.parametrize(
    ("rows", "people"),
    [
        ([["Present:", "Councillor Ann Ash (Chair)"], ["Councillors:", "Bo Elm\nCy Fir", "Di Oak\nEve Yew"]], "present: Ann Ash* / Bo Elm / Cy Fir / Di Oak / Eve Yew"),
        ([["OTHER MEMBERS PRESENT:", "Councillor Ann Ash"], ["OFFICER SUPPORT:", "Bo Elm, Head of Parks\nCy Fir, Legal"]], "also_present: Ann Ash | officer: Bo Elm / Cy Fir"),
        ([["Name", "Present", "Apologies"], ["Cllr Ann Ash", "✓", ""], ["Cllr Bo Elm", "", "✓"], ["Cllr Cy Fir", "✓", ""]], "present: Ann Ash / Cy Fir | apologies: Bo Elm"),
        ([["Present:", ""], ["Councillor", "Ann Ash (Chair)"], ["Councillor", "Bo Elm"]], "present: Ann Ash* / Bo Elm"),
    ],
)  # fmt: skip
@pytest.mark.parametrize("ruled", [True, False])
def test_tables_without_geometry(rows, people, ruled):
    minutes = minutes_of(HEAD, table(*rows, ruled=ruled), "**1. Welcome**\nNothing.\n" + LAST)
    assert summary(minutes) == expected(people)


def test_a_list_after_the_last_item():
    minutes = minutes_of(HEAD, "**1. Welcome**\nNothing.\n" + LAST + "\n" + PRESENT)
    assert summary(minutes) == expected("present: Ann Ash* / Bo Elm / Cy Fir")


@pytest.mark.parametrize("words", ["present as an alternate", "acting as reserve", "standing in"])
def test_a_substitute_in_the_sentence_of_apologies_sent_none(words):
    sentence = f"Apologies for absence were received from Councillor Yew, with Councillor Oak {words}."
    people = minutes_of(THREE_PRESENT, sentence, TWO_ITEMS).attendance
    assert [entry.person.name for entry in people if entry.status == "apologies"] == ["Yew"]
    assert people[2].substituting_for.name == "Yew"
