"""Where the pages of a converter's text end changes no fact."""

import random
import re
from functools import cache

import pytest

from agendaparse import parse_text
from tests.invariance.edits import differences, facts_of
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

HEAD = "Coast & Countryside Advisory Committee - 9 September 2031"
PACK = (FIXTURES / "converted" / "pack.md").read_text("utf8")
UNBROKEN = re.sub(rf"(?m)^#+ (?:Agenda Item \d|{HEAD})\n\n", "", PACK)
FIRST_LINES = {
    "**COAST & COUNTRYSIDE": 1,
    "**UPDATE FROM": 5,
    "**WRENHAVEN DISTRICT SHORELINE": 6,
    "## WRENHAVEN DISTRICT FOOTPATH": 7,
    "**Coast and Countryside Work Plan": None,
}
TITLE_PARAGRAPHS = 8  # no page is shorter
MINUTES = "HARBOUR COMMITTEE\n\nMinutes of the meeting held on 4 June 2030\n\nPresent: Cllrs Ash and Elm\n\n"
MINUTES_HEAD = "Harbour Committee - 4 June 2030"


def paginated(seed):
    """The pack with page ends between its paragraphs, in its sentences and between the rows of its tables."""
    rng = random.Random(seed)
    style = rng.choice(["{}", "**{}**", "### {}"])
    parts, item, length = [], None, 0
    for paragraph in UNBROKEN.split("\n\n"):
        length += 1
        for first_line, number in FIRST_LINES.items():
            if paragraph.startswith(first_line):
                item, length = number, 0
        if item is None or length < TITLE_PARAGRAPHS or rng.random() < 0.75:
            parts.append(paragraph)
            continue
        places = r"\n(?=\w.*\t)" if "\t" in paragraph else r"(?<=[\w ]{60}) (?=[a-z][^*]*$)"
        cut = rng.choice([0, *(match.end() for match in re.finditer(places, paragraph))])
        furniture = [f"Agenda Item {item}"] if rng.random() < 0.5 else []
        if item == 1:
            furniture.append(HEAD)
        parts += [paragraph[:cut].rstrip(" \n"), *map(style.format, furniture), paragraph[cut:]]
    return "\n\n".join(filter(None, parts))


def without_markup(text):
    return re.sub(r"(?m)^#+ |\*\*|</?\w[^<>]*>", "", text)


@cache
def unbroken_facts(write):
    return facts_of(parse_text(write(UNBROKEN)))


@pytest.mark.parametrize("write", [str, without_markup], ids=["markdown", "plain"])
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.extended) for seed in range(1, 6))])
def test_random_page_ends_change_no_fact(seed, write):
    pack = parse_text(write(paginated(seed)))
    assert differences(unbroken_facts(write), facts_of(pack)) == []
    assert not any(HEAD in section.text for section in pack.sections)


@pytest.mark.parametrize("opening", ["", "The Chairman welcomed everyone to the meeting.\n\n"])
def test_a_late_stamp_does_not_split_minutes(opening):
    first = "## Pier\n\nThe Clerk described the repairs to the pier.\n\nResolved: That the pier be let."
    later = "## Lamps\n\nThe Clerk described the lamps on the quay."
    pack = parse_text(f"{MINUTES}{opening}{first}\n\nAgenda Item 4\n\n{MINUTES_HEAD}\n\n{later}")
    assert [(section.kind, section.agenda_item) for section in pack.sections] == [("minutes", "4")]


def test_a_single_running_head_after_a_form_feed_stays_out_of_a_decision():
    pack = parse_text(f"{MINUTES}1. Pier\n\nResolved: That the pier be let to the\n\f{MINUTES_HEAD}\n\nSea Scouts.")
    assert pack.minutes[0].items[0].resolutions[0].text == "That the pier be let to the Sea Scouts."


def test_a_decision_cue_may_start_two_pages():
    items = (
        f"{number}. Berth {number}\n\n\fIt was RESOLVED\n\nThat {verb}.\n\n"
        for number, verb in [(1, "it be let"), (2, "it be sold")]
    )
    assert parse_text(MINUTES + "".join(items)).sections[0].text.count("RESOLVED") == 2


@pytest.mark.parametrize(
    ("names", "foot", "count"),
    [
        (["Ash", "Elm", "Oak"], "Tel 01632 960123", 3),
        (["Ash"] * 3, "Tel 01632 960123", 0),
        (["Ash", "Elm", "Oak"], "Pier survey", 0),
    ],
)
def test_the_telephone_number_of_several_contacts_is_no_running_foot(names, foot, count):
    bodies = (f"The {subject} was closed.\n" * 20 for subject in ("pier", "pond", "park"))
    text = "\f".join(f"{body}\n\n\nAnn {name}\n{foot}\n" for body, name in zip(bodies, names, strict=True))
    assert sum(section.text.count(foot) for section in parse_text(text).sections) == count


