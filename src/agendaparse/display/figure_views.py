"""How figures are displayed."""

from collections.abc import Iterable, Sequence

from agendaparse.display.public import all_public, public
from agendaparse.display.view import MAX_ROWS, MAX_TEXT_CHARS, Cell, DisplayPart, DisplayTable, Heading, Line, shortened
from agendaparse.display.wording import (
    FROM_PICTURE,
    body_name,
    citation_line,
    cited,
    counted,
    in_pounds,
    joined,
    short_date,
)
from agendaparse.grammar.tables.cell_labels import SEPARATOR
from agendaparse.matching.titles import terms_of
from agendaparse.models import Figure
from agendaparse.models.lists import RecordList


class FoundFigures(RecordList[Figure]):
    """A list of figures whose saved page says what was sought."""

    _type_if_empty = Figure

    def __init__(
        self, figures: Iterable[Figure] = (), words: str | None = None, filters: Sequence[object] = ()
    ) -> None:
        """Collect figures. `filters` has a phrase for each of the other arguments that was given."""
        super().__init__(figures)
        self._words = words
        self._filters = filters

    def _whole_view(self) -> DisplayPart:
        title = f"Figures for “{self._words}”" if self._words else "Figures"
        facts = (joined(self._filters), Line(counted(len(self), "figure") or "No figures", "strong"))
        return DisplayPart("", [Heading("", title, facts), figures_view(self, is_whole=True) if self else None])


@public.register
def _public_figures(found: FoundFigures) -> FoundFigures | None:
    """What was sought is left out if a word of it may be known only from an exempt figure."""
    shown = all_public(found)
    if len(shown) == len(found):
        return found
    public_words = terms_of(" ".join(joined((figure.label, figure.row_group, figure.title)) for figure in shown))
    words = found._words if terms_of(found._words) <= public_words else None
    return FoundFigures(shown, words, found._filters) if shown else None


def figures_view(figures: Sequence[Figure], *, is_whole: bool = False) -> DisplayPart:
    """Figures with their meetings and files, which are named once if they all have the same."""
    shown = figures if is_whole else figures[:MAX_ROWS]
    has_one_source = len({(_meeting(figure), figure.citation.pack, figure.citation.page_file) for figure in shown}) == 1
    rows: list[Sequence[Cell]] = []
    for figure in shown:
        flags = ("exempt" if figure.exempt else None, FROM_PICTURE if figure.from_picture else None)
        group = None if figure.label.startswith(f"{figure.row_group}{SEPARATOR}") else figure.row_group
        words = [_label(figure), Line(joined((figure.title, group, *flags)), "faint")]
        source = cited(figure.where) if has_one_source else [Line(_meeting(figure)), citation_line(figure.citation)]
        rows.append((_amount(figure), figure.year, words, source))
    unit = "pounds" if shown[0].percent is None else "per cent"
    table = DisplayTable((unit, "year", "label", ""), rows, total=len(figures), is_whole=is_whole)
    return DisplayPart("", [_source(shown[0]) if has_one_source else None, table])


def _meeting(figure: Figure) -> str:
    return joined((figure.council, body_name(figure.committee, figure.council), short_date(figure.date)))


def _source(figure: Figure) -> Line:
    file = figure.citation
    return Line(joined((_meeting(figure), file.cited_name or file.file, file.page_file)), "faint", file.url)


def _amount(figure: Figure) -> str:
    if figure.percent is not None:
        return f"{figure.percent:g}%"
    if figure.pounds is None:
        return f"{figure.text} (scale unclear)"
    return in_pounds(figure.pounds) if round(figure.pounds, 2) == figure.pounds else figure.text  # "49.9p"


def _label(figure: Figure) -> Line:
    """The label, with the figure's own clause highlighted. A long one is cut so that it keeps that, or its column."""
    before, clause, after = figure.label.partition(figure.clause) if figure.clause else ("", "", "")
    if not clause:
        return Line(SEPARATOR.join(map(shortened, figure.label.split(SEPARATOR))))
    if len(before) > MAX_TEXT_CHARS:
        before = f"… {before[-MAX_TEXT_CHARS:].partition(' ')[2]}"
    pieces = [(before, False), (clause, True), (shortened(after), False)]
    return Line("".join(text for text, _ in pieces), pieces=pieces)
