"""Copy pages of a PDF, with nothing of the other pages.

A plain copy takes along whatever a page refers to. Pages often share one dictionary of resources, which has the
pictures and form XObjects of the whole file, and annotations lead to the fields and comments of other pages.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

import pikepdf
from pikepdf import Array, Dictionary, Name, Object, Pdf, Stream

from agendaparse.exporters.pdf_annotations import annotations_of, child, list_fields, only

_PAGE_KEYS: Final = frozenset(
    """/Contents /Resources /Annots /Group /Rotate /UserUnit
    /MediaBox /CropBox /BleedBox /TrimBox /ArtBox""".split()
)
_PRIVATE_KEYS: Final = ("/PieceInfo", "/Metadata")  # in which an editor may keep its whole document
_RESOURCE_OF_OPERATOR: Final = {
    "Do": "/XObject", "Tf": "/Font", "gs": "/ExtGState", "sh": "/Shading", "scn": "/Pattern", "SCN": "/Pattern",
    "BDC": "/Properties", "DP": "/Properties",
}  # fmt: skip


def copy_pages(source: Pdf, numbers: Sequence[int], target: Pdf) -> None:
    """Append some pages, numbered from 1, to another PDF. The source must stay open until the target is saved."""
    pruned: set[tuple[int, int]] = set()
    for number in numbers:
        original = source.pages[number - 1].obj
        shown = only(original, _PAGE_KEYS)
        shown.Annots = Array(source.make_indirect(annotation) for annotation in annotations_of(original, source))
        page = target.add_blank_page().obj
        for key, value in target.copy_foreign(source.make_indirect(shown)).items():
            page[key] = value
        _prune_resources(page, pruned)
    list_fields(source, target)


def _prune_resources(page: Object, pruned: set[tuple[int, int]]) -> None:
    """Drop the unused resources of a page, of its annotations, and of all that these draw, unless already `pruned`.

    pikepdf's `remove_unreferenced_resources` covers only fonts and XObjects, and only those of pages and forms.
    """
    owners = [page]
    for annotation in page.Annots:
        for appearance in child(annotation, "/AP").as_dict().values():
            states = appearance.as_dict().values() if isinstance(appearance, Dictionary) else [appearance]
            owners += [state for state in states if isinstance(state, Stream)]
    while owners:
        owner = owners.pop()
        if not owner.is_indirect or owner.objgen not in pruned:
            pruned.add(owner.objgen)
            owners += _prune_own_resources(owner)


def _prune_own_resources(owner: Object) -> list[Object]:
    """Give a page, form, pattern or font only the resources that it uses, and return those that have their own."""
    available = child(owner, "/Resources")
    used: dict[str, Dictionary] = defaultdict(Dictionary)
    owners = []
    users = [owner]  # a form without resources uses those of its page
    while users:
        user = users.pop()
        for key in _PRIVATE_KEYS:
            if key in user:
                del user[key]
        for kind, name in _names_used_by(user):
            resource = child(available, kind).get(name)
            if name in used[kind] or not isinstance(resource, Dictionary | Stream):
                continue
            used[kind][name] = resource
            drawn = child(resource, "/SMask").get("/G", resource)  # a graphics state draws its soft mask
            if "/Resources" in drawn:
                owners.append(drawn)
            else:
                users.append(drawn)
    owner.Resources = Dictionary({**used, "/ColorSpace": child(available, "/ColorSpace")})
    return owners


def _names_used_by(user: Object) -> Iterator[tuple[str, Name]]:
    """Yield the kind and name of each resource in the content of a page, form, tiling pattern or Type 3 font.

    A name is not converted to a string, because it need not be UTF-8.
    """
    is_drawing = isinstance(user, Stream) and user.get("/Subtype") != Name.Image and "/ShadingType" not in user
    if is_drawing or user.get("/Type") == Name.Page:
        contents = [user]
    else:
        contents = list(child(user, "/CharProcs").as_dict().values())
    for content in contents:
        for instruction in pikepdf.parse_content_stream(content, " ".join(_RESOURCE_OF_OPERATOR)):
            kind = _RESOURCE_OF_OPERATOR[str(instruction.operator)]
            yield from ((kind, operand) for operand in instruction.operands if isinstance(operand, Name))
