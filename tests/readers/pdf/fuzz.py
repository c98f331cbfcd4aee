"""Feed the C library random pages and damaged structure trees, and compare its results with Python's.

    python -m tests.readers.pdf.fuzz [--seed N] [--cases N] [--library FILE]

`test_compiled.py` runs this with a fixed seed on a build with sanitizers.
"""

from __future__ import annotations

import argparse
import ctypes
import io
from contextlib import closing
from random import Random

import pikepdf
import pypdfium2
from pikepdf import Array, Dictionary, Name

from agendaparse.readers.pdf import tagtree
from agendaparse.readers.pdf.compiled_scanner import CompiledScanner
from agendaparse.readers.pdf.compiled_tagtree import LEAF, Stream, walk_tree
from agendaparse.readers.pdf.library import HERE, library_path
from agendaparse.readers.pdf.scanner import PageScanner
from tests.readers.pdf.build import pdf_of

TREES_PER_CASE = 25  # a tree costs far less than a page
WORDS = ("Item 12", " ", "budget1", "A  B   C", "Total:", " x ", "\\336", "\\002", "W i d e", "", "-", "7")
NUMBERS = (0, 0.01, 0.5, 1, -1, 2.6, 10, 60, 300, 799, -400, 30000)
TOKENS = (
    *(b"<<", b">>", b"[", b"]", b"(", b")", b"<", b">", b"\\", b"%", b"/", b"#", b"\0", b"null", b"R", b"-1"),
    *(b"/K", b"/S", b"/A", b"/Pg", b"/Alt", b"/MCID", b"/RowSpan", b"/RoleMap", b"99999999999", b"2147483647"),
    *(b" %d 0 R " % number for number in range(12)),
)


def tagged_pdf(*, object_streams: bool = False) -> bytes:
    """A page whose structure tree has every construct that the C library reads."""
    pdf = pikepdf.Pdf.new()
    page = pdf.add_blank_page().obj

    def element(role: str, **entries: object) -> pikepdf.Object:
        return pdf.make_indirect(Dictionary(S=Name(f"/{role}"), **entries))

    spans = Array([Dictionary(O=Name.Table, RowSpan=2), 0, pdf.make_indirect(Dictionary(ColSpan=3))])
    content = Array([Dictionary(S=Name.Span, K=1), Dictionary(MCID=2), Dictionary(MCID=9, Stm=page)])
    row = element("TR", K=pdf.make_indirect(Array([element("TH", A=spans, K=content), element("TD")])))
    kids = [
        element("Main Heading", Pg=page, K=0, Note="unused"),
        element("Table", Pg=page, K=row, A=Dictionary(BBox=[0.5, 0, 9, 9])),
        element("Figure", Pg=page, K=Array([3, None]), Alt="A (green) tick", ID=pikepdf.String(b"\xfe\x00")),
    ]
    pdf.Root.StructTreeRoot = pdf.make_indirect(Dictionary(K=kids, RoleMap={"/Main Heading": Name.H1}))
    saved = io.BytesIO()
    mode = pikepdf.ObjectStreamMode.generate if object_streams else pikepdf.ObjectStreamMode.disable
    pdf.save(saved, object_stream_mode=mode, static_id=True)
    return saved.getvalue()


