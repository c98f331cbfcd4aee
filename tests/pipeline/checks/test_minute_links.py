"""A diagnostic knows its minute in every format, and after a merge, a correction or a model's reading."""

import pickle
from copy import deepcopy

import pytest

import agendaparse
from agendaparse import AgendaPack, AgendaParseWarning
from agendaparse.corrections import correct
from agendaparse.models import (
    Diagnostic,
    MinuteItem,
    MinuteParagraph,
    Minutes,
    Resolution,
    ResolutionClause,
    SectionBlock,
    Where,
)
from agendaparse.pipeline.checks.completeness.actions import check_actions
from agendaparse.pipeline.checks.completeness.declarations import check_declarers
from agendaparse.pipeline.checks.completeness.headings import check_headings
from agendaparse.pipeline.checks.completeness.series import check_series
from agendaparse.pipeline.checks.minute_finder import MinuteFinder, linked_by_place
from tests.corrections.changes import change
from tests.model_reader import samples
from tests.pipeline.checks.warned_minutes import FORMATS, MISCOUNT, in_format, marked, minutes_text

MISMATCH = "vote-count-mismatch"
PLAIN = "RESOLVED that the pier be let."
CONFLICT = "Councillor Elm moved that the pier be let.\nThe motion was carried by 1 vote to 4."
CASES = {
    "a count": (MISMATCH, {}),
    "an outcome": ("vote-outcome-mismatch", {"body": CONFLICT}),
    "a decision": ("value-implausible", {"body": "RESOLVED to paint the door of the"}),
    "a seconder": (
        "value-implausible",
        {"body": "Councillor Elm moved, seconded by Councillor Elm, that the pier be let."},
    ),
    "a mover": ("mover-not-present", {"body": f"Councillor Larch moved that the pier be let.\n{PLAIN}"}),
    "too many votes": ("attendance-unaccounted", {"body": CONFLICT.replace("1 vote", "9 votes")}),
    "a payment": (
        "payments-unclaimed",
        {"title": "Payments", "body": "The clerk has paid £120.00 to Quay Supplies and also £45.50 for the hall."},
    ),
    "an application": (
        "application-unclaimed",
        {"title": "Planning Applications", "body": "Single storey rear extension and new porch"},
    ),
    "a total": (
        "payments-total-mismatch",
        {"title": "Payments", "body": "Quay Supplies £120.00\nHall hire £45.50\nNet Loft £10.00\nTotal £200.00"},
    ),
    "a missed minute": (
        "minute-number-gap",
        {"body": "13 boats are now moored there, and the slip is open.", "next": "14. Lido"},
    ),
}


def parse(text, suffix="docx", **options):
    return agendaparse.parse(in_format(text, suffix), name=f"minutes.{suffix}", **options)


@pytest.mark.parametrize("suffix", FORMATS)
@pytest.mark.parametrize("case", CASES)
def test_a_warning_is_linked_to_its_minute_alone(case, suffix):
    code, parts = CASES[case]
    text = minutes_text(**{name: value for name, value in parts.items() if name != "next"})
    pack = parse(text.replace("13. Lido", parts.get("next", "13. Lido")), suffix)
    assert (5, "12", code) in marked(pack)
    assert {number for _, number, _ in marked(pack)} == {"12"}
    assert marked(AgendaPack.from_json(pack.to_json())) == marked(pack)


@pytest.mark.parametrize("suffix", FORMATS)
def test_a_warning_about_the_whole_paper_has_no_minute(suffix):
    pack = parse(minutes_text(PLAIN).replace(" held on 7 May 2031", ""), suffix)
    assert (pack.quality.reasons, marked(pack)) == (("field-missing",), [])


@pytest.mark.parametrize("suffix", FORMATS)
@pytest.mark.parametrize(("body", "code"), [(MISCOUNT, MISMATCH), (CONFLICT, "vote-outcome-mismatch")])
def test_two_sets_of_minutes_have_the_same_numbers(suffix, body, code):
    pack = parse(minutes_text(PLAIN) + "\nThe meeting closed at 8 pm.\n" + minutes_text(body, month="June"), suffix)
    assert (len(pack.minutes), marked(pack)[0]) == (2, (6, "12", code))
    assert {(month, number) for month, number, _ in marked(pack)} == {(6, "12")}


