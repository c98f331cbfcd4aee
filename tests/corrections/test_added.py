"""A record that the user added is listed once when the parser finds it, and never takes another's place."""

import pytest

from agendaparse.corrections import Change, correct
from agendaparse.models import AgendaPack
from tests.corrections.places import at

ITEM = {"number": "2", "title": "Business"}
BARN = {"reference": "35/0071/F", "site": "2 Weir Road, Orle", "proposal": "Conversion of a barn to a dwelling"}
LONG = BARN | {"proposal": "Conversion of a barn to a dwelling, with a new roof, two dormers and a garage"}
UNNUMBERED = BARN | {"reference": None}
DRAINS = {"text": "The Clerk to write to the county council about the drains.", "owner": "Town Clerk"}
MOTION = {"kind": "original", "text": "That the pier be let for a year at the present rent."}
LET = {"kind": "original", "text": "Let the pier"}
ANN = {"person": {"name": "Ann Hale"}, "status": "present"}


def motion_for(detail):
    return MOTION | {"text": f"That the pier be let for a year at the present rent, with {detail} as surety."}


def on_line(number):
    return {"where": [{"lines": [number, number]}]}


def pack_with(path, records):
    item = ITEM | ({path.rpartition(".")[2]: records} if ".items[0]." in path else {})
    lists = {
        "minutes": [{"items": [item], "attendance": records if path.endswith("attendance") else []}],
        "reports": [{"title": "Business", "recommendations": records if path.endswith("recommendations") else []}],
        "rag_tables": [{"title": "Business", "rows": records if path.endswith("rows") else []}],
        "agenda": records if path == "agenda" else [],
    }
    lists["minutes"][0]["committee"] = "Pier Committee"
    return AgendaPack.model_validate({"source": {"sha256": "0" * 64}, **lists})


def addition(path, value, read=None):
    record = {"committee": "Pier Committee"} if path.endswith("attendance") else {"title": "Business"}
    return Change(action="add", path=path, value=value, record=record if "." in path else {}, read=read)


def listed(pack, path):
    records = pack.model_dump(mode="json")
    for step in path.split("."):
        records = records[step.removesuffix("[0]")]
        records = records[0] if step.endswith("[0]") else records
    return records


APPLICATIONS, ACTIONS, MOTIONS = (f"minutes[0].items[0].{name}" for name in ("applications", "actions", "motions"))
ATTENDANCE, RECOMMENDATIONS, ROWS = "minutes[0].attendance", "reports[0].recommendations", "rag_tables[0].rows"
RESOLUTIONS, DECLARATIONS = "minutes[0].items[0].resolutions", "minutes[0].items[0].declarations"
NOTED, TENANT = {"text": "That the report be noted."}, {"person": {"name": "Ash"}, "interest": "a tenant of the pier"}


@pytest.mark.parametrize(
    ("path", "parsed", "added"),
    [
        (APPLICATIONS, BARN, {"reference": "35/0071/F", "site": "Weir Farm", "proposal": "New house"}),
        (APPLICATIONS, BARN | at(9), {"reference": "35/0071/F", "outcome": "refused"} | at(40)),
        (APPLICATIONS, BARN, BARN | {"outcome": "refused"}),
        (APPLICATIONS, BARN, {"site": "2 Weir Road", "proposal": "Barn conversion"}),
        (APPLICATIONS, UNNUMBERED, {"reference": "35/0071/F", "site": "2 Weir Road"}),
        (ACTIONS, DRAINS, {"text": "Write about drains", "owner": "Clerk", "due": "July"}),
        (MOTIONS, MOTION, {"kind": "original", "text": "Let the pier", "outcome": "carried"}),
        (ACTIONS, DRAINS, {"text": "Action: Town Clerk to write about the drains", "due": "July"}),
        (ACTIONS, DRAINS | {"owner": "Cllr Elm"}, {"text": "Write about drains", "owner": "Councillor Elm"}),
        (ACTIONS, DRAINS | on_line(7), {"text": "Write about drains", "due": "July"} | on_line(7)),
        (RECOMMENDATIONS, {"text": MOTION["text"]}, {"text": "Let the pier", "to": "Cabinet"}),
        (ROWS, {"ref": "K4", "title": "Berths let to visitors"}, {"ref": "K4", "title": "Berths", "status": "red"}),
        ("agenda", {"number": "4", "title": "Pier: lease and repairs"}, {"number": "4", "title": "Pier"}),
    ],
)
def test_it_is_listed_once_with_the_users_values(path, parsed, added):
    corrected = correct(pack_with(path, [parsed]), [addition(path, added)])
    (record,) = listed(corrected, path)
    expected = {name: value for name, value in (parsed | added).items() if name not in ("where", "text")}
    assert {name: record[name] for name in expected} == expected
    assert {correction.action for correction in corrected.corrections} == {"correct"}


