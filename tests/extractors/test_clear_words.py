"""Where the words of a front sheet or of minutes are clear, they decide, whatever the formatting."""

import pytest

import agendaparse
from agendaparse.document import Line
from agendaparse.extractors.minutes.flatten.split_blocks import join_split_blocks
from agendaparse.grammar.meetings.publishers import council_in_letterhead
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import segments_of
from tests.extractors.short_papers import minutes, parse, sheet
from tests.layout.build import run


def parse_with(paper, lines):
    """Parse a short paper with some lines, which have no empty ones between them, in place of its braces."""
    return agendaparse.parse_text(paper.replace("\n", "\n\n").format(lines))


@pytest.mark.parametrize("below", ["Despatched: 24.05.30", "Published 24 May 2030", "Contact: Ida Reed"])
def test_a_venue_needs_no_trailing_spaces(below):
    assert parse_with(sheet("{}"), f"Mill Hall, Quay Street\n{below}").meeting.venue == "Mill Hall, Quay Street"


@pytest.mark.parametrize(
    "lines",
    [
        "Members' briefing at 6.30 pm\nThe meeting starts at 7.00 pm",
        "Site visits: 10.00 am\nMeeting: 7.00 pm",
        "6.30 pm Public Forum\n7.00 pm Council Meeting",
        "Time: 6.45pm for 7pm",
        "Doors open at 6.30 pm and the meeting begins at 7 pm",
        "Time: 7.00 pm (briefing at 6.30 pm)",
        "Briefing at 7 pm",
        "Training Room at 7.00 pm\nPublic speaking starts at 7.15 pm",
    ],
)
def test_the_time_is_that_of_the_meeting(lines):
    assert str(parse(sheet("{}").replace(" at 7.00 pm", "").format(lines)).meeting.time) == "19:00:00"


@pytest.mark.parametrize(
    ("business", "exempt"),
    [
        ("agenda item 3 above", ["3"]),
        ("items 2 and 3", ["2", "3"]),
        ("Appendix B of item 3", []),
        ("any item", []),
        ("all business after item 3", []),
        ("everything except items 1 to 3", []),
    ],
)
def test_an_exclusion_at_the_foot_of_the_agenda(business, exempt):
    pack = parse(f"{sheet('')}\n## Exempt Information\nThat the public be excluded from the meeting for {business}.")
    assert [item.number for item in pack.agenda if item.exempt] == exempt


@pytest.mark.parametrize(
    ("title", "description"),
    [
        ("Pier Lease", "To approve the terms"),
        ("Declarations of Interest", "Any that are new."),
        ("Save The pier", ""),
        ("Questions by Elected Members on notice.", ""),
        ("Cllr Ash To report on the pier", ""),
    ],
)
def test_a_plain_title_before_its_description(title, description):
    item = parse(f"{sheet('')}\n4. {title} {description}").agenda[-1]
    assert (item.title, item.description or "") == (title, description)


def test_a_wrapped_name_of_a_committee_stays_whole():
    paper = sheet("").replace("## Planning Committee", "{}")
    assert parse_with(paper, "Harbours and Coastal\nPolicy Committee").meeting.committee.startswith("Harbours and")


def test_bold_tags_without_other_markup():
    agenda = agendaparse.extract_agenda(text="Agenda\n\n1. <b>Apologies</b>\n\n2. <b>Minutes</b>")
    assert [item.title for item in agenda] == ["Apologies", "Minutes"]


@pytest.mark.parametrize(
    ("lines", "title"),
    [
        ("Budget 2031/32: Harbour Charges (Second Draft)\n", "Budget 2031/32: Harbour Charges (Second Draft)"),
        ("Planning Policy: Local Plan Review\n", "Planning Policy: Local Plan Review"),
        ("Apologies: Flora Boxwood\n", "Apologies"),
        ("Minutes: Approved Unanimously\n", "Minutes"),
        ("Pier Lease\nResolved: That the pier be let.\n", "Pier Lease"),
        ("Pier Lease\nMembers heard that the tenant wished to leave.\n", "Pier Lease"),
    ],
)
def test_the_title_of_a_minute_without_a_heading_mark(lines, title):
    paper = minutes("This was noted.", title="{}").replace("## ", "")
    assert parse_with(paper, lines).minutes[0].items[0].title == title


def test_apologies_directly_below_those_present():
    lines = "Present: Cllr Ash (Chair)\n\nCllrs Elm, Fir and Oak\nApologies for absence were received from Cllr Yew"
    attendance = parse_with(minutes(present="{}"), lines).minutes[0].attendance
    assert [entry.status for entry in attendance] == [*["present"] * 4, "apologies"]


@pytest.mark.parametrize(("weekday", "is_wrong"), [("Tuesday", False), ("Monday", True)])
def test_the_weekday_of_minutes_is_checked(weekday, is_wrong):
    codes = [found.code for found in parse(minutes().replace("4 June", f"{weekday} 4 June")).diagnostics]
    assert ("date-weekday-mismatch" in codes) == is_wrong


