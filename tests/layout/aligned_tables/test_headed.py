"""Aligned tables that are found by their header row, mostly in plain text."""

import pytest

from agendaparse.document import Block, DocumentLayout, Style, Table
from agendaparse.layout.aligned_tables.headed import find_headed_tables
from agendaparse.layout.lines import lines_of
from agendaparse.pipeline.layout import MEETING_WORDING, lay_out_pack
from agendaparse.readers.text.reader import read_text
from tests.layout.tables.build import BOLD, PLAIN, Canvas


def layout_of(text: str) -> DocumentLayout:
    return lay_out_pack(read_text(text.strip("\n") + "\f"))


def tables(text: str) -> list[Table]:
    return [item for page in layout_of(text).pages for item in page.items if isinstance(item, Table)]


def cells(table: Table) -> list[list[str]]:
    return [[cell.text for cell in row] for row in table.rows]


def blocks(text: str) -> list[str]:
    return [item.text for page in layout_of(text).pages for item in page.items if isinstance(item, Block)]


def test_top_aligned_cells_of_several_lines() -> None:
    (table,) = tables("""
Ref      Action                   By When    Lead       Status
1.1      Mend the bridge at       June 2032  Highways   Green
         Weir Road
1.2      Sell the old depot       Dec 2032   Property   Amber
1.3      Plant four hundred       March      Parks      Red
         trees along the ring     2033
         road
""")
    assert cells(table)[1:] == [
        ["1.1", "Mend the bridge at Weir Road", "June 2032", "Highways", "Green"],
        ["1.2", "Sell the old depot", "Dec 2032", "Property", "Amber"],
        ["1.3", "Plant four hundred trees along the ring road", "March 2033", "Parks", "Red"],
    ]


def test_vertically_centred_cells() -> None:
    (table,) = tables("""
                                                       RAG rating
Library measures                                                        DoT
                                                   Latest    Previous
% of loans renewed without a visit by readers
                                                   GREEN     AMBER
of all ages
% of new books                                     RED       RED
Number of readers that came to an evening with
                                                   AMBER     GREEN
an author
""")
    assert cells(table) == [
        ["Library measures", "RAG rating Latest", "RAG rating Previous", "DoT"],
        ["% of loans renewed without a visit by readers of all ages", "GREEN", "AMBER", ""],
        ["% of new books", "RED", "RED", ""],
        ["Number of readers that came to an evening with an author", "AMBER", "GREEN", ""],
    ]


def test_a_centred_reference_beside_top_aligned_cells() -> None:
    (table,) = tables("""
Ref       Action                   By When    Lead       Status
          Mend the bridge at       June       Highways   Green
AB        Weir Road, and close     2032
1         it to lorries while
          that is done
          Sell the old depot to    Dec        Property   Amber
AB        the highest bidder       2032
2
""")
    assert [row[0] for row in cells(table)[1:]] == ["AB 1", "AB 2"]
    assert [row[4] for row in cells(table)[1:]] == ["Green", "Amber"]


def test_a_full_cell_may_be_one_space_from_the_next() -> None:
    (table,) = tables("""
Lead Officer            Title of decision                   Meeting date    Decision taker
Head of Transport       Fairmead Street and Juniper Lane 5 Feb 2026         Transport Board
Head of Finance         Quarterly report on the budget       5 Feb 2026     Finance Board
Head of Housing         Rents                                19 Mar 2026    Housing Board
Head of Planning        Local plan                           19 Mar 2026    Planning Board
""")
    assert [row[1:3] for row in cells(table)[1:]] == [
        ["Fairmead Street and Juniper Lane", "5 Feb 2026"],
        ["Quarterly report on the budget", "5 Feb 2026"],
        ["Rents", "19 Mar 2026"],
        ["Local plan", "19 Mar 2026"],
    ]


def test_each_line_is_a_row_if_most_lines_are_complete() -> None:
    (table,) = tables("""
Councillor          For      Against     Abstain
Anwar               X
Crewe                        X
Dodgson             X
Pallister                                X
Total               2        1           1
""")
    assert [row[0] for row in cells(table)[1:]] == ["Anwar", "Crewe", "Dodgson", "Pallister", "Total"]


