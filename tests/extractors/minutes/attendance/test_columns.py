"""Attendance printed in columns: names beside names, posts beside names, labels in the margin."""

import pytest

from agendaparse.document import Run
from agendaparse.extractors.common.context import Context
from agendaparse.models import Attendance
from agendaparse.split.paper import Paper
from tests.extractors.minutes.build import read_minutes
from tests.layout.build import layout_pages, lines, page, run

TITLE = "Minutes of the meeting of Hazelmoor Community Council held on 4 May 2031"


def attendance_of(*rows: str) -> list[Attendance]:
    """The attendance of rows under a title. "|" starts the next column, and spaces indent a name."""
    runs: list[Run] = lines(TITLE, y=80)
    for at, row in enumerate(rows):
        for column, text in enumerate(row.split("|")):
            if text.strip():
                indent = 5 * (len(text) - len(text.lstrip()))
                runs.append(run(text.strip(), 72 + 150 * column + indent, 120 + 14 * at))
    runs += lines("1. Finance", "The accounts were approved as they had been sent out.", y=160 + 14 * len(rows))
    pages = layout_pages(page(runs))
    paper = Paper("minutes", None, None, pages, [item for one in pages for item in one.items])
    return list(read_minutes(paper, Context()).attendance)


def test_posts_beside_names_of_every_origin() -> None:
    found = attendance_of(
        "PRESENT:|Zofia Nowak|Convener HCC", "|Olu Adeyemi|Vice Convener (OA)", "|Wei Zhang|Treasurer",
        "APOLOGIES:|Tariq Shah|Member",
        "ATTENDING:|Ida Moss|District Councillor", "|Constable Bo Reed|Vale Police", "|Kit Lowe|Planning Officer",
    )  # fmt: skip
    assert [(one.person.name, one.status, one.role) for one in found] == [
        ("Zofia Nowak", "present", "chair"),
        ("Olu Adeyemi", "present", "vice_chair"),
        ("Wei Zhang", "present", None),
        ("Tariq Shah", "apologies", None),
        ("Ida Moss", "also_present", None),
        ("Constable Bo Reed", "also_present", None),
        ("Kit Lowe", "also_present", None),
    ]
    assert found[2].position == "Treasurer"


def test_ditto_marks_repeat_the_office() -> None:
    found = attendance_of("Present:|Councillor A Ash|Treasurer", '|"|B Elm|Secretary')
    assert [(one.person.office, one.person.name) for one in found] == [("Councillor", "A Ash"), ("Councillor", "B Elm")]


@pytest.mark.parametrize(
    "rows",
    [
        ("Present:|Ann Ash|Tariq Moss", "|Olu Birch|Zofia Nowak", "|Wei Lime"),  # by surname, down the columns
        ("Present:|Ann Ash|Olu Birch", "|Wei Lime|Tariq Moss", "|Zofia Nowak"),  # by surname, along the rows
    ],
)
def test_names_beside_names(rows: tuple[str, ...]) -> None:
    assert [one.person.name for one in attendance_of(*rows)] == [
        "Ann Ash", "Olu Birch", "Wei Lime", "Tariq Moss", "Zofia Nowak"
    ]  # fmt: skip


def test_an_unknown_label_ends_the_list_above_it() -> None:
    found = attendance_of("Present:|Ann Ash|Member", "|Olu Birch|Member", "Ramblers:|Wei Lime|Member")
    assert [one.person.name for one in found] == ["Ann Ash", "Olu Birch"]


def test_labels_side_by_side_head_their_columns() -> None:
    found = attendance_of(
        "Present:|Also in attendance:|Apologies:",
        "Olu Ash (OA) CHAIR|Ida Yew|Wei Fir",
        "Zofia Elm (ZE)||Bo Pine",
        "Kit Oak (KO) CLERK",
    )
    assert [(one.person.name, one.status, one.role) for one in found] == [
        ("Olu Ash", "present", "chair"),
        ("Zofia Elm", "present", None),
        ("Kit Oak", "officer", None),
        ("Ida Yew", "also_present", None),
        ("Wei Fir", "apologies", None),
        ("Bo Pine", "apologies", None),
    ]


def test_a_label_beside_names_heads_a_list_of_its_own() -> None:
    found = attendance_of(
        "Present:", "Olu Ash|Clerk|Apologies:|Wei Fir", "Ida Yew|Councillor/Chair||Bo Pine", "Zofia Elm|Member"
    )
    assert [(one.person.name, one.status, one.role) for one in found] == [
        ("Olu Ash", "officer", None),
        ("Ida Yew", "present", "chair"),
        ("Zofia Elm", "present", None),
        ("Wei Fir", "apologies", None),
        ("Bo Pine", "apologies", None),
    ]


