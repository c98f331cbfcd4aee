"""Where a line ends changes no fact, in typed text or in a PDF that is drawn line by line. " / " is a line break."""

import random
import re
from dataclasses import replace

import pytest

from tests.invariance.typed_papers import paper_with
from tests.invariance.wrapping import READERS, facts, wrapped
from tools.accuracy.plain_forms import as_text, read_pack
from tools.folders import FIXTURES

PACKS = sorted((FIXTURES / "plain").glob("*.txt"))
WIDTHS = {"narrow": (55, 55), "wide": (72, 72), "ragged": (50, 85)}
FULL_LINE = "members spoke of the doors, the roofs, the drains and the lights of the garages, and of their rents"
KNOWN_LIMITS = {  # the widths at which a fact changes
    # "Committee:" starts a line, and resembles a label.
    ("borough-maybridge", "text"): {"narrow", "ragged"},
    ("borough-maybridge", "pdf"): {"narrow", "ragged"},
    ("town-brackenhythe", "text"): {"narrow"},
    ("town-brackenhythe", "pdf"): {"narrow"},
    # "RESOLVED:" starts a line, so the motion above it has no text.
    ("trial-09-thornfield", "text"): {"narrow"},
    ("trial-09-thornfield", "pdf"): {"narrow"},
    # The longest line decides how rows with uneven gaps are read.
    ("parish-st-erran", "pdf"): {"narrow", "wide", "ragged"},
    ("town-saltby-on-sea", "pdf"): {"narrow", "wide", "ragged"},
    ("fire-exmere-and-culm", "pdf"): {"narrow", "ragged"},  # the time is lost from a wrapped summons that has no date
    ("qa-pennywell-heath", "pdf"): {"narrow"},  # a typed rule joins the title above it
    ("trial-06-oakhurst", "pdf"): {"narrow"},  # a table loses its period
}
WRAPPED = {
    "sum": ("minute", "Resolved: That a grant be made not exceeding / £25,000 for the pier."),
    "post": ("minute", "Resolved: That authority be delegated to the Chief / Executive to sign the contract."),
    "hanging indent": ("minute", "Resolved: That a grant be made to Elm Football /           Club by 31 March."),
    "date": ("minute", "Resolved: That the rents be frozen until / 1 April 2031 and reviewed then."),
    "item": (
        "declaration",
        "Councillor Elm declared a personal interest in Agenda Item / 2 (Rents), and left the room.",
    ),
    "attendee": ("attendance", "Present: Councillors Ann Ash (Chair), Bella / Elm and Cyril Oak"),
    "apology": ("attendance", "Apologies for absence were received from Cllrs Ann / Ash, Bella Elm and Cyril Oak."),
    "member": ("members", "Members: Cllrs. Dr. Alder, Birchall, Perry / Cole, Hazel, P. Larch and Yew"),
    "surnames": ("members", "Membership:\nCllrs. Clark, Davies, Evans, / Ford and Gray"),
    "venue": (
        "summons",
        "A meeting of the Cabinet will be held on 4 June 2030 / at 7pm in the Town Hall, Mill / Street.",
    ),
    "room": ("summons", "Cabinet\n4 June 2030\nThe Cabinet will meet on that date at 10.00 am in Room A, / Town Hall."),
    "recommendation": ("recommendation", "Recommendation: That the Community Safety / Strategy be adopted."),
    "other lines": (
        "recommendation",
        "Recommendation: That the Safety Strategy 2030-35 and the plan at Appendix A / be adopted.",
    ),
    "next field": (
        "recommendation",
        "Recommendation: To approve the Medium Term / Financial Strategy and note Option B.",
    ),
}
HEADINGS = {
    "agenda": ("item", "3. Review of the Housing Allocations Policy and of the Harnwell Tenancy / Strategy"),
    "link": ("item", "3. Review of the Housing Allocations Policy and of the / Tenancy Strategy"),
    "minute": (
        "minute",
        "Noted.\n\n2A. Review of the Housing Allocations Policy and of the / Tenancy Strategy\n\nNoted.",
    ),
    "three lines": (
        "item",
        "3. Review of the Housing Allocations Policy, the Rent Policy and of the / "
        "Tenancy Strategy for the Coastal Wards and the Northern Rural Market / Towns",
    ),
}
SEPARATE = {
    "cue below a full line": (
        "minute",
        f"{FULL_LINE} and / " * 5 + f"so on. /  / {FULL_LINE} too. / Decision / To sell the garages.",
        "To sell the garages.",
    ),
    "task": ("minute", "RESOLVED that the matter go to Highways / Clerk to write.", "that the matter go to Highways"),
    "note": (
        "minute",
        "It was agreed to buy a bench for the green / Potholes are worse",
        "to buy a bench for the green",
    ),
    "status": ("attendance", "Apologies were received from Cllrs Ash and Elm / Present Cllrs Oak and Fir.", "Elm"),
    "names": ("members", "Members: / Ann Ash, Cabinet Member for Housing / Bella Elm, Leader", "Bella Elm"),
    "initials last": ("members", "Members: Smith, J.; Jones, K.; Brown, L.", "Brown, L"),
    "initials last and a role": ("members", "Members: Smith, J. (Chair); Jones, K. / Quorum: 2", "Jones, K"),
}


