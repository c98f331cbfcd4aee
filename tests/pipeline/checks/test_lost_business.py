"""Printed business that is in no record gives a warning, which a correction or a model's answer clears."""

import pytest

import agendaparse
from agendaparse.corrections.apply import correct
from agendaparse.corrections.saved import Change
from agendaparse.models import MinuteItem, Minutes, Section, SectionBlock, Table, Where
from agendaparse.pipeline.checks.completeness.actions import check_actions
from agendaparse.pipeline.checks.completeness.decisions import check_decisions
from agendaparse.pipeline.checks.completeness.headings import check_headings
from agendaparse.pipeline.checks.completeness.listed_applications import check_listed_applications
from agendaparse.pipeline.checks.minutes import check_minutes
from tests.model_reader.samples import parse as parse_with_answer


def line(text, left=72, kind="paragraph"):
    return SectionBlock(kind=kind, text=text, where=(Where(page=2, bbox=(left, 100, left + 50, 112)),))


def table(*rows, title=None):
    header, *cells = (tuple(row.split("|")) for row in rows)
    return SectionBlock(
        kind="table", table=Table(title=title, columns=header, rows=tuple(cells)), where=(Where(page=2),)
    )


def lost_actions(blocks, *actions):
    minutes = Minutes.model_validate({"items": [{"actions": [{"text": text} for text in actions]}]})
    return list(check_actions(minutes, blocks))


@pytest.mark.parametrize(
    ("blocks", "first", "count"),
    [
        ([table("No|Task agreed|Person assigned", "1|Mend the stile|AA", "2|Oil the gate|BE")], "Mend the stile", 2),
        ([table("Action by|Action", "Ann Ash and Bo Elm|Oil it", "Action by|Action by")], "Oil it", 1),
        ([table("Who|What", "Ann Mend the stile|", "Bo|")], "Ann Mend the stile", 1),
        ([table("Action|Who|Status", "Mend the stile|AA|Asked for a price", "Oil the gate|BE|")], "Oil the gate", 1),
        (
            [line("Action list"), table("Action|Who|Update", "Mend the stile|AA|Now done", "Oil the gate|BE|No oil")],
            "Oil the gate",
            1,
        ),
        ([line("Action points"), line("Clerk to write."), line("It rained."), line("AA to go.")], "Clerk to write.", 1),
        ([line("Actions"), line("The Clerk and Bo agreed to go.")], "The Clerk and Bo agreed to go.", 1),
        ([line("Actions"), line("Ask a firm to dig", kind="list_item")], "Ask a firm to dig", 1),
        ([line("Actions"), line("Clerk to write."), line("Plan to dig", kind="heading")], "Clerk to write.", 1),
        ([line("Action", 500), line("We agreed to dig."), line("Clerk", 490), line("Ann to ask", 490)], "Clerk", 2),
    ],
)
def test_actions_that_were_not_read_are_quoted_and_cited(blocks, first, count):
    (warning,) = lost_actions(blocks)
    assert (warning.code, warning.severity, warning.where[0].page) == ("action-unclaimed", "warning", 2)
    assert warning.message.startswith(f"“{first}”")
    assert warning.counts == {"cues": count, "found": 0}


@pytest.mark.parametrize(
    "blocks",
    [
        [table("Application|Action", "Mill Farm|No comment made")],
        [table("Allotment|Owner", "Plot 4|Ann Ash")],
        [table("What|Who|Amount", "New gate|Fences Ltd|£40")],
        [line("Actions from the last meeting"), *[table("Action|Who", "Mend the stile|AA")] * 2],
        [line("Action", 500), line("We agreed to dig."), line("£40.00", 490), line("Cllr Ash, Chair", 490)],
        [table("From whom|Subject|Action", "County|Road closure|No action")],
        [table("Sent by|Subject|Action taken", "County|Road closure|Put on the website")],
        [line("Action log"), line("The Clerk spoke to the log.")],
        [line("Action log"), SectionBlock(kind="list_item", label="4.1", text="The Clerk spoke to the log.")],
        [line("Actions"), line("Nothing to report.")],
        [table("Action|Who", "Mend the stile|AA", title="Actions from the last meeting")],
        [table("The Clerk told the meeting what had been done about the pier|Who", "It still leaks|AA")],
        [line("Action plan for the park"), line("It is to be printed.")],
    ],
)
def test_other_tables_and_empty_columns_hold_no_actions(blocks):
    assert lost_actions(blocks) == []


@pytest.mark.parametrize(("owner", "is_lost"), [("Ann", False), ("Zoe", True)])
def test_a_list_is_not_lost_if_each_of_its_sentences_gave_an_action(owner, is_lost):
    paper = MINUTES.format(f"Clerk to write.\n\n## 3. Action points\n\n{owner} to dig.")
    assert ("action-unclaimed" in agendaparse.parse(paper.encode()).quality.reasons) == is_lost


