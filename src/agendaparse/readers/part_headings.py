"""Set off the headings that start the parts of a pack, in text that has no empty line above them.

Such a heading would otherwise be read as the end of a long line: the venue, the members or the last item.
"""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_standing_title
from agendaparse.grammar.names.titles import ANY_CLLR

LINES_BELOW = 3  # within which a heading is confirmed by what it heads

_MEMBERS = regex.compile(r"members(?:hip)?(?: of [\w &]{3,60})?", regex.I)
_COUNCILLOR = regex.compile(rf"{ANY_CLLR}\b", regex.I)
_MINUTES = regex.compile(r"minutes of\b", regex.I)


def with_parts_apart(text: str) -> str:
    """A text with an empty line above "Agenda", "Members of the Cabinet" and the heading of minutes."""
    lines = text.split("\n")
    for at in range(1, len(lines)):
        if lines[at].startswith(("A", "M", "**A", "**M")) and lines[at - 1].strip():
            above, line, *below = (
                printed.replace("**", "").strip() for printed in lines[at - 1 : at + 1 + LINES_BELOW]
            )
            if below and _starts_part(above, line, below) and not ends_mid_phrase(above):
                lines[at] = f"\n{lines[at]}"
    return "\n".join(lines)


def _starts_part(above: str, line: str, below: list[str]) -> bool:
    if is_agenda_heading(line):
        return any(text.startswith(("1. ", "1 ", "1\t")) or is_standing_title(text) for text in below)
    if _MEMBERS.fullmatch(line):
        return _COUNCILLOR.match(below[0]) is not None
    is_under_item = above.partition(" ")[0].rstrip(".").isdecimal() and " " in above
    return is_under_item and _MINUTES.match(line) is not None and any(map(starts_present_list, below))
