"""The status, ratings and other values of a card."""

import pytest

import agendaparse
from agendaparse.document import Table
from agendaparse.layout.tables.normal_columns import with_normal_columns
from tests.extractors.rag_tables.builders import (
    heading,
    read_one,
    read_tables,
    table,
)
from tests.extractors.rag_tables.cards.samples import (
    BOX,
    DETAILS,
    FIGURES,
    FORM,
    FORM_CARDS,
    PIER,
    PROJECT_FORM,
    RATED_FORM,
    STRIP,
    parsed,
    read,
    read_records,
    rows_of,
)
from tests.extractors.rag_tables.printed_records import RECORDS, items_of, lines_of, printed


def test_a_highlight_report_alone_has_its_ratings_and_commentary():
    (row,) = read_one(*printed(FORM_CARDS["a form and a strip"], RECORDS[:1])).rows
    assert row.ratings == {"Overall status": "green", "Time": "amber", "Cost": "green"}
    assert row.commentary == "Tenders came back on 1 May."


def test_one_card_may_word_its_label_differently():
    items = printed(PROJECT_FORM + STRIP, RECORDS[:3]) + printed(
        PROJECT_FORM + STRIP.replace("status", "RAG"), RECORDS[3:]
    )
    assert read_records(items) == [record[:2] for record in RECORDS]


def test_a_blank_status_in_the_first_row_of_a_card_is_no_spacer():
    (top,) = printed("*Project ; *{title} ; *Status ; {fill}", RECORDS[:1])
    assert with_normal_columns(top).width == 4


def test_a_cards_status_may_fill_its_label_too():
    card = """<h2>{0}</h2><table><tr><td bgcolor="{1}">RAG status</td><td bgcolor="{1}"></td></tr>
        <tr><td>Project</td><td>{0}</td></tr><tr><td>Lead</td><td>Al Oak</td></tr></table>"""
    cards = card.format("New pool", "#ff0000") + card.format("Depot roof", "#00b050")
    pack = agendaparse.parse_text(f"<html><body><h1>Project update</h1>{cards}</body></html>")
    assert [row.status for table in pack.rag_tables for row in table.rows] == ["red", "green"]


def test_labels_followed_by_values() -> None:
    tables, _ = read_tables(
        heading("Roads"),
        table(["**Potholes filled in time**", "#G GREEN"], ["Latest: 93%|Target: 90%", "Previous: 91%"], header=False),
    )
    row = tables[0].rows[0]
    assert (row.actual, row.target, row.previous) == ("93%", "90%", "91%")


def test_the_colour_of_the_latest_result_is_the_status_of_a_box() -> None:
    def indicator(name: str, latest: str, comment: str) -> Table:
        names = ["Owner", "Target", "Q4 2029/30", "Q1 2030/31"]
        return table([name], names, ["Head of Roads", "90%", "88%", latest], [f"Comment: {comment}"], header=False)

    tables, _ = read_tables(
        heading("Roads"),
        indicator("KPI 1: Potholes filled in time", "#G 93%", "A mild winter."),
        indicator("KPI 2: Lamps lit", "#R 70%", "Two lorries broke down: one is mended."),
    )
    assert [(row.ref, row.title, row.status, row.target, row.actual) for row in tables[0].rows] == [
        ("KPI 1", "Potholes filled in time", "green", "90%", "93%"),
        ("KPI 2", "Lamps lit", "red", "90%", "70%"),
    ]
    row = tables[0].rows[1]
    assert (row.commentary, row.lead) == ("Two lorries broke down: one is mended.", "Head of Roads")


