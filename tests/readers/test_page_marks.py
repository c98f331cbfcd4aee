"""The marks that converters and scripts put between pages."""

import pytest

from agendaparse import parse_text
from agendaparse.readers.page_marks import with_form_feeds

PAGES = [
    "# Minutes of the Pier Committee held on 4 June 2030\n\n## 1. Fees\n\nRESOLVED that the fees be raised by",
    "two per cent.\n\n## 2. Lamps\n\nRESOLVED that they be lit.",
]


@pytest.mark.parametrize("is_markdown", [False, True])
@pytest.mark.parametrize(
    "form",
    [
        "--- Page {n} ---\n{text}",
        "=== PDF PAGE {n} of 2 ===\r\n{text}",
        "**** Page {n} ****\n{text}",
        "======\nPAGE {n}\n======\n{text}",
        "[Page {n}]\n{text}",
        "<!-- page: {n} -->\n{text}",
        "{{{index}}}----------\n\n{text}",
        "{text}\n--- end of page={index} ---",
        "{text}\n--- PAGE BREAK ---",
        "--- Start of page {n} ---\n{text}\n--- End of page {n} ---",
        "--- Page {n} ---\n{text}\n\f",
    ],
)
def test_a_mark_ends_a_page(form, is_markdown):
    text = "\n".join(form.format(n=index + 1, index=index, text=page) for index, page in enumerate(PAGES))
    pack = parse_text(text if is_markdown else text.replace("## ", "").replace("# ", ""))
    fees, lamps = pack.minutes[0].decisions()
    assert (fees.text, lamps.text) == ("that the fees be raised by two per cent.", "that they be lit.")
    assert (pack.source.page_count, lamps.where[0].page) == (2, 2)
    assert with_form_feeds(text).count("\n") == text.count("\n")


@pytest.mark.parametrize("line", ["[Page 1]", "[Page 1]\nFerry\n[Page 9]", "***Page 2***", "- Page 2 -"])
def test_a_reference_or_a_printed_number_is_no_mark(line):
    assert with_form_feeds(f"Fees\n{line}\nLamps") == f"Fees\n{line}\nLamps"
