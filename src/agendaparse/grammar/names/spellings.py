"""Decide whether two spellings of a name can be one person. Lists of records and archives share this rule."""

from functools import lru_cache
from typing import Final

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.first_names import are_forms_of_one_name, initials_of, usual_gender
from agendaparse.grammar.names.person import name_parts, same_person
from agendaparse.grammar.names.words import HONORIFICS
from agendaparse.grammar.text import folded_words

# The initials after the first: the "B" of "A B Ash", "A. B. Ash" or "A.B. Ash".
_LATER_INITIALS: Final = regex.compile(r"(?:(?<=\b[A-Z] )|(?<=\b[A-Z]\. )|(?<=\b[A-Z]\.))(?:[A-Z](?:\. ?| )){1,4}")
_JOINED_INITIALS: Final = regex.compile(r"(?<!\S)[A-Z]{2,3}(?= .*\p{Ll})")  # "AB Ash", but not "ANN ASH"
_BEFORE_PLAIN_SURNAME: Final = regex.compile(r" (?=[^ -]+$)")


@lru_cache(maxsize=8192)
def spellings_agree(a: str, b: str) -> str | None:
    """What two names agree in, as `same_person` says. In different places, "T Ash" may also be "T J Ash"."""
    a, b = with_initials_apart(a), with_initials_apart(b)
    if kind := same_person(a, b):
        return kind
    shorter, longer = sorted((a, b), key=_length_without_honorifics)
    return "initials" if same_person(shorter, _LATER_INITIALS.sub("", longer)) else None


def names_agree(a: str, b: str) -> bool:
    """Whether two spellings agree, if a double surname may also have its hyphen in only one."""
    hyphenated = (_BEFORE_PLAIN_SURNAME.sub("-", name) for name in (a, b))
    return bool(spellings_agree(a, b) or ("-" in a + b and spellings_agree(*hyphenated)))


def with_initials_apart(name: str) -> str:
    """Return "A B Ash" for "AB Ash". A title in capitals, such as "MRS", is left."""
    return _JOINED_INITIALS.sub(lambda word: word[0] if word[0].lower() in HONORIFICS else " ".join(word[0]), name)


def genders_differ(a: str, b: str) -> bool:
    """Whether one name is a man's and the other a woman's, by its title or else by a common first name."""
    (gender, words), (other_gender, other_words) = name_parts(a), name_parts(b)
    first, other_first = (own[0] if len(own) > 1 else "" for own in (words, other_words))
    if first != other_first:  # "Mrs John Ash" and "John Ash" are left to their titles
        gender, other_gender = gender or usual_gender(first), other_gender or usual_gender(other_first)
    return len({gender, other_gender} - {""}) > 1


def may_be_short_form(a: str, b: str) -> bool:
    """Whether two people of one surname have forms of one first name, as "Will Ash" and "William Henry Ash" do."""
    words, other_words = name_parts(a)[1], name_parts(b)[1]
    if len(words) < 2 or len(other_words) < 2 or genders_differ(a, b):
        return False
    return words[0] != other_words[0] and are_forms_of_one_name(words[0], other_words[0])


def given_names_may_agree(a: str, b: str) -> bool:
    """Whether nothing before two surnames contradicts. "Mr P M Ash" may be Mike Ash, but not Tom Ash."""
    if genders_differ(a, b):
        return False
    words, other_words = (name_parts(with_initials_apart(name))[1] for name in (a, b))
    fewer, more = sorted((words[:-1], other_words[:-1]), key=len)
    return not fewer or any(_may_be_one_given_name(fewer[0], word) for word in more)


def _may_be_one_given_name(a: str, b: str) -> bool:
    """Whether two given names or initials may be one. "Kit" is Christopher, and so may have the initial C."""
    shorter, longer = sorted((a, b), key=len)
    return shorter in initials_of(longer) if len(shorter) == 1 else are_forms_of_one_name(a, b)


def _length_without_honorifics(name: str) -> int:
    return len(" ".join(word for word in folded_words(name) if word not in HONORIFICS))