@pytest.mark.parametrize(("stamp", "item"), [("5", "5"), ("4", None)])
def test_a_report_without_a_stamp_takes_the_new_item_of_its_appendix(stamp, item):
    report = "# {}\n\nReport of the Clerk\n\n## 1. Purpose\n\nTo describe the state of it to Members.\n\n"
    report += "## 2. Recommendation\n\nThat it be mended before the summer.\n\n"
    appendix = f"Agenda Item {stamp}\n\n# Appendix 1\n\n# Costs\n\nThe work will cost less than it did before."
    pack = parse_text(f"Agenda Item 4\n\n{report.format('Pier Repairs')}{report.format('Pond Repairs')}{appendix}")
    assert [report.agenda_item for report in pack.reports] == ["4", item]


@pytest.mark.parametrize(("top", "column", "papers"), [("", "Lead", 1), ("", "Owner", 2), ("Agenda Item 6", "Lead", 2)])
def test_a_first_stamp_between_tables_with_one_header_starts_no_paper(top, column, papers):
    table = "Action\t{}\tDue\tStatus\nMend the pier\tClerk\tMay\tRed\nLight the quay\tClerk\tJune\tGreen"
    parts = [top, "## Open actions", table.format("Lead"), "Agenda Item 7", "## Other actions", table.format(column)]
    assert len(parse_text("\n\n".join(parts)).sections) == papers


REPORT = "Report to: Harbour Committee\nDate: 4 June 2030\nSubject: Pier Repairs\n\n1. Purpose\n\nTo describe it.\n\n"
ADVICE = "That the boards at the far end of the pier be mended before the summer, as set out in"


@pytest.mark.parametrize(
    ("rest", "kept"),
    [
        (" the plan.\nAppendix 1\nCosts of the work to the pier in May", " the plan."),
        (":\n\nAppendix 1", ": Appendix 1"),
        (" the plan.\n\nAppendix 1 be adopted.", " the plan. Appendix 1 be adopted."),
    ],
)
def test_an_appendix_on_the_same_page_ends_the_recommendations(rest, kept):
    (report,) = parse_text(f"{REPORT}2. Recommendation\n\n{ADVICE}{rest}").reports
    assert " ".join(advice.text for advice in report.recommendations).split() == (ADVICE + kept).split()


@pytest.mark.parametrize(
    ("below", "papers"),
    [
        ("Date Item Lead Officer", 2),
        ("Lead Officer", 1),
        ("Item dates await officer", 1),
        ("Orle Quay Sailing Club", 1),
    ],
)
def test_a_plan_that_lost_its_columns_needs_no_page_of_its_own(below, papers):
    end = f"2. Recommendation\n\n{ADVICE} the plan.\n\nContact Officer: Ann Ash\nTel: 01632 960123\n"
    pack = parse_text(f"{REPORT}{end}Work Programme 2030/31\n{below}\n9 July 2030 Lamps Ben Elm\n")
    assert len(pack.sections) == papers


def test_a_clause_on_the_first_page_does_not_name_the_committee():
    top = "Decision Notice\n\nTaken at Harbour Committee meeting on 4 June 2030\n\n"
    clause = "1.      That the report be noted, and that its advice be sent to the members of the\n"
    pack = parse_text(f"{top}{clause}        Pier Task and Finish Group.\n\f")
    assert [minutes.committee for minutes in pack.minutes] == ["Harbour Committee"]


@pytest.mark.parametrize(("end", "start", "count"), [("P.C.", "in", 1), ("P.C.", "In", 2), ("quay.", "in", 2)])
def test_a_page_may_end_after_an_abbreviation(end, start, count):
    pack = parse_text(f"{MINUTES}1. Pier\n\nThe Clerk wrote to Orle {end}\n\nPage 2\n\n{start} May, as usual.")
    assert len(pack.minutes[0].items[0].paragraphs) == count


@pytest.mark.parametrize(("status", "count"), [("Amber", 3), ("Orle", 2)])
def test_the_last_page_of_an_aligned_table_may_have_one_row(status, count):
    row = "{:8}{:24}{:10}{}\n".format
    text = row("Ref", "Action", "Lead", "Status") + row("1.1", "Mend the pier", "Clerk", "Red")
    text += row("1.2", "Light the quay", "Clerk", "Green") + "\f" + row("1.3", "Clear the pond", "Clerk", status)
    text = text.replace("\n1.1", "\n\nHarbour\n\n1.1")
    assert len(parse_text(text).rag_tables[0].rows) == count


@pytest.mark.parametrize(("above", "count"), [("6. Legal Implications", 3), ("", 0)])
def test_reports_may_end_in_the_same_section(above, count):
    bodies = (f"The {subject} was closed.\n" * 20 for subject in ("pier", "pond", "park"))
    text = "\f".join(f"{body}\n{above}\n\nNone are known.\n" for body in bodies)
    assert sum(section.text.count("None are known.") for section in parse_text(text).sections) == count


@pytest.mark.parametrize("page_end", ["", "\f"])
def test_a_page_number_is_not_recommended(page_end):
    (report,) = parse_text(f"{REPORT}2. Recommendation\n\nThat it be let.\n\nPage 2 of 8\n{page_end}").reports
    assert [advice.text for advice in report.recommendations] == ["That it be let."]
