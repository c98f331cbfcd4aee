"""An answer that agrees with the rules changes no field of the result, and one that differs changes only its own."""

import pytest

import agendaparse
from agendaparse import Application, Clause, Declaration, Motion, Person, Recommendation, Vote, VoteSide
from agendaparse.model_reader.merge.fields import merged_record
from agendaparse.model_reader.merge.records import completed_applications
from tests.model_reader.samples import MINUTES, MINUTES_ANSWER, parse, records

pytestmark = pytest.mark.extended

PLANNING = """\
# Minutes of the Planning Committee held on 4 March 2031

Apologies: Councillors Di Oak and Ed Yew

Present: Councillors Ann Ash (Chair), Bo Elm MBE and Cy Fir

## 1. Declarations of interest

Councillors Ann Ash and Cy Fir declared a personal interest in item 2 and left the room.

## 2. Planning applications

31/00750/FUL – New porch – 2 Weir Road

No objection.

31/00751/FUL – Two flats – 9 Dock Street

The officers' advice was that it be refused.

RESOLVED that planning permission be granted subject to conditions.

## 3. Rents

Councillor Elm moved, seconded by Councillor Fir, that the rent be £40.

For: Councillors Bo Elm and Cy Fir

Against: Councillor Ann Ash

The motion was CARRIED.

## 4. Bandstand

The Committee approved the new colours.

ACTION: Clerk to order paint by 1 May 2031.
"""


def named(*names):
    return [{"name": f"@{name}"} for name in names]


CHAIR = {"name": "@Ann Ash", "role": "chair", "role_words": "@Chair"}


def planning_answer(outcome="granted"):
    cases = [
        {"reference": "@31/00750/FUL", "site": "@2 Weir Road", "proposal": "@New porch"},
        {"reference": "@31/00751/FUL", "outcome": outcome, "outcome_words": f"@{outcome}"},
    ]
    motion = {
        "text": "@that the rent be £40",
        "mover": "@Elm^moved",
        "seconder": "@Fir^moved",
        "outcome": "carried",
        "outcome_words": "@CARRIED",
        "ayes": {"names": ["@Bo Elm^For:", "@Cy Fir^For:"]},
        "noes": {"names": ["@Ann Ash^Against:"]},
    }
    items = {
        "Declarations of interest": {"declarations": named("Ann Ash^declared", "Cy Fir^declared")},
        "Planning applications": {
            "applications": cases,
            "resolutions": [{"cue": "@RESOLVED", "text": "@that planning ... @conditions"}],
        },
        "Rents": {"motions": [motion]},
        "Bandstand": {
            "narrative_decisions": ["@The Committee approved the new colours"],
            "actions": [{"text": "@Clerk to order paint by 1 May 2031", "owner": "@Clerk"}],
        },
    }
    return {
        "kind": "minutes",
        "attendance": [
            {"status": "present", "status_words": "@Present", "people": [CHAIR, *named("Bo Elm", "Cy Fir")]},
            {"status": "apologies", "status_words": "@Apologies", "people": named("Di Oak", "Ed Yew")},
        ],
        "items": [
            {"number": f"@{number}^{title}", "title": f"@{title}"} | fields
            for number, (title, fields) in enumerate(items.items(), 1)
        ],
    }


AGENDA = """\
# Parks Committee

A meeting will be held on 4 March 2031 at 7 pm

Members: Councillors Ann Ash (Chair), Bo Elm (Labour) and Cy Fir JP

## Agenda

1. Apologies

2. Rents (Pages 3 - 4)

To set the rents.

3. Bandstand
"""
AGENDA_ANSWER = {
    "kind": "agenda",
    "membership": [CHAIR, *named("Bo Elm", "Cy Fir")],
    "agenda": [
        {"number": f"@{number}^{title}", "title": f"@{title}"}
        for number, title in enumerate(["Apologies", "Rents", "Bandstand"], 1)
    ],
}

REPORT = """\
Report to: Planning Committee

Application No: 31/00751/FUL

Site: 9 Dock Street

Proposal: Two flats

Applicant: Dock Homes Ltd

## Recommendation

That planning permission be granted subject to conditions.

## History

A larger scheme was refused.

Contact officer: Flo Box, Planner, flo.box@example.org
"""


def report_answer(outcome="granted"):
    return {
        "kind": "report",
        "recommendations": ["@That planning ... @conditions"],
        "contacts": named("Flo Box"),
        "applications": [{"reference": "@31/00751/FUL", "outcome": outcome, "outcome_words": f"@{outcome}"}],
    }


