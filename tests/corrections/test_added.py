"""A record that the user added is listed once when the parser finds it, and never takes another's place."""

import pytest

from agendaparse.corrections import Change, correct
from agendaparse.models import AgendaPack
from tests.corrections.places import at, codes

ITEM = {"number": "2", "title": "Business"}
BARN = {"reference": "35/0071/F", "site": "2 Weir Road, Orle", "proposal": "Conversion of a barn to a dwelling"}
LONG = BARN | {"proposal": "Conversion of a barn to a dwelling, with a new roof, two dormers and a garage"}
UNNUMBERED = BARN | {"reference": None}
DRAINS = {"text": "The Clerk to write to the county council about the drains.", "owner": "Town Clerk"}
MOTION = {"kind": "original", "text": "That the pier be let for a year at the present rent."}
LET = {"kind": "original", "text": "Let the pier"}
ANN = {"person": {"name": "Ann Hale"}, "status": "present"}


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


def addition(path, value):
    record = {"committee": "Pier Committee"} if path.endswith("attendance") else {"title": "Business"}
    return Change(action="add", path=path, value=value, record=record if "." in path else {})


def listed(pack, path):
    records = pack.model_dump(mode="json")
    for step in path.split("."):
        records = records[step.removesuffix("[0]")]
        records = records[0] if step.endswith("[0]") else records
    return records


APPLICATIONS, ACTIONS, MOTIONS = (f"minutes[0].items[0].{name}" for name in ("applications", "actions", "motions"))
ATTENDANCE, RECOMMENDATIONS, ROWS = "minutes[0].attendance", "reports[0].recommendations", "rag_tables[0].rows"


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
        (RECOMMENDATIONS, {"text": MOTION["text"]}, {"text": "Let the pier"}),
        (ROWS, {"ref": "K4", "title": "Berths let to visitors"}, {"ref": "K4", "title": "Berths", "status": "red"}),
        ("agenda", {"number": "4", "title": "Pier: lease and repairs"}, {"number": "4", "title": "Pier"}),
    ],
)
def test_it_is_listed_once_with_the_users_values(path, parsed, added):
    corrected = correct(pack_with(path, [parsed]), [addition(path, added)])
    (record,) = listed(corrected, path)
    expected = {name: value for name, value in (parsed | added).items() if name != "where"}
    assert {name: record[name] for name in expected} == expected
    assert {correction.action for correction in corrected.corrections} == {"correct"}


def test_a_person_is_listed_once_under_a_shorter_name():
    corrected = correct(pack_with(ATTENDANCE, [ANN]), [addition(ATTENDANCE, ANN | {"person": {"name": "Hale"}})])
    assert ([entry.person.name for entry in corrected.minutes[0].attendance], codes(corrected)) == (
        ["Ann Hale"], ["agreed"],
    )  # fmt: skip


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


def test_a_like_record_of_another_item_is_not_overwritten():
    items = [ITEM, {"title": "Lease", "motions": [MOTION]}]
    pack = AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "minutes": [{"items": items}]})
    corrected = correct(pack, [addition(MOTIONS, MOTION | {"outcome": "lost"})])
    assert corrected.minutes[0].items[1] == pack.minutes[0].items[1]
