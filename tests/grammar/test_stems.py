"""Each list of stems that is written by hand passes every word of the pattern that it guards.

After a failure, add a stem for the texts that it shows. If the pattern is built from a list of words, derive the stems
from that list with `stems_of` instead.
"""

from importlib import import_module

import pytest
import regex

from agendaparse.extractors.agenda.records import applications
from agendaparse.grammar import denials, paper_lines, paper_marks, part_marks
from agendaparse.grammar.applications import labels
from agendaparse.grammar.attendance import labels as attendance_labels
from agendaparse.grammar.debates import motion_lines, move_cues, questions, results, roll_calls, voters, votes
from agendaparse.grammar.decisions import choices, cues, deferrals, kinds, main_verbs, refusals
from agendaparse.grammar.meetings import closing_words, closings
from agendaparse.grammar.names import person
from agendaparse.grammar.numbers import units
from agendaparse.grammar.privacy import grounds
from agendaparse.grammar.privacy import words as privacy_words
from agendaparse.grammar.reports import appendices, headings
from agendaparse.grammar.tables import payments, typed
from agendaparse.pipeline.checks.statuses import in_text
from tests.grammar.pattern_examples import examples, has_stem
from tests.support.source_files import PACKAGE


def verbose(source):
    return regex.compile(source, regex.IGNORECASE | regex.VERBOSE)


# The stems, their pattern, and the groups for which they are needed, if not for every match.
GUARDS = {
    "denials": (denials._STEMS, denials._DENIAL),
    "marks": (paper_marks._STEMS, paper_marks._MARK),
    "mark of a decision": (paper_marks._DECIDED_STEMS, paper_marks._DECIDED),
    "applications": (labels._SUBJECT_STEMS, labels._SUBJECT_MATTER),
    "regulatory bodies": (applications._TOPIC_STEMS, labels.REGULATORY_BODY),
    "chairs": (paper_lines._TITLE_BLOCK_WORDS, paper_lines._CHAIR_LISTED),
    "requests": (paper_marks._RECOMMENDATION_STEMS, verbose(part_marks._REQUEST.pattern)),
    "votes before a cue": (cues._VOTE_STEMS, cues._AFTER_VOTE),
    "noting": (kinds._STEMS, main_verbs._NOTING_VERB),
    "recommending": (kinds._STEMS, kinds._RECOMMENDS),
    "deferrals": (deferrals._STEMS, deferrals._DEFERS_OR_SETTLES, "defers"),
    "motion lines": (
        motion_lines._LABEL_STEMS,
        motion_lines._TOKEN,
        "CUE",
        "ADVICE",
        "CAPTION",
        "OUTCOME",
        "MOVERS",
        "MOVER",
        "SECONDER",
    ),
    "questions": (questions._STEMS, questions._QUESTION),
    "parts of a motion": (questions._PART_STEMS, verbose(questions._PART_NAME)),
    "negated verbs": (refusals._STEMS, refusals._NEGATED_VERB),
    "choices": (choices._STEMS, choices._CHOICE),
    "declined offers": (refusals._STEMS, refusals._MEETING_DECLINES),
    "refusals": (refusals._STEMS, refusals._TURNED_DOWN),
    "questions in results": (results._QUESTION_STEMS, verbose(results._QUESTION)),
    "votes of a body": (results._STEMS, results._BODY_VOTED),
    "no seconder": (results._STEMS, results._NO_SECONDER),
    "announced results": (results._STEMS, results._ANNOUNCED),
    "terms of voting": (results._STEMS, results._TERM_OF_VOTING),
    "votes taken": (results._STEMS, results._VOTE_TAKEN),
    "results after a seconder": (results._STEMS, results._AFTER_SECONDER),
    "substantive motions": (results._STEMS, results._BECAME_SUBSTANTIVE),
    "declined amendments": (results._STEMS, results._DECLINED),
    "roll calls": (roll_calls._SIDE_STEMS, roll_calls._MARKED_SIDE),
    "offices": (voters.OFFICE_STEMS, regex.compile(voters.OFFICE)),
    "unanimous": (votes._UNANIMOUS_STEMS, votes._UNANIMOUS),
    "exclusions": (closings._STEMS, closings._EXCLUSION),
    "closed sessions": ((*privacy_words._STEMS, *closings._GOING_STEMS), closings._CLOSING),
    "closed to the public": (closings._PUBLIC_STEMS, closings._CLOSED_TO_PUBLIC),
    "the public leave": (closings._PUBLIC_STEMS, closings._PUBLIC_LEAVE),
    "grounds": (grounds._STEMS, grounds._GROUND),
    "closing": (closing_words._CLOSING_STEMS, closing_words._MEETING_ENDS),
    "closing verbs": (closing_words._CLOSING_STEMS, closing_words._ENDED),
    "seconders": (move_cues._SECONDER_STEMS, move_cues._CUE, "seconder_verb", "seconder_label"),
    "units": (units._SCALE_STEMS, units._UNITS, "scale"),
    "scales": (units._SCALE_STEMS, units._BARE_SCALES, "scale"),
    "subjects of lists": (payments._SUBJECT_STEMS, payments._SUBJECT),
    "payments": (payments._PAYING_STEMS, payments._SUBJECT, "payments"),
    "those present": (part_marks._PRESENT_HINTS, attendance_labels._PRESENT),
    "statuses in text": (in_text._HINTS, in_text._HINT),
    "typed statuses": (typed._CUE_HINTS, typed._CUE),
    **{side: (votes._SIDE_STEMS[side], verbose(words)) for side, words in votes.SIDES.items()},
    **{role: (person._ROLE_STEMS, pattern) for role, pattern in person._ROLE_PATTERNS},
}
# The lists of stems that need no entry above.
EXEMPT = {
    "grammar.decisions.cues._STEMS",  # these three are derived from `VERBS`
    "grammar.decisions.cues._LABEL_STEMS",
    "grammar.decisions.cues._MARKED_STEMS",
    "grammar.meetings.closings._GOING_STEMS",  # these two are tried together, as "closed sessions"
    "grammar.privacy.words._STEMS",
    "grammar.debates.move_cues._STEMS",  # tried in `debates/test_quick_tests.py`
}
STEMS_CONSTANT = regex.compile(r"^([A-Z_]*STEMS)\b", regex.MULTILINE)