def test_the_title_and_header_of_another_table_end_a_table() -> None:
    text = """
Ref    Measure                    Target    Latest
H1     Homes let in a month       12        9
H2     Rent collected             98%       98.4%

Waste
Ref    Measure                    Target    Latest
W1     Bins missed                50        61
W2     Waste composted            55%       53.2%
"""
    first, second = tables(text)
    assert [row[0] for row in cells(first)] == ["Ref", "H1", "H2"]
    assert [row[0] for row in cells(second)] == ["Ref", "W1", "W2"]
    assert blocks(text) == ["Waste"]


def test_a_table_continues_on_the_next_page_with_different_gaps() -> None:
    first, second = tables(
        """
Ref     Action                 By When      Lead         Status   Progress
1.1     Mend the bridge        June 2032    Highways     Green    The bridge was mended
1.2     Sell the depot         Dec 2032     Property     Amber    Two offers were made
\f        and the higher one was accepted.
1.3     Plant trees            March 2033   Parks        Red   None was planted in a dry
                                                               spring
1.4     Paint the hall         July 2033    Property     Green   It is white
"""
    )
    assert cells(first)[0] == ["Ref", "Action", "By When", "Lead", "Status", "Progress"]
    assert [row[0] for row in cells(second)][-2:] == ["1.3", "1.4"]
    assert [row[4] for row in cells(second)][-2:] == ["Red", "Green"]


UNFINISHED_TABLE = """
Ref     Action                 By When      Lead         Status   Progress
1.1     Mend the bridge        June 2032    Highways     Green    The bridge was mended
1.2     Sell the depot on      Dec 2032     Property     Amber    Two offers were made
"""


@pytest.mark.parametrize(
    "next_page",
    [
        "        the ring road               and the higher one was",
        "                                    and the higher one was accepted",
        "        The committee thanked everybody who had sent in their views on it.",
    ],
    ids=["under-no-column", "alone-under-no-column", "across-columns"],
)
def test_text_on_the_next_page_that_fits_no_column_stays_text(next_page: str) -> None:
    text = f"{UNFINISHED_TABLE}\f\n{next_page}\n"
    assert len(tables(text)) == 1
    assert " ".join(blocks(text)).split() == next_page.split()


def test_dates_can_be_column_headers() -> None:
    (table,) = tables("""
10 December 2019      19 March 2020            16 June 2020
Safety plan           Grants                   Budget
monitoring
                      Leisure centre
Sports update
""")
    assert cells(table)[0] == ["10 December 2019", "19 March 2020", "16 June 2020"]
    assert [[block.text for block in cell.blocks] for cell in table.rows[1]] == [
        ["Safety plan monitoring", "Sports update"],
        ["Grants", "Leisure centre"],
        ["Budget"],
    ]


def test_names_in_columns_are_not_a_table() -> None:
    text = """
Councillor Maud Ellery (Chair)     Councillor Huw Gaskin     Councillor Joan Crewe
Councillor Bashir Anwar            Councillor Ruth Eavis     Councillor Kit Jessop
Councillor Ivor Imber              Councillor Otto Mohr      Councillor Asif Raja
"""
    assert tables(text) == []
    assert len(blocks(text)) == 9


def test_an_agenda_with_page_ranges_is_not_a_table() -> None:
    text = """
                                        Pages             Contact
1.   Minutes                            (Pages 1 - 4)
     To agree the minutes

2.   Update from the Chief              (Pages 5 - 6)     A Clerk
     Inspector                                            Tel: 01632 960001
3.   Work Plan                          (Pages 7 - 8)     A Clerk
"""
    assert tables(text) == []


TWO_PAGES = """
Ref     Action                    By When     Lead        Partners      Status   Progress
MP 1    Mend the bridge at        June 2032   Highways    The county    Green    Piling began in May and
        Weir Road                                                                will end in August.
MP 2    Sell the old depot        Dec 2032    Property    All           Amber    Two offers were made, of
                                                                                 which the council took
\f{tail}

                                  Open Spaces and All That Grows in Them or Beside


Ref     Action                    By When     Lead        Partners      Status   Progress
MP 4    Mow the banks of the      June 2033   Licensing   The county    Green    Mown twice.
        canal
MP 5    Paint the railings        Dec 2032    Parks       All           Green    Half of them are done.
"""


