"""A row of a frame can be understood alone."""

import pytest

from agendaparse import parse_text
from agendaparse.archive.export.rowsets import linked_tables

MINUTES = """# Elmbury Town Council
Minutes of the meeting held on {} June 2030

Present: Mrs A Ash, Mr B Elm, Mr D Elm{}

## 1. Apologies
Apologies were received from {}.

## 2. Pier
Mrs Ash proposed, and Mr Elm seconded, the following motion:

"That it be recommended to Cabinet that the pier be rebuilt for £1.2m, with a fee of £750."

The motion was carried by 2 votes to 1.
"""


@pytest.fixture(scope="module")
def tables():
    texts = {"first.md": MINUTES.format(4, ", Mr C J Oak", "Ms Yew"), "second.md": MINUTES.format(18, "", "Mr Oak")}
    return linked_tables([parse_text(text, name=name) for name, text in texts.items()])


def test_a_person_has_one_name_and_each_row_its_file(tables):
    frame = tables["attendance"].to_frame(brief=False)
    rows = frame[frame.name == "Mr C J Oak"]
    assert dict(zip(rows.file, rows.name_raw, strict=True)) == {"first.md": "Mr C J Oak", "second.md": "Mr Oak"}


def test_a_name_of_several_people_stays_as_printed(tables):
    frame = tables["motions"].to_frame("seconder", "proposer")
    assert frame.iloc[0].tolist() == ["Mr Elm", "Mrs A Ash"]


def test_a_vote_names_its_minute(tables):
    frame = tables["votes"].to_frame(brief=False)
    assert frame.loc[0, ["minute_number", "minute_title"]].tolist() == ["2", "Pier"]
    assert "rebuilt" in frame.motion_text[0]


def test_a_total_over_many_files_names_none(tables):
    assert "file" not in tables["attendance_rates"].to_frame(brief=False)


def test_a_carried_motion_has_its_kind_and_its_sums_in_plain_figures(tables):
    frame = tables["decisions"].to_frame("kind", "basis", "pounds").drop_duplicates()
    assert frame.to_csv(index=False, header=False).strip() == 'recommended,motion,"(1200000.0, 750.0)"'
