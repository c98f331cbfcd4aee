"""What an answer leaves out keeps the rules' value, unless its words have another role."""

import random
from copy import deepcopy

import pytest

import agendaparse
from agendaparse import Action, Application, Declaration, Motion, Person, Recommendation, Vote, VoteSide, Where
from agendaparse.model_reader.merge.fields import merged_record
from agendaparse.model_reader.merge.interests import merged_declarations
from agendaparse.model_reader.merge.motions import same_motions
from agendaparse.model_reader.merge.records import completed_actions, completed_applications, completed_recommendations
from tests.model_reader.samples import MINUTES, MINUTES_ANSWER, codes, parse, with_minute

BUSINESS = """\
# Minutes of the Harbour Committee held on 4 March 2031

Present: Councillors Ann Ash (Chair), Bo Elm, Cy Fir, Di Oak, Ed Yew, Flo Box and Gil Bay

Apologies: Councillor Hal Ivy

## 1. Declarations of interest

Councillor Bay declared a personal interest in item 4 as a neighbour, and left the room.

## 2. Tolls

Councillor Elm moved, seconded by Councillor Fir, that the tolls rise in April.

Councillor Oak moved an amendment, seconded by Councillor Yew, that the ferry stay free.

The amendment was LOST by 2 votes for and 5 against.

The motion was CARRIED by 4 votes to 3.

## 3. Slipway

It was moved by the Chair, seconded by Councillor Box, that the slipway be closed.

For: Councillors Ann Ash, Flo Box and Cy Fir

Against: Councillors Di Oak and Ed Yew

The motion was declared carried.

ACTION: Clerk to order signs.

## 4. 31/0412/FUL - 4 Quay Street

Proposal: Erection of a porch

RESOLVED that planning permission be granted.
"""


def business_answer():
    members = [{"name": f"@{name}"} for name in ("Bo Elm", "Cy Fir", "Di Oak", "Ed Yew", "Flo Box", "Gil Bay")]
    chair = {"name": "@Ann Ash", "role": "chair", "role_words": "@Chair"}
    declaration = {
        "name": "@Bay^declared a",
        "interest": "@a personal interest in item 4 as a neighbour",
        "items": ["@4^declared a"],
        "kind": "personal",
        "kind_words": "@personal",
        "withdrew": True,
        "withdrew_words": "@left the room",
    }
    tolls = {
        "kind": "original",
        "text": "@that the tolls rise in April.",
        "mover": "@Elm^tolls rise",
        "seconder": "@Fir^tolls rise",
        "outcome": "carried",
        "outcome_words": "@CARRIED",
        "ayes": {"count": "@4^CARRIED"},
        "noes": {"count": "@3^CARRIED"},
    }
    ferry = {
        "kind": "amendment",
        "text": "@that the ferry stay free.",
        "mover": "@Oak^ferry",
        "seconder": "@Yew^ferry",
        "outcome": "lost",
        "outcome_words": "@LOST",
        "ayes": {"count": "@2^LOST"},
        "noes": {"count": "@5^LOST"},
    }
    slipway = {
        "kind": "original",
        "text": "@that the slipway be closed.",
        "mover": "@the Chair",
        "seconder": "@Box^be closed",
        "outcome": "carried",
        "outcome_words": "@declared carried",
        "ayes": {"names": [f"@{name}^For:" for name in ("Ann Ash", "Flo Box", "Cy Fir")]},
        "noes": {"names": [f"@{name}^Against:" for name in ("Di Oak", "Ed Yew")]},
    }
    porch = {
        "reference": "@31/0412/FUL",
        "site": "@4 Quay Street",
        "proposal": "@Erection of a porch",
        "outcome": "granted",
        "outcome_words": "@be granted",
    }
    items = {
        "Declarations of interest": {"declarations": [declaration]},
        "Tolls": {"motions": [tolls, ferry]},
        "Slipway": {"motions": [slipway], "actions": [{"text": "@Clerk to order signs.", "owner": "@Clerk"}]},
        "31/0412/FUL - 4 Quay Street": {
            "applications": [porch],
            "resolutions": [{"cue": "@RESOLVED", "text": "@that planning permission be granted."}],
        },
    }
    return {
        "kind": "minutes",
        "attendance": [
            {"status": "present", "status_words": "@Present", "people": [chair, *members]},
            {"status": "apologies", "status_words": "@Apologies", "people": [{"name": "@Hal Ivy"}]},
        ],
        "items": [
            {"number": f"@{number}^{title}", "title": f"@{title}"} | fields
            for number, (title, fields) in enumerate(items.items(), 1)
        ],
    }


