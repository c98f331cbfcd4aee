"""Text that only looks like a part of a report, or like the end of one."""

import datetime as dt

import pytest

from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import lines_of
from tests.extractors.reports.build import grid, items, report, report_of
from tests.layout.build import run

HEAD = "Report to: Cabinet\nDate: 4 June 2030\nTitle: Harbour Budget\n"
ASKED = "# Recommendations\nThat the budget be approved.\n"
PROSE = "The channel was dredged in May, and the pier has been painted.\n"
CLAUSES = ["approves the contract.", "notes the advice."]


def clauses(found):
    return [clause.text for recommendation in found.recommendations for clause in recommendation.clauses]


@pytest.mark.parametrize(
    ("above", "top", "references"),
    [
        ("", ["*Recommendations", "That Cabinet:"], ["3.1 | 2", "6 | N/A"]),
        ("", ["*2. Recommendations | *Paragraph | *Annex"], ["3.3 (ii) | B", "4.1 to 4.5 | -"]),
        ("# Recommendations", [" | *Report | *Appendix 2"], ["5 | 7", "9 | 1.4.9"]),
        ("# Recommendations\nCabinet is asked to:", [], ["para 3.1 | Table 2", "para 5 | 4"]),
    ],
)
def test_references_beside_clauses_are_left_out(above, top, references):
    rows = [f"{label}. {text} | {beside}" for label, text, beside in zip("AB", CLAUSES, references, strict=True)]
    assert clauses(report_of([*items(HEAD + above), grid(*top, *rows)])) == CLAUSES


@pytest.mark.parametrize(
    ("above", "rows"),
    [
        ("", ["*Summary", "Staff at the harbour | 120 | 130", "Fuel for the ferry | 12 | 14"]),
        ("", ["*Recommendations | *Priority", "Mend the gate of the pier. | 1", "Paint the roof of the hall. | 2"]),
        ("", ["*Recommendations", "Mend the gate of the pier. | 5m | 6m", "Paint the roof of the hall. | 2m | 3m"]),
        ("Cabinet is asked to:", ["Set the rent of a berth. | 12 | 14", "Set the fare of the ferry. | 3 | 4"]),
        ("", ["The gate is broken. | para 3 | 1", "The roof of the hall leaks. | para 4 | 2"]),
    ],
    ids=["no clauses", "another header", "amounts", "bare numbers", "no heading"],
)
def test_other_figures_beside_text_are_data(above, rows):
    assert len(report_of([*items(f"{HEAD}{ASKED}# Background\n{PROSE}{above}"), grid(*rows)]).tables) == 1


@pytest.mark.parametrize(
    ("clause", "beside", "is_kept"),
    [("Sell the pier.", "para 3.1", False), ("Set the fee.", "12 to 14", True), ("Agree the fees in", "para 3", True)],
)
def test_a_reference_beside_a_clause_needs_no_table(clause, beside, is_kept):
    runs = [run(f"A. {clause}", y=130), run(beside, x=450, y=130)]
    left, right = (make_block(lines_of([text], 1)) for text in runs)
    found = report_of([*items(f"{HEAD}# Recommendations"), left, right])
    assert (beside in found.recommendations[0].text) is is_kept


@pytest.mark.parametrize(
    ("bodies", "dates", "days"),
    [
        ("Harbour Committee / Audit Committee", "*Dated: / 4 June 2030 / 18 June 2030", [18]),
        (
            "Harbour Committee / Audit Committee / Council",
            "*Date: / 4 June 2030 / 18 June 2030 / 25 June 2030",
            [18, 25],
        ),
        ("Harbour Committee - 4 June 2030 / Audit Committee - 18 June 2030", "*Public", [18]),
        ("Harbour / Committee", "*Dated: / 4 June 2030 / 18 June 2030", []),
    ],
)
def test_each_committee_in_a_cell_has_its_date(bodies, dates, days):
    block = grid(f"*Committee(s): / {bodies} | {dates}", "*Subject: / Dredging | *For Decision")
    found = report_of([block, *items(ASKED)])
    assert (found.committee, found.date) == ("Harbour Committee", dt.date(2030, 6, 4))
    others = [(other.body, other.date.day) for other in found.also_considered_by]
    assert others == list(zip(["Audit Committee", "Council"], days, strict=False))


