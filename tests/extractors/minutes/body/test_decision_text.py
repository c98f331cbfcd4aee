"""A decision starts and ends where a reader would quote it."""

from dataclasses import replace

import pytest

import agendaparse
from agendaparse.document import Style
from agendaparse.extractors.minutes.body.wrapped_lines import join_wrapped_lines
from tests.extractors.minutes.build import block

START = "Minutes of the Council held on 7 May 2030\nPresent: Cllrs Ash and Elm\n11. APOLOGIES\nNone.\n12. HARBOUR\n"
GRANT = "to ask the harbour trust for a grant"
RUST = "The railings had rusted through."


def parse(text):
    return agendaparse.parse_text(f"{START}{text}\n13. DUES\nNone.".replace("\n", "\n\n"))


def decisions(text):
    return [decision.text for decision in parse(text).minutes[0].decisions()]


@pytest.mark.parametrize("indent", ["", "   "])
@pytest.mark.parametrize(("first", "second", "stop"), [("a)", "b)", ""), ("(i)", "(ii)", ""), ("•", "•", ".")])
def test_the_next_point_is_left_out(indent, first, second, stop):
    text = f"{first} {RUST}\n{indent}It was resolved {GRANT}{stop}\n{second} The regatta has no date yet."
    assert decisions(text) == [GRANT + stop]


@pytest.mark.parametrize(
    ("label", "wording"),
    [
        ("•", "to buy:\n• paint\n• rope"),
        ("•", "to buy the following stores.\n• Paint\n• Rope"),
        ("•", f"{GRANT}.\n      • Paint\n      • Rope"),
        ("a)", "that:\na) paint be bought.\nb) rope be bought."),
    ],
)
@pytest.mark.parametrize("indent", ["", "   "])
def test_its_own_list_is_kept(label, wording, indent):
    assert decisions(f"{label} {RUST}\n{indent}It was resolved {wording}") == [" ".join(wording.split())]


def test_its_own_bullets_under_an_earlier_list_without_indents():
    wording = "to buy two things.\n• Paint\n• Rope"
    assert decisions(f"• {RUST}\nRESOLVED {wording}") == [wording.replace("\n", " ")]


def test_its_own_bullets_after_a_second_lead_in():
    wording = "to close the pier to all boats\nTo buy:\n• Paint"
    assert decisions(f"• {RUST}\n    RESOLVED {wording}") == [wording.replace("\n", " ")]


def test_labels_that_a_converter_put_above_their_clauses():
    clauses = "a)\nb)\nc) Notes the survey."
    text = f"Officers advised the Council to:\n{clauses}\nRESOLVED that the Council:\n{clauses}"
    assert decisions(text)[0].endswith("Notes the survey.")


def test_clauses_whose_numbering_was_not_restarted():
    earlier = "Officers had listed the work:\n1) painting, and\n2) new railings."
    wording = "That the Committee for Piers and Harbours\n3) Approves the repairs."
    assert decisions(f"{earlier}\nRESOLVED:\n{wording}") == [wording.replace("\n", " ")]


@pytest.mark.parametrize(("label", "page", "count"), [("b)", 2, 1), ("b)", 1, 2), (None, 2, 2)])
def test_a_list_item_that_a_page_end_cuts(label, page, count):
    above = replace(
        block("- That the list be checked by the"), label=label, pages=(1,), style=Style("Arial", 11, False, False, 0)
    )
    below = replace(above, text="harbour master.", label=None, pages=(page,))
    assert len(join_wrapped_lines([above, below], 500)) == count


@pytest.mark.parametrize(
    ("before", "text", "kind"),
    [
        (f"{RUST} ", "Members had read the grants policy and it was resolved to adopt.", "resolved"),
        (f"{RUST} ", "An invoice for rope had come. It was RESOLVED not to pay.", "resolved"),
        (f"{RUST} ", "Grants Policy - it was resolved to approve and sign.", "resolved"),
        ("", "The trust had approved its accounts and it was resolved to note.", "noted"),
        ("", "To consider the grants policy - it was RESOLVED to adopt.", "resolved"),
        ("", "The premium is £310. The tax on insurance has risen. It was resolved to pay.", "resolved"),
        ("", "The premium is £310. The pier is now covered. The tax has risen. It was resolved to pay.", "resolved"),
        ("", "At 8pm it was resolved to proceed.", "resolved"),
        (f"{RUST}\nRESOLVED ", "to pay.", "resolved"),
        (f"{RUST} It was resolved ", "to pay the smith.", "resolved"),
        ("It was resolved to mend the railings. It was resolved ", "to pay.", "resolved"),
    ],
)
def test_a_verb_keeps_its_subject(before, text, kind):
    pack = parse(before + text)
    decision = pack.minutes[0].items[1].resolutions[-1]
    assert (decision.text, decision.kind) == (text, kind)
    assert [found.message for found in pack.diagnostics if "resolution" in found.message] == []


@pytest.mark.parametrize(
    ("text", "is_deferred"),
    [
        ("The trust had approved a new lease and it was resolved to defer.", True),
        ("The lease had been deferred in April and it was resolved to sign.", False),
    ],
)
def test_only_the_verb_says_whether_the_item_was_deferred(text, is_deferred):
    assert parse(text).minutes[0].items[1].deferred is is_deferred
