"""Cards keep their own names and text, and take none from the report around them."""

import pytest

import agendaparse
from tests.extractors.rag_tables.builders import read_one, status_findings
from tests.extractors.rag_tables.printed_records import RECORDS, items_of, lines_of, printed

TITLES = [title for title, _, _ in RECORDS]
FORM = "\n*Project ; {title}\n*Owner ; {lead}\n*Status ; {word}"


def rows_in(*paragraphs):
    tables = agendaparse.parse_text("\n\n".join(paragraphs), form="markdown").rag_tables
    return [row for table in tables for row in table.rows]


@pytest.mark.parametrize(("count", "section"), [(1, "Summary"), (2, "Next steps"), (2, "Progress"), (3, "Update")])
def test_the_section_after_some_forms_is_not_their_commentary(count, section):
    lines = [*lines_of(FORM + "\n*Update ; Work has begun.", RECORDS[:count]), f"={section}", ">Please note this."]
    rows = read_one(*items_of(lines)).rows
    assert [row.commentary for row in rows] == ["Work has begun."] * count
    assert not any("Please" in text for row in rows for text in row.cells.values())


@pytest.mark.parametrize("count", [1, 2])
def test_a_labelled_paragraph_under_each_form_is_its_commentary(count):
    rows = read_one(*printed(FORM + "\n=Progress\n>{note}", RECORDS[:count])).rows
    assert [row.commentary for row in rows] == [f"Tenders came back on {n + 1} May." for n in range(count)]


def test_a_heading_is_the_reports_although_the_cards_have_it_as_a_label():
    cards = (f"Action: {title}\n\nRAG: {status}\n\nNext steps: Seek bids" for title, status, _ in RECORDS)
    rows = rows_in(*cards, "## Next steps", "Please note this.")
    assert [row.commentary for row in rows] == ["Seek bids"] * len(RECORDS)


def test_the_next_steps_of_a_single_card_are_its_own():
    (row,) = rows_in("Project: Pier", "RAG: Amber", "Target: May 2031", "**Next steps**", "Seek bids.")
    assert row.commentary == "Seek bids."


@pytest.mark.parametrize(
    ("headings", "expected"),
    [
        ("Finance (Green),Waste (Amber),Leisure (Red)", ["Finance", "Waste", "Leisure"]),
        ("Performance (Green),Waste (Amber),Leisure (Red)", ["Performance", "Waste", "Leisure"]),
        ("Target (Green),Waste (Amber),Leisure (Red)", ["Waste", "Leisure"]),
        ("Waste (Amber),Cost (Green),Leisure (Red),Time (Red)", ["Waste", "Leisure"]),
        ("Pier (Amber),Cost (Green),Lamps (Red),Cost (Red),Roof (Green)", ["Pier", "Lamps", "Roof"]),
    ],
)
def test_an_aspect_names_a_card_only_among_the_headings_of_other_subjects(headings, expected):
    rows = rows_in(*(f"## {text}\n\nThe work goes on." for text in headings.split(",")))
    assert [row.title for row in rows] == expected


def test_an_aspect_below_a_labelled_status_is_part_of_its_card():
    cards = [f"## {title} ({status})\n\nStatus: {status}" for title, status, _ in RECORDS[:3]]
    rows = rows_in(cards[0], "## Cost (Red)", "Steel is dearer.", "Owner: Ann Ash", *cards[1:])
    assert [row.title for row in rows] == TITLES[:3]


@pytest.mark.parametrize(
    ("colours", "count"),
    [("Yellow Amber", 0), ("Yellow Amber Red", 3), ("Yellow Red", 2), ("Amber Red", 2), ("Green Yellow Amber", 3)],
)
def test_yellow_and_amber_alone_are_weather_warnings(colours, count):
    headings = (f"## {title} ({colour})" for title, colour in zip(TITLES, colours.split(), strict=False))
    assert len(rows_in(*(f"{heading}\n\nThe risk is unchanged." for heading in headings))) == count


def test_a_cell_may_hold_a_label_a_status_and_a_comment():
    found = read_one(*printed("\n*Project ; {title}\n**Current status**|{WORD}|{note} ; <\n*Owner ; {lead}"))
    assert [(row.title, row.status, row.lead) for row in found.rows] == RECORDS


def test_a_title_block_above_some_boxes_is_not_one_of_them():
    block = "!*Report title ; Progress report\n!*Author ; Jo Elm\n!*Status ; Open\n!*Date ; 3 May 2031\n"
    found = read_one(*printed(block + "={title}\n*Target ; *Actual ; *RAG\n90% ; 8{n}% ; {word}"))
    assert [row.title for row in found.rows] == TITLES


