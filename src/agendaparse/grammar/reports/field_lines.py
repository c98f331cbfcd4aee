"""Recognise a field of a title block by its words alone, without bold type, a colon or an empty line above it."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.field_types import is_plausible_ward
from agendaparse.grammar.names.parse import is_job_title, starts_with_person
from agendaparse.grammar.names.posts import is_name, is_name_with_post, starts_contact
from agendaparse.grammar.names.titles import CABINET_MEMBER
from agendaparse.grammar.phrases import words_of
from agendaparse.grammar.reports.answers import is_option, read_key_decision, read_key_decision_line
from agendaparse.grammar.reports.contact_labels import TRAILING_LABEL
from agendaparse.grammar.reports.contact_names import PUNCTUATION, may_be_service
from agendaparse.grammar.reports.contacts import BARE_EXTENSION, find_details
from agendaparse.grammar.reports.label_words import RUN_ON_LABELS
from agendaparse.grammar.reports.labels import LabelText, read_label
from agendaparse.grammar.reports.meeting_lines import is_date_line
from agendaparse.grammar.reports.nil_values import is_nil_value
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.text import fold

_MEMBER_POST = regex.compile(rf"(?:the )?(?:deputy )?(?:{CABINET_MEMBER}|leader)s?(?: for | of |$)", regex.I)
_SENTENCE_END = regex.compile(r" \p{Ll}++\.$")
_BEFORE_REPORT = regex.compile(r"(?ri)\b(?:the|annual|quarterly|monthly|interim)$")
_SHORT_EXTENSION = regex.compile(r"\bx ?\d{3,6}\b")  # "x4410"
_PARTS_OF_FIELDS = ("email", "telephone", "job_title", "other")  # which may continue the contact or the title above


def starts_report_field(line: str) -> bool:
    """Whether a line is a known label with its value: "Status: Open", "Report of the Clerk", "Key Decision No"."""
    label = (read_key_decision_line(line) or read_label(line)) if line[:1].isupper() else None
    if label is None or not label.value or label.field in _PARTS_OF_FIELDS:
        return False
    if words_of(label.label) == ("name",):  # "Name" or "Names", which belongs to the label above it
        return False
    has_colon = line.removeprefix(label.label).lstrip().startswith(":")  # "Director - Place" is a post
    if fold(label.label) == "by" and not has_colon:  # "DECISION TO BE MADE" may be above it
        return False
    runs_on = fold(label.label) in RUN_ON_LABELS and not _SENTENCE_END.search(line)
    return has_colon or runs_on or has_typical_value(label)


def wraps_before_report(above: str, line: str) -> bool:
    """Whether two lines name one report: "Reply to the Annual" / "Report of the Auditor"."""
    return fold(line).startswith("report of ") and _BEFORE_REPORT.match(above) is not None


def has_typical_value(label: LabelText) -> bool:
    """Whether the value shows that the words before it are a label, without a colon: "Portfolio Holder Cllr Ash"."""
    value = label.value
    if label.field == "status":
        gives_purpose = fold(label.label) == "status" and value.startswith("For ")  # "Status For Comment"
        return gives_purpose or line_kind(value) in ("status", "release")
    if label.field == "key_decision":
        return is_option(value)
    if label.field == "title":
        return fold(label.label).endswith("of report") and value[:1].isupper()
    if label.field == "portfolio_holder":
        if _SENTENCE_END.search(value):  # "Portfolio Holder Cllr Ash has seen the plan."
            return False
        is_person = is_name(value) and not may_be_service(value)
        is_untitled_name = is_person and fold(label.label).startswith("portfolio holder")
        return starts_with_person(value) or is_untitled_name or _MEMBER_POST.match(value) is not None
    if label.field in ("contact", "author", "report_author"):
        singular = fold(label.label).removesuffix("(s)").removesuffix("s").rstrip()
        is_whole = singular.endswith((" officer", "author", "by"))  # unlike "Contact Centre Review"
        return _names_officer(value) if is_whole else _is_name_with_details(value)
    return False


def has_answer(label: LabelText) -> bool:
    """Whether a label that is known only by its main word has a value of its field, as a title with a colon has not."""
    if label.field == "date":
        return is_date_line(label.value)
    if label.field == "key_decision":
        return read_key_decision(label.label, label.value) is not None
    if label.field == "wards":
        return is_plausible_ward(label.value)
    if label.field == "classification":
        return line_kind(label.value) == "release"
    return has_typical_value(label)


def is_officer_with_name(label: LabelText) -> bool:
    """Whether a line is "Lead Officer Ann Ash", which needs no colon anywhere in a report."""
    if label.field != "contact" or not fold(label.label).endswith(" officer") or is_nil_value(label.value):
        return False
    return is_name_with_post(label.value) or (is_name(label.value) and not may_be_service(label.value))


def _names_officer(text: str) -> bool:
    if not text[:1].isupper():
        return False
    if starts_contact(text) or is_job_title(text):
        return True
    return bool(find_details(text) or _SHORT_EXTENSION.search(text) or BARE_EXTENSION.search(text))


def _is_name_with_details(text: str) -> bool:
    """Whether a text is "Ann Ash Ext. 4410"."""
    before = (text[: detail.start] for detail in find_details(text)[:1])
    return any(is_name(TRAILING_LABEL.sub("", words).strip(PUNCTUATION)) for words in before)