@pytest.mark.parametrize(("parsed", "added"), [("Ann Hale", "A Hale"), ("Hale", "Hale")])
def test_a_person_is_listed_once(parsed, added):
    pack = pack_with(ATTENDANCE, [{"person": {"name": parsed}, "status": "present"}])
    corrected = correct(
        pack, [addition(ATTENDANCE, {"person": {"name": added}, "status": "present", "position": "Mayor"})]
    )
    assert [entry.position for entry in corrected.minutes[0].attendance] == ["Mayor"]


def test_a_part_of_a_text_does_not_overwrite_the_rest():
    corrected = correct(pack_with(ACTIONS, [BOTH]), [addition(ACTIONS, BENCH)])
    assert [action["text"] for action in listed(corrected, ACTIONS)] == [BOTH["text"]]


@pytest.mark.parametrize(
    ("path", "parsed", "added"),
    [
        (APPLICATIONS, [LONG], LONG | {"reference": "35/0072/F"}),
        (APPLICATIONS, [BARN], {"site": "2 Weir Road", "proposal": "Felling of an oak"}),
        (APPLICATIONS, [BARN], {"site": "4 Weir Road"}),
        (APPLICATIONS, [BARN, BARN | {"reference": "35/0072/L"}], {"site": "2 Weir Road"}),
        (ACTIONS, [DRAINS], {"text": "Write about potholes"}),
        (ACTIONS, [DRAINS], {"text": "Write about drains", "owner": "Cllr Elm"}),
        (ACTIONS, [DRAINS], {"text": "Write"}),
        (ACTIONS, [DRAINS | at(9)], {"text": "Write about drains"} | at(90)),
        (MOTIONS, [MOTION | {"seconder": {"name": "Ash"}}], LET | {"seconder": {"name": "Elm"}}),
        (MOTIONS, [MOTION], {"kind": "amendment", "text": "Let the pier for a year"}),
        (RECOMMENDATIONS, [{"text": "That the pier be not let this year."}], {"text": "Let the pier"}),
        (ATTENDANCE, [ANN], {"person": {"name": "Hale"}, "status": "apologies"}),
        (ATTENDANCE, [ANN], ANN | {"person": {"name": "Tom Hale"}}),
        (ATTENDANCE, [ANN], ANN | {"person": {"name": "Hale"}}),
        (ATTENDANCE, [ANN | {"person": {"name": "Hale"}}], ANN),
        (ATTENDANCE, [ANN | {"person": {"name": "Hale"}}], {"person": {"name": "Hale"}, "status": "apologies"}),
        (ACTIONS, [{"text": "Get three quotes."}], {"text": "Get three quotes for the bench."}),
        (ACTIONS, [DRAINS], {"text": "Clerk to write"}),
        (ACTIONS, [DRAINS], DRAINS | {"owner": "Elm"}),
        (ACTIONS, [DRAINS | on_line(7)], {"text": "Write about drains"} | on_line(9)),
        (APPLICATIONS, [LONG | {"reference": None}], LONG | {"reference": None, "site": "4 Weir Road, Orle"}),
        (APPLICATIONS, [BARN | at(9)], {"reference": "35/0071/F", "proposal": "Discharge of a condition"} | at(40)),
        (MOTIONS, [MOTION], MOTION | {"kind": "amendment"}),
        (MOTIONS, [MOTION | {"outcome": "lost"}], MOTION | {"outcome": "carried"}),
        (MOTIONS, [MOTION | {"proposer": {"name": "Ash"}}], MOTION | {"proposer": {"name": "Elm"}}),
        (MOTIONS, [MOTION], MOTION | {"text": MOTION["text"].replace("be let", "be not let")}),
        (MOTIONS, [motion_for("£200")], motion_for("£300")),
        (MOTIONS, [motion_for("Ash")], motion_for("Elm")),
        (ROWS, [{"title": "Calls answered within a minute"}], {"title": "Calls answered"}),
        ("agenda", [{"number": "4", "title": "Pier lease"}], {"number": "4", "title": "Budget"}),
        ("agenda", [{"number": "4", "title": "Pier lease"}], {"number": "5", "title": "Pier lease renewal"}),
    ],
)  # fmt: skip
def test_another_record_is_added(path, parsed, added):
    pack = pack_with(path, parsed)
    *kept, _ = listed(correct(pack, [addition(path, added)]), path)
    assert kept == listed(pack, path)


