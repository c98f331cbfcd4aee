"""A small PDF gives a result or an error within five seconds and 1 GB, however its objects refer to each other.

For a longer search, raise `SEEDS`.
"""

import multiprocessing
import sys
from concurrent.futures import ProcessPoolExecutor

import pytest

from tests.robustness import pdf_graphs as graphs

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="reads the memory in use from /proc")

SEEDS = range(200)
RESOLUTION = "the pier be let"
REFUSAL = "steps to draw, or something on it draws itself"

DROPPED_TREES = ("fields", "parents of a field", "page labels", "destinations", "attachments")
DRAWN_TREES = ("rule of a layer", "functions")


def parsed(data: bytes, **options) -> str:
    """Parse in a child, which dies at a cap."""
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(["agendaparse.api", "agendaparse.readers.pdf.opening", graphs.__name__])
    with ProcessPoolExecutor(1, mp_context=context) as process:
        return process.submit(graphs.parse_within_caps, data, **options).result()


@pytest.mark.sample(every=10)
@pytest.mark.sweep(every=20)
@pytest.mark.parametrize("seed", SEEDS)
def test_a_random_graph_gives_a_result_or_an_error(seed):
    outcome = parsed(graphs.random_graph(seed))
    assert RESOLUTION in outcome or "document-repaired" in outcome or outcome.startswith("DamagedError")


@pytest.mark.parametrize("use", [graphs.as_form, graphs.as_fill, graphs.as_glyph, graphs.as_mask])
def test_a_short_chain_is_read(use):
    assert RESOLUTION in parsed(graphs.chain_of_forms(use, 3))


@pytest.mark.parametrize("engine", ["auto", "pdfplumber"])
def test_a_form_that_draws_itself_once_is_read(engine):
    assert RESOLUTION in parsed(graphs.loop_of_forms(graphs.as_form, repeats=1), engine=engine)


@pytest.mark.parametrize("engine", ["auto", "pdfplumber"])
def test_no_engine_opens_a_refused_page(engine):
    assert REFUSAL in parsed(graphs.chain_of_forms(graphs.as_form, 26), engine=engine)


@pytest.mark.parametrize("name", DROPPED_TREES)
@pytest.mark.parametrize(("length", "has_loop"), [(30, False), (1, True)])
def test_a_page_is_read_without_a_broken_tree(name, length, has_loop):
    outcome = parsed(graphs.tree(name, length, has_loop=has_loop))
    assert RESOLUTION in outcome
    assert "has a loop or more than 100,000 nodes, and was not used" in outcome
    assert ("Bo Elm" in outcome) == ("field" in name)


@pytest.mark.parametrize("name", ["tags", "arrays of tags", "bookmarks"])
@pytest.mark.parametrize(("length", "has_loop"), [(30, False), (1, True)])
def test_each_node_of_a_tree_is_read_once(name, length, has_loop):
    assert RESOLUTION in parsed(graphs.tree(name, length, has_loop=has_loop))


@pytest.mark.parametrize("name", DRAWN_TREES)
def test_a_page_that_draws_with_a_broken_tree_is_refused(name):
    assert REFUSAL in parsed(graphs.tree(name, 30))


@pytest.mark.parametrize(("length", "expected"), [(2, "document-repaired"), (12, "repeats the same pages")])
def test_a_tree_of_pages_that_multiplies_is_refused(length, expected):
    assert expected in parsed(graphs.tree("pages", length))


def test_the_second_engine_is_not_tried_on_a_file_that_it_would_unfold():
    file = graphs.File()
    widths = "1"
    for _ in range(30):
        widths = file.add(f"[{widths} {widths}]")
    font = f"<< /Type /Font /Subtype /Type1 /BaseFont /Harbour /Widths {widths} >>"
    file.content.add("Font", font, "")
    unmapped = "<< /Type /Font /Subtype /Type0 /Encoding /Identity-H /DescendantFonts [<< /Subtype /CIDFontType2 >>] >>"
    file.content.add("Font", unmapped, f"BT {{}} 3 Tf 60 400 Td <{'E001E002' * 80}> Tj ET")
    assert "have no character map" in parsed(file.save())
    assert "pdfplumber would unfold" in parsed(file.save(), engine="pdfplumber")


def test_patterns_inside_each_other_are_quick_on_a_page_with_a_field():
    file = graphs.File()
    form = graphs.form_of(file, [])
    for _ in range(3):
        form = graphs.form_of(file, [(graphs.as_fill, form)] * 8)
    graphs.as_appearance(file, file.content, form)
    graphs.as_field(file, file.content, graphs.form_of(file, []))
    assert RESOLUTION in parsed(file.save())
