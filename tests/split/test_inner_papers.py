"""Minutes that are bound into minutes, and earlier reports that are attached to a report."""

import pytest

import agendaparse
from agendaparse.exporters.full_text.passages import passages_of
from tests.model_reader.samples import Scripted
from tests.split.inner_papers import CLOSE, INNER, OUTER, business, head, parse


def numbers(pack):
    return [[int(item.number) for item in minutes.items] for minutes in pack.minutes]


BOUND = (OUTER, INNER + business(5, 6) + CLOSE, business(23, 24) + CLOSE)


@pytest.mark.parametrize(
    ("pages", "expected"),
    [
        (BOUND[1:], [[21, 22, 23, 24], [5, 6]]),
        ((INNER + business(5, 6), business(23)), [[21, 22, 23], [5, 6]]),
        ((INNER + business(21, 22) + CLOSE, business(23)), [[21, 22, 23], [21, 22]]),
        (
            (BOUND[1], business(23, 24), head("Ferry Panel", 8) + business(1, 2) + CLOSE, business(25)),
            [[21, 22, 23, 24, 25], [5, 6], [1, 2]],
        ),
        ((INNER + business(21, 22), business(23)), [[21, 22], [21, 22, 23]]),
        ((head("Harbour Committee", 27) + business(23, 24), business(25)), [[21, 22], [23, 24, 25]]),
        ((INNER + business(90), business(23, 24)), [[21, 22], [90, 23, 24]]),
    ],
    ids=["closed", "not closed", "same numbers", "twice", "its own series", "the next meeting", "a stray number"],
)
def test_minutes_continue_after_bound_minutes(pages, expected):
    assert numbers(parse(OUTER, *pages)) == expected


def test_the_later_pages_are_cited_as_the_first_meeting():
    pack = parse(*BOUND)
    assert [section.first_page for section in pack.sections] == [1, 2, 3]
    assert [(one.item_number, one.committee) for one in passages_of(pack) if one.section.first_page == 3] == [
        ("23", "Harbour Committee"),
        ("24", "Harbour Committee"),
    ]
    assert not pack.quality.needs_review


def test_a_model_is_asked_about_the_whole_minutes(tmp_path):
    model = Scripted("{}")
    assert numbers(parse(*BOUND, model=model, answers=tmp_path)) == [
        [21, 22, 23, 24],
        [5, 6],
    ]
    (text,) = {one.text for one in model.requests if "berth 24" in one.text and not one.key.endswith("starts")}
    assert "berth 21" in text
    assert "berth 5" not in text


def test_a_source_without_pages():
    assert numbers(agendaparse.parse("".join(BOUND).replace("\n", "\n\n").encode())) == [[21, 22, 23, 24], [5, 6]]


def test_minutes_continue_in_the_middle_of_a_page():
    pack = parse(OUTER, BOUND[1] + BOUND[2])
    assert numbers(pack) == [[21, 22, 23, 24], [5, 6]]
    assert [pack.sections.index(pack.section_of(one)) for one in pack.minutes] == [0, 1]
    assert {one.committee for one in passages_of(pack) if one.item_number in ("23", "24")} == {"Harbour Committee"}
    assert not pack.quality.needs_review


def report(body, day, title, more=""):
    return (
        f"Report to: {body}\nDate: {day} May 2031\nSubject: {title}\nReport of: Head of Ports\nKey decision: No\n"
        f"# 1. Recommendation\nThat option {day} be chosen.\n# 2. Background\nIt is day {day}. {more}"
    )


@pytest.mark.parametrize(
    ("mention", "day", "kind"),
    [
        ("The paper of 6 May 2031 is attached.", 6, "appendix"),
        ("The Cabinet report is at Annex A.", 6, "appendix"),
        ("See Appendix 1, Sale of the Pier.", 6, "appendix"),
        ("The draft Cabinet report is attached.", 27, "report"),
        ("A map is attached.", 6, "report"),
    ],
)
def test_an_earlier_report_that_is_attached_is_an_appendix(mention, day, kind):
    pack = parse(report("Scrutiny Panel", 20, "Call-in", mention), report("Cabinet", day, "Sale of the Pier"))
    assert [section.kind for section in pack.sections] == ["report", kind]
    assert len(pack.reports) == (2 if kind == "report" else 1)
