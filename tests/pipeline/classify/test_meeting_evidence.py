"""Only a paper that calls or records a meeting gives one."""

import pytest

import agendaparse
from agendaparse.pipeline.classify.kinds import resolve_kinds
from tests.extractors.front_sheets import context, paper_of
from tests.support.limits import known_limit

COUNCIL = "# Ambry Parish Council"
WHEN = "Friday 20 June 2031, 7.30 pm, Mill Hall"
DAY = "20 June 2031"
PROSE = "Cars may be left behind the school, where stewards will show drivers the way."
EVENTS = "1. Duck race\n2. Tug of war\n3. Barn dance"
UNANNOUNCED = "With no committee, summons or usual item, a list under a title or prose is not told from a poster."


def kind_of(text, kind="front_sheet", following=(), properties=None):
    papers = [paper_of(f"{COUNCIL}\n{text}", kind), *following]
    return resolve_kinds(papers, context(properties or {}))[0][0].kind


@pytest.mark.parametrize(
    "text",
    [
        f"# Quiz night\n{WHEN}\n{PROSE}",
        f"# Litter pick\n{WHEN}\nMeeting point: the pier\n{PROSE}",
        f"A free class in first aid will be held on {WHEN}. To book, please contact Ann Ash.",
        f"# Learn to swim\nFree lessons for young children\n{WHEN}",
        f"# Summer fair\n20 June 2031\n{PROSE}\n{EVENTS}",
        f"# Newsletter Spring Edition\n{PROSE}\n# Next meeting\n{WHEN}",
        f"# The Ambry Beacon\nIssue 12\n{PROSE}\n# Next meeting\n{WHEN}",
        "Notice is hereby given that Quay Road will be closed to all vehicles on 20 June 2031 for repairs.",
        f"# Harbour Board\nNew charges for moorings start on 20 June 2031.\n{PROSE}",
        f"# Newsletter, May 2031\nThe next meeting will be held on {WHEN}.",
        f"# The Ambry Beacon\n{PROSE}\n{PROSE}\n{PROSE}\n{PROSE}\n# Council meeting\nWe talked about boats.\n{WHEN}",
        f"# Notice of Casual Vacancy\nThe seat will be filled at the meeting on {WHEN}.",
        "# Notice of Conclusion of Audit\n20 June 2031",
        "# Annual Governance and Accountability Return 2030/31\n20 June 2031\n1. Balances\n2. Precept",
        "# Standing Orders\n20 June 2031\n1. Quorum\n2. Minutes\n3. Voting",
        f"# Rules for hirers\nAdopted at the meeting on 20 June 2031\n{PROSE}",
    ],
)
def test_a_publication_is_no_front_sheet(text):
    assert kind_of(text) == "other"


@pytest.mark.parametrize(
    "text",
    [
        WHEN,
        f"{WHEN}\n{PROSE}",
        known_limit(f"# Allotments\n{WHEN}\n{PROSE}\n{EVENTS}", reason=UNANNOUNCED),
        f"# Pier Working Party\n20 June 2031\n{PROSE}\n{EVENTS}",
        f"Your attendance is requested on {WHEN} for the following.\n{EVENTS}",
        f"{WHEN}\nReview Financial Regulations\n{EVENTS}",
        "20 June 2031\nApologies\nDeclarations of interest\nNewsletter\nAny other business",
        f"Old Forge, Smithy Lane, Little Ashby, ZZ1 2ZZ\nContact: Mrs Ann Mary Ash, weekday mornings\n{WHEN}",
        f"{WHEN}\nChairman: Cllr Bo Elm\nVice-Chairman: Cllr Ann Mary Ash\nPublished: 12 June 2031",
        f"{DAY}\nFor further information please contact Ann Ash at the library on any weekday morning.",
        f"{WHEN}\nThe press and public may come.\n{PROSE}",
        f"You are requested to attend on {WHEN}.\n{PROSE}",
        f"# Allotments\n{WHEN}",
        f"# Pier Committee\n{WHEN}\n{PROSE}",
        f"# Notice of Meeting\n{WHEN}\n{PROSE}\nNewsletter",
        f"# Full Council\n{DAY}\n{PROSE}",
        f"You are summoned to transact the business below.\n{WHEN}\n{PROSE}",
        f"The council will meet on {WHEN}.\n{PROSE}",
        f"{WHEN}\nThis meeting has been cancelled.\n{PROSE}",
        f"{WHEN}\nCANCELLED\nToo few councillors can come, because snow blocks the roads.",
        f"Cynhelir cyfarfod ar 20 Mehefin 2031 am 7.30 yh.\n{PROSE}",
        f"{DAY}\nMembers: Councillors Ann Ash, Bo Elm and Cy Oak\n{PROSE}",
        f"{DAY}\n{PROSE}\n1. Apologies\n2. Newsletter\n3. Pier",
        f"{DAY}\n{PROSE}\n1. Standing Orders\n2. To approve the accounts\n3. Pier",
        known_limit(f"{DAY}\n{PROSE}\nAnybody may film the meeting.\n{EVENTS}", reason=UNANNOUNCED),
        f"{DAY}\n{PROSE}\nItems for decision\n{EVENTS}",
        known_limit(f"# Joint workshop with harbour users\n{DAY}\n{EVENTS}", reason=UNANNOUNCED),
        f"Newsletter\n{WHEN}\n{PROSE}\n# Agenda\n{EVENTS}",
    ],
)
def test_a_summons_a_cancellation_or_a_bare_heading_is_a_front_sheet(text):
    assert kind_of(text) == "front_sheet"


