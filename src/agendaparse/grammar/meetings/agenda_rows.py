"""Find the pages and the contact in a row of an agenda that is printed as running text."""

from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.posts import is_name, is_name_with_post
from agendaparse.grammar.numbers.pages import PageRangeText, find_page_range
from agendaparse.grammar.reports.contact_labels import LABEL, is_team, kind_of_label
from agendaparse.grammar.reports.contacts import EMAIL_LABELS, TELEPHONE_LABELS, find_details

MAX_ROW_CHARS = 400  # a longer paragraph is prose
NAME_WORDS = 2  # of a name that nothing separates from the words beside it
SEPARATORS = " ,;:|-–—"

_AFTER_RANGE = regex.compile(r"(?<=\d)[ ,;:|–—-]+(?=\p{Lu})")  # "Pages 3 - 5, Ann Ash"
_DETAIL_LABEL = regex.compile(  # "(Tel: ", matched from the end
    rf"(?ri)\(?(?:\b(?:{regex.any_of([*TELEPHONE_LABELS, *EMAIL_LABELS])})[.: ]*)?"
)
_BEFORE_NAME = regex.compile(r"(?:^|\s)[|–—-]\s|(?<=\w{4}\.|\))\s")  # "Fees - Ann Ash", "To set fees. Ann Ash"


class ContactInText(NamedTuple):
    """A contact, and the other words of its paragraph."""

    before: str
    contact: str
    after: str


def find_pages_in_row(text: str) -> PageRangeText | None:
    """The page range of an item, which needs no brackets even if words follow: "Fees Pages 3 - 5 Ann Ash"."""
    if (pages := find_page_range(text)) or "Page" not in text:
        return pages
    starts = (text[: gap.start()] for gap in _AFTER_RANGE.finditer(text, 0, MAX_ROW_CHARS))
    return next(filter(None, map(find_page_range, starts)), None)


def names_officer(text: str) -> bool:
    """Whether a text is only a name, with or without a post."""
    return is_name(text) or is_name_with_post(text)


def split_at_details(text: str) -> ContactInText | None:
    """The telephone numbers and addresses in a text, with their labels. None if a sentence runs on after them."""
    details = find_details(text) if len(text) <= MAX_ROW_CHARS else []
    label = _DETAIL_LABEL.match(text, 0, details[0].start) if details else None
    if label is None:
        return None
    after = text[details[-1].end :].lstrip(f"{SEPARATORS}.)")
    if after[:1].islower():
        return None
    contact = text[label.start() : len(text) - len(after)]
    return ContactInText(text[: label.start()].rstrip(SEPARATORS), contact.rstrip(SEPARATORS), after)


def split_at_contact(text: str) -> ContactInText | None:
    """The name and the details in "To set the fees. Ann Ash Tel: 01632 960221"."""
    details = split_at_details(text)
    start = _start_of_name(details.before) if details else None
    if details is None or start is None:
        return None
    contact = text[start : len(text) - len(details.after)]
    return ContactInText(text[:start].rstrip(f"{SEPARATORS}("), contact.rstrip(SEPARATORS), details.after)


def _start_of_name(text: str) -> int | None:
    """Where the name at the end of a text starts: at its label, or after a dash or a sentence."""
    for label in LABEL.finditer(text):
        if kind_of_label(label["label"]) == "name":
            return label.start()
    starts = (0, *(mark.end() for mark in _BEFORE_NAME.finditer(text)))
    return next((start for start in reversed(starts) if _may_be_contact(text[start:])), None)


def _may_be_contact(text: str) -> bool:
    return is_name(text, is_expected=True) or is_name_with_post(text) or is_team(text)


def split_last_name(text: str) -> tuple[str, str]:
    """A title and the name that ran into it, "Police Update Ann Ash". In "Update from Ann Ash" there is none."""
    title, *name = text.rsplit(" ", NAME_WORDS)
    is_contact = is_name(" ".join(name)) and not ends_mid_phrase(title)
    return (title, " ".join(name)) if is_contact else (text, "")


def split_first_name(text: str) -> tuple[str, str]:
    """A name and the next line of the title beside it, which ran together: "Ann Ash and Charges"."""
    words = NAME_WORDS + 1 if starts_with_person(text) else NAME_WORDS  # "Dr Ann Ash"
    *name, rest = text.split(" ", words)
    return (" ".join(name), rest) if is_name(" ".join(name)) else ("", text)
