"""Page furniture: stamps, page numbers, running heads, blank notices and watermarks."""

from dataclasses import replace

import pytest

from agendaparse.document import Box, Furniture, FurnitureKind, Page, PageLayout, Run, Shape
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.furniture.running_heads import take_repeated_openings
from agendaparse.layout.furniture.stamps import page_numbers
from agendaparse.layout.furniture.strips import SourceTraits, strips_of
from agendaparse.layout.lines import lines_of
from agendaparse.pipeline.layout import lay_out_pack
from tests.layout.build import (
    BODY,
    blocks,
    document,
    every_block,
    layout_pages,
    page,
    rule,
    run,
    texts,
    vertical_rule,
    wrapped,
)


def body(number: int = 1) -> list[Run]:
    """Some text that no two pages share."""
    return wrapped(f"Page text {number * 7919}. {BODY}", y=200, width=430)


def pages(*furniture: list[Run], shapes: list[Shape] | None = None) -> list[PageLayout]:
    """Lay out one page for each list of runs, with different body text on each."""
    return layout_pages(
        *[page([*own_runs, *body(n)], number=n, shapes=shapes or ()) for n, own_runs in enumerate(furniture, 1)]
    )


def furniture_of(layout: PageLayout, kind: FurnitureKind) -> list[Furniture]:
    return [f for f in layout.furniture if f.kind == kind]


def stamp(text: str, *, rotation: int = 0, right: bool = False, shift: float = 0.0) -> Run:
    """A stamp as publishing systems draw it: in a form XObject, at the bottom or rotated at the side."""
    if rotation:
        return run(text, x=250, y=805 if right else 38, rotation=rotation, in_xobject=True)
    return run(text, x=480 if right else 275 + shift, y=38 if right else 803, in_xobject=True)