BOTH = {"text": "Mend the gate and paint the bench."}
GATE, BENCH = {"text": "Mend the gate"}, {"text": "Paint the bench"}


@pytest.mark.parametrize(
    ("other", "texts"),
    [
        (Change(action="correct", path=f"{ACTIONS}[0].text", record=BOTH, value=GATE["text"]), [GATE]),
        (Change(action="strike", path=f"{ACTIONS}[0]", record=BOTH), []),
        (addition(ACTIONS, GATE), [BOTH, GATE]),
    ],
)  # fmt: skip
def test_a_part_of_a_record_that_the_user_divided_is_added(other, texts):
    corrected = correct(pack_with(ACTIONS, [BOTH]), [other, addition(ACTIONS, BENCH)])
    assert [{"text": action["text"]} for action in listed(corrected, ACTIONS)] == [*texts, BENCH]


@pytest.mark.parametrize(
    ("path", "parsed", "added", "count"),
    [
        (MOTIONS, MOTION, MOTION | {"outcome": "lost"}, 1),
        (MOTIONS, MOTION | on_line(7), MOTION | on_line(7), 0),
        (ACTIONS, DRAINS | on_line(9), DRAINS | on_line(7), 1),
        (ACTIONS, DRAINS, DRAINS | {"due": "July"}, 1),
        (ACTIONS, DRAINS | at(9), DRAINS, 1),
        (ACTIONS, DRAINS | at(9), DRAINS | at(9), 0),
        (RESOLUTIONS, NOTED, NOTED, 1),
        (RESOLUTIONS, NOTED | at(9), NOTED | at(90), 1),
        (APPLICATIONS, BARN, BARN, 1),
        (DECLARATIONS, TENANT, TENANT, 1),
    ],
)
def test_a_like_record_of_another_item_is_not_overwritten(path, parsed, added, count):
    name = path.rpartition(".")[2]
    items = [ITEM, {"title": "Lease", name: [parsed]}]
    pack = AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "minutes": [{"items": items}]})
    corrected = correct(pack, [addition(path, added)])
    assert (len(listed(corrected, path)), corrected.minutes[0].items[1]) == (count, pack.minutes[0].items[1])


def test_two_motions_that_are_added_to_one_item_stay_two():
    corrected = correct(pack_with(MOTIONS, []), [addition(MOTIONS, motion_for(name)) for name in ("Ash", "Elm")])
    assert len(listed(corrected, MOTIONS)) == 2


def test_a_resolution_that_was_typed_with_its_cue_is_listed_once():
    path = "minutes[0].items[0].resolutions"
    pack = pack_with(path, [{"text": MOTION["text"] + " CARRIED"}])
    assert len(listed(correct(pack, [addition(path, {"text": "RESOLVED " + MOTION["text"]})]), path)) == 1


def test_a_record_that_is_moved_out_of_a_deleted_item_is_kept():
    wrong = {"title": "Continued overleaf"}
    items = [ITEM, wrong | {"actions": [DRAINS | at(9)]}]
    pack = AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "minutes": [{"items": items}]})
    deletion = Change(action="strike", path="minutes[0].items[1]", record=wrong)
    corrected = correct(pack, [deletion, addition(ACTIONS, {"text": "Write about drains"} | at(9))])
    assert len(listed(corrected, ACTIONS)) == 1


@pytest.mark.parametrize("place", [{}, at(9)])
def test_a_voter_is_added_who_is_on_that_side_of_another_vote(place):
    votes = [{"ayes": {"count": count, "people": [{"name": name} | place]}} for count, name in ((2, "Ash"), (1, "Oak"))]
    pack = pack_with(MOTIONS, [{"vote": vote} for vote in votes])
    voters = f"{MOTIONS}[0].vote.ayes.people"
    corrected = correct(pack, [Change(action="add", path=voters, value={"name": "Oak"} | place, record={"count": 2})])
    assert [person["name"] for person in listed(corrected, voters)] == ["Ash", "Oak"]


