"""The meeting pages of publishing systems and parish sites."""

from collections.abc import Iterator
from email.mime.multipart import MIMEMultipart
from email.mime.text import MIMEText
from pathlib import Path

import pytest

import agendaparse
from agendaparse.models import AgendaPack
from agendaparse.readers.html.attendance import attendance_kind

PAGES = Path(__file__).parents[3] / "fixtures" / "forms" / "pages"

NAMES = ("publisher", "portal", "attendance", "parish")


def facts(pack: AgendaPack) -> Iterator[str]:
    """The facts of a page, one on each line."""
    if pack.meeting is not None:
        meeting = pack.meeting
        yield _line("meeting", meeting.council, meeting.committee, meeting.date, meeting.time, meeting.venue)
        for contact in meeting.contacts:
            yield _line("contact", contact.name, contact.role, contact.telephone, contact.email)
    for item in pack.agenda:
        words = [item.title, item.description or "-", item.group or "-", *(["exempt"] if item.exempt else [])]
        yield f"agenda {item.number}: {' / '.join(words)}"
    for minutes in pack.minutes:
        yield _line("minutes", minutes.council, minutes.committee, minutes.date, "draft" if minutes.draft else None)
        for one in minutes.attendance:
            yield _line("attended", one.person.name, one.status, one.role)
        for minute in minutes.items:
            yield _line(f"minute {minute.number}", minute.title)
            for paragraph in minute.paragraphs:
                yield _line(f"paragraph {minute.number}", paragraph.text)
            for declaration in minute.declarations:
                yield _line(f"declared {minute.number}", declaration.person and declaration.person.name)
            for resolution in minute.resolutions:
                yield _line(f"resolved {minute.number}", resolution.text)
            for motion in minute.motions:
                movers = [person.name if person else None for person in (motion.proposer, motion.seconder)]
                vote = motion.vote
                counts = vote and vote.ayes.count is not None and f"{vote.ayes.count} to {vote.noes.count}"
                yield _line(f"moved {minute.number}", *movers, motion.outcome, counts or None)


def _line(name: str, *values: object) -> str:
    return f"{name}: {', '.join(str(value) for value in values if value is not None)}"


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("Present, as expected", "Present"),
        ("Attended remotely", "Present"),
        ("Apologies, sent representative", "Apologies"),
        ("Did not attend", "Absent"),
        ("Not attending", "Absent"),
        ("Not in attendance", "Absent"),
        ("Unable to come", "Absent"),
        ("Other officers in attendance", "In attendance"),
        ("Other Members in attendance", "Also present"),
        ("Representatives on outside bodies", None),
        ("Presentations", None),
    ],
)
def test_kind_of_attendance(text: str, kind: str | None) -> None:
    assert attendance_kind(text) == kind


@pytest.mark.parametrize("page", NAMES)
def test_the_facts_of_a_meeting_page(page: str) -> None:
    pack = agendaparse.parse(PAGES / f"{page}.html")
    assert list(facts(pack)) == (PAGES / f"{page}.txt").read_text("utf8").splitlines()
    assert not pack.reports


TABLE = """<table class="mgItemTable"><tr><th>No.</th><th>Item</th></tr>
<tr><td>1.</td><td><p>Declarations</p><ul><li><a href="s">Share this item</a></li></ul><p><b>Minutes:</b></p>
<table><tr><td><b>Councillor</b></td><td><b>Minute</b></td><td><b>Interest</b></td></tr>
<tr><td>M.J. Lewys</td><td>2</td><td>Personal</td></tr></table></td></tr>
<tr><td>2.</td><td><p>Roads</p><p><b>Minutes:</b></p><p>Nothing was reported.</p></td></tr></table>"""
OLDER = """<table border="1"><tr><th>Item</th><th>Description</th><th>Resolution</th></tr>
<tr><td></td><td><b>PART 1 - PUBLIC</b></td><td></td></tr>
<tr><td>C 10/034</td><td><b>Mayor</b><p>The badge was handed over.</p></td>
<td>RESOLVED: That Cllr Ash be elected.</td></tr>
<tr><td>C 10/035</td><td><b>Roads</b><p>Nothing was reported.</p></td><td></td></tr></table>"""