class TestStamps:
    """Page and item stamps of the publishing system."""

    @pytest.mark.parametrize("rotation", [0, 90, 270])
    def test_upright_and_rotated(self, rotation: int) -> None:
        item = {"rotation": rotation, "right": True}
        contents = [[stamp(f"Page {n}", rotation=rotation), stamp("Agenda Item 7", **item)] for n in (16, 17)]
        first, second = layout_pages(
            *[
                page([*own_runs, *body(n)], number=n, width=842 if rotation else 595)
                for n, own_runs in enumerate(contents, 18)
            ]
        )
        assert (first.printed_number, first.stamped_item) == ("16", "7")
        assert (second.printed_number, second.stamped_item) == ("17", "7")
        assert furniture_of(first, "page_stamp")[0].rotation == rotation
        assert len(blocks(first)) == 1

    @pytest.mark.parametrize(("x", "kept"), [(500, False), (285, True)])
    def test_a_label_in_the_corner_is_a_stamp(self, x: float, kept: bool) -> None:
        """ "Item 12b" above a date is a stamp in the corner, but a heading in the middle of the page."""
        (layout,) = pages([run("Item 12b", x=x, y=20, size=8), run("28 Mar 31", x=x, y=30, size=8)])
        assert any("28 Mar" in text for text in texts(layout)) is kept

    def test_odd_and_even_pages_differ_by_nine_points(self) -> None:
        layouts = pages(*[[stamp(f"Page {n}", shift=9 * (n % 2))] for n in (1, 2, 3, 4)])
        assert [p.printed_number for p in layouts] == ["1", "2", "3", "4"]

    def test_equal_numbers_in_one_row_are_not_page_numbers(self) -> None:
        row = [run("851", x=300, y=40), run("851", x=400, y=40)]
        first, _ = pages(row, [])
        assert not furniture_of(first, "page_number")
        assert [text for text in texts(first) if "851" in text]

    def test_a_papers_own_page_numbers_are_not_stamps(self) -> None:
        """Two papers each have "Page 1" and "Page 2"; the stamps continue through the pack."""
        own_runs = [1, 2, 3, 1, 2, 3]
        layouts = pages(*[[run(f"Page {o}", x=275, y=780), stamp(f"Page {n}")] for n, o in enumerate(own_runs, 5)])
        assert [p.printed_number for p in layouts] == ["5", "6", "7", "8", "9", "10"]
        assert [furniture_of(p, "page_number")[0].value for p in layouts] == ["1", "2", "3", "1", "2", "3"]

    @pytest.mark.parametrize("template", ["{}", "- {} -", "Agenda Page {}", "Pack page {}"])
    def test_other_wordings_of_page_stamps(self, template: str) -> None:
        own_runs = [1, 2, 1, 2]
        layouts = pages(*[[run(f"Page {o} of 2", y=780), stamp(template.format(n))] for n, o in enumerate(own_runs, 5)])
        assert [p.printed_number for p in layouts] == ["5", "6", "7", "8"]
        assert [furniture_of(p, "page_number")[0].value for p in layouts] == ["1", "2", "1", "2"]

    def test_plain_numbers_that_run_through_the_pack_are_stamps(self) -> None:
        """In a pack that was printed and scanned, stamps are not in form XObjects."""
        own_runs = [1, 2, 1, 2]
        layouts = pages(*[[run(f"Page {o} of 2", y=760), run(str(n), y=800)] for n, o in enumerate(own_runs, 5)])
        assert [p.printed_number for p in layouts] == ["5", "6", "7", "8"]

    def test_the_number_of_a_heading_is_not_a_stamp(self) -> None:
        """Item 2 is at the top of page 2; two papers have their own numbers above the pack's."""
        contents = [[run(f"Page {n} of 4", y=800), *([run(str(n + 2), y=770)] if n < 3 else [])] for n in range(1, 5)]
        contents[1] += [run("2", x=72, y=60), run("Weir", x=110, y=60)]
        layouts = pages(*contents)
        assert [p.printed_number for p in layouts] == ["1", "2", "3", "4"]
        assert blocks(layouts[1])[0].full_text == "2 Weir"

    def test_a_stamp_with_both_item_and_page(self) -> None:
        numbers = ((5, 1), (5, 2), (6, 1))
        layouts = pages(*[[run(f"Item {i} / Page {n}", x=480, y=38, in_xobject=True)] for i, n in numbers])
        assert [p.stamped_item for p in layouts] == ["5", "5", "6"]

    def test_a_stamp_over_a_footnote(self) -> None:
        layouts = pages(*[[run("1 Our Budget Consultation", y=803), stamp(f"Page {n}")] for n in (1, 2)])
        assert [p.printed_number for p in layouts] == ["1", "2"]

    def test_a_stamp_on_a_table_cell(self) -> None:
        """The rotated stamp overlaps the cell "HARB 5", whose text must survive."""
        cells = [run("HARB", x=28, y=250), run("5", x=28, y=264)]
        (first, _) = pages([stamp("Page 19", rotation=90), *cells], [stamp("Page 20", rotation=90)])
        assert first.printed_number == "19"
        assert "HARB" in " ".join(texts(first))

    @pytest.mark.parametrize(
        ("text", "value"),
        [("Agenda Item 6a", "6a"), ("Eitem Agenda 7", "7"), ("Agenda Item 12", "12")],
    )
    def test_item_stamps(self, text: str, value: str) -> None:
        (only,) = pages([stamp(text, right=True)])
        assert only.stamped_item == value

    def test_welsh_page_stamps(self) -> None:
        assert [p.printed_number for p in pages(*[[stamp(f"Tudalen {n}")] for n in (1, 2)])] == ["1", "2"]

    def test_a_heading_at_the_page_top_is_not_a_stamp(self) -> None:
        (only,) = pages([run("Item 7", y=60, bold=True)])
        assert (only.stamped_item, texts(only)[0]) == (None, "Item 7")

    def test_a_sentence_is_not_a_stamp(self) -> None:
        (only,) = pages([run("see Agenda Item 7", x=400, y=38)])
        assert only.stamped_item is None


class TestOwnNumbers:
    """Page numbers of the documents themselves."""

    @pytest.mark.parametrize("template", ["{}", "- {} -", "Page {} of 3", "{} of 3", "Page | {}"])
    def test_numbers_that_count_up(self, template: str) -> None:
        layouts = pages(*[[run(template.format(n), x=290, y=800)] for n in (1, 2, 3)])
        assert [furniture_of(p, "page_number")[0].value for p in layouts] == ["1", "2", "3"]
        assert all(len(blocks(p)) == 1 for p in layouts)

    def test_a_lone_number_is_text(self) -> None:
        layouts = pages([run("1848", x=290, y=800)], [])
        assert "1848" in texts(layouts[0])

    def test_a_minute_number_is_not_a_page_count(self) -> None:
        _, last = pages([run("1/2", x=290, y=800)], [run("10/25", x=72, y=50), run("Any Other Business", x=140, y=50)])
        assert "10/25" in " ".join(texts(last))


