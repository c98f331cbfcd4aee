"""A recommendation has its whole series of clauses, and ends at the report's next part."""

import pytest

import agendaparse
from tests.extractors.reports import build
from tests.readers.pdf import build as pdf
from tests.support.limits import known_limit

HEAD = "Report to: Cabinet\nTitle: Harbour budget\nReport of: Treasurer\n"
FEES, SAVE, NOTE = "Approve the fees.", "Set aside £4m for the pier.", "Note that the reserves are adequate."
RENTS, DUES = "The rents of the sheds.", "A rise of 3% in the dues."
LET, SOLD = "That the pier be let.", "That the ferry be sold."
TWO = f"1. {LET} | 2. {SOLD}"
PLAIN, NUMBERED = "# Recommendations", "# 2. Recommendations"
ASKED = " | Cabinet is asked to:"
APPROVE = " | Cabinet is asked to approve:"
THAT = " | It is recommended that:"
PASSIVE = "The budget is approved."
TO_DECIDE = "1. To approve the fees. | 2. To note the savings."
SEATS = " | ".join(f"{body} Trust – one member" for body in ("Pier", "Ferry", "Lido", "Canal", "Quay"))
RESTART, NEXT = "# Background | 1. The pier is old.", "# 3. Background | 3.1 The pier is old."