def test_a_list_that_the_profile_ignores_gives_no_warning(tmp_path):
    paper = MINUTES.format("Questions and actions\n\nZoe to dig.").encode()
    profile = tmp_path / "elmbury.toml"
    profile.write_text('[ignore]\nheadings = ["Questions and actions"]\n', encoding="utf-8")
    assert "action-unclaimed" in agendaparse.parse(paper).quality.reasons
    assert "action-unclaimed" not in agendaparse.parse(paper, profile=profile).quality.reasons


def test_a_summary_may_reword_the_actions_that_were_read():
    summary = [table("Action|Who", "Mend the stile|AA", "Oil the gate|BE", "Cut the hedge|CO")]
    assert lost_actions(summary, "AA to see to the stile", "BE to see to the gate") == []
    (warning,) = lost_actions(summary, "Mend the stile")
    assert warning.message.startswith("“Oil the gate”")


def test_an_action_in_a_column_may_take_two_blocks():
    column = [line("Action", 500), *(line(text, 490) for text in ("AA", "AA to dig", "BE", "BE to sow"))]
    assert lost_actions(column, "AA to dig", "BE to sow") == []
    assert len(lost_actions(column, "AA to dig")) == 1


@pytest.mark.parametrize(
    ("text", "titles", "count"),
    [("A.O.B.", [], 1), ("AOCB:", [], 1), ("Any other business", [], 1), ("AOB", ["AOB"], 0), ("AOB was long", [], 0)],
)
def test_other_business_that_is_no_item(text, titles, count):
    items = [MinuteItem(title=title) for title in ("Pier", *titles)]
    found = check_headings(items, [line("Pier"), line(text)], "minutes")
    assert [warning.severity for warning in found] == ["warning"] * count


def test_other_business_may_be_a_lettered_part_of_an_item():
    part = SectionBlock(kind="list_item", label="(c)", text="Any other business")
    assert list(check_headings([MinuteItem(title="Pier")], [line("Pier"), part], "minutes")) == []


def test_two_numbers_are_no_series():
    minutes = Minutes(items=tuple(MinuteItem(number=f"31/0{number}", title="Pier") for number in (5, 6)))
    blocks = tuple(line(f"31/0{number}. Pier") for number in (4, 5, 6))
    assert check_minutes([minutes], [Section(kind="minutes", blocks=blocks)]) == []


@pytest.mark.parametrize(
    ("pattern", "printed", "lost"),
    [
        ("31/0{}", [4, 5, 6, 7], [4]),
        ("FC {}/31", [5, 6, 7, 8], [8]),
        ("31/0{}", [5, 4, 6, 7], []),  # matters arising from the last meeting's final minute
        ("31/0{}", [2, 5, 6, 7], []),
        ("{}", [4, 5, 6, 7, 8], []),
    ],
)
def test_a_number_beyond_either_end_of_the_series(pattern, printed, lost):
    minutes = Minutes(items=tuple(MinuteItem(number=pattern.format(number), title="Pier") for number in (5, 6, 7)))
    blocks = tuple(line(f"{pattern.format(number)}. Pier") for number in printed)
    found = check_minutes([minutes], [Section(kind="minutes", blocks=blocks)])
    assert [(warning.code, warning.message.partition(" has")[0]) for warning in found] == [
        ("heading-unclaimed", f"“{pattern.format(number)}. Pier”") for number in lost
    ]


@pytest.mark.parametrize(
    ("text", "is_lost"),
    [
        ("AB declared an interest and left.", True),
        ("Ann again declared a personal interest.", True),
        ("Norman declared an interest.", True),
        ("None declared an interest.", False),
        ("Having declared an interest, she left.", False),
        ("She declared an interest in May.", False),
        ("No Councillor declared an interest.", False),
        ("Nobody declared an interest.", False),
    ],
)
def test_an_interest_of_somebody_without_a_title(text, is_lost):
    item = {"title": "Pier", "paragraphs": [{"text": "It leaks."}, {"text": text, "where": [{"page": 3}]}]}
    found = check_decisions(Minutes.model_validate({"items": [item]}), ())
    assert [(f"“{text}”" in warning.message, warning.where[0].page) for warning in found] == [(True, 3)] * is_lost


MINUTES = """# Elmbury Town Council

Minutes of the meeting held on 4 March 2031

Present: Councillors Ann Ash (Chair), Bo Elm and Cy Fir

## 1. Minutes

RESOLVED that the minutes of the last meeting be signed.

## 2. Repairs

{}
"""
OPENING = [{"number": "@1^1. Minutes", "title": "@Minutes^1. Minutes"}]
REPAIRS = {"number": "@2^2. Repairs", "title": "@Repairs"}
TASKS = ["Mend the stile", "Oil the gate", "Cut the hedge"]
UNREAD_TABLE = "| Tasks for the spring | Whose name is on it, and who helps |\n| --- | --- |\n" + "".join(
    f"| {task} | Bo Elm |\n" for task in TASKS
)


def with_actions(pack, tasks):
    place = {"path": "minutes[0].items[1].actions", "record": {"number": "2", "title": "Repairs"}}
    return correct(pack, [Change(action="add", value={"text": task}, **place) for task in tasks])


