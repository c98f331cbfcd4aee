"""Every printed status is in a RAG row, rates nothing, or gets a warning."""

import tomllib

import pytest

import agendaparse
from agendaparse.document import Block, Box, Line, Segment, Shape
from agendaparse.extractors.common.context import context_of
from agendaparse.models import RagRow, RagTable
from agendaparse.pipeline.checks.statuses.check import check_statuses
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.pipeline.stages import run_stages
from agendaparse.readers import read
from tests.extractors.rag_tables.builders import COLOURS, heading, paragraph, status_findings, table
from tools.folders import FIXTURES

RATED = {"Dredge the channel": "Red", "Mend the pier": "Amber", "Paint the light": "Green", "Let the kiosk": "Green"}

FORMS = {
    "a column of words": ("Action;Status", "{title};{status}"),
    "a column of fills": ("Action;RAG", "{title};#{letter}"),
    "a column of letters": ("Action;R/A/G", "{title};{letter}"),
    "words under any header": ("Job;Outlook", "{title};{status}"),
    "a header that is a status": ("Action;Lead;Target met", "{title};Clerk;{status}"),
    "icons under any header": ("Job;Outlook", "{title};@disc:{letter}"),
    "a table for each row": ("", "{title};June;{status}\n"),
    "a card with a label beside": ("", "Project;{title}\nOwner;Clerk\nStatus;#{letter}\nNet score;#G 4\n"),
    "a card with a label above": ("", "*{title}\nOverall status;Cost\n{status};Amber\n"),
    "a card with a fill alone": ("", "{title};#{letter}\nOwner;Clerk\n"),
    "a labelled line": ("", "*{title}\nDelivery confidence: {status}"),
    "the end of a heading": ("", "*{title} - {status}\nThe work goes on."),
    "a row that lost its cells": ("", "{title} 40% {status}"),
    "a letter after a title": ("", "{title} ({letter})"),
    "the start of a long paragraph": ("", "{title} ({status}): " + "The work goes on. " * 20),
    "a rating as a noun": ("", "{title} has a {status} rating this quarter."),
    "a card with two fills": ("", "*{title}\nThen;Now\n#A;#{letter}\n"),
    "a word under a heading": ("", "*{title}\n{status}\nThe work goes on."),
    "a sentence": ("", "{title} is now rated {status}, as in May."),
    "a sentence with another verb": ("", "{title} is showing as {status}."),
    "a paragraph in a cell": ("", "Project;{title}\nPosition;So far|{status}|The work goes on.\n"),
    "a heading above each table": ("", "*{status} actions\nAction;Lead\n{title};Clerk\n"),
}


def printed(text):
    """The items of a text, in which semicolons separate cells and a star starts a heading."""
    rows = []
    for line in [*text.split("\n"), ""]:
        if ";" in line:
            rows.append(line.split(";"))
            continue
        if rows:
            yield table(*rows, header=False)
            rows = []
        if line:
            yield heading(line[1:]) if line.startswith("*") else paragraph(line)


def warnings(text, rated, kind="appendix"):
    """The warnings about a text, if a reader had found these titles and statuses in it."""
    rows = [RagRow(title=title, status=status and status.lower()) for title, status in rated.items()]
    found = [RagTable(agenda_item="7", rows=rows)] if rows else []
    return [one for one in status_findings(*printed(text), kind=kind, found=found) if one.severity == "warning"]


def in_form(name):
    header, record = FORMS[name]
    records = (record.format(title=title, status=status, letter=status[0]) for title, status in RATED.items())
    return "\n".join([header, *records])


@pytest.mark.parametrize("form", FORMS)
def test_statuses_are_reported_unless_each_has_its_row(form):
    text = in_form(form)
    assert warnings(text, RATED) == []
    assert [one.code for one in warnings(text, {})] == ["table-unclaimed"]
    for lost in RATED:
        others = {title: status for title, status in RATED.items() if title != lost}
        assert [one.code for one in warnings(text, others)] == ["table-unclaimed"], lost


