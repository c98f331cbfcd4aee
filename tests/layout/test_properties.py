"""Properties of layout for any page: it never raises, and no character is lost or duplicated."""

import unicodedata
from collections import Counter

from hypothesis import given, settings
from hypothesis import strategies as st

from agendaparse.document import Block, Box, Link, Page, PageLayout, Run, Shape, Table, Tag
from agendaparse.grammar.text import MISMAPPED_LIGATURES
from agendaparse.layout.blocks import blocks_of
from agendaparse.layout.columns import blocks_in_columns, find_columns
from agendaparse.layout.lines import lines_of
from tests.layout.build import every_block, layout_pages, page, run

WORDS = st.sampled_from(
    [
        *("Minutes", "the report", "1.", "(a)", "•", "2019-", "20", "Page 4", "Agenda Item 7", "3", "(Pages"),
        *("5 - 12)", "This page is intentionally left blank", "RESOLVED:", "st", "clerk@", "parish.uk", "-", " "),
        *("DRAFT", "£1.2m", "statu\u00ad", "tory", "o\ufb03ce", "mee\u019fng", "cafe\u0301"),
    ]
)
LINK = Link(Box(0, 0, 300, 200), "https://example.org")
ROLES = ["Document", "P", "H1", "L", "LI", "Lbl", "LBody", "Link", "Table", "TR", "TD", "Div"]


def make_run(*, hidden: bool, **arguments) -> Run:
    result = run(**arguments)
    result.hidden = hidden
    return result


def runs(rotations: list[int]) -> st.SearchStrategy[Run]:
    return st.builds(
        make_run,
        text=WORDS | st.text(max_size=30),
        x=st.sampled_from([20, 72, 90, 300, 400, 560]) | st.floats(-50, 900),
        y=st.sampled_from([30, 50, 100, 114, 128, 142, 400, 800]) | st.floats(-50, 900),
        size=st.sampled_from([0.5, 6, 7, 12, 24, 80]),
        bold=st.booleans(),
        rotation=st.sampled_from(rotations),
        mcid=st.sampled_from([None] * 7 + [*range(7)]),
        in_xobject=st.booleans(),
        hidden=st.sampled_from([False] * 9 + [True]),
    )


def trees(depth: int) -> st.SearchStrategy[Tag]:
    content = st.tuples(st.integers(1, 3), st.integers(0, 7))  # a page and a marked-content id
    return st.builds(
        Tag, st.sampled_from(ROLES), st.lists(content | trees(depth - 1) if depth else content, max_size=3)
    )


def make_pages(contents: list[tuple[list[Run], list[Shape], bool]]) -> list[Page]:
    return [
        page(drawn, number=number, shapes=shapes, links=[LINK] if linked else [])
        for number, (drawn, shapes, linked) in enumerate(contents, 1)
    ]


SHAPES = st.builds(
    lambda kind, x, y, width, height, fill: Shape(kind, Box(x, y, x + width, y + height), fill=fill),
    kind=st.sampled_from(["rule", "area", "frame", "drawing"]),
    x=st.floats(0, 600),
    y=st.floats(0, 850),
    width=st.sampled_from([0.0, 0.5, 60.0, 500.0]),
    height=st.sampled_from([0.0, 0.5, 14.0, 700.0]),
    fill=st.sampled_from([None, 0xFF00]),
)
UPRIGHT_RUNS = st.lists(runs([0]), max_size=30)
PAGE_CONTENTS = st.tuples(
    st.lists(runs([0, 0, 0, 0, 90, 180, 270]), max_size=20), st.lists(SHAPES, max_size=6), st.booleans()
)
DOCUMENTS = st.lists(PAGE_CONTENTS, min_size=1, max_size=3).map(make_pages)


def character_counts(text: str) -> Counter[str]:
    """Count ASCII letters and digits, with ligatures and accents decomposed. Layout may normalise either."""
    decomposed = unicodedata.normalize("NFKD", text.translate(str.maketrans(MISMAPPED_LIGATURES)))
    return Counter(c for c in decomposed if c.isascii() and c.isalnum())


def characters_in_runs(found: list[Run]) -> Counter[str]:
    return sum((character_counts(r.text) for r in found), Counter())


def runs_of(blocks: list[Block]) -> list[Run]:
    return [r for block in blocks for line in block.lines for r in line.runs]


def characters_in_page(page_layout: PageLayout) -> Counter[str]:
    found = characters_in_runs(runs_of(every_block(page_layout)))
    for furniture in page_layout.furniture:
        found.update(character_counts(furniture.text))
    return found


@given(UPRIGHT_RUNS)
@settings(max_examples=150)
def test_every_run_is_in_exactly_one_line(drawn: list[Run]) -> None:
    found = [id(r) for line in lines_of(drawn, 1) for r in line.runs]
    assert sorted(found) == sorted(map(id, drawn))


@given(UPRIGHT_RUNS)
@settings(max_examples=150)
def test_every_character_is_in_exactly_one_block(drawn: list[Run]) -> None:
    expected = characters_in_runs(drawn)
    found = blocks_of(drawn, 1)
    assert characters_in_runs(runs_of(found)) == expected
    in_text = sum((character_counts(f"{b.label or ''}{b.text}") for b in found), Counter())
    assert not in_text - expected


@given(UPRIGHT_RUNS)
@settings(max_examples=100)
def test_columns_lose_no_line(drawn: list[Run]) -> None:
    expected = characters_in_runs(drawn)
    assert characters_in_runs(runs_of(blocks_in_columns(find_columns(lines_of(drawn, 1)), 1))) == expected


@given(DOCUMENTS)
@settings(max_examples=150)
def test_untagged_layout_keeps_every_character(pages: list[Page]) -> None:
    expected = [characters_in_runs([r for r in p.runs if not r.hidden] or p.runs) for p in pages]
    for page_layout, printed in zip(layout_pages(*pages), expected, strict=True):
        assert characters_in_page(page_layout) == printed
        assert page_layout.blank is not bool(page_layout.items)


@given(DOCUMENTS, st.lists(trees(4), max_size=3))
@settings(max_examples=200)
def test_tagged_layout_duplicates_no_character(pages: list[Page], tags: list[Tag]) -> None:
    """The structure tree is random, so it may refer to any content or to none."""
    printed = sum((characters_in_runs(p.runs) for p in pages), Counter())
    found = sum((characters_in_page(page_layout) for page_layout in layout_pages(*pages, tags=tags)), Counter())
    assert not found - printed


@given(DOCUMENTS)
@settings(max_examples=50)
def test_items_have_positions_on_their_own_page(pages: list[Page]) -> None:
    for page_layout in layout_pages(*pages):
        for item in page_layout.items:
            assert item.where
            assert all(number == page_layout.number for number, _ in item.where)
            assert isinstance(item, Table) or item.first_page == page_layout.number
