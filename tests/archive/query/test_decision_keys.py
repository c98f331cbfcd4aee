"""`decision_key` identifies a decision in every edition of its minutes."""

import pytest

from agendaparse.archive.storage.memory import MemoryStore
from tests.archive.papers import archive_of, minutes

PIER = ("Harbour", "RESOLVED that the pier be repainted.")
FEES = ("Fees", "RESOLVED that the fee be £2.50.")
BUDGET, AUDIT, STAFF = ((title, "RESOLVED that the report be noted.") for title in ("Budget", "Audit", "Staff"))


def keys(*items, **meeting):
    archive = archive_of(MemoryStore(), {"minutes.md": minutes(*items, **meeting)})
    return [row["decision_key"] for row in archive.tables.decisions.rows()]


@pytest.fixture(scope="module")
def first_edition():
    found = keys(PIER, FEES, BUDGET, AUDIT)
    assert len(set(found)) == 4
    return found


@pytest.mark.parametrize(
    ("items", "expected"),
    [
        pytest.param([("Harbour Works", PIER[1]), FEES], [0, 1], id="another title"),
        pytest.param([("Lamps", "RESOLVED that they be lit."), FEES, PIER], [None, 1, 0], id="other numbers"),
        pytest.param([("Harbour", "RESOLVED: That the Pier be repainted")], [0], id="other punctuation"),
        pytest.param([("Fees", "RESOLVED that the fee be £250.")], [None], id="another sum"),
        pytest.param([STAFF, AUDIT, BUDGET], [None, 3, 2], id="the same words under other titles"),
    ],
)
def test_only_a_changed_decision_gets_a_new_key(first_edition, items, expected):
    assert [first_edition.index(key) if key in first_edition else None for key in keys(*items)] == expected


def test_another_meeting_has_other_keys(first_edition):
    assert keys(PIER, date="2 July 2030")[0] not in first_edition


def test_equal_decisions_under_equal_titles_have_their_own_keys():
    first, second = keys(BUDGET, PIER, BUDGET)[::2]
    assert second == f"{first}-2"


def test_without_a_meeting_the_title_tells_decisions_apart():
    assert keys(BUDGET, date="") == keys(PIER, BUDGET, date="")[1:] != keys(AUDIT, date="")
