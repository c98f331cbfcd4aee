"""`pack.figures(words)` puts the likeliest first."""

import pytest

import agendaparse


def parsed(*paragraphs):
    return agendaparse.parse_text("\n\n".join(paragraphs))


def table(header, *rows):
    return "\n".join(f"| {row} |" for row in (header, " | ".join(["---"] * (header.count("|") + 1)), *rows))


@pytest.mark.parametrize(
    ("paragraphs", "pounds"),
    [
        (["Mooring dues are £7.", "In 2030/31 the dues for a long mooring by the pier may rise by £2."], [2, 7]),
        (["Piers cost £1, and mooring dues are £2."], [2, 1]),
        (["Mooring dues would be £3.", "The mooring dues for a boat are £4."], [4, 3]),
        (["Mooring dues are £12.35.", "Mooring dues for boats are £14.75.", "Each pays £14.75."], [14.75, 12.35]),
        (["Mooring dues are £12.", "Mooring dues for boats are £14.", "Each pays £14."], [12, 14]),
        ([table("Item | £", "Mooring | ", "Dues | 5", "Parking | ", "Fines | 6")], [5]),
    ],
    ids=["the year", "its own clause", "not supposed", "printed again", "round by chance", "a group"],
)
def test_what_ranks_a_sum(paragraphs, pounds):
    assert [figure.pounds for figure in parsed(*paragraphs).figures("mooring dues", year="2030/31")] == pounds


@pytest.mark.parametrize(("amount", "first"), [("1,234", "1,234"), ("1,200", "£9")])
def test_a_distinct_amount_is_also_found_where_it_has_its_year(amount, first):
    pack = parsed(
        f"Mooring dues are £{amount}.",
        "In 2030/31 the dues for a long mooring by the pier may rise by £9.",
        "# Totals",
        table("Item | 2030/31 £", f"Boats | {amount}"),
    )
    assert pack.figures("mooring dues", year="2030/31")[0].text == first


def test_a_sum_that_needs_a_far_title_does_not_lead_by_its_year_alone():
    above = ("# Budget", "The harbour budget is £5m.", "Table 1: Reserves")
    pack = parsed(*above, table("Item | 2030/31 £", "Harbour fund | 7"))
    assert [figure.pounds for figure in pack.figures("harbour budget", year="2030/31")] == [5e6]
    assert [figure.pounds for figure in pack.figures("harbour budget")] == [5e6, 7]


@pytest.mark.parametrize(("core", "whole", "first"), [("2.99", "4.99", 4.99), ("3", "5", 3)])
def test_a_percentage_comes_before_its_parts(core, whole, first):
    pack = parsed(f"Tax rises {core}%.", "The care tax rises 2%.", f"So the tax on each home here rises {whole}%.")
    assert pack.figures("tax", unit="%")[0].percent == first


def test_a_saved_page_says_what_was_sought_and_whose_the_figures_are():
    text = "# Quarley Borough Council\n\nMinutes of the Cabinet held on 7 May 2030\n\n## 1. Levy\n\nThe levy is £5."
    figures = agendaparse.parse(text.encode(), name="may.md").figures("levy", year="2030/31")
    assert "<title>Figures for “levy”" in figures.to_html()
    assert "Financial year: 2030/31" in figures.to_html()
    assert "Quarley Borough Council · Cabinet · 7 May 2030 · may.md" in figures[:1].to_html()
