"""The parts of a Word file, which is a ZIP archive of XML files that refer to each other."""

from __future__ import annotations

import posixpath
import zipfile
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, BinaryIO

from lxml import etree

from agendaparse import limits
from agendaparse.errors import DamagedError, TooLargeError
from agendaparse.readers.containers import BROKEN

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

_RELATION = "{http://schemas.openxmlformats.org/package/2006/relationships}Relationship"
# The namespaces of Strict Open XML, and their usual equivalents.
_STRICT = (
    (b"http://purl.oclc.org/ooxml/wordprocessingml/main", b"http://schemas.openxmlformats.org/wordprocessingml/2006/main"),
    (
        b"http://purl.oclc.org/ooxml/officeDocument/relationships",
        b"http://schemas.openxmlformats.org/officeDocument/2006/relationships",
    ),
    (b"http://purl.oclc.org/ooxml/drawingml/main", b"http://schemas.openxmlformats.org/drawingml/2006/main"),
)  # fmt: skip


@dataclass
class ResourceBudget:
    """What a Word file and the files embedded in it have used of the limits, and what could not be read.

    Attributes:
        name: What to call the file in a message.
        problems: A sentence for each thing that is missing from the result, without repetitions.
        invisible: The text that was left out because it is hidden or has the colour of its background.
    """

    name: str
    problems: dict[str, None] = field(default_factory=dict)
    invisible: list[str] = field(default_factory=list)
    _used: Counter[str] = field(default_factory=Counter)

    def spend(self, amount: int, limit: int, unit: str) -> None:
        """Count something that is limited.

        Raises:
            TooLargeError: The total is beyond the limit.
        """
        self._used[unit] += amount
        if self._used[unit] > limit:
            raise TooLargeError.beyond(self.name, limit, unit)

    def report(self, problem: str) -> None:
        """Record that something is missing from the result."""
        self.problems[problem] = None


class Package:
    """An open Word file. Parts are unpacked on demand."""

    def __init__(self, stream: BinaryIO, budget: ResourceBudget) -> None:
        """Open the file in a stream, which the caller closes.

        Raises:
            DamagedError: It is not a ZIP file.
        """
        self.budget = budget
        try:
            self._zip = zipfile.ZipFile(stream)
        except BROKEN as error:
            raise self._damaged("its list of contents cannot be read") from error
        self._names = {name.lower(): name for name in self._zip.namelist()}
        self._relations: dict[str, dict[str, tuple[str, str]]] = {}
        self._parts: dict[str, Element | None] = {}
        self.main = next(iter(self.related("", "officeDocument")), "word/document.xml")

    def body(self) -> Element:
        """The main part.

        Raises:
            DamagedError: It cannot be read.
        """
        root = self.part(self.main)
        if root is None:
            raise self._damaged("the part that holds its text cannot be read")
        return root

    def content(self, name: str) -> bytes | None:
        """The bytes of one part; None if it is missing or cannot be unpacked.

        Raises:
            TooLargeError: The file unpacks to too much.
        """
        stored = self._names.get(name.lower())
        if stored is None:
            return None
        size = self._zip.getinfo(stored).file_size
        self.budget.spend(size, limits.MAX_UNPACKED_BYTES, "bytes when unpacked")
        try:
            with self._zip.open(stored) as file:
                return file.read(size + 1)  # with a size, no more than that is inflated whatever the stream holds
        except BROKEN:
            self.budget.report(f"The file is damaged: its part {name} cannot be unpacked.")
            return None

    def part(self, name: str) -> Element | None:
        """The XML of one part, as much as can be recovered; None if it is missing or nothing can be.

        Raises:
            TooLargeError: The file unpacks to too much.
        """
        if name not in self._parts:
            data = self.content(name)
            self._parts[name] = None if data is None else self._parsed(data, name)
        return self._parts[name]

    def _parsed(self, data: bytes, name: str) -> Element | None:
        self.budget.spend(data.count(b"<"), limits.MAX_TAGS, "XML tags")
        for strict, common in _STRICT:
            data = data.replace(strict, common)
        parser = etree.XMLParser(
            resolve_entities=False, no_network=True, load_dtd=False, recover=True, remove_comments=True, remove_pis=True
        )
        root: Element | None = None
        with suppress(etree.XMLSyntaxError, ValueError):
            root = etree.fromstring(data, parser)
        errors = parser.error_log.filter_from_fatals()
        if any("depth" in error.message for error in errors):
            self.budget.report(f"The XML of {name} is nested more than 256 levels deep; the rest of it was not read.")
        elif errors or root is None:
            self.budget.report(
                f"The file is damaged: the XML of {name} is cut short or malformed, so text may be missing."
            )
        return root

    def related(self, part: str, kind: str) -> list[str]:
        """Return the parts of one kind ("styles", "numbering") that a part refers to."""
        return [target for relation_kind, target in self.relations(part).values() if relation_kind == kind]

    def relations(self, part: str) -> dict[str, tuple[str, str]]:
        """Return the kind and target of a part's relationships, by id. Internal targets are part names."""
        if part not in self._relations:
            folder, name = posixpath.split(part)
            root = self.part(posixpath.join(folder, "_rels", f"{name}.rels"))
            found = {}
            if root is not None:
                for relation in root.iter(_RELATION):
                    target = relation.get("Target") or ""
                    if relation.get("TargetMode") != "External":
                        target = posixpath.normpath(posixpath.join("/", folder, target)).lstrip("/")
                    found[relation.get("Id") or ""] = ((relation.get("Type") or "").rpartition("/")[2], target)
            self._relations[part] = found
        return self._relations[part]

    def _damaged(self, reason: str) -> DamagedError:
        return DamagedError(f"{self.budget.name} cannot be read: {reason}.")
