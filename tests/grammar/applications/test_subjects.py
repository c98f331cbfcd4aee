"""The site and the proposal in a heading."""

import pytest

from agendaparse.grammar.applications.labels import split_run_on
from agendaparse.grammar.applications.subjects import address_score, is_address, split_subject


@pytest.mark.parametrize(
    ("text", "site", "proposal"),
    [
        ("6 Starter Homes", None, "6 Starter Homes"),
        ("3 Council Houses, Mill Lane", "3 Council Houses, Mill Lane", None),
        ("Hay and log store at Hill Farm, Mill Lane", "Hill Farm, Mill Lane", "Hay and log store"),
        ("Garages at Alder Court, Overton", "Garages at Alder Court, Overton", None),
        ("Land to the rear at 4 Mill Lane", "Land to the rear at 4 Mill Lane", None),
        ("Erection of a porch, Hill Farm, Overton", "Hill Farm, Overton", "Erection of a porch"),
        ("Erection of a porch 4 Mill Lane", "4 Mill Lane", "Erection of a porch"),
        ("3 Council Houses - Rear extension", "3 Council Houses", "Rear extension"),
        ("3 Starter Houses - Outline - Hill Farm", "Hill Farm", "3 Starter Houses"),
        ("3 Starter Houses. The deed for the homes has been signed", None, "3 Starter Houses"),
        ("Demolition of a shed - Rear extension", None, "Demolition of a shed - Rear extension"),
        pytest.param("proposed development: erection of a hay barn", None, "erection of a hay barn", id="label"),
        pytest.param("Extension - extension to a house", None, "extension to a house", id="one word as a label"),
        ("The old dairy at Hill Farm, Overton", "The old dairy at Hill Farm, Overton", None),
        ("Barn and yard at Hill Farm, Overton", "Barn and yard at Hill Farm, Overton", None),
        ("Rear extension. Revised application at Quay Ltd, Mill Lane", "Quay Ltd, Mill Lane", "Rear extension"),
        ("Rear extension. Amended application at Quay Ltd, Mill Lane", "Quay Ltd, Mill Lane", "Rear extension"),
        ("Change to 29/0100/F (door) at Hill Farm, Mill Lane", "Hill Farm, Mill Lane", "Change to 29/0100/F (door)"),
        ("Erection of a shed, Hill Farm, Overton", "Hill Farm, Overton", "Erection of a shed"),
        ("4 Mill Lane - see the plan of the extension", "4 Mill Lane", None),
        ("Members wrote letters about flooding beside their garages Mill Lane, Overton", None, None),
        ("6 Starter Homes. The deed for the homes has been signed", None, "6 Starter Homes"),
        ("Sent for comment at Harn District Council Offices", None, None),
        ("Erection of a porch 4a Mill Lane", "4a Mill Lane", "Erection of a porch"),
        ("Erection of a barn at land parcel off Mill Lane", "land parcel off Mill Lane", "Erection of a barn"),
        ("4 Mill Lane, Overton (new details) - Glazed porch", "4 Mill Lane, Overton", "Glazed porch"),
        ("(Amended Plans) 4 Mill Lane, Overton", "4 Mill Lane, Overton", None),
        (
            "4 Mill Lane (New Inn) - Glazed porch (amended plans)",
            "4 Mill Lane (New Inn)",
            "Glazed porch (amended plans)",
        ),
        ("Renewal (shed on plot 2) at Hill Farm, Overton", "Hill Farm, Overton", "Renewal (shed on plot 2)"),
        ("Renewal (shed at Top Yard) at Hill Farm, Overton", "Hill Farm, Overton", "Renewal (shed at Top Yard)"),
        (
            "Joining of two sheds for Mr & Mrs A. Roe at Hill Farm, Overton",
            "Hill Farm, Overton",
            "Joining of two sheds",
        ),
        ("Hill Farm - Glazed porch for Ms Roe at 9 Ash Road, Overton", "Hill Farm", "Glazed porch"),
        ("Glazed porch for Ms Roe at Savills", None, "Glazed porch"),
        ("Glazed porch for Ms Roe c/o agent at 9 Ash Road, Overton", None, "Glazed porch"),
        ("(Glazed porch at 9 Ash Road, Overton)", "9 Ash Road, Overton", "Glazed porch"),
        ("Glazed porch for Ms Roe of 9 Ash Road, Overton", None, "Glazed porch"),
        ("Glazed porch", None, "Glazed porch"),
        ("Hill Farm - garden office", "Hill Farm", "garden office"),
        ("Rear Single Storey Extension", None, "Rear Single Storey Extension"),
        ("Discharge of Condition 8 (Surface - Access)", None, "Discharge of Condition 8 (Surface - Access)"),
        ("Hill Farm - Removal of shed; erection of barn", "Hill Farm", "Removal of shed; erection of barn"),
        ("4 Mill Lane T1 Oak - lift. T2 Ash - fell", "4 Mill Lane", "T1 Oak - lift. T2 Ash - fell"),
        ("Sycamore fell at Hill Farm, Overton", "Hill Farm, Overton", "Sycamore fell"),
        ("The Bungalow, Pier Road - Glazed porch", "The Bungalow, Pier Road", "Glazed porch"),
        ("Erection of a porch at the Dormer House, Overton", "Dormer House, Overton", "Erection of a porch"),
        ("Erection of a porch at4 Mill Lane", "4 Mill Lane", "Erection of a porch"),
        ("Erection of a porch, Fernlea, Overton", "Fernlea, Overton", "Erection of a porch"),
        ("Erection of two dwellings Land north of Fernlea", "Land north of Fernlea", "Erection of two dwellings"),
        ("Mr. & Mrs. Roe - Erection of two dwellings Mill Lane", "Mill Lane", "Erection of two dwellings"),
        ("The Old Shed - Porch", "The Old Shed", "Porch"),
        ("Fence End - Porch", "Fence End", "Porch"),
        ("Oak clad Log Shed, Hill Barn, Overton", "Hill Barn, Overton", "Oak clad Log Shed"),
        ("Industrial Building", None, "Industrial Building"),
        ("Agricultural Building at Hill Farm, Overton", "Agricultural Building at Hill Farm, Overton", None),
        ("Rear extension, Balcony, Steps", None, "Rear extension, Balcony, Steps"),
        ("Rear extension, Steps, Rooflights", None, "Rear extension, Steps, Rooflights"),
        ("Rear extension, Garage, Steps", None, "Rear extension, Garage, Steps"),
        ("Hill Farm - Glazed porch. Two rooflights", "Hill Farm", "Glazed porch. Two rooflights"),
        ("Glazed porch at 4 Quay Way. Plans online", "4 Quay Way", "Glazed porch"),
        ("Rear extension to 4 Mill Lane", "4 Mill Lane", "Rear extension"),
        ("Porch at rear of house at 4 Mill Lane", "4 Mill Lane", "Porch at rear of house"),
        ("Porch on land at 4 Mill Lane", "land at 4 Mill Lane", "Porch"),
        ("Fernlea, Overton, prune two limes", "Fernlea, Overton", "prune two limes"),
        ("Widening of Gateway", None, "Widening of Gateway"),
        ("Ground Source Heat Pump", None, "Ground Source Heat Pump"),
        ("Plot A - Porch", "Plot A", "Porch"),
        ("4 Mill Lane - Porch - all in favour", "4 Mill Lane", "Porch"),
        ("4 Mill Lane - Beech tree - fell", "4 Mill Lane", "Beech tree - fell"),
        ("4 Mill Lane; dropped kerb", "4 Mill Lane", "dropped kerb"),
        ("Erection of a porch; land at Hill Farm", "land at Hill Farm", "Erection of a porch"),
        ("Erection of a Garage, Store, Workshop", None, "Erection of a Garage, Store, Workshop"),
        ("Extension at the Rear", None, "Extension at the Rear"),
        ("4 Park Road rear extension", None, "4 Park Road rear extension"),
        ("AWAITING - Glazed porch", None, "Glazed porch"),
        ("QUAY HOMES LTD", None, None),
    ],
)
def test_a_heading_is_split_into_site_and_proposal(text, site, proposal):
    assert split_subject(text) == (site, proposal)


