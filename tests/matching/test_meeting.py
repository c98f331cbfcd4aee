"""The minutes and the separate files of a meeting are matched to its items, or to none."""

import datetime as dt
import hashlib

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.matching.copies.editions import MeetingFile
from agendaparse.matching.items import ItemList
from agendaparse.matching.meeting import match_meeting
from agendaparse.matching.papers import MeetingName
from tests.archive.linking.linked_archive import parsed
from tests.exporters.full_text.papers import AGENDA, APPENDIX, REPORT
from tests.matching import papers

DAY = dt.date(2030, 6, 4)
MEETING = MeetingName("Elmbury District Council", "Cabinet", DAY)
TITLES = [
    "Apologies for Absence", "Minutes of the Meeting held on 7 May 2030", "Harbour Board - Minutes for noting",
    "30/00142 - Mill Lane Flood Wall", "Library Opening Hours", "Library Fees and Charges 2030/31", "Work Programme",
]  # fmt: skip
ITEMS = tuple(m.AgendaItem(number=str(number), title=title) for number, title in enumerate(TITLES, 1))


def minute_keys(*minutes, agenda=ITEMS):
    items = ItemList()
    items.add_agenda(agenda)
    listed = [
        m.MinuteItem(**dict(zip(("number", "title", "agenda_item", "level"), one, strict=False))) for one in minutes
    ]
    return [match.item.key for match in items.add_minutes(m.Minutes(items=tuple(listed)))], items.items


@pytest.mark.parametrize(
    ("minutes", "keys"),
    [
        ([("81", "APOLOGIES"), ("82", "Flood Wall at Mill Lane"), ("83", "Library Opening Hours")], ["1", "4", "5"]),
        ([("81", "Library Fees and Charges"), ("82", "Library Opening Hours")], ["6", "5"]),  # taken out of order
        ([("81", "Rivers (30/00142)")], ["4"]),
        ([("81", "Oriau Agor y Llyfrgell", "5")], ["5"]),
        ([("81", "Mill Lane Flood Wall", "6")], ["4"]),  # a misprinted number
        ([("81", "Library")], ["minute 81"]),  # two items fit
        ([("81", "Mill Lane Flood Wall (30/00999)")], ["minute 81"]),
        ([("4", "Mill Lane Flood Wall"), ("5", "Reading Rooms"), ("6", "Library Fees and Charges")], ["4", "5", "6"]),
        ([("81", "Mill Lane Flood Wall"), ("82", "Urgent: Storm"), ("83", "Library Fees")], ["4", "minute 82", "6"]),
        ([("81", "Work Programme"), ("a", "Next Year", None, 1), (None, "Close")], ["7", "7", "close"]),
    ],
)
def test_minutes_are_aligned_with_the_agenda(minutes, keys):
    assert minute_keys(*minutes)[0] == keys


@pytest.mark.parametrize(
    "minute",
    [
        ("81", "Library Opening Hours and Library Fees and Charges 2030/31"),
        ("81-82", "Library Opening Hours"),
        ("81", "Libraries (Items 5 and 6)"),
    ],
)
def test_a_minute_of_several_items_takes_the_first(minute):
    keys, items = minute_keys(minute)
    assert keys == ["5"]
    assert [(item.key, item.taken_with.key) for item in items if item.taken_with] == [("6", "5")]


def test_a_renumbered_edition_keeps_its_items():
    items = ItemList()
    items.add_agenda(ITEMS)
    earlier = [m.AgendaItem(number="4", title="Library Opening Hours"), m.AgendaItem(number="9", title="Ferry")]
    assert [match.item.key for match in items.add_agenda(earlier)] == ["5", "9"]


def file(name, text="", *, kind="other", pages=None, folder="", **parts):
    blocks = (m.SectionBlock(kind="paragraph", text=f"{text} " * 30),) if text else ()
    section = m.Section(kind=kind, blocks=blocks, first_page=pages and 1, last_page=pages)
    source = m.Source(name=name, sha256=hashlib.sha256(name.encode()).hexdigest())
    return MeetingFile(m.AgendaPack(source=source, sections=(section,), **parts), name, folder)


