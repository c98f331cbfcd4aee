"""The lines by which a reader knows one paper from the next: its heading, its author, its recommendation.

Labels and headings are looked up in the report extractor's vocabulary, so a profile's labels count too.
"""

from enum import StrEnum, auto

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.label_ends import LABEL_END
from agendaparse.grammar.meetings.closing_words import closes_meeting
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.reports.appendices import APPENDIX
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.label_words import LABELS, REPORT_OF, Field
from agendaparse.grammar.reports.labels import (
    labels_responsible_officer,
    possible_label,
    quick_label_field,
)
from agendaparse.grammar.text import contains_any, folded_words
from agendaparse.grammar.vocabulary import cached

MAX_CHARS = 200  # of a line that are read
STEM_CHARS = 80  # at the start of a line, within which a mark has one of `_STEMS`


class Mark(StrEnum):
    """What a line says about its paper. Most names are those of groups in `_MARK`, which has examples."""

    AUTHOR = auto()
    WRITER = auto()  # an `AUTHOR` such as "Author:" or "Prepared by". "Lead:" and "From:" may name a speaker.
    SUBJECT = auto()  # "Title: Harbour Plan"
    RECOMMENDATION = auto()
    DECISION = auto()
    PRESENT = auto()
    SENT = auto()
    MINUTES_HEADING = auto()
    REPORT_TOPIC = auto()  # may also head an item, a minute or a section
    REPORT_HEADING = auto()
    ACTIONS_HEADING = auto()
    ITEM_HEADING = auto()  # "Item 3 - Harbour Plan"
    CLOSE = auto()  # "The meeting closed at 9 pm"


def _bylines(field: Field) -> str:
    """A pattern for the labels of a field that need no colon, because they end in "by"."""
    return regex.any_of(label for label in LABELS[field] if label.endswith(" by"))


