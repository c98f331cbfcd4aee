"""Recognise the papers that have a report's labels or recommend something, but are not reports."""

from collections.abc import Sequence

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.split.pages.first_pages import (
    HEAD_BLOCKS,
    SHORT_WORDS,
    TITLE_BLOCKS,
    has_prose,
    is_enclosed_letter,
    is_report_title,
)

_ADDRESS_FIELD = regex.compile(r"(?:From|To): .{0,80}\w@\w")
_OBJECTS = regex.compile(r"(?:I|We) (?:(?!not |no |recommend )\w+ ){0,4}object\b")  # "We wish to object"
_TO_MEMBERS = regex.compile(rf"(?i)(?:dear|to:) (?:all )?(?:{CLLRS}|members)\b")
_SCALE = regex.compile(r"(?i)\bscale\W{1,4}1 ?: ?\d{2}")  # "Scale: 1:100"
_FORM_INSTRUCTION = regex.compile(r"(?i)\b(?:complet(?:e|ing)|fill(?:ing)? in) this form\b|\bin block capitals\b")
_OTHER_TITLE = regex.compile(
    r"""
      (?:job|role)\ (?:description|profile) | person\ specification    # Park Ranger: Job Description
    | ^(?:letter\ of\ )?objection\b                                    # Objection to application 31/0412
    | ^(?:public|member)\S*\ questions\b                               # Public Questions and Responses
    | ^questions\ (?:from|by|and\ answers)\b | ^question\ 1\b          # Questions from Members
    """,
    regex.IX,
)


def is_email(page: PageLayout) -> bool:
    """Whether a page starts as an e-mail, and does not call itself a report."""
    texts = opening_texts(page)[:HEAD_BLOCKS]
    return _is_email_header(texts) and not _has_report_title(texts)


def is_letter(page: PageLayout) -> bool:
    """Whether a page has a salutation, and does not call itself a report. A clerk's report may greet the members."""
    texts = opening_texts(page)[:HEAD_BLOCKS]
    return is_enclosed_letter(page) and not _has_report_title(texts) and not any(map(_TO_MEMBERS.match, texts))


def is_drawing(pages: Sequence[PageLayout]) -> bool:
    """Whether each page has a scale and no prose. The title panel of a plan has a title, a date and an author."""
    printed = [page for page in pages if page.items]
    return bool(printed) and all(not has_prose(page) and _has_scale(page) for page in printed)


def _has_scale(page: PageLayout) -> bool:
    labels = " ".join(item.text for item in page.items if not item.text.endswith("."))
    return _SCALE.search(labels) is not None


def is_application_form(page: PageLayout) -> bool:
    """Whether the top of a page tells its reader how to fill it in, and does not call itself a report."""
    texts = opening_texts(page)[:HEAD_BLOCKS]
    return any(map(_FORM_INSTRUCTION.search, texts)) and not _has_report_title(texts)


def has_opening_heading(page: PageLayout) -> bool:
    """Whether the text of a page starts under a heading such as "Background" or "Purpose"."""
    texts = opening_texts(page)[:HEAD_BLOCKS]
    return any(is_opening_heading(text) and heading_kind(text) != "recommendations" for text in texts)


def opens_with_objection(page: PageLayout) -> bool:
    """Whether a page starts with somebody's objection, and does not call itself a report. A report may quote one."""
    texts = opening_texts(page)[:HEAD_BLOCKS]
    return any(map(_OBJECTS.match, texts)) and not _has_report_title(texts)


def _has_report_title(texts: list[str]) -> bool:
    return any(is_report_title(text.removeprefix("Subject: ")) for text in texts)


def _is_email_header(texts: list[str]) -> bool:
    """Whether some lines have a sender, and the time of sending or two addresses. A report may have "From:" too."""
    if not any(text.startswith("From:") for text in texts):
        return False
    addresses = [text for text in texts if _ADDRESS_FIELD.match(text)]
    return len(addresses) > 1 or any(Mark.SENT in marks_in(text) for text in texts)


def has_other_title(page: PageLayout) -> bool:
    """Whether a page is titled as a job description, an objection or questions. A report on one may be so too."""
    texts = opening_texts(page)[:TITLE_BLOCKS]
    titles = (text for text in texts if text.count(" ") < SHORT_WORDS and not text.endswith("."))
    return any(map(_OTHER_TITLE.search, titles)) and not any(map(is_report_title, texts))
