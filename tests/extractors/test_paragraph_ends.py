"""A paragraph ends at the same place without its full stop. "¶" marks that end, and " / " another line break."""

import pytest

from agendaparse import parse_text
from tests.invariance.typed_papers import paper_with
from tests.invariance.wrapping import READERS, facts

PRESENT = "Present: Cllr. Ash (Chairman) / Cllrs. Elm, Oak and Pine / "
APOLOGY = f"{PRESENT}An apology for absence was received from Cllr. Yew¶"
MANY = "Cllrs. Alder, Birchall, Hazel, Hornbeam, Larch"
LONG = "That the plan for safer streets be adopted, and be reviewed with the police in each of the next years"
PASSAGES = {
    "visitor": ("attendance", f"{APOLOGY}Cllr. Fir was also present."),
    "wrapped visitors": ("attendance", f"{APOLOGY}{MANY}, Maple, Rowan and / Fir were also present."),
    "visitor without a title": ("attendance", f"{APOLOGY}Jo Fir (Police) was also present."),
    "visitors after a full line": (
        "attendance",
        f"{PRESENT}Apologies for absence were received from {MANY} and Yew¶Cllrs. Fir and Box were also present.",
    ),
    "visitor after a label": ("attendance", f"{PRESENT}Apologies: Cllrs. Box and Yew¶Cllr. Fir was also present."),
    "prose after apologies": (
        "attendance",
        f"{PRESENT}Apologies: Cllrs. Box and Yew¶Before the start, all stood in silence.",
    ),
    "declarations": (
        "declaration",
        "Cllr Ash declared a personal interest in item 2, as he and Cllr Oak each rent a garage in Mill Lane¶"
        "Cllr Elm declared a pecuniary interest in item 3 and left the room.",
    ),
    "note after a sum": ("minute", "RESOLVED to grant the tenants' club £450¶Potholes in Quay Lane getting worse."),
    "label after an aim": (
        "recommendation",
        "Summary: This report supports the Key Aim of safe and caring communities in the towns and in all the villages¶"
        "Recommendation to Housing and Health Advisory Committee: That the plan be adopted.",
    ),
    "heading": ("recommendation", f"Recommendation: {LONG}¶Introduction and Background / 1 The plan is new."),
}


def without_stops(pack):
    return [(path, value.replace(".", "")) for path, value in facts(pack)]


@pytest.mark.parametrize("form", READERS)
@pytest.mark.parametrize("case", PASSAGES)
def test_a_missing_full_stop_changes_no_fact(case, form):
    paper, read = paper_with(*PASSAGES[case]).replace(" / ", "\n"), READERS[form]
    assert without_stops(read(paper.replace("¶", "\n"))) == without_stops(read(paper.replace("¶", ".\n")))


@pytest.mark.parametrize("form", READERS)
@pytest.mark.parametrize("below", ["Samples had improved.", "Members asked about the / cost.", "Cllr. Ash spoke."])
def test_the_longest_line_may_be_a_heading(below, form):
    title = "Report of the Chief Officer for the Environment on the Quality of Water in the Harbour and the River"
    paper = paper_with("minute", "Noted.").replace("Lifts\n", f"{title}\n{below}").replace(" / ", "\n")
    assert READERS[form](paper).minutes[0].items[2].title == title


@pytest.mark.parametrize("names", ["Larch, / G. Box and Yew", "Larch, G. / Box and Yew"])
def test_wrapped_apologies_in_a_long_passage_of_markdown(names):
    passage = f"{PRESENT}Apologies were received from Cllrs. {names} / Cllr. Fir was also present."
    paper = "# " + paper_with("attendance", passage).replace("\n\nPresent", "\nPresent").replace(" / ", "\n")
    statuses = [(entry.person.name, entry.status) for entry in parse_text(paper).minutes[0].attendance[4:]]
    assert statuses == [("Larch", "apologies"), ("G. Box", "apologies"), ("Yew", "apologies"), ("Fir", "also_present")]


@pytest.mark.parametrize("form", ["text", "pdf"])
@pytest.mark.parametrize(
    "rest",
    [
        "A tenant from each estate also comes to meetings. Clerk - Eve Fir",
        "Other members of the council are welcome, and may speak if the chair agrees.",
        "The Clerk is Mrs Fir.",
        "Two more seats will be filled after the / election in the spring.",
        " / Cllrs Yew and Fir chair panels. These meet in private, and their papers are not published.",
    ],
)
def test_a_sentence_after_the_members_costs_no_name(rest, form):
    passage = f"Membership / Councillors A Ash, B Elm and C Oak (Chair). {rest}".replace(" / ", "\n")
    pack = READERS[form](paper_with("members", passage))
    assert [member.person.name for member in pack.membership] == ["A Ash", "B Elm", "C Oak"]


@pytest.mark.parametrize("rest", ["Mrs Fir (who is co-opted)", "The fourth is Cllr Fir."])
def test_a_member_after_the_full_stop_is_kept(rest):
    pack = parse_text(paper_with("members", f"Membership\nCouncillors Ann Ash, Bella Elm and Cyril Oak. {rest}"))
    assert len(pack.membership) == 4
