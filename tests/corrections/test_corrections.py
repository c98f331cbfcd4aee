"""Saved corrections apply to their own paper, follow records that moved, and are reported when they do not fit."""

import json
from pathlib import Path

import pytest

import agendaparse
from agendaparse.corrections import Change, Corrections, compare, correct, load_corrections
from agendaparse.errors import UsageError
from agendaparse.models import AgendaPack, Attendance, Minutes, Person, Resolution, Source
from agendaparse.models.minutes import MinuteItem, Motion, Vote, VoteSide
from tests.cli.commands import run
from tests.corrections.changes import PAPER, at, change, codes


def pack(*names: str, decided: str = "That the pond be cleaned in May.") -> AgendaPack:
    people = (Attendance(person=Person(name=name), status="present", where=at(100)) for name in names)
    items = (MinuteItem(number="1", title="The pond", resolutions=(Resolution(text=decided, where=at(300)),)),)
    minutes = Minutes(committee="Pond Committee", attendance=tuple(people), items=items)
    return AgendaPack(source=Source(sha256="0" * 64), minutes=(minutes,))


DECIDED = {"kind": "resolved", "text": "That the pond be cleaned in May."}
JUNE = change(
    "correct", "minutes[0].items[0].resolutions[0].text", read=DECIDED["text"],
    value="That the pond be cleaned in June.", record=DECIDED, where=at(300),
)  # fmt: skip


def test_a_correction_keeps_the_parsed_value() -> None:
    corrected = correct(pack("Ann Hale"), [JUNE])
    assert corrected.minutes[0].decisions()[0].text == JUNE.value
    (correction,) = corrected.corrections
    assert (correction.action, correction.path, correction.read, correction.where) == (
        "correct",
        JUNE.path,
        DECIDED["text"],
        JUNE.where,
    )
    assert codes(corrected) == []


@pytest.mark.parametrize(
    ("decided", "code", "text"),
    [
        ("That the pond be cleaned in  June.", "correction-agreed", "That the pond be cleaned in  June."),
        ("That the pond be cleaned in Ma", "correction-outdated", JUNE.value),
    ],
)
def test_a_changed_parse_is_reported(decided: str, code: str, text: str) -> None:
    corrected = correct(pack("Ann Hale", decided=decided), [JUNE])
    assert codes(corrected) == [code]
    assert corrected.minutes[0].decisions()[0].text == text


def test_a_moved_record_is_found() -> None:
    tom = {"person": {"name": "Tom Reed"}, "status": "present"}
    changes = [
        change(
            "correct", "minutes[0].attendance[0].status", read="present", value="apologies", record=tom, where=at(100)
        ),
        change("strike", "minutes[0].attendance[1]", record={**tom, "person": {"name": "Ann Hale"}}, where=at(100)),
    ]
    corrected = correct(pack("Ann Hale", "Ann Hall", "Tom Reed"), changes)
    assert [(one.person.name, one.status) for one in corrected.minutes[0].attendance] == [
        ("Ann Hall", "present"), ("Tom Reed", "apologies"),
    ]  # fmt: skip
    assert [correction.path for correction in corrected.corrections] == [
        "minutes[0].attendance[1].status",
        "minutes[0].attendance[0]",
    ]
    assert "Ann Hale" in str(corrected.corrections[1].read)


def test_deleting_a_record_that_is_gone_deletes_no_other() -> None:
    gone = change("strike", "minutes[0].attendance[0]", record={"person": {"name": "A Hale"}, "status": "present"})
    corrected = correct(pack("T Hale"), [gone])
    assert len(corrected.minutes[0].attendance) == 1
    assert codes(corrected) == ["correction-agreed"]


def test_another_item_in_the_same_place_is_not_the_one_corrected() -> None:
    (minutes,) = pack().minutes
    ducks = (MinuteItem(number="2", title="The ducks", where=at(300)),)
    corrected = pack().model_copy(update={"minutes": (minutes.model_copy(update={"items": ducks}),)})
    record = {"number": "1", "title": "The pond"}
    title = change("correct", "minutes[0].items[0].title", value="The mill pond", record=record, where=at(300))
    assert codes(correct(corrected, [title])) == ["correction-unplaced"]


def test_a_record_is_added_once_and_in_printed_order() -> None:
    values = {
        "text": "That a bench be bought.",
        "kind": "resolved",
        "where": [{"page": 1, "label": None, "bbox": [70, 200, 500, 212]}],
    }
    added = change("add", "minutes[0].items[0].resolutions", value=values, record={"number": "1", "title": "The pond"})
    corrected = correct(pack("Ann Hale"), [added])
    assert [one.text for one in corrected.minutes[0].decisions()] == [values["text"], DECIDED["text"]]
    assert corrected.corrections[0].path == "minutes[0].items[0].resolutions[0]"
    assert codes(correct(corrected, [added])) == ["correction-agreed"]


