"""The blocks that the review page draws, and which of them it shades."""

from agendaparse import AgendaPack, Report
from agendaparse.api import parse_layout
from agendaparse.inspection.review.pages import page_blocks
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.readers.source import open_source
from tests.split import joining


def layout_of(content):
    return lay_out_pack(read(open_source(content)))


def test_a_paragraph_with_nothing_visible_is_not_drawn():
    layout = layout_of("The pier leaks.\n\n\f\n\N{SOFT HYPHEN}\n\nIt is old.\n".encode())
    pages = page_blocks(layout, parse_layout(layout))
    assert [text for page in pages for _, text, *_ in page["blocks"]] == ["The pier leaks.", "It is old."]


def test_a_record_with_two_places_on_a_page_holds_the_text_at_either():
    lines = ["# Sea Wall", "It will be heard on 4 June 2035.", "The ferry was sold on 4 June 2035."]
    layout = layout_of(joining.pdf(lines))
    pack = AgendaPack(source={"sha256": "0" * 64})
    (page,) = page_blocks(layout, pack)
    where = [{"page": 1, "bbox": box} for box, *_ in page["blocks"][:2]]
    report = Report(title="Sea Wall", date="2035-06-04", where=where)
    (page,) = page_blocks(layout, pack.model_copy(update={"reports": (report,)}))
    assert [state for *_, state in page["blocks"]] == ["claimed", "claimed", "unclaimed"]
