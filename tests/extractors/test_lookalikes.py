"""Words that resemble another kind of value are read as their label or context says."""

import pytest

import agendaparse
from agendaparse.document import Block
from agendaparse.extractors.minutes.headings.titles import title_end
from agendaparse.grammar.applications.comments import read_comment
from agendaparse.grammar.applications.outcomes import read_outcome
from agendaparse.grammar.debates.votes import parse_vote
from agendaparse.grammar.field_types import is_plausible_body
from agendaparse.grammar.names.attendees import people_listed
from tests.extractors.short_papers import minutes, parse, report, sheet


@pytest.mark.parametrize("venue", ["The Forum", "The Assembly, Harnwell"])
def test_a_labelled_venue_may_read_like_a_body(venue):
    assert parse(sheet(f"Venue: {venue}")).meeting.venue == venue


def test_a_council_is_not_a_venue():
    assert parse(sheet("Venue: Ambry District Council")).meeting.venue is None


def test_a_ward_may_have_the_number_of_the_item():
    assert parse(report("Agenda Item: 7\nWards affected: 7")).reports[0].wards == "7"


def test_a_sentence_is_not_a_committee():
    assert not is_plausible_body("No papers are available for this meeting")


@pytest.mark.parametrize(
    ("title", "rest"),
    [
        ("Vacancy for a Parish Councillor", " – The post was advertised."),
        ("County Councillor’s Report", " – Cllr. Fir had sent it."),
        ("District Councillor Reports", ": There were none."),
        ("County Councillor reports", ": There were none."),
        ("County Councillor’s Report", " Cllr Fir had sent it."),
        ("Parish Councillors’ allowances", " – None were claimed."),
        ("Highways", " Councillors’ concerns were passed on."),
        ("Apologies", " Cllr's Ash and Elm were absent."),
        ("Play Area", " Councillor reports: the swing was broken."),
        ("Precept", " Councillors RESOLVED: that it was to stay the same."),
        ("Allotments", " Cllr’s agreed that the rent was too low."),
        ("Footpaths", " Councillor Fir said that the stile – a new one – was broken."),
    ],
)
def test_councillor_ends_a_title_only_before_a_name(title, rest):
    assert title_end(Block("paragraph", title + rest)) == len(title)


@pytest.mark.parametrize("heading", ["IN CONFIDENCE", "ITEM 4 - IN CONFIDENCE"])
def test_items_in_confidence_are_exempt(heading):
    pack = parse(sheet("") + f"\n**{heading}**\n4. Lease of the Quay")
    assert [one.title for one in pack.agenda if one.exempt] == ["Lease of the Quay"]


def test_a_range_in_brackets_is_not_a_vote():
    assert parse_vote("It was agreed to mow for one more year (30-31)") is None
    assert parse_vote("The motion was lost (30-31)").counts == {"ayes": 30, "noes": 31}
    assert parse_vote("The application was refused (3-5)").counts == {"ayes": 3, "noes": 5}


def test_an_objection_is_a_comment_and_its_withdrawal_is_no_outcome():
    assert read_comment("Objection in respect of parking") == "Objection in respect of parking"
    assert read_outcome("The police have withdrawn their representations") is None


def test_minutes_in_one_paragraph_have_the_date_in_their_own_title():
    text = "MINUTES OF THE PARISH COUNCIL MEETING HELD AT 7.30 pm ON 4 JUNE 2030 PRESENT: Ann Ash and Bo Elm. "
    text += "1. Pond It was agreed to clear it. " + "The Clerk described the state of the banks. " * 40
    page = f"<html><body><h1>Harnwell Parish Council Meeting June 30</h1><h2>June 2030</h2><p>{text}</p></body></html>"
    assert str(agendaparse.parse(page.encode()).minutes[0].date) == "2030-06-04"