def _page(folder: Path, table: str, title: str = "Council - Tuesday, 11th May, 2010 7.30 pm") -> AgendaPack:
    path = folder / "page.html"
    path.write_text(f"<html><body><h1>{title}</h1>{table}</body></html>", "utf8")
    return agendaparse.parse(path)


def test_a_table_inside_an_item_is_kept(tmp_path: Path) -> None:
    pack = _page(tmp_path, TABLE)
    first, second = pack.minutes[0].items
    assert [(d.person and d.person.name, d.interest) for d in first.declarations] == [("M.J. Lewys", "Personal")]
    assert first.tables[0].rows[-1][0] == "M.J. Lewys"
    assert (second.number, second.title) == ("2", "Roads")


def test_an_older_page_with_a_resolution_column_is_minutes(tmp_path: Path) -> None:
    pack = _page(tmp_path, OLDER)
    assert [(item.number, item.title) for item in pack.minutes[0].items] == [
        ("C 10/034", "Mayor"),
        ("C 10/035", "Roads"),
    ]
    assert [r.text for r in pack.minutes[0].items[0].resolutions] == ["That Cllr Ash be elected."]


def test_a_table_with_plain_titles_is_read_as_a_table(tmp_path: Path) -> None:
    text = "RESOLVED: That the budget be approved."
    rows = f"<tr><td>1</td><td>Apologies</td><td>None.</td></tr><tr><td>2</td><td>Budget</td><td>{text}</td></tr>"
    pack = _page(tmp_path, f"<table><tr><th>Item</th><th>Title</th><th>Minutes</th></tr>{rows}</table>")
    assert [(item.number, item.title) for item in pack.minutes[0].items] == [("1", "Apologies"), ("2", "Budget")]


def test_a_log_of_decisions_is_not_minutes(tmp_path: Path) -> None:
    rows = "".join(f"<tr><td>{n}</td><td>A bench</td><td>Clerk</td><td>To be bought</td></tr>" for n in (1, 2))
    headers = "".join(f"<th>{header}</th>" for header in ("No.", "Item", "Lead officer", "Decision"))
    assert not _page(tmp_path, f"<table><tr>{headers}</tr>{rows}</table>", "Log of decisions, May 2010").minutes


def _item(number: str, title: str, content: str = "") -> str:
    """An item's row as a publishing system writes it, with the file size directly after the title."""
    link = f'<a href="x.pdf">{title}<span>PDF 154 KB</span></a>'
    return f"<tr><td><p>{number}</p></td><td><p>{link}</p>{content}</td></tr>"


def test_file_sizes_and_attachments_are_dropped_from_an_agenda(tmp_path: Path) -> None:
    content = "<p>To receive a report on Mill Lane.</p><p>Additional documents:</p><ul><li>Plan PDF 2 MB</li></ul>"
    last = _item("3.", "Date of next meeting")
    pack = _page(
        tmp_path, f"<h2>Agenda</h2><table>{_item('1.', 'Apologies')}{_item('2.', 'Roads', content)}{last}</table>"
    )
    assert [(item.number, item.title, item.description) for item in pack.agenda] == [
        ("1", "Apologies", None),
        ("2", "Roads", "To receive a report on Mill Lane."),
        ("3", "Date of next meeting", None),
    ]
    assert not pack.minutes


def test_decisions_published_before_the_minutes_are_resolutions(tmp_path: Path) -> None:
    text = "<p>Decision:</p><p>That {} be approved, as the report of the Head of Highways recommends it.</p>"
    rows = _item("1.", "Apologies") + _item("2.", "Roads", text.format("the works"))
    rows += _item("3.", "Bridges", text.format("the survey") + "<p>Minutes:</p><p>RESOLVED: That the survey go on.</p>")
    pack = _page(tmp_path, f"<h2>Agenda and decisions</h2><h2>Items</h2><table class='mgItemTable'>{rows}</table>")
    assert [item.title for item in pack.agenda] == ["Apologies", "Roads", "Bridges"]
    (minutes,) = pack.minutes
    assert [(item.number, len(item.resolutions)) for item in minutes.items] == [("2", 1), ("3", 1)]


