# ruff: noqa: E501  (one example per line)
"""The wording of a motion that is printed apart from its movers."""

import pytest

from agendaparse.document import Block
from agendaparse.extractors.common.context import Context
from tests.extractors.minutes.build import minutes_of, paper_of, read_minutes
from tests.extractors.minutes.debate.build import MOTION, OPENING, motions_of, summary, typed_minute
from tests.extractors.minutes.samples import FOUR_MEMBERS, INITIALS_KNOWN, PREAMBLE, TOWN_COUNCIL


def motion_texts(text: str) -> list[tuple[str, str | None, str | None]]:
    """Kind, words and outcome of each motion."""
    items = minutes_of(f"{INITIALS_KNOWN}{text}\n**2. ROADS**\nNothing.").items
    return [(motion.kind, motion.text, motion.outcome) for motion in items[0].motions]


def test_the_wording_of_an_amendment_is_all_its_fields():
    fields = "Purpose:\n“Paint the pier.”\nAmount:\n“£900”"
    _, amendment = motions_of(f"{MOTION}Councillor Fir moved and Councillor Oak seconded this amendment:\n{fields}")
    assert amendment.text == "Purpose: “Paint the pier.” Amount: “£900”"


def test_struck_words_are_kept_separately():
    paper = paper_of(
        PREAMBLE
        + "**1. Boat**\nMr Ash proposed and Mr Elm seconded the following amendment:\n“Council is asked to buy a boat”\n"
        "**2. Trees**\nNone.\n"
    )
    quoted = next(b for b in paper.items if isinstance(b, Block) and b.text.startswith("“"))
    quoted.struck = ("red",)
    ctx = Context()
    motion = read_minutes(paper, ctx).items[0].motions[0]
    assert (motion.text, motion.struck) == ("Council is asked to buy a boat", ("red",))
    assert [(d.code, "“red”" in d.message) for d in ctx.diagnostics] == [("struck-text-removed", True)]


def test_the_decision_completes_the_movers_sentence():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. FINANCE**\nMoved by Councillor Beech\nSeconded by Councillor Elm and\n",
                         "**RESOLVED - that the accounts be paid.**\n**ACTION BY: A Dell, Chief Executive**\n",
                         "**2. ROADS**\nNothing was reported.\n**NO ACTION**")  # fmt: skip
    item = minutes.items[0]
    (motion,), (resolution,), (action,) = item.motions, item.resolutions, item.actions
    assert motion.text == resolution.text == "that the accounts be paid."
    assert (motion.proposer.name, motion.seconder.name, motion.outcome) == ("Beech", "Elm", "carried")
    assert (action.owner, action.text) == ("A Dell, Chief Executive", "RESOLVED - that the accounts be paid.")
    assert not minutes.items[1].actions


def test_a_motion_moved_in_its_heading():
    minutes = minutes_of(
        TOWN_COUNCIL,
        FOUR_MEMBERS,
        "**1. Apologies**\nNone.\n**2. Notice of Motion proposed by Councillor Beech, seconded by Councillor Elm**\n",
        "“That this Council buys a pond.”\nCouncillor Beech proposed, and Councillor Elm seconded, the motion.\n"
        "11 Members voted For, 2 Members voted Against, 1 Member Abstained.\nThe Mayor declared the motion carried.",
    )
    (motion,) = minutes.items[1].motions
    assert (motion.text, motion.proposer.name, motion.outcome) == ("That this Council buys a pond.", "Beech", "carried")
    assert (motion.vote.ayes.count, motion.vote.noes.count, motion.vote.abstentions.count) == (11, 2, 1)


def test_a_long_quotation_is_the_wording_of_its_motion() -> None:
    lost = "On being put to the vote the motion was lost."
    closed = f"“This Council resolves to:\n- plant trees.\n- cut none.”\n{lost}"
    forgotten = f"“This Council notes that trees are few.\nThis Council resolves to:\na. ask for more.\n{lost}"
    found = motion_texts(
        f"Councillor Ash proposed, and Councillor Elm seconded the motion that {closed}\n"
        f"Councillor Fir proposed, and Councillor Oak seconded the motion that\n{forgotten}"
    )
    assert found == [
        ("original", "This Council resolves to: • plant trees. • cut none.", "lost"),
        ("original", "This Council notes that trees are few. This Council resolves to: a. ask for more.", "lost"),
    ]


