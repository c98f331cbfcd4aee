"""A word in one of the shared lists works wherever such a word can be printed."""

import ast
import re
from pathlib import Path

import pytest

import agendaparse
from agendaparse.grammar.applications.labels import CASE_DETAILS, field_of
from agendaparse.grammar.applications.subjects import split_subject
from agendaparse.grammar.attendance.membership import read_section
from agendaparse.grammar.dates import MONTHS
from agendaparse.grammar.debates.outcome_words import CARRIED_WORDS, DEFEATED_WORDS, LOST_WORDS, REJECTED_WORDS
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.meetings.nouns import BODY_NOUNS, COMMITTEE_NOUNS
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.names.attendees import people_listed
from agendaparse.grammar.names.person import find_people, post_kind
from agendaparse.grammar.names.words import (
    CHAIR_WORDS,
    COMMON_HONORIFICS,
    HONORIFICS,
    MEMBER_TITLES,
    SHORT_HONORIFICS,
    STAFF_POSTS,
)
from agendaparse.grammar.reports.labels import read_label
from agendaparse.grammar.sentences import first_sentence
from agendaparse.grammar.streets import STREET_WORDS

MINUTES = """# Elmbury District Council
Minutes of a meeting of the Harbour {noun} held on 4 June 2030
{noun} Members present: {title} Ann Ash (Chair), {title} Bo Elm and {title} Cy Fir
## 1. Declarations of Interest
{title} Fir declared a personal interest in item 2.
## 2. Pier
{title} Ash moved, seconded by {title} Elm, that the pier be let.
The {noun} RESOLVED that the pier be let.
## 3. Budget
The {noun} approved the budget.
## 4. Moorings
RECOMMENDED to the Finance {noun} that the fees be raised.
The {noun} rose at 8.15 pm.
"""
AGENDA = """# Elmbury District Council
A meeting of the Harbour {noun} will be held on 4 June 2030 at 7 pm.
Harbour {noun} Members: Councillors Ann Ash, Bo Elm and Cy Fir
## Agenda
1. Apologies for Absence
2. Declarations of Interest
3. Pier
"""
REPORT = """# Harbour {noun}
Date: 4 June 2030
Subject: Letting of the Pier
Report of: Director of Place
## Recommendation
The {noun} is asked to let the pier.
"""


def parse(template, noun="committee", title="cllr"):
    return agendaparse.parse_text(template.format(noun=noun.title(), title=title.title()).replace("\n", "\n\n"))


@pytest.mark.parametrize("noun", COMMITTEE_NOUNS)
def test_committee_noun(noun):
    (minutes,), agenda, (report,) = parse(MINUTES, noun).minutes, parse(AGENDA, noun), parse(REPORT, noun).reports
    assert minutes.committee == agenda.meeting.committee == report.committee == f"Harbour {noun.title()}"
    assert len(minutes.attendance) == len(agenda.membership) == 3
    decisions = [(one.basis, one.to) for item in minutes.items for one in item.resolutions]
    assert decisions == [("cue", None), ("narrative", None), ("cue", f"Finance {noun.title()}")]
    assert str(minutes.concluded) == "20:15:00"
    assert len(report.recommendations) == 1
    assert find_results(f"The {noun} voted against the motion.")[0].outcome == "lost"


@pytest.mark.parametrize("title", COMMON_HONORIFICS)
def test_common_honorific(title):
    (minutes,) = parse(MINUTES, title=title).minutes
    (declaration,), (motion,) = minutes.items[0].declarations, minutes.items[1].motions
    assert len(minutes.attendance) == 3
    names = [one.name for one in (declaration.person, motion.proposer, motion.seconder)]
    assert names == [f"{title.title()} {surname}" for surname in ("Fir", "Ash", "Elm")]


