"""Where a report ends, if the document behind it is not headed as an appendix."""

from dataclasses import replace

import pytest

from agendaparse.document import Image, Style
from agendaparse.grammar.text_widths import GRID_FONT
from agendaparse.split.report_ends import attachment_starts
from tests.split.build import BOX, REPORT, block, page, table
from tests.split.inner_papers import parse

PROSE = " ".join(["The wall was seen at low water, and it is sound."] * 4)
CITES = "The survey is at Appendix A."
ENDED = (CITES, "# Background Papers", "None")
SURVEY = ("# A Sound Wall", PROSE)


def sheet(*texts, font="Arial", title_size=12, own=None, head=None, **changes):
    def styled(text):
        is_heading = text.startswith("# ")
        style = Style(font, title_size if is_heading else 12, is_heading, False, 0)
        label = "1." if text.startswith("# 1. ") else None
        words = text.removeprefix("# 1. ").removeprefix("# ")
        return replace(block(words, heading=is_heading), label=label, style=style)

    return replace(page(0, own=own, running_head=head), items=list(map(styled, texts)), blank=not texts, **changes)


def starts(*sheets):
    return [start.page for start in attachment_starts([replace(one, number=n) for n, one in enumerate(sheets, 1)], [])]


SCAN = sheet(images=[Image(BOX)])
COVER = sheet("# A Sound Wall", font="Georgia", title_size=30)


@pytest.mark.parametrize(
    "following",
    [
        sheet(*SURVEY, font="Georgia"),
        sheet(*SURVEY, title_size=20),
        sheet(*SURVEY, width=842, height=595),
        sheet(*SURVEY, width=612, height=792),
        sheet(*SURVEY, own=1),
        SCAN,
    ],
)
def test_a_page_from_another_file_ends_a_report_that_attaches_something(following):
    assert starts(sheet(*REPORT, *ENDED), following) == [2]
    assert starts(sheet(*REPORT, *ENDED), sheet("Ann Ash", "01632 960001"), following) == [3]
    assert starts(sheet(*REPORT, "# Appendices", "None"), following) == []
    assert starts(sheet(*REPORT, *ENDED, "# Introduction", "It is old."), following) == []
    assert starts(sheet(*REPORT, CITES, "Contact Officer: Ann Ash", PROSE), following) == []
    assert starts(sheet(*REPORT, *ENDED), sheet(PROSE), following) == []
    assert starts(sheet(*ENDED), following) == []


@pytest.mark.parametrize(
    "following",
    [
        [sheet(*SURVEY)],
        [sheet()],
        [sheet("# Contact details", "Ann Ash", title_size=20)],
        [sheet("# Introduction", PROSE, title_size=20)],
        [sheet("# Flood Relief", "# Introduction", PROSE, title_size=20)],
        [SCAN, sheet("# Introduction", PROSE)],
        [SCAN, sheet(PROSE.lower())],
        [sheet("Signed ........", font="Georgia")],
        [sheet("Ann Ash", "Chief Executive", font="Georgia")],
    ],
)
def test_a_report_goes_on_after_end_matter(following):
    assert starts(sheet(*REPORT, *ENDED), *following) == []


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (("Tide Study", "# Contact Officer: Di Fir"), []),
        (("# Di Fir, Clerk", "# Background Papers", "None"), []),
        (("# State of the Wall", "# Contact Officer: Di Fir"), [2]),
        (("Author: Di Fir", PROSE), [2]),
        (("Appendix A - Survey", "Appendix B - Map", PROSE), [2]),
    ],
)
def test_end_matter_goes_on_in_any_typeface_unless_it_is_under_a_title(lines, expected):
    assert starts(sheet(*REPORT, *ENDED), sheet(*lines, font="Georgia")) == expected


def test_a_large_title_is_not_the_name_of_an_officer():
    survey = sheet("# Tree Survey", "Contact Officer: Di Fir", font="Georgia", title_size=20)
    assert starts(sheet(*REPORT, *ENDED), survey) == [2]


def test_a_font_that_the_report_already_uses_is_not_another_typeface():
    first = sheet(*REPORT, *ENDED)
    first.items[0] = sheet(REPORT[0], font="TT2").items[0]
    assert starts(first, sheet("Tide Study of the Harbour", font="TT2")) == []
    assert starts(first, sheet("Tide Study of the Harbour", font="TT3")) == [2]


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (("# Sam Rowan", "Harbour Office"), []),
        (("# Director of Place", "Harbour Office"), []),
        (("# Harbour Office", "Telephone: 01632 960002"), []),
        (("Tide Study 2027", "Harbour Plan 2028"), []),
        (("# State of the Wall",), [2]),
        (("Sam Rowan", "Harbour Office", "The Quay", "Telephone: 01632 960002", "Ask for Sam."), []),
        (("# Tree Survey", "They are sound."), [2]),
        (("Sam Rowan", PROSE), [2]),
    ],
)
def test_the_height_of_a_page_of_plain_text_is_no_evidence(lines, expected):
    assert starts(sheet(*REPORT, *ENDED, font=GRID_FONT), sheet(*lines, font=GRID_FONT, height=60)) == expected


