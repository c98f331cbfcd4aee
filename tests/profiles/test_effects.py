"""Each key of a profile changes the parse of a paper that needs it."""

from typing import get_args

import pytest

import agendaparse
from agendaparse.grammar.tables.columns import ColumnRole
from agendaparse.profiles import RagColumns
from tests.profiles.effects import AGENDA, BUSINESS, ITEMS, PRESENT, REPORT, TITLE, attendance, check, items, parse


def codes(pack):
    return [one.code for one in pack.diagnostics]


@pytest.mark.parametrize(
    "printed",
    [
        "Detained elsewhere: Councillor Di Oak",
        "**DETAINED ELSEWHERE**\n\nCouncillor Di Oak",
        "Detained elsewhere Councillor Di Oak",
        "Officers: Ed Yew, Solicitor. Detained elsewhere: Councillor Di Oak",
        "| Detained elsewhere | Councillor Di Oak |\n| --- | --- |",
    ],
)
def test_attendance_label(printed):
    profile = {"attendance": {"apologies": ["Detained elsewhere:"]}}
    check(
        f"{TITLE}{PRESENT}{printed}\n\n{BUSINESS}", profile, lambda pack: attendance(pack)[-1], ("Di Oak", "apologies")
    )


def test_attendance_label_as_the_title_of_an_item():
    text = TITLE + PRESENT + ITEMS.format("Councillor Di Oak").replace("Allotments", "Detained elsewhere")
    profile = {"attendance": {"apologies": ["detained elsewhere"]}}
    check(text, profile, lambda pack: attendance(pack)[-1], ("Di Oak", "apologies"))


def test_a_profile_overrides_the_built_in_meaning_of_a_label():
    text = f"{TITLE}{PRESENT}Reserves: Councillor Di Oak\n\n{BUSINESS}"
    check(text, {"attendance": {"absent": ["Reserves"]}}, lambda pack: attendance(pack)[-1], ("Di Oak", "absent"))


@pytest.mark.extended
@pytest.mark.parametrize(
    "printed",
    [
        "ORDAINED that the rents be frozen.",
        "It was unanimously ordained that the rents be frozen.",
        "The Cabinet ordained that the rents be frozen.",
        "Members discussed the report. It was ordained that the rents be frozen.",
        "Upshot of the day: that the rents be frozen.",
        "Upshot of the day\n\nThat the rents be frozen.",
    ],
)
def test_decision_cue(printed):
    def decisions(pack):
        return [(one.kind, one.text.lower()) for one in pack.minutes[0].items[0].resolutions]

    profile = {"decisions": {"resolved": ["ordained", "Upshot of the day"]}}
    check(TITLE + PRESENT + ITEMS.format(printed), profile, decisions, [("resolved", "that the rents be frozen.")])


@pytest.mark.extended
def test_a_decision_cue_in_ordinary_use_is_not_a_decision():
    text = TITLE + PRESENT + ITEMS.format("Ordained ministers spoke. The vicar was ordained in May.")
    assert parse(text, {"decisions": {"resolved": ["ordained"]}}).minutes[0].items[0].resolutions == ()


VOTES = {
    "carried": ["upheld"], "lost": ["thrown out"], "withdrawn": ["taken back"], "deferred": ["held over"],
    "in_favour": ["Content"], "against": ["Not content"], "abstained": ["Stood aside"],
}  # fmt: skip
MOVED = "Councillor Elm moved, seconded by Councillor Fir, that the rents be frozen."


def outcome_and_sides(pack):
    [motion] = pack.minutes[0].items[0].motions
    sides = (motion.vote.ayes, motion.vote.noes, motion.vote.abstentions) if motion.vote else ()
    return motion.outcome, [[one.name for one in side.people] or side.count for side in sides]


@pytest.mark.parametrize(
    ("printed", "outcome", "sides"),
    [
        ("The motion was upheld.", "carried", []),
        ("UPHELD", "carried", []),
        ("The motion was not upheld.", "lost", []),
        ("The motion was taken back.", "withdrawn", []),
        ("The motion was held over.", "deferred", []),
        ("The motion was thrown out by 2 votes to 1.", "lost", [1, 2, None]),
        ("The motion was carried, with 5 content, 2 not content and 1 stood aside.", "carried", [5, 2, 1]),
        ("Content: 2\n\nNot content: 1\n\nThe motion was upheld.", "carried", [2, 1, None]),
        (
            "Content: Councillors Elm and Fir. Not content: Councillor Ash. The motion was upheld.",
            "carried",
            [["Elm", "Fir"], ["Ash"], None],
        ),
        (
            "| Content | Not content |\n|---|---|\n| Cllr Elm | Cllr Ash |\n| Cllr Fir | |\n\nThe motion was upheld.",
            "carried",
            [["Elm", "Fir"], ["Ash"], None],
        ),
    ],
)
def test_vote_words(printed, outcome, sides):
    text = TITLE + PRESENT + ITEMS.format(f"{MOVED}\n\n{printed}")
    check(text, {"votes": VOTES}, outcome_and_sides, (outcome, sides))