def test_one_minute_is_asked_for_by_number_or_as_an_item():
    minutes = pickle.loads(pickle.dumps(agendaparse.extract_minutes(text=minutes_text())[0]))
    (found,) = minutes.diagnostics_for("12.")
    assert (found.code, found.minute_number, found.minute_title) == (MISMATCH, "12", "Pier")
    assert minutes.diagnostics_for(minutes.items[1]) == (found,)
    assert minutes.diagnostics_for(13) == ()
    with pytest.raises(ValueError, match="no item 14"):
        minutes.diagnostics_for(14)
    with pytest.warns(AgendaParseWarning, match="in no pack"):
        Minutes.model_validate_json(minutes.model_dump_json()).diagnostics_for(12)


def test_a_copy_without_the_warning_leaves_the_original_alone():
    pack = parse(minutes_text())
    assert marked(pack.model_copy(update={"diagnostics": ()})) == []
    assert marked(pack) == [(5, "12", MISMATCH)]


def test_a_pack_without_its_minutes_has_no_links():
    pack = parse(minutes_text(), parts=["reports"])
    assert [(found.code, found.item_index) for found in pack.diagnostics] == [(MISMATCH, None)]


@pytest.mark.parametrize("order", [1, -1])
def test_merged_files(order):
    files = [in_format(minutes_text(PLAIN), "docx"), in_format(minutes_text(month="June"), "html")]
    assert marked(agendaparse.parse(files[::order])) == [(6, "12", MISMATCH)]


def test_the_warning_of_a_copy_that_is_dropped_marks_nothing():
    pack = agendaparse.parse([in_format(minutes_text(), "docx"), in_format(minutes_text(), "html")])
    assert [found.code for found in pack.diagnostics].count(MISMATCH) == 2
    assert marked(pack) == [(5, "12", MISMATCH)]


def strike(number, title, index):
    return change("strike", f"minutes[0].items[{index}]", record={"number": number, "title": title})


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ([strike("11", "Moorings", 0)], ["12"]),
        ([strike("12", "Pier", 1)], []),
        ([change("add", "minutes[0].items", value={"number": "10", "title": "Apologies"})], ["12"]),
    ],
)
@pytest.mark.parametrize("body", [MISCOUNT, CONFLICT], ids=["from a check", "from the extractor"])
def test_corrections_that_move_a_minute(body, changes, expected):
    corrected = correct(parse(minutes_text(body)), changes)
    assert len(corrected.corrections) == 1
    assert sorted({number for _, number, _ in marked(corrected)}) == expected


def test_an_outdated_correction_marks_its_minute():
    outdated = change(
        "correct", "minutes[0].items[2].title", read="Lidos", value="The Lido", record={"number": "13", "title": "Lido"}
    )
    corrected = correct(parse(minutes_text(PLAIN)), [strike("11", "Moorings", 0), outdated])
    assert marked(corrected) == [(5, "13", "correction-outdated")]


@pytest.mark.parametrize("suffix", ["md", "html"])
@pytest.mark.parametrize(
    ("field", "value", "code"),
    [("outcome", "lost", "model-contradicted"), ("seconder", "@Elm^Elm moved", "value-implausible")],
)
def test_a_model_finds_a_minute_that_the_rules_missed(tmp_path, suffix, field, value, code):
    paper = samples.MINUTES.replace("## 2.", "We then came to the subject of the gate, which sticks.\n\n## 2.")
    answer = deepcopy(samples.MINUTES_ANSWER)
    answer["items"][1]["motions"][0] |= {field: value, "mover": "@Fir^Elm moved" if field == "outcome" else value}
    answer["items"].insert(1, {"title": "@the subject of the gate"})
    file = in_format(paper.replace("## ", "").replace("# ", "").replace("\n\n", "\n"), suffix)
    pack = agendaparse.parse(file, name=f"minutes.{suffix}", model=samples.Scripted(answer), answers=tmp_path)
    assert len(pack.minutes[0].items) == 4
    assert (3, "2", code) in marked(pack)
    assert {number for _, number, _ in marked(pack)} == {"2"}


