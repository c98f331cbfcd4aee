"""Typed text is unwrapped before it is read. " / " is a line break that goes, and a line feed one that stays."""

import pytest

from agendaparse import parse_text
from agendaparse.readers.text.unwrapping import unwrapped

WRAPPED = "The Harbour Master reported on the state of the pier and / the slipway."
LONG = "A survey of the pier, the slipway and the harbour"
PASSAGES = {
    "sentence": WRAPPED,
    "indent": f"  {WRAPPED}",
    "short line": "That a grant be made not over / £25,000.",
    "sentence without a known verb": "Officers recommend a new lease for the Sailing / Club.",
    "pause": "Officers recommend a new lease for the club, / The Moorings.",
    "sentence that ends on a full line": f"{LONG} / wall found that all were safe for one more year. / Work ends.",
    "sentence that ends on a short line": f"{LONG} / wall found that all were safe for now.\nIt ends.",
    "any capital in wrapped prose": f"{LONG} / wall found the worst damage beside the old inner / Basin.",
    "note after wrapped prose": f"{LONG} / wall found the worst damage beside the old basin\nThe Clerk left.",
    "list with semicolons": "Ann Ash (Harbours); Bella Elm (Finance); / Cyril Oak (Housing)",
    "list with commas": "Ann Ash, Bella Elm, Cyril Oak, Dora Yew, / Edgar Pine",
    "list with roles": "Ann Ash (Chair), Bella Elm, Cyril Oak, Dora / Yew, Edgar Pine",
    "lower case after a stop": "Ropes, chains, anchors, buoys, ladders etc. / for the quay",
    "year of a title": "Pier and Promenade Trust Annual Report and Accounts / 2029/2030",
    "broken word": "The Clerk was asked for prices for the work on the cem-\netery fence.",
    "heading": "Review of the Housing Allocations Policy\nResidents want a say in it.",
    "numbered heading": "2. Report of the County Councillor for the ward\nTuesday 8 April at 7pm.",
    "numbered heading over a note": "2. Update on the review of the Local Plan\nDraft due in May.",
    "numbered sentence": "2. To approve the new draft of the Medium Term / Financial Strategy.",
    "heading that ends in an office": "2. Monthly report of the County Councillor\nNothing to report.",
    "heading in capitals": "REVIEW OF THE HOUSING ALLOCATIONS POLICY\nHarbour Board report on the new rules.",
    "heading after a list": "Ann Ash, Bella Elm, Cyril Oak, Dora Yew,\nSubstitutes",
    "notes": "The bench has been repaired by the handyman\nMill Lane bin still full\nClerk to chase",
    "note with a full stop": "It was agreed to buy a new bench for the green\nPotholes getting worse.",
    "task": "It was agreed to send the matter to Highways\nClerk to write.",
    "vote": "RESOLVED that the quotation from Acme be accepted\n5 for, 2 against.",
    "names": "In attendance: Ann Ash, County Councillor\nBella Elm, Clerk",
    "amounts": "Acme Landscapes for grass cutting in June £450\nhire of the hall £25",
    "address": "Council Chamber, The Old Town Hall and Library\n14 Mill Street\nHarnwell",
    "e-mail": "Ann Ash, Clerk and Responsible Financial Officer\nclerk@example.org",
    "row": f"{LONG}\t\nwall",
    "rule": f"{'=' * 50}\nof the pier",
    "point": f"{LONG}\na) the wall",
    "series": f"1. {LONG} and\n2. a new wall.",
    "field": f"{LONG} and\nCost: £500.",
    "clause": f"{LONG}; and\nRepairs to the wall.",
    "lead-in": f"{LONG}:\nthe wall",
}
FROM_PRINT = {
    "form feed": f"{WRAPPED}\n\f",
    "columns": f"{WRAPPED}\n\nRope      45.00\nPaint     18.50",
    "centred columns": f"{WRAPPED}\n\n" * 30 + "Cabinet".center(40) + "30/109".center(40),
    "no empty lines": f"{WRAPPED}\n" * 7,
    "lone numbers": f"1.\n\n{WRAPPED}\n\n2.\n\n{WRAPPED}",
    "lone number in a long passage": f"1.\nPier\nNoted.\n{WRAPPED}",
    "many wraps in long passages": f"Pier\nNoted.\n{WRAPPED}\n\n" * 21,
}


@pytest.mark.parametrize("case", PASSAGES)
def test_only_running_text_is_joined(case):
    text = "Pier\n\n" * 30 + PASSAGES[case]
    assert unwrapped(text.replace(" / ", "\n")) == text.replace(" / ", " ")


@pytest.mark.parametrize("case", FROM_PRINT)
def test_text_from_a_pdf_library_is_left_to_layout(case):
    text = FROM_PRINT[case].replace(" / ", "\n")
    assert unwrapped(text) == text


def test_records_cite_the_lines_of_the_file():
    lines = [
        "Minutes of the meeting held on 5 March 2030",
        "",
        "Present: Councillors Ann Ash (Chair), Bella",
        "Elm and Cyril Oak",
        "",
        "1. Pier",
        "",
        "Resolved: That a grant be made not exceeding",
        "£25,000.",
    ]
    (minutes,) = parse_text("\n".join(lines)).minutes
    records = [*minutes.attendance, *minutes.items[0].resolutions]
    assert [tuple(record.where[0].lines) for record in records] == [(3, 3), (3, 4), (4, 4), (8, 9)]
