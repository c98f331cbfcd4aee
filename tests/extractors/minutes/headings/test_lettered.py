"""Lettered business gives sub-items; lettered clauses, paragraphs and lists do not."""

import pytest

import agendaparse
from agendaparse.document import Block
from agendaparse.extractors.minutes.blocks import working_copy
from agendaparse.extractors.minutes.headings.business import Business
from agendaparse.extractors.minutes.headings.lettered import lettered_business
from tests.archive.papers import archive_of, report
from tests.extractors.minutes.build import block

HEAD = """# Elmbury District Council
# Minutes of the Council held on 4 June 2030
Present: Councillors Ash, Elm and Oak
11. Minutes
Resolved: That the minutes be signed.
12. Declarations of interest
There were none.
13. Recommendations of the Cabinet
"""
MOVED = "Cllr Elm proposed and Cllr Oak seconded the recommendation."
RESOLVED = "Resolved: That the work be approved."
TALK = "The Leader outlined the costs."
FEES = ["a) Mooring Fees", MOVED, RESOLVED]
PIER = ["b) Pier Repairs", MOVED, RESOLVED]
BOTH = ["a Mooring Fees", "b Pier Repairs"]


def paper(*lines):
    text = HEAD + "\n".join([*lines, "14. Questions by Members", "There were none.", ""])
    return text.replace("\n", "\n\n")


def items(*lines):
    return agendaparse.parse(paper(*lines).encode()).minutes[0].items


def lettered(lines, levels):
    """The positions of the sub-items, given the level of each heading that the scores chose."""
    blocks = [working_copy(block(line)) for line in lines]
    for index, level in levels.items():
        blocks[index].level = level
    return lettered_business(blocks, list(levels), Business(blocks))


def sub_items(*lines):
    return [f"{item.number} {item.title}" for item in items(*lines) if item.level]


@pytest.mark.parametrize(
    "labels", ["a)|b)", "(a)|(b)", "a.|b.", "A)|B)", "A.|B.", "(i)|(ii)", "- a)|- b)", "a)|#### b)"]
)
def test_each_lettered_title_has_its_own_motion_and_decision(labels):
    first, second = labels.split("|")
    found = items(f"{first} Mooring Fees", MOVED, RESOLVED, f"{second} Pier Repairs", MOVED, RESOLVED)[2:5]
    assert [(item.level, item.title, len(item.motions), len(item.resolutions)) for item in found] == [
        (0, "Recommendations of the Cabinet", 0, 0),
        (1, "Mooring Fees", 1, 1),
        (1, "Pier Repairs", 1, 1),
    ]


def test_one_letter_is_enough():
    assert sub_items(*FEES) == ["a Mooring Fees"]


@pytest.mark.parametrize("above", [TALK, "Resolved: That the report be received.", f"{MOVED} This was carried."])
def test_letters_may_follow_an_introduction_or_a_complete_decision(above):
    assert sub_items(above, *FEES, *PIER) == BOTH


@pytest.mark.parametrize(
    "decision",
    [
        ["Resolved: That", "a) the fees be raised; and", "b) the owners be told."],
        ["Resolved: That a) the fees be raised; and", "b) the owners be told."],
        ["Resolved: a) That the fees be raised.", "b) That the owners be told."],
        ["Resolved to:", "a) Raise the fees.", "b) Tell the owners."],
        ["Resolved:", "a) That the fees be raised.", "b) Officers to tell the owners", TALK],
        ["Resolved: a) That the fees be raised; and", "b) The Leader write to the owners."],
        ["Resolved to appoint:", "a) Harbour Master", "b) Deputy Harbour Master", TALK],
    ],
)
def test_clauses_with_the_same_letters_stay_clauses(decision):
    fees, pier = items("a) Mooring Fees", MOVED, *decision, *PIER)[3:5]
    assert [clause.label for clause in fees.resolutions[0].clauses] == ["a", "b"]
    assert pier.title == "Pier Repairs"


@pytest.mark.parametrize(
    "lines",
    [
        ["b) the owners be told.", "c) Ferry Lease", TALK],
        ["b) the owners be told", "**c) Ferry Lease**", TALK],
        ["b) the owners be told", "c) Ferry Lease", MOVED],
    ],
)
def test_a_title_is_not_the_next_clause_of_the_decision_above(lines):
    clauses = ["Resolved: That", "a) the pier be shut; and"]
    assert sub_items(*FEES, "b) Pier Repairs", *clauses, *lines, RESOLVED) == [*BOTH, "c Ferry Lease"]


def test_a_letter_without_proceedings_does_not_cost_the_others():
    assert sub_items(*FEES, *PIER, "c) Ferry Lease") == [*BOTH, "c Ferry Lease"]