PERIODS = "*Period ; *Target ; *Actual ; *RAG\nQ1 ; 9 ; 5 ; Red\nQ2 ; 9 ; 8 ; {word}"
NOTE = "Tenders came back on 2 May."
VALUES = {  # a template, a field, and its value for the second record
    "a filled aspect in words": (
        FORM + "*Status ; #G Green\n*Cost ; {fill} Tight",
        "ratings",
        {"Status": "green", "Cost": "red"},
    ),
    "a shaded remark": (FORM + "*Status ; {word}\n*Site ; {fill} By quay {n}", "ratings", {}),
    "an arrow in the rating": (FORM + "*Status ; @up {word}", "direction", "improving"),
    "a row in the rating's colour": (FORM + "{fill} Current score ; {score}", "status", "red"),
    "a word that is no term of RAG": (FORM + "*Status ; Overdue", "status", "red"),
    "a labelled name": (FORM + "*Status ; Red", "cells", {"Project": PIER, "Owner": "Bo Birch", "Status": "Red"}),
    "a list of aspects": (FORM + "\n*Area ; *RAG\nCost ; Red\nOverall ; {word}", "status", "red"),
    "a level of risk": ("\n*Risk ; {title}\n\n*Budget ; *Risk level\n£{n}00 ; {fill}", "status", "red"),
    "a rated banner": ("\n*{title} - {WORD} ; <\n{note} ; <", "title", PIER),
    "a reference in the banner": ("\n*SR{n} ; *{title}\n" + DETAILS, "ref", "SR2"),
    "a badge above a plain form": ("\n*{title} ; 4{n}\n" + DETAILS, "title", PIER),
    "a colon in a comment": (
        FORM + "*Status ; {rag}\nComment: {note}|Bids: few ; <",
        "commentary",
        NOTE + " Bids: few",
    ),
    "a label inside prose": ("\n*{title} ; {rag}\nWe met.|Lead: in the pipes. ; <", "lead", None),
    "an amber triangle": ("\n*{title} ; < ; #A ▲\n" + FIGURES, "status", "amber"),
    "a figure under the figures": (BOX + "\n2031 was a wet year ; < ; <", "actual", "82%"),
    "a row of figures with its name": (
        "=Aim {n}\n*Ref ; *Job ; *Target ; *Actual ; *RAG\nA{n} ; {title} ; 9 ; 8 ; {rag}",
        "title",
        PIER,
    ),
    "a comment before the status": (
        "={title}\n*Update ; *Overall status ; *Cost\n{note} ; {rag} ; {other}",
        "title",
        PIER,
    ),
    "a sum before the status": ("={title}\n*Outlay ; *Overall status ; *Cost\n£{n}00 ; {rag} ; {other}", "title", PIER),
    "a service before the status": (
        "=Coast {n} works\n*Service ; *RAG ; *Lead\n{title} ; {rag} ; {lead}",
        "title",
        PIER,
    ),
    "a ward as a title": ("=Ward: {title}\n>Status: {word}", "title", f"Ward: {PIER}"),
    "a plain caption": (">Table {n}: {title}\n" + PERIODS, "title", f"Table 2: {PIER}"),
    "a bold status under its label": (
        "={title}\n>Lead: {lead}\n=RAG\n={WORD}",
        "cells",
        {"column 1": PIER, "Lead": "Bo Birch", "RAG": "RED"},
    ),
    "a bold sentence as a title": ("={title}.\n>Bids are in\n>Status: {word}", "title", f"{PIER}."),
    "a bold sentence as a remark": ("={title}\n={note}\n*Overall ; *Cost\n{rag} ; {other}", "title", PIER),
    "a target without a colon": ("={title}\n>Target {n}\n>Status: {word}", "target", "2"),
    "a numbered label as a title": ("=Target {n}\n>Status: {word}", "title", "Target 2"),
    "forms in two tables": (
        "=Coast {n} works" + FORM + "*Status ; {rag}\n\n*Update ; {note}",
        "group",
        "Coast 2 works",
    ),
    "a heading above all cards": ("!=Coast" + FORM + "\n*Overall ; *Cost\n{rag} ; {other}", "group", None),
}


@pytest.mark.parametrize(("template", "field", "expected"), VALUES.values(), ids=VALUES)
def test_a_card_gives_the_value_that_it_prints(template, field, expected):
    assert read(printed(template, RECORDS[:3]), [field])[1] == (expected,)


def test_a_form_may_lack_its_rating():
    items = printed(FORM + "*Status ; {rag}", RECORDS[:3]) + printed(FORM, RECORDS[3:])
    assert read(items)[2:] == [RECORDS[2][:2], (RECORDS[3][0], None)]


@pytest.mark.parametrize(
    "card",
    [
        "\n*Field ; *Detail\nTitle ; {title}\nOwner ; Ann Ash\nStatus ; {lead}",
        "\n{title} ; {lead}\nTarget ; 90%\nActual ; 8{n}%",
        "={title}\n*Target ; *Actual ; *RAG\n90% ; 8{n}% ; {lead}",
    ],
)
def test_cards_may_be_rated_in_words_that_are_no_terms_of_rag(card):
    records = [("Let huts", "red", "Overdue"), ("Mow grass", "green", "Complete")]
    assert read(printed(card, records)) == [("Let huts", "red"), ("Mow grass", "complete")]


