"""Labels, titles and subheadings that have no colon or emphasis are known by their place."""

import pytest

from agendaparse import parse_text
from agendaparse.grammar.reports.contacts import find_telephones
from agendaparse.grammar.reports.field_lines import starts_report_field
from agendaparse.grammar.reports.headings import addressed_label
from agendaparse.grammar.reports.labels import read_label
from tests.extractors.reports import build
from tests.support.limits import known_limit

TOP = "Harbour Committee - 4 June 2035\nReport of Harbour Master\nKey Decision: No\n"
ADVICE = "Recommendation to Cabinet: That the fees rise.\n"


def report(text, top=TOP):
    return parse_text(f"MOORING FEES\n{top}{text}").reports[0]


@pytest.mark.parametrize(
    "post", ["Parish Clerk", "Area Manager", "Lead Officer", "Chief Officer: Parks", "Lead Officer for Parks"]
)
def test_a_post_may_start_like_another_label(post):
    assert report(ADVICE, TOP.replace("Harbour Master", post)).author == post


@pytest.mark.parametrize("post", ["the Finance Officer", "Finance Officer", "Parks Director"])
def test_the_title_may_follow_the_post(post):
    [found] = parse_text(f"Report of {post}: Mooring Fees\n\nMost berths are let.\n\n{ADVICE}").reports
    assert (found.author, found.title) == (post.removeprefix("the "), "Mooring Fees")


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("Status For Endorsement", True),
        ("Status for decision", True),
        ("Status for each pier", False),
        ("Action For Children", False),
        ("Contact Officer Ida Reed x4410", True),
    ],
)
def test_the_value_shows_a_label(line, expected):
    assert starts_report_field(line) is expected


@pytest.mark.parametrize(
    "name",
    [
        "Ida Reed",
        "E. Reed",
        "Mrs. I. Reed",
        "Hope Street",
        "Thi An Do",
        known_limit("Ann Clerk", reason="A contact whose name has the form of a post, like 'Town Clerk', has no name."),
    ],
)
def test_a_name_is_between_its_label_and_an_extension(name):
    [officer] = report(f"Contact Officer {name} Ext. 21\n{ADVICE}").contact_officers
    assert (officer.name, officer.telephone) == (name, "21")


def test_the_size_of_an_extension_is_no_telephone():
    assert not find_telephones("a rear extension 12 metres long")


@pytest.mark.parametrize("body", ["Cabinet", "Parks & Piers Advisory Committee", "Cabinet Member for Piers"])
@pytest.mark.parametrize(
    "text",
    [
        "That fees rise",
        "- that fees rise",
        "(a) That fees rise.",
        "The fees be raised.",
        "Approve the fees.",
        "the fees rise",
    ],
)
def test_a_recommendation_needs_no_colon(body, text):
    [found] = report(f"Recommendation to {body} {text}\n").recommendations
    assert (found.to, found.text) == (body, text.removeprefix("- "))


@pytest.mark.parametrize("rest", ["Scrutiny Panel - Adult Care", "Cabinet was agreed", "Cabinet Member for the Arts"])
def test_other_words_do_not_end_the_name_of_a_body(rest):
    assert not addressed_label(f"Recommendation to {rest}")


def test_a_label_may_wrap_before_its_colon():
    [found] = build.report("# Fees\n# Recommendation to Piers Advisory\nCommittee: that fees rise.").recommendations
    assert (found.to, found.text) == ("Piers Advisory Committee", "that fees rise.")


@pytest.mark.parametrize(
    "title",
    ["20 MPH ZONES", "BID FROM AMBRY PARISH COUNCIL", "A REVIEW OF THE FEES FOR VISITING YACHTS\nIN THE OUTER HARBOUR"],
)
def test_a_title_is_whole(title):
    whole = " ".join(title.split())
    assert build.report(f"# {title}\n{TOP}{ADVICE}".replace("\nIN", "\n# IN"), title=whole.title()).title == whole


@pytest.mark.parametrize(
    ("group", "mark", "gap"), [("", "", "\n"), ("", "", "\n\n"), ("## ", "", "\n\n"), ("## ", "### ", "\n\n")]
)
@pytest.mark.parametrize("end", ["Conclusions\nFees should rise.", "Appendices\nNone", "Ida Reed\nHarbour Master"])
def test_each_subheading_under_implications_is_one(group, mark, gap, end):
    expected = [
        ("Tourism", "More yachts will call"),
        ("Financial", "None"),
        ("Equality Assessment", "N/A"),
        ("Risk", "Low"),
        ("ICT", "None"),
        ("Dark Skies", "Within policy"),
        ("Young People", "Lessons stay free."),
    ]
    text = "".join(f"{mark}{kind}\n{advice}\n" for kind, advice in expected)
    found = report(f"{ADVICE}{group}Key Implications\n{text}{group}{end}".replace("\n", gap), TOP.replace("\n", gap))
    assert [(implication.kind, implication.text) for implication in found.implications] == expected


