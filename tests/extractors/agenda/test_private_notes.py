"""A note says how its own item is taken. Only a heading or a motion closes the later ones."""

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.grammar.meetings.exclusions import Business, find_exempt
from tests.readers.word.build import docx, p

GROUND = "paragraph 3 of Schedule 12A"
BOLD = "<w:b/>"


def closed(paper):
    return " ".join(item.number for item in agendaparse.parse(paper).agenda if item.exempt)


def typed(note):
    return f"AGENDA\n\n1. Apologies\n\n2. The Boatyard\n\n{note}\n\n3. Pier Repairs\n\n4. Dues\n".encode()


@pytest.mark.parametrize(
    "note",
    [
        f"To be considered in private under {GROUND} of the Local Government Act 1972.",
        f"To be discussed in closed session by virtue of {GROUND}",
        f"Likely to be considered in the absence of the press and public under {GROUND}.",
        "To be taken in committee.",
        "Item to be taken in private.",
        "This matter will be heard in camera.",
        "To consider a report.\n\nTo be considered in private.",
        "To consider a report. To be considered in private.",
        "To consider a report (to be taken in private).",
        "Report of the Clerk, to be taken in private.",
        "NB This item will be heard in private.",
        "To consider the lease in closed session.",
        "For consideration in private.",
        "The Committee will consider this item in closed session.",
        "Confidential item.",
        "Private report.",
        f"Exempt information under {GROUND}.",
        f"Press and public excluded under {GROUND}.",
    ],
)
def test_a_note_closes_its_own_item(note):
    assert closed(typed(note)) == "2"


@pytest.mark.parametrize(
    "line",
    [
        "To be taken in private",
        "TO BE TAKEN IN PRIVATE.",
        f"To be taken in private under {GROUND}:",
        f"Items to be considered in private under {GROUND}.",
        "The following items will be considered in private.",
        "To resolve to continue in private.",
        "Part 2 - To be taken in private.",
        f"Exempt business (to be considered in private under {GROUND})",
    ],
)
def test_a_heading_or_a_motion_closes_the_later_items(line):
    assert closed(typed(line)) == "3 4"


@pytest.mark.parametrize("title", [b"Date of Next Meeting", b"Any Other Urgent Business"])
def test_after_the_last_open_item_it_is_a_heading(title):
    assert closed(typed("To be taken in private.").replace(b"The Boatyard", title)) == "3 4"


@pytest.mark.parametrize(
    "note",
    [
        "This item will not be taken in private.",
        "To consider the parking in private roads.",
        "To consider an investment in private housing.",
        "To consider a rise in private-sector rents.",
        "To consider the trees in private (unadopted) roads.",
        "To receive the decision taken in private.",
        "To hear whether the talks are to be held in private.",
        "To be discussed in committee.",
        "For discussion in private homes and schools.",
        "The Committee will not consider this item in private.",
    ],
)
def test_other_notes_close_nothing(note):
    assert closed(typed(note)) == ""


@pytest.mark.parametrize(
    ("line", "style", "expected"),
    [
        ("To be taken in private", "", "2"),
        ("To be taken in private", BOLD, "3 4"),
        (f"To be taken in private under {GROUND}.", BOLD, "2"),
        (f"To be taken in private under {GROUND}.", f'{BOLD}<w:sz w:val="32"/>', "3 4"),
        (f"Exempt Item under {GROUND}", BOLD, "3 4"),
    ],
)
def test_under_bold_titles_the_style_shows_which_it_is(line, style, expected):
    titles = [p(title, "", BOLD) for title in ("Agenda", "1. Apologies", "2. Boatyard", "3. Pier", "4. Dues")]
    assert closed(docx("".join([*titles[:3], p(line, "", style), *titles[3:]]))) == expected


@pytest.mark.parametrize(("title", "marks", "expected"), [("", "## ", "3 4"), ("## ", "### ", "2"), ("## ", "", "2")])
def test_a_heading_among_plain_titles_closes_the_later_items(title, marks, expected):
    titles = [f"{title}{text}" for text in ("1. Apologies", "2. Boatyard", "3. Pier", "4. Dues")]
    lines = ["# Agenda", *titles[:2], f"{marks}To be taken in private.", *titles[2:]]
    assert closed("\n\n".join(lines).encode()) == expected


@pytest.mark.parametrize(
    ("last_line", "expected"),
    [
        ("Discussed in closed session.", [0]),
        ("(Taken in private)", [0]),
        ("Taken in Private", [1]),
        ("It was not discussed in private.", []),
        ("Cllr Ash asked why it was heard in private.", []),
    ],
)
def test_a_note_in_minutes(last_line, expected):
    business = [Business("Boatyard", f"It was let.\n{last_line}", 0), Business("Pier", "It is old.", 0)]
    assert list(find_exempt(business, minuted=True)) == expected


@pytest.mark.parametrize(
    ("own", "following", "expected"),
    [
        ({}, {"group": "To be taken in private", "exemption": GROUND}, True),
        ({"description": "To be heard in private."}, {}, True),
        ({}, {"group": "To be taken in private"}, False),
        ({}, {"group": "TO BE TAKEN IN PRIVATE", "exemption": GROUND}, False),
        ({}, {"group": "Part 2 - to be taken in private", "exemption": GROUND}, False),
        ({}, {"group": "Exempt Items", "exemption": GROUND}, False),
    ],
)
def test_a_stored_note_closes_its_item(own, following, expected):
    agenda = [{"number": "1", "title": "Boatyard", **own}, {"number": "2", "title": "Pier", **following}]
    assert m.AgendaPack(schema_version="1.15", source={"sha256": "0" * 64}, agenda=agenda).agenda[0].exempt is expected
