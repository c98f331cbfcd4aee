"""The picture of the cited lines of a text file."""

import numpy as np
import pytest

from agendaparse import UsageError, Where, show_evidence
from agendaparse.inspection.evidence.lines import MAX_CITED_ROWS, ROW_HEIGHT
from agendaparse.inspection.picture import HIGHLIGHT

TEXT = b"The pier leaks.\n" * (MAX_CITED_ROWS + 20)


def highlighted(last_line):
    pixels = np.asarray(show_evidence(TEXT, Where(page=None, lines=(1, last_line))))
    return pixels[(pixels[:, -1] == HIGHLIGHT).all(axis=1)]


def test_a_long_citation_shows_its_first_lines_and_then_says_where_it_ends():
    whole, cut, longer = (highlighted(MAX_CITED_ROWS + more) for more in (0, 5, 10))
    assert np.array_equal(cut[:-ROW_HEIGHT], whole)
    assert not np.array_equal(cut[-ROW_HEIGHT:], longer[-ROW_HEIGHT:])


def test_a_citation_that_names_its_file_is_not_shown_in_another(tmp_path):
    own, other = tmp_path / "minutes.txt", tmp_path / "report.txt"
    own.write_bytes(TEXT)
    other.write_bytes(b"The ferry is late.\n" * 10)
    where = Where(page=None, lines=(2, 3), file=own.name)
    assert show_evidence([other, own], where) == show_evidence(own, where)
    with pytest.raises(UsageError, match="no position"):
        show_evidence(other, where)
