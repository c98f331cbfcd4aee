"""Where a card starts and ends, and what names it."""

import pytest

from tests.extractors.rag_tables.builders import (
    read_one,
    read_tables,
)
from tests.extractors.rag_tables.cards.samples import (
    BOX,
    FIGURES,
    FORM,
    PROSE,
    RATED_FORM,
    SELF_EVIDENT,
    TITLES,
    parsed,
    read,
    read_records,
    rows_in,
)
from tests.extractors.rag_tables.printed_records import RECORDS, items_of, lines_of, printed


def test_a_project_may_be_named_like_a_part_of_a_report():
    records = [*RECORDS, ("Climate change", "red", ""), ("Procurement", "amber", "")]
    assert read_records(printed(PROSE["a dash"], records)) == [record[:2] for record in records]


def test_a_card_called_total_costs_no_other_row():
    items = printed("\n*Project ; {title}\n*Lead ; {lead}\n*Status ; {rag}", [*RECORDS, ("Total", "amber", "Al Oak")])
    assert read_records(items) == [record[:2] for record in RECORDS]


def test_a_summary_may_repeat_the_titles_of_boxes():
    items = printed("!*Indicator ; *RAG\n{title} ; {rag}") + printed("\n*{title} ; < ; {rag}\n" + FIGURES)
    assert read(items) == [record[:2] for record in RECORDS] * 2


@pytest.mark.parametrize("box", ["*Streets ; < ; <\n{title} ; < ; {rag}\n", "\n*{title} ; < ; {fill}\n"])
def test_a_summary_may_repeat_titles_that_are_under_a_theme_or_beside_a_bare_fill(box):
    items = printed("!*Indicator ; *RAG\n{title} ; {rag}") + printed(box + FIGURES)
    assert read(items) == [record[:2] for record in RECORDS] * 2


@pytest.mark.parametrize("banner", ["**{title}**", "#pale {title}"], ids=["bold", "shaded"])
def test_an_emphasised_row_starts_a_box_inside_a_table(banner):
    found = read_one(*printed(banner + " ; < ; <\nTarget ; Latest ; Floor\n90% ; {fill} 8{n}% ; 70%"))
    assert [row.cells["column 1"] for row in found.rows] == [title for title, *_ in RECORDS]


def test_a_sentence_above_cards_is_not_their_title():
    assert read_one(*printed("!=Seafront\n!>The board met in May.\n" + BOX)).title == "Seafront"


@pytest.mark.parametrize(
    ("odd_form", "status"),
    [
        ("*Project ; Let huts\n*Owner ; Clerk\n*Berth ; North\n*RAG ; Red", "red"),
        ("*Project ; Let huts\n*Status ; Red", "red"),
        ("*Project ; Let huts\n*Owner ; Clerk\n*Due ; May\n*Cost status ; Red", None),
    ],
    ids=["another label for its rating", "few labels", "only an aspect"],
)
def test_a_form_may_differ_from_those_around_it(odd_form, status):
    form = FORM + "*Status ; {rag}\n*Due ; May\n*Cost status ; {other}"
    items = printed(form, RECORDS[:2]) + printed(odd_form, RECORDS[:1]) + printed(form, RECORDS[2:])
    assert read(items)[1:4] == [RECORDS[1][:2], ("Let huts", status), RECORDS[2][:2]]


def test_one_long_form_does_not_make_an_unrated_one_unusual():
    long_form = FORM + "*Status ; {rag}\n*Berth ; North\n*Tide ; Low\n*Due ; May\n*Update ; {note}"
    items = printed(long_form, RECORDS[:1]) + printed(FORM + "*Status ; {rag}", RECORDS[1:3])
    assert read(items + printed(FORM + "*Status ; ", RECORDS[3:]))[-1] == (RECORDS[3][0], None)


def test_an_unrated_form_does_not_join_the_tables_of_two_headings():
    items = printed("!=Harbour" + FORM + "*Status ; {rag}", RECORDS[:1]) + printed(FORM + "*Due ; May", RECORDS[1:2])
    tables, _ = read_tables(*items, *printed("!=Coast" + FORM + "*Status ; {rag}", RECORDS[2:]))
    assert [(found.title, len(found.rows)) for found in tables] == [("Harbour", 2), ("Coast", 2)]


def test_the_actions_that_only_some_cards_have_do_not_name_them():
    items = printed("={title}\n>Status: {word}\n>Action: Write to tenant {n}", RECORDS[:3])
    assert read(items + printed("={title}\n>Status: {word}", RECORDS[3:])) == [record[:2] for record in RECORDS]


def test_an_owner_does_not_name_a_form():
    forms = printed("\n*Service ; Harbours {n}\n*Owner ; Officer {lead} {n}\n*Due ; May\n*Status ; {rag}")
    assert not any(title.startswith("Officer") for title, _ in read(forms))


def test_plain_titles_may_follow_a_heading_that_is_also_a_label():
    assert read(printed("!=Projects\n>{title}\n>Status: {word}")) == [record[:2] for record in RECORDS]


def test_a_heading_does_not_replace_the_first_title_that_ends_with_a_full_stop():
    assert read(printed("!=Harbour\n>{title}.\n>Status: {word}"))[0] == ("Dredge the inner harbour.", "green")


def test_a_row_whose_cells_all_belong_to_the_row_above_is_passed_over():
    assert read(printed(FORM + "^ ; ^\n*Status ; {rag}")) == [record[:2] for record in RECORDS]


def test_a_table_after_one_card_of_text_is_not_part_of_it():
    items = printed("!=Let huts\n!>Status: Red\n!*Owner ; Clerk\n={title}\n>Status: {word}")
    assert read(items, ["lead"]) == [(None,)] * (1 + len(RECORDS))


