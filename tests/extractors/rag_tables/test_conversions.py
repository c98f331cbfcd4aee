"""RAG tables and work plans as converters write them in Markdown."""

import pytest

import agendaparse

RULE = "|---|---|---|---|---|\n"
HEADER = f"|Ref|Measure|Target|Actual|RAG|\n{RULE}"
LAMPS, BINS, RENTS = "|1|Lamps lit|95%|91%|Red|\n", "|2|Bins emptied|4|5|Green|\n", "|3|Rents paid|98%|97%|Amber|\n"

SCORECARDS = {
    "a row made the header of the next page": f"{HEADER}{LAMPS}\n{BINS}{RULE}{RENTS}",
    "the same in bold": f"{HEADER}{LAMPS}\n|**2**|**Bins emptied**|**4**|**5**|**Green**|\n{RULE}{RENTS}",
    "a footer between the parts": f"{HEADER}{LAMPS}\nExton Borough Council\n\n4\n\n{BINS}{RULE}{RENTS}",
    "a row for each line": f"{HEADER}|1|Lamps|95%|91%|Red|\n||lit||||\n{BINS}{RENTS}",
    "plain group headings": f"{HEADER}|Streets|||||\n{LAMPS}{BINS}|Homes|||||\n{RENTS}",
    "an icon's alternative text": f"{HEADER}{LAMPS}|2|Bins emptied|4|5|![green circle](icon.png)|\n{RENTS}",
    "padding columns": (
        f"||Measure|||RAG||\n|---{RULE}|Lamps lit|||Red|||\n|Bins emptied||||Green||\n|Rents paid|||Amber|||\n"
    ),
}
PLAN_HEADER = "|Date|Item|Lead|\n|---|---|---|\n"
PLANS = {
    "a row made the header of the next page": (
        f"{PLAN_HEADER}|15 July 2031|Damp and mould|Ann Roe|\n\n"
        "||Rents|Bo Lee|\n|---|---|---|\n|3 May 2032|Voids|Bo Lee|"
    ),
    "a row for each line": f"{PLAN_HEADER}|15 July 2031|Damp and|Ann Roe|\n||mould||\n||Rents||\n|3 May 2032|Voids||",
    "bullets on one line": "|Date|Items|\n|---|---|\n|15 July 2031|• Damp and mould • Rents|\n|3 May 2032|Voids|",
}


def parsed(tmp_path, title, body):
    path = tmp_path / "report.md"
    path.write_text(f"# {title}\n\n## Recommendations\n\n1. That it be noted.\n\n## Details\n\n{body}\n", "utf-8")
    return agendaparse.parse(path)


@pytest.mark.parametrize("body", SCORECARDS.values(), ids=SCORECARDS)
def test_scorecards(tmp_path, body):
    (table,) = parsed(tmp_path, "Performance Report", body).rag_tables
    expected = [("Lamps lit", "red"), ("Bins emptied", "green"), ("Rents paid", "amber")]
    assert [(row.title, row.status) for row in table.rows] == expected


@pytest.mark.parametrize("body", PLANS.values(), ids=PLANS)
def test_work_plans(tmp_path, body):
    (plan,) = parsed(tmp_path, "Housing Scrutiny Work Programme", body).work_plans
    assert [entry.items for entry in plan.entries] == [("Damp and mould", "Rents"), ("Voids",)]


@pytest.mark.parametrize(
    ("between", "sizes"),
    [("Later work", [2, 1]), ("Exton Borough Council", [3]), ("Scorecard 2031", [3]), ("Street services", [3])],
)
def test_a_plain_line_above_a_repeated_header_is_a_title_or_a_page_header(tmp_path, between, sizes):
    body = f"Street services\n\n{HEADER}{LAMPS}{BINS}\n{between}\n\n{HEADER}{RENTS}"
    assert [len(table.rows) for table in parsed(tmp_path, "Performance Report", body).rag_tables] == sizes
