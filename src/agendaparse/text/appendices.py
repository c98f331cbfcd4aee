"""Match an appendix that was published as a file of its own to its report, by titles, labels and item numbers."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from pathlib import PurePosixPath
from typing import NamedTuple

from agendaparse.grammar.reports.appendices import APPENDIX, names_appendix, read_appendix
from agendaparse.grammar.text import words_in
from agendaparse.models import AgendaPack

HEADING_BLOCKS = 3  # blocks at the start of a file that may be its heading
MAX_HEADING_CHARS = 200
MIN_TITLE_WORDS = 2  # a title of one word ("Map") fits too many appendices
_SMALL_WORDS = frozenset("a an and at for in of on the to".split())
_LABEL = re.compile(rf"(?<![a-z]){APPENDIX}\s*(\d{{1,2}}[a-z]?|[a-z]|[ivx]{{1,4}})\b")
_IN_FILE_NAME = re.compile(rf"(?<![a-z]){APPENDIX}(?![a-z]{{2}})")
_ITEM = re.compile(r"\bitem\s*(?:no\s*)?0*(\d{1,3}[a-z]?)\b")


class ListedReport(NamedTuple):
    """The fields of a report that can identify its appendices."""

    title: str | None
    agenda_item: str | None
    appendices: Sequence[str]


def appendix_heading(pack: AgendaPack) -> str | None:
    """Return the heading and file name of a document that is only an appendix; None for any other document."""
    first = next((section for section in pack.sections if section.kind != "blank"), None)
    if first is None or pack.meeting or pack.agenda or first.kind == "minutes":
        return None
    name = " ".join(words_in(PurePosixPath(pack.source.name or "").stem))
    opening = [block.text for block in first.blocks[:HEADING_BLOCKS] if len(block.text) <= MAX_HEADING_CHARS]
    titled = first.kind == "appendix" or any(map(names_appendix, (first.title or "", *opening[:1])))
    is_report = any(report.recommendations for report in pack.reports)  # "Report and Appendix 1.pdf"
    if not titled and (is_report or not _IN_FILE_NAME.search(name.casefold())):
        return None
    return " | ".join(dict.fromkeys(filter(None, (first.title, *opening, name))))


def match_by_title(heading: str, reports: Sequence[ListedReport]) -> list[int]:
    """Return the indexes of the reports that list the appendix by its title, or else whose title it repeats."""
    words, label = set(_significant_words(heading)), _label(heading)

    def repeats(title: str | None) -> bool:
        wanted = _significant_words(title or "")
        return len(wanted) >= MIN_TITLE_WORDS and words.issuperset(wanted)

    def lists(entry: str) -> bool:
        named = read_appendix(entry)
        same_label = label is None or _label(entry) in (None, label)
        return same_label and repeats(named.title if named else entry)

    listing = [index for index, report in enumerate(reports) if any(map(lists, report.appendices))]
    titled = [index for index, report in enumerate(reports) if repeats(report.title)]
    return [index for index in listing if index in titled] or listing or titled


def match_by_number(heading: str, reports: Sequence[ListedReport]) -> list[int]:
    """Among the reports of one meeting, return those that an item number or a label such as "Appendix B" points to."""
    if (item := named_item(heading)) is not None:
        return [index for index, report in enumerate(reports) if (report.agenda_item or "").casefold() == item]
    label = _label(heading)
    listing = [index for index, report in enumerate(reports) if label and label in _labels(report.appendices)]
    return listing or ([0] if len(reports) == 1 and not reports[0].appendices else [])


def named_item(heading: str) -> str | None:
    """The agenda item that a heading or file name gives: "Item 07 Appendix A" gives "7"."""
    found = _ITEM.search(heading.casefold())
    return found[1] if found else None


def _label(text: str) -> str | None:
    found = _LABEL.search(text.casefold())
    return found[1] if found else None


def _labels(entries: Iterable[str]) -> set[str]:
    return {label for entry in entries for label in _LABEL.findall(entry.casefold())}


def _significant_words(text: str) -> list[str]:
    return [word for word in words_in(text.casefold()) if word not in _SMALL_WORDS]
