"""Each card, box, tile or rated paragraph gives one row, however it is printed."""

import pytest

import agendaparse
from tests.extractors.rag_tables.builders import (
    heading,
    paragraph,
    read_one,
    read_tables,
    stacked,
    table,
)
from tests.extractors.rag_tables.cards.samples import (
    BOX,
    DETAILS,
    EXPECTED,
    FIELDS,
    FIGURES,
    FORM,
    FORM_CARDS,
    PROSE,
    SELF_EVIDENT,
    box,
    parsed,
    read,
    read_records,
    typed_cards,
)
from tests.extractors.rag_tables.printed_records import RECORDS, items_of, lines_of, printed
from tests.extractors.rag_tables.row_fields import fields
from tests.readers.pdf.build import pdf_of, text
from tests.readers.word.build import docx, p

ROWS = {
    "two cells": "!*Action ; *Status ; < ; *Lead\n{title} ; {fill} ; In progress ; {lead}",
    "a labelled comment": "!*Action ; *Lead ; *RAG\n{title} ; {lead} ; {rag}\n*Progress update ; {note} ; <",
    "a short comment": "!*Action ; *Lead ; *RAG\n{title} ; {lead} ; {rag}\n{note} ; < ; <",
    "an unmerged comment": "!*Action ; *Lead ; *RAG\n{title} ; {lead} ; {rag}\nComment: {note} ;  ; ",
    "a name above its values": "!*Lead ; *Target ; *Actual ; *RAG\n*{title} ; < ; < ; <\n{lead} ; 90% ; 8{n}% ; {rag}",
    "a header for each": "\n*Action ; *Lead ; *Progress RAG ; *Outcome RAG\n{title} ; {lead} ; {rag} ; {other}\n"
    "Action progress comments: {note} ; < ; < ; <",
    "a row for each stage": "!*Risk ; *Owner ; *Stage ; *Score\n{title} ; {lead} ; Inherent ; #R 25\n"
    "^ ; ^ ; Residual ; {score}",
    "merged ends": "!*Ref ; *Action ; *Lead ; *RAG\nA{n} ; {title} ; {lead} ; {rag}\n^ ; {note} ; < ; ^",
    "a dated comment": "!*Action ; *Lead ; *RAG\n{title} ; {lead} ; {rag}\n*Q2 progress ; {note} ; <",
    "labelled details": "!*Ref ; *Action ; *RAG\nA{n} ; {title} ; {rag}\nDue: May 2031 ; Comment: {note} ; ",
    "a rating before each update": "!*Action ; *RAG ; *March update ; *RAG ; *June update\n"
    "{title} ; {other} ; {note} ; {rag} ; {note}",
    "a rated outcome": "!*Action ; *Progress ; *Outcome RAG\n{title} ; On track ; {rag}",
    "a rated theme": "!*Priority 1: A safe coast ; < ; #A Amber\n!*Action ; *Lead ; *RAG\n{title} ; {lead} ; {rag}",
}
TEMPLATES = FORM_CARDS | PROSE | ROWS


@pytest.mark.parametrize("template", TEMPLATES.values(), ids=TEMPLATES)
def test_each_record_is_one_row(template):
    expected = [(title, status, lead if "{lead}" in template else None) for title, status, lead in RECORDS]
    assert read_records(printed(template), ("title", "status", "lead")) == expected


@pytest.mark.parametrize("cut", [7, 8, 9])
def test_a_card_may_be_cut_after_any_row(cut):
    lines = list(lines_of("\n*Project ; {title}\n*Status ; {rag}\n*Owner ; {lead}\n*Latest note ; {note}"))
    found = read_records(items_of([*lines[:cut], "", *lines[cut:]]), ("title", "status", "lead", "commentary"))
    assert found == [(*record, f"Tenders came back on {n} May.") for n, record in enumerate(RECORDS, 1)]