def test_corrections_clear_the_warning_only_when_little_is_left():
    pack = agendaparse.parse(MINUTES.format(UNREAD_TABLE).encode())
    assert pack.quality.reasons == ("action-unclaimed",)
    (warning,) = (note for note in with_actions(pack, TASKS[:1]).diagnostics if note.severity == "warning")
    assert warning.message.startswith("“Oil the gate”")
    assert not with_actions(pack, TASKS).needs_review


def test_a_models_answer_clears_the_warning(tmp_path):
    actions = [{"text": f"@{task}"} for task in TASKS]
    items = [*OPENING, REPAIRS | {"actions": actions}]
    pack = parse_with_answer(MINUTES.format(UNREAD_TABLE), {"kind": "minutes", "items": items}, tmp_path)
    assert [action.text for action in pack.minutes[0].items[1].actions] == TASKS
    assert "action-unclaimed" not in pack.quality.reasons


@pytest.mark.parametrize(
    ("text", "code", "records"),
    [
        (
            "## 3. Action points\n\nZoe to dig.",
            "action-unclaimed",
            {"number": "@3^3. Act", "title": "@Action points", "actions": [{"text": "@Zoe to dig."}]},
        ),
        (
            "AB declared a personal interest and left.",
            "declaration-unclaimed",
            {"declarations": [{"name": "@AB", "interest": "@personal interest"}]},
        ),
        (
            "## 3. Planning\n\nTwo storey side extension for the new owners of Fernlea",
            "application-unclaimed",
            {
                "number": "@3^3. Plan",
                "title": "@Planning",
                "applications": [{"site": "@Fernlea"}],
            },
        ),
        ("The new crest was adopted.", "decision-unclaimed", {"narrative_decisions": ["@The new crest was adopted."]}),
        ("It leaks.\n\naob\n\nIt rusts.", "heading-unclaimed", {"title": "@aob"}),
    ],
)
def test_a_models_answer_clears_each_kind_of_warning(text, code, records, tmp_path):
    paper = MINUTES.format(text)
    assert agendaparse.parse(paper.encode()).quality.reasons == (code,)
    items = [REPAIRS, records] if "title" in records else [REPAIRS | records]
    assert parse_with_answer(paper, {"kind": "minutes", "items": OPENING + items}, tmp_path).quality.reasons == ()


def talk(subject, sentences):
    return " ".join(f"The {subject} by {subject} {n} leaks on {subject} {n} at {subject}." for n in range(sentences))


def with_text_above_the_attendance(text):
    return MINUTES.format(talk("ladder", 60)).replace("Present:", f"{text}\n\nPresent:").encode()


@pytest.mark.parametrize(
    ("text", "reasons"),
    [(talk("pump", 12), ("unclaimed-text",)), (talk("pump", 6), ()), (talk("pump", 12).title(), ())],
    ids=["prose", "little", "no prose"],
)
def test_a_hundred_words_of_prose_in_no_record(text, reasons):
    pack = agendaparse.parse(with_text_above_the_attendance(text))
    assert "unclaimed-text" in [note.code for note in pack.diagnostics]
    assert pack.quality.reasons == reasons


def test_a_models_item_that_holds_the_text_clears_the_warning(tmp_path):
    paper = with_text_above_the_attendance(f"Pumps\n\n{talk('pump', 12)}").decode()
    assert agendaparse.parse(paper.encode()).quality.reasons == ("unclaimed-text",)
    answer = {"kind": "minutes", "items": [{"title": "@Pumps"}, *OPENING, REPAIRS]}
    assert parse_with_answer(paper, answer, tmp_path).quality.reasons == ()


@pytest.mark.parametrize(("text", "flagged"), [(talk("pump", 12), False), ("It was late.", True)], ids=["all", "other"])
def test_a_correction_that_holds_the_text_clears_the_warning(text, flagged):
    pack = agendaparse.parse(with_text_above_the_attendance(talk("pump", 12)))
    item = {"title": "Pumps", "paragraphs": [{"text": text}]}
    change = Change(action="add", path="minutes[0].items", value=item, record={"date": "2031-03-04"})
    assert correct(pack, [change]).quality.reasons == ("unclaimed-text",) * flagged


def test_a_correction_that_leaves_a_hundred_words_does_not_clear_the_warning():
    pack = agendaparse.parse(with_text_above_the_attendance(f"{talk('pump', 12)}\n\n{talk('well', 12)}"))
    item = {"title": "Pumps", "paragraphs": [{"text": talk("pump", 12)}]}
    change = Change(action="add", path="minutes[0].items", value=item, record={"date": "2031-03-04"})
    assert correct(pack, [change]).quality.reasons == ("unclaimed-text",)


@pytest.mark.parametrize(
    ("first", "count"), [("31/00412/DD", 1), ("31/00412/DD CT.40/G", 1), ("31/00412/DD noted", 0), ("28/0931", 0)]
)
def test_a_reference_on_a_line_of_its_own_is_an_entry_whatever_the_works(first, count):
    blocks = [line(first), line("Certificate for the use of a barn")]
    assert len(list(check_listed_applications(Minutes(council="Elmbury Parish Council"), blocks))) == count
