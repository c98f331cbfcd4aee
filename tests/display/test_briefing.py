"""What a briefing shows under each item of a pack."""

import pytest

import agendaparse
from agendaparse import AgendaPack
from agendaparse.display.concerns import MAX_CONCERNS
from tests.cli.commands import run
from tests.display import briefing_papers
from tests.display.pages import in_sight, page

SOURCE = {"sha256": "0" * 64, "name": "pack.pdf"}
MEND = "That the pier be mended before the summer season by the contractor that the harbour master has chosen."


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    return briefing_papers.write(tmp_path_factory.mktemp("papers"))


@pytest.fixture(scope="module")
def merged(files):
    return agendaparse.parse(files)


def pack_with(*, item=None, tables=(), **report):
    """A pack with one item, which has a report with the given fields."""
    return AgendaPack(
        source=SOURCE,
        agenda=[{"number": "1", "title": "Pier", **(item or {})}],
        reports=[{"title": "Pier", "agenda_item": "1", "recommendations": [{"text": MEND}], **report}],
        rag_tables=[{"agenda_item": "1", **table} for table in tables],
    )


def briefing(pack):
    return str(pack).partition("\nAgenda\n")[2].partition("\n\n")[0]


def test_each_item_has_what_its_papers_ask(merged):
    assert briefing(merged) == briefing_papers.BRIEFING


def test_the_summary_and_the_notebook_have_the_same_briefing(merged, files):
    summary = run("parse", *files, "--merge", "--format", "summary").stdout
    for text in (summary, in_sight(merged)):
        pier = text.partition("Harbour Pier Repairs")[2].partition("Quarterly Performance Report")[0]
        assert all(words in pier for words in ("Key decision", "Quayside", "the new decking", "£275,000"))
        assert not any(words in pier for words in ("£9,150", "£4,000", "note the results"))


def test_a_report_of_no_item_follows_the_items(merged):
    unmatched = str(merged).partition("Not matched to an item of this agenda\n")[2]
    assert unmatched.startswith("Ferry Slipway Lease\n  [Recommendation")
    assert "5 agenda items, 3 reports" in str(merged)


def test_a_pack_without_an_agenda_has_an_entry_for_each_report(files):
    text = str(agendaparse.parse([files[1], files[4]]))
    assert "Not matched" not in text
    assert (text.count("approve the new decking"), text.count("renew the lease")) == (1, 1)
    assert text.startswith("Reports to Cabinet\nTuesday 11 March 2031\n")
    assert "Harbour Pier Repairs\n  Key decision" in text


def test_reports_to_different_meetings_have_no_meeting_as_their_heading():
    reports = [{"committee": "Cabinet", "date": date} for date in ("2031-01-14", "2031-03-11")]
    assert str(AgendaPack(source=SOURCE, reports=reports)).startswith("pack.pdf\nNo meeting was found.")


@pytest.mark.parametrize(
    ("item", "is_warned"),
    [
        ({"title": "Lido"}, True),
        ({"title": "Lido", "pages": None}, False),
        ({"title": "Lido", "exempt": True}, False),
        ({"title": "Lido", "withdrawn": True}, False),
        ({"title": "Minutes of the last meeting"}, False),
    ],
)
def test_an_item_with_pages_and_no_paper_is_flagged(item, is_warned):
    agenda = [{"number": "1", "title": "Pier"}, {"number": "2", "pages": {"first": "3", "last": "4"}, **item}]
    pack = AgendaPack(source=SOURCE, agenda=agenda, reports=pack_with().reports)
    assert ("no paper was matched" in str(pack)) == is_warned
    assert "no paper was matched" not in str(AgendaPack(source=SOURCE, agenda=agenda))  # a front sheet alone


def test_an_item_whose_sub_items_have_the_papers_is_not_flagged():
    agenda = [
        {"number": "1", "title": "Harbour", "pages": {"first": "3", "last": "4"}},
        {"number": "a", "title": "Pier", "level": 2},
    ]
    text = briefing(AgendaPack(source=SOURCE, agenda=agenda, reports=pack_with(agenda_item="1a").reports))
    assert ("no paper" in text, text.count(MEND)) == (False, 1)


def test_the_agendas_own_text_is_folded_and_not_printed():
    pack = pack_with(item={"description": "To consider the report."})
    assert "To consider the report." in page(pack).text_content()
    assert "To consider" not in in_sight(pack)
    assert briefing(pack).startswith("1  Pier\n")
    assert "Full text" not in str(pack)