@pytest.mark.parametrize(
    "text",
    [
        "Formation of access from Mill Lane, Overton",
        "Formation of access onto Mill Lane, Overton",
        "Erection of a wall along Mill Lane, Overton",
        "Conversion of former Methodist Church, Overton",
        "Change of use to form 2 Holiday Cottages",
        "Erection of a shed, Village Hall",
        "Erection of a shed, Hall, Barn and stables",
        "Erection of a porch 29/0100/F Hill Farm, Overton",
        "Erection of flats, Land at Mill Lane following outline permission",
    ],
)
def test_a_place_that_a_proposal_mentions_is_not_its_site(text):
    assert split_subject(text) == (None, text)


@pytest.mark.parametrize(
    ("text", "expected"),
    [("Fernlea Back Lane Overton", True), ("Old Kiln Road Ward", False), ("Works to road signs", False)],
)
def test_an_address_needs_no_commas(text, expected):
    assert is_address(text) is expected


@pytest.mark.parametrize(
    "text", ["Site Of Old Mill, Pound Lane", "Site Rear Of 4 Mill Lane", "site 4 Mill Lane", "Development Plan"]
)
def test_the_first_word_of_a_phrase_is_not_a_label(text):
    assert split_run_on(text) is None


@pytest.mark.parametrize(
    ("kind", "score"), [("Internal", 0), ("EXTERNAL", 0), ("Associated", 0), ("Tree", 0), ("Gas", 1)]
)
def test_works_are_a_place_only_if_they_may_be_a_factory(kind, score):
    assert address_score(f"{kind} Works") == score


@pytest.mark.parametrize(
    "works",
    [
        "Pool House, decking and fencing",
        "Fell 1 Ash, 2 Sycamore",
        "Erection of Stables, Tack Room, Hay Barn",
        "Change of use to Cafe, Farm Shop",
        "Hay Barn (with solar panels)",
    ],
)
def test_capitals_beside_works_are_not_always_their_site(works):
    assert split_subject(works, named=True) == (None, works)
