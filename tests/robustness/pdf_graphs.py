"""Small PDFs whose objects refer to each other in chains, with repeats and in loops, and a way to parse them safely.

Objects are written as text, and are known by references such as "4 0 R".
"""

import re
import signal
from collections import defaultdict
from collections.abc import Callable, Sequence
from pathlib import Path
from random import Random

import agendaparse

MAX_CPU_SECONDS = 5
MAX_MEMORY = 1 << 30

MINUTES = (
    "BT /F1 11 Tf 14 TL 60 780 Td (Minutes of the Harbour Committee held on 7 May 2030) Tj T* "
    "(Present: Cllrs Ash and Elm) Tj T* (1. Pier) Tj T* (RESOLVED that the pier be let.) Tj ET "
)
COVERED = "BT /F1 11 Tf 60 600 Td (Words under a box) Tj ET 0 g 55 595 200 16 re f "  # so that the page is rendered
AREA = "50 590 150 40 re f "
FONT = "/F1 << /Type /Font /Subtype /Type1 /BaseFont /Helvetica >> "
FORM = "/Subtype /Form /BBox [0 0 595 842] /Group << /S /Transparency /CS /DeviceGray >> "
PAGE = "3 0 R"


class Content:
    """Instructions with the resources that they name."""

    def __init__(self, instructions: str = "") -> None:
        self.instructions = instructions
        self._named: dict[str, dict[str, str]] = defaultdict(dict, Font={FONT: ""})

    def add(self, kind: str, value: str, instructions: str) -> Content:
        """Add instructions in which `{}` stands for the name of a resource."""
        name = self._named[kind].setdefault(value, f"/R{len(self._named[kind])}")
        self.instructions += instructions.format(name)
        return self

    @property
    def resources(self) -> str:
        kinds = (
            "/{} << {} >>".format(kind, " ".join(f"{name} {value}" for value, name in named.items()))
            for kind, named in self._named.items()
        )
        return f"/Resources << {' '.join(kinds)} >> "


class File:
    """A page of minutes, written by hand because pikepdf would repair some of the faults."""

    def __init__(self) -> None:
        self.objects = ["", "", ""]  # the catalogue, the tree of pages and the page
        self.content = Content(f"/P << /MCID 0 >> BDC {MINUTES} EMC {COVERED}")
        self.annotations: list[str] = []
        self.catalogue: dict[str, str] = {"Pages": "2 0 R"}

    def add(self, text: str) -> str:
        self.objects.append(text)
        return f"{len(self.objects)} 0 R"

    def stream(self, entries: str, data: str) -> str:
        return self.add(f"<< {entries} /Length {len(data)} >>\nstream\n{data}\nendstream")

    def reserve(self) -> str:
        """A reference to an object that `close` will fill, for a loop."""
        return self.add("null")

    def close(self, reserved: str, reference: str) -> None:
        self.objects[int(reserved.split()[0]) - 1] = self.objects[int(reference.split()[0]) - 1]

    def save(self) -> bytes:
        contents = self.stream("", self.content.instructions)
        self.objects[:3] = (
            f"<< /Type /Catalog {' '.join(f'/{key} {value}' for key, value in self.catalogue.items())} >>",
            f"<< /Type /Pages /Count 1 /Kids [{PAGE}] >>",
            f"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents {contents} {self.content.resources}"
            f"/Annots {array(self.annotations)} >>",
        )
        text, table = "%PDF-1.7\n", "0000000000 65535 f \n"
        for number, body in enumerate(self.objects, 1):
            table += f"{len(text):010} 00000 n \n"
            text += f"{number} 0 obj\n{body}\nendobj\n"
        size = len(self.objects) + 1
        trailer = f"trailer\n<< /Size {size} /Root 1 0 R >>\nstartxref\n{len(text)}\n%%EOF"
        return f"{text}xref\n0 {size}\n{table}{trailer}".encode()


