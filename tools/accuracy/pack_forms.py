"""Join papers into one pack, as a PDF, a text or a Word file."""

import io
import re
from html import escape

import docx
import pikepdf
from reportlab.lib.styles import ParagraphStyle
from reportlab.platypus import Paragraph, SimpleDocTemplate, Table

OTHER_MARKUP = re.compile(r"\b_(?!_)|(?<!_)_\b|~~|`|<!--.*?-->|</?\w+>|[\x00-\x08\x0b-\x1f\ufffe\uffff]")
BULLET_BEFORE_NUMBER = re.compile(r"(?m)^ *- (?=\W*(?:\d|\w{1,3}[.)]))")  # the converter writes "- 1. Apologies"
TABLE_OR_LINE = re.compile(r"(?m)((?:^\|.*\n?)+)|^(#* *)(\S.*)")
TABLE_STYLE = [("GRID", (0, 0), (-1, -1), 0.5, "black"), ("VALIGN", (0, 0), (-1, -1), "TOP")]


def merged(files, pages=None, limit=None):
    """One PDF of the files, or of a range of their `pages`. A file over the `limit` of pages loses its middle."""
    sources = [pikepdf.open(io.BytesIO(file)) for file in files]
    pdf = pikepdf.new()
    for source in sources:
        kept = source.pages[pages[0] - 1 : pages[1]] if pages else list(source.pages)
        if limit and len(kept) > limit:
            kept = kept[: limit - 2] + kept[-2:]
        pdf.pages.extend(kept)
    result = io.BytesIO()
    pdf.save(result, deterministic_id=True)
    return result.getvalue()


def joined(texts):
    return "\n\n".join(text.strip("\n") for text in texts).encode()


def blocks(markdown):
    """Yield the heading level and text of each paragraph, and 0 and the rows of each table. Only bold is kept."""
    markdown = OTHER_MARKUP.sub("", re.sub("<br>|</sup>", " ", markdown))
    for table, hashes, text in TABLE_OR_LINE.findall(BULLET_BEFORE_NUMBER.sub("", markdown)):
        if rows := [line.strip()[1:-1].split("|") for line in table.splitlines() if line.strip("|-: ")]:
            width = max(map(len, rows))
            yield 0, [[cell.strip() for cell in row] + [""] * (width - len(row)) for row in rows]
        elif text:
            yield hashes.count("#"), re.sub("^- ", "• ", " ".join(text.split()))


def add_runs(paragraph, text):
    for index, run in enumerate(text.split("**")):
        paragraph.add_run(run).bold = True if index % 2 else None


def add_table(document, rows, style):
    for row, texts in zip(document.add_table(len(rows), len(rows[0]), style).rows, rows, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            add_runs(cell.paragraphs[0], text)


def as_word(texts, table_style=None):
    """Markdown texts as a Word file, with a page break between them."""
    document = docx.Document()
    for index, text in enumerate(texts):
        if index:
            document.add_page_break()
        for level, block in blocks(text):
            if isinstance(block, str):
                add_runs(document.add_heading(level=level) if level else document.add_paragraph(), block)
            else:
                add_table(document, block, table_style)
    result = io.BytesIO()
    document.save(result)
    return result.getvalue()


def flowed_paragraph(text, size=11, bold=False):
    runs = (f"<b>{run}</b>" if bold or index % 2 else run for index, run in enumerate(escape(text).split("**")))
    return Paragraph("".join(runs), ParagraphStyle("", fontSize=size, leading=size * 1.2, spaceAfter=9))


def flowed_table(rows):
    columns = len(rows[0])
    cells = [[flowed_paragraph(cell, size=11 if columns < 5 else 6) for cell in row] for row in rows]
    return Table(cells, colWidths=max(18, 440 / columns), style=TABLE_STYLE, splitInRow=1, spaceAfter=9)


def flowed(texts):
    """Markdown texts typeset as one PDF, without page breaks between them."""
    story = []
    for level, block in blocks("\n\n".join(texts)):
        if level:
            story.append(flowed_paragraph(block, size=13, bold=True))
        else:
            story.append(flowed_paragraph(block) if isinstance(block, str) else flowed_table(block))
    result = io.BytesIO()
    SimpleDocTemplate(result, invariant=True).build(story or [flowed_paragraph("")])
    return result.getvalue()


FORMS = {  # the version of each paper that a form is made from, and the function that joins them
    "pdf": ("pdf", merged),
    "markdown": ("md", joined),
    "text": ("txt", joined),
    "word": ("md", as_word),
    "flowed": ("md", flowed),
}
