# ruff: noqa: E501  (one example per line)
"""How the blocks of minutes are grouped into items."""

import agendaparse
from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import PREAMBLE, TITLE_BLOCK


def items_of(text):
    return minutes_of(PREAMBLE + text).items


def test_a_late_agenda_reference_belongs_to_its_item():
    minutes = minutes_of(
        TITLE_BLOCK
        + "**450 Minutes**\nThey were signed.\n**451 Bus Services**\nThe report was noted.\n(Agenda item 5)\nMembers spoke."
    )
    assert [(one.number, one.agenda_item) for one in minutes.items] == [("450", None), ("451", "5")]


def test_groups_and_exempt_items():
    found = items_of(
        "**UNRESTRICTED ITEMS**\n**1. Apologies**\nNone.\n**2. Trees**\nNone.\n**EXEMPT ITEMS**\n**3. Land**\nSold.\n"
    )
    assert [(item.group, item.exempt) for item in found] == [
        ("UNRESTRICTED ITEMS", False), ("UNRESTRICTED ITEMS", False), ("EXEMPT ITEMS", True),
    ]  # fmt: skip


def test_a_group_heading_above_a_note_needs_no_capitals_if_it_is_marked_as_a_heading():
    opening = "# Minutes of the Harbour Committee held on 4 May 2031\n\nPresent: Cllrs Ash and Elm\n\n"
    items = "## 1. Trees\n\nNoted.\n\n## 2. Pier\n\nNoted.\n\n# Exempt Items\n\n(Open access to minutes)\n\n## 3. Land\n\nSold."
    (minutes,) = agendaparse.parse_text(opening + items).minutes
    assert [item.exempt for item in minutes.items] == [False, False, True]


def test_a_note_under_a_group_heading_is_not_a_paragraph():
    (_, second) = items_of("**1. Trees**\nNone.\n**EXEMPT ITEMS**\n(Open access to minutes)\n**2. Land**\nBought.\n")
    assert (second.group, [p.text for p in second.paragraphs]) == ("EXEMPT ITEMS", ["Bought."])


def test_minutes_keep_their_agenda_item_draft_status_and_citations():
    minutes = minutes_of(PREAMBLE + "**1. Minutes**\nSigned.\n**2. Trees**\nNone.\n", agenda_item="3", draft=True)
    assert (minutes.agenda_item, minutes.draft) == ("3", True)
    assert all(item.where for item in minutes.items)


def test_empty_minutes_have_no_items():
    minutes = minutes_of("A page without any minutes.")
    assert minutes.items == ()
    assert minutes_of("").attendance == ()


def test_group_headings_declarations_and_the_signature_are_not_items() -> None:
    minutes = minutes_of(
        """**PART I - RECOMMENDATIONS - NIL**
        **PART II - MINUTES**
        **3 DECLARATIONS OF INTEREST**
        Item 6 - Councillor Ash
        **4 MINUTES**
        It was RESOLVED the minutes be taken as read.
        **5 TREES**
        None.
        ________ CHAIR ________ DATE"""
    )
    first, second, third = minutes.items
    assert [(one.person and one.person.name, one.interest) for one in first.declarations] == [("Ash", "Item 6")]
    assert [one.text for one in second.resolutions] == ["the minutes be taken as read."]
    assert [one.text for one in third.paragraphs] == ["None."]