@pytest.mark.parametrize(
    ("heading", "text", "after"),
    [
        (NUMBERED + ASKED, f"# Revenue | a) {FEES} | # Capital | b) {RENTS}", NEXT),
        (NUMBERED + ASKED, f"# Revenue | a) {FEES} | b) {NOTE} | # Capital | a) {SAVE}", NEXT),
        (NUMBERED, f"2.1 {FEES} | # Consultation | 2.2 {NOTE}", NEXT),
        (NUMBERED + APPROVE, f"2.1 {DUES} | # Sheds | 2.3 {RENTS}", NEXT),
        (NUMBERED, f"2.1 {FEES} | # Tax | The Act applies. | 2.2 The base is 412. | # Pier | 2.3 {LET}", NEXT),
        (NUMBERED, f"# 2.1 Revenue | 2.1.1 {FEES} | # 2.2 Legal Implications | 2.2.1 {SAVE}", NEXT),
        (PLAIN + APPROVE, f"1. The fees. | # Sheds | 2. {RENTS} | # Savings Proposals | 3. {DUES}", RESTART),
        (PLAIN + ASKED, f"1. {FEES} | # 2. Sheds | a. {RENTS} | # 3. Boats | a. {DUES} | 4. {SAVE}", RESTART),
        (PLAIN + ASKED, f"# Revenue | • {FEES} | # Capital | • {SAVE}", RESTART),
        (NUMBERED, f"2.1 {FEES} | # The Pier | (a) {LET} | (b) {SOLD} | 2.2 {SAVE}", NEXT),
        (PLAIN, f"# The Pier | {LET} | # The Ferry | {SOLD}", RESTART),
        (PLAIN, "1. To let the pier. | # The Ferry | 2. To sell the ferry.", "# The Quay | 3. The quay is old."),
        (PLAIN, TWO, f"# The Sheds | 3. {RENTS} | # Background | 4. The pier is old. | # Fees | 1. {DUES}"),
        (PLAIN, f"{TWO} | a) {RENTS}", "# 3. The Quay | 3.1 The quay is old."),
        (NUMBERED, f"2.1 {LET} | # Sheds | 2.2 To delegate authority to the Treasurer.", NEXT),
        (NUMBERED, f"2.1 {LET} | 2.2 {SOLD}", f"# Corporate priorities | 2.3 A thriving town. | {NEXT}"),
        (PLAIN, TWO, "# The Harbour | 3. The harbour comprises two basins. | # Appendices | 1. Map"),
        (NUMBERED, f"2.1 {LET} | # Summary | 2.2 {SOLD}", NEXT),
        (NUMBERED, f"a) {LET} | # Summary | b) To approve the total.", NEXT),
        (NUMBERED, f"2.1 {LET} | 2.2 {SOLD}", f"# Summary | 2.3 To approve the total. | {NEXT}"),
        (PLAIN, TWO, f"# Summary | 1. {FEES}"),
        ("Recommendations:", "To approve the grants. | Scouts: £400. | Guides: £300.", RESTART),
        ("Recommendations:", "Site A: Approve the lease. | Site B: No further action.", RESTART),
        ("Recommendations:", LET, "Town gains: The rent is £400."),
        ("Recommendations:", LET, "Town gains: The pier will reopen. | Next review: June 2031"),
        ("Recommendations:", LET, "Town gains: None | Press interest: None"),
        ("Recommendations:", f"{LET} | Tenant: Pier Club", RESTART),
        ("Recommendations:", f"{LET} | Tenant: Pier Club. | Term: Ten years.", RESTART),
        ("Recommendations:", f"{LET} | Term: Ten years | Repairs: The club has to make them.", RESTART),
        (PLAIN, TWO, "# Next steps | 3. Agree the date."),
        (PLAIN, f"a) {FEES}", "# The Old Plan | a) Approve the rents."),
        (NUMBERED, "2.1 To let the pier. | 2.2 To paint it.", f"# Reasons | 2.3 To keep it open. | {NEXT}"),
        (NUMBERED, f"2.1 {FEES} | 2.2 {SAVE}", f"# Options | 2.3 Close the pier. | {NEXT}"),
        (NUMBERED, f"2.1 {FEES} | 2.2 {SAVE}", f"# Legal Implications | 2.3 None. | {NEXT}"),
        ("Recommendations:", f"1. {LET} | 2. {SOLD}", "Town gains: | The aims: | 1) Trade. | 2) Jobs. | 3) Health."),
        ("Recommendations:", f"1. {LET} | 2. {SOLD}", "Town gains: | The aims: | 1. Trade. | 2. Jobs. | 3. Health."),
        ("Recommendations:", LET, "Town gains: More visitors in winter."),
        ("Recommendations:", f"{LET} | The ferry: | {SOLD}", RESTART),
        ("Recommendations:", "That it be let on these terms. | Rent: £400 a year.", RESTART),
        ("Recommendations:", f"{LET} | Capital: | The programme in Appendix C be approved.", RESTART),
        ("Recommendations:", "To let the pier. | The ferry: | To sell the ferry.", RESTART),
        ("Recommendations:", TO_DECIDE, "Town gains: | 1. To keep the harbour open."),
        ("Recommendations:", f"{TO_DECIDE} | The ferry: | 1. To approve the fares.", RESTART),
        (PLAIN, TO_DECIDE, "# Aims of the scheme | 3. To reduce flooding. | 4. To increase the trade."),
        (PLAIN, TO_DECIDE, "# Why is this recommended? | 3. To ensure that the pier stays open."),
        (PLAIN, f"1. {FEES} | 2. {NOTE}", "# What happens next | 3. Publish the notice. | 4. Hire a crane."),
        (PLAIN, f"{TO_DECIDE} | # The Ferry | 3. To approve the fares. | 4. To sell the ferry.", ""),
        (PLAIN, f"{TO_DECIDE} | # Tax | 3. To note that the base has grown.", ""),
        (PLAIN, "1. Notes the costs. | 2. Approves the fees. | # Capital | 3. Adds £2m to the plan.", ""),
        (NUMBERED, f"2.1 {FEES} | # Ferry | 2.2 If the grant is refused, agree to sell it.", NEXT),
        (NUMBERED, f"2.1 {FEES} | 2.2 {SAVE}", f"# Ferry | 2.3 If it is sold, grant funding will end. | {NEXT}"),
        (NUMBERED, f"2.1 {FEES} | 2.2 {SAVE}", f"# Ferry | 2.3 Officers will inspect, approve or reject it. | {NEXT}"),
        (PLAIN, f"1. {FEES} | # 2. Sheds | a. {SAVE}", ""),
        (NUMBERED + APPROVE, f"2.1 {DUES} | 2.2 {RENTS}", f"# The Act | 2.3 The council must set a budget. | {NEXT}"),
        (NUMBERED + THAT, f"# Revenue | 2.1 {PASSIVE} | # Capital | 2.2 A reserve is kept.", NEXT),
        (PLAIN + THAT, f"1. {PASSIVE} | # Capital | 2. The dues are raised by 3%.", RESTART),
        ("# Recommended that:", f"# Revenue | (a) {PASSIVE}", RESTART),
        (PLAIN + THAT, f"1. {PASSIVE} | 2. {LET}", "# The Quay | 3. The quay is closed."),
        (NUMBERED + THAT, f"2.1 {PASSIVE} | 2.2 {LET}", f"# The Quay | 2.3 It is expected to flood. | {NEXT}"),
        (NUMBERED + ASKED, f"2.1 {FEES} | 2.2 {SAVE}", f"# The Quay | 2.3 The quay is closed. | {NEXT}"),
        (PLAIN + ASKED, f"# Revenue | {FEES} | # Capital | {SAVE}", RESTART),
        (PLAIN, f"a) To appoint: | {SEATS} | # Allowances | b) {FEES}", RESTART),
        (PLAIN, f"a) {FEES}", f"# The Quay | {' | '.join(['The quay is old.'] * 5)} | b) The wall is low."),
        (NUMBERED, "To let it subject to: | # Conditions | a. Start in May. | # Advice | a. Hours of work.", NEXT),
        (PLAIN + APPROVE, f"# Sheds | 1. {RENTS} | 2. {DUES}", "# Ferry routes | 1. North quay."),
        (NUMBERED, f"# Revenue | a) {FEES} | b) {SAVE}", f"# Ferry routes | a) North quay. | {NEXT}"),
    ],
)
def test_the_extent_of_a_recommendation(heading, text, after):
    [found] = build.report(HEAD + f"{heading} | {text} | {after}".replace(" | ", "\n")).recommendations
    assert found.text == text.replace("# ", "").replace(" | ", " ")


