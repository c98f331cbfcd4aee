"""The back of a report: the appendices attached and the papers it rests on."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.contacts import tells_whom_to_ask
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.appendices import read_appendix
from agendaparse.grammar.paper_lists import (
    BEHIND_LIST,
    LEAD_IN,
    NONE_LISTED,
    attached_name,
    entries_parted,
    lists_nothing,
    names_the_law,
    opens_as_appendix,
    speaks_of_list,
)
from agendaparse.grammar.text import fold, join_lines
from agendaparse.models.report import BackgroundPaper
from agendaparse.roles.report.anatomy import Entry, Section
from agendaparse.roles.report.lists import names_columns
from agendaparse.roles.report.pieces import is_entire, piece_of, rows_of

_URL = regex.compile(r"(?:https?://|www\.)\S+")
_VERB = regex.compile(r"\b(?:is|are|have been)\b", regex.IGNORECASE)


def appendices_of(labels: Sequence[Entry], sections: Sequence[Section]) -> tuple[tuple[str, ...], list[Block]]:
    """The appendices attached, and what stands in their list without being one."""
    found: list[str] = []
    left: list[Block] = []
    for entry in labels:
        if entry.kind == "appendices":
            found.extend(filter(None, map(attached_name, entries_parted(entry.texts))))
    for section in sections:
        if section.kind == "appendices":
            _from_list(section, found, left)
        elif section.kind == "background_papers":
            found.extend(name for piece in section.pieces if is_appendix(piece) and (name := attached_name(piece.text)))
    kept: dict[str, str] = {}
    for name in found:
        kept.setdefault(fold(name), name)
    return tuple(kept.values()), left


def _from_list(section: Section, found: list[str], left: list[Block]) -> None:
    """The appendices under a heading, in lines or in a table; what is no name of one goes to `left`."""
    named = any(_begins(piece) for piece in section.pieces)
    for group in _entries(section, left):
        first, tabled = group[0], group[0].seat.grid == "list"
        text = " ".join(piece.text if is_appendix(piece) else piece.whole for piece in group).strip()
        listed, words = tabled or first.label is not None or _begins(first), len(text.split())
        sentence = words > 12 and text[-1:] == "." and (first.label is None and (not listed or _VERB.search(text)))
        if LEAD_IN.fullmatch(text) or sentence or (not listed and (named or words > 40)):
            left.extend(group)
            continue
        names = [
            name for part in (entries_parted([text]) if listed else [text]) if (name := attached_name(part)) is not None
        ]
        if not names and len(group) == 1 and not tabled:  # an answer in a column of its own says that there is none
            left.extend(group)
        found.extend(filter(None, names))


def is_appendix(piece: Block) -> bool:
    """Whether an entry of a list of papers is an appendix ("Appendix A - Map") and not a paper elsewhere."""
    return read_appendix(piece.text) is not None and piece.label is not None


def _begins(piece: Block) -> bool:
    return opens_as_appendix(piece.text) and piece.words > 1


def background_of(
    labels: Sequence[Entry], sections: Sequence[Section], ctx: Context
) -> tuple[tuple[BackgroundPaper, ...], list[Block]]:
    """The background papers with their links, and what stands in their list without being one."""
    found: list[tuple[str, str | None, list[Block]]] = []
    left: list[Block] = []
    for entry in labels:
        if entry.kind == "background_papers":
            for piece, text in zip(entry.pieces, entry.texts, strict=True):
                _paper(piece, text, found, left)
    for section in sections:
        if section.kind != "background_papers":
            continue
        headed = False  # then the other columns say of what day it is, and where it is kept
        for first, *others in _entries(section, left):
            if names_columns([text for piece in (first, *others) for text in _columns(piece)]):
                headed = True
            elif others:
                _paper(first, first.whole if headed else " ".join(one.whole for one in (first, *others)), found, left)
                left.extend(others if left and left[-1] is first else ())
            elif not others and not is_appendix(first):
                for part, text in _parts(first):
                    _paper(part, text, found, left)
    papers = tuple(
        BackgroundPaper(title=title, url=url, where=ctx.where(sources_of(pieces)) if pieces else ())
        for title, url, pieces in found
    )
    return papers, left


def _columns(piece: Block) -> list[str]:
    """The texts of a line that wide gaps part."""
    return [segment.text for segment in piece.lines[0].segments] if len(piece.lines) == 1 else [piece.text]


def _entries(section: Section, left: list[Block]) -> Iterator[list[Block]]:
    """The entries of a list, those in columns by rows; behind the word that there are none stands only who signs."""
    rows = list(rows_of(section.pieces))
    end = next((index for index, row in enumerate(rows) if BEHIND_LIST.match(row[0].text)), len(rows))
    if rows and len(rows[0]) == 1 and NONE_LISTED.fullmatch(rows[0][0].whole):
        end, said = 0, rows.pop(0)
        left.extend(said if said[0].words > 3 and section.kind == "background_papers" else ())
    left.extend(piece for row in rows[end:] for piece in row)
    for row in rows[:end]:
        entries = [row] if len({piece.seat.place for piece in row}) > 1 else [[piece] for piece in row]
        yield from (entry for entry in entries if not NONE_LISTED.fullmatch(" ".join(piece.whole for piece in entry)))


def _paper(piece: Block, text: str, found: list[tuple[str, str | None, list[Block]]], left: list[Block]) -> None:
    """Take in a paper with its address, or an address below its paper; a sentence on the list goes to `left`."""
    text = text.strip()
    if not text or names_the_law(text):
        return  # part of the heading
    if lists_nothing(text):
        left.extend([piece] if len(text.split()) > 3 else [])
        return
    if (not piece.label and LEAD_IN.fullmatch(text)) or tells_whom_to_ask(text) or speaks_of_list(text):
        left.append(piece)
        return
    links = [link for link in piece.links if not link.startswith("mailto:")]
    url = links[0] if len(links) == 1 else None
    printed = _URL.search(text) if len(links) < 2 else None
    if printed is not None:
        url = url or join_lines([printed.group()]).rstrip(").,>")
        title = f"{text[: printed.start()].rstrip(' -–:(<')} {text[printed.end() :].lstrip(' )>.')}".strip()
        if not title and found and found[-1][1] is None:
            found[-1] = (found[-1][0], url, [*found[-1][2], piece])
            return
        text = title or text
    found.append((text, url, [piece]))


def _parts(piece: Block) -> list[tuple[Block, str]]:
    """The papers of one paragraph: each line with its own link, else what semicolons part."""
    lines = piece.lines
    if len(lines) > 1 and len(piece.links) > 1 and is_entire(piece):
        links = [{run.link for run in line.runs if run.text.strip()} for line in lines]
        if all(len(each) == 1 and None not in each for each in links):
            found: list[tuple[Block, str]] = []
            for (link,), grouped in groupby(zip(links, lines, strict=True), key=lambda pair: pair[0]):
                own = [line for _, line in grouped]
                part = piece_of(replace(piece.sources[0], lines=own, links=(link,) if link else ()))
                found.append((part, join_lines([line.text for line in own])))
            return found
    texts = [text.strip() for text in piece.text.split(";")]
    if len(texts) > 1 and len(piece.links) < 2 and all(len(text.split()) > 1 for text in texts):
        return [(piece, text.rstrip(".") if i < len(texts) - 1 else text) for i, text in enumerate(texts)]
    return [(piece, piece.text)]
