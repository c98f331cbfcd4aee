"""Find the coloured icons that rate a paragraph outside any table."""

from collections.abc import Iterable, Mapping, Sequence

from agendaparse.document import Block, PageLayout, Shape
from agendaparse.grammar.tables.colours import is_pale, is_signal, name_colour
from agendaparse.grammar.tables.status_keys import defined_status
from agendaparse.pipeline.checks.statuses.marks import Form, StatusMark

MIN_ICON_PT = 7.0  # a smaller shape is a bullet, or a sample in the legend of a chart
MAX_ICON_PT = 72.0
MAX_ICON_RATIO = 1.3  # of its longer side to its shorter; the bar of a chart has any
MAX_OFFSET_PT = 1.0  # between the middles of the icons in a row


def icons_by_page(pages: Iterable[PageLayout]) -> dict[int, list[Shape]]:
    """The traffic lights outside the tables of each page that has any."""
    found = {page.number: list(filter(_is_light, page.marks)) for page in pages}
    return {number: icons for number, icons in found.items() if icons}


def _is_light(shape: Shape) -> bool:
    if shape.fill is None or not is_signal(shape.fill) or is_pale(shape.fill):
        return False
    shorter, longer = sorted((shape.box.width, shape.box.height))
    return shorter >= MIN_ICON_PT and longer <= min(MAX_ICON_PT, MAX_ICON_RATIO * shorter)


def icon_beside(block: Block, icons: Mapping[int, Sequence[Shape]]) -> list[StatusMark]:
    """The status of the only icon level with the first line of a paragraph, or of a row of them after it."""
    if not block.lines or block.lines[0].page not in icons or block.word_count < 2:
        return []
    line = block.lines[0]
    middle = line.box.mid_y
    level = [icon for icon in icons[line.page] if icon.box.top <= middle <= icon.box.bottom]
    are_aspects = _form_row(level) and all(icon.box.x0 > line.box.x1 for icon in level)
    if not (len(level) == 1 or are_aspects) or defined_status(block.text):  # a key
        return []
    return [StatusMark(str(name_colour(icon.fill)), Form.ICON, block) for icon in level]


def _form_row(icons: Sequence[Shape]) -> bool:
    """Whether icons have one width and are aligned, unlike the symbols on a map."""
    if len({round(icon.box.width) for icon in icons}) != 1:
        return False
    middles = [icon.box.mid_y for icon in icons]
    return max(middles) - min(middles) <= MAX_OFFSET_PT
