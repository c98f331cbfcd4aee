"""A list of councillors is read as people save it, or refused with the cause."""

import datetime as dt

import openpyxl
import pandas as pd
import pytest

from agendaparse.archive.councillors.headers import field_of
from agendaparse.archive.councillors.listing import CouncillorList
from agendaparse.archive.councillors.reading import read_councillors
from agendaparse.archive.councillors.terms import terms_of
from agendaparse.errors import SourceError, UsageError
from agendaparse.matching.names import normalise_name
from agendaparse.matching.people.councillors import Term

ZOE = Term("Zoë Ash", "Tide", "Quay", dt.date(2030, 5, 2), None, (), dt.date(2030, 5, 2))
SAVED = {
    "plain": "name,party,ward,from,to\nZoë Ash,Tide,Quay,2030-05-02,\n".encode(),
    "timestamp": "name,party,ward,from\nZoë Ash,Tide,Quay,2030-05-02T00:00:00\n".encode(),
    "title": "Councillors;;\r\n;;\r\nMember;Group;Division;Start date\r\n\r\nZoë Ash;Tide;Quay;02/05/2030".encode(
        "cp1252"
    ),
    "tabs": "Ward Name\tCouncillor Name\tParty Name\tFrom\nQuay\tCllr Zoë Ash OBE\tTide\t2 May 2030\n".encode("utf-16"),
    "two columns": "First name,Surname,Party,Ward,From,To\nZoë,Ash,Tide,Quay,2030/05/02,present\n".encode("utf-8-sig"),
    "reversed": 'Name,Party,Ward,From (d/m/y)\n"Ash, Zoë (Mayor)", Tide ,Quay,02/05/2030\nVacant,,Mill,\n'.encode(),
    "carriage returns": "name,party,ward,from\rZoë Ash,Tide,Quay,02-May-2030\r".encode(),
    "header twice": "name|party|ward|from\nZoë Ash|Tide|Quay|2030-05-02 00:00:00\nname|party|ward|from\n".encode(),
}


def terms(source):
    return {council: terms_of(rows) for council, rows in read_councillors(source).councils.items()}


def read(folder, data):
    (folder / "list.csv").write_bytes(data)
    return terms(folder / "list.csv")


@pytest.mark.parametrize("form", SAVED)
def test_every_form_gives_the_same_rows(tmp_path, form):
    assert read(tmp_path, SAVED[form]) == {"": [ZOE]}


@pytest.mark.parametrize("data", [b"Councillors\nName\nAnn Ash\n", b"Councillors;\nId;Name\n1;Ann Ash"])
def test_only_a_name_is_required(tmp_path, data):
    assert read(tmp_path, data) == {"": [Term("Ann Ash", None, None, None, None, ())]}