def test_minutes_that_are_motions_headed_by_their_movers() -> None:
    minutes = minutes_of(
        "**PRESENT: Mayor Ann Ash and Councillors Ben Elm, Cy Fir and Di Oak**\n"
        "**R2032-14 B. Elm, C. Fir:**\nThat the minutes be adopted as published. Carried.\n"
        "**R2032-15 C. Fir, D. Oka:**\nTHAT we pass By-Law 9.\nRead a third time. Defeated.\n"
        "**R2032-16 D. Oak, B. Elm:**\nThat we pay £14 Carried."
    )
    assert [(item.number, item.title) for item in minutes.items] == [(f"R2032-{n}", None) for n in (14, 15, 16)]
    motions = [motion for item in minutes.items for motion in item.motions]
    assert [(motion.text, motion.outcome) for motion in motions] == [
        ("That the minutes be adopted as published.", "carried"),
        ("THAT we pass By-Law 9. Read a third time.", "lost"),
        ("That we pay £14", "carried"),
    ]
    assert [(m.proposer and m.proposer.name, m.seconder and m.seconder.name) for m in motions[:1]] == [
        ("B. Elm", "C. Fir")
    ]


@pytest.mark.parametrize(
    "clause",
    ["Cllr Yew was nominated as Deputy Mayor", "Cllr Yew was proposed", "The accounts were proposed as a true record"],
)
def test_a_passive_clause_says_who_or_what_was_put_forward(clause):
    text = f"{clause} by Cllr Elm, seconded by Cllr Oak and agreed."
    (item,) = minutes_of(OPENING, text).items
    assert [motion.text for motion in item.motions] == [clause]
    assert [decision.text for decision in item.resolutions] == [text]


@pytest.mark.parametrize(
    ("first", "is_moved"),
    [
        ("Members chose between two prices and agreed to take the lower.", True),
        ("Two prices had come.", False),
        ("A price was agreed at the last meeting.", False),
    ],
)
def test_an_instruction_before_the_movers_keeps_the_decision_that_it_carries_out(first, is_moved):
    instruction = "Clerk to place the order."
    (motion,) = motions_of(f"{first} {instruction}", "Proposed: Cllr Elm Seconded: Cllr Oak")
    assert motion.text == (first if is_moved else instruction)


def test_the_wording_ends_before_its_result():
    (motion,) = motions_of(
        "Cllr Ash moved, seconded by Cllr Elm, that it be let, and this resolution was passed 3-1-1."
    )
    assert (motion.text, summary(motion)) == ("that it be let", "original Ash carried 3-1-1")


@pytest.mark.parametrize("separator", [" ", "\n"])
@pytest.mark.parametrize(
    ("before", "is_wording"),
    [
        ("Council all agreed to buy two benches.", True),
        ("Adoption of the harbour accounts.", True),
        ("Eve Yew agreed to be appointed as tree warden.", True),
        ("Members made no objection.", True),
        ("Pier Trust – Cllr Yew & Cllr Fir.", True),
        ("Treasurer: Mrs Yew.", True),
        ("Adoption of the road is unlikely.", False),
        ("Adoption of the road remains unlikely.", False),
        ("Approval of the plan depends on its cost.", False),
        ("Approval of the grant came in May.", False),
        ("Election of a warden took place in May.", False),
        ("Approval of the May accounts.", True),
        ("No objections were received from neighbours.", False),
        ("Eve Yew agreed to sweep up.", False),
        ("Pier Trust – Cllr Yew gave a report.", False),
        ("Venue: Hazel Moor.", False),
        ("Action: Cllr Yew.", False),
        ("Apologies: Cllr Yew.", False),
        ("Against: Cllr Yew.", False),
        ("Applicant: Mr Yew.", False),
        ("Play area – Cllr Yew.", False),
        ("Highways made no objection.", False),
        ("No objections from neighbours.", False),
        ("Nobody offered to take on the role.", False),
        ("Approval of the scheme could harm the view.", False),
        ("Confirmation of the grant received.", False),
        ("No objection.", True),
    ],
)
def test_bare_movers_take_the_business_or_the_nominee_before_them(before, is_wording, separator):
    motion = motions_of(f"{before}{separator}Proposed by Cllr Elm, seconded by Cllr Oak.")[-1]
    assert motion.text == (before if is_wording else None)