def array(items: Sequence[str]) -> str:
    return f"[{' '.join(items)}]"


# The ways in which a page or a form can draw another form.


def as_form(file: File, content: Content, form: str) -> None:
    content.add("XObject", form, "{} Do ")


def as_form_named_by_a_string(file: File, content: Content, form: str) -> None:
    as_form(file, content, form)
    content.instructions = re.sub(r"/(R\d+) Do $", r"(\1) Do ", content.instructions)


def as_form_after_a_picture(file: File, content: Content, form: str) -> None:
    content.add("XObject", form, "BI /W 1 /H 1 /BPC 8 /CS /G ID (EI {} Do ")


def _pattern(file: File, form: str) -> str:
    tile = Content().add("XObject", form, "{} Do ")
    entries = "/PatternType 1 /PaintType 1 /TilingType 1 /BBox [0 0 10 10] /XStep 10 /YStep 10 "
    return file.stream(entries + tile.resources, tile.instructions)


def as_fill(file: File, content: Content, form: str) -> None:
    content.add("Pattern", _pattern(file, form), "q /Pattern cs {} scn 0 0 10 10 re " + AREA + "Q ")


def as_stroke(file: File, content: Content, form: str) -> None:
    content.add("Pattern", _pattern(file, form), "q /Pattern CS {} SCN 0 0 m 99 600 l S Q ")


def _font(file: File, form: str) -> str:
    glyph = Content("1000 0 d0 ").add("XObject", form, "{} Do ")
    return file.add(
        "<< /Type /Font /Subtype /Type3 /FontBBox [0 0 1000 1000] /FontMatrix [.001 0 0 .001 0 0] /FirstChar 97 "
        "/LastChar 97 /Widths [1000] /Encoding << /Differences [97 /a] >> "
        f"/CharProcs << /a {file.stream('', glyph.instructions)} >> {glyph.resources}>>"
    )


def as_glyph(file: File, content: Content, form: str) -> None:
    content.add("Font", _font(file, form), "q BT {} 12 Tf 60 600 Td (a) Tj ET Q ")


def as_glyph_of_a_state(file: File, content: Content, form: str) -> None:
    content.add("Font", _font(file, form), "{}")
    content.instructions, _, name = content.instructions.rpartition("/")
    content.add("ExtGState", f"<< /Font [/{name} 12] >>", "q BT {} gs 60 600 Td (a) Tj ET Q ")


def as_mask(file: File, content: Content, form: str) -> None:
    content.add("ExtGState", f"<< /SMask << /S /Luminosity /G {form} >> >>", "q {} gs " + AREA + "Q ")


def as_appearance(file: File, content: Content, form: str) -> None:
    file.annotations.append(file.add(f"<< /Subtype /Stamp /F 4 /Rect [50 590 200 630] /AP << /N {form} >> >>"))


def as_field(file: File, content: Content, form: str) -> None:
    entries = f"/Subtype /Widget /FT /Tx /T (a) /V (Ann Ash) /F 4 /Rect [50 590 200 630] /AP << /N {form} >>"
    file.annotations.append(file.add(f"<< {entries} >>"))
    file.catalogue.setdefault("AcroForm", f"<< /Fields [{file.annotations[-1]}] >>")


Use = Callable[[File, Content, str], None]
USES: list[Use] = [
    *(as_form, as_form_named_by_a_string, as_form_after_a_picture, as_fill, as_stroke, as_glyph, as_glyph_of_a_state),
    as_mask,
]
ANNOTATIONS: list[Use] = [as_appearance, as_field]


def form_of(file: File, uses: Sequence[tuple[Use, str]]) -> str:
    content = Content("0 0 5 5 re f ")
    for use, form in uses:
        use(file, content, form)
    return file.stream(FORM + content.resources, content.instructions)


# Trees. Each has a function that writes a node from its children, and one that puts its root in the file.