@pytest.mark.parametrize(
    "text",
    [
        "The costs are:\nStaff time\nHire of boats\nNew buoys\nAll are small.",
        "None.\n# Next steps\nWork starts in May.\n# Appendices\nNone",
        "None.\n# HARBOUR PLAN\nWork starts in May.",
        "None.\n# Harbour Plan\nWork starts in May.\nIt ends in June.",
        "None.\n# Timetable\nWork starts in May.\n# Recommendation\nThat fees rise.",
    ],
)
def test_lists_and_later_chapters_are_no_implications(text):
    mark = "# " if "#" in text else ""
    found = report(f"\n{ADVICE}# Key Implications\n{mark}Financial\n{text}".replace("\n", "\n\n"))
    assert [implication.kind for implication in found.implications] == ["Financial"]


def test_a_subheading_with_a_stop_does_not_end_the_sentence_above():
    text = "Financial\nThe whole cost is met from this year's budget\nLegal Implications and Risks.\nNone"
    assert len(report(f"{ADVICE}Key Implications\n{text}").implications) == 2


@pytest.mark.parametrize(("line", "title"), [("3G PITCH HIRE", "3G PITCH HIRE"), ("3A PITCH HIRE", "PITCH HIRE")])
def test_a_generation_is_no_item_number(line, title):
    assert parse_text(f"{line}\n\n{TOP}{ADVICE}").reports[0].title == title


def test_subheadings_may_have_colons():
    text = "Key Implications\nFinancial:\nIt pays.\nSavings include:\n- Fuel.\nTourism:\nIt helps."
    assert [implication.kind for implication in report(ADVICE + text).implications] == ["Financial", "Tourism"]


@pytest.mark.parametrize(
    ("gap", "post"),
    [(" ", "Lead Officer"), ("\t", "Director"), ("\t", "Chief Officer: Parks"), (": ", "Chief Officer: Parks")],
)
def test_a_post_may_end_like_a_label(post, gap):
    assert report(ADVICE, TOP.replace(" Harbour Master", gap + post)).author == post


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("Contact Officer Wiranto Ext. 4410", [("Wiranto", "4410")]),
        ("Contact Officer Tel Reed Ext. 7", [("Tel Reed", "7")]),
        ("Contact Officer Ida Reed 4410", [("Ida Reed", "4410")]),
        ("Contact Officer Hope Street 01632 960123", [("Hope Street", "01632 960123")]),
        ("Contact: Hope Street 01632 960123", [(None, "01632 960123")]),
        ("Contact Officer: Various", []),
        ("Contact Officer Ida Reed 2035", []),
    ],
)
def test_the_label_of_an_officer_shows_a_name_and_a_number(line, expected):
    officers = report(f"{line}\n{ADVICE}").contact_officers
    assert [(officer.name, officer.telephone) for officer in officers] == expected


@pytest.mark.parametrize(
    "topics",
    [
        "Wards Financial",
        "Financial Wards Tourism",
        "FINANCIAL TOURISM LEGAL",
        "GDPR Financial Tourism",
        "Financial GDPR Wards Tourism TUPE",
    ],
)
@pytest.mark.parametrize("mark", ["", "### "])
def test_a_subheading_may_be_in_capitals_or_name_a_field(topics, mark):
    text = "".join(f"{mark}{topic}\n\nNone\n\n" for topic in topics.split())
    found = report(f"{ADVICE}\nKey Implications\n\n{text}Appendices None")
    assert [implication.kind for implication in found.implications] == topics.split()


def test_wards_after_the_conclusions_are_only_a_field():
    text = "# Key Implications\n# Financial\nNone\n# Conclusions\nFees should rise.\n# Wards\nQuay"
    found = report(f"{ADVICE}{text}".replace("\n", "\n\n"))
    assert found.wards == "Quay"
    assert "Quay" not in found.text


def test_the_next_field_is_not_the_post():
    found = report(ADVICE, TOP.replace(" Harbour Master", "\n\nCabinet Member: Cllr Ida Reed"))
    assert [person.name for person in found.portfolio_holders] == ["Ida Reed"]


def test_the_officer_may_be_named_at_the_end():
    [officer] = report(f"{ADVICE}\nContact Officer: Hope Street Ext. 4410").contact_officers
    assert officer.name == "Hope Street"


def test_the_last_word_of_a_sentence_is_no_heading():
    text = (
        "1. Equality implications\n\nNobody who uses the outer harbour or its slipway will lose by it, as is shown in\n"
        "Table B. The new fees were tested in one further\nEQIA.\n2.\n\nConclusion\n\nFees should rise."
    )
    assert "one further EQIA." in report(f"{ADVICE}\n{text}").implications[0].text


def test_a_statement_in_a_form_does_not_end_its_fields():
    found = build.report(
        "# Mooring Fees\n| Report of: | Clerk\n| Wards: | All\n| Summary | Fees rise.\n"
        "| The owners of boats were asked for their views\n| Was it agreed? | no"
    )
    assert found.header["Was it agreed?"] == "no"


def test_references_below_a_stray_heading_are_no_implications():
    text = "Impact\nHB4 - 02\nThe pier is shut.\nHB4 - 03\nThe buoys are new.\nAppendices None"
    assert not report(f"{ADVICE}{text}".replace("\n", "\n\n")).implications


@pytest.mark.parametrize("label", ["Wards involved", "Wards"])
def test_a_second_label_beside_report_of_is_no_post(label):
    assert read_label(f"Report of {label}").field != "author"