def without_fields(value, share, chance):
    """Delete a share of the fields at every depth."""
    if isinstance(value, list):
        return [without_fields(child, share, chance) for child in value]
    if isinstance(value, dict):
        return {name: without_fields(child, share, chance) for name, child in value.items() if chance.random() >= share}
    return value


def values(value, path=""):
    """Yield each value of a dumped record with its path, except the citations."""
    if isinstance(value, dict | list | tuple):
        for key, child in value.items() if isinstance(value, dict) else enumerate(value):
            if key != "where":
                yield from values(child, f"{path}/{key}")
    else:
        yield path, value


@pytest.fixture(scope="module")
def by_rules():
    return agendaparse.parse(BUSINESS.encode(), form="markdown").minutes[0]


def test_both_readers_have_the_whole_sample_right(tmp_path, by_rules):
    pack = parse(BUSINESS, business_answer(), tmp_path)
    assert (pack.minutes[0], codes(pack), pack.sections[0].model.parts) == (by_rules, [], ("attendance", "items"))
    motions = [motion for item in by_rules.items for motion in item.motions]
    assert [(motion.proposer.name, motion.outcome) for motion in motions] == [
        ("Elm", "carried"), ("Oak", "lost"), ("Ann Ash", "carried"),
    ]  # fmt: skip


@pytest.mark.sample(every=7)
@pytest.mark.sweep(every=20)
@pytest.mark.parametrize("seed", range(150))
def test_no_right_value_is_lost_with_the_fields_of_an_answer(tmp_path, by_rules, seed):
    chance = random.Random(seed)
    share = chance.choice([0.1, 0.25, 0.5])
    answer = business_answer()
    answer |= {part: without_fields(answer[part], share, chance) for part in ("attendance", "items")}
    for item, whole in zip(answer["items"], business_answer()["items"], strict=True):
        if "title" not in item:  # an item without any heading would continue the one before
            item["number"] = whole["number"]
    (merged,) = parse(BUSINESS, answer, tmp_path).minutes
    assert dict(values(merged.model_dump())) == dict(values(by_rules.model_dump()))


@pytest.mark.parametrize("index", [0, 1, 2])
def test_an_omitted_heading_takes_the_records_below_it(tmp_path, by_rules, index):
    answer = business_answer()
    answer["items"][index] |= {"number": None, "title": None}
    (merged,) = parse(BUSINESS, answer, tmp_path).minutes
    assert dict(values(merged.model_dump())) == dict(values(by_rules.model_dump()))


def tolls_with(tmp_path, original=None, amendment=None):
    """The motions on the tolls, if the answer has these fields instead. None leaves a field out."""
    answer = business_answer()
    motions = answer["items"][1]["motions"]
    motions[:] = [motions[0] | (original or {}), motions[1] | (amendment or {})]
    return parse(BUSINESS, answer, tmp_path).minutes[0].item(2).motions


def test_an_empty_pointer_denies_a_value(tmp_path):
    denials = {"seconder": "", "outcome": None, "outcome_words": "", "ayes": {"count": ""}, "noes": {"count": ""}}
    motion, _ = tolls_with(tmp_path, denials)
    assert (motion.proposer.name, motion.seconder, motion.outcome, motion.vote) == ("Elm", None, None, None)


def test_a_count_that_is_given_to_the_other_side_is_not_on_both(tmp_path):
    motion, _ = tolls_with(tmp_path, {"ayes": None, "noes": {"count": "@4^CARRIED"}})
    assert (motion.vote.ayes.count, motion.vote.noes.count) == (None, 4)


def test_a_seconder_who_is_given_to_another_motion_is_not_on_both(tmp_path):
    motions = tolls_with(tmp_path, {"seconder": None}, {"seconder": "@Fir^tolls rise"})
    assert [motion.seconder and motion.seconder.name for motion in motions] == [None, "Fir"]


