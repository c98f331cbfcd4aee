"""A defeated clause is no part of a decision. If it is not clear which one fell, a warning says so."""

import pytest

from tests.extractors.minutes.decision_samples import parsed

ONE, TWO, THREE = "(1) To paint the pier.", "(2) To sell the ferry.", "(3) To dredge the creek."


def read(*paragraphs):
    pack = parsed(" | ".join(["RESOLVED:", *paragraphs]))
    [decision] = pack.minutes[0].decisions()
    return decision, any(diagnostic.code == "value-implausible" for diagnostic in pack.diagnostics)


@pytest.mark.parametrize(
    ("paragraphs", "passed"),
    [
        pytest.param([ONE, "Recommendation 2 was not approved.", TWO, THREE], [ONE, THREE], id="above"),
        pytest.param([ONE, TWO, "Recommendation 3 was not approved:", THREE], [ONE, TWO], id="above, with a colon"),
        pytest.param([ONE, TWO, "On being put to the vote, part (2) was lost.", THREE], [ONE, THREE], id="below"),
        pytest.param([ONE, "Clause 1 fell (2 for, 3 against).", TWO, THREE], [TWO, THREE], id="first"),
        pytest.param([ONE, TWO, THREE, "Recommendation 3 was defeated."], [ONE, TWO], id="last"),
        pytest.param([ONE, TWO, THREE, "(3) was lost."], [ONE, TWO], id="only its label"),
        pytest.param([ONE, TWO, "(2) was not carried.", THREE], [ONE, THREE], id="only its label, between clauses"),
        pytest.param([ONE, TWO, f"{THREE} (3) was lost."], [ONE, TWO], id="only its label, in the same paragraph"),
        pytest.param([ONE, TWO, THREE, "Recommendation 3 was lost by 3 to 1."], [ONE, TWO], id="count"),
        pytest.param([ONE, TWO, THREE, "Recommendation 3 fell on the casting vote."], [ONE, TWO], id="casting vote"),
        pytest.param([ONE, TWO, THREE, "Clause 3 was not agreed as it was too dear."], [ONE, TWO], id="reason"),
        pytest.param([ONE, "Recommendations 2 and 3 were not carried.", TWO, THREE], [ONE], id="several"),
        pytest.param([ONE, TWO, THREE, "Recommendations 2 to 3 were lost."], [ONE], id="range"),
        pytest.param([ONE, f"{TWO} Recommendation 2 was lost.", THREE], [ONE, THREE], id="same paragraph"),
        pytest.param(["Part (1) was lost.", ONE, TWO], [TWO], id="above the first"),
        pytest.param(["(1) was not approved:", ONE, TWO], [TWO], id="only its label, above the first"),
        pytest.param(["On being put to the vote, part (1) was lost by 3 votes to 1.", ONE, TWO], [TWO], id="vote"),
        pytest.param([ONE, "Part (1) was lost.", "Part (2) was lost.", TWO, THREE], [THREE], id="two notes"),
        pytest.param([ONE, TWO, THREE, "Part (3) of the motion was lost."], [ONE, TWO], id="of the motion"),
        pytest.param([ONE, TWO, "Recommendation 3 was lost."], [ONE, TWO], id="not printed"),
        pytest.param([ONE, TWO, "The following recommendation was not agreed:", THREE], [ONE, TWO], id="set apart"),
    ],
)
def test_a_defeated_clause_is_left_out(paragraphs, passed):
    decision, is_flagged = read(*paragraphs)
    assert decision.text == " ".join(passed)
    assert [f"({clause.label}) {clause.text}" for clause in decision.clauses] == passed
    assert not is_flagged


@pytest.mark.parametrize(
    "paragraphs",
    [
        pytest.param([ONE, TWO, THREE, "One of the recommendations was lost."], id="no label"),
        pytest.param([ONE, TWO, THREE, "Recommendation 2 was lost."], id="perhaps renumbered"),
        pytest.param(["Part (2) was lost.", ONE, TWO, THREE], id="above another clause"),
        pytest.param([ONE, TWO, THREE, "Recommendations 1, 2 and 3 were lost."], id="all"),
        pytest.param(["(a) To paint.", "(b) To sell.", "(c) To dredge.", "Recommendation 3 was lost."], id="letters"),
        pytest.param([ONE, "Recommendation 7 was not approved.", TWO, THREE], id="the report's number"),
        pytest.param([ONE, TWO, THREE, "The amendment to recommendation 3 was lost."], id="its amendment"),
        pytest.param([ONE, TWO, THREE, "The original recommendation 3 was lost."], id="an earlier wording"),
        pytest.param([ONE, TWO, THREE, "Recommendation 3 was not supported by Cllr Elm."], id="one dissenter"),
        pytest.param([ONE, TWO, THREE, "Proposal 3 was rejected by the county last year."], id="another body"),
        pytest.param([ONE, f"{TWO} (Not agreed, 2 for and 3 against)", THREE], id="in brackets"),
        pytest.param([ONE, "(2) To sell the ferry - not agreed.", THREE], id="after a dash"),
        pytest.param(
            [ONE, "(2) To answer the Panel. Recommendation 3 was rejected.", THREE], id="perhaps another body's"
        ),
        pytest.param([ONE, "(2) To ask why Recommendation 3 was lost.", THREE], id="inside a sentence"),
    ],
)
def test_an_unclear_defeat_is_flagged(paragraphs):
    decision, is_flagged = read(*paragraphs)
    assert len(decision.clauses) == 3
    assert is_flagged


