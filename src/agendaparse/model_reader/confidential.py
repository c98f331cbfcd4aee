"""Find the papers that are confidential, so that they are not sent to a model."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.model_reader.merge import FRONT_KINDS
from agendaparse.models import AgendaPack

TOP_BLOCKS = 3  # of any page, which can be a protective marking
TITLE_BLOCKS = 25  # of the first page of a paper
MAX_TITLE_WORDS = 12
MAX_MARK_CHARS = 400  # a marking may give its ground

_MARK = r"""
    (?: (?:strictly|highly|commercial(?:ly)?\ in|private\ (?:and|&)|official[\s:–-]+) \s* )?
    (?: confidential | confidence | exempt | restricted | sensitive | private | in[\ -]camera
      | closed\ (?:session|meeting) (?=\ minutes)
      | public[\ -]excluded | part\ (?:2|ii|two) \W+ (?:exempt|confidential|private|closed)
      | cyfrinachol | eithriedig )
"""
_NOT_FOR_PUBLICATION = r"not\ for\ (?:publication|public\ (?:release|circulation|disclosure)) | ddim\ i.w\ [gc]yhoeddi"
_MARKING = regex.compile(
    rf"""
    \W* (?:
        (?: (?:this\ (?:report|paper|document|appendix)\ is | part\ \w+ | {_MARK}) \W+ )?
        (?:{_NOT_FOR_PUBLICATION}) \b .*                                        # Not for publication by virtue of ...
      | (?: (?:classification|status|access(?:\ level)?|open\W+(?:or\ )?exempt | this\ \w+\ is) \W+ (?:fully\ )? )?
        {_MARK}                                                                 # Classification: Exempt
        (?: \W+ (?:minutes|report|appendix|annex|paper|document|information|draft) (?:\ \w{{1,2}})? )?  # Exempt minutes
        (?: \W* | \s*[:(–—-] .* | \ (?:by\ virtue|under|minutes\ of) \b .* )    # Exempt under paragraph 3
    )
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_STATEMENT = regex.compile(
    r"""(?:this|these)\ (?:report|paper|document|minutes|appendix)\ (?:is|are|contains?)
        \ (?:(?:strictly\ )?confidential|exempt|not\ for\ publication)\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
# A sentence, a numbered item, a question on a form, or the heading of the items that an open paper only lists.
_NOT_A_TITLE = regex.compile(r"^\W*\d|[.?]$|\b(?:items?|business|matters?|exclusion|open|public)\b", regex.IGNORECASE)
_PRIVATE_PACK = regex.compile(r"\((?:private|restricted)\b", regex.IGNORECASE)
_ANSWERED_NO = regex.compile(r"[:?–—-]\s*(?:no|none|n/a|not applicable)\b\W*$", regex.IGNORECASE)
_MARK_IN_MARGIN = regex.compile(
    rf"(?<!non[\ -]|not\ )\b(?:{_NOT_FOR_PUBLICATION}|confidential|exempt)\b", regex.I | regex.VERBOSE
)


def is_withheld(pages: Sequence[PageLayout], paper: AgendaPack, pack: AgendaPack | None = None) -> bool:
    """Whether a paper is marked confidential, is in a file that is, or is under an exempt item of the agenda.

    Args:
        pages: Its pages.
        paper: A pack with only its section and records.
        pack: The pack that has the agenda.
    """
    section = paper.sections[0]
    item = pack.item(section.agenda_item) if pack and section.agenda_item else None
    has_title_block = section.kind not in FRONT_KINDS  # an agenda only lists its exempt items
    return (
        is_marked_title(paper.source.title or "")
        or (item is not None and item.exempt)
        or any(is_marking(report.classification or "") for report in paper.reports)
        or any(is_marked(page, first=has_title_block and page is pages[0]) for page in pages)
    )


def is_marked(page: PageLayout, *, first: bool) -> bool:
    """Whether a page is marked confidential, exempt or not for publication.

    Args:
        page: The page.
        first: Whether it has a title block, anywhere in which the marking may be.
    """
    if any(_MARK_IN_MARGIN.search(one.text) or is_marking(one.text) for one in page.furniture):
        return True
    return any(map(is_marking, opening_texts(page)[: TITLE_BLOCKS if first else TOP_BLOCKS]))


def is_marked_title(title: str) -> bool:
    """Whether the title in a file's properties marks all of it: "(Private Pack)Agenda Document for Cabinet"."""
    return _PRIVATE_PACK.match(title) is not None or _MARK_IN_MARGIN.search(title) is not None


def is_marking(text: str) -> bool:
    """Whether a text is a protective marking, as opposed to a sentence that mentions one."""
    start = text[:MAX_MARK_CHARS]
    is_title = len(start.split()) <= MAX_TITLE_WORDS and _NOT_A_TITLE.search(start) is None
    found = _MARKING.fullmatch(start) or _STATEMENT.match(start) or (is_title and _MARK_IN_MARGIN.search(start))
    return bool(found) and _ANSWERED_NO.search(text[-30:]) is None