def test_the_name_on_a_card_may_run_on_to_the_next_page():
    top = table(["Project", "Repaint the"], header=False, page=1)
    rest = table(["", "lighthouse"], ["Status", "#G Green"], ["Owner", "Cy Cedar"], header=False, page=2)
    whole = printed("\n*Project ; {title}\n*Status ; {rag}\n*Owner ; {lead}", RECORDS[:3])
    assert read_records([*whole, stacked(top, rest)]) == [record[:2] for record in RECORDS]


TYPED_CARDS = {
    "paragraphs": "#{title}\nTarget: {target}\nActual: {actual}\nStatus: {status}\nA van was hired.",
    "one line": "#KPI {n}: {title}\nTarget: {target} | Actual: {actual} | RAG status: {status}",
    "a labelled title": "Indicator: {title}\nResult: {actual}\nTarget: {target}\nProgress: {status}",
    "plain titles": "Action {n}: {title}\nA van was hired.\nStatus – {status}\nTarget: {target}. Actual: {actual}.",
    "subheadings": "#{title} – Status: {status}\n#Target\n{target}\n#Actual\n{actual}",
    "labels in cells": "#Indicator: {title}\nTarget:|{target} ; Mid-year result: {actual} // Status: {status} ; <",
    "a rated title": "#{title} ({status})\nTarget: {target}\nTarget met: {actual}",
    "a forecast": "#{title}\nStatus ; Actual ; Target ; Forecast // {status} ; {actual} ; {target} ; Amber",
    "an icon": "{title} // Actual ; Target ; Status // {actual} ; {target} ; @disc:{colour}",
    "a word": "{title} // Actual ; Target ; Status // {actual} ; {target} ; {status}",
    "a box under a heading": "#{title}\nActual ; Target ; RAG // {actual} ; {target} ; #{colour}",
    "a form under a heading": "#{title}\nOwner ; Ann Ash // Actual ; {actual} // Target ; {target} // RAG ; #{colour}",
    "a filled cell": "#{colour} **{title}**|{actual} // Target: {target}",
    "a project above its actions": "**Project** ; **Actual** ; **Target** ; **RAG** // {title} ; {actual} ; {target} ; "
    "{status} // **Action** ; < ; **Owner** ; **Status** // Hire a van ; < ; Ann Ash ; On track",
}


@pytest.mark.parametrize("template", TYPED_CARDS.values(), ids=TYPED_CARDS)
def test_each_card_is_a_row(template):
    found = read_one(heading("Streets"), *typed_cards(template))
    assert (found.title, fields(found, FIELDS)) == ("Streets", EXPECTED)


HEX = {"green": "00B050", "red": "FF0000", "amber": "FFC000"}


@pytest.mark.parametrize(
    "result",
    [
        '<h3>{2}</h3><p>Actual: {0}<p>Status: <span style="background:#{1}">In progress</span>',
        '<h3>{2}</h3><p>Actual: {0}<p>Status: <span style="color:#{1}">●</span>',
        '<h3>{2}</h3><p>Actual: {0}<p>Status: <svg><circle fill="#{1}"/></svg>',
        '<div style="background:#{1}"><h3>{2}</h3><p>{0}</div>',
        '<p style="color:#{1}">{0}<h3>{2}</h3>',
    ],
)
def test_colours_in_the_paragraphs_of_a_web_page(result):
    cards = "".join(f"{result.format(a, HEX[s], t)}<p>Target: {g}" for t, a, g, s in EXPECTED)
    (found,) = agendaparse.parse(f"<!doctype html><meta charset=utf-8><h1>Appendix A</h1>{cards}".encode()).rag_tables
    assert fields(found, FIELDS) == EXPECTED


