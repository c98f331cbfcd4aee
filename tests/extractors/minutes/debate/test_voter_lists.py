# ruff: noqa: E501  (one example per line)
"""Lists of voters that are set in columns, or follow a sentence."""

import io

import pytest
from reportlab.pdfgen.canvas import Canvas

import agendaparse
from tests.extractors.minutes.debate.build import AMENDMENT, MOTION, motions_of, summary, typed_minute

AYES = ["Alder", "Ash", "Beech, A", "Beech, D", "Box", "Cedar", "Elm", "Fir", "Hazel", "Holly", "Larch"]
NOES = ["Maple", "Oak", "Pine", "Rowan", "South", "Teak", "Thorn", "Willow", "Yew"]


def columns(names, count=4, label="Councillors", title=""):
    height = -(-len(names) // count)
    rows = [[(160 + 95 * at, title + name) for at, name in enumerate(names[row::height])] for row in range(height)]
    return [[(72, label), *rows[0]], *rows[1:]]


def printed(*lines, present=(*AYES, *NOES)):
    """Parse a PDF with a motion and then some lines. A line is a text, or a list of left edges and texts."""
    head = ["#HARNWELL CITY COUNCIL", "", "Minutes of the meeting of the Council held on 4 June 2030", ""]
    attendance = ["Present:", "", *columns(present), ""] if present else []
    item = ["#1. Apologies", "", "None.", "", "#2. Pier", "", MOTION.strip(), "", "A named vote was taken.", ""]
    canvas = Canvas(file := io.BytesIO(), pagesize=(595, 842))
    for number, line in enumerate([*head, *attendance, *item, *lines]):
        if number and number % 52 == 0:
            canvas.showPage()
        for left, text in [(72, line)] if isinstance(line, str) else line:
            canvas.setFont("Helvetica-Bold" if text.startswith("#") else "Helvetica", 10)
            canvas.drawString(left, 780 - 14 * (number % 52), text.lstrip("#"))
    canvas.save()
    return agendaparse.parse(file.getvalue())


def voters(motion):
    return [sorted(person.name for person in side.people) for side in (motion.vote.ayes, motion.vote.noes)]


LAYOUTS = {
    "four columns": ["For (11):", "", *columns(AYES), "", "Against (9):", "", *columns(NOES)],
    "two columns": ["For (11):", "", *columns(AYES, 2), "", "Against (9):", "", *columns(NOES, 2)],
    "one column": ["For (11):", *columns(AYES, 1), "", "Against (9):", *columns(NOES, 1)],
    "no gaps": ["#For", *columns(AYES, label=""), "#Against", *columns(NOES, label="")],
    "sides in the margin": [*columns(AYES, label="For (11):"), "", *columns(NOES, label="Against (9):")],
    "titles": ["Those in favour:", *columns(AYES, title="Cllr ", label=""), "", "Those against:", *columns(NOES, title="Cllr ", label="")],
    "sentences": ["It was put to the vote with 11 Members voting in favour as follows: -", "", *columns(AYES), "And 9 Members voting against: -", "", *columns(NOES)],
    "overleaf": [*[""] * 28, "For (11):", "", *columns(AYES), "", "Against (9):", "", *columns(NOES)],
}  # fmt: skip


@pytest.mark.parametrize("layout", LAYOUTS)
def test_every_voter_is_read_and_none_owns_an_action(layout):
    pack = printed(*LAYOUTS[layout], "", "The motion was carried.")
    (motion,) = pack.minutes[0].items[-1].motions
    assert voters(motion) == [AYES, NOES]
    assert motion.outcome == "carried"
    assert not pack.minutes[0].actions()
    assert not [note for note in pack.diagnostics if note.code.startswith("vote")]


def test_a_title_shows_that_surnames_are_voters_without_an_attendance_list():
    pack = printed("For:", "", *columns(AYES), "", "Against:", "", *columns(NOES), present=())
    assert voters(pack.minutes[0].items[-1].motions[0]) == [AYES, NOES]


def test_places_in_columns_are_no_voters():
    places = ["Mill Lane", "High Street", "The Quay", "Weir Road"]
    pack = printed("For:", "", *columns(places, 2, label=""), "", "The motion was carried.")
    assert pack.minutes[0].items[-1].motions[0].vote is None


@pytest.mark.parametrize("below", [["", "#Harbour Dues"], ["", "#3. Harbour Dues"], ["Motion Carried"]])
def test_the_line_below_a_list_is_no_voter(below):
    pack = printed("For:", *columns(AYES), "", "Against:", *columns(NOES), *below, "", "The report was read.")
    assert voters(pack.minutes[0].items[1].motions[0]) == [AYES, NOES]


def test_a_list_that_is_short_of_its_count_has_a_warning():
    pack = printed("For (12):", *columns(AYES), "", "Against (9):", *columns(NOES))
    assert "vote-count-mismatch" in {note.code for note in pack.diagnostics}


@pytest.mark.parametrize(
    ("ayes", "noes"),
    [
        ("It was put to the vote with 3 Members voting in favour as follows:-", "And 2 Members voting against:-"),
        ("On a recorded vote, the motion was supported by these three councillors:", "Against:"),
        ("A named vote was requested, and the Members who were in favour are listed below.", "Those against were:"),
        ("The Chair called the roll, and three members voted for the motion, namely", "Against (2)"),
        ("For (3):", "The Clerk then recorded the votes of the two Members who opposed it:"),
    ],
)
def test_names_follow_any_sentence_that_introduces_them(ayes, noes):
    (motion,) = motions_of(MOTION, f"{ayes}\nCouncillors Ash, Elm and Yew\n{noes}\nCouncillors Fir and Oak\nCARRIED")
    assert voters(motion) == [["Ash", "Elm", "Yew"], ["Fir", "Oak"]]
    assert motion.outcome == "carried"


@pytest.mark.parametrize(
    "sentence",
    [
        "Before the vote, these Members spoke against the plan:",
        "The request for a named vote was supported by the following Members:",
        "The following Members stood in support of a recorded vote:",
        "The vote found Members in favour, opposed or abstaining, whose names are below:",
        "The scheme is supported by the ward members:",
    ],
)
def test_names_after_another_sentence_are_no_voters(sentence):
    (motion,) = motions_of(MOTION, f"{sentence}\nCouncillors Ash, Elm and Yew\nThe motion was carried.")
    assert motion.vote is None or voters(motion) == [[], []]


@pytest.mark.parametrize(
    ("text", "is_warned"),
    [
        ("It was put to the vote with 3 Members voting in favour as follows:\n(see the list)\nAgainst (1): Cllr Oak", True),
        ("For (3): Cllrs Ash, Elm and Yew\nAgainst (2)", True),
        ("For (3)\nAgainst (2): Cllrs Fir and Oak", False),
    ],
)  # fmt: skip
def test_a_side_whose_names_are_missing_has_a_warning(text, is_warned):
    assert ("vote-count-mismatch" in typed_minute(MOTION + text)[1]) == is_warned


def test_the_title_of_a_law_names_no_amendment():
    vote = "Under the Harbours (Amendment) (England) Regulations 2014 the motion was put to the vote and carried."
    found = motions_of(MOTION, AMENDMENT, "The amendment was lost.", vote)
    assert list(map(summary, found)) == ["original Ash carried", "amendment Fir lost"]


@pytest.mark.parametrize("name", ["Tom Northern", "Kit South", "Pat Homes"])
@pytest.mark.parametrize("at", [1, 6])
def test_an_attendee_whose_surname_is_a_word_is_read_like_the_others(name, at):
    names = ["Ann Ash", "Bo Elm", "Cy Yew", "Di Fir", "Ed Oak", "Fay Lime", "Gil Box", "Ivy Alder", "Jo Birch"]
    names.insert(at, name)
    assert sorted(entry.name for entry in printed(present=names).minutes[0].attendance) == sorted(names)


@pytest.mark.parametrize("other", ["Legal Services", "Town Centre", "Harbour Trust", "Not Present"])
def test_other_words_among_the_attendees_are_nobody(other):
    names = ["Ann Ash", "Bo Elm", "Cy Yew", "Di Fir", "Ed Oak", "Fay Lime", other, "Gil Box", "Ivy Alder", "Jo Birch"]
    assert other not in [entry.name for entry in printed(present=names).minutes[0].attendance]


def test_surnames_that_typed_columns_run_together_are_separated():
    item, _ = typed_minute(f"{MOTION}For (4):\nAsh Elm Pine\nTeak\nAgainst:\nFir Oak")
    assert voters(item.motions[0]) == [["Ash", "Elm", "Pine", "Teak"], ["Fir", "Oak"]]


@pytest.mark.parametrize("noes", [[(72, "Against:"), (160, "Nil")], [(72, "Against:"), (160, "Councillors:"), (255, "None")]])  # fmt: skip
def test_nil_beside_a_side_is_its_count(noes):
    item = printed(*columns(AYES, label="For:"), "", noes, "", "The motion was carried.").minutes[0].items[-1]
    assert voters(item.motions[0]) == [AYES, []]
    assert item.motions[0].vote.noes.count == 0
    assert all(text in " ".join(paragraph.text for paragraph in item.paragraphs) for _, text in noes)


def test_no_above_a_column_of_numbers_starts_no_vote():
    header = [(72, "No"), (120, "Name"), (255, "Address of Premises"), (400, "Hours of Opening")]
    row = [(72, "1"), (120, "Quay Cafe"), (255, "4 Weir Road"), (400, "From 9am to 5pm")]
    item = printed("The motion was carried.", "", header, "", row).minutes[0].items[-1]
    assert not [paragraph for paragraph in item.paragraphs if ";" in paragraph.text]


def test_the_marks_of_a_grid_that_has_lost_its_columns_join_no_list():
    head = "Harnwell City Council\nMinutes of the meeting of the Council held on 4 June 2030\n\n1. Pier\n"
    grid = "Member\n\nFor\n\nAnn Ash\nX\n\nBo Elm\n\nX\n\nCy Oak\n\nX\n\nDi Yew\n\nThe motion was carried.\n"
    (motion,) = agendaparse.parse_text(f"{head}{MOTION}\n{grid}\n2. Lamps\nNoted.\n").minutes[0].items[0].motions
    assert motion.outcome == "carried"
    assert motion.vote is None
