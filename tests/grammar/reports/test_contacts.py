"""Telephone numbers and addresses."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agendaparse.grammar.reports.contacts import find_emails, find_telephones, join_broken_addresses
from agendaparse.grammar.text import join_lines


@pytest.mark.parametrize(
    ("text", "want"),
    [
        ("Services on 01632 960000 or", ["01632 960000"]),
        ("Tel: 01632960474", ["01632960474"]),
        ("Telephone: Tel: 03069 990043", ["03069 990043"]),
        ("+443069990070", ["+443069990070"]),
        ("+44 (0)117 496 0200", ["+44 (0)117 496 0200"]),
        ("Telephone : 016329 60469", ["016329 60469"]),
        ("0117 496 0200", ["0117 496 0200"]),
        ("(01234) 567890", ["(01234) 567890"]),
        ("020 7946 0500", ["020 7946 0500"]),
        ("Ext. 4382", ["4382"]),
        ("Ext: 4417", ["4417"]),
        ("Tel: 960200", ["960200"]),
        ("Direct Dial/Ext: 03069990892", ["03069990892"]),
        ("31/00041", []),
        ("\u00a301632960474", []),
        ("10 December 2019", []),
        ("1234567890123", []),
        ("Section 106 of 1990", []),
    ],
)
def test_telephones(text: str, want: list[str]) -> None:
    found = find_telephones(text)
    assert [item.value for item in found] == want
    assert all(text[item.start : item.end] == item.value for item in found)


def test_emails() -> None:
    text = "or democratic.services@example.gov.uk. Write to o'neill@x.org,"
    assert [item.value for item in find_emails(text)] == ["democratic.services@example.gov.uk", "o'neill@x.org"]
    assert find_emails("no @ here, a@b") == []


@given(st.from_regex(r"[a-z]{1,8}(\.[a-z]{1,8})?@[a-z]{2,9}\.gov\.uk", fullmatch=True), st.data())
def test_an_email_address_broken_in_its_domain_is_joined(email: str, data: st.DataObject) -> None:
    cut = data.draw(st.integers(email.index(".", email.index("@")), len(email) - 1))
    assert [found.value for found in find_emails(join_lines([email[:cut], email[cut:]]))] == [email]


@pytest.mark.parametrize(
    ("above", "below", "is_joined"),
    [
        ("clerk@", "example.gov.uk", True),
        ("clerk@example-", "pc.gov.uk", True),
        ("clerk@example", ".gov.uk", True),
        ("clerk@example.org", ".uk", True),
        ("clerk@example.gov.uk", "example.gov.uk", False),
        ("clerk@example.gov.uk.", "example.gov.uk", False),
        ("clerk@example.org.", "A.Ash", False),
        ("clerk@example.org.", "www.example.org", False),
        ("clerk@example.scot", "example.com/ambry", False),
        ("clerk@example.org.", "ann.london@example.org", False),
        ("clerk@example.scot", "7.30pm", False),
    ],
)
def test_only_a_broken_address_continues_on_the_next_line(above, below, is_joined):
    lines = [text for text, _ in join_broken_addresses([(above, 1), (below, 2)])]
    assert lines == ([above + below] if is_joined else [above, below])
    assert find_emails(join_lines([above, below]))[0].value == lines[0].rstrip(".")