@pytest.mark.parametrize("title", MEMBER_TITLES)
def test_member_title(title):
    (minutes,) = parse(MINUTES, title=title).minutes
    (declaration,), (motion,) = minutes.items[0].declarations, minutes.items[1].motions
    assert len(minutes.attendance) == 3
    assert [person.name for person in (declaration.person, motion.proposer, motion.seconder)] == ["Fir", "Ash", "Elm"]
    assert len(parse(AGENDA.replace("Councillors", MEMBER_TITLES[title])).membership) == 3
    for label in ("Portfolio Holder", "Cabinet Member", "Lead Member"):
        assert read_label(f"{label} {title} Ash").value == f"{title} Ash"


@pytest.mark.parametrize(
    "sentence",
    [
        "The motion was {}.",
        "The proposal was narrowly {}.",
        "Cllr Ash moved, seconded by Cllr Elm, that the pier be let, but this was {}.",
        "The Mayor declared that the motion had been {}.",
        "The motion was declared “{}”.",
    ],
)
def test_every_outcome(sentence):
    lost = (*DEFEATED_WORDS, *REJECTED_WORDS, "unsuccessful", "not approved")
    expected = dict.fromkeys(lost, "lost") | dict.fromkeys(CARRIED_WORDS, "carried")
    assert {word: result.outcome for word in expected for result in find_results(sentence.format(word))} == expected


@pytest.mark.parametrize("score", ["2-4", "(2:4)", "2/4", "by 4 votes to 2"])
def test_every_word_for_lost_keeps_its_counts(score):
    for word in LOST_WORDS:
        (result,) = find_results(f"Motion {word} {score}.")
        assert (result.outcome, result.vote.counts) == ("lost", {"ayes": 2, "noes": 4})


def test_an_everyday_word_alone_shows_no_vote():
    assert not find_results("The Clerk applied for a grant. It was rejected. The bid failed.")


def test_every_honorific_starts_a_name():
    for title in map(str.title, HONORIFICS):
        assert [one.name for one in find_people(f"a talk by {title} Ann Ash followed")] == [f"{title} Ann Ash"]


def test_a_short_honorific_does_not_end_a_sentence():
    for title in map(str.title, SHORT_HONORIFICS):
        assert first_sentence(f"We heard {title}. Ash. She left.") == f"We heard {title}. Ash."


def test_every_staff_post():
    for post in map(str.title, STAFF_POSTS):
        assert post_kind(f"Harbour {post}") == "paid"
        assert [one.position for one in people_listed(f"Ann Ash (Senior {post})")] == [f"Senior {post}"]
        assert not is_committee(f"{post} to the Harbour Board")


@pytest.mark.parametrize("month", ["June", "Sept", "Sep.", "DEC", "Mehefin"])
def test_a_month_is_not_a_title(month):
    text = f"# {month} 2030\n# Letting of the Pier\nReport of: Director of Place\n## Recommendation\nThat it be let."
    assert parse(text).reports[0].title == "Letting of the Pier"


@pytest.mark.parametrize("stamp", ["Page", "Agenda Page", "Public Pack Page", "Tudalen"])
@pytest.mark.parametrize("cell", ["{} 12 Annual Report", "Annual {} 12 Report", "Annual Report {} 12"])
def test_a_stamp_leaves_a_cell_whole(stamp, cell):
    table = f"| Action | Status |\n|---|---|\n| {cell.format(stamp)} | Red |\n| Lamps | Green |"
    pack = agendaparse.parse_text(f"# Progress\n\nWork goes on.\n\n{stamp} 11\n\n{table}\n\n{stamp} 13")
    assert [row.title for row in pack.rag_tables[0].rows] == ["Annual Report", "Lamps"]


@pytest.mark.parametrize("stamp", ["Page 1", "Agenda Page 1", "Page 1/4", "Page 1 of 4", "Agenda Item 5 Page 1"])
def test_a_stamp_leaves_a_resolution_whole(stamp):
    (minutes,) = parse(MINUTES.replace("RESOLVED that the ", f"RESOLVED that the\n{stamp}\n")).minutes
    assert minutes.items[1].resolutions[0].text == "that the pier be let."


