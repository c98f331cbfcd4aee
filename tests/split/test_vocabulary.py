"""The split, the report extractor and the checks know the same labels, built in or from a profile."""

import pytest

import agendaparse
from agendaparse.grammar.meetings.paper_words import kind_cues
from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.grammar.part_marks import find_marks
from agendaparse.grammar.reports.label_features import label_count, opening_label, specific_label
from agendaparse.grammar.reports.label_words import LABELS, SPECIFICITY, Specificity
from agendaparse.grammar.vocabulary import Vocabulary, using
from agendaparse.profiles import ReportLabels
from agendaparse.split.pages.kinds import likely_kinds
from tests.split.build import page

FRONT = """Ambry Town Council
Parks Committee, 6 May 2031 at 7pm
Members: Cllr Ash (Chair), Cllr Elm, Cllr Oak

Agenda
1. Apologies
2. Bandstand Repairs
3. Tree Planting

"""
MINUTES = """Minutes of the meeting held on 1 April 2031
Present: Cllrs Ash and Elm
21. Benches
Resolved: That two be bought.

"""
TEXT = "\n\nThe roof has leaked since the winter.\n\n"
ADVICE = "Recommendation\nThat the roof be mended.\n"
AUTHOR_LABELS = [label.capitalize() for label in (*LABELS["author"], *LABELS["report_author"])]
EXPECTED = [("Bandstand Repairs", "Town Clerk")]
COUNTED_FIELDS = sorted(LABELS.keys() - {"email", "telephone", "job_title", "other"})
alone_and_in_a_pack = pytest.mark.parametrize("before", ["", FRONT + MINUTES], ids=["alone", "pack"])


def reports(text, profile=None):
    return [(report.title, report.author) for report in agendaparse.parse_text(text, profile=profile).reports]


@pytest.mark.parametrize("label", AUTHOR_LABELS)
def test_every_author_label(label):
    line = f"{label}: Town Clerk"
    assert reports(f"Bandstand Repairs\n{line}{TEXT}{ADVICE}") == EXPECTED
    assert reports(f"{FRONT}{MINUTES}Report: Bandstand Repairs\n{line}{TEXT}") == EXPECTED
    assert [mark.text for mark in find_marks("reports", [line, *ADVICE.splitlines()])] == [line]


@alone_and_in_a_pack
@pytest.mark.parametrize("label", LABELS["title"])
def test_every_title_label(label, before):
    assert reports(f"{before}{label.capitalize()}: Bandstand Repairs\nAuthor: Town Clerk{TEXT}{ADVICE}") == EXPECTED


@pytest.mark.sample(every=5)
@pytest.mark.extended
@alone_and_in_a_pack
@pytest.mark.parametrize("field", sorted(LABELS.keys() - {"appendices", "background_papers", "purpose"}))
def test_every_label_is_a_field_of_the_title_block(field, before):
    for label in map(str.capitalize, LABELS[field]):
        text = f"{before}Report title: Bandstand Repairs\n{label}: Quay\nReport writer: Town Clerk{TEXT}{ADVICE}"
        assert [report.header.get(label) for report in agendaparse.parse_text(text).reports] == ["Quay"], label


@pytest.mark.extended
@alone_and_in_a_pack
@pytest.mark.parametrize("field", ["appendices", "background_papers", "purpose"])
def test_every_label_of_a_section_fills_its_field(field, before):
    value = "To mend the quay" if field == "purpose" else "Survey of the quay"
    for label in map(str.capitalize, LABELS[field]):
        text = f"{before}Report title: Bandstand Repairs\nAuthor: Town Clerk\n{label}: {value}{TEXT}{ADVICE}"
        (report,) = agendaparse.parse_text(text).reports
        assert value in report.model_dump_json(include={field}), label


@alone_and_in_a_pack
@pytest.mark.parametrize("field", ReportLabels.model_fields)
def test_a_label_of_a_profile_for_each_field(field, before):
    text = f"{before}Title: Bandstand Repairs\nDocket: Quay\nAuthor: Town Clerk{TEXT}{ADVICE}"
    pack = agendaparse.parse_text(text, profile={"report_labels": {field: ["Docket"]}})
    assert [report.header.get("Docket") for report in pack.reports] == ["Quay"]


@alone_and_in_a_pack
def test_a_report_with_only_the_labels_of_a_profile(before):
    profile = {"report_labels": {"author": ["Penned"], "title": ["Concerning"]}}
    assert reports(f"{before}Concerning: Bandstand Repairs\nPenned: Town Clerk{TEXT}{ADVICE}", profile) == EXPECTED
    assert marks_in("Penned: Town Clerk") == set()


@alone_and_in_a_pack
@pytest.mark.parametrize(
    "heading",
    [
        "Conclusions and recommendations",
        "Options and recommendation",
        "Decision sought from the Committee",
        "Argymhelliad",
    ],
)
def test_headings_of_recommendations(heading, before):
    assert marks_in(heading) == {Mark.RECOMMENDATION}
    assert reports(f"{before}Bandstand Repairs\nAuthor: Town Clerk{TEXT}{heading}\nThat it be mended.\n") == EXPECTED


@pytest.mark.parametrize("field", COUNTED_FIELDS)
def test_the_split_counts_every_label_as_its_field(field):
    for label in map(str.capitalize, LABELS[field]):
        is_common = SPECIFICITY.get(label.lower()) is Specificity.ANY_PAPER
        assert opening_label(f"{label}: Quay") == (None if is_common else field), label
    with using(Vocabulary(words={"report_labels": {"Docket": field}})):
        assert opening_label("Docket: Quay") == field
    assert opening_label("Docket: Quay") is None