def report(name, title, text="", **fields):
    one = m.Report(**{"title": title, "committee": "Cabinet", "date": DAY, **fields})
    return file(name, text, kind="report", reports=(one,))


def earlier_minutes(committee, day):
    return file("m.pdf", kind="minutes", minutes=(m.Minutes(committee=committee, date=dt.date(2030, 5, day)),))


def numbers(*files, agenda=ITEMS):
    front = file("Agenda.pdf", meeting=m.Meeting(committee="Cabinet", date=DAY), agenda=agenda)
    found, reverse = (match_meeting([front, *some], MEETING)[1] for some in (files, files[::-1]))
    keys = [one.whole and one.whole.item.key for one in found]
    assert keys[0] is None
    assert keys[1:] == [one.whole and one.whole.item.key for one in reverse[:0:-1]]
    return keys[1:]


LEANING = "Three brick buttresses lean over the towpath, and their footings crumble after each winter storm."
WALL = report("r1.pdf", "Flood Wall, Mill Lane", LEANING, appendices=("Appendix A - Soil Survey",))
HOURS = report("r2.pdf", "Library Opening Hours", "Readers asked for evenings.", appendices=("Appendix A - Rota",))


@pytest.mark.parametrize(
    ("paper", "number"),
    [
        (file("Appendix A Soil Survey.pdf"), "4"),
        (file("Appendix A.pdf"), None),  # both reports list one
        (file("Appendix A.pdf", LEANING), "4"),
        (file("30-00142 EqIA.pdf"), "4"),
        (file("3000142 Record of Decision.pdf"), "4"),
        (file("Item 6 Schedule.pdf"), "6"),
        (file("Schedule.pdf", folder="Item 06"), "6"),
        (file("6 - Amendment.pdf"), None),
        (file("Library.pdf"), None),
        (file("Dates.pdf", kind="work_plan"), "7"),
        (report("r3.pdf", "Ferry Timetable", LEANING), None),
        (report("Appendix A Rota.pdf", "Staff", agenda_item="4", date=dt.date(2030, 1, 8)), "5"),  # a reprint
        (report("Appendix A.pdf", "Towpath Repairs", LEANING, committee="Harbour Board"), None),
        (report("Appendix C.pdf", "Mill Lane Flood Wall", LEANING, committee="Harbour Board"), "4"),
        (file("Appendix A Harbour Board Report.pdf", LEANING), None),
        (earlier_minutes("Cabinet", 7), "2"),
        (earlier_minutes("Harbour Board", 14), "3"),
        (earlier_minutes("Ferry Panel", 14), None),
    ],
)
def test_the_item_of_a_file(paper, number):
    assert numbers(WALL, HOURS, paper) == ["4", "5", number]


def headed(name, heading, text=""):
    """A file whose name says nothing."""
    one = file(name, text)
    blocks = (m.SectionBlock(kind="heading", text=heading), *one.pack.sections[0].blocks)
    section = m.Section(kind="appendix" if "Appendix" in heading else "other", blocks=blocks)
    return MeetingFile(one.pack.model_copy(update={"sections": (section,)}), name)


@pytest.mark.parametrize(("heading", "number"), [("Appendix A", "4"), ("Appendix A: Ferry Timetable", None)])
def test_a_label_is_not_enough_if_the_heading_has_another_subject(heading, number):
    assert numbers(WALL, report("r2.pdf", "Library Opening Hours"), headed("s481.pdf", heading)) == ["4", "5", number]


def test_a_reprint_does_not_follow_the_item_number_of_its_own_meeting():
    paper = headed("s481.pdf", "Appendix A, Item 6")
    reprint = paper.pack.model_copy(update={"reports": (m.Report(title="Moorings", committee="Harbour Board"),)})
    assert [numbers(one) for one in (paper, MeetingFile(reprint, paper.name))] == [["6"], [None]]


