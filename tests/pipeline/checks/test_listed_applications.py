"""The warnings for applications that minutes list, but that are in no record."""

import pytest

import agendaparse
from agendaparse.corrections import Change, correct
from agendaparse.models import Application
from agendaparse.pipeline.checks.completeness import check_completeness
from tests.model_reader.samples import parse

MINUTES = """# Wickmere Parish Council

Minutes of the meeting held on 7 May 2031

Present: Councillors Ann Roe (Chair) and Bo Lee

## 1. Apologies

There were none.

## 2. {title}

{body}

## 3. Urgent business

None.
"""
NUMBERED = "31/00412/FUL Erection of a porch at 4 Mill Lane"
UNNUMBERED = "Two storey side extension for the new owners"


def warnings(body, *applications, title="Planning"):
    """The warnings if the minute has just these applications, as after a correction or a model's answer."""
    pack = agendaparse.parse_text(MINUTES.format(title=title, body=body))
    items = tuple(item.model_copy(update={"applications": applications}) for item in pack.minutes[0].items)
    changed = pack.model_copy(update={"minutes": (pack.minutes[0].model_copy(update={"items": items}),)})
    return [found for found in check_completeness(changed) if found.code == "application-unclaimed"]


def test_works_without_a_clear_site_raise_the_flag():
    pack = agendaparse.parse_text(MINUTES.format(title="Planning", body=UNNUMBERED))
    (warning,) = (found for found in pack.diagnostics if found.code == "application-unclaimed")
    assert UNNUMBERED in warning.message
    assert warning.where
    assert pack.quality.needs_review


@pytest.mark.parametrize(
    ("title", "body", "count"),
    [
        ("Planning", NUMBERED, 1),
        ("Reports", f"(a) {NUMBERED}", 1),
        ("Reports", f"The Clerk read these decisions: {NUMBERED}", 1),
        ("Reports", "31/00412/FUL\n\nErection of a porch", 1),
        ("Reports", f"{NUMBERED}\n\n{NUMBERED}", 1),
        ("Planning", f"Ms Roe - {UNNUMBERED}", 1),
        ("Planning", f"{UNNUMBERED}\n\nConversion of the old dairy", 2),
        ("Planning", "Ms Roe - Const. of 2 dwellings and demolition of a barn", 1),
        ("Reports", UNNUMBERED, 0),
        ("Reports", "Renewal of 31/00412/FUL for a new dwelling", 0),
        ("Reports", "(31/00412/FUL) Erection of a porch", 0),
        ("Reports", "31/00412/FUL was mentioned in a letter.", 0),
        ("Reports", f"Appeal: {NUMBERED}", 0),
        ("Reports", "31/00412/ENF Erection of a fence", 0),
        ("Planning", f"Enforcement - {UNNUMBERED}", 0),
        ("Planning", "The proposed dwelling would be too high.", 0),
        ("Planning", "Demolition of the wall would harm the street", 0),
        ("Planning", "Local Plan - 200 dwellings", 0),
        ("Planning", "The dormer overlooks 6 Mill Lane", 0),
        ("Planning", "Extension too close to the boundary", 0),
        ("Planning", "Two new dwellings have been built.", 0),
        ("Planning", "Two new dwellings have been approved.", 1),
        ("Planning", f"Object for these reasons:\n\nOverbearing extension\n\n{NUMBERED}\n\nNoted\n\n{UNNUMBERED}", 2),
        ("Planning", f"Appeals\n\n{UNNUMBERED}\n\nNew applications\n\nConversion of the old dairy", 1),
        ("Planning applications decided under delegated powers", UNNUMBERED, 0),
        ("Planning", "Erection of a bus shelter", 0),
        ("Highways", "TRO/2031/0412 Mill Lane - 30mph extension", 0),
        ("Finance", "INV/31/0412 Replacement windows £450.00", 0),
        ("Applications for grants", "Village Hall - replacement windows", 0),
        ("Reports", "These came late.\n\n31/00412/FUL", 1),
        ("Reports", "These came late.\n\n2031/0412", 0),
        ("Planning", "Cllr Storey will look at the verge.", 0),
    ],
)
def test_each_entry_that_is_in_no_record_has_a_warning(title, body, count):
    assert len(warnings(body, title=title)) == count


@pytest.mark.parametrize(
    ("body", "application"),
    [
        (NUMBERED, Application(reference="31/00412/FUL")),
        (NUMBERED, Application(site="4 Mill Lane", proposal="Erection of a porch")),
        ("31/00412/FUL: 30/00645/D\n\nNew owner's porch", Application(reference="31/00412/FUL", proposal="New owner")),
        (UNNUMBERED, Application(proposal="Two storey side extension")),
        ("Erection of a porch at 4 Mill Lane", Application(site="4 Mill Lane")),
    ],
)
def test_a_record_for_the_entry_clears_its_warning(body, application):
    assert warnings(body, application) == []


@pytest.mark.parametrize(("known", "count"), [("K/31400", 1), ("31/00400/FUL", 0)])
def test_a_number_like_that_of_another_application_is_a_reference(known, count):
    assert len(warnings("K/31412\n\nCertificate for the use of a barn", Application(reference=known))) == count


def test_the_same_works_at_another_site_do_not_clear_it():
    assert warnings(NUMBERED, Application(site="9 Ash Road", proposal="Erection of a porch"))


def test_a_resolution_to_recommend_approval_is_no_lost_outcome():
    pack = agendaparse.parse_text(MINUTES.format(title="Planning", body=f"{NUMBERED}\n\nRESOLVED: Recommend approval"))
    assert pack.minutes[0].items[1].applications[0].outcome_raw == "Recommend approval"
    assert "application-unclaimed" not in {found.code for found in pack.diagnostics}


def test_a_correction_clears_the_warning_for_its_entry_only():
    pack = agendaparse.parse_text(MINUTES.format(title="Planning", body=f"{UNNUMBERED}\n\nConversion of the old dairy"))
    added = Change(
        action="add",
        path="minutes[0].items[1].applications",
        value={"proposal": UNNUMBERED},
        record={"title": "Planning"},
    )
    (warning,) = (found for found in correct(pack, [added]).diagnostics if found.code == "application-unclaimed")
    assert "old dairy" in warning.message


def test_a_models_answer_clears_the_warning_for_its_entry_only(tmp_path):
    text = MINUTES.format(title="Planning", body="Side extension behind the forge\n\nConversion of the old dairy")
    item = {
        "number": "@2^2. Planning",
        "title": "@Planning^2. Planning",
        "applications": [{"site": "@the forge", "proposal": "@Side extension"}],
    }
    others = [{"number": "@1^1. Apol", "title": "@Apologies"}, {"number": "@3^3. Urgent", "title": "@Urgent business"}]
    before = [found for found in agendaparse.parse_text(text).diagnostics if found.code == "application-unclaimed"]
    assert len(before) == 2
    pack = parse(text, {"kind": "minutes", "items": [others[0], item, others[1]]}, tmp_path)
    (warning,) = (found for found in pack.diagnostics if found.code == "application-unclaimed")
    assert "old dairy" in warning.message


def test_a_planning_authority_may_list_applications_that_it_does_not_decide():
    text = MINUTES.format(title="Planning", body=UNNUMBERED).replace("Parish Council", "Borough Council")
    assert "application-unclaimed" not in {found.code for found in agendaparse.parse_text(text).diagnostics}
