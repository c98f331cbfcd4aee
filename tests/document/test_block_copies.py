"""Labelling works on copies of blocks. The originals are left unchanged."""

from agendaparse.document import Block, Box, Cell, Position, Role, RoleName, Table
from agendaparse.document.texts import sources_of
from agendaparse.extractors.source_roles import SourceRoles


def test_a_copy_starts_without_a_role_and_gives_its_role_to_its_sources() -> None:
    number, title = Block(text="4."), Block(text="Trees", bold=True, role=Role(RoleName.TITLE))
    copy = title.copy()
    assert (copy.text, copy.bold, copy.role) == ("Trees", True, None)
    copy.text, copy.sources = "4. Trees", (number, *copy.sources)
    copy.role = Role(RoleName.ITEM, runner_up=RoleName.PARAGRAPH)
    roles = SourceRoles()
    roles.add_copies([copy])
    assert roles.of(number) == roles.of(title) == copy.role
    assert copy.may_have_role(RoleName.PARAGRAPH)
    assert not copy.has_role(RoleName.PARAGRAPH)
    assert (number.role, title.role) == (None, Role(RoleName.TITLE))
    assert title.text == "Trees"


def test_sources_are_deduplicated_by_identity() -> None:
    first, second = Block(text="Noted."), Block(text="Noted.")
    assert list(map(id, sources_of([first.copy(), second.copy(), first.copy()]))) == [id(first), id(second)]


def test_attached_blocks_are_found_by_role() -> None:
    title, pages = Block(text="Trees").copy(), Block(text="3 - 8")
    part = title.excerpt("Trees")
    title.attach(RoleName.PAGES, pages)
    assert [one.text for one in title.attached(RoleName.PAGES)] == ["3 - 8"]
    assert title.attached(RoleName.CONTACT) == part.attached(RoleName.PAGES) == []
    assert pages.role is None


def test_a_placeholder_block_cites_its_table() -> None:
    table = Table([Cell(0, 0, page=2, box=Box(10, 20, 30, 40))], "ruled")
    assert Block(table=table).copy().where == [(2, Box(10, 20, 30, 40))]


def test_equal_rows_of_different_tables_are_not_the_same_row() -> None:
    one, other = Table([], "ruled"), Table([], "ruled")
    assert Position(one, 1, 0).shares_row(Position(one, 1, 2))
    assert not Position(one, 1, 0).shares_row(Position(other, 1, 2))
    assert not Position().shares_row(Position())
