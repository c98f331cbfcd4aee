"""Hidden text and confidential papers are not sent."""

from io import BytesIO

import pytest
from pikepdf import Pdf

import agendaparse
from agendaparse.grammar.reports.markings import may_be_marked
from tests.model_reader.samples import UNFAMILIAR, UNFAMILIAR_ANSWER, Scripted, codes, parse
from tests.readers.pdf.build import pdf_of, text
from tools.folders import FIXTURES


@pytest.mark.parametrize(
    "mark",
    [
        "CONFIDENTIAL",
        "Private and Confidential",
        "Private:",
        "Restricted-Staffing",
        "Confidential - Part 1",
        "Exempt: Yes/No",
        "Exempt: No, except Annex B",
        "OFFICIAL-SENSITIVE",
        "Exempt minutes",
        "Exempt - public excluded",
        "Confidential: Open Spaces",
        "Confidential - Not to be copied",
        "Restricted - no copies",
        "Classification: Exempt",
        "Part 2 - Not for publication",
        "NOT FOR PUBLICATION by virtue of paragraph 3",
        "This report is not for publication because it names tenants.",
        "Public Excluded Minutes",
        "CONFIDENTIAL REPORT TO CABINET",
        "Minutes of the Staffing Committee (Confidential)",
        "Staffing Committee - NOT FOR PUBLICATION",
        "Part II Minutes - Exempt",
        "This report contains exempt information and is not for publication.",
    ],
)
def test_markings(mark):
    assert may_be_marked([mark])


@pytest.mark.parametrize(
    "words",
    [
        "Classification: Unrestricted",
        "Exempt: No",
        "Exempt items",
        "7. Confidential minutes",
        "Non-exempt report",
        "Private hire fees",
        "Closed Session",
        "Part 2",
        "Appendix 2 is not for publication.",
        "Confidential waste is collected on Fridays.",
    ],
)
def test_other_uses_of_the_words(words):
    assert not may_be_marked([words])


def test_a_confidential_paper_is_sent_only_on_request(tmp_path):
    model, paper = Scripted(UNFAMILIAR_ANSWER), f"NOT FOR PUBLICATION\n\n{UNFAMILIAR}"
    assert (codes(parse(paper, model, tmp_path)), model.requests) == (["model-withheld"], [])
    assert parse(paper, model, tmp_path, send_exempt=True).minutes[0].decisions()


@pytest.mark.parametrize(
    ("title", "is_sent"), [("(Private Pack)Agenda Document", False), ("(Public Pack)Agenda", True)]
)
def test_the_title_of_a_file_decides_whether_its_papers_are_sent(tmp_path, title, is_sent):
    model = Scripted("{}")
    with Pdf.open(BytesIO(pdf_of(text("The tenant has paid no rent.")))) as pdf:
        pdf.docinfo["/Title"] = title
        pdf.save(tmp_path / "pack.pdf")
    agendaparse.parse(tmp_path / "pack.pdf", model=model, answers=tmp_path / "answers")
    assert bool(model.requests) == is_sent


def test_the_request_for_starts_does_not_show_a_confidential_page(tmp_path):
    model, path = Scripted("{}"), FIXTURES / "packs" / "marlbeck-committee" / "pack.pdf"
    agendaparse.parse(path, model=model, answers=tmp_path / "public")
    assert model.requests[0].key.endswith("starts")
    assert not any("This report is not for publication" in request.prompt for request in model.requests)
    agendaparse.parse(path, model=agendaparse.ModelSettings(model, send_exempt=True), answers=tmp_path / "all")
    assert any("This report is not for publication" in request.prompt for request in model.requests)


@pytest.mark.parametrize(
    "hidden",
    [
        text("Quigley", y=600, more="3 Tr"),
        f"1 g {text('Quigley', y=600)}",
        f"{text('Quigley', y=600)} 90 595 200 20 re f",
        f"90 595 200 20 re f {text('Quigley', y=600)}",
    ],
    ids=["invisible", "white", "covered", "highlighted"],
)
def test_hidden_text_is_not_sent(tmp_path, hidden):
    model = Scripted("{}")
    agendaparse.parse(
        pdf_of(f"{text('The tenant has paid no rent.')} {hidden}"),
        model=model,
        answers=tmp_path,
    )
    (request,) = model.requests
    assert "The tenant" in request.text
    assert "Quigley" not in request.prompt


@pytest.mark.parametrize(
    ("title", "field", "is_sent"),
    [
        ("Pier", "Is this paper restricted? | Yes", False),
        ("Pier", "Exempt: | No", True),
        ("Confidential Pay Review", "Wards: | All", False),
        ("Confidential Reporting Policy", "Wards: | All", True),
        ("Exempt Housing Review", "Classification: | Open", True),
    ],
)
def test_the_title_block_decides_whether_a_report_is_sent(tmp_path, title, field, is_sent):
    rows = f"| Report to: | Cabinet |\n| --- | --- |\n| Subject: | {title} |\n| Report of: | Clerk |\n| {field} |"
    model = Scripted("{}")
    assert parse(f"{rows}\n\n## Recommendations\n\nThat the pier be sold.", model, tmp_path).reports
    assert bool(model.requests) == is_sent


MOTION = "That the public be excluded from the meeting for the following item."


