"""Plain text, with form feeds and without."""

import shutil

import pytest

import agendaparse
from agendaparse.document import Block, Table
from agendaparse.layout.stages import lay_out
from agendaparse.readers import read
from agendaparse.readers.text.reader import read_text
from fixtures.forms.text import TEXTS, converted, text
from fixtures.render.manifest import load
from fixtures.render.stored import stored

AGENDA = """                 MILTON PARISH COUNCIL

You are summoned to a meeting of the Council to be held on Tuesday, 7 March 2031
at 7.30 pm in the Village Hall.

                       AGENDA

1.    Apologies for absence
2.    Declarations of interest
3.    Minutes of the meeting held on 7 February 2031        (Pages 1 - 4)
4.    Finance

A Clerk
Clerk to the Council
"""


def test_no_break_spaces_and_separate_accents_are_set_like_ordinary_text() -> None:
    line = "4.    Café lease      Town Clerk"
    pasted = line.replace(" ", "\xa0").replace("é", "e\u0301")
    assert read_text(pasted).pages[0].runs == read_text(line).pages[0].runs


def test_pages_by_form_feed() -> None:
    document = read_text("One\fTwo\n\fThree\f")
    assert (document.paged, document.measured, document.page_count) == (True, False, 3)
    assert [[run.text for run in page.runs] for page in document.pages] == [["One"], ["Two"], ["Three"]]


def test_a_final_form_feed_marks_text_as_paged() -> None:
    assert [read_text(text).paged for text in ("One\f", "One", "One\n\f\n")] == [True, False, True]


def test_columns_are_separated_and_sentences_joined() -> None:
    layout = lay_out(
        read_text("The council has resolved to carry on with the work on the\nold bridge.\n\nLeft      Right\f")
    )
    assert [item.text for item in layout.pages[0].items if isinstance(item, Block)][:1] == [
        "The council has resolved to carry on with the work on the old bridge."
    ]


def test_underlined_line_is_a_heading() -> None:
    layout = lay_out(read_text("Summary\n=======\n\nWords of the summary stand here.\f"))
    (first, second) = layout.pages[0].items
    assert isinstance(first, Block)
    assert isinstance(second, Block)
    assert (first.kind, first.text, second.kind) == ("heading", "Summary", "paragraph")


def test_text_without_form_feeds_cites_no_pages() -> None:
    pack = agendaparse.parse(AGENDA.encode())
    assert pack.source.media_type == "text/plain"
    assert pack.source.page_count is None
    assert [item.number for item in pack.agenda] == ["1", "2", "3", "4"]
    assert pack.agenda[2].pages is not None
    assert {(w.page, w.bbox) for item in pack.agenda for w in item.where} == {(None, None)}
    assert [(s.first_page, s.last_page) for s in pack.sections] == [(None, None)]


def test_pages_are_cited_if_there_are_form_feeds() -> None:
    pack = agendaparse.parse((AGENDA + "\f").encode() + b"An annex\n\f")
    assert pack.source.page_count == 2
    assert {(w.page, w.bbox) for item in pack.agenda for w in item.where} == {(1, None)}


def test_page_stamps_between_lines_separate_pages() -> None:
    words = "The council met and said many things about the weather and the state of the"
    text = f"{words}\n\nPage 1\n\nroads in the parish.\n\nMore was said.\n\nPage 2\n\nAll went home.\n"
    pages = lay_out(read(text.encode())).pages
    assert [page.printed_number for page in pages] == [None, "1", "2"]
    assert not any("Page" in item.text for page in pages for item in page.items if not isinstance(item, Table))


def test_a_page_range_selects_pages() -> None:
    document = read(b"One\fTwo\fThree", pages=range(2, 3))
    assert [page.number for page in document.pages] == [2]


def test_headings_are_marked_bold() -> None:
    document = read_text("Background\nThe council met and said many things about the weather and the roads.\n\f")
    assert [run.style.bold for run in document.pages[0].runs] == [True, False]


