"""Layers (optional content groups) that are switched off, so that their content is neither shown nor printed."""

from __future__ import annotations

import ctypes
from typing import Any

import pikepdf
import pypdfium2.raw as c

from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS

_MAX_NAME_BYTES = 512
_MAX_MARKS = 8  # marked-content sequences around one object


def hidden_layers(structure: pikepdf.Pdf | None) -> frozenset[str]:
    """The names of the layers that are off when the file is opened."""
    try:
        if structure is None or "/OCProperties" not in structure.Root:
            return frozenset()
        properties = structure.Root.OCProperties
        defaults = properties.get("/D", pikepdf.Dictionary())
        off = list(defaults.get("/OFF", []))
        if defaults.get("/BaseState") == "/OFF":
            on = {layer.objgen for layer in defaults.get("/ON", [])}
            off += [layer for layer in properties.get("/OCGs", []) if layer.objgen not in on]
        return frozenset(str(layer.get("/Name", "")) for layer in off) - {""}
    except STRUCTURE_ERRORS:
        return frozenset()


class Layers:
    """Identifies the page objects that are on hidden layers."""

    def __init__(self, hidden: frozenset[str]) -> None:
        """Take the names of the hidden layers."""
        self._hidden = hidden
        self._text = (ctypes.c_ushort * (_MAX_NAME_BYTES // 2))()
        self._size = ctypes.c_ulong()

    def hides(self, handle: int) -> bool:
        """Whether an object is on a hidden layer."""
        page_object = ctypes.cast(handle, c.FPDF_PAGEOBJECT)
        for i in range(min(c.FPDFPageObj_CountMarks(page_object), _MAX_MARKS)):
            mark = c.FPDFPageObj_GetMark(page_object, i)
            if self._string(c.FPDFPageObjMark_GetName, mark) != "OC":
                continue
            if self._string(c.FPDFPageObjMark_GetParamStringValue, mark, b"Name") in self._hidden:
                return True
        return False

    def _string(self, getter: Any, *arguments: Any) -> str:
        self._size.value = 0
        if not getter(*arguments, self._text, _MAX_NAME_BYTES, self._size) or self._size.value < 2:
            return ""
        return bytes(self._text)[: self._size.value - 2].decode("utf-16-le", "replace")
