"""The text that pdfplumber, pypdf, PyMuPDF and pdftotext take from a PDF."""

import pytest

import agendaparse
from agendaparse.document import Table
from agendaparse.layout.stages import lay_out
from agendaparse.pipeline.layout import MEETING_WORDING
from agendaparse.readers.furniture import separate_furniture
from agendaparse.readers.text.covers import with_whole_heading
from agendaparse.readers.text.lone_labels import with_labels_joined
from agendaparse.readers.text.page_edges import page_parts
from agendaparse.readers.text.reader import read_text
from agendaparse.readers.text.side_labels import with_side_labels
from agendaparse.readers.text.spaces import with_plain_spaces, with_whole_first_words, with_whole_ordinals
from tests.support.limits import known_limit

PROSE = """\
The Clerk said that the boards at the far end of the pier had been lifted in March and that
the beams under them were sound, although two of the bolts would have to be drawn and
replaced before the summer.
"""
TOP = "Ambry Town Council\nMinutes of the Pier Committee held on 4 June 2030\n"
PRESENT = "Present: Councillors Ann Ash (Chair), Bo Elm and Cy Oak\n"
SUMMONS = """\
Ambry Town Council
A meeting of the Pier Committee will be held on 4 June 2030 at 7.00 pm in the Town Hall, to which all of
its members are summoned for the business below, and which anybody who lives in the town is free to
attend.
AGENDA
"""


def minutes_of(text):
    (minutes,) = agendaparse.parse_text(TOP + text).minutes
    return minutes


def titles(items):
    return "; ".join(f"{item.number} {item.title}" for item in items)


@pytest.mark.parametrize(
    "text",
    [
        f"{PRESENT}\n41 \nLamps\n\n{PROSE}\n42 \nKiosks\n\n{PROSE}",
        f"{PRESENT}41. L amps\n{PROSE}42. K iosks\n{PROSE}The kiosks are shut.",
        f"\n41.\n\nPresent:\n\nCouncillor Ann Ash\nCouncillor Bo Elm\n\nLamps\n{PROSE}\n42.\n\nKiosks\n{PROSE}",
        f"{PRESENT}\n41.\n\nLamps\n{PROSE}\n42.\n\n1.\n\n{PROSE}\nKiosks\n{PROSE}",
        f"\n41.\n\nPRESENT:\n\nCllr Ash\n\nOFFICERS\nPRESENT:\n\nMr Yew\n\nLamps\n{PROSE}\n42.\n\nKiosks\n{PROSE}",
        f"{PRESENT}\n41.\n\nLamps\n\nResolved:\n\n42.\n\nThat they be lit.\n\nKiosks\n{PROSE}",
    ],
    ids=["number above", "split capital", "number before the names", "number before a clause", "two lists", "cue"],
)
def test_minutes_keep_their_numbers(text):
    assert titles(minutes_of(text).items) == "41 Lamps; 42 Kiosks"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("1.\n2.\n3.\n\nApologies\nLamps\nKiosks\n", "1 Apologies; 2 Lamps; 3 Kiosks"),
        ("1.\n\nFINANCE\na)\nb)\n\n2.\n\nRents\nWages\n\nLAMPS\n", "1 FINANCE; a Rents; b Wages; 2 LAMPS"),
        (
            "1. LAMPS\n2. LETTING OF THE KIOSKS BESIDE THE NORTHERN\nSTAGE\n",
            "1 LAMPS; 2 LETTING OF THE KIOSKS BESIDE THE NORTHERN STAGE",
        ),
        ("1. Finance –\n(a) Rents\n(b) Wages\n2. Lamps\n", "1 Finance; a Rents; b Wages; 2 Lamps"),
        ("1. \nLamps \n2. \nLetting \nof \nthe \nNorth \nKiosk \n \n", "1 Lamps; 2 Letting of the North Kiosk"),
        (
            "1. Lamps\n2. Ambry Pier and Promenade \nLighting Plan\n(Pages 5 - 9)\n",
            "1 Lamps; 2 Ambry Pier and Promenade Lighting Plan",
        ),
        (
            "1. Lamps\n2. Ambry Pier and Promenade Lighting\nTo choose a design\n(Pages 5 - 9)\n",
            "1 Lamps; 2 Ambry Pier and Promenade Lighting",
        ),
    ],
)
def test_agenda_titles(text, expected):
    assert titles(agendaparse.parse_text(SUMMONS + text).agenda) == expected