def test_consecutive_headings_are_not_joined() -> None:
    lines = (
        "TREASURY MANAGEMENT STRATEGY",
        "Report of the Chief Finance Officer",
        "1.    Background",
        "1.1   The Council keeps an account with a bank, and lends what it does not need to other councils.",
        "1.2   The accounts of the year before last were lost in the flood, with the clerk and both of her dogs.",
        "1.3   Copies were found in the attic of the treasurer, who had kept them there for lack of other room.",
    )
    layout = lay_out(read_text("\n".join(lines) + "\f"))
    found = [item for item in layout.pages[0].items if isinstance(item, Block)]
    assert [item.text for item in found[:2]] == [*lines[:2]]
    assert [item.kind for item in found[:3]] == ["heading"] * 3


def test_a_page_range_is_separated_from_its_title() -> None:
    document = read_text("3.    Minutes of the meeting held on 13 February, if in order, (Pages 1 - 14)\f")
    assert [run.text for run in document.pages[0].runs] == [
        "3.",
        "Minutes of the meeting held on 13 February, if in order,",
        "(Pages 1 - 14)",
    ]


def test_the_width_of_a_run_depends_on_its_characters() -> None:
    narrow, wide = (
        read_text("illicit little lilt\f").pages[0].runs[0],
        read_text("MMMM WWWW MMMM WWWW\f").pages[0].runs[0],
    )
    assert len(narrow.text) == len(wide.text)
    assert narrow.box.width < wide.box.width


def test_rows_of_labels_and_values_are_not_joined() -> None:
    text = "Venue: Parlour of the Mayor\nPresent: Cllrs Teal and Wren\nApologies: Cllr Hale\n\nMore was said.\f"
    assert [item.text for item in lay_out(read_text(text)).pages[0].items if isinstance(item, Block)][:3] == [
        "Venue: Parlour of the Mayor",
        "Present: Cllrs Teal and Wren",
        "Apologies: Cllr Hale",
    ]


def test_a_running_foot_is_found_by_its_distance_from_the_bottom() -> None:
    foot = "Amenities Committee Minutes of March"
    pages = [
        f"{word} was said here about the roads.\n" * count + f"\n{foot}\n"
        for word, count in (("Much", 9), ("Less", 30))
    ]
    layout = lay_out(read_text("\f".join(pages) + "\f"))
    assert [f.kind for page in layout.pages for f in page.furniture] == ["running_foot", "running_foot"]


def test_a_corner_label_is_not_the_meeting_date() -> None:
    corner = " " * 70
    text = (
        f"{corner}Item 153b\n{corner}28 Mar 18\n\n\nAmenities Committee\nTuesday 13th March 2018\nTown Hall\n\n"
        + 3 * AGENDA
    )
    layout = lay_out(read_text(text + "\fMore was said.\f"))
    assert not any("Mar 18" in item.text for item in layout.pages[0].items if isinstance(item, Block))


@pytest.mark.extended
@pytest.mark.skipif(shutil.which("pdftotext") is None, reason="Poppler is not installed")
@pytest.mark.parametrize("name", sorted(path.stem for path in TEXTS.glob("*.txt")))
def test_stored_texts_match_pdftotext(name: str) -> None:
    pack = load(name)
    file = stored(pack, next(iter(pack.files)))
    # Another release may space the text differently; the words and the pages are the same.
    assert [page.split() for page in converted(file).split("\f")] == [page.split() for page in text(file).split("\f")]


def test_a_joining_word_alone_in_its_column_is_not_a_justified_line() -> None:
    rows = ["1    Repair the wall    Head     Green", "     of the park        of", "                        Parks"]
    assert [run.text for run in read_text("\n".join(rows)).pages[0].runs][4:6] == ["of the park", "of"]


def test_a_form_feed_at_the_end_makes_one_page() -> None:
    document = read_text(AGENDA + "\f")
    assert (document.paged, document.page_count) == (True, 1)


TITLE = "2.      Declarations of Disclosable Pecuniary Interests and Such"
WRAPPED_ITEMS = """1.      Petition: the crossing                                       (Pages {first})

{title}
        {below}

3.      Treasury Management - Mid-Year Review of the whole             (Pages 9 -
                                                                           {last})
"""


