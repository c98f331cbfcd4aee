"""A list of councillors is read as people save it, or refused with the cause."""

import datetime as dt

import openpyxl
import pandas as pd
import pytest

from agendaparse.archive.councillors.headers import field_of
from agendaparse.archive.councillors.reading import read_councillors
from agendaparse.archive.councillors.terms import terms_of
from agendaparse.errors import SourceError, UsageError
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
        (b"name,Term ends\nAnn Ash,Spring 2030\n", "'Spring 2030' in the column 'Term ends' of row 2"),
        (b"name,elected\nAnn Ash,yes\nBo Elm,tied\n", "'tied' in the column 'elected' of row 3"),
        (b"name,elected\nAnn Ash,2030\nBo Elm,Co-opted\n", "'Co-opted' in the column 'elected' of row 3"),
        (b"name,election\nAnn Ash,local.elm.2030-13-02\n", "'2030-13-02' in the column 'election' of row 2"),
        (b"name,elected\nAnn Ash,no\n", "nobody in it who was elected"),
        (b"name,election_id,elected\nAnn Ash,local.elm.2030-05-02,\n", "nobody in it who was elected"),
        (b"candidate,votes\nAnn Ash,12\n", "does not say who was elected"),
        (b"candidate,votes received\nAnn Ash,12\n", "does not say who was elected"),
        (b"name,ward,seats\nAnn Ash,Quay,1\nBo Elm,Quay,1\n", "does not say who was elected"),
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
        "Ward Councillor", "Parish Councillors", "Election Candidate",
    ],
    "given": ["First Name", "Forename(s)", "firstName", "Given names", "Other names"],
    "surname": ["Last name", "SURNAME", "Family name"],
    "party": ["Political Party/Group", "Group/Party", "PARTY_NAME", "Political affiliation", "Party or group"],
    "group": ["Political Group", "Group name"],
    "ward": ["Ward(s) represented", "Electoral Division", "Ward / Division", "post_label", "wardName", "Member's ward"],
    "council": ["Local Authority", "organisation_name", "Council name"],
    "from": ["Date first elected", "election_date", "In office since", "Start of term", "Year elected", "Member since"],
    "to": ["Term ends", "End date", "Year of retirement", "Term of office expires"],
    "spellings": ["Aliases", "Other spellings"],
    "known as": ["Also known as", "Preferred first name"],
    None: ["Electoral Commission Party Code", "party_id", "Group Leader", "Next Election", "Ward code", "Date", "Post"],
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
    ],
)
def test_the_cells_of_a_column_may_say_who_has_a_seat(tmp_path, header, cells, names):
    data = f"Name,{header},Party\nAnn Ash,{cells[0]},Tide\nBo Elm,{cells[1]},Reed"
    assert [term.name for term in read(tmp_path, data.encode())[""]] == names
