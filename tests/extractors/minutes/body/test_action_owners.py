"""The owners of actions, printed at the right margin without a table."""

import pytest

from agendaparse.document import Block, RoleName
from agendaparse.extractors.minutes.block_roles import assign_own_roles
from agendaparse.extractors.minutes.body.action_owners import attach_owners
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import lines_of
from tests.layout.build import run


def test_names_at_the_right_margin_belong_to_the_paragraph_beside_them() -> None:
    body = [
        Block(text="The ditches have not", indent=60.0),
        Block(text="RB/IL", indent=520.0),
        Block(text="been dug.", indent=60.0),
        Block(text="The bill is paid.", indent=60.0),
        Block(text="Tree works", indent=60.0),
        Block(text="Action Ned", indent=450.0),
    ]
    assign_own_roles(body, set())
    found = attach_owners(body)
    assert [(block.text, [one.text for one in block.attached(RoleName.ACTION)]) for block in found] == [
        ("The ditches have not been dug.", ["RB/IL"]),
        ("The bill is paid.", []),
        ("Tree works", ["Ned"]),
    ]


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        (["Clerk", "Chair"], [["Clerk"], ["Chair"]]),
        (["Noted", "AA"], [["Noted"], ["AA"]]),
        (["AA", "BE"], [["AA"], ["BE"]]),
        (["Cllr A Ash", "Clerk"], [["Cllr A Ash"], ["Clerk"]]),
        (["Deputy", "Clerk"], [["Deputy Clerk"], []]),
        (["Cllr Ann", "Ash"], [["Cllr Ann Ash"], []]),
    ],
)
def test_each_line_at_the_margin_is_an_entry_unless_a_name_wraps(names: list[str], expected: list[list[str]]) -> None:
    def block(texts: list[str], x: float, top: float) -> Block:
        runs = [run(text, x=x, y=top + 12 * row) for row, text in enumerate(texts)]
        return make_block(lines_of(runs, 1)).copy()

    body = [block(["The gate sticks."], 72, 100), block(names, 480, 100), block(["The bill is due."], 72, 112)]
    assign_own_roles(body, set())
    assert [[one.text for one in block.attached(RoleName.ACTION)] for block in attach_owners(body)] == expected
