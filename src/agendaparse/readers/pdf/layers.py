"""Layers (optional content groups) that are switched off, so that their content is neither shown nor printed."""

import ctypes
from typing import Any

import pikepdf
import pypdfium2.raw as c

from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS
from agendaparse.runtime.interruptions import suppress_failures

HIDDEN_NAME = "agendaparse: hidden"
_MAX_NAME_BYTES = 512
_MAX_MARKS = 8  # marked-content sequences around one object


def name_hidden_layers(structure: pikepdf.Pdf) -> frozenset[str] | None:
    """Rename the layers that are off to `HIDDEN_NAME`, and return their old names; None if there are no such layers.

    PDFium tells only the name of the layer around an object. Names may be repeated, PDFium decodes them all as UTF-8,
    and it tells nothing about form XObjects and annotations. So a file with hidden layers is read from a copy in which
    they have one known name, and in which those forms and annotations are blank.
    """
    names = None
    with suppress_failures(*STRUCTURE_ERRORS):
        if not (off := layers_off(structure)):
            return None
        names = frozenset(str(layer.get("/Name", "")) for layer in off) - {""}
        ids = {layer.objgen for layer in off}
        for layer in off:
            _mark(layer, ids)  # first, in case another object is damaged
        for pdf_object in structure.objects:
            if isinstance(pdf_object, pikepdf.Dictionary | pikepdf.Stream):
                _mark(pdf_object, ids)
    return names


def layers_off(structure: pikepdf.Pdf) -> list[pikepdf.Object]:
    """Return the layers that are off when the file is opened."""
    if "/OCProperties" not in structure.Root:
        return []
    properties = structure.Root.OCProperties
    defaults = properties.get("/D", pikepdf.Dictionary())
    off = list(defaults.get("/OFF", []))
    if defaults.get("/BaseState") == "/OFF":
        on = {layer.objgen for layer in defaults.get("/ON", []) if layer is not None}
        off += [layer for layer in properties.get("/OCGs", []) if layer is not None and layer.objgen not in on]
    return [layer for layer in off if isinstance(layer, pikepdf.Dictionary)]


def _mark(pdf_object: pikepdf.Object, off: set[tuple[int, int]]) -> None:
    """Rename an object if it is a hidden layer, and blank it if it is a form XObject or an annotation on one."""
    if _is_hidden(pdf_object, off):
        pdf_object.Name = pikepdf.String(HIDDEN_NAME)
    elif _is_hidden(pdf_object.get("/OC"), off):
        if pdf_object.get("/Subtype") == "/Form":
            pdf_object.write(b"")
        elif "/Rect" in pdf_object:
            pdf_object.F = c.FPDF_ANNOT_FLAG_HIDDEN


def _is_hidden(layer: object, off: set[tuple[int, int]]) -> bool:
    """Whether an object is a layer that is off, or a membership dictionary whose layers do not meet its policy."""
    if not isinstance(layer, pikepdf.Dictionary):
        return False
    members = layer.get("/OCGs") if layer.get("/Type") == "/OCMD" else None
    if members is None:
        return layer.objgen in off
    listed = list(members) if isinstance(members, pikepdf.Array) else [members]
    on = [member.objgen not in off for member in listed if isinstance(member, pikepdf.Dictionary)]
    shown = {"/AllOn": all(on), "/AnyOff": not all(on), "/AllOff": not any(on)}.get(str(layer.get("/P")), any(on))
    return bool(on) and not shown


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
