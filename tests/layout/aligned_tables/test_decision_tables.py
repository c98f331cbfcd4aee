"""A table of decisions without rules that continues overleaf."""

from agendaparse.extractors.minutes.flatten.paper import flatten_minutes
from agendaparse.layout.tables.stitch import stitch
from agendaparse.pipeline.layout import lay_out_pack
from tests.layout.build import document, page, run


def table_page(number, top, *rows):
    runs = []
    for index, row in enumerate([("Item", "Subject", "Decision"), *rows]):
        cells = zip((60, 120, 220), row, strict=True)
        runs += [run(text, x, top + 20 * index, bold=index == 0) for x, text in cells if text]
    return page(runs, number=number)


def test_a_decision_that_crosses_a_page_is_one_decision():
    first = table_page(1, 700, ("1.", "Ferry", "That fares be frozen."), ("2.", "Pier", "That it be let if the club"))
    second = table_page(2, 80, ("", "", "mends the steps."), ("3.", "Dues", "That they rise in April."))
    layout = lay_out_pack(document(first, second))
    blocks = flatten_minutes(stitch([item for laid_out in layout.pages for item in laid_out.items]))
    assert [block.text for block in blocks if block.text.endswith(".")] == [
        "That fares be frozen.",
        "That it be let if the club mends the steps.",
        "That they rise in April.",
    ]