def test_a_disagreement_follows_its_minute(tmp_path):
    paper = samples.MINUTES.replace("## 2.", "We then came to the subject of the gate, which sticks.\n\n## 2.")
    answer = deepcopy(samples.MINUTES_ANSWER)
    answer["items"][1]["motions"][0] |= {"mover": "@Fir^Elm moved", "seconder": "@Elm^Elm moved"}
    answer["items"].insert(1, {"title": "@the subject of the gate"})
    assert marked(samples.parse(paper, answer, tmp_path)) == [(3, "2", "model-disagrees")]


def test_the_checks_of_printed_blocks_find_their_minute_without_places():
    lost = "that the slip be cleaned."
    clauses = (ResolutionClause(label="a", text="that the pier be let;"),)
    decision = Resolution(text="(a) that the pier be let;", clauses=clauses)
    tasks = [f"The Clerk to write to tenant {number}." for number in range(3)]
    printed = [(None, "Pier"), ("(a)", clauses[0].text), ("(b)", lost), (None, "Action points")]
    blocks = [SectionBlock(kind="paragraph", label=label, text=text) for label, text in printed]
    blocks += [SectionBlock(kind="paragraph", text=task) for task in tasks]
    items = [
        MinuteItem(title="Apologies"),
        MinuteItem(
            title="Pier", paragraphs=(MinuteParagraph(text=f"{decision.text} (b) {lost}"),), resolutions=(decision,)
        ),
        MinuteItem(title="Action points", paragraphs=tuple(MinuteParagraph(text=task) for task in tasks)),
    ]
    found = [*check_series([decision], blocks, [], items), *check_actions(Minutes(items=items), blocks)]
    assert [(each.code, each.item_index) for each in found] == [("decision-unclaimed", 1), ("action-unclaimed", 2)]


def test_a_missed_heading_marks_the_minute_that_took_its_text():
    titles = ("APOLOGIES", "MOORINGS", "THE PIER", "THE LIDO")
    blocks = [SectionBlock(kind="heading", level=2, label=f"{at}.", text=title) for at, title in enumerate(titles, 1)]
    items = [
        MinuteItem(number="1", title=titles[0]),
        MinuteItem(number="2", title=titles[1], paragraphs=(MinuteParagraph(label="3.", text=titles[2]),)),
        MinuteItem(number="4", title=titles[3]),
    ]
    assert [found.item_index for found in check_headings(items, blocks, "minutes")] == [1]


def test_a_member_without_a_declaration_marks_the_minute_that_names_them():
    named = (MinuteParagraph(text="Councillor Oak declared an interest in the pier."),)
    items = [MinuteItem(title="Apologies"), MinuteItem(title="Declarations of Interest", paragraphs=named)]
    assert [found.item_index for found in check_declarers(Minutes(items=items))] == [1]


def test_a_text_that_two_minutes_have_is_placed_by_its_order():
    texts = ["Pier", "It was noted.", "Lido", "It was noted."]
    blocks = [SectionBlock(kind="paragraph", text=text) for text in texts]
    items = [MinuteItem(title=title, paragraphs=(MinuteParagraph(text=texts[1]),)) for title in texts[::2]]
    finder = MinuteFinder(items, blocks)
    assert [finder.index_of(block.text, block) for block in blocks] == [0, 0, 1, 1]
    assert (finder.index_of(texts[1]), finder.index_of("Signed")) == (None, None)
    assert MinuteFinder(items, [blocks[1], *blocks]).index_of(texts[1], blocks[3]) is None


@pytest.mark.parametrize(
    ("code", "top", "bottom", "expected"),
    [("picture-not-read", 320, 380, 1), ("picture-not-read", 150, 380, None), ("minute-items-empty", 320, 380, None)],
)
def test_a_warning_about_a_place_inside_a_minute(code, top, bottom, expected):
    items = [MinuteItem(where=(Where(page=1, bbox=(70, start, 300, start + 190)),)) for start in (100, 300)]
    found = Diagnostic(code=code, message="Look.", where=(Where(page=1, bbox=(60, top, 500, bottom)),))
    assert next(linked_by_place([found], [Minutes(items=items)])).item_index == expected


def test_a_place_in_two_minutes_is_linked_to_neither():
    items = [MinuteItem(where=(Where(lines=lines),)) for lines in ((3, 8), (8, 12))]
    found = [
        Diagnostic(code="decision-unclaimed", message="Look.", where=(Where(lines=(line, line)),)) for line in (7, 8)
    ]
    assert [linked.item_index for linked in linked_by_place(found, [Minutes(items=items)])] == [0, None]
