"""Read the output of OCR engines: hOCR and ALTO, which give each word a position on the page."""

from collections.abc import Iterable, Iterator

from lxml import etree
from lxml import html as lxml_html

from agendaparse.document import Box, Document, Notice, Page, Run, Style
from agendaparse.errors import DamagedError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import normalise
from agendaparse.grammar.values import parse_float
from agendaparse.readers.html.reader import tree_of
from agendaparse.readers.scan.notices import with_warning
from agendaparse.readers.scan.words import Word, mean_confidence

A4_HEIGHT = 842.0  # points; assumed if the file gives no resolution
USUAL_DPI = 300.0
USUAL_PAGE = (2480.0, 3508.0)  # A4 in pixels at this resolution

_PROPERTY = regex.compile(r"\b(bbox|baseline|x_f?size|x_wconf|scan_res)((?:\s+-?\d+(?:\.\d+)?)+)")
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
        properties = _properties(element)
        left, top, right, bottom = _box(properties) or (0.0, 0.0, *USUAL_PAGE)
        resolution = properties.get("scan_res", [0.0])[-1]  # "0 0" if the engine was given none
        scale = 72 / resolution if resolution else _scale(bottom - top)
        words = (word.moved(-left, -top) for word in words_of(element))
        _add_page(document, right - left, bottom - top, scale, words)
    return document


def pages_of(root: lxml_html.HtmlElement | None) -> list[lxml_html.HtmlElement]:
    """The pages of hOCR."""
    return [] if root is None else list(root.xpath("//*[contains(concat(' ', @class, ' '), ' ocr_page ')]"))


def words_of(page: lxml_html.HtmlElement, *, rotated: bool = True) -> Iterator[Word]:
    """Yield the words of an hOCR page, in pixels.

    Args:
        page: Its element.
        rotated: Whether to include lines that are marked as vertical. If the engine was looking for horizontal text,
            these are columns of numbers.
    """
    for line_number, line in enumerate(page.xpath(f".//*[{_LINES}]") or [page], 1):
        if not rotated and "textangle" in (line.get("title") or ""):
            continue
        line_properties = _properties(line)
        line_box = None if line is page else _box(line_properties)
        slope, offset = line_properties.get("baseline", [0.0, 0.0])[:2]
        size = next((line_properties[name][0] for name in ("x_size", "x_fsize") if name in line_properties), 0.0)
        for word in line.xpath(".//*[contains(@class, 'ocrx_word') or contains(@class, 'ocr_word')]"):
            text = _text_of(word)
            properties = _properties(word)
            box = _box(properties)
            if not text or box is None:
                continue
            left, _, _, bottom = line_box or box
            bold = bool(word.xpath("boolean(.//strong or .//b or ancestor::strong or ancestor::b)"))
            yield Word(
                text,
                *box,
                baseline=bottom + offset + slope * ((box[0] + box[2]) / 2 - left),
                size=size or (line_box or box)[3] - (line_box or box)[1],
                confidence=properties.get("x_wconf", [0.0])[0],
                line=line_number,
                bold=bold,
                italic=bool(word.xpath("boolean(.//em or .//i)")),
            )


def _text_of(word: lxml_html.HtmlElement) -> str:
    """The text of a word. Each letter that has a box of its own is written on a line of its own."""
    letters = word.xpath("*[contains(@title, 'x_bboxes')]/text() | */*[contains(@title, 'x_bboxes')]/text()")
    return normalise("".join(letters or word.itertext()))


def _properties(element: lxml_html.HtmlElement) -> dict[str, list[float]]:
    """Return the numeric properties in the title of an hOCR element, by name."""
    found = _PROPERTY.findall(element.get("title") or "")
    return {name: [parse_float(number) or 0.0 for number in numbers.split()] for name, numbers in found}


def _box(properties: dict[str, list[float]]) -> tuple[float, float, float, float] | None:
    """Return left, top, right and bottom; None for an empty box."""
    box = properties.get("bbox", [])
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
            message = f"{len(lost)} words of page {page} have no position and were left out, starting with “{lost[0]}”."
            document.notes.append(Notice("page-incomplete", message, page))
    return document


def _alto_words(
    line: etree._Element, number: int, fonts: dict[str | None, tuple[float | None, str]], scale: float, lost: list[str]
) -> Iterator[Word]:
    """Yield the words of a line. Those without a position are appended to `lost`."""
    top = parse_float(line.get("VPOS"))
    height = parse_float(line.get("HEIGHT"))
    for word in line.iter("{*}String"):
        text = normalise(word.get("CONTENT") or "")
        if not text:
            continue
        x, y = parse_float(word.get("HPOS")), parse_float(word.get("VPOS"))
        if x is None or y is None:
            lost.append(text)
            continue
        width, tall = (max(parse_float(word.get(name)) or 0.0, 0.0) for name in ("WIDTH", "HEIGHT"))
        points, style = _alto_font(word, line, fonts)
        base = y + tall if top is None or height is None else top + height  # the line's, so that its words align
        size = points / scale if points else (height or tall)
        if word.get("SUBS_TYPE") == "HypPart1":  # the first half of a word that is broken at the end of the line
            text += "\N{SOFT HYPHEN}"
        confidence = 100 * (parse_float(word.get("WC")) or 0.0)
        yield Word(text, x, y, x + width, y + tall, base, size, confidence, number, "bold" in style, "italic" in style)


def _alto_font(
    word: etree._Element, line: etree._Element, fonts: dict[str | None, tuple[float | None, str]]
) -> tuple[float | None, str]:
    """A word's size in points and its style, such as "bold italics". Without a font of its own, it has its line's."""
    names = f"{word.get('STYLEREFS', '')} {line.get('STYLEREFS', '')}".split()
    points, style = next((fonts[name] for name in names if name in fonts), (None, ""))
    return points, f"{style} {word.get('STYLE', '').lower()}"


def _add_page(document: Document, width: float, height: float, scale: float, words: Iterable[Word]) -> None:
    """Add a page with its words, and report the engine's confidence. `scale` is points per pixel."""
    document.page_count += 1
    page = Page(document.page_count, width * scale, height * scale)
    document.pages.append(page)
    found = list(words)
    for word in found:
        # The height of a line includes ascenders and descenders, as a font size does.
        size = max(round(word.size * scale * 2) / 2, 4.0)
        x1 = max(word.x1, word.x0 + 1)
        bottom = max(word.bottom, word.top + 1)
        box = Box(word.x0 * scale, word.top * scale, x1 * scale, bottom * scale)
        text = word.text if word.text.endswith("\u00ad") else f"{word.text} "
        page.runs.append(Run(text, box, word.baseline * scale, Style("", size, word.bold, word.italic, 0)))
    if found:
        confidence = mean_confidence([word for word in found if word.confidence])
        suffix = f" with a confidence of {confidence:.0f}%" if confidence else ""
        used = Notice("ocr-used", f"The text of page {page.number} was recognised{suffix}.", page.number)
        document.notes.extend(with_warning(used, confidence))


def _scale(height: float) -> float:
    """Estimate points per pixel from a page's height in pixels."""
    by_dpi = 72 / USUAL_DPI
    return by_dpi if 500 < height * by_dpi < 1300 else A4_HEIGHT / max(height, 1.0)
