"""Whether a job title is that of a parish, town or community council's own staff, or a visitor's."""

from collections import Counter

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.nouns import SERVICE_WORDS
from agendaparse.grammar.names.person import POSTS, PersonText, is_clerk, post_kind
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.names.words import (
    NON_PARISH_WORK,
    ORGANISATIONS,
    PARISH_POSTS,
    PRINCIPAL_COUNCILS,
    SERVICE_POST,
)
from agendaparse.grammar.text import lower_case_words

_OWN_WORK = frozenset(  # "Amenities Officer", "Head of Facilities"
    """accounts admin administration administrative allotment allotments amenities assets bookings burial cemetery
    centre ceo chief civic committee communication communications community council democratic deputy environment
    estates events executive facilities finance financial footpath footpaths grounds hall maintenance market minutes
    office operations parish park parks pavilion play project projects proper recreation services spaces sports support
    village youth""".split()
)
_OTHER_EMPLOYERS = ORGANISATIONS.union(("borough", "church", "county", "district")) - {"council"}
_PRINCIPAL_INITIALS = regex.compile(r"\b\p{Lu}{1,2}[BCD]C\b")  # of a borough, city, county or district council
PRINCIPAL_COUNCILLOR = regex.compile(
    rf"""(?ix) \b
    (?: (?:{regex.any_of(PRINCIPAL_COUNCILS)}|unitary|ward) \s  # "County Councillor"
      | [BCD] /?                                                # "CCllr", "D/Cllr"
    ) {ANY_CLLR}"""
)
_RANK_ALONE = regex.compile(SERVICE_POST)  # "Officer" or "Director" suggests no other employer
_BEFORE_EMPLOYER = regex.compile(r"(?:,|\s(?:[-–]|at|from|of|with))\s(?:the\s)?(?=\p{Lu})")


def is_visitors_post(post: str, council: str) -> bool:
    """Whether somebody with this paid post works for another employer than the small council that met.

    A parish has few kinds of staff, so an unknown post is a visitor's. A town may have an officer for anything.
    """
    if is_clerk(post) or POSTS.find_added(post) or (council and council.lower() in post.lower()):
        return False
    if _RANK_ALONE.fullmatch(post):
        return False
    title, *further_parts = _BEFORE_EMPLOYER.split(post)
    words = set(lower_case_words(post))
    if words & (NON_PARISH_WORK | _OTHER_EMPLOYERS) or _PRINCIPAL_INITIALS.search(post):
        return True
    if any(map(_names_employer, further_parts)):
        return True
    council_words = set(lower_case_words(council))
    if "town" in council_words or title.lower().endswith("assistant"):  # but not "Assistant Sales Manager"
        return False
    return words.isdisjoint(PARISH_POSTS | _OWN_WORK | council_words)


def council_initials(person: PersonText) -> list[str]:
    """Return the initials of councils that follow a name, and cannot be the person's own: "Cllr Ash (HDC)"."""
    own = Counter(word[0] for word in person.name.split())
    notes = filter(_PRINCIPAL_INITIALS.fullmatch, person.notes)
    return [note for note in notes if not Counter(note[0] + note[-1]) <= own]


def _names_employer(part: str) -> bool:
    """Whether the words after a title are a name ("Brightwater Homes"), and not a service or a second post."""
    return post_kind(part) is None and (_OWN_WORK | SERVICE_WORDS).isdisjoint(lower_case_words(part))
