"""Cutting a list into entries, so that no application takes a neighbour's details."""

from itertools import permutations

import pytest

import agendaparse
from tests.support.limits import known_limit

TOP = "# Overton Parish Council\nMinutes of the meeting held on 9 July 2031\n## 1. Apologies\nNone.\n"
ENTRIES = [
    ("31/0412/F", "4 Mill Lane", "Erection of a porch", "No objection"),
    ("31/0500/F", "9 Ash Road", "Rear extension", "Objection"),
]
PORCH = "31/0412/F - 4 Mill Lane - Porch"
READ_PORCH = "31/0412/F|4 Mill Lane|Porch|"


def parse(body, title="Planning"):
    text = f"{TOP}## 2. {title}\n{body}\n## 3. Next meeting\nIn May."
    return agendaparse.parse(text.replace("\n", "\n\n").replace("|\n\n|", "|\n|").encode())


def applications(pack):
    return [one for item in pack.minutes[0].items for one in item.applications]


def fields(body, **options):
    return [(one.reference, one.site, one.proposal, one.outcome_raw) for one in applications(parse(body, **options))]


def summary(body, **options):
    return ["|".join(value or "" for value in one) for one in fields(body, **options)]


@pytest.mark.parametrize("introduction", ["", "Two were considered:\n", "Applications for comment\n"])
@pytest.mark.parametrize("order", list(permutations(["Ref. No: {0}", "{1}", "{2}"])))
def test_details_may_come_in_any_order(order, introduction):
    form = "\n".join([*order, "{3}."])
    assert fields(introduction + "\n".join(form.format(*entry) for entry in ENTRIES)) == ENTRIES


@pytest.mark.parametrize(
    "form",
    [
        "{2} at {1} {0} {3}",
        "{2} at {1} - {3}\nRef: {0}",
        "{1}\n{0} - {2}\n{3}",
        "{0}\nDecision: {3}\nSite: {1}\nProposal: {2}",
        "- {0}\n- {1}\n- {2}\n- {3}",
        "- {0}\n- Site: {1}\n- Proposal: {2}\n- Comment: {3}",
        "Comment: {0} - {2} at {1} - {3}",
        "{0}\nSite: {1}\nProposal: {2}. {3}",
        "{0} - {1} - {2}. The roof is low - {3}",
    ],
)
def test_other_forms_of_entry(form):
    assert fields("\n".join(form.format(*entry) for entry in ENTRIES)) == ENTRIES


@pytest.mark.parametrize(
    "form",
    ["- {2} at {1} - {3}", "{1} - {2} -{3}", "{2} at {1}\n{3}", "{1}\n{2}\n{3}", "Site: {1}\nProposal: {2}\n{3}"],
)
def test_entries_need_no_reference(form):
    assert fields("\n".join(form.format(*entry) for entry in ENTRIES)) == [(None, *entry[1:]) for entry in ENTRIES]


APPLICANTS = (
    "Applicant: Ms Roe\nRef: 31/0412/F\nSite: 4 Mill Lane\nApplicant: Mr Teal\nRef: 31/0500/F\nSite: 9 Ash Road"
)


@pytest.mark.parametrize(("spare", "names"), [("", ["Ms Roe", "Mr Teal"]), ("\nApplicant: Mr Elm", [None, None])])
def test_a_detail_at_both_ends_of_a_list_is_left_empty_with_a_warning(spare, names):
    pack = parse(APPLICANTS + spare)
    assert [one.applicant for one in applications(pack)] == names
    assert [one.site for one in applications(pack)] == ["4 Mill Lane", "9 Ash Road"]
    warnings = [one for one in pack.diagnostics if one.severity == "warning" and "no applicant" in one.message]
    assert len(warnings) == names.count(None)