class TestRunningHeads:
    """Lines that repeat at the same height on the next pages."""

    def test_heads_and_feet(self) -> None:
        layouts = pages(*[[run("Scrutiny Committee - 1 July", y=50), run("Version 3", y=800)] for _ in range(3)])
        assert [furniture_of(p, "running_head")[0].text for p in layouts] == ["Scrutiny Committee - 1 July"] * 3
        assert [furniture_of(p, "running_foot")[0].text for p in layouts] == ["Version 3"] * 3

    def test_highlighted_words_are_not_a_table_cell(self) -> None:
        overlay = Shape("area", Box(71.0, 788.0, 121.0, 804.0), fill=0xE6E6E6)
        contents = [page([*body(), run("OFFICIAL", y=800)], number=n, shapes=[overlay]) for n in (1, 2, 3)]
        assert [furniture_of(p, "running_foot")[0].text for p in layout_pages(*contents)] == ["OFFICIAL"] * 3

    def test_odd_and_even_heads(self) -> None:
        heads = ["Report of the Auditor", "Wickmere Council"] * 2
        layouts = pages(*[[run(text, y=50)] for text in heads])
        assert [furniture_of(p, "running_head")[0].text for p in layouts] == heads

    def test_titles_of_papers_are_text(self) -> None:
        """Two papers start with similar lines, but their page numbers restart or their dates differ."""
        one, two = "Minutes of the meeting held on 8 July", "Minutes of the meeting held on 22 July"
        for heads, number in (((one, two), "{}"), ((one, one), "Page 1 of {}")):
            layouts = pages(*[[run(text, y=50), run(number.format(n), y=800)] for n, text in enumerate(heads, 3)])
            assert not any(furniture_of(p, "running_head") for p in layouts)

    def test_a_head_that_does_not_repeat_is_text(self) -> None:
        layouts = pages([run("Minutes of 1 July", y=50)], [run("Report of the Auditor", y=50)])
        assert not any(furniture_of(p, "running_head") for p in layouts)

    def test_a_line_that_repeats_below_one_that_does_not(self) -> None:
        """Title blocks of two reports look alike: only what is outermost can be a running head."""
        contents = [[run(title, y=60), run("Cabinet - 9 January 2020", y=90)] for title in ("SPORTS", "ARTS")]
        layouts = pages(*contents)
        assert all("Cabinet - 9 January 2020" in texts(p) for p in layouts)

    def test_labels_of_a_title_block_are_text(self) -> None:
        contents = [[run("REPORT TO:", y=60), run("Planning Committee", x=190, y=60)] for _ in range(2)]
        assert all(texts(p)[:2] == ["REPORT TO:", "Planning Committee"] for p in pages(*contents))

    def test_a_first_line_shared_by_two_items_is_text(self) -> None:
        contents = [[run("Cabinet - 9 January 2020", y=60), stamp(f"Agenda Item {n}", right=True)] for n in (5, 6)]
        assert all("Cabinet - 9 January 2020" in texts(p) for p in pages(*contents))

    def test_a_last_line_shared_by_several_items_is_a_running_foot(self) -> None:
        contents = [[run("Cabinet - 9 January 2020", y=800), stamp(f"Agenda Item {n}", right=True)] for n in (5, 6, 7)]
        assert [len(furniture_of(p, "running_foot")) for p in pages(*contents)] == [1, 1, 1]

    def test_the_unit_over_a_table_is_text(self) -> None:
        contents = [[run("All figures in £m", x=280, y=40)] for _ in range(2)]
        assert all("All figures in £m" in texts(p) for p in pages(*contents))

    def test_one_repeated_word_of_a_line_is_text(self) -> None:
        contents = [[run("Green", x=72, y=60), run(f"Meetings in {town}", x=300, y=60)] for town in ("Ash", "Orwick")]
        assert all("Green" in texts(p) for p in pages(*contents))


