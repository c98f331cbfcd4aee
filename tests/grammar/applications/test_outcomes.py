"""The outcome of an application is that of the main verb."""

import pytest

from agendaparse.grammar.applications.outcomes import is_about_application, read_decision, read_narrative

DECISIONS = {
    "refused": [
        "That approval of the landscaping details be refused.",
        "That the request for the certificate to be varied be rejected.",
        "That the request for a permit to be granted be refused.",
        "That the application to extend the consent granted in 2029 be refused.",
        "That the advice to approve be overturned and consent be refused.",
        "That the recommendation to grant be not accepted, and the application be refused.",
        "That the scheme, deferred at the June meeting, be refused.",
        "That the scheme, which was approved in outline, be refused.",
        "That the application to permit dancing be refused.",
        "That the application to vary the approved plans be refused.",
        "That prior approval is required and is refused.",
        "That the recommendation to refuse be approved.",
        "To accept the officer's recommendation of refusal.",
        "That authority be granted to the Director to refuse permission.",
        "Not to grant the licence.",
        "That the licence not be renewed.",
        "That permission be not granted.",
        "That permission be refused because the barn, if approved, would block the lane.",
        "Refused as a smaller barn was approved nearby.",
        "Permission refused as no sign can be permitted there.",
        "Minded to refuse, contrary to the recommendation for approval.",
        "That, having considered all the options, the application be refused.",
        "That notwithstanding the recommendation the application be refused.",
        "REFUSAL",
    ],
    "granted": [
        "That the application for a refuse store be approved.",
        "That the scheme, refused in 2029, now be approved.",
        "To reject the recommendation to refuse and approve the application.",
        "That the request to defer be refused and permission be granted.",
        "Approved, with authority to refuse if no deed is signed.",
        "Approval subject to the earlier appeal being withdrawn.",
        "That permission be granted and permitted development rights be withdrawn.",
        "That the application, as set out in the report, be approved.",
        "That subject to the conditions in the report the application be approved.",
        "That, having heard the representations, the licence be granted.",
        "That the report be noted and the application approved.",
        "The licence has been granted.",
        "Application to be approved.",
        "To delegate the decision to approve to the Director.",
        "That the Director be authorised to determine the application and grant permission.",
        "That delegated authority be given to issue approval.",
        "That the Committee grants the variation.",
        "That the application for a minor amendment be approved.",
        "That the non-material amendment be approved.",
        "That the grant of planning permission be delegated to the Director.",
    ],
    "deferred": [
        "That, contrary to the officer's recommendation to grant, the item be DEFERRED.",
        "That approval be deferred.",
        "That the decision to grant or refuse be deferred.",
        "To defer, so that reasons for refusal can be drafted.",
        "To hold the pre-determination site visit.",
    ],
    None: [
        "That the Committee does not wish to seek refusal.",
        "That the application be not refused.",
        "That the recommendation to approve be rejected.",
        "That the recommendation to approve be not accepted.",
        "To refuse permission if no deed is signed by May.",
        "Not to serve a counter notice.",
        "That the licence granted in 2029 be revoked.",
        "That the licence granted to Mr Roe be suspended.",
        "That the permit be revoked.",
        "That the reasons for refusal be noted.",
    ],
}


def outcome(stated):
    return stated and stated.outcome


@pytest.mark.parametrize(("text", "expected"), [(text, key) for key, texts in DECISIONS.items() for text in texts])
def test_decisions(text, expected):
    assert outcome(read_decision(text)) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("That the panel considers an application by Oak Inns for a licence to be granted for the Oak.", None),
        ("To determine the application for approval of the layout.", None),
        ("That members decide whether to grant the licence.", None),
        ("Members have these options: a) grant the licence; b) add conditions; c) reject it.", None),
        ("To determine the application. The Sub-Committee may: (a) Grant it. (b) Refuse it.", None),
        ("The Committee may grant the application, refuse it or defer it.", None),
        ("Members can approve the application or defer it for a site visit.", None),
        ("The panel may grant it with any conditions that it thinks fit for the area, or refuse it.", None),
        ("To defer the application, to grant it with conditions or to refuse it.", None),
        ("To refuse or grant or defer the application.", None),
        ("That the application be granted, be refused or be deferred.", None),
        ("That the application be deferred so that officers may grant or refuse it.", "deferred"),
        ("To defer the application until members are ready to grant or refuse it.", "deferred"),
        ("To defer the application for the drains to be agreed or approved.", "deferred"),
        ("To grant permission with power to vary or approve details.", "granted"),
        ("That members consider the objections and grant the licence.", "granted"),
        ("It is recommended that consent be refused.", "refused"),
        ("The scheme is recommended for approval.", "granted"),
    ],
)
def test_recommendations(text, expected):
    assert outcome(read_decision(text, recommending=True)) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Temporary consent approved for a year to vary condition 4.", "granted"),
        ("Consideration deferred for a survey.", "deferred"),
        ("The Sub-Committee decided not to grant the licence.", "refused"),
        ("On being put to the vote the application was refused.", "refused"),
        ("The Chair reported that the application had been withdrawn.", "withdrawn"),
        ("A motion to approve was lost. A motion to refuse was carried.", "refused"),
        ("The Committee adjourned at noon to take advice.", None),
        ("The Committee has decided to GRANT your licence.", "granted"),
        ("Members voted in favour of the recommendation to refuse.", "refused"),
        ("Members voted against the recommendation to grant.", None),
        ("A similar application was refused.", None),
        ("Permission was granted for a barn on the site in 2029.", None),
        ("The Parish Council voted to refuse it.", None),
        ("The agent asked that the application be approved.", None),
        ("The application should be refused.", None),
        ("The application had been deferred at the last meeting.", None),
    ],
)
def test_narrative(text, expected):
    assert outcome(read_narrative(text)) == expected


@pytest.mark.parametrize(
    ("thing", "expected"), [("consent", True), ("Consent Calendar", False), ("consent agenda", False)]
)
def test_routine_business_taken_by_consent_is_no_application(thing, expected):
    assert is_about_application(f"to approve the {thing}") is expected


def test_a_note_that_gives_the_outcome_is_a_clause_of_its_own():
    stated = read_decision("a notice be posted; it being noted that the Council approves this application")
    assert stated.raw == "the Council approves this application"