CUTS = {
    "unusual words above a reference": (
        "Poultry unit\n4 Mill Lane\nRef: 31/0412/F\nRear extension\nFernlea, Overton\nRef: 31/0500/F",
        ["31/0412/F|4 Mill Lane|Poultry unit|", "31/0500/F|Fernlea, Overton|Rear extension|"],
    ),
    "numbered business above a reference": (
        "a) Repairs to the pump\nb) Village Hall, Overton\nc) 31/0412/F - Support",
        ["31/0412/F|||Support"],
    ),
    "a place in works without a reference": ("Porch at Hill Farm with some stone steps - Support", []),
    "numbered entries that end in references": (
        "a) Applicant: Ms Roe Site: 4 Mill Lane Ref: 31/0412/F\nb) Applicant: Mr Elm Site: 9 Ash Road Ref: 31/0500/F",
        ["31/0412/F|4 Mill Lane||", "31/0500/F|9 Ash Road||"],
    ),
    "houses before their references": (
        "Fernlea (31/0412/F)\nRosebank (31/0500/F)",
        ["31/0412/F|Fernlea||", "31/0500/F|Rosebank||"],
    ),
    "upkeep of the parish": ("- Repairs to the bench at 4 Mill Lane\n- Reduce speed limit at Mill Lane, Overton", []),
    "a name beside a mention": ("Letter From Jo Roe (31/0412/F)", []),
    "a person is no site": ("Rear extension\nMs A Roe\nRef: 31/0412/F", ["31/0412/F||Rear extension|"]),
    "an area above the list": ("Wen National Park\n31/0412/F - Porch\n9 Ash Road", ["31/0412/F|9 Ash Road|Porch|"]),
    "details of a number in a sentence": (
        "Members considered 31/0100/F\nRear extension\n31/0412/F\n4 Mill Lane",
        ["31/0412/F|4 Mill Lane||"],
    ),
    "one entry without a reference": (
        "Rear extension at 9 Ash Road - Support\n31/0412/F\n4 Mill Lane\nPorch",
        ["|9 Ash Road|Rear extension|Support", READ_PORCH],
    ),
    "a row without a reference": (
        "| Ref | Site | Proposal | Comment |\n|---|---|---|---|\n| 31/0412/F | 4 Mill Lane | Porch | |\n"
        "| | Fernlea | Hay store | Objection |",
        [READ_PORCH, "|Fernlea|Hay store|Objection"],
    ),
    "other business below": (f"a) {PORCH}\nb) Bus shelter - grant approved", [READ_PORCH]),
    "other business above": (f"a) Village Hall - new windows\nb) Bus fares approved\nc) {PORCH}", [READ_PORCH]),
    "a numbered neighbour": ("a) 31/0412/F - Porch\nb) Village Hall", ["31/0412/F||Porch|"]),
    "a numbered comment": (f"a) {PORCH}\nb) There was no objection.", [READ_PORCH + "There was no objection"]),
    "reasons in bullets": (f"a) {PORCH}\n- Loss of parking\n- Noise\nObjection", [READ_PORCH + "Objection"]),
    "reasons in lines": (f"{PORCH}\nLoss of parking\nAccess onto Mill Lane\nObjection", [READ_PORCH + "Objection"]),
    "no reference or comment": ("- Rear extension at 9 Ash Road", ["|9 Ash Road|Rear extension|"]),
    "only a site and a verdict": ("- 9 Ash Road - withdrawn", ["|9 Ash Road||withdrawn"]),
    "a list in a resolution": (
        "It was resolved that these comments be sent:\nE/31412\nErection of a porch\n4 Mill Lane\nNo objection",
        ["E/31412|4 Mill Lane|Erection of a porch|No objection"],
    ),
    "a site as each heading": (
        "a) Hill Farm\n31/0412/F - Porch\nSupport\nb) Manor House\n31/0500/F - Porch",
        ["31/0412/F|Hill Farm|Porch|Support", "31/0500/F|Manor House|Porch|"],
    ),
    "a site before the next reference": (
        "31/0412/F - withdrawn\n9 Ash Road (31/0500/F) - Porch",
        ["31/0412/F|||withdrawn", "31/0500/F|9 Ash Road|Porch|"],
    ),
    "references after verdicts": (
        "4 Mill Lane - Porch - Approved (31/0412/F)\nFernlea - Porch - Refused (31/0500/F)",
        [READ_PORCH + "Approved", "31/0500/F|Fernlea|Porch|Refused"],
    ),
    "a comment in bullets": (
        f"- {PORCH}\n- Out of keeping\n- Proposed Cllr Roe, seconded Cllr Ash\n- Strongly object",
        [READ_PORCH + "Strongly object"],
    ),
    "other business in a bullet": (f"- {PORCH}\n- Bus shelter - grant approved", [READ_PORCH]),
    "a reason with an address": (f"{PORCH}\nLoss of parking at 6 Mill Lane\nObjection", [READ_PORCH + "Objection"]),
    "terms with an address": (
        f"{PORCH}\nGranted subject to a fence at 6 Mill Lane",
        [READ_PORCH + "Granted subject to a fence at 6 Mill Lane"],
    ),
    "two kinds of works at a named site": (
        "- Fernlea - internal and external alterations. Members raised no objection",
        ["|Fernlea|internal and external alterations|Members raised no objection"],
    ),
    "a list in a paragraph": (
        f"{PORCH}. Support. ii. 31/0500/F - 9 Ash Road - Porch. Decisions to note: 31/0600/F - 7 Elm Road - Porch",
        [READ_PORCH + "Support", "31/0500/F|9 Ash Road|Porch|", "31/0600/F|7 Elm Road|Porch|"],
    ),
}