@pytest.mark.parametrize(
    "field",
    [
        "Subject: Letting the Kiosks beside the Northern\nLanding Stage",
        "Subject: Letting the Kiosks beside the Northern Paper No. 30-2\nLanding Stage",
        "\nItem number:\n\n12\n\nTitle:\n\nLetting the Kiosks beside the Northern Landing Stage\n",
        "Title: Letting the Kiosks beside the Northern Landing Stage Report No: PC/4",
    ],
)
def test_report_title(field):
    text = (
        f"Report to: Pier Committee\n{field}\nDate: 4 June 2030\n1. Recommendation\nThat they be let.\n2. Background\n"
    )
    (report,) = agendaparse.parse_text(text + PROSE).reports
    assert report.title == "Letting the Kiosks beside the Northern Landing Stage"


@pytest.mark.parametrize(
    "names",
    [
        "\nPresent:\n\nOfficers:\n\nCllr Ann Ash\nCllr Bo Elm\nCllr Cy Oak\n\nDi Yew, Clerk\n",
        "\nPresent:\nOfficers:\n\nCllr Ann Ash\nCllr Bo Elm\n\nCllr Cy Oak\n\nDi Yew, Clerk\n",
        PRESENT + "\nOfficers:\nDi Yew, legal officer\nEd Fir, pier manager\nFlo Box, finance officer\n",
    ],
)
def test_names_keep_their_labels(names):
    attendance = minutes_of(f"{names}\n1.\n\nLamps\n{PROSE}\n2.\n\nKiosks\n{PROSE}").attendance
    assert [entry.person.name for entry in attendance if entry.status == "present"] == ["Ann Ash", "Bo Elm", "Cy Oak"]


@pytest.mark.parametrize("foot", ["{}\nPier Committee, 4 June 2030\n", "Page {} of 2\n", "{}\n"])
def test_foot_of_a_page_is_not_in_a_decision(foot):
    first = f"{PRESENT}1. Lamps\n{PROSE}RESOLVED that the lamps along the whole length of the pier be mended and then\n"
    minutes = minutes_of(first + foot.format(1) + f"painted.\n2. Kiosks\n{PROSE * 2}" + foot.format(2))
    assert minutes.items[0].resolutions[0].text.endswith("be mended and then painted.")


def test_side_of_a_vote_after_a_full_line():
    ayes = "Cllr Ash, Cllr Elm, Cllr Oak, Cllr Yew, Cllr Fir, Cllr Box, Cllr Bay, Cllr Lime, Cllr Hornbeam"
    motion = "Cllr Ash proposed and Cllr Elm seconded that the pier be let.\nThe votes were as follows:\n"
    text = f"{PRESENT}1. Pier\n{PROSE}{motion}For (9)\n{ayes}\nAgainst (1)\nCllr Pine\nMotion carried.\n"
    vote = minutes_of(text).items[0].motions[0].vote
    assert (vote.ayes.count, vote.noes.count) == (9, 1)


def test_heading_after_a_full_line():
    full = "The Clerk said that the boards at the far end of the pier had all been lifted in the spring."
    pack = agendaparse.parse_text(f"{TOP}{PRESENT}Lamps\n{PROSE}{full}\nKiosk Rents\n{PROSE}")
    assert "Kiosk Rents" in [block.text for block in pack.sections[0].blocks]


def test_times_of_the_meeting_are_no_minute():
    minutes = minutes_of(f"18.30 – 20.00\n{PRESENT}18.31 Lamps\n{PROSE}18.32 Kiosks\n{PROSE}")
    assert titles(minutes.items) == "18.31 Lamps; 18.32 Kiosks"


