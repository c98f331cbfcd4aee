"""What one line shows about where it is in a paper: in the title block, in the text, or at the end."""

from __future__ import annotations

from collections.abc import Iterator, Set

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_supplement_heading
from agendaparse.grammar.meetings.bodies import is_committee, is_council_name, may_name_body
from agendaparse.grammar.meetings.paper_words import cues_in
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.titles import CHAIR
from agendaparse.grammar.numbers.item_numbers import named_item
from agendaparse.grammar.numbers.pages import counted_page
from agendaparse.grammar.reports.appendices import heads_appendix
from agendaparse.grammar.reports.decision_records import names_decision_record
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.reports.labels import is_generic_title, is_release_status, read_label, split_labels
from agendaparse.grammar.reports.nil_values import NOTHING
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.vocabulary import cached

MAX_CHARS = 600  # of a line that are read. A converter may run a whole title block together
MAX_TITLE_WORDS = 30  # of a title with the body, the date and the venue
MIN_SENTENCE_WORDS = 5  # with fewer, a line that ends in a full stop may be a title
MAX_HEADING_CHARS = 80

MAIN_LABELS = frozenset({"title:", "committee:", "date:", "author:"})
"""The labels that say which paper this is."""
END_LABELS = frozenset({"contact:", "email:", "telephone:", "job_title:", "appendices:", "background_papers:"})
"""The labels that are at the end of a report at least as often as in its title block."""

