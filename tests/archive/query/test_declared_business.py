"""An interest is shown only with the decisions on the business that was declared."""

import pytest

import agendaparse
from agendaparse.matching.interests import link_declarations
from tests.archive.papers import archive_of, minutes


def moved(text):
    return f"Councillor Elm moved, seconded by Councillor Oak, that {text}. The motion was carried.\n\n"


LAMPS, HUT = "the lamps be lit", "the scout hut be roofed"
BOTH = moved(LAMPS) + moved(HUT)
HEADED = f"Motion 1 – Dark Streets\n\n{moved(LAMPS)}Motion 2 – Youth\n\n{moved(HUT)}"
SITES = (
    "30/0101/FUL 2 Mill Lane, a porch.\n\nRESOLVED to object.\n\n30/0202/FUL Weir Farm, a barn.\n\nRESOLVED to support."
)
LETTERED = f"(a) Lighting – {moved(LAMPS)}(b) Youth – {moved(HUT)}(c) Band – Nobody spoke."
NAMED = "RESOLVED:\n\nThat 30/0101/FUL be refused.\n\nA neighbour spoke.\n\nRESOLVED:\n\nThat 30/0202/FUL be granted."
CASES = [
    ("item 3, Motion 2", "Motions", HEADED.replace("Councillor Elm", "(1) Councillor Elm"), [f"that {HUT}."]),
    ("item 3, application 30/0202/FUL", "Planning", NAMED, ["That 30/0202/FUL be granted."]),
    ("item 3 (b)", "Village Life", LETTERED, [f"that {HUT}."]),
    ("item 3 (c)", "Village Life", LETTERED, []),
    ("item 3 (d)", "Village Life", LETTERED, []),
    ("item 3", "Motions", HEADED, []),
    ("item 3, Motion 2", "Motions", HEADED, [f"that {HUT}."]),
    ("item 3, Motion 3", "Motions", HEADED, []),
    ("item 3 (Dark Streets)", "Motions", HEADED, [f"that {LAMPS}."]),
    ("item 3 as a youth worker", "Motions", f"Dark Streets\n\n{moved(LAMPS)}Youth\n\nNobody spoke.", []),
    ("item 3, Motion 2", "Motions", moved(LAMPS), []),
    ("item 3", "Grants", BOTH, []),
    ("item 3 as a trustee of the scout hut", "Grants", BOTH, [f"that {HUT}."]),
    ("item 3 as maker of the scout hut sign", "Grants", f"The scout hut sign is up.\n\n{BOTH}", []),
    ("item 3", "Village Life", BOTH, []),
    ("item 3", "Village Life", f"RESOLVED that {LAMPS}.\n\nThe roof leaks.\n\nRESOLVED that {HUT}.", []),
    ("item 3", "Matters Arising", f"The roof still leaks.\n\n{moved(LAMPS)}", []),
    ("item 3", "Scout Hut", moved(HUT) + moved("the hut be let"), [f"that {HUT}.", "that the hut be let."]),
    ("item 3", "Scout Hut", f"The survey was noted.\n\n{moved(HUT)}", [f"that {HUT}."]),
    ("item 3", "Spare Land", moved("the land at Weir Lane be sold") + moved("the land at Hill Top be sold"), []),
    ("item 3", "Village Life", "It was agreed to light the lamps.\n\nIt was agreed to roof the hut.", []),
    ("item 3", "Village Life", f"RESOLVED that {LAMPS}.\n\nRESOLVED that {HUT}.", []),
    ("item 3", "Village Life", f"Dark Streets\n\n{moved(LAMPS)}Youth\n\nNobody spoke.", []),
    ("item 3", "Grants", moved(HUT), [f"that {HUT}."]),
    ("item 3 as a scout", "Grants", moved(HUT), [f"that {HUT}."]),
    ("item 3, the grant to the band", "Grants", f"{moved(HUT)}The band no longer needs one.", []),
    ("item 3a", "Village Life", f"The band no longer needs help.\n\n{moved(HUT)}", []),
    ("item 3, application 30/0303/FUL", "Planning", SITES.partition("30/0202")[0], []),
    ("item 3, application 30/0101/FUL", "Planning", SITES.partition("30/0202")[0], ["to object."]),
    ("application 30/0202/FUL", "Planning", SITES, ["to support."]),
    ("item 3 as a neighbour", "Planning", SITES, []),
]


@pytest.fixture(scope="module")
def interests(tmp_path_factory):
    papers = {
        f"{day}.md": minutes(
            ("Declarations of Interest", f"Councillor Ash declared a pecuniary interest in {declared}."),
            (title, text),
            date=f"{day} July 2030",
        )
        for day, (declared, title, text, _) in enumerate(CASES, 1)
    }
    return archive_of(tmp_path_factory.mktemp("declared"), papers).tables.interests


@pytest.mark.parametrize(("day", "case"), list(enumerate(CASES, 1)))
def test_only_the_declared_business_is_shown(interests, day, case):
    _, title, _, expected = case
    rows = interests.where(file=f"{day}.md").rows()
    assert [(row["title"], row["decision"]) for row in rows] == [(title, text) for text in expected or [None]]


def test_a_member_has_the_same_name_as_in_the_other_views(interests):
    assert {(row["name"], row["name_raw"]) for row in interests.rows()} == {("Ann Ash", "Ash")}


@pytest.mark.parametrize(
    ("cited", "expected"), [("item 30/3 (b)", [2]), ("Item six, Weir Farm, and Item nine, Mill Lane", [2, 3])]
)
def test_a_part_or_a_site_links_to_its_minute(cited, expected):
    items = ("Weir Farm Barn", LETTERED), ("Mill Lane Porch", "Noted.")
    text = minutes(("Declarations of Interest", f"Councillor Ash declared an interest in {cited}."), *items)
    pack = agendaparse.parse(text.replace("## ", "## 30/").encode())
    assert [link.business for link in link_declarations(pack.minutes[0])] == expected
