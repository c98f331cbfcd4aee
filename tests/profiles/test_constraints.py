"""An entry is obeyed ahead of the weights and the tests of shape, and a true one does no harm."""

from copy import deepcopy

import pytest
from reportlab.pdfgen.canvas import Canvas

import agendaparse
from tests.model_reader import samples
from tests.profiles.discussion import TALK, minutes
from tests.profiles.effects import AGENDA, BUSINESS, PRESENT, REPORT, TITLE, attendance, check, items, parse

LIST = "1. Apologies for absence\n\n2. Minutes\n\n{}\n\n3. Parks\n"


def decisions(pack):
    return [(item.title, len(item.resolutions)) for item in pack.minutes[0].items]


def warnings(pack):
    return [one.message for one in pack.diagnostics if one.severity != "info"]


@pytest.mark.parametrize(
    ("printed", "number", "title"),
    [
        ("Reeve’s round 7", None, "Reeve’s round 7"),
        ("REEVE'S ROUND 12: two stiles were mended.", None, "REEVE'S ROUND 12"),
        ("Reeve's round 1 - Two stiles were mended.", None, "Reeve's round 1"),
        ("**Reeve's round 1** Two stiles were mended.", None, "Reeve's round 1"),
        ("Reeve's\n\nRound 1", None, "Reeve's Round 1"),
        ("1-A. Reeve's round 1. Two stiles were mended.", "1-A", "Reeve's round 1"),
    ],
)
def test_a_listed_heading_starts_an_item_and_takes_its_records(printed, number, title):
    profile = {"headings": ["Reeve's Round 1"]}
    pack = parse(minutes(f"{TALK}\n\n{printed}\n\nRESOLVED that he be paid."), profile)
    assert decisions(pack) == [("Allotments", 0), (title, 1), ("Parks", 1)]
    assert items(pack)[1] == (number, title)
    item = parse(AGENDA + LIST.format(printed), profile).agenda[2]
    assert (item.number, item.title, "stiles" in (item.description or "")) == (number, title, "stiles" in printed)


@pytest.mark.parametrize(
    "printed",
    [
        "Trees were felled.",
        "Trees-related work went on.",
        "See item 4 Trees.",
        "Parks: see below.",
        "RESOLVED that these groups be set up:\n\na) Bins\n\nb) Trees",
    ],
)
def test_listed_words_in_the_text_of_an_item_are_no_heading(printed):
    assert parse(minutes(printed), {"headings": ["Trees", "Parks", "Hazelmoor District Council"]}) == parse(
        minutes(printed)
    )


def test_a_listed_title_ends_where_a_sentence_starts_and_is_not_cut():
    titles = ["Apologies", "Borough Councillor’s Update", "Recording Notice"]
    body = (
        "31/1 {} – There were none.\n\n31/2 {} – Cllr. Yew said that it was open.\n\n31/3 {} The Chair read it.".format(
            *titles
        )
    )
    profile = {"headings": titles[2:], "item_examples": [f"31/2 {titles[1]}"]}
    check(TITLE + PRESENT + body, profile, lambda pack: [title for _, title in items(pack)], titles)


def test_an_exact_heading_beats_an_ignored_one_with_another_number():
    text = TITLE + PRESENT + "".join(f"### {n}. Paper R-{n}\n\nRESOLVED that plot {n} be let.\n\n" for n in range(1, 5))
    pack = parse(text, {"headings": ["Paper R-2", "Paper R-4"], "ignore": {"headings": ["Paper R-9"]}})
    assert decisions(pack) == [(None, 1), ("Paper R-2", 2), ("Paper R-4", 1)]
    assert warnings(pack) == []


def test_an_ignored_agenda_item_describes_the_one_above():
    pack = parse(AGENDA + LIST.format("To sign them."), {"ignore": {"headings": ["Minutes"]}})
    assert [one.number for one in pack.agenda] == ["1", "3"]
    assert pack.agenda[0].description.endswith("Minutes; To sign them.")
    assert warnings(pack) == []


@pytest.mark.parametrize("example", ["Market Stalls", "1. Apologies", "Close (9.40 pm)", "Budget 2031"])
def test_an_example_does_not_make_items_of_a_title_block_a_motion_or_a_list(example):
    text = f"**Hazelmoor District Council**\n\n**Minutes of the Cabinet**\n\n**4 March 2031**\n\n{PRESENT}"
    for title in ("Declarations of Interest", "Market Stalls", "Budget 2031", "Close (9.40 pm)"):
        text += f"**{title}**\n\n{TALK}\n\nMoved by Councillor Elm\n\n**That it be left.**\n\nCarried\n\n"
    text += "1. Bus timetable\n2. Salt bins\n"
    assert parse(text, {"item_examples": [example]}).minutes == parse(text).minutes