@pytest.mark.parametrize(
    ("result", "words"),
    [
        ("The motion was CARRIED by 3 votes to 0.", "@CARRIED^3 votes"),
        ("RESOLVED that it be let.", "@RESOLVED^D that it"),
    ],
)
def test_a_result_that_is_given_to_another_motion_leaves_the_first(tmp_path, result, words):
    text = f"Councillor Ash moved, seconded by Councillor Fir, that it be let.\n\n{result}"
    final = {"kind": "substantive", "outcome": "carried", "outcome_words": words}
    pack = with_minute(text, {"motions": [{"kind": "original", "mover": "@Ash^Ash moved"}, final]}, tmp_path)
    first, second = pack.minutes[0].item(4).motions
    assert (first.seconder.name, first.outcome, first.vote) == ("Fir", None, None)
    assert (second.outcome, second.proposer, second.seconder) == ("carried", None, None)


def test_a_like_result_elsewhere_takes_nothing_away(tmp_path):
    text = "Councillor Ash moved that it be let. This was carried.\n\nA kiosk was floated, and went through."
    motions = [
        {"mover": "@Ash^Ash moved"},
        {"text": "@A kiosk", "outcome": "carried", "outcome_words": "@went through"},
    ]
    found = with_minute(text, {"motions": motions}, tmp_path).minutes[0].item(4).motions
    assert [motion.outcome for motion in found] == ["carried", "carried"]


@pytest.mark.parametrize("given", [{}, {"text": "@a kiosk"}, {"text": "@a kiosk", "mover": "@Ash^floated"}])
def test_a_motion_that_only_the_model_reads_takes_nothing_from_one_that_it_omits(tmp_path, given):
    text = (
        "Councillor Ash moved, seconded by Councillor Fir, that the pier be let. This was lost by 1 vote to 2.\n\n"
        "Then Ash floated a kiosk, which went through."
    )
    pack = with_minute(text, {"motions": [given | {"outcome": "carried", "outcome_words": "@went through"}]}, tmp_path)
    pier, kiosk = sorted(pack.minutes[0].item(4).motions, key=lambda motion: motion.where[0].lines)
    assert (pier.seconder.name, pier.outcome, pier.vote.noes.count) == ("Fir", "lost", 2)
    assert (kiosk.seconder, kiosk.outcome, kiosk.vote) == (None, "carried", None)
    assert pack.minutes[0].item(4).motions == (pier, kiosk)
    assert not any("and the rules read lost" in one.message for one in pack.diagnostics)


def test_a_motion_that_is_worded_as_its_resolution_is_not_given_twice(tmp_path):
    text = "Cllr Ash moved that the pier be let.\n\nRESOLVED that the pier be let, and a kiosk built beside it."
    motion = {"text": "@a kiosk built beside it", "outcome": "carried", "outcome_words": "@RESOLVED^kiosk"}
    (found,) = with_minute(text, {"motions": [motion]}, tmp_path).minutes[0].item(4).motions
    assert found.proposer.name == "Ash"


def test_another_outcome_that_is_quoted_from_the_resolution_is_a_disagreement(tmp_path):
    text = "Cllr Ash moved that it lie on the table.\n\nRESOLVED that it lie on the table."
    motion = {"outcome": "deferred", "outcome_words": "@lie on the table^RESOLVED that it"}
    pack = with_minute(text, {"motions": [motion]}, tmp_path)
    assert any("reads deferred, and the rules read carried" in one.message for one in pack.diagnostics)


def test_an_omitted_heading_takes_no_record_from_beyond_the_next(tmp_path):
    text = "Two leases.\n\n## 5. Kiosk\n\nNo news.\n\n## 6. Pier\n\nBoth were floated by Ash, and went through."
    motion = {"mover": "@Ash^floated", "outcome": "carried", "outcome_words": "@went through"}
    pack = with_minute(text, {"motions": [motion]}, tmp_path, {"number": "@6^6. Pier", "title": "@Pier"})
    assert [(item.number, len(item.motions)) for item in pack.minutes[0].items[3:]] == [("4", 1), ("5", 0), ("6", 0)]


def test_a_vote_without_wording_or_mover_is_kept(tmp_path):
    text = "On a vote, there were 3 for and 0 against.\n\nRESOLVED that it be let."
    (motion,) = with_minute(text, {"motions": []}, tmp_path).minutes[0].item(4).motions
    assert motion.vote.ayes.count == 3


