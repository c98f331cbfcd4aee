"""`name` and `text` are properties, so they are in neither the JSON nor the frames."""

import pytest

import agendaparse
from agendaparse import Vote
from agendaparse import models as m
from agendaparse.tabular.field_columns import columns_of, one_line


def test_a_member_and_an_attendee_have_a_name():
    person = m.Person(name="Ann Ash", office="Cllr")
    for record in (m.Member(person=person), m.Attendance(person=person, status="present")):
        assert record.name == "Ann Ash"
        assert "name" not in record.model_dump()


def test_the_text_of_a_minute_has_its_paragraphs_with_their_numbers():
    paragraphs = (m.MinuteParagraph(label="4.1", text="The pier leaks."), m.MinuteParagraph(text="Resolved: To wait."))
    assert m.MinuteItem(title="Pier", paragraphs=paragraphs).text == "4.1 The pier leaks.\n\nResolved: To wait."
    assert m.MinuteItem(title="Pier").text == ""


def test_the_text_of_a_report_includes_what_has_a_field_of_its_own():
    paragraph = m.ReportParagraph(number="1.1", text="It needs:", bullets=("planks", "nails"))
    report = m.Report(
        title="Pier",
        executive_summary="The pier leaks.",
        recommendations=(
            m.Recommendation(lead_in="Members are asked to:", text="mend it."),
            m.Recommendation(to="Council", text="that it pay."),
        ),
        reason_for_recommendation="Safety.",
        decision="To mend it in May.",
        content=(m.Part(number="1", heading="Background", paragraphs=(paragraph,)),),
        implications=(m.Implication(kind="Financial", text="None."), m.Implication(kind="Legal", text="None.")),
    )
    assert report.text.split("\n\n") == [
        "Summary\nThe pier leaks.",
        "Recommendation\nMembers are asked to: mend it.",
        "Recommendation to Council\nthat it pay.",
        "Reason\nSafety.",
        "Decision\nTo mend it in May.",
        "1 Background",
        "1.1 It needs:\n• planks\n• nails",
        "Financial\nNone.",
        "Legal\nNone.",
    ]


def test_the_text_of_a_report_does_not_repeat_its_body():
    (report,) = agendaparse.extract_reports(
        text="Report: Pier\nAuthor: Town Clerk\n\n1. Summary\n\n1.1 The pier leaks.\n\n1.2 It is old.\n\n"
        "2. Recommendation\n\n2.1 That it be mended.\n\n3. Financial Implications\n\n3.1 Planks cost £400.\n"
    )
    assert report.executive_summary
    assert report.implications
    assert [report.text.count(word) for word in ("leaks", "mended", "£400")] == [1, 1, 1]


@pytest.mark.parametrize("kind", [m.MinuteItem, m.Report])
def test_the_text_is_no_column(kind):
    assert "text" not in [column.name for column in columns_of(kind)]
    assert "text" not in kind().model_dump()


def test_a_cell_still_gives_the_number_of_an_untitled_minute():
    item = m.MinuteItem(number="4", paragraphs=(m.MinuteParagraph(text="The pier leaks."),))
    assert one_line(item).startswith("number: 4")


def test_an_implication_comes_once_although_only_the_body_has_its_labels():
    opening = "The harbour order gives the council a duty to:"
    paragraphs = (m.ReportParagraph(text=opening), m.ReportParagraph(number="a", text="light the pier."))
    report = m.Report(
        content=(m.Part(heading="Legal", paragraphs=paragraphs),),
        implications=(m.Implication(kind="Legal", text=f"{opening} light the pier."),),
    )
    assert report.text.count("light the pier") == 1


def part(heading, text):
    return m.Part(heading=heading, paragraphs=(m.ReportParagraph(text=text),))


REPEATS = {
    "a summary in the body": ({"executive_summary": "It leaks."}, part("SUMMARY", "It leaks."), 1),
    "another summary": ({"executive_summary": "It leaks."}, part("Finance Summary", "It costs £400."), 1),
    "a reason in the body": ({"reason_for_recommendation": "It leaks."}, part("Rationale", "It leaks."), 1),
    "another reason": ({"reason_for_recommendation": "It leaks."}, part("Reason for urgency", "Winter is near."), 1),
    "the same words elsewhere": ({"reason_for_recommendation": "It leaks."}, part("Risks", "It leaks."), 2),
    "another implication under its heading": (
        {"implications": (m.Implication(kind="Risks", text="It leaks."),)},
        part("Risks", "It may be late."),
        1,
    ),
    "the end of another heading": (
        {"implications": (m.Implication(kind="Resources", text="It leaks."),)},
        part("Water Resources", "It leaks."),
        2,
    ),
}


