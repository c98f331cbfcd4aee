"""Invented papers of several pages, some of which are private."""

from io import BytesIO

from pikepdf import Pdf

from tests.display.private_papers import PUBLIC, SECRET
from tests.readers.pdf.build import pdf_of, text


def pdf(*pages, later_margins=""):
    """Each page is its lines, with "|" between them. `later_margins` is drawn on all but the first."""
    pack = Pdf.new()
    for page in pages:
        content = "".join(text(line, y=760 - 30 * row) for row, line in enumerate(page.split("|")))
        source = Pdf.open(BytesIO(pdf_of(content + later_margins if len(pack.pages) else content)))
        pack.pages.extend(source.pages)
    pack.save(file := BytesIO())
    return file.getvalue()


def report_page(item, title, word):
    return f"Agenda Item {item}|Report to: Cabinet|Subject: {title}|Report of: Clerk|Recommendation|That {word} pays."


FRONT = "Ambry District Council|Cabinet|6 May 2031 at 7 pm|AGENDA|1. Apologies|2. Kiosk|3. Pier Lease (Exempt)"
PACK = [FRONT, report_page(2, "Kiosk", PUBLIC), report_page(3, "Pier Lease", SECRET)]
MINUTES = [
    f"Ambry Town Council|Minutes of the meeting held on 6 May 2031|Present: Cllrs Ash and Elm|1. Pier|"
    f"RESOLVED that {PUBLIC} be let.|2. Exclusion of the Public|RESOLVED that the public be excluded.",
    f"3. Staffing|RESOLVED that {SECRET} be paid.",
]
MORE = [f"The rent was raised in year {number}, and again later." for number in "one two three four five six".split()]
