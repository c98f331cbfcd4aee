"""A parish's comments on applications, and its lists of the district's decisions."""

import pytest

from tests.extractors.minutes.build import minutes_of

PORCH = "31/00412/FUL Erection of porch at 4 Mill Lane"
GARAGE = "31/00500/FUL Erection of garage at 9 Ash Road"
SHED = "31/00600/FUL Erection of shed at 2 Elm Road"
FORM = ("31/00412/FUL", "Proposal: Erection of porch at 4 Mill Lane", "No objection.")


def applications(*body, title="Planning", council="Wickmere Parish Council"):
    opening = f"# {council}\nPresent: Councillors Roe and Lee\n**1. Apologies for absence**\nThere were none."
    minutes = minutes_of(opening, f"**2. {title}**", *body, "**3. Urgent business**\nNone.")
    return [application for item in minutes.items for application in item.applications]


def comments(*body, **options):
    return [application.outcome_raw for application in applications(*body, **options)]


@pytest.mark.parametrize(
    "heading", ["Applications refused", "Planning application refused by the District Council", "Refused:"]
)
def test_the_heading_of_the_next_list_is_not_an_outcome(heading):
    assert "refused" not in str(comments("Applications granted", PORCH, heading, GARAGE)[0]).lower()


@pytest.mark.parametrize(
    "after", [("Application refused", GARAGE), ("Decision: Applications refused", GARAGE), ("Refused:", "Too high.")]
)
def test_an_outcome_below_an_application_is_kept(after):
    assert "refused" in comments("Applications received", PORCH, *after)[0].lower()


@pytest.mark.parametrize(
    ("above", "below", "expected"),
    [
        (["Decisions by the District Council:"], [f"{PORCH}. Approved."], "Approved"),
        (["The Clerk read the list.", "These were noted:"], [PORCH, "Refused."], "Refused"),
        (["Applications granted or refused"], [PORCH, "Refused."], "Refused"),
        (["Applications granted"], [PORCH], "Applications granted"),
        (["Decisions:"], [PORCH, "Refused.", "Plans for 31/00412/FUL", "Neighbours were told."], "Refused"),
    ],
)
def test_the_first_applications_own_outcome_outranks_the_heading_of_its_list(above, below, expected):
    assert comments(*above, *below, f"{GARAGE}. Withdrawn.") == [expected, "Withdrawn"]


def test_a_conclusion_in_capitals_outranks_the_discussion():
    assert comments(PORCH, "There was no objection to the ramp, but the roof was too high.", "OBJECTION") == [
        "OBJECTION"
    ]


@pytest.mark.parametrize(
    ("others", "expected"),
    [
        ("EB.0645/1/D", []),
        ("31/00413/LBC", ["31/00413/LBC"]),
        ("LB/2031/0413", ["LB/2031/0413"]),
        ("and EB/2031/0413", ["EB/2031/0413"]),
    ],
)
def test_a_file_number_beside_a_reference_is_not_another_application(others, expected):
    found = applications(f"31/00412/FUL {others}", "Erection of porch at 4 Mill Lane")
    assert [application.reference for application in found] == ["31/00412/FUL", *expected]


def test_a_description_that_recalls_an_earlier_application_introduces_none():
    recalls = "Non-material amendment to the timing. Relating to condition 8 re application 26/00123/FUL at Elm Farm"
    first, second = applications("31/00412/NMA", recalls, GARAGE)
    assert (first.reference, second.reference) == ("31/00412/NMA", "31/00500/FUL")
    assert first.site.endswith("Elm Farm")


def test_a_reference_may_follow_its_own_description():
    found = applications("4 Mill Lane. Porch. Ref 31/00412/FUL", "9 Ash Road. Garage. Ref 31/00500/FUL")
    assert [application.reference for application in found] == ["31/00412/FUL", "31/00500/FUL"]


def test_a_committees_minutes_give_the_applications_that_they_set_out():
    title = "Minutes of the Planning Committee"
    assert comments(*FORM, title=title) == ["No objection"]
    assert comments(PORCH, title=title) == []
    assert comments(*FORM, title="Planning appeals") == []
    assert comments(*FORM, title=title, council="Elmbury Borough Council") == []


@pytest.mark.parametrize("aside", ["Highways had NO OBJECTION.", "Support was lacking."])
def test_a_later_remark_does_not_outrank_the_comment(aside):
    assert comments(PORCH, f"The Council objected. {aside}") == ["The Council objected"]


def test_outcomes_below_every_application_are_no_headings():
    lines = ("Applications for approval:", PORCH, "Application approved", GARAGE, "Application refused")
    assert comments(*lines) == ["Application approved", "Application refused"]


@pytest.mark.parametrize("last", ["Applications received", "No objection."])
def test_another_last_line_leaves_the_headings_out(last):
    assert comments(PORCH, "Applications refused", GARAGE, last)[0] is None


def test_the_first_heading_gives_the_outcome_below_it():
    assert comments("The following was approved:", PORCH) == ["The following was approved"]


@pytest.mark.parametrize(
    ("above", "below", "comment"),
    [
        ([], "No objection:", "No objection"),
        ([], "Refused:", None),
        ([], "Applications with no objection:", None),
        (["Support:"], "No objection:", "Support"),
    ],
)
def test_a_comment_with_a_colon_heads_a_list_only_after_another_such_heading(above, below, comment):
    assert comments(*above, PORCH, below, GARAGE)[0] == comment