def test_the_fill_of_a_cell_rates_a_tile_in_a_web_page():
    page = (
        "<!doctype html><h1>Appendix A</h1><table><tr><td>Pier<td>Huts<tr><td>Target: 9<td>Target: 8"
        '<tr><td style="background:#ff0000">Status: Open<td style="background:#00b050">Status: Open</table>'
    )
    (found,) = agendaparse.parse(page.encode()).rag_tables
    assert fields(found, "title status") == [("Pier", "red"), ("Huts", "green")]


@pytest.mark.parametrize("shaded", ["properties", "run_properties"])
def test_shading_in_the_paragraphs_of_a_word_file(shaded):
    body = ""
    for title, actual, target, status in EXPECTED:
        body += p(title, run_properties="<w:b/>") + p(f"Actual: {actual}") + p(f"Target: {target}")
        body += p("Status: In progress", **{shaded: f'<w:shd w:val="clear" w:fill="{HEX[status]}"/>'})
    assert fields(agendaparse.parse(docx(body)).rag_tables[0], FIELDS) == EXPECTED


def test_a_card_without_a_grade_is_kept():
    found = read_one(heading("Parks mown"), paragraph("Status: On hold"), *typed_cards(TYPED_CARDS["paragraphs"]))
    assert fields(found, "status_raw commentary")[:2] == [("On hold", None), ("Green", "A van was hired.")]


RGB = {"green": "0 0.7 0.3", "red": "1 0 0", "amber": "1 0.75 0"}


@pytest.mark.parametrize(
    "paint",
    ["{rgb} rg", "{rgb} rg -8 -30 170 80 re f 0 g", "{rgb} rg 60 0 m 74 0 l 74 14 l 67 18 l 60 14 l f 0 g"],
    ids=["coloured figure", "fill", "icon"],
)
def test_tiles_side_by_side(paint):
    content = ""
    for n, (title, actual, target, status) in enumerate(EXPECTED):
        content += f"q 1 0 0 1 {80 + n % 2 * 220} {600 - n // 2 * 130} cm {paint.format(rgb=RGB[status])} "
        content += text(actual, 0, 0, "/F1 24 Tf") + text(title, 0, 32, "0 g /B 10 Tf")
        content += text(f"Target: {target}", 0, -20) + "Q\n"
    (found,) = agendaparse.parse(pdf_of(content)).rag_tables
    assert fields(found, FIELDS) == EXPECTED


FONTS = {"plain": "/F1 10 Tf", "bold": "/B 10 Tf", "large": "/F1 24 Tf", "small": "/F1 8 Tf"}


def tiles(template, across):
    """A PDF with a tile for each indicator. A line of the template is "x y font words", with y downwards."""
    content = ""
    for n, (title, actual, target, status) in enumerate(EXPECTED):
        first, last = title.split()
        values = {"title": title, "first": first, "last": last, "Last": last.title(), "status": status.title()}
        content += f"q 1 0 0 1 {60 + n % across * 260} {720 - n // across * 160} cm "
        for line in template.format(**values, actual=actual, target=target, rgb=RGB[status]).splitlines():
            if line.endswith(" f"):  # a shape
                content += f"q {line} Q "
            else:
                x, y, font, words = line.split(" ", 3)
                content += text(words, int(x), -int(y), FONTS[font])
        content += "Q\n"
    return pdf_of(content)