def test_a_listed_form_does_not_take_those_of_other_items():
    wall = report("r1.pdf", "Flood Wall, Mill Lane", LEANING, appendices=("Appendix A - Impact Assessment",))
    forms = headed("s481.pdf", "Impact Assessment", LEANING), headed("s482.pdf", "Impact Assessment", "Ferries run.")
    assert numbers(wall, HOURS, *forms, headed("s483.pdf", "Impact Assessment")) == ["4", "5", "4", None, None]


@pytest.mark.parametrize(("mention", "number"), [("to the report", "4"), ("of the Constitution", None)])
def test_a_report_may_mention_the_appendix_of_another_document(mention, number):
    wall = report("r1.pdf", "Flood Wall, Mill Lane", f"See Appendix C {mention}.")
    assert numbers(wall, HOURS, file("Appendix C.pdf")) == ["4", "5", number]


def test_leading_numbers_count_if_other_files_follow_them():
    reports = report("04 Report.pdf", "Mill Lane Flood Wall"), report("05 Report.pdf", "Library Opening Hours")
    assert numbers(*reports, file("05a Map.pdf")) == ["4", "5", "5"]


def test_appendices_fill_the_gaps_in_a_series():
    files = file("Appendix C Mill Lane Flood Wall.pdf"), file("Appendix B.pdf"), file("Appendix D.pdf")
    assert numbers(WALL, HOURS, *files) == ["4", "5", "4", "4", None]


def test_a_paper_goes_where_the_page_ranges_have_room():
    ranges = {"4": m.PageRange(first=1, last=2), "5": m.PageRange(first=3, last=40)}
    agenda = tuple(item.model_copy(update={"pages": ranges.get(item.number)}) for item in ITEMS)
    assert numbers(WALL, HOURS, file("Appendix A.pdf", pages=20), agenda=agenda)[-1] == "5"


def test_reports_without_an_agenda_are_items_with_their_appendices():
    items, found = match_meeting([WALL, HOURS, file("Appendix A Rota.pdf")], MEETING)
    assert len(items) == 2
    assert found[2].whole.item is found[1].whole.item is not found[0].whole.item


def test_parse_uses_the_same_matching():
    report_text = REPORT.replace("# Mill Lane Flood Wall", "# The Flood Wall at Mill Lane")
    pack = agendaparse.parse([AGENDA.encode(), APPENDIX.encode(), report_text.encode()], form="markdown")
    papers = pack.papers_for(3)
    assert ([one.title for one in papers.reports], len(papers.appendices)) == (["The Flood Wall at Mill Lane"], 1)


@pytest.mark.parametrize(
    ("agenda_item", "report_title", "count"), [(None, "Pier Repairs", 2), (None, "Ferry", 1), ("5", "Pier Repairs", 2)]
)
def test_a_sub_item_with_a_report_is_an_item(agenda_item, report_title, count):
    parent = m.MinuteItem(number="13", title="Referrals", agenda_item=agenda_item)
    minutes = m.Minutes(items=(parent, m.MinuteItem(number="a", title="Pier Repairs", level=1)))
    items = ItemList()
    items.add_minutes(minutes, [m.Report(title=report_title)])
    assert len(items.items) == count


@pytest.mark.parametrize(
    ("reference", "name", "is_matched"),
    [("30-7", "a.md", True), ("30-9", "a.md", False), ("KD/9", "a.md", True), ("30-9", "Item 2.md", True)],
    ids=["same number", "another number", "another series", "filed under the item"],
)
def test_a_report_with_another_paper_number_is_not_matched_by_its_title(reference, name, is_matched):
    pack = parsed(papers.report("Harbour Dredging Contract", "it be let"))
    pack = pack.model_copy(update={"reports": (pack.reports[0].model_copy(update={"reference": reference}),)})
    minuted = parsed(papers.minutes({"Harbour Dredging Contract Review (Paper No. 30-7)": "it be noted"}))
    listed = parsed(papers.agenda("Harbour Dredging Contract Review (Paper No. 30-7)"))
    files = [MeetingFile(pack, name), MeetingFile(listed), MeetingFile(minuted, minutes=(0,))]
    _, (found, *_) = match_meeting(files, MEETING)
    assert (found.whole is not None) == is_matched
