"""One test for each type of value in a heading or title block, and the choice among a field's candidates.

A test rejects what is clearly something else. The evidence for a value, such as its label, is the caller's concern.
"""

from collections.abc import Callable, Iterable
from functools import partial
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates, find_times
from agendaparse.grammar.label_ends import ends_with_colon
from agendaparse.grammar.listed import is_listed_value
from agendaparse.grammar.meetings.bodies import is_council_name
from agendaparse.grammar.meetings.names import body_in_heading, names_function
from agendaparse.grammar.meetings.nouns import COMMITTEE_OR_EXECUTIVE
from agendaparse.grammar.meetings.venues import PLACE_WORDS, is_place
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.person import HONORIFIC, has_name_words
from agendaparse.grammar.names.titles import ANY_TITLE, CLLRS, SHORT_CLLR
from agendaparse.grammar.names.words import PARTICLES
from agendaparse.grammar.reports.label_words import REPORT_OF
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.reports.meeting_lines import is_date_line
from agendaparse.grammar.text import folded_words
from agendaparse.grammar.values import has_digits

Test = Callable[[str], object]
FieldName = Literal["title", "committee", "author", "venue", "wards", "reference", "agenda_item"]

USUAL_NAME_WORDS = 3  # not counting initials, honorifics and particles
MAX_REFERENCE_WORDS = 8

