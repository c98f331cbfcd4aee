"""Typeset the front sheets in `typeset/` as PDFs and summarise what the parser finds in them."""

from pathlib import Path

import typst

from agendaparse.models import AgendaPack
from agendaparse.readers import read
from tools.parsing import parse_document

FOLDER = Path(__file__).with_name("typeset")
NAMES = sorted(path.stem for path in FOLDER.glob("*.typ") if path.stem != "common")


def typeset(name: str, *, borders: bool) -> bytes:
    """A tagged PDF of one sheet, with or without lines around its layout tables."""
    inputs = {"borders": "yes" if borders else "no"}
    return typst.compile(str(FOLDER / f"{name}.typ"), sys_inputs=inputs, ignore_system_fonts=True)


def parse_pdf(pdf: bytes, *, tags: bool) -> AgendaPack:
    """Parse a PDF with or without its structure tags."""
    document = read(pdf)
    if not tags:
        document.tags = []
    return parse_document(document)


def facts(pack: AgendaPack) -> list[str]:
    """The meeting, the members of each role and the items, one to a line."""
    meeting = pack.meeting
    lines = [f"{meeting.council} | {meeting.committee} | {meeting.date} | {meeting.time}"] if meeting else []
    for role in sorted({member.role for member in pack.membership}):
        names = sorted(member.person.name for member in pack.membership if member.role == role)
        lines.append(f"{role}: {'; '.join(names)}")
    for item in pack.agenda:
        pages = f" | {item.pages.first}-{item.pages.last}" if item.pages else ""
        lines.append(f"{'  ' * item.level}{item.number or '-'} {item.title}{pages}")
    return lines
