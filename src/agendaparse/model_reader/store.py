"""Stored answers. Each is a file `KEY.stored.json`, with the answer and a selector for every pointer that was found."""

import hashlib
import os
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Protocol

import webencodings
from pydantic import BaseModel

from agendaparse.errors import SourceError
from agendaparse.model_reader.answer import pointers_in, read_answer
from agendaparse.model_reader.pointers import Selector, anchor
from agendaparse.model_reader.requests import Request
from agendaparse.model_reader.text import NumberedText
from agendaparse.utils.atomic import write_bytes

MANUAL = "manual"
"""The name of the model whose answers the user gives through files."""


class StoredAnswer(BaseModel):
    """A model's reply to one request.

    Attributes:
        format: The version of this form.
        model: The name of the model.
        digest: The hash of the answer file when this was stored, which shows whether that file is new or edited.
        answer: The answer; None if the reply was not one.
        problem: Why the reply was not an answer.
        selectors: The selector of each pointer that was found.
    """

    format: int = 1
    model: str
    digest: str
    answer: dict[str, Any] | None = None
    problem: str | None = None
    selectors: dict[str, Selector] = {}

    @classmethod
    def of(cls, reply: str, request: Request, model: str) -> StoredAnswer:
        """Read a reply, and find its pointers in the text of its request."""
        try:
            answer = read_answer(reply, request.form)
        except ValueError as error:
            return cls(model=model, digest=_digest(reply), problem=str(error))
        text = NumberedText.from_request(request.text)
        anchored = ((pointer, anchor(pointer, text)) for pointer in dict.fromkeys(pointers_in(answer)))
        selectors = {pointer: selector for pointer, selector in anchored if selector is not None}
        values = answer.model_dump(mode="json", exclude_none=True)
        return cls(model=model, digest=_digest(reply), answer=values, selectors=selectors)


DAMAGED = StoredAnswer(model="", digest="", problem="its stored file is damaged")
"""Stands for a file that cannot be read. It is of no model, so any model is asked again."""


class Files(Protocol):
    """A folder of files, on a disk or in an archive."""

    def path(self, name: str) -> str:
        """The full name of a file, for messages."""

    def read(self, name: str) -> bytes:
        """Return a file's content, or raise `OSError`."""

    def write(self, name: str, data: bytes) -> None:
        """Write a file atomically."""

    def names(self, prefix: str) -> list[str]:
        """The names of the files that start with a prefix."""


@dataclass(frozen=True, slots=True)
class LocalFiles:
    """A folder on the local disk, which is created when it is first written to."""

    folder: Path

    def path(self, name: str) -> str:
        """The path of a file."""
        return str(self.folder / name)

    def read(self, name: str) -> bytes:
        """Return a file's content."""
        return (self.folder / name).read_bytes()

    def write(self, name: str, data: bytes) -> None:
        """Write a file atomically. Only its owner can read it, because it quotes the paper."""
        write_bytes(self.folder / name, data, private=True)

    def names(self, prefix: str) -> list[str]:
        """The names of the files that start with a prefix."""
        try:
            return [name for name in os.listdir(self.folder) if name.startswith(prefix)]
        except OSError:
            return []


@dataclass(frozen=True, slots=True)
class AnswerStore:
    """The stored answers, and the request and answer files of the manual model.

    Attributes:
        folders: Answers are looked for in each, and kept in all. Request and answer files are in the first.
    """

    folders: Sequence[Files]

    def get(self, request: Request) -> StoredAnswer | None:
        """The answer to a request: that of an answer file, or else the stored one. A damaged file gives `DAMAGED`."""
        copies = [self._stored(folder, request) for folder in self.folders]
        stored = next((copy for copy in copies if copy is not None and copy is not DAMAGED), None)
        reply = self._text(f"{request.key}.answer.json")
        if reply is not None and (stored is None or stored.digest != _digest(reply)):
            # An earlier version may have written the request, with other block numbers.
            asked = replace(request, prompt=self._text(f"{request.key}.request.md") or request.prompt)
            stored = StoredAnswer.of(reply, asked, MANUAL) if asked.prompt else stored
        for folder, copy in zip(self.folders, copies, strict=True):
            if stored is not None and copy != stored:
                with suppress(SourceError):  # a read-only folder can still be used
                    folder.write(_stored_name(request), stored.model_dump_json().encode())
        return stored or next(filter(None, copies), None)

    def keys(self, prefix: str) -> list[str]:
        """The keys that start with a prefix and have an answer, stored or in an answer file."""
        names = (name.partition(".") for folder in self.folders for name in folder.names(prefix))
        return sorted({key for key, _, ending in names if ending in ("stored.json", "answer.json")})

    def put(self, request: Request, answer: StoredAnswer) -> None:
        """Store an answer. It replaces that of an answer file, until the file is edited."""
        answer = answer.model_copy(update={"digest": _digest(self._text(f"{request.key}.answer.json") or "")})
        for folder in self.folders:
            folder.write(_stored_name(request), answer.model_dump_json().encode())

    def write_request(self, request: Request) -> None:
        """Write the request file, unless it exists: somebody may be answering it."""
        if self._text(f"{request.key}.request.md") is None:
            self.folders[0].write(f"{request.key}.request.md", request.prompt.encode(errors="replace"))

    def _text(self, name: str) -> str | None:
        try:
            data = self.folders[0].read(name)
        except OSError:
            return None
        # Stored digests are of exactly this text.
        text: str = webencodings.decode(data, "utf-8")[0]
        return text.replace("\r\n", "\n")

    @staticmethod
    def _stored(folder: Files, request: Request) -> StoredAnswer | None:
        try:
            stored = StoredAnswer.model_validate_json(folder.read(_stored_name(request)))
            request.form.model_validate(stored.answer or {})
        except OSError:
            return None
        except ValueError:
            return DAMAGED
        return stored


def _stored_name(request: Request) -> str:
    return f"{request.key}.stored.json"


def _digest(reply: str) -> str:
    return hashlib.sha256(reply.encode(errors="replace")).hexdigest()[:16]