@pytest.mark.parametrize(
    ("printed", "name"),
    [
        ("Cllr Ann Ash M.B.E.", "Ann Ash"),
        ("County Councillor Mrs Ann Ash, OBE, JP", "Mrs Ann Ash"),
        ("Ann Ash BSc (Hons)", "Ann Ash"),
        ("Ash MBE, Ann", "Ann Ash"),
        ("Ann Ash - Leader", "Ann Ash"),
        ("ASH Ann Mary", "Ann Mary ASH"),
        ("MRS Ann Ash", "MRS Ann Ash"),
        ("AM Ash", "AM Ash"),
        ("JP Van Ash", "JP Van Ash"),
        ("Wei Li Ma", "Wei Li Ma"),
        ("Ma, Wei", "Wei Ma"),
        ("Ash, Councillor Ann", "Ann Ash"),
        ("Councillor Ash, Ann", "Ann Ash"),
        ("Ash, JP", "JP Ash"),
        ("Ash, Ann, MBE", "Ann Ash"),
        ("Deputy Mayor Councillor Bo Elm", "Bo Elm"),
        ("Leader of the Council, Councillor Bo Elm", "Bo Elm"),
        ("Bo Elm, Leader of the Council", "Bo Elm"),
        ("Councillor Bo Elm Leader of the Council", "Bo Elm"),
        ("Bo Elm, Chairman", "Bo Elm"),
        ("Y Cynghorydd Bo Elm", "Bo Elm"),
        ("McELM Bo", "Bo McELM"),
        ("OAK BIRCH Cy", "Cy OAK BIRCH"),
        ("Cllr O'ASH Cy", "Cy O'ASH"),
        ("LEE Ann", "Ann LEE"),
        ("JPR Ash", "JPR Ash"),
        ("AJB Ash", "AJB Ash"),
        ("ANN ASH", "ANN ASH"),
        ("Rose Hill", "Rose Hill"),
        ("May Day", "May Day"),
        ("Cllr Tom Warden", "Tom Warden"),
        ("Ann Mary Warden", "Ann Mary Warden"),
        ("Warden, Ann Mary", "Ann Mary Warden"),
        ("Cllr Tom Bailie", "Tom Bailie"),
        ("Ann Mayor Ash", "Ann Mayor Ash"),
        ("Cllr Ann Ash*", "Ann Ash"),
        ("Chairman: Cllr Ann Ash", "Ann Ash"),
        ("Vice Chair - Ann Ash", "Ann Ash"),
        ("Ann Ash Chairman", "Ann Ash"),
        ("Ash A.M.", "A.M. Ash"),
        ("Ash AM", "AM Ash"),
        ("ASH A", "A ASH"),
        ("Ann A", "Ann A"),
        ("Wei NG", "Wei NG"),
    ],
)
def test_a_name_loses_its_office_and_honours_and_has_the_usual_order(printed, name):
    assert terms(pd.DataFrame({"name": [printed]}))[""][0].name == name


def test_a_frame_may_have_an_index_of_names_and_lists_of_spellings():
    columns = {"council": ["ELM BOROUGH COUNCIL"], "from": pd.to_datetime(["2030-05-02"]), "to": [pd.NaT]}
    frame = pd.DataFrame(
        {"name": ["Zoë Ash"], "party": "Tide", "ward": "Quay", "spellings": [["Z Fir", "Zo Ash"]], **columns}
    )
    assert terms(frame.set_index("name")) == {"elm borough council": [ZOE._replace(spellings=("Z Fir", "Zo Ash"))]}


@pytest.mark.parametrize(
    ("data", "cause"),
    [
        (b"", "no column of names"),
        (b"Ann Ash,Tide\nBo Elm,Quay\n", "no column of names"),
        (b"name,party\nAsh, Ann,Tide\n", "more cells in row 2"),
        (b"name,council\nAnn Ash,Elmbury\nBo Elm,\n", "no council in row 3"),
        (b"name,from\nAnn Ash,05/31/2030\n", "'05/31/2030' in the column 'from' of row 2"),
        (b"name,End date\nAnn Ash,Spring 2030\n", "'Spring 2030' in the column 'End date' of row 2"),
        (b"name,elected\nAnn Ash,yes\nBo Elm,tied\n", "'tied' in the column 'elected' of row 3"),
        (b"name,elected\nAnn Ash,2030\nBo Elm,Co-opted\n", "'Co-opted' in the column 'elected' of row 3"),
        (b"name,election\nAnn Ash,local.elm.2030-13-02\n", "'2030-13-02' in the column 'election' of row 2"),
        (b"name,elected\nAnn Ash,no\n", "nobody in it who was elected"),
        (b"name,election_id,elected\nAnn Ash,local.elm.2030-05-02,\n", "nobody in it who was elected"),
        (b"candidate,votes\nAnn Ash,12\n", "does not say who was elected"),
        (b"candidate,votes received\nAnn Ash,12\n", "does not say who was elected"),
        (b"name,ward,seats,votes\nAnn Ash,Quay,1,90\nBo Elm,Quay,1,80\n", "does not say who was elected"),
        (b"PK\x03\x04 and no more", "not an .xlsx workbook"),
        (b"name,from,to\nAnn Ash,2030-05-02,2029-05-02\n", "column 'to' of row 2, which is before"),
        (b'name,party\n"Ann Ash,Tide\nBo Elm,Quay\n', "not valid CSV"),
        (bytes(range(32)) * 9, "neither a text file"),
    ],
)
def test_an_ambiguous_file_is_refused_with_its_cause(tmp_path, data, cause):
    with pytest.raises(UsageError, match=cause):
        read(tmp_path, data)


