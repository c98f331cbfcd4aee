"""Every mark in every place. A page keeps the made-up public word, and loses the private one."""

import email.message

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.grammar.meetings.exclusions import Business, find_exempt
from agendaparse.grammar.meetings.exempt import group_heading
from agendaparse.grammar.privacy.marks import has_mark
from agendaparse.grammar.reports.markings import marks_margin
from agendaparse.matching.exempt import with_exempt_flags
from agendaparse.matching.exempt.packs import with_renewed_flags
from tests.display.private_papers import PUBLIC, SECRET

MARKS = [
    "Confidential",
    "EXEMPT",
    "Private",
    "Restricted",
    "Strictly Private and Confidential",
    "OFFICIAL-SENSITIVE",
    "Commercially Sensitive",
    "In Confidence",
    "In Camera",
    "In Committee",
    "Closed Session",
    "Press and Public Excluded",
    "Not for Publication",
    "Not for Release to the Public",
    "Non-Public",
    "Closed to the Press and Public",
    "Confidential Pay Review",
    "Cyfrinachol",
    "Nid i'w gyhoeddi",
    "Sesiwn Gaeedig",
]
SUBJECTS = [
    "Private Hire Fees",
    "PRIVATE SECTOR HOUSING",
    "Exempt Accommodation",
    "Confidential Reporting Policy",
    "Confidential Waste",
    "Restricted Byway 12",
    "Road Closed",
    "Non-Confidential",
    "Vote of Confidence",
    "In Committee Room 2",
]
PRIVATE_TEXT = f"The bid of {SECRET} Marine was the highest of the three."
PUBLIC_TEXT = f"The pier at {PUBLIC} is ninety metres long, and has a kiosk."


def block(text, page=1, kind="paragraph"):
    return {"kind": kind, "text": text, "where": [{"page": page}]}


def heading(text, page=1):
    return block(text, page, "heading")


def with_public_file(section, source=(), **fields):
    """A section in one file, and a public one in another."""
    public = {"kind": "work_plan", "blocks": [{"kind": "paragraph", "text": PUBLIC_TEXT}], "where": [{"file": "b"}]}
    files = [{"sha256": "1" * 64, **dict(source)}, {"sha256": "2" * 64}]
    sections = [{"where": [{"file": "a"}], **section}, public]
    return m.AgendaPack(source={"sha256": "0" * 64, "files": files}, sections=sections, **fields)


def report(*above, source=(), **fields):
    return with_public_file({"kind": "report", "blocks": [*above, block(PRIVATE_TEXT, 2)], **fields}, source)


def minutes(*above, title="Pier", group=None):
    items = [
        {"number": "1", "title": "Kiosk", "paragraphs": [{"text": PUBLIC_TEXT}]},
        {"number": "2", "title": title, "group": group, "paragraphs": [{"text": PRIVATE_TEXT}]},
    ]
    blocks = [
        heading("Minutes"),
        heading("1 Kiosk"),
        block(PUBLIC_TEXT),
        *above,
        heading(f"2 {title}", 2),
        block(PRIVATE_TEXT, 2),
    ]
    source = {"sha256": "0" * 64}
    return m.AgendaPack(source=source, sections=[{"kind": "minutes", "blocks": blocks}], minutes=[{"items": items}])


def printed(words):
    """A paper prints its subject, but not the mark that was added to its name."""
    return [block(f"It is about {words} here.", 2)] if words in SUBJECTS else []


OPENING = [heading("Sale of the Pier"), *(block("It is old.", page) for page in (1, 1, 1, 2, 2, 2))]
PLACES = {
    "a title": lambda words: report(*OPENING, *printed(words), title=f"Pier ({words})"),
    "the top of a paper": lambda words: report(heading(words), *OPENING),
    "a stamp": lambda words: report(*OPENING, *printed(words), watermark=words),
    "a footer": lambda words: report(*OPENING, *printed(words), watermark=f"Draft {words} | Page 3 of 9"),
    "a heading down a page": lambda words: report(*OPENING, heading(f"Bids - {words}", 2)),
    "a file's name": lambda words: report(*OPENING, *printed(words), source={"name": f"Item 3 Pier {words}.pdf"}),
    "a minute's title": lambda words: minutes(title=f"Pier ({words})"),
    "the heading of a group": lambda words: minutes(group=words),
    "a later page of minutes": lambda words: minutes(heading(words, 2)),
}  # fmt: skip


def words_shown(pack):
    pack = with_exempt_flags(pack)
    texts = [block.text for section in pack.sections for block in section.blocks if not block.exempt]
    texts += [part.text for own in pack.minutes for item in own.items for part in item.paragraphs if not part.exempt]
    return {word for word in (PUBLIC, SECRET) if word in " ".join(texts)}


