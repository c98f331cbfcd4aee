"""Write the same paragraphs and tables as text, Word and PDF, in one size of type and with ruled tables."""

import agendaparse
from tools.accuracy.pack_forms import as_word, flowed

FORMATS = {
    "text": str.encode,
    "word": lambda text: as_word([text], table_style="Table Grid"),
    "pdf": lambda text: flowed([text]),
}


def parse_as(file_format, *parts):
    """Parse a paper in one of the `FORMATS`. Each part is Markdown, or a table as a list of rows."""
    text = "\n\n".join(part if isinstance(part, str) else pipe_table(part) for part in parts)
    return agendaparse.parse(FORMATS[file_format](text + "\n"), ocr=False)


def pipe_table(rows):
    first, *others = rows
    return "\n".join(f"| {' | '.join(row)} |" for row in (first, ["---"] * len(first), *others))