def test_a_missing_file_and_another_type_are_refused(tmp_path):
    with pytest.raises(SourceError, match="absent"):
        read_councillors(tmp_path / "absent.csv")
    with pytest.raises(UsageError, match="data frame"):
        read_councillors(["Ann Ash"])


@pytest.mark.parametrize(
    ("printed", "spellings"),
    [
        ("Elizabeth (Liz) Ash", ["Liz Ash"]),
        ('Elizabeth "Bunty" Ash', ["Bunty Ash"]),
        ("Elizabeth Ash (Liz)", ["Liz Ash"]),
        ("Elizabeth Ash (known as Bunty)", ["Bunty Ash"]),
        ("Ash, Elizabeth, commonly known as Bunty Fir", ["Bunty Fir"]),
        ("Elizabeth Ash (Quay)", []),
    ],
)
def test_a_name_that_somebody_is_known_by_is_a_spelling(printed, spellings):
    (term,) = terms(pd.DataFrame({"name": [printed]}))[""]
    assert (term.name, list(term.spellings)) == ("Elizabeth Ash", spellings)


@pytest.mark.parametrize("name", ["Kathleen", "Kathleen Lee"])
def test_beside_a_surname_a_name_is_whole_or_not(name):
    assert terms(pd.DataFrame({"Name": [name], "Surname": "Lee"}))[""][0].name == "Kathleen Lee"


HEADERS = {
    "name": [
        "Councillor", "councillorName", "Member's name", "Name of Elected Member", "Full Name", "person_name",
        "Ward Councillor", "Parish Councillors", "Election Candidate", "fullname", "COUNCILLORNAME", "Full",
    ],
    "given": ["First Name", "Forename(s)", "firstName", "Given names", "Other names", "First", "givenname"],
    "surname": ["Last name", "SURNAME", "Family name", "Last", "Surnames", "familyname"],
    "party": ["Political Party/Group", "Group/Party", "PARTY_NAME", "Political affiliation", "Party or group"],
    "group": ["Political Group", "Group name", "politicalgroup"],
    "ward": ["Ward(s) represented", "Electoral Division", "Ward / Division", "post_label", "wardName", "Member's ward"],
    "council": ["Local Authority", "organisation_name", "Council name", "localauthority"],
    "from": ["Date first elected", "election_date", "In office since", "Start of term", "Year elected", "Member since"],
    "to": ["Term ends", "End date", "Year of retirement", "Term of office expires", "enddate", "inofficeto"],
    "spellings": ["Aliases", "Other spellings"],
    "known as": ["Also known as", "Preferred first name"],
    None: [
        "Electoral Commission Party Code", "party_id", "Group Leader", "Next Election", "Ward code", "Date", "Post",
        "Description", "Label", "Toward", "partycode",
    ],
}  # fmt: skip


@pytest.mark.parametrize("field", HEADERS)
def test_a_header_is_known_by_its_words(field):
    assert {header: field_of(header) for header in HEADERS[field]} == dict.fromkeys(HEADERS[field], field)


def test_every_column_is_read_or_named_as_ignored():
    frame = pd.DataFrame(
        [["Ann Ash", "Tide", "Quay", "Mill", "4 years"]], columns="Member Side Division Ward Term".split()
    )
    used, ignored = read_councillors(frame).columns
    assert used == "Columns of the list of councillors: name = 'Member', ward = 'Ward'."
    assert ignored.startswith("Ignored columns: 'Side', 'Division', 'Term'. To use one, rename its header to name,")


@pytest.mark.parametrize(
    "columns",
    [
        {"Name": "Ann Ash", "Description": "Ann keeps bees.", "Political party": "Tide"},
        {"Name": "Ann Ash", "Party at election": "Reed", "Current party": "Tide"},
        {"Member": "Yes", "Councillor name": "Ann Ash", "Party": "Tide"},
        {"Name": "Ann Ash", "Party": "Tide", "Group": "None"},
        {"Other names": "Mary", "First name": "Ann", "Surname": "Ash", "Party": "Tide"},
        {"Name": "Ann Ash", "Politics": "Moderate", "Affiliation": "Tide"},
        {"Initials": "A", "First name": "Ann", "Surname": "Ash", "Party": "Tide"},
    ],
)
def test_of_two_columns_the_better_is_read(columns):
    (term,) = terms(pd.DataFrame([columns]))[""]
    assert (term.name, term.party) == ("Ann Ash", "Tide")


