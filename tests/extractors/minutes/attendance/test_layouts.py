"""Attendance blocks in the layouts that principal councils use. The cases are in layouts.txt."""

import random
import re
from pathlib import Path

import pytest

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.label import label_minutes
from agendaparse.pipeline.checks.readings import check_attendance
from tests.extractors.minutes.attendance.build import expected, minutes_from_diagram, paper_from_diagram, summary

TEXT = Path(__file__).with_name("layouts.txt").read_text(encoding="utf-8")
CASES = dict(case.split("\n", 1) for case in TEXT.split("=== ")[1:])


@pytest.mark.parametrize("name", CASES)
def test_layout(name):
    diagram, people = CASES[name].split("--> ")
    assert summary(minutes_from_diagram(diagram)) == expected(people)


@pytest.mark.sample(every=5)
@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("seed", range(40))
def test_lines_in_any_order_give_only_printed_names(seed):
    generator = random.Random(seed)
    lines = [line for case in CASES.values() for line in case.split("--> ")[0].splitlines()]
    diagram = "\n".join(generator.sample(lines, 25))
    printed = set(re.findall(r"\w+", diagram))
    for one in minutes_from_diagram(diagram).attendance:
        assert set(re.findall(r"\w+", one.person.name)) <= printed


def test_lists_and_numbered_paragraphs_inside_an_item():
    diagram = """#0.    #WELCOME AND APOLOGIES

0.1    Apologies for absence were received from Councillors Hal Box and Ida Moss,
       and for lateness from Councillor Bo Elm.

0.2    Present:

       Ann Ash              Convener
       Bo Elm               Treasurer
"""
    assert summary(minutes_from_diagram(diagram)) == expected(
        "present: Ann Ash* / Bo Elm | apologies: Hal Box / Ida Moss"
    )


def test_apologies_for_lateness_do_not_continue_a_list_of_apologies():
    diagram = """Present: Councillors Ann Ash (Chair), Bo Elm and Cy Fir

#0.    #APOLOGIES

       Apologies were received from Councillor Di Oak.

       Councillor Bo Elm submitted her apologies for lateness.
"""
    assert summary(minutes_from_diagram(diagram)) == expected("present: Ann Ash* / Bo Elm / Cy Fir | apologies: Di Oak")


def test_names_without_a_status_are_kept_as_unaccounted():
    diagram = "Present: Councillors Ann Ash (Chair), Bo Elm and Cy Fir\n\nFootpath walkers: Ida Moss, Mr K Lowe\n"
    roster = label_minutes(paper_from_diagram(diagram).items).attendance
    assert [one.person.name for one in roster.entries] == ["Ann Ash", "Bo Elm", "Cy Fir"]
    assert sorted(roster.unaccounted) == ["Ida Moss", "Mr K Lowe"]


def test_a_clear_winner_leaves_no_doubt():
    roster = label_minutes(paper_from_diagram(CASES["lists side by side"].split("--> ")[0]).items).attendance
    assert (roster.choice.best.name, roster.disputed, roster.unaccounted) == ("rows", [], [])
    assert roster.choice.margin > 1


def test_a_label_that_wraps_in_running_text_is_no_part_of_the_post_before_it():
    diagram = """Present: Ann Ash (Chair), Bo Elm (Secretary), Cy Fir, Di Oak, Eve Yew, Hal
Box (Countryside and Rights of Way Liaison Officer), Members of the
Public: Ida Moss.
"""
    found = [(one.person.name, one.position) for one in minutes_from_diagram(diagram).attendance[-2:]]
    assert found == [("Hal Box", "Countryside and Rights of Way Liaison Officer"), ("Ida Moss", None)]


def test_a_role_or_initials_after_a_name_are_not_unaccounted():
    diagram = "Present   Ann Ash          AA     Bo Elm    BE\n          Cy Fir (HDC) CF         Di Oak    DO\n"
    assert label_minutes(paper_from_diagram(diagram).items).attendance.unaccounted == []


def test_close_readings_that_disagree_on_a_status_are_reported():
    diagram = """Present:     Ann Ash (Chair)                  Guests: Zofia Nowak
             Bo Elm
             Cy Fir
"""
    paper = paper_from_diagram(diagram)
    outline = label_minutes(paper.items)
    assert [one.status for one in outline.attendance.entries] == ["present", "present", "present", "also_present"]
    (warning,) = check_attendance(outline, paper, Context())
    assert (warning.code, warning.counts) == ("attendance-uncertain", {"people": 2})
