"""Minutes without structure tags give the same facts as tagged ones."""

import agendaparse
from tests.readers.pdf.build import pdf_of

HEAD = ["*Marlbeck Parish Council", "*Minutes of the meeting held on 4 May 2031", "Present: Cllrs Ash and Birch", ""]
FIRST = ["*1. Apologies", "There were no apologies for absence from any member of the council or from the clerk.", ""]


def items_of(*lines: str):
    """The items of one page of minutes. A line that starts with "*" is bold, and "|" is a short tab."""
    content = ""
    for row, line in enumerate([*HEAD, *FIRST, *lines]):
        shown = " -2200 ".join(f"({part})" for part in line.removeprefix("*").split("|"))
        content += f"BT /{'B' if line[:1] == '*' else 'F1'} 10 Tf 72 {700 - 12 * row} Td [{shown}] TJ ET "
    return agendaparse.parse(pdf_of(content), ocr=False).minutes[0].items


def test_a_list_without_bullets_continues_its_resolution() -> None:
    entries = ["Hall Committee - Cllr Ash", "Flood Group - Cllr Birch", "Allotments - Cllr Ash"]
    _, item = items_of("*2. Representatives", "RESOLVED: that the council be represented as follows:", *entries)
    assert item.resolutions[0].text.endswith(" ".join(entries))


def test_an_application_heading_with_tabs_is_one_line() -> None:
    _, item = items_of("*2. Planning applications", "*31/00130/F|Mill Farm,|Dark Lane", "Erection of a barn")
    assert [(one.reference, one.site) for one in item.applications] == [("31/00130/F", "Mill Farm, Dark Lane")]


def test_a_cue_at_the_top_of_two_pages_is_kept() -> None:
    opening = "\n\n".join(line.removeprefix("*") for line in [*HEAD, *FIRST] if line)
    text = (
        f"{opening}\n\n2. Roads\n\nIt was presented.\n\fThe Committee resolved:-\n\nThat the road be closed.\n\n"
        "3. Bridges\n\nThe survey was presented.\n\fThe Committee resolved:-\n\nThat the bridge be painted.\n"
    )
    items = agendaparse.parse(text.encode()).minutes[0].items
    assert [len(item.resolutions) for item in items] == [0, 1, 1]
