"""The bullets of a recommendation or a resolution are its clauses."""

import pytest

import agendaparse

MINUTES = "Minutes of the Council held on 7 May 2030\n\nPresent: Cllrs Ash and Elm\n\n11. Moorings\n\n"
REPORT = "Report to: Cabinet\nSubject: Harbour Plan\nAuthor: Town Clerk\n\nRecommendations\n\n"
PIER = "That the pier be painted."
FEES = "That the fees be raised."
BOTH = [("•", PIER), ("•", FEES)]
LIST = f"• {PIER}\n• {FEES}"


def resolution(text, cue="RESOLVED:\n\n"):
    return agendaparse.parse_text(MINUTES + cue + text).minutes[0].items[0].resolutions[0]


def recommendation(text):
    return agendaparse.parse_text(REPORT + text).reports[0].recommendations[0]


def clauses(record):
    return [(clause.label, clause.text) for clause in record.clauses]


@pytest.mark.parametrize("read", [resolution, recommendation])
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (LIST, BOTH),
        (f"- {PIER}\n- {FEES}", BOTH),
        (f"• {PIER}", BOTH[:1]),
        (f"{LIST}\n\nThat the trust be told.", BOTH),
        (f"• To buy:\n    • rope\n    • paint\n• {FEES}", [("•", "To buy: • rope • paint"), BOTH[1]]),
        (f"• To buy:\no Rope\no Paint\n• {FEES}", [("•", "To buy: • Rope • Paint"), BOTH[1]]),
        (f"• {PIER}\n\f    • {FEES}", BOTH),
        (f"(a) To buy:\n    • rope\n(b) {FEES}", [("a", "To buy: • rope"), ("b", FEES)]),
        ("To buy these stores: • rope • paint", [("•", "rope"), ("•", "paint")]),
        (PIER, []),
    ],
)
def test_the_outermost_bullets(read, text, expected):
    assert clauses(read(text)) == expected


def test_a_numbered_paragraph_is_no_bullet():
    assert clauses(recommendation(f"2.1 {PIER}")) == []


def test_a_bullet_before_the_cue_is_no_clause():
    assert clauses(resolution(PIER, cue="• RESOLVED: ")) == []


def test_a_vote_is_no_part_of_the_last_clause():
    assert clauses(resolution(f"{LIST} (Voting: 5 for, 2 against)")) == BOTH


def test_a_carried_motion():
    moved = "Councillor Ash moved, seconded by Councillor Elm:\n\n"
    assert clauses(resolution(f"{LIST}\n\nThe motion was carried.", cue=moved)) == BOTH


def test_each_clause_has_its_kind_and_its_line():
    first, second = resolution(f"• That the survey be noted.\n• {FEES}").clauses
    assert (first.kind, second.kind) == ("noted", "resolved")
    assert (first.where[0].lines, second.where[0].lines) == ((9, 9), (10, 10))


def test_markdown_has_one_mark_for_each():
    assert f"- {PIER}\n- {FEES}" in agendaparse.parse_text(REPORT + LIST).reports[0].to_markdown()


def test_a_frame_has_the_clauses():
    pytest.importorskip("pandas")
    assert resolution(LIST).clauses.to_frame()[["label", "text"]].to_numpy().tolist() == list(map(list, BOTH))
