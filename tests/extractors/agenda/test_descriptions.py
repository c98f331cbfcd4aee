"""What is separate in print is separate in a description, and a wrapped sentence is not."""

import pytest

import agendaparse
from tests.extractors.drawn_lines import line, lines
from tests.readers.pdf.build import pdf_of

SUMMONS = "Members are summoned to a meeting of the Council on 6 May 2031 at 7.00 pm in the Lifeboat House"
ABOVE = ["Ambry Town Council", SUMMONS, "AGENDA", "1. Apologies", "2. Seafront"]
LONG = "Replacement of the railings, benches and lamp posts along the whole length of the North"


def typed(printed):
    return agendaparse.parse_text("\n\n".join([*ABOVE, "\n".join(f"   {text}" for text in printed), "3. Moorings"]))


def markdown(printed):
    return agendaparse.parse_text(
        "\n\n".join([*(f"## {text}" for text in ABOVE), "\n".join(printed), "## 3. Moorings"])
    )


def html(printed):
    above = "".join(f"<h2>{text}</h2>" for text in ABOVE)
    body = "".join(text if text.startswith("<") else f"<p>{text}</p>" for text in printed)
    return agendaparse.parse(f"<html><meta charset=utf-8><body>{above}{body}<h2>3. Moorings</h2></html>".encode())


def pdf(printed, leading=12):
    body = "".join(line(text, 80, 595 - leading * row) for row, text in enumerate(printed))
    above = lines(*(text if text == SUMMONS else f"*{text}" for text in ABOVE))
    return agendaparse.parse(pdf_of(above + body + line("*3. Moorings", 60, 500)), ocr=False)


@pytest.mark.parametrize("form", [typed, markdown, html, pdf])
@pytest.mark.parametrize(
    ("printed", "separator"),
    [
        (["Boat shed", "Quay Road lighting", "Lido Friends grant"], "; "),
        (["To consider the sale of the boat shed", "To discuss the lighting survey"], "; "),
        ([f"31/00411/FUL {LONG[:70]}", "31/00502/FUL Cycle shelter"], "; "),
        (["Boat shed;", "Quay Road lighting.", "Lido Friends grant"], " "),
        (["Grant to the", "Lido Friends"], " "),
        (["Letter from Orle Parish", "Council"], " "),
        (["Boat shed", "(copy enclosed)"], " "),
        (["To hear from Ambry Sailing", "Club about the regatta"], " "),
        (["Members will hear from the Harbour", "Master about the dues."], " "),
    ],
)
def test_lines(form, printed, separator):
    assert form(printed).agenda[1].description == separator.join(printed)


@pytest.mark.parametrize("form", [typed, markdown, pdf])
def test_a_full_line_has_wrapped(form):
    assert form([LONG, "Promenade"]).agenda[1].description == f"{LONG} Promenade"


def test_space_under_a_full_line_ends_the_entry():
    assert pdf([LONG, "Boat shed"], leading=26).agenda[1].description == f"{LONG}; Boat shed"


def test_one_line_that_clearly_wraps_shows_a_narrow_column():
    printed = ["Repairs to the", "roof of Ambry", "Lifeboat House"]
    assert markdown(printed).agenda[1].description == " ".join(printed)


def test_a_line_that_ends_inside_brackets():
    assert html(["Boat shed (see Harbour", "Plan)"]).agenda[1].description == "Boat shed (see Harbour Plan)"


def test_long_lines_that_end_in_amounts():
    assert markdown([f"{LONG} Quay £900", "Rope £42"]).agenda[1].description == f"{LONG} Quay £900; Rope £42"


def test_the_next_case_of_a_list():
    printed = ["31/00411/FUL Quay House", "New slipway and a cycle shelter", "31/00502/FUL Mill House."]
    assert html(printed).agenda[1].description == "; ".join(printed)


@pytest.mark.parametrize("form", [typed, markdown, pdf])
def test_bullets_keep_a_mark(form):
    assert form(["To consider:", "- Boat shed", "- Lido"]).agenda[1].description == "To consider: • Boat shed • Lido"


def test_rows_and_the_entries_in_a_cell_are_separated_but_not_cells():
    table = "<table><tr><td>Quay Stores<td><p>Rope<p>Paint<tr><td>eMarine<td>Buoys</table>"
    assert html([table]).agenda[1].description == "Quay Stores Rope; Paint; eMarine Buoys"


@pytest.mark.parametrize(
    ("printed", "description"),
    [
        (["Seafront", "Sale of the boat shed", "Quay Road lighting"], "Sale of the boat shed; Quay Road lighting"),
        (["Seafront Lighting and Coastal", "Footpath Safety Annual Action", "Plan"], None),
        (["Report of the", "Harbour Working", "Group"], None),
        (["Harbour Working", "Group"], None),
    ],
)
def test_typed_lines_that_are_indented_directly_under_a_title(printed, description):
    item = "\n   ".join(printed)
    assert agendaparse.parse_text(f"AGENDA\n1. Apologies\n2. {item}\n3. Moorings").agenda[1].description == description


def double_spaced(printed):
    return pdf(printed, leading=22)


@pytest.mark.parametrize("form", [typed, markdown, html, pdf, double_spaced])
@pytest.mark.parametrize(
    "printed",
    [
        ["Councillor Ash will present the Ambry", "Neighbourhood Development Plan Steering Group", "Annual Report"],
        ["Presentation by Ann Ash of Northern Coastal", "Housing Association regarding Quay Road", "Homes."],
        ["To approve the Annual Governance", "Statement and the Annual Internal", "Audit Report"],
        ["Erection of a new single storey", "extension at Rose Cottage, 14 Mill", "Lane"],
    ],
)
def test_prose_that_is_narrower_than_the_agenda(form, printed):
    assert form(printed).agenda[1].description == " ".join(printed)


def test_a_long_typed_line_may_have_wrapped_although_others_are_longer():
    printed = ["Erection of a single storey extension at Rose Cottage, 14 Mill", "Lane"]
    assert typed(printed).agenda[1].description == " ".join(printed)


@pytest.mark.parametrize("form", [typed, markdown, html, pdf])
@pytest.mark.parametrize(
    "printed",
    [
        ["Replacement of the benches on the quay", "Lighting survey for the north promenade", "Lido grant"],
        ["Lido is closed", "Boat shed", "Quay lighting"],
        ["Boat shed", "Lido grant", "The lighting survey has been delayed until June"],
    ],
)
def test_entries_that_only_resemble_prose(form, printed):
    assert form(printed).agenda[1].description == "; ".join(printed)


def test_a_justified_line_whose_words_are_far_apart():
    printed = ["Members to declare any Pecuniary        Interests     or     Other", "Registrable Interests"]
    assert sorted(typed(printed).agenda[1].description.split()) == sorted(" ".join(printed).split())


@pytest.mark.parametrize(("indent", "expected"), [("", "Potholes; Verges; Signs"), ("   ", "Potholes Verges Signs")])
def test_lines_after_a_run_in_title_are_not_half_separated(indent, expected):
    printed = [
        "# Ambry Town Council",
        SUMMONS,
        "1. Apologies",
        f"2. **Highways:** Potholes\n{indent}Verges\n{indent}Signs",
        "3. Moorings",
    ]
    assert agendaparse.parse_text("\n\n".join(printed)).agenda[1].description == expected