@pytest.mark.parametrize(
    ("line", "listed", "title"),
    [
        ("Publication: Open", "Dredging Plan", "Dredging Plan"),
        ("# Circulation: General", "Dredging Plan", "Dredging Plan"),
        ("# Harbour: Annual Review", "Dredging Plan", "Harbour: Annual Review"),
        ("# Harbour: Fees", None, "Harbour: Fees"),
    ],
)
def test_a_label_with_its_value_gives_way_to_the_title_of_the_section(line, listed, title):
    assert report(f"Report to: Cabinet\nDate: 4 June 2030\n{line}\n{ASKED}", title=listed).title == title


@pytest.mark.parametrize(
    ("first", "second", "classification"),
    [
        ("PART A: REVENUE", "PART B: CAPITAL", None),
        ("Part I – Revenue", "Part II – Capital", None),
        ("Part 1 – Public", "Part 2 – Capital", "Part 1 – Public"),
        ("Part 1 – Revenue", "Capital", "Part 1 – Revenue"),
    ],
)
def test_a_series_of_parts_is_no_marking(first, second, classification):
    assert report(f"{HEAD}# {first}\n# Income\n{PROSE}# {second}\n{PROSE}").classification == classification


@pytest.mark.parametrize("again", ["# Recommendations (continued)", "RECOMMENDATIONS - cont’d"])
def test_a_heading_that_is_continued_does_not_end_its_section(again):
    found = report(f"{HEAD}# Recommendations\nCabinet is asked to:\n(a) sell the pier.\n{again}\n(b) buy a boat.")
    assert (clauses(found), len(found.recommendations)) == (["sell the pier.", "buy a boat."], 1)


@pytest.mark.parametrize(("again", "count"), [("Ferry (continued)", 1), ("Pier (continued)", 2), ("Ferry", 2)])
def test_only_an_earlier_heading_is_continued(again, count):
    assert len(report(f"{HEAD}{ASKED}# Ferry\n{PROSE}# {again}\n{PROSE}").content) == count


def test_a_continued_heading_stays_the_title_of_its_table():
    rows = "| Berth | Fee |\n| Inner | 12 |\n| Outer | 10 |\n"
    found = report(f"{HEAD}{ASKED}# Fees\n{rows}# Fees (continued)\n{rows}")
    assert found.tables[-1].title == "Fees (continued)"


@pytest.mark.parametrize(
    ("first", "heading", "count"),
    [
        (ASKED, "Decision taken:", 1),
        (ASKED, "Actions taken", 1),
        (ASKED, "Decision to be taken", 2),
        ("", "Decision taken", 1),
    ],
)
def test_what_is_already_decided_is_no_further_recommendation(first, heading, count):
    found = report(f"{HEAD}{first}# Background\n{PROSE}# {heading}\nThat the fares be raised.")
    assert len(found.recommendations) == count


@pytest.mark.parametrize(("heading", "counts"), [("Background Papers", (2, 0)), ("Relevant documents", (1, 1))])
def test_an_appendix_of_an_earlier_report_is_a_background_paper(heading, counts):
    found = report(f"{HEAD}{ASKED}# {heading}\n1. Survey of the pier\n2. Appendix 1 - Fares")
    assert (len(found.background_papers), len(found.appendices)) == counts


@pytest.mark.parametrize(
    ("cited", "own_list", "appendices"),
    [
        ("Appendix 1", "", ["Appendix 1 - Fares"]),
        ("Appendix 2", "", []),
        ("Appendix 1", "# Appendices\nAppendix 1 - Map\n", ["Appendix 1 - Map"]),
    ],
)
def test_an_appendix_that_the_report_cites_is_its_own(cited, own_list, appendices):
    papers = "# Background Papers\n1. Survey of the pier\n2. Appendix 1 - Fares"
    found = report(f"{HEAD}# Recommendations\nThat the fares in {cited} be approved.\n{own_list}{papers}")
    assert list(found.appendices) == appendices


def test_a_report_need_not_cite_all_of_its_appendices():
    papers = "# Background Papers\n1. Survey of the pier\n2. Appendix 1 - Fares\n3. Appendix 2 - Map"
    found = report(f"{HEAD}# Recommendations\nThat the fares in Appendix 1 be approved.\n{papers}")
    assert found.appendices == ("Appendix 1 - Fares", "Appendix 2 - Map")