@pytest.mark.parametrize(("body", "expected"), CUTS.values(), ids=CUTS)
def test_where_an_entry_ends(body, expected):
    assert summary(body) == expected


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("31/0412/F\nPorch\nFernlea\nOverton\nHW1 2AB", "Fernlea Overton HW1 2AB|Porch|"),
        ("31/0412/F\n4 Mill Lane\nT1 Ash - Fell. T2 Oak - Lift", "4 Mill Lane|T1 Ash - Fell. T2 Oak - Lift|"),
        ("31/0412/F\nDead ash - fell at 4 Mill Lane", "4 Mill Lane|Dead ash - fell|"),
        ("31/0412/F\n4 Mill Lane\nMoved by A. Ash", "4 Mill Lane||"),
        ("31/0412/F - Approved Erection of a porch\nSite: 4 Mill Lane", "4 Mill Lane|Erection of a porch|Approved"),
        ("Consent is granted for a porch at 4 Mill Lane 31/0412/F", "4 Mill Lane|a porch|Consent is granted"),
        ("Renewal of 29/0100/F at 4 Mill Lane 31/0412/F", "4 Mill Lane|Renewal of 29/0100/F|"),
        ("31/0412/F EB.0645/F\nPorch at 4 Mill Lane", "4 Mill Lane|Porch|"),
        ("31/0412/F Outline Application: Erection of a barn at Hill Farm", "Hill Farm|Erection of a barn|"),
        (
            "31/0412/F County Matter\nProposal: Pit at Hill Farm, Overton",
            "Hill Farm, Overton|Pit at Hill Farm, Overton|",
        ),
        (f"{PORCH}. Approval recommended", "4 Mill Lane|Porch|Approval recommended"),
        (f"{PORCH} - No Obj", "4 Mill Lane|Porch|No Obj"),
        ("31/0412/F - 4 Mill Lane - Approval of details", "4 Mill Lane|Approval of details|"),
        ("31/0412/F - 4 Mill Lane. After some debate, it was noted", "4 Mill Lane||"),
        ("31/0412/F T1 Ash - lift by half. 4 Mill Lane - Support", "4 Mill Lane|T1 Ash - lift by half|Support"),
        ("Application 31/0412/F for a manege", "|a manege|"),
        ("31/0412/F - 4 Mill Lane - Refuse store - Support", "4 Mill Lane|Refuse store|Support"),
        ("31/0412/F\nGarage and Office\nFernlea\nHW1 2AB\nSupport", "Fernlea HW1 2AB|Garage and Office|Support"),
        ("31/0412/F Hill Farm\nSpeakers\nMr Elm, 6 Ash Road", "Hill Farm||"),
        ("31/0412/F\n4 Mill Lane\nPorch - deadline 4 May", "4 Mill Lane|Porch|"),
        ("31/0412/F\n4 Mill Lane\nPorch - comments by 4 May", "4 Mill Lane|Porch|"),
        ("31/0412/F Hill Farm\nWe were also sent 29/0100/F Fernlea - Application for a hay barn.", "Hill Farm||"),
        (
            f"{PORCH}\nCllr Roe spoke.\nMill Lane residents - Objection\nRESOLVED: to object.",
            "4 Mill Lane|Porch|to object",
        ),
        ("31/0412/F\n4 Mill Lane\nPoor access", "4 Mill Lane||"),
        ("31/0412/F Old Post Office\n4 Mill Lane\nPorch", "4 Mill Lane|Porch|"),
        ("31/0412/F 4 Mill Lane\nWhite Gates\nPorch", "4 Mill Lane|Porch|"),
        ("31/0412/F - White Gates - 4 Mill Lane", "4 Mill Lane||"),
        ("31/0412/F - The Garden Room - Porch", "The Garden Room|Porch|"),
        ("31/0412/F - Pergola House - Porch", "Pergola House|Porch|"),
        ("31/0412/F - Prune Cottage - Porch", "Prune Cottage|Porch|"),
        ("31/0412/F Reduce one Lime tree", "|Reduce one Lime tree|"),
        ("31/0412/F 4 Mill Lane\nNew felt roof", "4 Mill Lane|New felt roof|"),
        (f"{PORCH}\nRemove the hedge at 6 Mill Lane\nObject", "4 Mill Lane|Porch|Object"),
        (f"{PORCH}\nConditions were discussed. No objection.", "4 Mill Lane|Porch|No objection"),
        ("Hill Farm (31/0412/F)", "Hill Farm||"),
        ("a) Site: 4 Mill Lane Ref: 31/0412/F", "4 Mill Lane||"),
        ("HDC ref: 31/0412/F - Porch", "|Porch|"),
        (f"{PORCH} - Consent", "4 Mill Lane|Porch|Consent"),
        ("31/0412/F - 4 Mill Lane - Tennis Court", "4 Mill Lane|Tennis Court|"),
        ("31/0412/F - 4 Mill Lane - The Stables", "4 Mill Lane||"),
        ("31/0412/F - 4 Mill Lane - Stable Cottage", "4 Mill Lane||"),
        ("31/0412/F - Manor Farm - Overton", "Manor Farm||"),
        ("31/0412/F - Overton Stables - Garage", "Overton Stables||"),
        ("31/0412/F\n4 Mill Lane\nStable Block", "4 Mill Lane|Stable Block|"),
        ("31/0412/F - Fernlea - Porch. Comments by 4 May", "Fernlea|Porch|"),
        ("31/0412/F - Ms Roe, 4 Mill Lane - Porch", "4 Mill Lane|Porch|"),
        ("31/0412/F\nProposal: Porch at Hill Farm HW1 2AB (x)", "Hill Farm HW1 2AB|Porch at Hill Farm HW1 2AB (x)|"),
        ("31/0412/F Porch at Hill Farm with some stone steps", "Hill Farm|Porch at Hill Farm with some stone steps|"),
        (f"{PORCH}. Jo Roe (owner) commented on the extension", "4 Mill Lane|Porch|"),
        (f"{PORCH}. After debate the council agreed to allow a porch", "4 Mill Lane|Porch|"),
        (f"{PORCH}\nQuay Ltd\nSupport", "4 Mill Lane|Porch|Support"),
        (f"{PORCH}\n**Members discussed 29/0100/F**\nThe Council objected.", "4 Mill Lane|Porch|"),
        (f"{PORCH}\n**Members discussed 31/0412/F again**\nThey objected.", "4 Mill Lane|Porch|They objected"),
        (f"{PORCH}\nMembers discussed 29/0100/F too.\nThey objected.", "4 Mill Lane|Porch|They objected"),
        (f"{PORCH}\n**They have objected, as to 29/0100/F**", "4 Mill Lane|Porch|They have objected, as to 29/0100/F"),
        (f"{PORCH} - Refusal", "4 Mill Lane|Porch|Refusal"),
        (f"{PORCH} - Members had doubts about the parking", "4 Mill Lane|Porch|"),
        (f"{PORCH}. Members raised no objection", "4 Mill Lane|Porch|Members raised no objection"),
        known_limit(
            "31/0412/F Rear extension Fernlea",
            "Fernlea|Rear extension|",
            reason="A site that is only a name stays in the proposal, if no label or punctuation is before it.",
        ),
        known_limit(
            "31/0412/F\n4 Mill Lane\nBIOGAS PLANT",
            "4 Mill Lane|BIOGAS PLANT|",
            reason="Works in capitals or title case with none of the usual words give no proposal, because they "
            "cannot be told from an applicant.",
        ),
        known_limit(
            "31/0412/F Ann Ash, 4 Mill Lane - New porch",
            "4 Mill Lane|New porch|",
            reason="An applicant directly before the address is part of the site, unless the name has a title and a "
            "comma or a house number follows it.",
        ),
        known_limit(
            "31/0412/F Erection of extension, Pond, Folly",
            "|Erection of extension, Pond, Folly|",
            reason="Unusual works with capitals after a comma can be taken for the site.",
        ),
        known_limit(
            "31/0412/F 4 Mill Lane - New porch, plans with the Clerk",
            "4 Mill Lane|New porch|",
            reason="A note after a proposal stays in it, unless it is a sentence or has a usual form such as a "
            "deadline.",
        ),
        known_limit(
            "31/0412/F Miss Roe Tearooms, 4 Mill Lane - New porch",
            "Miss Roe Tearooms, 4 Mill Lane|New porch|",
            reason="A business that is named like a person is taken for the applicant, and left out of the site.",
        ),
        known_limit(
            "31/0412/F - 4 Mill Lane - Discharge of condition 4 - drainage",
            "4 Mill Lane|Discharge of condition 4 - drainage|",
            reason="A proposal ends at a dash if only one or two words follow that name no known works, because they "
            "may be a remark.",
        ),
    ],
)
def test_the_fields_of_one_entry(body, expected):
    assert summary(body) == [f"31/0412/F|{expected}"]


