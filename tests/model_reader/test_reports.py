"""What a model is shown of a long report, and what is taken from its answer."""

import datetime as dt
import io

import pikepdf
import pytest

import agendaparse
from agendaparse.document import Block
from agendaparse.model_reader import excerpts
from agendaparse.model_reader.requests import paper_question
from agendaparse.model_reader.text import NumberedEntry
from tests.model_reader.samples import Scripted, parse
from tests.readers.small_pdf import make_pdf

HEAD = "Report to: Cabinet\n\nDate: 4 March 2031\n\nSubject: Works\n\nIt then goes to the Court on 9 April 2031.\n\n"
ASKED = "## Recommendations\n\nThat the pier be let.\n"
NARRATIVE = "The harbour has been managed by the council for many years, and its costs have risen."
UNFAMILIAR = f"{HEAD}## Summary\n\n{NARRATIVE}\n\n## Our wishes\n\n"


def block(line):
    """A line with a "#" is bold, and a "|" follows its number."""
    label, _, words = line.lstrip("#").rpartition("|")
    return Block("paragraph", words, label or None, bold=line.startswith("#"))


def question(heading, *after, clauses=12):
    """A report with one line on each page. The heading is on page 5."""
    lines = [*["Text."] * 4, heading, *(f"2.{n}|Agree fee {n}." for n in range(1, clauses + 1)), *after, *["Text."] * 9]
    blocks = enumerate(map(block, lines), 1)
    entries = [NumberedEntry(number, one.full_text, number, block=one) for number, one in blocks]
    return paper_question("0" * 20, 0, range(1, len(lines) + 1), entries, excerpt=True)


@pytest.mark.parametrize(
    ("heading", "after", "is_end"),
    [
        ("#2.|Recommendations", ["#3.|The quay"], True),
        ("2.|Recommendations", ["3.|The quay"], True),
        ("#Harbour Recommendations", ["#Background"], True),
        ("#Cabinet is asked to:", ["#Legal implications"], True),
        ("Recommendation: That Cabinet", ["Background"], True),
        ("#Recommendations", ["#The quay", f"1.|{NARRATIVE}"], True),
        ("#Recommendations", ["#The quay", f"1.|Agree that {NARRATIVE}"], False),
        ("#Recommendations", ["#Finance"], False),
        ("#Recommendations", ["Reason"], False),
        ("#2.|Recommendations", ["#2.1|Fees"], False),
        ("2.|Recommendations", ["3.|Agree the fares."], False),
    ],
)
def test_the_recommendations_are_shown_up_to_the_next_section(heading, after, is_end):
    asked = question(heading, *after)
    assert all(f"fee {number}." in asked.requests[0].text for number in range(1, 13))
    assert (asked.entries[-2].number in asked.left_out) is is_end
    assert "cuts them short" not in asked.requests[0].prompt


def test_a_request_says_that_it_cuts_the_recommendations(monkeypatch):
    monkeypatch.setattr(excerpts, "MAX_RECOMMENDATION_CHARS", 100)
    (request,) = question("#2.|Recommendations", "#3.|The quay").requests
    assert "cuts them short" in request.prompt
    assert "fee 12." not in request.text


def long_report(count):
    clauses = "".join(f"2.{n} That the fee of berth {n} be set. {NARRATIVE * 9}\n\n" for n in range(1, count + 1))
    body = "".join(f"## {n}. Quay\n\n{NARRATIVE * 30}\n\n" for n in range(3, 20))
    return f"{HEAD}## 2. Recommendations\n\n{clauses}{body}The wall is sound.\n"


def test_a_span_over_text_that_was_not_shown_is_not_taken(tmp_path):
    answer = {"kind": "report", "committee": "@Court", "recommendations": ["@2.1 That the fee ... @The wall is sound."]}
    (report,) = parse(long_report(2), answer, tmp_path).reports
    (found,) = report.recommendations
    assert (len(found.clauses), "Quay" in found.text, report.committee) == (2, False, "Court")


def test_a_span_that_ends_where_the_request_cut_it_is_not_taken(tmp_path, monkeypatch):
    monkeypatch.setattr(excerpts, "MAX_RECOMMENDATION_CHARS", 100)

    def model(request):
        first, *_, last = (line for line in request.text.splitlines() if "That the fee" in line)
        return {"kind": "report", "recommendations": [f"{first[:24]} ... {last.split()[0]} its costs have risen."]}

    assert len(parse(long_report(20), model, tmp_path).reports[0].recommendations[0].clauses) == 20