def test_a_page_saved_as_one_file_is_read_like_the_page() -> None:
    page = PAGES / "publisher.html"
    saved = MIMEMultipart("related", type="text/html")
    saved["Snapshot-Content-Location"] = "https://calderholt.gov.example/meeting"
    saved.attach(MIMEText(page.read_text("utf8"), "html", "utf-8"))
    saved.attach(MIMEText("p { margin: 0 }", "css", "utf-8"))
    found = agendaparse.parse(saved.as_string().replace("\n", "\r\n").encode())
    assert found.source.media_type == "text/html"
    assert found.agenda == agendaparse.parse(page).agenda


def _minutes_page(tmp_path: Path, *rows: str) -> AgendaPack:
    return _page(tmp_path, f"<h2>Agenda and minutes</h2><table class='mgItemTable'>{''.join(rows)}</table>")


def _minutes(text: str) -> str:
    return f"<p>Minutes:</p><p>{text}</p>"


def test_links_in_place_of_minutes_are_not_minutes(tmp_path: Path) -> None:
    rows = (_item(f"{n}.", title, _minutes(f"View the minutes text for item {n}.")) for n, title in enumerate("AB", 1))
    pack = _minutes_page(tmp_path, *rows)
    assert not pack.minutes
    assert "page-text-shortened" in [diagnostic.code for diagnostic in pack.diagnostics]


def test_the_decision_completes_shortened_minutes(tmp_path: Path) -> None:
    shortened = _minutes("Members heard that the ... <a href='x'>view the full minutes text for item 2.</a>")
    decision = "<p>Decision:</p><p>RESOLVED: That the road be closed.</p>"
    pack = _minutes_page(
        tmp_path, _item("1.", "Apologies", _minutes("None.")), _item("2.", "Roads", decision + shortened)
    )
    roads = pack.minutes[0].items[1]
    assert [resolution.text for resolution in roads.resolutions] == ["That the road be closed."]
    assert "view the full" not in " ".join(paragraph.text for paragraph in roads.paragraphs)


def test_a_decision_that_the_minutes_reword_is_one_resolution(tmp_path: Path) -> None:
    decision = "<p>Decision:</p><p>RESOLVED that the road be closed in May.</p>"
    minutes = _minutes("RESOLVED: That, in May, the road be closed.")
    pack = _minutes_page(
        tmp_path, _item("1.", "Apologies", _minutes("None.")), _item("2.", "Roads", decision + minutes)
    )
    assert len(pack.minutes[0].items[1].resolutions) == 1


def test_an_item_without_text_is_in_the_minutes(tmp_path: Path) -> None:
    noted = _minutes("The report was noted.")
    pack = _minutes_page(
        tmp_path, _item("7.", "Apologies", noted), _item("8.", "Petitions"), _item("9.", "Roads", noted)
    )
    assert [item.number for item in pack.minutes[0].items] == ["7", "8", "9"]


def test_a_row_of_one_cell_is_a_group_heading(tmp_path: Path) -> None:
    part = "<tr><td colspan='2'>Part B - closed to the public</td></tr>"
    pack = _minutes_page(tmp_path, _item("1.", "Apologies"), _item("2.", "Roads"), part, _item("3.", "Leases"))
    assert pack.agenda[-1].group == "Part B - closed to the public"


ITEM_PAGE = """<html><body><h1>Agenda item</h1><h2 class="mgSubTitleTxt">Bus Shelters</h2><div class="mgLinks">
<ul class="mgActionList"><li><a href="m">Meeting of Cabinet, Wednesday, 12th March, 2031 10.00 am (Item 45.)</a></li>
</ul></div><div class="mgContent"><p>To consider the report.</p><p>Minutes:</p><p>The Director presented the report.</p>
<p><b>RESOLVED:</b> That the scheme be approved.</p></div></body></html>"""


