"""Tell the entries of a list of background papers from the title block that follows the list.

An entry such as "Cabinet, 4 May 2031" names a paper just as that paper's own title block does.
"""

from collections.abc import Mapping, Sequence
from itertools import pairwise, takewhile

from agendaparse.document import Block, Item
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.posts import has_job_word
from agendaparse.grammar.paper_lines import MAIN_LABELS, Feature, Labelled, dates_in, line_features
from agendaparse.grammar.reports.headings import heading_kind, split_run_in
from agendaparse.grammar.reports.meeting_lines import is_date_line

MAX_LIST_LINES = 20  # from an entry up to its heading, or down to the next paper's date

_STARTS_TEXT = frozenset({Feature.FIRST_SECTION, Feature.ATTENDANCE})
_MEETING = frozenset({Feature.BODY, Feature.DATE})
_MEETING_LABELS = frozenset({Labelled.DATE, Labelled.COMMITTEE})


def list_heading_above(items: Sequence[Item], at: int) -> int | None:
    """The heading "Background papers", if all lines from there down to this one may be its entries."""
    for above in range(at - 1, max(at - MAX_LIST_LINES, -1), -1):
        if not _may_be_entry(items[above + 1]):
            break
        if "background" in items[above].text.lower() and heading_kind(items[above].text) == "background_papers":
            return above
    return None


def awaits_entry(heading: Item) -> bool:
    """Whether the first entry is still to come, as it is not after "Background papers - none"."""
    _, entry = split_run_in(heading.text) or ("", "")
    return not entry


def is_above_end_of_list(items: Sequence[Item], at: int) -> bool:
    """Whether the lines below show that a line is still in the list: a signature, or the next paper's own date."""
    below = list(takewhile(_is_before_text, items[at + 1 : at + MAX_LIST_LINES]))
    return _is_signed(below) or _has_later_date(items[at], below)


def is_above_known_meeting(items: Sequence[Item], at: int, first_lines: Mapping[str, int]) -> bool:
    """Whether a line is new, and above a meeting that an earlier paper names too, as the reports of one pack do.

    `first_lines` has the position at which each text first occurs.
    """
    if first_lines[items[at].text] < at or Feature.DATE not in line_features(items[at].text):
        return False
    below = takewhile(_may_be_entry, items[at + 1 : at + MAX_LIST_LINES])
    return any(first_lines[item.text] < at and line_features(item.text) >= _MEETING for item in below)


def _may_be_entry(item: Item) -> bool:
    return isinstance(item, Block) and not (item.visibly_emphasised or item.centred or _is_field(item))


def _is_field(item: Item) -> bool:
    """Whether a line is one such as "Subject: Fees". "Report to Cabinet: Fees, 4 May 2031" may cite a paper."""
    label, colon, _ = item.text.partition(":")
    if not colon or line_features(item.text).isdisjoint(MAIN_LABELS):
        return False
    return not label.startswith("Report to ")


def _is_before_text(item: Item) -> bool:
    return line_features(item.text).isdisjoint(_STARTS_TEXT)


def _is_signed(below: Sequence[Item]) -> bool:
    """Whether the entries end in a name above a post, and another title block follows. Its author may be set alike."""
    for at, (name, post) in enumerate(pairwise(below)):
        if is_person_name(name.text) and has_job_word(post.text) and not _is_field(post):
            return any(Feature.DATE in line_features(item.text) for item in below[at + 2 :])
        if not _may_be_entry(name):
            break
    return False


def _has_later_date(entry: Item, below: Sequence[Item]) -> bool:
    """Whether the title block below has its own date, after the one that an entry cites.

    A further meeting is not its own: "Also considered by: Council, 9 May 2031", or that directly under the first.
    """
    cited = dates_in(line_features(entry.text))
    if not cited:
        return False
    follows_undated_line = False
    for item in below:
        features = line_features(item.text)
        dates = dates_in(features)
        if not dates:
            follows_undated_line = True
        elif min(dates) > min(cited) and Feature.PROSE not in features:
            names_meeting = Feature.BODY in features or is_date_line(item.text)
            if features & _MEETING_LABELS or (names_meeting and follows_undated_line and ":" not in item.text):
                return True
    return False