@pytest.mark.parametrize("place", PLACES)
def test_every_mark_counts_and_no_subject_does(place):
    assert [mark for mark in MARKS if words_shown(PLACES[place](mark)) != {PUBLIC}] == []
    assert [words for words in SUBJECTS if words_shown(PLACES[place](words)) != {PUBLIC, SECRET}] == []


@pytest.mark.parametrize(
    ("footer", "is_private"),
    [
        ("Elmbury Council Confidential", True),
        ("Internal and confidential - members only | Page 3 of 9", True),
        ("Report No 12 Elmbury confidential", True),
        ("PART 2 REPORT", True),
        ("Cabinet | Part II Report | Page 3", True),
        ("Local Plan Part 2 Report", False),
        ("Not a confidential paper", False),
        ("No longer confidential", False),
        ("Not deemed confidential", False),
        ("Neither exempt nor confidential", False),
        ("Formerly confidential", False),
        ("Free and confidential advice", False),
        ("All responses are confidential", False),
        ("Elmbury Confidential: No", False),
        ("Elmbury Confidential Reporting Policy", False),
        ("Call the town hall on any weekday for free and confidential advice", False),
    ],
)
def test_a_short_footer(footer, is_private):
    assert marks_margin(footer) is is_private


@pytest.mark.parametrize(
    ("line", "is_private"),
    [
        ("Private (or market) homes are those that are sold or let.", False),
        ("Exempt (Class N) homes are those of students", False),
        ("Confidential (or unnamed) complaints rose by a tenth.", False),
        ("Private (or market) homes are listed in Appendix 2 to this report.", False),
        ("Private (or market) homes make up a third of the stock here and a half of that in the county", False),
        ("Confidential advice is free on any weekday.", False),
        ("Exempt (paragraph 3) bids are listed below.", True),
        ("Exempt: homes that private landlords let to students.", False),
        ("Restricted - lanes on which nobody may park.", False),
        ("Exempt under the new scheme are the homes of students.", False),
        ("Restricted under Freedom of Information", True),
        ("Exempt under section 43 because it has the prices of the firms.", True),
        ("Confidential under the terms that were agreed with the firm.", True),
        ("Confidential - the bids are listed below.", True),
        ("EXEMPT - the bids are listed below.", True),
        ("Exempt - The bids are listed below.", True),
        ("Restricted - to be read by councillors only.", True),
        ("Exempt (in part) as disclosure would harm a firm.", True),
        ("Private - pay review", True),
        ("Restricted - must be returned to the clerk.", True),
        ("Exempt: contains terms that are still in dispute.", True),
        ("Exempt - details that would identify a tenant.", True),
        ("Exempt (commercially sensitive) summary of the bids received.", True),
        ("Exempt under the public interest test, as the talks are not over.", True),
    ],
)
def test_the_first_word_of_a_sentence_is_no_mark(line, is_private):
    for above in ([*OPENING[:4], block(line, 2), *OPENING[4:]], [block(line), *OPENING], [*OPENING, heading(line, 2)]):
        assert (SECRET not in words_shown(report(*above))) is is_private


def test_a_title_with_a_relative_clause_is_no_sentence():
    assert has_mark("Confidential briefing that is for the Cabinet")


def mail(subject, note="Please read this before Tuesday."):
    message = email.message.EmailMessage()
    message["To"] = "members@elmbury.example"
    message["Subject"] = subject
    message.set_content(note)
    message.add_attachment(PRIVATE_TEXT, filename="pier.txt")
    return agendaparse.parse(bytes(message))


def test_every_mark_counts_in_the_subject_of_an_e_mail():
    assert [mark for mark in MARKS if words_shown(mail(f"Fwd: {mark} – pier"))] == []
    assert [words for words in SUBJECTS if not words_shown(mail(f"Fwd: {words}"))] == []


@pytest.mark.parametrize(
    ("note", "is_private"),
    [
        ("Good morning. The attached report is not for publication.", True),
        ("Please find attached the confidential minutes.", True),
        ("This e-mail and any attached files are confidential.", False),
        ("The attached report is exempt from call-in.", False),
    ],
)
def test_a_covering_note_marks_what_is_attached(note, is_private):
    assert mail("Pier", note).sections[0].exempt is is_private


def test_a_marked_e_mail_keeps_its_reason():
    assert with_renewed_flags(mail("CONFIDENTIAL: pier")).sections[0].exempt


