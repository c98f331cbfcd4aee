"""Checks of a report's title block, recommendations and contacts against its text."""

from __future__ import annotations

from collections.abc import Iterator

from agendaparse.checks.completeness.findings import implausible, missing_fields, quoted
from agendaparse.checks.completeness.printed import Blocks, key_of, lines_of
from agendaparse.checks.completeness.values import check_bodies, check_names, is_cut_short
from agendaparse.grammar import lazy_regex as regex
from agendaparse.models import Diagnostic, Report

MAX_TITLE_WORDS = 60
TITLE_BLOCK_LINES = 25  # from the start of a report
MAX_LABEL_CHARS = 80  # at the start of a line

_RECOMMENDATIONS = regex.compile(
    r"""
      (?:\w+\ ){0,2}recommend(?:ation|ed)(?:s|\(s\))?                           # Officer recommendation:
        (?:\ (?:to|for)\ |\W*$|\ ?[:\t])
    | (?:proposed\ decision|decisions?\ (?:required|sought|requested)|action\ required)s?\b   # Decision required
    | [\w -]{2,44}\ (?:is|are)\ (?:recommended|asked|requested|invited)\ (?:to|that)\b        # Cabinet is asked to
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_KEY_DECISION = regex.compile(
    r"""
      \bkey\ decision\b[^\n.]{0,30}?\b(?:yes|no)\b(?!\.?\ ?\d)      # Key decision? No
    | ^.{0,28}\bkey\ decision\b(?!s)                               # Is this a key decision
    | \bnon[ -]key\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_CONTACT_LABEL = regex.compile(
    r"""
      (?:^|\t)(?:report\ |officer\ )?contact(?:\ officers?|\ details|\ names?|\ person|s)?(?:\(s\))?\ ?(?:[:\t]|$)
    | ^(?:report\ )?(?:authors?|written\ by|prepared\ by)\b             # Report author: Ada Brook
    | ^for\ (?:further|more)\ information,?\ (?:please\ )?contact\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_EMAIL = regex.compile(r"\w\.\w+@[\w.-]+\.(?:uk|wales|scot|cymru)\b")
_DATE = regex.compile(r"\b\d{1,2}(?:st|nd|rd|th)?\ \p{Lu}\p{L}{2,8},?\ (?:19|20)\d\d\b|\b\d\d?/\d\d?/(?:20)?\d\d\b")
_COMMITTEE = regex.compile(r"\b(?:committee|cabinet|panel|board|executive|report\ to)\b", regex.IGNORECASE)
_NOT_A_TITLE = regex.compile(
    r"""
      (?:agenda\ item|item\ no|date|wards?|author|contact|to|from|subject|title)\ ?(?::|$)      # Subject:
    | report\ (?:of|by|from|to)\b                                                              # Report of the Leader
    | (?:\w+\ ){0,3}(?:committee|cabinet|executive|council|panel|board|directorate|department)$  # Audit Committee
    | (?:\w+\ ){1,2}(?:and|&)\ (?:\w+\ ){1,2}services$                                # Roads and Amenity Services
    | (?:(?:public|open|committee|cabinet|decision|executive)\ )*(?:report|decision|details)$  # Cabinet Report
    | (?:purpose|summary|introduction|background|recommendations?|audit\ trail)                # Purpose of Report
        (?:\ of\ (?:the\ )?report)?$
    | (?:(?:corporate|executive|strategic|assistant)\ )?(?:director|head)\ (?:of|for)\ [\w ,&]+$  # Head of Finance
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_LABEL_IN_TITLE = regex.compile(
    r"""
      \b(?:date|wards?|author|report\ (?:of|by)|contact|officer|portfolio)\b[\w\ ()]{0,16}:   # Wards affected:
    | \b\d\d/\d\d/\d{4}\b                                                                   # a date from another cell
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NOT_IN_RECOMMENDATION = regex.compile(
    r"""
      \b(?:Reasons?\ for\ (?:the\ )?(?:[Rr]ecommendation|[Dd]ecision)|REASONS?\ FOR)    # the next heading
    | \b\d{1,2}\.?\ (?:Background|Introduction|BACKGROUND|INTRODUCTION)\b
    | \b(?:Contact\ [Oo]fficer|Background\ [Pp]apers)|@                                 # the end of the report
    """,
    regex.VERBOSE,
)


def check_report(report: Report, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report fields that are printed but were not extracted, and implausible values."""
    lines = list(lines_of(blocks))
    yield from missing_fields("report", _expected_fields(report, lines), report.where)
    yield from _check_title(report)
    yield from check_bodies(report.committee, None, report.where)
    yield from check_names(report.contact_officers)
    for one in report.recommendations:
        if is_cut_short(one.text):
            yield implausible("recommendation", one.text, "appears to be cut short", one.where)
        elif match := _NOT_IN_RECOMMENDATION.search(one.text):
            yield implausible("recommendation", one.text, f"runs on into {quoted(match[0])}", one.where)


def _expected_fields(report: Report, lines: list[str]) -> dict[str, object]:
    """For each field, whether it has a value or does not appear to be printed."""
    top = "\n".join(lines[:TITLE_BLOCK_LINES])
    starts = [line[:MAX_LABEL_CHARS] for line in lines]
    sparse = not (report.date or report.committee or report.recommendations)  # the layout was not understood at all
    has_contact = any(contact.name for contact in report.contact_officers)
    return {
        "title": report.title,
        "date": report.date or not (sparse or _DATE.search(top)),
        "committee": report.committee or not (sparse or _COMMITTEE.search(top)),
        "recommendations": report.recommendations or not (sparse or any(map(_RECOMMENDATIONS.match, starts))),
        "key decision": report.key_decision is not None or not _prints(_KEY_DECISION, lines, "key"),
        "contact officer": has_contact or not (any(map(_CONTACT_LABEL.search, starts)) or _prints(_EMAIL, lines, "@")),
    }


def _prints(pattern: regex.Pattern[str], lines: list[str], word: str) -> bool:
    return any(word in line.lower() and pattern.search(line) for line in lines)


def _check_title(report: Report) -> Iterator[Diagnostic]:
    title = report.title or ""
    if len(title.split()) > MAX_TITLE_WORDS or _LABEL_IN_TITLE.search(title):
        yield implausible("report title", title, "contains other parts of the title block", report.where)
    elif title and (_NOT_A_TITLE.match(title) or key_of(title) in (key_of(report.committee), key_of(report.author))):
        yield implausible("report title", title, "looks like a label, a heading, a post or a committee", report.where)
