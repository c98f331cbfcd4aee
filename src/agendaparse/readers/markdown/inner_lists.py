"""Keep the inner lists that people type and Markdown does not know: lettered, or indented by only two spaces."""

from collections.abc import Iterable, Iterator

from agendaparse.grammar import lazy_regex as regex

_ITEM = regex.compile(r"\d{1,3}[.)] +")
_POINT = regex.compile(r"(?P<indent> {2,}+)\(?(?:(?P<number>\d{1,2})|[a-z]|[ivx]{2,4})[.)] ")


def with_inner_lists(lines: Iterable[str]) -> Iterator[str]:
    """Yield lines of Markdown, with the points under a numbered item indented to its text and kept apart."""
    margin = 0  # of the text of the current item
    step = 0  # the indent of its first point
    for line in lines:
        if line[:1].strip():
            item = _ITEM.match(line)
            margin = item.end() if item else 0
            step = 0
        point = _POINT.match(line) if margin else None
        if point is None or not (step or point["number"] in (None, "1")):
            yield line
            continue
        step = step or len(point["indent"])
        if not point["number"]:
            yield ""
        yield " " * (max(margin - step, 0) * (len(point["indent"]) // step)) + line
