"""Which parts of an answer are taken, and when the result is flagged."""

from copy import deepcopy

import pytest

import agendaparse
from agendaparse import models
from agendaparse.model_reader.merge.records import completed_applications
from agendaparse.model_reader.merge.starts import merge_starts
from agendaparse.models import Application
from agendaparse.pipeline import records
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.pipeline.split import split_at, split_pack
from agendaparse.readers import read
from tests.model_reader.samples import MINUTES, MINUTES_ANSWER, codes, parse
from tests.readers.pdf.build import text
from tests.readers.small_pdf import make_pdf

pytestmark = pytest.mark.extended


def statuses(pack):
    return {one.person.name: one.status for one in pack.minutes[0].attendance}


def severities(pack, code):
    return [one.severity for one in pack.diagnostics if one.code == code]


def with_people(*lists):
    return MINUTES_ANSWER | {"attendance": [*MINUTES_ANSWER["attendance"], *lists]}


def test_a_part_that_fails_a_check_is_taken_and_flagged(tmp_path):
    paper = MINUTES.replace("## 3. The bandstand", "The talk turned to 7 - The bandstand") + "\n5 boards are loose.\n"
    answer = deepcopy(MINUTES_ANSWER)
    answer["items"][2]["number"] = "@7^The talk"
    pack = parse(paper, answer, tmp_path)
    assert [item.number for item in pack.minutes[0].items] == ["1", "2", "7"]
    assert "minute-number-gap" in pack.quality.reasons


@pytest.mark.parametrize("label", [None, "[3] Officers"], ids=["no label", "invented label"])
def test_a_list_of_people_needs_no_label(tmp_path, label):
    paper = MINUTES.replace("## 1.", "Ed Yew, Flo Box, Gus Bay\n\n## 1.")
    people = [{"name": f"@{name}"} for name in ("Ed Yew", "Flo Box", "Gus Bay")]
    pack = parse(paper, with_people({"status": "officer", "status_words": label, "people": people}), tmp_path)
    assert list(statuses(pack).values()) == [*["present"] * 3, "apologies", *["officer"] * 3]
    assert "model-rejected" not in codes(pack)


def test_absence_needs_printed_words(tmp_path):
    pack = parse(f"{MINUTES}\nEd Yew\n", with_people({"status": "absent", "people": [{"name": "@Ed Yew"}]}), tmp_path)
    assert "Ed Yew" not in statuses(pack)
    assert codes(pack) == ["model-misquoted"]


@pytest.mark.parametrize(("invented", "code"), [(2, "model-misquoted"), (9, "model-rejected")])
def test_invented_names_cost_only_themselves_unless_they_are_most(tmp_path, invented, code):
    people = [{"name": f"[3] Zed {letter}"} for letter in "ABCDEFGHI"[:invented]]
    pack = parse(MINUTES, with_people({"status": "present", "status_words": "@Present", "people": people}), tmp_path)
    assert (list(statuses(pack)), codes(pack)) == (["Ann Ash", "Bo Elm", "Cy Fir", "Di Oak"], [code])
    assert ("attendance" in pack.sections[0].model.parts) == pack.quality.needs_review == (code == "model-misquoted")


def test_a_heading_that_is_mostly_invented_changes_nothing(tmp_path):
    answer = MINUTES_ANSWER | {"council": "[1] Atlantis", "date": "[1] 9 May 1999", "committee": "@The Clerk"}
    pack = parse(MINUTES, answer, tmp_path)
    assert (pack.minutes[0].committee, codes(pack)) == ("Parks Committee", ["model-rejected"])


@pytest.mark.parametrize("severity", ["warning", "info"], ids=["sure", "flagged"])
def test_a_disagreement_with_a_flagged_part_is_info(tmp_path, severity):
    """The rules flag their items if a cue has no resolution."""
    paper = MINUTES.replace("RESOLVED that the bandstand", "Upshot: the bandstand")
    if severity == "info":
        paper += "\nHands were then raised, and after this it was, with 2 in favour and so on, RESOLVED\n"
    answer = deepcopy(MINUTES_ANSWER)
    answer["items"][2]["resolutions"] = [{"cue": "@Upshot", "text": "@the bandstand be painted."}]
    assert agendaparse.parse(paper.encode(), form="markdown").quality.needs_review == (severity == "info")
    assert severities(parse(paper, answer, tmp_path), "model-disagrees")[0] == severity


def test_a_fuller_name_of_the_chair_is_no_contradiction(tmp_path):
    answer = deepcopy(MINUTES_ANSWER)
    answer["attendance"][0]["people"][0]["name"] = "@Ash"
    assert not parse(MINUTES, answer, tmp_path).quality.needs_review


def test_the_rules_doubt_about_a_replaced_part_is_dropped(tmp_path):
    paper = MINUTES.replace("CARRIED by 2 votes to 1.", "LOST.\n\nThe motion was CARRIED.")
    reasons = agendaparse.parse(paper.encode(), form="markdown").quality.reasons
    assert "motion-outcome-conflict" in reasons
    answer = deepcopy(MINUTES_ANSWER)
    answer["items"][1]["motions"][0] |= {"ayes": None, "noes": None}
    assert "motion-outcome-conflict" not in parse(paper, answer, tmp_path / "all").quality.reasons
    assert "motion-outcome-conflict" in parse(paper, answer | {"items": None}, tmp_path / "some").quality.reasons


