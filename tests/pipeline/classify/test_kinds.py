"""The kind of a paper is checked against what can be extracted from it."""

import pytest

import agendaparse
from agendaparse import parse_text
from agendaparse.document import Box, Furniture, PageLayout
from agendaparse.pipeline.classify.kinds import resolve_kinds
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers.markdown.reader import read_markdown
from agendaparse.split import Paper
from tests.extractors.front_sheets import context, paper_of
from tests.split.committee import MINUTES, SENTENCE, agenda, read


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("# Quiz night\nFriday 20 June 2031, 7.30 pm, Mill Hall\nBar and raffle.", "other"),
        ("# Ambry Parish Council\nFriday 20 June 2031, 7.30 pm, Mill Hall", "front_sheet"),
    ],
)
def test_a_poster_with_a_date_and_time_is_not_an_agenda(text: str, kind: str) -> None:
    paper = paper_of(text)
    paper.kind = "front_sheet"
    (resolved,), _ = resolve_kinds([paper], context(), has_agenda=False)
    assert resolved.kind == kind
    assert paper.kind == "front_sheet"
    assert all(block.role is None for block in paper.blocks)


def test_a_paper_titled_with_its_meeting_is_a_report_inside_a_pack() -> None:
    paper = paper_of("# Play Committee grant applications, 4 May 2031\nThree clubs applied.", "other")
    paper.pages[0].number = 5
    assert resolve_kinds([paper_of("# Agenda"), paper], context())[0][1].kind == "report"


def test_a_log_of_actions_is_not_minutes() -> None:
    paper = paper_of("# Matters arising\n| Action | By whom |\n| Paint the pier | Ann Ash |", "minutes")
    paper.pages[0].number = 5
    assert resolve_kinds([paper_of("# Agenda"), paper], context())[0][1].kind == "other"


@pytest.mark.parametrize("kind", ["report", "minutes"])
def test_a_paper_with_none_of_the_parts_of_its_kind_gives_no_record(kind: str) -> None:
    paper, ctx = (
        paper_of("The tide came in and went out again, as it does on most days of the year here.", kind),
        context(),
    )
    paper.title = None
    assert resolve_kinds([paper], ctx)[0][0].kind == "other"
    assert [one.code for one in ctx.diagnostics] == ["section-uncertain"]


def test_an_appendix_that_only_read_like_a_report_is_an_appendix() -> None:
    paper = paper_of("# Appendix C - Reserves Strategy\nThe reserves are reviewed each year.", "report")
    paper.kind_probabilities = {"report": 0.5, "other": 0.4}
    assert resolve_kinds([paper], context(), has_agenda=False)[0][0].kind == "appendix"


@pytest.mark.parametrize(("heading", "kind"), [("Recommendation", "report"), ("Outlook", "other")])
def test_a_recommendation_keeps_the_likelier_kind_a_report(heading: str, kind: str) -> None:
    paper = paper_of(f"# Pier Review\n# 1. Background\nThe pier is old.\n# 2. {heading}\nThat it be mended.", "report")
    paper.kind_probabilities = {"report": 0.5, "other": 0.4}
    assert resolve_kinds([paper], context(), has_agenda=False)[0][0].kind == kind


ASKS = "The lamps have been dark since May.\n# Recommendation\nThat the lamps be mended."


def resolved_kind(text: str, report: float, *, is_alone: bool) -> str:
    """The final kind of a paper to which the classifier gives some probability of being a report."""
    paper = paper_of(text, "report" if report > 0.5 else "other")
    paper.kind_probabilities = {kind: share for kind, share in (("report", report), ("other", 1 - report)) if share}
    paper.pages[0].number = 1 if is_alone else 5
    return resolve_kinds([paper] if is_alone else [paper_of("# Agenda"), paper], context())[0][-1].kind


@pytest.mark.parametrize("is_alone", [True, False])
@pytest.mark.parametrize("probability", [0, 0.4, 0.6])
@pytest.mark.parametrize(
    "text",
    [
        f"# Review of the Pier\n{ASKS}",
        f"# Job Description for the Pier Master\n{ASKS}",
        f"# Objection to Tree Order 4\nReport of the Town Clerk\n{ASKS}",
        "# Pier Committee - 4 June 2030\nReport by the Town Clerk\n# Lamps\nThe policy applies to them.",
    ],
)
def test_the_structure_of_a_report_outranks_its_probability(text: str, probability: float, is_alone: bool) -> None:
    assert resolved_kind(text, probability, is_alone=is_alone) == "report"