class TestTables:
    """A table's header at the top of each page is not a running head."""

    HEADER = ("Action", "Lead", "Status")

    def header(self) -> list[Run]:
        return [run(text, x=80 + 120 * i, y=60, bold=True) for i, text in enumerate(self.HEADER)]

    def words(self, layout: PageLayout) -> set[str]:
        return {word for block in every_block(layout) for word in block.text.split()}

    @pytest.mark.parametrize(
        "shapes",
        [
            pytest.param([vertical_rule(x, 45, 180) for x in (70, 190, 310, 430)], id="column rules"),
            pytest.param(
                [vertical_rule(x, 45, 800) for x in (70, 190, 310, 430)], id="column rules down the whole page"
            ),
            pytest.param([Shape("area", Box(70, 45, 430, 70), fill=0xD9D9D9)], id="a shaded row"),
            pytest.param([rule(70, 430, 45), rule(70, 430, 70)], id="rules over and under it"),
        ],
    )
    def test_a_table_header_at_the_page_top_is_kept(self, shapes: list[Shape]) -> None:
        for layout in pages(*[self.header() for _ in range(3)], shapes=shapes):
            assert not furniture_of(layout, "running_head")
            assert set(self.HEADER) <= self.words(layout)

    @pytest.mark.parametrize(
        "shapes",
        [
            pytest.param([rule(70, 430, 70)], id="one rule under the head"),
            pytest.param([Shape("frame", Box(20, 20, 575, 822), stroke=0)], id="a border round the page"),
            pytest.param([Shape("area", Box(0, 0, 595, 842), fill=0xF0F0FF)], id="a tinted page"),
            pytest.param([Shape("area", Box(0, 0, 595, 842), fill=0xFFFFFF)], id="a white page"),
        ],
    )
    def test_rules_that_are_not_a_table(self, shapes: list[Shape]) -> None:
        for layout in pages(*[[run("Scrutiny Committee", y=60)] for _ in range(3)], shapes=shapes):
            assert [f.text for f in furniture_of(layout, "running_head")] == ["Scrutiny Committee"]


class TestWholePages:
    """Blank notices and watermarks."""

    @pytest.mark.parametrize(
        "text",
        [
            "This page is intentionally left blank",
            "This page is left intentionally blank",
            "Mae'r dudalen hon yn wag yn fwriadol",
            "THIS PAGE IS INTENTIONALLY LEFT BLANK",
        ],
    )
    def test_blank_notice(self, text: str) -> None:
        (only,) = layout_pages(page([run(text, x=200, y=420)]))
        assert only.blank
        assert [f.kind for f in only.furniture] == ["blank_notice"]

    def test_a_blank_notice_on_a_page_with_text_is_text(self) -> None:
        (only,) = layout_pages(page([run("This page is intentionally left blank", y=150), *body()]))
        assert not only.blank

    def test_a_page_without_anything_is_blank(self) -> None:
        (only,) = layout_pages(page())
        assert (only.blank, only.furniture) == (True, [])

    def test_watermark(self) -> None:
        overlay = run("DRAFT", x=100, y=230, size=80)
        (only,) = layout_pages(page([overlay, *body()]))
        assert [f.text for f in furniture_of(only, "watermark")] == ["DRAFT"]
        assert "DRAFT" not in " ".join(texts(only))

    def test_a_large_title_is_not_a_watermark(self) -> None:
        (only,) = layout_pages(page([run("AGENDA", y=140, size=48), *body()]))
        assert "AGENDA" in texts(only)


def test_untagged_text_in_the_margin_of_a_tagged_page_is_furniture() -> None:
    """It does not have to repeat on another page."""
    words = [run(BODY[:60], y=200, mcid=1), run("Footer of the paper", y=800)]
    contents: Page = page(words)
    (only,) = layout_pages(contents)
    assert [f.kind for f in only.furniture] == ["running_foot"]