def test_the_title_from_a_publishing_system_shows_a_meeting():
    title = "(Public Pack)Agenda Document for Council, 20/06/2031 19:30"
    assert kind_of(f"{DAY}\n{PROSE}", properties={"Title": title}) == "front_sheet"


@pytest.mark.parametrize(
    ("behind", "item", "kind"),
    [("other", None, "other"), ("other", "2", "front_sheet"), ("report", None, "front_sheet")],
)
def test_a_report_or_a_paper_for_an_item_shows_a_meeting(behind, item, kind):
    second = paper_of(PROSE, behind)
    second.pages[0].number = 2
    second.agenda_item = item
    assert kind_of(f"{DAY}\n{PROSE}", following=[second]) == kind


@pytest.mark.parametrize(
    ("above", "below", "kind"),
    [
        ("", "", "other"),
        ("Present: Councillors Ann Ash and Bo Elm\n", "", "minutes"),
        ("", "\nRESOLVED that the pier be let.", "minutes"),
    ],
)
def test_a_newsletter_is_not_minutes(above, below, kind):
    text = f"# Newsletter\n20 June 2031\n{above}# 1. Fair\nIt was held on the green.\n# 2. Pier\nIt is open.{below}"
    assert kind_of(text, "minutes") == kind


def test_a_newsletter_keeps_its_text_and_says_why_it_has_no_meeting():
    text = f"{COUNCIL}\n# Newsletter\nThe next meeting will be held on {WHEN}.\n{EVENTS}"
    pack = agendaparse.parse_text(text.replace("\n", "\n\n"))
    assert (pack.meeting, len(pack.agenda)) == (None, 0)
    assert "Tug of war" in pack.sections[0].text
    assert any("neither calls nor records" in note.message for note in pack.diagnostics)


@pytest.mark.parametrize(
    "opening",
    [
        "Question about the lamps\nMon, Dec 23, 2030 at 3:22 PM\nTo: Quarley Borough Council",
        "Quarley Borough Council\n23 December 2030\nAfter our meeting, I still have these questions.",
        "Quarley Borough Council\nHarbour Committee\n23 December 2030, 3.22 pm",
    ],
)
def test_a_letter_with_numbered_points_is_no_agenda(opening):
    points = ["Has the list been found?", "Who has my request?", "When will I hear?", "Is there a fee?", "Why so slow?"]
    numbered = "\n".join(f"{number}. {point}" for number, point in enumerate([*points, "Any other business"], 1))
    pack = agendaparse.parse_text(f"{opening}\n\nDear Sir or Madam,\n\n{numbered}\n\nKind regards,\n\nAnn Ash\n")
    assert (pack.meeting, pack.agenda) == (None, ())


def test_a_typed_list_under_a_date_and_a_place_is_an_agenda():
    titles = ["Budget 2031/32", "Car parking charges", "Local Plan update"]
    items = "\n".join(f"{number}. {title}" for number, title in enumerate(titles, 1))
    pack = agendaparse.parse_text(f"Quarley Parish Council\n4 June 2030, 7.30 pm, Mill Hall\n\n{items}\n")
    assert [item.title for item in pack.agenda] == titles


def test_items_with_pages_in_a_pack_are_an_agenda_under_any_sentence():
    heading = f"{DAY}\n{PROSE}\n"
    assert kind_of(heading + "1. Car Parks (Pages 3 - 8)\n2. Pier Lamps (Pages 9 - 12)") == "front_sheet"
    assert kind_of(heading + "1. Car Parks\n2. Pier Lamps") == "other"