def test_a_title_that_numbers_an_application_needs_no_other_word_of_planning():
    found = summary("Description: Porch\nNo objection.", title="Application 310412 Land at Fernlea")
    assert found == ["310412|Land at Fernlea|Porch|No objection"]


def test_a_sentence_may_describe_the_application_in_the_title():
    body = "Members considered application R/31/58F for a porch at 4 Mill Lane.\nRESOLVED: No objection."
    assert summary(body, title="Planning Application R/31/58F") == ["R/31/58F|4 Mill Lane|a porch|No objection"]


@pytest.mark.parametrize(
    "body",
    [
        "| Cheque | Payee | Purpose | Sum |\n|---|---|---|---|\n| 100231 | Village Hall | Premises licence | 70 |",
        "| No. | To | For | Sum |\n|---|---|---|---|\n| 100231 | Village Hall | Premises licence | £70.00 |",
        "Village Hall - weekly lunch club - Approved\nNo planning permission is needed.",
        "100231 Village Hall - Premises licence £70.00",
        "Village Hall - new windows\nThe Clerk has asked for support. No planning permission is needed.",
    ],
)
def test_cheques_and_other_business_are_no_applications(body):
    assert fields(body, title="Finance") == []


@pytest.mark.parametrize(
    "body",
    ["- Installation of a bin at 4 Mill Lane", "Church Lane - speed limit\nRESOLVED: that the Clerk write again."],
)
def test_highway_matters_under_planning_are_no_applications(body):
    assert fields(body, title="Planning and Highways") == []


