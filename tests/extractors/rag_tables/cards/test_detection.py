"""What is a card, and what only looks like one."""

from unittest.mock import patch

import pytest

import agendaparse
from agendaparse.extractors.rag_tables.cards.from_forms import FormReader
from tests.extractors.rag_tables.builders import (
    heading,
    read_one,
    read_tables,
    status_findings,
    table,
    tables,
)
from tests.extractors.rag_tables.cards.samples import (
    FORM,
    PIER,
    PROSE,
    TITLES,
    UNRATED,
    box,
    parsed,
    read,
    read_records,
    rows_in,
    rows_of,
    typed_cards,
)
from tests.extractors.rag_tables.printed_records import RECORDS, items_of, printed
from tests.support.limits import known_limit


@pytest.mark.parametrize("template", UNRATED.values(), ids=UNRATED)
def test_look_alikes_give_no_rows(template):
    assert read_records(printed(template)) == []


def test_prose_about_the_rows_of_a_table_gives_no_more_rows():
    items = [*printed(PROSE["a dash"], RECORDS[1:3]), *printed("!=Scorecard\n!*Action ; *RAG\n{title} ; {rag}")]
    assert read_records(items) == [record[:2] for record in RECORDS]


@pytest.mark.parametrize("line", ["Status: For decision", "Ofsted rating: Good", "Status: Green Belt", "Target: 5"])
def test_other_labelled_paragraphs_give_no_rows(line):
    assert read_tables(*typed_cards("#{title}\n" + line))[0] == ()


@pytest.mark.parametrize("card", [b"Status: On track\n\nStatus: Off track", b"## Lamps\n\nRAG status: ![](a.png)"])
def test_ratings_that_give_no_rows_are_reported(card):
    pack = agendaparse.parse(b"\n\n".join([b"# Appendix A", card, card, card]))
    assert not pack.rag_tables
    assert "table-unclaimed" in pack.quality.reasons


def test_other_small_tables_are_not_boxes() -> None:
    tables, _ = read_tables(table(["Cabinet Member", "Cllr Green"], ["Director", "Ann Roe"], header=False))
    assert tables == ()


def test_columns_without_values_are_not_boxes() -> None:
    assert read_tables(table(["Parks", "Roads"], ["#G GREEN", "#R RED"], header=False))[0] == ()


def test_no_time_is_spent_on_the_fields_of_a_table_without_a_rating():
    fees = table(["Berth", "Fee"], ["North", "£40"])
    with patch.object(FormReader, "fields", autospec=True, side_effect=FormReader.fields) as fields:
        read_tables(fees, box("Lamps lit", "#R RED", "70%"))
    assert {call.args[1].cells[0].text for call in fields.call_args_list} == {"Lamps lit"}


@pytest.mark.parametrize("title", ["{title}", "**{title}**"])
def test_a_list_with_comments_between_its_rows_is_no_series_of_cards(title):
    items = printed(f"!*Job ; *Outlook ; *Champion\n{title} ; {{rag}} ; {{lead}}\n*Comment ; {{note}} ; <")
    assert [row.cells["Champion"] for row in read_one(*items).rows] == [lead for *_, lead in RECORDS]


def test_stages_without_a_grade_make_no_cards():
    records = [("Let huts", "green", "Complete"), ("Mow grass", "red", "Not started")]
    assert read(printed("={title}\n>Status: {lead}", records)) == []


def test_the_small_forms_after_each_card_are_no_cards():
    others = "\n\n*Project ; Berth {n}\n*Owner ; Clerk\n\n*Project ; Quay {n}\n*Owner ; Clerk"
    assert read(printed(FORM + "*Status ; {rag}" + others)) == [record[:2] for record in RECORDS]


def test_labelled_lines_make_cards_of_headings_like_those_of_a_report():
    records = [("Financial implications", "red", ""), ("Legal implications", "green", "")]
    assert read(printed("={title}\n>Status: {word}", records)) == [record[:2] for record in records]


