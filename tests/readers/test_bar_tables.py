"""Tables of text whose cells are separated by bars."""

import pytest

from agendaparse import parse_text

FEES = ["Fee|Old|New", "Bin|£52|£55", "Sofa|£30|£32"]
SITES = ["Site|Keeper", "Quay|Ann", "Pier|Bo"]


def tables_in(lines, form):
    (section,) = parse_text(f"Charges\n\nThey are these:\n{lines}\nThey rise in May.", form=form).sections
    return [["|".join(row) for row in (table.columns, *table.rows)] for table in section.tables]


@pytest.mark.parametrize("form", ["text", "markdown"])
@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("Fee | Old | New\nBin | £52 | £55\nSofa | £30 | £32", FEES),
        ("Fee|Old|New\nBin|£52|£55\nSofa|£30|£32", FEES),
        ("Fee │ Old │ New\nBin │ £52 │ £55\nSofa │ £30 │ £32", FEES),
        ("Fee | Old | New\n--- | --- | ---\nBin | £52 | £55\nSofa | £30 | £32", FEES),
        ("| Fee | Old | New |\n| Bin | £52 | £55 |\n| Sofa | £30 | £32 |", FEES),
        ("| Fee | Old | New |\n|---|---|---|\n| Bin | £52 | £55 |\n| Sofa | £30 | £32 |", FEES),
        ("Fee | Old | New |\nBin | £52 | £55 |\nSofa | £30 | £32 |", FEES),
        ("Fee | Old | New\n---------\nBin | £52 | £55\n=========\nSofa | £30 | £32", FEES),
        ("Fee | Old | New\nBin | £52 | £55\nSofa | £30 | £32\n---------\nOne | Two | Three | Four", FEES),
        ("Fee | Old | New\nBin | £52 | £55\nSofa | £30 | £32\nPage 3 | Cabinet", FEES),
        ("Cabinet | Page 3\nFee | Old | New\nBin | £52 | £55\nSofa | £30 | £32", FEES),
        (" | Old | New\nBin | £52 | £55\nSofa | £30 | £32", ["|Old|New", *FEES[1:]]),
        ("Site | Keeper\nQuay | Ann\nPier | Bo", ["", *SITES]),
        ("Pool | Opens\nLido | 9am\nSpa | 7am", ["", "Pool|Opens", "Lido|9am", "Spa|7am"]),
        (
            "Ann | Quay\nBo | Pier\nCy | Dock\nDi | Slip\nEd | Mole",
            ["", "Ann|Quay", "Bo|Pier", "Cy|Dock", "Di|Slip", "Ed|Mole"],
        ),
        ("Fee | Old | New\nBin | £52 | £55", FEES[:2]),
        ("Fee | Old | New\nBin | £52 | £55\nSofa | £30", [*FEES[:2], "Sofa|£30|"]),
        ("Fee | 2031 | 2032\nBin | £52 | £55\nSofa | £30 | £32", ["Fee|2031|2032", *FEES[1:]]),
        ("Site | Keeper\n-----+-------\nQuay | Ann\nPier | Bo", SITES),
        ("Site | Keeper\n-----+-------\nQuay | Ann", SITES[:2]),
        ("| Site: | Quay |\n| Keeper: | Ann |", ["", "Site:|Quay", "Keeper:|Ann"]),
        (
            "Ash Ltd | rope | £40\nElm Ltd | tar | £15\nOak Ltd | oars | £9",
            ["", "Ash Ltd|rope|£40", "Elm Ltd|tar|£15", "Oak Ltd|oars|£9"],
        ),
    ],
)
def test_lines_with_bars_are_a_table(lines, expected, form):
    assert tables_in(lines, form) == [expected]


@pytest.mark.parametrize(
    "lines",
    [
        "Town Hall | High Street | Elmstow\nTel: 01632 960000 | clerk@example.org | www.example.org",
        "Home | News | Visit\nJobs | Bins | Roads",
        "1. | The pier is shut\n2. | The quay is open\n3. | 40",
        "Home | News\nJobs | Bins | Roads\nHelp | Maps",
        "| The pier | | was shut |\n| for | most of | May |",
        "Home | News | Visit\nJobs | Bins | Roads\nPrivacy | Cookies | Help",
        "Elmstow Council | Town Hall\n12 High Street | Elmstow\nTel 01632 960000 | Open daily",
        "Jo Ash | Town Clerk\n12 High Street | Elmstow\nRoom 4 | clerk@example.org",
        "Page 3 | Cabinet\nPage 4 | Cabinet\nPage 5 | Cabinet",
        "Cabinet | Budget\n---------\nElmstow | Public",
        "- Parks | Ann | £20\n- Roads | Bo | £30\n- Bins | Cy | £40",
    ],
    ids=[
        "letterhead",
        "links",
        "numbered",
        "ragged",
        "converted prose",
        "menu",
        "address",
        "signature",
        "feet",
        "underlined heading",
        "bullets",
    ],
)
def test_other_lines_with_bars_are_text(lines):
    assert tables_in(lines, "text") == []