def test_initials_may_stand_for_first_names_and_a_total_is_nobody(tmp_path):
    assert [term.name for term in read(tmp_path, b"Initials,Surname\nA M,Ash\nTotal,1\n")[""]] == ["A M Ash"]


@pytest.mark.parametrize("names", [{"Name": "ASH, Elizabeth"}, {"First name": "Elizabeth", "Surname": "ASH"}])
@pytest.mark.parametrize(("known_as", "spelling"), [("Liz", "Liz ASH"), ("Liz Fir", "Liz Fir")])
def test_one_word_that_somebody_is_known_as_is_a_first_name(names, known_as, spelling):
    assert terms(pd.DataFrame([names | {"Known as": known_as}]))[""][0].spellings == (spelling,)


def test_a_group_is_preferred_to_a_party_and_case_makes_no_second_one(tmp_path):
    data = b"name,party,group\nAnn Ash,Reed,TIDE\nBo Elm,Tide,\nCy Oak,TIDE,\nDi Fir,tide,\n"
    assert [term.party for term in read(tmp_path, data)[""]] == ["Tide"] * 4


@pytest.mark.parametrize(
    ("columns", "start", "end"),
    [
        ({"Elected": "2027", "To": "May 2031"}, "2027-01-01", "2031-05-31"),
        ({"From": "May-27", "To": "2031.0"}, "2027-05-01", "2031-12-31"),
        ({"From": "05/2027", "To": "2028-02"}, "2027-05-01", "2028-02-29"),
        ({"From": "2027", "To": "2027"}, "2027-01-01", "2027-12-31"),
        ({"Term of office": "2027-2031"}, "2027-01-01", "2031-12-31"),
        ({"Term of office": "2027-31"}, "2027-01-01", "2031-12-31"),
        ({"Term of office": "2027/2031"}, "2027-01-01", "2031-12-31"),
        ({"From": "2027", "To": "TBC"}, "2027-01-01", "None"),
        ({"Term": "06/05/2027 to present"}, "2027-05-06", "None"),
    ],
)
def test_years_and_months_are_dates(columns, start, end):
    (term,) = terms(pd.DataFrame([{"name": "Ann Ash"} | columns]))[""]
    assert (str(term.start), str(term.end)) == (start, end)


def test_a_workbook_is_read_from_the_sheet_that_has_the_list(tmp_path):
    book = openpyxl.Workbook()
    book.active.append(["Notes"])
    sheet = book.create_sheet()
    for row in (["Councillors"], [], ["Name", "Party", "Ward", "From"], ["Zoë Ash", "Tide", "Quay", ZOE.start]):
        sheet.append(row)
    sheet["G4"] = "a note without a header"
    book.save(tmp_path / "list.xlsx")
    assert terms(tmp_path / "list.xlsx") == {"": [ZOE]}


def test_a_saved_page_is_read_without_the_address_under_a_name(tmp_path):
    page = """<!DOCTYPE html><html><body><table><tr><td>Menu</td></tr></table><table>
    <thead><tr><th>Photograph</th><th>Councillor</th><th>Political party</th><th>Ward</th><th>From</th></tr></thead>
    <tr><td><img src="a.jpg"></td><td><p><a href="a">Councillor Zoë
    Ash</a></p><p>1 Pier Road</p></td><td>Tide<br>(Leader)</td><td>Quay</td><td>2 May 2030</td></tr></table>"""
    assert read(tmp_path, page.encode()) == {"": [ZOE]}