def test_the_clauses_of_a_numbered_lead_in_need_no_verb():
    lead_in = "2.1 That Cabinet recommends to Council:"
    text = f"{NUMBERED} | {lead_in} | # Revenue budget | 2.1.1 {DUES} | 2.1.2 {RENTS} | {NEXT}"
    [found] = build.report(HEAD + text.replace(" | ", "\n")).recommendations
    assert [clause.text for clause in found.clauses] == [DUES, RENTS]


@pytest.mark.parametrize("gap", [" ", "      "])
def test_typed_tables_with_captions_are_inside_the_series(gap):
    table = "A B C D\n120.10 140.20 160.30 180.40".replace(" ", gap)
    tables = [f"{body}\n\n{table}" for body in ("Quarley County Council", "Police Precept", "Fire Authority")]
    parts = [HEAD, "2. Recommendations", "1. That these amounts be noted:", *tables, f"2. {LET}", "3. Background"]
    [found] = agendaparse.parse_text("\n\n".join([*parts, "3.1 The pier is old."])).reports[0].recommendations
    assert [clause.label for clause in found.clauses] == ["1", "2"]
    assert found.text.count("180.40") == 3


@pytest.mark.parametrize(("below", "labels"), [(f"b) {SAVE}", ["a", "b"]), (f"a) {SAVE}", ["a"])])
def test_a_subheading_may_follow_the_reason_for_a_clause(below, labels):
    text = f"{PLAIN}{ASKED} | a) {FEES} | Reason: To cover the costs. | # Capital | {below} | {RESTART}"
    [found] = build.report(HEAD + text.replace(" | ", "\n")).recommendations
    assert [clause.label for clause in found.clauses] == labels


