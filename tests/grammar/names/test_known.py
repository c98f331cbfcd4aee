"""People named without a title, or by their initials."""

import pytest

from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.parse import parse_people

KEYED = parse_people("Cllrs Peter Kirby (PK) (Chairman), Janet Bell (JB) and Malcolm Rowe (MR)")
PLAIN = parse_people("Cllrs Peter Kirby, Janet Bell, Paul Kell and Malcolm Rowe")


@pytest.mark.parametrize(
    ("text", "names", "expected"),
    [
        ("Proposed PK, seconded J.B.; all in favour.", KEYED, [("Peter Kirby", "PK"), ("Janet Bell", "J.B")]),
        ("Proposed JB, seconded MR.", PLAIN, [("Janet Bell", "JB"), ("Malcolm Rowe", "MR")]),
        ("Proposed PK, seconded MR.", PLAIN, [("Malcolm Rowe", "MR")]),  # two people are PK
        ("Janet Bell declared an interest.", KEYED, [("Janet Bell", "Janet Bell")]),
        ("Cllr Roe, a member of the MR, declared an interest.", KEYED, []),
        ("Invoice MR/24 and the JB-4 form.", KEYED, []),
    ],
)
def test_people_are_found_by_full_name_or_initials(text: str, names: list, expected: list[tuple[str, str]]) -> None:
    assert [(person.name, person.raw) for person in find_known(text, names)] == expected