@pytest.mark.parametrize("is_alone", [True, False])
@pytest.mark.parametrize("probability", [0, 0.4, 1])
@pytest.mark.parametrize(
    "text",
    [
        f"From: Di Yew\nSent: 4 June 2030 09:12\nTo: Pier Committee\nSubject: Lamps\n{ASKS}",
        f"From: di@example.org\nTo: clerk@example.org\nDate: 4 June 2030\nSubject: Lamps\n{ASKS}",
        f"# Kiosk on the Pier\nWe wish to object to this application.\n{ASKS}",
        "# Objection to the Kiosk\nSite: The Pier\nProposal: A kiosk\nIt would hide the view.",
        "# Pier Master: Role Profile\nTitle: Pier Master\nReports to: Town Clerk\nPurpose: To run the pier.",
    ],
)
def test_papers_that_only_resemble_reports(text: str, probability: float, is_alone: bool) -> None:
    assert resolved_kind(text, probability, is_alone=is_alone) == "other"


@pytest.mark.parametrize("title", ["Report on the Pier Survey", "Pier Survey Report", "Pier Survey Report 2030"])
def test_the_paper_of_an_item_is_a_report_if_it_says_so(title: str) -> None:
    front = f"Ambry Town Council\nMeeting on 4 June 2030 at 7 pm\n\nAGENDA\n\n1. Apologies\n2. Minutes\n3. {title}\n"
    paper = f"Agenda Item 3\n\n{title}\n\nWe asked you about our pier.\n\nWe thank you for your 90 responses.\n"
    assert [one.kind for one in agendaparse.parse_text(f"{front}\f{paper}").sections] == ["front_sheet", "report"]


@pytest.mark.parametrize("heading", ["# Pier Survey Report", "Committee: Cabinet\nDate: 4 June 2030\n# Pier Survey"])
@pytest.mark.parametrize(("probability", "kind"), [(0, "other"), (0.4, "report"), (0.6, "report")])
def test_a_heading_settles_only_a_close_choice(heading: str, probability: float, kind: str) -> None:
    prose = " ".join(["Most of those who answered wanted the lamps to be lit."] * 3)
    assert resolved_kind(f"{heading}\n{prose}", probability, is_alone=True) == kind


@pytest.mark.parametrize(("head", "kind"), [("Report to Cabinet on the Pier", "report"), ("Pier Guide", "other")])
def test_a_running_head_may_say_that_a_paper_is_a_report(head: str, kind: str) -> None:
    paper = paper_of("# Visitors in 2030\nThere were 9,000.", "other")
    paper.pages[0].furniture.append(Furniture("running_head", head, 1, Box(50, 20, 300, 30)))
    assert resolve_kinds([paper], context())[0][0].kind == kind


@pytest.mark.parametrize(
    "top",
    [
        "# Kiosk on the Pier\nWe do not object to the scheme.",
        "# Kiosk on the Pier\nWe recommend that members object to the scheme.",
        "Application No: 30/00412/FUL\nSite: The Pier\nProposal: A kiosk\n# Parish Council\nWe object to the scheme.",
    ],
)
def test_a_report_may_advise_or_quote_an_objection(top: str) -> None:
    assert resolved_kind(f"{top}\n{ASKS}", 1, is_alone=True) == "report"


def test_the_document_control_of_a_policy_is_no_title_block() -> None:
    control = "Author: Di Yew\nCommittee: Pier Committee\nDate: 4 June 2030\nVersion: 2"
    assert resolved_kind(f"# Pier Safety Policy\n{control}\nStaff must wear boots.", 0, is_alone=True) == "other"


def test_a_report_that_recounts_meetings_is_not_minutes() -> None:
    top = "From: Di Yew, Town Clerk\nTo: Pier Committee\nDate: 4 June 2030\nSubject: Lamps"
    paper = paper_of(f"{top}\n# 1. May\nRESOLVED that they be lit.\n# 2. June\nRESOLVED that they be sold.", "minutes")
    paper.kind_probabilities = {"minutes": 0.6, "report": 0.35}
    assert resolve_kinds([paper], context(), has_agenda=False)[0][0].kind == "report"


