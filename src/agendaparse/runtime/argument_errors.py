"""The wording of errors about arguments: which values a parameter takes, and which name was probably meant."""

import datetime as dt
import os
import types
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any, Final, Literal, Union, get_args, get_origin

_LISTS: Final = (Collection, Iterable, Iterator, Sequence)
_IN_WORDS: Final[dict[object, tuple[str, ...]]] = {
    Any: (),
    bool: ("True", "False"),
    bytearray: ("bytes",),
    bytes: ("bytes",),
    dt.date: ('a date such as "2019-12-10"',),
    float: ("a number",),
    int: ("a whole number",),
    Mapping: ("a dictionary",),
    memoryview: ("bytes",),
    os.PathLike: ("a path",),
    str: ("a string",),
    tuple: ("a tuple",),
    types.NoneType: ("None",),
}
_CLASSES: Final = {
    "AgendaPack": "a pack from parse()",
    "ArchivedMeeting": "a meeting from archive.meeting()",
    "BinaryFile": "a binary file",
    "Citation": "the citation of a hit",
    "Expression": 'an expression such as pyarrow.compute.field("page") > 1',
    "Hit": "a hit from search()",
    "ItemPapers": "the result of pack.papers_for()",
    "Originals": "an archive",
    "Record": "a record of a meeting",
    "Source": "the result of archive.source()",
    "Upload": "an uploaded file",
}
"""Users get these from another call, and do not know them by name."""

_SYNONYMS: Final = (
    ("source", "sources", "path", "file", "filename", "filepath", "pdf", "input", "folder"),
    ("out", "path", "output", "output_dir", "archive"),
    ("form", "to", "format"),
    ("tables", "flavor"),
    ("workers", "n_jobs", "jobs", "processes", "threads"),
    ("max_chars", "chunk_size", "size"),
    ("limit", "n", "k", "top_k", "max_results"),
    ("words", "query", "q"),
    ("since", "start", "start_date", "after", "date", "year"),
    ("until", "end", "end_date", "before"),
    ("overwrite", "redo", "force"),
)
"""Our names for an argument, followed by those of other libraries."""

_OTHER_CALLS: Final = {("parse", "text"): "For a string of text, call parse_text(text)."}
"""A function and an argument that it lacks → the call that takes such a value."""

_MODEL_SETTINGS: Final = ("model_url", "model_for", "send_exempt", "max_requests", "concurrent_requests")
"""The commands have an option for each of these, so users expect an argument too."""


def describe_values(annotation: object) -> str:
    """The values of a type in words: `Literal["auto"] | bool` gives "'auto', True or False"."""
    *others, last = dict.fromkeys(_alternatives(annotation))
    return f"{', '.join(others)} or {last}" if others else last


def _alternatives(annotation: Any) -> Iterator[str]:
    origin = get_origin(annotation) or annotation
    arguments = get_args(annotation)
    if origin in (Union, types.UnionType):
        for option in arguments:
            if get_origin(option) in _LISTS:  # as in `str | Sequence[str]`
                yield "a list of these"
            else:
                yield from _alternatives(option)
    elif origin is Literal:
        yield from map(repr, arguments)
    elif origin in _LISTS:
        yield f"a list, with {describe_values(arguments[0])} for each entry"
    elif origin is Callable:
        yield "a function(done, total)" if arguments[0] == [int, int] else "a function"
    elif origin in _IN_WORDS:
        yield from _IN_WORDS[origin]
    else:
        yield _CLASSES.get(origin.__name__, f"one {origin.__name__}")


def suggest_argument(function: str, typed: str, known: Sequence[str]) -> str:
    """Name the function that was probably meant. Otherwise name the nearest argument, if any, and list them all."""
    from difflib import get_close_matches

    if call := _OTHER_CALLS.get((function, typed)):
        return call
    if typed in _MODEL_SETTINGS and "model" in known:
        return f"Give it as a setting of the model: model=agendaparse.ModelSettings(..., {typed}=...)."
    synonyms = [name for group in _SYNONYMS if typed in group for name in group if name in known]
    nearest = synonyms or get_close_matches(typed.lower(), known, n=1, cutoff=0.7)
    listed = f"Its arguments are: {', '.join(known)}." if known else "It has no arguments."
    return f"Did you mean {nearest[0]!r}? {listed}" if nearest else listed