LINES = "\n0 60 plain Target: {target}\n0 80 plain Status: {status}"
FIGURE = "\n0 40 large {actual}"
TILES = {  # a template, and how many tiles are side by side
    "a bold title that wraps": ("0 0 bold {first}\n0 12 bold {last}" + FIGURE + LINES, 2),
    "a small note under the title": ("0 0 bold {title}\n0 12 small per month" + FIGURE + LINES, 2),
    "a bold figure well below the title": ("0 0 bold {title}\n0 30 bold {actual}" + LINES, 2),
    "a plain figure close to the title": ("0 0 plain {title}\n0 12 plain {actual}" + LINES, 2),
    "a bold figure close to the title": ("0 0 bold {title}\n0 12 bold {actual}" + LINES, 1),
    "a figure lower down on the right": ("0 0 bold {title}\n300 30 large {actual}" + LINES, 1),
    "a figure above a plain title": ("0 0 large {actual}\n0 18 plain {title}" + LINES, 2),
    "a plain unit under a plain figure": ("0 0 plain {title}\n0 28 plain {actual}\n0 44 plain Per month" + LINES, 2),
    "a unit well below a large figure": ("0 0 plain {title}\n0 22 large {actual}\n0 46 plain Per month" + LINES, 1),
    "an icon as the status": (
        "0 0 bold {title}\n0 20 plain Actual: {actual}\n0 40 plain Target: {target}\n0 60 plain Status:\n"
        "{rgb} rg 50 -62 m 62 -62 l 62 -52 l 56 -48 l 50 -52 l f\n0 80 plain A van was hired.",
        1,
    ),
}


@pytest.mark.parametrize(("template", "across"), TILES.values(), ids=TILES)
def test_each_tile_keeps_its_own_title_and_figures(template, across):
    (found,) = agendaparse.parse(tiles(template, across)).rag_tables
    assert fields(found, FIELDS) == EXPECTED


def test_a_title_in_capitalised_words_may_wrap_in_tiles_side_by_side():
    (found,) = agendaparse.parse(tiles("0 0 bold {first}\n0 12 bold {Last}" + LINES, 2)).rag_tables
    assert [row.title for row in found.rows] == [title.title() for title, *_ in EXPECTED]


def test_the_fill_of_a_tile_does_not_rate_each_of_its_lines():
    tile = "{rgb} rg -8 -90 170 110 re f\n0 0 bold {title}" + FIGURE + "\n0 60 plain Target: {target}"
    (found,) = agendaparse.parse(tiles(tile + "\n0 80 plain Cost: High", 2)).rag_tables
    assert fields(found, "status ratings") == [(status, {}) for *_, status in EXPECTED]


@pytest.mark.parametrize(
    "tile",
    [
        "0 0 bold {title}\n0 20 plain Target: {target}\n0 40 plain Actual: {actual}\n0.1 0.7 0.3 rg 75 -42 120 10 re f",
        "{rgb} rg -8 -5 170 20 re f\n0 0 bold {title}\n0 30 plain Target: {target}\n0 50 plain Owner: Ann Ash",
    ],
    ids=["a bar beside the result", "a coloured title without a result"],
)
def test_decoration_does_not_rate_a_tile(tile):
    assert not agendaparse.parse(tiles(tile, 2)).rag_tables


def test_boxes_of_a_section_are_one_table() -> None:
    tables, _ = read_tables(
        heading("Roads"),
        box("RF01 - Potholes filled in time", "#G GREEN", "93%"),
        box("RF02 - Lamps lit", "#R RED", "70%", "@down"),
        paragraph("The frost was hard."),
        heading("Libraries"),
        box("Visits to libraries", "#A AMBER", "88%", "@level"),
    )
    assert [(found.title, len(found.rows)) for found in tables] == [("Roads", 2), ("Libraries", 1)]
    row = tables[0].rows[1]
    assert (row.ref, row.title, row.status, row.direction) == ("RF02", "Lamps lit", "red", "worsening")
    assert (row.actual, row.target, row.previous, row.cells["Floor"]) == ("70%", "90%", "91%", "80%")
    assert tables[1].rows[0].ref is None


def test_boxes_are_joined_across_a_page_break() -> None:
    tables, _ = read_tables(
        heading("Roads"),
        stacked(box("Potholes filled in time", "#G GREEN", "93%"), box("All lamps lit", "#R RED", "70%")),
    )
    assert [row.title for row in tables[0].rows] == ["Potholes filled in time", "All lamps lit"]