def test_a_saved_page_may_have_a_table_for_each_ward_and_cells_that_span(tmp_path):
    top = "<table><tr><th>Ward</th><th colspan=2>Councillor</th><th>Party</th></tr>"
    page = f"""<!DOCTYPE html><html><body>
    {top}<tr><td rowspan=2>Quay</td><td>Ann Ash</td><td>E-mail</td><td>Tide</td></tr>
    <tr><td colspan=2>Bo Elm</td><td>Reed</td></tr></table>
    {top}<tr><td>Mill</td><td colspan=2>Cy Oak</td><td>Tide</td></tr></table>
    <table><tr><th>Name</th></tr><tr><td>Di Fir, Clerk</td></tr></table>"""
    assert [term[:3] for term in read(tmp_path, page.encode())[""]] == [
        ("Ann Ash", "Tide", "Quay"),
        ("Bo Elm", "Reed", "Quay"),
        ("Cy Oak", "Tide", "Mill"),
    ]


def test_a_list_in_the_form_of_open_council_data_is_read(tmp_path):
    header = 'Council,"Ward Name","Councillor Name","Next Election","Party Name","Electoral Commission Party Code"'
    found = read(
        tmp_path, f'{header}\nElmbury,Quay,"Ann Ash",2031-05-01,Tide,PP1\nElmbury,Mill,Vacant,,Vacant,'.encode()
    )
    assert found == {"elmbury": [Term("Ann Ash", "Tide", "Quay", None, None, ())]}


def test_results_in_the_form_of_democracy_club_give_each_councils_winners_until_the_next_election(tmp_path):
    header = "person_id,person_name,election_id,election_date,election_current,party_name,party_id,post_label,elected"
    rows = [
        ("Ann Ash", "local.north-elm", "2026-05-07", "t"), ("Cy Ash", "local.north-elm", "2026-05-07", "f"),
        ("Di Fir", "local.north-elm", "2027-05-06", "t"), ("Bo Elm", "local.north-elm", "2030-05-02", "t"),
        ("Ed Yew", "local.quillby", "2030-05-02", "True"), ("Flo Box", "parl", "2030-05-02", "t"),
    ]  # fmt: skip
    lines = [f"1,{name},{election}.{day},{day},f,Tide,PP1,Quay,{won}" for name, election, day, won in rows]
    found = read(tmp_path, "\n".join([header, *lines]).encode())
    assert {council: [(term.name, term.end) for term in own] for council, own in found.items()} == {
        "north elm": [("Ann Ash", dt.date(2030, 5, 1)), ("Di Fir", None), ("Bo Elm", None)],
        "quillby": [("Ed Yew", None)],
    }


def test_results_without_a_column_of_dates_have_the_day_in_the_id_of_their_election(tmp_path):
    data = b"""election_id,person_name,party_name,is_winner
    local.elm.2026-05-07,Ann Ash,Tide,True
    local.elm.2030-05-02,Ann Ash,Reed,True"""
    assert [(term.party, str(term.start), str(term.end)) for term in read(tmp_path, data)["elm"]] == [
        ("Tide", "2026-05-07", "2030-05-01"),
        ("Reed", "2030-05-02", "None"),
    ]


@pytest.mark.parametrize(
    ("header", "cells", "names"),
    [
        ("Status", ("Elected", "Not elected"), ["Ann Ash"]),
        ("", ("Elected", "Not Elected"), ["Ann Ash"]),
        ("Status", ("Elected", ""), ["Ann Ash", "Bo Elm"]),
        ("Cabinet", ("Yes", "No"), ["Ann Ash", "Bo Elm"]),
        ("Elected", ("Elected", "Co-opted"), ["Ann Ash", "Bo Elm"]),
        ("Result", ("Elected", "Elected unopposed"), ["Ann Ash", "Bo Elm"]),
        ("Result", ("Won", "Lost"), ["Ann Ash"]),
        ("Elected", ("Yes", ""), ["Ann Ash"]),
        ("Result,Votes", ("Elected,90", ",80"), ["Ann Ash"]),
        ("Result,Votes", ("Elected,90", ","), ["Ann Ash", "Bo Elm"]),
    ],
)
def test_the_cells_of_a_column_may_say_who_has_a_seat(tmp_path, header, cells, names):
    data = f"Name,{header},Party\nAnn Ash,{cells[0]},Tide\nBo Elm,{cells[1]},Reed"
    assert [term.name for term in read(tmp_path, data.encode())[""]] == names


