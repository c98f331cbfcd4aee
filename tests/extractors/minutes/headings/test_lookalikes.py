"""Outlines that look like other lists, but are the items."""

import pytest

import agendaparse


@pytest.mark.parametrize("codes", [["31/0012/F", "31/0013/F", "31/0020/O"], ["A14", "S106", "VE 80"]])
def test_references_are_titles(codes: list[str]) -> None:
    head = "# Minutes of the Planning Committee held on 4 May 2031\n\nPresent: Councillors Ash and Elm\n\n"
    titles = ["Apologies", *codes]
    body = "".join(f"**{title}**\n\nThe Clerk reported.\n\nRESOLVED that it be approved.\n\n" for title in titles)
    items = agendaparse.parse((head + body).encode(), form="markdown").minutes[0].items
    assert [item.title for item in items] == titles


def titles_in(*paragraphs: str) -> list[str | None]:
    head = "# Minutes of the Parks Committee held on 4 May 2031\n\nPresent: Councillors Ash and Elm\n\n"
    pack = agendaparse.parse((head + "\n\n".join(paragraphs)).encode(), form="markdown")
    return [item.title for item in pack.minutes[0].items]


@pytest.mark.parametrize("headings", [["1. Pier"], ["Apologies", "Pier", "Lamps"]])
def test_short_minutes_after_a_long_public_session(headings: list[str]) -> None:
    session = [f"A resident asked about the {place}." for place in ("pond", "lane", "hall", "green", "ford", "mill")]
    body = [f"**{heading}**\n\nRESOLVED that it be noted." for heading in headings]
    assert titles_in(*session, *body) == [heading.removeprefix("1. ") for heading in headings]


def test_the_next_item_is_not_part_of_a_motion() -> None:
    payments = "**2. Payments**\n\nCllr Ash proposed that the following be paid:\n\nClerk £400"
    pier = "**3. Pier**\n\nTo let the pier.\n\nCarried unanimously."
    assert titles_in("**1. Apologies**\n\nNone.", payments, pier) == ["Apologies", "Payments", "Pier"]


def test_the_next_item_is_not_part_of_an_attachment() -> None:
    body = [f"**{heading}**\n\nRESOLVED that it be noted." for heading in ("1. Pond", "2. Pier", "3. Lamps")]
    end = "The public meeting closed at 8.00pm.\n\nSchedule of payments\n\n**4. Staffing**\n\nSee the private minute."
    assert titles_in(*body, end) == ["Pond", "Pier", "Lamps", "Staffing"]
