"""Detecting the headings of plain text from the lines around them."""

import pytest

from agendaparse.readers.text.headings import heading_rows, right_margins
from tests.support.limits import known_limit

PROSE = "The council met and said many things about the weather and the state of the roads in the"
MORE = "parish, and went home at nine."


def headings(*lines: str) -> list[str]:
    return [lines[row].strip() for row in sorted(heading_rows(lines, right_margins(lines)))]


def test_short_line_over_prose() -> None:
    assert headings("Background", PROSE, MORE, "", "Financial implications", "", PROSE) == [
        "Background",
        "Financial implications",
    ]


def test_numbered_line_over_its_paragraphs() -> None:
    assert headings("1.    Introduction", "", f"1.1   {PROSE}", f"      {MORE}") == ["1.    Introduction"]
    assert headings("2.0   Key issues", "", f"2.1   {PROSE}", f"      {MORE}") == ["2.0   Key issues"]
    assert headings(PROSE, MORE, "", "52    Apologies for absence", "      Cllrs Teal and Wren.", PROSE) == [
        "52    Apologies for absence"
    ]


def test_title_of_a_minute_over_its_item() -> None:
    lines = (
        PROSE,
        MORE,
        "",
        "284.   Declarations of interests or of other significant",
        "       concerns",
        "       (Item 2)",
    )
    assert headings(*lines) == [line.strip() for line in lines[3:5]]


NUMBERED = (f"3.1   {PROSE}", "      and their residents may say more.")


COLUMNS = "Ref     Measure        Target      Actual"


def test_usual_headings_with_empty_lines_and_a_full_stop() -> None:
    lines = (PROSE, MORE, "", "Key Implications", "", "Financial", "", PROSE, MORE, "Legal Implications.", PROSE, MORE)
    assert headings(*lines) == ["Key Implications", "Financial", "Legal Implications."]


def test_usual_heading_over_the_word_none() -> None:
    assert headings(PROSE, MORE, "", "Background papers", "None") == ["Background papers"]
    assert headings(PROSE, MORE, "", "Mrs Maud Ellery", "None") == []


def test_numbered_heading_over_columns_of_contacts() -> None:
    lines = (
        "14.    Contact details",
        "Report author:            Corporate Director:",
        "Jessamy Thorold           Emrys Vaughan",
    )
    assert headings(PROSE, MORE, "", *lines) == [lines[0]]


def test_title_over_a_block_of_labels() -> None:
    assert headings("Performance of the Third Quarter", "Report to:     Panel", "Date:          4 May 2032") == [
        "Performance of the Third Quarter"
    ]


@pytest.mark.parametrize(
    "lines",
    [
        ("1.   Apologies for absence", "2.   Declarations of interest", "3.   Minutes"),  # items of an agenda
        ("Councillor Maud Ellery", PROSE),  # a name
        ("Date: 4 May 2032", PROSE),  # a label and its value
        (PROSE[:60].strip(), "of a sentence that goes on in the next line of the page here"),
        ("It ends with a stop.", "", PROSE),
        ("Committee Room at the far end of the Town Hall, reached from the yard, beside the old", "Moot Hall " + PROSE),
        ("clerk@parish.gov.example", PROSE),
        ("There are no financial implications to this report", "", PROSE),
        ("Chairman, Cllr. Oke; Vice-Chairman, Cllr. Day", "Cllrs. Amber, Brand, Cole, Dean and Earle"),
        (MORE, "Seconded by Mrs Jackson", PROSE),  # a line of its own in running text
        ("Appendices:", "Appendix A - Photographs", "of the beam and of all that was found under it"),
        ("Page 12", PROSE),
        known_limit(
            ("The choice falls to Cabinet", "", PROSE),
            reason="A short sentence without a full stop is a heading if its verb could be a noun.",
        ),
    ],
)
def test_no_headings(lines: tuple[str, ...]) -> None:
    assert headings(*lines) == []


@pytest.mark.parametrize("amount", ["£12.00", "12.00", "£12 by cheque"])
def test_rows_of_amounts_are_not_headings(amount: str) -> None:
    assert headings(f"Ash Ltd Hedge trimming {amount}", "", f"Elm Ltd New gate {amount}", "", PROSE) == []


def test_a_heading_may_have_an_amount() -> None:
    assert headings("Grant of £500", "", "The club had asked for £500.", PROSE) == ["Grant of £500"]


@pytest.mark.parametrize(("line", "is_heading"), [("2031-32 Harbour Dues", True), ("2031-32 was a wet year", False)])
def test_a_heading_may_start_with_a_financial_year(line, is_heading) -> None:
    assert headings(PROSE, MORE, "", line, f"(c) {PROSE}", MORE) == [line] * is_heading