@pytest.mark.parametrize(
    ("second", "count"),
    [
        ({"text": MEND.replace("That the", "The")}, 1),
        ({"text": MEND.replace("be mended", "not be mended")}, 2),
        ({"text": MEND.replace("mended", "mended for £900")}, 2),
        ({"text": MEND, "to": "Council"}, 2),
    ],
)
def test_only_a_repeat_of_a_recommendation_is_folded(second, count):
    pack = pack_with(recommendations=[{"text": MEND, "to": "Cabinet"}, second])
    assert briefing(pack).count("[Recommendation") == count
    assert ("Printed again" in in_sight(pack)) == (count == 1)


def test_a_summary_is_in_sight_only_if_nothing_is_asked():
    assert "The pier leaks." not in in_sight(pack_with(purpose="The pier leaks."))
    assert briefing(pack_with(purpose="The pier leaks.", recommendations=[])).splitlines()[1:3] == [
        "   No recommendation was read.",
        "   [Summary] The pier leaks.",
    ]


def test_only_the_financial_implications_give_the_cost():
    implications = [{"kind": "Legal", "text": "The fine is £50."}, {"kind": "Finance", "text": "There are none."}]
    assert "£" not in briefing(pack_with(implications=implications))
    implications.append({"kind": "Resource implications", "text": "It is funded. It costs £1.5m. Fees are £20."})
    assert "   [Resource implications] It costs £1.5m.\n" in briefing(pack_with(implications=implications)) + "\n"


def test_each_of_several_reports_has_its_own_title_and_marks():
    lido = {"title": "Lido", "agenda_item": "1", "key_decision": True, "recommendations": [{"text": "To shut it."}]}
    pack = AgendaPack(source=SOURCE, agenda=pack_with().agenda, reports=[*pack_with().reports, lido])
    lines = [line.strip() for line in briefing(pack).splitlines() if "Read:" not in line and "financial" not in line]
    assert lines == [
        "1  Pier",
        "Pier",
        f"[Recommendation] {MEND}",
        "Lido",
        "Key decision",
        "[Recommendation] To shut it.",
    ]


@pytest.mark.parametrize(
    ("own", "mark"), [(None, "Key decision (says an attached paper)"), (False, "[Recommendation]")]
)
def test_a_draft_decision_counts_only_if_the_report_is_silent(own, mark):
    draft = {"title": "Proposed record of decision", "agenda_item": "1", "key_decision": True}
    pack = AgendaPack(source=SOURCE, agenda=pack_with().agenda, reports=[*pack_with(key_decision=own).reports, draft])
    assert briefing(pack).splitlines()[1].strip().startswith(mark)


def test_indicators_that_are_well_or_rose_are_not_mentioned():
    rows = [{"title": "Berths let", "status": "amber", "previous_status": "red"}, {"title": "Fees", "status": "green"}]
    assert "rated" not in briefing(pack_with(tables=[{"rows": rows}]))


def test_red_rows_come_first_and_the_rest_are_counted():
    fallen = {"title": "Berths let", "status": "amber", "previous_status": "green"}
    red = [{"title": f"Dredge reach {number}", "status": "red"} for number in range(MAX_CONCERNS)]
    text = briefing(pack_with(tables=[{"rows": [fallen, *red]}]))
    assert "12 red of 13 rated rows · 1 fell from green to amber" in text
    assert (text.count("Dredge"), "Berths" in text, "1 more row not shown" in text) == (MAX_CONCERNS, False, True)
    assert "In pack.pdf" not in text


def test_an_indicator_that_is_printed_twice_is_shown_once():
    names = ("Berths let in the marina", "Fees collected on time", "Channel dredged to depth")
    rows = [{"ref": f"H{n}", "title": name, "status": "red", "actual": f"{n}0%"} for n, name in enumerate(names, 1)]
    detail = [row | {"commentary": "It is late."} for row in rows]
    assert briefing(pack_with(tables=[{"rows": rows}, {"rows": detail}])).count("Berths let") == 1


def test_a_dashboards_row_names_what_is_red():
    rows = [{"title": "New quay", "ratings": {"Cost": "red", "Time": "green"}}]
    assert "red  New quay · Cost" in briefing(pack_with(tables=[{"rows": rows}]))


def test_an_agenda_item_points_to_its_papers(merged):
    assert "papers_for" in str(merged.item(2))