@pytest.mark.parametrize("space", ["\t", "\t\r \xa0"])
def test_tabs_between_words_are_spaces(space):
    text = f"{TOP}{PRESENT}1. Pier Lamps\n{PROSE}2. Kiosks\n{PROSE}"
    assert agendaparse.parse_text(text.replace(" ", space)).to_markdown() == agendaparse.parse_text(text).to_markdown()


def test_warning_for_a_table_without_cells():
    rows = "".join(f"Share of lamps lit on deck {deck} GREEN AMBER\n\n" for deck in range(12))
    pack = agendaparse.parse_text(f"Performance Report\n\n{PROSE}\n{rows}")
    assert any("pass the PDF itself" in diagnostic.message for diagnostic in pack.diagnostics)


@pytest.mark.parametrize(
    ("repair", "text", "expected"),
    [
        (with_whole_ordinals, "   th\nHeld at 7 on 4  May", "Held at 7 on 4th May"),
        (with_whole_ordinals, "Held on 21 st May", "Held on 21st May"),
        (with_whole_heading, "Annual\nPier Review\n\n2030", "Annual Pier Review\n\n2030"),
        (with_whole_heading, "PIERS, PROMENADES AND OPEN SPACES\nBOARD", "PIERS, PROMENADES AND OPEN SPACES BOARD"),
    ],
)
def test_repairs(repair, text, expected):
    assert repair(text) == expected


@pytest.mark.parametrize(
    ("repair", "text"),
    [
        (with_whole_heading, "AMBRY WITH HAZELMOOR PARISH COUNCIL\nPIER COMMITTEE"),
        (with_whole_heading, "Ambry Town Council\nPier Review"),
        (with_whole_first_words, "1. A grant was paid.\n2. A lamp was lit."),
        (with_whole_first_words, "1. E bikes\nTo hire ten.\n2. B roads\nTo hear about the roads."),
        (with_plain_spaces, "Payee\tDetails\tAmount\nAsh\tpaint\t4.00"),
        (with_labels_joined, "For\n7\nAgainst\n2\nCarried"),
        (lambda text: separate_furniture(text).body, "Agenda\n1\nApologies\n2\nLamps\n3\nKiosks"),
        (lambda text: separate_furniture(text).body, f"1\nLamps\n{PROSE}2\nKiosks\n{PROSE}"),
    ],
)
def test_text_that_needs_no_repair(repair, text):
    assert repair(text) == text


@pytest.mark.parametrize(
    "line",
    [
        "NONE",
        "NOTED",
        "CLLR FIR",
        "RESOLVED THAT THEY BE LET",
        "TUESDAY 2 JULY 2030",
        "PART II",
        known_limit("MILL LANE", reason="A short line under a long title in capitals is taken for the rest of it."),
    ],
)
def test_complete_line_is_not_the_rest_of_a_title(line):
    title = "LETTING OF THE KIOSKS BESIDE THE NORTH STAGE"
    assert titles(minutes_of(f"{PRESENT}1. {title}\n{line}\n2. LAMPS\n{PROSE}").items) == f"1 {title}; 2 LAMPS"


@pytest.mark.parametrize(
    "line",
    [
        "It is recommended that they be let.",
        "Di Yew, Director of Finance",
        "Director of Finance",
        "Town Clerk",
        known_limit("Ann Ash", reason="A name under a long subject is taken for the rest of it."),
    ],
)
def test_complete_line_is_not_the_rest_of_a_subject(line):
    text = f"Report to: Cabinet\nSubject: Letting the Northern Kiosks in 2031\n{line}\n\nBackground\n{PROSE}"
    assert agendaparse.parse_text(text).reports[0].title == "Letting the Northern Kiosks in 2031"


def test_number_at_the_top_of_a_page():
    assert with_labels_joined("1.\nLamps\n\f2.\nKiosks\n\f3\nRents") == "1. Lamps\n\f2. Kiosks\n\f3\nRents"


