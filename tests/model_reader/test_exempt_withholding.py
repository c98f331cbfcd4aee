"""A paper that may be private is not sent, even if only pages that were not requested show it."""

import pytest

import agendaparse
from tests.api.paged_papers import FRONT, MINUTES, MORE, PACK, pdf, report_page
from tests.batch.samples import shared_engine
from tests.display.private_papers import AGENDA, EXCLUDED, PUBLIC, SECRET, minutes, report
from tests.model_reader.samples import Scripted

OPEN_AGENDA = AGENDA.replace("## Exempt Items\n\n", "")
ITEMS = f"## 2. Harbour Pier Repairs\n\nNoted.\n\n## 4. Ferry Lease\n\n{EXCLUDED} for this item.\n\nIt was let.\n"
OPEN = {"Pier.md": report("Harbour Pier Repairs", PUBLIC)}
UNLISTED = {"Late.md": report("Kennel Contract", SECRET)}
FERRY = {"Ferry.md": report("Ferry Lease", SECRET)}
CASES = {
    "unlinked, beside a closed item": ({"Agenda.md": AGENDA} | UNLISTED, False),
    "unlinked, in an open meeting": ({"Agenda.md": OPEN_AGENDA} | UNLISTED, True),
    "closed by the minutes": ({"Agenda.md": OPEN_AGENDA, "Minutes.md": minutes(ITEMS)} | FERRY, False),
    "closed at an earlier meeting": (
        {"Agenda.md": OPEN_AGENDA, "Minutes.md": minutes(ITEMS, "14 January 2031")} | FERRY,
        True,
    ),
}


@pytest.mark.parametrize("is_batch", [False, pytest.param(True, marks=pytest.mark.extended)], ids=["parse", "batch"])
@pytest.mark.parametrize(("papers", "is_sent"), CASES.values(), ids=CASES)
def test_a_paper_that_may_be_of_a_closed_item_is_not_sent(tmp_path, papers, is_sent, is_batch):
    (folder := tmp_path / "papers").mkdir()
    for name, content in (papers | OPEN).items():
        (folder / name).write_text(content, "utf8")
    model = Scripted("{}")
    if is_batch:
        agendaparse.run_batch(folder, tmp_path / "archive", engine=shared_engine(), ocr=False, model=model)
    else:
        agendaparse.parse(sorted(folder.iterdir()), model=model, answers=tmp_path / "answers")
    sent = "".join(request.prompt for request in model.requests)
    assert (SECRET in sent, PUBLIC in sent) == (is_sent, True)


MARKED_AT_END = [
    report_page(2, "Kiosk", SECRET),
    *MORE,
    "Not for publication|The rent is a tenth of the takings each year.",
]
BIDS = f"Appendix 1|Bids|The best bid was from {SECRET}."
PLANS = ["Appendix 2|Plans|The plans are drawn to scale.", *MORE]
CLOSING_REPORT = report_page(2, "Kiosk", "the tenant") + "|Appendix 1 is exempt from publication."
CLOSED_LATER = [FRONT, f"Agenda Item 2|{BIDS}", report_page(4, "Slipway", "the club"), *PLANS, CLOSING_REPORT]
CLOSED_LATER_WITHOUT_ITEMS = [BIDS, *PLANS, CLOSING_REPORT.removeprefix("Agenda Item 2|")]


@pytest.mark.parametrize(
    ("content", "pages", "expected"),
    [
        (PACK, "2-3", {PUBLIC}),
        (MINUTES, "1", {PUBLIC}),
        (MINUTES, "2", set()),
        (MARKED_AT_END, "1", set()),
        (CLOSED_LATER, "2", set()),
        ([PACK[2], *MORE, PACK[1], FRONT], "1", set()),
        (CLOSED_LATER_WITHOUT_ITEMS, "1", set()),
    ],
)
def test_some_pages_are_as_private_as_in_their_file(tmp_path, content, pages, expected):
    model = Scripted("{}")
    pack = agendaparse.parse(pdf(*content), pages=pages, ocr=False, model=model, answers=tmp_path)
    shown = "".join(section.to_html() for section in pack.sections)
    assert {word for word in (PUBLIC, SECRET) if word in shown} == expected
    assert not any(SECRET in request.prompt for request in model.requests)