def test_a_reason_with_the_next_number_is_not_a_lost_clause():
    text = f"{PLAIN} | {TO_DECIDE} | # Justification | 3. To keep the pier open. | 4. To comply with the Act."
    pack = agendaparse.parse_text(HEAD + text.replace(" | ", "\n\n"))
    assert "decision-unclaimed" not in [diagnostic.code for diagnostic in pack.diagnostics]


def test_a_list_of_facts_below_is_not_recommended():
    text = f"{PLAIN} | Cabinet is asked to note the update below. | # Progress | 1. Deck finished. | 2. New lamps."
    [found] = build.report(HEAD + text.replace(" | ", "\n")).recommendations
    assert found.text == "note the update below."


def test_a_plain_numbered_heading_may_end_with_a_dash():
    lines = [*HEAD.splitlines(), "1. Recommendations -", f"1.1 {FEES}", f"1.2 {NOTE}"]
    page = "\n".join(pdf.text(line, y=740 - 30 * row) for row, line in enumerate(lines))
    [found] = agendaparse.parse(pdf.pdf_of(page), ocr=False).reports[0].recommendations
    assert [clause.label for clause in found.clauses] == ["1.1", "1.2"]


def test_a_subheading_may_be_above_a_second_lead_in():
    text = f"{PLAIN}{ASKED} | 1. {FEES} | # Capital | Council is asked to: | 1. {SAVE} | {RESTART}"
    assert [found.to for found in build.report(HEAD + text.replace(" | ", "\n")).recommendations] == [
        "Cabinet",
        "Council",
    ]


@pytest.mark.parametrize(
    ("first", "second", "is_recommended"),
    [
        ("Cabinet is asked to:", "The Council is required to:", False),
        ("Cabinet is asked to:", "Council resolves to:", False),
        ("Cabinet is asked to:", "Council is recommended to:", True),
        ("Cabinet is asked to:", "The Committee is advised to:", True),
        ("Cabinet is asked to:", "That Council:", True),
        ("Cabinet resolves to:", "Council resolves to:", True),
    ],
)
def test_a_duty_or_a_motion_in_the_next_section_is_not_recommended(first, second, is_recommended):
    text = f"{PLAIN} | {first} | (a) {FEES} | # The Channel | {second} | (a) Remove any wrecks. | {RESTART}"
    found = build.report(HEAD + text.replace(" | ", "\n")).recommendations
    assert any("wrecks" in one.text for one in found) is is_recommended


@pytest.mark.parametrize(("field", "is_key"), [("Cabinet Key Decision: N", False), ("Key Decision: KD3100412", True)])
def test_key_decisions(field, is_key):
    assert build.report(f"{HEAD}{field}\n{PLAIN}\n{LET}").key_decision is is_key


@pytest.mark.parametrize(
    ("first", "inner", "second", "is_clause"),
    [
        ("i)", "i) ii) iii)", "ii)", True),
        ("(a)", "(a) (b) (c)", "(b)", True),
        ("A.", "A. B. C.", "B.", True),
        ("i)", "i) ii) iii)", "vi)", False),
    ],
)
def test_headed_clauses_are_a_series_apart_from_inner_clauses_of_the_same_form(first, inner, second, is_clause):
    points = " | ".join(f"{label} Approve the fee for berth {at}." for at, label in enumerate(inner.split()))
    text = f"{PLAIN} | # {first} Berths | 1. To agree these: | {points} | # {second} Pier | 1. {LET} | {RESTART}"
    [found] = build.report(HEAD + text.replace(" | ", "\n")).recommendations
    assert found.text.endswith(LET) is is_clause


LONG = "in the light of what the harbour users said at their meeting in the spring"


