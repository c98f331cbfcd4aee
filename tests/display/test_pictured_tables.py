"""A table says that it was read from a picture, wherever it is shown."""

import pytest

from agendaparse.models import RagRow, RagTable, Table

TABLES = [
    Table(columns=("Fund", "Held"), rows=(("Roof", "900"),)),
    RagTable(columns=("Action",), rows=(RagRow(title="Mend the roof", status="red", cells={"Action": "Mend it"}),)),
]


@pytest.mark.parametrize("from_picture", [True, False])
@pytest.mark.parametrize("table", TABLES, ids=["table", "RAG table"])
def test_a_page_and_markdown_name_the_picture(table, from_picture):
    table = table.model_copy(update={"from_picture": from_picture})
    assert ("read from a picture" in table._repr_html_()) == from_picture
    assert ("Read from a picture" in table.to_markdown()) == from_picture
