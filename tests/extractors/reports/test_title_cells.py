"""Title blocks in a grid, where a cell is one label or one value, whatever its words are."""

import datetime as dt

import pytest

from agendaparse.extractors.reports.title_block.fragments import fragments_of
from agendaparse.extractors.reports.title_block.positions import join_wrapped_labels
from tests.extractors.reports.build import grid, heading, para, report, report_of
from tests.layout.build import layout_pages, page, rule, run, vertical_rule

TITLE = "Harbour Budget"
TOP = ("*Report title | Harbour Budget", "*Committee | Cabinet", "*Wards | All")
BODY = (heading("1. Background"), para("1.1 The channel was last dredged in 2019."))


def read(*rows):
    return report_of([grid(*TOP, *rows), *BODY])


def drawn(*rows, leading=14):
    """The report of rows of (x, text) without a grid; "*" marks bold text."""
    lines = [*rows, [], [(72, "*1. Background")], [], [(72, "1.1 The channel was last dredged in 2019.")]]
    runs = [
        run(text.removeprefix("*"), x, 80 + leading * index, bold=text.startswith("*"))
        for index, row in enumerate(lines)
        for x, text in row
    ]
    return report_of(layout_pages(page(runs))[0].items)


@pytest.mark.parametrize(
    "label", ["*Report Author & / *Department", "*Report author and / *contact details:", "*Lead / *Officer"]
)
def test_the_paragraphs_of_a_cell_are_one_label(label):
    header = read(f"{label} | Jo Fir, Director of Place / Bo Elm, Head of Harbours").header
    assert header[label.replace("*", "").replace(" / ", " ").rstrip(":")].endswith("Place Bo Elm, Head of Harbours")


def test_a_cell_with_its_own_value_is_no_label_of_the_next():
    assert read("*Date / 4 June 2030 | Item 4").date == dt.date(2030, 6, 4)


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        ("*Decision classification / Key / Non Exempt report | *Item / 9", True),
        ("*Decision classification / Key / Exempt / Subject to call-in | *Item / 9", True),
        ("*Decision classification / Non-key / Exempt | *Item / 9", False),
        ("*Decision type | Key / Non-key", None),
        ("*Key decision: | Key - not urgent", True),
        ("*Key decision and / *its reason | Yes / It affects two wards", True),
        ("*Key decision or for information | Key decision, as it affects two wards", True),
        ("*Key decision or for information | For information", None),
        ("*Key decision | Not subject to call-in", None),
        ("*Key decision | Non-urgent", None),
        ("*Key decision | Not thought to be key", False),
        ("*Key decision | No. KD 5712", True),
        ("*Non-key cabinet decision | Yes", False),
        ("*Not a key decision | Yes", False),
        ("*Reason for key decision | No other way", None),
        ("*Key Decision & Reason | No | Spending or savings", False),
        ("*Key Decision / Yes | *Urgent / No", True),
        ("*Urgent / Yes | *Key Decision / No", False),
        ("*Key Decision: Yes/No | Yes", True),
        ("*Key Decision No | Non Key", False),
        ("*Key decision | No notice was given, but this is a key decision", True),
        ("*Decision category | Key", True),
    ],
)
def test_key_decision_is_the_answer_to_its_own_label(row, expected):
    assert read(row).key_decision is expected


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        ("*Contains exempt information? | No | Public / Grounds for the exemption: N/A", False),
        ("*Contains exempt information? | No | Grounds for the exemption:", False),
        ("*Contains exempt information? | Yes | Grounds for the exemption: Paragraph 3", True),
        ("*Contains exempt information? | Yes | Grounds for the exemption: N/A", True),
        ("*Contains exempt information? | No | Appendix 2 is exempt", True),
        ("*For publication? | Yes | Reason if exempt: None", False),
        ("*Classification | Open / Exempt appendices: None", False),
        ("Does the report contain exempt information? / If so, say which appendix is exempt: | No", False),
        ("Does the report contain exempt information? / If so, say which appendix is exempt: | Yes", True),
        ("*Status | Public report", False),
        ("*Contains exempt information? | No | [Public/Exempt]", False),
        ("*Contains exempt information? | No | Public / Exempt under paragraph(s): -", False),
        ("*Part 1 (open) or Part 2 (exempt) | Part 1", False),
    ],
)
def test_exempt_is_the_answer_to_its_own_label(row, expected):
    assert read("*Classification | For decision", row).exempt is expected


def test_a_grid_of_several_lone_lines_is_part_of_the_title_block():
    top = grid("*Council | ", "4 June 2030", "Report of: Jo Fir | *Classification: / Open", f"*{TITLE} / *2030-33")
    found = report_of([top, grid("*Lead Member | *Councillor Ann Ash", "*Wards affected | All"), *BODY])
    assert (found.title, found.committee, found.date) == (f"{TITLE} 2030-33", "Council", dt.date(2030, 6, 4))