ROOF = {"text": "That the roof of the hall be repaired by the usual firm before the end of the spring."}
FLOOR = {"text": ROOF["text"].replace("roof", "floor")}


@pytest.mark.parametrize(
    ("path", "parsed", "added"),
    [
        (RESOLUTIONS, ROOF, FLOOR),
        (RESOLUTIONS, NOTED, NOTED),
        (ACTIONS, DRAINS, {"text": "Write about drains", "due": "July"}),
        (ROWS, {"ref": "K4", "title": "Berths let to visitors"}, {"ref": "K4", "title": "Berths"}),
    ],
)
def test_a_record_is_added_beside_a_like_one_that_the_user_saw(path, parsed, added):
    pack = pack_with(path, [parsed])
    seen = [parsed.get("text") or parsed["title"]]
    *kept, _ = listed(correct(pack, [addition(path, added, read=seen)]), path)
    assert kept == listed(pack, path)
    assert len(listed(correct(pack, [addition(path, added, read=[])]), path)) == 1  # the list has gained it since


@pytest.mark.parametrize("parsed", [[NOTED, ROOF], [ROOF, FLOOR]])
def test_a_record_that_takes_the_place_of_a_deleted_one_is_listed_once(parsed):
    deletion = Change(action="strike", path=f"{RESOLUTIONS}[0]", record=NOTED)
    corrected = correct(pack_with(RESOLUTIONS, parsed), [deletion, addition(RESOLUTIONS, FLOOR, read=[ROOF["text"]])])
    assert [{"text": decision["text"]} for decision in listed(corrected, RESOLUTIONS)] == [ROOF, FLOOR]


@pytest.mark.parametrize(("second", "count"), [(FLOOR, 2), (ROOF, 1)])
def test_two_like_additions_stay_two_unless_they_are_equal(second, count):
    additions = [addition(RESOLUTIONS, value, read=[]) for value in (ROOF, second)]
    assert len(listed(correct(pack_with(RESOLUTIONS, []), additions), RESOLUTIONS)) == count


@pytest.mark.parametrize(
    ("parsed", "seen", "expected"),
    [
        ([FLOOR], [NOTED], [FLOOR]),  # the parser finds it, and has lost another
        ([FLOOR], [NOTED, DRAINS], [FLOOR]),
        ([ROOF, FLOOR], [ROOF], [ROOF, FLOOR]),
        ([ROOF, NOTED], [ROOF], [ROOF, NOTED, FLOOR]),  # it finds another, and still misses this one
    ],
)
def test_an_addition_is_listed_once_whatever_else_its_list_gains_or_loses(parsed, seen, expected):
    change = addition(RESOLUTIONS, FLOOR, read=[record["text"] for record in seen])
    corrected = correct(pack_with(RESOLUTIONS, parsed), [change])
    assert [{"text": decision["text"]} for decision in listed(corrected, RESOLUTIONS)] == expected


def test_a_namesake_is_added_after_another_addition():
    people = [{"person": {"name": name}, "status": "present"} for name in ("Oak", "Hale")]
    changes = [addition(ATTENDANCE, person, read=["Hale"]) for person in people]
    corrected = correct(pack_with(ATTENDANCE, people[1:]), changes)
    assert [entry["person"]["name"] for entry in listed(corrected, ATTENDANCE)] == ["Hale", "Oak", "Hale"]


@pytest.mark.parametrize(("last_line", "count"), [(5, 1), (9, 0)])
def test_another_items_decision_is_the_added_one_only_if_the_item_was_divided(last_line, count):
    items = [ITEM | {"where": [{"lines": [3, 5]}]}, {"title": "Dues", "resolutions": [NOTED | on_line(9)]}]
    pack = AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "minutes": [{"items": items}]})
    saved = {"record": ITEM, "where": [{"lines": [3, last_line]}], "read": []}
    corrected = correct(pack, [Change(action="add", path=RESOLUTIONS, value=NOTED | on_line(9), **saved)])
    assert len(listed(corrected, RESOLUTIONS)) == count


@pytest.mark.parametrize(("seen", "count"), [(["Business"], 2), ([], 1)])
def test_a_report_is_added_beside_a_namesake_that_the_user_saw(seen, count):
    corrected = correct(pack_with("reports", []), [addition("reports", {"title": "Business"}, read=seen)])
    assert len(corrected.reports) == count
