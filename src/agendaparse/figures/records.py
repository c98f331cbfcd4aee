"""Build the records of a pack's figures."""

from agendaparse.figures.blocks import figures_by_block
from agendaparse.figures.printed import BlockFigures, PrintedFigure
from agendaparse.models import AgendaPack, Figure, Where
from agendaparse.models.citation import Citation
from agendaparse.models.common import line_span
from agendaparse.models.figure import FigureUnit
from agendaparse.models.navigation import parsed_file
from agendaparse.runtime.collector import collector_paused
from agendaparse.tabular.meeting_context import context_of_heading, context_of_pack


@collector_paused()
def figures_of(pack: AgendaPack, unit: FigureUnit) -> list[Figure]:
    """Return every sum, or every percentage, of a pack, in printed order."""
    maker = FigureMaker(pack, unit)
    return [maker.figure(block, printed) for block in figures_by_block(pack, unit) for printed in block.figures]


class FigureMaker:
    """Gives the figures of a pack their meeting and citation."""

    def __init__(self, pack: AgendaPack, unit: FigureUnit) -> None:
        """Determine the pack's council."""
        self._pack = pack
        self._unit = unit
        self._council = context_of_pack(pack).council
        self._citations: dict[tuple[Where, ...], Citation] = {}

    def figure(self, block: BlockFigures, printed: PrintedFigure) -> Figure:
        """Return the record for one figure of a block."""
        passage = block.passage
        council = passage.council or (None if passage.section.in_later_pack else self._council)
        meeting = context_of_heading(council, passage.committee, passage.date)
        return Figure(
            pounds=printed.amount if self._unit == "£" else None,
            percent=printed.amount if self._unit == "%" else None,
            text=printed.text,
            label=printed.label,
            clause=printed.clause,
            row_group=printed.group,
            year=printed.year,
            title=block.title,
            council=meeting.council,
            committee=meeting.committee,
            date=meeting.date,
            exempt=block.exempt,
            from_picture=block.from_picture,
            citation=self._citation(printed.where),
            where=printed.where,
        )

    def _citation(self, where: tuple[Where, ...]) -> Citation:
        if where not in self._citations:
            first = where[0] if where else Where()
            file = parsed_file(self._pack, first.file) if first.file else self._pack.source
            place = first.page, first.label, first.bbox
            self._citations[where] = Citation(file.sha256, first.file or file.name, *place, file.url, line_span(where))
        return self._citations[where]
