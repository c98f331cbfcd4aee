"""Minutes in which one item has a warning, in each format."""

import html
import io

import docx

from tests.pipeline.printing import spaced

MISCOUNT = """Councillor Elm moved that the pier be let, and Councillor Oak seconded.
For (4): Councillors Ash, Elm and Oak
Against (1): Councillor Fir
RESOLVED that the pier be let."""
FORMATS = ("txt", "html", "docx", "pdf")


def minutes_text(body=MISCOUNT, *, title="Pier", month="May", before="RESOLVED that the fees stay the same.", after=""):
    """Minutes 11 to 13 of a parish council. `body` is the text of minute 12."""
    return f"""Harnwell Parish Council
Minutes of the meeting of the Parish Council held on 7 {month} 2031
Present: Councillors Ann Ash (Chair), Bo Elm, Cy Oak, Di Yew and Ed Fir
11. Moorings
{before}
12. {title}
{body}
13. Lido
{after or "RESOLVED that the lido open in June."}"""


def in_format(text, suffix):
    """A file with each line of a text as a paragraph."""
    lines = text.splitlines()
    if suffix == "pdf":
        return spaced(text)
    if suffix == "html":
        return f"<html><body>{''.join(f'<p>{html.escape(line)}</p>' for line in lines)}</body></html>".encode()
    if suffix == "docx":
        word = docx.Document()
        for line in lines:
            word.add_paragraph(line)
        word.save(file := io.BytesIO())
        return file.getvalue()
    return "\n\n".join(lines).encode()


def marked(pack):
    """The month, the minute's number and the code of each warning that has a minute."""
    return [
        (minutes.date and minutes.date.month, item.number, found.code)
        for minutes in pack.minutes
        for item in minutes.items
        for found in minutes.diagnostics_for(item)
        if found.severity != "info"
    ]
