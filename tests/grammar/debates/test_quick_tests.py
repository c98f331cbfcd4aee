"""The quick tests that run before the patterns for cues and questions reject nothing that a pattern would find."""

import regex

from agendaparse.grammar.debates import move_cues, questions

CUE_CONTEXTS = [
    "Then Ash {} the motion.", "Then {} by Ash.", "Then P: Ash {}: Elm", "Then {}: Ash S: Elm", "Then {} to move it.",
    "Then {} to second it.", "Then {} like to second it.", "Then {} a second.", "Then {} forward the motion.",
    "Then in {} the plan", "Then on the {} of Ash", "Then counter-{} that",
]  # fmt: skip
QUESTION_CONTEXTS = ["the {}", "the {} motion", "the original {}", "both {}"]


def texts_from(pattern, contexts):
    """Each word of a pattern's own source in each context, so that a new word is tried without a new example."""
    words = set(regex.findall(r"(?<![\\\w])\w+", pattern.pattern))
    return [context.format(word) for word in sorted(words) for context in contexts]


def test_no_cue_is_lost_to_the_stems_or_the_first_letters():
    source, flags = move_cues._CUE.key
    unfiltered = regex.compile(source.replace(move_cues._CUE_START, ""), flags)
    forms = set()
    for text in texts_from(move_cues._CUE, CUE_CONTEXTS):
        found = list(unfiltered.finditer(text))
        assert [one.span() for one in move_cues._CUE.finditer(text)] == [one.span() for one in found], text
        for match in found:
            stems = (
                move_cues._SECONDER_STEMS
                if match.lastgroup in ("seconder_verb", "seconder_label")
                else move_cues._STEMS
            )
            needs_mover = match.lastgroup == "seconder_synonym"  # whose cue has a stem
            assert needs_mover or any(stem in text.lower() for stem in stems), text
            forms.add(match.lastgroup)
    assert forms == set(unfiltered.groupindex) - {"mover_pair"}  # which starts the text


def test_no_name_for_a_question_is_lost_to_the_stems():
    named = [text for text in texts_from(questions._QUESTION, QUESTION_CONTEXTS) if questions._QUESTION.search(text)]
    assert {questions.question_named(text) for text in named} == set(questions._KINDS)