@pytest.mark.parametrize("entry", ["{n}. {title}", "**{title}**", "{n}. {title} {n}"])
def test_a_list_of_contents_starts_no_section(entry):
    titles = ["Recommendation", "Background", "Legal Implications"]
    contents = "\n".join(entry.format(n=n, title=title) for n, title in enumerate(titles, 1))
    (found,) = parse(report(f"## Contents\n{contents}", "## 3. Legal Implications\nA lease is needed.")).reports
    assert [one.text for one in found.recommendations] == ["That the plan be approved."]
    assert [one.text for one in found.implications] == ["A lease is needed."]


def test_a_repeated_recommendation_is_not_a_list_of_contents():
    part = "## Recommendation\nGrant permission\n## Background\nIt leaks."
    (found,) = parse(report(part, part)).reports
    assert found.recommendations[0].text == "Grant permission"


@pytest.mark.parametrize("heading", ["", "## In this report\n"])
def test_a_list_of_contents_needs_no_usual_heading(heading):
    contents = f"{heading}1. Recommendation\n2. Background\n3. Legal Implications"
    (found,) = parse(report(contents, "## Background\nIt leaks.\n## Legal Implications\nA lease is needed.")).reports
    assert [one.text for one in found.recommendations] == ["That the plan be approved."]
    assert [one.text for one in found.implications] == ["A lease is needed."]


@pytest.mark.parametrize(
    ("entry", "text"), [("Appendix A Map", "To approve the plan"), ("Recommendation page 2", "Approve the plan")]
)
def test_a_recommendation_without_a_full_stop_ends_the_contents(entry, text):
    (found,) = parse(report(f"## Contents\n{entry}").replace("That the plan be approved.", text)).reports
    assert [one.text for one in found.recommendations] == [text]


def test_a_table_inside_a_commentary_is_part_of_it():
    header = "<tr><th>Indicator<th>Target<th>Actual<th>Status<th colspan=2>Commentary"
    first = "".join(f"<td rowspan=3>{text}" for text in ("Homes relet", "40", "22", "Red"))
    rows = f"<tr>{first}<td colspan=2>By area:<tr><td>North<td>9<tr><td>South<td>13"
    rows += "<tr><td>Repairs on time<td>95<td>96<td>Green<td colspan=2>There are no concerns."
    (table,) = agendaparse.parse(f"<html><body><table>{header}{rows}</table></body></html>".encode()).rag_tables
    assert table.rows[0].commentary.split()[-4:] == ["North", "9", "South", "13"]


@pytest.mark.parametrize(
    ("text", "is_flagged"),
    [
        ("After a discussion is was resolved to opt for the smaller scheme.", True),
        ("The Clerk said that the scheme was approved last year.", False),
        ("The scheme was approved by the County Council.", False),
        ("It was agreed that it was a pity.", False),
        ("It was agreed to paint the pier.", False),
    ],
)
def test_an_agreement_of_this_meeting_that_gives_no_decision_is_flagged(text, is_flagged):
    assert ("decision-unclaimed" in parse(minutes(text)).quality.reasons) is is_flagged


def test_a_side_without_voters_is_not_the_column_of_the_next_names():
    text = (
        "Minutes of the meeting of the Council held on 4 May 2031\n\n"
        "Present: Councillors Ann Ash (Chair), Bo Elm, Cy Oak and Di Yew\n\n1. Pier\n\n"
        "Councillor Ash moved, seconded by Councillor Elm, that the pier be let. A recorded vote was taken.\n\n"
        "For: Councillors Ann Ash and Bo Elm\n\nAgainst: None\n\n      Abstained:\n\n"
        "Councillors Cy Oak and Di Yew\n\nThe motion was carried.\n\n2. Close\n"
    )
    vote = agendaparse.parse_text(text).minutes[0].items[0].motions[0].vote
    assert [one.name for one in vote.abstentions.people] == ["Cy Oak", "Di Yew"]


def test_lines_with_several_names_hold_no_long_name():
    people = people_listed("Cllrs. Ann Ash (in the Chair) Peter Elm Kate Oak\nChris Yew Jenny Fir Jeff Pine")
    assert [one.name.split()[-1] for one in people] == ["Ash", "Elm", "Oak", "Yew", "Fir", "Pine"]
