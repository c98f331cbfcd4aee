"""A row with words in its first cell only heads a group, in every format."""

from dataclasses import replace

import pytest

from agendaparse.layout.tables.group_rows import with_group_rows
from tests.extractors.rag_tables.builders import table
from tests.support.same_words import FORMATS, parse_as

HEADER = ["Ref", "Action", "Lead", "Status"]
GROUP = ["Safe Moorings", "", "", ""]
ACTION = ["HP 1", "Mend the pier", "Clerk", "Red"]


@pytest.mark.parametrize("file_format", FORMATS)
@pytest.mark.parametrize("ref", ["HP 1.{}", "{}", "HP-0{}", "HP/{}"])
def test_a_plain_heading_is_no_action(file_format, ref):
    rows = [[ref.format(n), "Mend the pier", "Clerk", status] for n, status in enumerate(["Red", "Green", "Amber"], 1)]
    pack = parse_as(file_format, "Harbour Plan", [HEADER, GROUP, *rows[:2], ["Visitors", "", "", ""], rows[2]])
    found = [(row.group, row.ref) for row in pack.rag_tables[0].rows]
    assert found == [("Safe Moorings", rows[0][0]), ("Safe Moorings", rows[1][0]), ("Visitors", rows[2][0])]


@pytest.mark.parametrize(
    ("rows", "is_merged"),
    [
        ([HEADER, GROUP, ACTION], True),
        ([["Ref", "Action", "<", "Status"], GROUP, ACTION], True),
        ([HEADER, GROUP, ["HP 1", "Mend the pier", "<", "Red"]], False),
        ([HEADER, ["HP 9", "", "", ""], ACTION], False),
        ([HEADER, ["Safe Moorings", "", "", "#G"], ACTION], False),
        ([["Service", "Budget", "Spent"], ["**Harbour**", "", ""], ["Pier", "40", "38"]], False),
    ],
    ids=["plain", "merged header", "merged body", "only a reference", "has a colour", "above figures"],
)
def test_which_rows_are_merged(rows, is_merged):
    found = with_group_rows(replace(table(*rows), method="ruled"))
    assert (len(found.rows[1]) == 1) == is_merged


@pytest.mark.parametrize("file_format", FORMATS)
@pytest.mark.parametrize(
    ("headers", "first"),
    [
        (["Ref", "Action", "Status"], "Moorings"),
        (["Action", "Lead", "Due", "Status"], "Moorings"),
        (HEADER, "1. Moorings"),
    ],
    ids=["three columns", "no references", "numbered heading"],
)
def test_other_tables_with_plain_headings(file_format, headers, first):
    pier = {"Ref": "1.1", "Action": "Mend the pier", "Lead": "Clerk", "Due": "May 2031", "Status": "Red"}
    guide = pier | {"Ref": "2.1", "Action": "Print a guide", "Status": "Green"}
    rows = [
        [row.get(name, "") for name in headers] for row in ({headers[0]: first}, pier, {headers[0]: "Visitors"}, guide)
    ]
    found = parse_as(file_format, "Harbour Plan", [headers, *rows]).rag_tables[0].rows
    assert [(row.group, row.title) for row in found] == [(first, "Mend the pier"), ("Visitors", "Print a guide")]


def test_a_plain_title_is_an_action_where_headings_are_bold():
    rows = [["**Moorings**", "", "", ""], ["Mend the pier", "Clerk", "May 2031", "Red"], ["Count Berths", "", "", ""]]
    last = ["Print a guide", "Clerk", "May 2031", "Green"]
    pack = parse_as("pdf", "Harbour Plan", [["Action", "Lead", "Due", "Status"], *rows, last])
    assert [row.title for row in pack.rag_tables[0].rows] == ["Mend the pier", "Count Berths", "Print a guide"]


@pytest.mark.parametrize("file_format", ["word", "pdf"])
@pytest.mark.parametrize(
    ("titles", "unrated", "groups"),
    [
        (["Mend it", "Count berths", "Dig it", "Paint lamps", "Mow it"], ["Count berths", "Paint lamps"], []),
        (["Count berths", "Mend it", "Dig it", "Mow it"], ["Count berths"], []),
        (["Mend it", "CCTV", "Dig it", "Mow it", "WIFI"], ["CCTV", "WIFI"], []),
        (["QUAY", "Mend it", "Count berths", "Dig it", "PARK", "Mow it"], ["Count berths"], ["QUAY", "PARK"]),
    ],
    ids=["no heading at the top", "only one", "initials", "unlike the headings"],
)
def test_an_action_that_has_only_a_title_is_no_heading(file_format, titles, unrated, groups):
    rows = [[title, *(["", "", ""] if title in unrated + groups else ["Clerk", "May 2031", "Red"])] for title in titles]
    (found,) = parse_as(file_format, "Harbour Plan", [["Action", "Lead", "Due", "Status"], *rows]).rag_tables
    assert [row.title for row in found.rows] == [title for title in titles if title not in groups]
    assert {row.group for row in found.rows} == set(groups or [None])