@pytest.mark.parametrize(
    ("texts", "count"),
    [
        (["Report of the Town Clerk", "Wards affected All", "To", "2. Recommendations"], 4),
        (["Site address: 4 Quay Lane", "Proposal: Porch", "Executive Summary"], 3),
        (["Title: Quay", "Subject: Quay"], 1),
        (["Produced by: Data Team", "E-mail: data@example.org", "Phone: 01632 960111"], 1),
        (["Meeting date", "Decision maker", "Report type", "Reference"], 2),
        (["Meeting date", "Decision taker", "Board"], 1),
        (["Reference: QW/41", "Attention: Town Clerk", "Description: Boards", "Action: Clerk", "Key: R is red"], 0),
        (["Meeting: ..........", "Date: ________", "Item: ………"], 0),
        (["Time: 7pm", "Venue: The Hall", "Chair: Ann Ash"], 0),
        (["Item", "Ref", "Action", "1. Purpose", "Background"], 0),
        (["Meeting closed at 9pm", "Director of Place", "Site visits", "Matters arising"], 0),
    ],
)
def test_labels_that_count(texts, count):
    assert label_count(texts) == count


@pytest.mark.parametrize(
    ("text", "cue"),
    [
        ("3. Decision sought", "recommends"),
        ("Argymhellion", "recommends"),
        ("Members are asked to:", "recommends"),
        ("Crynodeb", "report parts"),
        ("1. Introduction and Background", "report parts"),
        ("Electoral divisions: All", "report parts"),
        ("Description of development: Porch", "application"),
        ("2. Site and Surroundings", "application"),
    ],
)
def test_a_label_or_heading_is_one_cue_for_the_kind_of_paper(text, cue):
    assert kind_cues(text).count(cue) == 1


@pytest.mark.parametrize("text", ["Site: Mill Field", "Location: Town Hall", "Ward: Harbour"])
def test_a_place_is_no_cue_for_a_report(text):
    assert {"application", "report parts"}.isdisjoint(kind_cues(text))


def test_the_labels_of_a_profile_make_a_paper_a_report():
    fields = {"Docket": "reference", "Sitting": "committee", "Patch": "wards", "Sight": "classification"}
    texts = ("Bandstand Repairs", *(f"{label}: Quay" for label in fields), "The roof leaks.")
    assert "report" not in likely_kinds([page(2, *texts)], first=False)
    with using(Vocabulary(words={"report_labels": fields})):
        assert next(iter(likely_kinds([page(2, *texts)], first=False))) == "report"


def full_report(title, more=""):
    labels = f"Report to: Parks Committee\nDate: 6 May 2031\nTitle: {title}\nFrom: Town Clerk"
    return f"{labels}\n\n{ADVICE}\nBackground{TEXT}{more}"


@pytest.mark.parametrize("label", ["Lead officer", "Owner", "Author"])
def test_a_subheading_with_the_title_of_another_report_starts_none(label):
    first = full_report("Bandstand Repairs", f"Tree Planting\n{label}: Jo Fir{TEXT}")
    assert reports(FRONT + first + full_report("Tree Planting")) == [*EXPECTED, ("Tree Planting", "Town Clerk")]


@pytest.mark.parametrize(
    ("heading", "title"),
    [("Tree Planting\nLead officer: Jo Fir", "Tree Planting"), ("Report on: Dog Bins\nBy: Jo Fir", "Dog Bins")],
)
def test_a_report_on_another_template_needs_no_recommendation(heading, title):
    found = reports(FRONT + full_report("Bandstand Repairs") + heading + TEXT)
    assert [title for title, _ in found] == ["Bandstand Repairs", title]


def test_a_completed_form_is_a_report_when_it_is_published_alone():
    form = """| Impact Screening | |
|---|---|
| Name of assessment | Tree Felling |
| Responsible Officer | Di Yew |
| Responsible Director | Jo Fir |
| Which groups of people are affected? | Older people who walk in the park |
| Is there evidence of the impact on protected groups? | No |
"""
    assert reports(form) == [("Tree Felling", "Jo Fir")]


@pytest.mark.parametrize(
    "title",
    [
        "Report of the Tree Panel",
        "Report from the Youth Forum",
        "Annual Report of the Tree Panel",
    ],
)
def test_a_title_that_starts_like_an_author(title):
    papers = (
        f"**{name}**\n\n**Parks Committee - 6 May 2031**\n\nReport of: Town Clerk\n\nStatus: Open{TEXT}{ADVICE}\n"
        for name in ("Bandstand Repairs", title)
    )
    assert reports("# " + FRONT.replace("Tree Planting", title) + "".join(papers)) == [*EXPECTED, (title, "Town Clerk")]


@pytest.mark.parametrize("clerk", ["Clerk – Jo Fir", "Parish Clerk: Jo Fir", "Clerk to the Council: Mrs Jo Fir"])
def test_a_letterhead_is_no_membership_list(clerk):
    assert not any(find_marks("membership", [f"Chair: Ann Ash {clerk}", "Rose Cottage, Mill Lane"]))
    assert any(find_marks("membership", [f"Members: Ann Ash, Bo Elm {clerk}"]))


@pytest.mark.parametrize(
    ("label", "with_colon", "alone", "as_cue"),
    [
        ("Actions", None, None, None),
        ("Division", "wards", None, None),
        ("Status", "status", None, None),
        ("Ward(s)", "wards", "wards", None),
        ("Location", "site", "site", None),
        ("Site address", "site", "site", "site"),
    ],
)
def test_specificity_decides_where_a_label_counts(label, with_colon, alone, as_cue):
    assert opening_label(f"{label}: Quay") == with_colon
    assert opening_label(label) == alone
    assert specific_label(f"2.1 {label}: Quay") == as_cue