@pytest.mark.parametrize("status", [None, "Green"])
def test_a_row_without_its_printed_status_is_reported(status):
    (found,) = warnings(in_form("a column of words"), RATED | {"Mend the pier": status})
    assert found.message == "The status of “Mend the pier | Amber” is in no RAG row."


@pytest.mark.parametrize(
    "text",
    [
        "Action;Status\nBuy a van;In progress\nSell a van;In progress",
        "Action;Lead;RAG\nBuy a van;Clerk;\nSell a van;Clerk;",
        "Action;Status\nBuy a van;@picture\nSell a van;@picture",
    ],
)
def test_a_column_of_statuses_without_grades_is_reported(text):
    assert [one.counts["statuses"] for one in warnings(text, {})] == [2]


@pytest.mark.parametrize("has_rows", [False, True])
@pytest.mark.parametrize(
    "text",
    [
        "Status;Meaning\nRed;Late\nAmber;Slipping a little\nGreen;Going to plan",
        "Red: a month late\nAmber: a week late\nGreen: no delay",
        "Red\nA month late\nAmber\nA week late\nGreen\nNo delay",
        "RAG;Number\n#R Red;1\n#A Amber;1\n#G Green;2",
        "Service;Red;Amber;Green\nParks;1;1;2",
        "Two are rated red.\nOne in five were rated amber.\nSix are rated green.",
        "Ann Ash (Green)\nBo Green\nThe Red Lion",
        "Site;Status\nNorth Field;Green Belt\nSouth Field;Freehold",
        "Band;Charge\nA;£10\nB;£12\nG;£20",
        "Status: For decision",
        "The plan shows the lease as red.\nIt shows the path as yellow.\nIt shows the field as green.",
    ],
)
def test_keys_totals_and_names_are_not_reported(text, has_rows):
    scorecard = in_form("a column of words") if has_rows else ""
    assert warnings(f"{text}\n*Progress\n{scorecard}", RATED if has_rows else {}) == []


@pytest.mark.parametrize(("colours", "count"), [("RAGG", 1), ("GGGG", 0), ("RAG", 0)])
def test_icons_beside_paragraphs_are_reported_unless_they_are_bullets_or_a_legend(colours, count):
    blocks, icons = [], []
    for top, title, colour in zip(range(100, 500, 40), RATED, colours, strict=False):
        blocks.append(Block(text=title, lines=[Line(1, [Segment(title, Box(80, top, 300, top + 12), [])])]))
        icons.append(Shape("drawing", Box(60, top, 72, top + 12), COLOURS[colour], None))
    assert len(status_findings(*blocks, found=[], icons=icons)) == count


@pytest.mark.parametrize(("width", "height"), [(5, 5), (30, 12), (80, 80)], ids=["bullet", "bar", "panel"])
def test_shapes_of_other_sizes_are_no_icons(width, height):
    blocks, shapes = [], []
    for top, title, colour in zip(range(100, 500, 100), RATED, "RAGG", strict=True):
        blocks.append(Block(text=title, lines=[Line(1, [Segment(title, Box(100, top, 300, top + 8), [])])]))
        shapes.append(Shape("drawing", Box(0, top, width, top + height), COLOURS[colour], None))
    assert status_findings(*blocks, found=[], icons=shapes) == []


@pytest.mark.parametrize(("offset", "expected"), [(0, ["table-unclaimed"]), (3, [])], ids=["row", "map"])
def test_icons_after_each_name_are_reported_if_they_form_a_row(offset, expected):
    blocks, icons = [], []
    for top, title, colours in zip(range(100, 500, 40), RATED, ("GR", "GA", "GG"), strict=False):
        blocks.append(Block(text=title, lines=[Line(1, [Segment(title, Box(80, top, 300, top + 12), [])])]))
        for left, y, colour in zip((340, 400), (top, top + offset), colours, strict=True):
            icons.append(Shape("drawing", Box(left, y, left + 12, y + 12), COLOURS[colour], None))
    assert [found.code for found in status_findings(*blocks, found=[], icons=icons)] == expected


