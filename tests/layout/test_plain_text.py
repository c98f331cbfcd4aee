"""Where paragraphs end in plain text."""

import pytest

from agendaparse.document import Block
from agendaparse.layout.stages import lay_out
from agendaparse.readers.text.reader import read_text

PROSE = """\
The clerk read a letter from the county about the bridge, which will be shut in the summer
while the parapet is mended and the road is laid anew. Members asked how long it would be, and
were told that three weeks should be enough if the weather held and the stone came in time
from the quarry. The chair thanked the clerk, and said that the parish would be glad of it.
"""


def blocks(text: str) -> list[str]:
    layout = lay_out(read_text(text + "\f"))
    return [item.text for page in layout.pages for item in page.items if isinstance(item, Block)]


@pytest.mark.parametrize(
    ("text", "starts"),
    [
        # A short line on which the next word would have fitted.
        ("It was left there.\nThe clerk will write again.\n", ["It was left", "The clerk"]),
        # An unfinished sentence continues, although the next word might just have fitted.
        (
            "The chair asked whether anyone would take the papers to the office in the town, and Mrs Ann\n"
            "Lovelace said that she would.\n",
            ["The chair asked"],
        ),
        # Capitals, and words that introduce a list, start a paragraph where the line above is full and has ended.
        (
            "The chair said that the papers had been sent to every house in the parish by the post on Friday.\n"
            "RESOLVED: That they be sent again.\n",
            ["The chair", "RESOLVED"],
        ),
        (
            "The chair said that the papers had been sent to every house in the parish by the post on Friday.\n"
            "The Council agreed:-\n     (a) to send them again; and\n     (b) to ask for answers.\n",
            ["The chair", "The Council agreed", "to send", "to ask"],
        ),
        # A title in capitals continues in capitals only.
        ("EXEMPT ITEMS\n(Open to the public)\n", ["EXEMPT ITEMS", "(Open"]),
        # In monospaced text the gap after a label may be wider than in print.
        (
            "1.     That the Council notes the report and the further details of the bridge that were supplied\n"
            "    in the appendix, and approves\n    the terms.\n",
            ["That the Council"],
        ),
        # A sentence continues in lower case, also where the line above was set in larger type.
        ("The clerk will write again about the road to\nthe mill.\n", ["The clerk"]),
        # The name of a room continues below.
        (
            "Minutes of the meeting held on Wednesday 14 April 2032 at 6:30pm in the Council\nChamber, The Guildhall\n",
            ["Minutes"],
        ),
        # A line that starts left of the label is not part of the list item.
        ("    iii) the hedge be left.\nProposed by Mr Ash.\n", ["the hedge", "Proposed"]),
    ],
)
def test_paragraphs(text: str, starts: list[str]) -> None:
    found = blocks(PROSE + "\n" + text)[1:]
    assert len(found) == len(starts)
    assert all(block.startswith(start) for block, start in zip(found, starts, strict=True))


def test_capitals_centred_under_a_full_line_are_another_block() -> None:
    text = f"{PROSE.rstrip()[:-1]}\n                                   OPEN ITEMS\n\n1.   Apologies\n"
    assert blocks(text)[1] == "OPEN ITEMS"


def test_a_title_wraps_after_its_colon():
    title = "Harbour and Foreshore Committee Standing Orders and Scheme of Delegation to the Officers:"
    assert blocks(f"{PROSE}\n{title}\nReview\n")[-1] == f"{title} Review"


@pytest.mark.parametrize(
    ("indent", "end", "is_joined"), [(16, "AM1 2SA", False), (18, "AM1 2SA", True), (16, "Quayside", True)]
)
def test_an_address_is_no_part_of_the_centred_title_above_it(indent, end, is_joined):
    title = "Harbour and Foreshore Users Forum – Second Gathering"
    venue = f"Lifeboat House, 4 Mariners Parade, Ambry {end}"
    first, *_ = blocks(f"{' ' * 18}{title}\n{' ' * indent}{venue}\n{PROSE}")
    assert first == (f"{title} {venue}" if is_joined else title)


CLAUSE = "c.     to approve the plan for the repair of the harbour wall and of the pier, as it is shown on"


@pytest.mark.parametrize(
    ("ending", "is_last_word"),
    [
        (" page\n       3", True),
        (" map\n       12", True),
        (" sheet number\n       7", True),
        (" the map.\n       3", False),
        (" the map\n3", False),
    ],
)
def test_a_lone_number_under_the_words_of_a_clause_ends_it(ending, is_last_word):
    first, *_ = blocks(f"{CLAUSE}{ending}\n\nThe Ferry\n")
    assert first[-1].isdecimal() is is_last_word


@pytest.mark.parametrize(
    ("line", "is_clause"),
    [
        ("3.    That the levy for the harbour be set at £41,900.", True),
        ("(c)   To pay the owners of the boats a sum of £41,900.", True),
        ("3.    Dredging of the channel and of the berths £41,900", False),
    ],
)
def test_a_clause_that_ends_with_an_amount_is_not_a_row_of_the_table_above(line, is_clause):
    rows = "".join(f"{name:46}1,204.50\n" for name in ("Deck", "Rails", "Lamps"))
    assert any("£41,900" in text for text in blocks(f"{rows}\n{line}\n")) is is_clause
