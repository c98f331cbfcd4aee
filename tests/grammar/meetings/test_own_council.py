"""A paper's own council is the one that it speaks of as itself, and not a preceptor, a partner or a neighbour."""

import pytest

from agendaparse.grammar.meetings.own_council import main_place, own_council
from agendaparse.grammar.meetings.places import places_in_name

QUARLEY = "Quarley District Council"
COUNTY = "Brackenshire County Council"
DIRECTOR = "Report of the Director of Finance. "
ABOUT = "Rents have risen in Quarley, and Quarley has had less grant. "
BANDS = f"Area | Band D\n{COUNTY} | 1,500\nBrackenshire Police | 250\n\n" * 4
RESOLUTION = f"{DIRECTOR}Under Section 31A, the parish precepts are added. "
PARISHES = "".join(f"Ask the clerk of {name} Parish Council about it. " for name in ("Oakby", "Fenby", "Holt"))
BUDGET = f"{DIRECTOR}The council tax at Band D rises. "
HOME = f"{ABOUT * 2}Quarley residents agree. "
LONG = "The work goes on as planned. " * 1000

OWN = {
    "it gives notice": (f"{QUARLEY} hereby sets a tax.", QUARLEY),
    "it is defined": (f"{QUARLEY} (“the Council”) pays {COUNTY}.", QUARLEY),
    "a parish gives notice": ("Oakby Parish Council gives notice of a vacancy.", "Oakby Parish Council"),
    "name and place": (f"{DIRECTOR}{QUARLEY} owns it. {ABOUT}", QUARLEY),
    "a short name": (f"{DIRECTOR}It is for Quarley Council. {ABOUT}", "Quarley Council"),
    "the fuller name": (f"{DIRECTOR}Quarley Council, Quarley Council or {QUARLEY}. {ABOUT}", QUARLEY),
    "a borough in a title": (
        f"{DIRECTOR}See the Royal Borough of Quarley Pay Policy. {ABOUT}",
        "Royal Borough of Quarley",
    ),
    "two places": (
        f"{DIRECTOR}{'Elm and Ashby Borough Council asked Elm and Ashby residents. ' * 2}",
        "Elm and Ashby Borough Council",
    ),
    "name and address": (f"{DIRECTOR}Write to {QUARLEY} at tax@quarley-dc.gov.uk", QUARLEY),
    "place and address": (f"{DIRECTOR}{ABOUT * 2}Write to ann@quarley.gov.uk", "Quarley Council"),
    "an officer's address": (f"{DIRECTOR}Quarley, Quarley and Quarley: ann.ash@quarley.gov.uk", "Quarley Council"),
    "an address and another place's residents": (
        f"{DIRECTOR}{HOME}{COUNTY} does so in Brackenshire: ann@brackenshire.gov.uk",
        COUNTY,
    ),
    "named once with the tax": (f"{BUDGET}The amount that is due to {QUARLEY} is shown below.", QUARLEY),
    "its residents have dealings with it": (f"{DIRECTOR}{HOME}They have accounts with {QUARLEY}.", QUARLEY),
    "an address before a partner": (f"{DIRECTOR}{QUARLEY} {ABOUT}{COUNTY}: ann@brackenshire.gov.uk", COUNTY),
    "an abbreviated address": (f"{DIRECTOR}{QUARLEY} (QDC), ann@qdc.gov.uk. {ABOUT}", QUARLEY),
    "its own residents in a long paper": (f"{DIRECTOR}{QUARLEY} asked Quarley residents. {ABOUT}{LONG}", QUARLEY),
    "a schedule": (f"{BANDS}{QUARLEY} | 200", QUARLEY),
    "a schedule with a label before the name": (f"{BANDS}Band D {QUARLEY} | 200", QUARLEY),
    "a schedule with a commissioner": (
        f"{BANDS}{QUARLEY}. It is so in Brackenshire. {'Police Commissioner for Brackenshire | 9 | ' * 3}",
        QUARLEY,
    ),
    "a schedule without a county": (f"Band D\nPolice | 250\nFire | 90\n{QUARLEY} | 200", QUARLEY),
    "a schedule with parishes": (f"{BANDS}{QUARLEY} | 200\n\n{PARISHES}", QUARLEY),
    "a resolution with parishes": (f"{RESOLUTION}{QUARLEY} collects them. {PARISHES}", QUARLEY),
    "a budget with a neighbour": (f"{RESOLUTION}{QUARLEY} trails Harnwell City Council. {ABOUT}{LONG}", QUARLEY),
    "a county's budget": (
        f"{DIRECTOR}The Band D precept of {COUNTY} rises. {'Care costs more in Brackenshire. ' * 3}",
        COUNTY,
    ),
    "a place inside its county's": (
        f"{DIRECTOR}East Bracken District Council met Bracken County Council. {'It is in East Bracken. ' * 2}",
        "East Bracken District Council",
    ),
}
UNKNOWN = {
    "one mention": f"{DIRECTOR}{QUARLEY} owns it.",
    "only a place": f"{DIRECTOR}{ABOUT * 2}",
    "two give notice": f"{QUARLEY} hereby agrees, and Harnwell City Council hereby accepts.",
    "a schedule without its district": BANDS,
    "a schedule that keeps naming its county": BANDS + "It is the same in Brackenshire. " * 4,
    "separate tables of bands": f"{DIRECTOR}Band D precept of {COUNTY}. {'Brackenshire | 9 | ' * 4}",
    "a resolution without its district": f"{RESOLUTION}{COUNTY} {'It is the same in Brackenshire. ' * 4}",
    "a neighbour in a budget": f"{RESOLUTION}Harnwell City Council has failed. {ABOUT * 2}",
    "an abbreviation": f"{DIRECTOR}QDC, QDC and QDC. Write to ann@qdc.gov.uk",
    "a leaflet with a councillor's address": f"Ask Ann Ash of {COUNTY}: ann@brackenshire.gov.uk",
    "a town's address": f"{DIRECTOR}Oakby Town Council, Oakby and Oakby. {DIRECTOR}Write to ann@oakby.gov.uk",
    "a parish on its district": f"The Clerk asked the Director of {QUARLEY}. {ABOUT}",
    "a parish with its district's address": f"The Clerk wrote to {QUARLEY} at plans@quarley.gov.uk",
    "a parish's precept": f"The Clerk will tell the billing authority, {QUARLEY}, the Band D precept. {ABOUT}",
    "a district on a parish": f"{DIRECTOR * 2}Oakby Parish Council hereby objects.",
    "a district on its county": f"{DIRECTOR}Wards affected: all. {f'{COUNTY} mends it. ' * 3}",
    "a county on a district": f"{DIRECTOR}The County Council wrote to {QUARLEY}. {ABOUT}",
    "a council known by initials": f"{DIRECTOR}BCC wrote to {QUARLEY}, as BCC must. {ABOUT}",
    "a partner in a long paper": f"{DIRECTOR}{QUARLEY} pays a fee. {ABOUT}{LONG}",
    "two partners": f"{DIRECTOR}{f'{QUARLEY} met Harnwell City Council. ' * 3}",
    "a regulator": f"{DIRECTOR}Ofwell came, Ofwell saw and Ofwell left. Write to enquiries@ofwell.gov.uk",
    "a budget with a loan": f"{BUDGET}A loan to {QUARLEY} is due in May.",
    "a budget with a tax base": f"{BUDGET}{QUARLEY} has now sent the tax base.",
    "a budget with a shared service": f"{BUDGET}The tax is collected with {QUARLEY}.",
    "a partner by its full name": f"{DIRECTOR}{f'{QUARLEY} would host the team. ' * 3}",
    "a partner by its place": f"{DIRECTOR}A team is shared with {QUARLEY}. {ABOUT}",
    "a partner's address": f"{DIRECTOR}{HOME}Faults go to {COUNTY} at roads@brackenshire.gov.uk",
    "a partner's notice": f"{DIRECTOR}{HOME}It reads: {COUNTY} hereby closes the road.",
    "a label in a table": f"{BUDGET}The Net Council budget | 9\nGrant to Net Spending | 1",
    "a slogan": f"{DIRECTOR}{'We work for Future Council aims in the future, too. ' * 3}",
    "another kind of council": f"{DIRECTOR}{'The Design Council helps. ' * 3}",
}