@pytest.mark.parametrize(
    ("fields", "title"),
    [
        ({"title": "@the pier"}, "the pier"),
        ({"title": ""}, "Works"),
        ({"title": "@the pier", "recommendations": []}, "Works"),
        ({"title": "@the pier", "recommendations": ["[3] invented words"]}, "Works"),
        ({"title": "@the pier", "contacts": [{"name": "[3] Zed Yew"}, {"name": "[3] Al Elm"}]}, "Works"),
    ],
    ids=["left out", "a denial", "denied", "invented", "mostly invented"],
)
def test_the_title_block_is_taken_without_the_recommendations(tmp_path, fields, title):
    (report,) = parse(HEAD + ASKED, {"kind": "report", **fields}, tmp_path).reports
    assert (report.title, report.recommendations[0].text) == (title, "That the pier be let.")


def test_other_words_are_no_further_committee(tmp_path):
    answer = {"kind": "report", "also_considered_by": [{"body": "@That the pier be let"}]}
    assert parse(HEAD + ASKED, answer, tmp_path).reports[0].also_considered_by == ()


def test_an_answer_gives_further_committees_but_not_its_own(tmp_path):
    others = [{"body": "@Cabinet", "date": "@4 March 2031"}, {"body": "@Court", "date": "@9 April 2031"}]
    (report,) = parse(HEAD + ASKED, {"kind": "report", "also_considered_by": others}, tmp_path).reports
    assert [(other.body, other.date) for other in report.also_considered_by] == [("Court", dt.date(2031, 4, 9))]


@pytest.mark.parametrize(
    ("between", "first"),
    [
        ("Table 1: Fees\n\n| Berth | Fee |\n|-|-|\n| 1. Inner | 12 |\n| 2. Outer | 10 |", "Sell the pier."),
        ("### Boats", "Sell the pier."),
        ("(a) by June;\n\n(b) for cash.", "Sell the pier. (a) by June; (b) for cash."),
        (
            "| (a) | £40 | being its price. |\n|-|-|-|\n| (b) | £4 | being the fee. |",
            "Sell the pier. (a) £40 being its price. (b) £4 being the fee.",
        ),
        ("| (a) | by June |\n|-|-|\n| (b) | for cash |", "Sell the pier. (a) by June (b) for cash"),
        ("| Berth | Holder |\n|-|-|\n| Inner | Harbour master |", "Sell the pier."),
    ],
    ids=["a table", "a subheading", "lesser clauses", "clauses in a table", "without stops", "a table of words"],
)
def test_a_span_has_only_its_clauses(tmp_path, between, first):
    paper = f"{UNFAMILIAR}1. Sell the pier.\n\n{between}\n\n2. Buy a boat."
    answer = {"kind": "report", "recommendations": ["@1. Sell the ... @a boat."]}
    (found,) = parse(paper, answer, tmp_path).reports[0].recommendations
    assert [clause.text for clause in found.clauses] == [first, "Buy a boat."]


def test_a_span_has_no_references_from_a_side_column(tmp_path):
    rows = "| Wish | Paragraph |\n|-|-|\n| A. Sell the pier. | 3.1 |\n| B. Buy a boat. | 4.2 |"
    answer = {"kind": "report", "recommendations": ["@A. Sell the ... @4.2"]}
    (found,) = parse(UNFAMILIAR + rows, answer, tmp_path).reports[0].recommendations
    assert found.text == "A. Sell the pier. B. Buy a boat."


def test_the_verbs_of_lead_ins_stay_if_both_readers_have_the_same_clauses(tmp_path):
    lists = "That Cabinet approves:\n\n1. Fees.\n\n2. Fares.\n\nThat Cabinet notes:\n\n3. Risks.\n\n4. Plans."
    answer = {"kind": "report", "recommendations": ["@1. Fees ... @Fares.", "@3. Risks ... @Plans."]}
    found = parse(f"{HEAD}## Recommendations\n\n{lists}", answer, tmp_path).reports[0].recommendations
    assert "notes: 3." in " ".join(one.full_text for one in found)


def test_a_report_takes_no_field_from_the_title_of_its_file(tmp_path):
    lines = ["Subject: Works", "Report of: Town Clerk", "Recommendation: That the pier be let."]
    pdf = make_pdf(b"BT /F1 11 Tf 60 700 Td 40 TL %s ET" % " ".join(f"({line}) '" for line in lines).encode())
    with pikepdf.open(io.BytesIO(pdf)) as document:
        document.docinfo["/Title"] = "Template of the Audit Committee"
        document.save(titled := io.BytesIO())
    model = Scripted({"kind": "report", "committee": "@Audit Committee"})
    assert agendaparse.parse(titled.getvalue(), model=model, answers=tmp_path).reports[0].committee is None
    assert "Audit Committee" in model.requests[0].text
