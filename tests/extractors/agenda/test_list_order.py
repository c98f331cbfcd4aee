"""Typed lists keep their items, however they are numbered. In the cases, ">" is an indent and "/" ends a line."""

import pytest

from agendaparse import parse_text
from tests.extractors import front_sheets


def read(typed, heading="Agenda", indent="   "):
    agenda = parse_text(f"{heading}\n" + typed.replace(">", indent).replace(" / ", "\n")).agenda
    return " / ".join(f"{'>' * item.level}{item.number}. {item.title}" for item in agenda)


@pytest.mark.parametrize(("heading", "indent"), [("Agenda", "  "), ("Agenda", "\t"), ("# Pier Board\n## Agenda", "  ")])
@pytest.mark.parametrize(
    "typed",
    [
        "1. Apologies / 2. Harbour / >1. Fees / >2. Buoys / >3. Lamps / 3. Ferry",
        "1. Apologies / 2. Harbour / >1. Fees / >2. Buoys / >3. Lamps",
        "1. Harbour / >1. Fees / >2. Buoys / 2. Ferry",
        "1. Apologies / 2. Harbour / >a. Fees / >b. Buoys / 3. Ferry",
        "1. Apologies / 1. Harbour / >1. Fees / >1. Buoys / 1. Ferry",
    ],
)
def test_an_indented_list_gives_sub_items(typed, heading, indent):
    assert read(typed, heading, indent) == typed


@pytest.mark.parametrize(
    "typed",
    [
        "1. Elections / >1. Chair / >2. Vice-Chair / 2. Apologies / 3. Ferry",
        "1. Harbour / >1. Fees / >2. Buoys / >3. Lamps / 2. Ferry / >1. Fares / >2. Times / 3. Pier",
        "1. Apologies / 2. Harbour / >1. Fees / >2. Buoys / >3. Lamps / 3. Ferry",
        "0. Public forum / 1. Apologies / 2. Pier / 3. Harbour / >1. Fees / >2. Buoys / 4. Ferry",
    ],
)
def test_a_list_needs_no_indent_if_the_next_item_follows_it(typed):
    assert read(typed, indent="") == typed


@pytest.mark.parametrize("line", ["2. Harbour", "2) Fees"])
def test_a_later_number_does_not_put_the_agenda_under_its_first_item(line):
    typed = "1. Welcome / 1. Apologies / 2. Harbour / 3. Ferry"
    assert read(f"{typed} /  / {line}") == typed


@pytest.mark.parametrize("numbers", ["11234", "11233", "12334", "12344", "12223", "11111", "12435", "12323"])
def test_a_mistyped_number_keeps_its_item(numbers):
    typed = " / ".join(map("{}. {}".format, numbers, ["Buoys", "Minutes", "Harbour", "Ferry", "Lamps"], strict=False))
    assert read(typed) == typed


@pytest.mark.parametrize(
    "line", ["3. Harbour (continued)", "3) Fees", "3. The fees are listed.", "9. Fees", ">3. Fees"]
)
def test_a_number_that_is_unlike_the_item_above_is_no_item(line):
    typed = "1. Apologies / 2. Minutes / 3. Harbour / {}4. Ferry / 5. Lamps"
    assert read(typed.format(f"{line} / ")) == typed.format("")


def test_a_repeated_number_may_follow_a_description():
    typed = "1. Apologies / 2. Harbour / {}2. Ferry / {}3. Lamps"
    assert read(typed.format(">To set the fees. / ", ">To sell it. / ")) == typed.format("", "")


def test_a_third_level_does_not_continue_the_second():
    typed = "1. Apologies / 2. Harbour / >1. Fees / {}>2. Buoys / 3. Ferry"
    assert read(typed.format(">>1. Yachts / >>2. Barges / ")) == typed.format("")


def test_an_indented_agenda_is_no_list_under_an_address():
    assert read("4. Quay Suite / >1. Apologies / >2. Harbour / >3. Ferry").endswith(" / 2. Harbour / 3. Ferry")


@pytest.mark.parametrize("heading", ["Item 2: Harbour Fees", "Item 2: Harbour", "Item 2: Harbour Fees 2030"])
def test_the_heading_of_an_items_paper_is_no_second_item(heading):
    typed = f"Item 1: Apologies / Item 2: Harbour Fees / Item 3: Ferry /  / {heading} / The fees are low."
    assert read(typed) == "1. Apologies / 2. Harbour Fees / 3. Ferry"


@pytest.mark.parametrize(
    "typed",
    [
        "1 High Street / 1 Apologies / 2 Minutes / 3 Planning / 4 Ferry",
        "1 Apologies / 2 Minutes / 3 Planning / 3 Mill Lane - porch / 4 Ferry",
        "1 Apologies / 2 Minutes / 3 Planning / 4 Ferry /  / Ann Ash, Clerk / 3 Church Street",
    ],
)
def test_a_house_number_is_no_mistyped_number(typed):
    assert read(typed) == "1. Apologies / 2. Minutes / 3. Planning / 4. Ferry"


def test_a_misnumbered_item_may_be_about_a_street():
    typed = "1. Apologies / 2. Minutes / 2. Mill Lane / 3. Ferry"
    assert read(typed) == typed


NOTES = "1. Send it to the clerk by Friday. / 2. Each person may send two. / "