def test_the_fill_of_a_whole_banner_does_not_rate_the_score_in_it():
    assert read(printed("#G {title} ; #G Risk score ; #G 2{n}\nOwner ; {lead} ; <\n\n")) == []


def test_a_coloured_result_rates_a_card_whose_status_is_empty():
    cards = printed("={title}\nTarget ; Actual ; RAG\n90% ; {fill} 8{n}% ; ")
    assert read(cards) == [(title, status) for title, status, _ in RECORDS]


def test_a_paragraph_that_repeats_the_status_is_commentary():
    cards = printed("={title}\n>This project is rated {WORD}.\n>It is rated {WORD} because of the tenders.")
    assert read_one(*cards).rows[1].commentary == "This project is rated RED. It is rated RED because of the tenders."


def test_a_sentence_about_something_else_does_not_rate_the_bold_words_before_it():
    cards = "**Dredging.** The project is rated green.\n\n**Pier.** The project is rated red.\n\n"
    pack = parsed(cards + "**Slipway.** The weather forecast is rated amber.")
    assert [row.title for row in pack.rag_tables[0].rows] == ["Dredging", "Pier"]


RATINGS = "*Overall ; *Cost\n{rag} ; {other}"
QUARTERS = " ; *Target ; *Actual ; *RAG\nQ1 ; 9 ; 5 ; Red\nQ2 ; 9 ; 8 ; {word}"
UNUSUAL_CARDS = {  # a template, and what the second record has besides its title and status
    "a status after a note in its cell": ("\n{title} ; <\n{note}|Status: {word} ; <", {"commentary": NOTE}),
    "a title that all share": (">Project: Harbour plan\n>Milestone: {title}\n>Status: {word}", {}),
    "a badge before the name": ("\n{rag} ; *{title}\n*Owner ; {lead}", {}),
    "a fill before the name": ("\n{fill} ; *{title}\n*Owner ; {lead}", {}),
    "a badge after a labelled name": ("\n*Project ; {title} ; {rag}\n*Owner ; {lead} ; <", {}),
    "a badge in the banner's fill": ("\n{fill} {title} ; {rag}\n*Owner ; {lead}", {"status_raw": "Red"}),
    "an arrow in a badge": ("\n{title} ; < ; {WORD} ↑\n" + FIGURES, {"direction": "improving"}),
    "an arrow in a result": (FORM + "*Status ; {rag}\n*Cost ; Down", {"direction": None}),
    "a score after its factors": (FORM + "\n*Current score ; 3 ; 4 ; 12 ; {rag}", {}),
    "a note without a label": ("\n{title} ; < ; {rag}\n" + FIGURES + "\n{note} ; < ; <", {"commentary": NOTE}),
    "a chart's caption": ("\n{title} ; < ; {rag}\n" + FIGURES + "\nBy month ; < ; <", {"commentary": None}),
    "a label above its value": ("\n*{title} ; {rag}\nOwner|{lead} ; <", {"lead": "Bo Birch"}),
    "a banner that all repeat": ("\n*Highlight report ; *Status ; {rag}\n*Project ; {title} ; <", {}),
    "a heading for the owner": ("={title}\n=Sponsor: {lead} {n}\n" + RATINGS, {}),
    "a heading that all repeat": ("={title}\n" + RATINGS + "\n=Our story\n>{note}", {"commentary": NOTE}),
    "a measure in the corner": ("\n*{title}" + QUARTERS, {}),
    "one word in the corner": ("={title}\n*Season" + QUARTERS, {}),
    "a caption above periods": ("\n*{title} ; < ; < ; <\n*Period" + QUARTERS, {}),
    "a grey latest result": ("={title}\nTarget ; Q1 result ; Q2 result\n90% ; {fill} 8{n}% ; #grey n/a", {}),
    "a sentence that names it": (">{title} is rated {word}.", {}),
    "a second rating in the text": ("={title}\n>It is rated {word}.\n>{note}\n>It is rated {wrong}.", {}),
    "an aspect in a sentence": ("={title}\n>It is rated {word}.\n>The budget is rated {wrong}.", {}),
    "a mention in a sentence": ("={title}\n>It is rated {word}.\n>We met. Berth {n} is rated {wrong}.", {}),
    "an aspect in a heading": ("={title} - {WORD}\n>Progress is slow.\n=Cost - {wrong}\n>{note}", {}),
    "a remark that starts with a colour": ("={title} - {WORD}\n>Red - Berth {n} is shut\n>Progress is slow.", {}),
    "a date under the title": ("={title}\n>{n} May 2031\n>Status: {word}", {"actual": None}),
    "a bold figure under its label": ("={title}\n=Target\n=90%\n>Status: {word}", {"target": "90%"}),
    "a result labelled as met": ("={title}\n>Target met: 9{n}\n>Status: {word}", {"actual": "92"}),
    "a description under the title": ("={title}\n>Description: Phase {n}\n>Status: {word}", {}),
    "a numbered sentence as a title": (">A{n} {title}.\n>{note}\n>Status: {word}", {"title": f"{PIER}."}),
    "a status at the end of a note": (">{title}\n>{note} Status: {word}", {}),
    "a heading above each form": ("=Coast {n} works" + FORM + "*Status ; {rag}", {"group": None}),
    "a coloured arrow as the status": (FORM + "*Status ; {fill} @up", {"direction": None}),
    "an aspect under a rated heading": ("={title} - {WORD}\n>{note}\n*Cost status ; {other}", {}),
    "a stage as the only label": ("={title}\n*Residual ; *Cost\n{score} ; {other}", {}),
    "a badge above an overall rating": ("\n*{title} ; {other}\n*Overall RAG ; {rag}", {"ratings": {}}),
    "a theme above the banner": ("\n*Streets ; < ; <\n{title} ; < ; {fill}\n" + FIGURES, {}),
    "a chart's colour": ("\n{title} ; < ; {rag}\n ; #G ; <\n" + FIGURES, {"actual": "82%"}),
    "a badge without details": ("\n*{title} ; {rag}\n*Ward ; Abbey", {}),
    "a year at the top of a table": ("={title}\n*Year ; *Spend\n2031 ; 4{n}\n>{note} Status: {word}", {}),
    "an update after a risk's box": (
        "\n*{title} ; < ; <\n*Owner ; *Inherent score ; *Current score\n{lead} ; #R 25 ; {score}\n\n*Update ; {note}",
        {"commentary": NOTE},
    ),
    "a paragraph after a form": (FORM + "*Status ; {rag}\n>{note}", {"commentary": None}),
    "a post that is also a label": ("={title}\n*Owner ; *Status ; *Due\nDirector ; {rag} ; May", {"lead": "Director"}),
    "two levels that are not merged": (
        "={title}\n**Inherent** ;  ; **Residual** ; \n**Impact** ; **Score** ; **Impact** ; **Score**\n"
        "5 ; #R 25 ; 3 ; {score}",
        {},
    ),
    "figures after a name": ("=Aim {n}\n*Job ; *Target ; *Actual ; *RAG\n{title} ; 9 ; 8 ; {rag}", {"ref": None}),
    "a header above a form": ("\n*Item ; *Detail" + FORM + "*Due ; May\n*Status ; {rag}", {"ref": None}),
    "an empty value": ("\n*Project ; {title} ; *Status ; {rag}\n*Owner ;  ; *Berth ; North", {"lead": None}),
    "a badge in a tinted banner": ("\n#g {title} ; #g ; {fill}\n" + FIGURES, {}),
    "a result in words": ("={title}\n*Target ; 9\n*Actual ; {fill} Most\n\n*Overall ; {rag}", {"status_raw": "Red"}),
    "a question above periods": ("={title}\n*Period ; *Actual ; *On target\nQ1 ; 5 ; Red\nQ2 ; 8 ; {word}", {}),
    "a trend in a heading": ("={title} - {WORD}\n>Progress is slow.\n=Trend - {wrong}\n>{note}", {}),
    "a form that ends with a line": (FORM + "Status: {word} ; <", {}),
    "a shaded place": (FORM + "*Status ; {word}\n*Site ; {other} quay", {"ratings": {}}),
    "a coloured earlier result": ("={title}\nActual ; Target ; Previous\n{fill} 8{n}% ; 90% ; #R 70%", {}),
    "a score as the badge": ("\n*{title} ; 1{n} ({word})\n*Owner ; {lead}", {}),
    "a stage as the badge": ("\n*{title} ; {fill} In progress\n*Owner ; {lead}", {}),
    "a rank as the badge": ("\n*{title} ; {fill} High\n*Owner ; {lead}", {}),
    "a summary heading that all repeat": ("={title}\n=Project summary\n" + RATINGS, {}),
    "a figure in the style of its label": ("={title}\n*Target ; *Status\n*90% ; *{word}", {"target": "90%"}),
    "a quarter as a label": ("\n*{title} ; {rag}\n*Q1 ; 8{n}%\n*Q2 ; Not known", {"actual": "82%"}),
    "a note under an empty value": ("\n*{title} ; {rag}\n*Update ; \n{note} ; ", {"commentary": NOTE}),
    "a pair under an empty value": ("\n*{title} ; {rag}\n*Owner ; \nBerth ; North", {"lead": None}),
    "plain pairs with a post as a value": (
        "\n*{title} ; < ; < ; {rag}\nOwner ; Director ; Due ; May\nBerth ; North ; Tide ; Low",
        {"lead": "Director"},
    ),
    "a post above a note": ("\n*{title} ; {rag}\nOwner ; Director\n{note} ; <", {"lead": "Director"}),
    "a label in the last row": (FORM + "*Status ; {rag}\n*Comments ; <", {"commentary": None}),
    "two rows of comments": (
        "\n*{title} ; {rag}\n*Comments ; <\n{note} ; <\nBids are low. ; <",
        {"commentary": NOTE + " Bids are low."},
    ),
    "no comments above a strip": (
        "\n*{title} ; {rag}\n*Comments ; <\n*Owner ; *Due\n{lead} ; May",
        {"lead": "Bo Birch", "commentary": None},
    ),
    "a grade before the status": ("={title}\n*Outlook ; *Overall status ; *Cost\n{word} ; {rag} ; {other}", {}),
    "a numbered bar of a chart": ("\n{title} ; < ; {rag}\n2031 ; #R ; <\n" + FIGURES, {}),
    "an unusual label with a colon": ("\n*{title} ; {rag}\nBerth: ; North", {}),
    "two labels in one cell": ("\n*{title} ; {rag}\nOwner: {lead}|Due: May ; <", {"lead": "Bo Birch", "due": "May"}),
    "an empty value before a plain label": (
        "\n*Project ; {title} ; *Status ; {rag}\nOwner ;  ; Due ; May",
        {"lead": None, "due": "May"},
    ),
    "a stray grade after the owner": ("\n*{title} ; < ; {rag}\n*Owner ; {lead} ; {other}", {}),
    "a reference as the banner": ("\n*SR{n} ; <\n*Risk ; {title}\n*Owner ; {lead}\n*Status ; {rag}", {}),
    "unusual pairs before each status": (
        "\n*{title} ; < ; < ; <\n*Berth ; North ; *Status ; {rag}\n*Tide ; Low ; *Previous status ; {other}",
        {},
    ),
    "a banner of many cells": (
        "\nA{n} ; {title} ; Monthly ; Harbours ; High is good ; ↑ ; {rag}\nOwner ; {lead} ; < ; < ; < ; < ; <",
        {"ref": "A2"},
    ),
    "another word in each corner": ("={title}\n*Berth{n}" + QUARTERS, {}),
    "a plain colour in the text": ("={title}\n={WORD}\n>Progress is slow. The buoy is painted:\n>Red", {}),
    "a heading that is no grade": ("={title}\n={WORD}\n>Progress is slow.\n=Complete", {}),
    "a remark in bold": ("!=Huts\n!=Red - the lease has lapsed\n={title}\n={WORD}\n>Progress is slow.", {}),
    "a plain value under its label": ("={title}\n>Owner\n>{lead}\n>Status: {word}", {"lead": "Bo Birch"}),
    "a figure after a bullet": ("={title}\n>• 8{n}%\n>Status: {word}", {"actual": "82%"}),
    "a day under the title": ("={title}\n>{n} May\n>Status: {word}", {"commentary": "2 May"}),
    "an address under the title": ("={title}\n>{n}, Quay Street\n>Status: {word}", {"actual": None}),
    "an aspect after the status": (
        "={title}\n>Status: {word} Cost: {wrong}",
        {"ratings": {"Status": "red", "Cost": "green"}},
    ),
    "a colon in a sentence": (
        "={title}\n>Status: {word}\n>We met the Harbour lead: she agreed.",
        {"commentary": "We met the Harbour lead: she agreed."},
    ),
    "a long line that ends with a colour": (
        "={title} - {WORD}\n>Progress is slow.\n"
        ">The crews could rarely work on berth {n} during a long and very wet winter - Red\n>{note}",
        {},
    ),
    "a heading like that of a table": ("=Berth {n} actions - {word}\n>{note}", {"title": "Berth 2 actions"}),
    "a unit under the figure": (">{title}\n>8{n}%\n>Per month\n>Target: 90%\n>Status: {word}", {"actual": "82%"}),
    "a label twice in a card": (
        ">Project: {title}\n>Lead: {lead}\n>Status: {word}\n>Lead: Clerk",
        {"lead": "Bo Birch"},
    ),
    "a status in a plain title": (">{title} - Status: {word}\n>{note}", {"commentary": NOTE}),
    "a labelled title under a heading": ("=Coast {n} works\n>Risk: {title}\n>Status: {word}", {}),
    "two actions under a project": (">Project: {title}\n>Action: Write\n>Action: Ring\n>Status: {word}", {}),
    "a plain line above a form": (
        ">Recommendation {n}\n*Action ; {title}\n*Owner ; {lead}\n*RAG ; {rag}",
        {"ref": None},
    ),
    "a shared form of words as a label": (
        "\n*{title} ; < ; <\nOur view of it ; < ; {rag}\n*Owner ; {lead} ; <\n*Due ; May ; <",
        {"cells": {"column 1": PIER, "Our view of it": "Red", "Owner": "Bo Birch", "Due": "May"}},
    ),
    "grades in the style of their labels": ("={title}\n*Cost ; *Status\n*{wrong} ; *{word}", {}),
    "fills beside their labels": (
        "\n*{title} ; < ; < ; <\n*Overall ; {fill} ; *Cost ; #G\nBerth ; North ; Tide ; Low",
        {},
    ),
    "a value in the style of two labels": (
        "\n*{title} ; < ; {rag}\n*Owner ; *{lead} ; *Due\n{note} ; < ; <",
        {"lead": "Bo Birch"},
    ),
    "a pair under a strip": (
        "\n*{title} ; < ; <\n*Owner ; *Due ; *Status\n{lead} ; May ; {rag}\n*Update ; {note} ; Agreed",
        {"commentary": NOTE},
    ),
    "a sentence beside a chart": (
        "\n{title} ; < ; {rag}\n" + FIGURES + "\n ; See chart {n}. ; <",
        {"commentary": None},
    ),
    "a label with a full stop": (
        "\n{title} ; < ; {rag}\n" + FIGURES + "\nBerth {n} etc. ; Shut ; <",
        {"commentary": None},
    ),
    "a plain score as the badge": ("\n{title} ; 1{n} ({word})\n*Owner ; {lead}", {}),
    "a note after a strip": ("={title}\n*Owner ; *Status ; *Due\n{lead} ; {rag} ; May\n>{note}", {"commentary": NOTE}),
    "a target in the corner": ("={title}\n*Target {n}0%" + QUARTERS, {}),
    "an owner in the corner": ("={title}\n*Lead: {lead} {n}" + QUARTERS, {}),
    "a long subject": (
        ">{title} is rated {word}.\n>Work on the long north wall of berth {n} by the old fish market on the quay "
        "is rated {wrong}.",
        {},
    ),
    "a clause as the subject": (">{title} is rated {word}.\n>Berth {n} slipped badly and moved to {wrong}.", {}),
    "a green top row": ("\n#G Status ; #G Open\n*Project ; {title}\n*Due ; May\n*Cost ; {rag}", {}),
    "a list of bare labels": ("\n*{title} ; {rag}\n*Comments ; <\nOwner ; <\nDue ; <", {"commentary": None}),
    "a second figure after a value": (
        "\n*{title} ; < ; {rag}\n*Owner ; {lead} ; <\n*Berths ; 9 ; 4",
        {"cells": {"column 1": PIER, "Status": "Red", "Owner": "Bo Birch", "Berths": "9"}},
    ),
    "an update after a list of actions": (
        "\n*{title} ; < ; <\n*Owner ; {lead} ; <\n*Status ; {rag} ; <\n"
        "*Action ; *Due ; *RAG\nHire a van ; May ; Red\nBuy rope ; June ; Green\n*Update ; {note} ; <",
        {"commentary": NOTE},
    ),
    "quarters as values": (
        "\n*{title} ; < ; < ; <\n*Status ; {rag} ; *Owner ; {lead}\n*Target ; Q1 ; *Last report ; Q2",
        {"target": "Q1"},
    ),
    "a green label with an empty value": ("\n#G Cost ; #G" + FORM + "*RAG ; {rag}", {"ratings": {}}),
    "a post above a header": ("={title}\n*Owner ; *Director\n" + RATINGS, {"lead": "Director"}),
    "a grade between two labels": ("\n*{title} ; < ; <\n*Overall ; *{WORD} ; *Cost\nBerth ; North ; Low", {}),
    "two strips of grades": (
        "={title}\n*Overall ; *Cost ; *Time\n{word} ; {wrong} ; Green\n*Scope ; *Quality ; *Benefits\nRed ; Red ; Red",
        {},
    ),
    "a month in the corner": ("={title}\n*June 203{n}" + QUARTERS, {}),
    "a bold line of labels": ("={title}\n=Owner: {lead} - Status: {word}\n>{note}", {"lead": "Bo Birch"}),
    "an unusual label after a note": ("={title}\n>{note} Delivery confidence: {word}", {}),
    "a stage under a badge": ("\n*{title} ; {rag}\nOwner: {lead} ; Status: In progress", {}),
    "a rating before the first card": ("!*Overall ; *Cost\n!Red ; Green\n\n*Project ; {title}\n\n" + RATINGS, {}),
    "a remark between two owners": (
        "={title}\n>Owner: {lead}\n>A van was hired\n>Owner: Clerk\n>Status: {word}",
        {"commentary": "A van was hired"},
    ),
    "an owner in a bold row": ("\n*{title} ; {rag}\n*Owner: Cy Cedar ; <\n{note} ; <", {"lead": "Cy Cedar"}),
    "an arrow in a badge above the status": (
        "\n*{title} ; {other} ↑\n*Overall RAG ; {rag}",
        {"direction": "improving"},
    ),
}