@pytest.mark.parametrize(
    ("paragraph", "bodies"),
    [
        (f"RECOMMENDED TO COUNCIL that, {LONG}, these steps be taken:-", ["Cabinet", "COUNCIL"]),
        (f"It is further recommended to the Audit Committee that, {LONG}, it should", ["Cabinet", "Audit Committee"]),
        (f"Recommended to Cabinet that, {LONG}, these steps be taken:", ["Cabinet"]),
        (f"In addition, and {LONG}, these steps are proposed:-", ["Cabinet"]),
        (f"The fees were last raised two years ago {LONG}.", None),
        (f"Recommended to us by the users that, {LONG}, the fees were frozen.", None),
    ],
)
def test_a_long_second_lead_in_is_not_commentary(paragraph, bodies):
    lines = [*HEAD.splitlines(), "Recommendations", "Cabinet is asked to:", f"(a) {FEES}", paragraph, f"(a) {SAVE}"]
    found = agendaparse.parse_text("\n\n".join(lines) + "\n\f").reports[0].recommendations
    assert [one.to for one in found] == (bodies or ["Cabinet"])
    assert found[-1].text.endswith(SAVE) is (bodies is not None)


@pytest.mark.parametrize(
    ("label", "is_field"),
    [
        ("This report bears on the following town aims:", True),
        ("This report has been seen by these panels:", True),
        ("The terms of the lease would be these:", False),
    ],
)
def test_a_long_label_that_opens_like_the_heading_is_the_next_field(label, is_field):
    text = f"This report makes the following recommendations:\n1. {LET}\n{label}\nA busy harbour."
    [found] = build.report(HEAD + text).recommendations
    assert found.text.endswith(LET) is is_field


@pytest.mark.parametrize(
    ("heading", "label", "is_field"),
    [
        ("Purpose of Report:", "Present Position:", True),
        ("Purpose:", "Key Facts / Matters to weigh:", True),
        ("Purpose of Report: To let the pier.", "Present Position:", True),
        ("Purpose of Report", "Present Position:", False),
        ("Purpose of Report:", "Specifically:", False),
        ("Purpose of Report:", "The Clerk has two aims:", False),
        ("Purpose of Report:", "For Members to:", False),
        ("Purpose of Report:", "Total Cost: £400", False),
        ("Summary:", "Capital Budget:", False),
    ],
)
def test_a_purpose_ends_at_a_label_in_the_form_of_its_own(heading, label, is_field):
    purpose = heading if heading.endswith(".") else f"{heading}\n\nTo let the pier."
    parts = [HEAD, purpose, label, "The pier is old.", "Recommendations:", LET]
    (report,) = agendaparse.parse_text("\n\n".join(parts)).reports
    assert ((report.purpose or report.executive_summary) == "To let the pier.") is is_field
    assert "The pier is old." in report.model_dump_json()


@pytest.mark.parametrize(
    "clause",
    [
        "That the fee be £40.",
        known_limit(
            "The fee for a berth will be £40.",
            reason="If all paragraphs are numbered in one series, a subheading ends the recommendations unless the "
            "paragraphs under it ask for something.",
        ),
    ],
)
def test_recommendations_in_one_series_with_the_other_paragraphs(clause):
    text = f"# Background\n1. The pier is old.\n# Recommendations\n2. That it be sold.\n# Fees\n3. {clause}"
    assert build.report(HEAD + text).recommendations[-1].text.endswith(clause)


@pytest.mark.parametrize(
    "opening",
    [
        "Because of",
        known_limit(
            "Subject to",
            reason="The next numbered paragraph after the recommendations raises a needless decision-unclaimed if it "
            "starts like a clause.",
        ),
    ],
)
def test_the_paragraph_after_the_recommendations_gives_no_warning(opening):
    text = f"{PLAIN} | {TO_DECIDE} | # Background | 3. {opening} the tide, the work will take a week."
    pack = agendaparse.parse_text(HEAD + text.replace(" | ", "\n\n"))
    assert "decision-unclaimed" not in [diagnostic.code for diagnostic in pack.diagnostics]