def test_a_printed_example_is_an_item_among_numbered_ones():
    expected = [("1", "Allotments"), (None, "Reeve's Round"), ("2", "Parks")]
    check(
        minutes(f"{TALK}\n\nReeve's Round:\n\n{TALK}\n\nStiles\n\n{TALK}"),
        {"item_examples": ["Reeve's Round"]},
        items,
        expected,
    )


@pytest.mark.parametrize(
    ("heading", "venue"),
    [
        (f"{TITLE}Over the Wire\n\n", "Over the Wire"),
        (f"{TITLE}Venue: Town Hall, Mill Lane\n\n", "Town Hall, Mill Lane"),
        (f"{TITLE}Venue: Oak Room at the Town Hall\n\n", "Oak Room at the Town Hall"),
        (f"{TITLE}Venue: Alder Town Hall, Mill Lane\n\n", "Alder Town Hall, Mill Lane"),
        (f"{TITLE}Venue: Scout Hall\n\nCopies are kept at the Town Hall\n\n", "Scout Hall"),
        (f"Town Hall\n\n{TITLE}Venue: Scout Hall\n\n", "Scout Hall"),
    ],
)
def test_venues(heading, venue):
    assert parse(heading + PRESENT + BUSINESS, {"venues": ["over the wire", "Town Hall"]}).minutes[0].venue == venue


@pytest.mark.parametrize(
    ("printed", "member", "name"),
    [
        ("Councillors Ash, Planning and Elm", "Planning", "Planning"),
        ("Cllr Ash, Cllr Planning, Cllr Elm", "Planning", "Planning"),
        ("Cllr Ann Ash, Cllr Robert (Bo) Elm, Cllr Cy Fir", "Robert (Bo) Elm", "Robert (Bo) Elm"),
        ("Ann Ash (Chair), Quill, Bo Elm", "Quill", "Quill"),
        ("Councillors Ann Ash, Eve Lloyd banks and Bo Elm", "Eve Lloyd Banks", "Eve Lloyd banks"),
    ],
)
def test_a_member_is_returned_whole(printed, member, name):
    assert attendance(parse(f"{TITLE}Present: {printed}\n\n{BUSINESS}", {"members": [member]}))[1] == (name, "present")


def test_a_list_of_surnames_needs_no_title():
    names = ["Quill", "Ash", "Planning"]
    check(
        f"{TITLE}Present: Quill, Ash and Planning\n\n{BUSINESS}",
        {"members": names},
        attendance,
        [(one, "present") for one in names],
    )


def test_a_surname_in_a_sentence_is_nobody():
    text = minutes("Planning proposed that the rents be frozen.")
    assert parse(text, {"members": ["Planning"]}) == parse(text)


@pytest.mark.parametrize(
    ("printed", "chair"),
    [
        ("Councillors Ann Ash, Bo Elm (Portreeve) and Cy Fir", "Bo Elm"),
        ("Councillor Ann Ash, Portreeve Bo Elm and Councillor Cy Fir", "Bo Elm"),
        ("Councillor Ann Ash, Lord Provost Bo Elm and Councillor Cy Fir", "Bo Elm"),
        ("Councillors Ann Ash (Deputy Portreeve), Bo Elm (Portreeve) and Cy Fir", "Bo Elm"),
        ("Councillors Ann Ash (Chair), Bo Elm (Portreeve) and Cy Fir", "Ann Ash"),
    ],
)
def test_the_holder_of_a_post_chairs_unless_another_does(printed, chair):
    profile = {"posts": {"chair": ["Portreeve", "Lord Provost"]}}
    present = parse(f"{TITLE}Present: {printed}\n\n{BUSINESS}", profile).minutes[0].attendance
    members = parse(
        AGENDA.replace("## Agenda", f"Members: {printed}\n\n## Agenda") + LIST.format(""), profile
    ).membership
    assert [one.person.name for one in (*present, *members) if one.role == "chair"] == [chair, chair]


@pytest.mark.parametrize("post", ["Manager Marina Division", "Keeper of Weirs and Mill Races"])
def test_the_words_of_a_post_are_no_person(post):
    text = f"{TITLE}{PRESENT}Officers:\n\nDi Yew, Solicitor\n\nEd Oak, {post}\n\nFay Box, Clerk\n\n{BUSINESS}"
    assert [one.position for one in parse(text, {"posts": {"paid": [post]}}).minutes[0].attendance[3:]] == [
        "Solicitor",
        post,
        "Clerk",
    ]