def test_title_that_wraps_before_its_year():
    title = "Ambry Pier and Promenade Trust, Lighting and Kiosk Letting Annual Report"
    headings = ("Apologies\n(Item 1)", f"{title}\n2029/2030\n(Item 2)", "Kiosks\n(Item 3)")
    minutes = minutes_of(PRESENT + "".join(f"\n{heading}\n{PROSE}" for heading in headings))
    assert minutes.items[1].title == f"{title} 2029/2030"


def test_count_of_votes_is_no_item_number():
    minutes = minutes_of(f"{PRESENT}\n1. Lamps\n{PROSE}\nFor:\n\n7\n\nAgainst:\n\n2\n\n2. Kiosks\n{PROSE}")
    assert "Against: 2" in [paragraph.text for paragraph in minutes.items[0].paragraphs]


def test_number_of_a_heading_before_lettered_clauses():
    clauses = "1.\n\n(a)\n\nthat the pier be let;\n\n(b)\n\nthat it be lit.\n"
    text = f"Report to: Cabinet\nSubject: Pier\nRecommendation:\n\n{clauses}\nSummary\n\n{PROSE}"
    (recommendation,) = agendaparse.parse_text(text).reports[0].recommendations
    assert recommendation.text == "(a) that the pier be let; (b) that it be lit."


def test_title_with_a_colon_does_not_take_the_next_title():
    text = f"{SUMMONS}\nApologies:\n\n2\n\nLamps: Repairs\n\n3\n\nKiosks\n\n4\n\nRents\n"
    assert titles(agendaparse.parse_text(text).agenda).endswith("2 Lamps: Repairs; 3 Kiosks; 4 Rents")


def test_first_words_are_rejoined_if_the_text_prints_one_of_them_whole():
    text = "1. A pologies\n2. H arbour Fees\nThe harbour is full.\n3. L amps"
    assert with_whole_first_words(text) == "1. Apologies\n2. Harbour Fees\nThe harbour is full.\n3. Lamps"


def test_count_under_its_label_is_no_items_number():
    vote = "Proposed by Cllr Ash, seconded by Cllr Elm, that they be lit.\nFor:\n3\nAgainst:\n0\nCarried\n"
    items = minutes_of(f"{PRESENT}1\nKiosks\n{PROSE}2\nLamps\n{vote}3\nBerths\n{PROSE}").items
    assert titles(items) == "1 Kiosks; 2 Lamps; 3 Berths"
    assert (items[1].motions[0].outcome, items[1].motions[0].vote.ayes.count) == ("carried", 3)


@pytest.mark.parametrize("title", ["Questions from the public", "To agree the number of berths"])
def test_number_under_a_title_with_a_colon_is_no_count(title):
    items = minutes_of(f"{PRESENT}1\nKiosks\n{PROSE}2\n{title}:\n3\nLamps\n{PROSE}4\nBerths\n{PROSE}").items
    assert titles(items) == f"1 Kiosks; 2 {title}; 3 Lamps; 4 Berths"


def test_presenter_above_a_page_range_is_not_the_rest_of_a_title():
    title = "Letting of the Kiosks beside the North Stage in 2031"
    agenda = agendaparse.parse_text(f"{SUMMONS}1. Apologies\n2. {title}\nCllr Ash\n(Pages 5 - 9)\n3. Lamps").agenda
    assert titles(agenda) == f"1 Apologies; 2 {title}; 3 Lamps"


def test_words_on_separate_lines_do_not_take_the_next_item():
    items = minutes_of(f"{PRESENT}1. Stores\nWe need\npaint \nnails, \nwood \nand \nglue \n2. Lamps\n{PROSE}").items
    assert titles(items) == "1 Stores; 2 Lamps"


def test_count_of_the_public_is_no_items_number():
    lines = ["1. Questions", "Members of the public present:", "2", "2. Lamps", "Number of lamps:", "3", PROSE]
    assert titles(minutes_of(PRESENT + "\n\n".join(lines)).items) == "1 Questions; 2 Lamps"