@pytest.mark.parametrize(
    "clause",
    [
        pytest.param("(2) That recommendation 3 be rejected.", id="a decision to reject"),
        pytest.param("(2) To note that recommendation 3 was not approved by Cabinet.", id="news"),
        pytest.param("(2) To note that Recommendation 3 was lost at Cabinet.", id="news with a capital"),
        pytest.param("(2) To let the hut. The proposal fell within the budget.", id="fell within"),
    ],
)
def test_other_words_of_defeat(clause):
    decision, is_flagged = read(ONE, clause, THREE)
    assert decision.text == f"{ONE} {clause} {THREE}"
    assert not is_flagged


@pytest.mark.parametrize(
    ("cue", "note"),
    [
        pytest.param("RESOLVED:", "The recommendation was lost.", id="no label"),
        pytest.param("Resolution 31/12", "On being put to the vote, resolution 12 was lost.", id="its own number"),
    ],
)
def test_the_defeat_of_the_whole(cue, note):
    assert not parsed(f"{cue} | {ONE} | {TWO} | {note}").minutes[0].items[1].resolutions


def test_the_vote_on_a_defeated_clause_is_kept():
    note = "On being put to the vote, recommendation 2 was lost by 2 votes to 3."
    item = parsed(f"RESOLVED: | {ONE} | {TWO} | {note} | {THREE}").minutes[0].items[1]
    assert [motion.outcome for motion in item.motions] == ["lost"]


def test_a_closing_note_on_a_clause_that_is_not_printed():
    decision, is_flagged = read(ONE, f"{TWO} Recommendation 3 was not approved.")
    assert len(decision.clauses) == 2
    assert not is_flagged


def test_a_defeated_clause_gives_no_task():
    text = f"RESOLVED: | {ONE} | (2) That the Clerk be asked to sell the ferry. | Recommendation 2 was lost. | {THREE}"
    assert not parsed(text).minutes[0].items[1].actions


def test_a_note_below_a_stray_line_is_no_decision_of_its_own():
    decision, _ = read(ONE, TWO, "The Chair thanked the officers.", "Recommendation 3 was not approved:", THREE)
    assert decision.text == f"{ONE} {TWO}"


CLAUSES = "RESOLVED: | (a) To paint the pier. | (b) To sell the ferry."


@pytest.mark.parametrize("place", ["{note} | {clauses}", "{clauses} | The Chair thanked the officers. | {note}"])
@pytest.mark.parametrize(
    ("note", "is_flagged"),
    [
        ("Part (a) was lost.", True),
        ("Part (a) was not approved.", True),
        ("Part (d) was lost. Part (a) was lost.", True),
        ("Part (b) was carried but part (a) was lost.", True),
        ("A vote was taken on part (a), which was lost.", True),
        ("The second recommendation was lost.", True),
        ("The Mayor declared that part (a) was lost.", True),
        ("The Mayor said that part (a) was lost.", True),
        ("The rest was put to the vote (part (a) having been lost).", True),
        ("Part (c) was lost.", False),
        ("The amendment to part (a) was lost.", False),
        ("The proposal was lost.", False),
    ],
)
def test_a_note_elsewhere_in_the_minute_is_reported(place, note, is_flagged):
    pack = parsed(place.format(note=note, clauses=CLAUSES))
    [decision] = pack.minutes[0].decisions()
    assert [clause.label for clause in decision.clauses] == ["a", "b"]
    assert ("value-implausible" in pack.quality.reasons) == is_flagged


@pytest.mark.parametrize(
    "decision",
    [
        pytest.param("RESOLVED: | - To paint the pier. | - To sell the ferry.", id="bullets"),
        pytest.param("Members agreed (a) to paint the pier and (b) to sell the ferry.", id="labels in a sentence"),
    ],
)
def test_a_note_on_parts_that_are_no_labelled_clauses(decision):
    assert "value-implausible" in parsed(f"Part (b) was lost. | {decision}").quality.reasons


def test_a_note_below_a_cue_does_not_make_a_decision_of_the_next_paragraph():
    [decision] = (
        parsed("RESOLVED: | Part (b) was not approved. | The Chair thanked the officers.").minutes[0].decisions()
    )
    assert decision.text == "Part (b) was not approved."
