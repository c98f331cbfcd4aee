"""A value ends where its neighbour starts, and does not take the neighbour's place."""

import pytest

from agendaparse import parse_text
from agendaparse.document import Block
from agendaparse.extractors.minutes.headings.titles import title_end
from agendaparse.grammar.applications.comments import read_comment
from agendaparse.grammar.meetings.names import body_in_heading
from agendaparse.grammar.reports.meeting_lines import parse_author_line
from agendaparse.grammar.reports.recommendations import split_lead_in
from tests.extractors.short_papers import minutes, parse, report, sheet


def test_only_some_posts_are_to_a_body():
    assert parse_author_line("the Executive Director to Cabinet")[:2] == ("Executive Director", "Cabinet")
    assert parse_author_line("the Solicitor to the Council")[:2] == ("Solicitor to the Council", None)
    assert parse_author_line("the Borough Solicitor to Council")[:2] == ("Borough Solicitor", "Council")


@pytest.mark.parametrize("rest", ["Parking Enforcement", "Grounds Maintenance", "Shire Hall"])
def test_a_service_or_address_is_not_part_of_a_name(rest):
    pack = parse(report(end=f"Contact officer: Ann Ash {rest}\nTel: 01632 960001"))
    assert not any(rest in (one.name or "") for one in pack.reports[0].contact_officers)
    assert "field-missing" in [one.code for one in pack.diagnostics]


@pytest.mark.parametrize("name", ["Mary Anne Louise Hall", "Ama Serwaa Constance Clement", "Ann Marie Van Blankenship"])
def test_a_long_name_may_end_like_a_service_or_address(name):
    assert parse(report(f"Contact officer: {name}")).reports[0].contact_officers[0].name == name


def test_fields_and_short_recommendations_end_the_contents():
    assert parse(report("## Contents\n- Appendix 1: Map\nWards: All\nKey decision: Yes")).reports[0].wards == "All"
    paper = report("## Contents\nThe Pier\nCosts").replace("That the plan be approved.", "- Approve the plan")
    assert [one.text for one in parse(paper).reports[0].recommendations] == ["Approve the plan"]


@pytest.mark.parametrize("rest", ["Charity Commission be informed.", "Harbour Board should be abolished."])
def test_the_subject_of_a_passive_is_not_the_addressee(rest):
    text = f"It is recommended that the {rest}"
    assert split_lead_in(text) == ("", text)


@pytest.mark.parametrize(
    "line",
    [
        "Venue: Village Hall All are welcome",
        "Venue: Village Hall where the public are invited to speak",
        "The meeting will be held on 4 June 2030 in the Village Hall and all are welcome",
    ],
)
def test_an_invitation_is_not_part_of_the_venue(line):
    assert parse(sheet(line)).meeting.venue == "Village Hall"


@pytest.mark.parametrize(
    "line",
    [
        "Venue: Full Council Meeting",
        "Venue: Council",
        "Venue: Finance Working Group",
        "Venue: The hall is closed",
        "Meeting held on 4 June 2030 at Ambry Forum",
    ],
)
def test_a_rejected_venue_is_reported(line):
    pack = parse(sheet(line))
    assert pack.meeting.venue is None
    assert "value-rejected" in [one.code for one in pack.diagnostics]


@pytest.mark.parametrize(("rest", "hour"), [("", 19), ("\nThe meeting closed at 9pm.", 21)])
def test_a_meeting_may_continue_after_a_body_rose(rest, hour):
    assert parse(minutes("The Forum rose at 7.15pm." + rest)).minutes[0].concluded.hour == hour


def test_a_labelled_title_may_name_a_body():
    pack = parse(report().replace("Pier Repairs", "Poverty Truth Commission"))
    assert pack.reports[0].title == "Poverty Truth Commission"
    assert "value-implausible" not in [one.code for one in pack.diagnostics]


@pytest.mark.parametrize("text", ["Objection period ends on 5 May.", "Objection by a neighbour was read out."])
def test_a_sentence_about_an_objection_is_no_comment(text):
    assert read_comment(text) is None


def test_the_name_of_a_panel_may_contain_a_post():
    assert body_in_heading("Young Inspectors of Ambry Panel") == "Young Inspectors of Ambry Panel"
    assert body_in_heading("Senior Officers of the Audit Panel") is body_in_heading("Clerk of Ambry Panel") is None


@pytest.mark.parametrize(
    "title", ["Appointment of Honorary Aldermen", "Honorary Alderman Jo Yew", "Co-option of Parish Councillor"]
)
def test_a_title_may_contain_an_office(title):
    assert title_end(Block("paragraph", f"{title} The council was asked for its view.")) == len(title)


@pytest.mark.parametrize("sides", ["For: 10\n Against: 2\n", "    For: 3\n\nAgainst: 2\n\n    "])
def test_an_indent_in_plain_text_is_not_a_column_of_voters(sides):
    text = minutes("Cllr Elm moved that the pier be let. A recorded vote was taken.\n{}\nThe motion was carried.")
    text = text.replace("## ", "").replace("# ", "").replace("\n", "\n\n").format(f"{sides}Cllr Oak\nCllr Yew")
    vote = parse_text(text).minutes[0].items[0].motions[0].vote
    assert [one.name for one in vote.noes.people] == ["Oak", "Yew"]


def test_a_heading_with_a_short_answer_ends_the_contents():
    (found,) = parse(report("## Contents\nThe Pier\nCosts\n## Legal Implications\nNone")).reports
    assert [one.text for one in found.implications] == ["None"]


def test_a_heading_ends_a_list_of_plain_contents():
    paper = report("## Contents\nThe Pier\nCosts\n## Wards affected\nQuay")
    (found,) = parse(paper.replace("That the plan be approved.", "Approve")).reports
    assert (found.wards, [one.text for one in found.recommendations]) == ("Quay", ["Approve"])


@pytest.mark.parametrize("rest", ["and all", "where all", "All", "and the press and public"])
def test_a_venue_before_an_invitation_may_contain_and(rest):
    assert parse(sheet(f"Venue: Sports and Social Club {rest} are welcome")).meeting.venue == "Sports and Social Club"


@pytest.mark.parametrize(
    ("later", "hour"),
    [("The Trustees meeting closed", 19), ("The public session closed", 19), ("The Council rose", 21)],
)
def test_only_the_same_meeting_ends_after_an_adjournment(later, hour):
    assert parse(minutes(f"The Council adjourned at 7.15pm.\n{later} at 9pm.")).minutes[0].concluded.hour == hour


def test_a_panel_may_be_for_a_post():
    name = "Appointment Panel for Chief Executive"
    assert parse(minutes().replace("Cabinet", f"meeting of the {name}")).minutes[0].committee == name


def test_a_footnote_mark_is_not_part_of_a_verb():
    text = "It was agreed² to buy a bench."
    assert [one.text for one in parse(minutes(text)).minutes[0].items[0].resolutions] == [text]


def test_a_carried_motion_decides_an_application_without_a_reference():
    item = parse(minutes("The motion to grant planning permission was carried.")).minutes[0].items[0]
    assert [one.outcome for one in item.applications] == ["granted"]