def test_label_stays_above_the_numbered_text_after_it():
    text = with_side_labels("Resolved:\n\n42.\n\n1. That they be lit.\n\nKiosks\n\nThey are let.\n")
    assert text.split()[:3] == ["Resolved:", "1.", "That"]


@pytest.mark.parametrize("form", ["{}\n", "{}.\n", "{}. "])
@pytest.mark.parametrize(("amounts", "is_last"), [((350, 351), False), ((21, 20), True), (range(701, 706), False)])
def test_lone_amounts_are_not_joined_to_the_next_line(form, amounts, is_last):
    grants = "".join(f"{amount}\nRowing Club\n" for amount in amounts)
    items = ["Lamps\n", f"Grants\n{grants}", *([] if is_last else ["Kiosks\n"])]
    joined = with_labels_joined("".join(form.format(number) + item for number, item in enumerate(items, 1)))
    assert f" Grants\n{grants}" in joined


@pytest.mark.parametrize("form", ["{}\n", "{}. "])
@pytest.mark.parametrize("amounts", [(620, 621), (75, 200)])
def test_lone_amounts_stay_in_the_text_of_their_minute(form, amounts):
    grants = "".join(f"{amount}\nRowing Club\nIt will buy a pair of oars.\n" for amount in amounts)
    items = ["Lamps\nAll are lit.\n", f"Grants\nThese were paid.\n{grants}", "Kiosks\nBoth are let.\n"]
    text = "".join(f"\n{form.format(number)}{item}" for number, item in enumerate(items, 1))
    (minutes,) = agendaparse.parse_text(f"{TOP}{PRESENT}{text}").minutes
    assert [item.number for item in minutes.items] == ["1", "2", "3"]
    assert all(str(amount) in minutes.item(2).to_markdown() for amount in amounts)


def test_numbers_of_short_minutes_after_an_agenda_are_no_amounts():
    text = f"1\nApologies\n2\nMinutes\n{TOP}{PRESENT}350\nLamps\n351\nKiosks\n"
    assert with_labels_joined(text).endswith("350 Lamps\n351 Kiosks\n")


@pytest.mark.parametrize(
    "page",
    [
        "AMBRY TOWN COUNCIL\n{number}\n{text}",
        "AMBRY TOWN COUNCIL\n\n{number}\n\n{text}",
        "Pier Committee\n4 June 2030\n{number}\n{text}",
        "{text}\n{number}\nInitials of the Chair\n",
    ],
)
def test_page_number_beside_a_running_head_is_no_label(page):
    texts = [f"{TOP}{PRESENT}1. Lamps\n", "Resolved: That they be lit.\n\n2. Kiosks\n", "Rents are due.\n\n3. Berths\n"]
    endings = [f"The {thing} were counted.\n" * 8 for thing in ("lamps", "kiosks", "berths")]
    pages = (page.format(number=71 + at, text=texts[at] + endings[at]) for at in range(3))
    (section,) = agendaparse.parse_text("\f".join(pages)).sections
    assert [block.label for block in section.blocks if block.label] == ["1.", "2.", "3."]
    assert not any("72" in block.text for block in section.blocks)


@pytest.mark.parametrize("labels", [("i)", "ii)"), ("a)", "b)"), ("1.", "2.")])
def test_items_that_are_numbered_like_the_attendance(labels):
    text = (
        "Present:\n{0}\nAnn Ash\n{1}\nBo Elm\n{0}\nTo receive apologies\nNone came.\n{1}\nTo approve the minutes\nDone."
    )
    items = minutes_of(text.format(*labels)).items
    assert [item.title for item in items] == ["To receive apologies", "To approve the minutes"]


@pytest.mark.parametrize(
    ("lines", "rest"),
    [
        ("Di Yew\nTown Clerk", ""),
        ("Mrs D Yew\nHead of Piers and Open Spaces", ""),
        ("Landing Stage\nDi Yew\nDirector of Place", " Landing Stage"),
        ("Landing Stage\nDi Yew, Town Clerk", " Landing Stage"),
        ("Annual Review\nDirector of Place", " Annual Review"),
    ],
)
def test_name_above_a_post_is_not_the_rest_of_a_subject(lines, rest):
    title = "Letting the Kiosks beside the Northern Pier"
    text = f"Report to: Cabinet\nSubject: {title}\n{lines}\n\nBackground\n{PROSE}"
    assert agendaparse.parse_text(text).reports[0].title == title + rest