@pytest.mark.parametrize(("fields", "body", "count"), REPEATS.values(), ids=REPEATS)
def test_text_and_markdown_leave_out_only_what_the_body_repeats(fields, body, count):
    report = m.Report(content=(body,), **fields)
    assert report.text.count("It leaks.") == count
    assert report.to_markdown().count("It leaks.") == count


def test_a_decision_in_the_body_comes_once():
    assert m.Report(decision="To wait.", content=(part("Decision taken", "To wait."),)).text.count("To wait.") == 1


@pytest.mark.parametrize(
    ("sides", "counts"),
    [
        ({"ayes": {"count": 3}, "noes": {"count": 0}}, (3, 0, None)),
        ({"ayes": {"people": [{"name": "Ash"}] * 2}, "noes": {"people": [{"name": "Oak"}]}}, (2, 1, None)),
        ({"ayes": {"count": 5, "people": [{"name": "Ash"}]}, "noes": {"people": [{"name": "Oak"}]}}, (5, None, None)),
        ({"noes": {"people": [{"name": "Oak"}]}}, (None, None, None)),
    ],
)
def test_only_a_roll_call_is_counted_by_its_names(sides, counts):
    assert Vote(**sides).counts == counts


def test_decisions_recommendations_and_clauses_give_their_sums():
    (minutes,) = agendaparse.parse_text(
        "Minutes of the Harbour Committee held on 7 May 2030\nPresent: Cllrs Ash (Chair) and Elm\n4. Pier\nRESOLVED:\n"
        "(a) That £1.2m be spent, with a grant of £250,000.\n(b) That the report be noted.\n"
    ).minutes
    (decision,) = minutes.decisions()
    assert decision.pounds == (1_200_000, 250_000)
    assert [clause.pounds for clause in decision.clauses] == [(1_200_000, 250_000), ()]
    assert "pounds" not in decision.model_dump()
    clause = m.Clause(label="a", text="£40k on planks.")
    asked = m.Recommendation(lead_in="To divide £50,000 as follows:", text="(a) £40k on planks.", clauses=(clause,))
    assert (asked.pounds, clause.pounds) == ((50_000, 40_000), (40_000,))


def attended(*entries):
    attendance = (m.Attendance(person=m.Person(name=name), status=status, role=role) for name, status, role in entries)
    return m.Minutes(attendance=tuple(attendance))


def test_present_leaves_out_visitors_and_absentees():
    minutes = attended(("Ash", "present", None), ("Elm", "apologies", None), ("Oak", "also_present", None))
    assert [entry.name for entry in minutes.present] == ["Ash"]
    assert "Cllr Ash" in minutes.present
    assert "name" in m.Minutes().present.to_frame()


@pytest.mark.parametrize(
    ("entries", "chair"),
    [
        ([("Ash", "present", "vice_chair"), ("Elm", "present", "chair")], "Elm"),
        ([("Ash", "apologies", "chair"), ("Elm", "present", "chair")], "Elm"),
        ([("Ash", "absent", "chair"), ("Elm", "present", "vice_chair")], None),
        ([], None),
    ],
)
def test_the_chair_of_a_meeting_was_there(entries, chair):
    found = attended(*entries).chair
    assert (found and found.name) == chair


def test_the_chair_of_a_membership():
    assert agendaparse.extract_membership(text="Cllr Elm (Vice-Chair), Cllr Ash (Chair)").chair.name == "Ash"
    empty = agendaparse.parse_text("Report: Pier\nAuthor: Town Clerk\n\n1. Summary\n\nIt leaks.")
    assert empty.membership.chair is None
    assert not hasattr(empty.agenda, "chair")


def test_a_pack_gives_the_decisions_of_all_its_minutes():
    sets = [
        {"date": date, "items": [{"number": "4", "resolutions": [{"text": text} for text in texts]}]}
        for date, texts in (
            ("2030-05-07", ["That it be let.", "That it be lit."]),
            ("2030-06-04", ["That it be sold."]),
        )
    ]
    pack = agendaparse.AgendaPack(source={"name": "pack.pdf", "sha256": "0" * 64}, minutes=sets)
    assert [decision.text[-5:] for decision in pack.decisions()] == [" let.", " lit.", "sold."]
    frame = pack.decisions().to_frame(brief=False)
    assert [date.month for date in frame["meeting_date"]] == [5, 5, 6]
    assert pack.model_copy(update={"minutes": ()}).decisions() == ()
