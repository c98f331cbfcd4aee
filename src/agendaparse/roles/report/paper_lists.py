"""Read the lists of appendices and background papers of a report."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.appendices import read_appendix
from agendaparse.grammar.reports.paper_lists import (
    BEHIND_LIST,
    LEAD_IN,
    NONE_LISTED,
    attached_name,
    entries_parted,
    lists_nothing,
    names_contact,
    names_the_law,
    opens_as_appendix,
    speaks_of_list,
)
from agendaparse.grammar.text import fold, join_lines
from agendaparse.roles.report.lists import names_columns
from agendaparse.roles.report.pieces import is_entire, piece_of, rows_of
from agendaparse.roles.report.sections import Entry, Section
from agendaparse.roles.report.structure import ListedPaper

_URL = regex.compile(r"(?:https?://|www\.)\S+")
_VERB = regex.compile(r"\b(?:is|are|have been)\b", regex.IGNORECASE)
_SENTENCE_WORDS = 12
_MAX_NAME_WORDS = 40
_MAX_NONE_WORDS = 3  # a longer way to say "None" is kept in the body


def find_appendices(labels: Sequence[Entry], sections: Sequence[Section]) -> tuple[list[str], list[Block]]:
    """Return the names of the appendices, and the blocks in their list that are not entries."""
    names: list[str | None] = []
    rest: list[Block] = []
    for entry in labels:
        if entry.kind == "appendices":
            names.extend(map(attached_name, entries_parted(entry.texts)))
    for section in sections:
        if section.kind == "appendices":
            names.extend(_listed_appendices(section, rest))
        elif section.kind == "background_papers":
            names.extend(attached_name(piece.text) for piece in section.pieces if _is_appendix(piece))
    unique: dict[str, str] = {}
    for name in filter(None, names):
        unique.setdefault(fold(name), name)
    return list(unique.values()), rest


def find_background_papers(
    labels: Sequence[Entry], sections: Sequence[Section]
) -> tuple[list[ListedPaper], list[Block]]:
    """Return the background papers, and the blocks in their list that are not entries."""
    papers = _PaperList()
    for entry in labels:
        if entry.kind == "background_papers":
            for piece, text in zip(entry.pieces, entry.texts, strict=True):
                papers.add(piece, text)
    for section in sections:
        if section.kind == "background_papers":
            papers.add_section(section)
    return papers.found, papers.rest


def _listed_appendices(section: Section, rest: list[Block]) -> Iterator[str]:
    """The appendices under a heading, in lines or in a table. Other blocks are added to `rest`."""
    any_named = any(map(_starts_with_appendix, section.pieces))
    for group in _entries(section, rest):
        first, in_table = group[0], group[0].position.grid == "list"
        text = " ".join(piece.text if _is_appendix(piece) else piece.full_text for piece in group).strip()
        listed = in_table or first.label is not None or _starts_with_appendix(first)
        unlisted = not listed and (any_named or len(text.split()) > _MAX_NAME_WORDS)
        if unlisted or LEAD_IN.fullmatch(text) or _is_sentence(first, text, listed=listed):
            rest.extend(group)
            continue
        names = [name for name in map(attached_name, entries_parted([text]) if listed else [text]) if name is not None]
        if not names and len(group) == 1 and not in_table:  # a "No" in a column of its own needs no keeping
            rest.extend(group)
        yield from names


def _is_sentence(first: Block, text: str, *, listed: bool) -> bool:
    long = len(text.split()) > _SENTENCE_WORDS and text.endswith(".")
    return long and first.label is None and (not listed or _VERB.search(text) is not None)


def _is_appendix(piece: Block) -> bool:
    """Whether a numbered or bulleted entry is an appendix: "Appendix A - Map"."""
    return piece.label is not None and read_appendix(piece.text) is not None


def _starts_with_appendix(piece: Block) -> bool:
    return piece.word_count > 1 and opens_as_appendix(piece.text)


def _entries(section: Section, rest: list[Block]) -> Iterator[list[Block]]:
    """The entries of a list; blocks side by side are one entry. "None" ends the list, and what follows is `rest`."""
    rows = list(rows_of(section.pieces))
    end = next((index for index, row in enumerate(rows) if BEHIND_LIST.match(row[0].text)), len(rows))
    start = next((index for index, row in enumerate(rows) if not _introduces_list(row, section)), len(rows))
    if start < end and len(rows[start]) == 1 and NONE_LISTED.fullmatch(rows[start][0].text):
        end, (none,) = start, rows.pop(start)
        if none.word_count > _MAX_NONE_WORDS and section.kind == "background_papers":
            rest.append(none)
    rest.extend(piece for row in rows[end:] for piece in row)
    for row in rows[:end]:
        entries = [row] if len({piece.position.row_index for piece in row}) > 1 else [[piece] for piece in row]
        yield from (entry for entry in entries if not NONE_LISTED.fullmatch(" ".join(piece.text for piece in entry)))


def _introduces_list(row: Sequence[Block], section: Section) -> bool:
    """Whether a row comes before the entries: the law that requires the list, or the names of its columns."""
    if section.kind != "background_papers":
        return False
    return names_the_law(row[0].text) or speaks_of_list(row[0].text) or _is_column_header(row)


def _is_column_header(row: Sequence[Block]) -> bool:
    texts = [[s.text for s in piece.lines[0].segments] if len(piece.lines) == 1 else [piece.text] for piece in row]
    return names_columns([text for piece_texts in texts for text in piece_texts])


@dataclass
class _PaperList:
    """Collects background papers, and in `rest` the blocks among them that are not papers."""

    found: list[ListedPaper] = field(default_factory=list)
    rest: list[Block] = field(default_factory=list)

    def add_section(self, section: Section) -> None:
        has_header = False  # then only the first column is the title; the others say where the paper is kept
        for entry in _entries(section, self.rest):
            first, *others = entry
            if _is_column_header(entry):
                has_header = True
            elif others:
                self.add(first, first.full_text if has_header else " ".join(one.full_text for one in entry))
                if self.rest and self.rest[-1] is first:
                    self.rest.extend(others)
            elif not _is_appendix(first):
                for part, text in _split_papers(first):
                    self.add(part, text)

    def add(self, piece: Block, text: str) -> None:
        text = text.strip()
        if not text or names_the_law(text):
            return
        if lists_nothing(text):
            self.rest.extend([piece] if len(text.split()) > _MAX_NONE_WORDS else [])
        elif (not piece.label and LEAD_IN.fullmatch(text)) or names_contact(text) or speaks_of_list(text):
            self.rest.append(piece)
        else:
            self._add_paper(piece, text)

    def _add_paper(self, piece: Block, text: str) -> None:
        """Add a paper with its link or printed address. An address on its own belongs to the paper above it."""
        links = [link for link in piece.links if not link.startswith("mailto:")]
        url = links[0] if len(links) == 1 else None
        printed = _URL.search(text) if len(links) < 2 else None
        if printed is not None:
            url = url or printed.group().rstrip(").,>")
            title = f"{text[: printed.start()].rstrip(' -–:(<')} {text[printed.end() :].lstrip(' )>.')}".strip()
            if fold(title) in ("", "link") and self.found and self.found[-1].url is None:
                above = self.found[-1]
                self.found[-1] = ListedPaper(above.title, url, [*above.sources, *piece.sources])
                return
            text = title or text
        self.found.append(ListedPaper(text, url, piece.sources))


def _split_papers(piece: Block) -> list[tuple[Block, str]]:
    """Split a paragraph that names several papers: at lines with different links, or at semicolons."""
    if len(piece.lines) > 1 and len(piece.links) > 1 and is_entire(piece):
        links = [{run.link for run in line.runs if run.text.strip()} for line in piece.lines]
        if all(len(each) == 1 and None not in each for each in links):
            found: list[tuple[Block, str]] = []
            for (link,), grouped in groupby(zip(links, piece.lines, strict=True), key=lambda pair: pair[0]):
                own = [line for _, line in grouped]
                part = piece_of(replace(piece.sources[0], lines=own, links=(link,) if link else ()))
                found.append((part, join_lines([line.text for line in own])))
            return found
    texts = [text.strip() for text in piece.text.split(";")]
    if len(texts) > 1 and len(piece.links) < 2 and all(len(text.split()) > 1 for text in texts):
        return [(piece, text.rstrip(".") if i < len(texts) - 1 else text) for i, text in enumerate(texts)]
    return [(piece, piece.text)]
