"""Notes and other numbers in a parish's entry for one application."""

import pytest

import agendaparse
from agendaparse.document import Block
from agendaparse.extractors.applications.minutes import BodyPowers, label_applications

TOP = "# Overton Parish Council\nMinutes of the meeting held on 9 July 2031\n## 1. Apologies\nNone.\n## 2. Planning\n"
SITE = "4 Mill Lane, Overton"


@pytest.mark.parametrize(
    ("entry", "comment"),
    [
        (f"\nProposal: Rear extension at {SITE} NO OBJECTION", "NO OBJECTION"),
        (f"\nProposal: Rear extension at {SITE} NO COMMENT", "NO COMMENT"),
        (f"\nProposal: Rear extension at {SITE} NO DECISION", None),
        (f" / QW.0063/31 {SITE}\nRear extension\nSee the county's file (QW.0063/31)", None),
        (f" / QW.0063/31 {SITE}\nRear extension\nQW.0063/31 - No objection", "QW.0063/31 - No objection"),
        (f" QW.0063/31 {SITE}\nRear extension\nQW.0063/31 - No objection", "QW.0063/31 - No objection"),
        (f" (New Details)\nProposal: Rear extension at {SITE}", None),
        (f" (Amended Plans)\nProposal: Rear extension at {SITE}", None),
        (f" - Ms Ann Roe\nProposal: Rear extension at {SITE}", None),
        (f"\nReserved matters pursuant to outline permission (ref. 29/0100/OUT) at {SITE}", None),
        (f"\nCertificate of Lawfulness of Proposed Use at {SITE}", None),
    ],
)
def test_an_entry_gives_one_application_with_only_its_address_as_the_site(entry, comment):
    pack = agendaparse.parse(f"{TOP}31/0412/FUL{entry}".replace("\n", "\n\n").encode())
    (found,) = pack.minutes[0].items[-1].applications
    assert (found.reference, found.site, found.outcome_raw) == ("31/0412/FUL", SITE, comment)


@pytest.mark.parametrize(
    ("entry", "site"),
    [
        (" - Fernlea\nProposal: Rear extension", "Fernlea"),
        (f"\nSite: Fernlea\nProposal: Rear extension at {SITE}", "Fernlea"),
        (" - The Red Lion\nProposal: Pergola at rear, Mill Lane frontage", "The Red Lion"),
        (f" - 9 Ash Road\nProposal: Rear extension at {SITE}", "9 Ash Road"),
    ],
)
def test_an_address_in_the_proposal_does_not_replace_the_name_of_a_site(entry, site):
    pack = agendaparse.parse(f"{TOP}31/0412/FUL{entry}".replace("\n", "\n\n").encode())
    assert [found.site for found in pack.minutes[0].items[-1].applications] == [site]


@pytest.mark.parametrize("start", ["b.", "Item 2.", "To consider"])
def test_an_entry_without_details_does_not_take_the_next(start):
    blocks = [Block(text="31/0412/FUL - No objection"), Block(text=f"{start} 31/0500/FUL - {SITE} - Rear extension")]
    found = label_applications(None, "Planning", blocks, [], BodyPowers(regulatory=False, consultee=True))
    assert [(case.reference, case.site) for case in found] == [("31/0412/FUL", None), ("31/0500/FUL", SITE)]


@pytest.mark.parametrize(
    ("entry", "references"),
    [
        (f"Erection of a porch (replaces 29/0100/F) at {SITE} 31/0412/F", ["31/0412/F"]),
        (f"Erection of a porch at {SITE} 31/0412/F", ["31/0412/F"]),
        (f"## 3. Erection of a porch 31/0412/F at {SITE}", ["31/0412/F"]),
        (f"Erection of a porch (replaces 29/0100/F) at {SITE} 31/0412/F.", ["31/0412/F"]),
        (f"Erection of a porch (31/0412/F) at {SITE}, as in 29/0100/F", ["31/0412/F"]),
        (f"Erection of a porch (replaces 29/0100/F) at {SITE} under 29/0200/F", []),
        (f"{SITE} (now 31/0412/F) - Erection of a porch like 29/0100/F", ["31/0412/F"]),
        (f"Erection of a porch at {SITE} (replaces 29/0100/F and 29/0200/F)", []),
        ("Erection of a porch (amending 29/0100/F) following refusal 29/0200/F", []),
        (f"Erection of a porch (replaces 29/0100/F) like 29/0200/F at {SITE}", []),
        (f"Erection of a porch like 29/0100/F (next door) at {SITE} or 29/0200/F", []),
    ],
)
def test_a_number_at_the_end_of_an_entry_outranks_one_in_an_aside(entry, references):
    pack = agendaparse.parse(f"{TOP}{entry}".replace("\n", "\n\n").encode())
    assert [found.reference for found in pack.minutes[0].items[-1].applications if found.reference] == references