@pytest.mark.parametrize(("given", "movers"), [({}, ["Elm", "Oak"]), ({"seconder": "@Yew^ferry"}, ["Elm"])])
def test_an_omitted_amendment_is_kept_unless_the_motion_has_its_words(tmp_path, given, movers):
    answer = business_answer()
    answer["items"][1]["motions"] = [answer["items"][1]["motions"][0] | given]
    assert [motion.proposer.name for motion in parse(BUSINESS, answer, tmp_path).minutes[0].item(2).motions] == movers


def test_a_result_is_not_looked_for_in_that_of_the_motion_before(tmp_path):
    text = "Councillor Ash moved an amendment that it be let. It was not carried.\n\nThe substantive motion was agreed."
    amendment = {"kind": "amendment", "mover": "@Ash^Ash moved", "outcome": "lost", "outcome_words": "@not carried"}
    found = with_minute(text, {"motions": [amendment]}, tmp_path).minutes[0].item(4).motions
    assert [motion.outcome for motion in found] == ["lost", "carried"]


def test_an_action_that_is_quoted_from_another_word_keeps_its_owner(tmp_path):
    answer = business_answer()
    answer["items"][2]["actions"] = [{"text": "@order signs"}]
    (action,) = parse(BUSINESS, answer, tmp_path).minutes[0].actions()
    assert (action.text, action.owner) == ("order signs", "Clerk")


def test_words_that_the_answer_gives_to_a_group_are_no_members_declaration(tmp_path):
    text = "Councillor Ash declared a personal interest, speaking for the whole bench."
    pack = with_minute(text, {"declarations": [{"group": "@the whole bench"}]}, tmp_path)
    assert [one.who for one in pack.minutes[0].item(4).declarations] == ["the whole bench"]


def test_an_omitted_amendment_without_a_mover_is_kept(tmp_path):
    text = "Councillor Ash moved that it be let.\n\nAn amendment was put and was lost.\n\nThe motion was then carried."
    motion = {"mover": "@Ash^Ash moved", "outcome": "carried", "outcome_words": "@then carried"}
    found = with_minute(text, {"motions": [motion]}, tmp_path).minutes[0].item(4).motions
    assert [(one.kind, one.outcome) for one in found] == [("original", "carried"), ("amendment", "lost")]


def test_a_members_second_declaration_is_kept(tmp_path):
    text = "Cllr Ash declared a personal interest in item 2.\n\nCllr Ash declared a pecuniary interest in item 3."
    found = with_minute(text, {"declarations": [{"name": "@Ash^Ash declared"}]}, tmp_path).minutes[0].item(4)
    assert [(one.kind, one.items) for one in found.declarations] == [("personal", ("2",)), ("pecuniary", ("3",))]


def test_a_minute_whose_title_is_read_differently_keeps_its_number(tmp_path):
    answer = business_answer()
    answer["items"][0] |= {"number": None, "title": "@interest^Declarations"}
    first = parse(BUSINESS, answer, tmp_path).minutes[0].items[0]
    assert (first.number, first.title) == ("1", "interest")


def test_a_substantive_motion_may_repeat_the_wording_of_an_amendment(tmp_path):
    answer = business_answer()
    motions = answer["items"][1]["motions"]
    motions.append({"kind": "substantive", "text": motions[1].pop("text")})
    found = parse(BUSINESS, answer, tmp_path).minutes[0].item(2).motions
    assert [motion.text for motion in found[1:]] == ["that the ferry stay free."] * 2


def test_a_motion_that_is_quoted_from_its_resolution_keeps_its_mover(tmp_path):
    text = "Cllr Elm moved that it be sold. This was lost.\n\nMoved by Cllr Ash.\n\nRESOLVED that it be let."
    motions = [{"mover": "@Elm^be sold"}, {"outcome": "carried", "outcome_words": "@RESOLVED^D that it"}]
    found = with_minute(text, {"motions": motions}, tmp_path).minutes[0].item(4).motions
    assert [motion.proposer.name for motion in found] == ["Elm", "Ash"]


@pytest.mark.parametrize(("quoted", "mover"), [("@that a lease of the pier be granted", "Ash"), ("@a kiosk", None)])
def test_only_the_words_of_its_resolution_stand_for_a_motion(tmp_path, quoted, mover):
    text = (
        "Cllr Ash moved that the pier be let. Others wanted a kiosk.\n\nRESOLVED that a lease of the pier be granted."
    )
    found = with_minute(text, {"motions": [{"text": quoted}]}, tmp_path).minutes[0].item(4).motions
    (answered,) = (motion for motion in found if motion.text.startswith(quoted[1:]))
    assert (answered.proposer and answered.proposer.name) == mover


