"""Markdown of reports, sections and other records."""

import datetime as dt
import re
from html import escape
from html.parser import HTMLParser

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from markdown_it import MarkdownIt

from agendaparse.exporters.markdown import syntax
from agendaparse.models import Contact, MinuteItem, Minutes, Report
from agendaparse.models.common import Clause
from agendaparse.models.report import BackgroundPaper, Implication, Part, Recommendation, ReportParagraph
from agendaparse.models.table import Table
from tests.exporters.full_text.papers import block, pack_of, table_block
from tests.models import example as examples

REPORT = Report(
    title="Winter *Gritting*",
    committee="Highways Committee",
    date=dt.date(2031, 11, 4),
    header={"Report of": "Head of Streets"},
    author="Head of Streets",
    recommendations=(
        Recommendation(
            to="Cabinet",
            text="(a) note it; and (b) agree it.",
            clauses=(Clause(label="a", text="note it; and"), Clause(label="b", text="agree it.")),
        ),
    ),
    content=(
        Part(
            number="1",
            heading="Routes",
            paragraphs=(ReportParagraph(number="1.1", text="There are two:", bullets=("north", "south")),),
        ),
        Part(number="2", heading="Legal Implications", paragraphs=(ReportParagraph(number="2.1", text="None."),)),
    ),
    implications=(Implication(kind="Legal Implications", text="None."), Implication(kind="Climate", text="Less salt.")),
    tables=(Table(title="Costs", columns=("Route", "£"), rows=(("North | South", "-9"),), notes="£000"),),
    background_papers=(BackgroundPaper(title="Survey", url="https://example.org/a b"),),
    contact_officers=(Contact(name="Tom Hale", email="tom@example.gov.uk"),),
)


def test_a_report_reads_from_start_to_end() -> None:
    text = REPORT.to_markdown()
    wanted = [
        "# Winter \\*Gritting\\*",
        "| **Report of** | Head of Streets |",
        "## Recommendation",
        "To Cabinet:",
        "- (a) note it; and",
        "## 1 Routes",
        "**1.1** There are two:",
        "- north",
        "## 2 Legal Implications",
        "## Implications",
        "### Climate",
        "| North \\| South | -9 |",
        "[Survey](https://example.org/a%20b)",
        "<tom@example.gov.uk>",
    ]
    places = [text.index(line) for line in wanted]
    assert places == sorted(places)
    assert text.endswith("\n")
    assert not text.endswith("\n\n")


def test_text_in_the_body_is_not_repeated() -> None:
    assert REPORT.to_markdown().count("None.") == 1


def test_an_empty_report_has_a_title() -> None:
    assert Report().to_markdown() == "# Untitled report\n"


def rendered(report: Report) -> tuple[set[str], list[str]]:
    """Elements and addresses of the page a careless renderer makes of a report."""
    found: list[tuple[str, str | None]] = []

    class Reader(HTMLParser):
        def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
            found.append((tag, dict(attrs).get("href")))
            assert {name for name, _ in attrs} <= {"href", "style"}

    renderer = MarkdownIt("commonmark", {"html": True}).enable("table")
    renderer.validateLink = lambda url: True  # type: ignore[method-assign]
    Reader().feed(renderer.render(report.to_markdown()))
    return {tag for tag, _ in found}, [address for _, address in found if address]


def test_printed_text_cannot_become_a_script() -> None:
    evil = "<script>alert(1)</script> ![x](javascript:alert(2)) &lt;b&gt;"
    urls = ["javascript:alert(3)", "JaVaScRiPt:x", "data:text/html,<script>", "javascript&colon;alert(4)",
            "\tjavascript:x", 'https://example.org/a b(c)" onmouseover="x?a=1&b=2', "papers/one.pdf"]  # fmt: skip
    report = Report(
        title=evil, header={evil: evil}, executive_summary=f"{evil}\n\n=====\n# one\n~~~\n---",
        background_papers=tuple(BackgroundPaper(title=evil, url=url) for url in urls),
        contact_officers=(Contact(name=evil, email="a@b.c><script>"), Contact(name="Tom", email="tom@example.org")),
        tables=(Table(title=evil, columns=(evil,), rows=((evil,),)),),
    )  # fmt: skip
    elements, addresses = rendered(report)
    assert elements <= set("h1 h2 p table thead tbody tr th td ul li a strong".split())
    assert addresses == [
        "https://example.org/a%20b%28c%29%22%20onmouseover=%22x?a=1&b=2", "papers/one.pdf", "mailto:tom@example.org",
    ]  # fmt: skip
    assert "javascript:alert(3)" in report.to_markdown().replace("\\", "")  # shown as text


def html_of(*blocks) -> str:
    markdown = pack_of(*blocks).to_markdown()
    html = MarkdownIt("commonmark", {"html": True}).enable(["table", "strikethrough"]).render(markdown)
    return html.replace("\n", "").removeprefix("<h1>Other</h1>")


