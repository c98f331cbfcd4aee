"""Tables whose figures look misplaced are flagged with their page."""

import pytest

import agendaparse
from agendaparse.models import SectionBlock, Table
from agendaparse.pipeline.checks.completeness.figures import check_figures

COLUMNS = ("Site", "Old", "New")
ROW = ("Pier", "1,250", "1,310")


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse_text("Appendix 1: Harbour dues\n\nThe dues are set each spring.")


def flagged_pages(pack, columns, rows):
    """The pages that are flagged in a table whose last row is on page 5, and the others on page 4."""
    where = [{"page": 4}, {"page": 5}]
    table = Table(columns=columns, rows=rows, where=where)
    block = SectionBlock(kind="table", table=table, row_pages=(*[4] * (len(rows) - 1), 5), where=where)
    section = pack.sections[0].model_copy(update={"blocks": (block,)})
    found = check_figures(pack.model_copy(update={"sections": (section,)}))
    return [place.page for diagnostic in found for place in diagnostic.where]


@pytest.mark.parametrize(
    ("cells", "pages"),
    [
        (("1,250 1,310", ""), [5]),
        (("(1,250) (1,310)", ""), [5]),
        (("4.2", "4.6 0.4"), [5]),
        (("1,250 (1,190)", "1,310"), []),
        (("4.1 4.2", "Noted"), []),
        (("1 250", "1 310"), []),
        (("£10.00 to £12.50", ""), []),
    ],
)
def test_several_amounts_in_a_cell(pack, cells, pages):
    assert flagged_pages(pack, COLUMNS, (ROW, ("Quay", *cells))) == pages


@pytest.mark.parametrize(
    ("columns", "rows", "pages"),
    [((), [ROW] * 10, [4]), ((), [ROW] * 9, []), (COLUMNS, [ROW] * 10, []), ((), [ROW[:2]] * 10, [])],
)
def test_many_rows_of_figures_without_a_header(pack, columns, rows, pages):
    assert flagged_pages(pack, columns, rows) == pages


def test_a_parse_gives_the_warning():
    pack = agendaparse.parse_text("Appendix 1: Dues\n\n|Site|Old|New|\n|---|---|---|\n|Pier|1,250 1,310|-|\n|Quay|4|5|")
    assert "table-figures-misplaced" in pack.quality.reasons
