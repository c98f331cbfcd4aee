"""What a page that is sent to others has in the place of exempt text."""

from typing import Final

from agendaparse.display.view import DisplayPart, Line
from agendaparse.models import MinuteItem, MinuteParagraph, Section

LEFT_OUT: Final = "Left out of this page"
"""The title of what stands in for an exempt paper or minute."""

PRIVATE_PARAGRAPHS: Final = MinuteParagraph(text=f"[{LEFT_OUT}: business that was taken in private.]", exempt=True)


def stand_in(section: Section) -> Section:
    """What shows that a paper was left out. Even its title and its file's name may say too much."""
    return Section(kind="other", title=LEFT_OUT, agenda_item=section.agenda_item)


def is_stand_in(section: Section) -> bool:
    """Whether a section only stands for a paper that was left out."""
    return section.title == LEFT_OUT and not section.blocks


def minute_stand_in(item: MinuteItem) -> MinuteItem:
    """A minute with only its number."""
    return MinuteItem(number=item.number, title=LEFT_OUT, exempt=True, level=item.level)


def with_notice(view: DisplayPart) -> DisplayPart:
    """A view that ends by saying that something was left out."""
    return view._replace(body=[*view.body, Line(f"{LEFT_OUT}: what is exempt or was taken in private.", "flagged")])