REPEATED = {
    "a heading above a description": "={title}\n*Description ; Phase {n} of the works\n" + DETAILS,
    "an action after the status": "={title}\n>Status: {word}\n>Action: Write to tenant {n}",
    "a heading like a report's": "=Recommendation {n}: {title}\n>Status: {word}\n>{note}",
    "a table before the status": "={title}\n*Year ; *Spend\n2031 ; 4{n}\n>Status: {word}",
    "a note between a form and its status": "\n*Project ; {title}\n*Lead ; {lead}\n>{note}\n>Status: {word}",
    "a list under each heading": "=Theme {n}\n*Job ; *RAG ; *Lead\n{title} ; {rag} ; {lead}",
    "a date before the status": "={title}\n*As of ; *Overall status ; *Cost\n{n} May 2031 ; {rag} ; {other}",
    "a stage before the status": "={title}\n*Stage ; *Overall status ; *Cost\nIn design ; {rag} ; {other}",
    "a coloured arrow": "\n*{title} ; #R ↓ ; {fill}\n" + FIGURES,
}


@pytest.mark.parametrize("name", SELF_EVIDENT | REPEATED)
def test_each_card_gives_its_name_and_status(name):
    template = "!=Seafront\n" + (SELF_EVIDENT | REPEATED)[name]
    assert read(printed(template)) == [record[:2] for record in RECORDS]
    if name in SELF_EVIDENT:
        assert read(printed(template, RECORDS[1:2])) == [RECORDS[1][:2]]


def test_headings_between_long_cards_name_groups_of_one_table():
    found = read_one(*printed("!=Seafront\n=Coast {n} works" + FORM + "*Status ; {rag}\n\n*Update ; {note}"))
    assert (found.title, [row.group for row in found.rows]) == ("Seafront", [f"Coast {n} works" for n in "1234"])


def test_forms_side_by_side_give_no_nameless_rows():
    forms = "\n*Project ; {title} ; *Project ; Berth {n}\n*Owner ; {lead} ; *Owner ; Clerk\n"
    assert all(title for title, _ in read(printed(forms + "*Status ; {rag} ; *Status ; {other}")))


def test_a_table_may_arrange_tiles_in_columns_with_a_gap():
    tiles = ["Let huts ;  ; Mow grass", "Target: 9 ;  ; Target: 8", "Status: Red ;  ; Status: Green"]
    assert read(items_of(tiles)) == [("Let huts", "red"), ("Mow grass", "green")]


@pytest.mark.parametrize(
    ("next_page", "lead"),
    [
        (["#silver", "and Cy Cedar", "<"], "Bo Birch and Cy Cedar"),
        (["#silver **Berth**", "North", "<"], "Bo Birch"),
        (["", "By month", "<"], "Bo Birch"),
        (["#silver", "<", "By month"], "Bo Birch"),
    ],
    ids=["the rest", "a label", "other fills", "other columns"],
)
def test_only_the_rest_of_a_row_continues_it_on_the_next_page(next_page, lead):
    (form,) = printed("*Project ; {title} ; <\n*Status ; {rag} ; <\n*Owner ; {lead} ; <", RECORDS[1:2])
    assert read([stacked(form, table(next_page, page=2, header=False))], ["lead"]) == [(lead,)]


def test_a_box_without_a_rating_is_kept_among_others():
    items = printed(BOX, RECORDS[:2]) + printed("\n*{title} ; < ; <\n" + FIGURES, RECORDS[2:3])
    assert read(items, ["status"]) == [("green",), ("red",), (None,)]


def test_rated_headings_are_read_beside_boxes():
    items = printed(BOX, [("Calls answered", "red", "")]) + printed("={title} – {WORD}\n>{note}")
    assert len(read(items)) == 1 + len(RECORDS)


def test_the_labelled_lines_of_a_card_may_be_numbered():
    pack = parsed("".join(f"## {title}\n\n1. Status: {status}\n2. Target: 9\n\n" for title, status, _ in RECORDS))
    assert [row.target for row in pack.rag_tables[0].rows] == ["9"] * len(RECORDS)