@pytest.mark.parametrize("last", ["", " / 5. Ferry (Pages 21 - 30)"])
@pytest.mark.parametrize("more", ["", " / 3. One is cheap. / 4. The other is not."])
def test_numbered_sentences_are_the_description_of_their_item(more, last):
    forum = f"3. Public Forum /  / Questions / {NOTES} / Petitions / {NOTES}"
    fees = f"4. Fees / 1. They were last set four years ago. (Pages 7 - 20) / 2. There are two options.{more}"
    typed = f"Agenda / 1. Apologies / 2. Minutes (Pages 1 - 6) / {forum} / {fees}{last}"
    agenda = parse_text(typed.replace(" / ", "\n")).agenda
    assert [item.number for item in agenda] == list("12345" if last else "1234")
    assert agenda[2].description.count("by Friday") == 2
    assert agenda[3].pages.first == 7
    assert "two options" in agenda[3].description


def test_a_second_part_may_number_its_sentences_from_one():
    first = "1. To receive apologies. / 2. To sign the minutes. / 3. Declarations of Interest"
    second = "1. To let the kiosk. / 2. To sell the ferry. / 3. Staff pay"
    assert read(f"{first} /  / PART 2 /  / {second}") == f"{first} / {second}"


def test_sentences_that_each_have_pages_are_sub_items():
    typed = "1. Apologies / 2. Harbour / >1. Fees are due.{} / >2. Buoys are lost.{} / 3. Ferry"
    assert read(typed.format(" (Pages 1 - 2)", " (Pages 3 - 4)")) == typed.format("", "")


def test_sentences_that_count_past_their_item_may_be_the_next_items():
    later = "3. To let the kiosk. / 4. To sell the ferry. / 5. To buy a bench."
    assert read(f"1. Apologies / 2. Finance / {NOTES}{later}") == f"1. Apologies / 2. Finance / {later}"


@pytest.mark.parametrize(
    ("last", "is_description"),
    [("Public Forum", True), ("Public Forum /  / Notes", False), ("Close of meeting", False)],
)
def test_numbered_sentences_directly_under_the_last_item(last, is_description):
    typed = f"Agenda / 1. Apologies / 2. Minutes / 3. {last} / 1. It lasts an hour. / 2. Each person may send two."
    *_, item = parse_text(typed.replace(" / ", "\n")).agenda
    assert (item.number, "may send two" in (item.description or "")) == ("3", is_description)


def test_bare_numbers_under_the_last_item_do_not_take_the_signature():
    items = "\n".join(f"{number}. To consider the state of berth {number}." for number in range(1, 9))
    pack = parse_text(f"Harnwell Parish Council\nAgenda\n{items}\n1.\n2.\n3.\n4.\n\nA N Ash\nClerk to the Council\n\f")
    assert "Ash" not in (pack.agenda[-1].description or "")


def printed_titles(above, fourth, *, title="72 {} **{}**"):
    """The titles of three items, a line, three numbered sentences, and an entry numbered 4."""
    items = [(title, text) for text in ("1. Apologies", "2. Ferry", "3. Other business")]
    notes = [("72 {} {}", f"{number}. Letter {number} is about the pier.") for number in (1, 2, 3)]
    rows = [("72 {} **{}**", "Agenda"), *items, *above, *notes, fourth]
    paper = front_sheets.printed([form.format(100 + 30 * row, text) for row, (form, text) in enumerate(rows)])
    return [item.title for item in front_sheets.read_agenda([paper], front_sheets.context()) if item.number]


HEADING = [("72 {} **{}**", "Correspondence")]


def test_a_list_under_a_heading_may_count_past_the_last_item():
    assert printed_titles(HEADING, ("72 {} {}", "4. Email on buses")) == ["Apologies", "Ferry", "Other business"]


@pytest.mark.parametrize(
    ("above", "title", "fourth"),
    [
        (HEADING, "72 {} **{}**", "72 {} **{}**"),
        (HEADING, "72 {} {}", "72 {} {}"),
        (HEADING, "72 {} **{}**", "66 {} **{}**"),
        ([], "72 {} **{}**", "72 {} {}"),
        ([("72 {} {}", "These rules apply.")], "72 {} **{}**", "72 {} {}"),
    ],
)
def test_the_next_item_may_seem_to_continue_the_notes(above, title, fourth):
    assert printed_titles(above, (fourth, "4. Fees"), title=title) == ["Apologies", "Ferry", "Other business", "Fees"]


@pytest.mark.parametrize("note", ["(To Follow)", "(Verbal Report)", ""])
@pytest.mark.parametrize("guests", [2, 3])
def test_an_item_without_pages_is_found_after_an_inner_list(note, guests):
    inner = "".join(f"{number}. the {name}\n" for number, name in enumerate(["pilot", "police", "ferry"][:guests], 1))
    agenda = parse_text(
        "Ambry Borough Council\n\nHARBOUR PANEL\n\nDate: 9 May 2030\n\nAGENDA\n\n1. APOLOGIES FOR ABSENCE\n\n"
        "2. DECLARATIONS OF INTEREST\nTo declare any.\n\n3. MINUTES (Pages 5 - 12)\nTo confirm them.\n\n"
        f"4. WINTER STORMS (Pages 13 - 30)\nThe Panel will hear from:\n{inner}\n"
        f"5. DREDGING BUDGET 2030/31 {note}\n\n6. DATE OF NEXT MEETING\n20 June 2030\n"
    ).agenda
    assert [item.number for item in agenda if not item.level] == list("123456")