def test_the_wording_ends_before_a_result_after_a_dash():
    (motion,) = motions_of("Cllr Ash moved, seconded by Cllr Elm, that it be let – This motion was carried")
    assert (motion.text, motion.outcome) == ("that it be let", "carried")


def test_a_motion_worded_as_a_decision_is_not_recorded_by_the_next_decision():
    first, second = (
        "Council all agreed to buy two oak benches.",
        "Council all agreed to the hire of a van for the fair.",
    )
    text = f"Seats are few. {first} Proposed by Cllr Elm, seconded by Cllr Oak.\nPrices had come. {second}"
    (item,) = minutes_of(OPENING, text).items
    assert [(one.text, one.motion_index) for one in item.resolutions] == [(first, 0), (second, None)]


@pytest.mark.parametrize("lead_in", ["that the Committee.", "that this Council", "that the Committee:"])
def test_a_lead_in_that_ends_in_its_subject_keeps_the_clauses_below(lead_in):
    [motion] = motions_of(
        f"Cllr Ash moved and Cllr Elm seconded a motion {lead_in}\n(a) Let the hut;\n(b) Note the cost."
    )
    assert motion.text.endswith("(a) Let the hut; (b) Note the cost.")


def test_a_quoted_wording_ends_at_its_closing_mark():
    [motion] = motions_of(
        "Proposed by Cllr Ash,\nSeconded by Cllr Elm,\n“That it be let.”\nNames being asked for:\nFor: Cllr Ash"
    )
    assert motion.text == "That it be let."


@pytest.mark.parametrize(
    ("words", "kind"),
    [("", "amendment"), (" the recommendation by adding a review", "amendment"), (" the standing orders", "original")],
)
def test_a_motion_to_amend_the_question_is_an_amendment(words, kind):
    [motion] = motions_of(f"Cllr Fir moved a motion to amend{words}, seconded by Cllr Oak.")
    assert motion.kind == kind


@pytest.mark.parametrize(
    ("text", "movers"),
    [
        ("Cllr Ash presented the report and moved receipt and adoption.", ["Ash"]),
        ("The Mayor invited Cllr Ash to move the motion. Cllr Elm seconded it.", ["Ash"]),
        ("The Mayor invited Cllr Ash to move the motion, but she had left.", []),
    ],
)
def test_a_motion_without_wording_has_its_mover(text, movers):
    assert [motion.proposer.name for motion in motions_of(text)] == movers


@pytest.mark.parametrize(
    ("before", "result", "expected"),
    [
        ("", "The motion was carried by 4 votes to 1.", ["amendment Fir carried 4-1"]),
        (MOTION, "The motion to amend was carried.", ["original Ash", "amendment Fir carried"]),
        (MOTION, "The motion was lost.\nRESOLVED to let it.", ["original Ash carried", "amendment Fir lost"]),
        (MOTION, "It was lost.\nThe motion was carried.", ["original Ash carried", "amendment Fir lost"]),
        (MOTION, "The original motion was carried.", ["original Ash carried", "amendment Fir"]),
    ],
)
def test_a_motion_to_amend_may_be_called_the_motion(before, result, expected):
    moved = "Cllr Fir moved a motion to amend the recommendation by adding a review, seconded by Cllr Oak.\n"
    assert list(map(summary, motions_of(before + moved + result))) == expected


@pytest.mark.parametrize(
    ("printed", "wording"),
    [
        (" that the pier be let. Action: Clerk to write to the ferry.", "that the pier be let."),
        (" that the pier be let (Action: Clerk)", "that the pier be let"),
        (":\nThat the pier be let. ACTION: Clerk to write to the ferry.", "That the pier be let."),
        (" that the Action Plan be adopted.", "that the Action Plan be adopted."),
        (" that we take this action: let the pier.", "that we take this action: let the pier."),
    ],
)
def test_an_action_is_no_part_of_a_motion(printed, wording):
    item, _ = typed_minute(f"Cllr Ash moved, seconded by Cllr Elm{printed}")
    assert [motion.text for motion in item.motions] == [wording]
