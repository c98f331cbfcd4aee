"""What a notebook stores for a result: its HTML and its text, which together fit in `MAX_BYTES`."""

import re

from agendaparse.display.limits import MAX_BYTES, fitted
from agendaparse.display.notebook import to_html
from agendaparse.display.view import DisplayPart

TEXT_BYTES = 30_000  # for which the HTML makes room; a longer text is cut to this, unless it fits whole
_CUT = "\n… The rest is not shown. For all of it, use print()."


def mime_bundle(view: DisplayPart, text: str) -> dict[str, str]:
    """A view and its text by their media types, each shortened as far as is needed."""
    least_text = cut_text(text)

    def render(candidate: DisplayPart) -> tuple[str, int]:
        page = to_html(candidate)
        return page, _size(_bundle(page, least_text))

    page = fitted(view, render)
    whole = _bundle(page, text)
    return whole if _size(whole) <= MAX_BYTES else _bundle(page, least_text)


def cut_text(text: str) -> str:
    """A text or, if it is too long, its first words and a line that says so."""
    encoded = text.encode(errors="replace")
    if len(encoded) <= TEXT_BYTES:
        return text
    return encoded[: TEXT_BYTES - len(_CUT.encode())].decode(errors="ignore").rsplit(maxsplit=1)[0] + _CUT


def _bundle(page: str, text: str) -> dict[str, str]:
    """For Word and PDF, Quarto keeps only the tables of HTML that has any, unless there is Markdown too."""
    bundle = {"text/plain": text, "text/html": page}
    if "<table" in page:
        fence = "`" * (max(map(len, re.findall("``+", text)), default=2) + 1)
        bundle["text/markdown"] = f"{fence}\n{text}\n{fence}"
    return bundle


def _size(bundle: dict[str, str]) -> int:
    return sum(len(content.encode(errors="replace")) for content in bundle.values())
