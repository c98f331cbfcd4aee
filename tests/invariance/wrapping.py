"""Wrap the running text of a paper, and write its lines as plain text or as a PDF that is drawn line by line."""

import io
import re
from itertools import groupby

from reportlab.pdfgen.canvas import Canvas

from agendaparse import parse, parse_text

PARTS = {"meeting", "membership", "agenda", "minutes", "reports", "rag_tables", "work_plans"}
NOT_FACTS = {"where", "row_lines", "row_pages"}
FONT_SIZE = 11
MARGIN = 50

_SENTENCE = re.compile(r"(?=(?:.*? [a-z]+\b){3}).*[.;:]$")
_NAMES = re.compile(r"(?i:.*\b(?:cllrs?|councillors?|present|members)\b)(?:.*?(?:,| and) [A-Z]){2}")
_ROW = re.compile(r"\t|\||   ")
_SPACE = re.compile(r" (?![-–] |\(?\w{1,3}\) |1\. )")  # not before what would then start a list


def wrapped(text, least, most, rng):
    """A text with its sentences and lists of names wrapped. Each line has a random width from `least` to `most`."""
    lines = []
    for line in text.split("\n"):
        if _ROW.search(line) or not (_SENTENCE.match(line) or _NAMES.match(line)):
            lines.append(line)
            continue
        first, *words = _SPACE.split(line)
        lines.append(first)
        width = rng.randint(least, most)
        for word in words:
            if len(lines[-1]) + 1 + len(word) > width:
                lines.append(word)
                width = rng.randint(least, most)
            else:
                lines[-1] += f" {word}"
    return "\n".join(lines)


def drawn(text, leading):
    """A PDF with one page that is large enough for the lines of a text, which are `leading` points apart."""
    lines = text.expandtabs().split("\n")
    width = max(595, 2 * MARGIN + 0.6 * FONT_SIZE * max(map(len, lines)))
    height = max(842, 4 * MARGIN + leading * len(lines))
    result = io.BytesIO()
    canvas = Canvas(result, pagesize=(width, height), invariant=True)
    canvas.setFont("Helvetica", FONT_SIZE)
    for row, line in enumerate(lines):
        canvas.drawString(MARGIN, height - 2 * MARGIN - row * leading, line)
    canvas.save()
    return result.getvalue()


def _dense(text):
    return text.replace("\n\n", "\n")


READERS = {
    "text": parse_text,
    "text without empty lines": lambda text: parse_text(_dense(text)),
    "pdf": lambda text: parse(drawn(text, 14), ocr=False),
    "pdf without empty lines": lambda text: parse(drawn(_dense(text), 14), ocr=False),
    "double-spaced pdf": lambda text: parse(drawn(_dense(text), 24), ocr=False),
}


def facts(pack):
    """Each value of each record. The same prose in other paragraphs is the same fact."""
    return list(_values(pack.model_dump(mode="json", include=PARTS), ""))


def _values(node, path):
    if path.endswith(".paragraphs"):
        for exempt, paragraphs in groupby(node, key=lambda paragraph: paragraph.get("exempt")):
            prose = (value for name, value in _values(list(paragraphs), "") if name != ".exempt")
            yield path, f"{' '.join(prose)} (exempt: {exempt})"
    elif isinstance(node, list):
        for entry in node:
            yield from _values(entry, path)
    elif isinstance(node, dict):
        for name, value in node.items():
            if name not in NOT_FACTS:
                yield from _values(value, f"{path}.{name}")
    elif node is not None:
        yield path, " ".join(str(node).split())