def test_a_section_keeps_headings_lists_and_tables() -> None:
    html = html_of(
        block("Gritting", "heading", level=2),
        block("Routes", "heading", label="1", level=6),
        block("There are two.", "list_item", label="1.1"),
        block("North", "list_item", label="3.", level=1),
        block("by the mill", "list_item", label="(a)", level=2),
        block("South", "list_item", label="4.", level=1),
        table_block(("Route",), (("A | B",),)),
    )
    assert html == (
        "<h1>Gritting</h1><h2>1 Routes</h2><p><strong>1.1</strong> There are two.</p>"
        '<ol start="3"><li><p>North</p><ul><li>(a) by the mill</li></ul></li><li><p>South</p></li></ol>'
        "<table><thead><tr><th>Route</th></tr></thead><tbody><tr><td>A | B</td></tr></tbody></table>"
    )


def test_the_title_of_a_minute_is_a_heading_even_in_plain_type() -> None:
    minutes = Minutes(items=(MinuteItem(number="7", title="Gritting"),))
    blocks = block("Gritting", "list_item", label="7."), block("Costs", "heading", level=1), block("Salt is dear.")
    markdown = pack_of(*blocks, kind="minutes", minutes=(minutes,)).to_markdown()
    assert markdown == "# Minutes\n\n## 7. Gritting\n\n### Costs\n\nSalt is dear.\n"


def test_a_number_out_of_sequence_is_shown_as_printed() -> None:
    html = html_of(block("North", "list_item", label="1."), block("South", "list_item", label="7."))
    assert html == "<ol><li>North</li></ol><ul><li>7. South</li></ul>"


@given(st.text("ab1 #-+*_~`|<>[]()!&;\\.=$:", min_size=1, max_size=14).map(lambda text: " ".join(text.split()) or "a"))
@example("~~gone~~")
@example("---")
@example("1.")
def test_any_text_renders_as_itself(text: str) -> None:
    shown = escape(text, quote=False)
    assert html_of(block(text)) == f"<p>{shown}</p>"
    assert html_of(block(text, "heading")) == f"<h1>{shown}</h1>"
    assert html_of(block(text, "list_item", label="•")) == f"<ul><li>{shown}</li></ul>"
    assert f"<td>{shown}</td>" in html_of(table_block(("x",), ((text,),)))


def test_every_record_has_markdown_with_its_text() -> None:
    pack = examples.pack()
    minute, row, plan = pack.minutes[0].items[0], pack.rag_tables[0].rows[0], pack.work_plans[0]
    assert pack.agenda[1].to_markdown().startswith("# 7 Budget\n\nTo set it.")
    assert minute.to_markdown().count("the grants be paid") == 1
    assert minute.to_markdown().removeprefix("# ") in pack.minutes[0].to_markdown()
    assert pack.minutes[0].attendance[0].person.name in pack.minutes[0].to_markdown()
    assert f"| {row.status} |" in pack.rag_tables[0].to_markdown()
    assert next(iter(plan.register[0].cells.values())) in plan.to_markdown()
    assert f"- {plan.entries[0].items[0]}" in plan.model_copy(update={"register": ()}).to_markdown()
    assert (
        REPORT.tables[0].to_markdown()
        == "**Costs**\n\n| Route | £ |\n| --- | --- |\n| North \\| South | -9 |\n\n*£000*\n"
    )


def test_a_pack_stored_without_its_text_is_written_from_its_records() -> None:
    pack = examples.pack().model_copy(update={"sections": ()})
    assert pack.reports[0].to_markdown() in pack.to_markdown()
    assert pack.chunks() == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("See https://x.example/local_plan_2027.", "See https://x.example/local_plan_2027."),
        ("(www.x.example/local_plan) a_b", r"(www.x.example/local_plan) a\_b"),
        ("At https://x.example/_layouts/~a_, *now*", r"At <https://x.example/_layouts/~a_>, \*now\*"),
        ("[https://x.example/plan]", r"\[<https://x.example/plan>\]"),
        ("https://x.example/<b>|", r"<https://x.example/>\<b\>\|"),
    ],
)
def test_web_addresses_have_no_backslashes(text: str, expected: str) -> None:
    assert syntax.inline(text) == expected
    assert re.sub("<[^>]*>", "", MarkdownIt().renderInline(expected)) == escape(text, quote=False)


def test_a_decision_without_a_cue_is_written_once() -> None:
    item = MinuteItem(
        title="The accounts were approved",
        paragraphs=[{"text": "Ash moved that the pier be let. Carried."}],
        resolutions=[
            {"text": "The accounts were approved.", "basis": "narrative"},
            {"text": "that the pier be let.", "basis": "motion"},
            {"text": "to buy a boat", "basis": "motion"},
        ],
    )
    assert item.to_markdown().split("\n\n") == [
        "# The accounts were approved", "Ash moved that the pier be let. Carried.", "**Decided:** to buy a boat\n",
    ]  # fmt: skip