def _node(entries: str, key: str = "Kids") -> Callable[[Sequence[str]], str]:
    return lambda kids: f"<< {entries} /{key} {array(kids)} >>" if kids else f"<< {entries} >>"


def _in_catalogue(key: str, value: str = "{}") -> Callable[[File, str], None]:
    return lambda file, root: file.catalogue.update({key: value.format(root)})


def _in_content(kind: str, value: str, instructions: str) -> Callable[[File, str], None]:
    return lambda file, root: file.content.add(kind, value.format(root), instructions)


def _on_a_link(entries: str) -> Callable[[File, str], None]:
    link = "<< /Subtype /Link /Rect [60 770 200 790] {} >>"
    return lambda file, root: file.annotations.append(file.add(link.format(entries.format(root))))


def _as_fields(file: File, root: str) -> None:
    widget = f"<< /Subtype /Widget /FT /Tx /T (b) /V (Bo Elm) /F 4 /Rect [60 500 300 520] /Parent {root} >>"
    file.annotations.append(file.add(widget))
    file.catalogue["AcroForm"] = f"<< /Fields [{root}] /NeedAppearances true /DA (/Helv 10 Tf) >>"


def _as_destinations(file: File, root: str) -> None:
    _on_a_link("/Dest (missing)")(file, root)
    file.catalogue["Names"] = f"<< /Dests {root} >>"


def _function(kids: Sequence[str]) -> str:
    if not kids:
        return "<< /FunctionType 2 /Domain [0 1] /N 1 >>"
    bounds = [str(n / len(kids)) for n in range(1, len(kids))]
    parts = f"/Functions {array(kids)} /Bounds {array(bounds)} /Encode [{'0 1 ' * len(kids)}]"
    return f"<< /FunctionType 3 /Domain [0 1] {parts} >>"


_SHADING = "<< /ShadingType 2 /ColorSpace /DeviceGray /Coords [0 0 600 0] /Function {} >>"
_LAYER = "<< /Type /OCG /Name (Notes) >>"

TREES = {
    "tags": (_node(f"/S /P /Pg {PAGE} /Alt (Red)", "K"), _in_catalogue("StructTreeRoot", "<< /K {} >>")),
    "arrays of tags": (
        lambda kids: array([*kids, "0"]),
        _in_catalogue("StructTreeRoot", f"<< /K << /S /P /Pg {PAGE} /K {{}} >> >>"),
    ),
    "attributes of a cell": (array, _in_catalogue("StructTreeRoot", "<< /K << /S /TD /A {} >> >>")),
    "fields": (_node("/T (f) /FT /Tx"), _as_fields),
    "parents of a field": (
        lambda kids: f"<< /T (f) /Parent {kids[0] if kids else 'null'} /Kids {array(kids)} >>",
        _as_fields,
    ),
    "page labels": (_node(""), _in_catalogue("PageLabels")),
    "destinations": (_node(""), _as_destinations),
    "attachments": (_node(""), _in_catalogue("Names", "<< /EmbeddedFiles {} >>")),
    "scripts": (_node(""), _in_catalogue("Names", "<< /JavaScript {} >>")),
    "bookmarks": (
        lambda kids: f"<< /Title (Pier) /First {kids[0]} /Next {kids[-1]} >>" if kids else "<< /Title (Pier) >>",
        _in_catalogue("Outlines"),
    ),
    "actions": (_node("/S /URI /URI (pier)", "Next"), _on_a_link("/A {}")),
    "rule of a layer": (
        lambda kids: array(["/And", _LAYER, *kids]),
        _in_content("Properties", "<< /Type /OCMD /VE {} >>", "/OC {} BDC " + AREA + "EMC "),
    ),
    "order of layers": (
        array,
        _in_catalogue("OCProperties", f"<< /OCGs [{_LAYER}] /D << /OFF [{_LAYER}] /Order {{}} >> >>"),
    ),
    "functions": (_function, _in_content("Shading", _SHADING, "q 50 590 99 20 re W n {} sh Q ")),
    "colour spaces": (
        lambda kids: f"[/Separation /Spot {kids[0] if kids else '/DeviceGray'} {_function([])}]",
        _in_content("ColorSpace", "{}", "q {} cs 1 scn " + AREA + "Q "),
    ),
    "pages": (lambda kids: f"<< /Type /Pages /Kids {array(kids or [PAGE])} >>", _in_catalogue("Pages")),
}