def test_two_omitted_motions_of_one_member_are_kept(tmp_path):
    text = (
        "Cllr Elm moved that it be sold. This was lost.\n\nCllr Ash moved that it be let.\n\n"
        "Cllr Elm moved an amendment that the rent be doubled. It was lost.\n\nRESOLVED that it be let."
    )
    answer = {"motions": [{"outcome": "carried", "outcome_words": "@RESOLVED^D that it"}]}
    found = with_minute(text, answer, tmp_path).minutes[0].item(4).motions
    assert [(one.proposer.name, one.outcome) for one in found] == [("Elm", "lost"), ("Ash", "carried"), ("Elm", "lost")]


def test_a_motion_that_is_kept_keeps_its_decision(tmp_path):
    text = "Cllr Ash proposed that the pier be let. The committee voted unanimously in favour of the proposal."
    item = with_minute(text, {"narrative_decisions": []}, tmp_path).minutes[0].item(4)
    assert [decision.motion_index for decision in item.resolutions] == [0]


def test_the_chair_is_kept_unless_the_answer_has_another(tmp_path):
    answer = deepcopy(MINUTES_ANSWER)
    ash, elm, _ = answer["attendance"][0]["people"]
    role = {"role": ash.pop("role"), "role_words": ash.pop("role_words")}
    assert [one.role for one in parse(MINUTES, answer, tmp_path / "a").minutes[0].attendance[:2]] == ["chair", None]
    elm |= role
    assert [one.role for one in parse(MINUTES, answer, tmp_path / "b").minutes[0].attendance[:2]] == [None, "chair"]


ASH, ELM, OAK = (Person(name=name, raw=name) for name in ("Ash", "Elm", "Oak"))


def at(*lines):
    return [Where(lines=(lines[0], lines[-1]))]


@pytest.mark.parametrize(
    ("answered", "rules", "expected"),
    [
        (Motion(proposer=ELM), Motion(proposer=ASH, seconder=ELM), Motion(proposer=ELM)),
        (Vote(noes=VoteSide(count=5)), *[Vote(ayes=VoteSide(count=5), noes=VoteSide(count=5))] * 2),
        (
            Vote(noes=VoteSide(people=[ELM])),
            Vote(ayes=VoteSide(people=[ASH, ELM])),
            Vote(ayes=VoteSide(people=[ASH]), noes=VoteSide(people=[ELM])),
        ),
        (
            Motion(vote=Vote(ayes=VoteSide(people=[ELM]))),
            Motion(seconder=ELM),
            Motion(seconder=ELM, vote=Vote(ayes=VoteSide(people=[ELM]))),
        ),
        (Application(site="4 Quay Street"), Application(proposal="Quay Street"), Application(site="4 Quay Street")),
        (
            Application(site="Quay"),
            Application(proposal="A new porch at Quay"),
            Application(site="Quay", proposal="A new porch at Quay"),
        ),
    ],
    ids=["mover", "tie", "voter", "a seconder votes", "site", "a proposal with its site"],
)
def test_words_have_one_role(answered, rules, expected):
    assert merged_record(answered, rules) == expected


def test_a_record_cites_the_values_that_it_keeps():
    merged = merged_record(Motion(seconder=ELM, where=at(3)), Motion(outcome="lost", where=at(3, 9)))
    assert merged.where[0].lines == (3, 9)


LONG_LEASE = "Let the pier to the anglers for ten years from next April"


def voted(ayes):
    return Motion(proposer=ELM, vote=Vote(ayes=VoteSide(count=ayes)))