def test_only_the_reports_own_page_numbers_and_head_continue_it():
    assert starts(sheet(*REPORT, *ENDED, own=1), sheet(*SURVEY, font="Georgia", own=2)) == []
    assert starts(sheet(*REPORT, *ENDED, own=7), sheet(*SURVEY, font="Georgia", own=8)) == [2]
    assert starts(sheet(*REPORT, *ENDED, own=1), sheet(*SURVEY)) == [2]
    assert starts(sheet(*REPORT, *ENDED, head="Cabinet"), sheet(*SURVEY, title_size=20, head="Cabinet")) == []


def test_without_end_matter_a_cover_ends_a_report_unless_it_resumes():
    assert starts(sheet(*REPORT, CITES, PROSE), COVER) == [2]
    assert starts(sheet(*REPORT, CITES, PROSE), COVER, sheet(PROSE)) == []


@pytest.mark.parametrize(("lines", "kinds"), [(0, ["report", "appendix"]), (10, ["report"])])
def test_a_title_in_the_same_type_counts_after_a_page_that_ends_early(lines, kinds):
    body = [f"Pile {number} is sound." for number in range(lines)]
    pack = parse("\n".join([*REPORT, *body, *ENDED]), "# A Sound Wall\nIt was seen at low water.")
    assert [section.kind for section in pack.sections] == kinds


def test_a_table_may_start_a_document_in_plain_text():
    costs = sheet("Costs of the work", font=GRID_FONT, height=60)
    costs.items.append(table(["Deck", "100"], ["Rails", "200"]))
    assert starts(sheet(*REPORT, *ENDED, font=GRID_FONT), costs) == [2]


@pytest.mark.parametrize(("row", "expected"), [(["Deck", "£100"], []), (["Deck", "£100", "May"], [3])])
def test_without_pages_a_table_that_goes_on_after_a_stamp_starts_no_document(row, expected):
    first = sheet(*REPORT, CITES, number=1, items_after_stamp=0)
    last = sheet(PROSE, PROSE, PROSE, "# Background Papers", number=2, items_after_stamp=0)
    last.items.append(table(["Part", "Cost"], ["Lamps", "£90"]))
    following = replace(sheet(), number=3, items=[table(row, row)])
    assert [start.page for start in attachment_starts([first, last, following], [], paged=False)] == expected


LEGAL = ("# Legal implications", "The wall is ours.")
LISTED = ("Appendix A: Wall Policy",)
FIRST = ("# 1. The Wall", PROSE)


@pytest.mark.parametrize(
    ("summary", "overleaf", "expected"),
    [
        ((), ("# Report title: The Sea Wall", *FIRST), []),
        ((), FIRST, []),
        ((), ("# A Sound Wall", *FIRST, *LEGAL), []),
        (FIRST, ("# A Sound Wall", "# Background", PROSE, *LEGAL), []),
        ((), ("# A Sound Wall", *FIRST), [2]),
        ((), ("# Title: A Sound Wall", PROSE), [2]),
        (FIRST, ("# Title: A Sound Wall", *FIRST), [2]),
        (LEGAL, ("# A Sound Wall", *FIRST, *LEGAL), [2]),
        (LEGAL, ("# Report title: A Sound Wall", *FIRST, *LEGAL), []),
        (LEGAL, ("# Title: A Sound Wall", *FIRST), [2]),
        ((), ("# A Sound Wall", *FIRST, "# Human Rights", PROSE), [2]),
        (LISTED, ("# Wall Policy 2030", *FIRST, *LEGAL), [2]),
        (LISTED, ("# Title: Wall Policy", *FIRST), [2]),
        (LISTED, ("# Report title: Wall Policy", *FIRST), []),
        ((), ("# A Sound Wall", "Appendix A to the report on the wall of the harbour.", *FIRST, *LEGAL), [2]),
    ],
)
def test_the_text_of_a_report_follows_its_summary_sheet(summary, overleaf, expected):
    first = sheet(*REPORT, *summary, *ENDED)
    assert starts(first, sheet(*overleaf, title_size=20)) == expected
    assert starts(first, sheet(*overleaf, font="Georgia")) == [2]


def test_the_implications_of_a_later_document_make_no_summary_sheet():
    later = sheet(*LEGAL, font="Georgia")
    assert starts(sheet(*REPORT, *ENDED), sheet("# A Sound Wall", *FIRST, title_size=20), later) == [2]