_AFTER_LABEL = rf"(?:{LABEL_END}|\W*$)"
_PREFIX = regex.compile(
    rf"""[-=*\#_~\[(\ ]*
    (?: (?P<item>(?:agenda\ )?item(?:\ no\.?|\ number)?:?\ \d{{1,3}}[a-z]?\b)\W*    # Item 3 -
      | (?:section|part|enclosure|{APPENDIX})\ \w{{1,3}}\ ?[-–—:.]\                 # Section 2:
    )? (?!^)  # no match costs less than an empty one
    """,
    regex.IX,
)
_MARK = regex.compile(
    rf"""
      (?P<writer>
          (?:(?:report|paper)\ )?(?:{_bylines("report_author")})\b                             # Prepared by the Clerk
        | (?:\w+\ )?author(?:s|\(s\))?\ (?-i:\p{{Lu}}) )                                       # Author Ann Ash
    | (?P<author>
          (?:\w+\ )?{REPORT_OF} (?::|.{{0,110}}$)                                              # Report of the Clerk
        | (?!{REPORT_OF})(?:(?:report|paper)\ )?(?:{_bylines("author")})\b                     # Presented by the Clerk
        | by\ (?!an?\ \w+\ )(?:the\ )?(?-i:\p{{Lu}})[^.]{{3,60}}$ )                            # By Ann Ash, Clerk
    | (?P<recommendation>
          (?:[\w'’]+\ )?recommend(?:ations?|ation\(s\)|ed(?:\ \w+)?)(?:\ \d|\ (?:to|for)\ [^:.]{{3,60}})?{_AFTER_LABEL}
        | recommend(?:ations?|ed)\ (?:that|to|(?-i:\p{{Lu}}\p{{Ll}}))                          # RECOMMENDED that
        | (?:\w+\ ){{1,4}}(?:is|are)\ (?:\w+\ )?(?:asked|recommended|invited|requested)      # Members are asked to
          (?:\ to(?!\ attend)|\ that|:)
        | (?:we|I|officers)\ recommend\b )
    | (?P<decision>
          (?:it\ was\ |the\ \w+\ |members\ )?(?:resolved|agreed|decided)(?:\ that|\ to|\ \(|{_AFTER_LABEL})
        | (?:decision|resolution)\ ?:(?!\ (?:pending|required)) )                              # Decision: Approved
    | (?P<present>
          (?:\w+\ ){{0,2}}(?:present|attended(?:\ by)?|attending|attendees)(?:\ \(\d+\))?{_AFTER_LABEL}
        | (?:members|{CLLRS})\ in\ attendance{_AFTER_LABEL}
        | {CLLRS}\b.+\ were\ present\.?$ )
    | (?P<sent> sent\ ?: )                                                                     # Sent: Monday
    | (?P<minutes_heading>
          (?!agenda,|(?:to|that|approv(?:e|al)|confirm(?:ation)?|matters)\b)
          (?:[\p{{L}},&'’:–—-]+\ ){{0,8}} (?:minutes|minute\ of|(?:notes?|record)\ (?:of|from)|meeting\ notes)\b
          (?!\ (?:will|are|were|can|taken\ by)\b)
        | (?:previous|last)\ meeting\b )
    | (?P<report_topic>
          (?!(?:officer|committee|cabinet|board|decision|briefing|cover)\S*\ (?:report|paper)\b)
          (?:[\p{{L}}'’]+\ ){{1,3}} (?:reports?|(?<!background\ )paper|briefing) \W*$          # Police report
        | reports\W*$ | (?:[\p{{L}}'’]+\ )?report\ on\b(?!:) )                                 # Report on Fees
    | (?P<report_heading>
          (?:[\p{{L}}'’]+\ ){{0,3}} (?:reports?|(?<!background\ )paper|briefing(?:\ note)?)    # Officer Report 2:
          (?:\ (?:no\.?\ |\#)?(?:[\w/]*\d|[a-z]))? {_AFTER_LABEL}
        | (?:[\p{{L}}'’]+\ )?report\ (?:to|on|for)\b )                                         # Report to Cabinet
    | (?P<actions_heading> actions?\ (?:sheet|log|list|tracker|points|from|arising)\b )        # Action sheet
    """,
    regex.IX,
)
_RECOMMENDATION_STEMS = (  # in each heading of recommendations, except those that minutes use too
    "recommend", "argymhell", "geisir", "asked", "invited", "requested", "required", "sought", "proposed", "suggested",
)  # fmt: skip
_STEMS = (  # a cheap test before `_MARK`
    "report", "paper", "briefing", "by", "author", "recommend", "asked", "invited", "requested", "deci", "action",
    "resol", "agreed", "sent", "attend", "minute", "note", "record", "meeting",
)  # fmt: skip
_MARK_OF_FIELD: dict[Field | None, Mark] = {"author": Mark.AUTHOR, "report_author": Mark.WRITER, "title": Mark.SUBJECT}
_DECIDED_STEMS = ("ED", "was ")
_DECIDED = regex.compile(r"RESOLVED|AGREED|CARRIED|was (?:carried|resolved)\b(?! out| forward| over)")
_LATER_PAGE = regex.compile(r"[-–—,|] page (?!1\b)\d{1,3}(?: of \d{1,3})?$", regex.I)  # ends a running head
_POST = regex.compile(r"(?<!lead |reporting )(?:officer|director)$", regex.I)
_MINUTE_WORDING = regex.compile(
    rf"""^recommended\ (?:that|to)\b
    | \b(?:was|were)\ (?:noted|discussed|recommended)\b
    | ^(?:the\ {MEETING_NOUN}|members|{CLLRS})\ (?:considered|discussed|noted|heard)\b""",
    regex.IX,
)
_EXTRACT = regex.compile(
    r"""
      \bminutes?\ (?:extract|excerpt)                                        # The minute extract is below
    | \b(?:extract|excerpt)s?\ (?:from|of)\ (?:\S+\ ){0,6}(?:minutes?|proceedings)\b   # Extract from the draft minutes
    """,
    regex.IX,
)
_REFERRAL = regex.compile(  # "Recommendations from the Cabinet", "Reference from Audit Committee - 4 May 2031"
    rf"(?:recommendation|reference|referral)s? (?:from|of) (?:\S+ ){{0,6}}{MEETING_NOUN}\b", regex.I
)
_MINUTE_CITED = regex.compile(r"\bminute (?:no\.? ?)?[\p{L}/]{0,4}\d[\d/.]*\)?$", regex.I)  # "Cabinet (Minute 74)"
_NOT_IN_SUBJECT = frozenset(
    "a an the of and for on to in s report reports paper officer subject title re page pages consider receive".split()
)


