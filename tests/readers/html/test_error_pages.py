"""Error pages that a web server sends in place of a file."""

import pytest

import agendaparse
from agendaparse.errors import NotAPdfError
from agendaparse.readers.html.error_pages import error_title


@pytest.mark.parametrize(
    "title",
    [
        "404 Not Found", "Page not found - Elmbury Council", "Error 404: Page not found", "Sorry, page can’t be found",
        "403 Forbidden", "Access Denied", "500 - Internal server error.", "503 Service Temporarily Unavailable", "404",
        "The requested file could not be found",
    ],
)  # fmt: skip
def test_an_error_page_is_recognised(title: str) -> None:
    assert error_title(f"<html><head><title> {title} </title></head></html>") == title


@pytest.mark.parametrize(
    "title",
    ["404 High Street: planning", "Minutes 404", "500 Homes at Mill Lane", "Lost and found", "Agenda", "410 Bus route"],
)
def test_a_paper_is_not_an_error_page(title: str) -> None:
    assert error_title(f"<html><head><title>{title}</title></head><h1>Agenda</h1></html>") is None


def test_an_error_page_raises_not_a_pdf_error() -> None:
    with pytest.raises(NotAPdfError, match="404 Not Found") as raised:
        agendaparse.parse(b"<!DOCTYPE html><html><h1>404 Not Found</h1><p>The requested URL was not found.</p></html>")
    assert raised.value.kind is None


@pytest.mark.parametrize(
    ("first", "kept"), [("502 Bad Gateway", ""), ("ERROR", ""), ("Pier Survey", ""), ("Please wait", "Please wait")]
)
def test_a_page_after_another_in_the_file_is_read(first: str, kept: str) -> None:
    pages = "\n".join(f"<html><body><h1>{title}</h1></body></html>" for title in (first, "Pier Survey"))
    assert agendaparse.parse(pages.encode()).sections[0].text.split() == f"{kept} Pier Survey".split()