def test_a_long_title_in_a_frame_outranks_the_subheading_below_it():
    title = (
        "GENERAL FUND, HARBOUR ACCOUNT AND FERRY ACCOUNT BUDGETS AND THE CAPITAL PROGRAMME FOR THE YEAR 2030 TO 2031"
    )
    lines = [grid(f"*{title}"), para("Reporting Officer: Town Clerk"), heading("Proposals for Mooring Fees")]
    assert report_of([*lines, *BODY]).title == title


def test_a_portfolio_holder_is_not_the_title():
    assert (
        report("# Councillor Ann Ash, Cabinet Member for Harbours\nWards: All\n# 1. Background\nIt is old.").title
        is None
    )


@pytest.mark.parametrize("title", ["CORPORATE PLAN", "Budget", "Forward Plan"])
def test_a_first_line_that_is_a_label_elsewhere_is_the_title(title):
    found = report(f"# {title}\n# Harbour Committee - 4 June 2030\nReport of: Town Clerk\n# 1. Background\nIt is old.")
    assert (found.title, found.committee) == (title, "Harbour Committee")


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        (["*Date decision reached | 4 June 2030"], dt.date(2030, 6, 4)),
        (["*Earliest decision date | 2 May 2030", "*Date of meeting | 4 June 2030"], dt.date(2030, 6, 4)),
        (["*Date decision takes effect | 4 June 2030"], None),
    ],
)
def test_a_date_is_known_by_the_main_word_of_its_label(rows, expected):
    assert read(*rows).date == expected


@pytest.mark.parametrize(
    ("line", "field", "expected"),
    [
        ("Date decision reached: 4 June 2030", "date", dt.date(2030, 6, 4)),
        ("Wards most affected: Quay", "wards", "Quay"),
        ("Class: Part 1", "exempt", False),
        ("Harbour Class: A Review", "title", "Harbour Class: A Review"),
    ],
)
def test_a_line_with_an_unfamiliar_label_needs_a_value_of_its_field(line, field, expected):
    assert getattr(report(f"{line}\nReport to: Cabinet\n# 1. Background\nIt is old."), field) == expected


def test_a_label_may_wrap_into_the_line_of_its_value():
    rows = [[(72, "*Title:"), (104, TITLE)], [], [(72, "*Report")], [(72, "*authorised by:"), (160, "Jo Fir")]]
    assert drawn(*rows).header == {"Title": TITLE, "Report authorised by": "Jo Fir"}


@pytest.mark.parametrize(
    ("tables", "expected"),
    [
        ([["*Appendices | A | Survey", " | B(i) | Fees", " | AA | Map"]], ["A Survey", "B(i) Fees", "AA Map"]),
        ([["*Appendices | A | Survey"], [" | B | Fees", " | C | Map"]], ["A Survey", "B Fees", "C Map"]),
        ([["*Appendices | A / Survey / H1a / Fees"]], ["A Survey", "H1a Fees"]),
        (
            [["*Appendices | Two / Appendix 1 - Survey / Appendix 2 - Fees"]],
            ["Appendix 1 - Survey", "Appendix 2 - Fees"],
        ),
        ([["*Further appendices | *Pier papers / P1 Survey / *Ferry papers / F1 Fares"]], ["P1 Survey", "F1 Fares"]),
        ([["*Appendices | Survey / Fees"]], ["Survey", "Fees"]),
        ([["*Appendices | None", "*Key decision | No"]], []),
    ],
)
def test_a_list_of_appendices_in_the_title_block_is_whole(tables, expected):
    first, *later = tables
    found = report_of([grid(*TOP, *first), *(grid(*rows) for rows in later), *BODY])
    assert list(found.appendices) == expected


def test_the_lines_of_one_paragraph_are_entries_if_they_start_with_codes():
    rows = [
        [(72, "*Subject:"), (220, TITLE)],
        [(72, "*Date:"), (220, "4 June 2030")],
        [(72, "*Appendices:"), (220, "A – Survey of the Channel and of")],
        [(220, "the Pier")],
        [(220, "B – Tender Results")],
    ]
    assert list(drawn(*rows).appendices) == ["A – Survey of the Channel and of the Pier", "B – Tender Results"]


def test_a_notice_of_decision_recommends_nothing():
    found = report("# Notice of Decision\n# The Anchor\n# Decision\nThat the application for a licence be refused.")
    assert (found.decision, found.recommendations) == ("That the application for a licence be refused.", ())


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        (["*Urgent key decision? | No", "*Is this a key decision? | Yes"], True),
        (["*Key decision included in the Forward Plan? | No", "*Decision type | Key"], True),
        (["*Is this a key decision on the Forward Plan? | No"], False),
        (["*Decision type: | *Forward plan:", "*Key | *No"], True),
    ],
)
def test_the_answer_to_a_neighbouring_question_does_not_reverse_a_key_decision(rows, expected):
    assert read(*rows).key_decision is expected


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        ("*Use class | Private dwelling", None),
        ("*Road classification | Restricted byway", None),
        ("*Class | Part 1", False),
        ("*Classification | Part exempt: no appendices are public", True),
    ],
)
def test_only_the_class_of_the_paper_says_whether_it_is_exempt(row, expected):
    assert read(row).exempt is expected


