"""Front sheets of principal councils give the same facts with and without structure tags and table borders.

Each `typeset/NAME.typ` is an invented sheet in a layout that councils use. `NAME.txt` holds the expected facts.
"""

import pytest

from tests.extractors.meeting.typeset_sheets import FOLDER, NAMES, facts, parse_pdf, typeset

pytestmark = pytest.mark.extended


@pytest.mark.sample(every=5)
@pytest.mark.parametrize("borders", [False, True], ids=["plain", "borders"])
@pytest.mark.parametrize("name", NAMES)
def test_facts_do_not_depend_on_tags_or_borders(name, borders):
    expected = (FOLDER / f"{name}.txt").read_text("utf8").splitlines()
    pdf = typeset(name, borders=borders)
    assert facts(parse_pdf(pdf, tags=True)) == expected
    assert facts(parse_pdf(pdf, tags=False)) == expected