def chain_of_forms(use: Use, length: int, repeats: int = 2, *, first: Use = as_form) -> bytes:
    """A page that draws a form, which draws the next several times, and so on."""
    file = File()
    form = form_of(file, [])
    for _ in range(length):
        form = form_of(file, [(use, form)] * repeats)
    first(file, file.content, form)
    return file.save()


def loop_of_forms(use: Use, repeats: int = 2) -> bytes:
    """A page with a form that draws itself."""
    file = File()
    form = file.reserve()
    file.close(form, form_of(file, [(use, form)] * repeats))
    as_form(file, file.content, form)
    return file.save()


def tree(name: str, length: int, *, has_loop: bool = False) -> bytes:
    """A page with a tree in which each node lists the next twice. With a loop, the last lists the first."""
    file = File()
    write, plant = TREES[name]
    last = node = file.add(write([]))
    for _ in range(length):
        node = file.add(write([node, node]))
    if has_loop:
        file.close(last, node)
    plant(file, node)
    return file.save()


def random_graph(seed: int) -> bytes:
    """A page with up to three random graphs of forms or of the nodes of a tree."""
    random = Random(seed)
    file = File()
    for _ in range(random.randint(1, 3)):
        add = _add_random_forms if random.random() < 0.6 else _add_random_tree
        add(file, random)
    return file.save()


def _add_random_forms(file: File, random: Random) -> None:
    uses = random.sample(USES, random.randint(1, 3))
    root = _grow(file, random, lambda kids: form_of(file, [(random.choice(uses), kid) for kid in kids]))
    random.choice(USES + ANNOTATIONS)(file, file.content, root)


def _add_random_tree(file: File, random: Random) -> None:
    write, plant = random.choice(list(TREES.values()))
    plant(file, _grow(file, random, lambda kids: file.add(write(kids))))


def _grow(file: File, random: Random, add: Callable[[Sequence[str]], str]) -> str:
    """Add nodes that mostly list the ones just before, and now and then the root or any object. Return the root."""
    root = file.reserve()
    nodes = [add([])]
    strays = random.choice([0, 0, 0.02, 0.2])
    repeats = random.choice([1, 2, 2, 3, 8])
    for _ in range(random.choice([random.randint(1, 16), random.randint(1, 45)])):
        kids = random.choices(nodes[-random.randint(1, 2) :], k=random.randint(max(repeats - 1, 1), repeats))
        if random.random() < strays:
            kids[-1] = random.choice([root, f"{random.randint(1, len(file.objects))} 0 R"])
        nodes.append(add(kids))
    file.close(root, nodes[-1])
    return root


def parse_within_caps(data: bytes, **options) -> str:
    """The text and diagnostics of a result, or the error. It kills the process at a cap, so call it in a child."""
    import resource

    in_use = int(Path("/proc/self/statm").read_text().split()[0]) * resource.getpagesize()
    _, hard = resource.getrlimit(resource.RLIMIT_AS)
    resource.setrlimit(resource.RLIMIT_AS, (in_use + MAX_MEMORY, hard))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    signal.setitimer(signal.ITIMER_PROF, MAX_CPU_SECONDS)
    try:
        pack = agendaparse.parse(data, ocr=False, **options)
        return " ".join([pack.to_markdown(), *(f"{one.code}: {one.message}" for one in pack.diagnostics)])
    except agendaparse.AgendaParseError as error:
        return f"{type(error).__name__}: {error}"
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
