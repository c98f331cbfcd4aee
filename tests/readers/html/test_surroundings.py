# ruff: noqa: E501  (one example per line)
"""A saved page gives its business whatever surrounds it, and says so if a list has further pages."""

from email.message import EmailMessage

import pytest

import agendaparse
from agendaparse.batch.progress import Progress

TITLES = ["Harbour Plan", "Ferry Fares", "Dredging Contract"]
AGENDA = (
    "<h4>Harbour Committee Agenda - 4 June 2030, 10:00</h4><p>A meeting to be held at the Town Hall on 4 June 2030.</p>"
    "<table><tr><th>Number</th><th>Item</th></tr>"
    + "".join(f"<tr><td>{number}</td><td>{title}</td></tr>" for number, title in enumerate(TITLES, 1))
    + "</table>"
)
NAMES = ["Ann Ash", "Bo Beech", "Cy Cedar", "Di Elm", "Ed Fir"]


def links(*names):
    return "<ul>" + "".join(f'<li><a href="page.asp">{name}</a></li>' for name in names) + "</ul>"


MENU = "".join(f"<h3>{title}</h3>{links('Council Members', 'Political Groups', 'Recent Meetings', 'Senior Officers')}" for title in ("People", "Bodies", "Committee Documents", "Search"))  # fmt: skip
COOKIES = "<div><h2>Your choices</h2><p>We use some essential cookies to make this site work.</p><button>Accept</button></div>"  # fmt: skip
DIALOG = '<div role="dialog"><h2>Your privacy</h2><p>We count our visitors.</p><button>Accept</button></div>'


def parsed(body, css=""):
    return agendaparse.parse(f'<!DOCTYPE html><meta charset="utf-8"><style>{css}</style><body>{body}'.encode())


@pytest.mark.parametrize(
    "page",
    [
        f"<div>{MENU}</div><div>{AGENDA}</div>",
        MENU + AGENDA,
        f"<div><h3>Business</h3>{links('Rates', 'Licences', 'Tenders')}</div>{AGENDA}",
        f"<table><tr><td>{MENU}</td><td>{AGENDA}</td></tr></table>",
        f"{AGENDA}<div><h3>About us</h3>{links('Accessibility', 'Site map', 'Jobs')}</div>",
        f"<div>{COOKIES}{AGENDA}</div>",
        f'<div aria-hidden="true">{AGENDA}</div>{DIALOG}',
        f'<div>{COOKIES}</div><div aria-hidden="true">{AGENDA}</div>',
    ],
)
def test_menus_and_notices_change_nothing(page):
    pack = parsed(page)
    assert [(item.title, item.description) for item in pack.agenda] == [(title, None) for title in TITLES]
    assert pack.meeting.committee == "Harbour Committee"
    assert pack.sections[0].text == parsed(AGENDA).sections[0].text


@pytest.mark.parametrize(
    "page",
    [
        f"<h2>Harbour Committee, 4 June 2030</h2>{links(*TITLES)}",
        f"<h1>Agenda</h1>{links(*(f'{number}. {title}' for number, title in enumerate(TITLES, 1)))}<p>Issued on 4 June 2030</p>",
        '<div role="dialog"><p>On 4 June 2030 the Council will discuss Ferry Fares.</p></div>',
        '<div><div><p>We use cookies. <a href="c">More</a></p></div><p>Ferry Fares will rise.</p></div>',
    ],
)  # fmt: skip
def test_content_that_looks_like_them_stays(page):
    assert "Ferry Fares" in parsed(page).sections[0].text


def test_a_row_of_one_cell_belongs_to_the_item_below():
    posts = ["Leader of the Council", "Chief Executive", "Part 2 - Exempt Business"]
    rows = "".join(f'<tr><td colspan="2">{post}</td></tr><tr><td>{at + 1}</td><td>{TITLES[at]} <a href="p.asp">View Papers</a></td></tr>' for at, post in enumerate(posts))  # fmt: skip
    pack = parsed(
        f"<h4>Harbour Committee Agenda - 4 June 2030</h4><table><tr><th>Number</th><th>Item</th></tr>{rows}</table>"
    )
    assert [item.title for item in pack.agenda] == TITLES
    assert [item.description or item.group for item in pack.agenda] == posts


def test_without_a_notice_what_is_hidden_from_screen_readers_stays_out():
    assert "Quigley" not in parsed(f'{AGENDA}<div aria-hidden="true">Quigley</div>').to_json()