def warnings_of(pack):
    return [one.message for one in pack.diagnostics if one.code.startswith("model-") and one.severity == "warning"]


@pytest.mark.parametrize(
    ("paper", "answer"),
    [(MINUTES, MINUTES_ANSWER), (PLANNING, planning_answer()), (AGENDA, AGENDA_ANSWER), (REPORT, report_answer())],
    ids=["minutes", "planning", "agenda", "report"],
)
def test_an_answer_that_agrees_changes_nothing(tmp_path, paper, answer):
    pack = parse(paper, answer, tmp_path)
    assert set(pack.sections[0].model.parts) == {name for name, part in answer.items() if isinstance(part, list)}
    assert records(pack) == records(agendaparse.parse(paper.encode(), form="markdown"))
    assert not warnings_of(pack)


@pytest.mark.parametrize(
    ("paper", "answer"), [(PLANNING, planning_answer), (REPORT, report_answer)], ids=["minutes", "report"]
)
def test_opposite_outcomes_of_an_application_give_a_warning(tmp_path, paper, answer):
    (message,) = warnings_of(parse(paper, answer("refused"), tmp_path))
    assert "“31/00751/FUL”: the model reads refused, and the rules read granted" in message


def test_an_outcome_of_an_application_that_both_readers_give_stands(tmp_path):
    answer = planning_answer()
    answer["items"][1]["applications"][1]["outcome_words"] = "@be refused"
    pack = parse(PLANNING, answer, tmp_path)
    assert (pack.minutes[0].item(2).applications[1].outcome, warnings_of(pack)) == ("granted", [])


def test_an_application_keeps_its_whole_decision_under_another_heading(tmp_path):
    answer = planning_answer()
    answer["items"][1]["title"] = "@applications"
    _, flats = parse(PLANNING, answer, tmp_path).minutes[0].item(2).applications
    assert flats.outcome_raw == "planning permission be granted subject to conditions"


ASH = Person(name="Ash", office="Councillor", post_nominals=["JP"], raw="Councillor Ash JP")
BARE_ASH, ELM = Person(name="Ash", raw="Ash"), Person(name="Elm", raw="Elm")


@pytest.mark.parametrize(
    ("answered", "rules", "expected"),
    [
        (Motion(proposer=BARE_ASH), Motion(proposer=ASH, seconder=ELM), Motion(proposer=ASH, seconder=ELM)),
        (
            Motion(proposer=BARE_ASH, seconder=None),
            Motion(proposer=ASH, seconder=ELM, label="A"),
            Motion(proposer=ASH, label="A"),
        ),
        (Application(site="Quay"), Application(outcome_raw="Support"), Application(site="Quay", outcome_raw="Support")),
        (Motion(seconder=ELM), Motion(seconder=ASH), Motion(seconder=ELM)),
        (
            Declaration.model_construct({"person"}, person=BARE_ASH, kind="pecuniary", items=("2",), withdrew=True),
            Declaration(person=ASH, withdrew=False),
            Declaration(person=ASH, kind="pecuniary", items=["2"], withdrew=False),
        ),
        (
            Vote(ayes=VoteSide(people=[ELM, BARE_ASH])),
            Vote(ayes=VoteSide(people=[ASH])),
            Vote(ayes=VoteSide(people=[ELM, ASH])),
        ),
        (
            Application(outcome="refused", outcome_raw="Refuse"),
            Application(site="Quay", outcome="granted", outcome_raw="Permit"),
            Application(site="Quay", outcome="refused", outcome_raw="Refuse"),
        ),
        (
            Recommendation(text="Let it", lead_in="Please"),
            Recommendation(text="Let it (a) now", to="Cabinet", clauses=[Clause(label="a", text="now")]),
            Recommendation(text="Let it", to="Cabinet", lead_in="Please"),
        ),
    ],
)
def test_a_record_that_differs_keeps_the_values_that_are_still_true(answered, rules, expected):
    assert merged_record(answered, rules) == expected


@pytest.mark.parametrize(("reference", "applicant"), [(None, "Ms Roe"), ("31/04 12/F", "Ms Roe"), ("31/0413/F", None)])
def test_applications_on_one_site_differ_only_if_their_references_do(reference, applicant):
    rules = [Application(reference="31/0412/F", site="Quay", applicant="Ms Roe")]
    assert completed_applications([Application(reference=reference, site="Quay")], rules)[0].applicant == applicant
