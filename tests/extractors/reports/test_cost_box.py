"""The box of costs in a report's form."""

import pytest

from tests.extractors.reports.build import report

HEAD = "Report to: Cabinet\nDate: 4 June 2030\nTitle: Quay Speeds\n# Background\nThe quay is busy.\n"
PAPERS = "# Background Documents\n1. Speed Survey\n2. Harbour Plan\n"
ROWS = "| Revenue Cost | {} | Source of Revenue Funding | |\n| Capital Cost | {} | Source of Capital Funding | Toll |\n"


@pytest.mark.parametrize(
    ("box", "costs"),
    [
        (
            "Revenue £ Source of Revenue\nCost Funding\nCapital Cost £400,000 Source of Capital",
            ["Capital Cost £400,000"],
        ),
        (ROWS.format("£0", "£1.5m"), ["Capital Cost £1.5m"]),
        (ROWS.format("£0", "£1.5m") + "| One off cost ☒ | Ongoing cost ☐ | | |", ["Capital Cost £1.5m"]),
        (ROWS.format("£2 million", "£300"), ["Revenue Cost £2 million; Capital Cost £300"]),
        (ROWS.format("£0", "£0"), ["Revenue Cost £0; Capital Cost £0"]),
        (ROWS.format("£", "£"), []),
        ("Total cost: £9,000. Funded from: Harbour Reserve", ["Total cost: £9,000"]),
    ],
)
def test_a_cost_box_ends_the_list_above_it_and_is_the_financial_implication(box, costs):
    found = report(HEAD + PAPERS + box)
    assert [paper.title for paper in found.background_papers] == ["Speed Survey", "Harbour Plan"]
    assert [(one.kind, one.text) for one in found.implications] == [("Financial summary", cost) for cost in costs]


@pytest.mark.parametrize(
    "text",
    [
        "Capital costs will be met from another source of income.",
        "Capital cost: £400,000",
        "| Revenue | £40 |\n| Capital | £20 |",
        ROWS.format("£1", "£2") * 4,
    ],
)
def test_other_costs_are_no_box(text):
    assert report(HEAD + text).implications == ()


def test_a_box_under_the_financial_implications_is_part_of_them():
    found = report(f"{HEAD}# Financial Implications\nCapital Cost £400 Source of Funding Tolls\nIt is affordable.")
    assert [(one.kind, one.text[-17:]) for one in found.implications] == [
        ("Financial Implications", "It is affordable.")
    ]


@pytest.mark.parametrize(("advice", "count"), [("It costs £1,500,000.", 1), ("The toll raises £80,000.", 2)])
def test_a_box_is_no_implication_if_the_advice_has_its_sums(advice, count):
    found = report(f"{HEAD}{ROWS.format('£0', '£1.5m')}# Finance Advice\n{advice}")
    assert len(found.implications) == count