@pytest.mark.parametrize("label", ["Title of this report", "Full report title"])
def test_an_unfamiliar_label_of_the_title_is_not_the_title(label):
    rows = [("Committee", "Cabinet"), ("Date", "4 June 2030"), ("Report of", "Director of Place"), (label, TITLE)]
    runs = [
        run(text, (72, 260)[at], 84 + 22 * n, bold=not at) for n, row in enumerate(rows) for at, text in enumerate(row)
    ]
    rules = [*(rule(66, 520, 78 + 22 * n) for n in range(5)), *(vertical_rule(x, 78, 166) for x in (66, 254, 520))]
    found = report_of([*layout_pages(page(runs, shapes=rules))[0].items, *BODY])
    assert (found.title, found.author) == (TITLE, "Director of Place")


def test_a_list_of_appendices_under_its_heading_on_the_title_page_is_whole():
    entries = ["Appendix 1 - Savings", "Appendix 2 - Fees", "Appendix 3 - Map"]
    rows = [[(72, "*Title:"), (220, TITLE)], [(72, "*Committee:"), (220, "Cabinet")], [], [(72, "*Appendices")]]
    assert list(drawn(*rows, *([(72, entry)] for entry in entries), leading=21).appendices) == entries


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (["Director of Place", "Harbours Directorate", "jo.fir@example.org"], "Jo Fir Director of Place"),
        (["Director", "Harbours Directorate"], "Jo Fir Director Harbours Directorate"),
        (["Head of Finance for the", "Harbours Directorate"], "Jo Fir Head of Finance for the Harbours Directorate"),
    ],
)
def test_the_directorate_under_a_whole_job_title_is_not_the_author(lines, expected):
    rows = [[(72, "*Title:"), (220, TITLE)], [(72, "*Report author:"), (220, "Jo Fir")]]
    assert drawn(*rows, *([(220, line)] for line in lines)).author == expected


@pytest.mark.parametrize(
    ("first", "second", "is_one"),
    [("Author and", "Date", True), ("Date agreed with", "Cabinet Member", True), ("Report to", "Date", False)],
)
def test_an_unfinished_label_takes_the_next_line_although_that_is_a_label_too(first, second, is_one):
    runs = [run(first, 72, 80, bold=True), run("Jo Fir", 260, 80), run(second, 72, 94, bold=True)]
    runs.append(run("4 June 2030", 260, 94))
    fragments = join_wrapped_labels(fragments_of(layout_pages(page(runs))[0].items))
    assert (f"{first} {second}" in [fragment.text for fragment in fragments]) == is_one


def test_an_address_that_is_level_with_the_label_of_the_telephone_is_not_its_value():
    left = [("Subject:", 84), ("Awdur yr Adroddiad / Report", 106), ("Author:", 119), ("Tel:", 136), ("Email:", 152)]
    right = [(TITLE, 84), ("Jo Fir", 106), ("01632 960001", 122), ("jo.fir@example.org", 139)]
    runs = [*(run(text, 72, y, bold=True) for text, y in left), *(run(text, 260, y) for text, y in right)]
    rules = [*(rule(66, 520, y) for y in (78, 100, 170)), *(vertical_rule(x, 78, 170) for x in (66, 254, 520))]
    header = report_of([*layout_pages(page(runs, shapes=rules))[0].items, *BODY]).header
    assert "@" not in header.get("Tel", "")


def test_a_row_of_two_markings_has_no_label():
    found = read("*Open Report | *For Decision")
    assert (found.status, found.exempt) == ("For Decision", False)
    assert "Open Report" not in found.header
    assert [part.heading for part in found.content] == ["Background"]


def test_two_directors_in_one_cell_are_separated():
    found = read("*Corporate Director / *Director: | Jo Fir, Chief Executive / Bo Elm, Director of Place")
    assert found.author == "Jo Fir, Chief Executive; Bo Elm, Director of Place"


def test_the_member_who_reports_is_the_portfolio_holder():
    found = read("*Member Reporting | Councillor Ann Ash")
    assert [holder.name for holder in found.portfolio_holders] == ["Ann Ash"]


def test_recommendations_in_the_cell_of_the_title_are_no_part_of_it():
    cell = "TITLE: Harbour Budget / RECOMMENDATION: That Council agrees the budget. | Item 4"
    found = report_of([grid("*Committee | Cabinet", "*Wards | All", cell), *BODY])
    assert (found.title, [one.text for one in found.recommendations]) == (TITLE, ["That Council agrees the budget."])