def test_nobody_has_an_ignored_name():
    text = minutes("Councillor Bo Elm moved, seconded by Councillor Cy Fir, that it be let. The motion was carried.")
    pack = parse(text.replace("Cy Fir\n", "Cy Fir and Di Oak\n"), {"ignore": {"people": ["bo elm"]}})
    [motion] = pack.minutes[0].items[0].motions
    assert [name for name, _ in attendance(pack)] == ["Ann Ash", "Cy Fir", "Di Oak"]
    assert (motion.proposer, motion.seconder.name, warnings(pack)) == (None, "Cy Fir", [])


def test_an_ignored_person_is_no_contact():
    text = (
        "# Pier Repairs\n\nReport to: Cabinet\n\n"
        "Contact Officers: Bo Elm, bo@elmbury.example; Di Oak, di@elmbury.example"
        "\n\n## Recommendation\n\nThat the pier be repaired."
    )
    for ignored, names in (([], ["Bo Elm", "Di Oak"]), (["Bo Elm"], ["Di Oak"])):
        (report,) = parse(text, {"ignore": {"people": ignored}}).reports
        assert [contact.name for contact in report.contact_officers] == names


@pytest.mark.parametrize(
    ("printed", "entry"),
    [
        ("RESOLVED that tea be served.", "Resolved that tea"),
        ("RESOLVED that tea be served.", "that tea be"),
        ("It rained. The payments were approved.", "The payments"),
    ],
)
def test_an_ignored_decision_stays_in_the_text(printed, entry):
    profile = {"ignore": {"decisions": [entry]}}
    check(minutes(printed), profile, decisions, [("Allotments", 0), ("Parks", 1)])
    pack = parse(minutes(printed), profile)
    assert (pack.minutes[0].items[0].paragraphs[0].text, warnings(pack)) == (printed, [])


def test_an_ignored_column_is_no_status():
    rows = "".join(f"| Plot {n} | {colour} |\n" for n, colour in enumerate(["Red", "Green", "Amber", "Green"]))
    text, profile = (
        REPORT.format(f"**Subject:** Plots\n\n| Site | Fit? |\n|---|---|\n{rows}"),
        {"ignore": {"rag_columns": ["Fit?"]}},
    )
    check(text, profile, lambda pack: pack.rag_tables, ())
    assert set(warnings(parse(text, profile))) <= set(warnings(parse(text)))


@pytest.mark.parametrize(
    "profile",
    [
        {"headings": ["Reeve's Round"]},
        {"ignore": {"headings": ["The bandstand", "Minutes"]}},
        {"ignore": {"people": ["Cy Fir"], "decisions": ["Resolved that the minutes", "that the rent"]}},
        {"attendance": {"absent": ["Apologies"]}},
        {"posts": {"chair": ["Portreeve"]}},
        {"posts": {"paid": ["Portreeve"]}},
        {"kind": "report"},
    ],
)
def test_a_model_obeys_as_the_rules_do(tmp_path, profile):
    def facts(pack):
        return [
            (one.venue, decisions(pack), attendance(pack), [each.role for each in one.attendance])
            for one in pack.minutes
        ]

    text = samples.MINUTES.replace("Present: Councillors", "Over the Wire\n\nPresent:").replace(
        "(Chair)", "(Portreeve)"
    )
    text = text.replace("RESOLVED that the band", f"{TALK}\n\nReeve's Round: it is rusty.\n\nRESOLVED that the band")
    answer = deepcopy(samples.MINUTES_ANSWER) | {"venue": "@Elmbury"}
    answer["attendance"][0]["people"][0] = {"name": "@Ann Ash"}
    venues = {"venues": ["Over the Wire"]}
    pack = samples.parse(text, answer, tmp_path, profile=profile | venues)
    assert facts(pack) == facts(parse(text, profile | venues)) != facts(parse(text, venues))
    assert "kind" in profile or {"attendance", "items"} <= set(pack.sections[0].model.parts)


def test_a_parish_that_only_the_profile_names_meets_under_its_name():
    text = f"## Minutes of the meeting of the Parish Council held on 4 March 2031\n\n{PRESENT}{BUSINESS}"
    check(text, {"council": "Alder Parish Council"}, lambda pack: pack.minutes[0].committee, "Alder Parish Council")


def test_a_listed_committee_and_label_of_a_report_are_chosen():
    text = (
        "AGENDA ITEM: 4 Sheets 9 - 14\n\n**WEIRS, LOCKS**\n\n**AND FERRIES**\n\n**Subject:** Tolls"
        + REPORT.partition("{}")[2]
    )
    [report] = parse(
        text, {"committees": {"Weirs, Locks and Ferries": []}, "report_labels": {"title": ["Subject"]}}
    ).reports
    assert (report.committee, report.title) == ("Weirs, Locks and Ferries", "Tolls")


