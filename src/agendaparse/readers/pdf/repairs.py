"""Choose the file that PDFium and pdfplumber read: the original, or a copy without what would hang or mislead them."""

import warnings
from io import BytesIO

import pikepdf

from agendaparse import limits
from agendaparse.document import Notice
from agendaparse.errors import DamagedError
from agendaparse.readers.pdf.entries import as_list, entry
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS
from agendaparse.readers.pdf.layers import HIDDEN_NAME, name_hidden_layers
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.trees import ObjectWalk
from agendaparse.readers.source import Source, from_bytes
from agendaparse.runtime.interruptions import suppress_failures

# For each tree, the entry of the catalogue that holds its root (None for the catalogue itself), and the root's key.
_TREES = {
    "form fields": ("/AcroForm", "/Fields"),
    "page labels": (None, "/PageLabels"),
    "named destinations": ("/Names", "/Dests"),
    "attachments": ("/Names", "/EmbeddedFiles"),
}


def repaired(source: Source, structure: pikepdf.Pdf | None, notes: list[Notice]) -> tuple[Source, frozenset[str]]:
    """Return the file to read, and the names of its layers that are off when it is opened. This changes `structure`.

    Raises:
        DamagedError: The file has a broken tree, and no copy can be made.
    """
    if structure is None:
        return source, frozenset()
    problems = _drop_broken_trees(structure)
    notes += [Notice("document-repaired", f"{problem}, and was not used.") for problem in problems]
    old_names = name_hidden_layers(structure)
    if problems or old_names is not None:
        with suppress_failures(*STRUCTURE_ERRORS):
            return _copy(source, structure), frozenset() if old_names is None else frozenset({HIDDEN_NAME})
    if problems:
        raise DamagedError(f"{source.called} is a damaged PDF and cannot be opened: {problems[0]}.")
    return source, old_names or frozenset()


def _drop_broken_trees(structure: pikepdf.Pdf) -> list[str]:
    """Replace the trees that loop or multiply, and return a clause on each."""
    problems = []
    walk = ObjectWalk("/Kids")
    for subject, (owner_key, key) in _TREES.items():
        owner = entry(structure.Root, owner_key) if owner_key else structure.Root
        if walk.size(entry(owner, key)) > limits.MAX_TREE_NODES:
            owner[key] = _widgets(structure) if key == "/Fields" else pikepdf.Dictionary()
            problems.append(f"The tree of {subject} has a loop or more than {limits.MAX_TREE_NODES:,} nodes")
    return problems


def _widgets(structure: pikepdf.Pdf) -> list[pikepdf.Object]:
    """The fields that are on the pages, so that their values are still read."""
    annotations = (one for page in structure.pages for one in as_list(entry(page.obj, "/Annots")))
    return [one for one in annotations if entry(one, "/Subtype") == "/Widget" and entry(one, "/Kids") is None]


def _copy(source: Source, structure: pikepdf.Pdf) -> Source:
    with pdfium_lock(), warnings.catch_warnings():  # the lock, because all threads share the filters
        warnings.filterwarnings("ignore", ".*form widget")  # advice to whoever would publish the copy
        structure.save(
            copy := BytesIO(),
            encryption=False,
            compress_streams=False,
            stream_decode_level=pikepdf.StreamDecodeLevel.none,
            fix_metadata_version=False,
        )
    return from_bytes(source.name, copy.getvalue())