class TestTextAtThePageTop:
    """Text that happens to start several pages is not furniture."""

    @pytest.mark.parametrize("cue", ["The Committee resolved:-", "RESOLVED: –", "Resolved:"])
    def test_a_cue_with_a_colon(self, cue: str) -> None:
        assert all(texts(one)[0] == cue for one in pages([run(cue, y=70)], [run(cue, y=70)]))

    def test_words_at_the_height_where_the_next_page_has_prose(self) -> None:
        prose = "and the clerk was asked to write to the owner of the field again"
        first, second, _ = pages([run("RESOLVED", y=70)], [run("RESOLVED", y=70)], [run(prose, y=70)])
        assert texts(first)[0] == texts(second)[0] == "RESOLVED"

    def test_consecutive_minute_numbers(self) -> None:
        titles = {12: "Allotments", 13: "Bus shelters", 14: "Cemetery fees"}
        layouts = pages(*[[run(str(n), y=70), run(title, x=120, y=70)] for n, title in titles.items()])
        assert [texts(one)[0] for one in layouts] == [f"{n} {title}" for n, title in titles.items()]

    def test_page_numbers_beside_a_running_head(self) -> None:
        layouts = pages(*[[run(str(n), y=40), run("Cabinet minutes", x=120, y=40)] for n in (12, 13, 14)])
        assert [furniture_of(one, "page_number")[0].value for one in layouts] == ["12", "13", "14"]


@pytest.mark.parametrize(
    ("head", "number", "is_furniture"),
    [
        pytest.param("Cabinet, 4 May 2031", run("2", x=290, y=800), True, id="a date on a numbered page"),
        pytest.param("Planning Committee", run("2", x=500, y=45), True, id="level with the page number"),
        pytest.param("Planning Committee", run("2", x=290, y=800), False, id="neither"),
        pytest.param("Appendix 1 - 4 May 2031", run("2", x=290, y=800), False, id="an appendix"),
        pytest.param("and met again on 4 May 2031", run("2", x=290, y=800), False, id="part of a sentence"),
    ],
)
def test_a_head_on_the_second_of_two_pages(head: str, number: Run, is_furniture: bool) -> None:
    first_number = run("1", x=number.box.x0, y=number.baseline)
    _, second = pages([first_number], [run(head, y=45), number])
    assert bool(furniture_of(second, "running_head")) is is_furniture


def test_the_first_rows_of_two_title_blocks_are_text() -> None:
    def title_block(item: int) -> list[Run]:
        rows = ["Committee: Cabinet", "Date: 4 May 2031", f"Subject: {'Roads' if item == 1 else 'Parks'}"]
        return [run(text, y=60 + 18 * row) for row, text in enumerate(rows)]

    assert not any(furniture_of(one, "running_head") for one in pages(title_block(1), [], title_block(2)))


def test_a_title_block_in_the_header_of_a_tagged_page_is_text() -> None:
    header = [run("Committee: Cabinet", y=50), run("Date: 4 May 2031", y=68)]
    (only,) = layout_pages(page([*header, run(BODY[:80], y=200, mcid=1), run(BODY[80:160], y=214, mcid=1)]))
    assert texts(only)[:2] == ["Committee: Cabinet", "Date: 4 May 2031"]


@pytest.mark.parametrize(
    ("foot", "text_ends", "is_text"),
    [
        (run("RESOLVED that the report be noted.", y=765), (740, 740, 740, 740), True),
        (run("Printed on recycled paper.", y=765), (740, 740, 740, 400), False),
        (run("Printed on recycled paper.", y=765, size=8), (740, 740, 740, 740), False),
        (run("Printed on recycled paper.", x=220, y=765), (740, 740, 740, 740), False),
        (run("Initials of the Chair .......", y=765), (740, 740, 740, 740), False),
    ],
)
def test_a_sentence_that_ends_the_text_of_several_pages_is_no_foot(foot, text_ends, is_text) -> None:
    contents = [
        [run("The Clerk reported.", y=y - 28), run(f"Members thanked {name}.", y=y), replace(foot)]
        for name, y in zip(("Ash", "Elm", "Oak", "Yew"), text_ends, strict=True)
    ]
    assert [foot.text in texts(layout) for layout in pages(*contents)] == [is_text] * 4


@pytest.mark.parametrize(
    ("first_line", "is_head"),
    [("would be felled in the spring.", True), ("4. Allotments", True), ("Subject: Allotments", False)],
)
def test_an_issuer_and_a_date_on_one_page_of_a_pack(first_line: str, is_head: bool) -> None:
    second = page([run("CABINET - 22.4.32", y=70), run(first_line, y=100)], number=2)
    layout = lay_out_pack(document(page(body(1)), second, page(body(3), number=3))).pages[1]
    assert [one.text for one in layout.furniture] == (["CABINET - 22.4.32"] if is_head else [])


