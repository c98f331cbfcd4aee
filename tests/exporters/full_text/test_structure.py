"""Markdown and chunks follow the parsed structure."""

import pytest

import agendaparse
from tests.exporters.full_text.papers import block, pack_of

MINUTES = """<h1>Elmbury District Council</h1>
<p>Minutes of a meeting of the Council held on 4 June 2030.</p>
<p>Present: Mr A Reed (Chair), Mrs B Hale and Mr C Frost</p>
<table><tr><td><b>211.</b></td><td><b>Apologies for Absence</b></td></tr></table>
<p>None were received.</p>
<table><tr><td><b>212.</b></td><td><b>Harbour Fees</b></td></tr></table>
<p>Mr Reed proposed, and Mrs Hale seconded, that the fees be frozen. The voting was as follows:</p>
<p>For (2)</p><p>Mr Reed, Mrs Hale</p>
<p>Against (0)</p>
<p>Abstain (1)</p><p>Mr Frost</p>
<p>Motion carried.</p>
"""


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse(MINUTES.encode(), form="html")


def test_the_number_of_a_minute_is_part_of_its_heading(pack):
    assert "## 212. Harbour Fees" in pack.to_markdown().replace("\\", "").splitlines()
    texts = {chunk.metadata["item_number"]: chunk.text for chunk in pack.chunks()}
    assert texts["211"] == "211. Apologies for Absence\n\nNone were received."


def test_each_side_of_a_recorded_vote_is_one_paragraph_with_its_names(pack):
    assert pack.to_markdown().rstrip().split("\n\n")[-4:] == [
        "For (2) Mr Reed, Mrs Hale",
        "Against (0)",
        "Abstain (1) Mr Frost",
        "Motion carried.",
    ]


def test_an_introduction_is_in_the_chunk_of_what_it_introduces():
    pack = pack_of(block("The fees were discussed at length."), block("RESOLVED that:"), block("The fees be frozen."))
    assert [chunk.text for chunk in pack.chunks(55)][1] == "RESOLVED that:\n\nThe fees be frozen."