def test_an_invalid_value_is_an_error() -> None:
    lost = change("correct", "minutes[0].items[0].colour", value="red", record={"number": "1", "title": "The pond"})
    assert codes(correct(pack("Ann Hale"), [lost])) == ["correction-unplaced"]
    wrong = change("correct", "minutes[0].date", value="soon", record={"committee": "Pond Committee"})
    with pytest.raises(UsageError, match=r"minutes\[0\]\.date"):
        correct(pack("Ann Hale"), [wrong])


def test_the_paper_is_identified_by_its_hash(tmp_path: Path) -> None:
    read = agendaparse.parse(PAPER)
    title = read.agenda[1].title
    saved = {
        "sha256": read.source.sha256,
        "changes": [{"action": "correct", "path": "agenda[1].title", "read": title, "value": "The duck pond",
                     "record": {"number": "2", "title": title}}],
    }  # fmt: skip
    (tmp_path / "one.json").write_text(json.dumps(saved))
    for place in (tmp_path, tmp_path / "one.json"):
        assert agendaparse.parse(PAPER, corrections=place).agenda[1].title == "The duck pond"
    other = PAPER.replace(b"Elm", b"Ash")
    assert agendaparse.parse(other, corrections=tmp_path).diagnostics == agendaparse.parse(other).diagnostics
    with pytest.warns(agendaparse.AgendaParseWarning, match=r"No corrections are applied.*one\.json"):
        assert "correction-unplaced" in codes(agendaparse.parse(other, corrections=tmp_path / "one.json"))
    (tmp_path / "two.json").write_text("{}")
    with pytest.raises(UsageError, match=r"two\.json"):
        agendaparse.parse(PAPER, corrections=tmp_path)


def test_a_file_saved_again_on_windows_is_loaded(tmp_path: Path) -> None:
    saved = Corrections(sha256="0" * 64, changes=(JUNE,))
    (tmp_path / "SAVED.JSON").write_text(saved.model_dump_json(), encoding="utf-8-sig")
    assert load_corrections(tmp_path)["0" * 64].changes == (JUNE,)


def test_a_person_is_matched_by_the_saved_fields() -> None:
    values = {
        "read": {"name": "Ann Hall"},
        "value": {"name": "Ann Hale", "office": None, "post_nominals": [], "where": []},
    }
    known = {"person": {"name": "Ann Hall"}, "status": "present"}
    person = change("correct", "minutes[0].attendance[0].person", record=known, where=at(100), **values)
    result = correct(pack("Ann Hall"), [person])
    assert result.minutes[0].attendance[0].person.name == "Ann Hale"
    assert codes(correct(result, [person])) == ["correction-agreed"]


def test_a_vote_count_and_an_entire_vote_are_corrected() -> None:
    votes = tuple(
        Motion(text=text, vote=vote) for text, vote in (("In May", Vote(ayes=VoteSide(count=3))), ("In June", None))
    )
    (minutes,) = pack().minutes
    items = (minutes.items[0].model_copy(update={"motions": votes}),)
    known = pack().model_copy(update={"minutes": (minutes.model_copy(update={"items": items}),)})
    path = "minutes[0].items[0].motions"
    changes = [
        change("correct", f"{path}[0].vote.ayes.count", read=3, value=0, record={"text": "In May"}),
        change("correct", f"{path}[1].vote", value={"noes": {"count": 2}}, record={"text": "In June"}),
    ]
    corrected = correct(known, changes)
    may, june = (motion.vote for motion in corrected.minutes[0].items[0].motions)
    assert may is not None
    assert june is not None
    assert (may.ayes.count, june.noes.count) == (0, 2)
    assert [correction.read for correction in corrected.corrections] == ["3", None]
    assert codes(correct(corrected, changes)) == ["correction-agreed"] * 2


def test_files_for_one_paper_are_merged(tmp_path: Path) -> None:
    bench = {"text": "That a bench be bought.", "kind": "resolved"}
    known = {"number": "1", "title": "The pond"}
    added = change("add", "minutes[0].items[0].resolutions", value=bench, record=known)
    amended = added.model_copy(update={"value": {**bench, "text": "That two benches be bought."}})

    def save(name: str, changes: list[Change], saved: str, *follows: str) -> None:
        one = Corrections(sha256="0" * 64, changes=tuple(changes), saved=saved, follows=follows)
        (tmp_path / name).write_text(one.model_dump_json())

    def decided() -> list[str]:
        corrected = correct(pack("Ann Hale"), load_corrections(tmp_path)["0" * 64].changes)
        return [one.text for one in corrected.minutes[0].decisions()]

    save("a (1).json", [added], "2031-05-01")
    save("b.json", [added.model_copy(update={"where": at(9)}), JUNE], "2031-05-02")
    assert decided() == [JUNE.value, bench["text"]]
    save("a.json", [amended, JUNE], "2031-05-03", "2031-05-01", "2031-05-02")
    assert decided() == [JUNE.value, "That two benches be bought."]


