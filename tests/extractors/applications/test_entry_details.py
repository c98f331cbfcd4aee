"""Which words in and around a parish's entry are its reference, site and proposal."""

import pytest

import agendaparse

NUMBER = "30/01412/FUL"


def parsed(text, title="Planning Applications"):
    """Parse a minute whose paragraphs are separated by "|"."""
    top = "# Overton Parish Council|Minutes of the meeting held on 9 July 2031|## 1. Apologies|None."
    return agendaparse.parse(f"{top}|## 2. {title}|{text}|## 3. Roads|None.".replace("|", "\n\n").encode())


def values(field, pack):
    return [getattr(application, field) for item in pack.minutes[0].items for application in item.applications]


@pytest.mark.parametrize(
    ("cells", "references"),
    [
        ("400512|£1,480.00|Sedge Builders|New porch - Quay Hall|400513|£117.00|County|Planning – boat shed", []),
        ("400511|£117.00|County|Planning|400512|£1,480.00|Sedge Builders|New porch - Quay Hall", []),
        ("£117.00|400511|County|Planning: shed|£1,480.00|400512|Sedge Builders|New porch - Quay Hall", []),
        ("400512|Sedge Builders|£1,480.00|Planning:|310412 Quay Hall - New porch", ["310412"]),
        ("Balance|£1,480.00|Planning – new applications|310412 Quay Hall - New porch", ["310412"]),
        ("400512|1,480.00|Sedge Builders|New porch - Quay Hall|400513|117.00|County|Planning – boat shed", []),
        ("400513|Harnwell District Council|Planning application fee|117.00", []),
        ("Sedge Builders|£1,480.00|Planning: 31/0412 Quay Hall - New porch", ["31/0412"]),
    ],
)
def test_a_cheque_is_no_application(cells, references):
    assert values("reference", parsed(f"These payments were approved:|{cells}", "Finance")) == references


def test_an_amount_shows_a_cheque_under_any_title():
    cells = "400511|£117.00|County|Planning|400512|£1,480.00|Sedge Builders|New porch - Quay Hall"
    assert values("reference", parsed(cells, "Other Business")) == []


@pytest.mark.parametrize(("number", "title"), [(NUMBER, "Other Business"), ("310412", "Planning Applications")])
def test_an_application_may_list_its_fee(number, title):
    assert values("reference", parsed(f"{number}|4 Mill Lane|Erection of a porch|£206", title)) == [number]


@pytest.mark.parametrize(
    ("entry", "sites"),
    [
        ("Approval for the erection of a stable at Heron Farm, Harnwell", ["Heron Farm, Harnwell"]),
        ("Scheme for the erection of a stable at Fernlea", ["Fernlea"]),
        ("Revision, erection of a stable at 4 Mill Lane", ["4 Mill Lane"]),
        ("Revision Erection of a stable at Heron Farm", ["Heron Farm"]),
        ("Resubmission - Erection of a stable at Fernlea", ["Fernlea"]),
        ("Approval for the erection of a stable", []),
        ("Fernlea, erection of a garage at Back Lane", ["Fernlea"]),
        ("Fernlea for erection of a dormer at First Floor Level", ["Fernlea"]),
        ("Heron Farm for the erection of a stable at Top Paddock", ["Heron Farm"]),
    ],
)
def test_the_word_before_the_works_is_not_always_the_site(entry, sites):
    assert values("site", parsed(entry)) == sites


@pytest.mark.parametrize(
    ("ending", "references"),
    [
        (f"was discussed ({NUMBER}).", [NUMBER]),
        (f"was received, ref. {NUMBER}.", [NUMBER]),
        (f"was discussed. The reference is {NUMBER}.", [NUMBER]),
        (f"was noted. Application number {NUMBER}.", [NUMBER]),
        (f"was discussed (Ref. No. {NUMBER}).", [NUMBER]),
        (f"was discussed (see {NUMBER}).", [NUMBER]),
        (f"was received as {NUMBER}.", [NUMBER]),
        (f"has been received ({NUMBER} and 30/01413/LBC).", [NUMBER, "30/01413/LBC"]),
        (f"({NUMBER}) was discussed (29/00100/FUL refers).", [NUMBER]),
        ("was discussed (previously 29/00100/FUL).", [None]),
        ("was discussed with 29/00100/FUL.", [None]),
        ("was discussed. Members recalled 29/00100/FUL.", [None]),
    ],
)
def test_a_reference_may_follow_the_verb(ending, references):
    pack = parsed(f"An application for the erection of a stable block on land at Quay Lane {ending}")
    assert values("reference", pack) == references
    assert set(values("site", pack)) == {"land at Quay Lane"}


@pytest.mark.parametrize(
    ("works", "proposal", "warns"),
    [
        ("Demolition of garage,|two storey extension", "Demolition of garage, two storey extension", False),
        ("Demolition of garage.|Erection of a porch", "Demolition of garage. Erection of a porch", False),
        ("Proposal: Demolition and|Erection of a porch", "Demolition and Erection of a porch", False),
        ("Full Planning Permission|Erection of a porch", "Erection of a porch", False),
        ("Listed building consent|Replacement windows", "Replacement windows", False),
        ("Demolition of garage.|The extension would be too high.", "Demolition of garage", False),
        ("Demolition of garage.|No objection|Erection of a porch", "Demolition of garage", True),
    ],
)
def test_a_proposal_in_two_paragraphs_is_whole_and_gives_no_warning(works, proposal, warns):
    pack = parsed(f"{NUMBER}|4 Mill Lane, Overton|{works}")
    assert values("proposal", pack) == [proposal]
    assert any(found.code == "application-unclaimed" for found in pack.diagnostics) is warns


@pytest.mark.parametrize("below", ["Two storey extension out of keeping.", "Erection of a garage for Mr Reed."])
def test_the_sentence_below_a_whole_entry_is_not_its_proposal(below):
    assert values("proposal", parsed(f"{NUMBER} 4 Mill Lane - Erection of a porch.|{below}")) == ["Erection of a porch"]


@pytest.mark.parametrize("rest", ["30/01500/FUL|6 Quay Lane, Overton", "Fernlea|30/01500/FUL"])
def test_a_proposal_does_not_take_the_works_that_the_next_entry_lacks(rest):
    pack = parsed(f"{NUMBER}|4 Mill Lane, Overton|Demolition of garage.|Erection of a porch|{rest}")
    assert values("proposal", pack)[0] == "Demolition of garage"
    assert "application-unclaimed" in [found.code for found in pack.diagnostics]


@pytest.mark.parametrize("works", ["New garage", "Proposal: New garage"])
def test_two_sentences_are_one_proposal_if_the_next_entry_has_its_own(works):
    pack = parsed(f"{NUMBER}|4 Mill Lane|Demolition of shed.|Erection of a porch|30/01500/FUL|6 Quay Lane|{works}")
    assert values("proposal", pack) == ["Demolition of shed. Erection of a porch", "New garage"]


@pytest.mark.parametrize(
    ("entry", "sites"),
    [
        ("Unauthorised Erection of a fence at 4 Mill Lane", []),
        ("Erection of a fence at 4 Mill Lane – Appeal pending", []),
        ("Replacement of an unauthorised fence at 4 Mill Lane", ["4 Mill Lane"]),
    ],
)
def test_a_listed_appeal_or_breach_is_no_application(entry, sites):
    assert values("site", parsed(f"These were noted:|i) {entry}")) == sites