def test_a_memo_to_a_committee_with_the_sections_of_a_report() -> None:
    header = "To: Finance Committee\nFrom: Di Yew, Town Clerk\nSent: 4 June 2030\nSubject: Pier"
    body = "Background\n\nThe pier needs repair.\n\nRecommendation\n\nThat the lowest quote be accepted."
    assert [one.kind for one in agendaparse.parse_text(f"{header}\n\n{body}").sections] == ["report"]


@pytest.mark.parametrize(("advice", "kind"), [("staff wear boots", "other"), ("the policy be adopted", "report")])
def test_advice_does_not_make_a_policy_a_report(advice: str, kind: str) -> None:
    text = f"# Pier Safety Policy\nThe deck is often wet.\nIt is recommended that {advice}."
    assert resolved_kind(text, 0, is_alone=True) == kind


@pytest.mark.parametrize("title", ["Public Questions and Replies", "Questions from Members", "Question 1"])
@pytest.mark.parametrize(("end", "kind"), [("", "other"), ("\n# Recommendation\nThat the replies be noted.", "report")])
def test_questions_to_a_meeting_are_no_report(title: str, end: str, kind: str) -> None:
    prose = " ".join(["When will the lamps on the pier be lit again, and who will pay?"] * 3)
    assert resolved_kind(f"# {title}\nCommittee: Cabinet\nDate: 4 June 2030\n{prose}{end}", 0.4, is_alone=True) == kind


@pytest.mark.parametrize(
    ("last_line", "next_page", "kind"),
    [
        ("", "I have lived beside the shop for years.", "other"),
        ("", "# Recommendation\nThat the licence be granted.", "report"),
        ("", "# Purpose\nTo describe the application.", "report"),
        ("# Background\nThe shop opened in May.", "It sells bread.", "report"),
        ("| Day | Hours |\n| Monday | 9 to 5 |", "It sells bread.", "report"),
        ("Report of the Licensing Officer", "It sells bread.", "report"),
        ("By Di Yew", "It sells bread.", "report"),
    ],
)
def test_a_cover_that_names_a_meeting_makes_no_report(last_line: str, next_page: str, kind: str) -> None:
    cover = f"# LICENSING COMMITTEE\n# 4 June 2030\n# Quay Stores\nChief Executive: Di Yew\n{last_line}"
    paper = paper_of(f"{cover}\n{next_page}", "other")
    paper.pages = [*paper_of(cover).pages, *paper_of(next_page).pages]
    paper.kind_probabilities = {"other": 0.9, "report": 0.1}
    assert resolve_kinds([paper], context())[0][0].kind == kind


@pytest.mark.parametrize(
    ("title", "header", "values", "kind"),
    [
        ("Harbour Plan", "Action | Target date | RAG status", ("May 2031 | Red", "June 2031 | Amber"), "other"),
        ("Harbour Plan", "Item | Target date | RAG status", ("May 2031 | Red", "June 2031 | Amber"), "work_plan"),
        ("Harbour Plan", "Action | Meeting date | RAG status", ("May 2031 | Red", "June 2031 | Amber"), "work_plan"),
        ("Work Programme", "Action | Target date | RAG status", ("May 2031 | Red", "June 2031 | Amber"), "work_plan"),
        ("Work Programme", "Measure | Actual | RAG status", ("40% | Red", "75% | Amber"), "work_plan"),
        ("Harbour Plan", "Action | Target date | Lead officer", ("May 2031 | A Ash", "June 2031 | B Elm"), "work_plan"),
    ],
)
def test_rated_actions_are_a_work_plan_only_under_its_title(title, header, values, kind) -> None:
    rows = f"| Paint the pier | {values[0]} |\n| Dredge the dock | {values[1]} |"
    text = f"# {title}\n\n| {header} |\n|---|---|---|\n{rows}"
    items = lay_out_pack(read_markdown(text)).pages[0].items
    paper = Paper("work_plan", title, None, [PageLayout(5, 595, 842, items)], items)
    assert resolve_kinds([paper_of("# Agenda"), paper], context())[0][1].kind == kind


def kinds_in(text: str) -> list[str]:
    return [section.kind for section in read(text).sections]