NOT_BUSINESS = {
    "options": ["a) Do nothing", TALK, "b) Sell the pier", TALK, RESOLVED],
    "a list": ["a) Mooring Fees", RESOLVED, "b) Pier Repairs"],
    "parts of a motion": [MOVED, "a) Mooring Fees", RESOLVED, "b) Pier Repairs", RESOLVED],
    "parts of a decision": ["Resolved as follows", "a) Mooring Fees", MOVED, "b) Pier Repairs", MOVED],
    "sentences": ["a) The fees were too low", RESOLVED, "b) The pier was unsafe", RESOLVED],
    "sentences with other verbs": ["a) The fees fell.", RESOLVED, "b) The pier sank.", RESOLVED],
    "long paragraphs": ["a) Fees" + " for boats and for vans" * 15, RESOLVED],
    "a lone letter below text": [TALK, *FEES],
    "labels": ["a) Decisions:-", RESOLVED, "b) Discussion:-", TALK],
    "stages of a debate": ["a) Motion", MOVED, "b) Amendment", TALK, RESOLVED],
    "no first letter": PIER,
    "topics": [*FEES, "b) Pier Repairs", TALK, "c) Ferry Lease", TALK],
}


@pytest.mark.parametrize("name", NOT_BUSINESS)
def test_other_letters_give_no_sub_items(name):
    assert sub_items(*NOT_BUSINESS[name]) == []


def test_among_lettered_topics_only_a_fully_decided_series_gives_sub_items():
    topics = [line for letter in "bcdef" for line in (f"{letter}) Quay {letter.upper()}", TALK)]
    later = ["14. Matters arising", "a) Lamps", RESOLVED, *topics]
    assert sub_items(*FEES, "b) Pier Repairs", TALK) == BOTH
    assert sub_items(*FEES, "b) Pier Repairs", TALK, *later) == []
    assert sub_items(*FEES, *PIER, *later) == BOTH


def test_an_emphasised_title_may_end_with_a_full_stop():
    assert sub_items("**a) Mooring Fees.**", MOVED, RESOLVED) == ["a Mooring Fees."]


def test_letters_under_a_sub_item_stay_in_it():
    lines = ["13. Referrals", "13.1 Cabinet", *FEES, *PIER]
    assert lettered(lines, {0: 0}) == {2, 5}
    assert lettered(lines, {0: 0, 1: 1}) == set()


def test_a_series_is_completed_if_the_scores_chose_a_part_of_it():
    assert lettered(["13. Referrals", *FEES, *PIER], {0: 0, 1: 1}) == {1, 4}


def test_minutes_that_are_numbered_with_letters_stay_items():
    assert lettered(["Welcome", *FEES, *PIER], {0: 0, 1: 0, 4: 0}) == set()


def test_a_title_that_the_profile_ignores_is_no_sub_item():
    profile = agendaparse.Profile(ignore={"headings": ["Pier Repairs"]})
    found = agendaparse.parse(paper(*FEES, *PIER).encode(), profile=profile).minutes[0].items
    assert [item.title for item in found if item.level] == ["Mooring Fees"]


AGENDA = """# Elmbury District Council

# Council

4 June 2030 at 7.00 pm

## Agenda

1. Minutes

2. Declarations of interest

3. Recommendations of the Cabinet

a) Mooring Fees (Pages 1 - 2)

b) Pier Repairs (Pages 3 - 4)

4. Questions by Members
"""


@pytest.mark.parametrize("form", ["one pack", "separate files", "no agenda", "parent only", "filed under parent"])
@pytest.mark.extended
def test_an_archive_links_each_report_to_the_decision_of_its_sub_item(tmp_path, form):
    reports = {f"june/{title}.md": report(title, to="Council") for title in ("Mooring Fees", "Pier Repairs")}
    parent_only = "\n".join(line for line in AGENDA.splitlines() if "Pages" not in line)
    stamped = [f"Agenda Item 3\n\n{text}" for text in reports.values()]
    papers = {
        "parent only": {"june/agenda.md": parent_only, **reports},
        "filed under parent": {"june/pack.md": "\n\n".join([parent_only, *stamped])},
        "one pack": {"june/pack.md": "\n".join([AGENDA, *reports.values()])},
        "separate files": {"june/agenda.md": AGENDA, **reports},
        "no agenda": reports,
    }[form]
    minutes = paper(*FEES, "b) Pier Repairs", MOVED, "Resolved: That the pier be shut.")
    with archive_of(tmp_path, papers | {"june/minutes.md": minutes}) as archive:
        rows = archive.tables.recommendation_outcomes.rows()
    assert sorted((row["title"], row["decision"]) for row in rows) == [
        ("Mooring Fees", "That the work be approved."),
        ("Pier Repairs", "That the pier be shut."),
    ]


@pytest.mark.parametrize(
    ("record", "expected"),
    [("RESOLVED that it be let.", {1}), (RESOLVED, {1}), ("It was agreed that it be let.", set())],
)
def test_a_lone_letter_needs_a_formal_decision(record, expected):
    assert lettered(["13. Highways", "a) Pier Road", TALK, record], {0: 0}) == expected


