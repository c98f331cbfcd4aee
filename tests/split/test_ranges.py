"""An exact title outranks a page range, and an impossible range is not used."""

import pytest

from agendaparse.split.assignment import Listing
from agendaparse.split.paging import Paging
from agendaparse.split.ranges import usable_ranges
from agendaparse.split.starts import Start
from tests.split.build import AGENDA, MINUTES, REPORT, TEXT, document, page, split

PROSE = "The timbers of the pier were last looked at five years ago, and many have rotted since then. " * 4
TITLES = {"3": "Flood Relief", "4": "Slipway Lease"}


@pytest.mark.parametrize(
    ("tops", "printed", "expected"),
    [
        ({3: ["Flood Relief"]}, (4, 5), (3, 4)),
        ({5: ["Flood Relief"], 2: ["Notes"]}, (2, 3), (5, 6)),
        ({3: ["Flood Relief"]}, (2, 4), (3, 5)),  # it starts in the text of another paper
        ({3: ["Flood Relief"], 2: ["Slipway Lease"]}, (2, 4), (3, 5)),
        ({3: ["Flood Relief"]}, (1, 3), (3, 5)),
        ({3: ["Flood Relief"], 2: ["Notes"]}, (2, 4), (2, 4)),  # a cover sheet
        ({2: ["Flood Relief"], 4: ["Flood Relief Fund"]}, (4, 5), (4, 5)),
        ({2: ["Flood Relief Fund"]}, (4, 5), (4, 5)),
        ({2: ["Appendix A", "Flood Relief"]}, (4, 5), (4, 5)),
        ({4: ["Slipway Lease"]}, (4, 5), None),
        ({}, (1, 4), None),  # the agenda's own page
        ({}, (5, 12), None),
        ({}, (5, 7), (5, 7)),  # only a blank verso is missing
        ({5: ["Notes"]}, (5, 12), (5, 12)),  # the file was cut short
    ],
)
def test_a_range_is_kept_moved_or_dropped(tops, printed, expected):
    layout = document(*(page(number, *tops.get(number, ()), PROSE) for number in range(1, 7)))
    starts = [Start(number, "title") for number in tops]
    assert (
        usable_ranges(layout, starts, Listing({"3": printed}, TITLES, last_page=1), Paging(0, 6)).get("3") == expected
    )


@pytest.mark.parametrize(("on_title", "on_range"), [("2", None), (None, "3")])
def test_a_stamp_outranks_a_title(on_title, on_range):
    layout = document(page(1), page(2, "Flood Relief", item=on_title), page(3, PROSE, item=on_range))
    assert usable_ranges(layout, [Start(2, "title")], Listing({"3": (3, 3)}, TITLES), Paging(0, 3)) == {"3": (3, 3)}


def test_a_report_under_a_wrong_range_is_whole_and_has_its_item_and_a_warning():
    texts = (AGENDA, MINUTES, REPORT, TEXT, TEXT)
    layout = document(*(page(number, *lines, stamp=number) for number, lines in enumerate(texts, 1)))
    found = split(layout, {"1": (2, 3), "2": (4, 5)}, {"1": "Minutes", "2": "Flood Relief"})
    assert [(paper.agenda_item, paper.first_page) for paper in found.papers[1:]] == [("1", 2), ("2", 3)]
    assert "page-range-mismatch" in [note.code for note in found.notes]


@pytest.mark.parametrize(
    ("stamp", "outline", "listed"),
    [(None, [], "Flood Relief"), ("4", [], None), ("3", [("Agenda", 0, 1), ("3 Floods", 0, 2)], None)],
)
def test_a_paper_takes_only_its_own_items_title_and_needs_none_with_a_bookmark(stamp, outline, listed):
    layout = document(page(1, *AGENDA), page(2, *REPORT, item=stamp), outline=outline)
    assert split(layout, {}, TITLES).papers[1].listed_title == listed
