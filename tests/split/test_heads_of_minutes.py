"""In a text without page marks, minutes start at their own title, and the front sheet keeps its last lines."""

import pytest

from agendaparse import parse_text

FRONT = "# Elmbury Borough Council\n\n## Cabinet\n\n3 June 2031 at 7pm\n\n## Agenda\n\n1. Apologies\n\n2. Minutes"
BUSINESS = "**Present:** Councillors Roe (Chair) and Lee\n\n## 21 Fees\n\nRESOLVED that the fees be frozen."
DATED = "| 6.00 pm | 6 May 2031 |\n|---|---|"


def pack_with(*lines):
    return parse_text("\n\n".join([FRONT, "Published on Friday, 23 May 2031.", *lines, BUSINESS]))


@pytest.mark.parametrize(
    "head",
    [
        DATED,
        f"{DATED}\n\nTown Hall",
        f"{DATED}\n\nRoom One\n\nTown Hall",
        "6 May 2031\n\n| Start | 6.00 pm |\n|---|---|\n| End | 7.10 pm |",
    ],
)
def test_a_small_table_above_those_present(head):
    pack = pack_with("# CABINET", head)
    assert [item.number for item in pack.agenda] == ["1", "2"]
    assert [(str(minutes.date), len(minutes.items)) for minutes in pack.minutes] == [("2031-05-06", 1)]


def test_a_table_above_the_title_stays_in_the_front_sheet():
    pack = pack_with("| Room | Seats |\n|---|---|\n| Hall | 40 |", "# Minutes of the Cabinet held on 6 May 2031")
    assert [section.blocks[0].kind for section in pack.sections] == ["heading", "heading"]


@pytest.mark.parametrize(
    ("line", "is_signature"),
    [
        ("Chief Executive, Elmbury Borough Council", True),
        ("Chief Executive of Elmbury Borough Council", True),
        ("Borough Solicitor - Elmbury Borough Council", True),
        ("Head of Legal Services, Elmbury Borough Council", True),
        ("Elmbury Borough Council", False),
    ],
)
def test_a_signature_is_not_the_head_of_the_minutes(line, is_signature):
    pack = pack_with(f"**{line}**", "## CABINET", "Minutes of the meeting held on 6 May 2031")
    assert pack.minutes[0].council == "Elmbury Borough Council"
    assert (pack.sections[0].blocks[-1].text == line) is is_signature


def test_a_dated_table_above_a_dated_title_stays_in_the_front_sheet():
    pack = pack_with("| Next meeting | 1 July 2031 |\n|---|---|", "# Minutes of the Cabinet held on 6 May 2031")
    assert [section.blocks[0].kind for section in pack.sections] == ["heading", "heading"]
    assert str(pack.minutes[0].date) == "2031-05-06"


@pytest.mark.parametrize("signer", ["Managing Director", "Governance Team,", "Solicitor"])
def test_a_signer_is_no_part_of_a_name(signer):
    signature = f"**{signer} Elmbury Borough Council**"
    [minutes] = pack_with(signature, "## Cabinet", "Minutes of the meeting held on 6 May 2031").minutes
    assert (minutes.council, minutes.committee) == ("Elmbury Borough Council", "Cabinet")


def test_a_committee_that_is_named_after_a_post():
    name = "Chief Officers - Appointments Committee"
    assert pack_with(f"# {name}", "6 May 2031").minutes[0].committee == name
