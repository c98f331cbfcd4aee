from dataclasses import replace

import pytest

from agendaparse.document import Box, Image, Page, Run, Shape, Style
from agendaparse.readers.scan import selection
from agendaparse.readers.scan.selection import copier_faults, is_garbled, reads_better
from tests.readers.scan.draw import GOOD, POOR

MOJIBAKE = "7KH&RXQFLO UHVROYHG WKDW W#H UHS%RUW EH QR$WHG DQG WK*H EX+GJHW DS)SURYHG " * 6
CIPHER = "388+3*'3)+ 5414-/+7,46(7 +3)+ ..445. 116'9*;+11 6',8 /398+7 4,8.+ 2++8/3-.+ 1*43 " * 6
NUMBERS = "Service Budget Actual 1,200 1,180 -20 3,400 3,395 -5 Schools Roads Libraries 45.2% 78 " * 6
WELSH = "Penderfynodd y Cyngor fod yr adroddiad yn cael ei dderbyn ac i'w gymeradwyo gan y Cadeirydd. " * 6
PRIVATE_USE = "".join(chr(0xE000 + i % 90) for i in range(400))


def needs_ocr(scan, *, garbled=False, anew=False):
    return selection.needs_ocr(scan, garbled=garbled or bool(copier_faults([scan])), anew=anew)


def copier_notices(scans):
    return selection.copier_notices(scans, copier_faults(scans))


def page(text: str = "", *, picture: bool = True, hidden: bool = False, in_xobject: bool = False) -> Page:
    box = Box(0, 0, 595, 842)
    runs = [
        Run(text, Box(50, 50, 500, 62), 60, Style("Arial", 11, False, False, 0), hidden=hidden, in_xobject=in_xobject)
    ]
    return Page(1, 595, 842, runs if text else [], images=[Image(box)] if picture else [])


@pytest.mark.parametrize(
    ("found", "needed"),
    [
        (page(), True),
        (page("Page 3", in_xobject=True), True),  # a stamp on a scan
        (page(picture=False), False),  # blank
        (page(GOOD), False),
        (page(GOOD, picture=False), False),
        (page(GOOD, hidden=True), False),
        (page(POOR, hidden=True), True),
        (page(MOJIBAKE, picture=False), True),
        (page(CIPHER, picture=False), True),  # the font maps letters to digits and punctuation
        (page(NUMBERS, picture=False), False),
        (page(NUMBERS, hidden=True), False),
        (page(WELSH, picture=False), False),
        (page(WELSH, hidden=True), False),
    ],
)
def test_pages_without_usable_text_need_ocr(found: Page, needed: bool) -> None:
    assert needs_ocr(found) is needed


def test_unmapped_characters_need_ocr() -> None:
    private = page(PRIVATE_USE, picture=False)
    assert needs_ocr(private, garbled=is_garbled(private))
    assert not is_garbled(page(GOOD))
    assert not is_garbled(page(PRIVATE_USE[:20]))


@pytest.mark.parametrize(
    ("picture", "layer", "better"),
    [(GOOD, POOR, True), (POOR, GOOD, False), (GOOD, GOOD, False), (GOOD, PRIVATE_USE, True)],
)
def test_ocr_text_replaces_a_layer_only_if_it_is_better(picture: str, layer: str, better: bool) -> None:
    assert reads_better(page(picture).runs, page(layer).runs) is better


def test_a_usable_text_layer_is_replaced_on_request() -> None:
    assert needs_ocr(page(GOOD, hidden=True), anew=True)
    assert not needs_ocr(page(GOOD), anew=True)


def test_outlined_text_needs_ocr() -> None:
    drawn = page(picture=False)
    drawn.shapes = [Shape("drawing", Box(50 + 6 * at, 50, 55 + 6 * at, 58), 0, None) for at in range(80)]
    assert needs_ocr(drawn)
    drawn.runs = page(GOOD).runs
    assert not needs_ocr(drawn)


def test_a_damaged_page_gets_no_ocr() -> None:
    damaged = page()
    damaged.problem = "cannot be read"
    assert not needs_ocr(damaged)