def test_a_vote_word_directly_after_the_seconder():
    text = TITLE + PRESENT + ITEMS.format("Proposed by Councillor Elm, seconded by Councillor Fir and upheld.")
    check(text, {"votes": VOTES}, outcome_and_sides, ("carried", []))


def test_vote_words_do_not_change_the_text_or_make_a_motion():
    text = TITLE + PRESENT + ITEMS.format("Members were content with the content of the plan.")
    assert parse(text, {"votes": VOTES}) == parse(text)


def test_every_field_of_a_rag_row_that_a_column_gives_can_be_named():
    assert set(RagColumns.model_fields) == set(get_args(ColumnRole)) - {"period", "other"}


def test_columns_of_partners_and_tolerances():
    table = """**Subject:** Performance

| Indicator | Target | Leeway | Actual | Allies | Status |
| --- | --- | --- | --- | --- | --- |
| Homes built | 90 | 85 | 95 | Housing Trust | Green |
| Voids relet | 30 | 25 | 12 | Tenants | Red |
"""

    def rows(pack):
        return [(row.tolerance, row.partners) for table in pack.rag_tables for row in table.rows]

    profile = {"rag_columns": {"tolerance": ["Leeway"], "partners": ["Allies"]}}
    check(REPORT.format(table), profile, rows, [("85", "Housing Trust"), ("25", "Tenants")])


def test_directions_and_column_headers():
    table = """**Subject:** Performance

| Gauge | Hope | Harvest | Weather | Wind |
| --- | --- | --- | --- | --- |
| Homes built | 90 | 95 | Green | Fair wind |
| Repairs on time | 80% | 78% | Amber | Becalmed |
| Voids relet | 30 | 12 | Red | Head wind |
"""
    columns = {"title": "Gauge", "target": "Hope", "actual": "Harvest", "status": "Weather", "direction": "Wind"}
    profile = {
        "rag_columns": {role: [header] for role, header in columns.items()},
        "directions": {"improving": ["Fair wind"], "stable": ["Becalmed"], "worsening": ["Head wind"]},
    }

    def rows(pack):
        return [(row.title, row.target, row.actual, row.direction) for table in pack.rag_tables for row in table.rows]

    expected = [
        ("Homes built", "90", "95", "improving"),
        ("Repairs on time", "80%", "78%", "stable"),
        ("Voids relet", "30", "12", "worsening"),
    ]
    check(REPORT.format(table), profile, rows, expected)


def test_report_labels():
    text = REPORT.format("**Business in hand:** Allotment rents\n\n**Patches touched:** Alder Holt")
    profile = {"report_labels": {"title": ["Business in hand"], "wards": ["Patches touched"]}}
    check(text, profile, lambda pack: (pack.reports[0].title, pack.reports[0].wards), ("Allotment rents", "Alder Holt"))


def test_statuses():
    table = """**Subject:** Performance

| Ref | Indicator | Target | Actual | Status |
| --- | --- | --- | --- | --- |
| H1 | Homes built | 90 | 95 | Sailing |
| H2 | Repairs on time | 80% | 78% | Drifting |
| H3 | Voids relet | 30 | 12 | Aground |
"""
    profile = {"statuses": {"green": ["Sailing"], "amber": ["Drifting"], "red": ["Aground"]}}

    def statuses(pack):
        return [row.status for table in pack.rag_tables for row in table.rows]

    check(REPORT.format(table), profile, statuses, ["green", "amber", "red"])


def test_members_with_names_of_ordinary_words():
    text = f"{TITLE}Present: Ann Ash (Chair), Rose Park, Hope Young-Street, Ed Planning and Cy Fir\n\n{BUSINESS}"
    names = ["Ann Ash", "Rose Park", "Hope Young-Street", "Ed Planning", "Cy Fir"]
    check(text, {"members": names}, attendance, [(name, "present") for name in names])


def test_a_member_is_found_without_a_title_and_nobody_is_added():
    text = TITLE + PRESENT + ITEMS.format("Rose Park declared a personal interest as an allotment holder.")
    profile = {"members": ["Rose Park", "Di Oak"]}

    def declarers(pack):
        return [one.person and one.person.name for one in pack.minutes[0].items[0].declarations]

    check(text, profile, declarers, ["Rose Park"])
    assert attendance(parse(text, profile)) == attendance(parse(text))


def test_members_on_a_front_sheet():
    text = AGENDA.replace("## Agenda", "Members: Ann Ash (Chair), Ed Planning, Bo Elm, Cy Fir\n\n## Agenda")
    text += "1. Apologies for absence\n2. Minutes\n3. Parks\n"
    names = ["Ann Ash", "Ed Planning", "Bo Elm", "Cy Fir"]
    check(text, {"members": ["Ed Planning"]}, lambda pack: [one.person.name for one in pack.membership], names)


