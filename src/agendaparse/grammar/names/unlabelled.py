"""Names that only their place gives away: a line in a contact box, above a job title, under "Yours sincerely".

`people` believes a name on its own evidence; where a form or a signature leaves room for nothing but a name, a
line of two to five capitalised words is one even when no such name is known.
"""

from __future__ import annotations

from agendaparse.grammar.names.parse import PersonText, parse_people
from agendaparse.grammar.names.words import JOB_WORDS, NEVER_NAMES, SURNAMES_TOO

_NO_NAMES = (NEVER_NAMES | JOB_WORDS) - SURNAMES_TOO
LONGEST = 60  # letters of a line that is a name


def name_in_place(text: str) -> PersonText | None:
    """Read a line that can only be a name.

    Args:
        text: The line, without the label before it ("Perpetua Lockridge", "Mrs J. A. Smith, CiLCA").

    Returns:
        The person, or None where the line holds other words than a name and its letters.
    """
    tidy = " ".join(text.split()).strip(" .,:;")
    people = parse_people(tidy, listed=True) if len(tidy) < LONGEST else []
    if len(people) != 1 or people[0].position or people[0].role or len(people[0].raw.strip(" .,:;")) < len(tidy):
        return None
    words = people[0].name.lower().replace(".", " ").split()
    if len(words) < 2 or any(word in _NO_NAMES for word in words if len(word) > 1):
        return None
    return people[0]