def test_a_unit_above_a_repeated_header_is_not_a_row() -> None:
    found = tables(TWO_PAGES.format(tail=" " * 81 + "All figures in £m"))
    assert not any("£m" in cell for table in found for row in cells(table) for cell in row)


MEASURES = """
Ref     Measure                          Quarter 1         Quarter 2   DoT   Comment
                                     Target Actual RAG Target Actual RAG
KPI {0}   Share of clean boards            77%      79%        77%    74%    ▼     Six weeks were lost.
KPI {1}   Share of books in the Basin 93%  91%        93%    84%    ▼     Ten complaints came.
        that are new
KPI {2}   Share of hedges cut              95%      96%        95%    94%    ▼     Nothing is to be done.
"""


HEADER = "Ref      Action                           By When      Lead Officer     Status    Progress\n"
ROW = "1.1      Mark the machinery of the farms  June 2031    Trading          Green     37 farms are done so far.\n"
ROWS = HEADER + ROW + ROW.replace("1.1", "1.2") + ROW.replace("1.1", "1.3")


def test_a_row_may_be_offset_from_its_columns() -> None:
    text = "1.4      Open a place of safety       March 2032   Street Pastors     Green     Open on all six nights."
    (table,) = tables(ROWS + text)
    assert cells(table)[-1] == [
        "1.4",
        "Open a place of safety",
        "March 2032",
        "Street Pastors",
        "Green",
        "Open on all six nights.",
    ]


def test_a_list_label_stays_in_the_cell_of_its_text() -> None:
    (table,) = tables("""
 Question                         Answer      Explanation
 a.  Could the decision put any   No          The actions are open to all.
     group at a disadvantage?
 b.  Could the decision promote   Yes         Older people told the survey
     equality of opportunity?                 what they avoid.
 c.  Does it foster good                      No effect is foreseen.
     relations?
""")
    assert [row[:2] for row in cells(table)[1:]] == [
        ["a. Could the decision put any group at a disadvantage?", "No"],
        ["b. Could the decision promote equality of opportunity?", "Yes"],
        ["c. Does it foster good relations?", ""],
    ]


def tables_in_pdf(rows: list[list[str]], style: Style) -> list[list[list[str]]]:
    canvas = Canvas()
    for i, row in enumerate(rows):
        for x, words in zip((60, 170, 300), row, strict=False):
            if words:
                canvas.write(x, 100 + 12 * i, words, PLAIN if i else style)
    return [cells(found.table) for found in find_headed_tables(lines_of(canvas.page.runs, 1), MEETING_WORDING)]


def test_bold_words_side_by_side_start_a_table_in_a_pdf() -> None:
    rows = [
        ["Site reference", "Place", "Remarks"],
        ["OV/12/001", "Mill Lane", "No concerns."],
        ["OV/12/002", "Church Walk", "Too far from the school, and"],
        ["", "", "the lane is narrow."],
    ]
    after = [[], ["The clerk sends the remarks to the county."]]
    (table,) = tables_in_pdf([*rows, *after], BOLD)
    assert table == [rows[0], rows[1], ["OV/12/002", "Church Walk", "Too far from the school, and the lane is narrow."]]
    assert tables_in_pdf(rows, PLAIN) == []


def test_known_headers_start_a_table_that_ends_at_the_next_item() -> None:
    rows = [
        ["Member", "Item", "Interest"],
        ["Cllr Bright", "4", "Lives in Mill Road"],
        ["Cllr Gorst", "5", "Rows there"],
    ]
    after = [["3. Minutes"], ["The minutes were signed."]]
    assert tables_in_pdf([*rows, *after], PLAIN) == [rows]


def test_a_second_header_line_and_a_column_of_symbols() -> None:
    (table,) = tables("""
Ref    Indicator        June 2031           September 2031             Owner      Comment
                        Actual    Status    Actual   Target   Status
K1     Lamps lit        149       ●         164      120      ▲        Ann Roe    More were fitted.
K2     Bins emptied     81%       ●         92%      90%      ●        Bo Lee     A new round began.
K3     Rents paid       97%       ▲         98%      99%      ●        Bo Lee     Arrears fell.
""")
    assert [name.split()[-1] for name in cells(table)[0][4:8]] == ["Actual", "Target", "Status", "Owner"]
    assert cells(table)[1][4:8] == ["164", "120", "▲", "Ann Roe"]


