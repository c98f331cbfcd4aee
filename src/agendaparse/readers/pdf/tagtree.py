"""Read the structure tree. PDFium's own interface to it drops empty cells, which shifts the columns of a table."""

from collections.abc import Container, Iterator
from typing import Any

import pikepdf
from pydantic_core import from_json  # three times as fast as `json`

from agendaparse.document import Tag
from agendaparse.readers.pdf.trees import TreeWalk

MAX_ELEMENTS = 400_000
MAX_ROWSPAN = 1000
MAX_COLSPAN = 200
MAX_ROLE_MAPPINGS = 8  # a role map may be circular

_TRANSPARENT = frozenset({"NonStruct", "Span", "Private"})  # they mean nothing, so their children replace them
_CELLS = ("TD", "TH")

Children = list[Tag | tuple[int, int]]
Dictionary = dict[str, Any]
"""A PDF dictionary in qpdf's JSON: "/P" is a name, "12 0 R" a reference and "u:text" a string."""

_Kid = tuple[Any, Children, int | None]
"""A reference, dictionary or array in a /K entry, the list for what it holds, and the PDF page of its parent."""


def read_tags(pdf: pikepdf.Pdf, pages: Container[int] | None = None) -> list[Tag]:
    """Return the roots of the structure tree, which are none if the file is not tagged.

    Args:
        pdf: The open file.
        pages: If given, only content on these PDF pages is kept.
    """
    # Most tagged files have /MarkInfo, and a test for /StructTreeRoot makes qpdf parse a whole object stream.
    if "/MarkInfo" not in pdf.Root and "/StructTreeRoot" not in pdf.Root:
        return []
    root = pdf.Root.get("/StructTreeRoot")
    if not isinstance(root, pikepdf.Dictionary) or "/K" not in root:
        return []
    entries = _to_json(root)
    children = _TreeReader(pdf, entries.get("/RoleMap")).read(entries["/K"])
    return [child for child in (children if pages is None else _on_pages(children, pages)) if isinstance(child, Tag)]


def _on_pages(children: Children, pages: Container[int]) -> Children:
    """Remove the leaves on other pages, and the elements that this leaves empty. Rows and cells keep their places."""
    kept: Children = []
    for child in children:
        if isinstance(child, Tag):
            child.children = child.children and _on_pages(child.children, pages)
            if child.children or child.role in ("TR", *_CELLS):
                kept.append(child)
        elif child[0] in pages:
            kept.append(child)
    return kept


class _TreeReader:
    """Makes `Tag` objects. Each PDF object is fetched whole as JSON, which is much faster than entry by entry."""

    def __init__(self, pdf: pikepdf.Pdf, role_map: Any) -> None:
        self._pdf = pdf
        role_map = self._resolve(role_map)
        entries = role_map.items() if isinstance(role_map, dict) else ()
        self._role_map = {name: role for name, role in entries if isinstance(role, str)}
        self._roles: dict[str, str] = {}  # the standard role of each name
        self._page_numbers: dict[str, int] = {}
        self._elements_left = MAX_ELEMENTS

    def read(self, kids: Any) -> Children:
        """Walk the tree through qpdf, from the /K entry of its root."""
        self._page_numbers = {"{} {} R".format(*page.objgen): number for number, page in enumerate(self._pdf.pages, 1)}
        children: Children = []
        TreeWalk(self._add, _reference_of).walk(([kids], children, None))
        return children

    def _add(self, kid: _Kid) -> Iterator[_Kid]:
        """Add a structure element or a marked-content reference with its own ids, and yield its other kids."""
        value, children, page = kid
        value = self._resolve(value)
        if isinstance(value, dict):
            if self._elements_left <= 0:
                return
            self._elements_left -= 1
            page = self._page_numbers.get(str(value.get("/Pg")), page)
            if "/S" in value:
                children = self._add_element(value, children)
                value = value.get("/K")
            else:
                value = int(self._resolve(value["/MCID"])) if "/MCID" in value and "/Stm" not in value else None
        for entry in value if isinstance(value, list) else (value,):
            if isinstance(entry, int):
                if page is not None:
                    children.append((page, entry))
            elif entry is not None:
                yield entry, children, page

    def _add_element(self, entries: Dictionary, siblings: Children) -> Children:
        """Add a structure element, and return the list for its children."""
        role = self._roles.get(entries["/S"]) or self._standard_role(entries["/S"])
        if role in _TRANSPARENT:
            return siblings
        spans = self._spans(entries["/A"]) if role in _CELLS and "/A" in entries else (1, 1)
        tag = Tag(role, [], *spans, self._alt(entries["/Alt"]) if "/Alt" in entries else None)
        siblings.append(tag)
        return tag.children

    def _resolve(self, value: Any) -> Any:
        """The object that a reference points to; any other value unchanged."""
        if isinstance(value, str) and value.endswith(" R") and value[0] in "123456789":
            number, generation, _ = value.split(" ")
            return _to_json(self._pdf.get_object(int(number), int(generation)))
        return value

    def _standard_role(self, name: str) -> str:
        role: str = self._resolve(name)
        for _ in range(MAX_ROLE_MAPPINGS):
            if role not in self._role_map:
                break
            role = self._role_map[role]
        return self._roles.setdefault(name, role[1:])

    def _spans(self, attributes: Any) -> tuple[int, int]:
        """The row span and column span in a cell's /A entry."""
        rowspan = colspan = 1
        attributes = self._resolve(attributes)
        for entry in map(self._resolve, attributes if isinstance(attributes, list) else [attributes]):
            if isinstance(entry, dict):
                rowspan = max(rowspan, int(self._resolve(entry.get("/RowSpan", 1))))
                colspan = max(colspan, int(self._resolve(entry.get("/ColSpan", 1))))
        return min(rowspan, MAX_ROWSPAN), min(colspan, MAX_COLSPAN)

    def _alt(self, entry: Any) -> str:
        """The alternative text of an element. qpdf writes "b:" and hexadecimal for a string that is not text."""
        value = self._resolve(entry)
        if not isinstance(value, str):
            return ""
        return bytes.fromhex(value[2:]).decode("latin-1") if value.startswith("b:") else value.removeprefix("u:")


def _reference_of(kid: _Kid) -> str | None:
    return kid[0] if isinstance(kid[0], str) else None


def _to_json(value: pikepdf.Object) -> Any:
    return from_json(value.to_json(dereference=True))