@pytest.mark.parametrize(
    ("items", "is_sent"),
    [
        (f"3. Exclusion of the Public|{MOTION}|4. Staffing", False),
        (f"3. Budget|{MOTION}|4. Staffing", False),
        (f"3. Exclusion of the Public|{MOTION}|4. Staffing|The public will then be readmitted.", True),
        ("3. Budget|4. Staffing (Exempt)", True),
    ],
)
def test_papers_are_withheld_until_the_public_return(tmp_path, items, is_sent):
    front = f"Ambry District Council|Cabinet|6 May 2031 at 7 pm|AGENDA|1. Apologies|2. Minutes|{items}|5. Pier Lease"
    report = "Agenda Item 5|Report to: Cabinet|Subject: Pier Lease|Report of: Clerk|Recommendation|That Quigley pays."
    pack, model = Pdf.new(), Scripted("{}")
    for page in (front, report):
        content = "".join(text(line, y=760 - 30 * row) for row, line in enumerate(page.split("|")))
        source = Pdf.open(BytesIO(pdf_of(content)))
        pack.pages.extend(source.pages)
    pack.save(tmp_path / "pack.pdf")
    assert not agendaparse.parse(tmp_path / "pack.pdf", model=model, answers=tmp_path / "answers").item("5").exempt
    assert any("Quigley" in request.prompt for request in model.requests) == is_sent


EXCLUSION = "## 4. Exclusion of the public\n\nRESOLVED that the press and public be excluded."
STAFFING = "He has lumbago.\n\n| Name | Days |\n| --- | --- |\n| Quigley | 9 |\n\nRESOLVED that sick pay be extended."
LAMPS = "## 6. Lamps\n\nRESOLVED that the lamps be lit."
CLOSED_ITEMS = {
    "last": f"{EXCLUSION}\n\n## 5. Staffing\n\n{STAFFING}",
    "marked": f"## 4. Gates\n\nNoted.\n\n## 5. Staffing (Confidential)\n\n{STAFFING}\n\n{LAMPS}",
    "cites the next": f"## 4. Gates\n\nNoted.\n\n## 5. Staffing (Exempt)\n\nSee 6. Lamps.\n\n{STAFFING}\n\n{LAMPS}",
}


@pytest.mark.parametrize("closed", CLOSED_ITEMS.values(), ids=CLOSED_ITEMS)
def test_an_exempt_minute_is_not_sent_and_keeps_the_rules_reading(tmp_path, closed):
    model, paper = Scripted(UNFAMILIAR_ANSWER), f"{UNFAMILIAR}\n{closed}\n"
    pack = parse(paper, model, tmp_path / "open")
    (request,) = model.requests
    assert not any(word in request.prompt for word in ("Staffing", "lumbago", "Quigley", "sick pay"))
    assert "the roof is mended" in request.text
    assert ("the lamps be lit" in request.text) == (LAMPS in closed)
    assert "model-withheld" in codes(pack)
    items = pack.minutes[0].items
    assert items[0].resolutions  # which only the model reads
    assert [item for item in items if item.exempt] == [agendaparse.parse_text(paper).minutes[0].items[4]]
    assert "model-withheld" not in codes(parse(paper, model, tmp_path / "all", send_exempt=True))
    assert "lumbago" in model.requests[-1].text


@pytest.mark.parametrize("heading", ["", "### 4.1 Staffing\n\n"])
def test_a_minute_that_goes_on_after_its_exclusion_is_not_sent(tmp_path, heading):
    model, paper = Scripted(UNFAMILIAR_ANSWER), f"{UNFAMILIAR}\n{EXCLUSION}\n\n{heading}{STAFFING}\n"
    pack = parse(paper, model, tmp_path)
    assert "lumbago" not in model.requests[0].prompt
    assert pack.minutes[0].items[-1] == agendaparse.parse_text(paper).minutes[0].items[-1]


@pytest.mark.parametrize(
    "ending",
    [
        "## 4. Exclusion of the public\n\nThere was no need to exclude the public.\n\nThe lamps were lit.",
        f"## 3a. Lamps\n\nThe lamps were lit.\n\n{EXCLUSION}\n\n## 5. Staffing\n\nThe lamps were lit.",
    ],
    ids=["no exclusion", "the same words as an exempt minute"],
)
def test_open_text_beside_an_exclusion_is_sent(tmp_path, ending):
    model = Scripted("{}")
    parse(f"{UNFAMILIAR}\n{ending}\n", model, tmp_path)
    assert model.requests[0].text.count("The lamps were lit") == 1


def test_the_request_for_starts_does_not_show_an_exempt_minute(tmp_path):
    pages = (
        "Ambry Town Council|Minutes of the meeting held on 6 May 2031|Present: Cllrs Ash and Elm|1. Pier|"
        "RESOLVED that the pier be let.|2. Exclusion of the Public|RESOLVED that the public be excluded.",
        "3. Staffing|Quigley is unwell.|RESOLVED that sick pay be extended.",
        "Agenda Item 5|Report to: Cabinet|Subject: Pier Lease|Report of: Clerk|Recommendation|That the rent be paid.",
    )
    pack, model = Pdf.new(), Scripted("{}")
    for page in pages:
        content = "".join(text(line, y=760 - 30 * row) for row, line in enumerate(page.split("|")))
        source = Pdf.open(BytesIO(pdf_of(content)))
        pack.pages.extend(source.pages)
    pack.save(tmp_path / "pack.pdf")
    agendaparse.parse(tmp_path / "pack.pdf", model=model, answers=tmp_path / "answers")
    assert model.requests[0].key.endswith("starts")
    assert any("the pier be let" in request.text for request in model.requests)
    assert not any("Quigley" in request.prompt for request in model.requests)


def test_minutes_without_an_open_item_are_not_sent(tmp_path):
    model, paper = Scripted("{}"), f"{UNFAMILIAR.partition('## 1.')[0]}## 1. Staffing (Confidential)\n\n{STAFFING}"
    assert (codes(parse(paper, model, tmp_path)), model.requests) == (["model-withheld"], [])
