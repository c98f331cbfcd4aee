"""A correction finds its record although the parser now gives that another level, role or status."""

import pytest

from agendaparse.corrections import Change, correct
from agendaparse.models import AgendaPack
from tests.corrections.places import at, codes


def pack_with(**parts):
    return AgendaPack.model_validate({"source": {"sha256": "0" * 64}, **parts})


def corrected_titles(saved, items, index=0):
    change = Change(
        action="correct", path=f"minutes[0].items[{index}].title", read=saved["title"], value="Berths", record=saved,
        where=saved.get("where", ()),
    )  # fmt: skip
    return [item.title for item in correct(pack_with(minutes=[{"items": items}]), [change]).minutes[0].items]


@pytest.mark.parametrize("place", [{}, at(9)])
@pytest.mark.parametrize("title", ["Births", "Births for visitors"])
def test_a_heading_at_another_level(place, title):
    saved = {"number": "2", "title": "Births", "level": 1} | place
    assert corrected_titles(saved, [saved | {"title": title, "level": 0}, {"title": "Fees"}]) == ["Berths", "Fees"]


def test_the_level_decides_between_equal_headings_that_have_moved():
    items = [{"title": "Births", "level": 0}, {"title": "Births", "level": 1}]
    assert corrected_titles(items[1], items, index=5) == ["Births", "Berths"]


def test_a_short_heading_that_has_grown():
    saved = {"title": "Visitor Births", "level": 0}
    assert corrected_titles(saved, [{"title": "Visitor Births and Fees"}]) == ["Berths"]


def test_a_member_with_another_role():
    saved = {"person": {"name": "Ann Hale"}, "role": "member"}
    pack = pack_with(membership=[saved | {"role": "chair"}, {"person": {"name": "Bo Elm"}, "role": "member"}])
    corrected = correct(pack, [Change(action="correct", path="membership[0].ward", value="Quay", record=saved)])
    assert ([member.ward for member in corrected.membership], codes(corrected)) == (["Quay", None], [])
