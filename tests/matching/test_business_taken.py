"""An item is not deferred if the meeting moved an event, or put off only a part of the business."""

import pytest

import agendaparse
from tests.archive.papers import minutes


def deferred(title, text):
    return agendaparse.parse(minutes((title, text)).encode(), form="markdown").minutes[0].items[1].deferred


@pytest.mark.parametrize(
    ("title", "text", "expected"),
    [
        ("Regatta", "It was agreed that the regatta should be postponed until August.", False),
        ("Regatta", "RESOLVED that the regatta be postponed because the report on the tides is bad.", False),
        ("Regatta", "RESOLVED that the regatta be deferred until August.", False),
        ("Quiz", "RESOLVED to postpone the quiz in the hall for two weeks.", False),
        ("Public Meeting", "RESOLVED to postpone the public meeting to 20 May.", False),
        ("Regatta", "As Cllr Ash was absent, the regatta was deferred to next month.", True),
        ("Regatta", "RESOLVED that the donation to the regatta be postponed.", True),
        ("Regatta", "RESOLVED to postpone the regatta to the May meeting.", True),
        ("Annual Parish Meeting", "RESOLVED that the Annual Parish Meeting be deferred until March.", True),
        ("Dates", "RESOLVED that the December meeting be deferred until 9 January.", False),
        ("Next meeting", "It was agreed to defer the next meeting to Monday 14th June.", False),
        ("Dates", "RESOLVED to defer arranging the public meeting until June.", True),
        ("Lease", "RESOLVED to postpone to the first or second new year meeting.", True),
        ("Regatta", "RESOLVED to postpone 2031 regatta.", False),
        ("Lease", "It was agreed that the lease be postponed until May.", True),
        ("Mowing", "RESOLVED to postpone the mowing contract until May.", True),
        ("Repairs", "RESOLVED to defer the repairs until May.", True),
        ("Raft Race", "RESOLVED to postpone the race until the spring.", False),
        ("Dredging", "After discussion, it was agreed that the dredging should be postponed to 4 May.", False),
        ("Regatta", "RESOLVED to defer the regatta to the next meeting.", True),
        ("Regatta", "RESOLVED to postpone a decision on the regatta until May.", True),
        ("Regatta", "RESOLVED to defer the regatta grant.", True),
        ("Regatta", "RESOLVED to postpone this until May.", True),
        ("Precept", "RESOLVED to postpone setting the precept until January.", True),
    ],
)
def test_to_move_an_event_or_works_is_to_decide(title, text, expected):
    assert deferred(title, text) is expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("The new bench was deferred until the pier is mended.", False),
        ("The pier lighting was deferred to the next meeting. The new rent was approved.", False),
        ("RESOLVED that:\n\n(a) the painting be deferred; and\n\n(b) the lease be approved.", False),
        ("RESOLVED that:\n\n(a) the item be deferred; and\n\n(b) a survey be approved.", True),
        ("RESOLVED that:\n\n(a) the lease be deferred; and\n\n(b) the Clerk be authorised to get a survey.", True),
        ("The warden reported.\n\nGates – One of them sticks. It was agreed to defer this issue.", False),
        ("RESOLVED that:\n\n(a) the lease be deferred; and\n\n(b) a site visit be approved.", True),
        ("RESOLVED to defer the painting and to approve the lease.", False),
        ("It was agreed that the angler be given a new key and his pier fee deferred until May.", False),
        ("RESOLVED that the hedge be cut and that the painting be deferred.", False),
        ("RESOLVED to buy a lamp but to defer the painting.", False),
        ("RESOLVED that more details be provided and their application deferred.", True),
        ("RESOLVED that a working group be formed and the final decision deferred.", True),
        ("RESOLVED to take advice and defer adoption until May.", True),
        ("RESOLVED that the report be noted and the painting deferred.", True),
        ("It was agreed to keep the item on the agenda and defer the repairs until the spring.", True),
        ("RESOLVED to monitor the roof and defer the painting.", True),
        ("RESOLVED to accept the report and defer the painting.", True),
        ("RESOLVED to allow more time and defer the painting.", True),
        ("RESOLVED to let the matter rest and defer the painting.", True),
        ("RESOLVED to take no action and defer the painting.", True),
        ("RESOLVED to do nothing for now and defer the painting.", True),
        ("RESOLVED to leave the roof as it is and defer the painting.", True),
        ("RESOLVED that the report be accepted and the painting deferred.", True),
        ("RESOLVED to take advice and defer the painting.", True),
        ("RESOLVED to speak to the owner and defer the painting.", True),
        ("RESOLVED to try to establish the cost and defer the painting.", True),
        ("RESOLVED to buy paint and defer the painting.", False),
        ("RESOLVED to accept the tender and defer the painting.", False),
        ("RESOLVED to renew the lease and defer the painting.", False),
        ("RESOLVED to remove the hut and defer the painting.", False),
        ("RESOLVED to grant the application and defer the painting.", False),
        ("RESOLVED that the rent be increased and the painting deferred.", False),
        ("RESOLVED to purchase a ladder and defer the painting.", False),
        ("RESOLVED that more details be provided and that the pier be deferred.", True),
        ("RESOLVED to gather more details and to defer the pier until May.", True),
        ("RESOLVED that the angler be given a key and his pier deferred.", False),
        ("RESOLVED that a survey be made and the painting deferred.", True),
        ("RESOLVED to ask the tenant and to defer the lease.", True),
        ("RESOLVED that a letter be sent and the item deferred.", True),
        ("RESOLVED to defer the lease until it can be signed and to defer the painting.", True),
        ("RESOLVED to award £200 to the anglers and to defer the rowers' grant.", False),
        ("The warden reported.\n\nGates – It was agreed that this item should be deferred.", False),
        ("One quote had come.\n\nDiscussion: Members wanted more. It was agreed to defer this.", True),
        ("One quote had come.\n\nCllr Elm – More are needed. It was agreed to defer this.", True),
        ("One quote had come.\n\nReed and Son – £400. It was agreed to defer this.", True),
        ("One quote had come.\n\nCost – It is too high. It was agreed to defer the item.", True),
        ("One quote had come.\n\nPier cost – It is too high. It was agreed to defer this.", True),
        ("One quote had come.\n\nMore are needed – Deferred to May.", True),
        ("One quote had come.\n\nIt was RESOLVED: That this be deferred.", True),
        ("One quote had come.\n\nRESOLVED: That this be deferred for:\n\n- a survey\n- a plan", True),
        ("One quote had come.\n\nAll agreed – This was deferred to May.", True),
        ("Gates – One of them sticks. It was agreed to defer this issue.", True),
        ("The warden was away.\n\nNo quotes had come in – deferred to next meeting.", True),
        ("The warden was away.\n\nRESOLVED: To get quotes. The item was deferred.", True),
    ],
)
def test_one_part_does_not_defer_the_item(text, expected):
    assert deferred("Pier", text) is expected
