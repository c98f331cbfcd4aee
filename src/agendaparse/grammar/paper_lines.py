"""What one line shows about where it is in a paper: in the title block, in the text, or at the end."""

import datetime as dt
from collections.abc import Collection, Iterator, Set
from enum import StrEnum, auto

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_supplement_heading
from agendaparse.grammar.meetings.bodies import is_committee, is_council_name, may_name_body
from agendaparse.grammar.meetings.paper_words import cues_in
from agendaparse.grammar.names.parse import is_job_title, is_person_name
from agendaparse.grammar.names.titles import CHAIR
from agendaparse.grammar.names.words import CHAIR_WORDS
from agendaparse.grammar.numbers.item_numbers import named_item
from agendaparse.grammar.numbers.pages import counted_page
from agendaparse.grammar.reports.appendices import heads_appendix
from agendaparse.grammar.reports.decision_records import names_decision_record
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.reports.label_words import CLOSING_FIELDS
from agendaparse.grammar.reports.labels import is_generic_title, is_release_status, read_label, split_labels
from agendaparse.grammar.reports.markings import is_marking
from agendaparse.grammar.reports.nil_values import NOTHING
from agendaparse.grammar.text import contains_any, stems_of
from agendaparse.grammar.vocabulary import cached

MAX_CHARS = 600  # read from each line; enough for a title block that a converter has run together
MAX_TITLE_WORDS = 30  # enough for a title that names the body, the date and the venue
MIN_SENTENCE_WORDS = 5  # with fewer, a line that ends in a full stop may be a title
MAX_HEADING_CHARS = 80
_GROUND_OPENINGS = ("by virtue", "not for", "exempt information", "yn rhinwed", "trwy rinwedd")


class Feature(StrEnum):
    """What a line, or a title block, is or has."""

    PROSE = auto()  # an ordinary sentence
    NUMBER = auto()  # a numbered line
    TABLE = auto()  # a table that is no form
    EMPHASIS = auto()  # bold, capitals, centred or a heading
    AWAITS_VALUE = auto()  # "Subject:" with its value in the next line
    FIRST_SECTION = auto()  # "Purpose of report"
    ATTENDANCE = auto()  # "Present: ..."
    CHAIR = auto()  # "Ann Ash (Chair)"
    CLOSING = auto()  # "The meeting closed", or a signature
    END_MATTER = auto()  # "Background papers"
    KIND_OF_PAPER = auto()  # names minutes, a report or an agenda
    MINUTES = auto()  # "Minutes of the meeting"
    FORM = auto()  # "COMMITTEE REPORT", "Agenda Item 5"
    DECISION_RECORD = auto()  # "Record of Decision"
    SUPPLEMENT = auto()  # "Supplementary Agenda"
    APPENDIX = auto()  # "Appendix 1"
    ENCLOSURE = auto()  # the heading of an appendix or a plan, outside a list of them
    AGENDA = auto()  # "AGENDA"
    SUMMONS = auto()  # "You are summoned"
    CONTACT = auto()  # an e-mail address or a telephone number
    DATE = auto()  # any date
    BODY = auto()  # mentions a council or committee
    ISSUER = auto()  # only names a council or committee
    NUMBERING_RESTARTS = auto()  # the first number below a title block is 1
    NUMBERING_CONTINUES = auto()  # it follows the last number above


class Labelled(StrEnum):
    """The field of a label in a line: `AUTHOR` for "Report of:"."""

    AUTHOR = "author:"
    REPORT_AUTHOR = "report_author:"
    COMMITTEE = "committee:"
    DATE = "date:"
    TITLE = "title:"
    REFERENCE = "reference:"
    AGENDA_ITEM = "agenda_item:"
    STATUS = "status:"
    PURPOSE = "purpose:"
    CLASSIFICATION = "classification:"
    KEY_DECISION = "key_decision:"
    ALSO_CONSIDERED_BY = "also_considered_by:"
    PORTFOLIO_HOLDER = "portfolio_holder:"
    CONTACT = "contact:"
    EMAIL = "email:"
    TELEPHONE = "telephone:"
    JOB_TITLE = "job_title:"
    WARDS = "wards:"
    APPENDICES = "appendices:"
    BACKGROUND_PAPERS = "background_papers:"
    OTHER = "other:"


AnyFeature = Feature | Labelled | dt.date
Features = frozenset[AnyFeature]

MAIN_LABELS: Features = frozenset({Labelled.TITLE, Labelled.COMMITTEE, Labelled.DATE, Labelled.AUTHOR})
"""The labels that say which paper this is."""
END_LABELS: Features = frozenset(Labelled(f"{field}:") for field in CLOSING_FIELDS)
"""The labels that are at the end of a report at least as often as in its title block."""
END_FEATURES: Features = END_LABELS | {Feature.CONTACT}
"""Those labels, and an e-mail address or a telephone number without one."""