@pytest.mark.parametrize(("note", "title"), [("Pack Pages 3 - 8", "Pier"), ("p. 3", "Pier"), ("P1", "Pier (P1)")])
def test_pages_are_no_part_of_a_minutes_title(note, title):
    assert parse(MINUTES.replace("2. Pier", f"2. Pier ({note})")).minutes[0].items[1].title == title


@pytest.mark.parametrize("end", [": ", " : ", ":- ", " - ", " – ", " — "])
class TestEndOfLabel:
    def test_title_block(self, end):
        assert parse(REPORT.replace(": ", end)).reports[0].title == "Letting of the Pier"

    def test_attendance(self, end):
        assert len(parse(MINUTES.replace(": ", end)).minutes[0].attendance) == 3

    @pytest.mark.parametrize("chair", ["Ann Ash (Labour)", "Cllr Ash"])
    def test_front_sheet(self, end, chair):
        fields = f"Venue: The Ark\nChair: {chair}\nMembers: Bo Elm, Cy Fir\n".replace(": ", end)
        pack = parse(re.sub("Harbour {noun} Members.*", fields, AGENDA))
        assert pack.meeting.venue == "The Ark"
        assert [member.role for member in pack.membership] == ["chair", "member", "member"]

    def test_committee(self, end):
        assert parse(re.sub("A meeting.*", f"Committee{end}Pier Board", AGENDA)).meeting.committee == "Pier Board"

    def test_closing_time(self, end):
        (minutes,) = parse(MINUTES.replace("The {noun} rose at ", f"Time of closure{end}")).minutes
        assert str(minutes.concluded) == "20:15:00"

    def test_action(self, end):
        (minutes,) = parse(MINUTES.replace("## 3.", f"Action{end}Clerk to write to the tenant.\n## 3.")).minutes
        assert [action.owner for action in minutes.items[1].actions] == ["Clerk"]

    @pytest.mark.parametrize("gap", ["\n", "\n\n"])
    def test_card(self, end, gap):
        card = "## {}\nOwner: Ann Ash\nDue date: June 2033\nStatus: {}\n\n".replace(": ", end).replace("\n", gap)
        (table,) = agendaparse.parse_text(card.format("Pier", "Red") + card.format("Lamps", "Green")).rag_tables
        found = [(row.title, row.lead, row.due, row.status) for row in table.rows]
        assert found == [("Pier", "Ann Ash", "June 2033", "red"), ("Lamps", "Ann Ash", "June 2033", "green")]


def test_a_dash_within_a_post_does_not_end_a_label():
    assert read_section("Chair - Planning Committee") is None
    assert read_section("Chair - Cllr Ash and Cllr Elm") == ("chair", "Chair", "Cllr Ash and Cllr Elm")
    assert read_section("Vice - Chair: Bo Elm") == ("vice_chair", "Vice - Chair", "Bo Elm")


def test_a_minus_sign_does_not_end_a_label():
    card = "## {}\nTarget: 2%\nActual:-5%\nStatus: Red\n"
    assert parse(card.format("Visits") + card.format("Lettings")).rag_tables[0].rows[0].actual == "-5%"


def spelt_out(source):
    """Yield the line of each module-level pattern, string or collection that has four words of one list in a row."""
    lists = (
        "|".join(words) for words in (BODY_NOUNS, COMMON_HONORIFICS, STAFF_POSTS, CHAIR_WORDS, MONTHS, STREET_WORDS)
    )
    copy = re.compile("|".join(rf"\b(?:(?:{one})s?\??[\s|,/]+){{3}}(?:{one})s?\b" for one in lists))
    constants = (one for one in ast.parse(source).body if not isinstance(one, ast.FunctionDef | ast.ClassDef))
    for node in (node for one in constants for node in ast.walk(one)):
        parts = (getattr(one, "value", None) for one in getattr(node, "elts", [node]))
        texts = [part for part in parts if isinstance(part, str)]
        text = texts[0] if len(texts) == 1 else " ".join(one.replace(" ", "_") for one in texts)
        if text and copy.search(re.sub(r"\s# .*|\\[bs]", " ", text).lower()):
            yield node.lineno