def random_content(random: Random, length: int) -> str:
    """A content stream of text, paths, clipping, marked content and forms with extreme and ordinary numbers."""

    def numbers(count: int) -> str:
        return " ".join(f"{random.choice((*NUMBERS, *(random.uniform(0, 600),) * 12)):.3f}" for _ in range(count))

    def text() -> str:
        matrix = random.choice(("1 0 0 1",) * 6 + ("0 1 -1 0", "1 0 0.3 1", "1 0 0 -1", "1 0 0 0", numbers(4)))
        state = f"/{random.choice(('F1', 'B', 'U'))} {random.choice((10, 10, 10, 0, -5, 200))} Tf"
        pieces = (f"({random.choice(WORDS)}) {random.choice((0, -150, -3000, 900))}" for _ in range(3))
        mode = random.choice((0, 0, 2, 3))
        return f"BT {state} {mode} Tr {matrix} {numbers(2)} Tm [{' '.join(pieces)}] TJ ET"

    def path() -> str:
        segments = (("m", 2), ("l", 2), ("re", 4), ("c", 6), ("h", 0))
        drawn = " ".join(f"{numbers(n)} {name}" for name, n in random.choices(segments, k=random.randrange(5)))
        return f"{drawn} {random.choice(('f', 'S', 'B', 'W n'))}"

    def other() -> str:
        marked = f"/P <</MCID {random.randrange(9)}>> BDC"
        return random.choice(("q", "Q", "Q", marked, "EMC", "/X Do", "/Clear gs", "0.5 g", f"1 0 0 1 {numbers(2)} cm"))

    return "\n".join(random.choice((text, text, path, other))() for _ in range(length))


def check_page(random: Random, library: ctypes.CDLL) -> None:
    content = random_content(random, 20)
    pdf = pdf_of(content, form=random_content(random, 4), rotate=random.choice((0, 0, 90, 180)))
    with closing(pypdfium2.PdfDocument(pdf)) as document:
        assert CompiledScanner(document, library).read(0) == PageScanner(document).read(0), content


def mutated(random: Random, data: bytes) -> ctypes.Array[ctypes.c_char]:
    """Overwrite or cut off some bytes. The copy has no spare byte at its end that would hide an overrun."""
    changed = bytearray(data)
    for token in random.choices(TOKENS, k=random.randrange(4)):
        start = random.randrange(len(changed))
        changed[start : start + len(token)] = token
    if random.random() < 0.2:
        del changed[random.randrange(1, len(changed)) :]
    return (ctypes.c_char * len(changed)).from_buffer_copy(changed)


def check_trees(random: Random, library: ctypes.CDLL, data: bytes, count: int) -> int:
    """Walk damaged copies of a tree. Return how many the library accepted."""
    with pikepdf.open(io.BytesIO(data)) as pdf:
        xref = {name: (entry.obj_stream_number or 0, entry.offset or 0) for name, entry in pdf.get_xref_table().items()}
        packed = [pdf.get_object(number, 0) for number in {stream for stream, _ in xref.values()} - {0}]
        streams = [Stream(data), *(Stream(one.read_bytes(), one.objgen[0], int(one.First)) for one in packed)]
        catalog, pages = pdf.Root.unparse(), [page.objgen for page in pdf.pages]
    accepted = 0
    for _ in range(count):
        damaged = [stream._replace(data=mutated(random, stream.data)) for stream in streams]
        damaged[-1] = damaged[-1]._replace(first=damaged[-1].first + random.choice((0,) * 9 + (1, -999, 1 << 62)))
        moved = {random.choice(list(xref)): (0, random.choice((-1, 1, len(data) - 1, 1 << 62)))}
        entries = [(*name, *place) for name, place in (xref | (moved if random.random() < 0.1 else {})).items()]
        flat = walk_tree(library, catalog, damaged, entries, pages, tagtree.MAX_ELEMENTS)
        elements = 0
        for parent, name, *_, alt in flat.nodes if flat else ():
            assert 0 <= parent <= elements
            assert LEAF <= name < len(flat.names)
            assert -1 <= alt < len(flat.alts)
            if name != LEAF:
                elements += 1
        if flat is not None:
            accepted += 1
    return accepted


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--cases", type=int, default=100)
    parser.add_argument("--library", default=str(library_path(HERE)))
    options = parser.parse_args()
    random, library = Random(options.seed), ctypes.CDLL(options.library)
    for object_streams in (False, True):
        count = TREES_PER_CASE * options.cases
        accepted = check_trees(random, library, tagged_pdf(object_streams=object_streams), count)
        assert 0 < accepted < count, "the damage must be neither always fatal nor always harmless"
    for _ in range(options.cases):
        check_page(random, library)


if __name__ == "__main__":
    main()
