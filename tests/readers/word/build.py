"""Builders for small Word files."""

import io
import zipfile

W = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
R = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
MC = "http://schemas.openxmlformats.org/markup-compatibility/2006"
_RELATIONS = "http://schemas.openxmlformats.org/package/2006/relationships"

_TYPES = """<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
<Default Extension="xml" ContentType="application/xml"/><Override PartName="/word/document.xml"
ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/></Types>"""

Parts = dict[str, str]

STYLES = """
<w:docDefaults><w:rPrDefault><w:rPr><w:rFonts w:ascii="Arial"/><w:sz w:val="22"/><w:lang w:val="en-GB"/></w:rPr>
</w:rPrDefault></w:docDefaults>
<w:style w:type="paragraph" w:default="1" w:styleId="Normal"><w:name w:val="Normal"/></w:style>
<w:style w:type="paragraph" w:styleId="Kop1"><w:name w:val="heading 1"/><w:basedOn w:val="Normal"/>
<w:rPr><w:b/><w:sz w:val="32"/></w:rPr></w:style>
"""


def part(name: str, content: str) -> str:
    """An XML part with Word's namespace declarations."""
    return f'<?xml version="1.0"?><w:{name} xmlns:w="{W}" xmlns:r="{R}" xmlns:mc="{MC}">{content}</w:{name}>'


def docx(
    body: str, parts: Parts | None = None, *, links: Parts | None = None, files: dict[str, bytes] | None = None
) -> bytes:
    """Build a Word file.

    Args:
        body: The XML of the document body.
        parts: The content of other parts by kind: "styles", "numbering", "footnotes", "header", "footer".
        links: URLs by relationship id.
        files: Embedded files by name. The name is also the relationship id.
    """
    contents = {"styles": STYLES, **(parts or {})}
    roots = {"header": "hdr", "footer": "ftr"}
    relations = [f'<Relationship Id="{kind}" Type="{R}/{kind}" Target="{kind}.xml"/>' for kind in contents]
    relations += [
        f'<Relationship Id="{name}" Type="{R}/hyperlink" Target="{address}" TargetMode="External"/>'
        for name, address in (links or {}).items()
    ]
    relations += [f'<Relationship Id="{name}" Type="{R}/aFChunk" Target="{name}"/>' for name in files or {}]
    return packed(
        {
            **{f"word/{name}": content for name, content in (files or {}).items()},
            "[Content_Types].xml": _TYPES,
            "_rels/.rels": relationships(
                f'<Relationship Id="a" Type="{R}/officeDocument" Target="/word/document.xml"/>'
            ),
            "word/document.xml": part("document", f"<w:body>{body}</w:body>"),
            "word/_rels/document.xml.rels": relationships("".join(relations)),
            **{f"word/{kind}.xml": part(roots.get(kind, kind), content) for kind, content in contents.items()},
        }
    )


def relationships(content: str) -> str:
    """A relationships part."""
    return f'<Relationships xmlns="{_RELATIONS}">{content}</Relationships>'


def packed(parts: dict[str, str] | dict[str, bytes]) -> bytes:
    """Zip the parts."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    return out.getvalue()


def p(text: str = "", properties: str = "", run_properties: str = "") -> str:
    """A paragraph of one run. `text` may also be the XML of runs."""
    run = (
        text
        if text.startswith("<w:")
        else f'<w:r><w:rPr>{run_properties}</w:rPr><w:t xml:space="preserve">{text}</w:t></w:r>'
    )
    return f"<w:p><w:pPr>{properties}</w:pPr>{run if text else ''}</w:p>"


def numbered(text: str, name: int = 1, depth: int = 0) -> str:
    """A paragraph of a list."""
    return p(text, f'<w:numPr><w:ilvl w:val="{depth}"/><w:numId w:val="{name}"/></w:numPr>')


def level(depth: int, style: str, text: str, more: str = "") -> str:
    """One level of a list."""
    return (
        f'<w:lvl w:ilvl="{depth}"><w:start w:val="1"/><w:numFmt w:val="{style}"/>{more}<w:lvlText w:val="{text}"/>'
        f'<w:pPr><w:ind w:left="{720 * (depth + 1)}" w:hanging="360"/></w:pPr></w:lvl>'
    )


def table(*rows: str, properties: str = "", grid: tuple[int, ...] = ()) -> str:
    """A table of rows made by `row`."""
    columns = "".join(f'<w:gridCol w:w="{width}"/>' for width in grid)
    return f"<w:tbl><w:tblPr>{properties}</w:tblPr><w:tblGrid>{columns}</w:tblGrid>{''.join(rows)}</w:tbl>"


def row(*cells: str) -> str:
    """A row of cells made by `cell`, or of texts."""
    return f"<w:tr>{''.join(text if text.startswith('<w:tc>') else cell(text) for text in cells)}</w:tr>"


def cell(text: str, properties: str = "") -> str:
    """A cell of one paragraph."""
    return f"<w:tc><w:tcPr>{properties}</w:tcPr>{p(text)}</w:tc>"
