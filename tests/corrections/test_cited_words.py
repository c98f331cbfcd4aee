"""A correction changes the words that its record cites and no others. What it cannot change gets a note."""

import json
from functools import cache

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.corrections import correct
from agendaparse.corrections.full_text.header import corrected_entries
from agendaparse.corrections.full_text.misreadings import missing_words, replaced, replacements_in
from tests.corrections.changes import PAPER, change, corrected, deleted
from tests.split import joining

FORMATS = [joining.pdf, joining.word, joining.markdown]
TITLE = "Harbour Plan for the North Quay"
MINUTES = (
    "# CABINET", "Minutes of the meeting held on 2 April 2035", "Present: Councillors Ash (Chair), Elm and Oak",
    "# 1. Harbour Plan", "Harbour Plan meetings were held, as the county's Harbour Plan requires.",
    "Councillor Ash moved, seconded by Councillor Elm, that the pier be let.", "The motion was carried.",
    "# 2. Fees", "RESOLVED that: (a) the fees rise by £2; and (b) the dues be reviewed in May.",
    "# 3. Date of the next meeting", "The Cabinet meets next in June.",
)  # fmt: skip
REPORT = (
    "# Orlemoor District Council", "Report to: Cabinet", "Date: 2 April 2035", f"Title: {TITLE}",
    "Report of: Harbour Mastcr", "Key decision: Yes",
    "# 1. Recommendation", "1.1 That the plan be approved.",
    "# 2. Background", f"2.1 {TITLE} is the name that the Harbour Mastcr chose.",
    "# Background papers", TITLE,
)  # fmt: skip
CLAUSES = "that: (a) the fees rise by £2; and (b) the dues be reviewed in May."


@cache
def parsed(write, lines):
    return agendaparse.parse(write(list(lines)), ocr=False)


def notes(pack):
    """The last word of each block that has a note, and the note."""
    blocks = (block for section in pack.sections for block in section.blocks if block.correction_note)
    return [(block.full_text.split()[-1], block.correction_note) for block in blocks]


@pytest.mark.parametrize("write", FORMATS)
def test_the_title_of_a_minute_changes_only_its_heading(write):
    before = parsed(write, MINUTES)
    after = corrected(before, "minutes[0].items[0].title", "Harbour Programme")
    assert after.sections[0].text == before.sections[0].text.replace("Harbour Plan", "Harbour Programme", 1)
    assert (after.minutes[0].items[0].paragraphs, notes(after)) == (before.minutes[0].items[0].paragraphs, [])


@pytest.mark.parametrize("write", FORMATS)
@pytest.mark.parametrize(
    ("field", "label", "read", "value"),
    [
        ("title", "Title", TITLE, TITLE.replace("Plan", "Programme")),
        ("author", "Report of", "Harbour Mastcr", "Harbour Master"),
        ("key_decision", "Key decision", "Yes", False),
    ],
)
def test_a_field_of_a_report_changes_only_its_title_block(write, field, label, read, value):
    before = parsed(write, REPORT)
    after = corrected(before, f"reports[0].{field}", value)
    words = value or "No"
    assert (after.sections[0].text, notes(after)) == (before.sections[0].text.replace(read, words, 1), [])
    header = {**before.reports[0].header, label: words}
    assert after.reports[0].model_dump() == before.reports[0].model_dump() | {field: value, "header": header}


def test_a_title_that_is_not_printed_above_the_text_is_noted():
    before = parsed(joining.word, REPORT)
    report = before.reports[0].model_copy(update={"title": "Harbour Mastcr chose"})
    after = corrected(before.model_copy(update={"reports": (report,)}), "reports[0].title", "Harbour Master chose")
    assert after.sections[0].text == before.sections[0].text
    assert [note for _, note in notes(after)] == ["[Correction: title: Harbour Master chose]"]


@pytest.mark.parametrize(
    ("texts", "expected"),
    [
        (["See the Pier Plan below.", "Pier Plan"], ["See the Pier Plan below.", "Pier Plans"]),
        (["Item 4 Pier Plan for decision"], ["Item 4 Pier Plans for decision"]),
        (["Subject Pier Plan", "Pier Plan"], ["Subject Pier Plans", "Pier Plan"]),
    ],
)
def test_a_mention_in_a_sentence_is_no_heading(texts, expected):
    by_path = {(index,): text for index, text in enumerate(texts)}
    found = list(replacements_in(by_path, "Pier Plan", "Pier Plans", is_heading=True))
    assert [replaced(text, [one for one in found if one.steps == path]) for path, text in by_path.items()] == expected


def test_a_sentence_that_two_records_may_cite_stays_and_has_a_note():
    words = "that £412 be spent on the old pier in May."
    before = parsed(joining.word, (*MINUTES[:4], f"The officer proposed {words}", f"RESOLVED {words}"))
    after = corrected(before, "minutes[0].items[0].resolutions[0].text", words.replace("412", "472"))
    assert after.sections[0].text == before.sections[0].text
    assert after.minutes[0].items[0].paragraphs == before.minutes[0].items[0].paragraphs
    assert after.sections[0].blocks[-1].correction_note == "[Correction: text: that £472 be spent …]"


