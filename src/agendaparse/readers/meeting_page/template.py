"""The fixed words that a publishing system puts around the clerk's text on a meeting page."""

from collections.abc import Iterable
from itertools import islice

from agendaparse.grammar import lazy_regex as regex

MAX_NUMBER_CHARS = 24
MAX_OPENING_TEXTS = 600  # lines or blocks, which cover the site's menus and the first items

_USUAL_LABELS = frozenset({"Minutes:", "Cofnodion:", "Additional documents:", "Share this item", "Items", "Eitemau"})
_MINUTES_LABEL = regex.compile(r"(?:Minutes|Cofnodion):")
_NUMBER = regex.compile(
    r"""(?: item \s+ )?
    (?P<number> [A-Z]{0,4} [ /]? \d{1,4} (?: [/.] \d{1,4} ){0,2}      # "7", "A1", "77/30", "5.1"
      (?: [a-z] | / [a-z]{2,8} | \( [a-z]{1,4} \) )?                  # "7a", "30/53/Plan", "7(b)"
    ) \.?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
FILE_SIZE = regex.compile(
    r"""\s*+,?\s*+
    (?: (?:pdf\ icon\ )? \(?(?:PDF|DOCX?|XLSX?|PPTX?|RTF|HTML?)\s*,?\s*\d+(?:\.\d+)?\s*[KM]B\)?    # "PDF 154 KB"
      | \(\s*\d+(?:\.\d+)?\s*[KM]B\s*\)                                                            # "(99Kb)"
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
PART_LABEL = regex.compile(
    r"""(?:draft\ |public\ )?
        (?: minutes?                                                # "Minutes:", "Draft minute:"
          | (?P<decision> decisions? | resolution | penderfyniad )  # "Decision:", and in Welsh "Penderfyniad:"
          | cofnodion                                               # "Cofnodion:" is Welsh for minutes
        ) \s* :""",
    regex.IX,
)
DOCUMENTS_LABEL = regex.compile(
    r"""(?:additional|supporting)\ documents? :?    # "Additional documents:", "Supporting document"
      | (?:report\ )? documents? :                  # "Documents:", "Report document:"
      | dogfennau\ (?:ychwanegol|ategol) :?         # in Welsh, "Dogfennau ychwanegol:"
    """,
    regex.IX,
)
LINK_TEXT = regex.compile(
    r"""share\ this\ item
      | view\ (?:the\ )?(?:recorded\ votes?|background|additional|decision|declarations?|reasons?)\b.*
      | this\ matters\?\ ?\d*                # a button, with its count
      | .{1,200}\ view\ the\ reasons\ why\ document\ \S+\ is\ restricted
      | webcast\ for\ .*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
# The system shortens long texts, or leaves them out, and links to the rest.
REST_LINK = regex.compile(
    r"""\s*+\b(?: view\ the\ (?:full\ )?(?:minutes?|agenda|decisions?)\ text\ for\ item    # "... for item 5."
               | gweld\ y\ (?:cofnodion|rhaglen|penderfyniad)\ (?:llawn|lawn)\ ar\ gyfer\ eitem
    )(?:\ \S+){0,2}$""",
    regex.IGNORECASE | regex.VERBOSE,
)


def may_be_meeting_page(texts: Iterable[str]) -> bool:
    """A cheap test of the lines or blocks of a document, which hardly any other paper passes."""
    return any(text in _USUAL_LABELS or text.endswith((" KB", " MB")) for text in islice(texts, MAX_OPENING_TEXTS))


def is_minutes_label(text: str) -> bool:
    """Whether a text is the label that the system puts above the minutes of an item, once in each row."""
    return _MINUTES_LABEL.fullmatch(text) is not None


def is_template_text(text: str) -> bool:
    """Whether a text in a row has the system's own words. "Decision:" does not count, because clerks type it too."""
    if is_minutes_label(text) or DOCUMENTS_LABEL.fullmatch(text) or LINK_TEXT.fullmatch(text):
        return True
    return FILE_SIZE.search(text) is not None


def parse_number(text: str) -> str | None:
    """Read a text that is only the number of an item: "7.", "7a", "77/30"."""
    match = _NUMBER.fullmatch(text)
    return match["number"] if match else None