@pytest.mark.parametrize(
    ("ours", "rules", "expected"),
    [
        ([Motion(where=at(7))], [Motion(where=at(1)), Motion(where=at(7))], {0: 1}),
        ([Motion(where=at(4))], [Motion(where=at(1)), Motion(where=at(7))], {}),
        ([Motion(proposer=ELM, where=at(4))], [Motion(where=at(4)), Motion(proposer=ELM, where=at(7))], {0: 1}),
        ([Motion(text="Let the pier")], [Motion(text="Close the lido"), Motion(text="to let the pier")], {0: 1}),
        ([Motion(text="Let the pier")], [Motion(text="Close the lido"), Motion(text=LONG_LEASE)], {0: 1}),
        ([Motion(text=LONG_LEASE)], [Motion(text="Close the lido"), Motion(text="Let the pier")], {0: 1}),
        ([Motion(text="Councillor Bo Elm")], [Motion(text="Cllr Ash"), Motion(text="Cllr Elm")], {0: 1}),
        ([Motion(outcome="lost")], [Motion(outcome="carried"), Motion(outcome="lost")], {0: 1}),
        ([Motion(outcome="lost")], [Motion(outcome="lost"), Motion(outcome="lost")], {}),
        ([Motion(), Motion()], [Motion(), Motion()], {0: 0, 1: 1}),
        ([Motion(where=at(4))], [Motion(where=at(1))], {0: 0}),
        ([Motion(outcome="lost", where=at(4))], [Motion(outcome="carried", where=at(1))], {}),
        ([Motion(outcome="lost", where=at(4))], [Motion(outcome="carried", where=at(1, 4))], {0: 0}),
        (
            [Motion(text="Let", outcome="lost", where=at(4))],
            [Motion(text="Let", outcome="carried", where=at(1))],
            {0: 0},
        ),
        ([Motion(text="Let", outcome="lost", where=at(4))], [Motion(text="Sell", outcome="lost", where=at(1))], {}),
        ([Motion(proposer=ELM)], [Motion(proposer=ASH)], {}),
        ([Motion(proposer=ELM)], [Motion(proposer=ASH, seconder=ELM)], {0: 0}),
        ([Motion(kind="amendment")], [Motion(kind="original", seconder=OAK)], {}),
        ([Motion(kind="substantive")], [Motion(kind="original")], {0: 0}),
        ([Motion(kind="amendment", proposer=ELM)], [Motion(kind="original", proposer=ELM)], {0: 0}),
        ([Motion(proposer=ELM, where=at(4))], [Motion(proposer=ASH, where=at(4))], {}),
        ([Motion(proposer=ELM, seconder=OAK, where=at(4))], [Motion(proposer=ASH, seconder=OAK, where=at(4))], {0: 0}),
        ([Motion(proposer=ELM, seconder=OAK)], [Motion(proposer=ELM), Motion(proposer=ELM, seconder=OAK)], {0: 1}),
        ([voted(5)], [voted(3), voted(5)], {0: 1}),
    ],
)
def test_a_motion_is_matched_only_to_itself(ours, rules, expected):
    assert same_motions(ours, rules) == expected


def declared(*items, line, **fields):
    """A declaration whose details the grammar inferred."""
    return Declaration.model_construct({"person"}, person=ASH, items=items, where=tuple(at(*line)), **fields)


@pytest.mark.parametrize(
    ("ours", "rules", "expected"),
    [
        ([declared(line=(1, 2))], [declared("5", line=[1]), declared("6", line=[2])], [("5", "6")]),
        ([declared(line=[2])], [declared("5", line=[1]), declared("6", line=[2])], [("6",)]),
        ([declared(line=[1]), declared(line=[2])], [declared("5", line=(1, 2))], [("5",), ("5",)]),
        ([declared(line=[1]), declared("6", line=[2])], [declared("5", "6", line=(1, 2))], [("5",), ("5", "6")]),
    ],
)
def test_a_member_keeps_the_items_of_declarations_that_are_divided_otherwise(ours, rules, expected):
    assert [declaration.items for declaration in merged_declarations(ours, rules)] == expected


def test_an_application_needs_a_reference_or_a_site_from_either_reader():
    ours = [Application(proposal="Porch", where=at(2)), Application(proposal="Shed", where=at(8))]
    found = completed_applications(ours, [Application(site="Quay", where=at(1, 3))])
    assert [(case.site, case.proposal) for case in found] == [("Quay", "Porch")]


