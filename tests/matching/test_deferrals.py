"""Whether a meeting put off an item itself."""

import json

import pytest

import agendaparse
from agendaparse import AgendaPack, Application, MinuteItem, Motion, Resolution
from agendaparse.corrections import correct
from agendaparse.matching.deferrals import are_deferred, reads_as_deferred
from agendaparse.models import ResolutionClause
from tests.archive.papers import minutes
from tests.corrections.changes import change
from tests.model_reader import samples

DEFERRED = "RESOLVED that the item be deferred."


def parsed(text, title="Pier Lease"):
    paper = minutes((title, text))
    return agendaparse.parse(paper.encode(), form="markdown")


@pytest.mark.parametrize(
    ("text", "is_deferred"),
    [
        (DEFERRED, True),
        ("RESOLVED that the report be noted.\n\nRESOLVED to postpone the sale.", True),
        ("RESOLVED that:\n\n(a) a survey be made; and\n\n(b) the decision be deferred until May.", True),
        ("RESOLVED that:\n\n(a) a survey be made; and\n\n(b) the painting be deferred until May.", False),
        ("RESOLVED that:\n\n(a) the lease be approved; and\n\n(b) the decision be deferred until May.", False),
        ("RESOLVED that:\n\n(a) the report be noted; and\n\n(b) the sale be deferred until May.", True),
        ("RESOLVED that the item be deferred so that:\n\n(a) a survey is made; and\n\n(b) we ask tenants.", True),
        ("RESOLVED that the rent, deferred from March, be £40.", False),
        ("RESOLVED that the rent, which had been deferred, be £40.", False),
        ("RESOLVED that the meeting be adjourned for ten minutes.", False),
        ("RESOLVED that it be noted that the regatta was postponed.", False),
        ("Deferred to the next meeting.", True),
        ("In the absence of the surveyor this will therefore be deferred until June.", True),
        ("The Committee deferred a decision on this matter.", True),
        ("The lease renewal was deferred to the next meeting.", True),
        ("The new bench was deferred to the next meeting.", False),
        ("RESOLVED to reject the request to defer.", False),
        ("The regatta has been postponed until June.", False),
        ("This item was deferred at the last meeting. Members asked about the rent.", False),
        ("Councillor Ash asked whether this could wait, and it was deferred by the tenant.", False),
        ("Gates – It was agreed to defer this item.\n\nRoof – The Clerk has written.", False),
        ("Item deferred – awaiting quotes.", True),
        ("No quotes had come in – deferred to next meeting.", True),
        ("Deferred to next meeting.\n\nAction: Clerk to obtain quotes.", True),
        ("Owing to lack of time the item was deferred without discussion.", True),
        ("The Chair said that this item had been deferred to July.", True),
        ("Members voted to defer the item.", True),
        ("The Chair deferred the item to July.", True),
        ("The presentation was postponed.", True),
        ("It was postponed to the next meeting.", True),
        ("The item was deferred by the Committee.", True),
        ("Cllr Ash asked about the rent and the matter was deferred to July.", True),
        (
            "Members raised these points:\n\n• The rent is low.\n\n• The roof leaks.\n\nThe item was deferred to July.",
            True,
        ),
        ("It was agreed that the Clerk would get three quotes.\n\nThe matter was deferred until July.", True),
        ("RESOLVED to obtain a survey.\n\nRESOLVED to defer the lease until July.", True),
        ("RESOLVED that the lease be approved.\n\nThe matter was deferred until July.", False),
        ("The fete was discussed. It was postponed because of rain.", False),
        ("The Chair closed the debate and adjourned for ten minutes.", False),
        ("This item was deferred at the March meeting. Members discussed it at length.", False),
        ("This item had been deferred for a survey. Members discussed it at length.", False),
        ("The application was deferred by the District Council.", False),
        ("Cllr Ash said that the item should be deferred.", False),
        ("Cllr Ash asked that the item be deferred.", False),
        ("The printing of the report was postponed.", False),
        ("The Clerk has written. • The gates were mended. • The roof leaks. This item was deferred.", False),
        ("a. The gates were mended. b. The roof leaks. Postponed until March.", False),
    ],
)
def test_only_the_item_itself_counts(text, is_deferred):
    assert [item.deferred for item in parsed(text).minutes[0].items if not item.level] == [False, is_deferred, False]


@pytest.mark.parametrize(
    ("text", "is_deferred"),
    [
        ("This item was deferred.", True),
        (DEFERRED, True),
        ("A letter about the bench was read.\n\nThe matter was deferred.", False),
        (f"A letter was read.\n\nAnother was about the bench.\n\n{DEFERRED}", False),
    ],
)
def test_a_standing_item_is_not_deferred_with_one_of_its_matters(text, is_deferred):
    assert parsed(text, "Correspondence").minutes[0].items[1].deferred is is_deferred


@pytest.mark.parametrize(
    ("outcomes", "is_deferred"),
    [
        (["deferred"], True),
        (["deferred", "deferred"], True),
        (["deferred", "granted"], False),
        (["deferred", None], False),
    ],
)
def test_all_applications_must_be_deferred(outcomes, is_deferred):
    item = MinuteItem(applications=[Application(outcome=outcome) for outcome in outcomes])
    assert reads_as_deferred(item) is is_deferred


