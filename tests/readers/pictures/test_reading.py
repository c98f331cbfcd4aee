"""Small pictures, read with the real models."""

from concurrent.futures import ThreadPoolExecutor

import pytest

import agendaparse
from agendaparse.readers.pictures.availability import models_folder
from agendaparse.runtime.deadline import current_deadline
from tests.readers.pictures.build import GRID, ON_THE_RIGHT, RAG, RENTS, WHITE_ON_NAVY, disc, drawn, report, table

pytestmark = pytest.mark.needs("pictures")


def only_table(pack):
    (found,) = (found for section in pack.sections for found in section.tables)
    return found


def cells(pack):
    found = only_table(pack)
    return [list(row) for row in (found.columns, *found.rows)]


def doubts(pack):
    return [note for note in pack.diagnostics if note.code == "ocr-uncertain"]


def test_signs_lone_digits_and_a_white_header_are_read_exactly():
    rows = [["Service", "2031/32 £m", "Change"], ["Dredging", "-0.4", "1"], ["Pier & wall", "(22.4)", "-"]]
    red_figures = ("TEXTCOLOR", (1, 1), (1, -1), "red")
    pack = agendaparse.parse(report(table(rows, GRID, ON_THE_RIGHT, *WHITE_ON_NAVY, red_figures, widths=(80, 70, 50))))
    assert cells(pack) == rows
    assert (only_table(pack).from_picture, only_table(pack).colours, doubts(pack)) == (True, (), [])


def test_large_type_is_read():
    picture = table(RENTS, GRID, *WHITE_ON_NAVY)
    assert cells(agendaparse.parse(report(picture, size=(490, 139)))) == RENTS


def test_typed_text_on_a_picture_is_in_its_cell_once():
    def typed(canvas):
        canvas.setFont("Helvetica", 10)
        canvas.drawString(353.5, 407, "-395")

    picture = table([*RENTS[:2], ["Mill Lane", "7", ""]], GRID)
    assert cells(agendaparse.parse(report(picture, on_it=typed))) == RENTS


def test_white_gaps_part_coloured_headers():
    rows = [["Fund", "2030/31", "2031/32", "2032/33"], ["Roof", "1.5", "2.5", "3.5"], ["Hall", "4.5", "5.5", "6.5"]]
    gaps = ("INNERGRID", (0, 0), (-1, 0), 1.5, "white")
    assert cells(agendaparse.parse(report(table(rows, *WHITE_ON_NAVY, gaps, widths=(50, 48, 48, 48))))) == rows


@pytest.mark.parametrize("has_discs", [False, True])
def test_a_rag_table_keeps_its_statuses(has_discs):
    actions = ["Mend the wall", "Open the hall", "Pave the lane"]
    rows = [[action, disc(colour) if has_discs else "", "Clerk"] for action, colour in zip(actions, RAG, strict=True)]
    fills = [("BACKGROUND", (1, row), (1, row), colour) for row, colour in enumerate(RAG, 1) if not has_discs]
    pack = agendaparse.parse(report(table([["Action", "RAG", "Lead"], *rows], GRID, *WHITE_ON_NAVY, *fills)))
    (found,) = pack.rag_tables
    assert [(row.title, row.status) for row in found.rows] == list(zip(actions, ["red", "amber", "green"], strict=True))
    assert (found.from_picture, doubts(pack)) == (True, [])


def test_a_bold_header_in_a_tight_row_keeps_its_years():
    rows = [["Berth", "2029-30", "2030-31"], ["Inner quay", "41.2p", "44p"], ["Outer quay", "52.6p", "55p"]]

    def draw(canvas):
        canvas.setLineWidth(0.7)
        canvas.grid([4, 84, 158, 232], [4, 29, 54, 65])
        for row, (texts, y) in enumerate(zip(rows, (56, 39, 14), strict=True)):
            canvas.setFillColor("black" if row else "#c00000")
            canvas.setFont(*(("Helvetica", 9) if row else ("Helvetica-Bold", 10)))
            for x, text in zip((8, 88, 162), texts, strict=True):
                canvas.drawString(x, y, text)

    assert cells(agendaparse.parse(report(drawn(236, 71, draw)))) == rows


def test_a_line_that_gives_no_segment_is_reported(monkeypatch):
    from agendaparse.readers.pictures import reading

    find_segments = reading.find_segments
    monkeypatch.setattr(reading, "find_segments", lambda *arguments: find_segments(*arguments)[:-1])
    assert len(doubts(agendaparse.parse(report(table(RENTS, GRID))))) == 1


def test_a_cell_with_ink_and_no_text_is_reported_with_its_place(monkeypatch):
    from agendaparse.readers.pictures.ppocr import Models

    read_line = Models.read_line

    def without_seven(models, pixels):
        return [letter for letter in read_line(models, pixels) if letter.text != "7"]

    monkeypatch.setattr(Models, "read_line", without_seven)
    pack = agendaparse.parse(report(table(RENTS, GRID)))
    assert cells(pack)[2] == ["Mill Lane", "", "-395"]
    (doubt,) = doubts(pack)
    x0, top, x1, bottom = doubt.where[0].bbox
    assert x0 < 306 < x1
    assert top < 431 < bottom


def test_reading_stops_at_the_next_line_when_time_is_up(monkeypatch):
    from agendaparse.readers.pictures.ppocr import Models

    read_line, lines = Models.read_line, []

    def last_in_time(models, pixels):
        lines.append(read_line(models, pixels))
        current_deadline().expire()
        return lines[-1]

    monkeypatch.setattr(Models, "read_line", last_in_time)
    with pytest.raises(agendaparse.ParseTimeoutError):
        agendaparse.parse(report(table(RENTS)), timeout=600)
    assert len(lines) == 1


def test_threads_share_the_models():
    data = report(table(RENTS))
    with ThreadPoolExecutor(2) as pool:
        assert list(map(cells, pool.map(agendaparse.parse, [data, data]))) == [RENTS, RENTS]


def test_a_second_recogniser_is_loaded_only_for_a_second_thread(monkeypatch):
    from agendaparse.readers.pictures import ppocr

    loaded = []
    load = ppocr.cv2.dnn.readNetFromONNX
    monkeypatch.setattr(ppocr.cv2.dnn, "readNetFromONNX", lambda model: loaded.append(1) or load(model))
    models = ppocr.Models(models_folder())
    blank = ppocr.np.full((48, 400, 3), 255, "uint8")
    for _ in range(3):
        models.read_line(blank)
    assert len(loaded) == 1
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(models.read_line, [blank] * 8))
    assert len(loaded) == ppocr.MAX_RECOGNISERS