@pytest.mark.parametrize(
    ("numbers", "business", "is_taken"),
    [
        ((1, 5, 9), "Members spoke.", True),
        ((1, 2, 3), "Members spoke.", False),
        ((1, 9), "Members spoke.", False),
        ((1, 5, 9), "RESOLVED that it be painted.", False),
    ],
    ids=["an outline", "only the start", "too few for an outline", "without the decisions"],
)
def test_few_items_are_taken_only_if_they_span_the_paper_and_hold_its_decisions(tmp_path, numbers, business, is_taken):
    titles = dict(enumerate(["Pier", "Lake", "Quay", "Hall", "Pond", "Lido", "Gates", "Signs", "Seats"], 1))
    items = "".join(f"## {number}. {title}\n\n{business}\n\n" for number, title in titles.items())
    answer = [{"number": f"@{number}^{titles[number]}", "title": f"@{titles[number]}"} for number in numbers]
    pack = parse(MINUTES.partition("## 1.")[0] + items, MINUTES_ANSWER | {"items": answer}, tmp_path)
    assert ("items" in pack.sections[0].model.parts) is is_taken


@pytest.mark.parametrize(("last", "is_taken"), [("lido", True), ("pier", False)])
def test_one_recommendation_is_taken_for_several_only_if_it_holds_them(tmp_path, last, is_taken):
    asked = "".join(f"Recommendation: That the Cabinet repair the {what}.\n\n" for what in ("pier", "hall", "lido"))
    paper = f"Report to: Cabinet\n\nDate: 4 March 2031\n\nSubject: Works\n\n{asked}"
    pack = parse(paper, {"kind": "report", "recommendations": [f"@That the Cabinet ... @{last}."]}, tmp_path)
    assert ("recommendations" in pack.sections[0].model.parts) is is_taken


@pytest.mark.parametrize(
    ("text", "line", "owner"),
    [
        ("That signs be ordered", 9, "Clerk"),
        ("2. Signs be ordered", 9, "Clerk"),
        ("Signs be ordered by May", 9, "Clerk"),
        ("Signs be removed", 9, None),
        ("Order them", 1, "Clerk"),
    ],
)
def test_an_action_keeps_its_owner_if_its_first_words_or_its_place_agree(text, line, owner):
    rules = Action(text="Signs be ordered", owner="Clerk", where=at(1))
    (action,) = completed_actions([Action(text=text, where=at(line))], [rules])
    assert action.owner == owner


@pytest.mark.parametrize(
    ("fields", "copies", "expected"),
    [
        ({}, 1, ("Cabinet", "Cabinet is asked to")),
        ({"to": "Council"}, 1, ("Council", "Cabinet is asked to")),
        ({"lead_in": "Members may"}, 1, (None, "Members may")),
        ({}, 2, (None, None)),
    ],
)
def test_a_clause_gets_the_lead_in_of_the_only_list_that_has_it(fields, copies, expected):
    listed = Recommendation(text="(a) let the pier; (b) light it", to="Cabinet", lead_in="Cabinet is asked to")
    (clause,) = completed_recommendations([Recommendation(text="light it", **fields)], [listed] * copies)
    assert (clause.to, clause.lead_in) == expected


@pytest.mark.parametrize(
    ("parts", "committee", "venue"),
    [
        (("attendance", "items"), "Allotment", "bandstand"),
        (("attendance",), "Parks Committee", "bandstand"),
        ((), "Parks Committee", None),
    ],
    ids=["with the items", "without the items", "alone"],
)
def test_a_heading_is_trusted_as_far_as_the_rest_of_the_answer(tmp_path, parts, committee, venue):
    answer = {"kind": "minutes", "committee": "@Allotment", "venue": "@bandstand"}
    (minutes,) = parse(MINUTES, answer | {part: MINUTES_ANSWER[part] for part in parts}, tmp_path).minutes
    assert (minutes.committee, minutes.venue) == (committee, venue)


@pytest.mark.parametrize(("second", "kind"), [("personal", "personal"), ("pecuniary", None)])
def test_one_declaration_for_two_has_their_items_and_only_the_class_that_they_share(second, kind):
    rules = [declared("4", line=(1,), kind="personal"), declared("5", line=(1,), kind=second)]
    (merged,) = merged_declarations([declared(line=(1,))], rules)
    assert (merged.items, merged.kind) == (("4", "5"), kind)


def test_a_detail_that_the_answer_gives_to_one_of_two_declarations_is_not_given_to_both():
    ours = [
        Declaration(person=ASH, items=["4"], withdrew=True, where=at(1)),
        Declaration(person=ASH, items=["5"], where=at(1)),
    ]
    merged = merged_declarations(ours, [declared("4", "5", line=(1,), kind="personal", withdrew=True)])
    assert [(one.items, one.kind, one.withdrew) for one in merged] == [
        (("4",), "personal", True),
        (("5",), "personal", None),
    ]
