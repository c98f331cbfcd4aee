"""The notebook views."""

import pickle
import re

import pytest
from lxml.html import fromstring

from agendaparse.models import AgendaPack, Minutes, RagTable, Report, Table, WorkPlan
from fixtures.render.manifest import load
from fixtures.render.stored import stored
from tests.display.rag_tables import TABLES
from tests.support.corpus import parsed

pytestmark = pytest.mark.extended


def shown(record: object) -> str | None:
    """The HTML that a notebook displays for an object."""
    return record._repr_html_()


def count_parts(html: str) -> int:
    return len(fromstring(html).findall("div/details"))


@pytest.fixture(scope="module")
def pack() -> AgendaPack:
    """A full pack: agenda, minutes, reports, a RAG table and a work plan."""
    about = load("brackenshire-scrutiny")
    return parsed(stored(about, next(iter(about.files))))


def test_ipython_displays_the_views(pack: AgendaPack) -> None:
    formatter = pytest.importorskip("IPython.core.formatters").DisplayFormatter()
    for record in (pack, pack.source, pack.agenda, pack.reports[0], pack.minutes[0], pack.rag_tables[0]):
        data, _ = formatter.format(record)
        assert data.get("text/html") == shown(record)


def test_a_pack_shows_all_its_parts(pack: AgendaPack) -> None:
    html = shown(pack) or ""
    parts = (*pack.minutes, *pack.rag_tables, *pack.work_plans)
    assert count_parts(html) == 3 + len(parts) + 2  # members, agenda, reports, other papers, sections and diagnostics
    for item in pack.agenda:
        assert item.title.replace("&", "&amp;") in html


def test_a_pack_starts_with_its_meeting_and_names_the_kind_of_each_entry(pack: AgendaPack) -> None:
    html = shown(pack) or ""
    council, committee, _, found, *_ = (line.text for line in fromstring(html).find("div/div"))
    assert (council, committee) == (pack.meeting.council, pack.meeting.committee)
    assert found.startswith(f"{len(pack.membership)} members, {len(pack.agenda)} agenda items, 1 set of minutes, ")
    assert "16 RAG rows" in html
    assert html.count("<summary>Report") == len(pack.reports)
    assert html.count("<summary>RAG table") == 1
    assert all(member.person.name in html.partition("<summary>Agenda")[0] for member in pack.membership)


def test_an_empty_or_partial_pack_says_what_it_lacks(pack: AgendaPack) -> None:
    assert "No members, agenda items, minutes, reports or RAG rows were found" in shown(AgendaPack(source=pack.source))
    assert "only agenda requested" in shown(AgendaPack(source=pack.source, parts=("agenda",)))


def test_a_report_shows_its_key_decision_people_and_lead_in() -> None:
    report = Report(
        key_decision=False,
        contact_officers=[{"name": "Edna Firth", "telephone": "Ext. 12"}],
        portfolio_holders=[{"name": "Ann Ash", "raw": "Ann Ash"}],
        recommendations=[{"lead_in": "Cabinet is asked to note:", "text": "the plan."}],
    )
    for text in ("Not a key decision", "Edna Firth, Ext. 12", "Ann Ash", "asked to note: the plan."):
        assert text in shown(report)


def test_a_part_on_its_own_is_expanded(pack: AgendaPack) -> None:
    parts: list[Minutes | Report | RagTable | WorkPlan]
    parts = [*pack.minutes, *pack.reports, *pack.rag_tables, *pack.work_plans]
    assert len({type(part) for part in parts}) == 4
    for part in parts:
        assert fromstring(shown(part))[1].xpath("self::details[@open] | self::div[div/h3]")


def test_the_lists_of_a_pack_are_tables_however_it_was_made(pack: AgendaPack) -> None:
    copied = pack.model_copy(update={"agenda": tuple(pack.agenda)})
    for one in (pack, copied, AgendaPack.from_json(pack.to_json()), pickle.loads(pickle.dumps(pack))):
        assert one == pack
        for records in (one.agenda, one.agenda[:2], one.membership, one.sections):
            assert (shown(records) or "").count("<tr>") == 1 + len(records)
        assert shown(one.reports[0].recommendations).count("<blockquote") == len(one.reports[0].recommendations)
        assert count_parts(shown(one.reports)) == len(one.reports)
    assert "Nothing was found." in shown(pack.agenda[:0])


def test_the_decisions_of_minutes_are_quoted_and_their_attendance_is_a_table(pack: AgendaPack) -> None:
    minutes = pack.minutes[0]
    decisions, groups = minutes.decisions(), minutes.attendance_by_status()
    assert shown(decisions).count("<blockquote") == len(decisions)
    assert pickle.loads(pickle.dumps(decisions)) == decisions
    for value, rows in ((groups, minutes.attendance), (groups["present"], groups["present"])):
        assert (shown(value) or "").count("<tr>") == 1 + len(rows)
        assert pickle.loads(pickle.dumps(value)) == value
    assert isinstance(groups, dict)
    assert (groups, repr(groups)) == (dict(groups), repr(dict(groups)))


def test_a_list_is_still_a_tuple(pack: AgendaPack) -> None:
    plain = tuple(pack.agenda)
    assert isinstance(pack.agenda, tuple)
    assert (pack.agenda, hash(pack.agenda), repr(pack.agenda)) == (plain, hash(plain), repr(plain))
    assert type(pack.model_dump()["agenda"]) is tuple


def test_a_table_has_its_colours_and_names_those_of_cells_without_words() -> None:
    rows = (("Pier", "", "+", "●"), ("Hall",))
    table = Table(columns=("Work", "Cost"), rows=rows, colours=((None, "green", "red", "blue"),))
    assert "| Pier | (green) | + | ● (blue) |\n| Hall |  |  |  |" in table.to_markdown()
    for html in (shown(table) or "", shown(Report(tables=(table,))) or ""):
        assert html.count('style="background: #') == 3
        assert re.search('<td title="green"[^>]*></td>', html)
        assert ">● (blue)<" in html


def test_a_single_record_shows_its_fields(pack: AgendaPack) -> None:
    assert f">{pack.agenda[0].title}<" in shown(pack.agenda[0])


def test_status_is_a_word_and_a_colour() -> None:
    html = shown(TABLES[0]) or ""
    assert html.count(">amber<") == 2
    assert "7 green" in html


def test_printed_text_is_escaped() -> None:
    html = shown(RagTable(title="<script>alert(1)</script> & more")) or ""
    assert "<script" not in html
    assert "&lt;script&gt;alert(1)&lt;/script&gt; &amp; more" in html
