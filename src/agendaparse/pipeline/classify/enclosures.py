"""Recognise the papers of a pack that come from another meeting. They are of kind `other`, and give no records."""

from itertools import islice

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.paper_lines import Feature, line_features
from agendaparse.grammar.paper_marks import (
    Mark,
    cites_minute,
    is_worded_as_minute,
    marks_in,
    names_minute_extract,
    names_referral,
)
from agendaparse.grammar.reports.appendices import APPENDIX
from agendaparse.grammar.reports.decision_records import names_decision_record
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.models.section import SectionKind
from agendaparse.pipeline.classify.report_evidence import has_mark
from agendaparse.split import Paper
from agendaparse.split.candidates import TITLE_LINES
from agendaparse.split.pages.first_pages import has_report_title_block
from agendaparse.split.pages.minutes_pages import is_minutes_title

_ATTACHED_TO_MINUTES = regex.compile(
    rf"\b(?:attached|appended|{APPENDIX}(?:\ \w\w?)?)\ to\ (?:these|the)\ minutes\b",  # Appendix A to these minutes
    regex.IX,
)


def is_from_other_meeting(paper: Paper, kind: SectionKind, previous: Paper | None) -> bool:
    """Whether a paper that reads like a report or like minutes is an extract, an action sheet or a notice.

    Args:
        paper: A paper of a pack.
        kind: Its likeliest kind.
        previous: The paper before it, other than a blank page.
    """
    top = [block.text for block in islice(paper.blocks, TITLE_LINES)]
    if kind == "minutes":
        return _is_extract_of_minutes(paper, top)
    if kind != "report" or has_mark(paper, Mark.AUTHOR):
        return False
    has_title_block = has_report_title_block(paper.pages[0])
    if not has_title_block and _is_headed_as_extract(top):
        return True
    if _has_report_sections(paper):  # a report may mention an extract, or quote a decision
        return False
    if not has_title_block and (any(map(names_minute_extract, top)) or _reprints_referral(paper, top)):
        return True  # even with "RECOMMENDED to Council", which is what the other meeting decided
    if has_mark(paper, Mark.RECOMMENDATION):
        return False
    if _is_attached_to_minutes(paper, previous) or any(Mark.ACTIONS_HEADING in marks_in(text) for text in top[:1]):
        return True
    is_decision_record = has_title_block or any(map(names_decision_record, top))
    return not is_decision_record and has_mark(paper, Mark.DECISION)


def _is_headed_as_extract(top: list[str]) -> bool:
    return any(names_minute_extract(text) and not text.endswith(".") for text in top)


def _reprints_referral(paper: Paper, top: list[str]) -> bool:
    """Whether a sheet such as "Recommendations from the Cabinet" is a minute, with no request of its own."""
    if not any(map(names_referral, top)):
        return False
    texts = [block.text for block in paper.blocks]
    advice = (text for text in texts if Mark.RECOMMENDATION in marks_in(text))
    # A minute says "RECOMMENDED", and a covering report "Recommendation" or "Council is asked to".
    return any(map(is_worded_as_minute, texts)) and all(text.lower().startswith("recommended") for text in advice)


def _has_report_sections(paper: Paper) -> bool:
    """Whether a paper has several headings such as "Background" and "Legal Implications". A minute may have one."""
    headings = (block.text for block in paper.blocks if block.emphasised)
    return sum(map(_heads_report_section, headings)) > 1


def _heads_report_section(text: str) -> bool:
    return Feature.FIRST_SECTION in line_features(text) or heading_kind(text) == "implication"


def _is_extract_of_minutes(paper: Paper, top: list[str]) -> bool:
    """Whether a paper calls itself an extract, or cites "Minute 74" without the title or attendance of minutes."""
    if _is_headed_as_extract(top):
        return True
    return any(map(cites_minute, top)) and not (any(map(is_minutes_title, top)) or has_mark(paper, Mark.PRESENT))


def _is_attached_to_minutes(paper: Paper, previous: Paper | None) -> bool:
    """Whether a paper without an item of its own follows minutes which say that something is attached to them."""
    if previous is None or previous.kind != "minutes" or paper.agenda_item not in (None, previous.agenda_item):
        return False
    return any(_ATTACHED_TO_MINUTES.search(item.text) for item in previous.items)
