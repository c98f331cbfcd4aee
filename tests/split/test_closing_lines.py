"""In text, the last lines of a paper stay with it, and a late stamp does not cut it."""

from dataclasses import replace

import pytest

from agendaparse.split.candidates import Lines
from agendaparse.split.paper_ends import after_end_matter, below_end_matter
from agendaparse.split.signals import Signal
from agendaparse.split.starts import Start
from agendaparse.split.text_stamps import with_stamps
from tests.split.build import block, page, table
from tests.split.committee import CLOSE, DECISION, END, MINUTES, SENTENCE, SIGNATURE, agenda, papers, read, report

PAPERS = "Background papers: None"
CONTACT = table(["Name", "Jo Fir"], ["Title", "Manager"])


def lines_of(*lines):
    items = [block(line) if isinstance(line, str) else line for line in (SENTENCE, *lines)]
    return Lines([replace(page(1), items=items)], has_breaks=False)


@pytest.mark.parametrize(
    ("above", "end_matter", "below"),
    [
        ([PAPERS], ["Alan Venn", "Chief Executive"], ["Fees"]),
        ([PAPERS, "Alan Venn"], ["Chief Executive", "Plans:", "https://example.org"], ["Fees"]),
        ([PAPERS, "Alan Venn"], [replace(block("Pier Group"), after_line_break=True)], ["Fees"]),
        ([], ["Contact Details", CONTACT, "Wards: All"], ["Fees"]),
        (["Contact Details"], [CONTACT], ["Wards: All Date: 9 July 2030"]),
        ([PAPERS, "Alan Venn"], [], ["Fees"]),
        ([PAPERS], [], ["Alan Venn", "Report of the Chief Executive"]),
        ([PAPERS], [], ["Alan Venn", table(["Manager", "8"])]),
        ([PAPERS], [], ["Fees for 2031", "Chief Executive"]),
        ([], [], ["Alan Venn", "Chief Executive"]),
        ([], [], ["Contact Details", "Fees"]),
        ([], [], ["Fees", CONTACT]),
    ],
)
def test_a_start_moves_below_a_signature_or_contact_details(above, end_matter, below):
    lines = lines_of(*above, *end_matter, *below)
    first = 1 + len(above)
    assert after_end_matter(lines, first, len(lines.items)) == first + len(end_matter)


def test_a_start_at_the_top_of_a_printed_page_stays():
    lines = Lines([page(1, SENTENCE, PAPERS), page(2, "Alan Venn", "Chief Executive")], has_breaks=True)
    assert after_end_matter(lines, 2, 4) == 2


def test_a_signature_alone_is_no_paper():
    assert not list(below_end_matter(lines_of(PAPERS, "Alan Venn", "Chief Executive"), [Start(1, "title", index=2)]))


@pytest.mark.parametrize("stamp", ["", "## Agenda Item 3"])
def test_a_report_keeps_its_signatory(stamp):
    front = agenda("3. Mooring Fees", "4. Slipway Lease")
    first, second = read(front, report("MOORING FEES"), END, stamp, SIGNATURE, report("SLIPWAY LEASE")).reports
    assert [signatory.role for signatory in first.signatories] == ["Chief Executive"]
    assert (second.title, second.agenda_item) == ("SLIPWAY LEASE", "4")


@pytest.mark.parametrize(
    ("evidence", "last_line", "earlier_stamp", "next_line", "cuts"),
    [
        ({"kind": "minutes"}, SENTENCE, None, DECISION, False),
        ({"signals": (Signal.ATTENDANCE,)}, SENTENCE, None, CLOSE, False),
        ({"kind": "report"}, SENTENCE, None, DECISION, True),
        ({"kind": "minutes"}, CLOSE, None, DECISION, True),
        ({"kind": "minutes"}, SENTENCE, "1", DECISION, True),
        ({"kind": "minutes"}, SENTENCE, None, SENTENCE, True),
    ],
)
def test_the_first_stamp_in_open_minutes_is_their_own(evidence, last_line, earlier_stamp, next_line, cuts):
    minutes = page(2, SENTENCE, last_line, item=earlier_stamp)
    pages = [page(1, SENTENCE, SENTENCE), minutes, page(3, next_line, heading="Berths", item="2")]
    assert (3 in [start.page for start in with_stamps([Start(2, "title", **evidence)], pages)]) == cuts


@pytest.mark.parametrize(
    "members",
    [
        "**Members of the Committee**\nCouncillor Ash (Chair)\nCouncillor Elm\nCouncillor Yew",
        "**Committee Members:** Councillors Ash (Chair), Elm and Yew\nPublished 1 July 2030",
        "#### Membership\nChair: Councillor Ash\nVice-Chair: Councillor Elm\nCouncillors: Yew",
    ],
)
def test_a_membership_at_the_end_of_a_front_sheet_stays_there(members):
    pack = read(agenda(), "To approve them.", "3. Fees", members, MINUTES.partition("\n")[2])
    assert [member.person.name for member in pack.membership] == ["Ash", "Elm", "Yew"]


@pytest.mark.parametrize(
    ("date", "role", "decision", "expected"),
    [
        (" held on 4 June 2030", " (Chairman)", DECISION, "minutes 2"),
        ("", " (Chairman)", DECISION, ""),
        (" held on 4 June 2030", "", DECISION, ""),
        (" held on 4 June 2030", " (Chairman)", "", ""),
    ],
)
def test_dated_minutes_may_list_their_members_without_a_label(date, role, decision, expected):
    top = f"Minutes of the meeting of the Harbour Committee{date}.\nThey are still to be confirmed.\n* Ann Ash{role}"
    assert papers(agenda("3. Fees"), top, "31/30 Dredging", *[SENTENCE] * 10, decision) == expected
