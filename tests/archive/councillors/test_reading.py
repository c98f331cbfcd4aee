"""A list of councillors is read as people save it, or refused with the cause."""

import datetime as dt

import pandas as pd
import pytest

from agendaparse.archive.councillors.reading import read_councillors, term_of
from agendaparse.errors import SourceError, UsageError
from agendaparse.matching.people.councillors import Term

ZOE = Term("Zoë Ash", "Tide", "Quay", dt.date(2030, 5, 2), None, ())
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
    return {council: list(map(term_of, rows)) for council, rows in read_councillors(source).items()}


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
        (b"name,party,group\nAnn Ash,Tide,Quay\n", "mean the same: party, group"),
        (b"name,party\nAsh, Ann,Tide\n", "more cells in row 2"),
        (b"name,council\nAnn Ash,Elmbury\nBo Elm,\n", "no council in row 3"),
        (b"name,from\nAnn Ash,05/31/2030\n", "'05/31/2030' in row 2"),
        (b"name,from\nAnn Ash,2030\n", "'2030' in row 2"),
        (b"name,from,to\nAnn Ash,2030-05-02,2029-05-02\n", "in row 2, which is no day or period"),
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
