"""Surnames that are also ordinary words. Their place in a list of people shows what they are."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import has_only_label_words
from agendaparse.grammar.meetings.nouns import SERVICE_WORDS
from agendaparse.grammar.names.job_titles import ATTENDING
from agendaparse.grammar.names.person import is_job_title, name_shaped, parse_role, post_kind
from agendaparse.grammar.names.words import (
    ORGANISATIONS,
    PARTIES,
    RARE_GIVEN_NAMES,
    RARE_SURNAMES,
    SHORTENED_NAMES,
    SURNAMES_TOO,
    UNTITLED_RARE_SURNAMES,
)

PLAIN_SURNAME = "Ash"
"""Stands in for an unusual surname while the words around it are read."""

_NO_SURNAMES = SERVICE_WORDS.union(ORGANISATIONS, PARTIES, SHORTENED_NAMES)
_NOBODY = regex.compile(r"vacan.*|none|all|group|party|.*(?:s|ed)")  # also "Visitors", "Abstained"


def may_be_surname(word: str) -> bool:
    """Whether a word can be a surname where one is due. "Senior" can, but "Absent" means something else in a list."""
    lower = word.lower()
    if lower in RARE_SURNAMES:
        return True
    if lower in _NO_SURNAMES or _NOBODY.fullmatch(lower) or has_only_label_words(word):
        return False
    if is_job_title(word):
        return lower in SURNAMES_TOO and post_kind(word) == "external"  # no councillor holds it: "Constable"
    return parse_role(word) is None and ATTENDING.fullmatch(word) is None


def has_form_of_name(text: str) -> bool:
    """Whether a text is a name but for its last word, which can be a surname: "Kit South", but not "Town Centre"."""
    *given, last = text.split()
    is_surname = last.isalpha() and last[0].isupper() and may_be_surname(last)
    return is_surname and (not given or name_shaped(" ".join([*given, PLAIN_SURNAME])))


def is_rare_name(text: str) -> bool:
    """Whether two words are a name if a label announces people, although one is a common word: "An Tran"."""
    first, _, last = text.lower().partition(" ")
    is_rare = first in RARE_GIVEN_NAMES or last in UNTITLED_RARE_SURNAMES
    is_article = first == "an" and last[:1] in "aeiou"  # "An Objector"
    return is_rare and not is_article and last.isalpha() and name_shaped(text, is_expected=True)
