"""The longest line of a page is not a wrapped line, unless something shows that the margin is there."""

import pytest

from agendaparse.layout.stages import lay_out
from agendaparse.readers.text.reader import read_text
from tests.layout.build import layout_pages, lines, page, texts

NAMES = "Councillors Ann Ash (Chair), Bo Elm, Cy Oak, Di Yew, Edwina Fir and Flora"


@pytest.fixture(params=["print", "text"])
def paragraphs(request):
    if request.param == "print":
        return lambda *typed: texts(layout_pages(page(lines(*typed, size=10)))[0])
    return lambda *typed: texts(lay_out(read_text("\n".join(typed))).pages[0])


@pytest.mark.parametrize(
    "typed",
    [
        ("Members: Cllr Ash, Cllr Elm, Cllr Oak", "Agenda"),
        ("The pier has been shut since the storm, and the traders want it opened.", "Recommendation"),
        (f"{NAMES} Box", "Apologies: Councillor Gil Bay"),
        (f"{NAMES} Box", "You are summoned to attend."),
        (f"{NAMES} Box", "14/31 Moorings"),
        (f"{NAMES} Box", "BUSINESS"),
        ("The pier has been shut since the storm.", "Options:", "a) to mend it before the summer season", "b) to sell"),
    ],
)
def test_a_typed_line_does_not_run_into_the_next(paragraphs, typed):
    assert paragraphs(*typed) == list(typed)


@pytest.mark.parametrize(
    "typed",
    [
        (NAMES, "Box"),
        ("Members thanked the staff of the", "Harbour Office"),
        ("The pier has been shut since the storm, according to a letter from Cllr.", "Ash"),
        ("The pier has been shut since the storm.", "Traders want it opened again before the", "summer."),
    ],
)
def test_a_wrapped_line_does(paragraphs, typed):
    assert paragraphs(*typed) == [" ".join(typed)]


@pytest.mark.parametrize(("below", "is_joined"), [("Village Hall", True), ("Village Hall Repairs", False)])
def test_a_venue_continues_after_the_name_of_its_place(below, is_joined):
    above = "Notes of the meeting of the harbour users held on 4 June 2031 at Ambry"
    text = f"{above}\n{below}\n\n    {NAMES} Box all spoke about the\n    pier."
    assert texts(lay_out(read_text(text)).pages[0])[0] == (f"{above} {below}" if is_joined else above)


def test_a_role_between_two_columns_of_names_does_not_join_their_rows():
    rows = (
        "Present:     Cllrs. Annabel Ashley        (Chair)          Edwina Fir",
        "                    Bonnie Elmwood                         Flora Box",
    )
    assert {"Edwina Fir", "Flora Box"} <= set(texts(lay_out(read_text("\n".join(rows))).pages[0]))