@pytest.mark.parametrize("form", READERS)
@pytest.mark.parametrize("case", WRAPPED)
def test_a_wrapped_passage_gives_the_same_facts(case, form):
    paper, read = paper_with(*WRAPPED[case]), READERS[form]
    assert facts(read(paper.replace(" / ", "\n"))) == facts(read(re.sub(" / +", " ", paper)))


@pytest.mark.parametrize("form", ["text", "pdf"])
@pytest.mark.parametrize("case", HEADINGS)
def test_a_wrapped_heading_stays_whole(case, form):
    paper, read = paper_with(*HEADINGS[case]), READERS[form]
    assert facts(read(paper.replace(" / ", "\n"))) == facts(read(paper.replace(" / ", " ")))


@pytest.mark.parametrize("form", READERS)
@pytest.mark.parametrize("case", SEPARATE)
def test_separate_lines_stay_separate(case, form):
    place, passage, expected = SEPARATE[case]
    pack = READERS[form](paper_with(place, passage.replace(" / ", "\n")))
    assert expected in [value for _, value in facts(pack)]


def test_a_sum_in_a_paragraph_of_its_own_completes_a_decision():
    paper = paper_with("minute", "**Resolved:** That a grant be made not exceeding\n\n£25,000.")
    assert READERS["text"](paper).minutes[0].decisions()[0].text == "That a grant be made not exceeding £25,000."


@pytest.mark.sample(every=15)
@pytest.mark.sweep(every=7)
@pytest.mark.parametrize("form", ["text", "pdf"])
@pytest.mark.parametrize("number", range(len(PACKS)), ids=[path.stem for path in PACKS])
def test_a_pack_gives_the_same_facts_at_any_width(number, form):
    name, read = PACKS[number].stem, READERS[form]
    text = as_text(replace(read_pack(PACKS[number].read_text("utf8")), wrap=0)).decode()
    expected = facts(read(text))
    changed = {
        width for width, limits in WIDTHS.items() if facts(read(wrapped(text, *limits, random.Random(1)))) != expected
    }
    assert changed == KNOWN_LIMITS.get((name, form), set())


@pytest.mark.parametrize(
    ("words", "is_joined"),
    [
        ("to the Harnwell Village / Hall roof fund.", True),
        ("to the Harnwell Sea / Cadets for their new boat.", True),
        ("to the Harnwell Sea / Cadet Corps next spring.", True),
        ("to the firm of Harnwell / Timber in two parts.", True),
        ("towards the proposed / Village Hall extension.", True),
        ("for the Recreation / Ground next summer.", True),
        ("to the Harnwell Youth / Football team for new kit.", True),
        ("to the Village Hall / Potholes in the lane getting worse.", False),
        ("to the Scouts / Potholes in the lane getting worse.", False),
        ("through the Parish Clerk / Potholes in the lane getting worse.", False),
        ("to Harnwell Timber / Potholes in the lane getting worse.", False),
        ("to the club and sent to BE / Pipe to pond still leaking.", False),
        ("to the club in June / Quay Lane still flooding.", False),
    ],
)
def test_a_name_may_be_wrapped_in_a_text_with_longer_lines(words, is_joined):
    above, below = f"that a grant be made {words}".split(" / ")
    [minutes] = READERS["text"](paper_with("minute", f"RESOLVED {above}\n{below}")).minutes
    assert minutes.decisions()[0].text == (f"{above} {below}" if is_joined else above)


@pytest.mark.parametrize("form", ["text", "pdf"])
@pytest.mark.parametrize("words", ["a signed\nRisk Assessment", "the playground\nRisk Assessment"])
def test_a_decision_may_end_in_the_words_of_a_heading(words, form):
    decision = f"that the Clerk ask the builders of the new garages and of the lifts to send {words}"
    [minutes] = READERS[form](paper_with("minute", f"RESOLVED {decision}")).minutes
    assert minutes.decisions()[0].text == decision.replace("\n", " ")
