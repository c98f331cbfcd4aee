"""Markdown syntax. Every text from a document is escaped, so that it renders as printed and never as markup."""

from collections.abc import Iterable, Iterator, Sequence
from urllib.parse import quote

from agendaparse.exporters.full_text.cells import cells_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.models import Table

MAX_HEADING_DEPTH = 6
FROM_PICTURE = "*Read from a picture.*"

_SPECIAL = regex.compile(r"([\\`*_\[\]<>~|$]|&(?=#?\w+;))")
_ADDRESS = regex.compile(r"\b((?:https?://|www\.)\w\S*+)")
_NOT_IN_ADDRESS = regex.compile(r"[<>|\\`\[\]\p{C}]|&(?=#?\w+;)")
_INNER_UNDERSCORE = regex.compile(r"(?<=[A-Za-z0-9])_(?=[A-Za-z0-9])")  # Markdown takes it literally
_HASH = regex.compile(r"(?<!\w|/)#")  # not that of an address, which cannot close a heading
_BLOCK_START = regex.compile(
    r"""(?mx) ^(?:
        (?P<mark> (?: \#{1,6} | [-+] ) (?=\s|$)     # "# heading", "- item"
                | -[\s-]+$ | =+$ )                  # a rule, or the underline of a heading
      | (?P<number>\d+) (?P<stop>[.)]) (?=\s|$)     # "1. item"
    )"""
)
_SAFE_URL = regex.compile(r"(?:https?://|ftp://|mailto:)|[^:&]*$", regex.IGNORECASE)
"""Web and mail addresses and relative links. Other schemes, such as `javascript:`, can run code."""
_UNSAFE_IN_URL = regex.compile(r"""[\s()<>"'\\\p{C}]|&(?=#?\w+;)""")


def document(blocks: Iterable[str]) -> str:
    """Join blocks of Markdown, leaving out empty ones. The result ends in a line break unless it is empty."""
    text = "\n\n".join(filter(None, blocks))
    return f"{text}\n" if text else ""


def inline(text: str) -> str:
    """Escape a text for use inside a line.

    GitHub makes a link of a web address together with any backslash in it, so an address is not escaped. It is put in
    angle brackets if it needs protection.
    """
    parts = _ADDRESS.split(" ".join(text.split()))
    return "".join(_address(part) if index % 2 else _escaped(part) for index, part in enumerate(parts))


def _escaped(text: str) -> str:
    return _SPECIAL.sub(r"\\\1", text)


def _address(word: str) -> str:
    """Protect a web address and whatever follows it without a space."""
    if not _SPECIAL.search(_INNER_UNDERSCORE.sub("", word)):
        return word
    address = _NOT_IN_ADDRESS.split(word, maxsplit=1)[0].rstrip(".,;:!?)*'\"")
    if "://" not in address:
        return "_".join(map(_escaped, _INNER_UNDERSCORE.split(word)))
    return f"<{address}>{_escaped(word[len(address) :])}"


def paragraph(text: str) -> str:
    """Escape a text that starts a line, where it could be taken for a list or a heading."""
    escaped = "\n".join(map(inline, text.splitlines()))
    return _BLOCK_START.sub(lambda m: f"\\{m['mark']}" if m["mark"] else f"{m['number']}\\{m['stop']}", escaped)


def note(text: str | None) -> str:
    """A remark that is not the paper's own, in italics."""
    return f"*{inline(text)}*" if text else ""


def labelled(label: str | None, text: str) -> str:
    """A paragraph after its printed number, which is set in bold."""
    return f"**{inline(label)}** {inline(text)}".rstrip() if label else paragraph(text)


def heading(text: str, depth: int) -> str:
    """A heading; depth 1 is the highest."""
    escaped = _HASH.sub(r"\\#", inline(text))
    return f"{'#' * min(depth, MAX_HEADING_DEPTH)} {escaped}"


def bullets(texts: Iterable[str]) -> str:
    """A bulleted list."""
    return "\n".join(f"- {paragraph(' '.join(text.split()))}" for text in texts if text)


def grid(columns: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """A pipe table. Markdown needs a header row, so a table without one gets an empty row."""
    width = max([len(columns), *map(len, rows)])
    header, *body = ([*map(inline, row), *[""] * (width - len(row))] for row in (columns, *rows))
    return "\n".join(f"| {' | '.join(row)} |" for row in (header, ["---"] * width, *body)) if width else ""


def table(printed: Table) -> Iterator[str]:
    """A table between its title and its notes."""
    if printed.title:
        yield f"**{inline(printed.title)}**"
    yield grid(printed.columns, [[cell.text for cell in row] for row in cells_of(printed)])
    if printed.notes:
        yield f"*{inline(printed.notes)}*"
    if printed.from_picture:
        yield FROM_PICTURE


def fields(pairs: Iterable[tuple[str, str | None]]) -> str:
    """A table of labels and their values, leaving out those without a value."""
    rows = [f"| **{inline(label)}** | {inline(value)} |" for label, value in pairs if value is not None]
    return "\n".join(["| | |", "| --- | --- |", *rows]) if rows else ""


def link(title: str, url: str | None) -> str:
    """A link. An address that could run code is printed as text."""
    if not url:
        return paragraph(title)
    if not _SAFE_URL.match(url):
        return f"{paragraph(title)} ({inline(url)})"
    return f"[{_escaped(' '.join(title.split()))}]({_UNSAFE_IN_URL.sub(lambda found: quote(found[0], safe=''), url)})"