def test_a_comment_that_introduces_a_list_stays_with_an_entrys_own_remark():
    comment = comments("No objections were raised to:", PORCH, "Members support the use of local stone.", GARAGE)[0]
    assert comment.startswith("No objections")


@pytest.mark.parametrize("heading", ["Applications refused", "Planning applications granted by the District Council"])
def test_a_heading_gives_the_outcome_of_its_whole_list(heading):
    shed = ("31/00600/FUL", "Erection of shed at 2 Elm Road")
    assert comments(PORCH, f"**{heading}**", *shed, GARAGE) == [None, heading, heading]


@pytest.mark.parametrize(
    "between", ["**Mill Lane**", "Pending", "New applications in Ash Road:", "One more extension was received."]
)
def test_the_outcome_in_a_heading_ends_with_its_list(between):
    assert comments("**Applications refused**", PORCH, between, GARAGE)[-1] is None


@pytest.mark.parametrize("heading", ["Applications refused last year", "**Applications granted or refused**"])
def test_a_plain_or_undecided_heading_is_not_carried_down_its_list(heading):
    assert comments(heading, PORCH, GARAGE)[-1] is None


def test_an_entrys_own_verdict_outranks_the_heading():
    assert comments("**Applications refused**", PORCH, f"{GARAGE} - Withdrawn")[-1] == "Withdrawn"
    assert comments(*FORM, GARAGE, "**Applications refused**", PORCH) == ["No objection", None]


def test_the_comment_on_an_appeal_outranks_its_background():
    remarks = "The appeal is against a refusal by the district. Members had no objection."
    assert comments(PORCH, remarks) == ["Members had no objection"]


def test_an_entry_without_a_site_keeps_its_works_and_verdict_from_the_next():
    last = applications("Erection of two barns - Refused.", "Erection of porch - 4 Mill Lane - Approved.")[-1]
    assert (last.site, last.proposal, last.outcome_raw) == ("4 Mill Lane", "Erection of porch", "Approved")


def test_a_title_that_names_no_works_leaves_the_proposal_to_the_narrative():
    title = "Planning application 31/00412/FUL for work at Hill Farm, Overton"
    (found,) = applications("Members considered an application for a rear porch.", title=title)
    assert found.proposal == "a rear porch"


@pytest.mark.parametrize(
    ("entry", "proposal"),
    [
        ("Appeal against refusal, Hill Farm, Overton - Rear extension", "Rear extension"),
        ("Appeal for Hill Farm, Overton - Rear extension", "Rear extension"),
        ("Hill Farm, Overton-proposed barn", "proposed barn"),
        ("Agricultural Notification Store at Hill Farm, Overton", "Agricultural Notification Store"),
        ("Interest in an application for a porch at Hill Farm, Overton", "application for a porch"),
    ],
)
def test_the_words_around_a_site_and_its_works_are_part_of_neither(entry, proposal):
    (found,) = applications(f"31/00412/FUL {entry}")
    assert (found.site, found.proposal) == ("Hill Farm, Overton", proposal)


@pytest.mark.parametrize(
    "heading",
    ["The following were refused.", "There was no objection to the following:", "Refused:", "**Permissions granted**"],
)
def test_a_line_that_points_to_a_list_gives_the_outcome_of_all_its_entries(heading):
    outcome = heading.strip("*.:")
    assert comments(PORCH, heading, GARAGE, SHED) == [None, outcome, outcome]


@pytest.mark.parametrize(
    "above",
    [
        ["The following were granted or refused:"],
        ["No objection for the following reasons:"],
        ["Refused:", "Loss of parking"],
    ],
)
def test_other_lines_give_no_outcome_to_a_list(above):
    assert comments(PORCH, *above, GARAGE, SHED)[1:] == [None, None]


def test_a_run_in_heading_ends_a_list():
    assert comments("Refused:", PORCH, f"Pending: {GARAGE}", SHED)[1:] == [None, None]


def test_the_title_of_a_minute_may_give_the_outcome_of_its_list():
    assert comments(PORCH, GARAGE, title="Planning applications refused")[1] == "Planning applications refused"


def test_quoted_reasons_are_no_comment_and_do_not_end_a_list():
    reasons = ("Reason: the plan does not support it.", "The lane is narrow.")
    found = comments("**Applications refused**", PORCH, *reasons, GARAGE, "One more was received.", SHED)
    assert found == ["Applications refused", "Applications refused", None]


@pytest.mark.parametrize("below", [[], ["None."]])
def test_the_heading_of_an_empty_list_is_not_an_outcome(below):
    assert comments(PORCH, "**Applications granted**", *below) == [None]


def test_a_plain_heading_of_permissions_is_not_an_outcome():
    assert comments(PORCH, "Permissions granted", GARAGE)[0] is None


@pytest.mark.parametrize(
    "comment",
    [
        "No objection with the following proviso: hours are limited",
        "Approved subject to the following",
        "Approved at the following meeting",
    ],
)
def test_a_comment_with_the_word_following_stays_with_its_entry(comment):
    assert comments(PORCH, f"{comment}.", GARAGE) == [comment, None]


@pytest.mark.parametrize(
    "body", [("Approved:", PORCH, f"{GARAGE} - awaiting decision"), ("Not yet approved applications:", PORCH, GARAGE)]
)
def test_an_undecided_entry_takes_no_outcome_from_a_heading(body):
    assert comments(*body)[1] is None
