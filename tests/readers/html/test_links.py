"""Links are resolved as a browser resolves them."""

import pytest

import agendaparse
from tools.folders import FIXTURES

PAGE = (FIXTURES / "forms/pages/publisher.html").read_text("utf8")


@pytest.mark.parametrize(
    ("head", "separator", "start"),
    [
        ('<div></div><base href="https://x.example/mg/">', "/", "https://x.example/mg/"),
        ('<base target="_top"><base href="https://x.example/mg/"><base href="/no/">', "\\", "https://x.example/mg/"),
        ('<base href="/mg/">', "/", "/mg/"),
    ],
)
def test_the_first_base_with_an_address_counts(head, separator, start):
    page = PAGE.replace("<head>", f"<head>{head}", 1).replace("documents/s", f"documents{separator}s")
    links = [link.url for item in agendaparse.parse(page.encode()).agenda for link in item.documents]
    assert links[1].startswith(f"{start}documents/s")
