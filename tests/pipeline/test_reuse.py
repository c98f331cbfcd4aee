"""Work that one stage has done is not repeated by the next, and its failures are not lost."""

from unittest import mock

import pytest

import agendaparse
from agendaparse.extractors.minutes import label as minutes
from agendaparse.extractors.reports import label as reports
from agendaparse.pipeline import label_front, paper_items
from agendaparse.pipeline.classify import evidence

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
