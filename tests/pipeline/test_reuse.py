"""Work that one stage has done is not repeated by the next, and its failures are not lost."""

from unittest import mock

import pytest

import agendaparse
from agendaparse.extractors.minutes import label as minutes
from agendaparse.extractors.reports import label as reports
from agendaparse.pipeline import label_front, paper_items
from agendaparse.pipeline.classify import evidence
from agendaparse.pipeline.classify.kinds import resolve_kinds
from agendaparse.split import Paper
from tests.extractors.front_sheets import context, paper_of

MINUTES = """# Minutes of the Harbour Committee held on 4 June 2030
Present: Councillors Ann Ash, Bo Elm and Cy Fir
## 1. Apologies
There were none.
## 2. Pier
RESOLVED that the pier be let.
The meeting closed at 8.15 pm.
""".replace("\n", "\n\n")
AGENDA = """# Elmbury District Council
A meeting of the Harbour Committee will be held on 2 July 2030 at 7 pm.
## Agenda
1. Apologies for Absence
2. Minutes
3. Moorings
""".replace("\n", "\n\n")
REPORT = """# Harbour Plan
Report of: Town Clerk
To: Pier Committee
Date: 4 June 2030
## 1. Purpose
To agree a plan for the harbour.
## 2. Recommendations
2.1 That the plan be adopted.
## 3. Financial implications
There are none.
""".replace("\n", "\n\n")


def test_minutes_that_were_labelled_to_confirm_their_kind_are_not_labelled_again(monkeypatch):
    expected, calls, label = agendaparse.parse_text(MINUTES), [], minutes.label_minutes
    monkeypatch.setattr(evidence, "claims_to_be_minutes", lambda *_: False)
    monkeypatch.setattr(minutes, "label_minutes", lambda *given: calls.append(given) or label(*given))
    assert agendaparse.parse_text(MINUTES) == expected
    assert len(calls) == 1


@pytest.mark.crashes
def test_a_failure_to_match_a_paper_to_its_item_is_reported(monkeypatch):
    monkeypatch.setattr(paper_items, "_by_title_block", lambda *_: 1 / 0)
    pack = agendaparse.parse_text(AGENDA + MINUTES)
    assert "extractor-failed" in [one.code for one in pack.diagnostics]
    assert len(pack.minutes[0].items) == 2


@pytest.mark.parametrize(("module", "name"), [(label_front, "label_front_sheet"), (reports, "label_report")])
def test_a_paper_is_labelled_once_for_the_matcher_and_the_records(module, name):
    text = (
        "Pier Committee, 4 June 2030 at 7pm\nMembers: Cllr Ash (Chair), Cllr Elm\n\n"
        "Agenda\n1. Apologies\n2. Harbour Plan\n\n"
        "Report: Harbour Plan\nAuthor: Town Clerk\nRecommendation: That the plan be adopted."
    )
    with mock.patch.object(module, name, wraps=getattr(module, name)) as label:
        pack = agendaparse.parse_text(text)
    assert (pack.reports[0].agenda_item, len(pack.membership), label.call_count) == ("2", 2, 1)


def reports_kept_from_evidence(**hints):
    paper = paper_of(REPORT, "other")
    paper.kind_probabilities = {"other": 0.6, "report": 0.4}
    for name, value in hints.items():
        setattr(paper, name, value)
    with mock.patch.object(reports, "label_report", wraps=reports.label_report) as label:
        (resolved,), labelled = resolve_kinds([paper], context(), has_agenda=False)
    assert (resolved.kind, label.call_count) == ("report", 1)
    return [report.part.items is resolved.items for report in labelled.reports]


def test_a_report_that_was_labelled_to_find_its_kind_is_kept():
    assert reports_kept_from_evidence() == [True]


@pytest.mark.parametrize("hint", [{"bookmarked": True}, {"listed_title": "Harbour Plan"}])
def test_it_is_not_kept_if_a_title_from_elsewhere_may_change_it(hint):
    assert reports_kept_from_evidence(**hint) == []


def test_it_is_not_kept_if_a_running_head_may_change_it(monkeypatch):
    monkeypatch.setattr(Paper, "running_heads", ["Pier Committee, 4 June 2030"])
    assert reports_kept_from_evidence() == []


def test_a_pack_without_warnings_is_not_copied_for_its_diagnostics(monkeypatch):
    monkeypatch.setattr("agendaparse.pipeline.records.checked", lambda pack, *_, **__: pack)
    with mock.patch("agendaparse.models.pack.pass_on_origins") as pass_on:
        agendaparse.parse_text(REPORT)
    assert pass_on.call_count == 1


def test_it_is_not_kept_if_it_is_a_schedule_with_a_report_for_each_case(monkeypatch):
    monkeypatch.setattr("agendaparse.pipeline.classify.kinds.cases_in", lambda paper: [paper, paper])
    assert reports_kept_from_evidence() == []
