"""Print paragraphs as a web page, or as an untagged PDF with a page break. `*stars*` mark bold text, `# ` a heading."""

import html
import io
import re

from pikepdf import Dictionary, Name, Pdf

from agendaparse.grammar.text_widths import length_of

PAGE_WIDTH, MARGIN = 595, 72  # points
FONT_SIZE, LINE_PITCH, PARAGRAPH_GAP = 11, 13.5, 10  # points
LINE_EMS = (PAGE_WIDTH - 2 * MARGIN) / FONT_SIZE


def as_html(paragraphs):
    marked = (re.sub(r"\*(.+?)\*", r"<b>\1</b>", html.escape(text)) for text in paragraphs)
    body = "".join(f"<h2>{text[2:]}</h2>" if text.startswith("# ") else f"<p>{text}</p>" for text in marked)
    return f"<!doctype html><html lang=en><meta charset=utf-8><body>{body}</body></html>".encode()


def lines_of(paragraphs):
    """Wrap paragraphs into lines. Each is its distance from the line above, and its words with their fonts."""
    lines = []
    for text in paragraphs:
        parts = ["", text[2:]] if text.startswith("# ") else text.split("*")
        lines.append((LINE_PITCH + PARAGRAPH_GAP, []))
        for index, part in enumerate(parts):
            for word in part.split():
                if (
                    length_of(" ".join([*(one for _, one in lines[-1][1]), word]), "Helvetica", bool(index % 2))
                    > LINE_EMS
                ):
                    lines.append((LINE_PITCH, []))
                lines[-1][1].append(("Bold" if index % 2 else "Plain", word))
    return lines


def as_pdf(first, second):
    """Two pages of lines. The first has its spare room under its first line, so that its text ends at the foot."""
    pdf, out = Pdf.new(), io.BytesIO()
    used = [sum(pitch for pitch, _ in lines) for lines in (first, second)]
    for lines in ([first[0], (max(used) - used[0], []), *first[1:]], second):
        add_page(pdf, lines, max(used) + 2 * MARGIN)
    pdf.save(out)
    return out.getvalue()


def add_page(pdf, lines, height):
    content = [f"BT {MARGIN} {height - MARGIN} Td"]
    for pitch, words in lines:
        content.append(f"0 {-pitch} Td")
        content += (f"/{font} {FONT_SIZE} Tf <{word.encode('cp1252').hex()}20> Tj" for font, word in words)
    page = pdf.add_blank_page(page_size=(PAGE_WIDTH, height))
    page.Resources = Dictionary(Font=Dictionary(Plain=_font("/Helvetica"), Bold=_font("/Helvetica-Bold")))
    page.Contents = pdf.make_stream("\n".join([*content, "ET"]).encode())


def _font(name):
    return Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name(name), Encoding=Name.WinAnsiEncoding)
