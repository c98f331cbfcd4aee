"""What OCR engines write: hOCR and ALTO, words with their place on the page."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from lxml import etree
from lxml import html as lxml_html

from agendaparse.document import Box, Document, Notice, Page, Run, Style
from agendaparse.errors import DamagedError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import normalise
from agendaparse.grammar.values import parse_float
from agendaparse.readers.html.reader import tree_of
from agendaparse.readers.scan.words import Word, confidence_of

A4_HEIGHT = 842.0  # points, where the file does not say how large a dot is
USUAL_DPI = 300.0
USUAL_PAGE = (2480.0, 3508.0)  # dots of A4 at this resolution

_FIGURES = regex.compile(r"\b(bbox|baseline|x_f?size|x_wconf|scan_res)((?:\s+-?\d+(?:\.\d+)?)+)")
_LINES = " or ".join(
    f"contains(@class, '{name}')" for name in ("ocr_line", "ocrx_line", "ocr_header", "ocr_caption", "ocr_textfloat")
)
_UNITS = {"mm10": 72 / 254, "inch1200": 72 / 1200}  # points in one unit of ALTO


def read_hocr(text: str) -> Document:
    """Read hOCR, as Tesseract, OCRopus, Kraken and others write it.

    Args:
        text: The markup.

    Returns:
        A document of pages whose runs are words, without name and hash.
    """
    root = tree_of(text)
    document = Document("", "", "text/vnd.hocr+html", text_layer="ocr")
    if root is None:
        return document
    document.language = root.get("lang") or root.get("{http://www.w3.org/XML/1998/namespace}lang")
    system = root.xpath("string(//meta[@name='ocr-system']/@content)")
    if system:
        document.properties["Producer"] = normalise(system)
    for element in pages_of(root):
        said = _said(element)
        left, top, right, bottom = _box(said) or (0.0, 0.0, *USUAL_PAGE)
        resolution = said.get("scan_res", [0.0])[-1]  # "0 0" where the engine was told none
        scale = 72 / resolution if resolution else _scale(bottom - top)
        words = (word.moved(-left, -top) for word in words_of(element))
        _add_page(document, right - left, bottom - top, scale, words)
    return document


def pages_of(root: lxml_html.HtmlElement | None) -> list[lxml_html.HtmlElement]:
    """The pages of hOCR."""
    return [] if root is None else list(root.xpath("//*[contains(concat(' ', @class, ' '), ' ocr_page ')]"))


def words_of(page: lxml_html.HtmlElement, *, turned: bool = True) -> Iterator[Word]:
    """The words of a page of hOCR, in the dots of its picture.

    Args:
        page: Its element.
        turned: Whether lines count that are said to run up or down: where an engine looked for level ones, they are
            numbers under each other.
    """
    for number, line in enumerate(page.xpath(f".//*[{_LINES}]") or [page], 1):
        if not turned and "textangle" in (line.get("title") or ""):
            continue
        about = _said(line)
        place = None if line is page else _box(about)
        slope, offset = about.get("baseline", [0.0, 0.0])[:2]
        size = next((about[name][0] for name in ("x_size", "x_fsize") if name in about), 0.0)
        for word in line.xpath(".//*[contains(@class, 'ocrx_word') or contains(@class, 'ocr_word')]"):
            text, said = normalise("".join(word.itertext())), _said(word)
            box = _box(said)
            if not text or box is None:
                continue
            left, _, _, bottom = place or box
            bold = bool(word.xpath("boolean(.//strong or .//b or ancestor::strong or ancestor::b)"))
            yield Word(
                text,
                *box,
                baseline=bottom + offset + slope * ((box[0] + box[2]) / 2 - left),
                size=size or (place or box)[3] - (place or box)[1],
                confidence=said.get("x_wconf", [0.0])[0],
                line=number,
                bold=bold,
                italic=bool(word.xpath("boolean(.//em or .//i)")),
            )


def _said(element: lxml_html.HtmlElement) -> dict[str, list[float]]:
    """The figures that an element of hOCR says of itself, by name."""
    found = _FIGURES.findall(element.get("title") or "")
    return {name: [parse_float(figure) or 0.0 for figure in figures.split()] for name, figures in found}


def _box(said: dict[str, list[float]]) -> tuple[float, float, float, float] | None:
    """Left, top, right and bottom; None for a box without room."""
    box = said.get("bbox", [])
    return (box[0], box[1], box[2], box[3]) if len(box) == 4 and box[0] <= box[2] and box[1] < box[3] else None


def read_alto(text: str) -> Document:
    """Read ALTO XML, as libraries' and ABBYY's engines write it.

    Args:
        text: The markup.

    Returns:
        A document of pages whose runs are words, without name and hash.

    Raises:
        DamagedError: The XML cannot be parsed.
    """
    parser = etree.XMLParser(recover=True, resolve_entities=False, no_network=True, remove_comments=True)
    root = etree.fromstring(text.encode(), parser)
    if root is None:
        raise DamagedError("The ALTO file is damaged beyond repair.")
    document = Document("", "", "application/alto+xml", text_layer="ocr")
    unit = (root.findtext(".//{*}MeasurementUnit") or "pixel").strip()
    fonts = {
        style.get("ID"): (parse_float(style.get("FONTSIZE")), (style.get("FONTSTYLE") or "").lower())
        for style in root.iter("{*}TextStyle")
    }
    for element in root.iter("{*}Page"):
        sides = zip(("WIDTH", "HEIGHT"), USUAL_PAGE, strict=True)
        width, height = (side if (side := parse_float(element.get(name)) or 0) > 0 else usual for name, usual in sides)
        scale = _UNITS.get(unit) or _scale(height)
        lost: list[str] = []
        lines = enumerate(element.iter("{*}TextLine"))
        words = (word for number, line in lines for word in _alto_words(line, number, fonts, scale, lost))
        _add_page(document, width, height, scale, words)
        if lost:
            page = document.page_count
            said = f"{len(lost)} words of page {page} have no place on it and were left out, from “{lost[0]}” on"
            document.notes.append(Notice("page-incomplete", said, page))
    return document


def _alto_words(
    line: etree._Element, number: int, fonts: dict[str | None, tuple[float | None, str]], scale: float, lost: list[str]
) -> Iterator[Word]:
    """The words of a line; those that stand nowhere on the page are `lost`."""
    top, height = parse_float(line.get("VPOS")), parse_float(line.get("HEIGHT"))
    for word in line.iter("{*}String"):
        text = normalise(word.get("CONTENT") or "")
        x, y = parse_float(word.get("HPOS")), parse_float(word.get("VPOS"))
        width, tall = (max(parse_float(word.get(name)) or 0.0, 0.0) for name in ("WIDTH", "HEIGHT"))
        if text and (x is None or y is None):
            lost.append(text)
        if not text or x is None or y is None:
            continue
        names = f"{word.get('STYLEREFS') or ''} {line.get('STYLEREFS') or ''}".split()
        said = next((fonts[name] for name in names if name in fonts), (None, ""))
        style = f"{said[1]} {(word.get('STYLE') or '').lower()}"
        base = y + tall if top is None or height is None else top + height
        size = said[0] / scale if said[0] else (height or tall)
        text += "\u00ad" if word.get("SUBS_TYPE") == "HypPart1" else ""
        sure = 100 * (parse_float(word.get("WC")) or 0.0)
        yield Word(text, x, y, x + width, y + tall, base, size, sure, number, "bold" in style, "italic" in style)


def _add_page(document: Document, width: float, height: float, scale: float, words: Iterable[Word]) -> None:
    """Add a page with its words, and say how sure the engine was of it; `scale` is the points in a dot."""
    document.page_count += 1
    page = Page(document.page_count, width * scale, height * scale)
    document.pages.append(page)
    found = list(words)
    for word in found:
        # A line's height holds ascenders and descenders, which a type size does too.
        size = max(round(word.size * scale * 2) / 2, 4.0)
        x1, bottom = max(word.x1, word.x0 + 1), max(word.bottom, word.top + 1)
        box = Box(word.x0 * scale, word.top * scale, x1 * scale, bottom * scale)
        text = word.text if word.text.endswith("\u00ad") else f"{word.text} "
        page.runs.append(Run(text, box, word.baseline * scale, Style("", size, word.bold, word.italic, 0)))
    if found:
        sure = confidence_of([word for word in found if word.confidence])
        said = f" with a confidence of {sure:.0f}%" if sure else ""
        document.notes.append(Notice("ocr-used", f"The text of page {page.number} was recognised{said}.", page.number))


def _scale(height: float) -> float:
    """Points in a dot, where only the number of dots is known: those of a page of usual height."""
    by_dpi = 72 / USUAL_DPI
    return by_dpi if 500 < height * by_dpi < 1300 else A4_HEIGHT / max(height, 1.0)