@pytest.mark.parametrize(
    ("header", "cells"),
    [
        ("Votes", ("812", "640")),
        ("Seats", ("1", "1")),
        ("Joined", ("2019", "Before 2000")),
        ("Member since", ("2019", "a long time")),
        ("Resigned", ("No", "Yes")),
        ("Resigned", ("", "2019")),
        ("Term ends", ("2034", "Spring 2034")),
        ("Term", ("2030-2034", "2030 to retirement")),
        ("Term", ("2030-2034", "2030-2026")),
        ("Election", ("2030", "By-election")),
        ("Description", ("Farmer", "Nurse")),
        ("Result", ("Elected", "")),
        ("Result", ("Won", "Hold")),
        ("Ballot", ("Postal", "")),
    ],
)
def test_a_further_column_changes_nothing(header, cells):
    columns = {"Name": ["Ann Ash", "Bo Elm"], "Ward": "Quay", "Start date": ["2026", "2031"]}
    assert terms(pd.DataFrame({header: cells} | columns)) == terms(pd.DataFrame(columns))


def test_a_column_whose_cells_are_not_its_dates_is_named_as_ignored():
    frame = pd.DataFrame({"Name": ["Ann Ash"], "Joined": "long ago", "Resigned": "May 2030"})
    used, ignored = read_councillors(frame).columns
    assert (used.endswith("to = 'Resigned'."), ignored.startswith("Ignored columns: 'Joined'.")) == (True, True)


POLLS = {  # each has its year, its winners and, for a by-election, "by"; then the year in which each term ends
    "the next of several ends a term": ("2026 A, 2030 B, 2034 C", "A 2030, B 2034, C None"),
    "by thirds": ("2026 A, 2027 B, 2028 C, 2030 D", "A 2030, B None, C None, D None"),
    "a by-election in the fifth year": ("2027 AB, 2031 C by", "A None, B None, C None"),
    "the winner of one serves the rest of a term": ("2026 AB, 2029 C by, 2030 D", "A 2030, B 2030, C 2030, D None"),
    "a ward with one seat": ("2026 A, 2027 B by, 2030 C", "A 2027, B 2030, C None"),
    "a by-election among thirds": ("2026 A, 2027 B, 2028 C by, 2030 D", "A 2030, B None, C None, D None"),
    "a by-election in the first year of thirds": ("2026 A, 2027 B by, 2028 C", "A None, B None, C None"),
    "a ward that loses a seat": ("2026 AB, 2030 C", "A 2030, B 2030, C None"),
}  # fmt: skip


def results(polls):
    rows = [
        {"name": name, "ward": "Quay", "from": f"{year}-05-07", "elected": "t"}
        | {"ballot_paper_id": ".".join(["local.elm.quay", *by, f"{year}-05-07"])}
        for year, winners, *by in map(str.split, polls.split(", "))
        for name in winners
    ]
    return pd.DataFrame(rows)


def ends_of_terms(frame):
    return ", ".join(f"{term.name} {term.end and term.end.year}" for term in terms(frame)[""])


@pytest.mark.parametrize(("polls", "ends"), POLLS.values(), ids=POLLS)
def test_a_term_ends_at_the_next_election_for_its_seat(polls, ends):
    assert ends_of_terms(results(polls)) == ends


def test_without_ids_a_poll_for_one_seat_of_several_is_a_by_election():
    frame = results("2027 AB, 2031 C, 2032 DE").drop(columns="ballot_paper_id")
    assert ends_of_terms(frame) == "A 2032, B 2032, C 2032, D None, E None"


@pytest.mark.parametrize(
    ("other_wards", "ends"),
    [
        (["2026 D, 2030 E"], "A 2030, B 2030, C None"),
        (["2026 D, 2030 E", "2026 F", "2026 G"], "A None, B None, C None"),
    ],
)
def test_without_ids_a_poll_on_the_day_of_most_wards_is_no_by_election(other_wards, ends):
    wards = [results(polls).assign(ward=f"Ward {at}") for at, polls in enumerate(["2026 AB, 2030 C", *other_wards])]
    assert ends_of_terms(pd.concat(wards).drop(columns="ballot_paper_id")).startswith(ends)


