"""The evidence for and against the start of a paper. Each signal has a weight, and the weights add up."""

from collections.abc import Iterable
from enum import Enum

THRESHOLD = 4.0
DECISIVE = 100.0


class Signal(Enum):
    """One piece of evidence."""

    # The lines of the title block
    KIND_OF_PAPER_NAMED = "kind of paper named", 1.0
    DISPLAY_TITLE = "display title", 1.0
    DATE = "date", 1.0
    COUNCIL_OR_COMMITTEE = "council or committee", 0.5
    ATTENDANCE = "attendance", 3.0
    CHAIR_NAMED = "chair named", 1.5
    AUTHOR_NAMED = "author named", 1.0
    REPORT_LABELS = "report labels", 1.5
    FULL_SET_OF_LABELS = "full set of labels", 2.0
    HEADING_OF_AN_ENCLOSURE = "heading of an enclosure", 4.0
    NAME_OF_A_FORM = "name of a form", 2.0
    NEW_APPLICATION = "new application", 4.0
    END_MATTER_OF_A_REPORT = "end matter of a report", -4.0
    # The text around it
    FIRST_SECTION_OF_A_REPORT = "first section of a report", 1.5
    UNDER_A_HEADING_OF_END_MATTER = "under a heading of end matter", -3.0
    UNDATED_UNDER_A_NUMBERED_HEADING = "undated, under a numbered heading", -6.0
    NAMES_NO_BODY_OR_AUTHOR = "names no body or author", -2.0
    NUMBERING_RESTARTS = "numbering restarts", 0.5
    NUMBERING_CONTINUES = "numbering continues", -2.0
    PREVIOUS_PAPER_HAS_ENDED = "previous paper has ended", 1.0
    # Its position
    NO_PAGE_BREAK = "no page break", -1.0
    MANUAL_PAGE_BREAK = "manual page break", 0.5
    PAPERS_START_ON_NEW_PAGES = "papers start on new pages", -1.0
    PRINTED_PAGE = "printed page", -1.5
    AFTER_AN_AGENDA = "after an agenda", 1.5
    PAPERS_RUN_ON = "papers run on", 1.0
    ONLY_A_HEADING = "only a heading", -2.5
    # The page that it starts
    MINUTES_HEADING_AND_ATTENDANCE = "minutes heading and attendance", DECISIVE
    FIRST_PAGE_OF_ITS_KIND = "first page of its kind", 4.0
    LABELS_NAME_NO_REPORT = "labels name no report", -1.5
    SALUTATION = "salutation", 3.0
    DISTRIBUTION_LIST = "distribution list", DECISIVE
    # The break between the pages
    PAGE_NUMBERS_RESTART = "page numbers restart", DECISIVE
    PAGE_NUMBERS_AND_RUNNING_HEAD_END = "page numbers and running head end", DECISIVE
    PAGE_ONE = "page one", 2.5
    PAGE_NUMBERS_END = "page numbers end", 0.5
    RUNNING_HEAD_CHANGES = "running head changes", 0.5
    TYPEFACE_CHANGES = "typeface changes", 1.5
    TYPE_SIZE_CHANGES = "type size changes", 0.5
    PAPER_SIZE_CHANGES = "paper size changes", 1.0
    PAPER_SHAPE_CHANGES = "paper shape changes", 3.0
    EMPTY_PAGE_BETWEEN = "empty page between", 1.5
    PAGE_NUMBER_CONTINUES = "page number continues", -DECISIVE
    PART_NUMBER_CONTINUES = "part number continues", -DECISIVE
    HEAD_REPEATED = "head repeated", -DECISIVE
    RUNNING_HEAD_CONTINUES = "running head continues", -2.0
    # The paper that is open
    FOLLOWS_ITS_COVER = "follows its cover or repeats its heading", -2 * DECISIVE
    SECOND_MEETING = "minutes of a second meeting", 2.5
    MINUTES_HAVE_NOT_CLOSED = "minutes have not closed", -2.0

    def __init__(self, text: str, weight: float) -> None:
        """Take the words that `inspect` shows, and the weight."""
        self.text = text
        self.weight = weight


TITLE_ONLY = frozenset(
    {
        Signal.KIND_OF_PAPER_NAMED,
        Signal.DISPLAY_TITLE,
        Signal.DATE,
        Signal.COUNCIL_OR_COMMITTEE,
        Signal.NUMBERING_RESTARTS,
    }
)
"""The signals that a heading inside a paper may have too: "Minutes of the Cabinet of 4 May 2031"."""


def score(signals: Iterable[Signal]) -> float:
    """The sum of the weights of some signals. A paper starts where it reaches `THRESHOLD`."""
    return sum(signal.weight for signal in signals)