def grid(heading, names, foot="", after=""):
    rows = "".join(f"<tr><td>{name}</td></tr>" for name in names)
    table = f"<table><thead><tr><th>Name</th></tr></thead><tfoot>{foot}</tfoot><tbody>{rows}</tbody></table>"
    return f"<fieldset><legend>{heading}</legend><div>{table}</div>{after}</fieldset>"


def tabbed(names=NAMES, pager="", after="", date="4 Jun 2030", agenda="", interests=""):
    """A page with a summary, and tabs for documents, attendance and interests."""
    summary = {"Committee": "Council", "Date/Time": f"{date} - 18:00", "Venue": "Town Hall"}
    return (
        "<title>Meetings - Quarley District Council</title><h1>Meeting Details</h1>"
        + "".join(f"<div><div><label>{label}:</label></div><div>{value}</div></div>" for label, value in summary.items())
        + f"<ul><li>Documents</li><li>Attendance</li><li>Declarations of Interests</li></ul>{agenda}<h2>Documents</h2><ol>"
        + "".join(f'<li><a href="get.ashx">{title}</a> (90Kb)</li>' for title in ("Agenda pack", "Seating plan"))
        + "</ol><h2>Attendance</h2>"
        + grid("Attended - Committee Members", names, pager and f"<tr><td>{pager}</td></tr>", after)
        + grid("Attended - Other Members", ["No other attendance has been recorded."])
        + grid("Apologies", ["Gil Box", "Ivy Oak"])
        + "<h2>Declarations of Interests</h2><table><tr><th>Member Name</th><th>Item Ref.</th><th>Nature of Declaration</th></tr>"
        + (interests or '<tr><td colspan="3">No declarations have been entered.</td></tr>')
        + "</table><h2>Visitors</h2><div>This is not yet available</div>"
    )  # fmt: skip


def test_tabs_and_links_to_documents_are_no_business():
    pack = parsed(tabbed())
    (minutes,) = pack.minutes
    assert (minutes.committee, str(minutes.date), minutes.venue) == ("Council", "2030-06-04", "Town Hall")
    assert [entry.name for entry in minutes.attendance] == [*NAMES, "Gil Box", "Ivy Oak"]
    assert (pack.agenda, minutes.items) == ((), ())


def test_the_tabs_of_the_agenda_and_of_interests_are_read():
    agenda = "<h2>Agenda</h2>" + "".join(f"<p>{number}. {title}</p>" for number, title in enumerate(TITLES, 1))
    pack = parsed(
        tabbed(agenda=agenda, interests="<tr><td>Councillor Ann Ash</td><td>Item 2</td><td>Personal</td></tr>")
    )
    assert [item.title for item in pack.agenda] == TITLES
    (item,) = pack.minutes[0].items
    assert [declaration.person.name for declaration in item.declarations] == ["Ann Ash"]


@pytest.mark.parametrize(
    ("pager", "after", "is_incomplete"),
    [
        ("Page <b>1</b> of <b>3</b>, items <b>1</b> to <b>5</b> of <b>13</b>.", "", True),
        ('<span>1</span><a href="#">2</a><a href="#">3</a><a href="#">Next</a>', "", True),
        ("", "<div>Showing 6 to 10 of 13 entries</div>", True),
        ("", '<p>Page 2 of 2 <a href="#">Previous</a></p>', True),
        ('<a href="#">1</a> Page 1 of 1, items 1 to 5 of 5.', "", False),
        ("", "<p>Page 1 of 3</p>", False),
        ("", "<p>See rules 1 to 3 of 12</p>", False),
    ],
)
def test_one_page_of_a_list_is_flagged(pager, after, is_incomplete):
    pack = parsed(tabbed(pager=pager, after=after))
    assert [entry.name for entry in pack.minutes[0].attendance if entry.status == "present"] == NAMES
    assert ("list-incomplete" in pack.quality.reasons) == is_incomplete


@pytest.mark.parametrize(("pager", "rate"), [("Items 1 to 4 of 5", 1.0), ("", 2 / 3)])
def test_one_page_of_a_list_makes_nobody_absent(tmp_path, pager, rate):
    names = [f"Councillor {name}" for name in NAMES]
    (papers := tmp_path / "papers").mkdir()
    pages = [tabbed(names), tabbed(names[:-1], pager, date="2 Jul 2030"), tabbed(names, date="3 Sep 2030")]
    for number, page in enumerate(pages):
        (papers / f"{number}.html").write_text(f"<!DOCTYPE html>{page}", "utf8")
    agendaparse.run_batch([papers], tmp_path / "archive", workers=1, progress=Progress())
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        assert archive.sql("select rate from attendance_rates where name = 'Ed Fir'").fetchall() == [(rate,)]