@pytest.mark.parametrize(
    ("sentence", "count"),
    [
        ("The Chair said that an interest should be declared before the debate.", 0),
        ("Cllr Ash explained when a pecuniary interest had to be declared.", 0),
        ("Cllr Ash advised that an interest had to be declared by her in item 5 as a trustee.", 1),
        ("Cllr Ash advised that anyone who had declared an interest was to leave.", 0),
        ("Cllr Ash declared an interest, and said that it should be recorded.", 1),
    ],
)
def test_advice_is_no_declaration(sentence, count):
    assert len(parse(minutes(sentence)).minutes[0].items[0].declarations) == count


@pytest.mark.parametrize(
    ("ending", "withdrew"),
    [
        (", and left the room for both items.", [True, True]),
        (". She left the room during each of these items.", [True, True]),
        (". Cllr Ash remained in the room for both.", [False, False]),
        (", an interest in all allotment matters, and left the room.", [None, True]),
        (" and left the room.", [None, True]),
        (" and 7, and left the room for both items.", [None, True]),
    ],
)
def test_leaving_for_several_items(ending, withdrew):
    text = f"Cllr Ash declared an interest in item 5. She also declared an interest in item 6{ending}"
    item = parse(minutes(text, title="Declarations of Interest")).minutes[0].items[0]
    assert [declaration.withdrew for declaration in item.declarations] == withdrew


@pytest.mark.parametrize(
    ("verb", "line", "outcome"),
    [
        ("granted", "REJECTED", "lost"),
        ("granted", "Approved.", "carried"),
        ("refused", "REJECTED", None),
        ("declined", "REJECTED", None),
    ],
)
def test_an_everyday_outcome_on_its_own_line(verb, line, outcome):
    text = f"Cllr Ash proposed, seconded by Cllr Elm, that the application be {verb}.\n{line}"
    assert [motion.outcome for motion in parse(minutes(text)).minutes[0].items[0].motions] == [outcome]


@pytest.mark.parametrize(("below", "y", "count"), [("Hazel.", 114, 1), ("Agreed.", 114, 2), ("Hazel.", 140, 2)])
def test_a_surname_on_a_hanging_line(below, y, count):
    runs = [run("Apologies were received from Cllr Martin"), run(below, x=110, y=y)]
    printed = [make_block([Line(1, segments_of([text]))]) for text in runs]
    assert len(join_split_blocks(printed)) == count


def test_a_council_before_its_address():
    assert council_in_letterhead("Ambry Town Council Guildhall, Quay Street, AM1 2AB") == "Ambry Town Council"
    assert council_in_letterhead("Ambry Town Council Office Repairs") is None


@pytest.mark.parametrize("sentence", ["Attendance fell 10-15% over the year.", "The policy was adopted (30/31)."])
def test_figures_after_an_everyday_word_are_no_vote(sentence):
    assert not parse(minutes(sentence)).minutes[0].items[0].motions


def test_what_a_seconder_accepts_is_no_outcome():
    text = "Cllr Ash moved that it be let. Cllr Elm seconded the motion but accepted the risk.\nThe motion was lost."
    assert [motion.outcome for motion in parse(minutes(text)).minutes[0].items[0].motions] == ["lost"]


def test_the_end_of_a_sentence_gives_no_start_time():
    paper = sheet("Venue: Mill Hall\n{}").replace(" at 7.00 pm", "")
    assert parse_with(paper, "The Mayor will leave the earlier  \nmeeting at 6.30 pm.").meeting.time is None


@pytest.mark.parametrize("put", ["", "A vote was taken."])
@pytest.mark.parametrize(
    ("verb", "result", "expected"),
    [
        ("refused", "The request was turned down by 5 votes to 2.", ("carried", 5, 2)),
        ("declined", "The application was rejected 5-2.", ("carried", 5, 2)),
        ("turned down", "The request was turned down, with 5 votes for and 2 against.", ("carried", 5, 2)),
        ("granted", "The request was turned down by 5 votes to 2.", ("lost", 2, 5)),
        ("refused", "The motion was rejected by 5 votes to 2.", ("lost", 2, 5)),
        ("refused", "This was rejected by 5 votes to 2.", ("lost", 2, 5)),
    ],
)
def test_a_rejected_request_carries_a_motion_to_refuse(verb, put, result, expected):
    text = f"Cllr Ash proposed, seconded by Cllr Elm, that the licence be {verb}. {put} {result}"
    (motion,) = parse(minutes(text)).minutes[0].items[0].motions
    assert (motion.outcome, motion.vote.ayes.count, motion.vote.noes.count) == expected


def test_the_surname_fell_is_no_outcome():
    (motion,) = parse(minutes("Proposed and seconded (Ash, Fell) that fees rise.")).minutes[0].items[0].motions
    assert motion.outcome is None


@pytest.mark.parametrize(
    ("ending", "is_exempt"),
    [
        (" for business which fell within paragraph 3.", True),
        (", as this fell under paragraph 1.", True),
        (" to discuss the tender which was rejected.", True),
        (", but this was rejected.", False),
        (", but the motion fell.", False),
        (", as this fell squarely within paragraph 1.", True),
        (". The motion fell for want of a seconder.", False),
        (". This was rejected after a debate.", False),
        (". On a vote it was rejected.", False),
    ],
)
def test_only_its_own_defeat_cancels_an_exclusion(ending, is_exempt):
    text = f"It was moved that the press and public be excluded{ending}"
    assert parse(minutes(text, title="Exclusion of the Public")).minutes[0].items[1].exempt == is_exempt
