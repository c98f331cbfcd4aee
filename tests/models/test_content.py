"""Comparing records without their places, and changing a copy."""

import pytest
from pydantic import ConfigDict

from agendaparse import AgendaParseWarning, parse_text
from agendaparse import models as m

PAPER = """# Minutes of the Cabinet held on 4 June 2030

Present: Cllrs Ash, Elm and Oak

## 1. Pier

Cllr Elm moved that the pier be let.

For: Cllrs Ash and Elm

Against: Cllr Oak

| Tenant | Rent |
| --- | --- |
| Kiosk | 200 |
"""


def test_a_paper_that_has_only_moved_has_the_same_content():
    old, new = parse_text(PAPER), parse_text("\n\n" + PAPER)
    assert any(block.row_lines for block in old.sections[0].blocks)
    for before, after in zip(old.minutes + old.sections, new.minutes + new.sections, strict=True):
        assert before != after
        assert before.same_content(after)


def test_a_copy_that_was_given_a_list_has_the_same_content():
    old, new = parse_text(PAPER).minutes[0], parse_text("\n\n" + PAPER).minutes[0]
    assert old.model_copy(update={"items": list(old.items)}).same_content(new)
    assert not old.model_copy(update={"items": []}).same_content(new)


def test_the_pages_of_a_section_and_its_blocks_are_not_content():
    first, second = (
        m.Section(
            kind="report",
            first_page=page,
            last_page=page + 1,
            blocks=[m.SectionBlock(kind="table", row_pages=(page, page + 1), page_breaks=((9, page + 1),))],
        )
        for page in (1, 5)
    )
    assert first.same_content(second)


@pytest.mark.parametrize(("old", "new"), [("Against: Cllr Oak", "Against: Cllr Yew"), ("200", "300"), (" and Oak", "")])
def test_a_change_at_any_depth_is_other_content(old, new):
    before, after = parse_text(PAPER).minutes[0], parse_text(PAPER.replace(old, new)).minutes[0]
    assert not before.same_content(after)
    assert not after.same_content(before)


@pytest.mark.parametrize("other", [None, "To pay.", m.ResolutionClause(label="a", text="To pay.")])
def test_another_type_is_other_content(other):
    assert not m.Clause(label="a", text="To pay.").same_content(other)


@pytest.mark.parametrize(
    ("record", "name"),
    [(m.MinuteItem(), "text"), (m.Member(person=m.Person(name="Ash")), "name"), (m.Where(), "pgae")],
)
def test_a_copy_warns_of_a_name_that_is_no_field(record, name):
    with pytest.warns(AgendaParseWarning, match=f"cannot change '{name}', because") as caught:
        record.model_copy(update={name: "Withheld."})
    [warning] = caught
    assert ", ".join(type(record).model_fields) in str(warning.message)
    assert warning.filename == __file__


def test_a_copy_still_changes_the_fields_beside_an_unknown_name():
    with pytest.warns(AgendaParseWarning, match="cannot change 'text', because"):
        assert m.MinuteItem().model_copy(update={"title": "Pier", "text": ""}).title == "Pier"


@pytest.mark.filterwarnings("error")
def test_a_subclass_may_add_fields_or_allow_any():
    class Seated(m.Person):
        seat: int = 0

    class Open(m.Person):
        model_config = ConfigDict(extra="allow")

    for kind in (Seated, Open):
        assert kind(name="Ash").model_copy(update={"seat": 4}).seat == 4