def hidden_texts(stems, pattern, *groups):
    texts = examples(pattern, stems)
    if groups:
        texts = [text for text in texts if any(map(pattern.search(text).group, groups))]
    assert texts
    return [text for text in texts if not has_stem(text, stems)]


@pytest.mark.parametrize("name", GUARDS)
def test_the_stems_pass_every_word_of_their_pattern(name):
    hidden = hidden_texts(*GUARDS[name])
    assert not hidden, " / ".join(hidden[:12])


def test_the_stems_pass_each_heading_of_recommendations_that_minutes_do_not_use():
    required = [words.partition("|")[0] for kind, words, *_ in headings.COMPOSED if kind == "recommendations"]
    hidden = {word for word in " ".join(required).split() if not paper_marks.may_recommend(word)}
    assert hidden == {"taken", "made", "that"}  # "Decision taken", "That the Cabinet:"


def test_the_initials_pass_each_name_for_an_appendix():
    texts = examples(appendices._NAMED, ())
    assert texts
    assert [text for text in texts if appendices.read_appendix(text) is None] == []


def test_the_first_letters_pass_each_label_of_those_present():
    texts = examples(attendance_labels._PRESENT, ())
    assert "Cllrs present" in texts
    assert [text for text in texts if not attendance_labels.starts_present_list(text)] == []


def test_the_hints_pass_each_status_of_a_row():
    texts = examples(part_marks._STATUS, ())
    assert texts
    assert [text for text in texts if not part_marks._may_have_status(text)] == []


def test_every_list_of_stems_is_tried():
    """After a failure, add the new list to `GUARDS`."""
    tried = {id(guard[0]) for guard in GUARDS.values()}
    untried = set()
    for path in PACKAGE.rglob("*.py"):
        module = ".".join(path.relative_to(PACKAGE).with_suffix("").parts)
        for name in STEMS_CONSTANT.findall(path.read_text("utf8")):
            stems = getattr(import_module(f"agendaparse.{module}"), name)
            lists = stems.values() if isinstance(stems, dict) else [stems]
            if not tried.issuperset(map(id, lists)):
                untried.add(f"{module}.{name}")
    assert untried
    assert untried <= EXEMPT


def test_a_word_without_a_stem_is_found():
    pattern = verbose(r"\b (?:was|is) \s+ (?:duly\s)? (?: clos(?:ed|ing) | shut )  # a comment")
    assert hidden_texts(["clos"], pattern) == ["was shut", "is shut", "was duly shut"]