# A line with one of these may be part of a title block although it ends with a full stop: "Cllr Ann Ash in the chair."
# This is a rule, not only a prefilter: other labels, such as "Key decision", also start ordinary sentences.
_TITLE_BLOCK_WORDS = stems_of(["presen", "attend", "sederunt", "conven", "report ", "subject", *CHAIR_WORDS])
_KIND_CUES = frozenset({"minutes title", "decisions title", "report title", "agenda title", "held"})
_MEETING_SENTENCE = regex.compile(
    r"""
      (?:\S+\ ){0,3} (?:minutes?|notes?|record|proceedings|cofnodion) \b    # Draft minutes of ...
    | (?:at\ )? (?:an?\ |the\ )? (?:\S+\ ){0,3} meeting \b                  # At a special meeting of ...
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_MINUTES = regex.compile(r"\b(?:Minutes?|MINUTES?)\b")
_PRESENT_INSIDE = regex.compile(r"\b(?:Present|PRESENT|Attendees) ?:")  # "Held on 4 May Present: Cllr Ash"
_PRESENT_HEADING = regex.compile(
    r"""
    (?: (?:\w+\ ){1,2} (?: present | in\ attendance )                       # Board Members Present
      | roll\ call                                                          # ROLL CALL:
    ) \W*$
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_CHAIR_LISTED = regex.compile(
    rf"""
      \( (?:in\ the\ )? {CHAIR} \)                                          # Ann Ash (Chair)
    | \b in\ the\ chair \b                                                  # Cllr Ash in the chair
    | ^ {CHAIR} [ :–-]+ (?-i:\p{{Lu}})                                      # Chairman: Ann Ash
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_AFTER_SIGNER = regex.compile(r",| [-–] ")
_MINUTE_NUMBER = regex.compile(r"^\d\d[./]\d\d[./]\d\d (?=\p{Lu})")  # "31.05.04 Allotments" has no date
_CONTACT = regex.compile(
    r"""
      \w@\w                                                                 # clerk@example.org
    | \b 0\d{2,4} \ ? \d{3,4} \ ? \d{3}                                     # 01632 960 123
    """,
    regex.VERBOSE,
)
_CLOSING = regex.compile(
    rf"""
      (?: {CHAIR} | mayor | dated ) \W*$                                    # CHAIRMAN, under a signature
    | (?: {NOTHING} ) \W*$                                                  # None, under a report's last heading
    | signed \b                                                             # Signed as a true record
    | .{{0,30}} [.…_]{{5}} \W* \w                                           # Chair .......... Date
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
END_HEADING = regex.compile(
    r"""
    (?:\d{1,2}(?:\.\d{1,2})?\W*\s)?                                       # 9.1
    (?:
        audit\ trail                                                      # AUDIT TRAIL
      | (?:final\ )?(?:report\ )?(?:clearance|sign[- ]?off|history|tracking)  # Final report clearance
      | (?:document|version)\ (?:control|history)                         # Version control
      | consultation\ with\ other\ officers.*                             # Consultation with other officers
      | (?:list\ of\ )?background\ (?:papers|documents).*                 # Background documents
      | (?:list\ of\ )?appendices                                         # Appendices
      | (?:officer\ )?contact\ details                                    # Contact details
      | (?:report\ )?(?:author|approval)s?\ and\ \w+.*                    # Report author and director
    )\W*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
"""The heading of a report's end matter."""


@cached(maxsize=4096)
def line_features(text: str) -> Features:
    """The features of a line without its number.

    "To: Cabinet, 4 May 2031" gives `Labelled.COMMITTEE`, `BODY`, `DATE` and the date itself.
    """
    line = text[:MAX_CHARS]
    words = text.count(" ") + 1
    is_prose = words > MAX_TITLE_WORDS or (words >= MIN_SENTENCE_WORDS and line.endswith(".") and not line.isupper())
    if is_prose and line.lower().startswith(_GROUND_OPENINGS) and is_marking(line):
        return frozenset()  # the ground of an exemption is a sentence, but heads the paper below it
    if (
        is_prose
        and ":" not in line
        and not (_MEETING_SENTENCE.match(line) or contains_any(line.lower(), _TITLE_BLOCK_WORDS))
    ):
        return frozenset({Feature.PROSE})  # most of a paper
    found = {*_labels(line), *_opening_features(line, is_prose=is_prose)}
    # A date or a committee in an ordinary sentence is no sign of a title, except in "At a meeting of the Cabinet ...".
    is_sentence = is_prose and found <= {Feature.FIRST_SECTION, Labelled.PURPOSE}
    if not is_sentence or _MEETING_SENTENCE.match(line):
        found.update(_title_features(line))
    if is_sentence and Feature.KIND_OF_PAPER not in found:
        found.add(Feature.PROSE)
    return frozenset(found)


def _opening_features(line: str, *, is_prose: bool) -> Iterator[Feature]:
    """What shows that the text of a paper starts: "Purpose of report", "Present:" or "Ann Ash (Chair)"."""
    heading = line.partition(":")[0].strip()
    if len(heading) <= MAX_HEADING_CHARS and _starts_report_text(heading):
        yield Feature.FIRST_SECTION
    is_remark = is_prose and line.startswith("Attend") and ":" not in line  # "Attendance was poor."
    if not is_remark and has_present_label(line):
        yield Feature.ATTENDANCE
    elif _CHAIR_LISTED.search(line):
        yield Feature.CHAIR


def has_present_label(text: str) -> bool:
    """Whether a line has a label such as "Present:". Without one, it cannot have `Feature.ATTENDANCE`."""
    line = text[:MAX_CHARS]
    if not line[:1].isupper():
        return False
    if starts_present_list(line) or _PRESENT_HEADING.match(line):
        return True
    return ":" in line and _PRESENT_INSIDE.search(line) is not None


def dates_in(features: Set[AnyFeature]) -> set[dt.date]:
    """The features that are dates."""
    return {feature for feature in features if isinstance(feature, dt.date)}


def labels_in(features: Set[AnyFeature]) -> set[AnyFeature]:
    """The features that are labels."""
    return {feature for feature in features if isinstance(feature, Labelled)}


def _labels(line: str) -> Iterator[AnyFeature]:
    """The label that a line starts with, and those with a colon inside it."""
    first = read_label(line) if line[:1].isupper() and not named_item(line) else None
    # One word with no colon may only start a sentence, as in "Contact was made". A title's label counts even so.
    if first is not None and (first.marked or not first.value or " " in first.label or first.field == "title"):
        yield Labelled(f"{first.field}:")
        if not first.value:
            yield Feature.AWAITS_VALUE
    rest = first.value if first is not None and first.marked else line
    if ":" in rest:  # "To: Cabinet Date: 4 May"
        for words, _ in split_labels(rest):
            if words and (inner := read_label(f"{words}:")):
                yield Labelled(f"{inner.field}:")


def _starts_report_text(heading: str) -> bool:
    return heading_kind(heading) in ("purpose", "summary", "recommendations") or is_opening_heading(heading)


def _title_features(line: str) -> Iterator[AnyFeature]:
    """What a line says about its paper, apart from its labels: the kind, the date, the body, or that it ends here."""
    if counted_page(line) and line.count(" ") < MIN_SENTENCE_WORDS:
        return  # "Page 4 of 4" is the foot of the paper before
    cues = cues_in(line)
    if "closed" in cues or "next meeting" in cues or _CLOSING.match(line):
        yield Feature.CLOSING
        return  # the date of a signature or of the next meeting is not that of a new paper
    dates = find_dates(_MINUTE_NUMBER.sub("", line))
    if dates:
        yield Feature.DATE
        yield dates[0].date
    yield from _kind_features(line, cues)
    if END_HEADING.fullmatch(line) and ":" not in line.rstrip(":"):  # with a value, it may be in a title block
        yield Feature.END_MATTER
    if "members listed" in cues:
        yield Feature.CHAIR
    if _CONTACT.search(line):
        yield Feature.CONTACT
    if may_name_body(line):
        yield Feature.BODY
    if _is_issuer(line):
        yield Feature.ISSUER


def _kind_features(line: str, cues: Collection[str]) -> Iterator[Feature]:
    """The kinds of paper that a line names. `Feature` has an example of each."""
    names_minutes = "minutes title" in cues or _MINUTES.search(line)
    if names_minutes:
        yield Feature.MINUTES
    if names_minutes or not _KIND_CUES.isdisjoint(cues):
        yield Feature.KIND_OF_PAPER
    if _heads_report_form(line, cues):
        yield Feature.FORM
    if names_decision_record(line):
        yield Feature.DECISION_RECORD
    if is_supplement_heading(line):
        yield Feature.SUPPLEMENT
    if heads_appendix(line):
        yield Feature.APPENDIX
    if is_agenda_heading(line):
        yield Feature.AGENDA
    if "summons" in cues:
        yield Feature.SUMMONS


def _heads_report_form(line: str, cues: Collection[str]) -> bool:
    """Whether a line is fixed text from the top of a report's template: "Committee Report", "Agenda Item 5"."""
    if is_generic_title(line) or is_release_status(line) or named_item(line):
        return True
    return line.isupper() and "report title" in cues  # in lower case, the words may only refer to a report


def _is_issuer(line: str) -> bool:
    """Whether a line only names a council or committee, and is not a signature: "Chief Executive, Ambry Council"."""
    if not (is_committee(line) or is_council_name(line)):
        return False
    signer, *rest = _AFTER_SIGNER.split(line, maxsplit=1)
    if not rest:
        return True
    is_officer = is_job_title(signer) and is_council_name(
        rest[0].strip()
    )  # not "Chief Officers - Appointments Committee"
    return not (is_officer or is_person_name(" ".join(signer.split()[:2])))