def test_agreement_on_a_title_settles_the_rules_doubt(tmp_path, monkeypatch):
    doubt = agendaparse.Diagnostic(code="title-block-uncertain", message="Another reading is about as likely.")
    monkeypatch.setattr(records, "check_readings", lambda *given: [doubt])
    paper = (
        "Report to: Cabinet\n\nDate: 4 March 2031\n\nSubject: The pier\n\n## Recommendation\n\nThat the pier be let.\n"
    )
    answer = {"kind": "report", "recommendations": ["@That the pier be let."]}
    assert doubt in parse(paper, answer, tmp_path / "silent").diagnostics
    assert doubt not in parse(paper, answer | {"title": "@The pier"}, tmp_path / "agrees").diagnostics


@pytest.mark.parametrize("silent_on", [None, "motions", "resolutions"])
def test_a_resolution_names_its_motion(tmp_path, silent_on):
    paper = MINUTES.replace("## 3.", "RESOLVED that the rent be £40 from 1 October.\n\n## 3.")
    answer = deepcopy(MINUTES_ANSWER)
    cue = "RESOLVED that the rent"
    answer["items"][1]["resolutions"] = [{"cue": f"@RESOLVED^{cue}", "text": f"@that the^{cue} ... @October.^{cue}"}]
    answer["items"][1].pop(silent_on, None)
    assert [one.motion_index for one in parse(paper, answer, tmp_path).minutes[0].decisions()] == [None, 0, None]


def test_a_resolution_keeps_the_motion_that_an_answer_omits(tmp_path):
    paper = MINUTES.replace("## 3.", "RESOLVED that the rent be £40 from 1 October.\n\n## 3.")
    answer = deepcopy(MINUTES_ANSWER)
    answer["items"][1]["motions"] = []
    assert parse(paper, answer, tmp_path).minutes[0].item(2).resolutions[0].motion_index == 0


def test_the_rules_do_not_run_again_for_an_unchanged_split(tmp_path, monkeypatch):
    calls, label = [], records.label_pack
    monkeypatch.setattr(records, "label_pack", lambda *given: calls.append(given) or label(*given))
    assert parse(MINUTES, MINUTES_ANSWER, tmp_path).sections[0].model.parts
    assert len(calls) == 1


def test_a_new_start_leaves_the_structure_of_other_papers():
    lines = [line.lstrip("# ").replace("£", "") for line in MINUTES.splitlines() if line]
    pages = [lines, ["Hedges"], ["Ditches"]]
    pdf = make_pdf(*("".join(text(one, y=760 - 40 * n) for n, one in enumerate(page)).encode() for page in pages))
    first = split_at(split_pack(lay_out_pack(read(pdf))), {(1, 0): "minutes", (2, 0): "other"})
    before = records.read_papers(first)
    after = records.read_papers(split_at(first, {(1, 0): "minutes", (2, 0): "other", (3, 0): "other"}), before.labelled)
    assert len(after.pack.sections) == 3
    assert after.labelled.minutes[0][1] is before.labelled.minutes[0][1]


def test_the_models_applications_keep_the_rules_applicants():
    ours = [Application(reference="31/0412/F"), Application(site="9 Ash Road"), Application(site="Fernlea")]
    rules = [
        Application(site="9 Ash Road", applicant="Mr Lee"),
        Application(reference="31/0412/F", site="Quay", applicant="Ms Roe"),
    ]
    assert [case.applicant for case in completed_applications(ours, rules)] == ["Ms Roe", "Mr Lee", None]


@pytest.mark.parametrize(
    ("first_page", "answered", "expected"),
    [
        ({}, {1: "report"}, [1]),
        ({"reports": [models.Report(author="Clerk")]}, {1: "report"}, [1]),
        ({}, {1: "report", 2: "report"}, [1, 2]),
        ({}, {1: "appendix"}, [1, 2]),
        ({"reports": [models.Report(title="Ferry")]}, {1: "report"}, [1, 2]),
        ({"agenda": [models.AgendaItem(title="Ferry")]}, {1: "report"}, [1, 2]),
        ({"minutes": [models.Minutes(items=[models.MinuteItem()])]}, {1: "report"}, [1, 2]),
    ],
)
def test_a_paper_may_start_on_the_page_before_if_that_has_no_business_of_its_own(first_page, answered, expected):
    def paper(**fields):
        return models.AgendaPack.model_construct(sections=[models.Section.model_construct(kind="report")], **fields)

    advice = models.Recommendation(text="That it be let.", where=[models.Where(page=2)])
    rules = {1: paper(**first_page), 2: paper(reports=[models.Report(title="Pier", recommendations=[advice])])}
    assert sorted(merge_starts(answered, rules)) == expected