def test_a_page_of_a_meeting_that_gives_nothing_is_flagged():
    words = "<p>Choose a year to see what was discussed, or ask at the office for a paper copy.</p>" * 12
    pack = parsed(f"<title>Committee Information - Meetings</title><h2>Harbour</h2>{words}")
    assert "nothing-recognised" in pack.quality.reasons


@pytest.mark.parametrize("rule", [".points{list-style-type:lower-alpha}", "ol ol{list-style:lower-alpha inside}"])
def test_a_style_sheet_numbers_a_list(rule):
    inner = '<ol class="points"><li>Bank balances</li><li>Payments</li></ol>'
    body = f"<p>Harbour Committee, 4 June 2030</p><h2>Agenda</h2><ol><li>Apologies</li><li>Finance{inner}</li><li>Moorings</li></ol>"
    assert [item.number for item in parsed(body, rule).agenda] == ["1", "2", "a", "b", "3"]


@pytest.mark.parametrize("selector", ["td.{}", "table .{}", "#plan tr > .{}"])
def test_any_selector_colours_a_cell(selector):
    colours = {"red": "#ff0000", "amber": "#ffc000", "green": "#00b050"}
    css = "".join(f"{selector.format(status)}{{background:{colour}}}" for status, colour in colours.items())
    rows = "".join(f'<tr><td>H{at}</td><td>{TITLES[at]}</td><td class="{status}"></td></tr>' for at, status in enumerate(colours))  # fmt: skip
    pack = parsed(f'<table id="plan"><tr><th>Ref</th><th>Action</th><th>RAG status</th></tr>{rows}</table>', css)
    assert [row.status for row in pack.rag_tables[0].rows] == list(colours)


@pytest.mark.parametrize("mark", ["> ", ">", "> > ", ">> "])
def test_a_quoted_paper_loses_its_marks(mark):
    paper = "Minutes of the Harbour Committee held on 4 June 2030\n\nPresent: Cllrs Ash and Elm\n\n1. Apologies\nNone.\n\n2. Lights\nRESOLVED that they be lit."
    message = EmailMessage()
    message["From"], message["To"] = "bo@example.org", "di@example.org"
    message.set_content("See below.\n\n" + "\n".join(mark + line for line in paper.splitlines()))
    items = agendaparse.parse(message.as_bytes()).minutes[0].items
    assert [(item.number, item.title) for item in items] == [("1", "Apologies"), ("2", "Lights")]


def harbour_page(body):
    return parsed(f"<h1>Harbour Committee</h1>{body}")


HELD = "<p>Tuesday 4 June 2030 at 7 pm, Town Hall</p>"
USES_COOKIES = "<p>This site uses cookies. <a href='/cookies'>More</a></p>"


@pytest.mark.parametrize(
    "body",
    [
        f"<h2>Agenda</h2>{links('Apologies', 'Minutes', 'Website')}{HELD}",
        f"{links('Item 1 Apologies', 'Item 2 Minutes', 'Item 3 Website')}{HELD}",
        f"{HELD}<div><h2>Agenda</h2><ul><li>Apologies</li><li>Minutes</li><li>Website</li></ul>{USES_COOKIES}</div>",
        f"{HELD}<h2>Agenda</h2><p>1. Apologies</p><p>2. Minutes</p><div><p>3. Website</p>{USES_COOKIES}</div>",
    ],
)
def test_items_are_no_menu_and_no_notice(body):
    assert [item.title for item in harbour_page(body).agenda] == ["Apologies", "Minutes", "Website"]


def test_links_to_councillors_above_the_date_are_no_menu():
    members = links("Councillor Ann Ash (Chair)", "Councillor Bo Elm", "Councillor Cy Oak")
    pack = harbour_page(f"<h2>Members</h2>{members}{HELD}<h2>Agenda</h2><ol><li>Apologies</li><li>Pier</li></ol>")
    assert [member.person.name for member in pack.membership] == ["Ann Ash", "Bo Elm", "Cy Oak"]