@pytest.mark.parametrize("write", FORMATS)
@pytest.mark.parametrize(
    ("path", "value", "note"),
    [
        ("items[1].resolutions[0].text", f"{CLAUSES} (c) the ferry be sold.", "text: … (c) the ferry be sold."),
        ("items[0].motions[0].outcome", "lost", "outcome: lost"),
        ("items[0].motions[0].proposer", {"name": "Elm"}, "proposer: Elm"),
        ("items[0].motions[0].seconder", None, "seconder: none"),
        ("attendance[2].status", "apologies", "Oak, status: apologies"),
        ("date", "2035-04-03", "date: 3 April 2035"),
    ],
)
def test_a_value_that_replaces_no_words_is_noted_in_markdown_and_chunks(write, path, value, note):
    before = parsed(write, MINUTES)
    after = corrected(before, f"minutes[0].{path}", value)
    assert after.sections[0].text == before.sections[0].text
    assert [text for _, text in notes(after)] == [f"[Correction: {note}]"]
    assert note in after.to_markdown()
    assert [chunk.text.count(note) for chunk in after.chunks() if note in chunk.text] == [1]


@pytest.mark.parametrize("write", FORMATS)
def test_a_note_is_on_the_block_that_its_record_ends_in(write):
    after = corrected(parsed(write, MINUTES), "minutes[0].attendance[2].status", "apologies")
    assert [word for word, _ in notes(after)] == ["Oak"]


@pytest.mark.parametrize(
    ("record", "expected"),
    [
        (
            {"text": "that the ferry be sold."},
            [("May.", "[Correction: added to resolutions: that the ferry be sold.]")],
        ),
        ({"text": "the dues be reviewed", "kind": "recommended"}, []),
    ],
)
def test_an_added_record_is_noted_unless_it_is_printed(record, expected):
    added = change(
        "add", "minutes[0].items[1].resolutions", record={"number": "2", "title": "Fees"}, value=record, read=[CLAUSES]
    )
    assert notes(correct(parsed(joining.word, MINUTES), [added])) == expected


def test_a_meeting_that_is_added_has_no_note():
    result = correct(parsed(joining.word, REPORT), [change("correct", "meeting", value={"council": "Orle Council"})])
    assert (result.meeting.council, notes(result)) == ("Orle Council", [])


def test_no_note_puts_the_words_of_a_private_minute_on_a_public_block():
    pack = parsed(joining.word, MINUTES)
    (minutes,) = pack.minutes
    items = [item.model_copy(update={"exempt": True}) for item in minutes.items]
    pack = pack.model_copy(update={"minutes": (minutes.model_copy(update={"items": tuple(items)}),)})
    assert notes(corrected(pack, "minutes[0].items[0].motions[0].outcome", "lost")) == []
    assert notes(deleted(pack, "minutes[0].items[0].motions[0]")) == []


def test_no_note_puts_the_words_of_a_private_report_on_a_public_block():
    pack = parsed(joining.word, REPORT)
    pack = pack.model_copy(update={"reports": (pack.reports[0].model_copy(update={"in_exempt_section": True}),)})
    assert notes(corrected(pack, "reports[0].author", "Ann Ash")) == []


def test_a_decision_that_is_added_to_a_partly_private_minute_is_noted_in_the_private_part():
    pack = parsed(joining.word, MINUTES)
    blocks = [block.model_copy(update={"exempt": "seconded" in block.text}) for block in pack.sections[0].blocks]
    pack = pack.model_copy(update={"sections": (pack.sections[0].model_copy(update={"blocks": tuple(blocks)}),)})
    minute = {"number": "1", "title": "Harbour Plan"}
    added = change("add", "minutes[0].items[0].resolutions", record=minute, value={"text": "to sue Mr Fir"}, read=[])
    assert [word for word, _ in notes(correct(pack, [added]))] == ["let."]


@pytest.mark.parametrize(
    ("minute", "expected"),
    [
        ({"number": "4", "title": "Grievance"}, [("Oak", "[Correction: minute added: 4]")]),
        ({"title": "Grievance"}, [("Oak", "[Correction: minute added]")]),
        ({"title": "The dues be reviewed"}, []),
    ],
)
def test_an_added_minute_that_is_not_printed_is_noted_without_its_words(minute, expected):
    added = change("add", "minutes[0].items", record={"date": "2035-04-02"}, value=minute)
    assert notes(correct(parsed(joining.word, MINUTES), [added])) == expected


