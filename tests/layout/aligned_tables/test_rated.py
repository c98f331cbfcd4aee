"""RAG tables without rules or tags, from the runs of their pages to one table."""

import pytest

from agendaparse.document import Table
from agendaparse.layout.tables.stitch import stitch
from agendaparse.pipeline.layout import lay_out_pack
from tests.layout.build import document
from tests.layout.tables.build import BOLD, PLAIN, Canvas, texts_of

XS = (50, 90, 220, 280, 340, 400)
LEADING = 12
HEADER = ["Ref", "Performance\nindicator", "Annual\ntarget", "Actual", "RAG\nstatus", "Comments"]
ROWS = [
    ["P1", "Berths let to\nvisiting boats in\nthe summer", "80%", "84%", "Green", "A busy season."],
    ["P2", "Lamps that work", "95%", "71%", "Red", "Note: the cable\nfailed twice."],
    ["P3", "Dues paid within\na month", "90%", "88%", "Amber", "Reminders go out\nby post and by\nemail."],
    ["P4", "Slipways cleared\nof weed", "75%", "79%", "Green", "Done weekly."],
]


def draw(rows, number=1, *, centred=False, padding=8, header_style=BOLD):
    """A page with these rows, and the top of each row."""
    canvas = Canvas(number)
    tops = [50]
    for row in rows:
        cells = [text.splitlines() for text in row]
        height = max(map(len, cells))
        for x, lines in zip(XS, cells, strict=False):
            drop = (height - len(lines)) / 2 if centred else 0
            for index, line in enumerate(lines, 1):
                canvas.write(x, tops[-1] + LEADING * (index + drop), line, header_style if row is HEADER else PLAIN)
        tops.append(tops[-1] + LEADING * height + padding)
    return canvas, tops


def read(*canvases):
    """The rows of each table, and the text of each block."""
    layout = lay_out_pack(document(*(canvas.page for canvas in canvases)))
    items = stitch([item for page in layout.pages for item in page.items])
    return [unwrapped(texts_of(item)) if isinstance(item, Table) else item.text for item in items]


def read_pages(*pages, **options):
    return read(*(draw(rows, number, **options)[0] for number, rows in enumerate(pages, 1)))


def unwrapped(rows):
    return [[text.replace("\n", " ") for text in row] for row in rows]


WHOLE = unwrapped([HEADER, *ROWS])


@pytest.mark.parametrize("header_style", [BOLD, PLAIN])
@pytest.mark.parametrize("padding", [0, 8])
@pytest.mark.parametrize("centred", [False, True])
def test_headers_and_titles_may_wrap(centred, padding, header_style):
    assert read_pages([HEADER, *ROWS], centred=centred, padding=padding, header_style=header_style) == [WHOLE]


@pytest.mark.parametrize("repeated", [[HEADER], []])
def test_a_lone_row_on_the_last_page(repeated):
    assert read_pages([HEADER, *ROWS[:3]], [*repeated, ROWS[3]]) == [WHOLE]


def test_a_table_without_status_words_continues_overleaf():
    rows = [[*row[:4], "", row[5]] for row in ROWS]
    assert read_pages([HEADER, *rows[:3]], rows[3:]) == [unwrapped([HEADER, *rows])]


def test_a_table_continues_after_a_heading_at_the_foot_of_its_page():
    heading = "Priority 2: A clean harbour"
    assert read_pages([HEADER, *ROWS[:3], [heading]], ROWS[3:]) == [WHOLE[:4], heading, WHOLE[4:]]


def test_a_lone_row_on_the_first_page():
    assert read_pages([HEADER, ROWS[0]], ROWS[1:]) == [WHOLE]


@pytest.mark.parametrize("repeated", [[HEADER], []])
@pytest.mark.parametrize("padding", [0, 8])
@pytest.mark.parametrize("rest", [ROWS[3:], []])
def test_a_cell_that_crosses_a_page_is_one_cell(repeated, padding, rest):
    first_half = ["P3", "Dues paid within", "90%", "88%", "Amber", "Reminders go out"]
    second_half = ["", "a month", "", "", "", "by post and by\nemail."]
    found = read_pages([HEADER, *ROWS[:2], first_half], [*repeated, second_half, *rest], padding=padding)
    assert found == [unwrapped([HEADER, *ROWS[:3], *rest])]


@pytest.mark.parametrize(
    "text", ["Risks", "Recommendation", "The harbour master will report on the lamps again in the spring."]
)
def test_text_after_the_table_is_not_a_row(text):
    assert read_pages([HEADER, *ROWS, [text]]) == [WHOLE, text]
    assert read_pages([HEADER, *ROWS, [text]], padding=0) == [WHOLE, text]
    assert read_pages([HEADER, *ROWS], [[text]]) == [WHOLE, text]


def test_a_centred_header_may_be_clear_of_its_short_cells():
    rows = [[*row[:5], "Done."] for row in ROWS]
    canvas, _ = draw([HEADER, *rows])
    comments = next(run for run in canvas.page.runs if run.text == "Comments")
    comments.box = comments.box._replace(x0=450, x1=490)
    assert read(canvas) == [unwrapped([HEADER, *rows])]


def test_shaded_bands_do_not_hide_the_header_or_the_columns():
    canvas, tops = draw([HEADER, *ROWS])
    for row in (1, 3):
        canvas.area(45, tops[row], 520, tops[row + 1], 0xEEEEEE)
    for row, colour in enumerate((0x00B050, 0xFF0000, 0xFFC000, 0x00B050), 1):
        canvas.area(335, tops[row], 395, tops[row + 1], colour)
    assert read(canvas) == [WHOLE]