@pytest.mark.parametrize("letter", "ac")
def test_a_repeated_or_skipped_letter_keeps_its_own_decision(letter):
    assert sub_items(*FEES, f"{letter}) Pier Repairs", MOVED, RESOLVED) == [BOTH[0], f"{letter} Pier Repairs"]


@pytest.mark.parametrize(
    "lines",
    [
        ["(a) Yachts", RESOLVED],
        ["A) Yachts", RESOLVED],
        ["ii) Yachts", RESOLVED],
        ["a) Yachts", TALK],
        ["a) Yachts were exempt.", RESOLVED],
        ["The fees were for:", "a) Yachts", RESOLVED],
    ],
)
def test_other_letters_out_of_sequence_stay_in_their_sub_item(lines):
    assert lettered(["13. Referrals", *FEES, *lines], {0: 0}) == {1}


def test_a_plain_title_in_title_case_may_end_with_a_full_stop():
    assert sub_items("a) Mooring Fees.", RESOLVED, "b) Pier Repairs.", RESOLVED) == BOTH


@pytest.mark.parametrize(
    "title",
    [
        "Item 2 – Sale of boats",
        "Trees to be felled",
        "Budget 2030/31 - revenue and capital for the harbour and the pier",
    ],
)
def test_a_lettered_title_is_whole(title):
    assert sub_items(*FEES, *PIER, f"c) {title}", RESOLVED)[2] == f"c {title}"


@pytest.mark.parametrize(
    "lines",
    [
        ["c) Ferry: it was sold", RESOLVED],
        ["c) Ferry: clerk to sell it"],
        ["**c) Ferry** Clerk to sell it at the next auction", RESOLVED],
    ],
)
def test_text_that_runs_on_is_not_in_a_lettered_title(lines):
    assert sub_items(*FEES, *PIER, *lines)[2] == "c Ferry"


@pytest.mark.parametrize(
    "text", ["It was sold.", "The ferry was sold to the highest of the three bidders at the end of May"]
)
def test_a_sentence_among_lettered_titles_is_no_title(text):
    assert sub_items(*FEES, *PIER, f"c) {text}", RESOLVED)[2] == "c None"


def test_a_sub_item_does_not_take_the_report_of_a_later_item(tmp_path):
    minutes = paper(*FEES, *PIER).replace(
        "Questions by Members\n\nThere were none.", "Pier Repairs\n\nResolved: To shut it."
    )
    papers = {
        "june/agenda.md": AGENDA.partition("a)")[0] + "4. Pier Repairs\n",
        "june/pier.md": report("Pier Repairs", to="Council"),
        "june/minutes.md": minutes.replace("b) Pier Repairs", "b) Pier Repairs Petition"),
    }
    with archive_of(tmp_path, papers) as archive:
        assert [row["decision"] for row in archive.tables.recommendation_outcomes.rows()] == ["To shut it."]
        assert len(archive.tables["items"].rows()) == 4


@pytest.mark.parametrize(
    "ending", [["c) The Verge Plan"], ["c) The Verge Plan.", TALK], ["c) The Verge Plan", "The motion was carried."]]
)
def test_a_third_clause_under_the_second_title_is_no_sub_item(ending):
    clauses = ["Resolved to approve:", "a) The Tree Plan.", "b) The Hedge Plan.", *ending]
    assert lettered(["13. Referrals", *FEES, "b) Parks", *clauses], {0: 0}) == {1, 4}


def test_a_title_may_say_what_was_received():
    lines = ["13. Motions", "a) Motion received from Cllr Ash", RESOLVED, "b) Petitions received", RESOLVED]
    assert lettered(lines, {0: 0}) == {1, 3}


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (["• Cabinet;", "• Audit; and", "• Planning."], {0, 1, 2}),
        (["• Cabinet", "• Audit"], set()),
        (["• Cabinet;", "Audit"], set()),
    ],
)
def test_bullets_that_semicolons_join_head_no_items(lines, expected):
    blocks = [Block("list_item" if "•" in line else "paragraph", line.lstrip("• ")) for line in lines]
    assert Business(blocks).not_headings.keys() == expected


def test_a_letter_that_a_decision_cites_starts_no_clauses():
    found = items("a) Mooring Fees", "Resolved: That option (a) be chosen.", "b) Pier Repairs.", RESOLVED)
    assert [len(item.resolutions) for item in found if item.level] == [1, 1]


def test_letters_that_start_again_inside_an_open_sub_item_stay_in_it():
    found = items("a) Grants", TALK, "a) Scouts", RESOLVED, "b) Guides", RESOLVED, *PIER)
    assert [item.title for item in found if item.level] == ["Grants", "Pier Repairs"]


def test_a_result_of_one_word_is_no_title():
    assert sub_items("a) Noted.", RESOLVED, "b) None.", RESOLVED) == []