@pytest.mark.parametrize(
    ("title", "expected"), [("The lamps", ["[Correction: added to agenda: The lamps]"]), ("Village Hall", [])]
)
def test_an_added_agenda_item_is_noted_unless_it_is_printed(title, expected):
    result = correct(agendaparse.parse(PAPER), [change("add", "agenda", value={"title": title})])
    assert (len(result.agenda), [note for _, note in notes(result)]) == (3, expected)


@pytest.mark.parametrize("write", FORMATS)
@pytest.mark.parametrize(
    ("path", "word", "note"),
    [
        ("attendance[1]", "Oak", "attendance: Elm"),
        ("items[0].motions[0]", "let.", "motions: that the pier be let."),
        ("items[1].resolutions[0]", "May.", "resolutions: that: (a) the fees rise by £2; and …"),
        ("items[1]", "Fees", "items: Fees"),
    ],
)
def test_a_deleted_record_stays_in_the_text_and_has_a_note(write, path, word, note):
    before = parsed(write, MINUTES)
    after = deleted(before, f"minutes[0].{path}")
    assert (after.sections[0].text, notes(after)) == (
        before.sections[0].text,
        [(word, f"[Correction: deleted from {note}]")],
    )


@pytest.mark.parametrize("write", FORMATS)
def test_a_minute_has_its_own_notes_until_it_is_edited(write):
    pack = corrected(parsed(write, MINUTES), "minutes[0].items[0].motions[0].outcome", "lost")
    for (minutes,) in (pack.minutes, m.AgendaPack.from_json(pack.to_json()).minutes):
        parts = (minutes, *minutes.items, minutes.items[0].model_copy(update={"motions": ()}))
        assert [part.to_markdown().count("outcome: lost") for part in parts] == [1, 1, 0, 0, 0]


@pytest.mark.parametrize(
    ("read", "value", "expected"),
    [
        ("that the pier be let. The lamps are lit.", "that the pier be let.", ""),
        ("that the pier be let.", "that the pier be let. The lamps are lit.", ""),
        ("that the pier be let.", "that the pier not be let.", "… the pier not be let."),
        ("the pier", "the old quay", "the old quay"),
        ("the pier dues 2035/36", "the pier dues 2035/36 again", "… 2035/36 again"),
    ],
)
def test_a_note_has_only_what_the_text_lacks(read, value, expected):
    assert missing_words(["Resolved that the pier be let.", "The lamps are lit."], read, value) == expected


@pytest.mark.parametrize(
    ("header", "field", "read", "value", "expected"),
    [
        ({"KEY DECISION?": "Yes, over £1m"}, "key_decision", True, False, {"KEY DECISION?": "No, over £1m"}),
        ({"Key decision": "Yes / No", "Urgent": "No"}, "key_decision", None, True, {"Key decision": "Yes"}),
        ({"Key decision": "No"}, "key_decision", None, False, {}),
        (
            {"Meeting": "Cabinet, 2nd April 2035"},
            "date",
            "2035-04-02",
            "2035-05-03",
            {"Meeting": "Cabinet, 3 May 2035"},
        ),
        ({"Date": "2 April 2035", "Meeting": "3 May 2035"}, "date", "2035-04-02", "2035-05-03", {}),
        (
            {"Title": "Cabinet seats", "Report to": "Cabinet"},
            "committee",
            "Cabinet",
            "Council",
            {"Report to": "Council"},
        ),
        ({"Title": "Cabinet seats"}, "committee", "Cabinet", "Council", {}),
        ({"Report of": "Ann Ash", "Lead officer": "Bo Elm"}, "author", "Ann Ash", "Bo Elm", {}),
        ({"Report of": "Ann Ash, Clerk"}, "author", "Ann Ash, Clerk", "Ann Ash", {}),
    ],
)
def test_the_header_follows_the_field_that_was_read_from_it(header, field, read, value, expected):
    assert corrected_entries(header, field, read, value) == expected


@pytest.mark.parametrize("is_merged", [False, True])
def test_a_result_that_0_24_corrected_has_the_corrected_figures(is_merged):
    text = "\n\n".join(REPORT[:-2]) + "\n\n| Work | Cost |\n| --- | --- |\n| Lamps | £12 |\n| Moorings | £310 |\n"
    data = json.loads(agendaparse.parse_text(text).to_json()) | {"schema_version": "1.15"}
    table = data["reports"][0]["tables"][0]
    path = f"reports[{int(is_merged)}].tables[0].rows"
    data["source"]["files"] = [dict(data["source"])] if is_merged else []
    data["corrections"] = [
        {"action": "correct", "path": path, "read": json.dumps(table["rows"]), "where": table["where"]}
    ]
    table["rows"][1][1] = "£319"
    pack = m.AgendaPack.from_json(json.dumps(data))
    assert [figure.pounds for figure in pack.figures()] == [12, 319]
    assert pack.reports[0].tables[0].rows[1] == ("Moorings", "£319")
    assert m.AgendaPack.from_json(pack.to_json()) == pack