def test_a_heading_may_repeat_the_status_of_its_rows():
    tables = (f"*{status} Actions\nAction;RAG\n{title};{status}" for title, status in RATED.items())
    assert warnings("\n".join(tables), RATED) == []


def test_minutes_may_log_actions_and_discuss_ratings():
    text = f"Action;Status\nBuy a van;Complete\nSell a van;In progress\n{in_form('a sentence')}"
    assert warnings(text, {}, kind="minutes") == []


def without_row(pack, lost):
    tables = [one.model_copy(update={"rows": [row for row in one.rows if row is not lost]}) for one in pack.rag_tables]
    return pack.model_copy(update={"rag_tables": tables})


def warnings_of(pack, stages):
    ctx = context_of(stages.layout)
    check_statuses(pack, stages.labelled.papers, ctx)
    return [one for one in ctx.diagnostics if one.severity == "warning"]


def test_a_warning_cites_the_line_of_the_lost_row():
    stages = run_stages(lay_out_pack(read(in_form("a column of words").replace(";", " | ").encode(), form="text")))
    lost = stages.pack.rag_tables[0].rows[1]
    (found,) = warnings_of(without_row(stages.pack, lost), stages)
    assert [where.lines for where in found.where] == [(3, 3)]


def test_a_work_plan_accounts_for_its_own_statuses_only():
    plan = "Date\tItem\tStatus\n4 June 2030\tFees\tComplete\n2 July 2030\tBudget\tIn progress"
    scorecard = in_form("a column of words").replace(";", "\t")
    text = f"# Appendix A\n\n{scorecard}\n\n## Work programme\n\n{plan}\n"
    stages = run_stages(lay_out_pack(read(text.encode())))
    assert stages.pack.work_plans
    (found,) = warnings_of(stages.pack.model_copy(update={"rag_tables": ()}), stages)
    assert found.counts["statuses"] == len(RATED)


@pytest.mark.release
@pytest.mark.extended
def test_nine_in_ten_removed_rows_are_noticed():
    noticed = []
    for pattern in ("styles/rag-forms/*/paper.*", "styles/tables/*/paper.*", "cases/tables/*/input.*"):
        for path in sorted((FIXTURES / "gate").glob(pattern)):
            stages = run_stages(lay_out_pack(read(path, ocr=False)))
            if not warnings_of(stages.pack, stages):
                rows = (row for one in stages.pack.rag_tables for row in one.rows if row.status)
                noticed += [bool(warnings_of(without_row(stages.pack, row), stages)) for row in rows]
    assert len(noticed) > 300
    assert sum(noticed) >= 0.9 * len(noticed)


@pytest.mark.parametrize(("header", "count"), [("Debtor", 0), ("Invoice no.", 0), ("Project", 1)])
def test_overdue_debts_are_not_ratings(header, count):
    text = f"*Overdue\n{header};Amount\nAsh;£4\nOak;£5\n*Not yet due\n{header};Amount\nElm;£4\nYew;£9"
    assert len(warnings(text, {})) == count


def test_each_service_may_report_the_same_measures():
    scorecard = "Measure\tStatus\nSickness absence\tRed\nComplaints answered\tGreen"
    text = "# Appendix A\n\n" + "".join(f"## {name}\n\n{scorecard}\n\n" for name in ("Parks", "Housing", "Finance"))
    pack = run_stages(lay_out_pack(read(text.encode()))).pack
    assert sum(len(one.rows) for one in pack.rag_tables) == 6
    assert "value-implausible" not in [one.code for one in pack.diagnostics]


SCORECARD = in_form("a column of words")


