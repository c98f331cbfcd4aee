"""Join papers into a pack in each format. A paper is a list of paragraphs, in which `# ` marks a heading."""

import io
import textwrap
from html import escape

from pikepdf import Pdf

from tests.combinations.printing import add_page, lines_of
from tests.readers.word.build import docx, p

PAGE_LINES, PAGE_HEIGHT = 29, 842


def markdown(*papers):
    return "\n\n".join(line for paper in papers for line in paper).encode()


def text(*papers):
    return "\n\n".join(textwrap.fill(line.removeprefix("# "), 90) for paper in papers for line in paper).encode()


def word(*papers):
    return docx(
        "".join(
            p(
                escape(line.removeprefix("# ")),
                "<w:pageBreakBefore/>" if at == 0 else "",
                "<w:b/>" if line.startswith("# ") else "",
            )
            for paper in papers
            for at, line in enumerate(paper)
        )
    )


def pdf(*papers):
    """Each paper starts on a new page."""
    document, file = Pdf.new(), io.BytesIO()
    for lines in map(lines_of, papers):
        for first in range(0, len(lines), PAGE_LINES):
            add_page(document, lines[first : first + PAGE_LINES], PAGE_HEIGHT)
    document.save(file)
    return file.getvalue()


def flowed(*papers):
    """Each paper starts where the one before ends."""
    return pdf([line for paper in papers for line in paper])


FORMATS = (pdf, markdown, text, word, flowed)


def front(*titles, heading="AGENDA", first=1):
    return [
        "# Orlemoor District Council",
        "# Cabinet",
        "You are summoned to a meeting to be held in the Main Hall on 4 June 2035 at 6.00 pm.",
        f"# {heading}",
        *(f"# {number}. {title}" for number, title in enumerate(titles, first)),
    ]