@pytest.mark.parametrize("source", ['{"mr", "mrs", "ms", "dr"}', '"""board | panel  # a note\n | forum | cabinet"""'])
def test_a_copy_is_found(source):
    assert list(spelt_out(source)) == [1]


@pytest.mark.extended
def test_no_module_has_its_own_copy_of_a_list():
    sources = Path(agendaparse.__file__).parent.rglob("*.py")
    found = {path.name for path in sources if any(spelt_out(path.read_text("utf8")))}
    assert found == {"nouns.py", "words.py", "streets.py", "paper_words.py"}  # weights are fitted to the last


OWN_SYNONYM = re.compile(
    r"""\b(?:cllrs?|defeated|negatived)\b                               # never more than a synonym
    | \|\s*councillors?\b | \bcouncillors?\??\s*\| | \bcarried\s*\|\s*lost\b  # alternatives of a pattern""",
    re.IGNORECASE | re.VERBOSE,
)
MAY_SPELL_OUT = {
    "grammar/names/words.py", "grammar/debates/outcome_words.py",  # the vocabularies
    "grammar/meetings/paper_words.py",  # features with fitted weights
    "grammar/names/person.py", "readers/scan/misreadings.py", "readers/scan/postprocess.py",  # misprints of "Cllr"
    "corrections/decisions.py", "matching/titles.py",  # stop words
    "readers/meeting_page/site.py",  # a menu of a web site
    "models/people.py", "pipeline/single_part.py",  # examples for the user
    "grammar/break_rules.py",  # examples of rules, which match nothing
    "grammar/line_starts.py", "grammar/meetings/bodies.py",  # the noun in a heading, which "Cllr" is not
    "archive/councillors/headers.py",  # the headers of a column
}  # fmt: skip


def has_own_synonym(source):
    """Whether a title or an outcome is spelt out in a string, other than a docstring or a pattern's comment."""
    if not OWN_SYNONYM.search(re.sub(r"\s# .*|\\[bs]", " ", source)):
        return False
    nodes = list(ast.walk(ast.parse(source)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    texts = (str(node.value) for node in nodes if isinstance(node, ast.Constant) and node not in docstrings)
    return any(OWN_SYNONYM.search(re.sub(r"\s# .*|\\[bs]", " ", text)) for text in texts)


def test_a_synonym_is_found():
    assert has_own_synonym('line.startswith("CLLR")')
    assert has_own_synonym(r'LOST = r"\bdefeated"')
    assert has_own_synonym('WHO = "members|councillors"')
    assert not has_own_synonym('"""Read Cllr Ash."""')


@pytest.mark.extended
def test_titles_and_outcomes_come_from_their_vocabularies():
    """Use the parts of patterns in `grammar/names/titles.py` and `grammar/debates/outcome_words.py`."""
    package = Path(agendaparse.__file__).parent
    found = (path for path in package.rglob("*.py") if has_own_synonym(path.read_text("utf8")))
    assert {path.relative_to(package).as_posix() for path in found} == MAY_SPELL_OUT


@pytest.mark.parametrize("word", STREET_WORDS)
def test_any_street_ends_a_site(word):
    site = f"4 Pier {word.capitalize()}"
    assert split_subject(f"{site} Dropped kerb and new driveway") == (site, "Dropped kerb and new driveway")


@pytest.mark.parametrize(
    "label", ["Name of Applicant", "Premises", "Nature of Works", "Electoral Division", "Date Registered"]
)
def test_the_split_and_the_extractor_know_the_same_planning_labels(label):
    assert field_of(label)
    assert sum(bool(detail.match(f"{label}: x")) for detail in CASE_DETAILS) == 1


@pytest.mark.parametrize("text", ["Ann Grove", "Remembrance Parade"])
def test_a_street_word_with_another_meaning_is_no_venue(text):
    assert not is_place(text)
