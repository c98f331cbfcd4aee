"""Copy the annotations and form fields of a page, without their references to the rest of the file."""

from collections.abc import Container, Iterator
from typing import Final

from pikepdf import Array, Dictionary, Name, Object, Pdf

from agendaparse.readers.pdf.annotations import HIDDEN_FLAGS
from agendaparse.readers.pdf.entries import as_int

MAX_FIELD_DEPTH: Final = 32  # the parents of a damaged field may form a loop

_ANNOTATION_KEYS: Final = frozenset(
    """/Type /Subtype /Rect /Contents /F /AP /AS /OC /C /IC /CA /Border /BS /DA /Q /Name
    /QuadPoints /InkList /L /LE /Vertices""".split()
)
"""What an annotation looks like, without its references to pages, replies and other fields."""
_FIELD_KEYS: Final = ("/FT", "/Ff", "/V", "/DA", "/Q", "/Opt", "/MaxLen")  # which a widget inherits
_WIDGET_STYLE_KEYS: Final = ("/R", "/BC", "/BG", "/CA")  # not the icons, which may share the file's resources


def only(dictionary: Object, keys: Container[str]) -> Dictionary:
    """A copy of a dictionary with only some of its keys."""
    return Dictionary({key: value for key, value in dictionary.items() if key in keys and value is not None})


def child(parent: Object, key: str) -> Object:
    """The dictionary under a key; an empty one if there is none."""
    found = parent.get(key)
    return found if isinstance(found, Dictionary) else Dictionary()


def annotations_of(page: Object, source: Pdf) -> Iterator[Dictionary]:
    """Yield standalone copies of a page's visible annotations. A link is kept only if it leads to a URL."""
    for annotation in page.get("/Annots", Array()):
        if not isinstance(annotation, Dictionary) or annotation.get("/Subtype") == Name.Popup:
            continue
        if (as_int(annotation.get("/F")) or 0) & HIDDEN_FLAGS:
            continue
        copy = only(annotation, _ANNOTATION_KEYS)
        if copy.get("/Subtype") == Name.Widget:
            _add_field(copy, annotation, child(source.Root, "/AcroForm"))
        if "/URI" in child(annotation, "/A"):
            copy.A = Dictionary(S=Name.URI, URI=annotation.A.URI)
        if "/A" in copy or copy.get("/Subtype") != Name.Link:
            yield copy


def _add_field(copy: Dictionary, widget: Object, form: Object) -> None:
    """Make the copy of a widget a field of its own, with all that it inherits and a name such as "agent/name"."""
    lineage = [widget]
    while "/Parent" in lineage[0] and len(lineage) < MAX_FIELD_DEPTH:
        lineage.insert(0, child(lineage[0], "/Parent"))
    for field in (form, *lineage):
        for key, value in only(field, _FIELD_KEYS).items():
            copy[key] = value
    copy.T = "/".join(str(field.T) for field in lineage if "/T" in field)
    copy.MK = only(child(widget, "/MK"), _WIDGET_STYLE_KEYS)
    # A signature is valid only in the original, and may refer to all of it. Its appearance stays.
    if isinstance(copy.get("/V"), Dictionary):
        del copy["/V"]


def list_fields(source: Pdf, target: Pdf) -> None:
    """List the copied fields in the catalogue, with the fonts in which a viewer draws their values."""
    annotations = (annotation for page in target.pages for annotation in page.obj.Annots)
    widgets = [annotation for annotation in annotations if annotation.get("/Subtype") == Name.Widget]
    if not widgets:
        return
    if "/AcroForm" not in target.Root:
        target.Root.AcroForm = Dictionary(DR=Dictionary(Font=Dictionary()))
    original = child(source.Root, "/AcroForm")
    form = target.Root.AcroForm
    form.Fields = Array(widgets)
    if original.get("/NeedAppearances"):
        form.NeedAppearances = True
    used = {word for widget in widgets for word in str(widget.get("/DA", "")).split()}
    for name, font in only(child(child(original, "/DR"), "/Font"), used).items():
        if isinstance(font, Dictionary) and "/Resources" not in font:  # which a Type 3 font may share with pages
            form.DR.Font[name] = target.copy_foreign(source.make_indirect(font))