@pytest.mark.parametrize(
    ("opening", "numbers", "is_head"),
    [
        ("SERVING THE PEOPLE OF THE VALLEY", "12", True),
        ("SERVING THE PEOPLE OF THE VALLEY", "", False),  # they may be two papers
        ("PASSED", "12", False),
        ("There were no declarations.", "12", False),
    ],
)
def test_a_letterhead_below_the_margin(opening: str, numbers: str, is_head: bool) -> None:
    first, second = pages(*([run(opening, y=130), *(run(n, 290, 800) for n in numbers[at : at + 1])] for at in (0, 1)))
    assert texts(first)[0] == opening
    assert [one.text for one in furniture_of(second, "running_head")] == ([opening] if is_head else [])
    assert (opening in texts(second)) != is_head


@pytest.mark.parametrize(("y", "is_head"), [(30, True), (90, False)])
def test_a_head_that_is_tagged_as_text(y: float, is_head: bool) -> None:
    head = "Minutes - 4 May 2031 - continued"
    runs = [[run(head, y=y, mcid=0), run(f"Text {'ab'[n]} of the page.", y=200, mcid=1)] for n in (0, 1)]
    layouts = [
        PageLayout(n, 595, 842, [make_block(lines_of([one], n), tag="P") for one in own])
        for n, own in enumerate(runs, 1)
    ]
    take_repeated_openings(layouts)
    assert (head not in texts(layouts[1])) == is_head


def second_pages(*top: Run, is_numbered: bool = False) -> list[PageLayout]:
    """Lay out two reports of two pages, whose second pages start with the same runs."""
    pages = []
    for subject in ("pier", "pond"):
        first = [run("Costs", y=300, bold=True), run(f"The {subject} is cheap.", y=320)]
        for own, runs in enumerate((first, [*map(replace, top), run(f"That the {subject} be let.", y=90)]), 1):
            foot = [run(str(own), 300, 810)] if is_numbered else []
            pages.append(page([*runs, *foot], number=len(pages) + 1))
    return lay_out_pack(document(*pages)).pages[1::2]


@pytest.mark.parametrize("is_numbered", [False, True])
@pytest.mark.parametrize("heading", ["3. Recommendation", "RECOMMENDATIONS", "Views of the ward members"])
def test_a_heading_that_starts_a_page_in_two_reports_is_text(heading: str, is_numbered: bool) -> None:
    pages = second_pages(run(heading, y=66, bold=True), is_numbered=is_numbered)
    assert [texts(one)[0] for one in pages] == [heading, heading]


@pytest.mark.parametrize("head", [run("Harbour Plan", y=30, bold=True), run("Harbour Plan", y=66, size=9)])
def test_the_head_of_left_pages_is_furniture(head: Run) -> None:
    assert [one.furniture[0].text for one in second_pages(head)] == ["Harbour Plan", "Harbour Plan"]


@pytest.mark.parametrize(("stamp_y", "text_y"), [(20, 70), (825, 770)])
def test_a_stamped_line_is_furniture_although_the_outermost_line_of_text_differs(stamp_y: int, text_y: int) -> None:
    lines = ["the pier be let", "the lido be shut", "the pond be dredged"]
    layouts = pages(*[[run("Signed copy AB-CD", y=stamp_y, in_xobject=True), run(line, y=text_y)] for line in lines])
    for layout, line in zip(layouts, lines, strict=True):
        assert [head.text for head in layout.furniture] == ["Signed copy AB-CD"]
        assert line in " ".join(texts(layout))


@pytest.mark.parametrize(
    ("beside", "typed", "count"),
    [
        ("Signed", "Page 1 of 3", 1),
        ("", "Page 1", 1),
        ("", "- 1 -", 1),
        ("Budget", "Page 1", 0),
        ("", "Page 7", 0),
        ("", "1", 0),
        ("", "1/31", 0),
    ],
)
def test_a_page_number_that_is_typed_in_tagged_text(beside, typed, count):
    runs = [run(BODY[:80], y=200, mcid=0), run(typed, x=400, y=790, mcid=2)]
    if beside:
        runs.append(run(beside, y=790, mcid=1))
    strips = strips_of(page(runs), SourceTraits(drawn=True, measured=True, marked=True))
    assert len(list(page_numbers(list(strips)))) == count