@pytest.mark.parametrize(
    ("example", "heading", "number"),
    [
        ("Matter 12: Budget", "Matter {}: {}", "{}"),
        ("¶ 40", "¶ {} {}", "{}"),
        ("PL/7 of 2024", "CAB/{} of 2031 {}", "CAB/{} of 2031"),
        ("Business No. 4 - Budget", "**Business No. {} - {}**", "{}"),
    ],
)
def test_example_of_an_item_number(example, heading, number):
    titles = list(enumerate(["Allotments", "Parks", "Street lighting"], 1))
    expected = [(number.format(count), title) for count, title in titles]
    body = "".join(f"{heading.format(*one)}\n\nThe report was received and discussed.\n\n" for one in titles)
    profile = {"item_examples": [example]}
    check(TITLE + PRESENT + body, profile, items, expected)
    check(AGENDA + body, profile, lambda pack: [(one.number, one.title) for one in pack.agenda], expected)


def test_example_of_a_heading_without_a_number():
    titles = ["Allotments", "Parks", "Street lighting"]
    body = "".join(
        f"*{title}*\n\nThe officer explained it.\n\n**Point {letter} of the debate**\n\nA member spoke.\n\n"
        for title, letter in zip(titles, "ABC", strict=True)
    )
    check(TITLE + PRESENT + body, {"item_examples": ["Parks"]}, items, [(None, title) for title in titles])


def test_an_ordinary_example_changes_nothing():
    text = (
        TITLE + PRESENT + ITEMS.format("RESOLVED that:\n\n1. Rents be frozen.\n2. Gates be locked.\n3. Taps be fixed.")
    )
    assert parse(text, {"item_examples": ["1. Apologies"]}) == parse(text)


def test_a_council_that_is_not_printed_is_marked_and_not_cited():
    text = TITLE.partition("\n\n")[2] + PRESENT + BUSINESS
    profile = {"council": "Hazelmoor District Council"}
    check(text, profile, lambda pack: pack.minutes[0].council, "Hazelmoor District Council")
    [diagnostic] = [one for one in parse(text, profile).diagnostics if one.code == "council-from-profile"]
    assert diagnostic.where == ()


def test_a_printed_council_is_kept():
    pack = parse(TITLE + PRESENT + BUSINESS, {"council": "Alder Borough Council"})
    assert pack.minutes[0].council == "Hazelmoor District Council"
    assert "council-from-profile" not in codes(pack)


def test_a_council_with_an_unusual_name_is_found_on_the_page():
    text = TITLE.replace("Hazelmoor District Council", "Hazelmoor Together") + PRESENT + BUSINESS
    profile = {"council": "Hazelmoor Together"}
    check(text, profile, lambda pack: pack.minutes[0].council, "Hazelmoor Together")
    assert "council-from-profile" not in codes(parse(text, profile))


def test_a_committee_with_an_unusual_name():
    text = AGENDA.replace("Cabinet", "Thriving Places") + "1. Apologies for absence\n2. Minutes\n3. Parks\n"
    text = text.replace("## Thriving", "Working for you\n\nThriving")
    profile = {"committees": {"Thriving Places": []}}
    check(text, profile, lambda pack: pack.meeting.committee, "Thriving Places")
    assert "committee-from-profile" not in codes(parse(text, profile))


def test_an_alias_of_a_committee_is_replaced_and_reported():
    text = TITLE.replace("Cabinet", "P&R") + PRESENT + BUSINESS
    profile = {"committees": {"Policy and Resources Committee": ["P&R"]}}
    check(text, profile, lambda pack: pack.minutes[0].committee, "Policy and Resources Committee")
    assert [note.value for note in parse(text, profile).diagnostics if note.code == "committee-from-profile"] == ["P&R"]


def test_the_kind_of_the_first_paper_is_taken_from_the_profile():
    text = "# Parks\n\n4 March 2031\n\n### 1. Allotments\n\nRents are frozen.\n\n### 2. Gates\n\nThey need paint.\n"
    check(text, {"kind": "minutes"}, items, [("1", "Allotments"), ("2", "Gates")])
    assert "kind-from-profile" in codes(parse(text, {"kind": "minutes"}))


def test_an_empty_profile_changes_nothing():
    assert parse(TITLE + PRESENT + BUSINESS, {}) == parse(TITLE + PRESENT + BUSINESS)


def test_posts_decide_who_is_an_officer_or_a_visitor():
    people = (
        "Present: Ann Ash (Chair), Bo Elm (Lengthsman), Cy Fir (Beat Bobby), Di Oak, Town Reeve, Ida Yew (Verderer)"
    )
    paper = f"{TITLE}{people}\n\n{BUSINESS}".encode()
    posts = {"paid": ["Lengthsman"], "external": ["Beat Bobby"], "elected": ["Town Reeve"]}
    found = agendaparse.parse(paper, profile={"posts": posts}).minutes[0].attendance
    assert [(one.status, one.position) for one in found] == [
        ("present", None),
        ("officer", "Lengthsman"),
        ("also_present", "Beat Bobby"),
        ("present", "Town Reeve"),
        ("present", None),
    ]
    assert {one.status for one in agendaparse.parse(paper).minutes[0].attendance} == {"present"}