def test_a_result_is_compared_with_a_correction() -> None:
    result = pack("Ann Hale").model_dump(mode="json")
    assert compare(result, JUNE).state == "needed"
    assert compare(correct(pack("Ann Hale"), [JUNE]).model_dump(mode="json"), JUNE).state == "agreed"


def test_the_commands_apply_and_score(tmp_path: Path) -> None:
    paper, saved = tmp_path / "paper.txt", tmp_path / "saved.json"
    paper.write_bytes(PAPER)
    read = agendaparse.parse(PAPER)
    wrong = {"action": "correct", "path": "agenda[1].title", "read": "The pond", "value": "The duck pond"}
    right = {"action": "strike", "path": "agenda[2]", "record": {"number": "3", "title": "Ghosts"}}
    wrong["record"] = {"number": "2", "title": "The pond"}
    saved.write_text(json.dumps({"sha256": read.source.sha256, "changes": [wrong, right]}))
    parsed = run("parse", str(paper), "--corrections", str(saved))
    assert json.loads(parsed.stdout)["agenda"][1]["title"] == "The duck pond"
    scored = run("score", str(paper), str(saved)).stdout.splitlines()
    assert [line.split()[0] for line in scored] == ["wrong", "parsed", "right", "1"]
    (tmp_path / "other.txt").write_bytes(PAPER + b"3. Close\n")
    assert run("score", str(tmp_path / "other.txt"), str(saved)).exit_code == 2


SOLD = {"kind": "original", "text": "That the pond be sold.", "outcome": "lost"}
CLEANED = {"kind": "original", "text": "That it be cleaned in May.", "outcome": "carried"}
MOTIONS = "minutes[0].items[0].motions"


@pytest.mark.parametrize(
    ("made", "expected"),
    [
        (change("strike", f"{MOTIONS}[0]", record=SOLD, where=at(200)), 0),
        (change("strike", f"{MOTIONS}[1]", record=CLEANED, where=at(250)), None),
        (change("correct", f"{MOTIONS}[1].outcome", read="carried", value="lost", record=CLEANED, where=at(250)), None),
        (
            change(
                "add",
                MOTIONS,
                value={"text": "To adjourn.", "where": [at(150)[0].model_dump(mode="json")]},
                record={"title": "The pond"},
            ),
            2,
        ),
    ],
)
def test_a_resolution_stays_with_its_motion(made: Change, expected: int | None) -> None:
    motions = (Motion(**SOLD, where=at(200)), Motion(**CLEANED, where=at(250)))
    item = MinuteItem(title="The pond", motions=motions, resolutions=(Resolution(**DECIDED, motion_index=1),))
    corrected = correct(AgendaPack(source=Source(sha256="0" * 64), minutes=(Minutes(items=(item,)),)), [made])
    assert corrected.minutes[0].decisions()[0].motion_index == expected


@pytest.mark.parametrize("unanimous", [{}, {"unanimous": False}], ids=["as the review page saves it", "with False"])
@pytest.mark.parametrize("counts", [(7, 0, 0), (0, 7, 0), (4, 2, 1)])
def test_a_motion_without_wording_is_found_by_its_counts_even_if_they_are_nil(counts, unanimous) -> None:
    vote = {side: {"count": count} for side, count in zip(("ayes", "noes", "abstentions"), counts, strict=True)}
    saved = {"kind": "original", "vote": vote | unanimous}
    other = Motion(vote=Vote(ayes=VoteSide(count=counts[0]), noes=VoteSide(count=3), abstentions=VoteSide(count=5)))
    item = MinuteItem(title="The pond", motions=(other, Motion(**saved)))
    made = change("correct", f"{MOTIONS}[1].text", read=None, value="To clean it.", record=saved)
    corrected = correct(AgendaPack(source=Source(sha256="0" * 64), minutes=(Minutes(items=(item,)),)), [made])
    assert [motion.text for motion in corrected.minutes[0].items[0].motions] == [None, "To clean it."]


def test_a_part_without_a_heading_is_told_from_its_neighbours_by_its_lines():
    parts = [{"where": [{"lines": [line, line + 1]}]} for line in (3, 9)]
    pack = AgendaPack.model_validate({"source": {"sha256": "0" * 64}, "reports": [{"content": parts}]})
    heading = Change(
        action="correct", path="reports[0].content[1].heading", value="Costs", record={"level": 1}, **parts[1]
    )
    assert [part.heading for part in correct(pack, [heading]).reports[0].content] == [None, "Costs"]