@pytest.mark.parametrize("below", [[PROSE], ["", f"3. {PROSE}"]])
def test_a_financial_year_without_a_list_directly_below_it_is_no_heading(below) -> None:
    assert headings(PROSE, MORE, "", "2031/32 Precept £45,000", *below, MORE) == []


@pytest.mark.parametrize("number", ["", "2. ", "2.1 "])
@pytest.mark.parametrize(
    "line", ["The pier is shut until May", "Work on the pier began in June", "Mooring fees reached £900 last year"]
)
def test_a_sentence_without_a_full_stop_is_no_heading(number: str, line: str) -> None:
    assert headings(number + line, "", PROSE) == []


@pytest.mark.parametrize(
    "line",
    [
        "Why the pier is shut",
        "Boats that are moored here",
        "Risks the harbour must manage",
        "Steps we have taken so far",
        "Other options considered and rejected",
        "Mooring fees across the estuary",
        "Accounts for the year ended 31 March",
        "To confirm the accounts are correct",
        "Demand is Rising",
    ],
)
def test_a_heading_may_have_a_verb(line: str) -> None:
    assert headings(line, "", PROSE) == [line]


def test_a_line_that_is_nearer_to_a_usual_heading_is_its_text() -> None:
    line = "Paint the pier in spring"
    assert line not in headings("Recommendation", line, "", PROSE)
    assert line in headings("Recommendation", "", line, PROSE)
    assert line in headings("Seafront", line, "", PROSE)


def test_a_heading_directly_under_a_sentence_without_a_full_stop() -> None:
    assert headings("The pier is shut until May", "2. Moorings", PROSE) == ["2. Moorings"]


@pytest.mark.parametrize(
    ("above", "line", "below", "is_heading"),
    [
        ("1. Pier", "To review the fees", "2. Moorings", False),
        ("Recommendation", "Paint the pier in spring", "Financial implications of the work", False),
        ("Background", "State of the old pier", "Financial implications of the work", True),
        ("1.", "To review the fees", "2.", True),
        ("1. Pier", "Items for the full council", "2. Moorings", True),
        ("1. It was noted.", "To review the fees", "2. Moorings", True),
    ],
)
def test_the_only_line_between_two_headings(above: str, line: str, below: str, is_heading: bool) -> None:
    assert (line in headings(above, "", line, "", below, PROSE)) == is_heading


@pytest.mark.parametrize(
    ("text", "is_heading"),
    [
        ("{prose}||{line}|{prose}", True),
        ("{prose}||4.2 {line}|{prose}", True),
        ("1. {line}|{prose}", True),
        ("1. {line}||1.1 {prose}", True),
        ("1. {line}||{prose}||2. Moorings||{prose}", True),
        ("1. {line}||{prose}||2. The quay is open again||{prose}||3. Moorings||{prose}", True),
        ("1. Moorings||{prose}||2. {line}||{prose}", True),
        ("1. Apologies: none.||2. {line}||{prose}", True),
        ("1. {line}||{prose}||2. {prose}", False),
        ("It leaks.|1. {line}|{prose}", False),
        ("Background||{line}|{prose}", False),
        ("{prose}||{line}|It is shut to all boats.", True),
        ("{prose}||{line}|Reported by the Clerk", False),
        ("{prose}||3. {line}|Legal Implications|{prose}", False),
    ],
)
def test_a_statement_is_a_heading_if_it_is_set_or_numbered_as_one(text: str, is_heading: bool) -> None:
    line = "The pier has been damaged"
    found = headings(*text.format(line=line, prose=PROSE).split("|"))
    assert any(heading.endswith(line) for heading in found) == is_heading


@pytest.mark.parametrize(
    "text",
    [
        "The damage to the pier was reported to the Harbour|Committee in the spring.",
        "The damage to the pier was reported to the harbour|master, who will write to the insurers                 AB",
        "4. Boats are moored as follows:||4.1 {prose}",
    ],
)
def test_the_start_of_a_sentence_is_no_heading(text: str) -> None:
    assert not headings(PROSE, "", *text.format(prose=PROSE).split("|"))


@pytest.mark.parametrize(
    "text",
    [
        "1. The accounts were approved|{prose}||2. Moorings|{prose}",
        "It was agreed that:||1. The pier will be painted|{prose}||2. Moorings|{prose}",
        "It was agreed that:||1. The pier will be painted|{prose}||"
        "2. The lamps will be replaced|{prose}||3. Moorings|{prose}",
    ],
)
def test_a_numbered_sentence_that_records_a_decision_is_no_heading(text: str) -> None:
    assert [heading[3:] for heading in headings(*text.format(prose=PROSE).split("|"))] == ["Moorings"]