def test_the_page_of_one_item() -> None:
    (minutes,) = agendaparse.parse(ITEM_PAGE.encode()).minutes
    (item,) = minutes.items
    assert (minutes.committee, item.number, item.title) == ("Cabinet", "45", "Bus Shelters")
    assert [resolution.text for resolution in item.resolutions] == ["That the scheme be approved."]


@pytest.mark.parametrize("title", ["Clerk's note", "Because of a power cut the meeting started late."])
def test_a_note_between_items_is_not_an_item(tmp_path: Path, title: str) -> None:
    noted = _minutes("The report was noted.")
    pack = _minutes_page(tmp_path, _item("1.", "Apologies", noted), _item("", title), _item("2.", "Roads", noted))
    assert [item.number for item in pack.agenda] == [item.number for item in pack.minutes[0].items] == ["1", "2"]
    assert pack.minutes[0].items[0].paragraphs[-1].text == title


@pytest.mark.parametrize(
    ("heading", "draft"),
    [
        ("Agenda and draft minutes", True),
        ("Agenda, decisions and draft minutes", True),
        ("Agenda a chofnodion drafft", True),
        ("Draft minutes", True),
        ("Agenda and decisions", False),
        ("Rhaglen a chofnodion", False),
    ],
)
def test_the_markup_decides_the_papers_whatever_the_heading(heading: str, draft: bool) -> None:
    page = (PAGES.parent / "meeting-page.html").read_bytes().replace(b"Agenda and minutes", heading.encode())
    pack = agendaparse.parse(page)
    assert [section.kind for section in pack.sections] == ["front_sheet", "minutes"]
    assert [(len(pack.agenda), len(one.items), one.draft) for one in pack.minutes] == [(3, 3, draft)]


@pytest.mark.parametrize(
    "table",
    [
        "|**No.**|**Title**|\n|-|-|\n|1|Fees|\n|2|Replies|",
        "|**No.**|**Title**|\n|-|-|\n|1|[Fees](fees.pdf)|\n|2|[Replies](replies.pdf)|",
        "|**Item**|**Title**|**Decision**|\n|-|-|-|\n|1|**Fees**|Raised|\n|2|**Rents**|Frozen|",
        "|**No.**|**Item**|\n|-|-|\n|1|Fees<br>Decision: raised|\n|2|Rents<br>Decision: frozen|",
    ],
)
@pytest.mark.parametrize("titles", [["Pier Lamps"], ["Pier Lamps", "Kiosk Rents"]])
def test_a_numbered_table_in_a_report_makes_no_meeting_page(table: str, titles: list[str]) -> None:
    report = (
        "**Report to:** Cabinet\n\n**Date:** 4 June 2030\n\n**Title:** {}\n\n**Report of:** Town Clerk\n\n"
        "## Recommendation\n\nThat the plan be approved.\n\n## Background\n\nIt was last seen in May.\n\n{}\n\n"
    )
    pack = agendaparse.parse_text("".join(report.format(title, table) for title in titles))
    assert [one.title for one in pack.reports] == titles
    assert not pack.agenda
    assert not pack.minutes


def test_long_notices_do_not_cost_a_page_its_minutes() -> None:
    row = "<tr><td>{}.</td><td><p><b>{}</b></p><p>Minutes:</p><p>RESOLVED that they be mended.</p></td></tr>"
    notices = "<p>Anybody may attend the meeting and film it from the gallery.</p>" * 50
    table = f"<table>{row.format(1, 'Lamps')}{row.format(2, 'Kiosks')}</table>"
    pack = agendaparse.parse(f"<html><body><h1>Pier Committee</h1>{table}{notices}</body></html>".encode())
    assert [item.title for item in pack.minutes[0].items] == ["Lamps", "Kiosks"]
