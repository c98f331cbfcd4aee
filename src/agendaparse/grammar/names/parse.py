"""Names, offices and roles of people, and lists of them, as councils print them.

Words count as a person only on evidence: an office ("Cllr."), an honorific ("Mr"), a role or post, or a place in a list
of people. A wrong person is worse than a missing one.
"""

from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.lists import assemble
from agendaparse.grammar.names.person import (
    TITLED_NAME,
    PersonText,
    find_people,
    has_name_words,
    is_job_title,
    name_shaped,
    parse_role,
    same_person,
)
from agendaparse.grammar.names.segments import read_segment
from agendaparse.grammar.names.split import split_list
from agendaparse.grammar.values import has_digits
from agendaparse.grammar.vocabulary import cached

__all__ = ["PersonText", "find_people", "is_job_title", "parse_role", "same_person"]  # from `person`

MAX_NAME_CHARS = 60
_BRACKETS = regex.compile(r"\s*[(\[][^()\[\]]*[)\]]")


def is_person_name(text: str) -> bool:
    """Whether a text is exactly one person, judged by an office, an honorific or the form of the name."""
    people = parse_people(text) if not has_digits(text) else []
    if not people:
        return name_shaped(text.strip(" .,;"))
    return len(people) == 1 and people[0].raw.strip(" .,;") == text.strip(" .,;") and people[0].position is None


def names_somebody(text: str) -> bool:
    """Whether a text starts with a titled name, or is a full name with any notes. Use it where people are expected."""
    return starts_with_person(text) or name_shaped(_BRACKETS.sub("", text).strip(" .,;-–"), is_expected=True)


@lru_cache(maxsize=1024)  # the roles, the attendance and the declarations test each paragraph
def starts_with_person(text: str) -> bool:
    """Whether a text starts with an office or an honorific and a name, as "Cllr Ash" does."""
    return TITLED_NAME.match(text) is not None


def parse_standalone_name(text: str) -> PersonText | None:
    """Parse a line where only a name is expected, such as "Mrs J. A. Smith, CiLCA"; None if it has other words."""
    tidy = " ".join(text.split()).strip(" .,:;")
    people = parse_people(tidy, listed=True) if len(tidy) < MAX_NAME_CHARS else []
    if len(people) != 1 or people[0].position or people[0].role or len(people[0].raw.strip(" .,:;")) < len(tidy):
        return None
    words = people[0].name.replace(".", " ").split()
    return people[0] if len(words) > 1 and has_name_words(words, is_expected=True) else None


def parse_person(text: str) -> PersonText | None:
    """Read a text that names one person; None if it names nobody or several people."""
    people = parse_people(text, listed=True)
    return people[0] if len(people) == 1 else None


def parse_people(text: str, *, listed: bool = False) -> list[PersonText]:
    """Read a list of people.

    Args:
        text: A list in running text or in lines, with separators ",", ";", "and", "&", "a" or line breaks; labels
            before it ("PRESENT:") and sentence text after a name are skipped.
        listed: Whether the context ("Present:") shows that it is a list, so that a name needs no other evidence.

    Returns:
        The people in printed order. An office printed once is given to every name it applies to.
    """
    return list(_people_in(text, listed))


@cached(maxsize=512)  # several stages parse the same line
def _people_in(text: str, listed: bool) -> tuple[PersonText, ...]:
    segments = [read_segment(text, entry.start, entry.end, entry.separator) for entry in split_list(text)]
    return tuple(assemble(text, segments, listed=listed))
