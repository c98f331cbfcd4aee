"""Lists of appendices by bare codes, under subheadings and in tables, and the links in lists of papers."""

import pytest

from agendaparse.document import Link
from agendaparse.grammar.reports.paper_lists import split_appendix_entries
from tests.extractors.reports.build import items, report, report_of
from tests.layout.build import layout_pages, page, run

HEAD = "Report to: Cabinet\nDate: 4 June 2030\nTitle: Harbour Budget\n# 8. Background\n8.1 The pier is old.\n"


def listed(text):
    return " / ".join(report(f"{HEAD}# 9. Appendices\n{text}").appendices)


def printed(*runs, links=()):
    (only,) = layout_pages(page(runs, links=links))
    return report_of([*items(HEAD), *only.items])


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Appendix A Map\nH1a Comments\nApp B2 Fees\nC(ii) Rents",
            "Appendix A Map / H1a Comments / App B2 Fees / C(ii) Rents",
        ),
        ("## Capital\nAppendix 1 Pier\n## Equalities\nAppendix 2 Ramp", "Appendix 1 Pier / Appendix 2 Ramp"),
        ("## 9.1 Capital\nAppendix 1 Pier\n## 9.2 Revenue\nAppendix 2 Fees", "Appendix 1 Pier / Appendix 2 Fees"),
        ("Capital Appendices\nB1 Pier\nRevenue Appendices\nH1a Fees", "B1 Pier / H1a Fees"),
        (
            "## Capital\n| B1 | Pier |\n| B2 | Quay |\n## Revenue\n| H1 | Fees |\n| H2 | Rent |",
            "B1 Pier / B2 Quay / H1 Fees / H2 Rent",
        ),
        ("Draft Decision\nB1 Pier\nB2 Quay", "Draft Decision / B1 Pier / B2 Quay"),
        ("| Appendix | Title |\n| Capital | |\n| | Earlier report |\n| New B | Fees |", "Earlier report / New B Fees"),
        (
            "Appendix 1 Budget, with these changes:\n• It has the new grant\nAppendix 2 Fees",
            "Appendix 1 Budget, with these changes: / Appendix 2 Fees",
        ),
        ("• Appendix 1 Map\n• Table of fees", "Appendix 1 Map / Table of fees"),
        ("Appendix 1 Map\n# 10. Reserves\nAppendix 2 Reserves\nThey have fallen.", "Appendix 1 Map"),
        ("Appendix 1 Map\n# Reserves\nAppendix 2 has the reserves.", "Appendix 1 Map"),
        ("Appendix 1 Map\n# Results\n| P1 | Boats | 4 | 5 |\n| P2 | Sheds | 6 | 7 |", "Appendix 1 Map"),
    ],
)
def test_the_entries_of_a_list(text, expected):
    assert listed(text).replace("• ", "") == expected


def test_numbered_subheadings_divide_the_two_lists():
    lists = "# 9. Appendices and Background Documents\n## 9.1 Appendices\nMap\n## 9.2 Background Documents\nSurvey"
    found = report(HEAD + lists)
    assert (found.appendices, [paper.title for paper in found.background_papers]) == (("Map",), ["Survey"])


def test_bold_codes_beside_titles_under_bold_subheadings():
    found = printed(
        run("Appendices", y=100, bold=True),
        run("Building Works", y=130, bold=True),
        *(run("B1", y=160, bold=True), run("Capital Strategy", 150, 160)),
        run("Harbour Account", y=190, bold=True),
        *(run("H1a", y=220, bold=True), run("Mooring Fees", 150, 220)),
        *(run("HA2", y=250, bold=True), run("Rents", 150, 250)),
    )
    assert found.appendices == ("B1 Capital Strategy", "H1a Mooring Fees", "HA2 Rents")


@pytest.mark.parametrize(("rest", "x"), [("In Earlier Years", 180), ("(In Earlier Years)", 72)])
def test_the_second_line_of_a_title_joins_its_entry(rest, x):
    found = printed(
        run("Appendices", y=100, bold=True),
        run("Appendix 1 Schemes Approved", y=130),
        run(rest, x, 144),
        run("Appendix 2 Fees", y=172),
    )
    assert found.appendices == (f"Appendix 1 Schemes Approved {rest}", "Appendix 2 Fees")


def test_a_link_under_a_numbered_paper_is_its_address():
    link = run("Agenda for Cabinet in May", 90, 156, underlined=True)
    found = printed(
        run("Background Papers", y=100, bold=True),
        run("1. Harbour Survey", y=130),
        link,
        run("2. Harbour Plan", y=182),
        links=[Link(link.box, "https://example.org/may")],
    )
    papers = [(paper.title, paper.url) for paper in found.background_papers]
    assert papers == [("Harbour Survey", "https://example.org/may"), ("Harbour Plan", None)]


@pytest.mark.parametrize(
    ("texts", "expected"),
    [
        (
            ["Appendix 1 - Harbour", "Plan 2030", "Appendix 2 - Fees"],
            ["Appendix 1 - Harbour Plan 2030", "Appendix 2 - Fees"],
        ),
        (["Appendix 1 - Harbour Plan", "(draft)"], ["Appendix 1 - Harbour Plan (draft)"]),
        (["Appendix 1 - Plan", "Table of Fees"], ["Appendix 1 - Plan", "Table of Fees"]),
        (["Appendix 1 - Plan", "2. Fees", "Appendix 3 - Map"], ["Appendix 1 - Plan", "2. Fees", "Appendix 3 - Map"]),
        (["Plan", "Fees", "Appendix 3 - Map"], ["Plan", "Fees", "Appendix 3 - Map"]),
    ],
)
def test_the_lines_of_a_cell_are_joined_into_entries(texts, expected):
    assert split_appendix_entries(texts) == expected