_STEMS = ("presen", "attend", "sederunt", "chair", "conven", "report ", "subject")  # of titles that end in a full stop
_KIND_CUES = frozenset({"minutes title", "decisions title", "report title", "agenda title", "held"})
_MEETING_SENTENCE = regex.compile(
    r"""
      (?:\S+\ ){0,3} (?:minutes?|notes?|record|proceedings|cofnodion) \b    # Draft minutes of ...
    | (?:at\ )? (?:an?\ |the\ )? (?:\S+\ ){0,3} meeting \b                  # At a special meeting of ...
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_MINUTES = regex.compile(r"\b(?:Minutes?|MINUTES?)\b")
_PRESENT_INSIDE = regex.compile(
    r"\b(?:Present|PRESENT|Attendees) ?:|^(?i:(?:\w+ ){1,2}(?:present|in attendance)|roll call)\W*$"
)
_CHAIR_LISTED = regex.compile(rf"\((?:in the )?{CHAIR}\)|\bin the chair\b|^{CHAIR}[ :–-]+(?-i:\p{{Lu}})", regex.I)
_MINUTE_NUMBER = regex.compile(r"^\d\d[./]\d\d[./]\d\d (?=\p{Lu})")  # "31.05.04 Allotments" has no date
_CONTACT = regex.compile(r"\w@\w|\b0\d{2,4} ?\d{3,4} ?\d{3}")
_CLOSING = regex.compile(rf"(?:{CHAIR}|mayor|dated|{NOTHING})\W*$|signed\b|.{{0,30}}[.…_]{{5}}\W*\w", regex.IGNORECASE)
END_HEADING = regex.compile(
    r"""
    (?:\d{1,2}(?:\.\d{1,2})?\W*\s)?
    (?:
        audit\ trail                                                      # AUDIT TRAIL
      | (?:final\ )?(?:report\ )?(?:clearance|sign[- ]?off|history|tracking)  # Final report clearance
      | (?:document|version)\ (?:control|history)                         # Version control
      | consultation\ with\ other\ officers.*                             # Consultation with other officers
      | (?:list\ of\ )?background\ (?:papers|documents).*                 # Background documents
      | (?:list\ of\ )?appendices                                         # Appendices
      | (?:officer\ )?contact\ details | (?:report\ )?(?:author|approval)s?\ and\ \w+.*
    )\W*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
"""The heading of a report's end matter."""


@cached(maxsize=4096)
def line_features(text: str) -> frozenset[str]:
    """The features of a line without its number. A label gives its field and a colon.

    "To: Cabinet, 4 May 2031" gives "committee:", "body", "date" and "2031-05-04". An ordinary sentence gives "prose".
    """
    line, words = text[:MAX_CHARS], text.count(" ") + 1
    is_prose = words > MAX_TITLE_WORDS or (words >= MIN_SENTENCE_WORDS and line.endswith(".") and not line.isupper())
    if is_prose and ":" not in line and not (_MEETING_SENTENCE.match(line) or contains_any(line.lower(), _STEMS)):
        return frozenset({"prose"})  # most of a paper
    found = set(_labels(line))
    heading = line.partition(":")[0].strip()
    if len(heading) <= MAX_HEADING_CHARS and _starts_report_text(heading):
        found.add("first section")
    is_remark = is_prose and line.startswith("Attend") and ":" not in line  # "Attendance was poor."
    if line[:1].isupper() and not is_remark and (starts_present_list(line) or _PRESENT_INSIDE.search(line)):
        found.add("attendance")
    elif _CHAIR_LISTED.search(line):
        found.add("chair")
    is_kept = not found <= {"first section", "purpose:"}
    if is_prose and not is_kept and not _MEETING_SENTENCE.match(line):
        return frozenset({*found, "prose"})
    found.update(_title_features(line))
    return frozenset(found | {"prose"} if is_prose and not is_kept and "kind of paper" not in found else found)


def dates_in(features: Set[str]) -> set[str]:
    """The features that are dates."""
    return {one for one in features if one[0].isdecimal()}


def _labels(line: str) -> Iterator[str]:
    """The label that a line starts with, and those with a colon inside it."""
    first = read_label(line) if line[:1].isupper() and not named_item(line) else None
    if first is not None and (first.marked or not first.value or " " in first.label or first.field == "title"):
        yield f"{first.field}:"
        if not first.value:
            yield "awaits value"
    line = first.value if first is not None and first.marked else line
    inner = (read_label(f"{label}:") for label, _ in split_labels(line) if label) if ":" in line else ()
    yield from (f"{label.field}:" for label in inner if label is not None)


def _starts_report_text(heading: str) -> bool:
    return heading_kind(heading) in ("purpose", "summary", "recommendations") or is_opening_heading(heading)


def _title_features(line: str) -> Iterator[str]:
    if counted_page(line) and line.count(" ") < MIN_SENTENCE_WORDS:
        return  # "Page 4 of 4" is the foot of the paper before
    cues = cues_in(line)
    if "closed" in cues or "next meeting" in cues or _CLOSING.match(line):
        yield "closing"
        return
    is_body, dates = may_name_body(line), find_dates(_MINUTE_NUMBER.sub("", line))
    yield from (str(found.date) for found in dates[:1])
    tests = {
        "end matter": END_HEADING.fullmatch(line) and ":" not in line.rstrip(":"),
        "kind of paper": not _KIND_CUES.isdisjoint(cues) or _MINUTES.search(line),
        "minutes": "minutes title" in cues or _MINUTES.search(line),
        "form": is_generic_title(line)
        or is_release_status(line)
        or named_item(line)
        or (line.isupper() and "report title" in cues),
        "decision record": names_decision_record(line),
        "supplement": is_supplement_heading(line),
        "appendix": heads_appendix(line),
        "agenda": is_agenda_heading(line),
        "summons": "summons" in cues,
        "chair": "members listed" in cues,
        "contact": _CONTACT.search(line),
        "date": dates,
        "body": is_body,
        "issuer": _is_issuer(line),
    }
    yield from (feature for feature, found in tests.items() if found)


def _is_issuer(line: str) -> bool:
    """Whether a line only names a council or committee, and is not a signature: "Ann Ash, Chief Executive"."""
    name, comma, _ = line.partition(",")
    return (is_committee(line) or is_council_name(line)) and not (comma and is_person_name(" ".join(name.split()[:2])))
