"""Cite the entries of a list, without repeating a long file name under each."""

from collections.abc import Sequence

from agendaparse.display.view import MAX_SHORT_CHARS, Content, DisplayPart, for_programmers, only_on_page
from agendaparse.display.wording import pages_line
from agendaparse.models.citation import Citation


class Sources:
    """The citations of one list, which are asked for in the order in which they are shown."""

    def __init__(self) -> None:
        """Start a list."""
        self._last_pack: str | None = None

    def cite(self, citations: Sequence[Citation]) -> Content:
        """Some pages of a file. A notebook folds a long name, and text gives it once for consecutive entries."""
        first = citations[0]
        is_repeated = first.pack == self._last_pack
        self._last_pack = first.pack
        line = pages_line(citations)
        name = first.cited_name or first.file or ""
        if len(name) <= MAX_SHORT_CHARS:
            return line
        place = line.text.removeprefix(name)
        printed = line._replace(text=f"Same file{place}") if is_repeated else line
        folded = for_programmers(DisplayPart(f"Source{place}", [line]).folded())
        return DisplayPart("", [folded, only_on_page(line)], [printed])