@pytest.mark.parametrize(
    "text",
    [
        "#G On track;#A In progress;#A Slippage;#B Completed",
        "RAG Rating;Green;Amber;Red;Total\nKPIs;2;1;1;4",
        "Status;On track;Off track\nActions;3 (75%);1 (25%)",
        "🟢 On track 🟠 At risk 🔴 Off track",
        "Key: 🟢 fine, 🟢 done, 🟠 slow\nKey: 🟠 slow\nKey: 🔴 stuck",
        "🟢 = met, 🔴 = not met\n🔴 = not met, 🟢 = met\n🟢 = met, 🔴 = not met",
    ],
)
def test_a_strip_that_explains_or_counts_statuses_is_not_reported(text):
    wide = SCORECARD.replace(";", ";Lead;Due;")
    assert warnings(f"{wide}\n\n{text}\n*More\n{text}\n*And more\n{text}", RATED) == []


@pytest.mark.parametrize(
    ("header", "cell", "count"),
    [("Target;Status", "", 1), ("Target;Score", "", 0), ("Acres;Status", "", 0), ("Target;Status", "Freehold", 0)],
)
def test_an_empty_status_column_is_reported_if_its_table_tracks_something(header, cell, count):
    found = warnings(f"Name;{header}\nPier;90;\nQuay;80;\nSlipway;70;{cell}\nStatus: Open;;", {})
    assert ["pass the original file" in warning.message for warning in found] == [True] * count


@pytest.mark.parametrize(
    ("header", "cell", "count"),
    [
        ("Target;Rating", "", 1),
        ("Target;Traffic light", "", 1),
        ("Target;Rating", "A", 0),
        ("Actual;Overall", "", 0),
        ("Comments;Status", "", 0),
    ],
)
def test_an_empty_rating_is_reported_only_in_a_scorecard(header, cell, count):
    assert len(warnings(f"Name;{header}\nPier;90;{cell}\nQuay;80;{cell}\nSlipway;70;{cell}", {})) == count


@pytest.mark.parametrize(
    ("first", "status", "count"), [("Green", "Green", 1), ("Labour", "Green", 0), ("Good", "Good", 0)]
)
def test_rows_without_a_header_are_reported_if_all_have_one_grade(first, status, count):
    assert len(warnings(f"Pier;{first}\nPave it;{status}\nLet huts;{status}\nMow grass;{status}", {})) == count


@pytest.mark.parametrize(
    "text",
    [
        "Ann Ash;Green;Abbey;ash@example.org\nBo Birch;Green;Mill and Quay;birch@example.org\nCy Cedar;Green;Park;",
        "Action;Due;Status;Notes\nBook the hall;May;;\nOrder a bench;June;;\nWrite to the county;June;;",
    ],
)
def test_a_partys_members_and_a_new_list_of_actions_have_lost_no_statuses(text):
    assert warnings(text, {}) == []


def test_the_profile_that_a_warning_suggests_reads_the_table():
    text = "# Appendix A\n\n|Job|Our view|\n|-|-|\n|Pier|Red|\n|Quay|Amber|\n|Hut|Green|\n" + "|Wall|Too soon|\n" * 5
    (warning,) = (found for found in agendaparse.parse_text(text).diagnostics if found.code == "table-unclaimed")
    profile = tomllib.loads("[rag_columns]\n" + warning.message.split("`")[1])
    assert len(agendaparse.parse_text(text, profile=profile).rag_tables[0].rows) == 8


@pytest.mark.parametrize("form", ["a card with a label above", "a heading above each table"])
def test_no_column_is_suggested_for_statuses_that_are_in_none(form):
    assert "profile" not in warnings(in_form(form), {})[0].message


def test_the_column_of_status_words_is_suggested_when_whole_rows_are_coloured():
    text = "Action;Status\n#R Mend the pier;#R On hold\n#A Let the huts;#A In progress\n#G Mow the grass;#G Ongoing"
    assert 'status = ["Status"]' in warnings(text, {})[0].message


def test_a_single_status_gets_a_warning_only_if_its_label_says_rag():
    assert not warnings("Status: On track", {})
    assert warnings("RAG: On track", {})
