"""PDFium's functions, declared with integer addresses in place of handles.

pypdfium2 declares handles as typed pointers, which costs an object for each of the thousands of calls on a page. Here
handles and output parameters are integers, and a null handle is None.
"""

import ctypes
from collections.abc import Callable
from ctypes import c_float, c_int, c_uint
from typing import Any, NewType, cast

import pypdfium2.raw as c

_PTR = ctypes.c_void_p
_TYPES: dict[str, Any] = {"f": c_float, "d": ctypes.c_double, "i": c_int, "I": c_uint}

Pointer = NewType("Pointer", object)
"""An address as an argument that ctypes need not convert."""

pointer = cast("Callable[[int], Pointer]", _PTR.from_param)


def address_of(handle: Any) -> int:
    """The address of a typed handle or function."""
    return ctypes.cast(handle, _PTR).value or 0


def _bind(function: Any, result: Any, *arguments: Any) -> Callable[..., Any]:
    # These calls are too short to be worth releasing the GIL for.
    bound: Callable[..., Any] = ctypes.PYFUNCTYPE(result, *arguments)(address_of(function))
    return bound


def out_buffer(kind: str, size: int) -> tuple[Any, tuple[Pointer, ...]]:
    """Allocate `size` numbers for output parameters, and return a view of them and a `pointer` to each.

    `kind` is a `struct` code: "f", "d", "i" or "I". A view unpacks several times as fast as a ctypes array.
    """
    array = (_TYPES[kind] * size)()
    start = ctypes.addressof(array)
    step = ctypes.sizeof(array) // size
    view: Any = memoryview(array).cast("B")
    return view.cast(kind), tuple(pointer(start + i * step) for i in range(size))


form_object = _bind(c.FPDFFormObj_GetObject, _PTR, _PTR, c_int)
count_form_objects = _bind(c.FPDFFormObj_CountObjects, c_int, _PTR)
kind_of = _bind(c.FPDFPageObj_GetType, c_int, _PTR)
get_stroke_width = _bind(c.FPDFPageObj_GetStrokeWidth, c_int, _PTR, _PTR)
set_active = _bind(c.FPDFPageObj_SetIsActive, c_int, _PTR, c_int)

get_font_name = _bind(c.FPDFFont_GetBaseFontName, ctypes.c_size_t, _PTR, _PTR, ctypes.c_size_t)

# Converting the arguments of these would take as long as the call. They declare no types, so each handle and output
# parameter must be a `pointer`. A result that is never read is declared as None, which saves converting it.
page_object = _bind(c.FPDFPage_GetObject, _PTR)
get_matrix = _bind(c.FPDFPageObj_GetMatrix, None)
get_bounds = _bind(c.FPDFPageObj_GetBounds, None)
get_fill = _bind(c.FPDFPageObj_GetFillColor, c_int)
get_stroke = _bind(c.FPDFPageObj_GetStrokeColor, c_int)
get_font_size = _bind(c.FPDFTextObj_GetFontSize, None)
mcid_of = _bind(c.FPDFPageObj_GetMarkedContentID, c_int)
font_of = _bind(c.FPDFTextObj_GetFont, _PTR)
render_mode = _bind(c.FPDFTextObj_GetTextRenderMode, c_int)
get_draw_mode = _bind(c.FPDFPath_GetDrawMode, None)
count_segments = _bind(c.FPDFPath_CountSegments, c_int)
path_segment = _bind(c.FPDFPath_GetPathSegment, _PTR)
segment_kind = _bind(c.FPDFPathSegment_GetType, c_int)
get_point = _bind(c.FPDFPathSegment_GetPoint, None)
clip_of = _bind(c.FPDFPageObj_GetClipPath, _PTR)
count_clip_paths = _bind(c.FPDFClipPath_CountPaths, c_int)
count_clip_segments = _bind(c.FPDFClipPath_CountPathSegments, c_int)
clip_segment = _bind(c.FPDFClipPath_GetPathSegment, _PTR)
get_glyph_width = _bind(c.FPDFFont_GetGlyphWidth, None)
character_owner = _bind(c.FPDFText_GetTextObject, _PTR)
character = _bind(c.FPDFText_GetUnicode, c_uint)
is_generated = _bind(c.FPDFText_IsGenerated, c_int)
get_char_origin = _bind(c.FPDFText_GetCharOrigin, c_int)
get_advance_box = _bind(c.FPDFText_GetLooseCharBox, c_int)
get_char_box = _bind(c.FPDFText_GetCharBox, c_int)