@pytest.mark.parametrize(
    "text",
    [
        "Exempt: No",
        "Appendix E – Exempt Information NO",
        "Open / Exempt",
        "Exempt Information?",
        "Private meeting rooms",
        "Road - Closed",
    ],
)
def test_a_question_on_a_form_or_a_status_is_no_mark(text):
    assert not has_mark(text)


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Private Staffing Matter", True),
        ("Staffing (closed to the public)", True),
        ("Staffing - to be taken in private", True),
        ("IN CONFIDENCE Depot Lease", True),
        ("Materion Staffio Cyfrinachol", True),
        ("Private Hire Matters", False),
        ("Toilets - closed to the public", False),
        ("Yearly Review of Exempt Items", False),
    ],
)
def test_a_title_has_a_mark_or_only_a_subject(title, expected):
    assert has_mark(title) is expected


@pytest.mark.parametrize(
    "group",
    [
        "Part 2 - Non-Public Agenda",
        "Non-Public Items",
        "Confidential Items for Decision",
        "Rhan 2 - Materion Cyfrinachol",
        "Closed Session - in accordance with Standing Order 9",
    ],
)
def test_the_heading_of_a_group_closes_it(group):
    assert group_heading(group)[1]


def closes_next_minute(title, text):
    first = Business(title, text, 0, body="Elmbury Council Finance & Staffing Committee")
    return 1 in find_exempt([first, Business("Depot", PRIVATE_TEXT, 0)], minuted=True)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("The Convener moved the meeting into private session.", True),
        ("It was resolved that the rest of the meeting be held in private.", True),
        ("Members passed a motion excluding the public from the meeting.", True),
        ("Councillor Ash proposed that the Council go into confidential business.", True),
        ("Resolved that the other items be taken as closed business.", True),
        ("It was agreed that the reports be considered ‘in Committee’.", True),
        ("Council resolved to move to Part 2.", True),
        ("Cytunwyd i drafod yr eitem nesaf yn breifat.", True),
        ("There being no objection the press and public were excluded.", True),
        ("The Finance and Staffing Committee went into private session.", True),
        ("RESOLVED: to continue the meeting in private.", True),
        ("RESOLVED:\nTo continue in private.", True),
        ("Members voted unanimously to continue in private.", True),
        ("Resolved that, given the nature of the business that is to come, the Council continue in private.", True),
        ("A motion to continue in private was carried.", True),
        ("A motion to continue in private was lost.", False),
        ("It was resolved not to continue in private.", False),
        ("Members voted to allow the talks to continue in private.", False),
        ("It was agreed that the land continue in private ownership.", False),
        ("The Police and Crime Panel went into private session.", False),
        ("It was agreed that the matter be considered in committee.", False),
        ("It was agreed that the next meeting be held in private.", False),
        ("It was agreed to move to part 2 of the plan.", False),
        ("No members of the press or public were excluded.", False),
    ],
)
def test_a_sentence_closes_the_meeting_by_its_sense(text, expected):
    assert closes_next_minute("Reports", text) is expected


@pytest.mark.parametrize("text", ["Nid oedd angen.", "This was not reached.", "Members did not pass this."])
def test_an_exclusion_that_is_only_a_title_may_be_denied(text):
    assert not closes_next_minute("Exclusion of the Press and Public", text)


@pytest.mark.parametrize(
    ("lines", "is_private"),
    [
        (["#Appendix A - Exempt", PRIVATE_TEXT], True),
        (["#Exempt Legal Advice", "Not for publication", "#Bids", PRIVATE_TEXT], True),
        (["Appendix A - Bids", "#Appendix A - Bids (Exempt)", PRIVATE_TEXT], True),
        (["#Part II Appendix", PRIVATE_TEXT], True),
        (["#Confidential"], False),
        (["#Exempt Information", "None."], False),
        (["#Exempt Information", "Open"], False),
        (["#Exempt Information", "This report has no exempt information."], False),
        (["#Confidential Appendices", "The bids are in Appendix 2."], False),
        (["#Appendix 2 is not for publication", PRIVATE_TEXT], False),
        (["#Appendices", "#Appendix A - Bids (Exempt)", PRIVATE_TEXT], False),
        (["#Appendix A - Bids (Exempt)", "#Appendix B - Map", PRIVATE_TEXT], False),
        (["#Exempt Information", "#NO", PRIVATE_TEXT], False),
        (["#Exempt Students", PRIVATE_TEXT], False),
        (["#Closed Items", PRIVATE_TEXT], False),
    ],
)
def test_a_heading_inside_a_report_marks_it_only_above_private_text(lines, is_private):
    blocks = [heading(line[1:], 2) if line[0] == "#" else block(line, 2) for line in lines]
    pack = with_exempt_flags(with_public_file({"kind": "report", "blocks": [*OPENING, *blocks]}))
    assert pack.sections[0].exempt is is_private