MISREAD = "RES0LVED RESOLVEO Counci1 Counci11or COUNClL Mernbers £48,5OO £4B,500 £48,50O f48,500 f500".split()
MISREAD += "JuIy Ju1y Apri1 wi11 0fficer lO I5 l2th 2O 2O31 7,2S0 E2O,OOO L4,000 (f1.5m) 8120,000 tbe payrnent".split()
MISREAD += ["a loan of 24,100", "24,100 be spent", "1S May 2031", "203l", "Councll", "wi|l", "£12.500"]
MISREAD += "Couneil Marcb 8udget vvas clecision CIIr 3Oth 7.3Opm £3,G00 £4,50 ?8,000 J3,200".split()
MISREAD += ["the harbour and the harbonr"]
PRINTED = "HW11AB S106 30/0412/FUL E1.12 Phase1 resolves government Thornmere £2B KPIs".split()
PRINTED += [*"McIver 240l 10th 12B B1234 II 3.1a 7o'clock adjournment".split(), "a loan of £4,100", "24,100 homes"]
PRINTED += [*"TBC £1.250m (£4,100.50) £5-£10 £9/hour £000s -1,200 €9,400 1,200sqm".split(), "hold a bold line"]
PRINTED += ["Ms Connell", "Mr Barbour saw the harbour", "£1.250 million"]
PRINTED += ["FoI", "NetIncome", "£50.It", "£50.00;Elmbury", "ambitious ambitions"]


@pytest.mark.parametrize("hidden", [True, False])
@pytest.mark.parametrize("word", MISREAD + PRINTED)
def test_a_copiers_misreading_needs_ocr_or_a_warning(word, hidden):
    scan, is_misread = page(f"{GOOD} {word} {'' if hidden else 'rneeting'}", hidden=hidden), word in MISREAD
    assert needs_ocr(scan) is is_misread
    faults = [notice.message for notice in copier_notices([scan]) if "has misread words" in notice.message]
    assert ["--ocr" in message for message in faults] == ([True] if is_misread else [])


@pytest.mark.parametrize(("lefts", "is_table"), [((50, 150, 250, 350), True), ((50, 150), False)])
def test_a_copiers_text_does_not_replace_a_table(lefts, is_table):
    scan = page("the rent", hidden=True)
    scan.runs = [replace(scan.runs[0], box=Box(x, y, x + 40, y + 12)) for y in range(100, 300, 20) for x in lefts]
    assert needs_ocr(scan) is is_table


@pytest.mark.parametrize(("top", "is_stamp"), [(810, True), (400, False)])
def test_a_stamp_does_not_hide_letters_drawn_as_shapes(top, is_stamp):
    drawn = page("Page 3", picture=False)
    drawn.runs = [replace(drawn.runs[0], box=Box(280, top, 320, top + 12))]
    drawn.shapes = [Shape("drawing", Box(x, 200, x + 4, 208)) for x in range(60, 540, 5)]
    assert needs_ocr(drawn) is drawn.is_textless is is_stamp


def test_a_copiers_misreading_is_reported_in_a_page_that_a_pack_embeds():
    scan = page(f"{GOOD} RES0LVED", hidden=True)
    scan.runs = [replace(run, in_xobject=True) for run in scan.runs]
    [notice] = copier_notices([scan])
    assert notice.code == "ocr-uncertain"
    assert "has misread words" in notice.message


@pytest.mark.parametrize(("second", "is_table"), [("Status", True), ("RAG", True), ("Status of the pier", False)])
def test_a_column_of_colours_is_known_by_its_header(second, is_table):
    scan = page("Indicator", hidden=True)
    scan.runs = [replace(scan.runs[0], box=Box(50, 100, 90, 112))]
    scan.runs.append(replace(scan.runs[0], text=second, box=Box(250, 100, 290, 112)))
    assert needs_ocr(scan) is is_table


@pytest.mark.parametrize("word", ["E1.10", "rnib.org.uk"])
def test_one_odd_word_on_a_background_picture_is_as_printed(word):
    assert not needs_ocr(page(f"{GOOD} {word} and {word}", hidden=False))


@pytest.mark.parametrize(("hidden", "codes"), [(True, ["ocr-uncertain"]), (False, [])])
def test_a_copiers_text_that_looks_right_is_still_uncertain(hidden, codes):
    assert [notice.code for notice in copier_notices([page(GOOD, hidden=hidden)])] == codes