def test_a_request_for_a_grant_is_no_application():
    assert fields("Village Hall - weekly lunch club - Approved", title="Grant Applications") == []


@pytest.mark.parametrize("title", ["Matters for the next meeting", "Actions to follow-up at a future meeting"])
def test_business_for_another_meeting_gives_no_application(title):
    assert fields(PORCH, title=title) == []


def test_a_year_and_a_serial_number_are_no_financial_year():
    assert summary("2031/1912 - 4 Mill Lane - Porch") == ["2031/1912|4 Mill Lane|Porch|"]


@pytest.mark.parametrize(
    ("rest", "site"),
    [
        ("F\n4 Mill Lane\n9 Ash Road\nPorch", None),
        ("F\n4 Mill Lane\nQuay Green, Overton\nPorch", "4 Mill Lane"),
        ("F\n4 Mill Lane\nPorch\n9 Ash Road", "4 Mill Lane"),
        ("F 4 Mill Lane, Overton\n9 Ash Road\nPorch", "4 Mill Lane, Overton"),
        ("LB\n4 Quay Cottages\nMill Lane, Overton\nPorch", "4 Quay Cottages"),
    ],
)
def test_rows_that_ran_together_keep_only_their_references(rest, site):
    pack = parse(f"Two were considered:\n31/0412/F 31/0500/{rest}")
    assert [one.site for one in applications(pack)] == [site, site]
    assert any("unclear" in one.message for one in pack.diagnostics) == (site is None)


def test_the_type_in_a_number_shows_that_a_minute_is_on_planning():
    assert summary("Proposal: Porch\nSupport", title="Reference: 31/00412/HFUL") == ["31/00412/HFUL||Porch|Support"]