def test_two_services_may_have_the_same_boxes():
    items = printed("!=Harbour\n" + BOX, RECORDS[:2]) + printed("!=Seafront\n" + BOX, RECORDS[:2])
    assert [(found.title, len(found.rows)) for found in read_tables(*items)[0]] == [("Harbour", 2), ("Seafront", 2)]


def test_a_box_takes_nothing_from_the_table_after_it():
    items = printed(SELF_EVIDENT["a box under its heading"] + "\n\n*Owner ; {lead}")
    assert read(items, ["lead"]) == [(None,)] * len(RECORDS)


def test_the_text_after_a_form_is_not_its_commentary():
    items = printed("\n*Action ; {title}\n*Owner ; {lead}\n*Status ; {word}\n>{note}")
    assert read(items, ["commentary"]) == [(None,)] * len(RECORDS)


def test_a_continued_heading_starts_no_table():
    items = printed("!=Coast\n" + BOX, RECORDS[:2]) + printed("!=Coast (continued)\n" + BOX, RECORDS[2:])
    assert read_one(*items).title == "Coast"


def test_a_form_under_a_later_heading_is_not_part_of_the_last_card():
    pier = ["Project ; Mend the pier", "Status ; Red", "Owner ; Clerk"]
    huts = ["Project ; Let the huts", "Status ; Green"]
    contact = ["=Contact", "Owner ; Treasurer", "Telephone ; 0123"]
    assert [row.lead for row in read_one(*items_of([*pier, "", *huts, *contact])).rows] == ["Clerk", None]


@pytest.mark.parametrize(
    ("above", "refs"),
    [
        ("=Recommendation {n}", ["Recommendation 1", "Recommendation 2"]),
        ("=Recommendation {n}\n*Ref ; H{n}", ["H1", "H2"]),
        ("=Theme {n}", [None, None]),
        ("!=Recommendation 1\n", [None, None]),
    ],
)
def test_a_numbered_heading_above_each_form_is_its_reference(above, refs):
    form = "\n*Agreed action ; {title}\n*Owner ; {lead}\nStatus: {word} ; Due: May"
    tables, _ = read_tables(*printed(above + form, RECORDS[:2]))
    assert [row.ref for table in tables for row in table.rows] == refs


@pytest.mark.parametrize(
    ("card", "ending", "lead"),
    [
        ("## {}\n\nStatus: {}", "## Next steps", None),
        ("## {}\n\nStatus: {}", "## Next steps\n\nThe board meets in May.", None),
        ("**{}**\n\nStatus: {}", "**Next steps**", None),
        ("Project: {}\n\nStatus: {}", "## Next steps", None),
        ("**{}**\n\nStatus: {}", "**Next steps:**", "Ann Ash"),
        ("**{}**\n\nStatus: {}", "**Commentary**", "Ann Ash"),
        ("**{}**\n\nStatus: {}", "Next steps", "Ann Ash"),
        ("**{}**\n\nStatus: {}\n\n**Next steps**\n\nSeek bids.", "", "Ann Ash"),
    ],
)
def test_the_next_section_of_the_report_is_no_part_of_the_last_card(card, ending, lead):
    cards = [card.format(title, status) for title, status, _ in RECORDS]
    pack = parsed("\n\n".join([*cards, ending, "Owner: Ann Ash"]))
    assert [row.lead for row in pack.rag_tables[0].rows] == [None, None, None, lead]


@pytest.mark.parametrize("card", ["**{} - {}.** The project is late.", "**{1} - {0}** The project is late."])
def test_the_bold_first_words_of_a_paragraph_may_name_and_rate_it(card):
    pack = parsed("\n\n".join(card.format(title, status.title()) for title, status, _ in RECORDS))
    assert [(row.title, row.status) for row in pack.rag_tables[0].rows] == [record[:2] for record in RECORDS]


def test_a_bold_title_may_be_longer_than_a_heading():
    title = "Dredge the harbour and its approaches before the winter so that the ferry can berth at every state"
    title += " of the tide and in any wind from the west or the south of the bay"
    pack = parsed(f"**{title}**\n\nThe project is rated green.\n\n**Pier**\n\nThe project is rated red.")
    assert [row.title for row in pack.rag_tables[0].rows] == [title, "Pier"]


@pytest.mark.parametrize(("count", "section"), [(1, "Summary"), (2, "Next steps"), (2, "Progress"), (3, "Update")])
def test_the_section_after_some_forms_is_not_their_commentary(count, section):
    lines = [
        *lines_of(RATED_FORM + "\n*Update ; Work has begun.", RECORDS[:count]),
        f"={section}",
        ">Please note this.",
    ]
    rows = read_one(*items_of(lines)).rows
    assert [row.commentary for row in rows] == ["Work has begun."] * count
    assert not any("Please" in text for row in rows for text in row.cells.values())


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


def test_a_first_form_without_a_status_does_not_shift_the_others():
    unrated = "!*Project ; Let huts\n!*Owner ; Clerk\n!*Due ; May\n"
    found = read_one(*printed(unrated + "*Project ; {title}\n*Owner ; {lead}\n*Due ; May\n*Status ; {rag}"))
    assert [(row.title, row.status, row.lead) for row in found.rows] == [("Let huts", None, "Clerk"), *RECORDS]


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


def test_a_description_under_a_banner_is_not_the_name():
    box = "*{title} ; < ; <\nHigher is better {n} ; < ; <\n*Target ; *Actual ; *RAG\n90% ; 8{n}% ; {word}"
    assert [row.title for row in read_one(*printed(box, RECORDS[:2])).rows] == TITLES[:2]