def test_results_with_a_loser_end_terms_whatever_their_header():
    frame = pd.DataFrame(
        {"name": list("ABC"), "from": ["2026-05-07", *["2030-05-07"] * 2], "Result": ["Won", "Won", "Lost"]}
    )
    assert ends_of_terms(frame) == "A 2030, B None"


@pytest.mark.parametrize(
    ("council", "listed", "is_found"),
    [
        ("Elmbury City Council", "elmbury-upon-lowen", True),
        ("Lowen City Council", "elmbury-upon-lowen", True),
        ("Elmbury upon Lowen City Council", "Elmbury City Council", True),
        ("Elmbury Borough Council", "elmbury-upon-lowen", False),
        ("City of Elmbury Corporation", "city-of-elmbury", True),
        ("Comhairle nan Eilean Mor", "eilean-mor", True),
        ("Glan Taf County Borough Council", "glan-taff", True),
    ],
)
def test_a_council_is_found_by_its_usual_name(council, listed, is_found):
    councils = {normalise_name(name): [{"name": name}] for name in (listed, "elmbury-under-edge")}
    assert CouncillorList(councils).rows_of(council) == ([{"name": listed}] if is_found else [])


def saved_workbook(folder, *rows):
    book = openpyxl.Workbook()
    for row in rows:
        book.active.append(row)

    def read_back():
        book.save(folder / "list.xlsx")
        return terms(folder / "list.xlsx")[""]

    return book.active, read_back


def test_a_name_that_is_merged_down_is_one_councillor_unless_its_rows_differ(tmp_path):
    rows = (
        ["Name", "Party", "Contact"], ["Ann Ash", "Tide", "Hall"], [None, None, "Mondays"], [None, None, "By post"],
        ["Bo Elm", "Tide"], [None, "Reed"],
    )  # fmt: skip
    sheet, read_back = saved_workbook(tmp_path, *rows)
    sheet.merge_cells("A2:A4")
    sheet.merge_cells("A5:A6")
    assert [term[:2] for term in read_back()] == [("Ann Ash", "Tide"), ("Bo Elm", "Tide"), ("Bo Elm", "Reed")]


def test_a_carriage_return_in_a_cell_is_white_space(tmp_path):
    _, read_back = saved_workbook(tmp_path, ["Name", "Party"], ["Ann Ash_x000D_\n", "Tide_x000D_\n"])
    assert [term[:2] for term in read_back()] == [("Ann Ash", "Tide")]


def test_a_cell_that_is_merged_down_is_in_each_row(tmp_path):
    rows = (["Councillors"], ["Name", "Party", "Ward"], ["Ann Ash", "Tide", "Quay"], ["Bo Elm"], ["Cy Oak", "Reed"])
    sheet, read_back = saved_workbook(tmp_path, *rows)
    for cells in ("A1:C1", "B3:B4", "C3:C5", "F8:F9"):
        sheet.merge_cells(cells)
    assert [term[:3] for term in read_back()] == [
        ("Ann Ash", "Tide", "Quay"),
        ("Bo Elm", "Tide", "Quay"),
        ("Cy Oak", "Reed", "Quay"),
    ]


@pytest.mark.parametrize(
    ("number_format", "end"),
    [
        ("mmm-yy", "2031-05-31"),
        ('[Red]"end of "MMMM\\ YYYY;@', "2031-05-31"),
        ("yyyy", "2031-12-31"),
        ("dd/mm/yyyy", "2031-05-01"),
        ("mm-dd-yy", "2031-05-01"),
    ],
)
def test_a_date_in_a_workbook_is_as_exact_as_it_is_shown(tmp_path, number_format, end):
    sheet, read_back = saved_workbook(tmp_path, ["Name", "To"], ["Ann Ash", dt.datetime(2031, 5, 1)])
    sheet["B2"].number_format = number_format
    assert str(read_back()[0].end) == end


def test_a_note_beside_a_vacancy_does_not_spoil_a_column_of_dates(tmp_path):
    (term,) = read(tmp_path, b"Name,Term start\nAnn Ash,2030-05-02\nVacant,poll awaited")[""]
    assert term.start == ZOE.start
