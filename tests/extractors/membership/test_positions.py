"""A member's printed office is their `position`."""

import pytest

import agendaparse
from tests.extractors.short_papers import sheet

TABLE = "| Name | {} |\n| --- | --- |\n| Cllr Ann Ash | {} |\n| Cllr Bo Elm | {} |\n| Cllr Cy Oak | {} |"


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("Cllrs Ash (Leader), Elm (Deputy Leader) and Oak", ["Leader", "Deputy Leader", None]),
        (
            "Cllr Ann Ash, Leader of the Council\n\nCllr Bo Elm - Cabinet Member for Finance\n\nCllr Cy Oak (Housing)",
            ["Leader of the Council", "Cabinet Member for Finance", None],
        ),
        (
            "Cllr Ann Ash - Leader and Portfolio Holder for Parks\n\nCllr Bo Elm (Portfolio Holder for Homes)",
            ["Leader and Portfolio Holder for Parks", "Portfolio Holder for Homes"],
        ),
        ("Mayor: Cllr Ann Ash\n\nDeputy Mayor: Cllr Bo Elm\n\nCllr Cy Oak", ["Mayor", "Deputy Mayor", None]),
        ("Mayor: Cllr Ann Ash, Cllr Bo Elm and Cllr Cy Oak", ["Mayor", None, None]),
        (TABLE.format("Position", "Leader", "Lead Member for Parks", ""), ["Leader", "Lead Member for Parks", None]),
        (TABLE.format("Portfolio", "Leader", "Housing", "Parks"), ["Leader", None, None]),
        (TABLE.format("Role", "Chair", "Vice-Chair", "Member"), [None, None, None]),
        ("Cllrs Ash (Chair), Elm (Labour) and Oak (Mill Ward)", [None, None, None]),
        ("Cllr Ann Ash, Member for Mill Ward\n\nCllr Bo Elm, Labour\n\nCllr Cy Oak, Chairman", [None, None, None]),
    ],
)
def test_the_position_of_each_member(lines, expected):
    text = sheet("## Membership\n{}").replace("\n", "\n\n").format(lines)
    assert [member.position for member in agendaparse.parse_text(text).membership] == expected
