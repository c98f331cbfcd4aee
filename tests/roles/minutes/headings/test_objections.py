"""Outlines that look like other lists, but are the items."""

from __future__ import annotations

import pytest

import agendaparse


@pytest.mark.parametrize("codes", [["31/0012/F", "31/0013/F", "31/0020/O"], ["A14", "S106", "VE 80"]])
def test_references_are_titles(codes: list[str]) -> None:
    head = "# Minutes of the Planning Committee held on 4 May 2031\n\nPresent: Councillors Ash and Elm\n\n"
    titles = ["Apologies", *codes]
    body = "".join(f"**{title}**\n\nThe Clerk reported.\n\nRESOLVED that it be approved.\n\n" for title in titles)
    items = agendaparse.parse((head + body).encode(), form="markdown").minutes[0].items
    assert [item.title for item in items] == titles