def test_a_name_beside_the_first_label_does_not_absorb_the_lines_below() -> None:
    found = attendance_of(
        "Present:|Clerk: Ida Yew", "Cllr Ash - Chairman|Members of the Public 9", "Cllr Elm", "Cllr Fir"
    )
    assert [(one.person.name, one.status, one.role) for one in found] == [
        ("Ida Yew", "officer", None),
        ("Ash", "present", "chair"),
        ("Elm", "present", None),
        ("Fir", "present", None),
    ]


def test_a_list_continues_below_the_name_beside_its_label() -> None:
    found = attendance_of("Present:|Apologies: Cllr Oak", "Cllr Ash|Cllr Lime", "Cllr Elm", "Cllr Fir")
    statuses = {one.person.name: one.status for one in found}
    assert statuses == {"Ash": "present", "Elm": "present", "Fir": "present", "Oak": "apologies", "Lime": "apologies"}


def test_initials_beside_names_are_not_posts() -> None:
    found = attendance_of(
        "PRESE/T|Olu Ash|OA", "|Wei Fir|WFi", "|Zofia Elm|ZE", "|Bo Pine|BP", "", "The meeting was chaired by Bo Pine."
    )
    assert [(one.person.name, one.position, one.role) for one in found] == [
        ("Olu Ash", None, None),
        ("Wei Fir", None, None),
        ("Zofia Elm", None, None),
        ("Bo Pine", None, "chair"),
    ]


def test_dashes_between_names_and_posts() -> None:
    found = attendance_of("Officers:", "Olu Ash -|City Solicitor", "Wei Fir -|Head of Parks", "Zofia Elm -|Engineer")
    assert [(one.person.name, one.position) for one in found] == [
        ("Olu Ash", "City Solicitor"),
        ("Wei Fir", "Head of Parks"),
        ("Zofia Elm", "Engineer"),
    ]


def test_a_label_without_a_colon_beside_its_names() -> None:
    found = attendance_of("Present Ann Ash|AA|Bo Elm|BE", "        Cy Fir|CF|Di Oak|DO")
    assert [one.person.name for one in found] == ["Ann Ash", "Bo Elm", "Cy Fir", "Di Oak"]


def test_indented_guests_with_long_posts() -> None:
    found = attendance_of(
        "Present|Ann Ash||Bo Elm",
        "|Cy Fir||Di Oak",
        "In Attendance||Ida Moss, Chair of the Parent Council, Weir School",
        "||Kit Lowe, Director, Weir Ltd – for Item 2",
        "Items|||Action",
    )
    assert [(one.person.name, one.status, one.position) for one in found[4:]] == [
        ("Ida Moss", "also_present", "Chair of the Parent Council, Weir School"),
        ("Kit Lowe", "also_present", "Director, Weir Ltd – for Item 2"),
    ]


def test_councillors_beside_a_label_of_presence() -> None:
    found = attendance_of("Present:|Councillors: Ash, Elm and Fir", "Apologies:|Councillors: Oak and Yew")
    assert [(one.person.name, one.status) for one in found] == [
        ("Ash", "present"),
        ("Elm", "present"),
        ("Fir", "present"),
        ("Oak", "apologies"),
        ("Yew", "apologies"),
    ]


def test_posts_before_names_are_not_items() -> None:
    found = attendance_of(
        "Present: Councillors Ash, Elm and Fir", "Officers:", "Town Planner: Zofia Oak", "Clerk: Olu Yew"
    )
    assert [(one.person.name, one.status, one.position) for one in found[3:]] == [
        ("Zofia Oak", "officer", "Town Planner"),
        ("Olu Yew", "officer", "Clerk"),
    ]


@pytest.mark.parametrize("words", ["Apologies for absence were given by", "Apologies were received from"])
def test_a_sentence_that_repeats_its_label_ends_at_the_next_label(words: str) -> None:
    people = attendance_of(
        "PRESENT:|Councillors Ash and Elm.",
        "",
        f"APOLOGIES:|{words} Councillor Yew.",
        "",
        "IN ATTENDANCE:|Councillor Fir.",
    )
    assert [(one.person.name, one.status) for one in people[2:]] == [("Yew", "apologies"), ("Fir", "also_present")]


@pytest.mark.parametrize("title", ["Cllrs.", "Councillors"])
def test_a_plural_title_is_for_the_names_in_every_column(title) -> None:
    found = attendance_of("Present:", f"{title} Ann Ash (Chair)||Tom Reed|Mary Sedge", "Owen Pike")
    assert sorted((entry.person.name, entry.status, entry.position) for entry in found) == [
        (name, "present", None) for name in ("Ann Ash", "Mary Sedge", "Owen Pike", "Tom Reed")
    ]