_INNER_LABEL = regex.compile(  # some of these words also end the first part of a title: "Castle Ward: Parking Review"
    rf"""\s(?: (?:wards?(?:\(s\))?\ affected|ward\(s\)|author|{REPORT_OF}|contact\ officer)(?:\(s\))?:
             | date:(?=\s*(?:\p{{L}}+day,?\s)?\d)
             | wards?:(?=\s*all\b)
             | (?:contact|portfolio\ holder)(?:\(s\))?:(?=\s*{ANY_TITLE}\b) )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_SECOND_FIELD = regex.compile(r"\w \p{L}{3,20}+(?<!(?i:ward|division)s?): ")  # "Quay Community Council: Ambry"
_COMMON_TITLE = regex.compile(rf"\b{ANY_TITLE}\b", regex.IGNORECASE)
_WORD = regex.compile(r"\p{L}{3}")
_PAPER_LETTER = regex.compile(r"(?:document|paper|enclosure|report|item)\s+(?:\p{L}|\d{1,3})", regex.IGNORECASE)
_ADDRESSEES = regex.compile(rf"(?:(?:to|all|the)\s+){{0,3}}(?:members|{CLLRS})\s+of\s", regex.IGNORECASE)
_SENTENCE = regex.compile(r"(?:\w+\s){1,4}(?:will|is|are|was|were|has)\s")  # "This meeting will be streamed"
_ADDRESS_PARTS = regex.compile(r",\s|\s[-–—]\s|\s(?:at|of)\s")
_NEVER_A_BUILDING = regex.compile(
    rf"""  \b (?!forum) (?: {COMMITTEE_OR_EXECUTIVE} | scrutiny | working\s\w+ )
           (?: $ | \s[-–—(] )                # "Finance Committee", "Working Group (Parks)"
         | ^ [^,]* \b (?:council|meeting) $  # "Annual Parish Meeting"
    """,
    regex.IX,
)
_SERVICE = regex.compile(r"(?i)\w{4}(?:ment|tion|ship|logy|(?:ance|ity)$)s?\b")  # "Enforcement", but not "Clement"
_HONORIFICS = regex.compile(rf"^(?:{HONORIFIC}\s){{1,3}}")
_STRAY_WORD = regex.compile(  # of a label, a party or a post. "Head" and "Board" are surnames if they come last
    rf"""(?ix) \d | \b (?: absence | against | clerk | {SHORT_CLLR} | conservative | convener | enquiries | from
                       | independent | labour | liberal | provost | (?:board|head|leader|mayor)(?=\s) ) \b"""
)


def _has_label(text: str) -> bool:
    """Whether a text is a label, or runs on into another field."""
    return ends_with_colon(text) or _INNER_LABEL.search(text) is not None


def is_plausible_title(text: str) -> bool:
    """Whether a text can be a paper's subject: it is not a label, several fields, a date or "Paper B"."""
    is_label = (ends_with_colon(text) or "date" in text.casefold().split()) and label_field(text) is not None
    is_other = is_label or _INNER_LABEL.search(text) or _PAPER_LETTER.fullmatch(text) or is_date_line(text)
    return any(map(str.isalpha, text)) and not is_other


def is_plausible_body(text: str) -> bool:
    """Whether a text can name who meets or decides: it is no sentence, and has no field, date, time or addressee."""
    is_other = _has_label(text) or _SENTENCE.match(text) or _ADDRESSEES.match(text)
    return not (is_other or find_dates(text) or find_times(text) or "@" in text)


def _names_body(text: str) -> bool:
    """Whether a text names a body: "Town Hall Trustees", but not "Trustees Room"."""
    is_function = names_function(text) and not is_place(text.rstrip(" 0123456789").rpartition(" ")[2])
    return is_function or is_council_name(text) or body_in_heading(text) is not None


def is_plausible_venue(text: str, *, is_labelled: bool = False) -> bool:
    """Whether a text can be where a meeting is held. A body is no venue, but its room is: "Room 2, Ambry Council"."""
    if not _WORD.search(text) or _SENTENCE.match(text) or _has_label(text) or find_dates(text):
        return False
    if is_labelled and not _NEVER_A_BUILDING.search(text):  # "Venue: The Forum"
        return True
    parts = _ADDRESS_PARTS.split(text)
    others = [part for part in parts if not _names_body(part.partition(" (")[0])]
    return others == parts or any(map(is_place, others))


def is_plausible_author(text: str) -> bool:
    """Whether a text can be a person, a post or a body: it has a word, and is not a label or a date."""
    return _WORD.search(text) is not None and not (ends_with_colon(text) or is_date_line(text))


def names_member(text: str) -> bool:
    """Whether the value of a label for wards is a person. "Lady Margaret" and "Canon Hill" are places."""
    return starts_with_person(text) and _COMMON_TITLE.search(text) is not None


def is_plausible_ward(text: str) -> bool:
    """Whether a text can name or number wards: it is not a label, two fields, an answer, a date or a person."""
    is_other = text.casefold() == "yes" or names_member(text) or find_dates(text) or "@" in text
    return not (is_other or _has_label(text) or _SECOND_FIELD.search(text))


def is_plausible_reference(text: str) -> bool:
    """Whether a text can be the number of a paper or an item: it is a short code, and not a date in words."""
    is_code = has_digits(text) or "/" in text or (text.isupper() and " " not in text)
    is_other = (" " in text and is_date_line(text)) or _has_label(text) or _SECOND_FIELD.search(text)
    return is_code and len(text.split()) <= MAX_REFERENCE_WORDS and not is_other


def is_plausible_name(name: str, *, is_labelled: bool = False) -> bool:
    """`has_name_words` for a name that has been read. A long one may be two people, unless it has its own label."""
    name = _HONORIFICS.sub("", name)
    words = name.split()
    is_long = sum(len(word.replace(".", "")) > 2 and word.lower() not in PARTICLES for word in words) > USUAL_NAME_WORDS
    if is_long and (_SERVICE.search(rest := " ".join(words[2:])) or rest.lower() in PLACE_WORDS):
        return False  # it runs on into a service or an address: "Ann Ash Shire Hall"
    return has_name_words(words, is_expected=True) and not _STRAY_WORD.search(name) and (is_labelled or not is_long)


_TESTS: dict[FieldName, Test] = {
    "title": is_plausible_title,
    "committee": is_plausible_body,
    "author": is_plausible_author,
    "venue": partial(is_plausible_venue, is_labelled=True),
    "wards": is_plausible_ward,
    "agenda_item": is_plausible_reference,
    "reference": is_plausible_reference,
}


class FieldChooser:
    """Chooses the values of one heading, so that each looks like its field and no text fills two fields.

    Attributes:
        rejected: For each field that had candidates and is still empty, the first of them.
    """

    def __init__(self) -> None:
        """Start with no field filled."""
        self.rejected: dict[str, str] = {}
        self._field_of: dict[tuple[str, ...], FieldName] = {}

    def choose[T](
        self,
        field: FieldName,
        candidates: Iterable[T | None],
        text_of: Callable[[T], str] = str,
        test: Test | None = None,
    ) -> T | None:
        """Return the first candidate that passes `test`, or else the field's, and is not the value of another field."""
        for candidate in filter(None, candidates):
            text = text_of(candidate)
            key = ("ward", text) if field == "wards" and has_digits(text) else tuple(folded_words(text))  # not item 7
            if is_listed := is_listed_value(field, text):
                self._field_of[key] = field
            fits = is_listed or (test or _TESTS[field])(text)
            if fits and self._field_of.setdefault(key, field) == field:
                self.rejected.pop(field, None)
                return candidate
            self.rejected.setdefault(field, text)
        return None