def test_titles_of_an_agenda_wrap_before_the_column_of_pages() -> None:
    below = "Significant Interests in items"
    text = AGENDA[: AGENDA.index("1.")] + WRAPPED_ITEMS.format(title=TITLE, first="1 - 8", below=below, last=16) + "\f"
    agenda = agendaparse.parse(text.encode()).agenda
    assert [item.number for item in agenda] == ["1", "2", "3"]
    assert agenda[1].title == f"{TITLE} {below}".partition(" ")[2].strip()
    assert [(i.pages.first, i.pages.last) if i.pages else None for i in agenda] == [(1, 8), None, (9, 16)]


def test_right_aligned_labels_start_rows() -> None:
    text = "    Direct Dial:   01632 960877\n         e-mail:   a.clerk@example.org\n        Ask for:   A Clerk\n\f"
    assert [item.text for item in lay_out(read_text(text)).pages[0].items if isinstance(item, Block)] == [
        "Direct Dial:", "01632 960877", "e-mail:", "a.clerk@example.org", "Ask for:", "A Clerk",
    ]  # fmt: skip


def test_venue_under_a_centred_date() -> None:
    text = AGENDA.replace(
        "at 7.30 pm in the Village Hall.",
        "                   7 March 2031 @ 7.30pm\n         THE READING ROOM, CHURCH LANE, MILTON",
    ).replace("Tuesday, 7 March 2031", "Tuesday")
    meeting = agendaparse.parse((text + "\f").encode()).meeting
    assert meeting is not None
    assert meeting.venue == "The Reading Room, Church Lane, Milton"


PROSE = "The council has resolved to carry on with the work on the old bridge until the money for it is spent."


def paragraphs(*lines: str) -> list[str]:
    layout = lay_out(read_text("\n".join([*[PROSE] * 6, "", *lines]) + "\f"))
    return [item.text for item in layout.pages[0].items if isinstance(item, Block) and PROSE not in item.text]


def test_short_lines_that_never_wrap_are_paragraphs() -> None:
    assert paragraphs("      Target met", "      Within 5% of target", "      More than 5% off target") == [
        "Target met",
        "Within 5% of target",
        "More than 5% off target",
    ]


def test_a_line_that_ends_in_a_joining_word_continues() -> None:
    assert paragraphs("The plan of the county and", " “Shaping the Vale”", "The list of sites") == [
        "The plan of the county and “Shaping the Vale”",
        "The list of sites",
    ]


def test_pages_beside_titles_are_not_stamps() -> None:
    items = [f"{number}.    A matter of some weight {' ' * 20}Page {number}" for number in (1, 2, 6)]
    agenda = ["AGENDA", "", *items, "", *[PROSE] * 12]
    layout = lay_out(read_text("\n".join(agenda) + "\f" + PROSE + "\n\n\n\nPage 1\f"))
    assert layout.pages[0].printed_number is None
    assert sum(item.text.startswith("Page ") for item in layout.pages[0].items if isinstance(item, Block)) == 3


def test_overlapping_page_numbers_of_pack_and_paper_are_separated() -> None:
    feet = ["1", "2", "31", " 2\n 4", "5", " 1\n 6", "71", " 2\n 8"]
    body = "\n".join(f"{word} was said here about the roads." for word in ("Much", "Little", "Enough") * 8)
    layout = lay_out(read_text("\f".join(f"{body}\n\n\n\n{' ' * 40}{foot}" for foot in feet) + "\f"))
    assert [page.printed_number for page in layout.pages] == ["1", "2", "3", "4", "5", "6", "7", "8"]
    assert not any(item.text[:1].isdigit() for page in layout.pages for item in page.items if isinstance(item, Block))


def test_words_that_two_pages_end_with_are_not_a_foot() -> None:
    ends = ("It rained.", "Mr Ash agreed.", "The chair left.", "It was AGREED", "It was AGREED", "All went.", "Signed")
    words = "The council met and said many things about the weather and the state of the road no.\n"
    page_texts = [f"{words * 12}Words of a page on {end.lower()}\n\n{end}\n" for end in ends]
    layout = lay_out(read_text("\f".join(page_texts) + "\f"))
    assert all(f.kind != "running_foot" for page in layout.pages for f in page.furniture)
    feet = lay_out(read_text("\f".join(f"{page_text}\n\nMill Parish Council\n" for page_text in page_texts) + "\f"))
    found = [f.text for page in feet.pages for f in page.furniture if f.kind == "running_foot"]
    assert found == ["Mill Parish Council"] * 7
