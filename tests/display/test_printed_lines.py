"""The lines into which a display cuts a decision, a recommendation or a motion."""

import copy
import pickle

import pytest

from agendaparse import AgendaPack, Recommendation, Report, Resolution
from agendaparse.display.business import decision_outline, recommendation_outline
from agendaparse.display.printed_lines import gist, printed_lines, split_lines
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.models import SectionBlock
from tests.display import debate

HARBOUR_PLAN = [
    "that:",
    "(a) the Harbour Master be authorised to:",
    "  (i) let the north quay; and",
    "  (ii) vary the mooring fees;",
    "(b) the following schemes be approved",
    "  # Works to start this year",
    "  • Dredging of the inner channel",
    "  • A waiting room for the ferry",
    "  # Works that need a grant",
    "  • Shore power at the fish dock",
    "  • A slipway for the sailing school",
]


def drawn(lines):
    return ["  " * line.depth + ("# " if line.is_subheading else "") + line.full_text for line in lines]


def block(line):
    label = parse_label(line)
    if label is None:
        return SectionBlock(kind="paragraph", text=line)
    return SectionBlock(kind="list_item", label=label.raw.strip(), text=line[label.end :].strip())


def lines_of(text, blocks, clauses=(), tables=()):
    """The lines of a decision in a paper that has some blocks."""
    pack = AgendaPack(
        source={"sha256": "0" * 64},
        minutes=[{"items": [{"resolutions": [{"text": text}], "tables": tables}]}],
        sections=[{"kind": "minutes", "blocks": blocks}],
    )
    return printed_lines(pack.minutes[0].decisions()[0], text, clauses)


@pytest.mark.parametrize(
    "expected",
    [
        HARBOUR_PLAN,
        ["1. Mend the pier.", "  (a) Paint it.", "    i) Use red.", "2. Let it."],
        ["(h) Mend the pier.", "(i) Paint it.", "(j) Let it."],  # a letter, not a numeral
        ["A) Mend the pier.", "b) Paint it.", "c. Let it."],  # slips of style
        ["1. Mend the pier.", "  a. Paint it."],
        ["That:", "# Capital", "(a) Mend the pier.", "# Revenue", "(b) Let it.", "In addition:", "(c) Sell it."],
        ["(a) Mend the pier.", "  It has leaked for years.", "(b) Let it."],
        ["Cabinet agrees to", "(a) mend the pier."],  # a first line is no subheading
        ["Mend the pier.", "The Clerk will arrange it.", "(a) Ask for prices."],  # nor is a sentence
        ["that the pier be mended; and", "that it be let."],
    ],
)
def test_a_text_is_cut_where_its_blocks_start(expected):
    printed = [line.lstrip("# ") for line in expected]
    lines = lines_of(" ".join(printed), list(map(block, printed)))
    assert drawn(lines) == expected


@pytest.mark.parametrize(
    ("text", "blocks"),
    [
        ("that the pier be let.", ["RESOLVED that", "the pier be let."]),
        ("Write to the Harbour Master.", ["Write to the", "Harbour Master."]),
        ("that the Harbour Plan be adopted.", ["Members met.", "Harbour Plan", "that the Harbour Plan be adopted."]),
        ("that option (b) be chosen.", ["(b) Sell the pier."]),
    ],
)
def test_a_sentence_is_not_cut(text, blocks):
    assert drawn(lines_of(text, list(map(block, blocks)))) == [text]


def test_a_paragraph_starts_a_line_after_a_cue_that_the_text_lacks():
    blocks = ["Mend the pier.", "FURTHER RESOLVED", "That the quay be let for a year."]
    assert drawn(lines_of(f"{blocks[0]} {blocks[2]}", list(map(block, blocks)))) == blocks[::2]


@pytest.mark.parametrize(
    "restore",
    [
        lambda pack: pack,
        lambda pack: AgendaPack.from_json(pack.to_json()),
        lambda pack: pickle.loads(pickle.dumps(pack)),
        copy.deepcopy,
    ],
)
def test_a_decision_has_its_lines_however_its_pack_was_made(restore):
    (decision,) = restore(debate.pack()).minutes[0].item(75).resolutions
    for record in (decision, pickle.loads(pickle.dumps(decision, protocol=0))):
        lines = decision_outline(record).lines
        assert drawn(lines) == HARBOUR_PLAN
        assert " ".join(line.full_text for line in lines) == decision.text


def test_a_decision_without_its_pack_has_its_clauses_and_bullets():
    clauses = [{"label": "a", "text": "the pier be let; and"}, {"label": "b", "text": "we buy • oars • sails"}]
    decision = Resolution(text="that (a) the pier be let; and (b) we buy • oars • sails", clauses=clauses)
    assert drawn(decision_outline(decision).lines) == [
        "that",
        "(a) the pier be let; and",
        "(b) we buy",
        "  • oars",
        "  • sails",
    ]


def test_a_subheading_after_a_lead_in_starts_a_line():
    blocks = [{"kind": "heading", "text": "Capital"}, {"kind": "list_item", "label": "1.", "text": "Mend the pier."}]
    recommendation = Recommendation(lead_in="Cabinet is asked to agree:", text="Capital 1. Mend the pier.")
    pack = AgendaPack(
        source={"sha256": "0" * 64},
        reports=[Report(recommendations=[recommendation])],
        sections=[{"kind": "report", "blocks": blocks}],
    )
    lines = recommendation_outline(pack.reports[0].recommendations[0]).lines
    assert drawn(lines) == ["Cabinet is asked to agree:", "# Capital", "1. Mend the pier."]