def test_a_form_that_names_nothing_gives_no_rows():
    assert read(printed("\n*Owner ; {lead}\n*Status ; {rag}\n*Previous status ; {other}\n*Comments ; {note}")) == []


@pytest.mark.parametrize(("titles", "is_reported"), [(8, True), (9, False)])
def test_titles_that_recur_are_reported_only_if_they_are_as_few_as_the_fields_of_a_card(titles, is_reported):
    rows = "".join(f"Aspect {letter}\tAmber\n" for letter in "JKLMNOPQS"[:titles])
    pack = agendaparse.parse_text("# Appendix A\n\nDetail\tRAG\n" + rows * 3)
    assert any("label of a field" in note.message for note in pack.diagnostics) == is_reported


def test_a_list_of_figures_is_no_box():
    items = printed(
        "!=Coast\n!*Target ; *Actual ; *Job ; *RAG\n!90% ; 70% ; Let huts ; \n90% ; 8{n}% ; {title} ; {rag}",
        RECORDS[:1],
    )
    assert read(items) == [("Let huts", None), RECORDS[0][:2]]


def test_a_title_block_is_no_card():
    block = printed("*Project ; Harbour plan\n*Status ; Open", RECORDS[:1])
    assert read(block + printed(FORM + "*Status ; {rag}\n*Due ; May\n*Update ; {note}")) == [r[:2] for r in RECORDS]


@pytest.mark.parametrize(
    "parts", [("Financial implications", "Legal implications"), ("Recommendations", "Mend the pier")]
)
def test_the_parts_of_a_report_are_no_cards(parts):
    records = [(part, status, "") for part, status in zip(parts, ["red", "amber"], strict=True)]
    assert read(printed("={title}\n>The risk is rated {word}.", records)) == []


def test_yellow_and_green_in_headings_may_be_names():
    routes = [("Coast route", "amber", "Yellow"), ("Hill route", "green", "Green")]
    assert read(printed("={title} ({lead})\n>The project would cost more.", routes)) == []


@pytest.mark.parametrize(
    ("colours", "is_flagged"), [("Yellow Green Orange", False), ("Yellow Green Red", True), ("Amber Green Green", True)]
)
def test_routes_that_are_named_by_colour_are_not_lost_ratings(colours, is_flagged):
    names = ["Mill Green route", "Hill route", "Coast route"]
    pack = parsed("".join(f"{name} {colour.upper()}\n\n" for name, colour in zip(names, colours.split(), strict=True)))
    assert ("table-unclaimed" in {diagnostic.code for diagnostic in pack.diagnostics}) == is_flagged


@pytest.mark.parametrize(
    "template",
    [
        "={title}\n*Net ; *Cost\n#R 20 ; {other}",
        "\n*{title} ; On track\n*Ward ; Abbey",
        "\n*{title} ; #R\n*Owner ; {lead}",
    ],
)
def test_one_colour_throughout_without_a_status_label_gives_no_rows(template):
    assert rows_of(template) == []


@pytest.mark.parametrize(
    "template",
    ["\n*{title} ; < ; <\nOwner: {lead}|Due: May ; < ; Status: {word}", FORM + "*Our verdict ; {fill}"],
)
def test_a_single_box_or_form_is_a_card(template):
    assert [(row.title, row.status) for row in rows_of(template, RECORDS[1:2])] == [(PIER, "red")]


def test_a_stray_amber_does_not_make_cards_of_green_lines():
    tables, _ = read_tables(*printed("!=AMBER\n={title}\n=GREEN\n>Progress is slow."))
    assert tables == ()


def test_a_single_box_with_a_banner_needs_no_target():
    (row,) = rows_of("\n*{title} ; <\n*Actual ; {fill} 90%\n*Previous ; 70%", RECORDS[1:2])
    assert (row.title, row.status, row.actual) == (PIER, "red", "90%")


