"""Names that are recognised by their position: in a contact box, above a job title, under "Yours sincerely".

Elsewhere a name needs evidence such as a title. Here any line of two to five capitalised words is accepted.
"""

from __future__ import annotations

from agendaparse.grammar.names.parse import PersonText, parse_people
from agendaparse.grammar.names.person import has_name_words

MAX_NAME_CHARS = 60


def parse_standalone_name(text: str) -> PersonText | None:
    """Parse a line where only a name is expected, such as "Mrs J. A. Smith, CiLCA"; None if it has other words."""
    tidy = " ".join(text.split()).strip(" .,:;")
    people = parse_people(tidy, listed=True) if len(tidy) < MAX_NAME_CHARS else []
    if len(people) != 1 or people[0].position or people[0].role or len(people[0].raw.strip(" .,:;")) < len(tidy):
        return None
    words = people[0].name.replace(".", " ").split()
    return people[0] if len(words) > 1 and has_name_words(words, is_expected=True) else None