@pytest.mark.parametrize(("template", "values"), UNUSUAL_CARDS.values(), ids=UNUSUAL_CARDS)
def test_a_card_gives_one_row_with_its_printed_values(template, values):
    rows = rows_of(template)
    assert [row.status for row in rows] == ["green", "red", "amber"]
    expected = {"title": PIER} | values
    assert {name: getattr(rows[1], name) for name in expected} == expected


COLUMNS = [
    ("={title}\n>Status: {word} ↑", "column 1,Status"),
    ("\n{title} ; {fill}\nTarget ; 90%\nActual ; 8{n}%", "column 1,Target,Actual"),
    ("\n{title} ; < ; {fill}\nTarget ; Latest ; Floor\n90% ; 8{n}% ; ", "column 1,Target,Latest"),
    (FORM + "*RAG ; {rag}\n**Stage** ; Current\n#silver Phase ; #pale Current", "Project,Owner,RAG,Stage,Phase"),
    (FORM + "*RAG ; {rag}\n\nBerth ; Number {n}", "Project,Owner,RAG,Berth"),
    ("={title}\n*Owner ; *Net ; <\n^ ; *Impact ; *Score\n{lead} ; 3 ; {score}", "column 1,Owner,Net Impact,Net Score"),
    ("\n*{title} ; {rag}\n*Owner ; {lead}", "column 1,Status,Owner"),
    ("={title}\n*Residual ; <\n*Impact ; *Score\n3 ; {score}", "column 1,Residual Impact,Residual Score"),
    (FORM + "*RAG ; {rag}\n*Comments ; <\n*Next steps ; <\n{note} ; <", "Project,Owner,RAG,Next steps"),
    (
        "\n{title} ; < ; {rag}\n*Owner ; {lead} ; <\n*Due ; May ; <\nBerth {n} is shut ; < ; ",
        "column 1,Status,Owner,Due",
    ),
    (FORM + "*RAG ; {rag}\nWe have asked the harbour master for a new survey ; Agreed", "Project,Owner,RAG"),
    (FORM + "*RAG ; {rag}\n*Due ; May\n#R Red ; Needs attention", "Project,Owner,RAG,Due"),
    ("\n{title} ; < ; {fill}\nBy month {n} ;  ; <\n" + FIGURES, "column 1,Target,Latest,Floor"),
    ("\n{title} ; < ; {fill}\nTarget ; Latest ; Floor\n90% ; 8{n}% ; <", "column 1,Target,Latest"),
    ("={title}\n*Period" + QUARTERS, "column 1,Target,Actual,RAG"),
    ("={title}\n>Achieved: 9{n}\n>Status: {word}", "column 1,Actual,Status"),
    ("={title}\n>Current performance: 9{n}%\n>Status: {word}", "column 1,Actual,Status"),
    ("={title}\n>Lead Officer: {lead}\n>RAG Status: {word}", "column 1,Lead Officer,RAG Status"),
    ("={title} - {WORD}\n*Owner ; {lead}\n*Due ; May", "column 1,Status,Owner,Due"),
    ("={title}\n=Overall health\n>{word}\n>Target: 9", "column 1,Overall health,Target"),
    ("={title}\n*Period ; *Target ; *Actual ; *RAG\nQ2 ; 9 ; 8 ; {word}", "column 1,Period,Target,Actual,RAG"),
    (
        "\n*{title} ; {rag}\n*This report was written by the harbour office staff ; <\n{note} ; <",
        "column 1,Status,Commentary",
    ),
]