def test_a_model_obeys_in_an_agenda(tmp_path):
    answer = {
        "kind": "agenda",
        "agenda": [{"title": f"@{one}"} for one in ("Apologies for absence", "Minutes", "Parks")],
    }
    profile = {"headings": ["Open Door", "Parks"], "ignore": {"headings": ["Minutes"]}}
    pack = samples.parse(AGENDA + LIST.format("Open Door"), answer, tmp_path, profile=profile)
    assert [one.title for one in pack.agenda] == ["Apologies for absence", "Open Door", "Parks"]
    assert "agenda" in pack.sections[0].model.parts


def test_a_printed_example_is_an_item_of_an_agenda():
    check(AGENDA + LIST.format("Open Door:"), {"item_examples": ["Open Door"]}, lambda pack: len(pack.agenda), 4)


def test_a_member_is_not_joined_to_the_next_line():
    text = f"{TITLE}Present: Cllrs A Ash (Chair), B Elm, C Oak\n\nSix residents and the clerk, Fay Box\n\n{BUSINESS}"
    assert attendance(parse(text, {"members": ["Cy Oak"]}))[2] == ("C Oak", "present")


def test_the_title_block_of_an_agenda_without_a_heading_has_no_item():
    text = AGENDA.replace("## Agenda", "Members: Councillors Ann Ash, Bo Elm") + LIST.format("")
    assert parse(text, {"headings": ["Cabinet"]}) == parse(text)


def test_listed_members_in_a_grid_are_kept_without_a_warning():
    names = ["Ann Ash", "June Park", "Quill", "Will Report"]
    rows = "".join(f"| {name} | Yes |\n" for name in names)
    pack = parse(f"{TITLE}| Name | Present |\n|---|---|\n{rows}\n{BUSINESS}", {"members": names})
    assert [name for name, _ in attendance(pack)] == names
    assert "value-implausible" not in [one.code for one in pack.diagnostics]


@pytest.mark.parametrize("printed", ["Mayor: Councillor Cy Fir\n\n", "Councillor Cy Fir, Mayor; "])
def test_a_chairs_post_may_be_a_label_or_follow_a_comma(printed):
    text = f"{TITLE}Present:\n\n{printed}Councillors Ann Ash and Bo Elm\n\n{BUSINESS}"
    check(text, {"posts": {"chair": ["Mayor"]}}, lambda pack: pack.minutes[0].attendance[0].role, "chair")


def test_spaces_around_an_ampersand_do_not_matter():
    text = minutes(TALK).replace("Cabinet", "P & R")
    check(text, {"committees": {"Policy": ["P&R"]}}, lambda pack: pack.minutes[0].committee, "Policy")


def test_ignored_decisions_cast_no_doubt_on_the_next():
    text = minutes("RESOLVED:\n\nThat tea be served.\n\nIt was agreed that it be hot.\n\nRESOLVED that he be paid.")
    pack = parse(text, {"ignore": {"decisions": ["That tea", "It was agreed"]}})
    assert (decisions(pack)[0], warnings(pack)) == (("Allotments", 1), [])


def test_an_attendance_label_above_numbered_items_is_no_heading():
    text = f"{TITLE}{PRESENT}Apologies: Councillor Di Oak\n\n{BUSINESS}"
    assert parse(text, {"headings": ["Apologies"]}) == parse(text)


def test_a_title_beside_its_time_is_no_second_item():
    titles = ["Apologies", "Minutes", "Parks"]
    text = AGENDA + "".join(f"{n}) 1{n}.00 - 1{n}.30\n\n{title}\n\n" for n, title in enumerate(titles, 1))
    assert [one.title for one in parse(text, {"headings": titles}).agenda] == titles


def test_a_listed_heading_below_a_full_line_starts_an_item():
    canvas = Canvas(None)
    page = canvas.beginText(72, 760)
    full = f"{TALK} It will do so again in the spring."
    wrapped = f"{full[:-1]},\n" + f"{full[:-1].lower()},\n" * 3 + full.lower()  # shows the margin
    page.textLines(minutes(f"{wrapped}\n{full}\nOpen Door: a resident spoke.").replace("#", ""))
    canvas.drawText(page)
    pack = agendaparse.parse(canvas.getpdfdata(), profile={"headings": ["Open Door"]})
    assert any("spring. Open Door" in block.text for block in pack.sections[0].blocks)
    above, item, _ = pack.minutes[0].items
    assert (above.paragraphs[-1].text[-7:], item.title) == ("spring.", "Open Door")