@pytest.mark.parametrize("cue", ["Resolved: To", "RESOLVED that the Clerk", "Resolved:\nThat the Town Clerk"])
def test_resolution_continues_with_an_infinitive(cue):
    text = f"{cue} write about the loose boards on the pier to the Harbour Trust\nTo ask that they be mended.\n"
    (resolution,) = minutes_of(f"{PRESENT}\n1. Pier\n{text}\n2. Lamps\nThey are lit.\n").items[0].resolutions
    assert resolution.text.endswith("Trust To ask that they be mended.")


@pytest.mark.parametrize(
    "end", [", F\nBox, G Bay,\n4 residents", ", F\nBox, G Bay\nJo Lime (Clerk)", ",\nF Box, G Bay\n2 visitors"]
)
def test_wrapped_members_under_stacked_labels(end):
    names = f"Present:\nIn attendance:\n\nCllrs A Ash, B Elm, C Oak, D Yew, E Fir{end}\n"
    attendance = minutes_of(f"{names}\n1.\n\nLamps\n{PROSE}\n2.\n\nKiosks\n{PROSE}").attendance
    assert sum(entry.status == "present" for entry in attendance) == 7


@pytest.mark.parametrize("code", ["P 30/01", "PC/30/01", "FIN 2030/10"])
def test_minute_numbers_that_resemble_applications(code):
    names = enumerate(["Minutes", "Lamps", "Kiosks"], 1)
    text = "".join(f"{code}{number} {name}\nRESOLVED: That they be approved.\n" for number, name in names)
    assert titles(minutes_of(PRESENT + text).items) == f"{code}1 Minutes; {code}2 Lamps; {code}3 Kiosks"


@pytest.mark.parametrize("numbers", [(1, 2, 3, 9, 10), (1, 2, 8, 9, 3)])
def test_items_after_a_gap_or_out_of_order_are_no_amounts(numbers):
    text = "".join(f"{number}\nLamps\n" for number in numbers)
    assert with_labels_joined(text) == text.replace("\nLamps", " Lamps")


@pytest.mark.parametrize("first", ["Apologies", "Lamps\nRESOLVED that they be lit."])
def test_few_items_after_a_numbered_list_are_no_amounts(first):
    text = f"1. A resident spoke.\n2. A trader spoke.\n45\n{first}\n46\nKiosks\n"
    assert with_labels_joined(text).endswith(f"45 {first}\n46 Kiosks\n")


@pytest.mark.parametrize(
    "pages",
    [
        ["1\nLamps\n2\nKiosks", "Minutes\n3\nBerths", "Minutes\n4\nGrants"],
        ["Minutes\n5\nLamps", *["Minutes\nThey are lit."] * 3, "Minutes\n9\nKiosks"],
        ["B\n71\nLamps", "B\n72\nKiosks"],
    ],
)
def test_numbers_near_the_top_that_are_in_no_running_head(pages):
    assert [page.body for page in page_parts("\f".join(pages))] == pages


def test_raised_letters_join_only_a_day_that_takes_them():
    assert "22th" not in with_whole_ordinals("nd\nth\nOpen on 22 May and 26 May")


def test_tabs_between_words_beside_a_few_spaces():
    text = "1. Pier\tand\tpond\nIt\twas\tagreed\tthat\tthe\tpier\tbe\tlet."
    assert with_plain_spaces(text) == "1. Pier and pond\nIt was agreed that the pier be let."


def test_a_page_number_does_not_take_the_title_of_an_item():
    text = with_side_labels("8.\n\nPier. It is open.\n\n9.\n\n2\n\nPond. It is full.\n\nClerk\n")
    assert "9. Pond." in " ".join(text.split())