@pytest.mark.parametrize(("template", "names"), COLUMNS)
def test_each_printed_value_is_in_one_column(template, names):
    assert list(rows_of(template)[1].cells) == names.split(",")


@pytest.mark.parametrize(
    "template",
    [
        "=Risk {n}: {title}\n*Net ; *Berth\n#R 20 ; North",
        "={title}\n*Net ; *Risk owner\n#R 20 ; {lead}",
    ],
)
def test_one_colour_throughout_rates_cards_that_speak_of_ratings(template):
    assert [row.status for row in rows_of(template)] == ["red"] * 3


@pytest.mark.parametrize(
    "template",
    [
        "\n*Project ; {title} ; {fill} Phase {n}\n*Owner ; {lead} ; <",
        "\n*{title} ; <\n*Owner ; {lead}\n{fill} Current ; {fill} Score",
        "\n*{title} ; Red - the tenders came back far above the budget\n*Owner ; {lead}",
    ],
)
def test_a_shaded_name_two_shaded_labels_or_a_long_remark_is_no_rating(template):
    assert rows_of(template) == []


def test_a_plain_status_that_is_also_a_header_rates_its_card():
    assert [row.status for row in rows_of("={title}\n>Target: 9\n>On target")] == ["green"] * 3


@pytest.mark.parametrize("count", [1, 2])
def test_a_labelled_paragraph_under_each_form_is_its_commentary(count):
    rows = read_one(*printed(RATED_FORM + "\n=Progress\n>{note}", RECORDS[:count])).rows
    assert [row.commentary for row in rows] == [f"Tenders came back on {n + 1} May." for n in range(count)]


def test_a_cell_may_hold_a_label_a_status_and_a_comment():
    found = read_one(*printed("\n*Project ; {title}\n**Current status**|{WORD}|{note} ; <\n*Owner ; {lead}"))
    assert [(row.title, row.status, row.lead) for row in found.rows] == RECORDS


def test_the_only_action_of_a_card_does_not_rate_it():
    card = "\n*{title} ; < ; <\n*Owner ; {lead} ; <\n*Status ; {rag} ; <\n*Action ; *Due ; *RAG\nHire a van ; May ; Red"
    assert [(row.title, row.status, row.lead) for row in read_one(*printed(card)).rows] == RECORDS


def test_a_rating_that_only_one_form_has_is_kept():
    first = ["*Project ; Lamps", "*Planning consent ; #G Green", "*Status ; Red", "*Owner ; Clerk"]
    found = read_one(*items_of([*first, *lines_of(RATED_FORM, RECORDS[:1])]))
    assert found.rows[0].ratings["Planning consent"] == "green"
