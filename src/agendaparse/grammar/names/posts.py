"""Lines that name a contact, with or without a job title."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import MAX_NAME_CHARS, parse_standalone_name
from agendaparse.grammar.names.person import name_shaped
from agendaparse.grammar.names.words import JOB_WORDS
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.streets import CERTAIN_STREET_WORDS
from agendaparse.grammar.vocabulary import cached

MAX_CONTACT_CHARS = 110  # in a line with a name and a post

_STREET = regex.any_of(word for word in CERTAIN_STREET_WORDS if word != "lane")  # too common as a surname
ADDRESS_END = regex.compile(  # the last word of a line of an address
    rf"\b(?:{_STREET}|square|floor|buildings?|offices?|centre)(?=,|$)", regex.IGNORECASE
)


_NAME_AND_POST = regex.compile(r"(?|(.{3,50}?)\s+[-–—]\s+(.+)|([^()]{3,50}?)\s*\(([^()]{4,})\))")
_NOT_IN_NAMES = regex.compile(r"[\d:]")


def has_job_word(text: str) -> bool:
    """Whether a text contains a word that is typical of job titles."""
    return any(word.strip(",.").lower() in JOB_WORDS for word in text.split())


@cached(maxsize=512)  # each reading of a title block tests the same lines
def is_name(text: str, *, is_expected: bool = False) -> bool:
    """`name_shaped`, with any titles, for a line that may instead be a label or a part of an address."""
    if (
        len(text) > MAX_NAME_CHARS
        or not text[:1].isalpha()
        or label_field(text) is not None
        or (ADDRESS_END.search(text) and not (is_expected and text.endswith(" Street")))  # also a surname
        or _NOT_IN_NAMES.search(text)
    ):
        return False
    return name_shaped(text, is_expected=is_expected) or parse_standalone_name(text) is not None


def split_name_and_post(text: str) -> tuple[str | None, str | None]:
    """Split a line that names one person into the name and the post; (None, None) for any other line."""
    name, _, post = text.partition(",")
    if (not post or "(" in name) and (match := _NAME_AND_POST.match(text)):
        name, post = match.groups()
    name = name.strip()
    if is_name(name, is_expected=has_job_word(post)):
        return name, post.strip(" ,;") or None
    return None, None


def is_name_with_post(text: str) -> bool:
    """Whether a line is one person and a job title: "Ann Ash, Parks Manager", "Ann Ash - Clerk"."""
    return has_job_word(split_name_and_post(text)[1] or "")


def starts_contact(text: str) -> bool:
    """Whether a line is a name, with or without a post after it."""
    return is_name(text) or (len(text) < MAX_CONTACT_CHARS and split_name_and_post(text)[0] is not None)