@pytest.mark.parametrize(("text", "council"), OWN.values(), ids=OWN)
def test_a_paper_speaks_of_its_own_council(text, council):
    assert own_council(text) == council


@pytest.mark.parametrize("text", UNKNOWN.values(), ids=UNKNOWN)
def test_another_council_is_not_its_own(text):
    assert own_council(text) is None


def test_the_subject_of_a_paper_is_not_its_own_place_unless_it_is_a_budget():
    text = f"{DIRECTOR}{QUARLEY} asked the residents of Quarley. {ABOUT}"
    assert own_council(text, "Quarley Bypass") is None
    assert main_place(text, "Quarley Bypass") == ("Quarley", False)
    assert own_council(RESOLUTION + text, "Quarley Budget") == QUARLEY
    assert main_place(RESOLUTION + text, "Quarley Budget") == ("Quarley", True)


@pytest.mark.parametrize(
    ("text", "place"),
    [
        (f"{ABOUT}Residents of Quarley agree.", ("Quarley", True)),
        (f"{ABOUT}All Quarley residents agree.", ("Quarley", True)),
        (f"{ABOUT}The tax for Quarley District rises.", ("Quarley", True)),
        (f"{ABOUT}The Quarley element of it rises.", ("Quarley", True)),
        (f"{ABOUT}Quarley’s share rises.", ("Quarley", True)),
        (f"{ABOUT}It rises across Quarley.", ("Quarley", True)),
        (ABOUT * 2, ("Quarley", False)),
        ("Residents of Quarley agree.", ("Quarley", False)),
        (f"{DIRECTOR}{HOME}It is in Quarley ward.", ("Quarley", False)),
        (f"{DIRECTOR * 2}{HOME}The village of Quarley is small.", ("Quarley", False)),
        (f"{BUDGET}{HOME}It is in Quarley ward.", ("Quarley", True)),
        (f"{HOME}The Clerk serves Quarley parish.", ("Quarley", True)),
        ("Residents of Forge Lane object, as Forge Lane is narrow and Forge Lane floods.", None),
        (f"A depot is shared with {QUARLEY}.", None),
        ("It is so in Quarley and in Harnwell.", None),
        ("It is in Appendix B, in March and in England.", None),
        ("Jobs in Housing depend on the housing stock.", None),
    ],
)
def test_the_place_that_a_paper_names_most(text, place):
    assert main_place(text) == place


@pytest.mark.parametrize(
    ("council", "places"),
    [
        ("ELM AND ASHBY BOROUGH COUNCIL", ("Elm", "Ashby")),
        ("Royal Borough of King's Elm", ("King's Elm",)),
        ("Elm-on-Sea City Council", ("Elm", "Sea")),
    ],
)
def test_the_places_in_a_name(council, places):
    assert places_in_name(council) == places