LETTER = """To: Licensing Unit\nFrom: Ann Ash\nDate: 4 May 2030\nSubject: The Anchor\nDear Mr Elm,
## Background\n1. Later hours would add to the noise.\nYours sincerely"""


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        (LETTER, "other"),
        (LETTER.replace("Licensing Unit", "Licensing Committee"), "report"),
        (LETTER.replace("The Anchor", "Report on the Anchor"), "report"),
        (LETTER.replace("Mr Elm", "Councillors"), "report"),
        (LETTER.replace("Licensing Unit", "All Members"), "report"),
        (f"{LETTER}\n## Recommendation\nThat the hours be kept.", "report"),
        ("Title: Boundary\nAuthor: Ann Ash\nDate: 4 May 2030\n## Purpose\nTo show the map at scale 1:500.", "report"),
        ("# Ground Floor\nBar\nTitle: Layout\nDate: 4 May 2030\nScale: 1:100\nStatus: Planning\nRef: 102", "other"),
        ("Bar\n|Title|Layout|\r|-|-|\r|Date|4 May 2030|\r|Scale|1:100|\r|Author|AA|\r|Status|Draft|", "other"),
        ("# Stall Licence\nPlease complete this form.\nTitle: Mr\nWard: Quay\nDate: 4 May 2030\nReference: 1", "other"),
    ],
)
def test_a_letter_a_drawing_and_a_form_are_not_reports(text: str, kind: str) -> None:
    assert kinds_in(text) == [kind]


def test_a_report_may_have_a_location_plan_on_its_first_page() -> None:
    first = "Application No: 30/00123/FUL\nSite: 1 Quay Street\nProposal: Porch\nWard: Quay\n\nScale 1:1250\n"
    assert len(parse_text(f"{first}\f1. Site description\n\n{SENTENCE}").reports) == 1


@pytest.mark.parametrize(
    ("line", "is_minutes"),
    [
        ("Approved by the Council at the meeting held on", False),
        ("This policy was adopted at a meeting of the Council held on", False),
        ("Minutes as approved by the Parish Council of the meeting held on", True),
    ],
)
def test_a_policy_that_cites_a_meeting_is_not_its_minutes(line: str, is_minutes: bool) -> None:
    body = "## 1. Plots\nEach household may rent one.\n## 2. Sheds\nA shed needs consent."
    paper = paper_of(f"# Allotments\n{line} 7 May 2030.\n{body}", "minutes")
    (resolved,), _ = resolve_kinds([paper], context(), has_agenda=False)
    assert (resolved.kind == "minutes") == is_minutes


def test_a_text_may_start_with_a_blank_page() -> None:
    notice = "This page is intentionally left blank"
    assert kinds_in(f"{notice}\n{MINUTES}") == ["blank", "minutes"]
    assert len(read(notice, agenda("3. Fees", pages=False)).agenda) == 3


@pytest.mark.parametrize("kinds", [("other", "work_plan"), ("work_plan", "other")])
@pytest.mark.parametrize(
    ("header", "first", "count"), [("Member | Interest", "Ann Ash", 0), ("Meeting | Item", "4 June 2031", 1)]
)
def test_a_table_may_be_a_work_plan_only_if_it_would_give_one(
    kinds: tuple[str, str], header: str, first: str, count: int
) -> None:
    paper = paper_of(f"| {header} |\n| {first} | Pier repairs |\n| {first} | Harbour fees |", kinds[0])
    paper.kind_probabilities = dict(zip(kinds, (0.51, 0.49), strict=True))
    ctx = context()
    resolve_kinds([paper], ctx)
    assert [note.code for note in ctx.diagnostics] == ["section-uncertain"] * count


@pytest.mark.parametrize(("mark", "sentences", "kind"), [("?", 40, "other"), ("?", 2, "report"), ("", 40, "report")])
def test_a_questionnaire_with_long_answers_is_not_a_table_of_data(mark: str, sentences: int, kind: str) -> None:
    answer = "The change affects older people. " * sentences
    rows = "".join(f"| Effect on group {number}{mark} | Some | {answer} |\n" for number in range(1, 5))
    pack = parse_text(f"# Impact Assessment\n\n| People | Effect | Answer |\n| --- | --- | --- |\n{rows}")
    assert [section.kind for section in pack.sections] == [kind]
