"""The owners of actions, printed at the right margin without a table."""

from __future__ import annotations

from agendaparse.document import Block, RoleName
from agendaparse.extractors.minutes.block_roles import assign_own_roles
from agendaparse.extractors.minutes.body.action_owners import attach_owners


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