NUMBERS = ["31/0412/F", "31/0500/F", "31/0501/F"]
DESCRIPTIONS = [
    f"{house} Mill Lane - Rear extension - No objection" for house in ("Ivy Cottage,", "Oak Farm,", "Elm House,")
]


def test_a_column_of_references_above_all_the_descriptions_takes_none_of_them():
    numbered = [entry for entry in fields("\n".join(NUMBERS + DESCRIPTIONS)) if entry[0]]
    assert numbered == [(number, None, None, None) for number in NUMBERS]


@pytest.mark.parametrize(
    "lines",
    [
        NUMBERS + DESCRIPTIONS[:1],
        NUMBERS[:1] + DESCRIPTIONS,
        [f"{number} {DESCRIPTIONS[0]}" for number in NUMBERS] + DESCRIPTIONS,
    ],
)
def test_references_that_are_no_such_column_keep_their_site(lines):
    assert fields("\n".join(lines))[0][:2] == (NUMBERS[0], "Ivy Cottage, Mill Lane")


@pytest.mark.parametrize(
    ("body", "sites"),
    [
        ("31/0412/TCA 4 Mill Lane\n31/0961/LB 9 Ash Road - New windows", ["4 Mill Lane", "9 Ash Road"]),
        ("31/0412/TCA 4 Mill Lane\n31/0961/LBC 9 Mill Lane\nNew windows", ["4 Mill Lane", "9 Mill Lane"]),
        ("31/0412/TCA 4 Mill Lane\n31/0961/LB\nSite: Glebe Farm\nNew windows", ["4 Mill Lane", "Glebe Farm"]),
        ("31/0412/TCA Glebe Farm\n31/0413/LB Overdene", ["Glebe Farm", "Overdene"]),
        ("31/0412/TCA Glebe Farm\n31/0413/LB 9 Ash Road", ["Glebe Farm", "9 Ash Road"]),
        ("31/0412/TCA Glebe Farm\n31/0961/LB 9 Ash Road", ["Glebe Farm", "9 Ash Road"]),
        ("31/0412/TCA 4 Mill Lane\n31/0961/LB Ash Road, Overton", ["4 Mill Lane", "Ash Road, Overton"]),
        ("31/0412/TCA Glebe Farm\n31/0413/LB Fernlea", ["Glebe Farm", "Fernlea"]),
        ("31/0412/F Glebe Farm\n31/0413/LB Ivy Cottage", ["Glebe Farm", "Ivy Cottage"]),
        ("31/0412/F Glebe Farm\n31/0413/LB Fernlea, Overton", ["Glebe Farm", "Fernlea, Overton"]),
        ("31/0412/F Glebe Farm, Overton\n31/0413/LB Fernlea", ["Glebe Farm, Overton", "Fernlea"]),
        ("31/0412/F Glebe Farm\n31/0533/LB Old Rectory - Replacement windows", ["Glebe Farm", "Old Rectory"]),
        ("31/0412/F 4 Mill Lane\n31/0413/LB Fernlea", ["4 Mill Lane", "Fernlea"]),
        ("Glebe Farm (31/0412/F)\nThe Old Rectory (31/0961/LB)", ["Glebe Farm", "The Old Rectory"]),
        known_limit(
            "31/0412/F Glebe Farm\n31/0413/LB Overton\nNew windows",
            ["Glebe Farm Overton"] * 2,
            reason="If an address wraps without a comma beside two linked references, its second line is taken for "
            "the listed building's own site.",
        ),
    ],
)
def test_a_listed_building_keeps_its_own_site(body, sites):
    assert [site for _, site, _, _ in fields(body)] == sites