def test_blocks_that_are_side_by_side_share_a_line():
    cells = [("To pay:", 50, 10), ("Clerk", 50, 30), ("£200", 200, 30), ("Mower", 50, 50), ("£90", 200, 50)]
    blocks = [
        {"kind": "paragraph", "text": text, "where": [{"page": 1, "bbox": (x, y, x + 60, y + 12)}]}
        for text, x, y in cells
    ]
    decision = Resolution(text="To pay: Clerk £200 Mower £90", where=[{"page": 1}])
    pack = AgendaPack(
        source={"sha256": "0" * 64},
        minutes=[{"items": [{"resolutions": [decision]}]}],
        sections=[{"kind": "minutes", "blocks": blocks}],
    )
    assert drawn(decision_outline(pack.minutes[0].decisions()[0]).lines) == ["To pay:", "Clerk £200", "Mower £90"]


def test_a_copy_of_a_pack_shares_its_records():
    assert debate.pack().model_copy().minutes[0] is debate.pack().minutes[0]


def test_one_line_of_an_amendment_starts_at_its_first_change():
    lines = split_lines("To buy • oars • sails • rope")
    assert gist(lines, "To buy • oars • flags • rope") == "… • sails • rope"
    assert gist(lines, "To sell the boat") == gist(lines) == "To buy • oars • sails • rope"


def test_a_sum_in_the_middle_of_a_row_is_no_label():
    rows = ["To pay:", "101 317.00 Mower", "102 6.80 Stamps"]
    clauses = [("317.00", "Mower 102"), ("6.80", "Stamps")]
    assert drawn(lines_of(" ".join(rows), [{"kind": "paragraph", "text": row} for row in rows], clauses)) == rows


def test_a_clause_with_two_decimals_starts_a_line_where_its_block_does():
    clauses = [("2.10", "Mend the pier."), ("2.11", "Let it.")]
    blocks = [{"kind": "list_item", "label": label, "text": text} for label, text in clauses]
    lines = lines_of("2.10 Mend the pier. 2.11 Let it.", blocks, clauses)
    assert [line.label for line in lines] == ["2.10", "2.11"]


@pytest.mark.parametrize(
    ("expected", "blocks"),
    [
        (  # notes in a margin come between the blocks, and one is a word of the text too
            ["Mend the pier.", "Let the quay.", "Paint the hut; Clerk to ask."],
            ["Mend the pier.", "Clerk", "Chair", "Let the quay.", "Paint the hut; Clerk to ask."],
        ),
        (["These were agreed", "Mower", "Stamps"], ["These were agreed:", "Mower", "Stamps"]),
        (  # the text lacks some struck words
            ["That the north pier be let for a year.", "That the quay be mended before the winter."],
            ["That the north pier be sold let for a year.", "That the quay be mended before the winter."],
        ),
        (["Mend the pier.", "Let it."], ["Mend the pier.", "Sell it.", "Mend the pier.", "Let it.", "Let it."]),
        (["That it be sold. Let it."], ["Mend the pier.", "Let it."]),  # it is not printed
    ],
)
def test_a_text_is_cut_although_it_differs_from_its_blocks(expected, blocks):
    assert drawn(lines_of(" ".join(expected), list(map(block, blocks)))) == expected


def test_each_row_of_a_table_starts_a_line():
    table = {"kind": "table", "table": {"columns": ["Payee", "Sum"], "rows": [["Mower", "£90"], ["Stamps", "£6"]]}}
    expected = ["To pay:", "Payee Sum", "Mower £90", "Stamps £6"]
    assert drawn(lines_of(" ".join(expected), [block("To pay:"), table])) == expected


def test_payments_that_were_read_from_one_paragraph_have_a_line_each():
    expected = ["To pay the Clerk and these: Payee Sum", "Mower 90.00 :", "Stamps 6.80", "Total 96.80"]
    table = {"columns": ["Payee", "Sum"], "rows": [["Clerk", ""], ["Mower", "90.00"], ["Stamps", "6.80"]]}
    text = " ".join(expected)
    assert drawn(lines_of(text, [block(text)], tables=[table])) == expected


def test_an_edited_decision_is_not_cut_where_its_old_lines_started():
    (decision,) = debate.item(75).resolutions
    edited = decision.model_copy(update={"text": "X" + decision.text[1:].replace("•", "-"), "clauses": ()})
    assert len(decision_outline(edited).lines) == 1


def test_a_record_pickled_alone_has_only_the_text_of_its_minute():
    (decision,) = debate.item(75).resolutions
    assert b"regatta" not in pickle.dumps(decision)
    assert b"regatta" in pickle.dumps(debate.pack().minutes[0])


def test_a_pickled_recommendation_has_only_the_text_of_its_pages():
    texts = [("Cabinet is asked to mend the pier.", 1), ("It should then be let.", 1), ("The regatta is in May.", 2)]
    blocks = [{"kind": "paragraph", "text": text, "where": [{"page": page}]} for text, page in texts]
    recommendation = Recommendation(text=f"{texts[0][0]} {texts[1][0]}", where=[{"page": 1}])
    pack = AgendaPack(
        source={"sha256": "0" * 64},
        reports=[Report(recommendations=[recommendation], where=[{"page": 1}, {"page": 2}])],
        sections=[{"kind": "report", "blocks": blocks, "first_page": 1, "last_page": 2}],
    )
    pickled = pickle.dumps(pack.reports[0].recommendations[0])
    assert b"regatta" not in pickled
    assert len(recommendation_outline(pickle.loads(pickled)).lines) == 2