@pytest.mark.parametrize(
    ("title", "text", "is_deferred"),
    [
        ("Minutes", "They were not ready. This item was deferred to July.", True),
        ("Matters Arising from the Minutes", "The bench is broken. The matter was deferred to July.", False),
        ("Correspondence", "Bus survey – This item was deferred to July.", False),
        ("Correspondence", "RESOLVED to reply.\n\nA bench was offered.\n\nThe matter was deferred until July.", False),
        ("Ideas for the Meeting in May", "RESOLVED to mow.\n\nRESOLVED to defer the mural to a later meeting.", False),
    ],
)
def test_the_title_shows_whether_an_item_has_one_matter(title, text, is_deferred):
    assert parsed(text, title).minutes[0].items[1].deferred is is_deferred


@pytest.mark.parametrize(
    ("title", "decision", "is_deferred"),
    [
        ("Playground", "that payment of the invoice be deferred until the gate is fixed", False),
        ("Playground", "to defer paying the playground invoice until the gate is fixed", False),
        ("Playground", "that the ceilidh be postponed until May", False),
        ("Playground", "that the planting be deferred until the autumn", False),
        ("Payment of the Mowing Invoice", "that payment be deferred until the work is checked", True),
        ("Playground", "that the swings be deferred to the next meeting", True),
        ("Playground", "to defer until the quotes are in", True),
        ("Playground", "that the choice of a contractor be deferred", True),
        ("Finance", "to defer the precept until January", True),
        ("Bus Shelter", "that the project be deferred", True),
        ("Hall Charges", "that any increase be deferred for further information", True),
        ("Grant to the Scouts", "that payment be deferred to the next meeting", True),
        ("Grant to the Scouts", "that payment of the grant be deferred until the hut is built", False),
        ("Loan", "that the loan repayments be deferred for a year", False),
    ],
)
def test_a_formal_decision_may_put_off_something_else(title, decision, is_deferred):
    assert parsed(f"RESOLVED {decision}.", title).minutes[0].items[1].deferred is is_deferred


def test_a_deferred_motion_defers_its_item():
    assert reads_as_deferred(MinuteItem(motions=[Motion(outcome="deferred")]))


def test_an_item_is_not_deferred_if_another_of_its_parts_was_decided():
    part = MinuteItem(deferred=True)
    assert are_deferred([MinuteItem(title="Seafront"), part])
    assert not are_deferred([MinuteItem(resolutions=[Resolution(text="that it be let")]), part])


def test_a_part_that_was_only_noted_leaves_its_item_deferred():
    noted = MinuteItem(resolutions=[Resolution(kind="noted", text="that the survey be noted")])
    assert are_deferred([noted, MinuteItem(deferred=True)])


def deferred_items(pack):
    items = pack.to_frame("items")
    return list(items[items.deferred].title)


def test_older_json_does_not_say_but_its_archive_does():
    stored = json.loads(parsed(DEFERRED).model_dump_json()) | {"schema_version": "1.10"}
    for item in stored["minutes"][0]["items"]:
        del item["deferred"]
    pack = AgendaPack.model_validate(stored)
    assert pack.minutes[0].items[1].deferred is None
    assert deferred_items(pack) == ["Pier Lease"]


def test_a_correction_of_the_field_reaches_the_archive():
    pack = parsed(DEFERRED)
    fix = change("correct", "minutes[0].items[1].deferred", read=True, value=False, record={"title": "Pier Lease"})
    assert deferred_items(pack) == ["Pier Lease"]
    assert deferred_items(correct(pack, [fix])) == []


def test_the_field_follows_a_corrected_decision():
    pack = parsed(DEFERRED)
    decision = pack.minutes[0].items[1].resolutions[0]
    path = "minutes[0].items[1].resolutions[0].text"
    fix = change("correct", path, read=decision.text, value="that it be let.", record={"text": decision.text})
    assert correct(pack, [fix]).minutes[0].items[1].deferred is False


def test_the_field_follows_the_decision_that_a_model_read(tmp_path):
    resolutions = [{"cue": "@The upshot", "text": "@that the sale be postponed."}]
    items = [
        *samples.MINUTES_ANSWER["items"],
        {"number": "@4^4. Seafront", "title": "@Seafront", "resolutions": resolutions},
    ]
    text = f"{samples.MINUTES}\n## 4. Seafront\n\nThe upshot: that the sale be postponed.\n"
    pack = samples.parse(text, samples.MINUTES_ANSWER | {"items": items}, tmp_path)
    assert [item.deferred for item in pack.minutes[0].items] == [False, False, False, True]


def test_the_displays_mark_a_deferred_item():
    pack = parsed(DEFERRED)
    assert "Pier Lease (deferred)" in pack._repr_html_()
    assert "Pier Lease · deferred" in pack.minutes[0].items[1]._repr_html_()


def test_a_clause_with_only_a_label_is_passed_over():
    clauses = [ResolutionClause(label="a", text=""), ResolutionClause(label="b", text="the item be deferred.")]
    decision = Resolution(kind="resolved", text="that (a) (b) the item be deferred.", clauses=clauses)
    assert reads_as_deferred(MinuteItem(number="4", title="Pier", resolutions=[decision]))