@pytest.mark.parametrize(
    "references",
    [
        "31/0412/F Glebe Farm\n31/0413/LB",
        "31/0412/F Glebe Farm\n31/0413/LB Glebe Farm, Overton",
        "31/0412/F Glebe Farm\n31/0413/LB Internal Works",
        "31/0412/F Glebe Farm\n31/0413/LB Roof Repairs",
        "31/0412/F Glebe Farm\n31/0413/LB As Above",
        "31/0412/F Glebe Farm, Overton\n31/0413/LB Roof, Chimney and Window Repairs",
        "31/0412/F Glebe Farm\n31/0413/LB Same Address",
        "31/0412/F Glebe Farm\n31/0413/LB Ditto",
        "31/0412/F Glebe Farm\n31/0413/LB Secondary Glazing",
        "31/0412/F Glebe Farm\n31/0413/LB Chimney Repointing",
        "31/0412/F Glebe Farm\n31/0413/LB Ridge Thatching",
        "31/0412/F Glebe Farm,\n31/0413/LB Overton",
        "31/0412/F Glebe Farm, Overton\n31/0413/LB External Works",
        "31/0412/F Glebe Farm, Overton\n31/0413/LB Internal Repairs",
        "31/0412/F Glebe Farm, Overton\n31/0413/LB External Redecoration",
        "31/0412/F Glebe Farm\n31/0413/LB Mill Lane, Overton",
        "31/0412/F Mr and Mrs Ash\n31/0413/LB Glebe Farm",
        "31/0412/F received 3 June\n31/0413/LB received 4 June\nGlebe Farm",
        "31/0412/F (as amended)\n31/0413/LB Glebe Farm",
    ],
)
def test_linked_references_share_their_works(references):
    assert [proposal for _, _, proposal, _ in fields(f"{references}\nNew windows")] == ["New windows"] * 2


def test_an_entry_in_unknown_words_does_not_take_the_details_of_the_next():
    assert summary(f"31/0300/F - yurt for the summer\n{PORCH}") == [READ_PORCH]


@pytest.mark.parametrize(
    ("details", "site"),
    [
        ("Kennels for Ten Dogs\nLand at Ash Road", "Land at Ash Road"),
        ("Yurt\nLand at Ash Road", "Land at Ash Road"),
        ("yurt for the summer", None),
    ],
)
def test_a_reference_does_not_number_an_entry_that_has_its_comment(details, site):
    above = "Erection of forty flats on Land behind Mill Lane\nIt was agreed to object."
    reference, own_site, _, comment = fields(f"{above}\n31/0412/FUL\n{details}\nNo objection")[-1]
    assert (reference, own_site, comment) == ("31/0412/FUL", site, "No objection")


@pytest.mark.parametrize("works", ["approval of reserved matters for two houses", "change of use of a barn"])
def test_a_proposal_may_start_like_the_heading_of_a_list(works):
    proposal = f"Applications for {works}"
    assert fields(f"31/0300/F 9 Ash Road\n{proposal}\nNo objection")[0][2] == proposal


@pytest.mark.parametrize("heading", ["Awaiting Decision", "for Ratification", "for Tree Works"])
def test_the_heading_of_the_next_list_is_no_proposal(heading):
    assert summary(f"31/0300/F 9 Ash Road\nApplications {heading}\n{PORCH}")[0] == "31/0300/F|9 Ash Road||"


@pytest.mark.parametrize("comment", ["No TC Objection", "No TC comment"])
def test_the_initials_of_a_council_do_not_split_its_comment(comment):
    assert summary(f"{PORCH} {comment}") == [READ_PORCH + comment]


def test_entries_without_details_share_the_decision_below_them():
    body = "31/0412/F at the top end;\n31/0413/F at the bottom end.\nRESOLVED to object."
    assert [reference for reference, _, _, comment in fields(body) if comment] == ["31/0412/F", "31/0413/F"]


@pytest.mark.parametrize(
    "rest",
    [
        "No objection\n31/0412/FUL\nClerk to send the response",
        "No objection\n31/0412/FUL\nDecisions:\n31/0100/FUL 9 Ash Road - Garage - Approved",
        "No objection\n31/0412/FUL\nDeadline 4 August\nLand at Ash Road\nDetached garage\nSupport\n31/0500/FUL",
        "Mr and Mrs Ash\n31/0412/FUL\nNo objection\n31/0100/FUL 9 Ash Road - Garage - Approved",
    ],
)
def test_a_note_below_a_closing_reference_does_not_take_it_from_its_entry(rest):
    first = fields(f"Land at Mill Lane\nErection of a porch\n{rest}")[0]
    assert first == ("31/0412/FUL", "Land at Mill Lane", "Erection of a porch", "No objection")


def test_repairs_after_a_listed_building_do_not_hide_its_site():
    *_, (_, site, _, _) = fields("31/0412/F Glebe Farm, Overton\n31/0413/LB Rose Cottage, Mill Lane, roof repairs")
    assert site.startswith("Rose Cottage, Mill Lane")