def test_two_boxes_in_one_table_need_no_bold_titles():
    found = read_one(*printed("{title} ; < ; <\nTarget ; Actual ; Status\n90% ; 8{n}% ; {word}", RECORDS[:2]))
    assert [row.title for row in found.rows] == TITLES[:2]


@pytest.mark.parametrize("middle", ["#A Amber", "#A Yellow"])
def test_forms_that_share_a_table_each_start_at_a_title_with_its_badge(middle):
    badges = zip(TITLES, ["#G Green", middle, "#G Green"], strict=False)
    cards = (f"#pale **{title}** ; {badge}\n*Lead ; Ann Ash\n*Update ; Work has begun." for title, badge in badges)
    found = read_one(*items_of("\n".join(cards).splitlines()))
    assert [(row.title, row.status) for row in found.rows] == list(
        zip(TITLES, ["green", "amber", "green"], strict=False)
    )


def test_a_register_with_a_row_for_each_stage_is_no_series_of_cards():
    stages = "{title} ; Inherent ; 4 ; 4 ; {wrong}\n ; Residual ; 2 ; 3 ; {word}"
    found = read_one(*printed("!Risk ; Stage ; Likelihood ; Impact ; Rating\n" + stages))
    assert [(row.title, row.status) for row in found.rows] == [record[:2] for record in RECORDS]


def test_the_periods_of_a_card_are_not_reported_as_lost():
    assert status_findings(*printed("={title}\n*Period ; *Actual ; *RAG\nQ1 ; 91% ; {wrong}\nQ2 ; 81% ; {word}")) == []


def test_a_first_form_without_a_status_does_not_shift_the_others():
    unrated = "!*Project ; Let huts\n!*Owner ; Clerk\n!*Due ; May\n"
    found = read_one(*printed(unrated + "*Project ; {title}\n*Owner ; {lead}\n*Due ; May\n*Status ; {rag}"))
    assert [(row.title, row.status, row.lead) for row in found.rows] == [("Let huts", None, "Clerk"), *RECORDS]


def test_the_only_action_of_a_card_does_not_rate_it():
    card = "\n*{title} ; < ; <\n*Owner ; {lead} ; <\n*Status ; {rag} ; <\n*Action ; *Due ; *RAG\nHire a van ; May ; Red"
    assert [(row.title, row.status, row.lead) for row in read_one(*printed(card)).rows] == RECORDS


def test_a_strip_with_a_name_and_the_only_status_rates_its_card():
    details = "*Ref ; R{n} ; <\n*Owner ; {lead} ; <\n*Due ; May ; <\n"
    found = read_one(*printed(details + "*Risk ; *Impact ; *Rating\n{title} ; 3 ; {rag}"))
    assert [(row.title, row.status, row.lead) for row in found.rows] == RECORDS


def test_a_banner_names_a_single_row_under_unusual_headers():
    found = read_one(*printed("\n{title} ; < ; <\n**Berth** ; **Tide** ; **Status**\nNorth {n} ; Low ; {word}"))
    assert [row.title for row in found.rows] == TITLES


def test_a_bold_label_before_a_sentence_is_not_its_subject():
    rows = rows_in(*(f"## {title}\n\n**Comments** It is rated {status}." for title, status, _ in RECORDS))
    assert [row.title for row in rows] == TITLES


@pytest.mark.parametrize(
    ("caption", "header", "count"),
    [("!*Results ; < ; <\n", "Service", 1), ("", "Job", 1), ("!*Results ; < ; <\n", "Job", 2)],
)
def test_a_short_list_keeps_the_names_of_its_rows(caption, header, count):
    found = read_one(*printed(caption + f"!*{header} ; *Owner ; *RAG\n{{title}} ; {{lead}} ; {{rag}}", RECORDS[:count]))
    assert [row.title for row in found.rows] == TITLES[:count]


def test_a_description_under_a_banner_is_not_the_name():
    box = "*{title} ; < ; <\nHigher is better {n} ; < ; <\n*Target ; *Actual ; *RAG\n90% ; 8{n}% ; {word}"
    assert [row.title for row in read_one(*printed(box, RECORDS[:2])).rows] == TITLES[:2]


def test_a_rating_that_only_one_form_has_is_kept():
    first = ["*Project ; Lamps", "*Planning consent ; #G Green", "*Status ; Red", "*Owner ; Clerk"]
    found = read_one(*items_of([*first, *lines_of(FORM, RECORDS[:1])]))
    assert found.rows[0].ratings["Planning consent"] == "green"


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