def test_a_repeated_table_header_keeps_its_columns():
    header = "Subject     Date     Officer     Ward\n"
    text = "".join(f"{header}{PROSE * 3}Page {page}\n" for page in (1, 2, 3))
    assert separate_furniture(text).body.count(header) == 3


def test_a_table_ends_where_the_next_page_has_other_columns():
    rows = [("Title", "Lead Officer", "Date"), ("Pier", "Ann Ash", "May"), ("Pond", "Bob Elm", "June")]
    table = "".join(f"{subject:40}{officer:20}{date}\n" for subject, officer, date in rows)
    text = f"{table}\nPage 1 of 2\nHall    Cy Oak\nGreen   Di Fir                          July\n"
    layout = lay_out(read_text(text), MEETING_WORDING)
    tables = [item for page in layout.pages for item in page.items if isinstance(item, Table)]
    assert [tuple(cell.text for cell in row) for row in tables[0].rows] == rows


def test_minute_numbers_with_a_year_are_no_page_numbers():
    body = "        It was agreed that the work be done in the spring.\n\n"
    text = "Minutes of the Parks Committee held on 4 May 2031\n\nPresent: Councillors Ash and Elm\n\n"
    text += f"31/75   PIER\n{body}        POND\n31/76\n{body}31/77   HALL\n{body}"
    items = agendaparse.parse_text(text).minutes[0].items
    assert [(item.number, item.title) for item in items] == [("31/75", "PIER"), ("31/76", "POND"), ("31/77", "HALL")]


def test_the_header_of_a_column_is_not_the_title_of_a_lone_table():
    title = "APPENDIX B - HARBOUR WORKS"
    table = "Scheme\tBudget\tSpent\n" + "".join(f"Repairs to berth {n}\t{n}00\t{n}0\n" for n in range(1, 9))
    pack = agendaparse.parse_text(f"{title}\n\n\n£000s\n\n{table}\f" + f"{title}\n\n\n{table}\f" * 2)
    assert [report.title for report in pack.reports] == [title]


def test_the_pages_of_a_minute_book_are_no_minute_numbers():
    text = "Minutes of the Parks Committee held on 4 May 2031\n\nPresent: Councillors Ash and Elm\n\n"
    for number, title in enumerate(("Apologies", "Pier", "Pond"), 1):
        text += f"{number}. {title}\n\nIt was noted.\n\n31/4{number}\n\n"
    assert [item.number for item in agendaparse.parse_text(text).minutes[0].items] == ["1", "2", "3"]


def test_one_row_that_resembles_prose_does_not_flatten_a_table():
    rows = "Mend the pier\tMay\tto\tJune\topen\n" * 3
    assert with_plain_spaces(f"{rows}Pond\tMay\tto\tJuly\topen").startswith(rows)


@pytest.mark.parametrize(
    "line",
    [
        "That the fee for a berth be raised by 7.5 per cent",
        known_limit(
            "That the berths in the harbour be limited to            45",
            reason="A whole number under 100 in the right margin is lost from a recommendation.",
        ),
    ],
)
def test_a_recommendation_keeps_its_number(line):
    text = f"Report to: Cabinet\nSubject: Fees\n\n1. Recommendation\n\n{line}\n\n2. Background\n\n{PROSE}"
    (report,) = agendaparse.parse_text(text).reports
    assert [one.text for one in report.recommendations] == [" ".join(line.split())]


@pytest.mark.parametrize(
    "line",
    [
        "Berth 7.5 Yes",
        known_limit(
            "Berth   7.5   Yes", reason="A decimal between two cells of words becomes the number of a paragraph."
        ),
    ],
)
def test_a_decimal_stays_in_its_line(line):
    text = (
        f"Report to: Cabinet\nSubject: Fees\n\n1. Recommendation\n\nThat they rise.\n\n2. Background\n\n{PROSE}\n{line}"
    )
    (report,) = agendaparse.parse_text(text).reports
    assert report.content[-1].paragraphs[-1].text == "Berth 7.5 Yes"
