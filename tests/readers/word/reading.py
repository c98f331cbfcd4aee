"""Read a Word file into items, rows and texts."""

from agendaparse.document import Block, Item, Table
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tests.readers.word.build import level

LISTS = f"""
<w:abstractNum w:abstractNumId="0">{level(0, "decimal", "%1.")}{level(1, "lowerLetter", "(%2)")}
{level(2, "lowerRoman", "%1.%2.%3")}</w:abstractNum>
<w:abstractNum w:abstractNumId="1">{level(0, "bullet", chr(0xF0B7))}</w:abstractNum>
<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>
<w:num w:numId="2"><w:abstractNumId w:val="1"/></w:num>
<w:num w:numId="3"><w:abstractNumId w:val="0"/>
<w:lvlOverride w:ilvl="0"><w:startOverride w:val="7"/></w:lvlOverride></w:num>
"""


def items(data: bytes) -> list[Item]:
    return [item for page in lay_out_pack(read(data)).pages for item in page.items]


def blocks(data: bytes) -> list[Block]:
    return [item for item in items(data) if isinstance(item, Block)]


def texts(data: bytes) -> list[str]:
    return [f"{block.label} {block.text}" if block.label else block.text for block in blocks(data)]


def rows_of(data: bytes) -> list[list[str]]:
    (found,) = [item for item in items(data) if isinstance(item, Table)]
    return [[cell.text for cell in line] for line in found.rows]