@pytest.mark.parametrize(
    "template",
    [
        "\n*Title ; {title}\n*Berth ; North\n*Tide ; Spring\n*Wind ; West\n*Author ; {lead}\n*Status ; {rag}",
        "={title}\nLatest ; Previous\n{fill} 8{n}% ; 90%",
        "!=Let huts\n!>Target: 90%\n={title}\n>Status: {word}",
    ],
)
def test_one_rating_without_the_layout_of_a_card_gives_no_rows(template):
    assert rows_of(template, RECORDS[1:2]) == []


@pytest.mark.parametrize(
    ("colours", "count"),
    [("Yellow Amber", 0), ("Yellow Amber Red", 3), ("Yellow Red", 2), ("Amber Red", 2), ("Green Yellow Amber", 3)],
)
def test_yellow_and_amber_alone_are_weather_warnings(colours, count):
    headings = (f"## {title} ({colour})" for title, colour in zip(TITLES, colours.split(), strict=False))
    assert len(rows_in(*(f"{heading}\n\nThe risk is unchanged." for heading in headings))) == count


def test_a_title_block_above_some_boxes_is_not_one_of_them():
    block = "!*Report title ; Progress report\n!*Author ; Jo Elm\n!*Status ; Open\n!*Date ; 3 May 2031\n"
    found = read_one(*printed(block + "={title}\n*Target ; *Actual ; *RAG\n90% ; 8{n}% ; {word}"))
    assert [row.title for row in found.rows] == TITLES


def test_a_register_with_a_row_for_each_stage_is_no_series_of_cards():
    stages = "{title} ; Inherent ; 4 ; 4 ; {wrong}\n ; Residual ; 2 ; 3 ; {word}"
    found = read_one(*printed("!Risk ; Stage ; Likelihood ; Impact ; Rating\n" + stages))
    assert [(row.title, row.status) for row in found.rows] == [record[:2] for record in RECORDS]


def test_the_periods_of_a_card_are_not_reported_as_lost():
    assert status_findings(*printed("={title}\n*Period ; *Actual ; *RAG\nQ1 ; 91% ; {wrong}\nQ2 ; 81% ; {word}")) == []


@pytest.mark.parametrize(
    ("caption", "header", "count"),
    [("!*Results ; < ; <\n", "Service", 1), ("", "Job", 1), ("!*Results ; < ; <\n", "Job", 2)],
)
def test_a_short_list_keeps_the_names_of_its_rows(caption, header, count):
    found = read_one(*printed(caption + f"!*{header} ; *Owner ; *RAG\n{{title}} ; {{lead}} ; {{rag}}", RECORDS[:count]))
    assert [row.title for row in found.rows] == TITLES[:count]


def test_measures_under_merged_actions_are_a_list():
    lines = [
        "*Action ; *Measures ; *Status ; *This year ; <",
        "^ ; ^ ; ^ ; *Target ; *To date",
        "Keep the harbour open ; Berths let ; #G Green ; 26 ; 23",
        "^ ; Depth of the channel ; #A Amber ; 7 ; 6",
        "Light the seafront ; Visitors at night ; Contextual ; 10 ; 12",
        "^ ; Lamps replaced ; #R Red ; 30 ; 21",
    ]
    assert [row.status for row in read_one(*items_of(lines)).rows] == ["green", "amber", None, "red"]


@pytest.mark.parametrize(
    ("above", "printed"),
    [
        ("Relight the pier", "!Project,Relight the pier; Owner,Ann Ash; Status,Red"),
        known_limit(
            "Relight the pier",
            "!Owner,Ann Ash; Status,Red",
            reason="The only card of a paper needs a label for its name, such as 'Project'. A heading is not enough.",
        ),
    ],
)
def test_the_name_of_a_lone_form(above, printed):
    found, _ = read_tables(heading(above), *tables(printed))
    assert [row.title for one in found for row in one.rows] == ["Relight the pier"]
