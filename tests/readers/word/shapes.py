"""Floating shapes, text boxes and pictures, as Word writes them. Lengths are in points."""

_DRAWING = "http://schemas.openxmlformats.org/drawingml/2006"
_SHAPE = "http://schemas.microsoft.com/office/word/2010/wordprocessingShape"
_PREFIXES = f'xmlns:a="{_DRAWING}/main" xmlns:wp="{_DRAWING}/wordprocessingDrawing" xmlns:wps="{_SHAPE}"'
_OLD_PREFIXES = 'xmlns:v="urn:schemas-microsoft-com:vml" xmlns:w10="urn:schemas-microsoft-com:office:word"'

Place = tuple[float, float, float, float]  # left, top, width and height
NO_FILL = "<a:noFill/>"


def solid(colour: str, effects: str = "") -> str:
    kind = "srgbClr" if colour == colour.upper() else "schemeClr"
    return f'<a:solidFill><a:{kind} val="{colour}">{effects}</a:{kind}></a:solidFill>'


BLACK = solid("000000")


def shape(fill: str = BLACK, text: str = "", outline: str = "rect", style: str = "", turn: int = 0) -> str:
    """The content of a drawing. `text` is the XML of paragraphs."""
    box = f"<wps:txbx><w:txbxContent>{text}</w:txbxContent></wps:txbx>" if text else ""
    return f"""<a:graphicData uri="{_SHAPE}"><wps:wsp><wps:cNvSpPr/><wps:spPr><a:xfrm rot="{turn * 60000}">
    <a:off x="0" y="0"/><a:ext SIZE/></a:xfrm><a:prstGeom prst="{outline}"><a:avLst/></a:prstGeom>{fill}</wps:spPr>
    {style}{box}<wps:bodyPr tIns="0" bIns="0"/></wps:wsp></a:graphicData>"""


def picture(name: str) -> str:
    """The content of a drawing."""
    return f"""<a:graphicData uri="{_DRAWING}/picture"><pic:pic xmlns:pic="{_DRAWING}/picture"><pic:blipFill>
    <a:blip r:embed="{name}"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill><pic:spPr><a:xfrm>
    <a:off x="0" y="0"/><a:ext SIZE/></a:xfrm><a:prstGeom prst="rect"/></pic:spPr></pic:pic></a:graphicData>"""


def floating(
    content: str, place: Place, *, behind: int = 0, wrap: str = "None", origin: str = "column paragraph"
) -> str:
    """A run with a drawing that is anchored to its paragraph."""
    left, top, width, height = (round(12700 * length) for length in place)
    across, down = origin.split()
    size = f'cx="{width}" cy="{height}"'
    return f"""<w:r><w:drawing {_PREFIXES}><wp:anchor behindDoc="{behind}" simplePos="0" relativeHeight="251659264"
    locked="0" layoutInCell="1" allowOverlap="1"><wp:simplePos x="0" y="0"/>
    <wp:positionH relativeFrom="{across}"><wp:posOffset>{left}</wp:posOffset></wp:positionH>
    <wp:positionV relativeFrom="{down}"><wp:posOffset>{top}</wp:posOffset></wp:positionV>
    <wp:extent {size}/><wp:wrap{wrap}/><wp:docPr id="1" name="Shape"/>
    <a:graphic>{content.replace("SIZE", size)}</a:graphic></wp:anchor></w:drawing></w:r>"""


def inline(content: str, width: int, height: int) -> str:
    """A run with a drawing in the line."""
    size = f'cx="{12700 * width}" cy="{12700 * height}"'
    return f"""<w:r><w:drawing {_PREFIXES}><wp:inline><wp:extent {size}/><wp:docPr id="2" name="Picture"/>
    <a:graphic>{content.replace("SIZE", size)}</a:graphic></wp:inline></w:drawing></w:r>"""


def old_shape(place: Place, attributes: str = "", content: str = "", style: str = "", kind: str = "rect") -> str:
    """A run with a shape in the markup of Word 2003."""
    left, top, width, height = place
    size = f"margin-left:{left}pt;margin-top:{top}pt;width:{width / 72}in;height:{height}pt"
    style = f"position:absolute;{size};z-index:251659264;{style}"
    return f'<w:r><w:pict {_OLD_PREFIXES}><v:{kind} style="{style}" {attributes}>{content}</v:{kind}></w:pict></w:r>'


def watermark(words: str, style: str = "") -> str:
    """The run that Word puts in a header for a watermark."""
    return f"""<w:r><w:pict {_OLD_PREFIXES}><v:shape type="#_x0000_t136" style="position:absolute;rotation:315;{style}">
    <v:textpath string="{words}"/></v:shape></w:pict></w:r>"""
