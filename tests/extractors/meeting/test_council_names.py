"""The council's name where it wraps, or has no kind such as "Borough"."""

import pytest

import agendaparse
from tests.support.limits import known_limit

AGENDA = "on Wednesday 8 May 2030 at 7.30 pm\n\nAGENDA\n1. Apologies\n2. Bench\n"


@pytest.mark.parametrize(
    ("letterhead", "summons", "name"),
    [
        ("Upper Ambry with Marl\nGreen", "Upper Ambry with Marl Green Parish Council", "Upper Ambry with Marl Green"),
        ("Great\nAmbry", "GREAT AMBRY PARISH COUNCIL", "Great Ambry"),
        ("Ambry and\nMarl", "the Council", "Ambry and Marl"),
        ("Serving Our Village\nAmbry", "Ambry Parish Council", "Ambry"),
    ],
)
def test_a_name_that_wraps_is_whole(letterhead, summons, name):
    text = f"{letterhead} Parish Council\n\nYou are summoned to a meeting of\n{summons}\n{AGENDA}"
    assert agendaparse.parse_text(text).meeting.council == f"{name} Parish Council"


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("Marlwick Council runs the libraries. Write to clerk@marlwick.gov.uk.", "Marlwick Council"),
        ("See www.northmarl.gov.uk for what North Marl Council does.", "North Marl Council"),
        ("Marlwick Council runs the libraries.", None),
        ("Marlwick Council runs the libraries. Write to clerk@ambry.gov.uk.", None),
        ("Marlwick Council wrote from help@marlwick.gov.uk to ann@ambry.gov.uk and bo@ambry.gov.uk.", None),
        ("Marlwick Council Leaders met in June. Write to clerk@marlwick.gov.uk.", None),
        ("The Parish Clerk will write to Marlwick Council at roads@marlwick.gov.uk.", None),
        ("The PC will write to Marlwick Council at roads@marlwick.gov.uk.", None),
        ("Potholes in the parish go to Marlwick Council at roads@marlwick.gov.uk.", None),
        ("The village hall pays rates to Marlwick Council. See www.marlwick.gov.uk.", None),
        ("PC Yew spoke for Marlwick Council. Write to clerk@marlwick.gov.uk.", "Marlwick Council"),
        known_limit(
            "Marlwick Council runs the libraries.",
            "Marlwick Council",
            reason="A name such as 'Marlwick Council' in running text is the council only if the paper has an "
            "address at marlwick.gov.uk.",
        ),
        known_limit(
            "Marlwick Council runs the village hall. Write to clerk@marlwick.gov.uk.",
            "Marlwick Council",
            reason="A name such as 'Marlwick Council' in running text is not read if the paper mentions a parish, a "
            "village hall, or a town or community council.",
        ),
    ],
)
def test_a_plain_name_needs_its_own_address(text, name):
    head = "Cabinet\nMinutes of the Cabinet held on 7 May 2030\n\nPresent: Councillors Ash and Elm"
    (minutes,) = agendaparse.parse_text(f"{head}\n\n1. Apologies\n\nNone.\n\n2. Libraries\n\n{text}").minutes
    assert minutes.council == name


@pytest.mark.parametrize(("domain", "names"), [("marlwick", ["Marlwick Council"]), ("ambry", [])])
def test_a_report_has_the_plain_name_that_fits_the_address_of_its_author(domain, names):
    pack = agendaparse.parse_text(
        "Report to: Cabinet\nDate: 7 May 2030\nSubject: Libraries\n"
        f"Contact officer: Ann Ash, ann.ash@{domain}.gov.uk\n\n"
        "1. Summary\n\nMarlwick Council runs twelve libraries.\n\n2. Recommendation\n\nThat they open on Sundays."
    )
    assert pack.to_frame("reports").council.dropna().tolist() == names