def test_a_header_may_be_to_the_side_of_its_column() -> None:
    (table,) = tables("""
Ref    Indicator        Target    RAG       Commentary
K1     Lamps lit        95%           A     More were fitted.
K2     Bins emptied     90%           G     A new round began.
""")
    assert cells(table)[:2] == [
        ["Ref", "Indicator", "Target", "RAG", "Commentary"],
        ["K1", "Lamps lit", "95%", "A", "More were fitted."],
    ]


def test_two_headers_may_be_one_space_apart() -> None:
    (table,) = tables("""
Action        Lead     Status Comments
Dig the pond        Ann Roe    Green     It filled in May.
Mow the banks       Bo Lee     Red       The mower broke.
""")
    assert cells(table)[0] == ["Action", "Lead", "Status", "Comments"]


def test_headers_may_be_centred_vertically() -> None:
    (table,) = tables("""
Lead                                          2031-32
           Ref.    Description                           RAG rating
Member                                        £000
Ann Roe    101     Share the vans             40         Amber
Bo Lee     102     Close the annexe           75         Green
""")
    assert cells(table)[0] == ["Lead Member", "Ref.", "Description", "2031-32 £000", "RAG rating"]


def test_header_words_inside_a_row_do_not_start_another_table() -> None:
    (table,) = tables("""
Action              Lead       Status     Comments
Dig the pond        Ann Roe    Green      It filled in May.
Publish the         Bo Lee     In         We will write an
progress report                progress   update on progress
Mow the banks       Bo Lee     Red        The mower broke.
""")
    assert [row[0] for row in cells(table)[1:]] == ["Dig the pond", "Publish the progress report", "Mow the banks"]


def test_a_long_line_in_the_last_column_does_not_end_the_table() -> None:
    (table,) = tables("""
Meeting        Agenda item     Comment
3 May 2031     Moorings        Deferred
                               from the meeting that was cancelled in the spring
7 June 2031    Slipway         None
""")
    assert [row[1] for row in cells(table)[1:]] == ["Moorings", "Slipway"]


def test_one_row_under_a_repeated_header_continues_the_table() -> None:
    _, second = tables(f"{ROWS}\f{HEADER}{ROW.replace('1.1', '1.4')}")
    assert cells(second)[-1][0] == "1.4"


def test_a_numbered_heading_after_a_blank_line_ends_the_table() -> None:
    text = """
Name                     Ward             Party
Ann Roe                  Quayside         Labour
Bo Lee                   Weir             Independent

88    Petitions

      There were none.
"""
    (table,) = tables(text)
    assert (len(table.rows), blocks(text)) == (3, ["Petitions", "There were none."])


def test_bullets_above_hanging_lines_are_not_a_column() -> None:
    (table,) = tables("""
Ref   Action                      Comments                  Status
1.    Reopen the        • The boiler was delivered late     Amber
      lido                and is being fitted
2.    Dredge the        • The silt has been tested and      Green
      pond                can be spread
""")
    assert cells(table)[1:] == [
        ["1.", "Reopen the lido", "The boiler was delivered late and is being fitted", "Amber"],
        ["2.", "Dredge the pond", "The silt has been tested and can be spread", "Green"],
    ]


def test_a_cell_out_of_line_after_a_gap_does_not_end_a_table_in_a_pdf():
    rows = [
        ["Site reference", "Place", "Remarks"],
        ["OV/12/001", "Mill Lane", "No concerns."],
        ["OV/12/002", "Church Walk", "Too far."],
        ["OV/12/003", "Quay", "Too wet."],
    ]
    canvas = Canvas()
    for row, baseline, middle in zip(rows, (100, 112, 124, 172), (200, 200, 200, 175), strict=True):
        for x, words in zip((60, middle, 330), row, strict=True):
            canvas.write(x, baseline, words, BOLD if row is rows[0] else PLAIN)
    (found,) = find_headed_tables(lines_of(canvas.page.runs, 1), MEETING_WORDING)
    assert cells(found.table) == rows