@cached(maxsize=4096)  # headers and labels recur, and the checks read the lines that the split has read
def marks_in(text: str) -> frozenset[Mark]:
    """The marks of a line: "Item 2 - Minutes of 4 May" gives `ITEM_HEADING` and `MINUTES_HEADING`."""
    marks = set()
    line = text[:MAX_CHARS]
    if prefix := _PREFIX.match(line):
        line = line[prefix.end() :]
        if prefix["item"]:
            marks.add(Mark.ITEM_HEADING)
    if line[:1].isupper() and (mark := _opening_mark(line)):
        marks.add(mark)
        if mark is Mark.WRITER:
            marks.add(Mark.AUTHOR)
        elif mark is Mark.SUBJECT and line.lower().startswith("report on"):
            marks.add(Mark.REPORT_HEADING)
    elif contains_any(text, _DECIDED_STEMS) and _DECIDED.search(text):
        marks.add(Mark.DECISION)
    elif ". It is recommended that" in text:
        marks.add(Mark.RECOMMENDATION)
    if closes_meeting(text):
        marks.add(Mark.CLOSE)
    return frozenset(marks)


def _opening_mark(line: str) -> Mark | None:
    """The mark that the first words of a line give it."""
    if mark := _label_mark(line):
        return mark
    if contains_any(line[:STEM_CHARS].lower(), _STEMS) and (found := _MARK.match(line)):
        mark = Mark(found.lastgroup or "")
        return None if mark is Mark.REPORT_HEADING and _LATER_PAGE.search(line) else mark
    return Mark.PRESENT if starts_present_list(line) and not _is_remark(line) else None


def _label_mark(line: str) -> Mark | None:
    """The mark of a line that is, or starts with, a label or a heading of reports."""
    label = possible_label(line)
    if not label:
        return None
    field = quick_label_field(label)
    if field in _MARK_OF_FIELD:
        return _MARK_OF_FIELD[field]
    if label != line and labels_responsible_officer(label):
        has_colon = line[len(label) :].lstrip().startswith(":")
        is_post = not has_colon and field != "contact" and _POST.search(label)  # "Chief Officer - Housing"
        return None if is_post else Mark.AUTHOR
    return Mark.RECOMMENDATION if may_recommend(label) and heading_kind(label) == "recommendations" else None


def may_recommend(line: str) -> bool:
    """Whether a line starts with words that ask for something. "Decision taken" heads a part of minutes too."""
    return contains_any(line[:STEM_CHARS].lower(), _RECOMMENDATION_STEMS)


def is_worded_as_minute(text: str) -> bool:
    """Whether a text tells what a meeting did: "The Committee considered the plan", "RECOMMENDED to Council"."""
    return _MINUTE_WORDING.search(text) is not None


def names_minute_extract(text: str) -> bool:
    """Whether a line heads or introduces an extract of minutes."""
    return _EXTRACT.search(text) is not None


def names_referral(text: str) -> bool:
    """Whether a line heads business that another committee has passed on."""
    return _REFERRAL.match(without_prefix(text)) is not None


def cites_minute(text: str) -> bool:
    """Whether a line names an extract of minutes, or ends with the number of the minute that is quoted below it."""
    return names_minute_extract(text) or _MINUTE_CITED.search(text) is not None


def without_prefix(text: str) -> str:
    """A heading without its number or decoration: "--- Section 2: Agenda ---" gives "Agenda"."""
    prefix = _PREFIX.match(text)
    return text[prefix.end() if prefix else 0 :].rstrip("-=*#_~]: ")


def subject_words(title: str) -> frozenset[str]:
    """The words that say what a title is about: "Report 2: The Harbour Plan" gives "harbour" and "plan"."""
    words = folded_words(without_prefix(title[:MAX_CHARS]).lower().replace("workplan", "work plan"))
    return frozenset(word for word in words if len(word) > 1 and not word.isdecimal()) - _NOT_IN_SUBJECT


def _is_remark(line: str) -> bool:
    """Whether a line only starts like a list of those present: "Attendance was poor."."""
    return line.startswith("Attendance ") and ":" not in line
